/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Collects events, and pairs each invocation with its "ok", "fail" or "info". */

#include "history/formats/events.h"

#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

/* Besides the ids and aliases of the operations. */
static const struct
{
  const char *id;
  guint8 kind;
} verbs[] = {
  { "drain", QUO_VERB_DRAIN },  { "transfer", QUO_VERB_TRANSFER },
  { "send", QUO_VERB_KAFKA },   { "poll", QUO_VERB_KAFKA },
  { "assign", QUO_VERB_KAFKA }, { "subscribe", QUO_VERB_KAFKA },
  { "crash", QUO_VERB_KAFKA },  { "debug-topic-partitions", QUO_VERB_KAFKA },
};

/* Reports that the file is malformed at @place. Returns FALSE. */
gboolean
quo_events_fail (const QuoEventFile *file, QuoJsonPlace place, const char *format, ...)
{
  g_autofree char *message = NULL;
  g_autofree char *visible = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  visible = quo_visible_text (message);
  g_set_error (file->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM, "%s:%u:%u: %s", file->name,
               place.line, place.column, visible);

  return FALSE;
}

/* Records an assumption for the history. */
void
quo_events_note (QuoEventFile *file, const char *id, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  quo_assumptions_add (&file->notes, id, text);
}

/* Returns a QuoEventType, or -1. */
int
quo_event_type_named (const char *word, gsize length)
{
  static const char *const types[] = { "invoke", "ok", "fail", "info" };

  for (int i = 0; i < (int) G_N_ELEMENTS (types); i++)
    if (length > 0 && types[i][0] == word[0] && strlen (types[i]) == length
        && memcmp (types[i], word, length) == 0)
      return i;

  return -1;
}

static gboolean
is_word (const char *name, const char *word)
{
  return name != NULL && name[0] == word[0] && strcmp (name, word) == 0;
}

guint8
quo_event_kind_named (const char *word)
{
  for (guint kind = 0; kind < QUO_N_OPERATION_KINDS; kind++)
    if (is_word (quo_operation_ids[kind], word)
        || is_word (quo_operation_specs[kind].aliases[0], word)
        || is_word (quo_operation_specs[kind].aliases[1], word))
      return (guint8) kind;
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (is_word (verbs[i].id, word))
      return verbs[i].kind;

  return QUO_VERB_UNKNOWN;
}

/* Like quo_event_kind_named(). A file has few names, so they are remembered. */
guint8
quo_events_kind_of (QuoEventFile *file, QuoTerm name)
{
  guint slot = name % G_N_ELEMENTS (file->recent);

  if (file->recent[slot].name != name || name == QUO_TERM_ABSENT)
    {
      file->recent[slot].name = name;
      file->recent[slot].kind = quo_event_kind_named (quo_term_word (&file->terms, name));
    }

  return file->recent[slot].kind;
}

static char *
describe_unknown (const char *word)
{
  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  g_autofree char *list = NULL;
  const char *near;

  for (guint kind = 0; kind < QUO_N_OPERATION_KINDS; kind++)
    {
      const QuoOperationSpec *spec = &quo_operation_specs[kind];

      g_ptr_array_add (known, (char *) quo_operation_ids[kind]);
      for (guint i = 0; i < G_N_ELEMENTS (spec->aliases) && spec->aliases[i] != NULL; i++)
        g_ptr_array_add (known, (char *) spec->aliases[i]);
    }
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    g_ptr_array_add (known, (char *) verbs[i].id);
  g_ptr_array_add (known, NULL);
  near = quo_nearest_name (word, (const char **) known->pdata);
  if (near != NULL)
    return g_strdup_printf (_ ("unknown operation “%s”; did you mean “%s”?"), word, near);
  list = g_strjoinv (", ", (char **) known->pdata);

  return g_strdup_printf (_ ("unknown operation “%s”; expected one of: %s"), word, list);
}

/* Reports an unknown operation. Returns FALSE. */
gboolean
quo_events_refuse_name (QuoEventFile *file, QuoJsonPlace place, QuoTerm name)
{
  g_autofree char *message = describe_unknown (quo_term_word (&file->terms, name));

  /* Translators: %s is as in “unknown operation “x”; expected one of: read, write”. */
  return quo_events_fail (file, place, _ ("%s (to map other names, use --operation-names)"),
                          message);
}

