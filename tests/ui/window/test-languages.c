/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The language, the direction and the room of the window's labels. */

#include "document/investigation.h"
#include "document/selected-action.h"
#include "widget/common/label-direction.h"
#include "widget/timeline/time-marks.h"
#include "window/results/cause-block.h"
#include "window/results/fact-section.h"
#include "window/results/remedy-block.h"
#include "window/results/verdict-bar.h"
#include "window/window-private.h"

#include "speak.h"

typedef gboolean (*LabelCheck) (GtkLabel *label);

/* Returns how many of the mapped labels below @root @check applied to. */
static guint
check_labels (GtkWidget *root, LabelCheck check)
{
  guint n = GTK_IS_LABEL (root) && check (GTK_LABEL (root));

  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += gtk_widget_get_mapped (child) ? check_labels (child, check) : 0;
  return n;
}

static gboolean
has_script (const char *text, GUnicodeScript script)
{
  for (; *text != '\0'; text = g_utf8_next_char (text))
    if (g_unichar_get_script (g_utf8_get_char (text)) == script)
      return TRUE;
  return FALSE;
}

/* Makes a new window in that locale. Skips the test if it cannot. */
static gboolean
restart_in (Fixture *fixture, const char *locale)
{
  if (!speak (fixture, locale))
    {
      g_test_skip ("there is no catalog or no locale for it");
      return FALSE;
    }
  gtk_widget_set_default_direction (g_str_has_prefix (locale, "ar") ? GTK_TEXT_DIR_RTL
                                                                    : GTK_TEXT_DIR_LTR);
  tear_down (fixture, NULL);
  set_up (fixture, NULL);
  return TRUE;
}

static void
open_investigated (Fixture *fixture, GFile *file)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_true (
    gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.layout", "s", "investigate"));
  wait_while (quo_document_answer (fixture->document) == NULL
              || quo_document_is_investigating (fixture->document));
  wait_until_idle (fixture->window);
}

static void
open_data (Fixture *fixture, const char *folder, const char *name)
{
  g_autoptr (GFile) file
    = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), folder, name, NULL);

  open_investigated (fixture, file);
}

static gboolean
check_direction (GtkLabel *label)
{
  const char *text = gtk_label_get_text (label);

  if (!has_script (text, G_UNICODE_SCRIPT_ARABIC) || strstr (text, "→") != NULL)
    return FALSE;
  if (pango_layout_get_line_readonly (gtk_label_get_layout (label), 0)->resolved_dir
      != PANGO_DIRECTION_RTL)
    g_error ("“%s” begins at the left", text);
  return TRUE;
}

static void
arabic_labels_begin_at_the_right (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "starters", NULL);
  g_autoptr (GDir) starters = g_dir_open (folder, 0, NULL);

  if (!restart_in (fixture, "ar_EG.UTF-8"))
    return;
  for (const char *name; (name = g_dir_read_name (starters)) != NULL;)
    if (g_str_has_suffix (name, ".quorate.json")
        && (sample_is_full () || g_str_has_prefix (name, "vector-clocks")))
      {
        open_data (fixture, "starters", name);
        g_assert_cmpuint (check_labels (GTK_WIDGET (fixture->window), check_direction), >, 15);
      }
}

static void
assert_in_order (PangoLayout *layout)
{
  const char *text = pango_layout_get_text (layout);
  PangoRectangle first, last;

  pango_layout_index_to_pos (layout, (int) (strchr (text, '1') - text), &first);
  pango_layout_index_to_pos (layout, (int) (strchr (text, '3') - text), &last);
  g_assert_cmpint (first.x, <, last.x);
}

static void
numbers_keep_their_order_in_arabic (Fixture *fixture, gconstpointer data)
{
  static const char *const texts[] = { "1, 2, 3", "[1 2 3]", "1 → 3" };

  if (!restart_in (fixture, "ar_EG.UTF-8"))
    return;

  GtkWidget *label = g_object_ref_sink (gtk_label_new (NULL));

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (PangoLayout) drawn = quo_sentence_layout_new (label, texts[i]);

      quo_label_set_sentence (GTK_LABEL (label), texts[i]);
      assert_in_order (gtk_label_get_layout (GTK_LABEL (label)));
      assert_in_order (drawn);
    }
  g_object_unref (label);
}

/* A fact is a toggle button, but its texts describe the run. */
static gboolean
is_in_control (GtkLabel *label)
{
  GtkWidget *button = gtk_widget_get_ancestor (GTK_WIDGET (label), GTK_TYPE_BUTTON);

  return button != NULL && !QUO_IS_FACT_SECTION (gtk_widget_get_parent (button));
}

static gboolean
check_english (GtkLabel *label)
{
  const GType parts[]
    = { QUO_TYPE_VERDICT_BAR, QUO_TYPE_FACT_SECTION, QUO_TYPE_CAUSE_BLOCK, QUO_TYPE_REMEDY_BLOCK };
  gboolean is_answer = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    is_answer |= gtk_widget_get_ancestor (GTK_WIDGET (label), parts[i]) != NULL;
  if (!is_answer || is_in_control (label))
    return FALSE;
  if (has_script (gtk_label_get_text (label), G_UNICODE_SCRIPT_HAN))
    g_error ("“%s” is not English", gtk_label_get_text (label));
  return TRUE;
}

