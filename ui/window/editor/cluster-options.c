/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The protocol with its options, the network, the disks, and the scenario's own title: all
 * made from what is declared of them. */

#include "window/editor/cluster-private.h"

#include "scenario/graph.h"
#include "scenario/main-options.h"
#include "scenario/preset.h"
#include "contract/meaning.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "presenter/action-value.h"
#include "window/editor/cluster-summary.h"
#include "window/editor/distribution-field.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The room that a title and its editor share, and the limits of the editor's width, px. */
#define ROW_WIDTH        258
#define EDITOR_WIDTH_MIN 136
#define EDITOR_WIDTH_MAX 190

static const QuoDeclaration *
declaration_of (QuoFormSection *self)
{
  QuoScenario *scenario = quo_form_section_scenario (self);

  return &quo_scenario_protocol (scenario)->declaration;
}

static QuoScenario *
edit_protocol (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  const QuoProtocol *protocol = quo_protocol_find (text);

  return protocol != NULL ? quo_scenario_with_protocol (scenario, protocol, error)
                          : quo_scenario_with_value (scenario, path, text, error);
}

/* "/fault/ID": whether the protocol makes this mistake. */
static gboolean
has_fault (QuoScenario *scenario, const char *id)
{
  g_autofree char *json = quo_scenario_value_json (scenario, "/fault");
  g_autofree char *quoted = g_strdup_printf ("\"%s\"", id);

  return json != NULL && strstr (json, quoted) != NULL;
}

static char *
read_fault (QuoScenario *scenario, const char *path)
{
  return g_strdup (has_fault (scenario, path + strlen ("/fault/")) ? "true" : "false");
}

static QuoScenario *
edit_fault (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  const QuoFaultSpec *faults = quo_scenario_protocol (scenario)->declaration.faults;
  const char *changed = path + strlen ("/fault/");
  g_autoptr (GString) list = g_string_new ("[");

  for (guint i = 0; faults[i].id != NULL; i++)
    if (g_str_equal (faults[i].id, changed) ? g_str_equal (text, "true")
                                            : has_fault (scenario, faults[i].id))
      g_string_append_printf (list, "%s\"%s\"", list->len > 1 ? ", " : "", faults[i].id);
  g_string_append_c (list, ']');
  if (list->len > 2)
    return quo_scenario_with_value_json (scenario, "/fault", list->str, error);

  g_autofree char *old = quo_scenario_value_json (scenario, "/fault");

  return old != NULL ? quo_scenario_without_value (scenario, "/fault", error)
                     : quo_scenario_ref (scenario);
}

static char *
explain_option (QuoScenario *scenario, const char *path, const char *value)
{
  const QuoSemantics *semantics = quo_semantics_of (&quo_scenario_protocol (scenario)->declaration);

  for (const QuoGuideSpec *row = semantics->guide; row != NULL && row->option != NULL; row++)
    if (g_str_equal (row->option, path + strlen ("/options/")) && row->value != NULL
        && g_strcmp0 (row->value, value) == 0)
      return g_strdup (_ (row->effect));
  return NULL;
}

static QuoScenario *
edit_option (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  return quo_scenario_with_option (scenario, path + strlen ("/options/"), text, error);
}

static char *
read_in_effect (QuoScenario *scenario, const char *path)
{
  const QuoMainOption *option = quo_main_option_find (&quo_scenario_protocol (scenario)->declaration,
                                                      path + strlen ("/options/"));

  /* The field outlives a change of the protocol until its section is filled again. */
  if (option == NULL)
    return NULL;
  return g_strdup_printf ("%" G_GINT64_FORMAT, quo_scenario_option_in_effect (scenario, option));
}

static void
add_option (QuoFormSection *self, const QuoOptionSpec *option, int width)
{
  const QuoMainOption *declared = quo_main_option_find (declaration_of (self), option->id);
  const char *zero = declared != NULL ? declared->zero : NULL;
  gboolean is_number = declared != NULL && option->type == QUO_OPTION_INT;
  g_autofree char *path = g_strconcat ("/options/", option->id, NULL);
  g_autofree char *title = quo_option_title (declaration_of (self), option);
  g_auto (GStrv) titles = quo_option_list_value_titles (option);
  g_auto (GStrv) nodes = option->type == QUO_OPTION_NODE
                           ? quo_form_choices (quo_form_section_scenario (self), "node")
                           : NULL;

  quo_form_section_add_field (self, &(QuoEntrySpec){
                                      .path = path,
                                      .title = title,
                                      .help = option->summary,
                                      .option = option,
                                      .choices = (const char *const *) nodes,
                                      .initial = option->initial != NULL ? option->initial : "",
                                      .explain = explain_option,
                                      .edit = edit_option,
                                      .read = is_number ? read_in_effect : NULL,
                                      .titles = (const char *const *) titles,
                                      .hint = zero != NULL ? _ (zero) : NULL,
                                      .is_brief = TRUE,
                                      .width = width,
                                    });
}

