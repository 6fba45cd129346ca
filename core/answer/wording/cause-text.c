/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/cause-text.h"

#include "answer/wording/lasting-faults.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "contract/display-names.h"
#include "run/index.h"
#include "scenario/faults.h"
#include "trace/scan.h"
#include "trace/text/contents.h"
#include "json/members.h"

/* More members get only labels, and even more are counted by kind. */
#define NAMED_MAX    3
#define LABELLED_MAX 6
#define TIME_DIGITS  4

static char *
describe_bug (const QuoDeclaration *declaration, const char *id)
{
  for (const QuoFaultSpec *bug = declaration->faults; bug != NULL && bug->id != NULL; bug++)
    if (g_str_equal (bug->id, id))
      return g_strdup_printf (_ ("A bug is injected: “%s”"), _ (bug->summary));
  return g_strdup (_ ("A bug is injected"));
}

static char *
describe_clock (const char *node, QuoTime offset, double drift)
{
  g_autofree char *amount = quo_time_format_short (ABS (offset), TIME_DIGITS);

  if (offset == 0)
    return g_strdup_printf (drift > 0 ? _ ("%s's clock runs %.3g %% fast")
                                      : _ ("%s's clock runs %.3g %% slow"),
                            node, ABS (drift) * 100);

  g_autofree char *text
    = g_strdup_printf (offset > 0 ? _ ("%s's clock is %s ahead") : _ ("%s's clock is %s behind"),
                       node, amount);

  return drift != 0 ? g_strdup_printf (_ ("%s and drifts by %.3g %%"), text, drift * 100)
                    : g_steal_pointer (&text);
}

static char *
describe_link (const QuoJson *json)
{
  const QuoJson *one_way = quo_json_get (json, "one-way");
  g_autofree char *link
    = g_strdup_printf (one_way != NULL && quo_json_truth (one_way)
                         ? _ ("The link from %s to %s")
                         : _ ("The link between %s and %s"),
                       quo_json_get_text (json, "from"), quo_json_get_text (json, "to"));
  g_autoptr (GString) keys = g_string_new (NULL);

  for (guint i = 0; i < quo_json_length (json); i++)
    if (!g_strv_contains ((const char *[]){ "from", "to", "one-way", NULL },
                          quo_json_key (json, i)))
      g_string_append_printf (keys, "%s%s", keys->len > 0 ? ", " : "", quo_json_key (json, i));

  QuoTime time = quo_json_get_time (json, keys->str, -1);
  g_autofree char *amount = quo_time_format_short (MAX (time, 0), TIME_DIGITS);

  if (time >= 0 && g_str_equal (keys->str, "extra"))
    return g_strdup_printf (_ ("%s is %s slower"), link, amount);
  if (time >= 0 && g_str_equal (keys->str, "latency"))
    return g_strdup_printf (_ ("%s has a latency of %s"), link, amount);
  if (g_str_equal (keys->str, "loss"))
    return g_strdup_printf (_ ("%s loses %.3g %% of its messages"), link,
                            quo_json_double (quo_json_get (json, "loss")) * 100);
  return g_strdup_printf (_ ("%s has its own settings (%s)"), link, keys->str);
}

static char *
describe_message_fault (const QuoFaultSpan *span, QuoTrace *trace)
{
  g_autofree char *name = quo_message_name_in_prose (trace, span->send);
  char from[32], to[32];
  QuoEvent send;

  quo_trace_read (trace, span->send, &send);

  g_autofree char *time = quo_time_format_short (send.time, TIME_DIGITS);
  g_autofree char *amount = quo_time_format_short (span->amount, TIME_DIGITS);
  g_autofree char *message = g_strdup_printf (_ ("The message “%s” that %s sent to %s at %s"), name,
                                              quo_trace_label (trace, send.node, from),
                                              quo_trace_label (trace, send.to, to), time);

  if (span->kind != QUO_FAULT_DELAY)
    return g_strdup_printf (span->kind == QUO_FAULT_DROP ? _ ("%s was dropped")
                                                         : _ ("%s was duplicated"),
                            message);
  return span->amount != 0 ? g_strdup_printf (_ ("%s was delayed by %s"), message, amount)
                           : g_strdup_printf (_ ("%s was held"), message);
}

