/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Messages from vector clocks. An entry that has risen since the host's event before
 * names an event that this one has learnt of. There is a message from each of those,
 * unless another of them knew of it already. If the log lacks that event, the host's last
 * event before it takes its place, which preserves the causal order of the logged events.
 */

#include "evidence/shiviz/shiviz-private.h"

#include "base/each.h"
#include "base/gettext.h"

typedef struct
{
  guint   to;   /* lane */
  guint32 send; /* item */
} Edge;

typedef struct
{
  QuoEvidence *evidence;
  GPtrArray   *hosts;    /* for each lane its events, in their order */
  guint32     *reached;  /* for each lane, the count of the last event that has its edges */
  gboolean     is_timed; /* every event has a timestamp */
  gboolean     has_decrease; /* that was reported */
  gint64       origin;   /* the earliest of them */
} Graph;

static guint32
count_of (const QuoLogged *event,
          guint32          lane)
{
  guint low = 0;
  guint high = event != NULL ? event->n_entries : 0;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (event->clock[middle].lane == lane)
        return event->clock[middle].count;
      if (event->clock[middle].lane < lane)
        low = middle + 1;
      else
        high = middle;
    }

  return 0;
}

/* Returns: (nullable): the last event of @host up to its @count */
static QuoLogged *
find_event (GPtrArray *host,
            guint32    count)
{
  QuoLogged **events = (QuoLogged **) host->pdata;
  guint low = 0, high = host->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (events[middle]->own.count <= count)
        low = middle + 1;
      else
        high = middle;
    }

  return low > 0 ? events[low - 1] : NULL;
}

static const QuoLogged *
find_previous (Graph           *self,
               const QuoLogged *event)
{
  return find_event (self->hosts->pdata[event->own.lane], event->own.count - 1);
}

/* A missing event may have been a write, so no verdict stands. Only the first gap is reported. */
void
quo_shiviz_report_gap (QuoEvidence *evidence,
                       guint32      lane,
                       guint        line)
{
  if (evidence->variants.doubt == QUO_DOUBT_TRUNCATED)
    return;
  evidence->variants.doubt = QUO_DOUBT_TRUNCATED;

  g_autofree char *file = g_filename_display_basename (evidence->input->name);
  g_autofree char *text = g_strdup_printf (
    _("Warning: the vector clock on line %u counts events of “%.80s” that are missing from the "
      "log. An arrow next to a gap shows causal order, and may not be a single message."),
    line, quo_names_get (evidence->names, QUO_LANE (evidence, lane)->name));

  quo_evidence_remark (evidence, "%s: %s", file, text);
  evidence->doubt_remark = evidence->info.remarks->pdata[evidence->info.remarks->len - 1];
}

static const char *
host_name (Graph   *self,
           guint32  lane)
{
  return quo_names_get (self->evidence->names, QUO_LANE (self->evidence, lane)->name);
}

/* A later stretch lacks the beginning of every host. */
static gboolean
has_beginning (Graph *self)
{
  return self->evidence->info.options.resume == 0;
}

/* Returns: (nullable): an entry of @earlier that is smaller in the clock of @later */
static const QuoClockEntry *
find_decrease (const QuoLogged *earlier,
               const QuoLogged *later)
{
  for (guint i = 0; i < earlier->n_entries; i++)
    if (count_of (later, earlier->clock[i].lane) < earlier->clock[i].count)
      return &earlier->clock[i];

  return NULL;
}

/* Either clock may be the wrong one, so both lines are named. The later clock is blamed, unless
 * the earlier one counts more events than the log has. */
