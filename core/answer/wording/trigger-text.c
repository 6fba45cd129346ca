/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/trigger-text.h"

#include "answer/observe/suspects.h"
#include "answer/wording/lasting-faults.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "sim/consensus.h"
#include "sim/meaning.h"
#include "sim/scan.h"
#include "sim/step-bounds.h"

#include <string.h>

#define TIME_DIGITS 4

/* Returns the configuration before @event, for quo_trace_names_voter(). It is that of a running node
 * in the highest epoch, and the leader's if possible. */
static gint64
find_members (QuoRun *run, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  if (!quo_declaration_elects_for_log (declaration))
    return 0;

  g_autoptr (QuoReplay) replay = quo_replay_new (trace);
  gint64 members = 0, epoch = G_MININT64;

  /* Only a command changes the first configuration. */
  quo_replay_seek_time (replay, 0);
  if (quo_trace_next (trace, QUO_EVENT_COMMAND, 0) > event)
    return quo_replay_members (replay, 0);
  quo_replay_seek (replay, event);
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      QuoRoleSpan span = quo_trace_index_span_at (quo_run_index (run), node, event);

      if (span.life == QUO_LIFE_DOWN || span.epoch < epoch)
        continue;
      if (span.epoch > epoch || declaration->roles[span.role].meaning == QUO_MEANS_LEADER)
        members = quo_replay_members (replay, node);
      epoch = span.epoch;
    }
  return members;
}

static guint
count_voters (QuoTrace *trace, gint64 members, const GArray *side)
{
  guint n = 0;

  quo_each (const guint, node, side)
    n += quo_trace_names_voter (trace, members, *node) ? 1 : 0;
  return n;
}

/* Returns the side that has fewer voters, or else fewer nodes; or NULL unless there are two sides. */
static GArray *
find_cut_off_side (const QuoFaultSpan *fault, QuoRun *run)
{
  g_autoptr (GArray) near = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (GArray) far = g_array_new (FALSE, FALSE, sizeof (guint));
  gboolean has_two_sides = TRUE;

  for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
    g_array_append_val (fault->sides[node] == fault->sides[0] ? near : far, node);
  quo_each (const guint, node, far)
    has_two_sides &= fault->sides[*node] == fault->sides[g_array_index (far, guint, 0)]
                     && quo_fault_span_affects (fault, 0, *node);
  if (far->len == 0 || !has_two_sides)
    return NULL;

  gint64 members = find_members (run, fault->begin);
  guint n_near = count_voters (quo_run_trace (run), members, near);
  guint n_far = count_voters (quo_run_trace (run), members, far);
  gboolean is_near_cut_off = n_near != n_far ? n_near < n_far : near->len < far->len;

  return g_array_ref (is_near_cut_off ? near : far);
}

static char *
describe_partition (const QuoFaultSpan *fault, QuoRun *run)
{
  g_autoptr (GArray) side = find_cut_off_side (fault, run);

  if (side == NULL)
    return g_strdup (_ ("The network was partitioned"));

  g_autofree char *nodes = quo_run_list_nodes (run, side);

  return g_strdup_printf (_ ("A partition cut off %s"), nodes);
}

static char *
describe_message (const QuoFaultSpan *fault, QuoTrace *trace)
{
  char from[32], to[32];
  QuoEvent send;

  quo_trace_read (trace, fault->send, &send);

  g_autofree char *amount = quo_time_format_short (fault->amount, TIME_DIGITS);
  /* Translators: a kind of message, such as “Prepare”, and two nodes. */
  g_autofree char *message
    = g_strdup_printf (_ ("One “%s” from %s to %s"),
                       quo_declaration_message (quo_trace_declaration (trace), send.what)->id,
                       quo_trace_label (trace, send.node, from),
                       quo_trace_label (trace, send.to, to));

  if (fault->kind != QUO_FAULT_DELAY)
    return g_strdup_printf (fault->kind == QUO_FAULT_DROP ? _ ("%s was dropped")
                                                          : _ ("%s was duplicated"),
                            message);
  return fault->amount != 0 ? g_strdup_printf (_ ("%s was delayed by %s"), message, amount)
                            : g_strdup_printf (_ ("%s was held"), message);
}

/* A crash does not end if the node halts in the step of its restart. */
static gboolean
has_ended (const QuoFaultSpan *fault, QuoRun *run)
{
  QuoNote note;

  if (fault->end == QUO_NO_EVENT || fault->kind != QUO_FAULT_CRASH)
    return fault->end != QUO_NO_EVENT;

  guint32 last = quo_sim_step_last (quo_run_sim (run), fault->end);

  for (guint32 i = fault->end; i <= last; i++)
    if (quo_trace_note (quo_run_trace (run), i, &note) == QUO_MEANS_ABSENT)
      return FALSE;
  return TRUE;
}