static char *
describe_span (const QuoFaultSpan *span, QuoTrace *trace)
{
  char one[32], other[32];
  const char *node = span->node != QUO_ANYBODY ? quo_trace_label (trace, span->node, one) : "";
  const char *peer = span->peer != QUO_ANYBODY ? quo_trace_label (trace, span->peer, other) : "";
  g_autofree char *time = quo_time_format_short (span->from, TIME_DIGITS);
  g_autofree char *label = span->kind == QUO_FAULT_SKEW
                             ? describe_clock (node, span->amount, span->drift)
                             : quo_fault_span_label (span, trace);

  switch (span->loses_disk ? QUO_FAULT_DISK_LOSS : span->kind)
    {
    case QUO_FAULT_CRASH:
      return g_strdup_printf (_ ("%s crashed at %s"), node, time);
    case QUO_FAULT_PAUSE:
      return g_strdup_printf (_ ("%s was paused at %s"), node, time);
    case QUO_FAULT_DISK_LOSS:
      return g_strdup_printf (_ ("%s lost its disk at %s"), node, time);
    case QUO_FAULT_ISOLATION:
      return g_strdup_printf (_ ("%s was isolated at %s"), node, time);
    case QUO_FAULT_PARTITION:
      /* Translators: as in “The partition A | B, C began at 1 s”. */
      return g_strdup_printf (_ ("The %s began at %s"), label, time);
    case QUO_FAULT_CUT:
      return g_strdup_printf (span->is_two_way ? _ ("The link between %s and %s was cut at %s")
                                               : _ ("The link from %s to %s was cut at %s"),
                              node, peer, time);
    case QUO_FAULT_SKEW:
      /* Translators: as in “A's clock is 2 s ahead from 1 s on”. */
      return span->from > 0 ? g_strdup_printf (_ ("%s from %s on"), label, time)
                            : g_steal_pointer (&label);
    case QUO_FAULT_DROP:
    case QUO_FAULT_DELAY:
    case QUO_FAULT_DUPLICATE:
      return describe_message_fault (span, trace);
    case QUO_FAULT_LOSS:
    case QUO_FAULT_SLOW_LINK:
    case QUO_FAULT_BREAKER:
    default:
      return g_strdup_printf (_ ("The network changed at %s (%s)"), time, label);
    }
}

/* Returns NULL unless the action stops several nodes at once. */
static char *
describe_joint_stop (const QuoSuspect *self, QuoRun *run)
{
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  if (self->span == NULL || (self->span->kind & QUO_FAULTS_STOPPING) == 0)
    return NULL;
  for (guint i = 0; i < n; i++)
    if (faults[i]->kind == self->span->kind && faults[i]->from == self->span->from)
      g_array_append_val (nodes, faults[i]->node);
  if (nodes->len != self->n_spans)
    return NULL;

  g_autofree char *names = quo_run_list_nodes (run, nodes);
  g_autofree char *time = quo_time_format_short (self->span->from, TIME_DIGITS);

  if (self->span->loses_disk)
    return g_strdup_printf (_ ("%s lost their disks at %s"), names, time);
  return g_strdup_printf (self->span->kind == QUO_FAULT_CRASH ? _ ("%s crashed together at %s")
                                                              : _ ("%s were paused together at %s"),
                          names, time);
}

static char *
describe_action (const QuoSuspect *self, QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoTrace *trace = quo_run_trace (run);
  gboolean is_repeated = self->n_times > 1 && quo_json_get (self->json, "every") != NULL;

  if (self->span != NULL && self->n_spans == 1)
    return describe_span (self->span, trace);
  if (self->span != NULL && is_repeated && self->n_spans == self->n_times)
    {
      g_autofree char *first = describe_span (self->span, trace);

      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s, the first of %u such fault",
                                           "%s, the first of %u such faults", self->n_spans),
                              first, self->n_spans);
    }

  char *joint = describe_joint_stop (self, run);

  if (joint != NULL)
    return joint;

  g_autofree char *text = quo_scenario_action_text (scenario, self->nth);
  g_autofree char *time = quo_time_format_short (self->action != QUO_NO_EVENT
                                                   ? quo_trace_time (trace, self->action)
                                                   : quo_scenario_action_time (scenario, self->nth),
                                                 TIME_DIGITS);

  if (self->deed == NULL)
    return g_strdup_printf (_ ("The script asked for “%s” at %s"), text, time);

  guint32 command = quo_trace_next (trace, QUO_EVENT_COMMAND, self->action);
  g_autoptr (GString) deed = g_string_new (_ (self->deed));
  char buffer[32];

  g_string_replace (deed, "{node}",
                    quo_trace_label (trace, quo_trace_node (trace, command), buffer), 1);
  /* Translators: a sentence such as “An operator promoted B”, and a time. */
  return g_strdup_printf (C_ ("deed", "%s at %s"), deed->str, time);
}

