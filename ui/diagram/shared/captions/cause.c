/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/captions/cause.h"

#include "answer/observe/kinds.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "story/figure/reasons-harm.h"

/* The faults that merely expose an injected bug are left to the picture. */
static char *
name_members (const QuoAnswerCause *cause)
{
  const QuoCauseMember *first = &g_array_index (cause->members, QuoCauseMember, 0);

  if (g_str_has_prefix (first->path, "fault"))
    return g_strdup (first->text);
  /* Translators: %s is a sentence, such as “S1 crashed at 1 s”. */
  return g_strdup_printf (_ ("Cause: %s"), cause->brief);
}

static gboolean
has_own_reason (const QuoFinding *finding, QuoRun *run)
{
  return finding != NULL && finding->cause != NULL && !quo_finding_names_fault (finding, run);
}

/* Selects from the cause that a report gives. The notes of a figure usually state its mechanism, but
 * no single step shows why elections fail, or why an update is not repaired. */
static char *
select_for_harm (QuoRun *run, const QuoAnswer *answer, gboolean omits_faults)
{
  const QuoAnswerCause *cause = answer->subject.cause;
  gboolean is_election = answer->main->kind == &quo_kind_no_leader;
  gboolean is_explained = has_own_reason (cause->finding, run);
  const char *reason
    = cause->mechanism != NULL || !is_explained ? cause->mechanism : cause->finding->cause;

  if (cause->members->len == 0 || omits_faults)
    return is_election || is_explained || !omits_faults || cause->has_moved_client
             ? g_strdup (reason)
             : NULL;
  if (is_election)
    return quo_join_sentences (cause->brief, reason);
  return g_strdup (is_explained ? reason : cause->brief);
}

/* Returns the cause of @finding, or of the failed operations if it is not bad. Returns NULL if no
 * cause is known, or if the notes of a figure state that of a violation.
 *
 * @omits_faults: the caption names the faults of the cause already */
char *
quo_caption_cause (QuoRun *run,
                   const QuoAnswer *answer,
                   const QuoFinding *finding,
                   gboolean omits_faults)
{
  if (finding->standing == QUO_STANDING_HARM)
    return finding == answer->main && answer->subject.cause != NULL
             ? select_for_harm (run, answer, omits_faults)
             : g_strdup (finding->cause);
  if (omits_faults)
    return answer->subject.cause != NULL && answer->subject.cause->has_moved_client
             ? g_strdup (answer->subject.cause->mechanism)
             : NULL;
  if (quo_run_scenario (run) == NULL)
    return NULL;

  QuoHarm harm = quo_answer_harm (answer, finding, run);

  if (quo_harm_is_missed_message (&harm, run))
    return NULL;
  if (harm.cause != NULL && harm.cause->members->len > 0)
    return name_members (harm.cause);
  if (harm.finding == NULL || (harm.cause != NULL && harm.cause->mechanism != NULL))
    return NULL;
  return g_strdup (finding->cause);
}