/* Returns a table from the names in a file to known ones, or NULL if @text is malformed. */
GHashTable *
quo_operation_names_parse (const char *text, GError **error)
{
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_auto (GStrv) entries = g_strsplit (text, ",", -1);
  g_autofree char *message = NULL;

  for (guint i = 0; entries[i] != NULL && message == NULL; i++)
    {
      g_auto (GStrv) sides = g_strsplit (entries[i], "=", -1);
      gboolean is_pair = g_strv_length (sides) == 2;
      const char *from = is_pair ? g_strstrip (sides[0]) : "";
      const char *to = is_pair ? g_strstrip (sides[1]) : "";

      from += from[0] == ':';
      to += to[0] == ':';
      if (from[0] == '\0' || to[0] == '\0')
        message = g_strdup_printf (_ ("expected NAME=OPERATION, such as “store=write”, not “%s”"),
                                   entries[i]);
      else if (quo_event_kind_named (to) == QUO_VERB_UNKNOWN)
        message = describe_unknown (to);
      else if (!g_hash_table_insert (names, g_strdup (from), g_strdup (to)))
        message = g_strdup_printf (_ ("“%s” is mapped twice"), from);
    }
  if (message == NULL)
    return g_steal_pointer (&names);
  g_set_error_literal (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM, message);

  return NULL;
}

/**
 * quo_operation_names_check:
 * @text: for #QuoReadingOptions.operation_names
 * @error: says what is wrong with it
 *
 * Returns: whether @text is valid
 */
gboolean
quo_operation_names_check (const char *text, GError **error)
{
  g_autoptr (GHashTable) names = quo_operation_names_parse (text, error);

  return names != NULL;
}

static QuoTerm
map_name (QuoEventFile *file, QuoTerm name)
{
  const char *mapped = g_hash_table_lookup (file->names, quo_term_word (&file->terms, name));

  return mapped != NULL ? quo_terms_add_word (&file->terms, mapped) : name;
}

/* A read or a write may be a transaction too, and the parts may follow an independent key. */
static void
map_parts (QuoEventFile *file, guint8 kind, QuoTerm parts)
{
  QuoTerms *terms = &file->terms;
  gboolean has_parts = kind == QUO_OPERATION_TRANSACTION || kind == QUO_VERB_KAFKA;

  if (quo_term_is_pair (terms, parts) && !quo_term_is_list (terms, quo_term_nth (terms, parts, 0)))
    parts = quo_term_nth (terms, parts, 1);
  for (guint i = 0; i < quo_term_length (terms, parts); i++)
    {
      QuoTerm part = quo_term_nth (terms, parts, i);
      guint n = quo_term_is_list (terms, part) ? quo_term_length (terms, part) : 0;

      if (has_parts ? n > 0 : n == 3 && kind <= QUO_OPERATION_WRITE)
        quo_term_set_nth (terms, part, 0, map_name (file, quo_term_nth (terms, part, 0)));
    }
}

/* Adds a scanned event. Elle's files need not say that an operation is a transaction. */
gboolean
quo_events_add (QuoEventFile *file, QuoFileEvent *event, QuoJsonPlace f_place)
{
  QuoTerms *terms = &file->terms;
  gboolean has_parts = event->f == QUO_TERM_ABSENT && quo_term_is_list (terms, event->value)
                       && (quo_term_length (terms, event->value) == 0
                           || quo_term_is_list (terms, quo_term_nth (terms, event->value, 0)));
  gboolean is_mapped = file->names != NULL && event->type != QUO_EVENT_NEMESIS;

  if (is_mapped)
    event->f = map_name (file, event->f);
  event->partner = QUO_NO_EVENT_INDEX;
  event->kind = has_parts ? QUO_OPERATION_TRANSACTION : quo_events_kind_of (file, event->f);
  if (event->kind == QUO_VERB_UNKNOWN && event->type == QUO_EVENT_INVOKE
      && event->f != QUO_TERM_ABSENT)
    return quo_events_refuse_name (file, f_place, event->f);
  if (is_mapped)
    map_parts (file, event->kind, event->value);
  file->kinds |= 1U << event->kind;
  file->has_times |= event->has_time;
  file->has_collections |= event->value >= QUO_TERM_COLLECTION && event->key == QUO_TERM_ABSENT;
  g_array_append_val (file->events, *event);

  return TRUE;
}

