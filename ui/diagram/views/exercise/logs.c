/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The logs of an exercise, with the marks of one answer, and beside them the table of votes. */

#include "diagram/views/exercise/logs.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/table/table.h"
#include "exercise/logs.h"

#include <math.h>

/* Sizes are in px. */
#define CELL_MIN     24.0
#define CELL_NATURAL 30.0
#define CELL_MAX     52.0
#define CELL_GAP     3.0
#define ROW_GAP      6.0
#define VOTE_ROW     34.0 /* has room for a mark above its reason */
#define LINE         20.0
#define PAD          8.0
#define TABLE_GAP    28.0

typedef struct
{
  const QuoExerciseView *view;
  const QuoLogsSolution *solution;
  const QuoGivenLogs *logs;
  QuoScene *scene;
  QuoServerSet running;
  const QuoEpochClasses *terms;
  guint n_columns; /* of the logs */
  double name_width, gutter;
  double cell, row;
  double text_scale; /* in a cell */
  double top;        /* of the first row */
  double vote_width; /* of a column */
  gboolean is_table_below;
} LogsPicture;

static gboolean
shows (const LogsPicture *self, QuoLogsSubject subject)
{
  const QuoExerciseAnswer *answer = self->view->answer;

  if (self->view->hides_answer)
    return FALSE;
  return answer != NULL ? answer->subject == subject
                        : quo_typed_exercise_asks (self->view->exercise, subject);
}

static gboolean
has_table (const LogsPicture *self)
{
  return shows (self, QUO_LOGS_ELECTIONS) && self->running != 0;
}

static guint64
server_id (const LogsPicture *self, guint server)
{
  gboolean can_stand = quo_server_set_has (self->running, server);

  return self->view->is_interactive && can_stand ? quo_exercise_thing (server) : 0;
}

/* A term that the exercise does not state is part of the answer. */
static char *
format_mark (const LogsPicture *self, guint server)
{
  const QuoGivenLogs *logs = self->logs;

  if ((int) server != logs->leader)
    return g_strdup (logs->servers[server].is_down ? C_ ("server", "down") : "");
  return logs->is_term_stated ? g_strdup_printf (_ ("leader, term %u"), logs->leader_term)
                              : g_strdup (_ ("leader"));
}

static char *
format_result (const LogsPicture *self, guint n_votes)
{
  gboolean wins = n_votes >= quo_given_logs_majority (self->logs);

  /* Translators: a candidate's number of votes, and its result. */
  return g_strdup_printf (wins ? _ ("%u: wins") : _ ("%u: loses"), n_votes);
}

static const char *
word_refusal (QuoRaftLogOrder order)
{
  /* Translators: why a server refuses its vote: its own log ends in a later term, or is longer. */
  return order == QUO_RAFT_LOG_OLDER ? _ ("later term") : _ ("longer");
}

static void
measure_texts (LogsPicture *self)
{
  QuoScene *scene = self->scene;
  double mark_width = 0;

  for (guint i = 0; i < self->logs->n_servers; i++)
    {
      const QuoGivenServer *server = &self->logs->servers[i];
      g_autofree char *mark = format_mark (self, i), *result = format_result (self, i + 1);

      self->n_columns = MAX (self->n_columns, server->length);
      self->name_width
        = fmax (self->name_width, quo_glyph_width (scene, QUO_FONT_STRONG, server->name));
      self->vote_width = fmax (self->vote_width, quo_glyph_width (scene, QUO_FONT_STRONG, result));
      if (*mark != '\0')
        mark_width = fmax (mark_width, quo_glyph_width (scene, QUO_FONT_SMALL, mark) + PAD);
    }
  for (QuoRaftLogOrder order = QUO_RAFT_LOG_OLDER; order <= QUO_RAFT_LOG_SHORTER; order++)
    self->vote_width
      = fmax (self->vote_width, quo_glyph_width (scene, QUO_FONT_SMALL, word_refusal (order)));
  self->vote_width = fmax (self->vote_width, self->name_width) + PAD;
  self->gutter = mark_width + self->name_width + PAD;
}

/* Every term and index fits into the smallest cell. */
static double
find_smallest_cell (const LogsPicture *self)
{
  guint highest = self->logs->first_index + self->n_columns;

  for (guint i = 0; i < self->logs->n_servers; i++)
    for (guint k = 0; k < self->logs->servers[i].length; k++)
      highest = MAX (highest, self->logs->servers[i].terms[k]);

  g_autofree char *text = g_strdup_printf ("%u", highest);

  return fmax (quo_glyph_width (self->scene, QUO_FONT_STRONG, text) + ROW_GAP, CELL_MIN);
}

