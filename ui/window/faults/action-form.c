/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/action-form.h"

#include "canvas/menus/thing-menu.h"
#include "document/edit-review.h"
#include "document/selected-action.h"
#include "document/sender.h"
#include "run/index.h"
#include "scenario/keys.h"
#include "trace/flights.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/form-field.h"
#include "window/faults/action-field.h"

#include <glib/gi18n-lib.h>

struct _QuoActionForm
{
  GtkBox parent_instance;

  GtkWidget *main, *more, *extras, *problem;
  GtkWidget *rename_button; /* NULL without a key */
  QuoActionField *new_key;  /* likewise */

  QuoDocument *document;
  JsonObject *action;
  int nth; /* of the script, or -1 for a new action */
  gboolean is_draft;
  GArray *keys;      /* QuoActionKey */
  GPtrArray *fields; /* one for each key */
  guint refill_source;
};

G_DEFINE_FINAL_TYPE (QuoActionForm, quo_action_form, GTK_TYPE_BOX)

static void fill (QuoActionForm *self);

static const QuoActionKey *
key_at (QuoActionForm *self, guint i)
{
  g_assert (self->keys != NULL);

  return &g_array_index (self->keys, QuoActionKey, i);
}

static QuoActionField *
find_field (QuoActionForm *self, const char *name)
{
  for (guint i = 0; i < self->fields->len; i++)
    if (g_str_equal (key_at (self, i)->key.name, name))
      return self->fields->pdata[i];
  return NULL;
}

static JsonObject *
copy_object (JsonObject *object)
{
  JsonObject *copy = json_object_new ();
  g_autoptr (GList) keys = json_object_get_members (object);

  for (GList *l = keys; l != NULL; l = l->next)
    if (JSON_NODE_HOLDS_OBJECT (json_object_get_member (object, l->data)))
      json_object_set_object_member (copy, l->data,
                                     copy_object (json_object_get_object_member (object, l->data)));
    else
      json_object_set_member (copy, l->data, json_object_dup_member (object, l->data));
  return copy;
}

static void
take_action (QuoActionForm *self, JsonObject *action)
{
  g_clear_pointer (&self->action, json_object_unref);
  self->action = action;
}

/* A field may lose the focus after an undo has replaced its action. */
static gboolean
is_current (QuoActionForm *self)
{
  QuoScenario *scenario = self->document != NULL ? quo_document_scenario (self->document) : NULL;

  if (scenario == NULL || self->fields->len == 0 || self->refill_source != 0)
    return FALSE;
  if (self->is_draft || (guint) self->nth >= quo_scenario_n_actions (scenario))
    return self->is_draft;

  g_autoptr (JsonObject) stored = quo_scenario_action_json (scenario, (guint) self->nth);

  return json_object_equal (stored, self->action);
}

static const char *
find_problem (QuoActionForm *self, const QuoActionKey *key, const char *text)
{
  if (g_utf8_strlen (text, -1) > QUO_ACTION_FIELD_MAX)
    return _ ("this value is too long; enter it in the scenario's text");
  return quo_action_key_find_problem (key, quo_document_scenario (self->document), text);
}

/* Like a drag, a fixed time takes the faults of the action's messages along, and extends the run.
 * Returns FALSE if the action cannot be moved in that way. */
static gboolean
move_action (QuoActionForm *self, const char *text)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_is_running (self->document) ? NULL : quo_document_run (self->document);
  guint nth = (guint) self->nth;
  QuoTime time = 0;

  if (!quo_time_parse (text, &time, NULL))
    return FALSE;

  g_autofree char *name = quo_script_name_move (scenario, nth, time);
  g_autoptr (QuoScenario) next
    = quo_script_with_shift (scenario, run, nth, time - quo_scenario_action_time (scenario, nth),
                             NULL);

  if (next != NULL)
    quo_document_edit (self->document, next, name, TRUE);
  return next != NULL;
}

