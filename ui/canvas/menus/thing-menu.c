/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/menus/thing-menu.h"

#include "canvas/menus/allowed-items.h"
#include "document/addition.h"
#include "document/causality.h"
#include "document/veto.h"
#include "run/index.h"
#include "scenario/actions.h"
#include "contract/conditions.h"
#include "contract/display-names.h"
#include "contract/meaning.h"
#include "canvas/clock-text.h"

#include <glib/gi18n-lib.h>

/* An action of the script in the making. */
static JsonObject *
act (const char *what)
{
  JsonObject *action = json_object_new ();

  json_object_set_string_member (action, "do", what);
  return action;
}

/* Whom the items of a menu are about, and when. */
typedef struct
{
  const char *key; /* "node" or "client" */
  const char *name;
  const char *at;  /* NULL: at the time shown */
  QuoDocument *document;
  guint participant;
  guint32 after;   /* as in QuoLaneMoment */
} Subject;

static JsonObject *
act_at (const char *what, const Subject *subject)
{
  JsonObject *action = json_object_new ();

  if (subject->at != NULL)
    json_object_set_string_member (action, "at", subject->at);
  json_object_set_string_member (action, "do", what);
  return action;
}

static JsonObject *
act_for (const char *what, const Subject *subject)
{
  JsonObject *action = act_at (what, subject);

  json_object_set_string_member (action, subject->key, subject->name);
  return action;
}

/* Unlike other actions, a node's faults and recoveries can come between simultaneous messages. */
static JsonObject *
act_in_order (const char *what, const Subject *subject)
{
  JsonObject *action = act_for (what, subject);

  if (subject->after != QUO_NO_EVENT)
    quo_action_place_after (action, quo_document_run (subject->document), subject->after);
  return action;
}

static JsonObject *
act_on (const char *what, const char *key, const char *name)
{
  JsonObject *action = act (what);

  json_object_set_string_member (action, key, name);
  return action;
}

void
quo_menu_add_item (GMenu *menu, const char *label, const char *action, GVariant *target)
{
  g_autoptr (GMenuItem) item = g_menu_item_new (label, NULL);

  g_menu_item_set_action_and_target_value (item, action, target);
  g_menu_append_item (menu, item);
}

/* "win.act" does it at once, "win.ask" first lets a person fill in the rest. */
static void
add (GMenu *menu, const char *label, const char *handler, JsonObject *action)
{
  g_autoptr (JsonNode) node = json_node_new (JSON_NODE_OBJECT);

  json_node_take_object (node, action);
  quo_menu_add_item (menu, label, handler,
                     g_variant_new_take_string (json_to_string (node, FALSE)));
}

/* Takes @action. */
void
quo_menu_add_action (GMenu *menu, const char *label, JsonObject *action)
{
  add (menu, label, "win.act", action);
}

static void
add_section (GMenu *menu, const char *label, GMenu *section)
{
  if (g_menu_model_get_n_items (G_MENU_MODEL (section)) > 0)
    g_menu_append_section (menu, label, G_MENU_MODEL (section));
  g_object_unref (section);
}

/* Scripts without Latin letters append their mnemonics in brackets. */
char *
quo_label_without_mnemonic (const char *label)
{
  g_autoptr (GRegex) mnemonic = g_regex_new ("\\(_.\\)|_(.)", 0, 0, NULL);

  return g_regex_replace (mnemonic, label, -1, 0, "\\1", 0, NULL);
}

/* Returns the name of the action @id for a menu or a heading. */
char *
quo_action_title (const QuoDeclaration *declaration, const char *id)
{
  const QuoCommandSpec *command = quo_find_command (declaration, id);
  const char *title = quo_action_spec (id)->title;

  if (title != NULL)
    return g_strdup (g_dpgettext2 (GETTEXT_PACKAGE, "action", title));
  if (quo_action_is_veto (declaration, id))
    return g_strdup (_ ("Vote No"));
  if (quo_command_is_for_leader (command))
    return g_strdup (quo_command_is_membership (command) ? _ ("Change Membership")
                                                         : _ ("Transfer Leadership"));

  g_autofree char *words = quo_words_of (id);

  words[0] = g_ascii_toupper (words[0]);
  /* In a node's menu, a bare verb would seem to apply to the node. */
  if (command != NULL && g_strcmp0 (command->fields[0].id, "key") == 0
      && command->fields[1].id == NULL)
    /* Translators: the placeholder is a verb, such as Delete. */
    return g_strdup_printf (_ ("%s Key"), words);
  return g_steal_pointer (&words);
}

