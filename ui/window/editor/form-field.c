/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/form-field.h"

#include "canvas/menus/thing-menu.h"
#include "document/selector.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "presenter/action-value.h"
#include "presenter/field-units.h"
#include "window/editor/form-section.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Above this many nodes a scenario is judged when the field is left, not at each key. */
#define TYPED_MAX 2000

/* No help is longer. */
#define LINES_MAX 12

/* More values, or longer ones in total, get a drop-down. */
#define SEGMENTS_MAX      4
#define SEGMENT_CHARS_MAX 28

/* The width of an editor beside its title, px. */
#define EDITOR_WIDTH 136

struct _QuoFormField
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *label;
  GtkWidget *editor;  /* an entry, a combo box with one, a drop-down, a switch or segments */
  GtkWidget *help;    /* or NULL */
  GtkWidget *less, *more; /* step a whole number, or NULL */
  GtkWidget *error_label;

  QuoDocument *document;
  char *path;
  char *title;
  char *initial;
  char *shown; /* what the scenario has, as it is shown */
  const char *unit; /* see field-units.h */
  gboolean hides_zero; /* the placeholder says what a time of 0 means */
  char **values; /* of a drop-down */
  const QuoForm *form;
  const QuoOptionSpec *option;
  QuoFieldEdit edit;
  QuoFieldRead read;
  QuoFieldExplain explain;
  char *summary; /* the help for values without an explanation */
  gboolean is_filling;
  gboolean is_retyped; /* the user has typed since the text was last applied or shown */
};

G_DEFINE_FINAL_TYPE (QuoFormField, quo_form_field, GTK_TYPE_WIDGET)

static gboolean
is_share (const QuoFormField *self)
{
  return self->form != NULL && g_strcmp0 (self->form->id, "fraction") == 0;
}

/* Shares are shown in percent. */
static char *
read_value (QuoFormField *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (self->read != NULL)
    return self->read (scenario, self->path);

  g_autofree char *json = quo_scenario_value_json (scenario, self->path);
  g_autoptr (JsonNode) node = json != NULL ? json_from_string (json, NULL) : NULL;

  if (node == NULL)
    return NULL;
  if (is_share (self) && json_node_get_value_type (node) != G_TYPE_STRING)
    {
      g_ascii_formatd (number, sizeof number, "%.6g", json_node_get_double (node) * 100);
      return g_strconcat (number, " %", NULL);
    }
  if (self->option != NULL && self->option->type == QUO_OPTION_RANGE
      && JSON_NODE_HOLDS_ARRAY (node)
      && json_array_get_length (json_node_get_array (node)) == 2)
    {
      JsonArray *pair = json_node_get_array (node);

      return g_strdup_printf ("%s..%s", json_array_get_string_element (pair, 0),
                              json_array_get_string_element (pair, 1));
    }
  if (JSON_NODE_HOLDS_VALUE (node)
      && json_node_get_value_type (node) != G_TYPE_STRING)
    return g_steal_pointer (&json);
  return quo_action_value_to_text (node);
}

static char *
share_from_text (const char *text)
{
  char *end = NULL;
  double share = g_ascii_strtod (text, &end);
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  while (*end == ' ')
    end++;
  if (end == text || *end != '%')
    return g_strdup (text);
  g_ascii_formatd (number, sizeof number, "%.10g", share / 100);
  return g_strdup (number);
}

/* Returns the scenario's exact value, or else the default. */
static char *
read_effective (QuoFormField *self)
{
  char *text = read_value (self);

  return text != NULL ? text : g_strdup (self->initial != NULL ? self->initial : "");
}

static char *
complete_text (QuoFormField *self, const char *text)
{
  g_autofree char *typed = g_strstrip (g_strdup (text));
  g_autofree char *stored = read_effective (self);

  if (self->option != NULL && self->option->type == QUO_OPTION_RANGE)
    return quo_time_range_from_text (typed, stored);
  return quo_quantity_from_text (typed, stored, self->unit);
}

