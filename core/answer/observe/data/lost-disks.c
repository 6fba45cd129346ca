/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Committed values that are lost with disks, in the protocols whose writes the monitor does not
 * follow. No client has to read them. */

#include "answer/observe/data/data-private.h"

#include "cards/values.h"
#include "contract/card-spec.h"

/* One value of a key, for as long as some node has it. */
typedef struct
{
  const char *key, *value;
  guint n_copies;
  guint32 stored;     /* the event that first stored it, or QUO_NO_EVENT while it is only pending */
  gint64 transaction; /* that it is pending for, or 0 */
  gboolean is_replaced; /* a node has given it up in the normal course of the protocol */
  GArray *erasures;     /* guint32: the losses of the disks that held it */
} TrackedValue;

typedef struct
{
  TrackedValue *stored, *pending; /* either may be NULL */
} NodeCopy;

typedef struct
{
  QuoSurvey *survey;
  GHashTable *by_text; /* the TrackedValue of each key and value */
  GPtrArray *values;   /* TrackedValue, in the order of their appearance */
  GPtrArray *nodes;    /* by node: a GHashTable with the NodeCopy of each key */
  guint32 next_erasure;
} CopyTracker;

static void
free_value (gpointer data)
{
  TrackedValue *self = data;

  g_array_unref (self->erasures);
  g_free (self);
}

/* Counts one more copy of @value, which may be NULL. A value that returns was not lost. */
static TrackedValue *
hold (CopyTracker *self, const char *key, const char *value)
{
  if (value == NULL || *value == '\0')
    return NULL;

  g_autofree char *text = g_strdup_printf ("%zu %s%s", strlen (key), key, value);
  TrackedValue *tracked = g_hash_table_lookup (self->by_text, text);

  if (tracked == NULL)
    {
      tracked = g_new0 (TrackedValue, 1);
      tracked->erasures = g_array_new (FALSE, FALSE, sizeof (guint32));
      g_hash_table_insert (self->by_text, g_steal_pointer (&text), tracked);
      g_ptr_array_add (self->values, tracked);
    }
  if (tracked->n_copies == 0)
    *tracked = (TrackedValue){ key, value, .stored = QUO_NO_EVENT,
                               .erasures = g_array_set_size (tracked->erasures, 0) };
  tracked->n_copies++;
  return tracked;
}

static void
release (TrackedValue *value, gboolean is_replaced)
{
  if (value == NULL)
    return;
  g_assert (value->n_copies > 0);
  value->n_copies--;
  value->is_replaced |= is_replaced;
}

static void
erase (TrackedValue *value, guint32 event)
{
  if (value == NULL)
    return;
  release (value, FALSE);
  g_array_append_val (value->erasures, event);
}

/* Applies the lost disks among the first @n_events events. */
static void
follow_erasures (CopyTracker *self, guint32 n_events)
{
  QuoTrace *trace = self->survey->trace;

  while (self->next_erasure < n_events)
    {
      GHashTable *copies = self->nodes->pdata[quo_trace_node (trace, self->next_erasure)];
      GHashTableIter iter;
      gpointer item;

      g_hash_table_iter_init (&iter, copies);
      while (g_hash_table_iter_next (&iter, NULL, &item))
        {
          const NodeCopy *copy = item;

          erase (copy->stored, self->next_erasure);
          erase (copy->pending, self->next_erasure);
        }
      g_hash_table_remove_all (copies);
      self->next_erasure = quo_trace_next (trace, QUO_EVENT_DISK_LOST, self->next_erasure + 1);
    }
}

static void
follow_change (CopyTracker *self, const QuoValueChange *change)
{
  const QuoDatum *now = &change->now;
  GHashTable *copies = self->nodes->pdata[change->node];
  const NodeCopy *known = g_hash_table_lookup (copies, now->key);
  NodeCopy old = known != NULL ? *known : (NodeCopy){ NULL };
  gboolean has_value = now->values.n > 0 && (change->effects & QUO_VALUE_EXPIRED) == 0;
  NodeCopy new = { hold (self, now->key, has_value ? now->values.at[0].value : NULL),
                   hold (self, now->key, now->pending.text != NULL ? now->pending.value : NULL) };

  if (new.stored != NULL)
    new.stored->stored = MIN (new.stored->stored, change->event);
  if (new.pending != NULL && change->transaction != 0)
    new.pending->transaction = change->transaction;

  /* A cache may drop its copy at any time, but only a deletion makes the origin do so. */
  gboolean is_dropped
    = !has_value && old.stored != NULL
      && (old.stored->erasures->len > 0 || (change->effects & QUO_VALUE_EXPIRED) != 0
          || quo_trace_kind (self->survey->trace, change->event) == QUO_EVENT_CRASH);

  release (old.stored, old.stored != new.stored && !is_dropped);
  release (old.pending, old.pending != new.pending &&old.pending != new.stored);
  g_hash_table_insert (copies, (gpointer) now->key, g_memdup2 (&new, sizeof new));
}

