/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The moments of the third and fourth priority: what the nodes do about the script's actions.
 *
 * A step has at most one, and none if it is told already. A rule is told once between two faults or
 * repairs, together with the nodes that soon do the same.
 */

#include "story/moments/moments-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "sim/results/step-bounds.h"
#include "story/figure/story-private.h"
#include "story/moments/claims.h"
#include "story/moments/sentences.h"
#include "trace/annotations.h"
#include "trace/notes.h"
#include "trace/scan.h"
#include "trace/votes.h"

/* Between two actions, so many consequences are told, and so many routine moments. */
#define MOMENTS_MAX 4

/* So many changes of values are examined. */
#define CHANGES_MAX 1000

#define MEANS(name) (G_GUINT64_CONSTANT (1) << QUO_MEANS_##name)
#define DECISIONS   (MEANS (COMMITTED) | MEANS (ABORTED) | MEANS (COMPENSATED) | MEANS (CHOSEN))
/* An operation, a command, a turn or a quorum says what these notes do. */
#define PLAIN_NOTES                                                                           \
  (MEANS (NOTHING) | MEANS (WRITTEN) | MEANS (LOCAL_EVENT) | MEANS (DURABLE) | MEANS (LEADER) \
   | MEANS (SPREADING))

/* Routine has a rank only in this file. */
#define RANK_ROUTINE (QUO_RANK_PROGRESS + 1)

/* How a step is told. */
enum
{
  TOLD = 1,
  TOLD_AS_ACTION,
};

/* Why a step is worth a moment. */
typedef struct
{
  guint rank;
  gconstpointer rule;           /* it is told once; NULL: every time */
  guint32 note;                 /* that says it, or QUO_NO_EVENT */
  const QuoValueChange *change; /* that says it, or NULL */
  gboolean is_decision;
  guint32 forwarded; /* the call of the write that the step passes on, if @is_forwarding */
  gboolean is_forwarding;
} StepMerit;

typedef struct
{
  QuoNarrator *narrator;
  QuoTrace *trace;
  const QuoDeclaration *declaration;
  QuoCards *cards;
  GArray *changes; /* of QuoValueChange */
  gboolean has_load;
  QuoTime join_span;
  QuoMap told_steps;
  GHashTable *told_rules; /* since the last fault or repair, each with the event of its moment */
  const QuoFaultSpan *repaired; /* the latest repair, until a node has caught up; or NULL */
} ConsequenceSearch;

static void
offer (StepMerit *best, StepMerit merit)
{
  if (merit.rank < best->rank)
    *best = merit;
}

/* Whether a moment tells that the candidacy at @note is won. */
static gboolean
wins_next (const ConsequenceSearch *self, const QuoEvent *note)
{
  guint32 win = quo_trace_find_win (self->narrator->index, note->index);

  return win != QUO_NO_EVENT && quo_narrator_find_step (self->narrator, win) != NULL;
}

/* Whether the role of @node has @meaning just before @event. */
static gboolean
has_role (const ConsequenceSearch *self, guint node, guint32 event, QuoMeaning meaning)
{
  guint32 roles = quo_declaration_roles_meaning (self->declaration, meaning);

  return (roles >> quo_trace_index_span_at (self->narrator->index, node, event).role & 1) != 0;
}

