/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/clock-text.h"

#include "diagram/shared/axis/moment.h"
#include "diagram/shared/lanes/marks.h"
#include "scenario/action-sentence.h"

#include <glib/gi18n-lib.h>

/* Returns the time of an event or an action, to the microsecond. */
char *
quo_clock_text_in (QuoDocument *document, QuoTime time)
{
  return quo_mark_time (quo_document_run (document), time, QUO_MICROSECOND);
}

/* Returns a simulated time as the fields of a form round it. */
char *
quo_clock_text_rounded (QuoDocument *document, QuoTime time)
{
  return quo_document_scenario (document) != NULL ? quo_time_format_rounded (time)
                                                  : quo_clock_text_in (document, time);
}

/* A running time keeps its trailing zeros, so that it does not jump about. @run may be NULL. */
char *
quo_clock_text_running (QuoRun *run, QuoTime time, gboolean is_fine)
{
  double ms = (double) time / QUO_MILLISECOND;

  if (quo_moment_is_step (run))
    return quo_moment_text (run, time, 0);
  if (time >= QUO_SECOND)
    return g_strdup_printf (_ ("%.*f s"), is_fine ? 6 : 3, ms / 1000);
  return g_strdup_printf (_ ("%.*f ms"), is_fine ? 3 : (ms < 100) + (ms < 10), ms);
}