/* Elle derives no real-time order from such a history, because no operation has a start. */
static void
add_invocations (QuoEventFile *file)
{
  g_autoptr (GArray) completions = file->events;

  file->events = g_array_sized_new (FALSE, FALSE, sizeof (QuoFileEvent), 2 * completions->len);
  for (guint i = 0; i < completions->len; i++)
    {
      QuoFileEvent event = g_array_index (completions, QuoFileEvent, i);

      if (quo_term_is_nil (event.process))
        {
          g_autofree char *label = g_strdup_printf ("#%u", i);

          event.process = quo_terms_add_word (&file->terms, label);
        }
      if (event.type != QUO_EVENT_NEMESIS)
        {
          g_array_append_val (file->events, event);
          quo_event_at (file, file->events->len - 1)->type = QUO_EVENT_INVOKE;
        }
      g_array_append_val (file->events, event);
    }
  file->is_untimed = TRUE;
  /* Assumption "no-invocations": The history has no invocations, so operations of different
   * processes are not ordered in real time. */
  quo_events_note (file, "no-invocations", "%s",
                   _ ("The history has no invocations, so operations of different processes are "
                      "not ordered in real time."));
}

static gboolean
has_type_below (const QuoEventFile *file, QuoEventType limit)
{
  for (guint32 i = 0; i < file->events->len; i++)
    if (quo_event_at (file, i)->type < limit)
      return TRUE;

  return FALSE;
}

/* @open: process to the position of its pending invocation + 1 */
static gboolean
pair_event (QuoEventFile *file, GHashTable *open, guint32 position)
{
  QuoFileEvent *event = quo_event_at (file, position);
  gpointer process = GUINT_TO_POINTER (event->process);
  guint begun = GPOINTER_TO_UINT (g_hash_table_lookup (open, process));
  QuoFileEvent *invocation = begun > 0 ? quo_event_at (file, begun - 1) : NULL;

  if (event->type == QUO_EVENT_INVOKE)
    {
      if (event->kind == QUO_VERB_UNKNOWN)
        return event->f != QUO_TERM_ABSENT
                 ? quo_events_refuse_name (file, event->place, event->f)
                 : quo_events_fail (file, event->place,
                                    _ ("expected an event with “type” and “f”"));
      if (invocation != NULL && event->process == QUO_TERM_ABSENT)
        return quo_events_fail (file, event->place, _ ("concurrent operations require “process”"));
      if (invocation != NULL)
        return quo_events_fail (
          file, event->place,
          _ ("process %s invokes an operation before its previous operation has completed"),
          quo_term_text (&file->terms, event->process));
      g_hash_table_insert (open, process, GUINT_TO_POINTER (position + 1));
      return TRUE;
    }
  if (invocation == NULL && event->process == QUO_TERM_ABSENT)
    return quo_events_fail (file, event->place, _ ("this completion has no invocation"));
  if (invocation == NULL)
    return quo_events_fail (file, event->place,
                            _ ("process %s completes an operation that it never invoked"),
                            quo_term_text (&file->terms, event->process));
  invocation->partner = position;
  event->partner = begun - 1;
  g_hash_table_insert (open, process, NULL);

  return TRUE;
}

gboolean
quo_events_pair (QuoEventFile *file)
{
  g_autoptr (GHashTable) open = g_hash_table_new (NULL, NULL);

  if (file->events->len == 0)
    {
      if (file->header == NULL)
        g_set_error (file->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_EMPTY, "%s:1:1: %s",
                     file->name, _ ("the history contains no operations"));
      return file->header != NULL;
    }
  if (!has_type_below (file, QUO_EVENT_OK) && has_type_below (file, QUO_EVENT_NEMESIS))
    add_invocations (file);
  for (guint32 i = 0; i < file->events->len; i++)
    if (quo_event_at (file, i)->type != QUO_EVENT_NEMESIS && !pair_event (file, open, i))
      return FALSE;

  return TRUE;
}
