/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lays out a few operations so that each bar holds its label. Time is to scale if that leaves
 * enough room. Otherwise only the order of calls and responses is kept, which is all that a
 * consistency model depends on.
 */

#include "diagram/views/history/history-private.h"
#include "history/classroom/classroom.h"

#include "base/each.h"

#include <math.h>
#include <string.h>

#define OPERATIONS_MAX 40
#define LANES_MAX      10
#define LINES_MAX      4
#define LINE           1.3  /* in font sizes */
#define PADDING        11.0 /* beside a label; clears the number at the corner */
#define SIGN_ROOM      14.0
#define GAP_LEAST      9.0   /* between two knots */
#define WHOLE_MAX      120.0 /* a step that is no wider is never split */
#define STEP_MAX       48.0  /* the widest line, in font sizes */
#define CAUSE_ROOM     110.0 /* for what the replicas store after the last knot */

/* A font size, and the width at which the steps of a transaction wrap. */
typedef struct
{
  double size;
  double wrap;
} Look;

/* The first that fits all operations is taken. */
static const Look looks[] = { { 20, 420 }, { 16, 420 }, { 16, 200 }, { 14, 220 }, { 13, 420 },
                              { 13, 170 }, { 13, 60 },  { 11, 170 }, { 11, 60 } };
static const Look partial_look = { 13, 170 };

typedef struct
{
  const QuoHistoryFrame *frame;
  GArray *operations; /* guint32, the most important first */
  GPtrArray *texts;   /* of each */
  double width;
  double height;
} Candidates;

/* A violation is an excerpt, and so is a picture of a whole run unless it is to be to scale. A
 * file without timestamps has no scale to keep. */
gboolean
quo_excerpt_is_wanted (const QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  gboolean keeps_scale = view->content.is_picture && view->content.is_to_scale
                         && !quo_history_is_classroom (frame->self->history);

  if (frame->shows_cycle || frame->o->n == 0 || keeps_scale)
    return FALSE;
  return frame->is_zoomed || (view->content.is_picture && view->content.is_whole)
         || (frame->is_alone && frame->o->n <= QUO_HISTORY_FEW)
         || (!frame->self->has_times && frame->o->n <= OPERATIONS_MAX
             && quo_run_trace (frame->self->run) == NULL);
}

/* Whoever asks for all operations or for a time range gets them, if need be without labels. */
gboolean
quo_excerpt_may_omit (const QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;

  if (frame->is_zoomed)
    return view->content.is_picture && frame->verdict->n_operations > QUO_HISTORY_FEW;
  return view->content.is_picture && view->content.is_whole
         && view->content.lowest > QUO_LEVEL_ROUTINE && view->content.from <= 0
         && view->content.to <= 0 && frame->o->n > QUO_HISTORY_FEW;
}

static gboolean
is_candidate (const QuoHistoryFrame *frame, guint32 i)
{
  const QuoView *view = frame->view;
  const QuoOperations *o = frame->o;

  if ((view->content.to > 0 && o->called_at[i] > view->content.to)
      || (view->content.from > 0
          && (o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i])
               < view->content.from))
    return FALSE;
  if (!quo_view_is_filtered (view))
    return TRUE;
  if (quo_run_trace (frame->self->run) == NULL)
    return quo_find_matches_operation (view->content.find, i);
  return o->call_event[i] != QUO_NO_EVENT
         && quo_find_matches_whole (view->content.find, o->call_event[i]);
}

/* Returns up to @n_max operations. */
static GArray *
list_operations (const QuoHistoryFrame *frame, guint n_max)
{
  if (frame->is_zoomed)
    return quo_history_rank_violation (frame, n_max);

  GArray *operations = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 selected = quo_history_find_selected (frame);
  guint32 first
    = selected != QUO_NO_OPERATION && frame->o->n > OPERATIONS_MAX && quo_excerpt_may_omit (frame)
        ? selected
        : 0;

  for (guint32 i = first; i < frame->o->n && operations->len < n_max; i++)
    if (is_candidate (frame, i))
      g_array_append_val (operations, i);
  return operations;
}