static int
measure_title (QuoFormSection *self, const char *title)
{
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), title);
  int width = 0;

  pango_layout_get_pixel_size (layout, &width, NULL);
  return width;
}

/* The unfolded editors form a column, which takes the room that the longest title leaves. */
static int
choose_editor_width (QuoFormSection *self, GPtrArray *options)
{
  int longest = measure_title (self, _ ("Protocol"));

  for (guint i = 0; i < options->len; i++)
    {
      const QuoOptionSpec *option = options->pdata[i];
      g_autofree char *title = quo_option_title (declaration_of (self), option);
      int width = option->type == QUO_OPTION_BOOL ? 0 : measure_title (self, title);

      longest = MAX (longest, width);
    }
  return CLAMP (ROW_WIDTH - longest, EDITOR_WIDTH_MIN, EDITOR_WIDTH_MAX);
}

/* This switch changes the diagrams, but not the scenario. */
static void
add_lamport_switch (QuoFormSection *self)
{
  const char *title = _ ("Lamport timestamps");
  GtkWidget *line = quo_form_section_add (self, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  GtkWidget *toggle = g_object_new (GTK_TYPE_SWITCH, "action-name", "clocks.lamport", "valign",
                                    GTK_ALIGN_CENTER, NULL);

  gtk_widget_add_css_class (line, "form-switch");
  gtk_widget_set_tooltip_text (line, _ ("Shows each event’s Lamport timestamp in the diagrams"));
  quo_box_add (line, quo_paragraph_new (title, NULL));
  quo_set_name (quo_box_add (line, toggle), title);
}

static char *
explain_setting (QuoScenario *scenario, const char *setting, const char *value)
{
  if (value != NULL)
    return g_strdup (quo_preset_explain (scenario, setting, value));

  char *by_client = quo_preset_get_by_client (scenario, setting);

  return by_client != NULL
           ? by_client
           : g_strdup (_ ("Custom: the options and clients match none of these values"));
}

static void
add_setting (QuoFormSection *self, const char *setting)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  g_auto (GStrv) values = quo_preset_values (scenario, setting);
  g_autofree char *equivalents = quo_preset_equivalents (scenario, setting);
  const QuoForm form = { .kind = QUO_FORM_ENUM, .values = (const char *const *) values };
  GtkWidget *field = quo_form_field_new (quo_form_section_document (self),
                                         &(QuoEntrySpec){
                                           .path = setting,
                                           .title = setting,
                                           .tooltip = equivalents,
                                           .form = values[0] != NULL ? &form : NULL,
                                           .titles = form.values,
                                           .edit = quo_preset_set,
                                           .read = quo_preset_get,
                                           .explain = explain_setting,
                                           .unit = values[0] != NULL ? NULL : "",
                                           .is_wide = TRUE,
                                         });

  quo_form_section_add (self, field);
}

static char *
sign_options (QuoScenario *scenario, gconstpointer data)
{
  g_autofree char *preset = quo_scenario_value_json (scenario, "/preset");
  g_autofree char *names = quo_cluster_sign_names (scenario, NULL);
  g_autoptr (GPtrArray) leading = quo_scenario_leading_options (scenario);
  GString *text = g_string_new (names);

  for (guint i = 0; i < leading->len; i++)
    g_string_append_printf (text, "%s ", ((const QuoOptionSpec *) leading->pdata[i])->id);
  g_string_append (text, preset != NULL ? preset : "");
  return g_string_free (text, FALSE);
}

