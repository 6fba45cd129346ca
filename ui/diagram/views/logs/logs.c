/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The replicated logs, or what the replicas store: a row for each node, and a column for each
 * log index or key. Only what is in sight is looked at.
 */

#include "diagram/views/logs/logs-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/style/selection.h"
#include "trace/text/describe.h"

#include <math.h>

#define MARGIN         10.0
#define TILE_GAP       16.0
#define NAME_ROW       14.0 /* a lower row has no name */

static gboolean
logs_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "logs")
         && quo_trace_n_nodes (quo_run_trace (run)) > 1;
}

static gboolean
stores_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "stores") && logs_is_offered (run);
}

static QuoLogs *
logs_new (QuoRun     *run,
          QuoMetrics *metrics,
          gboolean    wants_store)
{
  QuoLogs *self = quo_log_table_new (run, metrics, wants_store);

  self->warning = quo_logs_find_warning (self);
  return self;
}

static gpointer
logs_create (QuoRun     *run,
             QuoMetrics *metrics)
{
  return logs_new (run, metrics, FALSE);
}

static gpointer
stores_create (QuoRun     *run,
               QuoMetrics *metrics)
{
  return logs_new (run, metrics, TRUE);
}

static void
logs_destroy (gpointer data)
{
  quo_log_table_free (data);
}

static void
logs_extended (gpointer data)
{
  quo_log_table_extend (data);
}

static void
logs_extent (gpointer       data,
             const QuoView *view,
             double        *ret_width,
             double        *ret_height)
{
  QuoLogsLayout layout = quo_logs_lay_out (data, view);

  *ret_width = view->content.is_picture && view->viewport.width > 0 ? view->viewport.width
                                                                    : ceil (layout.width);
  *ret_height = view->content.is_picture && view->viewport.height > 0 && view->viewport.n_panels < 2
                  ? view->viewport.height : ceil (layout.height + layout.legend);
}

/* Keeps the end of the longest log in sight. */
static void
logs_follow (gpointer  data,
             QuoView  *view)
{
  QuoLogs *self = data;
  guint end = 0;

  if (!self->is_log || view->content.is_picture)
    return;

  QuoLogsLayout layout = quo_logs_lay_out (self, view);
  double body = view->viewport.width - layout.gutter - layout.notes;

  quo_replay_seek_time (self->replay, view->interaction.time);
  for (guint node = 0; node < self->n_nodes; node++)
    end = MAX (end, quo_logs_row_end (self, node));

  double x = (end + (quo_logs_is_editable (self, view) ? 1 : 0)) * layout.column;

  if (x - layout.column < view->viewport.x || x > view->viewport.x + body)
    view->viewport.x = CLAMP (x - 0.75 * body, 0, MAX (layout.width - view->viewport.width, 0));
}

/* Returns "S1 · leader · term 4". */
static char *
describe_node (QuoLogs *self,
               guint    node)
{
  const QuoPalette *palette = &self->palette;
  QuoLife life = quo_replay_life (self->replay, node);
  char buffer[32];
  GString *text = g_string_new (quo_trace_label (self->trace, node, buffer));
  const char *role = palette->role < 0 ? NULL
    : quo_palette_role_id (palette, quo_replay_scalar (self->replay, node, (guint) palette->role));

  if (life != QUO_LIFE_UP)
    role = quo_trace_name_stop (quo_run_index (self->run), node,
                                quo_replay_position (self->replay));
  if (role != NULL)
    g_string_append_printf (text, " · %s", role);
  if (palette->epoch >= 0)
    quo_palette_epoch_text (palette, self->trace,
                            quo_replay_scalar (self->replay, node, (guint) palette->epoch),
                            g_string_append (text, " · "));
  return g_string_free (text, FALSE);
}

static void
draw_names (QuoLogsFrame *frame,
            double        right)
{
  QuoLogs *self = frame->self;
  guint step = (guint) ceil (NAME_ROW / frame->layout->row);
  char buffer[32];

  for (guint node = (frame->first_node + step - 1) / step * step; node < frame->last_node;
       node += step)
    {
      g_autofree char *title = describe_node (self, node);
      gboolean is_emphasized = quo_view_emphasizes (frame->view, node);

      quo_glyph_fit (frame->scene,
                     QUO_PEN (.style = is_emphasized ? QUO_STYLE_ACCENT : QUO_STYLE_TEXT,
                              .font = QUO_FONT_STRONG, .align = QUO_ALIGN_END, .title = title,
                              .id = quo_thing_id (QUO_THING_PARTICIPANT, node)),
                     right, quo_logs_row_y (frame, node),
                     quo_trace_label (self->trace, node, buffer), self->name_width + 1);
    }
}

