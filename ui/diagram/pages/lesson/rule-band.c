/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The band under a beat's diagram, which holds the card of its rule. */

#include "base/each.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/views/algorithm/rule-card.h"
#include "scene/finish.h"
#include "scene/magnify.h"

/* Above and below the card, px. */
#define GAP 5.0

/* The usual zoom makes the text 14 px high. A band of at least WIDE px has larger text. */
#define ZOOM      1.1
#define WIDE_ZOOM 1.25
#define WIDE      1150.0

/* The card should be about what the picture shows. An earlier decision is only recalled. */
static guint
rate_step (guint32 first, guint32 last, gpointer data)
{
  const QuoBeatState *beat = data;
  QuoTrace *trace = beat->all->trace;
  const QuoView view = { .interaction.emphasized = beat->looked_at };
  gboolean is_subject = FALSE;

  for (guint32 i = first; i <= last; i++)
    is_subject |= quo_relevance_level (beat->levels, i) == QUO_LEVEL_SUBJECT;
  return (is_subject ? 4U : 0U) | (quo_trace_time (trace, first) > beat->passage.from ? 2U : 0U)
         | (quo_view_emphasizes (&view, quo_trace_node (trace, first)) ? 1U : 0U);
}

static void
raise_message (QuoBeatState *beat, guint32 send)
{
  quo_relevance_raise (beat->levels, send, QUO_LEVEL_SUBJECT);
  beat->subject = MIN (beat->subject, send);
  g_array_append_val (beat->judged, send);
}

/* The picture draws the message that the card judges. Unless the step has a focus, it also draws
 * those that the node may have counted with it: the earlier ones of the same kind and exchange. A
 * decision that is only recalled gets no arrow. */
static void
raise_judged_messages (QuoBeatState *beat, const QuoRuling *ruling)
{
  QuoTrace *trace = beat->all->trace;
  QuoRelevance *all = quo_run_relevance (beat->beat.run);
  guint32 first = quo_trace_find (trace, beat->passage.from);
  QuoEvent judged, other;

  if (ruling->delivery == QUO_NO_EVENT || ruling->time <= beat->passage.from)
    return;
  quo_trace_read (trace, ruling->delivery, &judged);
  beat->beat.staging.judged = beat->judged = g_array_new (FALSE, FALSE, sizeof (guint32));
  raise_message (beat, judged.cause);
  for (guint32 i = first; beat->passage.focus == NULL && i < judged.index; i++)
    {
      quo_trace_read (trace, i, &other);
      if (other.kind == QUO_EVENT_DELIVER && other.node == judged.node && other.what == judged.what
          && quo_relevance_exchange (all, other.cause)
               == quo_relevance_exchange (all, judged.cause))
        raise_message (beat, other.cause);
    }
}

/* Gives @beat the decision of the rule @value, which may be NULL. */
static void
find_ruling (QuoBeatState *beat, const QuoJson *value)
{
  QuoRun *run = beat->beat.run;
  QuoRulingQuery query = { .until = beat->beat.staging.to, .rate = rate_step, .rate_data = beat };

  if (value == NULL || !quo_scenario_named_rule (quo_run_scenario (run), value, &query.rule))
    return;

  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);

  quo_lesson_beat_prepare (&beat->beat);
  beat->ruling = quo_ruling_find (run, stepper, &query);
  if (beat->ruling != NULL)
    raise_judged_messages (beat, beat->ruling);
}

static const QuoJson *
get_outcomes (QuoScenario *scenario)
{
  return quo_json_get (quo_json_get (quo_scenario_json (scenario), "lesson"), "outcomes");
}

/* Finds the decisions that the steps of a narrated run show. */
void
quo_lesson_beats_find_rules (QuoLessonBeats *self)
{
  quo_each_pointer (QuoBeatState, state, self->beats)
    {
      const QuoJson *step = quo_scenario_step_json (state->all->lesson, state->beat.step);
      gboolean is_answer = state->beat.kind == QUO_LESSON_BEAT_ANSWER;

      find_ruling (state, quo_json_get (is_answer ? quo_json_get (step, "ask") : step, "rule"));
    }
}

/* An outcome shows its own rule, or else that of the step with the controls. */
void
quo_lesson_beats_find_outcome_rule (QuoLessonBeats *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  QuoBeatState *beat = self->beats->pdata[0];
  int index = self->outcome->index;
  const QuoJson *value
    = index >= 0 ? quo_json_get (quo_json_nth (get_outcomes (scenario), (guint) index), "rule")
                 : NULL;

  if (value == NULL && quo_scenario_protocol (scenario) == quo_scenario_protocol (self->lesson))
    value = quo_json_get (quo_scenario_step_json (self->lesson, beat->beat.step), "rule");
  find_ruling (beat, value);
}

static double
choose_zoom (double width)
{
  return width >= WIDE ? WIDE_ZOOM : ZOOM;
}

/* The scene is not yet zoomed. */
static QuoScene *
draw_card (QuoBeatState *beat, double width)
{
  return quo_rule_card_new (beat->beat.run, beat->ruling, beat->all->metrics,
                            width / choose_zoom (width));
}

/* Returns the room that the card of @beat takes in a band of @width, px; 0 without a card. */
double
quo_lesson_band_height (QuoBeatState *beat, double width)
{
  g_autoptr (QuoScene) card = beat->ruling != NULL ? draw_card (beat, width) : NULL;

  return card != NULL ? ceil (quo_scene_get_height (card) * choose_zoom (width)) + 2 * GAP : 0;
}

/* Returns the decision that @beat shows when it holds, or NULL. */
const QuoRuling *
quo_lesson_beat_ruling (QuoBeatState *beat)
{
  return beat->ruling;
}

/* Draws the card in the middle of @band, if its decision has been made by @time. */
void
quo_lesson_band_draw (QuoBeatState *beat, QuoScene *scene, QuoBox band, QuoTime time)
{
  if (beat->ruling == NULL || time < beat->ruling->time)
    return;

  g_autoptr (QuoScene) card = draw_card (beat, band.width);
  double zoom = choose_zoom (band.width);
  double spare = band.width - quo_scene_get_width (card) * zoom;

  quo_scene_magnify (card, zoom);
  quo_scene_append (scene, card, band.x + floor (spare / 2), band.y + GAP);
}
