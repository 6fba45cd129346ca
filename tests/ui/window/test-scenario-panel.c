/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The Scenario panel and the forms of nodes, clients and links, with real input. */

#include "answer/warnings.h"
#include "base/quantile.h"
#include "contract/option.h"
#include "document/selected-action.h"
#include "scenario/starter.h"
#include "widget/common/names.h"
#include "window/common/sidebar-parts.h"
#include "window/panels/inspector.h"

#include "form.h"
#include "selection.h"
#include "sidebar.h"

static GtkWidget *
sidebar_of (Fixture *fixture)
{
  return GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));
}

static void
open_quorums (Fixture *fixture)
{
  starter_open (fixture, "quorum-store");
  hands_press (fixture->window, "F4");
}

/* Single quotes in @text stand for double quotes. */
static void
open_text (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  starter_open_text (fixture, "own", json);
  hands_press (fixture->window, "F4");
}

static void
click_and_wait (Fixture *fixture, GtkWidget *widget)
{
  hands_click (widget);
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

static void
click_row (Fixture *fixture, const char *label)
{
  g_test_message ("click “%s”", label);
  click_and_wait (fixture, hands_find (sidebar_of (fixture), label));
}

static void
click_button (Fixture *fixture, const char *label)
{
  g_test_message ("click “%s”", label);
  click_and_wait (fixture, find_labelled (sidebar_of (fixture), label, TRUE));
}

static void
type_value (Fixture *fixture, const char *path, const char *text, const char *key)
{
  sidebar_type (fixture, find_form_field (fixture->window, path), text, key);
}

static void
add_to (Fixture *fixture, const char *heading, const char *item)
{
  GtkWidget *section = gtk_widget_get_ancestor (hands_find (sidebar_of (fixture), heading),
                                                QUO_TYPE_SIDEBAR_SECTION);

  sidebar_choose (fixture, find_widget (section, GTK_TYPE_MENU_BUTTON), item);
}

static void
an_option_is_stepped_and_typed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);

  GtkWidget *panel = scenario_panel_of (fixture);
  GtkWidget *less = find_widget (find_form_field (panel, "/options/read-quorum"), GTK_TYPE_BUTTON);

  g_assert_false (shows (panel, "Linearizability"));
  g_assert_false (shows (panel, "R + W"));
  click_and_wait (fixture, less);
  assert_value (fixture, "/options/read-quorum", "1");
  g_assert_false (gtk_widget_is_sensitive (less));
  type_value (fixture, "/options/write-quorum", "1", "Tab");
  g_assert_true (shows (panel, "R + W ≤ N (1 + 1 ≤ 3)"));
  g_assert_true (shows (panel, "✗ violated"));
  /* With W = 1, one of the three replicas is enough. */
  g_assert_false (shows (panel, "tolerate"));
  click_label (fixture, "Show Why");
  wait_until (shows (sidebar_of (fixture), "any 2 nodes"));
  hands_press (fixture->window, "F4");
  starter_check_edits (fixture, 2);
  g_assert_false (shows (panel, "R + W"));
  g_assert_false (shows (panel, "Linearizability"));
}

static void
an_invalid_value_changes_nothing (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);

  GtkWidget *field = find_form_field (fixture->window, "/options/replicas");
  GtkEditable *entry = GTK_EDITABLE (find_widget (field, GTK_TYPE_ENTRY));

  sidebar_type (fixture, field, "<b>0", "Return");
  g_assert_true (shows (field, "<b>0"));
  starter_check_unchanged (fixture);
  do_action (fixture, "win.reseed");
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpstr (gtk_editable_get_text (entry), ==, "<b>0");
  hands_press (fixture->window, "Escape");
  g_assert_cmpstr (gtk_editable_get_text (entry), ==, "3");
  g_assert_null (quo_form_field_error (QUO_FORM_FIELD (field)));
}

static gboolean
is_described_as (GtkWidget *widget, const char *text)
{
  g_autofree char *other
    = gtk_test_accessible_check_property (GTK_ACCESSIBLE (widget),
                                          GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text);

  return other == NULL;
}

static void
an_error_outlasts_speech_in_its_field (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);

  GtkWidget *field = find_form_field (fixture->window, "/options/replicas");
  GtkWidget *entry = find_widget (field, GTK_TYPE_ENTRY);

  sidebar_type (fixture, field, "none", "Return");
  g_assert_nonnull (quo_form_field_error (QUO_FORM_FIELD (field)));
  quo_say (field, "Passed");
  g_assert_true (is_described_as (entry, "Passed"));
  hands_press (fixture->window, "alt+2");
  wait_until (is_described_as (entry, quo_form_field_error (QUO_FORM_FIELD (field))));
}

