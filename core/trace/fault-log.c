/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/fault-log.h"

#include "trace/annotations.h"
#include "trace/links.h"
#include "trace/trace-private.h"

static void
clear_span (gpointer span)
{
  g_free (((QuoFaultSpan *) span)->sides);
}

static void
free_span (gpointer span)
{
  clear_span (span);
  g_free (span);
}

/* Records what the latest event does not tell: a partition's own sides, which this takes, a link's
 * new quality, or the message that an action has caught. It counts towards no digest. */
void
quo_trace_announce_fault (QuoTrace *self, QuoFaultSpan fault)
{
  if (self->announced == NULL)
    {
      self->announced = g_array_new (FALSE, FALSE, sizeof fault);
      g_array_set_clear_func (self->announced, clear_span);
    }
  fault.begin = self->length - 1;
  g_array_append_val (self->announced, fault);
}

void
quo_fault_log_init (QuoFaultLog *self, QuoTrace *trace)
{
  *self = (QuoFaultLog){ trace, g_ptr_array_new_with_free_func (free_span), g_ptr_array_new () };
}

void
quo_fault_log_clear (QuoFaultLog *self)
{
  g_ptr_array_unref (self->all);
  g_ptr_array_unref (self->blocking);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->by_event);
}

static gint64
target (QuoFaultKind kind, guint32 first, guint second)
{
  return quo_map_pair ((gint64) g_bit_nth_lsf (kind, -1) << 27 | (second & 0x7ffffff), first);
}

static QuoFaultSpan *
find_open (const QuoFaultLog *self, QuoFaultKind kind, guint node, guint peer)
{
  QuoFaultSpan *span = quo_map_lookup (&self->latest, target (kind, node, peer));

  return span != NULL && span->end == QUO_NO_EVENT ? span : NULL;
}

QuoFaultSpan *
quo_fault_log_of_message (const QuoFaultLog *self, QuoFaultKind kind, guint32 send)
{
  return quo_map_lookup (&self->latest, target (kind, send, 0));
}

static QuoFaultSpan *
begin (QuoFaultLog *self, QuoFaultSpan span)
{
  QuoLoggedFault *fault = g_new (QuoLoggedFault, 1);
  const QuoLoggedFault *outer = self->all->len > 0 ? self->all->pdata[self->all->len - 1] : NULL;

  while (outer != NULL && outer->span.end != QUO_NO_EVENT)
    outer = outer->outer;
  span.begin = self->event.index;
  span.from = self->event.time;
  span.end = QUO_NO_EVENT;
  span.to = QUO_TIME_NEVER;
  span.is_repaired = FALSE;
  *fault = (QuoLoggedFault){ span, outer };
  self->kinds |= span.kind;
  g_ptr_array_add (self->all, fault);
  quo_map_insert (&self->by_event, span.begin, fault);
  quo_map_insert (&self->latest,
                  (span.kind & QUO_FAULTS_OF_MESSAGE) != 0
                    ? target (span.kind, span.send, 0)
                    : target (span.kind, span.node, span.peer),
                  fault);
  if (span.is_two_way)
    quo_map_insert (&self->latest, target (span.kind, span.peer, span.node), fault);
  if ((span.kind & QUO_FAULTS_BLOCKING) != 0)
    g_ptr_array_add (self->blocking, fault);

  return &fault->span;
}

/* @span may be NULL, or have ended. */
static void
end (QuoFaultLog *self, QuoFaultSpan *span, gboolean is_repaired)
{
  if (span == NULL || span->end != QUO_NO_EVENT)
    return;
  span->end = self->event.index;
  span->to = self->event.time;
  span->is_repaired = is_repaired;
  if (!quo_map_contains (&self->by_event, span->end))
    quo_map_insert (&self->by_event, span->end, span);
  if ((span->kind & QUO_FAULTS_BLOCKING) != 0)
    g_ptr_array_remove (self->blocking, span);
}

