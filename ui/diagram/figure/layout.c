/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lays out one selection of events and captions, and says whether it fits. */

#include "diagram/figure/layout.h"

#include "diagram/shared/lookup.h"

#include <math.h>

/* The distance between lanes, px. */
#define LANE_MIN  31.0
#define LANE_GOOD 42.0
#define LANE_MAX  140.0
#define CUT_ROOM  10.0

/* More than this is a heap, even if it fits. The numbers are for an area of a slide's size. */
#define SLIDE_AREA    (965.0 * 470.0)
#define ARROWS_MAX    44
#define LABELS_MAX    15
#define LEADERS_MAX   1
#define AMBIGUOUS_MAX 2
#define CROSSINGS_MAX 8
#define BEATS_MAX     8
#define LETTERS_MAX   420
#define LANE_LETTERS  35 /* more for each lane below six */
#define MOMENTS_MAX   160

/* What no caption needs is added only up to this part of those limits. */
#define SPARING 0.72

/* Changes of role that no drawn exchange explains. */
#define FOREIGN_ROLES_MAX 24
#define FOREIGN_TERMS_MAX 60

#define CAPTION_LINES_MAX 5
#define NAME_WIDTH_MAX    150.0

static int
compare_picks (gconstpointer a, gconstpointer b)
{
  const QuoPick *one = a, *other = b;

  if (one->event != other->event)
    return one->event < other->event ? -1 : 1;
  return (int) other->level - (int) one->level;
}

/* Returns each picked event once, in order, with its highest level. */
static GArray *
sort_picks (const QuoSelection *selection)
{
  GArray *picks = g_array_copy (selection->picks);
  guint n = 0;

  g_array_sort (picks, compare_picks);
  for (guint i = 0; i < picks->len; i++)
    if (n == 0
        || g_array_index (picks, QuoPick, n - 1).event != g_array_index (picks, QuoPick, i).event)
      g_array_index (picks, QuoPick, n++) = g_array_index (picks, QuoPick, i);
  return g_array_set_size (picks, n);
}

static guint32
peer_of (const QuoFigureLayout *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->story->trace, event);

  return kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE
           ? quo_trace_peer (self->story->trace, event)
           : QUO_NO_EVENT;
}

/* A figure does not end while the nodes are taking up a role one after another. */
static void
finish_changes (QuoFigureLayout *self)
{
  const QuoStory *story = self->story;
  guint32 end = self->end;

  for (guint node = 0; end > 0 && node < MIN (quo_trace_n_nodes (story->trace), ARROWS_MAX); node++)
    {
      guint n;
      const QuoRoleSpan *spans = quo_trace_index_spans (story->index, node, story->end, &n);
      guint next = quo_count_before (spans, n, sizeof *spans, end);

      if (next < n && spans[next].event < story->end && spans[next].life == QUO_LIFE_UP
          && quo_trace_time (story->trace, spans[next].event)
                 - quo_trace_time (story->trace, end - 1)
               <= 2 * quo_trace_index_typical_flight (story->index))
        self->end = MAX (self->end, spans[next].event + 1);
    }
}

/* The period runs from the first pick to the last chosen beat, and on until the picks are
 * complete. It does not reach into a beat that is left out just to end an operation. */
static void
find_period (QuoFigureLayout *self,
             const QuoSelection *selection,
             GArray *picks,
             gboolean ends_with_picks)
{
  const QuoStory *story = self->story;
  guint32 limit = story->end;

  self->first = story->end;
  for (guint i = 0; i < story->beats->len; i++)
    if (selection->captions[i] != QUO_CAPTION_NONE)
      {
        self->first = MIN (self->first, quo_story_beat (story, i)->end);
        self->end = ends_with_picks ? 0 : quo_story_beat (story, i)->end;
        limit = i + 1 < story->beats->len ? quo_story_beat (story, i + 1)->end : story->end;
      }

  guint32 last_arrival = selection->leaves_open ? self->end : story->end;

  for (guint i = 0; i < picks->len; i++)
    {
      guint32 event = g_array_index (picks, QuoPick, i).event, peer = peer_of (self, event);
      gboolean is_send = quo_trace_kind (story->trace, event) == QUO_EVENT_SEND;

      peer = is_send && quo_story_is_unheeded (story, event) ? QUO_NO_EVENT : peer;
      self->first = MIN (self->first, quo_story_moment (story, event));
      self->end = MAX (self->end, (peer < (is_send ? last_arrival : limit) ? peer : event) + 1);
    }

  /* If nothing happens, the lanes still show their state. */
  gboolean covers_range = selection->covers_range
                          || (picks->len == 0 && (story->view->from > 0 || story->view->to > 0));

  self->end = MAX (self->end, covers_range ? story->end : selection->end);
  self->first = covers_range ? story->first : self->first;
  finish_changes (self);
  while (self->end > 0 && self->end < story->end && quo_story_moment (story, self->end) < self->end)
    self->end++;
  self->first = MIN (self->first, self->end);
  /* The period begins with an instant, so that all its messages are drawn or counted. */
  for (guint32 i = self->first;
       i < self->end && i > story->first
       && quo_trace_time (story->trace, i - 1) == quo_trace_time (story->trace, i);
       i--)
    if (quo_trace_kind (story->trace, i - 1) == QUO_EVENT_SEND)
      self->first = MIN (self->first, MAX (quo_story_moment (story, i - 1), story->first));
}

