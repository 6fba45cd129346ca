/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses and expands the label of a message, an operation or a note. */

#include "trace/text/label-private.h"

#include "base/gettext.h"
#include "contract/meaning.h"
#include "contract/parts.h"
#include "trace/annotations.h"
#include "trace/event-names.h"
#include "trace/flights.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"
#include "trace/text/row-effects.h"

#include <string.h>

#define UNLIMITED G_MAXINT32

#define PPM_PER_PERCENT 1e4

typedef struct
{
  const QuoMessageSpec *spec;
  QuoLabelValues fields;
  glong room; /* for the detail */
  gboolean is_one_line;
  gboolean is_as_sent;        /* what the receiver did with it does not affect the label */
  const char *const *omitted; /* pairs: a piece of the template, and what remains of it */
} Message;

static Message
message_of (QuoTrace *trace, const QuoEvent *send)
{
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (trace), send->what);

  return (
    Message){ spec, { trace, send, spec->fields, send->values, send->n_values }, QUO_DETAIL_MAX };
}

static const char *
translate (const char *label)
{
  /* A single field, such as the text of an imported message, has no words to look up. */
  if (*label == '{' && label[strcspn (label, "} ")] == '}' && strchr (label, '}')[1] == '\0')
    return label;
  return g_dpgettext2 (GETTEXT_PACKAGE, "message", label);
}

/* The catalogs have no label without words, but its colons follow the language too. */
static void
translate_colons (const char *source, GString *label)
{
  if (strstr (source, ": ") != NULL && g_str_equal (translate (source), source))
    g_string_replace (label, ": ", C_ ("after a name", ": "), 0);
}

/* Returns the JSON of a program's message, or NULL. */
static const char *
find_body (const Message *self)
{
  for (guint i = 0; i < self->fields.n_values; i++)
    if (self->spec->fields[i].is_body)
      return quo_names_get (quo_trace_names (self->fields.trace),
                            (guint32) MAX (self->fields.values[i], 0));
  return NULL;
}

static const QuoLabelCase *
find_case (const QuoLabelCase *cases, const QuoLabelValues *values)
{
  for (; cases != NULL && cases->when != NULL; cases++)
    if (quo_label_condition_holds (cases->when, values)
        && (!cases->if_void || quo_trace_is_void (values->trace, values->event->index)))
      return cases;
  return NULL;
}

static void
add_row (QuoLabelList *list, const QuoLabelCase *cases, guint rank, const QuoLabelValues *row)
{
  const QuoLabelCase *found = find_case (cases, row);

  if (found == NULL || found->rank != rank)
    return;
  if (rank == 0 && !quo_label_list_wants (list))
    {
      quo_label_list_take (list, NULL);
      return;
    }

  g_autoptr (GString) item = g_string_new (NULL);
  g_autoptr (GString) label = g_string_new (translate (found->label));

  translate_colons (found->label, label);
  quo_label_fill (label->str, row, NULL, UNLIMITED, item);
  if (rank == 0 || list->items == NULL
      || !g_ptr_array_find_with_equal_func (list->items, item->str, g_str_equal, NULL))
    quo_label_list_take (list, g_string_free (g_steal_pointer (&item), FALSE));
}

static guint
highest_rank (const QuoLabelCase *cases)
{
  guint rank = 0;

  for (; cases->when != NULL; cases++)
    rank = MAX (rank, cases->rank);
  return rank;
}

