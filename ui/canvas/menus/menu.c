/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts together the context menu of a thing. */

#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "document/caption.h"

#include <glib/gi18n-lib.h>

static void
offer (GMenu *section, const char *label, const char *action)
{
  g_autoptr (GMenuItem) item = g_menu_item_new (label, action);

  g_menu_item_set_attribute (item, "hidden-when", "s", "action-disabled");
  g_menu_append_item (section, item);
}

static void
offer_captions (QuoCanvas *self, GMenu *menu, guint64 thing, QuoTime time)
{
  int nth = quo_document_find_caption (quo_canvas_document (self), thing, time);
  g_autofree char *add = g_strdup_printf ("edit.add-caption(int64 %" G_GINT64_FORMAT ")", time);
  g_autofree char *change = g_strdup_printf ("edit.change-caption(%d)", nth);
  g_autoptr (GMenu) section = g_menu_new ();

  offer (section, _ ("Add Caption Here"), add);
  if (nth >= 0)
    offer (section, _ ("Edit Caption"), change);
  g_menu_append_section (menu, NULL, G_MENU_MODEL (section));
}

/* Along a lane, the edits that have no time share one item. */
static void
offer_cluster_edits (QuoCanvas *self, GMenu *menu, guint64 thing)
{
  g_autoptr (GMenu) edits = g_menu_new (), section = g_menu_new ();

  quo_graph_edit_offer (self, edits, thing);
  if (g_menu_model_get_n_items (G_MENU_MODEL (edits)) == 0)
    return;
  g_menu_append_submenu (section, _ ("Edit Cluster"), G_MENU_MODEL (edits));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (section));
}

static GMenuModel *
list_actions (QuoCanvas *self, guint64 thing, QuoLaneMoment moment)
{
  if (quo_thing_kind (thing) == QUO_THING_FOLDED)
    return G_MENU_MODEL (g_menu_new ());
  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT && moment.time >= 0
      && quo_gesture_can_edit (self))
    return quo_lane_menu_new (quo_canvas_document (self), (guint) quo_thing_index (thing), moment);
  return quo_thing_menu_new (quo_canvas_document (self), thing);
}

/* @time is where the user has pointed along the lanes, or -1. */
static void
show_menu (QuoCanvas *self, guint64 thing, double x, double y, QuoTime time)
{
  if (quo_canvas_document (self) == NULL || quo_document_run (quo_canvas_document (self)) == NULL
      || quo_canvas_scenario (self) == NULL)
    return;

  QuoLaneMoment moment = time >= 0
                           ? quo_gesture_moment_at (self, (QuoPoint){ (float) x, (float) y })
                           : (QuoLaneMoment){ time, QUO_NO_EVENT };
  g_autoptr (GMenuModel) model = list_actions (self, thing, moment);
  gboolean is_along_lane = quo_thing_kind (thing) == QUO_THING_PARTICIPANT && time >= 0;

  quo_operation_edit_offer (self, G_MENU (model), thing);
  if (is_along_lane)
    offer_cluster_edits (self, G_MENU (model), thing);
  else
    quo_graph_edit_offer (self, G_MENU (model), thing);
  if (thing == 0)
    quo_graph_edit_offer_on_canvas (self, G_MENU (model), (QuoPoint){ (float) x, (float) y });
  quo_canvas_offer_folding (self, G_MENU (model), thing);
  if (!quo_canvas_is_fixed (self) && quo_thing_kind (thing) != QUO_THING_FOLDED)
    offer_captions (self, G_MENU (model), thing, time);

  /* A lane is touched up at its name. Along it, the actions must not be hidden in a submenu. */
  g_autoptr (GMenuModel) whole
    = is_along_lane ? g_object_ref (model) : quo_touch_up_menu_new (self, model);

  quo_canvas_call (self, show_menu, whole, (QuoBox){ (float) x, (float) y }, FALSE);
}

/* Offers the actions on @thing (or 0) at the time shown, or those of a lane at the time of the point.
 * @x and @y are in view px. */
void
quo_canvas_show_menu (QuoCanvas *self, guint64 thing, double x, double y)
{
  QuoLaneSpot spot;
  gboolean has_time = quo_thing_kind (thing) != QUO_THING_EVENT
                      && quo_gesture_lane_at (self, (QuoPoint){ (float) x, (float) y }, &spot)
                      && spot.is_inside;

  if (thing == 0 && has_time && spot.distance <= QUO_GESTURE_REACH && quo_gesture_can_edit (self))
    {
      thing = quo_thing_id (QUO_THING_PARTICIPANT, spot.participant);
      quo_document_select (quo_canvas_document (self), thing);
    }
  show_menu (self, thing, x, y, has_time ? spot.time : -1);
}

void
quo_canvas_show_selection_menu (QuoCanvas *self)
{
  QuoBox box = quo_canvas_locate (self, quo_canvas_selected (self));

  quo_touch_up_locate (self, &box);
  show_menu (self, quo_canvas_selected (self), box.x + box.width / 2, box.y + box.height / 2, -1);
}
