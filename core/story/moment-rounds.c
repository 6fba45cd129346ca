/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The moments of an epidemic. Of many rounds, they are an update's first, its half, its longest stall
 * and its last. */

#include "story/moments-private.h"

#include "answer/observe/data/arrivals.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "sim/describe.h"
#include "sim/moment.h"
#include "sim/scan.h"

/* With more updates, their rounds would crowd out everything else. */
#define UPDATES_MAX 4

/* Each of so many rounds is told. */
#define TOLD_ROUNDS_MAX 8

/* So many nodes are named instead of counted. */
#define NAMES_MAX 3

/* An update stalls if it reaches no node in so many rounds. */
#define STALL_ROUNDS 2

/* A round in which the update reaches a node. Without rounds, each arrival is one. */
typedef struct
{
  guint number;    /* 0 if it has none */
  guint n_reached; /* by its end, including the writer */
} SpreadRound;

typedef struct
{
  QuoNarrator *narrator;
  char *value;
  GArray *arrivals; /* of guint32: the write, and then the first arrival at each other node */
  GArray *rounds;   /* of SpreadRound */
} SpreadUpdate;

#define ROUND(self, i)   (&g_array_index ((self)->rounds, SpreadRound, (i)))
#define ARRIVAL(self, i) (g_array_index ((self)->arrivals, guint32, (i)))

static void
find_rounds (SpreadUpdate *self)
{
  QuoTrace *trace = self->narrator->trace;
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (self->narrator->run));

  for (guint i = 1; i < self->arrivals->len; i++)
    {
      SpreadRound round = { quo_count_rounds (config, quo_trace_time (trace, ARRIVAL (self, 0)),
                                              quo_trace_time (trace, ARRIVAL (self, i))),
                            i + 1 };
      guint n = self->rounds->len;

      if (n > 0 && round.number > 0 && ROUND (self, n - 1)->number == round.number)
        *ROUND (self, n - 1) = round;
      else
        g_array_append_val (self->rounds, round);
    }
}

/* Returns the round after which the update waits longest, or G_MAXUINT if it never stalls. */
static guint
find_stall (const SpreadUpdate *self)
{
  guint stall = G_MAXUINT, longest = STALL_ROUNDS;

  for (guint i = 0; i + 1 < self->rounds->len; i++)
    if (ROUND (self, i + 1)->number - ROUND (self, i)->number > longest)
      {
        stall = i;
        longest = ROUND (self, i + 1)->number - ROUND (self, i)->number;
      }
  return stall;
}

static char *
list_nodes (const SpreadUpdate *self, guint first, guint end)
{
  QuoTrace *trace = self->narrator->trace;
  g_auto (QuoLabelList) nodes = { 0 };
  char buffer[32];

  for (guint i = first; i < end; i++)
    quo_label_list_add_text (&nodes,
                             quo_trace_label (trace, quo_trace_node (trace, ARRIVAL (self, i)),
                                              buffer));
  return quo_list_names (&nodes);
}

static char *
word_progress (const SpreadUpdate *self, guint nth, gboolean ends_stall)
{
  guint n = ROUND (self, nth)->n_reached, n_nodes = quo_trace_n_nodes (self->narrator->trace);
  g_autofree char *nodes = list_nodes (self, ends_stall ? ROUND (self, nth - 1)->n_reached : 0, n);

  if (n == n_nodes && n > 2)
    /* Translators: in these clauses, the first %s is the value of an update. */
    return g_strdup_printf (ngettext ("“%s” has reached all %u node",
                                      "“%s” has reached all %u nodes", n),
                            self->value, n);
  if (ends_stall)
    return g_strdup_printf (_ ("“%s” moves on again, and reaches %s"), self->value, nodes);
  if (n <= NAMES_MAX)
    return g_strdup_printf (_ ("“%s” has reached %s"), self->value, nodes);
  return g_strdup_printf (ngettext ("“%s” has reached %u of %u node",
                                    "“%s” has reached %u of %u nodes", n_nodes),
                          self->value, n, n_nodes);
}