static JsonObject *
suggest (const char *id, const Subject *subject)
{
  JsonObject *action
    = g_strv_contains (quo_op_names, id) ? act_for (id, subject) : act_at (id, subject);

  quo_action_complete_for (subject->document, action,
                           quo_thing_id (QUO_THING_PARTICIPANT, subject->participant));
  if (subject->at == NULL)
    json_object_remove_member (action, "at");
  /* A node's operation gets its client when it is added, and its time is known. */
  if (g_str_equal (subject->key, "node"))
    json_object_remove_member (action, "client");
  return action;
}

static void
add_question (GMenu *menu, const QuoDeclaration *declaration, const char *id, const Subject *subject)
{
  g_autofree char *title = quo_action_title (declaration, id);
  g_autofree char *label = g_strdup_printf (_ ("%s…"), title);

  add (menu, label, "win.ask", subject != NULL ? suggest (id, subject) : act (id));
}

/* The membership commands share one item. @omitted may be NULL. */
static void
add_commands (GMenu *menu,
              const QuoDeclaration *declaration,
              const Subject *subject,
              const char *omitted)
{
  gboolean has_membership = FALSE;

  for (const QuoCommandSpec *each = declaration->commands; each != NULL && each->id != NULL; each++)
    {
      if (g_strcmp0 (each->id, omitted) != 0
          && (!has_membership || !quo_command_is_membership (each)))
        add_question (menu, declaration, each->id, subject);
      has_membership |= quo_command_is_membership (each);
    }
}

static gboolean
takes (const QuoDeclaration *declaration, const char *id)
{
  for (guint op = 0; quo_op_names[op] != NULL; op++)
    if (g_str_equal (quo_op_names[op], id))
      return (declaration->ops & QUO_TAKES (op)) != 0;
  if (g_str_equal (id, "fire"))
    return declaration->timers != NULL && declaration->timers[0].id != NULL;
  return !g_str_equal (id, "set-option")
         || (declaration->options != NULL && declaration->options[0].id != NULL);
}

/* Returns the ids of the actions that @id can be changed into, including itself. */
GStrv
quo_action_list_alternatives (const QuoDeclaration *declaration, const char *id)
{
  const QuoCommandSpec *command = quo_find_command (declaration, id);
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  QuoActionMenu menu = command == NULL ? quo_action_spec (id)->menu : QUO_MENU_NONE;

  for (const QuoActionSpec *spec = quo_action_specs; spec->id != NULL; spec++)
    if (menu != QUO_MENU_NONE && spec->menu == menu && takes (declaration, spec->id))
      g_strv_builder_add (ids, spec->id);
  for (const QuoCommandSpec *each = declaration->commands; command != NULL && each->id != NULL;
       each++)
    if (quo_command_is_membership (each) == quo_command_is_membership (command)
        && quo_command_is_for_leader (each) == quo_command_is_for_leader (command))
      g_strv_builder_add (ids, each->id);
  if (command == NULL && menu == QUO_MENU_NONE)
    g_strv_builder_add (ids, id);
  return g_strv_builder_end (ids);
}

/* Returns a menu of every action that the protocol of the open scenario takes. */
GMenuModel *
quo_add_action_menu_new (QuoDocument *document)
{
  const QuoDeclaration *declaration
    = &quo_scenario_protocol (quo_document_scenario (document))->declaration;
  const char *const titles[] = { NULL, _ ("Node"), _ ("Message"), _ ("Client Operation") };
  GMenu *menu = g_menu_new (), *rest = g_menu_new (), *commands = g_menu_new ();

  for (guint part = 0; part < G_N_ELEMENTS (titles); part++)
    {
      g_autoptr (GMenu) items = g_menu_new ();

      for (const QuoActionSpec *spec = quo_action_specs; spec->id != NULL; spec++)
        if (spec->menu == part && takes (declaration, spec->id))
          add_question (items, declaration, spec->id, NULL);
      if (part == QUO_MENU_NETWORK)
        g_menu_append_section (menu, NULL, G_MENU_MODEL (items));
      else if (g_menu_model_get_n_items (G_MENU_MODEL (items)) > 0)
        g_menu_append_submenu (rest, titles[part], G_MENU_MODEL (items));
    }
  add_commands (commands, declaration, NULL, NULL);
  add_section (menu, NULL, rest);
  add_section (menu, NULL, commands);
  return quo_menu_keep_allowed (menu, document);
}

