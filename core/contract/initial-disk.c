/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/initial-disk.h"

#include <string.h>

/* In place of the node of a row. */
#define DROPPED G_MAXUINT

typedef struct Copies
{
  QuoInitial first; /* as it was when the scan began; the key of the hash table */
  guint n_nodes;
  struct Copies *next; /* the one that was added after it */
} Copies;

struct _QuoInitialScan
{
  const QuoInitial *first;
  QuoInitialWarning *warnings; /* by position after first */
  GPtrArray *sorted;           /* QuoInitial, by node, field and key; without overridden rows */
  GPtrArray *fields[QUO_MAX_FIELDS]; /* the rows of the current node */
  GPtrArray *overridden;             /* pairs of QuoInitial: a row and the one that overrides it */
  GArray *added;                     /* QuoInitial */
  GHashTable *copies;                /* a set of Copies, by content */
  Copies *last_added;
  Copies *predicted;  /* the likely result of the next lookup */
  GHashTable *latest; /* key -> value last reported by the current node */
  QuoInitialFunc func;
  gpointer user_data;
};

static int
compare_rows (gconstpointer a, gconstpointer b)
{
  const QuoInitial *x = *(const QuoInitial *const *) a;
  const QuoInitial *y = *(const QuoInitial *const *) b;

  if (x->node != y->node)
    return x->node < y->node ? -1 : 1;
  if (x->field != y->field)
    return x->field < y->field ? -1 : 1;

  return (x->key > y->key) - (x->key < y->key);
}

static guint
hash_content (gconstpointer data)
{
  const QuoInitial *row = data;
  guint hash = row->field + 31 * (guint) row->key;

  for (guint i = 0; i < QUO_MAX_COLUMNS; i++)
    hash = 31 * hash + (guint) row->columns[i];

  return hash;
}

static gboolean
equal_content (gconstpointer a, gconstpointer b)
{
  const QuoInitial *x = a;
  const QuoInitial *y = b;

  return x->field == y->field && x->key == y->key
         && memcmp (x->columns, y->columns, sizeof x->columns) == 0;
}

/* Nodes usually have the same rows in the same order, which saves hashing them. */
static Copies *
find_copies (QuoInitialScan *scan, const QuoInitial *row)
{
  Copies *copies = scan->predicted;

  if (copies == NULL || !equal_content (copies, row))
    copies = g_hash_table_lookup (scan->copies, row);
  scan->predicted = copies != NULL ? copies->next : NULL;

  return copies;
}

static void
count_copy (QuoInitialScan *scan, const QuoInitial *row)
{
  Copies *copies = find_copies (scan, row);

  if (copies == NULL)
    {
      copies = g_memdup2 (&(Copies){ .first = *row }, sizeof (Copies));
      g_hash_table_add (scan->copies, copies);
      if (scan->last_added != NULL)
        scan->last_added->next = copies;
      scan->last_added = copies;
    }
  copies->n_nodes++;
}

static gboolean
is_sorted (const GPtrArray *rows)
{
  for (guint i = 1; i < rows->len; i++)
    if (compare_rows (&rows->pdata[i - 1], &rows->pdata[i]) > 0)
      return FALSE;

  return TRUE;
}

/* The sort is stable, so the last of equal rows is the one that takes effect. */
static void
index_rows (QuoInitialScan *scan, GArray *rows, guint n_nodes)
{
  g_autoptr (GPtrArray) all = g_ptr_array_sized_new (rows->len);
  g_autofree guint *next = g_new0 (guint, n_nodes + 1);

  /* After a counting sort by node, the rows are usually in order. */
  g_ptr_array_set_size (all, (int) rows->len);
  quo_each (const QuoInitial, row, rows)
    next[row->node + 1]++;
  for (guint i = 1; i < n_nodes; i++)
    next[i] += next[i - 1];
  quo_each (QuoInitial, row, rows)
    all->pdata[next[row->node]++] = row;
  if (!is_sorted (all))
    g_ptr_array_sort (all, compare_rows);
  for (guint i = 0; i < all->len; i++)
    {
      QuoInitial *row = all->pdata[i];

      if (i + 1 < all->len && compare_rows (&all->pdata[i], &all->pdata[i + 1]) == 0)
        {
          scan->warnings[row - scan->first].reason = _ ("a later entry overrides this value");
          g_ptr_array_add (scan->overridden, row);
          g_ptr_array_add (scan->overridden, all->pdata[i + 1]);
          continue;
        }
      g_ptr_array_add (scan->sorted, row);
      count_copy (scan, row);
    }
}

