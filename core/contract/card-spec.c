/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/card-spec.h"

#include "base/gettext.h"
#include "sim/sim-private.h"
#include "trace/text/label-private.h"
#include "trace/trace-private.h"

/**
 * quo_node_show_poll:
 *
 * Records @poll for display. It counts towards neither the digest nor the limits of the run.
 */
void
quo_node_show_poll (QuoNode *self, const QuoPoll *poll)
{
  QuoTrace *trace = self->sim->trace;
  QuoPoll record = *poll;

  if (quo_node_n_nodes (self) > QUO_POLL_NODES_MAX)
    return;
  if (trace->polls == NULL)
    trace->polls = g_array_new (FALSE, FALSE, sizeof (QuoPoll));
  record.event = self->sim->step;
  record.node = quo_node_index (self);
  if (trace->polls->len < QUO_POLLS_MAX)
    g_array_append_val (trace->polls, record);
}

/**
 * quo_trace_polls:
 *
 * Returns: (transfer none): the recorded polls in order, valid until the trace grows
 */
const QuoPoll *
quo_trace_polls (QuoTrace *self, guint *ret_n)
{
  *ret_n = self->polls != NULL ? self->polls->len : 0;
  return *ret_n > 0 ? &g_array_index (self->polls, QuoPoll, 0) : NULL;
}

/**
 * quo_card_row_match:
 * @cases: (nullable): as in QuoCardSpec
 * @label: (nullable): where the label of the result is added
 *
 * Returns: (nullable): the first case that applies to the row
 */
const QuoLabelCase *
quo_card_row_match (const QuoCardRow *self,
                    QuoTrace *trace,
                    const QuoLabelCase *cases,
                    GString *label)
{
  static const QuoEvent no_event;
  QuoLabelValues values = { trace, &no_event, self->columns, self->values, self->n };

  for (; cases != NULL && cases->when != NULL; cases++)
    if (quo_label_condition_holds (cases->when, &values))
      {
        if (label != NULL)
          quo_label_fill (g_dpgettext2 (GETTEXT_PACKAGE, "message", cases->label), &values, NULL,
                          G_MAXINT32, label);
        return cases;
      }
  return NULL;
}

/**
 * quo_card_spec_find_unknown_field:
 *
 * Returns: (nullable): an id in the QuoCardSpec of @declaration that is not one of its fields
 */
const char *
quo_card_spec_find_unknown_field (const QuoDeclaration *declaration)
{
  const QuoCardSpec *spec = declaration->card;

  if (spec == NULL)
    return NULL;

  const char *ids[] = {
    spec->values[0],
    spec->values[1],
    spec->values[2],
    spec->disk[0],
    spec->disk[1],
    spec->disk[2],
    spec->stamped,
    spec->shares,
    spec->intents,
    spec->locks,
    spec->held,
    spec->lag,
    spec->readings[0].field,
    spec->readings[1].field,
    spec->readings[2].field,
  };

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    if (ids[i] != NULL && quo_declaration_find_field (declaration, ids[i]) < 0)
      return ids[i];
  return NULL;
}

/**
 * quo_merge_rule_of_siblings:
 *
 * Returns: (nullable): the QuoCardSpec.merge_rule of a multi-value register
 */
const char *
quo_merge_rule_of_siblings (QuoMergeKind kind)
{
  if (kind == QUO_MERGE_LOSS)
    return N_ ("a write replaces the values that it saw");
  return kind == QUO_MERGE_VALUES ? N_ ("concurrent values are all kept") : NULL;
}

/**
 * quo_merge_rule_of_timestamps:
 *
 * Returns: (nullable): the QuoCardSpec.merge_rule of a last-writer-wins register
 */
const char *
quo_merge_rule_of_timestamps (QuoMergeKind kind)
{
  if (kind == QUO_MERGE_TIE)
    return N_ ("the writer’s ID breaks the tie");
  return kind != QUO_MERGE_CLOCKS ? N_ ("the greater timestamp wins") : NULL;
}
