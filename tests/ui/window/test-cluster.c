/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The open scenario as a form and as a text. */

#include "common/empty-scenario.h"
#include "window/editor/cluster-private.h"
#include "window/editor/form-group.h"
#include "window/common/sidebar-parts.h"

#include "base/quantile.h"
#include "window/common/shipped.h"

#include <string.h>

#include "form.h"

/* Shows the field of @path. Those of nodes and clients belong to the selection. */
static QuoFormField *
field (Fixture *fixture, const char *path)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);
  guint n_nodes = quo_scenario_n_nodes (quo_document_scenario (fixture->document)), nth = 0;
  gboolean is_client = sscanf (path, "/clients/%u", &nth) == 1;
  g_autofree char *part = g_strconcat ("network#", path, NULL);

  g_test_message ("field %s", path);
  quo_document_wait (fixture->document);
  quo_run_page_investigate (quo_window_page (fixture->window));
  if (is_client || sscanf (path, "/nodes/%u", &nth) == 1)
    gtk_widget_activate_action (window, "win.select", "t",
                                quo_thing_id (QUO_THING_PARTICIPANT, nth + is_client * n_nodes));
  else
    gtk_widget_activate_action (window, "win.edit-part", "s", part);
  wait_until_idle (fixture->window);
  g_assert_nonnull (find_form_field (window, path));
  return QUO_FORM_FIELD (find_form_field (window, path));
}

/* Activates an item of a + menu. */
static void
add (Fixture *fixture, const char *detailed_action)
{
  g_autofree char *action = NULL;
  g_autoptr (GVariant) target = NULL;

  g_assert_true (g_action_parse_detailed_name (detailed_action, &action, &target, NULL));
  g_assert_true (gtk_widget_activate_action_variant (scenario_panel_of (fixture), action, target));
  settle ();
}

static void
each_released_part_takes_the_focus (Fixture *fixture, gconstpointer data)
{
  /* The part, and the field that takes the focus or else the heading above it. */
  static const char *const parts[][2] = {
    { "consistency", "/protocol" },
    { "options", "More options" },
    { "options#/options/reads", "/options/reads" },
    { "options#/options/batch", "/options/batch" },
    { "options#/fault", "Injected bugs" },
    { "nodes", "Nodes and clients" },
    { "network", "/network/latency" },
    { "clients", "Nodes and clients" },
    { "links", "Network" },
    { "regions", "Nodes and clients" },
    { "network#/network/loss", "/network/loss" },
    { "network#/network/topology", "/network/topology" },
    { "disk", "/disk/sync" },
    { "script", "Script" },
    { "expect", "Expectations" },
    { "chaos", "Script" },
    { "title", "/title" },
    { "title#/seed", "/seed" },
    { "title#/until", "/until" },
    { "unknown#/unknown", "/protocol" },
  };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      graphene_rect_t bounds;

      g_test_message ("part %s", parts[i][0]);
      g_assert_true (gtk_widget_activate_action (window, "win.edit-part", "s", parts[i][0]));
      wait_until_idle (fixture->window);

      GtkWidget *at = gtk_window_get_focus (GTK_WINDOW (window));

      g_assert_true (gtk_widget_compute_bounds (at, scenario_panel_of (fixture), &bounds));
      g_assert_cmpfloat (bounds.origin.y, >=, 0);
      g_assert_cmpfloat (bounds.origin.y, <, gtk_widget_get_height (scenario_panel_of (fixture)));
      while (at != NULL && at != find_form_field (window, parts[i][1])
             && !(QUO_IS_SIDEBAR_SECTION (at)
                  && shows (quo_sidebar_section_toggle (QUO_SIDEBAR_SECTION (at)), parts[i][1])))
        at = gtk_widget_get_parent (at);
      g_assert_nonnull (at);
    }
}

static void
typed_value_is_one_step_that_says_what_it_did (Fixture *fixture, gconstpointer data)
{
  QuoFormField *heartbeat = field (fixture, "/options/heartbeat-interval");

  g_assert_true (quo_form_field_enter (heartbeat, "100 ms"));
  assert_value (fixture, "/options/heartbeat-interval", "100 ms");
  g_assert_cmpstr (quo_document_undo_name (fixture->document), ==,
                   "Change Heartbeat to 100 ms");
  do_action (fixture, "win.undo");
  assert_value (fixture, "/options/heartbeat-interval", NULL);
  /* Back to the default is nothing that a file has to say. */
  g_assert_true (quo_form_field_enter (heartbeat, "100 ms"));
  g_assert_true (quo_form_field_enter (heartbeat, ""));
  assert_value (fixture, "/options", NULL);
}

