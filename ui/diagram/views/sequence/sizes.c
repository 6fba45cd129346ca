/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sizes of the parts of a sequence diagram. */

#include "diagram/views/sequence/sequence-private.h"
#include "run/steps.h"

#include <math.h>

#define BOTTOM_ROOM    40.0
#define BUTTON_ROOM    30.0 /* between the lanes and a legend */
#define GUTTER         62.0
#define PICTURE_GUTTER 66.0
#define LARGE_GUTTER   84.0
#define LARGE_SPACING  90.0 /* least column width for large labels */
#define MARGIN         224.0
#define MARGIN_SPACING 84.0 /* least column width that allows a margin */
#define TIGHT_SPACING  40.0 /* the same in a picture */
#define SPACING        116.0
#define SPACING_FEW    176.0 /* in a picture with up to five columns */
#define SPACING_SOME   144.0 /* with up to eight */
#define LABEL_ROOM     95.0  /* between the chips of two columns */
#define SPACING_MAX    280.0

/* With more drawn events, there are no chips. */
#define PICTURE_EVENTS_MAX 2400
#define WINDOW_EVENTS_MAX  600
/* Zoomed out further, chips and then labels make way for the overall shape. */
#define CHIPS_ZOOM_MIN  0.7
#define ROWS_ZOOM_MIN   0.5
#define LABELS_ZOOM_MIN 0.37 /* where their texts shrink, or may be dropped */
#define LARGE_ZOOM_MIN  0.85
/* Narrower columns have no room for values, px. */
#define CHIPS_SPACING 76.0

/* Caches quo_run_is_short(), which reads the whole run. */
gboolean
quo_sequence_is_short (QuoSequence *self)
{
  if (self->n_judged != quo_trace_length (self->trace))
    {
      self->n_judged = quo_trace_length (self->trace);
      self->is_short = quo_run_is_short (self->run);
    }
  return self->is_short;
}

/* Whether the run has a narration that @view asks for. */
gboolean
quo_sequence_is_narrated (QuoSequence *self, const QuoView *view)
{
  return quo_run_has_any_step (self->run) && !view->content.is_bare && !view->content.hides_future
         && quo_view_shows (view, QUO_FIGURE_NARRATION);
}

/* Whether @view draws the statements of a Mermaid diagram, and not their events. */
gboolean
quo_sequence_is_sketch (QuoSequence *self, const QuoView *view)
{
  return self->sketch != NULL && !view->content.is_overview && !quo_view_is_filtered (view);
}

/* Whether there is no list of rows, because time is to scale or the run is too long for one. */
gboolean
quo_sequence_is_slanted (QuoSequence *self, const QuoView *view)
{
  gboolean is_too_long = quo_trace_length (self->trace) > QUO_ROWS_FOLDED_MAX;

  return !quo_sequence_is_sketch (self, view) && !quo_rows_are_folded (self->trace, view)
         && (view->content.is_to_scale || is_too_long);
}

gboolean
quo_sequence_has_labels (QuoSequence *self, const QuoView *view)
{
  gboolean can_shrink = quo_sequence_is_sketch (self, view) || quo_sequence_is_slanted (self, view);

  return !view->content.is_overview
         && quo_view_zoom (view) >= (can_shrink ? LABELS_ZOOM_MIN : ROWS_ZOOM_MIN);
}

static gboolean
is_legible (const QuoView *view)
{
  return quo_view_zoom (view) >= ROWS_ZOOM_MIN
         && (view->viewport.width <= 0 || view->viewport.width >= 320);
}

/* A picture of one moment, and a pane that plays a short run, have each caption at its own time,
 * where it is in sight. */
static gboolean
has_timed_captions (const QuoLaneExplanation *explanation, const QuoView *view)
{
  return explanation->has_captions
         && (view->content.is_picture ? !view->content.is_whole : explanation->story->is_short);
}

/* Time that is to scale leaves no room for headings. */
gboolean
quo_sequence_has_headings (QuoSequence *self, const QuoView *view)
{
  return self->explanation != NULL && !quo_sequence_is_slanted (self, view) && is_legible (view)
         && (quo_sequence_explains (view) || view->content.is_revealed)
         && !has_timed_captions (self->explanation, view);
}

/* Whether the narration is drawn as numbered steps, and not as headings. */
gboolean
quo_sequence_has_story (QuoSequence *self, const QuoView *view)
{
  return quo_sequence_is_narrated (self, view) && is_legible (view)
         && !(quo_sequence_has_headings (self, view) && self->explanation->has_captions);
}

