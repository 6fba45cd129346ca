/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Measures what one run cost its clients. */

#include "advise/spectrum-private.h"
#include "run/verdicts.h"
#include "trace/links.h"

#include <math.h>

/* What a message takes on a wire: a header, and a word for each value. */
#define HEADER_BYTES 32
#define WORD_BYTES   8

/* An operation that begins this close to the end of a fault may be answered after it,
 * so it is not counted. This scales with a long round trip. */
#define PATIENCE QUO_SECOND

typedef struct
{
  QuoTime from; /* QUO_TIME_NEVER: there was none */
  QuoTime to;
} Span;

typedef struct
{
  QuoRun              *run;
  QuoHistory          *history;
  const QuoOperations *ops;
  Span                 cut;
  Span                 down;
  QuoTime              first_fault; /* a partition, cut link, crash or pause */
  guint                damage;      /* QuoDamage */
  gboolean            *is_small; /* for each participant: on a side with under half of the nodes */
  gboolean            *is_probe; /* for each process: it does not count towards the costs */
  QuoTime              patience;
  double               n_messages;
  double               n_bytes;
} Reader;

static void
read_sides (Reader         *self,
            const QuoEvent *event)
{
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (self->run));
  g_autofree guint *sizes = g_new0 (guint, event->n_rows + 1);
  g_autofree gint64 *rows = quo_event_rows (event);

  for (guint i = 0; i < n_nodes && i < event->n_rows; i++)
    sizes[MIN ((guint) rows[i * event->row_width], event->n_rows)]++;
  for (guint i = 0; i < event->n_rows; i++)
    self->is_small[i] = 2 * sizes[MIN ((guint) rows[i * event->row_width], event->n_rows)]
                        < n_nodes;
}

static void
read_faults (Reader *self)
{
  QuoTrace *trace = quo_run_trace (self->run);
  int n_down = 0;

  self->first_fault = QUO_TIME_NEVER;
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoEvent event;

      n_down += (kind == QUO_EVENT_CRASH) - (kind == QUO_EVENT_RESTART);
      if (kind == QUO_EVENT_DISK_LOST)
        self->damage |= QUO_DAMAGE_LOST_DISK;
      if (kind != QUO_EVENT_LINKS && kind != QUO_EVENT_CRASH && kind != QUO_EVENT_PAUSE)
        continue;
      quo_trace_read (trace, i, &event);
      if (kind != QUO_EVENT_LINKS || event.what == QUO_LINKS_PARTITION
          || event.what == QUO_LINKS_CUT)
        self->first_fault = MIN (self->first_fault, event.time);
    }
  if (n_down > 0)
    self->damage |= QUO_DAMAGE_DEAD_NODE;
}

/* Finds the first partition and the first crash, and counts all messages. */
static void
read_trace (Reader *self)
{
  QuoTrace *trace = quo_run_trace (self->run);
  guint crashed = G_MAXUINT;

  self->cut = self->down = (Span) { QUO_TIME_NEVER, quo_run_end (self->run) };
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoEvent event;

      if (kind != QUO_EVENT_SEND && kind != QUO_EVENT_LINKS && kind != QUO_EVENT_CRASH
          && kind != QUO_EVENT_RESTART)
        continue;
      quo_trace_read (trace, i, &event);
      if (kind == QUO_EVENT_SEND)
        {
          self->n_messages++;
          self->n_bytes += HEADER_BYTES
                           + WORD_BYTES * (event.n_values
                                           + (double) event.n_rows * event.row_width);
        }
      else if (kind == QUO_EVENT_LINKS && event.what == QUO_LINKS_PARTITION
               && self->cut.from == QUO_TIME_NEVER)
        {
          self->cut.from = event.time;
          read_sides (self, &event);
        }
      else if (kind == QUO_EVENT_LINKS && quo_links_unites (&event)
               && self->cut.from != QUO_TIME_NEVER)
        self->cut.to = MIN (self->cut.to, event.time);
      else if (kind == QUO_EVENT_CRASH && crashed == G_MAXUINT)
        {
          crashed = event.node;
          self->down.from = event.time;
        }
      else if (kind == QUO_EVENT_RESTART && event.node == crashed
               && self->down.to == quo_run_end (self->run))
        self->down.to = event.time;
    }
}

static gboolean
is_ok (const Reader *self,
       guint32       op)
{
  return self->ops->outcome[op] == QUO_OUTCOME_OK;
}