static char *
describe_suspect (const QuoSuspect *self, QuoRun *run)
{
  static const char *const of_chaos[] = {
    [QUO_CHAOS_CRASH] = N_ ("Nodes crash at random"),
    [QUO_CHAOS_PAUSE] = N_ ("Nodes pause at random"),
    [QUO_CHAOS_PARTITION] = N_ ("The network is partitioned at random"),
    [QUO_CHAOS_CUT] = N_ ("Links are cut at random"),
    [QUO_CHAOS_LOSS] = N_ ("Messages are lost in random bursts"),
    [QUO_CHAOS_SKEW] = N_ ("Clocks jump at random"),
    [QUO_CHAOS_LOSE_DISK] = N_ ("Disks are lost at random"),
  };
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  char buffer[32];

  switch (self->kind)
    {
    case QUO_SUSPECT_BUG:
      return describe_bug (config->declaration, quo_json_text (self->json));
    case QUO_SUSPECT_CLOCK:
      return describe_clock (quo_trace_label (quo_run_trace (run), self->nth, buffer),
                             config->nodes[self->nth].clock_offset,
                             config->nodes[self->nth].clock_drift);
    case QUO_SUSPECT_LINK:
      return describe_link (self->json);
    case QUO_SUSPECT_LOSS:
      return g_strdup_printf (_ ("The network loses %.3g %% of all messages"),
                              config->network.base.loss * 100);
    case QUO_SUSPECT_DUPLICATION:
      return g_strdup_printf (_ ("The network duplicates %.3g %% of all messages"),
                              config->network.base.duplicate * 100);
    case QUO_SUSPECT_SLOWNESS:
      return g_strdup (self->text);
    case QUO_SUSPECT_CHAOS:
      return g_strdup (_ (of_chaos[g_array_index (config->chaos, QuoChaos, self->nth).kind]));
    case QUO_SUSPECT_ACTION:
    default:
      return describe_action (self, run);
    }
}

static const char *
name_kind (const QuoSuspect *self, QuoRun *run)
{
  static const char *const names[] = {
    [QUO_SUSPECT_BUG] = NC_ ("fault", "injected bug"),
    [QUO_SUSPECT_CLOCK] = NC_ ("fault", "clock skew"),
    [QUO_SUSPECT_LINK] = NC_ ("fault", "changed link"),
    [QUO_SUSPECT_LOSS] = NC_ ("fault", "message loss"),
    [QUO_SUSPECT_DUPLICATION] = NC_ ("fault", "message duplication"),
    [QUO_SUSPECT_SLOWNESS] = NC_ ("fault", "slow component"),
    [QUO_SUSPECT_CHAOS] = NC_ ("fault", "series of random faults"),
  };

  if (self->deed != NULL)
    return quo_declared_name (quo_scenario_action_id (quo_run_scenario (run), self->nth));
  if (self->kind >= G_N_ELEMENTS (names))
    return quo_scenario_fault_name (quo_run_scenario (run), self->nth);
  return g_dpgettext2 (GETTEXT_PACKAGE, "fault", names[self->kind]);
}

/* Takes @sentence, which may be NULL. */
static void
add_sentence (GString *text, char *sentence)
{
  quo_sentences_append (text, sentence);
  g_free (sentence);
}

static gboolean
is_deed (const QuoCauseContext *context, guint nth)
{
  return ((const QuoSuspect *) context->suspects->pdata[nth])->deed != NULL;
}

/* Counts the members from @first on, without what an operator did. */
static guint
count_faults (const QuoCauseContext *context, guint first)
{
  guint n = 0;

  for (guint i = first; i < context->suspects->len; i++)
    n += !is_deed (context, i);
  return n;
}

/* Returns NULL if there are too many from @first on, or if one has no short label. */
static char *
list_labels (const QuoCauseContext *context, guint first)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = first; i < context->suspects->len; i++)
    {
      const QuoSuspect *suspect = context->suspects->pdata[i];

      if (is_deed (context, i))
        continue;
      if (suspect->n_spans != 1 || count_faults (context, first) > LABELLED_MAX)
        return NULL;

      g_autofree char *label = quo_fault_span_label (suspect->span, quo_run_trace (context->run));

      g_string_append_printf (list, "%s%s", list->len > 0 ? "; " : "", label);
    }
  return g_strdup (list->str);
}

