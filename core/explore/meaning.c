/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each trial runs the cluster without its script and its clients. Some nodes crash for
 * good when it has settled, and from then on one client keeps trying to write. */

#include "explore/meaning.h"

#include "explore/variant.h"
#include "json/members.h"
#include "run/run.h"

/* Up to so many nodes every set of them is tried. */
#define EXHAUSTED_MAX 7
/* The cluster has half of the scenario's time to settle, within these bounds ... */
#define SETTLE_LEAST (3 * QUO_SECOND)
#define SETTLE_MOST  (30 * QUO_SECOND)
/* ... and the trial ends after so many times as long. */
#define N_SETTLES  5
#define N_WRITES   5 /* in the time of settling */
#define EVENTS_MAX 300000

#define BIT(node) (G_GUINT64_CONSTANT (1) << (node))

typedef struct
{
  QuoScenario         *scenario;
  const volatile gint *is_cancelled;
  guint                n_nodes;
  QuoTime              settle;
  QuoOpKind            op;
  gboolean             is_spoilt; /* a trial did not come to its end */
} Trials;

static QuoJson *
add_action (QuoJson    *script,
            const char *what,
            QuoTime     at)
{
  QuoJson *action = quo_variant_action (at, what);

  quo_json_append (script, action);

  return action;
}

/* The client sits beside @home. It has the name of the scenario's first one, if there is
 * one, and the others stay idle: links may name them. */
static QuoJson *
make_clients (const Trials *self,
              guint         home)
{
  const QuoJson *old = quo_json_get (quo_scenario_json (self->scenario), "clients");
  QuoJson *clients = quo_json_new_array ();

  for (guint i = 0; i < MAX (quo_json_length (old), 1); i++)
    {
      QuoJson *client = quo_json_new_object ();

      quo_json_add (client, "id",
                    i < quo_json_length (old)
                    ? quo_json_ref (quo_json_get (quo_json_nth (old, i), "id"))
                    : quo_json_new_string ("writer"));
      quo_json_add (client, "at",
                    quo_variant_name (self->scenario, home));
      quo_json_append (clients, client);
    }

  return clients;
}

static QuoScenario *
make_trial (const Trials *self,
            guint64       down,
            guint         home)
{
  static const char * const kept[] = {
    "quorate", "seed", "protocol", "options", "fault", "nodes", "network", "disk", "initial"
  };
  const QuoJson *old = quo_scenario_json (self->scenario);
  g_autoptr (QuoJson) root = quo_json_new_object ();
  QuoJson *clients = make_clients (self, home);
  QuoJson *script = quo_json_new_array ();
  QuoJson *limits = quo_json_new_object ();
  QuoJson *write;

  for (guint i = 0; i < G_N_ELEMENTS (kept); i++)
    if (quo_json_get (old, kept[i]) != NULL)
      quo_json_add (root, kept[i], quo_json_ref (quo_json_get (old, kept[i])));
  for (guint i = 0; i < self->n_nodes; i++)
    if ((down & BIT (i)) != 0)
      quo_json_add (add_action (script, "crash", self->settle), "node",
                    quo_variant_name (self->scenario, i));
  write = add_action (script, quo_op_names[self->op], self->settle);
  quo_json_add (write, "every", quo_json_new_time (self->settle / N_WRITES));
  quo_json_add (write, "client",
                quo_json_ref (quo_json_get (quo_json_nth (clients, 0), "id")));
  quo_json_add (write, "value", quo_json_new_int (1));
  quo_json_add (limits, "events", quo_json_new_int (EVENTS_MAX));
  quo_json_add (root, "until", quo_json_new_time (N_SETTLES * self->settle));
  quo_json_add (root, "limits", limits);
  quo_json_add (root, "clients", clients);
  quo_json_add (root, "script", script);

  return quo_scenario_with_json (self->scenario, root, NULL);
}

static int
compare_times (gconstpointer a,
               gconstpointer b)
{
  return (*(const QuoTime *) a > *(const QuoTime *) b)
         - (*(const QuoTime *) a < *(const QuoTime *) b);
}

/* The median time of the writes that succeed, or -1 when none does. */
static QuoTime
write_time (Trials  *self,
            guint64  down,
            guint    home)
{
  g_autoptr (QuoScenario) trial = self->is_spoilt ? NULL : make_trial (self, down, home);

  if (trial == NULL)
    return -1;

  g_autoptr (QuoRun) run = quo_run_new (trial, QUO_TIME_NEVER, self->is_cancelled, NULL, NULL);
  g_autoptr (GArray) times = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  QuoTrace *trace = quo_run_trace (run);

  self->is_spoilt = quo_run_is_cut_short (run)
                    || (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled));
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE
        && quo_trace_peer (trace, i) != QUO_NO_EVENT)
      {
        QuoEvent end;

        quo_trace_read (trace, quo_trace_peer (trace, i), &end);

        QuoTime time = end.time - quo_trace_time (trace, i);

        if (end.what == QUO_STATUS_OK)
          g_array_append_val (times, time);
      }
  g_array_sort (times, compare_times);

  return times->len > 0 ? g_array_index (times, QuoTime, times->len / 2) : -1;
}

