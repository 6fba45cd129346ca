/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scans events that are EDN or JSON maps, with or without an enclosing list. */

#include "base/gettext.h"
#include "history/formats/events.h"
#include "history/formats/reader-private.h"
#include "json/print.h"

#include <string.h>

/* More digits could overflow. */
#define N_INTEGER_DIGITS 18

typedef enum
{
  FIELD_PROCESS,
  FIELD_TYPE,
  FIELD_F,
  FIELD_VALUE,
  FIELD_TIME,
  FIELD_INDEX,
  FIELD_KEY,
  FIELD_NODE,
  FIELD_ERROR,
  FIELD_EXCEPTION,
  FIELD_ABANDONED,
  FIELD_UNKNOWN_READS,
  FIELD_FAULT,
  FIELD_ASSUMED,
  FIELD_CALL,
  FIELD_RETURN,
  FIELD_FINAL,
  FIELD_SEEK,
  FIELD_OTHER
} Field;

#define FIELD(name)         \
  {                         \
    name, sizeof (name) - 1 \
  }

static const struct
{
  const char *name;
  gsize length;
} fields[FIELD_OTHER] = {
  FIELD ("process"),   FIELD ("type"),      FIELD ("f"),
  FIELD ("value"),     FIELD ("time"),      FIELD ("index"),
  FIELD ("key"),       FIELD ("node"),      FIELD ("error"),
  FIELD ("exception"), FIELD ("abandoned"), FIELD ("unknown-reads"),
  FIELD ("fault"),     FIELD ("assumed"),   FIELD ("call"),
  FIELD ("return"),    FIELD ("final?"),    FIELD ("seek-to-beginning?"),
};

typedef struct
{
  QuoEventFile *file;
  QuoScanner *scanner;
  QuoTerm nemesis;
  gboolean is_first;

  /* Of the current map. */
  QuoFileEvent event;
  QuoTerm terms[FIELD_OTHER];
  QuoJsonPlace f_place;
  int type; /* or -1 */
} Parser;

static Field
field_named (const QuoToken *key)
{
  for (Field field = 0; field < FIELD_OTHER; field++)
    if (fields[field].length == key->length
        && quo_text_starts_with (key->text, fields[field].name, key->length))
      return field;

  return FIELD_OTHER;
}

static gboolean
parse_integer (const QuoToken *token, gint64 *ret_number)
{
  g_autofree char *spelling = NULL;
  g_autoptr (QuoJson) json = NULL;
  gint64 number = 0;
  gsize i = 0;

  /* JSON writers often quote 64-bit integers. */
  if (token->length == 0)
    return FALSE;
  for (; i < MIN (token->length, N_INTEGER_DIGITS) && g_ascii_isdigit (token->text[i]); i++)
    number = number * 10 + (token->text[i] - '0');
  if (i == token->length)
    {
      *ret_number = number;
      return TRUE;
    }
  if (token->kind != QUO_TERM_IS_NUMBER && i < N_INTEGER_DIGITS)
    return FALSE;
  spelling = g_strndup (token->text, token->length);
  json = quo_json_new_number (spelling);

  return quo_json_int (json, ret_number);
}

/* Reads a field whose atom need not be stored. */
static void
read_scalar (Parser *self, Field field)
{
  QuoToken token;
  gint64 number;

  if (!quo_scanner_read_token (self->scanner, &token))
    return;
  if (field == FIELD_TIME)
    self->event.has_time = parse_integer (&token, &self->event.time) != FALSE;
  else if (field == FIELD_INDEX && parse_integer (&token, &number) && number >= 0
           && number < QUO_NO_EVENT_INDEX)
    self->event.index = (guint32) number;
  else if (field == FIELD_ERROR || field == FIELD_EXCEPTION)
    self->event.has_error |= token.kind != QUO_TERM_IS_NIL;
  else if (field == FIELD_TYPE)
    {
      gsize colon = token.length > 0 && token.text[0] == ':';

      self->type = quo_event_type_named (token.text + colon, token.length - colon);
      if (self->type < 0)
        self->terms[FIELD_TYPE]
          = quo_terms_add_atom (&self->file->terms, QUO_TERM_IS_STRING, token.text, token.length);
    }
}

static void
read_value (Parser *self, Field field, char next)
{
  gboolean is_error = field == FIELD_ERROR || field == FIELD_EXCEPTION;

  if (field == FIELD_F)
    self->f_place = quo_scanner_place (self->scanner);
  if (field != FIELD_TIME && field != FIELD_INDEX && field != FIELD_TYPE && !is_error)
    self->terms[field] = quo_scanner_read (self->scanner);
  else if (!quo_scanner_is_collection (next))
    read_scalar (self, field);
  else if (quo_scanner_skip (self->scanner))
    self->event.has_error |= is_error != FALSE;
}

