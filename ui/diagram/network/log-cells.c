/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The entries that matter of each node's replicated log, beside the node: the first one that
 * differs from another node's, and the latest ones. They look like those of the logs view. */

#include "diagram/network/network-private.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define CELL_HEIGHT 19.0
#define PAD         3.0
#define CELLS_MAX   8
#define GAP_WIDTH   13.0 /* of the ellipsis for entries that are left out */
#define LOOK_BACK   64   /* entries that are compared with those of other nodes */

typedef struct
{
  guint position;
  char *index;
  char *command;
  char *title; /* both */
  const char *text;
  guint tint;
  gboolean is_committed;
} Cell;

/* In the order of their importance. */
typedef struct
{
  Cell cells[CELLS_MAX];
  guint n;
} Cells;

/* Returns the place that is kept free for a node's log, on its side away from the middle. */
QuoBox
quo_network_log_box (const QuoNetworkFrame *frame, guint node)
{
  double x = 0, y = 0, away = frame->radius * QUO_NETWORK_LEADER_SCALE + 7;
  gboolean is_high = frame->self->y[node] < frame->self->middle - 0.02;

  quo_network_node_at (frame, node, &x, &y);
  x -= frame->log_width / 2;
  if (quo_view_zoom (frame->view) <= 1)
    x = MAX (MIN (x, frame->view->width - frame->log_width - 3), 3);
  return quo_glyph_box (x, is_high ? y - away - QUO_NETWORK_LOG_HEIGHT : y + away, frame->log_width,
                        QUO_NETWORK_LOG_HEIGHT);
}

static Cell
read_cell (QuoNetworkFrame *frame, guint node, guint position)
{
  const QuoLogsSchema *schema = &frame->self->log;
  const QuoFieldSpec *field = &frame->palette->declaration->fields[schema->field];
  gint64 key = 0;
  const gint64 *row
    = quo_table_nth (quo_replay_table (frame->replay, node, (guint) schema->field), position, &key);
  GString *command = g_string_new (NULL);
  Cell cell
    = { .position = position,
        .index = g_strdup_printf ("%" G_GINT64_FORMAT, key),
        .is_committed = key <= quo_replay_scalar (frame->replay, node, (guint) schema->commit) };

  if (schema->key >= 0 && row[schema->key] != 0)
    {
      quo_describe_label (frame->self->trace, &field->columns[schema->key], row[schema->key],
                          command);
      g_string_append (command, " = ");
      cell.tint
        = quo_writers_trace_tint (frame->self->writers, row[schema->key], row[schema->value]);
    }
  quo_describe_label (frame->self->trace, &field->columns[schema->value], row[schema->value],
                      command);
  /* An entry without a command shows its epoch. */
  if (command->len == 0 && schema->epoch >= 0)
    quo_palette_epoch_text (frame->palette, frame->self->trace, row[schema->epoch], command);
  if (schema->epoch >= 0)
    cell.tint = quo_palette_epoch_tint (row[schema->epoch]);
  cell.title = g_strconcat (cell.index, command->len > 0 ? ": " : NULL, command->str, NULL);
  cell.command = g_string_free (command, FALSE);
  return cell;
}

static void
drop_cells (Cells *self, guint n_kept)
{
  for (; self->n > n_kept; self->n--)
    {
      g_free (self->cells[self->n - 1].index);
      g_free (self->cells[self->n - 1].command);
      g_free (self->cells[self->n - 1].title);
    }
}

static double
cell_width (const QuoNetworkFrame *frame, const Cell *cell)
{
  return MAX (quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, cell->text) + 9, 18);
}

/* Whether entries are left out just before @cell. */
static gboolean
follows_gap (const Cells *self, const Cell *cell)
{
  for (guint i = 0; i < self->n; i++)
    if (self->cells[i].position + 1 == cell->position)
      return FALSE;
  return cell->position > 0;
}

static double
measure_cells (const QuoNetworkFrame *frame, const Cells *self)
{
  double width = 0;

  for (guint i = 0; i < self->n; i++)
    width += cell_width (frame, &self->cells[i]) + PAD
             + (follows_gap (self, &self->cells[i]) ? GAP_WIDTH : 0);
  return width;
}

/* Returns the position of the first recent entry at whose index another node has a different one,
 * or G_MAXUINT. */
static guint
find_difference (const QuoNetworkFrame *frame, const QuoTable *table)
{
  const QuoLogsSchema *schema = &frame->self->log;
  guint n_rows = quo_table_n_rows (table);

  for (guint position = n_rows - MIN (n_rows, LOOK_BACK); position < n_rows; position++)
    {
      gint64 key = 0;
      const gint64 *own = quo_table_nth (table, position, &key);

      for (guint node = 0; node < frame->self->n_nodes; node++)
        {
          const QuoTable *other = quo_replay_table (frame->replay, node, (guint) schema->field);
          const gint64 *row = other != NULL ? quo_table_get (other, key) : NULL;

          if (row != NULL && memcmp (row, own, schema->n_columns * sizeof (gint64)) != 0)
            return position;
        }
    }
  return G_MAXUINT;
}