static void
judge_note (const ConsequenceSearch *self, guint32 event, StepMerit *best)
{
  QuoNote decoded;
  QuoEvent note;
  guint64 meaning = G_GUINT64_CONSTANT (1) << quo_trace_note (self->trace, event, &decoded);

  quo_trace_read (self->trace, event, &note);

  const QuoNoteSpec *spec = &self->declaration->notes[note.what];
  gboolean is_role = (meaning & (MEANS (CANDIDATE) | MEANS (LEADER) | MEANS (IN_DOUBT))) != 0;

  if ((meaning & DECISIONS) != 0)
    offer (best, (StepMerit){ QUO_RANK_DECISION, self->has_load ? spec : NULL, event,
                              .is_decision = TRUE });
  else if (meaning == MEANS (CANDIDATE) && wins_next (self, &note))
    offer (best, (StepMerit){ QUO_RANK_DECISION, NULL, event });
  else if (meaning == MEANS (CANDIDATE)
           && has_role (self, note.node, quo_event_origin (self->trace, event),
                        QUO_MEANS_CANDIDATE))
    offer (best, (StepMerit){ QUO_RANK_PROGRESS, self->has_load ? spec : NULL, event });
  else if (spec->tone >= QUO_TONE_WARN && !is_role)
    offer (best, (StepMerit){ QUO_RANK_EXCEPTION, spec, event });
  else if ((meaning & (PLAIN_NOTES | MEANS (IN_DOUBT))) == 0)
    offer (best, (StepMerit){ QUO_RANK_PROGRESS, spec, event });
}

/* Whether a node combines another node's value with its own: as siblings, as the elements of a set,
 * or into a value that nobody wrote. */
static gboolean
is_merge (const ConsequenceSearch *self, const QuoValueChange *change)
{
  const QuoItems *values = &change->now.values;
  QuoDatum before;

  quo_cards_stored (self->cards, change->node, change->now.key, change->event, &before);
  if (before.values.n == 0 || values->n > 1)
    return before.values.n > 0;
  return quo_declaration_is_about (self->declaration, QUO_ABOUT_REPLICAS)
         && quo_cards_writer (self->cards, &values->at[0]) == QUO_NO_NODE;
}

static void
judge_change (ConsequenceSearch *self, const QuoValueChange *change, StepMerit *best)
{
  static const char discarding, storing;
  QuoFlight flight;
  gboolean is_from_node = quo_trace_flight (self->narrator->index, change->delivery, &flight)
                          && flight.from < quo_trace_n_nodes (self->trace);

  if ((change->effects & (QUO_VALUE_DISCARDED | QUO_VALUE_REJECTED)) != 0)
    offer (best, (StepMerit){ QUO_RANK_EXCEPTION, &discarding, QUO_NO_EVENT, change });
  /* The rounds of an epidemic tell where its values arrive. */
  if ((change->effects & QUO_VALUE_STORED) == 0 || change->now.values.n == 0 || !is_from_node
      || quo_declaration_is_about (self->declaration, QUO_ABOUT_SPREAD))
    return;

  gboolean is_written = quo_cards_writer (self->cards, &change->now.values.at[0]) != QUO_NO_NODE;

  if (self->repaired != NULL && quo_fault_span_affects (self->repaired, flight.from, flight.to)
      && (self->repaired->node == QUO_ANYBODY || self->repaired->node == flight.to))
    offer (best, (StepMerit){ QUO_RANK_EXCEPTION, self->repaired, QUO_NO_EVENT, change });
  else if (!self->has_load && is_merge (self, change))
    offer (best, (StepMerit){ QUO_RANK_PROGRESS, NULL, QUO_NO_EVENT, change });
  else if (!flight.is_reply && is_written)
    offer (best, (StepMerit){ RANK_ROUTINE, &storing, QUO_NO_EVENT, change });
}

static gboolean
merges_clocks (const ConsequenceSearch *self, guint32 event)
{
  QuoChangeReader reader;
  QuoChange change;

  if (quo_trace_kind (self->trace, event) != QUO_EVENT_DELIVER
      || !quo_declaration_is_about (self->declaration, QUO_ABOUT_CLOCKS))
    return FALSE;
  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (self->declaration->fields[change.field].use == QUO_USE_STAMP
        || self->declaration->fields[change.field].use == QUO_USE_LAMPORT)
      return TRUE;
  return FALSE;
}

/* A phase is told where its first message is sent. */
static void
judge_send (const ConsequenceSearch *self, guint32 event, StepMerit *best)
{
  const QuoPhaseSpec *phase = quo_commentary_of (self->declaration)->phases;
  QuoEvent send;

  quo_trace_read (self->trace, event, &send);
  for (; phase != NULL && phase->title != NULL; phase++)
    if (g_str_equal (phase->messages[0],
                     quo_declaration_message (self->declaration, send.what)->id))
      offer (best, (StepMerit){ QUO_RANK_PROGRESS, phase, QUO_NO_EVENT });
}

