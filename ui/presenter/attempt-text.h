/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words for the state of an exercise that is being solved. */

#include "presenter/attempt-state.h"

G_BEGIN_DECLS

/* Each text may be "". The first four are markup, whose only element is <b>. */
typedef struct
{
  char *status;   /* the verdict, or else a step of the narration */
  char *because;  /* the explanation of a solved exercise */
  char *position; /* in the narration */
  char *help;     /* the solution, the hint or the gestures */
  gboolean is_help_requested;
  char *faults; /* how many of those allowed are used */
  char *speech;
} QuoAttemptText;

QuoAttemptText
quo_attempt_text_new (const QuoAttemptContent *content, QuoRun *run, gboolean has_finger);
void quo_attempt_text_clear (QuoAttemptText *self);
const char *quo_attempt_move_label (QuoAttemptMove move, gboolean has_acted);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoAttemptText, quo_attempt_text_clear)

G_END_DECLS
