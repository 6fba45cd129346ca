/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The replicated logs side by side, or what the replicas store: a column for each node,
 * a row for each place of the log or for each key. Only what is in sight is looked at.
 */

#include "diagram/logs/logs-private.h"

#include "diagram/shared/selection.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define LOG_ROW        26.0
#define STORE_ROW      44.0
#define ROW_LEAST      3.0
#define COLUMN_LEAST   92.0
#define COLUMN_NATURAL 150.0
#define COLUMN_MOST    210.0
#define LOG_GUTTER     62.0
#define STORE_GUTTER   112.0
#define HEAD_HEIGHT    46.0
#define FOOT_HEIGHT    28.0
#define END_ROOM       8.0  /* after the last row */
#define TEXT_LEAST     9.0
#define TEXT_SIZE      12.0
#define TILE_NODES     14   /* a picture with more columns or rows wraps them */
#define TILE_ROWS      64
#define LABEL_STEP     16.0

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
  QuoLogs *self = g_new0 (QuoLogs, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  quo_palette_init (&self->palette, quo_trace_declaration (self->trace));
  quo_logs_find_schema (&self->schema, self->palette.declaration, wants_store);
  self->is_log = self->schema.commit >= 0;
  self->n_nodes = MIN (quo_trace_n_nodes (self->trace), QUO_LOGS_NODES_MAX);
  self->writes = quo_log_writes_new (self->trace, (guint) self->schema.field, self->n_nodes);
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
  QuoLogs *self = data;

  quo_replay_free (self->replay);
  quo_log_writes_free (self->writes);
  g_free (self);
}

static void
logs_extended (gpointer data)
{
  QuoLogs *self = data;

  quo_log_writes_read (self->writes);
}

static double
row_height (const QuoLogs *self,
            const QuoView *view)
{
  double zoom = quo_view_zoom (view);

  return MAX ((self->is_log ? LOG_ROW : STORE_ROW) * zoom, ROW_LEAST);
}

/* Columns share the width that there is. */
static double
column_width (const QuoLogs *self,
              const QuoView *view)
{
  double zoom = quo_view_zoom (view);
  double gutter = self->is_log ? LOG_GUTTER : STORE_GUTTER;

  if (view->width <= 0)
    return COLUMN_NATURAL * zoom;
  return CLAMP ((view->width - gutter) / MAX (self->n_nodes, 1), COLUMN_LEAST * zoom,
                COLUMN_MOST * MAX (zoom, 1));
}

/* The parts of a table that would otherwise be a long strip in a picture. */
typedef struct
{
  guint  n;
  guint  n_nodes; /* in each tile */
  guint  n_rows;
  double width;   /* of a tile, px */
  double height;
} Tiles;

/* Many nodes continue below, and many rows to the right. Other views are one tile. */
static Tiles
find_tiles (QuoLogs       *self,
            const QuoView *view)
{
  Tiles tiles = { 1, self->n_nodes, MAX (quo_log_writes_n_rows (self->writes), 1) };
  double gutter = self->is_log ? LOG_GUTTER : STORE_GUTTER, row = row_height (self, view);
  double frame = HEAD_HEIGHT + END_ROOM + FOOT_HEIGHT;
  double ratio = (gutter + tiles.n_nodes * COLUMN_NATURAL) / (frame + tiles.n_rows * row);

  if (!view->is_picture || !view->is_whole || view->is_bare || quo_view_zoom (view) != 1)
    return tiles;
  if (tiles.n_nodes > TILE_NODES && ratio > 3)
    {
      tiles.n_nodes = (guint) ceil (tiles.n_nodes / round (sqrt (ratio / 1.2)));
      tiles.n = (self->n_nodes + tiles.n_nodes - 1) / tiles.n_nodes;
    }
  else if (tiles.n_rows > TILE_ROWS && ratio < 1.0 / 3)
    {
      tiles.n = (guint) round (sqrt (1 / ratio));
      tiles.n_rows = (tiles.n_rows + tiles.n - 1) / tiles.n;
    }
  tiles.width = gutter + tiles.n_nodes * COLUMN_NATURAL;
  tiles.height = frame + tiles.n_rows * row;
  return tiles;
}

static void
logs_extent (gpointer       data,
             const QuoView *view,
             double        *ret_width,
             double        *ret_height)
{
  QuoLogs *self = data;
  guint n_rows = MAX (quo_log_writes_n_rows (self->writes), 1);
  Tiles tiles = find_tiles (self, view);

  if (tiles.n > 1)
    {
      *ret_width = tiles.width * (tiles.n_nodes < self->n_nodes ? 1 : tiles.n);
      *ret_height = tiles.height * (tiles.n_nodes < self->n_nodes ? tiles.n : 1);
      return;
    }
  *ret_width = (self->is_log ? LOG_GUTTER : STORE_GUTTER)
               + self->n_nodes * column_width (self, view);
  *ret_height = HEAD_HEIGHT + n_rows * row_height (self, view) + END_ROOM + FOOT_HEIGHT;
}

