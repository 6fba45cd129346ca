/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Judges the expectations of a run. */

#include "scenario/reader/reader-private.h"
#include "run/first-failure.h"
#include "run/run-private.h"
#include "run/workload-coverage.h"

#include "base/gettext.h"
#include "contract/conditions.h"
#include "sim/node/caps.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

#include <math.h>
#include <string.h>

static char *
format_number (double number)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (text, sizeof text, "%.6g", number);

  return g_strdup (text);
}

static char *
format_figure (double      number,
               const char *unit)
{
  g_autofree char *text = NULL;

  if (g_strcmp0 (unit, "ns") == 0 && fabs (number) < (double) QUO_TIME_MAX)
    return quo_time_format_short ((QuoTime) llround (number), 4);

  text = format_number (number);
  if (unit == NULL || unit[0] == 0 || strcmp (unit, "1") == 0)
    return g_steal_pointer (&text);

  return g_strdup_printf ("%s %s", text, unit);
}

/* What was not measured is within no bound. */
static gboolean
is_within (const QuoBound *bound,
           double          number)
{
  if (isnan (number))
    return FALSE;
  if (!isnan (bound->is) && number != bound->is)
    return FALSE;
  if (!isnan (bound->at_least) && number < bound->at_least)
    return FALSE;

  return isnan (bound->at_most) || number <= bound->at_most;
}

static void
judge_invariant (QuoRun               *self,
                 const QuoExpectation *expectation,
                 QuoOutcome           *outcome)
{
  guint n = 0;

  for (guint i = 0; i < quo_sim_n_violations (self->sim); i++)
    {
      const QuoViolation *violation = quo_sim_violation (self->sim, i);

      if ((int) violation->invariant != expectation->what)
        continue;
      if (n++ == 0)
        {
          g_autofree char *at = quo_time_format_short (
            quo_trace_time (quo_run_trace (self), violation->event), 4);

          outcome->event = violation->event;
          /* Translators: a time, then what happened. */
          outcome->finding = g_strdup_printf (_("at %s: %s"), at, violation->text);
        }
    }
  if (n == 0)
    outcome->finding = quo_invariant_unmet_condition (quo_sim_get_config (self->sim),
                                                      (guint) expectation->what);
  if (outcome->finding == NULL)
    outcome->finding = quo_sim_explain_undecided (self->sim, (guint) expectation->what);
  if (outcome->finding == NULL)
    outcome->finding = quo_run_explain_untested (self, expectation->id);
  outcome->is_undecided = n == 0 && outcome->finding != NULL;
  if (outcome->is_undecided)
    return;
  outcome->verdict = n > 0 ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS;
  outcome->is_met = expectation->is_held == (n == 0);
}

/* An expectation has its own bound, unless that is overridden. */
static QuoVerdict *
check_model (QuoRun               *self,
             const QuoExpectation *expectation)
{
  QuoModel model = (QuoModel) expectation->what;
  QuoCheckOptions options;

  quo_run_check_options (self, &options);
  options.shared = self->judge_limits.steps;
  options.is_cancelled = self->judge_limits.is_cancelled;
  if (model == QUO_MODEL_BOUNDED_TIME && !self->overrides.has_within)
    options.staleness = expectation->check.staleness;
  if (model == QUO_MODEL_EVENTUAL && !self->overrides.has_within)
    quo_run_convergence_bounds (self, quo_run_history (self),
                              expectation, &options.quiet, &options.final_reads);
  if (model == QUO_MODEL_BOUNDED_VERSIONS && !self->overrides.has_versions)
    options.n_versions = expectation->check.n_versions;

  return quo_run_check (self, model, quo_reader_text (expectation->json, "key", NULL),
                        expectation->node, &options);
}