/* Adds the protocol's reason for the message that brings the arrival of @draft, if it has one. */
static void
explain_send (const QuoNarrator *narrator, QuoMomentDraft *draft)
{
  guint32 send = quo_event_trigger (narrator->trace, draft->moment.event);
  QuoBrief brief;

  if (narrator->briefs == NULL || send == QUO_NO_EVENT
      || !quo_brief_of_step (narrator->briefs, send, NULL, &brief)
      || brief.spec->kind != QUO_BRIEF_RULE || brief.spec->has_conclusion)
    return;
  draft->reason = g_strdup (brief.text);
  draft->reason_gist = brief.gist;
}

static void
tell_round (const SpreadUpdate *self, guint nth, guint stall)
{
  const SpreadRound *round = ROUND (self, nth);
  g_autofree char *progress = word_progress (self, nth, nth > 0 && nth - 1 == stall);
  /* Translators: %s is a clause such as ““hello” has reached 6 of 12 nodes”. */
  char *text = round->number > 0 ? g_strdup_printf (_ ("In round %u, %s."), round->number, progress)
                                 : quo_end_sentence (progress);
  guint32 arrival = ARRIVAL (self, round->n_reached - 1);
  gboolean is_last = nth + 1 == self->rounds->len;
  QuoMomentDraft *draft = is_last ? quo_narrator_find_step (self->narrator, arrival) : NULL;
  QuoGist gist = { 0 };

  quo_gist_add_id (&gist, self->value);
  quo_gist_add_number (&gist, quo_map_pair (round->number, round->n_reached));
  /* The turn for the last arrival says less. */
  if (draft != NULL && !draft->moment.is_action)
    {
      g_clear_pointer (&draft->reason, g_free);
      quo_moment_draft_reword (draft, text, gist);
      draft->moment.written = ARRIVAL (self, 0);
      return;
    }
  draft = quo_narrator_add (self->narrator, arrival, QUO_MOMENT_CONSEQUENCE, text, gist);
  draft->moment.written = ARRIVAL (self, 0);
  if (!is_last)
    draft->moment.until = quo_trace_time (self->narrator->trace, ARRIVAL (self, round->n_reached));
  draft->moment.rank = is_last ? QUO_RANK_DECISION : QUO_RANK_PROGRESS;
  if (nth == stall)
    draft->reason = g_strdup (_ ("There it stalls."));
  else if (nth == 0)
    explain_send (self->narrator, draft);
}

static void
tell_update (QuoNarrator *narrator, guint32 written, const QuoNote *note)
{
  g_autoptr (GArray) arrivals = quo_trace_find_arrivals (narrator->trace, written, note);
  g_autoptr (GArray) rounds = g_array_new (FALSE, FALSE, sizeof (SpreadRound));
  g_autoptr (GString) value = g_string_new (NULL);

  quo_describe_name (narrator->trace, note->value, value);

  SpreadUpdate self = { narrator, value->str, arrivals, rounds };
  guint n_nodes = quo_trace_n_nodes (narrator->trace);

  find_rounds (&self);

  guint stall = find_stall (&self);

  for (guint i = 0; i < rounds->len; i++)
    {
      gboolean is_end = i == 0 || i + 1 == rounds->len;
      gboolean is_half = i > 0 && 2 * ROUND (&self, i - 1)->n_reached < n_nodes
                         && 2 * ROUND (&self, i)->n_reached >= n_nodes;
      gboolean is_at_stall = i == stall || i - 1 == stall;

      if (rounds->len <= TOLD_ROUNDS_MAX || is_end || is_half || is_at_stall)
        tell_round (&self, i, stall);
    }
}

/* A deletion has no value by which to name it. */
void
quo_narrator_add_rounds (QuoNarrator *self)
{
  guint n_updates = 0;
  QuoNote note;

  if (!quo_declaration_is_about (quo_trace_declaration (self->trace), QUO_ABOUT_SPREAD))
    return;
  quo_each_note (written, self->trace, QUO_MEANS_WRITTEN, 0, &note)
    n_updates++;
  if (n_updates > UPDATES_MAX)
    return;
  quo_each_note (written, self->trace, QUO_MEANS_WRITTEN, 0, &note)
    if (note.value != 0)
      tell_update (self, written, &note);
}