static void
add_step (const QuoFigureLayout *self, GArray *steps, guint32 event)
{
  guint32 step = event < self->end ? quo_story_moment (self->story, event) : QUO_NO_EVENT;

  if (step >= self->first && step < self->end)
    g_array_append_val (steps, step);
}

static int
compare_steps (gconstpointer a, gconstpointer b)
{
  guint32 one = *(const guint32 *) a, other = *(const guint32 *) b;

  return one < other ? -1 : one > other;
}

/* Roles that change with every operation would fill the figure with the traces of operations
 * that it leaves out. */
static gboolean
has_restless_roles (const QuoFigureLayout *self, GArray *picks)
{
  const QuoStory *story = self->story;
  guint n_foreign = 0, n_max = story->palette->epoch >= 0 ? FOREIGN_TERMS_MAX : FOREIGN_ROLES_MAX;

  for (guint lane = 0; lane < self->participants->len; lane++)
    {
      guint n;
      const QuoRoleSpan *spans
        = quo_trace_index_spans (story->index, g_array_index (self->participants, guint, lane),
                                 self->story->end, &n);

      for (guint i = quo_count_before (spans, n, sizeof *spans, self->first);
           i < n && spans[i].event < self->end && n_foreign <= n_max; i++)
        {
          guint32 root = quo_relevance_exchange (story->levels, spans[i].event);
          gboolean is_drawn = quo_trace_time (story->trace, root) == 0;

          for (guint j = 0; j < picks->len && !is_drawn; j++)
            is_drawn
              = quo_relevance_exchange (story->levels, g_array_index (picks, QuoPick, j).event)
                == root;
          n_foreign += is_drawn ? 0 : 1;
        }
    }
  return n_foreign > n_max;
}

/* A node that logs its decisions has the role of its latest transaction. That is its state only
 * as long as there is no other. */
static gboolean
has_one_transaction (const QuoFigureLayout *self)
{
  const QuoStory *story = self->story;
  guint n = 0;

  if (quo_declaration_find_use (story->palette->declaration, QUO_USE_LOG) < 0
      || story->palette->stamp >= 0)
    return FALSE;
  for (guint32 i = 0; i < self->end && n < 2; i++)
    n += quo_trace_kind (story->trace, i) == QUO_EVENT_INVOKE
         || quo_trace_kind (story->trace, i) == QUO_EVENT_COMMAND;
  return n < 2;
}

/* Returns the steps that need a position: those of the picks, of roles and of links. */
static GArray *
find_steps (const QuoFigureLayout *self, GArray *picks)
{
  const QuoStory *story = self->story;
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n;
  const guint32 *changes = quo_trace_index_marks (story->index, QUO_EVENT_LINKS, &n);

  for (guint i = quo_count_before (changes, n, sizeof *changes, self->first);
       i < n && changes[i] < self->end; i++)
    add_step (self, steps, changes[i]);
  for (guint i = 0; i < picks->len; i++)
    {
      guint32 event = g_array_index (picks, QuoPick, i).event;

      add_step (self, steps, event);
      add_step (self, steps, peer_of (self, event));
    }
  for (guint lane = 0; lane < self->participants->len; lane++)
    {
      const QuoRoleSpan *spans
        = quo_trace_index_spans (story->index, g_array_index (self->participants, guint, lane),
                                 self->story->end, &n);
      guint32 call = quo_figure_earlier_call (self, lane);

      if (call != QUO_NO_EVENT)
        add_step (self, steps, peer_of (self, call));
      for (guint i = quo_count_before (spans, n, sizeof *spans, self->first);
           i < n && spans[i].event < self->end; i++)
        if (self->hides_roles
              ? spans[i].life != (i > 0 ? spans[i - 1].life : QUO_LIFE_UP)
              : quo_trace_kind (story->trace, quo_story_moment (story, spans[i].event))
                  != QUO_EVENT_START)
          add_step (self, steps, spans[i].event);
    }
  for (guint i = 0; self->shows_values && i < story->values->len; i++)
    {
      const QuoStoredValue *value = &g_array_index (story->values, QuoStoredValue, i);

      if (value->event >= self->first && value->event < self->end
          && quo_figure_lane (self, value->node) != QUO_FIGURE_NONE
          && quo_trace_kind (story->trace, quo_story_moment (story, value->event))
               != QUO_EVENT_START
          && quo_figure_names_value (self, picks, i))
        add_step (self, steps, value->event);
    }
  g_array_sort (steps, compare_steps);
  return steps;
}