static char *
format_value (QuoFormField *self)
{
  g_autofree char *stored = read_effective (self);
  QuoTime time = 0;

  if (self->hides_zero && quo_time_parse (stored, &time, NULL) && time == 0)
    return g_strdup ("");
  return quo_quantity_to_text (stored, self->unit);
}

/* Returns a new scenario in which the field has @text, or NULL with an error. */
static QuoScenario *
make (QuoFormField *self, const char *text, GError **error)
{
  g_autoptr (QuoScenario) scenario = quo_form_prepare (GTK_WIDGET (self), self->document, error);
  g_autofree char *stripped = complete_text (self, text);

  if (scenario == NULL)
    return NULL;
  if (self->edit != NULL)
    return self->edit (scenario, self->path, stripped, error);
  if (*stripped == '\0')
    {
      g_autofree char *old = quo_scenario_value_json (scenario, self->path);

      return old != NULL ? quo_scenario_without_value (scenario, self->path, error)
                         : quo_scenario_ref (scenario);
    }

  g_autofree char *typed = is_share (self) ? share_from_text (stripped)
                                           : g_strdup (stripped);
  const char *slash = strrchr (self->path, '/');

  /* A number stays as it is spelt. */
  if (self->form != NULL
      && (self->form->kind == QUO_FORM_INT || self->form->kind == QUO_FORM_NUMBER
          || self->form->takes_time))
    return quo_scenario_with_value (scenario, self->path, typed, error);

  g_autoptr (JsonNode) node
    = quo_action_value_from_text (self->form, slash != NULL ? slash + 1 : "", typed);
  g_autofree char *json = json_to_string (node, FALSE);

  return quo_scenario_with_value_json (scenario, self->path, json, error);
}

static GtkWidget *
focus_of (QuoFormField *self)
{
  return GTK_IS_COMBO_BOX (self->editor)
           ? gtk_combo_box_get_child (GTK_COMBO_BOX (self->editor))
           : self->editor;
}

static void
show_error (QuoFormField *self, const char *message)
{
  GtkAccessible *editor = GTK_ACCESSIBLE (focus_of (self));

  gtk_label_set_text (GTK_LABEL (self->error_label), message != NULL ? message : "");
  gtk_widget_set_visible (self->error_label, message != NULL);
  if (message == NULL)
    {
      gtk_widget_remove_css_class (self->editor, "wrong");
      gtk_accessible_reset_state (editor, GTK_ACCESSIBLE_STATE_INVALID);
      gtk_accessible_reset_property (editor, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);
      return;
    }
  gtk_widget_add_css_class (self->editor, "wrong");
  gtk_accessible_update_state (editor, GTK_ACCESSIBLE_STATE_INVALID,
                               GTK_ACCESSIBLE_INVALID_TRUE, -1);
  gtk_accessible_update_property (editor, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, message, -1);
}

/* The scenario's reader names an option by its id, which the form does not show. */
static void
show_refusal (QuoFormField *self, const GError *error)
{
  g_autoptr (GString) words = g_string_new (error != NULL ? quo_scenario_error_words (error) : "");

  if (self->option != NULL && g_str_has_prefix (words->str, self->option->id))
    g_string_replace (words, self->option->id, self->title, 1);
  show_error (self, error != NULL ? words->str : NULL);
}

static gboolean
has_typed_text (QuoFormField *self)
{
  return GTK_IS_EDITABLE (focus_of (self))
         && g_strcmp0 (gtk_editable_get_text (GTK_EDITABLE (focus_of (self))), self->shown) != 0;
}

static void
enable_step (QuoFormField *self, GtkWidget *button, gboolean is_enabled)
{
  if (!is_enabled && gtk_widget_is_focus (button))
    gtk_widget_grab_focus (self->editor);
  gtk_widget_set_sensitive (button, is_enabled);
}

