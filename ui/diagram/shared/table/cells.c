/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cells of one node. A log entry has the colour of its term, and a value that of its writer. */

#include "diagram/shared/table/table.h"

#include "base/gettext.h"
#include "diagram/shared/chip.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

/* A smaller cell has no text, px. */
#define TEXT_MIN 14.0
#define PADDING  4.0
/* A tooltip lists at most this many entries of one event. */
#define TOLD_MAX 6

typedef struct
{
  guint node;
  gint64 key;
  const gint64 *columns;
  guint32 event;
  const QuoOverwrite *overwrite; /* or NULL */
  gboolean is_committed;
  gboolean differs;
  gboolean is_contested; /* another entry is committed as well */
  QuoBox box;
} Cell;

static double
corner_radius (const QuoBox *box)
{
  return MIN (box->width, box->height) >= TEXT_MIN ? 4 : 0;
}

static guint64
node_id (const QuoLogsFrame *frame, guint node)
{
  return frame->is_beside_ring ? 0 : quo_thing_id (QUO_THING_PARTICIPANT, node);
}

static guint
cell_tint (const QuoLogs *self, const Cell *cell)
{
  QuoItems values;

  if (self->schema.epoch >= 0)
    return quo_palette_term_tint (&self->palette, cell->columns[self->schema.epoch]);
  quo_cards_row_values (self->cards, self->schema.field, cell->key, cell->columns, &values);
  return values.n == 1 ? quo_writers_item_tint (self->writers, values.at) : QUO_TINT_NEUTRAL;
}

/* Draws a text that is centred on @y, and shortens it to the width of the cell. */
static void
draw_line (QuoLogsFrame *frame, const Cell *cell, QuoPen pen, double y, const char *text)
{
  QuoMetrics *metrics = frame->self->metrics;
  double room = cell->box.width - PADDING;
  g_autofree char *fitted = frame->is_beside_ring && pen.font == QUO_FONT_STRONG
                              ? quo_logs_fit_command (metrics, pen.size, text, room)
                              : quo_metrics_fit (metrics, pen.font, pen.size, text, room);

  pen.align = QUO_ALIGN_MIDDLE;
  if (frame->is_beside_ring && pen.style == QUO_STYLE_TEXT)
    pen.tint = cell_tint (frame->self, cell);
  if (*fitted != '\0')
    quo_scene_add_text (frame->scene, &pen, cell->box.x + cell->box.width / 2, y + 0.36 * pen.size,
                        fitted);
}

/* Concurrent values stand in boxes of their own. Returns whether there was room. */
static gboolean
draw_siblings (QuoLogsFrame *frame, const Cell *cell, QuoPen pen, double y)
{
  QuoMetrics *metrics = frame->self->metrics;
  QuoItems parts;
  double width = -3, height = 1.3 * pen.size;

  quo_cards_row_values (frame->self->cards, frame->self->schema.field, cell->key, cell->columns,
                        &parts);
  for (guint i = 0; i < parts.n; i++)
    width += quo_metrics_get_width (metrics, pen.font, pen.size, parts.at[i].value) + 11;
  if (parts.n < 2 || parts.n_omitted > 0 || width > cell->box.width - PADDING)
    return FALSE;

  double x = cell->box.x + (cell->box.width - width) / 2;

  for (guint i = 0; i < parts.n; i++)
    {
      width = quo_metrics_get_width (metrics, pen.font, pen.size, parts.at[i].value) + 8;
      pen.tint = quo_writers_item_tint (frame->self->writers, &parts.at[i]);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_NODE, .tint = pen.tint, .width = 1), x,
                               y - height / 2, width, height, 4);
      quo_scene_add_text (frame->scene, &pen, x + 4, y + 0.36 * pen.size, parts.at[i].value);
      x += width + 3;
    }
  return TRUE;
}

static void
draw_side_by_side (QuoLogsFrame *frame,
                   const Cell *cell,
                   QuoPen pen,
                   const char *term,
                   const char *command)
{
  double y = cell->box.y + cell->box.height / 2;
  Cell left = *cell, right = *cell;

  left.box.width -= (float) frame->layout->term_width;
  right.box.x += left.box.width - (float) PADDING;
  right.box.width = (float) (frame->layout->term_width + PADDING);
  draw_line (frame, &left, pen, y, command);
  pen.font = QUO_FONT_SMALL;
  draw_line (frame, &right, pen, y, term);
}

/* Returns "term 3", or only the number if that is wider than @room px. */
static char *
name_term (QuoLogsFrame *frame, const Cell *cell, double room)
{
  QuoLogs *self = frame->self;
  g_autofree char *text = quo_logs_term_text (self, cell->columns);

  if (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 11 * frame->layout->scale, text)
      <= room)
    return g_steal_pointer (&text);
  return g_strdup_printf ("%" G_GINT64_FORMAT, cell->columns[self->schema.epoch]);
}

