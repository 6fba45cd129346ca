/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The table beside the ring: a row for each node, with the last log entries that fit and the values
 * that it stores. */

#include "diagram/views/network/ring/ring-private.h"

#include "base/gettext.h"
#include "cards/key-name.h"
#include "cards/values.h"

#include <string.h>

#define COLUMNS_MAX 32
#define KEYS_MAX    3
#define COLUMN_MIN  54.0
#define COLUMNS_FEW 3    /* that commands are shortened for, if not even two fit whole */
#define EVEN_MAX    64.0 /* of a text; up to this width, all columns are equally wide */
#define PADDING     13.0 /* around a text, with the gap between cells */
#define TIGHTENING  4.0
#define CROWN_ROOM  20.0
#define ROW_GAP     5.0

/* A longer key or value is shortened, in a narrow and in a wide table. */
#define VALUE_NARROW 80.0
#define VALUE_WIDE   160.0

typedef struct
{
  double left;  /* of the names */
  double names; /* their width, with a crown */
  gboolean has_short_names;
  gboolean is_tight; /* a command and its term move closer, so that one more column fits */
  gboolean is_shortened;
  guint first, n; /* the places that are drawn */
  double widths[COLUMNS_MAX];
  double rest;  /* the width of a last column for the logs that go on, or 0 */
  double cells; /* the width that is kept for them */
  guint n_keys;
  const char *keys[KEYS_MAX];
  double value; /* the width of a key's column */
  QuoLogsLayout layout;
} LogColumns;

static double
row_middle (const QuoRing *self, guint node)
{
  return self->stage.table.y + QUO_RING_HEAD + (quo_ring_rank (self, node) + 0.5) * self->stage.row;
}

static double
text_width (const QuoRing *self, const char *text)
{
  return quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, text);
}

/* Long names lose the words that they share, and then take at most a third of the table. */
static void
measure_names (QuoRing *self, LogColumns *columns)
{
  double room = self->stage.table.width / (self->deck->view->content.is_picture ? 2.4 : 3.4);
  double widest = self->logs->name_width;

  columns->has_short_names = widest > room;
  if (columns->has_short_names)
    widest = 0;
  for (guint node = 0; node < self->n_nodes && columns->has_short_names; node++)
    widest = fmax (widest, text_width (self, quo_ring_short_name (self, node)));
  columns->names = fmin (widest, room) + CROWN_ROOM + 2;
}

/* Shows all keys if they are few and narrow, and else the one that was used last. */
static void
choose_keys (QuoRing *self, LogColumns *columns)
{
  const GArray *samples = quo_log_writes_samples (self->logs->writes);
  const GPtrArray *keys = self->deck->keys;
  double widest = 10;

  for (guint i = 0; i < MIN (keys->len, KEYS_MAX); i++)
    widest
      = fmax (widest, text_width (self, quo_cards_key_name (self->deck->cards, keys->pdata[i])));
  for (guint i = self->n_sampled; i < samples->len; i++)
    {
      const QuoLogSample *sample = &g_array_index (samples, QuoLogSample, i);
      QuoItems values;

      quo_cards_row_values (self->logs->cards, self->logs->schema.field, sample->key,
                            sample->columns, &values);
      if (values.n > 0)
        self->value_width = fmax (self->value_width, text_width (self, values.at[0].value));
    }
  self->n_sampled = samples->len;
  widest = fmax (widest, self->value_width);

  double most = self->deck->view->content.is_picture
                  ? VALUE_WIDE
                  : CLAMP (self->stage.table.width / 4, VALUE_NARROW, VALUE_WIDE);

  columns->value = fmin (widest, most) + PADDING + 7;

  double room = self->stage.table.width - columns->names - 3 * COLUMN_MIN;
  double beside_two = room + 3 * COLUMN_MIN - 2 * (self->logs->text_width + PADDING);
  gboolean shortens_commands = beside_two >= 0 && columns->value > beside_two;

  if (keys->len > KEYS_MAX || keys->len * columns->value > fmin (room, beside_two))
    keys = self->deck->shown_keys;
  columns->n_keys = keys == self->deck->keys ? keys->len : MIN (keys->len, 1);
  if (shortens_commands
      || columns->value > room + 3 * COLUMN_MIN - 2.2 * fmin (self->logs->text_width + PADDING, 90))
    columns->n_keys = 0;
  for (guint i = 0; i < columns->n_keys; i++)
    columns->keys[i] = keys->pdata[i];
}

