/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Searches the interleavings of the sessions for one that explains the results. Sequential
 * consistency needs one for everybody, and PRAM needs one for each process. */

#include "check/search/happens-before.h"
#include "check/search/indeterminate.h"

#include <string.h>

/* How many operations of a session are searched for its next read of a key. */
#define LOOK_AHEAD 16

/* A configuration is how far each session has got, and the state of each key. */
typedef struct
{
  const QuoReadsFrom     *items;
  const QuoHappensBefore *order;    /* what must come before what, or NULL */
  QuoMachineStep         *steps;    /* for each item */
  QuoMachine            **machines; /* for each key, or NULL */
  guint32                *nth;      /* of an item in its key's machine */
  gboolean               *may_skip; /* sessions that need not come to their end */
  guint32                *reader_starts; /* items that read an item's value */
  guint32                *readers;
  guint32                 width;
  guint32                *now;
  QuoRowSet               seen;
  GArray                 *path;     /* guint32, items */
  GArray                 *frames;   /* Frame */
} Search;

typedef struct
{
  guint32 row;      /* the configuration */
  guint32 n_path;
  guint32 last;     /* the operation tried last, + 1 */
} Frame;

static gboolean
is_ready (const Search *self,
          guint32       session)
{
  const QuoReadsFrom *items = self->items;
  guint32 parent = items->parent[session];

  return items->starts[session] + self->now[session] < items->starts[session + 1]
         && (parent == QUO_NO_ITEM
             || self->now[items->session[parent]] > items->place[parent]);
}

static guint32
next_item (const Search *self,
           guint32       session)
{
  return self->items->items[self->items->starts[session] + self->now[session]];
}

static gboolean
is_reading (const QuoMachineStep *step)
{
  return step->code == QUO_STEP_READ || step->code == QUO_STEP_DIFFERS
         || step->code == QUO_STEP_NOTHING;
}

/* Whether all is done that must be done before an item, and whoever read the value
 * that it replaces. */
static gboolean
is_its_turn (const Search *self,
             guint32       item)
{
  const QuoReadsFrom *items = self->items;
  guint32 state = self->now[items->n_sessions + items->key[item]];

  if (self->order == NULL)
    return TRUE;

  for (guint32 s = 0; s < items->n_sessions; s++)
    if (self->order->past[(gsize) item * items->n_sessions + s] > self->now[s])
      return FALSE;
  for (guint32 i = state > 0 ? self->reader_starts[state - 1] : 0;
       state > 0 && i < self->reader_starts[state]; i++)
    {
      guint32 reader = self->readers[i];

      if (reader != item
          && self->now[items->session[reader]] <= items->place[reader])
        return FALSE;
    }

  return TRUE;
}

static gboolean
take (Search  *self,
      guint32  item)
{
  const QuoReadsFrom *items = self->items;
  guint32 key = items->key[item];
  guint32 *state = &self->now[items->n_sessions + key];
  guint32 nth = self->machines != NULL ? self->nth[item] : item;
  const QuoMachineStep *steps = self->machines != NULL
                           ? quo_machine_steps (self->machines[key]) : self->steps;
  guint32 next;

  if (!quo_machine_step (self->machines != NULL ? self->machines[key] : NULL, steps,
                         nth, *state, &next))
    return FALSE;

  *state = next;
  self->now[items->session[item]]++;
  g_array_append_val (self->path, item);

  return TRUE;
}

static const QuoMachineStep *
step_of (const Search *self,
         guint32       item)
{
  if (self->machines == NULL)
    return &self->steps[item];

  return &quo_machine_steps (self->machines[self->items->key[item]])[self->nth[item]];
}

/* Reads change nothing: each is taken as soon as it fits. */
static void
take_reads (Search *self)
{
  gboolean has_taken = TRUE;

  while (has_taken)
    {
      has_taken = FALSE;
      for (guint32 s = 0; s < self->items->n_sessions; s++)
        while (is_ready (self, s) && is_reading (step_of (self, next_item (self, s)))
               && take (self, next_item (self, s)))
          has_taken = TRUE;
    }
}

