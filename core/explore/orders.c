/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A breadth-first search over orders. The latency is set to an hour, so a message
 * arrives only when the script delivers it. An order is then a script of deliveries and
 * timers, and its run is an ordinary run.
 *
 * Two orders that differ only in steps at different nodes give every node the same
 * past, and are followed once (Mazurkiewicz 1977). Operations and notable events are
 * never swapped, because checkers depend on their order.
 */

#include "explore/orders.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "base/random.h"
#include "explore/goals.h"
#include "explore/narrate.h"
#include "explore/parallel.h"
#include "explore/variant.h"
#include "json/members.h"
#include "run/scripted-delivery.h"

#include <string.h>

/* The time between two scripted steps. */
#define TICK QUO_MICROSECOND

/* The state that an order has reached. */
typedef struct
{
  GPtrArray *script; /* QuoJson: deliveries and timers so far */
  QuoTime    now;
  QuoTime    next;   /* when something comes by itself, or QUO_TIME_NEVER */
  GPtrArray *choices; /* QuoJson: the steps that could come before that */
  guint64    past;    /* a hash of what every node has seen */
  guint64    n_orders; /* that got here */
} State;

typedef struct
{
  const QuoOrdersPlan   *plan;
  QuoScenario           *base;
  QuoSimConfig          *config; /* has the original network */
  QuoGoals              *goals;
  GPtrArray             *states;  /* State: after the steps so far */
  GPtrArray             *reached; /* State: after one more */
  QuoMap                 by_past; /* State.past to the state in @reached */
  QuoTotals             *totals;   /* points into the result */
  QuoMap                 decided;  /* indices of the models that some run decided */
  char                  *unchecked; /* an invariant that was undecided in some run, or NULL */
  guint                  n_runs_left; /* when the current step began */
  gboolean               is_exhausted; /* the step needs more runs than are left */
  guint                  n_steps;
  QuoScenario           *found;
  char                  *finding;
  QuoOrdersProgressFunc  progress;
  gpointer               user_data;
  char                 **warning; /* points into the result */
} Orders;

typedef struct
{
  QuoTrialResult  result;
  char           *reason;
  gboolean        is_unchecked; /* @reason is about an invariant */
} RunResult;

/* The states that follow from one state. */
typedef struct
{
  GPtrArray   *states;
  GArray      *runs;  /* RunResult */
  QuoMap       decided; /* as in Orders */
  QuoScenario *found; /* breaks something; or NULL */
  char        *finding;
} Piece;

static void
state_free (gpointer data)
{
  State *self = data;

  g_ptr_array_unref (self->script);
  g_ptr_array_unref (self->choices);
  g_free (self);
}

static Piece *
piece_new (void)
{
  Piece *self = g_new0 (Piece, 1);

  self->states = g_ptr_array_new_with_free_func (state_free);
  self->runs = g_array_new (FALSE, FALSE, sizeof (RunResult));

  return self;
}

static QuoJson *
label (QuoTrace *trace,
       guint     participant)
{
  char buffer[32];

  return quo_json_new_string (quo_trace_label (trace, participant, buffer));
}

static guint64
hash_content (const QuoEvent *event)
{
  guint64 hash = quo_mix64 ((guint64) event->kind << 32 | event->what);
  g_autofree gint64 *rows = quo_event_rows (event);

  if (event->kind == QUO_EVENT_DELIVER || event->kind == QUO_EVENT_SEND)
    hash = quo_mix64 (hash ^ (event->kind == QUO_EVENT_SEND ? event->node : event->to));
  for (guint i = 0; i < event->n_values; i++)
    hash = quo_mix64 (hash + (guint64) event->values[i]);
  for (guint i = 0; i < event->n_rows * event->row_width; i++)
    hash = quo_mix64 (hash + (guint64) rows[i]);

  return hash;
}

/* Whether a checker may depend on the event's order among those of other nodes. */
static gboolean
is_visible (QuoTrace       *trace,
            const QuoEvent *event)
{
  if (event->kind == QUO_EVENT_NOTE)
    return quo_trace_declaration (trace)->notes[event->what].is_notable;

  return event->kind == QUO_EVENT_INVOKE || event->kind == QUO_EVENT_RETURN
         || event->kind == QUO_EVENT_LINKS;
}

/* Hashes each node's own sequence of events, and the common sequence of visible events.
 * Times are left out. */