/* With @effects, the rows that changed the receiver come first. */
static void
list_rows (const Message *self,
           const QuoLabelCase *choice,
           const guint8 *effects,
           QuoLabelList *ret_list)
{
  const QuoLabelCase every_row[] = { { "", self->spec->item }, { NULL } };
  const QuoLabelCase *cases = choice->rows != NULL ? choice->rows : every_row;
  const QuoEvent *send = self->fields.event;

  if (cases->label == NULL)
    return;

  g_autofree gint64 *rows = quo_event_rows (send);

  for (int effect = effects != NULL ? QUO_ROW_STORED : 0; effect >= 0; effect--)
    for (guint rank = highest_rank (cases) + 1; rank-- > 0;)
      {
        if (choice->has_row_in_fields && (effects == NULL || effects[0] == effect))
          add_row (ret_list, cases, rank, &self->fields);
        for (guint i = 0; i < send->n_rows; i++)
          if (effects == NULL || effects[i + 1] == effect)
            add_row (ret_list, cases, rank,
                     &(QuoLabelValues){ self->fields.trace, send, self->spec->row,
                                        &rows[(gsize) i * send->row_width], send->row_width });
      }
}

/* If not all @rows fit, the label keeps those that had an effect. */
static void
fill_part (const Message *self,
           const QuoLabelCase *choice,
           const char *label,
           const QuoLabelList *rows,
           glong room,
           GString *out)
{
  gsize start = out->len;

  if (quo_label_fill (label, &self->fields, rows, room, out) || self->is_as_sent)
    return;

  g_autofree guint8 *effects = quo_message_row_effects (self->fields.trace, self->fields.event);
  g_auto (QuoLabelList) sorted = { 0 };

  if (effects == NULL)
    return;
  list_rows (self, choice, effects, &sorted);
  quo_label_fill (label, &self->fields, &sorted, room, g_string_truncate (out, start));
}

/* Returns FALSE, and adds nothing, if @choice turns out not to apply. */
static gboolean
fill_parts (const Message *self, const QuoLabelCase *choice, GString *head, GString *detail)
{
  g_auto (QuoLabelList) rows = { 0 };
  const char *source = self->is_one_line && choice->line != NULL ? choice->line : choice->label;
  g_autoptr (GString) kept = g_string_new (translate (source));

  for (const char *const *piece = self->omitted; piece != NULL && *piece != NULL; piece += 2)
    g_string_replace (kept, piece[0], piece[1], 1);
  translate_colons (source, kept);

  char *label = kept->str;
  char *open = g_str_has_suffix (label, ")") ? strstr (label, " (") : NULL;
  gsize start = detail->len;

  if (choice->rows != NULL || strstr (label, "{*}") != NULL)
    list_rows (self, choice, NULL, &rows);
  if (choice->rows != NULL && rows.n == 0)
    return FALSE;
  if (open != NULL)
    {
      label[strlen (label) - 1] = '\0';
      *open = '\0';
      fill_part (self, choice, open + 2, &rows, choice->must_fit ? UNLIMITED : self->room, detail);
    }
  if (choice->must_fit && g_utf8_strlen (detail->str + start, -1) > self->room)
    {
      g_string_truncate (detail, start);
      return FALSE;
    }
  fill_part (self, choice, label, &rows, self->room, head);
  return TRUE;
}

static void
describe_parts (const Message *self, GString *head, GString *detail)
{
  const QuoMessageSpec *spec = self->spec;

  for (const QuoLabelCase *choice = find_case (spec->cases, &self->fields); choice != NULL;
       choice = find_case (choice + 1, &self->fields))
    if (fill_parts (self, choice, head, detail))
      return;
  fill_parts (self, &(QuoLabelCase){ "", spec->label != NULL ? spec->label : spec->id }, head,
              detail);
}

/* The values of a reply begin with its status, serial and result. Any result of a read is a
 * value, even if it looks like that of a transaction. */
