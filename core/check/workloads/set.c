/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The checkers set and set-full of jepsen.checker. The first examines only the read that completes
 * last. For the second, an element is known once it is acknowledged or read. It is stable if the
 * latest read to begin has it, and lost if that read lacks it although it began after that.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "check/workloads/workload-private.h"
#include "history/origin.h"

/* Reads are given by the rank of their call plus 1, and 0 means none. */
typedef struct
{
  QuoValue value;
  guint32 added; /* the rank of the first call that adds it, or QUO_RANK_NEVER */
  guint32 known; /* a rank, or QUO_RANK_NEVER */
  guint32 last_present;
  guint32 last_absent;
  guint32 latest_visit; /* the read that was last found to have it */
  gboolean is_acknowledged;
  gboolean is_initial;           /* and never added */
  guint32 repeated_by;           /* a read that has it more than once */
  gboolean is_missed_in_the_end; /* by a read that is marked final */
} Element;

typedef struct
{
  const QuoKeyOperations *key;
  QuoIndex index;
  GArray *elements;   /* Element */
  guint32 final_read; /* the one that completes last */
} Set;

/* The elements with one anomaly. */
typedef struct
{
  QuoSample sample;
  guint32 read;  /* that is wrong about the first */
  guint32 known; /* as in its Element */
} WrongElements;

typedef struct
{
  guint n_attempts;
  guint n_stable;
  guint n_stale;
  guint n_never_read;
  guint n_unread_keys;
  WrongElements lost;
  WrongElements unexpected;
  WrongElements repeated;
  QuoSample missed;
  GString *not_added; /* the initial and unexpected elements of the last key, each after a space */
} Totals;

static gboolean
is_read (const QuoOperations *o, guint32 operation)
{
  return o->kind[operation] == QUO_OPERATION_READ && o->result[operation] != QUO_VALUE_UNKNOWN;
}

/* Whether every key has at most one successful read, which follows all its additions. */
gboolean
quo_sets_are_read_once (const GArray *keys)
{
  quo_each (const QuoKeyOperations, key, keys)
    {
      const QuoOperations *o = key->o;
      gboolean has_read = FALSE;
      guint32 last_end = 0;

      for (guint32 i = 0; i < key->n; i++)
        {
          guint32 operation = key->operations[i];

          if (o->kind[operation] == QUO_OPERATION_READ && !is_read (o, operation))
            continue;
          if (has_read || (is_read (o, operation) && o->call[operation] < last_end))
            return FALSE;
          has_read = is_read (o, operation);
          if (o->outcome[operation] == QUO_OUTCOME_OK)
            last_end = MAX (last_end, o->end[operation]);
        }
    }

  return TRUE;
}

static Element *
element_of (Set *self, QuoValue value)
{
  guint32 nth = quo_index_add (&self->index, value);

  if (nth == self->elements->len)
    g_array_append_val (self->elements, ((Element){ value, QUO_RANK_NEVER, QUO_RANK_NEVER }));

  return &g_array_index (self->elements, Element, nth);
}

static void
learn_additions (Set *self)
{
  const QuoOperations *o = self->key->o;
  guint32 n;
  const QuoValue *initial = quo_initial_elements (self->key->history, self->key->key, &n);

  for (guint32 i = 0; i < n; i++)
    *element_of (self, initial[i])
      = (Element){ initial[i], .is_acknowledged = TRUE, .is_initial = TRUE };
  for (guint32 i = 0; i < self->key->n; i++)
    {
      guint32 add = self->key->operations[i];
      Element *element
        = o->kind[add] == QUO_OPERATION_ADD ? element_of (self, o->argument[add]) : NULL;

      if (element == NULL)
        continue;
      element->is_initial = FALSE;
      element->added = MIN (element->added, o->call[add]);
      element->is_acknowledged |= o->outcome[add] == QUO_OUTCOME_OK;
      if (o->outcome[add] == QUO_OUTCOME_OK)
        element->known = MIN (element->known, o->end[add]);
    }
}

/* Reads are visited latest first. @pending: the elements that all reads so far have had.
 * A read that ends before an element is added says nothing about it.
 * @earlier_end: the latest end of the reads that are still to be visited */
