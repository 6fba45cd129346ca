/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes versions and nodes as the operands of rules. Call these only while recording. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"
#include "contract/label-list.h"

static char *
describe_version (QuoNode *node, gint64 key, const QuoQuorumRecord *record)
{
  const char *name = quo_node_text (node, key);

  if (quo_quorum_is_nothing (record))
    /* Translators: %s is a key, as in “A answers with no version of x”. */
    return g_strdup_printf (_ ("no version of %s"), name);
  if (quo_quorum_is_tombstone (record))
    /* Translators: %s is a key, as in “A stores a tombstone for x”. */
    return g_strdup_printf (_ ("a tombstone for %s"), name);
  return g_strdup_printf ("%s = %s", name, quo_node_text (node, record->value));
}

gint64
quo_quorum_version_operand (QuoNode *node, gint64 key, const QuoQuorumRecord *record)
{
  return quo_operand_take (node, describe_version (node, key, record));
}

static gboolean
has_stamp (QuoNode *node, const QuoQuorumRecord *record)
{
  return !quo_quorum_is_nothing (record) && !quo_quorum_is_siblings (&(QuoQuorumWorld){ node });
}

/* Like quo_quorum_version_operand(), for a rule that compares the versions of one key. A value has
 * its timestamp instead of that key. */
gint64
quo_quorum_stamped_operand (QuoNode *node, gint64 key, const QuoQuorumRecord *record)
{
  if (!has_stamp (node, record))
    return quo_quorum_version_operand (node, key, record);

  g_autofree char *version = quo_quorum_is_tombstone (record)
                               ? describe_version (node, key, record)
                               : g_strdup (quo_node_text (node, record->value));
  g_autofree char *stamp = quo_time_format_short (record->stamp, 6);

  /* Translators: a value and its timestamp, as in “Sunday at 10 ms”. */
  return quo_operand_take (node, g_strdup_printf (_ ("%s at %s"), version, stamp));
}

static char *
describe_answer (QuoNode *node, gint64 key, const QuoQuorumAsked *asked)
{
  g_autofree char *version = describe_version (node, key, &asked->record);
  g_autofree char *stamp = quo_time_format_short (asked->record.stamp, 6);
  const char *replica = quo_node_label (node, asked->node);

  if (!has_stamp (node, &asked->record))
    return g_strdup_printf ("%s (%s)", replica, version);
  /* Translators: a replica and its answer, as in “B (x = 1, stamped 10 ms)”. */
  return g_strdup_printf (_ ("%s (%s, stamped %s)"), replica, version, stamp);
}

/* Lists the replicas that have answered @read, with their versions. */
gint64
quo_quorum_answers_operand (QuoNode *node, const QuoQuorumRequest *read)
{
  g_auto (QuoLabelList) answers = { 0 };

  quo_each (const QuoQuorumAsked, asked, read->asked)
    if (asked->has_answered)
      quo_label_list_take (&answers, describe_answer (node, read->key, asked));
  return quo_operand_take (node, quo_label_list_text (&answers));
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
