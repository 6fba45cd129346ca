/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes updates, versions and partners as operands. These functions need a recorder. */

#include "protocol/gossip/gossip-private.h"

#include "base/gettext.h"
#include "contract/label-list.h"

gint64
quo_gossip_update_text (QuoNode *node, gint64 key, gint64 value)
{
  if (value == QUO_GOSSIP_NOTHING)
    return quo_operand_text (node, _ ("the tombstone for %s"), quo_node_text (node, key));
  return quo_operand_text (node, "%s = %s", quo_node_text (node, key), quo_node_text (node, value));
}

gint64
quo_gossip_updates_text (QuoNode *node, const Update *rows, guint n)
{
  if (n == 1)
    return quo_gossip_update_text (node, rows->key, rows->value);
  return quo_operand_text (node, g_dngettext (GETTEXT_PACKAGE, "%u update", "%u updates", n), n);
}

/* @entry may be NULL. */
gint64
quo_gossip_version_text (QuoNode *node, const QuoGossipEntry *entry)
{
  if (entry == NULL)
    return quo_operand_text (node, "%s", _ ("no version"));
  return quo_operand_text (node, _ ("version %u by %s"), entry->counter,
                           quo_node_label (node, entry->origin));
}

gint64
quo_gossip_partners_text (QuoNode *node, const guint *partners, guint n)
{
  g_auto (QuoLabelList) names = { 0 };

  for (guint i = 0; i < n; i++)
    quo_label_list_take (&names, g_strdup (quo_node_label (node, partners[i])));
  return quo_operand_take (node, quo_label_list_text (&names));
}
