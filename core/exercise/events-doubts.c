/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Any word can name an event, so a misspelt receipt or a sentence is well formed too. These checks
 * refuse the names that may be meant as something else. */

#include "exercise/events-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "exercise/ask.h"

#include <string.h>

#define WORD_LETTERS_MIN   3 /* a name with fewer, such as “a” or “ev2”, is no word */
#define SENTENCE_WORDS_MIN 2

/* Returns whether @name is that of a message such as “send m1”, or of a process beside one. */
static gboolean
is_taken (const QuoEventsReader *self, const char *name)
{
  gboolean has_send = FALSE;

  for (guint i = 0; i < self->events->n_events; i++)
    {
      const QuoWrittenEvent *written = &self->written[i];

      if (written->is_named)
        continue;
      if (written->message != NULL && g_ascii_strcasecmp (written->message, name) == 0)
        return TRUE;
      has_send |= written->role == QUO_WRITTEN_SEND;
    }
  for (guint i = 0; has_send && i < self->events->n_processes; i++)
    if (g_str_equal (self->events->processes[i].name, name))
      return TRUE;
  return FALSE;
}

static gboolean
has_separator (const QuoEventsReader *self, guint process)
{
  const QuoTypedProcess *line = &self->events->processes[process];

  for (guint i = 1; i < line->n_events; i++)
    if (self->written[line->first + i].is_separated)
      return TRUE;
  return FALSE;
}

/* Whether the whole text has the form “e1 local e2 send m1”. */
static gboolean
has_only_pairs (const QuoEventsReader *self)
{
  const QuoTypedEvents *events = self->events;

  for (guint i = 0; i < events->n_events; i++)
    {
      gboolean begins_pair = quo_typed_events_position (events, i) % 2 == 1;

      if (self->written[i].is_named != begins_pair
          || events->processes[events->events[i].process].n_events % 2 == 1)
        return FALSE;
    }
  return !events->has_given;
}

/* To be called once the lines of the processes are read. */
gboolean
quo_events_check_words (QuoEventsReader *self)
{
  const QuoTypedEvents *events = self->events;
  gboolean are_pairs = has_only_pairs (self);

  for (guint i = 0; i < events->n_events; i++)
    if (self->written[i].is_named && is_taken (self, events->events[i].label))
      return quo_events_fail_at (self, i,
                                 _ ("“%s” would be an event, but it names a message or a process. "
                                    "For a message, write “send m1 to P2” or “receive m1”. For an "
                                    "event, choose another name"),
                                 events->events[i].label);
  for (guint i = 0; i < events->n_events; i++)
    {
      gboolean is_joined
        = quo_typed_events_position (events, i) > 1 && !self->written[i].is_separated;

      if (is_joined && (are_pairs || has_separator (self, events->events[i].process)))
        return quo_events_fail_at (self, i - 1, "%s",
                                   _ ("these words may be one event or two. For two, put a comma "
                                      "between them, as in “e1, send m1”. For one, write either "
                                      "its name or what it does, as in “e1” or “send m1”"));
    }
  return TRUE;
}

static gboolean
is_word (const QuoEventsReader *self, guint event)
{
  guint n_letters = 0;

  if (!self->written[event].is_named)
    return FALSE;
  for (const char *at = self->events->events[event].label; *at != '\0'; at = g_utf8_next_char (at))
    n_letters += g_unichar_isalpha (g_utf8_get_char (at)) ? 1 : 0;
  return n_letters >= WORD_LETTERS_MIN;
}

/* Whether @event is named like “rl”, which differs from the receipt “r1” in one character. */
static gboolean
resembles_short_receipt (const QuoEventsReader *self, guint event)
{
  const char *label = self->events->events[event].label;

  return self->written[event].role == QUO_WRITTEN_PLAIN && g_ascii_tolower (*label) == 'r'
         && label[1] != '\0' && !is_word (self, event);
}

