/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/selection/selection-panel.h"

#include "canvas/clock-text.h"
#include "canvas/edits/edits.h"
#include "canvas/menus/thing-menu.h"
#include "document/addition.h"
#include "document/pending.h"
#include "document/preview.h"
#include "document/selected-action.h"
#include "document/stepping.h"
#include "run/index.h"
#include "trace/event-names.h"
#include "trace/flights.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/tone.h"
#include "widget/view/diagram-view.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/thing-form.h"
#include "window/faults/action-form.h"
#include "window/panels/inspector.h"
#include "window/panels/menu-buttons.h"
#include "window/selection/message-form.h"
#include "window/selection/outcome-block.h"

#include <glib/gi18n-lib.h>

/* While the run plays, the buttons follow it at this interval. */
#define BUTTONS_EVERY_MS 250

G_DECLARE_FINAL_TYPE (QuoSelectionPanel, quo_selection_panel, QUO, SELECTION_PANEL, GtkBox)

struct _QuoSelectionPanel
{
  GtkBox parent_instance;

  GtkWidget *fields; /* holds the three forms and @buttons */
  QuoActionForm *action_form;
  QuoMessageForm *message_form;
  GtkWidget *thing_form; /* for @formed, or NULL */
  GtkWidget *moment, *buttons;
  QuoOutcomeBlock *outcome;
  GtkWidget *causes, *raw_state, *state; /* the inspector is in one of these */
  GtkWidget *inspector;
  GtkWidget *appearance, *touch_ups;
  GtkWidget *foot, *enabling, *enabled;

  QuoDocument *document;
  guint64 formed;
  guint refresh_source, buttons_source;
};

G_DEFINE_FINAL_TYPE (QuoSelectionPanel, quo_selection_panel, GTK_TYPE_BOX)

static QuoCanvas *
find_view (QuoSelectionPanel *self, QuoCanvasTest test)
{
  return quo_diagram_view_search (GTK_WIDGET (self), self->document, test);
}

static QuoThing
selected_kind (QuoDocument *document)
{
  return quo_thing_kind (quo_document_selection (document));
}

static gboolean
is_of_cluster (QuoDocument *document)
{
  return selected_kind (document) == QUO_THING_PARTICIPANT
         || selected_kind (document) == QUO_THING_LINK;
}

static gboolean
is_node_selected (QuoDocument *document)
{
  return selected_kind (document) == QUO_THING_PARTICIPANT
         && quo_thing_index (quo_document_selection (document))
              < quo_scenario_n_nodes (quo_document_scenario (document));
}

static gboolean
is_editable (QuoDocument *document)
{
  return quo_document_scenario (document) != NULL && quo_document_run (document) != NULL;
}

/* Returns the send of the message whose send, delivery or loss is selected, or QUO_NO_EVENT. */
static guint32
find_message (QuoDocument *document)
{
  guint32 event = selected_kind (document) == QUO_THING_EVENT
                    ? quo_document_selected_event (document)
                    : QUO_NO_EVENT;
  QuoFlight flight;

  if (event == QUO_NO_EVENT
      || !quo_trace_flight (quo_run_index (quo_document_run (document)), event, &flight))
    return QUO_NO_EVENT;
  return flight.send;
}

static GMenuModel *
list_actions (QuoDocument *document)
{
  if (!is_editable (document))
    return NULL;
  if (is_of_cluster (document))
    return quo_thing_menu_new (document, quo_document_selection (document));

  guint32 send = find_message (document);

  return send != QUO_NO_EVENT ? quo_message_menu_new (document, send) : NULL;
}

/* Adds the touch-ups of the view's menu @offered, as actions of the panel. */
static void
list_touch_ups (GMenuModel *offered, GMenu *menu)
{
  for (int i = 0; i < g_menu_model_get_n_items (offered); i++)
    {
      g_autoptr (GMenuItem) item = g_menu_item_new_from_model (offered, i);
      g_autoptr (GMenuModel) section = g_menu_item_get_link (item, G_MENU_LINK_SECTION);

      if (section != NULL)
        list_touch_ups (section, menu);
      if (!g_menu_item_get_attribute (item, G_MENU_ATTRIBUTE_ACTION, "s", NULL))
        continue;
      g_menu_item_set_attribute (item, G_MENU_ATTRIBUTE_ACTION, "s", "selection.touch-up");
      g_menu_append_item (menu, item);
    }
}

