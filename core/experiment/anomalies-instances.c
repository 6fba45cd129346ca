/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds an instance of an anomaly in a history. A checker reports one violation of one model, so its
 * verdict cannot show that an anomaly is absent. All three anomalies consist of anti-dependencies,
 * in which a read misses a later version of its key.
 *
 * Source: Berenson and others, A Critique of ANSI SQL Isolation Levels, 1995 (P4 and A5B).
 */

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"
#include "base/shorten.h"
#include "experiment/anomalies-private.h"

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  GArray *all;  /* QuoRecordedAccess */
  guint *first; /* the index of each operation's first access, followed by the number of accesses */
  guint32 *done; /* the rank by which each operation took effect, or QUO_RANK_NEVER */
} Search;

/* An anti-dependency. */
typedef struct
{
  const QuoRecordedAccess *read;
  const QuoRecordedAccess *write;
} Miss;

static const QuoRecordedAccess *
first_access (const Search *self, guint32 operation)
{
  return &g_array_index (self->all, QuoRecordedAccess, self->first[operation]);
}

static const QuoRecordedAccess *
find_access (const Search *self, guint32 operation, QuoValue key, gboolean is_write)
{
  for (const QuoRecordedAccess *access = first_access (self, operation);
       access < first_access (self, operation + 1); access++)
    if (access->is_write == is_write && access->key == key)
      return access;

  return NULL;
}

/* Returns the first write of the transaction of @read to the same key, or NULL. */
static const QuoRecordedAccess *
find_update (const Search *self, const QuoRecordedAccess *read)
{
  return find_access (self, read->operation, read->key, TRUE);
}

static void
find_sources (const Search *self, QuoRecordedAccess *read)
{
  const QuoOperations *o = self->o;
  const QuoRecordedAccess *own = find_update (self, read);

  if (o->outcome[read->operation] != QUO_OUTCOME_OK || (own != NULL && own < read))
    return;
  read->n_sources = read->value == quo_history_initial (self->history, read->key);
  read->source = QUO_NO_OPERATION;
  read->source_end = -1;
  quo_each (const QuoRecordedAccess, write, self->all)
    if (write->is_write && write->key == read->key && write->value == read->value
        && write->operation != read->operation && write->operation != read->source
        && o->outcome[write->operation] != QUO_OUTCOME_REFUSED
        && o->call[write->operation] < o->end[read->operation])
      {
        read->n_sources++;
        read->source = write->operation;
        read->source_end = MAX (read->source_end, (gint64) o->end[write->operation]);
      }
}

static gboolean
reads_from (const QuoRecordedAccess *read, guint32 source)
{
  return read->n_sources == 1 && read->source == source;
}

static gboolean
has_one_writer (const QuoRecordedAccess *read)
{
  return read->n_sources == 1 && read->source != QUO_NO_OPERATION;
}

static void
search_init (Search *self, QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);

  *self = (Search){ history, o, quo_experiment_list_accesses (history), g_new0 (guint, o->n + 1),
                    g_new0 (guint32, o->n) };
  quo_each (const QuoRecordedAccess, access, self->all)
    self->first[access->operation + 1]++;
  for (guint32 i = 0; i < o->n; i++)
    {
      self->first[i + 1] += self->first[i];
      self->done[i] = o->outcome[i] == QUO_OUTCOME_OK ? o->end[i] : QUO_RANK_NEVER;
    }
  quo_each (QuoRecordedAccess, read, self->all)
    if (!read->is_write)
      find_sources (self, read);
  /* A write took effect before any read of its value ended. */
  quo_each (const QuoRecordedAccess, read, self->all)
    if (has_one_writer (read))
      self->done[read->source] = MIN (self->done[read->source], o->end[read->operation]);
  quo_each (QuoRecordedAccess, read, self->all)
    if (has_one_writer (read))
      read->source_end = self->done[read->source];
}

static void
search_clear (Search *self)
{
  g_array_unref (self->all);
  g_free (self->first);
  g_free (self->done);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Search, search_clear)

/* Whether @write took effect and is a later version than the one that @read returned. A
 * version is later if its operation began after the source took effect, or read from the source. */
static gboolean
misses (const Search *self, const QuoRecordedAccess *read, const QuoRecordedAccess *write)
{
  guint32 writer = write->operation;

  if (read->n_sources == 0 || !write->is_write || write->key != read->key
      || writer == read->operation || self->done[writer] == QUO_RANK_NEVER)
    return FALSE;
  if (read->source_end < self->o->call[writer])
    return TRUE;
  for (const QuoRecordedAccess *other = first_access (self, writer);
       read->n_sources == 1 && other < first_access (self, writer + 1); other++)
    if (reads_from (other, read->source))
      return TRUE;

  return FALSE;
}

