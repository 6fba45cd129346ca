/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds why a read missed a write. The causes of the read's response lead to the replica
 * that supplied the value. That replica preferred a higher timestamp, lost the written value,
 * received it too late or never, or applied it too late; or it is a cache that was not
 * invalidated in time. Anything else has no known cause.
 * A message counts only if its content names the write. The messages of an external program
 * are opaque, so only their causal order is reported.
 */

#include "run/blame.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "run/blame-timestamp.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

typedef struct
{
  QuoTrace *trace;
  guint32   call;     /* the write's */
  gint64    key;
  gint64    value;
  gint64    command;  /* the write as a log entry, or -1 */
  guint     node;     /* that answered the read */
  guint32   answer;   /* the step in which it did */
  guint32   reply;
  gboolean  is_unapplied; /* the node received the write before it answered, but had not applied it */
} Search;

/* Finds the read that missed a write, and that write. */
static gboolean
find_missed_write (const QuoOperations *o,
                   const QuoVerdict    *verdict,
                   QuoOperationKind     reader,
                   guint32             *ret_read,
                   guint32             *ret_write)
{
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW
        && o->kind[verdict->edges[i].from] == reader
        && o->return_event[verdict->edges[i].from] != QUO_NO_EVENT)
      {
        *ret_read = verdict->edges[i].from;
        *ret_write = verdict->edges[i].to;
        return TRUE;
      }

  return FALSE;
}

static gboolean
find_answer (Search  *self,
             guint32  back)
{
  guint32 event = quo_trace_cause (self->trace, back);

  if (event != QUO_NO_EVENT
      && quo_trace_kind (self->trace, event) == QUO_EVENT_FALLBACK)
    event = quo_trace_cause (self->trace, event);
  if (event == QUO_NO_EVENT
      || quo_trace_kind (self->trace, event) != QUO_EVENT_DELIVER)
    return FALSE;

  self->reply = quo_trace_cause (self->trace, event);
  self->node = quo_trace_node (self->trace, self->reply);
  self->answer = quo_trace_step (self->trace, self->reply);

  return TRUE;
}

/* Where the node lost the value that it had: replaced, removed or forgotten.
 * Returns: %QUO_NO_EVENT when it never had it, or has it still. */
static guint32
find_loss_of_value (const Search *self,
                    gboolean     *ret_has_value)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  int store = quo_declaration_find_use (declaration, QUO_USE_STORE);
  gboolean has_value = FALSE;
  guint32 lost = QUO_NO_EVENT;

  for (guint32 i = self->call; store >= 0 && i <= self->answer; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_node (self->trace, i) != self->node)
        continue;
      quo_trace_changes (self->trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        {
          gboolean had_value = has_value;

          if (change.field != (guint) store
              || ((change.kind == QUO_CHANGE_ROW || change.kind == QUO_CHANGE_REMOVE)
                  && change.key != self->key))
            continue;
          has_value = change.kind == QUO_CHANGE_ROW
                      && change.columns[0] == self->value;
          if (had_value && !has_value)
            lost = i;
        }
      if (has_value && (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_DISK_LOST)
          && declaration->fields[store].storage == QUO_STORAGE_VOLATILE)
        {
          has_value = FALSE;
          lost = i;
        }
    }

  *ret_has_value = has_value;

  return has_value ? QUO_NO_EVENT : lost;
}

/* Returns the value of the column @id, or @absent if there is no such column of names. */
static gint64
get_name (const QuoColumn *columns,
          const gint64    *values,
          guint            n,
          const char      *id,
          gint64           absent)
{
  for (guint i = 0; i < n; i++)
    if (columns[i].type == QUO_TYPE_NAME && g_str_equal (columns[i].id, id))
      return values[i];

  return absent;
}

static gboolean
names_write (const Search    *self,
             const QuoColumn *columns,
             const gint64    *values,
             guint            n)
{
  return (get_name (columns, values, n, "value", -1) == self->value
          && get_name (columns, values, n, "key", self->key) == self->key)
         || (self->command >= 0 && get_name (columns, values, n, "command", -1) == self->command);
}

static gboolean
stores_key (const Search *self,
            guint32       event)
{
  const QuoFieldSpec *fields = quo_trace_declaration (self->trace)->fields;
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (change.kind == QUO_CHANGE_ROW && fields[change.field].use == QUO_USE_STORE
        && change.key == self->key)
      return TRUE;

  return FALSE;
}

