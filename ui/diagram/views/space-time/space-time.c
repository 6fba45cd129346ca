/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The space-time diagram: time runs to the right, and causality can be explored. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"
#include "run/traits.h"
#include "story/figure/lifelines.h"
#include "story/figure/story.h"

#include <math.h>

#define START_ROOM     30.0  /* between the names and time 0 */
#define END_ROOM       48.0
#define EDIT_ROOM    96.0 /* after the last event, for adding more */
#define CELLS_PICTURE_WIDTH 1160.0
#define INDEX_ORDER_MAX 16
#define STRETCH_MAX    2.6   /* of rows, to fill a view */
#define PICTURE_WIDTH  1400.0 /* a shorter run is stretched, to make room for labels */
#define EXCERPT_LEAST  900.0  /* natural widths of a picture that is laid out by its labels */
#define EXCERPT_MOST   (QUO_WRAPPING_LENGTH - 60) /* bands need the layout in rows */
#define ROOMY          1.35   /* of the width that labels ask for: more does not help them */
#define NATURAL_EVENTS 3000   /* a natural picture of more events is an excerpt */
#define ATTEMPTS       6
#define ARROWS_FEW     3      /* an excerpt of a log with fewer tries to omit local events */

static gboolean
space_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "space-time");
}

/* Many nodes are ordered by their first event. Nodes that interact are then near each other,
 * and the origin is at the top. */
static void
order_nodes (QuoSpaceTime *self,
             guint        *order)
{
  guint n_nodes = quo_trace_n_nodes (self->trace), n;
  guint32 length = quo_trace_length (self->trace);

  for (; n_nodes > INDEX_ORDER_MAX && self->n_ordered < length &&
         self->acted->len < n_nodes; self->n_ordered++)
    {
      guint node = quo_trace_node (self->trace, self->n_ordered);
      if (node >= n_nodes || self->has_acted[node] ||
          !quo_stamps_is_visible (quo_trace_kind (self->trace, self->n_ordered)))
        continue;
      self->has_acted[node] = TRUE;
      g_array_append_val (self->acted, node);
    }
  for (n = 0; n < self->acted->len; n++)
    order[n] = g_array_index (self->acted, guint, n);
  for (guint i = 0; i < n_nodes; i++)
    if (!self->has_acted[i])
      order[n++] = i;
}

/* A client without operations has a lane only for adding one. Clients stand above many nodes. */
static void
order_lanes (QuoSpaceTime *self)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  guint n_all = n_nodes + quo_trace_n_clients (self->trace), n_invokes;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_invokes);
  g_autofree guint *order = g_new (guint, MAX (n_nodes, 1));
  /* An edit may change which node acts first. */
  gboolean has_usual_order = n_nodes <= INDEX_ORDER_MAX || self->is_editable;
  double widest = 0;

  g_autoptr(GArray) usual = quo_lifelines_order (self->run);

  order_nodes (self, order);
  self->lanes.n = 0;
  for (guint i = 0; i < n_all; i++)
    self->lanes.lane_of[i] = G_MAXUINT;
  for (guint i = 0; i < n_invokes; i++)
    self->lanes.lane_of[quo_trace_node (self->trace, invokes[i])] = 0;
  for (guint i = 0; i < n_all; i++)
    {
      guint participant = has_usual_order ? g_array_index (usual, guint, i)
                          : i < n_all - n_nodes ? n_nodes + i : order[i - (n_all - n_nodes)];
      char buffer[32];
      if (participant >= n_nodes && !self->is_editable && self->lanes.lane_of[participant] == G_MAXUINT)
        continue;
      self->lanes.lane_of[participant] = self->lanes.n;
      self->lanes.participant_at[self->lanes.n++] = participant;
      if (self->lanes.n < 2000)
        widest = MAX (widest,
                      quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, 0,
                                             quo_trace_label (self->trace, participant,
                                                              buffer)));
    }
  /* Room for what a replica holds, "x = 12", below its name. */
  double least = quo_held_value_has_room (self->trace, &(QuoView) { 0 }) ? 62 : 40;
  self->lanes.gutter = CLAMP (ceil (widest) + 22, least, 420);
}

