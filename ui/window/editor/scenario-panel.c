/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/scenario-panel.h"

#include "canvas/menus/thing-menu.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/pending-tick.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/cluster-private.h"
#include "window/editor/form-group.h"
#include "window/editor/scenario-warnings.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The room that stays above a part that is scrolled to, for its heading, px. */
#define HEADROOM 44

#define QUO_TYPE_SCENARIO_PANEL (quo_scenario_panel_get_type ())
G_DECLARE_FINAL_TYPE (QuoScenarioPanel, quo_scenario_panel, QUO, SCENARIO_PANEL, GtkBox)

struct _QuoScenarioPanel
{
  GtkBox parent_instance;

  QuoDocument *document; /* the sections own it */
  GtkWidget *scroller;
  GtkWidget *column;
  GtkWidget *latency;
  GtkWidget *network_summary;
  GtkWidget *expectations;
  gboolean has_unmet;      /* an expectation of the latest finished run is not met */
  gboolean folds_when_met; /* it was not the user who unfolded the expectations */
  GtkWidget *warnings[QUO_N_SCENARIO_PARTS];
};

G_DEFINE_FINAL_TYPE (QuoScenarioPanel, quo_scenario_panel, GTK_TYPE_BOX)

static QuoFormSection *
find_section (GtkWidget *widget, const char *id)
{
  QuoFormSection *found = NULL;

  if (QUO_IS_FORM_SECTION (widget))
    {
      found = QUO_FORM_SECTION (widget);
      return g_strcmp0 (quo_form_section_id (found), id) == 0 ? found : NULL;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_section (child, id);
  return found;
}

/* Returns the first field at or below the JSON Pointer @path, or NULL. Fills the folded sections on
 * its way. */
static GtkWidget *
find_field (GtkWidget *widget, const char *path)
{
  GtkWidget *found = NULL;

  if (QUO_IS_FORM_FIELD (widget))
    {
      const char *own = quo_form_field_path (QUO_FORM_FIELD (widget));
      gboolean is_below = g_str_has_prefix (own, path) && own[strlen (path)] == '/';

      return is_below || g_str_equal (own, path) ? widget : NULL;
    }
  if (QUO_IS_FORM_SECTION (widget))
    quo_form_section_update (QUO_FORM_SECTION (widget));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_field (child, path);
  return found;
}

static QuoFormSection *
open_section (GtkWidget *panel, const char *id)
{
  QuoFormSection *section = find_section (panel, id);

  g_assert (section != NULL);
  quo_form_group_open (GTK_WIDGET (section));
  return section;
}

static void
on_add_node (GtkWidget *panel, const char *action, GVariant *parameter)
{
  quo_cluster_add_node (open_section (panel, "nodes"));
}

static void
on_add_client (GtkWidget *panel, const char *action, GVariant *has_workload)
{
  quo_cluster_add_client (open_section (panel, "nodes"), g_variant_get_boolean (has_workload));
}

static void
on_add_region (GtkWidget *panel, const char *action, GVariant *parameter)
{
  quo_cluster_add_region (open_section (panel, "regions"));
}

static void
on_add_item (GtkWidget *panel, const char *action, GVariant *parameter)
{
  const char *list = NULL;
  guint kind = 0;

  g_variant_get (parameter, "(&su)", &list, &kind);
  quo_cluster_add_item (open_section (panel, list), kind);
}

static void
append_list_menu (GMenu *menu, QuoClusterList list)
{
  g_autoptr (GMenuModel) items = quo_cluster_list_menu (list);

  g_menu_append_section (menu, NULL, items);
}

static void
append_node_menu (GMenu *menu, QuoScenario *scenario)
{
  g_menu_append (menu, _ ("_Add Node"), "scenario.add-node");
  g_menu_append (menu, _ ("Add _Client"), "scenario.add-client(false)");
  if ((quo_scenario_protocol (scenario)->declaration.ops & QUO_TAKES (QUO_OP_READ)) != 0)
    g_menu_append (menu, _ ("Add Client With _Workload"), "scenario.add-client(true)");
  g_menu_append (menu, _ ("Add _Region"), "scenario.add-region");
}

static void
make_menu (GtkMenuButton *button, gpointer document)
{
  QuoScenarioPart part = (QuoScenarioPart) quo_get_index (button);
  g_autoptr (GMenu) menu = part == QUO_SCENARIO_PART_SCRIPT
                             ? G_MENU (quo_add_action_menu_new (document))
                             : g_menu_new ();

  if (part == QUO_SCENARIO_PART_NODES)
    append_node_menu (menu, quo_document_scenario (document));
  else if (part == QUO_SCENARIO_PART_NETWORK)
    {
      append_list_menu (menu, QUO_CLUSTER_LINKS);
      g_menu_append (menu, _ ("Add _Region"), "scenario.add-region");
    }
  else if (part == QUO_SCENARIO_PART_SCRIPT)
    append_list_menu (menu, QUO_CLUSTER_CHAOS);
  else
    append_list_menu (menu, QUO_CLUSTER_EXPECTATIONS);
  gtk_menu_button_set_menu_model (button, G_MENU_MODEL (menu));
}

static void
add_warnings (QuoScenarioPanel *self, QuoScenarioPart part, GtkWidget *box)
{
  self->warnings[part] = quo_box_add (box, quo_paragraph_new ("", "tone-warn"));
  gtk_widget_add_css_class (self->warnings[part], "form-warning");
  gtk_widget_set_visible (self->warnings[part], FALSE);
}

static GtkToggleButton *
heading_of (GtkWidget *descendant)
{
  return quo_sidebar_section_toggle (
    QUO_SIDEBAR_SECTION (gtk_widget_get_ancestor (descendant, QUO_TYPE_SIDEBAR_SECTION)));
}

/* Returns a label that the heading of @body shows while it is folded. */
static GtkWidget *
add_summary (GtkWidget *body)
{
  GtkWidget *line = gtk_button_get_child (GTK_BUTTON (heading_of (body)));
  GtkWidget *label = quo_box_add (line, quo_label_new ("", "section-summary"));

  g_object_set (label, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 18, NULL);
  g_object_bind_property (body, "visible", label, "visible",
                          G_BINDING_SYNC_CREATE | G_BINDING_INVERT_BOOLEAN);
  return label;
}

/* Returns the box for the rows. @addition names the + button, or is NULL. A folded part still shows
 * its warnings. */
static GtkWidget *
add_part (QuoScenarioPanel *self, QuoScenarioPart part, const char *title, const char *addition)
{
  gboolean is_unfolded = part == QUO_SCENARIO_PART_SCRIPT;
  GtkWidget *section = quo_box_add (self->column, quo_sidebar_section_new (title, is_unfolded));
  GtkWidget *body = quo_sidebar_section_body (QUO_SIDEBAR_SECTION (section));

  gtk_box_set_spacing (GTK_BOX (body), 0);
  add_warnings (self, part, section);
  if (addition == NULL)
    return body;

  GtkWidget *plus = g_object_new (GTK_TYPE_MENU_BUTTON, "icon-name", "list-add-symbolic",
                                  "tooltip-text", addition, NULL);

  gtk_widget_add_css_class (body, "form-list");
  quo_set_index (plus, part);
  quo_set_name (plus, addition);
  quo_set_name (gtk_widget_get_first_child (plus), addition);
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (plus), make_menu, self->document, NULL);
  quo_sidebar_section_add_tool (QUO_SIDEBAR_SECTION (section), plus);
  if (part != QUO_SCENARIO_PART_NODES)
    g_object_bind_property (body, "visible", plus, "visible", G_BINDING_SYNC_CREATE);
  return body;
}

