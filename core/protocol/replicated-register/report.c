/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/replicated-register/replicated-private.h"

#include "base/gettext.h"
#include "contract/label-list.h"

#define STAMP_DIGITS 4

typedef struct
{
  QuoNode *node;
  gint64 own_seen, other_seen; /* operands */
  GPtrArray *kept;             /* QuoDotted */
  GPtrArray *added;            /* those of @kept that are new to the node */
} DotMergeReport;

/* @value is interned. A register stores a deletion as 0. */
gint64
quo_replicated_value_operand (QuoNode *node, gint64 value)
{
  return value != 0 ? quo_operand_text (node, _ ("“%s”"), quo_node_text (node, value))
                    : quo_operand_text (node, "%s", _ ("the empty value"));
}

gint64
quo_replicated_entry_operand (QuoNode *node, const QuoDotted *entry)
{
  if (quo_replicated_options (node)->type == QUO_REPLICATED_MV)
    return quo_replicated_value_operand (node, entry->value);
  return quo_operand_text (node,
                           entry->is_remove ? _ ("the removal of “%s”")
                                            : _ ("the addition of “%s”"),
                           quo_node_text (node, entry->value));
}

/* Returns "A", or "A#2" for a later generation. */
static char *
describe_id (QuoNode *node, guint replica)
{
  guint n = quo_node_n_nodes (node);
  const char *label = quo_node_label (node, replica % n);

  return replica < n ? g_strdup (label) : g_strdup_printf ("%s#%u", label, replica / n);
}

gint64
quo_replicated_id_operand (QuoNode *node, guint replica)
{
  return quo_operand_take (node, describe_id (node, replica));
}

static char *
describe_dot (QuoNode *node, QuoDot dot, gboolean is_range)
{
  g_autofree char *id = describe_id (node, dot.node_index);

  return g_strdup_printf ("%s:%s%" G_GINT64_FORMAT, id, is_range && dot.n > 1 ? "1–" : "", dot.n);
}

gint64
quo_replicated_dot_operand (QuoNode *node, QuoDot dot)
{
  return quo_operand_take (node, describe_dot (node, dot, FALSE));
}

static gint64
seen_operand (QuoNode *node, const QuoDotStore *store)
{
  const QuoDotContext *seen = quo_dot_store_seen (store);
  g_auto (QuoLabelList) dots = { 0 };

  for (guint i = 0; i < quo_dot_context_n_upto (seen); i++)
    quo_label_list_take (&dots, describe_dot (node, quo_dot_context_upto (seen, i), TRUE));
  for (guint i = 0; i < quo_dot_context_n_dots (seen); i++)
    quo_label_list_take (&dots, describe_dot (node, quo_dot_context_dot (seen, i), FALSE));
  return quo_operand_take (node, dots.n > 0 ? quo_label_list_text (&dots) : g_strdup (_ ("none")));
}

gint64
quo_replicated_count_operand (QuoNode *node, const QuoCount *count)
{
  if (count->down == 0)
    return quo_operand_text (node, "%" G_GINT64_FORMAT, count->up);
  return quo_operand_text (node, "%" G_GINT64_FORMAT " − %" G_GINT64_FORMAT, count->up,
                           count->down);
}

/* @change is a sequence number, or -1. */
gint64
quo_replicated_change_operand (QuoNode *node, gint64 change)
{
  return change >= 0 ? quo_operand_text (node, "%" G_GINT64_FORMAT, change)
                     : quo_operand_text (node, "%s", _ ("none"));
}

static gboolean
is_blank (const QuoLwwRegister *lww)
{
  return quo_lww_register_equal (lww, &(QuoLwwRegister){ 0 });
}