static gboolean
is_measured (const Reader     *self,
             guint32           op,
             QuoOperationKind  kind)
{
  return self->ops->kind[op] == kind && !self->is_probe[self->ops->process[op]];
}

static gboolean *
find_probes (QuoHistory *history)
{
  gboolean *is_probe = g_new0 (gboolean, quo_history_n_processes (history));

  for (guint32 i = 0; i < quo_history_n_processes (history); i++)
    {
      const char *label = quo_history_process_label (history, i);

      is_probe[i] = g_str_equal (label, QUO_SPECTRUM_ROAMER)
                    || g_str_has_prefix (label, QUO_SPECTRUM_FINAL_READER);
    }

  return is_probe;
}

static QuoTime
patience_of (QuoRun *run)
{
  return quo_spectrum_scale (PATIENCE,
                             quo_spectrum_round_trip (quo_scenario_json (quo_run_scenario (run))));
}

static gboolean
is_on_small_side (const Reader *self,
                  guint32       op)
{
  const char *label = quo_history_process_label (self->history, self->ops->process[op]);
  int participant = quo_scenario_find (quo_run_scenario (self->run), label);

  return participant >= 0 && self->is_small[participant];
}

/* Returns when the first election is over, including the round trip in which the leader commits
 * its first entry; 0 if the protocol starts with a leader or has none. */
static QuoTime
find_election_end (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 leader_roles = declaration->replicas != NULL ? declaration->replicas[0].leader_roles : 0;
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  QuoTime round_trip = quo_spectrum_round_trip (quo_scenario_json (quo_run_scenario (run)));

  for (guint32 i = 0; leader_roles != 0 && i < quo_trace_length (trace); i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if ((int) change.field == role && (leader_roles >> change.value & 1) != 0)
          return quo_trace_kind (trace, i) == QUO_EVENT_START
                 ? 0 : quo_trace_time (trace, i) + round_trip;
    }

  return 0;
}

static gboolean
is_follower_crash (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 leader_roles = declaration->replicas != NULL ? declaration->replicas[0].leader_roles : 0;
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  guint32 crash = 0;

  if (leader_roles == 0)
    return FALSE;
  while (crash < quo_trace_length (trace) && quo_trace_kind (trace, crash) != QUO_EVENT_CRASH)
    crash++;
  if (crash == quo_trace_length (trace))
    return FALSE;

  guint node = quo_trace_node (trace, crash);
  gboolean is_leader = FALSE;

  for (guint32 i = 0; i < crash; i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_node (trace, i) != node)
        continue;
      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if ((int) change.field == role)
          is_leader = (leader_roles >> change.value & 1) != 0;
    }

  return !is_leader;
}

static void
measure_latency (const Reader     *self,
                 QuoOperationKind  kind,
                 double           *ret_median,
                 double           *ret_99)
{
  g_autoptr (QuoSamples) samples = quo_samples_new ();
  QuoTime elected = find_election_end (self->run);

  for (guint32 i = 0; i < self->ops->n; i++)
    if (is_measured (self, i, kind) && is_ok (self, i) && self->ops->called_at[i] >= elected
        && self->ops->returned_at[i] <= self->first_fault)
      quo_samples_add (samples, (double) (self->ops->returned_at[i]
                                          - self->ops->called_at[i]));
  if (quo_samples_get_n (samples) == 0)
    return;
  *ret_median = quo_samples_get_median (samples);
  *ret_99 = quo_samples_get_quantile (samples, 0.99);
}

/* Whether an operation was asked for in a span, early enough to be answered in it, or
 * still waited when it began. */
static gboolean
is_asked_in (const Reader *self,
             const Span   *span,
             guint32       op)
{
  QuoTime called = self->ops->called_at[op];
  QuoTime last = span->to - MIN (self->patience, (span->to - span->from) / 2);

  return called < last
         && (called >= span->from || self->ops->returned_at[op] > span->from + self->patience);
}

/* The share of one kind of operation that was answered on a minority side. */
static double
measure_small_side (const Reader     *self,
                    QuoOperationKind  kind)
{
  double n = 0, n_answered = 0;

  for (guint32 i = 0; self->cut.from != QUO_TIME_NEVER && i < self->ops->n; i++)
    if (is_measured (self, i, kind) && is_asked_in (self, &self->cut, i)
        && is_on_small_side (self, i))
      {
        n++;
        n_answered += is_ok (self, i) && self->ops->returned_at[i] <= self->cut.to;
      }

  return n > 0 ? n_answered / n : NAN;
}