static void
fill_appearance (QuoSelectionPanel *self)
{
  QuoCanvas *figure = find_view (self, quo_touch_up_is_offered);
  g_autoptr (GMenu) none = g_menu_new (), menu = g_menu_new ();

  if (figure != NULL)
    {
      g_autoptr (GMenuModel) offered = quo_touch_up_menu_new (figure, G_MENU_MODEL (none));

      list_touch_ups (offered, menu);
    }
  quo_menu_buttons_fill (self->touch_ups, G_MENU_MODEL (menu), G_MAXUINT);
  quo_sidebar_set_part_visible (self->appearance, gtk_widget_get_visible (self->touch_ups));
}

static gboolean
can_delete_thing (QuoSelectionPanel *self)
{
  QuoCanvas *view
    = is_of_cluster (self->document) ? find_view (self, quo_graph_edit_is_allowed) : NULL;
  g_autoptr (GMenu) edits = g_menu_new ();

  if (view != NULL)
    quo_graph_edit_offer (view, edits, quo_document_selection (self->document));
  return g_menu_model_get_n_items (G_MENU_MODEL (edits)) > 0;
}

/* Fills what depends on the current time or on the views. */
static void
fill_buttons (QuoSelectionPanel *self)
{
  g_autoptr (GMenuModel) actions = list_actions (self->document);

  if (actions != NULL && is_of_cluster (self->document))
    {
      g_autofree char *now
        = quo_clock_text_rounded (self->document, quo_document_time (self->document));
      g_autofree char *moment = g_strdup_printf (_ ("Add at the playhead (%s)"), now);

      gtk_label_set_text (GTK_LABEL (self->moment), moment);
    }
  quo_menu_buttons_fill (self->buttons, actions, G_MAXUINT);
  fill_appearance (self);
  quo_sidebar_set_part_visible (self->foot,
                                gtk_widget_get_visible (self->enabling) || can_delete_thing (self));
}

static void
fill_thing_form (QuoSelectionPanel *self)
{
  gboolean has_form = is_of_cluster (self->document) && is_editable (self->document);
  guint64 thing = has_form ? quo_document_selection (self->document) : 0;

  if (thing == self->formed)
    return;
  if (self->thing_form != NULL && quo_child_with_focus (self->thing_form) != NULL)
    gtk_root_set_focus (gtk_widget_get_root (GTK_WIDGET (self)), NULL);
  if (self->thing_form != NULL)
    gtk_box_remove (GTK_BOX (self->fields), self->thing_form);
  self->formed = thing;
  self->thing_form = has_form ? quo_thing_form_new (self->document, thing) : NULL;
  /* A node is mostly selected to act on it, and a client or a link to set it up. */
  if (self->thing_form != NULL)
    gtk_box_insert_child_after (GTK_BOX (self->fields), self->thing_form,
                                is_node_selected (self->document) ? self->buttons : NULL);
}

static void
fill_action (QuoSelectionPanel *self, int nth)
{
  quo_sidebar_set_part_visible (GTK_WIDGET (self->action_form), nth >= 0);
  quo_sidebar_set_part_visible (self->enabling, nth >= 0);
  if (nth < 0)
    return;
  quo_action_form_show (self->action_form, (guint) nth);
  gtk_switch_set_active (GTK_SWITCH (self->enabled),
                         !quo_scenario_action_is_off (quo_document_scenario (self->document),
                                                      (guint) nth));
  quo_sidebar_set_part_visible (self->foot, TRUE);
}

/* The details are folded below a reason, or the form of a node or client. Otherwise they are what
 * the user has come for. */
static GtkWidget *
choose_inspector_part (QuoSelectionPanel *self)
{
  if (gtk_widget_get_visible (GTK_WIDGET (self->outcome)))
    return self->causes;
  if (self->formed != 0 && selected_kind (self->document) == QUO_THING_PARTICIPANT)
    return self->raw_state;
  return self->state;
}

static void
place_inspector (QuoSelectionPanel *self)
{
  GtkWidget *part = choose_inspector_part (self);
  gboolean is_bare_action = selected_kind (self->document) == QUO_THING_ACTION
                            && quo_document_selected_event (self->document) == QUO_NO_EVENT;
  GtkWidget *parent = gtk_widget_get_parent (self->inspector);
  GtkWidget *place
    = part == self->state ? part : quo_sidebar_section_body (QUO_SIDEBAR_SECTION (part));

  if (parent != place)
    {
      g_autoptr (GtkWidget) inspector = g_object_ref (self->inspector);

      if (quo_child_with_focus (inspector) != NULL)
        {
          gtk_root_set_focus (gtk_widget_get_root (inspector), NULL);
          quo_sidebar_section_reveal (place);
        }
      gtk_box_remove (GTK_BOX (parent), inspector);
      gtk_box_append (GTK_BOX (place), inspector);
    }
  quo_sidebar_set_part_visible (self->causes, part == self->causes && !is_bare_action);
  quo_sidebar_set_part_visible (self->state, part == self->state && !is_bare_action);
  quo_sidebar_set_part_visible (self->raw_state, part == self->raw_state);
}

