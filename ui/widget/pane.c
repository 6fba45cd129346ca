/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/pane.h"

#include "diagram/registry.h"
#include "document/preview.h"
#include "scenario/program.h"
#include "widget/names.h"
#include "widget/pane-tools.h"
#include "widget/parts.h"
#include "widget/rule-bar.h"
#include "widget/touch-up.h"
#include "widget/view-tabs.h"

#include <glib/gi18n-lib.h>

#define ZOOM_STEP 1.25
/* A run of no more events is shown with even spacing at first. */
#define FEW_EVENTS 400

struct _QuoPane
{
  GtkWidget parent_instance;

  GtkWidget *head;
  GtkDropDown *chooser;
  GtkWidget *tabs; /* instead of @chooser; NULL until they are needed */
  GtkLabel *name;
  GtkWidget *hint;
  GtkMenuButton *menu_button;
  GtkWidget *scroller;
  GtkWidget *rules;
  QuoDiagramView *diagram_view;

  QuoDocument *document;
  const char *side;   /* as "win.only" knows the pane, or NULL */
  char *view;         /* what a person chose */
  GPtrArray *offered; /* of const QuoDiagramClass, as the chooser lists them */
  const char *const *tab_ids; /* or NULL */
  gboolean is_companion;
  gboolean is_filling;
  guint costs_source; /* opens that page, or 0 */
  gboolean was_folded; /* before play */
  gboolean is_fresh; /* the next run is the first of its file */
};

enum
{
  PROP_VIEW = 1,
  PROP_FOLDED,
  PROP_EVEN,
  N_PROPS
};

static GParamSpec *props[N_PROPS];

G_DEFINE_FINAL_TYPE (QuoPane, quo_pane, GTK_TYPE_WIDGET)

static void
show_hint (QuoPane *self)
{
  QuoScenario *scenario = self->document != NULL ? quo_document_scenario (self->document) : NULL;
  gboolean is_dragging = scenario != NULL && quo_document_is_previewing (self->document)
                         && gtk_widget_is_focus (GTK_WIDGET (self->diagram_view));

  gtk_label_set_text (GTK_LABEL (self->hint), is_dragging ? _ ("Esc cancels this edit")
                                                          : _ ("Drag across links to partition"));
  gtk_widget_set_visible (self->hint,
                          is_dragging
                            || (scenario != NULL && !quo_scenario_has_programs (scenario)
                                && self->side != NULL && *gtk_label_get_text (self->name) == '\0'
                                && self->tab_ids == NULL && !self->is_companion
                                && quo_diagram_view_diagram_class (self->diagram_view)
                                     == quo_diagram_class_find ("network")));
}

static void
show_view (QuoPane *self, const char *id)
{
  const QuoDiagramClass *klass = quo_diagram_class_find (id);
  const char *summary
    = klass != NULL && klass->summary != NULL ? klass->summary : "";
  const char *tip = *summary != '\0' ? g_dgettext (GETTEXT_PACKAGE, summary) : _ ("View");

  quo_diagram_view_set_diagram (self->diagram_view, id);
  show_hint (self);
  if (self->tab_ids != NULL)
    quo_view_tabs_show (self->tabs, id);
  if (g_strcmp0 (gtk_widget_get_tooltip_text (GTK_WIDGET (self->chooser)), tip) != 0)
    gtk_widget_set_tooltip_text (GTK_WIDGET (self->chooser), tip);
}

static void
on_file (QuoPane *self)
{
  /* A save names another file too, but the run stays. */
  if (quo_document_run (self->document) == NULL)
    self->is_fresh = TRUE;
}

/* A short run begins with even spacing, which leaves room for its notes. */
static void
choose_spacing (QuoPane *self, QuoRun *run)
{
  if (self->is_fresh)
    quo_diagram_view_set_to_scale (self->diagram_view, quo_run_n_events (run) > FEW_EVENTS);
  self->is_fresh = FALSE;
}

