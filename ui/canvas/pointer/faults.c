/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Faults by direct manipulation of a graph. A stroke partitions the nodes, and in a playground a
 * click drops a message. On a page without a sidebar, a node under the pointer offers buttons. Keys
 * do the same to the selection, in any view.
 *
 * The buttons and previews are a scene of their own above the diagram, so they are not exported.
 */

#include "canvas/gestures/gesture.h"
#include "canvas/pointer/pointer.h"
#include "diagram/views/network/pin.h"
#include "document/addition.h"
#include "document/solving.h"
#include "run/index.h"
#include "scene/words.h"
#include "trace/consensus.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* All in px. */
#define CLIENT_ROOM   60.0F /* for its labels */
#define LEGEND_ROOM   50.0F /* at the bottom */
#define NOTES_ROOM    26.0F /* the first line of a graph has notes and counts */
#define FONT          15.0F
#define BUTTON_HEIGHT 32.0F
#define PADDING       10.0F
#define REACH         14.0 /* of the pointer, for a moving message */
#define STROKE_MIN    48.0

#define NAMES_MAX   6
#define BUTTONS_MAX 5

typedef struct
{
  gboolean has_pointer;
  gboolean is_on_button;
  guint64 node;    /* whose buttons the pointer has called up, or 0 */
  guint64 pressed; /* the message on which the button went down, or 0 */
  GArray *stroke;  /* of QuoPoint; empty unless one is being drawn */
  GArray *side;    /* of guint8, by node: whether it is split off, by the stroke or the keyboard */
} FaultInput;

typedef struct
{
  const char *action; /* of the script, or NULL for the node's menu */
  const char *label;
  const char *key;
  guint64 node; /* or 0 */
  QuoBox box;
  gboolean hides_key;
} Button;

static void
init (gpointer part, QuoCanvas *canvas)
{
  *(FaultInput *) part = (FaultInput){ .stroke = g_array_new (FALSE, FALSE, sizeof (QuoPoint)),
                                       .side = g_array_new (FALSE, TRUE, sizeof (guint8)) };
}

static void
clear (gpointer part)
{
  g_array_unref (((FaultInput *) part)->stroke);
  g_array_unref (((FaultInput *) part)->side);
}

QUO_DEFINE_PRIVATE_PART (FaultInput, get_faults, init, clear)

/* Whether a tooltip would cover a button or a preview. */
gboolean
quo_canvas_shows_faults (QuoCanvas *self)
{
  return quo_canvas_takes_faults (self)
         && (quo_canvas_is_playground (self) || quo_pointer_has_stroke (self)
             || get_faults (self)->is_on_button);
}

static gboolean
is_node (QuoCanvas *self, guint64 thing)
{
  return quo_thing_kind (thing) == QUO_THING_PARTICIPANT
         && quo_thing_index (thing) < quo_trace_n_nodes (quo_canvas_trace (self));
}

static gboolean
is_participant (guint64 thing)
{
  return quo_thing_kind (thing) == QUO_THING_PARTICIPANT;
}

static gboolean
is_near (QuoBox box, double x, double y, double margin)
{
  return x >= box.x - margin && x <= box.x + box.width + margin && y >= box.y - margin
         && y <= box.y + box.height + margin;
}

/* Returns the bounds of all nodes and clients. One that is not drawn has no width. */
static QuoBox *
measure_participants (QuoCanvas *self, guint *ret_n)
{
  QuoScene *drawn = quo_canvas_ensure_scene (self);
  guint n
    = quo_trace_n_nodes (quo_canvas_trace (self)) + quo_trace_n_clients (quo_canvas_trace (self));
  QuoBox *boxes = g_new0 (QuoBox, n);

  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      guint64 thing = quo_scene_get_id (drawn, i), who = quo_thing_index (thing);

      if (quo_thing_kind (thing) != QUO_THING_PARTICIPANT || who >= n
          || quo_scene_get_layer (drawn, i) == QUO_LAYER_OVERLAY)
        continue;

      QuoBox box = quo_scene_get_bounds (drawn, i);

      if (box.width * box.height > boxes[who].width * boxes[who].height)
        boxes[who] = box;
    }
  *ret_n = n;
  return boxes;
}