static void
wrong_value_is_told_at_its_field_and_changes_nothing (Fixture *fixture, gconstpointer data)
{
  QuoScenario *before = quo_document_scenario (fixture->document);
  QuoFormField *name = field (fixture, "/nodes/0/id");

  g_assert_false (quo_form_field_enter (name, "B"));
  g_assert_cmpstr (quo_form_field_error (name), ==, "the name “B” is already in use");

  QuoFormField *seed = field (fixture, "/seed");

  g_assert_false (quo_form_field_enter (seed, "soon"));
  g_assert_nonnull (quo_form_field_error (seed));
  g_assert_null (strstr (quo_form_field_error (seed), "/seed"));
  g_assert_true (quo_document_scenario (fixture->document) == before);
  g_assert_true (quo_form_field_enter (seed, "12"));
  g_assert_null (quo_form_field_error (seed));
}

static void
cluster_is_described_without_json (Fixture *fixture, gconstpointer data)
{
  g_assert_true (quo_form_field_enter (field (fixture, "/nodes/0/id"), "eu1"));
  assert_value (fixture, "/clients/0/at", "eu1");
  assert_value (fixture, "/story/0/look-at", "[\"eu1\"]");
  add (fixture, "scenario.add-node");
  g_assert_cmpuint (quo_scenario_n_nodes (quo_document_scenario (fixture->document)), ==, 4);
  add (fixture, "scenario.add-region");
  add (fixture, "scenario.add-region");
  g_assert_true (quo_form_field_enter (field (fixture, "0"), "Europe"));
  g_assert_true (quo_form_field_enter (
    field (fixture, "/network/topology/regions/Europe/region 2"), "80 ms"));
  g_assert_true (quo_form_field_enter (field (fixture, "/nodes/0/region"), "Europe"));
  /* The way back is the same until it has its own time. */
  assert_value (fixture, "/network/topology/regions/region 2/Europe", NULL);
  add (fixture, "scenario.add-client(true)");
  g_assert_true (quo_form_field_enter (field (fixture, "/clients/1/workload/reads"), "80 %"));
  assert_value (fixture, "/clients/1/workload/reads", "0.8");
  add (fixture, "scenario.add-item(('links', uint32 0))");
  g_assert_true (quo_form_field_enter (field (fixture, "/network/topology"), "ring"));
  g_assert_true (quo_form_field_enter (field (fixture, "/network/topology"), "links"));
  assert_value (fixture, "/network/topology/links/3", "[\"C\", \"D\"]");
  quo_document_wait (fixture->document);
  g_assert_cmpuint (quo_trace_n_nodes (quo_run_trace (quo_document_run (fixture->document))),
                    ==, 4);
  while (quo_document_undo_name (fixture->document) != NULL)
    do_action (fixture, "win.undo");
  assert_value (fixture, "/nodes/0/id", "A");
}

static void
a_new_node_keeps_stored_positions (Fixture *fixture, gconstpointer data)
{
  for (guint is_pinned = 0; is_pinned <= 1; is_pinned++)
    {
      g_autofree char *text
        = g_strdup_printf ("{\"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1ms\", %s"
                           "\"nodes\": [{\"id\": \"A\", \"at\": [0.5, 0.2]},"
                           " {\"id\": \"B\", \"at\": [0.5, 0.8]}]}",
                           is_pinned ? "\"pinned\": true, " : "");
      g_autoptr (QuoScenario) two = quo_scenario_new_from_data ("two", text, strlen (text), NULL);
      double x = 0, y = 0;

      quo_document_edit (fixture->document, two, "Two nodes", TRUE);
      quo_document_wait (fixture->document);
      field (fixture, "/nodes/0/id");
      add (fixture, "scenario.add-node");
      g_assert_cmpuint (quo_scenario_n_nodes (quo_document_scenario (fixture->document)), ==, 3);
      g_assert_true (quo_scenario_position (quo_document_scenario (fixture->document), 0, &x, &y));
      g_assert_cmpfloat (y, <, 0.4);
    }
}