static double
measure_table (const LogsPicture *self)
{
  return quo_server_set_size (self->running) * self->vote_width;
}

/* The table stands beside the logs if both fit. */
static void
lay_out (LogsPicture *self)
{
  const QuoExerciseView *view = self->view;
  double smallest = find_smallest_cell (self), n_columns = MAX (self->n_columns, 1);
  double room = view->width > 0 ? view->width - self->gutter : G_MAXINT;
  double beside = has_table (self) ? TABLE_GAP + measure_table (self) : 0;

  self->is_table_below = has_table (self) && n_columns * (smallest + CELL_GAP) + beside > room;
  room -= self->is_table_below ? 0 : beside;
  self->top = has_table (self) && !self->is_table_below ? 2 * LINE : LINE;
  self->cell = CELL_NATURAL;
  if (view->height > 0 && !self->is_table_below)
    self->cell
      = fmin ((view->height - self->top - 2 * LINE) / self->logs->n_servers - ROW_GAP, CELL_MAX);
  self->cell = floor (fmax (fmin (self->cell, room / n_columns - CELL_GAP), smallest));
  self->text_scale = fmax (self->cell / (1.5 * smallest), 1);
  self->row = self->cell + ROW_GAP;
  if (has_table (self) && !self->is_table_below)
    self->row = fmax (self->row, VOTE_ROW);
}

static QuoBox
find_cell (const LogsPicture *self, guint server, guint nth)
{
  return quo_glyph_box (self->gutter + (nth - 1) * (self->cell + CELL_GAP),
                        self->top + (server + 0.5) * self->row - self->cell / 2, self->cell,
                        self->cell);
}

static void
draw_name (const LogsPicture *self, guint server, double y)
{
  const QuoGivenServer *given = &self->logs->servers[server];
  g_autofree char *mark = format_mark (self, server);
  double right = self->gutter - PAD;

  quo_glyph_text (self->scene,
                  QUO_PEN (.style = given->is_down ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                           .font = QUO_FONT_STRONG, .align = QUO_ALIGN_END,
                           .id = server_id (self, server)),
                  right, y, given->name);
  quo_glyph_text (self->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                           .align = QUO_ALIGN_END),
                  right - quo_glyph_width (self->scene, QUO_FONT_STRONG, given->name) - PAD, y,
                  mark);
}

static gboolean
has_flaw (const LogsPicture *self, guint server, guint nth)
{
  quo_each (const QuoLogFlaw, flaw, self->solution->past.flaws)
    if (flaw->server == server && flaw->nth == nth)
      return TRUE;
  return FALSE;
}

/* Returns why the entry is crossed out, or NULL. */
static const char *
find_loss (const LogsPicture *self, guint server, guint nth)
{
  const QuoLogsSolution *solution = self->solution;
  QuoLogPrefix entry = quo_log_prefix_cut (quo_given_log (self->logs, server), nth);

  if (shows (self, QUO_LOGS_SAFE_ENTRIES) && solution->leaders != 0
      && quo_given_logs_fate (self->logs, solution->leaders, entry) == QUO_ENTRY_LOST)
    return _ ("No possible leader has this entry");
  if (shows (self, QUO_LOGS_SAFE_ENTRIES) || !shows (self, QUO_LOGS_REPAIRS)
      || !solution->has_repairs)
    return NULL;

  QuoLogRepair repair = quo_given_logs_repair (self->logs, server);

  return repair.n_deleted > 0 && nth > repair.n_matching ? _ ("The repair deletes this entry")
                                                         : NULL;
}

