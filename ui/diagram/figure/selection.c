/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Chooses what a figure shows. It begins with the decisive beat and adds the beats around it,
 * then further exchanges, then context. An addition stays only if every label still has a place.
 */

#include "diagram/figure/layout.h"

#include "sim/describe.h"

#include <string.h>

/* The messages of an operation or a step are looked for among this many events. */
#define SEARCH_MAX 20000

/* Larger fan-outs and exchanges are drawn in part. */
#define FAN_OUT_MAX  7
#define EXCHANGE_MAX 28

/* Of the messages between a client and the cluster for one operation, the first and the last
 * ones are drawn. */
#define ATTEMPTS_MAX 6

/* So many further exchanges are tried. */
#define EXTRAS_MAX 10

typedef struct
{
  QuoStory *story;
  QuoSelection selection;
  QuoFigureLayout *figure; /* of the last selection that fitted, or NULL */
  guint n_kept;      /* its picks */
  guint8 *kept;      /* its captions */
} Chooser;

static gboolean
is_picked (const Chooser *self, guint32 event, QuoLevel level)
{
  for (guint i = 0; i < self->selection.picks->len; i++)
    if (g_array_index (self->selection.picks, QuoPick, i).event == event
        && g_array_index (self->selection.picks, QuoPick, i).level >= level)
      return TRUE;
  return FALSE;
}

/* Returns FALSE if @event is picked already, or the view excludes it. */
static gboolean
push (Chooser *self, guint32 event, QuoLevel level)
{
  const QuoStory *story = self->story;
  QuoPick pick = { event, level };

  if (event < story->first || event >= story->end || is_picked (self, event, level)
      || (story->view->focus != NULL && story->view->find != NULL
          && quo_relevance_level (story->levels, event) == QUO_LEVEL_ROUTINE))
    return FALSE;
  g_array_append_val (self->selection.picks, pick);
  return TRUE;
}

static gboolean
involves_client (const QuoEvent *send)
{
  return send->what == QUO_MESSAGE_REQUEST || send->what == QUO_MESSAGE_REPLY;
}

static void
pick_operation (Chooser *self, guint32 call)
{
  const QuoStory *story = self->story;
  guint32 end = MIN (quo_trace_peer (story->trace, call), story->end);
  g_autoptr (GArray) sends = g_array_new (FALSE, FALSE, sizeof (guint32));

  if (!push (self, call, QUO_LEVEL_SUBJECT))
    return;
  for (guint32 i = call; i < end && i - call < SEARCH_MAX; i++)
    {
      QuoEvent send;

      if (quo_trace_kind (story->trace, i) != QUO_EVENT_SEND
          || quo_relevance_exchange (story->levels, i) != call)
        continue;
      quo_trace_read (story->trace, i, &send);
      if (involves_client (&send))
        g_array_append_val (sends, i);
    }
  for (guint i = 0; i < sends->len; i++)
    if (sends->len <= ATTEMPTS_MAX || i == 0 || i + 2 >= sends->len)
      push (self, g_array_index (sends, guint32, i), QUO_LEVEL_SUBJECT);

  /* A response may be sent in the course of another exchange. */
  guint32 last = end < story->end ? quo_story_moment (story, end) : QUO_NO_EVENT;

  if (last != QUO_NO_EVENT && quo_trace_kind (story->trace, last) == QUO_EVENT_DELIVER)
    push (self, quo_trace_cause (story->trace, last), QUO_LEVEL_SUBJECT);
}

/* A broadcast that is drawn to only some of its receivers would look like a different one. */
static void
pick_fan_out (Chooser *self, const QuoEvent *send)
{
  QuoTrace *trace = self->story->trace;
  guint32 step = quo_story_moment (self->story, send->index);
  guint n_before = self->selection.picks->len;

  for (guint32 i = step + 1; i < self->story->end && i - step < SEARCH_MAX
                             && quo_trace_time (trace, i) == send->time;
       i++)
    {
      QuoEvent other;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_story_moment (self->story, i) != step)
        continue;
      quo_trace_read (trace, i, &other);
      if (other.what == send->what && other.to != send->to)
        push (self, i, QUO_LEVEL_SUBJECT);
      if (self->selection.picks->len - n_before >= FAN_OUT_MAX)
        {
          g_array_set_size (self->selection.picks, n_before);
          return;
        }
    }
}

static void
pick (Chooser *self, guint32 index)
{
  const QuoStory *story = self->story;
  guint32 root = quo_relevance_exchange (story->levels, index);
  QuoEvent event;

  quo_trace_read (story->trace, index, &event);
  if (event.kind == QUO_EVENT_INVOKE)
    pick_operation (self, index);
  else if (event.kind == QUO_EVENT_START || event.kind == QUO_EVENT_ACTION
           || event.kind == QUO_EVENT_SYNC || event.kind == QUO_EVENT_PROGRESS)
    return;
  else if (!push (self, index, QUO_LEVEL_SUBJECT) || event.kind != QUO_EVENT_SEND)
    return;
  else if (!involves_client (&event))
    pick_fan_out (self, &event);
  else if (quo_trace_kind (story->trace, root) == QUO_EVENT_INVOKE)
    pick_operation (self, root);
}

