/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides what a part shows at a time. */

#include "scene/reveal.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/diagram-problems.h"
#include "diagram/pages/slideshow/part.h"
#include "diagram/views/figure/timeline.h"
#include "scene/finish.h"

#include <math.h>

#define HIDDEN ((QuoMarkTreatment){ .is_hidden = TRUE })

typedef struct
{
  const QuoShowPart *part;
  QuoTrace *trace;
  guint32 n_past; /* the events that have happened */
  double edge;
  double wall_edge; /* the line of a partition reaches its label */
  gboolean shows_findings;
  const QuoShowCue *cue;
  GHashTable *announced; /* maps each send that a step has told of to the first such step */
} Moment;

static guint32
event_of (guint64 id)
{
  return quo_thing_kind (id) == QUO_THING_EVENT ? (guint32) quo_thing_index (id) : QUO_NO_EVENT;
}

static gboolean
is_announced (const Moment *self, guint32 event)
{
  return g_hash_table_contains (self->announced, GUINT_TO_POINTER (event));
}

static gboolean
is_lost (const Moment *self, guint32 send)
{
  guint32 end = quo_trace_peer (self->trace, send);

  return end != QUO_NO_EVENT && quo_trace_kind (self->trace, end) == QUO_EVENT_LOSE;
}

/* At the end of the time range, what has not ended is shown as the still picture has it. */
static gboolean
has_ended (const Moment *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  return (kind != QUO_EVENT_SEND && kind != QUO_EVENT_INVOKE) || isinf (self->edge)
         || quo_trace_peer (self->trace, event) < self->n_past;
}

static gboolean
is_due (const Moment *self, guint32 send)
{
  return has_ended (self, send) || is_announced (self, send);
}

static gboolean
has_verdict_colour (const QuoSceneMark *mark)
{
  return mark->style == QUO_STYLE_BAD || mark->style == QUO_STYLE_WARN;
}

static gboolean
is_arrow (const QuoSceneMark *mark)
{
  return mark->landmark == QUO_LANDMARK_MESSAGE || mark->landmark == QUO_LANDMARK_DUPLICATE;
}

static gboolean
is_of_message (const QuoSceneMark *mark)
{
  return is_arrow (mark) || mark->landmark == QUO_LANDMARK_MESSAGE_LABEL
         || mark->style == QUO_STYLE_MESSAGE || mark->group_style == QUO_STYLE_MESSAGE;
}

/* A loss is the news of a later slide than that of the send. Only the labels of Figure never tell it. */
static QuoMarkTreatment
withhold_loss (const Moment *self, const QuoSceneMark *mark)
{
  gboolean is_name = mark->landmark == QUO_LANDMARK_MESSAGE_LABEL && self->part->row != NULL;

  if (mark->landmark != QUO_LANDMARK_MESSAGE && !is_name)
    return HIDDEN;
  return (QuoMarkTreatment){ .is_unfinished = !is_name, .is_plain = has_verdict_colour (mark) };
}

/* A duplicate has the id of its original, so only its place tells when it ends. */
static QuoMarkTreatment
treat_message (const Moment *self, const QuoSceneMark *mark, guint32 event)
{
  gboolean is_late = mark->landmark == QUO_LANDMARK_DUPLICATE && mark->end > self->edge;

  if (is_due (self, event) && !is_late)
    return !has_ended (self, event) && is_lost (self, event)
             ? withhold_loss (self, mark)
             : (QuoMarkTreatment){ .is_plain = !self->shows_findings && has_verdict_colour (mark) };
  if (!is_arrow (mark) || self->part->knots == NULL)
    return HIDDEN;
  return (QuoMarkTreatment){ .is_unfinished = TRUE, .is_pale = TRUE, .limit = self->edge };
}

/* Figure has already replaced the bar of an operation in progress. */
static QuoMarkTreatment
treat_operation (const Moment *self, const QuoSceneMark *mark, guint32 call)
{
  if (!has_ended (self, call))
    return (QuoMarkTreatment){ .is_plain = self->part->row == NULL, .limit = self->edge };
  return (QuoMarkTreatment){ .is_plain = !self->shows_findings && has_verdict_colour (mark) };
}

/* Whether @mark exists only because of a finding. Space-time uses its darkest ink for nothing but
 * two concurrent events. */
