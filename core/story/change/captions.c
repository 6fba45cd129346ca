/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Chooses the captions of an edit: its action, and the best moments that the previous run lacks.
 *
 * A changed setting often changes no moment. So captions are added from the steps after the first
 * difference that have a reason which their node never gave in the rest of the previous run.
 */

#include "story/change/change-private.h"

#include "base/each.h"
#include "run/algorithm/brief.h"
#include "run/algorithm/stepper.h"
#include "run/index.h"
#include "sim/results/step-bounds.h"
#include "story/figure/story-private.h"
#include "story/moments/moments.h"

/* Besides its action, an edit tells so many moments. Reasons fill up to the second number. */
#define MOMENTS_MAX  4
#define CAPTIONS_MIN 3

typedef struct
{
  QuoRunChange *change;
  QuoBriefReader *briefs; /* of the run that is being read */
  QuoMap given;           /* the reasons that the previous run, or an earlier step, has given */
  GHashTable *rules;      /* the briefs and rules that a caption tells */
  const volatile gint *is_cancelled;
} CaptionSearch;

/* The end of an operation moves with any edit, but a fault only if it is edited itself. */
static gboolean
is_moved_action (const QuoRunMoment *moment,
                 const QuoNarrative *before,
                 QuoTrace *trace,
                 QuoTime from)
{
  gboolean is_fault = quo_kind_is_in (quo_trace_kind (trace, moment->event), QUO_KINDS_FAULT);

  quo_each_pointer (const QuoRunMoment, old, before->moments)
    if (old->time == moment->time && quo_gist_equal (&old->gist, &moment->gist))
      return FALSE;
  return moment->is_action && (is_fault || moment->time == from);
}

/* Returns the moments of @now from the time @from on that @before does not have as often. */
static GPtrArray *
list_new_moments (const QuoNarrative *now,
                  const QuoNarrative *before,
                  QuoTrace *trace,
                  QuoTime from)
{
  g_autoptr (GPtrArray) old = g_ptr_array_new ();
  GPtrArray *moments = g_ptr_array_new ();
  guint nth;

  quo_each_pointer (QuoRunMoment, moment, before->moments)
    if (moment->time >= from)
      g_ptr_array_add (old, &moment->gist);
  quo_each_pointer (QuoRunMoment, moment, now->moments)
    {
      gboolean is_edited = is_moved_action (moment, before, trace, from);

      if (moment->time < from || moment->is_ending)
        continue;
      if (!is_edited
          && g_ptr_array_find_with_equal_func (old, &moment->gist,
                                               (GEqualFunc) quo_gist_equal_but_for_times, &nth))
        g_ptr_array_remove_index_fast (old, nth);
      else
        g_ptr_array_add (moments, moment);
    }
  return moments;
}

/* Returns whether the edit has an action. */
static gboolean
add_moments (QuoRunChange *self,
             const QuoNarrative *now,
             const QuoNarrative *before,
             QuoTrace *trace)
{
  g_autoptr (GPtrArray) moments = list_new_moments (now, before, trace, self->from);
  g_autoptr (GPtrArray) best = g_ptr_array_new ();
  gboolean has_action = FALSE;

  quo_each_pointer (QuoRunMoment, moment, moments)
    if (moment->is_action && !has_action)
      {
        has_action = TRUE;
        self->needs_intro = moment->time > self->from;
      }
    else
      g_ptr_array_add (best, moment);
  g_ptr_array_sort (best, quo_run_moment_compare_importance);
  for (guint i = MOMENTS_MAX; i < best->len; i++)
    g_ptr_array_remove (moments, best->pdata[i]);
  quo_each_pointer (const QuoRunMoment, moment, moments)
    {
      QuoChangeCaption caption = { moment->event, moment->time, g_strdup (moment->text),
                                   moment->until, moment->reason_length };

      g_array_append_val (self->captions, caption);
    }
  return has_action;
}