static gboolean
report_decrease (Graph           *self,
                 const QuoLogged *earlier,
                 const QuoLogged *later,
                 gboolean         is_fatal)
{
  const QuoClockEntry *entry = find_decrease (earlier, later);
  const QuoLogged *last = find_event (self->hosts->pdata[entry->lane], G_MAXUINT32);
  const QuoLogged *blamed = last != NULL && last->own.count < entry->count ? earlier : later;
  g_autofree char *file = g_filename_display_basename (blamed->file);
  g_autofree char *text = g_strdup_printf (
    _("the vector clock entry for “%.80s” decreases from %u on line %u to %u on line %u"),
    host_name (self, entry->lane), entry->count, earlier->record.place.line,
    count_of (later, entry->lane), later->record.place.line);

  self->evidence->input->name = blamed->file;
  if (is_fatal)
    return quo_input_fail (self->evidence->input, blamed->record.place, "%s", text);
  if (!self->has_decrease)
    /* Translators: a file, and what is wrong with it. */
    quo_evidence_remark (self->evidence, _("%s: Warning: %s. Some arrows may be wrong."), file, text);
  self->has_decrease = TRUE;

  return TRUE;
}

/* Of two events with the same count, the one that interrupts its host's sequence is blamed. */
static gboolean
refuse_repetition (Graph           *self,
                   const QuoLogged *first,
                   const QuoLogged *second)
{
  guint32 count = first->own.count;
  const QuoLogged *blamed = first->expected != count ? first : second;

  self->evidence->input->name = blamed->file;

  return quo_input_fail (self->evidence->input, blamed->record.place,
                         _("the vector clock entry for “%.80s” must be %u here, not %u"),
                         host_name (self, blamed->own.lane),
                         blamed->expected != count ? blamed->expected : count + 1, count);
}

static int
compare_counts (gconstpointer a,
                gconstpointer b)
{
  const QuoLogged *one = *(QuoLogged * const *) a, *other = *(QuoLogged * const *) b;

  if (one->own.count != other->own.count)
    return one->own.count < other->own.count ? -1 : 1;

  return one->record.place.line < other->record.place.line ? -1 : 1;
}

static gboolean
fill_hosts (Graph     *self,
            GPtrArray *events)
{
  quo_each_pointer (QuoLogged, event, events)
    g_ptr_array_add (self->hosts->pdata[event->own.lane], event);
  quo_each_pointer (GPtrArray, host, self->hosts)
    {
      QuoLogged **all = (QuoLogged **) host->pdata;

      g_ptr_array_sort (host, compare_counts);
      for (guint i = 1; i < host->len; i++)
        if (all[i]->own.count == all[i - 1]->own.count)
          return refuse_repetition (self, all[i - 1], all[i]);
    }

  return TRUE;
}

/* A clock that decreases is an error if the ranks no longer give the order of its host's events. */
static gboolean
check_hosts (Graph     *self,
             GPtrArray *events)
{
  g_autofree guint32 *latest = g_new0 (guint32, self->hosts->len);

  quo_each_pointer (const QuoLogged, event, events)
    {
      const QuoLogged *before = find_previous (self, event);
      guint32 count = before != NULL ? before->own.count : 0;

      self->evidence->input->name = event->file;
      if (event->own.count > count + 1 && (before != NULL || has_beginning (self)))
        quo_shiviz_report_gap (self->evidence, event->own.lane, event->record.place.line);
      if (before != NULL && find_decrease (before, event) != NULL
          && !report_decrease (self, before, event, latest[event->own.lane] != count))
        return FALSE;
      latest[event->own.lane] = event->own.count;
    }

  return TRUE;
}

static gboolean
is_told_by_another (const QuoLogged *sender,
                    GPtrArray       *senders)
{
  for (guint i = 0; i < senders->len; i++)
    if (senders->pdata[i] != sender
        && count_of (senders->pdata[i], sender->own.lane) >= sender->own.count)
      return TRUE;

  return FALSE;
}

