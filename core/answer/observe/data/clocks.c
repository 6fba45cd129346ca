/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds concurrent events and values. The trace is a linear extension of happened-before, so two
 * consecutive events of different processes are concurrent unless one receives the other. If there
 * is no such pair, the order is total. Likewise, the writes are totally ordered if each one follows
 * the previous write. */

#include "answer/observe/data/data-private.h"

#include "answer/concurrency.h"
#include "base/each.h"
#include "cards/values.h"
#include "trace/event-names.h"
#include "trace/notes.h"

/* An example among so many events is good enough. */
#define SEARCHED_MAX 1000
/* Pairs of writes are counted up to this product of processes and events. */
#define COUNTED_MAX 20000000

typedef struct
{
  guint32 earlier, later; /* in the order of the trace */
} EventPair;

const QuoFindingKind quo_kind_concurrent = { "concurrent", QUO_CLASS_PURPOSE };

/* Returns the name that the script gives to the message of a send or a receipt, or NULL. */
static const char *
find_message_name (QuoSurvey *self, guint32 event)
{
  QuoEvent send;

  if (quo_trace_kind (self->trace, event) == QUO_EVENT_DELIVER)
    event = quo_trace_cause (self->trace, event);
  quo_trace_read (self->trace, event, &send);
  if (send.kind != QUO_EVENT_SEND)
    return NULL;

  const QuoColumn *fields = quo_declaration_message (self->declaration, send.what)->fields;

  for (guint i = 0; i < send.n_values; i++)
    if (g_str_equal (fields[i].id, "name") && send.values[i] != 0)
      return quo_trace_name (self->trace, send.values[i]);
  return NULL;
}

/* Returns 0 unless @event ticks a clock, and more for one that makes a better example. */
static guint
weigh (QuoSurvey *self, guint32 event)
{
  QuoChangeReader reader;
  QuoChange change;
  QuoEvent read;
  QuoNote note;

  quo_trace_read (self->trace, event, &read);
  quo_trace_changes (self->trace, event, &reader);
  if (read.kind == QUO_EVENT_SEND)
    return read.node < self->n_nodes && read.to < self->n_nodes ? 2 : 0;
  /* A stopped process ignores messages. */
  if (read.kind == QUO_EVENT_DELIVER)
    return quo_change_reader_next (&reader, &change) ? 1 : 0;

  QuoMeaning meaning = quo_trace_note (self->trace, event, &note);

  return meaning == QUO_MEANS_WRITTEN || meaning == QUO_MEANS_LOCAL_EVENT ? 2 : 0;
}

/* Returns the name of @event, with the value or the message that tells a reader what it is. */
static const char *
mention (QuoSurvey *self, guint32 event, guint32 other)
{
  g_autofree char *name = quo_event_name (self->trace, event);
  const char *given = quo_event_given_name (self->trace, event);
  const char *message = find_message_name (self, event);
  QuoNote note;

  if (given != NULL && g_strcmp0 (given, quo_event_given_name (self->trace, other)) == 0)
    /* Translators: the name of an event, and its process. */
    return quo_survey_text (self, _ ("“%s” at %s"), name,
                            quo_survey_node (self, quo_trace_node (self->trace, event)));
  if (given != NULL)
    return quo_survey_text (self, _ ("“%s”"), name);
  if (quo_trace_note (self->trace, event, &note) == QUO_MEANS_WRITTEN && note.value != 0)
    /* Translators: the name of an event, and the value that it writes. */
    return quo_survey_text (self, _ ("%s (“%s”)"), name, quo_trace_name (self->trace, note.value));
  if (message != NULL && quo_trace_kind (self->trace, event) == QUO_EVENT_SEND)
    /* Translators: the names of an event and of its message. */
    return quo_survey_text (self, _ ("%s (the send of “%s”)"), name, message);
  if (message != NULL)
    return quo_survey_text (self, _ ("%s (the receipt of “%s”)"), name, message);
  return quo_survey_text (self, "%s", name);
}

static gboolean
is_write (QuoSurvey *self, guint32 event)
{
  QuoNote note;

  return quo_trace_note (self->trace, event, &note) == QUO_MEANS_WRITTEN;
}

/* Counts the pairs in which a write of @writer is earlier than another write, but not in its causal
 * past. This follows the messages, because an injected bug can make the clocks wrong. */