static char *
describe_value (const Search *self, QuoValue value)
{
  g_autoptr (GString) text = g_string_new (NULL);

  if (value == QUO_VALUE_NONE)
    return g_strdup (_ ("an empty value"));
  quo_history_describe_value (self->history, value, text);

  return quo_shorten_value (text->str, QUO_SHOWN_VALUE);
}

static char *
describe_key (const Search *self, QuoValue key)
{
  g_autofree char *text = quo_history_key_text (self->history, key);

  return quo_shorten_value (text, QUO_SHOWN_VALUE);
}

static char *
describe_client (const Search *self, const QuoRecordedAccess *access)
{
  return quo_history_process_text (self->history, self->o->process[access->operation]);
}

static char *
describe_miss (const Search *self, Miss miss, QuoExperimentAnomaly anomaly)
{
  g_autofree char *reader = describe_client (self, miss.read);
  g_autofree char *writer = describe_client (self, miss.write);
  g_autofree char *key = describe_key (self, miss.read->key);
  g_autofree char *old = describe_value (self, miss.read->value);
  g_autofree char *new = describe_value (self, miss.write->value);

  if (anomaly == QUO_EXPERIMENT_STALE_READ)
    return g_strdup_printf (_ ("Stale read: %s read %s from %s after %s had written %s"), reader,
                            old, key, writer, new);
  if (anomaly == QUO_EXPERIMENT_WRITE_SKEW)
    return g_strdup_printf (_ ("%s read %s from %s, missing the later value %s written by %s"),
                            reader, old, key, new, writer);

  g_autofree char *own = describe_value (self, find_update (self, miss.read)->value);

  return g_strdup_printf (_ ("Lost update: %s read %s from %s and wrote %s, missing the value %s "
                             "written by %s"),
                          reader, old, key, own, new, writer);
}

static gboolean
is_involved (const QuoVerdict *verdict, const QuoRecordedAccess *access)
{
  for (guint32 i = 0; i < verdict->n_operations; i++)
    if (verdict->operations[i] == access->operation)
      return TRUE;

  return FALSE;
}

/* A stale read misses a write that was acknowledged before the read began. The model may allow some
 * stale reads, so the operations of the violation are preferred, and then the latest ones. */
static char *
find_stale_read (const Search *self, const QuoVerdict *verdict)
{
  Miss best = { 0 };
  int best_score = 0;

  quo_each (const QuoRecordedAccess, read, self->all)
    quo_each (const QuoRecordedAccess, write, self->all)
      if (self->o->end[write->operation] < self->o->call[read->operation]
          && misses (self, read, write))
        {
          int score = 4 * (read->operation == verdict->culprit) + 2 * is_involved (verdict, read)
                      + is_involved (verdict, write);

          if (score >= best_score)
            best = (Miss){ read, write };
          best_score = MAX (best_score, score);
        }

  if (best.read == NULL)
    return NULL;

  g_autofree char *sentence = describe_miss (self, best, QUO_EXPERIMENT_STALE_READ);

  if (verdict->kind != QUO_VERDICT_VIOLATED || verdict->model == QUO_MODEL_LINEARIZABLE
      || best_score >= 2)
    return g_steal_pointer (&sentence);

  return g_strdup_printf (_ ("%s. The check of the model reports another violation. %s"), sentence,
                          verdict->sentence);
}

typedef gboolean (*Relation) (const Search *self,
                              const QuoRecordedAccess *own,
                              const QuoRecordedAccess *write);

/* Whether @own replaced @write, according to real time or to a read that began after @write. */
static gboolean
replaces (const Search *self, const QuoRecordedAccess *own, const QuoRecordedAccess *write)
{
  if (self->done[write->operation] < self->o->call[own->operation])
    return TRUE;
  quo_each (const QuoRecordedAccess, read, self->all)
    if (read->key == own->key && reads_from (read, own->operation)
        && self->o->end[write->operation] < self->o->call[read->operation])
      return TRUE;

  return FALSE;
}

/* Whether the transaction of @write in turn missed that of @own on a key that both update. The
 * later of the two then loses an update. */
