/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rows of chips and icons: building, fitting and drawing them. */

#include "diagram/views/network/cards/deck-private.h"

#include <math.h>
#include <string.h>

/* In units of a piece's size. */
#define GAP          0.32
#define ICON         1.2
#define ENTRY_PAD    0.7
#define ENTRY_HEIGHT 2.8
#define SHORTENED    6.0 /* a text is cut to this width before other pieces are dropped */

/* Returns a text that lasts until the next frame. */
const char *
quo_deck_printf (QuoDeck *self, const char *format, ...)
{
  va_list args;

  va_start (args, format);

  g_autofree char *text = g_strdup_vprintf (format, args);

  va_end (args);
  return g_string_chunk_insert (self->texts, text);
}

/* Makes @self an empty phrase. It need not be initialized. */
void
quo_phrase_clear (QuoPhrase *self)
{
  self->n = self->n_upper = 0;
  self->is_sentence = FALSE;
}

/* In a full phrase, the piece replaces the last one. */
QuoPhraseItem *
quo_phrase_add (QuoPhrase *self, QuoChipKind kind, const char *text, double size)
{
  self->n = MIN (self->n + 1, G_N_ELEMENTS (self->at));
  self->at[self->n - 1] = (QuoPhraseItem){ .chip = { .kind = kind, .text = text, .size = size } };
  return &self->at[self->n - 1];
}

QuoPhraseItem *
quo_phrase_add_icon (QuoPhrase *self, QuoIcon icon, double size)
{
  QuoPhraseItem *piece = quo_phrase_add (self, QUO_CHIP_TEXT, NULL, size);

  piece->icon = icon;
  return piece;
}

static guint
find_tint (QuoDeck *self, const QuoCardItem *item)
{
  QuoCardItem known
    = { .key = item->key != NULL ? item->key : "",
        .value = item->value != NULL ? item->value : "",
        .origin = (guint) item->origin < self->n_nodes ? item->origin : QUO_NO_NODE };

  return quo_writers_item_tint (self->network->writers, &known);
}

QuoPhraseItem *
quo_deck_add_value (QuoDeck *self, QuoPhrase *phrase, const QuoCardItem *item, double size)
{
  QuoPhraseItem *piece = quo_phrase_add (phrase, QUO_CHIP_VALUE, item->text, size);

  piece->is_value = TRUE;
  piece->chip.tint = find_tint (self, item);
  piece->chip.stamp = (self->parts & QUO_CARD_STAMP) != 0 ? item->stamp : NULL;
  /* Dots belong to the stamp, and to the default parts. */
  if (piece->chip.stamp == NULL
      && (!self->is_lesson || (self->parts & QUO_CARD_STAMP) != 0
          || self->view->content.staging->parts == 0))
    piece->chip.stamp = item->dots;
  if (item->term > 0 && item->index == 0 && (self->parts & QUO_CARD_TERM) != 0)
    piece->chip.stamp
      = quo_deck_printf (self, "%s %" G_GINT64_FORMAT, quo_declared_name ("ballot"), item->term);
  piece->chip.is_dashed = item->is_tentative;
  return piece;
}

/* Returns "term 3", "epoch 3" or "ballot 3", as the protocol names it. */
static const char *
name_epoch (QuoDeck *self, gint64 epoch)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->network->trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_EPOCH);

  return quo_deck_printf (self, "%s %" G_GINT64_FORMAT,
                          quo_declared_name (field >= 0 ? declaration->fields[field].id : "term"),
                          epoch);
}

/* In a lesson with only one key, a write is just its value, as in the captions. */
QuoPhraseItem *
quo_deck_add_entry (QuoDeck *self, QuoPhrase *phrase, const QuoCardItem *item, double size)
{
  QuoPhraseItem *piece = quo_deck_add_value (self, phrase, item, size);

  piece->is_value = FALSE;
  piece->chip.kind = QUO_CHIP_CELL;
  piece->chip.stamp = NULL;
  piece->amount = (double) item->index;
  if (item->term > 0 && (self->parts & QUO_CARD_TERM) != 0)
    piece->chip.stamp = name_epoch (self, item->term);
  if (item->term > 0)
    piece->chip.tint
      = quo_palette_term_tint (quo_trace_index_palette (self->network->index), item->term);
  if (self->is_lesson && self->surveyed.n_keys == 1 && *item->key != '\0' && *item->value != '\0'
      && strcmp (item->text, quo_deck_printf (self, "%s = %s", item->key, item->value)) == 0)
    piece->chip.text = item->value;
  return piece;
}

