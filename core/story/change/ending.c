/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says what the headline of an edited run leaves out: the old outcome if that no longer holds, or
 * else a result or a role that has changed. */

#include "story/change/change-private.h"

#include "answer/observe/kinds.h"
#include "answer/wording/availability-text.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "contract/meaning.h"
#include "monitor/stores.h"
#include "run/index.h"
#include "story/moments/moments-private.h"
#include "trace/annotations.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

typedef struct
{
  QuoRunChange *change;
  const QuoComparedRun *now, *before;
} EndingSearch;

typedef struct
{
  guint32 call, end;
  QuoGist request, result;
  char *outcome; /* a clause that begins with the operation, such as "bob's read x" */
} NamedOperation;

/* Whether the headline is about @event, which may be QUO_NO_EVENT. It names a single failure. */
static gboolean
is_in_headline (const QuoComparedRun *side, guint32 event)
{
  const QuoFinding *outcome = side->answer->subject.outcome;
  const QuoFinding *failure = quo_answer_find (side->answer, &quo_kind_service_interrupted);
  gboolean names_failure
    = failure != NULL && side->answer->is_harmless && quo_answer_count_unserved (side->answer) == 1;

  return event != QUO_NO_EVENT
         && ((outcome != NULL && outcome->event == event)
             || (names_failure && failure->event == event));
}

/* Operations */

static char *
describe_outcome (QuoTrace *trace, const QuoTraceCall *call, const char *name)
{
  gboolean is_read = quo_trace_is_read (trace, call->client, call->serial);

  if (call->end == QUO_NO_EVENT)
    /* Translators: this and the next four begin with an operation, such as “bob's read x”. */
    return g_strdup_printf (_ ("%s had no reply by the end"), name);
  if (call->status == QUO_STATUS_UNKNOWN)
    return g_strdup_printf (_ ("%s ended with an unknown result"), name);
  if (call->status != QUO_STATUS_OK)
    return g_strdup_printf (_ ("%s failed"), name);
  if (call->result == 0)
    return g_strdup_printf (is_read ? _ ("%s found no value") : _ ("%s succeeded"), name);

  g_autoptr (GString) result = g_string_new (NULL);

  quo_describe_result (trace, call->result, is_read, result);
  /* Translators: an operation, such as “bob's read x”, and its result. */
  return g_strdup_printf (is_read ? _ ("%s returned %s") : _ ("%s returned “%s”"), name,
                          result->str);
}

static void
clear_operation (gpointer data)
{
  g_free (((NamedOperation *) data)->outcome);
}

/* Returns the NamedOperation of each call, in order. */
static GArray *
list_operations (const QuoComparedRun *side)
{
  GArray *operations = g_array_new (FALSE, FALSE, sizeof (NamedOperation));
  QuoTraceIndex *index = quo_run_index (side->run);
  guint n = 0;
  const guint32 *calls = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n);

  g_array_set_clear_func (operations, clear_operation);
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) label = g_string_new (NULL);
      NamedOperation operation = { calls[i] };
      QuoTraceCall call;
      QuoEvent event;
      char buffer[32];

      if (!quo_trace_call (index, calls[i], &call))
        continue;
      operation.end = call.end;
      quo_trace_read (side->trace, calls[i], &event);
      quo_describe_event (side->trace, &event, label);
      quo_gist_add_request (&operation.request, side->trace, &call);
      quo_gist_add_result (&operation.result, side->trace, &call);

      /* Translators: a client, and an operation such as “read x”. */
      g_autofree char *name
        = g_strdup_printf (C_ ("operation", "%s's %s"),
                           quo_trace_label (side->trace, call.client, buffer), label->str);

      operation.outcome = describe_outcome (side->trace, &call, name);
      g_array_append_val (operations, operation);
    }
  return operations;
}

/* Gives each operation of @now one of @before with the same request, or NULL. Those that begin at the
 * same time are paired first, so that a new read does not shift the others. */
static const NamedOperation **
pair_operations (const EndingSearch *self, GArray *now, GArray *before)
{
  const NamedOperation **twins = g_new0 (const NamedOperation *, now->len + 1);
  g_autofree gboolean *is_taken = g_new0 (gboolean, before->len + 1);

  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < now->len; i++)
      for (guint k = 0; k < before->len && twins[i] == NULL; k++)
        {
          const NamedOperation *own = &g_array_index (now, NamedOperation, i);
          const NamedOperation *other = &g_array_index (before, NamedOperation, k);

          if (is_taken[k] || !quo_gist_equal (&own->request, &other->request))
            continue;
          is_taken[k] = pass > 0
                        || quo_trace_time (self->now->trace, own->call)
                             == quo_trace_time (self->before->trace, other->call);
          twins[i] = is_taken[k] ? other : NULL;
        }
  return twins;
}