static gboolean
store (QuoActionForm *self, JsonObject *action, const char *new_time, GError **error)
{
  guint nth = (guint) self->nth;

  if (self->is_draft || json_object_equal (action, self->action))
    {
      take_action (self, json_object_ref (action));
      return TRUE;
    }

  gboolean is_moved = new_time != NULL && move_action (self, new_time);

  if (!is_moved && !quo_document_change_action (self->document, nth, action, error))
    return FALSE;
  take_action (self, quo_scenario_action_json (quo_document_scenario (self->document), nth));
  quo_say (GTK_WIDGET (self), quo_document_undo_name (self->document));
  return TRUE;
}

static gboolean
refill (gpointer data)
{
  QuoActionForm *self = data;

  self->refill_source = 0;
  if (quo_document_scenario (self->document) != NULL)
    fill (self);
  return G_SOURCE_REMOVE;
}

static void
enter (QuoActionForm *self, QuoActionField *field, const char *text)
{
  if (!is_current (self))
    return;

  const QuoActionKey *key = key_at (self, quo_get_index (field));
  const char *name = key->key.name, *problem = find_problem (self, key, text);
  gboolean is_kind = g_str_equal (name, "do"), is_option = g_str_equal (name, "option");
  gboolean is_node = g_str_equal (name, "node");
  g_autoptr (JsonObject) action = copy_object (self->action);
  g_autoptr (GError) error = NULL;

  if (!is_kind)
    quo_action_key_write (key, action, text);
  if (is_kind || is_option)
    quo_action_convert (self->document, action, is_kind ? text : "set-option");
  if (is_node)
    quo_action_choose_sender (self->document, action, self->nth);
  if (problem != NULL || !store (self, action, g_str_equal (name, "at") ? text : NULL, &error))
    {
      quo_action_field_refuse (field, problem != NULL ? problem : quo_scenario_error_words (error));
      return;
    }

  g_autofree char *stored = quo_action_key_read (key, self->action);

  quo_action_field_set_text (field, stored);
  quo_action_field_revert (field);
  /* Another kind has other fields, and another node may have another client. But @field is still
   * in use. */
  if (is_kind || is_option || is_node)
    self->refill_source = g_idle_add_full (G_PRIORITY_DEFAULT, refill, self, NULL);
}

static void
on_entered (QuoActionField *field, QuoActionForm *self)
{
  g_autofree char *text = quo_action_field_changed_text (field);

  enter (self, field, text);
}

static void
on_accepted (QuoActionForm *self)
{
  if (!self->is_draft && is_current (self))
    quo_document_confirm_action (self->document, (guint) self->nth);
}

/* Returns the next round time after or before @time. A step is a power of ten that suits the run. */
QuoTime
quo_time_step (QuoDocument *document, QuoTime time, int direction)
{
  QuoTime step = QUO_MICROSECOND;

  while (step < quo_document_end (document) / 200)
    step *= 10;
  return direction > 0 ? (time / step + 1) * step : MAX (time - 1, 0) / step * step;
}

static void
on_stepped (QuoActionField *field, int direction, QuoActionForm *self)
{
  g_autofree char *old = quo_action_key_read (key_at (self, quo_get_index (field)), self->action);
  QuoTime time = 0;

  if (*old != '\0' && !quo_time_parse (old, &time, NULL))
    {
      quo_action_field_refuse (field, _ ("This action has a random time. Type a new one."));
      return;
    }

  g_autofree char *text = quo_time_format (quo_time_step (self->document, time, direction));

  enter (self, field, text);
}

static const char *
get_data_key (QuoActionForm *self)
{
  if (self->is_draft || !is_current (self))
    return NULL;
  return quo_scenario_action_key (quo_document_scenario (self->document), (guint) self->nth);
}

static void
on_rename_clicked (QuoActionForm *self)
{
  gboolean opens = !gtk_widget_get_visible (GTK_WIDGET (self->new_key));

  quo_sidebar_set_part_visible (GTK_WIDGET (self->new_key), opens);
  if (opens)
    quo_action_field_focus (self->new_key);
}