/* A word may be the misspelt receipt of a message that never arrives. */
static gboolean
check_lost_message (QuoEventsReader *self, const QuoTypedMessage *message)
{
  const QuoTypedEvents *events = self->events;
  const char *name = self->written[message->send].message;

  for (guint i = 0; i < events->n_events; i++)
    {
      const QuoTypedEvent *event = &events->events[i];
      gboolean is_addressed = message->to >= 0
                                ? event->process == (guint) message->to
                                : event->process != events->events[message->send].process;
      gboolean fits = name == NULL || g_str_has_suffix (event->label, name);
      gboolean is_misspelt
        = (fits && is_word (self, i))
          || (self->written[message->send].is_short && resembles_short_receipt (self, i));

      if (is_addressed && is_misspelt)
        return quo_events_fail_at (self, i,
                                   _ ("“%s” may receive the message of %s, which no event "
                                      "receives. If it does, write it like “r1” or “receive m1”. "
                                      "Otherwise, give it a short name, such as “a”"),
                                   event->label, events->events[message->send].name);
    }
  return TRUE;
}

/* Returns a bit for each process that sends or receives. */
static guint32
find_communicating (const QuoTypedEvents *events)
{
  guint32 processes = 0;

  quo_each (const QuoTypedMessage, message, events->messages)
    {
      processes |= 1U << events->events[message->send].process;
      if (message->to >= 0)
        processes |= 1U << message->to;
    }
  return processes;
}

static gboolean
refuse_words (QuoEventsReader *self, guint process)
{
  return quo_events_fail_at (self, self->events->processes[process].first, "%s",
                             _ ("these words may be a question or a note. If they are, begin the "
                                "line with “#”. If they are events, give them short names, as in "
                                "“P1: a b c”"));
}

/* Words on a line without messages may be a sentence, unless the other lines have words too. */
static gboolean
check_sentences (QuoEventsReader *self)
{
  const QuoTypedEvents *events = self->events;
  guint32 communicating = find_communicating (events);
  QuoEventCounts n_words = { 0 };
  gboolean has_short_name = FALSE;

  for (guint i = 0; i < events->n_events; i++)
    {
      guint process = events->events[i].process;
      gboolean communicates = (communicating & 1U << process) != 0;
      gboolean is_numbered = strpbrk (events->events[i].label, G_CSET_DIGITS) != NULL;

      if (communicates && is_word (self, i))
        return TRUE;
      has_short_name |= communicates && self->written[i].role == QUO_WRITTEN_PLAIN;
      n_words.at[process] += is_word (self, i) && !is_numbered ? 1 : 0;
    }
  for (guint process = 0; process < events->n_processes; process++)
    if (n_words.at[process] >= (has_short_name ? 1 : SENTENCE_WORDS_MIN))
      return refuse_words (self, process);
  return TRUE;
}

static gboolean
is_in_a_cut (const QuoTypedEvents *events, guint process)
{
  for (guint i = 0; i < events->n_cuts; i++)
    if (events->cuts[i].counts.at[process] > 0)
      return TRUE;
  return FALSE;
}

/* A word after “ask:” may be a misspelt question, unless a message or a cut needs its line. */
static gboolean
check_question (QuoEventsReader *self)
{
  const QuoTypedEvents *events = self->events;
  guint32 communicating = find_communicating (events);

  for (guint i = 0; i < events->n_events; i++)
    {
      guint process = events->events[i].process;
      gboolean is_needed = (communicating & 1U << process) != 0 || is_in_a_cut (events, process);

      if (!is_needed && is_word (self, i)
          && g_ascii_strcasecmp (events->processes[process].name, QUO_ASK_LABEL) == 0)
        return refuse_words (self, process);
    }
  return TRUE;
}

/* To be called once the messages are listed. Given vectors prove that each name is an event. */
gboolean
quo_events_check_meaning (QuoEventsReader *self)
{
  if (self->events->has_given)
    return TRUE;
  quo_each (const QuoTypedMessage, message, self->events->messages)
    if (message->receipt < 0 && !check_lost_message (self, message))
      return FALSE;
  return check_question (self) && check_sentences (self);
}