/* Keeps the end of the longest log in sight. */
static void
logs_follow (gpointer  data,
             QuoView  *view)
{
  QuoLogs *self = data;
  QuoReplay *replay = self->replay;
  double body = view->height - HEAD_HEIGHT - FOOT_HEIGHT, row = row_height (self, view);
  gint64 last = G_MININT64;

  if (!self->is_log || quo_log_writes_n_rows (self->writes) == 0 || body < row)
    return;
  quo_replay_seek_time (replay, view->time);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      const QuoTable *table = quo_replay_table (replay, node, (guint) self->schema.field);
      gint64 key;
      if (table != NULL && quo_table_last (table, &key))
        last = MAX (last, key);
    }
  double y = last == G_MININT64 ? 0
             : (double) (last - quo_log_writes_key (self->writes, 0)) * row;
  if (y < view->y || y + row > view->y + body)
    view->y = MAX (y + row - body * 0.75, 0);
}

static void
find_frame (QuoLogsFrame *frame)
{
  QuoLogs *self = frame->self;
  const QuoView *view = frame->view;
  guint n_rows = quo_log_writes_n_rows (self->writes);

  frame->gutter = self->is_log ? LOG_GUTTER : STORE_GUTTER;
  frame->head = HEAD_HEIGHT;
  frame->bottom = view->height - FOOT_HEIGHT;
  frame->column = column_width (self, view);
  frame->row = row_height (self, view);
  frame->size = view->zoom > 0 && view->zoom < 1 ? MAX (TEXT_SIZE * view->zoom, TEXT_LEAST) : 0;
  double body = MAX (frame->bottom - frame->head, 0), x = MAX (view->x, 0),
         y = MAX (view->y, 0);
  frame->first_row = (guint) MIN (floor (y / frame->row), n_rows);
  frame->last_row = (guint) MIN (ceil ((y + body) / frame->row), n_rows);
  frame->first_node = (guint) MIN (floor (x / frame->column), self->n_nodes);
  frame->last_node = (guint) MIN (ceil ((x + view->width) / frame->column), self->n_nodes);
}

/* Role and term, as far as there is room. */
static void
draw_head (QuoLogsFrame *frame,
           guint         node)
{
  QuoLogs *self = frame->self;
  const QuoPalette *palette = &self->palette;
  double x = frame->gutter + node * frame->column - frame->view->x + 3 + 7;
  double room = frame->column - 20;
  gint64 role = palette->role >= 0
                  ? quo_replay_scalar (frame->replay, node, (guint) palette->role) : 0;
  gint64 epoch = palette->epoch >= 0
                   ? quo_replay_scalar (frame->replay, node, (guint) palette->epoch) : 0;
  QuoLife life = quo_replay_life (frame->replay, node);
  const char *role_id = quo_palette_role_id (palette, role);
  g_autoptr(GString) text = g_string_new (NULL);
  char buffer[32];

  if (life != QUO_LIFE_UP)
    g_string_append (text, life == QUO_LIFE_DOWN ? _("down") : _("paused"));
  else if (role_id != NULL)
    g_string_append (text, role_id);
  if (palette->epoch >= 0)
    {
      g_string_append (text, text->len > 0 ? " · " : "");
      quo_palette_epoch_text (palette, self->trace, epoch, text);
    }
  const char *name = quo_trace_label (self->trace, node, buffer);
  g_autofree char *title = g_strdup_printf ("%s · %s", name, text->str);
  g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_STRONG, 0, name, room);
  g_autofree char *state = quo_metrics_fit (self->metrics, QUO_FONT_SMALL, 0, text->str, room);
  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD,
                         quo_thing_id (QUO_THING_PARTICIPANT, node), title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = life == QUO_LIFE_UP ? QUO_STYLE_NODE
                                                                 : QUO_STYLE_NODE_DOWN,
                                    .tint = quo_palette_node_tint (palette, role, epoch),
                                    .paint = QUO_PAINT_FILL),
                           x - 7, frame->head - 5, frame->column - 6,
                           quo_palette_is_leading (palette, role) ? 3 : 1, 0);
  quo_scene_add_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG),
                      x, 18, fitted);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), x, 34,
                      state);
  quo_scene_end_group (frame->scene);
}