static guint
add_moment (QuoFigureLayout *self, guint32 event)
{
  QuoFigureMoment moment = { .event = event };

  g_array_append_val (self->moments, moment);
  return self->moments->len - 1;
}

/* Returns the first operation or fault that the beats between two borders begin, or 0. */
static guint32
first_exchange (const QuoStory *story, guint32 border, guint32 next)
{
  guint32 first = QUO_NO_EVENT;

  for (guint i = 0; i < story->beats->len; i++)
    {
      const QuoBeat *beat = quo_story_beat (story, i);

      for (guint j = 0; beat->end > border && beat->end <= next && j < beat->events->len; j++)
        {
          guint32 event = g_array_index (beat->events, guint32, j);

          if (event >= border
              && (quo_trace_kind (story->trace, event) == QUO_EVENT_INVOKE
                  || quo_story_is_fault (story, event)))
            first = MIN (first, event);
        }
    }
  return first != QUO_NO_EVENT ? first : 0;
}

/* Whether the beats between two borders tell of an event of @step. */
static gboolean
is_told (const QuoStory *story, guint32 border, guint32 next, guint32 step)
{
  for (guint i = 0; i < story->beats->len; i++)
    {
      const QuoBeat *beat = quo_story_beat (story, i);

      for (guint j = 0; beat->end > border && beat->end <= next && j < beat->events->len; j++)
        {
          guint32 event = g_array_index (beat->events, guint32, j);

          if (quo_story_moment (story, event) == step || quo_story_origin (story, event) == step)
            return TRUE;
        }
    }
  return FALSE;
}

/* Whether @step has the violation, or the last event of a derived beat after @border. */
static gboolean
concludes_beat (const QuoStory *story, guint32 border, guint32 step)
{
  for (guint i = 0; i < story->beats->len; i++)
    if (quo_story_beat (story, i)->is_derived && quo_story_beat (story, i)->end > border
        && quo_story_moment (story, quo_story_beat (story, i)->end - 1) == step)
      return TRUE;
  return story->problem != NULL && story->problem->event >= border
         && story->problem->event < story->end
         && quo_story_moment (story, story->problem->event) == step;
}

/* Whether a step that comes after the narration's time still belongs to the phase before. A
 * caption that tells of a message also covers its arrival, and what follows at once, up to the
 * first event that the next caption tells of. */
