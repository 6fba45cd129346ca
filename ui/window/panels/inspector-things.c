/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The inspector's rows for each kind of thing that can be selected. */

#include "window/panels/inspector-private.h"

#include "base/error.h"
#include "diagram/diagram.h"
#include "diagram/views/space-time/stamps.h"
#include "document/causality.h"
#include "document/language.h"
#include "document/selected-action.h"
#include "document/stepping.h"
#include "document/storyline.h"
#include "run/algorithm/bugs.h"
#include "trace/notes.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"
#include "trace/event-names.h"
#include "contract/meaning.h"
#include "contract/display-names.h"
#include "contract/label-list.h"
#include "trace/annotations.h"
#include "canvas/clock-text.h"
#include "widget/common/names.h"
#include "canvas/menus/thing-menu.h"

#include <string.h>

/* How many steps of a chain of causes are shown. */
#define WHY_MAX  4
/* A longer chain of reasons is cut short before its last one. */
#define REASONS_MAX 9
#define ROWS_MAX 16
#define FOREIGN_ROWS_MAX 200
/* Characters. */
#define NAME_CHARS_MAX    18
#define FOREIGN_LINE_MAX  28
#define FOREIGN_VALUE_MAX 4000

/* Whether @thing is an event that has not been played yet, and must not be revealed. */
gboolean
quo_inspector_hides_event (QuoInspector *self, guint64 thing)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (self->document));
  guint64 index = quo_thing_index (thing);

  return self->hides_future && quo_thing_kind (thing) == QUO_THING_EVENT
         && index < quo_trace_length (trace)
         && quo_trace_time (trace, (guint32) index) > quo_document_time (self->document);
}

/* Names and values of other tools are often too long to share a line. */
static void
add_foreign (QuoInspector *self, const char *name, const char *value)
{
  g_autofree char *key = quo_shorten_text (name, QUO_SHOWN_VALUE);
  g_autofree char *shown = quo_shorten_text (value, FOREIGN_VALUE_MAX);

  if (g_utf8_strlen (key, -1) + g_utf8_strlen (shown, -1) <= FOREIGN_LINE_MAX)
    {
      quo_inspector_field (self, key, shown, NULL, NULL);
      return;
    }
  quo_inspector_text (self, key, "muted");
  quo_inspector_text (self, shown, NULL);
}

static void
add_details (QuoInspector *self, QuoTrace *trace, const QuoEvent *event)
{
  const char *text = quo_imported_text (trace, event);
  g_auto (GStrv) lines = g_strsplit (quo_imported_details (trace, event), "\n", FOREIGN_ROWS_MAX);

  if (g_utf8_strlen (text, -1) > QUO_SHOWN_VALUE)
    add_foreign (self, _ ("text"), text);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) pair = g_strsplit (lines[i], "=", 2);

      if (g_strv_length (pair) == 2)
        add_foreign (self, pair[0], pair[1]);
    }
}

static void
add_variables (QuoInspector *self, QuoNames *names, const QuoTable *table)
{
  for (guint i = 0; i < MIN (quo_table_n_rows (table), FOREIGN_ROWS_MAX); i++)
    {
      gint64 key = 0;
      const gint64 *value = quo_table_nth (table, i, &key);

      add_foreign (self, quo_names_get (names, (guint32) key),
                   quo_names_get (names, (guint32) *value));
    }
}

static void
add_time (QuoInspector *self, const char *name, QuoTime time)
{
  g_autofree char *text
    = quo_clock_text_in (self->document, time);

  quo_inspector_field (self, name, text, NULL, NULL);
}

static void
add_participant (QuoInspector *self,
                 const char *name,
                 QuoTrace *trace,
                 guint participant)
{
  char buffer[32];

  if (participant < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace))
    quo_inspector_field (self, name,
                         quo_trace_label (trace, participant, buffer), NULL,
                         NULL);
}