static void
another_protocol_lists_what_it_removed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  sidebar_choose (fixture, find_form_field (fixture->window, "/protocol"), "Raft");
  assert_value (fixture, "/protocol", "raft");
  assert_value (fixture, "/script/1/client", "bob");
  g_assert_true (shows (sidebar_of (fixture), "Removed with the change to Raft"));
  starter_check_edits (fixture, 1);
  g_assert_false (shows (sidebar_of (fixture), "Removed with"));
}

static void
a_node_is_changed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  click_row (fixture, "Nodes and clients");
  click_button (fixture, "C");
  type_value (fixture, "/nodes/2/id", "east", "Tab");
  assert_value (fixture, "/clients/1/at", "east");
  hands_click (hands_find (sidebar_of (fixture), "Clock"));
  hands_press (fixture->window, "Tab 7 Return");
  assert_value (fixture, "/nodes/2/clock/offset", "7ms");
  quo_document_wait_for_verdicts (fixture->document);
  click_button (fixture, "Move up");
  assert_value (fixture, "/nodes/1/id", "east");
  g_assert_nonnull (find_form_field (fixture->window, "/nodes/1/id"));
  starter_check_edits (fixture, 3);
}

static void
a_client_is_changed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  click_row (fixture, "Nodes and clients");
  click_button (fixture, "bob");
  type_value (fixture, "/clients/1/at", "B", "Return");
  /* The wheel changes no value. */
  g_object_set (find_widget (find_form_field (fixture->window, "/clients/1/at"),
                             GTK_TYPE_COMBO_BOX),
                "active", 1, NULL);
  hands_hover (find_widget (find_form_field (fixture->window, "/clients/1/at"), GTK_TYPE_TEXT));
  hands_send (fixture->window, "click 5");
  type_value (fixture, "/clients/1/workload/rate", "8", "Return");
  assert_value (fixture, "/clients/1/at", "B");
  assert_value (fixture, "/clients/1/workload/rate", "8/s");
  click_row (fixture, "Workload");
  click_row (fixture, "Remove Workload");
  assert_value (fixture, "/clients/1/workload", NULL);
  starter_check_edits (fixture, 3);
}

static void
unlisted_participants_are_changed (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': 3, 'until': '100ms',"
                      " 'script': [{'at': '1ms', 'do': 'read'}]}\n");

  g_autofree char *client = quo_scenario_participant (quo_document_scenario (fixture->document), 3);

  click_row (fixture, "Nodes and clients");
  click_button (fixture, client);
  type_value (fixture, "/clients/0/at", "n2", "Return");
  assert_value (fixture, "/script/0/client", client);
  hands_press (fixture->window, "F4");
  click_button (fixture, "n2");
  hands_click (hands_find (sidebar_of (fixture), "Clock"));
  type_value (fixture, "/nodes/1/clock/offset", "3ms", "Return");
  assert_value (fixture, "/nodes/1/clock/offset", "3ms");
  starter_check_edits (fixture, 2);
}

static void
a_link_is_changed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  click_row (fixture, "Network");
  click_row (fixture, "+110");
  type_value (fixture, "/network/links/0/extra", "30ms", "Return");
  g_assert_nonnull (hands_find (sidebar_of (fixture), "+30"));
  /* Either direction finds the override. */
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_LINK, 2 << 28 | 0));
  hands_rest (fixture->window);
  type_value (fixture, "/network/links/0/loss", "50", "Return");
  assert_value (fixture, "/network/links/0/loss", "0.5");
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_LINK, 1 << 28 | 2));
  hands_rest (fixture->window);
  assert_value (fixture, "/network/links/1", NULL);
  type_value (fixture, "/network/links/1/extra", "9ms", "Return");
  assert_value (fixture, "/network/links/1/from", "B");
  assert_value (fixture, "/network/links/1/extra", "9ms");
  starter_check_edits (fixture, 3);
}

