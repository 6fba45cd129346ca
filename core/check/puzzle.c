/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/puzzle.h"

#include "base/gettext.h"
#include "check/check-private.h"
#include "history/classroom/classroom.h"

#define CYCLE_MAX 6

/* Enough to put any write directly before any read: the read, the write and the read's predecessor. */
#define N_PULLS_MAX 3

struct _QuoPuzzle
{
  QuoHistory *history;
  const QuoOperations *o;
  QuoVerdict *verdict;
  guint32 key_of[QUO_PUZZLE_OPERATIONS_MAX]; /* an index of @machines */
  guint32 nth[QUO_PUZZLE_OPERATIONS_MAX];    /* within that machine */
  guint32 members[QUO_PUZZLE_KEYS_MAX][QUO_PUZZLE_OPERATIONS_MAX];
  QuoMachine *machines[QUO_PUZZLE_KEYS_MAX];
  guint n_keys;
};

G_DEFINE_QUARK (quo_puzzle_error, quo_puzzle_error)

static gboolean
has_result (const QuoOperations *o, guint32 i)
{
  if (o->outcome[i] != QUO_OUTCOME_OK)
    return FALSE;
  return o->kind[i] == QUO_OPERATION_READ
           ? o->result[i] != QUO_VALUE_UNKNOWN
           : o->kind[i] == QUO_OPERATION_CAS || o->kind[i] == QUO_OPERATION_DIFFERS;
}

static gboolean
is_on_register (QuoHistory *history, guint32 i)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoObject object = quo_history_object (history, o->key[i]);

  if (o->kind[i] == QUO_OPERATION_REMOVE)
    return object == QUO_OBJECT_REGISTER;
  return (object == QUO_OBJECT_REGISTER || object == QUO_OBJECT_TEXT)
         && (o->kind[i] == QUO_OPERATION_READ || o->kind[i] == QUO_OPERATION_DIFFERS
             || quo_replaces_value (o, i));
}

/* Returns why @history is unsuitable, or NULL. */
static char *
find_obstacle (QuoHistory *history, QuoModel model)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (QuoIndex) keys = { 0 };
  g_auto (QuoIndex) clients = { 0 };
  gboolean has_any_result = FALSE;

  if (o->n > QUO_PUZZLE_OPERATIONS_MAX)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "The history has %u operation, and the limit is %d.",
                                         "The history has %u operations, and the limit is %d.",
                                         o->n),
                            o->n, QUO_PUZZLE_OPERATIONS_MAX);
  quo_index_init (&keys, 0);
  quo_index_init (&clients, 0);
  for (guint32 i = 0; i < o->n; i++)
    {
      if (!is_on_register (history, i))
        {
          g_autofree char *text = quo_history_operation_text (history, i);

          return g_strdup_printf (_ ("“%s” is not a read, write, delete or compare-and-set of a "
                                     "register."),
                                  text);
        }
      quo_index_add (&keys, o->key[i]);
      quo_index_add (&clients, o->process[i]);
      has_any_result |= has_result (o, i);
    }
  if (clients.n > QUO_PUZZLE_CLIENTS_MAX)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "The history has %u client, and the limit is %d.",
                                         "The history has %u clients, and the limit is %d.",
                                         clients.n),
                            clients.n, QUO_PUZZLE_CLIENTS_MAX);
  if (keys.n > QUO_PUZZLE_KEYS_MAX)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "The history has %u key, and the limit is %d.",
                                         "The history has %u keys, and the limit is %d.", keys.n),
                            keys.n, QUO_PUZZLE_KEYS_MAX);
  if (!has_any_result)
    return g_strdup (_ ("No read or compare-and-set returned a result, so every order fits."));
  if (model == QUO_MODEL_LINEARIZABLE && quo_history_is_untimed (history))
    return g_strdup (_ ("Linearizability requires a real-time order of operations, which the "
                        "history does not record."));
  return NULL;
}

static void
make_machines (QuoPuzzle *self)
{
  guint32 n_members[QUO_PUZZLE_KEYS_MAX] = { 0 };
  g_auto (QuoIndex) keys = { 0 };

  quo_index_init (&keys, 0);
  for (guint32 i = 0; i < self->o->n; i++)
    {
      guint32 key = self->key_of[i] = quo_index_add (&keys, self->o->key[i]);

      self->nth[i] = n_members[key]++;
      self->members[key][self->nth[i]] = i;
    }
  self->n_keys = keys.n;
  for (guint key = 0; key < self->n_keys; key++)
    self->machines[key] = quo_machine_new (self->history, self->members[key], n_members[key]);
}