static gboolean
is_finding (const Moment *self, const QuoSceneMark *mark, guint32 event)
{
  const QuoShowPart *part = self->part;

  if (event != QUO_NO_EVENT && quo_trace_kind (self->trace, event) == QUO_EVENT_VIOLATION)
    return TRUE;
  if (part->row != NULL || is_arrow (mark) || mark->landmark == QUO_LANDMARK_OPERATION)
    return FALSE;
  if (mark->landmark == QUO_LANDMARK_INTERVAL
      || (part->knots != NULL && mark->style == QUO_STYLE_TEXT_STRONG))
    return TRUE;
  if (mark->landmark != QUO_LANDMARK_LABEL || !has_verdict_colour (mark))
    return FALSE;

  const QuoProblems *problems = quo_diagram_problems (part->source->request.diagram, &part->view);

  /* The label of a stale interval stands for no event. */
  return mark->id == 0 || (event != QUO_NO_EVENT && quo_problems_answer (problems, event) != NULL);
}

/* Whether only its place tells when @mark happens. Figure has already left out such marks. */
static gboolean
is_timed_by_place (const Moment *self, const QuoSceneMark *mark)
{
  if (self->part->knots == NULL)
    return TRUE;
  return self->part->row == NULL && mark->id == 0 && mark->landmark != QUO_LANDMARK_CHIP
         && mark->landmark != QUO_LANDMARK_LEGEND;
}

static QuoMarkTreatment
choose_form (const Moment *self, const QuoSceneMark *mark)
{
  guint32 event = event_of (mark->id);
  gboolean is_future = event != QUO_NO_EVENT && event >= self->n_past;

  if (mark->landmark == QUO_LANDMARK_LANE || mark->landmark == QUO_LANDMARK_BAND)
    return (QuoMarkTreatment){ .is_hidden = self->part->row == NULL && mark->start >= self->edge,
                               .limit = self->edge };
  if (is_future || (!self->shows_findings && is_finding (self, mark, event)))
    return HIDDEN;
  if (is_of_message (mark) && is_announced (self, event))
    return treat_message (self, mark, event);
  if (mark->start > self->edge && is_timed_by_place (self, mark))
    return HIDDEN;
  if (mark->style == QUO_STYLE_LINK_CUT || mark->landmark == QUO_LANDMARK_INTERVAL)
    return (QuoMarkTreatment){ .limit = self->wall_edge };
  if (event == QUO_NO_EVENT)
    return (QuoMarkTreatment){ 0 };
  if (mark->landmark == QUO_LANDMARK_OPERATION)
    return treat_operation (self, mark, event);
  if (is_of_message (mark))
    return treat_message (self, mark, event);

  /* The label of an outcome names the call. */
  gboolean is_outcome = mark->landmark == QUO_LANDMARK_LABEL && has_verdict_colour (mark);

  return (QuoMarkTreatment){ .is_hidden = is_outcome && !has_ended (self, event) };
}

/* A message is new on the slide that announces it, and on the one on which it ends. */
static QuoMarkAge
find_message_age (const Moment *self, guint32 send)
{
  guint32 end = quo_trace_peer (self->trace, send);
  gpointer told = NULL;

  if (end < self->cue->n_earlier)
    return QUO_MARK_OLD;
  if (end < self->n_past
      || !g_hash_table_lookup_extended (self->announced, GUINT_TO_POINTER (send), NULL, &told))
    return QUO_MARK_NEW;
  return GPOINTER_TO_UINT (told) == self->cue->told ? QUO_MARK_NEW : QUO_MARK_OLD;
}

/* Messages, labels and discs recede after their slide. Vectors, chips and bands are state, and the
 * marks of a finding stay too. */
static QuoMarkAge
find_age (const Moment *self, const QuoSceneMark *mark)
{
  guint32 event = event_of (mark->id);

  if (!self->cue->recedes || event == QUO_NO_EVENT
      || (self->shows_findings && has_verdict_colour (mark)))
    return QUO_MARK_AGELESS;
  if (is_of_message (mark) && quo_trace_kind (self->trace, event) == QUO_EVENT_SEND)
    return find_message_age (self, event);

  gboolean is_disc = mark->style == QUO_STYLE_PROCESS && mark->group_style == 0;

  if (!is_disc && mark->landmark != QUO_LANDMARK_LABEL)
    return QUO_MARK_AGELESS;
  /* The label of an outcome names the call. */
  if (quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE)
    event = quo_trace_peer (self->trace, event);
  return event < self->cue->n_earlier ? QUO_MARK_OLD : QUO_MARK_NEW;
}

static QuoMarkTreatment
treat (const QuoSceneMark *mark, gpointer data)
{
  QuoMarkTreatment how = choose_form (data, mark);

  how.age = how.is_pale ? QUO_MARK_AGELESS : find_age (data, mark);
  return how;
}

