/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The strip of operations under a lesson's picture: a lane for each client, and a bar for each of
 * the latest operations. Its layout uses nothing that happens after the beat. */

#include "base/gettext.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/lanes/choice.h"
#include "history/data-type.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

#define LANES_MAX 4
#define BARS_MAX  6
/* With more labels beside the bars of a lane, it is hard to tell which belongs to which. */
#define OUTSIDE_MAX 2

/* px */
#define PAD      20.0
#define SPACE    8.0
#define BAR_MIN  8.0
#define TICK_MIN 130.0
#define SMALL    14.0
#define APART    24.0 /* between a label or a sign and the bar of another operation */
#define GAP_MIN  3.0  /* between an operation and one that follows it */

/* The axis is at least this many times as long as its shortest operation, so that it changes
 * little as further operations appear. It is not stretched beyond the end of the run. */
#define SPAN_MIN 3.5

typedef struct
{
  double lane; /* the distance of two lanes */
  double bar;
  double top;
  double axis;
  double bottom; /* under the panel */
  double font;
} Sizes;

static const Sizes roomy = { 48, 38, 8, 32, 18, 16 }, compact = { 34, 30, 4, 22, 6, 14 };

typedef struct
{
  guint32 op;
  guint lane;
  QuoTime from;
  QuoTime to; /* or the end of the beat */
  gboolean has_returned;
  gboolean is_result; /* the value is unknown until it returns */
  QuoTime wrong_at;   /* QUO_TIME_NEVER: it is not known to be wrong */
  const char *verb;
  const char *value; /* or NULL */
  QuoChip chip;
  const char *failure; /* or NULL */
  const char *title;
  double label_x; /* NAN: there is no room */
  gboolean is_inside;
  gboolean is_terse; /* the label has no verb */
  double value_max;  /* px; 0: no limit */
} Bar;

typedef struct
{
  QuoTime time;
  double x;
} Knot;

struct _QuoLessonStrip
{
  Bar bars[BARS_MAX];
  guint n_bars;
  guint clients[LANES_MAX];
  guint n_lanes;
  const Bar *earlier; /* these two are compared; or NULL */
  const Bar *later;

  QuoBox box; /* that the rest was computed for */
  const Sizes *sizes;
  double left; /* of the lanes */
  double right;
  double origin; /* where the first bar begins */
  double px_per_ns;
  Knot knots[2 * BARS_MAX]; /* the calls and returns, if the strip is not to scale */
  guint n_knots;
  gboolean has_gap;
};

static guint
count_lanes (QuoLessonBeats *all)
{
  return MIN (quo_trace_n_clients (all->trace), LANES_MAX);
}

double
quo_lesson_strip_height (QuoLessonBeats *all, gboolean is_compact)
{
  const Sizes *sizes = is_compact ? &compact : &roomy;

  return sizes->top + count_lanes (all) * sizes->lane + sizes->axis + sizes->bottom;
}

/* Takes @text, and returns a copy that lasts as long as the beat. */
static const char *
keep (QuoBeatState *beat, char *text)
{
  const char *kept = g_string_chunk_insert_const (beat->all->texts, text);

  g_free (text);
  return kept;
}

static const QuoProblem *
find_problem (QuoBeatState *beat, const QuoOperations *o, guint32 op)
{
  const QuoProblem *problem = beat->all->problems != NULL
                                ? quo_problems_answer (beat->all->problems, o->call_event[op])
                                : NULL;

  return problem != NULL && !problem->is_cause && o->returned_at[op] <= beat->beat.staging.to
             && quo_trace_time (beat->all->trace, problem->event) <= beat->beat.staging.to
           ? problem
           : NULL;
}

static gboolean
is_subject (QuoBeatState *beat, const QuoOperations *o, guint32 op)
{
  return quo_relevance_level (beat->levels, o->call_event[op]) == QUO_LEVEL_SUBJECT;
}

static gboolean
is_eligible (QuoBeatState *beat, QuoHistory *history, guint32 op)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoStaging *staging = &beat->beat.staging;

  if (o->called_at[op] > staging->to || o->call_event[op] == QUO_NO_EVENT
      || quo_staging_is_absent (staging, quo_trace_node (beat->all->trace, o->call_event[op])))
    return FALSE;
  return is_subject (beat, o, op)
         || (o->returned_at[op] > staging->lesson_from
             && (staging->keys == NULL || o->key[op] == QUO_VALUE_NONE
                 || g_strv_contains (staging->keys, quo_history_text (history, o->key[op]))));
}