/* Returns the name of an event that has one, unless its description is that name already. */
static char *
find_name (QuoTrace *trace, guint32 event)
{
  return quo_event_number (trace, event) > 0
             && quo_trace_note (trace, event, NULL) != QUO_MEANS_LOCAL_EVENT
           ? quo_event_name (trace, event)
           : NULL;
}

static char *
describe_at (QuoInspector *self, guint32 event)
{
  QuoRun *run = quo_document_run (self->document);
  GString *text = g_string_new (NULL);
  g_autofree char *time
    = quo_clock_text_in (self->document, quo_trace_time (quo_run_trace (run), event));
  g_autofree char *name = find_name (quo_run_trace (run), event);

  quo_describe_with_operation (run, event, text);
  if (name != NULL)
    g_string_append_printf (text, " (%s, %s)", name, time);
  else
    g_string_append_printf (text, " (%s)", time);
  return g_string_free (text, FALSE);
}

/* Each link selects the event that brought the one above it about. */
static void
add_causes (QuoInspector *self, QuoTrace *trace, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, event);

  for (guint i = 0; i < WHY_MAX && cause != QUO_NO_EVENT; i++)
    {
      g_autofree char *what = describe_at (self, cause);
      /* TRANSLATORS: a link to the event that caused the one above it */
      g_autofree char *text = g_strdup_printf (_ ("why? → %s"), what);

      quo_inspector_link (self, text, cause);
      /* The chain ends at a timer, whose cause is usually another timer. */
      if (quo_trace_kind (trace, cause) == QUO_EVENT_TIMEOUT)
        break;
      cause = quo_trace_cause (trace, cause);
    }
}

/* The chain of reasons for an event: the nearest ones, and where it all began. */
static void
add_reasons (QuoInspector *self, QuoRun *run, guint32 event)
{
  GPtrArray *reasons = quo_inspector_reasons (self, run, event);

  if (reasons->len > 0)
    quo_inspector_heading (self, _ ("Why?"));
  for (guint i = 0; i < reasons->len; i++)
    {
      const QuoWhy *why = reasons->pdata[i];

      if (reasons->len > REASONS_MAX && i == REASONS_MAX - 1)
        {
          quo_inspector_text (self, "⋮", "muted");
          i = reasons->len - 1;
          why = reasons->pdata[i];
        }
      if (why->event != QUO_NO_EVENT)
        quo_inspector_link (self, why->sentence, why->event);
      else
        quo_inspector_text (self, why->sentence, NULL);
    }
}

static void
add_deadline (QuoInspector *self,
              const QuoFieldSpec *spec,
              const char *name,
              QuoTime value,
              QuoTime now)
{
  g_autofree char *span = NULL;
  g_autofree char *text = NULL;

  if (value == QUO_TIME_NEVER)
    {
      quo_inspector_field (self, name, "—", spec->summary, NULL);
      return;
    }
  span = quo_time_format_short (ABS (value - now), 3);
  text = value >= now ? g_strdup_printf (_ ("in %s"), span)
                      : g_strdup_printf (_ ("expired %s ago"), span);
  quo_inspector_field (self, name, text, spec->summary,
                       value >= now ? NULL : "muted");
}

static void
add_scalar (QuoInspector *self,
            QuoReplay *replay,
            guint node,
            guint field,
            const QuoFieldSpec *spec)
{
  gint64 value = quo_replay_scalar (replay, node, field);
  g_autofree char *name = quo_words_of (spec->id);
  g_autoptr (GString) text = g_string_new (NULL);

  if (spec->use == QUO_USE_DEADLINE)
    {
      add_deadline (self, spec, name, value,
                    quo_document_time (self->document));
      return;
    }
  quo_describe_label (quo_replay_trace (replay), &spec->columns[0], value,
                      text);
  quo_inspector_field (self, name, text->len > 0 ? text->str : "—",
                       spec->summary, NULL);
}