static double
to_column (const LogColumns *columns, double text)
{
  if (columns->layout.term_width > 0)
    return text + PADDING - 1 - (columns->is_tight ? TIGHTENING : 0) + columns->layout.term_width;
  return fmax (text + PADDING, COLUMN_MIN);
}

/* A column is as wide as its entries, unless all entries of the run are short. */
static double
measure_column (QuoRing *self, const LogColumns *columns, guint place)
{
  QuoLogs *logs = self->logs;
  gint64 key = quo_log_writes_key (logs->writes, place);
  double widest = logs->text_width <= EVEN_MAX ? logs->text_width : 0;

  for (guint node = 0; node < self->n_nodes; node++)
    {
      const QuoTable *table = quo_logs_table (logs, node);
      const gint64 *entry = table != NULL ? quo_table_get (table, key) : NULL;
      g_autofree char *text = entry != NULL ? quo_logs_value_text (logs, entry) : NULL;

      if (text != NULL)
        widest = fmax (widest, text_width (self, text));
    }

  double most = fmax (floor (columns->cells / COLUMNS_FEW), to_column (columns, EVEN_MAX));

  return fmin (to_column (columns, widest),
               fmin (columns->is_shortened ? most : INFINITY, columns->cells));
}

/* Takes as many of the columns before @end as fit in @room, and returns their width. */
static double
fill_backwards (QuoRing *self, LogColumns *columns, guint end, double room)
{
  double used = 0;

  columns->n = 0;
  for (columns->first = end; columns->first > 0 && columns->n < COLUMNS_MAX; columns->first--)
    {
      double width = fmin (measure_column (self, columns, columns->first - 1), room);

      if (used + width > room + 0.5)
        break;
      used += width;
      memmove (columns->widths + 1, columns->widths, columns->n++ * sizeof (double));
      columns->widths[0] = width;
    }
  return used;
}

/* Returns the place after the last entry of the current leader, or 0. */
static guint
find_leader_end (QuoRing *self)
{
  for (guint node = 0; node < self->n_nodes; node++)
    {
      QuoNodeState state = quo_network_state (self->deck->frame, node);

      if (state.is_leading && !state.is_stale && state.life != QUO_LIFE_DOWN)
        return quo_logs_row_end (self->logs, node);
    }
  return 0;
}

/* The room for the cells does not depend on the time, so nothing moves while the logs grow. */
static void
choose_places (QuoRing *self, LogColumns *columns)
{
  QuoLogs *logs = self->logs;
  double room = self->stage.table.width - columns->names - columns->n_keys * columns->value;

  double wide = to_column (columns, logs->text_width), n_wide = floor (room / wide);

  columns->is_tight = n_wide < COLUMNS_FEW && floor (room / (wide - TIGHTENING)) > n_wide;

  double usual = to_column (columns, logs->text_width);
  guint end = 0, leader_end = find_leader_end (self);

  for (guint node = 0; node < self->n_nodes; node++)
    end = MAX (end, quo_logs_row_end (logs, node));

  double n_ever
    = MAX (quo_network_is_still (self->deck->view) ? end : quo_log_writes_n_places (logs->writes),
           3);

  if (logs->text_width <= EVEN_MAX)
    n_ever = fmin (n_ever, fmax (floor (room / usual), 1));
  columns->cells = fmin (room, n_ever * usual);
  columns->left = round (self->stage.table.x + (room - columns->cells) / 2);

  double used = fill_backwards (self, columns, end, columns->cells);

  columns->is_shortened = columns->n < MIN (end, 2) && !quo_network_is_still (self->deck->view);
  if (columns->is_shortened)
    used = fill_backwards (self, columns, end, columns->cells);

  /* The doomed entries of a stale log must not push the leader's log out of the table. */
  if (leader_end > 0 && leader_end <= columns->first && columns->cells >= 2 * COLUMN_MIN)
    {
      columns->rest = COLUMN_MIN;
      fill_backwards (self, columns, leader_end + columns->n / 4, columns->cells - columns->rest);
      return;
    }

  double blank = logs->text_width <= EVEN_MAX ? usual : to_column (columns, 0);
  guint n_blank = columns->first == 0 ? (guint) ((columns->cells + 0.5 - used) / blank) : 0;

  for (; n_blank > 0 && columns->n < COLUMNS_MAX; n_blank--)
    columns->widths[columns->n++] = blank;
}

static void
write_head (QuoRing *self, QuoAlign align, double x, const char *text, double room)
{
  quo_glyph_fit (self->scene,
                 QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .align = align), x,
                 self->stage.table.y + QUO_RING_HEAD / 2, text, room);
}