/* Adds the nodes to which the events from @step to @last send a message. */
static void
list_receivers (const ConsequenceSearch *self, guint32 step, guint32 last, QuoLabelList *receivers)
{
  g_auto (QuoMap) listed = { 0 };
  char name[32];

  quo_each_event (send, self->trace, QUO_EVENT_SEND, step, last + 1)
    if (send.to < quo_trace_n_nodes (self->trace) && send.to != send.node
        && quo_map_set (&listed, send.to, TRUE))
      quo_label_list_add_text (receivers, quo_trace_label (self->trace, send.to, name));
}

/* A vote to commit, and a client's write that its node passes on, are what messages then show. */
static void
judge_routine (const ConsequenceSearch *self, guint32 step, guint32 last, StepMerit *best)
{
  static const char voting;
  QuoTraceIndex *index = self->narrator->index;
  guint node = quo_trace_node (self->trace, step);
  g_auto (QuoLabelList) receivers = { 0 };
  QuoFlight request;
  QuoTraceCall call;

  if (has_role (self, node, last + 1, QUO_MEANS_IN_DOUBT)
      && !has_role (self, node, step, QUO_MEANS_IN_DOUBT))
    offer (best, (StepMerit){ RANK_ROUTINE, &voting, QUO_NO_EVENT });

  gboolean is_write = quo_trace_flight (index, quo_event_origin (self->trace, step), &request)
                      && request.from >= quo_trace_n_nodes (self->trace)
                      && quo_trace_call (index, request.operation, &call)
                      && call.kind != QUO_OP_READ;

  if (!is_write)
    return;
  list_receivers (self, step, last, &receivers);
  if (receivers.n > 0)
    offer (best, (StepMerit){ RANK_ROUTINE, NULL, QUO_NO_EVENT, .forwarded = call.call,
                              .is_forwarding = TRUE });
}

/* The rank is G_MAXUINT if the step has no merit. */
static StepMerit
judge_step (ConsequenceSearch *self, guint32 step)
{
  guint32 last = quo_sim_step_last (quo_run_sim (self->narrator->run), step);
  StepMerit best = { G_MAXUINT };
  QuoBrief brief;
  gboolean has_brief = quo_brief_of_step (self->narrator->briefs, step, NULL, &brief);

  if (has_brief && brief.spec->kind <= QUO_BRIEF_RECOVERY)
    offer (&best, (StepMerit){ QUO_RANK_EXCEPTION, brief.spec, QUO_NO_EVENT });
  else if (has_brief && brief.spec->kind == QUO_BRIEF_QUORUM && !brief.spec->is_about_value)
    offer (&best, (StepMerit){ RANK_ROUTINE, brief.spec, QUO_NO_EVENT });
  for (guint32 i = step; i <= last; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_NOTE && !quo_trace_is_void (self->trace, i))
      judge_note (self, i, &best);
  for (guint32 i = step; i <= last && !self->has_load; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND)
      judge_send (self, i, &best);
  quo_each (const QuoValueChange, change, self->changes)
    if (change->event == step)
      judge_change (self, change, &best);
  if (!self->has_load)
    judge_routine (self, step, last, &best);
  if (!self->has_load && merges_clocks (self, step))
    offer (&best, (StepMerit){ QUO_RANK_PROGRESS, NULL, QUO_NO_EVENT });
  /* A node that only carries out another's decision comes after the exceptions. */
  if (best.is_decision && has_brief && brief.spec->kind == QUO_BRIEF_DETAIL)
    best.rank = QUO_RANK_PROGRESS;
  return best;
}