/* A vector clock on one line: its entries in the participants' order. */
static void
add_vector (QuoInspector *self,
            QuoTrace *trace,
            const QuoFieldSpec *spec,
            const QuoTable *table)
{
  g_autoptr (GString) text = g_string_new ("⟨");
  g_autofree char *name = quo_words_of (spec->id);
  guint n_rows = quo_table_n_rows (table);

  for (guint i = 0; i < n_rows && i < ROWS_MAX; i++)
    {
      gint64 key = 0;
      const gint64 *columns = quo_table_nth (table, i, &key);
      char buffer[32];

      g_string_append_printf (text, "%s%s %" G_GINT64_FORMAT, i > 0 ? ", " : "",
                              quo_trace_label (trace, key, buffer), columns[0]);
    }
  g_string_append (text, n_rows > ROWS_MAX ? " …⟩" : "⟩");
  quo_inspector_field (self, name, text->str, spec->summary, NULL);
}

/* Counts the rows that were left out. */
static void
add_rest (QuoInspector *self, guint n_rows)
{
  if (n_rows > ROWS_MAX)
    {
      g_autofree char *more
        = g_strdup_printf (ngettext ("and %u more", "and %u more",
                                     n_rows - ROWS_MAX),
                           n_rows - ROWS_MAX);

      quo_inspector_text (self, more, "muted");
    }
}

static void
add_rows (QuoInspector *self,
          QuoTrace *trace,
          const QuoFieldSpec *spec,
          const QuoTable *table)
{
  guint n_rows = quo_table_n_rows (table);

  for (guint i = 0; i < n_rows && i < ROWS_MAX; i++)
    {
      gint64 key = 0;
      const gint64 *columns = quo_table_nth (table, i, &key);
      g_autoptr (GString) name = g_string_new (NULL);
      g_autoptr (GString) text = g_string_new (NULL);

      quo_describe_label (trace, &spec->key, key, name);
      for (guint j = 0; j < quo_columns_count (spec->columns, QUO_MAX_COLUMNS);
           j++)
        {
          if (j > 0)
            g_string_append_printf (text, ", %s ",
                                    quo_display_name (spec->columns[j].id));
          quo_describe_label (trace, &spec->columns[j], columns[j], text);
        }
      quo_inspector_field (self, name->str, text->str, NULL, NULL);
    }
  add_rest (self, n_rows);
}

static void
add_table (QuoInspector *self,
           QuoReplay *replay,
           guint node,
           guint field,
           const QuoFieldSpec *spec)
{
  const QuoTable *table = quo_replay_table (replay, node, field);
  g_autofree char *name = quo_words_of (spec->id);
  g_autofree char *heading = NULL;
  guint n_rows = table != NULL ? quo_table_n_rows (table) : 0;

  if (table == NULL)
    return;
  if (spec->shape == QUO_SHAPE_VECTOR)
    {
      add_vector (self, quo_replay_trace (replay), spec, table);
      return;
    }
  if (n_rows == 0)
    {
      quo_inspector_field (self, name, _ ("empty"), spec->summary, "muted");
      return;
    }
  heading = n_rows > ROWS_MAX ? g_strdup_printf ("%s (%u)", name, n_rows)
                              : g_strdup (name);
  quo_inspector_heading (self, heading);
  if (spec->shape == QUO_SHAPE_LOG)
    quo_inspector_log (self, replay, node, field);
  else if (quo_trace_declaration (quo_replay_trace (replay))->has_free_text)
    add_variables (self, quo_trace_names (quo_replay_trace (replay)), table);
  else
    add_rows (self, quo_replay_trace (replay), spec, table);
}

static void
fill_node (QuoInspector *self, QuoReplay *replay, guint node)
{
  const QuoDeclaration *declaration
    = quo_trace_declaration (quo_replay_trace (replay));
  QuoLife life = quo_replay_life (replay, node);

  if (life != QUO_LIFE_UP)
    quo_inspector_field (self, _ ("state"),
                         life == QUO_LIFE_DOWN ? _ ("crashed") : _ ("paused"),
                         NULL, "tone-bad");
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < quo_declaration_n_fields (declaration); i++)
      {
        const QuoFieldSpec *spec = &declaration->fields[i];
        gboolean is_scalar = spec->shape == QUO_SHAPE_SCALAR;

        /* What fits on a line first, the tables under it. */
        if (pass == 0 && is_scalar)
          add_scalar (self, replay, node, i, spec);
        else if (pass == 1 && !is_scalar)
          add_table (self, replay, node, i, spec);
      }
}

