/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Delta debugging (Zeller and Hildebrandt 2002) removes parts, large ones first, and
 * keeps each variant that still breaks the same goal in the same way. The order of
 * attempts is fixed, so a scenario always shrinks to the same result.
 */

#include "explore/shrink.h"

#include "base/random.h"
#include "explore/cause.h"
#include "explore/narrate.h"
#include "explore/variant.h"
#include "json/members.h"
#include "scenario/faults.h"
#include "scenario/program.h"

#include <string.h>

#define N_RUNS_MAX   6000
#define N_ROUNDS_MAX 4

/* A script with more actions than this goes through shake(). */
#define FEW_ACTIONS   7
#define N_SHAKES_MAX  300

#define N_REDRAWS_MAX 4
/* The effort of a redraw for a script with more than FEW_ACTIONS. */
#define HIGH_EFFORT   8

typedef struct
{
  QuoScenario         *best;
  QuoRun              *run;    /* of @best */
  QuoBreach           *breach; /* of @run */
  QuoGoals            *goals;  /* what is broken, alone */
  char                *cause;  /* of the original failure */
  guint64              violated; /* bit mask of the invariants that a run may violate */
  gboolean             is_exact; /* a variant must fail at the same time with the same text */
  guint                n_runs;
  guint                n_kept; /* actions at the start of the script that must stay */
  gboolean             is_mistake; /* a deliberate one of the protocol is to blame */
  gboolean             is_timed;   /* the protocol relies on how long things take */
  const volatile gint *is_cancelled;
  QuoRedrawFunc        redraw;     /* or NULL */
  gpointer             redraw_data;
} Shrink;

static void
clear_best (Shrink *self)
{
  g_clear_pointer (&self->best, quo_scenario_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->breach, quo_breach_free);
}

static gboolean
is_over (const Shrink *self)
{
  return self->n_runs >= N_RUNS_MAX
         || (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled) != 0);
}

/* Whether the goal holds without the protocol's deliberate fault. */
static gboolean
holds_without_mistake (const Shrink *self,
                       QuoScenario  *scenario)
{
  g_autoptr (QuoJson) root = quo_json_without (quo_scenario_json (scenario), "fault");
  g_autoptr (QuoScenario) mended = quo_scenario_with_json (scenario, root, NULL);
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (QuoBreach) breach = NULL;

  if (mended == NULL)
    return FALSE;
  run = quo_run_new (mended, QUO_TIME_NEVER, NULL, NULL, NULL);
  breach = quo_goals_judge (self->goals, run);

  return breach == NULL;
}

static guint64
violated_in (QuoRun *run)
{
  guint64 mask = 0;

  for (guint i = 0; i < quo_sim_n_violations (quo_run_sim (run)); i++)
    mask |= G_GUINT64_CONSTANT (1) << quo_sim_violation (quo_run_sim (run), i)->invariant;

  return mask;
}

static gboolean
is_same_failure (const Shrink    *self,
                 QuoRun          *run,
                 const QuoBreach *breach)
{
  g_autofree char *cause = quo_breach_cause (breach, run);

  if (self->is_exact)
    return breach->time == self->breach->time && g_str_equal (breach->text, self->breach->text);

  return g_str_equal (cause, self->cause) && (violated_in (run) & ~self->violated) == 0;
}

/* Makes @scenario the best so far if it has the same failure. */
static gboolean
accept (Shrink      *self,
        QuoScenario *scenario)
{
  g_autoptr (QuoRun) run = NULL;
  QuoBreach *breach;

  if (scenario == NULL || is_over (self))
    return FALSE;
  self->n_runs++;
  run = quo_run_new (scenario, QUO_TIME_NEVER, self->is_cancelled, NULL, NULL);
  breach = quo_run_status (run) != QUO_SIM_CANCELLED
           ? quo_goals_judge (self->goals, run) : NULL;
  if (breach == NULL)
    return FALSE;
  if (!is_same_failure (self, run, breach)
      || (self->is_mistake && !holds_without_mistake (self, scenario)))
    {
      quo_breach_free (breach);
      return FALSE;
    }

  clear_best (self);
  self->best = quo_scenario_ref (scenario);
  self->run = g_steal_pointer (&run);
  self->breach = breach;

  return TRUE;
}

