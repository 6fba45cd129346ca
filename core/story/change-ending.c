/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says in one sentence each how two runs end, in the most concrete respect in which they differ. */

#include "story/change-private.h"

#include "answer/wording/check-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "sim/describe.h"
#include "sim/meaning.h"
#include "sim/result-words.h"
#include "sim/trace-annotations.h"

#include <string.h>

/* A longer vector clock does not fit a line. */
#define CLOCKS_MAX 16

typedef struct
{
  QuoRunChange *change;
  const QuoComparedRun *now, *before;
  gboolean ignores_times;
} EndingSearch;

typedef struct
{
  guint32 call;
  char *name;    /* "bob's read x" */
  char *outcome; /* a clause that begins with @name */
} NamedOperation;

/* Returns @text with a placeholder for each time or duration. */
char *
quo_text_without_times (const char *text)
{
  static GRegex *times;

  if (g_once_init_enter (&times))
    g_once_init_leave (&times, g_regex_new ("\\b[0-9][0-9.,]*\\h?(ns|µs|us|ms|s|min|h)\\b",
                                            G_REGEX_OPTIMIZE, 0, NULL));
  return g_regex_replace_literal (times, text, -1, 0, "#", 0, NULL);
}

static gboolean
say_the_same (const char *one, const char *other, gboolean ignores_times)
{
  if (!ignores_times)
    return g_str_equal (one, other);

  g_autofree char *first = quo_text_without_times (one);
  g_autofree char *second = quo_text_without_times (other);

  return g_str_equal (first, second);
}

/* This and each function named compare_…() return whether they have found the ending. */
static gboolean
contrast (EndingSearch *self, const char *now, const char *before)
{
  if (*now == '\0' || *before == '\0' || say_the_same (now, before, self->ignores_times))
    return FALSE;
  self->change->now = quo_end_sentence (now);
  self->change->before = quo_end_sentence (before);
  return TRUE;
}

/* Operations */

static char *
describe_outcome (QuoTrace *trace, const QuoTraceCall *call, const char *name)
{
  gboolean is_read = quo_trace_is_read (trace, call->client, call->serial);

  if (call->end == QUO_NO_EVENT)
    /* Translators: this and the next four begin with an operation, such as “bob's read x”. */
    return g_strdup_printf (_ ("%s had no reply by the end"), name);
  if (call->status == QUO_STATUS_UNKNOWN)
    return g_strdup_printf (_ ("%s ended with an unknown result"), name);
  if (call->status != QUO_STATUS_OK)
    return g_strdup_printf (_ ("%s failed"), name);
  if (call->result == 0)
    return g_strdup_printf (is_read ? _ ("%s found no value") : _ ("%s succeeded"), name);

  g_autoptr (GString) result = g_string_new (NULL);

  quo_describe_result (trace, call->result, is_read, result);
  /* Translators: an operation, such as “bob's read x”, and its result. */
  return g_strdup_printf (is_read ? _ ("%s returned %s") : _ ("%s returned “%s”"), name,
                          result->str);
}

static void
clear_operation (gpointer data)
{
  g_free (((NamedOperation *) data)->name);
  g_free (((NamedOperation *) data)->outcome);
}

/* Returns the NamedOperation of each call, in order. */
static GArray *
list_operations (const QuoComparedRun *side)
{
  GArray *operations = g_array_new (FALSE, FALSE, sizeof (NamedOperation));
  QuoTraceIndex *index = quo_run_index (side->run);
  guint n = 0;
  const guint32 *calls = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n);

  g_array_set_clear_func (operations, clear_operation);
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) label = g_string_new (NULL);
      NamedOperation operation = { calls[i] };
      QuoTraceCall call;
      QuoEvent event;
      char buffer[32];

      if (!quo_trace_call (index, calls[i], &call))
        continue;
      quo_trace_read (side->trace, calls[i], &event);
      quo_describe_event (side->trace, &event, label);
      /* Translators: a client, and an operation such as “read x”. */
      operation.name
        = g_strdup_printf (C_ ("operation", "%s's %s"),
                           quo_trace_label (side->trace, call.client, buffer), label->str);
      operation.outcome = describe_outcome (side->trace, &call, operation.name);
      g_array_append_val (operations, operation);
    }
  return operations;
}