static gint64
count_unseen_writes (QuoSurvey *self, GArray *ticks, guint writer)
{
  g_autofree guint32 *seen = g_new0 (guint32, self->n_nodes);
  g_autofree guint32 *carried = g_new0 (guint32, self->n_events);
  gint64 n = 0;

  quo_each (const guint32, event, ticks)
    {
      guint node = quo_trace_node (self->trace, *event);
      QuoEventKind kind = quo_trace_kind (self->trace, *event);

      if (kind == QUO_EVENT_SEND)
        carried[*event] = seen[node];
      else if (kind == QUO_EVENT_DELIVER)
        seen[node] = MAX (seen[node], carried[quo_trace_cause (self->trace, *event)]);
      else if (is_write (self, *event))
        {
          seen[node] += node == writer;
          n += seen[writer] - seen[node];
        }
    }
  return n;
}

static gint64
count_concurrent_writes (QuoSurvey *self)
{
  g_autoptr (GArray) ticks = g_array_new (FALSE, FALSE, sizeof (guint32));
  gint64 n = 0;

  for (guint32 i = 0; i < self->n_events; i++)
    if (quo_trace_node (self->trace, i) < self->n_nodes && weigh (self, i) > 0)
      g_array_append_val (ticks, i);
  for (guint writer = 0; writer < self->n_nodes; writer++)
    n += count_unseen_writes (self, ticks, writer);
  return n;
}

/* Finds the first note with @meaning that is concurrent with the previous such note. Returns FALSE
 * if they form one causal chain. */
static gboolean
find_concurrent_notes (QuoSurvey *self, QuoMeaning meaning, EventPair *ret_pair)
{
  /* How many of the notes are in the causal past of each node, and of each message. */
  g_autofree guint32 *seen = g_new0 (guint32, self->n_nodes);
  g_autofree guint32 *carried = g_new0 (guint32, self->n_events);
  guint32 n = 0, previous = QUO_NO_EVENT;

  for (guint32 i = 0; i < self->n_events; i++)
    {
      guint node = quo_trace_node (self->trace, i);
      QuoEventKind kind = quo_trace_kind (self->trace, i);

      if (node >= self->n_nodes)
        continue;
      if (kind == QUO_EVENT_SEND)
        carried[i] = seen[node];
      else if (kind == QUO_EVENT_DELIVER)
        seen[node] = MAX (seen[node], carried[quo_trace_cause (self->trace, i)]);
      if (quo_trace_note (self->trace, i, NULL) != meaning)
        continue;
      if (seen[node] < n)
        {
          *ret_pair = (EventPair){ previous, i };
          return TRUE;
        }
      seen[node] = ++n;
      previous = i;
    }
  return FALSE;
}

/* Finds the best example among consecutive events. Without one, returns FALSE, and gives the last
 * event and the number of events. */
static gboolean
find_concurrent_events (QuoSurvey *self, EventPair *ret_pair, guint *ret_n)
{
  guint32 last = QUO_NO_EVENT;
  guint n = 0, best = 0, last_weight = 0;

  for (guint32 i = 0; i < self->n_events && (best == 0 || n < SEARCHED_MAX); i++)
    {
      guint weight = weigh (self, i);

      if (weight == 0)
        continue;

      /* Among events of one kind, those with the user's own names make the best example. */
      gboolean is_named
        = quo_event_given_name (self->trace, i) != NULL || find_message_name (self, i) != NULL;
      gboolean is_concurrent
        = n++ > 0 && quo_trace_node (self->trace, i) != quo_trace_node (self->trace, last)
          && quo_trace_cause (self->trace, i) != last;

      weight = 2 * weight + (is_named ? 1 : 0);
      if (is_concurrent && weight + last_weight > best)
        {
          best = weight + last_weight;
          *ret_pair = (EventPair){ last, i };
        }
      last = i;
      last_weight = weight;
    }
  if (best == 0)
    *ret_pair = (EventPair){ QUO_NO_EVENT, last };
  *ret_n = n;
  return best > 0;
}

/* The count of the finding is that of all pairs of concurrent events. */
static QuoFinding *
add_finding (QuoSurvey *self, const QuoFindingKind *kind, guint32 event)
{
  QuoFinding *finding = quo_survey_add (self, kind, FALSE, event);
  QuoSamples *pairs = quo_sim_measure (self->sim, self->data->concurrent_pairs);

  if (quo_samples_get_n (pairs) > 0)
    finding->count = (gint64) quo_samples_get_max (pairs);
  return finding;
}