static guint64
hash_past (QuoTrace *trace)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autofree guint64 *pasts = g_new0 (guint64, n + 1);
  guint32 length = quo_trace_length (trace);
  guint64 hash = 0;

  for (guint32 i = 0; i < length; i++)
    {
      QuoEvent event;
      guint64 content;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_ACTION)
        continue;
      content = hash_content (&event);
      if (event.node < n)
        pasts[event.node] = quo_mix64 (pasts[event.node] ^ content);
      if (is_visible (trace, &event))
        pasts[n] = quo_mix64 (pasts[n] ^ content ^ quo_mix64 (event.node));
    }
  for (guint i = 0; i <= n; i++)
    hash = quo_mix64 (hash ^ pasts[i]);

  return hash;
}

static gboolean
is_fifo (const QuoNetworkConfig *network,
         const QuoEvent         *send)
{
  gboolean result = network->base.is_fifo > 0;

  quo_each (const QuoLinkOverride, other, network->overrides)
    if (other->from == send->node && other->to == send->to && other->link.is_fifo >= 0)
      result = other->link.is_fifo;

  return result;
}

/* Adds a choice for each message in flight. Equal messages count once, and a FIFO link
 * offers only its oldest. A message sent over a cut link never arrives. */
static void
add_deliveries (const QuoNetworkConfig *network,
                QuoSim                 *sim,
                GPtrArray              *choices)
{
  QuoTrace *trace = quo_sim_trace (sim);
  guint32 length = quo_trace_length (trace);
  g_auto (QuoMap) seen = { 0 };
  g_auto (QuoMap) blocked = { 0 };
  g_auto (QuoMap) counted = { 0 };

  for (guint32 i = 0; i < length; i++)
    {
      QuoEvent send;
      gint64 link;
      gint64 content;
      gint64 nth;
      QuoJson *action;
      QuoJson *message;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND
          || quo_trace_peer (trace, i) != QUO_NO_EVENT)
        continue;
      quo_trace_read (trace, i, &send);
      link = quo_map_pair (send.node, send.to);
      nth = quo_map_get (&counted, link << 8 | send.what) + 1;
      quo_map_set (&counted, link << 8 | send.what, nth);
      content = (gint64) (quo_mix64 (hash_content (&send) ^ send.to) >> 1);
      if (quo_sim_arrival (sim, i) != send.time + QUO_SCRIPTED_LATENCY
          || quo_map_contains (&seen, content) || quo_map_get (&blocked, link))
        continue;
      quo_map_set (&seen, content, TRUE);
      quo_map_set (&blocked, link, is_fifo (network, &send));

      action = quo_json_new_object ();
      message = quo_json_new_object ();
      quo_json_add_text (action, "do", "deliver");
      quo_json_add_text (message, "kind",
                         quo_declaration_message (quo_trace_declaration (trace),
                                                  send.what)->id);
      quo_json_add (message, "from", label (trace, send.node));
      quo_json_add (message, "to", label (trace, send.to));
      if (nth > 1)
        quo_json_add (message, "nth", quo_json_new_int (nth));
      quo_json_add (action, "message", message);
      g_ptr_array_add (choices, action);
    }
}

/* Adds a choice for each node's earliest timer. The earliest of all needs none, because
 * it fires when time passes. */
static void
add_timers (QuoSim    *sim,
            QuoTime    next,
            GPtrArray *choices)
{
  QuoTrace *trace = quo_sim_trace (sim);
  const QuoDeclaration *d = quo_trace_declaration (trace);

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      QuoTime earliest = QUO_TIME_NEVER;
      guint timer = 0;
      QuoJson *action;

      for (guint i = 0; i < quo_declaration_n_timers (d); i++)
        if (quo_sim_deadline (sim, node, i) < earliest)
          {
            earliest = quo_sim_deadline (sim, node, i);
            timer = i;
          }
      if (earliest == QUO_TIME_NEVER || earliest == next)
        continue;
      action = quo_json_new_object ();
      quo_json_add_text (action, "do", "fire");
      quo_json_add (action, "node", label (trace, node));
      quo_json_add_text (action, "timer", d->timers[timer].id);
      g_ptr_array_add (choices, action);
    }
}

/* Runs an order up to @now. Returns where it has got to; %NULL at a limit, or when
 * something is broken: then @piece has the scenario. Consumes @steps. */
