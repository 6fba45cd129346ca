/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which events have a place in the rows. */

#include "diagram/shared/axis/fold-private.h"

#include "base/each.h"
#include "contract/meaning.h"
#include "story/figure/reasons.h"
#include "trace/lookup.h"
#include "trace/notes.h"

#include <string.h>

/* A short run that would draw more events repeats itself, and is reduced to its story. */
#define SHORT_EVENTS_MAX 1200

static gboolean
is_arrival (QuoEventKind kind)
{
  return kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE;
}

static void
raise_mark (QuoFold *self,
            guint32  event,
            guint8   mark)
{
  if (event < self->marks->len)
    self->marks->data[event] = MAX (self->marks->data[event], mark);
}

static void
mark_levels (QuoFold *self)
{
  guint32 length = quo_trace_length (self->trace);

  g_byte_array_set_size (self->marks, length);
  for (guint32 i = 0; i < length; i++)
    {
      if (is_arrival (quo_trace_kind (self->trace, i)) && quo_trace_cause (self->trace, i) < i)
        {
          self->marks->data[i] = self->marks->data[quo_trace_cause (self->trace, i)];
          continue;
        }

      QuoLevel level = quo_relevance_level (self->options.relevance, i);

      self->marks->data[i] = level < self->options.lowest ? 0 : level + 1;
    }
}

/* Whether @send is a message that a protocol repeats, and that the story only counts. A loss may
 * be the only sign of a fault. */
static gboolean
is_counted_by_story (QuoFold *self,
                     guint32  send)
{
  const QuoStory *story = self->outline.story;
  QuoEvent event;

  if (quo_relevance_is_first_retry (self->options.relevance, send))
    return FALSE;
  quo_trace_read (self->trace, send, &event);
  if (event.peer != QUO_NO_EVENT && quo_trace_kind (self->trace, event.peer) == QUO_EVENT_LOSE)
    return FALSE;
  return !story->is_narrated && quo_story_lookup (story, send) == NULL &&
         quo_declaration_message (quo_trace_declaration (self->trace), event.what)->routine
           != QUO_ROUTINE_NEVER;
}

/* A short run has the messages of its figure, and none of them is faint. A narrated run also keeps
 * its subject, which the captions may quote. */
static void
adopt_story (QuoFold *self)
{
  const QuoStory *story = self->outline.story;
  guint8 *marks = self->marks->data;
  gboolean has_narration = quo_run_is_narrated (story->run);

  for (guint32 i = 0; i < self->marks->len; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      gboolean is_told = quo_story_lookup (story, i) != NULL;
      gboolean may_be_quoted = has_narration && marks[i] == QUO_LEVEL_SUBJECT + 1;
      QuoNote note;

      if (is_arrival (kind) && quo_trace_cause (self->trace, i) < i)
        marks[i] = marks[quo_trace_cause (self->trace, i)];
      else if ((kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE) && is_told)
        marks[i] = QUO_LEVEL_SUBJECT + 1;
      else if (kind == QUO_EVENT_SEND && !may_be_quoted && is_counted_by_story (self, i))
        marks[i] = 0;
      else if (!is_told && !story->is_narrated &&
               quo_trace_note (self->trace, i, &note) == QUO_MEANS_DURABLE)
        marks[i] = 0;
    }
}

/* Whether @event is the protocol's own work, as opposed to a fault, an action or an operation. */
static gboolean
is_protocol_work (QuoFold *self,
                  guint32  event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  QuoEvent send;

  if (kind != QUO_EVENT_SEND)
    return quo_trace_node (self->trace, event) < quo_trace_n_nodes (self->trace) &&
           (kind == QUO_EVENT_NOTE || kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_SYNC);
  quo_trace_read (self->trace, event, &send);
  return send.what < QUO_MESSAGE_REQUEST;
}

/* Keeps only that work of the protocol which the figure draws too. */
static void
reduce_to_story (QuoFold *self)
{
  guint8 *marks = self->marks->data;

  quo_each (const guint32, event, self->shown)
    {
      guint32 cause = quo_trace_cause (self->trace, *event);

      if (is_arrival (quo_trace_kind (self->trace, *event)) && cause < *event)
        marks[*event] = marks[cause];
      else if (is_protocol_work (self, *event) &&
               quo_story_lookup (self->outline.story, *event) == NULL)
        marks[*event] = 0;
    }
  quo_each (const QuoStoryReason, reason, self->outline.reasons)
    raise_mark (self, reason->note != QUO_NO_EVENT ? reason->note : reason->event,
                QUO_LEVEL_SUBJECT + 1);
}