/* The sentence lacks the duration. */
static char *
describe_state (const QuoFaultSpan *fault, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  char one[32], other[32];
  const char *node = fault->node != QUO_ANYBODY ? quo_trace_label (trace, fault->node, one) : "";
  const char *peer = fault->peer != QUO_ANYBODY ? quo_trace_label (trace, fault->peer, other) : "";
  g_autofree char *amount = quo_time_format_short (ABS (fault->amount), TIME_DIGITS);
  g_autofree char *label = quo_fault_span_label (fault, trace);

  if (quo_fault_span_is_disk_loss (fault))
    return g_strdup_printf (_ ("%s lost its disk"), node);
  if (fault->kind == QUO_FAULT_CRASH)
    return g_strdup_printf (fault->to > fault->from && has_ended (fault, run) ? _ ("%s was down")
                                                                              : _ ("%s crashed"),
                            node);
  if (fault->kind == QUO_FAULT_PAUSE)
    return g_strdup_printf (_ ("%s was paused"), node);
  if (fault->kind == QUO_FAULT_ISOLATION)
    return g_strdup_printf (_ ("%s was isolated"), node);
  if (fault->kind == QUO_FAULT_PARTITION)
    return describe_partition (fault, run);
  if (fault->kind == QUO_FAULT_CUT)
    return g_strdup_printf (fault->is_two_way ? _ ("The link between %s and %s was cut")
                                              : _ ("The link from %s to %s was cut"),
                            node, peer);
  if (fault->kind == QUO_FAULT_SKEW && fault->amount == 0)
    return g_strdup_printf (_ ("%s's clock drifted"), node);
  if (fault->kind == QUO_FAULT_SKEW)
    return g_strdup_printf (fault->amount > 0 ? _ ("%s's clock was %s ahead")
                                              : _ ("%s's clock was %s behind"),
                            node, amount);
  /* Translators: %s is a label, such as “30 % message loss”. */
  return g_strdup_printf (_ ("The network was degraded (%s)"), label);
}

static char *
describe_fault (const QuoFaultSpan *fault, QuoRun *run)
{
  if ((fault->kind & QUO_FAULTS_OF_MESSAGE) != 0)
    return describe_message (fault, quo_run_trace (run));

  g_autofree char *state = describe_state (fault, run);

  /* The restart does not bring the disk back. */
  if (!has_ended (fault, run) || fault->to == fault->from || fault->loses_disk)
    return g_steal_pointer (&state);

  g_autofree char *duration = quo_time_format_short (fault->to - fault->from, TIME_DIGITS);

  /* Translators: a sentence such as “A was paused”, and a duration. */
  return g_strdup_printf (C_ ("fault", "%s for %s"), state, duration);
}

static gboolean
is_plain_crash (const QuoFaultSpan *fault)
{
  return fault->kind == QUO_FAULT_CRASH && !fault->loses_disk;
}

/* Returns NULL unless the faults that @is_member accepts strike several nodes, each of them once. */
static GArray *
list_struck_nodes (const GPtrArray *faults, gboolean (*is_member) (const QuoFaultSpan *))
{
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  quo_each_pointer (const QuoFaultSpan, fault, faults)
    {
      if (!is_member (fault))
        continue;
      quo_each (const guint, node, nodes)
        if (*node == fault->node)
          return NULL;
      g_array_append_val (nodes, fault->node);
    }
  return nodes->len > 1 ? g_steal_pointer (&nodes) : NULL;
}

/* Returns NULL unless several nodes crash, each of them once. */
static char *
describe_crashes (const GPtrArray *faults, QuoRun *run)
{
  g_autoptr (GArray) crashed = list_struck_nodes (faults, is_plain_crash);
  g_autoptr (GArray) restarted = g_array_new (FALSE, FALSE, sizeof (guint));

  if (crashed == NULL)
    return NULL;
  quo_each_pointer (const QuoFaultSpan, fault, faults)
    if (is_plain_crash (fault) && has_ended (fault, run))
      g_array_append_val (restarted, fault->node);

  g_autofree char *all = quo_run_list_nodes (run, crashed);

  if (restarted->len == 0 || restarted->len == crashed->len)
    return g_strdup_printf (restarted->len == 0 ? C_ ("several nodes", "%s crashed")
                                                : C_ ("several nodes", "%s crashed and restarted"),
                            all);

  g_autofree char *some = quo_run_list_nodes (run, restarted);

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s crashed, and %s restarted",
                                       "%s crashed, and %s restarted", restarted->len),
                          all, some);
}

