/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/survey.h"

/* A wait this long is never routine, even with slow links or patient clients. */
#define LONG_WAIT (5 * QUO_SECOND)

/* A longer value, such as a large set, is cut in a sentence. */
#define LETTERS_MAX 60

const char *
quo_survey_keep (QuoSurvey *self, char *text)
{
  g_ptr_array_add (self->texts, text);
  return text;
}

const char *
quo_survey_text (QuoSurvey *self, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  char *text = g_strdup_vprintf (format, args);
  va_end (args);

  return quo_survey_keep (self, text);
}

const char *
quo_survey_time (QuoSurvey *self, QuoTime time)
{
  return quo_survey_keep (self, quo_time_format_short (time, 4));
}

const char *
quo_survey_node (QuoSurvey *self, guint node)
{
  return quo_survey_keep (self, g_strdup (quo_trace_label (self->trace, node, (char[32]){ 0 })));
}

const char *
quo_survey_nodes (QuoSurvey *self, GArray *nodes)
{
  return quo_survey_keep (self,
                          quo_finding_list_nodes (&(QuoFinding){ .nodes = nodes }, self->run));
}

const char *
quo_survey_value (QuoSurvey *self, gint64 value)
{
  const char *text = quo_trace_name (self->trace, value);
  glong length = g_utf8_strlen (text, -1);

  if (length > LETTERS_MAX)
    text = quo_survey_text (self, "%s…%s",
                            quo_survey_keep (self, g_utf8_substring (text, 0, LETTERS_MAX / 2)),
                            g_utf8_offset_to_pointer (text, length - LETTERS_MAX / 2 + 1));

  /* Translators: the object of a sentence, as in “Alice read no value”. */
  return value == 0 ? _ ("no value") : quo_survey_text (self, _ ("“%s”"), text);
}

QuoFinding *
quo_survey_add (QuoSurvey *self, const QuoFindingKind *kind, gboolean is_harm, guint32 event)
{
  return quo_findings_add (self->findings, self->run, kind,
                           is_harm ? QUO_STANDING_HARM : QUO_STANDING_OUTCOME, event);
}

/* @run: has a trace
 * @findings: (nullable): receives the findings */
void
quo_survey_init (QuoSurvey *self, QuoRun *run, GArray *findings)
{
  static const QuoDataSemantics none = { NULL };
  QuoTrace *trace = quo_run_trace (run);
  const QuoSemantics *semantics = quo_semantics_of (quo_trace_declaration (trace));

  *self = (QuoSurvey){
    .findings = findings != NULL ? g_array_ref (findings) : quo_findings_new (),
    .run = run,
    .sim = quo_run_sim (run),
    .trace = trace,
    .index = quo_run_index (run),
    .config = quo_run_scenario (run) != NULL ? quo_sim_get_config (quo_run_sim (run)) : NULL,
    .declaration = quo_trace_declaration (trace),
    .semantics = semantics,
    .data = semantics->data != NULL ? semantics->data : &none,
    .n_nodes = quo_trace_n_nodes (trace),
    .n_events = quo_trace_length (trace),
    .last = quo_trace_length (trace) - 1,
    .end = quo_trace_end (trace),
    .survived = g_ptr_array_new (),
    .requests = g_array_new (FALSE, FALSE, sizeof (QuoRequest)),
    .texts = g_ptr_array_new_with_free_func (g_free),
  };
  if (self->config != NULL)
    self->timeouts = quo_semantics_timeout (self->config) * MAX (semantics->n_timeouts, 1);
  self->bound = MAX (self->timeouts, LONG_WAIT);
}

void
quo_survey_clear (QuoSurvey *self)
{
  g_array_unref (self->findings);
  g_array_unref (self->requests);
  g_ptr_array_unref (self->survived);
  quo_map_clear_full (&self->later_work, (GDestroyNotify) g_ptr_array_unref);
  g_ptr_array_unref (self->texts);
}
