/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Matches events and operations against a query. */

#include "find/find-private.h"

#include "base/gettext.h"
#include "base/language.h"
#include "find/names.h"
#include "trace/text/describe.h"

#include <string.h>

/* Searches without regard to case. @words is folded; if it is ASCII, nothing is
 * copied. */
static gboolean
has_text (const char *text,
          const char *words)
{
  gsize length = strlen (words);

  for (const char *p = words; *p != 0; p++)
    if ((guchar) *p >= 0x80)
      {
        g_autofree char *folded = g_utf8_casefold (text, -1);

        return strstr (folded, words) != NULL;
      }
  for (; *text != 0; text++)
    if (g_ascii_strncasecmp (text, words, length) == 0)
      return TRUE;

  return length == 0;
}

static gboolean
compares (const QuoFindTerm *term,
          double             value,
          double             wanted)
{
  switch (term->order)
    {
    case QUO_FIND_ABOVE:
      return value > wanted;
    case QUO_FIND_BELOW:
      return value < wanted;
    case QUO_FIND_AT_LEAST:
      return value >= wanted;
    case QUO_FIND_AT_MOST:
      return value <= wanted;
    case QUO_FIND_IS:
    default:
      return value == wanted;
    }
}

/* Matches the whole @text. A term with < or > compares it as a number. */
gboolean
quo_find_fits_text (const QuoFindTerm *term,
                    const char        *text)
{
  g_autofree char *folded = NULL;
  char *rest;
  double number;

  if (term->order != QUO_FIND_IS)
    {
      number = g_ascii_strtod (text, &rest);
      return term->has_number && rest != text && *rest == 0
             && compares (term, number, term->number);
    }
  folded = g_utf8_casefold (text, -1);

  return g_pattern_spec_match_string (term->pattern, folded);
}

static gboolean
fits_value (const QuoFind     *self,
            const QuoFindTerm *term,
            const QuoColumn   *column,
            gint64             value)
{
  char buffer[32];

  switch (column->type)
    {
    case QUO_TYPE_BOOL:
      return quo_find_fits_text (term, value != 0 ? "yes" : "no")
             || quo_find_fits_text (term, value != 0 ? "true" : "false");
    case QUO_TYPE_ENUM:
      for (gint64 i = 0; column->values[i] != NULL; i++)
        if (i == value)
          return quo_find_fits_text (term, column->values[i]);
      return FALSE;
    case QUO_TYPE_NODE:
      return quo_find_fits_text (term, value < 0 ? "none"
                                       : quo_trace_label (self->trace, (guint) value,
                                                          buffer));
    case QUO_TYPE_TIME:
    case QUO_TYPE_DURATION:
      if (value == QUO_TIME_NEVER)
        return quo_find_fits_text (term, "never");
      return term->has_time && compares (term, (double) value, (double) term->time);
    case QUO_TYPE_NAME:
      return quo_find_fits_text (term, value < 0 ? "" : quo_names_get (
                                         quo_trace_names (self->trace), (guint32) value));
    case QUO_TYPE_INT:
    case QUO_TYPE_NONE:
    default:
      return term->has_number && compares (term, (double) value, term->number);
    }
}

static gboolean
fits_columns (const QuoFind     *self,
              const QuoFindTerm *term,
              const QuoColumn   *columns,
              const gint64      *values,
              guint              n)
{
  for (guint i = 0; i < n; i++)
    if (strcmp (columns[i].id, term->name) == 0
        && fits_value (self, term, &columns[i], values[i]))
      return TRUE;

  return FALSE;
}

