/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Collects the polls, faults and writes of a recorded run. */

#include "monitor/polls-private.h"

#include "base/each.h"
#include "contract/parts.h"

#include <string.h>

/* What the polls of a node have shown so far. */
typedef struct
{
  gint64 role;
  gint64 epoch;
  gboolean was_backup; /* in the last role that it reported */
  QuoTime repeated_at; /* the time of its last sample, or -1 if that sample showed a change */
  guint n_outages;     /* that its states account for */
  QuoPolledValue *values[QUO_POLLED_KEYS_MAX];
} Latest;

typedef struct
{
  QuoPolls *polls;
  const QuoDeclaration *declaration;
  Latest *latest; /* by node */
  gint64 newest_epoch;
} Reader;

static gboolean
is_poll (const QuoNoteSpec *note)
{
  return g_strcmp0 (note->fields[0].id, "asked") == 0;
}

static void
free_value (gpointer data)
{
  g_ptr_array_unref (((QuoPolledValue *) data)->writes);
  g_free (data);
}

static void
clear_state (gpointer data)
{
  g_free (((QuoPolledState *) data)->values);
}

static QuoPolledValue *
find_value (QuoPolls *self, guint32 key_name, guint32 name)
{
  guint key = 0;

  while (key < self->n_keys && self->keys[key] != key_name)
    key++;
  g_assert (key < QUO_POLLED_KEYS_MAX);
  self->keys[key] = key_name;
  self->n_keys = MAX (self->n_keys, key + 1);

  QuoPolledValue *value = quo_map_ensure (&self->values, quo_map_pair (key, name), sizeof *value);

  if (value->writes == NULL)
    *value = (QuoPolledValue){ key, name, g_ptr_array_new (), .on_primary = -1 };

  return value;
}

/* Returns how many of @writes, which are ordered by invocation, were invoked by @time. */
guint
quo_polled_count_invoked (const GPtrArray *writes, QuoTime time)
{
  guint low = 0, high = writes->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (((const QuoPolledWrite *) writes->pdata[middle])->invoked <= time)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/* In @state, a node lacks every write to @key that was invoked after the result. That is -1 for a
 * key that was never written, and QUO_TIME_NEVER if nothing can be concluded. A value may be written
 * again between two polls, so every write of it until the next state counts. */
QuoTime
quo_polled_state_settled (const QuoPolledState *state, guint key)
{
  const QuoPolledValue *value = state->values[key];
  guint n = quo_polled_count_invoked (value->writes, MAX (state->over, state->held.from));

  if (n > 0)
    return ((const QuoPolledWrite *) value->writes->pdata[n - 1])->settled;

  return value->name == 0 ? -1 : QUO_TIME_NEVER;
}

static void
add_write (QuoPolls *self, const QuoPolledWrite *template, guint32 key, guint32 name)
{
  QuoPolledValue *value = find_value (self, key, name);
  QuoPolledWrite *write = g_memdup2 (template, sizeof *template);

  write->value = value;
  g_ptr_array_add (self->writes, write);
  g_ptr_array_add (value->writes, write);
}

/* Only the last write of a transaction to each key can become visible. */
static void
add_transaction (QuoPolls *self, const QuoPolledWrite *template, guint32 text)
{
  QuoNames *names = quo_trace_names (self->trace);
  g_autoptr (GPtrArray) parts = quo_parts_parse (quo_names_get (names, text));
  g_auto (QuoMap) written = { 0 };

  for (guint i = parts != NULL ? parts->len : 0; i-- > 0;)
    {
      const QuoPart *part = parts->pdata[i];
      guint32 key = quo_names_intern (names, part->key);

      if (!part->is_write || quo_map_contains (&written, key))
        continue;
      quo_map_set (&written, key, TRUE);
      add_write (self, template, key, quo_names_intern (names, part->value));
    }
}

static void
read_request (QuoPolls *self, const QuoEvent *request)
{
  QuoEvent call, end = { .what = QUO_STATUS_UNKNOWN };
  guint n_before = self->writes->len;

  quo_trace_read (self->trace, request->cause, &call);
  if (call.peer != QUO_NO_EVENT)
    quo_trace_read (self->trace, call.peer, &end);
  if (end.what == QUO_STATUS_FAILED)
    return;

  QuoTime acknowledged = end.what == QUO_STATUS_OK ? end.time : QUO_TIME_NEVER;
  QuoPolledWrite write = { .client = call.node,
                           .node = request->to,
                           .invoked = call.time,
                           .acknowledged = acknowledged,
                           .since = acknowledged,
                           .discarded = QUO_TIME_NEVER,
                           .vanished = QUO_TIME_NEVER };

  if (call.what == QUO_OP_WRITE)
    add_write (self, &write, (guint32) call.values[1], (guint32) call.values[2]);
  else if (call.what == QUO_OP_TRANSACTION)
    add_transaction (self, &write, (guint32) call.values[2]);

  QuoServed served = { { call.time, end.time }, self->writes->len > n_before };

  if (end.what == QUO_STATUS_OK)
    g_array_append_val (self->nodes[request->to].served, served);
}

/* Finds the writes and all keys, so that every state can have a value for each key. */
static void
read_keys_and_writes (QuoPolls *self)
{
  int store = quo_declaration_find_use (quo_trace_declaration (self->trace), QUO_USE_STORE);

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      QuoChangeReader changes;
      QuoChange change;
      QuoEvent event;

      quo_trace_read (self->trace, i, &event);
      if (event.kind == QUO_EVENT_SEND && event.what == QUO_MESSAGE_REQUEST)
        read_request (self, &event);
      quo_trace_changes (self->trace, i, &changes);
      while (quo_change_reader_next (&changes, &change))
        if ((int) change.field == store)
          find_value (self, (guint32) change.key, 0);
    }
}

