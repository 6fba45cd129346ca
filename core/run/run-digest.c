/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/run-digest.h"

#include "scenario/digest.h"
#include "scenario/scenario-private.h"
#include "trace/text/describe.h"
#include "json/members.h"

#include <string.h>

static const QuoColumn number = { .type = QUO_TYPE_INT };

/* The values of an invocation, of a result and of a fallback begin with a serial number. */
static const QuoColumn operation_columns[] = {
  { .type = QUO_TYPE_NONE },
  { .type = QUO_TYPE_NAME },
  { .type = QUO_TYPE_NAME },
  { .type = QUO_TYPE_NAME },
};

/* A new client moves the operator, who is the last participant. */
static void
add_participant (QuoDigest *digest, QuoTrace *trace, gint64 participant)
{
  guint n_nodes = quo_trace_n_nodes (trace);
  char buffer[32];
  gboolean is_operator
    = participant >= n_nodes && participant + 1 == n_nodes + quo_trace_n_clients (trace)
      && g_str_equal (quo_trace_label (trace, (guint) participant, buffer), QUO_OPERATOR_ID);

  quo_digest_add_u64 (digest, is_operator ? G_MAXINT64 : (guint64) participant);
}

static void
add_value (QuoDigest *digest, QuoTrace *trace, const QuoColumn *column, gint64 value)
{
  QuoNames *names = quo_trace_names (trace);

  if (column->type == QUO_TYPE_NAME && value >= 0 && value < quo_names_get_n (names))
    quo_digest_add_string (digest, quo_names_get (names, (guint32) value));
  else if (column->type == QUO_TYPE_NODE)
    add_participant (digest, trace, value);
  else if (column->type != QUO_TYPE_NONE)
    quo_digest_add_u64 (digest, (guint64) value);
}

static void
add_values (QuoDigest *digest,
            QuoTrace *trace,
            const QuoColumn *columns,
            const gint64 *values,
            guint n)
{
  for (guint i = 0; i < n; i++)
    add_value (digest, trace, columns != NULL ? &columns[i] : &number, values[i]);
}

static void
add_message (QuoDigest *digest, QuoTrace *trace, const QuoEvent *send)
{
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (trace), send->what);
  g_autofree gint64 *rows = send->n_rows > 0 ? quo_event_rows (send) : NULL;

  quo_digest_add_string (digest, spec->id);
  add_participant (digest, trace, send->to);
  add_values (digest, trace, spec->fields, send->values, send->n_values);
  for (gsize i = 0; i < send->n_rows; i++)
    add_values (digest, trace, spec->row, rows + i * send->row_width, send->row_width);
}

/* The groups of clients are left out, because a later action may add a client. */
static void
add_links (QuoDigest *digest, QuoTrace *trace, const QuoEvent *change)
{
  quo_digest_add_u64 (digest, change->what);
  add_values (digest, trace, NULL, change->values, change->n_values);
  if (change->n_rows == 0)
    return;

  g_autofree gint64 *groups = quo_event_rows (change);

  add_values (digest, trace, NULL, groups, MIN (change->n_rows, quo_trace_n_nodes (trace)));
}