static void
an_expectation_is_changed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  click_row (fixture, "Expectations");
  g_assert_true (shows (sidebar_of (fixture), "✓ holds"));
  click_row (fixture, "Linearizability");
  sidebar_choose (fixture, find_form_field (fixture->window, "/expect/0/verdict"), "violated");
  g_assert_true (shows (sidebar_of (fixture), "✗ not met"));
  click_row (fixture, "Remove");
  add_to (fixture, "Expectations", "A metric");
  type_value (fixture, "/expect/0/at-most", "2", "Return");
  assert_value (fixture, "/expect/0/at-most", "2");
  g_assert_true (shows (sidebar_of (fixture), "✓ met"));
  starter_check_edits (fixture, 4);
}

static void
the_plus_buttons_add (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  add_to (fixture, "Nodes and clients", "Add Node");
  g_assert_nonnull (find_labelled (sidebar_of (fixture), "D", TRUE));
  add_to (fixture, "Script", "Random Faults");
  type_value (fixture, "/chaos/0/rate", "40/s", "Return");
  click_row (fixture, "Convert Random Faults");
  assert_value (fixture, "/chaos", NULL);
  g_assert_true (shows (sidebar_of (fixture), " crashes"));
  click_row (fixture, "Title, seed");
  click_row (fixture, "Another Seed");
  starter_check_edits (fixture, 5);
}

static void
a_long_script_is_paged_in_time_order (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new ("{'quorate': 1, 'protocol': 'quorum-store', 'nodes': 3, "
                                           "'until': '3s', 'clients': ['c'], 'script': [");

  for (guint i = 23; i > 0; i--)
    g_string_append_printf (text,
                            "{'at': '%u00ms', 'do': 'read', 'client': 'c', 'key': 'key%02u'}%s", i,
                            i, i > 1 ? "," : "]}\n");
  open_text (fixture, text->str);
  quo_document_set_time (fixture->document, 0);
  hands_press (fixture->window, "F9");
  hands_press (fixture->window, "F9");
  g_assert_nonnull (hands_find (sidebar_of (fixture), "1 to 10 of 23"));
  g_assert_false (shows (sidebar_of (fixture), "key11"));
  click_button (fixture, "Next page");
  click_row (fixture, "c reads key12");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 1200 * QUO_MILLISECOND);
  g_assert_cmpint (quo_document_selected_action (fixture->document), ==, 23 - 12);
  g_assert_cmpint (quo_sidebar_shown (QUO_SIDEBAR (sidebar_of (fixture))), ==,
                   QUO_SIDEBAR_SELECTION);
  hands_press (fixture->window, "F4");
  g_assert_nonnull (hands_find (sidebar_of (fixture), "11 to 20 of 23"));

  GtkWidget *row
    = gtk_widget_get_ancestor (hands_find (sidebar_of (fixture), "c reads key12"), GTK_TYPE_BUTTON);

  g_assert_true (gtk_widget_has_css_class (row, "now"));
  quo_document_set_time (fixture->document, 1300 * QUO_MILLISECOND);
  g_assert_false (gtk_widget_has_css_class (row, "now"));
  g_assert_true (gtk_widget_has_css_class (gtk_widget_get_next_sibling (row), "now"));
}

static void
open_start (Fixture *fixture, const char *name)
{
  g_autofree char *path = quo_starter_path (name), *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  starter_open_text (fixture, strchr (name, '/') + 1, text);
  hands_press (fixture->window, "F4");
}

static void
append_texts (GtkWidget *widget, GString *texts)
{
  const char *text = "";

  if (!gtk_widget_get_mapped (widget))
    return;
  if (GTK_IS_LABEL (widget))
    text = gtk_label_get_text (GTK_LABEL (widget));
  else if (GTK_IS_TEXT (widget))
    text = gtk_editable_get_text (GTK_EDITABLE (widget));
  if (*text != '\0')
    g_string_append_printf (texts, "%s|", text);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    append_texts (child, texts);
}

/* Returns the texts that the sidebar shows, each followed by a bar. */
static char *
read_sidebar (Fixture *fixture)
{
  GString *texts = g_string_new (NULL);

  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
  append_texts (sidebar_of (fixture), texts);
  g_test_message ("sidebar: %s", texts->str);
  return g_string_free (texts, FALSE);
}

static void
assert_reads (Fixture *fixture, const char *part)
{
  g_autofree char *texts = read_sidebar (fixture);

  if (strstr (texts, part) == NULL)
    g_error ("“%s” lacks “%s”", texts, part);
}

/* An identifier has a hyphen or a sigil, and a raw time has many decimals or no space. "no-op" is
 * the usual term. */