static gboolean
find_edges (Graph     *self,
            QuoLogged *event)
{
  const QuoLogged *before = find_previous (self, event);
  g_autoptr (GPtrArray) senders = g_ptr_array_new ();

  for (guint i = 0; i < event->n_entries; i++)
    {
      QuoClockEntry entry = event->clock[i];
      QuoLogged *sender;

      if (entry.lane == event->own.lane || entry.count <= count_of (before, entry.lane))
        continue;
      sender = find_event (self->hosts->pdata[entry.lane], entry.count);
      if (has_beginning (self) && (sender == NULL || sender->own.count < entry.count))
        quo_shiviz_report_gap (self->evidence, entry.lane, event->record.place.line);
      if (sender == NULL || sender->own.count <= count_of (before, entry.lane))
        continue;
      if (sender->own.count <= self->reached[entry.lane])
        g_ptr_array_add (senders, sender);
      else if (has_beginning (self) && count_of (sender, event->own.lane) < event->own.count
               && find_decrease (sender, event) != NULL)
        return report_decrease (self, sender, event, TRUE);
      else if (has_beginning (self))
        return quo_input_fail (self->evidence->input, event->record.place,
                               _("the vector clock refers to event %u of “%.80s”, but no such "
                                 "event precedes this one"),
                               entry.count, host_name (self, entry.lane));
    }
  for (guint i = 0; i < senders->len; i++)
    {
      QuoLogged *sender = senders->pdata[i];
      Edge *edge;

      if (is_told_by_another (sender, senders))
        continue;
      edge = g_new0 (Edge, 1);
      edge->to = event->own.lane;
      event->incoming = g_slist_prepend (event->incoming, edge);
      sender->outgoing = g_slist_prepend (sender->outgoing, edge);
    }

  return TRUE;
}

/* Vector clocks are believed where timestamps contradict them. */
static QuoTime
stamped_time (Graph           *self,
              const QuoLogged *event)
{
  QuoEvidence *evidence = self->evidence;
  QuoTime earliest = QUO_ITEM (evidence, QUO_LANE (evidence, event->own.lane)->last)->time;
  QuoTime time = event->timestamp - self->origin;

  for (GSList *l = event->incoming; l != NULL; l = l->next)
    earliest = MAX (earliest, QUO_ITEM (evidence, ((Edge *) l->data)->send)->time);
  evidence->n_moved += time < earliest;

  return MAX (time, earliest);
}

static void
set_clock (Graph           *self,
           const QuoLogged *event,
           guint32          item)
{
  const QuoLogged *before = find_previous (self, event);

  for (guint i = 0; i < event->n_entries; i++)
    if (event->clock[i].count != count_of (before, event->clock[i].lane))
      quo_evidence_set (self->evidence, item, QUO_KEPT_CLOCK, event->clock[i].lane,
                        event->clock[i].count);
}

/* An event that sends gives its words to the message; any other is a note. */
static gboolean
add_event (Graph           *self,
           const QuoLogged *event,
           QuoTime          time)
{
  QuoEvidence *evidence = self->evidence;
  guint32 first = evidence->items->len;
  guint32 step = QUO_NO_EVENT;
  guint lane = event->own.lane;

  evidence->input->name = event->file;
  for (GSList *l = event->incoming; l != NULL; l = l->next)
    step = quo_evidence_deliver (evidence, ((Edge *) l->data)->send, time);
  if (event->said != NULL && self->is_timed
      && evidence->info.n_kept == evidence->info.n_records
      && quo_evidence_is_operation (evidence, event->said, lane, event->record.place))
    {
      if (!quo_evidence_operate (evidence, event->said, lane, time, time,
                                 event->record.place))
        return FALSE;
    }
  else if (event->outgoing == NULL)
    quo_evidence_say (evidence, quo_evidence_add (evidence, QUO_EVENT_NOTE, lane, time, step),
                      QUO_NOTED_DETAIL, event->text, event->details);
  for (GSList *l = event->outgoing; l != NULL; l = l->next)
    {
      Edge *edge = l->data;

      edge->send = quo_evidence_send (evidence, lane, edge->to, time, step);
      quo_evidence_say (evidence, edge->send, QUO_SENT_MESSAGE, event->text, event->details);
    }
  set_clock (self, event, first);

  return TRUE;
}

static GPtrArray *
new_hosts (QuoEvidence *evidence)
{
  GPtrArray *hosts = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < evidence->lanes->len; i++)
    g_ptr_array_add (hosts, g_ptr_array_new ());

  return hosts;
}

/* Timestamps that contradict the vector clocks show that the hosts' clocks are skewed. A
 * verdict must then also hold for the timestamps as they were logged. */