/* Where a protocol takes writes, the operations other than reads and writes go to @rare. */
static void
add_operations (GMenu *usual, GMenu *rare, const QuoDeclaration *declaration, const Subject *subject)
{
  if (takes (declaration, "write"))
    add (usual, _ ("Send a _Write…"), "win.ask", suggest ("write", subject));
  if (takes (declaration, "read"))
    add (usual, _ ("Send a _Read…"), "win.ask", suggest ("read", subject));
  for (guint op = 0; op < QUO_N_OPS; op++)
    if (op != QUO_OP_READ && op != QUO_OP_WRITE && takes (declaration, quo_op_names[op]))
      add_question (takes (declaration, "write") ? rare : usual, declaration, quo_op_names[op],
                    subject);
}

const QuoNodeFault quo_node_faults[] = {
  { "crash", N_ ("_Crash"), "C", 1U << QUO_LIFE_UP | 1U << QUO_LIFE_PAUSED },
  { "restart", N_ ("Res_tart"), "C", 1U << QUO_LIFE_DOWN },
  { "pause", N_ ("_Pause"), "Z", 1U << QUO_LIFE_UP, .is_rare = TRUE },
  { "resume", N_ ("Res_ume"), "Z", 1U << QUO_LIFE_PAUSED },
  { "isolate", N_ ("_Isolate"), "I", G_MAXUINT },
  { NULL },
};

static void
add_faults (GMenu *menu, QuoReplay *replay, const Subject *subject, gboolean are_rare)
{
  QuoLife life = quo_replay_life (replay, subject->participant);

  for (const QuoNodeFault *fault = quo_node_faults; fault->id != NULL; fault++)
    if (fault->is_rare == are_rare && quo_node_fault_is_possible (fault, life))
      add (menu, _ (fault->label), "win.act", act_in_order (fault->id, subject));
}

static void
add_life (GMenu *menu, QuoReplay *replay, const Subject *subject)
{
  GMenu *section = g_menu_new ();

  add_faults (section, replay, subject, FALSE);
  if (quo_replay_has_cuts (replay))
    add (section, _ ("_Heal All Links"), "win.act", act_at ("heal", subject));
  add_section (menu, NULL, section);
}

/* Lists the timers that the options allow. With @timeouts, those that wait for something go there
 * instead of into @menu. */
static void
add_timers (GMenu *menu, GMenu *timeouts, QuoRun *run, const Subject *subject)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  const QuoTimerSpec *timers = config->declaration->timers;
  g_autoptr (GMenu) waiting = g_menu_new ();
  g_autoptr (GMenu) others = g_menu_new ();

  for (guint i = 0; timers != NULL && timers[i].id != NULL; i++)
    {
      if (!quo_timer_is_possible (config, i))
        continue;

      JsonObject *fire = act_for ("fire", subject);

      json_object_set_string_member (fire, "timer", timers[i].id);
      add (timeouts != NULL && timers[i].is_waiting ? waiting : others,
           quo_display_name (timers[i].id), "win.act", fire);
    }
  if (g_menu_model_get_n_items (G_MENU_MODEL (waiting)) > 0)
    g_menu_append_submenu (timeouts, _ ("Time _Out"), G_MENU_MODEL (waiting));
  if (g_menu_model_get_n_items (G_MENU_MODEL (others)) > 0)
    g_menu_append_submenu (menu, _ ("_Fire Timer"), G_MENU_MODEL (others));
}

/* Every menu of a node begins with its faults. A stopped node does no work, although a client may
 * still try it. */
static void
add_node (GMenu *menu, QuoRun *run, QuoReplay *replay, const Subject *subject)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  gboolean is_up = quo_replay_life (replay, subject->participant) == QUO_LIFE_UP;
  const char *command = is_up ? quo_lane_usual_command (quo_run_scenario (run)) : NULL;
  gboolean serves_clients = command == NULL || quo_scenario_n_clients (quo_run_scenario (run)) > 0;
  gboolean has_elections = quo_declaration_is_about (declaration, QUO_ABOUT_LEADER);
  GMenu *usual = g_menu_new (), *rare = g_menu_new (), *last = g_menu_new ();
  g_autoptr (GMenu) more = g_menu_new ();

  add_operations (is_up && serves_clients ? usual : rare, rare, declaration, subject);
  if (command != NULL)
    add_question (usual, declaration, command, subject);
  add_commands (rare, declaration, subject, command);
  add (more, _ ("_Skew Clock…"), "win.ask", suggest ("skew", subject));
  add (more, _ ("_Lose Disk"), "win.act", act_in_order ("lose-disk", subject));
  add (last, _ ("Partitio_n…"), "win.ask", suggest ("partition", subject));
  add_faults (last, replay, subject, TRUE);
  add_timers (more, is_up && has_elections ? last : NULL, run, subject);
  add_section (more, NULL, rare);
  g_menu_append_submenu (last, _ ("_More Actions"), G_MENU_MODEL (more));

  add_life (menu, replay, subject);
  add_section (menu, NULL, usual);
  add_section (menu, NULL, last);
}

