/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sizes the table. A pane scrolls. A picture takes the largest cells with which everything fits,
 * and wraps long logs or many nodes into tiles if it has to. */

#include "diagram/views/logs/logs-private.h"

#include <math.h>

#define MARGIN            10.0
#define TILE_GAP          16.0
#define HEAD_HEIGHT       20.0
#define CELL              42.0
#define CELL_MAX          68.0
#define CELL_MIN          17.0
#define CELL_SINGLE       26.0 /* wrapping is better than a smaller cell */
#define CELL_PANE_MIN     22.0
#define CELL_PANEL        24.0
#define TEXT_MAX          150.0 /* a longer command is shortened, unless all fit */
#define TEXT_PICTURE_MAX  330.0
#define TEXT_MIN          52.0
#define NATURAL_WIDTH     1200.0
#define NATURAL_HEIGHT    675.0
#define PANE_LEGEND_LINES 2
#define NOTES_LESSON      150.0
#define TERM_WIDTH        46.0

/* What a picture has to fit. */
typedef struct
{
  const QuoLogs *self;
  QuoLogsLayout base; /* the members that do not depend on the size of a cell */
  double notes[2];    /* side by side, and stacked */
  double width;       /* for the tiles */
  double height;
  double text_max;
  gboolean is_panel;
  guint own_end; /* of the longest row in this panel */
} Room;

/* Returns the first place worth drawing. Two stand for a snapshot. */
static guint
row_start (const QuoLogs *self, guint node)
{
  const QuoTable *table = quo_logs_table (self, node);
  gint64 first = quo_logs_row_end (self, node);

  if (!self->is_log)
    return 0;
  if (table != NULL && quo_table_n_rows (table) > 0)
    {
      quo_table_nth (table, 0, &first);
      first -= quo_log_writes_key (self->writes, 0);
    }
  else if (first == 0)
    return G_MAXUINT;
  return (guint) MAX (first - 2, 0);
}

/* All panels have the same places and the same room for notes, so that their cells are equal. */
static void
survey (Room *room, const QuoView *view)
{
  const QuoLogs *self = room->self;
  QuoView shown = *view;
  guint first = G_MAXUINT, end = 0;

  for (shown.viewport.panel = 0; shown.viewport.panel < MAX (view->viewport.n_panels, 1);
       shown.viewport.panel++)
    {
      quo_replay_seek_time (self->replay, room->is_panel
                                            ? view->viewport.panels[shown.viewport.panel]
                                          : view->content.is_whole ? quo_run_end (self->run)
                                                                   : view->interaction.time);
      for (guint node = 0; node < self->n_nodes; node++)
        {
          first = MIN (first, row_start (self, node));
          end = MAX (end, quo_logs_row_end (self, node));
          if (shown.viewport.panel == view->viewport.panel)
            room->own_end = MAX (room->own_end, quo_logs_row_end (self, node));
        }
      for (guint i = 0; i < G_N_ELEMENTS (room->notes); i++)
        room->notes[i] = MAX (room->notes[i], quo_logs_notes_width (self, &shown, i == 1));
    }
  /* A lesson keeps room for its later entries and for any note, so that nothing moves. */
  if (view->content.staging != NULL)
    {
      quo_replay_seek_time (self->replay,
                            MAX (view->content.staging->lesson_to, view->interaction.time));
      for (guint node = 0; node < self->n_nodes; node++)
        end = MAX (end, quo_logs_row_end (self, node));
      first = 0;
      room->notes[0] = room->notes[1] = NOTES_LESSON;
    }
  room->base.first_place = MIN (first, end);
  room->base.n_places = end - room->base.first_place;
}

static void
size_cells (const QuoLogs *self, QuoLogsLayout *layout, double cell, double text_width)
{
  layout->cell = cell;
  layout->scale = CLAMP (cell / CELL, 1, 1.5);
  layout->row = cell >= CELL_SINGLE ? round (1.22 * cell) : cell + 2;
  layout->has_texts = text_width > 0;
  layout->column = MAX (cell + 3, ceil ((text_width + (self->is_log ? 13 : 24)) * layout->scale));
  layout->column += layout->term_width;
  if (!layout->has_texts)
    layout->column = cell + 3;
}

static guint
count_tiles (guint n, guint per_tile)
{
  return (MAX (n, 1) + per_tile - 1) / per_tile;
}

static void
measure_tiles (QuoLogsLayout *layout)
{
  layout->tile_width = layout->gutter + layout->tile_places * layout->column + layout->notes;
  layout->tile_height = layout->head + layout->tile_nodes * layout->row;
  layout->width
    = count_tiles (layout->n_nodes, layout->tile_nodes) * (layout->tile_width + TILE_GAP)
      - TILE_GAP;
  layout->height
    = count_tiles (layout->n_places, layout->tile_places) * (layout->tile_height + TILE_GAP)
      - TILE_GAP;
}

static guint
count_fitting (double room, double pitch)
{
  return (guint) CLAMP (floor (room / pitch + 1e-6), 1, G_MAXINT);
}

