/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The operations of a board in words. */

#include "diagram/views/checker/board-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "run/language.h"

#define VALUE_CHARS 20

char *
quo_board_value_text (QuoBoard *self, QuoValue value)
{
  g_autoptr (GString) text = g_string_new (NULL);

  quo_history_describe_value (self->history, value, text);
  return quo_shorten_text (text->str, VALUE_CHARS);
}

static char *
label_text (const QuoBoardBar *bar)
{
  GString *label = g_string_new (bar->verb);

  for (guint i = 1; i < bar->n_parts; i++)
    g_string_append_printf (label, " %s", bar->parts[i].text);
  return g_string_free (label, FALSE);
}

/* Names an operation by its label and its client, and by a number if these are not enough. */
char *
quo_board_name (QuoBoard *self, guint32 operation)
{
  g_autofree char *client = quo_history_process_text (self->history, self->o->process[operation]);
  g_autofree char *label = label_text (&self->bars[operation]);
  guint n = 0, nth = 0;

  for (guint32 i = 0; i < self->o->n; i++)
    {
      g_autofree char *other = label_text (&self->bars[i]);

      n += self->bars[i].lane == self->bars[operation].lane && g_str_equal (label, other) ? 1 : 0;
      nth = i == operation ? n : nth;
    }
  if (n > 1)
    /* TRANSLATORS: one of a client's equal operations, as in “read Monday” no. 2 by Alice */
    return g_strdup_printf (_ ("“%s” no. %u by %s"), label, nth, client);
  /* TRANSLATORS: an operation and its client, as in “read Monday” by Alice */
  return g_strdup_printf (_ ("“%s” by %s"), label, client);
}

/* The note beside a wrong result. */
char *
quo_board_mistake (QuoBoard *self, guint32 operation, QuoValue found)
{
  g_autofree char *text = quo_board_value_text (self, found);
  QuoOperationKind kind = self->o->kind[operation];

  if (kind == QUO_OPERATION_DIFFERS)
    return g_strdup_printf (_ ("%s, so it would succeed"), text);
  /* TRANSLATORS: the value of a register, and the value that an operation saw */
  return g_strdup_printf (_ ("%s, not %s"), text,
                          self->bars[operation].values[kind == QUO_OPERATION_CAS ? 1 : 0]);
}

char *
quo_board_tell_wrong (QuoBoard *self, guint32 operation, QuoValue found)
{
  g_autofree char *name = quo_board_name (self, operation);
  g_autofree char *mistake = quo_board_mistake (self, operation, found);

  return g_strdup_printf (_ ("%s does not fit: the value at its point is %s."), name, mistake);
}

/* Says which operation is next to @operation: the earlier one if @direction is positive. */
char *
quo_board_tell_place (QuoBoard *self, guint32 operation, int direction)
{
  const QuoOperationOrder *order = &self->order;
  g_autofree char *name = quo_board_name (self, operation);
  int at = (int) quo_order_find (order, operation) - direction;

  if (at + direction == (int) order->n)
    return g_strdup_printf (_ ("%s has no effect and no result, so it has no point."), name);
  if (order->is_left_out[operation])
    return g_strdup_printf (_ ("%s is left out: it never takes effect."), name);
  while (at >= 0 && at < (int) order->n && order->is_left_out[order->operations[at]])
    at -= direction;
  if (at < 0 || at >= (int) order->n)
    return g_strdup_printf (at < 0 ? _ ("%s comes first.") : _ ("%s comes last."), name);

  g_autofree char *other = quo_board_name (self, order->operations[at]);

  return g_strdup_printf (direction > 0 ? _ ("%s comes after %s.") : _ ("%s comes before %s."),
                          name, other);
}

/**
 * quo_board_describe:
 *
 * Returns: for a screen reader: the place of @operation in the order, and whether it fits there
 */
char *
quo_board_describe (QuoBoard *self, guint32 operation)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  g_autofree char *place = quo_board_tell_place (self, operation, 1);
  QuoJudgement judgement;

  quo_puzzle_judge (self->puzzle, &self->order, &judgement);

  const QuoEffect *effect = &judgement.effects[operation];

  if (!effect->has_result)
    return g_steal_pointer (&place);
  if (!effect->is_wrong)
    return g_strdup_printf (_ ("%s It fits."), place);

  g_autofree char *mistake = quo_board_mistake (self, operation, effect->found);

  return g_strdup_printf (_ ("%s It does not fit: the value there is %s."), place, mistake);
}

/**
 * quo_board_count:
 *
 * Returns: "2 of 3 reads fit"; "results" if a compare-and-set is among them
 */
char *
quo_board_count (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  gboolean has_cas = FALSE;
  QuoJudgement judgement;

  quo_puzzle_judge (self->puzzle, &self->order, &judgement);
  for (guint32 i = 0; i < self->o->n; i++)
    has_cas |= judgement.effects[i].has_result && self->o->kind[i] != QUO_OPERATION_READ;
  return g_strdup_printf (has_cas ? g_dngettext (GETTEXT_PACKAGE, "%u of %u result fits",
                                                 "%u of %u results fit", judgement.n_results)
                                  : g_dngettext (GETTEXT_PACKAGE, "%u of %u read fits",
                                                 "%u of %u reads fit", judgement.n_results),
                          judgement.n_fitting, judgement.n_results);
}

/* The rule of the model and the task, for a history that comes without a lesson. */
const char *
quo_board_task (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  return self->is_real_time
           ? _ ("Each operation takes effect at one instant within its bar. Drag the points until "
                "every result fits the value below it.")
           : _ ("Points may leave their bars, but keep each client’s order. Drag them until every "
                "result fits the value below it.");
}
