/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nodes of a region stand on a plate that has the region's name. */

#include "diagram/views/network/graph/network-private.h"

#define PADDING   11.0
#define NAME_ROOM 16.0

typedef struct
{
  const char *name;
  double      left, top, right, bottom; /* view px */
} Plate;

static guint
find_plates (QuoNetworkFrame *frame,
             const QuoJson   *nodes,
             Plate           *ret_plates)
{
  guint n = 0;

  for (guint node = 0; node < frame->self->n_nodes; node++)
    {
      const char *name = quo_json_text (quo_json_get (quo_json_nth (nodes, node), "region"));
      Plate *plate = ret_plates;
      double x, y;

      if (name == NULL)
        return 0;
      quo_network_node_at (frame, node, &x, &y);

      /* The roles of compact nodes are written above or below them. */
      QuoBox box = frame->cards != NULL ? frame->cards[node]
                                    : quo_glyph_box (x - frame->radius, y - frame->radius - NAME_ROOM,
                                                     2 * frame->radius, 2 * (frame->radius + NAME_ROOM));
      double pad = frame->cards != NULL ? PADDING / 2 : PADDING;

      while (plate < ret_plates + n && !g_str_equal (plate->name, name))
        plate++;
      if (plate == ret_plates + n)
        ret_plates[n++] = (Plate) { name, box.x, box.y, box.x, box.y };
      plate->left = MIN (plate->left, box.x - pad);
      plate->right = MAX (plate->right, box.x + box.width + pad);
      plate->top = MIN (plate->top, box.y - pad);
      plate->bottom = MAX (plate->bottom, box.y + box.height + pad);
      /* A card may stand closer to the edge of the view than the padding. */
      if (frame->cards != NULL)
        *plate = (Plate) { name, MAX (plate->left, 1), MAX (plate->top, 1),
                           MIN (plate->right, frame->view->viewport.width - 1),
                           MIN (plate->bottom, frame->view->viewport.height - 1) };
    }
  return n;
}

static gboolean
overlap (const Plate *one,
         const Plate *other)
{
  return one->left < other->right && other->left < one->right
         && one->top < other->bottom && other->top < one->bottom;
}

/* The name stands on the side that is away from the other regions, where no link runs. */
static void
draw_plate (QuoNetworkFrame *frame,
            const Plate     *plate,
            double           size)
{
  double width = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL_STRONG, size,
                                        plate->name);
  double middle = frame->cards != NULL ? frame->view->viewport.height / 2
                                   : frame->top + frame->self->middle * frame->height;
  gboolean is_above = (plate->top + plate->bottom) / 2 <= middle;
  QuoBox box = { (float) ((plate->left + plate->right - width) / 2),
                 (float) (is_above ? plate->top - NAME_ROOM : plate->bottom), (float) width,
                 NAME_ROOM };

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_INFO, .paint = QUO_PAINT_STROKE,
                                    .width = 1, .opacity = 0.45f, .title = plate->name),
                           plate->left, plate->top, plate->right - plate->left,
                           plate->bottom - plate->top, 10);
  if (!quo_labeler_is_free (frame->self->labeler, &box))
    box.y = (float) (is_above ? plate->bottom : plate->top - NAME_ROOM);
  if (!quo_labeler_is_free (frame->self->labeler, &box))
    return;
  quo_labeler_block (frame->self->labeler, &box);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_INFO, .font = QUO_FONT_SMALL_STRONG,
                               .size = (float) size),
                      box.x, box.y + NAME_ROOM - 4, plate->name);
}

/* Draws nothing where the nodes of different regions stand among each other. @size is that of
 * the names in px, or 0. */
void
quo_network_draw_regions (QuoNetworkFrame *frame,
                          double           size)
{
  QuoScenario *scenario = quo_run_scenario (frame->self->run);
  const QuoJson *root = scenario != NULL ? quo_scenario_json (scenario) : NULL;
  const QuoJson *nodes = quo_json_get (root, "nodes");
  Plate plates[QUO_NETWORK_ROLES_MAX];

  if (nodes == NULL || frame->self->config->network.n_regions < 2
      || quo_json_kind (nodes) != QUO_JSON_ARRAY
      || frame->self->n_nodes > G_N_ELEMENTS (plates) || frame->view->content.is_presented)
    return;

  guint n = find_plates (frame, nodes, plates);

  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < i; k++)
      if (overlap (&plates[i], &plates[k]))
        return;
  for (guint i = 0; i < n; i++)
    draw_plate (frame, &plates[i], size);
}