/* Until there is a run, the list holds only the chosen view. */
static void
show_wanted (QuoPane *self)
{
  const QuoDiagramClass *klass
    = self->view != NULL ? quo_diagram_class_find (self->view) : NULL;
  const char *titles[] = { NULL, NULL };
  g_autoptr (GtkStringList) list = NULL;

  if (klass == NULL)
    return;
  titles[0] = g_dgettext (GETTEXT_PACKAGE, klass->title);
  list = gtk_string_list_new (titles);
  self->is_filling = TRUE;
  g_ptr_array_set_size (self->offered, 0);
  gtk_drop_down_set_model (self->chooser, G_LIST_MODEL (list));
  self->is_filling = FALSE;
}

static gboolean
has_titles (QuoPane *self, GtkStringList *titles)
{
  GtkStringList *own = GTK_STRING_LIST (gtk_drop_down_get_model (self->chooser));

  /* Past its end a list has NULL. */
  for (guint i = 0; own != NULL && i <= g_list_model_get_n_items (G_LIST_MODEL (titles)); i++)
    if (g_strcmp0 (gtk_string_list_get_string (own, i), gtk_string_list_get_string (titles, i)))
      return FALSE;
  return own != NULL;
}

/* Only views that have something to show of this run can be chosen. */
static void
fill_chooser (QuoPane *self)
{
  QuoRun *run
    = self->document != NULL ? quo_document_run (self->document) : NULL;
  const QuoDiagramClass *each = NULL;
  g_autoptr (GtkStringList) titles = gtk_string_list_new (NULL);
  guint selected = 0;

  if (run == NULL)
    {
      show_wanted (self);
      return;
    }

  choose_spacing (self, run);
  self->is_filling = TRUE;
  g_ptr_array_set_size (self->offered, 0);
  for (guint i = 0; (each = quo_diagram_pane_class (i)) != NULL; i++)
    {
      if (!each->is_offered (run))
        continue;
      if (g_strcmp0 (each->id, self->view) == 0)
        selected = self->offered->len;
      g_ptr_array_add (self->offered, (gpointer) each);
      gtk_string_list_append (titles,
                              g_dgettext (GETTEXT_PACKAGE, each->title));
    }
  /* The spectrum needs many runs, so it opens a page of its own. */
  if (quo_run_scenario (run) != NULL)
    gtk_string_list_append (titles, _ ("Costs…"));
  if (!has_titles (self, titles))
    gtk_drop_down_set_model (self->chooser, G_LIST_MODEL (titles));
  if (self->tab_ids != NULL)
    quo_view_tabs_fill (self->tabs, self->tab_ids, self->offered);
  if (self->offered->len > 0)
    {
      const QuoDiagramClass *klass
        = g_ptr_array_index (self->offered, selected);

      gtk_drop_down_set_selected (self->chooser, selected);
      show_view (self, klass->id);
    }
  self->is_filling = FALSE;
}

/* Selects a view in the present list. The list must not be replaced while it notifies. */
static void
select_view (QuoPane *self, const char *id)
{
  for (guint i = 0; i < self->offered->len; i++)
    {
      const QuoDiagramClass *klass = g_ptr_array_index (self->offered, i);

      if (!g_str_equal (klass->id, id))
        continue;
      self->is_filling = TRUE;
      gtk_drop_down_set_selected (self->chooser, i);
      self->is_filling = FALSE;
      show_view (self, id);
    }
}

/* Leaving the page can replace the chooser's list, so it waits until the chooser has notified. */
static gboolean
open_costs (gpointer user_data)
{
  QuoPane *self = user_data;

  self->costs_source = 0;
  gtk_widget_activate_action (GTK_WIDGET (self), "win.compare", NULL);
  return G_SOURCE_REMOVE;
}

static void
on_chosen (QuoPane *self)
{
  guint selected = gtk_drop_down_get_selected (self->chooser);

  if (self->is_filling || self->offered->len == 0
      || selected == GTK_INVALID_LIST_POSITION)
    return;
  if (selected >= self->offered->len)
    {
      select_view (self, quo_diagram_view_diagram_class (self->diagram_view)->id);
      if (self->costs_source == 0)
        self->costs_source = g_idle_add_full (G_PRIORITY_HIGH, open_costs, self, NULL);
      return;
    }

  const QuoDiagramClass *klass = g_ptr_array_index (self->offered, selected);

  quo_pane_set_view (self, klass->id);
}

