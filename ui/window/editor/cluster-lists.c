/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Links, expectations and random faults: any number of
 * them, each with the members that are declared for it. */

#include "window/editor/cluster-private.h"

#include "canvas/menus/thing-menu.h"
#include "document/preview.h"
#include "check/explanation.h"
#include "json/members.h"
#include "widget/common/parts.h"
#include "window/editor/form-group.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ROWS_MAX 8

/* A kind of item, and the function that makes the JSON of a new one. */
typedef struct
{
  const char *title;
  char       *(*make) (QuoScenario *scenario);
} Kind;

typedef struct
{
  const char *id;
  const char *path;
  const char *title;
  const char *add_edit;    /* undo label */
  const char *remove_edit; /* undo label */
  const Kind *kinds;
  QuoFormUpdate describe;  /* gives the row of an item its title and value */
} ListSpec;

static char *
member (QuoScenario *scenario, const char *path, guint nth, const char *key)
{
  g_autofree char *own = g_strdup_printf ("%s/%u/%s", path, nth, key);
  char *text = quo_scenario_value_text (scenario, own);

  return text != NULL ? text : g_strdup ("");
}

/* Returns @text as a JSON string. */
static char *
quote (const char *text)
{
  g_autoptr (JsonNode) node = json_node_init_string (json_node_alloc (), text);

  return json_to_string (node, FALSE);
}

/* Returns an item of "links" that overrides nothing yet. */
char *
quo_cluster_link_json (QuoScenario *scenario, guint from, guint to)
{
  g_autofree char *one = quo_scenario_participant (scenario, from);
  g_autofree char *other = quo_scenario_participant (scenario, to);
  g_autofree char *quoted_one = quote (one);
  g_autofree char *quoted_other = quote (other);

  return g_strdup_printf ("{ \"from\": %s, \"to\": %s }", quoted_one, quoted_other);
}

static char *
make_link (QuoScenario *scenario)
{
  if (quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario) < 2)
    return NULL;

  g_autofree char *ends = quo_cluster_link_json (scenario, 0, 1);

  ends[strlen (ends) - strlen (" }")] = '\0';
  return g_strconcat (ends, ", \"latency\": \"50ms\" }", NULL);
}

char *
quo_cluster_link_title (QuoScenario *scenario, guint nth)
{
  g_autofree char *from = member (scenario, "/network/links", nth, "from");
  g_autofree char *to = member (scenario, "/network/links", nth, "to");
  g_autofree char *one_way = member (scenario, "/network/links", nth, "one-way");

  return g_strdup_printf ("\u2066%s %s %s\u2069", from, g_str_equal (one_way, "true") ? "→" : "–",
                          to);
}

/* Lists a link's fixed delays, and names its other settings. */
static void
describe_link (GtkWidget *row, QuoDocument *document)
{
  static const char *const ends[] = { "from", "to", "one-way", NULL };
  QuoScenario *scenario = quo_document_scenario (document);
  const QuoJson *links
    = quo_json_get (quo_json_get (quo_scenario_json (scenario), "network"), "links");

  if (quo_get_index (row) >= quo_json_length (links))
    return;

  const QuoJson *link = quo_json_nth (links, quo_get_index (row));
  g_autofree char *title = quo_cluster_link_title (scenario, quo_get_index (row));
  g_autoptr (GString) value = g_string_new (NULL);

  for (guint i = 0; i < quo_json_length (link); i++)
    {
      const char *key = quo_json_key (link, i);
      gboolean is_extra = g_str_equal (key, "extra");
      gboolean is_time
        = (is_extra || g_str_equal (key, "latency")) && quo_json_get_text (link, key) != NULL;
      g_autofree char *text = is_time ? quo_time_format_short (quo_json_get_time (link, key, 0), 4)
                                      : quo_words_of (key);

      if (!g_strv_contains (ends, key))
        g_string_append_printf (value, "%s%s%s", value->len > 0 ? ", " : "", is_extra ? "+" : "",
                                text);
    }
  quo_form_group_show (QUO_FORM_GROUP (row), title, value->str, "muted");
}