/* An entry has its command above its term. A small cell has only the number of the term. */
static void
draw_entry (QuoLogsFrame *frame, const Cell *cell, const char *command)
{
  const QuoLogsLayout *layout = frame->layout;
  gboolean has_lines = layout->has_texts && layout->cell >= QUO_LOGS_TWO_LINES && *command != '\0'
                       && layout->term_width <= 0;
  double y = cell->box.y + cell->box.height / 2, room = cell->box.width - PADDING;
  g_autofree char *term = name_term (frame, cell, has_lines ? room : layout->term_width);
  QuoPen pen = { .style = cell->is_committed ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                 .font = QUO_FONT_STRONG,
                 .size = (float) (11 * layout->scale) };

  if (has_lines)
    {
      draw_line (frame, cell, pen, y - 7.5 * layout->scale, command);
      pen.font = QUO_FONT_SMALL;
      draw_line (frame, cell, pen, y + 7.5 * layout->scale, term);
      return;
    }
  if (layout->term_width > 0 && *command != '\0')
    {
      draw_side_by_side (frame, cell, pen, term, command);
      return;
    }
  pen.size = (float) MAX (0.44 * MIN (cell->box.width, cell->box.height), 11);
  if (quo_metrics_get_width (frame->self->metrics, pen.font, pen.size, term) > room)
    pen.size = 11;
  draw_line (frame, cell, pen, y, term);
}

/* A value stands above its version. */
static void
draw_value (QuoLogsFrame *frame, const Cell *cell, const char *value)
{
  QuoLogs *self = frame->self;
  const QuoLogsLayout *layout = frame->layout;
  g_autofree char *second = quo_logs_version_text (self, cell->columns);
  gboolean has_second = layout->has_texts && layout->cell >= QUO_LOGS_TWO_LINES && *second != '\0';
  double y = cell->box.y + cell->box.height / 2, apart = has_second ? 7.5 * layout->scale : 0;
  QuoPen pen = { .style = cell->is_committed ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                 .font = QUO_FONT_STRONG,
                 .size = (float) ((frame->is_beside_ring ? 11 : 13) * layout->scale) };

  if (self->is_log || !draw_siblings (frame, cell, pen, y - apart))
    draw_line (frame, cell, pen, y - apart, value);
  pen.font = QUO_FONT_SMALL;
  pen.size = (float) (11 * layout->scale);
  if (has_second)
    draw_line (frame, cell, pen, y + apart, second);
}

static void
draw_corner (QuoLogsFrame *frame, const QuoPen *pen, const QuoBox *box, double size)
{
  QuoPoint points[] = { quo_glyph_point (box->x, box->y), quo_glyph_point (box->x + size, box->y),
                        quo_glyph_point (box->x, box->y + size) };

  quo_scene_add_polygon (frame->scene, pen, points, G_N_ELEMENTS (points));
}

/* A corner in the colour of the old entry marks an overwritten one. A diamond marks a cell that
 * differs from those of other replicas. A picture omits it where the terms already differ, and a ring
 * unless both entries are committed. A lesson has no legend that could explain it. */
static void
draw_marks (QuoLogsFrame *frame, const Cell *cell)
{
  const QuoBox *box = &cell->box;
  double size = CLAMP (0.3 * MIN (box->width, box->height), 5, 13);

  if (cell->overwrite != NULL && cell->is_committed)
    draw_corner (frame, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH), box, size + 2);
  if (cell->overwrite != NULL)
    draw_corner (frame,
                 QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                          .tint
                          = quo_palette_term_tint (&frame->self->palette, cell->overwrite->epoch)),
                 box, size);

  gboolean is_evident
    = frame->is_beside_ring || (frame->view->content.is_picture && frame->self->schema.epoch >= 0);

  if (!cell->differs || (is_evident && !cell->is_contested) || frame->view->content.staging != NULL)
    return;

  double x = box->x + box->width - 0.35 * size, y = box->y + 0.25 * size;

  quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                      QUO_MARK_DIAMOND, x, y, size + 3, 0);
  quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL),
                      QUO_MARK_DIAMOND, x, y, size, 0);
}