/* A sighting dates a write only if no other write of the value can explain it. */
static void
set_value (QuoPolls *self, Latest *latest, const QuoChange *change, QuoTime now)
{
  QuoPolledValue *value
    = find_value (self, (guint32) change->key,
                  change->kind == QUO_CHANGE_ROW ? (guint32) change->columns[0] : 0);
  QuoPolledValue *old = latest->values[value->key];

  latest->values[value->key] = value;
  if (value->name == 0 || quo_polled_count_invoked (value->writes, now) != 1)
    return;

  QuoPolledWrite *write = value->writes->pdata[0];

  write->since = MIN (write->since, now);
  if (old->next == NULL && old->writes->len == 1 && value->writes->len == 1
      && ((const QuoPolledWrite *) old->writes->pdata[0])->since < write->since)
    old->next = value;
}

static void
apply_changes (Reader *self, const QuoEvent *event)
{
  Latest *latest = &self->latest[event->node];
  QuoChangeReader changes;
  QuoChange change;

  quo_trace_changes (self->polls->trace, event->index, &changes);
  while (quo_change_reader_next (&changes, &change))
    {
      QuoUse use = self->declaration->fields[change.field].use;

      if (use == QUO_USE_ROLE)
        latest->role = change.value;
      else if (use == QUO_USE_EPOCH)
        latest->epoch = change.value;
      else if (use == QUO_USE_STORE)
        set_value (self->polls, latest, &change, event->time);
    }
}

/* Epochs decide which primary is the newest. Among equal epochs, a promoted backup is newer than a
 * node that has merely come back. */
static void
watch_tenure (Reader *self, guint node)
{
  QuoPolls *polls = self->polls;
  Latest *latest = &self->latest[node];
  guint index = polls->nodes[node].states->len - 1;
  const QuoPolledState *state = QUO_POLLED_STATE (polls, node, index);

  if (state->is_primary
      && (polls->tenures->len == 0 || state->epoch > self->newest_epoch
          || (state->epoch == self->newest_epoch && latest->was_backup)))
    {
      QuoTenure tenure = { node, index, index > 0 ? state[-1].held.to : 0 };

      self->newest_epoch = state->epoch;
      g_array_append_val (polls->tenures, tenure);
    }
  if (latest->role != 0)
    latest->was_backup = !state->is_primary;
}

