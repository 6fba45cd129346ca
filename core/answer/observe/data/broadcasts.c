/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds messages that were held back, delivered out of causal order, or not delivered. A process
 * delivers in the order of its log, whose first column names the message. */

#include "answer/observe/data/data-private.h"

#include "base/map.h"
#include "sim/pending-events.h"
#include "trace/notes.h"

#define HOLDS_MAX 32

static const QuoFindingKind kind_held_back = { "held-back", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_out_of_order = { "out-of-order", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_delivered = { "delivered", QUO_CLASS_DETAIL };

typedef struct
{
  gint64 name, value;
  guint32 event;     /* of its broadcast, or 0 */
  guint32 delivered; /* the event of its last delivery, or 0 */
  guint origin;
  guint n_before;   /* the length of its origin's past at that event */
  guint32 places[]; /* by node: its index in the log, or 0 */
} Message;

typedef struct
{
  QuoSurvey *survey;
  QuoMap messages;  /* by name */
  GPtrArray *sent;  /* Message, in the order of their broadcasts */
  GPtrArray *pasts; /* by node: a GPtrArray of each Message that it has broadcast or delivered */
  QuoMap n_checked; /* by node and origin: how much of the origin's past the node has delivered */
  guint32 log;      /* the bit of its field */
  guint32 last_delivery;
  QuoFinding *inversion;
} Group;

static const char *
name_message (QuoSurvey *self, gint64 name, gint64 value)
{
  return value == 0 ? quo_trace_name (self->trace, name)
                    : quo_survey_text (self, "%s (%s)", quo_survey_value (self, value),
                                       quo_trace_name (self->trace, name));
}

static Message *
ensure_message (Group *self, gint64 name)
{
  return quo_map_ensure (&self->messages, name,
                         sizeof (Message) + self->survey->n_nodes * sizeof (guint32));
}

static void
cut_log (Group *self, guint node, gint64 from)
{
  quo_each_pointer (Message, message, self->sent)
    if (message->places[node] >= from)
      message->places[node] = 0;
}

static void
follow_log (Group *self, guint node, guint32 event)
{
  QuoChangeReader reader;
  QuoChange change;

  if (quo_trace_kind (self->survey->trace, event) == QUO_EVENT_DISK_LOST)
    cut_log (self, node, 0);
  quo_trace_changes (self->survey->trace, event, &reader);
  while (quo_change_reader_next_of (&reader, self->log, &change))
    if (change.kind != QUO_CHANGE_ROW)
      cut_log (self, node, change.kind == QUO_CHANGE_CLEAR ? 0 : change.key);
    else if (ensure_message (self, change.columns[0])->places[node] == 0)
      ensure_message (self, change.columns[0])->places[node] = (guint32) change.key;
}

static void
add_inversion (Group *self, const Message *early, const Message *missing, guint32 event)
{
  QuoSurvey *survey = self->survey;
  QuoFinding *finding = self->inversion = quo_survey_add (survey, &kind_out_of_order, FALSE, event);

  quo_finding_add_node (finding, quo_trace_node (survey->trace, event));
  quo_finding_add_evidence (finding, missing->event);
  quo_finding_add_evidence (finding, early->event);
  quo_finding_describe (finding, _ ("Delivered out of order"),
                        _ ("%s delivered %s at %s, before its causal predecessor %s"),
                        quo_survey_nodes (survey, finding->nodes),
                        name_message (survey, early->name, early->value),
                        quo_survey_time (survey, finding->time),
                        name_message (survey, missing->name, missing->value));
}

static void
check_order (Group *self, const Message *message, guint node, guint32 event)
{
  const GPtrArray *past = self->pasts->pdata[message->origin];
  gint64 pair = quo_map_pair (node, message->origin), n = quo_map_get (&self->n_checked, pair);

  for (; n < message->n_before && self->inversion == NULL; n++)
    {
      const Message *before = past->pdata[n];

      if (before->places[node] == 0 || before->places[node] > message->places[node])
        add_inversion (self, message, before, event);
    }
  quo_map_set (&self->n_checked, pair, n);
}

static void
follow_note (Group *self, const QuoNote *note, guint32 event)
{
  Message *message = ensure_message (self, note->message);
  GPtrArray *past = self->pasts->pdata[note->node];

  if (note->meaning == QUO_MEANS_DELIVERED)
    {
      check_order (self, message, note->node, event);
      self->last_delivery = message->delivered = event;
    }
  else if (message->event == 0)
    {
      message->name = note->message;
      message->value = note->value;
      message->event = event;
      message->origin = note->node;
      message->n_before = past->len;
      g_ptr_array_add (self->sent, message);
    }
  if (message->event != 0)
    g_ptr_array_add (past, message);
}

static void
add_undelivered (QuoSurvey *self, const Message *message, GArray *nodes, QuoWorkStatus work_status)
{
  QuoFinding *finding = quo_survey_add (self, &quo_kind_undelivered, FALSE, message->event);

  g_array_append_vals (finding->nodes, nodes->data, nodes->len);
  quo_survey_judge (self, finding, work_status);
  quo_finding_describe (
    finding, _ ("Not delivered"),
    _ ("The message %s, broadcast at %s, is still undelivered at %s when the run ends"),
    name_message (self, message->name, message->value), quo_survey_time (self, finding->time),
    quo_survey_nodes (self, nodes));
}

static QuoWorkStatus
report (QuoSurvey *self, const Message *message, GArray *lacking)
{
  QuoWork work = { QUO_WORK_BROADCAST,
                   (char *) quo_trace_name (self->trace, message->name),
                   0,
                   lacking,
                   quo_trace_time (self->trace, message->event),
                   QUO_TIME_NEVER };

  if (lacking->len == 0)
    work.closed = quo_trace_time (self->trace, MAX (message->event, message->delivered));
  return quo_survey_report (self, work);
}

/* Sets @lacking to the running nodes that have not delivered @message. Returns whether their logs
 * have it in different places. */
static gboolean
find_lacking (const Message *message, GArray *running, GArray *lacking)
{
  gboolean is_reordered = FALSE;

  g_array_set_size (lacking, 0);
  quo_each (const guint, node, running)
    {
      if (message->places[*node] == 0)
        g_array_append_vals (lacking, node, 1);
      is_reordered |= message->places[*node] != message->places[g_array_index (running, guint, 0)];
    }
  return is_reordered;
}

static void
conclude (Group *self, GArray *running)
{
  QuoSurvey *survey = self->survey;
  g_autoptr (GArray) lacking = g_array_new (FALSE, FALSE, sizeof (guint));
  gboolean is_reordered = FALSE;
  g_auto (QuoPendingEvents) pending_events = { NULL };
  QuoWorkStatus worst = QUO_WORK_STATUS_CLOSED;
  const Message *undelivered = NULL;
  guint n = 0;

  quo_pending_events_init (&pending_events, survey->sim);
  quo_each_pointer (const Message, message, self->sent)
    {
      is_reordered |= find_lacking (message, running, lacking);
      /* Reliable broadcast may lose the message of a failed sender, if it does so everywhere. */
      if (lacking->len == running->len && !quo_sim_is_running (survey->sim, message->origin))
        continue;

      QuoWorkStatus work_status = report (survey, message, lacking);

      if (work_status > worst)
        undelivered = message;
      worst = MAX (worst, work_status);
      n++;
    }
  if (undelivered != NULL)
    {
      find_lacking (undelivered, running, lacking);
      add_undelivered (survey, undelivered, lacking, worst);
      return;
    }
  /* An entry of a log is delivered only once it is on disk. */
  if (n == 0 || pending_events.has_work || quo_sim_n_violations (survey->sim) > 0)
    return;

  QuoFinding *finding = quo_survey_add (survey, &kind_delivered, FALSE, self->last_delivery);

  survey->is_only_reordered = is_reordered;
  finding->count = n;
  g_array_append_vals (finding->nodes, running->data, running->len);
  quo_finding_describe (finding, _ ("Delivered"),
                        is_reordered
                          ? g_dngettext (GETTEXT_PACKAGE, "%s delivered the same %u message",
                                         "%s delivered the same %u messages in different orders", n)
                          : g_dngettext (GETTEXT_PACKAGE, "%s each delivered %u message",
                                         "%s delivered the same %u messages in the same order", n),
                        quo_survey_nodes (survey, running), n);
}

void
quo_survey_broadcasts (QuoSurvey *self)
{
  g_autoptr (GPtrArray) sent = g_ptr_array_new ();
  g_autoptr (GPtrArray) pasts = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  g_autoptr (GArray) running = g_array_new (FALSE, FALSE, sizeof (guint));
  Group group
    = { .survey = self,
        .sent = sent,
        .pasts = pasts,
        .log = quo_field_bit (quo_declaration_find_use (self->declaration, QUO_USE_LOG)) };
  QuoNote note;

  for (guint i = 0; i < self->n_nodes; i++)
    g_ptr_array_add (pasts, g_ptr_array_new ());
  quo_each_record (i, self->index)
    {
      QuoMeaning meaning = quo_trace_note (self->trace, i, &note);

      if (meaning == QUO_MEANS_WRITTEN || meaning == QUO_MEANS_DELIVERED)
        follow_note (&group, &note, i);
      follow_log (&group, note.node, i);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_sim_is_running (self->sim, i))
      g_array_append_val (running, i);
  if (running->len > 1)
    conclude (&group, running);
  quo_map_clear_full (&group.messages, g_free);
  quo_map_clear (&group.n_checked);
}

/* Returns the note with which the node delivers or discards what it holds back in @event. */
static guint32
find_release (QuoSurvey *self, guint32 event, const QuoNote *hold)
{
  QuoNote note;

  for (guint32 i = event; i < self->n_events; i++)
    if (quo_trace_node (self->trace, i) == hold->node
        && (quo_trace_note (self->trace, i, &note) == QUO_MEANS_DELIVERED
            || note.meaning == QUO_MEANS_REJECTED)
        && (hold->message != 0 ? note.message == hold->message
                               : note.key == hold->key && note.value == hold->value))
      return i;

  return QUO_NO_EVENT;
}

/* A note may reserve a name for something that is not a message. */
static const char *
name_awaited (QuoSurvey *self, guint32 event, const QuoNote *hold)
{
  const char *name = quo_trace_name (self->trace, hold->awaited);
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);
  for (guint i = 0; i < note.n_values; i++)
    {
      const QuoColumn *column = &self->declaration->notes[note.what].fields[i];

      if (column->labels != NULL && g_str_equal (column->values[0], name))
        return _ (column->labels[0]);
    }

  return name;
}

static void
add_hold (QuoSurvey *self, guint32 event, guint32 end)
{
  QuoFinding *finding = quo_survey_add (self, &kind_held_back, FALSE, event);
  const char *node = quo_survey_node (self, quo_trace_node (self->trace, event));
  const char *time = quo_survey_time (self, finding->time);
  QuoNote hold, release = { 0 };

  quo_trace_note (self->trace, event, &hold);
  if (end != QUO_NO_EVENT)
    quo_trace_note (self->trace, end, &release);
  quo_finding_add_node (finding, hold.node);
  if (hold.message != 0)
    /* Translators: a node, a message, a time and another message. */
    quo_finding_describe (finding, _ ("Held back"), _ ("%s held back %s at %s to wait for %s"),
                          node, name_message (self, hold.message, release.value), time,
                          name_awaited (self, event, &hold));
  else
    quo_finding_describe (finding, _ ("Held back"),
                          _ ("%s held back %s = %s at %s to wait for an earlier write to %s"), node,
                          quo_trace_name (self->trace, hold.key),
                          quo_survey_value (self, hold.value), time,
                          name_awaited (self, event, &hold));
  if (release.meaning != QUO_MEANS_DELIVERED)
    return;
  finding->until = quo_trace_time (self->trace, end);
  quo_finding_add_evidence (finding, end);
  quo_finding_describe (finding, finding->title, _ ("%s, and released it at %s"), finding->sentence,
                        quo_survey_time (self, finding->until));
}

static gboolean
crashes_between (QuoSurvey *self, guint node, guint32 first, guint32 end)
{
  quo_each_event (crash, self->trace, QUO_EVENT_CRASH, first, end)
    if (crash.node == node)
      return TRUE;
  return FALSE;
}

/* Reports the longest wait among the first messages or writes that were held back. A crash may have
 * discarded one, so that a later release is that of another copy. */
void
quo_survey_holds (QuoSurvey *self)
{
  guint32 event = 0, release = 0, n = 0;
  QuoTime longest = 0;
  QuoNote hold;

  quo_each_note (i, self->trace, QUO_MEANS_HELD_BACK, 0, &hold)
    {
      if (n++ == HOLDS_MAX || release == QUO_NO_EVENT)
        break;

      guint32 end = find_release (self, i, &hold);
      QuoTime wait
        = (end != QUO_NO_EVENT ? quo_trace_time (self->trace, end) : quo_run_end (self->run))
          - quo_trace_time (self->trace, i);

      if (wait <= longest || crashes_between (self, hold.node, i, end))
        continue;
      longest = wait;
      event = i;
      release = end;
    }
  if (longest > 0)
    add_hold (self, event, release);
}