static void
explain_value (QuoFormField *self)
{
  g_autofree char *text = read_value (self);
  g_autofree char *effect = self->explain (quo_document_scenario (self->document), self->path,
                                           text != NULL ? text : self->initial);
  const char *help = effect != NULL ? effect : self->summary;

  if (self->help != NULL)
    g_object_set (self->help, "label", help, "visible", *help != '\0', NULL);
  else if (g_strcmp0 (help, gtk_widget_get_tooltip_text (self->editor)) != 0)
    gtk_widget_set_tooltip_text (self->editor, help);
}

/* Shows the scenario's value. Typed text stays until that value changes. Only typed text is ever
 * stored, so rounding loses nothing. */
static void
fill (QuoFormField *self)
{
  if (quo_document_scenario (self->document) == NULL)
    return;

  g_autofree char *effective = format_value (self);

  if (self->explain != NULL)
    explain_value (self);
  if (g_strcmp0 (self->shown, effective) == 0)
    {
      if (!has_typed_text (self) && gtk_widget_get_visible (self->error_label))
        show_error (self, NULL);
      return;
    }
  show_error (self, NULL);
  if (self->less != NULL)
    {
      enable_step (self, self->less, g_ascii_strtod (effective, NULL) > self->option->minimum);
      enable_step (self, self->more, g_ascii_strtod (effective, NULL) < self->option->maximum);
    }
  g_free (self->shown);
  self->shown = g_strdup (effective);

  self->is_filling = TRUE;
  self->is_retyped = FALSE;
  if (GTK_IS_SWITCH (self->editor))
    gtk_switch_set_active (GTK_SWITCH (self->editor), g_str_equal (effective, "true"));
  else if (GTK_IS_DROP_DOWN (self->editor))
    {
      for (guint i = 0; self->values[i] != NULL; i++)
        if (g_str_equal (self->values[i], effective))
          gtk_drop_down_set_selected (GTK_DROP_DOWN (self->editor), i);
    }
  else if (GTK_IS_BOX (self->editor))
    for (GtkWidget *segment = gtk_widget_get_first_child (self->editor); segment != NULL;
         segment = gtk_widget_get_next_sibling (segment))
      gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (segment),
                                    g_str_equal (self->values[quo_get_index (segment)], effective));
  else
    gtk_editable_set_text (GTK_EDITABLE (focus_of (self)), effective);
  self->is_filling = FALSE;
}

static char *
name_edit (QuoFormField *self, const char *text)
{
  if (*text == '\0')
    return g_strdup_printf (_ ("Reset %s"), self->title);

  g_autofree char *exact = complete_text (self, text);
  g_autofree char *rounded = quo_quantity_to_text (exact, self->unit);
  const char *value = rounded;

  for (guint i = 0; GTK_IS_DROP_DOWN (self->editor) && self->values[i] != NULL; i++)
    if (g_str_equal (self->values[i], text))
      value = gtk_string_list_get_string (
        GTK_STRING_LIST (gtk_drop_down_get_model (GTK_DROP_DOWN (self->editor))), i);
  return g_strdup_printf (_ ("Change %s to %s"), self->title, value);
}

/**
 * quo_form_field_enter:
 * @text: as a person would type it; "" for the default
 *
 * Puts it into the scenario, or says what is wrong with it.
 *
 * Returns: whether the scenario has it
 */
gboolean
quo_form_field_enter (QuoFormField *self, const char *text)
{
  g_return_val_if_fail (QUO_IS_FORM_FIELD (self), FALSE);

  /* The edit may make the rows anew, and this field with them. */
  g_autoptr (QuoFormField) held = g_object_ref (self);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = make (self, text, &error);
  g_autofree char *name = name_edit (self, text);

  /* A refused choice or switch returns to the scenario's value. */
  if (next == NULL && !GTK_IS_EDITABLE (focus_of (self)))
    {
      g_clear_pointer (&self->shown, g_free);
      fill (self);
    }
  show_refusal (self, error);
  if (next == NULL)
    return FALSE;
  g_free (self->shown);
  self->shown = g_strdup (text);
  if (!quo_scenario_equal (next, quo_document_scenario (self->document)))
    quo_document_edit_settings (self->document, next, name);
  if (self->document == NULL)
    return TRUE;
  g_clear_pointer (&self->shown, g_free);
  fill (self);
  return TRUE;
}