static gboolean
describe_read_reply (const Message *self, GString *head, GString *detail)
{
  QuoTrace *trace = self->fields.trace;
  const QuoEvent *reply = self->fields.event;
  guint client = reply->kind == QUO_EVENT_DELIVER ? reply->node : reply->to;

  if (reply->what != QUO_MESSAGE_REPLY || reply->values[0] != QUO_STATUS_OK
      || !quo_trace_is_read (trace, client, reply->values[1]))
    return FALSE;

  g_autoptr (GString) value = g_string_new (NULL);
  guint32 send = reply->kind == QUO_EVENT_DELIVER ? reply->cause : reply->index;

  if (!self->is_as_sent && quo_trace_is_void (trace, send))
    /* Translators: a response that the client discards, because it has seen a later state. */
    g_string_append (head, _ ("rejected by client"));
  else
    g_string_append (head, quo_declared_name (quo_status_names[QUO_STATUS_OK]));
  quo_describe_name (trace, reply->values[2], value);
  if (value->len == 0)
    g_string_append (detail, C_ ("result of a read", "empty"));
  else
    /* Translators: what a read returns, as in “value 1”. */
    g_string_append_printf (detail, _ ("value %s"), value->str);
  return TRUE;
}

static const QuoLabelCase unnamed_transaction = { "", "{op} ({value:list})" };

/* The key of a transaction of reads and writes is only its name, which is “x” unless it has one. */
static gboolean
is_unnamed_transaction (QuoTrace *trace, const gint64 *request)
{
  if (request[0] != QUO_OP_TRANSACTION
      || !g_str_equal (quo_names_get (quo_trace_names (trace), (guint32) request[2]), "x"))
    return FALSE;

  g_autoptr (GPtrArray) parts
    = quo_parts_parse_lists (quo_names_get (quo_trace_names (trace), (guint32) request[3]));

  return parts != NULL;
}

static void
describe_message (const Message *self, GString *head, GString *detail)
{
  const char *body = find_body (self);

  if (body != NULL)
    {
      /* The label of a program's message follows its type. */
      quo_label_body (body, head, detail);
      if (self->spec->label != NULL)
        quo_label_fill (translate (self->spec->label), &self->fields, NULL, UNLIMITED,
                        g_string_append_c (head, ' '));
    }
  else if (self->fields.event->what == QUO_MESSAGE_REQUEST
           && is_unnamed_transaction (self->fields.trace, self->fields.event->values))
    fill_parts (self, &unnamed_transaction, head, detail);
  else if (!describe_read_reply (self, head, detail))
    describe_parts (self, head, detail);
}

/**
 * quo_describe_message_parts:
 * @send: a send or a delivery
 * @head: where the name of a request or the outcome of a reply is added: "vote refused"
 * @detail: where what the message carries is added, if anything: "x = 2"
 */
void
quo_describe_message_parts (QuoTrace *trace, const QuoEvent *send, GString *head, GString *detail)
{
  Message message = message_of (trace, send);

  describe_message (&message, head, detail);
}

/* The object of a client's request follows its verb. */
static void
append_object (gint64 operation, const GString *detail, GString *out)
{
  if (detail->len > 0)
    g_string_append_printf (out, "%s%s",
                            operation == QUO_OP_TRANSACTION ? C_ ("after a name", ": ") : " ",
                            detail->str);
}

static void
describe_line (QuoTrace *trace, const QuoEvent *send, gboolean is_as_sent, GString *out)
{
  g_autoptr (GString) detail = g_string_new (NULL);
  Message message = message_of (trace, send);

  message.is_one_line = TRUE;
  message.is_as_sent = is_as_sent;
  describe_message (&message, out, detail);
  if (send->what == QUO_MESSAGE_REQUEST && !quo_trace_declaration (trace)->has_programs)
    append_object (send->values[0], detail, out);
  else if (detail->len > 0)
    g_string_append_printf (out, " (%s)", detail->str);
}

/**
 * quo_describe_message:
 * @send: a send or a delivery
 * @out: where the whole label is added: "AppendEntries (x = 2)"
 *
 * The text depends only on what was sent, because filters match it.
 */
void
quo_describe_message (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  describe_line (trace, send, TRUE, out);
}

/* The same for a picture. A list that does not fit begins with what changed the receiver, and a
 * response says if its client rejects it. */
void
quo_describe_arrow (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  describe_line (trace, send, FALSE, out);
}

