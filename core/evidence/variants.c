/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "evidence/evidence-private.h"

const char *const quo_doubt_ids[QUO_N_DOUBTS] = {
  /* Assumption "clock-skew": The clocks of an imported trace's hosts are skewed, so the real-time
   * order is uncertain. */
  [QUO_DOUBT_SKEW] = "clock-skew",
  /* Assumption "branches": An imported diagram has branches, so it describes several executions. */
  [QUO_DOUBT_BRANCHES] = "branches",
  /* Assumption "truncated-trace": An imported trace is incomplete, so operations may be missing. */
  [QUO_DOUBT_TRUNCATED] = "truncated-trace",
};

/* Adds a variant with the lanes and initial values that @self has now, and no operations.
 * Returns: (transfer none): the variant */
QuoEvidence *
quo_evidence_add_variant (QuoEvidence *self, guint group)
{
  QuoEvidence *copy = quo_evidence_new (self->input, &self->info.options);
  QuoTraceVariant variant = { copy, group, NULL };
  GHashTableIter iter;
  gpointer key;
  gpointer value;

  quo_names_unref (copy->names);
  copy->names = quo_names_ref (self->names);
  copy->info.options = self->info.options;
  copy->info.step = self->info.step;
  copy->semantics = self->semantics;
  g_array_append_vals (copy->initial, self->initial->data, self->initial->len);
  g_array_append_vals (copy->lanes, self->lanes->data, self->lanes->len);
  for (guint i = 0; i < copy->lanes->len; i++)
    {
      QUO_LANE (copy, i)->open = QUO_NO_EVENT;
      quo_evidence_add (copy, QUO_EVENT_START, i, 0, QUO_NO_EVENT);
    }
  g_hash_table_iter_init (&iter, self->lane_of);
  while (g_hash_table_iter_next (&iter, &key, &value))
    g_hash_table_insert (copy->lane_of, g_strdup (key), value);
  g_array_append_val (self->variants.items, variant);

  return copy;
}

/**
 * quo_evidence_variants:
 * @self: evidence
 *
 * Returns: (transfer none): the other histories that the trace may describe
 */
const QuoTraceVariants *
quo_evidence_variants (const QuoEvidence *self)
{
  return &self->variants;
}
