/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What clients asked for, as operations that can be read, moved and deleted one by
 * one. */

#include "contract/meaning.h"
#include "contract/parts.h"
#include "scenario/reader/operation.h"
#include "scenario/scenario-private.h"
#include "sim/client/increment.h"

#include <string.h>

static void
add_label (QuoJson    *action,
           const char *key,
           QuoTrace   *trace,
           guint       participant)
{
  char buffer[32];

  quo_json_add_text (action, key, quo_trace_label (trace, participant, buffer));
}

static void
add_name (QuoJson    *action,
          const char *key,
          QuoTrace   *trace,
          gint64      name)
{
  quo_json_add_text (action, key,
                     quo_names_get (quo_trace_names (trace), (guint32) name));
}

/* Returns the node that the client asked first. The request directly follows the
 * call. */
static int
asked_node (QuoTrace *trace,
            guint32   call)
{
  QuoEvent event;

  if (call + 1 >= quo_trace_length (trace)
      || quo_trace_kind (trace, call + 1) != QUO_EVENT_SEND
      || quo_trace_cause (trace, call + 1) != call)
    return QUO_NO_NODE;
  quo_trace_read (trace, call + 1, &event);

  return (int) event.to;
}

/* Whether the answer came from another node than the one that the client asked first. */
static gboolean
is_redirected (QuoTrace       *trace,
               const QuoEvent *call)
{
  if (!quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_CACHES))
    return FALSE;

  guint32 arrival = call->peer != QUO_NO_EVENT ? quo_trace_cause (trace, call->peer) : QUO_NO_EVENT;

  return arrival == QUO_NO_EVENT || quo_trace_kind (trace, arrival) != QUO_EVENT_DELIVER
         || (int) quo_trace_node (trace, quo_trace_cause (trace, arrival))
            != asked_node (trace, call->index);
}

/* @write is the second part of the increment that @read begins. */
static void
add_increment (QuoJson        *action,
               QuoTrace       *trace,
               const QuoEvent *read,
               const QuoEvent *write)
{
  QuoNames *names = quo_trace_names (trace);
  QuoEvent end;
  gint64 before = 0, after = 0;

  quo_trace_read (trace, read->peer, &end);

  g_autofree char *base = quo_increment_base (quo_names_get (names, (guint32) end.values[1]));

  quo_parts_number (base, &before);
  quo_parts_number (quo_names_get (names, (guint32) write->values[2]), &after);
  quo_json_add (action, "by", quo_json_new_int (after - before));
  quo_json_add_text (action, "using", quo_op_names[write->what]);
}

/* @write: (nullable): as for add_increment ()
 * @n_listed: @n_listed is the number of clients that the scenario names. An operation
 *   of the implicit client names none. */
static QuoJson *
operation (QuoTrace       *trace,
           const QuoEvent *call,
           const QuoEvent *write,
           guint           n_listed)
{
  g_autofree char *time = quo_time_format (call->time);
  QuoJson *action = quo_json_new_object ();
  int node = asked_node (trace, call->index);
  gboolean has_value = call->what != QUO_OP_READ
                       && (call->what != QUO_OP_REMOVE || call->values[2] != 0);

  quo_json_add_text (action, "at", time);
  quo_json_add_text (action, "do", write != NULL ? QUO_INCREMENT_ID : quo_op_names[call->what]);
  if (call->node < quo_trace_n_nodes (trace) + n_listed)
    add_label (action, "client", trace, call->node);
  /* The parts of an increment may go to different nodes, and a removal at a cache would evict. */
  if (node != QUO_NO_NODE && (write == NULL || asked_node (trace, write->index) == node)
      && (call->what != QUO_OP_REMOVE || !is_redirected (trace, call)))
    add_label (action, "node", trace, (guint) node);
  add_name (action, "key", trace, call->values[1]);
  if (call->what == QUO_OP_CAS)
    add_name (action, "expected", trace, call->values[3]);
  if (has_value)
    add_name (action, "value", trace, call->values[2]);
  if (write != NULL)
    add_increment (action, trace, call, write);

  return action;
}

/* Returns the clients without their workloads. */
static QuoJson *
quiet_clients (const QuoJson *clients)
{
  QuoJson *quiet = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (clients); i++)
    quo_json_append (quiet, quo_json_without (quo_json_nth (clients, i), "workload"));

  return quiet;
}