/* Lists or counts the faults from @first on. */
static char *
describe_group (const QuoAnswerCause *self, const QuoCauseContext *context, guint first)
{
  g_autoptr (GPtrArray) kinds = g_ptr_array_new ();
  g_autofree guint *counts = g_new0 (guint, self->members->len + 1);
  g_autofree char *labels = list_labels (context, first);
  g_autoptr (GString) list = g_string_new (labels);
  guint n = count_faults (context, first), n_chance = 0;

  for (guint i = first; i < self->members->len; i++)
    {
      const char *kind = name_kind (context->suspects->pdata[i], context->run);
      guint place = 0;

      if (is_deed (context, i))
        continue;
      if (!g_ptr_array_find_with_equal_func (kinds, kind, g_str_equal, &place))
        {
          place = kinds->len;
          g_ptr_array_add (kinds, (gpointer) kind);
        }
      counts[place]++;
      n_chance += g_array_index (self->members, QuoCauseMember, i).is_chance ? 1 : 0;
    }
  for (guint i = 0; labels == NULL && i < kinds->len; i++)
    g_string_append_printf (list, "%s%u × %s", i > 0 ? ", " : "", counts[i],
                            (const char *) kinds->pdata[i]);
  if (n_chance > 0)
    g_string_append_printf (list,
                            _ (" (with other seeds, it also occurs without any one of %u of them)"),
                            n_chance);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u fault acts together: %s",
                                       "%u faults act together: %s", n),
                          n, list->str);
}

static void
add_faults (GString *text, const QuoAnswerCause *self, const QuoCauseContext *context)
{
  for (guint i = 0; i < self->members->len; i++)
    {
      const QuoCauseMember *member = &g_array_index (self->members, QuoCauseMember, i);
      const QuoSuspect *suspect = context->suspects->pdata[i];

      if (is_deed (context, i))
        continue;
      if (suspect->kind != QUO_SUSPECT_BUG && count_faults (context, i) > NAMED_MAX)
        {
          add_sentence (text, describe_group (self, context, i));
          break;
        }
      add_sentence (text, g_strdup (member->text));
      if (member->is_chance)
        g_string_append (text, _ (" (with other seeds, it also occurs without that)"));
    }
  if (!self->is_minimal)
    add_sentence (text, g_strdup (_ ("The reruns reached a limit, so fewer faults may suffice")));
}

/* Returns: (transfer full) (nullable): a sentence, or %NULL if there are too many to name */
char *
quo_suspects_describe_sufficient (const GPtrArray *suspects, QuoRun *run)
{
  g_autoptr (GString) text = g_string_new (NULL);

  if (suspects->len == 0 || suspects->len > NAMED_MAX)
    return NULL;
  quo_each_pointer (const QuoSuspect, suspect, suspects)
    add_sentence (text, describe_suspect (suspect, run));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "In this run, %u fault suffices: %s",
                                       "In this run, %u faults suffice: %s", suspects->len),
                          suspects->len, text->str);
}

static char *
describe_service_without (const QuoServiceCount *service)
{
  guint n = service->n_operations;

  return g_strdup_printf (service->n_declined > 0
                            ? g_dngettext (GETTEXT_PACKAGE,
                                           "Without this cause, %u of %u request is served",
                                           "Without this cause, %u of %u requests are served", n)
                            : g_dngettext (GETTEXT_PACKAGE,
                                           "Without this cause, %u of %u operation succeeds",
                                           "Without this cause, %u of %u operations succeed", n),
                          service->n_served, n);
}

/* Sets all texts but the mechanism. They are empty if there is nothing to say. */
void
quo_answer_cause_word (QuoAnswerCause *self, const QuoCauseContext *context)
{
  GString *brief = g_string_new (NULL), *rest = g_string_new (NULL);
  guint n = self->members->len;

  for (guint i = 0; i < n; i++)
    g_array_index (self->members, QuoCauseMember, i).text
      = describe_suspect (context->suspects->pdata[i], context->run);
  add_faults (brief, self, context);
  quo_sentences_append (brief, context->strikes);
  /* The brief follows a headline, which has told what an operator did. */
  quo_each (const QuoCauseMember, member, self->members)
    if (member->is_command)
      quo_sentences_append (count_faults (context, 0) > 0 ? rest : brief, member->text);
  quo_sentences_append (n == 0 || self->has_moved_client ? brief : rest, self->mechanism);

  GString *details = n > 0 || self->mechanism != NULL ? rest : brief;

  quo_sentences_append (details, context->observation);
  quo_sentences_append (details, context->conditions);
  if (n == 0 && context->has_faults && context->observation == NULL)
    quo_sentences_append (details, _ ("The problem also occurs without any fault"));
  if (context->without.n_operations > 0)
    add_sentence (details, describe_service_without (&context->without));
  if (self->is_minimal && !self->is_confirmed)
    quo_sentences_append (details,
                          _ ("The reruns reached a limit before all other seeds were tried"));
  self->text = quo_join_sentences (brief->str, rest->str);
  self->brief = g_string_free (brief, FALSE);
  self->rest = g_string_free (rest, FALSE);
}
