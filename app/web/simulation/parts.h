/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state that the parts of the screen share. */

#include "pane.h"
#include "presenter/attempt-state.h"
#include "presenter/tab-state.h"
#include "presenter/verdict-state.h"

G_BEGIN_DECLS

/* The tick that a pointer has pressed. */
typedef struct
{
  gboolean is_held;
  gboolean has_moved;
  guint nth;    /* in the script */
  double x;     /* where the pointer went down, px */
  QuoTime time; /* to which it has been dragged */
  QuoTime end;  /* of the timeline, which keeps its scale meanwhile */
} QuoWebGrip;

typedef struct
{
  QuoWebStage *stage;
  QuoDocument *document;
  QuoPlayer *player;
  QuoEditReview *review;
  QuoVerdictState *verdict;
  QuoAttemptState *attempt; /* NULL unless the scenario has a task */
  gboolean is_playground;
  gboolean is_play; /* a playground or an exercise, which has no verdict and no options */

  /* screen.c */
  char *name; /* of the bundled scenario, or NULL */
  QuoScenario *opened;
  QuoScenario *accepted; /* the latest that is within the limits */
  char *link;            /* NULL until it is needed */
  gboolean plays;        /* the first run */
  gboolean has_begun;
  const QuoSuggestion *marked; /* or NULL */
  gboolean follows_ring;       /* of that, until the user's next input */

  /* views.c */
  QuoTabState tabs;
  const char *play_tabs[2]; /* the view that takes the faults, and NULL */
  gboolean has_lamport;

  /* options.c */
  guint n_refusals;
  gboolean shows_options; /* on a screen where they fold away */

  /* timeline.c */
  QuoTime flight; /* of a playground's typical message */
  QuoTime reach;  /* to which a playground has been watched */

  /* ticks.c */
  QuoWebGrip grip;
  int hovered_tick; /* or -1 */
} QuoWebRun;

/* attempt.c */
extern const QuoWebAction quo_web_attempt_actions[];
void quo_web_attempt_open (QuoWebRun *self);
void quo_web_attempt_write (QuoWebRun *self);

/* bar.c */
extern const QuoWebAction quo_web_bar_actions[];
void quo_web_bar_write (QuoWebRun *self);

/* edits.c */
extern const QuoWebAction quo_web_edit_actions[];

/* options.c */
extern const QuoWebAction quo_web_option_actions[];
void quo_web_options_inform_bar (QuoWebRun *self);
gboolean quo_web_options_are_shown (QuoWebRun *self);
void quo_web_options_write (QuoWebRun *self);

/* ticks.c */
extern const QuoWebAction quo_web_tick_actions[];
void quo_web_ticks_point (gpointer screen, const QuoJson *command);
gboolean
quo_web_ticks_press_key (gpointer screen, const char *control, guint keyval, guint modifiers);
void quo_web_ticks_write (QuoWebRun *self);

/* timeline.c */
extern const QuoWebAction quo_web_timeline_actions[];
void quo_web_timeline_begin (QuoWebRun *self);
gboolean quo_web_timeline_advance (gpointer screen, gint64 now_us);
QuoTime quo_web_timeline_end (QuoWebRun *self);
QuoTime quo_web_timeline_step (QuoWebRun *self);
QuoTime quo_web_timeline_read (QuoWebRun *self, const char *value);
QuoJson *
quo_web_timeline_add_slider (QuoWebRun *self, const char *id, const char *label, QuoTime time);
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