static gboolean
is_label_due (const Moment *self, const QuoFigureRow *row, const QuoFigureLabel *label)
{
  guint32 event = event_of (label->ink.id);
  const QuoStoryEvent *told = quo_story_lookup (row->figure->story, event);
  gboolean is_of_finding = label->anchor == QUO_ANCHOR_STALE
                           || label->ink.style == QUO_STYLE_TEXT_STRONG
                           || (label->has_dot && told != NULL && told->is_wrong);

  if (is_of_finding && !self->shows_findings)
    return FALSE;
  if (isinf (self->edge))
    return TRUE;
  /* The label of several arrows has the id of the one on which it stands. */
  if (label->anchor == QUO_ANCHOR_ARROWS)
    return is_due (self, QUO_FIGURE_ARROW (row, label->arrow)->flight.send)
           && (event == QUO_NO_EVENT || is_due (self, event));
  if (event != QUO_NO_EVENT && !has_ended (self, event))
    return FALSE;
  return quo_figure_is_past (row,
                             label->anchor == QUO_ANCHOR_GAP
                               ? label->moment
                               : MIN (MAX (label->moment, label->last), QUO_FIGURE_LAST (row) - 1));
}

/* A band that has not begun is a plain lane. */
static void
add_band (const QuoFigureRow *whole, QuoFigureRow *past, QuoFigureBand band, GPtrArray *texts)
{
  gboolean is_operation = band.mark.kind >= QUO_LANE_COMPLETED;

  if (!quo_figure_is_past (whole, band.start) && !quo_figure_is_state (&band))
    return;
  if (!quo_figure_is_past (whole, band.start))
    {
      band.mark = (QuoBandMark){ .kind = QUO_LANE_IDLE };
      band.cost = 0;
    }
  else if (is_operation && !quo_figure_is_past (whole, band.end))
    g_ptr_array_add (texts, quo_figure_make_pending (whole->figure, &band));
  g_array_append_val (past->bands, band);
}

/* A bracket in progress is open, and one without an event states its duration. */
static void
add_bracket (const QuoFigureRow *whole, QuoFigureRow *past, QuoFigureBracket bracket)
{
  gboolean is_over = quo_figure_is_past (whole, bracket.end);

  if (!is_over)
    bracket.end = QUO_FIGURE_LAST (whole);
  if (is_over || (bracket.id != 0 && quo_figure_is_past (whole, bracket.start)))
    g_array_append_val (past->brackets, bracket);
}

/* Draws a row of Figure without the texts of its future. */
static QuoScene *
draw_past (Moment *self)
{
  QuoFigureRow whole = *self->part->row, past = whole, *rows[] = { &past };
  g_autoptr (GArray) bands = past.bands = g_array_new (FALSE, FALSE, sizeof (QuoFigureBand));
  g_autoptr (GArray) tags = past.tags = g_array_new (FALSE, FALSE, sizeof (QuoFigureTag));
  g_autoptr (GArray) labels = past.labels = g_array_new (FALSE, FALSE, sizeof (QuoFigureLabel));
  g_autoptr (GArray) brackets = past.brackets
    = g_array_new (FALSE, FALSE, sizeof (QuoFigureBracket));
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);

  whole.n_past = quo_figure_count_past (&whole, self->n_past);
  past.n_revealed = isinf (self->edge) ? 0 : self->n_past;
  quo_each (const QuoFigureBand, band, whole.bands)
    add_band (&whole, &past, *band, texts);
  quo_each (const QuoFigureBracket, bracket, whole.brackets)
    add_bracket (&whole, &past, *bracket);
  quo_each (const QuoFigureTag, tag, whole.tags)
    if (quo_figure_is_past (&whole, tag->moment))
      g_array_append_val (tags, *tag);
  quo_each (const QuoFigureLabel, label, whole.labels)
    if (is_label_due (self, &whole, label))
      {
        g_array_append_val (labels, *label);
        if (label->anchor == QUO_ANCHOR_GAP && label->is_placed)
          self->wall_edge = fmax (self->wall_edge, label->box.x + label->box.width);
      }
  return quo_figure_draw (rows, 1);
}

/* Figure also reports the footnote that is left out on purpose, which is no omission here. */
static void
add_omissions (const QuoShowPart *self, QuoScene *scene)
{
  if (self->row == NULL)
    for (const char *const *text = quo_scene_get_omissions (self->scene); *text != NULL; text++)
      quo_scene_add_omission (scene, *text);
  else
    quo_each (const QuoFigureLabel, label, self->row->labels)
      if (!label->is_placed)
        quo_scene_add_omission (scene, _ ("some labels do not fit"));
}

