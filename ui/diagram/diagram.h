/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A diagram: a pure function of (run, time, viewport, theme) to a scene.
 *
 * What may be kept between frames (a layout, an index of the messages) lives in
 * the QuoDiagram and is thrown away with the run it was made from; it never
 * changes what is drawn.
 */

#include "diagram/shared/problem-style.h"
#include "find/find.h"
#include "story/relevance.h"
#include "run/run.h"
#include "run/verdicts.h"
#include "scenario/figure-parts.h"
#include "scene/metrics.h"
#include "scene/scene.h"
#include "sim/thing.h"

G_BEGIN_DECLS

typedef struct _QuoDiagram      QuoDiagram;
typedef struct _QuoDiagramClass QuoDiagramClass;
typedef struct _QuoLaneMap      QuoLaneMap;
typedef struct _QuoRows         QuoRows;
typedef struct _QuoStaging      QuoStaging;

/* What part is looked at, and how. Sizes in px; offsets in content px. */
typedef struct
{
  double             width;
  double             height;
  double             x;               /* content point at the left edge */
  double             y;               /* content point at the top edge */
  double             full_width;      /* before the view was cropped; 0: it was not */
  double             zoom;            /* 1: natural size */
  QuoTime            time;            /* shown */
  guint64            selected;        /* a thing, or 0 */
  guint64            selected_second; /* to compare with, or 0 */
  guint64            hovered;
  GArray            *emphasized;      /* of guint: participants to look at; or NULL */
  QuoFind           *find;            /* highlights, or see quo_view_is_filtered(); or NULL */
  guint              model;           /* explained QuoModel + 1; 0: the run's own */
  QuoVerdicts       *verdicts;        /* NULL: the run's own; see quo_view_verdicts() */
  gboolean           never_checks;    /* without @verdicts none are drawn, so nothing blocks */
  /* The problems to call out. NULL stands for those of the run. */
  const QuoProblems *problems;
  QuoRelevance      *focus;           /* the levels of events; NULL: the run's own */
  QuoLevel           lowest;          /* messages below this level are counted, not drawn */
  guint              hidden;          /* of QuoFigurePart */
  gboolean           is_to_scale;     /* sequence: true slopes; else even spacing */
  GArray            *expanded;        /* of guint32: the counts that are expanded; or NULL */
  QuoTime            split;           /* no count has messages from both sides; 0: none */
  gboolean           is_whole;        /* export: everything, no veil after the time */
  QuoTime            from;            /* the time range of a picture; both 0: the whole run */
  QuoTime            to;
  gboolean           has_part_before; /* another band or page shows what precedes this one */
  gboolean           has_part_after;
  gboolean           has_all_lifelines; /* a crowded picture keeps idle participants too */
  gboolean           is_bare;         /* the story is left out */
  gboolean           is_overview;     /* all lifelines are in sight, however many they are */
  gboolean           is_picture;      /* nobody can click on it */
  gboolean           is_moving;       /* a frame of an animation */
  gboolean           is_presented;    /* for a projector: names, values, answers */
  gboolean           has_buttons;     /* buttons are drawn, as in the window */
  gboolean           hides_future;    /* nothing after @time is drawn, listed or selectable */
  const QuoTime     *panels;          /* the times of all panels of a figure, or NULL */
  guint              n_panels;
  guint              panel;           /* the index of this one; its time is @time */
  const QuoStaging  *staging;         /* in a lesson, see shared/staging.h; or NULL */
  gboolean           is_beside_graph; /* another pane shows the network view */
  gboolean           shows_future;    /* lanes do not fade what follows @time */
  const QuoLaneMap  *frozen;          /* the layout to keep during a drag, or NULL */
  double             thaw;            /* from 0, that layout, to 1, the run's own */
} QuoView;

/* A zoom of 0 counts as 1. */
static inline double
quo_view_zoom (const QuoView *view)
{
  return view->zoom > 0 ? view->zoom : 1;
}

static inline gboolean
quo_view_shows (const QuoView *view,
                QuoFigurePart  part)
{
  return (view->hidden & part) == 0;
}

/* Whether only the matches of the search are drawn. They are the subject then. */
static inline gboolean
quo_view_is_filtered (const QuoView *view)
{
  return view->find != NULL && view->lowest == QUO_LEVEL_SUBJECT;
}

static inline gboolean
quo_view_emphasizes (const QuoView *view,
                     guint          participant)
{
  for (guint i = 0; view->emphasized != NULL && i < view->emphasized->len; i++)
    if (g_array_index (view->emphasized, guint, i) == participant)
      return TRUE;
  return FALSE;
}

static inline QuoRelevance *
quo_view_relevance (const QuoView *view,
                    QuoRun        *run)
{
  return view->focus != NULL ? view->focus : quo_run_relevance (run);
}

/* The verdicts to draw, or NULL. The first call for a run may check its whole history. */
static inline QuoVerdicts *
quo_view_verdicts (const QuoView *view,
                   QuoRun        *run)
{
  return view->verdicts != NULL || view->never_checks ? view->verdicts : quo_run_verdicts (run);
}

/* A stretch of the time axis, in content px. */
typedef struct
{
  double   from;
  double   to;
  double   head;        /* size of the names, which do not scroll, px */
  double   axis;        /* size of the strip with the times, px */
  gboolean is_sideways; /* time runs to the right */
} QuoStrip;

/* Where the keyboard goes from what is selected. */
typedef enum
{
  QUO_WALK_BACK,
  QUO_WALK_ON,
  QUO_WALK_UP,
  QUO_WALK_DOWN,
  QUO_WALK_VIOLATION /* the next thing that is to blame */
} QuoWalk;

