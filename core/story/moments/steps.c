/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/moments/steps.h"

#include "base/each.h"

/* Seconds: for a caption of a few characters, and for a longer one. */
#define FEW_LETTERS 40
#define SHORT_PAUSE 2.0
#define LONG_PAUSE  3.0

#define STEP(steps, i) (&g_array_index ((steps), QuoMomentStep, (i)))

/* Returns the set of the @n_max most important of @moments. */
static GHashTable *
choose_best (GPtrArray *moments, guint n_max)
{
  GHashTable *chosen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) best = g_ptr_array_copy (moments, NULL, NULL);

  g_ptr_array_sort (best, quo_run_moment_compare_importance);
  for (guint i = 0; i < MIN (best->len, n_max); i++)
    g_hash_table_add (chosen, best->pdata[i]);
  return chosen;
}

/* A message is told where it is sent. Its step follows it, up to the next step or @to. */
static void
follow_messages (GArray *steps, QuoTrace *trace, QuoTime to)
{
  for (guint i = 0; i < steps->len; i++)
    {
      QuoMomentStep *step = STEP (steps, i);
      guint32 event = step->moment->event, arrival = quo_trace_peer (trace, event);
      QuoTime limit = i + 1 < steps->len ? STEP (steps, i + 1)->time - 1 : to;

      if (quo_trace_kind (trace, event) == QUO_EVENT_SEND && arrival != QUO_NO_EVENT)
        step->time = MAX (step->time, MIN (quo_trace_time (trace, arrival), limit));
    }
}

/* Returns the moments of a range that can be steps. */
static GPtrArray *
list_moments (QuoNarrative *self, QuoTime from, QuoTime to)
{
  GPtrArray *moments = g_ptr_array_new ();

  quo_each_pointer (QuoRunMoment, moment, self->moments)
    if (moment->time >= from && moment->time <= to && !moment->is_ending)
      g_ptr_array_add (moments, moment);
  return moments;
}

/**
 * quo_narrative_list_steps:
 * @to: the end of a range, or %QUO_TIME_NEVER
 * @n_max: of more moments, only the most important are told
 *
 * Returns: (transfer full) (element-type QuoMomentStep): one step for each moment of the range, in
 *   order. They point into @self.
 */
GArray *
quo_narrative_list_steps (QuoNarrative *self, QuoRun *run, QuoTime from, QuoTime to, guint n_max)
{
  g_autoptr (GPtrArray) moments = list_moments (self, from, to);
  g_autoptr (GHashTable) chosen = choose_best (moments, n_max);
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (QuoMomentStep));

  quo_each_pointer (const QuoRunMoment, moment, moments)
    if (g_hash_table_contains (chosen, moment))
      g_array_append_val (steps, ((QuoMomentStep){ moment, moment->time }));
  follow_messages (steps, quo_run_trace (run), to);
  return steps;
}

/* Returns how many steps the range would have without any limit. */
guint
quo_narrative_count_steps (QuoNarrative *self, QuoTime from, QuoTime to)
{
  g_autoptr (GPtrArray) moments = list_moments (self, from, to);
  guint n = moments->len;

  quo_each (const QuoTime, time, self->untold)
    n += *time >= from && *time <= to ? 1 : 0;
  return n;
}

/* Returns the seconds that playback gives for reading @text. */
double
quo_caption_pause (const char *text)
{
  return g_utf8_strlen (text, -1) <= FEW_LETTERS ? SHORT_PAUSE : LONG_PAUSE;
}

/* A moment that is no turning point gets the short time, whatever its length. */
double
quo_run_moment_pause (const QuoRunMoment *moment)
{
  return moment->priority > QUO_MOMENT_TURN ? SHORT_PAUSE : quo_caption_pause (moment->text);
}