static gboolean
survives (Trials  *self,
          guint64  down)
{
  for (guint home = 0; home < self->n_nodes; home++)
    if ((down & BIT (home)) == 0)
      return write_time (self, down, home) >= 0;

  return FALSE;
}

/* Whether the crash of some @n_down nodes has this outcome. In a large cluster only nodes
 * that follow each other are tried, as those of a chain or a ring do. */
static gboolean
can_happen (Trials   *self,
            guint     n_down,
            gboolean  is_survived)
{
  gboolean is_sampled = self->n_nodes > EXHAUSTED_MAX;

  for (guint64 i = 0; i < (is_sampled ? self->n_nodes : BIT (self->n_nodes)); i++)
    {
      guint64 down = is_sampled ? 0 : i;

      for (guint k = 0; is_sampled && k < n_down; k++)
        down |= BIT ((i + k) % self->n_nodes);
      if ((guint) __builtin_popcountll (down) == n_down && survives (self, down) == is_survived)
        return TRUE;
    }

  return FALSE;
}

/* The most crashes that the cluster survives, whichever nodes they hit or at best. */
static guint
most_crashes (Trials   *self,
              guint     low,
              gboolean  of_any_nodes)
{
  guint high = self->n_nodes - 1;

  while (low < high)
    {
      guint middle = (low + high + 1) / 2;

      if (of_any_nodes ? !can_happen (self, middle, FALSE) : can_happen (self, middle, TRUE))
        low = middle;
      else
        high = middle - 1;
    }

  return low;
}

static const char *
region_of (const Trials *self,
           guint         node)
{
  const QuoJson *nodes = quo_json_get (quo_scenario_json (self->scenario), "nodes");

  return quo_json_kind (nodes) == QUO_JSON_ARRAY
           ? quo_json_get_text (quo_json_nth (nodes, node), "region") : NULL;
}

static void
region_clear (gpointer data)
{
  g_free (((QuoRegionMeaning *) data)->name);
}

static GArray *
try_regions (Trials *self)
{
  GArray *regions = g_array_new (FALSE, FALSE, sizeof (QuoRegionMeaning));
  guint64 seen = 0;

  g_array_set_clear_func (regions, region_clear);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const char *name = region_of (self, i);
      guint64 members = 0;

      if (name == NULL || (seen & BIT (i)) != 0)
        continue;
      for (guint k = i; k < self->n_nodes; k++)
        if (g_strcmp0 (region_of (self, k), name) == 0)
          members |= BIT (k);
      seen |= members;

      QuoRegionMeaning region = { g_strdup (name), write_time (self, 0, i), FALSE };

      region.may_fail = survives (self, members);
      g_array_append_val (regions, region);
    }

  return regions;
}

/* Finds the kind of update that succeeds while every node is up. */
static gboolean
choose_operation (Trials *self)
{
  static const QuoOpKind ops[] = { QUO_OP_WRITE, QUO_OP_ADD, QUO_OP_APPEND, QUO_OP_TRANSACTION };

  for (guint i = 0; i < G_N_ELEMENTS (ops); i++)
    {
      self->op = ops[i];
      if (survives (self, 0))
        return TRUE;
    }

  return FALSE;
}

/**
 * quo_meaning_new:
 * @scenario: its nodes, network and options count; its script and workloads do not
 * @is_cancelled: (nullable): ends it soon when it is not zero
 *
 * Takes some tens of runs for five nodes, and some hundreds for fifty.
 *
 * Returns: (transfer full) (nullable): what the cluster means; %NULL when it takes no
 *   writes, is too large to try, or somebody cancelled
 */
QuoMeaning *
quo_meaning_new (QuoScenario         *scenario,
                 const volatile gint *is_cancelled)
{
  QuoTime until = quo_scenario_until (scenario);
  Trials trials = {
    .scenario = scenario, .is_cancelled = is_cancelled,
    .n_nodes = quo_scenario_n_nodes (scenario),
    .settle = CLAMP (until == QUO_TIME_NEVER ? 0 : until / 2, SETTLE_LEAST, SETTLE_MOST),
  };

  if (trials.n_nodes > QUO_MEANING_NODES_MAX || !choose_operation (&trials))
    return NULL;

  g_autoptr (QuoMeaning) self = g_new0 (QuoMeaning, 1);

  self->indispensable = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < trials.n_nodes; i++)
    if (!survives (&trials, BIT (i)))
      g_ptr_array_add (self->indispensable, quo_scenario_participant (scenario, i));
  self->n_may_fail = self->indispensable->len > 0 ? 0 : most_crashes (&trials, 1, TRUE);
  self->n_needed = trials.n_nodes - most_crashes (&trials, self->n_may_fail, FALSE);
  self->is_sampled = trials.n_nodes > EXHAUSTED_MAX;
  self->regions = try_regions (&trials);

  return trials.is_spoilt ? NULL : g_steal_pointer (&self);
}

/**
 * quo_meaning_free:
 * @self: (transfer full): what a cluster means
 */
void
quo_meaning_free (QuoMeaning *self)
{
  g_ptr_array_unref (self->indispensable);
  g_array_unref (self->regions);
  g_free (self);
}
