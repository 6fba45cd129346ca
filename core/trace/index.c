/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "trace/index.h"

#include "contract/card-spec.h"
#include "trace/annotations.h"
#include "trace/consensus.h"
#include "trace/fault-log.h"
#include "trace/lookup.h"
#include "trace/scan.h"
#include "trace/trace-private.h"
#include "trace/transaction-roles.h"

#define BLOCK_BITS       6
#define BLOCK_EVENTS     (1u << BLOCK_BITS)
#define FLIGHTS_MAX      1024
#define RECORDED_FLIGHTS 100 /* that a recorded run is taken to last */
#define WAITS_MAX        20000

typedef struct
{
  QuoTime end;    /* latest arrival of a message sent in this block */
  guint64 starts; /* bit i: event i of this block begins a row */
  guint64 records; /* likewise: quo_each_record() visits it */
  guint32 rows;   /* rows that began before this block */
} QuoBlock;

struct _QuoTraceIndex
{
  QuoTrace *trace;
  QuoFieldUses uses;
  guint32      span_fields, record_fields; /* bit masks */
  GArray *blocks;                   /* of QuoBlock */
  GArray *marks[QUO_N_EVENT_KINDS]; /* of guint32; only rare kinds */
  GArray *flights;                  /* of QuoTime: the first flights */
  _Atomic QuoTime typical;          /* their median, or 0 until a reader has asked for it */
  guint32 n_indexed;
  guint32 n_rows;
  QuoTime last_row;

  GArray **spans; /* of QuoRoleSpan, one array a node; NULL: never changed */
  QuoTime longest_wait;
  int members;        /* the field with a node's configuration, or -1 */
  QuoMap memberships; /* node to a GArray of QuoMembership */
  QuoMap calls; /* participant to a GArray of its invocations */
  QuoFaultLog faults;
  QuoTransactionRoles *transactions; /* or NULL */
  QuoEpochClasses *epoch_classes;
  int log;         /* the field whose entries have an epoch, or -1 */
  int entry_epoch; /* the column of that epoch */
};

/* Kinds that are few enough to be listed one by one. */
static gboolean
is_marked (QuoEventKind kind)
{
  switch (kind)
    {
    case QUO_EVENT_CRASH:
    case QUO_EVENT_RESTART:
    case QUO_EVENT_PAUSE:
    case QUO_EVENT_RESUME:
    case QUO_EVENT_LINKS:
    case QUO_EVENT_ACTION:
    case QUO_EVENT_COMMAND:
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_VIOLATION:
    case QUO_EVENT_BREAKER:
    case QUO_EVENT_SKEW:
      return TRUE;
    default:
      return FALSE;
    }
}

/* Timers and disk writes get no row of their own. */
static gboolean
makes_row (QuoEventKind kind)
{
  return kind != QUO_EVENT_SYNC && kind != QUO_EVENT_TIMEOUT;
}

static void
index_arrival (QuoTraceIndex *self, guint32 event, guint32 send, QuoTime time)
{
  if (send == QUO_NO_EVENT || send >= event)
    return;

  QuoBlock *block = &g_array_index (self->blocks, QuoBlock, send >> BLOCK_BITS);
  block->end = MAX (block->end, time);
  if (self->flights->len < FLIGHTS_MAX)
    {
      QuoTime flight = time - quo_trace_time (self->trace, send);
      g_array_append_val (self->flights, flight);
    }
}

static void
index_call (QuoTraceIndex *self, guint32 event)
{
  guint client = quo_trace_node (self->trace, event);

  if (!quo_map_contains (&self->calls, client))
    quo_map_insert (&self->calls, client, g_array_new (FALSE, FALSE, sizeof event));
  g_array_append_val (quo_map_lookup (&self->calls, client), event);
}

static void span_event (QuoTraceIndex *self, guint32 event, QuoEventKind kind);

