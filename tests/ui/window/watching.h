/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Opens a starter of the start page, and plays it. */

#include "window/results/sentence-bar.h"
#include "window/results/verdict-bar.h"

#include "starters.h"

#define FRAME_US 50000
/* A message that takes no time stands still for less than this. */
#define STILL_FRAMES 20

static inline GtkWidget *
pane_of (Fixture *fixture, guint nth)
{
  return GTK_WIDGET (quo_run_page_pane (fixture->window->page, nth));
}

static inline QuoDiagramView *
main_view (Fixture *fixture)
{
  return quo_pane_diagram_view (QUO_PANE (pane_of (fixture, 0)));
}

static inline void
assert_views (Fixture *fixture, const char *view, const char *companion)
{
  const char *expected[] = { view, companion };

  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    {
      QuoDiagramView *shown = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, i)));

      g_assert_cmpstr (gtk_widget_get_visible (pane_of (fixture, i))
                         ? quo_canvas_diagram_class (quo_diagram_view_canvas (shown))->id
                         : NULL,
                       ==, expected[i]);
    }
}

/* As the key End does, this also skips the playback of an edit that is still to come. */
static inline void
pause_at_end (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  quo_edit_review_interrupt (quo_run_page_review (fixture->window->page), TRUE);
  quo_player_pause (quo_window_player (fixture->window));
  quo_document_wait_for_verdicts (fixture->document);
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  hands_rest (fixture->window);
}

/* The window never comes to rest while it plays, so this does not wait for that. */
static inline void
click_to_play (Fixture *fixture, const char *label)
{
  GtkWidget *target = hands_find (fixture->window, label);
  QuoPlayer *player = quo_window_player (fixture->window);
  graphene_rect_t box;

  g_assert_nonnull (target);
  g_assert_true (gtk_widget_compute_bounds (target, target, &box));
  hands_glide (target, box.size.width / 2, box.size.height / 2);
  hands_send (fixture->window, "click --delay 0 1");
  wait_until (quo_player_is_playing (player));
  quo_player_pause (player);
  quo_document_wait_for_verdicts (fixture->document);
}

static inline void
open_card (Fixture *fixture, const char *card)
{
  g_test_message ("%s", card);
  resize_window (fixture, 1366, 768);
  do_action (fixture, "win.new");
  hands_rest (fixture->window);
  click_to_play (fixture, card);
  hands_rest (fixture->window);
}

static inline GtkWidget *
verdict_bar (Fixture *fixture)
{
  return find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);
}

static inline GtkLabel *
sentence_label (Fixture *fixture)
{
  GtkWidget *label
    = gtk_widget_get_first_child (find_widget (verdict_bar (fixture), QUO_TYPE_SENTENCE_BAR));

  g_assert_true (gtk_widget_get_mapped (label));
  return GTK_LABEL (label);
}

static inline const char *
read_sentence (Fixture *fixture)
{
  return gtk_label_get_text (sentence_label (fixture));
}

/* Plays the whole run in less than @seconds. Each time that it stands still, there must be a sentence. */
static inline void
watch_within (Fixture *fixture, int seconds)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  guint n_still = 0;
  gint64 now_us = 0;

  quo_document_set_time (fixture->document, 0);
  quo_player_set_animated (player, TRUE);
  quo_player_play (player);
  while (quo_player_is_playing (player))
    {
      QuoTime before = quo_document_time (fixture->document);

      now_us += FRAME_US;
      quo_player_frame (player, now_us);
      n_still = quo_document_time (fixture->document) - before <= 1 ? n_still + 1 : 0;
      if (n_still != STILL_FRAMES)
        continue;
      g_test_message ("%s", read_sentence (fixture));
      g_assert_cmpstr (read_sentence (fixture), !=, "");
    }
  g_test_message ("It plays for %.1f s", (double) now_us / G_USEC_PER_SEC);
  g_assert_cmpint (now_us, <, (gint64) seconds * G_USEC_PER_SEC);
  hands_rest (fixture->window);
}

static inline void
watch (Fixture *fixture)
{
  watch_within (fixture, 30);
}