static gboolean
carries_write (const Search *self,
               guint32       send)
{
  const QuoMessageSpec *spec;
  QuoEvent message;

  quo_trace_read (self->trace, send, &message);
  spec = quo_declaration_message (quo_trace_declaration (self->trace), message.what);

  g_autofree gint64 *rows = quo_event_rows (&message);

  for (guint i = 0; i < message.n_rows; i++)
    if (names_write (self, spec->row, rows + i * message.row_width, message.row_width))
      return TRUE;

  /* The response to a read propagates the write only if its receiver stores the value. */
  return names_write (self, spec->fields, message.values, message.n_values)
         && (!spec->is_reply || stores_key (self, message.peer));
}

/* Returns the log entry that a leader made of the client's request, or -1. */
static gint64
find_command (const Search *self)
{
  const QuoFieldSpec *fields = quo_trace_declaration (self->trace)->fields;

  for (guint32 i = self->call; i < self->answer; i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_kind (self->trace, i) != QUO_EVENT_DELIVER
          || !carries_write (self, quo_trace_cause (self->trace, i)))
        continue;
      quo_trace_changes (self->trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if (change.kind == QUO_CHANGE_ROW && fields[change.field].use == QUO_USE_LOG)
          return get_name (fields[change.field].columns, change.columns, QUO_MAX_COLUMNS,
                           "command", -1);
    }

  return -1;
}

/* A coordinator, proxy or cache returns a value that another node sent to it. This moves
 * the search to that node, but not on to an earlier attempt, such as a redirect or a miss. */
static void
find_replica (Search  *self,
              guint32  read_call)
{
  gboolean is_found = FALSE;

  for (guint32 i = self->answer; i != QUO_NO_EVENT && i > read_call;
       i = quo_trace_cause (self->trace, i))
    {
      const QuoMessageSpec *spec;
      QuoEvent message;

      if (quo_trace_kind (self->trace, i) != QUO_EVENT_SEND)
        continue;
      quo_trace_read (self->trace, i, &message);
      spec = quo_declaration_message (quo_trace_declaration (self->trace), message.what);
      if (message.node >= quo_trace_n_nodes (self->trace) || (is_found && !spec->is_reply))
        return;
      if (spec->is_reply
          && get_name (spec->fields, message.values, message.n_values, "value", -1) >= 0
          && get_name (spec->fields, message.values, message.n_values, "key", self->key)
               == self->key)
        {
          is_found = TRUE;
          self->node = message.node;
          self->answer = quo_trace_step (self->trace, i);
        }
    }
}

/* Whether the node stores the key at any time. A proxy never does. */
static gboolean
is_replica (const Search *self)
{
  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    if (quo_trace_node (self->trace, i) == self->node && stores_key (self, i))
      return TRUE;

  return FALSE;
}

/* Whether the delivery @event puts the write into the node's log. */
static gboolean
is_logged (const Search *self,
           guint32       event)
{
  const QuoFieldSpec *fields = quo_trace_declaration (self->trace)->fields;
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (change.kind == QUO_CHANGE_ROW && fields[change.field].use == QUO_USE_LOG
        && names_write (self, fields[change.field].columns, change.columns, QUO_MAX_COLUMNS))
      return TRUE;

  return FALSE;
}

/* Whether the message @send would give the write to its receiver. A client's request does so only if
 * the receiver takes it, which a lost or redirected attempt does not show. */
static gboolean
passes_write_on (const Search *self,
                 guint32       send)
{
  guint32 end = quo_trace_peer (self->trace, send);
  gboolean is_request = quo_trace_node (self->trace, send) >= quo_trace_n_nodes (self->trace);

  return carries_write (self, send)
         && (!is_request || stores_key (self, end) || is_logged (self, end));
}

/* Considers the messages to the node that carry the write or, for a program, that causally
 * follow the write.
 * Returns: the first delivery if it precedes the answer, else the loss of a message that was
 *   sent before the answer, else the first delivery, else %QUO_NO_EVENT. */