static void
visit (Set *self, guint32 read, guint32 earlier_end, GArray *pending)
{
  const QuoOperations *o = self->key->o;
  gboolean is_final = quo_history_is_final (self->key->history, read);
  guint32 stamp = o->call[read] + 1, n;
  const QuoValue *listed = quo_elements_read (self->key->history, read, &n);

  for (guint32 i = 0; i < n; i++)
    {
      Element *element = element_of (self, listed[i]);

      if (element->latest_visit == stamp)
        element->repeated_by = stamp;
      element->latest_visit = stamp;
      if (element->added > o->end[read])
        continue;
      element->known = MIN (element->known, o->end[read]);
      element->last_present = MAX (element->last_present, stamp);
    }
  for (guint i = pending->len; i-- > 0;)
    {
      Element *element
        = &g_array_index (self->elements, Element, g_array_index (pending, guint, i));

      if (element->latest_visit == stamp
          || (element->added > o->end[read] && element->added < earlier_end))
        continue;
      element->last_absent = element->added < o->end[read] ? stamp : 0;
      element->is_missed_in_the_end = is_final && element->known < o->call[read];
      g_array_remove_index_fast (pending, i);
    }
}

static void
add_wrong (WrongElements *self, const Set *set, const Element *element, guint32 read)
{
  g_assert (read != 0);

  if (self->sample.n == 0)
    {
      self->read = read;
      self->known = element->known;
    }
  quo_sample_add (&self->sample, set->key, element->value);
}

static void
classify (const Set *self, const Element *element, gboolean is_full, Totals *totals)
{
  gboolean is_stable
    = is_full ? element->last_absent < element->last_present : element->latest_visit != 0;
  gboolean was_missed = element->last_absent > 0 && element->known < element->last_absent - 1;

  if (element->repeated_by != 0)
    add_wrong (&totals->repeated, self, element, element->repeated_by);
  if (element->added == QUO_RANK_NEVER || element->is_initial)
    g_string_append_printf (totals->not_added, " %s",
                            quo_history_text (self->key->history, element->value));
  if (element->added == QUO_RANK_NEVER)
    {
      add_wrong (&totals->unexpected, self, element, element->latest_visit);
      return;
    }
  /* An initial element counts only if it is lost. */
  if (element->is_initial && is_stable)
    return;
  totals->n_attempts += element->is_initial ? 0 : 1;
  totals->n_stable += is_stable ? 1 : 0;
  totals->n_stale += is_stable && was_missed ? 1 : 0;
  if (is_stable && element->is_missed_in_the_end)
    quo_sample_add (&totals->missed, self->key, element->value);
  if (!is_stable && (is_full ? was_missed : element->is_acknowledged))
    add_wrong (&totals->lost, self, element, is_full ? element->last_absent : self->final_read);
  else if (!is_stable)
    totals->n_never_read++;
}

static void
check_key (const QuoKeyOperations *key, gboolean is_full, Totals *totals)
{
  const QuoOperations *o = key->o;
  g_autoptr (GArray) elements = g_array_new (FALSE, FALSE, sizeof (Element));
  g_autoptr (GArray) pending = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree guint32 *earlier_ends = g_new0 (guint32, key->n);
  Set self = { .key = key, .elements = elements };
  guint32 last = QUO_NO_OPERATION;

  for (guint32 i = 0; i < key->n; i++)
    {
      earlier_ends[i] = last != QUO_NO_OPERATION ? o->end[last] : 0;
      if (is_read (o, key->operations[i]) && o->end[key->operations[i]] > earlier_ends[i])
        last = key->operations[i];
    }
  self.final_read = last != QUO_NO_OPERATION ? o->call[last] + 1 : 0;
  quo_index_init (&self.index, 0);
  learn_additions (&self);
  for (guint i = 0; i < elements->len; i++)
    g_array_append_val (pending, i);
  for (guint32 i = key->n; i-- > 0;)
    if (is_full ? is_read (o, key->operations[i]) : key->operations[i] == last)
      visit (&self, key->operations[i], earlier_ends[i], pending);
  totals->n_unread_keys += last == QUO_NO_OPERATION ? 1 : 0;
  g_string_truncate (totals->not_added, 0);
  quo_each (const Element, element, elements)
    classify (&self, element, is_full || last == QUO_NO_OPERATION, totals);
  quo_index_clear (&self.index);
}

/* Shows the read that has @n_copies of the first wrong element, and the addition of that element.
 * If that was not acknowledged in time, another read proves that it took effect. */
