/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The desktop's larger text never makes a diagram's labels smaller. */

#include "widget/checker.h"

#include "diagram/pages/registry.h"
#include "lesson.h"
#include "scene/scene-private.h"

/* Line heights are rounded. */
#define TOLERANCE 0.96

static const int percents[] = { 100, 125, 150, 200 };

/* The labels at 100%, by picture. */
static GHashTable *normal;
static int percent;

typedef enum
{
  KEEPS_SHOWN, /* a view along time shows fewer events */
  KEEPS_PARTICIPANTS,
  KEEPS_ALL
} KeptLabels;

static void
set_text_size (Fixture *fixture, int size)
{
  percent = size;
  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 96 * 1024 * size / 100, NULL);
  wait_until_idle (fixture->window);
}

/* Returns the greatest height on the screen of each word, in hundredths of a pixel. A word that
 * must be kept has a negative height. */
static GHashTable *
measure_words (QuoScene *scene, double scale, KeptLabels kept)
{
  GHashTable *heights = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);
      guint64 thing = quo_scene_get_id (scene, i);
      QuoBox box = quo_scene_get_bounds (scene, i);
      int height = (int) (100 * scale * box.height);
      gboolean is_tick = thing == 0 && g_ascii_isdigit (*text);
      gboolean is_kept
        = kept == KEEPS_ALL
          || (kept == KEEPS_PARTICIPANTS && quo_thing_kind (thing) == QUO_THING_PARTICIPANT);
      /* A text at the edge, or below the names of the lifelines, may be cut off. */
      guint32 clip = quo_scene_item (scene, i)->clip;
      double top = clip > 0 ? MAX (quo_scene_clip (scene, clip)->y, 0) : 0;
      gboolean is_whole = box.y > top && box.y + box.height < quo_scene_get_height (scene);
      g_auto (GStrv) words = g_strsplit (is_tick || !(is_kept || is_whole) ? "" : text, " ", -1);

      for (guint k = 0; words[k] != NULL; k++)
        if (height > ABS (GPOINTER_TO_INT (g_hash_table_lookup (heights, words[k]))))
          g_hash_table_insert (heights, g_strdup (words[k]),
                               GINT_TO_POINTER (is_kept ? -height : height));
    }
  return heights;
}

/* At 100%, records the labels of @picture. At other sizes, compares them with that record. */
static void
check_labels (const char *picture, QuoScene *scene, double scale, KeptLabels kept)
{
  g_autoptr (GHashTable) now = measure_words (scene, scale, kept);
  GHashTableIter iter;
  gpointer word = NULL, value = NULL;

  if (percent == 100)
    {
      g_hash_table_insert (normal, g_strdup (picture), g_steal_pointer (&now));
      return;
    }
  g_assert_true (g_hash_table_contains (normal, picture));
  g_hash_table_iter_init (&iter, g_hash_table_lookup (normal, picture));
  while (g_hash_table_iter_next (&iter, &word, &value))
    {
      int before = GPOINTER_TO_INT (value);
      int after = ABS (GPOINTER_TO_INT (g_hash_table_lookup (now, word)));

      if ((after == 0 && before > 0) || after >= TOLERANCE * ABS (before))
        continue;
      g_test_message ("%s at %d%%: \"%s\" was %.1f px high, and is %.1f", picture, percent,
                      (char *) word, ABS (before) / 100.0, after / 100.0);
      g_test_fail ();
    }
}

static void
check_at_each_size (Fixture *fixture, const char *name, void (*check) (Fixture *, const char *))
{
  normal
    = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  for (guint i = 0; i < G_N_ELEMENTS (percents); i++)
    {
      set_text_size (fixture, percents[i]);
      check (fixture, name);
    }
  set_text_size (fixture, 100);
  g_assert_cmpuint (g_hash_table_size (normal), >, 0);
  g_clear_pointer (&normal, g_hash_table_unref);
}

static QuoLessonPlayer *
player_of (Fixture *fixture)
{
  return quo_run_page_lesson (quo_window_page (fixture->window));
}