static guint32
find_message (const Search *self)
{
  guint32 n = quo_trace_length (self->trace);
  guint n_nodes = quo_trace_n_nodes (self->trace);
  gboolean is_opaque = quo_trace_declaration (self->trace)->has_programs;
  g_autofree guint8 *follows = g_new0 (guint8, n - self->call);
  g_autofree gboolean *knows = g_new0 (gboolean, n_nodes + 1);
  guint32 lost = QUO_NO_EVENT;
  guint32 delivered = QUO_NO_EVENT;

  follows[0] = TRUE;
  for (guint32 i = self->call + 1; i < n && i < delivered; i++)
    {
      guint32 cause = quo_trace_cause (self->trace, i);
      guint node = quo_trace_node (self->trace, i);
      guint32 peer;

      follows[i - self->call] = cause != QUO_NO_EVENT && cause >= self->call
                                && follows[cause - self->call];
      /* Only nodes pass the write on. A client's next operation does not. */
      if (node < n_nodes && quo_trace_kind (self->trace, i) != QUO_EVENT_LOSE)
        {
          follows[i - self->call] |= knows[node];
          knows[node] = follows[i - self->call];
        }
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_SEND)
        continue;
      peer = quo_trace_peer (self->trace, i);
      if (peer == QUO_NO_EVENT || quo_trace_node (self->trace, peer) != self->node
          || !(is_opaque ? follows[i - self->call] : passes_write_on (self, i)))
        continue;
      if (quo_trace_kind (self->trace, peer) != QUO_EVENT_LOSE)
        delivered = MIN (delivered, peer);
      else if (lost == QUO_NO_EVENT && i < self->answer)
        lost = peer;
    }

  return delivered <= self->answer || lost == QUO_NO_EVENT ? delivered : lost;
}

/* The last time before the answer that the node was down. */
static guint32
find_crash (const Search *self)
{
  for (guint32 i = self->answer; i > self->call; i--)
    if (quo_trace_node (self->trace, i) == self->node
        && (quo_trace_kind (self->trace, i) == QUO_EVENT_CRASH
            || quo_trace_kind (self->trace, i) == QUO_EVENT_DISK_LOST))
      return i;

  return QUO_NO_EVENT;
}

/* Whether the node stores the written value at some time after its answer. */
static gboolean
is_applied_later (const Search *self)
{
  Search rest = *self;
  gboolean has_value;

  rest.call = self->answer + 1;
  rest.answer = quo_trace_length (self->trace) - 1;

  return find_loss_of_value (&rest, &has_value) != QUO_NO_EVENT || has_value;
}

/* Returns @delivery, unless an earlier one made the node store the value, as in a read repair. */
static guint32
find_arrival (const Search *self,
              guint32       delivery)
{
  Search one = *self;

  for (one.call = self->answer + 1; one.call < delivery; one.call++)
    {
      guint32 step = quo_trace_step (self->trace, one.call);
      gboolean has_value;

      one.answer = one.call;
      find_loss_of_value (&one, &has_value);
      if (has_value)
        return step > self->answer && quo_trace_kind (self->trace, step) == QUO_EVENT_DELIVER
               ? step : QUO_NO_EVENT;
    }

  return delivery;
}

