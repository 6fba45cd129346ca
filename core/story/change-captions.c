/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Chooses the reasons that explain what an edit has caused.
 *
 * A candidate is a step or a loss after the first difference, with a reason that its node never gave
 * in the rest of the previous run. A step that only happens at another time is therefore none.
 */

#include "story/change-private.h"

#include "answer/reason.h"
#include "base/each.h"
#include "cards/values.h"
#include "run/algorithm/brief.h"
#include "run/algorithm/stepper.h"
#include "run/index.h"
#include "sim/step-bounds.h"
#include "story/relevance.h"

/* A longer reason gives way to its brief. */
#define WORDS_MAX 25

/* So many changes of values are examined. */
#define CHANGES_MAX 1000

/* The most important comes first. */
typedef enum
{
  MERIT_TROUBLE, /* a bug, an obstacle, a recovery, a restart or a discarded value */
  MERIT_ROLE,
  MERIT_QUORUM,
  MERIT_SUBJECT,
  MERIT_NONE,
} CaptionMerit;

/* The texts belong to the search. */
typedef struct
{
  guint32 event;
  const char *text; /* NULL for a loss */
  const char *rule;
  CaptionMerit merit;
  gboolean is_chosen;
} CaptionCandidate;

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  GHashTable *given; /* the reasons that the previous run, or an earlier candidate, has given */
  GStringChunk *texts;
  GArray *candidates;
  guint n_chosen;
  const volatile gint *is_cancelled;
} CaptionSearch;

/* Returns whether the node of @event gives @reason for the first time. */
static gboolean
note_reason (CaptionSearch *self, QuoTrace *trace, guint32 event, const char *reason)
{
  g_autofree char *timeless = quo_text_without_times (reason);
  char buffer[32];
  const char *node = quo_trace_label (trace, quo_trace_node (trace, event), buffer);

  return g_hash_table_add (self->given, g_strconcat (node, "\n", timeless, NULL));
}

static gboolean
note_loss (CaptionSearch *self, QuoRun *run, guint32 event)
{
  QuoFlight flight;

  if (!quo_trace_flight (quo_run_index (run), event, &flight))
    return FALSE;

  g_autofree char *reason
    = g_strdup_printf ("%u %u %u %d", flight.from, flight.to, flight.message, (int) flight.loss);

  return note_reason (self, quo_run_trace (run), event, reason);
}

static guint
count_words (const char *text)
{
  guint n = 1;

  for (; *text != '\0'; text++)
    n += *text == ' ';
  return n;
}

/* @brief may have no spec. */
static CaptionMerit
judge_step (const CaptionSearch *self, const QuoAlgorithmStep *step, const QuoBrief *brief)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  QuoBriefKind kind = brief->spec != NULL ? brief->spec->kind : QUO_BRIEF_DETAIL;

  if (kind == QUO_BRIEF_BUG || kind == QUO_BRIEF_OBSTACLE || kind == QUO_BRIEF_RECOVERY
      || step->kind == QUO_EVENT_RESTART)
    return MERIT_TROUBLE;
  if (step->node < quo_trace_n_nodes (self->trace)
      && quo_trace_index_span_at (index, step->node, step->first).role
           != quo_trace_index_span_at (index, step->node, step->last + 1).role)
    return MERIT_ROLE;
  if (kind == QUO_BRIEF_QUORUM)
    return MERIT_QUORUM;

  gboolean is_idle_timeout
    = step->kind == QUO_EVENT_TIMEOUT && step->sent->len == 0 && brief->spec == NULL;
  QuoLevel level = quo_relevance_level (quo_run_relevance (self->run), step->first);

  return level == QUO_LEVEL_SUBJECT && !is_idle_timeout ? MERIT_SUBJECT : MERIT_NONE;
}

static const char *
name_rule (const QuoAlgorithmStep *step, const QuoBrief *brief)
{
  if (brief->spec != NULL && brief->spec->says != NULL)
    return brief->spec->says;
  if (step->listing == NULL)
    return step->heading;
  quo_each (const QuoListingLine, line, step->listing->lines)
    if (line->is_deciding)
      return line->text;
  return step->listing->id;
}

/* @reason is the sentence of @step, or else its brief. */
static void
add_step (CaptionSearch *self,
          const QuoAlgorithmStep *step,
          const QuoBrief *brief,
          const char *reason)
{
  gboolean is_too_long = count_words (reason) > WORDS_MAX && brief->spec != NULL;
  CaptionCandidate candidate
    = { step->first, g_string_chunk_insert (self->texts, is_too_long ? brief->text : reason),
        g_string_chunk_insert_const (self->texts, name_rule (step, brief)),
        judge_step (self, step, brief) };

  g_array_append_val (self->candidates, candidate);
}