/* An option shows its value in effect, so typing that value replaces another one in the file. */
static gboolean
confirms_value_in_effect (QuoFormField *self)
{
  if (!self->is_retyped || self->option == NULL || self->read == NULL)
    return FALSE;

  g_autofree char *stored
    = quo_scenario_value_text (quo_document_scenario (self->document), self->path);

  return stored != NULL && g_strcmp0 (stored, self->shown) != 0;
}

static void
enter_typed (QuoFormField *self)
{
  g_autofree char *text
    = g_strdup (gtk_editable_get_text (GTK_EDITABLE (focus_of (self))));

  /* What is wrong has been said while it was typed. */
  if (!self->is_filling && self->document != NULL && quo_document_scenario (self->document) != NULL
      && (has_typed_text (self) || confirms_value_in_effect (self)))
    quo_form_field_enter (self, text);
}

static void
on_typed (QuoFormField *self)
{
  g_autoptr (GError) error = NULL;
  const char *text = NULL;

  self->is_retyped = !self->is_filling;
  if (self->is_filling
      || quo_scenario_n_nodes (quo_document_scenario (self->document)) > TYPED_MAX)
    return;
  text = gtk_editable_get_text (GTK_EDITABLE (focus_of (self)));

  g_autoptr (QuoScenario) next = make (self, text, &error);

  show_refusal (self, error);
}

/* A choice from the list applies at once. */
static void
on_combo (QuoFormField *self)
{
  if (gtk_combo_box_get_active (GTK_COMBO_BOX (self->editor)) >= 0)
    enter_typed (self);
}

static void
on_switch (QuoFormField *self)
{
  if (!self->is_filling)
    quo_form_field_enter (self, gtk_switch_get_active (GTK_SWITCH (self->editor))
                                  ? "true"
                                  : "false");
}

static void
on_selected (QuoFormField *self)
{
  guint selected = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->editor));

  if (!self->is_filling && selected < g_strv_length (self->values))
    quo_form_field_enter (self, self->values[selected]);
}

static void
on_segment (GtkToggleButton *segment, QuoFormField *self)
{
  if (self->is_filling || !gtk_toggle_button_get_active (segment))
    return;
  quo_form_field_enter (self, self->values[quo_get_index (segment)]);
}

static void
on_step (GtkWidget *button, QuoFormField *self)
{
  enter_typed (self);

  gint64 value = g_ascii_strtoll (self->shown, NULL, 10) + (button == self->more ? 1 : -1);
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, value);

  quo_form_field_enter (self, text);
}

/* The first Escape takes back what was typed. */
static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoFormField *self)
{
  if (keyval != GDK_KEY_Escape || !has_typed_text (self))
    return GDK_EVENT_PROPAGATE;
  show_error (self, NULL);
  g_clear_pointer (&self->shown, g_free);
  fill (self);
  return GDK_EVENT_STOP;
}

static void
quo_form_field_dispose (GObject *object)
{
  QuoFormField *self = QUO_FORM_FIELD (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->path, g_free);
  g_clear_pointer (&self->title, g_free);
  g_clear_pointer (&self->initial, g_free);
  g_clear_pointer (&self->summary, g_free);
  g_clear_pointer (&self->shown, g_free);
  g_clear_pointer (&self->values, g_strfreev);
  G_OBJECT_CLASS (quo_form_field_parent_class)->dispose (object);
}

static void
quo_form_field_class_init (QuoFormFieldClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_form_field_dispose;
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "field");
}

static void
quo_form_field_init (QuoFormField *self)
{
}

