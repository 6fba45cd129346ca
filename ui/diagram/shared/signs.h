/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A legend: signs with their meanings, which flow over centred lines. */

#include "scene/scene.h"

G_BEGIN_DECLS

#define QUO_SIGNS_MAX  32
#define QUO_SIGNS_LINE 17.0

typedef enum
{
  QUO_SIGN_NONE,
  QUO_SIGN_DOT,
  QUO_SIGN_RING,
  QUO_SIGN_CELL,
  QUO_SIGN_CORNER,
  QUO_SIGN_CROWN,
  QUO_SIGN_DIAMOND,
  QUO_SIGN_TRIANGLE,
  QUO_SIGN_TAG,
  QUO_SIGN_LINE,
  QUO_SIGN_UPRIGHT, /* a vertical line */
  QUO_SIGN_ORIGIN,  /* a dot with a ring */
  QUO_SIGN_HALO,
  QUO_SIGN_REPLACED, /* a dot on a disc */
  QUO_SIGN_SHADE /* a step of the scale of rounds, with its text inside; it has no gap before it */
} QuoSignShape;

typedef struct
{
  QuoSignShape shape;
  QuoPen pen;
  char *text;
} QuoSign;

/* All zero is an empty legend. */
typedef struct
{
  QuoSign signs[QUO_SIGNS_MAX];
  guint n;
} QuoSigns;

void quo_signs_add (QuoSigns *self, QuoSignShape shape, const QuoPen *pen, const char *text);
void quo_signs_clear (QuoSigns *self);
guint quo_signs_count_lines (const QuoSigns *self, QuoMetrics *metrics, double width);
guint quo_signs_draw (const QuoSigns *self, QuoScene *scene, QuoBox box);
double quo_signs_draw_all (const QuoSigns *self, QuoScene *scene, double width);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoSigns, quo_signs_clear)

G_END_DECLS
