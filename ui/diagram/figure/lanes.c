/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lanes of a figure: their order, their roles and the cuts between them. These show the true
 * state, whatever messages are left out. */

#include "diagram/figure/layout.h"

#include "diagram/figure/sentences.h"
#include "diagram/shared/lookup.h"
#include "run/lifelines.h"
#include "sim/describe.h"
#include "sim/trace-annotations.h"

#include <glib/gi18n-lib.h>

/* A larger cluster has lanes only for the nodes that take part. */
#define ALL_NODES_MAX 7

static gboolean
read_link_change (const QuoFigureLayout *self, guint nth, QuoEvent *ret_event)
{
  guint n;
  const guint32 *changes = quo_trace_index_marks (self->story->index, QUO_EVENT_LINKS, &n);

  if (nth >= n || changes[nth] >= self->end)
    return FALSE;
  quo_trace_read (self->story->trace, changes[nth], ret_event);
  return TRUE;
}

/* Returns the group of each participant in the first partition of the drawn period, or NULL. */
static gint64 *
find_groups (const QuoFigureLayout *self)
{
  QuoEvent event, partition = { .index = QUO_NO_EVENT };

  for (guint i = 0; read_link_change (self, i, &event); i++)
    {
      if (event.index >= self->first && partition.index != QUO_NO_EVENT)
        break;
      if (event.what == QUO_LINKS_PARTITION)
        partition = event;
      else if (event.what == QUO_LINKS_HEAL)
        partition.index = QUO_NO_EVENT;
    }
  return partition.index != QUO_NO_EVENT ? quo_event_rows (&partition) : NULL;
}

/* Moves each participant up to the others of its group. The groups stand in the order of their
 * first nodes. */
static void
order_by_groups (QuoFigureLayout *self, const gint64 *groups)
{
  guint n_nodes = quo_trace_n_nodes (self->story->trace), n = self->participants->len;
  g_autoptr (GArray) old = g_array_copy (self->participants);
  const guint *all = (const guint *) (gpointer) old->data;

  g_array_set_size (self->participants, 0);
  for (guint i = 0; i < 2 * n; i++)
    {
      guint leader = all[i % n];
      gboolean is_first = self->participants->len == 0;

      if ((i < n && leader >= n_nodes) || quo_figure_lane (self, leader) != QUO_FIGURE_NONE)
        continue;
      /* Clients go to the outside: above the first group, and below the others. */
      for (guint j = 0; j < 2 * n; j++)
        if (groups[all[j % n]] == groups[leader]
            && (all[j % n] >= n_nodes) == ((j < n) == is_first))
          g_array_append_val (self->participants, all[j % n]);
    }
}

/* Returns FALSE if the picks need more than @n_max lanes. */
gboolean
quo_figure_choose_lanes (QuoFigureLayout *self, GArray *picks, guint n_max)
{
  QuoTrace *trace = self->story->trace;
  guint n_nodes = quo_trace_n_nodes (trace), n_used = 0, n_used_nodes = 0;
  g_autoptr (GArray) order = quo_lifelines_order (self->story->run);
  g_autofree gboolean *is_used = g_new0 (gboolean, order->len + 1);
  g_autofree gint64 *groups = find_groups (self);

  for (guint i = 0; i < picks->len; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, g_array_index (picks, QuoPick, i).event, &event);
      is_used[MIN (event.node, order->len)] = TRUE;
      if (event.kind == QUO_EVENT_SEND)
        is_used[MIN (event.to, order->len)] = TRUE;
    }
  for (guint i = 0; i < order->len; i++)
    {
      n_used += is_used[i] ? 1 : 0;
      n_used_nodes += is_used[i] && i < n_nodes ? 1 : 0;
    }

  gboolean has_all = n_nodes <= ALL_NODES_MAX && n_used - n_used_nodes + n_nodes <= n_max;

  for (guint i = 0; i < order->len; i++)
    {
      guint participant = g_array_index (order, guint, i);

      if (is_used[participant] || (has_all && participant < n_nodes) || (n_used == 0 && i == 0))
        g_array_append_val (self->participants, participant);
      else if (participant < n_nodes)
        self->n_lanes_omitted++;
    }
  if (groups != NULL)
    order_by_groups (self, groups);
  return self->participants->len <= n_max;
}

