/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/caveats.h"

#include "answer/observe/checks.h"
#include "answer/observe/suspects.h"
#include "answer/problems.h"
#include "answer/warnings.h"
#include "base/each.h"
#include "base/gettext.h"
#include "contract/late-writes.h"
#include "contract/meaning.h"
#include "run/run-private.h"
#include "run/service.h"
#include "run/verdicts.h"
#include "scenario/program.h"
#include "trace/annotations.h"
#include "trace/scan.h"

static void
add_unexercised (GArray *caveats, QuoRun *run)
{
  const QuoDeclaration *declaration = &run->scenario->protocol->declaration;
  g_autoptr (GString) ids = g_string_new (NULL);
  const GArray *findings = quo_run_answer (run)->findings;

  quo_each (const QuoFinding, finding, findings)
    {
      if (finding->standing != QUO_STANDING_UNEXERCISED)
        continue;
      if (!quo_finding_is_check (finding))
        quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s", finding->sentence);
      else if (finding->is_required
               && (finding->kind != &quo_kind_invariant
                   || quo_invariant_applies (
                     quo_sim_get_config (run->sim),
                     (guint) quo_declaration_find_invariant (declaration, finding->subject))))
        g_string_append_printf (ids, "%s%s", ids->len > 0 ? ", " : "", finding->subject);
    }
  if (ids->len > 0)
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, _ ("the run did not exercise %s"), ids->str);
}

static void
add_idle_parts (GArray *caveats, QuoRun *run)
{
  static const char *const harmless[]
    = { "strong-model", "overload", "no-expiry", "too-few-nodes", NULL };
  g_autoptr (GPtrArray) warnings = quo_run_warnings (run);

  for (guint i = 0; i < warnings->len; i++)
    if (!g_strv_contains (harmless, ((QuoWarning *) warnings->pdata[i])->id))
      {
        quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                         ((QuoWarning *) warnings->pdata[i])->message);
        break;
      }
  if (quo_sim_get_config (run->sim)->faults != 0)
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                     _ ("no expectation detected the bug in “fault”"));
}

/* After a fault, refusing a read is how a protocol keeps its model, so such a read tests it. */
static guint
count_refused_reads (QuoRun *run)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint32 fault = quo_find_first_fault (quo_run_trace (run));
  guint n = 0;

  if (!quo_run_has_item_with (run, "expect", "model"))
    return 0;
  for (guint32 i = 0; i < o->n; i++)
    n += o->kind[i] == QUO_OPERATION_READ && o->call_event[i] > fault
         && quo_run_is_withheld (run, o->call_event[i]);

  return n;
}

/* Which nodes answered the successful operations. */
typedef struct
{
  guint first;
  gboolean has_others;
  gboolean has_updates; /* anything but plain reads and writes, which can race at one node */
  guint32 last_read;    /* the last successful return of an operation that is not a write */
} Answers;

static Answers
find_answers (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  Answers answers = { .first = G_MAXUINT };

  quo_each_event (invocation, trace, QUO_EVENT_INVOKE, 0, QUO_NO_EVENT)
    {
      QuoTraceCall call;

      answers.has_updates |= !quo_invocation_is_plain (trace, &invocation);
      if (!quo_trace_read_call (trace, invocation.index, &call) || call.status != QUO_STATUS_OK)
        continue;
      if (call.kind != QUO_OP_WRITE)
        answers.last_read = MAX (answers.last_read, call.end);

      guint node = quo_trace_server (trace, &call);

      answers.first = answers.first == G_MAXUINT ? node : answers.first;
      answers.has_others |= node != answers.first;
    }

  return answers;
}

static gboolean
is_leaderless (const QuoDeclaration *declaration)
{
  return quo_declaration_is_about (declaration, QUO_ABOUT_REPLICAS)
         && !quo_declaration_is_about (declaration, QUO_ABOUT_LEADER | QUO_ABOUT_CACHES);
}

static void
add_unobserved (GArray *caveats, QuoRun *run)
{
  const QuoDeclaration *declaration = &run->scenario->protocol->declaration;
  QuoTrace *trace = quo_run_trace (run);
  Answers answers = find_answers (run);
  guint32 fault = quo_find_first_fault (trace);
  char buffer[32];

  if (answers.first == G_MAXUINT || count_refused_reads (run) > 0
      || (!quo_run_has_item_with (run, "expect", "model") && !quo_run_expects_fresh_values (run)))
    return;
  if (fault != QUO_NO_EVENT && answers.last_read < fault)
    {
      g_autofree char *time = quo_time_format_short (quo_trace_time (trace, fault), 4);

      quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED,
                       quo_trace_kind (trace, fault) == QUO_EVENT_LOSE
                         ? _ ("no read succeeded after the first lost message, at %s")
                         : _ ("no read succeeded after the first fault or command, at %s"),
                       time);
    }
  /* Without a leader, a node that serves every client has seen every write. */
  else if (!answers.has_others && run->scenario->n_nodes > 1
           && !quo_run_has_item_with (run, "clients", "read-from")
           && (quo_semantics_of (declaration)->has_lone_reads || is_leaderless (declaration))
           && (fault != QUO_NO_EVENT || !answers.has_updates))
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, _ ("%s answered every operation that succeeded"),
                     quo_trace_label (trace, answers.first, buffer));
}

