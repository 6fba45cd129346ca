/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Which mark an operation, a message, a node's state and a stored value get. Every view asks these
 * functions, and adds the position, the id and the emphasis.
 */

#include "answer/problems.h"
#include "cards/values.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/style/writers.h"

G_BEGIN_DECLS

/* More siblings are listed in one chip, as the elements of a set are. */
#define QUO_CHIPS_JOINED 3

/* What is known of an operation at the time shown. */
typedef struct
{
  QuoOperationOutcome outcome;
  gboolean is_pending;
  QuoStyle wrong; /* see quo_choose_severity() */
  guint tint;
} QuoOperationFacts;

typedef struct
{
  QuoRoleSpan span;   /* its role is -1 if the view shows none */
  int first_role;     /* see quo_first_role() */
  gboolean has_chips; /* see quo_chips_show_outcomes() */
  gboolean is_locked;
  guint value_tint; /* of its only value */
} QuoStateFacts;

/* How the values of one picture are written. */
typedef struct
{
  QuoCards *cards;
  QuoWriters *writers;
  GStringChunk *texts;   /* owns the texts of the marks */
  gboolean has_store;    /* otherwise the keys are readings, such as the nodes that one suspects */
  gboolean shows_stamps; /* timestamps or versions decide something */
  gboolean hides_key;    /* there is only one, and little room; titles keep it */
} QuoValueWording;

/* A problem comes from quo_problems_answer(), and may be NULL. @n_events have happened. */
QuoStyle quo_choose_severity (const QuoProblem *problem);
QuoBandMark quo_choose_operation (QuoOperationFacts facts);
QuoBandMark quo_choose_call (QuoWriters *writers,
                             const QuoTraceCall *call,
                             guint32 n_events,
                             const QuoProblem *problem);
QuoMessageMark quo_choose_message (QuoWriters *writers,
                                   const QuoFlight *flight,
                                   guint32 n_events,
                                   const QuoProblem *problem);
QuoBandMark quo_choose_state (const QuoPalette *palette, const QuoStateFacts *facts);
guint quo_choose_values (const QuoValueWording *wording,
                         QuoStoredKind kind,
                         const char *key,
                         const QuoItems *items,
                         QuoValueMark ret_marks[QUO_CHIPS_JOINED]);
const char *quo_choose_changed_rows (const QuoValueWording *wording,
                                     const char *key,
                                     const QuoItems *before,
                                     const QuoItems *now);

int quo_first_role (QuoTraceIndex *index, guint node);
gboolean quo_chips_show_outcomes (QuoRun *run, QuoCards *cards, guint node);
char *quo_describe_clock_offset (QuoTraceIndex *index, QuoCards *cards, guint node, guint32 event);
gboolean quo_datum_awaits_replay (const QuoDatum *datum, QuoTrace *trace, guint32 step);

G_END_DECLS