/* Looks for the first operation that has another result, or, with @is_added, that only the new run
 * has. This and each function named compare_…() return whether they have found a difference. */
static gboolean
compare_operations (EndingSearch *self, gboolean is_added)
{
  g_autoptr (GArray) now = list_operations (self->now);
  g_autoptr (GArray) before = list_operations (self->before);
  g_autofree const NamedOperation **twins = pair_operations (self, now, before);

  for (guint i = 0; i < now->len; i++)
    {
      const NamedOperation *own = &g_array_index (now, NamedOperation, i);
      gboolean has_changed = twins[i] != NULL && !quo_gist_equal (&own->result, &twins[i]->result);

      if (is_added ? twins[i] != NULL : !has_changed)
        continue;
      if (!is_in_headline (self->now, own->call) && !is_in_headline (self->now, own->end))
        self->change->now = quo_end_sentence (own->outcome);
      if (has_changed)
        self->change->before = quo_end_sentence (twins[i]->outcome);
      return TRUE;
    }
  return FALSE;
}

/* Outcomes */

/* Returns what the headline states besides the faults and the reaction, or NULL. */
static const QuoFinding *
find_outcome (const QuoAnswer *answer)
{
  const QuoSubject *subject = &answer->subject;

  return subject->plain_outcome != NULL ? subject->plain_outcome : subject->supplement;
}

/* Returns a gist of the values on which the replicas agree, whichever of them are running. */
static QuoGist
identify_data (const QuoComparedRun *side)
{
  g_autoptr (GArray) keys = quo_monitor_final_keys (quo_run_monitor (side->run), QUO_TIME_NEVER);
  QuoGist gist = { 0 };

  quo_each (const QuoFinalKey, key, keys)
    {
      quo_gist_add_value (&gist, side->trace, QUO_TYPE_NAME, key->key);
      quo_gist_add_value (&gist, side->trace, QUO_TYPE_NAME, key->newer.value);
    }
  return gist;
}

/* Whether @outcome is the convergence, or what became of a key before the edit, and the data of both
 * runs ends alike. */
static gboolean
is_about_kept_data (const EndingSearch *self, const QuoFinding *outcome, gboolean ignores_times)
{
  const QuoFinding *now = quo_answer_find (self->now->answer, &quo_kind_converged);
  const QuoFinding *before = quo_answer_find (self->before->answer, &quo_kind_converged);
  QuoTime from = self->change->from;
  gboolean is_about_data = outcome->kind == &quo_kind_converged
                           || (outcome->key != NULL && outcome->standing == QUO_STANDING_OUTCOME
                               && outcome->time < from);

  if (!is_about_data || now == NULL || before == NULL)
    return FALSE;

  QuoGist data = identify_data (self->now), old_data = identify_data (self->before);

  /* Only a time after the edit can have changed. */
  return quo_gist_equal (&data, &old_data)
         && (ignores_times || MAX (now->time, from) == MAX (before->time, from));
}

/* Whether @outcome of the run before the edit is still true. */
static gboolean
still_holds (const EndingSearch *self, const QuoFinding *outcome, gboolean ignores_times)
{
  QuoGist gist = quo_finding_gist (outcome, self->before->run);

  quo_each (const QuoFinding, finding, self->now->answer->findings)
    {
      QuoGist other = quo_finding_gist (finding, self->now->run);
      gboolean is_alike
        = ignores_times && outcome->kind != &quo_kind_converged && !outcome->kind->is_tally;

      if ((is_alike && quo_gist_equal (&gist, &other))
          || g_str_equal (quo_finding_statement (finding), quo_finding_statement (outcome)))
        return TRUE;
    }
  return is_about_kept_data (self, outcome, ignores_times);
}

static gboolean
has_same_outcome (const EndingSearch *self)
{
  const QuoAnswer *now = self->now->answer, *before = self->before->answer;
  const QuoFinding *outcome = find_outcome (now), *old_outcome = find_outcome (before);
  gboolean keeps_data = now->problem == NULL && before->problem == NULL && outcome != NULL
                        && old_outcome != NULL && is_about_kept_data (self, outcome, FALSE)
                        && is_about_kept_data (self, old_outcome, FALSE);

  return now->grade == before->grade
         && (keeps_data || g_str_equal (now->plain_sentence, before->plain_sentence));
}

