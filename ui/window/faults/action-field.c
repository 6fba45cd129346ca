/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/action-field.h"

#include "base/error.h"
#include "canvas/menus/thing-menu.h"
#include "presenter/field-units.h"
#include "scenario/scenario.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define TITLE_WIDTH     82
#define TOGGLES_PER_ROW 3

struct _QuoActionField
{
  GtkBox parent_instance;

  GtkWidget *editor; /* an entry, a drop-down or a grid of toggles */
  GtkWidget *label, *problem;
  GPtrArray *values; /* that are offered */
  char *stored;      /* the value in the scenario */
  char *shown;       /* @stored, as the editor gives it back */
  const char *unit;  /* see field-units.h */
  gboolean is_filling;
};

G_DEFINE_FINAL_TYPE (QuoActionField, quo_action_field, GTK_TYPE_BOX)

static char *
get_text (QuoActionField *self)
{
  if (GTK_IS_EDITABLE (self->editor))
    return g_strdup (gtk_editable_get_text (GTK_EDITABLE (self->editor)));
  if (GTK_IS_DROP_DOWN (self->editor))
    return g_strdup (
      self->values->pdata[gtk_drop_down_get_selected (GTK_DROP_DOWN (self->editor))]);

  GString *text = g_string_new (NULL);

  for (GtkWidget *child = gtk_widget_get_first_child (self->editor); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (child)))
      g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "",
                              gtk_button_get_label (GTK_BUTTON (child)));
  return g_string_free (text, FALSE);
}

/* Returns the value as it would be typed, or NULL if the user has left it as it was. */
char *
quo_action_field_changed_text (QuoActionField *self)
{
  g_autofree char *text = get_text (self);

  if (g_strcmp0 (text, self->shown) == 0)
    return NULL;
  return quo_quantity_from_text (text, self->stored != NULL ? self->stored : "", self->unit);
}

static void
show_problem (QuoActionField *self, const char *problem)
{
  g_object_set (self->problem, "label", problem != NULL ? problem : "", "visible", problem != NULL,
                NULL);
  quo_set_css_class (self->editor, "error", problem != NULL);
  quo_describe (self->editor, problem);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->editor), GTK_ACCESSIBLE_STATE_INVALID,
                               problem != NULL ? GTK_ACCESSIBLE_INVALID_TRUE
                                               : GTK_ACCESSIBLE_INVALID_FALSE,
                               -1);
}

/* Emits "entered" if the user has changed the value. */
void
quo_action_field_flush (QuoActionField *self)
{
  if (self->is_filling || self->shown == NULL)
    return;

  g_autofree char *text = quo_action_field_changed_text (self);

  show_problem (self, NULL);
  if (text != NULL)
    g_signal_emit_by_name (self, "entered");
}

static void
add_toggle (QuoActionField *self, const char *value, int nth)
{
  GtkWidget *toggle = gtk_toggle_button_new_with_label (value);

  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (toggle))),
                           PANGO_ELLIPSIZE_MIDDLE);
  gtk_widget_set_tooltip_text (toggle, value);
  g_signal_connect_swapped (toggle, "toggled", G_CALLBACK (quo_action_field_flush), self);
  gtk_grid_attach (GTK_GRID (self->editor), toggle, nth % TOGGLES_PER_ROW, nth / TOGGLES_PER_ROW, 1,
                   1);
}

static char *
name_value (const char *value)
{
  if (*value == '\0')
    return g_strdup (_ ("default"));
  if (g_str_equal (value, "true") || g_str_equal (value, "false"))
    return g_strdup (*value == 't' ? _ ("yes") : _ ("no"));
  return *value == '@' ? quo_words_of (value) : quo_shorten_text (value, 40);
}

/* Adds a choice, or renames it. @title may be NULL. An empty value stands for leaving the key out. */
void
quo_action_field_offer (QuoActionField *self, const char *value, const char *title)
{
  g_return_if_fail (!GTK_IS_EDITABLE (self->editor));

  guint nth = self->values->len;
  gboolean is_known = g_ptr_array_find_with_equal_func (self->values, value, g_str_equal, &nth);

  if (!is_known)
    g_ptr_array_add (self->values, g_strdup (value));
  if (GTK_IS_GRID (self->editor))
    {
      add_toggle (self, value, (int) nth);
      return;
    }

  GtkDropDown *choice = GTK_DROP_DOWN (self->editor);
  GtkStringList *names = GTK_STRING_LIST (gtk_drop_down_get_model (choice));
  g_autofree char *name = title != NULL ? g_strdup (title) : name_value (value);
  guint selected = gtk_drop_down_get_selected (choice);
  gboolean was_filling = self->is_filling;

  if (is_known && g_str_equal (name, gtk_string_list_get_string (names, nth)))
    return;
  self->is_filling = TRUE;
  gtk_string_list_splice (names, nth, is_known ? 1 : 0, (const char *[]){ name, NULL });
  if (is_known)
    gtk_drop_down_set_selected (choice, selected);
  self->is_filling = was_filling;
}

