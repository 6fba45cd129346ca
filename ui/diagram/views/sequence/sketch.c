/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Measures the statements of a Mermaid diagram. */

#include "diagram/views/sequence/sketch.h"

#include "base/each.h"
#include "diagram/shared/wrap.h"

#include <math.h>
#include <string.h>

/* Px. */
#define SPACING_LEAST 116.0
#define SPACING_MIN 130.0
#define SPACING_MAX 260.0
#define PAD         QUO_SKETCH_PAD
#define APART       12.0 /* beside a lifeline */
#define OVERHANG    24.0 /* of a note beyond its lifelines */

static double
text_width (QuoSketch  *self,
            QuoFont     font,
            const char *text)
{
  return ceil (quo_metrics_get_width (self->metrics, font, 0, text));
}

static double
widest (QuoSketch  *self,
        char      **lines)
{
  double width = 0;

  for (; *lines != NULL; lines++)
    width = MAX (width, text_width (self, QUO_FONT_BODY, *lines));
  return width;
}

/* Gives @piece its lines. Returns: their width, which is at most @room */
static double
break_text (QuoSketch *self,
            QuoPiece  *piece,
            double     room)
{
  const QuoStatement *statement = piece->statement;

  /* Most texts are one short line, which any room leaves as it is. */
  if (piece->is_whole && piece->width <= MAX (room, OVERHANG))
    {
      piece->height = self->line_height;
      return piece->width;
    }

  g_autofree char *text = statement->word != NULL && *statement->text != '\0'
                          ? g_strdup_printf ("[%s]", statement->text)
                          : g_strdup (statement->text);

  g_clear_pointer (&piece->lines, g_strfreev);
  piece->is_whole = *text != '\0' && strchr (text, '\n') == NULL;
  piece->width = piece->is_whole ? text_width (self, QUO_FONT_BODY, text) : 0;
  piece->is_whole &= piece->width <= room;
  if (piece->is_whole)
    {
      piece->lines = g_new0 (char *, 2);
      piece->lines[0] = g_steal_pointer (&text);
      piece->height = self->line_height;
      return piece->width;
    }

  g_auto(GStrv) given = g_strsplit (text, "\n", -1);
  g_autoptr(GStrvBuilder) all = g_strv_builder_new ();

  for (guint i = 0; given[i] != NULL; i++)
    {
      g_auto(GStrv) lines = quo_wrap_strictly (self->metrics, QUO_FONT_BODY, given[i],
                                               MAX (room, OVERHANG), (guint) strlen (given[i]) + 1);

      g_strv_builder_addv (all, (const char **) lines);
    }
  piece->lines = g_strv_builder_end (all);
  piece->height = MAX (g_strv_length (piece->lines), 1) * self->line_height;
  piece->width = widest (self, piece->lines);
  return piece->width;
}

/* Returns: how many columns wide the text of a message or a note may be */
static double
count_room (QuoSketch      *self,
            const QuoPiece *piece)
{
  double span = piece->last - piece->first;

  switch (piece->statement->kind)
    {
    case QUO_STATEMENT_NOTE_LEFT:
      return MIN (piece->first + 0.5, 1.5);
    case QUO_STATEMENT_NOTE_RIGHT:
      return MIN (self->n_columns - piece->last - 0.5, 1.5);
    case QUO_STATEMENT_NOTE_OVER:
      return MIN (MAX (span + 1, 1.5), self->n_columns);
    default:
      return span > 0 ? span : MIN (1.5, self->n_columns);
    }
}

static void
place_words (QuoSketch *self,
             QuoPiece  *piece)
{
  QuoStatementKind kind = piece->statement->kind;
  double from = (piece->first + 0.5) * self->spacing, to = (piece->last + 0.5) * self->spacing;
  double width = break_text (self, piece, count_room (self, piece) * self->spacing - 2 * APART)
                 + 2 * PAD;

  if (kind == QUO_STATEMENT_MESSAGE || kind == QUO_STATEMENT_NOTE_OVER)
    width = MAX (width, to - from + 2 * OVERHANG);
  piece->left = kind == QUO_STATEMENT_NOTE_LEFT ? from - APART - width
                : kind == QUO_STATEMENT_NOTE_RIGHT ? to + APART : (from + to - width) / 2;
  piece->left = MAX (MIN (piece->left, self->n_columns * self->spacing - width), 0);
  piece->right = piece->left + width;
  piece->height += kind == QUO_STATEMENT_MESSAGE ? PAD - 1 : 2 * PAD;
}