/* Returns NULL unless several nodes lose their disks, each of them once. */
static char *
describe_disk_losses (const GPtrArray *faults, QuoRun *run)
{
  g_autoptr (GArray) nodes = list_struck_nodes (faults, quo_fault_span_is_disk_loss);

  if (nodes == NULL)
    return NULL;

  g_autofree char *names = quo_run_list_nodes (run, nodes);

  return g_strdup_printf (_ ("%s lost their disks"), names);
}

/* The crashes of several nodes share a sentence, and so do their lost disks. */
static void
add_faults (GString *text, const GPtrArray *faults, QuoRun *run)
{
  g_autofree char *crashes = describe_crashes (faults, run);
  g_autofree char *disk_losses = describe_disk_losses (faults, run);
  g_autoptr (GHashTable) told = g_hash_table_new (NULL, NULL);

  quo_each_pointer (const QuoFaultSpan, fault, faults)
    {
      char *shared = is_plain_crash (fault) ? crashes : NULL;

      if (quo_fault_span_is_disk_loss (fault))
        shared = disk_losses;

      g_autofree char *own = shared == NULL ? describe_fault (fault, run) : NULL;

      if (own != NULL || g_hash_table_add (told, shared))
        quo_sentences_append (text, own != NULL ? own : shared);
    }
}

static char *
count_faults (const GPtrArray *faults)
{
  guint kinds = 0, n = faults->len;

  quo_each_pointer (const QuoFaultSpan, fault, faults)
    kinds |= fault->loses_disk ? QUO_FAULT_DISK_LOSS : fault->kind;
  if (kinds == QUO_FAULT_CRASH)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The run had %u crash",
                                         "The run had %u crashes", n),
                            n);
  if (kinds == QUO_FAULT_DISK_LOSS)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The run had %u lost disk",
                                         "The run had %u lost disks", n),
                            n);
  if (kinds == QUO_FAULT_PARTITION)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The run had %u partition",
                                         "The run had %u partitions", n),
                            n);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The run had %u fault",
                                       "The run had %u faults", n),
                          n);
}

static gboolean
is_scripted_fault (const QuoCauseMember *member, const GPtrArray *faults)
{
  quo_each_pointer (const QuoFaultSpan, fault, faults)
    if (fault->action != QUO_NO_EVENT && quo_fault_span_event (fault) == member->event)
      return TRUE;
  return FALSE;
}

/* Bugs, settings and series of random faults are left to the cause's own text. */
static gboolean
covers_cause (const GPtrArray *faults, const QuoAnswerCause *cause)
{
  quo_each (const QuoCauseMember, member, cause->members)
    if (!is_scripted_fault (member, faults))
      return FALSE;
  return cause->is_minimal && faults->len <= QUO_TRIGGER_MAX;
}

/* Whether exactly @nodes are left with some work that never ends. */
static gboolean
are_stuck (const QuoAnswer *self, const GArray *nodes)
{
  if (self->recovery == NULL)
    return FALSE;
  quo_each (const QuoWork, work, self->recovery->work)
    if (work->closed == QUO_TIME_NEVER && work->nodes->len == nodes->len
        && memcmp (work->nodes->data, nodes->data, nodes->len * sizeof (guint)) == 0)
      return TRUE;
  return FALSE;
}

/* Whether @fault permanently isolates the nodes that are the subject of @harm's last sentence. */
static gboolean
cuts_off_subject (const QuoAnswer *self, const QuoFaultSpan *fault, const char *harm, QuoRun *run)
{
  if (fault->kind != QUO_FAULT_PARTITION || has_ended (fault, run))
    return FALSE;

  g_autoptr (GArray) side = find_cut_off_side (fault, run);

  if (side == NULL || side->len < 2 || !are_stuck (self, side))
    return FALSE;

  g_autofree char *nodes = quo_run_list_nodes (run, side);
  const char *stop = g_strrstr (harm, ". ");

  return g_str_has_prefix (stop != NULL ? stop + strlen (". ") : harm, nodes);
}

char *
quo_answer_describe_trigger (const QuoAnswer *self, QuoRun *run, const char *harm)
{
  const GPtrArray *faults = self->subject.faults;

  if (faults->len == 0 || (self->cause != NULL && !covers_cause (faults, self->cause)))
    return NULL;
  if (faults->len > QUO_TRIGGER_MAX)
    return count_faults (faults);
  if (faults->len == 1 && harm != NULL && cuts_off_subject (self, faults->pdata[0], harm, run))
    /* Translators: “them” refers to the nodes that are the subject of the previous sentence. */
    return g_strdup (_ ("A partition cut them off"));

  GString *text = g_string_new (NULL);

  add_faults (text, faults, run);
  return g_string_free (text, FALSE);
}
