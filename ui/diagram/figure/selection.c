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

/* More messages of these kinds are not drawn one by one. */
#define REMAINDER_MAX 4
#define EFFECTS_MAX   10

/* The effect of a message is looked for among this many events. */
#define EFFECT_EVENTS_MAX 24

/* Captions are shortened to reach this many beats. */
#define BEATS_MIN 4

typedef struct
{
  QuoStory *story;
  QuoSelection selection;
  QuoFigureLayout *figure; /* of the last selection that fitted, or NULL */
  guint n_kept;            /* its picks */
  guint8 *kept;            /* its captions */
  guint8 *is_tried;        /* by beat */
  gboolean may_shorten;    /* captions, to make room for another beat */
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

static gboolean
says_the_same (QuoTrace *trace, const QuoEvent *one, const QuoEvent *other)
{
  g_autoptr (GString) first = g_string_new (NULL), second = g_string_new (NULL);

  quo_describe_message (trace, one, first);
  quo_describe_message (trace, other, second);
  return g_string_equal (first, second);
}

/* A broadcast that is drawn to only some of its receivers would look like a different one. */
static void
pick_fan_out (Chooser *self, const QuoEvent *send)
{
  QuoTrace *trace = self->story->trace;
  guint32 step = quo_story_moment (self->story, send->index);
  guint n_before = self->selection.picks->len;

  for (guint32 i = step + 1;
       i < self->story->end && i - step < SEARCH_MAX && quo_trace_time (trace, i) == send->time;
       i++)
    {
      QuoEvent other;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_story_moment (self->story, i) != step)
        continue;
      quo_trace_read (trace, i, &other);
      if (other.what == send->what && other.to != send->to)
        push (self, i, says_the_same (trace, send, &other) ? QUO_LEVEL_SUBJECT : QUO_LEVEL_CONTEXT);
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
  if (event.kind == QUO_EVENT_INVOKE || event.kind == QUO_EVENT_START
      || event.kind == QUO_EVENT_ACTION || event.kind == QUO_EVENT_SYNC
      || event.kind == QUO_EVENT_PROGRESS || !push (self, index, QUO_LEVEL_SUBJECT)
      || event.kind != QUO_EVENT_SEND)
    return;
  if (!involves_client (&event))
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

      if (other >= root && quo_relevance_exchange (story->levels, other) == root
          && (quo_trace_kind (story->trace, other) != QUO_EVENT_SEND
              || !quo_relevance_is_periodic (story->levels, other)
              || quo_relevance_is_periodic (story->levels, event)))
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
    if (self->selection.captions[i] == QUO_CAPTION_FULL
        && !quo_story_beat (self->story, i)->is_wrong
        && !g_str_equal (quo_story_beat (self->story, i)->text,
                         quo_story_beat (self->story, i)->brief))
      {
        self->selection.captions[i] = QUO_CAPTION_BRIEF;
        is_shorter = TRUE;
      }
  return is_shorter;
}

static void
pick_events (Chooser *self, guint nth, guint n_events)
{
  const QuoBeat *beat = quo_story_beat (self->story, nth);

  if (self->kept[nth] == QUO_CAPTION_NONE)
    self->selection.captions[nth] = QUO_CAPTION_FULL;
  for (guint i = beat->events->len - n_events; i < beat->events->len; i++)
    pick (self, g_array_index (beat->events, guint32, i));
}

static gboolean
keep_somehow (Chooser *self)
{
  if (keep (self) || (self->may_shorten && shorten_captions (self) && keep (self)))
    return TRUE;
  undo (self);
  return FALSE;
}

/* Picks the operations and faults of a beat. Returns FALSE if it has none. */
static gboolean
pick_outline (Chooser *self, guint nth)
{
  const QuoStory *story = self->story;
  const QuoBeat *beat = quo_story_beat (story, nth);
  gboolean has_any = FALSE;

  for (guint i = 0; i < beat->events->len; i++)
    {
      guint32 event = g_array_index (beat->events, guint32, i);

      if (quo_trace_kind (story->trace, event) != QUO_EVENT_INVOKE
          && !quo_story_is_fault (story, event))
        continue;
      pick (self, event);
      has_any = TRUE;
    }
  if (has_any && self->kept[nth] == QUO_CAPTION_NONE)
    self->selection.captions[nth] = QUO_CAPTION_FULL;
  return has_any;
}

/* A message alone says little: its exchange shows what caused it and what it caused. */
static void
complete_beat (Chooser *self, guint nth)
{
  const QuoBeat *beat = quo_story_beat (self->story, nth);

  for (guint i = 0; self->kept[nth] != QUO_CAPTION_NONE && i < beat->events->len; i++)
    pick_exchange (self, g_array_index (beat->events, guint32, i));
  keep_or_undo (self);
}

/* Tries a beat with all the events that its caption is about, and then with its outline. Returns
 * whether it has a caption. */
static gboolean
add_beat (Chooser *self, guint nth)
{
  if (!self->is_tried[nth])
    {
      self->is_tried[nth] = TRUE;
      pick_events (self, nth, quo_story_beat (self->story, nth)->events->len);
      if (!keep_somehow (self) && pick_outline (self, nth))
        keep_somehow (self);
      /* Without narration, a beat is one event, and its messages go before further beats. */
      if (!self->story->is_narrated && self->kept[nth] != QUO_CAPTION_NONE)
        complete_beat (self, nth);
    }
  return self->kept[nth] != QUO_CAPTION_NONE;
}

/* The operations of the violation come before all else, the latest first. */
static void
add_operations (Chooser *self)
{
  const QuoStory *story = self->story;

  for (guint nth = story->decisive + 1; nth-- > 0;)
    {
      const QuoBeat *beat = quo_story_beat (story, nth);

      if (!beat->is_essential)
        continue;
      self->selection.captions[nth] = QUO_CAPTION_FULL;
      for (guint i = 0; i < beat->events->len; i++)
        {
          guint32 event = g_array_index (beat->events, guint32, i);

          if (quo_story_is_essential (story, event)
              && quo_trace_kind (story->trace, event) != QUO_EVENT_SEND)
            pick (self, event);
        }
      keep_somehow (self);
    }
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
      pick_events (self, nth, n);
      if (keep_or_undo (self))
        return;
    }
  if (self->figure == NULL)
    pick_events (self, nth, MIN (quo_story_beat (self->story, nth)->events->len, 1));
}

