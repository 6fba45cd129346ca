/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The key "promises" of a table: what the protocol promises its clients, in each of
 * its modes, under crashes, pauses, partitions, one-way cuts and loss. Three-phase commit
 * promises nothing to a network that loses or parts: only nodes fail there. The judge
 * knows no protocol: it sees what clients asked for and what they were told.
 */

#include "promises.h"

#include "base/each.h"
#include "common/sample.h"
#include "common/schedules.h"

#define N_SCHEDULES sample_size (5, 30)
/* What is not promised shows within so many. */
#define N_TRIES_MAX 300

typedef struct
{
  QuoScenario    *scenario;
  QuoModel        model;
  QuoCheckOptions options;
} Promise;

static void
free_promise (gpointer data)
{
  Promise *self = data;

  quo_scenario_unref (self->scenario);
  g_free (self);
}

enum
{
  HOLDS
};

/* A run in which the network never came to rest says nothing, and is counted. */
static char *
check_kept (guint64        seed,
            double        *tallies,
            gconstpointer  data)
{
  const Promise *self = data;
  g_autoptr (QuoVerdict) verdict = promises_judge (self->scenario, seed, self->model,
                                                   &self->options);

  tallies[HOLDS] += verdict->kind == QUO_VERDICT_HOLDS;
  if (verdict->kind == QUO_VERDICT_VIOLATED
      || verdict->reason == QUO_REASON_NOT_DEFINED)
    return g_steal_pointer (&verdict->sentence);

  return NULL;
}

static void
test_kept (gconstpointer data)
{
  double tallies[SCHEDULES_N_TALLIES];
  guint n = schedules_check (N_SCHEDULES, check_kept, data, tallies);

  if (n == 0)
    return;

  g_test_message ("%g of %u hold", tallies[HOLDS], n);
  g_assert_cmpfloat (tallies[HOLDS], >=, .9 * n);
}

static void
test_not_kept (gconstpointer data)
{
  const Promise *self = data;

  for (guint i = 0; i < N_TRIES_MAX; i++)
    {
      guint64 seed = schedules_seed () + i;
      g_autoptr (QuoVerdict) verdict = promises_judge (self->scenario, seed,
                                                       self->model, &self->options);

      if (verdict->kind != QUO_VERDICT_VIOLATED)
        continue;
      g_test_message ("with seed %" G_GUINT64_FORMAT ": %s", seed, verdict->sentence);
      return;
    }

  g_test_fail_printf ("%s in all of %u schedules", quo_model_spec (self->model)->id,
                      N_TRIES_MAX);
}

static void
add_row (const ProtocolRow *row)
{
  JsonObject *promises = json_object_get_object_member (row->members, "promises");
  g_autoptr (QuoScenario) scenario = promises_scenario (row, NULL);
  JsonObjectIter iter;
  const char *id;
  JsonNode *verdict;

  json_object_iter_init (&iter, promises);
  while (json_object_iter_next (&iter, &id, &verdict))
    {
      gboolean is_kept = g_str_equal (json_node_get_string (verdict), "holds");
      g_autofree char *path = g_strdup_printf (
        "/promises/%s/%s/%s%s", row->protocol,
        json_object_get_string_member (row->members, "mode"), is_kept ? "" : "not-", id);
      Promise *self = g_new (Promise, 1);

      self->scenario = quo_scenario_ref (scenario);
      self->model = promises_model (id);
      promises_options (row->members, &self->options);
      g_test_add_data_func_full (path, self, is_kept ? test_kept : test_not_kept,
                                 free_promise);
    }
}

/* Who keeps something for clients promises them something. */
static void
test_all_protocols (void)
{
  const QuoProtocol * const *protocols = quo_protocols ();

  for (guint i = 0; protocols[i] != NULL; i++)
    {
      const QuoDeclaration *d = &protocols[i]->declaration;

      if (d->ops != 0 && d->ops != QUO_TAKES (QUO_OP_READ) && !d->has_programs)
        protocol_table_require_rows (d->id, "promises", "clients can write");
    }
}

int
main (int    argc,
      char **argv)
{
  g_autoptr (GArray) rows = NULL;

  schedules_init (&argc, &argv, N_SCHEDULES);

  rows = protocol_table_all_rows ("promises");
  quo_each (const ProtocolRow, row, rows)
    add_row (row);
  g_test_add_func ("/promises/every-protocol-with-clients-is-there", test_all_protocols);

  return g_test_run ();
}
