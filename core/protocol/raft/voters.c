/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/raft/voters.h"

#include "base/error.h"
#include "contract/label-list.h"

/* One of the at most two sets of voting members. */
typedef struct
{
  guint8 flag;
  guint n_members;
  guint n_needed;
  guint n_agreeing;
} VoterSet;

/* Counts the members whose value in the scratch array is at least @least. */
static VoterSet
count_set (QuoNode *node, const QuoRaft *self, guint8 flag, gint64 least)
{
  guint counted = flag | (quo_node_has_fault (node, FAULT_COUNT_LEARNERS) ? QUO_RAFT_LEARNER : 0U);
  VoterSet set = { flag };

  for (guint i = 0; i < self->n_nodes; i++)
    {
      set.n_members += (self->config.flags[i] & flag) != 0;
      set.n_agreeing += (self->config.flags[i] & counted) != 0 && self->scratch[i] >= least;
    }
  set.n_needed = quo_raft_quorum_size (set.n_members);
  return set;
}

/* Returns the first set that lacks a majority for @least, or else the last one. */
static VoterSet
find_deciding_set (QuoNode *node, const QuoRaft *self, gint64 least)
{
  VoterSet old = count_set (node, self, QUO_RAFT_VOTER, least);

  if (self->config.is_joint && old.n_agreeing >= old.n_needed)
    return count_set (node, self, QUO_RAFT_VOTER_NEW, least);
  return old;
}

static gint64
list_members (QuoNode *node, const QuoRaft *self, VoterSet set)
{
  g_auto (QuoLabelList) names = { 0 };
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < self->n_nodes; i++)
    if ((self->config.flags[i] & set.flag) != 0)
      quo_label_list_take (&names, g_strdup (quo_node_label (node, i)));
  /* The brackets count towards the length of an operand. */
  quo_label_list_write (&names, QUO_SHOWN_VALUE - 2, text);
  return quo_operand_text (node, "[%s]", text->str);
}

/* Returns whether a candidate has a majority of each set of voting members. */
gboolean
quo_raft_members_elect (QuoNode *node, QuoRaft *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    self->scratch[i] = self->votes[i] != 0;

  VoterSet set = find_deciding_set (node, self, 1);

  if (self->config.is_joint && set.n_agreeing >= set.n_needed)
    {
      QUO_DID (node, RULE_MEMBERS_AGREE);
      QUO_DID (node, RULE_MAJORITY);
      return TRUE;
    }
  QUO_DID (node, RULE_MEMBER_TALLY, set.n_agreeing, set.n_needed, set.n_members,
           list_members (node, self, set));
  return QUO_TEST (node, RULE_MAJORITY, set.n_agreeing, >=, set.n_needed);
}

/* Names the members of which no majority stores more than @index entries. The scratch array has the
 * number of entries that each server is known to store. */
void
quo_raft_report_members_behind (QuoNode *node, const QuoRaft *self, gint64 index)
{
  g_assert (!self->config.is_whole);

  QUO_DID (node, self->config.is_joint ? RULE_JOINT_BEHIND : RULE_MEMBERS_BEHIND,
           list_members (node, self, find_deciding_set (node, self, index + 1)));
}
