/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/timeline/time-marks.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/error.h"
#include "canvas/menus/thing-menu.h"
#include "check/explanation.h"
#include "contract/display-names.h"
#include "diagram/shared/style/writers.h"
#include "document/answer.h"
#include "document/language.h"
#include "document/preview.h"
#include "document/stepping.h"
#include "run/traits.h"
#include "sim/results/misses.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"
#include "widget/common/tone.h"

/* Only this many events are searched for marks. */
#define SCAN_EVENTS 300000
#define MARKS_MAX   400

typedef struct
{
  QuoDocument *document;
  GArray *marks; /* of QuoTimeMark */
} Marks;

static void
mark_clear (gpointer data)
{
  g_free (((QuoTimeMark *) data)->label);
}

static int
compare_marks (gconstpointer a, gconstpointer b)
{
  const QuoTimeMark *first = a;
  const QuoTimeMark *second = b;

  if (first->time != second->time)
    return first->time < second->time ? -1 : 1;
  return first->rank - second->rank;
}

static QuoTimeMark *
add_mark (Marks *self, QuoTime time, QuoTone tone, int rank, const char *label)
{
  QuoTimeMark mark = { time, tone, rank, g_strdup (label), .action = -1 };

  g_array_append_val (self->marks, mark);
  return &g_array_index (self->marks, QuoTimeMark, self->marks->len - 1);
}

static char *
member_text (JsonObject *action, const char *key)
{
  JsonNode *node = action != NULL ? json_object_get_member (action, key) : NULL;
  QuoTime time = 0;

  if (node == NULL || !JSON_NODE_HOLDS_VALUE (node))
    return NULL;
  if (json_node_get_value_type (node) != G_TYPE_STRING)
    return json_to_string (node, FALSE);
  if (g_str_equal (key, "by") && quo_time_parse (json_node_get_string (node), &time, NULL))
    return quo_time_format_short (time, 3);
  return *json_node_get_string (node) == '@' ? quo_words_of (json_node_get_string (node))
                                             : quo_shorten_text (json_node_get_string (node), 20);
}

/* An action in a word or two: “alice: write 10”, “crash B”. */
static char *
short_text (const char *what, JsonObject *action)
{
  g_autofree char *name = quo_words_of (what);
  g_autofree char *client = member_text (action, "client");
  gboolean is_operation = quo_tone_of_action (what) == QUO_TONE_INFO;
  g_autofree char *object = member_text (action, is_operation                     ? "value"
                                                 : g_str_equal (what, "delay")      ? "by"
                                                 : g_str_equal (what, "set-option") ? "option"
                                                                                    : "node");

  return g_strconcat (client != NULL ? client : "", client != NULL ? ": " : "", name,
                      object != NULL && !g_str_equal (what, "transaction") ? " " : NULL, object,
                      NULL);
}

/* Marks the actions whose message is not in @run. */
static void
mark_misses (Marks *self, QuoRun *run)
{
  g_autoptr (GArray) misses = quo_run_sim (run) != NULL ? quo_sim_misses (quo_run_sim (run)) : NULL;

  quo_each (const QuoMiss, miss, misses)
    quo_each (QuoTimeMark, mark, self->marks)
      if (miss->source == QUO_MISS_SCRIPT && miss->reason == QUO_MISS_NO_MESSAGE && mark->action == (int) miss->index)
        {
          g_free (mark->label);
          /* Translators: an action, such as “delay”, whose message is never sent. */
          mark->label = g_strdup_printf (_ ("%s: no message"), quo_scenario_action_id (quo_run_scenario (run), miss->index));
          mark->lacks_message = TRUE;
        }
}

static void
collect_actions (Marks *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoScenario *scenario = quo_document_is_previewing (self->document) ? quo_run_scenario (run) : quo_document_scenario (self->document);
  guint n_actions = MIN (quo_scenario_n_actions (scenario), MARKS_MAX);
  g_autoptr (QuoWriters) writers = n_actions > 0 && run != NULL ? quo_writers_new (run) : NULL;

  for (guint i = 0; i < n_actions; i++)
    {
      g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, i);
      g_autofree char *text = short_text (quo_scenario_action_id (scenario, i), action);
      int client = quo_scenario_find (
        scenario, json_object_get_string_member_with_default (action, "client", ""));
      QuoTone tone = quo_tone_of_action (quo_scenario_action_id (scenario, i));

      /* Durable fields before the start are no moment of the run. */
      if (g_strcmp0 (quo_scenario_action_id (scenario, i), "initial") == 0
          || quo_scenario_action_time (scenario, i) > quo_document_end (self->document))
        continue;

      gboolean is_off = quo_scenario_action_is_off (scenario, i);
      /* Translators: an action that is switched off. */
      g_autofree char *label = is_off ? g_strdup_printf (_ ("%s (disabled)"), text) : NULL;
      QuoTimeMark *mark = add_mark (self, quo_scenario_action_time (scenario, i), tone, 1,
                                    is_off ? label : text);

      mark->action = (int) i;
      mark->is_off = is_off;
      mark->has_message = json_object_has_member (action, "message");
      if (writers != NULL && client >= (int) quo_scenario_n_nodes (scenario))
        mark->tint = quo_writers_client_tint (writers, client - quo_scenario_n_nodes (scenario));
    }
  if (run != NULL && !quo_document_is_running (self->document))
    mark_misses (self, run);
  if (n_actions < quo_scenario_n_actions (scenario))
    add_mark (self, quo_scenario_action_time (scenario, n_actions), QUO_TONE_WARN, 0,
              _("later actions are not marked"));
}

