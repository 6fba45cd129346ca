/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every process may write one shared value. A value is kept under the dot of its
 * update, with a version vector that counts only updates (Parker et al. 1983;
 * Preguiça et al. 2010).
 *
 * An update overwrites all values that its process knows. So usually only the latest
 * known update of each process stands, and the vector names its dot. A blind update
 * overwrites nothing. Older values then stay beside it, and need their own dots.
 */

#include "protocol/vector-clocks/clocks-private.h"

#include "clock/version-observer.h"
#include "contract/label-list.h"

/* Returns the value under a dot, or 0 if it does not stand. */
static gint64
value_of (const QuoVersions *versions,
          guint              process,
          gint64             n)
{
  for (guint i = 0; i < quo_versions_get_n (versions); i++)
    {
      const QuoVersion *version = quo_versions_get (versions, i);

      if (version->dot.node_index == process && version->dot.n == n)
        return version->value;
    }

  return 0;
}

static gboolean
is_older (const QuoVersions *versions,
          const QuoVersion  *version)
{
  return version->dot.n < quo_vector_clock_get (quo_versions_get_context (versions),
                                                version->dot.node_index);
}

static char *
format_dot (QuoNode      *node,
            const QuoDot *dot)
{
  return g_strdup_printf ("%s:%" G_GINT64_FORMAT, quo_node_label (node, dot->node_index), dot->n);
}

static gint64
name_of (QuoNode      *node,
         const QuoDot *dot)
{
  g_autofree char *text = format_dot (node, dot);

  return quo_node_intern (node, text);
}

/* Returns whether a value stands, although its process has a later update. */
static gboolean
has_older (const QuoVersions *versions,
           const QuoVersion  *version)
{
  return is_older (versions, version)
         && value_of (versions, version->dot.node_index, version->dot.n) != 0;
}

static void
show_older (QuoNode           *node,
            const QuoVersions *before,
            const QuoVersions *now)
{
  for (guint i = 0; i < quo_versions_get_n (before); i++)
    {
      const QuoVersion *version = quo_versions_get (before, i);

      if (is_older (before, version) && !has_older (now, version))
        quo_node_remove_row (node, FIELD_OLDER, name_of (node, &version->dot));
    }
  for (guint i = 0; i < quo_versions_get_n (now); i++)
    {
      const QuoVersion *version = quo_versions_get (now, i);

      if (is_older (now, version) && !has_older (before, version))
        quo_node_set_row (node, FIELD_OLDER, name_of (node, &version->dot),
                          (gint64[]) { version->value });
    }
}

/* Returns an operand that lists the values. */
static gint64
values_text (QuoNode           *node,
             const QuoVersions *versions)
{
  g_auto (QuoLabelList) values = { 0 };

  for (guint i = 0; i < quo_versions_get_n (versions); i++)
    {
      const char *value = quo_node_text (node, quo_versions_get (versions, i)->value);

      quo_label_list_take (&values, g_strdup_printf ("“%s”", value));
    }

  return quo_operand_take (node, quo_label_list_text (&values));
}

/* Shows what has changed since @before, with a note if concurrent values have met. */
static void
show (QuoNode           *node,
      const QuoVersions *before,
      const QuoVersions *now)
{
  const QuoVersionVector *context = quo_versions_get_context (now);

  for (guint i = 0; i < quo_node_n_nodes (node); i++)
    {
      gint64 n = quo_vector_clock_get (context, i);
      gint64 n_before = quo_vector_clock_get (quo_versions_get_context (before), i);
      gint64 value = value_of (now, i, n);
      gint64 value_before = value_of (before, i, n_before);

      g_assert (n >= n_before || quo_node_has_fault (node, FAULT_LAST_ARRIVAL));
      if (n != n_before)
        quo_node_set_row (node, FIELD_VERSIONS, i, (gint64[]) { n });
      if (value != 0 && (value != value_before || n != n_before))
        quo_node_set_row (node, FIELD_SIBLINGS, i,
                          &(SiblingsRow) { .value = value, .update = n });
      else if (value == 0 && value_before != 0)
        quo_node_remove_row (node, FIELD_SIBLINGS, i);
    }
  show_older (node, before, now);

  if (quo_versions_get_n (now) > MAX (1, quo_versions_get_n (before)))
    {
      QUO_DID (node, RULE_SIBLINGS, values_text (node, now));
      quo_node_note (node, NOTE_SIBLINGS, &(SiblingsNote) {
        .process = quo_node_index (node), .siblings = quo_versions_get_n (now)
      });
    }
}

/* A process keeps at most its share of QUO_VERSIONS_MAX own values side by side, so
 * that there is room wherever they meet those of others. */
gboolean
quo_clocks_may_update (QuoNode              *node,
                       const QuoClocksState *self,
                       gboolean              is_blind)
{
  guint n = 0;

  if (!is_blind)
    return TRUE;
  for (guint i = 0; i < quo_clocks_n_values (self); i++)
    n += quo_versions_get (self->versions, i)->dot.node_index
         == quo_node_index (node);

  return n < MAX (1, QUO_VERSIONS_MAX / quo_node_n_nodes (node));
}

/* Gives what the writer has read: all that its process knows, or nothing. Without
 * dots {A:2} follows {A:1}, so even a blind update replaces the process's own
 * values. */