static void
check_lesson_picture (Fixture *fixture, const char *picture)
{
  QuoChecker *checker = find (fixture, QUO_TYPE_CHECKER);
  g_autoptr (QuoScene) board = quo_scene_new (state->metrics);
  QuoScene *scene = board;
  double scale = 1;

  if (checker == NULL)
    scene = quo_lesson_pane_scene (find (fixture, QUO_TYPE_LESSON_PANE), &scale);
  else
    {
      quo_board_draw (quo_checker_board (checker), board);
      scale = gtk_widget_get_width (GTK_WIDGET (checker)) / quo_scene_get_width (board);
    }
  check_labels (picture, scene, scale, checker == NULL ? KEEPS_ALL : KEEPS_PARTICIPANTS);
}

static void
check_steps (Fixture *fixture, const char *name)
{
  for (guint step = 0; step < quo_lesson_beats_n_steps (state->beats); step++)
    {
      g_autofree char *picture = g_strdup_printf ("%s, step %u", name, step + 1);

      quo_lesson_player_go (player_of (fixture), step);
      wait_while (state->is_moving);
      wait_until_idle (fixture->window);
      check_lesson_picture (fixture, picture);
    }
}

static void
lessons_keep_their_labels (Fixture *fixture, gconstpointer data)
{
  static const char *const names[]
    = { "course/leader-crash", "course/be-the-checker", "course/stale-read",
        "course/lamport",      "course/when-committed", "course/all-or-nothing" };

  for (guint i = 0; i < sample_size (1, G_N_ELEMENTS (names)); i++)
    {
      open_bundled (fixture, names[i]);
      check_at_each_size (fixture, names[i], check_steps);
    }
}

static void
presentation_keeps_its_labels (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/leader-crash");
  quo_lesson_player_go (player_of (fixture), 2);
  do_action (fixture, "win.present");
  hands_rest (fixture->window);
  check_at_each_size (fixture, "presentation", check_lesson_picture);

  /* The presentation has its own key for larger text. */
  normal
    = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_hash_table_unref);
  for (percent = 100; percent < 200; percent = percent * 115 / 100)
    {
      wait_until_idle (fixture->window);
      check_lesson_picture (fixture, "presentation with +");
      quo_presentation_press (fixture->window->presentation, GDK_KEY_plus);
    }
  g_clear_pointer (&normal, g_hash_table_unref);
}

static void
check_view (QuoDiagramView *view, const char *name)
{
  const char *id = quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id;
  g_autofree char *picture = g_strdup_printf ("%s in %s", name, id);

  check_labels (picture, quo_canvas_scene (quo_diagram_view_canvas (view)),
                gtk_widget_get_width (GTK_WIDGET (view))
                  / quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width,
                g_str_equal (id, "network") ? KEEPS_PARTICIPANTS : KEEPS_SHOWN);
}

static void
check_graph (Fixture *fixture, const char *name)
{
  hands_rest (fixture->window);
  check_view (find (fixture, QUO_TYPE_DIAGRAM_VIEW), name);
}

static void
exercises_and_playgrounds_keep_their_labels (Fixture *fixture, gconstpointer data)
{
  static const char *const names[]
    = { "course/lose-a-write", "raft-playground", "course/split-the-quorums", "task-block-a-commit",
        "gossip-playground" };

  for (guint i = 0; i < sample_size (2, G_N_ELEMENTS (names)); i++)
    {
      open_bundled (fixture, names[i]);
      quo_player_pause (quo_window_player (fixture->window));
      check_at_each_size (fixture, names[i], check_graph);
      resize_window (fixture, 1100, 640);
      check_at_each_size (fixture, names[i], check_graph);
    }
}

static void
check_views (Fixture *fixture, const char *name)
{
  QuoRunPage *page = quo_window_page (fixture->window);

  /* Beside the Algorithm view, the network would show a step instead of the current time. */
  quo_pane_set_view (quo_run_page_pane (page, 0), "network");
  quo_pane_set_view (quo_run_page_pane (page, 1), "sequence");
  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    if ((*klass)->is_offered (quo_document_run (fixture->document)))
      {
        quo_run_page_show_view (page, (*klass)->id);

        gboolean is_left = g_str_equal (quo_pane_view (quo_run_page_pane (page, 0)), (*klass)->id);
        QuoDiagramView *view = quo_pane_diagram_view (quo_run_page_pane (page, is_left ? 0 : 1));

        wait_until (quo_canvas_diagram (quo_diagram_view_canvas (view)) != NULL);
        wait_until_idle (fixture->window);
        check_view (view, name);
      }
}

