/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The recorded decision of the rule that a narration step names. */

#include "run/algorithm/stepper.h"
#include "scenario/named-rule.h"

G_BEGIN_DECLS

/* Rates the step of the events from @first to @last. The highest rating is preferred. */
typedef guint (*QuoRulingRate) (guint32 first, guint32 last, gpointer data);

typedef struct
{
  QuoNamedRule rule;
  QuoTime until;      /* no later decision counts */
  QuoRulingRate rate; /* or NULL */
  gpointer rate_data;
} QuoRulingQuery;

/* Its texts are translated, and belong to it. */
typedef struct
{
  QuoTime time;
  guint32 delivery;         /* of the message that the listing handles, or QUO_NO_EVENT */
  QuoStepSentence sentence; /* the rule's own, or else that of its handler; may be all NULL */
  const char *text;         /* the sentence, and the lines with their values, in plain text */
  GPtrArray *lines; /* QuoListingLine: the rule, its sub-tests, and what it is incomplete without */
  QuoListing *listing; /* has those lines */
} QuoRuling;

QuoRuling *quo_ruling_find (QuoRun *run, QuoStepper *stepper, const QuoRulingQuery *query);
void quo_ruling_free (QuoRuling *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRuling, quo_ruling_free)

G_END_DECLS
