/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Chooses among the reasons that the protocol gives for the drawn steps.
 *
 * Harm gets its deciding step, its cause and the recovery. Any other story explains each rule once,
 * beginning with those that respond to a fault or a conflict.
 */

#include "story/figure/reasons.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/gettext.h"
#include "cards/values.h"
#include "run/algorithm/brief.h"
#include "run/index.h"
#include "run/service.h"
#include "sim/results/step-bounds.h"
#include "story/figure/reasons-harm.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

/* At most this many changes of values are considered. */
#define CHANGES_MAX 240

/* A longer line of a program does not fit into a note. */
#define LOG_LINE_MAX 80

#define KIND(name) (1U << QUO_BRIEF_##name)

/* How a picture shows a step. */
enum
{
  STEP_DRAWN = 1,
  STEP_ANSWERS, /* it sends the result of an operation */
  STEP_STORES,
};

typedef struct
{
  const QuoStory *story;
  QuoTrace *trace;
  QuoBriefReader *reader;
  QuoMap steps;    /* from the first event of each drawn step to how it is shown */
  GArray *briefs;  /* QuoBrief of those steps, in order */
  GPtrArray *used; /* the QuoBriefSpec of the chosen ones */
  GArray *reasons;
} ReasonSearch;

static gboolean
is_on_lane (const ReasonSearch *self, guint32 event)
{
  if (event < self->story->first || event >= self->story->end)
    return FALSE;
  quo_each (const guint, lane, self->story->lanes)
    if (*lane == quo_trace_node (self->trace, event))
      return TRUE;
  return FALSE;
}

static void
mark_step (ReasonSearch *self, guint32 event, int how)
{
  if (!is_on_lane (self, event))
    return;

  QuoSim *sim = quo_run_sim (self->story->run);

  quo_map_set (&self->steps, quo_sim_step_first (sim, event), how);
  quo_map_set (&self->steps, quo_sim_step_first (sim, quo_event_origin (self->trace, event)), how);
}

static void
mark_roles (ReasonSearch *self, guint node)
{
  const QuoStory *story = self->story;
  guint n;
  const QuoRoleSpan *spans
    = quo_trace_index_spans (quo_run_index (story->run), node, story->end, &n);

  for (guint i = MAX (quo_count_before (spans, n, sizeof *spans, story->first), 1);
       i < n && spans[i].event < story->end; i++)
    if (spans[i].role != spans[i - 1].role && !quo_story_is_folded (story, &spans[i]))
      mark_step (self, spans[i].event, STEP_DRAWN);
}

static void
mark_steps (ReasonSearch *self)
{
  const QuoStory *story = self->story;
  QuoTraceCall call;

  quo_each (const QuoStoryEvent, drawn, story->events)
    {
      mark_step (self, drawn->event, STEP_DRAWN);
      mark_step (self, quo_trace_peer (self->trace, drawn->event), STEP_DRAWN);
    }
  quo_each (const guint, lane, story->lanes)
    if (story->has_roles && *lane < quo_trace_n_nodes (self->trace))
      mark_roles (self, *lane);
  quo_each (const QuoStoryEvent, drawn, story->events)
    if (quo_trace_call (quo_run_index (story->run), drawn->event, &call)
        && call.reply != QUO_NO_EVENT)
      mark_step (self, quo_trace_cause (self->trace, call.reply), STEP_ANSWERS);
  if (story->keys[0] == NULL)
    return;

  g_autoptr (QuoCards) cards = quo_cards_new (story->run);
  g_autoptr (GArray) changes = quo_cards_changes (cards, (const char *const *) story->keys,
                                                  story->first, story->end, CHANGES_MAX);

  quo_each (const QuoValueChange, change, changes)
    if ((change->effects & (QUO_VALUE_STORED | QUO_VALUE_EXPIRED)) != 0)
      mark_step (self, change->event, STEP_STORES);
}

static gboolean
stores_value (const ReasonSearch *self, const QuoBrief *brief)
{
  return quo_map_get (&self->steps, brief->step) == STEP_STORES;
}

