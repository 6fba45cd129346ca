/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/card-spec.h"

#include "base/gettext.h"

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
