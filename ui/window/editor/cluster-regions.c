/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The regions, each with how long a message takes from there to the others. */

#include "window/editor/cluster-private.h"

#include "widget/common/parts.h"
#include "presenter/field-units.h"
#include "window/editor/form-group.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define REGIONS "/network/topology/regions"

#define ROWS_MAX 8

static char *
cell_path (const char *from, const char *to)
{
  g_autofree char *row = quo_cluster_path (REGIONS, from);

  return quo_cluster_path (row, to);
}

/* The last two steps of a cell's path, the other way round. */
static char *
mirror_of (const char *path)
{
  g_auto (GStrv) steps = g_strsplit (path + strlen (REGIONS "/"), "/", 2);

  return g_strconcat (REGIONS "/", steps[1], "/", steps[0], NULL);
}

/* A direction without its own latency has that of the opposite direction. */
static char *
read_cell (QuoScenario *scenario, const char *path)
{
  g_autofree char *mirror = mirror_of (path);
  char *own = quo_scenario_value_text (scenario, path);

  return own != NULL ? own : quo_scenario_value_text (scenario, mirror);
}

/* A latency that the file gives once for both directions is edited there. */
static QuoScenario *
edit_cell (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  g_autofree char *mirror = mirror_of (path);
  g_autofree char *own = quo_scenario_value_json (scenario, path);
  g_autofree char *back = quo_scenario_value_json (scenario, mirror);
  const char *where = own == NULL && back != NULL ? mirror : path;

  if (*text != '\0')
    return quo_scenario_with_value (scenario, where, text, error);
  return own != NULL || back != NULL ? quo_scenario_without_value (scenario, where, error)
                                     : quo_scenario_ref (scenario);
}

static QuoScenario *
edit_region (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  guint nth = (guint) g_ascii_strtoull (path, NULL, 10);
  const char *old_name = quo_scenario_value_name (scenario, REGIONS, nth);

  if (*text == '\0')
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_MISSING,
                           _ ("a region must have a name"));
      return NULL;
    }
  return g_strcmp0 (old_name, text) == 0
           ? quo_scenario_ref (scenario)
           : quo_scenario_with_region (scenario, old_name, text, error);
}

static char *
read_region (QuoScenario *scenario, const char *path)
{
  return g_strdup (quo_scenario_value_name (scenario, REGIONS,
                                            (guint) g_ascii_strtoull (path, NULL, 10)));
}

static char *
sign_names (QuoScenario *scenario, gconstpointer data)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < quo_scenario_n_values (scenario, REGIONS); i++)
    g_string_append_printf (names, "%s\n", quo_scenario_value_name (scenario, REGIONS, i));
  return g_strdup (names->str);
}

static void
on_remove (GtkWidget *button)
{
  QuoFormSection *section = quo_form_section_of (button);
  QuoScenario *scenario = quo_form_section_scenario (section);
  const char *region = g_object_get_data (G_OBJECT (button), "quo-region");
  g_autofree char *name = g_strdup_printf (_ ("Remove %s"), region);
  GError *error = NULL;
  QuoScenario *next = quo_scenario_with_region (scenario, region, NULL, &error);

  quo_form_section_edit (section, next, error, name);
}

static void
add_latency (QuoFormSection *self, guint nth, gconstpointer data)
{
  const char *from = data;
  const char *to = quo_scenario_value_name (quo_form_section_scenario (self), REGIONS, nth);
  gboolean is_local = g_str_equal (from, to);
  g_autofree char *path = cell_path (from, to);
  g_autofree char *name = is_local
                            ? g_strdup_printf (_ ("One-way latency within %s"), from)
                            : g_strdup_printf (_ ("One-way latency from %s to %s"), from, to);

  quo_form_section_add_field (self, &(QuoEntrySpec){
                                      .path = path,
                                      .title = name,
                                      .label = to,
                                      .help = name,
                                      .unit = QUO_TIME_UNIT,
                                      .edit = edit_cell,
                                      .read = read_cell,
                                      .is_brief = TRUE,
                                    });
}