/* Picks the subject of the exchange that @event belongs to, unless that is too large. */
static void
pick_exchange (Chooser *self, guint32 event)
{
  const QuoStory *story = self->story;
  guint32 root = quo_relevance_exchange (story->levels, event);
  g_autoptr (GArray) members = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint i = 0; i < story->subject->len && members->len <= EXCHANGE_MAX; i++)
    {
      guint32 other = g_array_index (story->subject, guint32, i);

      if (other >= root && quo_relevance_exchange (story->levels, other) == root)
        g_array_append_val (members, other);
    }
  for (guint i = 0; members->len <= EXCHANGE_MAX && i < members->len; i++)
    pick (self, g_array_index (members, guint32, i));
}

static void
undo (Chooser *self)
{
  g_array_set_size (self->selection.picks, self->n_kept);
  memcpy (self->selection.captions, self->kept, self->story->beats->len);
}

/* Keeps the selection if it fits. */
static gboolean
keep (Chooser *self)
{
  g_autoptr (QuoFigureLayout) figure = quo_figure_lay_out (self->story, &self->selection, FALSE);

  if (!figure->fits)
    return FALSE;
  g_clear_pointer (&self->figure, quo_figure_layout_free);
  self->figure = g_steal_pointer (&figure);
  self->n_kept = self->selection.picks->len;
  memcpy (self->kept, self->selection.captions, self->story->beats->len);
  return TRUE;
}

static gboolean
keep_or_undo (Chooser *self)
{
  if (self->selection.picks->len == self->n_kept
      && memcmp (self->kept, self->selection.captions, self->story->beats->len) == 0)
    return self->figure != NULL;
  if (keep (self))
    return TRUE;
  undo (self);
  return FALSE;
}

/* Returns whether a caption became shorter. */
static gboolean
shorten_captions (Chooser *self)
{
  gboolean is_shorter = FALSE;

  for (guint i = 0; i < self->story->beats->len; i++)
    if (self->selection.captions[i] == QUO_CAPTION_FULL && !quo_story_beat (self->story, i)->is_wrong
        && !g_str_equal (quo_story_beat (self->story, i)->text, quo_story_beat (self->story, i)->brief))
      {
        self->selection.captions[i] = QUO_CAPTION_BRIEF;
        is_shorter = TRUE;
      }
  return is_shorter;
}

static void
pick_beat (Chooser *self, guint nth, guint n_events, gboolean is_whole)
{
  const QuoBeat *beat = quo_story_beat (self->story, nth);

  self->selection.captions[nth] = QUO_CAPTION_FULL;
  for (guint i = beat->events->len - n_events; i < beat->events->len; i++)
    {
      pick (self, g_array_index (beat->events, guint32, i));
      if (is_whole)
        pick_exchange (self, g_array_index (beat->events, guint32, i));
    }
}

/* Tries a beat with whole exchanges, then with only the events that its caption is about. */
static gboolean
add_beat (Chooser *self, guint nth)
{
  guint n_events = quo_story_beat (self->story, nth)->events->len, n_whole = 0;

  if (self->kept[nth] != QUO_CAPTION_NONE)
    return TRUE;
  for (int is_whole = TRUE; is_whole >= FALSE; is_whole--)
    {
      pick_beat (self, nth, n_events, is_whole);

      gboolean is_new = is_whole || self->selection.picks->len < n_whole;

      n_whole = self->selection.picks->len;
      if (is_new && (keep (self) || (shorten_captions (self) && keep (self))))
        return TRUE;
      undo (self);
    }
  return FALSE;
}

/* The decisive beat is always drawn, if need be with only its last events. */
static void
add_decisive (Chooser *self)
{
  guint nth = self->story->decisive;

  if (add_beat (self, nth))
    return;
  for (guint n = quo_story_beat (self->story, nth)->events->len * 2 / 3; n > 0; n = n * 2 / 3)
    {
      pick_beat (self, nth, n, FALSE);
      if (keep_or_undo (self))
        return;
    }
  pick_beat (self, nth, MIN (quo_story_beat (self->story, nth)->events->len, 1), FALSE);
}

