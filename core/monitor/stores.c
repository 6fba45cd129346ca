/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "monitor/stores.h"

#include "base/each.h"
#include "contract/machines.h"
#include "contract/meaning.h"
#include "monitor/monitor-private.h"
#include "sim/pending-events.h"
#include "trace/flights.h"

/**
 * quo_monitor_is_divergent:
 * @self: a monitor
 * @key: a key
 *
 * Returns: whether live replicas store different values for it
 */
gboolean
quo_monitor_is_divergent (QuoMonitor *self, gint64 key)
{
  const QuoStoredKey *stored = quo_map_lookup (&self->contents.by_name, key);

  return stored != NULL && stored->n_values > 1;
}

/**
 * quo_monitor_stored_value:
 * @self: a monitor
 * @node: index of a node
 * @key: a key that some node has stored
 * @ret_value: (out): the node's value; 0: none
 *
 * Returns: whether the node is live and responsible for the key
 */
gboolean
quo_monitor_stored_value (QuoMonitor *self, guint node, gint64 key, gint64 *ret_value)
{
  const QuoStoredKey *stored = quo_map_lookup (&self->contents.by_name, key);

  if (stored == NULL || self->contents.is_absent[node])
    return FALSE;
  *ret_value = stored->copies[node].value;

  return stored->copies[node].is_assigned || stored->copies[node].has_row;
}

/**
 * quo_monitor_is_absent:
 *
 * Returns: whether @node is down, paused or not a member, so that its copies are not compared
 */
gboolean
quo_monitor_is_absent (QuoMonitor *self, guint node)
{
  return self->contents.is_absent[node];
}

/* The origin of caches answers for every key, including those that it lacks. */
static gboolean
is_origin (const QuoSimConfig *config, guint node)
{
  const QuoDeclaration *declaration = config->declaration;

  return quo_declaration_is_about (declaration, QUO_ABOUT_CACHES)
         && declaration->roles[declaration->machines[quo_machine_of_node (config, node)].initial]
              .is_leading;
}

static QuoFinalCopy
read_copy (const QuoStoredKey *key, guint node)
{
  return (QuoFinalCopy){ node, key->copies[node].value, key->copies[node].stored };
}

/**
 * quo_monitor_final_copies:
 * @self: a monitor
 * @key: a key that some node has stored
 *
 * Returns: (transfer full) (element-type QuoFinalCopy): of the live nodes responsible for it
 */
GArray *
quo_monitor_final_copies (QuoMonitor *self, gint64 key)
{
  const QuoStoredKey *stored = quo_map_lookup (&self->contents.by_name, key);
  GArray *copies = g_array_new (FALSE, FALSE, sizeof (QuoFinalCopy));

  for (guint i = 0; stored != NULL && i < self->n_nodes; i++)
    if (!self->contents.is_absent[i]
        && (stored->copies[i].is_assigned || stored->copies[i].has_row
            || is_origin (quo_sim_get_config (self->sim), i)))
      g_array_append_vals (copies, (QuoFinalCopy[]){ read_copy (stored, i) }, 1);

  return copies;
}

/* Maps each name in a message in flight to an event: the oldest such send, or 0 unless all are
 * routine. A routine message only repeats the state of its sender. */
static void
list_moving (QuoMonitor *self, const QuoPendingEvents *pending_events, QuoMap *moving)
{
  quo_each (const guint32, send, pending_events->sends)
    {
      g_autoptr (GArray) names = quo_trace_message_names (self->trace, *send);
      QuoEvent event;

      quo_trace_read (self->trace, *send, &event);

      guint32 age
        = quo_declaration_message (quo_trace_declaration (self->trace), event.what)->routine != 0
            ? *send
            : 0;

      quo_each (const gint64, name, names)
        if (!quo_map_contains (moving, *name) || age < quo_map_get (moving, *name))
          quo_map_set (moving, *name, age);
    }
}

/* Chooses the two copies that show the state of @key. Returns FALSE if it has no live copy. */
static gboolean
choose_copies (QuoMonitor *self, const QuoStoredKey *key, QuoFinalKey *final)
{
  g_autoptr (GArray) copies = quo_monitor_final_copies (self, key->name);
  guint one, other;

  if (copies->len == 0)
    return FALSE;
  final->older = final->newer = g_array_index (copies, QuoFinalCopy, 0);
  quo_each (const QuoFinalCopy, copy, copies)
    if (copy->event < final->older.event)
      final->older = *copy;
  quo_each (const QuoFinalCopy, copy, copies)
    if (final->newer.value == final->older.value
        && (copy->value != final->older.value || copy->event > final->newer.event))
      final->newer = *copy;
  final->since = quo_trace_time (self->trace, key->is_assigned ? final->newer.event : key->changed);
  if (key->n_values < 2)
    return TRUE;

  final->since
    = quo_trace_time (self->trace, quo_contents_find_pair (&self->contents, key, &one, &other));
  final->older = read_copy (key, key->copies[one].stored < key->copies[other].stored ? one : other);
  final->newer = read_copy (key, one + other - final->older.node);

  return TRUE;
}