static double
text_width (const QuoHistoryFrame *frame, double size, const char *text)
{
  return ceil (quo_metrics_get_width (frame->self->metrics, QUO_FONT_STRONG, size, text));
}

/* Returns the steps of a transaction. A single long step is split before its result or its key,
 * or else at the space nearest to its middle. */
static char **
split_label (const QuoHistoryFrame *frame, const char *text, Look look, gboolean has_steps)
{
  const char *middle = text + strlen (text) / 2, *cut = strstr (text, " → ");
  char **halves;

  if (has_steps || text_width (frame, look.size, text) <= MAX (look.wrap, WHOLE_MAX))
    return g_strsplit (text, "; ", has_steps ? -1 : 1);
  if (cut == NULL && g_strrstr (text, "” ") != NULL)
    cut = g_strrstr (text, "” ") + strlen ("”");

  gboolean is_found = cut != NULL;

  for (const char *c = text; *c != '\0' && !is_found; c++)
    if (*c == ' ' && (cut == NULL || ABS (c - middle) < ABS (cut - middle)))
      cut = c;
  halves = g_new0 (char *, 3);
  halves[0] = cut != NULL ? g_strndup (text, (gsize) (cut - text)) : g_strdup (text);
  halves[1] = cut != NULL ? g_strdup (cut + 1) : NULL;
  return halves;
}

/* Breaks a label between the steps of a transaction. */
static void
wrap_label (const QuoHistoryFrame *frame, const char *text, Look look, QuoExcerptBar *bar)
{
  gboolean has_steps
    = frame->o->kind[bar->operation] == QUO_OPERATION_TRANSACTION && strstr (text, "; ") != NULL;
  g_auto (GStrv) steps = split_label (frame, text, look, has_steps);
  const char *joint = has_steps ? "; " : " ";
  guint n = 0;

  bar->lines = g_new0 (char *, LINES_MAX + 1);
  for (guint i = 0; steps[i] != NULL; i++)
    {
      g_autofree char *longer
        = n > 0 ? g_strconcat (bar->lines[n - 1], joint, steps[i], NULL) : NULL;

      if (longer == NULL || (n < LINES_MAX && text_width (frame, look.size, longer) > look.wrap))
        {
          bar->lines[n++] = g_strdup (steps[i]);
          continue;
        }
      g_free (bar->lines[n - 1]);
      bar->lines[n - 1] = g_steal_pointer (&longer);
    }
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *whole = bar->lines[i];

      bar->lines[i] = quo_metrics_fit (frame->self->metrics, QUO_FONT_STRONG, look.size, whole,
                                       MAX (STEP_MAX * look.size, look.wrap));
      bar->width = MAX (bar->width, text_width (frame, look.size, bar->lines[i]));
    }
  bar->width += 2 * PADDING + (frame->o->outcome[bar->operation] != QUO_OUTCOME_OK ? SIGN_ROOM : 0);
}

static void
clear_bar (gpointer bar)
{
  g_strfreev (((QuoExcerptBar *) bar)->lines);
}

static int
compare_bars (gconstpointer one, gconstpointer other)
{
  const QuoExcerptBar *a = one, *b = other;

  return (a->operation > b->operation) - (a->operation < b->operation);
}

static int
compare_knots (gconstpointer one, gconstpointer other)
{
  const QuoExcerptKnot *a = one, *b = other;

  return (a->order > b->order) - (a->order < b->order);
}

/* An operation without a response lasts until the next bar of its lane, or to the end. */
static gint64
find_end (const QuoExcerpt *self, const QuoHistoryFrame *frame, guint nth)
{
  const QuoExcerptBar *bars = (gconstpointer) self->bars->data;
  guint32 operation = bars[nth].operation;

  if (frame->o->end[operation] != QUO_RANK_NEVER)
    return 2 * (gint64) frame->o->end[operation];
  for (guint i = nth + 1; i < self->bars->len; i++)
    if (quo_history_lane (frame, bars[i].operation) == quo_history_lane (frame, operation))
      return 2 * (gint64) frame->o->call[bars[i].operation] - 1;
  return G_MAXINT64;
}