static QuoMomentDraft *
draft_forwarding (ConsequenceSearch *self, guint32 step, guint32 call)
{
  g_auto (QuoLabelList) receivers = { 0 };
  guint node = quo_trace_node (self->trace, step);
  QuoGist gist = quo_gist_of_template (self->trace, node, "{node} passes a write on to others");
  char name[32];

  list_receivers (self, step, quo_sim_step_last (quo_run_sim (self->narrator->run), step),
                  &receivers);
  quo_gist_add_event (&gist, self->trace, call);

  g_autofree char *request = quo_figure_event_label (self->trace, call);
  g_autofree char *names = quo_list_names (&receivers);
  /* Translators: a node, an operation such as “write x = 1”, and a list of other nodes. */
  char *text = g_strdup_printf (_ ("%s passes “%s” on to %s."),
                                quo_trace_label (self->trace, node, name), request, names);

  return quo_narrator_add (self->narrator, step, QUO_MOMENT_CONSEQUENCE, text, gist);
}

/* Returns NULL if there are no words for the step. A decision is worded as a turn is. */
static QuoMomentDraft *
draft_step (ConsequenceSearch *self, guint32 step, const StepMerit *merit)
{
  QuoNarrator *narrator = self->narrator;

  if (merit->is_decision)
    return quo_narrator_add_claim (narrator, &(QuoClaim){ QUO_CLAIM_NOTE, merit->note }, TRUE);
  if (merit->is_forwarding)
    return draft_forwarding (self, step, merit->forwarded);

  gboolean is_arrival = merit->change != NULL && merit->change->losers.n == 0;
  QuoMomentDraft *draft = is_arrival ? NULL : quo_narrator_add_step (narrator, step);
  guint32 note = is_arrival ? quo_event_first_note (self->trace, step) : merit->note;

  if (draft != NULL)
    return draft;
  /* The protocol's own words for a step say more than its effect on a value. */
  if (note != QUO_NO_EVENT && (!is_arrival || quo_trace_is_notable (self->trace, note)))
    return quo_narrator_add_event (narrator, step, note);
  if (merit->change == NULL)
    return NULL;

  QuoGist gist;
  char *text = quo_value_change_sentence (narrator->run, self->cards, merit->change, &gist);

  return quo_narrator_add (narrator, step, QUO_MOMENT_CONSEQUENCE, text, gist);
}

static void
set_rank (QuoMomentDraft *draft, guint rank)
{
  draft->moment.priority = rank == RANK_ROUTINE ? QUO_MOMENT_ROUTINE : QUO_MOMENT_CONSEQUENCE;
  draft->moment.rank = rank;
}

/* Whether another moment has the statement of @draft, or gives it as its reason. */
static gboolean
is_said_elsewhere (const QuoNarrator *narrator, const QuoMomentDraft *draft)
{
  quo_each_pointer (const QuoMomentDraft, other, narrator->drafts)
    if (other != draft
        && (quo_gist_equal (&other->moment.gist, &draft->moment.gist)
            || (other->reason != NULL
                && quo_gist_equal (&other->reason_gist, &draft->moment.gist))))
      return TRUE;
  return FALSE;
}

static void
tell_step (ConsequenceSearch *self, guint32 step)
{
  /* What the script makes a node do is no example of a rule. */
  if (quo_map_get (&self->told_steps, step) == TOLD_AS_ACTION)
    return;

  StepMerit merit = judge_step (self, step);
  gpointer first = NULL;

  if (merit.rank == G_MAXUINT || (merit.rank == RANK_ROUTINE && self->has_load))
    return;

  gboolean is_repeated = g_hash_table_lookup_extended (self->told_rules, merit.rule, NULL, &first);
  QuoTime since = quo_trace_time (self->trace, step)
                  - quo_trace_time (self->trace, is_repeated ? GPOINTER_TO_UINT (first) : step);

  if (!is_repeated && merit.rule != NULL)
    g_hash_table_insert (self->told_rules, (gpointer) merit.rule, GUINT_TO_POINTER (step));
  if (since > self->join_span
      || quo_map_contains (&self->told_steps, quo_event_origin (self->trace, step)))
    return;

  QuoMomentDraft *draft = draft_step (self, step, &merit);

  if (draft == NULL)
    return;
  set_rank (draft, merit.rank);
  quo_map_set (&self->told_steps, quo_event_origin (self->trace, step), TOLD);
  if (quo_narrator_join_last (self->narrator, self->join_span))
    return;
  /* Random load gives a rule a new occasion after every fault, which is no news. */
  if (is_repeated || (self->has_load && is_said_elsewhere (self->narrator, draft)))
    g_ptr_array_remove (self->narrator->drafts, draft);
}