/* Whether a node has a role only for a moment: while it writes to disk, or while it serves an
 * operation that is not drawn. Such a role has a colour but no name. */
static gboolean
is_passing (const QuoFigureLayout *self, GArray *picks, const QuoRoleSpan *spans, guint n, guint i)
{
  const QuoStory *story = self->story;

  if (i == 0 || i + 1 >= n || spans[i - 1].role != spans[i + 1].role || story->palette->epoch >= 0)
    return FALSE;

  guint32 start = quo_story_moment (story, spans[i].event),
          end = quo_story_moment (story, spans[i + 1].event);
  guint32 cause = quo_trace_cause (story->trace, start);

  if (quo_trace_kind (story->trace, quo_relevance_exchange (story->levels, start))
      != QUO_EVENT_INVOKE)
    return FALSE;
  if (quo_trace_kind (story->trace, end) == QUO_EVENT_SYNC
      && !quo_palette_is_leading (story->palette, spans[i].role))
    return TRUE;
  for (guint j = 0; j < picks->len; j++)
    if (g_array_index (picks, QuoPick, j).event == cause)
      return FALSE;
  return quo_trace_kind (story->trace, start) == QUO_EVENT_DELIVER;
}

static QuoFigureBand
make_band (QuoFigureLayout *self, const QuoRoleSpan *span, gboolean is_named)
{
  const QuoPalette *palette = self->story->palette;
  QuoFigureBand band = {
    .event = span->event,
    .tint = quo_palette_node_tint (palette, span->role, span->epoch),
  };

  if (span->life != QUO_LIFE_UP)
    {
      band.kind = span->life == QUO_LIFE_DOWN ? QUO_BAND_DOWN : QUO_BAND_PAUSED;
      band.tint = QUO_TINT_NEUTRAL;
      band.text = span->life == QUO_LIFE_DOWN ? _ ("crashed") : _ ("paused");
    }
  else if (self->hides_roles || !is_named)
    band.tint = self->hides_roles ? QUO_TINT_NEUTRAL : band.tint;
  else if (quo_palette_role_id (palette, span->role) != NULL
           && (quo_palette_is_leading (palette, span->role)
               || span->role != palette->declaration->fields[palette->role].initial))
    {
      band.kind = quo_palette_is_leading (palette, span->role) ? QUO_BAND_LEADING : QUO_BAND_NAMED;
      band.text = quo_figure_keep (self, quo_figure_role_label (self->story->trace, palette,
                                                                span->role, span->epoch));
    }
  else if (palette->epoch < 0)
    band.tint = QUO_TINT_NEUTRAL;
  if (band.text != NULL)
    band.width = quo_figure_text_width (self, QUO_FONT_SMALL_STRONG, band.text)
                 + (band.kind == QUO_BAND_LEADING || band.kind == QUO_BAND_DOWN ? 30 : 14);
  return band;
}

/* Ends the lane's last band at @moment, and begins another unless it would look the same. */
static void
begin_band (QuoFigureLayout *self,
            guint lane,
            guint moment,
            const QuoRoleSpan *span,
            gboolean is_named)
{
  QuoFigureBand band = make_band (self, span, is_named);
  QuoFigureBand *last = self->bands->len > 0 ? QUO_FIGURE_BAND (self, self->bands->len - 1) : NULL;

  if (last != NULL && last->lane == lane && last->start == moment)
    {
      g_array_set_size (self->bands, self->bands->len - 1);
      last = self->bands->len > 0 ? QUO_FIGURE_BAND (self, self->bands->len - 1) : NULL;
    }
  band.lane = lane;
  band.start = moment;
  band.end = self->moments->len - 1;
  if (last != NULL && last->lane == lane)
    {
      gboolean is_same = last->kind == band.kind && last->tint == band.tint
                         && g_strcmp0 (last->text, band.text) == 0;

      last->end = is_same ? band.end : moment;
      if (is_same)
        return;
    }
  g_array_append_val (self->bands, band);
}

/* Whether only the term of a role changes, or a lane returns to a role without a colour. */
static gboolean
is_named_before (const QuoFigureLayout *self, guint nth)
{
  const QuoFigureBand *band = QUO_FIGURE_BAND (self, nth);

  return band[-1].text == band->text
         || (band->tint == QUO_TINT_NEUTRAL && band[-1].start > 0 && band[-2].text == band->text
             && band[-1].kind == QUO_BAND_LEADING);
}

