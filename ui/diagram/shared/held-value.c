/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/held-value.h"

#include "base/gettext.h"
#include "contract/machines.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/playhead.h"
#include "protocol/placement.h"
#include "trace/text/describe.h"

/* Operations that are looked through for the key that was used last. */
#define LOOK_BACK 64
/* If no client used a key, this many nodes are searched for one. */
#define NODES_MAX 64
/* More values than this are summed up as others. */
#define VALUES_MAX 3
/* A larger cluster has no summary, which would take over a millisecond a frame. */
#define ASKED_MAX 20000

/* The nodes that hold one value. A missing row differs from a zero. */
typedef struct
{
  gint64   value;
  gboolean has_row;
  guint    n;
} Holders;

static gboolean
read_key (QuoTraceIndex *index,
          guint32        event,
          gint64        *ret_key)
{
  QuoTraceCall call;

  /* A transaction's key is its name. */
  if (!quo_trace_call (index, event, &call) || call.kind == QUO_OP_TRANSACTION)
    return FALSE;
  *ret_key = call.key;
  return TRUE;
}

/* The key of what is selected, else the one that a client used last, else the one that a
 * client will use first, else the first that a node holds. */
static gboolean
find_key (QuoTraceIndex *index,
          QuoReplay     *replay,
          const QuoView *view,
          int            field,
          gint64        *ret_key)
{
  QuoTrace *trace = quo_replay_trace (replay);
  guint64 selected = quo_thing_index (view->interaction.selected);
  guint n_all;
  const guint32 *invokes = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n_all);
  guint n = quo_trace_index_marks_until (index, QUO_EVENT_INVOKE, view->interaction.time);

  if (quo_thing_kind (view->interaction.selected) == QUO_THING_EVENT &&
      selected < quo_trace_length (trace) &&
      read_key (index, (guint32) selected, ret_key))
    return TRUE;
  for (guint i = n; i > 0 && n - i < LOOK_BACK; i--)
    if (read_key (index, invokes[i - 1], ret_key))
      return TRUE;
  for (guint i = n; i < n_all && i - n < LOOK_BACK; i++)
    if (read_key (index, invokes[i], ret_key))
      return TRUE;
  for (guint i = 0; i < MIN (quo_trace_n_nodes (trace), NODES_MAX); i++)
    {
      const QuoTable *table = quo_replay_table (replay, i, (guint) field);

      if (table != NULL && quo_table_n_rows (table) > 0 &&
          quo_table_nth (table, 0, ret_key) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* The store, a map of keys to values; -1: the protocol has none. */
static int
find_store (QuoTrace *trace)
{
  const QuoFieldSpec *fields = quo_trace_declaration (trace)->fields;
  int store = -1;

  for (int i = 0; fields != NULL && fields[i].id != NULL; i++)
    if (fields[i].use == QUO_USE_STORE && fields[i].key.type == QUO_TYPE_NAME)
      store = i;
  return store;
}

/**
 * quo_held_value_has_room:
 *
 * Returns: whether a view keeps room for what nodes hold. That does not depend on the
 *   time shown: names must not move when the first value is written. Of a whole run
 *   there is no one moment at which nodes hold something.
 */
gboolean
quo_held_value_has_room (QuoTrace      *trace,
                         const QuoView *view)
{
  return !view->content.is_whole && find_store (trace) >= 0;
}

/**
 * quo_held_value_look:
 * @replay: is moved to the time of @view
 *
 * Finds the protocol's store and the key to look at.
 */
void
quo_held_value_look (QuoHeldValue  *self,
                     QuoRun        *run,
                     QuoReplay     *replay,
                     const QuoView *view)
{
  *self = (QuoHeldValue) { .field = -1, .run = run };
  if (!quo_held_value_has_room (quo_replay_trace (replay), view))
    return;
  quo_replay_seek (replay, quo_playhead_n_events (run, view));

  int field = find_store (quo_replay_trace (replay));

  if (find_key (quo_run_index (run), replay, view, field, &self->key))
    self->field = field;
}

/* Whether @node is no replica of any key, as a coordinator is. */
static gboolean
is_storeless (QuoRun *run, guint node)
{
  return quo_run_sim (run) != NULL
         && quo_placement_excludes (quo_sim_get_config (quo_run_sim (run)), node);
}

/* The row of @node, or NULL if it has none or is down. */
static const gint64 *
find_row (const QuoHeldValue *self,
          QuoReplay          *replay,
          guint               node)
{
  if (self->field < 0 || quo_replay_life (replay, node) == QUO_LIFE_DOWN)
    return NULL;

  const QuoTable *table = quo_replay_table (replay, node, (guint) self->field);

  return table != NULL ? quo_table_get (table, self->key) : NULL;
}

static void
append_value (const QuoHeldValue *self,
              QuoTrace           *trace,
              const gint64       *row,
              GString            *out)
{
  gsize length = out->len;

  if (row != NULL)
    quo_describe_value (trace,
                        &quo_trace_declaration (trace)->fields[self->field].columns[0],
                        row[0], out);
  if (out->len == length)
    g_string_append (out, "–");
}

/**
 * quo_held_value_text:
 * @with_key: "x = 1" instead of "1"
 *
 * Returns: (transfer full) (nullable): what @node holds, a dash for nothing; %NULL when
 *   it is down, is no replica, or there is nothing to be told
 */
char *
quo_held_value_text (const QuoHeldValue *self,
                     QuoReplay          *replay,
                     guint               node,
                     gboolean            with_key)
{
  QuoTrace *trace = quo_replay_trace (replay);
  g_autoptr(GString) text = g_string_new (NULL);

  if (self->field < 0 || quo_replay_life (replay, node) == QUO_LIFE_DOWN ||
      is_storeless (self->run, node))
    return NULL;
  if (with_key)
    {
      quo_describe_name (trace, self->key, text);
      g_string_append (text, " = ");
    }
  append_value (self, trace, find_row (self, replay, node), text);
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* Sorts by the number of nodes, largest first. Ties keep their order. */
static int
compare_holders (gconstpointer a,
                 gconstpointer b)
{
  const Holders *one = a, *other = b;

  return one->n > other->n ? -1 : one->n < other->n;
}

static void
count_holder (GArray       *counts,
              const gint64 *row)
{
  Holders found = { row != NULL ? row[0] : 0, row != NULL, 1 };

  for (guint i = 0; i < counts->len; i++)
    {
      Holders *holders = &g_array_index (counts, Holders, i);
      if (holders->value != found.value || holders->has_row != found.has_row)
        continue;
      holders->n++;
      return;
    }
  g_array_append_val (counts, found);
}

/**
 * quo_held_value_summary:
 *
 * Returns: (transfer full) (nullable): how many nodes hold what, for clusters in which a
 *   value cannot be written at every node: "x = 2: 40 nodes · x = 1: 23 nodes"; %NULL
 *   when there is nothing to be told
 */
char *
quo_held_value_summary (const QuoHeldValue *self,
                        QuoReplay          *replay)
{
  QuoTrace *trace = quo_replay_trace (replay);
  guint n_nodes = quo_trace_n_nodes (trace), n_others = 0;
  g_autoptr(GArray) counts = g_array_new (FALSE, FALSE, sizeof (Holders));
  g_autoptr(GString) text = g_string_new (NULL);

  if (self->field < 0 || n_nodes > ASKED_MAX)
    return NULL;
  for (guint node = 0; node < n_nodes; node++)
    {
      if (quo_replay_life (replay, node) == QUO_LIFE_DOWN || is_storeless (self->run, node))
        continue;
      count_holder (counts, find_row (self, replay, node));
    }
  g_array_sort (counts, compare_holders);
  for (guint i = 0; i < counts->len; i++)
    {
      const Holders *holders = &g_array_index (counts, Holders, i);
      if (i >= VALUES_MAX)
        {
          n_others += holders->n;
          continue;
        }
      if (i > 0)
        g_string_append (text, " · ");
      quo_describe_name (trace, self->key, text);
      g_string_append (text, " = ");
      append_value (self, trace, holders->has_row ? &holders->value : NULL, text);
      g_string_append_printf (text, ngettext (": %u node", ": %u nodes", holders->n),
                              holders->n);
    }
  if (n_others > 0)
    g_string_append_printf (text, _(" · others: %u"), n_others);
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/**
 * quo_held_value_tint:
 *
 * Returns: the tint of the client that wrote the value of @node, or a neutral one
 */
guint
quo_held_value_tint (const QuoHeldValue *self,
                     QuoReplay          *replay,
                     guint               node,
                     QuoWriters         *writers)
{
  const gint64 *row = find_row (self, replay, node);

  return row != NULL ? quo_writers_trace_tint (writers, self->key, row[0]) : QUO_TINT_NEUTRAL;
}

/* Whether @node is in the cluster according to @holder, in a protocol whose members change. */
static gboolean
is_member (QuoReplay *replay,
           guint      node,
           guint      holder)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const char *id = declaration->replicas != NULL ? declaration->replicas[0].members : NULL;
  int field = id != NULL ? quo_declaration_find_field (declaration, id) : -1;
  gint64 name = field >= 0 ? quo_replay_scalar (replay, holder, (guint) field) : 0;
  g_autoptr(GString) text = g_string_new (NULL);
  char buffer[32];

  if (name == 0)
    return TRUE;
  quo_describe_name (trace, name, text);
  g_auto(GStrv) members = g_strsplit_set (text->str, " ,", -1);
  return text->len == 0
         || g_strv_contains ((const char * const *) members, quo_trace_label (trace, node, buffer));
}

/* Whether @node is live and meant to store the key that @holder has. A recording does not say. */
static gboolean
is_replica (const QuoHeldValue *self,
            QuoReplay          *replay,
            guint               node,
            guint               holder)
{
  if (find_row (self, replay, node) != NULL)
    return !is_storeless (self->run, node);
  if (quo_run_sim (self->run) == NULL || quo_replay_life (replay, node) == QUO_LIFE_DOWN)
    return FALSE;

  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (self->run));
  int role = quo_declaration_find_use (config->declaration, QUO_USE_ROLE);
  g_autoptr(GString) key = g_string_new (NULL);

  quo_describe_name (quo_replay_trace (replay), self->key, key);
  return quo_machine_of_node (config, node) == quo_machine_of_node (config, holder)
         && is_member (replay, node, holder)
         && quo_placement_includes (config, key->str, node,
                                    role >= 0 ? quo_replay_scalar (replay, node, (guint) role) : -1);
}

/* Returns the first node that stores the key, or the number of nodes. */
static guint
find_holder (const QuoHeldValue *self,
             QuoReplay          *replay)
{
  guint n_nodes = quo_trace_n_nodes (quo_replay_trace (replay)), holder = 0;

  while (holder < n_nodes && (find_row (self, replay, holder) == NULL || is_storeless (self->run, holder)))
    holder++;
  return holder;
}

/**
 * quo_held_value_is_foreign:
 *
 * Returns: whether @node is known not to be a replica of the key, as a coordinator is
 */
gboolean
quo_held_value_is_foreign (const QuoHeldValue *self,
                           QuoReplay          *replay,
                           guint               node)
{
  guint holder = find_holder (self, replay);

  if (self->field < 0 || quo_run_sim (self->run) == NULL || find_row (self, replay, node) != NULL)
    return FALSE;
  return holder < quo_trace_n_nodes (quo_replay_trace (replay))
           ? !is_replica (self, replay, node, holder) : is_storeless (self->run, node);
}

/**
 * quo_held_value_has_others:
 *
 * Returns: whether @node stores any other key
 */
gboolean
quo_held_value_has_others (const QuoHeldValue *self,
                           QuoReplay          *replay,
                           guint               node)
{
  const QuoTable *table = self->field >= 0 ? quo_replay_table (replay, node, (guint) self->field)
                                           : NULL;

  return table != NULL && quo_table_n_rows (table) > (quo_table_get (table, self->key) != NULL);
}

/**
 * quo_held_value_differs:
 *
 * A replica that lacks the key counts like one that has deleted it. Nodes that are not meant to
 * store the key do not count.
 *
 * Returns: whether @node has a value that at most half of the live replicas have
 */
gboolean
quo_held_value_differs (const QuoHeldValue *self,
                        QuoReplay          *replay,
                        guint               node)
{
  guint n_nodes = quo_trace_n_nodes (quo_replay_trace (replay));
  const gint64 *own = find_row (self, replay, node);
  guint holder = find_holder (self, replay), n_replicas = 0, n_same = 0;

  if (holder == n_nodes || !is_replica (self, replay, node, holder))
    return FALSE;
  for (guint i = 0; i < n_nodes; i++)
    {
      const gint64 *row = find_row (self, replay, i);

      if (!is_replica (self, replay, i, holder))
        continue;
      n_replicas++;
      n_same += (row != NULL ? row[0] : 0) == (own != NULL ? own[0] : 0);
    }
  return 2 * n_same <= n_replicas;
}

/* Returns "2 siblings", or NULL unless the store counts several values for the key. */
static char *
count_siblings (const QuoHeldValue *self,
                QuoReplay          *replay,
                guint               node)
{
  guint column = quo_semantics_of (quo_trace_declaration (quo_replay_trace (replay)))->sibling_column;
  const gint64 *row = find_row (self, replay, node);
  guint n = row != NULL && column > 0 ? (guint) row[column] : 0;

  return n > 1 ? g_strdup_printf (ngettext ("%u sibling", "%u siblings", n), n) : NULL;
}

/**
 * quo_held_value_fit_whole:
 * @width: that there is, px
 *
 * Returns: (transfer full) (nullable): "x = 1", or else "1" if @node has no other key; %NULL if
 *   neither fits
 */
char *
quo_held_value_fit_whole (const QuoHeldValue *self,
                          QuoReplay          *replay,
                          guint               node,
                          QuoMetrics         *metrics,
                          QuoFont             font,
                          double              width)
{
  gboolean needs_key = quo_held_value_has_others (self, replay, node);

  for (int with_key = TRUE; with_key >= needs_key; with_key--)
    {
      g_autofree char *text = quo_held_value_text (self, replay, node, with_key);

      if (text == NULL || quo_metrics_get_width (metrics, font, 0, text) <= width)
        return g_steal_pointer (&text);
    }
  return NULL;
}

/**
 * quo_held_value_fit:
 * @width: that there is, px
 *
 * Returns: (transfer full) (nullable): what @node holds in as many words as there is
 *   room for: "x = 1", "1", "2 siblings", or the beginning of a long value
 */
char *
quo_held_value_fit (const QuoHeldValue *self,
                    QuoReplay          *replay,
                    guint               node,
                    QuoMetrics         *metrics,
                    QuoFont             font,
                    double              width)
{
  char *whole = quo_held_value_fit_whole (self, replay, node, metrics, font, width);
  g_autofree char *value = whole == NULL && !quo_held_value_has_others (self, replay, node)
                             ? quo_held_value_text (self, replay, node, FALSE) : NULL;

  if (value == NULL)
    return whole;
  g_autofree char *count = count_siblings (self, replay, node);
  if (count != NULL && quo_metrics_get_width (metrics, font, 0, count) <= width)
    return g_steal_pointer (&count);
  g_autofree char *start = quo_metrics_fit (metrics, font, 0, value, width);
  return g_utf8_strlen (start, -1) > 1 ? g_steal_pointer (&start) : NULL;
}
