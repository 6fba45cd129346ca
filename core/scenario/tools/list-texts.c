/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Writes a template for translators with the texts that xgettext cannot find. These are
 * in the shipped scenarios, the strategies and the table of databases, or are names
 * that protocols declare.
 */

#include "scenario/form/form-private.h"
#include "scenario/rich-text.h"
#include "scenario/scenario-private.h"

#include "contract/card-spec.h"
#include "contract/label.h"
#include "protocol/protocol.h"
#include "trace/text/describe.h"

#include <json-glib/json-glib.h>
#include <stdlib.h>
#include <string.h>

typedef struct
{
  const char *context; /* or NULL */
  char       *text;
  GString    *places;  /* comments: where it is from */
} Entry;

typedef struct
{
  GPtrArray  *entries; /* of Entry, in the order found */
  GHashTable *known;   /* "context\004text" to Entry */
  GHashTable *forms;   /* the set of QuoForm whose fields are listed */
} List;

static void
free_entry (gpointer data)
{
  Entry *entry = data;

  g_free (entry->text);
  g_string_free (entry->places, TRUE);
  g_free (entry);
}

static Entry *
add_text (List *list, const char *context, const char *text)
{
  g_autofree char *key = g_strconcat (context != NULL ? context : "", "\004", text, NULL);
  Entry *entry = g_hash_table_lookup (list->known, key);

  if (entry != NULL)
    return entry;
  entry = g_new0 (Entry, 1);
  entry->context = context;
  entry->text = g_strdup (text);
  entry->places = g_string_new (NULL);
  g_ptr_array_add (list->entries, entry);
  g_hash_table_insert (list->known, g_steal_pointer (&key), entry);
  return entry;
}

/* The names that protocols declare. */

static void
add_name (List *list, const QuoProtocol *protocol, const char *id, const char *summary)
{
  if (id == NULL)
    return;

  Entry *entry = add_text (list, "name", id);

  if (summary != NULL)
    g_string_append_printf (entry->places, "#. %s: %s\n", protocol->declaration.id,
                            summary);
  else if (entry->places->len == 0)
    g_string_append_printf (entry->places, "#. %s\n", protocol->declaration.id);
}

static void
add_columns (List *list, const QuoProtocol *protocol, const QuoColumn *columns, guint max)
{
  for (guint i = 0; i < max && columns[i].type != QUO_TYPE_NONE; i++)
    {
      add_name (list, protocol, columns[i].id, NULL);
      for (guint j = 0; columns[i].type == QUO_TYPE_ENUM && columns[i].values[j] != NULL; j++)
        add_name (list, protocol, columns[i].values[j], NULL);
    }
}

/* Whether a label has a word of the language, as “Read ({key})” does. An identifier in capitals or
 * with an inner capital, such as “AppendEntries”, is not a word. */
static gboolean
has_words (const char *label)
{
  guint n = 0;

  if (g_regex_match_simple ("^[A-Z][a-z]+( |$)", label, 0, 0))
    return TRUE;
  for (const char *at = label; *at != '\0'; at++)
    {
      if (*at == '{' && strchr (at, '}') != NULL)
        at = strchr (at, '}');
      if (g_ascii_islower (*at)
          && (n > 0 || at == label || !(g_ascii_isalnum (at[-1]) || at[-1] == '_')))
        n++;
      else if (n > 1 && *at != '=' && *at != '_')
        return TRUE;
      else
        n = 0;
    }
  return n > 1;
}

static void
add_label (List *list, const QuoProtocol *protocol, const char *text)
{
  Entry *label = text != NULL && has_words (text) ? add_text (list, "message", text) : NULL;

  if (label != NULL && label->places->len == 0)
    g_string_append_printf (label->places,
                            "#. %s. Do not translate text in braces. Keep a final “ (…)”.\n"
                            "#. Keep a name from the protocol's paper or specification, such as "
                            "Prepare. Translate every other word, such as Read.\n",
                            protocol->declaration.id);
}

static void
add_message (List *list, const QuoProtocol *protocol, const QuoMessageSpec *message)
{
  add_label (list, protocol, message->label);
  add_label (list, protocol, message->item);
  for (const QuoLabelCase *each = message->cases; each != NULL && each->when != NULL; each++)
    {
      add_label (list, protocol, each->label);
      for (const QuoLabelCase *row = each->rows; row != NULL && row->when != NULL; row++)
        add_label (list, protocol, row->label);
    }
  add_columns (list, protocol, message->fields, QUO_MAX_MESSAGE_FIELDS);
  add_columns (list, protocol, message->row, QUO_MAX_COLUMNS);
}

