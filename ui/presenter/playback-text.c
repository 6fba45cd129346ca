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
quo_play_gestures_markup (gboolean has_finger)
{
  if (has_finger)
    return _ ("Drag across links to partition. Tap a node for its controls. Tap "
              "a message to drop it.");
  return _ ("<b>Drag</b> across links to partition. <b>Hover</b> over a node for its controls. "
            "<b>Click</b> a message to drop it.");
}

static void
on_text (GMarkupParseContext *context, const char *text, gsize length, gpointer all, GError **error)
{
  g_string_append_len (all, text, (gssize) length);
}

/* Returns the characters of @markup, without its elements. */
char *
quo_markup_to_text (const char *markup)
{
  static const GMarkupParser parser = { .text = on_text };
  GString *text = g_string_new (NULL);
  g_autoptr (GMarkupParseContext) context = g_markup_parse_context_new (&parser, 0, text, NULL);
  g_autofree char *element = g_strconcat ("<p>", markup, "</p>", NULL);

  g_markup_parse_context_parse (context, element, -1, NULL);
  return g_string_free (text, FALSE);
}