/* Many nodes continue to the right, and many places below. Returns whether everything fits. */
static gboolean
try_cells (const Room *room, double cell, gboolean has_texts, gboolean wraps, QuoLogsLayout *layout)
{
  *layout = room->base;
  size_cells (room->self, layout, cell,
              has_texts ? CLAMP (room->self->text_width, 1, room->text_max) : 0);
  layout->notes = room->notes[layout->cell >= CELL_SINGLE];
  layout->tile_nodes = layout->n_nodes;
  layout->tile_places = MAX (layout->n_places, 1);
  if (wraps)
    {
      guint across
        = count_tiles (layout->n_nodes, count_fitting (room->height - layout->head, layout->row));
      double width = (room->width + TILE_GAP) / across - TILE_GAP - layout->gutter - layout->notes;

      layout->tile_nodes = count_tiles (layout->n_nodes, across);
      layout->tile_places = MIN (count_fitting (width, layout->column), layout->tile_places);
    }
  measure_tiles (layout);
  return layout->width <= room->width + 0.5 && layout->height <= room->height + 0.5;
}

static gboolean
try_sizes (const Room *room, double least, gboolean has_texts, QuoLogsLayout *layout)
{
  for (guint cell = (guint) CELL_MAX; cell >= MAX (least, CELL_SINGLE); cell--)
    if (try_cells (room, cell, has_texts, FALSE, layout))
      return TRUE;
  for (guint cell = (guint) CELL; cell >= least; cell--)
    if (try_cells (room, cell, has_texts, !room->is_panel, layout))
      return TRUE;
  return FALSE;
}

/* A lesson compares logs row by row, and its captions name the commands. So if the rows are too low
 * for two lines, each command stands beside its term. */
static gboolean
try_low_cells (const Room *room, QuoLogsLayout *layout)
{
  Room low = *room;

  if (try_cells (room, QUO_LOGS_TWO_LINES, TRUE, FALSE, layout))
    return FALSE;
  low.base.term_width = TERM_WIDTH;
  for (guint cell = (guint) QUO_LOGS_TWO_LINES; cell >= CELL_PANE_MIN; cell--)
    if (try_cells (&low, cell, TRUE, FALSE, layout))
      return TRUE;
  return FALSE;
}

/* Keeps the first nodes, and the last entries of a log or the first keys of a store. */
static void
cut_off (const Room *room, QuoLogsLayout *layout)
{
  try_cells (room, CELL_MIN, room->self->schema.epoch < 0, FALSE, layout);
  layout->tile_nodes
    = MIN (count_fitting (room->height - layout->head, layout->row), layout->n_nodes);

  double frame = layout->gutter + layout->notes + TILE_GAP;
  guint across = MIN (count_tiles (layout->n_nodes, layout->tile_nodes),
                      count_fitting (room->width + TILE_GAP, frame + layout->column));
  guint down = count_fitting (room->height + TILE_GAP,
                              layout->head + layout->tile_nodes * layout->row + TILE_GAP);

  if (room->is_panel)
    across = down = 1;
  layout->n_nodes = MIN (across * layout->tile_nodes, layout->n_nodes);
  layout->tile_places
    = MIN (count_fitting ((room->width + TILE_GAP) / across - frame, layout->column),
           layout->tile_places);

  guint n_cut = layout->n_places - MIN (down * layout->tile_places, layout->n_places);

  *(room->self->is_log ? &layout->n_earlier : &layout->n_later) = n_cut;
  /* A panel whose logs would be mostly out of sight shows its own last entries. */
  if (room->is_panel && room->self->is_log
      && room->own_end <= layout->first_place + n_cut + layout->tile_places / 2)
    layout->n_earlier
      = room->own_end - MIN (room->own_end, layout->first_place + layout->tile_places);
  layout->first_place += layout->n_earlier;
  layout->n_places -= n_cut;
  measure_tiles (layout);
}

/* Enlarges the sides that are not given until everything fits at its natural size. */
static void
fit_naturally (Room *room, const QuoView *view, QuoLogsLayout *layout)
{
  if (room->is_panel)
    {
      try_cells (room, CELL_PANEL, room->self->schema.epoch < 0, FALSE, layout);
      return;
    }
  room->width = view->viewport.width > 0 ? room->width : NATURAL_WIDTH;
  room->height = view->viewport.height > 0 ? room->height : NATURAL_HEIGHT;
  for (guint i = 0; i < 64 && !try_cells (room, CELL, TRUE, TRUE, layout); i++)
    {
      room->width *= view->viewport.width > 0 ? 1 : 1.25;
      room->height *= view->viewport.height > 0 ? 1 : 1.25;
    }
}

static double
legend_height (const QuoLogs *self, const QuoView *view, double width)
{
  g_auto (QuoSigns) signs = { .n = 0 };

  if (!quo_view_shows (view, QUO_FIGURE_LEGEND))
    return 0;
  quo_logs_collect_signs (self, view, &signs);

  guint n_lines = quo_signs_count_lines (&signs, self->metrics, width - 2 * MARGIN);

  return (view->content.is_picture ? n_lines : MIN (n_lines, PANE_LEGEND_LINES)) * QUO_SIGNS_LINE
         + 6;
}

