/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts phrases in the free room between cards, on one line or on two. */

#include "diagram/views/network/cards/deck-private.h"

#include "scene/direction.h"

#include <math.h>
#include <string.h>

/* Returns line 0 or 1 of a label that has two. */
static QuoPhrase
take_line (const QuoPhrase *self, guint nth)
{
  QuoPhrase line = { nth == 0 ? self->n_upper : self->n - self->n_upper };

  memcpy (line.at, &self->at[nth == 0 ? 0 : self->n_upper], line.n * sizeof (QuoPhraseItem));
  return line;
}

static QuoPhrase
reverse_line (const QuoPhrase *self)
{
  QuoPhrase line = { self->n };

  for (guint i = 0; i < self->n; i++)
    line.at[i] = self->at[self->n - 1 - i];
  return line;
}

/* Both halves of such a piece would get the sign. */
static gboolean
has_sign (const QuoPhraseItem *piece)
{
  return piece->chip.kind == QUO_CHIP_GOOD || piece->chip.kind == QUO_CHIP_BAD;
}

/* Breaks a label into the narrowest two lines, after a piece or at a space. Returns FALSE if it
 * cannot be broken. */
gboolean
quo_deck_break_phrase (QuoDeck *self, QuoPhrase *phrase)
{
  const QuoPhrase whole = *phrase;

  if (quo_deck_phrase_box (self, phrase).width > 2 * self->seated.width)
    return FALSE;
  for (guint i = 0; i < whole.n && whole.n < G_N_ELEMENTS (whole.at); i++)
    for (const char *text = whole.at[i].chip.text, *at = text; at != NULL && *at != '\0';)
      {
        QuoPhrase broken = whole;

        at += 1 + strcspn (at + 1, " ");
        broken.n_upper = i + 1;
        if (*at == ' ' && !has_sign (&whole.at[i]))
          {
            memcpy (&broken.at[i + 1], &whole.at[i], (broken.n++ - i) * sizeof (QuoPhraseItem));
            broken.at[i].chip.text = quo_deck_printf (self, "%.*s", (int) (at - text), text);
            broken.at[i].chip.stamp = NULL;
            broken.at[i + 1].chip.text = at + 1;
          }
        if (quo_deck_phrase_box (self, &broken).width < quo_deck_phrase_box (self, phrase).width)
          *phrase = broken;
      }
  return phrase->n_upper > 0;
}

/* Returns the size of a phrase, as a box at the origin. */
QuoBox
quo_deck_phrase_box (QuoDeck *self, const QuoPhrase *phrase)
{
  double height = 0;

  for (guint i = 0; i < phrase->n; i++)
    height = MAX (height, phrase->at[i].chip.kind == QUO_CHIP_PERSON
                              || phrase->at[i].chip.kind >= QUO_CHIP_GOOD
                            ? 1.4 * phrase->at[i].chip.size
                            : quo_chip_height (phrase->at[i].chip.size));
  if (phrase->n_upper == 0)
    return quo_glyph_box (0, 0, quo_phrase_width (phrase, self->network->metrics), height);

  QuoPhrase upper = take_line (phrase, 0), lower = take_line (phrase, 1);

  return quo_glyph_box (0, 0,
                        fmax (quo_phrase_width (&upper, self->network->metrics),
                              quo_phrase_width (&lower, self->network->metrics)),
                        2 * height);
}

/* Draws a phrase in @box if that is free, and then keeps others out of it. */
gboolean
quo_deck_put (QuoDeck *self, const QuoPhrase *phrase, QuoBox box, float opacity)
{
  if (!quo_labeler_is_free (self->network->labeler, &box))
    return FALSE;
  quo_labeler_block (self->network->labeler, &box);
  /* Plain text hides the lines behind it, but not a band. */
  if (self->banded == 0
      && (phrase->at[0].chip.kind == QUO_CHIP_PERSON || phrase->at[0].chip.kind >= QUO_CHIP_GOOD))
    quo_glyph_rectangle (self->scene,
                         QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH,
                                  .opacity = 0.8F),
                         box, 4);
  for (guint n = phrase->n_upper > 0 ? 2 : 1, i = 0; i < n; i++)
    {
      QuoPhrase line = n > 1 ? take_line (phrase, i) : *phrase;
      double indent
        = n > 1 ? (box.width - quo_phrase_width (&line, self->network->metrics)) / 2 : 0;

      if (phrase->is_sentence && quo_text_is_right_to_left (phrase->at[0].chip.text))
        line = reverse_line (&line);
      quo_phrase_draw (&line, self->scene,
                       quo_glyph_point (box.x + indent, box.y + box.height * (i + 0.5) / n),
                       opacity);
    }
  return TRUE;
}

/* Whether a label in @box for the person in @owner would stand nearer to someone else. */
static gboolean
suggests_other_person (const QuoDeck *self, QuoBox owner, QuoBox box)
{
  QuoPoint middle = quo_box_center (box), own = quo_box_center (owner);
  gboolean is_person = FALSE, is_nearer = FALSE;

  for (guint who = self->n_nodes; !self->is_lesson && who < self->n_seats; who++)
    {
      QuoPoint at = quo_box_center (self->seating.boxes[who]);

      if (!quo_deck_has_seat (self, who))
        continue;
      if (hypotf (at.x - own.x, at.y - own.y) < 1)
        is_person = TRUE;
      else
        is_nearer |= hypotf (at.x - middle.x, at.y - middle.y)
                     < hypotf (own.x - middle.x, own.y - middle.y);
    }
  return is_person && is_nearer;
}

/* Draws a phrase on a free side of @other, preferably one without lines, and the one in
 * @direction. */
gboolean
quo_deck_put_beside (QuoDeck *self,
                     const QuoPhrase *phrase,
                     QuoBox other,
                     QuoPoint direction,
                     float opacity)
{
  QuoBox size = quo_deck_phrase_box (self, phrase);
  QuoPoint middle = quo_box_center (other);
  double gap = 0.3 * self->seating.unit, slide = fabsf (size.width - other.width) / 2;
  double dx = copysign ((other.width + size.width) / 2 + gap, direction.x);
  double dy = copysign ((other.height + size.height) / 2 + gap, direction.y);
  gboolean is_sideways = fabsf (direction.x) > 1.5F * fabsf (direction.y);
  const double offsets[][2] = { { is_sideways ? dx : 0, is_sideways ? 0 : dy },
                                { 0, dy },
                                { slide, dy },
                                { -slide, dy },
                                { dx, 0 },
                                { -dx, 0 },
                                { 0, -dy },
                                { slide, -dy },
                                { -slide, -dy },
                                { dx, dy },
                                { -dx, dy },
                                { dx, -dy },
                                { -dx, -dy } };

  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < G_N_ELEMENTS (offsets); i++)
      {
        QuoBox box
          = quo_box_around (quo_glyph_point (middle.x + offsets[i][0], middle.y + offsets[i][1]),
                            size.width, size.height);

        /* Above or below, a long label slides along the edge of the pane. */
        if (offsets[i][0] == 0)
          box.x = (float) MAX (MIN (box.x, self->seated.width - 3 - box.width), 3);
        if ((pass == 1 || !quo_deck_covers_line (self, box, TRUE))
            && !suggests_other_person (self, other, box)
            && quo_deck_put (self, phrase, box, opacity))
          return TRUE;
      }
  return FALSE;
}