static void
collect_violations (Marks *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  QuoSim *sim = quo_run_sim (run);
  guint n_violations
    = sim != NULL ? MIN (quo_sim_n_violations (sim), MARKS_MAX) : 0;

  for (guint i = 0; i < n_violations; i++)
    {
      const QuoViolation *violation = quo_sim_violation (sim, i);

      /* An invariant is named for what should hold, as in “no lost write”. */
      g_autofree char *label = g_strdup_printf (
        _("violates “%s”"), quo_invariant_name (declaration->invariants[violation->invariant].id));

      if (violation->event < quo_trace_length (trace))
        add_mark (self, quo_trace_time (trace, violation->event), QUO_TONE_BAD, 0, label);
    }
}

static void
collect_changes (Marks *self)
{
  GPtrArray *effects = quo_document_rule_effects (self->document);
  QuoTrace *trace = quo_run_trace (quo_document_run (self->document));

  for (guint i = 0; effects != NULL && i < effects->len; i++)
    {
      const QuoBugEffect *effect = effects->pdata[i];

      if (effect->change_event != QUO_NO_EVENT)
        add_mark (self, quo_trace_time (trace, effect->change_event), QUO_TONE_WARN, 1,
                  _("first change ◆"))->ends_at_time = TRUE;
    }
}

/* Says where the marks stop, if a scan of the trace has stopped before the event @next. */
static void
mark_end_of_scan (Marks *self, QuoTrace *trace, guint32 next)
{
  if (next < quo_trace_length (trace))
    add_mark (self, quo_trace_time (trace, next), QUO_TONE_WARN, 0,
              _("later events are not marked"));
}

/* A note, such as an abort, is a step of the protocol. Red is for wrong results and faults that
 * destroy something. */
static QuoTone
note_tone (const QuoDeclaration *declaration, const QuoEvent *note)
{
  QuoTone tone = declaration->notes[note->what].tone;

  return tone == QUO_TONE_BAD ? QUO_TONE_WARN : tone;
}

static void
collect_notes (Marks *self)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (self->document));
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 n_events = MIN (quo_trace_length (trace), SCAN_EVENTS);
  guint32 i;

  for (i = 0; i < n_events && self->marks->len < MARKS_MAX; i++)
    {
      QuoEvent event = { 0 };

      if (quo_trace_kind (trace, i) != QUO_EVENT_NOTE
          || !quo_trace_is_notable (trace, i))
        continue;
      quo_trace_read (trace, i, &event);
      g_autofree char *label
        = declaration->has_free_text
            ? quo_shorten_text (quo_imported_text (trace, &event), 18)
            : g_strdup (quo_display_name (declaration->notes[event.what].id));

      add_mark (self, event.time, note_tone (declaration, &event), 2, label);
    }
  mark_end_of_scan (self, trace, i);
}

/* A recording has no script, so its faults are marked from the trace. */
static void
collect_recorded (Marks *self)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (self->document));
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 n_events = MIN (quo_trace_length (trace), SCAN_EVENTS);
  guint32 i;

  for (i = 0; i < n_events && self->marks->len < MARKS_MAX; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);

      gboolean is_note = event.kind == QUO_EVENT_NOTE;
      gboolean is_fault = event.kind == QUO_EVENT_COMMAND
                          || (event.kind >= QUO_EVENT_CRASH && event.kind <= QUO_EVENT_LINKS);

      if (event.time == 0 || (is_note ? !declaration->notes[event.what].is_notable : !is_fault))
        continue;

      g_autoptr (GString) text = g_string_new (NULL);

      quo_describe_event (trace, &event, text);

      g_autofree char *label = quo_shorten_text (text->str, 18);

      add_mark (self, event.time, is_note ? note_tone (declaration, &event) : QUO_TONE_WARN,
                is_note ? 2 : 1, label);
    }
  mark_end_of_scan (self, trace, i);
}

/* Labels the violation that the verdict explains, and marks the others once they are known. */
static void
collect_verdict (Marks *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self->document);
  guint n_violations = quo_document_n_violations (self->document);
  g_autofree char *label = NULL;
  QuoTime time = 0;

  if (quo_document_has_passed (self->document)
      || !quo_document_violation (self->document, &time, NULL))
    return;
  label = quo_violation_title (verdict);
  if (n_violations == 0)
    add_mark (self, time, QUO_TONE_BAD, -1, label)->brief = quo_violation_name (verdict);
  for (guint i = 0; i < n_violations; i++)
    if (quo_document_nth_violation (self->document, i, &time, NULL))
      {
        QuoVerdicts *verdicts = quo_document_verdicts (self->document);
        const QuoVerdict *each = quo_verdicts_violation (verdicts, verdict->model, i);
        g_autofree char *own = quo_violation_title (each);
        QuoTimeMark *mark = add_mark (self, time, QUO_TONE_BAD, each == verdict ? -1 : 0, own);

        mark->brief = quo_violation_name (each);
        mark->is_repeat = each != verdict && g_str_equal (own, label);
      }
}