static void
lay_out_picture (const QuoLogs *self, const QuoView *view, QuoLogsLayout *layout)
{
  Room room = { .self = self, .base = *layout, .is_panel = view->viewport.n_panels > 1 };
  double margin = room.is_panel ? 0 : 2 * MARGIN;
  gboolean has_epochs = self->schema.epoch >= 0;

  survey (&room, view);
  room.text_max = view->viewport.width > 0 || room.is_panel ? TEXT_PICTURE_MAX : NATURAL_WIDTH;
  room.width = view->viewport.width - margin;
  room.height = view->viewport.height - margin - layout->legend;
  if (view->viewport.width <= 0 || view->viewport.height <= 0)
    {
      fit_naturally (&room, view, layout);
      if (view->viewport.width <= 0 && !room.is_panel)
        {
          layout->width = MAX (layout->width, 620);
          layout->legend = legend_height (self, view, layout->width + margin);
        }
      layout->width += margin;
      layout->height += margin;
      return;
    }
  room.text_max = NATURAL_WIDTH;
  if (self->text_width > TEXT_PICTURE_MAX && try_sizes (&room, QUO_LOGS_TWO_LINES, TRUE, layout))
    return;
  room.text_max = TEXT_PICTURE_MAX;
  if (has_epochs && view->content.staging != NULL && try_low_cells (&room, layout))
    return;
  /* Panels compare terms, and need their width for that. */
  if (!(has_epochs && room.is_panel)
      && try_sizes (&room, has_epochs || self->has_versions ? QUO_LOGS_TWO_LINES : CELL_MIN, TRUE,
                    layout))
    return;
  if (!try_sizes (&room, CELL_MIN, !has_epochs, layout))
    cut_off (&room, layout);
}

/* Zooming in widens the columns, which makes room for the commands. */
static void
lay_out_pane (const QuoLogs *self, const QuoView *view, QuoLogsLayout *layout)
{
  double zoom = quo_view_zoom (view),
         width = view->viewport.width > 0 ? view->viewport.width : NATURAL_WIDTH;
  double height = view->viewport.height > 0 ? view->viewport.height : NATURAL_HEIGHT;
  double cell = floor ((height - layout->head - layout->legend - MARGIN) / self->n_nodes / 1.22);

  layout->n_places = quo_log_writes_n_places (self->writes);
  layout->tile_places = MAX (layout->n_places, 1);
  layout->tile_nodes = layout->n_nodes;
  layout->notes = quo_logs_notes_width (self, view, TRUE);
  if (quo_logs_is_editable (self, view))
    {
      layout->gutter += QUO_LOGS_EPOCH_WIDTH;
      layout->tile_places++;
      layout->warning = quo_logs_measure_warning (self, width);
    }

  double share = (width - layout->gutter - layout->notes) / layout->tile_places;

  /* Smaller cells are better than a log that has to be scrolled. */
  if (self->schema.epoch >= 0)
    cell = MIN (cell, floor (share) - 3);
  size_cells (self, layout, CLAMP (cell, CELL_PANE_MIN, CELL + 4),
              CLAMP (self->text_width, 1,
                     MAX (self->is_log ? TEXT_MAX : TEXT_PICTURE_MAX, 0.9 * share - 24)));

  double wide = layout->column;

  if (self->schema.epoch >= 0 && share < wide)
    layout->column = share >= TEXT_MIN ? floor (share) : layout->cell + 3;
  layout->column = MAX (layout->column * zoom, 3);
  layout->has_texts = self->schema.epoch < 0 || layout->column >= MIN (wide, TEXT_MIN);

  /* Cells grow in height until they have room for a second line. */
  double growth = MIN (zoom, MAX (QUO_LOGS_TWO_LINES / layout->cell, 1));

  layout->cell = MAX (round (layout->cell * growth), 5);
  layout->row = MAX (MAX (layout->row, CELL_PANE_MIN + 8) * growth, 6);
  layout->scale = zoom < 1 ? 1 : layout->scale;
  measure_tiles (layout);
  layout->height += MARGIN + layout->warning;
}

/* Moves the replay. If @view has no size, the result's is the natural one, without the legend. */
QuoLogsLayout
quo_logs_lay_out (QuoLogs *self, const QuoView *view)
{
  QuoLogsLayout layout = {
    .n_nodes = self->n_nodes,
    .gutter
    = view->viewport.n_panels > 1 ? 0 : self->name_width + (view->content.is_picture ? 12 : 24),
    .head = !self->is_log || quo_view_shows (view, QUO_FIGURE_AXIS) ? HEAD_HEIGHT : 0,
    .legend
    = legend_height (self, view, view->viewport.width > 0 ? view->viewport.width : NATURAL_WIDTH),
  };

  if (view->content.is_picture)
    lay_out_picture (self, view, &layout);
  else
    {
      layout.head += 6;
      lay_out_pane (self, view, &layout);
    }
  return layout;
}