/* As when a name is typed and left with the Tab key. */
static void
focus_stays_when_the_rows_are_made_anew (Fixture *fixture, gconstpointer data)
{
  open_paused (fixture, fixture->file);

  QuoFormField *name = field (fixture, "/clients/0/id");
  GtkWidget *focus = NULL;
  GtkWidget *arrived = NULL;

  wait_until_idle (fixture->window);
  gtk_widget_child_focus (GTK_WIDGET (field (fixture, "/clients/0/at")),
                          GTK_DIR_TAB_FORWARD);
  g_assert_true (quo_form_field_enter (name, "middle"));
  settle ();
  focus = gtk_window_get_focus (GTK_WINDOW (fixture->window));
  g_assert_nonnull (focus);
  arrived = gtk_widget_get_ancestor (focus, QUO_TYPE_FORM_FIELD);
  g_assert_nonnull (arrived);
  g_assert_cmpstr (quo_form_field_path (QUO_FORM_FIELD (arrived)), ==,
                   "/clients/0/at");
}

static void
removed_node_takes_along_what_names_it (Fixture *fixture, gconstpointer data)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  GError *error = NULL;
  QuoScenario *next = quo_scenario_without_participant (scenario, 0, &error);

  g_assert_no_error (error);
  quo_document_edit (fixture->document, next, "Remove", TRUE);
  quo_scenario_unref (next);
  assert_value (fixture, "/clients/0/at", NULL);
  field (fixture, "/nodes/1/id");
}

static QuoClusterText *
open_text (Fixture *fixture)
{
  QuoRunPage *page = quo_window_page (fixture->window);

  quo_run_page_show_form (page, "text");
  settle ();
  return quo_run_page_text (page);
}

static gboolean
has_error_mark (GtkTextBuffer *buffer, int line)
{
  GtkTextIter at;

  gtk_text_buffer_get_iter_at_line (buffer, &at, line - 1);

  g_autoptr (GSList) marks = gtk_text_iter_get_marks (&at);

  for (GSList *l = marks; l != NULL; l = l->next)
    if (g_str_equal (G_OBJECT_TYPE_NAME (l->data), "GtkSourceMark"))
      return TRUE;
  return FALSE;
}

static void
error_in_the_text_stands_at_its_line (Fixture *fixture, gconstpointer data)
{
  static const char wrong[] = "{ \"quorate\": 1, \"protocol\": \"raft\",\n"
                              "  \"nodes\": [ { \"id\": \"A\" } ],\n"
                              "  \"until\": \"soon\",\n"
                              "  \"options\": { \"reads\": \"locl\" } }\n";
  QuoClusterText *text = open_text (fixture);
  GtkTextBuffer *buffer = quo_cluster_text_buffer (text);

  gtk_text_buffer_set_text (buffer, wrong, -1);
  g_assert_false (quo_cluster_text_apply (text));
  g_assert_cmpuint (quo_cluster_text_error_line (text), ==, 3);
  g_assert_true (shows (text, "Line 3: “soon” is not a time"));
  g_assert_true (shows (text, "Line 4: reads must be one of"));
  if (g_str_equal (G_OBJECT_TYPE_NAME (buffer), "GtkSourceBuffer"))
    {
      g_autoptr (GObject) language = NULL;

      g_object_get (buffer, "language", &language, NULL);
      g_assert_nonnull (language);
      for (int line = 1; line <= 4; line++)
        g_assert_cmpint (has_error_mark (buffer, line), ==, line >= 3);
      gtk_text_buffer_insert_at_cursor (buffer, " ", -1);
      g_assert_false (has_error_mark (buffer, 3) || has_error_mark (buffer, 4));
    }
  g_assert_null (quo_document_undo_name (fixture->document));
}

static void
typed_text_is_never_lost (Fixture *fixture, gconstpointer data)
{
  static const char good[] = "{ \"quorate\": 1, \"protocol\": \"raft\",\n"
                             "  \"nodes\": [ { \"id\": \"Z\" } ] }\n";
  QuoClusterText *text = open_text (fixture);
  GtkTextBuffer *buffer = quo_cluster_text_buffer (text);
  GtkTextIter start, end;
  g_autofree char *kept = NULL;

  gtk_text_buffer_set_text (buffer, "{ not yet", -1);
  g_assert_false (quo_cluster_text_apply (text));
  /* Neither another edit nor a closing window takes it away. */
  do_action (fixture, "win.reseed");
  quo_run_page_hide_text (quo_window_page (fixture->window));
  gtk_window_close (GTK_WINDOW (fixture->window));
  settle ();
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (text)));
  gtk_text_buffer_get_bounds (buffer, &start, &end);
  kept = gtk_text_buffer_get_text (buffer, &start, &end, TRUE);
  g_assert_cmpstr (kept, ==, "{ not yet");

  gtk_text_buffer_set_text (buffer, good, -1);
  g_assert_true (quo_cluster_text_apply (text));
  assert_value (fixture, "/nodes/0/id", "Z");
  do_action (fixture, "win.undo");
  assert_value (fixture, "/nodes/0/id", "A");
}