void
quo_deck_add_values (QuoDeck *self, QuoPhrase *phrase, const QuoItems *items, double size)
{
  for (guint i = 0; i < items->n; i++)
    quo_deck_add_value (self, phrase, &items->at[i], size);
  if (items->n == 0 || items->n_omitted > 0)
    quo_phrase_add (phrase, QUO_CHIP_MUTED, items->n == 0 ? "–" : "…", size);
}

void
quo_deck_add_cells (QuoDeck *self,
                    QuoPhrase *phrase,
                    const QuoCardVector *cells,
                    gboolean has_names,
                    double size)
{
  char buffer[32];

  for (guint i = 0; i < cells->n; i++)
    {
      const char *count = quo_deck_printf (self, "%" G_GINT64_FORMAT, cells->at[i]);
      QuoPhraseItem *piece = quo_phrase_add (phrase, QUO_CHIP_CELL, count, size);

      piece->amount = i;
      if (!has_names || cells->n > 4)
        continue;
      piece->chip.kind = QUO_CHIP_VALUE;
      piece->chip.stamp = count;
      piece->chip.text
        = quo_deck_printf (self, "%s", quo_trace_label (self->network->trace, i, buffer));
    }
}

static double
entry_width (const QuoChip *chip, QuoMetrics *metrics)
{
  double command = quo_metrics_get_width (metrics, QUO_FONT_STRONG, chip->size, chip->text);
  double term = chip->stamp != NULL
                  ? quo_metrics_get_width (metrics, QUO_FONT_BODY, chip->size, chip->stamp)
                  : chip->size;

  if (chip->width_max > 0)
    command = fmin (command, chip->width_max - ENTRY_PAD * chip->size);
  return fmax (command, term) + ENTRY_PAD * chip->size;
}

double
quo_piece_width (const QuoPhraseItem *piece, QuoMetrics *metrics)
{
  if (piece->index != NULL)
    return entry_width (&piece->chip, metrics);
  return piece->icon > QUO_ICON_STRUCK ? ICON * piece->chip.size
                                       : quo_chip_width (&piece->chip, metrics);
}

double
quo_phrase_width (const QuoPhrase *self, QuoMetrics *metrics)
{
  double width = 0;

  for (guint i = 0; i < self->n; i++)
    width
      += quo_piece_width (&self->at[i], metrics) + (i > 0 ? GAP * self->at[i - 1].chip.size : 0);
  return width;
}

/* Shortens the widest texts, but not below @least units. Returns whether the phrase fits then. */
static gboolean
shorten (QuoPhrase *self, QuoMetrics *metrics, double room, double least)
{
  for (guint round = 0; round < self->n; round++)
    {
      double excess = quo_phrase_width (self, metrics) - room;
      QuoPhraseItem *widest = &self->at[0];

      for (guint i = 1; i < self->n; i++)
        if (quo_piece_width (&self->at[i], metrics) > quo_piece_width (widest, metrics))
          widest = &self->at[i];
      if (excess > 0.5)
        widest->chip.width_max
          = MAX (quo_piece_width (widest, metrics) - excess, least * widest->chip.size);
    }
  return quo_phrase_width (self, metrics) <= room + 0.5;
}

/* Replaces one more piece at the end with an ellipsis. Returns FALSE if only the first is left. */
gboolean
quo_phrase_drop (QuoPhrase *self)
{
  guint n = self->n - (self->at[self->n - 1].chip.kind == QUO_CHIP_MUTED);

  if (n < 2)
    return FALSE;
  self->n = n - 1;
  quo_phrase_add (self, QUO_CHIP_MUTED, "…", self->at[0].chip.size);
  return TRUE;
}

/* Shortens texts, and replaces the last pieces with an ellipsis, or the first ones if @keeps_end.
 * Returns whether the phrase has fitted as it was. */