/* Why the node did not have the written value when it answered. */
static guint32
find_reason (Search   *self,
             gboolean  is_register)
{
  gboolean is_opaque = quo_trace_declaration (self->trace)->has_programs;
  gboolean has_value;
  guint32 event = find_loss_of_value (self, &has_value);
  guint32 crash = find_crash (self);

  if (has_value || event != QUO_NO_EVENT)
    return event;
  event = find_message (self);
  if (event == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  if (quo_trace_kind (self->trace, event) == QUO_EVENT_LOSE)
    return event;
  if (!is_opaque && !is_replica (self) && !is_logged (self, event))
    return QUO_NO_EVENT;
  if (event > self->answer)
    return find_arrival (self, event);
  if (crash != QUO_NO_EVENT && crash > event)
    return crash;

  /* Only the store of a register shows whether the write was applied. */
  self->is_unapplied = is_register && !is_opaque && (is_applied_later (self) || is_logged (self, event));

  return self->is_unapplied ? event : QUO_NO_EVENT;
}

/* Whether another operation wrote the same value before @event. Its messages look the same. */
static gboolean
is_ambiguous (const QuoOperations *o,
              guint32              write,
              guint32              event)
{
  for (guint32 i = 0; i < o->n; i++)
    if (i != write && o->kind[i] != QUO_OPERATION_READ && o->key[i] == o->key[write]
        && o->argument[i] == o->argument[write] && o->call_event[i] < event)
      return TRUE;

  return FALSE;
}

/* Goes back to the node from which a forwarded answer came. */
static gboolean
go_back (Search *self)
{
  guint32 message;

  if (quo_trace_kind (self->trace, self->answer) != QUO_EVENT_DELIVER)
    return FALSE;
  message = quo_trace_cause (self->trace, self->answer);
  if (quo_trace_node (self->trace, message) >= quo_trace_n_nodes (self->trace))
    return FALSE;
  self->node = quo_trace_node (self->trace, message);
  self->answer = quo_trace_step (self->trace, message);

  return self->answer > self->call;
}

/* Returns the digits with which two different times look different: at least the usual four. */
static guint
count_distinguishing_digits (QuoTime one,
                             QuoTime other)
{
  guint n = 4;

  for (; one != other && n < 9; n++)
    {
      g_autofree char *first = quo_time_format_short (one, n);
      g_autofree char *second = quo_time_format_short (other, n);

      if (!g_str_equal (first, second))
        break;
    }

  return n;
}

static char *
tell (const Search *self,
      guint32       event)
{
  char buffer[32];
  const char *node = quo_trace_label (self->trace, self->node, buffer);
  QuoTime answer = quo_trace_time (self->trace, self->answer);
  guint n_digits = count_distinguishing_digits (answer, quo_trace_time (self->trace, event));
  g_autofree char *answered = quo_time_format_short (answer, n_digits);
  g_autofree char *then = quo_time_format_short (quo_trace_time (self->trace, event), n_digits);
  gboolean is_opaque = quo_trace_declaration (self->trace)->has_programs;
  QuoEvent loss;

  switch (quo_trace_kind (self->trace, event))
    {
    case QUO_EVENT_LOSE:
      quo_trace_read (self->trace, event, &loss);
      return g_strdup_printf (
        is_opaque ? _("%s responded at %s; a message that could have carried the write to that "
                      "node was lost at %s (%s)")
                  : _("%s responded at %s; the message carrying the write to that node was lost "
                      "at %s (%s)"),
        node, answered, then, quo_describe_loss (self->trace, &loss));
    case QUO_EVENT_CRASH:
    case QUO_EVENT_DISK_LOST:
      for (guint32 i = event; i < self->answer; i++)
        if (quo_trace_kind (self->trace, i) == QUO_EVENT_DISK_LOST
            && quo_trace_node (self->trace, i) == self->node)
          {
            g_autofree char *lost = quo_time_format_short (quo_trace_time (self->trace, i), 4);

            return g_strdup_printf (_("%s responded at %s, after losing its disk at %s"), node,
                                    answered, lost);
          }
      return g_strdup_printf (_("%s responded at %s, after crashing at %s"), node,
                              answered, then);
    case QUO_EVENT_DELIVER:
      if (event > self->answer)
        return g_strdup_printf (
          is_opaque ? _("%s responded at %s; the first message that could have carried the write "
                        "reached that node at %s")
                    : _("%s responded at %s and received the write at %s"),
          node, answered, then);
      if (self->is_unapplied)
        return g_strdup_printf (
          _("%s responded at %s; it had received the write at %s but had not applied it"),
          node, answered, then);
      G_GNUC_FALLTHROUGH;
    default:
      return g_strdup_printf (
        _("%s responded at %s, after discarding the written value at %s"), node,
        answered, then);
    }
}

/* Returns how @write failed to reach the node's store in time, or NULL. */
static char *
explain_delivery (Search              *self,
                  const QuoOperations *o,
                  guint32              write,
                  guint32             *ret_event)
{
  gboolean is_opaque = quo_trace_declaration (self->trace)->has_programs;

  /* In a message, a deletion looks the same as a key that was never written. */
  if (!is_opaque && self->value == 0)
    return NULL;
  do
    *ret_event = find_reason (self, o->kind[write] == QUO_OPERATION_WRITE
                                      || o->kind[write] == QUO_OPERATION_CAS);
  while (*ret_event == QUO_NO_EVENT && is_opaque && go_back (self));
  if (*ret_event == QUO_NO_EVENT || (!is_opaque && is_ambiguous (o, write, *ret_event)))
    return NULL;

  return tell (self, *ret_event);
}

/* Returns the first message about the key that was sent to the node after the write began and
 * before the answer, other than a response. */
static guint32
find_notice (const Search *self)
{
  quo_each_event (message, self->trace, QUO_EVENT_SEND, self->call, self->answer)
    {
      const QuoMessageSpec *spec
        = quo_declaration_message (quo_trace_declaration (self->trace), message.what);

      if (!spec->is_reply && message.node < quo_trace_n_nodes (self->trace)
          && message.to == self->node
          && get_name (spec->fields, message.values, message.n_values, "key", -1) == self->key)
        return message.index;
    }

  return QUO_NO_EVENT;
}

/* Returns the last command that evicted the key from the node while @fill was under way. */
static guint32
find_eviction (const Search *self,
               guint32       fill)
{
  for (guint32 i = fill; i-- > MAX (self->call, quo_trace_cause (self->trace, fill));)
    {
      QuoEvent command;

      quo_trace_read (self->trace, i, &command);
      if (command.kind == QUO_EVENT_COMMAND && command.node == self->node
          && g_str_equal (quo_trace_declaration (self->trace)->commands[command.what].id, "evict")
          && (command.values[0] == 0 || command.values[0] == self->key))
        return i;
    }

  return QUO_NO_EVENT;
}

static char *
explain_eviction (const Search *self,
                  guint32       fill,
                  guint32       eviction)
{
  g_autofree char *filled = quo_time_format_short (quo_trace_time (self->trace, fill), 4);
  g_autofree char *evicted = quo_time_format_short (quo_trace_time (self->trace, eviction), 4);
  char buffer[32];

  return g_strdup_printf (_("%s cached an old value at %s, which was in flight during the eviction "
                            "at %s"),
                          quo_trace_label (self->trace, self->node, buffer), filled, evicted);
}

/* Whether the response that @fill delivers has no value. */
static gboolean
is_negative (const Search *self,
             guint32       fill)
{
  const QuoMessageSpec *spec;
  QuoEvent response;

  quo_trace_read (self->trace, quo_trace_cause (self->trace, fill), &response);
  spec = quo_declaration_message (quo_trace_declaration (self->trace), response.what);

  return spec->is_reply && get_name (spec->fields, response.values, response.n_values, "value", 0) == 0;
}

/* Explains a hit on an entry that a cache had received from another node. Returns NULL if the
 * written value itself reached the cache or was lost, or if the trace shows no cause. */
static char *
explain_cache (const Search *self,
               QuoRun       *run,
               guint32      *ret_event)
{
  guint32 fill = self->answer;
  guint32 sent, notice, eviction;
  const QuoSimConfig *config;
  char buffer[32];

  if (quo_run_scenario (run) == NULL
      || !quo_declaration_is_about (quo_trace_declaration (self->trace), QUO_ABOUT_CACHES))
    return NULL;
  while (fill > 0 && (quo_trace_node (self->trace, fill) != self->node || !stores_key (self, fill)
                      || quo_trace_kind (self->trace, fill) != QUO_EVENT_DELIVER))
    fill--;
  if (fill == 0 || quo_trace_node (self->trace, quo_trace_cause (self->trace, fill))
                     >= quo_trace_n_nodes (self->trace))
    return NULL;
  config = quo_sim_get_config (quo_run_sim (run));
  sent = find_notice (self);
  notice = sent != QUO_NO_EVENT ? quo_trace_peer (self->trace, sent) : QUO_NO_EVENT;
  if (notice != QUO_NO_EVENT && self->value != 0 && carries_write (self, sent))
    return NULL;
  *ret_event = notice != QUO_NO_EVENT ? notice : sent != QUO_NO_EVENT ? sent : fill;
  eviction = sent == QUO_NO_EVENT ? find_eviction (self, fill) : QUO_NO_EVENT;
  if (eviction != QUO_NO_EVENT)
    return explain_eviction (self, fill, eviction);

  g_autofree char *filled = quo_time_format_short (quo_trace_time (self->trace, fill), 4);
  g_autofree char *then = quo_time_format_short (quo_trace_time (self->trace, *ret_event), 4);
  gboolean is_lost = quo_trace_kind (self->trace, *ret_event) == QUO_EVENT_LOSE;
  const char *format
    = sent == QUO_NO_EVENT
        ? _("%s served the entry that it had cached at %s; no update or invalidation had been "
            "sent to it")
      : notice == QUO_NO_EVENT
        ? _("%s served the entry that it had cached at %s; the update or invalidation sent at %s "
            "was still in flight")
      : is_lost ? _("%s served the entry that it had cached at %s; the update or invalidation was "
                    "lost at %s")
      : notice > self->answer
        ? _("%s served the entry that it had cached at %s; the update or invalidation arrived at %s")
      : notice < fill
        ? _("%s cached an old value at %s, after the update or invalidation had arrived at %s")
        : NULL;

  if (format == NULL)
    return NULL;

  g_autofree char *cause = g_strdup_printf (
    format, quo_trace_label (self->trace, self->node, buffer), filled, then);

  if (is_negative (self, fill))
    return quo_join_sentences (cause, _("The entry records a missing key, and lasts for the "
                                        "“negative-time-to-live”"));
  if (sent == QUO_NO_EVENT && quo_condition_holds (config, "time-to-live=0s writers=origin"))
    return quo_join_sentences (cause, _("A “time-to-live” of 0 disables expiry"));

  return g_steal_pointer (&cause);
}

/* A write that would lose on its timestamp is not helped by arriving in time. */
static char *
explain (Search  *self,
         QuoRun  *run,
         guint32  write,
         guint32  read,
         guint32 *ret_event)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint32 arrival = self->value != 0 ? find_message (self) : QUO_NO_EVENT;
  gboolean is_delivered = arrival <= self->answer && !is_ambiguous (o, write, arrival)
                          && quo_trace_kind (self->trace, arrival) == QUO_EVENT_DELIVER;
  gboolean has_arrived = is_delivered;
  g_autofree char *timestamp = quo_blame_timestamp (run, write, read, self->node, self->answer,
                                                    &has_arrived, ret_event);
  g_autofree char *delivery = NULL;

  if (timestamp != NULL && has_arrived)
    {
      *ret_event = is_delivered ? arrival : *ret_event;
      return g_steal_pointer (&timestamp);
    }
  delivery = explain_delivery (self, o, write, &arrival);
  if (delivery == NULL)
    return g_steal_pointer (&timestamp);
  *ret_event = arrival;

  return quo_join_sentences (delivery, timestamp);
}

