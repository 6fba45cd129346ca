/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The named figures of a scenario: stored settings of an export. */

#include "scenario/figure-parts.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_FIGURE_PANELS_MAX 12
/* Of a figure's smallest text, px. */
#define QUO_TEXT_SIZE_MIN 6
#define QUO_TEXT_SIZE_MAX 96

/* All zero is the default figure. The texts belong to the scenario, and NULL means the default. */
typedef struct
{
  const char *name;
  const char *view;
  const char *title;
  const char *caption;
  const char *only; /* a filter */
  const char *theme;
  guint hidden; /* of QuoFigurePart */
  guint model;  /* QuoModel + 1, or 0 */
  QuoTime from;
  QuoTime to;
  guint n_times; /* 0: the whole run; 1: one moment; more: a panel for each */
  QuoTime times[QUO_FIGURE_PANELS_MAX];
  const char *captions[QUO_FIGURE_PANELS_MAX];
  double width;
  double height;
  double text_size;
  gboolean is_transparent;
  gboolean is_all;
  gboolean is_to_scale;
} QuoFigureSpec;

guint quo_scenario_n_figures (QuoScenario *self);
QuoFigureSpec quo_scenario_figure (QuoScenario *self, guint nth);
gboolean quo_scenario_find_figure (QuoScenario *self,
                                   const char *name,
                                   QuoFigureSpec *ret_figure,
                                   GError **error);
gboolean quo_figure_size_parse (const char *text, double *ret_width, double *ret_height);

G_END_DECLS