/* Returns the operation that @op is compared with: the latest update of its key that had ended when
 * it began, or else, for a read, the latest such read of another client. */
static guint32
find_earlier (QuoBeatState *beat, QuoHistory *history, guint32 op)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 other = QUO_NO_OPERATION;

  for (guint32 i = op; i-- > 0;)
    if (o->returned_at[i] < o->called_at[op] && o->key[i] == o->key[op]
        && o->outcome[i] == QUO_OUTCOME_OK && is_eligible (beat, history, i))
      {
        if (o->kind[i] != QUO_OPERATION_READ)
          return i;
        if (other == QUO_NO_OPERATION && o->process[i] != o->process[op]
            && o->kind[op] == QUO_OPERATION_READ)
          other = i;
      }
  return other;
}

static char *
value_text (QuoHistory *history, QuoValue value)
{
  GString *out = g_string_new (NULL);

  if (value != QUO_VALUE_NONE && (value & QUO_VALUE_LIST) == 0)
    g_string_append (out, quo_history_text (history, value));
  else
    quo_history_describe_value (history, value, out);
  return g_string_free (out, FALSE);
}

static char *
make_title (const Bar *bar, QuoHistory *history, const QuoProblem *problem)
{
  const QuoOperations *o = quo_history_operations (history);
  GString *title = g_string_new (quo_history_process_label (history, o->process[bar->op]));
  const char *remark = problem != NULL      ? problem->title
                       : !bar->has_returned ? _ ("in progress")
                                            : bar->failure;

  g_string_append_printf (title, ": %s%s%s", bar->verb, bar->value != NULL ? " " : "",
                          bar->value != NULL ? bar->value : "");
  if (remark != NULL)
    g_string_append_printf (title, " (%s)", remark);
  return g_string_free (title, FALSE);
}

static void
fill_bar (Bar *bar, QuoBeatState *beat, QuoHistory *history, gboolean names_key)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoStaging *staging = &beat->beat.staging;
  guint32 op = bar->op, end = quo_trace_peer (beat->all->trace, o->call_event[op]);
  QuoTime ended = end != QUO_NO_EVENT ? quo_trace_time (beat->all->trace, end) : QUO_TIME_NEVER;
  const QuoProblem *problem = find_problem (beat, o, op);
  gboolean is_query = quo_operation_is (o->kind[op], QUO_HAS_RESULT);
  guint kind = o->kind[op] == QUO_OPERATION_DIFFERS ? QUO_OPERATION_CAS : o->kind[op];
  const char *key = quo_history_text (history, o->key[op]);
  const char *verb = quo_operation_verb (kind);

  bar->is_result = is_query;
  bar->from = o->called_at[op];
  bar->to = MIN (ended, staging->to);
  bar->has_returned = ended <= staging->to;
  bar->wrong_at = problem != NULL ? MAX (quo_trace_time (beat->all->trace, problem->event), ended)
                                  : QUO_TIME_NEVER;
  bar->verb = keep (beat, g_strjoin (" ", verb, names_key && *key != '\0' ? key : NULL, NULL));
  if (bar->has_returned && o->outcome[op] == QUO_OUTCOME_UNKNOWN)
    bar->failure = _ ("outcome unknown");
  else if (bar->has_returned && (o->outcome[op] != QUO_OUTCOME_OK || kind != o->kind[op]))
    bar->failure = _ ("failed");

  QuoValue value = !is_query           ? o->argument[op]
                   : bar->has_returned ? o->result[op]
                                       : QUO_VALUE_UNKNOWN;

  if (value != QUO_VALUE_UNKNOWN && (is_query || value != QUO_VALUE_NONE))
    {
      bar->value = keep (beat, value_text (history, value));
      bar->chip = quo_lesson_value_chip (beat, key, bar->value);
      if ((staging->parts & QUO_CARD_STAMP) != 0 && bar->has_returned)
        bar->chip.stamp = quo_cards_stamp (beat->all->cards, key, bar->value);
    }
  bar->title = keep (beat, make_title (bar, history, problem));
}

