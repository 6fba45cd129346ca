/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/slideshow/slideshow.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "diagram/classes-private.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/pages/pair.h"
#include "diagram/pages/picture/view-choice.h"
#include "diagram/pages/registry.h"
#include "diagram/pages/slideshow/layout.h"
#include "diagram/pages/slideshow/page.h"
#include "diagram/pages/slideshow/tellings.h"
#include "diagram/shared/hidden-boxes.h"
#include "diagram/views/figure/live.h"
#include "run/language.h"
#include "scene/magnify.h"
#include "scene/reveal.h"
#include "story/figure/story.h"

#include <math.h>

/* The smallest text on a slide of 1280 × 720, px. */
#define TEXT_SIZE_MIN    18.0
#define TEXT_SIZE_MAX    28.0
#define TEXT_SIZE_WHOLE  14.0  /* of lanes that would otherwise need several pages */
#define TEXT_SIZE_WARNED 15.99 /* smaller text gets a warning */

/* The pages of sideways lanes that only the motion between two slides shows. */
#define ADDED_PAGES_MAX 2

/* In sizes of the smallest text. */
#define ARROW_WIDTH 0.15

#define OMITTED_PARTS                                                              \
  (QUO_FIGURE_TITLE | QUO_FIGURE_NARRATION | QUO_FIGURE_COUNTS | QUO_FIGURE_MODELS \
   | QUO_FIGURE_OVERVIEW | QUO_HIDDEN_BOXES)

/* Seconds for each instant of a step, and for all of them. */
#define INSTANT_S    0.3
#define DURATION_MAX 2.0

struct _QuoSlideshow
{
  QuoLessonBeats *beats;
  QuoPicture picture;
  QuoDiagram *diagram;
  QuoRelevance *levels; /* of the lanes: those of the run, with all that the steps tell of */
  GPtrArray *told;      /* of QuoBeatState: those about this run */
  GPtrArray *sentences; /* of these */
  GArray *times;        /* of QuoTime, likewise */
  GArray *tellings;     /* of QuoShowTelling, likewise */
  guint concluding;     /* the one of these that stands for the deck */
  guint finding;        /* the first of these that shows the findings */
  QuoSlidePage page;
  QuoShowLayout *layout;
  guint paced;      /* the slide that has @instants */
  GArray *instants; /* of QuoTime: the beginning of its motion, and each time that matters in it */
};

/* A narration step about another setting has no place in this run. */
static void
choose_beats (QuoSlideshow *self)
{
  QuoLessonBeat *decisive = quo_lesson_beats_decisive (self->beats);
  gboolean hides_verdict = (self->picture.hidden & QUO_FIGURE_VERDICT) != 0;

  quo_each_pointer (QuoBeatState, beat, self->beats->beats)
    {
      gboolean is_withheld = beat->concludes && hides_verdict;

      if (beat->beat.run != self->beats->run || (is_withheld && self->told->len > 0))
        continue;
      if (beat->concludes || (&beat->beat == decisive && self->concluding == G_MAXUINT))
        self->concluding = self->told->len;
      if (beat->is_outcome && !hides_verdict)
        self->finding = MIN (self->finding, self->told->len);
      g_ptr_array_add (self->told, beat);
      g_ptr_array_add (self->sentences,
                       is_withheld || (self->picture.hidden & QUO_FIGURE_NARRATION) != 0
                         ? (char *) ""
                         : (char *) beat->beat.text->text);
    }
  self->concluding = MIN (self->concluding, self->told->len - 1);
  self->finding = MIN (self->finding, self->concluding);
}

/* Slides have one kind of clock, unless the author has switched on Lamport timestamps too. */
static void
choose_clocks (QuoSlideshow *self, const QuoSlideshowRequest *request)
{
  QuoPicture usual = request->picture;
  gboolean hides_vectors = (request->picture.hidden & QUO_FIGURE_VECTORS) != 0;

  /* The default figure hides the clocks that it does not need. */
  usual.is_bare = TRUE;
  if (quo_figure_choose (self->beats->run, &usual) == request->view)
    self->picture = usual;
  self->picture.hidden |= QUO_FIGURE_LAMPORT;
  if ((request->shows_lamport || hides_vectors)
      && (request->picture.hidden & QUO_FIGURE_LAMPORT) == 0)
    self->picture.hidden &= ~(guint) QUO_FIGURE_LAMPORT;
}