/* Returns a fault that the present event brings about. */
static QuoFaultSpan
draft (const QuoFaultLog *self, QuoFaultKind kind, guint node)
{
  guint32 cause = self->event.cause;
  /* What remains after an expiry is not due to the action that has expired. */
  gboolean is_scripted
    = cause != QUO_NO_EVENT && quo_trace_kind (self->trace, cause) == QUO_EVENT_ACTION
      && (kind == QUO_FAULT_PAUSE || quo_trace_time (self->trace, cause) == self->event.time);

  return (QuoFaultSpan){ kind, .action = is_scripted ? cause : QUO_NO_EVENT, .node = node,
                         .peer = QUO_ANYBODY };
}

/* Gives the target of @next that fault, or none of its kind. */
static void
replace (QuoFaultLog *self, QuoFaultSpan next, gboolean is_faulty)
{
  QuoFaultSpan *old = find_open (self, next.kind, next.node, next.peer);

  if (old != NULL && is_faulty && old->amount == next.amount && old->drift == next.drift
      && old->is_two_way >= next.is_two_way)
    return;

  gboolean leaves_half = old != NULL && old->is_two_way && !next.is_two_way;

  end (self, old, !is_faulty && !leaves_half);
  if (next.is_two_way)
    end (self, find_open (self, next.kind, next.peer, next.node), !is_faulty);
  if (leaves_half)
    begin (self, (QuoFaultSpan){ old->kind, .action = old->action, .node = next.peer,
                                 .peer = next.node, .amount = old->amount });
  if (is_faulty)
    begin (self, next);
}

static void
add_cut (QuoFaultLog *self)
{
  const QuoEvent *event = &self->event;
  QuoFaultSpan cut = draft (self, QUO_FAULT_CUT, (guint) event->values[0]);

  cut.peer = (guint) event->values[1];
  cut.is_two_way = quo_links_is_two_way (self->trace, event->index);
  replace (self, cut, event->what == QUO_LINKS_CUT);
}

/* Whether @groups separate all participants that @sides do. */
static gboolean
refines (const QuoFaultLog *self, const guint32 *groups, const guint32 *sides)
{
  g_auto (QuoMap) side_of = { 0 };

  for (guint i = 0; i < self->trace->n_nodes + self->trace->n_clients; i++)
    if (!quo_map_contains (&side_of, groups[i]))
      quo_map_set (&side_of, groups[i], sides[i]);
    else if (quo_map_get (&side_of, groups[i]) != sides[i])
      return FALSE;

  return TRUE;
}

/* Returns the groups that the open spans leave. */
static guint32 *
combine_sides (const QuoFaultLog *self)
{
  guint n = self->trace->n_nodes + self->trace->n_clients;
  guint32 *groups = g_new0 (guint32, n);

  for (guint i = 0; i < self->blocking->len; i++)
    if (((QuoFaultSpan *) self->blocking->pdata[i])->sides != NULL)
      quo_links_refine (groups, ((QuoFaultSpan *) self->blocking->pdata[i])->sides, n);

  return groups;
}

static const QuoFaultSpan *
peek_announced (const QuoFaultLog *self, guint32 event)
{
  const GArray *all = self->trace->announced;
  const QuoFaultSpan *next = all != NULL && self->n_announced < all->len
                               ? &g_array_index (all, QuoFaultSpan, self->n_announced)
                               : NULL;

  return next != NULL && next->begin == event ? next : NULL;
}