/* Returns the lane of @client, which takes a free one if necessary; or LANES_MAX. */
static guint
take_lane (QuoLessonStrip *self, guint client)
{
  for (guint i = 0; i < self->n_lanes; i++)
    if (self->clients[i] == client)
      return i;
  if (self->n_lanes == LANES_MAX)
    return LANES_MAX;
  self->clients[self->n_lanes] = client;
  return self->n_lanes++;
}

/* Returns the last operation of the subject, or else the latest one. @ret_first gets the first of
 * the subject. */
static guint32
find_later (QuoBeatState *beat, QuoHistory *history, guint32 *ret_first)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 later = QUO_NO_OPERATION;

  *ret_first = QUO_NO_OPERATION;
  for (guint32 i = 0; i < o->n && o->called_at[i] <= beat->beat.staging.to; i++)
    {
      if (!is_eligible (beat, history, i))
        continue;
      if (is_subject (beat, o, i))
        *ret_first = MIN (*ret_first, i);
      if (is_subject (beat, o, i) || *ret_first == QUO_NO_OPERATION)
        later = i;
    }
  return later;
}

/* The strip has the latest operations. If the last of the subject is wrong, it begins with those
 * that make it so. */
static void
choose_bars (QuoLessonStrip *self, QuoBeatState *beat, QuoHistory *history, guint n_max)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 first, later = find_later (beat, history, &first), chosen[BARS_MAX];
  gboolean names_keys = FALSE;

  if (later == QUO_NO_OPERATION)
    return;

  guint32 earlier = find_earlier (beat, history, later);
  gboolean is_violation = find_problem (beat, o, later) != NULL && earlier != QUO_NO_OPERATION;

  first = is_violation ? MIN (first, earlier) : 0;
  for (guint32 i = o->n; i-- > first && self->n_bars < n_max;)
    {
      guint n_reserved = (guint) (i > later) + (guint) (i > earlier);

      if ((i != later && i != earlier && self->n_bars + n_reserved >= n_max)
          || !is_eligible (beat, history, i) || take_lane (self, o->process[i]) == LANES_MAX)
        continue;
      chosen[self->n_bars++] = i;
      names_keys |= o->key[i] != o->key[later];
    }
  for (guint i = 0; i < self->n_bars; i++)
    {
      Bar *bar = &self->bars[i];

      bar->op = chosen[self->n_bars - 1 - i];
      bar->lane = take_lane (self, o->process[bar->op]);
      fill_bar (bar, beat, history, names_keys);
      self->earlier = bar->op == earlier ? bar : self->earlier;
      self->later = bar->op == later ? bar : self->later;
    }
}

/* If there is a lane for every client, they keep their order. */
static void
fill_strip (QuoLessonStrip *self, QuoBeatState *beat, guint n_bars_max)
{
  guint n_clients = quo_trace_n_clients (beat->all->trace);

  *self = (QuoLessonStrip){ 0 };
  for (guint i = 0; n_clients <= LANES_MAX && i < n_clients; i++)
    take_lane (self, i);
  choose_bars (self, beat, quo_run_history (beat->all->run), n_bars_max);
}

static double
x_of (const QuoLessonStrip *self, QuoTime time)
{
  for (const Knot *to = self->knots + 1; to < self->knots + self->n_knots; to++)
    if (time <= to->time || to + 1 == self->knots + self->n_knots)
      return round (to[-1].x
                    + (to->x - to[-1].x) * (double) (time - to[-1].time)
                        / (double) (to->time - to[-1].time));
  return round (self->origin + (double) (time - self->bars[0].from) * self->px_per_ns);
}

static double
end_of (const QuoLessonStrip *self, const Bar *bar, QuoTime time)
{
  return MAX (x_of (self, MIN (time, bar->to)), x_of (self, bar->from) + BAR_MIN);
}

static double
y_of (const QuoLessonStrip *self, guint lane)
{
  return self->box.y + self->sizes->top + (lane + 0.5) * self->sizes->lane;
}

static double
sign_width (const Bar *bar)
{
  return bar->wrong_at != QUO_TIME_NEVER ? 32 : 0;
}