static void
add_beats (Chooser *self)
{
  const QuoStory *story = self->story;
  guint first = story->decisive, last = story->decisive;

  for (guint i = story->decisive; i-- > 0;)
    if (quo_story_beat (story, i)->is_essential && add_beat (self, i))
      first = i;
  for (guint i = story->decisive; i-- > first;)
    if (quo_story_beat (story, i)->is_fault)
      add_beat (self, i);
  for (guint i = story->decisive; i-- > first;)
    add_beat (self, i);
  /* A violation is explained by what leads up to it, and a fault by what follows. */
  while (story->problem == NULL && last + 1 < story->beats->len && add_beat (self, last + 1))
    last++;
  while (first > 0 && add_beat (self, first - 1))
    first--;
  while (story->problem != NULL && story->is_narrated && first == 0 && last + 1 < story->beats->len
         && last < story->decisive + 1 && add_beat (self, last + 1))
    last++;
}

static void
restore_captions (Chooser *self)
{
  for (guint i = self->story->beats->len; i-- > 0;)
    if (self->kept[i] == QUO_CAPTION_BRIEF)
      {
        self->selection.captions[i] = QUO_CAPTION_FULL;
        keep_or_undo (self);
      }
}

/* Completes the exchanges that are drawn in part, then adds others of the drawn period. */
static void
add_exchanges (Chooser *self)
{
  const QuoStory *story = self->story;
  g_autoptr (GHashTable) tried = g_hash_table_new (NULL, NULL);
  guint32 first = self->figure->first, end = self->figure->end;
  guint n_tried = 0;

  for (int is_drawn = TRUE; is_drawn >= FALSE; is_drawn--)
    for (guint i = 0; i < story->subject->len && n_tried < EXTRAS_MAX; i++)
      {
        guint32 event = g_array_index (story->subject, guint32, i);
        guint32 root = quo_relevance_exchange (story->levels, event);

        if (event < first || event >= end || root < first
            || is_picked (self, event, QUO_LEVEL_SUBJECT) != is_drawn
            || !g_hash_table_add (tried, GUINT_TO_POINTER (root)))
          continue;
        pick_exchange (self, event);
        n_tried += self->selection.picks->len > self->n_kept ? 1 : 0;
        keep_or_undo (self);
      }
}

/* Adds the replies to drawn requests, and the requests of drawn replies. */
static void
add_context (Chooser *self)
{
  const QuoStory *story = self->story;

  for (guint32 i = self->figure->first; i < self->figure->end; i++)
    {
      if (quo_trace_kind (story->trace, i) != QUO_EVENT_SEND)
        continue;

      guint32 step = quo_story_moment (story, i);
      QuoEvent send;

      while (quo_trace_kind (story->trace, step) == QUO_EVENT_SYNC
             && quo_trace_cause (story->trace, step) != QUO_NO_EVENT)
        step = quo_story_moment (story, quo_trace_cause (story->trace, step));
      quo_trace_read (story->trace, i, &send);
      if (quo_trace_kind (story->trace, step) != QUO_EVENT_DELIVER || involves_client (&send)
          || !quo_declaration_message (story->palette->declaration, send.what)->is_reply)
        continue;

      guint32 request = quo_trace_cause (story->trace, step);

      if (request == QUO_NO_EVENT || request < self->figure->first
          || quo_trace_node (story->trace, request) != send.to)
        continue;
      if (is_picked (self, request, QUO_LEVEL_SUBJECT) && send.peer < self->figure->end + 64)
        push (self, i, QUO_LEVEL_CONTEXT);
      else if (is_picked (self, i, QUO_LEVEL_SUBJECT))
        push (self, request, QUO_LEVEL_CONTEXT);
    }
  keep_or_undo (self);
}

/* Gives the captions the largest font and the fewest lines that fit. */
static void
enlarge_captions (Chooser *self)
{
  static const struct
  {
    QuoFont font;
    guint n_lines;
  } forms[] = {
    { QUO_FONT_BODY, 2 },  { QUO_FONT_BODY, 3 },  { QUO_FONT_BODY, 4 },
    { QUO_FONT_SMALL, 3 }, { QUO_FONT_SMALL, 4 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (forms) && self->figure->phases->len > 0; i++)
    {
      self->selection.font = forms[i].font;
      self->selection.n_lines = forms[i].n_lines;
      if (keep (self))
        return;
    }
}

/* Returns the fullest figure of @story that fits its view. */
QuoFigureLayout *
quo_figure_select (QuoStory *story)
{
  g_autoptr (GArray) picks = g_array_new (FALSE, FALSE, sizeof (QuoPick));
  g_autofree guint8 *captions = g_new0 (guint8, story->beats->len + 1);
  g_autofree guint8 *kept = g_new0 (guint8, story->beats->len + 1);
  Chooser self = {
    .story = story,
    .selection = { .picks = picks, .captions = captions, .font = QUO_FONT_SMALL },
    .kept = kept,
  };

  if (story->beats->len > 0)
    add_decisive (&self);
  if (self.figure == NULL)
    return quo_figure_lay_out (story, &self.selection, TRUE);
  add_beats (&self);
  restore_captions (&self);
  add_exchanges (&self);
  add_context (&self);
  enlarge_captions (&self);
  return self.figure;
}