/* Gives each operation of @now one of @before with the same name, or NULL. Those that begin at the
 * same time are paired first, so that a new read does not shift the others. */
static const NamedOperation **
pair_operations (const EndingSearch *self, GArray *now, GArray *before)
{
  const NamedOperation **twins = g_new0 (const NamedOperation *, now->len + 1);
  g_autofree gboolean *is_taken = g_new0 (gboolean, before->len + 1);

  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < now->len; i++)
      for (guint k = 0; k < before->len && twins[i] == NULL; k++)
        {
          const NamedOperation *own = &g_array_index (now, NamedOperation, i);
          const NamedOperation *other = &g_array_index (before, NamedOperation, k);

          if (is_taken[k] || !g_str_equal (own->name, other->name))
            continue;
          is_taken[k] = pass > 0
                        || quo_trace_time (self->now->trace, own->call)
                             == quo_trace_time (self->before->trace, other->call);
          twins[i] = is_taken[k] ? other : NULL;
        }
  return twins;
}

/* Returns the call of the first operation that has another result, or, with @is_added, that only the
 * new run has; or QUO_NO_EVENT. If there is a change to word, that is its ending. */
static guint32
find_operation (EndingSearch *self, gboolean is_added)
{
  g_autoptr (GArray) now = list_operations (self->now);
  g_autoptr (GArray) before = list_operations (self->before);
  g_autofree const NamedOperation **twins = pair_operations (self, now, before);

  for (guint i = 0; i < now->len; i++)
    {
      const NamedOperation *own = &g_array_index (now, NamedOperation, i);
      gboolean has_changed = twins[i] != NULL && !g_str_equal (own->outcome, twins[i]->outcome);

      if (is_added ? twins[i] != NULL : !has_changed)
        continue;
      if (self->change != NULL)
        {
          self->change->now = quo_end_sentence (own->outcome);
          self->change->before = is_added ? g_strdup (_ ("The run did not have this operation."))
                                          : quo_end_sentence (twins[i]->outcome);
        }
      return own->call;
    }
  return QUO_NO_EVENT;
}

/* Findings */

/* A check that the run does not test, and the sum of the checks, say nothing about the run. */
static gboolean
is_telling (const QuoFinding *finding)
{
  gboolean is_routine_pass
    = finding->standing == QUO_STANDING_HOLDS && finding->kind->rank > QUO_CLASS_MODEL;

  return finding->standing != QUO_STANDING_UNEXERCISED && finding->kind != &quo_kind_run
         && !is_routine_pass;
}

/* Returns the finding of @side on the same matter as @finding, preferably about its key; or NULL. */
static const QuoFinding *
find_counterpart (const QuoComparedRun *side, const QuoFinding *finding)
{
  const QuoFinding *found = NULL;

  quo_each (const QuoFinding, other, side->answer->findings)
    {
      if (other->kind != finding->kind || g_strcmp0 (other->subject, finding->subject) != 0
          || !is_telling (other))
        continue;
      if (g_strcmp0 (other->key, finding->key) == 0)
        return other;
      if (found == NULL)
        found = other;
    }
  return found;
}

static gboolean
has_statement (const QuoComparedRun *side, const char *statement, gboolean ignores_times)
{
  quo_each (const QuoFinding, finding, side->answer->findings)
    {
      g_autofree char *own = is_telling (finding) ? quo_finding_word (finding, side->run) : NULL;

      if (own != NULL && say_the_same (own, statement, ignores_times))
        return TRUE;
    }
  return FALSE;
}

/* Whether @finding of @side says something that no finding of @other does. */
static gboolean
is_unique (const QuoFinding *finding,
           const QuoComparedRun *side,
           const QuoComparedRun *other,
           gboolean ignores_times)
{
  g_autofree char *statement = is_telling (finding) ? quo_finding_word (finding, side->run) : NULL;

  return statement != NULL && !has_statement (other, statement, ignores_times);
}