/* A wrong clock or a changed link is a fault too, although no event records it. */
static gboolean
has_suspects (QuoRun *run)
{
  g_autoptr (GArray) suspects = quo_run_suspects (run);

  quo_each (const QuoSuspect, suspect, suspects)
    if (suspect->deed == NULL)
      return TRUE;
  return FALSE;
}

/* Without faults, plain operations test little if there is one node, or if they run one at a time
 * and no model is expected. */
static void
add_calm (GArray *caveats, QuoRun *run)
{
  if (quo_history_operations (quo_run_history (run))->n < 2 || quo_run_has_faults (run)
      || find_answers (run).has_updates)
    return;
  if (run->scenario->n_nodes == 1)
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                     _ ("there were only plain reads and writes at a single node"))
      ->detail
      = g_strdup (_ ("To test for a lost update, use “increment”."));
  else if (!quo_has_overlap (quo_run_trace (run), FALSE)
           && !quo_run_has_item_with (run, "expect", "model") && !quo_run_expects_fresh_values (run)
           && !has_suspects (run))
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                     _ ("there was no fault, and no two operations overlapped"));
}

/* Without a leader or an origin, a read can be stale only while the replicas differ, or if a
 * write loses on its timestamp. */
static void
add_settled_reads (GArray *caveats, QuoRun *run)
{
  const QuoDeclaration *declaration = &run->scenario->protocol->declaration;
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint n_spells, n_reads = 0, next = 0;

  if (!is_leaderless (declaration) || quo_run_model (run) < 0
      || quo_run_model (run) == QUO_MODEL_EVENTUAL || quo_run_has_faults (run)
      || find_answers (run).has_updates || quo_run_monitor (run) == NULL
      || quo_trace_late_writes (quo_run_trace (run)) != NULL)
    return;

  const QuoSpell *spells = quo_monitor_divergences (quo_run_monitor (run), &n_spells);

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->kind[i] != QUO_OPERATION_READ || o->outcome[i] != QUO_OUTCOME_OK)
        continue;
      while (next < n_spells && spells[next].to < o->called_at[i])
        next++;
      if (next < n_spells && spells[next].from <= o->returned_at[i])
        return;
      n_reads++;
    }
  if (n_reads > 0)
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                     _ ("no read ran while the replicas differed"))
      ->detail
      = g_strdup (_ ("To test for a stale read, slow one link with “extra” in “network.links”."));
}

static gboolean
may_have_caveats (QuoRun *run)
{
  if (run->scenario == NULL || quo_scenario_has_programs (run->scenario)
      || quo_run_is_cut_short (run))
    return FALSE;
  return quo_run_answer (run)->result == QUO_ANSWER_PASSED
         || quo_run_answer (run)->main->kind == &quo_kind_run;
}

/**
 * quo_run_describe_luck:
 * @self: a finished run
 * @is_cancelled: (nullable): stops the reruns, after which the result must be discarded
 *
 * Returns: (transfer full) (nullable): the brief of the caveat on luck, if the run has one
 */
char *
quo_run_describe_luck (QuoRun *self, const volatile gint *is_cancelled)
{
  g_autoptr (GArray) caveats = quo_caveats_new ();

  if (may_have_caveats (self))
    quo_caveats_add_luck (caveats, self, is_cancelled);
  return caveats->len > 0 ? g_strdup (g_array_index (caveats, QuoCaveat, 0).brief) : NULL;
}

/**
 * quo_run_caveats:
 * @self: a finished run
 *
 * Only a simulation that passes, or checks nothing, has caveats. A small scenario of a built-in
 * protocol is run again a few times to find the defaults and the luck that it relies on.
 *
 * Returns: (transfer full) (element-type QuoCaveat): the caveats, the most important first
 */
GArray *
quo_run_caveats (QuoRun *self)
{
  GArray *caveats = quo_caveats_new ();

  if (!may_have_caveats (self))
    return caveats;
  add_idle_parts (caveats, self);
  quo_caveats_add_races (caveats, self);
  add_unobserved (caveats, self);
  add_calm (caveats, self);
  quo_caveats_add_defaults (caveats, self);
  if (caveats->len == 0)
    add_settled_reads (caveats, self);
  quo_caveats_add_luck (caveats, self, NULL);
  add_unexercised (caveats, self);

  return caveats;
}