/* Whether a key has grown past what some session must still read of it. */
static gboolean
is_dead_end (const Search *self,
             guint32       key)
{
  const QuoReadsFrom *items = self->items;

  for (guint32 s = 0; self->machines != NULL && s < items->n_sessions; s++)
    {
      guint32 first = items->starts[s] + self->now[s];
      guint32 end = MIN (first + LOOK_AHEAD, items->starts[s + 1]);

      for (guint32 i = first; i < end && !self->may_skip[s]; i++)
        {
          const QuoMachineStep *step = step_of (self, items->items[i]);

          if (items->key[items->items[i]] != key || step->code != QUO_STEP_READ)
            continue;
          if (!quo_machine_can_reach (self->machines[key],
                                      self->now[items->n_sessions + key], step->a))
            return TRUE;
          break;
        }
    }

  return FALSE;
}

static gboolean
is_finished (const Search *self)
{
  const QuoReadsFrom *items = self->items;

  for (guint32 s = 0; s < items->n_sessions; s++)
    if (!self->may_skip[s]
        && items->starts[s] + self->now[s] < items->starts[s + 1])
      return FALSE;

  return TRUE;
}

/* Returns: FALSE when the configuration was there before. */
static gboolean
enter (Search *self)
{
  guint n = self->seen.starts->len;
  Frame frame = { quo_row_set_intern (&self->seen, self->now, self->width),
                  self->path->len, 0 };

  if (self->seen.starts->len == n)
    return FALSE;
  g_array_append_val (self->frames, frame);

  return TRUE;
}

/* Chooses the earliest call that can come next and was not tried yet. */
static guint32
next_choice (const Search *self,
             guint32       last)
{
  guint32 choice = QUO_NO_ITEM;

  for (guint32 s = 0; s < self->items->n_sessions; s++)
    {
      guint32 item;

      if (!is_ready (self, s))
        continue;
      item = next_item (self, s);
      if (self->items->operation[item] >= last && item < choice
          && !is_reading (step_of (self, item)) && is_its_turn (self, item))
        choice = item;
    }

  return choice;
}

static QuoVerdictKind
search (Search    *self,
        QuoBudget *budget)
{
  take_reads (self);
  enter (self);
  while (!is_finished (self))
    {
      Frame *frame;
      guint32 choice;
      guint32 n;

      if (self->frames->len == 0)
        return QUO_VERDICT_VIOLATED;
      if (!quo_budget_spend (budget, 1 + self->width / 4)
          || self->seen.elements->len > (1u << 27))
        return QUO_VERDICT_UNDECIDED;

      frame = &g_array_index (self->frames, Frame, self->frames->len - 1);
      memcpy (self->now, quo_row_set_get (&self->seen, frame->row, &n),
              self->width * sizeof *self->now);
      g_array_set_size (self->path, frame->n_path);
      choice = next_choice (self, frame->last);
      if (choice == QUO_NO_ITEM)
        {
          g_array_set_size (self->frames, self->frames->len - 1);
          continue;
        }
      frame->last = self->items->operation[choice] + 1;
      if (!take (self, choice) || is_dead_end (self, self->items->key[choice]))
        continue;
      take_reads (self);
      if (is_finished (self))
        return QUO_VERDICT_HOLDS;
      enter (self);
    }

  return QUO_VERDICT_HOLDS;
}

static void
run (Search     *self,
     QuoBudget  *budget,
     QuoFinding *finding)
{
  const QuoReadsFrom *items = self->items;

  self->width = items->n_sessions + items->n_keys;
  self->now = g_new0 (guint32, self->width + 1);
  self->path = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->frames = g_array_new (FALSE, FALSE, sizeof (Frame));
  quo_row_set_init (&self->seen);
  for (guint32 i = 0; self->machines != NULL && i < items->n_keys; i++)
    self->now[items->n_sessions + i] = quo_machine_initial (self->machines[i]);

  finding->kind = search (self, budget);
  finding->reason = finding->kind == QUO_VERDICT_HOLDS ? QUO_REASON_NONE
                      : finding->kind == QUO_VERDICT_VIOLATED
                          ? QUO_REASON_NO_ORDER : QUO_REASON_BUDGET;
  finding->n_done = self->path->len;
  for (guint32 i = 0; finding->kind == QUO_VERDICT_HOLDS && i < self->path->len; i++)
    g_array_append_val (finding->order,
                        items->operation[g_array_index (self->path, guint32, i)]);
  for (guint32 i = 0; finding->kind == QUO_VERDICT_VIOLATED && i < items->n; i++)
    g_array_append_val (finding->core, items->operation[i]);

  quo_row_set_clear (&self->seen);
  g_array_unref (self->frames);
  g_array_unref (self->path);
  g_free (self->now);
}

