/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a new action needs, filled in from the selection and the current time. */

#include "document/addition.h"

#include "document/sender.h"
#include "json/members.h"

#include <string.h>

/* Returns the protocol's command of that name, or NULL. */
const QuoCommandSpec *
quo_find_command (const QuoDeclaration *declaration, const char *id)
{
  int nth = quo_declaration_find_command (declaration, id);

  return nth >= 0 ? &declaration->commands[nth] : NULL;
}

/* Whether @command, which may be NULL, names a server or the members of the cluster. */
gboolean
quo_command_is_membership (const QuoCommandSpec *command)
{
  const char *field = command != NULL ? command->fields[0].id : NULL;

  return g_strcmp0 (field, "server") == 0 || g_strcmp0 (field, "members") == 0;
}

/* Whether only the leader takes @command, which may be NULL. */
gboolean
quo_command_is_for_leader (const QuoCommandSpec *command)
{
  return quo_command_is_membership (command)
         || (command != NULL && command->fields[0].type == QUO_TYPE_NODE
             && command->fields[1].id == NULL && g_str_equal (command->id, "transfer"));
}

/* Returns the keys of the action @id, without the fields of a protocol's command. */
const QuoKey *
quo_action_keys (const QuoDeclaration *declaration, const char *id)
{
  for (const QuoVariant *variant = quo_form_action.variants; variant->name != NULL; variant++)
    if (g_str_equal (variant->name, id))
      return variant->keys;
  return quo_find_command (declaration, id) != NULL ? quo_command_keys : NULL;
}

/* Whether the action @id takes the key or the field @name. */
gboolean
quo_action_has_key (const QuoDeclaration *declaration, const char *id, const char *name)
{
  const QuoCommandSpec *command = quo_find_command (declaration, id);
  guint n_fields = command != NULL ? quo_columns_count (command->fields, QUO_MAX_COLUMNS) : 0;

  for (const QuoKey *key = quo_action_keys (declaration, id); key != NULL && key->name != NULL;
       key++)
    if (g_str_equal (key->name, name))
      return TRUE;
  for (guint i = 0; i < n_fields; i++)
    if (g_str_equal (command->fields[i].id, name))
      return TRUE;
  return FALSE;
}

/* Returns the selected message, or QUO_NO_EVENT. */
guint32
quo_document_selected_message (QuoDocument *self)
{
  QuoRun *run = quo_document_run (self);
  guint64 thing = quo_document_selection (self);
  guint32 event = (guint32) quo_thing_index (thing);

  return run != NULL && quo_thing_kind (thing) == QUO_THING_EVENT && event < quo_run_n_events (run)
             && quo_trace_kind (quo_run_trace (run), event) == QUO_EVENT_SEND
           ? event
           : QUO_NO_EVENT;
}

typedef struct
{
  QuoScenario *scenario;
  const QuoDeclaration *declaration;
  JsonObject *action;
  char *node;          /* the selected one, or the first */
  char *other;         /* the far end of the selected link, or the next node */
  gboolean is_leading; /* whether @node leads at the current time */
  char *client;        /* the selected one, or the first, or NULL */
} Start;

static void
suggest (Start *start, const char *key, const char *text)
{
  if (text != NULL && !json_object_has_member (start->action, key))
    json_object_set_string_member (start->action, key, text);
}

static void
suggest_json (Start *start, const char *key, const char *json)
{
  if (!json_object_has_member (start->action, key))
    json_object_set_member (start->action, key, json_from_string (json, NULL));
}

/* Returns the member @name of the nth action, if that reads or writes data. */
static const char *
data_member (Start *start, guint nth, const char *name)
{
  const char *id = quo_scenario_action_id (start->scenario, nth);
  const QuoJson *script = quo_json_get (quo_scenario_json (start->scenario), "script");
  const QuoJson *member = quo_json_get (quo_json_nth (script, nth), name);

  return member == NULL || g_str_equal (id, "set-option") || g_str_equal (id, "transaction")
           ? NULL
           : quo_json_text (member);
}

static const char *
last_member (Start *start, const char *name, const char *otherwise)
{
  for (guint i = quo_scenario_n_actions (start->scenario); i-- > 0;)
    if (data_member (start, i, name) != NULL)
      return data_member (start, i, name);
  return otherwise;
}

/* Continues the script's values with an unused one: "3" after "2", and "v3" after "v2". */
static void
suggest_value (Start *start)
{
  const char *last = last_member (start, "value", "");
  gsize n = strcspn (last, "0123456789");
  g_autofree char *stem = g_strndup (last, last[n] != '\0' ? n : 0);
  guint64 highest = 0, number = 0;

  for (guint i = 0; i < quo_scenario_n_actions (start->scenario); i++)
    {
      const char *value = data_member (start, i, "value");

      if (value != NULL && g_str_has_prefix (value, stem)
          && g_ascii_string_to_unsigned (value + strlen (stem), 10, 0, G_MAXINT64, &number, NULL))
        highest = MAX (highest, number);
    }

  g_autofree char *next = g_strdup_printf ("%s%" G_GUINT64_FORMAT, stem, highest + 1);

  suggest (start, "value", next);
}

