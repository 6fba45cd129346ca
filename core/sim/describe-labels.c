/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Formats values, and expands the label templates of messages and notes with them. */

#include "sim/describe.h"

#include "base/error.h"
#include "sim/label.h"
#include "sim/trace-annotations.h"
#include "json/print.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Characters of a label in an imported trace. */
#define SHOWN_FREE_TEXT 1000

/* Returns the translated name for an id that a protocol declares, such as a role, a field or a
 * timer. Without a translation, the name is the id. Files and commands accept only the id. */
const char *
quo_declared_name (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  return g_dpgettext2 (GETTEXT_PACKAGE, "name", id);
}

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
  text = quo_shorten_text (quo_names_get (quo_trace_names (trace), (guint32) name),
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
  shown = quo_shorten_text (g_strchug (text->str), QUO_SHOWN_VALUE / 2);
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

/* A replicated log stores the command that reads x as "x?". */
static gboolean
describe_logged_read (QuoTrace *trace, const QuoColumn *column, gint64 value, GString *out)
{
  if (column->type != QUO_TYPE_NAME || value < 0 || !g_str_equal (column->id, "command"))
    return FALSE;

  const char *text = quo_names_get (quo_trace_names (trace), (guint32) value);

  if (!g_str_has_suffix (text, "\"?") && (!g_str_has_suffix (text, "?") || strchr (text, ' ')))
    return FALSE;

  g_autofree char *key = g_strndup (text, strlen (text) - 1);
  g_autofree char *shown = quo_shorten_text (key, QUO_SHOWN_VALUE);

  g_string_append_printf (out, "%s %s", quo_declared_name ("read"), shown);
  return TRUE;
}

/**
 * quo_describe_label:
 *
 * Like quo_describe_value(), but uses the column's label for the value if it has one.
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
  if (!describe_logged_read (trace, column, value, out))
    quo_describe_value (trace, column, value, out);
}

/* Completes “x = ” or a final “x: ” when the value is absent. */
static void
name_nothing (GString *out, gsize start, gboolean is_last)
{
  gsize end = out->len;

  while (end > start && out->str[end - 1] == ' ')
    end--;
  if (end > start && (out->str[end - 1] == '=' || (is_last && out->str[end - 1] == ':')))
    g_string_append (out, _ ("nothing"));
}

/* The values of a reply begin with its status, serial and result. */
static gboolean
is_empty_read_reply (QuoTrace *trace, const QuoEvent *message)
{
  guint client = message->kind == QUO_EVENT_DELIVER ? message->node : message->to;

  return message->what == QUO_MESSAGE_REPLY && !quo_trace_declaration (trace)->has_programs
         && message->values[0] == QUO_STATUS_OK && message->values[2] == 0
         && quo_trace_is_read (trace, client, message->values[1]);
}

/* Appends the vector clock that a message carries, as "[1,0,2]", unless it is too long. */
static void
append_vector (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  gint64 counts[8] = { 0 };
  guint n = quo_trace_n_nodes (trace);

  if (n > G_N_ELEMENTS (counts))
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

/* Fills {name} with the value of that column and {#} with the number of rows. */
static void
fill_label (QuoTrace *trace,
            const char *label,
            const QuoColumn *columns,
            const QuoEvent *event,
            GString *out)
{
  gsize start = out->len;

  for (const char *p = label; *p != '\0'; p++)
    {
      const char *end = *p == '{' ? strchr (p, '}') : NULL;
      gsize length;

      if (end == NULL)
        {
          g_string_append_c (out, *p);
          continue;
        }
      length = (gsize) (end - p) - 1;
      if (g_str_has_prefix (p, "{#}"))
        g_string_append_printf (out, "%u", event->n_rows);
      if (length == 2 && p[1] == '[')
        append_vector (trace, event, out);
      for (guint i = 0; i < event->n_values; i++)
        if (strlen (columns[i].id) == length && strncmp (columns[i].id, p + 1, length) == 0)
          {
            gsize before = out->len;

            quo_describe_label (trace, &columns[i], event->values[i], out);
            if (out->len == before)
              name_nothing (out, start, end[1] == '\0');
          }
      p = end;
      /* A value that is empty leaves a space behind. */
      if (p[1] == ' ' && out->len > start && out->str[out->len - 1] == ' ')
        p++;
    }

  while (out->len > start && out->str[out->len - 1] == ' ')
    g_string_truncate (out, out->len - 1);
}

/**
 * quo_describe_message:
 * @trace: a trace
 * @send: a send, or a delivery, of it
 * @out: where the message's label is added: "AppendEntries t=3 prev=7/2 +2"
 */
void
quo_describe_message (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  const QuoMessageSpec *spec;
  const char *label;
  const char *bar;

  spec = quo_declaration_message (quo_trace_declaration (trace), send->what);
  label = spec->label != NULL ? g_dpgettext2 (GETTEXT_PACKAGE, "message", spec->label) : spec->id;
  bar = strchr (label, '|');
  if (bar != NULL && send->n_rows == 0)
    {
      g_autofree char *empty = g_strndup (label, (gsize) (bar - label));

      fill_label (trace, empty, spec->fields, send, out);
      return;
    }
  fill_label (trace, bar != NULL ? bar + 1 : label, spec->fields, send, out);
  if (is_empty_read_reply (trace, send))
    g_string_append_printf (out, " %s", _ ("(empty)"));
}

/**
 * quo_describe_message_parts:
 * @send: a send or a delivery
 * @head: where the name of a request or the outcome of a reply is added
 * @detail: where what the message carries is added, if anything
 */
void
quo_describe_message_parts (QuoTrace *trace, const QuoEvent *send, GString *head, GString *detail)
{
  g_autoptr (GString) label = g_string_new (NULL);

  quo_describe_message (trace, send, label);

  gsize end = quo_trace_declaration (trace)->has_free_text ? label->len : strcspn (label->str, " ");

  g_string_append_len (head, label->str, (gssize) end);
  g_string_append (detail, label->str + MIN (end + 1, label->len));
}

/**
 * quo_message_is_refusal:
 * @send: a send or a delivery
 *
 * Returns: whether the message denies a request, as a refused vote or a redirect does
 */
gboolean
quo_message_is_refusal (QuoTrace *trace, const QuoEvent *send)
{
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (trace), send->what);
  const QuoLabelCase *found = quo_label_case_find (trace, spec->cases, spec->fields, send);

  return spec->is_refusal || (found != NULL && found->is_refusal);
}

/**
 * quo_describe_message_kind:
 * @trace: a trace
 * @send: a send, or a delivery, of it
 *
 * Returns: (transfer full): the message in one word: its declared name, or the type of
 *   a program's message
 */
char *
quo_describe_message_kind (QuoTrace *trace, const QuoEvent *send)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  g_autoptr (GString) label = NULL;

  if (!declaration->has_programs)
    return g_strdup (quo_declaration_message (declaration, send->what)->id);
  label = g_string_new (NULL);
  quo_describe_message (trace, send, label);

  return g_strndup (label->str, strcspn (label->str, " "));
}

/**
 * quo_describe_note:
 * @trace: a trace
 * @note: a note of it
 * @out: where the note's text is added
 */
void
quo_describe_note (QuoTrace *trace, const QuoEvent *note, GString *out)
{
  const QuoNoteSpec *spec = &quo_trace_declaration (trace)->notes[note->what];

  fill_label (trace, spec->label != NULL ? _ (spec->label) : spec->id, spec->fields, note, out);
}