struct _QuoDiagramClass
{
  const char *id;      /* "sequence" */
  const char *title;   /* "Sequence", marked for translation */
  const char *summary;
  gboolean    fills;          /* at zoom 1 all of time fills the width */
  gboolean    has_lifelines;  /* lifelines can be reordered and collapsed */
  /* Whether this run has anything to show in it. */
  gboolean  (*is_offered) (QuoRun *run);
  /* Whether it draws verdicts even if no model is selected. NULL: never. */
  gboolean  (*shows_verdicts) (QuoRun *run);
  /* The run and the metrics outlive the result, which needs no references to them. */
  gpointer  (*create)     (QuoRun *run, QuoMetrics *metrics);
  void      (*destroy)    (gpointer self);
  /* Reads the whole trace ahead of the first frame; may be NULL. Like create (), it may run
   * on another thread. */
  void      (*prepare)    (gpointer self, const QuoView *view);
  /* Natural size of the whole content at the given zoom, px. */
  void      (*extent)     (gpointer self, const QuoView *view,
                           double *ret_width, double *ret_height);
  void      (*draw)       (gpointer self, const QuoView *view, QuoScene *scene);
  /* Where the view should stand so that the time shown can be seen; NULL when
   * the view does not scroll with time. */
  void      (*follow)     (gpointer self, QuoView *view);
  /* What lies between two times on the axis that runs with time; NULL when there is
   * no such axis. */
  void      (*strip)      (gpointer self, const QuoView *view, QuoTime from, QuoTime to,
                           QuoStrip *ret_strip);
  /* Lays out that axis. NULL if the diagram does not arrange its events in rows. */
  void      (*rows)       (gpointer self, const QuoView *view, QuoRows *ret_rows);
  /* See shared/lane-map.h. NULL if the diagram has no lanes. */
  QuoLaneMap *(*map_lanes) (gpointer self, const QuoView *view);
  /* What the part in sight leaves out, as a sentence, or NULL. */
  char     *(*tally)      (gpointer self, const QuoView *view);
  /* Moves a thing to (x, y) in the drawing only, and returns its position from 0 to 1 as a
   * scenario stores it. Returns FALSE if the thing cannot be dragged. */
  gboolean  (*drag)       (gpointer self, const QuoView *view, guint64 thing,
                           double x, double y, double *ret_x, double *ret_y);
  /* Takes the positions of the nodes from @scenario instead of the run's own. May be NULL. */
  void      (*arrange)    (gpointer self, QuoScenario *scenario);
  /* What the keyboard selects next, or 0; moves @view to where it can be seen. NULL:
   * things are walked in the order in which they are read. */
  guint64   (*walk)       (gpointer self, QuoView *view, QuoWalk walk);
  /* The run was extended: the trace has grown. */
  void      (*extended)   (gpointer self);
  /* Draws the legend that all panels share, from (0, 0) and at most view->width wide. Returns
   * its height. NULL: the last panel draws the legend itself. */
  double    (*legend)     (gpointer self, const QuoView *view, QuoScene *scene);
  /* Draws the row names that stand left of a row of panels, from (0, 0), for panels of the size
   * of @view. Returns their width. NULL: each panel has its own names. */
  double    (*row_names)  (gpointer self, const QuoView *view, QuoScene *scene);
};

const QuoDiagramClass * const *quo_diagram_classes  (void);
const QuoDiagramClass *quo_diagram_class_find       (const char            *id);

QuoDiagram            *quo_diagram_new              (const QuoDiagramClass *klass,
                                                     QuoRun                *run,
                                                     QuoMetrics            *metrics);
void                   quo_diagram_free             (QuoDiagram            *self);
const QuoDiagramClass *quo_diagram_class            (QuoDiagram            *self);
QuoRun                *quo_diagram_run              (QuoDiagram            *self);
void                   quo_diagram_prepare          (QuoDiagram            *self,
                                                     const QuoView         *view);
void                   quo_diagram_extent           (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     double                *ret_width,
                                                     double                *ret_height);
void                   quo_diagram_draw             (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     QuoScene              *scene);
gboolean               quo_diagram_follow           (QuoDiagram            *self,
                                                     QuoView               *view);
gboolean               quo_diagram_drag             (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     guint64                thing,
                                                     double                 x,
                                                     double                 y,
                                                     double                *ret_x,
                                                     double                *ret_y);
gboolean               quo_diagram_arrange          (QuoDiagram            *self,
                                                     QuoScenario           *scenario);
gboolean               quo_diagram_strip            (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     QuoTime                from,
                                                     QuoTime                to,
                                                     QuoStrip              *ret_strip);
QuoTime                quo_diagram_time_at          (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     double                 place);
QuoLaneMap            *quo_diagram_map_lanes        (QuoDiagram            *self,
                                                     const QuoView         *view);
double                 quo_diagram_carry            (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     double                 place,
                                                     const QuoView         *other);
double                 quo_diagram_cut              (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     double                 from,
                                                     double                 to);
char                  *quo_diagram_tally            (QuoDiagram            *self,
                                                     const QuoView         *view);
guint64                quo_diagram_walk             (QuoDiagram            *self,
                                                     QuoView               *view,
                                                     QuoWalk                walk);
void                   quo_diagram_extended         (QuoDiagram            *self);
double                 quo_diagram_legend           (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     QuoScene              *scene);
double                 quo_diagram_row_names        (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     QuoScene              *scene);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoDiagram, quo_diagram_free)

G_END_DECLS
