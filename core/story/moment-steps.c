/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/moment-steps.h"

#include "base/each.h"
#include "base/sentences.h"
#include "run/language.h"

/* Slides add routine moments up to so many steps. */
#define ROUTINE_STEPS 6

/* The steps of a longer script are joined, so that an export still has room for them. */
#define STEPS_MAX 150

/* Moments share a caption if their gists have at most so many words. */
#define CAPTION_WORDS 20

/* Seconds: for a caption of a few characters, and for a longer one. */
#define FEW_LETTERS 40
#define SHORT_PAUSE 2.0
#define LONG_PAUSE  3.0

#define STEP(steps, i) (&g_array_index ((steps), QuoMomentStep, (i)))

static void
clear_step (gpointer step)
{
  g_free (((QuoMomentStep *) step)->text);
  g_array_unref (((QuoMomentStep *) step)->events);
}

/* Returns a step for each of @moments. */
static GArray *
list_steps (GPtrArray *moments)
{
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (QuoMomentStep));

  g_array_set_clear_func (steps, clear_step);
  quo_each_pointer (const QuoRunMoment, moment, moments)
    {
      QuoMomentStep step = { moment->time,
                             moment->event,
                             g_strdup (moment->text),
                             g_array_copy (moment->events),
                             moment->reason_length,
                             1,
                             moment->gist.n_words,
                             moment->until,
                             moment->is_decisive,
                             moment->is_outcome,
                             moment->is_violation,
                             moment->priority > QUO_MOMENT_TURN };

      g_array_append_val (steps, step);
    }
  return steps;
}

static void
join_with_next (GArray *steps, guint nth)
{
  QuoMomentStep *step = STEP (steps, nth), *next = step + 1;
  g_autofree char *text = step->text;

  step->time = next->time;
  step->event = next->event;
  step->text = quo_join_sentences (text, next->text);
  g_array_append_vals (step->events, next->events->data, next->events->len);
  step->reason_length = next->reason_length;
  step->n_moments += next->n_moments;
  step->n_words += next->n_words;
  step->until = MIN (step->until, next->until);
  step->is_decisive |= next->is_decisive;
  step->is_minor &= next->is_minor;
  g_array_remove_index (steps, nth + 1);
}

static guint
count_words_of_pair (GArray *steps, guint nth)
{
  return STEP (steps, nth)->n_words + STEP (steps, nth + 1)->n_words;
}

static gboolean
may_join (GArray *steps, guint nth)
{
  return !STEP (steps, nth)->is_outcome && !STEP (steps, nth + 1)->is_outcome;
}

/* Moments of one instant have the same picture. */
static GArray *
list_pictures (GPtrArray *moments)
{
  GArray *steps = list_steps (moments);

  for (guint i = 0; i + 1 < steps->len;)
    if (STEP (steps, i)->time == STEP (steps, i + 1)->time && may_join (steps, i)
        && STEP (steps, i)->n_moments < QUO_STEP_MOMENTS && !STEP (steps, i)->is_decisive)
      join_with_next (steps, i);
    else
      i++;
  return steps;
}

/* The headline takes the place of a violation, and is not counted. */
static guint
count_slides (GArray *steps)
{
  guint n = 0;

  quo_each (const QuoMomentStep, step, steps)
    n += step->is_violation ? 0 : 1;
  return n;
}

/* Returns those of @all that are in the set @chosen. */
static GPtrArray *
list_chosen (GPtrArray *all, GHashTable *chosen)
{
  GPtrArray *moments = g_ptr_array_new ();

  quo_each_pointer (QuoRunMoment, moment, all)
    if (g_hash_table_contains (chosen, moment))
      g_ptr_array_add (moments, moment);
  return moments;
}

/* Returns the set of those among @all that slides tell. Lesser moments fill up to @n_steps. */
static GHashTable *
choose_for_slides (GPtrArray *all, guint n_steps)
{
  GHashTable *chosen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) best = g_ptr_array_new ();

  g_ptr_array_extend (best, all, NULL, NULL);
  g_ptr_array_sort (best, quo_run_moment_compare_importance);
  quo_each_pointer (QuoRunMoment, moment, best)
    {
      if (moment->is_ending)
        continue;
      if (moment->priority > QUO_MOMENT_TURN)
        {
          g_autoptr (GPtrArray) moments = list_chosen (all, chosen);
          g_autoptr (GArray) steps = list_pictures (moments);
          guint n_max
            = moment->priority == QUO_MOMENT_ROUTINE ? MIN (n_steps, ROUTINE_STEPS) : n_steps;

          if (count_slides (steps) >= n_max)
            break;
        }
      g_hash_table_add (chosen, moment);
    }
  return chosen;
}