static gboolean
continues_phase (const QuoFigureLayout *self,
                 GArray *picks,
                 guint nth,
                 guint32 step,
                 guint32 before)
{
  const QuoStory *story = self->story;
  guint32 border = QUO_FIGURE_PHASE (self, nth)->end, next = QUO_FIGURE_PHASE (self, nth + 1)->end;
  guint32 cause = quo_trace_cause (story->trace, step);
  gboolean has_later = FALSE;

  if (step >= next || concludes_beat (story, border, step))
    return FALSE;
  /* A border between simultaneous steps would make them look consecutive. */
  if (quo_trace_time (story->trace, step) == quo_trace_time (story->trace, before)
      && quo_trace_kind (story->trace, step) == quo_trace_kind (story->trace, before)
      && !quo_story_is_fault (story, step) && !is_told (story, border, next, step))
    return TRUE;
  if (self->shows_values && step < first_exchange (story, border, next)
      && !is_told (story, border, next, step))
    return TRUE;
  if (quo_trace_kind (story->trace, step) == QUO_EVENT_SYNC && cause < border
      && cause >= self->first && quo_story_moment (story, cause) == before)
    return TRUE;
  if (step < first_exchange (story, border, next)
      && quo_relevance_exchange (story->levels, step) < border
      && quo_trace_kind (story->trace, step) != QUO_EVENT_TIMEOUT
      && quo_trace_time (story->trace, step) - quo_trace_time (story->trace, before)
           <= quo_trace_time (story->trace, first_exchange (story, border, next))
                - quo_trace_time (story->trace, step)
      && quo_trace_kind (story->trace, quo_relevance_exchange (story->levels, step))
           == QUO_EVENT_INVOKE)
    return TRUE;
  if (quo_trace_time (story->trace, step) - quo_trace_time (story->trace, before)
        > 3 * quo_trace_index_typical_flight (story->index)
      || quo_story_is_fault (story, step) || quo_relevance_exchange (story->levels, step) >= border)
    return FALSE;
  for (guint i = 0; i < picks->len; i++)
    {
      guint32 event = g_array_index (picks, QuoPick, i).event;

      has_later |= event > step && event < next && quo_story_moment (story, event) != step;
    }
  return has_later && !is_told (story, border, next, step);
}

/* Gives the steps at the end of @phase to the next one if they are simultaneous with its first step,
 * which is @next, and no caption needs them. Returns the new first step. */
static guint
join_instant (QuoFigureLayout *self, const QuoFigurePhase *phase, const guint32 *steps, guint next)
{
  QuoTrace *trace = self->story->trace;

  while (next > 0 && QUO_FIGURE_MOMENT (self, self->moments->len - 1)->event == steps[next - 1]
         && QUO_FIGURE_MOMENT (self, self->moments->len - 2)->event != QUO_NO_EVENT
         && quo_trace_time (trace, steps[next - 1]) == quo_trace_time (trace, steps[next])
         && steps[next - 1] >= phase->end)
    {
      g_array_set_size (self->moments, self->moments->len - 1);
      next = quo_count_before (steps, next, sizeof *steps, steps[next - 1]);
    }
  return next;
}

static void
add_moments (QuoFigureLayout *self, GArray *picks)
{
  g_autoptr (GArray) steps = find_steps (self, picks);
  const guint32 *all = (const guint32 *) (gpointer) steps->data;
  guint border = add_moment (self, QUO_NO_EVENT), next = 0;

  for (guint nth = 0; nth < MAX (self->phases->len, 1); nth++)
    {
      QuoFigurePhase *phase = nth < self->phases->len ? QUO_FIGURE_PHASE (self, nth) : NULL;
      guint32 end = nth + 1 < self->phases->len ? phase->end : QUO_NO_EVENT;

      for (; next < steps->len
             && (all[next] < end
                 || (next > 0
                     && (all[next] == all[next - 1]
                         || continues_phase (self, picks, nth, all[next], all[next - 1]))));
           next++)
        if (next == 0 || all[next] != all[next - 1])
          add_moment (self, all[next]);
      if (phase != NULL && next < steps->len)
        next = join_instant (self, phase, all, next);
      if (phase != NULL)
        phase->start = border;
      border = add_moment (self, QUO_NO_EVENT);
      if (phase != NULL)
        phase->stop = border;
    }
}

/* Ties each step to the one before it if they happen at one time. Messages to one node still
 * arrive in turn. */
static void
tie_moments (QuoFigureLayout *self)
{
  QuoTrace *trace = self->story->trace;

  for (guint i = 1, first = 0; i < self->moments->len; i++)
    {
      guint32 event = QUO_FIGURE_MOMENT (self, i)->event;
      guint32 before = QUO_FIGURE_MOMENT (self, i - 1)->event;
      gboolean is_tied = event != QUO_NO_EVENT && before != QUO_NO_EVENT
                         && quo_trace_time (trace, event) == quo_trace_time (trace, before);

      for (guint j = first; is_tied && j < i; j++)
        is_tied = quo_trace_node (trace, QUO_FIGURE_MOMENT (self, j)->event)
                  != quo_trace_node (trace, event);
      QUO_FIGURE_MOMENT (self, i)->is_tied = is_tied;
      first = is_tied ? first : i;
    }
}

static double
caption_line (const QuoFigureLayout *self)
{
  return self->font == QUO_FONT_BODY ? 16.5 : 14;
}