/* The whole run decides whether arrows have vectors, so they do not come and go as it scrolls. */
static void
count_sends (QuoSpaceTime *self)
{
  self->n_sends = 0;
  for (guint32 i = 0; i < quo_trace_length (self->trace) && self->n_sends <= QUO_SPACE_PILLS_MAX; i++)
    self->n_sends += quo_trace_kind (self->trace, i) == QUO_EVENT_SEND ? 1 : 0;
}

static gpointer
space_create (QuoRun     *run,
              QuoMetrics *metrics)
{
  QuoSpaceTime *self = g_new0 (QuoSpaceTime, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->writers = quo_writers_new (run);
  self->obstacles = g_array_new (FALSE, FALSE, sizeof (QuoSpaceObstacle));
  self->index = quo_run_index (run);
  self->cones = quo_cones_new (self->trace);
  self->stamps = quo_stamps_new (run);
  self->labels_senders = quo_run_is_foreign_trace (run) && quo_stamps_are_own (self->stamps);
  self->is_short = !quo_run_is_foreign_trace (run) && quo_run_is_short (run);
  self->card_cones = quo_cones_new (self->trace);
  self->vectors = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->versions = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_array_unref);
  quo_space_find_versions (self);
  self->claimed = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  self->arrows = g_array_new (FALSE, FALSE, sizeof (QuoArrow));
  if (quo_stamps_are_own (self->stamps) && quo_trace_n_nodes (self->trace) <= QUO_SPACE_CELLS_MAX)
    self->n_cells = quo_trace_n_nodes (self->trace);
  quo_space_find_pair (self, FALSE);
  count_sends (self);
  self->merges = quo_trace_find_played_merges (self->trace);
  /* A version vector has the chips of its values. */
  self->chips = quo_chips_new (run, g_hash_table_size (self->versions) == 0 ? self->writers : NULL);
  self->chips->offset = self->n_cells > 0 ? quo_space_measure_discs (self) + 3 : 0;
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  self->lanes.participant_at = g_new (guint, MAX (n_all, 1));
  self->lanes.lane_of = g_new (guint, MAX (n_all, 1));
  self->entries = g_array_new (FALSE, FALSE, sizeof (guint));
  self->acted = g_array_new (FALSE, FALSE, sizeof (guint));
  self->has_acted = g_malloc0 (MAX (n_all, 1));
  order_lanes (self);
  self->offsets = g_array_new (FALSE, FALSE, sizeof (double));
  self->steady_offsets = g_array_new (FALSE, FALSE, sizeof (double));
  self->texts_of = g_hash_table_new (NULL, NULL);
  self->stamp_texts = g_string_chunk_new (4096);
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->points = g_array_new (FALSE, FALSE, sizeof (QuoSpacePoint));
  return self;
}

static void
space_destroy (gpointer data)
{
  QuoSpaceTime *self = data;

  g_clear_pointer (&self->explanation, quo_lane_explanation_free);
  quo_space_invalidate_step (self);
  quo_chips_free (self->chips);
  quo_replay_free (self->replay);
  quo_writers_free (self->writers);
  g_array_unref (self->obstacles);
  g_array_unref (self->arrows);
  g_array_unref (self->claimed);
  g_hash_table_unref (self->vectors);
  g_hash_table_unref (self->versions);
  quo_cones_free (self->card_cones);
  g_array_unref (self->points);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_string_chunk_free (self->stamp_texts);
  g_hash_table_unref (self->texts_of);
  g_array_unref (self->entries);
  g_array_unref (self->acted);
  g_free (self->has_acted);
  g_free (self->lanes.participant_at);
  g_free (self->lanes.lane_of);
  g_array_unref (self->offsets);
  g_array_unref (self->steady_offsets);
  g_clear_pointer (&self->steady.map, quo_lane_map_free);
  quo_fold_free (self->fold);
  quo_fold_free (self->exchanges_fold);
  g_clear_pointer (&self->exchanges, quo_relevance_unref);
  quo_stamps_free (self->stamps);
  quo_cones_free (self->cones);
  g_free (self);
}