/* Returns the messages that have been told of by @cue, each with the first step that tells of it. */
static GHashTable *
list_announced (const QuoShowSource *source, const QuoShowCue *cue)
{
  GHashTable *announced = g_hash_table_new (NULL, NULL);

  for (guint i = cue->told != QUO_SHOW_NO_STEP ? cue->told + 1 : 0; i-- > 0;)
    {
      const QuoShowTelling *telling = &g_array_index (source->request.told, QuoShowTelling, i);

      quo_each (const guint32, send, telling->last <= cue->time ? telling->messages : NULL)
        g_hash_table_insert (announced, GUINT_TO_POINTER (*send), GUINT_TO_POINTER (i));
    }
  return announced;
}

/* Returns how many events are shown. Simultaneous steps share one place in Figure, so they appear
 * together. */
static guint32
count_past (const QuoShowPart *self, const QuoShowCue *cue)
{
  const QuoShowRequest *request = &self->source->request;
  guint32 n = quo_trace_find (self->source->trace, cue->time);

  if (cue->told == QUO_SHOW_NO_STEP || self->row != NULL
      || cue->time != g_array_index (request->times, QuoTime, cue->told))
    return n;
  return MIN (n, g_array_index (request->told, QuoShowTelling, cue->told).n_events);
}

/* Returns where the first row of Sequence begins that is withheld from the instant shown. */
static double
find_withheld_row (const Moment *self)
{
  QuoScene *scene = self->part->scene;
  guint32 end = quo_trace_find (self->trace, self->cue->time);
  double top = self->edge;

  for (guint i = 0; self->n_past < end && i < quo_scene_get_n_items (scene); i++)
    {
      QuoLandmark landmark = quo_scene_get_landmark (scene, i);
      guint32 event = event_of (quo_scene_get_id (scene, i));

      if (event != QUO_NO_EVENT && landmark == QUO_LANDMARK_MESSAGE_LABEL)
        event = quo_trace_peer (self->trace, event);
      if (event >= self->n_past && event < end && landmark != QUO_LANDMARK_MESSAGE)
        top = fmin (top, quo_scene_get_bounds (scene, i).y - 1);
    }
  return top;
}

static QuoScene *
draw_lanes (const QuoShowPart *self, const QuoShowCue *cue)
{
  g_autoptr (GHashTable) announced = list_announced (self->source, cue);
  gboolean is_sideways = self->knots != NULL;
  Moment moment = { .part = self,
                    .trace = self->source->trace,
                    .n_past = count_past (self, cue),
                    .edge = quo_show_part_edge (self, cue->time),
                    .shows_findings = cue->shows_findings,
                    .cue = cue,
                    .announced = announced };

  if (!is_sideways)
    moment.edge = find_withheld_row (&moment);
  moment.wall_edge = moment.edge;

  g_autoptr (QuoScene) finished
    = self->row != NULL ? draw_past (&moment) : quo_scene_ref (self->scene);
  QuoScene *scene
    = quo_scene_reveal (finished, &(QuoSceneReveal){ is_sideways, self->start,
                                                     is_sideways ? self->room.x : self->room.y,
                                                     treat, &moment });

  if (cue->has_tokens && self->row != NULL)
    quo_figure_draw_tokens (self->row, scene, moment.n_past, moment.edge);
  add_omissions (self, scene);
  return scene;
}

static QuoScene *
draw_state (const QuoShowPart *self, const QuoShowCue *cue)
{
  QuoTime time = cue->time;
  QuoDiagram *diagram = self->source->request.diagram;
  QuoScene *scene = quo_scene_new (quo_diagram_metrics (diagram));
  QuoView view = self->view;

  /* The messages of earlier steps are gone. */
  quo_each (const QuoTime, earlier, self->source->request.times)
    if (*earlier < time && view.content.hides_future && quo_diagram_class (diagram)->strip == NULL)
      view.content.from = *earlier + 1;
  view.content.to = view.content.from > 0 ? MAX (view.content.to, time) : view.content.to;
  view.interaction.time = time;
  if (cue->told != QUO_SHOW_NO_STEP)
    {
      const QuoShowTelling *told
        = &g_array_index (self->source->request.told, QuoShowTelling, cue->told);

      view.content.focus = told->levels;
      view.content.update = told->update;
    }
  view.content.hidden |= cue->shows_findings ? 0 : QUO_FIGURE_VERDICT;
  if (quo_diagram_follow (diagram, &view))
    quo_scene_push_clip (scene, 0, 0, self->room.x, self->room.y);
  quo_diagram_draw (diagram, &view, scene);
  return scene;
}

/* Returns a scene of the size of the room. */
QuoScene *
quo_show_part_draw (const QuoShowPart *self, const QuoShowCue *cue)
{
  g_assert (self->is_finished);

  QuoScene *scene = (self->source->request.is_revealed ? draw_lanes : draw_state) (self, cue);

  quo_scene_set_size (scene, self->room.x, self->room.y);
  return scene;
}