/* Returns the share of the span in which clients were served. It counts time and not
 * operations, because a waiting client issues no more of those. */
static double
measure_served (const Reader *self,
                const Span   *span)
{
  guint32 n_clients = quo_history_n_processes (self->history);
  g_autofree gboolean *is_there = g_new0 (gboolean, n_clients);
  double waited = 0, n = 0;

  if (span->from == QUO_TIME_NEVER || span->to <= span->from)
    return NAN;

  for (guint32 i = 0; i < self->ops->n; i++)
    {
      QuoTime called = self->ops->called_at[i];
      QuoTime returned = MIN (self->ops->returned_at[i], quo_run_end (self->run));
      /* A request that waits out a fault may still be answered within its timeout. */
      QuoTime patience = returned > span->to ? self->patience / 2 : self->patience;

      if (called >= span->to || self->is_probe[self->ops->process[i]])
        continue;
      n += !is_there[self->ops->process[i]];
      is_there[self->ops->process[i]] = TRUE;
      if ((!is_ok (self, i) || returned - called > patience) && returned > span->from)
        waited += (double) (MIN (returned, span->to) - MAX (called, span->from));
    }

  return n > 0 ? 1 - waited / (n * (double) (span->to - span->from)) : NAN;
}

static gboolean
is_update (const QuoOperations *ops,
           guint32              op)
{
  return ops->kind[op] == QUO_OPERATION_WRITE || ops->kind[op] == QUO_OPERATION_CAS
         || ops->kind[op] == QUO_OPERATION_REMOVE;
}

/* Finds when the last write ended that a read may have observed; -1 stands for the initial
 * value. Returns FALSE if that is unknown. */
static gboolean
find_written (const Reader *self,
              guint32       read,
              QuoTime      *ret_ended)
{
  const QuoOperations *ops = self->ops;

  *ret_ended = -1;
  for (guint32 i = 0; i < ops->n && ops->called_at[i] <= ops->returned_at[read]; i++)
    {
      guint32 value = ops->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : ops->argument[i];

      if (!is_update (ops, i) || ops->key[i] != ops->key[read] || value != ops->result[read])
        continue;
      if (ops->outcome[i] == QUO_OUTCOME_UNKNOWN)
        return FALSE;
      if (is_ok (self, i))
        *ret_ended = MAX (*ret_ended, ops->returned_at[i]);
    }

  return *ret_ended >= 0 || ops->result[read] == QUO_VALUE_NONE;
}

/* A read is old when a write began after the one it saw had ended, and ended before the
 * read began. */
static void
measure_staleness (const Reader *self,
                   QuoRunCosts  *run)
{
  QuoSpectrumMark *marks = (QuoSpectrumMark *) run->marks->data;
  double *costs = run->costs;
  const QuoOperations *ops = self->ops;
  double n = 0, n_old = 0, age = 0, versions = 0;

  for (guint32 i = 0; i < ops->n; i++)
    {
      QuoTime since = QUO_TIME_NEVER;
      QuoTime ended;
      guint n_missed = 0;

      if (!is_measured (self, i, QUO_OPERATION_READ) || !is_ok (self, i)
          || !find_written (self, i, &ended))
        continue;
      for (guint32 w = 0; w < ops->n && ops->called_at[w] < ops->called_at[i]; w++)
        if (is_update (ops, w) && ops->key[w] == ops->key[i]
            && is_ok (self, w) && ops->called_at[w] > ended
            && ops->returned_at[w] < ops->called_at[i])
          {
            since = MIN (since, ops->returned_at[w]);
            n_missed++;
          }
      n++;
      n_old += n_missed > 0;
      versions = MAX (versions, n_missed);
      if (n_missed > 0)
        {
          marks[i].age = ops->called_at[i] - since;
          age = MAX (age, (double) marks[i].age);
        }
    }
  costs[QUO_COST_OLD] = n > 0 ? n_old / n : NAN;
  costs[QUO_COST_AGE] = n > 0 ? age : NAN;
  costs[QUO_COST_VERSIONS] = n > 0 ? versions : NAN;
}

