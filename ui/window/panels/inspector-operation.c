/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The details of an operation that has no event in a trace, as in an imported history. */

#include "window/panels/inspector-private.h"

#include "check/explanation.h"
#include "document/language.h"
#include "evidence/variants.h"
#include "history/origin.h"

#define STEPS_MAX 50

static const struct
{
  const char *name;
  const char *meaning;
  const char *css_class;
} outcomes[] = {
  [QUO_OUTCOME_OK] = { N_ ("succeeded"), NULL, NULL },
  [QUO_OUTCOME_REFUSED] = { N_ ("failed"), N_ ("It should have had no effect."), "tone-bad" },
  [QUO_OUTCOME_UNKNOWN]
  = { N_ ("indeterminate"), N_ ("It may or may not have taken effect."), "tone-warn" },
};

static void
add_time (QuoInspector *self, const char *name, QuoTime time)
{
  g_autofree char *text = quo_time_format_short (time, 6);

  quo_inspector_field (self, name, text, NULL, NULL);
}

static void
add_steps (QuoInspector *self, QuoHistory *history, guint32 operation)
{
  guint32 n = quo_count_steps (history, operation);

  for (guint32 i = 0; i < MIN (n, STEPS_MAX); i++)
    {
      g_autofree char *step = quo_describe_step (history, operation, i);

      quo_inspector_text (self, step, NULL);
    }
  if (n <= STEPS_MAX)
    return;

  g_autofree char *rest
    = g_strdup_printf (ngettext ("%u more operation", "%u more operations", n - STEPS_MAX),
                       n - STEPS_MAX);

  quo_inspector_text (self, rest, "muted");
}

/* Returns the title, which is empty if @history has no such operation. */
const char *
quo_inspector_fill_operation (QuoInspector *self, QuoHistory *history, guint64 index)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 operation = (guint32) index;

  if (index >= o->n)
    return "";

  g_autofree char *source = quo_describe_source (history, operation);
  guint8 outcome = o->outcome[operation];

  quo_inspector_text (self, source, "muted");
  quo_inspector_field (self, C_ ("operation", "outcome"), _ (outcomes[outcome].name), NULL,
                       outcomes[outcome].css_class);
  if (outcomes[outcome].meaning != NULL)
    quo_inspector_text (self, _ (outcomes[outcome].meaning), "muted");
  add_steps (self, history, operation);
  if (quo_history_node (history, operation) != NULL)
    quo_inspector_field (self, _ ("node"), quo_history_node (history, operation), NULL, NULL);
  if (quo_history_has_timestamps (history))
    {
      add_time (self, _ ("invoked"), o->called_at[operation]);
      if (o->end[operation] != QUO_RANK_NEVER)
        add_time (self, _ ("completed"), o->returned_at[operation]);
    }
  return o->kind[operation] == QUO_OPERATION_TRANSACTION ? _ ("Transaction") : _ ("Operation");
}