static QuoSlideshow *
slideshow_new (QuoLessonBeats *beats, const QuoSlideshowRequest *request)
{
  QuoSlideshow *self = g_new (QuoSlideshow, 1);

  *self = (QuoSlideshow){
    .beats = beats,
    .picture = request->picture,
    .diagram = quo_diagram_new (request->view, beats->run, beats->metrics),
    .told = g_ptr_array_new (),
    .sentences = g_ptr_array_new (),
    .times = g_array_new (FALSE, FALSE, sizeof (QuoTime)),
    .concluding = G_MAXUINT,
    .finding = G_MAXUINT,
    .paced = G_MAXUINT,
    .instants = g_array_new (FALSE, FALSE, sizeof (QuoTime)),
  };
  choose_clocks (self, request);
  if (self->picture.title == NULL)
    self->picture.title = quo_lesson_beats_title (beats);
  quo_diagram_arrange (self->diagram, request->positions);
  choose_beats (self);
  return self;
}

void
quo_slideshow_free (QuoSlideshow *self)
{
  g_clear_pointer (&self->layout, quo_show_layout_free);
  quo_slide_page_clear (&self->page);
  quo_diagram_free (self->diagram);
  g_clear_pointer (&self->levels, quo_relevance_unref);
  g_ptr_array_unref (self->told);
  g_ptr_array_unref (self->sentences);
  g_array_unref (self->times);
  g_clear_pointer (&self->tellings, g_array_unref);
  g_array_unref (self->instants);
  g_free (self);
}

/* Lanes are the still picture's, without the author's captions. A state view has only the messages
 * that each step tells of. */
static QuoView
make_view (QuoSlideshow *self)
{
  const QuoDiagramClass *klass = quo_diagram_class (self->diagram);
  const QuoPicture *picture = &self->picture;
  gboolean is_chart
    = klass == quo_diagram_class_find ("spread") || klass == quo_diagram_class_find ("monitor");
  /* The colours of an epidemic mean nothing without their key. */
  gboolean has_key = is_chart
                     || (!quo_show_can_reveal (klass)
                         && quo_declaration_is_about (quo_trace_declaration (self->beats->trace),
                                                      QUO_ABOUT_SPREAD));
  QuoView view = {
    .viewport.zoom = 1,
    .interaction.time = quo_run_end (self->beats->run),
    .content
    = { picture->from, picture->to, .lowest = QUO_LEVEL_CONTEXT, .model = picture->model,
        .verdicts = picture->verdicts, .hidden = picture->hidden | OMITTED_PARTS, .is_bare = TRUE },
  };

  view.content.hidden |= (is_chart ? 0 : QUO_FIGURE_AXIS) | (has_key ? 0 : QUO_FIGURE_LEGEND);
  /* The cards of Network and States are the state itself. */
  view.content.hidden |= klass->strip != NULL ? QUO_FIGURE_CARDS : 0;
  if (quo_show_can_reveal (klass))
    {
      quo_view_set_medium (&view, QUO_MEDIUM_WHOLE_PICTURE);
      view.content.is_revealed = TRUE;
      return view;
    }
  quo_view_set_medium (&view, QUO_MEDIUM_SLIDE);
  view.content.hides_future = TRUE;
  view.content.lowest = QUO_LEVEL_SUBJECT;
  return view;
}

/* A timer's step may have no other mark than its messages, as when it repeats a decision. */
static void
add_timed_sends (GArray *events, QuoRun *run, guint32 event)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 step = quo_trace_step (trace, event);

  if (step >= quo_trace_length (trace) || quo_trace_kind (trace, step) != QUO_EVENT_TIMEOUT)
    return;
  for (guint32 i = step; i < quo_trace_length (trace) && quo_trace_step (trace, i) == step; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      g_array_append_val (events, i);
}