/* The index or the key; it is marked where replicas differ, in or out of sight. */
static void
draw_row_label (QuoLogsFrame *frame,
                guint         row)
{
  QuoLogs *self = frame->self;
  const QuoLogsRow *judged = &frame->rows[row - frame->first_row];
  const QuoFieldSpec *field = &self->palette.declaration->fields[self->schema.field];
  double y = frame->head + (row + 0.5) * frame->row - frame->view->y;
  g_autoptr(GString) text = g_string_new (NULL);

  quo_describe_value (self->trace, &field->key, quo_log_writes_key (self->writes, row), text);
  g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_SMALL, 0, text->str,
                                             frame->gutter - 22);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = judged->is_equal ? QUO_STYLE_TEXT_MUTED
                                                         : QUO_STYLE_WARN,
                               .font = judged->is_equal ? QUO_FONT_SMALL
                                                        : QUO_FONT_SMALL_STRONG,
                               .align = QUO_ALIGN_END, .title = text->str),
                      frame->gutter - 8, y + 4, fitted);
}

/* Marks the node's commit index, and the match index that a leader has for it. */
static void
draw_marks (QuoLogsFrame *frame,
            guint         node)
{
  QuoLogs *self = frame->self;
  gint64 low = quo_log_writes_key (self->writes, 0);
  double x = frame->gutter + node * frame->column - frame->view->x + 3;
  gint64 commit = quo_replay_scalar (frame->replay, node, (guint) self->schema.commit);
  char buffer[32];

  if (commit >= low)
    {
      double y = frame->head + (double) (commit - low + 1) * frame->row - frame->view->y;
      g_autofree char *index = g_strdup_printf ("%" G_GINT64_FORMAT, commit);
      g_autofree char *title = g_strdup_printf (_("%s: committed up to %s"),
                                                quo_trace_label (self->trace, node, buffer),
                                                index);

      quo_scene_add_line (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_GOOD, .width = 2.4f, .title = title,
                                   .id = quo_thing_id (QUO_THING_PARTICIPANT, node)),
                          x - 2, y, x + frame->column - 4, y);
    }
  for (guint leader = 0; self->schema.match >= 0 && leader < self->n_nodes; leader++)
    {
      const QuoTable *table = quo_replay_table (frame->replay, leader,
                                                (guint) self->schema.match);
      const gint64 *match = table != NULL ? quo_table_get (table, node) : NULL;
      if (match == NULL || match[0] < low || leader == node)
        continue;
      double y = frame->head + ((double) (match[0] - low) + 0.5) * frame->row - frame->view->y;
      g_autofree char *index = g_strdup_printf ("%" G_GINT64_FORMAT, match[0]);
      g_autofree char *title = g_strdup_printf (
        _("Leader %s knows that this log matches its own log up to index %s"),
        quo_trace_label (self->trace, leader, buffer), index);

      quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_INFO, .title = title,
                                                 .paint = QUO_PAINT_FILL),
                          QUO_MARK_TRIANGLE, x, y, 9, 0.25);
    }
}

static double
draw_sample (QuoLogsFrame *frame,
             double        x,
             const QuoPen *pen,
             const char   *text)
{
  double y = frame->bottom + FOOT_HEIGHT / 2;
  double width = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text);

  if (x + 22 + width > frame->view->width)
    return x;
  quo_scene_add_rectangle (frame->scene, pen, x, y - 5, 16, 10, 2);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), x + 22,
                      y + 4, text);
  return x + 22 + width + 18;
}

/* What the signs mean, in one line. */
static void
draw_legend (QuoLogsFrame *frame)
{
  g_autofree char *differs = g_strconcat ("◆ ", _("differs from other replicas"), NULL);
  QuoLogs *self = frame->self;
  double x = 14, y = frame->bottom + FOOT_HEIGHT / 2;

  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), 0, frame->bottom,
                      frame->view->width, frame->bottom);
  if (self->is_log)
    {
      x = draw_sample (frame, x, QUO_PEN (.style = QUO_STYLE_NODE, .paint = QUO_PAINT_SOFT,
                                          .width = 1), _("committed"));
      x = draw_sample (frame, x, QUO_PEN (.style = QUO_STYLE_NODE, .width = 1), _("not committed"));
    }
  x = draw_sample (frame, x, QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_STROKE,
                                      .width = 2), differs);
  if (self->schema.match >= 0 && x < frame->view->width - 140)
    {
      quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_INFO,
                                                 .paint = QUO_PAINT_FILL),
                          QUO_MARK_TRIANGLE, x + 8, y, 9, 0.25);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                          x + 20, y + 4, _("leader’s match index"));
    }
}

