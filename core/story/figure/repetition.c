/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Folds what repeats, so that a figure does not grow with the length of a fault.
 *
 * Faults, narration steps and a violation's evidence divide a run into stretches. The roles that a node keeps
 * taking by itself within a stretch share one band. Faults that keep coming and going between two
 * drawn events are only counted.
 */

#include "story/figure/story-private.h"

#include "base/each.h"

/* A role repeats if a node takes it, or raises its epoch in it, so often within a stretch. */
#define REPEATS_MIN 4

/* So many faults are drawn even though no drawn event happens during them. */
#define IDLE_FAULTS_MAX 8

#define ROLES_MAX 32 /* the bits of a set of roles */

/* Folds the spans of one node. */
typedef struct
{
  QuoStoryBuilder *builder;
  const QuoRoleSpan *spans;
  guint n_spans;
  GArray *borders; /* of guint32: the events that end a stretch, in order */
} Folder;

static int
compare_events (gconstpointer a, gconstpointer b)
{
  guint32 one = *(const guint32 *) a, other = *(const guint32 *) b;

  return (one > other) - (one < other);
}

static void
add_ends (GArray *events, const QuoFaultSpan *fault)
{
  g_array_append_val (events, fault->begin);
  g_array_append_val (events, fault->end);
}

static GArray *
list_borders (const QuoStoryBuilder *self)
{
  GArray *borders = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);

  for (guint i = 0; i < n; i++)
    if ((faults[i]->kind & (QUO_FAULTS_OF_MESSAGE | QUO_FAULT_BREAKER)) == 0)
      add_ends (borders, faults[i]);
  quo_each (const QuoTurn, step, self->turns)
    g_array_append_val (borders, step->end);
  if (self->story->finding != NULL && self->story->finding->standing == QUO_STANDING_VIOLATED)
    g_array_append_vals (borders, self->evidence->data, self->evidence->len);
  g_array_append_val (borders, self->end);
  g_array_sort (borders, compare_events);
  return borders;
}

/* Whether the protocol's own timers begin the span @nth, rather than a client or the script. */
static gboolean
is_spontaneous (const Folder *self, guint nth)
{
  const QuoRoleSpan *span = &self->spans[nth];
  guint32 root = quo_relevance_exchange (self->builder->levels, span->event);
  gboolean stays_up = span->life == QUO_LIFE_UP && (nth == 0 || span[-1].life == QUO_LIFE_UP);

  return stays_up && span->role >= 0 && span->role < ROLES_MAX
         && quo_story_builder_is (self->builder, root, QUO_KINDS (TIMEOUT))
         && !quo_story_builder_is_scripted (self->builder, root);
}

static QuoTime
duration (const Folder *self, guint nth)
{
  QuoTrace *trace = self->builder->trace;
  QuoTime end = nth + 1 < self->n_spans ? quo_trace_time (trace, self->spans[nth + 1].event)
                                        : quo_run_end (self->builder->story->run);

  return end - quo_trace_time (trace, self->spans[nth].event);
}

/* Returns the first span after the stretch of the span @nth. */
static guint
end_of_stretch (const Folder *self, guint nth)
{
  guint next = quo_count_before (self->borders->data, self->borders->len, sizeof (guint32),
                                 self->spans[nth].event + 1);

  g_assert (next < self->borders->len);
  return quo_count_before (self->spans, self->n_spans, sizeof (QuoRoleSpan),
                           QUO_EVENT_AT (self->borders, next));
}

/* Gives the spans from @first to before @end one band. The last keeps its own if it leads on to
 * something else, or if its role would be unclear. */
static void
fold (Folder *self, guint first, guint end)
{
  gboolean is_plain = TRUE;
  QuoTime longest = 0;

  g_assert (first + REPEATS_MIN <= end && end <= self->n_spans);
  for (guint i = first; i + 1 < end; i++)
    {
      is_plain &= self->spans[i].role == self->spans[i + 1].role;
      longest = MAX (longest, duration (self, i));
    }

  gboolean settles = duration (self, end - 1) > 2 * longest;
  gboolean begins_stretch = end_of_stretch (self, end - 2) == end - 1;

  if (!is_plain || settles || begins_stretch)
    end--;
  /* One step may change the role and then the epoch, and the state between them is never seen. */
  while (first + 1 < end && duration (self, first) == 0)
    first++;
  for (guint i = first + 1; i < end; i++)
    quo_map_set (&self->builder->story->folded, self->spans[i].event, TRUE);
}

static void
fold_stretch (Folder *self, guint first, guint end)
{
  guint n_taken[ROLES_MAX] = { 0 };

  for (guint i = first; i < end; i++)
    if (is_spontaneous (self, i))
      n_taken[self->spans[i].role]++;
  for (guint i = first, start = first; i <= end; i++)
    {
      if (i < end && is_spontaneous (self, i) && n_taken[self->spans[i].role] >= REPEATS_MIN)
        continue;
      if (i - start >= REPEATS_MIN)
        fold (self, start, i);
      start = i + 1;
    }
}