static void
add_partition (QuoFaultLog *self)
{
  guint n = self->event.n_rows;
  const QuoFaultSpan *own = peek_announced (self, self->event.index);
  g_autofree gint64 *rows = quo_event_rows (&self->event);
  g_autofree guint32 *groups = g_new0 (guint32, n);
  gboolean is_new = own != NULL && !refines (self, groups, own->sides);
  gboolean is_repair
    = quo_trace_is_easing (self->trace, self->event.index) || quo_links_unites (&self->event);

  for (guint i = 0; i < n; i++)
    groups[i] = (guint32) rows[i];
  for (guint i = self->blocking->len; i-- > 0;)
    {
      QuoFaultSpan *span = self->blocking->pdata[i];

      if (span->sides != NULL && !refines (self, groups, span->sides))
        end (self, span, is_repair);
      else if (span->sides != NULL && is_new)
        is_new
          = !refines (self, own->sides, span->sides) || !refines (self, span->sides, own->sides);
    }
  if (is_new)
    begin (self, draft (self, own->kind, own->node))->sides
      = g_memdup2 (own->sides, n * sizeof *groups);

  g_autofree guint32 *explained = combine_sides (self);

  /* An imported trace has only the combined effect. */
  if (!refines (self, explained, groups))
    begin (self, draft (self, QUO_FAULT_PARTITION, QUO_ANYBODY))->sides = g_steal_pointer (&groups);
}

static void
add_links (QuoFaultLog *self)
{
  const QuoEvent *event = &self->event;
  QuoFaultSpan loss = draft (self, QUO_FAULT_LOSS, QUO_ANYBODY);

  if (event->what == QUO_LINKS_PARTITION)
    add_partition (self);
  else if (event->what == QUO_LINKS_CUT || event->what == QUO_LINKS_RESTORE)
    add_cut (self);
  else if (event->what == QUO_LINKS_HEAL)
    while (self->blocking->len > 0)
      end (self, self->blocking->pdata[0], TRUE);
  else
    {
      loss.node = event->what == QUO_LINKS_NODE_LOSS ? (guint) event->values[1] : QUO_ANYBODY;
      loss.amount = event->values[0];
      replace (self, loss, loss.amount > 0);
    }
}

static void
add_skew (QuoFaultLog *self)
{
  QuoFaultSpan skew = draft (self, QUO_FAULT_SKEW, self->event.node);
  const QuoFaultSpan *old = find_open (self, skew.kind, skew.node, skew.peer);

  skew.amount = self->event.values[0];
  /* A clock keeps what it has gained by drifting. */
  if (old != NULL)
    skew.amount += old->amount + (QuoTime) (old->drift * (double) (self->event.time - old->from));
  skew.drift = (double) self->event.values[1] / 1e9;
  replace (self, skew, skew.amount != 0 || skew.drift != 0);
}

/* Any client of a service may close its breaker, and the event tells when that was opened. */
static void
add_breaker (QuoFaultLog *self)
{
  if (self->event.what == QUO_BREAKER_OPENS)
    {
      replace (self, draft (self, QUO_FAULT_BREAKER, self->event.node), TRUE);
      return;
    }
  for (guint i = 0; i < self->trace->n_clients; i++)
    {
      QuoFaultSpan *span
        = find_open (self, QUO_FAULT_BREAKER, self->trace->n_nodes + i, QUO_ANYBODY);

      if (span != NULL && span->from == self->event.time - self->event.values[0])
        {
          end (self, span, TRUE);
          return;
        }
    }
}

/* Only the direct effects of a crash can come between it and the erasure of the disk. */
static gboolean
is_effect_of_crash (QuoTrace *trace, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);

  return kind == QUO_EVENT_LOSE || kind == QUO_EVENT_VIOLATION;
}

gboolean
quo_trace_is_disk_crash (QuoTrace *trace, guint32 event)
{
  if (quo_trace_kind (trace, event) != QUO_EVENT_CRASH)
    return FALSE;
  for (guint32 i = event + 1; i < quo_trace_length (trace); i++)
    if (!is_effect_of_crash (trace, i))
      return quo_trace_kind (trace, i) == QUO_EVENT_DISK_LOST
             && quo_trace_node (trace, i) == quo_trace_node (trace, event);

  return FALSE;
}