static guint
count_chinese_marks (Fixture *fixture)
{
  g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);
  guint n = 0;

  g_assert_cmpuint (marks->len, >, 0);
  for (guint i = 0; i < marks->len; i++)
    {
      const QuoTimeMark *mark = &g_array_index (marks, QuoTimeMark, i);

      n += has_script (mark->label, G_UNICODE_SCRIPT_HAN)
           || (mark->brief != NULL && has_script (mark->brief, G_UNICODE_SCRIPT_HAN));
    }
  return n;
}

static void
untranslated_scenario_is_described_in_english (Fixture *fixture, gconstpointer data)
{
  static const char *const names[]
    = { "incident-clock-ahead.quorate.json", "raft-stale-read.quorate.json" };

  if (!restart_in (fixture, "zh_CN.UTF-8"))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      open_data (fixture, "scenarios", names[i]);

      GtkWidget *panel = open_answer (fixture, NULL);

      wait_until_idle (fixture->window);
      g_assert_true (unfold_heading (panel, "Consistency"));
      g_assert_true (unfold_heading (panel, "Availability"));
      g_assert_true (unfold_heading (panel, _ ("What Was Checked")));
      wait_until_idle (fixture->window);
      g_assert_cmpuint (check_labels (GTK_WIDGET (fixture->window), check_english), >, 20);
      g_assert_cmpuint (count_chinese_marks (fixture), ==, 0);
      g_assert_true (shows (panel, _ ("Test further")));
    }
  open_data (fixture, "starters", "quorum-store.quorate.json");
  g_assert_true (shows (open_answer (fixture, NULL), _ ("Consistency")));
  g_assert_cmpuint (count_chinese_marks (fixture), >, 0);
}

static gboolean
check_whole (GtkLabel *label)
{
  if (G_OBJECT_TYPE (gtk_widget_get_parent (GTK_WIDGET (label))) != GTK_TYPE_BUTTON)
    return FALSE;
  if (pango_layout_is_ellipsized (gtk_label_get_layout (label)))
    g_error ("“%s” is cut", gtk_label_get_text (label));
  return TRUE;
}

static void
buttons_of_an_operation_are_not_cut (Fixture *fixture, gconstpointer data)
{
  static const char *const locales[] = { "es_ES.UTF-8", "de_DE.UTF-8", "fr_FR.UTF-8", "pt_BR.UTF-8",
                                         "ja_JP.UTF-8", "zh_CN.UTF-8", "ar_EG.UTF-8" };

  for (guint i = 0; i < sample_size (1, G_N_ELEMENTS (locales)); i++)
    {
      if (!restart_in (fixture, locales[i]))
        return;
      open_data (fixture, "starters", "primary-backup.quorate.json");
      quo_document_select_action (fixture->document, 0);

      QuoSidebar *sidebar = quo_run_page_sidebar (quo_window_page (fixture->window));

      quo_sidebar_show (sidebar, QUO_SIDEBAR_SELECTION, QUO_SIDEBAR_SCENARIO);
      wait_until_idle (fixture->window);
      g_assert_true (shows (sidebar, _ ("Rename Everywhere…")));
      g_assert_cmpuint (check_labels (GTK_WIDGET (sidebar), check_whole), >, 1);
    }
}

#define STALE_READ                                                                        \
  "{'quorate': 1, 'protocol': 'primary-backup', 'until': '200ms',"                        \
  " 'options': {'replication': 'asynchronous', 'reads': 'local'},"                        \
  " 'nodes': ['A', 'B', 'C'], 'network': {'latency': '60ms', 'client-latency': '5ms'},"   \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],"                   \
  " 'script': [{'at': '70ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}," \
  "            {'at': '100ms', 'do': 'read', 'client': 'bob', 'key': 'x'}],"              \
  " 'expect': [{'model': 'linearizable'}]}"

/* Sequence has larger text in the window than in an export of the whole run. */
static void
a_long_word_stays_whole_between_lanes (Fixture *fixture, gconstpointer data)
{
  if (!restart_in (fixture, "de_DE.UTF-8"))
    return;

  g_autofree char *json = g_strdelimit (g_strdup (STALE_READ), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "stale.quorate.json", json);

  open_investigated (fixture, file);

  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 0);
  QuoDiagramView *view = quo_pane_diagram_view (pane);

  quo_pane_set_view (pane, "sequence");
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  wait_until_idle (fixture->window);
  wait_while (
    quo_canvas_diagram (quo_diagram_view_canvas (view)) == NULL
    || !g_str_equal (quo_diagram_class (quo_canvas_diagram (quo_diagram_view_canvas (view)))->id,
                     "sequence"));
  for (int width = 560; width <= 800; width += 30)
    {
      gtk_widget_allocate (GTK_WIDGET (view), width, 600, -1, NULL);

      g_autoptr (QuoScene) scene = quo_canvas_capture (quo_diagram_view_canvas (view), FALSE, 0);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_nonnull (strstr (text, "Linearisier"));
      g_assert_false (g_regex_match_simple ("Linearisier(?!barkeit)", text, 0, 0));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "arabic-labels-begin-at-the-right", arabic_labels_begin_at_the_right },
    { "numbers-keep-their-order-in-arabic", numbers_keep_their_order_in_arabic },
    { "untranslated-scenario-is-described-in-english",
      untranslated_scenario_is_described_in_english },
    { "buttons-of-an-operation-are-not-cut", buttons_of_an_operation_are_not_cut },
    { "a-long-word-stays-whole-between-lanes", a_long_word_stays_whole_between_lanes },
  };

  return run_claims (argc, argv, "/ui/window/languages/", claims, G_N_ELEMENTS (claims));
}