/* Returns the only operation that can have written what @reader found, @reader itself for the
 * initial value, or QUO_NO_OPERATION. */
static guint32
find_source (QuoPuzzle *self, guint32 reader)
{
  const QuoOperations *o = self->o;
  QuoValue value = o->kind[reader] == QUO_OPERATION_READ ? o->result[reader] : o->expected[reader];
  guint n = value == quo_history_initial (self->history, o->key[reader]) ? 1 : 0;
  guint32 source = reader;

  if (!has_result (o, reader) || o->kind[reader] == QUO_OPERATION_DIFFERS
      || quo_history_object (self->history, o->key[reader]) != QUO_OBJECT_REGISTER)
    return QUO_NO_OPERATION;
  for (guint32 i = 0; i < o->n; i++)
    if (i != reader && o->key[i] == o->key[reader] && quo_replaces_value (o, i)
        && o->outcome[i] != QUO_OUTCOME_REFUSED
        && value == (o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i]))
      {
        source = i;
        n++;
      }
  return n == 1 ? source : QUO_NO_OPERATION;
}

/* Why @a comes before @b in every order that fits; QUO_N_EDGE_KINDS if there is no plain reason. */
static QuoEdgeKind
find_edge (QuoPuzzle *self, guint32 a, guint32 b)
{
  const QuoOperations *o = self->o;
  guint32 source = find_source (self, a);

  if (a == b || o->outcome[b] != QUO_OUTCOME_OK)
    return QUO_N_EDGE_KINDS;
  if (quo_puzzle_precedes (self, a, b))
    return self->verdict->model == QUO_MODEL_LINEARIZABLE ? QUO_EDGE_REAL_TIME : QUO_EDGE_SESSION;
  if (find_source (self, b) == a)
    return QUO_EDGE_WR;
  if (source != QUO_NO_OPERATION && o->key[a] == o->key[b] && quo_replaces_value (o, b)
      && (source == a || quo_puzzle_precedes (self, source, b) || find_source (self, b) == source))
    return source != b ? QUO_EDGE_RW : QUO_N_EDGE_KINDS;
  return QUO_N_EDGE_KINDS;
}

/* Extends the path of @n edges to @at into a cycle of @length edges through @first. */
static gboolean
close_cycle (QuoPuzzle *self, QuoEdge *path, guint n, guint length, guint32 first, guint32 at)
{
  if (n == length)
    return at == first;
  for (guint32 nth = 0; nth < self->verdict->n_operations; nth++)
    {
      guint32 to = self->verdict->operations[nth];

      path[n] = (QuoEdge){ at, to, find_edge (self, at, to), self->o->key[at] };
      if (to >= first && path[n].kind != QUO_N_EDGE_KINDS
          && close_cycle (self, path, n + 1, length, first, to))
        return TRUE;
    }
  return FALSE;
}

/* A search that has tried every order names no cycle, although a short one often exists. */
static void
add_cycle (QuoPuzzle *self)
{
  QuoVerdict *verdict = self->verdict;
  QuoEdge path[CYCLE_MAX];

  for (guint length = 2; length <= MIN (CYCLE_MAX, verdict->n_operations); length++)
    for (guint32 nth = 0; nth < verdict->n_operations && verdict->n_edges == 0; nth++)
      if (close_cycle (self, path, 0, length, verdict->operations[nth], verdict->operations[nth]))
        {
          g_free (verdict->edges);
          verdict->edges = g_memdup2 (path, length * sizeof *path);
          verdict->n_edges = length;
        }
}

/**
 * quo_puzzle_new:
 * @history: must not change any more
 * @model: %QUO_MODEL_LINEARIZABLE or %QUO_MODEL_SEQUENTIAL
 * @error: a sentence that says why @history is unsuitable
 *
 * Returns: (transfer full) (nullable): a puzzle whose verdict is decided
 */
QuoPuzzle *
quo_puzzle_new (QuoHistory *history, QuoModel model, GError **error)
{
  g_return_val_if_fail (model == QUO_MODEL_LINEARIZABLE || model == QUO_MODEL_SEQUENTIAL, NULL);

  g_autofree char *obstacle = find_obstacle (history, model);
  g_autoptr (QuoVerdict) verdict = obstacle == NULL ? quo_check (history, model, NULL) : NULL;

  if (verdict == NULL || verdict->kind == QUO_VERDICT_UNDECIDED)
    {
      g_set_error_literal (error, QUO_PUZZLE_ERROR, QUO_PUZZLE_ERROR_UNSUITABLE,
                           verdict == NULL ? obstacle : verdict->sentence);
      return NULL;
    }

  QuoPuzzle *self = g_new0 (QuoPuzzle, 1);

  self->history = quo_history_ref (history);
  self->o = quo_history_operations (history);
  self->verdict = g_steal_pointer (&verdict);
  make_machines (self);
  add_cycle (self);
  return self;
}

