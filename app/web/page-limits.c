/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "page-limits.h"

#include "base/sentences.h"
#include "run/run.h"
#include "scenario/link.h"
#include "scenario/program.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

/* Sets @error to the reason, and a pointer to the desktop application. Returns FALSE. */
gboolean
quo_web_refuse (GError **error, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);

  g_autofree char *reason = g_strdup_vprintf (format, arguments);

  va_end (arguments);

  g_autofree char *text
    = quo_join_sentences (reason, _ ("Use Quorate’s desktop application instead."));

  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, text);
  return FALSE;
}

gboolean
quo_web_refuse_events (GError **error)
{
  return quo_web_refuse (error, _ ("This page simulates at most %u events."),
                         (guint) QUO_WEB_EVENTS_MAX);
}

gboolean
quo_web_refuse_size (GError **error)
{
  return quo_web_refuse (error, _ ("This page opens files of at most %u KiB."),
                         QUO_LINK_TEXT_BYTES_MAX >> 10);
}

/* Simulates at most one event more than the limit allows. */
static gboolean
has_too_many_events (QuoScenario *scenario)
{
  g_autofree char *own = quo_scenario_value_text (scenario, "/limits/events");

  if (own != NULL && g_ascii_strtod (own, NULL) <= QUO_WEB_EVENTS_MAX)
    return FALSE;

  g_autofree char *limit = g_strdup_printf ("%d", QUO_WEB_EVENTS_MAX + 1);
  g_autoptr (QuoScenario) bounded
    = quo_scenario_with_value (scenario, "/limits/events", limit, NULL);

  g_assert (bounded != NULL);

  g_autoptr (QuoRun) run = quo_run_new (bounded, quo_run_planned_end (bounded), NULL, NULL, NULL);

  return quo_run_n_events (run) > QUO_WEB_EVENTS_MAX;
}

gboolean
quo_web_check_scenario (QuoScenario *scenario, GError **error)
{
  g_autofree char *text = quo_scenario_to_json (scenario);

  if (quo_scenario_has_programs (scenario))
    return quo_web_refuse (error, _ ("This page cannot run programs or replay their recordings."));
  if (strlen (text) > QUO_LINK_TEXT_BYTES_MAX)
    return quo_web_refuse_size (error);
  if (quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario)
      > QUO_WEB_PARTICIPANTS_MAX)
    return quo_web_refuse (error, _ ("This page simulates at most %u nodes and clients."),
                           QUO_WEB_PARTICIPANTS_MAX);
  if (has_too_many_events (scenario))
    return quo_web_refuse_events (error);
  return TRUE;
}