static void
space_extended (gpointer data)
{
  QuoSpaceTime *self = data;

  /* The longer run has another answer, which is too costly to compute while it plays. */
  self->has_pair = FALSE;
  g_clear_pointer (&self->explanation, quo_lane_explanation_free);
  quo_space_invalidate_step (self);
  quo_chips_extend (self->chips);
  if (self->fold != NULL)
    quo_fold_extend (self->fold);
  quo_space_find_versions (self);
  count_sends (self);
  self->merges = quo_trace_find_played_merges (self->trace);
  order_lanes (self);
}

/* Uses up to @spare px to keep the rows where they were before an edit. */
static void
keep_places (QuoSpaceTime *self,
             QuoRows      *rows,
             double        spare)
{
  guint32 n = quo_rows_count (rows);
  double added = 0;

  /* Rows that were laid out earlier refer to these too, so the same size must not move them. */
  double *offsets = (double *) g_array_set_size (self->steady_offsets, n + 1)->data;

  for (guint32 row = 0; row <= n; row++)
    {
      double was = row < n ? quo_lane_map_place (self->steady.map, quo_rows_row_time (rows, row), 0)
                           : self->steady.map->end;

      added = CLAMP (was - quo_rows_row_y (rows, row), added, spare);
      offsets[row] = rows->offsets[row] + added / rows->row_height;
    }
  rows->offsets = offsets;
}

/* Widens the rows of a short run to fill the view. */
static void
stretch (QuoSpaceTime  *self,
         const QuoView *view,
         QuoRows       *rows)
{
  double length = quo_rows_end_y (rows) - rows->start;
  double width = MAX (view->viewport.width, view->viewport.full_width);
  double natural = self->n_cells > 0 ? CELLS_PICTURE_WIDTH : PICTURE_WIDTH;
  double room = (width > 0 ? width : natural) - rows->start - (self->is_editable ? EDIT_ROOM : END_ROOM);

  self->stretch = 1;
  if (rows->is_to_scale || length <= 0)
    return;
  if (view->viewport.stretch > 0)
    self->stretch = view->viewport.stretch;
  else if (room > length && rows->offsets != NULL && quo_steady_layout_applies (&self->steady, view))
    keep_places (self, rows, room - length);
  else
    self->stretch = CLAMP (room / length, 1, STRETCH_MAX);
  rows->row_height *= self->stretch;
}

static void
lay_out_rows (gpointer       data,
              const QuoView *view,
              QuoRows       *ret_rows)
{
  QuoSpaceTime *self = data;
  gboolean was_editable = self->is_editable;

  self->is_editable = view->content.has_buttons && !view->content.is_picture
                      && quo_run_scenario (self->run) != NULL;
  if (self->is_editable != was_editable)
    order_lanes (self);
  quo_space_hide (self, view->content.hidden, NULL);
  quo_space_make_rows (self, view, ret_rows);
  ret_rows->start = self->lanes.gutter + MAX (START_ROOM, 12.0 * self->n_cells + 10);
  quo_space_place_rows (self, view, ret_rows);
  self->gap = (QuoGap) { .at = view->content.from,
                         .size = quo_space_has_chips (self, view, ret_rows) ? self->chips->lead : 0 };
  if (self->chips->first == 0)
    ret_rows->start += self->gap.size;
  else if (self->gap.size > 0)
    {
      quo_rows_prepare (ret_rows, &self->gap, 1);
      ret_rows->gaps = &self->gap;
      ret_rows->n_gaps = 1;
    }
  stretch (self, view, ret_rows);
  quo_rows_freeze (ret_rows, view);
  if (view->interaction.thaw == 0)
    quo_lane_map_order (view->interaction.frozen, self->lanes.n, self->lanes.participant_at,
                        self->lanes.lane_of);
}

static QuoLaneMap *
space_map_lanes (gpointer       data,
                 const QuoView *view)
{
  QuoRows rows;

  lay_out_rows (data, view, &rows);
  return quo_space_map_lanes (data, view, &rows);
}

