/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/playback-text.h"

#include "answer/observe/outage.h"
#include "document/investigation.h"

#include <glib/gi18n-lib.h>

static const char *const paces[QUO_N_TEMPOS] = {
  NC_ ("playback speed", "Slow"),
  NC_ ("playback speed", "Normal"),
  NC_ ("playback speed", "Fast"),
  NC_ ("playback speed", "Fastest"),
};

const char *
quo_tempo_title (guint nth)
{
  g_assert (nth < QUO_N_TEMPOS);
  return g_dpgettext2 (GETTEXT_PACKAGE, "playback speed", paces[nth]);
}

/* Names one of quo_speeds that is proportional to simulated time. */
char *
quo_speed_ratio_text (guint nth)
{
  return quo_speeds[nth] < 1 ? g_strdup_printf ("1/%.0f×", 1 / quo_speeds[nth])
                             : g_strdup_printf ("%.0f×", quo_speeds[nth]);
}

/* Returns the present outage, or else the answer's sentence if playback is paused at or after its
 * harm, or else "". The document must have a run. */
char *
quo_playground_describe (QuoDocument *document, QuoPlayer *player)
{
  QuoRun *run = quo_document_run (document);
  const QuoAnswer *answer = quo_document_answer (document);
  char *outage = quo_run_describe_outage (run, quo_document_time (document));

  if (outage != NULL)
    return outage;
  if (answer == NULL || quo_player_is_playing (player) || quo_answer_is_provisional (answer, run))
    return g_strdup ("");

  gboolean is_harmed
    = quo_finding_is_bad (answer->main) && answer->main->time <= quo_document_time (document);

  return g_strdup (is_harmed ? answer->sentence : "");
}

/* Returns the sentences that explain the gestures. */
const char *
quo_play_gestures_markup (void)
{
  return _ ("<b>Drag</b> across links to partition. <b>Hover</b> over a node for its controls. "
            "<b>Click</b> a message to drop it.");
}