/* Returns the width of the label, and draws it unless @x is NAN. A result and a timestamp
 * appear when the operation returns. */
static double
put_label (const QuoLessonStrip *self, const Bar *bar, QuoScene *scene, double x, gboolean is_done)
{
  double size = self->sizes->font, width = -SPACE;
  QuoChip chips[] = {
    { .kind = QUO_CHIP_TEXT, .text = bar->is_terse ? NULL : bar->verb, .size = size },
    bar->chip,
    { .kind = QUO_CHIP_MUTED, .text = is_done ? bar->failure : NULL, .size = size },
  };

  chips[1].size = SMALL;
  chips[1].width_max = bar->value_max;
  if (!is_done)
    chips[1].stamp = NULL;
  if (!is_done && bar->is_result)
    chips[1].text = NULL;
  for (guint i = 0; i < G_N_ELEMENTS (chips); i++)
    if (chips[i].text != NULL)
      width += SPACE
               + (isnan (x)
                    ? quo_chip_width (&chips[i], quo_scene_get_metrics (scene))
                    : quo_chip_draw (&chips[i], scene, x + width + SPACE, y_of (self, bar->lane)));
  return width;
}

static gboolean
fits_inside (const QuoLessonStrip *self, const Bar *bar, QuoScene *scene)
{
  return put_label (self, bar, scene, NAN, TRUE) + 2 * SPACE
         <= end_of (self, bar, bar->to) - x_of (self, bar->from);
}

/* Whether the lane of @bar is empty from @x to @x + @width. */
static gboolean
is_free (const QuoLessonStrip *self, const Bar *bar, QuoScene *scene, double x, double width)
{
  for (const Bar *other = self->bars; other < self->bars + self->n_bars; other++)
    {
      if (other == bar || other->lane != bar->lane)
        continue;
      if (x < end_of (self, other, other->to) + sign_width (other) + APART
          && x + width + APART > x_of (self, other->from))
        return FALSE;
      if (other < bar && x < other->label_x + put_label (self, other, scene, NAN, TRUE) + SPACE
          && x + width + SPACE > other->label_x)
        return FALSE;
    }
  return x >= self->left - 1 && x + width <= self->right + 1;
}

/* A label that does not fit in its bar stands beside it, away from the gap if possible. If
 * there is no room either, it keeps only its value, which is shortened as a last resort. */
static void
place_label (QuoLessonStrip *self, Bar *bar, QuoScene *scene)
{
  double width = put_label (self, bar, scene, NAN, TRUE);
  double sides[] = { x_of (self, bar->from) - SPACE - width,
                     end_of (self, bar, bar->to) + sign_width (bar) + SPACE };
  double room = end_of (self, bar, bar->to) - x_of (self, bar->from) - 2 * SPACE;
  guint first = (bar == self->bars && self->n_bars > 1) || bar == self->earlier ? 0 : 1;

  bar->is_inside = fits_inside (self, bar, scene);
  bar->label_x = bar->is_inside ? x_of (self, bar->from) + SPACE : NAN;
  for (guint i = 0; i < 2 && isnan (bar->label_x); i++)
    if (is_free (self, bar, scene, sides[i ^ first], width))
      bar->label_x = sides[i ^ first];
  if (isnan (bar->label_x) && !bar->is_terse && bar->value != NULL)
    {
      bar->is_terse = TRUE;
      place_label (self, bar, scene);
    }
  else if (isnan (bar->label_x) && bar->value != NULL && bar->value_max <= 0 && room >= 2 * SMALL)
    {
      bar->value_max = room;
      place_label (self, bar, scene);
    }
  else if (self->has_gap && !bar->is_inside && bar->label_x + width > x_of (self, self->earlier->to)
           && bar->label_x < x_of (self, self->later->from))
    self->has_gap = FALSE;
}