static void
add_details (QuoDigest *digest, QuoTrace *trace, const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  if (event->kind == QUO_EVENT_SEND)
    add_message (digest, trace, event);
  else if (event->kind == QUO_EVENT_LINKS)
    add_links (digest, trace, event);
  else if (event->kind == QUO_EVENT_NOTE)
    {
      const QuoNoteSpec *spec = &declaration->notes[event->what];

      quo_digest_add_string (digest, spec->id);
      add_values (digest, trace, spec->fields, event->values, event->n_values);
    }
  else if (event->kind == QUO_EVENT_COMMAND)
    {
      const QuoCommandSpec *spec = &declaration->commands[event->what];

      quo_digest_add_string (digest, spec->id);
      add_values (digest, trace, spec->fields, event->values, event->n_values);
    }
  else if (event->kind == QUO_EVENT_INVOKE || event->kind == QUO_EVENT_RETURN
           || event->kind == QUO_EVENT_FALLBACK)
    {
      /* The last value of a fallback is its age. */
      guint n_max = G_N_ELEMENTS (operation_columns) - (event->kind == QUO_EVENT_FALLBACK ? 1 : 0);

      quo_digest_add_u64 (digest, event->what);
      add_values (digest, trace, operation_columns, event->values, MIN (event->n_values, n_max));
    }
  else if (event->kind == QUO_EVENT_SKEW)
    add_values (digest, trace, NULL, event->values, event->n_values);
  else if (event->kind == QUO_EVENT_DELIVER || event->kind == QUO_EVENT_LOSE)
    quo_digest_add_u64 (digest, (guint64) quo_trace_time (trace, event->cause));
  else
    quo_digest_add_u64 (digest, event->what);
}

/* Makes @self cover the events of @run up to @time. Going forward only reads the new ones. */
void
quo_run_digest_seek (QuoRunDigest *self, QuoRun *run, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 end = quo_trace_find (trace, time);
  QuoEvent event;

  self->time = time;
  if (self->n_events == 0 || self->n_events > end)
    {
      quo_digest_init (&self->digest);
      self->n_events = 0;
    }
  for (; self->n_events < end; self->n_events++)
    {
      if (quo_trace_kind (trace, self->n_events) == QUO_EVENT_ACTION)
        continue;
      quo_trace_read (trace, self->n_events, &event);
      quo_digest_add_u64 (&self->digest, (guint64) event.time);
      quo_digest_add_string (&self->digest, quo_event_kind_id (event.kind));
      add_participant (&self->digest, trace, event.node);
      add_details (&self->digest, trace, &event);
    }
}

static gboolean
has_word (const char *text, const char *word)
{
  gsize length = strlen (word);

  for (const char *found = strstr (text, word); found != NULL; found = strstr (found + 1, word))
    if ((found == text || !g_ascii_isalnum (found[-1])) && !g_ascii_isalnum (found[length]))
      return TRUE;
  return FALSE;
}

static void
add_settings (QuoDigest *digest, QuoScenario *scenario)
{
  static const char *const keys[] = { "protocol", "options", "fault", "network" };
  g_autoptr (QuoJson) settings = quo_json_new_object ();

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (quo_json_get (scenario->root, keys[i]) != NULL)
      quo_json_add (settings, keys[i], quo_json_ref (quo_json_get (scenario->root, keys[i])));

  g_autofree char *digits = quo_scenario_tree_digest (settings);

  quo_digest_add_string (digest, digits);
  quo_digest_add_u64 (digest, quo_scenario_seed (scenario));
}

/**
 * quo_run_digest_finish:
 * @scenario: has the text @id, and the participants of the run
 *
 * Adds the participants that the text names, so that renaming any other leaves it valid. At time 0
 * a text has only the settings to describe, so those are added too.
 *
 * Returns: (transfer full): %QUO_WRITTEN_FOR_DIGITS hexadecimal digits
 */
char *
quo_run_digest_finish (const QuoRunDigest *self, QuoScenario *scenario, QuoCaptionId id)
{
  g_autofree char *words = quo_scenario_caption_words (scenario, id);
  guint n = quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario);
  QuoDigest digest = self->digest;

  if (self->time == 0)
    add_settings (&digest, scenario);
  for (guint i = 0; *words != '\0' && i < n; i++)
    {
      g_autofree char *name = quo_scenario_participant (scenario, i);

      if (!has_word (words, name) || g_str_equal (name, QUO_OPERATOR_ID))
        continue;
      quo_digest_add_u64 (&digest, i);
      quo_digest_add_string (&digest, name);
    }

  char *digits = quo_digest_finish_hex (&digest);

  digits[QUO_WRITTEN_FOR_DIGITS] = '\0';
  return digits;
}