/* A role needs no name if every node has it at the start, or if it has been named. A name
 * keeps clear of a crash's cross. */
static void
tidy_names (QuoFigureLayout *self)
{
  gboolean is_common = TRUE;
  const char *text = NULL;

  for (guint i = 0; i < self->bands->len; i++)
    {
      QuoFigureBand *band = QUO_FIGURE_BAND (self, i);

      if (band->kind == QUO_BAND_DOWN && band->start > 0 && band[-1].text != NULL)
        band[-1].width += 9;
      if (band->start > 0 || band->kind == QUO_BAND_DOWN || band->kind == QUO_BAND_PAUSED)
        continue;
      is_common &= band->kind == QUO_BAND_NAMED && (text == NULL || band->text == text);
      text = band->text;
    }
  for (guint i = self->bands->len; i-- > 0;)
    {
      QuoFigureBand *band = QUO_FIGURE_BAND (self, i);

      if (band->kind == QUO_BAND_NAMED
          && (band->start == 0 ? is_common : is_named_before (self, i)))
        {
          band->kind = QUO_BAND_PLAIN;
          band->text = NULL;
          band->width = 0;
        }
    }
}

static gboolean
is_led_after (const QuoFigureLayout *self, guint moment)
{
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_LEADING
        && QUO_FIGURE_BAND (self, i)->start <= moment && moment < QUO_FIGURE_BAND (self, i)->end)
      return TRUE;
  return FALSE;
}

/* Finds the first time between two leaders. A paused leader is still one. */
static void
find_vacancy (QuoFigureLayout *self)
{
  QuoTrace *trace = self->story->trace;
  guint start = 1, end;

  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_PAUSED)
      return;
  while (start < self->moments->len
         && (!is_led_after (self, start - 1) || is_led_after (self, start)))
    start++;
  for (end = start; end < self->moments->len && !is_led_after (self, end);)
    end++;
  if (end >= self->moments->len || self->story->palette->epoch < 0 || self->n_lanes_omitted > 0
      || quo_trace_step_length (trace) > 0)
    return;

  gint64 role = 0;
  g_autofree char *length
    = quo_time_format_short (quo_trace_time (trace, QUO_FIGURE_MOMENT (self, end)->event)
                               - quo_trace_time (trace, QUO_FIGURE_MOMENT (self, start)->event),
                             3);

  while (!quo_palette_is_leading (self->story->palette, role))
    role++;
  /* Translators: a role and a duration, as in “no leader for 216 ms”. */
  self->vacancy.text
    = quo_figure_keep (self,
                       g_strdup_printf (_ ("no %s for %s"),
                                        quo_palette_role_id (self->story->palette, role), length));
  self->vacancy.start = start;
  self->vacancy.end = end;
  self->vacancy.width
    = quo_figure_text_width (self, QUO_FONT_SMALL_STRONG, self->vacancy.text) + 20;
}

void
quo_figure_add_roles (QuoFigureLayout *self, GArray *picks)
{
  QuoTraceIndex *index = self->story->index;

  for (guint lane = 0; lane < self->participants->len; lane++)
    {
      guint node = g_array_index (self->participants, guint, lane), n;

      if (node >= quo_trace_n_nodes (self->story->trace))
        continue;

      QuoRoleSpan before = quo_trace_index_span_at (index, node, self->first);
      const QuoRoleSpan *spans = quo_trace_index_spans (index, node, self->story->end, &n);

      begin_band (self, lane, 0, &before, TRUE);
      for (guint i = quo_count_before (spans, n, sizeof *spans, self->first);
           i < n && spans[i].event < self->end; i++)
        {
          guint32 step = quo_story_moment (self->story, spans[i].event);
          gboolean is_start = quo_trace_kind (self->story->trace, step) == QUO_EVENT_START;

          begin_band (self, lane, is_start ? 0 : quo_figure_moment (self, step), &spans[i],
                      !is_passing (self, picks, spans, n, i));
        }
    }
  tidy_names (self);
  find_vacancy (self);
}

