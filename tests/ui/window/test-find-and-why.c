/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Looking for something, and asking why. */

#include <string.h>

#include "fixture.h"

static QuoFindBar *
open_bar (Fixture *fixture)
{
  QuoFindBar *bar = quo_run_page_find_bar (quo_window_page (fixture->window));

  do_action (fixture, "win.find");
  g_assert_true (quo_find_bar_is_open (bar));
  return bar;
}

/* As typing does, after its short delay. */
static void
write_words (QuoFindBar *bar, const char *words)
{
  gtk_editable_set_text (quo_find_bar_entry (bar), words);
  g_signal_emit_by_name (quo_find_bar_entry (bar), "search-changed");
}

static void
enter_goes_from_match_to_match (Fixture *fixture, gconstpointer data)
{
  QuoFindBar *bar = open_bar (fixture);
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint32 event = 0;

  write_words (bar, "kind:write");
  g_signal_emit_by_name (quo_find_bar_entry (bar), "activate");
  event = (guint32) quo_thing_index (quo_document_selection (fixture->document));
  g_assert_cmpuint (quo_trace_kind (trace, event), ==, QUO_EVENT_INVOKE);
  g_assert_cmpint (quo_document_time (fixture->document), ==, 500 * QUO_MILLISECOND);
  g_assert_cmpstr (quo_find_bar_note (bar), ==, "1 of 1");

  quo_find_bar_close (bar);
  g_assert_null (quo_document_find (fixture->document));
}

static void
mistake_is_said_beside_the_words (Fixture *fixture, gconstpointer data)
{
  QuoFindBar *bar = open_bar (fixture);

  write_words (bar, "to:Z");
  g_assert_nonnull (strstr (quo_find_bar_note (bar), "Character 4"));
  write_words (bar, "to:B kind:crash");
  wait_while (quo_document_count_found (fixture->document, NULL) == 0
              && strcmp (quo_find_bar_note (bar), "No matches") != 0);
}

static void
why_shows_the_reasons_beside_the_views (Fixture *fixture, gconstpointer data)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint32 end = 0;

  while (quo_trace_kind (trace, end) != QUO_EVENT_RETURN)
    end++;
  g_action_group_change_action_state (G_ACTION_GROUP (fixture->window), "sidebar",
                                      g_variant_new_boolean (FALSE));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.why", "u",
                                             end));
  g_assert_cmpuint (quo_document_selection (fixture->document), ==,
                    quo_thing_id (QUO_THING_EVENT, end));
  g_assert_true (shows (quo_run_page_sidebar (quo_window_page (fixture->window)), "Why?"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "enter-goes-from-match-to-match", enter_goes_from_match_to_match },
    { "mistake-is-said-beside-the-words", mistake_is_said_beside_the_words },
    { "why-shows-the-reasons-beside-the-views", why_shows_the_reasons_beside_the_views },
  };

  return run_claims (argc, argv, "/ui/window/finding/", claims, G_N_ELEMENTS (claims));
}
