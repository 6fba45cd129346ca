/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Deliberate faults of a consistency kind, found by what clients saw and no invariant:
 * a general model is violated in one of the first 200 schedules, and in the same
 * schedule without the fault it holds. Where a fault needs rarer luck, its row under
 * "noticed-faults" in the protocol's table says from which seed on some schedule has it.
 * Where no model can tell it from what is allowed, "unnoticed-faults" says why.
 */

#include "promises.h"

#include "base/each.h"
#include "common/schedules.h"

#define N_TRIES_MAX 200
#define N_RARE_MAX  5000

typedef struct
{
  QuoScenario *scenario; /* without the fault */
  QuoScenario *faulty;
  QuoModel     model;
  QuoCheckOptions options;
  const char  *fault;
  guint64      from;     /* 1, or of a rare one the seed to begin with */
  gboolean     is_rare;
} Fault;

static gboolean is_full; /* also rare ones are looked for from the first seed on */

static void
free_fault (gpointer data)
{
  Fault *self = data;

  quo_scenario_unref (self->scenario);
  quo_scenario_unref (self->faulty);
  g_free (self);
}

static void
test_fault (gconstpointer data)
{
  const Fault *self = data;
  guint n = is_full && self->is_rare ? N_RARE_MAX : N_TRIES_MAX;
  guint64 first = is_full ? 1 : self->from;

  for (guint i = 0; i < n; i++)
    {
      guint64 seed = first + i;
      g_autoptr (QuoVerdict) verdict = promises_judge (self->faulty, seed,
                                                       self->model, &self->options);
      g_autoptr (QuoVerdict) without = NULL;

      if (verdict->kind != QUO_VERDICT_VIOLATED)
        continue;
      g_test_message ("%s is found with seed %" G_GUINT64_FORMAT ": %s", self->fault,
                      seed, verdict->sentence);
      without = promises_judge (self->scenario, seed, self->model, &self->options);
      g_assert_cmpint (without->kind, !=, QUO_VERDICT_VIOLATED);
      return;
    }

  g_test_fail_printf ("%s is not found in %u schedules", self->fault, n);
}

static void
add_row (const ProtocolRow *row)
{
  JsonObject *faults = json_object_get_object_member (row->members, "faults");
  g_autoptr (QuoScenario) scenario = promises_scenario (row, NULL);
  const char *model = json_object_get_string_member (row->members, "model");
  JsonObjectIter iter;
  const char *id;
  JsonNode *from;

  json_object_iter_init (&iter, faults);
  while (json_object_iter_next (&iter, &id, &from))
    {
      g_autofree char *path = g_strdup_printf (
        "/promises/faults/%s/%s-breaks-%s", row->protocol, id, model);
      Fault *self = g_new (Fault, 1);

      *self = (Fault) {
        .scenario = quo_scenario_ref (scenario),
        .faulty = promises_scenario (row, id),
        .model = promises_model (model),
        .fault = g_intern_string (id),
        .from = (guint64) json_node_get_int (from),
        .is_rare = json_node_get_int (from) > 1,
      };
      promises_options (row->members, &self->options);
      g_test_add_data_func_full (path, self, test_fault, free_fault);
    }
}

static gboolean
is_listed (const char *protocol,
           const char *fault)
{
  g_autoptr (GArray) rows = protocol_table_rows (protocol, "noticed-faults");
  JsonNode *unnoticed = json_object_get_member (protocol_table (protocol), "unnoticed-faults");

  quo_each (const ProtocolRow, row, rows)
    if (json_object_has_member (json_object_get_object_member (row->members, "faults"), fault))
      return TRUE;

  return unnoticed != NULL && json_object_has_member (json_node_get_object (unnoticed), fault);
}

/* A new fault needs a row, or a reason. */
static void
test_all_faults (void)
{
  const QuoProtocol * const *protocols = quo_protocols ();

  for (guint i = 0; protocols[i] != NULL; i++)
    {
      const QuoDeclaration *d = &protocols[i]->declaration;

      /* Who keeps nothing for clients can show them nothing. */
      if (d->ops == 0 || d->ops == QUO_TAKES (QUO_OP_READ))
        continue;
      for (guint k = 0; d->faults != NULL && d->faults[k].id != NULL; k++)
        if (!is_listed (d->id, d->faults[k].id))
          protocol_table_fail (d->id, "noticed-faults",
                               "needs a row for \"%s\", unless \"unnoticed-faults\" gives a reason",
                               d->faults[k].id);
    }
}

int
main (int    argc,
      char **argv)
{
  g_autoptr (GArray) rows = NULL;

  schedules_init (&argc, &argv, 1);
  is_full = argc > 1 && g_str_equal (argv[1], "full");

  rows = protocol_table_all_rows ("noticed-faults");
  quo_each (const ProtocolRow, row, rows)
    if (is_full || protocol_row_is_checked (row))
      add_row (row);
  g_test_add_func ("/promises/faults/every-declared-fault-is-there", test_all_faults);

  return g_test_run ();
}
