/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The menu or the prompt that the host has open. */

#include "canvas/parts.h"
#include "canvas/pointer/pointer.h"
#include "document/onward.h"

QUO_DEFINE_PRIVATE_PART (gboolean, get_is_open, NULL, NULL)

/* The host reports all that it opens on the canvas, because keys and tooltips then belong to it. */
void
quo_canvas_set_has_menu (QuoCanvas *self, gboolean has_menu)
{
  *get_is_open (self) = has_menu;
  g_signal_emit_by_name (self, "menu-changed");
}

gboolean
quo_canvas_has_menu (QuoCanvas *self)
{
  return *get_is_open (self);
}

/* Whether playback has to wait, because the user is choosing an action for this time. A longer run
 * would also end the gesture that a press begins, and it may need its layout first. */
gboolean
quo_canvas_holds_time (QuoCanvas *self)
{
  QuoDocument *document = quo_canvas_document (self);
  gboolean is_busy
    = quo_canvas_pointer (self)->state >= QUO_POINTER_PRESSES || quo_canvas_is_laying_out (self);

  return quo_canvas_has_menu (self)
         || (is_busy && document != NULL && quo_document_is_going_on (document));
}

/* Has the host show a copy of @prompt, which takes its texts and its data. */
void
quo_canvas_ask (QuoCanvas *self, const QuoPrompt *prompt)
{
  QuoPrompt *copy = g_memdup2 (prompt, sizeof *prompt);

  copy->canvas = self;
  quo_canvas_call (self, ask, copy);
}

void
quo_prompt_free (QuoPrompt *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->fields); i++)
    {
      g_free (self->fields[i].label);
      g_free (self->fields[i].text);
    }
  if (self->free_data != NULL)
    self->free_data (self->data);
  g_free (self);
}