/* Writes the indexes or keys. Of narrow columns, only every second or fifth has its index. */
static void
draw_head (QuoLogsFrame *frame)
{
  QuoLogs *self = frame->self;
  double column = frame->layout->column;
  g_autofree char *last = quo_logs_key_text (self, quo_log_writes_key (self->writes,
                                                                       frame->last_place - 1));
  double width = quo_glyph_width (frame->scene, QUO_FONT_SMALL, last) + 4;
  gint64 step = 1;

  for (guint i = 0; self->is_log && (double) step * column < width; i++)
    step = i % 3 == 1 ? step * 5 / 2 : step * 2;
  for (guint place = frame->first_place; place < frame->last_place; place++)
    {
      gint64 key = quo_log_writes_key (self->writes, place);

      if (key % step != 0
          || (frame->view->content.hides_future && !frame->places[place - frame->first_place].is_held))
        continue;

      g_autofree char *text = quo_logs_key_text (self, key);

      quo_glyph_fit (frame->scene,
                     QUO_PEN (.style = self->is_log ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                              .font = self->is_log ? QUO_FONT_SMALL : QUO_FONT_STRONG,
                              .align = QUO_ALIGN_MIDDLE, .title = text),
                     frame->x + (place + 0.5) * column, frame->body.y - 9, text,
                     (double) step * column - 2);
    }
}

/* Marks the match index that each leader has for @node. */
static void
draw_matches (QuoLogsFrame *frame,
              guint         node)
{
  QuoLogs *self = frame->self;
  gint64 low = quo_log_writes_key (self->writes, 0);
  char buffer[32];

  for (guint leader = 0; leader < self->n_nodes; leader++)
    {
      const QuoTable *table = quo_replay_table (self->replay, leader, (guint) self->schema.match);
      const gint64 *match = table != NULL ? quo_table_get (table, node) : NULL;
      if (match == NULL || match[0] < low + frame->first_place
          || match[0] >= low + frame->last_place || leader == node)
        continue;
      g_autofree char *index = g_strdup_printf ("%" G_GINT64_FORMAT, match[0]);
      g_autofree char *title = g_strdup_printf (
        _("Leader %s knows that this log matches its own log up to index %s"),
        quo_trace_label (self->trace, leader, buffer), index);

      quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .title = title,
                                                 .paint = QUO_PAINT_FILL),
                          QUO_MARK_TRIANGLE,
                          frame->x + ((double) (match[0] - low) + 0.5) * frame->layout->column,
                          quo_logs_row_y (frame, node) + frame->layout->cell / 2 + 3.5, 7, 0);
    }
}

static void
draw_frame (QuoLogsFrame *frame)
{
  QuoLogs *self = frame->self;
  const QuoLogsLayout *layout = frame->layout;
  QuoScene *scene = frame->scene;
  QuoBox body = frame->body;
  g_autofree QuoLogsPlace *places = g_new0 (QuoLogsPlace,
                                            frame->last_place - frame->first_place + 1);

  frame->places = places;
  quo_logs_compare (frame);
  quo_scene_push_clip (scene, body.x - layout->gutter, body.y, layout->gutter + body.width + 2,
                       body.height);
  if (layout->gutter > 0)
    draw_names (frame, body.x - 10
                         - (quo_logs_is_editable (self, frame->view) ? QUO_LOGS_EPOCH_WIDTH : 0));
  if (frame->has_notes)
    quo_logs_draw_notes (frame);
  quo_scene_pop_clip (scene);
  if (frame->last_place == frame->first_place)
    return;

  quo_scene_push_clip (scene, body.x - 4, body.y - layout->head, body.width - layout->notes + 8,
                       layout->head);
  if (!self->is_log || quo_view_shows (frame->view, QUO_FIGURE_AXIS))
    draw_head (frame);
  quo_scene_pop_clip (scene);
  quo_scene_push_clip (scene, body.x, body.y - 2, body.width - layout->notes + 2, body.height + 2);
  for (guint node = frame->first_node; node < frame->last_node; node++)
    {
      quo_logs_draw_cells (frame, node);
      if (self->schema.match >= 0 && !frame->view->content.is_picture)
        draw_matches (frame, node);
    }
  for (guint node = frame->first_node; frame->view->content.staging != NULL && node < frame->last_node;
       node++)
    quo_logs_draw_arrivals (frame, node);
  quo_scene_pop_clip (scene);
}