static void
add_protocol (QuoFormSection *self, int width)
{
  const QuoDeclaration *declaration = declaration_of (self);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autoptr (GPtrArray) titles = g_ptr_array_new ();

  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      g_ptr_array_add (ids, (gpointer) quo_protocols ()[i]->declaration.id);
      g_ptr_array_add (titles, (gpointer) _ (quo_protocols ()[i]->declaration.title));
    }
  g_ptr_array_add (ids, NULL);

  const QuoForm form = { .kind = QUO_FORM_ENUM,
                         .values = (const char *const *) ids->pdata };

  quo_form_section_add_field (self, &(QuoEntrySpec){
                                      .path = "/protocol",
                                      .title = _ ("Protocol"),
                                      .help = declaration->summary,
                                      .form = &form,
                                      .titles = (const char *const *) titles->pdata,
                                      .initial = declaration->id,
                                      .edit = edit_protocol,
                                      .read = quo_scenario_value_text,
                                      .is_brief = TRUE,
                                      .width = width,
                                    });
}

static void
fill_consistency (QuoFormSection *self, gconstpointer data)
{
  g_auto (GStrv) settings = quo_preset_settings (quo_form_section_scenario (self));
  g_autoptr (GPtrArray) leading = quo_scenario_leading_options (quo_form_section_scenario (self));
  g_autofree char *database
    = quo_scenario_value_text (quo_form_section_scenario (self), "/preset/database");
  int width = choose_editor_width (self, leading);

  add_protocol (self, width);
  if (database != NULL && settings[0] != NULL)
    {
      g_autofree char *heading = g_strdup_printf (_ ("%s settings"), database);

      quo_form_section_add (self, quo_paragraph_new (heading, "form-heading"));
    }
  for (guint i = 0; i < QUO_MAIN_OPTIONS_MAX && settings[i] != NULL; i++)
    add_setting (self, settings[i]);
  for (guint i = 0; i < leading->len; i++)
    add_option (self, leading->pdata[i], width);
  if (quo_declaration_find_use (declaration_of (self), QUO_USE_LAMPORT) >= 0)
    add_lamport_switch (self);
}

GtkWidget *
quo_cluster_consistency_section (QuoDocument *document)
{
  return quo_form_section_new (
    document, &(QuoSectionSpec){ "consistency", N_ ("Protocol"), sign_options, fill_consistency });
}

static void
fill_faults (QuoFormSection *self, gconstpointer data)
{
  static const QuoForm truth = { .kind = QUO_FORM_BOOL };

  for (const QuoFaultSpec *fault = data; fault->id != NULL; fault++)
    {
      g_autofree char *path = g_strconcat ("/fault/", fault->id, NULL);
      g_autofree char *title = quo_title_of (fault->id);

      quo_form_section_add_field (self, &(QuoEntrySpec){
                                          .path = path,
                                          .title = title,
                                          .help = fault->summary,
                                          .form = &truth,
                                          .edit = edit_fault,
                                          .read = read_fault,
                                        });
    }
}

static void
fill_preset_limits (QuoFormSection *self, gconstpointer data)
{
  g_auto (GStrv) limits = quo_preset_limits (quo_form_section_scenario (self));
  g_autofree char *text = g_strjoinv ("\n\n", limits);

  quo_form_section_add (self, quo_paragraph_new (text, "muted"));
}

static char *
sign_protocol (QuoScenario *scenario, gconstpointer data)
{
  return g_strdup (quo_scenario_protocol (scenario)->declaration.id);
}

static void
on_defaults (GtkWidget *button)
{
  QuoFormSection *self = quo_form_section_of (button);
  QuoScenario *scenario = quo_form_section_scenario (self);
  GError *error = NULL;

  if (quo_scenario_n_values (scenario, "/options") == 0)
    return;

  QuoScenario *next = quo_scenario_without_value (scenario, "/options", &error);

  quo_form_section_edit (self, next, error, _ ("Reset all options"));
}

static void
fill_options (QuoFormSection *self, gconstpointer data)
{
  const QuoOptionSpec *options = declaration_of (self)->options;
  const QuoFaultSpec *faults = declaration_of (self)->faults;
  g_auto (GStrv) settings = quo_preset_settings (quo_form_section_scenario (self));
  g_auto (GStrv) limits = quo_preset_limits (quo_form_section_scenario (self));
  g_autoptr (GPtrArray) leading = quo_scenario_leading_options (quo_form_section_scenario (self));

  for (guint i = QUO_MAIN_OPTIONS_MAX; i < g_strv_length (settings); i++)
    add_setting (self, settings[i]);
  if (limits[0] != NULL)
    quo_form_section_add_folded (
      self, &(QuoSectionSpec){ NULL, N_ ("Not modelled"), NULL, fill_preset_limits });
  if (faults != NULL && faults[0].id != NULL)
    quo_form_section_add_folded (
      self, &(QuoSectionSpec){ NULL, N_ ("Injected bugs"), NULL, fill_faults, faults });
  if (options == NULL || options[0].id == NULL)
    {
      quo_form_section_add (self, quo_paragraph_new (_ ("This protocol has no options."), "muted"));
      return;
    }
  for (guint i = 0; options[i].id != NULL; i++)
    if (!g_ptr_array_find (leading, &options[i], NULL))
      add_option (self, &options[i], EDITOR_WIDTH_MIN);
  quo_form_section_add_button (self, _ ("Defa_ults"), G_CALLBACK (on_defaults));
}