/* A message is told once between two faults or repairs, and not under random load. */
static void
tell_milestone (ConsequenceSearch *self, guint32 event)
{
  gboolean is_send = quo_trace_kind (self->trace, event) == QUO_EVENT_SEND;
  QuoBrief brief;

  if ((is_send && self->has_load) || !quo_brief_of_milestone (self->narrator->briefs, event, &brief)
      || (is_send && !g_hash_table_add (self->told_rules, (gpointer) brief.spec)))
    return;
  /* Slides would follow a send to its arrival, but the sentence is about all the receivers. */
  set_rank (quo_narrator_add_brief (self->narrator, is_send ? brief.step : event, &brief),
            QUO_RANK_DECISION);
}

/* That a message to a crashed node is lost goes without saying. */
static void
tell_first_loss (ConsequenceSearch *self, guint32 loss, GHashTable *told_faults)
{
  QuoFlight flight;

  if (!quo_trace_flight (self->narrator->index, loss, &flight) || flight.is_copy)
    return;

  QuoClaim claim
    = { QUO_CLAIM_LOSS, flight.send, 0, quo_trace_obstacle (self->narrator->index, &flight) };
  QuoLevel level = quo_relevance_level (quo_run_relevance (self->narrator->run), flight.send);

  if (claim.fault != NULL && claim.fault->kind != QUO_FAULT_CRASH && level == QUO_LEVEL_SUBJECT
      && g_hash_table_add (told_faults, (gpointer) claim.fault)
      && quo_narrator_find (self->narrator, loss) == NULL)
    set_rank (quo_narrator_add_claim (self->narrator, &claim, FALSE), QUO_RANK_PROGRESS);
}

/* Under random load, only what relevance calls news is considered. */
static void
tell_steps (ConsequenceSearch *self)
{
  QuoRun *run = self->narrator->run;
  g_autoptr (GHashTable) told_faults = g_hash_table_new (NULL, NULL);

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      const QuoFaultSpan *fault = quo_kind_is_in (kind, QUO_KINDS_FAULT)
                                    ? quo_trace_fault_of (self->narrator->index, i)
                                    : NULL;

      if (fault != NULL)
        g_hash_table_remove_all (self->told_rules);
      if (fault != NULL && fault->end == i && fault->is_repaired)
        self->repaired = fault;
      if (kind == QUO_EVENT_LOSE)
        tell_first_loss (self, i, told_faults);
      else if (kind == QUO_EVENT_NOTE || kind == QUO_EVENT_SEND)
        tell_milestone (self, i);
      else if (quo_trace_node (self->trace, i) < quo_trace_n_nodes (self->trace)
               && quo_sim_is_stop (quo_run_sim (run), i)
               && (!self->has_load
                   || quo_relevance_level (quo_run_relevance (run), i) == QUO_LEVEL_SUBJECT))
        tell_step (self, i);
    }
}

/* Returns whether a step of @node in a range counts a reply without reaching a quorum. */
static gboolean
find_last_tally (ConsequenceSearch *self,
                 guint node,
                 guint32 first,
                 guint32 end,
                 QuoBrief *ret_brief)
{
  QuoFlight reply;

  for (guint32 i = MIN (end + 1, quo_trace_length (self->trace)); i-- > first;)
    {
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_DELIVER
          || !quo_trace_flight (self->narrator->index, i, &reply) || reply.to != node
          || !reply.is_reply || reply.is_refusal
          || !quo_brief_of_step (self->narrator->briefs, i, NULL, ret_brief))
        continue;
      return ret_brief->spec->kind == QUO_BRIEF_DETAIL && i < end;
    }
  return FALSE;
}