/* Returns the events that the lanes must draw. A deck with captions keeps those of the generated
 * steps, so that a caption removes no mark. */
static GArray *
list_told_events (QuoSlideshow *self)
{
  QuoRun *run = self->beats->run;
  GArray *events = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (QuoLessonBeats) generated
    = quo_lesson_beats_are_narrated (self->beats) || self->beats->is_edited
        ? quo_lesson_beats_new_generated (run, self->beats->metrics, self->picture.from,
                                          self->picture.to)
        : NULL;

  quo_each_pointer (QuoBeatState, beat, generated != NULL ? generated->beats : self->told)
    quo_each (const guint32, event, beat->events)
      {
        guint32 cause = quo_trace_cause (self->beats->trace, *event);

        /* A receipt is seen by its message. */
        g_array_append_val (events, *event);
        if (quo_trace_kind (self->beats->trace, *event) == QUO_EVENT_DELIVER)
          g_array_append_val (events, cause);
        add_timed_sends (events, run, *event);
      }
  return events;
}

/* A long run counts most of its operations instead of drawing them. A caption gets the last one before
 * it, so that it does not stand above values that are long past. */
static void
raise_latest_operations (QuoSlideshow *self)
{
  QuoTrace *trace = self->beats->trace;
  guint32 first = quo_trace_find (trace, self->picture.from - 1);

  for (guint i = 0; i < self->tellings->len; i++)
    {
      guint32 end = quo_trace_find (trace, g_array_index (self->times, QuoTime, i)), after = end;

      while (after > first && quo_trace_kind (trace, after - 1) != QUO_EVENT_RETURN)
        after--;
      if (after > first && g_array_index (self->tellings, QuoShowTelling, i).is_caption)
        quo_relevance_raise_with_causes (self->levels, after - 1);
      first = MAX (first, end);
    }
}

static QuoShowLayout *
lay_out (QuoSlideshow *self, GCancellable *cancellable)
{
  const QuoDiagramClass *klass = quo_diagram_class (self->diagram);
  g_autoptr (GArray) events = list_told_events (self);
  double given = self->picture.text_size, unit = self->page.unit;
  QuoShowRequest request = {
    .diagram = self->diagram,
    .view = make_view (self),
    .is_revealed = quo_show_can_reveal (klass),
    .room = { self->page.room.width, self->page.room.height },
    .least = given > 0 ? given : unit * TEXT_SIZE_MIN * quo_diagram_class_text_share (klass),
    .most = given > 0 ? given : unit * TEXT_SIZE_MAX,
    .least_whole = given > 0 ? 0 : unit * TEXT_SIZE_WHOLE,
    .times = self->times,
    .events = events,
    .n_added_max
    = klass == quo_diagram_class_find ("sequence") ? QUO_PICTURE_PAGES_MAX : ADDED_PAGES_MAX,
    .cancellable = cancellable,
  };

  request.told = self->tellings = quo_show_tellings_new (self->told, &request.view, self->times);
  if (request.is_revealed)
    request.view.content.focus = self->levels
      = quo_diagram_copy_levels (self->diagram, &request.view);
  quo_each (const guint32, event, request.is_revealed ? events : NULL)
    quo_relevance_raise (self->levels, *event, QUO_LEVEL_SUBJECT);

  /* A view that tells a story makes its own selection. */
  gboolean draws_by_levels = request.is_revealed && !quo_diagram_class_tells_story (klass);

  if (draws_by_levels && !quo_run_is_short (self->beats->run))
    raise_latest_operations (self);

  QuoTime finding_time = g_array_index (self->times, QuoTime, self->concluding);

  if (finding_time < g_array_index (self->times, QuoTime, self->times->len - 1))
    request.finding_time = finding_time;
  return quo_show_layout_new (&request);
}

/**
 * quo_slideshow_new:
 * @beats: for an export; they must outlive the result, as must the title of @request
 *
 * Returns: (transfer full) (nullable): the slides, or %NULL with @error set
 */