static guint
count_omissions (QuoSpaceTime          *self,
                 const QuoView         *view,
                 const QuoRows         *rows,
                 const QuoSpaceExcerpt *excerpt)
{
  g_autoptr(QuoScene) scene = quo_scene_new (self->metrics);
  g_autoptr(GArray) dropped = g_array_new (FALSE, FALSE, sizeof (guint64));

  quo_scene_set_size (scene, view->viewport.width, view->viewport.height);
  guint n = quo_space_draw (self, view, rows, excerpt, scene);
  quo_labels_list_dropped (self->labels, dropped);
  return n + dropped->len;
}

/* Shortens a crowded excerpt until every label finds a place. Takes @excerpt. */
static QuoSpaceExcerpt *
shorten (QuoSpaceTime    *self,
         const QuoView   *view,
         const QuoRows   *rows,
         QuoSpaceExcerpt *excerpt)
{
  guint least = count_omissions (self, view, rows, excerpt), n = excerpt->columns->len;
  gboolean is_crowded = excerpt->length * ROOMY > view->viewport.width + 1;

  for (guint i = 0; i < ATTEMPTS && least > 0 && is_crowded && n > 4; i++)
    {
      g_autoptr(QuoSpaceExcerpt) shorter
        = quo_space_excerpt_new (self, view, rows, quo_space_lanes_max (self, view), n - 1 - n / 8);

      if (shorter == NULL)
        break;
      guint n_omissions = count_omissions (self, view, rows, shorter);
      n = shorter->columns->len;
      is_crowded = !excerpt->is_all || shorter->length * ROOMY > view->viewport.width;
      if (n_omissions >= least || (excerpt->is_all && n_omissions > 0))
        continue;
      least = n_omissions;
      quo_space_excerpt_free (excerpt);
      excerpt = g_steal_pointer (&shorter);
    }
  return excerpt;
}

/* Whoever asks for everything, a time range or a short run gets all of it. So does a slide, whose
 * sentence may name any event. */
static gboolean
may_omit (QuoSpaceTime  *self,
          const QuoView *view)
{
  gboolean is_whole_run = view->content.from <= 0 && view->content.to <= 0;

  return is_whole_run && !self->is_short && view->content.lowest > QUO_LEVEL_ROUTINE
         && !view->content.is_revealed;
}

/* Counts the messages with both ends in @excerpt. @ret_columns is the number of columns up to the
 * last arrival. */
static guint
count_arrows (const QuoRows         *rows,
              const QuoSpaceExcerpt *excerpt,
              guint                 *ret_columns)
{
  guint n = 0;

  *ret_columns = 0;
  for (guint32 i = excerpt->from; i < excerpt->to; i++)
    {
      if (quo_trace_kind (rows->trace, i) != QUO_EVENT_DELIVER || !quo_rows_shows (rows, i)
          || quo_trace_cause (rows->trace, i) < excerpt->from)
        continue;
      n++;
      while (*ret_columns < excerpt->columns->len
             && g_array_index (excerpt->columns, QuoSpaceColumn, *ret_columns).event <= i)
        (*ret_columns)++;
    }
  return n;
}

/* Returns levels whose subject is the messages of a log. */
static QuoRelevance *
find_exchanges (QuoSpaceTime *self)
{
  QuoRelevance *levels = quo_relevance_new_for_events (self->run);

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND)
      quo_relevance_raise (levels, i, QUO_LEVEL_SUBJECT);
  return levels;
}

/* If local events crowd the messages out of the excerpt of a log, returns one without them, and
 * replaces @rows. Takes @excerpt. */