/* The keyboard's buttons show their keys. */
static char *
button_text (QuoCanvas *self, const Button *button)
{
  g_autofree char *label = quo_label_without_mnemonic (button->label);

  return quo_canvas_is (self, QUO_CANVAS_SHOWS_FOCUS) && button->action != NULL
             && !button->hides_key
           ? g_strdup_printf ("%s (%s)", label, button->key)
           : g_steal_pointer (&label);
}

static void
size_button (QuoCanvas *self, Button *button)
{
  g_autofree char *text = button_text (self, button);

  button->box
    = quo_glyph_box (0, 0,
                     quo_metrics_get_width (quo_canvas_metrics (self), QUO_FONT_STRONG, FONT, text)
                       + 2 * PADDING,
                     BUTTON_HEIGHT);
}

/* Puts @buttons in a row that begins at 0, and returns its width. */
static float
line_up (QuoCanvas *self, Button *buttons, guint n, gboolean hides_keys)
{
  float width = 0;

  for (guint i = 0; i < n; i++)
    {
      buttons[i].hides_key = hides_keys;
      size_button (self, &buttons[i]);
      buttons[i].box.x = width;
      width += buttons[i].box.width + 4;
    }
  return width;
}

static guint
list_operations (QuoCanvas *self, guint64 client, Button *ret_buttons)
{
  guint ops = quo_trace_declaration (quo_canvas_trace (self))->ops, n = 0;
  QuoDocument *document = quo_canvas_document (self);

  if ((ops & QUO_TAKES (QUO_OP_WRITE)) != 0 && quo_document_may_add (document, "write"))
    ret_buttons[n++] = (Button){ "write", C_ ("verb", "Write"), "W", client };
  if ((ops & QUO_TAKES (QUO_OP_READ)) != 0 && quo_document_may_add (document, "read"))
    ret_buttons[n++] = (Button){ "read", C_ ("verb", "Read"), "R", client };
  if (n == 0 && quo_document_is_solving (document))
    return 0;
  ret_buttons[n] = (Button){ NULL, "···", "", client };
  return n + 1;
}

/* Returns how many of @ret_buttons, at most four, apply to @node, which may be a client. */
static guint
list_actions (QuoCanvas *self, guint64 node, Button *ret_buttons)
{
  if (!is_node (self, node))
    return list_operations (self, node, ret_buttons);

  QuoLife life = quo_replay_life (quo_document_replay (quo_canvas_document (self)),
                                  (guint) quo_thing_index (node));
  guint n = 0;

  for (const QuoNodeFault *fault = quo_node_faults; fault->id != NULL; fault++)
    if (quo_node_fault_is_possible (fault, life))
      ret_buttons[n++] = (Button){ fault->id, _ (fault->label), fault->key, node };
  ret_buttons[n] = (Button){ NULL, "···", "", node };
  return n + 1;
}

/* Puts @button below the @label of a partition. Returns whether it is in sight there. */
static gboolean
place_at_partition (QuoCanvas *self, Button *button, QuoBox label)
{
  button->box.x = MAX (MIN (label.x + (label.width - button->box.width) / 2,
                            (float) quo_canvas_view (self)->viewport.width - button->box.width),
                       0);
  button->box.y = label.y + label.height + 4;
  return button->box.y >= 0
         && button->box.y + BUTTON_HEIGHT < quo_canvas_view (self)->viewport.height;
}

/* Whether @button covers a participant, or comes nearer to a client than @client_room. */
static gboolean
is_in_the_way (QuoCanvas *self,
               const Button *button,
               const QuoBox *boxes,
               guint n,
               float client_room)
{
  for (guint i = 0; i < n; i++)
    {
      QuoBox box = quo_box_grow (boxes[i],
                                 i < quo_trace_n_nodes (quo_canvas_trace (self)) ? 0 : client_room);

      if (boxes[i].width > 0 && quo_boxes_overlap (&button->box, &box))
        return TRUE;
    }
  return FALSE;
}