/* Consumes @root. */
static gboolean
try_root (Shrink  *self,
          QuoJson *root)
{
  g_autoptr (QuoJson) owned = root;
  g_autoptr (QuoScenario) scenario = quo_scenario_with_json (self->best, owned, NULL);

  return accept (self, scenario);
}

static const QuoJson *
root_of (const Shrink *self)
{
  return quo_scenario_json (self->best);
}

static gboolean
try_without (Shrink     *self,
             const char *key)
{
  return quo_json_get (root_of (self), key) != NULL
         && try_root (self, quo_json_without (root_of (self), key));
}

/* Consumes @value. */
static gboolean
try_with (Shrink     *self,
          const char *key,
          QuoJson    *value)
{
  return try_root (self, quo_json_with (root_of (self), key, value));
}

static gboolean
try_text (Shrink     *self,
          const char *path,
          const char *value)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value (self->best, path, value,
                                                              NULL);

  return accept (self, scenario);
}

static gboolean
try_until (Shrink  *self,
           QuoTime  until)
{
  return until > 0 && until < quo_scenario_until (self->best)
         && try_with (self, "until", quo_json_new_time (until));
}

/* Ends the run soon after the violation. */
static void
cut_end (Shrink *self)
{
  QuoTime soon = (self->breach->time / QUO_MILLISECOND + 1) * QUO_MILLISECOND;

  if (!try_until (self, soon))
    while (try_until (self, quo_scenario_until (self->best) * 3 / 4
                              / QUO_MILLISECOND * QUO_MILLISECOND))
      ;
}

static QuoJson *
without_range (const QuoJson *array,
               guint          first,
               guint          n)
{
  QuoJson *rest = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (array); i++)
    if (i < first || i >= first + n)
      quo_json_append (rest, quo_json_ref (quo_json_nth (array, i)));

  return rest;
}

/* Removes items of an array. It begins at the end, because that leaves the earlier part
 * of the run unchanged. */
static gboolean
thin_out (Shrink     *self,
          const char *key)
{
  gboolean is_smaller = FALSE;
  guint size = quo_json_length (quo_json_get (root_of (self), key)) - self->n_kept;

  for (; size > 0 && !is_over (self); size /= 2)
    {
      guint end = quo_json_length (quo_json_get (root_of (self), key));

      while (end > self->n_kept && !is_over (self))
        {
          guint n = MIN (size, end - self->n_kept);

          is_smaller |= try_with (self, key,
                                  without_range (quo_json_get (root_of (self), key),
                                                 end - n, n));
          end -= n;
        }
    }

  return is_smaller;
}

/* Returns the action up to a tenth earlier or later. */
static QuoJson *
moved (const QuoJson *action,
       QuoStream     *dice)
{
  QuoTime time = quo_json_get_time (action, "at", QUO_TIME_NEVER);

  if (time == QUO_TIME_NEVER)
    return quo_json_ref (action);

  time += (QuoTime) ((quo_unit (quo_stream_next (dice)) - .5) / 5 * (double) time)
          / QUO_MILLISECOND * QUO_MILLISECOND;

  return quo_json_with (action, "at", quo_json_new_time (MAX (time, 0)));
}

/* Returns the script with some operations removed and some actions moved. */
static QuoJson *
shaken_script (const QuoJson *script,
               QuoStream     *dice)
{
  QuoJson *shaken = quo_json_new_array ();
  double share = .1 + .5 * quo_unit (quo_stream_next (dice));

  for (guint i = 0; i < quo_json_length (script); i++)
    {
      QuoJson *action = quo_json_nth (script, i);

      if (quo_variant_is_operation (action) && quo_toss (dice, share))
        continue;
      quo_json_append (shaken, quo_toss (dice, .5) ? moved (action, dice)
                                                   : quo_json_ref (action));
    }

  return shaken;
}

/* A violation may depend on exact timing, so that no single operation can be removed.
 * This removes several at once, and draws new times and seeds until the violation comes
 * back. */