/* Returns FALSE at the end of the map, or after an error. */
static gboolean
read_key (QuoScanner *scanner, QuoToken *ret_key)
{
  if (quo_scanner_read_keyword (scanner, ret_key))
    return TRUE;
  if (!quo_scanner_has_item (scanner, '}'))
    return FALSE;
  *ret_key = (QuoToken){ .text = "" };

  return quo_scanner_is_collection (quo_scanner_peek (scanner))
           ? quo_scanner_skip (scanner)
           : quo_scanner_read_token (scanner, ret_key);
}

/* @header: (nullable): gets the members that are not fields of an event */
static void
read_member (Parser *self, const QuoToken *key, QuoJson *header)
{
  QuoScanner *scanner = self->scanner;
  g_autofree char *name = NULL;
  QuoJson *value;
  Field field;
  char next;

  field = field_named (key);
  if (field == FIELD_OTHER && header != NULL)
    name = g_strndup (key->text, key->length);

  next = quo_scanner_peek (scanner);
  if (next == '}')
    quo_scanner_fail (scanner, _ ("a key of this map has no value"));
  else if (next == 0)
    return;
  else if (field != FIELD_OTHER)
    read_value (self, field, next);
  else if (header == NULL)
    quo_scanner_skip (scanner);
  else if ((value = quo_scanner_read_json (scanner)) != NULL)
    quo_json_append_member (header, name, quo_json_place (value), value);
}

/* Makes equal names equal terms. */
static QuoTerm
name_of (QuoTerms *terms, QuoTerm term)
{
  g_autoptr (QuoJson) json = NULL;
  g_autoptr (GString) text = NULL;

  if (quo_term_is_nil (term))
    return QUO_TERM_ABSENT;
  if (term < QUO_TERM_COLLECTION)
    return term >= QUO_TERM_SMALL ? term : quo_terms_add_word (terms, quo_term_word (terms, term));
  json = quo_term_to_json (terms, term, NULL);
  text = g_string_new (NULL);
  quo_json_print (text, json);

  return quo_terms_add_word (terms, text->str);
}

static guint8
parse_assumed (QuoTerms *terms, QuoTerm list)
{
  guint bits = 0;

  for (guint i = 0; i < quo_term_length (terms, list); i++)
    for (guint bit = 0; quo_assumed_ids[bit] != NULL; bit++)
      if (g_str_equal (quo_term_text (terms, quo_term_nth (terms, list, i)), quo_assumed_ids[bit]))
        bits |= 1U << bit;

  return (guint8) bits;
}

/* Returns FALSE if the field is not a time. Some recorders spell "never" as the greatest integer. */
static gboolean
read_record_time (Parser *self, Field field, QuoTime *ret_time)
{
  QuoTerm term = self->terms[field];
  const char *text = quo_term_text (&self->file->terms, term);
  QuoToken token
    = { .kind = quo_term_kind (&self->file->terms, term), .text = text, .length = strlen (text) };

  *ret_time = QUO_TIME_NEVER;
  if (!quo_term_is_nil (term) && !parse_integer (&token, ret_time))
    return FALSE;

  return *ret_time == QUO_TIME_NEVER ? field == FIELD_RETURN
                                     : *ret_time >= -QUO_TIME_MAX && *ret_time <= QUO_TIME_MAX;
}

/* An event may have a field "call" of its own. */
static gboolean
is_record (Parser *self)
{
  QuoTime time;

  return self->type < 0 ? self->terms[FIELD_CALL] != QUO_TERM_ABSENT
                        : self->type != QUO_EVENT_INVOKE && self->event.process != self->nemesis
                            && read_record_time (self, FIELD_CALL, &time);
}

static gboolean
add_record (Parser *self)
{
  QuoEventFile *file = self->file;
  QuoFileEvent *event = &self->event;
  gboolean has_type = self->type >= 0 || self->terms[FIELD_TYPE] != QUO_TERM_ABSENT;
  QuoTime called, returned;

  if (!read_record_time (self, FIELD_CALL, &called)
      || !read_record_time (self, FIELD_RETURN, &returned))
    return quo_events_fail (file, event->place,
                            _ ("expected integer times in “call” and “return”, such as "
                               "nanoseconds since the start of the test"));
  /* A misspelt field must not make every operation indeterminate. */
  if (self->terms[FIELD_RETURN] == QUO_TERM_ABSENT && !has_type)
    return quo_events_fail (file, event->place,
                            _ ("this operation has no “return”; use null if it never returned"));
  if (!has_type)
    self->type = returned == QUO_TIME_NEVER ? QUO_EVENT_INFO : QUO_EVENT_OK;
  if (self->type <= QUO_EVENT_INVOKE)
    return quo_events_fail (file, event->place,
                            _ ("the type of an operation with “call” and “return” must be “ok”, "
                               "“fail” or “info”"));
  if (self->type == QUO_EVENT_OK && returned == QUO_TIME_NEVER)
    return quo_events_fail (file, event->place,
                            _ ("a successful operation requires the time of its “return”"));
  event->type = (guint8) self->type;

  return quo_events_add_record (file, event, called, returned, self->f_place);
}