static char *
make_model (QuoScenario *scenario)
{
  return g_strdup ("{ \"model\": \"linearizable\", \"verdict\": \"holds\" }");
}

static char *
make_invariant (QuoScenario *scenario)
{
  const QuoInvariantSpec *specs = quo_scenario_protocol (scenario)->declaration.invariants;

  return specs != NULL && specs[0].id != NULL
           ? g_strdup_printf ("{ \"invariant\": \"%s\", \"verdict\": \"holds\" }",
                              specs[0].id)
           : NULL;
}

static char *
make_measure (QuoScenario *scenario)
{
  return g_strdup ("{ \"measure\": \"operations-failed\", \"statistic\": \"sum\", "
                   "\"at-most\": 0 }");
}

static char *
make_count (QuoScenario *scenario)
{
  return g_strdup ("{ \"count\": { \"event\": \"lost\" }, \"at-most\": 0 }");
}

static char *
make_result (QuoScenario *scenario)
{
  g_autofree char *id = NULL;
  g_autofree char *client = NULL;

  if (quo_scenario_n_clients (scenario) == 0)
    return NULL;
  id = quo_scenario_participant (scenario, quo_scenario_n_nodes (scenario));
  client = quote (id);
  return g_strdup_printf ("{ \"client\": %s, \"nth\": 1, \"status\": \"ok\" }", client);
}

/* The role of all nodes at the end, or the first number that the protocol shows. */
static char *
make_field (QuoScenario *scenario)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  if (role >= 0 && declaration->roles != NULL)
    return g_strdup_printf ("{ \"node\": \"@all\", \"field\": \"%s\", \"is\": \"%s\" }",
                            declaration->fields[role].id, declaration->roles[0].id);
  for (guint i = 0; i < quo_declaration_n_fields (declaration); i++)
    if (declaration->fields[i].shape == QUO_SHAPE_SCALAR
        && declaration->fields[i].columns[0].type == QUO_TYPE_INT)
      return g_strdup_printf ("{ \"node\": \"@all\", \"field\": \"%s\", \"at-least\": 0 }",
                              declaration->fields[i].id);
  return NULL;
}

static char *
make_chaos (QuoScenario *scenario)
{
  return g_strdup ("{ \"do\": \"crash\", \"rate\": \"0.2/s\", \"lasts\": \"500ms\", "
                   "\"max-down\": 1 }");
}

static void
describe_chaos (GtkWidget *row, QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  g_autofree char *what = member (scenario, "/chaos", quo_get_index (row), "do");
  g_autofree char *rate = member (scenario, "/chaos", quo_get_index (row), "rate");
  g_autofree char *kind = quo_title_of (what);
  /* Translators: a kind of fault, as in "Crash, at random". */
  g_autofree char *title = g_strdup_printf (_ ("%s, at random"), kind);

  quo_form_group_show (QUO_FORM_GROUP (row), title, rate, "muted");
}

/* Returns the model that the expectation @nth only says to hold, or -1. */
static int
find_plain_model (QuoScenario *scenario, guint nth)
{
  const QuoJson *item = quo_json_nth (quo_json_get (quo_scenario_json (scenario), "expect"), nth);
  const char *model = quo_json_get_text (item, "model");
  gboolean is_qualified = quo_json_get (item, "key") != NULL
                          || quo_json_get (item, "client") != NULL
                          || g_strcmp0 (quo_json_get_text (item, "verdict"), "violated") == 0;

  return model != NULL && !is_qualified ? quo_model_find (model) : -1;
}

static char *
word_outcome (const QuoOutcome *outcome, gboolean is_model, const char **ret_tone)
{
  if (outcome->is_skipped)
    return g_strdup (_ ("skipped"));
  *ret_tone = "tone-warn";
  if (outcome->is_undecided)
    return g_strconcat ("? ", _ ("undecided"), NULL);
  *ret_tone = outcome->is_met ? "tone-good" : "tone-bad";
  if (outcome->is_met)
    return g_strconcat ("✓ ", is_model ? _ ("holds") : _ ("met"), NULL);
  return g_strconcat ("✗ ", is_model ? _ ("violated") : _ ("not met"), NULL);
}