static void
add_protocol (List *list, const QuoProtocol *protocol)
{
  const QuoDeclaration *d = &protocol->declaration;

  for (guint i = 0; d->roles != NULL && d->roles[i].id != NULL; i++)
    add_name (list, protocol, d->roles[i].id, d->roles[i].summary);
  for (guint i = 0; d->fields != NULL && d->fields[i].id != NULL; i++)
    {
      add_name (list, protocol, d->fields[i].id, d->fields[i].summary);
      add_columns (list, protocol, &d->fields[i].key, 1);
      add_columns (list, protocol, d->fields[i].columns, QUO_MAX_COLUMNS);
    }
  for (guint i = 0; d->timers != NULL && d->timers[i].id != NULL; i++)
    add_name (list, protocol, d->timers[i].id, d->timers[i].summary);
  for (guint i = 0; d->writes != NULL && d->writes[i].id != NULL; i++)
    add_name (list, protocol, d->writes[i].id, d->writes[i].summary);
  for (guint i = 0; d->messages != NULL && d->messages[i].id != NULL; i++)
    add_message (list, protocol, &d->messages[i]);
  for (const QuoLabelCase *each = d->card != NULL ? d->card->entries : NULL;
       each != NULL && each->when != NULL; each++)
    add_label (list, protocol, each->label);
  add_message (list, protocol, quo_declaration_message (d, QUO_MESSAGE_REQUEST));
  add_message (list, protocol, quo_declaration_message (d, QUO_MESSAGE_REPLY));
  for (guint i = 0; d->notes != NULL && d->notes[i].id != NULL; i++)
    {
      add_name (list, protocol, d->notes[i].id, d->notes[i].summary);
      add_columns (list, protocol, d->notes[i].fields, QUO_MAX_COLUMNS);
    }
  for (guint i = 0; d->commands != NULL && d->commands[i].id != NULL; i++)
    {
      add_name (list, protocol, d->commands[i].id, d->commands[i].summary);
      add_columns (list, protocol, d->commands[i].fields, QUO_MAX_COLUMNS);
    }
  for (guint i = 0; d->invariants != NULL && d->invariants[i].id != NULL; i++)
    add_name (list, protocol, d->invariants[i].id, d->invariants[i].summary);
  for (guint i = 0; i < quo_declaration_n_measures (d); i++)
    add_name (list, protocol, d->measures[i].id, d->measures[i].summary);
  for (const QuoOptionSpec *option = d->options; option != NULL && option->id != NULL; option++)
    {
      add_name (list, protocol, option->id, option->summary);
      for (guint i = 0; option->values != NULL && option->values[i] != NULL; i++)
        add_name (list, protocol, option->values[i], option->id);
    }
  for (guint i = 0; d->faults != NULL && d->faults[i].id != NULL; i++)
    add_name (list, protocol, d->faults[i].id, d->faults[i].summary);
}

/* Names that every protocol shares. */

static void
add_common (List *list, const char *id, const char *what)
{
  Entry *entry = add_text (list, "name", id);

  if (entry->places->len == 0)
    g_string_append_printf (entry->places, "#. %s\n", what);
}

static void
add_fields (List *list, const QuoForm *form);

static void
add_field (List *list, const QuoKey *key)
{
  add_common (list, key->name, key->summary);
  add_text (list, NULL, key->summary);
  add_fields (list, key->form);
}

/* What can be filled in: each key with its name, its meaning and the values to choose. */
static void
add_fields (List *list, const QuoForm *form)
{
  if (form == NULL || !g_hash_table_add (list->forms, (gpointer) form))
    return;
  for (guint i = 0; form->values != NULL && form->values[i] != NULL; i++)
    add_common (list, form->values[i], "a value to choose");
  for (const QuoKey *key = form->keys; key != NULL && key->name != NULL; key++)
    add_field (list, key);
  for (const QuoVariant *v = form->variants; v != NULL && v->name != NULL; v++)
    for (const QuoKey *key = v->keys; key != NULL && key->name != NULL; key++)
      add_field (list, key);
  for (guint i = 0; form->choices != NULL && form->choices[i] != NULL; i++)
    add_fields (list, form->choices[i]);
  add_fields (list, form->item);
}

