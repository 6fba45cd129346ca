/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides what the one place for sentences says and offers. It tells the moment at the
 * playhead. At the end it has the headline, what was different before an edit, and a starter's next
 * experiment.
 *
 * Signals: "changed"; and "say" (string), with the sentences that are new to a screen reader. */

#include "canvas/canvas.h"
#include "document/edit-review.h"
#include "presenter/verdict-text.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

#define QUO_TYPE_VERDICT_STATE (quo_verdict_state_get_type ())
G_DECLARE_FINAL_TYPE (QuoVerdictState, quo_verdict_state, QUO, VERDICT_STATE, GObject)

/* What else the page shows. */
typedef struct
{
  gboolean has_answer;    /* Show Why is open */
  gboolean has_captions;  /* of the scenario, which tell the playback */
  gboolean folds_options; /* they are out of sight, and the button Options shows them */
  gboolean has_finger;    /* instead of a mouse */
  gboolean may_go_on;     /* Play at the end does not replay */
  QuoCanvas *canvas;      /* the main one */
} QuoBarSurroundings;

typedef struct
{
  QuoBarText text;
  const char *sign;            /* or NULL */
  const char *tone;            /* the style class of the grade, or NULL */
  gboolean is_withholding;     /* the page must keep the ending to itself */
  gboolean has_headline;       /* and not the moment of a playback */
  gboolean offers_show_me;     /* see quo_verdict_state_show_me() */
  const char *lesson;          /* that a finished chain leads to, or NULL */
  const QuoSuggestion *marked; /* the suggestion, if its target can be marked; or NULL */
} QuoBarContent;

/* One for each QuoGrade. */
extern const char *const quo_verdict_tones[QUO_GRADE_WRONG + 1];

QuoVerdictState *
quo_verdict_state_new (QuoDocument *document, QuoPlayer *player, QuoEditReview *review);
const QuoBarContent *quo_verdict_state_content (QuoVerdictState *self);
void quo_verdict_state_reset (QuoVerdictState *self, const QuoStarter *starter, gboolean will_play);
void quo_verdict_state_set_surroundings (QuoVerdictState *self, QuoBarSurroundings around);
void quo_verdict_state_set_shown (QuoVerdictState *self, gboolean is_shown);
void quo_verdict_state_reveal (QuoVerdictState *self);
void quo_verdict_state_show_me (QuoVerdictState *self);

G_END_DECLS
