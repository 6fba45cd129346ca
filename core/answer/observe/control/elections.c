/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Why no leader was elected.
 *
 * A candidacy counts as lost only when the refusals and the lost requests leave no majority. A
 * reason is thus never the tally of an election that is still open.
 */

#include "answer/observe/control/control-private.h"

#include "protocol/commentary.h"
#include "run/algorithm/stepper.h"
#include "run/algorithm/wording.h"
#include "sim/results/step-bounds.h"
#include "trace/consensus.h"

#define SEARCHED_MAX    20000 /* events; decisions are read only among the first of a run */
#define CANDIDACIES_MAX 64    /* of the latest, which are examined */

typedef struct
{
  guint32 event, end; /* its note, and the node's next one or the end of the search */
  guint node;
  gint64 term;
} Candidacy;

/* A vote that a candidate did not get. */
typedef struct
{
  guint voter;
  guint32 request;
  guint32 refusal; /* the note, or QUO_NO_EVENT if the request was lost */
} MissingVote;

typedef struct
{
  QuoSurvey *survey;
  const QuoElectionSpec *spec;
  GArray *candidacies;
  GArray *turns;
} ElectionSearch;

static GArray *
list_candidacies (QuoSurvey *c, guint32 first, guint32 end)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Candidacy));

  quo_each_event (note, c->trace, QUO_EVENT_NOTE, MAX (first, end - MIN (end, SEARCHED_MAX)), end)
    {
      if (c->declaration->notes[note.what].meaning != QUO_MEANS_CANDIDATE)
        continue;
      if (all->len == CANDIDACIES_MAX)
        g_array_remove_index (all, 0);
      quo_each (Candidacy, earlier, all)
        if (earlier->node == note.node)
          earlier->end = MIN (earlier->end, note.index);
      g_array_append_vals (all, &(Candidacy){ note.index, end, note.node, note.values[0] }, 1);
    }
  return all;
}

static gboolean
has_led (const ElectionSearch *self, guint node, gint64 term)
{
  quo_each (const QuoRoleTransition, turn, self->turns)
    if (turn->meaning == QUO_MEANS_LEADER && turn->epoch == term
        && (node == QUO_ANYBODY || turn->node == node))
      return TRUE;
  return FALSE;
}

static guint32
find_refusal (const ElectionSearch *self, guint32 arrival)
{
  QuoSurvey *c = self->survey;

  quo_each_event (note, c->trace, QUO_EVENT_NOTE, arrival, quo_sim_step_last (c->sim, arrival) + 1)
    if (g_str_equal (c->declaration->notes[note.what].id, self->spec->refusal))
      return note.index;
  return QUO_NO_EVENT;
}

static gboolean
can_win (QuoSurvey *c, const Candidacy *candidacy, const GArray *missing)
{
  g_autofree guint8 *may_vote = g_new (guint8, c->n_nodes);

  memset (may_vote, TRUE, c->n_nodes);
  quo_each (const MissingVote, vote, missing)
    may_vote[vote->voter] = FALSE;
  return quo_trace_is_majority_for (c->index, candidacy->event, candidacy->node, may_vote);
}

/* Returns each MissingVote, the refusals first, or NULL unless they decide the election. */
static GArray *
list_missing_votes (const ElectionSearch *self, const Candidacy *candidacy)
{
  QuoSurvey *c = self->survey;
  g_autoptr (GArray) missing = g_array_new (FALSE, FALSE, sizeof (MissingVote));
  guint n_refusals = 0;
  QuoFlight flight;

  quo_each_event (send, c->trace, QUO_EVENT_SEND, candidacy->event, candidacy->end)
    {
      const char *message = quo_declaration_message (c->declaration, send.what)->id;

      if (send.node != candidacy->node || !g_strv_contains (self->spec->requests, message)
          || !quo_trace_flight (c->index, send.index, &flight))
        continue;

      MissingVote vote = { send.to, send.index, QUO_NO_EVENT };

      if (flight.fate == QUO_FLIGHT_DELIVERED)
        vote.refusal = find_refusal (self, flight.end);
      if (vote.refusal != QUO_NO_EVENT)
        g_array_insert_val (missing, n_refusals++, vote);
      else if (flight.fate == QUO_FLIGHT_LOST && quo_trace_obstacle (c->index, &flight) != NULL)
        g_array_append_val (missing, vote);
    }
  if (can_win (c, candidacy, missing) || has_led (self, candidacy->node, candidacy->term))
    return NULL;
  return g_steal_pointer (&missing);
}

static gint64
read_reason (QuoSurvey *c, guint32 refusal)
{
  QuoEvent note;

  quo_trace_read (c->trace, refusal, &note);
  return note.values[note.n_values - 1];
}