static void
judge_model (QuoRun               *self,
             const QuoExpectation *expectation,
             QuoOutcome           *outcome)
{
  const QuoVerdict *verdict = outcome->check = check_model (self, expectation);

  outcome->verdict = verdict->kind;
  outcome->is_undecided = verdict->kind == QUO_VERDICT_UNDECIDED;
  outcome->finding = g_strdup (verdict->sentence);
  if (verdict->kind == QUO_VERDICT_VIOLATED
      && self->scenario->protocol->declaration.has_programs)
    {
      g_autoptr (QuoBlame) blame = quo_run_blame (self, verdict);

      outcome->blame = blame != NULL ? g_steal_pointer (&blame->sentence) : NULL;
    }
  if (verdict->culprit != QUO_NO_OPERATION)
    {
      const QuoOperations *o = quo_history_operations (quo_run_history (self));

      outcome->event = o->return_event[verdict->culprit];
      if (outcome->event == QUO_NO_EVENT)
        outcome->event = o->call_event[verdict->culprit];
    }
  outcome->is_met = outcome->verdict == (expectation->is_held
                                           ? QUO_VERDICT_HOLDS
                                           : QUO_VERDICT_VIOLATED);
}

/* A field as an expectation sees it. */
typedef struct
{
  QuoRun             *run;
  const QuoFieldSpec *spec;
  QuoColumn           column; /* what is compared */
  guint               nth;    /* which of a row's it is */
  const char        **roles;
} Field;

static void
field_init (Field                *field,
            QuoRun               *run,
            const QuoExpectation *expectation)
{
  const QuoDeclaration *declaration = &run->scenario->protocol->declaration;
  const QuoRoleSpec *roles = declaration->roles;
  guint n = quo_declaration_n_roles (declaration);

  field->run = run;
  field->spec = &declaration->fields[expectation->what];
  field->column = field->spec->shape == QUO_SHAPE_SET
                    ? field->spec->key
                    : field->spec->columns[expectation->column];
  field->nth = expectation->column;
  field->roles = NULL;
  if (field->spec->use != QUO_USE_ROLE || field->column.values != NULL)
    return;

  field->roles = g_new0 (const char *, n + 1);
  for (guint i = 0; i < n; i++)
    field->roles[i] = roles[i].id;
  field->column = (QuoColumn) { "role", QUO_TYPE_ENUM, field->roles };
}

static gboolean
value_of (QuoRun          *run,
          const QuoColumn *column,
          const QuoJson   *json,
          gint64          *ret_value)
{
  QuoReader reader = {
    .scenario = run->scenario,
    .protocol = run->scenario->protocol,
    .names = quo_trace_names (quo_run_trace (run)),
    .is_closed = TRUE,
  };

  return quo_reader_column (&reader, column, json, ret_value);
}

/* A table that was never written to is not there. */
static guint
n_rows_of (const QuoTable *table)
{
  return table != NULL ? quo_table_n_rows (table) : 0;
}

static gboolean
rows_match (const Field    *field,
            const QuoTable *table,
            const QuoJson  *list)
{
  guint n = quo_json_length (list);
  gboolean is_set = field->spec->shape == QUO_SHAPE_SET;

  if (n_rows_of (table) != n)
    return FALSE;

  for (guint i = 0; i < n; i++)
    {
      gint64 key;
      const gint64 *columns = quo_table_nth (table, i, &key);
      gint64 wanted;

      if (!value_of (field->run, &field->column, quo_json_nth (list, i), &wanted))
        return FALSE;
      /* A set has no order: its keys are looked up. */
      if (is_set ? quo_table_get (table, wanted) == NULL
                 : columns[field->nth] != wanted)
        return FALSE;
    }

  return TRUE;
}

static char *
describe_row (const Field  *field,
              gint64        key,
              const gint64 *columns)
{
  GString *text = g_string_new (NULL);

  quo_describe_value (quo_run_trace (field->run), &field->column,
                      field->spec->shape == QUO_SHAPE_SET ? key
                                                          : columns[field->nth],
                      text);

  return g_string_free (text, FALSE);
}

static char *
describe_rows (const Field    *field,
               const QuoTable *table)
{
  GString *text = g_string_new ("[");
  guint n = n_rows_of (table);

  for (guint i = 0; i < n && i < 20; i++)
    {
      gint64 key;
      const gint64 *columns = quo_table_nth (table, i, &key);
      g_autofree char *row = describe_row (field, key, columns);

      if (i > 0)
        g_string_append (text, ", ");
      g_string_append (text, row);
    }
  g_string_append (text, n > 20 ? ", …]" : "]");

  return g_string_free (text, FALSE);
}

