/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/action-keys.h"

#include "canvas/menus/thing-menu.h"
#include "document/addition.h"
#include "presenter/action-value.h"
#include "presenter/field-units.h"
#include "presenter/form-choices.h"
#include "presenter/form-words.h"

#include <glib/gi18n-lib.h>

/* The nodes of a larger cluster are typed. */
#define CHOICES_MAX 100
#define TOGGLES_MAX 24

const char *const quo_action_preferred_keys[]
  = { "value", "by", "key", "amount", "groups", "latency", "loss", NULL };

typedef struct
{
  QuoScenario *scenario;
  const QuoDeclaration *declaration;
  JsonObject *action;
  const char *id;
  const QuoCommandSpec *command; /* or NULL */
  gboolean is_operation;
  GArray *keys;
} KeyList;

/* Lists the names that @key takes, or returns NULL. With @is_node, they are those of nodes. */
static GStrv
list_names (KeyList *self, const QuoKey *key, gboolean is_node)
{
  QuoScenario *scenario = self->scenario;
  g_auto (GStrv) all = quo_form_choices (scenario, is_node ? "node" : key->name);
  g_autoptr (GStrvBuilder) choices = g_strv_builder_new ();
  int n_nodes = (int) quo_scenario_n_nodes (scenario);
  const char *form = key->form != NULL ? key->form->id : NULL;
  gboolean takes_many = g_strcmp0 (form, "selectors") == 0;
  gboolean takes_roles = takes_many || g_strcmp0 (form, "selector") == 0;

  if (all == NULL || (n_nodes > CHOICES_MAX && quo_scenario_find (scenario, all[0]) == 0))
    return NULL;
  if (key->presence != QUO_KEY_REQUIRED)
    g_strv_builder_add (choices, "");
  for (guint i = 0; all[i] != NULL; i++)
    if (*all[i] == '@' ? takes_roles : !is_node || quo_scenario_find (scenario, all[i]) < n_nodes)
      g_strv_builder_add (choices, all[i]);
  if (g_str_equal (key->name, "kind"))
    for (guint i = 0; i < 2; i++)
      g_strv_builder_add (choices,
                          quo_declaration_message (self->declaration,
                                                   i == 0 ? QUO_MESSAGE_REQUEST : QUO_MESSAGE_REPLY)
                            ->id);
  if (takes_many)
    g_strv_builder_add_many (choices, "@random", "@all", NULL);
  return g_strv_builder_end (choices);
}

/* Returns the option whose new value @key holds, or NULL. */
static const QuoOptionSpec *
find_option (KeyList *self, const QuoKey *key)
{
  const char *option = json_object_get_string_member_with_default (self->action, "option", "");
  int nth = quo_declaration_find_option (self->declaration, option);

  return nth >= 0 && g_str_equal (key->name, "value") ? &self->declaration->options[nth] : NULL;
}

static const char *
find_default_unit (KeyList *self, const QuoKey *key, const QuoColumn *column)
{
  const QuoOptionSpec *option = find_option (self, key);

  if (option != NULL)
    return option->type == QUO_OPTION_DURATION ? QUO_TIME_UNIT : NULL;
  if (column != NULL && (column->type == QUO_TYPE_DURATION || column->type == QUO_TYPE_TIME))
    return QUO_TIME_UNIT;
  return quo_unit_of_form (key->form);
}

/* Returns NULL for a value that is typed. @column is that of a command's field, or NULL. */
static GStrv
list_choices (KeyList *self, const QuoKey *key, const QuoColumn *column)
{
  static const char *const truths[] = { "true", "false", NULL };
  const QuoOptionSpec *spec = find_option (self, key);

  if (spec != NULL)
    {
      if (spec->type == QUO_OPTION_NODE)
        return list_names (self, key, TRUE);
      return g_strdupv ((GStrv) (spec->type == QUO_OPTION_BOOL ? truths : spec->values));
    }
  if (key->form != NULL && key->form->kind == QUO_FORM_ENUM)
    return g_strdupv ((GStrv) key->form->values);
  if (column == NULL || column->type == QUO_TYPE_NODE)
    return list_names (self, key, column != NULL || g_str_equal (key->name, "node"));
  if (column->type == QUO_TYPE_BOOL)
    return g_strdupv ((GStrv) truths);
  return column->type == QUO_TYPE_ENUM ? g_strdupv ((GStrv) column->values) : NULL;
}