static gboolean
fits_segments (const char *const *values)
{
  g_autofree char *all = g_strjoinv ("", (char **) values);

  return g_strv_length ((char **) values) <= SEGMENTS_MAX && strlen (all) <= SEGMENT_CHARS_MAX;
}

/* A screen reader says which radio button is checked, but not which button is pressed. */
static void
tell_checked (GtkToggleButton *segment)
{
  gtk_accessible_update_state (GTK_ACCESSIBLE (segment), GTK_ACCESSIBLE_STATE_CHECKED,
                               gtk_toggle_button_get_active (segment), -1);
}

static GtkWidget *
make_segments (QuoFormField *self, const char *const *values, const char *const *titles)
{
  self->values = g_strdupv ((char **) values);
  self->editor = g_object_new (GTK_TYPE_BOX, "accessible-role", GTK_ACCESSIBLE_ROLE_GROUP,
                               "hexpand", TRUE, NULL);
  gtk_widget_add_css_class (self->editor, "segmented");
  for (guint i = 0; values[i] != NULL; i++)
    {
      g_autofree char *title = titles != NULL ? g_strdup (titles[i]) : quo_words_of (values[i]);
      GtkWidget *segment = quo_box_add (self->editor,
                                        g_object_new (GTK_TYPE_TOGGLE_BUTTON, "label", title,
                                                      "accessible-role", GTK_ACCESSIBLE_ROLE_RADIO,
                                                      NULL));

      tell_checked (GTK_TOGGLE_BUTTON (segment));
      g_signal_connect (segment, "toggled", G_CALLBACK (tell_checked), NULL);
      gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (segment))),
                               PANGO_ELLIPSIZE_END);
      gtk_widget_set_hexpand (segment, TRUE);
      quo_set_index (segment, i);
      if (i > 0)
        gtk_toggle_button_set_group (GTK_TOGGLE_BUTTON (segment),
                                     GTK_TOGGLE_BUTTON (gtk_widget_get_first_child (self->editor)));
      g_signal_connect (segment, "toggled", G_CALLBACK (on_segment), self);
    }
  return self->editor;
}

static void
on_setup_choice (GtkListItemFactory *factory, GtkListItem *item)
{
  gtk_label_set_max_width_chars (GTK_LABEL (gtk_list_item_get_child (item)), 1);
  gtk_widget_set_hexpand (gtk_list_item_get_child (item), TRUE);
}

/* The button ellipsizes its value, and the list shows all values in full. */
static void
shorten_choice (GtkDropDown *choice)
{
  g_autoptr (GtkListItemFactory) whole = g_object_ref (gtk_drop_down_get_factory (choice));
  g_autoptr (GtkListItemFactory) shortened = quo_short_names_new ();

  g_signal_connect (shortened, "setup", G_CALLBACK (on_setup_choice), NULL);
  gtk_drop_down_set_list_factory (choice, whole);
  gtk_drop_down_set_factory (choice, shortened);
}

static GtkWidget *
make_choice (QuoFormField *self,
             const char *const *values,
             const char *const *own_titles)
{
  g_autoptr (GtkStringList) titles = gtk_string_list_new (NULL);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  /* An optional value gets an entry that removes it. */
  if (self->initial == NULL)
    {
      g_strv_builder_add (builder, "");
      gtk_string_list_append (titles, "–");
    }
  for (guint i = 0; values[i] != NULL; i++)
    {
      g_autofree char *title = own_titles != NULL ? g_strdup (own_titles[i])
                                                  : quo_words_of (values[i]);

      g_strv_builder_add (builder, values[i]);
      gtk_string_list_append (titles, title);
    }
  self->values = g_strv_builder_end (builder);
  self->editor = gtk_drop_down_new (G_LIST_MODEL (g_steal_pointer (&titles)), NULL);
  shorten_choice (GTK_DROP_DOWN (self->editor));
  g_signal_connect_swapped (self->editor, "notify::selected", G_CALLBACK (on_selected),
                            self);
  return self->editor;
}