static void
add_scenario_fields (List *list)
{
  /* The window has no fields for these parts. */
  static const char * const left_out[] = {
    "$schema", "quorate", "saved-with", "recording", "task", "lifelines", "ignore-warnings",
    "preset", "experiment", "figures", "touch-ups", "lesson", "pinned", "automatic-until", NULL
  };

  for (const QuoVariant *action = quo_form_action.variants; action->name != NULL; action++)
    {
      add_common (list, action->name, action->summary);
      add_text (list, NULL, action->summary);
    }
  for (const QuoKey *key = quo_command_keys; key->name != NULL; key++)
    add_field (list, key);
  for (const QuoKey *key = quo_form_scenario.keys; key->name != NULL; key++)
    if (!g_strv_contains (left_out, key->name))
      add_field (list, key);
}

static void
add_shared (List *list)
{
  static const char * const selectors[] = { "all", "random", "first" };

  for (guint i = 0; i < G_N_ELEMENTS (selectors); i++)
    add_common (list, selectors[i], "the nodes that an action is about");
  for (guint i = 0; i < QUO_N_EVENT_KINDS; i++)
    add_common (list, quo_event_kind_id ((QuoEventKind) i), "what happens to a node");
  for (guint i = 0; quo_fallback_names[i] != NULL; i++)
    add_common (list, quo_fallback_names[i], "source of a fallback read");
  for (guint i = 0; quo_general_measures[i].id != NULL; i++)
    add_common (list, quo_general_measures[i].id, quo_general_measures[i].summary);
  add_scenario_fields (list);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    add_common (list, quo_model_spec ((QuoModel) i)->id, "a consistency model");
}

/* What a person reads in a scenario. */

static void
add_form (List *list, const QuoForm *form, JsonNode *node, const char *place);

static void
add_keys (List *list, const QuoKey *keys, JsonObject *object, const char *place)
{
  for (guint i = 0; keys != NULL && keys[i].name != NULL; i++)
    if (json_object_has_member (object, keys[i].name))
      add_form (list, keys[i].form, json_object_get_member (object, keys[i].name), place);
}

static void
add_variant (List *list, const QuoForm *form, JsonObject *object, const char *place)
{
  const char *tag = form->tag != NULL && json_object_has_member (object, form->tag)
                      ? json_object_get_string_member (object, form->tag) : NULL;

  for (guint i = 0; form->variants[i].name != NULL; i++)
    if (form->tag != NULL ? g_strcmp0 (tag, form->variants[i].name) == 0
                          : json_object_has_member (object, form->variants[i].name))
      add_keys (list, form->variants[i].keys, object, place);
}

static void
add_form (List *list, const QuoForm *form, JsonNode *node, const char *place)
{
  if (form == NULL)
    return;
  for (guint i = 0; form->choices != NULL && form->choices[i] != NULL; i++)
    add_form (list, form->choices[i], node, place);

  if (form->is_prose && JSON_NODE_HOLDS_VALUE (node))
    {
      const char *text = json_node_get_string (node);

      if (text != NULL && *text != '\0')
        g_string_append_printf (add_text (list, "scenario", text)->places, "#: %s\n", place);
    }
  else if (form->kind == QUO_FORM_ARRAY && JSON_NODE_HOLDS_ARRAY (node))
    {
      JsonArray *array = json_node_get_array (node);

      for (guint i = 0; i < json_array_get_length (array); i++)
        add_form (list, form->item, json_array_get_element (array, i), place);
    }
  else if (form->kind == QUO_FORM_OBJECT && JSON_NODE_HOLDS_OBJECT (node))
    add_keys (list, form->keys, json_node_get_object (node), place);
  else if (form->kind == QUO_FORM_VARIANT && JSON_NODE_HOLDS_OBJECT (node))
    add_variant (list, form, json_node_get_object (node), place);
}

/* What a person reads in the table of databases. */
static void
add_databases (List *list, JsonNode *node, const char *place)
{
  static const char * const keys[] = {
    "remark", "default", "cost", "caveat", "advice", "on-failover", "summary", "omits"
  };
  static const char * const parts[] = { "settings", "recipes", "simulation" };

  if (JSON_NODE_HOLDS_ARRAY (node))
    {
      JsonArray *array = json_node_get_array (node);

      for (guint i = 0; i < json_array_get_length (array); i++)
        add_databases (list, json_array_get_element (array, i), place);
      return;
    }
  if (!JSON_NODE_HOLDS_OBJECT (node))
    return;

  JsonObject *object = json_node_get_object (node);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (json_object_has_member (object, keys[i]))
      g_string_append_printf (
        add_text (list, "database", json_object_get_string_member (object, keys[i]))->places,
        "#: %s\n", place);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (json_object_has_member (object, parts[i]))
      add_databases (list, json_object_get_member (object, parts[i]), place);
}