static State *
reach (const Orders        *self,
       GPtrArray           *steps,
       QuoTime              now,
       Piece               *piece,
       const volatile gint *is_over)
{
  g_autoptr (GPtrArray) script = steps;
  g_autoptr (QuoScenario) scenario =
    quo_variant_new (self->base, steps, "until", quo_json_new_time (MAX (now, 1)));
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (QuoBreach) breach = NULL;
  RunResult tested = { 0 };
  State *state;

  g_assert (scenario != NULL);
  /* One run too many tells count_runs() that the piece is incomplete. */
  if (piece->runs->len > self->n_runs_left)
    return NULL;
  run = quo_run_new (scenario, QUO_TIME_NEVER, is_over, NULL, NULL);
  quo_variant_keep_warning (run, self->warning);
  if (quo_run_status (run) == QUO_SIM_CANCELLED)
    return NULL;
  tested.result = quo_goals_test (self->goals, run, &breach, &tested.reason);
  if (tested.result == QUO_TRIAL_UNDECIDED)
    {
      g_autofree char *unchecked = quo_goals_describe_undecided (self->goals, run);

      tested.is_unchecked = unchecked != NULL;
    }
  g_array_append_val (piece->runs, tested);
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (!quo_run_outcome (run, i)->is_undecided)
      quo_map_set (&piece->decided, i, TRUE);
  if (tested.result == QUO_TRIAL_CUT_SHORT)
    return NULL;
  if (breach != NULL)
    {
      piece->found = quo_narrate (run, self->goals, breach);
      piece->finding = g_strdup (breach->text);
      return NULL;
    }

  state = g_new0 (State, 1);
  state->script = g_steal_pointer (&script);
  state->now = now;
  state->next = quo_sim_next (quo_run_sim (run));
  state->choices = quo_variant_actions_new ();
  state->past = hash_past (quo_run_trace (run));
  add_deliveries (&self->config->network, quo_run_sim (run), state->choices);
  add_timers (quo_run_sim (run), state->next, state->choices);

  return state;
}

static GPtrArray *
copy_steps (GPtrArray *steps)
{
  GPtrArray *copy = quo_variant_actions_new ();

  for (guint i = 0; i < steps->len; i++)
    g_ptr_array_add (copy, quo_json_ref (steps->pdata[i]));

  return copy;
}

/* Takes the nth choice. With @nth past the last one, time passes until something
 * happens. */
static State *
choose (const Orders        *self,
        const State         *state,
        guint                nth,
        Piece               *piece,
        const volatile gint *is_over)
{
  GPtrArray *steps = copy_steps (state->script);
  QuoTime now = state->now + TICK;
  g_autofree char *at = quo_time_format (now);
  State *reached;

  if (nth < state->choices->len)
    {
      QuoJson *step = quo_json_new_object ();
      const QuoJson *choice = state->choices->pdata[nth];

      quo_json_add_text (step, "at", at);
      for (guint i = 0; i < quo_json_length (choice); i++)
        quo_json_add (step, quo_json_key (choice, i),
                      quo_json_ref (quo_json_nth (choice, i)));
      g_ptr_array_add (steps, step);
      return reach (self, steps, now, piece, is_over);
    }

  reached = reach (self, steps, MAX (now, state->next), piece, is_over);
  while (reached != NULL && reached->past == state->past
         && reached->next != QUO_TIME_NEVER)
    {
      State *later = reach (self, copy_steps (state->script),
                            MAX (reached->now + TICK, reached->next), piece, is_over);

      state_free (reached);
      reached = later;
    }

  return reached;
}

static gpointer
make_piece (guint                index,
            const volatile gint *is_over,
            gpointer             user_data)
{
  const Orders *self = user_data;
  const State *state = self->states->pdata[index];
  guint n = state->choices->len + (state->next != QUO_TIME_NEVER);
  Piece *piece = piece_new ();

  for (guint i = 0; i < n && piece->found == NULL && g_atomic_int_get (is_over) == 0; i++)
    {
      State *reached = choose (self, state, i, piece, is_over);

      if (reached == NULL)
        continue;
      reached->n_orders = state->n_orders;
      g_ptr_array_add (piece->states, reached);
    }

  return piece;
}

static guint64
sum (guint64 a,
     guint64 b)
{
  return a > G_MAXUINT64 - b ? G_MAXUINT64 : a + b;
}

/* Counts the runs of @piece and takes its failure. Returns FALSE if there is a failure,
 * or if the plan does not allow all of the runs. */