/* Under load, messages overtake each other, so nodes refuse some although no fault has touched them. */
static gboolean
is_routine_repair (const ReasonSearch *self, const QuoBrief *brief)
{
  QuoTraceIndex *index = quo_run_index (self->story->run);
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n);
  QuoFlight refusal;

  if (brief->spec->kind != QUO_BRIEF_RECOVERY || !quo_run_has_random_load (self->story->run)
      || !quo_trace_flight (index, brief->step, &refusal) || !refusal.is_refusal)
    return FALSE;
  for (guint i = 0; i < n && faults[i]->begin < brief->step; i++)
    if (quo_fault_span_affects (faults[i], refusal.to, refusal.from))
      return FALSE;
  return TRUE;
}

/* A reason refers to the message that its step receives, so that message must be drawn. */
static void
read_briefs (ReasonSearch *self)
{
  const QuoStory *story = self->story;
  const char *key = g_strv_length (story->keys) == 1 ? story->keys[0] : NULL;
  QuoBrief brief;

  for (guint32 i = story->first; i < story->end; i++)
    {
      /* A drawn operation may end because of a key that is not drawn. */
      const char *about = quo_map_get (&self->steps, i) == STEP_ANSWERS ? NULL : key;

      if (!quo_map_contains (&self->steps, i)
          || !quo_brief_of_step (self->reader, i, about, &brief))
        continue;

      guint32 trigger = quo_event_trigger (self->trace, i);
      gboolean has_context = trigger == QUO_NO_EVENT || quo_story_lookup (story, trigger) != NULL
                             || brief.spec->kind == QUO_BRIEF_BUG;

      if (has_context && !is_routine_repair (self, &brief)
          && (!brief.spec->is_about_value || quo_map_get (&self->steps, i) != STEP_DRAWN))
        g_array_append_val (self->briefs, brief);
    }
}

static gboolean
is_repetition (const ReasonSearch *self, const QuoBrief *brief)
{
  quo_each (const QuoStoryReason, reason, self->reasons)
    if (reason->event == brief->step || quo_gist_equal (&reason->gist, &brief->gist))
      return TRUE;
  return FALSE;
}

static gboolean
is_new (const ReasonSearch *self, const QuoBrief *brief)
{
  return !is_repetition (self, brief) && !g_ptr_array_find (self->used, brief->spec, NULL);
}

/* Returns the send of a refusal that @step receives, or sends to a node; or QUO_NO_EVENT. */
static guint32
find_refusal (const ReasonSearch *self, guint32 step)
{
  QuoFlight flight;

  quo_each (const QuoStoryEvent, drawn, self->story->events)
    {
      if (!quo_trace_flight (quo_run_index (self->story->run), drawn->event, &flight)
          || !flight.is_refusal || flight.to >= quo_trace_n_nodes (self->trace))
        continue;
      if (flight.end == step || quo_event_origin (self->trace, flight.send) == step)
        return flight.send;
    }
  return QUO_NO_EVENT;
}

/* Returns whether @brief, which may be NULL, was added. */
static gboolean
add (ReasonSearch *self, QuoStoryReasonKind kind, const QuoBrief *brief)
{
  if (brief == NULL || self->reasons->len == QUO_REASONS_MAX || !is_on_lane (self, brief->step))
    return FALSE;

  QuoStoryReason reason = { kind,
                            brief->step,
                            quo_trace_node (self->trace, brief->step),
                            QUO_NO_EVENT,
                            g_strdup (brief->text),
                            brief->note,
                            brief->gist };
  QuoFlight flight;

  if (brief->spec->kind == QUO_BRIEF_QUORUM
      && quo_trace_flight (quo_run_index (self->story->run), brief->step, &flight)
      && flight.is_reply)
    reason.reply = flight.send;
  else if (brief->spec->kind == QUO_BRIEF_OBSTACLE)
    reason.reply = find_refusal (self, brief->step);
  g_array_append_val (self->reasons, reason);
  g_ptr_array_add (self->used, (gpointer) brief->spec);
  return TRUE;
}

/* Returns the first unexplained rule of @kinds at @node from the event @from on, or NULL. A rule is
 * explained where it first stores a value, if it ever does. */
