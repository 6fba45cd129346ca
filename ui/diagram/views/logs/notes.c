/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What stands after a node's cells: whether it leads or is down, what it has overwritten, and
 * which nodes form a majority. Also the legend. */

#include "diagram/views/logs/logs-private.h"

#include "base/gettext.h"
#include "contract/meaning.h"
#include "trace/consensus.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

#define INDENT     7.0
#define SIGN       17.0
#define LINE       14.0
#define BRACKET    14.0
#define EPOCHS_MAX 3 /* that a note lists */
#define PANE_WIDTH 92.0

/* The leader's latest entry that a majority stores. */
typedef struct
{
  guint first_node;
  guint end_node;
  guint end_place;
  gint64 epoch;
  gint64 key;
  const gint64 *entry;
  QuoVoters voters;
} Majority;

/* Returns "3" or "3–5", or NULL if there may be a gap. */
static char *
index_range (const QuoOverwrite *all, guint n)
{
  gint64 low = all[0].key, high = low;

  for (guint i = 1; i < n; i++)
    {
      if (all[i].key < low - 1 || all[i].key > high + 1)
        return NULL;
      low = MIN (low, all[i].key);
      high = MAX (high, all[i].key);
    }
  return low == high ? g_strdup_printf ("%" G_GINT64_FORMAT, low)
                     : g_strdup_printf ("%" G_GINT64_FORMAT "–%" G_GINT64_FORMAT, low, high);
}

/* Returns "#3 was term 2", or "was term 2" right after that entry, or NULL. */
static char *
overwrite_text (const QuoLogs *self, const QuoView *view, guint node, gboolean has_status)
{
  guint n = 0, n_epochs = 0;
  const QuoOverwrite *all = quo_logs_overwrites (self, view, node, &n);
  const QuoTable *table = quo_logs_table (self, node);
  g_autoptr (GString) epochs = g_string_new (NULL);
  gint64 last = 0;

  if (n == 0 || table == NULL || quo_table_get (table, all[n - 1].key) == NULL)
    return NULL;
  quo_table_last (table, &last);
  for (guint i = 0; self->schema.epoch >= 0 && i < n; i++)
    if (i == 0)
      quo_palette_epoch_text (&self->palette, self->trace, all[i].epoch, epochs);
    else if (all[i].epoch != all[i - 1].epoch && ++n_epochs < EPOCHS_MAX)
      g_string_append_printf (epochs, ", %" G_GINT64_FORMAT, all[i].epoch);

  g_autofree char *range = index_range (all, n);

  if (self->schema.epoch < 0 || n_epochs >= EPOCHS_MAX || range == NULL)
    return g_strdup_printf (ngettext ("%u overwritten", "%u overwritten", n), n);
  if (all[n - 1].key == last && !has_status)
    /* Translators: %s lists the terms of the overwritten log entries, as in “term 2, 3”. */
    return g_strdup_printf (_ ("was %s"), epochs->str);
  /* Translators: the indices and terms of overwritten entries, as in “#3–5 was term 2, 3”. */
  return g_strdup_printf (_ ("#%s was %s"), range, epochs->str);
}

static gint64
read_scalar (const QuoLogs *self, guint node, int field)
{
  return field >= 0 ? quo_replay_scalar (self->replay, node, (guint) field) : 0;
}

static gboolean
is_leading (const QuoLogs *self, guint node)
{
  return quo_replay_life (self->replay, node) != QUO_LIFE_DOWN
         && quo_palette_is_leading (&self->palette, read_scalar (self, node, self->palette.role));
}

/* Returns "crashed", "paused" or a leader's "term 4"; NULL for any other node. */
static char *
status_text (const QuoLogs *self, guint node)
{
  const QuoPalette *palette = &self->palette;
  QuoLife life = quo_replay_life (self->replay, node);

  if (life != QUO_LIFE_UP)
    return g_strdup (
      quo_trace_name_stop (quo_run_index (self->run), node, quo_replay_position (self->replay)));
  if (!is_leading (self, node))
    return NULL;
  if (!self->has_votes && self->schema.epoch < 0)
    return g_strdup (quo_palette_role_id (palette, read_scalar (self, node, palette->role)));

  GString *text = g_string_new (NULL);

  quo_palette_epoch_text (palette, self->trace, read_scalar (self, node, palette->epoch), text);
  return g_string_free (text, FALSE);
}

static double
text_width (const QuoLogs *self, const char *text)
{
  return text != NULL ? ceil (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0, text))
                      : 0;
}