static void
draw_pane (QuoLogsFrame frame)
{
  const QuoView *view = frame.view;
  const QuoLogsLayout *layout = frame.layout;
  double x = MAX (view->viewport.x, 0), y = MAX (view->viewport.y, 0);

  frame.body
    = quo_glyph_box (layout->gutter, layout->head,
                     MAX (view->viewport.width - layout->gutter, layout->notes),
                     MAX (view->viewport.height - layout->head - layout->legend - layout->warning,
                          0));
  frame.x = frame.body.x - view->viewport.x;
  frame.y = frame.body.y - view->viewport.y;
  frame.first_node = (guint) MIN (floor (y / layout->row), layout->n_nodes);
  frame.last_node = (guint) MIN (ceil ((y + frame.body.height) / layout->row), layout->n_nodes);
  frame.first_place = (guint) MIN (floor (x / layout->column), layout->n_places);
  frame.last_place = (guint) MIN (ceil ((x + frame.body.width - layout->notes) / layout->column),
                                  layout->n_places);
  frame.has_notes = TRUE;
  draw_frame (&frame);
  if (quo_logs_is_editable (frame.self, view))
    quo_logs_draw_edit_controls (&frame);
}

/* Panels are aligned with the names beside them. Any other picture is centred. */
static QuoPoint
find_origin (const QuoView       *view,
             const QuoLogsLayout *layout)
{
  if (view->viewport.n_panels > 1)
    return quo_glyph_point (0, 0);
  return quo_glyph_point (floor (MAX (view->viewport.width - layout->width, 0) / 2),
                          floor (MAX (view->viewport.height - layout->legend - layout->height, 0) / 2));
}

static void
draw_tiles (QuoLogsFrame frame)
{
  const QuoLogsLayout *layout = frame.layout;
  QuoPoint origin = find_origin (frame.view, layout);
  guint end = layout->first_place + layout->n_places;

  for (guint across = 0; across * layout->tile_nodes < layout->n_nodes; across++)
    for (guint down = 0; down * layout->tile_places < MAX (layout->n_places, 1); down++)
      {
        frame.first_node = across * layout->tile_nodes;
        frame.last_node = MIN (frame.first_node + layout->tile_nodes, layout->n_nodes);
        frame.first_place = layout->first_place + down * layout->tile_places;
        frame.last_place = MIN (frame.first_place + layout->tile_places, end);
        frame.has_notes = frame.last_place == end;
        frame.body
          = quo_glyph_box (origin.x + across * (layout->tile_width + TILE_GAP) + layout->gutter,
                           origin.y + down * (layout->tile_height + TILE_GAP) + layout->head,
                           layout->tile_width - layout->gutter, layout->tile_height - layout->head);
        frame.x = frame.body.x - frame.first_place * layout->column;
        frame.y = frame.body.y - frame.first_node * layout->row;
        draw_frame (&frame);
      }
}

/* Returns a sentence for each kind of thing that has no room in a picture, or NULL. */
static char *
describe_cut (QuoLogs             *self,
              const QuoLogsLayout *layout)
{
  GString *text = g_string_new (NULL);
  guint n_nodes = quo_trace_n_nodes (self->trace) - layout->n_nodes;

  if (layout->n_earlier > 0)
    g_string_append_printf (text, ngettext ("%u earlier log entry is not drawn.",
                                            "%u earlier log entries are not drawn.",
                                            layout->n_earlier), layout->n_earlier);
  if (layout->n_later > 0)
    quo_sentences_append_printf (text, ngettext ("%u more key is not drawn.",
                                                 "%u more keys are not drawn.", layout->n_later),
                                 layout->n_later);
  if (n_nodes > 0)
    quo_sentences_append_printf (text, ngettext ("%u more node is not drawn.",
                                                 "%u more nodes are not drawn.", n_nodes), n_nodes);
  return g_string_free (text, text->len == 0);
}

