/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Decides eventual consistency from the replicas' states if the reads leave it open.
 *
 * It holds if no update is under way, and all replicas run and store what a final read may return.
 * It is violated if two replicas that answer reads on their own differ, and nothing can repair them.
 */

#include "run/verdict-stores.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "contract/meaning.h"
#include "monitor/stores.h"
#include "run/history-values.h"
#include "run/history.h"
#include "run/run-private.h"
#include "sim/pending-events.h"

typedef struct
{
  QuoRun *run;
  QuoHistory *part;
  const QuoOperations *o;
  QuoMap finals;  /* by key: its QuoFinalKey */
  QuoMap updated; /* by key: when its last update ended */
  QuoMap written; /* the keys whose final value is plainly that of a write */
} States;

static void
read_updates (States *self)
{
  const QuoOperations *o = self->o;

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->kind[i] == QUO_OPERATION_READ || o->outcome[i] == QUO_OUTCOME_REFUSED)
        continue;

      const QuoFinalKey *key = quo_map_lookup (&self->finals, o->key[i]);
      QuoTime end = o->returned_at[i] != QUO_TIME_NEVER ? o->returned_at[i] : o->called_at[i];

      quo_map_set (&self->updated, o->key[i], MAX (end, quo_map_get (&self->updated, o->key[i])));
      if (key != NULL && o->kind[i] == QUO_OPERATION_WRITE && o->argument[i] == key->newer.value)
        quo_map_set (&self->written, o->key[i], TRUE);
    }
}

/* Asks the checker about a copy of the history that ends with a read of each updated key.
 * @ret_key is set to the key of a violation. */
static gboolean
are_values_right (States *self, QuoCheckOptions options, gint64 *ret_key)
{
  g_autoptr (QuoHistory) history = quo_sim_history (self->run->sim);
  guint32 process = quo_history_add_process (history, "");
  guint32 rank = 2 * quo_history_operations (history)->n;
  QuoValueDecoder decoder;
  gint64 name, end;

  options.final_reads = quo_run_end (self->run) + 1;
  options.explains = FALSE;
  options.report = NULL;
  quo_value_decoder_init (&decoder, history, quo_sim_result_syntax (self->run->sim), TRUE);
  for (guint at = 0; quo_map_next (&self->updated, &at, &name, &end); rank += 2)
    {
      const QuoFinalKey *key = quo_map_lookup (&self->finals, name);
      QuoValue value = quo_decode_result (&decoder, (QuoValue) name,
                                          key != NULL ? (QuoValue) key->newer.value : 0);
      QuoCall call = { .process = process,
                       .kind = QUO_OPERATION_READ,
                       .key = (QuoValue) name,
                       .rank = rank,
                       .time = options.final_reads,
                       .event = QUO_NO_EVENT };

      quo_history_return (history, quo_history_call (history, &call),
                          &(QuoReturn){ QUO_OUTCOME_OK, value, rank + 1, call.time, QUO_NO_EVENT });
    }
  quo_value_decoder_clear (&decoder);

  g_autoptr (QuoVerdict) verdict = quo_check (history, QUO_MODEL_EVENTUAL, &options);

  if (ret_key != NULL && verdict->kind == QUO_VERDICT_VIOLATED && verdict->n_operations > 0)
    *ret_key = quo_history_operations (history)->key[verdict->operations[0]];

  return verdict->kind == QUO_VERDICT_HOLDS;
}

/* Returns one of the QuoFinalKey in @keys whose replicas agree on a value that no final read may
 * return, or -1. */
gint64
quo_run_find_wrong_key (QuoRun *self, GArray *keys)
{
  States states = { self };
  QuoCheckOptions options;
  gint64 wrong = -1;

  quo_each (QuoFinalKey, key, keys)
    if (key->state < QUO_KEY_UNEQUAL)
      {
        quo_map_insert (&states.finals, key->key, key);
        quo_map_set (&states.updated, key->key, 0);
      }
  quo_run_check_options (self, &options);
  if (states.finals.len > 0)
    are_values_right (&states, options, &wrong);
  quo_map_clear (&states.finals);
  quo_map_clear (&states.updated);

  return wrong;
}

/* The default quiet time only selects reads, whereas the user's is a deadline. */
static gboolean
has_deadline (QuoRun *run, const QuoCheckOptions *options)
{
  QuoCheckOptions defaults;

  quo_check_options_init (&defaults);

  return run->overrides.has_within || options->quiet != defaults.quiet
         || quo_json_get (quo_strictest_expectation (run->scenario, QUO_MODEL_EVENTUAL), "within")
              != NULL;
}

static void
decide (QuoVerdict *verdict, QuoVerdictKind kind, guint32 n_checked, char *sentence)
{
  g_free (verdict->sentence);
  verdict->sentence = sentence;
  verdict->kind = kind;
  verdict->reason = kind == QUO_VERDICT_HOLDS ? QUO_REASON_NONE : QUO_REASON_DIVERGED;
  verdict->n_checked = n_checked;
  for (guint i = 0; verdict->assumptions != NULL && i < verdict->assumptions->len; i++)
    if (g_str_equal (((QuoAssumption *) verdict->assumptions->pdata[i])->id, "writes-only"))
      g_ptr_array_remove_index (verdict->assumptions, i);
  /* Assumption "replica-states": Eventual consistency was decided from the replicas' states. */
  quo_assumptions_add (&verdict->assumptions, "replica-states",
                       _ ("Convergence is judged by the replicas' states at the end of the run."));
}

