/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A diagram as a picture: at its natural size, fitted into a given one, or on as many
 * pages of that size as it takes. */

#include "diagram/diagram.h"
#include "scenario/figures.h"

G_BEGIN_DECLS

/* At most this many pages are drawn. */
#define QUO_PICTURE_PAGES_MAX 200

/* The default figure, px. */
#define QUO_PICTURE_WIDTH     1280
#define QUO_PICTURE_HEIGHT    720
#define QUO_PICTURE_TEXT_SIZE 14
/* The smallest text of a layout, px. */
#define QUO_PICTURE_SMALL_TEXT 11.0
/* It gives the smallest text 13 px, also after rounding. A page that needs less is better split. */
#define QUO_READABLE_SCALE (13.01 / QUO_PICTURE_SMALL_TEXT)

typedef struct
{
  double      width;             /* px; 0: as wide as the content is */
  double      height;            /* px; 0: as high as the content is */
  QuoTime     time;              /* shown; the end of the run when is_whole */
  gboolean    is_whole;
  gboolean    is_decisive;       /* @time was chosen to illustrate the run's sentence */
  gboolean    is_to_scale;
  gboolean    is_folded;         /* what is routine is counted, not drawn */
  gboolean    is_bare;           /* the narration does not apply to this run */
  gboolean    has_all_lifelines; /* pages keep idle participants too */
  GArray     *opened;            /* quiet lines that are not folded, as in QuoView; or NULL */
  guint64     selected;          /* a thing, or 0: lit, with its past and its future */
  guint64     selected_second;   /* compared with it */
  QuoFind    *only;              /* only what fits is drawn, or NULL */
  guint       model;             /* QuoModel + 1, whose verdict is explained; 0: the run's own */
  QuoVerdicts *verdicts;         /* NULL: the run's own */
  gboolean    never_checks;      /* as in QuoView */
  QuoTime     from;              /* only what happens from here ... */
  QuoTime     to;                /* ... to here; 0: to the end */
  const char *title;             /* NULL or empty: none */
  const char *subtitle;          /* the sentence below the title; NULL or empty: none */
  guint       hidden;            /* of QuoFigurePart */
  double      text_size;         /* of the smallest text, px; 0: the natural size */
  gboolean    may_grow;          /* the size is a default, which lane diagrams may exceed */
  gboolean    may_shrink;        /* the text size is a default, which yields to a given size */
  gboolean    has_overview;      /* an excerpt of a workload gets a strip of the whole run */
  gboolean    is_transparent;
  gboolean    is_vector;         /* it is written as SVG, which has no pixel limits */
  guint       n_panels;          /* 0, or at least 2; @time and @is_whole are then ignored */
  QuoTime     panels[QUO_FIGURE_PANELS_MAX];
  const char *captions[QUO_FIGURE_PANELS_MAX]; /* of the panels; NULL: the narration */
  struct QuoWhatIf *what_if; /* borrowed; only the view "figure" draws it; or NULL */
} QuoPicture;

void       quo_picture_extent      (QuoDiagram       *diagram,
                                    const QuoPicture *picture,
                                    double           *ret_width,
                                    double           *ret_height);
char      *quo_picture_tally       (QuoDiagram       *diagram,
                                    const QuoPicture *picture);
QuoScene  *quo_picture_draw        (QuoDiagram       *diagram,
                                    const QuoPicture *picture,
                                    QuoMetrics       *metrics);
QuoScene  *quo_picture_draw_page   (QuoDiagram       *diagram,
                                    const QuoPicture *picture,
                                    QuoMetrics       *metrics);
GPtrArray *quo_picture_draw_pages  (QuoDiagram       *diagram,
                                    const QuoPicture *picture,
                                    QuoMetrics       *metrics,
                                    guint            *ret_n_pages);
QuoScene  *quo_picture_draw_panels (QuoDiagram       *diagram,
                                    const QuoPicture *picture,
                                    QuoMetrics       *metrics);
double     quo_picture_natural_scale (const QuoPicture *picture);
gboolean   quo_picture_is_overview (QuoScene         *page);
void       quo_picture_set_background (const QuoPicture *picture,
                                       QuoScene         *scene);
const QuoStoryStep *quo_picture_step  (const QuoPicture *picture,
                                       QuoRun           *run,
                                       QuoTime           time);
gboolean   quo_picture_step_has_order (const QuoPicture *picture,
                                       QuoRun           *run,
                                       QuoTime           time);

G_END_DECLS
