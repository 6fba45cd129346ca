/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nodes and clients of a cluster, as chips that select them. */

#include "window/editor/cluster-private.h"

#include "json/members.h"
#include "scenario/automatic-until.h"
#include "scenario/graph.h"
#include "canvas/edits/edits.h"
#include "widget/view/diagram-view.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define CHIPS_MAX 20

/* The room for a line of chips, and the gap between two, px. */
#define LINE_WIDTH 248
#define CHIP_GAP   6

char *
quo_cluster_path (const char *parent, const char *step)
{
  g_autoptr (GString) escaped = g_string_new (step);

  g_string_replace (escaped, "~", "~0", 0);
  g_string_replace (escaped, "/", "~1", 0);
  return g_strconcat (parent, "/", escaped->str, NULL);
}

static guint
hash_ids (const QuoJson *list)
{
  guint hash = 0;

  for (guint i = 0; i < quo_json_length (list); i++)
    {
      const QuoJson *item = quo_json_nth (list, i), *id = quo_json_get (item, "id");

      hash = hash * 31 + (guint) quo_json_hash (id != NULL ? id : item);
    }
  return hash;
}

char *
quo_cluster_sign_names (QuoScenario *scenario, gconstpointer unused)
{
  const QuoJson *root = quo_scenario_json (scenario);

  return g_strdup_printf ("%s %u %x %x\n", quo_scenario_protocol (scenario)->declaration.id,
                          quo_scenario_n_clients (scenario),
                          hash_ids (quo_json_get (root, "nodes")),
                          hash_ids (quo_json_get (root, "clients")));
}

/* A flow box would align the chips in columns, so they fill lines of their own. */
static void
add_chip (QuoFormSection *self, guint participant, gconstpointer data)
{
  GtkWidget **line = (GtkWidget **) data;
  QuoScenario *scenario = quo_form_section_scenario (self);
  g_autofree char *id = quo_scenario_participant (scenario, participant);
  g_autofree char *name = participant < quo_scenario_n_nodes (scenario)
                            ? g_strdup_printf (_ ("Node %s"), id)
                            : g_strdup_printf (_ ("Client %s"), id);
  g_autoptr (GtkWidget) chip = g_object_ref_sink (gtk_button_new_with_label (id));
  int width = 0;

  g_object_set (gtk_button_get_child (GTK_BUTTON (chip)), "ellipsize", PANGO_ELLIPSIZE_END,
                "max-width-chars", 20, NULL);
  gtk_widget_add_css_class (chip, "form-chip");
  gtk_widget_set_tooltip_text (chip, name);
  quo_set_name (chip, name);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (chip), "t",
                                    quo_thing_id (QUO_THING_PARTICIPANT, participant));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (chip), "win.select");
  if (*line != NULL)
    {
      quo_box_add (*line, chip);
      gtk_widget_measure (*line, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
      if (width <= LINE_WIDTH)
        return;
      gtk_box_remove (GTK_BOX (*line), chip);
    }
  *line = quo_form_section_add (self, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, CHIP_GAP));
  quo_box_add (*line, chip);
}

static void
fill_nodes (QuoFormSection *self, gconstpointer data)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint n = quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario);
  GtkWidget *line = NULL;

  if (quo_scenario_value_name (scenario, "/nodes", 0) != NULL)
    quo_form_section_add_field (self, &(QuoEntrySpec){
                                        .path = "/nodes/count",
                                        .title = _ ("Node count"),
                                        .help = _ ("Nodes are numbered automatically. If you "
                                                   "edit one, the file will list each node "
                                                   "separately."),
                                        .form = quo_scenario_key (scenario, "/nodes/count")
                                                  ->form,
                                        .is_brief = TRUE,
                                      });
  quo_form_section_add_page (self, n, CHIPS_MAX, add_chip, &line);
}

void
quo_cluster_add_node (QuoFormSection *self)
{
  GError *error = NULL;
  g_autofree char *name = NULL;
  QuoDocument *document = quo_form_section_document (self);
  QuoCanvas *canvas
    = quo_diagram_view_search (GTK_WIDGET (self), document, quo_graph_edit_is_allowed);
  QuoScenario *next = quo_graph_edit_append_node (canvas, document, &name, &error);

  quo_form_section_edit (self, next, error, name);
}

/* Returns the member of a workload that gives it operations which the data type has. */
static const char *
choose_mix (QuoScenario *scenario)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  QuoResultType type = config->behaviour->result_syntax != NULL
                         ? config->behaviour->result_syntax (config->options).type
                         : QUO_RESULT_REGISTER;

  if (type == QUO_RESULT_COUNTER || type == QUO_RESULT_SET)
    return "\"mix\": { \"read\": 1, \"add\": 1 }";
  return (config->declaration->ops & QUO_TAKES (QUO_OP_WRITE)) != 0 ? "\"reads\": 0.5"
                                                                    : "\"reads\": 1";
}

/* Gives the last client a workload. If the duration is automatic, the workload ends, so that the
 * run grows to show it. */
static QuoScenario *
with_workload (QuoScenario *scenario, GError **error)
{
  /* Between regions, a client cannot complete five operations per second. */
  gboolean has_regions = quo_scenario_n_values (scenario, "/network/topology/regions") > 0;
  g_autofree char *path
    = g_strdup_printf ("/clients/%u/workload", quo_scenario_n_values (scenario, "/clients") - 1);
  g_autofree char *json
    = g_strdup_printf ("{ \"rate\": \"%s\", %s%s }", has_regions ? "1/s" : "5/s",
                       choose_mix (scenario),
                       quo_scenario_has_automatic_until (scenario) ? ", \"operations\": 6" : "");

  return quo_scenario_with_value_json (scenario, path, json, error);
}

void
quo_cluster_add_client (QuoFormSection *self, gboolean has_workload)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  GError *error = NULL;
  g_autoptr (QuoScenario) idle
    = quo_scenario_with_client (scenario, quo_scenario_n_nodes (scenario) - 1, &error);
  QuoScenario *next
    = idle != NULL && has_workload ? with_workload (idle, &error) : g_steal_pointer (&idle);

  quo_form_section_edit (self, next, error, _ ("Add a client"));
}

GtkWidget *
quo_cluster_nodes_section (QuoDocument *document)
{
  return quo_form_section_new (document, &(QuoSectionSpec){ "nodes", N_ ("Nodes and clients"),
                                                            quo_cluster_sign_names, fill_nodes });
}