static const char *
word_refusal (const ElectionSearch *self, guint32 refusal, QuoStepper *stepper, GStringChunk *texts)
{
  QuoSurvey *c = self->survey;
  g_autoptr (GPtrArray) executions = NULL;
  const QuoRefusalSpec *spec = self->spec->refusals;

  for (; spec->because != NULL; spec++)
    {
      if (spec->reason != read_reason (c, refusal))
        continue;
      if (spec->rule == 0)
        break;
      if (executions == NULL && refusal < SEARCHED_MAX)
        executions = quo_stepper_executions (stepper, refusal, NULL);
      quo_each_pointer (const QuoExecution, execution, executions)
        for (guint i = 0; i < execution->decisions->len; i++)
          if (quo_execution_decision (execution, i)->rule == spec->rule
              && quo_execution_decision (execution, i)->answer)
            return quo_scope_fill (&(QuoRuleScope){ c->trace, execution, i }, _ (spec->because),
                                   texts);
    }
  g_assert (spec->because != NULL);
  return _ (spec->because);
}

/* @because is NULL for voters that the request did not reach. */
static const char *
word_voters (QuoSurvey *c, GArray *voters, const char *because)
{
  const char *names = quo_survey_nodes (c, voters);

  if (because == NULL)
    return quo_survey_text (c, _ ("its request did not reach %s"), names);
  /* Translators: a list of nodes, and a clause such as “its term is out of date”. */
  return quo_survey_text (c,
                          g_dngettext (GETTEXT_PACKAGE, "%s refused, because %s",
                                       "%s refused, because %s", voters->len),
                          names, because);
}

/* Voters with the same reason are named together. */
static char *
word_defeat (const ElectionSearch *self, const Candidacy *candidacy, GArray *missing)
{
  QuoSurvey *c = self->survey;
  g_autoptr (QuoStepper) stepper = quo_stepper_new (c->run);
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autoptr (GPtrArray) reasons = g_ptr_array_new ();
  g_autofree gboolean *is_told = g_new0 (gboolean, missing->len);
  const char *list = NULL;

  quo_each (const MissingVote, vote, missing)
    g_ptr_array_add (reasons, vote->refusal != QUO_NO_EVENT
                                ? (char *) word_refusal (self, vote->refusal, stepper, texts)
                                : NULL);
  for (guint i = 0; i < missing->len; i++)
    {
      if (is_told[i])
        continue;

      g_autoptr (GArray) voters = g_array_new (FALSE, FALSE, sizeof (guint));

      for (guint j = i; j < missing->len; j++)
        if (g_strcmp0 (reasons->pdata[i], reasons->pdata[j]) == 0)
          {
            is_told[j] = TRUE;
            g_array_append_val (voters, g_array_index (missing, MissingVote, j).voter);
          }

      const char *clause = word_voters (c, voters, reasons->pdata[i]);

      /* Translators: joins two clauses about the votes that a candidate did not get. */
      list = list != NULL ? quo_survey_text (c, _ ("%s; %s"), list, clause) : clause;
    }
  return g_strdup_printf (_ ("%s was not elected in term %s: %s"),
                          quo_survey_node (c, candidacy->node),
                          quo_survey_text (c, "%" G_GINT64_FORMAT, candidacy->term), list);
}

/* Whether there is a refusal, and each is of a voter that had voted for another candidate. */
static gboolean
were_votes_taken (const ElectionSearch *self, GArray *missing)
{
  gboolean has_refusal = FALSE;

  quo_each (const MissingVote, vote, missing)
    for (const QuoRefusalSpec *spec = self->spec->refusals; spec->because != NULL; spec++)
      if (vote->refusal != QUO_NO_EVENT
          && spec->reason == read_reason (self->survey, vote->refusal))
        {
          if (!spec->is_taken)
            return FALSE;
          has_refusal = TRUE;
        }
  return has_refusal;
}

/* A node that only asks whether it could win does not enter the term. */
static gboolean
has_entered_term (QuoSurvey *c, const Candidacy *candidacy)
{
  guint32 last = quo_sim_step_last (c->sim, candidacy->event);

  return candidacy->end > last
         && quo_control_turn (c, candidacy->node, last).epoch == candidacy->term;
}

/* Returns NULL unless several nodes stood in @term, and all of them lost. */
static char *
word_split (const ElectionSearch *self, gint64 term, QuoFinding *finding)
{
  QuoSurvey *c = self->survey;
  g_autoptr (GArray) rivals = g_array_new (FALSE, FALSE, sizeof (Candidacy));
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint node = 0; node < c->n_nodes; node++)
    quo_each (const Candidacy, rival, self->candidacies)
      if (rival->node == node && rival->term == term && has_entered_term (c, rival))
        g_array_append_vals (rivals, rival, 1);
  if (rivals->len < 2 || has_led (self, QUO_ANYBODY, term))
    return NULL;
  quo_each (const Candidacy, rival, rivals)
    {
      g_autoptr (GArray) missing = list_missing_votes (self, rival);

      if (missing == NULL)
        return NULL;
      g_array_append_val (nodes, rival->node);
    }
  quo_each (const Candidacy, rival, rivals)
    quo_finding_add_evidence (finding, rival->event);

  return g_strdup_printf (
    self->spec->has_equal_timeouts (c->config)
      ? _ ("%s split the vote in term %s, because all servers have the same election timeout")
      : _ ("%s split the vote in term %s, so no candidate had a majority"),
    quo_survey_nodes (c, nodes), quo_survey_text (c, "%" G_GINT64_FORMAT, term));
}