static void
on_zoom (GtkWidget *widget, const char *action, GVariant *parameter)
{
  QuoDiagramView *view = QUO_PANE (widget)->diagram_view;

  if (g_str_equal (action, "pane.fit"))
    quo_diagram_view_fit (view);
  else
    quo_diagram_view_zoom_by (view,
                              g_str_equal (action, "pane.zoom-in") ? ZOOM_STEP : 1 / ZOOM_STEP);
}

static GMenuModel *
list_companions (QuoPane *self)
{
  GMenu *menu = g_menu_new ();

  for (guint i = 0; i < self->offered->len; i++)
    {
      const QuoDiagramClass *klass = g_ptr_array_index (self->offered, i);
      g_autofree char *action = g_strconcat ("tabs.show-beside::", klass->id, NULL);

      if (klass != quo_diagram_view_diagram_class (self->diagram_view))
        g_menu_append (menu, g_dgettext (GETTEXT_PACKAGE, klass->title), action);
    }
  return G_MENU_MODEL (menu);
}

static void
fill_menu (GtkMenuButton *button, gpointer user_data)
{
  QuoPane *self = user_data;
  const QuoDiagramClass *klass = quo_diagram_view_diagram_class (self->diagram_view);
  g_autoptr (GMenu) menu = g_menu_new ();
  g_autoptr (GMenu) options = g_menu_new ();
  g_autofree char *only = g_strconcat ("win.only::", self->side, NULL);
  gboolean is_folded = FALSE;

  g_object_get (self->diagram_view, "folded", &is_folded, NULL);
  g_menu_append (menu, _ ("Zoom In"), "pane.zoom-in");
  g_menu_append (menu, _ ("Zoom Out"), "pane.zoom-out");
  g_menu_append (menu, _ ("Fit"), "pane.fit");
  /* Only a time axis can be folded, and a folded diagram is never to scale. */
  if (klass != NULL && klass->strip != NULL)
    g_menu_append (options, _ ("Collapse Routine Messages"), "pane.folded");
  if (klass == quo_diagram_class_find ("sequence") && !is_folded)
    g_menu_append (options, _ ("Even Spacing"), "pane.even");
  if (self->tab_ids != NULL)
    {
      g_autoptr (GMenuModel) companions = list_companions (self);

      g_menu_append_submenu (options, _ ("Show Beside"), companions);
    }
  else if (self->side != NULL && !self->is_companion)
    g_menu_append (options, _ ("Collapse or Expand the Other View"), only);
  g_menu_append_section (menu, NULL, G_MENU_MODEL (options));
  gtk_menu_button_set_menu_model (button, G_MENU_MODEL (menu));
}

static void
quo_pane_get_property (GObject *object,
                       guint id,
                       GValue *value,
                       GParamSpec *pspec)
{
  if (id == PROP_VIEW)
    g_value_set_string (value, QUO_PANE (object)->view != NULL ? QUO_PANE (object)->view : "");
  else if (id == PROP_FOLDED)
    g_object_get_property (G_OBJECT (QUO_PANE (object)->diagram_view), "folded", value);
  else if (id == PROP_EVEN)
    g_value_set_boolean (value,
                         !quo_diagram_view_view (QUO_PANE (object)->diagram_view)->is_to_scale);
  else
    G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
}

static void
quo_pane_set_property (GObject *object,
                       guint id,
                       const GValue *value,
                       GParamSpec *pspec)
{
  if (id == PROP_VIEW)
    quo_pane_set_view (QUO_PANE (object), g_value_get_string (value));
  else if (id == PROP_FOLDED)
    quo_diagram_view_set_folded (QUO_PANE (object)->diagram_view, g_value_get_boolean (value));
  else if (id == PROP_EVEN)
    quo_diagram_view_set_to_scale (QUO_PANE (object)->diagram_view, !g_value_get_boolean (value));
  else
    G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
}

