/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Stores touch-ups in the document, and edits their texts in place. */

#include "canvas/edits/edits.h"
#include "diagram/pages/registry.h"

#include <glib/gi18n-lib.h>

/* Sizes of the editor, px. */
#define NOTE_WIDTH 220.0
#define TEXT_SLACK 60.0
#define ABOVE_MARK 52.0F

typedef struct
{
  QuoRun *run; /* that @mark refers to */
  QuoMarkRef mark;
  char *name; /* owns mark.name */
} TextEditor;

gboolean
quo_touch_up_is_offered (QuoCanvas *canvas)
{
  return quo_canvas_diagram_class (canvas) == quo_diagram_class_find ("figure")
         && quo_canvas_document (canvas) != NULL && quo_canvas_scenario (canvas) != NULL
         && !quo_canvas_is_fixed (canvas) && quo_view_has_edit_controls (quo_canvas_view (canvas));
}

/* Returns NULL unless the view shows a figure that can be touched up. */
const QuoTouchUps *
quo_touch_up_list (QuoCanvas *canvas)
{
  return quo_touch_up_is_offered (canvas) && quo_canvas_peek_diagram (canvas) != NULL
           ? quo_figure_view_touch_ups (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas))
           : NULL;
}

/* Sets @key of @mark as one undo step, without a new run. Takes @value; NULL removes the key. */
void
quo_touch_up_apply (QuoCanvas *canvas,
                    const QuoMarkRef *mark,
                    const char *key,
                    QuoJson *value,
                    const char *undo_name)
{
  QuoDocument *document = quo_canvas_document (canvas);
  g_autoptr (QuoJson) owned = value;
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  g_autoptr (QuoTouchUps) all = quo_touch_ups_new (quo_document_run (document), scenario);
  g_autoptr (QuoScenario) next = NULL;

  if (all->scenario == scenario)
    next = quo_touch_ups_set (all, mark, key, owned, &error);
  else
    g_set_error_literal (&error, G_IO_ERROR, G_IO_ERROR_BUSY,
                         _ ("Cannot change the figure while the simulation is still running"));
  if (next == NULL)
    g_signal_emit_by_name (document, "failed", error);
  else if (!quo_scenario_equal (next, scenario))
    quo_document_edit (document, next, undo_name, FALSE);
}

static void
editor_free (gpointer data)
{
  TextEditor *self = data;

  quo_run_unref (self->run);
  g_free (self->name);
  g_free (self);
}

/* An empty text removes an added note, and restores any other text. */
static gboolean
on_edited (QuoPrompt *prompt, const char *const *texts, GError **error)
{
  QuoCanvas *canvas = prompt->canvas;
  const TextEditor *self = prompt->data;
  const char *before = prompt->fields[0].text;
  g_autofree char *text = g_strstrip (g_strdup (texts[0]));

  if (quo_touch_up_is_offered (canvas)
      && quo_document_run (quo_canvas_document (canvas)) == self->run
      && !g_str_equal (text, before))
    quo_touch_up_apply (canvas, &self->mark, quo_touch_kind_text_key (self->mark.kind),
                        *text != '\0' ? quo_json_new_string (text) : NULL,
                        *before == '\0' ? _ ("Add a note") : _ ("Edit a text"));
  return TRUE;
}

/* Opens an editor over the text @spot, or for a new note above the mark @spot. Enter or a click
 * elsewhere keeps the text, and Escape discards it. */
void
quo_touch_up_edit_text (QuoCanvas *canvas, const QuoFigureSpot *spot)
{
  TextEditor *self = g_new (TextEditor, 1);
  gboolean is_new = spot->kind == QUO_SPOT_MARK;
  double width = is_new ? NOTE_WIDTH : MAX (spot->box.width + TEXT_SLACK, NOTE_WIDTH);
  QuoPoint corner = { spot->box.x - QUO_PROMPT_PADDING, spot->box.y - (is_new ? ABOVE_MARK : 4) };

  *self = (TextEditor){ quo_run_ref (quo_document_run (quo_canvas_document (canvas))), spot->mark,
                        g_strdup (spot->mark.name) };
  self->mark.name = self->name;
  width = MIN (width, quo_canvas_view (canvas)->viewport.width - 2 * QUO_PROMPT_PADDING);
  corner.x = MIN (corner.x,
                  (float) (quo_canvas_view (canvas)->viewport.width - width) - QUO_PROMPT_PADDING);
  quo_canvas_ask (canvas, &(QuoPrompt){
                            .kind = QUO_PROMPT_TEXT_IN_PLACE,
                            .box = { corner.x, corner.y, (float) width,
                                     is_new ? 40 : spot->box.height + 4 },
                            .fields = { { g_strdup (_ ("Text in the figure")),
                                          g_strdup (is_new ? "" : spot->text) } },
                            .answer = on_edited,
                            .data = self,
                            .free_data = editor_free,
                          });
}