static QuoPolledState *
last_state (const QuoPolledNode *node)
{
  guint n = node->states->len;

  return n > 0 ? &g_array_index (node->states, QuoPolledState, n - 1) : NULL;
}

static void
add_state (const QuoPolls *self, QuoPolledNode *node, QuoPolledState state)
{
  if (node->states->len > 0)
    last_state (node)->over = state.asked;
  state.over = QUO_TIME_NEVER;
  state.values = g_memdup2 (state.values, self->n_keys * sizeof (QuoPolledValue *));
  g_array_append_val (node->states, state);
}

/* A poll that is in flight when its node is paused waits for the node, so no sample reports the
 * outage. This adds the missing silence. The last state was @confirmed at that time. */
static void
add_silence (const QuoPolls *self, QuoPolledNode *node, const QuoSpell *outage, QuoTime confirmed)
{
  QuoPolledState *last = last_state (node);

  if (last == NULL || !last->is_answered)
    return;

  QuoPolledState again = *last;
  QuoTime from = MAX (outage->from, last->held.from);

  last->held.to = MAX (last->held.to, MIN (confirmed, outage->from));
  add_state (self, node,
             (QuoPolledState){ .asked = from,
                               .held = { from, outage->to },
                               .epoch = last->epoch,
                               .values = last->values });
  again.asked = again.held.from = again.held.to = outage->to;
  if (confirmed >= outage->to)
    add_state (self, node, again);
}

static gboolean
is_same_state (const QuoPolls *self, const QuoPolledState *a, const QuoPolledState *b)
{
  return a != NULL && a->is_answered == b->is_answered && a->epoch == b->epoch
         && a->is_primary == b->is_primary
         && (self->n_keys == 0
             || memcmp (a->values, b->values, self->n_keys * sizeof (QuoPolledValue *)) == 0);
}

static void
read_poll (Reader *self, const QuoEvent *event)
{
  QuoPolledNode *node = &self->polls->nodes[event->node];
  Latest *latest = &self->latest[event->node];

  apply_changes (self, event);

  QuoPolledState state = {
    .asked = event->values[0],
    .epoch = latest->epoch,
    .is_answered = !g_str_equal (self->declaration->notes[event->what].id, "no-answer"),
    .is_primary = self->declaration->roles[latest->role].is_leading,
    .values = latest->values,
  };
  gboolean is_repeated = is_same_state (self->polls, last_state (node), &state);
  QuoTime confirmed = is_repeated ? state.asked : event->values[1];

  latest->repeated_at = is_repeated ? event->time : -1;
  for (; latest->n_outages < node->outages->len; latest->n_outages++)
    {
      const QuoSpell *outage = &g_array_index (node->outages, QuoSpell, latest->n_outages);

      if (outage->to > event->time)
        break;
      add_silence (self->polls, node, outage, confirmed);
      state.asked = MAX (state.asked, outage->to);
    }
  state.held = (QuoPolledInterval){ event->time, state.asked };

  QuoPolledState *last = last_state (node);
  gboolean is_same = is_same_state (self->polls, last, &state);

  if (last != NULL)
    last->held.to = MAX (last->held.to, is_same ? state.asked : confirmed);
  if (!is_same)
    add_state (self->polls, node, state);
  watch_tenure (self, event->node);
}

static void
read_fault (Reader *self, const QuoEvent *event)
{
  QuoPolledNode *node = &self->polls->nodes[event->node];
  gboolean leaves = event->kind == QUO_EVENT_CRASH || event->kind == QUO_EVENT_PAUSE;
  QuoSpell outage = { event->time, QUO_TIME_NEVER };

  if (event->kind == QUO_EVENT_CRASH)
    self->latest[event->node].role = 0;
  if (leaves && !node->is_down)
    g_array_append_val (node->outages, outage);
  else if (!leaves && node->is_down)
    g_array_index (node->outages, QuoSpell, node->outages->len - 1).to = event->time;
  node->is_down = leaves;
}