static void
light (QuoBlame *self,
       guint32   event)
{
  if (event != QUO_NO_EVENT)
    g_array_append_val (self->events, event);
}

/* Takes @sentence. */
static QuoBlame *
blame_new (char    *sentence,
           guint32  event)
{
  QuoBlame *self = g_new0 (QuoBlame, 1);

  self->events = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->sentence = sentence;
  light (self, event);

  return self;
}

/**
 * quo_run_blame:
 * @self: a run
 * @verdict: a violation of its history, with its edges
 *
 * Returns: (transfer full) (nullable): the message, crash or change of state because of
 *   which a read missed a write; NULL when the violation is of another kind, or nothing
 *   of that sort is found
 */
QuoBlame *
quo_run_blame (QuoRun           *self,
               const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (self));
  Search search = { .trace = quo_run_trace (self), .command = -1 };
  guint32 event;
  QuoOperationKind reader = QUO_OPERATION_READ;
  guint32 read;
  guint32 write;
  gboolean is_opaque;
  char *sentence;
  QuoBlame *blame;

  if (search.trace == NULL)
    return NULL;
  is_opaque = quo_trace_declaration (search.trace)->has_programs;

  /* A built-in protocol may miss a write by its isolation level, with no message to
   * blame. Of a program nothing but its messages is known. */
  if (is_opaque && quo_model_spec (verdict->model)->scope == QUO_SCOPE_TRANSACTIONS)
    reader = QUO_OPERATION_TRANSACTION;
  if (!find_missed_write (o, verdict, reader, &read, &write)
      || !find_answer (&search, o->return_event[read]))
    return NULL;

  search.call = o->call_event[write];
  search.key = o->key[write];
  search.value = o->argument[write];
  if (!is_opaque)
    {
      find_replica (&search, o->call_event[read]);
      search.command = find_command (&search);
    }
  if (search.call >= search.answer)
    return NULL;
  sentence = explain_cache (&search, self, &event);
  if (sentence == NULL)
    sentence = explain (&search, self, write, read, &event);
  if (sentence == NULL)
    return NULL;

  blame = blame_new (sentence, event);
  if (quo_trace_kind (search.trace, event) == QUO_EVENT_LOSE
      || quo_trace_kind (search.trace, event) == QUO_EVENT_DELIVER)
    light (blame, quo_trace_cause (search.trace, event));
  light (blame, search.answer);
  light (blame, search.reply);
  light (blame, o->return_event[read]);
  light (blame, search.call);

  return blame;
}