/* A frame encloses what is in it, and grows so that its heading needs few lines. */
static void
place_frame (QuoSketch *self,
             QuoPiece  *begin)
{
  double all = self->n_columns * self->spacing;
  double wanted = MIN (begin->tab + begin->heading + 4 * PAD, MIN (all, 1.5 * SPACING_MAX));

  if (begin->left > begin->right)
    begin->left = begin->right = 0;
  begin->right = MAX (begin->right, MIN (begin->left + wanted, all));
  begin->left = MIN (begin->left, begin->right - wanted) - self->inset;
  begin->right += self->inset;
}

static void
place_sideways (QuoSketch *self)
{
  for (QuoPiece *piece = self->pieces; piece < self->pieces + self->n_pieces; piece++)
    {
      QuoPiece *done = piece->statement->kind == QUO_STATEMENT_END ? piece->block : piece;

      piece->left = G_MAXDOUBLE;
      piece->right = -G_MAXDOUBLE;
      if (done != piece)
        place_frame (self, done);
      else if (piece->statement->word == NULL)
        place_words (self, piece);
      if (done->block == NULL)
        continue;
      done->block->left = MIN (done->block->left, done->left);
      done->block->right = MAX (done->block->right, done->right);
    }
}

/* Wraps the conditions of the blocks to their frames. */
static void
break_conditions (QuoSketch *self)
{
  for (QuoPiece *piece = self->pieces; piece < self->pieces + self->n_pieces; piece++)
    {
      QuoStatementKind kind = piece->statement->kind;
      const QuoPiece *frame = kind == QUO_STATEMENT_BEGIN ? piece : piece->block;

      if (kind != QUO_STATEMENT_BEGIN && kind != QUO_STATEMENT_BRANCH)
        continue;
      break_text (self, piece, frame->right - frame->left - frame->tab - 2 * PAD);
      piece->height += PAD;
    }
}

/* Lays out for columns that are @spacing apart. */
void
quo_sketch_lay_out (QuoSketch *self,
                    double     spacing)
{
  double line_height = ceil (quo_metrics_get_height (self->metrics, QUO_FONT_BODY, 0));

  if (self->spacing == spacing && self->line_height == line_height)
    return;
  self->spacing = spacing;
  self->line_height = line_height;
  place_sideways (self);
  break_conditions (self);
}

/* Asks for the spacing at which @text fits into @n_columns: as written, and word by word. */
static void
make_room (QuoSketch  *self,
           QuoFont     font,
           const char *text,
           double      n_columns)
{
  double *spacings[] = { &self->wanted, &self->least };

  for (guint i = 0; i < G_N_ELEMENTS (spacings); i++)
    {
      g_auto(GStrv) parts = g_strsplit_set (text, i == 0 ? "\n" : "\n /", -1);

      for (char **part = parts; *part != NULL; part++)
        *spacings[i] = fmax (*spacings[i], (text_width (self, font, *part) + 2 * APART + 1) / n_columns);
    }
}

static void
measure (QuoSketch *self,
         QuoPiece  *piece)
{
  const QuoStatement *statement = piece->statement;
  QuoPiece *frame = statement->kind == QUO_STATEMENT_BEGIN ? piece : piece->block;
  double width = statement->kind != QUO_STATEMENT_END ? break_text (self, piece, G_MAXINT) : 0;

  if (statement->word == NULL)
    {
      if (width + 2 * APART + 1 > self->least * count_room (self, piece))
        make_room (self, QUO_FONT_BODY, statement->text, count_room (self, piece));
      return;
    }
  frame->heading = MAX (frame->heading, width);
  frame->tab = MAX (frame->tab, text_width (self, QUO_FONT_STRONG, statement->word) + 3 * PAD);
}