/* Returns the label of a message without its vector, and without a value that equals its name. */
char *
quo_message_name (QuoTrace *trace, guint32 send)
{
  static const char *const vector[] = { "{[]} {", "{", "{[]}", "", NULL };
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (trace, send, &event);

  Message message = message_of (trace, &event);

  message.is_one_line = TRUE;
  message.omitted = vector;
  if (event.what == QUO_MESSAGE_REQUEST)
    quo_describe_message (trace, &event, head);
  else
    describe_message (&message, head, detail);
  if (detail->len > 0 && !g_string_equal (head, detail))
    g_string_append_printf (head, head->len > 0 ? " (%s)" : "%s", detail->str);
  return g_strdup (head->str);
}

/* Returns the name by which every sentence calls a message: its vector, if it has no other label. */
char *
quo_message_name_in_prose (QuoTrace *trace, guint32 send)
{
  g_autofree char *name = quo_message_name (trace, send);
  g_autoptr (GString) text = g_string_new (name);
  QuoEvent event;

  quo_trace_read (trace, send, &event);
  if (text->len == 0)
    quo_describe_arrow (trace, &event, text);
  return g_strdup (text->str);
}

/* Like quo_describe_message_parts(), but without the transaction's number and its values. */
void
quo_message_describe_briefly (QuoTrace *trace, const QuoEvent *send, GString *head, GString *detail)
{
  static const char *const number[]
    = { "(T{transaction}", "(", "} T{transaction}", "}", "(: ", "(", "(, ", "(",
        /* The same with the punctuation of other languages. */
        "(\u00a0: ", "(", "(：", "(", "(，", "(", "(、", "(", "(، ", "(", NULL };
  Message message = message_of (trace, send);

  message.omitted = number;
  describe_message (&message, head, detail);
  for (guint i = 0; i < send->n_values; i++)
    if (g_strv_contains ((const char *[]){ "value", "values", NULL }, message.spec->fields[i].id))
      g_string_truncate (detail, 0);
}

/**
 * quo_describe_message_kind:
 * @send: a send or a delivery
 *
 * Returns: (transfer full): the head of its label
 */
char *
quo_describe_message_kind (QuoTrace *trace, const QuoEvent *send)
{
  g_autoptr (GString) detail = g_string_new (NULL);
  GString *head = g_string_new (NULL);

  quo_describe_message_parts (trace, send, head, detail);
  return g_string_free (head, FALSE);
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
  Message message = message_of (trace, send);

  if (quo_trace_declaration (trace)->has_programs && find_body (&message) != NULL)
    return quo_label_body_is_refusal (find_body (&message));
  for (const QuoLabelCase *each = message.spec->cases; each != NULL && each->when != NULL; each++)
    if (each->is_refusal && quo_label_condition_holds (each->when, &message.fields))
      {
        g_auto (QuoLabelList) rows = { 0 };

        if (each->rows != NULL)
          list_rows (&message, each, NULL, &rows);
        if (each->rows == NULL || rows.n > 0)
          return TRUE;
      }
  return message.spec->is_refusal;
}

/* An operation reads like the request for it, but a transaction lists all its parts. */
void
quo_label_operation (QuoTrace *trace, const QuoEvent *invoke, GString *out)
{
  static const QuoDeclaration plain = { 0 };
  const QuoMessageSpec *spec = quo_declaration_message (&plain, QUO_MESSAGE_REQUEST);
  const gint64 values[]
    = { invoke->what, invoke->values[0], invoke->values[1], invoke->values[2], invoke->values[3] };
  Message request
    = { spec, { trace, invoke, spec->fields, values, G_N_ELEMENTS (values) }, UNLIMITED };
  g_autoptr (GString) detail = g_string_new (NULL);

  if (is_unnamed_transaction (trace, values))
    fill_parts (&request, &unnamed_transaction, out, detail);
  else
    describe_parts (&request, out, detail);
  append_object (invoke->what, detail, out);
}