static double
note_width (const QuoLogs *self, const char *status, const char *overwrite, gboolean is_stacked)
{
  double first = status != NULL ? INDENT + SIGN + text_width (self, status) : 0;
  double second = overwrite != NULL ? INDENT + text_width (self, overwrite) : 0;

  return is_stacked ? MAX (first, second) : first + second;
}

static gboolean
is_holder (const QuoLogs *self, const Majority *majority, guint node)
{
  const QuoTable *table = quo_logs_table (self, node);
  const gint64 *held = table != NULL ? quo_table_get (table, majority->key) : NULL;

  return held != NULL && quo_logs_is_same (self, held, majority->entry)
         && quo_voters_contain (&majority->voters, node);
}

/* Returns whether a majority of the voters, but not all of them, store the entry @key of @leader. */
static gboolean
find_holders (const QuoLogs *self, guint leader, gint64 key, Majority *majority)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  guint32 position = quo_replay_position (self->replay);
  g_autofree guint8 *holders = g_new0 (guint8, self->n_nodes);
  guint n = 0;

  *majority = (Majority){ .key = key, .voters = quo_voters_at (index, position) };
  majority->entry = quo_table_get (quo_logs_table (self, leader), key);
  majority->epoch = majority->entry[self->schema.epoch];
  for (guint node = 0; node < self->n_nodes; node++)
    if (is_holder (self, majority, node))
      {
        holders[node] = TRUE;
        majority->first_node = n++ == 0 ? node : majority->first_node;
        majority->end_node = node + 1;
      }
  for (guint node = majority->first_node; node < majority->end_node; node++)
    majority->end_place = MAX (majority->end_place, quo_logs_row_end (self, node));
  return n != majority->voters.n && quo_trace_is_majority_for (index, position, leader, holders);
}

/* An entry of an earlier term is not committed just because a majority stores it (Raft, section
 * 5.4.2). Finds out whether the log of a leader ends with such an entry. */
static gboolean
find_majority (const QuoLogs *self, Majority *majority)
{
  for (guint node = 0; self->has_votes && self->schema.epoch >= 0 && node < self->n_nodes; node++)
    {
      const QuoTable *table = quo_logs_table (self, node);
      gint64 key = 0;

      if (!is_leading (self, node) || table == NULL || !quo_table_last (table, &key)
          || quo_logs_is_committed (self, node, key))
        continue;
      if (find_holders (self, node, key, majority)
          && majority->epoch < read_scalar (self, node, self->palette.epoch))
        return TRUE;
    }
  return FALSE;
}

/* Returns the width that the notes need at the time of the replay. That of a pane is constant. */
double
quo_logs_notes_width (const QuoLogs *self, const QuoView *view, gboolean is_stacked)
{
  Majority majority;
  double width = 0;

  if (!view->content.is_picture)
    return PANE_WIDTH;
  for (guint node = 0; node < self->n_nodes; node++)
    {
      g_autofree char *status = status_text (self, node);
      g_autofree char *overwrite = overwrite_text (self, view, node, status != NULL);

      width = MAX (width, note_width (self, status, overwrite, is_stacked));
    }
  if (find_majority (self, &majority))
    width = MAX (width, INDENT + text_width (self, _ ("majority"))) + BRACKET;
  return width;
}

static void
draw_status (QuoLogsFrame *frame, guint node, const char *text, QuoPoint at, double right)
{
  QuoLogs *self = frame->self;
  QuoLife life = quo_replay_life (self->replay, node);
  QuoPoint sign = quo_glyph_point (at.x + 6.5, at.y);
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };

  if (is_leading (self, node))
    {
      pen
        = (QuoPen){ .style = QUO_STYLE_TEXT,
                    .font = QUO_FONT_SMALL_STRONG,
                    .tint = quo_palette_node_tint (&self->palette,
                                                   read_scalar (self, node, self->palette.role),
                                                   read_scalar (self, node, self->palette.epoch)) };
      quo_glyph_crown (frame->scene, QUO_STYLE_SOLID, pen.tint, sign, 14);
    }
  else if (life == QUO_LIFE_DOWN)
    quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1.8F),
                        QUO_MARK_CROSS, sign.x, sign.y, 8, 0);
  else
    for (int side = -1; side <= 1; side += 2)
      quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .width = 2.4F),
                          sign.x + 2.5 * side, sign.y - 4, sign.x + 2.5 * side, sign.y + 4);
  quo_glyph_fit (frame->scene, &pen, at.x + SIGN, at.y, text, right - at.x - SIGN + 1);
}

/* Returns where the cells before @place end, within the frame. */
static double
end_x (const QuoLogsFrame *frame, guint place)
{
  double x = frame->x + MIN (place, frame->last_place) * frame->layout->column;

  return CLAMP (x, frame->body.x, frame->body.x + frame->body.width - frame->layout->notes);
}