static gboolean
is_mutual (const Search *self, const QuoRecordedAccess *own, const QuoRecordedAccess *write)
{
  for (const QuoRecordedAccess *read = first_access (self, write->operation);
       read < first_access (self, write->operation + 1); read++)
    {
      const QuoRecordedAccess *missed = find_access (self, own->operation, read->key, TRUE);

      if (missed != NULL && find_update (self, read) != NULL && misses (self, read, missed))
        return TRUE;
    }

  return FALSE;
}

static char *
find_lost_update (const Search *self, Relation relation)
{
  quo_each (const QuoRecordedAccess, read, self->all)
    {
      const QuoRecordedAccess *own = find_update (self, read);

      if (own != NULL)
        quo_each (const QuoRecordedAccess, write, self->all)
          if (self->o->call[write->operation] < self->done[own->operation]
              && misses (self, read, write) && relation (self, own, write))
            return describe_miss (self, (Miss){ read, write }, QUO_EXPERIMENT_LOST_UPDATE);
    }

  return NULL;
}

/* Searches depth-first from @operation, and leaves a cycle in @path if it finds one. @depths has 0
 * for an unvisited operation, 1 plus the position for one on the path, and otherwise -1. */
static gboolean
find_cycle (const Search *self, guint32 operation, int *depths, GArray *path)
{
  depths[operation] = (int) path->len + 1;
  for (const QuoRecordedAccess *read = first_access (self, operation);
       read < first_access (self, operation + 1); read++)
    quo_each (const QuoRecordedAccess, write, self->all)
      if (depths[write->operation] >= 0 && misses (self, read, write)
          && (find_update (self, read) == NULL
              || find_access (self, write->operation, read->key, FALSE) == NULL))
        {
          Miss miss = { read, write };

          g_array_append_val (path, miss);
          if (depths[write->operation] > 0)
            {
              g_array_remove_range (path, 0, (guint) depths[write->operation] - 1);
              return TRUE;
            }
          if (find_cycle (self, write->operation, depths, path))
            return TRUE;
          g_array_set_size (path, path->len - 1);
        }
  depths[operation] = -1;

  return FALSE;
}

/* Write skew is a cycle of anti-dependencies. A key that both transactions read and write does not
 * count, because that conflict is a lost update. */
static char *
find_write_skew (const Search *self)
{
  g_autofree int *depths = g_new0 (int, self->o->n);
  g_autoptr (GArray) cycle = g_array_new (FALSE, FALSE, sizeof (Miss));
  g_autoptr (GString) clauses = g_string_new (NULL);

  for (guint32 i = 0; i < self->o->n; i++)
    if (depths[i] == 0 && find_cycle (self, i, depths, cycle))
      break;
  quo_each (const Miss, miss, cycle)
    {
      g_autofree char *clause = describe_miss (self, *miss, QUO_EXPERIMENT_WRITE_SKEW);

      g_string_append_printf (clauses, "%s%s", clauses->len > 0 ? "; " : "", clause);
    }

  return cycle->len > 0 ? g_strdup_printf (_ ("Write skew: %s"), clauses->str) : NULL;
}

/* Returns a sentence about one instance of @anomaly, or NULL if @history has none. @verdict only
 * chooses among stale reads. A history cannot distinguish a lost write from a stale read. */
char *
quo_experiment_find_anomaly (QuoHistory *history,
                             const QuoVerdict *verdict,
                             QuoExperimentAnomaly anomaly)
{
  g_auto (Search) search = { 0 };

  search_init (&search, history);
  g_return_val_if_fail (anomaly != QUO_EXPERIMENT_LOST_WRITE, NULL);
  if (anomaly == QUO_EXPERIMENT_STALE_READ)
    return find_stale_read (&search, verdict);
  if (anomaly == QUO_EXPERIMENT_WRITE_SKEW)
    return find_write_skew (&search);

  char *sentence = find_lost_update (&search, replaces);

  return sentence != NULL ? sentence : find_lost_update (&search, is_mutual);
}

/* Returns advice if some read has several possible sources, and otherwise NULL. */
char *
quo_experiment_find_ambiguity (QuoHistory *history)
{
  g_auto (Search) search = { 0 };

  search_init (&search, history);
  quo_each (const QuoRecordedAccess, read, search.all)
    if (read->n_sources > 1)
      {
        g_autofree char *value = describe_value (&search, read->value);
        g_autofree char *key = describe_key (&search, read->key);

        return g_strdup_printf (_ ("Several operations wrote %s to %s, so the history does not "
                                   "show whether the anomaly occurred. Write distinct values"),
                                value, key);
      }

  return NULL;
}