/* Whether the row names an operation of one of the scenario's clients. */
static gboolean
reuses_serial (const QuoSimConfig *config, const QuoInitial *row)
{
  const QuoFieldSpec *spec = &config->declaration->fields[row->field];
  gboolean has_client = spec->key.type == QUO_TYPE_NODE && row->key >= config->n_nodes;
  guint n_columns = quo_columns_count (spec->columns, QUO_MAX_COLUMNS);

  for (guint i = 0; i < n_columns; i++)
    {
      const char *id = spec->columns[i].id;

      if (g_str_equal (id, "client"))
        has_client = row->columns[i] >= config->n_nodes;
      else if (g_str_equal (id, "serial") || g_str_equal (id, "operation"))
        return has_client && row->columns[i] > 0;
    }

  return FALSE;
}

/* An overridden row must not resurface when its successor is dropped or renumbered. */
static void
remove_dropped (const QuoInitialScan *scan, GArray *rows)
{
  guint n_kept = 0;

  for (guint i = scan->overridden->len; i > 0; i -= 2)
    {
      gpointer *pair = &scan->overridden->pdata[i - 2];

      if (compare_rows (&pair[0], &pair[1]) != 0)
        ((QuoInitial *) pair[0])->node = DROPPED;
    }

  quo_each (const QuoInitial, row, rows)
    if (row->node != DROPPED)
      g_array_index (rows, QuoInitial, n_kept++) = *row;
  g_array_set_size (rows, n_kept);
}

static void
scan_nodes (QuoInitialScan *scan, const QuoSimConfig *config)
{
  guint n_fields = quo_declaration_n_fields (config->declaration);
  guint next = 0;

  for (guint i = 0; i < n_fields; i++)
    scan->fields[i] = g_ptr_array_new ();
  for (guint node = 0; node < config->n_nodes; node++)
    {
      QuoInitialDisk disk = { config, node, TRUE, scan };

      for (; next < scan->sorted->len; next++)
        {
          QuoInitial *row = scan->sorted->pdata[next];

          if (row->node != node)
            break;
          g_ptr_array_add (scan->fields[row->field], row);
          if (config->n_clients > 0 && reuses_serial (config, row))
            quo_initial_warn (&disk, row,
                              _ ("a client's new operation may be mistaken for a retry of this "
                                 "one, because clients number their operations from 1"));
        }
      config->behaviour->read_initial (&disk);
      if (scan->func != NULL)
        scan->func (&disk, NULL, scan->user_data);
      for (guint i = 0; i < n_fields; i++)
        g_ptr_array_set_size (scan->fields[i], 0);
      g_hash_table_remove_all (scan->latest);
    }
  for (guint i = 0; i < n_fields; i++)
    g_ptr_array_unref (scan->fields[i]);
}

/**
 * quo_initial_scan:
 * @config: a configuration
 * @rows: (element-type QuoInitial): its initial rows or a copy; the protocol may
 *   complete or drop them, and append others
 * @func: (nullable): receives what the protocol reports
 * @user_data: for @func
 *
 * Runs QuoBehaviour.read_initial for each node.
 *
 * Returns: (transfer container): a warning for each row that @rows had
 */
QuoInitialWarning *
quo_initial_scan (const QuoSimConfig *config, GArray *rows, QuoInitialFunc func, gpointer user_data)
{
  if (rows->len == 0)
    return NULL;

  g_autoptr (GPtrArray) sorted = g_ptr_array_new ();
  g_autoptr (GPtrArray) overridden = g_ptr_array_new ();
  g_autoptr (GArray) added = g_array_new (FALSE, FALSE, sizeof (QuoInitial));
  g_autoptr (GHashTable) copies = g_hash_table_new_full (hash_content, equal_content, g_free, NULL);
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  QuoInitialScan scan = {
    .first = &g_array_index (rows, QuoInitial, 0),
    .warnings = g_new0 (QuoInitialWarning, rows->len),
    .sorted = sorted,
    .overridden = overridden,
    .added = added,
    .copies = copies,
    .latest = latest,
    .func = func,
    .user_data = user_data,
  };

  index_rows (&scan, rows, config->n_nodes);
  if (config->behaviour->read_initial != NULL)
    scan_nodes (&scan, config);
  remove_dropped (&scan, rows);
  g_array_append_vals (rows, added->data, added->len);

  return scan.warnings;
}

/* Returns the node's QuoInitial rows of @field, by ascending key. A scalar has one at
 * most. The array stays the disk's. */
GPtrArray *
quo_initial_rows (QuoInitialDisk *self, guint field)
{
  return self->scan->fields[field];
}

/* Returns the scenario's value of a scalar field, or else the declared default. */
gint64
quo_initial_scalar (QuoInitialDisk *self, guint field)
{
  const GPtrArray *rows = quo_initial_rows (self, field);

  return rows->len > 0 ? ((const QuoInitial *) rows->pdata[0])->columns[0]
                       : self->config->declaration->fields[field].initial;
}