/* Returns the right end of the note, or 0 if the node has none. */
static double
draw_note (QuoLogsFrame *frame, guint node)
{
  QuoLogs *self = frame->self;
  g_autofree char *status = status_text (self, node);
  g_autofree char *overwrite = overwrite_text (self, frame->view, node, status != NULL);
  gboolean is_stacked = frame->layout->row >= 2 * LINE + 2;
  /* A panel of stores keeps the columns of the other panels free. */
  gboolean is_aligned = !self->is_log && frame->view->viewport.n_panels > 1;
  double x = end_x (frame, is_aligned ? frame->last_place : quo_logs_row_end (self, node));
  double y = quo_logs_row_y (frame, node);
  double right = frame->body.x + frame->body.width;

  /* The corners of the cells still show what was overwritten. */
  if (x + note_width (self, status, overwrite, is_stacked) > right + 1)
    g_clear_pointer (&overwrite, g_free);
  if (status == NULL && overwrite == NULL)
    return 0;

  double apart = is_stacked && status != NULL && overwrite != NULL ? LINE / 2 : 0;

  if (status != NULL)
    draw_status (frame, node, status, quo_glyph_point (x + INDENT, y - apart), right);
  if (overwrite != NULL)
    quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG),
                    x + INDENT + (is_stacked ? 0 : note_width (self, status, NULL, FALSE)),
                    y + apart, overwrite);
  return x + note_width (self, status, overwrite, is_stacked);
}

static void
draw_bracket (QuoLogsFrame *frame, guint tint, guint first_node, guint last_node, double x)
{
  double top = quo_logs_row_y (frame, first_node) - frame->layout->cell / 2;
  double bottom = quo_logs_row_y (frame, last_node) + frame->layout->cell / 2;

  quo_scene_add_polyline (frame->scene, QUO_PEN (.style = QUO_STYLE_SOLID, .tint = tint),
                          (QuoPoint[]){ quo_glyph_point (x - 5, top), quo_glyph_point (x, top),
                                        quo_glyph_point (x, bottom),
                                        quo_glyph_point (x - 5, bottom) },
                          4);
}

/* Adjacent holders share a bracket, right of @x. The label is in the row of @node. */
static void
draw_majority (QuoLogsFrame *frame, const Majority *majority, guint node, double x)
{
  guint tint = quo_palette_term_tint (&frame->self->palette, majority->epoch);

  x = MAX (x,
           end_x (frame, majority->end_place) + INDENT + text_width (frame->self, _ ("majority")))
      + 6;
  if (x + 2 > frame->body.x + frame->body.width)
    return;
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT, .tint = tint, .font = QUO_FONT_SMALL_STRONG,
                           .align = QUO_ALIGN_END),
                  x - 5, quo_logs_row_y (frame, node), _ ("majority"));
  for (guint i = majority->first_node, first = i; i < majority->end_node; i++)
    if (!is_holder (frame->self, majority, i))
      first = i + 1;
    else if (i + 1 == majority->end_node || !is_holder (frame->self, majority, i + 1))
      draw_bracket (frame, tint, first, i, x);
}

void
quo_logs_draw_notes (QuoLogsFrame *frame)
{
  Majority majority = { 0 };
  gboolean has_majority = find_majority (frame->self, &majority)
                          && majority.first_node >= frame->first_node
                          && majority.end_node <= frame->last_node;
  guint labelled = G_MAXUINT, middle = (majority.first_node + majority.end_node) / 2;
  double right = 0;

  for (guint node = frame->first_node; node < frame->last_node && frame->layout->row >= LINE;
       node++)
    {
      double end = draw_note (frame, node);

      if (!has_majority || node < majority.first_node || node >= majority.end_node)
        continue;
      right = MAX (right, end);
      if (end <= 0 && is_holder (frame->self, &majority, node)
          && (node <= middle || labelled == G_MAXUINT))
        labelled = node;
    }
  if (labelled != G_MAXUINT)
    draw_majority (frame, &majority, labelled, right);
}

/* Explains solid and pale entries. */
void
quo_logs_add_commit_signs (const QuoDeclaration *declaration,
                           const QuoLogsSchema *schema,
                           QuoSigns *signs)
{
  const char *commit = declaration->fields[schema->commit].id;
  QuoPen pen = { .style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL, .width = 1 };

  /* A broadcast delivers its entries instead of committing them. */
  if (quo_declaration_is_about (declaration, QUO_ABOUT_BROADCAST))
    {
      quo_signs_add (signs, QUO_SIGN_CELL, &pen, quo_declared_name (commit));
      return;
    }
  quo_signs_add (signs, QUO_SIGN_CELL, &pen, _ ("known to be committed"));
  pen.opacity = QUO_LOGS_PALE;
  quo_signs_add (signs, QUO_SIGN_CELL, &pen, _ ("not known to be committed"));
}