gboolean
quo_phrase_fit (QuoPhrase *self, QuoMetrics *metrics, double room, gboolean keeps_end)
{
  if (self->n == 0 || quo_phrase_width (self, metrics) <= room + 0.5)
    return TRUE;

  QuoPhraseItem more
    = { .chip = { .kind = QUO_CHIP_MUTED, .text = "…", .size = self->at[0].chip.size } };

  for (guint n_cut = 0; self->n > (n_cut > 0 ? 2U : 1U); n_cut++)
    {
      if (!keeps_end && shorten (self, metrics, room, SHORTENED))
        return FALSE;
      if (n_cut > 0)
        self->n--;
      if (n_cut > 0 && keeps_end)
        memmove (self->at, self->at + 1, self->n * sizeof (QuoPhraseItem));
      self->at[keeps_end ? 0 : self->n - 1] = more;
      if (quo_phrase_width (self, metrics) <= room)
        return FALSE;
    }
  shorten (self, metrics, room, 1);
  return FALSE;
}

static void
draw_vote (QuoScene *scene, QuoPen pen, QuoVote vote, QuoPoint at, double r)
{
  pen.style = vote == QUO_VOTE_NONE ? QUO_STYLE_NODE : QUO_STYLE_TEXT;
  pen.paint = vote == QUO_VOTE_YES ? QUO_PAINT_FILL : QUO_PAINT_STROKE;
  quo_scene_add_ellipse (scene, &pen, at.x, at.y, r, r);
  pen.style = vote == QUO_VOTE_YES ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT;
  if (vote != QUO_VOTE_NONE)
    quo_scene_add_mark (scene, &pen, vote == QUO_VOTE_YES ? QUO_MARK_TICK : QUO_MARK_CROSS, at.x,
                        at.y, r, 0);
}

static void
draw_icon (const QuoPhraseItem *piece, QuoScene *scene, QuoPoint at, float opacity)
{
  double r = 0.55 * piece->chip.size, x = at.x, y = at.y;
  QuoPen pen = { .style = QUO_STYLE_TEXT, .width = (float) (r / 5), .opacity = opacity };

  switch (piece->icon)
    {
    case QUO_ICON_LOCK:
    case QUO_ICON_CRASH:
    case QUO_ICON_PAUSE:
      quo_mark_symbol (&(QuoNotation){ scene, quo_scene_get_metrics (scene),
                                       .size = 0.85 * piece->chip.size },
                       piece->icon == QUO_ICON_LOCK    ? QUO_SYMBOL_LOCK
                       : piece->icon == QUO_ICON_CRASH ? QUO_SYMBOL_CRASH
                                                       : QUO_SYMBOL_PAUSE,
                       (QuoInk){ .opacity = opacity }, at);
      break;
    case QUO_ICON_ARROW:
      pen.style = QUO_STYLE_MESSAGE;
      pen.head = QUO_HEAD_FILLED;
      quo_scene_add_line (scene, &pen, x - r, y, x + r, y);
      break;
    case QUO_ICON_CLOCK:
      quo_scene_add_arc (scene, &pen, x, y, r, 0, 1);
      quo_scene_add_polyline (scene, &pen,
                              (QuoPoint[]){ quo_glyph_point (x, y - 0.65 * r), at,
                                            quo_glyph_point (x + 0.5 * r, y + 0.3 * r) },
                              3);
      break;
    case QUO_ICON_TIMER:
      pen.width *= 2;
      pen.style = QUO_STYLE_AXIS;
      quo_scene_add_arc (scene, &pen, x, y, 0.9 * r, 0, 1);
      pen.style = QUO_STYLE_NODE_RING;
      quo_scene_add_arc (scene, &pen, x, y, 0.9 * r, 0, piece->amount);
      break;
    case QUO_ICON_VOTE:
      draw_vote (scene, pen, (QuoVote) piece->amount, at, r);
      break;
    case QUO_ICON_CROWN:
      quo_glyph_crown (scene, opacity < 1 ? QUO_STYLE_LINK : QUO_STYLE_TEXT, 0, at, 2.1 * r);
      break;

    case QUO_ICON_NONE:
    case QUO_ICON_STRUCK:
    default:
      break;
    }
}