static void
add_pair (QuoSurvey *self, EventPair pair)
{
  QuoFinding *finding = add_finding (self, &quo_kind_concurrent, pair.later);
  gboolean are_writes = is_write (self, pair.later);

  g_assert (is_write (self, pair.earlier) == are_writes);
  quo_finding_add_evidence (finding, pair.earlier);
  quo_finding_add_node (finding, quo_trace_node (self->trace, pair.earlier));
  quo_finding_add_node (finding, quo_trace_node (self->trace, pair.later));
  quo_finding_describe (finding, _ ("Concurrent events"),
                        are_writes ? _ ("The writes %s and %s are concurrent")
                                   : _ ("Events %s and %s are concurrent"),
                        mention (self, pair.earlier, pair.later),
                        mention (self, pair.later, pair.earlier));

  gboolean counts_writes = are_writes && (guint64) self->n_nodes * self->n_events <= COUNTED_MAX;
  gint64 n = counts_writes ? count_concurrent_writes (self) : finding->count;

  if (n > 1)
    quo_finding_describe (finding, finding->title,
                          counts_writes ? _ ("%s (one of %.0f such pairs of writes)")
                                        : _ ("%s (one of %.0f such pairs of events)"),
                          finding->sentence, (double) n);
}

/* In a run with writes, messages carry versions, and those of two concurrent sends or receipts may
 * well be ordered. Only two writes, or two local events, can therefore be the example. */
static void
add_concurrency_of_writes (QuoSurvey *self, guint32 first_write, gboolean has_siblings)
{
  EventPair pair;

  if (find_concurrent_notes (self, QUO_MEANS_WRITTEN, &pair)
      || find_concurrent_notes (self, QUO_MEANS_LOCAL_EVENT, &pair))
    add_pair (self, pair);
  /* Blind writes conflict, and leave siblings, even if one happened before the other. */
  else if (!has_siblings)
    quo_finding_describe (add_finding (self, &quo_kind_concurrent, first_write),
                          _ ("No concurrent writes"), "%s", _ ("No two writes are concurrent"));
}

static void
add_concurrency (QuoSurvey *self, gboolean has_siblings)
{
  guint32 write = quo_trace_next_note (self->trace, QUO_MEANS_WRITTEN, 0, NULL);
  EventPair pair;
  guint n = 0;
  gboolean has_pair = find_concurrent_events (self, &pair, &n);

  if (has_pair && write != QUO_NO_EVENT)
    add_concurrency_of_writes (self, write, has_siblings);
  else if (has_pair)
    add_pair (self, pair);
  else if (n > 1)
    {
      QuoFinding *finding = quo_survey_add (self, &quo_kind_concurrent, FALSE, pair.later);

      finding->count = 0;
      quo_finding_describe (
        finding, _ ("No concurrent events"),
        g_dngettext (GETTEXT_PACKAGE, "The %u event forms one causal chain, so none is concurrent",
                     "The %u events form one causal chain, so none are concurrent", n),
        n);
    }
}

static void
add_siblings (QuoSurvey *self, guint32 event, guint node)
{
  QuoFinding *finding = quo_survey_add (self, &quo_kind_siblings, FALSE, event);
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  g_autoptr (GString) list = g_string_new (NULL);
  QuoDatum datum;

  quo_cards_stored (cards, node, quo_cards_keys (cards)[0], event + 1, &datum);
  for (guint i = 0; i < datum.values.n; i++)
    {
      quo_finding_add_value (finding, node, datum.values.at[i].value);
      g_string_append_printf (list, "%s%s", i > 0 ? " | " : "", datum.values.at[i].value);
    }
  quo_finding_add_node (finding, node);
  quo_finding_describe (finding, _ ("Siblings"),
                        _ ("%s kept concurrent writes as siblings at %s: “%s%s”"),
                        quo_survey_node (self, node), quo_survey_time (self, finding->time),
                        list->str, datum.values.n_omitted > 0 ? " | …" : "");
}

void
quo_survey_clocks (QuoSurvey *self)
{
  guint32 siblings = quo_trace_next_note (self->trace, QUO_MEANS_SIBLINGS, 0, NULL);

  if (siblings != QUO_NO_EVENT)
    add_siblings (self, siblings, quo_trace_node (self->trace, siblings));
  add_concurrency (self, siblings != QUO_NO_EVENT);
}