/* Whether the whole log fits without the indexes, which the order of the cells then tells. */
static gboolean
try_commands (const QuoNetworkFrame *frame, Cells *self, guint n_rows, double room)
{
  for (guint i = 0; i < self->n; i++)
    {
      Cell *cell = &self->cells[i];

      if (*cell->command == '\0' || (cell->position == 0 && !g_str_equal (cell->index, "1")))
        return FALSE;
      cell->text = cell->command;
    }
  return self->n == n_rows && measure_cells (frame, self) <= room;
}

/* Keeps as many entries as fit into @room px with their commands. If not even the first one does,
 * the cells show only their indexes. */
static void
choose_cells (QuoNetworkFrame *frame, guint node, double room, Cells *self)
{
  const QuoTable *table = quo_replay_table (frame->replay, node, (guint) frame->self->log.field);
  guint n_rows = quo_table_n_rows (table), different = find_difference (frame, table);

  self->cells[self->n++] = read_cell (frame, node, n_rows - 1);
  if (different < n_rows - 1)
    self->cells[self->n++] = read_cell (frame, node, different);
  for (guint position = n_rows - 1; position-- > 0 && self->n < CELLS_MAX;)
    if (position != different)
      self->cells[self->n++] = read_cell (frame, node, position);
  for (guint i = 0; i < self->n; i++)
    self->cells[i].text = self->cells[i].title;
  if (measure_cells (frame, self) <= room || try_commands (frame, self, n_rows, room))
    return;

  guint n_kept = 0;

  for (guint pass = 0; pass < 2 && n_kept == 0; pass++)
    {
      for (guint i = 0; i < self->n; i++)
        self->cells[i].text = pass == 0 ? self->cells[i].title : self->cells[i].index;

      Cells tried = *self;

      for (tried.n = 1; tried.n <= self->n && measure_cells (frame, &tried) <= room; tried.n++)
        n_kept = tried.n;
    }
  drop_cells (self, n_kept);
}

static void
draw_cell (QuoNetworkFrame *frame, const Cell *cell, double x, double y)
{
  QuoBox box = quo_glyph_box (x, y - CELL_HEIGHT / 2, cell_width (frame, cell), CELL_HEIGHT);
  QuoPen pen = { .style = QUO_STYLE_SOLID,
                 .tint = cell->tint,
                 .paint = QUO_PAINT_FILL,
                 .width = 1,
                 .title = cell->title };

  if (!cell->is_committed)
    {
      quo_glyph_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_STRIP, .tint = cell->tint,
                                    .paint = QUO_PAINT_FILL, .opacity = QUO_LOGS_PALE),
                           box, 4);
      pen.paint = QUO_PAINT_STROKE;
    }
  quo_glyph_rectangle (frame->scene, &pen, box, 4);
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = cell->is_committed ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                           .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE,
                           .title = cell->title),
                  x + box.width / 2, y, cell->text);
}

/* Returns the text before the cells. A log without entries says how far its snapshot reaches. */
static char *
log_name (QuoNetworkFrame *frame, guint node, guint n_rows)
{
  int field = quo_declaration_find_field (frame->palette->declaration, "snapshot-index");
  gint64 last = field >= 0 ? quo_replay_scalar (frame->replay, node, (guint) field) : 0;
  g_autofree char *index = g_strdup_printf ("%" G_GINT64_FORMAT, last);

  if (n_rows > 0)
    return g_strdup (_ ("log"));
  /* Translators: %s is the index of the last log entry that the snapshot includes. */
  return last > 0 ? g_strdup_printf (_ ("snapshot up to %s"), index) : g_strdup (_ ("empty log"));
}

static int
compare_cells (const void *a, const void *b)
{
  const Cell *one = a, *other = b;

  return (one->position > other->position) - (one->position < other->position);
}

void
quo_network_draw_log (QuoNetworkFrame *frame, guint node)
{
  const QuoTable *table = quo_replay_table (frame->replay, node, (guint) frame->self->log.field);
  guint n_rows = table != NULL ? quo_table_n_rows (table) : 0;
  g_autofree char *name = log_name (frame, node, n_rows);
  QuoBox box = quo_network_log_box (frame, node);
  QuoPen muted = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };
  double head = quo_glyph_width (frame->scene, QUO_FONT_SMALL, name) + 10;
  Cells cells = { .n = 0 };

  if (n_rows > 0)
    choose_cells (frame, node, box.width - head, &cells);
  qsort (cells.cells, cells.n, sizeof (Cell), compare_cells);

  double width = head + measure_cells (frame, &cells);
  double x = box.x + (box.width - width) / 2, y = box.y + box.height / 2;

  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           x, box.y, width, box.height, 6);
  quo_glyph_text (frame->scene, &muted, x + 5, y, name);
  x += head;
  for (guint i = 0; i < cells.n; i++)
    {
      if (follows_gap (&cells, &cells.cells[i]))
        {
          quo_glyph_text (frame->scene, &muted, x - 1, y, "…");
          x += GAP_WIDTH;
        }
      draw_cell (frame, &cells.cells[i], x, y);
      x += cell_width (frame, &cells.cells[i]) + PAD;
    }
  drop_cells (&cells, 0);
}
