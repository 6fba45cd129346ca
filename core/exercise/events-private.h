/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "exercise/events.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_WRITTEN_PLAIN,
  QUO_WRITTEN_SEND,
  QUO_WRITTEN_RECEIPT
} QuoWrittenRole;

/* What the text says of an event, before the messages are known. */
typedef struct
{
  const QuoExerciseLine *line;
  const char *at;
  QuoWrittenRole role;
  const char *message; /* its name, or NULL */
  gboolean is_short;   /* the role and the message are those of a name such as s1 */
  gboolean is_named;
  gboolean is_separated; /* from the event before it, by more than spaces */
  guint32 peers;         /* a bit for each process after “to” or “from” */
} QuoWrittenEvent;

typedef struct
{
  const QuoExerciseText *text;
  QuoTypedEvents *events;
  QuoWrittenEvent written[QUO_TYPED_EVENTS_MAX];
  GError **error;
} QuoEventsReader;

/* Sets the reader's error at the place of an event, and returns FALSE. */
#define quo_events_fail_at(reader, event, ...)                                                   \
  quo_exercise_fail ((reader)->text, (reader)->written[event].line, (reader)->written[event].at, \
                     (reader)->error, __VA_ARGS__)

/* events-reader.c */
guint quo_events_count_lines (const QuoExerciseText *text);
gboolean quo_events_find_label (const QuoExerciseLine *line, QuoExerciseLabel *ret_label);
gboolean quo_events_read (QuoEventsReader *self);

/* events-doubts.c */
gboolean quo_events_check_words (QuoEventsReader *self);
gboolean quo_events_check_meaning (QuoEventsReader *self);

/* events-messages.c */
gboolean
quo_events_connect (QuoEventsReader *self, guint send, guint receipt, char **ret_objection);
gboolean quo_events_pair_messages (QuoEventsReader *self);
gboolean quo_events_refuse_cycle (QuoEventsReader *self);

/* events-clocks.c */
QuoEventCounts quo_events_previous (const QuoTypedEvents *self, guint event, gboolean is_given);
gboolean quo_events_stamp (QuoTypedEvents *self);
void quo_events_deduce_messages (QuoTypedEvents *self);
void quo_events_check_given (QuoTypedEvents *self);
gboolean quo_events_find_silent_message (const QuoTypedEvents *self, QuoTypedMessage *ret_message);
gboolean quo_events_is_consistent (const QuoTypedEvents *self, const QuoTypedCut *cut);

/* events-answers.c */
void quo_events_answer (QuoTypedExercise *exercise);

G_END_DECLS