/* A run's outcome stands in for a finding that is NULL. */
static gboolean
contrast_findings (EndingSearch *self, const QuoFinding *now, const QuoFinding *before)
{
  g_autofree char *own = now != NULL ? quo_finding_word (now, self->now->run) : NULL;
  g_autofree char *old = before != NULL ? quo_finding_word (before, self->before->run) : NULL;

  return contrast (self, own != NULL ? own : self->now->answer->plain_sentence,
                   old != NULL ? old : self->before->answer->plain_sentence);
}

static gboolean
compare_main_finding (EndingSearch *self)
{
  const QuoFinding *old = self->before->answer->main;
  const QuoFinding *own = find_counterpart (self->now, old);

  return own != NULL && is_unique (own, self->now, self->before, TRUE)
         && contrast_findings (self, own, old);
}

/* Returns the worst harm if an invariant is broken, or else NULL. */
static const QuoFinding *
find_broken_invariant (const QuoComparedRun *side)
{
  return quo_answer_find_broken_invariant (side->answer) != NULL ? side->answer->main : NULL;
}

/* An invariant that only one run breaks matters more than any result that a client got. */
static gboolean
compare_safety (EndingSearch *self)
{
  const QuoFinding *own = find_broken_invariant (self->now);
  const QuoFinding *old = find_broken_invariant (self->before);

  return (own == NULL) != (old == NULL) && contrast_findings (self, own, old);
}

/* An outcome that the previous run had too does not explain why harm has vanished. */
static gboolean
compare_harm (EndingSearch *self)
{
  if (has_statement (self->before, self->now->answer->plain_sentence, TRUE))
    return FALSE;
  quo_each (const QuoFinding, old, self->before->answer->findings)
    {
      const QuoFinding *own = find_counterpart (self->now, old);
      gboolean has_vanished
        = quo_finding_is_bad (old) && (own == NULL || !quo_finding_is_bad (own));

      if (has_vanished && contrast_findings (self, NULL, old))
        return TRUE;
    }
  return FALSE;
}

static gboolean
compare_findings (EndingSearch *self)
{
  if (contrast_findings (self, NULL, NULL))
    return TRUE;
  quo_each (const QuoFinding, own, self->now->answer->findings)
    if (is_unique (own, self->now, self->before, self->ignores_times)
        && contrast_findings (self, own, find_counterpart (self->before, own)))
      return TRUE;
  quo_each (const QuoFinding, old, self->before->answer->findings)
    if (is_unique (old, self->before, self->now, self->ignores_times)
        && contrast_findings (self, find_counterpart (self->now, old), old))
      return TRUE;
  return FALSE;
}

static gboolean
compare_facts (EndingSearch *self)
{
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    {
      const QuoAnswerFact *own = &self->now->answer->facts[i];
      const QuoAnswerFact *old = &self->before->answer->facts[i];

      if (own->text != NULL && old->text != NULL && contrast (self, own->text, old->text))
        return TRUE;
    }
  return FALSE;
}

/* Roles */

static QuoRoleSpan
find_final_role (const QuoComparedRun *side, guint node)
{
  return quo_trace_index_span_at (quo_run_index (side->run), node, quo_trace_length (side->trace));
}

static char *
describe_role (const QuoComparedRun *side, guint node)
{
  const QuoFieldUses *uses = quo_trace_index_uses (quo_run_index (side->run));
  QuoRoleSpan span = find_final_role (side, node);
  char buffer[32];
  const char *name = quo_trace_label (side->trace, node, buffer);

  if (span.life == QUO_LIFE_DOWN)
    return g_strdup_printf (_ ("%s is down at the end"), name);

  const char *role = quo_declared_name (uses->declaration->roles[span.role].id);

  if (!quo_declaration_is_about (uses->declaration, QUO_ABOUT_LEADER))
    /* Translators: a node, and a state such as “committed”. */
    return g_strdup_printf (_ ("%s ends in the state “%s”"), name, role);
  if (uses->epoch < 0)
    /* Translators: a node, and a role such as “follower”. */
    return g_strdup_printf (_ ("%s ends as %s"), name, role);

  g_autoptr (GString) epoch = g_string_new (NULL);
  const QuoFieldSpec *field = &uses->declaration->fields[uses->epoch];

  quo_describe_label (side->trace, &field->columns[0], span.epoch, epoch);
  /* Translators: a node, a role, and a period with its number, as in “term 2”. */
  return g_strdup_printf (_ ("%s ends as %s in %s %s"), name, role, quo_declared_name (field->id),
                          epoch->str);
}