/* Puts @button at the partition, or else into the first corner of the graph where it covers no
 * participant. Near a client, labels come and go, and a button that avoided each would jump. */
static void
place_heal (QuoCanvas *self, Button *button, const QuoBox *boxes, guint n)
{
  const QuoView *view = quo_canvas_view (self);
  QuoBox area = quo_network_graph_box (quo_canvas_peek_diagram (self), view);
  float right = MIN (area.x + area.width, (float) view->viewport.width);
  float bottom = MIN (area.y + area.height, (float) view->viewport.height);

  int item = quo_scene_find_landmark (quo_canvas_peek_scene (self), QUO_LANDMARK_PARTITION);
  QuoBox label
    = item >= 0 ? quo_scene_get_bounds (quo_canvas_peek_scene (self), (guint) item) : (QuoBox){ 0 };
  /* Beside a table, the graph has no room to spare at the line. */
  gboolean has_table = right < view->viewport.width - 1 || bottom < view->viewport.height - 1;
  float top = has_table ? PADDING : NOTES_ROOM;

  size_button (self, button);
  if (item >= 0 && !has_table && place_at_partition (self, button, label)
      && !is_in_the_way (self, button, boxes, n, CLIENT_ROOM))
    return;
  for (guint i = 0; i < 8; i++)
    {
      button->box.x = i % 2 == 0 ? right - button->box.width - PADDING : PADDING;
      button->box.y
        = i % 4 < 2 ? top : bottom - BUTTON_HEIGHT - (has_table ? PADDING : LEGEND_ROOM);
      if (!quo_boxes_overlap (&button->box, &label)
          && !is_in_the_way (self, button, boxes, n, i < 4 ? CLIENT_ROOM : 0))
        return;
    }
}

static guint
list_buttons (QuoCanvas *self, Button ret_buttons[BUTTONS_MAX])
{
  FaultInput *faults = get_faults (self);
  const QuoView *view = quo_canvas_view (self);
  guint64 node = faults->node != 0 ? faults->node : quo_canvas_selected (self);
  gboolean has_cuts = quo_replay_has_cuts (quo_document_replay (quo_canvas_document (self)));
  gboolean lacks_sidebar = quo_canvas_is_playground (self) || view->content.hides_future;
  gboolean has_bar = lacks_sidebar && is_participant (node);
  guint n = 0, n_boxes = 0;

  if (faults->stroke->len > 0 || quo_pointer_is_editing (self) || quo_canvas_has_menu (self)
      || (!has_cuts && !has_bar))
    return 0;

  g_autofree QuoBox *boxes = measure_participants (self, &n_boxes);

  if (has_bar && quo_thing_index (node) < n_boxes && boxes[quo_thing_index (node)].width > 0)
    {
      QuoBox box = boxes[quo_thing_index (node)];

      /* A client's name stands below its symbol. */
      if (!is_node (self, node))
        quo_scene_get_id_bounds (quo_canvas_peek_scene (self), node, &box);
      n = list_actions (self, node, ret_buttons);

      float width = line_up (self, ret_buttons, n, FALSE);

      if (width > view->viewport.width)
        width = line_up (self, ret_buttons, n, TRUE);
      for (guint i = 0; i < n; i++)
        {
          ret_buttons[i].box.x
            += MAX (MIN (box.x + (box.width - width) / 2, (float) view->viewport.width - width), 2);
          ret_buttons[i].box.y = box.y + box.height + BUTTON_HEIGHT < view->viewport.height
                                   ? box.y + box.height - 4
                                   : MAX (box.y - BUTTON_HEIGHT + 4, 1);
        }
    }
  if (has_cuts)
    {
      ret_buttons[n] = (Button){ "heal", C_ ("verb", "Heal"), "H", 0 };
      place_heal (self, &ret_buttons[n++], boxes, n_boxes);
    }
  return n;
}