static int
compare_briefs (gconstpointer a, gconstpointer b)
{
  const QuoBrief *one = a, *other = b;

  return (one->step > other->step) - (one->step < other->step);
}

/* Tells the last tally of each candidate whose attempt has ended without a win. */
static void
tell_tallies (ConsequenceSearch *self)
{
  guint32 candidates = quo_declaration_roles_meaning (self->declaration, QUO_MEANS_CANDIDATE);
  guint32 leaders = quo_declaration_roles_meaning (self->declaration, QUO_MEANS_LEADER);
  g_autoptr (GArray) tallies = g_array_new (FALSE, FALSE, sizeof (QuoBrief));
  QuoBrief tally;

  for (guint node = 0; candidates != 0 && node < quo_trace_n_nodes (self->trace); node++)
    {
      guint n;
      const QuoRoleSpan *spans
        = quo_trace_index_spans (self->narrator->index, node, quo_trace_length (self->trace), &n);

      for (guint i = 0; i + 1 < n; i++)
        if ((candidates >> spans[i].role & 1) != 0 && (leaders >> spans[i + 1].role & 1) == 0
            && find_last_tally (self, node, spans[i].event, spans[i + 1].event, &tally))
          g_array_append_val (tallies, tally);
    }
  g_array_sort (tallies, compare_briefs);

  guint32 told = QUO_NO_EVENT;

  quo_each (const QuoBrief, brief, tallies)
    {
      if (!quo_map_set (&self->told_steps, brief->step, TOLD))
        continue;

      QuoMomentDraft *draft = quo_narrator_add_brief (self->narrator, brief->step, brief);

      set_rank (draft, QUO_RANK_EXCEPTION);
      if (quo_narrator_join_last (self->narrator, self->join_span))
        continue;
      if (told != QUO_NO_EVENT
          && quo_trace_next_of (self->trace, QUO_KINDS_FAULT, told) > brief->step)
        g_ptr_array_remove (self->narrator->drafts, draft);
      else
        told = brief->step;
    }
}

/* Returns the first delivery before @flight's that brings its receiver news of a later event of its
 * sender, directly or through other nodes; or QUO_NO_EVENT. */
static guint32
find_overtaker (const ConsequenceSearch *self, const QuoFlight *flight)
{
  g_auto (QuoMap) informed
    = { 0 }; /* from each node that has such news to the event that brings it */

  quo_map_set (&informed, flight->from, flight->send);
  quo_each_event (arrival, self->trace, QUO_EVENT_DELIVER, flight->send, flight->end)
    {
      guint sender = quo_trace_node (self->trace, arrival.cause);

      if (!quo_map_contains (&informed, sender) || arrival.cause <= quo_map_get (&informed, sender)
          || quo_map_contains (&informed, arrival.node))
        continue;
      if (arrival.node == flight->to)
        return arrival.index;
      quo_map_set (&informed, arrival.node, arrival.index);
    }
  return QUO_NO_EVENT;
}

/* The order of arrivals matters to clocks and broadcasts, and wherever the script delays a message. */
static void
tell_overtaken (ConsequenceSearch *self)
{
  gboolean is_about_order
    = quo_declaration_is_about (self->declaration, QUO_ABOUT_CLOCKS | QUO_ABOUT_BROADCAST);
  char names[3][32];
  QuoFlight flight;

  quo_each_event (arrival, self->trace, QUO_EVENT_DELIVER, 0, quo_trace_length (self->trace))
    {
      if (!quo_trace_flight (self->narrator->index, arrival.index, &flight) || flight.is_copy
          || !(is_about_order || quo_trace_is_delayed (self->trace, flight.send)))
        continue;

      guint32 overtaker = find_overtaker (self, &flight);

      if (overtaker == QUO_NO_EVENT)
        continue;

      guint other = quo_trace_node (self->trace, quo_trace_cause (self->trace, overtaker));
      /* Translators: a sender, a receiver, and the sender of another message. */
      char *text
        = g_strdup_printf (_ ("A message from %s reaches %s, overtaken by a later one from %s."),
                           quo_trace_label (self->trace, flight.from, names[0]),
                           quo_trace_label (self->trace, flight.to, names[1]),
                           quo_trace_label (self->trace, other, names[2]));
      QuoGist gist = quo_gist_of_template (self->trace, flight.to, "A message reaches {node} late");

      quo_gist_add_participant (&gist, self->trace, flight.from);
      quo_gist_add_participant (&gist, self->trace, other);
      set_rank (quo_narrator_add (self->narrator, arrival.index, QUO_MOMENT_CONSEQUENCE, text,
                                  gist),
                QUO_RANK_EXCEPTION);
      return;
    }
}