/* Returns how many of the gaps above @lane have a partition's line. */
static guint
count_cut_gaps (const QuoFigureLayout *self, guint lane)
{
  guint n = 0;

  for (guint gap = 0; gap < lane; gap++)
    for (guint i = 0; i < self->cuts->len; i++)
      if (QUO_FIGURE_CUT (self, i)->lane == gap)
        {
          n++;
          break;
        }
  return n;
}

/* Divides the height among the captions, the lanes and the foot. Returns the distance between
 * lanes. */
static double
place_lanes (QuoFigureLayout *self, const QuoSelection *selection)
{
  const QuoView *view = self->story->view;
  guint n = self->participants->len;
  double bottom = view->height - quo_figure_foot_height (view)
                  - (self->vacancy.text != NULL ? QUO_FIGURE_VACANCY : 0);
  double gutter = 0;
  double spare = bottom - 20 - LANE_GOOD * (n + 0.2);

  self->font = selection->font;
  self->n_lines = selection->n_lines > 0
                    ? selection->n_lines
                    : (guint) CLAMP (floor (spare / caption_line (self)), 3, CAPTION_LINES_MAX);
  for (guint lane = 0; lane < n; lane++)
    {
      char buffer[32];
      const char *name = quo_trace_label (self->story->trace,
                                          g_array_index (self->participants, guint, lane), buffer);

      gutter
        = MAX (gutter, MIN (quo_figure_text_width (self, QUO_FONT_STRONG, name), NAME_WIDTH_MAX));
      if (quo_figure_lane_kind (self, lane) != NULL)
        gutter = MAX (gutter, quo_figure_text_width (self, QUO_FONT_SMALL,
                                                     quo_figure_lane_kind (self, lane)));
    }

  double top = self->phases->len > 0 ? 14 + self->n_lines * caption_line (self) : 0;
  guint n_cut = count_cut_gaps (self, n);
  double spacing = MIN ((bottom - top - CUT_ROOM * n_cut) / (n + 0.2), LANE_MAX);
  double first = (top + bottom - (n - 1) * spacing - CUT_ROOM * n_cut) / 2;

  self->area = (QuoBox){ (float) gutter + 11, (float) top, (float) (view->width - gutter - 11),
                         (float) (bottom - top) };
  for (guint lane = 0; lane < n; lane++)
    {
      double y = round (first + lane * spacing + CUT_ROOM * count_cut_gaps (self, lane));

      g_array_append_val (self->ys, y);
    }
  return spacing;
}

/* Returns the factor for the limits on arrows and labels. */
static double
capacity (const QuoFigureLayout *self)
{
  return MAX (self->story->view->width * self->story->view->height / SLIDE_AREA, 1)
         * (self->is_sparing ? SPARING : 1);
}

static gboolean
is_crowded (const QuoFigureLayout *self)
{
  double share = capacity (self) / (self->is_sparing ? SPARING : 1);
  double n_labels_max = LABELS_MAX - MAX ((int) self->participants->len - 5, 0);
  guint n_labels = 0, n_messages = 0;
  glong n_letters = 0;

  for (guint i = 0; self->phases->len > 1 && i < self->phases->len; i++)
    n_letters += g_utf8_strlen (QUO_FIGURE_PHASE (self, i)->text, -1);
  for (guint i = 0; i < self->labels->len; i++)
    {
      n_labels += QUO_FIGURE_LABEL (self, i)->is_optional ? 0 : 1;
      n_messages += QUO_FIGURE_LABEL (self, i)->anchor == QUO_ANCHOR_ARROWS ? 1 : 0;
    }
  return self->arrows->len > ARROWS_MAX * capacity (self) || n_labels > n_labels_max * share
         || n_messages > n_labels_max * capacity (self) || self->moments->len > MOMENTS_MAX * share
         || (double) n_letters
              > (LETTERS_MAX + LANE_LETTERS * MAX (6 - (int) self->participants->len, 0)) * share;
}

static double
side_of (const QuoFigureArrow *arrow, QuoPoint point)
{
  return (arrow->head.x - arrow->tail.x) * (point.y - arrow->tail.y)
         - (arrow->head.y - arrow->tail.y) * (point.x - arrow->tail.x);
}

