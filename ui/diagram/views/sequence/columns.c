/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Who has a column in a sequence diagram, and in which order. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "story/figure/lifelines.h"
#include "trace/flights.h"

/* Lifelines that stand closer are crowded, px. */
#define FREE_SPACING 80.0
/* More lifelines are crowded at any width. */
#define FREE_COLUMNS 12

/* Every participant has a column, except an operator without operations. */
static gboolean
has_column (QuoSequence *self,
            guint        participant)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  QuoScenario *scenario = quo_run_scenario (self->run);
  if (scenario == NULL || participant < n_nodes + quo_scenario_n_clients (scenario))
    return TRUE;

  guint n;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);
  for (guint i = 0; i < n; i++)
    if (quo_trace_node (self->trace, invokes[i]) == participant)
      return TRUE;
  return FALSE;
}

/* Returns for each participant whether it has an event that is drawn. Returns NULL if fewer
 * than two have one. */
static guint8 *
find_parts (QuoSequence *self,
            QuoFold     *fold)
{
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  g_autofree guint8 *parts = g_new0 (guint8, MAX (n_all, 1));
  guint n_parts = 0;

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      guint participant = quo_trace_node (self->trace, i);
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoFlight flight;
      if (participant >= n_all || kind == QUO_EVENT_START || kind == QUO_EVENT_TIMEOUT ||
          (fold != NULL && !quo_fold_shows (fold, i)))
        continue;
      parts[participant] = 1;
      /* A message that is still in flight has no event at its receiver. */
      if (kind == QUO_EVENT_SEND && quo_trace_peer (self->trace, i) == QUO_NO_EVENT &&
          quo_trace_flight (self->index, i, &flight) && flight.to < n_all)
        parts[flight.to] = 1;
    }
  for (guint i = 0; i < n_all; i++)
    n_parts += parts[i];
  return n_parts > 1 ? g_steal_pointer (&parts) : NULL;
}

/* Counts the clients whose first operation begins after @time. */
static guint
count_waiting (QuoSequence *self,
               QuoTime      time)
{
  guint n_nodes = quo_trace_n_nodes (self->trace), n_clients = quo_trace_n_clients (self->trace);
  guint n, n_waiting = 0;

  if (self->first_calls == NULL)
    {
      const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);

      self->first_calls = g_new (QuoTime, n_clients + 1);
      for (guint i = 0; i < n_clients; i++)
        self->first_calls[i] = QUO_TIME_NEVER;
      while (n-- > 0)
        if (quo_trace_node (self->trace, invokes[n]) - n_nodes < n_clients)
          self->first_calls[quo_trace_node (self->trace, invokes[n]) - n_nodes]
            = quo_trace_time (self->trace, invokes[n]);
    }
  for (guint i = 0; i < n_clients; i++)
    n_waiting += self->first_calls[i] > time;
  return n_waiting;
}

static void
add_columns (QuoSequence  *self,
             const guint8 *parts,
             QuoTime       time)
{
  g_autoptr(GArray) order = quo_lifelines_order (self->run);
  g_autoptr(GArray) folded = quo_lifelines_folded (quo_run_scenario (self->run));
  g_autofree gboolean *is_folded = g_new0 (gboolean, order->len + 1);

  for (guint i = 0; i < folded->len; i++)
    is_folded[g_array_index (folded, guint, i)] = TRUE;
  self->n_folded = 0;
  for (guint i = 0; i < order->len; i++)
    {
      guint participant = g_array_index (order, guint, i);
      guint n_nodes = quo_trace_n_nodes (self->trace);

      if (!has_column (self, participant) ||
          (self->n_waiting > 0 && participant >= n_nodes &&
           self->first_calls[participant - n_nodes] > time))
        continue;
      if (is_folded[participant])
        self->n_folded++;
      else if (parts != NULL && parts[participant] == 0)
        self->n_hidden++;
      else
        self->participant_at[self->n++] = participant;
    }
}

/* Says above the times how many lifelines are folded away. */
void
quo_sequence_draw_folded (QuoSequenceFrame *frame)
{
  guint n = frame->self->n_folded;

  if (n == 0)
    return;

  g_autofree char *title = g_strdup_printf (
    ngettext ("%u lifeline and its messages are collapsed",
              "%u lifelines and their messages are collapsed", n), n);

  quo_scene_begin_group (frame->scene, QUO_STYLE_INFO,
                         quo_thing_id (QUO_THING_FOLDED, 0), title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_INFO, .paint = QUO_PAINT_SOFT,
                                    .width = 1), 8, 7, 40, 20, 10);
  quo_scene_add_printf (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE), 28, 21, "+%u", n);
  quo_scene_end_group (frame->scene);
}

/**
 * quo_sequence_order_columns:
 * @view: (nullable): whether those have none who do nothing that is drawn
 * @fold: (nullable): what is drawn, or %NULL: everything
 *
 * Gives a column to each lifeline that is drawn.
 */
void
quo_sequence_order_columns (QuoSequence   *self,
                            const QuoView *view,
                            QuoFold       *fold)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  guint n_all = n_nodes + quo_trace_n_clients (self->trace);
  gboolean is_lean = view != NULL && view->content.is_picture && !view->content.is_overview &&
                     (view->content.is_whole || quo_view_ends_at_time (view)) &&
                     !view->content.has_all_lifelines && self->sketch == NULL && fold != NULL &&
                     (n_all > FREE_COLUMNS ||
                      (view->viewport.width > 0 && n_all * FREE_SPACING > view->viewport.width));
  guint n_waiting = view != NULL && view->content.hides_future && self->sketch == NULL
                      ? count_waiting (self, view->interaction.time) : 0;

  if (self->has_columns && self->is_lean == is_lean && self->n_waiting == n_waiting &&
      (!is_lean || self->lean_openings == quo_fold_n_openings (fold)))
    return;

  g_autofree guint8 *parts = is_lean ? find_parts (self, fold) : NULL;

  if (self->participant_at == NULL)
    {
      self->participant_at = g_new (guint, MAX (n_all, 1));
      self->column_of = g_new (guint, MAX (n_all, 1));
    }
  self->has_columns = TRUE;
  self->is_lean = is_lean;
  self->lean_openings = quo_fold_n_openings (fold);
  self->n_waiting = n_waiting;
  self->key.width = -1;
  self->n = self->n_hidden = 0;
  add_columns (self, parts, view != NULL ? view->interaction.time : 0);
  for (guint i = 0; i < n_all; i++)
    self->column_of[i] = G_MAXUINT;
  for (guint i = 0; i < self->n; i++)
    self->column_of[self->participant_at[i]] = i;
}

/**
 * quo_sequence_add_hidden:
 * @tally: (transfer full) (nullable): what else is left out
 *
 * Returns: (transfer full) (nullable): @tally, and how many lifelines are left out
 */
char *
quo_sequence_add_hidden (QuoSequence *self,
                         char        *tally)
{
  g_autofree char *others = tally;

  if (self->n_hidden == 0)
    return g_steal_pointer (&others);

  g_autofree char *hidden = g_strdup_printf (
    ngettext ("%u uninvolved lifeline is hidden.",
              "%u uninvolved lifelines are hidden.", self->n_hidden),
    self->n_hidden);
  return quo_join_sentences (others, hidden);
}
