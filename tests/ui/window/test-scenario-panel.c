/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The Scenario panel and the forms of nodes, clients and links, with real input. */

#include "document/selected-action.h"
#include "window/common/sidebar-parts.h"

#include "form.h"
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

  g_assert_true (shows (panel, "✓ holds"));
  g_assert_false (shows (panel, "R + W"));
  click_and_wait (fixture, less);
  assert_value (fixture, "/options/read-quorum", "1");
  g_assert_false (gtk_widget_is_sensitive (less));
  type_value (fixture, "/options/write-quorum", "1", "Tab");
  g_assert_true (shows (panel, "R + W ≤ N (1 + 1 ≤ 3)"));
  g_assert_true (shows (panel, "✗ violated"));
  /* With W = 1, one of the three replicas is enough. */
  wait_until (shows (panel, "any 2 nodes"));
  starter_check_edits (fixture, 2);
  g_assert_false (shows (panel, "R + W"));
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
  click_button (fixture, "C");
  type_value (fixture, "/nodes/2/id", "east", "Tab");
  assert_value (fixture, "/clients/1/at", "east");
  hands_press (fixture->window, "7 m s Return");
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
  click_button (fixture, "bob");
  type_value (fixture, "/clients/1/at", "B", "Return");
  /* The wheel changes no value. */
  g_object_set (find_widget (find_form_field (fixture->window, "/clients/1/at"),
                             GTK_TYPE_COMBO_BOX),
                "active", 1, NULL);
  hands_hover (find_widget (find_form_field (fixture->window, "/clients/1/at"), GTK_TYPE_TEXT));
  hands_send (fixture->window, "click 5");
  type_value (fixture, "/clients/1/workload/rate", "8/s", "Return");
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

  click_button (fixture, client);
  type_value (fixture, "/clients/0/at", "n2", "Return");
  assert_value (fixture, "/script/0/client", client);
  hands_press (fixture->window, "F4");
  click_button (fixture, "n2");
  type_value (fixture, "/nodes/1/clock/offset", "3ms", "Return");
  assert_value (fixture, "/nodes/1/clock/offset", "3ms");
  starter_check_edits (fixture, 2);
}

static void
a_link_is_changed (Fixture *fixture, gconstpointer data)
{
  open_quorums (fixture);
  click_row (fixture, "+110");
  type_value (fixture, "/network/links/0/extra", "30ms", "Return");
  g_assert_nonnull (hands_find (sidebar_of (fixture), "+30"));
  /* Either direction finds the override. */
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_LINK, 2 << 28 | 0));
  hands_rest (fixture->window);
  type_value (fixture, "/network/links/0/loss", "50%", "Return");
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
  g_assert_nonnull (hands_find (sidebar_of (fixture), "crash"));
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

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-option-is-stepped-and-typed", an_option_is_stepped_and_typed },
    { "an-invalid-value-changes-nothing", an_invalid_value_changes_nothing },
    { "another-protocol-lists-what-it-removed", another_protocol_lists_what_it_removed },
    { "a-node-is-changed", a_node_is_changed },
    { "a-client-is-changed", a_client_is_changed },
    { "unlisted-participants-are-changed", unlisted_participants_are_changed },
    { "a-link-is-changed", a_link_is_changed },
    { "an-expectation-is-changed", an_expectation_is_changed },
    { "the-plus-buttons-add", the_plus_buttons_add },
    { "a-long-script-is-paged-in-time-order", a_long_script_is_paged_in_time_order },
  };

  return run_journeys (argc, argv, "/ui/window/scenario-panel/", claims, G_N_ELEMENTS (claims));
}
