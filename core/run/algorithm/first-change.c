/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Two runs are compared step by step, by actions and values. Event numbers would not do, because a
 * bug that omits an instant disk write renumbers the events. The bug's own reports would not do
 * either, because overriding a rule often has no effect.
 */

#include "run/algorithm/first-change.h"

#include "base/each.h"
#include "base/random.h"
#include "run/algorithm/stepper.h"
#include "sim/results/decision-log.h"
#include "sim/results/step-bounds.h"

#include <string.h>

/* Hashes of a step. They are separate because an instant disk write can reorder unrelated effects. */
typedef struct
{
  guint64 events[QUO_N_EVENT_KINDS];
  guint64 fields[QUO_MAX_FIELDS];
} StepHashes;

typedef struct
{
  QuoRun *run;
  guint32 step; /* its first event, or the number of events at the end */
} StepCursor;

static void
hash_number (guint64 *hash, gint64 number)
{
  *hash = quo_random_at (*hash + 1, (guint64) number);
}

/* Each run numbers its names itself, so their text counts. */
static void
hash_values (guint64 *hash,
             QuoTrace *trace,
             const QuoColumn *columns,
             const gint64 *values,
             guint n)
{
  const QuoNames *names = quo_trace_names (trace);

  for (guint i = 0; i < n; i++)
    {
      gboolean is_name
        = columns[i].type == QUO_TYPE_NAME && values[i] > 0 && values[i] < quo_names_get_n (names);

      hash_number (hash, is_name ? G_MININT64 : values[i]);
      if (is_name)
        for (const char *c = quo_names_get (names, (guint32) values[i]); *c != '\0'; c++)
          hash_number (hash, *c);
    }
}

static void
hash_event (guint64 *hash, QuoTrace *trace, guint32 index)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  hash_number (hash, event.time);
  hash_number (hash, event.node);
  hash_number (hash, event.what);
  if (event.kind == QUO_EVENT_NOTE)
    hash_values (hash, trace, declaration->notes[event.what].fields, event.values, event.n_values);
  if (event.kind != QUO_EVENT_SEND && event.kind != QUO_EVENT_DELIVER)
    return;

  const QuoMessageSpec *message = quo_declaration_message (declaration, event.what);
  g_autofree gint64 *rows = quo_event_rows (&event);

  hash_number (hash, event.to);
  hash_values (hash, trace, message->fields, event.values, event.n_values);
  for (gsize i = 0; i < event.n_rows; i++)
    hash_values (hash, trace, message->row, rows + i * event.row_width, event.row_width);
}

static void
hash_change (guint64 *hash, QuoTrace *trace, const QuoChange *change)
{
  const QuoFieldSpec *field = &quo_trace_declaration (trace)->fields[change->field];

  hash_number (hash, change->kind);
  if (change->kind == QUO_CHANGE_SET)
    hash_values (hash, trace, field->columns, &change->value, 1);
  else if (change->kind != QUO_CHANGE_CLEAR)
    hash_values (hash, trace, &field->key, &change->key, 1);
  if (change->kind == QUO_CHANGE_ROW)
    hash_values (hash, trace, field->columns, change->columns,
                 quo_columns_count (field->columns, QUO_MAX_COLUMNS));
}

static guint32
next_step (StepCursor cursor)
{
  return quo_sim_step_last (quo_run_sim (cursor.run), cursor.step) + 1;
}

static StepHashes
hash_step (StepCursor cursor)
{
  QuoTrace *trace = quo_run_trace (cursor.run);
  guint32 end = next_step (cursor);
  StepHashes hashes = { 0 };
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = cursor.step; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      gboolean is_instant_write = kind == QUO_EVENT_SYNC && i > cursor.step;

      if (!is_instant_write)
        hash_event (&hashes.events[kind], trace, i);
      for (quo_trace_changes (trace, i, &reader); quo_change_reader_next (&reader, &change);)
        hash_change (&hashes.fields[change.field], trace, &change);
    }
  return hashes;
}

/* Hashes a field's value after the step. Rows are added up, because their order may depend on the
 * numbers of names. */
static guint64
hash_field (StepCursor cursor, QuoReplay *replay, guint field)
{
  QuoTrace *trace = quo_run_trace (cursor.run);
  const QuoFieldSpec *spec = &quo_trace_declaration (trace)->fields[field];
  guint node = quo_trace_node (trace, cursor.step);
  guint64 sum = 0;

  quo_replay_seek (replay, next_step (cursor));
  if (spec->shape == QUO_SHAPE_SCALAR)
    {
      hash_values (&sum, trace, spec->columns, &(gint64){ quo_replay_scalar (replay, node, field) },
                   1);
      return sum;
    }

  const QuoTable *table = quo_replay_table (replay, node, field);

  for (guint i = 0; table != NULL && i < quo_table_n_rows (table); i++)
    {
      guint64 hash = 0;
      gint64 key = 0;
      const gint64 *row = quo_table_nth (table, i, &key);

      hash_values (&hash, trace, &spec->key, &key, 1);
      hash_values (&hash, trace, spec->columns, row,
                   quo_columns_count (spec->columns, QUO_MAX_COLUMNS));
      sum += hash;
    }
  return sum;
}