/* The counterexample has the key's last update, and the last read of the older value after it. */
static void
violate (States *self, const QuoFinalKey *key, QuoVerdict *verdict)
{
  const QuoOperations *o = self->o;
  QuoSafetyAlert alert = { QUO_ALERT_NO_CONVERGENCE,
                           { key->since, QUO_TIME_NEVER },
                           key->newer.node,
                           key->older.node,
                           key->key,
                           key->newer.value,
                           key->older.value };

  verdict->operations = g_renew (guint32, verdict->operations, 2);
  verdict->n_operations = 0;
  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_read = o->kind[i] == QUO_OPERATION_READ;

      if (o->key[i] != key->key || o->outcome[i] != QUO_OUTCOME_OK
          || (is_read && (verdict->n_operations == 0 || o->result[i] != key->older.value)))
        continue;
      verdict->n_operations = is_read ? 2 : 1;
      verdict->operations[verdict->n_operations - 1] = verdict->culprit = i;
    }
  verdict->anomaly = g_strdup ("diverged");
  decide (verdict, QUO_VERDICT_VIOLATED, verdict->n_operations,
          quo_monitor_describe (quo_run_monitor (self->run), &alert));
}

static void
judge (States *self, GArray *keys, const QuoCheckOptions *options, QuoVerdict *verdict)
{
  const QuoSimConfig *config = quo_sim_get_config (self->run->sim);
  gboolean is_whole = self->part == quo_run_history (self->run);
  QuoTime needed = options->quiet;
  /* An injected bug can make equal replicas diverge again. */
  gboolean holds = config->faults == 0, has_changed = FALSE;

  quo_each (const QuoFinalKey, key, keys)
    {
      if (!is_whole && !quo_map_contains (&self->updated, key->key))
        continue;
      if (key->state == QUO_KEY_STUCK && quo_semantics_of (config->declaration)->has_lone_reads)
        {
          violate (self, key, verdict);
          return;
        }
      has_changed |= key->since > 0;
      holds &= key->state == QUO_KEY_SETTLED;
      if (key->since > options->final_reads)
        needed = MAX (needed, key->since - quo_map_get (&self->updated, key->key));
    }
  holds &= needed == options->quiet || !has_deadline (self->run, options);
  if (holds && has_changed
      && (self->written.len == self->updated.len || are_values_right (self, *options, NULL)))
    {
      guint32 n = 0;

      for (guint32 i = 0; i < self->o->n; i++)
        n += self->o->kind[i] != QUO_OPERATION_READ && self->o->outcome[i] != QUO_OUTCOME_REFUSED;
      decide (verdict, QUO_VERDICT_HOLDS, n, g_strdup (""));
      verdict->within = needed;
    }
}

static gboolean
are_states_visible (QuoRun *run)
{
  if (quo_run_monitor (run) == NULL)
    return FALSE;
  for (guint i = 0; i < run->scenario->n_nodes; i++)
    if (!quo_sim_is_running (run->sim, i) || quo_monitor_is_absent (quo_run_monitor (run), i))
      return FALSE;

  return !quo_run_is_cut_short (run) && run->status != QUO_SIM_CANCELLED
         && quo_history_parts (quo_run_history (run))->n == 0;
}

/* Decides an undecided @verdict on eventual consistency of @part, or says how to. */
void
quo_run_judge_states (QuoRun *self,
                      QuoHistory *part,
                      const QuoCheckOptions *options,
                      QuoVerdict *verdict)
{
  if (verdict->model != QUO_MODEL_EVENTUAL || self->scenario == NULL
      || (verdict->reason != QUO_REASON_NEVER_QUIET && verdict->reason != QUO_REASON_NO_OPERATIONS))
    return;
  if (are_states_visible (self))
    {
      g_autoptr (GArray) keys = quo_monitor_final_keys (quo_run_monitor (self), QUO_TIME_NEVER);
      States states = { self, part, quo_history_operations (part) };

      quo_each (QuoFinalKey, key, keys)
        quo_map_insert (&states.finals, key->key, key);
      read_updates (&states);
      judge (&states, keys, options, verdict);
      quo_map_clear (&states.finals);
      quo_map_clear (&states.updated);
      quo_map_clear (&states.written);
    }
  if (verdict->kind == QUO_VERDICT_UNDECIDED
      && quo_sim_get_config (self->sim)->ending == QUO_TIME_NEVER
      && (verdict->reason == QUO_REASON_NEVER_QUIET || quo_run_monitor (self) != NULL))
    {
      g_autofree char *reason = verdict->sentence;

      verdict->sentence
        = g_strdup_printf (_ ("%s; add “ending” to end all faults and read every replica"), reason);
    }
}
