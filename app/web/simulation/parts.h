/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state that the parts of the screen share. */

#include "pane.h"
#include "presenter/verdict-state.h"

G_BEGIN_DECLS

typedef struct
{
  QuoWebStage *stage;
  QuoDocument *document;
  QuoPlayer *player;
  QuoEditReview *review;
  QuoVerdictState *verdict;
  gboolean is_playground;

  /* screen.c */
  char *name; /* of the bundled scenario, or NULL */
  QuoScenario *opened;
  QuoScenario *accepted; /* the latest that is within the limits */
  char *link;            /* NULL until it is needed */
  gboolean plays;        /* the first run */
  gboolean has_begun;

  /* views.c */
  const char *view;
  const char *first_view;
  const char *companion; /* of the first view, or NULL */
  gboolean shows_algorithm;
  gboolean has_lamport;

  /* options.c */
  guint n_refusals;

  /* timeline.c */
  QuoTime flight;    /* of a playground's typical message */
  QuoTime reach;     /* to which a playground has been watched */
  QuoTime held_end;  /* of the timeline while a tick is dragged, or 0 */
  QuoTime held_time; /* of that tick */
  guint held;
} QuoWebRun;

/* bar.c */
extern const QuoWebAction quo_web_bar_actions[];
void quo_web_bar_write (QuoWebRun *self);

/* edits.c */
extern const QuoWebAction quo_web_edit_actions[];

/* options.c */
extern const QuoWebAction quo_web_option_actions[];
void quo_web_options_write (QuoWebRun *self);

/* timeline.c */
extern const QuoWebAction quo_web_timeline_actions[];
void quo_web_timeline_begin (QuoWebRun *self);
gboolean quo_web_timeline_advance (gpointer screen, gint64 now_us);
void quo_web_timeline_write (QuoWebRun *self);

/* views.c */
extern const QuoWebAction quo_web_view_actions[];
void quo_web_views_open (QuoWebRun *self);
void quo_web_views_arrange (QuoWebRun *self);
gboolean quo_web_views_offer_lamport (QuoWebRun *self);
void quo_web_views_write (QuoWebRun *self);
QuoJson *quo_web_views_describe (QuoWebRun *self);
QuoScene *quo_web_views_draw (gpointer screen);

static inline QuoCanvas *
quo_web_run_canvas (QuoWebRun *self, guint pane)
{
  return quo_web_pane_canvas (self->stage->panes[pane]);
}

G_END_DECLS