/* A combo box would change its value while the form scrolls past the pointer. */
static void
ignore_wheel (GtkWidget *widget)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GObject) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_SCROLL (controller))
        gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (controller),
                                                    GTK_PHASE_NONE);
    }
}

/* Returns an entry, or with @choices a combo box that has one. */
GtkWidget *
quo_form_entry_new (const char *const *choices)
{
  GtkWidget *self
    = choices != NULL ? gtk_combo_box_text_new_with_entry () : gtk_entry_new ();

  for (guint i = 0; choices != NULL && choices[i] != NULL; i++)
    gtk_combo_box_text_append_text (GTK_COMBO_BOX_TEXT (self), choices[i]);
  ignore_wheel (self);
  return self;
}

static const char *
find_default_unit (const QuoFormField *self, const QuoEntrySpec *spec)
{
  if (spec->unit != NULL)
    return spec->unit;
  if (spec->option != NULL)
    return quo_unit_of_option (spec->option);
  return is_share (self) ? "%" : quo_unit_of_form (self->form);
}

static void
make_entry (QuoFormField *self, const QuoEntrySpec *spec)
{
  GtkEventController *focus = gtk_event_controller_focus_new ();

  self->editor = quo_form_entry_new (spec->choices);
  if (spec->choices != NULL)
    g_signal_connect_swapped (self->editor, "changed", G_CALLBACK (on_combo), self);

  GtkWidget *entry = focus_of (self);

  gtk_entry_set_placeholder_text (GTK_ENTRY (entry),
                                  spec->hint != NULL ? spec->hint : self->unit);
  gtk_editable_set_width_chars (GTK_EDITABLE (entry), 2);
  gtk_editable_set_max_width_chars (GTK_EDITABLE (entry), 2);
  g_signal_connect_swapped (entry, "changed", G_CALLBACK (on_typed), self);
  g_signal_connect_swapped (entry, "activate", G_CALLBACK (enter_typed), self);
  g_signal_connect_swapped (focus, "leave", G_CALLBACK (enter_typed), self);
  gtk_widget_add_controller (entry, focus);
}

static void
make_editor (QuoFormField *self, const QuoEntrySpec *spec)
{
  const QuoForm *form = spec->form;
  const QuoOptionSpec *option = spec->option;

  if ((option != NULL && option->type == QUO_OPTION_BOOL)
      || (form != NULL && form->kind == QUO_FORM_BOOL))
    {
      self->editor = gtk_switch_new ();
      g_signal_connect_swapped (self->editor, "notify::active", G_CALLBACK (on_switch),
                                self);
    }
  else if (option != NULL && option->type == QUO_OPTION_ENUM)
    make_choice (self, option->values, spec->titles);
  else if (form != NULL && form->kind == QUO_FORM_ENUM && spec->is_wide
           && fits_segments (form->values))
    make_segments (self, form->values, spec->titles);
  else if (form != NULL && form->kind == QUO_FORM_ENUM)
    make_choice (self, form->values, spec->titles);
  else
    make_entry (self, spec);
  gtk_widget_set_valign (self->editor, GTK_ALIGN_CENTER);
  if (GTK_IS_DROP_DOWN (self->editor))
    quo_set_choice (GTK_DROP_DOWN (self->editor), g_intern_string (self->title));
  else
    quo_set_name (focus_of (self), self->title);
}

static GtkWidget *
make_step (QuoFormField *self, const char *icon, const char *name)
{
  GtkWidget *button = gtk_button_new_from_icon_name (icon);

  quo_set_name (button, name);
  gtk_widget_set_focus_on_click (button, FALSE);
  g_signal_connect (button, "clicked", G_CALLBACK (on_step), self);
  return button;
}