static void
assert_plain (Fixture *fixture)
{
  static const char raw[] = "(?<![\\w-])(?!no-op)[a-z]+-[a-z]+|[@{_]"
                            "|\\d\\.\\d{4}|\\d\\d\\.\\d{3} ms"
                            "|\\d(ms|us|s)\\b|\\b(cops|raw wall|reserved|true|false)\\b";
  g_autofree char *texts = read_sidebar (fixture);

  if (g_regex_match_simple (raw, texts, 0, 0))
    g_error ("“%s” has an identifier or an unrounded time", texts);
}

static void
assert_plain_selection (Fixture *fixture, QuoThing kind, guint index)
{
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.select", "t",
                              quo_thing_id (kind, index));
  assert_plain (fixture);
  g_assert_true (gtk_widget_get_mapped (selection_panel (fixture)));
  g_assert_false (
    gtk_widget_get_mapped (find_widget (selection_panel (fixture), QUO_TYPE_INSPECTOR)));
}

static void
assert_plain_selections (Fixture *fixture)
{
  QuoTrace *trace = starter_trace (fixture);
  guint n_sends = 0;

  assert_plain_selection (fixture, QUO_THING_PARTICIPANT, 0);
  assert_plain_selection (fixture, QUO_THING_ACTION, 0);
  for (guint32 i = 0; i < quo_trace_length (trace) && n_sends < sample_size (3, 12); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      {
        assert_plain_selection (fixture, QUO_THING_EVENT, i);
        n_sends++;
      }
}

static void
the_starters_read_plainly (Fixture *fixture, gconstpointer data)
{
  /* The unfolded options, and the start of the script. */
  static const char *const expected[QUO_N_STARTERS][2] = {
    { "Variant|Basic|Vote timeout|80 ms|Cooperative termination", "alice writes x = 1|20 ms" },
    { "Election timeout|150–300 ms|Heartbeat|100 ms|Reads|Through the log", "alice writes x = 7" },
    { "Lamport timestamps", "A sends to B|20 ms|C has a local event" },
    { "Mode|Push|Fanout|1|Stop spreading|Never", "A sets news = hello" },
    { "Type|Last-writer-wins|Clock|Wall clock", "alice writes x = 1" },
    { "Type|Multi-value register", "alice writes x = 1" },
    { "Reads|Return at once", "alice writes post = hello" },
    { "N|3|R|2|W|2|Read repair|Off", "alice writes x = 1" },
    { "Replication|Asynchronous|Reads|Local|Failover|Manual", "alice writes x = 1" },
    { "Propagation|Update|Time to live|No expiry", "alice writes x = 1" },
  };

  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      const char *protocol = quo_protocol_find (quo_starter_get (i)->protocol)->declaration.title;
      g_autofree char *options = g_strjoin ("|", protocol, expected[i][0], "More options", NULL);

      open_start (fixture, quo_starter_get (i)->name);
      assert_reads (fixture, options);
      assert_reads (fixture, expected[i][1]);
      assert_reads (fixture, " ms|Network|20 ms latency|Expectations|Title, seed and duration|");
      assert_plain (fixture);
      assert_plain_selections (fixture);
    }
}

/* Numbers and times have too many values, so these are typical ones and the limits. */
static const char *const *
list_values (const QuoOptionSpec *option)
{
  static const char *const truths[] = { "true", "false", NULL };
  static const char *const numbers[] = { "0", "1", "2", "3", "4", "16", "1000", NULL };
  static const char *const times[] = { "-1ms", "0s", "50ms", "120ms", "100d", NULL };
  static const char *const ranges[] = { "200ms..250ms", "300ms..150ms", "0s..1s", NULL };

  switch (option->type)
    {
    case QUO_OPTION_BOOL:
      return truths;
    case QUO_OPTION_INT:
      return numbers;
    case QUO_OPTION_DURATION:
      return times;
    case QUO_OPTION_RANGE:
      return ranges;
    default:
      return option->values;
    }
}

static void
assert_works (Fixture *fixture, const QuoOptionSpec *option, const char *value)
{
  QuoRun *run = quo_document_run (fixture->document);
  g_autoptr (GPtrArray) warnings = quo_run_warnings (run);
  g_autofree char *used
    = quo_option_get_text (option, quo_sim_get_config (quo_run_sim (run))->options,
                           quo_trace_names (quo_run_trace (run)));
  QuoSamples *failed = NULL;
  const char *unit = NULL;

  g_assert_cmpstr (used, ==, value);
  if (warnings->len > 0)
    g_error ("%s = %s: %s", option->id, value, ((QuoWarning *) warnings->pdata[0])->message);
  g_assert_true (quo_run_measure (run, "operations-failed", &failed, &unit));
  if (quo_samples_get_n (failed) > 0)
    g_assert_cmpfloat (quo_samples_get_max (failed), ==, 0);
}