static gboolean
is_active (QuoSelectionPanel *self)
{
  return gtk_widget_get_mapped (GTK_WIDGET (self)) && !quo_document_is_previewing (self->document);
}

static gboolean
has_visible_focus (GtkWidget *widget)
{
  return quo_child_with_focus (widget) != NULL
         && gtk_widget_get_mapped (gtk_root_get_focus (gtk_widget_get_root (widget)));
}

/* During a rerun, the fields show the new scenario, and the rest waits for its run. */
static void
refresh (QuoSelectionPanel *self)
{
  QuoDocument *document = self->document;
  gboolean had_focus = has_visible_focus (GTK_WIDGET (self));
  guint32 send = is_editable (document) ? find_message (document) : QUO_NO_EVENT;
  int nth = quo_document_selected_action (document);

  g_clear_handle_id (&self->refresh_source, g_source_remove);
  fill_action (self, nth);
  fill_thing_form (self);
  quo_message_form_show (self->message_form, send);
  quo_sidebar_set_part_visible (self->fields,
                                nth >= 0 || send != QUO_NO_EVENT || self->formed != 0);
  quo_sidebar_set_part_visible (self->moment, self->formed != 0);
  if (nth >= 0)
    quo_menu_buttons_fill (self->buttons, NULL, 0);
  if (!quo_document_is_running (document))
    {
      quo_outcome_block_show (self->outcome, document);
      place_inspector (self);
      fill_buttons (self);
    }
  if (had_focus && !has_visible_focus (GTK_WIDGET (self)))
    {
      gtk_root_set_focus (gtk_widget_get_root (GTK_WIDGET (self)), NULL);
      gtk_widget_child_focus (gtk_widget_get_parent (GTK_WIDGET (self)), GTK_DIR_TAB_FORWARD);
    }
}

static gboolean
on_refresh_due (gpointer data)
{
  QuoSelectionPanel *self = data;

  self->refresh_source = 0;
  if (is_active (self))
    refresh (self);
  return G_SOURCE_REMOVE;
}

/* A field that makes an edit must outlive it. The priority is above that of the next input. */
static void
queue_refresh (QuoSelectionPanel *self)
{
  if (self->refresh_source == 0 && is_active (self))
    self->refresh_source = g_idle_add_full (G_PRIORITY_HIGH, on_refresh_due, self, NULL);
}

static gboolean
on_buttons_due (gpointer data)
{
  QuoSelectionPanel *self = data;

  self->buttons_source = 0;
  if (is_active (self) && !quo_document_is_running (self->document))
    fill_buttons (self);
  return G_SOURCE_REMOVE;
}

static void
queue_buttons (QuoSelectionPanel *self)
{
  if (self->document != NULL && self->buttons_source == 0 && is_active (self))
    self->buttons_source = quo_pending_add_timeout (BUTTONS_EVERY_MS, on_buttons_due, self);
}

/* The menu of a lane offers the same actions at another time. */
static void
yield_to_menu (QuoSelectionPanel *self)
{
  if (self->document == NULL)
    return;

  gboolean is_offered = find_view (self, quo_canvas_has_menu) == NULL;

  gtk_widget_set_sensitive (self->moment, is_offered);
  gtk_widget_set_sensitive (self->buttons, is_offered);
}

/* A figure has its marks only after its layout, and a pane may change its view. */
static void
watch_views (QuoSelectionPanel *self, GtkWidget *widget)
{
  if (QUO_IS_DIAGRAM_VIEW (widget))
    {
      QuoCanvas *canvas = quo_diagram_view_canvas (QUO_DIAGRAM_VIEW (widget));

      g_signal_handlers_disconnect_by_data (canvas, self);
      g_signal_connect_object (canvas, "menu-changed", G_CALLBACK (yield_to_menu), self,
                               G_CONNECT_SWAPPED);
      g_signal_connect_object (canvas, "content-changed", G_CALLBACK (queue_buttons), self,
                               G_CONNECT_SWAPPED);
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    watch_views (self, child);
}

/* A comparison of two events and the state after a step are among the details. */
static void
unfold_if_needed (QuoSelectionPanel *self)
{
  if (quo_document_second_selection (self->document) != 0
      || quo_document_is_stepping (self->document))
    quo_sidebar_section_reveal (self->causes);
}

static void
on_map (QuoSelectionPanel *self)
{
  watch_views (self, GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self))));
  yield_to_menu (self);
  unfold_if_needed (self);
  queue_refresh (self);
}