static void
add_cause (QuoExcerpt *self, QuoTime time)
{
  QuoExcerptKnot knot = { .time = time, .bar = -1 };
  guint at = 0;

  for (guint i = 0; i < self->knots->len; i++)
    {
      const QuoExcerptKnot *other = &g_array_index (self->knots, QuoExcerptKnot, i);

      if (!other->is_open && other->time == time)
        return;
      if (!other->is_open && other->time < time)
        at = i + 1;
    }
  g_array_insert_val (self->knots, at, knot);
}

static void
list_knots (QuoExcerpt *self, const QuoHistoryFrame *frame)
{
  const QuoOperations *o = frame->o;
  QuoTime latest = G_MININT64;

  for (guint i = 0; i < self->bars->len; i++)
    {
      guint32 operation = g_array_index (self->bars, QuoExcerptBar, i).operation;
      gboolean is_open = o->end[operation] == QUO_RANK_NEVER;
      QuoExcerptKnot ends[] = {
        { .order = 2 * (gint64) o->call[operation],
          .time = o->called_at[operation],
          .bar = (int) i },
        { .order = find_end (self, frame, i),
          .time = is_open ? o->called_at[operation] : o->returned_at[operation],
          .bar = (int) i,
          .is_end = TRUE,
          .is_open = is_open },
      };

      g_array_append_vals (self->knots, ends, G_N_ELEMENTS (ends));
    }
  g_array_sort (self->knots, compare_knots);
  for (guint i = 0; frame->n_replicas > 0 && i < frame->blame->events->len; i++)
    {
      QuoTrace *trace = quo_run_trace (frame->self->run);
      guint32 event = g_array_index (frame->blame->events, guint32, i);

      add_cause (self, quo_trace_time (trace, event));
    }
  quo_each (QuoExcerptKnot, knot, self->knots)
    knot->time = latest = MAX (latest, knot->time);
}

static void
set_knot (QuoExcerpt *self, QuoExcerptKnot *knot, double x)
{
  knot->x = x;
  if (knot->bar >= 0 && knot->is_end)
    g_array_index (self->bars, QuoExcerptBar, knot->bar).to = x;
  else if (knot->bar >= 0)
    g_array_index (self->bars, QuoExcerptBar, knot->bar).from = x;
}

/* Puts the knots @gap apart, or as much further as the labels need. Returns the length. */
static double
space_evenly (QuoExcerpt *self, double gap)
{
  const QuoExcerptKnot *last = NULL;
  double x = 0;

  quo_each (QuoExcerptKnot, knot, self->knots)
    {
      if (last != NULL && last->is_open)
        x += knot->is_open ? 0 : GAP_LEAST;
      else if (last != NULL && (knot->time > last->time || knot->is_open))
        x += gap;
      else if (last != NULL && knot->is_end != last->is_end)
        x += knot->is_end ? gap : GAP_LEAST;
      if (knot->is_end)
        {
          const QuoExcerptBar *bar = &g_array_index (self->bars, QuoExcerptBar, knot->bar);

          x = MAX (x, bar->from + bar->width);
        }
      set_knot (self, knot, x);
      last = knot;
    }
  return x;
}

