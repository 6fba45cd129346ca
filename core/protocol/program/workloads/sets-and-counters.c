/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The workloads that add to one set or one counter. Until the ending a read may be
 * behind. A final read must have all that was acknowledged before it began. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"

#include <inttypes.h>
#include <math.h>

#define MISSING_SHOWN 8
#define DELTA_MAX     5
/* With more possible totals than this, a total between the lowest and the highest may be
 * undecided. */
#define TOTALS_MAX    20000

static void
ask (Asking     *self,
     const char *object,
     const char *type,
     const char *member,
     gint64      number)
{
  QuoOp *op = self->op;

  op->key = quo_cluster_intern (self->cluster, object);
  quo_json_add_text (self->body, "type", op->kind == QUO_OP_READ ? "read" : type);
  if (op->kind == QUO_OP_READ)
    return;
  op->kind = QUO_OP_ADD;
  op->value = quo_asking_value (self, quo_cluster_text (self->cluster, op->value), number);
  quo_asking_put (self, member, op->value);
}

/* Generated elements count up from 0, and skip those that a script has added. */
static gint64
next_element (Asking *self)
{
  for (;;)
    {
      g_autoptr (QuoJson) json = quo_json_new_int (self->clients->next_value++);

      if (!quo_map_contains (&self->clients->added, quo_body_intern (self->cluster, json)))
        return self->clients->next_value - 1;
    }
}

static void
ask_set (Asking *self)
{
  gint64 element = self->is_generated && self->op->kind != QUO_OP_READ ? next_element (self)
                                                                       : self->number;

  if (self->workload == WORKLOAD_BROADCAST)
    ask (self, "messages", "broadcast", "message", element);
  else
    ask (self, "set", "add", "element", element);
}

/* If the read @has_invented values, they may be the missing ones in another form. The network is
 * then not blamed. */
static void
find_lost (Hearing      *self,
           const QuoMap *present,
           gboolean      has_invented)
{
  const GArray *additions = self->clients->additions;
  g_autoptr (GString) missing = g_string_new (NULL);
  guint n_acknowledged = 0;
  guint n_missing = 0;
  guint32 first = 0;

  for (guint i = 0; i < additions->len; i++)
    {
      const Addition *addition = &g_array_index (additions, Addition, i);

      if (addition->acknowledged > self->answer->began)
        continue;
      n_acknowledged++;
      if (quo_map_contains (present, addition->value))
        continue;
      if (n_missing++ == 0)
        first = addition->call;
      if (n_missing <= MISSING_SHOWN)
        g_string_append_printf (missing, "%s%s", n_missing > 1 ? ", " : "",
                                quo_cluster_text (self->cluster, addition->value));
    }
  if (n_missing == 0)
    return;
  quo_hearing_reject (self, INVARIANT_NOTHING_LOST,
                      _("acknowledged values are missing (%u of %u): %s%s"), n_missing,
                      n_acknowledged, missing->str, n_missing > MISSING_SHOWN ? ", …" : "");
  if (!has_invented)
    quo_cluster_blame (self->cluster, INVARIANT_NOTHING_LOST, first);
}

/* Reports a value that no client has added, and an added integer that differs only in its type. */
static void
reject_invented (Hearing       *self,
                 const QuoJson *value,
                 const char    *shown)
{
  const GArray *additions = self->clients->additions;
  g_autofree char *plain = quo_body_plain (value);
  char *end = NULL;
  double number = g_ascii_strtod (plain, &end);

  for (guint i = 0; i < additions->len && end != plain && *end == '\0'; i++)
    {
      const char *added = quo_cluster_text (self->cluster,
                                            g_array_index (additions, Addition, i).value);
      gint64 integer;

      if (!g_ascii_string_to_signed (added, 10, G_MININT32, G_MAXINT32, &integer, NULL)
          || number < (double) integer || number > (double) integer || isnan (number))
        continue;
      quo_hearing_reject (self, INVARIANT_NOTHING_INVENTED,
                          _("the value “%s” was never added (the client added the integer %s, "
                            "which is a different JSON value)"), shown, added);
      return;
    }
  quo_hearing_reject (self, INVARIANT_NOTHING_INVENTED, _("the value “%s” was never added"), shown);
}

