/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A diagram: a pure function of (run, time, viewport, theme) to a scene.
 *
 * What may be kept between frames (a layout, an index of the messages) lives in
 * the QuoDiagram and is thrown away with the run it was made from; it never
 * changes what is drawn.
 */

#include "diagram/view.h"
#include "scene/metrics.h"
#include "scene/scene.h"
#include "trace/thing.h"

G_BEGIN_DECLS

typedef struct _QuoDiagram      QuoDiagram;
typedef struct _QuoDiagramClass QuoDiagramClass;
typedef struct _QuoRows         QuoRows;

/* A stretch of the time axis, in content px. */
typedef struct
{
  double   from;
  double   to;
  double   head;        /* size of the names, which do not scroll, px */
  double   axis;        /* size of the strip with the times, px */
  gboolean is_sideways; /* time runs to the right */
} QuoStrip;

/* The layout in which an edit was made. */
typedef struct
{
  QuoLaneMap *map;         /* NULL for none */
  QuoTime     anchor;      /* of the edited mark */
  double      width, zoom; /* of the view; with others, the layout does not apply */
} QuoSteadyLayout;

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
  gboolean    has_touch_ups;  /* arrange () takes a scenario's touch-ups, not its positions */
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
  /* Keeps the marks where @steady has them, as far as they have room. May be NULL. */
  void      (*steady)     (gpointer self, const QuoSteadyLayout *steady);
  /* What the part in sight leaves out, as a sentence, or NULL. */
  char     *(*tally)      (gpointer self, const QuoView *view);
  /* What the reader of a picture must know about its layout, as a sentence, or NULL. */
  char     *(*remark)     (gpointer self, const QuoView *view);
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
  /* Draws the legend of a page, from (0, 0) and at most view->viewport.width wide, even if @view
   * hides its own. Returns its height. NULL: the diagram, or its last panel, keeps its legend. */
  double    (*legend)     (gpointer self, const QuoView *view, QuoScene *scene);
  /* Draws the row names that stand left of a row of panels, from (0, 0), for panels of the size
   * of @view. Returns their width. NULL: each panel has its own names. */
  double    (*row_names)  (gpointer self, const QuoView *view, QuoScene *scene);
};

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
double                 quo_diagram_event_place      (QuoDiagram            *self,
                                                     const QuoView         *view,
                                                     guint32                event);
QuoLaneMap            *quo_diagram_map_lanes        (QuoDiagram            *self,
                                                     const QuoView         *view);
void                   quo_diagram_steady           (QuoDiagram            *self,
                                                     const QuoSteadyLayout *steady);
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
char                  *quo_diagram_remark           (QuoDiagram            *self,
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