/* Keeps the best of the drafts from the index @first on. */
static void
limit_between_actions (QuoNarrator *self, guint first)
{
  g_autoptr (GPtrArray) best = g_ptr_array_new ();
  g_auto (QuoMap) counts = { 0 };

  for (guint i = first; i < self->drafts->len; i++)
    g_ptr_array_add (best, &((QuoMomentDraft *) self->drafts->pdata[i])->moment);
  g_ptr_array_sort (best, quo_run_moment_compare_importance);
  quo_each_pointer (QuoRunMoment, moment, best)
    {
      gint64 n_earlier = 0;

      for (guint i = 0; i < first; i++)
        {
          const QuoRunMoment *other = &((QuoMomentDraft *) self->drafts->pdata[i])->moment;

          n_earlier += other->is_action && other->event < moment->event;
        }

      gint64 group = 2 * n_earlier + (moment->priority == QUO_MOMENT_ROUTINE);

      quo_map_set (&counts, group, quo_map_get (&counts, group) + 1);
      if (quo_map_get (&counts, group) <= MOMENTS_MAX)
        continue;
      g_array_append_val (self->dropped, moment->event);
      /* A draft begins with its moment. */
      g_ptr_array_remove (self->drafts, moment);
    }
}

/* Whom a node trusts or follows is no stored value. */
static GArray *
list_changes (QuoCards *cards, QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  if (quo_declaration_is_about (declaration, QUO_ABOUT_LEADER | QUO_ABOUT_FAILURES)
      && !quo_declaration_is_about (declaration, QUO_ABOUT_REPLICAS))
    return g_array_new (FALSE, FALSE, sizeof (QuoValueChange));
  return quo_cards_changes (cards, NULL, 0, quo_trace_length (trace), CHANGES_MAX);
}

void
quo_narrator_add_consequences (QuoNarrator *narrator)
{
  g_assert (narrator->briefs != NULL);

  QuoTrace *trace = narrator->trace;
  g_autoptr (QuoCards) cards = quo_cards_new (narrator->run);
  g_autoptr (GArray) changes = list_changes (cards, trace);
  g_autoptr (GHashTable) told_rules = g_hash_table_new (NULL, NULL);
  ConsequenceSearch self = {
    .narrator = narrator,
    .trace = trace,
    .declaration = quo_trace_declaration (trace),
    .cards = cards,
    .changes = changes,
    .has_load = quo_run_has_random_load (narrator->run),
    .join_span = quo_narrator_join_span (narrator),
    .told_rules = told_rules,
  };
  guint first = narrator->drafts->len;

  quo_each_pointer (const QuoMomentDraft, draft, narrator->drafts)
    {
      if (draft->reason_step != QUO_NO_EVENT)
        quo_map_set (&self.told_steps, quo_event_origin (trace, draft->reason_step), TOLD);
      quo_each (const guint32, event, draft->moment.events)
        if (quo_trace_kind (trace, *event) != QUO_EVENT_SEND)
          quo_map_set (&self.told_steps, quo_event_origin (trace, *event),
                       draft->moment.is_action ? TOLD_AS_ACTION : TOLD);
    }
  if (!self.has_load)
    tell_overtaken (&self);
  tell_steps (&self);
  tell_tallies (&self);
  limit_between_actions (narrator, first);
  quo_map_clear (&self.told_steps);
}