/* @replay is at the time @at, which is NULL for the time shown. */
static void
add_participant (GMenu *menu,
                 QuoDocument *document,
                 QuoReplay *replay,
                 guint participant,
                 const char *at,
                 guint32 after)
{
  QuoRun *run = quo_document_run (document);
  g_autofree char *name = quo_scenario_participant (quo_run_scenario (run), participant);

  if (participant < quo_scenario_n_nodes (quo_run_scenario (run)))
    add_node (menu, run, replay, &(Subject){ "node", name, at, document, participant, after });
  else
    add_operations (menu, menu, quo_trace_declaration (quo_run_trace (run)),
                    &(Subject){ "client", name, at, document, participant, after });
}

static void
add_link (GMenu *menu, QuoScenario *scenario, QuoReplay *replay, guint64 index)
{
  guint from = quo_thing_link_from (index);
  guint to = quo_thing_link_to (index);
  g_autofree char *from_name = quo_scenario_participant (scenario, from);
  g_autofree char *to_name = quo_scenario_participant (scenario, to);
  gboolean is_cut = quo_replay_is_cut (replay, from, to);
  gboolean is_back_cut = quo_replay_is_cut (replay, to, from);
  GMenu *section = g_menu_new ();

  if (!is_cut && !is_back_cut)
    {
      JsonObject *cut = act_on ("cut", "from", from_name);

      json_object_set_string_member (cut, "to", to_name);
      add (section, _ ("_Cut"), "win.act", cut);
    }
  for (guint i = 0; i < 2; i++)
    {
      const char *ends[]
        = { i == 0 ? from_name : to_name, i == 0 ? to_name : from_name };
      g_autofree char *label
        = g_strdup_printf (_ ("Cut %s → %s"), ends[0], ends[1]);
      JsonObject *cut = NULL;

      if (i == 0 ? is_cut : is_back_cut)
        continue;
      cut = act_on ("cut", "from", ends[0]);
      json_object_set_string_member (cut, "to", ends[1]);
      json_object_set_boolean_member (cut, "one-way", TRUE);
      add (section, label, "win.act", cut);
    }
  if (is_cut || is_back_cut)
    {
      JsonObject *restore = act_on ("restore", "from", from_name);

      json_object_set_string_member (restore, "to", to_name);
      add (section, _ ("_Restore"), "win.act", restore);
    }

  JsonObject *change = act_on ("set-link", "from", from_name);

  json_object_set_string_member (change, "to", to_name);
  json_object_set_string_member (change, "latency", "100ms");
  add (section, _ ("Slow _Down…"), "win.ask", change);
  change = act_on ("set-link", "from", from_name);
  json_object_set_string_member (change, "to", to_name);
  json_object_set_double_member (change, "loss", 0.5);
  add (section, _ ("_Lose Messages…"), "win.ask", change);
  if (quo_replay_has_cuts (replay))
    add (section, _ ("_Heal All Links"), "win.act", act ("heal"));
  add_section (menu, NULL, section);
}

/**
 * quo_thing_in_flight:
 * @thing: a message: the event of its sending
 *
 * Returns: whether the message is under way at the time shown
 */
gboolean
quo_thing_in_flight (QuoDocument *document, guint64 thing)
{
  QuoRun *run = quo_document_run (document);
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;
  guint32 send = (guint32) quo_thing_index (thing);
  QuoTime time = quo_document_time (document);

  if (run == NULL || quo_thing_kind (thing) != QUO_THING_EVENT
      || send >= quo_trace_length (trace) || quo_trace_kind (trace, send) != QUO_EVENT_SEND)
    return FALSE;

  guint32 end = quo_trace_peer (trace, send);

  return quo_trace_time (trace, send) <= time
         && (end == QUO_NO_EVENT || time < quo_trace_time (trace, end));
}

static void
add_for_message (GMenu *section, const char *label, const char *what, guint32 send)
{
  quo_menu_add_item (section, label, "win.act-on-message", g_variant_new ("(su)", what, send));
}