/* What only the old protocol has goes; the cluster and its clients stay. */
static void
other_protocol_runs_on_the_same_cluster (Fixture *fixture, gconstpointer data)
{
  g_assert_true (quo_form_field_enter (field (fixture, "/options/batch"), "8"));
  g_assert_true (quo_form_field_enter (field (fixture, "/protocol"), "gossip"));
  assert_value (fixture, "/protocol", "gossip");
  assert_value (fixture, "/options", NULL);
  assert_value (fixture, "/clients/0/id", "alice");
  assert_value (fixture, "/expect", NULL);
  field (fixture, "/options/mode");
  do_action (fixture, "win.undo");
  assert_value (fixture, "/options/batch", "8");
  field (fixture, "/options/batch");
}

static void
type_title (Fixture *fixture, const char *title)
{
  GtkWidget *entry = find_widget (GTK_WIDGET (field (fixture, "/title")), GTK_TYPE_ENTRY);

  wait_until_idle (fixture->window);
  gtk_widget_grab_focus (entry);
  gtk_editable_set_text (GTK_EDITABLE (entry), title);
}

static void
text_in_the_focused_field_is_not_lost (Fixture *fixture, gconstpointer data)
{
  g_autofree char *saved = NULL;

  type_title (fixture, "Just typed");
  do_action (fixture, "win.save");
  g_assert_true (g_file_load_contents (fixture->file, NULL, &saved, NULL, NULL, NULL));
  g_assert_nonnull (strstr (saved, "Just typed"));

  type_title (fixture, "Typed later");
  do_action (fixture, "win.close");
  answer_alert (GTK_WINDOW (fixture->window), 0);
  assert_value (fixture, "/title", "Typed later");
}

static void
file_opened_from_the_form_begins_at_its_start (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) other = write_file (fixture, "other.quorate.json", SCENARIO);

  quo_document_set_time (fixture->document, QUO_SECOND);
  field (fixture, "/title");
  g_assert_true (quo_window_open (fixture->window, other));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 0);
}

static void
removed_node_takes_its_selected_link_along (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoScenario) fewer = scenario_new_empty (quo_protocol_find ("raft"), 2);

  go_to_page (fixture, "cluster");
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_LINK, 1 << 28 | 2));
  wait_until_idle (fixture->window);
  g_assert_nonnull (find_form_field (fixture->window, "/network/links/0/extra"));
  quo_document_edit (fixture->document, fewer, "Fewer", TRUE);
  quo_document_wait (fixture->document);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, 0);
}

static GtkWidget *
first_option (Fixture *fixture)
{
  return gtk_widget_get_next_sibling (find_form_field (fixture->window, "/protocol"));
}

static void
a_tooltip_describes_the_value (Fixture *fixture, gconstpointer data)
{
  QuoFormField *reads = field (fixture, "/options/reads");
  GtkWidget *choice = find_widget (GTK_WIDGET (reads), GTK_TYPE_DROP_DOWN);

  g_assert_nonnull (strstr (gtk_widget_get_tooltip_text (choice), "committed as a log entry"));
  g_assert_true (quo_form_field_enter (reads, "local"));
  assert_value (fixture, "/options/reads", "local");
  g_assert_nonnull (strstr (gtk_widget_get_tooltip_text (choice), "may be stale"));
  g_assert_false (shows (reads, "may be stale"));
}