/* The answer leads with a lost write, so its mark ranks before the read that reveals the loss. */
static void
collect_lost_write (Marks *self)
{
  const QuoAnswer *answer = quo_document_answer (self->document);
  const QuoFinding *loss = answer != NULL ? answer->main : NULL;

  if (loss != NULL && loss->kind == &quo_kind_lost_write && loss->time != QUO_TIME_NEVER)
    add_mark (self, loss->time, QUO_TONE_BAD, -2, _("lost write"))->brief = _("lost write");
}

static gboolean
has_success_at (QuoTrace *trace,
                QuoTime   time)
{
  QuoEvent event;

  for (guint32 i = quo_trace_find (trace, time); i-- > 0 && quo_trace_time (trace, i) == time;)
    {
      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_RETURN && event.what == QUO_STATUS_OK)
        return TRUE;
    }
  return FALSE;
}

/* Where the cluster ceases to answer anybody, and where it answers again. */
static void
collect_progress (Marks *self)
{
  QuoSim *sim = quo_run_sim (quo_document_run (self->document));
  guint n_silences = sim != NULL ? quo_sim_n_silences (sim) : 0;

  for (guint i = 0; i < n_silences && self->marks->len < MARKS_MAX; i++)
    {
      QuoSilence silence = quo_sim_silence (sim, i);

      add_mark (self, silence.from, QUO_TONE_WARN, 1, _("no progress"));
      /* A refusal ends a silence too. */
      if (silence.to != QUO_TIME_NEVER && !silence.is_abandoned &&
          has_success_at (quo_run_trace (quo_document_run (self->document)), silence.to))
        add_mark (self, silence.to, QUO_TONE_GOOD, 1, _("progress resumes"));
    }
}

static void
collect_safety_alerts (Marks      *self,
                       QuoMonitor *monitor,
                       QuoTime     threshold)
{
  g_autoptr (GArray) alerts = quo_monitor_safety_alerts (monitor, threshold, NULL);

  for (guint i = 0; i < alerts->len && self->marks->len < MARKS_MAX; i++)
    {
      const QuoSafetyAlert *alert = &g_array_index (alerts, QuoSafetyAlert, i);

      if (i == 0 || alert[-1].kind != alert->kind || alert[-1].spell.from != alert->spell.from)
        add_mark (self, alert->spell.from, QUO_TONE_BAD, 0, quo_alert_kind_title (alert->kind));
    }
}

/* Where the first replica falls too far behind, and where none is any more. */
static void
collect_alerts (Marks *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoMonitor *monitor = quo_run_monitor (run);
  g_autoptr (GArray) alarms = NULL;
  char buffer[32];

  if (monitor == NULL)
    return;

  collect_safety_alerts (self, monitor, quo_run_lag_threshold (run));
  alarms = quo_monitor_alarms (
    monitor, quo_run_lag_threshold (run));
  for (guint i = 0; i < alarms->len && self->marks->len < MARKS_MAX; i++)
    {
      const QuoLagAlarm *alarm = &g_array_index (alarms, QuoLagAlarm, i);
      const char *name
        = quo_trace_label (quo_run_trace (run), alarm->node, buffer);
      g_autofree char *text
        = alarm->n_replicas == 1
            ? g_strdup_printf (_("%s lags"), name)
            : g_strdup_printf (_("%s and others lag"), name);

      add_mark (self, alarm->spell.from, QUO_TONE_WARN, 1, text);
      if (alarm->spell.to != QUO_TIME_NEVER)
        add_mark (self, alarm->spell.to, QUO_TONE_GOOD, 1, _("no lag"));
    }
}

/**
 * quo_time_marks_new:
 * @document: (nullable): whose run it is
 *
 * Returns: (transfer full) (element-type QuoTimeMark): what deserves a mark on the time
 *   line, by time
 */
GArray *
quo_time_marks_new (QuoDocument *document)
{
  Marks self = { document, g_array_new (FALSE, FALSE, sizeof (QuoTimeMark)) };

  g_array_set_clear_func (self.marks, mark_clear);
  if (document == NULL)
    return self.marks;

  QUO_IN_DOCUMENT_LANGUAGE (document);

  collect_actions (&self);
  if (quo_document_run (document) != NULL && quo_run_trace (quo_document_run (document)) != NULL)
    {
      collect_violations (&self);
      collect_verdict (&self);
      collect_lost_write (&self);
      collect_changes (&self);
      collect_progress (&self);
      collect_alerts (&self);
      if (quo_run_has_unscripted_faults (quo_document_run (document)))
        collect_recorded (&self);
      else
        collect_notes (&self);
    }
  g_array_sort (self.marks, compare_marks);
  return self.marks;
}
