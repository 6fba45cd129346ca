/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/caption.h"

#include "base/each.h"
#include "base/gettext.h"
#include "document/document-private.h"
#include "document/step-edits.h"
#include "find/exact.h"
#include "run/index.h"
#include "run/steps.h"
#include "scenario/message-origin.h"
#include "scenario/view.h"
#include "trace/flights.h"
#include "trace/origin.h"
#include "trace/text/describe.h"
#include "json/members.h"
#include "json/print.h"

#include <string.h>

/* A message is represented by its send, and an operation by its invocation. */
static void
read_whole (QuoTrace *trace, guint32 event, QuoEvent *ret_event)
{
  quo_trace_read (trace, event, ret_event);
  if (ret_event->kind == QUO_EVENT_DELIVER || ret_event->kind == QUO_EVENT_LOSE)
    quo_trace_read (trace, ret_event->cause, ret_event);
  else if (ret_event->kind == QUO_EVENT_RETURN && ret_event->peer != QUO_NO_EVENT)
    quo_trace_read (trace, ret_event->peer, ret_event);
}

static gboolean
read_selection (QuoDocument *document, QuoEvent *ret_event)
{
  if (quo_thing_kind (document->selection) != QUO_THING_EVENT)
    return FALSE;
  read_whole (quo_run_trace (document->run), (guint32) quo_thing_index (document->selection),
              ret_event);
  return TRUE;
}

static QuoTime
find_end (QuoTrace *trace, const QuoEvent *whole)
{
  gboolean lasts = (whole->kind == QUO_EVENT_SEND || whole->kind == QUO_EVENT_INVOKE)
                   && whole->peer != QUO_NO_EVENT;

  return lasts ? quo_trace_time (trace, whole->peer) : whole->time;
}

/* Returns when the selected event ends, or the current time if it is in progress or none is. */
QuoTime
quo_caption_selection_time (QuoDocument *document)
{
  QuoEvent event;

  if (!read_selection (document, &event))
    return document->time;

  QuoTime end = find_end (quo_run_trace (document->run), &event);

  return document->time > event.time ? MIN (document->time, end) : end;
}

static void
add_participant (GString *filter, const char *key, QuoTrace *trace, guint participant)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, participant, buffer);

  g_string_append_printf (filter, strchr (name, ' ') != NULL ? " %s:\"%s\"" : " %s:%s", key, name);
}

/* Returns a filter for the events of the same kind between the same participants. */
static char *
make_filter (QuoTrace *trace, const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  GString *filter = g_string_new ("kind:");
  const char *kind = quo_event_kind_id (event->kind);

  if (event->kind == QUO_EVENT_SEND)
    kind = quo_declaration_message (declaration, event->what)->id;
  else if (event->kind == QUO_EVENT_INVOKE)
    kind = quo_op_names[event->what];
  else if (event->kind == QUO_EVENT_NOTE)
    kind = declaration->notes[event->what].id;
  g_string_append (filter, kind);
  if (event->node != G_MAXUINT)
    add_participant (filter, event->kind == QUO_EVENT_SEND ? "from" : "at", trace, event->node);
  if (event->kind == QUO_EVENT_SEND)
    add_participant (filter, "to", trace, event->to);
  return g_string_free (filter, FALSE);
}

/* Records the action that leads to @event without a timeout, if there is one. An edit can change
 * how many matches of @filter precede the event. */
static void
add_cause (QuoJson *anchor, QuoRun *run, QuoFind *filter, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoJson *script = quo_json_get (quo_scenario_json (quo_run_scenario (run)), "script");
  QuoMessageOrigin origin, other;
  char buffer[32];

  if (!quo_trace_message_origin (trace, event, 0, &origin) || origin.action == QUO_ORIGIN_ANY
      || origin.action >= quo_json_length (script))
    return;

  const char *node = quo_trace_label (trace, origin.node, buffer);
  QuoTime time = quo_origin_start (quo_json_nth (script, (guint) origin.action));
  guint rank = quo_origin_rank (script, (guint) origin.action, time, node), nth = 1;

  if (time < 0 || rank == 0)
    return;
  for (guint32 i = 0; i < event; i++)
    if (quo_anchor_counts (filter, trace, i) && quo_trace_message_origin (trace, i, 0, &other))
      nth += other.action == origin.action;

  QuoJson *cause = quo_json_new_object ();

  quo_json_add (cause, "at", quo_json_new_time (time));
  quo_json_add_text (cause, "node", node);
  quo_json_add (cause, "action", quo_json_new_int (rank));
  if (nth > 1)
    quo_json_add (cause, "nth", quo_json_new_int (nth));
  quo_json_add (anchor, "cause", cause);
}