/* A new leader comes first. */
static gboolean
compare_roles (EndingSearch *self)
{
  const QuoFieldUses *uses = quo_trace_index_uses (quo_run_index (self->now->run));
  guint n_nodes = uses->role >= 0 ? quo_trace_n_nodes (self->now->trace) : 0;
  int chosen = -1, twin = -1;

  for (guint node = 0; node < n_nodes; node++)
    {
      int other = quo_scenario_find (quo_run_scenario (self->before->run),
                                     quo_trace_label (self->now->trace, node, (char[32]){ 0 }));

      if (other < 0 || (guint) other >= quo_trace_n_nodes (self->before->trace))
        continue;

      QuoRoleSpan own = find_final_role (self->now, node);
      QuoRoleSpan old = find_final_role (self->before, (guint) other);

      if (own.life == QUO_LIFE_DOWN || (own.role == old.role && old.life != QUO_LIFE_DOWN))
        continue;

      gboolean leads = uses->declaration->roles[own.role].is_leading;

      if (chosen < 0 || leads)
        {
          chosen = (int) node;
          twin = other;
        }
      if (leads)
        break;
    }
  if (chosen < 0)
    return FALSE;

  g_autofree char *now = describe_role (self->now, (guint) chosen);
  g_autofree char *before = describe_role (self->before, (guint) twin);

  return contrast (self, now, before);
}

/* Clocks */

static char *
describe_clock (const QuoComparedRun *side, guint node)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (side->run);
  g_autoptr (GString) entries = g_string_new (NULL);
  int field = quo_trace_index_uses (quo_run_index (side->run))->stamp;
  char buffer[32];

  quo_replay_seek (replay, quo_trace_length (side->trace));

  const QuoTable *clock = quo_replay_table (replay, node, (guint) field);

  for (guint i = 0; i < quo_trace_n_nodes (side->trace); i++)
    {
      const gint64 *entry = clock != NULL ? quo_table_get (clock, i) : NULL;

      g_string_append_printf (entries, "%s%" G_GINT64_FORMAT, i > 0 ? ", " : "",
                              entry != NULL ? entry[0] : 0);
    }
  /* Translators: a node, and the entries of a vector clock. */
  return g_strdup_printf (_ ("%s ends with the clock [%s]"),
                          quo_trace_label (side->trace, node, buffer), entries->str);
}

/* Where every event has a vector clock, those are the outcome. */
static gboolean
compare_clocks (EndingSearch *self)
{
  guint n_nodes = quo_trace_n_nodes (self->now->trace);

  if (quo_trace_index_uses (quo_run_index (self->now->run))->stamp < 0 || n_nodes > CLOCKS_MAX
      || n_nodes != quo_trace_n_nodes (self->before->trace))
    return FALSE;
  for (guint node = 0; node < n_nodes; node++)
    {
      g_autofree char *now = describe_clock (self->now, node);
      g_autofree char *before = describe_clock (self->before, node);

      if (contrast (self, now, before))
        return TRUE;
    }
  return FALSE;
}

void
quo_change_word_ending (QuoRunChange *self, const QuoComparedRun *now, const QuoComparedRun *before)
{
  EndingSearch search = { self, now, before, TRUE };

  if (compare_safety (&search) || find_operation (&search, FALSE) != QUO_NO_EVENT
      || compare_main_finding (&search) || compare_harm (&search) || compare_roles (&search)
      || compare_findings (&search) || find_operation (&search, TRUE) != QUO_NO_EVENT)
    return;
  search.ignores_times = FALSE;
  if (!compare_findings (&search) && !compare_facts (&search) && !compare_clocks (&search))
    self->now = g_strdup (_ ("The outcome is the same."));
}