/* Finds a message between nodes that the write triggered and that was lost before the answer,
 * preferably one to the node that answered. A loss explains nothing if another such message
 * reached that node. */
static guint32
find_lost (const Search *self)
{
  g_autofree guint8 *follows = g_new0 (guint8, self->answer - self->call);
  guint n_nodes = quo_trace_n_nodes (self->trace);
  guint32 here = QUO_NO_EVENT;
  guint32 elsewhere = QUO_NO_EVENT;

  follows[0] = TRUE;
  for (guint32 i = self->call + 1; i < self->answer; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      guint32 cause = quo_trace_cause (self->trace, i);
      guint node = quo_trace_node (self->trace, i);

      if (cause == QUO_NO_EVENT || cause < self->call || !follows[cause - self->call])
        continue;
      follows[i - self->call] = node < n_nodes || cause == self->call;
      if (kind == QUO_EVENT_DELIVER && node == self->node)
        return QUO_NO_EVENT;
      if (kind != QUO_EVENT_LOSE || node >= n_nodes
          || quo_trace_node (self->trace, cause) >= n_nodes)
        continue;
      if (node == self->node)
        here = MIN (here, i);
      elsewhere = MIN (elsewhere, i);
    }

  return here != QUO_NO_EVENT ? here : elsewhere;
}