GtkWidget *
quo_cluster_options_section (QuoDocument *document)
{
  return quo_form_section_new (
    document, &(QuoSectionSpec){ "options", N_ ("More options"), sign_options, fill_options });
}

/* The kinds of topology, each with its initial parameters. */
static const struct
{
  const char *id;
  const char *detail;
} topologies[] = {
  { "complete", "{}" },
  { "ring", "{}" },
  { "star", "{}" },
  { "grid", "{}" },
  { "tree", "{}" },
  { "random-regular", "{ \"degree\": 2 }" },
  { "erdos-renyi", "{ \"p\": 0.5 }" },
  { "small-world", "{ \"degree\": 2, \"rewire\": 0.1 }" },
  { "scale-free", "{ \"links\": 1 }" },
  { "links", NULL },
};

static const char *
topology_of (QuoScenario *scenario)
{
  g_autofree char *text = quo_scenario_value_text (scenario, "/network/topology");

  for (guint i = 0; text != NULL && i < G_N_ELEMENTS (topologies); i++)
    {
      g_autofree char *path = g_strconcat ("/network/topology/", topologies[i].id, NULL);
      g_autofree char *detail = quo_scenario_value_json (scenario, path);

      if (detail != NULL || g_str_equal (text, topologies[i].id))
        return topologies[i].id;
    }
  return "complete";
}

static char *
read_topology (QuoScenario *scenario, const char *path)
{
  return g_strdup (topology_of (scenario));
}

static QuoScenario *
edit_topology (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  g_autofree char *regions
    = quo_scenario_value_json (scenario, "/network/topology/regions");
  const char *detail = "{}";

  for (guint i = 0; i < G_N_ELEMENTS (topologies); i++)
    if (g_str_equal (topologies[i].id, text))
      detail = topologies[i].detail;
  if (detail == NULL)
    return quo_scenario_with_listed_links (scenario, error);

  g_autofree char *json = g_strdup_printf ("{ \"%s\": %s%s%s }", text, detail,
                                           regions != NULL ? ", \"regions\": " : "",
                                           regions != NULL ? regions : "");

  return quo_scenario_with_value_json (scenario, path, json, error);
}

static char *
sign_network (QuoScenario *scenario, gconstpointer data)
{
  g_autofree char *names = quo_cluster_sign_names (scenario, NULL);

  return g_strconcat (names, topology_of (scenario), NULL);
}

/* Adds the latency of the message or write type @id. */
static void
add_kind (QuoFormSection *self, const char *parent, const char *id, const char *summary)
{
  const QuoKey *latency = quo_scenario_key (quo_form_section_scenario (self), "/network/latency");
  g_autofree char *path = quo_cluster_path (parent, id);
  QuoEntrySpec spec = { .path = path, .title = id, .help = summary, .form = latency->form };

  quo_form_section_add (self, quo_distribution_field_new (quo_form_section_document (self), &spec));
}

static void
fill_messages (QuoFormSection *self, gconstpointer data)
{
  for (const QuoMessageSpec *message = data; message->id != NULL; message++)
    add_kind (self, "/network/messages", message->id, message->summary);
}

static void
fill_latency (QuoFormSection *self, gconstpointer data)
{
  const QuoMessageSpec *messages = declaration_of (self)->messages;

  quo_form_section_add_key (self, "/network/latency", NULL);
  quo_form_section_add_key (self, "/network/client-latency", NULL);
  quo_form_section_add (self, quo_cluster_medians_new (quo_form_section_document (self)));
  if (messages != NULL)
    quo_form_section_add_folded (self, &(QuoSectionSpec){ NULL, N_ ("Settings by message type"),
                                                          NULL, fill_messages, messages });
}

GtkWidget *
quo_cluster_latency_section (QuoDocument *document)
{
  return quo_form_section_new (
    document, &(QuoSectionSpec){ "network", N_ ("Latency"), sign_protocol, fill_latency });
}

