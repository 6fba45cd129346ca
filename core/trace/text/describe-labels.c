/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Formats the values of fields. */

#include "trace/text/describe.h"

#include "base/error.h"
#include "base/gettext.h"
#include "base/shorten.h"
#include "contract/log-words.h"
#include "json/print.h"

/* Characters of a label in an imported trace. */
#define SHOWN_FREE_TEXT 1000

void
quo_describe_participant (QuoTrace *trace, gint64 participant, GString *out)
{
  char buffer[32];
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);

  if (participant < 0 || participant >= n)
    g_string_append (out, C_ ("value", "none"));
  else
    g_string_append (out, quo_trace_label (trace, (guint) participant, buffer));
}

static void
describe_time (QuoTime time, GString *out)
{
  g_autofree char *text = NULL;

  if (time == QUO_TIME_NEVER)
    {
      g_string_append (out, C_ ("value", "never"));
      return;
    }
  text = quo_time_format_short (time, 4);
  g_string_append (out, text);
}

/**
 * quo_describe_name:
 * @trace: a trace
 * @name: one of its names, or a negative number for none
 * @out: where it is added; of a long one the beginning
 */
void
quo_describe_name (QuoTrace *trace, gint64 name, GString *out)
{
  g_autofree char *text = NULL;

  if (name < 0)
    {
      g_string_append (out, C_ ("value", "none"));
      return;
    }
  text = quo_shorten_value (quo_names_get (quo_trace_names (trace), (guint32) name),
                            quo_trace_declaration (trace)->has_free_text ? SHOWN_FREE_TEXT
                                                                         : QUO_SHOWN_VALUE);
  g_string_append (out, text);
}

/* The type of a program's message, and its members but for those that number it:
 * "cas key=1 from=2 to=3". */
static void
describe_body (QuoTrace *trace, gint64 name, GString *out)
{
  static const char *const left_out[] = { "type", "msg_id", "in_reply_to", NULL };
  const char *line = quo_names_get (quo_trace_names (trace), (guint32) MAX (name, 0));
  g_autoptr (QuoJson) body = quo_json_from_line (line);
  g_autoptr (GString) text = g_string_new (quo_json_text (quo_json_get (body, "type")));
  g_autofree char *shown = NULL;
  g_autofree char *visible = NULL;

  for (guint i = 0; i < quo_json_length (body); i++)
    if (!g_strv_contains (left_out, quo_json_key (body, i)))
      {
        g_string_append_printf (text, " %s=", quo_json_key (body, i));
        quo_json_print (text, quo_json_nth (body, i));
      }
  shown = quo_shorten_value (g_strchug (text->str), QUO_SHOWN_VALUE / 2);
  visible = quo_visible_text (shown);
  g_string_append (out, *visible != '\0' ? visible : "—");
}

/**
 * quo_describe_value:
 * @trace: the trace that the value is from
 * @column: how it is to be read
 * @value: the value
 * @out: where its text is added; of a long one the beginning
 */
void
quo_describe_value (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out)
{
  switch (column->type)
    {
    case QUO_TYPE_BOOL:
      g_string_append (out, value != 0 ? C_ ("value", "yes") : C_ ("value", "no"));
      break;
    case QUO_TYPE_ENUM:
      for (gint64 i = 0; column->values[i] != NULL; i++)
        if (i == value)
          {
            g_string_append (out, quo_declared_name (column->values[i]));
            return;
          }
      g_string_append_printf (out, "%" G_GINT64_FORMAT, value);
      break;
    case QUO_TYPE_NODE:
      quo_describe_participant (trace, value, out);
      break;
    case QUO_TYPE_TIME:
    case QUO_TYPE_DURATION:
      describe_time (value, out);
      break;
    case QUO_TYPE_NAME:
      if (column->is_body)
        describe_body (trace, value, out);
      else
        quo_describe_name (trace, value, out);
      break;
    case QUO_TYPE_INT:
    case QUO_TYPE_NONE:
    default:
      g_string_append_printf (out, "%" G_GINT64_FORMAT, value);
      break;
    }
}

/* Describes a command or a configuration of a replicated log. Returns FALSE for any other value. */
static gboolean
describe_command (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out)
{
  if (column->type != QUO_TYPE_NAME || value < 0)
    return FALSE;

  gboolean is_command = g_str_equal (column->id, "command");

  if (!is_command && !g_str_has_suffix (column->id, "members"))
    return FALSE;

  const char *stored = quo_names_get (quo_trace_names (trace), (guint32) value);
  g_autofree char *text = NULL, *shown = NULL;

  if (*stored == '[')
    {
      /* A translation need not have the form of a series of lists. */
      text = quo_shorten_series (stored, QUO_SHOWN_VALUE);
      shown = quo_log_translate_command (text);
    }
  else
    {
      text = is_command ? quo_log_translate_command (stored) : g_strdup (stored);
      shown = quo_shorten_value (text, QUO_SHOWN_VALUE);
    }
  g_string_append (out, shown);
  return TRUE;
}

/* A timestamp that must exceed another is a few nanoseconds later, which rounding would hide. */
static gboolean
describe_tie_break (const QuoColumn *column, gint64 value, GString *out)
{
  gint64 rest = value % (100 * QUO_MICROSECOND);

  if ((column->type != QUO_TYPE_TIME && column->type != QUO_TYPE_DURATION) || rest <= 0
      || rest >= QUO_MICROSECOND || rest == value || value == QUO_TIME_NEVER)
    return FALSE;

  describe_time (value - rest, out);
  describe_time (rest, g_string_append (out, " + "));
  return TRUE;
}

/**
 * quo_describe_label:
 *
 * Like quo_describe_value(), but uses the column's label for the value if it has one, and keeps
 * the nanoseconds of a time such as "1 s + 1 ns".
 */
void
quo_describe_label (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out)
{
  for (guint i = 0; column->labels != NULL && column->values[i] != NULL && value >= 0; i++)
    if (column->type == QUO_TYPE_ENUM
          ? i == value
          : g_str_equal (column->values[i],
                         quo_names_get (quo_trace_names (trace), (guint32) value)))
      {
        g_string_append (out, _ (column->labels[i]));
        return;
      }
  if (!describe_command (trace, column, value, out) && !describe_tie_break (column, value, out))
    quo_describe_value (trace, column, value, out);
}