/* Returns an anchor with the key @key for @event, or NULL if no filter finds that. @ret_is_unique
 * tells whether it is the only match among the first @n_events. */
static QuoJson *
new_anchor (QuoRun *run,
            const QuoEvent *event,
            const char *key,
            guint32 n_events,
            gboolean *ret_is_unique)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree char *words = make_filter (trace, event);
  g_autoptr (QuoFind) filter = quo_find_new_exact (words, trace);
  guint nth = 0, n = 0;

  if (filter == NULL || !quo_anchor_counts (filter, trace, event->index))
    return NULL;
  for (guint32 i = 0; i < n_events; i++)
    if (quo_anchor_counts (filter, trace, i))
      {
        nth += i <= event->index;
        n++;
      }

  QuoJson *anchor = quo_json_new_object ();

  quo_json_add_text (anchor, key, words);
  if (n > 1)
    quo_json_add (anchor, "nth", quo_json_new_int (nth));
  add_cause (anchor, run, filter, event->index);
  *ret_is_unique = n == 1;
  return anchor;
}

/* Returns an anchor for which quo_run_anchor_moment() gives @event, or NULL if there is none. */
QuoJson *
quo_caption_new_anchor (QuoRun *run, guint32 event)
{
  QuoEvent whole;
  gboolean is_unique;

  read_whole (quo_run_trace (run), event, &whole);

  gboolean lasts = whole.kind == QUO_EVENT_SEND || whole.kind == QUO_EVENT_INVOKE;
  gboolean is_start = lasts && whole.index == event;
  g_autoptr (QuoJson) anchor
    = new_anchor (run, &whole, is_start ? "before" : "after", quo_run_n_events (run), &is_unique);

  if (anchor != NULL && is_start)
    quo_json_add (anchor, "plus", quo_json_new_time (1));
  return anchor != NULL && quo_run_anchor_moment (run, anchor) == event ? g_steal_pointer (&anchor)
                                                                        : NULL;
}

/* Ties the time @at to @event, and with @is_focus makes that the subject. An endless run keeps
 * the time, which decides how far it is simulated. */
static void
anchor_step (QuoJson **step,
             QuoDocument *document,
             QuoTime at,
             const QuoEvent *event,
             gboolean is_focus)
{
  QuoTrace *trace = quo_run_trace (document->run);
  gboolean lasts = event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_INVOKE;
  gboolean is_open = lasts && event->peer >= quo_trace_find (trace, at);
  gboolean is_timed = quo_document_is_endless (quo_document_scenario (document))
                      || (lasts && event->peer == QUO_NO_EVENT);
  guint32 n_past = quo_trace_find (trace, MAX (at, event->time));
  gboolean is_unique = FALSE;
  g_autoptr (QuoJson) anchor
    = new_anchor (document->run, event, is_open ? "during" : "after",
                  is_timed ? n_past : quo_trace_length (trace), &is_unique);

  if (anchor == NULL)
    return;

  g_autofree char *words = make_filter (trace, event);
  g_autofree char *time = quo_time_format (event->time);
  g_autofree char *focus = g_strjoin (" time:", words, is_timed && !is_unique ? time : NULL, NULL);
  QuoTime rest = at - quo_run_anchor_time (document->run, anchor);

  if (!is_open && rest > 0)
    quo_json_add (anchor, "plus", quo_json_new_time (rest));
  if (!is_timed)
    quo_json_replace (step, "at", g_steal_pointer (&anchor));
  if (is_focus)
    quo_json_replace (step, "focus", quo_json_with_inserted (NULL, 0, quo_json_new_string (focus)));
}

/* Reads the event of the run's subject that has ended last. */
static gboolean
read_latest (QuoDocument *document, QuoEvent *ret_event)
{
  QuoTrace *trace = quo_run_trace (document->run);

  for (guint32 i = quo_trace_find (trace, document->time); i-- > 0;)
    if (quo_trace_kind (trace, i) != QUO_EVENT_SEND && quo_trace_kind (trace, i) != QUO_EVENT_INVOKE
        && quo_trace_kind (trace, i) != QUO_EVENT_ACTION
        && quo_relevance_level (quo_run_relevance (document->run), i) == QUO_LEVEL_SUBJECT)
      {
        read_whole (trace, i, ret_event);
        return TRUE;
      }
  return FALSE;
}