const char *
quo_initial_text (QuoInitialDisk *self, gint64 name)
{
  return quo_names_get (self->config->names, (guint32) name);
}

/* Returns how many nodes had an identical row when the scan began. */
guint
quo_initial_n_copies (QuoInitialDisk *self, const QuoInitial *row)
{
  const Copies *copies = find_copies (self->scan, row);

  return copies != NULL ? copies->n_nodes : 0;
}

/* Returns the first node that had an identical row when the scan began. */
guint
quo_initial_first_holder (QuoInitialDisk *self, const QuoInitial *row)
{
  const Copies *copies = find_copies (self->scan, row);

  return copies != NULL ? copies->first.node : self->node;
}

/* Returns a new copy of the name of @node. */
char *
quo_initial_label (QuoInitialDisk *self, guint node)
{
  const QuoSimConfig *config = self->config;

  return config->labels != NULL
           ? g_strdup (config->labels[node])
           : g_strdup_printf ("%s%u", config->prefix != NULL ? config->prefix : "n", node + 1);
}

/* Adds a row that the scenario's rows imply. Only the next scan sees it. */
void
quo_initial_add (QuoInitialDisk *self, const QuoInitial *row)
{
  g_array_append_vals (self->scan->added, row, 1);
}

/* Says why @row cannot take effect as written. @reason is static and translated. */
void
quo_initial_warn (QuoInitialDisk *self, const QuoInitial *row, const char *reason)
{
  self->scan->warnings[row - self->scan->first] = (QuoInitialWarning){ reason };
}

/* Says why the protocol never produces @row. @reason is static and translated. */
void
quo_initial_warn_unreachable (QuoInitialDisk *self, const QuoInitial *row, const char *reason)
{
  self->scan->warnings[row - self->scan->first] = (QuoInitialWarning){ reason, TRUE, self->node };
}

/* Warns about every row that the node has in @field. */
void
quo_initial_warn_field (QuoInitialDisk *self, guint field, const char *reason)
{
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (self, field))
    quo_initial_warn (self, row, reason);
}

/* Warns about @row, and keeps it off the disk. */
void
quo_initial_drop (QuoInitialDisk *self, QuoInitial *row, const char *reason)
{
  quo_initial_warn (self, row, reason);
  row->node = DROPPED;
}

/* Drops the rows of @field whose first column is outside @min .. @max. */
void
quo_initial_check_range (QuoInitialDisk *self, guint field, gint64 min, gint64 max)
{
  quo_each_pointer (QuoInitial, row, quo_initial_rows (self, field))
    if (row->columns[0] < min || row->columns[0] > max)
      quo_initial_drop (self, row, QUO_INITIAL_RANGE);
}

/* Warns about the rows of all fields but those in the bit mask @fields. */
void
quo_initial_check_used (QuoInitialDisk *self, guint32 fields)
{
  for (guint i = 0; i < QUO_MAX_FIELDS; i++)
    if ((fields >> i & 1) == 0)
      quo_initial_warn_field (self, i, QUO_INITIAL_UNUSED);
}

/* The texts of @state are copied. */
void
quo_initial_report (QuoInitialDisk *self, const QuoInitialState *state)
{
  if (self->scan->func != NULL)
    self->scan->func (self, state, self->scan->user_data);
  g_hash_table_insert (self->scan->latest, g_strdup (state->key), g_strdup (state->value));
}

/* Reports a write whose key and value are interned. */
void
quo_initial_report_write (QuoInitialDisk *self,
                          gint64 key,
                          gint64 value,
                          gint64 version,
                          gboolean is_tentative)
{
  QuoInitialState state = {
    .key = quo_initial_text (self, key),
    .op = QUO_OP_WRITE,
    .value = quo_initial_text (self, value),
    .version = { version },
    .is_tentative = is_tentative,
  };

  quo_initial_report (self, &state);
}

/* Returns the value that the node last reported for @key, or "". For replaying a log. */
const char *
quo_initial_latest (QuoInitialDisk *self, const char *key)
{
  const char *value = g_hash_table_lookup (self->scan->latest, key);

  return value != NULL ? value : "";
}

/* Reports that the item of @state was appended to the key's comma-separated list. */
void
quo_initial_report_append (QuoInitialDisk *self, QuoInitialState state)
{
  g_autoptr (GString) list = g_string_new (quo_initial_latest (self, state.key));

  quo_result_append (list, state.item, ",");
  state.op = QUO_OP_APPEND;
  state.value = list->str;
  quo_initial_report (self, &state);
}