static void
index_event (QuoTraceIndex *self, guint32 event)
{
  const QuoSegment *segment = quo_trace_segment (self->trace, event);
  QuoEventKind kind = segment->kinds[event & QUO_SEGMENT_MASK];
  QuoTime time = segment->times[event & QUO_SEGMENT_MASK];

  if ((event & (BLOCK_EVENTS - 1)) == 0)
    {
      QuoBlock block = { G_MININT64, 0, 0, self->n_rows };
      g_array_append_val (self->blocks, block);
    }
  if (makes_row (kind) && (self->n_rows == 0 || time != self->last_row))
    {
      g_array_index (self->blocks, QuoBlock, event >> BLOCK_BITS).starts
        |= G_GUINT64_CONSTANT (1) << (event & (BLOCK_EVENTS - 1));
      self->n_rows++;
      self->last_row = time;
    }
  if (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE)
    index_arrival (self, event, segment->causes[event & QUO_SEGMENT_MASK], time);
  else if (is_marked (kind)
           && (kind == QUO_EVENT_COMMAND || !quo_trace_is_void (self->trace, event)))
    {
      if (self->marks[kind] == NULL)
        self->marks[kind] = g_array_new (FALSE, FALSE, sizeof (guint32));
      g_array_append_val (self->marks[kind], event);
    }
  if (kind == QUO_EVENT_INVOKE)
    index_call (self, event);

  gboolean is_traffic
    = kind == QUO_EVENT_SEND || kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_TIMEOUT;

  /* Only an announcement makes traffic part of a fault. */
  if (self->trace->announced != NULL || !is_traffic)
    quo_fault_log_add (&self->faults, event, kind);
  if (!is_traffic || quo_segment_has_changes (segment, event & QUO_SEGMENT_MASK)
      || self->transactions != NULL)
    span_event (self, event, kind);
}

static guint32
find_record_fields (const QuoDeclaration *d)
{
  const char *ids[] = { quo_semantics_of (d)->records, d->card != NULL ? d->card->locks : NULL };
  guint32 fields = quo_field_bit (quo_declaration_find_use (d, QUO_USE_LOG));

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    if (ids[i] != NULL)
      fields |= quo_field_bit (quo_declaration_find_field (d, ids[i]));
  return fields;
}

/**
 * quo_trace_index_new:
 * @trace: kept
 *
 * Returns: (transfer full): an index of what @trace has now
 */
QuoTraceIndex *
quo_trace_index_new (QuoTrace *trace)
{
  g_return_val_if_fail (trace != NULL, NULL);

  QuoTraceIndex *self = g_new0 (QuoTraceIndex, 1);
  self->trace = quo_trace_ref (trace);
  quo_fault_log_init (&self->faults, trace);
  self->transactions = quo_transaction_roles_new (trace);
  quo_field_uses_init (&self->uses, quo_trace_declaration (trace));
  self->epoch_classes = quo_epoch_classes_new (QUO_N_EPOCH_CLASSES);
  self->uses.epoch_classes = self->epoch_classes;
  self->entry_epoch = quo_declaration_find_entry_epoch (self->uses.declaration);
  self->log
    = self->entry_epoch >= 0 ? quo_declaration_find_use (self->uses.declaration, QUO_USE_LOG) : -1;
  self->members = quo_declaration_find_members (self->uses.declaration);
  self->span_fields = quo_field_bit (self->uses.role) | quo_field_bit (self->uses.epoch)
                      | quo_field_bit (self->uses.deadline) | quo_field_bit (self->members)
                      | quo_field_bit (self->log);
  self->record_fields = find_record_fields (self->uses.declaration);
  self->blocks = g_array_new (FALSE, FALSE, sizeof (QuoBlock));
  self->flights = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  self->spans = g_new0 (GArray *, quo_trace_n_nodes (trace));
  quo_trace_index_extend (self);
  return self;
}

/**
 * quo_trace_index_free:
 * @self: (transfer full) (nullable):
 */