static void
describe_expectation (GtkWidget *row, QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  QuoRun *run = quo_document_run (document);
  guint nth = quo_get_index (row);

  if (scenario == NULL || nth >= quo_scenario_n_values (scenario, "/expect"))
    return;

  int model = find_plain_model (scenario, nth);
  g_autofree char *text = quo_scenario_expectation_text (scenario, nth);
  g_autofree char *title
    = model >= 0 ? quo_capitalise (quo_model_noun ((QuoModel) model)) : g_strdup (text);
  const QuoOutcome *outcome
    = run != NULL && nth < quo_run_n_outcomes (run) ? quo_run_outcome (run, nth) : NULL;
  /* Until the rerun ends, the document has the run of the previous expectations. */
  gboolean is_known = outcome != NULL && g_str_equal (outcome->text, text)
                      && !quo_document_is_previewing (document);
  const char *tone = "muted";
  g_autofree char *value = is_known ? word_outcome (outcome, model >= 0, &tone) : g_strdup ("…");

  quo_form_group_show (QUO_FORM_GROUP (row), title, value, tone);
}

static const ListSpec lists[QUO_N_CLUSTER_LISTS] = {
  [QUO_CLUSTER_LINKS]
  = { "links", "/network/links", N_ ("Link Overrides"),
      N_ ("Add a link override"), N_ ("Remove a link override"),
      (const Kind[]){ { N_ ("Add _Latency Override"), make_link }, { NULL, NULL } },
      describe_link },
  [QUO_CLUSTER_EXPECTATIONS]
  = { "expect", "/expect", N_ ("Expectations"),
      N_ ("Add an expectation"), N_ ("Remove an expectation"),
      (const Kind[]){ { N_ ("A consistency model"), make_model },
                      { N_ ("An invariant"), make_invariant },
                      { N_ ("A node's state"), make_field },
                      { N_ ("A metric"), make_measure },
                      { N_ ("An event count"), make_count },
                      { N_ ("An operation's result"), make_result },
                      { NULL, NULL } },
      describe_expectation },
  [QUO_CLUSTER_CHAOS]
  = { "chaos", "/chaos", N_ ("Random Faults"),
      N_ ("Add a random fault"), N_ ("Remove a random fault"),
      (const Kind[]){ { N_ ("Random Faults"), make_chaos }, { NULL, NULL } }, describe_chaos },
};

static const ListSpec *
list_of (QuoFormSection *self)
{
  guint nth = 0;

  while (!g_str_equal (lists[nth].id, quo_form_section_id (self)))
    nth++;
  return &lists[nth];
}

static void
on_remove (GtkWidget *button)
{
  GtkWidget *row = gtk_widget_get_ancestor (button, QUO_TYPE_FORM_GROUP);
  QuoFormSection *section = quo_form_section_of (row);
  const ListSpec *spec = list_of (section);
  g_autofree char *path = g_strdup_printf ("%s/%u", spec->path, quo_get_index (row));
  GError *error = NULL;
  QuoScenario *next
    = quo_scenario_without_value (quo_form_section_scenario (section), path, &error);

  quo_form_section_edit (section, next, error, _ (spec->remove_edit));
}

/* An item of another kind has other members. */
static char *
sign_item (QuoScenario *scenario, gconstpointer path)
{
  const QuoKey *keys = quo_scenario_keys (scenario, path);
  g_autofree char *names = quo_cluster_sign_names (scenario, NULL);

  return g_strconcat (names, keys != NULL ? keys->name : NULL, NULL);
}