static void
fill_participant (QuoInspector *self, QuoRun *run, guint participant)
{
  QuoReplay *replay = quo_document_replay (self->document);
  QuoTrace *trace = quo_run_trace (run);
  guint n_nodes = quo_trace_n_nodes (trace);
  guint32 last = QUO_NO_EVENT;

  if (participant >= n_nodes + quo_trace_n_clients (trace))
    return;
  if (participant < n_nodes)
    fill_node (self, replay, participant);

  last = quo_replay_last_event (replay, participant);
  if (last == QUO_NO_EVENT || last >= quo_trace_length (trace))
    return;

  g_autofree char *text = describe_at (self, last);

  quo_inspector_heading (self, _ ("Last event"));
  quo_inspector_link (self, text, last);
  add_causes (self, trace, last);
}

static void
add_message (QuoInspector *self, QuoTrace *trace, const QuoEvent *event)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (trace), event->what);

  if (spec == NULL)
    return;
  /* A program's message is its body. The other fields are only taken from it. */
  if (*quo_message_body (trace, event) != '\0')
    {
      quo_inspector_heading (self, _ ("Body"));
      quo_inspector_json (self, quo_message_body (trace, event));
      return;
    }
  for (guint i = 0; i < QUO_MAX_MESSAGE_FIELDS && spec->fields[i].id != NULL
                    && i < event->n_values;
       i++)
    {
      g_autofree char *name = quo_words_of (spec->fields[i].id);
      g_autoptr (GString) text = g_string_new (NULL);

      quo_message_describe_field (trace, event, i, text);
      quo_inspector_field (self, name, text->len > 0 ? text->str : "—", NULL,
                           NULL);
    }
}

/* Where a message ended: arrived, lost and why, or on its way. */
static void
add_fate (QuoInspector *self, QuoTrace *trace, const QuoEvent *send)
{
  QuoEvent end = { 0 };
  QuoTime now = quo_document_time (self->document);

  if (send->peer == QUO_NO_EVENT || send->peer >= quo_trace_length (trace)
      || quo_inspector_hides_event (self, quo_thing_id (QUO_THING_EVENT, send->peer)))
    {
      quo_inspector_field (self, _ ("outcome"), _ ("in flight"), NULL,
                           NULL);
      return;
    }
  quo_trace_read (trace, send->peer, &end);

  g_autofree char *time = quo_clock_text_in (self->document, end.time);
  g_autofree char *text = NULL;

  if (end.kind == QUO_EVENT_LOSE)
    {
      text = g_strdup_printf (_ ("%s, %s"), quo_describe_loss (trace, &end), time);
      quo_inspector_field (self, _ ("lost"), text, NULL, "tone-bad");
      return;
    }
  quo_inspector_field (self, end.time > now ? _ ("arrives") : _ ("arrived"),
                       time, NULL, NULL);
}

/* An invocation stands for its whole operation. */
static void
add_operation (QuoInspector *self, QuoTrace *trace, const QuoEvent *call)
{
  gboolean has_ended
    = call->peer < quo_trace_length (trace)
      && !quo_inspector_hides_event (self, quo_thing_id (QUO_THING_EVENT, call->peer));
  g_autoptr (GString) outcome = g_string_new (has_ended ? NULL : _ ("pending"));
  QuoEvent end = { 0 };

  if (has_ended)
    {
      quo_trace_read (trace, call->peer, &end);
      quo_describe_event (trace, &end, outcome);
    }
  add_foreign (self, _ ("outcome"), outcome->str);
  add_participant (self, _ ("client"), trace, call->node);
  add_time (self, _ ("invoked"), call->time);
  if (has_ended)
    add_time (self, _ ("completed"), end.time);
}

