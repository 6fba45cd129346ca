/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What each replica has in each row, and in which of them replicas differ. */

#include "diagram/logs/logs-private.h"

#include "sim/describe.h"
#include "sim/display-names.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* At most this many different values of one row are counted. */
#define VARIANTS_MAX 8
/* A lower cell has no text, px. */
#define TEXT_ROW     13.0
#define PADDING      7.0
/* A tooltip lists at most this many entries of one event. */
#define TOLD_MAX     6

typedef struct
{
  const gint64 *columns;
  guint         n;
  gboolean      is_committed;
} Variant;

typedef struct
{
  guint         node;
  guint         row;
  gint64        key;
  const gint64 *columns;
  guint32       event;
  gboolean      is_committed;
  gboolean      differs;
  gboolean      is_contested; /* another one is committed as well */
  double        x, y, width, height;
} Cell;

static const QuoFieldSpec *
field_of (const QuoLogs *self)
{
  return &self->palette.declaration->fields[self->schema.field];
}

static gboolean
is_same (const QuoLogs *self,
         const gint64  *one,
         const gint64  *other)
{
  const QuoLogsSchema *schema = &self->schema;

  if (self->is_log)
    return memcmp (one, other, schema->n_columns * sizeof (gint64)) == 0;
  for (guint i = 0; i < schema->n_order; i++)
    if (one[schema->order[i]] != other[schema->order[i]])
      return FALSE;
  return one[schema->value] == other[schema->value];
}

static gboolean
is_committed (const QuoLogsFrame *frame,
              guint               node,
              gint64              key)
{
  const QuoLogs *self = frame->self;

  return self->schema.commit < 0
         || key <= quo_replay_scalar (frame->replay, node, (guint) self->schema.commit);
}

static void
count_variant (const QuoLogs *self,
               Variant       *variants,
               guint         *n_variants,
               const gint64  *columns,
               gboolean       committed)
{
  guint i = 0;

  while (i < *n_variants && !is_same (self, variants[i].columns, columns))
    i++;
  if (i == VARIANTS_MAX)
    return;
  if (i == *n_variants)
    variants[(*n_variants)++] = (Variant) { .columns = columns };
  variants[i].n++;
  variants[i].is_committed |= committed;
}

/* The usual value is the committed one, or else the most frequent. A tie has none. */
static QuoLogsRow
judge (const QuoLogs *self,
       const Variant *variants,
       guint          n_variants)
{
  const Variant *most = NULL;
  guint n_committed = 0;
  gboolean is_even = FALSE;

  for (guint i = 0; i < n_variants; i++)
    {
      n_committed += self->is_log && variants[i].is_committed;
      if (most == NULL || variants[i].n > most->n)
        {
          most = &variants[i];
          is_even = FALSE;
        }
      else if (variants[i].n == most->n)
        is_even = TRUE;
    }
  for (guint i = 0; n_committed == 1 && i < n_variants; i++)
    if (variants[i].is_committed)
      {
        most = &variants[i];
        is_even = FALSE;
      }
  return (QuoLogsRow) {
    .usual = most != NULL && !is_even && n_committed < 2 ? most->columns : NULL,
    .is_equal = n_variants < 2,
    .is_conflict = n_committed > 1,
  };
}

/* Finds out in which of the rows in sight the replicas differ, those of them that are out of
 * sight too. A replica that lacks something does not differ: it is behind. */
void
quo_logs_compare (QuoLogsFrame *frame)
{
  QuoLogs *self = frame->self;

  for (guint row = frame->first_row; row < frame->last_row; row++)
    {
      gint64 key = quo_log_writes_key (self->writes, row);
      Variant variants[VARIANTS_MAX];
      guint n_variants = 0;

      for (guint node = 0; node < self->n_nodes; node++)
        {
          const QuoTable *table = quo_replay_table (frame->replay, node,
                                                    (guint) self->schema.field);
          const gint64 *columns = table != NULL ? quo_table_get (table, key) : NULL;
          if (columns != NULL)
            count_variant (self, variants, &n_variants, columns,
                           is_committed (frame, node, key));
        }
      frame->rows[row - frame->first_row] = judge (self, variants, n_variants);
    }
}

static void
add_value (const QuoLogs *self,
           const Cell    *cell,
           GString       *out)
{
  const QuoLogsSchema *schema = &self->schema;
  const QuoFieldSpec *field = field_of (self);
  gsize length;

  if (schema->key >= 0 && cell->columns[schema->key] != 0)
    {
      quo_describe_value (self->trace, &field->columns[schema->key], cell->columns[schema->key],
                          out);
      g_string_append (out, " = ");
    }
  length = out->len;
  quo_describe_label (self->trace, &field->columns[schema->value], cell->columns[schema->value],
                      out);
  /* An entry without a command shows only its term, or a dash. */
  if (out->len == length && schema->epoch < 0)
    g_string_append (out, "–");
}