static char *
label_of (const char *key)
{
  static const char *const labels[][2] = {
    { "do", N_ ("Action") },          { "at", N_ ("Time") },
    { "every", N_ ("Repeat every") }, { "until", N_ ("Repeat until") },
    { "lasts", N_ ("Duration") },     { "in-flight", N_ ("Messages in flight") },
    { "groups", N_ ("One side") },    { "kind", N_ ("Message type") },
    { "nth", N_ ("Match number") },   { "drift", N_ ("Clock drift") },
    { "extra", N_ ("Extra delay") },  { "fifo", "FIFO" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_str_equal (labels[i][0], key))
      return g_strdup (_ (labels[i][1]));

  char *words = quo_words_of (key);

  words[0] = g_ascii_toupper (words[0]);
  return words;
}

/* Lists the nodes, or returns NULL if toggles cannot express the sides in @text. */
static GStrv
list_toggles (QuoScenario *scenario, const char *text)
{
  g_auto (GStrv) sides = g_strsplit (text, " | ", -1);
  g_auto (GStrv) names = g_strsplit_set (text, " ,|", -1);
  guint n_nodes = quo_scenario_n_nodes (scenario), n_named = 0;

  for (guint i = 0; names[i] != NULL; i++)
    {
      int node = quo_scenario_find (scenario, names[i]);

      if (*names[i] != '\0' && (node < 0 || (guint) node >= n_nodes))
        return NULL;
      n_named += *names[i] != '\0' ? 1 : 0;
    }
  if (n_nodes > TOGGLES_MAX || g_strv_length (sides) > (n_named == n_nodes ? 2 : 1))
    return NULL;

  GStrv nodes = g_new0 (char *, n_nodes + 1);

  for (guint i = 0; i < n_nodes; i++)
    nodes[i] = quo_scenario_participant (scenario, i);
  return nodes;
}

static gboolean
is_main (KeyList *self, const char *parent, const QuoKey *key)
{
  static const char *const usual[]
    = { "at", "key", "value", "by", "lasts", "in-flight", "latency", "loss", NULL };

  if (parent != NULL)
    return !g_str_equal (key->name, "nth") && !g_str_equal (key->name, "triggered-at");
  if (g_str_equal (key->name, "client"))
    return quo_scenario_n_clients (self->scenario) > 0;
  if (g_str_equal (key->name, "node"))
    return !quo_command_is_for_leader (self->command);
  return key->presence == QUO_KEY_REQUIRED || g_strv_contains (usual, key->name);
}

static void
add_key (KeyList *self, const char *parent, const QuoKey *key, const QuoColumn *column)
{
  QuoActionKey item = { parent, *key, .is_main = is_main (self, parent, key) };
  g_autofree char *text = quo_action_key_read (&item, self->action);
  gboolean is_side = g_str_equal (key->name, "groups") || g_str_equal (key->name, "members");
  gboolean is_receiver = self->is_operation && g_str_equal (key->name, "node");

  if (is_side)
    item.choices = list_toggles (self->scenario, text);
  else if (g_str_equal (key->name, "do"))
    item.choices = quo_action_list_alternatives (self->declaration, self->id);
  else
    item.choices = list_choices (self, key, column);
  if (item.choices != NULL)
    item.kind = is_side ? QUO_ACTION_FIELD_TOGGLES : QUO_ACTION_FIELD_CHOICE;
  else if (g_str_equal (key->name, "at"))
    item.kind = QUO_ACTION_FIELD_STEPS;
  item.unit = find_default_unit (self, key, column);
  item.title = is_receiver ? g_strdup (_ ("Sent to")) : label_of (key->name);
  g_array_append_val (self->keys, item);
}

/* Gestures set most of these keys. Only a command that sends to one node offers its latency. */
static gboolean
is_hidden (KeyList *self, const char *key)
{
  static const char *const hidden[] = { "off", "origin", "arrives", "after", NULL };

  if (self->command != NULL && g_str_equal (key, "latency"))
    return !json_object_has_member (self->action, key)
           && g_strcmp0 (self->id, quo_lane_send_command (self->scenario, 0)) != 0;
  return g_strv_contains (hidden, key);
}

static void
add_keys (KeyList *self, const char *parent, const QuoKey *keys)
{
  for (const QuoKey *key = keys; key != NULL && key->name != NULL; key++)
    if (is_hidden (self, key->name))
      continue;
    else if (key->form->kind == QUO_FORM_OBJECT)
      add_keys (self, key->name, key->form->keys);
    else
      add_key (self, parent, key, NULL);
}

/* A form reads like a sentence: who does what, with which values, and when. */
static int
rank (const QuoActionKey *item, const KeyList *self)
{
  const char *const order[] = { self->is_operation ? "client" : "node",
                                "do",
                                NULL,
                                self->command != NULL ? "latency" : "",
                                "node",
                                "at",
                                "lasts",
                                "every",
                                "until" };
  int of_others = 0;

  for (int i = 0; i < (int) G_N_ELEMENTS (order); i++)
    if (order[i] == NULL)
      of_others = i;
    else if (g_str_equal (order[i], item->key.name))
      return i;
  return of_others;
}

static int
compare_keys (gconstpointer a, gconstpointer b, gpointer self)
{
  return rank (a, self) - rank (b, self);
}

static void
clear_key (gpointer data)
{
  QuoActionKey *self = data;

  g_free (self->title);
  g_strfreev (self->choices);
}

/* Returns the QuoActionKey of each field. @action has at least its "do". */
GArray *
quo_action_keys_list (QuoScenario *scenario, JsonObject *action)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  const char *id = json_object_get_string_member (action, "do");
  const QuoCommandSpec *command = quo_find_command (declaration, id);
  KeyList self = { scenario,
                   declaration,
                   action,
                   id,
                   command,
                   quo_action_has_key (declaration, id, "client"),
                   g_array_new (FALSE, FALSE, sizeof (QuoActionKey)) };
  guint n_columns = command != NULL ? quo_columns_count (command->fields, QUO_MAX_COLUMNS) : 0;

  g_array_set_clear_func (self.keys, clear_key);
  add_keys (&self, NULL, quo_action_keys (declaration, id));
  for (guint i = 0; i < n_columns; i++)
    {
      const QuoColumn *column = &command->fields[i];
      gboolean is_set = json_object_has_member (action, column->id);
      QuoKey key = { column->id, NULL, is_set ? QUO_KEY_REQUIRED : QUO_KEY_OPTIONAL, NULL };

      add_key (&self, NULL, &key, column);
    }
  g_array_sort_with_data (self.keys, compare_keys, &self);
  return self.keys;
}