static void
on_renamed (QuoActionField *field, QuoActionForm *self)
{
  const char *old = get_data_key (self);

  if (old == NULL)
    return;

  QuoScenario *scenario = quo_document_scenario (self->document);
  g_autofree char *key = g_strstrip (quo_action_field_changed_text (field));
  g_autofree char *name = g_strdup_printf (_ ("Rename %s to %s"), old, key);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = quo_scenario_with_key_name (scenario, old, key, &error);

  if (next == NULL)
    quo_action_field_refuse (field, quo_scenario_error_words (error));
  else if (next != scenario)
    quo_document_edit (self->document, next, name, TRUE);
}

static void
add_renaming (QuoActionForm *self)
{
  self->rename_button
    = quo_box_add (self->main, quo_button_new (_ ("Rename Everywhere…"), "link-button"));
  self->new_key = quo_action_field_new (QUO_ACTION_FIELD_TEXT, "new-key", _ ("New name"));
  g_object_set (gtk_button_get_child (GTK_BUTTON (self->rename_button)), "wrap", TRUE, "xalign",
                0.0, NULL);
  gtk_widget_set_halign (self->rename_button, GTK_ALIGN_START);
  quo_sidebar_set_part_visible (quo_box_add (self->main, GTK_WIDGET (self->new_key)), FALSE);
  g_signal_connect_swapped (self->rename_button, "clicked", G_CALLBACK (on_rename_clicked), self);
  g_signal_connect (self->new_key, "entered", G_CALLBACK (on_renamed), self);
}

/* The field closes when the key has its new name. */
static void
fill_renaming (QuoActionForm *self)
{
  const char *key = get_data_key (self);
  g_autofree char *typed = quo_action_field_changed_text (self->new_key);

  quo_action_field_set_text (self->new_key, key != NULL ? key : "");
  quo_sidebar_set_part_visible (self->rename_button, key != NULL);
  if (key != NULL && (typed == NULL || !g_str_equal (g_strstrip (typed), key)))
    return;
  if (quo_child_with_focus (GTK_WIDGET (self->new_key)) != NULL)
    gtk_widget_grab_focus (self->rename_button);
  quo_sidebar_set_part_visible (GTK_WIDGET (self->new_key), FALSE);
}

static void
add_field (QuoActionForm *self, const QuoActionKey *key)
{
  const char *name = key->key.name;
  QuoActionField *field = quo_action_field_new (key->kind, name, key->title);

  for (guint i = 0; key->choices != NULL && key->choices[i] != NULL; i++)
    {
      g_autofree char *title
        = quo_action_key_name_choice (key, quo_document_scenario (self->document), i);

      quo_action_field_offer (field, key->choices[i], title);
    }
  quo_action_field_set_unit (field, key->unit);
  if (quo_action_key_hint (key) != NULL)
    quo_action_field_set_hint (field, quo_action_key_hint (key));
  if (key->key.summary != NULL)
    quo_action_field_set_help (field, _ (key->key.summary));
  quo_set_index (field, self->fields->len);
  g_ptr_array_add (self->fields, field);
  quo_box_add (key->is_main ? self->main : self->extras, GTK_WIDGET (field));
  g_signal_connect (field, "entered", G_CALLBACK (on_entered), self);
  g_signal_connect_swapped (field, "accepted", G_CALLBACK (on_accepted), self);
  g_signal_connect (field, "stepped", G_CALLBACK (on_stepped), self);
  if (g_str_equal (name, "key") && !self->is_draft)
    add_renaming (self);
}

