/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts a refutation into sentences. */

#include "check/refutation.h"

#include "base/each.h"
#include "base/gettext.h"
#include "history/classroom/classroom.h"

typedef struct
{
  QuoHistory *history;
  const QuoProofArrow *arrows; /* of the case */
  const QuoProofArrow *arrow;
  const char *from; /* "W(x)a" */
  const char *to;
  const char *reader; /* "P3" */
  const char *value;  /* that it read */
} ArrowWords;

static const char *
name_process (QuoHistory *history, guint32 operation)
{
  return quo_history_process_label (history, quo_history_operations (history)->process[operation]);
}

static const char *
name_value (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoValue value
    = o->kind[operation] == QUO_OPERATION_READ ? o->result[operation] : o->argument[operation];

  return value != QUO_VALUE_NONE ? quo_history_text (history, value) : "NIL";
}

/**
 * quo_classroom_name_operation:
 * @history: in classroom notation
 *
 * Returns: (transfer full): "R(x)a", or "R(x)a [P3]" if other operations look the same, or
 *   "R(x)a [P3 #2]" for the second of these in one process
 */
char *
quo_classroom_name_operation (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *text = quo_classroom_operation_text (history, operation);
  guint n_alike = 0, n_own = 0, n_earlier = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->kind[i] != o->kind[operation] || o->key[i] != o->key[operation]
          || o->argument[i] != o->argument[operation] || o->result[i] != o->result[operation])
        continue;
      n_alike++;
      n_own += o->process[i] == o->process[operation];
      n_earlier += o->process[i] == o->process[operation] && i < operation;
    }
  if (n_own > 1)
    return g_strdup_printf ("%s [%s #%u]", text, name_process (history, operation), n_earlier + 1);
  return n_alike > 1 ? g_strdup_printf ("%s [%s]", text, name_process (history, operation))
                     : g_steal_pointer (&text);
}

/**
 * quo_classroom_join_operations:
 *
 * Returns: (transfer full): "W(x)a → R(x)a → W(x)b"
 */
char *
quo_classroom_join_operations (QuoHistory *history, const guint32 *operations, guint32 n)
{
  GString *text = g_string_new (NULL);

  for (guint32 i = 0; i < n; i++)
    {
      g_autofree char *name = quo_classroom_name_operation (history, operations[i]);

      g_string_append_printf (text, "%s%s", i > 0 ? " → " : "", name);
    }
  return g_string_free (text, FALSE);
}

/* @path: the indices of @n arrows, or NULL for the first @n */
static char *
describe_path (QuoHistory *history, const QuoProofArrow *arrows, const guint *path, guint n)
{
  g_autofree guint32 *operations = g_new (guint32, n + 1);

  operations[0] = arrows[path != NULL ? path[0] : 0].from;
  for (guint i = 0; i < n; i++)
    operations[i + 1] = arrows[path != NULL ? path[i] : i].to;
  return quo_classroom_join_operations (history, operations, n + 1);
}

static const QuoProofArrow *
premise_at (const ArrowWords *w, guint nth)
{
  return &w->arrows[g_array_index (w->arrow->premise, guint, nth)];
}

/* Whether the reader itself wrote or read the other value before. */
static gboolean
has_seen_both (const ArrowWords *w)
{
  guint n = w->arrow->premise->len;

  return premise_at (w, n - 1)->kind == QUO_EDGE_SESSION
         && (n == 1 || (n == 2 && premise_at (w, 0)->kind == QUO_EDGE_WR));
}