/* Draws the messages of an open count, and the operations and notes among them. */
static void
open_quiet (QuoFold  *self,
            QuoQuiet *quiet)
{
  quiet->is_open = TRUE;
  for (guint32 i = quiet->first; i < quiet->end; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);

      if (self->marks->data[i] == 0 &&
          (kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE || kind == QUO_EVENT_NOTE))
        self->marks->data[i] = QUO_LEVEL_ROUTINE + 1;
    }
}

/* Of the notes of one kind that a node makes at one instant, the first alone would seem to be all.
 * Gives the next one the mark of @note. */
static void
mark_next_note (QuoFold *self,
                guint32  note)
{
  QuoEvent one, other;

  quo_trace_read (self->trace, note, &one);
  for (guint32 i = note + 1; i < self->marks->len && quo_trace_time (self->trace, i) == one.time &&
                             quo_trace_node (self->trace, i) == one.node; i++)
    {
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (self->trace, i, &other);
      if (other.what != one.what)
        continue;
      raise_mark (self, i, self->marks->data[note]);
      return;
    }
}

/* A message and an operation are drawn with both of their ends, and a timer with its message. */
static void
mark_ends (QuoFold *self)
{
  guint8 *marks = self->marks->data;

  for (guint32 i = 0; i < self->marks->len; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);

      if (is_arrival (kind) && quo_trace_cause (self->trace, i) != QUO_NO_EVENT)
        marks[i] = marks[quo_trace_cause (self->trace, i)];
      else if (kind == QUO_EVENT_INVOKE && !self->options.is_filter &&
               quo_trace_peer (self->trace, i) < self->marks->len)
        {
          guint32 end = quo_trace_peer (self->trace, i);

          marks[i] = marks[end] = MAX (marks[i], marks[end]);
        }
      else if (kind == QUO_EVENT_NOTE && marks[i] > QUO_LEVEL_CONTEXT + 1 &&
               !self->options.is_filter)
        mark_next_note (self, i);
      else if (kind == QUO_EVENT_SEND && marks[i] != 0 && !self->options.is_filter)
        {
          guint32 step = quo_trace_cause (self->trace, i);

          if (step != QUO_NO_EVENT && quo_trace_kind (self->trace, step) == QUO_EVENT_TIMEOUT)
            raise_mark (self, step, QUO_LEVEL_ROUTINE + 1);
        }
    }
}

/* Returns the highest mark of @step and of what it does. */
static guint8
find_step_mark (QuoFold *self,
                guint32  step)
{
  guint8 mark = 0;

  for (guint32 i = step; i < self->marks->len && quo_trace_step (self->trace, i) == step; i++)
    mark = MAX (mark, self->marks->data[i]);
  return mark;
}

static void
mark_changes (QuoFold *self)
{
  const QuoFoldSteps *steps = self->options.steps;
  guint8 least = steps->are_subject && !self->options.is_told ? QUO_LEVEL_SUBJECT + 1 : 0;

  quo_each (const guint32, step, steps->events)
    {
      guint32 delivery = quo_trace_trigger (self->trace, *step);
      guint32 send = delivery != QUO_NO_EVENT ? quo_trace_cause (self->trace, delivery) : *step;

      raise_mark (self, send, least);
      raise_mark (self, *step, MAX (self->marks->data[send], find_step_mark (self, *step)));
    }
}

/* A message between two drawn steps is drawn too, or they would look concurrent. */
static void
connect_steps (QuoFold *self)
{
  for (guint32 i = 0; i < self->marks->len; i++)
    {
      guint32 step = self->marks->data[i] != 0 ? quo_trace_step (self->trace, i) : i;

      if (step == i || quo_trace_kind (self->trace, step) != QUO_EVENT_DELIVER)
        continue;
      guint32 send = quo_trace_cause (self->trace, step);

      if (send < step && self->marks->data[send] == 0 &&
          find_step_mark (self, quo_trace_step (self->trace, send)) != 0)
        self->marks->data[send] = self->marks->data[step] = QUO_LEVEL_CONTEXT + 1;
    }
}

static void
list_shown (QuoFold *self)
{
  mark_ends (self);
  g_array_set_size (self->shown, 0);
  for (guint32 i = 0; i < self->marks->len; i++)
    if (self->marks->data[i] != 0)
      g_array_append_val (self->shown, i);
}

/* Adds what the marked events need to be understood, and lists them all. */
static void
complete_marks (QuoFold *self)
{
  g_array_set_size (self->outcomes, 0);
  if (self->options.steps != NULL && self->options.lowest < QUO_LEVEL_SUBJECT)
    {
      mark_changes (self);
      quo_fold_mark_outcomes (self);
      connect_steps (self);
    }
  list_shown (self);
}

