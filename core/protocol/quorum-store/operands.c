/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes versions and nodes as the operands of rules. Call these only while recording. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"
#include "sim/label-list.h"

gint64
quo_quorum_version_operand (QuoNode *node, gint64 key, const QuoQuorumRecord *record)
{
  const char *name = quo_node_text (node, key);

  if (quo_quorum_is_nothing (record))
    /* Translators: %s is a key, as in “A answers with no version of x”. */
    return quo_operand_text (node, _ ("no version of %s"), name);
  if (quo_quorum_is_tombstone (record))
    /* Translators: %s is a key, as in “A stores a tombstone for x”. */
    return quo_operand_text (node, _ ("a tombstone for %s"), name);
  return quo_operand_text (node, "%s = %s", name, quo_node_text (node, record->value));
}

gint64
quo_quorum_nodes_operand (QuoNode *node, const QuoQuorumAsked *asked, guint n_asked)
{
  g_auto (QuoLabelList) names = { 0 };

  if (n_asked == 0)
    return quo_operand_text (node, "%s", _ ("no node"));
  for (guint i = 0; i < n_asked; i++)
    quo_label_list_take (&names, g_strdup (quo_node_label (node, asked[i].node)));
  return quo_operand_take (node, quo_label_list_text (&names));
}