/* Returns NULL unless @candidacy is lost. */
static char *
explain_candidacy (const ElectionSearch *self, const Candidacy *candidacy, QuoFinding *finding)
{
  g_autoptr (GArray) missing = list_missing_votes (self, candidacy);

  if (missing == NULL)
    return NULL;

  char *split
    = were_votes_taken (self, missing) ? word_split (self, candidacy->term, finding) : NULL;

  quo_finding_add_evidence (finding, candidacy->event);
  quo_each (const MissingVote, vote, missing)
    {
      quo_finding_add_evidence (finding, vote->request);
      if (vote->refusal != QUO_NO_EVENT)
        quo_finding_add_evidence (finding, vote->refusal);
    }
  return split != NULL ? split : word_defeat (self, candidacy, missing);
}

static char *
word_largest_side (const QuoVoters *voters, guint n, gboolean has_spares)
{
  if (n < quo_voters_count_running (voters))
    return g_strdup_printf (
      has_spares
        ? ngettext ("No side has a majority of running voters: the largest has %u of %u",
                    "No side has a majority of running voters: the largest has %u of %u", n)
        : ngettext ("No side has a majority of running servers: the largest has %u of %u",
                    "No side has a majority of running servers: the largest has %u of %u", n),
      n, voters->n);
  return g_strdup_printf (
    has_spares ? ngettext ("Only %u of %u voters is running, which is not a majority",
                           "Only %u of %u voters are running, which is not a majority", n)
               : ngettext ("Only %u of %u servers is running, which is not a majority",
                           "Only %u of %u servers are running, which is not a majority", n),
    n, voters->n);
}

/* Returns NULL if, at the end of the run, a running node can exchange messages with a majority. */
static char *
explain_minority (QuoSurvey *c)
{
  QuoVoters voters = quo_voters_at (c->index, c->n_events);

  for (guint node = 0; node < c->n_nodes; node++)
    if (quo_voters_side_has_majority (&voters, node))
      return NULL;

  guint largest = quo_voters_count_largest_side (&voters);

  if (largest == 0 && voters.n == c->n_nodes)
    return g_strdup (_ ("No server is running"));
  if (largest == 0 || voters.n == 0)
    return g_strdup (_ ("No running server can reach a quorum"));
  return word_largest_side (&voters, largest, voters.n < c->n_nodes);
}

/* Returns NULL if the protocol has no elections to explain, or if nobody reads the sentences. */
static const QuoElectionSpec *
find_spec (QuoSurvey *c)
{
  if (c->work != NULL || c->is_forecast || quo_run_scenario (c->run) == NULL)
    return NULL;
  return quo_commentary_of (c->declaration)->elections;
}

static gboolean
is_scripted (QuoSurvey *c, const Candidacy *candidacy)
{
  guint32 timeout = quo_trace_cause (c->trace, candidacy->event);
  guint32 cause = timeout != QUO_NO_EVENT ? quo_trace_cause (c->trace, timeout) : QUO_NO_EVENT;

  return cause != QUO_NO_EVENT && quo_trace_kind (c->trace, cause) == QUO_EVENT_ACTION;
}

/* Explains the latest lost election since the event @lost. If a leader follows, only one that the
 * script started counts, because others are routine. */
static char *
explain_latest (QuoSurvey *c,
                const QuoElectionSpec *spec,
                QuoFinding *finding,
                guint32 lost,
                guint32 elected)
{
  char *reason = NULL;

  if (spec->refusal == NULL)
    return NULL;

  g_autoptr (GArray) candidacies = list_candidacies (c, lost, MIN (elected, c->n_events));
  g_autoptr (GArray) turns = quo_control_turns (c);
  ElectionSearch search = { c, spec, candidacies, turns };

  for (guint i = candidacies->len; i-- > 0 && reason == NULL;)
    {
      const Candidacy *candidacy = &g_array_index (candidacies, Candidacy, i);

      if (elected == QUO_NO_EVENT || is_scripted (c, candidacy))
        reason = explain_candidacy (&search, candidacy, finding);
    }
  return reason;
}

/**
 * quo_control_explain_vacancy:
 * @finding: receives the events of a lost election as evidence
 * @lost: the event in which the vacancy began
 * @elected: the one in which it ended, or QUO_NO_EVENT
 *
 * Returns: (transfer full) (nullable): that no majority exists, or why an election was lost
 */
char *
quo_control_explain_vacancy (QuoSurvey *self, QuoFinding *finding, guint32 lost, guint32 elected)
{
  const QuoElectionSpec *spec = find_spec (self);

  if (spec == NULL)
    return NULL;

  g_autofree char *defeat = explain_latest (self, spec, finding, lost, elected);
  gboolean needs_majority = spec->needs_majority == NULL || spec->needs_majority (self->config);
  char *minority = elected == QUO_NO_EVENT && needs_majority ? explain_minority (self) : NULL;

  return minority != NULL ? minority : g_steal_pointer (&defeat);
}