/* Matches the values that the event gave to the fields of its node. */
static gboolean
fits_changes (const QuoFind     *self,
              const QuoFindTerm *term,
              guint32            event)
{
  const QuoDeclaration *d = quo_trace_declaration (self->trace);
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    {
      const QuoFieldSpec *field = &d->fields[change.field];

      if (change.kind == QUO_CHANGE_SET && strcmp (field->id, term->name) == 0
          && fits_value (self, term, &field->columns[0], change.value))
        return TRUE;
      if (change.kind != QUO_CHANGE_ROW)
        continue;
      if (field->key.id != NULL
          && fits_columns (self, term, &field->key, &change.key, 1))
        return TRUE;
      if (fits_columns (self, term, field->columns, change.columns,
                        quo_columns_count (field->columns, QUO_MAX_COLUMNS)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
fits_message (const QuoFind     *self,
              const QuoFindTerm *term,
              const QuoEvent    *event)
{
  const QuoMessageSpec *spec;
  QuoEvent send;

  /* A loss has no fields, so the message that was sent is matched. */
  if (event->kind == QUO_EVENT_LOSE)
    {
      quo_trace_read (self->trace, event->cause, &send);
      event = &send;
    }
  spec = quo_declaration_message (quo_trace_declaration (self->trace), event->what);

  if (fits_columns (self, term, spec->fields, event->values, event->n_values))
    return TRUE;

  g_autofree gint64 *rows = quo_event_rows (event);

  for (guint i = 0; i < event->n_rows; i++)
    if (fits_columns (self, term, spec->row, rows + i * event->row_width,
                      event->row_width))
      return TRUE;

  return FALSE;
}

/* "value:" also matches an operation by its result. */
static gboolean
fits_result (const QuoFind     *self,
             const QuoFindTerm *term,
             const QuoEvent    *call)
{
  QuoEvent end;

  if (call->kind != QUO_EVENT_INVOKE || call->peer == QUO_NO_EVENT
      || strcmp (term->name, "value") != 0)
    return FALSE;
  quo_trace_read (self->trace, call->peer, &end);

  return quo_find_fits_text (term, quo_names_get (quo_trace_names (self->trace),
                                                  (guint32) end.values[1]));
}

/* Matches a call by its key, value and expected value, and an answer by its value. */
static gboolean
fits_operation (const QuoFind     *self,
                const QuoFindTerm *term,
                const QuoEvent    *event)
{
  static const QuoColumn asked[] = {
    { "serial", QUO_TYPE_INT, NULL }, { "key", QUO_TYPE_NAME, NULL },
    { "value", QUO_TYPE_NAME, NULL }, { "expected", QUO_TYPE_NAME, NULL },
  };
  static const QuoColumn answered[] = {
    { "serial", QUO_TYPE_INT, NULL }, { "value", QUO_TYPE_NAME, NULL },
  };
  gboolean is_answer = event->kind == QUO_EVENT_RETURN;

  if (is_answer && strcmp (term->name, "status") == 0)
    return quo_find_fits_text (term, quo_status_names[event->what]);

  return fits_columns (self, term, is_answer ? answered : asked, event->values,
                       is_answer ? 2 : event->kind == QUO_EVENT_INVOKE ? 4 : 3)
         || fits_result (self, term, event);
}

static gboolean
fits_field (const QuoFind     *self,
            const QuoFindTerm *term,
            const QuoEvent    *event)
{
  const QuoDeclaration *d = quo_trace_declaration (self->trace);

  switch (event->kind)
    {
    case QUO_EVENT_SEND:
    case QUO_EVENT_DELIVER:
    case QUO_EVENT_LOSE:
      if (fits_message (self, term, event))
        return TRUE;
      break;
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_RETURN:
    case QUO_EVENT_FALLBACK:
      if (fits_operation (self, term, event))
        return TRUE;
      break;
    case QUO_EVENT_NOTE:
      if (fits_columns (self, term, d->notes[event->what].fields, event->values,
                        event->n_values))
        return TRUE;
      break;
    case QUO_EVENT_COMMAND:
      if (fits_columns (self, term, d->commands[event->what].fields, event->values,
                        event->n_values))
        return TRUE;
      break;
    default:
      break;
    }

  return fits_changes (self, term, event->index);
}

static gboolean
is_message (const QuoEvent *event)
{
  return event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER
         || event->kind == QUO_EVENT_LOSE;
}

static gboolean
is_meant (const QuoFind     *self,
          const QuoFindTerm *term,
          guint              who)
{
  return who < quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace)
         && term->is_meant[who];
}

static gboolean
is_lost (const QuoFind  *self,
         const QuoEvent *event)
{
  return event->kind == QUO_EVENT_LOSE
         || (event->kind == QUO_EVENT_SEND && event->peer != QUO_NO_EVENT
             && quo_trace_kind (self->trace, event->peer) == QUO_EVENT_LOSE);
}

/* Matches the text that a list of events shows: "A: RequestVote (term 3) to B". */
static gboolean
shows (const QuoFind     *self,
       const QuoFindTerm *term,
       const QuoEvent    *event)
{
  g_autoptr (GString) text = g_string_new (NULL);
  char buffer[32];

  if (event->node != G_MAXUINT)
    g_string_append_printf (text, "%s: ",
                            quo_trace_label (self->trace, event->node, buffer));
  quo_describe_event (self->trace, event, text);

  return has_text (text->str, term->value);
}

/* English words match in every language, because scenarios store filters. */
static gboolean
says (const QuoFind     *self,
      const QuoFindTerm *term,
      const QuoEvent    *event)
{
  if (shows (self, term, event))
    return TRUE;

  const char *language = g_get_language_names ()[0];

  if (language[0] == 'C' || g_str_has_prefix (language, "en") || quo_language_is_english ())
    return FALSE;

  QUO_LANGUAGE_SCOPE (TRUE);

  return shows (self, term, event);
}

static gboolean
fits (const QuoFind     *self,
      const QuoFindTerm *term,
      const QuoEvent    *event)
{
  const char *name;

  switch (term->what)
    {
    case QUO_FIND_KIND:
      name = quo_event_declared_id (self->trace, event);
      if (self->is_exact && term->kind != NULL)
        return g_str_equal (term->kind, quo_event_kind_id (event->kind))
               || g_strcmp0 (term->kind, name) == 0;
      return quo_find_fits_text (term, quo_event_kind_id (event->kind))
             || (name != NULL && quo_find_fits_text (term, name));
    case QUO_FIND_ARROW:
      return quo_event_has_printed_name (self->trace, event->index, term->pattern);
    case QUO_FIND_FROM:
      return is_message (event)
             && is_meant (self, term, event->kind == QUO_EVENT_SEND ? event->node
                                                                    : event->to);
    case QUO_FIND_TO:
      return is_message (event)
             && is_meant (self, term, event->kind == QUO_EVENT_SEND ? event->to
                                                                    : event->node);
    case QUO_FIND_AT:
      return is_meant (self, term, event->node);
    case QUO_FIND_CLIENT:
      return is_meant (self, term, event->node)
             || (is_message (event) && is_meant (self, term, event->to));
    case QUO_FIND_TIME:
      return compares (term, (double) event->time, (double) term->time);
    case QUO_FIND_LOST:
      return is_lost (self, event);
    case QUO_FIND_FIELD:
      return fits_field (self, term, event);
    case QUO_FIND_TEXT:
    default:
      return says (self, term, event);
    }
}

/**
 * quo_find_matches:
 * @self: what is looked for
 * @event: an event of its trace
 *
 * Returns: whether all words fit this event alone
 */
gboolean
quo_find_matches (QuoFind *self,
                  guint32  event)
{
  QuoEvent what;

  g_return_val_if_fail (self != NULL && self->trace != NULL, FALSE);
  g_return_val_if_fail (event < quo_trace_length (self->trace), FALSE);

  quo_trace_read (self->trace, event, &what);
  for (guint i = 0; i < self->terms->len; i++)
    {
      const QuoFindTerm *term = &g_array_index (self->terms, QuoFindTerm, i);

      if (fits (self, term, &what) == term->is_not)
        return FALSE;
    }

  return TRUE;
}

/**
 * quo_find_matches_whole:
 * @self: what is looked for
 * @event: an event of its trace
 *
 * Returns: whether it fits, or the event that ends it: a message is found by its arrival
 *   as well, and an operation by its answer
 */
gboolean
quo_find_matches_whole (QuoFind *self,
                        guint32  event)
{
  guint32 peer;

  if (quo_find_matches (self, event))
    return TRUE;
  peer = quo_trace_peer (self->trace, event);

  return peer != QUO_NO_EVENT && peer > event && peer < quo_trace_length (self->trace)
         && quo_find_matches (self, peer);
}

/**
 * quo_find_is_stop:
 * @self: what is looked for
 * @event: an event of its trace
 *
 * Returns: whether a person who goes from match to match should stop here: a message that
 *   fits is one match, not two
 */
gboolean
quo_find_is_stop (QuoFind *self,
                  guint32  event)
{
  QuoEventKind kind;

  if (!quo_find_matches (self, event))
    return FALSE;
  kind = quo_trace_kind (self->trace, event);

  return (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE)
         || !quo_find_matches (self, quo_trace_cause (self->trace, event));
}

static gboolean
fits_named (const QuoFind     *self,
            const QuoFindTerm *term,
            QuoValue           value)
{
  g_autoptr (GString) text = g_string_new (NULL);

  quo_history_describe_value (self->history, value, text);

  return quo_find_fits_text (term, text->str);
}

/* A transaction matches if any of its parts does. */
static gboolean
fits_recorded_field (const QuoFind     *self,
                     const QuoFindTerm *term,
                     guint32            i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const QuoParts *parts = quo_history_parts (self->history);
  gboolean is_key = strcmp (term->name, "key") == 0;

  if (strcmp (term->name, "expected") == 0)
    return fits_named (self, term, o->expected[i]);
  for (guint32 part = o->first_part[i];
       o->kind[i] == QUO_OPERATION_TRANSACTION
       && part < o->first_part[i] + o->n_parts[i]; part++)
    if (is_key ? fits_named (self, term, parts->key[part])
        : fits_named (self, term, parts->argument[part])
          || fits_named (self, term, parts->result[part]))
      return TRUE;
  if (is_key)
    return fits_named (self, term, o->key[i]);

  return fits_named (self, term, o->argument[i]) || fits_named (self, term, o->result[i]);
}

static gboolean
fits_recorded (const QuoFind     *self,
               const QuoFindTerm *term,
               guint32            i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  g_autofree char *text = NULL;

  switch (term->what)
    {
    case QUO_FIND_KIND:
      return quo_find_fits_text (term, quo_operation_ids[o->kind[i]]);
    case QUO_FIND_FROM:
    case QUO_FIND_TO:
    case QUO_FIND_AT:
    case QUO_FIND_CLIENT:
      return term->is_meant[o->process[i]];
    case QUO_FIND_TIME:
      return compares (term, (double) o->called_at[i], (double) term->time);
    case QUO_FIND_LOST:
      return o->end[i] == QUO_RANK_NEVER;
    case QUO_FIND_FIELD:
      return fits_recorded_field (self, term, i);
    case QUO_FIND_TEXT:
    default:
      text = quo_history_operation_text (self->history, i);
      return has_text (text, term->value);
    }
}

/**
 * quo_find_matches_operation:
 * @self: made for a history
 * @operation: one of its operations
 *
 * Returns: whether all words fit it
 */
gboolean
quo_find_matches_operation (QuoFind *self,
                            guint32  operation)
{
  g_return_val_if_fail (self != NULL, FALSE);

  /* A query over a trace matches events, and an initial update has none. */
  if (self->history == NULL)
    return FALSE;

  for (guint i = 0; i < self->terms->len; i++)
    {
      const QuoFindTerm *term = &g_array_index (self->terms, QuoFindTerm, i);

      if (fits_recorded (self, term, operation) == term->is_not)
        return FALSE;
    }

  return TRUE;
}
