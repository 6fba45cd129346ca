/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The export of a view of a run. The window and the command line both make this request. */

#include "export/animation.h"
#include "scenario/course.h"

G_BEGIN_DECLS

typedef struct
{
  QuoRun *run;
  const QuoDiagramClass *view; /* NULL: the view that suits the run and the request */
  QuoScenario *positions; /* a later version of the scenario, for its node positions; or NULL */
  const char *source;     /* the name of the input file, or NULL */
  QuoPicture picture;     /* a NULL title or subtitle stands for that of the run */
  const char *filter;     /* the words of picture.only, if that is NULL; or NULL */
  QuoScene *scene;        /* drawn already at picture.time, and only to be written; or NULL */
  gboolean is_paged;
  /* The beats that hold between picture.from and picture.to: a lesson page if the animation is a
   * QUO_ANIMATION_PAGE, a GIF if it is one, and otherwise in options.format. SVG is one loop unless
   * @is_paged. */
  gboolean is_in_steps;
  guint slide;            /* that stands for all of them in memory, from 1; 0: the decisive one */
  gboolean shows_lamport; /* slides have Lamport timestamps beside their vectors */
  QuoCourse *course; /* instead of a run: a site in the directory @path; only the options apply */
  const char *web_page; /* the address at which a site's lessons can be changed, or NULL */
  QuoAnimation animation;
  QuoExportOptions options; /* the request fills in their info */
  const char *path;         /* NULL: into memory, where an animation is its poster */
} QuoExportRequest;

typedef struct
{
  QuoScene *scene;
  QuoTime time; /* of its step; QUO_TIME_NEVER for the slides of a lesson */
  gboolean is_headline;
} QuoExportedSlide;

typedef struct
{
  char **paths;                /* the files that were written; NULL without a path */
  GBytes *bytes;               /* NULL with a path */
  char *warning;               /* about other files that are named like these, or NULL */
  char *glyph_warning;         /* about characters that a PNG or PDF draws as boxes, or NULL */
  const char *size_warning;    /* about a PNG that was too large for one file, or NULL */
  char *tally;                 /* what a still picture leaves out, or NULL */
  gboolean is_overview;        /* the run was too large for its details to be drawn */
  double scale;                /* below 1 if a page has shrunk the text below 13 px */
  char **omissions;            /* what did not fit, as warnings; never NULL */
  char **failures;             /* of a site: the errors of the lessons that were left out */
  const QuoDiagramClass *view; /* that was drawn */
  double width;                /* of the first page or the poster, px before options.scale */
  double height;
  guint n_slides;
  GArray *slides;            /* of QuoExportedSlide, for slides without a path; or NULL */
  QuoAnimationLength length; /* of the animation of a poster */
} QuoExportResult;

gboolean quo_export_set_page (QuoPicture *picture, const char *name);
void quo_export_request_set_figure (QuoExportRequest *self, const QuoFigureSpec *figure);
QuoExportResult *quo_export (const QuoExportRequest *request, GError **error);
void quo_export_result_free (QuoExportResult *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoExportResult, quo_export_result_free)

G_END_DECLS