/* Whether arrows of different labels cross too often, or labels are not clearly theirs. */
static gboolean
is_tangled (const QuoFigureLayout *self)
{
  double share = capacity (self);
  guint n_leaders = 0, n_ambiguous = 0, n_crossings = 0;

  for (guint i = 0; i < self->labels->len; i++)
    {
      n_leaders += QUO_FIGURE_LABEL (self, i)->has_leader ? 1 : 0;
      n_ambiguous += QUO_FIGURE_LABEL (self, i)->is_ambiguous ? 1 : 0;
    }
  for (guint i = 0; i < self->arrows->len; i++)
    for (guint j = 0; j < i; j++)
      {
        const QuoFigureArrow *one = QUO_FIGURE_ARROW (self, i), *other = QUO_FIGURE_ARROW (self, j);

        if (!one->is_context && !other->is_context && one->label != other->label
            && one->start != other->start && one->is_reply == other->is_reply
            && side_of (one, other->tail) * side_of (one, other->head) < 0
            && side_of (other, one->tail) * side_of (other, one->head) < 0)
          n_crossings++;
      }
  return n_leaders > LEADERS_MAX * MIN (share, 1) || n_ambiguous > AMBIGUOUS_MAX * share
         || n_crossings > CROSSINGS_MAX * share;
}

/**
 * quo_figure_lay_out:
 * @is_forced: whether the layout is completed even if it does not fit
 *
 * Returns: (transfer full): a figure that can be drawn if it fits or @is_forced
 */
QuoFigureLayout *
quo_figure_lay_out (QuoStory *story, const QuoSelection *selection, gboolean is_forced)
{
  QuoFigureLayout *self = g_new0 (QuoFigureLayout, 1);
  g_autoptr (GArray) picks = sort_picks (selection);
  double height = story->view->height - quo_figure_foot_height (story->view) - 56;

  self->story = story;
  self->lists_links = selection->lists_links;
  self->evens_gaps = selection->evens_gaps;
  self->confines_mark = selection->confines_mark;
  self->clears_events = selection->clears_events;
  self->places_notes = selection->places_notes;
  self->is_sparing = selection->is_sparing;
  self->texts = g_string_chunk_new (1024);
  self->participants = g_array_new (FALSE, FALSE, sizeof (guint));
  self->ys = g_array_new (FALSE, FALSE, sizeof (double));
  self->moments = g_array_new (FALSE, FALSE, sizeof (QuoFigureMoment));
  self->arrows = g_array_new (FALSE, FALSE, sizeof (QuoFigureArrow));
  self->bands = g_array_new (FALSE, FALSE, sizeof (QuoFigureBand));
  self->cuts = g_array_new (FALSE, FALSE, sizeof (QuoFigureCut));
  self->labels = g_array_new (FALSE, FALSE, sizeof (QuoFigureLabel));
  self->phases = g_array_new (FALSE, FALSE, sizeof (QuoFigurePhase));

  find_period (self, selection, picks, FALSE);
  self->fits = quo_figure_choose_lanes (self, picks, (guint) MAX (height / LANE_MIN, 2));
  if (!self->fits && !is_forced)
    return self;
  self->has_one_transaction = has_one_transaction (self);
  self->shows_values
    = story->n_keys > 0 && !self->has_one_transaction && self->end <= story->values_end;
  /* A last caption may sum up a long time in which nothing new is drawn. */
  if (!self->shows_values && picks->len > 0 && has_restless_roles (self, picks))
    find_period (self, selection, picks, TRUE);
  self->hides_roles = self->shows_values || has_restless_roles (self, picks);
  self->fits &= quo_figure_add_phases (self, selection) <= BEATS_MAX;
  add_moments (self, picks);
  if (selection->aligns_times)
    tie_moments (self);
  self->fits &= !is_crowded (self);
  if (!self->fits && !is_forced)
    return self;
  quo_figure_add_bands (self, picks);
  quo_figure_add_cuts (self);
  quo_figure_add_items (self, picks);
  self->fits
    &= place_lanes (self, selection) >= (selection->n_lines > 3 ? LANE_GOOD : LANE_MIN - 2);
  self->fits &= quo_figure_measure (self) <= self->area.width && !is_crowded (self);
  if (!self->fits && !is_forced)
    return self;
  quo_figure_place_labels (self);
  self->fits &= self->n_unplaced == 0 && !is_tangled (self);
  return self;
}

void
quo_figure_layout_free (QuoFigureLayout *self)
{
  g_string_chunk_free (self->texts);
  g_array_unref (self->participants);
  g_array_unref (self->ys);
  g_array_unref (self->moments);
  g_array_unref (self->arrows);
  g_array_unref (self->bands);
  g_array_unref (self->cuts);
  g_array_unref (self->labels);
  g_array_unref (self->phases);
  g_free (self);
}