void
quo_trace_index_free (QuoTraceIndex *self)
{
  if (self == NULL)
    return;
  for (guint i = 0; i < quo_trace_n_nodes (self->trace); i++)
    g_clear_pointer (&self->spans[i], g_array_unref);
  g_free (self->spans);
  quo_map_clear_full (&self->calls, (GDestroyNotify) g_array_unref);
  quo_map_clear_full (&self->memberships, (GDestroyNotify) g_array_unref);
  quo_epoch_classes_free (self->epoch_classes);
  quo_fault_log_clear (&self->faults);
  g_clear_pointer (&self->transactions, quo_transaction_roles_free);
  for (guint i = 0; i < QUO_N_EVENT_KINDS; i++)
    g_clear_pointer (&self->marks[i], g_array_unref);
  g_array_unref (self->blocks);
  g_array_unref (self->flights);
  quo_trace_unref (self->trace);
  g_free (self);
}

QuoTrace *
quo_trace_index_trace (QuoTraceIndex *self)
{
  return self->trace;
}

void
quo_field_uses_init (QuoFieldUses *self, const QuoDeclaration *declaration)
{
  *self = (QuoFieldUses){ declaration };
  self->role = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  self->epoch = quo_declaration_find_use (declaration, QUO_USE_EPOCH);
  self->deadline = quo_declaration_find_use (declaration, QUO_USE_DEADLINE);
  self->knows = quo_declaration_find_use (declaration, QUO_USE_KNOWS);
  self->lamport = quo_declaration_find_use (declaration, QUO_USE_LAMPORT);
  self->stamp = quo_declaration_find_use (declaration, QUO_USE_STAMP);
  self->n_roles = (int) quo_declaration_n_roles (declaration);
}

const QuoFieldUses *
quo_trace_index_uses (QuoTraceIndex *self)
{
  return &self->uses;
}

const QuoFaultLog *
quo_trace_index_fault_log (QuoTraceIndex *self)
{
  return &self->faults;
}

/* Returns the event in which the participant @client invokes an operation, or QUO_NO_EVENT. */
guint32
quo_trace_index_invocation (QuoTraceIndex *self, guint client, gint64 serial)
{
  const GArray *calls = quo_map_lookup (&self->calls, client);

  return calls != NULL && serial >= 1 && serial <= calls->len
           ? g_array_index (calls, guint32, serial - 1)
           : QUO_NO_EVENT;
}

/**
 * quo_trace_index_extend:
 *
 * Takes in what was appended to the trace since the last time.
 *
 * Complexity: O(new events), some nanoseconds each.
 */
void
quo_trace_index_extend (QuoTraceIndex *self)
{
  g_return_if_fail (self != NULL);

  guint32 length = quo_trace_length (self->trace);
  guint n_flights = self->flights->len;
  while (self->n_indexed < length)
    index_event (self, self->n_indexed++);
  quo_epoch_classes_assign (self->epoch_classes);
  if (self->flights->len > n_flights)
    self->typical = 0;
}

/**
 * quo_trace_index_n_rows:
 *
 * Returns: how many different moments the trace has something to show at
 */
guint32
quo_trace_index_n_rows (QuoTraceIndex *self)
{
  return self->n_rows;
}

/**
 * quo_trace_index_row:
 * @event: at most the trace's length
 *
 * Returns: the row of @event, from 0; for one that makes no row, that of the latest
 *   row before it
 */
guint32
quo_trace_index_row (QuoTraceIndex *self, guint32 event)
{
  guint32 length = self->n_indexed;

  if (event >= length)
    return self->n_rows;

  const QuoBlock *block = &g_array_index (self->blocks, QuoBlock, event >> BLOCK_BITS);
  guint64 until = block->starts << (BLOCK_EVENTS - 1 - (event & (BLOCK_EVENTS - 1)));
  guint32 rows = block->rows + (guint32) __builtin_popcountll (until);
  return rows > 0 ? rows - 1 : 0;
}

/**
 * quo_trace_index_row_event:
 *
 * Returns: the event that began @row; the trace's length past the last row
 */