/* The option keeps the value that it has at the start. */
static void
suggest_option (Start *start)
{
  const QuoOptionSpec *options = start->declaration->options;

  suggest (start, "option", options[0].id);

  const char *id = json_object_get_string_member (start->action, "option");
  const QuoOptionSpec *spec
    = &options[MAX (quo_declaration_find_option (start->declaration, id), 0)];
  const QuoJson *set
    = quo_json_get (quo_json_get (quo_scenario_json (start->scenario), "options"), id);
  g_auto (GStrv) ends = g_strsplit (spec->initial, "..", 2);

  if (set != NULL && quo_json_kind (set) == QUO_JSON_STRING)
    suggest (start, "value", quo_json_text (set));
  else if (spec->type == QUO_OPTION_RANGE && g_strv_length (ends) == 2)
    {
      g_autofree char *pair = g_strdup_printf ("[\"%s\", \"%s\"]", ends[0], ends[1]);

      suggest_json (start, "value", pair);
    }
  else if (spec->type <= QUO_OPTION_NUMBER)
    suggest_json (start, "value", spec->initial);
  else
    suggest (start, "value", *spec->initial != '\0' ? spec->initial : start->node);
}

static void
suggest_groups (Start *start)
{
  JsonArray *groups = json_array_new (), *group = json_array_new ();

  json_array_add_string_element (group, start->node);
  json_array_add_array_element (groups, group);
  json_object_set_array_member (start->action, "groups", groups);
}

static void
suggest_key (Start *start, const char *id, const QuoKey *key)
{
  gboolean is_required = key->presence == QUO_KEY_REQUIRED;
  const char *name = key->name;

  if (json_object_has_member (start->action, name))
    return;
  if ((g_str_equal (name, "node") && is_required) || g_str_equal (name, "from"))
    suggest (start, name, start->node);
  else if (g_str_equal (name, "to"))
    suggest (start, name, start->other);
  else if (g_str_equal (name, "client"))
    suggest (start, name, start->client);
  else if (g_str_equal (name, "key"))
    suggest (start, name,
             start->declaration->has_node_keys ? start->node : last_member (start, name, "x"));
  else if (g_str_equal (name, "groups"))
    suggest_groups (start);
  else if (g_str_equal (name, "message"))
    suggest_json (start, name, "{}");
  else if (g_str_equal (name, "amount"))
    suggest (start, name, "50%");
  else if (g_str_equal (name, "by"))
    suggest (start, name, "50ms");
  else if (g_str_equal (id, "set-link") && g_str_equal (name, "latency")
           && !json_object_has_member (start->action, "loss"))
    suggest (start, name, "100ms");
  else if (g_str_equal (name, "timer") && start->declaration->timers != NULL)
    suggest (start, name, start->declaration->timers[0].id);
  else if (g_str_equal (id, "set-option") && is_required)
    suggest_option (start);
  else if (is_required && g_str_equal (name, "value"))
    suggest_value (start);
  else if (is_required)
    suggest (start, name, g_str_equal (name, "expected") ? last_member (start, "value", "1") : "1");
}

/* A leader's command is about the selected node. Any other is given to it. */
static void
suggest_fields (Start *start, const QuoCommandSpec *command)
{
  gboolean is_for_leader = quo_command_is_for_leader (command);

  for (guint i = 0; is_for_leader && i < quo_declaration_n_roles (start->declaration); i++)
    if (start->declaration->roles[i].is_leading)
      {
        g_autofree char *role = g_strconcat ("@", start->declaration->roles[i].id, NULL);

        suggest (start, "node", role);
      }
  if (quo_command_is_membership (command))
    json_object_remove_member (start->action,
                               command->fields[0].type == QUO_TYPE_NODE ? "members" : "server");
  for (guint i = 0; i < quo_columns_count (command->fields, QUO_MAX_COLUMNS); i++)
    {
      const QuoColumn *field = &command->fields[i];

      if (quo_command_is_membership (command))
        suggest (start, field->id, start->node);
      else if (field->type == QUO_TYPE_NODE && command->cases == NULL)
        suggest (start, field->id,
                 is_for_leader && !start->is_leading ? start->node : start->other);
      else if (field->type == QUO_TYPE_INT)
        suggest_json (start, field->id, "1");
      else if (g_str_equal (field->id, "key"))
        suggest (start, "key", last_member (start, "key", i == 0 ? "x" : NULL));
      else if (g_str_equal (field->id, "value"))
        suggest_value (start);
    }
}

/* A message is hit at the current time while it is in flight, and else when it is sent. */
static void
suggest_message (QuoDocument *self, JsonObject *action, guint32 send)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (self));
  guint32 end = quo_trace_peer (trace, send);
  QuoTime now = quo_document_time (self), sent = quo_trace_time (trace, send);
  gboolean has_ended = end != QUO_NO_EVENT && quo_trace_time (trace, end) <= now;
  g_autoptr (JsonObject) hit = quo_message_action (quo_document_run (self), send, "hold",
                                                   has_ended ? sent : MAX (now, sent));

  json_object_set_member (action, "at", json_object_dup_member (hit, "at"));
  json_object_set_member (action, "message", json_object_dup_member (hit, "message"));
}

