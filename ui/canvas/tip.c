/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The tooltips of a diagram. */

#include "canvas/pointer/pointer.h"
#include "diagram/shared/edit-controls.h"

/* A tip stands beside a thing no larger than this, px, and else at the pointer. */
#define TIP_BOX 120
/* A node this wide shows its texts, px. */
#define READABLE 48

/* A line of a listing is not a thing of the run, so its tooltip is found by its background. */
static gboolean
tip_line (QuoCanvas *self, double x, double y, QuoTooltip *tooltip)
{
  QuoScene *drawn = quo_canvas_peek_scene (self);
  const QuoBox pointer = { (float) x, (float) y, 1, 1 };

  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      QuoBox box = quo_scene_get_bounds (drawn, i);
      const char *label = quo_scene_get_label (drawn, i);

      if (quo_scene_get_primitive (drawn, i) != QUO_PRIMITIVE_RECTANGLE || *label == '\0'
          || !quo_boxes_overlap (&box, &pointer))
        continue;
      tooltip->text = g_strdup (label);
      return TRUE;
    }
  return FALSE;
}

/* Returns whether there is a tooltip at the pointer, or for the selection if @is_keyboard. */
gboolean
quo_canvas_tooltip (QuoCanvas *self, QuoPoint at, gboolean is_keyboard, QuoTooltip *ret)
{
  guint64 thing = is_keyboard ? quo_canvas_selected (self) : quo_canvas_hit (self, at.x, at.y);
  const char *label = NULL;
  QuoBox box = { 0 };

  /* A tip over an open menu or the buttons of a node would hide what is to be chosen. */
  if (quo_canvas_has_menu (self) || quo_gestures_are_shown (quo_canvas_gestures (self))
      || quo_canvas_shows_faults (self))
    return FALSE;
  /* A tip at the end of a drag would hide its result. */
  if (!is_keyboard && quo_canvas_pointer (self)->is_at_drop)
    return FALSE;
  *ret = (QuoTooltip){ 0 };
  for (const QuoOverlay *const *each = quo_canvas_overlays (self); *each != NULL; each++)
    if (!is_keyboard && (*each)->tip != NULL && (ret->text = (*each)->tip (self, at)) != NULL)
      {
        ret->is_markup = TRUE;
        return TRUE;
      }
  if (thing == 0)
    return !is_keyboard && quo_canvas_shows_steps (self) && tip_line (self, at.x, at.y, ret);
  /* What a button does is written on it. */
  if (quo_thing_is_button (thing) && !quo_thing_is_edit_control (thing)
      && quo_thing_kind (thing) != QUO_THING_QUIET
      && quo_thing_kind (thing) != QUO_THING_STEP && quo_thing_kind (thing) != QUO_THING_FOLDED)
    return FALSE;
  label = quo_scene_get_id_label (quo_canvas_peek_scene (self), thing);
  if (label == NULL || *label == '\0')
    return FALSE;

  /* A node that is large enough to be read needs no tip that covers it. */
  quo_scene_get_id_bounds (quo_canvas_peek_scene (self), thing, &box);
  if (!is_keyboard && quo_canvas_is_map (self) && quo_thing_kind (thing) == QUO_THING_PARTICIPANT
      && box.width >= READABLE)
    return FALSE;
  /* The tip stands beside a small thing, and at the pointer for a large one. */
  if (!is_keyboard && (box.width > TIP_BOX || box.height > TIP_BOX))
    box = (QuoBox){ at.x - 4, at.y - 4, 8, 8 };
  *ret = (QuoTooltip){ g_strdup (label), .has_area = TRUE, .area = box };
  return TRUE;
}