static QuoSpaceExcerpt *
prefer_messages (QuoSpaceTime    *self,
                 const QuoView   *view,
                 QuoRows         *rows,
                 QuoSpaceExcerpt *excerpt)
{
  guint n_columns, n = count_arrows (rows, excerpt, &n_columns);
  guint lanes_max = quo_space_lanes_max (self, view);
  QuoView lean = *view;
  QuoRows lean_rows;

  if (n >= ARROWS_FEW || quo_view_is_filtered (view) || quo_problems_count (view->content.problems) > 0)
    return excerpt;
  if (self->exchanges == NULL)
    self->exchanges = find_exchanges (self);
  lean.content.focus = self->exchanges;
  quo_rows_make (&lean_rows, self->index, &self->exchanges_fold, NULL, &lean, QUO_SPACE_ROW,
                 QUO_SPACE_FLIGHT);

  g_autoptr(QuoSpaceExcerpt) longest
    = quo_space_excerpt_new (self, view, &lean_rows, lanes_max, G_MAXUINT);

  if (longest == NULL || count_arrows (&lean_rows, longest, &n_columns) <= n)
    return excerpt;

  /* A message that is sent after the last arrival would add an empty lane. */
  QuoSpaceExcerpt *trimmed = quo_space_excerpt_new (self, view, &lean_rows, lanes_max, n_columns);

  quo_space_excerpt_free (excerpt);
  *rows = lean_rows;
  return trimmed != NULL ? trimmed : g_steal_pointer (&longest);
}

/* A picture of a whole run fits itself to its size, unless it is to scale or one of several
 * parts. Returns NULL if the rows place the events instead. */
static QuoSpaceExcerpt *
lay_out (QuoSpaceTime  *self,
         const QuoView *view,
         QuoRows       *ret_rows)
{
  QuoSpaceExcerpt *excerpt = NULL;

  if (view->content.is_picture && view->content.is_whole && !view->content.is_to_scale
      && view->viewport.full_width <= 0 && view->viewport.width > 0
      && view->viewport.width <= EXCERPT_MOST
      && (view->content.expanded == NULL || view->content.expanded->len == 0))
    {
      quo_space_make_rows (self, view, ret_rows);
      excerpt = quo_space_excerpt_new (self, view, ret_rows, quo_space_lanes_max (self, view),
                                       G_MAXUINT);
    }
  if (excerpt != NULL && !excerpt->is_all && !may_omit (self, view))
    g_clear_pointer (&excerpt, quo_space_excerpt_free);
  if (excerpt != NULL && !excerpt->is_all && self->labels_senders && view->viewport.height > 0)
    excerpt = prefer_messages (self, view, ret_rows, excerpt);
  if (excerpt == NULL)
    lay_out_rows (self, view, ret_rows);
  else if (view->viewport.height > 0 && may_omit (self, view))
    excerpt = shorten (self, view, ret_rows, excerpt);
  return excerpt;
}

static void
space_strip (gpointer       data,
             const QuoView *view,
             QuoTime        from,
             QuoTime        to,
             QuoStrip      *ret_strip)
{
  QuoSpaceTime *self = data;
  QuoRows rows;
  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (self, view, &rows);
  double gutter = excerpt != NULL ? excerpt->lanes.gutter : self->lanes.gutter;

  *ret_strip = (QuoStrip) { .from = gutter, .to = view->viewport.width, .head = gutter,
                            .axis = quo_view_shows (view, QUO_FIGURE_AXIS) ? QUO_SPACE_HEAD : 0,
                            .is_sideways = TRUE };
  if (excerpt != NULL)
    return;
  ret_strip->to = quo_rows_end_y (&rows) + END_ROOM;
  quo_rows_narrow (&rows, from, to, 0.6 * QUO_SPACE_ROW, ret_strip);
  if (rows.n_gaps > 0 && from == view->content.from)
    ret_strip->from = MIN (ret_strip->from, quo_rows_gap_y (&rows, rows.gaps));
}

static char *
space_tally (gpointer       data,
             const QuoView *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;
  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (self, view, &rows);

  if (excerpt != NULL)
    return quo_space_excerpt_tally (self, view, &rows, excerpt);
  return quo_rows_tally (&rows, view, view->viewport.x + self->lanes.gutter,
                         view->viewport.x + view->viewport.width);
}