static void
draw_cell (const LogsPicture *self, guint server, guint nth)
{
  const QuoGivenServer *given = &self->logs->servers[server];
  guint term = given->terms[nth - 1], tint = 1 + quo_epoch_classes_get (self->terms, term);
  const char *loss = find_loss (self, server, nth);
  gboolean is_flawed = shows (self, QUO_LOGS_POSSIBLE) && has_flaw (self, server, nth);
  float opacity = given->is_down ? 0.5F : 1;
  QuoBox box = find_cell (self, server, nth);
  double size = quo_metrics_get_size (quo_scene_get_metrics (self->scene), QUO_FONT_STRONG)
                * self->text_scale;

  quo_glyph_rectangle (self->scene,
                       QUO_PEN (.style = QUO_STYLE_STRIP, .paint = QUO_PAINT_FILL, .tint = tint,
                                .opacity = QUO_LOGS_PALE * opacity, .title = loss),
                       box, 4);
  quo_glyph_rectangle (self->scene,
                       is_flawed
                         ? QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_STROKE, .width = 3)
                         : QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_STROKE,
                                    .tint = tint, .width = 1.2F, .opacity = opacity),
                       box, 4);
  if (loss != NULL)
    quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 2, .title = loss),
                        box.x + 3, box.y + box.height - 3, box.x + box.width - 3, box.y + 3);
  quo_scene_add_printf (self->scene,
                        QUO_PEN (.style = given->is_down ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                                 .font = QUO_FONT_STRONG, .size = (float) size,
                                 .align = QUO_ALIGN_MIDDLE),
                        box.x + box.width / 2, box.y + box.height / 2 + 0.36 * size, "%u", term);
}

/* Underlines the first @n columns at @y, and returns the height that this takes. */
static double
draw_span (const LogsPicture *self, guint n, const char *label, double y)
{
  if (n == 0)
    return 0;

  double left = self->gutter, right = find_cell (self, 0, n).x + self->cell;
  QuoPoint bracket[] = { quo_glyph_point (left, y + 1), quo_glyph_point (left, y + 6),
                         quo_glyph_point (right, y + 6), quo_glyph_point (right, y + 1) };

  quo_scene_add_polyline (self->scene, QUO_PEN (.style = QUO_STYLE_GOOD, .width = 1.5F), bracket,
                          G_N_ELEMENTS (bracket));
  quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_GOOD, .font = QUO_FONT_SMALL_STRONG),
                  left, y + 15, label);
  return LINE + 4;
}

static const char *
word_safe_span (const LogsPicture *self)
{
  for (guint server = 0; server < self->logs->n_servers; server++)
    if (find_loss (self, server, self->solution->n_safe) != NULL)
      return _ ("safe, unless crossed out");
  return _ ("safe");
}

static QuoPoint
draw_logs (const LogsPicture *self)
{
  const QuoGivenLogs *logs = self->logs;
  double bottom = self->top + logs->n_servers * self->row;

  for (guint nth = 1; nth <= self->n_columns; nth++)
    quo_scene_add_printf (self->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = QUO_ALIGN_MIDDLE),
                          find_cell (self, 0, nth).x + self->cell / 2, self->top - 5, "%d",
                          quo_given_logs_index (logs, nth));
  for (guint server = 0; server < logs->n_servers; server++)
    {
      draw_name (self, server, self->top + (server + 0.5) * self->row);
      for (guint nth = 1; nth <= logs->servers[server].length; nth++)
        draw_cell (self, server, nth);
    }
  if (shows (self, QUO_LOGS_SAFE_ENTRIES))
    bottom += draw_span (self, self->solution->n_safe, word_safe_span (self), bottom);
  else if (shows (self, QUO_LOGS_REPAIRS) && self->solution->has_repairs)
    bottom += draw_span (self, quo_given_logs_count_committable (logs), _ ("can commit"), bottom);
  return quo_glyph_point (self->gutter + self->n_columns * (self->cell + CELL_GAP), bottom);
}

static void
draw_vote (const LogsPicture *self, guint candidate, guint voter, double x, double y)
{
  QuoScene *scene = self->scene;
  const char *who = self->logs->servers[voter].name, *whom = self->logs->servers[candidate].name;
  QuoPen muted
    = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE };
  QuoRaftLogOrder order = quo_log_prefix_compare (quo_given_log (self->logs, candidate),
                                                  quo_given_log (self->logs, voter));
  g_autofree char *title
    = g_strdup_printf (order == QUO_RAFT_LOG_UP_TO_DATE ? _ ("%s would vote for %s")
                                                        : _ ("%s would refuse %s"),
                       who, whom);

  if (!quo_server_set_has (self->running, voter))
    quo_glyph_text (scene, &muted, x, y, "–");
  else if (order == QUO_RAFT_LOG_UP_TO_DATE)
    quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_GOOD, .width = 2, .title = title),
                        QUO_MARK_TICK, x, y, 11, 0);
  else
    {
      quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 2, .title = title),
                          QUO_MARK_CROSS, x, y - 6, 9, 0);
      quo_glyph_text (scene, &muted, x, y + 8, word_refusal (order));
    }
}