/* Returns whether the node of @event gives @reason for the first time. */
static gboolean
note_reason (CaptionSearch *self, QuoTrace *trace, guint32 event, QuoGist reason)
{
  quo_gist_add_participant (&reason, trace, quo_trace_node (trace, event));
  return quo_map_set (&self->given, (gint64) (reason.timeless >> 1), TRUE);
}

/* Each rule and each instant has at most one caption. */
static void
add_step (CaptionSearch *self, const QuoAlgorithmStep *step, const QuoBrief *brief)
{
  QuoChangeCaption caption = { step->first, step->time, .until = QUO_TIME_NEVER };
  gconstpointer rule = brief->spec != NULL ? (gconstpointer) brief->spec : step->sentence.rule;
  QuoGist gist;
  guint place = 0;

  if (!g_hash_table_add (self->rules, (gpointer) rule))
    return;
  quo_each (const QuoChangeCaption, other, self->change->captions)
    if (other->time == caption.time)
      return;
    else if (other->time < caption.time)
      place++;
  caption.text = quo_brief_caption (self->briefs, step->first, &gist);
  if (caption.text != NULL)
    g_array_insert_val (self->change->captions, place, caption);
}

static gboolean
is_news (QuoRun *run, const QuoAlgorithmStep *step, const QuoBrief *brief)
{
  gboolean is_idle_timeout
    = step->kind == QUO_EVENT_TIMEOUT && step->sent->len == 0 && brief->spec == NULL;

  return !is_idle_timeout
         && quo_relevance_level (quo_run_relevance (run), step->first) == QUO_LEVEL_SUBJECT;
}

/* Notes the reasons of @run from the event @first on. With @adds, it adds new ones as captions, and
 * with @needs_first at least the first. */
static void
read_reasons (CaptionSearch *self, QuoRun *run, guint32 first, gboolean adds, gboolean needs_first)
{
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (QuoBriefReader) briefs = quo_brief_reader_new (run);
  QuoTrace *trace = quo_run_trace (run);

  self->briefs = briefs;
  for (guint32 i = first; i < quo_trace_length (trace); i++)
    {
      gboolean is_done = adds && !needs_first && self->change->captions->len >= CAPTIONS_MIN;
      gboolean is_in_step = i == first && quo_sim_continues_step (quo_run_sim (run), i);

      if (is_done || (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled) != 0))
        return;
      if (!is_in_step && !quo_sim_is_stop (quo_run_sim (run), i))
        continue;

      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, self->is_cancelled);
      QuoBrief brief = { NULL };

      if (step == NULL || step->node == G_MAXUINT)
        continue;
      quo_brief_of_step (briefs, i, NULL, &brief);

      QuoGist reason = step->sentence.text != NULL ? step->sentence.gist : brief.gist;

      if (reason.n_words == 0 || !note_reason (self, trace, step->first, reason) || !adds)
        continue;
      if (needs_first || is_news (run, step, &brief))
        add_step (self, step, &brief);
      needs_first = FALSE;
    }
}

/* @continued is the previous run for at least as long as the new one. Both have the same events
 * before the index @first. */
void
quo_change_choose_captions (QuoRunChange *self,
                            const QuoComparedRun *now,
                            const QuoComparedRun *before,
                            QuoRun *continued,
                            guint32 first,
                            const volatile gint *is_cancelled)
{
  const QuoNarrative *narrative = quo_run_narrate (now->run, is_cancelled);
  const QuoNarrative *previous = quo_run_narrate (before->run, is_cancelled);

  if (narrative == NULL || previous == NULL)
    return;

  gboolean has_action = add_moments (self, narrative, previous, now->trace);
  g_autoptr (GHashTable) rules = g_hash_table_new (NULL, NULL);
  CaptionSearch search = { self, .rules = rules, .is_cancelled = is_cancelled };

  if (has_action && self->captions->len >= CAPTIONS_MIN)
    return;
  read_reasons (&search, continued, first, FALSE, FALSE);
  read_reasons (&search, now->run, first, TRUE, !has_action);
  quo_map_clear (&search.given);
}