static void
report_omissions (QuoLogs             *self,
                  const QuoView       *view,
                  const QuoLogsLayout *layout,
                  QuoScene            *scene)
{
  g_autofree char *cut = describe_cut (self, layout);

  if (cut != NULL)
    quo_scene_add_omission (scene, cut);
  if (!layout->has_texts && view->viewport.n_panels < 2 && self->text_width > 0)
    quo_scene_add_omission (scene, _("The cells are too small for the commands of the entries."));
  if (self->has_versions && layout->cell < QUO_LOGS_TWO_LINES)
    quo_scene_add_omission (scene, _("The cells are too small for the versions of the values."));
}

/* Frames the cells that an event wrote, or a node's name. */
static void
light (gpointer data,
       guint64  thing,
       QuoStyle style)
{
  QuoLogsFrame *frame = data;
  QuoBox box;

  if (!quo_scene_get_id_bounds (frame->scene, thing, &box))
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE, .id = thing),
                           box.x - 1, box.y - 1, box.width + 2, box.height + 2, 5);
}

static void
draw_signs (QuoLogs       *self,
            const QuoView *view,
            QuoScene      *scene,
            QuoBox         box)
{
  g_auto(QuoSigns) signs = { .n = 0 };

  quo_logs_collect_signs (self, view, &signs);
  quo_signs_draw (&signs, scene, box);
}

static void
draw_table (gpointer       data,
            const QuoView *view,
            QuoScene      *scene)
{
  QuoLogs *self = data;

  if (view->viewport.width < 1 || view->viewport.height < 1)
    return;

  QuoLogsLayout layout = quo_logs_lay_out (self, view);
  QuoLogsFrame frame = { .self = self, .view = view, .scene = scene, .layout = &layout };

  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  if (layout.legend > 0)
    draw_signs (self, view, scene, quo_glyph_box (MARGIN, view->viewport.height - layout.legend + 2,
                                                  view->viewport.width - 2 * MARGIN, layout.legend));
  quo_replay_seek (self->replay, view->content.is_whole ? quo_run_n_events (self->run)
                                                : quo_playhead_n_events (self->run, view));
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  if (view->content.is_picture)
    {
      draw_tiles (frame);
      report_omissions (self, view, &layout, scene);
    }
  else
    draw_pane (frame);
  if (layout.n_places == 0 && view->viewport.n_panels < 2)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_MIDDLE),
                        view->viewport.width / 2, 14, _("All replicas are empty"));
  quo_selection_draw (view, scene, light, &frame);
}

static void
logs_draw (gpointer       data,
           const QuoView *view,
           QuoScene      *scene)
{
  if (view->content.staging != NULL)
    quo_staged_enlarge (data, view, scene, draw_table, (QuoPoint) { 900, 360 });
  else
    draw_table (data, view, scene);
}

static double
logs_legend (gpointer       data,
             const QuoView *view,
             QuoScene      *scene)
{
  QuoLogs *self = data;
  g_auto(QuoSigns) signs = { .n = 0 };

  quo_logs_collect_signs (self, view, &signs);
  return quo_signs_draw_all (&signs, scene, view->viewport.width);
}

static double
logs_row_names (gpointer       data,
                const QuoView *view,
                QuoScene      *scene)
{
  QuoLogs *self = data;
  QuoLogsLayout layout = quo_logs_lay_out (self, view);
  QuoLogsFrame frame = { .self = self, .view = view, .scene = scene, .layout = &layout,
                         .y = layout.head, .last_node = layout.n_nodes };

  draw_names (&frame, self->name_width + 1);
  return self->name_width + 2;
}

const QuoDiagramClass quo_logs_diagram = {
  .id = "logs",
  .title = N_("Logs"),
  .summary = N_("The log of each replica, with entries coloured by term"),
  .is_offered = logs_is_offered,
  .create = logs_create,
  .destroy = logs_destroy,
  .extent = logs_extent,
  .draw = logs_draw,
  .follow = logs_follow,
  .extended = logs_extended,
  .legend = logs_legend,
  .row_names = logs_row_names,
};

const QuoDiagramClass quo_stores_diagram = {
  .id = "stores",
  .title = N_("Stores"),
  .summary = N_("The state of each replica after applying its log"),
  .is_offered = stores_is_offered,
  .create = stores_create,
  .destroy = logs_destroy,
  .extent = logs_extent,
  .draw = logs_draw,
  .follow = logs_follow,
  .extended = logs_extended,
  .legend = logs_legend,
  .row_names = logs_row_names,
};