static gboolean
compare_outcomes (EndingSearch *self, gboolean ignores_times)
{
  const QuoAnswer *before = self->before->answer;
  const QuoFinding *outcome = find_outcome (before);

  if (outcome != NULL ? still_holds (self, outcome, ignores_times)
                      : self->now->answer->result == before->result)
    return FALSE;

  g_autofree char *statement
    = outcome != NULL ? quo_finding_word (outcome, self->before->run) : NULL;

  self->change->before = quo_end_sentence (statement != NULL ? statement : before->plain_sentence);
  return TRUE;
}

/* Roles */

static QuoRoleSpan
find_final_role (const QuoComparedRun *side, guint node)
{
  return quo_trace_index_span_at (quo_run_index (side->run), node, quo_trace_length (side->trace));
}

static char *
describe_role (const QuoComparedRun *side, guint node)
{
  const QuoFieldUses *uses = quo_trace_index_uses (quo_run_index (side->run));
  QuoRoleSpan span = find_final_role (side, node);
  char buffer[32];
  const char *name = quo_trace_label (side->trace, node, buffer);

  if (span.life == QUO_LIFE_DOWN)
    return g_strdup_printf (_ ("%s is down at the end"), name);

  const char *role = quo_declared_name (uses->declaration->roles[span.role].id);

  if (!quo_declaration_is_about (uses->declaration, QUO_ABOUT_LEADER))
    /* Translators: a node, and a state such as “committed”. */
    return g_strdup_printf (_ ("%s ends in the state “%s”"), name, role);
  if (uses->epoch < 0)
    /* Translators: a node, and a role such as “follower”. */
    return g_strdup_printf (_ ("%s ends as %s"), name, role);

  g_autoptr (GString) epoch = g_string_new (NULL);
  const QuoFieldSpec *field = &uses->declaration->fields[uses->epoch];

  quo_describe_label (side->trace, &field->columns[0], span.epoch, epoch);
  /* Translators: a node, a role, and a period with its number, as in “term 2”. */
  return g_strdup_printf (_ ("%s ends as %s in %s %s"), name, role, quo_declared_name (field->id),
                          epoch->str);
}

/* A new leader comes first. */
static gboolean
compare_roles (EndingSearch *self)
{
  const QuoFieldUses *uses = quo_trace_index_uses (quo_run_index (self->now->run));
  guint n_nodes = uses->role >= 0 ? quo_trace_n_nodes (self->now->trace) : 0;
  int chosen = -1, twin = -1;

  for (guint node = 0; node < n_nodes; node++)
    {
      int other = quo_scenario_find (quo_run_scenario (self->before->run),
                                     quo_trace_label (self->now->trace, node, (char[32]){ 0 }));

      if (other < 0 || (guint) other >= quo_trace_n_nodes (self->before->trace))
        continue;

      QuoRoleSpan own = find_final_role (self->now, node);
      QuoRoleSpan old = find_final_role (self->before, (guint) other);

      if (own.life == QUO_LIFE_DOWN || (own.role == old.role && old.life != QUO_LIFE_DOWN))
        continue;

      gboolean leads = uses->declaration->roles[own.role].is_leading;

      if (chosen < 0 || leads)
        {
          chosen = (int) node;
          twin = other;
        }
      if (leads)
        break;
    }
  if (chosen < 0)
    return FALSE;

  g_autofree char *now = describe_role (self->now, (guint) chosen);
  g_autofree char *before = describe_role (self->before, (guint) twin);

  if (!is_in_headline (self->now, find_final_role (self->now, (guint) chosen).event))
    self->change->now = quo_end_sentence (now);
  self->change->before = quo_end_sentence (before);
  return TRUE;
}

/* Sets the sentences "now" and "before". Returns whether the outcome is the same. */
gboolean
quo_change_compare_endings (QuoRunChange *self,
                            const QuoComparedRun *now,
                            const QuoComparedRun *before)
{
  EndingSearch search = { self, now, before };

  if (compare_outcomes (&search, TRUE) || compare_operations (&search, FALSE)
      || compare_roles (&search) || compare_operations (&search, TRUE)
      || compare_outcomes (&search, FALSE))
    return FALSE;
  return has_same_outcome (&search);
}