static void
quo_pane_dispose (GObject *object)
{
  QuoPane *self = QUO_PANE (object);

  g_clear_handle_id (&self->costs_source, g_source_remove);
  quo_pane_set_document (self, NULL);
  g_clear_pointer (&self->head, gtk_widget_unparent);
  g_clear_pointer (&self->rules, gtk_widget_unparent);
  g_clear_pointer (&self->scroller, gtk_widget_unparent);
  g_clear_pointer (&self->offered, g_ptr_array_unref);
  g_clear_pointer (&self->view, g_free);
  G_OBJECT_CLASS (quo_pane_parent_class)->dispose (object);
}

static void
quo_pane_class_init (QuoPaneClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_pane_dispose;
  G_OBJECT_CLASS (klass)->get_property = quo_pane_get_property;
  G_OBJECT_CLASS (klass)->set_property = quo_pane_set_property;
  props[PROP_VIEW]
    = g_param_spec_string ("view", NULL, NULL, NULL,
                           G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS
                             | G_PARAM_EXPLICIT_NOTIFY);
  props[PROP_FOLDED]
    = g_param_spec_boolean ("folded", NULL, NULL, TRUE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS);
  props[PROP_EVEN]
    = g_param_spec_boolean ("even", NULL, NULL, FALSE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS);
  g_object_class_install_properties (G_OBJECT_CLASS (klass), N_PROPS, props);
  gtk_widget_class_install_property_action (widget_class, "pane.view", "view");
  gtk_widget_class_install_property_action (widget_class, "pane.folded", "folded");
  gtk_widget_class_install_property_action (widget_class, "pane.even", "even");
  gtk_widget_class_install_action (widget_class, "pane.zoom-in", NULL, on_zoom);
  gtk_widget_class_install_action (widget_class, "pane.zoom-out", NULL, on_zoom);
  gtk_widget_class_install_action (widget_class, "pane.fit", NULL, on_zoom);

  g_type_ensure (QUO_TYPE_DIAGRAM_VIEW);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/pane.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoPane, head);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, chooser);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, name);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, hint);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, menu_button);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, scroller);
  gtk_widget_class_bind_template_child (widget_class, QuoPane, diagram_view);
  gtk_widget_class_bind_template_callback (widget_class, on_chosen);
  gtk_widget_class_set_css_name (widget_class, "pane");
}

static void
quo_pane_init (QuoPane *self)
{
  self->offered = g_ptr_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_box_insert_child_after (GTK_BOX (self->head), quo_pane_tools_new (self->diagram_view),
                              self->hint);
  gtk_box_insert_child_after (GTK_BOX (self->head), quo_touch_up_tools_new (self->diagram_view),
                              self->hint);
  self->rules = quo_rule_bar_new (self->diagram_view);
  gtk_widget_set_parent (self->rules, GTK_WIDGET (self));
  quo_set_choice (self->chooser, _ ("View"));
  quo_name_controls (GTK_WIDGET (self));
  gtk_menu_button_set_create_popup_func (self->menu_button, fill_menu, self, NULL);
}

/**
 * quo_pane_set_document:
 * @document: (nullable): whose run is shown
 */
void
quo_pane_set_document (QuoPane *self, QuoDocument *document)
{
  g_return_if_fail (QUO_IS_PANE (self));

  if (self->document == document)
    return;
  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_set_object (&self->document, document);
  if (self->diagram_view != NULL)
    quo_diagram_view_set_document (self->diagram_view, document);
  if (document == NULL)
    return;
  g_signal_connect_swapped (document, "preview", G_CALLBACK (show_hint), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (fill_chooser),
                            self);
  g_signal_connect_swapped (document, "notify::file", G_CALLBACK (on_file),
                            self);
  self->is_fresh = TRUE;
  fill_chooser (self);
}

/**
 * quo_pane_set_theme:
 * @theme: what to paint with
 */
void
quo_pane_set_theme (QuoPane *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_PANE (self));
  quo_diagram_view_set_theme (self->diagram_view, theme);
}

/**
 * quo_pane_set_view:
 * @id: a diagram's id. One that this run has nothing for is remembered, and shown
 *   with the next run that has.
 */