/* Beside the Algorithm view, shows the state in which the step leaves its node. */
static void
add_stepped_node (QuoInspector *self, QuoTrace *trace)
{
  guint32 step = quo_document_shown_step (self->document);
  guint node = step != QUO_NO_EVENT ? quo_trace_node (trace, step) : G_MAXUINT;
  char buffer[32];

  if (node >= quo_trace_n_nodes (trace))
    return;

  g_autofree char *title
    = g_strdup_printf (_ ("%s after this step"), quo_trace_label (trace, node, buffer));

  quo_inspector_heading (self, title);
  fill_node (self, quo_document_replay (self->document), node);
}

static void
fill_event (QuoInspector *self, QuoTrace *trace, guint32 index)
{
  QuoEvent event = { 0 };
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean is_message = FALSE;

  if (index >= quo_trace_length (trace))
    return;
  quo_trace_read (trace, index, &event);
  is_message = event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_DELIVER
               || event.kind == QUO_EVENT_LOSE;
  quo_describe_event (trace, &event, text);
  quo_inspector_text (self, text->str,
                      event.kind == QUO_EVENT_VIOLATION ? "tone-bad" : NULL);

  g_autofree char *name = find_name (trace, index);

  if (name != NULL)
    quo_inspector_field (self, _ ("event"), name, NULL, NULL);
  if (event.kind == QUO_EVENT_SEND)
    {
      add_participant (self, _ ("from"), trace, event.node);
      add_participant (self, _ ("to"), trace, event.to);
      add_time (self, _ ("sent"), event.time);
      add_fate (self, trace, &event);
    }
  else if (event.kind == QUO_EVENT_INVOKE)
    add_operation (self, trace, &event);
  else
    {
      add_participant (self, is_message ? _ ("receiver") : _ ("location"), trace,
                       event.node);
      add_time (self, _ ("time"), event.time);
    }
  /* A loss has no fields of its own. */
  if (event.kind == QUO_EVENT_LOSE)
    quo_trace_read (trace, event.cause, &event);
  if (quo_trace_declaration (trace)->has_free_text && (is_message || event.kind == QUO_EVENT_NOTE))
    add_details (self, trace, &event);
  else if (is_message)
    add_message (self, trace, &event);
  add_stepped_node (self, trace);
  /* An operation is explained by the messages that led to its result. */
  if (event.kind == QUO_EVENT_INVOKE && event.peer < quo_trace_length (trace) && !self->hides_future)
    index = event.peer;
  add_reasons (self, quo_document_run (self->document), index);
}

/* @first and @second are concurrent. */
static void
add_lamport_order (QuoInspector *self, guint32 first, guint32 second)
{
  g_autoptr (QuoStamps) stamps = quo_stamps_new (quo_document_run (self->document));
  g_autofree char *text = quo_stamps_describe_concurrent (stamps, first, second);

  if (text != NULL)
    quo_inspector_text (self, text, NULL);
}

/* Says whether one of two selected events happened before the other. */
static void
add_order (QuoInspector *self, QuoTrace *trace, guint32 first, guint32 second)
{
  g_autofree char *other = NULL;

  if (MAX (first, second) >= quo_trace_length (trace))
    return;
  other = describe_at (self, second);
  quo_inspector_heading (self, _ ("Compared with"));
  quo_inspector_link (self, other, second);
  switch (quo_causality_in_run (quo_document_run (self->document), first, second))
    {
    case QUO_CAUSALITY_EQUAL:
      quo_inspector_text (self, _ ("The same event."), NULL);
      break;
    case QUO_CAUSALITY_BEFORE:
      quo_inspector_text (
        self,
        _ ("Happened before: a causal path leads from the first event to the second."),
        "tone-good");
      break;
    case QUO_CAUSALITY_AFTER:
      quo_inspector_text (
        self,
        _ ("Happened after: a causal path leads from the second event to the first."),
        "tone-good");
      break;
    case QUO_CAUSALITY_CONCURRENT:
      quo_inspector_text (
        self,
        _ ("Concurrent: no causal path connects the two events, so neither can have influenced "
           "the other."),
        "tone-warn");
      add_lamport_order (self, first, second);
      break;
    case QUO_CAUSALITY_UNRECORDED:
      quo_inspector_text (
        self, _ ("The causal order is unknown, because messages between servers are not recorded."),
        "muted");
      break;
    default:
      quo_inspector_text (self, _ ("The events are too far apart to determine their "
                                   "causal order."), "muted");
      break;
    }
}