/* A node that only tries again after its own timeout does the same in every stretch. */
static void
fold_attempts (Folder *self, guint first, guint end)
{
  QuoTrace *trace = self->builder->trace;

  for (guint i = first + 1, start = first; i <= end; i++)
    {
      gboolean is_retry = i < end && self->spans[i].role == self->spans[start].role
                          && is_spontaneous (self, i)
                          && quo_event_trigger (trace, self->spans[i].event) == QUO_NO_EVENT;

      if (is_retry)
        continue;
      if (i - start >= REPEATS_MIN)
        fold (self, start, i);
      start = i;
    }
}

/* Needs the evidence and the narration's steps, and precedes the other turns. */
void
quo_story_builder_fold_roles (QuoStoryBuilder *self)
{
  g_autoptr (GArray) borders = list_borders (self);

  for (guint node = 0; node < self->n_nodes; node++)
    {
      Folder folder = { .builder = self, .borders = borders };

      folder.spans = quo_trace_index_spans (self->index, node, self->end, &folder.n_spans);

      guint first
        = quo_count_before (folder.spans, folder.n_spans, sizeof (QuoRoleSpan), self->first);
      guint end = quo_count_before (folder.spans, folder.n_spans, sizeof (QuoRoleSpan), self->end);

      for (guint i = first; i < end; i = end_of_stretch (&folder, i))
        fold_stretch (&folder, i, end_of_stretch (&folder, i));
      fold_attempts (&folder, first, end);
    }
}

/* In a commit protocol, the roles of consecutive transactions that are not drawn share a band. */
void
quo_story_builder_fold_omitted_work (QuoStoryBuilder *self)
{
  if (!quo_declaration_is_about (self->declaration, QUO_ABOUT_COMMIT | QUO_ABOUT_SAGAS))
    return;
  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint n, n_omitted = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->story->end, &n);

      for (guint i = quo_count_before (spans, n, sizeof *spans, self->story->first);
           i < n && spans[i].event < self->story->end; i++)
        {
          gboolean stays_up
            = i > 0 && spans[i].life == QUO_LIFE_UP && spans[i - 1].life == QUO_LIFE_UP;

          if (!stays_up || !quo_story_builder_is_omitted_work (self, spans[i].event))
            n_omitted = 0;
          else if (++n_omitted > 2)
            quo_map_set (&self->story->folded, spans[i - 1].event, TRUE);
        }
    }
}

/* Returns the events at which the figure shows something, with the ends of the period, in order. */
static GArray *
list_drawn (QuoStoryBuilder *self)
{
  const QuoStory *story = self->story;
  GArray *drawn = g_array_new (FALSE, FALSE, sizeof (guint32));

  g_array_append_vals (drawn, (guint32[]){ story->first, story->end }, 2);
  quo_each (const QuoStoryEvent, told, story->events)
    g_array_append_vals (drawn,
                         (guint32[]){ told->event,
                                      quo_story_builder_completion (self, told->event) },
                         2);
  quo_each (const QuoValueChange, change, self->changes)
    g_array_append_val (drawn, change->event);
  g_array_sort (drawn, compare_events);
  return drawn;
}

/* Whether none of the sorted @events lies from @first to @last. */
static gboolean
is_idle (GArray *events, guint32 first, guint32 last)
{
  guint next = quo_count_before (events->data, events->len, sizeof (guint32), first);

  return next == events->len || QUO_EVENT_AT (events, next) > last;
}

/* Removes from the lanes the outages during which nothing is drawn. */
static void
fold_outages (QuoStoryBuilder *self, GArray *drawn)
{
  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint n;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->story->end, &n);

      for (guint up = 0, down = 0; up < n; up++)
        {
          if (spans[up].life != QUO_LIFE_UP)
            continue;
          if (down < up && is_idle (drawn, spans[down].event, spans[up].event))
            for (guint i = down; i <= up; i++)
              quo_map_set (&self->story->folded, spans[i].event, TRUE);
          down = up + 1;
        }
    }
}

/* Lists the faults to draw, once the events are chosen. */
void
quo_story_builder_list_faults (QuoStoryBuilder *self)
{
  QuoStory *story = self->story;
  g_autoptr (GArray) drawn = list_drawn (self);
  g_autoptr (GPtrArray) busy = g_ptr_array_new ();
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);

  for (guint i = 0; i < n && faults[i]->begin < story->end; i++)
    {
      if (faults[i]->end < story->first || (faults[i]->kind & QUO_FAULTS_OF_MESSAGE) != 0)
        continue;
      g_ptr_array_add (story->faults, (gpointer) faults[i]);
      if (!is_idle (drawn, faults[i]->begin, faults[i]->end))
        g_ptr_array_add (busy, (gpointer) faults[i]);
    }
  if (story->faults->len - busy->len <= IDLE_FAULTS_MAX || self->request->has_all)
    return;

  /* Without those faults, the roles that they cause could not be understood. */
  story->has_roles = FALSE;
  story->n_faults_omitted = story->faults->len - busy->len;
  g_ptr_array_unref (story->faults);
  story->faults = g_steal_pointer (&busy);
  fold_outages (self, drawn);
}