static gboolean
shake (Shrink    *self,
       QuoStream *dice)
{
  static const char * const networks[] = {
    "{ \"latency\": \"2ms\" }", "{ \"latency\": \"5ms\" }", "{ \"latency\": \"10ms\" }"
  };

  for (guint i = 0; i < N_SHAKES_MAX && !is_over (self); i++)
    {
      const QuoJson *root = root_of (self);
      g_autoptr (QuoJson) scripted = NULL;
      g_autoptr (QuoScenario) thrown = NULL;
      g_autoptr (QuoScenario) calm = NULL;

      scripted = quo_json_with (root, "script",
                                shaken_script (quo_json_get (root, "script"), dice));
      thrown = quo_scenario_with_json (self->best, scripted, NULL);
      if (thrown != NULL && quo_toss (dice, .7))
        {
          QuoScenario *seeded =
            quo_scenario_with_seed (thrown, 1 + quo_stream_bounded (dice, 1000));

          quo_scenario_unref (thrown);
          thrown = seeded;
        }
      if (thrown != NULL && !self->is_timed && !quo_scenario_has_programs (thrown)
          && quo_toss (dice, .5))
        calm = quo_scenario_with_value (
          thrown, "/network", networks[quo_stream_bounded (dice, G_N_ELEMENTS (networks))],
          NULL);
      if (thrown != NULL
          && quo_scenario_n_actions (thrown) < quo_scenario_n_actions (self->best)
          && accept (self, calm != NULL ? calm : thrown))
        return TRUE;
    }

  return FALSE;
}

/* Turns the workloads into scripted operations, which can then be removed. */
static void
spell_out (Shrink *self)
{
  g_autoptr (QuoScenario) scripted =
    quo_scenario_with_workload_scripted (self->best, quo_run_trace (self->run), NULL);

  accept (self, scripted);
}

/* Tries constant times for network and disk. They are easier to follow, and do not
 * change when a message is removed. */
static void
calm_surroundings (Shrink *self)
{
  static const char * const times[] = { "10ms", "5ms", "2ms", "1ms", "20ms", "50ms" };

  if (self->is_timed)
    return;
  try_without (self, "disk");
  for (guint i = 0; i < G_N_ELEMENTS (times) && !is_over (self); i++)
    {
      g_autofree char *network = g_strdup_printf ("{ \"latency\": \"%s\" }", times[i]);

      /* A program is told the topology, which is thus part of its workload. */
      if (quo_scenario_has_programs (self->best) ? try_text (self, "/network/latency", times[i])
                                                 : try_text (self, "/network", network))
        break;
    }
  for (guint i = 0; i < G_N_ELEMENTS (times) && !is_over (self); i++)
    if (quo_json_get (root_of (self), "disk") == NULL
        || try_text (self, "/disk/sync", times[i]))
      break;
}

static gboolean
is_named (const QuoJson *value,
          const char    *name)
{
  if (quo_json_kind (value) == QUO_JSON_STRING)
    return strcmp (quo_json_text (value), name) == 0;
  for (guint i = 0; i < quo_json_length (value); i++)
    if (is_named (quo_json_nth (value, i), name))
      return TRUE;

  return FALSE;
}

/* Returns the groups without the node. A group that becomes empty is left out. */
static QuoJson *
without_member (const QuoJson *groups,
                const char    *name)
{
  QuoJson *rest = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (groups); i++)
    {
      QuoJson *group = quo_json_new_array ();
      const QuoJson *old = quo_json_nth (groups, i);

      for (guint k = 0; k < quo_json_length (old); k++)
        if (!is_named (quo_json_nth (old, k), name))
          quo_json_append (group, quo_json_ref (quo_json_nth (old, k)));
      if (quo_json_length (group) > 0)
        quo_json_append (rest, group);
      else
        quo_json_unref (group);
    }

  return rest;
}