static void
unfold_all (GtkWidget *widget)
{
  if (QUO_IS_FORM_SECTION (widget))
    quo_form_group_open (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    unfold_all (child);
}

static guint
count_fields (GtkWidget *widget)
{
  guint n = QUO_IS_FORM_FIELD (widget);

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_fields (child);
  return n;
}

static void
every_protocol_has_its_options_and_fits (Fixture *fixture, gconstpointer data)
{
  go_to_page (fixture, "cluster");
  wait_until_idle (fixture->window);
  /* Folded sections have no fields yet. */
  g_assert_cmpuint (count_fields (scenario_panel_of (fixture)), <=, 1 + 4);
  for (guint i = 0; quo_protocols ()[i] != NULL; i += sample_size (6, 1))
    {
      g_autoptr (QuoScenario) empty = scenario_new_empty (quo_protocols ()[i], 3);
      g_autoptr (QuoScenario) brief = quo_scenario_with_value (empty, "/until", "1ms", NULL);
      GtkWidget *panel = scenario_panel_of (fixture);
      int width = 0;

      g_test_message ("%s", quo_protocols ()[i]->declaration.id);
      quo_document_edit (fixture->document, brief, "Replace", TRUE);
      settle ();
      g_assert_cmpuint (count_fields (find_widget (panel, QUO_TYPE_FORM_SECTION)), <=, 1 + 4);
      unfold_all (panel);
      for (const QuoOptionSpec *option = quo_protocols ()[i]->declaration.options;
           option != NULL && option->id != NULL; option++)
        {
          g_autofree char *path = g_strconcat ("/options/", option->id, NULL);

          g_assert_nonnull (find_form_field (panel, path));
        }
      gtk_widget_measure (find_widget (panel, GTK_TYPE_VIEWPORT), GTK_ORIENTATION_HORIZONTAL, -1,
                          &width, NULL, NULL, NULL);
      g_assert_cmpint (width, <, 300);
    }
}

static void
overload_is_explained_once (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdelimit (
    g_strdup ("{'quorate': 1, 'protocol': 'primary-backup', 'nodes': 2, 'until': '10s',"
              "'network': {'latency': '200ms'}, 'clients': ["
              "{'id': 'alice', 'workload': {'rate': '20/s'}},"
              "{'id': 'bob', 'workload': {'rate': '20/s'}}]}"),
    "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "overload.quorate.json", text);
  GtkWidget *window = GTK_WIDGET (fixture->window);

  g_assert_true (quo_window_open (fixture->window, file));
  gtk_widget_activate_action (window, "win.page", "s", "cluster");
  quo_document_wait (fixture->document);
  wait_until (shows (window, "1 more warning"));
  g_assert_true (shows (window, "client alice is offered"));
  g_assert_false (shows (window, "client bob is offered"));
}

static void
collapsed_group_shows_its_warnings (Fixture *fixture, gconstpointer data)
{
  GtkWidget *drift = GTK_WIDGET (field (fixture, "/options/lease-drift"));
  GtkWidget *fold = gtk_widget_get_ancestor (drift, QUO_TYPE_SIDEBAR_SECTION);
  GtkWidget *group = gtk_widget_get_parent (fold);

  g_assert_false (shows (group, "⚠"));
  g_assert_true (quo_form_field_enter (QUO_FORM_FIELD (drift), "0.5"));
  click (GTK_WIDGET (quo_sidebar_section_toggle (QUO_SIDEBAR_SECTION (fold))));
  quo_document_wait (fixture->document);
  g_assert_false (gtk_widget_is_visible (drift));
  wait_until (shows (group, "⚠ “lease-drift” has no effect"));
}

static void
open_preset (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (g_file_peek_path (file), NULL);

  quo_document_set_scenario (fixture->document, scenario, NULL);
  quo_document_wait (fixture->document);
}

static void
undecided_expectation_has_no_cross (Fixture *fixture, gconstpointer data)
{
  g_assert_true (quo_document_edit_text (
    fixture->document,
    "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"nodes\": [\"A\", \"B\", \"C\"], "
    "\"until\": \"1s\", \"expect\": [{ \"invariant\": \"write-quorum\" }] }",
    0, "Replace", NULL));
  quo_document_wait (fixture->document);
  g_assert_true (quo_run_outcome (quo_document_run (fixture->document), 0)->is_undecided);
  g_assert_nonnull (field (fixture, "/expect/0/invariant"));
  wait_until_idle (fixture->window);
  g_assert_true (shows (scenario_panel_of (fixture), "? undecided"));
}

static gboolean
shows_cursor (GtkTextView *view)
{
  GdkRectangle cursor, visible;

  gtk_text_view_get_cursor_locations (view, NULL, &cursor, NULL);
  gtk_text_view_get_visible_rect (view, &visible);
  return cursor.y > 0 && cursor.y >= visible.y
         && cursor.y + cursor.height <= visible.y + visible.height;
}

static void
error_in_the_last_line_is_in_sight (Fixture *fixture, gconstpointer data)
{
  QuoClusterText *text = open_text (fixture);
  GtkTextView *view = GTK_TEXT_VIEW (find_widget (GTK_WIDGET (text), GTK_TYPE_TEXT_VIEW));
  g_autofree char *lines = g_strnfill (80, '\n');
  g_autofree char *wrong = g_strconcat ("{}", lines, ",", NULL);

  gtk_text_buffer_set_text (quo_cluster_text_buffer (text), wrong, -1);
  wait_until_idle (fixture->window);
  g_assert_false (quo_cluster_text_apply (text));
  wait_until_idle (fixture->window);
  wait_until (shows_cursor (view));
}

/* Whether a tag at the start of @part sets @property. */
static gboolean
is_styled (GtkTextBuffer *buffer, const char *part, const char *property)
{
  GtkTextIter start, at;
  gboolean is_set = FALSE;

  gtk_text_buffer_get_start_iter (buffer, &start);
  g_assert_true (gtk_text_iter_forward_search (&start, part, 0, &at, NULL, NULL));

  g_autoptr (GSList) tags = gtk_text_iter_get_tags (&at);

  for (GSList *l = tags; l != NULL && !is_set; l = l->next)
    g_object_get (l->data, property, &is_set, NULL);
  return is_set;
}

static void
valid_text_is_not_underlined (Fixture *fixture, gconstpointer data)
{
  static const char json[]
    = "// a \"line\n{ /* a\nblock */ \"quorate\": /**/ 1, \"title\": \"a \\\" /* b\" ,\n"
      "\"nodes\": [\"A\", // one\n], \"until\": \"1s\", \"script\": [{ \"at\": \"1ms\",\n"
      "\"do\": \"heal\", \"off\": True }], \"protocol\": \"raft\", }";
  QuoClusterText *text = open_text (fixture);
  GtkTextBuffer *buffer = quo_cluster_text_buffer (text);

  if (G_OBJECT_TYPE (buffer) == GTK_TYPE_TEXT_BUFFER)
    {
      g_test_skip ("built without GtkSourceView");
      return;
    }
  gtk_text_buffer_set_text (buffer, json, -1);
  wait_until (is_styled (buffer, "raft", "foreground-set"));
  for (const char *rest = json; *rest != '\0'; rest++)
    g_assert_false (is_styled (buffer, rest, "underline-set"));
  g_assert_true (is_styled (buffer, "block", "foreground-set"));
  g_assert_true (is_styled (buffer, "True", "foreground-set"));
  g_assert_false (is_styled (buffer, " ,", "foreground-set"));
  g_assert_true (quo_cluster_text_apply (text));
}

static gboolean
is_chosen (Fixture *fixture, const char *setting, const char *value)
{
  GtkWidget *row = GTK_WIDGET (field (fixture, setting));
  GtkDropDown *choice = GTK_DROP_DOWN (find_widget (row, GTK_TYPE_DROP_DOWN));

  if (choice != NULL)
    return g_str_equal (gtk_string_object_get_string (gtk_drop_down_get_selected_item (choice)),
                        value);
  return gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (find_labelled (row, value, TRUE)));
}

static void
preset_keeps_its_names_through_a_file (Fixture *fixture, gconstpointer data)
{
  open_preset (fixture, "presets/postgresql");
  g_assert_true (is_chosen (fixture, "synchronous_commit", "on"));
  gtk_test_accessible_assert_property (
    GTK_ACCESSIBLE (gtk_widget_get_parent (
      find_labelled (GTK_WIDGET (field (fixture, "synchronous_commit")), "on", TRUE))),
    GTK_ACCESSIBLE_PROPERTY_LABEL, "synchronous_commit");
  g_assert_true (quo_form_field_enter (field (fixture, "synchronous_commit"), "remote_apply"));
  g_assert_true (quo_form_field_enter (field (fixture, "recovery_min_apply_delay"), "5ms"));
  g_assert_false (quo_form_field_enter (field (fixture, "recovery_min_apply_delay"), "soon"));
  assert_value (fixture, "/options/backup-ack", "apply");
  assert_value (fixture, "/options/execution-time", "5ms");
  assert_value (fixture, "/experiment/settings/synchronous_commit", "remote_apply");
  assert_value (fixture, "/experiment/settings/recovery_min_apply_delay", "5ms");
  g_assert_true (quo_document_save (fixture->document, fixture->file, NULL));
  open_preset (fixture, "presets/cassandra");
  g_assert_true (shows (field (fixture, "CONSISTENCY"), "alice: QUORUM, bob: ONE"));
  open_preset (fixture, "presets/etcd");
  g_assert_true (is_chosen (fixture, "--consistency", "l"));
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  g_assert_true (is_chosen (fixture, "synchronous_commit", "remote_apply"));
  g_assert_false (shows (field (fixture, "synchronous_standby_names"), "Custom"));
  g_assert_true (quo_form_field_enter (field (fixture, "/options/replication"), "in-sync"));
  g_assert_true (shows (field (fixture, "synchronous_standby_names"), "Custom"));
  g_assert_false (is_chosen (fixture, "synchronous_standby_names", "empty"));
  /* PostgreSQL's names mean nothing for another protocol. */
  g_assert_true (quo_form_field_enter (field (fixture, "/protocol"), "raft"));
  settle ();
  g_assert_cmpstr (quo_form_field_path (QUO_FORM_FIELD (first_option (fixture))), ==,
                   "/options/election-timeout");
}

static gboolean
is_monospaced (QuoMetrics *metrics)
{
  return quo_metrics_get_width (metrics, QUO_FONT_BODY, 0, "iii")
         == quo_metrics_get_width (metrics, QUO_FONT_BODY, 0, "MMM");
}

static void
only_the_screen_follows_the_interface_font (Fixture *fixture, gconstpointer data)
{
  g_object_set (gtk_settings_get_default (), "gtk-font-name", "DejaVu Sans Mono 10", NULL);
  tear_down (fixture, data);
  set_up (fixture, data);

  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));
  g_autoptr (QuoMetrics) exported = quo_metrics_new (NULL);

  g_assert_true (
    is_monospaced (quo_scene_get_metrics (quo_canvas_scene (quo_diagram_view_canvas (view)))));
  g_assert_false (is_monospaced (exported));
  gtk_settings_reset_property (gtk_settings_get_default (), "gtk-font-name");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "each-released-part-takes-the-focus", each_released_part_takes_the_focus, FULL_ONLY },
    { "a-tooltip-describes-the-value", a_tooltip_describes_the_value },
    { "every-protocol-has-its-options-and-fits", every_protocol_has_its_options_and_fits },
    { "collapsed-group-shows-its-warnings",
      collapsed_group_shows_its_warnings },
    { "overload-is-explained-once", overload_is_explained_once },
    { "undecided-expectation-has-no-cross", undecided_expectation_has_no_cross },
    { "error-in-the-last-line-is-in-sight", error_in_the_last_line_is_in_sight },
    { "valid-text-is-not-underlined", valid_text_is_not_underlined },
    { "preset-keeps-its-names-through-a-file", preset_keeps_its_names_through_a_file },
    { "only-the-screen-follows-the-interface-font", only_the_screen_follows_the_interface_font },
    { "typed-value-is-one-step-that-says-what-it-did",
      typed_value_is_one_step_that_says_what_it_did },
    { "wrong-value-is-told-at-its-field-and-changes-nothing",
      wrong_value_is_told_at_its_field_and_changes_nothing },
    { "a-new-node-keeps-stored-positions",
      a_new_node_keeps_stored_positions },
    { "cluster-is-described-without-json", cluster_is_described_without_json, FULL_ONLY },
    { "focus-stays-when-the-rows-are-made-anew",
      focus_stays_when_the_rows_are_made_anew, FULL_ONLY | AS_USER },
    { "removed-node-takes-along-what-names-it", removed_node_takes_along_what_names_it, FULL_ONLY },
    { "error-in-the-text-stands-at-its-line", error_in_the_text_stands_at_its_line },
    { "typed-text-is-never-lost", typed_text_is_never_lost, FULL_ONLY },
    { "other-protocol-runs-on-the-same-cluster",
      other_protocol_runs_on_the_same_cluster, FULL_ONLY },
    { "text-in-the-focused-field-is-not-lost", text_in_the_focused_field_is_not_lost, FULL_ONLY },
    { "file-opened-from-the-form-begins-at-its-start",
      file_opened_from_the_form_begins_at_its_start },
    { "removed-node-takes-its-selected-link-along",
      removed_node_takes_its_selected_link_along },
  };

  return run_claims (argc, argv, "/ui/window/cluster/", claims, G_N_ELEMENTS (claims));
}