guint32
quo_trace_index_row_event (QuoTraceIndex *self, guint32 row)
{
  if (row >= self->n_rows)
    return self->n_indexed;

  /* The last block that began with no more than @row rows. */
  guint low = 0, high = self->blocks->len;
  while (high - low > 1)
    {
      guint middle = low + (high - low) / 2;
      if (g_array_index (self->blocks, QuoBlock, middle).rows <= row)
        low = middle;
      else
        high = middle;
    }
  const QuoBlock *block = &g_array_index (self->blocks, QuoBlock, low);
  guint64 starts = block->starts;
  for (guint32 i = block->rows; i < row; i++)
    starts &= starts - 1;
  return (low << BLOCK_BITS) + (guint32) __builtin_ctzll (starts);
}

guint32
quo_trace_index_next_record (QuoTraceIndex *self,
                             guint32        from)
{
  for (; from < self->n_indexed; from = (from | (BLOCK_EVENTS - 1)) + 1)
    {
      guint64 rest = g_array_index (self->blocks, QuoBlock, from >> BLOCK_BITS).records
                     >> (from & (BLOCK_EVENTS - 1));
      if (rest != 0)
        return from + (guint32) __builtin_ctzll (rest);
    }
  return QUO_NO_EVENT;
}

static gboolean
crosses (QuoTraceIndex *self, guint32 send, QuoTime time)
{
  if (quo_trace_kind (self->trace, send) != QUO_EVENT_SEND)
    return FALSE;
  guint32 peer = quo_trace_peer (self->trace, send);
  return peer != QUO_NO_EVENT && quo_trace_time (self->trace, peer) >= time;
}

/**
 * quo_trace_index_crossing:
 * @event: at most the trace's length
 * @ret_sends: (element-type guint32): is set to the sends before @event that arrive, or
 *   are lost, at its time or later, in order
 *
 * Messages that are still under way when the trace ends are not among them.
 */
void
quo_trace_index_crossing (QuoTraceIndex *self, guint32 event, GArray *ret_sends)
{
  g_return_if_fail (self != NULL && ret_sends != NULL);

  g_array_set_size (ret_sends, 0);
  if (event >= quo_trace_length (self->trace))
    return;

  QuoTime time = quo_trace_time (self->trace, event);
  for (guint32 i = 0; i << BLOCK_BITS < event && i < self->blocks->len; i++)
    {
      if (g_array_index (self->blocks, QuoBlock, i).end < time)
        continue;
      guint32 end = MIN ((i + 1) << BLOCK_BITS, MIN (event, self->n_indexed));
      for (guint32 send = i << BLOCK_BITS; send < end; send++)
        if (crosses (self, send, time))
          g_array_append_val (ret_sends, send);
    }
}

/**
 * quo_trace_index_typical_flight:
 *
 * Returns: the median time that a message of the trace's beginning was under way,
 *   at least 1 ns; one millisecond when none arrived
 */
QuoTime
quo_trace_index_typical_flight (QuoTraceIndex *self)
{
  const QuoMessageSpec *messages = quo_trace_declaration (self->trace)->messages;

  /* A recorded run has only requests and responses, which take no time. */
  if (messages != NULL && messages[0].id == NULL)
    return MAX (quo_trace_end (self->trace) / RECORDED_FLIGHTS, 1);
  if (self->flights->len == 0)
    return QUO_MILLISECOND;
  /* Threads that ask at once store the same value. */
  if (self->typical == 0)
    {
      QuoTime median = quo_median_time (self->flights);

      self->typical = MAX (median, 1);
    }
  return self->typical;
}

/**
 * quo_trace_index_longest_wait:
 *
 * Returns: the longest that a deadline was set ahead, of the first in the trace: a
 *   whole ring; 0 when there is none
 */
QuoTime
quo_trace_index_longest_wait (QuoTraceIndex *self)
{
  return self->longest_wait;
}

/**
 * quo_trace_index_marks:
 * @kind: a rare kind; messages, steps and notes are not listed
 * @ret_n: (out): how many there are
 *
 * Returns: (array length=ret_n) (nullable): the events of @kind, in order
 */
const guint32 *
quo_trace_index_marks (QuoTraceIndex *self, QuoEventKind kind, guint *ret_n)
{
  g_return_val_if_fail (is_marked (kind) && ret_n != NULL, NULL);

  GArray *marks = self->marks[kind];
  *ret_n = marks != NULL ? marks->len : 0;
  return marks != NULL ? (const guint32 *) marks->data : NULL;
}