static void
label_gap (QuoFigureLayout *self, const QuoEvent *event, guint lane, char *text)
{
  quo_figure_add_label (self, &(QuoFigureLabel){
                                .anchor = QUO_ANCHOR_GAP,
                                .event = event->index,
                                .lane = lane,
                                .moment = quo_figure_moment (self, event->index),
                                .head = quo_figure_keep (self, text),
                                .style = QUO_STYLE_WARN,
                                .is_strong = TRUE,
                              });
}

/* Returns the first later change that ends @start, or QUO_NO_EVENT. */
static guint32
find_repair (const QuoFigureLayout *self, guint nth, const QuoEvent *start)
{
  QuoEvent event;

  while (read_link_change (self, ++nth, &event))
    {
      gboolean is_same_link
        = event.values[0] == start->values[0] && event.values[1] == start->values[1];

      if (start->what == QUO_LINKS_PARTITION
            ? event.what == QUO_LINKS_PARTITION || event.what == QUO_LINKS_HEAL
          : start->what == QUO_LINKS_CUT
            ? event.what == QUO_LINKS_HEAL || (event.what == QUO_LINKS_RESTORE && is_same_link)
            : event.what == start->what
                && (event.what == QUO_LINKS_LOSS || event.values[1] == start->values[1]))
        return event.index;
    }
  return QUO_NO_EVENT;
}

/* A line lies between all neighbouring lanes of different groups. If that splits a group, the
 * label lists the groups. */
static void
add_partition (QuoFigureLayout *self, const QuoEvent *event, guint32 repair)
{
  g_autofree gint64 *groups = quo_event_rows (event);
  const guint *lanes = (const guint *) (gpointer) self->participants->data;
  guint n_before = self->cuts->len;
  gboolean is_split = FALSE;

  for (guint lane = 0; lane + 1 < self->participants->len; lane++)
    {
      QuoFigureCut cut
        = { lane, quo_figure_moment (self, event->index), quo_figure_moment (self, repair) };

      if (groups[lanes[lane]] == groups[lanes[lane + 1]])
        continue;
      for (guint above = 0; above < lane; above++)
        is_split |= groups[lanes[above]] == groups[lanes[lane + 1]];
      g_array_append_val (self->cuts, cut);
    }
  label_gap (self, event, self->cuts->len > n_before ? QUO_FIGURE_CUT (self, n_before)->lane : 0,
             is_split || self->cuts->len == n_before
               ? quo_figure_event_label (self->story->trace, event->index)
               : g_strdup (_ ("partition")));
}

/* Labels the changes that one action made, and returns how many they are. */
static guint
add_link_changes (QuoFigureLayout *self, guint nth, const QuoEvent *event)
{
  gboolean has_link = event->what == QUO_LINKS_CUT || event->what == QUO_LINKS_RESTORE;
  guint lane = has_link ? MIN (quo_figure_lane (self, (guint) event->values[0]),
                               quo_figure_lane (self, (guint) event->values[1]))
                        : 0;
  guint32 last = event->index;
  guint n = 1;
  QuoEvent next;

  for (; read_link_change (self, nth + n, &next) && next.what == event->what
         && next.time == event->time;
       n++)
    last = next.index;
  if (lane != QUO_FIGURE_NONE)
    label_gap (self, event, lane,
               quo_describe_link_changes (self->story->trace, event->index, last, n));
  return n;
}

void
quo_figure_add_cuts (QuoFigureLayout *self)
{
  gboolean is_partitioned = FALSE;
  QuoEvent event;

  for (guint i = 0; read_link_change (self, i, &event); i++)
    {
      gboolean is_repair = event.what == QUO_LINKS_HEAL || event.what == QUO_LINKS_RESTORE
                           || (event.what > QUO_LINKS_HEAL && event.values[0] == 0);
      guint32 repair = is_repair ? event.index : find_repair (self, i, &event);

      if (repair < self->first)
        continue;
      if (event.what == QUO_LINKS_PARTITION)
        add_partition (self, &event, repair);
      /* The end of a partition's line says that it heals. */
      else if (event.what != QUO_LINKS_HEAL || !is_partitioned)
        i += add_link_changes (self, i, &event) - 1;
      is_partitioned = event.what == QUO_LINKS_PARTITION;
    }
}