static gboolean
count_runs (Orders *self,
            Piece  *piece)
{
  quo_each (const RunResult, run, piece->runs)
    {
      self->is_exhausted = quo_totals_n_runs (self->totals) >= self->plan->n_runs;
      if (self->is_exhausted)
        return FALSE;
      quo_totals_add (self->totals, run->result, 1, run->reason);
      if (run->is_unchecked && self->unchecked == NULL)
        self->unchecked = g_strdup (run->reason);
    }
  for (guint i = 0; i < quo_scenario_n_expectations (self->base); i++)
    if (quo_map_contains (&piece->decided, i))
      quo_map_set (&self->decided, i, TRUE);
  self->found = g_steal_pointer (&piece->found);
  self->finding = g_steal_pointer (&piece->finding);

  return self->found == NULL;
}

static gboolean
tell_piece (guint    index,
            gpointer result,
            gpointer user_data)
{
  Orders *self = user_data;
  Piece *piece = result;

  if (!count_runs (self, piece))
    return FALSE;
  while (piece->states->len > 0)
    {
      State *state = g_ptr_array_steal_index (piece->states, 0);
      gint64 past = (gint64) (state->past >> 1);
      State *same = quo_map_lookup (&self->by_past, past);

      if (same != NULL)
        {
          same->n_orders = sum (same->n_orders, state->n_orders);
          state_free (state);
          continue;
        }
      g_ptr_array_add (self->reached, state);
      quo_map_insert (&self->by_past, past, state);
    }

  return TRUE;
}

static void
tell_progress (guint    n_done,
               gpointer user_data)
{
  Orders *self = user_data;

  if (self->progress != NULL)
    self->progress (self->n_steps, quo_totals_n_runs (self->totals), self->user_data);
}

static void
clear_piece (gpointer result,
             gpointer user_data)
{
  Piece *self = result;

  quo_each (RunResult, run, self->runs)
    g_free (run->reason);
  g_array_unref (self->runs);
  quo_map_clear (&self->decided);
  g_ptr_array_unref (self->states);
  g_clear_pointer (&self->found, quo_scenario_unref);
  g_free (self->finding);
  g_free (self);
}

static gboolean
is_at_end (const State *state)
{
  return state->choices->len == 0 && state->next == QUO_TIME_NEVER;
}

/* Takes out the orders in which nothing is left to come, and counts them. */
static void
count_ended (Orders          *self,
             QuoOrdersResult *result)
{
  for (guint i = 0; i < self->states->len; )
    {
      const State *state = self->states->pdata[i];

      if (!is_at_end (state))
        {
          i++;
          continue;
        }
      result->n_orders = sum (result->n_orders, state->n_orders);
      result->n_different++;
      g_ptr_array_remove_index (self->states, i);
    }
}

/* Takes every order one step further. Returns FALSE if it was stopped, reached a limit
 * or found a failure. */
static gboolean
advance (Orders              *self,
         const volatile gint *is_cancelled)
{
  static const QuoParallelWork pieces = {
    make_piece, tell_piece, tell_progress, clear_piece
  };
  guint n = self->states->len;
  guint n_told;

  self->reached = g_ptr_array_new_with_free_func (state_free);
  self->n_runs_left = self->plan->n_runs - quo_totals_n_runs (self->totals);
  n_told = quo_parallel_do (&pieces, n, self->plan->n_threads, is_cancelled, self);
  quo_map_clear (&self->by_past);
  if (n_told == n && self->found == NULL && !self->is_exhausted
      && self->totals->counts[QUO_TRIAL_CUT_SHORT] == 0)
    {
      g_ptr_array_unref (self->states);
      self->states = g_steal_pointer (&self->reached);
      self->n_steps++;
      return TRUE;
    }
  g_clear_pointer (&self->reached, g_ptr_array_unref);

  return FALSE;
}

/* Returns the topology without the latencies between its regions. */
static QuoJson *
without_latencies (const QuoJson *topology)
{
  const QuoJson *old = quo_json_get (topology, "regions");
  QuoJson *regions;

  if (old == NULL)
    return quo_json_ref (topology);

  regions = quo_json_new_object ();
  for (guint i = 0; i < quo_json_length (old); i++)
    quo_json_add (regions, quo_json_key (old, i), quo_json_new_object ());

  return quo_json_with (topology, "regions", regions);
}

/* Returns the scenario without random faults, on a network that delivers only by
 * script. */