/* @fact has a title, a value and a part. Regions have their own rows. */
static gboolean
is_listed (char **fact, const char *prefix)
{
  g_autofree char *regions = quo_words_of ("regions");

  return g_str_has_prefix (fact[2], prefix) && !g_str_equal (fact[1], regions);
}

static char *
sign_facts (QuoScenario *scenario, gconstpointer prefix)
{
  g_auto (GStrv) facts = quo_scenario_facts (scenario);
  GString *text = g_string_new (NULL);

  for (guint i = 0; facts[i] != NULL; i += 3)
    if (is_listed (&facts[i], prefix))
      g_string_append_printf (text, "%s %s\n", facts[i], facts[i + 1]);
  return g_string_free (text, FALSE);
}

/* Adds a row for each folded setting that the scenario uses and whose part starts with @prefix. */
static void
fill_facts (QuoFormSection *section, gconstpointer prefix)
{
  g_auto (GStrv) facts = quo_scenario_facts (quo_form_section_scenario (section));

  for (guint i = 0; facts[i] != NULL; i += 3)
    if (is_listed (&facts[i], prefix))
      {
        GtkWidget *row
          = quo_form_section_add (section, quo_sidebar_row_new (facts[i], facts[i + 1], NULL));

        gtk_widget_set_tooltip_text (row, facts[i + 1]);
        gtk_actionable_set_action_target (GTK_ACTIONABLE (row), "s", facts[i + 2]);
        gtk_actionable_set_action_name (GTK_ACTIONABLE (row), "win.edit-part");
      }
}