static gboolean
find_button (QuoCanvas *self, double x, double y, double margin, Button *ret_button)
{
  Button buttons[BUTTONS_MAX];

  for (guint i = 0, n = list_buttons (self, buttons); i < n; i++)
    if (is_near (buttons[i].box, x, y, margin))
      {
        *ret_button = buttons[i];
        return TRUE;
      }
  return FALSE;
}

/* Returns the message in flight at a point, or 0. A link is no obstacle, but a participant is. */
static guint64
find_message (QuoCanvas *self, double x, double y)
{
  QuoScene *drawn = quo_canvas_peek_scene (self);
  guint64 thing = quo_canvas_hit (self, x, y);
  double nearest = REACH;

  if (quo_thing_in_flight (quo_canvas_document (self), thing))
    return thing;
  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    return 0;
  thing = 0;
  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      guint64 id = quo_scene_get_id (drawn, i);

      if (!quo_thing_in_flight (quo_canvas_document (self), id))
        continue;

      QuoBox box = quo_scene_get_bounds (drawn, i);
      double away = hypot (box.x + box.width / 2 - x, box.y + box.height / 2 - y);

      thing = away < nearest ? id : thing;
      nearest = MIN (nearest, away);
    }
  return thing;
}

/* @node is 0 for an action without one. A partition splits off the marked side. */
static void
act (QuoCanvas *self, const char *what, guint64 node)
{
  g_autoptr (JsonNode) root = json_node_new (JSON_NODE_OBJECT);
  g_autoptr (JsonObject) action = json_object_new ();
  GArray *side = get_faults (self)->side;
  char buffer[32];

  json_object_set_string_member (action, "do", what);
  if (node != 0 && !is_node (self, node))
    quo_action_complete_for (quo_canvas_document (self), action, node);
  else if (node != 0)
    json_object_set_string_member (action, "node",
                                   quo_trace_label (quo_canvas_trace (self),
                                                    (guint) quo_thing_index (node), buffer));
  if (g_str_equal (what, "partition"))
    {
      JsonArray *groups = json_array_new ();

      json_array_add_array_element (groups, json_array_new ());
      json_array_add_array_element (groups, json_array_new ());
      for (guint i = 0; i < side->len; i++)
        json_array_add_string_element (json_array_get_array_element (groups,
                                                                     side->data[i] != 0 ? 0 : 1),
                                       quo_trace_label (quo_canvas_trace (self), i, buffer));
      json_object_set_array_member (action, "groups", groups);
    }
  json_node_set_object (root, action);

  g_autofree char *text = json_to_string (root, FALSE);

  g_array_set_size (side, 0);
  quo_canvas_send_action (self, "win.act", "s", text);
}

static void
drop (QuoCanvas *self, guint64 message)
{
  quo_canvas_send_action (self, "win.act-on-message", "(su)", "drop",
                          (guint32) quo_thing_index (message));
}

static guint
count_side (const GArray *side)
{
  guint n = 0;

  for (guint i = 0; i < side->len; i++)
    n += side->data[i] != 0 ? 1 : 0;
  return n;
}

static gboolean
has_two_sides (const GArray *side)
{
  return count_side (side) > 0 && count_side (side) < side->len;
}

/* Whether @stroke passes through @box, and so crosses one of its diagonals. */
static gboolean
crosses_box (const GArray *stroke, QuoBox box)
{
  const QuoPoint *points = &g_array_index (stroke, QuoPoint, 0);
  float right = box.x + box.width, bottom = box.y + box.height;

  return quo_stroke_count_crossings (points, stroke->len, (QuoPoint){ box.x, box.y },
                                     (QuoPoint){ right, bottom })
           > 0
         || quo_stroke_count_crossings (points, stroke->len, (QuoPoint){ box.x, bottom },
                                        (QuoPoint){ right, box.y })
              > 0;
}