/* Whether both lists can use the same controls. */
gboolean
quo_action_keys_equal (GArray *keys, GArray *others)
{
  if (keys->len != others->len)
    return FALSE;
  for (guint i = 0; i < keys->len; i++)
    {
      const QuoActionKey *one = &g_array_index (keys, QuoActionKey, i);
      const QuoActionKey *other = &g_array_index (others, QuoActionKey, i);

      if (!g_str_equal (one->title, other->title) || one->kind != other->kind
          || one->key.form != other->key.form || one->is_main != other->is_main
          || g_strcmp0 (one->unit, other->unit) != 0)
        return FALSE;
      if (one->choices != NULL
          && !g_strv_equal ((const char *const *) one->choices,
                            (const char *const *) other->choices))
        return FALSE;
    }
  return TRUE;
}

/* Returns NULL if the choice is shown as it is. */
char *
quo_action_key_name_choice (const QuoActionKey *self, QuoScenario *scenario, guint nth)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  const char *id = self->choices[nth];

  if (self->key.form != NULL && self->key.form->kind == QUO_FORM_ENUM)
    return quo_words_of (id);
  if (!g_str_equal (self->key.name, "do"))
    return NULL;
  return quo_command_is_membership (quo_find_command (declaration, id))
           ? quo_title_of (id)
           : quo_action_title (declaration, id);
}

/* Returns what an empty field stands for, or NULL. */
const char *
quo_action_key_hint (const QuoActionKey *self)
{
  if (g_str_equal (self->key.name, "lasts"))
    return _ ("unlimited");
  return g_str_equal (self->key.name, "in-flight") ? _ ("delivered (default)") : NULL;
}

/* Checks what the scenario's reader does not. Returns NULL if nothing is wrong with @text. */
const char *
quo_action_key_find_problem (const QuoActionKey *self, QuoScenario *scenario, const char *text)
{
  g_auto (GStrv) names = g_strsplit (text, " ", -1);
  gboolean is_side
    = self->kind == QUO_ACTION_FIELD_TOGGLES && g_str_equal (self->key.name, "groups");
  guint n = g_strv_length (names);

  if (is_side && (n == 0 || n == quo_scenario_n_nodes (scenario)))
    return _ ("select some of the nodes, but not all");
  return NULL;
}

static JsonObject *
get_owner (const QuoActionKey *self, JsonObject *action)
{
  return self->parent != NULL ? json_object_get_object_member (action, self->parent) : action;
}

static gboolean
parse_time (const QuoActionKey *self, const char *text, QuoTime *ret_time)
{
  const QuoForm *form = self->key.form;

  return form != NULL && (form->kind == QUO_FORM_TIME || g_strcmp0 (form->id, "distribution") == 0)
         && quo_time_parse (text, ret_time, NULL);
}

/* Returns the value as it would be typed, or "" if @action has none. */
char *
quo_action_key_read (const QuoActionKey *self, JsonObject *action)
{
  JsonNode *value = json_object_get_member (get_owner (self, action), self->key.name);

  return value != NULL ? quo_action_value_to_text (value) : g_strdup ("");
}

/* An action keeps its message and its drawn arrival, unless the new value overrides them. */
void
quo_action_key_write (const QuoActionKey *self, JsonObject *action, const char *text)
{
  const char *name = self->key.name;
  gboolean selects_another = self->parent != NULL || g_str_equal (name, "every");
  QuoTime time = 0;
  g_autofree char *plain
    = parse_time (self, text, &time) ? quo_time_format (time) : g_strdup (text);

  if (selects_another && json_object_has_member (action, "message"))
    json_object_remove_member (json_object_get_object_member (action, "message"), "origin");
  if (selects_another || g_str_equal (name, "by"))
    json_object_remove_member (action, "arrives");
  if (*text == '\0')
    json_object_remove_member (get_owner (self, action), name);
  else
    json_object_set_member (get_owner (self, action), name,
                            quo_action_value_from_text (self->key.form, name, plain));
}