void
quo_pane_set_view (QuoPane *self, const char *id)
{
  g_return_if_fail (QUO_IS_PANE (self));

  if (id == NULL || g_strcmp0 (self->view, id) == 0
      || quo_diagram_class_find (id) == NULL)
    return;
  g_free (self->view);
  self->view = g_strdup (id);
  if (self->document == NULL || quo_document_run (self->document) == NULL)
    {
      show_view (self, id);
      show_wanted (self);
    }
  else
    select_view (self, id);
  g_object_notify_by_pspec (G_OBJECT (self), props[PROP_VIEW]);
}

/**
 * quo_pane_view:
 *
 * Returns: (transfer none) (nullable): the id of the view that was chosen
 */
const char *
quo_pane_view (QuoPane *self)
{
  g_return_val_if_fail (QUO_IS_PANE (self), NULL);
  return self->view;
}

/**
 * quo_pane_set_side:
 * @side: "left" or "right", as "win.only" knows the pane
 */
void
quo_pane_set_side (QuoPane *self, const char *side)
{
  g_return_if_fail (QUO_IS_PANE (self));
  self->side = g_intern_string (side);
}

/**
 * quo_pane_diagram_view:
 *
 * Returns: (transfer none): the diagram's widget
 */
QuoDiagramView *
quo_pane_diagram_view (QuoPane *self)
{
  g_return_val_if_fail (QUO_IS_PANE (self), NULL);
  return self->diagram_view;
}

/**
 * quo_pane_set_run_name:
 * @name: says which run the pane shows; "" if that is obvious
 */
void
quo_pane_set_run_name (QuoPane *self, const char *name)
{
  g_return_if_fail (QUO_IS_PANE (self));
  gtk_label_set_text (self->name, name);
  show_hint (self);
}

/**
 * quo_pane_set_learning:
 * @is_learning: whether the future is hidden
 */
void
quo_pane_set_learning (QuoPane *self, gboolean is_learning)
{
  g_return_if_fail (QUO_IS_PANE (self));
  quo_set_css_class (GTK_WIDGET (self), "learning", is_learning);
  quo_diagram_view_hide_future (self->diagram_view, is_learning);
}

/* Replaces the list of views with tabs for @ids, which must be static. NULL restores the list. */
void
quo_pane_set_tabs (QuoPane *self, const char *const *ids)
{
  g_return_if_fail (QUO_IS_PANE (self) && self->view != NULL);

  if (ids == self->tab_ids)
    return;
  if (self->tabs == NULL)
    {
      self->tabs = quo_view_tabs_new ();
      gtk_box_insert_child_after (GTK_BOX (self->head), self->tabs, GTK_WIDGET (self->chooser));
    }
  if (quo_child_with_focus (self->head) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self->diagram_view));
  self->tab_ids = ids;
  gtk_widget_set_visible (self->tabs, ids != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->chooser), ids == NULL);
  show_hint (self);
  if (ids == NULL)
    return;
  quo_view_tabs_fill (self->tabs, ids, self->offered);
  quo_view_tabs_show (self->tabs, self->view);
}

/* A companion is too narrow for a hint. */
void
quo_pane_set_companion (QuoPane *self, gboolean is_companion)
{
  g_return_if_fail (QUO_IS_PANE (self));
  self->is_companion = is_companion;
  show_hint (self);
}

/* Adds @tool to the head, before the menu. */
void
quo_pane_add_tool (QuoPane *self, GtkWidget *tool)
{
  g_return_if_fail (QUO_IS_PANE (self));
  gtk_widget_insert_before (tool, self->head, GTK_WIDGET (self->menu_button));
}

/**
 * quo_pane_set_playing:
 * @is_playing: whether the pane is a large diagram alone, with routine messages as context and
 *   gestures for faults
 */
void
quo_pane_set_playing (QuoPane *self, gboolean is_playing)
{
  g_return_if_fail (QUO_IS_PANE (self));

  if (gtk_widget_get_visible (self->head) != is_playing)
    return;
  gtk_widget_set_visible (self->head, !is_playing);
  if (is_playing)
    g_object_get (self->diagram_view, "folded", &self->was_folded, NULL);
  quo_diagram_view_set_folded (self->diagram_view, !is_playing && self->was_folded);
  quo_diagram_view_set_presented (self->diagram_view, is_playing);
  quo_diagram_view_set_fault_input (self->diagram_view, is_playing);
}
