/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Expands the label templates that protocols declare for their messages and notes. */

#include "sim/describe.h"

#include "sim/trace-annotations.h"

#include <glib/gi18n-lib.h>
#include <string.h>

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
  for (guint i = 0; i < send->n_rows; i++)
    {
      const gint64 *row = &send->rows[(gsize) i * send->row_width];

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