/**
 * quo_trace_index_marks_until:
 *
 * Returns: how many of quo_trace_index_marks() have happened at @time
 */
guint
quo_trace_index_marks_until (QuoTraceIndex *self, QuoEventKind kind, QuoTime time)
{
  guint n = 0;
  const guint32 *marks = quo_trace_index_marks (self, kind, &n);
  return quo_count_before (marks, n, sizeof *marks, quo_trace_find (self->trace, time));
}

static QuoRoleSpan
initial_span (QuoTraceIndex *self, guint32 event)
{
  const QuoFieldSpec *fields = self->uses.declaration->fields;
  int role = self->uses.role, epoch = self->uses.epoch;

  return (QuoRoleSpan){ .event = event,
                        .role = role >= 0 ? (gint16) fields[role].initial : -1,
                        .epoch = epoch >= 0 ? fields[epoch].initial : 0 };
}

/* The node's latest span, to be changed by @event. */
static QuoRoleSpan *
open_span (QuoTraceIndex *self, guint node, guint32 event)
{
  GArray *spans = self->spans[node];

  if (spans == NULL)
    {
      QuoRoleSpan first = initial_span (self, event);
      spans = self->spans[node] = g_array_new (FALSE, FALSE, sizeof (QuoRoleSpan));
      g_array_append_val (spans, first);
    }
  QuoRoleSpan *last = &g_array_index (spans, QuoRoleSpan, spans->len - 1);
  if (last->event == event)
    return last;
  QuoRoleSpan next = *last;
  next.event = event;
  g_array_append_val (spans, next);
  return &g_array_index (spans, QuoRoleSpan, spans->len - 1);
}

/* A crash resets volatile fields. */
static void
span_life (QuoTraceIndex *self, guint node, guint32 event, QuoEventKind kind)
{
  QuoRoleSpan *span = open_span (self, node, event);
  const QuoFieldSpec *fields = self->uses.declaration->fields;
  int role = self->uses.role, epoch = self->uses.epoch;

  span->life = kind == QUO_EVENT_CRASH   ? QUO_LIFE_DOWN
               : kind == QUO_EVENT_PAUSE ? QUO_LIFE_PAUSED
                                         : QUO_LIFE_UP;
  if (kind != QUO_EVENT_CRASH)
    return;
  if (role >= 0 && fields[role].storage == QUO_STORAGE_VOLATILE)
    span->role = (gint16) fields[role].initial;
  if (epoch >= 0 && fields[epoch].storage == QUO_STORAGE_VOLATILE)
    span->epoch = fields[epoch].initial;
}

static gboolean
is_leading (const QuoFieldUses *uses, int role)
{
  return role >= 0 && role < uses->n_roles && uses->declaration->roles[role].is_leading;
}

/* Returns the column of the log that has the epoch of an entry, or -1. */
int
quo_declaration_find_entry_epoch (const QuoDeclaration *declaration)
{
  int log = quo_declaration_find_use (declaration, QUO_USE_LOG);
  int epoch = quo_declaration_find_use (declaration, QUO_USE_EPOCH);

  if (log < 0 || epoch < 0)
    return -1;

  const QuoColumn *columns = declaration->fields[log].columns;

  for (guint i = 0; i < quo_columns_count (columns, QUO_MAX_COLUMNS); i++)
    if (g_str_equal (columns[i].id, declaration->fields[epoch].columns[0].id))
      return (int) i;
  return -1;
}

/* Returns the class by which views tell a positive @epoch from others. @self must be that of an
 * index. Extending the index may change the class. */
guint
quo_field_uses_epoch_class (const QuoFieldUses *self, gint64 epoch)
{
  g_assert (self->epoch_classes != NULL);
  return quo_epoch_classes_get (self->epoch_classes, epoch);
}

