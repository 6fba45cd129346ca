/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/thing-form.h"

#include "scenario/graph.h"
#include "widget/common/parts.h"
#include "window/editor/cluster-private.h"
#include "json/members.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define LINKS   "/network/links"
#define REGIONS "/network/topology/regions"

/* The sections of a form share its thing as their data. */
static guint64
index_of (gconstpointer thing)
{
  return quo_thing_index (*(const guint64 *) thing);
}

static guint
count_participants (QuoScenario *scenario)
{
  return quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario);
}

static char *
path_of (QuoScenario *scenario, guint participant)
{
  guint n_nodes = quo_scenario_n_nodes (scenario);

  return participant < n_nodes ? g_strdup_printf ("/nodes/%u", participant)
                               : g_strdup_printf ("/clients/%u", participant - n_nodes);
}

/* Returns the participant that a path such as "/nodes/2/id" is about. */
static guint
participant_at (QuoScenario *scenario, const char *path)
{
  guint nth = (guint) g_ascii_strtoull (strchr (path + 1, '/') + 1, NULL, 10);
  guint first = g_str_has_prefix (path, "/clients/") ? quo_scenario_n_nodes (scenario) : 0;

  return MIN (first + nth, count_participants (scenario) - 1);
}

static QuoScenario *
edit_name (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  return quo_scenario_with_name (scenario, participant_at (scenario, path), text, error);
}

static char *
read_name (QuoScenario *scenario, const char *path)
{
  return quo_scenario_participant (scenario, participant_at (scenario, path));
}

static void
add_member (QuoFormSection *self, const char *parent, const char *key, const char *title)
{
  g_autofree char *path = g_strconcat (parent, "/", key, NULL);

  quo_form_section_add_key (self, path, title);
}

static void
on_remove (GtkWidget *button)
{
  QuoFormSection *section = quo_form_section_of (button);
  const char *path = g_object_get_data (G_OBJECT (button), "quo-path");
  GError *error = NULL;
  QuoScenario *next
    = quo_scenario_without_value (quo_form_section_scenario (section), path, &error);

  quo_form_section_edit (section, next, error, gtk_button_get_label (GTK_BUTTON (button)));
}

static void
update_removal (GtkWidget *button, QuoDocument *document)
{
  const char *path = g_object_get_data (G_OBJECT (button), "quo-path");

  gtk_widget_set_sensitive (button,
                            quo_scenario_n_values (quo_document_scenario (document), path) > 0);
}

/* Adds a button that removes the object at @path. */
static void
add_removal (QuoFormSection *self, const char *label, const char *path)
{
  GtkWidget *button = quo_form_section_add_button (self, label, G_CALLBACK (on_remove));

  g_object_set_data_full (G_OBJECT (button), "quo-path", g_strdup (path), g_free);
  quo_form_follow (button, quo_form_section_document (self), update_removal);
}

/* Swaps the selected node with its neighbour in the list, and keeps it selected. */
static void
on_move (GtkWidget *button)
{
  QuoFormSection *section = quo_form_section_of (button);
  QuoDocument *document = quo_form_section_document (section);
  QuoScenario *scenario = quo_document_scenario (document);
  guint from = quo_get_index (section), to = quo_get_index (button);
  g_autofree char *id = quo_scenario_participant (scenario, from);
  g_autofree char *name = g_strdup_printf (_ ("Move %s"), id);
  GError *error = NULL;
  QuoScenario *next = quo_scenario_with_item_moved (scenario, "/nodes", from, to, &error);

  if (quo_form_section_edit (section, next, error, name))
    quo_document_select (document, quo_thing_id (QUO_THING_PARTICIPANT, to));
}

static void
add_move (GtkWidget *line, const char *icon, const char *name, guint to, gboolean is_possible)
{
  GtkWidget *button = quo_box_add (line, quo_form_icon_button (icon, name));

  quo_set_index (button, to);
  gtk_widget_set_sensitive (button, is_possible);
  g_signal_connect (button, "clicked", G_CALLBACK (on_move), NULL);
}

static void
add_order (QuoFormSection *self, guint node)
{
  guint n = quo_scenario_n_nodes (quo_form_section_scenario (self));
  GtkWidget *line = quo_form_section_add (self, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4));
  g_autofree char *place = g_strdup_printf (C_ ("position in a list", "%u of %u"), node + 1, n);

  quo_set_index (self, node);
  gtk_widget_add_css_class (line, "form-pager");
  quo_box_add (line, quo_paragraph_new (_ ("Place in the list"), NULL));
  quo_box_add (line, quo_label_new (place, "muted"));
  add_move (line, "go-up-symbolic", _ ("Move up"), MAX (node, 1) - 1, node > 0);
  add_move (line, "go-down-symbolic", _ ("Move down"), node + 1, node + 1 < n);
}