static gboolean
has_hints (const QuoMonitor *self, const QuoStoredKey *key)
{
  quo_each (const guint, index, key->existing)
    if (g_array_index (self->lineage.values, QuoStoredValue, *index).n_hints > 0)
      return TRUE;

  return FALSE;
}

static gboolean
expires (const QuoMonitor *self, const QuoFinalKey *final)
{
  return quo_map_contains (&self->expiry_by_row, quo_map_pair (final->older.node, final->key))
         || quo_map_contains (&self->expiry_by_row, quo_map_pair (final->newer.node, final->key));
}

/* Under constant writes no two copies stay unchanged, and only its lag shows a stale replica. */
static QuoTime
find_age (QuoMonitor *self, const QuoFinalKey *final)
{
  QuoTime end = quo_trace_end (self->trace);
  const QuoLagPoint *point = quo_monitor_at (self, final->older.node, end);
  QuoTime lag = point != NULL ? quo_lag_point_lag (point, end) : 0;
  const QuoStoredKey *key = quo_map_lookup (&self->contents.by_name, final->key);
  QuoTime unchanged = end - quo_trace_time (self->trace, key->copies[final->older.node].changed);

  return MAX (end - final->since, MIN (lag, unchanged));
}

/**
 * quo_monitor_final_keys:
 * @self: the monitor of a simulation
 * @threshold: as for quo_monitor_safety_alerts(); a key with an alert is overdue
 *
 * Returns: (transfer full) (element-type QuoFinalKey): the keys that a live node is responsible
 *   for, in order of appearance
 */
GArray *
quo_monitor_final_keys (QuoMonitor *self, QuoTime threshold)
{
  GArray *keys = g_array_new (FALSE, FALSE, sizeof (QuoFinalKey));
  g_auto (QuoMap) moving = { 0 };
  g_auto (QuoPendingEvents) pending_events;

  quo_pending_events_init (&pending_events, self->sim);
  list_moving (self, &pending_events, &moving);
  quo_each_pointer (const QuoStoredKey, key, self->contents.keys)
    {
      QuoFinalKey final = { .key = key->name, .state = QUO_KEY_UNEQUAL };
      const gint64 *sent = quo_map_find (&moving, key->name);
      gboolean is_quiet = !pending_events.has_work && !pending_events.has_script
                          && !pending_events.has_updates && !has_hints (self, key);

      if (!choose_copies (self, key, &final))
        continue;

      gboolean is_still = sent == NULL && !expires (self, &final);

      if (key->copies[final.older.node].shared == key->copies[final.newer.node].shared)
        final.state
          = is_quiet && (sent == NULL || *sent > key->changed) ? QUO_KEY_SETTLED : QUO_KEY_EQUAL;
      else if (is_quiet && is_still && !pending_events.can_repair)
        final.state = QUO_KEY_STUCK;
      final.is_overdue = final.state >= QUO_KEY_UNEQUAL && find_age (self, &final) > threshold;
      final.changed = MAX (quo_trace_time (self->trace, key->changed), key->expired);
      /* An origin that lacks the key has no copy that the monitor compares. */
      final.diverged = final.state >= QUO_KEY_UNEQUAL && key->n_values < 2
                         ? final.since
                         : quo_trace_time (self->trace, key->diverged);
      g_array_append_val (keys, final);
    }

  return keys;
}

/**
 * quo_monitor_first_siblings:
 * @ret_value: (out): the list of siblings
 *
 * Returns: the first event in which a replica stored concurrent values, or %QUO_NO_EVENT
 */
guint32
quo_monitor_first_siblings (QuoMonitor *self, gint64 *ret_key, gint64 *ret_value)
{
  const char *separator = quo_sim_result_syntax (self->sim).siblings;

  quo_each (const guint, index, self->lineage.stored)
    {
      const QuoStoredValue *list = &g_array_index (self->lineage.values, QuoStoredValue, *index);

      if (separator == NULL || list->newest_part == 0)
        continue;

      g_auto (GStrv) parts
        = quo_result_split (quo_trace_name (self->trace, list->value), separator);

      *ret_key = list->key;
      *ret_value = list->value;
      if (g_strv_length (parts) > 1)
        return list->stored - 1;
    }

  return QUO_NO_EVENT;
}