/* Records the epoch of the latest span of @node, and that it follows the one before. */
static void
classify_epoch (QuoTraceIndex *self, guint node)
{
  const GArray *spans = self->spans[node];
  const QuoRoleSpan *span = &g_array_index (spans, QuoRoleSpan, spans->len - 1);

  quo_epoch_classes_add (self->epoch_classes, span->epoch, is_leading (&self->uses, span->role));
  if (spans->len > 1)
    quo_epoch_classes_separate (self->epoch_classes, span[-1].epoch, span->epoch);
}

static void
classify_entry (QuoTraceIndex *self, guint node, const QuoChange *change)
{
  if ((int) change->field == self->log && change->kind == QUO_CHANGE_ROW)
    quo_epoch_classes_add_entry (self->epoch_classes, node, change->key,
                                 change->columns[self->entry_epoch]);
}

/**
 * quo_trace_index_memberships:
 * @ret_n: (out): how many there are
 *
 * Returns: (array length=ret_n) (nullable): the changes of the configuration that @node knows, in
 *   order. Before the first, all nodes vote.
 */
const QuoMembership *
quo_trace_index_memberships (QuoTraceIndex *self, guint node, guint *ret_n)
{
  const GArray *all = quo_map_lookup (&self->memberships, node);

  *ret_n = all != NULL ? all->len : 0;
  return all != NULL ? &g_array_index (all, QuoMembership, 0) : NULL;
}

static void
index_membership (QuoTraceIndex *self, guint node, QuoMembership membership)
{
  guint n = 0;
  const QuoMembership *all = quo_trace_index_memberships (self, node, &n);

  if (membership.members == (n > 0 ? all[n - 1].members : 0))
    return;
  if (n == 0)
    quo_map_insert (&self->memberships, node, g_array_new (FALSE, FALSE, sizeof membership));
  g_array_append_val (quo_map_lookup (&self->memberships, node), membership);
}

static void
span_event (QuoTraceIndex *self, guint32 event, QuoEventKind kind)
{
  guint node = quo_trace_segment (self->trace, event)->nodes[event & QUO_SEGMENT_MASK];

  if (node >= self->trace->n_nodes)
    return;
  gboolean is_life = kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME;
  if (is_life)
    span_life (self, node, event, kind);

  QuoRoleSpan *span = NULL;
  guint32 others = 0;
  /* A node that restarts knows only the configuration that it sets. */
  QuoMembership membership = { kind == QUO_EVENT_RESTART ? event : QUO_NO_EVENT, 0 };
  QuoChangeReader reader;
  QuoChange change;
  quo_trace_changes (self->trace, event, &reader);
  while (reader.next < reader.end)
    {
      others |= quo_change_reader_skip (&reader, self->span_fields);
      if (!quo_change_reader_next (&reader, &change))
        break;
      if (change.kind != QUO_CHANGE_SET)
        {
          others |= quo_field_bit (self->log) & quo_field_bit ((int) change.field);
          classify_entry (self, node, &change);
          continue;
        }
      if ((int) change.field == self->uses.role && self->transactions == NULL)
        (span = open_span (self, node, event))->role = (gint16) change.value;
      else if ((int) change.field == self->uses.epoch)
        (span = open_span (self, node, event))->epoch = change.value;
      else if ((int) change.field == self->members)
        membership = (QuoMembership){ event, change.value };
      else if ((int) change.field == self->uses.deadline && event < WAITS_MAX
               && change.value < QUO_TIME_MAX)
        self->longest_wait
          = MAX (self->longest_wait, change.value - quo_trace_time (self->trace, event));
    }
  if (membership.event != QUO_NO_EVENT)
    index_membership (self, node, membership);
  if (self->transactions != NULL && quo_transaction_roles_read (self->transactions, event, NULL))
    (span = open_span (self, node, event))->role
      = (gint16) quo_transaction_roles_role (self->transactions, node);
  if (span != NULL && span->epoch > 0)
    classify_epoch (self, node);
  if ((others & self->record_fields) != 0 || is_life || kind == QUO_EVENT_NOTE
      || kind == QUO_EVENT_DISK_LOST)
    g_array_index (self->blocks, QuoBlock, event >> BLOCK_BITS).records
      |= G_GUINT64_CONSTANT (1) << (event & (BLOCK_EVENTS - 1));
}

