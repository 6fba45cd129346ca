/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The objects of a run at any size. Cards, messages, captions and strips all draw them here, so
 * that a name in a sentence looks like its object. */

#include "scene/scene.h"

G_BEGIN_DECLS

/* The opacity of context. */
#define QUO_CHIP_CONTEXT 0.4F

typedef enum
{
  QUO_CHIP_VALUE,   /* filled with its writer's tint; grey without one */
  QUO_CHIP_NODE,    /* a node's name in an outline */
  QUO_CHIP_PERSON,  /* a client's name, or any strong text, in its tint */
  QUO_CHIP_MESSAGE, /* a pill with the kind of a message */
  QUO_CHIP_CELL,    /* a log entry, filled with its term's tint; outlined without one */
  QUO_CHIP_GOOD,    /* a tick in a green disc, and then the text */
  QUO_CHIP_BAD,     /* a cross in a red disc, and then the text */
  QUO_CHIP_TEXT,    /* plain text */
  QUO_CHIP_MUTED,   /* secondary text */
} QuoChipKind;

typedef struct
{
  QuoChipKind kind;
  const char *text;  /* NULL for a sign alone */
  const char *stamp; /* a value's timestamp, attached to its right; or NULL */
  guint tint;
  gboolean is_dashed; /* a pending value, an uncommitted entry, or a crashed node */
  double size;        /* of the font, px */
  double width_max;   /* a longer text is ellipsized; 0: no limit */
  float opacity;      /* 0 counts as 1 */
  guint64 id;         /* 0: that of the group around it */
  const char *title;  /* or NULL */
} QuoChip;

#define QUO_CHIP(...) (&(const QuoChip){ __VA_ARGS__ })

double quo_chip_height (double size);
double quo_chip_baseline (double size, double middle);
double quo_chip_width (const QuoChip *chip, QuoMetrics *metrics);
double quo_chip_draw (const QuoChip *chip, QuoScene *scene, double left, double middle);
void quo_chip_draw_person (QuoScene *scene, const QuoPen *pen, QuoPoint center, double radius);

G_END_DECLS