static void
fill_writes (QuoFormSection *self, gconstpointer data)
{
  for (const QuoWriteSpec *write = data; write->id != NULL; write++)
    add_kind (self, "/disk/writes", write->id, write->summary);
}

/* "A, B | B, C" as pairs of nodes. */
static QuoScenario *
edit_pairs (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  g_autoptr (JsonNode) pairs = quo_action_value_from_text (NULL, "groups", text);
  g_autofree char *json = *text != '\0' ? json_to_string (pairs, FALSE) : g_strdup ("[]");

  return quo_scenario_with_value_json (scenario, path, json, error);
}

static void
fill_network (QuoFormSection *self, gconstpointer data)
{
  static const char *const hidden[]
    = { "latency", "client-latency", "topology", "links", "messages", NULL };
  static const char *ids[G_N_ELEMENTS (topologies) + 1];
  static const QuoForm form = { .kind = QUO_FORM_ENUM, .values = ids };
  QuoDocument *document = quo_form_section_document (self);
  const QuoWriteSpec *writes = declaration_of (self)->writes;
  const char *kind = topology_of (quo_document_scenario (document));
  g_autofree char *path = g_strconcat ("/network/topology/", kind, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (topologies); i++)
    ids[i] = topologies[i].id;
  quo_form_section_add_keys (self, "/network", hidden);
  quo_form_section_add_field (self, &(QuoEntrySpec){
                                      .path = "/network/topology",
                                      .title = _ ("Neighbours"),
                                      .help = N_ ("Topology"),
                                      .form = &form,
                                      .initial = "complete",
                                      .edit = edit_topology,
                                      .read = read_topology,
                                    });
  if (g_str_equal (kind, "links"))
    quo_form_section_add_field (self, &(QuoEntrySpec){
                                        .path = path,
                                        .title = _ ("Pairs"),
                                        .help = N_ ("Pairs of neighbours, for example A, B | B, C"),
                                        .edit = edit_pairs,
                                        .is_wide = TRUE,
                                      });
  else
    quo_form_section_add_keys (self, path, NULL);
  quo_form_section_add_key (self, "/disk/sync", _ ("Disk latency"));
  if (writes != NULL)
    quo_form_section_add_folded (
      self, &(QuoSectionSpec){ NULL, N_ ("Settings by write type"), NULL, fill_writes, writes });
}

GtkWidget *
quo_cluster_network_section (QuoDocument *document)
{
  return quo_form_section_new (document, &(QuoSectionSpec){ "disk", N_ ("Network and disks"),
                                                            sign_network, fill_network });
}

static void
fill_limits (QuoFormSection *self, gconstpointer data)
{
  static const char *const shown[] = { "limits", "monitor", "ending", NULL };
  const QuoKey *keys = quo_scenario_keys (quo_form_section_scenario (self), "");
  g_autoptr (GPtrArray) hidden = g_ptr_array_new ();

  for (; keys->name != NULL; keys++)
    if (!g_strv_contains (shown, keys->name))
      g_ptr_array_add (hidden, (gpointer) keys->name);
  g_ptr_array_add (hidden, NULL);
  quo_form_section_add_keys (self, "", (const char *const *) hidden->pdata);
}

static void
fill_title (QuoFormSection *self, gconstpointer data)
{
  static const char *const texts[] = { "/title", "/summary" };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      const QuoKey *key = quo_scenario_key (quo_form_section_scenario (self), texts[i]);
      g_autofree char *title = quo_title_of (key->name);

      quo_form_section_add_field (
        self, &(QuoEntrySpec){ texts[i], title, .form = key->form, .is_wide = TRUE });
    }
  quo_form_section_add_key (self, "/seed", NULL);
  gtk_actionable_set_action_name (
    GTK_ACTIONABLE (quo_form_section_add_button (self, _ ("Another Seed"), NULL)), "win.reseed");
  quo_form_section_add_key (self, "/until", _ ("Duration"));
  quo_form_section_add_key (self, "/automatic-until", _ ("Run until it settles"));
  quo_form_section_add_folded (
    self, &(QuoSectionSpec){ NULL, N_ ("Limits and end-of-run settings"), NULL, fill_limits });
}

GtkWidget *
quo_cluster_title_section (QuoDocument *document)
{
  return quo_form_section_new (document, &(QuoSectionSpec){ "title", N_ ("Title and Duration"),
                                                            NULL, fill_title, NULL });
}