static void
on_unmap (QuoSelectionPanel *self)
{
  quo_outcome_block_forget (self->outcome);
  quo_message_form_show (self->message_form, QUO_NO_EVENT);
}

static void
on_enabled (QuoSelectionPanel *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  int nth = quo_document_selected_action (self->document);
  gboolean is_off = !gtk_switch_get_active (GTK_SWITCH (self->enabled));

  if (nth >= 0 && quo_scenario_action_is_off (scenario, (guint) nth) != is_off)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.switch-action", "u", (guint) nth);
  queue_refresh (self);
}

static void
on_delete (QuoSelectionPanel *self)
{
  QuoDocument *document = self->document;
  g_autoptr (QuoScenario) before = quo_scenario_ref (quo_document_scenario (document));
  QuoCanvas *view = find_view (self, quo_graph_edit_is_allowed);
  int nth = quo_document_selected_action (document);

  if (nth >= 0)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.delete-action", "u", (guint) nth);
  else if (view != NULL)
    quo_graph_edit_activate (view, "delete", quo_document_selection (document));
  if (quo_document_scenario (document) != before)
    quo_document_select (document, 0);
}

static void
on_touch_up (GtkWidget *widget, const char *action, GVariant *verb)
{
  QuoCanvas *figure = find_view (QUO_SELECTION_PANEL (widget), quo_touch_up_is_offered);

  if (figure != NULL)
    quo_canvas_activate (figure, "diagram.touch-up", verb);
}

static void
quo_selection_panel_dispose (GObject *object)
{
  QuoSelectionPanel *self = QUO_SELECTION_PANEL (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_handle_id (&self->refresh_source, g_source_remove);
  g_clear_handle_id (&self->buttons_source, g_source_remove);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_selection_panel_parent_class)->dispose (object);
}

static void
quo_selection_panel_class_init (QuoSelectionPanelClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_selection_panel_dispose;
  gtk_widget_class_install_action (GTK_WIDGET_CLASS (klass), "selection.touch-up", "s",
                                   on_touch_up);
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "selectionpanel");
}

static void
add_foot (QuoSelectionPanel *self)
{
  GtkWidget *delete = quo_button_new (_ ("Delete"), "delete");

  self->foot = quo_box_add (GTK_WIDGET (self), g_object_new (GTK_TYPE_BOX, "visible", FALSE, NULL));
  self->enabling = quo_box_add (self->foot, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10));
  self->enabled = quo_box_add (self->enabling,
                               g_object_new (GTK_TYPE_SWITCH, "valign", GTK_ALIGN_CENTER, NULL));
  quo_box_add (self->enabling, quo_label_new (_ ("Enabled"), NULL));
  quo_set_name (self->enabled, _ ("Enabled"));
  g_object_set (quo_box_add (self->foot, delete), "hexpand", TRUE, "halign", GTK_ALIGN_END, NULL);
  gtk_widget_add_css_class (self->foot, "selection-foot");
  g_signal_connect_swapped (self->enabled, "notify::active", G_CALLBACK (on_enabled), self);
  g_signal_connect_swapped (delete, "clicked", G_CALLBACK (on_delete), self);
}

static void
quo_selection_panel_init (QuoSelectionPanel *self)
{
  GtkWidget *column = NULL;

  quo_box_add (GTK_WIDGET (self), quo_sidebar_column_new (&column));
  self->fields = quo_box_add (column, quo_sidebar_block_new ());
  self->moment = quo_box_add (self->fields, quo_paragraph_new ("", "muted"));
  self->buttons = quo_box_add (self->fields, quo_menu_buttons_new ());
  self->outcome = quo_outcome_block_new ();
  quo_box_add (column, GTK_WIDGET (self->outcome));
  self->causes = quo_box_add (column, quo_sidebar_section_new (_ ("Messages and causes"), FALSE));
  self->raw_state = quo_box_add (column, quo_sidebar_section_new (_ ("State"), FALSE));
  self->state = quo_box_add (column, quo_sidebar_block_new ());
  self->inspector = quo_box_add (self->state, g_object_new (QUO_TYPE_INSPECTOR, NULL));
  self->appearance = quo_box_add (column, quo_sidebar_section_new (_ ("Appearance"), TRUE));
  self->touch_ups = quo_box_add (quo_sidebar_section_body (QUO_SIDEBAR_SECTION (self->appearance)),
                                 quo_menu_buttons_new ());
  quo_sidebar_set_part_visible (self->state, FALSE);
  quo_sidebar_set_part_visible (self->raw_state, FALSE);
  add_foot (self);
}

