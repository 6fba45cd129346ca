/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the files that find caveats share. */

#include "answer/caveats.h"
#include "run/run-private.h"
#include "trace/scan.h"

static void
caveat_clear (gpointer data)
{
  QuoCaveat *self = data;

  g_free (self->text);
  g_free (self->brief);
  g_free (self->detail);
  g_free (self->settings);
}

GArray *
quo_caveats_new (void)
{
  GArray *caveats = g_array_new (FALSE, FALSE, sizeof (QuoCaveat));

  g_array_set_clear_func (caveats, caveat_clear);

  return caveats;
}

/* Keeps @caveats ordered by kind. The result is valid until the next call. */
QuoCaveat *
quo_caveats_add (GArray *caveats, QuoCaveatKind kind, const char *format, ...)
{
  QuoCaveat caveat = { .kind = kind };
  guint i = caveats->len;
  va_list args;

  va_start (args, format);
  caveat.text = g_strdup_vprintf (format, args);
  va_end (args);
  while (i > 0 && g_array_index (caveats, QuoCaveat, i - 1).kind > kind)
    i--;
  g_array_insert_val (caveats, i, caveat);

  return &g_array_index (caveats, QuoCaveat, i);
}

/* An "ending" heals the network even if no link was cut. */
static gboolean
is_repair (QuoTrace *trace, guint32 number)
{
  QuoEvent event;

  if (quo_trace_kind (trace, number) != QUO_EVENT_LINKS)
    return FALSE;
  quo_trace_read (trace, number, &event);

  return event.what == QUO_LINKS_HEAL || event.what == QUO_LINKS_RESTORE;
}

/* Returns the first fault, lost message or command, or QUO_NO_EVENT. */
guint32
quo_find_first_fault (QuoTrace *trace)
{
  const guint kinds = 1U << QUO_EVENT_CRASH | 1U << QUO_EVENT_PAUSE | 1U << QUO_EVENT_LINKS
                      | 1U << QUO_EVENT_LOSE | 1U << QUO_EVENT_SKEW | 1U << QUO_EVENT_COMMAND;

  quo_each_of (i, trace, kinds)
    if (!is_repair (trace, i))
      return i;

  return QUO_NO_EVENT;
}

/**
 * quo_run_has_faults:
 * @self: a run of a scenario
 *
 * Returns: whether it has a fault, a lost message or a command such as a promotion
 */
gboolean
quo_run_has_faults (QuoRun *self)
{
  return quo_scenario_n_faults (quo_run_scenario (self)) > 0
         || quo_sim_get_config (quo_run_sim (self))->chaos->len > 0
         || quo_find_first_fault (quo_run_trace (self)) != QUO_NO_EVENT;
}

/* Whether an item of the scenario's array @name has @key. */
gboolean
quo_run_has_item_with (QuoRun *run, const char *name, const char *key)
{
  const QuoJson *array = quo_json_get (run->scenario->root, name);

  for (guint i = 0; i < quo_json_length (array); i++)
    if (quo_json_get (quo_json_nth (array, i), key) != NULL)
      return TRUE;

  return FALSE;
}

/* A scenario that names no model states what it needs by the values that its clients must read. */
gboolean
quo_run_expects_fresh_values (QuoRun *run)
{
  return quo_run_has_item_with (run, "expect", "value")
         && !quo_run_has_item_with (run, "expect", "model");
}
