/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentences above the diagram, and the buttons beside them. */

#include "simulation/parts.h"

#include "document/investigation.h"
#include "document/preview.h"
#include "presenter/playback-text.h"
#include "scenario/lesson.h"

#include <glib/gi18n-lib.h>

static void
on_show_me (gpointer screen, GVariant *unused, const char *value)
{
  quo_verdict_state_show_me (((QuoWebRun *) screen)->verdict);
}

static void
on_find_remedy (gpointer screen, GVariant *unused, const char *value)
{
  quo_document_request_remedies (((QuoWebRun *) screen)->document);
}

static void
on_try_remedy (gpointer screen, GVariant *unused, const char *value)
{
  quo_document_try_remedy (((QuoWebRun *) screen)->document, 0);
}

const QuoWebAction quo_web_bar_actions[] = {
  { "bar.show-me", NULL, on_show_me },
  { "bar.find-remedy", NULL, on_find_remedy },
  { "bar.try-remedy", NULL, on_try_remedy },
  { NULL },
};

/* A hint that stands alone is the large sentence. */
static void
write_sentences (QuoWebUpdate *update, const QuoBarContent *content)
{
  g_auto (QuoBarLines) lines = quo_bar_text_arrange (&content->text);
  gboolean is_hint = lines.large == NULL && lines.rest == NULL;

  if (lines.large != NULL)
    quo_web_add_text (update, "sentences", content->has_headline ? "large verdict" : "large moment",
                      lines.large);
  if (lines.rest != NULL)
    quo_web_add_text (update, "sentences", "rest", lines.rest);
  if (lines.suggestion == NULL)
    return;
  quo_web_add_text (update, "sentences", is_hint ? "large lead" : "lead", _ ("Try this:"));
  quo_web_add_text (update, "sentences", is_hint ? "large suggestion" : "suggestion",
                    lines.suggestion);
}

static void
write_remedy (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  const QuoAnswer *answer = quo_document_answer (self->document);
  const QuoRemedy *remedy = quo_document_remedy (self->document, 0);
  gboolean is_requested = quo_document_has_requested_remedies (self->document);

  if (answer == NULL || quo_document_is_previewing (self->document))
    return;
  if (answer->grade < QUO_GRADE_IMPAIRED && quo_answer_find_disturbance (answer) == NULL)
    return;
  if (remedy != NULL)
    {
      g_autofree char *label = g_strdup_printf (_ ("Try %s"), remedy->label);

      quo_web_add_button (update, "offers", "bar.try-remedy", label);
      quo_web_add_text (update, "sentences", "contrast remedy", remedy->text);
    }
  else if (is_requested && !quo_document_is_investigating (self->document))
    quo_web_add_text (update, "offers", "label", _ ("No remedy was found."));
  else
    quo_web_add_button (update, "offers", "bar.find-remedy",
                        is_requested ? _ ("Checking…") : _ ("Find a Remedy"));
}

static void
write_chain (QuoWebUpdate *update, const QuoBarContent *content)
{
  if (content->offers_show_me)
    quo_json_add_text (quo_web_add_button (update, "offers", "bar.show-me", _ ("Show Me")), "look",
                       "main");
  if (content->lesson == NULL)
    return;

  g_autofree char *address = g_strconcat (content->lesson, ".html", NULL);

  quo_web_add_link (update, "offers", address, _ ("Open Lesson"));
}

static void
write_playground (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  g_autofree char *outage = quo_playground_describe (self->document, self->player);
  g_autofree char *gestures
    = quo_markup_to_text (quo_play_gestures_markup (self->stage->has_finger));

  quo_web_add_text (update, "sentences", "headline",
                    quo_scenario_question (quo_document_scenario (self->document)));
  quo_web_add_text (update, "sentences", "contrast", gestures);
  quo_web_add_text (update, "sentences", "moment", outage);
}

void
quo_web_bar_write (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  const QuoBarContent *content = quo_verdict_state_content (self->verdict);

  if (self->is_play)
    {
      (self->is_playground ? write_playground : quo_web_attempt_write) (self);
      return;
    }
  if (content->tone != NULL)
    quo_web_set_part (update, "tone", quo_json_new_string (content->tone));
  if (content->sign != NULL)
    quo_web_add_text (update, "sign", "sign", content->sign);
  write_sentences (update, content);
  if (content->has_headline)
    write_remedy (self);
  write_chain (update, content);
}