static void
match_blocks (QuoSketch *self)
{
  QuoPiece *block = NULL;
  guint depth = 0;

  self->inset = PAD + 2;
  for (QuoPiece *piece = self->pieces; piece < self->pieces + self->n_pieces; piece++)
    {
      piece->block = block;
      measure (self, piece);
      if (piece->statement->kind == QUO_STATEMENT_BEGIN)
        {
          block = piece;
          depth++;
          self->inset = MIN (self->inset, (QUO_SKETCH_SIDE - 2) / depth);
        }
      else if (piece->statement->kind == QUO_STATEMENT_END)
        {
          block->end = piece;
          block = block->block;
          depth--;
        }
    }
}

static void
find_delays (QuoSketch *self,
             QuoTrace  *trace)
{
  for (QuoPiece *piece = self->pieces; piece + 1 < self->pieces + self->n_pieces; piece++)
    piece->is_delayed = piece->statement->kind == QUO_STATEMENT_MESSAGE &&
                        quo_trace_peer (trace, piece->event) > piece[1].event;
}

/* Returns the number of statements up to the first message that follows the first @n. */
static guint
pass_message (const QuoSketch *self,
              guint            n)
{
  while (n < self->n_pieces && self->pieces[n].statement->kind != QUO_STATEMENT_MESSAGE)
    n++;
  return MIN (n + 1, self->n_pieces);
}

static void
find_lanes (QuoSketch             *self,
            const QuoEvidenceInfo *info)
{
  self->decorations = quo_mermaid_decorations (info);
  self->lanes = g_new (QuoSketchLane, self->n_columns);
  for (guint i = 0; i < self->n_columns; i++)
    self->lanes[i] = (QuoSketchLane) { .name = info->declared->pdata[i], .to = G_MAXUINT };
  quo_each (const QuoDecoration, each, self->decorations)
    if (each->kind == QUO_DECORATION_CREATE)
      self->lanes[each->first].from = pass_message (self, each->from);
    else if (each->kind == QUO_DECORATION_DESTROY && each->first < self->n_columns)
      self->lanes[each->first].to = pass_message (self, each->from);
    else if (each->kind == QUO_DECORATION_PARTICIPANT)
      {
        self->lanes[each->first].type = each->word;
        self->has_symbols |= !g_str_equal (each->word, "participant");
        if (each->text != NULL)
          self->lanes[each->first].name = each->text;
      }
  for (guint i = 0; i < self->n_columns; i++)
    make_room (self, QUO_FONT_STRONG, self->lanes[i].name, 1);
}

/* @column_of has a column for every participant.
 * Returns: (transfer full) (nullable): NULL unless @run is a Mermaid diagram */
QuoSketch *
quo_sketch_new (QuoRun        *run,
                const guint   *column_of,
                QuoMetrics    *metrics)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (info == NULL || info->diagram == NULL || info->statements->len > QUO_MERMAID_STATEMENTS_MAX)
    return NULL;

  QuoSketch *self = g_new (QuoSketch, 1);
  *self = (QuoSketch) { .metrics = metrics, .n_pieces = info->statements->len, .least = SPACING_LEAST,
                        .n_columns = info->lanes->len };
  self->pieces = g_new0 (QuoPiece, self->n_pieces + 1);
  for (guint i = 0; i < self->n_pieces; i++)
    {
      const QuoStatement *statement = &g_array_index (info->statements, QuoStatement, i);
      guint32 event = quo_trace_find (quo_run_trace (run), statement->time - 1);
      guint one = column_of[statement->ends[0]], other = column_of[statement->ends[1]];

      self->pieces[i] = (QuoPiece) { statement, event,
                                     .first = MIN (one, other), .last = MAX (one, other) };
    }
  find_delays (self, quo_run_trace (run));
  find_lanes (self, info);
  match_blocks (self);
  self->wanted = CLAMP (ceil (self->wanted), SPACING_MIN, SPACING_MAX);
  self->least = CLAMP (ceil (self->least), 0.65 * self->wanted, self->wanted);
  return self;
}

void
quo_sketch_free (QuoSketch *self)
{
  for (guint i = 0; i < self->n_pieces; i++)
    g_strfreev (self->pieces[i].lines);
  g_free (self->lanes);
  g_free (self->pieces);
  g_free (self);
}