/* The term of an entry, or the version of a value. */
static void
add_note (const QuoLogs *self,
          const Cell    *cell,
          GString       *out)
{
  const QuoLogsSchema *schema = &self->schema;
  const QuoFieldSpec *field = field_of (self);

  if (schema->epoch >= 0)
    {
      g_string_append_c (out, field->columns[schema->epoch].id[0]);
      quo_describe_value (self->trace, &field->columns[schema->epoch],
                          cell->columns[schema->epoch], out);
    }
  for (guint i = 0; i < schema->n_order; i++)
    {
      const QuoColumn *column = &field->columns[schema->order[i]];
      gint64 value = cell->columns[schema->order[i]];
      gsize length = out->len;

      if (column->type == QUO_TYPE_NODE ? value == QUO_NO_NODE
                                        : value == 0 && column->type != QUO_TYPE_INT)
        continue;
      if (length > 0)
        g_string_append (out, " · ");
      if (column->type == QUO_TYPE_INT)
        g_string_append_printf (out, "%s ", quo_display_name (column->id));
      quo_describe_value (self->trace, column, value, out);
    }
}

/* Describes a cell, as in "5: x = 1, term 4, committed". */
static void
describe_cell (const QuoLogsFrame *frame,
               const Cell         *cell,
               GString            *out)
{
  QuoLogs *self = frame->self;
  const QuoFieldSpec *field = field_of (self);

  quo_describe_value (self->trace, &field->key, cell->key, out);
  g_string_append (out, ": ");
  add_value (self, cell, out);
  for (int i = 0; i < (int) self->schema.n_columns; i++)
    {
      if (i == self->schema.value || i == self->schema.key
          || (cell->columns[i] == 0 && field->columns[i].type == QUO_TYPE_NAME))
        continue;
      g_string_append_printf (out, ", %s ", quo_display_name (field->columns[i].id));
      quo_describe_label (self->trace, &field->columns[i], cell->columns[i], out);
    }
  if (self->is_log)
    g_string_append_printf (out, ", %s", cell->is_committed ? _("committed")
                                                            : _("not committed"));
  if (cell->is_contested)
    g_string_append_printf (out, ", %s", _("a conflicting entry is committed at this index"));
  else if (cell->differs)
    g_string_append_printf (out, ", %s", _("differs from other replicas"));
}

/* Concurrent values stand in boxes of their own. Returns: whether there was room. */
static gboolean
draw_siblings (QuoLogsFrame *frame,
               const Cell   *cell,
               double        x,
               double        baseline,
               const char   *text,
               double        room)
{
  QuoMetrics *metrics = frame->self->metrics;
  g_auto(GStrv) parts = g_strsplit (text, "|", -1);
  guint n = g_strv_length (parts);
  double width = 0, height = quo_metrics_get_height (metrics, QUO_FONT_BODY, frame->size);

  for (guint i = 0; i < n; i++)
    width += quo_metrics_get_width (metrics, QUO_FONT_BODY, frame->size, g_strstrip (parts[i]))
             + 14;
  if (n < 2 || width - 4 > room)
    return FALSE;
  for (guint i = 0; i < n; i++)
    {
      width = quo_metrics_get_width (metrics, QUO_FONT_BODY, frame->size, parts[i]) + 10;
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_INFO, .paint = QUO_PAINT_SOFT,
                                        .width = 1), x, baseline - height * 0.78, width,
                               height, 4);
      quo_scene_add_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .size = frame->size),
                          x + 5, baseline, parts[i]);
      x += width + 4;
    }
  return TRUE;
}

static void
draw_texts (QuoLogsFrame *frame,
            const Cell   *cell)
{
  QuoLogs *self = frame->self;
  g_autoptr(GString) text = g_string_new (cell->differs ? "◆ " : NULL);
  g_autoptr(GString) note = g_string_new (NULL);
  double x = cell->x + PADDING, room = cell->width - 2 * PADDING;
  gboolean has_lines = !self->is_log && cell->height >= 2 * TEXT_ROW + 4;
  float small = frame->size > 0 ? (float) (frame->size * 0.85) : 0;

  add_value (self, cell, text);
  add_note (self, cell, note);
  double baseline = cell->y + cell->height / 2 + (has_lines && note->len > 0 ? -2 : 4.5);
  if (note->len > 0 && (self->is_log || has_lines))
    {
      g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_SMALL, small,
                                                 note->str, room);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .size = small,
                                   .align = has_lines ? QUO_ALIGN_START : QUO_ALIGN_END),
                          has_lines ? x : cell->x + cell->width - PADDING,
                          has_lines ? baseline + 16 : baseline, fitted);
      if (!has_lines)
        room -= quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, small, fitted) + 6;
    }
  if (!self->is_log && strchr (text->str, '|') != NULL
      && draw_siblings (frame, cell, x, baseline, text->str, room))
    return;
  if (room < 10)
    return;
  g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_BODY, frame->size,
                                             text->str, room);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .size = (float) frame->size), x,
                      baseline, fitted);
}

