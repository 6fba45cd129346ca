/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Expands the templates that contract/label.h defines. */

#include "trace/text/label-private.h"

#include "base/gettext.h"
#include "trace/text/card-row.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

#include <string.h>

#define VECTOR_MAX 9

/* Completes “x = ”, “x: ” or “1 → ” when the value is absent. */
static void
name_nothing (GString *out, gsize start)
{
  const char *text = out->str + start;

  if (g_str_has_suffix (text, "= ") || g_str_has_suffix (text, "=") || g_str_has_suffix (text, ": ")
      || g_str_has_suffix (text, "→ "))
    g_string_append (out, _ ("nothing"));
}

/* Appends the vector clock that a message carries, as "[1,0,2]", unless it is too long. */
static void
append_vector (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  gint64 counts[VECTOR_MAX] = { 0 };
  guint n = quo_trace_n_nodes (trace);

  if (n > VECTOR_MAX)
    {
      g_string_append (out, "[…]");
      return;
    }

  g_autofree gint64 *rows = quo_event_rows (send);

  for (guint i = 0; i < send->n_rows; i++)
    {
      const gint64 *row = &rows[(gsize) i * send->row_width];

      if (row[0] >= 0 && row[0] < n)
        counts[row[0]] = MAX (counts[row[0]], row[1]);
    }
  for (guint i = 0; i < n; i++)
    g_string_append_printf (out, "%c%" G_GINT64_FORMAT, i == 0 ? '[' : ',', counts[i]);
  g_string_append_c (out, ']');
}

static gboolean
is_response (const QuoEvent *event)
{
  return (event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER)
         && event->what == QUO_MESSAGE_REPLY;
}

/* Returns the text of the field whose id begins at @id. */
static const char *
text_of (const QuoLabelValues *values, const char *id)
{
  int column = quo_label_find_column (values->columns, values->n_values, id, strcspn (id, ":=}"));
  gint64 name = column >= 0 ? MAX (values->values[column], 0) : 0;

  /* The response to a successful read has no template. */
  return is_response (values->event)
           ? quo_result_words (values->trace, name)
           : quo_names_get (quo_trace_names (values->trace), (guint32) name);
}

/* Expands the placeholder whose name begins at @name. Returns TRUE instead if it is a list, which
 * is written last. That of a field is then in @list. */
static gboolean
fill_placeholder (const char *name, const QuoLabelValues *values, QuoLabelList *list, GString *out)
{
  gsize length = strcspn (name, ":=}");
  int column = quo_label_find_column (values->columns, values->n_values, name, length);

  if (*name == '#')
    g_string_append_printf (out, "%u", values->event->n_rows);
  else if (*name == '[')
    append_vector (values->trace, values->event, out);
  else if (column >= 0 && name[length] == '}')
    quo_describe_label (values->trace, &values->columns[column], values->values[column], out);
  else if (column >= 0 && g_str_has_prefix (name + length, ":number}"))
    g_string_append_printf (out, "%" G_GINT64_FORMAT, values->values[column]);
  else if (name[length] == ':' && list->n == 0)
    quo_label_list_add_text (list, text_of (values, name));
  else if (name[length] == '=')
    quo_label_list_add_pairs (list, text_of (values, name), text_of (values, name + length + 1));
  return *name == '*' || (name[length] != '}' && list->n > 0);
}

/**
 * quo_label_fill:
 * @label: a translated template with at most one list
 * @rows: (nullable): what {*} stands for
 * @room: characters for the whole text, to which the list is summarized
 *
 * Returns: whether no item of the list was left out
 */
gboolean
quo_label_fill (const char *label,
                const QuoLabelValues *values,
                const QuoLabelList *rows,
                glong room,
                GString *out)
{
  g_auto (QuoLabelList) own = { 0 };
  gsize start = out->len;
  gssize list_at = -1;
  gboolean is_whole = TRUE;

  for (const char *p = label; *p != '\0'; p++)
    {
      const char *end = *p == '{' ? strchr (p, '}') : NULL;
      gsize before = out->len;

      if (end == NULL)
        {
          g_string_append_c (out, *p);
          continue;
        }
      if (fill_placeholder (p + 1, values, &own, out))
        list_at = (gssize) before;
      else if (out->len == before)
        name_nothing (out, start);
      p = end;
      /* A value that is empty leaves a space behind. */
      if (p[1] == ' ' && list_at != (gssize) out->len
          && (out->len == start || out->str[out->len - 1] == ' '))
        p++;
    }
  if (list_at >= 0 && (own.n > 0 || rows != NULL))
    {
      g_autoptr (GString) list = g_string_new (NULL);

      is_whole = quo_label_list_write (own.n > 0 ? &own : rows,
                                       room - g_utf8_strlen (out->str + start, -1), list);
      g_string_insert (out, list_at, list->str);
    }
  while (out->len > start && out->str[out->len - 1] == ' ')
    g_string_truncate (out, out->len - 1);
  return is_whole;
}

/**
 * quo_card_row_match:
 * @cases: (nullable): as in QuoCardSpec
 * @label: (nullable): where the label of the result is added
 *
 * Returns: (nullable): the first case that applies to the row
 */
const QuoLabelCase *
quo_card_row_match (const QuoCardRow *self,
                    QuoTrace *trace,
                    const QuoLabelCase *cases,
                    GString *label)
{
  static const QuoEvent no_event;
  QuoLabelValues values = { trace, &no_event, self->columns, self->values, self->n };

  for (; cases != NULL && cases->when != NULL; cases++)
    if (quo_label_condition_holds (cases->when, &values))
      {
        if (label != NULL)
          quo_label_fill (g_dpgettext2 (GETTEXT_PACKAGE, "message", cases->label), &values, NULL,
                          G_MAXINT32, label);
        return cases;
      }
  return NULL;
}