static void
follow_run (CopyTracker *self, QuoCards *cards)
{
  QuoSurvey *survey = self->survey;
  gboolean has_caches = quo_declaration_is_about (survey->declaration, QUO_ABOUT_CACHES);
  g_autoptr (GArray) changes = quo_cards_changes (cards, NULL, 0, survey->n_events, G_MAXUINT);

  for (const char *const *key = quo_cards_keys (cards); *key != NULL; key++)
    for (guint node = 0; node < survey->n_nodes; node++)
      {
        QuoValueChange initial = { .node = node };

        quo_cards_stored (cards, node, *key, 0, &initial.now);
        follow_change (self, &initial);
      }
  quo_each (const QuoValueChange, change, changes)
    {
      follow_erasures (self, change->end);
      /* A restart reads from the log what a crash has taken from memory, except in a cache. */
      if (has_caches || quo_trace_kind (survey->trace, change->event) != QUO_EVENT_CRASH)
        follow_change (self, change);
    }
  follow_erasures (self, survey->n_events);
}

/* Returns the first note of the commit of each transaction or saga, by its number. */
static QuoMap
find_commits (QuoSurvey *self)
{
  QuoMap commits = { 0 };
  QuoNote note;

  quo_each_note (event, self->trace, QUO_MEANS_COMMITTED, 0, &note)
    if (!quo_map_contains (&commits, note.number))
      quo_map_set (&commits, note.number, event);
  return commits;
}

/* Returns the event that shows the commit of @value if it is lost, or else QUO_NO_EVENT. */
static guint32
find_lost_commit (const TrackedValue *value, const QuoMap *commits)
{
  if (value->n_copies > 0 || value->is_replaced || value->erasures->len == 0)
    return QUO_NO_EVENT;
  if (value->stored != QUO_NO_EVENT)
    return value->stored;

  const gint64 *commit = quo_map_find (commits, value->transaction);

  return commit != NULL ? (guint32) *commit : QUO_NO_EVENT;
}

/* The finding happens when the value is both committed and erased. */
static QuoFinding *
add_loss (QuoSurvey *self, guint32 commit, const guint32 *erasures, guint n_erasures)
{
  g_assert (n_erasures > 0);

  guint32 last = quo_trace_fault_of (self->index, erasures[n_erasures - 1])->begin;
  QuoFinding *finding = quo_survey_add (self, &quo_kind_lost_write, TRUE, MAX (commit, last));

  finding->count = 1;
  quo_finding_add_evidence (finding, commit);
  for (guint i = 0; i < n_erasures; i++)
    {
      quo_finding_add_node (finding, quo_trace_node (self->trace, erasures[i]));
      quo_finding_add_evidence (finding, quo_trace_fault_of (self->index, erasures[i])->begin);
    }
  return finding;
}

static void
add_lost_value (QuoSurvey *self, const TrackedValue *value, guint32 commit, guint n_lost)
{
  QuoFinding *finding
    = add_loss (self, commit, (const guint32 *) value->erasures->data, value->erasures->len);
  const char *text
    = !self->declaration->card->has_one_value
        /* Translators: a key and a value. */
        ? quo_survey_text (self, _ ("Every copy of the committed value %s = “%s” was lost"),
                           value->key, value->value)
        : quo_survey_text (self, _ ("Every copy of the chosen value “%s” was lost"), value->value);

  if (n_lost > 1)
    text = quo_survey_text (self,
                            g_dngettext (GETTEXT_PACKAGE, "%s, as was %u other value",
                                         "%s, as were %u other values", n_lost - 1),
                            text, n_lost - 1);
  finding->count = n_lost;
  finding->key = self->declaration->card->has_one_value ? NULL : g_strdup (value->key);
  quo_finding_add_value (finding, quo_trace_node (self->trace, commit), value->value);
  quo_finding_describe (finding, quo_alert_kind_title (QUO_ALERT_LOST_WRITE), "%s", text);
}

/* Returns the latest value of each key, if the script has written it directly at a node. The monitor
 * follows only the writes of clients. */