static void
draw_cell (QuoLogsFrame *frame,
           const Cell   *cell,
           const char   *title)
{
  QuoLogs *self = frame->self;
  guint tint = self->schema.epoch >= 0
                 ? quo_palette_epoch_tint (cell->columns[self->schema.epoch]) : 0;
  /* A cell is state, which a filter of events must not hide. */
  guint64 id = cell->event != QUO_NO_EVENT && !quo_view_is_filtered (frame->view)
                 ? quo_thing_id (QUO_THING_EVENT, cell->event)
                 : quo_thing_id (QUO_THING_PARTICIPANT, cell->node);

  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE, id, title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_NODE, .tint = tint, .width = 1,
                                    .paint = cell->is_committed ? QUO_PAINT_SOFT
                                                                : QUO_PAINT_AUTO),
                           cell->x, cell->y, cell->width, cell->height,
                           cell->height > TEXT_ROW ? 4 : 0);
  if (cell->differs)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_STROKE,
                                      .width = 2),
                             cell->x + 1, cell->y + 1, cell->width - 2,
                             MAX (cell->height - 2, 1), cell->height > TEXT_ROW ? 3 : 0);
  if (cell->height >= TEXT_ROW)
    draw_texts (frame, cell);
  quo_scene_end_group (frame->scene);
}

/* A snapshot stands for the entries before the first one that is left: one box for all
 * of them that are in sight. */
static void
draw_compacted (QuoLogsFrame *frame,
                const Cell   *first,
                const Cell   *last)
{
  double height = last->y + last->height - first->y;
  float small = (float) (frame->size * 0.85);

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_SOFT,
                                    .id = quo_thing_id (QUO_THING_PARTICIPANT, first->node),
                                    .title = _("In the snapshot")),
                           first->x, first->y, first->width, height, 4);
  if (height < TEXT_ROW)
    return;
  g_autofree char *text = quo_metrics_fit (frame->self->metrics, QUO_FONT_SMALL, small,
                                           _("In the snapshot"), first->width - 2 * PADDING);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .size = small, .align = QUO_ALIGN_MIDDLE),
                      first->x + first->width / 2, first->y + height / 2 + 4, text);
}

static gboolean
find_cell (QuoLogsFrame   *frame,
           const QuoTable *table,
           guint           node,
           guint           row,
           Cell           *cell)
{
  QuoLogs *self = frame->self;
  const QuoLogsRow *judged = &frame->rows[row - frame->first_row];
  gint64 key = quo_log_writes_key (self->writes, row);
  double gap = frame->row > TEXT_ROW ? 3 : frame->row > 6 ? 1 : 0;

  *cell = (Cell) {
    .node = node, .row = row, .key = key,
    .columns = table != NULL ? quo_table_get (table, key) : NULL,
    .event = QUO_NO_EVENT,
    .is_committed = is_committed (frame, node, key),
    .x = frame->gutter + node * frame->column - frame->view->x + 3,
    .y = frame->head + row * frame->row - frame->view->y + gap / 2,
    .width = frame->column - 6,
    .height = frame->row - gap,
  };
  if (cell->columns == NULL)
    return FALSE;
  cell->event = quo_log_writes_event (self->writes, node, row,
                                      quo_replay_position (frame->replay));
  cell->differs = !judged->is_equal
                  && (judged->usual == NULL || !is_same (self, judged->usual, cell->columns));
  cell->is_contested = cell->differs && judged->is_conflict && cell->is_committed;
  return TRUE;
}

/* Cells written by one event share an id, so the first one's title describes them all. */
static char *
describe_cells (const QuoLogsFrame *frame,
                const Cell         *cells,
                guint               n)
{
  char buffer[32];
  g_autoptr(GString) title = g_string_new (NULL);

  g_string_append (title, quo_trace_label (frame->self->trace, cells->node, buffer));
  for (guint i = 0; i < n && cells[i].event == cells->event; i++)
    {
      if (i == TOLD_MAX)
        {
          g_string_append (title, " …");
          break;
        }
      g_string_append (title, i == 0 ? " · " : "; ");
      describe_cell (frame, &cells[i], title);
    }
  return g_string_free (g_steal_pointer (&title), FALSE);
}

/* Draws what @node has in the rows in sight. */
void
quo_logs_draw_cells (QuoLogsFrame *frame,
                     guint         node)
{
  QuoLogs *self = frame->self;
  const QuoTable *table = quo_replay_table (frame->replay, node, (guint) self->schema.field);
  g_autofree Cell *cells = g_new (Cell, frame->last_row - frame->first_row + 1);
  gint64 first = G_MININT64;
  Cell compacted[2];
  guint n = 0, n_compacted = 0;

  if (self->is_log && table != NULL && quo_table_n_rows (table) > 0)
    quo_table_nth (table, 0, &first);
  for (guint row = frame->first_row; row < frame->last_row; row++)
    {
      if (find_cell (frame, table, node, row, &cells[n]))
        n++;
      else if (self->is_log && (cells[n].key < first || cells[n].is_committed))
        compacted[n_compacted++ > 0] = cells[n];
    }
  if (n_compacted > 0)
    draw_compacted (frame, &compacted[0], &compacted[n_compacted > 1]);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *title = describe_cells (frame, &cells[i], n - i);
      draw_cell (frame, &cells[i], title);
    }
}