/* Marks the final state, which a sample at the end repeats, and joins equal roles. */
static void
finish_node (QuoPolledNode *node, gboolean is_polled_to_end)
{
  QuoPolledState *states = (QuoPolledState *) node->states->data;
  guint n = node->states->len;

  if (n == 0)
    return;
  states[n - 1].is_final = states[n - 1].is_answered && is_polled_to_end && !node->is_down;
  for (guint i = 0; i < n; i++)
    states[i].role_held.from = i > 0 && states[i - 1].is_primary == states[i].is_primary
                                 ? states[i - 1].role_held.from
                                 : states[i].held.from;
  for (guint i = n; i-- > 0;)
    states[i].role_held.to = i + 1 < n && states[i + 1].is_primary == states[i].is_primary
                               ? states[i + 1].role_held.to
                               : states[i].held.to;
}

static void
read_nodes (QuoPolls *self)
{
  g_autofree Latest *latest = g_new0 (Latest, self->n_nodes);
  Reader reader = { self, quo_trace_declaration (self->trace), latest };
  QuoTime last_action = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    for (guint key = 0; key < self->n_keys; key++)
      latest[node].values[key] = find_value (self, self->keys[key], 0);
  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      QuoEvent event;

      quo_trace_read (self->trace, i, &event);
      if (event.kind != QUO_EVENT_NOTE)
        last_action = event.time;
      if (event.node >= self->n_nodes)
        continue;
      if (event.kind == QUO_EVENT_NOTE && is_poll (&reader.declaration->notes[event.what]))
        read_poll (&reader, &event);
      else if (event.kind >= QUO_EVENT_CRASH && event.kind <= QUO_EVENT_RESUME)
        read_fault (&reader, &event);
    }
  for (guint node = 0; node < self->n_nodes; node++)
    finish_node (&self->nodes[node], latest[node].repeated_at >= last_action);
}

static void
settle_values (QuoPolls *self)
{
  quo_each_pointer (const QuoPolledWrite, first, self->writes)
    if (first == first->value->writes->pdata[0])
      {
        QuoTime settled = 0;

        quo_each_pointer (QuoPolledWrite, write, first->value->writes)
          write->settled = settled = MAX (settled, write->since);
      }
}

/* Returns NULL unless the nodes of @trace were polled. */
QuoPolls *
quo_polls_new (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  if (declaration->notes == NULL || !is_poll (&declaration->notes[0]))
    return NULL;

  QuoPolls *self = g_new0 (QuoPolls, 1);

  self->trace = trace;
  self->can_discard = declaration->replicas[0].log_epoch != NULL;
  self->n_nodes = quo_trace_n_nodes (trace);
  self->nodes = g_new0 (QuoPolledNode, self->n_nodes);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      self->nodes[i].states = g_array_new (FALSE, FALSE, sizeof (QuoPolledState));
      self->nodes[i].outages = g_array_new (FALSE, FALSE, sizeof (QuoSpell));
      self->nodes[i].served = g_array_new (FALSE, FALSE, sizeof (QuoServed));
      g_array_set_clear_func (self->nodes[i].states, clear_state);
    }
  self->writes = g_ptr_array_new_with_free_func (g_free);
  self->tenures = g_array_new (FALSE, FALSE, sizeof (QuoTenure));
  self->overlaps = g_array_new (FALSE, FALSE, sizeof (QuoLeaderOverlap));
  read_keys_and_writes (self);
  read_nodes (self);
  settle_values (self);

  return self;
}

void
quo_polls_free (QuoPolls *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_array_unref (self->nodes[i].states);
      g_array_unref (self->nodes[i].outages);
      g_array_unref (self->nodes[i].served);
    }
  g_free (self->nodes);
  quo_map_clear_full (&self->values, free_value);
  g_ptr_array_unref (self->writes);
  g_array_unref (self->tenures);
  g_array_unref (self->overlaps);
  g_free (self);
}