static void
try_value (Fixture *fixture, const char *path, const QuoOptionSpec *option, guint nth)
{
  const char *value = list_values (option)[nth];
  g_autoptr (GtkWidget) field = g_object_ref (find_form_field (fixture->window, path));

  g_test_message ("%s = %s", path, value);
  if (option->type == QUO_OPTION_ENUM)
    g_object_set (find_widget (field, GTK_TYPE_DROP_DOWN), "selected", nth, NULL);
  else
    quo_form_field_enter (QUO_FORM_FIELD (field), value);

  const char *reason = quo_form_field_error (QUO_FORM_FIELD (field));

  if (reason != NULL)
    {
      g_test_message ("refused: %s", reason);
      g_assert_cmpint (option->type, !=, QUO_OPTION_ENUM);
      g_assert_null (strstr (reason, option->id));
      g_assert_true (*reason != '\0' && shows (sidebar_of (fixture), reason));
    }
  else
    {
      quo_document_wait_for_verdicts (fixture->document);
      assert_works (fixture, option, value);
      if (quo_document_undo_name (fixture->document) != NULL)
        do_action (fixture, "win.undo");
      wait_until_idle (fixture->window);
    }
  starter_check_unchanged (fixture);
}

static void
every_value_works_or_is_refused (Fixture *fixture, gconstpointer data)
{
  guint n_options = 0;

  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      const QuoProtocol *protocol = quo_protocol_find (quo_starter_get (i)->protocol);

      open_start (fixture, quo_starter_get (i)->name);
      for (const QuoOptionSpec *spec = protocol->declaration.options; spec->id != NULL; spec++)
        {
          g_autofree char *path = g_strconcat ("/options/", spec->id, NULL);

          if (find_form_field (fixture->window, path) == NULL)
            continue;
          n_options++;
          for (guint k = 0; list_values (spec)[k] != NULL; k++)
            try_value (fixture, path, spec, k);
        }
    }
  g_assert_cmpuint (n_options, ==, 22);
}

static void
raising_n_adds_nodes (Fixture *fixture, gconstpointer data)
{
  open_start (fixture, "start/quorum-store");
  type_value (fixture, "/options/read-quorum", "4", "Return");
  assert_reads (fixture, "R (4) cannot exceed N (3).");
  hands_press (fixture->window, "Escape");
  type_value (fixture, "/options/replicas", "1", "Return");
  assert_reads (fixture, "R (2) cannot exceed N (1).");
  type_value (fixture, "/options/replicas", "5", "Return");
  click_row (fixture, "Nodes and clients");
  assert_reads (fixture, "|A|B|C|D|E|alice|bob|");
  assert_reads (fixture, "R + W ≤ N (2 + 2 ≤ 5)");
  starter_check_edits (fixture, 1);
}

static void
too_few_nodes_only_cause_a_warning (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': 4, 'until': '100ms',"
                      " 'options': {'replicas': 5, 'proxies': 1},"
                      " 'script': [{'at': '1ms', 'do': 'write', 'value': 1}]}\n");
  assert_reads (fixture, "“replicas” is 5, but there are too few nodes, so the run uses 3");

  g_autofree char *warned = quo_trace_digest (starter_trace (fixture));

  g_assert_true (shows (fixture->window, "converged"));
  type_value (fixture, "/options/replicas", "3", "Return");
  g_assert_false (shows (sidebar_of (fixture), "too few nodes"));

  g_autofree char *exact = quo_trace_digest (starter_trace (fixture));

  g_assert_cmpstr (warned, ==, exact);
  starter_check_edits (fixture, 1);
}