static gboolean
table_matches (const Field           *field,
               const QuoExpectation  *expectation,
               const QuoTable        *table,
               char                 **ret_found)
{
  guint n_rows = n_rows_of (table);
  gboolean is_right = is_within (&expectation->bound, n_rows);

  if (expectation->value != NULL)
    {
      g_autofree char *rows = describe_rows (field, table);

      is_right = is_right && rows_match (field, table, expectation->value);
      *ret_found = g_strdup_printf (_("%s is %s"), quo_declared_name (expectation->id),
                                    rows);
    }
  else
    *ret_found = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s has %u row",
                                               "%s has %u rows", n_rows),
                                  quo_declared_name (expectation->id), n_rows);

  return is_right;
}

static gboolean
scalar_matches (const Field           *field,
                const QuoExpectation  *expectation,
                gint64                 value,
                char                 **ret_found)
{
  g_autoptr (GString) found = g_string_new (NULL);
  gint64 wanted = value;

  quo_describe_value (quo_run_trace (field->run), &field->column, value, found);
  if (expectation->key != NULL)
    {
      g_autofree char *key = quo_reader_scalar_text (expectation->key);

      *ret_found = g_strdup_printf (_("%s[%s] is %s"), quo_declared_name (expectation->id), key,
                                    found->len > 0 ? found->str : _("nothing"));
    }
  else
    *ret_found = g_strdup_printf (_("%s is %s"), quo_declared_name (expectation->id),
                                  found->len > 0 ? found->str : _("nothing"));
  if (expectation->value != NULL
      && !value_of (field->run, &field->column, expectation->value, &wanted))
    return FALSE;

  return value == wanted && is_within (&expectation->bound, (double) value);
}

/* "store has no x", or "x in store is 1" where nothing should be. */
static char *
describe_presence (const Field          *field,
                   const QuoExpectation *expectation,
                   gint64                key,
                   const gint64         *row)
{
  g_autofree char *name = quo_reader_scalar_text (expectation->key);
  g_autofree char *value = NULL;

  if (row == NULL)
    return g_strdup_printf (_("%s has no %s"), quo_declared_name (expectation->id), name);
  value = describe_row (field, key, row);

  return g_strdup_printf (_("%s[%s] is %s"), quo_declared_name (expectation->id), name, value);
}

static gboolean
node_matches (const Field           *field,
              const QuoExpectation  *expectation,
              guint                  node,
              char                 **ret_found)
{
  QuoReplay *replay = field->run->replay;
  guint index = (guint) expectation->what;
  g_autoptr (QuoTable) none = NULL;
  const QuoTable *table;
  const gint64 *row;
  gint64 key = 0;

  if (field->spec->shape == QUO_SHAPE_SCALAR)
    return scalar_matches (field, expectation,
                           quo_replay_scalar (replay, node, index), ret_found);

  table = quo_replay_table (replay, node, index);
  if (table == NULL)
    table = none = quo_table_new (quo_columns_count (field->spec->columns,
                                                     QUO_MAX_COLUMNS));
  if (expectation->key == NULL)
    return table_matches (field, expectation, table, ret_found);

  value_of (field->run, &field->spec->key, expectation->key, &key);
  row = quo_table_get (table, key);
  if (row != NULL && expectation->absent == NULL)
    return scalar_matches (field, expectation, row[field->nth], ret_found);
  *ret_found = describe_presence (field, expectation, key, row);

  return expectation->absent != NULL
         && quo_json_truth (expectation->absent) == (row == NULL);
}

/* Picks the node as the engine does: if two have the role, the later epoch wins. */
static int
find_role (QuoRun *self,
           guint   role)
{
  const QuoDeclaration *declaration = &self->scenario->protocol->declaration;
  int role_field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  int epoch_field = quo_declaration_find_use (declaration, QUO_USE_EPOCH);
  gint64 best_epoch = G_MININT64;
  int best = -1;

  for (guint i = 0; role_field >= 0 && i < self->scenario->n_nodes; i++)
    {
      gint64 epoch = epoch_field >= 0
                       ? quo_replay_scalar (self->replay, i,
                                            (guint) epoch_field)
                       : 0;

      if (quo_replay_life (self->replay, i) == QUO_LIFE_DOWN
          || quo_replay_scalar (self->replay, i, (guint) role_field) != role
          || (best >= 0 && epoch <= best_epoch))
        continue;
      best = (int) i;
      best_epoch = epoch;
    }

  return best;
}