static const QuoBrief *
find_first (const ReasonSearch *self, guint kinds, guint node, guint32 from)
{
  const QuoBrief *found = NULL;

  quo_each (const QuoBrief, brief, self->briefs)
    {
      gboolean is_wanted
        = (kinds >> brief->spec->kind & 1) != 0 && brief->step >= from
          && (node == QUO_ANYBODY || node == quo_trace_node (self->trace, brief->step));

      if (!is_wanted || !is_new (self, brief) || (found != NULL && found->spec != brief->spec))
        continue;
      if (stores_value (self, brief))
        return brief;
      if (found == NULL)
        found = brief;
    }
  return found;
}

/* Returns the last unexplained rule of @kind up to the event @last, or NULL. */
static const QuoBrief *
find_last (const ReasonSearch *self, QuoBriefKind kind, guint32 last)
{
  const QuoBrief *found = NULL;

  quo_each (const QuoBrief, brief, self->briefs)
    if (brief->spec->kind == kind && brief->step <= last && is_new (self, brief))
      found = brief;
  return found;
}

/* A rule that a node applies again and again is explained where the picture shows it. */
static gboolean
add_decision (ReasonSearch *self, const QuoBrief *decision)
{
  if (quo_map_contains (&self->steps, decision->step))
    return add (self, QUO_WHY_DECISION, decision);
  quo_each (const QuoBrief, brief, self->briefs)
    if (quo_gist_equal (&brief->gist, &decision->gist))
      return add (self, QUO_WHY_DECISION, brief);
  return FALSE;
}

static gboolean
misses_lost_write (const ReasonSearch *self, const QuoHarm *harm)
{
  const QuoFinding *loss = quo_answer_find (self->story->answer, &quo_kind_lost_write);

  return loss != NULL && loss->evidence->len > 0
         && g_array_index (loss->evidence, guint32, 0) == harm->write;
}

/* Whether there is no harm, or only an outage. */
static gboolean
is_safe (const QuoHarm *harm)
{
  return harm->finding == NULL || harm->finding->kind->rank == QUO_CLASS_LIVENESS;
}

/* If the step of @detail only acts on a message, returns the recovery rule by which that was sent, at
 * its first drawn use. Otherwise returns NULL. */
static const QuoBrief *
find_recovery_behind (const ReasonSearch *self, const QuoBrief *detail)
{
  guint32 send = quo_event_trigger (self->trace, detail->step);
  const QuoBrief *sender = NULL;

  if (detail->spec->kind != QUO_BRIEF_DETAIL || send == QUO_NO_EVENT)
    return NULL;

  guint32 step
    = quo_sim_step_first (quo_run_sim (self->story->run), quo_event_origin (self->trace, send));

  quo_each (const QuoBrief, brief, self->briefs)
    if (brief->step == step && brief->spec->kind == QUO_BRIEF_RECOVERY)
      sender = brief;
  quo_each (const QuoBrief, brief, self->briefs)
    if (sender != NULL && quo_gist_equal (&brief->gist, &sender->gist))
      return brief;
  return NULL;
}

/* Returns whether @decision was added. The message that ends an outage is explained by its sender
 * instead. */
static gboolean
explain_step (ReasonSearch *self, const QuoHarm *harm, const QuoBrief *decision)
{
  const QuoBrief *recovery = is_safe (harm) ? find_recovery_behind (self, decision) : NULL;

  if (recovery == NULL)
    return add_decision (self, decision);
  if (is_new (self, recovery))
    add (self, QUO_WHY_RECOVERY, recovery);
  return FALSE;
}

/* Without a known deciding step, the step that produces the harm takes its place, unless it
 * merely completes a quorum or reveals a lost write. */
static gboolean
explain_decision (ReasonSearch *self, const QuoHarm *harm)
{
  const char *key = harm->finding != NULL ? harm->finding->key : NULL;
  QuoBrief brief;

  if (harm->cause != NULL && harm->cause->decision != QUO_NO_EVENT
      && quo_brief_of_step (self->reader, harm->cause->decision, key, &brief)
      && explain_step (self, harm, &brief))
    return TRUE;
  if (misses_lost_write (self, harm)
      || (!is_safe (harm) && quo_run_is_served_authoritatively (self->story->run, harm->event)))
    return FALSE;
  return (quo_brief_of_operation (self->reader, harm->event, &brief)
          || quo_brief_of_step (self->reader, harm->event, key, &brief))
         && brief.spec->kind != QUO_BRIEF_QUORUM && explain_step (self, harm, &brief);
}