/* Whether a drawn operation goes on after the beat @nth. */
static gboolean
is_unfinished (const Chooser *self, guint nth)
{
  for (guint i = 0; i < self->n_kept; i++)
    {
      guint32 event = g_array_index (self->selection.picks, QuoPick, i).event;

      if (quo_trace_kind (self->story->trace, event) == QUO_EVENT_INVOKE
          && quo_trace_peer (self->story->trace, event) >= quo_story_beat (self->story, nth)->end)
        return TRUE;
    }
  return FALSE;
}

/* A caption that tells of no event gives way to those that do. */
static gboolean
is_remark (const QuoStory *story, guint nth)
{
  return quo_story_beat (story, nth)->events->len == 0;
}

static void
add_beats (Chooser *self)
{
  const QuoStory *story = self->story;
  guint first = story->decisive, last = story->decisive;

  for (guint i = story->decisive; i-- > 0;)
    if (quo_story_beat (story, i)->is_essential && self->kept[i] != QUO_CAPTION_NONE)
      first = i;
  for (guint i = story->decisive; i-- > first;)
    if (quo_story_beat (story, i)->is_fault)
      add_beat (self, i);
  for (guint i = story->decisive; i-- > first;)
    if (!is_remark (story, i))
      add_beat (self, i);
  /* A violation is explained by what leads up to it, and a fault by what follows. */
  for (; story->problem == NULL && last + 1 < story->beats->len; last++)
    {
      self->may_shorten = last - first + 1 < BEATS_MIN || is_unfinished (self, last);
      if (!is_remark (story, last + 1) && !add_beat (self, last + 1))
        break;
    }
  for (; first > 0; first--)
    {
      self->may_shorten = last - first + 1 < BEATS_MIN;
      if (!is_remark (story, first - 1) && !add_beat (self, first - 1))
        break;
    }
  self->may_shorten = FALSE;
  for (guint i = last + 1; i-- > first;)
    add_beat (self, i);
  /* A broken invariant has consequences that clients see later. */
  while (story->problem != NULL && (story->problem->invoke == QUO_NO_EVENT || first == last)
         && last + 1 < MIN (story->beats->len, story->decisive + 3) && add_beat (self, last + 1))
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

/* Whether an event makes its exchange worth drawing although no caption tells of it. A client's
 * routine operation or a retransmission would only raise questions. */
static gboolean
stands_out (const QuoStory *story, guint32 event, guint32 root)
{
  if (quo_trace_kind (story->trace, root) == QUO_EVENT_INVOKE)
    return quo_story_is_scripted_call (story, root);
  return quo_trace_kind (story->trace, event) == QUO_EVENT_NOTE;
}

/* Completes the exchanges of the captions, from the decisive one outwards. Then adds the script's
 * other operations in the drawn period, and other exchanges. */
static void
add_exchanges (Chooser *self)
{
  const QuoStory *story = self->story;
  g_autoptr (GHashTable) tried = g_hash_table_new (NULL, NULL);

  for (guint distance = 0; distance < story->beats->len; distance++)
    {
      if (distance <= story->decisive)
        complete_beat (self, story->decisive - distance);
      if (distance > 0 && story->decisive + distance < story->beats->len)
        complete_beat (self, story->decisive + distance);
    }

  guint32 first = self->figure->first, end = 0;

  for (guint i = 0; i < story->beats->len; i++)
    if (self->kept[i] != QUO_CAPTION_NONE)
      end = quo_story_beat (story, i)->end;
  for (guint i = 0; i < story->subject->len && g_hash_table_size (tried) < EXTRAS_MAX; i++)
    {
      guint32 event = g_array_index (story->subject, guint32, i);
      guint32 root = quo_relevance_exchange (story->levels, event);

      if (event >= end || root < first || is_picked (self, event, QUO_LEVEL_SUBJECT)
          || !stands_out (story, event, root) || !g_hash_table_add (tried, GUINT_TO_POINTER (root)))
        continue;
      if (quo_story_is_scripted_call (story, root))
        pick (self, root);
      else
        pick_exchange (self, event);
      keep_or_undo (self);
    }
}

/* Whether the arrival of a message changes what its receiver stores, at once or with the next
 * disk write. */
static gboolean
changes_store (const QuoStory *story, guint32 arrival, guint store)
{
  guint32 root = quo_relevance_exchange (story->levels, arrival);
  guint node = quo_trace_node (story->trace, arrival);

  for (guint32 i = arrival; i < story->end && i - arrival < EFFECT_EVENTS_MAX; i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_node (story->trace, i) != node
          || quo_relevance_exchange (story->levels, i) != root)
        continue;
      if (i > arrival && quo_trace_kind (story->trace, i) == QUO_EVENT_DELIVER)
        break;
      for (quo_trace_changes (story->trace, i, &reader); quo_change_reader_next (&reader, &change);)
        if (change.field == store)
          return TRUE;
    }
  return FALSE;
}