static void
fill_link (QuoInspector *self, QuoRun *run, guint from, guint to)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoReplay *replay = quo_document_replay (self->document);
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autoptr (GArray) sends = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n_there = 0;
  char names[2][32];

  if (from >= n || to >= n)
    return;
  for (guint i = 0; i < 2; i++)
    {
      gboolean is_cut = i == 0 ? quo_replay_is_cut (replay, from, to)
                               : quo_replay_is_cut (replay, to, from);
      g_autofree char *way
        = g_strdup_printf ("%s → %s",
                           quo_trace_label (trace, i == 0 ? from : to,
                                            names[0]),
                           quo_trace_label (trace, i == 0 ? to : from,
                                            names[1]));

      quo_inspector_field (self, way,
                           is_cut ? C_ ("state of a link", "cut") : _ ("connected"), NULL,
                           is_cut ? "tone-bad" : NULL);
    }
  quo_replay_in_flight (replay, sends);
  for (guint i = 0; i < sends->len; i++)
    {
      QuoEvent send = { 0 };

      quo_trace_read (trace, g_array_index (sends, guint32, i), &send);
      if ((send.node != from || send.to != to)
          && (send.node != to || send.to != from))
        continue;
      if (n_there++ == 0)
        quo_inspector_heading (self, _ ("In flight"));
      if (n_there > ROWS_MAX)
        break;

      g_autofree char *text = describe_at (self, send.index);

      quo_inspector_link (self, text, send.index);
    }
}

static void
fill_role (QuoInspector *self, QuoRun *run, guint role)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  g_autoptr (GString) who = g_string_new (NULL);
  g_auto (QuoLabelList) nodes = { 0 };

  if (role >= quo_declaration_n_roles (declaration))
    return;
  if (declaration->roles[role].summary != NULL)
    quo_inspector_text (self,
                        g_dgettext (GETTEXT_PACKAGE,
                                    declaration->roles[role].summary),
                        NULL);
  for (guint i = 0; field >= 0 && i < quo_trace_n_nodes (trace); i++)
    {
      char buffer[32];

      if (quo_replay_scalar (quo_document_replay (self->document), i, field) == role)
        quo_label_list_take (&nodes, g_strdup (quo_trace_label (trace, i, buffer)));
    }
  quo_label_list_write (&nodes, 400, who);
  quo_inspector_field (self, _ ("now"), who->len > 0 ? who->str : "—", NULL,
                       NULL);
}

static void
fill_transition (QuoInspector *self,
                 const QuoDeclaration *declaration,
                 guint index)
{
  guint n_transitions = 0;

  while (declaration->transitions != NULL
         && declaration->transitions[n_transitions].id != NULL)
    n_transitions++;
  if (index >= n_transitions)
    return;

  g_autofree char *trigger = quo_run_trigger_text (quo_document_run (self->document), index);

  quo_inspector_field (self, _ ("trigger"), trigger, NULL, NULL);
}

static gboolean
has_operations_to_come (QuoInspector *self, QuoTrace *trace)
{
  for (guint32 i = quo_trace_find (trace, quo_document_time (self->document) + 1);
       i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_RETURN)
      return TRUE;
  return FALSE;
}