/* Returns the script without the actions that name the node. */
static QuoJson *
script_without (const QuoJson *script,
                const char    *name)
{
  QuoJson *rest = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (script); i++)
    {
      QuoJson *action = quo_json_nth (script, i);
      const QuoJson *groups = quo_json_get (action, "groups");

      if (groups != NULL)
        quo_json_append (rest, quo_json_with (action, "groups",
                                              without_member (groups, name)));
      else if (!is_named (action, name))
        quo_json_append (rest, quo_json_ref (action));
    }

  return rest;
}

/* Returns the clients, with those at the node moved to @other. */
static QuoJson *
clients_without (const QuoJson *clients,
                 const char    *name,
                 const char    *other)
{
  QuoJson *rest = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      QuoJson *client = quo_json_nth (clients, i);

      if (g_strcmp0 (quo_json_get_text (client, "at"), name) == 0)
        quo_json_append (rest, quo_json_with (client, "at", quo_json_new_string (other)));
      else
        quo_json_append (rest, quo_json_ref (client));
    }

  return rest;
}

/* Begins with the last node, so that the others keep their random streams. */
static gboolean
drop_nodes (Shrink *self)
{
  gboolean is_smaller = FALSE;

  for (guint i = quo_scenario_n_nodes (self->best); i > 0 && !is_over (self); i--)
    {
      const QuoJson *root = root_of (self);
      const QuoJson *nodes = quo_json_get (root, "nodes");
      g_autofree char *name = NULL;
      g_autofree char *other = NULL;
      g_autoptr (QuoJson) fewer = NULL;
      g_autoptr (QuoJson) moved = NULL;

      if (quo_json_kind (nodes) != QUO_JSON_ARRAY || quo_json_length (nodes) < 2)
        break;
      name = quo_scenario_participant (self->best, i - 1);
      other = quo_scenario_participant (self->best, i == 1 ? 1 : 0);
      fewer = quo_json_with (root, "nodes", without_range (nodes, i - 1, 1));
      if (quo_json_get (root, "clients") == NULL)
        moved = quo_json_ref (fewer);
      else
        moved = quo_json_with (fewer, "clients",
                               clients_without (quo_json_get (root, "clients"), name,
                                                other));
      is_smaller |= try_root (self,
                              quo_json_with (moved, "script",
                                             script_without (quo_json_get (root, "script"),
                                                             name)));
    }

  return is_smaller;
}

/* Returns that client, or the options if @client is negative. */
static const QuoJson *
object_at (const Shrink *self,
           int           client)
{
  if (client < 0)
    return quo_json_get (root_of (self), "options");

  return quo_json_nth (quo_json_get (root_of (self), "clients"), (guint) client);
}

/* Tries @object, which it takes, in the place of object_at(). */
static gboolean
try_object (Shrink  *self,
            int      client,
            QuoJson *object)
{
  if (client < 0 && quo_json_length (object) == 0)
    {
      quo_json_unref (object);
      return try_without (self, "options");
    }
  if (client < 0)
    return try_with (self, "options", object);

  return try_with (self, "clients",
                   quo_json_with_nth (quo_json_get (root_of (self), "clients"),
                                      (guint) client, object));
}

/* An option with named values selects an algorithm, a data type or a consistency level. */
static gboolean
is_choice (const Shrink *self,
           const char   *key)
{
  const QuoOptionSpec *options = quo_scenario_protocol (self->best)->declaration.options;

  for (guint i = 0; options != NULL && options[i].id != NULL; i++)
    if (g_str_equal (options[i].id, key))
      return options[i].type == QUO_OPTION_ENUM;

  return FALSE;
}

/* Takes members away that change nothing, such as an option that may as well have its
 * default. */
static void
drop_members (Shrink *self,
              int     client)
{
  static const char * const kept[] = { "id", "at", NULL };

  for (guint i = quo_json_length (object_at (self, client)); i > 0 && !is_over (self); i--)
    {
      const QuoJson *object = object_at (self, client);
      const char *key = quo_json_key (object, i - 1);

      self->is_exact = is_choice (self, key);
      if (client < 0 || !g_strv_contains (kept, key))
        try_object (self, client, quo_json_without (object, key));
    }
  self->is_exact = FALSE;
}