static void
fill_entry (QuoActionField *self)
{
  GtkEditable *entry = GTK_EDITABLE (self->editor);
  g_autofree char *rounded = quo_quantity_to_text (self->stored, self->unit);
  g_autofree char *text = quo_shorten_text (rounded, QUO_ACTION_FIELD_MAX);
  gboolean is_whole = g_str_equal (text, rounded);

  if (!g_str_equal (text, gtk_editable_get_text (entry)))
    {
      gtk_editable_set_text (entry, text);
      if (quo_child_with_focus (self->editor) != NULL)
        gtk_editable_set_position (entry, -1);
    }
  if (is_whole != gtk_editable_get_editable (entry))
    g_object_set (entry, "editable", is_whole, "tooltip-text",
                  is_whole ? NULL
                           : _ ("This value is too long to edit here and will be left unchanged."),
                  NULL);
}

static void
fill_choice (QuoActionField *self)
{
  guint nth = self->values->len;

  if (!g_ptr_array_find_with_equal_func (self->values, self->stored, g_str_equal, &nth))
    quo_action_field_offer (self, self->stored, NULL);
  gtk_drop_down_set_selected (GTK_DROP_DOWN (self->editor), nth);
}

static void
fill_toggles (QuoActionField *self)
{
  g_autofree char *first_side = g_strndup (self->stored, strcspn (self->stored, "|"));
  g_auto (GStrv) names = g_strsplit_set (first_side, " ,", -1);

  for (GtkWidget *child = gtk_widget_get_first_child (self->editor); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (child),
                                  g_strv_contains ((const char *const *) names,
                                                   gtk_button_get_label (GTK_BUTTON (child))));
}

/* Discards what the user has changed. */
void
quo_action_field_revert (QuoActionField *self)
{
  g_return_if_fail (self->stored != NULL);

  self->is_filling = TRUE;
  if (GTK_IS_EDITABLE (self->editor))
    fill_entry (self);
  else if (GTK_IS_DROP_DOWN (self->editor))
    fill_choice (self);
  else
    fill_toggles (self);
  self->is_filling = FALSE;
  g_free (self->shown);
  self->shown = get_text (self);
  show_problem (self, NULL);
}

/* What the user is typing stays, unless @text differs from that of the previous call. */
void
quo_action_field_set_text (QuoActionField *self, const char *text)
{
  if (g_strcmp0 (text, self->stored) == 0)
    return;
  g_free (self->stored);
  self->stored = g_strdup (text);
  quo_action_field_revert (self);
}

/* Says what holds without a value. */
void
quo_action_field_set_hint (QuoActionField *self, const char *hint)
{
  if (GTK_IS_ENTRY (self->editor))
    gtk_entry_set_placeholder_text (GTK_ENTRY (self->editor), hint);
  else
    quo_action_field_offer (self, "", hint);
}

void
quo_action_field_set_help (QuoActionField *self, const char *help)
{
  gtk_widget_set_tooltip_text (self->label, help);
}

/* A refused text stays, so that the user can correct it. */
void
quo_action_field_refuse (QuoActionField *self, const char *problem)
{
  if (GTK_IS_DROP_DOWN (self->editor))
    quo_action_field_revert (self);
  show_problem (self, problem);
  quo_say (GTK_WIDGET (self), problem);
}

gboolean
quo_action_field_focus (QuoActionField *self)
{
  return gtk_widget_grab_focus (
    GTK_IS_GRID (self->editor) ? gtk_widget_get_first_child (self->editor) : self->editor);
}

/* Sets the static default unit, before the first text. The field then rounds times. An unchanged
 * text is never entered, so no digit is lost. */
void
quo_action_field_set_unit (QuoActionField *self, const char *unit)
{
  self->unit = unit;
}

/* The first Escape discards what was typed. */
static gboolean
on_key (QuoActionField *self, guint key)
{
  g_autofree char *text = key == GDK_KEY_Escape ? quo_action_field_changed_text (self) : NULL;

  if (text != NULL)
    quo_action_field_revert (self);
  return text != NULL;
}