/* @rows is the column without its head and foot. */
static void
draw_candidate (const LogsPicture *self, guint candidate, QuoBox rows)
{
  const QuoGivenLogs *logs = self->logs;
  QuoServerSet voters = quo_given_logs_voters (logs, candidate, self->running);
  gboolean wins = quo_given_logs_is_majority (logs, voters);
  gboolean is_chosen
    = (int) candidate == quo_logs_solution_candidate (self->solution, self->view->selected);
  g_autofree char *result = format_result (self, quo_server_set_size (voters));
  double x = rows.x + rows.width / 2;

  quo_scene_begin_group (self->scene, QUO_STYLE_NODE, server_id (self, candidate), NULL);
  if (self->view->is_interactive)
    quo_scene_add_rectangle (self->scene,
                             QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_FILL,
                                      .opacity = is_chosen ? 0.15F : 0.02F),
                             rows.x, rows.y - LINE, rows.width, rows.height + 2 * LINE + 4, 6);
  quo_glyph_text (self->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  x, rows.y - LINE / 2 + 1, logs->servers[candidate].name);
  for (guint voter = 0; voter < logs->n_servers; voter++)
    draw_vote (self, candidate, voter, x, rows.y + (voter + 0.5) * rows.height / logs->n_servers);
  quo_glyph_text (self->scene,
                  QUO_PEN (.style = wins ? QUO_STYLE_GOOD : QUO_STYLE_TEXT_MUTED,
                           .font = wins ? QUO_FONT_STRONG : QUO_FONT_BODY,
                           .align = QUO_ALIGN_MIDDLE),
                  x, rows.y + rows.height + LINE / 2 + 2, result);
  quo_scene_end_group (self->scene);
}

/* Returns the bottom right corner. */
static QuoPoint
draw_table (const LogsPicture *self, QuoPoint logs_size)
{
  guint n = self->logs->n_servers;
  double left = self->is_table_below ? self->gutter : logs_size.x + TABLE_GAP;
  double top = self->is_table_below ? logs_size.y + PAD + 2 * LINE : self->top;
  double row = self->is_table_below ? VOTE_ROW : self->row, x = left;
  double width
    = quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                      left + PAD / 2, top - 1.5 * LINE,
                      self->solution->past.verdict == QUO_VERDICT_VIOLATED
                        ? _ ("Hypothetically, would this server vote for the candidate?")
                        : _ ("Would this server vote for the candidate?"));

  for (guint i = 0; i < n; i++)
    {
      if (self->is_table_below)
        draw_name (self, i, top + (i + 0.5) * row);
      if (!quo_server_set_has (self->running, i))
        continue;
      draw_candidate (self, i, quo_glyph_box (x, top, self->vote_width, n * row));
      x += self->vote_width;
    }
  return quo_glyph_point (fmax (x, left + PAD / 2 + width), top + n * row + LINE + 4);
}

/* An exercise has no writers, so its terms may use every tint. The terms of a column differ as
 * those of a row do. */
static QuoEpochClasses *
classify_terms (const QuoGivenLogs *logs)
{
  QuoEpochClasses *terms = quo_epoch_classes_new (QUO_N_TINTS);

  for (guint i = 0; i < logs->n_servers; i++)
    for (guint k = 0; k < logs->servers[i].length; k++)
      {
        quo_epoch_classes_add_entry (terms, i, k, logs->servers[i].terms[k]);
        if (i > 0 && k < logs->servers[i - 1].length)
          quo_epoch_classes_separate (terms, logs->servers[i - 1].terms[k],
                                      logs->servers[i].terms[k]);
      }
  quo_epoch_classes_assign (terms);
  return terms;
}

QuoPoint
quo_exercise_paint_logs (const QuoExerciseView *view, QuoScene *scene)
{
  const QuoLogsSolution *solution = view->exercise->data;
  g_autoptr (QuoEpochClasses) terms = classify_terms (&solution->logs);
  LogsPicture self
    = { view, solution, &solution->logs, scene, quo_given_logs_running (&solution->logs), terms };

  measure_texts (&self);
  lay_out (&self);

  QuoPoint size = draw_logs (&self);
  QuoPoint corner = has_table (&self) ? draw_table (&self, size) : size;

  return (QuoPoint){ MAX (size.x, corner.x), MAX (size.y, corner.y) };
}