static gboolean
judge_node (const Field          *field,
            const QuoExpectation *expectation,
            guint                 node,
            QuoOutcome           *outcome)
{
  g_autofree char *found = NULL;
  g_autofree char *name = NULL;
  g_autofree char *at = NULL;

  if (node_matches (field, expectation, node, &found))
    return TRUE;

  name = quo_scenario_participant (field->run->scenario, node);
  at = quo_time_format_short (MIN (expectation->at, quo_run_end (field->run)),
                              4);
  /* Translators: as in “S1 at 1.2 s: store has no x”. */
  outcome->finding = g_strdup_printf (_("%s at %s: %s"), name, at, found);
  outcome->event = quo_replay_last_event (field->run->replay, node);

  return FALSE;
}

static gboolean
judge_selector (const Field          *field,
                const QuoExpectation *expectation,
                const QuoSelector    *selector,
                QuoOutcome           *outcome)
{
  QuoRun *run = field->run;

  if (selector->kind == QUO_SELECT_NODE)
    return judge_node (field, expectation, selector->index, outcome);
  if (selector->kind == QUO_SELECT_ROLE)
    {
      const QuoRoleSpec *roles = run->scenario->protocol->declaration.roles;
      int node = find_role (run, selector->index);

      if (node >= 0)
        return judge_node (field, expectation, (guint) node, outcome);
      outcome->finding = g_strdup_printf (_("there is no %s at that time"),
                                          quo_declared_name (roles[selector->index].id));
      return FALSE;
    }

  for (guint i = 0; i < run->scenario->n_nodes; i++)
    if (!judge_node (field, expectation, i, outcome))
      return FALSE;

  return TRUE;
}

static void
judge_field (QuoRun               *self,
             const QuoExpectation *expectation,
             QuoOutcome           *outcome)
{
  Field field;

  field_init (&field, self, expectation);
  if (self->replay == NULL)
    self->replay = quo_run_new_replay (self);
  quo_replay_seek_time (self->replay,
                        MIN (expectation->at, quo_run_end (self)));
  outcome->is_met = TRUE;
  for (guint i = 0; i < expectation->nodes->len && outcome->is_met; i++)
    outcome->is_met =
      judge_selector (&field, expectation,
                      &g_array_index (expectation->nodes, QuoSelector, i),
                      outcome);
  g_free (field.roles);
}

static double
statistic (QuoSamples *s,
           const char *which)
{
  if (strcmp (which, "count") == 0)
    return quo_samples_get_n (s);
  if (strcmp (which, "sum") == 0)
    return quo_samples_get_sum (s);
  if (quo_samples_get_n (s) == 0)
    return NAN;
  if (strcmp (which, "deviation") == 0)
    return quo_samples_get_deviation (s);
  if (strcmp (which, "min") == 0)
    return quo_samples_get_min (s);
  if (strcmp (which, "max") == 0)
    return quo_samples_get_max (s);
  if (strcmp (which, "median") == 0)
    return quo_samples_get_median (s);
  if (which[0] == 'p')
    return quo_samples_get_quantile (s, g_ascii_strtod (which + 1, NULL) / 100);

  return quo_samples_get_mean (s);
}

static void
judge_measure (QuoRun               *self,
               const QuoExpectation *expectation,
               QuoOutcome           *outcome)
{
  QuoSamples *samples = NULL;
  const char *unit = NULL;
  double number;

  quo_run_measure (self, expectation->id, &samples, &unit);
  if (strcmp (expectation->statistic, "count") == 0)
    unit = NULL;
  number = outcome->amount = statistic (samples, expectation->statistic);
  outcome->is_met = is_within (&expectation->bound, number);
  outcome->is_undecided = isnan (number) && self->scenario->protocol->declaration.has_programs;
  if (isnan (number))
    outcome->finding = g_strdup (_("the metric has no samples"));
  else
    {
      gboolean is_word = unit != NULL && unit[0] != 0 && strcmp (unit, "1") != 0
                         && strcmp (unit, "ns") != 0;
      g_autofree char *text = format_figure (number, is_word ? NULL : unit);

      /* “1 pairs” is no English, and other languages have more than two numbers. */
      outcome->finding = is_word ? g_strdup_printf ("%s: %s", unit, text)
                                 : g_strdup_printf (_("measured %s"), text);
      if (!outcome->is_met && strcmp (expectation->id, "availability") == 0
          && quo_run_trace (self) != NULL
          && quo_trace_declaration (quo_run_trace (self))->has_programs)
        outcome->finding = quo_with_first_failure (quo_run_trace (self), outcome->finding);
    }
}

