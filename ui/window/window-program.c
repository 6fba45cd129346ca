/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The actions for a scenario whose nodes are a user's program. */

#include "record/record.h"
#include "scenario/program.h"
#include "window/run/program-dialog.h"
#include "window/window-handlers.h"
#include "window/window-private.h"

#include <glib/gi18n-lib.h>

void
quo_window_on_choose_program (GSimpleAction *action, GVariant *value, gpointer window)
{
  quo_program_dialog_present (window, QUO_WINDOW (window)->document);
}

/* The user has rebuilt the program. The recording tells where it now differs. */
void
quo_window_on_run_program (GSimpleAction *action, GVariant *value, gpointer window)
{
  QuoDocument *document = QUO_WINDOW (window)->document;

  if (!quo_scenario_has_programs (quo_document_scenario (document)))
    return;

  g_autoptr (QuoScenario) next
    = quo_record_add (quo_document_scenario (document), quo_document_run (document));

  quo_document_edit (document, next, _ ("Run the program again"), TRUE);
}
