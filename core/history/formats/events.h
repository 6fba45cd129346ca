/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A history file as a list of events. Reading has these stages:
 *
 *   event-maps.c, event-lines.c  scan the notation
 *   records.c                    orders operations that have call and return times
 *   events.c                     pairs invocations with completions
 *   truncation.c                 decides whether the last line may have been cut
 *   completions.c                compares each completion with its invocation
 *   workloads.c, drain.c         rewrite Jepsen's workloads as plain operations on keys
 *   kafka.c                      does so for the Kafka workload
 *   holes.c                      completes arguments from completions
 *   types.c                      infers the data type of each key
 *   reader.c                     builds the history
 *   repeats.c                    removes repeated elements from the reads of sets
 */

#include "history/data-type.h"
#include "history/formats/edn.h"
#include "history/formats/reader.h"
#include "history/formats/values.h"
#include "history/origin.h"

G_BEGIN_DECLS

#define QUO_NO_EVENT_INDEX G_MAXUINT32

typedef enum
{
  QUO_EVENT_INVOKE,
  QUO_EVENT_OK,
  QUO_EVENT_FAIL,
  QUO_EVENT_INFO,
  QUO_EVENT_NEMESIS
} QuoEventType;

/* Operations that are rewritten as a QuoOperationKind. */
enum
{
  QUO_VERB_DRAIN = QUO_N_OPERATION_KINDS,
  QUO_VERB_TRANSFER,
  QUO_VERB_KAFKA,
  QUO_VERB_UNKNOWN
};

typedef struct
{
  QuoTime time;
  QuoJsonPlace place;
  QuoTerm process;
  QuoTerm f;
  QuoTerm key;
  QuoTerm value;
  QuoTerm node;
  QuoTerm extension; /* "abandoned" of an invocation, or "unknown-reads" of a completion */
  guint32 index;     /* or QUO_NO_EVENT_INDEX */
  guint32 partner;   /* the position of the completion or invocation, or QUO_NO_EVENT_INDEX */
  guint8 type;       /* QuoEventType */
  guint8 kind;       /* of an invocation: a QuoOperationKind or a verb */
  guint8 has_time : 1;
  guint8 has_error : 1;
  guint8 is_final : 1;
  guint8 lacks_result : 1; /* of a completion that was "ok", and is now indeterminate */
  guint8 assumed;          /* of a completion: QuoAssumed */
} QuoFileEvent;

typedef struct
{
  const char *name;
  const QuoReadingOptions *options;
  GError **error;
  QuoTerms terms;
  GHashTable *names; /* (nullable): what the options rename operations to */
  GArray *events;    /* QuoFileEvent */
  QuoJson *header;   /* (nullable) */
  GPtrArray *notes;  /* (nullable): QuoAssumption */
  guint32 kinds;     /* a bit for the kind of each scanned event, so that stages can be skipped */
  struct
  {
    QuoTerm name;
    guint8 kind;
  } recent[32]; /* see quo_events_kind_of() */
  gboolean has_times;
  gboolean has_collections; /* as the value of an event without a key */
  gboolean is_log;
  gboolean has_records;
  gboolean has_open_end; /* the last event ends the file, and more text may have followed */
  gboolean is_untimed;
  gboolean is_bank;
  gboolean is_kafka;
  gboolean is_keyed;
  gboolean is_text; /* "append" extends a text */
} QuoEventFile;

static inline QuoFileEvent *
quo_event_at (const QuoEventFile *file, guint32 position)
{
  return &g_array_index (file->events, QuoFileEvent, position);
}

/* Returns the completion of @invocation if it has @type, and otherwise NULL. */
static inline QuoFileEvent *
quo_event_completion (const QuoEventFile *file, const QuoFileEvent *invocation, QuoEventType type)
{
  QuoFileEvent *end
    = invocation->partner != QUO_NO_EVENT_INDEX ? quo_event_at (file, invocation->partner) : NULL;

  return end != NULL && end->type == type ? end : NULL;
}