static void
rounding_changes_no_stored_value (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B'], 'until': '300ms',"
                      " 'options': {'heartbeat-interval': '67.021273ms',"
                      " 'election-timeout': ['150.00001ms', '300ms']}, 'script': [{'do': 'crash',"
                      " 'node': 'A', 'at': '12.345678ms', 'lasts': '1.234321s'}]}\n");
  assert_reads (fixture, "|150–300 ms|Heartbeat|67.02 ms|");
  type_value (fixture, "/options/election-timeout", "150-400", "Tab Return Tab");
  assert_value (fixture, "/options/election-timeout", "150.00001ms..400ms");
  assert_value (fixture, "/options/heartbeat-interval", "67.021273ms");
  click_row (fixture, "A crashes for 1.234 s");
  assert_reads (fixture, "|Time|12.35 ms|Duration|1.234 s|");
  hands_click (selection_field (fixture, "at"));
  hands_press (fixture->window, "Return");
  selection_type (fixture, "lasts", "2\r");
  assert_value (fixture, "/script/0/lasts", "2s");
  assert_value (fixture, "/script/0/at", "12.345678ms");
  selection_type (fixture, "at", "30\r");
  assert_value (fixture, "/script/0/at", "30ms");
  starter_check_edits (fixture, 3);
}

/* The longest causal chain has three messages, so it ends at Lamport time 6. */
static void
lamport_timestamps_change_only_the_diagram (Fixture *fixture, gconstpointer data)
{
  open_start (fixture, "start/vector-clocks");

  QuoDiagramView *view = starter_view (fixture, "space-time");

  for (guint n_clicks = 0; n_clicks < 3; n_clicks++)
    {
      GtkSwitch *toggle = GTK_SWITCH (find_widget (scenario_panel_of (fixture), GTK_TYPE_SWITCH));
      gboolean is_on = n_clicks == 1;

      if (n_clicks > 0)
        hands_click (toggle);
      wait_until (gtk_switch_get_active (toggle) == is_on);
      hands_rest (view);

      g_autofree char *scene
        = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

      g_assert_cmpint (strstr (scene, "\"L6\"") != NULL, ==, is_on);
      starter_check_unchanged (fixture);
    }
}

/* A warning of GTK fails the test. */
static void
the_json_shrinks_under_the_pointer (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = quo_starter_path ("start/raft");
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);
  hands_click (hands_find (fixture->window, "Edit JSON"));

  QuoClusterText *text = quo_run_page_text (quo_window_page (fixture->window));
  GtkWidget *view = find_widget (GTK_WIDGET (text), GTK_TYPE_TEXT_VIEW);
  GtkAdjustment *down = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view));
  g_autofree char *line = g_strnfill (8000, 'x');

  for (guint i = 0; i < 3; i++)
    {
      gtk_text_buffer_set_text (quo_cluster_text_buffer (text), line, -1);
      wait_until (gtk_adjustment_get_upper (down) > gtk_adjustment_get_page_size (down));
      hands_hover (view);
      hands_send (fixture->window, "click 5");
      hands_press (fixture->window, "ctrl+a Delete");
      wait_until (gtk_adjustment_get_upper (down) <= gtk_adjustment_get_page_size (down));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-option-is-stepped-and-typed", an_option_is_stepped_and_typed },
    { "an-invalid-value-changes-nothing", an_invalid_value_changes_nothing },
    { "an-error-outlasts-speech-in-its-field", an_error_outlasts_speech_in_its_field },
    { "another-protocol-lists-what-it-removed", another_protocol_lists_what_it_removed },
    { "a-node-is-changed", a_node_is_changed, AS_USER },
    { "a-client-is-changed", a_client_is_changed },
    { "unlisted-participants-are-changed", unlisted_participants_are_changed, AS_USER },
    { "a-link-is-changed", a_link_is_changed },
    { "an-expectation-is-changed", an_expectation_is_changed },
    { "the-plus-buttons-add", the_plus_buttons_add },
    { "a-long-script-is-paged-in-time-order", a_long_script_is_paged_in_time_order },
    { "lamport-timestamps-change-only-the-diagram", lamport_timestamps_change_only_the_diagram },
    { "raising-n-adds-nodes", raising_n_adds_nodes },
    { "too-few-nodes-only-cause-a-warning", too_few_nodes_only_cause_a_warning },
    { "rounding-changes-no-stored-value", rounding_changes_no_stored_value },
    { "the-starters-read-plainly", the_starters_read_plainly },
    { "every-value-works-or-is-refused", every_value_works_or_is_refused },
    { "the-json-shrinks-under-the-pointer", the_json_shrinks_under_the_pointer, WITH_SIDEBAR },
  };

  return run_journeys (argc, argv, "/ui/window/scenario-panel/", claims, G_N_ELEMENTS (claims));
}