/* Returns the new field that should take over the focus, or NULL. */
static QuoActionField *
rebuild (QuoActionForm *self, GArray *keys)
{
  const char *focused = "";

  for (guint i = 0; i < self->fields->len; i++)
    if (quo_child_with_focus (self->fields->pdata[i]) != NULL)
      focused = key_at (self, i)->key.name;
  g_ptr_array_set_size (self->fields, 0);
  if (quo_child_with_focus (GTK_WIDGET (self)) != NULL)
    gtk_widget_grab_focus (
      GTK_WIDGET (quo_sidebar_section_toggle (QUO_SIDEBAR_SECTION (self->more))));
  quo_box_clear (self->main);
  quo_box_clear (self->extras);
  self->rename_button = NULL;
  self->new_key = NULL;
  g_clear_pointer (&self->keys, g_array_unref);
  self->keys = g_array_ref (keys);
  for (guint i = 0; i < keys->len; i++)
    add_field (self, key_at (self, i));
  return find_field (self, focused);
}

/* Names the node that the client has asked first, if the script leaves it the choice. */
static char *
describe_automatic_node (QuoActionForm *self)
{
  QuoRun *run = quo_document_run (self->document);
  gboolean is_chosen = !self->is_draft && !json_object_has_member (self->action, "node");
  guint32 event = is_chosen ? quo_document_selected_event (self->document) : QUO_NO_EVENT;
  QuoTraceCall call;
  QuoFlight request;
  char buffer[32];

  if (event == QUO_NO_EVENT || !quo_trace_call (quo_run_index (run), event, &call))
    return g_strdup (_ ("Automatic"));

  g_autoptr (GArray) requests = quo_trace_requests (quo_run_index (run), &call);

  if (requests->len == 0
      || !quo_trace_flight (quo_run_index (run), g_array_index (requests, guint32, 0), &request))
    return g_strdup (_ ("Automatic"));
  return g_strdup_printf (_ ("Automatic (%s)"),
                          quo_trace_label (quo_run_trace (run), request.to, buffer));
}

static void
fill (QuoActionForm *self)
{
  g_autoptr (GArray) keys
    = quo_action_keys_list (quo_document_scenario (self->document), self->action);
  gboolean has_fields = self->keys != NULL && quo_action_keys_equal (keys, self->keys);
  QuoActionField *focused = has_fields ? NULL : rebuild (self, keys);

  g_clear_handle_id (&self->refill_source, g_source_remove);
  for (guint i = 0; i < self->fields->len; i++)
    {
      g_autofree char *text = quo_action_key_read (key_at (self, i), self->action);

      quo_action_field_set_text (self->fields->pdata[i], text);
    }
  if (find_field (self, "client") != NULL)
    {
      g_autofree char *automatic = describe_automatic_node (self);

      quo_action_field_set_hint (find_field (self, "node"), automatic);
    }
  if (self->new_key != NULL)
    fill_renaming (self);
  if (get_data_key (self) != NULL && find_field (self, "key") != NULL)
    quo_action_field_set_hint (find_field (self, "key"), get_data_key (self));
  if (focused != NULL)
    quo_action_field_focus (focused);
}

/* Discards the texts that were refused or not confirmed. */
static void
discard (QuoActionForm *self)
{
  for (guint i = 0; i < self->fields->len; i++)
    quo_action_field_revert (self->fields->pdata[i]);
  if (self->new_key == NULL)
    return;
  quo_action_field_revert (self->new_key);
  quo_sidebar_set_part_visible (GTK_WIDGET (self->new_key), FALSE);
}

/* Shows the selected action @nth. For the same action, the focus and what is being typed stay. */
void
quo_action_form_show (QuoActionForm *self, guint nth)
{
  g_return_if_fail (!self->is_draft);

  if (self->nth != (int) nth)
    {
      for (guint i = 0; i < self->fields->len; i++)
        if (quo_child_with_focus (self->fields->pdata[i]) != NULL)
          quo_action_field_flush (self->fields->pdata[i]);
      discard (self);
    }
  self->nth = (int) nth;
  take_action (self, quo_scenario_action_json (quo_document_scenario (self->document), nth));
  fill (self);
}