static const char *
index_text (QuoRing *self, guint place)
{
  QuoLogWrites *writes = self->logs->writes;
  gint64 index
    = quo_log_writes_n_places (writes) > 0 ? quo_log_writes_key (writes, place) : place + 1;

  return quo_deck_printf (self->deck, "%" G_GINT64_FORMAT, index);
}

/* A row that has ended has blank slots, unless it ends before the first column. */
static void
draw_slots (QuoRing *self, const QuoLogsFrame *frame, guint node, guint first_shown)
{
  const QuoLogsLayout *layout = frame->layout;
  guint end = quo_logs_row_end (self->logs, node);

  for (guint place = MAX (end, frame->first_place); place < frame->last_place; place++)
    if (end > first_shown || first_shown == 0)
      quo_scene_add_rectangle (self->scene,
                               QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_FILL,
                                        .opacity = 0.55F),
                               frame->x + place * layout->column + 1.5,
                               row_middle (self, node) - layout->cell / 2, layout->column - 3,
                               layout->cell, 4);
}

/* Draws @n equally wide columns from the @nth on, which begins at @x. */
static void
draw_columns (QuoRing *self, const LogColumns *columns, guint nth, guint n, double x)
{
  QuoLogsLayout layout = columns->layout;
  QuoLogsPlace places[COLUMNS_MAX];
  QuoLogsFrame frame = { .self = self->logs,
                         .view = self->deck->view,
                         .scene = self->scene,
                         .layout = &layout,
                         .first_place = columns->first + nth,
                         .last_place = columns->first + nth + n,
                         .is_beside_ring = TRUE,
                         .places = places };

  layout.column = columns->widths[nth];
  frame.x = x - frame.first_place * layout.column;
  if (quo_log_writes_n_places (self->logs->writes) > 0)
    quo_logs_compare (&frame);
  for (guint i = 0; i < n; i++)
    write_head (self, QUO_ALIGN_MIDDLE, x + (i + 0.5) * layout.column,
                index_text (self, frame.first_place + i), layout.column);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      frame.y = row_middle (self, node) - (node + 0.5) * layout.row;
      draw_slots (self, &frame, node, columns->first);
      if (quo_logs_row_end (self->logs, node) > 0)
        quo_logs_draw_cells (&frame, node);
    }
}

static void
draw_name (QuoRing *self, const LogColumns *columns, guint node)
{
  QuoNodeState state = quo_network_state (self->deck->frame, node);
  gboolean is_tight = columns->has_short_names;
  QuoPen pen = { .style = state.life == QUO_LIFE_DOWN ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                 .font = is_tight ? QUO_FONT_SMALL_STRONG : QUO_FONT_STRONG };
  double room = columns->names - CROWN_ROOM, y = row_middle (self, node);
  const char *brief = quo_ring_short_name (self, node);
  g_autofree char *name
    = is_tight && text_width (self, brief) <= room
        ? g_strdup (brief)
        : quo_room_fit_name (self->scene, &pen, self->network->trace, node, room);
  QuoPoint sign = quo_glyph_point (columns->left + room + CROWN_ROOM / 2 - 1, y);

  quo_glyph_text (self->scene, &pen, columns->left, y, name);
  if (state.life != QUO_LIFE_UP)
    quo_mark_symbol (&(QuoNotation){ self->scene, self->network->metrics, .size = 8.5 },
                     state.life == QUO_LIFE_DOWN ? QUO_SYMBOL_CRASH : QUO_SYMBOL_PAUSE,
                     (QuoInk){ 0 }, sign);
  else if (state.is_leading)
    quo_glyph_crown (self->scene, QUO_STYLE_SOLID, state.tint, sign, 12);
}

/* A row without a cell says where its log ends. */
static void
explain_blank_row (QuoRing *self, const LogColumns *columns, guint node)
{
  guint end = quo_logs_row_end (self->logs, node);

  if (end > columns->first || columns->first == 0)
    return;

  /* Translators: a log has no entries after this index. */
  const char *text = end > 0
                       ? quo_deck_printf (self->deck, _ ("ends at %s"), index_text (self, end - 1))
                       : C_ ("log", "empty");

  quo_glyph_fit (self->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                 columns->left + columns->names + 4, row_middle (self, node), text,
                 columns->cells - 4);
}

static void
draw_rest (QuoRing *self, const LogColumns *columns, double middle)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE };

  write_head (self, QUO_ALIGN_MIDDLE, middle, "…", columns->rest);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint end = quo_logs_row_end (self->logs, node);

      if (end > columns->first + columns->n)
        quo_glyph_fit (self->scene, &pen, middle, row_middle (self, node),
                       /* Translators: a log goes on to this index. */
                       quo_deck_printf (self->deck, C_ ("log", "to %s"),
                                        index_text (self, end - 1)),
                       columns->rest);
    }
}