static void
starters_keep_their_labels (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = { "raft", "two-phase-commit", "vector-clocks", "gossip" };

  for (guint i = 0; i < sample_size (1, G_N_ELEMENTS (names)); i++)
    {
      g_autofree char *base = g_strconcat (names[i], ".quorate.json", NULL);
      g_autoptr (GFile) file
        = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "starters", base, NULL);

      resize_window (fixture, 1366, 768);
      open_file (fixture, file);
      quo_document_wait_for_verdicts (fixture->document);
      quo_player_pause (quo_window_player (fixture->window));
      quo_document_set_time (fixture->document, quo_document_end (fixture->document));
      go_to_page (fixture, "simulation");
      check_at_each_size (fixture, names[i], check_views);
    }
}

/* Returns the middle of @thing in the pane, after checking that all of it is in sight. */
static QuoPoint
find_in_sight (GtkWidget *pane, guint64 thing)
{
  GtkAdjustment *adjustment = gtk_scrollbar_get_adjustment (find_mapped (pane, GTK_TYPE_SCROLLBAR));
  double scale = 1, offset = gtk_adjustment_get_value (adjustment);
  QuoBox box = { 0 };

  g_assert_true (
    quo_scene_get_id_bounds (quo_lesson_pane_scene (QUO_LESSON_PANE (pane), &scale), thing, &box));
  g_assert_cmpfloat (scale * box.y - offset, >=, -1);
  g_assert_cmpfloat (scale * (box.y + box.height) - offset, <=, gtk_widget_get_height (pane) + 1);
  return (QuoPoint){ (float) (scale * (box.x + box.width / 2)),
                     (float) (scale * (box.y + box.height / 2) - offset) };
}

static gboolean
has_said (GtkWidget *pane, const char *prefix)
{
  g_autofree char *said
    = gtk_test_accessible_check_property (GTK_ACCESSIBLE (pane),
                                          GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, "nothing");

  return g_str_has_prefix (said, prefix);
}

static void
low_pane_scrolls_to_the_subject (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/leader-crash");
  set_text_size (fixture, 200);
  quo_lesson_player_go (player_of (fixture), 2);
  hands_rest (fixture->window);

  GtkWidget *pane = find (fixture, QUO_TYPE_LESSON_PANE);
  QuoPoint candidate = find_in_sight (pane, quo_thing_id (QUO_THING_PARTICIPANT, 2));

  /* The bar holds two lines of 40 px text and a row of buttons, and keeps no room for more. */
  g_assert_cmpint (gtk_widget_get_height (find (fixture, QUO_TYPE_CAPTION_BAR)), <, 240);
  hands_click_at (pane, GDK_BUTTON_PRIMARY, candidate.x, candidate.y);
  wait_until (hands_find (fixture->window, "S3: candidate, term 2") != NULL);

  /* The crashed node is at the bottom, and the arrow keys bring it into sight. */
  for (guint i = 0; i < 30 && !has_said (pane, "S1"); i++)
    hands_press (fixture->window, "Down");
  g_assert_true (has_said (pane, "S1"));
  hands_rest (fixture->window);
  find_in_sight (pane, quo_thing_id (QUO_THING_PARTICIPANT, 0));
  set_text_size (fixture, 100);
  g_assert_null (find_mapped (pane, GTK_TYPE_SCROLLBAR));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "lessons-keep-their-labels", lessons_keep_their_labels },
    { "low-pane-scrolls-to-the-subject", low_pane_scrolls_to_the_subject },
    { "exercises-and-playgrounds-keep-their-labels", exercises_and_playgrounds_keep_their_labels },
    { "starters-keep-their-labels", starters_keep_their_labels },
    { "presentation-keeps-its-labels", presentation_keeps_its_labels },
  };

  return run_claims (argc, argv, "/ui/window/large-text/", claims, G_N_ELEMENTS (claims));
}