/* Offers to crash @node as soon as the delivery @end has occurred, unless it is down by then. */
static void
add_crash_after (GMenu *section, QuoDocument *document, guint node, guint32 end)
{
  QuoRun *run = quo_document_run (document);

  if (node >= quo_trace_n_nodes (quo_run_trace (run))
      || quo_trace_index_span_at (quo_run_index (run), node, end + 1).life == QUO_LIFE_DOWN)
    return;

  g_autofree char *name = quo_scenario_participant (quo_run_scenario (run), node);
  g_autoptr (GString) escaped = g_string_new (name);

  g_string_replace (escaped, "_", "__", 0);

  /* Translators: a node, and the message whose menu has this item. */
  g_autofree char *label = g_strdup_printf (_ ("Crash %s After This"), escaped->str);

  add (section, label, "win.act",
       act_in_order ("crash", &(Subject){ "node", name, "0s", document, node, end }));
}

static void
add_message (GMenu *section, QuoDocument *document, guint32 send, gboolean offers_delay)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  guint32 end = quo_trace_peer (trace, send);
  gboolean is_in_flight = quo_thing_in_flight (document, quo_thing_id (QUO_THING_EVENT, send));
  gboolean arrives = end != QUO_NO_EVENT && quo_trace_kind (trace, end) == QUO_EVENT_DELIVER;
  int drop = quo_document_is_running (document)
               ? -1
               : quo_script_drop_of (quo_document_run (document), send);

  if (drop >= 0)
    {
      quo_menu_add_item (section, _ ("_Restore"), "win.delete-action",
                         g_variant_new_uint32 ((guint) drop));
      return;
    }

  JsonObject *veto = quo_veto_action_new (quo_document_run (document), send);

  if (veto != NULL)
    add (section, _ ("_Vote No"), "win.act", veto);
  if (arrives || is_in_flight || end == QUO_NO_EVENT)
    add_for_message (section, _ ("_Drop"), "drop", send);
  if (arrives && offers_delay)
    add_for_message (section, _ ("D_elay…"), "delay", send);
  if (arrives)
    {
      add_for_message (section, _ ("D_uplicate"), "duplicate", send);
      add_for_message (section, _ ("_Hold"), "hold", send);
    }
  if (is_in_flight)
    add_for_message (section, end == QUO_NO_EVENT ? _ ("Re_lease Now") : _ ("Deliver _Now"),
                     "deliver", send);
  if (!arrives)
    return;
  add_crash_after (section, document, quo_trace_node (trace, send), end);
  if (quo_trace_node (trace, end) != quo_trace_node (trace, send))
    add_crash_after (section, document, quo_trace_node (trace, end), end);
}

/* Returns the actions on a message whose delay has a field of its own. */
GMenuModel *
quo_message_menu_new (QuoDocument *document, guint32 send)
{
  int operation = quo_script_operation_of (quo_document_run (document), send);
  GMenu *menu = g_menu_new ();

  add_message (menu, document, send, FALSE);
  if (operation >= 0)
    quo_menu_add_item (menu, _ ("Edit Operation"), "win.edit-action",
                       g_variant_new_uint32 (operation));
  return quo_menu_keep_allowed (menu, document);
}

static void
add_show_message (GMenu *section, const char *label, guint32 message)
{
  if (message != QUO_NO_EVENT)
    quo_menu_add_item (section, label, "win.show-message", g_variant_new_uint32 (message));
}

static void
add_event (GMenu *menu, QuoDocument *document, guint64 thing)
{
  QuoRun *run = quo_document_run (document);
  GMenu *section = g_menu_new ();
  QuoEvent event = { 0 };

  quo_trace_read (quo_run_trace (run), quo_thing_index (thing), &event);
  if (event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_LOSE)
    add_message (section, document, event.kind == QUO_EVENT_SEND ? event.index : event.cause,
                 TRUE);
  add_section (menu, NULL, section);

  section = g_menu_new ();
  if (event.kind == QUO_EVENT_INVOKE || event.kind == QUO_EVENT_RETURN)
    {
      add_show_message (section, _ ("Show Re_quest"), quo_causality_request (run, event.index));
      add_show_message (section, _ ("Show Re_sponse"), quo_causality_answer (run, event.index));
    }
  quo_menu_add_item (section, _ ("_Go to This Time"), "win.seek", g_variant_new_int64 (event.time));
  if (event.cause != QUO_NO_EVENT || event.kind == QUO_EVENT_INVOKE)
    quo_menu_add_item (section, _ ("_Why?"), "win.why", g_variant_new_uint32 (event.index));
  add_section (menu, NULL, section);
}

