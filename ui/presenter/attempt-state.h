/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of an exercise with a goal while it is being solved. It plays the narration step by step,
 * and then the consequences of the user's actions. It gives its verdict only at the end of the run.
 *
 * Signals: "changed", when the content has. */

#include "document/player.h"

G_BEGIN_DECLS

/* What the main button does. */
typedef enum
{
  QUO_ATTEMPT_NEXT,
  QUO_ATTEMPT_SKIP,
  QUO_ATTEMPT_RETRY,
  QUO_ATTEMPT_LEAVE /* this is left to the host */
} QuoAttemptMove;

typedef struct
{
  QuoScenario *exercise; /* as it was given */
  QuoAttemptMove move;
  guint step;     /* of the narration, from 1; or 0 */
  guint n_faults; /* in the script */
  gboolean has_faults_left;
  gboolean is_dragged; /* the whole run is always shown, so there are no steps to play */
  gboolean is_at_start;
  gboolean has_acted;
  gboolean is_judged;
  gboolean is_solved;
  gboolean offers_hint;
  gboolean shows_hint;
  gboolean offers_solution;
  gboolean shows_solution;
} QuoAttemptContent;

/* Returns FALSE with reduced motion. */
typedef gboolean (*QuoMayPlayFunc) (gpointer data);

#define QUO_TYPE_ATTEMPT_STATE (quo_attempt_state_get_type ())
G_DECLARE_FINAL_TYPE (QuoAttemptState, quo_attempt_state, QUO, ATTEMPT_STATE, GObject)

QuoAttemptState *quo_attempt_state_new (QuoDocument *document,
                                        QuoPlayer *player,
                                        QuoMayPlayFunc may_play,
                                        gpointer data);
void quo_attempt_state_set_active (QuoAttemptState *self, gboolean is_active);
const QuoAttemptContent *quo_attempt_state_content (QuoAttemptState *self);
gboolean quo_attempt_state_has_shown_solution (QuoAttemptState *self);
double quo_attempt_state_pace (gpointer data, double step_ns);

void quo_attempt_state_go_on (QuoAttemptState *self);
void quo_attempt_state_go_back (QuoAttemptState *self);
void quo_attempt_state_retry (QuoAttemptState *self);
void quo_attempt_state_show_hint (QuoAttemptState *self);
void quo_attempt_state_show_solution (QuoAttemptState *self);

G_END_DECLS