static void
add_region (QuoFormSection *self, const char *parent)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint n = quo_scenario_n_values (scenario, REGIONS);
  g_autofree const char **names = g_new0 (const char *, n + 1);
  g_autofree char *path = g_strconcat (parent, "/region", NULL);

  for (guint i = 0; i < n; i++)
    names[i] = quo_scenario_value_name (scenario, REGIONS, i);
  if (n > 0)
    quo_form_section_add_field (self,
                                &(QuoEntrySpec){ path, _ ("Region"), .choices = names,
                                                 .form = quo_scenario_key (scenario, path)->form });
}

/* The file does not list the client that runs the operations without one. */
static QuoScenario *
prepare_participant (QuoScenario *scenario, gconstpointer thing, GError **error)
{
  guint participant = (guint) index_of (thing);
  gboolean is_client
    = participant >= quo_scenario_n_nodes (scenario) && participant < count_participants (scenario);

  return is_client ? quo_scenario_with_listed_client (scenario, participant, error)
                   : quo_scenario_ref (scenario);
}

static void
fill_workload (QuoFormSection *self, gconstpointer thing)
{
  static const char *const shown[] = { "rate", "reads", NULL };
  g_autofree char *client = path_of (quo_form_section_scenario (self), (guint) index_of (thing));
  g_autofree char *path = g_strconcat (client, "/workload", NULL);

  add_removal (self, _ ("Remove Workload"), path);
  quo_form_section_add_keys (self, path, shown);
}

static void
fill_policies (QuoFormSection *self, gconstpointer thing)
{
  static const char *const shown[] = { "id", "at", "read-from", "workload", NULL };
  g_autofree char *path = path_of (quo_form_section_scenario (self), (guint) index_of (thing));

  quo_form_section_add_keys (self, path, shown);
}

static void
fill_clock (QuoFormSection *self, gconstpointer thing)
{
  g_autofree char *path = path_of (quo_form_section_scenario (self), (guint) index_of (thing));

  add_member (self, path, "clock/offset", _ ("Clock offset"));
  add_member (self, path, "clock/drift", _ ("Clock drift"));
}

static char *
sign_participant (QuoScenario *scenario, gconstpointer thing)
{
  g_autofree char *names = quo_cluster_sign_names (scenario, NULL);
  g_autofree char *regions = quo_scenario_value_json (scenario, REGIONS);

  return g_strconcat (names, regions, NULL);
}

static void
fill_participant (QuoFormSection *self, gconstpointer thing)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint participant = (guint) index_of (thing);
  g_autofree char *path = path_of (scenario, participant);
  g_autofree char *id = g_strconcat (path, "/id", NULL);

  if (participant >= count_participants (scenario))
    return;
  quo_form_section_add_field (self, &(QuoEntrySpec){ id, _ ("Name"), .edit = edit_name,
                                                     .read = read_name });
  if (participant < quo_scenario_n_nodes (scenario))
    {
      add_region (self, path);
      add_order (self, participant);
      quo_form_section_add_folded (self, &(QuoSectionSpec){ NULL, N_ ("Clock"), NULL, fill_clock,
                                                            thing });
      return;
    }
  add_member (self, path, "at", _ ("Local node"));
  add_member (self, path, "read-from", _ ("Reads from"));
  add_member (self, path, "workload/rate", _ ("Rate"));
  add_member (self, path, "workload/reads", _ ("Reads"));
  quo_form_section_add_folded (self, &(QuoSectionSpec){ NULL, N_ ("Workload"), NULL, fill_workload,
                                                        thing, prepare_participant });
  quo_form_section_add_folded (self,
                               &(QuoSectionSpec){ NULL, N_ ("More options"), NULL, fill_policies,
                                                  thing, prepare_participant });
}

static gboolean
has_ends (QuoScenario *scenario, guint64 link)
{
  return MAX (quo_thing_link_from (link), quo_thing_link_to (link)) < count_participants (scenario);
}

/* Returns the indices of the overrides of @link, in either direction. Without any, it has the index
 * that a new one would get. */