static void
set_axis (QuoLessonStrip *self, QuoTime until, double before, double after)
{
  double span = 1, shortest = G_MAXDOUBLE;

  for (const Bar *bar = self->bars; bar < self->bars + self->n_bars; bar++)
    {
      span = MAX (span, (double) (bar->to - self->bars[0].from));
      if (bar->has_returned || bar == self->bars)
        shortest = MIN (shortest, (double) (bar->to - bar->from) * (bar->has_returned ? 1 : 2));
    }
  span = MAX (span, MIN (shortest > 0 ? SPAN_MIN * shortest : 100.0 * QUO_MILLISECOND,
                         (double) ((until > 0 ? until : QUO_TIME_NEVER) - self->bars[0].from)));
  self->origin = self->left + before;
  self->px_per_ns = MAX (self->right - after - self->origin, 1) / span;
}

/* Whether the bars show which operations overlap, and which one begins first. */
static gboolean
shows_order (const QuoLessonStrip *self)
{
  for (const Bar *one = self->bars; one < self->bars + self->n_bars; one++)
    for (const Bar *other = one + 1; other < self->bars + self->n_bars; other++)
      if (one->to < other->from
          && end_of (self, one, one->to) + sign_width (one) + GAP_MIN > x_of (self, other->from))
        return FALSE;
  return self->n_bars < 2
         || x_of (self, self->bars[self->n_bars - 1].to) - self->origin >= 4 * BAR_MIN;
}

static void
add_knot (QuoLessonStrip *self, QuoTime time)
{
  guint i = 0;

  while (i < self->n_knots && self->knots[i].time < time)
    i++;
  if (i < self->n_knots && self->knots[i].time == time)
    return;
  memmove (self->knots + i + 1, self->knots + i, (self->n_knots++ - i) * sizeof (Knot));
  self->knots[i].time = time;
}

/* Returns the least distance of @knot from the first one, at which every bar that ends there has room
 * for its label. */
static double
place_knot (const QuoLessonStrip *self, const Knot *knot, QuoScene *scene)
{
  double x = knot[-1].x + 2 * BAR_MIN;

  for (const Bar *bar = self->bars; bar < self->bars + self->n_bars; bar++)
    {
      double length = put_label (self, bar, scene, NAN, TRUE) + 2 * SPACE + 2;
      const Knot *call = self->knots;

      while (call->time < bar->from)
        call++;
      if (bar->to == knot->time && call < knot)
        x = fmax (x, call->x + length);
      else if (bar->to == knot[-1].time)
        x = fmax (x, knot[-1].x + sign_width (bar)
                       + (bar->from == bar->to ? length + APART : GAP_MIN));
    }
  return x;
}

/* Spaces the calls and returns by their order and their labels. */
static void
give_up_scale (QuoLessonStrip *self, QuoScene *scene)
{
  const Bar *end = self->bars + self->n_bars;

  for (const Bar *bar = self->bars; bar < end; bar++)
    {
      add_knot (self, bar->from);
      add_knot (self, bar->to);
    }
  self->knots[0].x = 0;
  for (Knot *to = self->knots + 1; to < self->knots + self->n_knots; to++)
    to->x = place_knot (self, to, scene);

  double total = MAX (self->knots[self->n_knots - 1].x, 1);
  double room = self->right - self->left - BAR_MIN - sign_width (end - 1);

  /* An operation that has just begun has its label after it. */
  if (end[-1].from == end[-1].to)
    room = fmax (room - put_label (self, end - 1, scene, NAN, TRUE) - 2 * SPACE, room / 4);
  for (guint i = 0; i < self->n_knots; i++)
    self->knots[i].x = self->left + room * self->knots[i].x / total;
}

static double
names_width (const QuoLessonStrip *self, QuoBeatState *beat)
{
  double width = 0;
  char buffer[32];

  for (guint i = 0; i < self->n_lanes; i++)
    {
      guint who = quo_trace_n_nodes (beat->all->trace) + self->clients[i];

      width
        = MAX (width,
               quo_chip_width (QUO_CHIP (.kind = QUO_CHIP_PERSON, .size = self->sizes->font,
                                         .text = quo_trace_label (beat->all->trace, who, buffer)),
                               beat->all->metrics));
    }
  return MIN (width + SPACE, self->box.width / 3);
}

