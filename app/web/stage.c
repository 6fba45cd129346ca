/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "stage.h"

#include "base/sentences.h"

/* The least sizes of a layout, in CSS px. */
#define WIDE_WIDTH   1000
#define TABLET_WIDTH 640
#define FULL_HEIGHT  540

/* Chooses the layout for a viewport. */
void
quo_web_stage_set_size (QuoWebStage *self, double width, double height)
{
  if (height < FULL_HEIGHT && width > height)
    self->layout = QUO_WEB_LAYOUT_LOW;
  else if (width < TABLET_WIDTH)
    self->layout = QUO_WEB_LAYOUT_PHONE;
  else
    self->layout = width < WIDE_WIDTH ? QUO_WEB_LAYOUT_TABLET : QUO_WEB_LAYOUT_WIDE;
}

gboolean
quo_web_stage_is_wide (const QuoWebStage *self)
{
  return self->layout == QUO_WEB_LAYOUT_WIDE;
}

/* Writes the parts by which the style sheet arranges the page. */
void
quo_web_stage_write (QuoWebStage *self)
{
  static const char *const names[] = { [QUO_WEB_LAYOUT_WIDE] = "wide",
                                       [QUO_WEB_LAYOUT_TABLET] = "tablet",
                                       [QUO_WEB_LAYOUT_PHONE] = "phone",
                                       [QUO_WEB_LAYOUT_LOW] = "low" };

  quo_web_set_part (self->update, "layout", quo_json_new_string (names[self->layout]));
  quo_web_set_part (self->update, "pointer",
                    quo_json_new_string (self->has_finger ? "finger" : "mouse"));
}

/* Shows @text above the page, until the next edit or command. NULL removes the notice. */
void
quo_web_notify (QuoWebStage *self, const char *text, gboolean is_problem)
{
  char *sentence = text != NULL ? quo_end_sentence (text) : NULL;

  g_free (self->notice);
  self->notice = sentence;
  self->is_problem = is_problem;
  quo_web_say (self->update, sentence);
}