/* Returns a step without text, with the current time and selection. @view is a diagram's id. */
QuoJson *
quo_caption_new (QuoDocument *document, const char *view)
{
  QuoTrace *trace = quo_run_trace (document->run);
  QuoJson *step = quo_json_new_object ();
  g_autoptr (QuoJson) names = quo_json_new_array ();
  guint64 thing = document->selection;
  QuoEvent event = { .node = G_MAXUINT, .to = G_MAXUINT };
  gboolean is_event = read_selection (document, &event);
  guint who[] = { event.node, event.kind == QUO_EVENT_SEND ? event.to : G_MAXUINT };
  char buffer[32];

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    who[0] = (guint) quo_thing_index (thing);
  if (quo_thing_kind (thing) == QUO_THING_LINK)
    {
      who[0] = quo_thing_link_from (thing);
      who[1] = quo_thing_link_to (thing);
    }
  for (guint i = 0; i < 2 && who[i] < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace); i++)
    quo_json_append (names, quo_json_new_string (quo_trace_label (trace, who[i], buffer)));
  quo_json_add (step, "at", quo_json_new_time (document->time));
  quo_json_add_text (step, "text", "");
  if (quo_view_is_offered (view, quo_trace_declaration (trace)))
    quo_json_add_text (step, "show", view);
  if (quo_json_length (names) > 0)
    quo_json_add (step, "look-at", g_steal_pointer (&names));
  if (is_event || read_latest (document, &event))
    anchor_step (&step, document, document->time, &event, is_event);
  return step;
}

/* Returns the index for a step at the time @at. */
guint
quo_document_find_place (QuoDocument *self, QuoTime at)
{
  guint place = quo_scenario_n_story (quo_document_scenario (self));

  while (place > 0 && quo_document_story_time (self, place - 1) > at)
    place--;
  return place;
}

static void
apply_caption (QuoDocument *self, QuoScenario *next, int nth, const QuoJson *step, QuoTime at)
{
  /* The selection would also decide the time of the next caption. */
  quo_document_select (self, 0);
  if (nth < 0)
    quo_document_set_time (self, at);
  quo_document_edit (self, next,
                     nth < 0        ? _ ("Add a caption")
                     : step != NULL ? _ ("Edit a caption")
                                    : _ ("Remove a caption"),
                     TRUE);
}

/**
 * quo_document_set_caption:
 * @nth: the step to replace, or -1 to insert @step in time order
 * @step: (nullable): %NULL removes the step
 * @error: a %QUO_SCENARIO_ERROR
 */
gboolean
quo_document_set_caption (QuoDocument *self, int nth, const QuoJson *step, GError **error)
{
  QuoScenario *scenario = quo_document_scenario (self);
  QuoTime at = quo_run_find_time (self->run, step, "at", self->time);
  g_autoptr (QuoScenario) next = NULL;

  if (nth < 0)
    next = quo_document_with_caption (self, step, at, error);
  else if (step == NULL)
    next = quo_scenario_without_caption (scenario, QUO_STEP_CAPTION ((guint) nth), error);
  else
    {
      g_autofree char *path = g_strdup_printf ("/story/%d", nth);
      g_autofree char *json = quo_json_to_line (step);

      next = quo_scenario_with_value_json (scenario, path, json, error);
    }
  if (next == NULL)
    return FALSE;
  apply_caption (self, next, nth, step, at);
  return TRUE;
}

/* Gives step @nth the current time and selection, and its place in time order. */
gboolean
quo_document_move_caption (QuoDocument *self, guint nth, GError **error)
{
  static const char *const keys[] = { "at", "from", "look-at", "focus", QUO_WRITTEN_FOR };
  QuoScenario *scenario = quo_document_scenario (self);
  g_autoptr (QuoJson) here = quo_caption_new (self, "network");
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (scenario));
  g_autoptr (QuoJson) others = quo_json_without_nth (quo_json_get (root, "story"), nth);
  QuoJson *step = quo_json_ref (quo_scenario_step_json (scenario, nth));
  guint place = quo_document_find_place (self, self->time);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *value = quo_json_get (here, keys[i]);

      quo_json_replace (&step, keys[i], value != NULL ? quo_json_ref (value) : NULL);
    }
  quo_json_replace (&root, "story",
                    quo_json_with_inserted (others, place > nth ? place - 1 : place, step));

  g_autoptr (QuoScenario) next = quo_scenario_with_json (scenario, root, error);

  if (next != NULL)
    quo_document_edit (self, next, _ ("Move a caption"), TRUE);
  return next != NULL;
}

/* Whether the run has generated steps that the user can reword. */
gboolean
quo_document_has_generated_steps (QuoDocument *self)
{
  return quo_document_can_edit_steps (self) && !quo_run_is_told_by_story (self->run);
}