static gboolean
explain_missed_write (ReasonSearch *self, const QuoHarm *harm)
{
  QuoRun *run = self->story->run;
  QuoTraceCall write;
  char buffer[32];

  if (!quo_harm_is_missed_message (harm, run) || !is_on_lane (self, harm->message)
      || quo_story_lookup (self->story, quo_trace_cause (self->trace, harm->message)) == NULL
      || !quo_trace_call (quo_run_index (run), harm->write, &write))
    return FALSE;

  QuoStoryReason reason
    = { QUO_WHY_CAUSE, harm->message, quo_trace_node (self->trace, harm->message), QUO_NO_EVENT,
        .note = QUO_NO_EVENT };
  const char *node = quo_trace_label (self->trace, reason.node, buffer);
  g_autoptr (GString) key = g_string_new (NULL), value = g_string_new (NULL);

  quo_describe_name (self->trace, write.key, key);
  quo_describe_name (self->trace, write.argument, value);
  if (write.kind == QUO_OP_WRITE && write.argument != 0)
    /* Translators: a node, a key and a value. */
    reason.text = g_strdup_printf (_ ("%s misses %s = %s here."), node, key->str, value->str);
  else
    /* Translators: a node and a key. */
    reason.text = g_strdup_printf (_ ("%s misses the update of %s here."), node, key->str);
  g_array_append_val (self->reasons, reason);
  return TRUE;
}

/* The stale read that reveals a lost write also knows the message that should have carried it. */
static void
explain_missed_or_lost_write (ReasonSearch *self, const QuoHarm *harm)
{
  const QuoAnswer *answer = self->story->answer;

  if (harm->finding == NULL || harm->finding->kind != &quo_kind_lost_write)
    {
      explain_missed_write (self, harm);
      return;
    }
  quo_each (const QuoFinding, finding, answer->findings)
    {
      QuoHarm symptom = quo_answer_harm (answer, finding, self->story->run);

      if (symptom.write == harm->call && explain_missed_write (self, &symptom))
        return;
    }
}

/* Whether @node stores a value after the event @first, and before the step @end. */
static gboolean
stores_between (const ReasonSearch *self, guint node, guint32 first, guint32 end)
{
  for (guint32 i = first + 1; i < end; i++)
    if (quo_trace_node (self->trace, i) == node && quo_map_get (&self->steps, i) == STEP_STORES)
      return TRUE;
  return FALSE;
}

static void
explain_harm (ReasonSearch *self, const QuoHarm *harm)
{
  guint node = QUO_ANYBODY;

  if (explain_decision (self, harm))
    node = g_array_index (self->reasons, QuoStoryReason, self->reasons->len - 1).node;
  else
    add (self, QUO_WHY_RULE, find_last (self, QUO_BRIEF_OBSTACLE, harm->event));
  if (!add (self, QUO_WHY_RULE, find_last (self, QUO_BRIEF_BUG, harm->event)))
    explain_missed_or_lost_write (self, harm);

  const QuoBrief *recovery = find_first (self, KIND (RECOVERY), node, harm->event);

  /* Progress elsewhere ends an outage, but does not correct a wrong result. Nor does the repair of
 * a copy that has caught up. */
  gboolean is_outage = is_safe (harm);

  if (recovery != NULL && !is_outage && stores_between (self, node, harm->event, recovery->step))
    return;
  if (recovery == NULL && is_outage)
    recovery = find_first (self, KIND (RECOVERY), QUO_ANYBODY, harm->event);
  if (recovery == NULL && is_outage)
    recovery = find_first (self, KIND (QUORUM), QUO_ANYBODY, harm->event);
  add (self, QUO_WHY_RECOVERY, recovery);
}

static void
explain_rules (ReasonSearch *self, guint32 from)
{
  static const guint once[] = { KIND (BUG), KIND (OBSTACLE), KIND (RECOVERY) };
  static const guint all[] = { KIND (QUORUM), KIND (OBSTACLE) | KIND (RECOVERY) };

  for (guint i = 0; i < G_N_ELEMENTS (once); i++)
    add (self, QUO_WHY_RULE, find_first (self, once[i], QUO_ANYBODY, from));
  for (guint i = 0; i < G_N_ELEMENTS (all); i++)
    for (guint k = 0; k < QUO_REASONS_MAX; k++)
      add (self, QUO_WHY_RULE, find_first (self, all[i], QUO_ANYBODY, from));
}