/* The time is rounded unless it would then look like the different time of @rival. */
static char *
describe_stamp (const QuoStamp *stamp, const QuoStamp *rival)
{
  if (stamp->time == 0 && stamp->counter > 0)
    return g_strdup_printf ("%" G_GINT64_FORMAT, stamp->counter);

  g_autofree char *rounded = quo_time_format_short (stamp->time, STAMP_DIGITS);
  g_autofree char *rival_rounded = quo_time_format_short (rival->time, STAMP_DIGITS);
  g_autofree char *exact = quo_time_format (stamp->time);
  gboolean is_ambiguous = stamp->time != rival->time && g_str_equal (rounded, rival_rounded);
  const char *shown = is_ambiguous ? exact : rounded;

  /* The negative counter of a raw timestamp only stands for its writer. */
  return stamp->counter > 0 ? g_strdup_printf ("(%s, %" G_GINT64_FORMAT ")", shown, stamp->counter)
                            : g_strdup (shown);
}

gint64
quo_replicated_stamp_operand (QuoNode *node, const QuoStamp *stamp)
{
  return quo_operand_take (node, describe_stamp (stamp, stamp));
}

static gboolean
is_tie (const QuoStamp *a, const QuoStamp *b)
{
  return a->time == b->time && MAX (a->counter, 0) == MAX (b->counter, 0);
}

/* Names the writer if that decides against @rival. */
static gint64
compared_operand (QuoNode *node, const QuoLwwRegister *lww, const QuoStamp *rival)
{
  if (is_blank (lww))
    return quo_operand_text (node, "%s", _ ("none"));

  const QuoStamp *stamp = &lww->stamp;
  g_autofree char *text = describe_stamp (stamp, rival);
  g_autofree char *writer = describe_id (node, stamp->replica);

  if (!is_tie (stamp, rival) || stamp->replica == rival->replica
      || quo_node_has_fault (node, FAULT_NO_TIE_BREAK))
    return quo_operand_take (node, g_steal_pointer (&text));
  /* Translators: a timestamp and the replica that assigned it. */
  return quo_operand_text (node, C_ ("timestamp", "%s by %s"), text, writer);
}

/* Reports a test that compared @other with what the register held before, @own. */
void
quo_replicated_report_stamps (QuoNode *node,
                              guint rule,
                              gboolean answer,
                              const QuoLwwRegister *own,
                              const QuoLwwRegister *other)
{
  QUO_ANSWERED (node, rule, answer, compared_operand (node, other, &own->stamp),
                compared_operand (node, own, &other->stamp),
                quo_replicated_value_operand (node, other->value),
                quo_replicated_value_operand (node, own->value));
}

/* Reports the comparison of two writes. Returns FALSE if a bug leaves their tie unbroken. */
static gboolean
report_order (QuoNode *node, const QuoLwwRegister *own, const QuoLwwRegister *other, gboolean wins)
{
  gboolean is_tied = is_tie (&own->stamp, &other->stamp);
  gboolean has_two_writers
    = !is_blank (own) && !is_blank (other) && own->stamp.replica != other->stamp.replica;
  gboolean is_unbroken
    = is_tied && has_two_writers && quo_node_has_fault (node, FAULT_NO_TIE_BREAK);

  quo_replicated_report_stamps (node, RULE_KEEP_MINE, !wins || is_unbroken, own, other);
  if (is_unbroken)
    return FALSE;
  if (is_tied && has_two_writers)
    QUO_ANSWERED (node, RULE_TIE_BREAK, wins,
                  quo_replicated_id_operand (node, other->stamp.replica),
                  quo_replicated_id_operand (node, own->stamp.replica));
  QUO_ANSWERED (node, RULE_STAMPS, is_tied);
  return TRUE;
}