static gboolean
is_true (Parser *self, Field field)
{
  return !quo_term_is_nil (self->terms[field])
         && !g_str_equal (quo_term_text (&self->file->terms, self->terms[field]), "false");
}

static gboolean
add_event (Parser *self)
{
  QuoEventFile *file = self->file;
  QuoFileEvent *event = &self->event;

  event->process = name_of (&file->terms, self->terms[FIELD_PROCESS]);
  event->node = name_of (&file->terms, self->terms[FIELD_NODE]);
  event->f = self->terms[FIELD_F];
  event->key = self->terms[FIELD_KEY];
  event->value = self->terms[FIELD_VALUE];
  event->is_final = is_true (self, FIELD_FINAL) || is_true (self, FIELD_SEEK);
  event->extension
    = self->terms[self->type == QUO_EVENT_INVOKE ? FIELD_ABANDONED : FIELD_UNKNOWN_READS];
  if (file->header != NULL)
    event->assumed = parse_assumed (&file->terms, self->terms[FIELD_ASSUMED]);
  if (file->events->len == 0 && file->header == NULL)
    file->has_records = is_record (self);
  if (file->has_records)
    return add_record (self);
  /* In a file with a header, a client may be named "nemesis". */
  if (event->process == self->nemesis
      && (file->header == NULL || self->terms[FIELD_FAULT] != QUO_TERM_ABSENT))
    self->type = QUO_EVENT_NEMESIS;
  if (self->type < 0 && self->terms[FIELD_TYPE] == QUO_TERM_ABSENT)
    return quo_events_fail (file, event->place,
                            _ ("expected an event with “type”, or an operation with “call” and "
                               "“return”; a file cannot have both"));
  if (self->type < 0)
    return quo_events_fail (file, event->place,
                            _ ("unknown type “%s”: expected “invoke”, “ok”, “fail” or “info”"),
                            quo_term_word (&file->terms, self->terms[FIELD_TYPE]));
  event->type = (guint8) self->type;

  return quo_events_add (file, event, self->f_place);
}

static gboolean
read_event (Parser *self)
{
  QuoScanner *scanner = self->scanner;
  g_autoptr (QuoJson) header = self->is_first ? quo_json_new_object () : NULL;
  char next = quo_scanner_peek (scanner);

  self->event = (QuoFileEvent){ .place = quo_scanner_place (scanner), .index = QUO_NO_EVENT_INDEX };
  if (next != '{')
    return quo_scanner_skip (scanner)
           && quo_events_fail (self->file, self->event.place,
                               _ ("expected an event with “type” and “f”"));

  memset (self->terms, 0, sizeof self->terms);
  self->type = -1;
  self->is_first = FALSE;
  scanner->at++;
  for (QuoToken key; read_key (scanner, &key);)
    read_member (self, &key, header);
  if (scanner->error != NULL)
    return FALSE;
  if (header == NULL || quo_json_get (header, QUO_HISTORY_MARKER) == NULL)
    return add_event (self);

  self->file->header = g_steal_pointer (&header);
  if (!quo_header_check (self->file->name, self->file->header, self->file->error))
    return FALSE;

  return (self->type < 0 && self->terms[FIELD_TYPE] == QUO_TERM_ABSENT) || add_event (self);
}

gboolean
quo_events_scan_maps (QuoEventFile *file, QuoScanner *scanner)
{
  Parser self = { .file = file,
                  .scanner = scanner,
                  .nemesis = quo_terms_add_word (&file->terms, "nemesis"),
                  .is_first = TRUE };

  for (char next; (next = quo_scanner_peek (scanner)) != 0;)
    {
      if (next != '[' && next != '(')
        {
          if (!read_event (&self))
            return FALSE;
          continue;
        }
      scanner->at++;
      while (quo_scanner_has_item (scanner, next == '[' ? ']' : ')'))
        if (!read_event (&self))
          return FALSE;
    }
  if (file->has_records)
    quo_events_order_records (file);

  return scanner->error == NULL;
}