static void
fill_item (QuoFormSection *self, gconstpointer path)
{
  const QuoKey *key = quo_scenario_keys (quo_form_section_scenario (self), path);

  for (; key != NULL && key->name != NULL; key++)
    {
      g_autofree char *own = quo_cluster_path (path, key->name);

      quo_form_section_add_key (self, own, NULL);
    }
  quo_form_section_add_button (self, _ ("Remove"), G_CALLBACK (on_remove));
}

static void
add_item (QuoFormSection *self, guint nth, gconstpointer data)
{
  const ListSpec *spec = data;
  QuoDocument *document = quo_form_section_document (self);
  char *path = g_strdup_printf ("%s/%u", spec->path, nth);
  GtkWidget *fields = quo_form_section_new (
    document, &(QuoSectionSpec){ NULL, N_ ("Details"), sign_item, fill_item, path });
  GtkWidget *row = quo_form_section_add (self, quo_form_group_new (fields));

  g_object_set_data_full (G_OBJECT (fields), "quo-path", path, g_free);
  quo_set_index (row, nth);
  quo_form_follow (row, document, spec->describe);
  /* The rows do not follow a drag, so they withdraw their results when it begins. */
  if (spec == &lists[QUO_CLUSTER_EXPECTATIONS])
    g_signal_connect_object (document, "preview", G_CALLBACK (spec->describe), row,
                             G_CONNECT_SWAPPED);
}

static char *
sign (QuoScenario *scenario, gconstpointer data)
{
  return g_strdup_printf ("%u", quo_scenario_n_values (scenario, ((const ListSpec *) data)->path));
}

static void
fill (QuoFormSection *self, gconstpointer data)
{
  const ListSpec *spec = data;
  guint n = quo_scenario_n_values (quo_form_section_scenario (self), spec->path);

  quo_form_section_add_page (self, n, ROWS_MAX, add_item, spec);
  if (n == 0 && spec == &lists[QUO_CLUSTER_EXPECTATIONS])
    quo_form_section_add (self, quo_paragraph_new (_ ("None"), "form-note"));
  if (n > 0 && spec == &lists[QUO_CLUSTER_CHAOS])
    gtk_actionable_set_action_name (
      GTK_ACTIONABLE (quo_form_section_add_button (self, _ ("Convert Random Faults"), NULL)),
      "win.script-chaos");
}

/* Appends an item of the list's @kind, and unfolds its fields. */
void
quo_cluster_add_item (QuoFormSection *self, guint kind)
{
  const ListSpec *spec = list_of (self);
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint nth = quo_scenario_n_values (scenario, spec->path);
  g_autofree char *json = spec->kinds[kind].make (scenario);
  g_autofree char *part = g_strdup_printf ("%s#%s/%u", spec->id, spec->path, nth);
  GError *error = NULL;
  QuoScenario *next = NULL;

  if (json == NULL)
    error = g_error_new_literal (QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_MISSING,
                                 _ ("This type of item does not apply to this scenario."));
  else
    next = quo_scenario_with_item (scenario, spec->path, G_MAXUINT, json, &error);
  if (!quo_form_section_edit (self, next, error, _ (spec->add_edit)))
    return;
  quo_form_section_turn_to (self, nth);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.edit-part", "s", part);
}

/* Returns a new menu of the kinds of item that can be added. */
GMenuModel *
quo_cluster_list_menu (QuoClusterList list)
{
  const ListSpec *spec = &lists[list];
  GMenu *menu = g_menu_new ();

  for (guint i = 0; spec->kinds[i].title != NULL; i++)
    {
      g_autoptr (GMenuItem) item = g_menu_item_new (_ (spec->kinds[i].title), NULL);

      g_menu_item_set_action_and_target (item, "scenario.add-item", "(su)", spec->id, i);
      g_menu_append_item (menu, item);
    }
  return G_MENU_MODEL (menu);
}

GtkWidget *
quo_cluster_list_section (QuoDocument *document, QuoClusterList list)
{
  const ListSpec *spec = &lists[list];

  return quo_form_section_new (document,
                               &(QuoSectionSpec){ spec->id, spec->title, sign, fill, spec });
}