static GHashTable *
find_scripted_updates (QuoSurvey *self)
{
  GHashTable *updates = g_hash_table_new (g_str_hash, g_str_equal);
  QuoNote note;

  quo_each_note (event, self->trace, QUO_MEANS_WRITTEN, 0, &note)
    g_hash_table_insert (updates, (gpointer) quo_trace_name (self->trace, note.key),
                         (gpointer) quo_trace_name (self->trace, note.value));
  quo_each_call (call, self->trace, 0)
    {
      const char *key = quo_trace_name (self->trace, call.key);
      const char *latest = g_hash_table_lookup (updates, key);

      if (call.kind != QUO_OP_READ
          && g_strcmp0 (latest, quo_trace_name (self->trace, call.argument)) == 0)
        g_hash_table_remove (updates, key);
    }
  return updates;
}

/* @only: (nullable): by key, the one value that counts */
static void
survey_copies (QuoSurvey *self, guint32 first_erasure, const QuoMap *commits, GHashTable *only)
{
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  g_autoptr (GHashTable) by_text = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) values = g_ptr_array_new_with_free_func (free_value);
  g_autoptr (GPtrArray) nodes
    = g_ptr_array_new_with_free_func ((GDestroyNotify) g_hash_table_unref);
  const TrackedValue *first = NULL;
  guint n_lost = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    g_ptr_array_add (nodes, g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free));
  follow_run (&(CopyTracker){ self, by_text, values, nodes, first_erasure }, cards);
  quo_each_pointer (const TrackedValue, value, values)
    {
      gboolean counts
        = only == NULL || g_strcmp0 (g_hash_table_lookup (only, value->key), value->value) == 0;

      if (counts && find_lost_commit (value, commits) != QUO_NO_EVENT && n_lost++ == 0)
        first = value;
    }
  if (first != NULL)
    add_lost_value (self, first, find_lost_commit (first, commits), n_lost);
}

/* Returns an event that shows a committed write among @rows, or QUO_NO_EVENT. The row of a saga
 * counts only once the saga is complete, because until then its step may be repeated or undone. */
static guint32
find_committed_row (QuoSurvey *self, const QuoTable *rows, guint32 erasure, const QuoMap *commits)
{
  guint n_rows = rows != NULL ? quo_table_n_rows (rows) : 0;

  if (!quo_declaration_is_about (self->declaration, QUO_ABOUT_SAGAS))
    return n_rows > 0 ? quo_trace_next_note (self->trace, QUO_MEANS_WRITTEN, 0, NULL)
                      : QUO_NO_EVENT;
  for (guint i = 0; i < n_rows; i++)
    {
      gint64 saga;
      const gint64 *units = quo_table_nth (rows, i, &saga);
      const gint64 *commit = quo_map_find (commits, saga);

      if (*units > 0 && commit != NULL && *commit < erasure)
        return (guint32) *commit;
    }
  return QUO_NO_EVENT;
}

static void
survey_sole_copies (QuoSurvey *self, guint32 first_erasure, const QuoMap *commits)
{
  int field = quo_declaration_find_field (self->declaration, self->semantics->sole_writes);
  g_autoptr (QuoReplay) replay = quo_replay_new (self->trace);

  g_assert (field >= 0);
  for (guint32 erasure = first_erasure; erasure != QUO_NO_EVENT;
       erasure = quo_trace_next (self->trace, QUO_EVENT_DISK_LOST, erasure + 1))
    {
      guint node = quo_trace_node (self->trace, erasure);

      quo_replay_seek (replay, erasure);

      const QuoTable *rows = quo_replay_table (replay, node, (guint) field);
      guint32 commit = find_committed_row (self, rows, erasure, commits);

      if (commit > erasure)
        continue;
      quo_finding_describe (add_loss (self, commit, &erasure, 1),
                            quo_alert_kind_title (QUO_ALERT_LOST_WRITE),
                            _ ("The only copy of the writes that %s had committed was lost"),
                            quo_survey_node (self, node));
      return;
    }
}

static gboolean
has_lost_write (QuoSurvey *self)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == &quo_kind_lost_write)
      return TRUE;
  return FALSE;
}

void
quo_survey_lost_disks (QuoSurvey *self)
{
  guint32 first_erasure = quo_trace_next (self->trace, QUO_EVENT_DISK_LOST, 0);

  if (first_erasure == QUO_NO_EVENT)
    return;

  g_auto (QuoMap) commits = find_commits (self);

  if (self->semantics->sole_writes != NULL)
    survey_sole_copies (self, first_erasure, &commits);
  else if (quo_declaration_is_about (self->declaration,
                                     QUO_ABOUT_COMMIT | QUO_ABOUT_CHOICE | QUO_ABOUT_CACHES))
    survey_copies (self, first_erasure, &commits, NULL);
  else if (quo_declaration_is_about (self->declaration, QUO_ABOUT_SPREAD) && !has_lost_write (self))
    {
      g_autoptr (GHashTable) updates = find_scripted_updates (self);

      survey_copies (self, first_erasure, &commits, updates);
    }
}