static void
draw_values (QuoRing *self, const LogColumns *columns, const char *key, double middle)
{
  const char *name = quo_cards_key_name (self->deck->cards, key);
  char buffer[32];

  write_head (self, QUO_ALIGN_MIDDLE, middle, name, columns->value - 4);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      QuoChip chip
        = { QUO_CHIP_MUTED, "–", .size = QUO_RING_TEXT, .width_max = columns->value - 6 };
      QuoDatum datum;

      quo_cards_read_key (self->deck->cards, node, key, &datum);
      if (datum.values.n > 0)
        {
          chip.kind
            = self->stage.row > quo_chip_height (chip.size) + 1 ? QUO_CHIP_VALUE : QUO_CHIP_PERSON;
          chip.text = datum.values.at[0].text;
          chip.tint = quo_writers_item_tint (self->network->writers, &datum.values.at[0]);
          chip.title = quo_deck_printf (self->deck, "%s · %s = %s",
                                        quo_trace_label (self->network->trace, node, buffer), name,
                                        chip.text);
        }
      quo_chip_draw (&chip, self->scene,
                     middle - quo_chip_width (&chip, self->network->metrics) / 2,
                     row_middle (self, node));
    }
}

/* Draws the lines of a partition if each side has consecutive rows. */
static void
draw_partition (QuoRing *self, double left, double right)
{
  guint sides[QUO_DECK_NODES] = { 0 };

  for (guint node = 0; node < self->n_nodes; node++)
    sides[quo_ring_rank (self, node)] = quo_replay_group (self->network->replay, node);
  for (guint row = 1; row < self->n_nodes; row++)
    for (guint earlier = 0; earlier < row && sides[row] != sides[row - 1]; earlier++)
      if (sides[earlier] == sides[row])
        return;
  for (guint row = 1; row < self->n_nodes; row++)
    {
      double y = self->stage.table.y + QUO_RING_HEAD + row * self->stage.row;

      if (sides[row] != sides[row - 1])
        quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_LINK_CUT, .width = 1.6F), left,
                            y, right, y);
    }
}

/* Returns the width in which a still picture has the whole texts of the last few entries. */
double
quo_ring_table_width (const QuoRing *self)
{
  const QuoLogs *logs = self->logs;
  double column = fmax (logs->text_width + PADDING, COLUMN_MIN);
  double n = fmin (quo_log_writes_n_places (logs->writes), CLAMP (floor (400 / column), 3, 7));
  double n_keys = MIN (g_strv_length ((char **) quo_cards_keys (logs->cards)), 2);

  return logs->name_width + CROWN_ROOM + (n + n_keys) * column;
}

void
quo_ring_draw_table (QuoRing *self)
{
  double row = self->stage.row, gap = row > 44 ? 2 * ROW_GAP : fmin (ROW_GAP, row - 15);
  LogColumns columns
    = { .layout = { .row = row, .cell = row - gap, .scale = 1, .has_texts = TRUE } };

  quo_replay_seek (self->logs->replay, self->deck->now);
  if (columns.layout.cell < QUO_LOGS_TWO_LINES && self->logs->schema.epoch >= 0)
    {
      g_autoptr (GString) term = g_string_new (NULL);

      quo_palette_epoch_text (&self->logs->palette, self->logs->trace, 9, term);
      columns.layout.term_width = quo_glyph_width (self->scene, QUO_FONT_SMALL, term->str) + 1;
    }
  measure_names (self, &columns);
  choose_keys (self, &columns);
  choose_places (self, &columns);

  double x = columns.left + columns.names, values = x + columns.cells;

  write_head (self, QUO_ALIGN_START, columns.left, C_ ("card", "log"), columns.names);
  for (guint nth = 0, n = 1; nth < columns.n; nth += n)
    {
      for (n = 1; nth + n < columns.n && columns.widths[nth + n] == columns.widths[nth];)
        n++;
      draw_columns (self, &columns, nth, n, x);
      x += n * columns.widths[nth];
    }
  if (columns.rest > 0)
    draw_rest (self, &columns, x + columns.rest / 2);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      draw_name (self, &columns, node);
      explain_blank_row (self, &columns, node);
    }
  for (guint i = 0; i < columns.n_keys; i++)
    draw_values (self, &columns, columns.keys[i], values + (i + 0.5) * columns.value + 2);
  draw_partition (self, columns.left, values + columns.n_keys * columns.value);
}
