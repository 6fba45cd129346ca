/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes the picture of a view on a thread. */

#include "document/job.h"
#include "export/request.h"
#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

/* The picture of a lesson, as it was on the screen. */
typedef struct
{
  QuoScene *scene;
  QuoRun   *run;
  QuoTime   time;
} QuoShownStep;

typedef struct
{
  const QuoShownStep *step;  /* instead of a view or figure; or NULL */
  QuoFigureSpec   figure;    /* without a view: the widget's, unless @is_figure */
  gboolean        is_figure; /* the widget's filter, folding and spacing do not apply */
  QuoExportFormat format;
  double          scale;
  QuoThemeKind    theme;
  gboolean        follows_viewer; /* an SVG is light or dark as its viewer prefers */
  gboolean        is_whole; /* all of the run or the figure's times, not what the widget shows */
  const char     *page;     /* of a whole run, as in quo_export_set_page(); NULL: one picture */
  gboolean        has_selection; /* lit as in the window, and compared */
  gboolean        has_all_lifelines; /* of pages; see QuoPicture */
  QuoAnimation    animation; /* of a whole run; in memory it is its poster */
  gboolean        is_english; /* only if quo_export_can_be_english(); the view is drawn anew */
  gboolean        follows_playhead; /* with @is_whole, a view of one moment shows the widget's */
  gboolean        is_in_steps; /* slides; in memory they are one of them */
  guint           slide;       /* that one, as in QuoExportRequest */
  gboolean        is_paged;    /* their SVG is a file for each, and not a loop */
} QuoPictureChoice;

gboolean  quo_export_can_be_english (QuoDiagramView      *widget);
const QuoDiagramClass *quo_export_find_pair (QuoDiagramView *one, QuoDiagramView *other);
gboolean  quo_export_is_in_sight (QuoDiagramView         *widget,
                                  const QuoPictureChoice *choice);
QuoJob   *quo_export_start       (QuoDocument            *document,
                                  QuoDiagramView         *widget,
                                  const QuoPictureChoice *choice,
                                  const char             *path,
                                  QuoJobDone              done,
                                  gpointer                user_data,
                                  GError                **error);
QuoJob   *quo_export_preview     (QuoDocument            *document,
                                  QuoDiagramView         *widget,
                                  const QuoPictureChoice *choice,
                                  int                     width,
                                  int                     height,
                                  QuoJobDone              done,
                                  gpointer                user_data,
                                  GError                **error);
QuoJob   *quo_export_find_parts  (QuoDocument            *document,
                                  QuoDiagramView         *widget,
                                  const QuoPictureChoice *choice,
                                  QuoJobDone              done,
                                  gpointer                user_data);

G_END_DECLS