/* Returns whether any count is open. The run may have changed since it was expanded. */
static gboolean
open_quiets (QuoFold *self)
{
  const GArray *expanded = self->options.expanded;
  gboolean has_any = FALSE;

  for (guint i = 0; expanded != NULL && i < expanded->len; i++)
    {
      guint32 event = g_array_index (expanded, guint32, i);
      guint n = quo_count_before (self->quiets->data, self->quiets->len, sizeof (QuoQuiet), event);

      if (n == self->quiets->len || g_array_index (self->quiets, QuoQuiet, n).event != event)
        continue;
      open_quiet (self, &g_array_index (self->quiets, QuoQuiet, n));
      has_any = TRUE;
    }
  return has_any;
}

/**
 * quo_fold_extend:
 *
 * Takes in what was appended to the trace, after its index. The level of an earlier event may
 * have risen.
 *
 * Complexity: O(events)
 */
void
quo_fold_extend (QuoFold *self)
{
  g_return_if_fail (self != NULL);

  self->n_openings++;
  mark_levels (self);
  if (self->outline.story != NULL)
    adopt_story (self);
  complete_marks (self);
  /* Whoever selects a time range wants its details. */
  if (self->outline.story != NULL && !quo_fold_is_limited (self) &&
      self->shown->len > SHORT_EVENTS_MAX)
    {
      reduce_to_story (self);
      complete_marks (self);
    }
  g_array_set_size (self->quiets, 0);
  if (self->options.has_counts || self->outline.has_counts)
    quo_fold_find_quiets (self);
  if (open_quiets (self))
    list_shown (self);
  quo_fold_lay_out (self);
}

static void
clear_options (QuoFoldOptions *options)
{
  g_clear_pointer (&options->relevance, quo_relevance_unref);
  g_clear_pointer (&options->expanded, g_array_unref);
}

/**
 * quo_fold_update:
 * @options: is copied, with references
 *
 * Complexity: O(events) if @options have changed.
 */
void
quo_fold_update (QuoFold              *self,
                 const QuoFoldOptions *options)
{
  g_return_if_fail (self != NULL && options != NULL && options->relevance != NULL);

  QuoFoldOptions old = self->options;

  if (old.relevance == options->relevance && old.lowest == options->lowest &&
      old.from == options->from && old.to == options->to && old.is_filter == options->is_filter &&
      old.has_counts == options->has_counts && old.split == options->split &&
      old.expanded == options->expanded && old.is_told == options->is_told)
    return;
  self->options = *options;
  quo_relevance_ref (options->relevance);
  if (options->expanded != NULL)
    g_array_ref (options->expanded);
  clear_options (&old);
  quo_fold_extend (self);
}

/* A step is drawn if one of its effects is, such as a reply. Without a fold, every step is. */
gboolean
quo_fold_shows_step (QuoFold *self,
                     guint32  step)
{
  if (self == NULL)
    return TRUE;

  guint32 next = quo_fold_next_shown (self, step);

  return next == step ||
         (next < quo_trace_length (self->trace) &&
          quo_event_moment (self->trace, next) == quo_event_moment (self->trace, step));
}

/* Complexity: O(events) if @outline has changed. */
void
quo_fold_set_outline (QuoFold        *self,
                      QuoFoldOutline  outline)
{
  if (self->outline.story == outline.story && self->outline.reasons == outline.reasons &&
      self->outline.has_counts == outline.has_counts)
    return;
  self->outline = outline;
  quo_fold_extend (self);
}

/**
 * quo_fold_new:
 * @index: must outlive the result
 *
 * Returns: (transfer full): the rows of the trace of @index
 */
QuoFold *
quo_fold_new (QuoTraceIndex        *index,
              const QuoFoldOptions *options)
{
  g_return_val_if_fail (index != NULL && options != NULL, NULL);

  QuoFold *self = g_new0 (QuoFold, 1);
  self->trace = quo_trace_ref (quo_trace_index_trace (index));
  self->index = index;
  self->marks = g_byte_array_new ();
  self->shown = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->outcomes = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->rows = g_array_new (FALSE, FALSE, sizeof (QuoFoldRow));
  self->quiets = g_array_new (FALSE, FALSE, sizeof (QuoQuiet));
  quo_fold_update (self, options);
  return self;
}

/**
 * quo_fold_free:
 * @self: (transfer full) (nullable):
 */
void
quo_fold_free (QuoFold *self)
{
  if (self == NULL)
    return;
  clear_options (&self->options);
  g_array_unref (self->quiets);
  g_array_unref (self->rows);
  g_array_unref (self->outcomes);
  g_array_unref (self->shown);
  g_byte_array_unref (self->marks);
  quo_trace_unref (self->trace);
  g_free (self);
}

/* Returns a number that changes whenever the rows do. @self may be NULL. */
guint
quo_fold_n_openings (QuoFold *self)
{
  return self != NULL ? self->n_openings : 0;
}