/**
 * quo_trace_index_spans:
 * @n_events: only what these events did is asked for
 * @ret_n: (out): how many spans there are
 *
 * Events that were appended to the trace are read on demand.
 *
 * Returns: (array length=ret_n) (nullable): what @node was, by event; before the
 *   first it is as it was declared. There may be spans after @n_events as well.
 */
const QuoRoleSpan *
quo_trace_index_spans (QuoTraceIndex *self, guint node, guint32 n_events, guint *ret_n)
{
  g_return_val_if_fail (self != NULL && ret_n != NULL, NULL);

  *ret_n = 0;
  if (node >= quo_trace_n_nodes (self->trace))
    return NULL;
  if (n_events > self->n_indexed)
    quo_trace_index_extend (self);
  if (self->spans[node] == NULL)
    return NULL;
  *ret_n = self->spans[node]->len;
  return (const QuoRoleSpan *) self->spans[node]->data;
}

/* The role, epoch and life of @node after the first @n_events events. */
QuoRoleSpan
quo_trace_index_span_at (QuoTraceIndex *self, guint node, guint32 n_events)
{
  guint n = 0;
  const QuoRoleSpan *spans = quo_trace_index_spans (self, node, n_events, &n);

  n = quo_count_before (spans, n, sizeof *spans, n_events);
  return n > 0 ? spans[n - 1] : initial_span (self, 0);
}

/**
 * quo_trace_index_led_epoch:
 * @n_events: only what these events did is asked for
 *
 * A leader still counts after it has crashed or stepped down, unless it has lost its epoch, as
 * with its disk. A candidate does not count.
 *
 * Returns: the latest epoch that has had a leader, or %G_MININT64
 */
gint64
quo_trace_index_led_epoch (QuoTraceIndex *self, guint32 n_events)
{
  const QuoFieldUses *uses = &self->uses;
  gint64 latest = G_MININT64;

  for (guint node = 0; uses->epoch >= 0 && node < quo_trace_n_nodes (self->trace); node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self, node, n_events, &n);

      n = quo_count_before (spans, n, sizeof *spans, n_events);
      for (guint i = n; i-- > 0 && spans[i].epoch > latest;)
        {
          if (i + 1 < n && spans[i].epoch > spans[i + 1].epoch)
            break;
          /* A leader that steps down may adopt the new epoch before it gives up its role. */
          if (i + 1 < n
              && quo_trace_time (self->trace, spans[i].event)
                   == quo_trace_time (self->trace, spans[i + 1].event))
            continue;
          if (is_leading (uses, spans[i].role))
            latest = spans[i].epoch;
        }
    }
  return latest;
}

/* The share of its way, 0 to 1, after which a lost message is drawn to end. It is long
 * enough to show whom the message was meant for. */
double
quo_trace_index_lost_at (QuoTraceIndex *self, const QuoEvent *loss)
{
  QuoTime flight = loss->time - quo_trace_time (self->trace, loss->cause);
  double share = (double) flight / (double) quo_trace_index_typical_flight (self);

  if (loss->what == QUO_LOSS_CUT)
    return 0.6;
  return loss->what == QUO_LOSS_DOWN ? 0.94 : CLAMP (share, 0.3, 0.85);
}

gint64
quo_trace_index_transaction_at (QuoTraceIndex *self, guint node, guint32 n_events)
{
  return self->transactions != NULL
           ? quo_transaction_roles_shown_at (self->transactions, node, n_events) : 0;
}

QuoOtherTransactions
quo_trace_index_other_transactions (QuoTraceIndex *self, guint node, guint32 n_events)
{
  return self->transactions != NULL
           ? quo_transaction_roles_others_at (self->transactions, node, n_events)
           : (QuoOtherTransactions) { 0 };
}

gint64
quo_trace_index_last_of_several (QuoTraceIndex *self)
{
  return self->transactions != NULL ? quo_transaction_roles_last_of_several (self->transactions) : 0;
}