static void
add_action (GMenu *menu, QuoScenario *scenario, guint nth)
{
  GMenu *section = g_menu_new ();

  quo_menu_add_item (section, _ ("_Edit…"), "win.edit-action", g_variant_new_uint32 (nth));
  quo_menu_add_item (section, _ ("_Go to This Time"), "win.seek",
            g_variant_new_int64 (quo_scenario_action_time (scenario, nth)));
  quo_menu_add_item (section,
                     quo_scenario_action_is_off (scenario, nth) ? _ ("Ena_ble") : _ ("Di_sable"),
                     "win.switch-action", g_variant_new_uint32 (nth));
  quo_menu_add_item (section, _ ("_Delete"), "win.delete-action", g_variant_new_uint32 (nth));
  add_section (menu, NULL, section);
}

static void
add_ground (GMenu *menu, QuoScenario *scenario, QuoReplay *replay)
{
  GMenu *section = g_menu_new ();

  add (section, _ ("_Add Action…"), "win.ask", json_object_new ());
  if (quo_scenario_n_clients (scenario) == 0
      && quo_scenario_protocol (scenario)->declaration.ops != 0)
    g_menu_append (section, _ ("Add a C_lient"), "win.add-client");
  if (quo_replay_has_cuts (replay))
    add (section, _ ("_Heal All Links"), "win.act", act ("heal"));
  add_section (menu, NULL, section);

  section = g_menu_new ();
  g_menu_append (section, _ ("_Fit"), "win.fit");
  g_menu_append (section, _ ("_Copy Image"), "win.copy-picture");
  add_section (menu, NULL, section);
}

/**
 * quo_thing_menu_new:
 * @document: has a run
 * @thing: what was pointed at; 0 for the ground
 *
 * Lists what can be done to a thing at the time shown. The items activate
 * "win.act" and "win.ask" with an action of the script as JSON, without its time.
 *
 * Returns: (transfer full): the menu
 */
GMenuModel *
quo_thing_menu_new (QuoDocument *document, guint64 thing)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);
  g_return_val_if_fail (quo_document_run (document) != NULL, NULL);

  QuoRun *run = quo_document_run (document);
  QuoScenario *scenario = quo_run_scenario (run);
  QuoReplay *replay = quo_document_replay (document);
  guint64 index = quo_thing_index (thing);
  GMenu *menu = g_menu_new ();

  if (scenario == NULL)
    return G_MENU_MODEL (menu);

  guint n_nodes = quo_scenario_n_nodes (scenario);
  guint n_participants = n_nodes + quo_scenario_n_clients (scenario);

  switch (quo_thing_kind (thing))
    {
    case QUO_THING_PARTICIPANT:
      if (index < n_participants)
        add_participant (menu, document, replay, index, NULL, QUO_NO_EVENT);
      break;
    case QUO_THING_LINK:
      if (quo_thing_link_from (index) < n_participants
          && quo_thing_link_to (index) < n_participants)
        add_link (menu, scenario, replay, index);
      break;
    case QUO_THING_EVENT:
      if (index < quo_run_n_events (run))
        add_event (menu, document, thing);
      break;
    case QUO_THING_ACTION:
      if (index < quo_scenario_n_actions (quo_document_scenario (document)))
        add_action (menu, quo_document_scenario (document), index);
      break;
    default:
      add_ground (menu, scenario, replay);
      break;
    }
  return quo_menu_keep_allowed (menu, document);
}

/* Like quo_thing_menu_new() for a participant, but at @moment, whose time heads the menu. */
GMenuModel *
quo_lane_menu_new (QuoDocument *document, guint participant, QuoLaneMoment moment)
{
  QuoTime time = moment.time;
  QuoRun *run = quo_document_run (document);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autofree char *at = quo_time_format (time), *when = quo_clock_text_in (document, time);
  g_autofree char *who = quo_scenario_participant (quo_run_scenario (run), participant);
  g_autofree char *title = g_strdup_printf (_ ("%s at %s"), who, when);
  GMenu *menu = g_menu_new (), *section = g_menu_new ();

  quo_replay_seek_time (replay, time);
  add_participant (section, document, replay, participant, at, moment.after);
  add_section (menu, title, section);
  return quo_menu_keep_allowed (menu, document);
}
