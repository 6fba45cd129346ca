/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes a vector clock as the operand of a decision. */

#include "contract/decide.h"

/* A longer vector is given by at most NAMED_ENTRIES_MAX named entries. */
#define VECTOR_MAX        12
#define NAMED_ENTRIES_MAX 4

static void
append_named_entry (GString *text, const QuoNode *node, const QuoVectorClock *clock, guint nth)
{
  g_string_append_printf (text, "%s:%" G_GINT64_FORMAT, quo_node_label (node, nth),
                          quo_vector_clock_get (clock, nth));
}

/* Omits the zeros of other nodes. The entry of @node comes first, so that a cut never hides it. */
static char *
describe_long_vector (const QuoNode *node, const QuoVectorClock *clock)
{
  GString *text = g_string_new ("[");
  guint own = quo_node_index (node), n_entries = 1;

  append_named_entry (text, node, clock, own);
  for (guint i = 0; i < quo_node_n_nodes (node) && n_entries <= NAMED_ENTRIES_MAX; i++)
    {
      if (i == own || quo_vector_clock_get (clock, i) == 0)
        continue;
      if (++n_entries <= NAMED_ENTRIES_MAX)
        append_named_entry (g_string_append_c (text, ','), node, clock, i);
    }
  g_string_append (text, n_entries > NAMED_ENTRIES_MAX ? ",…]" : "]");
  return g_string_free (text, FALSE);
}

/* Returns a new string such as "[1,0,2]", or "[N17:1,N3:2]" for a long vector. */
char *
quo_decision_vector_text (const QuoNode *node, const QuoVectorClock *clock)
{
  if (quo_node_n_nodes (node) > VECTOR_MAX)
    return describe_long_vector (node, clock);

  GString *text = g_string_new ("[");

  for (guint i = 0; i < quo_node_n_nodes (node); i++)
    g_string_append_printf (text, "%s%" G_GINT64_FORMAT, i > 0 ? "," : "",
                            quo_vector_clock_get (clock, i));
  return g_string_free (g_string_append_c (text, ']'), FALSE);
}