static char *
tell_lost (QuoTrace *trace,
           guint32   event)
{
  g_autofree char *time = quo_time_format_short (quo_trace_time (trace, event), 4);
  g_autoptr (GString) what = g_string_new (NULL);
  QuoEvent loss;

  quo_trace_read (trace, event, &loss);
  quo_describe_event (trace, &loss, what);

  /* Translators: a time, then a message with its sender, its receiver and its fate. */
  return g_strdup_printf (_("A message triggered by the write was lost at %s (%s)"), time,
                          what->str);
}

/**
 * quo_run_blame_violation:
 * @self: a run
 * @violation: one of its violations
 *
 * Returns: (transfer full) (nullable): the timestamp, lost message or crash that kept a write
 *   from a wrong answer; %NULL for other violations, and if nothing was lost
 */
QuoBlame *
quo_run_blame_violation (QuoRun             *self,
                         const QuoViolation *violation)
{
  Search search = { .trace = quo_run_trace (self), .call = violation->missed };
  guint32 event = quo_trace_step (search.trace, violation->event);
  char *discarded = quo_blame_discarded_write (self, event);
  guint32 crash;
  QuoBlame *blame;

  if (discarded != NULL)
    return blame_new (discarded, event);
  if (search.call == QUO_NO_EVENT || !find_answer (&search, violation->event)
      || search.call >= search.answer)
    return NULL;
  crash = find_crash (&search);
  event = find_message (&search);
  /* A crash can lose only a write that had arrived. */
  event = crash != QUO_NO_EVENT && event < crash
              && quo_trace_kind (search.trace, event) == QUO_EVENT_DELIVER
            ? crash : find_lost (&search);
  if (event == QUO_NO_EVENT)
    return NULL;

  blame = blame_new (event == crash ? tell (&search, event) : tell_lost (search.trace, event),
                     event);
  light (blame, search.reply);
  light (blame, search.call);

  return blame;
}

/**
 * quo_blame_free:
 * @self: (transfer full): who is to blame
 */
void
quo_blame_free (QuoBlame *self)
{
  g_return_if_fail (self != NULL);

  g_array_unref (self->events);
  g_free (self->sentence);
  g_free (self);
}