static void
show_element (const WrongElements *wrong, guint n_copies, QuoWorkloadVerdict *verdict)
{
  const QuoKeyOperations *key = &wrong->sample.key;
  const QuoOperations *o = key->o;
  QuoValue value = wrong->sample.first;
  guint32 add = QUO_NO_OPERATION, proof = QUO_NO_OPERATION, acknowledged = QUO_RANK_NEVER;

  for (guint32 i = 0; i < key->n; i++)
    {
      guint32 operation = key->operations[i];
      guint32 end = o->outcome[operation] == QUO_OUTCOME_OK ? o->end[operation] : QUO_RANK_NEVER;
      gboolean adds = o->kind[operation] == QUO_OPERATION_ADD && o->argument[operation] == value;

      if (is_read (o, operation) && o->call[operation] + 1 == wrong->read)
        quo_workload_show (verdict, operation, quo_workload_remark (key->history, value, n_copies));
      else if (is_read (o, operation) && end == wrong->known)
        proof = operation;
      else if (adds && (add == QUO_NO_OPERATION || end < acknowledged))
        {
          add = operation;
          acknowledged = end;
        }
    }
  quo_workload_show (verdict, add, NULL);
  if (n_copies == 0 && acknowledged >= wrong->read)
    quo_workload_show (verdict, proof, quo_workload_remark (key->history, value, 1));
}

static void
show_first_anomaly (const Totals *totals, QuoWorkloadVerdict *verdict)
{
  const QuoSample *unexpected = &totals->unexpected.sample;

  if (totals->lost.sample.n > 0)
    show_element (&totals->lost, 0, verdict);
  else if (totals->repeated.sample.n > 0)
    show_element (&totals->repeated, 2, verdict);
  else
    show_element (&totals->unexpected, 1, verdict);
  /* Otherwise a read of the right length would seem to contradict the loss. */
  if (totals->lost.sample.n > 0 && unexpected->n > 0)
    verdict->note = g_strdup_printf ("%s (%u): %s", _ ("Elements that were read but never added"),
                                     unexpected->n, unexpected->list->str);
}

void
quo_check_sets (const GArray *keys, QuoWorkloadVerdict *verdict)
{
  gboolean is_full = verdict->checker == QUO_CHECKER_SET_FULL;
  g_autoptr (GString) not_added = g_string_new (NULL);
  Totals totals = { .not_added = not_added };

  quo_each (const QuoKeyOperations, key, keys)
    check_key (key, is_full, &totals);
  if (not_added->len > 0 && totals.unexpected.sample.n > 0)
    verdict->initial = g_strdup_printf ("[%s]", not_added->str + 1);

  quo_workload_list (verdict, "lost", _ ("Lost elements"), &totals.lost.sample);
  quo_workload_list (verdict, "duplicated", _ ("Elements that a read repeats"),
                     &totals.repeated.sample);
  quo_workload_list (verdict, is_full ? NULL : "unexpected",
                     is_full ? _ ("Not counted by this checker: elements that were never added")
                             : _ ("Elements that were read but never added"),
                     &totals.unexpected.sample);
  if (verdict->kind == QUO_VERDICT_VIOLATED)
    show_first_anomaly (&totals, verdict);
  if (totals.n_unread_keys > 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("A key has no successful read"));
  else if (is_full && totals.n_stable == 0 && totals.lost.sample.n == 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("The latest read has no added element"));
  if (is_full)
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Elements: %u attempted, %u stable (%u of them stale at first), %u lost, "
                         "%u never read"),
                      totals.n_attempts, totals.n_stable, totals.n_stale, totals.lost.sample.n,
                      totals.n_never_read);
  else
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Elements: %u attempted, %u of them in the final read, %u lost"),
                      totals.n_attempts, totals.n_stable, totals.lost.sample.n);
  quo_workload_list (verdict, NULL,
                     _ ("Not counted by this checker: elements that only some final reads have"),
                     &totals.missed);

  quo_workload_count (verdict, "attempt-count", totals.n_attempts);
  quo_workload_count (verdict, is_full ? "stable-count" : "ok-count", totals.n_stable);
  quo_workload_count (verdict, "lost-count", totals.lost.sample.n);
  quo_workload_count (verdict, "unexpected-count", totals.unexpected.sample.n);
  if (is_full)
    quo_workload_count (verdict, "never-read-count", totals.n_never_read);
  quo_sample_clear (&totals.lost.sample);
  quo_sample_clear (&totals.unexpected.sample);
  quo_sample_clear (&totals.repeated.sample);
  quo_sample_clear (&totals.missed);
}
