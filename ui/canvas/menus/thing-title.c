/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The heading of a node, a link, an event or any other thing that can be selected. */

#include "canvas/menus/thing-menu.h"

#include "contract/display-names.h"
#include "diagram/shared/style/palette.h"
#include "document/language.h"
#include "run/index.h"

static char *
participant_title (QuoTrace *trace, guint64 index)
{
  guint n_nodes = quo_trace_n_nodes (trace);
  char buffer[32];

  if (index >= n_nodes + quo_trace_n_clients (trace))
    return g_strdup ("");
  return g_strdup_printf (index < n_nodes ? _ ("Node %s") : _ ("Client %s"),
                          quo_trace_label (trace, (guint) index, buffer));
}

static char *
link_title (QuoTrace *trace, guint64 index)
{
  char from[32], to[32];

  return g_strdup_printf (_ ("Link %s – %s"),
                          quo_trace_label (trace, quo_thing_link_from (index), from),
                          quo_trace_label (trace, quo_thing_link_to (index), to));
}

static char *
event_title (QuoTrace *trace, guint64 index)
{
  const QuoMessageSpec *spec = NULL;
  QuoEvent event = { 0 };

  if (index >= quo_trace_length (trace))
    return g_strdup ("");

  quo_trace_read (trace, (guint32) index, &event);
  switch ((int) event.kind)
    {
    case QUO_EVENT_SEND:
      if (event.what == QUO_MESSAGE_REQUEST)
        return g_strdup (_ ("Request"));
      if (event.what == QUO_MESSAGE_REPLY)
        return g_strdup (_ ("Reply"));
      spec = quo_declaration_message (quo_trace_declaration (trace), event.what);
      return g_strdup (spec != NULL ? spec->id : _ ("Message"));
    case QUO_EVENT_START:
      return g_strdup (_ ("Start"));
    case QUO_EVENT_DELIVER:
      return g_strdup (_ ("Delivery"));
    case QUO_EVENT_LOSE:
      return g_strdup (C_ ("event of a message", "Loss"));
    case QUO_EVENT_TIMEOUT:
      return g_strdup (_ ("Timeout"));
    case QUO_EVENT_SYNC:
      return g_strdup (_ ("Written to disk"));
    case QUO_EVENT_CRASH:
      return g_strdup (quo_trace_is_disk_crash (trace, event.index) ? _ ("Lost disk")
                                                                    : _ ("Crash"));
    case QUO_EVENT_RESTART:
      return g_strdup (_ ("Restart"));
    case QUO_EVENT_PAUSE:
      return g_strdup (_ ("Pause"));
    case QUO_EVENT_RESUME:
      return g_strdup (_ ("Resume"));
    case QUO_EVENT_LINKS:
      return g_strdup (_ ("Link change"));
    case QUO_EVENT_INVOKE:
      return g_strdup (_ ("Operation"));
    case QUO_EVENT_RETURN:
      return g_strdup (_ ("Response"));
    case QUO_EVENT_VIOLATION:
      return g_strdup (_ ("Violation"));
    default:
      return g_strdup (_ ("Event"));
    }
}

static const QuoPalette *
palette_of (QuoRun *run)
{
  return quo_trace_index_palette (quo_run_index (run));
}

static char *
transition_title (const QuoPalette *palette, guint64 index)
{
  const QuoDeclaration *declaration = palette->declaration;
  guint n_transitions = 0;
  const QuoTransitionSpec *transition = NULL;

  while (declaration->transitions != NULL && declaration->transitions[n_transitions].id != NULL)
    n_transitions++;
  if (index >= n_transitions)
    return g_strdup ("");
  transition = &declaration->transitions[index];
  return g_strdup_printf ("%s → %s", quo_palette_role_id (palette, transition->from),
                          quo_palette_role_id (palette, transition->to));
}

/**
 * quo_thing_title:
 * @thing: as the selection holds them
 *
 * Returns: (transfer full): its name for a heading: "Node A", "AppendEntries"
 */
char *
quo_thing_title (QuoDocument *document, guint64 thing)
{
  QUO_IN_DOCUMENT_LANGUAGE (document);
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);

  QuoScenario *scenario = quo_document_scenario (document);
  QuoRun *run = quo_document_run (document);
  guint64 index = quo_thing_index (thing);

  if (run == NULL || quo_run_trace (run) == NULL)
    return g_strdup ("");

  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  switch ((int) quo_thing_kind (thing))
    {
    case QUO_THING_PARTICIPANT:
      return participant_title (quo_run_trace (run), index);
    case QUO_THING_LINK:
      return link_title (quo_run_trace (run), index);
    case QUO_THING_EVENT:
      return event_title (quo_run_trace (run), index);
    case QUO_THING_ROLE:
      if (index < quo_declaration_n_roles (declaration))
        return g_strdup_printf (_ ("Role %s"),
                                quo_palette_role_id (palette_of (run), (gint64) index));
      break;
    case QUO_THING_TRANSITION:
      return transition_title (palette_of (run), index);
    case QUO_THING_MODEL:
      if (index < QUO_N_MODELS)
        return g_strdup (_ (quo_model_spec ((QuoModel) index)->title));
      break;
    case QUO_THING_ACTION:
      if (index < quo_scenario_n_actions (scenario))
        return quo_scenario_action_text (scenario, (guint) index);
      break;
    default:
      break;
    }
  return g_strdup ("");
}

/**
 * quo_words_of:
 * @id: of something that a protocol or a scenario declares, or a role as “@leader”
 *
 * Returns: (transfer full): its translation or English label, or else the
 *   words of the id: “voted for” where a file says “voted-for”
 */
char *
quo_words_of (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  const char *name = NULL;

  if (*id == '@')
    id++;
  if (*id == '\0')
    return g_strdup ("");
  name = quo_display_name (id);
  return name == id ? g_strdelimit (g_strdup (id), "-", ' ') : g_strdup (name);
}