/* Different changes can leave the same value, as when an empty table is cleared. */
static gboolean
steps_differ (StepCursor one, QuoReplay *replay, StepCursor other, QuoReplay *other_replay)
{
  const StepHashes hashes[] = { hash_step (one), hash_step (other) };

  if (memcmp (hashes[0].events, hashes[1].events, sizeof hashes[0].events) != 0)
    return TRUE;
  for (guint i = 0; i < QUO_MAX_FIELDS; i++)
    if (hashes[0].fields[i] != hashes[1].fields[i]
        && hash_field (one, replay, i) != hash_field (other, other_replay, i))
      return TRUE;
  return FALSE;
}

static gboolean
is_at_end (StepCursor cursor)
{
  return cursor.step == quo_run_n_events (cursor.run);
}

static QuoTime
time_of (StepCursor cursor)
{
  return is_at_end (cursor) ? QUO_TIME_NEVER
                            : quo_trace_time (quo_run_trace (cursor.run), cursor.step);
}

static guint
node_of (StepCursor cursor)
{
  return quo_trace_node (quo_run_trace (cursor.run), cursor.step);
}

/* Returns whether the same kind of event starts both steps, at one participant and time. */
static gboolean
start_alike (StepCursor one, StepCursor other)
{
  if (is_at_end (one) || time_of (one) != time_of (other))
    return FALSE;
  return node_of (one) == node_of (other)
         && quo_trace_kind (quo_run_trace (one.run), one.step)
              == quo_trace_kind (quo_run_trace (other.run), other.step);
}

/* Returns whether @run, which has no more events, went far enough to have the step at @extra. */
static gboolean
lacks_step (QuoRun *run, StepCursor extra)
{
  gboolean is_interrupted = quo_run_is_cut_short (run) || quo_run_status (run) == QUO_SIM_MORE;

  return !is_at_end (extra) && (!is_interrupted || time_of (extra) < quo_run_end (run));
}

/* Moves both cursors to the first steps that differ. Returns FALSE if there are none. */
static gboolean
find_difference (StepCursor *one, StepCursor *other, const volatile gint *is_cancelled)
{
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (one->run));
  g_autoptr (QuoReplay) other_replay = quo_replay_new (quo_run_trace (other->run));

  while (!is_at_end (*one) && !is_at_end (*other))
    {
      if (is_cancelled != NULL && g_atomic_int_get (is_cancelled))
        return FALSE;
      if (steps_differ (*one, replay, *other, other_replay))
        return TRUE;
      one->step = next_step (*one);
      other->step = next_step (*other);
    }

  return is_at_end (*one) ? lacks_step (one->run, *other) : lacks_step (other->run, *one);
}

/* Returns the first rule that @fault overrides in a step, or 0. */
static guint
find_overridden (GPtrArray *executions, guint fault)
{
  quo_each_pointer (const QuoExecution, execution, executions)
    for (guint i = execution->n_earlier; i < execution->decisions->len; i++)
      {
        const QuoBugSpec *bug = quo_execution_decision (execution, i)->bug;

        if (bug != NULL && bug->fault == fault)
          return bug->rule;
      }
  return 0;
}

/* Returns the last step of @node before the event @end in which @fault overrides a rule. */
static QuoFirstChange
find_report (QuoRun *buggy,
             QuoRun *restored,
             guint fault,
             guint node,
             guint32 end,
             const volatile gint *is_cancelled)
{
  g_autoptr (QuoStepper) stepper = quo_stepper_new (buggy);
  QuoFirstChange report = { QUO_NO_EVENT, QUO_NO_EVENT, 0 };

  for (StepCursor one = { buggy, 0 }, other = { restored, 0 }; one.step < end;
       one.step = next_step (one), other.step = next_step (other))
    {
      if (node_of (one) != node)
        continue;

      g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, one.step, is_cancelled);

      if (executions == NULL)
        break;

      guint rule = find_overridden (executions, fault);

      if (rule != 0)
        report = (QuoFirstChange){ one.step, other.step, rule };
    }
  return report;
}

/**
 * quo_run_first_change:
 * @buggy: a simulation with @fault injected
 * @restored: the same without @fault
 * @is_cancelled: (nullable): stops the work, whose result is then meaningless
 *
 * A decision may become visible only later, as an unsaved vote does at a crash. The result is
 * therefore the node's last overridden decision up to the first step that differs. If the bug
 * reports none, it is that step.
 */
QuoFirstChange
quo_run_first_change (QuoRun *buggy,
                      QuoRun *restored,
                      guint fault,
                      const volatile gint *is_cancelled)
{
  StepCursor one = { buggy, 0 }, other = { restored, 0 };

  if (!find_difference (&one, &other, is_cancelled))
    return (QuoFirstChange){ QUO_NO_EVENT, QUO_NO_EVENT, 0 };

  gboolean has_twin = start_alike (one, other);
  QuoFirstChange change = { QUO_NO_EVENT, QUO_NO_EVENT, 0 };

  /* Without a twin, the earlier step is the one that the other run lacks. */
  if (time_of (one) <= time_of (other))
    change = find_report (buggy, restored, fault, node_of (one), one.step + 1, is_cancelled);
  if (change.rule == 0 && !has_twin && time_of (other) <= time_of (one))
    change = find_report (buggy, restored, fault, node_of (other), one.step, is_cancelled);
  if (change.step == one.step && !has_twin)
    change.twin = QUO_NO_EVENT;
  if (change.rule != 0)
    return change;

  /* If the bug omits a step, the last common one is the nearest that this run has. */
  gboolean is_omitted = time_of (other) < time_of (one) && one.step > 0;

  change.step = is_omitted ? quo_sim_step_first (quo_run_sim (buggy), one.step - 1) : one.step;
  change.twin = has_twin ? other.step : QUO_NO_EVENT;
  return change;
}