static void
fill_region (QuoFormSection *self, gconstpointer data)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  const char *region = quo_scenario_value_name (scenario, REGIONS, quo_get_index (self));

  if (region == NULL)
    return;

  g_autofree char *number = g_strdup_printf ("%u", quo_get_index (self));
  g_autofree char *title = g_strdup_printf (_ ("Name of region %s"), region);

  quo_form_section_add_field (self, &(QuoEntrySpec){ number, title, .label = _ ("Name"),
                                                     .edit = edit_region, .read = read_region });
  quo_form_section_add (self, quo_paragraph_new (_ ("One-Way Latency"), "form-note"));
  quo_form_section_add_page (self, quo_scenario_n_values (scenario, REGIONS), ROWS_MAX, add_latency,
                             region);

  GtkWidget *button = quo_form_section_add_button (self, _ ("Remove"), G_CALLBACK (on_remove));

  g_object_set_data_full (G_OBJECT (button), "quo-region", g_strdup (region), g_free);
}

static void
describe_region (GtkWidget *row, QuoDocument *document)
{
  const char *name
    = quo_scenario_value_name (quo_document_scenario (document), REGIONS, quo_get_index (row));

  if (name != NULL)
    quo_form_group_show (QUO_FORM_GROUP (row), name, _ ("Region"), "muted");
}

static void
add_row (QuoFormSection *self, guint nth, gconstpointer data)
{
  QuoDocument *document = quo_form_section_document (self);
  GtkWidget *fields = quo_form_section_new (
    document, &(QuoSectionSpec){ NULL, N_ ("Region"), sign_names, fill_region });
  GtkWidget *row = quo_form_section_add (self, quo_form_group_new (fields));

  quo_set_index (fields, nth);
  quo_set_index (row, nth);
  quo_form_follow (row, document, describe_region);
}

static char *
sign (QuoScenario *scenario, gconstpointer data)
{
  return g_strdup_printf ("%u", quo_scenario_n_values (scenario, REGIONS));
}

static void
fill (QuoFormSection *self, gconstpointer data)
{
  guint n = quo_scenario_n_values (quo_form_section_scenario (self), REGIONS);

  quo_form_section_add_page (self, n, ROWS_MAX, add_row, NULL);
}

/* The first region takes all nodes. A topology given by name becomes an object first. */
void
quo_cluster_add_region (QuoFormSection *self)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint n = quo_scenario_n_values (scenario, REGIONS);
  g_autofree char *topology = quo_scenario_value_json (scenario, "/network/topology");
  g_autofree char *name = g_strdup_printf (_ ("region %u"), n + 1);
  g_autoptr (QuoScenario) room = quo_scenario_ref (scenario);
  GError *error = NULL;

  for (guint i = 0; i < n; i++)
    if (g_strcmp0 (quo_scenario_value_name (scenario, REGIONS, i), name) == 0)
      {
        g_autofree char *taken = g_steal_pointer (&name);

        name = g_strconcat (taken, "′", NULL);
      }
  if (topology != NULL && *topology == '"')
    {
      g_autofree char *object = g_strdup_printf ("{ %s: {} }", topology);

      quo_scenario_unref (room);
      room = quo_scenario_with_value_json (scenario, "/network/topology", object, &error);
    }

  g_autofree char *path = cell_path (name, name);
  g_autofree char *edit = g_strdup_printf (_ ("Add %s"), name);
  QuoScenario *next
    = room != NULL ? quo_scenario_with_value_json (room, path, "\"1ms\"", &error) : NULL;
  g_autofree char *part = g_strdup_printf ("regions#%u", n);

  if (!quo_form_section_edit (self, next, error, edit))
    return;
  quo_form_section_turn_to (self, n);
  gtk_widget_activate_action (GTK_WIDGET (self), "win.edit-part", "s", part);
}

GtkWidget *
quo_cluster_regions_section (QuoDocument *document)
{
  return quo_form_section_new (document,
                               &(QuoSectionSpec){ "regions", N_ ("Regions"), sign, fill });
}