static void
get_context (QuoNode              *node,
             const QuoClocksState *self,
             gboolean              is_blind,
             QuoVectorClock       *ret_context)
{
  const QuoVersionVector *known = quo_versions_get_context (self->versions);
  guint own = quo_node_index (node);

  if (QUO_CHECK (node, RULE_HAS_READ, !is_blind, !is_blind, quo_clocks_n_values (self)))
    quo_vector_clock_copy (ret_context, known);
  else if (quo_vector_clock_get (known, own) > 0 && QUO_BUG (node, RULE_BLIND, FAULT_NO_DOT))
    quo_vector_clock_set (ret_context, own, quo_vector_clock_get (known, own));
  else
    QUO_DID (node, RULE_BLIND);
}

/* Writes @value over all known values; a blind update leaves them beside it. */
void
quo_clocks_update (QuoNode        *node,
                   QuoClocksState *self,
                   gint64          value,
                   gboolean        is_blind)
{
  g_auto (QuoVectorClock) context = QUO_VECTOR_CLOCK_INIT;
  g_autoptr (QuoVersions) before = NULL;
  QuoDot dot = { 0, 0 };

  if (self->versions == NULL)
    {
      QUO_DID (node, RULE_FIRST_VALUE);
      self->versions = quo_versions_new ();
    }
  before = quo_versions_copy (self->versions);
  get_context (node, self, is_blind, &context);
  quo_versions_put (self->versions, quo_node_index (node), &context, value, &dot);
  QUO_DID (node, RULE_STORE, quo_operand_take (node, format_dot (node, &dot)));
  quo_node_note (node, is_blind ? NOTE_BLIND : NOTE_UPDATE, &(UpdateNote) {
    .process = dot.node_index, .value = value, .update = dot.n
  });
  show (node, before, self->versions);
}

/* A row of a message tells of one process: its events, how many of them wrote, and
 * the latest value, which is 0 if it was overwritten. */
StampedItem
quo_clocks_latest_row (const QuoClocksState *self,
                       guint                 process,
                       gint64                count)
{
  StampedItem row = { .process = process, .count = count };

  if (self->versions == NULL)
    return row;

  row.updates = quo_vector_clock_get (quo_versions_get_context (self->versions),
                                      process);
  row.value = value_of (self->versions, process, row.updates);

  return row;
}

/* Adds a row without a count for each older value that stands. Returns how many. */
guint
quo_clocks_add_older (const QuoClocksState *self,
                      StampedItem          *rows)
{
  guint n_rows = 0;

  for (guint i = 0; i < quo_clocks_n_values (self); i++)
    {
      const QuoVersion *version = quo_versions_get (self->versions, i);

      if (is_older (self->versions, version))
        rows[n_rows++] = (StampedItem) {
          .process = version->dot.node_index, .updates = version->dot.n,
          .value = version->value
        };
    }

  return n_rows;
}

/* Returns whether the value of the process's update @n, from 1, still stands here. */
gboolean
quo_clocks_holds (const QuoClocksState *self,
                  guint                 process,
                  gint64                n)
{
  return self->versions != NULL && value_of (self->versions, process, n) != 0;
}

typedef struct
{
  QuoNode *node;
  guint    from;
} ValueReceipt;

static void
report_choice (const QuoVersionChoice *choice,
               gpointer                data)
{
  const ValueReceipt *receipt = data;
  QuoNode *node = receipt->node;

  QUO_DID (node, RULE_EACH_VALUE, choice->version->value);
  if (QUO_CHECK (node, RULE_SHARED, choice->seen == NULL)
      || QUO_CHECK (node, RULE_OVERWRITTEN, !choice->is_kept,
                    quo_operand_take (node, format_dot (node, &choice->version->dot)),
                    quo_operand_vector (node, choice->seen),
                    choice->is_own ? receipt->from : quo_node_index (node),
                    quo_vector_clock_get (choice->seen, choice->version->dot.node_index)))
    return;
  QUO_DID (node, RULE_KEEP);
  if (!choice->is_own)
    QUO_DID (node, RULE_LEARN);
}

/* A value stays if both sides have it, or if the other side's context does not cover
 * its dot (Preguiça et al. 2010). */
void
quo_clocks_take_values (QuoNode          *node,
                        QuoClocksState   *self,
                        const QuoMessage *message)
{
  g_auto (QuoVectorClock) context = QUO_VECTOR_CLOCK_INIT;
  g_autofree QuoVersion *known = NULL;
  guint n_known = 0;

  quo_each_item (StampedItem, row, message)
    {
      guint process = (guint) row->process;
      gint64 n = row->updates;

      g_assert (n > 0 || row->value == 0);
      if (n == 0)
        continue;
      if (known == NULL)
        known = g_new (QuoVersion, message->n_rows);
      if (n > quo_vector_clock_get (&context, process))
        quo_vector_clock_set (&context, process, n);
      if (row->value != 0)
        known[n_known++] = (QuoVersion) { { process, n }, row->value };
    }
  if (QUO_CHECK (node, RULE_NO_VALUES, known == NULL))
    return;

  g_autoptr (QuoVersions) other = quo_versions_new_with (&context, known, n_known);
  if (self->versions == NULL)
    self->versions = quo_versions_new ();

  g_autoptr (QuoVersions) before = self->versions;
  gboolean is_replaced = QUO_BUG (node, RULE_EACH_VALUE, FAULT_LAST_ARRIVAL);

  self->versions = quo_versions_copy (is_replaced ? other : before);
  if (!is_replaced)
    quo_versions_sync_observed (self->versions, other,
                                QUO_IS_RECORDING (node) ? report_choice : NULL,
                                &(ValueReceipt) { node, message->from });
  QUO_DID (node, RULE_JOIN, quo_operand_vector (node, quo_versions_get_context (self->versions)));
  show (node, before, self->versions);
}