QuoSlideshow *
quo_slideshow_new (QuoLessonBeats *beats, const QuoSlideshowRequest *request, GError **error)
{
  QUO_IN_RUN_LANGUAGE (beats->run);

  g_autoptr (QuoSlideshow) self = slideshow_new (beats, request);
  g_autofree char *omission = quo_lesson_beats_describe_omission (beats);

  if (self->told->len == 0)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _ ("The run has no steps"));
      return NULL;
    }
  quo_slide_page_init (&self->page, self->diagram, &self->picture, self->sentences, omission);
  self->layout = lay_out (self, request->cancellable);
  if (g_cancellable_set_error_if_cancelled (request->cancellable, error))
    return NULL;
  if (self->layout != NULL)
    return g_steal_pointer (&self);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE,
                       _ ("The diagram is too large for slides; choose another view, or a time "
                          "range"));
  return NULL;
}

guint
quo_slideshow_count (QuoSlideshow *self)
{
  return self->told->len;
}

/* Returns the slide that concludes, or else the one that matters most. */
guint
quo_slideshow_decisive (QuoSlideshow *self)
{
  return self->concluding;
}

/* Returns the slide that tells of @event or of its cause. If none does, returns the last slide that
 * is not later than @event, or else the first. */
guint
quo_slideshow_find_event (QuoSlideshow *self, guint32 event)
{
  QuoEvent sought;
  guint nth = quo_slideshow_count (self) - 1;

  quo_trace_read (self->beats->trace, event, &sought);
  for (guint i = 0; i < self->told->len; i++)
    quo_each (const guint32, told, ((QuoBeatState *) self->told->pdata[i])->events)
      if (*told == event || *told == sought.cause)
        return i;
  while (nth > 0 && quo_slideshow_time (self, nth) > sought.time)
    nth--;
  return nth;
}

/* Returns the time that slide @nth holds. */
QuoTime
quo_slideshow_time (QuoSlideshow *self, guint nth)
{
  g_assert (nth < self->told->len);
  return quo_show_layout_time (self->layout, nth);
}

/* Returns the time of the step that slide @nth tells, which may differ from that of its picture. */
QuoTime
quo_slideshow_step_time (QuoSlideshow *self, guint nth, gboolean *ret_is_headline)
{
  g_assert (nth < self->told->len);

  const QuoBeatState *beat = self->told->pdata[nth];

  *ret_is_headline = beat->concludes;
  return beat->beat.staging.to;
}

const char *
quo_slideshow_sentence (QuoSlideshow *self, guint nth)
{
  g_assert (nth < self->told->len);
  return self->sentences->pdata[nth];
}

/* Returns the size of the diagram's smallest text, px. */
double
quo_slideshow_text_size (QuoSlideshow *self)
{
  return quo_show_layout_text_size (self->layout);
}

/* Cards choose their own font, which may be larger than the one that the layout counts on. */
static double
measure_smallest_text (QuoSlideshow *self)
{
  QUO_IN_RUN_LANGUAGE (self->beats->run);

  double least = INFINITY;

  for (guint i = 0; i < self->told->len; i++)
    {
      const QuoShowCue cue = { quo_slideshow_time (self, i), i, .shows_findings = TRUE };
      g_autoptr (QuoScene) scene = quo_show_layout_draw (self->layout, &cue);

      least = fmin (least, quo_scene_find_smallest_text (scene));
    }
  return least * quo_slideshow_text_size (self) / QUO_PICTURE_SMALL_TEXT;
}

/* Returns a warning if the text is smaller than it should be, and else NULL. */
char *
quo_slideshow_describe_shrinkage (QuoSlideshow *self)
{
  double size = quo_slideshow_text_size (self), given = self->picture.text_size;
  double share = quo_diagram_class_text_share (quo_diagram_class (self->diagram));
  double warned = TEXT_SIZE_WARNED - (1 - share) * TEXT_SIZE_MIN;
  double wanted = given > 0 ? given : self->page.unit * warned;

  if (size < wanted)
    size = measure_smallest_text (self);
  if (size >= wanted)
    return NULL;
  return g_strdup_printf (_ ("the diagram fits only with text of %.1f px; choose another view, or "
                             "hide parts"),
                          floor (10 * size) / 10);
}