/* @action has at least its "do". It will replace the action @nth, or be added if that is -1. */
void
quo_action_form_show_draft (QuoActionForm *self, JsonObject *action, int nth)
{
  self->is_draft = TRUE;
  self->nth = nth;
  take_action (self, copy_object (action));
  if (nth < 0)
    quo_action_complete (self->document, self->action);
  fill (self);
}

static void
refuse_draft (QuoActionForm *self, const GError *error)
{
  g_auto (GStrv) steps = g_strsplit (quo_scenario_error_pointer (error), "/", -1);
  const char *words = quo_scenario_error_words (error);
  QuoActionField *culprit = NULL;

  for (guint i = 0; steps[i] != NULL && culprit == NULL; i++)
    culprit = find_field (self, steps[i]);
  g_object_set (self->problem, "label", words, "visible", culprit == NULL, NULL);
  if (culprit == NULL)
    {
      quo_say (self->problem, words);
      return;
    }
  quo_sidebar_section_reveal (GTK_WIDGET (culprit));
  quo_action_field_focus (culprit);
  quo_action_field_refuse (culprit, words);
}

/* Puts the draft into the script, or says what is wrong with it. */
gboolean
quo_action_form_submit (QuoActionForm *self)
{
  g_return_val_if_fail (self->is_draft, FALSE);

  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < self->fields->len; i++)
    {
      quo_action_field_flush (self->fields->pdata[i]);

      g_autofree char *refused = quo_action_field_changed_text (self->fields->pdata[i]);

      if (refused != NULL)
        return FALSE;
    }
  if (self->nth < 0
        ? quo_document_act (self->document, self->action, &error)
        : quo_document_change_action (self->document, (guint) self->nth, self->action, &error))
    return TRUE;
  refuse_draft (self, error);
  return FALSE;
}

/* Gives the focus to the field that is most often changed, so that typing replaces its text.
 * Without such a field, @otherwise gets it, or the first field if that is NULL. */
void
quo_action_form_focus_value (QuoActionForm *self, GtkWidget *otherwise)
{
  for (const char *const *key = quo_action_preferred_keys; *key != NULL; key++)
    if (json_object_has_member (self->action, *key) && find_field (self, *key) != NULL
        && quo_action_field_focus (find_field (self, *key)))
      return;
  if (otherwise != NULL)
    gtk_widget_grab_focus (otherwise);
  else if (self->fields->len > 0)
    quo_action_field_focus (self->fields->pdata[0]);
}

static void
quo_action_form_dispose (GObject *object)
{
  QuoActionForm *self = QUO_ACTION_FORM (object);

  g_clear_handle_id (&self->refill_source, g_source_remove);
  g_clear_object (&self->document);
  g_clear_pointer (&self->action, json_object_unref);
  g_clear_pointer (&self->keys, g_array_unref);
  g_clear_pointer (&self->fields, g_ptr_array_unref);
  G_OBJECT_CLASS (quo_action_form_parent_class)->dispose (object);
}

static void
quo_action_form_class_init (QuoActionFormClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_action_form_dispose;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "actionform");
}

static void
quo_action_form_init (QuoActionForm *self)
{
  GtkWidget *box = GTK_WIDGET (self);

  self->nth = -1;
  self->fields = g_ptr_array_new ();
  self->main = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  self->more = quo_box_add (box, quo_sidebar_section_new (_ ("More options"), FALSE));
  self->extras = quo_sidebar_section_body (QUO_SIDEBAR_SECTION (self->more));
  self->problem = quo_box_add (box, quo_paragraph_new ("", "tone-bad"));
  quo_sidebar_set_part_visible (self->problem, FALSE);
  gtk_widget_add_css_class (self->more, "minor");
  g_signal_connect (self, "map", G_CALLBACK (discard), NULL);
}

QuoActionForm *
quo_action_form_new (QuoDocument *document)
{
  QuoActionForm *self = g_object_new (quo_action_form_get_type (), "orientation",
                                      GTK_ORIENTATION_VERTICAL, "spacing", 8, NULL);

  self->document = g_object_ref (document);
  return self;
}
