/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts that an author can leave out of a picture. */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_FIGURE_TITLE = 1 << 0,
  QUO_FIGURE_LEGEND = 1 << 1,
  QUO_FIGURE_AXIS = 1 << 2,
  QUO_FIGURE_NARRATION = 1 << 3, /* captions, numbered notes and the summary */
  QUO_FIGURE_CARDS = 1 << 4,     /* explanatory cards and panels beside the diagram */
  QUO_FIGURE_MODELS = 1 << 5,    /* the hierarchy of consistency models */
  QUO_FIGURE_VERDICT = 1 << 6,   /* the conclusion, and every mark of a verdict */
  QUO_FIGURE_LAMPORT = 1 << 7,
  QUO_FIGURE_VECTORS = 1 << 8,
  QUO_FIGURE_COUNTS = 1 << 9,   /* of omitted messages and of transitions */
  QUO_FIGURE_OVERVIEW = 1 << 10 /* the strip of the whole run below an excerpt */
} QuoFigurePart;

#define QUO_N_FIGURE_PARTS 11

/* The id of the part 1 << i is at i. Ends with NULL. */
extern const char *const quo_figure_part_ids[];

gboolean quo_figure_parts_parse (const char *text, guint *ret_parts, GError **error);

G_END_DECLS