/* A stroke that ends near its start is a loop. Any other goes on straight at both ends. Two nodes
 * are on different sides if that line crosses the one between them an odd number of times. The
 * stroke itself must come between the sides, or pass through a card. If it leaves all centres on one
 * side, it splits off the cards that it passes through. Returns the line, or NULL if it parts no
 * nodes. */
static GArray *
split_nodes (QuoCanvas *self, const QuoBox *boxes)
{
  GArray *stroke = get_faults (self)->stroke, *side = get_faults (self)->side;
  const QuoPoint *points = &g_array_index (stroke, QuoPoint, 0);
  guint n = stroke->len, n_nodes = quo_trace_n_nodes (quo_canvas_trace (self));
  g_autoptr (GArray) line = g_array_copy (stroke);
  QuoPoint ends[] = { quo_stroke_extend (points, n, 1), quo_stroke_extend (points + n - 1, n, -1) };
  gboolean crosses_card = FALSE;
  double length = 0;

  for (guint i = 1; i < n; i++)
    length += quo_point_distance (points[i - 1], points[i]);
  if (quo_point_distance (points[0], points[n - 1]) < length / 4)
    g_array_append_vals (line, points, 1);
  else
    {
      g_array_prepend_val (line, ends[0]);
      g_array_append_val (line, ends[1]);
    }
  g_array_set_size (side, n_nodes);
  for (guint i = 0; i < n_nodes; i++)
    side->data[i]
      = (char) (quo_stroke_count_crossings (&g_array_index (line, QuoPoint, 0), line->len,
                                            quo_box_center (boxes[0]), quo_box_center (boxes[i]))
                % 2);
  for (guint i = 0, is_whole = count_side (side) == 0; i < n_nodes; i++)
    if (crosses_box (stroke, boxes[i]))
      {
        crosses_card = TRUE;
        side->data[i] = (char) (is_whole || side->data[i] != 0);
      }
  /* The marked side of the partition is the smaller one. */
  for (guint i = 0, is_larger = 2 * count_side (side) > n_nodes; is_larger && i < n_nodes; i++)
    side->data[i] = (char) (side->data[i] == 0);
  for (guint i = 0; i < n_nodes && length >= STROKE_MIN; i++)
    for (guint k = 0; k < n_nodes && side->data[i] != 0; k++)
      if (side->data[k] == 0
          && (crosses_card
              || quo_stroke_count_crossings (points, n, quo_box_center (boxes[i]),
                                             quo_box_center (boxes[k]))
                   > 0))
        return g_steal_pointer (&line);
  g_array_set_size (side, 0);
  return NULL;
}

/* “S1, S2 | S3, S4, S5” */
static char *
describe_sides (QuoCanvas *self)
{
  GArray *side = get_faults (self)->side;
  GString *text = g_string_new (NULL);
  char buffer[32];

  for (int which = 1; which >= 0; which--)
    {
      guint n = which == 1 ? count_side (side) : side->len - count_side (side), n_named = 0;

      g_string_append (text, which == 0 ? "  |  " : "");
      if (n > NAMES_MAX)
        g_string_append_printf (text, ngettext ("%u node", "%u nodes", n), n);
      for (guint i = 0; i < side->len && n <= NAMES_MAX; i++)
        if (side->data[i] == which)
          g_string_append_printf (text, "%s%s", n_named++ > 0 ? ", " : "",
                                  quo_trace_label (quo_canvas_trace (self), i, buffer));
    }
  return g_string_free (text, FALSE);
}

static void
draw_button (QuoScene *scene, QuoBox box, const char *text, gboolean is_hovered)
{
  quo_glyph_rectangle (scene,
                       is_hovered ? QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_FILL)
                                  : QUO_PEN (.style = QUO_STYLE_NODE, .width = 1),
                       box, 7);
  quo_scene_add_text (scene,
                      QUO_PEN (.style = is_hovered ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                               .size = FONT, .align = QUO_ALIGN_MIDDLE),
                      box.x + box.width / 2, box.y + 21, text);
}