static inline gboolean
quo_events_have (const QuoEventFile *file, guint kind)
{
  return (file->kinds & 1U << kind) != 0;
}

static inline guint
quo_events_choice (const QuoEventFile *file, QuoConvention convention)
{
  return file->options->conventions.choice[convention];
}

/* events.c */
gboolean quo_events_fail (const QuoEventFile *file, QuoJsonPlace place, const char *format, ...)
  G_GNUC_PRINTF (3, 4);
void quo_events_note (QuoEventFile *file, const char *id, const char *format, ...)
  G_GNUC_PRINTF (3, 4);
int quo_event_type_named (const char *word, gsize length);
guint8 quo_event_kind_named (const char *word);
guint8 quo_events_kind_of (QuoEventFile *file, QuoTerm name);
gboolean quo_events_refuse_name (QuoEventFile *file, QuoJsonPlace place, QuoTerm name);
gboolean quo_events_add (QuoEventFile *file, QuoFileEvent *event, QuoJsonPlace f_place);
gboolean quo_events_pair (QuoEventFile *file);
GHashTable *quo_operation_names_parse (const char *text, GError **error);

/* records.c */
gboolean quo_events_add_record (QuoEventFile *file,
                                QuoFileEvent *event,
                                QuoTime called,
                                QuoTime returned,
                                QuoJsonPlace f_place);
void quo_events_order_records (QuoEventFile *file);

/* completions.c */
gboolean quo_events_check_completions (QuoEventFile *file);
gboolean quo_terms_agree (QuoTerms *terms, QuoTerm invoked, QuoTerm completed);

/* event-maps.c, event-lines.c: after a failure, the scanner or the file has the error. */
typedef struct
{
  gint64 first_ms;  /* the first timestamp, from which times count while the log is scanned */
  QuoTime earliest; /* of those times; at most 0 */
  guint n_skipped;
  gboolean is_unterminated; /* the current line ends the file, without a newline */
} QuoLogState;

gboolean quo_events_scan_maps (QuoEventFile *file, QuoScanner *scanner);
gboolean quo_events_scan_line (QuoEventFile *file,
                               QuoScanner *scanner,
                               QuoLogState *state,
                               const char *line,
                               const char *end);

/* truncation.c */
void quo_events_check_last_line (QuoEventFile *file);

/* workloads.c, drain.c, kafka.c, holes.c, repeats.c */
gboolean quo_events_rewrite (QuoEventFile *file);
gboolean quo_events_expand_drains (QuoEventFile *file);
gboolean quo_events_are_kafka (QuoEventFile *file);
gboolean quo_events_rewrite_kafka (QuoEventFile *file);
gboolean quo_events_fill_holes (QuoEventFile *file);
void quo_events_find_open_parts (QuoEventFile *file);
void quo_events_remove_repeats (const QuoEventFile *file, QuoHistory *history);

/* types.c: what a file does with a key. */
typedef enum
{
  QUO_USE_READS_NUMBER = 1 << 0,
  QUO_USE_READS_LIST = 1 << 1,
  QUO_USE_READS_SET = 1 << 2,
  QUO_USE_WRITES_LIST = 1 << 3, /* a list is a value of this register, and not its siblings */
  QUO_USE_WRITES_MAP = 1 << 4,
  QUO_USE_ADDS_EMPTY = 1 << 5,
  QUO_USE_OCCURS = 1 << 6,
  QUO_USE_AS_REGISTER = 1 << 7 /* then a bit for each other QuoObject that an update implies */
} QuoKeyUse;

GArray *quo_events_infer_types (QuoEventFile *file, QuoValueTable *keys);
gboolean quo_events_check_type (QuoEventFile *file,
                                const QuoFileEvent *event,
                                QuoOperationKind kind,
                                QuoObject object,
                                guint use,
                                QuoTerm value);

/* reader.c */
QuoHistory *quo_events_build (QuoEventFile *file);

/* threads.c */
void quo_events_find_threads (const QuoEventFile *file,
                              QuoHistory *history,
                              const guint32 *operation_of);

G_END_DECLS
