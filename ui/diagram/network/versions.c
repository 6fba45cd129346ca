/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The metadata that resolves conflicts, as text beside a node: the clock offset, the timestamp of
 * the value, the counts of a counter, or the dots of a set or a multi-value register. */

#include "diagram/network/network-private.h"

#include "sim/describe.h"

#include <glib/gi18n-lib.h>

/* Longer lists end with an ellipsis. */
#define ITEMS_MAX 4
/* Larger tables are not searched while a frame is drawn. */
#define ROWS_MAX 256

static int
find_column (const QuoFieldSpec *field, const char *id)
{
  for (int i = 0; i < QUO_MAX_COLUMNS && field->columns[i].type != QUO_TYPE_NONE; i++)
    if (g_str_equal (field->columns[i].id, id))
      return i;
  return -1;
}

/* Returns how far the node's clock is ahead, or 0 if it drifts. */
static QuoTime
clock_offset (const QuoNetworkFrame *frame, guint node)
{
  const QuoNetworkView *self = frame->self;
  const QuoNodeConfig *config = self->config->nodes != NULL ? &self->config->nodes[node] : NULL;
  guint n = 0;
  const guint32 *jumps = quo_trace_index_marks (self->index, QUO_EVENT_SKEW, &n);
  QuoTime offset = config != NULL ? config->clock_offset : 0;

  if (config != NULL && (config->clock_drift < 0 || config->clock_drift > 0))
    return 0;
  for (guint i = 0; i < n && quo_trace_time (self->trace, jumps[i]) <= frame->time; i++)
    {
      QuoEvent jump;

      quo_trace_read (self->trace, jumps[i], &jump);
      if (jump.node == node && jump.values[1] != 0)
        return 0;
      offset += jump.node == node ? jump.values[0] : 0;
    }
  return offset;
}

static gboolean
has_skew (const QuoNetworkFrame *frame)
{
  for (guint i = 0; i < frame->self->n_nodes; i++)
    if (clock_offset (frame, i) != 0)
      return TRUE;
  return FALSE;
}

/* Describes one row: "timestamp 6 s", "A: 1" or "milk (dot A:2)". Returns NULL for other rows. */
static char *
describe_row (const QuoNetworkFrame *frame, const QuoReplicaSpec *spec, int id, const gint64 *row)
{
  const QuoFieldSpec *field = &frame->palette->declaration->fields[id];
  int order = find_column (field, spec->order[0]);
  int replica = find_column (field, "replica");
  int mark = find_column (field, "mark");
  int down = find_column (field, "down");
  QuoTrace *trace = frame->self->trace;
  char buffer[32];

  if (field->columns[order].type == QUO_TYPE_DURATION && row[order] != 0 && has_skew (frame))
    {
      g_autofree char *time = quo_time_format_short (row[order], 4);

      return g_strdup_printf (_ ("timestamp %s"), time);
    }
  /* The first mark stands for a value, and the others for the causal context. */
  if (replica < 0 || (mark >= 0 && row[mark] != 0))
    return NULL;

  const char *name = quo_trace_label (trace, (guint) row[replica], buffer);
  GString *text = g_string_new (NULL);

  if (mark >= 0)
    {
      quo_describe_name (trace, row[find_column (field, "value")], text);
      g_string_append_printf (text, " (dot %s:%" G_GINT64_FORMAT ")", name, row[order]);
    }
  else
    g_string_printf (text, "%s: %" G_GINT64_FORMAT, name, row[order]);
  if (down >= 0 && row[down] != 0)
    g_string_append_printf (text, " − %" G_GINT64_FORMAT, row[down]);
  return g_string_free (text, FALSE);
}

static void
add_rows (const QuoNetworkFrame *frame, guint node, const QuoReplicaSpec *spec, GPtrArray *items)
{
  const QuoDeclaration *declaration = frame->palette->declaration;
  int id = quo_declaration_find_field (declaration, spec->field);
  int key_column = find_column (&declaration->fields[id], "key");

  if (spec->order[0] == NULL || (key_column < 0 && id != frame->held.field))
    return;

  const QuoTable *table = quo_replay_table (frame->replay, node, (guint) id);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;

  for (guint i = 0; i < n && n <= ROWS_MAX; i++)
    {
      gint64 key = 0;
      const gint64 *row = quo_table_nth (table, i, &key);
      char *item = (key_column >= 0 ? row[key_column] : key) == frame->held.key
                     ? describe_row (frame, spec, id, row)
                     : NULL;

      if (item != NULL)
        g_ptr_array_add (items, item);
    }
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return g_strcmp0 (*(const char *const *) a, *(const char *const *) b);
}

/* Returns the text for a node that is up, or NULL if there is none. */
char *
quo_network_versions_text (const QuoNetworkFrame *frame, guint node)
{
  const QuoReplicaSpec *spec = frame->palette->declaration->replicas;
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);

  if (frame->held.field < 0 || frame->self->n_nodes > QUO_NETWORK_ROLES_MAX)
    return NULL;

  for (; spec != NULL && spec->field != NULL; spec++)
    add_rows (frame, node, spec, items);
  g_ptr_array_sort (items, compare_texts);

  QuoTime offset = clock_offset (frame, node);

  if (offset != 0)
    {
      g_autofree char *time = quo_time_format_short (ABS (offset), 4);

      g_ptr_array_insert (items, 0,
                          g_strdup_printf (offset > 0 ? _ ("clock %s ahead")
                                                      : _ ("clock %s behind"),
                                           time));
    }
  if (items->len == 0)
    return NULL;
  if (items->len > ITEMS_MAX)
    {
      g_ptr_array_set_size (items, ITEMS_MAX);
      g_ptr_array_add (items, g_strdup ("…"));
    }
  g_ptr_array_add (items, NULL);
  return g_strjoinv (" · ", (char **) items->pdata);
}