/* A spin button would clamp an invalid number without an explanation. */
static GtkWidget *
make_stepper (QuoFormField *self)
{
  GtkWidget *box = g_object_new (GTK_TYPE_BOX, "valign", GTK_ALIGN_CENTER, NULL);
  g_autofree char *less = g_strdup_printf (_ ("Decrease “%s”"), self->title);
  g_autofree char *more = g_strdup_printf (_ ("Increase “%s”"), self->title);

  gtk_widget_add_css_class (box, "stepper");
  gtk_widget_set_hexpand (quo_box_add (box, self->editor), TRUE);
  self->less = quo_box_add (box, make_step (self, "list-remove-symbolic", less));
  self->more = quo_box_add (box, make_step (self, "list-add-symbolic", more));
  return box;
}

static void
add_line (QuoFormField *self, const QuoEntrySpec *spec)
{
  GtkWidget *line = quo_box_add (self->box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  gboolean has_steps = spec->option != NULL && spec->option->type == QUO_OPTION_INT;

  self->label
    = quo_box_add (line, quo_paragraph_new (spec->label != NULL ? spec->label : self->title, NULL));
  gtk_widget_set_tooltip_text (self->label, spec->tooltip);
  if (spec->is_wide)
    quo_box_add (self->box, self->editor);
  else if (GTK_IS_SWITCH (self->editor))
    quo_box_add (line, self->editor);
  else
    g_object_set (quo_box_add (line, has_steps ? make_stepper (self) : self->editor), "hexpand",
                  FALSE, "width-request", spec->width > 0 ? spec->width : EDITOR_WIDTH, NULL);
}

static void
add_help (QuoFormField *self, const QuoEntrySpec *spec)
{
  g_autofree char *words
    = quo_capitalise (spec->help != NULL && *spec->help != '\0' ? _ (spec->help) : "");
  g_autofree char *range = quo_option_range_text (spec->option);

  self->summary = range != NULL ? g_strdup_printf ("%s (%s)", words, range) : g_strdup (words);
  if (*self->summary == '\0' && self->explain == NULL)
    return;
  if (spec->is_brief)
    {
      gtk_widget_set_tooltip_text (self->label, self->summary);
      return;
    }
  self->help = quo_box_add (self->box, quo_paragraph_new (self->summary, "muted"));
  gtk_widget_add_css_class (self->help, "small");
}

static void
build (QuoFormField *self, const QuoEntrySpec *spec)
{
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  make_editor (self, spec);
  add_line (self, spec);
  self->error_label = quo_box_add (self->box, quo_paragraph_new ("", "tone-bad"));
  quo_label_wrap (self->error_label, LINES_MAX);
  gtk_widget_add_css_class (self->error_label, "small");
  gtk_widget_set_visible (self->error_label, FALSE);
  add_help (self, spec);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
}

static void
on_scenario (QuoFormField *self)
{
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    fill (self);
}

/**
 * quo_form_field_new:
 * @document: has a scenario
 * @spec: what is shown; its texts are copied, its declarations must last, but for the
 *   form where @spec has its own way to edit
 *
 * Returns: (transfer floating): the field
 */
GtkWidget *
quo_form_field_new (QuoDocument *document, const QuoEntrySpec *spec)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document) && spec != NULL, NULL);

  QuoFormField *self = g_object_new (QUO_TYPE_FORM_FIELD, NULL);
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->document = g_object_ref (document);
  self->path = g_strdup (spec->path);
  self->title = g_strdup (spec->title);
  self->initial = g_strdup (spec->initial);
  self->form = spec->edit == NULL ? spec->form : NULL;
  self->option = spec->option;
  self->edit = spec->edit;
  self->read = spec->read;
  self->explain = spec->explain;
  self->unit = find_default_unit (self, spec);
  self->hides_zero = spec->hint != NULL;
  build (self, spec);
  fill (self);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  g_signal_connect (self, "map", G_CALLBACK (fill), NULL);
  return GTK_WIDGET (self);
}

/**
 * quo_form_field_path:
 *
 * Returns: the path of the value that it shows
 */
const char *
quo_form_field_path (QuoFormField *self)
{
  g_return_val_if_fail (QUO_IS_FORM_FIELD (self), NULL);
  return self->path;
}