static gboolean
has_callouts (QuoSequence *self, const QuoView *view)
{
  if (quo_sequence_is_slanted (self, view) && quo_sequence_has_reasons (self, view))
    return TRUE;
  if (quo_sequence_problems (view) == NULL
      || (quo_view_zoom (view) < 0.5 && !view->content.is_overview))
    return FALSE;
  for (guint i = 0; i < quo_problems_count (view->content.problems); i++)
    if (quo_sequence_calls_out (self, view, quo_problems_nth (view->content.problems, i)))
      return TRUE;
  return FALSE;
}

/* The room left of the columns: for the times and counts, or for the frames of a sketch. */
double
quo_sequence_gutter (QuoSequence *self, const QuoView *view)
{
  if (self->sketch == NULL && view->content.is_picture && !quo_view_shows (view, QUO_FIGURE_AXIS))
    return QUO_SEQUENCE_RIGHT_ROOM;
  if (self->sketch != NULL)
    return GUTTER;
  return view->content.is_picture ? PICTURE_GUTTER : LARGE_GUTTER;
}

/* The room for the story and the callouts beside the columns, px. It is 0 if there are none, or
 * if the view is too narrow. */
double
quo_sequence_margin (QuoSequence *self, const QuoView *view)
{
  if (view->content.hides_future
      || (!has_callouts (self, view) && !quo_sequence_has_story (self, view)))
    return 0;
  if (view->viewport.width <= 0 || (view->content.is_whole && view->content.is_bare))
    return MARGIN;
  double room
    = view->viewport.width - quo_sequence_gutter (self, view) - QUO_SEQUENCE_RIGHT_ROOM - MARGIN;
  double spacing = !view->content.is_whole ? MARGIN_SPACING : self->n <= 100 ? TIGHT_SPACING : 20;
  return room >= self->n * (self->sketch != NULL ? SPACING : spacing) ? MARGIN : 0;
}

/* Without clients, the first lifeline has notes too. */
static gboolean
has_left_notes (QuoSequence *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  return scenario != NULL && quo_scenario_n_clients (scenario) == 0 && self->n <= 5;
}

/* Returns the room for notes beyond the outer columns, px. */
double
quo_sequence_note_room (QuoSequence *self)
{
  return QUO_SEQUENCE_NOTE_ROOM * (has_left_notes (self) ? 2 : 1);
}

/* Returns where the first lifeline of a diagram with times stands, content px. */
double
quo_sequence_origin (QuoSequence *self, const QuoView *view)
{
  double gutter = quo_sequence_gutter (self, view),
         spacing = quo_sequence_column_width (self, view);
  double spare = quo_sequence_width (self, view) - gutter - self->n * spacing
                 - QUO_SEQUENCE_RIGHT_ROOM - quo_sequence_margin (self, view);

  return gutter + spacing / 2
         + (has_left_notes (self) ? CLAMP (spare / 2, 0, QUO_SEQUENCE_NOTE_ROOM) : 0);
}

static double
natural_width (QuoSequence *self)
{
  if (self->sketch != NULL)
    return self->sketch->wanted;
  if (self->n <= 100 && quo_trace_declaration (self->trace)->has_free_text)
    return quo_sequence_wordy_spacing (self);
  if (self->n <= 20)
    {
      quo_chips_measure (self->chips, (QuoNotation){ .metrics = self->metrics, .size = 11 },
                         0.7 * SPACING_MAX, 0);
      return fmax (self->n <= 5   ? SPACING_FEW
                   : self->n <= 8 ? SPACING_SOME
                                  : SPACING,
                   ceil (fmax (self->chips->breadth / 0.7,
                               self->n <= 8 ? self->chips->breadth + LABEL_ROOM : 0)));
    }
  return self->n <= 100 ? 64 : 24;
}

/* A pane is narrow, so a simulation with clients keeps its notes between the lifelines. */
static gboolean
has_outer_notes (QuoSequence *self, const QuoView *view)
{
  if (view->content.is_picture)
    return TRUE;
  return !view->content.hides_future
         && (quo_run_scenario (self->run) == NULL || self->n > 5 || has_left_notes (self));
}