/* A short run is as wide as its labels need. A longer one is a strip, or an excerpt. */
static double
natural_width (QuoSpaceTime  *self,
               const QuoView *view)
{
  QuoView wide = *view;
  QuoRows rows;

  wide.viewport.width = EXCERPT_MOST;
  wide.viewport.height = 0;
  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (self, &wide, &rows);
  guint32 length = quo_trace_length (self->trace);

  if (excerpt != NULL && excerpt->is_all && excerpt->length <= EXCERPT_MOST)
    return CLAMP (ceil (excerpt->length * ROOMY), EXCERPT_LEAST, EXCERPT_MOST);
  if (excerpt != NULL && !excerpt->is_all
      && (rows.fold != NULL ? quo_fold_n_shown (rows.fold, 0, length) : length) > NATURAL_EVENTS)
    return PICTURE_WIDTH;
  lay_out_rows (self, view, &rows);
  return MAX (quo_rows_end_y (&rows) + END_ROOM, excerpt != NULL ? EXCERPT_MOST + 1 : 0);
}

static void
space_extent (gpointer       data,
              const QuoView *view,
              double        *ret_width,
              double        *ret_height)
{
  QuoSpaceTime *self = data;
  QuoView sized = *view;
  QuoRows rows;

  if (view->viewport.width <= 0 && view->content.is_picture)
    sized.viewport.width = fmax (natural_width (self, view), quo_space_cards_width (self));
  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (self, &sized, &rows);
  double end = quo_rows_end_y (&rows) + (self->is_editable ? EDIT_ROOM : END_ROOM);
  *ret_width = excerpt != NULL ? sized.viewport.width : MAX (end, sized.viewport.width);
  *ret_height = MAX (quo_space_height (self, &sized, excerpt), view->viewport.height);
}

static void
space_draw (gpointer       data,
            const QuoView *view,
            QuoScene      *scene)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  if (view->content.staging != NULL)
    {
      quo_space_draw_step (self, view, scene);
      return;
    }

  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (self, view, &rows);

  quo_space_draw (self, view, &rows, excerpt, scene);
}

static double
space_legend (gpointer       data,
              const QuoView *view,
              QuoScene      *scene)
{
  QuoRows rows;

  if (view->content.staging != NULL)
    return 0;

  g_autoptr(QuoSpaceExcerpt) excerpt = lay_out (data, view, &rows);

  return quo_space_draw_legend (data, view, &rows, excerpt, scene);
}

static void
space_follow (gpointer  data,
              QuoView  *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;
  double width, height;

  lay_out_rows (self, view, &rows);
  space_extent (self, view, &width, &height);
  double x = quo_rows_time_y (&rows, view->interaction.time);
  double last = view->viewport.width * 0.78;
  gboolean has_pages = view->content.has_buttons && !view->content.hides_future;
  if (x > view->viewport.x + last)
    view->viewport.x
      = x - (has_pages ? MIN (self->lanes.gutter + view->viewport.width * 0.2, last) : last);
  else if (x < view->viewport.x + self->lanes.gutter + view->viewport.width * 0.12)
    view->viewport.x = x - self->lanes.gutter - view->viewport.width * 0.3;
  view->viewport.x = CLAMP (view->viewport.x, 0, MAX (width - view->viewport.width, 0));
}

static void
space_prepare (gpointer       data,
               const QuoView *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  if (view->content.staging == NULL)
    quo_space_make_rows (self, view, &rows);
}

static void
space_steady (gpointer               data,
              const QuoSteadyLayout *steady)
{
  quo_steady_layout_set (&((QuoSpaceTime *) data)->steady, steady);
}

const QuoDiagramClass quo_space_time_diagram = {
  .id = "space-time",
  .title = N_("Space-time"),
  .summary = N_("Events and their causal order, with time running to the right"),
  .is_offered = space_is_offered,
  .create = space_create,
  .destroy = space_destroy,
  .prepare = space_prepare,
  .extent = space_extent,
  .draw = space_draw,
  .follow = space_follow,
  .strip = space_strip,
  .rows = lay_out_rows,
  .map_lanes = space_map_lanes,
  .steady = space_steady,
  .tally = space_tally,
  .extended = space_extended,
  .legend = space_legend,
};