GtkWidget *
quo_selection_panel_new (QuoDocument *document)
{
  static const char *const changes[]
    = { "notify::selection", "notify::scenario", "notify::run", "notify::is-running", "preview" };
  QuoSelectionPanel *self
    = g_object_new (quo_selection_panel_get_type (), "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  self->document = g_object_ref (document);
  self->action_form = quo_action_form_new (document);
  self->message_form = quo_message_form_new (document);
  gtk_box_prepend (GTK_BOX (self->fields), GTK_WIDGET (self->action_form));
  gtk_box_prepend (GTK_BOX (self->fields), GTK_WIDGET (self->message_form));
  quo_inspector_set_document (QUO_INSPECTOR (self->inspector), document);
  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    g_signal_connect_swapped (document, changes[i], G_CALLBACK (queue_refresh), self);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (queue_buttons), self);
  g_signal_connect_swapped (document, "notify::second-selection", G_CALLBACK (unfold_if_needed),
                            self);
  g_signal_connect_after (self, "map", G_CALLBACK (on_map), NULL);
  g_signal_connect_after (self, "unmap", G_CALLBACK (on_unmap), NULL);
  return GTK_WIDGET (self);
}

void
quo_selection_panel_set_theme (GtkWidget *panel, QuoThemeKind theme)
{
  quo_inspector_set_theme (QUO_INSPECTOR (QUO_SELECTION_PANEL (panel)->inspector), theme);
}

/* Gives the focus to the value of the selected action, or to the delay of the selected message.
 * Returns FALSE if there is no such field. */
gboolean
quo_selection_panel_focus_value (GtkWidget *panel)
{
  QuoSelectionPanel *self = QUO_SELECTION_PANEL (panel);

  refresh (self);
  if (quo_document_selected_action (self->document) < 0)
    return quo_message_form_focus_delay (self->message_form);
  quo_action_form_focus_value (self->action_form, NULL);
  return TRUE;
}

/* Unfolds the causes. Returns the reason that is shown above them, or "". */
const char *
quo_selection_panel_explain (GtkWidget *panel)
{
  QuoSelectionPanel *self = QUO_SELECTION_PANEL (panel);

  refresh (self);
  quo_sidebar_section_reveal (self->causes);
  return quo_outcome_block_reason (self->outcome);
}

static const char *
name_action (QuoScenario *scenario, guint nth)
{
  const char *id = quo_scenario_action_id (scenario, nth);
  QuoTone tone = quo_tone_of_action (id);

  if (quo_action_has_key (&quo_scenario_protocol (scenario)->declaration, id, "client"))
    return _ ("Operation");
  return tone == QUO_TONE_BAD || tone == QUO_TONE_WARN ? _ ("Fault") : _ ("Action");
}

static const char *
name_kind (QuoDocument *document)
{
  QuoTraceCall call;

  if (find_message (document) != QUO_NO_EVENT)
    return _ ("Message");
  if (quo_trace_call (quo_run_index (quo_document_run (document)),
                      quo_document_selected_event (document), &call))
    return _ ("Operation");
  return _ ("Event");
}

/* Returns a new string. A node's panel begins with its buttons, so the title has its name. So has
 * that of an event with a name. */
char *
quo_selection_title (QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;
  guint64 index = quo_thing_index (quo_document_selection (document));
  int nth = quo_document_selected_action (document);
  guint32 event = quo_document_selected_event (document);

  if (event != QUO_NO_EVENT && quo_event_number (trace, event) > 0)
    {
      g_autofree char *name = quo_event_name (trace, event);

      /* Translators: %s is the name of an event, such as “b2”. */
      return g_strdup_printf (_ ("Event %s"), name);
    }
  if (nth >= 0)
    return g_strdup (name_action (quo_document_scenario (document), (guint) nth));
  if (event != QUO_NO_EVENT)
    return g_strdup (name_kind (document));
  if (is_editable (document) && is_node_selected (document))
    {
      g_autofree char *name
        = quo_scenario_participant (quo_document_scenario (document), (guint) index);

      return g_strdup_printf (_ ("Node %s"), name);
    }
  if (selected_kind (document) == QUO_THING_PARTICIPANT && trace != NULL)
    return g_strdup (index < quo_trace_n_nodes (trace) ? _ ("Node") : _ ("Client"));
  if (selected_kind (document) == QUO_THING_LINK)
    return g_strdup (_ ("Link"));
  return g_strdup (selected_kind (document) == QUO_THING_OPERATION ? _ ("Operation")
                                                                   : _ ("Selection"));
}