/* Merges @other into @own, subject to the injected bugs. Returns whether @own has changed. */
gboolean
quo_replicated_receive_register (QuoNode *node, QuoLwwRegister *own, const QuoLwwRegister *other)
{
  QuoLwwRegister winner = *own;
  gboolean wins = quo_replicated_merge_register (&winner, other);
  gboolean is_ordered = report_order (node, own, other, wins);

  if (!is_ordered && QUO_BUG (node, RULE_TIE_BREAK, FAULT_NO_TIE_BREAK))
    return FALSE;
  if (wins)
    {
      QUO_DID (node, RULE_TAKE_THEIRS);
      QUO_DID (node, is_blank (own) ? RULE_FIRST_VALUE : RULE_OVERWRITE);
      *own = *other;
      return TRUE;
    }
  if (is_blank (other))
    return FALSE;

  gboolean is_same = quo_stamp_compare (&own->stamp, &other->stamp) == 0;

  if (!is_same && QUO_BUG (node, RULE_KEEP_MINE, FAULT_IGNORE_TIMESTAMPS))
    {
      *own = *other;
      return TRUE;
    }
  QUO_DID (node, is_same ? RULE_SAME_STAMP : RULE_DISCARD);
  return FALSE;
}

/* A QuoCountObserver whose @data is the node. */
void
quo_replicated_report_count (const QuoCount *own,
                             const QuoCount *other,
                             gboolean is_ahead,
                             gpointer data)
{
  QuoNode *node = data;

  QUO_DID (node, RULE_EACH_COUNT, quo_replicated_id_operand (node, other->replica));
  QUO_ANSWERED (node, RULE_HIGHER_COUNT, is_ahead, quo_replicated_count_operand (node, other),
                quo_replicated_count_operand (node, own));
  if (!is_ahead)
    QUO_DID (node, RULE_KEEP_COUNT);
}

/* Reports a conflict that this merge creates by keeping @entry beside an earlier one. */
static void
report_conflict (DotMergeReport *self, const QuoDotted *entry, gboolean is_new)
{
  gboolean is_register = quo_replicated_options (self->node)->type == QUO_REPLICATED_MV;
  GPtrArray *rivals = is_new ? self->kept : self->added;

  quo_each_pointer (const QuoDotted, rival, rivals)
    if (is_register || (rival->value == entry->value && rival->is_remove != entry->is_remove))
      {
        QUO_DID (self->node, is_register ? RULE_SIBLINGS : RULE_REMOVE_WINS,
                 quo_replicated_entry_operand (self->node, rival));
        break;
      }
  g_ptr_array_add (self->kept, (gpointer) entry);
  if (is_new)
    g_ptr_array_add (self->added, (gpointer) entry);
}

static void
report_entry (const QuoDotted *entry, QuoDotHolder holder, gboolean is_kept, gpointer data)
{
  DotMergeReport *self = data;
  QuoNode *node = self->node;
  gboolean is_own = holder != QUO_DOT_IN_OTHER;
  gint64 dot = quo_replicated_dot_operand (node, entry->dot);

  QUO_DID (node, RULE_EACH_VALUE, quo_replicated_entry_operand (node, entry), dot);
  if (!QUO_CHECK (node, RULE_BOTH_HOLD, holder == QUO_DOT_IN_BOTH))
    {
      const char *side = is_own ? _ ("the message") : quo_node_label (node, quo_node_index (node));

      QUO_ANSWERED (node, RULE_UNSEEN, is_kept, dot, is_own ? self->other_seen : self->own_seen,
                    quo_operand_text (node, "%s", side));
      if (!is_kept)
        {
          QUO_DID (node, RULE_REPLACED);
          QUO_DID (node, is_own ? RULE_DROP_OWN : RULE_IGNORE_OLD);
          return;
        }
      QUO_DID (node, is_own ? RULE_KEEP_OWN : RULE_TAKE_NEW);
    }
  report_conflict (self, entry, !is_own);
}

/* As quo_dot_store_merge(), and reports what happens to each value. */
gboolean
quo_replicated_merge_and_report (QuoNode *node,
                                 QuoDotStore *own,
                                 const QuoDotStore *other,
                                 gboolean *ret_changed)
{
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();
  g_autoptr (GPtrArray) added = g_ptr_array_new ();
  DotMergeReport self = { node, seen_operand (node, own), seen_operand (node, other), kept, added };

  return quo_dot_store_merge_observed (own, other, report_entry, &self, ret_changed);
}