static gboolean
hear_set (Hearing *self)
{
  const QuoJson *list = quo_json_get (self->body, self->workload == WORKLOAD_BROADCAST
                                                    ? "messages" : "value");
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (QuoMap) present = { 0 };
  gboolean has_invented = FALSE;

  if (self->answer->op.kind != QUO_OP_READ)
    return TRUE;
  /* Go writes an empty slice as null. */
  if (!quo_body_is (list, QUO_JSON_ARRAY) && !quo_body_is (list, QUO_JSON_NULL))
    return FALSE;
  for (guint i = 0; i < quo_json_length (list); i++)
    {
      gint64 element = quo_body_intern (self->cluster, quo_json_nth (list, i));
      const char *shown = quo_cluster_text (self->cluster, element);

      if (quo_map_contains (&present, element))
        continue;
      quo_map_set (&present, element, TRUE);
      quo_result_append (text, shown, ", ");
      if (has_invented || quo_map_contains (&self->clients->added, element))
        continue;
      has_invented = TRUE;
      reject_invented (self, quo_json_nth (list, i), shown);
    }
  g_string_prepend_c (text, '{');
  g_string_append_c (text, '}');
  self->answer->value = quo_cluster_intern (self->cluster, text->str);
  if (self->answer->is_final)
    find_lost (self, &present, has_invented);
  quo_visibility_add_read (self, &present);

  return TRUE;
}

static void
ask_counter (Asking *self)
{
  const char *given = quo_cluster_text (self->cluster, self->op->value);
  gint64 delta = 1 + (gint64) (self->dice % DELTA_MAX);

  if (!g_ascii_string_to_signed (given, 10, G_MININT32, G_MAXINT32, NULL, NULL))
    self->op->value = 0;
  if (self->workload == WORKLOAD_PN_COUNTER && self->dice >> 63)
    delta = -delta;
  /* Maelstrom's deltas range from -5 to 4, or from 0 to 4 for a grow-only counter. */
  if (self->is_generated)
    delta -= delta > 0;
  ask (self, "counter", "add", "delta", delta);
}

/* Whether some of @deltas add up to @rest. */
static gboolean
is_sum_of_some (QuoCluster   *cluster,
                const GArray *deltas,
                gint64        rest)
{
  g_autoptr (GArray) sums = g_array_new (FALSE, TRUE, sizeof (gint64));
  g_auto (QuoMap) known = { 0 };

  g_array_set_size (sums, 1);
  quo_map_set (&known, 0, TRUE);
  for (guint i = 0; i < deltas->len && sums->len <= TOTALS_MAX; i++)
    for (guint k = sums->len; k-- > 0; )
      {
        gint64 sum = g_array_index (sums, gint64, k) + g_array_index (deltas, gint64, i);

        if (!quo_map_contains (&known, sum))
          g_array_append_val (sums, sum);
        quo_map_set (&known, sum, TRUE);
      }
  if (sums->len > TOTALS_MAX && !quo_map_contains (&known, rest))
    quo_cluster_skip_check (cluster, INVARIANT_POSSIBLE_TOTAL,
                            N_("the indeterminate additions allow too many totals"));

  return sums->len > TOTALS_MAX || quo_map_contains (&known, rest);
}

/* An addition whose outcome is unknown counts wholly or not at all. */
static void
judge_total (Hearing *self,
             gint64   total)
{
  const GArray *additions = self->clients->additions;
  g_autoptr (GArray) unknown = g_array_new (FALSE, FALSE, sizeof (gint64));
  const Addition *first = NULL;
  gint64 certain = 0;
  gint64 below = 0;
  gint64 above = 0;

  for (guint i = 0; i < additions->len; i++)
    {
      const Addition *addition = &g_array_index (additions, Addition, i);
      gint64 delta = g_ascii_strtoll (quo_cluster_text (self->cluster, addition->value),
                                      NULL, 10);

      if (addition->acknowledged <= self->answer->began)
        {
          certain += delta;
          first = first != NULL ? first : addition;
        }
      else if (!addition->is_refused)
        {
          g_array_append_val (unknown, delta);
          *(delta < 0 ? &below : &above) += delta;
        }
    }
  if (total >= certain + below && total <= certain + above
      && is_sum_of_some (self->cluster, unknown, total - certain))
    return;
  quo_hearing_reject (self, INVARIANT_POSSIBLE_TOTAL,
                      unknown->len > 0
                      ? _("the counter is %" PRId64 ", but the acknowledged additions sum to "
                          "%" PRId64 ", and the indeterminate additions do not explain the "
                          "difference")
                      : _("the counter is %" PRId64 ", but the acknowledged additions sum to "
                          "%" PRId64), total, certain);
  if (first != NULL)
    quo_cluster_blame (self->cluster, INVARIANT_POSSIBLE_TOTAL, first->call);
}

static gboolean
hear_counter (Hearing *self)
{
  const QuoJson *value = quo_json_get (self->body, "value");
  gint64 total;

  if (self->answer->op.kind != QUO_OP_READ)
    return TRUE;
  if (!quo_json_int (value, &total))
    return FALSE;
  self->answer->value = quo_body_intern (self->cluster, value);
  if (self->answer->is_final)
    judge_total (self, total);

  return TRUE;
}

const Workload quo_program_set = { ask_set, hear_set, .finish = quo_visibility_finish };
const Workload quo_program_counter = { ask_counter, hear_counter };