/* The pair with the shortest captions is joined first. */
static void
join_down_to (GArray *steps, guint n_max)
{
  while (count_slides (steps) > n_max)
    {
      guint best = G_MAXUINT, least = G_MAXUINT;

      for (guint i = 0; i + 1 < steps->len; i++)
        if (may_join (steps, i) && count_words_of_pair (steps, i) < least)
          {
            best = i;
            least = count_words_of_pair (steps, i);
          }
      if (best == G_MAXUINT)
        return;
      join_with_next (steps, best);
    }
}

/* A message is told where it is sent. Its step follows it, up to the next step or @to. */
static void
follow_messages (GArray *steps, QuoTrace *trace, QuoTime to)
{
  for (guint i = 0; i < steps->len; i++)
    {
      QuoMomentStep *step = STEP (steps, i);
      guint32 arrival = quo_trace_peer (trace, step->event);
      QuoTime limit = i + 1 < steps->len ? STEP (steps, i + 1)->time - 1 : to;

      if (quo_trace_kind (trace, step->event) == QUO_EVENT_SEND && arrival != QUO_NO_EVENT)
        step->time = MAX (step->time, MIN (quo_trace_time (trace, arrival), limit));
    }
}

/* Only a long script or story gets a long deck. */
static guint
find_limit (const QuoNarrative *self, QuoScenario *scenario)
{
  guint n_actions = scenario != NULL ? quo_scenario_n_actions (scenario) : 0;

  /* The task and its solution follow the steps of an exercise. */
  if (scenario != NULL && quo_scenario_task (scenario) != NULL)
    return CLAMP (self->n_turn_steps, 1, STEPS_MAX);
  return MAX (self->n_turn_steps, n_actions) > QUO_SHORT_DECK_STEPS ? STEPS_MAX
                                                                    : QUO_SHORT_DECK_STEPS;
}

/**
 * quo_narrative_list_slides:
 * @to: the end of a range, or %QUO_TIME_NEVER
 *
 * Slides tell the first two priorities. They add consequences up to eight steps, and routine up to
 * six.
 *
 * Returns: (transfer full) (element-type QuoMomentStep): the steps of the range, in order
 */
GArray *
quo_narrative_list_slides (QuoNarrative *self, QuoRun *run, QuoTime from, QuoTime to)
{
  QUO_IN_RUN_LANGUAGE (run);
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  guint limit = find_limit (self, quo_run_scenario (run));

  quo_each_pointer (QuoRunMoment, moment, self->moments)
    if (moment->time >= from && moment->time <= to)
      g_ptr_array_add (all, moment);

  g_autoptr (GHashTable) chosen = choose_for_slides (all, MIN (limit, QUO_SHORT_DECK_STEPS));
  g_autoptr (GPtrArray) moments = list_chosen (all, chosen);
  GArray *steps = list_pictures (moments);

  join_down_to (steps, limit);
  follow_messages (steps, quo_run_trace (run), to);
  return steps;
}

/* Returns: (transfer full) (element-type QuoMomentStep): the captions that play @moments, which are
 * in order. Short ones of one instant are joined. */
GArray *
quo_moments_list_captions (GPtrArray *moments)
{
  GArray *steps = list_steps (moments);

  for (guint i = 0; i + 1 < steps->len;)
    if (STEP (steps, i)->time == STEP (steps, i + 1)->time
        && count_words_of_pair (steps, i) <= CAPTION_WORDS)
      join_with_next (steps, i);
    else
      i++;
  return steps;
}

/* Returns: (transfer full) (element-type QuoMomentStep): the captions of playback, which tells the
 * moments of the slides and all consequences */
GArray *
quo_narrative_list_captions (QuoNarrative *self)
{
  g_autoptr (GHashTable) chosen = choose_for_slides (self->moments, QUO_SHORT_DECK_STEPS);

  quo_each_pointer (QuoRunMoment, moment, self->moments)
    if (moment->priority == QUO_MOMENT_CONSEQUENCE)
      g_hash_table_add (chosen, moment);

  g_autoptr (GPtrArray) moments = list_chosen (self->moments, chosen);

  return quo_moments_list_captions (moments);
}

/* Returns the seconds that playback gives for reading @text. */
double
quo_caption_pause (const char *text)
{
  return g_utf8_strlen (text, -1) <= FEW_LETTERS ? SHORT_PAUSE : LONG_PAUSE;
}

/* A minor caption gets the short time, whatever its length. */
double
quo_moment_step_pause (const QuoMomentStep *caption)
{
  return caption->is_minor ? SHORT_PAUSE : quo_caption_pause (caption->text);
}
