/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes the picture of a view on a thread. */

#include "document/job.h"
#include "export/request.h"
#include "widget/diagram-view.h"

G_BEGIN_DECLS

typedef struct
{
  QuoExportFormat format;
  double          scale;
  QuoThemeKind    theme;
  gboolean        is_whole; /* all of the run, not just what the view shows */
  const char     *page;     /* of a whole run, as in quo_export_set_page(); NULL: one picture */
  gboolean        has_selection; /* lit as in the window, and compared */
  gboolean        has_all_lifelines; /* of pages; see QuoPicture */
  QuoTime         from;     /* of a whole run only what is from here ... */
  QuoTime         to;       /* ... to here; 0: to the end */
  const char     *title;    /* of pages; NULL: the scenario's */
  const char     *subtitle; /* of pages; NULL: the scenario's summary */
  QuoAnimation    animation; /* of a whole run; in memory it is its poster */
} QuoPictureChoice;

QuoScene  *quo_export_in_sight (QuoDiagramView         *widget);
QuoPicture quo_export_picture  (QuoDiagramView         *widget,
                                const QuoPictureChoice *choice);
QuoJob    *quo_export_start    (QuoDocument            *document,
                                QuoDiagramView         *widget,
                                const QuoPictureChoice *choice,
                                const char             *path,
                                QuoJobDone              done,
                                gpointer                user_data,
                                GError                **error);

G_END_DECLS