static void
on_activated (QuoActionField *self)
{
  g_autofree char *text = quo_action_field_changed_text (self);

  quo_action_field_flush (self);
  if (text == NULL)
    g_signal_emit_by_name (self, "accepted");
}

/* A window that is closing takes no more edits. */
static void
on_left (QuoActionField *self)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));

  if (root != NULL && gtk_widget_get_mapped (GTK_WIDGET (root)))
    quo_action_field_flush (self);
}

static GtkWidget *
make_entry (QuoActionField *self)
{
  GtkWidget *entry = g_object_new (GTK_TYPE_ENTRY, "width-chars", 4, "max-width-chars", 4,
                                   "activates-default", TRUE, "enable-undo", FALSE, NULL);
  GtkEventController *focus = gtk_event_controller_focus_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();

  g_signal_connect_swapped (entry, "activate", G_CALLBACK (on_activated), self);
  g_signal_connect_swapped (focus, "leave", G_CALLBACK (on_left), self);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (entry, focus);
  gtk_widget_add_controller (entry, keys);
  return entry;
}

static GtkWidget *
make_editor (QuoActionField *self, QuoActionFieldKind kind)
{
  if (kind == QUO_ACTION_FIELD_TOGGLES)
    return g_object_new (GTK_TYPE_GRID, "row-spacing", 4, "column-spacing", 4, "column-homogeneous",
                         TRUE, NULL);
  if (kind != QUO_ACTION_FIELD_CHOICE)
    return make_entry (self);

  GtkWidget *choice = gtk_drop_down_new (G_LIST_MODEL (gtk_string_list_new (NULL)), NULL);
  g_autoptr (GtkListItemFactory) names = quo_short_names_new ();

  gtk_drop_down_set_factory (GTK_DROP_DOWN (choice), names);
  g_signal_connect_swapped (choice, "notify::selected", G_CALLBACK (quo_action_field_flush), self);
  return choice;
}

static void
on_step (GtkWidget *button, QuoActionField *self)
{
  g_signal_emit_by_name (self, "stepped", gtk_widget_get_next_sibling (button) == NULL ? 1 : -1);
}

static void
add_step_button (QuoActionField *self, GtkWidget *box, const char *icon, const char *name)
{
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "icon-name", icon, "tooltip-text", name, NULL);

  g_signal_connect (quo_box_add (box, button), "clicked", G_CALLBACK (on_step), self);
}

static void
quo_action_field_dispose (GObject *object)
{
  QuoActionField *self = QUO_ACTION_FIELD (object);

  g_clear_pointer (&self->shown, g_free);
  g_clear_pointer (&self->stored, g_free);
  g_clear_pointer (&self->values, g_ptr_array_unref);
  G_OBJECT_CLASS (quo_action_field_parent_class)->dispose (object);
}

static void
quo_action_field_class_init (QuoActionFieldClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_action_field_dispose;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "actionfield");
  g_signal_new ("entered", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("accepted", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("stepped", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_INT);
}

static void
quo_action_field_init (QuoActionField *self)
{
  self->values = g_ptr_array_new_with_free_func (g_free);
}

/* @key becomes the widget name of the control. Set a text before the field is shown. */
QuoActionField *
quo_action_field_new (QuoActionFieldKind kind, const char *key, const char *title)
{
  QuoActionField *self = g_object_new (quo_action_field_get_type (), "orientation",
                                       GTK_ORIENTATION_VERTICAL, "spacing", 3, NULL);
  GtkWidget *row = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6));
  GtkWidget *label = quo_box_add (row, quo_label_new (title, NULL));
  GtkWidget *controls
    = quo_box_add (row, g_object_new (GTK_TYPE_BOX, "valign", GTK_ALIGN_CENTER, NULL));

  self->label = label;
  quo_label_wrap (label, 2);
  /* Without a least width, GTK 4.8 measures a short Chinese title as narrower than its ellipsis. */
  g_object_set (label, "width-request", TITLE_WIDTH, "width-chars", 3, "max-width-chars", 9, NULL);
  self->editor = quo_box_add (controls, make_editor (self, kind));
  self->problem = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "tone-bad"));
  g_object_set (self->editor, "hexpand", TRUE, "name", key, NULL);
  if (kind == QUO_ACTION_FIELD_STEPS)
    {
      gtk_widget_add_css_class (controls, "linked");
      add_step_button (self, controls, "list-remove-symbolic", _ ("Earlier"));
      add_step_button (self, controls, "list-add-symbolic", _ ("Later"));
    }
  gtk_label_set_mnemonic_widget (GTK_LABEL (label), self->editor);
  quo_set_name (self->editor, title);
  quo_name_controls (controls);
  return self;
}