static GtkWidget *
make_facts (QuoDocument *document, const char *prefix)
{
  return quo_form_section_new (document, &(QuoSectionSpec){ NULL, N_ ("Settings"), sign_facts,
                                                            fill_facts, prefix });
}

/* A save names another file too, but the run stays. */
static void
fold_for_new_file (QuoDocument *document, GParamSpec *unused, QuoSidebarSection *fold)
{
  if (quo_document_run (document) == NULL)
    gtk_toggle_button_set_active (quo_sidebar_section_toggle (fold), FALSE);
}

static void
build (QuoScenarioPanel *self, QuoDocument *document)
{
  GtkWidget *box = quo_box_add (self->column, quo_sidebar_block_new ());

  gtk_box_set_spacing (GTK_BOX (box), 0);
  quo_box_add (box, quo_cluster_consistency_section (document));
  quo_box_add (box, make_facts (document, "options#/fault"));
  quo_box_add (box, quo_cluster_losses_new (document));
  add_warnings (self, QUO_SCENARIO_PART_PROTOCOL, box);

  GtkWidget *fold = quo_form_fold_new (_ ("More options"), quo_cluster_options_section (document));

  g_signal_connect_object (document, "notify::file", G_CALLBACK (fold_for_new_file),
                           quo_box_add (box, fold), 0);

  box = add_part (self, QUO_SCENARIO_PART_NODES, _ ("Nodes and clients"),
                  _ ("Add a node, client or region"));
  quo_box_add (box, quo_cluster_nodes_section (document));
  quo_box_add (box, quo_cluster_regions_section (document));

  box = add_part (self, QUO_SCENARIO_PART_SCRIPT, _ ("Script"), _ ("Add an action"));
  quo_box_add (box, quo_cluster_script_section (document));
  quo_box_add (box, quo_cluster_list_section (document, QUO_CLUSTER_CHAOS));

  box = add_part (self, QUO_SCENARIO_PART_NETWORK, _ ("Network"), _ ("Add a link override"));
  self->network_summary = add_summary (box);
  self->latency = quo_box_add (box, quo_form_group_new (quo_cluster_latency_section (document)));
  quo_box_add (box, quo_cluster_list_section (document, QUO_CLUSTER_LINKS));
  quo_box_add (box, make_facts (document, "network#"));
  box = quo_box_add (box, quo_form_group_new (quo_cluster_network_section (document)));
  quo_form_group_show (QUO_FORM_GROUP (box), _ ("Loss, topology and disks"), "", "muted");

  box
    = add_part (self, QUO_SCENARIO_PART_EXPECTATIONS, _ ("Expectations"), _ ("Add an expectation"));
  self->expectations
    = quo_box_add (box, quo_cluster_list_section (document, QUO_CLUSTER_EXPECTATIONS));

  box = add_part (self, QUO_SCENARIO_PART_GENERAL, _ ("Title, seed and duration"), NULL);
  quo_box_add (box, quo_cluster_title_section (document));
}

/* Returns the first expectation that @run does not meet, or -1. */
static int
find_unmet (QuoRun *run)
{
  guint n = quo_scenario_n_values (quo_run_scenario (run), "/expect");

  for (guint i = 0; i < MIN (n, quo_run_n_outcomes (run)); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (run, i);

      if (!outcome->is_met && !outcome->is_skipped && !outcome->is_undecided)
        return (int) i;
    }
  return -1;
}

static void
unfold_unmet (QuoScenarioPanel *self, QuoRun *run)
{
  GtkToggleButton *heading = heading_of (self->expectations);
  int unmet = find_unmet (run);

  if (self->has_unmet == (unmet >= 0))
    return;
  self->has_unmet = unmet >= 0;
  if (self->has_unmet && !gtk_toggle_button_get_active (heading))
    {
      self->folds_when_met = TRUE;
      quo_form_section_turn_to (QUO_FORM_SECTION (self->expectations), (guint) unmet);
      gtk_toggle_button_set_active (heading, TRUE);
      return;
    }

  gboolean is_in_use
    = quo_child_with_focus (gtk_widget_get_ancestor (self->expectations, QUO_TYPE_SIDEBAR_SECTION))
      != NULL;

  if (self->folds_when_met && !is_in_use)
    gtk_toggle_button_set_active (heading, FALSE);
  self->folds_when_met = FALSE;
}

/* @fact has a title, a value and a part. */
static void
show_latency (QuoScenarioPanel *self, char **fact)
{
  /* Translators: a time or a range, as in "20 ms latency". */
  g_autofree char *amount = g_strdup_printf (_ ("%s latency"), fact[1]);
  const char *summary = g_str_equal (fact[2], "regions") ? _ ("latency by region") : amount;

  quo_form_group_show (QUO_FORM_GROUP (self->latency), fact[0], fact[1], "muted");
  gtk_label_set_text (GTK_LABEL (self->network_summary), summary);
  quo_describe (GTK_WIDGET (heading_of (self->latency)), summary);
}

