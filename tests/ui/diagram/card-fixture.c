/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "card-fixture.h"
#include "apart.h"

#include "scene/scene-private.h"

/* Returns the outline of a card or a person's circle; without a width if it is not drawn. */
QuoBox
find_seat (QuoScene *scene, guint who)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, who)
        && quo_scene_get_style (scene, i) != QUO_STYLE_BACKGROUND)
      return quo_scene_get_bounds (scene, i);
  return (QuoBox){ 0 };
}

/* Seats cover no other seat and no text but their own, and a click on a card selects it. */
void
assert_tidy (QuoScene *scene, guint n_nodes)
{
  fixture_count_texts_apart (scene, 1, 3);
  for (guint who = 0; who < SEATS_MAX; who++)
    {
      QuoBox seat = find_seat (scene, who);
      guint64 own = quo_thing_id (QUO_THING_PARTICIPANT, who), hit = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene) && seat.width > 0; i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);
          gboolean is_text = quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT;
          guint64 id = quo_scene_get_id (scene, i);

          if (id != own && (is_text || quo_thing_kind (id) == QUO_THING_PARTICIPANT)
              && quo_boxes_overlap (&seat, &box))
            g_error ("participant %u covers item %u of\n%s", who, i, quo_scene_to_text (scene));
          if (id == own && is_text && who < n_nodes
              && (box.x < seat.x || box.x + box.width > seat.x + seat.width))
            g_error ("“%s” leaves its card", quo_scene_get_text (scene, i));
        }
      if (seat.width <= 0)
        continue;
      g_assert_true (
        quo_scene_hit (scene, seat.x + seat.width / 2, seat.y + seat.height / 2, 0, &hit));
      g_assert_cmpuint (hit, ==, own);
    }
}

gboolean
card_has_text (QuoScene *scene, guint node, const char *text)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, node)
        && g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return TRUE;
  return FALSE;
}