static void
draw_tip (QuoScene *scene, QuoPoint at, const char *text, const char *detail)
{
  g_autofree char *lines = g_strjoin ("\n", text, detail, NULL);

  quo_gesture_draw_label (scene, QUO_STYLE_TEXT_STRONG, at, lines);
}

/* Writes the number of voters on each side beside the start of the stroke. */
static void
draw_counts (QuoCanvas *self, QuoScene *scene, const GArray *line, QuoPoint first_node)
{
  const QuoViewport *viewport = &quo_canvas_view (self)->viewport;
  GArray *stroke = get_faults (self)->stroke, *side = get_faults (self)->side;
  QuoPoint start = g_array_index (stroke, QuoPoint, 0);
  QuoPoint beyond = quo_stroke_extend (&g_array_index (stroke, QuoPoint, 0), stroke->len, 1);
  float dx = (float) ((beyond.x - start.x) / QUO_STROKE_DISTANT),
        dy = (float) ((beyond.y - start.y) / QUO_STROKE_DISTANT);
  QuoDocument *document = quo_canvas_document (self);
  QuoVoters voters = quo_voters_at (quo_run_index (quo_document_run (document)),
                                    quo_replay_position (quo_document_replay (document)));
  guint n_split = quo_voters_count (&voters, (const guint8 *) side->data);

  for (guint i = 0; i < 2 && voters.n > 0; i++)
    {
      float sign = i == 0 ? -1 : 1;
      QuoPoint beside = { start.x + sign * dy * 3 - dx * 8, start.y - sign * dx * 3 - dy * 8 };
      guint crossings = quo_stroke_count_crossings (&g_array_index (line, QuoPoint, 0), line->len,
                                                    first_node, beside);
      gboolean is_split = (crossings % 2 != 0) != (side->data[0] != 0);
      g_autofree char *text
        = g_strdup_printf (_ ("%u of %u"), is_split ? n_split : voters.n - n_split, voters.n);

      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_ACCENT, .font = QUO_FONT_STRONG, .size = 17,
                                   .align = QUO_ALIGN_MIDDLE, .plate = TRUE),
                          CLAMP (start.x + sign * dy * 50, 34, viewport->width - 34),
                          CLAMP (start.y - sign * dx * 22 + 6, 18, viewport->height - 6), text);
    }
}

static void
draw_partition (QuoCanvas *self, QuoScene *scene)
{
  GArray *stroke = get_faults (self)->stroke, *side = get_faults (self)->side;
  guint n = 0;
  g_autofree QuoBox *boxes = measure_participants (self, &n);
  g_autoptr (GArray) line = stroke->len > 0 ? split_nodes (self, boxes) : NULL;
  g_autofree char *sides = has_two_sides (side) ? describe_sides (self) : NULL;
  QuoPen pen = { .style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_STROKE, .width = 2.5F };

  for (guint i = 0; i < MIN (side->len, n); i++)
    if (side->data[i] != 0)
      quo_glyph_rectangle (scene, &pen, quo_box_grow (boxes[i], 3),
                           fabsf (boxes[i].width - boxes[i].height) < 1 ? boxes[i].width / 2 + 3
                                                                        : 14);
  if (stroke->len == 0)
    {
      if (sides != NULL)
        draw_tip (scene, (QuoPoint){ 0, -20 }, _ ("Press Enter to partition"), sides);
      return;
    }

  const QuoPoint *points = &g_array_index (stroke, QuoPoint, 0);

  quo_scene_add_polyline (scene, QUO_PEN (.style = pen.style, .width = 13, .opacity = 0.18F),
                          points, stroke->len);
  quo_scene_add_polyline (scene, QUO_PEN (.style = pen.style, .width = 3.5F), points, stroke->len);
  quo_scene_add_ellipse (scene, QUO_PEN (.style = pen.style, .paint = QUO_PAINT_FILL), points[0].x,
                         points[0].y, 6, 6);
  if (line != NULL)
    draw_counts (self, scene, line, quo_box_center (boxes[0]));
  draw_tip (scene, points[stroke->len - 1],
            line != NULL ? _ ("Release to partition") : _ ("Drag between the nodes"), sides);
}

