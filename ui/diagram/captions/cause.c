/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/captions/cause.h"

#include "base/gettext.h"
#include "sim/describe.h"
#include "sim/scan.h"
#include "story/reasons-harm.h"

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

/* Returns the cause of @finding, or of the failed operations if it is not bad. Returns NULL if no
 * cause is known, or if the notes of a figure state that of a violation. */
char *
quo_caption_cause (QuoRun *run, const QuoAnswer *answer, const QuoFinding *finding)
{
  if (finding->standing == QUO_STANDING_HARM)
    return g_strdup (finding->cause);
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