/* What a picture has at any of its times. */
typedef struct
{
  gboolean has_conflict; /* of committed entries */
  gboolean has_difference;
  gboolean has_overwrite;
  gboolean has_leader;
} Shown;

static Shown
find_shown (const QuoLogs *self, const QuoView *view)
{
  guint32 position = quo_replay_position (self->replay);
  QuoView panel = *view;
  Shown shown = { 0 };

  for (panel.viewport.panel = 0; panel.viewport.panel < MAX (view->viewport.n_panels, 1);
       panel.viewport.panel++)
    {
      quo_replay_seek_time (self->replay, view->viewport.n_panels > 1
                                            ? view->viewport.panels[panel.viewport.panel]
                                          : view->content.is_whole ? quo_run_end (self->run)
                                                                   : view->interaction.time);
      for (guint place = 0; place < quo_log_writes_n_places (self->writes); place++)
        {
          QuoLogsPlace judged = quo_logs_judge_place (self, place);

          shown.has_conflict |= judged.is_conflict;
          shown.has_difference |= judged.is_held && !judged.is_equal;
        }
      for (guint node = 0, n = 0; node < self->n_nodes; node++)
        {
          shown.has_overwrite |= quo_logs_overwrites (self, &panel, node, &n) != NULL;
          shown.has_leader |= is_leading (self, node);
        }
    }
  quo_replay_seek (self->replay, position);
  return shown;
}

/* Whether a client writes a value that a cell can hold. The total of a counter is nobody's. */
static gboolean
has_writers (const QuoLogs *self)
{
  QuoHistory *history = quo_run_history (self->run);
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] != QUO_OPERATION_READ
        && (o->kind[i] == QUO_OPERATION_TRANSACTION
            || quo_history_object (history, o->key[i]) != QUO_OBJECT_COUNTER))
      return TRUE;
  return FALSE;
}

/* The legend does not depend on the time shown, so that the table does not jump. That of panels
 * has only the symbols that they use. */
void
quo_logs_collect_signs (const QuoLogs *self, const QuoView *view, QuoSigns *signs)
{
  const QuoPalette *palette = &self->palette;
  gboolean has_leaders = FALSE, has_overwrites = FALSE;
  g_autofree char *colours
    = self->schema.epoch >= 0
        ? g_strdup_printf (_ ("number and colour: %s"),
                           quo_declared_name (palette->declaration->fields[palette->epoch].id))
        : g_strdup (_ ("colour: the value"));

  for (int role = 0; role < palette->n_roles; role++)
    has_leaders |= quo_palette_is_leading (palette, role);
  for (guint node = 0; node < self->n_nodes; node++)
    has_overwrites |= quo_log_writes_overwrites (self->writes, node)->len > 0;

  gboolean has_differences = !view->content.is_picture || self->schema.epoch < 0;

  if (view->viewport.n_panels > 1 || !has_differences)
    {
      Shown shown = find_shown (self, view);

      has_differences = shown.has_conflict || (has_differences && shown.has_difference);
      has_overwrites &= view->viewport.n_panels < 2 || shown.has_overwrite;
      has_leaders &= view->viewport.n_panels < 2 || shown.has_leader;
    }
  if (self->is_log && view->content.is_picture && quo_view_shows (view, QUO_FIGURE_AXIS))
    quo_signs_add (signs, QUO_SIGN_NONE, QUO_PEN (0), _ ("columns: log index"));
  if (self->schema.epoch >= 0 || has_writers (self))
    quo_signs_add (signs, QUO_SIGN_NONE, QUO_PEN (0), colours);
  if (self->is_log)
    quo_logs_add_commit_signs (palette->declaration, &self->schema, signs);
  if (has_differences)
    quo_signs_add (signs, QUO_SIGN_DIAMOND,
                   QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL),
                   _ ("differs from other replicas"));
  if (has_overwrites && !view->content.hides_future)
    quo_signs_add (signs, QUO_SIGN_CORNER,
                   QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL), _ ("overwritten"));
  if (has_leaders && (self->has_votes || self->schema.epoch >= 0))
    quo_signs_add (signs, QUO_SIGN_CROWN, QUO_PEN (.style = QUO_STYLE_SOLID), _ ("leader"));
  if (self->schema.match >= 0 && !view->content.is_picture)
    quo_signs_add (signs, QUO_SIGN_TRIANGLE,
                   QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_FILL),
                   _ ("leader’s match index"));
}