/* Returns FALSE if a label or a gap would then be too narrow. */
static gboolean
space_to_scale (QuoExcerpt *self, double width)
{
  QuoTime from = g_array_index (self->knots, QuoExcerptKnot, 0).time;
  QuoTime to = g_array_index (self->knots, QuoExcerptKnot, self->knots->len - 1).time;
  const QuoExcerptKnot *last = NULL;

  quo_each (QuoExcerptKnot, knot, self->knots)
    {
      set_knot (self, knot, width * (double) (knot->time - from) / (double) MAX (to - from, 1));
      if (knot->is_open
          || (last != NULL && last->is_end != knot->is_end && knot->x - last->x < GAP_LEAST))
        return FALSE;
      last = knot;
    }
  quo_each (const QuoExcerptBar, bar, self->bars)
    if (bar->to - bar->from < bar->width)
      return FALSE;
  return TRUE;
}

static void
fill_width (QuoExcerpt *self, const QuoHistoryFrame *frame, double width)
{
  double low = GAP_LEAST, high = MAX (width, GAP_LEAST);

  self->is_to_scale = frame->self->has_times && space_to_scale (self, width);
  if (self->is_to_scale)
    return;
  while (high - low > 0.01)
    {
      double middle = (low + high) / 2;

      *(space_evenly (self, middle) <= width ? &low : &high) = middle;
    }
  space_evenly (self, low);
}

static guint
count_lanes (const QuoExcerpt *self, const QuoHistoryFrame *frame)
{
  g_autoptr (GHashTable) lanes = g_hash_table_new (NULL, NULL);

  quo_each (const QuoExcerptBar, bar, self->bars)
    g_hash_table_add (lanes, GUINT_TO_POINTER (quo_history_lane (frame, bar->operation)));
  return g_hash_table_size (lanes);
}

/* Returns the first @n candidates, or NULL if they do not fit. */
static QuoExcerpt *
try_look (const Candidates *candidates, guint n, Look look)
{
  const QuoHistoryFrame *frame = candidates->frame;
  QuoExcerpt *self = g_new0 (QuoExcerpt, 1);
  /* Numbers, edges and linearization points stand between the bars. */
  double between = frame->is_zoomed || quo_history_shows_order (frame) ? 18 : 10;
  guint n_lines = 1;

  if (quo_history_has_argument (frame) && look.size > partial_look.size)
    between = 2 * look.size + 8;
  self->bars = g_array_new (FALSE, FALSE, sizeof (QuoExcerptBar));
  self->knots = g_array_new (FALSE, FALSE, sizeof (QuoExcerptKnot));
  self->size = look.size;
  g_array_set_clear_func (self->bars, clear_bar);
  for (guint i = 0; i < n; i++)
    {
      QuoExcerptBar bar = { .operation = g_array_index (candidates->operations, guint32, i) };

      wrap_label (frame, candidates->texts->pdata[i], look, &bar);
      n_lines = MAX (n_lines, g_strv_length (bar.lines));
      g_array_append_val (self->bars, bar);
    }
  g_array_sort (self->bars, compare_bars);
  self->bar_height = ceil ((n_lines * LINE + 0.9) * look.size);
  list_knots (self, frame);

  guint n_lanes = count_lanes (self, frame);

  if (n_lanes > LANES_MAX || n_lanes * (self->bar_height + between) > candidates->height
      || space_evenly (self, GAP_LEAST) > candidates->width)
    {
      quo_excerpt_free (self);
      return NULL;
    }
  fill_width (self, frame, candidates->width);
  return self;
}

/* Returns how many of the operations may be drawn. */
static guint
describe_candidates (Candidates *self)
{
  g_ptr_array_set_size (self->texts, 0);
  for (guint i = 0; i < MIN (self->operations->len, OPERATIONS_MAX); i++)
    g_ptr_array_add (self->texts,
                     quo_history_short_text (self->frame,
                                             g_array_index (self->operations, guint32, i), TRUE));
  return self->texts->len;
}

/* Replaces @operations with the rest of the serial order, from the earliest of them or from the
 * selected one. A gap would leave results unexplained. Those that took no effect come last. */