/* Whether any replica has the row at the time shown. */
static gboolean
is_written (QuoLogsFrame *frame,
            guint         row)
{
  QuoLogs *self = frame->self;

  for (guint node = 0; node < self->n_nodes; node++)
    {
      const QuoTable *table = quo_replay_table (frame->replay, node, (guint) self->schema.field);

      if (table != NULL && quo_table_get (table, quo_log_writes_key (self->writes, row)) != NULL)
        return TRUE;
    }
  return FALSE;
}

static void
draw_rows (QuoLogsFrame *frame)
{
  guint step = (guint) MAX (ceil (LABEL_STEP / frame->row), 1);
  double body = frame->bottom - frame->head;

  quo_scene_push_clip (frame->scene, 0, frame->head, frame->gutter, body);
  for (guint row = (frame->first_row + step - 1) / step * step; row < frame->last_row;
       row += step)
    if (!frame->view->hides_future || is_written (frame, row))
      draw_row_label (frame, row);
  quo_scene_pop_clip (frame->scene);
  quo_scene_push_clip (frame->scene, frame->gutter, frame->head,
                       frame->view->width - frame->gutter, body);
  for (guint node = frame->first_node; node < frame->last_node; node++)
    {
      quo_logs_draw_cells (frame, node);
      if (frame->self->is_log)
        draw_marks (frame, node);
    }
  quo_scene_pop_clip (frame->scene);
}

/* Frames the cells that an event wrote, or a node's column. */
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
draw_table (QuoLogs       *self,
            const QuoView *view,
            const Tiles   *tiles,
            guint          nth,
            QuoScene      *scene)
{
  QuoLogsFrame frame = { .self = self, .view = view, .scene = scene };

  find_frame (&frame);
  if (tiles->n > 1)
    {
      frame.column = COLUMN_NATURAL;
      frame.first_node = (guint) round (view->x / COLUMN_NATURAL);
      frame.last_node = MIN (frame.first_node + tiles->n_nodes, self->n_nodes);
      frame.last_row = MIN (frame.last_row, frame.first_row + tiles->n_rows);
    }
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  if (nth == (tiles->n_nodes < self->n_nodes ? tiles->n - 1 : 0))
    draw_legend (&frame);
  frame.time = view->is_whole ? quo_run_end (self->run) : view->time;
  frame.replay = self->replay;
  quo_replay_seek_time (frame.replay, frame.time);
  g_autofree QuoLogsRow *rows = g_new0 (QuoLogsRow, frame.last_row - frame.first_row + 1);
  frame.rows = rows;
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_logs_compare (&frame);
  if (quo_log_writes_n_rows (self->writes) > 0)
    draw_rows (&frame);
  else
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                        .align = QUO_ALIGN_MIDDLE), view->width / 2,
                        (frame.head + frame.bottom) / 2, _("All replicas are empty"));
  quo_scene_push_clip (scene, frame.gutter, 0, view->width - frame.gutter, frame.head);
  for (guint node = frame.first_node; node < frame.last_node; node++)
    draw_head (&frame, node);
  quo_scene_pop_clip (scene);
  quo_selection_draw (view, scene, light, &frame);
}

static void
logs_draw (gpointer       data,
           const QuoView *view,
           QuoScene      *scene)
{
  QuoLogs *self = data;
  Tiles tiles = find_tiles (self, view);
  gboolean is_stacked = tiles.n_nodes < self->n_nodes;

  if (tiles.n == 1)
    {
      draw_table (self, view, &tiles, 0, scene);
      return;
    }
  /* Each tile is drawn at the origin, after the later ones have been moved out of its way. */
  for (guint i = tiles.n; i-- > 0;)
    {
      QuoView tile = *view;

      tile.width = tiles.width;
      tile.height = tiles.height;
      tile.x = is_stacked ? i * tiles.n_nodes * COLUMN_NATURAL : 0;
      tile.y = is_stacked ? 0 : i * tiles.n_rows * row_height (self, view);
      quo_scene_shift (scene, is_stacked ? 0 : tiles.width, is_stacked ? tiles.height : 0);
      draw_table (self, &tile, &tiles, i, scene);
    }
}

const QuoDiagramClass quo_logs_diagram = {
  .id = "logs",
  .title = N_("Logs"),
  .summary = N_("The replicas’ logs side by side, with differences marked"),
  .is_offered = logs_is_offered,
  .create = logs_create,
  .destroy = logs_destroy,
  .extent = logs_extent,
  .draw = logs_draw,
  .follow = logs_follow,
  .extended = logs_extended,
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
};