/* Registers whose values say who wrote them: a state is a writer + 1. */
void
quo_interleave_registers (const QuoReadsFrom     *reads,
                          const QuoHappensBefore *order,
                          QuoBudget              *budget,
                          QuoFinding             *finding)
{
  g_autofree QuoMachineStep *steps = g_new (QuoMachineStep, MAX (1, reads->n));
  g_autofree gboolean *may_skip = g_new0 (gboolean, reads->n_sessions + 1);
  g_autofree guint32 *starts = g_new0 (guint32, (gsize) reads->n + 2);
  g_autofree guint32 *readers = g_new (guint32, MAX (1, reads->n));
  Search self = {
    .items = reads, .order = order, .steps = steps, .may_skip = may_skip,
    .reader_starts = starts, .readers = readers,
  };

  for (guint32 i = 0; i < reads->n; i++)
    {
      guint32 state = reads->writer[i] + 1; /* none is 0 */

      if (reads->writer[i] == QUO_NOT_A_READ)
        steps[i] = (QuoMachineStep) { QUO_STEP_WRITE, i + 1, 0 };
      else
        steps[i] = (QuoMachineStep) { reads->writes[i] ? QUO_STEP_CAS : QUO_STEP_READ,
                                      state, i + 1 };
      if (reads->writer[i] < reads->n)
        starts[reads->writer[i] + 2]++;
    }
  for (guint32 i = 0; i < reads->n; i++)
    starts[i + 1] += starts[i];
  for (guint32 i = 0; i < reads->n; i++)
    if (reads->writer[i] < reads->n)
      readers[starts[reads->writer[i] + 1]++] = i;

  run (&self, budget, finding);
}

/* Any objects, by what their operations do.
 * @observer: the process whose results must fit, or %QUO_ALL_SESSIONS */
void
quo_interleave_objects (QuoHistory *history,
                        guint32     observer,
                        QuoBudget  *budget,
                        QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (QuoReadsFrom) items;
  g_autofree gboolean *may_skip = NULL;
  g_autofree QuoMachine **machines = NULL;
  g_autofree guint32 *nth = NULL;
  g_autofree guint32 *operations = NULL;
  g_autofree guint32 *observers = quo_find_cas_observers (history);
  Search self;
  guint32 n = 0;

  quo_reads_from_init_blind (&items, history);
  may_skip = g_new0 (gboolean, items.n_sessions + 1);
  machines = g_new (QuoMachine *, MAX (1, items.n_keys));
  nth = g_new (guint32, MAX (1, items.n));
  operations = g_new (guint32, MAX (1, items.n));
  for (guint32 i = 0; i < items.n; i++)
    if ((o->outcome[items.operation[i]] == QUO_OUTCOME_UNKNOWN
         && observers[items.operation[i]] == QUO_NO_OPERATION)
        || (observer != QUO_ALL_SESSIONS && items.process[i] != observer))
      may_skip[items.session[i]] = TRUE;
  for (guint32 key = 0; key < items.n_keys; key++)
    {
      guint32 first = n;

      for (guint32 i = 0; i < items.n; i++)
        if (items.key[i] == key)
          {
            nth[i] = n - first;
            operations[n++] = items.operation[i];
          }
      machines[key] = quo_machine_new (history, operations + first, n - first);
      if (observer != QUO_ALL_SESSIONS)
        quo_machine_observe (machines[key], observer);
    }

  self = (Search) { .items = &items, .machines = machines, .nth = nth,
                    .may_skip = may_skip };
  run (&self, budget, finding);
  for (guint32 i = 0; i < items.n_keys; i++)
    quo_machine_free (machines[i]);
}