/**
 * quo_canvas_fault_scene:
 *
 * Returns: (transfer full): the buttons and previews that lie above the diagram
 */
QuoScene *
quo_canvas_fault_scene (QuoCanvas *self)
{
  QuoScene *scene = quo_scene_new (quo_canvas_metrics (self));
  QuoPoint pointer = { (float) quo_canvas_pointer (self)->x, (float) quo_canvas_pointer (self)->y };
  gboolean is_on_button = FALSE;
  Button buttons[BUTTONS_MAX];

  quo_scene_set_size (scene, quo_canvas_view (self)->viewport.width,
                      quo_canvas_view (self)->viewport.height);
  if (!quo_canvas_takes_faults (self))
    return scene;
  for (guint i = 0, n = list_buttons (self, buttons); i < n; i++)
    {
      g_autofree char *text = button_text (self, &buttons[i]);
      gboolean is_hovered
        = get_faults (self)->has_pointer && is_near (buttons[i].box, pointer.x, pointer.y, 0);

      draw_button (scene, buttons[i].box, text, is_hovered);
      is_on_button |= is_hovered;
    }
  if (get_faults (self)->stroke->len > 0 || get_faults (self)->side->len > 0)
    draw_partition (self, scene);
  else if (quo_canvas_is_playground (self) && get_faults (self)->has_pointer && !is_on_button
           && !quo_canvas_pointer (self)->is_finger && !quo_pointer_is_editing (self)
           && !quo_canvas_has_menu (self) && find_message (self, pointer.x, pointer.y) != 0)
    draw_tip (scene, pointer, _ ("Click to drop"), NULL);
  return scene;
}

/* The pointer is at (pointer_x, pointer_y), or has left. Returns whether it is on a button. A
 * node keeps its buttons while the pointer is on the way to them. */
gboolean
quo_canvas_point_at_faults (QuoCanvas *self, gboolean has_pointer)
{
  if (!quo_canvas_takes_faults (self))
    return FALSE;

  double x = quo_canvas_pointer (self)->x, y = quo_canvas_pointer (self)->y;
  guint64 thing = has_pointer ? quo_canvas_hit (self, x, y) : 0;
  Button button;
  gboolean is_on_button = has_pointer && find_button (self, x, y, 0, &button);
  QuoBox box = { 0 };

  get_faults (self)->has_pointer = has_pointer;
  get_faults (self)->is_on_button = is_on_button;
  quo_canvas_redraw (self);
  if (is_on_button)
    return TRUE;
  if (is_participant (thing))
    get_faults (self)->node = thing;
  else if (!has_pointer
           || !quo_scene_get_id_bounds (quo_canvas_peek_scene (self), get_faults (self)->node, &box)
           || (!is_near (box, x, y, 8) && !find_button (self, x, y, 8, &button)))
    get_faults (self)->node = 0;
  return FALSE;
}

/* The primary button went down. Returns whether a drag from there is a stroke or nothing, instead
 * of moving a node or the view. */
gboolean
quo_canvas_begin_fault (QuoCanvas *self, double x, double y)
{
  Button button;

  if (!quo_canvas_takes_faults (self))
    return FALSE;

  guint64 thing = quo_canvas_hit (self, x, y);

  get_faults (self)->pressed = quo_canvas_is_playground (self) ? find_message (self, x, y) : 0;
  return find_button (self, x, y, 0, &button)
         || (quo_canvas_is_playground (self) ? !is_node (self, thing)
                                             : quo_thing_kind (thing) != QUO_THING_PARTICIPANT);
}

void
quo_canvas_draw_stroke (QuoCanvas *self, QuoPoint start, QuoPoint to)
{
  if (!quo_canvas_takes_faults (self))
    return;
  if (get_faults (self)->stroke->len == 0)
    g_array_append_val (get_faults (self)->stroke, start);
  g_array_append_val (get_faults (self)->stroke, to);
  quo_canvas_redraw (self);
}