void
quo_puzzle_free (QuoPuzzle *self)
{
  for (guint key = 0; key < self->n_keys; key++)
    quo_machine_free (self->machines[key]);
  quo_verdict_free (self->verdict);
  quo_history_unref (self->history);
  g_free (self);
}

/* The result of quo_check(): it holds or is violated. A violation may have gained a cycle. */
const QuoVerdict *
quo_puzzle_verdict (QuoPuzzle *self)
{
  return self->verdict;
}

QuoPlacing
quo_puzzle_placing (QuoPuzzle *self, guint32 operation)
{
  const QuoOperations *o = self->o;

  if (o->outcome[operation] == QUO_OUTCOME_REFUSED
      || !(quo_replaces_value (o, operation) || has_result (o, operation)))
    return QUO_PLACING_NONE;
  return o->outcome[operation] == QUO_OUTCOME_OK ? QUO_PLACING_REQUIRED : QUO_PLACING_OPTIONAL;
}

/* Whether the model requires @a before @b. An indeterminate operation precedes nothing. */
gboolean
quo_puzzle_precedes (QuoPuzzle *self, guint32 a, guint32 b)
{
  const QuoOperations *o = self->o;

  if (o->outcome[a] != QUO_OUTCOME_OK)
    return FALSE;
  return self->verdict->model == QUO_MODEL_LINEARIZABLE ? o->end[a] < o->call[b]
                                                        : o->process[a] == o->process[b] && a < b;
}

/* The order of the invocations, which both models allow. In an exercise without real time, it goes
 * column by column. */
QuoOperationOrder
quo_puzzle_first_order (QuoPuzzle *self)
{
  g_autofree QuoOperations *in_columns = quo_classroom_arrange_in_columns (self->history);
  const guint32 *calls = in_columns != NULL ? in_columns->call : self->o->call;
  QuoOperationOrder order = { 0 };

  for (guint32 i = 0; i < self->o->n; i++)
    {
      guint at = order.n;

      if (quo_puzzle_placing (self, i) == QUO_PLACING_NONE)
        continue;
      while (at > 0 && calls[order.operations[at - 1]] > calls[i])
        at--;
      order.operations[order.n++] = i;
      quo_order_move (&order, i, at);
    }
  return order;
}

/* Returns @order with @operation at the front, after only what must precede it. */
static QuoOperationOrder
pull_forward (QuoPuzzle *self, QuoOperationOrder order, guint32 operation)
{
  guint n_pulled = 0;

  for (guint at = 0; at < order.n; at++)
    {
      guint32 i = order.operations[at];

      if (i == operation || quo_puzzle_precedes (self, i, operation))
        quo_order_move (&order, i, n_pulled++);
    }
  return order;
}

/* Changes @order to a wrong one, if pulling @n_pulls operations forward can do that. */
static gboolean
spoil (QuoPuzzle *self, QuoOperationOrder *order, guint n_pulls)
{
  QuoJudgement judgement;

  if (n_pulls == 0)
    return !quo_puzzle_judge (self, order, &judgement);
  for (guint at = 0; at < order->n; at++)
    {
      QuoOperationOrder other = pull_forward (self, *order, order->operations[at]);

      if (spoil (self, &other, n_pulls - 1))
        {
          *order = other;
          return TRUE;
        }
    }
  return FALSE;
}

/* The first order, unless that solves an exercise. It is then a similar one that the model allows
 * but that is wrong, if there is one. */
QuoOperationOrder
quo_puzzle_opening_order (QuoPuzzle *self)
{
  QuoOperationOrder order = quo_puzzle_first_order (self);

  for (guint n = 0; n <= N_PULLS_MAX && quo_history_is_classroom (self->history); n++)
    if (spoil (self, &order, n))
      break;
  return order;
}

static gboolean
is_allowed (QuoPuzzle *self, const QuoOperationOrder *order)
{
  for (guint at = 0; at < order->n; at++)
    {
      guint32 i = order->operations[at];

      if (order->is_left_out[i] && quo_puzzle_placing (self, i) != QUO_PLACING_OPTIONAL)
        return FALSE;
      for (guint later = at + 1; later < order->n && !order->is_left_out[i]; later++)
        if (quo_puzzle_precedes (self, order->operations[later], i))
          return FALSE;
    }
  return TRUE;
}