static gboolean
fits_end (int   wanted,
          guint participant)
{
  return wanted < 0 || (guint) wanted == participant;
}

/* The values that the fields of a counted event must have. */
typedef struct
{
  guint  n;
  guint  fields[QUO_MAX_MESSAGE_FIELDS];
  gint64 values[QUO_MAX_MESSAGE_FIELDS];
} Where;

static void
where_init (Where                *where,
            QuoRun               *run,
            const QuoExpectation *expectation)
{
  guint n;
  const QuoColumn *columns = quo_expectation_columns (
    &run->scenario->protocol->declaration, expectation, &n);

  where->n = quo_json_length (expectation->where);
  for (guint i = 0; i < where->n; i++)
    {
      int field = quo_column_find (columns, n,
                                   quo_json_key (expectation->where, i));

      where->fields[i] = (guint) field;
      if (!value_of (run, &columns[field], quo_json_nth (expectation->where, i),
                     &where->values[i]))
        where->fields[i] = QUO_MAX_MESSAGE_FIELDS;
    }
}

/* A name that does not occur in the run matches no event. */
static gboolean
fits_where (const Where    *where,
            const QuoEvent *event)
{
  for (guint i = 0; i < where->n; i++)
    if (where->fields[i] == QUO_MAX_MESSAGE_FIELDS
        || event->values[where->fields[i]] != where->values[i])
      return FALSE;

  return TRUE;
}

/* A loss or a delivery is matched by the message that was sent. */
static gboolean
is_counted (QuoTrace             *trace,
            const QuoExpectation *expectation,
            const Where          *where,
            guint32               index)
{
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  if (!fits_end (expectation->node, event.node))
    return FALSE;

  switch (event.kind)
    {
    case QUO_EVENT_DELIVER:
    case QUO_EVENT_LOSE:
      quo_trace_read (trace, event.cause, &event);
      G_GNUC_FALLTHROUGH;
    case QUO_EVENT_SEND:
      return fits_end (expectation->from, event.node)
             && fits_end (expectation->to, event.to)
             && fits_end (expectation->detail, event.what)
             && fits_where (where, &event);
    case QUO_EVENT_NOTE:
      return fits_end (expectation->detail, event.what)
             && fits_where (where, &event);
    case QUO_EVENT_TIMEOUT:
      return fits_end (expectation->detail, event.what);
    default:
      return TRUE;
    }
}

/* Whether @expectation counts @event. */
gboolean
quo_run_counts (QuoRun               *self,
                const QuoExpectation *expectation,
                guint32               event)
{
  QuoTrace *trace = quo_run_trace (self);
  Where where;

  if ((int) quo_trace_kind (trace, event) != expectation->event
      || quo_trace_time (trace, event) < expectation->after
      || quo_trace_time (trace, event) > expectation->before)
    return FALSE;

  where_init (&where, self, expectation);

  return is_counted (trace, expectation, &where, event);
}

static void
judge_count (QuoRun               *self,
             const QuoExpectation *expectation,
             QuoOutcome           *outcome)
{
  QuoTrace *trace = quo_run_trace (self);
  guint n = 0;
  Where where;

  where_init (&where, self, expectation);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoTime time;

      if ((int) quo_trace_kind (trace, i) != expectation->event)
        continue;
      time = quo_trace_time (trace, i);
      if (time < expectation->after || time > expectation->before
          || !is_counted (trace, expectation, &where, i))
        continue;
      n++;
      outcome->event = i;
    }
  outcome->amount = n;
  outcome->is_met = is_within (&expectation->bound, outcome->amount);
  outcome->finding = g_strdup_printf (_("counted %u"), n);
}