/* Ends the stroke or the marking of a side. */
void
quo_canvas_end_stroke (QuoCanvas *self, gboolean partitions)
{
  if (partitions && quo_canvas_takes_faults (self) && get_faults (self)->stroke->len > 0)
    {
      guint n = 0;
      g_autofree QuoBox *boxes = measure_participants (self, &n);
      g_autoptr (GArray) line = split_nodes (self, boxes);

      g_array_set_size (get_faults (self)->stroke, 0);
      if (line != NULL)
        act (self, "partition", 0);
    }
  g_array_set_size (get_faults (self)->stroke, 0);
  g_array_set_size (get_faults (self)->side, 0);
  quo_canvas_redraw (self);
}

/* Returns whether the click was for a button or a message. The message that was pressed counts,
 * because it has moved on since. The button for a menu selects its node, and sets @ret_menu_button. */
gboolean
quo_canvas_click_fault (QuoCanvas *self, double x, double y, QuoBox *ret_menu_button)
{
  Button button;

  if (!quo_canvas_takes_faults (self))
    return FALSE;

  guint64 message = get_faults (self)->pressed;

  get_faults (self)->pressed = 0;
  if (!find_button (self, x, y, 0, &button))
    {
      if (message != 0)
        drop (self, message);
      return message != 0;
    }
  if (button.action != NULL)
    act (self, button.action, button.node);
  else
    {
      quo_document_select (quo_canvas_document (self), button.node);
      *ret_menu_button = button.box;
    }
  return TRUE;
}

static void
mark_side (QuoCanvas *self, guint64 node)
{
  GArray *side = get_faults (self)->side;

  g_array_set_size (side, quo_trace_n_nodes (quo_canvas_trace (self)));
  side->data[quo_thing_index (node)] ^= 1;

  g_autofree char *sides = describe_sides (self);
  g_autofree char *text = g_strdup_printf ("%s: %s", _ ("Press Enter to partition"), sides);

  quo_canvas_say (self, has_two_sides (side) ? text : _ ("No partition"));
  if (count_side (side) == 0)
    g_array_set_size (side, 0);
  quo_canvas_redraw (self);
}

/* Returns whether the key was one for a fault. */
gboolean
quo_canvas_press_fault_key (QuoCanvas *self, guint keyval)
{
  if (keyval == QUO_KEYVAL_DELETE && !quo_canvas_is_fixed (self)
      && quo_canvas_scenario (self) != NULL
      && quo_document_selected_message (quo_canvas_document (self)) != QUO_NO_EVENT)
    {
      drop (self, quo_canvas_selected (self));
      return TRUE;
    }

  gboolean is_graph = quo_canvas_takes_faults (self);

  if (!is_graph && !quo_gesture_can_edit (self))
    return FALSE;

  guint64 thing = quo_canvas_selected (self);
  guint key = quo_keyval_to_lower (keyval);
  Button buttons[BUTTONS_MAX];
  guint n = is_participant (thing) ? list_actions (self, thing, buttons) : 0;

  for (guint i = 0; i + 1 < n; i++)
    if (key == (guint) g_ascii_tolower (buttons[i].key[0]))
      {
        act (self, buttons[i].action, thing);
        return TRUE;
      }
  if (key == QUO_KEYVAL_ESCAPE && get_faults (self)->stroke->len + get_faults (self)->side->len > 0)
    {
      if (quo_pointer_has_stroke (self))
        quo_canvas_pointer (self)->state = QUO_POINTER_CANCELLED;
      quo_canvas_end_stroke (self, FALSE);
    }
  else if (key == QUO_KEYVAL_ENTER && get_faults (self)->stroke->len == 0
           && has_two_sides (get_faults (self)->side))
    act (self, "partition", 0);
  else if (key == 'x' && is_graph && is_node (self, thing))
    mark_side (self, thing);
  else if (key == 'h' && quo_replay_has_cuts (quo_document_replay (quo_canvas_document (self))))
    act (self, "heal", 0);
  else
    return FALSE;
  return TRUE;
}