static char *
describe_write_order (const ArrowWords *w, char **ret_label)
{
  const GArray *premise = w->arrow->premise;
  const char *earlier = name_value (w->history, w->arrow->from);
  g_autofree char *read = quo_classroom_name_operation (w->history, w->arrow->read);
  g_autofree char *path
    = describe_path (w->history, w->arrows, (gconstpointer) premise->data, premise->len);

  if (has_seen_both (w))
    {
      *ret_label = g_strdup_printf (premise->len == 1
                                      /* Translators: P1 wrote 2 and then read 1 */
                                      ? _ ("%s wrote %s and then read %s")
                                      /* Translators: P3 read b before a */
                                      : _ ("%s read %s before %s"),
                                    w->reader, earlier, w->value);
      /* Translators: P3 read b before a, so W(x)b comes first. */
      return g_strdup_printf (_ ("%s, so %s comes first."), *ret_label, w->from);
    }
  /* Translators: the label of an arrow, with a read such as R(x)a. */
  *ret_label = g_strdup_printf (_ ("forced by %s"), read);
  if (premise->len == 1 && premise_at (w, 0)->kind == QUO_EDGE_REAL_TIME)
    /* Translators: C3 read 1 after W(x)2 had ended, so W(x)2 comes first. */
    return g_strdup_printf (_ ("%s read %s after %s had ended, so %s comes first."), w->reader,
                            w->value, w->from, w->from);
  /* Translators: P3 read a after W(x)b (W(x)b → W(y)c → R(y)c → R(x)a), so W(x)b comes first. */
  return g_strdup_printf (_ ("%s read %s after %s (%s), so %s comes first."), w->reader, w->value,
                          w->from, path, w->from);
}

static char *
describe_missed_write (const ArrowWords *w)
{
  const GArray *premise = w->arrow->premise;

  if (premise->len == 0)
    /* Translators: P1 read the initial value 0, so its read comes before W(y)1. */
    return g_strdup_printf (_ ("%s read the initial value %s, so its read comes before %s."),
                            w->reader, w->value, w->to);

  g_autofree char *path
    = describe_path (w->history, w->arrows, (gconstpointer) premise->data, premise->len);

  /* Translators: P3 read a, which W(x)b overwrites (W(x)a → W(x)b), so the read comes first. */
  return g_strdup_printf (_ ("%s read %s, which %s overwrites (%s), so the read comes first."),
                          w->reader, w->value, w->to, path);
}

static char *
describe_condition (QuoHistory *history, const QuoProofCondition *condition)
{
  g_autofree char *to = quo_classroom_name_operation (history, condition->to);

  if (condition->from == QUO_NO_OPERATION)
    return g_strdup_printf (_ ("%s returns the initial value"), to);

  g_autofree char *from = quo_classroom_name_operation (history, condition->from);

  if (quo_history_operations (history)->kind[condition->to] == QUO_OPERATION_READ)
    return g_strdup_printf (_ ("%s returns the value of %s"), to, from);
  return g_strdup_printf (_ ("%s comes before %s"), from, to);
}

static char *
describe_arrow (const ArrowWords *w, char **ret_label)
{
  const QuoProofArrow *arrow = w->arrow;
  const char *owner = name_process (w->history, arrow->from);
  g_autofree char *first = quo_classroom_operation_text (w->history, arrow->from);
  g_autofree char *second = quo_classroom_operation_text (w->history, arrow->to);

  if (arrow->is_supposed)
    {
      g_autofree char *condition
        = describe_condition (w->history, &(QuoProofCondition){ arrow->from, arrow->to });

      *ret_label = g_strdup (_ ("in this case"));
      return g_strdup_printf (_ ("In this case, %s."), condition);
    }
  switch (arrow->kind)
    {
    case QUO_EDGE_SESSION:
      *ret_label = g_strdup (_ ("program order"));
      /* Translators: P2 issued R(x)a before W(x)b. */
      return g_strdup_printf (_ ("%s issued %s before %s."), owner, first, second);
    case QUO_EDGE_REAL_TIME:
      *ret_label = g_strdup (_ ("ended before"));
      return g_strdup_printf (_ ("%s ended before %s began."), w->from, w->to);
    case QUO_EDGE_WR:
      *ret_label = g_strdup (_ ("read by"));
      /* Translators: P2 read the value a that P1 wrote, so the write comes first. */
      return g_strdup_printf (_ ("%s read the value %s that %s wrote, so the write comes first."),
                              w->reader, w->value, owner);
    case QUO_EDGE_WW:
      return describe_write_order (w, ret_label);
    case QUO_EDGE_RW:
    case QUO_N_EDGE_KINDS:
    default:
      *ret_label = g_strdup (_ ("did not see"));
      return describe_missed_write (w);
    }
}