static QuoScenario *
make_base (QuoScenario     *scenario,
           const QuoGoals  *goals,
           GError         **error)
{
  g_autoptr (QuoJson) root = quo_variant_base (scenario, goals);
  const QuoJson *topology = quo_json_get (quo_json_get (root, "network"), "topology");
  QuoJson *network = quo_json_new_object ();

  quo_json_add_text (network, "latency", QUO_SCRIPTED_LATENCY_TEXT);
  quo_json_add_text (network, "client-latency", "0s");
  if (topology != NULL)
    quo_json_add (network, "topology", without_latencies (topology));
  quo_json_replace (&root, "network", network);
  quo_json_replace (&root, "ending", NULL);

  return quo_scenario_with_json (scenario, root, error);
}

static void
orders_clear (Orders *self)
{
  g_clear_pointer (&self->states, g_ptr_array_unref);
  quo_map_clear (&self->decided);
  g_free (self->unchecked);
  g_clear_pointer (&self->goals, quo_goals_free);
  g_clear_pointer (&self->config, quo_sim_config_unref);
  g_clear_pointer (&self->base, quo_scenario_unref);
  g_clear_pointer (&self->found, quo_scenario_unref);
  g_free (self->finding);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Orders, orders_clear)

/* Makes the first state, in which all nodes have started. There is none if the start
 * already breaks a goal or reaches a limit. */
static void
begin (Orders *self)
{
  Piece *piece = piece_new ();
  State *first = reach (self, quo_variant_actions_new (), 0, piece, NULL);

  self->states = g_ptr_array_new_with_free_func (state_free);
  count_runs (self, piece);
  clear_piece (piece, self);
  if (first == NULL)
    return;
  first->n_orders = 1;
  g_ptr_array_add (self->states, first);
}

/* Returns why an untested model is undecided in the scenario's own run too, or NULL if the
 * orders were only too short for it. */
static char *
find_undecidable (Orders              *self,
                  const volatile gint *is_cancelled)
{
  g_autoptr (QuoScenario) scenario = quo_goals_apply (self->goals, self->plan->scenario);
  g_autoptr (QuoRun) run = quo_run_new (scenario, quo_run_planned_end (self->plan->scenario),
                                        is_cancelled, NULL, NULL);

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (run, i);

      if (!quo_map_contains (&self->decided, i) && outcome->verdict == QUO_VERDICT_UNDECIDED)
        return g_strdup_printf ("%s: %s", outcome->caption, outcome->finding);
    }

  return NULL;
}

/* Lists the models that no run decided. A run that is only too short for a model passes,
 * provided that the search tested anything. */
static void
settle_undecided (Orders              *self,
                  QuoChecklist        *checklist,
                  const volatile gint *is_cancelled)
{
  const GQueue *groups = checklist->groups;
  QuoTotals *totals = self->totals;
  char *reason = NULL;

  for (guint i = 0; i < quo_scenario_n_expectations (self->base); i++)
    if (!quo_map_contains (&self->decided, i))
      quo_goals_mark_untested (self->goals, i, checklist);
  if (groups[QUO_CHECKLIST_INVARIANTS].length + groups[QUO_CHECKLIST_TESTED].length == 0)
    return;

  if (self->unchecked != NULL)
    reason = g_strdup (self->unchecked);
  else if (groups[QUO_CHECKLIST_UNTESTED].length + groups[QUO_CHECKLIST_DISABLED].length > 0
           && self->found == NULL && totals->counts[QUO_TRIAL_CUT_SHORT] == 0)
    reason = find_undecidable (self, is_cancelled);
  g_free (totals->reasons[QUO_TRIAL_UNDECIDED]);
  totals->reasons[QUO_TRIAL_UNDECIDED] = reason;
  if (reason != NULL)
    return;
  totals->counts[QUO_TRIAL_PASSED] += totals->counts[QUO_TRIAL_UNDECIDED];
  totals->counts[QUO_TRIAL_UNDECIDED] = 0;
}

/**
 * quo_try_orders:
 * @plan: what is tried, and how far
 * @is_cancelled: (nullable): ends it soon when it is not zero
 * @progress: (nullable): called many times a second, in this thread
 * @user_data: for @progress
 * @ret_result: (out caller-allocates): what came of it
 * @error: return location: the plan's goal is unknown
 *
 * Follows every order in which the scenario's messages and timers can come. A message may
 * take any time; of a node's timers the one that runs out first comes first. What the
 * script does, and disks and workloads, comes by itself when time passes, which it may do
 * between any two steps. Invariants and consistency models are judged after each step.
 *
 * Returns: %TRUE if every order was followed as far as planned, or one breaks a goal.
 *   %FALSE without @error means that it was stopped early; all orders up to the
 *   result's number of steps held.
 */