/* Where replicas converge by periodic messages, the few that change a replica or come late are
 * the story. */
static void
add_effects (Chooser *self)
{
  const QuoStory *story = self->story;
  const QuoDeclaration *declaration = story->palette->declaration;
  int store = quo_declaration_find_use (declaration, QUO_USE_STORE);
  QuoTime late = 8 * quo_trace_index_typical_flight (story->index);
  g_autoptr (GArray) sends = g_array_new (FALSE, FALSE, sizeof (guint32));

  if (store < 0 || quo_declaration_find_use (declaration, QUO_USE_LOG) >= 0)
    return;
  for (guint32 i = self->figure->first; i < self->figure->end && sends->len <= EFFECTS_MAX; i++)
    {
      guint32 arrival = quo_trace_kind (story->trace, i) == QUO_EVENT_SEND
                          ? quo_trace_peer (story->trace, i)
                          : QUO_NO_EVENT;

      if (arrival < self->figure->end && quo_trace_kind (story->trace, arrival) == QUO_EVENT_DELIVER
          && quo_trace_kind (story->trace, quo_relevance_exchange (story->levels, i))
               != QUO_EVENT_INVOKE
          && (changes_store (story, arrival, (guint) store)
              || quo_trace_time (story->trace, arrival) - quo_trace_time (story->trace, i) > late))
        g_array_append_val (sends, i);
    }
  for (guint i = 0; sends->len <= EFFECTS_MAX && i < sends->len; i++)
    {
      push (self, g_array_index (sends, guint32, i), QUO_LEVEL_SUBJECT);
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

/* A few more arrows take less attention than a footnote that counts them. */
static void
add_remainder (Chooser *self)
{
  const QuoStory *story = self->story;
  guint n = 0;

  for (guint32 i = self->figure->first; i < self->figure->end && n <= REMAINDER_MAX; i++)
    if (quo_trace_kind (story->trace, i) == QUO_EVENT_SEND
        && !is_picked (self, i, QUO_LEVEL_CONTEXT))
      {
        pick (self, i);
        /* A periodic message is never drawn for its own sake. */
        n += quo_relevance_level (story->levels, i) == QUO_LEVEL_ROUTINE
                 || quo_relevance_is_periodic (story->levels, i)
               ? REMAINDER_MAX + 1
               : 1;
      }
  if (n <= REMAINDER_MAX)
    keep_or_undo (self);
  else
    undo (self);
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
  g_autofree guint8 *is_tried = g_new0 (guint8, story->beats->len + 1);
  Chooser self = {
    .story = story,
    .selection = { .picks = picks, .captions = captions, .font = QUO_FONT_SMALL },
    .kept = kept,
    .is_tried = is_tried,
    .may_shorten = TRUE,
  };

  if (story->beats->len > 0)
    {
      add_operations (&self);
      add_decisive (&self);
    }
  if (self.figure == NULL)
    return quo_figure_lay_out (story, &self.selection, TRUE);
  add_beats (&self);
  add_effects (&self);
  add_exchanges (&self);
  restore_captions (&self);
  add_context (&self);
  add_remainder (&self);
  enlarge_captions (&self);
  return self.figure;
}