/**
 * quo_puzzle_judge:
 * @order: a permutation of quo_puzzle_first_order()
 * @ret_judgement: (out): the effect of each operation, even if the model forbids @order
 *
 * A successful compare-and-set writes even where it is wrong, so that one mistake is marked once.
 * An indeterminate one that finds another value has no effect.
 *
 * Returns: whether the model allows @order, and @order explains every result
 */
gboolean
quo_puzzle_judge (QuoPuzzle *self, const QuoOperationOrder *order, QuoJudgement *ret_judgement)
{
  const QuoOperations *o = self->o;
  guint32 states[QUO_PUZZLE_KEYS_MAX] = { 0 };
  QuoValue values[QUO_PUZZLE_KEYS_MAX] = { 0 };

  *ret_judgement = (QuoJudgement){ .first_wrong = QUO_NO_OPERATION };
  for (guint key = 0; key < self->n_keys; key++)
    {
      QuoValue name = o->key[self->members[key][0]];

      states[key] = quo_machine_initial (self->machines[key]);
      if (quo_history_object (self->history, name) == QUO_OBJECT_REGISTER)
        values[key] = states[key];
    }
  for (guint at = 0; at < order->n; at++)
    {
      guint32 i = order->operations[at], key = self->key_of[i], next;
      QuoEffect *effect = &ret_judgement->effects[i];
      QuoMachine *machine = self->machines[key];
      gboolean fits
        = quo_machine_step (machine, quo_machine_steps (machine), self->nth[i], states[key], &next);

      effect->found = values[key];
      if (order->is_left_out[i])
        continue;
      effect->has_result = has_result (o, i);
      effect->is_wrong = effect->has_result && !fits;
      effect->writes = quo_replaces_value (o, i) && (fits || effect->has_result);
      ret_judgement->n_results += effect->has_result ? 1 : 0;
      ret_judgement->n_fitting += effect->has_result && fits ? 1 : 0;
      if (effect->is_wrong && ret_judgement->first_wrong == QUO_NO_OPERATION)
        ret_judgement->first_wrong = i;
      if (!effect->writes)
        continue;
      states[key] = next;
      values[key] = o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i];
    }
  return ret_judgement->first_wrong == QUO_NO_OPERATION && is_allowed (self, order);
}

/**
 * quo_puzzle_advance:
 * @order: (inout): one that the model allows, which stays so
 *
 * Moves one operation to its place in the checker's witness, leaves it out or puts it back.
 *
 * Returns: that operation; %QUO_NO_OPERATION if @order is the witness, or if there is none
 */
guint32
quo_puzzle_advance (QuoPuzzle *self, QuoOperationOrder *order)
{
  gboolean is_needed[QUO_PUZZLE_OPERATIONS_MAX] = { 0 };
  const QuoVerdict *verdict = self->verdict;
  guint at = 0;

  if (verdict->kind != QUO_VERDICT_HOLDS)
    return QUO_NO_OPERATION;
  for (guint32 nth = 0; nth < verdict->n_order; nth++)
    is_needed[verdict->order[nth]] = TRUE;
  for (guint32 i = 0; i < self->o->n; i++)
    if (quo_puzzle_placing (self, i) == QUO_PLACING_OPTIONAL
        && order->is_left_out[i] == is_needed[i])
      {
        order->is_left_out[i] = !is_needed[i];
        return i;
      }
  for (guint32 nth = 0; nth < verdict->n_order; nth++)
    {
      guint32 i = verdict->order[nth];

      if (quo_puzzle_placing (self, i) == QUO_PLACING_NONE)
        continue;
      while (order->is_left_out[order->operations[at]])
        at++;
      if (order->operations[at] != i)
        {
          quo_order_move (order, i, at);
          return i;
        }
      at++;
    }
  return QUO_NO_OPERATION;
}

/* Returns the position of @operation, or the length of the order if it has none. */
guint
quo_order_find (const QuoOperationOrder *self, guint32 operation)
{
  guint at = 0;

  while (at < self->n && self->operations[at] != operation)
    at++;
  return at;
}

/* Afterwards @operation is at @position, and the others have kept their order. */
void
quo_order_move (QuoOperationOrder *self, guint32 operation, guint position)
{
  guint at = quo_order_find (self, operation);

  g_return_if_fail (at < self->n && position < self->n);

  for (; at < position; at++)
    self->operations[at] = self->operations[at + 1];
  for (; at > position; at--)
    self->operations[at] = self->operations[at - 1];
  self->operations[position] = operation;
}