/* Notes the reasons of @run from the event @first on. In the new run, it adds the candidates. */
static void
read_reasons (CaptionSearch *self, QuoRun *run, guint32 first)
{
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (QuoBriefReader) briefs = quo_brief_reader_new (run);
  QuoTrace *trace = quo_run_trace (run);
  gboolean is_new_run = run == self->run;

  for (guint32 i = first; i < quo_trace_length (trace); i++)
    {
      if (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled) != 0)
        return;
      if (quo_trace_kind (trace, i) == QUO_EVENT_LOSE && note_loss (self, run, i) && is_new_run)
        g_array_append_val (self->candidates, ((CaptionCandidate){ i, .merit = MERIT_NONE }));

      gboolean is_in_step = i == first && quo_sim_continues_step (quo_run_sim (run), i);

      if (!is_in_step && !quo_sim_is_stop (quo_run_sim (run), i))
        continue;

      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, self->is_cancelled);
      QuoBrief brief = { NULL };

      if (step == NULL || step->node == G_MAXUINT)
        continue;
      quo_brief_of_step (briefs, i, NULL, &brief);

      const char *reason = step->sentence.text != NULL ? step->sentence.text : brief.text;

      if (reason != NULL && note_reason (self, trace, step->first, reason) && is_new_run)
        add_step (self, step, &brief, reason);
    }
}

/* Returns the candidate for the step of @event, which may be QUO_NO_EVENT; or NULL. */
static CaptionCandidate *
find_candidate (CaptionSearch *self, guint32 event)
{
  if (event == QUO_NO_EVENT)
    return NULL;

  guint32 step = quo_sim_step_first (quo_run_sim (self->run), event);

  quo_each (CaptionCandidate, candidate, self->candidates)
    if (candidate->event == step && candidate->text != NULL)
      return candidate;
  return NULL;
}

static void
raise_discards (CaptionSearch *self, guint32 first)
{
  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  g_autoptr (GArray) changes
    = quo_cards_changes (cards, NULL, first, quo_trace_length (self->trace), CHANGES_MAX);

  quo_each (const QuoValueChange, change, changes)
    {
      gboolean discards = (change->effects & (QUO_VALUE_DISCARDED | QUO_VALUE_REJECTED)) != 0;
      CaptionCandidate *candidate = discards ? find_candidate (self, change->event) : NULL;

      if (candidate != NULL)
        candidate->merit = MERIT_TROUBLE;
    }
}

/* Each rule and each instant has at most one caption. @candidate may be NULL. */
static void
choose (CaptionSearch *self, CaptionCandidate *candidate)
{
  if (candidate == NULL || self->n_chosen == QUO_CHANGE_CAPTIONS_MAX)
    return;

  QuoTime time = quo_trace_time (self->trace, candidate->event);

  quo_each (const CaptionCandidate, other, self->candidates)
    if (other->is_chosen
        && (other->rule == candidate->rule || quo_trace_time (self->trace, other->event) == time))
      return;
  candidate->is_chosen = TRUE;
  self->n_chosen++;
}

static guint32
find_deciding_step (CaptionSearch *self, guint32 call)
{
  if (call == QUO_NO_EVENT)
    return QUO_NO_EVENT;

  g_autoptr (QuoEventReason) reason = quo_event_reason_new (self->run, call, self->is_cancelled);

  return reason->step;
}

static void
add_caption (QuoRunChange *change, CaptionSearch *search, const CaptionCandidate *candidate)
{
  g_autoptr (QuoEventReason) loss
    = candidate->text == NULL ? quo_event_reason_new (search->run, candidate->event, NULL) : NULL;
  QuoChangeCaption caption = { candidate->event, quo_trace_time (search->trace, candidate->event),
                               g_strdup (loss != NULL ? loss->text : candidate->text) };

  g_assert (caption.text != NULL);
  g_array_append_val (change->captions, caption);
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
  g_autoptr (GHashTable) given = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GStringChunk) texts = g_string_chunk_new (4096);
  g_autoptr (GArray) candidates = g_array_new (FALSE, FALSE, sizeof (CaptionCandidate));
  CaptionSearch search = { now->run, now->trace, given, texts, candidates, 0, is_cancelled };

  read_reasons (&search, continued, first);
  read_reasons (&search, now->run, first);
  if (candidates->len == 0)
    return;
  raise_discards (&search, first);
  choose (&search, &g_array_index (candidates, CaptionCandidate, 0));
  choose (&search, find_candidate (&search, quo_change_find_finding (now, before)));
  choose (&search,
          find_candidate (&search,
                          find_deciding_step (&search, quo_change_find_result (now, before))));
  for (CaptionMerit merit = MERIT_TROUBLE; merit < MERIT_NONE; merit++)
    quo_each (CaptionCandidate, candidate, candidates)
      if (candidate->merit == merit)
        choose (&search, candidate);
  quo_each (const CaptionCandidate, candidate, candidates)
    if (candidate->is_chosen)
      add_caption (self, &search, candidate);
}