static gboolean
add_skew_variant (QuoEvidence *evidence,
                  GPtrArray   *events,
                  gint64       origin)
{
  QuoEvidence *variant = NULL;

  if (evidence->variants.doubt == QUO_DOUBT_TRUNCATED)
    return TRUE;
  for (guint i = 0; variant == NULL && evidence->n_moved > 0 && i < evidence->lanes->len; i++)
    if (QUO_LANE (evidence, i)->is_client)
      variant = quo_evidence_add_variant (evidence, 0);
  for (guint i = 0; variant != NULL && i < events->len; i++)
    {
      const QuoLogged *event = events->pdata[i];
      guint lane = event->own.lane;
      QuoTime time = MAX (event->logged - origin,
                          QUO_ITEM (variant, QUO_LANE (variant, lane)->last)->time);

      evidence->variants.doubt = QUO_DOUBT_SKEW;
      if (event->said != NULL
          && quo_evidence_is_operation (variant, event->said, lane, event->record.place)
          && !quo_evidence_operate (variant, event->said, lane, time, time, event->record.place))
        return FALSE;
    }

  return TRUE;
}

/* @events are sorted by rank, which puts each behind all that it knows of. */
gboolean
quo_shiviz_add_events (QuoEvidence *evidence,
                       GPtrArray   *events)
{
  g_autoptr (GPtrArray) hosts = new_hosts (evidence);
  g_autofree guint32 *reached = g_new0 (guint32, hosts->len);
  Graph graph = { evidence, hosts, reached, .origin = G_MAXINT64 };

  if (!fill_hosts (&graph, events) || !check_hosts (&graph, events))
    return FALSE;
  for (guint i = 0; i < events->len; i++)
    {
      QuoLogged *event = events->pdata[i];

      evidence->input->name = event->file;
      if (!find_edges (&graph, event))
        return FALSE;
      reached[event->own.lane] = event->own.count;
      event->logged = event->timestamp;
      graph.origin = MIN (graph.origin, event->timestamp);
    }
  graph.is_timed = graph.origin >= 0;
  for (guint i = 0; i < events->len; i++)
    if (!add_event (&graph, events->pdata[i],
                    graph.is_timed ? stamped_time (&graph, events->pdata[i])
                                   : (i + 1) * QUO_TICK))
      return FALSE;
  if (graph.is_timed)
    return add_skew_variant (evidence, events, graph.origin);
  evidence->info.step = QUO_TICK;
  quo_evidence_remark (evidence, _("The log has no usable timestamps. Events are shown in one "
                                   "possible order, and operations are not checked."));

  return TRUE;
}

/* Adds only the operations among @events, which are sorted by rank and have gaps. None
 * comes before an event that its clock knows of. */
gboolean
quo_shiviz_add_operations (QuoEvidence *evidence,
                           GPtrArray   *events)
{
  g_autoptr (GPtrArray) hosts = new_hosts (evidence);
  gint64 origin = G_MAXINT64;

  for (guint i = 0; i < events->len; i++)
    origin = MIN (origin, ((QuoLogged *) events->pdata[i])->timestamp);
  for (guint i = 0; i < events->len; i++)
    {
      QuoLogged *event = events->pdata[i];
      gint64 logged = event->timestamp;
      QuoTime time;

      evidence->input->name = event->file;
      event->logged = logged;
      if (logged < 0)
        return quo_input_fail (evidence->input, event->record.place, _("“%s” is missing"),
                               "timestamp");
      for (guint k = 0; k < event->n_entries; k++)
        {
          const QuoLogged *known = find_event (hosts->pdata[event->clock[k].lane],
                                               event->clock[k].count);

          if (known != NULL)
            event->timestamp = MAX (event->timestamp, known->timestamp);
        }
      evidence->n_moved += event->timestamp > logged;
      g_ptr_array_add (hosts->pdata[event->own.lane], event);
      time = event->timestamp - MAX (origin, 0);
      if (event->said != NULL
          && quo_evidence_is_operation (evidence, event->said, event->own.lane,
                                        event->record.place)
          && !quo_evidence_operate (evidence, event->said, event->own.lane, time, time,
                                    event->record.place))
        return FALSE;
    }

  return add_skew_variant (evidence, events, origin);
}