/* What a person reads in a strategy, or in one of its kinds of data. */
static void
add_strategy (List *list, JsonObject *object, const char *place)
{
  static const char * const keys[] = { "title", "summary", "name", "why" };
  JsonArray *kinds = json_object_has_member (object, "data")
                       ? json_object_get_array_member (object, "data") : NULL;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (json_object_has_member (object, keys[i]))
      g_string_append_printf (
        add_text (list, "strategy", json_object_get_string_member (object, keys[i]))->places,
        "#: %s\n", place);
  for (guint i = 0; kinds != NULL && i < json_array_get_length (kinds); i++)
    add_strategy (list, json_array_get_object_element (kinds, i), place);
}

static gboolean
add_file (List *list, const char *path, GError **error)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  JsonNode *root;

  if (!json_parser_load_from_file (parser, path, error))
    return FALSE;
  root = json_parser_get_root (parser);
  if (JSON_NODE_HOLDS_OBJECT (root)
      && json_object_has_member (json_node_get_object (root), "databases"))
    add_databases (list, json_object_get_member (json_node_get_object (root), "databases"),
                   path);
  else if (JSON_NODE_HOLDS_OBJECT (root)
           && json_object_has_member (json_node_get_object (root), "quorate-strategy"))
    add_strategy (list, json_node_get_object (root), path);
  else if (JSON_NODE_HOLDS_OBJECT (root)
           && json_object_has_member (json_node_get_object (root), "quorate-course"))
    add_form (list, &quo_form_course, root, path);
  else
    add_form (list, &quo_form_scenario, root, path);
  return TRUE;
}

/* The template. */

static void
put_string (GString *out, const char *keyword, const char *text)
{
  g_string_append_printf (out, "%s \"", keyword);
  for (const char *at = text; *at != '\0'; at++)
    if (*at == '\n')
      g_string_append (out, "\\n");
    else if (*at == '"' || *at == '\\')
      g_string_append_printf (out, "\\%c", *at);
    else
      g_string_append_c (out, *at);
  g_string_append (out, "\"\n");
}

static char *
write_template (List *list)
{
  GString *out = g_string_new ("msgid \"\"\nmsgstr \"\"\n"
                               "\"Content-Type: text/plain; charset=UTF-8\\n\"\n");

  for (guint i = 0; i < list->entries->len; i++)
    {
      const Entry *entry = list->entries->pdata[i];

      g_string_append_c (out, '\n');
      if (g_strcmp0 (entry->context, "scenario") == 0
          && strstr (entry->places->str, "/course/") != NULL)
        {
          g_autofree char *marks = quo_marked_text_signature (entry->text);

          if (*marks != '\0')
            g_string_append (out, "#. Keep ** and !! around the same words. Do not translate text in "
                                  "brackets or braces.\n");
        }
      g_string_append (out, entry->places->str);
      if (entry->context != NULL)
        put_string (out, "msgctxt", entry->context);
      put_string (out, "msgid", entry->text);
      g_string_append (out, "msgstr \"\"\n");
    }
  return g_string_free (out, FALSE);
}

int
main (int argc, char **argv)
{
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func (free_entry);
  g_autoptr (GHashTable) known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) forms = g_hash_table_new (NULL, NULL);
  List list = { entries, known, forms };
  const QuoProtocol * const *protocols = quo_protocols ();
  g_autofree char *template = NULL;
  g_autoptr (GError) error = NULL;

  if (argc < 2)
    {
      g_printerr ("usage: list-texts TEMPLATE [SCENARIO|STRATEGY|DATABASES ...]\n");
      return EXIT_FAILURE;
    }
  for (guint i = 0; protocols[i] != NULL; i++)
    add_protocol (&list, protocols[i]);
  add_shared (&list);
  for (int i = 2; i < argc; i++)
    if (!add_file (&list, argv[i], &error))
      {
        g_printerr ("%s: %s\n", argv[i], error->message);
        return EXIT_FAILURE;
      }

  template = write_template (&list);
  if (!g_file_set_contents (argv[1], template, -1, &error))
    {
      g_printerr ("%s\n", error->message);
      return EXIT_FAILURE;
    }
  return EXIT_SUCCESS;
}
