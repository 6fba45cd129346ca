/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A rule's switch edits the scenario's "fault". */

#include "base/each.h"
#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "diagram/views/algorithm/algorithm.h"
#include "document/stepping.h"
#include "run/algorithm/bugs.h"
#include "json/members.h"

#include <glib/gi18n-lib.h>

/* Returns a new string with the name of the rule that the bug @fault breaks. */
char *
quo_rule_name (const QuoDeclaration *declaration, guint fault)
{
  const char *name = quo_bug_rule_name (declaration, fault);
  g_autofree char *bug = quo_bug_title (declaration->faults[fault].id);

  /* Translators: the label of a switch, with the name of a bug. */
  return name != NULL ? g_strdup (name) : g_strdup_printf (_ ("Prevent “%s”"), bug);
}

/* "fault" is one id or a list. The others keep their order. */
static QuoScenario *
toggle_bug (QuoScenario *scenario, const char *id, gboolean *ret_is_injected, GError **error)
{
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (scenario));
  g_autoptr (QuoJson) after = quo_json_new_array ();
  const QuoJson *before = quo_json_get (root, "fault");
  gboolean is_single = before != NULL && quo_json_kind (before) == QUO_JSON_STRING;

  *ret_is_injected = TRUE;
  for (guint i = 0; i < (is_single ? 1 : quo_json_length (before)); i++)
    {
      const QuoJson *bug = is_single ? before : quo_json_nth (before, i);

      if (g_strcmp0 (quo_json_text (bug), id) == 0)
        *ret_is_injected = FALSE;
      else
        quo_json_append (after, quo_json_ref (bug));
    }
  if (*ret_is_injected)
    quo_json_append (after, quo_json_new_string (id));
  quo_json_replace (&root, "fault", quo_json_length (after) > 0 ? quo_json_ref (after) : NULL);
  return quo_scenario_with_json (scenario, root, error);
}

static void
toggle (QuoCanvas *canvas, guint fault)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  QuoRun *run = quo_document_run (quo_canvas_document (canvas));

  /* The switch belongs to the run that is shown, whose protocol an edit may have replaced. */
  if (scenario == NULL || run == NULL
      || quo_scenario_protocol (scenario) != quo_scenario_protocol (quo_run_scenario (run)))
    return;

  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  gboolean is_injected = FALSE;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next
    = toggle_bug (scenario, declaration->faults[fault].id, &is_injected, &error);
  g_autofree char *rule = quo_rule_name (declaration, fault);
  g_autofree char *name
    = g_strdup_printf (is_injected ? _ ("Switch off: %s") : _ ("Switch on: %s"), rule);

  if (next == NULL)
    {
      quo_gesture_refuse (canvas, quo_scenario_error_words (error));
      return;
    }
  quo_canvas_send_action (canvas, "win.pause", NULL);
  quo_gesture_apply (canvas, next, name);
  if (is_injected)
    quo_document_seek_change (quo_canvas_document (canvas), fault);
}

void
quo_rule_on_toggle (QuoCanvas *canvas, GVariant *fault)
{
  toggle (canvas, g_variant_get_uint32 (fault));
}

static char *
name_item (const QuoLineBug *bug)
{
  g_autofree char *title = quo_bug_title (bug->id);

  /* Translators: the name of a rule, and that of the bug that breaks it. */
  return g_strdup_printf (bug->is_injected ? _ ("Switch On “%s” (%s)") : _ ("Switch Off “%s” (%s)"),
                          bug->name, title);
}

static void
offer_bugs (QuoCanvas *canvas, guint64 control, GArray *bugs)
{
  g_autoptr (GMenu) menu = g_menu_new ();

  quo_each (const QuoLineBug, bug, bugs)
    {
      g_autofree char *label = name_item (bug);

      quo_menu_add_item (menu, label, "rule.toggle", g_variant_new_uint32 (bug->fault));
    }
  quo_canvas_call (canvas, show_menu, G_MENU_MODEL (menu), quo_canvas_locate (canvas, control),
                   TRUE);
}

/* Returns a new array of the QuoLineBug that @control offers in the step that is shown. */
static GArray *
find_bugs (QuoCanvas *canvas, guint64 control)
{
  const QuoAlgorithmStep *step
    = quo_algorithm_view_read (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas), NULL);
  GArray *bugs = g_array_new (FALSE, FALSE, sizeof (QuoLineBug));

  if (step == NULL || step->listing == NULL)
    return bugs;
  quo_each (const QuoListingLine, line, step->listing->lines)
    quo_each (const QuoLineBug, bug, line->bugs)
      if (control
          == quo_edit_control_id (QUO_EDIT_RULE, bug->is_added ? bug->fault + 1 : 0, line->rule))
        g_array_append_vals (bugs, bug, 1);
  return bugs;
}

void
quo_rule_switch_press (QuoCanvas *canvas, guint64 control)
{
  g_autoptr (GArray) bugs = find_bugs (canvas, control);

  g_return_if_fail (bugs->len > 0);
  if (bugs->len > 1)
    offer_bugs (canvas, control, bugs);
  else
    toggle (canvas, g_array_index (bugs, QuoLineBug, 0).fault);
}