gboolean
quo_trace_follows_disk_crash (QuoTrace *trace, guint32 event)
{
  if (quo_trace_kind (trace, event) != QUO_EVENT_DISK_LOST)
    return FALSE;
  for (guint32 i = event; i > 0; i--)
    if (!is_effect_of_crash (trace, i - 1))
      return quo_trace_is_disk_crash (trace, i - 1);

  return FALSE;
}

static void
add_life (QuoFaultLog *self)
{
  QuoEventKind kind = self->event.kind;
  guint node = self->event.node;
  QuoFaultSpan crash = draft (self, QUO_FAULT_CRASH, node);

  if (kind == QUO_EVENT_CRASH)
    end (self, find_open (self, QUO_FAULT_PAUSE, node, QUO_ANYBODY), FALSE);
  crash.loses_disk = quo_trace_is_disk_crash (self->trace, self->event.index);
  if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART)
    replace (self, crash, kind == QUO_EVENT_CRASH);
  else
    replace (self, draft (self, QUO_FAULT_PAUSE, node), kind == QUO_EVENT_PAUSE);
}

/* A running node that loses its disk has one fault, which began with its crash. */
static void
add_disk_loss (QuoFaultLog *self)
{
  QuoFaultSpan *crash = find_open (self, QUO_FAULT_CRASH, self->event.node, QUO_ANYBODY);

  if (crash != NULL && quo_trace_follows_disk_crash (self->trace, self->event.index))
    quo_map_insert (&self->by_event, self->event.index, crash);
  else
    end (self, begin (self, draft (self, QUO_FAULT_DISK_LOSS, self->event.node)), FALSE);
}

static void
add_arrival (QuoFaultLog *self)
{
  for (guint kind = QUO_FAULT_DROP; kind <= QUO_FAULT_DUPLICATE; kind <<= 1)
    end (self, quo_fault_log_of_message (self, kind, self->event.cause), FALSE);
}

static void
add_announced (QuoFaultLog *self, const QuoFaultSpan *fault)
{
  if (fault->sides != NULL)
    return;
  if ((fault->kind & QUO_FAULTS_OF_MESSAGE) == 0)
    {
      replace (self, *fault, fault->amount > 0);
      return;
    }

  QuoFaultSpan *earlier = quo_fault_log_of_message (self, fault->kind, fault->send);

  if (earlier != NULL)
    earlier->amount
      = MIN (earlier->amount, fault->amount) > 0 ? earlier->amount + fault->amount : 0;
  else if (quo_trace_peer (self->trace, fault->send) > fault->begin)
    begin (self, *fault);
}

/* Takes the next event of the trace. */
void
quo_fault_log_add (QuoFaultLog *self, guint32 event, QuoEventKind kind)
{
  static void (*const adders[QUO_N_EVENT_KINDS]) (QuoFaultLog *) = {
    [QUO_EVENT_CRASH] = add_life,          [QUO_EVENT_RESTART] = add_life,
    [QUO_EVENT_PAUSE] = add_life,          [QUO_EVENT_RESUME] = add_life,
    [QUO_EVENT_DISK_LOST] = add_disk_loss, [QUO_EVENT_LINKS] = add_links,
    [QUO_EVENT_SKEW] = add_skew,           [QUO_EVENT_BREAKER] = add_breaker,
    [QUO_EVENT_DELIVER] = add_arrival,     [QUO_EVENT_LOSE] = add_arrival,
  };
  gboolean matters = adders[kind] == add_arrival ? (self->kinds & QUO_FAULTS_OF_MESSAGE) != 0
                                                 : adders[kind] != NULL;
  const QuoFaultSpan *announced = peek_announced (self, event);

  if (!matters && announced == NULL)
    return;
  quo_trace_read (self->trace, event, &self->event);
  if (matters && !quo_trace_is_void (self->trace, event))
    adders[kind](self);
  for (; announced != NULL; announced = peek_announced (self, event))
    {
      add_announced (self, announced);
      self->n_announced++;
    }
}