static void
simplify_surroundings (Shrink *self)
{
  guint n_clients = quo_json_length (quo_json_get (root_of (self), "clients"));

  /* The options and the clients define the workload that a program was written for. */
  if (quo_scenario_has_programs (self->best))
    return;
  if (!self->is_timed)
    drop_members (self, -1);
  for (guint i = 0; i < n_clients; i++)
    drop_members (self, (int) i);
}

/* Returns the script with each action @by earlier. */
static QuoJson *
earlier_script (const QuoJson *script,
                QuoTime        by)
{
  QuoJson *earlier = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (script); i++)
    {
      QuoJson *action = quo_json_ref (quo_json_nth (script, i));
      QuoTime time = quo_json_get_time (action, "at", QUO_TIME_NEVER);

      if (time != QUO_TIME_NEVER)
        quo_json_replace (&action, "at", quo_json_new_time (MAX (time - by, 0)));
      quo_json_append (earlier, action);
    }

  return earlier;
}

/* Moves the whole script towards the start, so that a viewer need not wait. */
static void
begin_earlier (Shrink *self)
{
  QuoTime first = QUO_TIME_NEVER;

  for (guint i = 0; i < quo_scenario_n_actions (self->best); i++)
    first = MIN (first, quo_scenario_action_time (self->best, i));
  for (QuoTime part = 8; part > 0 && first != QUO_TIME_NEVER && !is_over (self); part--)
    {
      QuoTime by = first / 8 * part / QUO_MILLISECOND * QUO_MILLISECOND;

      if (by > 0
          && try_with (self, "script",
                       earlier_script (quo_json_get (root_of (self), "script"), by)))
        break;
    }
  cut_end (self);
}

/* Rounds as coarsely as possible: 1234567 ns becomes 1 ms, or 1.2 ms, or 1.23 ms. */
static gboolean
try_rounded (Shrink     *self,
             guint       nth,
             const char *key)
{
  const QuoJson *script = quo_json_get (root_of (self), "script");
  const QuoJson *action = quo_json_nth (script, nth);
  QuoTime time = quo_json_get_time (action, key, 0);

  for (QuoTime unit = 100 * QUO_MILLISECOND; unit >= 10 * QUO_MICROSECOND; unit /= 10)
    {
      QuoTime round = (time + (time < 0 ? -unit : unit) / 2) / unit * unit;

      if (round == time)
        return FALSE;
      if (round != 0
          && try_with (self, "script",
                       quo_json_with_nth (script, nth,
                                          quo_json_with (action, key,
                                                         quo_json_new_time (round)))))
        return TRUE;
    }

  return FALSE;
}

static void
round_times (Shrink *self)
{
  static const char * const keys[] = { "at", "lasts", "by" };

  for (guint i = self->n_kept; i < quo_scenario_n_actions (self->best); i++)
    for (guint k = 0; k < G_N_ELEMENTS (keys) && !is_over (self); k++)
      try_rounded (self, i, keys[k]);
}

static void
take_away (Shrink *self)
{
  gboolean is_smaller = TRUE;

  for (guint i = 0; i < N_ROUNDS_MAX && is_smaller && !is_over (self); i++)
    {
      is_smaller = thin_out (self, "script");
      is_smaller |= thin_out (self, "clients");
      is_smaller |= drop_nodes (self);
      cut_end (self);
    }
  calm_surroundings (self);
}

/* Shrinks another failing scenario, and adopts it if its script ends up shorter. */
static void
try_alternative (Shrink      *self,
                 QuoScenario *scenario)
{
  Shrink other = *self;

  other.best = NULL;
  other.run = NULL;
  other.breach = NULL;
  if (accept (&other, scenario))
    {
      take_away (&other);
      if (quo_scenario_n_actions (other.best) < quo_scenario_n_actions (self->best))
        accept (self, other.best);
    }
  self->n_runs = other.n_runs;
  clear_best (&other);
}

/* Every operation consumes random latencies and resets timers, so removing one makes
 * the faults miss even if the violation does not involve it. This removes the whole
 * script and searches for faults that fit the new timing. It cannot succeed for models
 * or programs, which are checked through operations. */