static void
update (GtkWidget *panel, QuoDocument *document)
{
  QuoScenarioPanel *self = QUO_SCENARIO_PANEL (panel);
  QuoRun *run = quo_document_run (document);
  g_auto (GStrv) warnings = quo_warnings_by_part (document);
  g_auto (GStrv) facts = quo_scenario_facts (quo_document_scenario (document));

  for (guint i = 0; i < QUO_N_SCENARIO_PARTS; i++)
    g_object_set (self->warnings[i], "label", warnings[i], "visible", *warnings[i] != '\0', NULL);
  for (guint i = 0; facts[i] != NULL; i += 3)
    if (g_str_equal (facts[i + 2], "network") || g_str_equal (facts[i + 2], "regions"))
      show_latency (self, &facts[i]);
  if (run != NULL && quo_run_scenario (run) != NULL)
    unfold_unmet (self, run);
}

static void
quo_scenario_panel_class_init (QuoScenarioPanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  gtk_widget_class_set_css_name (widget_class, "scenariopanel");
  gtk_widget_class_install_action (widget_class, "scenario.add-node", NULL, on_add_node);
  gtk_widget_class_install_action (widget_class, "scenario.add-client", "b", on_add_client);
  gtk_widget_class_install_action (widget_class, "scenario.add-region", NULL, on_add_region);
  gtk_widget_class_install_action (widget_class, "scenario.add-item", "(su)", on_add_item);
}

static void
quo_scenario_panel_init (QuoScenarioPanel *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  self->scroller = quo_box_add (GTK_WIDGET (self), quo_sidebar_column_new (&self->column));
}

GtkWidget *
quo_scenario_panel_new (QuoDocument *document)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);

  QuoScenarioPanel *self = g_object_new (QUO_TYPE_SCENARIO_PANEL, NULL);

  self->document = document;
  build (self, document);
  quo_form_follow (GTK_WIDGET (self), document, update);
  return GTK_WIDGET (self);
}

/* Focuses a section or a field and scrolls to it. The first frame only lays it out. */
static gboolean
scroll_to (GtkWidget *target, GdkFrameClock *clock, gpointer n_frames)
{
  QuoScenarioPanel *self
    = QUO_SCENARIO_PANEL (gtk_widget_get_ancestor (target, QUO_TYPE_SCENARIO_PANEL));
  GtkAdjustment *adjustment
    = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scroller));
  graphene_rect_t bounds;

  if ((*(guint *) n_frames)++ == 0)
    return G_SOURCE_CONTINUE;
  if (!gtk_widget_get_mapped (target))
    return G_SOURCE_REMOVE;
  /* An empty list leaves the focus to its heading. */
  for (GtkWidget *at = target; at != self->column; at = gtk_widget_get_parent (at))
    if (quo_child_with_focus (at) != NULL || gtk_widget_child_focus (at, GTK_DIR_TAB_FORWARD))
      break;
  if (gtk_widget_compute_bounds (target, self->column, &bounds))
    gtk_adjustment_set_value (adjustment, (double) bounds.origin.y - HEADROOM);
  return G_SOURCE_REMOVE;
}

/**
 * quo_scenario_panel_show_part:
 * @part: a section's id, optionally with the JSON Pointer of a field, as in "title#/seed"
 *
 * Unfolds the part and puts the focus there. An unknown part stands for the first section.
 */
void
quo_scenario_panel_show_part (GtkWidget *panel, const char *part)
{
  g_return_if_fail (QUO_IS_SCENARIO_PANEL (panel) && part != NULL);

  g_autofree char *id = g_strndup (part, strcspn (part, "#"));
  const char *path = part[strlen (id)] == '#' ? part + strlen (id) + 1 : NULL;
  QuoFormSection *section = find_section (panel, g_str_equal (id, "clients") ? "nodes" : id);
  GtkWidget *target = GTK_WIDGET (section != NULL ? section : find_section (panel, "consistency"));
  GtkWidget *field = NULL;

  if (g_str_equal (id, "disk") && path == NULL)
    path = "/disk";
  /* The nearest sections come first, so that few folded ones are filled. */
  for (GtkWidget *at = target; path != NULL && field == NULL && at != panel;
       at = gtk_widget_get_parent (at))
    field = find_field (at, path);
  if (field != NULL)
    target = field;
  quo_form_group_open (target);
  quo_pending_add_tick (target, scroll_to, g_new0 (guint, 1), g_free);
}