gboolean
quo_try_orders (const QuoOrdersPlan    *plan,
                const volatile gint    *is_cancelled,
                QuoOrdersProgressFunc   progress,
                gpointer                user_data,
                QuoOrdersResult        *ret_result,
                GError                **error)
{
  g_auto (Orders) self = { .plan = plan, .progress = progress, .user_data = user_data };
  gboolean is_whole;

  g_return_val_if_fail (plan != NULL && plan->scenario != NULL, FALSE);

  *ret_result = (QuoOrdersResult) { 0 };
  self.warning = &ret_result->warning;
  self.totals = &ret_result->totals;
  self.goals = quo_goals_new (plan->scenario, plan->only, error);
  if (self.goals == NULL)
    return FALSE;
  if (quo_goals_seeks_harm (self.goals))
    {
      g_set_error (error, QUO_GOALS_ERROR, QUO_GOALS_ERROR_UNKNOWN,
                   _("interleavings are checked only for invariants and models; search for “%s” "
                     "without --every-order"), plan->only);
      return FALSE;
    }
  quo_goals_keep_models (self.goals);
  self.base = make_base (plan->scenario, self.goals, error);
  if (self.base == NULL)
    return FALSE;

  self.config = quo_scenario_config (plan->scenario);
  quo_goals_list (self.goals, plan->scenario, &ret_result->checklist);
  begin (&self);
  is_whole = self.states->len > 0;
  count_ended (&self, ret_result);
  while (is_whole && self.states->len > 0 && self.n_steps < plan->n_steps)
    {
      is_whole = advance (&self, is_cancelled);
      if (is_whole)
        count_ended (&self, ret_result);
    }
  for (guint i = 0; i < self.states->len; i++)
    ret_result->n_orders = sum (ret_result->n_orders,
                                ((State *) self.states->pdata[i])->n_orders);
  settle_undecided (&self, &ret_result->checklist, is_cancelled);
  ret_result->n_different += self.states->len;
  ret_result->n_steps = self.n_steps;
  ret_result->has_undecided_invariant = self.unchecked != NULL;
  ret_result->n_runs = quo_totals_n_runs (self.totals);
  ret_result->scenario = g_steal_pointer (&self.found);
  ret_result->finding = g_steal_pointer (&self.finding);

  return is_whole || ret_result->scenario != NULL;
}

/**
 * quo_orders_result_held:
 * @self: a result without a failure
 *
 * Short orders may complete no operation, in which case only invariants are checked.
 *
 * Returns: (transfer full) (nullable): a translated statement of what held; %NULL if
 *   nothing was checked, or if the scenario cannot decide one of its models
 */
char *
quo_orders_result_held (const QuoOrdersResult *self)
{
  g_autofree char *n_orders = g_strdup_printf ("%" G_GUINT64_FORMAT, self->n_orders);

  if (self->n_steps == 0 && self->totals.counts[QUO_TRIAL_CUT_SHORT] > 0)
    return NULL;
  if (self->totals.counts[QUO_TRIAL_PASSED] == 0)
    return NULL;
  if (self->has_undecided_invariant)
    return g_strdup_printf (_("No violation found, but an invariant is undecided in some "
                              "interleavings (interleavings explored: %s, depth: %u, distinct: %u)"),
                            n_orders, self->n_steps, self->n_different);
  if (self->checklist.groups[QUO_CHECKLIST_UNTESTED].length == 0)
    return g_strdup_printf (
      _("Holds in all interleavings (interleavings explored: %s, depth: %u, distinct: %u)"),
      n_orders, self->n_steps, self->n_different);

  return g_strdup_printf (_("The invariants hold in all interleavings, but a consistency model "
                            "is undecided (interleavings explored: %s, depth: %u, distinct: %u)"),
                          n_orders, self->n_steps, self->n_different);
}

/**
 * quo_orders_result_clear:
 * @self: what came of it
 */
void
quo_orders_result_clear (QuoOrdersResult *self)
{
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->finding, g_free);
  g_clear_pointer (&self->warning, g_free);
  quo_totals_clear (&self->totals);
  quo_checklist_clear (&self->checklist);
}