/**
 * quo_describe_note:
 * @out: where the text of @note is added
 */
void
quo_describe_note (QuoTrace *trace, const QuoEvent *note, GString *out)
{
  const QuoNoteSpec *spec = &quo_trace_declaration (trace)->notes[note->what];

  /* The name depends on the other processes and events, which a label cannot express. */
  if (spec->meaning == QUO_MEANS_LOCAL_EVENT)
    {
      g_autofree char *name = quo_event_name (trace, note->index);

      g_string_append (out, name);
      return;
    }

  QuoLabelValues fields = { trace, note, spec->fields, note->values, note->n_values };
  const QuoLabelCase *found = find_case (spec->cases, &fields);
  const char *label = found != NULL ? found->label : spec->label;

  quo_label_fill (label != NULL ? _ (label) : spec->id, &fields, NULL, UNLIMITED, out);
}

/* Whether the script left the field out. */
static gboolean
is_left_out (QuoTrace *trace, const QuoColumn *field, gint64 value)
{
  return field->type == QUO_TYPE_NAME
         && *quo_names_get (quo_trace_names (trace), (guint32) value) == '\0';
}

/* Writes the id and the fields of a command that has no label. */
static void
describe_plain_command (QuoTrace *trace, const QuoEvent *event, GString *out)
{
  const QuoCommandSpec *spec = &quo_trace_declaration (trace)->commands[event->what];
  g_autoptr (GString) rest = g_string_new (NULL);

  /* "send m1 to B": the object follows the verb, and the other fields are named. */
  g_string_append (out, quo_declared_name (spec->id));
  for (guint i = 0; i < event->n_values; i++)
    {
      const QuoColumn *field = &spec->fields[i];
      gboolean is_object
        = g_str_equal (field->id, "name") || (i == 0 && g_str_equal (field->id, "value"));

      if (is_left_out (trace, field, event->values[i]))
        continue;
      if (is_object)
        g_string_append_c (out, ' ');
      else
        g_string_append_printf (rest, "%s %s ", rest->len > 0 ? "," : "",
                                quo_declared_name (field->id));
      quo_describe_value (trace, field, event->values[i], is_object ? out : rest);
    }
  g_string_append (out, rest->str);
}

void
quo_label_command (QuoTrace *trace, const QuoEvent *command, GString *out)
{
  const QuoCommandSpec *spec = &quo_trace_declaration (trace)->commands[command->what];
  QuoLabelValues fields = { trace, command, spec->fields, command->values, command->n_values };
  const QuoLabelCase *found = find_case (spec->cases, &fields);
  const char *label = found != NULL ? found->label : spec->label;

  if (label != NULL)
    quo_label_fill (_ (label), &fields, NULL, UNLIMITED, out);
  else
    describe_plain_command (trace, command, out);
}

/* A drift of 1 % or more is not given in ppm. */
void
quo_label_skew (const QuoEvent *event, GString *out)
{
  g_autofree char *jump = quo_time_format_short (event->values[0], 4);
  double ppm = (double) event->values[1] / 1000;
  g_autofree char *drift = ABS (ppm) >= PPM_PER_PERCENT
                             ? g_strdup_printf ("%+g %%", ppm / PPM_PER_PERCENT)
                             : g_strdup_printf ("%+g ppm", ppm);

  if (event->values[0] == 0 && ppm != 0)
    {
      /* Translators: %s is a rate, such as “+20 ppm”. */
      g_string_append_printf (out, _ ("clock drifts by %s"), drift);
      return;
    }
  /* Translators: a sign and a duration, as in “clock jumps by +40 ms”. */
  g_string_append_printf (out, _ ("clock jumps by %s%s"), event->values[0] < 0 ? "" : "+", jump);
  if (ppm != 0)
    /* Translators: follows “clock jumps by +40 ms”. */
    g_string_append_printf (out, _ (" and drifts by %s"), drift);
}