static void
draw_cell (QuoLogsFrame *frame, const Cell *cell, const char *title)
{
  QuoLogs *self = frame->self;
  g_autofree char *value = quo_logs_value_text (self, cell->columns);
  double radius = corner_radius (&cell->box);
  QuoPen pen = {
    .style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL, .width = 1.2F, .tint = cell_tint (self, cell)
  };
  /* A cell is state, which a filter of events must not hide. */
  guint64 id = cell->event != QUO_NO_EVENT && !quo_view_is_filtered (frame->view)
                 ? quo_thing_id (QUO_THING_EVENT, cell->event)
                 : node_id (frame, cell->node);

  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE, id, title);
  /* The entry looks as it does on its way between the discs. */
  if (!cell->is_committed && frame->is_beside_ring)
    pen = (QuoPen){
      .style = QUO_STYLE_NODE, .tint = pen.tint, .dash = QUO_DASH_DASHED, .width = 1.2F
    };
  else if (!cell->is_committed)
    {
      quo_glyph_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_STRIP, .paint = QUO_PAINT_FILL,
                                    .tint = pen.tint,
                                    .opacity = self->is_log ? QUO_LOGS_PALE : 0.17F),
                           cell->box, radius);
      pen.paint = QUO_PAINT_STROKE;
      pen.dash
        = self->is_log && frame->view->content.staging != NULL ? QUO_DASH_DASHED : QUO_DASH_SOLID;
    }
  if (cell->is_committed || radius > 0)
    quo_glyph_rectangle (frame->scene, &pen, cell->box, radius);
  if (MIN (cell->box.width, cell->box.height) >= TEXT_MIN)
    (self->schema.epoch >= 0 ? draw_entry : draw_value) (frame, cell, value);
  draw_marks (frame, cell);
  quo_scene_end_group (frame->scene);
}

/* One box stands for all entries in sight that a snapshot has replaced. */
static void
draw_compacted (QuoLogsFrame *frame, Cell first, const Cell *last)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .size = 11 };

  first.box.width = last->box.x + last->box.width - first.box.x;
  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE, node_id (frame, first.node),
                         _ ("In the snapshot"));
  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD), first.box,
                       corner_radius (&first.box));
  if (first.box.height >= TEXT_MIN
      && quo_glyph_width (frame->scene, pen.font, _ ("snapshot")) <= first.box.width - PADDING)
    draw_line (frame, &first, pen, first.box.y + first.box.height / 2, _ ("snapshot"));
  quo_scene_end_group (frame->scene);
}

static Cell
find_cell (QuoLogsFrame *frame, const QuoTable *table, guint node, guint place)
{
  QuoLogs *self = frame->self;
  const QuoLogsLayout *layout = frame->layout;
  const QuoLogsPlace *judged = &frame->places[place - frame->first_place];
  double gap = !self->is_log ? 6 : layout->column > TEXT_MIN ? 3 : layout->column > 6 ? 1 : 0;
  Cell cell = { .node = node, .key = quo_log_writes_key (self->writes, place) };

  cell.columns = table != NULL ? quo_table_get (table, cell.key) : NULL;
  cell.is_committed = quo_logs_is_committed (self, node, cell.key);
  cell.box = quo_glyph_box (frame->x + place * layout->column + gap / 2,
                            quo_logs_row_y (frame, node) - layout->cell / 2, layout->column - gap,
                            layout->cell);
  if (cell.columns == NULL)
    return cell;
  cell.event = quo_log_writes_event (self->writes, node, place, quo_replay_position (self->replay));
  cell.differs
    = !judged->is_equal
      && (judged->usual == NULL || !quo_logs_is_same (self, judged->usual, cell.columns));
  cell.is_contested = cell.differs && judged->is_conflict && cell.is_committed;
  return cell;
}

static void
describe_cell (const QuoLogs *self, const Cell *cell, GString *out)
{
  quo_logs_describe (self, cell->key, cell->columns, out);
  if (self->is_log)
    g_string_append_printf (out, ", %s",
                            cell->is_committed ? _ ("committed") : _ ("not known to be committed"));
  if (cell->overwrite != NULL)
    g_string_append_printf (out, ", %s", _ ("has replaced another entry"));
  if (cell->is_contested)
    g_string_append_printf (out, ", %s", _ ("a conflicting entry is committed at this index"));
  else if (cell->differs)
    g_string_append_printf (out, ", %s", _ ("differs from other replicas"));
}

/* Cells written by one event share an id, so the first one's title describes them all. */
static char *
describe_cells (const QuoLogs *self, const Cell *cells, guint n)
{
  char buffer[32];
  GString *title = g_string_new (quo_trace_label (self->trace, cells->node, buffer));

  for (guint i = 0; i < n && cells[i].event == cells->event; i++)
    {
      if (i == TOLD_MAX)
        {
          g_string_append (title, " …");
          break;
        }
      g_string_append (title, i == 0 ? " · " : "; ");
      describe_cell (self, &cells[i], title);
    }
  return g_string_free (title, FALSE);
}