/* Shows what a model promises, and its verdict in this run. */
static void
fill_model (QuoInspector *self, QuoRun *run, guint model)
{
  QuoVerdicts *verdicts = quo_document_verdicts (self->document);
  const QuoVerdict *verdict = NULL;
  const QuoBlame *blame = NULL;

  if (model >= QUO_N_MODELS)
    return;
  quo_inspector_text (self, _ (quo_model_spec (model)->summary), NULL);
  if (self->hides_future && has_operations_to_come (self, quo_run_trace (run)))
    {
      quo_inspector_text (self, _ ("The verdict appears after the last operation."), "muted");
      return;
    }
  if (verdicts != NULL)
    {
      verdict = quo_verdicts_get (verdicts, model);
      blame = quo_verdicts_blame (verdicts, model);
    }
  if (verdict != NULL && *verdict->sentence != '\0')
    quo_inspector_text (self, verdict->sentence, NULL);
  if (blame != NULL)
    quo_inspector_text (self, blame->sentence, NULL);
  if (verdict != NULL)
    {
      g_autofree char *basis = quo_verdict_basis_text (verdict);

      quo_inspector_text (self, basis, "muted");
    }
}

static void
fill_action (QuoInspector *self, QuoRun *run, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  guint32 mark = quo_document_selected_event (self->document);

  if (mark != QUO_NO_EVENT && !self->hides_future)
    fill_event (self, quo_run_trace (run), mark);
  else if (nth < quo_scenario_n_actions (scenario))
    {
      g_autofree char *text = quo_scenario_action_text (scenario, nth);

      quo_inspector_text (self, text, NULL);
      add_time (self, _ ("time"), quo_scenario_action_time (scenario, nth));
    }
}

/* Lists the nodes with their roles, while nothing is selected. */
void
quo_inspector_fill_overview (QuoInspector *self)
{
  QuoReplay *replay = quo_document_replay (self->document);
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  guint n_nodes = quo_trace_n_nodes (trace);

  for (guint i = 0; i < MIN (n_nodes, ROWS_MAX); i++)
    {
      QuoLife life = quo_replay_life (replay, i);
      g_autoptr (GString) text = g_string_new (NULL);
      char buffer[32];
      const char *label = quo_trace_label (trace, i, buffer);
      g_autofree char *name = quo_shorten_text (label, NAME_CHARS_MAX);

      if (life != QUO_LIFE_UP)
        g_string_append (text, life == QUO_LIFE_DOWN ? _ ("crashed") : _ ("paused"));
      else if (role >= 0)
        quo_describe_label (trace, &declaration->fields[role].columns[0],
                            quo_replay_scalar (replay, i, role), text);
      /* Without a state beside it, a long name has the whole line. */
      if (text->len == 0 && !g_str_equal (name, label))
        quo_inspector_text (self, label, "muted");
      else
        quo_inspector_field (self, name, text->str, NULL,
                             life != QUO_LIFE_UP ? "tone-bad" : NULL);
    }
  add_rest (self, n_nodes);
}

void
quo_inspector_fill (QuoInspector *self)
{
  QuoRun *run = quo_document_run (self->document);
  guint64 thing = quo_document_selection (self->document);
  guint64 second = quo_document_second_selection (self->document);
  guint64 index = quo_thing_index (thing);

  if (quo_inspector_hides_event (self, thing))
    {
      quo_inspector_text (self, _ ("The selected event has not happened yet."), "muted");
      return;
    }
  switch (quo_thing_kind (thing))
    {
    case QUO_THING_PARTICIPANT:
      fill_participant (self, run, index);
      break;
    case QUO_THING_EVENT:
      fill_event (self, quo_run_trace (run), index);
      if (quo_thing_kind (second) == QUO_THING_EVENT && !quo_inspector_hides_event (self, second))
        add_order (self, quo_run_trace (run), index, quo_thing_index (second));
      break;
    case QUO_THING_LINK:
      fill_link (self, run, quo_thing_link_from (index), quo_thing_link_to (index));
      break;
    case QUO_THING_ROLE:
      fill_role (self, run, index);
      break;
    case QUO_THING_TRANSITION:
      fill_transition (self, quo_trace_declaration (quo_run_trace (run)),
                       index);
      break;
    case QUO_THING_MODEL:
      fill_model (self, run, index);
      break;
    case QUO_THING_ACTION:
      fill_action (self, run, index);
      break;
    default:
      break;
    }
}