static void
drop_timing_operations (Shrink *self)
{
  if (self->redraw == NULL || self->breach->invariant < 0
      || quo_scenario_has_programs (self->best))
    return;

  for (guint i = 0; i < N_REDRAWS_MAX && !is_over (self); i++)
    {
      guint n_actions = quo_scenario_n_actions (self->best);
      guint n_faults = quo_scenario_n_interventions (self->best);
      gboolean is_long = n_actions > FEW_ACTIONS;
      g_autoptr (QuoJson) root = quo_json_without (root_of (self), "script");
      g_autoptr (QuoScenario) idle = quo_scenario_with_json (self->best, root, NULL);
      g_autoptr (QuoRun) run = NULL;

      if (idle == NULL || n_faults == 0 || (n_faults == n_actions && !is_long))
        return;
      run = self->redraw (idle, self->goals, is_long ? HIGH_EFFORT : 1, self->redraw_data);
      if (run == NULL)
        return;
      try_alternative (self, quo_run_scenario (run));
    }
}

static void
make_smaller (Shrink *self)
{
  QuoStream dice = { quo_stream_key (1, 2, 0, 0), 0 };

  cut_end (self);
  thin_out (self, "script");
  spell_out (self);
  calm_surroundings (self);
  take_away (self);
  while (quo_scenario_n_actions (self->best) > FEW_ACTIONS && shake (self, &dice))
    take_away (self);
  drop_timing_operations (self);
  simplify_surroundings (self);
  begin_earlier (self);
  round_times (self);
  cut_end (self);
}

/* "The third read returns 2" also fails in a run that ends at once, or has no reads.
 * So for such a goal only the faults that the search has added are taken away. */
static void
drop_added_faults (Shrink *self,
                   guint   n_own_actions)
{
  self->n_kept = n_own_actions;
  while (thin_out (self, "script"))
    continue;
  round_times (self);
}

/* Makes the scenario of @run smaller for as long as it breaks one of @goals in the same way.
 * Returns it with a story and an expectation of the failure. After cancelling, or if the
 * failure does not repeat, that is the smallest scenario so far. The script begins with
 * @n_own_actions that the search did not add. */
QuoScenario *
quo_shrink (QuoRun               *run,
            const QuoGoals       *goals,
            guint                 n_own_actions,
            QuoRedrawFunc         redraw,
            gpointer              redraw_data,
            const volatile gint  *is_cancelled,
            guint                *ret_n_runs,
            char                **ret_finding)
{
  QuoScenario *scenario = quo_run_scenario (run);
  guint survives = quo_scenario_protocol (scenario)->declaration.survives;
  Shrink self = {
    .best = quo_scenario_ref (scenario),
    .run = quo_run_ref (run),
    .breach = quo_goals_judge (goals, run),
    .is_timed = survives != 0 && (survives & QUO_FAILURE_DELAY) == 0,
    .is_cancelled = is_cancelled,
    .redraw = redraw,
    .redraw_data = redraw_data,
  };
  QuoScenario *told;

  g_assert (self.breach != NULL);

  /* A breach counts expectations, so it fits only the goals that it was judged by. */
  self.goals = quo_goals_new_broken (goals, self.breach);
  self.cause = quo_breach_cause (self.breach, run);
  /* One bug in a built-in protocol violates several invariants. In a program, a new violation
   * means that the variant lacks something that the program needs. */
  self.violated = quo_scenario_has_programs (scenario) ? violated_in (run) : G_MAXUINT64;
  if (try_root (&self, quo_goals_put (self.goals, root_of (&self))))
    {
      goals = self.goals;
      self.is_mistake = quo_scenario_has_mistakes (scenario)
                        && holds_without_mistake (&self, self.best);
      if (self.breach->is_general)
        make_smaller (&self);
      else
        drop_added_faults (&self, n_own_actions);
    }
  told = quo_narrate (self.run, goals, self.breach);
  *ret_n_runs = self.n_runs;
  *ret_finding = g_strdup (self.breach->text);

  clear_best (&self);
  quo_goals_free (self.goals);
  g_free (self.cause);

  return told;
}