/* Returns whether every label is whole. */
static gboolean
place_labels (QuoLessonStrip *self, QuoScene *scene)
{
  const Bar *end = self->bars + self->n_bars;
  gboolean are_whole = TRUE;

  self->has_gap = self->earlier != NULL && self->later != NULL;
  for (const Bar *bar = self->bars; self->has_gap && bar < end; bar++)
    self->has_gap = bar->to <= self->earlier->to || bar->from >= self->later->from;
  for (Bar *bar = self->bars; bar < end; bar++)
    {
      place_label (self, bar, scene);
      are_whole &= !isnan (bar->label_x) && bar->value_max <= 0;
    }
  return are_whole;
}

/* Returns the most labels that stand outside their bars in one lane. */
static guint
count_outside (const QuoLessonStrip *self)
{
  guint counts[LANES_MAX] = { 0 }, most = 0;

  for (const Bar *bar = self->bars; bar < self->bars + self->n_bars; bar++)
    {
      counts[bar->lane] += !bar->is_inside;
      most = MAX (most, counts[bar->lane]);
    }
  return most;
}

/* Returns whether every label is whole. */
static gboolean
lay_out (QuoLessonStrip *self, QuoBeatState *beat, QuoScene *scene, QuoBox box)
{
  self->box = box;
  self->sizes = box.height < quo_lesson_strip_height (beat->all, FALSE) ? &compact : &roomy;
  self->left = box.x + PAD + MAX (6.5 * self->sizes->font, names_width (self, beat));
  self->right = box.x + box.width - PAD;

  double before = 0.08 * box.width, after = before;
  const Bar *last = &self->bars[self->n_bars - 1];

  /* The first and the last label get room outside their bars if they need it. */
  for (guint i = 0; i < 3; i++)
    {
      set_axis (self, quo_scenario_until (quo_run_scenario (beat->all->run)), before, after);
      if (!fits_inside (self, self->bars, scene) && self->n_bars > 1)
        before = MAX (before, put_label (self, self->bars, scene, NAN, TRUE) + 2 * SPACE);
      if (!fits_inside (self, last, scene))
        after
          = MAX (after, put_label (self, last, scene, NAN, TRUE) + sign_width (last) + 3 * SPACE);
    }

  gboolean is_legible = shows_order (self) && place_labels (self, scene);

  if (is_legible && count_outside (self) <= OUTSIDE_MAX)
    return TRUE;

  const QuoLessonStrip to_scale = *self;

  for (guint i = 0; i < self->n_bars; i++)
    {
      self->bars[i].is_terse = FALSE;
      self->bars[i].value_max = 0;
    }
  self->left = box.x + PAD + names_width (self, beat);
  give_up_scale (self, scene);

  gboolean is_whole = place_labels (self, scene);

  if (is_legible && (!is_whole || count_outside (self) > 0))
    *self = to_scale;
  return is_legible || is_whole;
}

/* The strip reaches back as far as its labels allow, but keeps the two operations that it compares. */
static void
fit (QuoLessonStrip *self, QuoBeatState *beat, QuoScene *scene, QuoBox box)
{
  fill_strip (self, beat, BARS_MAX);
  while (!lay_out (self, beat, scene, box) && self->n_bars > (self->earlier != NULL ? 2U : 1U))
    fill_strip (self, beat, self->n_bars - 1);
}

static void
draw_lanes (const QuoLessonStrip *self, QuoBeatState *beat, QuoScene *scene)
{
  guint n_nodes = quo_trace_n_nodes (beat->all->trace);

  for (guint i = 0; i < self->n_lanes; i++)
    {
      char buffer[32];
      guint client = self->clients[i];

      if (quo_staging_is_absent (&beat->beat.staging, n_nodes + client))
        continue;
      quo_chip_draw (QUO_CHIP (.kind = QUO_CHIP_PERSON, .size = self->sizes->font,
                               .text = quo_trace_label (beat->all->trace, n_nodes + client, buffer),
                               .tint = quo_writers_client_tint (beat->all->writers, client),
                               .width_max = self->left - self->box.x - PAD - SPACE / 2),
                     scene, self->box.x + PAD, y_of (self, i));
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID, .width = 2), self->left,
                          y_of (self, i), self->right, y_of (self, i));
    }
}