static void
follow_order (const QuoHistoryFrame *frame, GArray *operations)
{
  const QuoVerdict *verdict = frame->verdict;
  g_autofree guint32 *positions = g_new0 (guint32, frame->o->n); /* from 1 */
  g_autoptr (GArray) chosen = g_array_copy (operations);
  guint32 selected = quo_history_find_selected (frame), first = G_MAXUINT32;

  for (guint32 i = 0; i < verdict->n_order; i++)
    positions[verdict->order[i]] = i + 1;
  quo_each (const guint32, operation, chosen)
    if (positions[*operation] > 0)
      first = MIN (first, positions[*operation]);
  g_array_set_size (operations, 0);
  if (selected != QUO_NO_OPERATION && positions[selected] > 0)
    first = positions[selected];
  else if (selected != QUO_NO_OPERATION && is_candidate (frame, selected))
    g_array_append_val (operations, selected);
  for (guint32 i = first - 1; i < verdict->n_order; i++)
    if (is_candidate (frame, verdict->order[i]))
      g_array_append_val (operations, verdict->order[i]);
  quo_each (const guint32, operation, chosen)
    if (positions[*operation] == 0 && *operation != selected)
      g_array_append_vals (operations, operation, 1);
}

/* Returns an excerpt of as many operations as fit, or NULL. */
static QuoExcerpt *
try_part (Candidates candidates)
{
  const QuoHistoryFrame *frame = candidates.frame;
  gboolean may_choose = !frame->is_zoomed && quo_history_find_selected (frame) == QUO_NO_OPERATION;
  g_autoptr (GArray) operations = list_operations (frame, may_choose ? G_MAXUINT : OPERATIONS_MAX);
  gboolean omits_failures = may_choose && quo_history_choose_stretch (frame, operations);
  QuoExcerpt *self = NULL;

  if (quo_history_has_serial_order (frame))
    follow_order (frame, operations);
  candidates.operations = operations;
  for (guint n = describe_candidates (&candidates); self == NULL && n > 0; n--)
    self = try_look (&candidates, n, partial_look);
  if (self != NULL)
    self->omits_failures = omits_failures;
  return self;
}

/* Returns the excerpt that fills @width and is at most @height px high, or NULL. */
QuoExcerpt *
quo_excerpt_new (const QuoHistoryFrame *frame, double width, double height)
{
  g_autoptr (GArray) operations = list_operations (frame, OPERATIONS_MAX + 1);
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  Candidates candidates
    = { frame, operations, texts, width - (frame->n_replicas > 0 ? MIN (CAUSE_ROOM, width / 6) : 0),
        height };
  guint n = operations->len <= OPERATIONS_MAX ? describe_candidates (&candidates) : 0;
  QuoExcerpt *self = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (looks) && self == NULL && n > 0; i++)
    if (frame->view->content.is_picture
        || looks[i].size <= (frame->is_alone ? 16 : partial_look.size))
      self = try_look (&candidates, n, looks[i]);
  return self == NULL && quo_excerpt_may_omit (frame) ? try_part (candidates) : self;
}

void
quo_excerpt_free (QuoExcerpt *self)
{
  g_array_unref (self->bars);
  g_array_unref (self->knots);
  g_free (self);
}

/* Centres the label in @box. That of an open bar stays near its call, and may pass its end. */
void
quo_excerpt_draw_label (QuoHistoryFrame *frame, const QuoExcerptBar *bar, QuoPen pen, QuoBox box)
{
  double size = frame->excerpt->size, line = LINE * size;
  gboolean is_open = quo_history_is_open (frame, bar->operation);
  double width = is_open ? bar->width : box.width;
  double y = box.y + (box.height - (g_strv_length (bar->lines) - 1) * line) / 2 + 0.36 * size;

  if (is_open && frame->o->outcome[bar->operation] != QUO_OUTCOME_OK)
    width -= SIGN_ROOM;
  pen.size = (float) size;
  pen.align = QUO_ALIGN_MIDDLE;
  for (guint i = 0; bar->lines[i] != NULL; i++)
    quo_scene_add_text (frame->scene, &pen, box.x + width / 2, y + i * line, bar->lines[i]);
}