/* When a caption appears, and the event that it follows or QUO_NO_EVENT. */
typedef struct
{
  QuoTime time;
  guint32 event;
  gboolean has_focus; /* it was written about that event */
} CaptionPlace;

static CaptionPlace
place_caption (QuoRun *run, QuoScenario *scenario, guint nth, QuoTime time)
{
  const QuoJson *step = quo_scenario_step_json (scenario, nth), *at = quo_json_get (step, "at");
  gboolean is_anchored = quo_json_kind (at) == QUO_JSON_OBJECT;

  return (CaptionPlace){ time, is_anchored ? quo_run_anchor_event (run, at) : QUO_NO_EVENT,
                         quo_json_get (step, "focus") != NULL };
}

static CaptionPlace
place_step (QuoRun *run, const QuoRunStep *step)
{
  if (!quo_run_step_is_shown (step))
    return (CaptionPlace){ QUO_TIME_NEVER, QUO_NO_EVENT };
  if (step->moment != NULL)
    return (CaptionPlace){ step->time, step->event };
  return place_caption (run, quo_run_scenario (run), step->caption_id.nth, step->time);
}

/* Returns a CaptionPlace for each step of the story, or else for each step that is known. */
static GArray *
list_places (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  GArray *places = g_array_new (FALSE, FALSE, sizeof (CaptionPlace));

  if (!quo_document_has_generated_steps (self))
    {
      for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
        {
          CaptionPlace place
            = place_caption (self->run, scenario, i, quo_document_story_time (self, i));

          g_array_append_val (places, place);
        }
      return places;
    }

  g_autoptr (GArray) steps = quo_document_list_moments (self);

  quo_each (const QuoRunStep, step, steps)
    {
      CaptionPlace place = place_step (self->run, step);

      g_array_append_val (places, place);
    }
  return places;
}

/* Returns the caption that follows @whole, or -1. The start and the end of an operation can each have
 * one, so it takes the nearest to @time. */
static int
find_anchored (GArray *places, QuoTrace *trace, guint32 whole, QuoTime time)
{
  QuoTime nearest = QUO_TIME_NEVER;
  int found = -1;

  for (guint i = 0; i < places->len; i++)
    {
      const CaptionPlace *place = &g_array_index (places, CaptionPlace, i);
      QuoEvent anchor;

      if (place->event == QUO_NO_EVENT)
        continue;
      read_whole (trace, place->event, &anchor);
      if (anchor.index == whole && ABS (place->time - time) < nearest)
        {
          nearest = ABS (place->time - time);
          found = (int) i;
        }
    }
  return found;
}

/* Returns the caption that is shown at @time, or -1. The first generated step also stands for all that
 * precedes it. */
static int
find_shown (QuoDocument *self, GArray *places, QuoTime time)
{
  if (!quo_document_has_generated_steps (self))
    return quo_document_story_step_at (self, time);

  int found = -1;

  for (guint i = 0; i < places->len; i++)
    {
      QuoTime at = g_array_index (places, CaptionPlace, i).time;

      if (at != QUO_TIME_NEVER && (found < 0 || at <= time))
        found = (int) i;
    }
  return found;
}

/* A message matters when it arrives, but a client's request stands for the start of its operation. */
static int
find_for_event (QuoDocument *self, GArray *places, guint32 event)
{
  QuoTrace *trace = quo_run_trace (self->run);
  QuoFlight flight;
  QuoEvent whole;

  read_whole (trace, event, &whole);

  int nth = find_anchored (places, trace, whole.index, quo_trace_time (trace, event));

  if (nth >= 0 && g_array_index (places, CaptionPlace, nth).has_focus)
    return nth;
  if (quo_trace_flight (quo_run_index (self->run), event, &flight) && flight.is_request)
    return find_shown (self, places, flight.sent);
  return nth >= 0 ? nth : find_shown (self, places, find_end (trace, &whole));
}

/**
 * quo_document_find_caption:
 * @thing: what the user has pointed at, or 0
 * @time: where the user has pointed, or -1 for the time shown
 *
 * The caption of an event is the one that is anchored to it, or else the one that is shown when it ends.
 *
 * Returns: the index of a step of the story, or -1. If quo_document_has_generated_steps(), it is the
 *   index in the list of all steps.
 */
int
quo_document_find_caption (QuoDocument *self, guint64 thing, QuoTime time)
{
  g_autoptr (GArray) places = list_places (self);
  guint64 index = quo_thing_index (thing);

  if (quo_thing_kind (thing) == QUO_THING_EVENT && index < quo_run_n_events (self->run))
    return find_for_event (self, places, (guint32) index);
  return find_shown (self, places, time >= 0 ? time : self->time);
}