static void
draw_axis (const QuoLessonStrip *self, QuoBeatState *beat, QuoScene *scene)
{
  double bottom = y_of (self, count_lanes (beat->all)) - self->sizes->lane / 2;
  double baseline = quo_chip_baseline (SMALL, bottom + self->sizes->axis / 2 - 1);
  double left = self->left;
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .size = SMALL };

  if (self->n_knots > 0)
    {
      quo_scene_add_text (scene, &pen, left, baseline, _ ("Not to scale."));
      return;
    }
  if ((beat->beat.staging.parts & (QUO_CARD_CLOCK | QUO_CARD_STAMP)) != 0)
    {
      /* Translators: simulated time, as opposed to what the nodes' clocks show. */
      const char *text = _ ("true time");

      quo_scene_add_text (scene, &pen, self->box.x + PAD, baseline, text);
      left = MAX (left, self->box.x + 3 * PAD
                          + quo_metrics_get_width (beat->all->metrics, pen.font, SMALL, text));
    }

  QuoTime step = quo_axis_step (1 / self->px_per_ns, TICK_MIN);
  QuoTime from = self->bars[0].from - (QuoTime) ((self->origin - left) / self->px_per_ns);

  pen.align = QUO_ALIGN_MIDDLE;
  for (QuoTime time = quo_axis_first (MAX (from, 0), step); x_of (self, time) < self->right - PAD;
       time += step)
    {
      g_autofree char *text = quo_mark_time (beat->all->run, time, step);

      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID), x_of (self, time),
                          self->box.y + self->sizes->top, x_of (self, time), bottom);
      quo_scene_add_text (scene, &pen, x_of (self, time), baseline, text);
    }
}

static char *
gap_text (const QuoLessonStrip *self)
{
  g_autofree char *length = quo_time_format_short (self->later->from - self->earlier->to, 3);

  /* Translators: the time between two operations, as in “180 ms later”. */
  return g_strdup_printf (_ ("%s later"), length);
}

static void
draw_gap (const QuoLessonStrip *self, QuoScene *scene)
{
  g_autofree char *text = gap_text (self);
  QuoChip label = { .kind = QUO_CHIP_TEXT, .text = text, .size = self->sizes->font };
  double from = end_of (self, self->earlier, QUO_TIME_NEVER), to = x_of (self, self->later->from);
  double width = quo_chip_width (&label, quo_scene_get_metrics (scene));
  double one = y_of (self, self->earlier->lane), other = y_of (self, self->later->lane);
  double x = (from + to - width) / 2, y = (one + other) / 2;

  if (to - from < width + SPACE)
    return;
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH), from,
                           MIN (one, other) - self->sizes->bar / 2, to - from,
                           fabs (one - other) + self->sizes->bar, 0);
  quo_chip_draw (&label, scene, x, y);
  if (x - from < 4 * SPACE)
    return;
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_MESSAGE), from + 5, y, x - SPACE, y);
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_MESSAGE, .head = QUO_HEAD_FILLED),
                      x + width + SPACE, y, to - 5, y);
}

/* The sign follows its bar, which ends at @to, or sits on it if the next bar is near. */
static void
draw_sign (const QuoLessonStrip *self, const Bar *bar, QuoScene *scene, double to)
{
  QuoChip sign = { .kind = QUO_CHIP_BAD, .size = 17 };
  double x = to + SPACE, y = y_of (self, bar->lane);

  for (const Bar *next = bar + 1; next < self->bars + self->n_bars; next++)
    if (next->lane == bar->lane && x_of (self, next->from) < to + sign_width (bar) + APART)
      {
        sign.size = 13;
        x = MAX (to - 16, x_of (self, bar->from) - 4);
        y = y_of (self, bar->lane) - self->sizes->bar / 2;
      }
  quo_chip_draw (&sign, scene, x, y);
}

/* Returns when an operation took effect, if the only server answered it on arrival. Otherwise the
 * trace does not tell, and the result is QUO_TIME_NEVER. */
static QuoTime
find_effect (QuoLessonBeats *all, guint32 invoke)
{
  QuoTraceCall call;

  if (quo_trace_n_nodes (all->trace) > 1
      || !quo_trace_call (quo_run_index (all->run), invoke, &call) || call.reply == QUO_NO_EVENT
      || call.status != QUO_STATUS_OK)
    return QUO_TIME_NEVER;

  QuoTime answered = quo_trace_time (all->trace, quo_trace_cause (all->trace, call.reply));
  QuoFlight request;

  return quo_trace_flight (quo_run_index (all->run), invoke + 1, &request)
             && request.ended == answered
           ? answered
           : QUO_TIME_NEVER;
}