/* After a failed compare-and-set, the scripted increment repeats its two parts by itself. */
static void
skip_retries (QuoTrace *trace,
              QuoEvent  write,
              guint     n_tries,
              QuoMap   *skipped)
{
  while (--n_tries > 0 && write.what == QUO_OP_CAS && write.peer != QUO_NO_EVENT)
    {
      guint32 next = write.peer;
      QuoEvent event;

      quo_trace_read (trace, next, &event);
      if (event.what != QUO_STATUS_FAILED)
        return;
      while (quo_trace_kind (trace, next) != QUO_EVENT_INVOKE
             || quo_trace_node (trace, next) != write.node)
        if (++next == quo_trace_length (trace))
          return;
      quo_trace_read (trace, next, &event);
      quo_map_set (skipped, next, TRUE);
      next = quo_increment_find_write (trace, &event);
      if (next == QUO_NO_EVENT)
        return;
      quo_trace_read (trace, next, &write);
      quo_map_set (skipped, next, TRUE);
    }
}

/* Finds the script's entries that ran as commands, which a "remove" at a cache does. */
static void
find_commands (QuoTrace *trace,
               QuoMap   *commands)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_COMMAND)
      {
        QuoEvent action;

        quo_trace_read (trace, quo_trace_cause (trace, i), &action);
        quo_map_set (commands, action.what, TRUE);
      }
}

/**
 * quo_scenario_with_workload_scripted:
 * @self: a scenario
 * @trace: of a run of it
 * @error: where to say that there are more actions than a script may have
 *
 * Puts each operation of that run into the script, at the time at which it began.
 * Workloads, the "ending" and the script's own operations are removed. The run stays
 * the same unless the ending stopped or healed something.
 *
 * Returns: (transfer full) (nullable): the scenario without workloads
 */
QuoScenario *
quo_scenario_with_workload_scripted (QuoScenario  *self,
                                     QuoTrace     *trace,
                                     GError      **error)
{
  g_autoptr (QuoJson) calm = NULL;
  g_autoptr (QuoJson) quiet = NULL;
  g_autoptr (QuoJson) root = NULL;
  g_auto (QuoMap) commands = { 0 };
  g_auto (QuoMap) skipped = { 0 };
  const QuoJson *old;
  QuoJson *script;
  guint32 length;
  guint n_listed;

  g_return_val_if_fail (self != NULL && trace != NULL, NULL);

  g_autoptr (QuoSimConfig) config = quo_scenario_config (self);

  script = quo_json_new_array ();
  old = quo_json_get (self->root, "script");
  find_commands (trace, &commands);
  for (guint i = 0; i < quo_json_length (old); i++)
    if (!quo_reader_is_operation (quo_json_get_text (quo_json_nth (old, i), "do"))
        || quo_map_contains (&commands, i))
      quo_json_append (script, quo_json_ref (quo_json_nth (old, i)));
  n_listed = quo_json_length (quo_json_get (self->root, "clients"));
  length = quo_trace_length (trace);
  for (guint32 i = 0; i < length; i++)
    {
      QuoEvent call, write;

      if (quo_trace_kind (trace, i) != QUO_EVENT_INVOKE || quo_map_contains (&skipped, i))
        continue;
      quo_trace_read (trace, i, &call);

      guint32 second = quo_increment_find_write (trace, &call);

      if (second != QUO_NO_EVENT)
        {
          quo_trace_read (trace, second, &write);
          quo_map_set (&skipped, second, TRUE);
          skip_retries (trace, write, config->clients[call.node - self->n_nodes].n_tries_max,
                        &skipped);
        }
      quo_json_append (script,
                       operation (trace, &call, second != QUO_NO_EVENT ? &write : NULL, n_listed));
    }

  calm = quo_json_without (self->root, "ending");
  quiet = quo_json_with (calm, "script", script);
  if (quo_json_get (self->root, "clients") == NULL)
    root = quo_json_ref (quiet);
  else
    root = quo_json_with (quiet, "clients",
                          quiet_clients (quo_json_get (self->root, "clients")));

  return quo_scenario_new_from_edit (self, root, error);
}