static guint32
find_invocation (QuoTrace *trace,
                 guint     client,
                 guint     nth)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE
        && quo_trace_node (trace, i) == client && --nth == 0)
      return i;

  return QUO_NO_EVENT;
}

/* Whether the answer has the expected fallback and age. */
static gboolean
is_from (QuoTrace             *trace,
         const QuoExpectation *expectation,
         const QuoEvent       *back)
{
  QuoEvent fallback = { .what = QUO_FALLBACK_NONE, .values = { 0, 0, 0, -1 } };

  if (back->cause != QUO_NO_EVENT
      && quo_trace_kind (trace, back->cause) == QUO_EVENT_FALLBACK)
    quo_trace_read (trace, back->cause, &fallback);

  return (expectation->fallback < 0
          || (guint) expectation->fallback == fallback.what)
         && (!expectation->has_age || expectation->age == fallback.values[3]);
}

static void
judge_result (QuoRun               *self,
              const QuoExpectation *expectation,
              QuoOutcome           *outcome)
{
  QuoTrace *trace = quo_run_trace (self);
  guint32 invoke = find_invocation (trace, expectation->client,
                                    expectation->nth);
  guint32 back = invoke != QUO_NO_EVENT ? quo_trace_peer (trace, invoke)
                                        : QUO_NO_EVENT;
  g_autofree char *wanted = NULL;
  const char *status, *value;
  QuoEvent request, event;

  outcome->event = invoke;
  if (invoke == QUO_NO_EVENT)
    {
      outcome->finding = g_strdup (_("there was no such operation"));
      return;
    }
  if (back == QUO_NO_EVENT)
    {
      outcome->is_met = expectation->status == QUO_RESULT_PENDING;
      outcome->finding = g_strdup (_("the operation has not returned"));
      return;
    }

  outcome->event = back;
  quo_trace_read (trace, invoke, &request);
  quo_trace_read (trace, back, &event);
  status = quo_declared_name (quo_status_names[event.what]);
  value = quo_names_get (quo_trace_names (trace), (guint32) event.values[1]);
  if (expectation->value != NULL)
    wanted = quo_reader_scalar_text (expectation->value);
  outcome->is_met = (int) event.what == expectation->status
                    && (wanted == NULL || quo_run_result_is (self, invoke, value, wanted))
                    && is_from (trace, expectation, &event);
  if (request.what != QUO_OP_READ || event.what != QUO_STATUS_OK)
    value = quo_result_words (trace, event.values[1]);
  if (event.cause != QUO_NO_EVENT
      && quo_trace_kind (trace, event.cause) == QUO_EVENT_FALLBACK)
    {
      g_autoptr (GString) source = g_string_new (NULL);
      QuoEvent fallback;

      quo_trace_read (trace, event.cause, &fallback);
      quo_describe_fallback (trace, &fallback, source);
      outcome->finding = g_strdup_printf (_("the operation returned %s, “%s” (%s)"),
                                          status, value, source->str);
      return;
    }
  if (request.what == QUO_OP_READ && event.what == QUO_STATUS_OK && event.values[1] == 0)
    {
      outcome->finding = g_strdup (_("the read returned an empty value"));
      return;
    }
  outcome->finding = value != NULL && value[0] != 0
                       ? g_strdup_printf (_("the operation returned %s, “%s”"), status, value)
                       : g_strdup_printf (_("the operation returned %s"), status);
}

/* Compares @expectation with the run. This may move the replay. */
void
quo_run_evaluate (QuoRun               *self,
                  const QuoExpectation *expectation,
                  QuoOutcome           *outcome)
{
  switch (expectation->kind)
    {
    case QUO_EXPECT_INVARIANT:
      judge_invariant (self, expectation, outcome);
      break;
    case QUO_EXPECT_MODEL:
      judge_model (self, expectation, outcome);
      break;
    case QUO_EXPECT_FIELD:
      judge_field (self, expectation, outcome);
      break;
    case QUO_EXPECT_MEASURE:
      judge_measure (self, expectation, outcome);
      break;
    case QUO_EXPECT_COUNT:
      judge_count (self, expectation, outcome);
      break;
    case QUO_EXPECT_RESULT:
    default:
      judge_result (self, expectation, outcome);
      break;
    }
}