static void
judge (QuoRun      *run,
       const Span  *cut,
       QuoRunCosts *costs)
{
  QuoVerdict *verdicts[QUO_N_MODELS];
  QuoCheckOptions options;
  guint32 models = 0;

  quo_run_check_options (run, &options);
  /* Violations are only counted. */
  options.explains = FALSE;
  /* Replicas cannot agree while the network is cut. */
  if (options.final_reads <= 0)
    options.quiet = patience_of (run) + (cut->from != QUO_TIME_NEVER ? cut->to - cut->from : 0);
  for (guint i = 0; i < QUO_SPECTRUM_N_MODELS; i++)
    models |= QUO_MODEL_BIT (quo_spectrum_models[i]);
  quo_run_check_models (run, models, &options, verdicts);
  for (guint i = 0; i < QUO_SPECTRUM_N_MODELS; i++)
    {
      g_autoptr (QuoVerdict) verdict = verdicts[quo_spectrum_models[i]];

      costs->verdicts[i] = verdict->kind;
    }
}

static GArray *
make_marks (const Reader *self)
{
  const QuoOperations *ops = self->ops;
  GArray *marks = g_array_sized_new (FALSE, TRUE, sizeof (QuoSpectrumMark), ops->n);

  for (guint32 i = 0; i < ops->n; i++)
    {
      QuoSpectrumMark mark = {
        .at = ops->called_at[i],
        .latency = is_ok (self, i) ? ops->returned_at[i] - ops->called_at[i] : -1,
        .event = ops->call_event[i],
        .is_write = ops->kind[i] != QUO_OPERATION_READ
      };

      g_array_append_val (marks, mark);
    }

  return marks;
}

static void
drop_probe_marks (const Reader *self,
                  GArray       *marks)
{
  guint n = 0;

  for (guint32 i = 0; i < self->ops->n; i++)
    if (!self->is_probe[self->ops->process[i]])
      g_array_index (marks, QuoSpectrumMark, n++) = g_array_index (marks, QuoSpectrumMark, i);
  g_array_set_size (marks, n);
}

void
quo_run_costs_free (gpointer data)
{
  QuoRunCosts *self = data;

  g_clear_pointer (&self->marks, g_array_unref);
  g_free (self);
}

/* Returns the figures of a finished run, without verdicts. */
QuoRunCosts *
quo_spectrum_examine_costs (QuoRun *run)
{
  QuoRunCosts *self = g_new0 (QuoRunCosts, 1);
  QuoTrace *trace = quo_run_trace (run);
  g_autofree gboolean *is_small = g_new0 (
    gboolean, quo_trace_n_nodes (trace) + quo_trace_n_clients (trace));
  g_autofree gboolean *is_probe = find_probes (quo_run_history (run));
  Reader reader = { .run = run, .history = quo_run_history (run), .is_small = is_small,
                    .is_probe = is_probe, .patience = patience_of (run) };
  double *costs = self->costs;

  reader.ops = quo_history_operations (reader.history);
  for (guint i = 0; i < QUO_N_COSTS; i++)
    costs[i] = NAN;
  read_trace (&reader);
  read_faults (&reader);
  self->damage = reader.damage;
  self->crashed_follower = is_follower_crash (run);
  self->cut_from = reader.cut.from;
  self->cut_to = reader.cut.to;
  /* An outage that a later crash causes is not a cost of the partition. */
  if (reader.down.from > reader.cut.from)
    reader.cut.to = MIN (reader.cut.to, reader.down.from);
  measure_latency (&reader, QUO_OPERATION_READ, &costs[QUO_COST_READ],
                   &costs[QUO_COST_READ_99]);
  measure_latency (&reader, QUO_OPERATION_WRITE, &costs[QUO_COST_WRITE],
                   &costs[QUO_COST_WRITE_99]);
  costs[QUO_COST_NODE_DOWN] = measure_served (&reader, &reader.down);
  costs[QUO_COST_CUT] = measure_served (&reader, &reader.cut);
  costs[QUO_COST_SMALL_READS] = measure_small_side (&reader, QUO_OPERATION_READ);
  costs[QUO_COST_SMALL_WRITES] = measure_small_side (&reader, QUO_OPERATION_WRITE);
  self->marks = make_marks (&reader);
  measure_staleness (&reader, self);
  drop_probe_marks (&reader, self->marks);
  if (reader.ops->n > 0)
    {
      costs[QUO_COST_MESSAGES] = reader.n_messages / reader.ops->n;
      costs[QUO_COST_BYTES] = reader.n_bytes / reader.ops->n;
    }

  return self;
}

/* A QuoExamineFunc; returns a #QuoRunCosts. */
gpointer
quo_spectrum_examine (QuoRun   *run,
                      guint     scenario,
                      gpointer  unused)
{
  QuoRunCosts *self = quo_spectrum_examine_costs (run);

  judge (run, &(Span) { self->cut_from, self->cut_to }, self);

  return self;
}
