/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/cause.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "trace/fault-spans.h"

/* A picture has room for this many faults. */
#define EVIDENCE_MAX 3

static void
member_clear (gpointer data)
{
  QuoCauseMember *self = data;

  g_free (self->path);
  g_free (self->repair);
  g_free (self->text);
}

QuoAnswerCause *
quo_answer_cause_new (const QuoFinding *finding)
{
  QuoAnswerCause *self = g_new0 (QuoAnswerCause, 1);

  self->finding = finding;
  self->members = g_array_new (FALSE, FALSE, sizeof (QuoCauseMember));
  g_array_set_clear_func (self->members, member_clear);
  self->decision = QUO_NO_EVENT;
  return self;
}

/* Returns a copy of one cause whose text ends with @sentence. If @self is NULL, @finding has had no
 * fault and no mechanism to blame. */
QuoAnswerCause *
quo_answer_cause_extend (const QuoAnswerCause *self,
                         const QuoFinding *finding,
                         const char *sentence)
{
  QuoAnswerCause *copy = quo_answer_cause_new (finding);

  if (self == NULL)
    {
      copy->excluded = g_new0 (char *, 1);
      copy->is_minimal = copy->is_confirmed = TRUE;
      copy->text = g_strdup (sentence);
      copy->brief = g_strdup (sentence);
      copy->rest = g_strdup ("");
      return copy;
    }
  g_array_unref (copy->members);
  *copy = *self;
  g_array_ref (copy->members);
  copy->excluded = g_strdupv (self->excluded);
  copy->mechanism = g_strdup (self->mechanism);
  copy->text = quo_join_sentences (self->text, sentence);
  copy->brief = g_strdup (self->brief);
  copy->rest = quo_join_sentences (self->rest, sentence);
  copy->next = NULL;
  return copy;
}

/* Also frees the causes that follow it. */
void
quo_answer_cause_free (QuoAnswerCause *self)
{
  g_clear_pointer (&self->next, quo_answer_cause_free);
  g_array_unref (self->members);
  g_strfreev (self->excluded);
  g_free (self->mechanism);
  g_free (self->text);
  g_free (self->brief);
  g_free (self->rest);
  g_free (self);
}

/* Whether the observed explanation of a protocol's finding is a fault, which reruns decide better.
 * Other explanations describe the finding's own messages or timestamps. */
gboolean
quo_finding_names_fault (const QuoFinding *self, QuoRun *run)
{
  return self->cause_event != QUO_NO_EVENT && !quo_finding_is_check (self)
         && quo_trace_fault_of (quo_run_index (run), self->cause_event) != NULL;
}

static gboolean
explains (const QuoAnswerCause *self, const QuoFinding *finding)
{
  const QuoFinding *own = self->finding;

  if (own == NULL)
    return finding->kind == &quo_kind_service_interrupted;
  return own->kind == finding->kind && own->standing == finding->standing
         && own->event == finding->event && g_strcmp0 (own->title, finding->title) == 0
         && g_strcmp0 (own->key, finding->key) == 0;
}

static void
copy_into (const QuoAnswerCause *self, QuoFinding *finding, QuoRun *run)
{
  gboolean has_reason = self->members->len > 0 || self->mechanism != NULL;

  /* The faults do not replace the reason why no leader was elected, but precede it. */
  gboolean is_election = finding->kind == &quo_kind_no_leader && finding->cause != NULL
                         && finding->cause_setting == NULL && self->members->len > 0;

  if (finding->cause != NULL ? !is_election && !quo_finding_names_fault (finding, run)
                             : !has_reason)
    return;

  g_autofree char *own = finding->cause;

  finding->has_tested_cause = !is_election || finding->cause_event != QUO_NO_EVENT;
  finding->cause = quo_join_sentences (self->brief, finding->has_tested_cause ? NULL : own);
  finding->cause_event = QUO_NO_EVENT;
  quo_each (const QuoCauseMember, member, self->members)
    {
      if (g_str_has_prefix (member->path, "network.") && !member->is_chance)
        finding->cause_setting = "network";
      if (member->event == QUO_NO_EVENT || member->is_chance)
        continue;
      finding->cause_event = member->event;
      if (self->members->len <= EVIDENCE_MAX)
        quo_finding_add_evidence (finding, member->event);
    }
}

/**
 * quo_findings_take_causes:
 * @findings: those of an answer, ranked
 * @causes: (nullable): the first of a list
 *
 * Copies each cause into its finding.
 *
 * Returns: (transfer none) (nullable): the cause of the answer's worst fact
 */
const QuoAnswerCause *
quo_findings_take_causes (GArray *findings, QuoRun *run, const QuoAnswerCause *causes)
{
  const QuoFinding *first = &g_array_index (findings, QuoFinding, 0);
  const QuoAnswerCause *of_first = NULL;

  for (const QuoAnswerCause *cause = causes; cause != NULL; cause = cause->next)
    {
      gboolean is_without_harm = cause->finding == NULL || !quo_finding_is_bad (cause->finding);

      if (of_first == NULL
          && (quo_finding_is_bad (first) ? explains (cause, first) : is_without_harm))
        of_first = cause;
      quo_each (QuoFinding, finding, findings)
        if (explains (cause, finding))
          copy_into (cause, finding, run);
    }
  return of_first;
}