static GArray *
find_overrides (QuoScenario *scenario, guint64 link)
{
  const QuoJson *links
    = quo_json_get (quo_json_get (quo_scenario_json (scenario), "network"), "links");
  GArray *found = g_array_new (FALSE, FALSE, sizeof (guint));
  int a = (int) quo_thing_link_from (link), b = (int) quo_thing_link_to (link);
  guint n = quo_json_length (links);

  for (guint i = 0; i < n; i++)
    {
      int from = quo_scenario_find (scenario, quo_json_get_text (quo_json_nth (links, i), "from"));
      int to = quo_scenario_find (scenario, quo_json_get_text (quo_json_nth (links, i), "to"));

      if (MIN (from, to) == MIN (a, b) && MAX (from, to) == MAX (a, b))
        g_array_append_val (found, i);
    }
  if (found->len == 0)
    g_array_append_val (found, n);
  return found;
}

/* The first edit of a link adds its override. */
static QuoScenario *
prepare_link (QuoScenario *scenario, gconstpointer thing, GError **error)
{
  guint64 link = index_of (thing);
  g_autoptr (GArray) overrides = find_overrides (scenario, link);
  gboolean is_listed
    = g_array_index (overrides, guint, 0) < quo_scenario_n_values (scenario, LINKS);

  if (is_listed || !has_ends (scenario, link))
    return quo_scenario_ref (scenario);

  g_autofree char *json
    = quo_cluster_link_json (scenario, quo_thing_link_from (link), quo_thing_link_to (link));

  return quo_scenario_with_item (scenario, LINKS, G_MAXUINT, json, error);
}

static char *
sign_link (QuoScenario *scenario, gconstpointer thing)
{
  g_autoptr (GArray) overrides = find_overrides (scenario, index_of (thing));
  g_autofree char *names = quo_cluster_sign_names (scenario, NULL);
  GString *text = g_string_new (names);

  for (guint i = 0; i < overrides->len; i++)
    g_string_append_printf (text, " %u", g_array_index (overrides, guint, i));
  return g_string_free (text, FALSE);
}

static void
update_link_heading (GtkWidget *label, QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  guint nth = quo_get_index (label);
  g_autofree char *ends = quo_cluster_link_title (scenario, nth);
  /* Translators: the ends of a link, as in "A → B". */
  g_autofree char *text = g_strdup_printf (_ ("Overrides for %s"), ends);

  gtk_label_set_text (GTK_LABEL (label),
                      nth < quo_scenario_n_values (scenario, LINKS) ? text : _ ("No overrides"));
}

static void
fill_link (QuoFormSection *self, gconstpointer thing)
{
  static const char *const keys[]
    = { "latency", "loss", "duplicate", "bandwidth", "fifo", "one-way" };
  QuoScenario *scenario = quo_form_section_scenario (self);
  g_autoptr (GArray) overrides = find_overrides (scenario, index_of (thing));

  for (guint i = 0; has_ends (scenario, index_of (thing)) && i < overrides->len; i++)
    {
      guint nth = g_array_index (overrides, guint, i);
      g_autofree char *path = g_strdup_printf (LINKS "/%u", nth);
      GtkWidget *heading = quo_form_section_add (self, quo_paragraph_new ("", "form-note"));

      quo_set_index (heading, nth);
      quo_form_follow (heading, quo_form_section_document (self), update_link_heading);
      add_member (self, path, "extra", _ ("Extra delay"));
      for (guint k = 0; k < G_N_ELEMENTS (keys); k++)
        add_member (self, path, keys[k], NULL);
      add_removal (self, _ ("Remove Overrides"), path);
    }
}

GtkWidget *
quo_thing_form_new (QuoDocument *document, guint64 thing)
{
  static const QuoSectionSpec participant
    = { NULL, N_ ("Settings"), sign_participant, fill_participant, NULL, prepare_participant };
  static const QuoSectionSpec link
    = { NULL, N_ ("Link Overrides"), sign_link, fill_link, NULL, prepare_link };
  QuoThing kind = quo_thing_kind (thing);

  if (quo_document_scenario (document) == NULL
      || (kind != QUO_THING_PARTICIPANT && kind != QUO_THING_LINK))
    return NULL;

  QuoSectionSpec spec = kind == QUO_THING_LINK ? link : participant;
  guint64 *data = g_memdup2 (&thing, sizeof thing);

  spec.data = data;

  GtkWidget *form = quo_form_section_new (document, &spec);

  g_object_set_data_full (G_OBJECT (form), "quo-thing", data, g_free);
  return form;
}
