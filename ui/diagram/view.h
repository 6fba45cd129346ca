/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a caller asks of a diagram: its content, the viewport, and the state of the interaction. */

#include "answer/problems.h"
#include "find/find.h"
#include "run/run.h"
#include "run/verdicts.h"
#include "scenario/figure-parts.h"
#include "story/relevance/relevance.h"

G_BEGIN_DECLS

typedef struct _QuoLaneMap QuoLaneMap;
typedef struct _QuoStaging QuoStaging;

/* Where the diagram is drawn. Sizes are in px, and offsets in content px. */
typedef struct
{
  double width, height;
  double x, y;       /* the content point at the top left */
  double full_width; /* before the view was cropped; 0: it was not */
  double zoom;       /* 1: natural size */
  double stretch;    /* that lanes keep, from their QuoLaneMap; 0: a short run fills the view */
  gboolean has_part_before; /* another band or page shows what precedes this one */
  gboolean has_part_after;
  gboolean is_beside_graph; /* another pane shows the network view */
  gboolean is_smallest;     /* the page cannot shrink the diagram any further */
  gboolean is_tight;        /* rows have no more space between them than they need */
  const QuoTime *panels;    /* the times of all panels of a figure, or NULL */
  guint n_panels;
  guint panel; /* the index of this one */
} QuoViewport;

/* What is drawn. A cached layout has this in its key, and quo_view_content_equal() must compare
 * every member. */
typedef struct
{
  QuoTime from, to;            /* the time range of a picture; both 0: the whole run */
  QuoFind *find;               /* highlights, or see quo_view_is_filtered(); or NULL */
  QuoRelevance *focus;         /* the levels of events; NULL: the run's own */
  guint64 update;              /* selects the update of an epidemic, without a mark; or 0 */
  QuoLevel lowest;             /* messages below this level are counted, not drawn */
  GArray *expanded;            /* of guint32: the counts that are expanded; or NULL */
  QuoTime split;               /* no count has messages from both sides; 0: none */
  guint model;                 /* explained QuoModel + 1; 0: the run's own */
  QuoVerdicts *verdicts;       /* NULL: the run's own; see quo_view_verdicts() */
  gboolean never_checks;       /* without @verdicts none are drawn, so nothing blocks */
  const QuoProblems *problems; /* to call out; NULL: the run's own */
  guint hidden;                /* of QuoFigurePart */
  gboolean is_to_scale;        /* distances are proportional to time */
  gboolean has_all_lifelines;  /* a crowded picture keeps idle participants too */
  gboolean is_bare;            /* the story is left out */
  gboolean is_overview;        /* all lifelines are in sight, however many they are */
  gboolean is_revealed;        /* slides show it in steps, and their sentences explain it */
  gboolean hides_future;       /* nothing after the time shown is drawn, listed or selectable */
  const QuoStaging *staging;   /* in a lesson, see shared/staging.h; or NULL */

  /* quo_view_set_medium() sets these. */
  gboolean is_picture;   /* nobody can click on it */
  gboolean is_whole;     /* it shows everything, and fades nothing */
  gboolean is_presented; /* for a projector: names, values, answers */
  gboolean has_buttons;  /* buttons are drawn, as in the window */
} QuoViewContent;

/* What changes from frame to frame, as the user plays, points and drags. */
typedef struct
{
  QuoTime time;            /* shown */
  gboolean is_moving;      /* the time is advancing */
  gboolean shows_future;   /* lanes do not fade what follows @time */
  gboolean omits_future;   /* it is absent, and not pale; unlike hides_future, this moves no mark */
  guint64 selected;        /* a thing, or 0 */
  guint64 selected_second; /* to compare with, or 0 */
  guint64 hovered;
  GArray *emphasized;       /* of guint: participants to look at; or NULL */
  const QuoLaneMap *frozen; /* the layout to keep during a drag, or NULL */
  double thaw;              /* from 0, that layout, to 1, the run's own */
} QuoViewInteraction;

typedef struct
{
  QuoViewport viewport;
  QuoViewContent content;
  QuoViewInteraction interaction;
} QuoView;

/* The combinations of is_picture, is_whole, is_presented and has_buttons. All but a whole picture
 * may move. */
typedef enum
{
  QUO_MEDIUM_PLAIN_PANE, /* as in a lesson */
  QUO_MEDIUM_PANE,
  QUO_MEDIUM_PRESENTED_PANE,
  QUO_MEDIUM_PICTURE, /* of one time, or a frame of an animation */
  QUO_MEDIUM_WHOLE_PICTURE,
  QUO_MEDIUM_SLIDE
} QuoMedium;

void quo_view_set_medium (QuoView *view, QuoMedium medium);
gboolean quo_view_has_medium (const QuoView *view);
QuoView quo_view_at (const QuoView *view, QuoTime time);
gboolean quo_view_content_equal (const QuoViewContent *a, const QuoViewContent *b);

/* A zoom of 0 counts as 1. */
static inline double
quo_view_zoom (const QuoView *view)
{
  return view->viewport.zoom > 0 ? view->viewport.zoom : 1;
}

static inline gboolean
quo_view_shows (const QuoView *view, QuoFigurePart part)
{
  return (view->content.hidden & part) == 0;
}

/* Returns the thing that selects the update of an epidemic, or 0. */
static inline guint64
quo_view_update (const QuoView *view)
{
  return view->content.update != 0 ? view->content.update : view->interaction.selected;
}

/* Whether only the matches of the search are drawn. They are the subject then. */
static inline gboolean
quo_view_is_filtered (const QuoView *view)
{
  return view->content.find != NULL && view->content.lowest == QUO_LEVEL_SUBJECT;
}

static inline gboolean
quo_view_emphasizes (const QuoView *view, guint participant)
{
  for (guint i = 0; view->interaction.emphasized != NULL && i < view->interaction.emphasized->len;
       i++)
    if (g_array_index (view->interaction.emphasized, guint, i) == participant)
      return TRUE;
  return FALSE;
}

/* Whether messages in flight are dots on their arrows, because those do not grow. */
static inline gboolean
quo_view_marks_flights (const QuoView *view)
{
  return view->interaction.shows_future && view->interaction.frozen == NULL;
}

static inline QuoRelevance *
quo_view_relevance (const QuoView *view, QuoRun *run)
{
  return view->content.focus != NULL ? view->content.focus : quo_run_relevance (run);
}

/* The verdicts to draw, or NULL. The first call for a run may check its whole history. */
static inline QuoVerdicts *
quo_view_verdicts (const QuoView *view, QuoRun *run)
{
  return view->content.verdicts != NULL || view->content.never_checks ? view->content.verdicts
                                                                      : quo_run_verdicts (run);
}

G_END_DECLS