static gboolean
is_leading (QuoDocument *self, guint node)
{
  QuoRun *run = quo_document_run (self);
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;

  if (trace == NULL || node >= quo_trace_n_nodes (trace))
    return FALSE;

  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  return field >= 0
         && declaration->roles[quo_replay_scalar (quo_document_replay (self), node, (guint) field)]
              .is_leading;
}

/* A crash that is made in the window loses the node's messages in flight, so that it can come
 * between a decision and its announcement. An exercise keeps the crash that its author tested. */
void
quo_action_complete_crash (QuoDocument *self, JsonObject *action)
{
  gboolean is_crash = g_strcmp0 (json_object_get_string_member (action, "do"), "crash") == 0;

  if (is_crash && !json_object_has_member (action, "in-flight")
      && quo_scenario_task (quo_document_scenario (self)) == NULL)
    json_object_set_string_member (action, "in-flight", "lost");
}

/**
 * quo_action_complete:
 * @self: has a scenario
 * @action: has "do"
 *
 * Adds the keys that @action still needs, from the selection and the current time. An operation that
 * names only its node gets a client that can reach it.
 */
void
quo_action_complete (QuoDocument *self, JsonObject *action)
{
  gboolean needs_sender
    = json_object_has_member (action, "node") && !json_object_has_member (action, "client");

  quo_action_complete_for (self, action, quo_document_selection (self));
  if (!needs_sender)
    return;
  json_object_remove_member (action, "client");
  quo_action_choose_sender (self, action, -1);
}

/* Like quo_action_complete(), with @thing in place of a selected participant or link. */
void
quo_action_complete_for (QuoDocument *self, JsonObject *action, guint64 thing)
{
  QuoScenario *scenario = quo_document_scenario (self);
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  const char *id = json_object_get_string_member (action, "do");
  guint n_nodes = quo_scenario_n_nodes (scenario), n = n_nodes + quo_scenario_n_clients (scenario);
  gboolean is_link = quo_thing_kind (thing) == QUO_THING_LINK && quo_thing_link_to (thing) < n;
  guint who = quo_thing_kind (thing) == QUO_THING_PARTICIPANT ? (guint) quo_thing_index (thing)
              : is_link                                       ? quo_thing_link_from (thing)
                                                              : 0;
  guint node = who < n_nodes ? who : 0;
  g_autofree char *node_name = quo_scenario_participant (scenario, node);
  g_autofree char *other_name
    = quo_scenario_participant (scenario, is_link && node == who ? quo_thing_link_to (thing)
                                                                 : (node + 1) % MAX (n_nodes, 1));
  guint client = who >= n_nodes && who < n ? who : quo_action_best_client (self, action, node_name);
  g_autofree char *client_name = client < n ? quo_scenario_participant (scenario, client) : NULL;
  g_autofree char *now = quo_time_format (quo_document_time (self));
  Start start = { scenario,   declaration, action, node_name, other_name, is_leading (self, node),
                  client_name };
  guint32 send = quo_document_selected_message (self);

  if (quo_find_command (declaration, id) != NULL)
    suggest_fields (&start, quo_find_command (declaration, id));
  suggest (&start, "at", now);
  for (const QuoKey *key = quo_action_keys (declaration, id); key != NULL && key->name != NULL;
       key++)
    if (g_str_equal (key->name, "message") && send != QUO_NO_EVENT
        && !json_object_has_member (action, "message"))
      suggest_message (self, action, send);
    else
      suggest_key (&start, id, key);
  quo_action_complete_crash (self, action);
}

/* Returns the node that @action is about, or 0 if it names none or several. */
static guint64
find_subject (QuoScenario *scenario, JsonObject *action)
{
  const char *key = json_object_has_member (action, "server") ? "server" : "node";
  int node = quo_action_find_named (scenario, action, key);

  return node >= 0 ? quo_thing_id (QUO_THING_PARTICIPANT, (guint) node) : 0;
}

/* Makes @action one of the kind @id. It keeps the keys that both kinds have, and gets the rest. */
void
quo_action_convert (QuoDocument *self, JsonObject *action, const char *id)
{
  static const char *const own_values[] = { "transaction", "set-option", NULL };
  QuoScenario *scenario = quo_document_scenario (self);
  guint64 subject = find_subject (scenario, action);
  g_autoptr (GList) keys = json_object_get_members (action);

  for (GList *l = keys; l != NULL; l = l->next)
    if (!quo_action_has_key (&quo_scenario_protocol (scenario)->declaration, id, l->data))
      json_object_remove_member (action, l->data);
  if (g_strv_contains (own_values, id)
      || g_strv_contains (own_values, json_object_get_string_member (action, "do")))
    json_object_remove_member (action, "value");
  if (!json_object_has_member (action, "at"))
    json_object_set_string_member (action, "at", "0s");
  json_object_set_string_member (action, "do", id);
  quo_action_complete_for (self, action, subject);
}
