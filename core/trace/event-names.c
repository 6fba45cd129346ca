/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/event-names.h"

#include "base/gettext.h"
#include "contract/data-meaning.h"
#include "trace/annotations.h"
#include "trace/notes.h"
#include "trace/scan.h"

#include <string.h>

#define TIME_DIGITS 4

static gboolean
is_in_step (QuoTrace *trace, guint32 event, guint32 step)
{
  return event < quo_trace_length (trace) && quo_trace_step (trace, event) == step;
}

/* Returns the field in which a process counts its events, or -1 if only its clock does. */
static int
find_counter (const QuoDeclaration *declaration)
{
  const QuoDataSemantics *data = quo_semantics_of (declaration)->data;

  return data != NULL && data->event_count != NULL
           ? quo_declaration_find_field (declaration, data->event_count)
           : -1;
}

/* Returns the value that @event gives to a counter, or to its node's own entry of a clock; or 0. */
static gint64
read_count (QuoTrace *trace, guint32 event, int field)
{
  QuoChangeReader reader;
  QuoChange change;
  gint64 count = 0;

  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next_of (&reader, quo_field_bit (field), &change))
    if (change.kind == QUO_CHANGE_SET)
      count = change.value;
    else if (change.kind == QUO_CHANGE_ROW && change.key == quo_trace_node (trace, event))
      count = change.columns[0];
  return count;
}

/**
 * quo_event_number:
 * @event: a step, or one of its messages or notes
 *
 * Returns: the position of @event among those that its process counts, from 1; or 0 if the process
 *   does not count it
 */
gint64
quo_event_number (QuoTrace *trace, guint32 event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int counter = find_counter (declaration);
  int field = counter >= 0 ? counter : quo_declaration_find_use (declaration, QUO_USE_STAMP);
  guint32 step = quo_trace_step (trace, event);
  gint64 number = 0;

  if (field < 0 || quo_trace_node (trace, event) >= quo_trace_n_nodes (trace))
    return 0;
  /* A step can count several events. The latest one up to @event applies, or else the next. */
  for (guint32 i = event + 1; number == 0 && i-- > 0 && is_in_step (trace, i, step);)
    number = read_count (trace, i, field);
  for (guint32 i = event + 1; number == 0 && is_in_step (trace, i, step); i++)
    number = read_count (trace, i, field);
  return number;
}

/**
 * quo_event_given_name:
 * @event: a step, or one of its messages or notes
 *
 * Returns: (nullable): the name that the script gives to this local event
 */
const char *
quo_event_given_name (QuoTrace *trace, guint32 event)
{
  guint32 step = quo_trace_step (trace, event);
  QuoEvent note;

  for (guint32 i = step; is_in_step (trace, i, step); i++)
    {
      if (quo_trace_note (trace, i, NULL) != QUO_MEANS_LOCAL_EVENT)
        continue;
      quo_trace_read (trace, i, &note);

      const QuoColumn *fields = quo_trace_declaration (trace)->notes[note.what].fields;

      for (guint k = 0; k < note.n_values; k++)
        if (g_str_equal (fields[k].id, "name") && note.values[k] != 0)
          return quo_names_get (quo_trace_names (trace), (guint32) note.values[k]);
    }
  return NULL;
}

/* Whether the name of @node is one letter, which no other node has in either case. */
static gboolean
has_own_letter (QuoTrace *trace, guint node)
{
  char own[32], other[32];
  const char *label = quo_trace_label (trace, node, own);

  if (strlen (label) != 1 || !g_ascii_isalpha (label[0]))
    return FALSE;
  for (guint i = 0; i < quo_trace_n_nodes (trace); i++)
    if (i != node && g_ascii_strcasecmp (label, quo_trace_label (trace, i, other)) == 0)
      return FALSE;
  return TRUE;
}

/* Whether the script may have given @name to another event, or to a message or a value. */
static gboolean
is_taken (QuoTrace *trace, const char *name)
{
  return quo_declaration_has_note (quo_trace_declaration (trace), QUO_MEANS_LOCAL_EVENT)
         && quo_names_lookup (quo_trace_names (trace), name) != 0;
}

/**
 * quo_event_name:
 * @event: a step of a participant, or one of its messages or notes
 *
 * An event has its given name, or else that of its process and its number: "b2" at B, and "P1.2" at
 * P1. A colon would make it look like the dot of a write. An event without a number is "B at 20 ms".
 *
 * Returns: (transfer full): the name
 */
char *
quo_event_name (QuoTrace *trace, guint32 event)
{
  const char *given = quo_event_given_name (trace, event);

  if (given != NULL)
    return g_strdup (given);

  char buffer[32];
  guint node = quo_trace_node (trace, event);
  const char *label = quo_trace_label (trace, node, buffer);
  gint64 number = quo_event_number (trace, event);

  if (number == 0)
    {
      g_autofree char *time
        = quo_trace_time_text (trace, quo_trace_time (trace, event), TIME_DIGITS);

      return g_strdup_printf (_ ("%s at %s"), label, time);
    }

  g_autofree char *brief
    = g_strdup_printf ("%c%" G_GINT64_FORMAT, g_ascii_tolower (label[0]), number);

  if (has_own_letter (trace, node) && !is_taken (trace, brief))
    return g_steal_pointer (&brief);
  return g_strdup_printf ("%s.%" G_GINT64_FORMAT, label, number);
}
