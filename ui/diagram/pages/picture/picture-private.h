/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

/* Nobody reads a page that is drawn smaller. It becomes an excerpt or an overview. */
#define QUO_PAGE_SCALE_MIN 0.4
/* That of the default page. */
#define QUO_PAGE_SCALE (QUO_PICTURE_TEXT_SIZE / QUO_PICTURE_SMALL_TEXT)

typedef struct
{
  QuoMetrics *metrics;
  double      scale;      /* the largest to use; 0: the natural one */
  guint       n_periods;  /* out: omissions that only name the period around a moment */
  gboolean    is_partial; /* out: the page is an excerpt or an overview */
} QuoPageAttempt;

typedef QuoScene *(*QuoPageFunc) (QuoDiagram       *diagram,
                                  const QuoPicture *picture,
                                  QuoPageAttempt   *attempt);

QuoScene *quo_picture_shrink_to_fit (QuoDiagram       *diagram,
                                     const QuoPicture *picture,
                                     QuoMetrics       *metrics,
                                     QuoPageFunc       draw);

QuoView quo_picture_view          (QuoDiagram       *diagram,
                                   const QuoPicture *picture);
void    quo_picture_fit           (QuoDiagram       *diagram,
                                   QuoView          *view);

gboolean quo_picture_follows_step (const QuoPicture *picture,
                                   QuoRun           *run);
void    quo_picture_cede_legend   (QuoDiagram       *diagram,
                                   QuoView          *view);
QuoScene *quo_picture_trim_legend (QuoScene         *legend,
                                   double            height);
QuoScene *quo_picture_draw_legend (QuoDiagram       *diagram,
                                   const QuoPicture *picture,
                                   const QuoView    *view);
char   *quo_picture_count         (QuoDiagram       *diagram,
                                   const QuoView    *view);
char   *quo_picture_footnote      (QuoDiagram       *diagram,
                                   const QuoView    *view,
                                   QuoScene         *scene);
guint   quo_picture_report_scrolling (QuoDiagram    *diagram,
                                      const QuoView *view,
                                      QuoScene      *scene);

G_END_DECLS