/* Columns share the width, down to a minimum. Zooming out lowers that minimum. */
double
quo_sequence_column_width (QuoSequence *self, const QuoView *view)
{
  if (self->n == 0)
    return SPACING;
  if (view->viewport.width <= 0)
    return natural_width (self);

  double fair = (view->viewport.width - quo_sequence_gutter (self, view) - QUO_SEQUENCE_RIGHT_ROOM
                 - quo_sequence_margin (self, view))
                / self->n;
  if (view->content.is_overview)
    return MAX (fair, 1e-3);
  /* Columns that are wide enough leave room for the notes of the last one. */
  if (self->n <= 12 && has_outer_notes (self, view) && self->sketch == NULL)
    fair = MAX (fair - quo_sequence_note_room (self) / self->n, MIN (fair, SPACING));
  double least = self->n <= 16 ? 62 : self->n <= 100 ? 40 : 20;
  if (view->content.is_whole && quo_sequence_margin (self, view) > 0)
    least = MIN (least, TIGHT_SPACING);
  if (self->sketch != NULL)
    least = view->content.is_bare && view->content.is_whole ? self->sketch->least : SPACING;
  least *= MIN (quo_view_zoom (view), 1);
  double most = SPACING_MAX;
  if (self->sketch == NULL && quo_trace_declaration (self->trace)->has_free_text)
    most = MAX (most, quo_sequence_wordy_spacing (self));
  /* Columns fill a page. In a window their width is limited. */
  return CLAMP (fair, least,
                MAX (view->content.is_bare || view->content.is_picture ? fair : most, least));
}

/* A picture is laid out with small labels, and is scaled as a whole. */
QuoNotation
quo_sequence_notation (QuoSequence *self, const QuoView *view)
{
  gboolean is_large = !view->content.is_picture
                      && quo_sequence_column_width (self, view) >= LARGE_SPACING
                      && quo_view_zoom (view) >= LARGE_ZOOM_MIN;

  return (QuoNotation){ .metrics = self->metrics,
                        .size = quo_metrics_get_size (self->metrics,
                                                      is_large ? QUO_FONT_BODY : QUO_FONT_SMALL) };
}

/* Returns the width of the content, px. */
double
quo_sequence_width (QuoSequence *self, const QuoView *view)
{
  double spacing = quo_sequence_column_width (self, view);
  double width = quo_sequence_gutter (self, view) + self->n * spacing + QUO_SEQUENCE_RIGHT_ROOM
                 + quo_sequence_margin (self, view);

  if (view->viewport.width <= 0 && self->n <= 12 && self->sketch == NULL)
    width += quo_trace_declaration (self->trace)->has_free_text ? spacing / 2
                                                                : quo_sequence_note_room (self);
  return fmax (width, view->viewport.width);
}

/* Returns the room below the rows, which has the legend, px. */
double
quo_sequence_foot (QuoSequence *self, const QuoView *view)
{
  if (!view->content.is_picture)
    return fmax (BOTTOM_ROOM, BUTTON_ROOM + quo_sequence_pane_foot (self, view));
  return fmax (quo_sequence_legend_room (self, view), QUO_SEQUENCE_RIGHT_ROOM);
}

/* Whether the rows make room for values. A step that is short of room has them in its heads. */
gboolean
quo_sequence_has_chips (QuoSequence *self, const QuoView *view, const QuoRows *rows)
{
  guint32 length = quo_trace_length (self->trace);
  guint32 n = rows->fold != NULL ? quo_fold_n_shown (rows->fold, 0, length) : length;
  gboolean has_room = quo_view_zoom (view) >= (quo_view_ends_at_time (view) ? 1 : CHIPS_ZOOM_MIN)
                      && view->viewport.width > 0
                      && quo_sequence_column_width (self, view) >= CHIPS_SPACING;

  if (self->chips->data->len == 0 || !has_room || quo_view_is_filtered (view)
      || quo_sequence_is_slanted (self, view))
    return FALSE;
  if (!view->content.is_picture)
    return rows->fold != NULL && n <= WINDOW_EVENTS_MAX;
  /* The picture of a short run shows every value. */
  return n <= PICTURE_EVENTS_MAX || (rows->fold != NULL && self->chips->steps.are_subject);
}

gboolean
quo_sequence_has_reasons (QuoSequence *self, const QuoView *view)
{
  return self->explanation != NULL && self->explanation->reasons != NULL
         && self->explanation->reasons->len > 0 && quo_sequence_explains (view)
         && quo_sequence_has_labels (self, view);
}