/* Ordinary rules are explained only if nothing else is. Under an author's captions, one is enough. */
static void
explain_ordinary_rules (ReasonSearch *self, guint32 from)
{
  guint n_max = self->story->n_captions > 0 ? 1 : QUO_REASONS_MAX;

  if (self->reasons->len > 0)
    return;
  for (guint i = 0; i < n_max; i++)
    add (self, QUO_WHY_RULE, find_first (self, KIND (RULE), QUO_ANYBODY, from));
}

/* A program has only its author's words: the last lines that it logs in drawn steps before @end. */
static void
quote_program (ReasonSearch *self, guint32 end)
{
  static const QuoBriefSpec of_log = { QUO_BRIEF_RULE };
  QuoEvent note;

  for (guint32 i = end; i-- > self->story->first && self->reasons->len < QUO_REASONS_MAX;)
    {
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_NOTE)
        continue;

      g_autoptr (GString) line = g_string_new (NULL);

      quo_trace_read (self->trace, i, &note);
      quo_describe_note (self->trace, &note, line);

      QuoBrief brief = { &of_log, quo_sim_step_first (quo_run_sim (self->story->run), i), i,
                         g_strstrip (line->str) };
      gboolean fits = *brief.text != '\0' && g_utf8_strlen (brief.text, -1) <= LOG_LINE_MAX;

      quo_gist_add_event (&brief.gist, self->trace, i);
      if (fits && quo_map_contains (&self->steps, brief.step) && !is_repetition (self, &brief))
        add (self, QUO_WHY_RULE, &brief);
    }
}

static int
compare_reasons (gconstpointer a, gconstpointer b)
{
  const QuoStoryReason *one = a, *other = b;

  return (one->event > other->event) - (one->event < other->event);
}

static void
clear_reason (gpointer reason)
{
  g_free (((QuoStoryReason *) reason)->text);
}

/* An imported trace has no decisions, and a reason could reveal a hidden verdict. */
GArray *
quo_story_read_reasons (const QuoStory *story, QuoBriefReader **reader)
{
  GArray *reasons = g_array_new (FALSE, FALSE, sizeof (QuoStoryReason));

  g_array_set_clear_func (reasons, clear_reason);
  if (quo_run_scenario (story->run) == NULL || story->hides_verdict)
    return reasons;
  if (*reader == NULL)
    *reader = quo_brief_reader_new (story->run);

  g_autoptr (GArray) briefs = g_array_new (FALSE, FALSE, sizeof (QuoBrief));
  g_autoptr (GPtrArray) used = g_ptr_array_new ();
  ReasonSearch self = { story, quo_run_trace (story->run), *reader, { 0 }, briefs, used, reasons };
  QuoHarm harm = quo_story_harm (story);

  mark_steps (&self);
  read_briefs (&self);
  if (harm.event != QUO_NO_EVENT)
    explain_harm (&self, &harm);
  /* The rules of normal operation would distract from a wrong result. */
  if (reasons->len == 0 && is_safe (&harm))
    {
      /* What follows the first fault matters more than what precedes it. An excerpt is about its
 * repair, if it has one. */
      guint32 fault
        = story->faults->len > 0 ? ((const QuoFaultSpan *) story->faults->pdata[0])->begin : 0;

      explain_rules (&self, fault);
      explain_rules (&self, 0);
      if (story->is_excerpt && story->faults->len > 0)
        explain_ordinary_rules (&self, ((const QuoFaultSpan *) story->faults->pdata[0])->end);
      explain_ordinary_rules (&self, fault);
      explain_ordinary_rules (&self, 0);
    }
  if (quo_trace_declaration (self.trace)->has_programs)
    quote_program (&self, MIN (harm.event, story->end));
  quo_map_clear (&self.steps);
  g_array_sort (reasons, compare_reasons);
  g_assert (reasons->len <= QUO_REASONS_MAX);
  return reasons;
}

GArray *
quo_story_find_reasons (const QuoStory *story)
{
  g_autoptr (QuoBriefReader) reader = NULL;

  return quo_story_read_reasons (story, &reader);
}