/* Draws what @node has in the places of @frame. */
void
quo_logs_draw_cells (QuoLogsFrame *frame, guint node)
{
  QuoLogs *self = frame->self;
  const QuoTable *table = quo_logs_table (self, node);
  g_autofree Cell *cells = g_new (Cell, frame->last_place - frame->first_place + 1);
  gint64 first = G_MININT64;
  Cell compacted[2];
  guint n = 0, n_compacted = 0, n_overwrites = 0;
  const QuoOverwrite *overwrites = quo_logs_overwrites (self, frame->view, node, &n_overwrites);

  if (self->is_log && table != NULL && quo_table_n_rows (table) > 0)
    quo_table_nth (table, 0, &first);
  for (guint place = frame->first_place; place < frame->last_place; place++)
    {
      Cell cell = find_cell (frame, table, node, place);

      for (guint i = 0; i < n_overwrites; i++)
        if (overwrites[i].key == cell.key && cell.overwrite == NULL)
          cell.overwrite = &overwrites[i];
      if (cell.columns != NULL)
        cells[n++] = cell;
      else if (self->is_log
               && (cell.key < first
                   || (cell.is_committed && place < quo_logs_row_end (self, node))))
        compacted[n_compacted++ > 0] = cell;
      else if (!self->is_log && frame->places[place - frame->first_place].is_held)
        quo_glyph_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_AXIS, .paint = QUO_PAINT_STROKE,
                                      .dash = QUO_DASH_DASHED,
                                      .title = C_ ("stored value", "no value")),
                             cell.box, corner_radius (&cell.box));
    }
  if (n_compacted > 0)
    draw_compacted (frame, compacted[0], &compacted[n_compacted > 1]);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *title = describe_cells (self, &cells[i], n - i);

      draw_cell (frame, &cells[i], title);
    }
}

/* Draws a small copy of @from at @share of its way to the place of @to. */
static void
draw_flight (QuoLogsFrame *frame, const Cell *from, const Cell *to, double share, guint32 send)
{
  QuoLogs *self = frame->self;
  g_autofree char *value = quo_logs_value_text (self, from->columns);
  QuoChip chip = { .kind = QUO_CHIP_CELL,
                   .text = value,
                   .size = 11,
                   .is_dashed = TRUE,
                   .width_max = to->box.width - 6,
                   .title = _ ("on its way"),
                   .id = quo_thing_id (QUO_THING_EVENT, send),
                   .tint = cell_tint (self, from) };
  double start = from->box.y + (to->box.y > from->box.y ? from->box.height + 5 : -5);

  if (to->columns == NULL)
    quo_glyph_rectangle (frame->scene,
                         QUO_PEN (.style = QUO_STYLE_AXIS, .paint = QUO_PAINT_STROKE,
                                  .dash = QUO_DASH_DOTTED),
                         to->box, 4);
  quo_chip_draw (&chip, frame->scene,
                 to->box.x + (to->box.width - quo_chip_width (&chip, self->metrics)) / 2,
                 start + share * (to->box.y + to->box.height / 2 - start));
}

/* In a lesson, frames the cells that @node got in this step. An entry that is on its way to @node
 * moves there from the row of its sender. */
void
quo_logs_draw_arrivals (QuoLogsFrame *frame, guint node)
{
  QuoLogs *self = frame->self;
  const QuoStaging *staging = frame->view->content.staging;
  guint32 now = quo_replay_position (self->replay);
  guint32 end = quo_trace_find (self->trace, MAX (staging->lesson_to, staging->to));

  for (guint place = frame->first_place; place < frame->last_place; place++)
    {
      Cell cell = find_cell (frame, quo_logs_table (self, node), node, place);
      guint32 next = QUO_NO_EVENT, write = end;

      if (cell.columns != NULL && cell.event != QUO_NO_EVENT
          && quo_trace_time (self->trace, cell.event) > staging->from)
        quo_scene_add_rectangle (frame->scene,
                                 QUO_PEN (.style = QUO_STYLE_TEXT, .paint = QUO_PAINT_STROKE,
                                          .width = 1.6F),
                                 cell.box.x - 1, cell.box.y - 1, cell.box.width + 2,
                                 cell.box.height + 2, 5);
      while ((write = quo_log_writes_event (self->writes, node, place, write)) != QUO_NO_EVENT
             && write >= now)
        next = quo_trace_step (self->trace, write);
      if (next == QUO_NO_EVENT || quo_trace_kind (self->trace, next) != QUO_EVENT_DELIVER
          || quo_trace_cause (self->trace, next) >= now)
        continue;

      guint32 send = quo_trace_cause (self->trace, next);
      guint sender = quo_trace_node (self->trace, send);
      QuoTime sent = quo_trace_time (self->trace, send);
      double share = (double) (frame->view->interaction.time - sent)
                     / (double) (quo_trace_time (self->trace, next) - sent);

      if (sender < frame->first_node || sender >= frame->last_node)
        continue;

      Cell copy = find_cell (frame, quo_logs_table (self, sender), sender, place);

      if (copy.columns != NULL)
        draw_flight (frame, &copy, &cell, share, send);
    }
}