/* A value is the chip of the lanes, joined to its timestamp. It is filled, as in captions and logs. */
static void
draw_value (const QuoChip *chip, QuoScene *scene, QuoPoint middle, double width)
{
  QuoNotation notation = { scene, quo_scene_get_metrics (scene), .size = chip->size };
  QuoValueMark marks[] = {
    { { chip->tint, .opacity = chip->opacity, .is_strong = TRUE },
      chip->is_dashed ? QUO_STORED_PENDING : QUO_STORED_VALUE,
      chip->text },
    { { .opacity = chip->opacity }, QUO_STORED_NOTHING, chip->stamp },
  };
  guint n = chip->stamp != NULL ? 2 : 1;
  QuoPoint size = quo_mark_values_size (&notation, marks, n);

  /* Lanes never cut a value. One without a writer is pale, as in the captions. */
  if (size.x > width + 2 || chip->tint == 0)
    quo_chip_draw (chip, scene, middle.x - width / 2, middle.y);
  else
    quo_mark_values (&notation, marks, n,
                     (QuoPoint){ middle.x - size.x / 2, middle.y - size.y / 2 });
}

/* A log entry has its command above its term, and its index above the box. */
static void
draw_entry (const QuoChip *chip, const char *index, QuoScene *scene, QuoBox box)
{
  QuoPoint at = quo_box_center (box);
  double size = chip->size, apart = chip->stamp != NULL ? 0.6 * size : 0;
  g_autofree char *command = quo_metrics_fit (quo_scene_get_metrics (scene), QUO_FONT_STRONG, size,
                                              chip->text, box.width - ENTRY_PAD * size + 1);
  QuoPen shape = { .style = QUO_STYLE_SOLID,
                   .paint = QUO_PAINT_FILL,
                   .tint = chip->tint,
                   .width = 1.2F,
                   .opacity = chip->opacity };
  QuoPen text = { .style = QUO_STYLE_TEXT_MUTED,
                  .font = QUO_FONT_BODY,
                  .size = (float) size,
                  .align = QUO_ALIGN_MIDDLE,
                  .opacity = chip->opacity };

  quo_scene_add_text (scene, &text, at.x, quo_chip_baseline (size, box.y - 0.65 * size), index);
  if (chip->is_dashed)
    {
      shape.style = QUO_STYLE_NODE;
      shape.paint = QUO_PAINT_AUTO;
      shape.dash = QUO_DASH_DASHED;
      text.style = QUO_STYLE_TEXT;
      text.tint = chip->tint;
    }
  else
    {
      text.style = QUO_STYLE_INVERSE;
      text.opacity = 1;
    }
  quo_glyph_rectangle (scene, &shape, box, 0.35 * size);
  text.font = QUO_FONT_STRONG;
  quo_scene_add_text (scene, &text, at.x, quo_chip_baseline (size, at.y - apart), command);
  text.font = QUO_FONT_BODY;
  if (chip->stamp != NULL)
    quo_scene_add_text (scene, &text, at.x, quo_chip_baseline (size, at.y + apart), chip->stamp);
}

/* @left is the middle of its left edge. A new chip has a halo. */
void
quo_phrase_draw (const QuoPhrase *self, QuoScene *scene, QuoPoint left, float opacity)
{
  double x = left.x;

  for (guint i = 0; i < self->n; i++)
    {
      const QuoPhraseItem *piece = &self->at[i];
      QuoChip chip = piece->chip;
      double width = quo_piece_width (piece, quo_scene_get_metrics (scene));
      double height = piece->index != NULL ? ENTRY_HEIGHT * chip.size : quo_chip_height (chip.size);
      QuoPoint middle = quo_glyph_point (x + width / 2, left.y);

      chip.opacity = opacity;
      if (piece->is_new)
        quo_glyph_rectangle (scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION, .tint = chip.tint,
                                      .paint = QUO_PAINT_FILL, .opacity = 0.28F * opacity),
                             quo_box_grow (quo_box_around (middle, width, height),
                                           0.26 * chip.size),
                             0.55 * chip.size);
      if (piece->icon > QUO_ICON_STRUCK)
        draw_icon (piece, scene, middle, opacity);
      else if (piece->index != NULL)
        draw_entry (&chip, piece->index, scene, quo_box_around (middle, width, height));
      else if (piece->is_value)
        draw_value (&chip, scene, middle, width);
      else
        quo_chip_draw (&chip, scene, x, left.y);
      if (piece->icon == QUO_ICON_STRUCK)
        quo_scene_add_line (scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .width = 1.5F,
                                     .opacity = opacity),
                            x, left.y + 1, x + width, left.y + 1);
      x += width + GAP * chip.size;
    }
}