static char *
describe_heading (QuoHistory *history, const GArray *conditions, guint number)
{
  const QuoProofCondition *all = (gconstpointer) conditions->data;
  g_autofree char *first = describe_condition (history, &all[0]);
  g_autofree char *second = conditions->len > 1 ? describe_condition (history, &all[1]) : NULL;

  g_assert (conditions->len <= 2);
  /* Translators: the conditions are as in “W(x)a comes before W(x)b”. */
  return second != NULL ? g_strdup_printf (_ ("Case %u: %s, and %s."), number, first, second)
                        : g_strdup_printf (_ ("Case %u: %s."), number, first);
}

/* A path shows program order and reads, but not that a step follows from real time. If that step
 * is a whole premise, the sentence of its user says so. */
static gboolean
is_evident (const QuoProofCase *self, guint nth)
{
  const QuoProofArrow *arrow = &g_array_index (self->arrows, QuoProofArrow, nth);

  if (arrow->kind != QUO_EDGE_REAL_TIME)
    return arrow->kind <= QUO_EDGE_WR || arrow->is_supposed;
  quo_each (const QuoProofArrow, user, self->arrows)
    quo_each (const guint, step, user->premise)
      if (*step == nth && (user->premise->len > 1 || user->kind != QUO_EDGE_WW))
        return FALSE;
  return TRUE;
}

static void
describe_case (QuoHistory *history, QuoProofCase *self, guint number)
{
  QuoProofArrow *arrows = (gpointer) self->arrows->data;

  if (self->conditions->len > 0)
    self->heading = describe_heading (history, self->conditions, number);
  self->cycle = describe_path (history, arrows, NULL, self->n_cycle);
  for (guint i = 0; i < self->arrows->len; i++)
    {
      QuoProofArrow *arrow = &arrows[i];
      g_autofree char *from = quo_classroom_name_operation (history, arrow->from);
      g_autofree char *to = quo_classroom_name_operation (history, arrow->to);
      guint32 read = arrow->read != QUO_NO_OPERATION ? arrow->read : arrow->to;
      ArrowWords words = {
        history, arrows, arrow, from, to, name_process (history, read), name_value (history, read)
      };

      if (i < self->n_cycle || !is_evident (self, i))
        arrow->sentence = describe_arrow (&words, &arrow->label);
    }
}

static char *
conclude (const QuoRefutation *self, QuoHistory *history)
{
  const QuoProofCase *first = &g_array_index (self->cases, QuoProofCase, 0);
  g_autofree char *start
    = quo_classroom_name_operation (history, g_array_index (first->arrows, QuoProofArrow, 0).from);
  const char *observer
    = self->observer != G_MAXUINT32 ? quo_history_process_label (history, self->observer) : NULL;

  if (self->cases->len > 1 && observer != NULL)
    return g_strdup_printf (_ ("Every case has a cycle, so no order explains what %s read."),
                            observer);
  if (self->cases->len > 1)
    return g_strdup (_ ("Every case has a cycle, so no order explains all results."));
  if (observer != NULL)
    return g_strdup_printf (_ ("So in the order that %s sees, %s would have to precede itself."),
                            observer, start);
  return g_strdup_printf (_ ("So %s would have to precede itself."), start);
}

/* Adds all texts to @self. @unwritten is the read of QUO_REFUTED_BY_VALUE. */
void
quo_refutation_describe (QuoRefutation *self, QuoHistory *history, guint32 unwritten)
{
  for (guint i = 0; i < self->cases->len; i++)
    describe_case (history, &g_array_index (self->cases, QuoProofCase, i), i + 1);
  if (self->kind == QUO_REFUTED_BY_CYCLES)
    self->conclusion = conclude (self, history);
  else if (self->kind == QUO_REFUTED_BY_VALUE)
    /* Translators: a process, a value and a variable. */
    self->conclusion
      = g_strdup_printf (_ ("%s read %s from %s, but no process writes that value, and it is not "
                            "the initial one."),
                         name_process (history, unwritten), name_value (history, unwritten),
                         quo_history_text (history,
                                           quo_history_operations (history)->key[unwritten]));
  else
    self->conclusion = g_strdup (_ ("No cycle was found, even with three cases. Only a search of "
                                    "all orders rules this history out."));
}