/* Each instant at which something of note happens takes equally long. */
static const GArray *
list_instants (QuoSlideshow *self, guint nth)
{
  QuoTrace *trace = self->beats->trace;
  QuoRelevance *levels = quo_run_relevance (self->beats->run);
  QuoTime from = nth > 0 ? quo_slideshow_time (self, nth - 1) : self->picture.from;
  QuoTime to = quo_slideshow_time (self, nth);

  if (self->paced == nth)
    return self->instants;
  self->paced = nth;
  g_array_append_val (g_array_set_size (self->instants, 0), from);
  for (guint32 i = quo_trace_find (trace, from), end = quo_trace_find (trace, to - 1); i < end; i++)
    if (quo_relevance_level (levels, i) > QUO_LEVEL_ROUTINE && quo_trace_time (trace, i) > from)
      {
        from = quo_trace_time (trace, i);
        g_array_append_val (self->instants, from);
      }
  if (to > from)
    g_array_append_val (self->instants, to);
  return self->instants;
}

/* Returns the seconds in which slide @nth grows from the one before it. */
double
quo_slideshow_duration (QuoSlideshow *self, guint nth)
{
  return fmin (INSTANT_S * (list_instants (self, nth)->len - 1), DURATION_MAX);
}

/* Returns the time that slide @nth shows after it has grown for @seconds. */
QuoTime
quo_slideshow_time_at (QuoSlideshow *self, guint nth, double seconds)
{
  double duration = quo_slideshow_duration (self, nth);

  if (seconds >= duration)
    return quo_slideshow_time (self, nth);

  const GArray *instants = list_instants (self, nth);
  double place = fmax (seconds, 0) / duration * (instants->len - 1);
  const QuoTime *at = &g_array_index (instants, QuoTime, (guint) place);

  return at[0] + (QuoTime) ((place - floor (place)) * (double) (at[1] - at[0]));
}

/* Returns how many events the slides before slide @nth show. */
static guint32
count_earlier (QuoSlideshow *self, guint nth)
{
  if (nth == 0)
    return 0;

  return MIN (quo_trace_find (self->beats->trace, quo_slideshow_time (self, nth - 1)),
              g_array_index (self->tellings, QuoShowTelling, nth - 1).n_events);
}

/**
 * quo_slideshow_draw:
 * @time: that of slide @nth, or any other while it grows or the run plays
 *
 * Returns: (transfer full): the slide, with its sentence as the title of the scene
 */
QuoScene *
quo_slideshow_draw (QuoSlideshow *self, guint nth, QuoTime time)
{
  QUO_IN_RUN_LANGUAGE (self->beats->run);

  gboolean is_last = nth + 1 == quo_slideshow_count (self);
  gboolean concludes = ((QuoBeatState *) self->told->pdata[nth])->concludes;
  const QuoShowCue cue = {
    .time = time,
    .told = nth,
    .shows_findings = nth >= self->finding && time >= quo_slideshow_time (self, self->finding),
    .recedes = !is_last && !concludes,
    .n_earlier = count_earlier (self, nth),
  };
  g_autoptr (QuoScene) diagram = quo_show_layout_draw (self->layout, &cue);
  g_autofree char *count = g_strdup_printf ("%u/%u", nth + 1, quo_slideshow_count (self));

  quo_scene_flatten (diagram);
  quo_scene_widen_arrows (diagram, ARROW_WIDTH * QUO_PICTURE_SMALL_TEXT);
  quo_scene_set_scale (diagram, quo_show_layout_text_size (self->layout) / QUO_PICTURE_SMALL_TEXT);

  QuoScene *slide = quo_slide_page_draw (&self->page, diagram, quo_slideshow_sentence (self, nth),
                                         count, is_last);

  quo_picture_set_background (&self->picture, slide);
  return slide;
}