static void
draw_bar (const QuoLessonStrip *self,
          const Bar *bar,
          QuoBeatState *beat,
          QuoScene *scene,
          QuoTime time)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (beat->all->run));
  gboolean is_done = bar->has_returned && time >= bar->to;
  double from = x_of (self, bar->from), to = end_of (self, bar, time), y = y_of (self, bar->lane);
  double width = put_label (self, bar, scene, NAN, is_done), x = bar->label_x;
  double height = self->sizes->bar;
  QuoTime effect = find_effect (beat->all, o->call_event[bar->op]);
  QuoOperationFacts facts
    = { o->outcome[bar->op], !is_done,
        time >= bar->wrong_at ? quo_choose_severity (find_problem (beat, o, bar->op)) : 0,
        is_done || !bar->is_result ? bar->chip.tint : QUO_TINT_NEUTRAL };

  if (!bar->is_result && facts.tint == QUO_TINT_NEUTRAL)
    facts.tint = quo_writers_client_tint (beat->all->writers, self->clients[bar->lane]);

  QuoBandMark mark = quo_choose_operation (facts);

  quo_scene_begin_group (scene, QUO_STYLE_CLIENT,
                         quo_thing_id (QUO_THING_EVENT, o->call_event[bar->op]),
                         is_done || !bar->has_returned ? bar->title : bar->verb);
  if (bar->is_inside)
    x = MAX (x, round ((from + to - width) / 2));
  else if (x > from && time < bar->wrong_at)
    x = to + SPACE; /* its final place would foretell the end and the verdict */
  else if (x < from)
    x = from - SPACE - width;
  if (!isnan (x) && width > 0)
    quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                             x - SPACE + 1, y - height / 2, width + 2 * SPACE - 2, height, 0);
  quo_mark_band (&(QuoNotation){ scene, beat->all->metrics, TRUE, self->sizes->font },
                 &(QuoBandMark){ mark.ink, mark.kind, y, from, to, .thickness = height });
  if (isnan (x))
    quo_scene_add_omission (scene, _ ("An operation in the strip has no room for its label."));
  else
    put_label (self, bar, scene, x, is_done);
  if (time >= effect)
    quo_scene_add_ellipse (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .paint = QUO_PAINT_FILL),
                           x_of (self, effect), y + height / 2, height / 7, height / 7);
  if (facts.wrong == QUO_STYLE_BAD)
    draw_sign (self, bar, scene, to);
  quo_scene_end_group (scene);
}

static QuoLessonStrip *
get_strip (QuoBeatState *beat)
{
  if (beat->strip == NULL)
    {
      beat->strip = g_new (QuoLessonStrip, 1);
      fill_strip (beat->strip, beat, BARS_MAX);
    }
  return beat->strip;
}

void
quo_lesson_strip_draw (QuoBeatState *beat, QuoScene *scene, QuoBox box, QuoTime time)
{
  QuoLessonStrip *self = get_strip (beat);

  if (self->n_bars == 0)
    return;
  if (box.y != self->box.y || box.width != self->box.width || box.height != self->box.height)
    fit (self, beat, scene, box);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  box.height -= (float) self->sizes->bottom;
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), box, 12);
  draw_axis (self, beat, scene);
  draw_lanes (self, beat, scene);
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  if (self->has_gap && time >= self->later->from)
    draw_gap (self, scene);
  for (guint i = 0; i < self->n_bars && self->bars[i].from <= time; i++)
    draw_bar (self, &self->bars[i], beat, scene, time);
}

/* Appends a line for each operation. */
void
quo_lesson_strip_describe (QuoBeatState *beat, GString *out)
{
  QuoLessonStrip *self = get_strip (beat);

  for (const Bar *bar = self->bars; bar < self->bars + self->n_bars; bar++)
    {
      g_autofree char *gap
        = bar == self->later && self->earlier == bar - 1 ? gap_text (self) : NULL;

      if (gap != NULL)
        g_string_append_printf (out, "\n%s", gap);
      g_string_append_printf (out, "\n%s", bar->title);
    }
}
