/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "popup.h"

#include "action-form.h"
#include "canvas/menus/thing-menu.h"

#include <glib/gi18n-lib.h>

#define REGION          "popup"
#define N_PROMPT_FIELDS G_N_ELEMENTS (((QuoPrompt *) NULL)->fields)

struct _QuoWebPopup
{
  QuoWebUpdate *update;
  QuoWebActionTest has_action;
  guint serial; /* tells the page that another popup has opened */
  int pane;     /* in which it is placed, or -1 */
  QuoPoint at;

  /* At most one of these four is in use. */
  QuoWebItemWriter write_items;
  GPtrArray *menus; /* a GMenuModel, and the submenus that were entered */
  QuoPrompt *prompt;
  QuoWebActionForm *form;

  gpointer items_data;          /* for @write_items */
  GPtrArray *submenus;          /* that the shown menu lists */
  char *typed[N_PROMPT_FIELDS]; /* for @prompt, whose own texts stay as they were given */
  char *problem;                /* with the answer to @prompt, or NULL */
};

QuoWebPopup *
quo_web_popup_new (QuoWebUpdate *update, QuoWebActionTest has_action)
{
  QuoWebPopup *self = g_new0 (QuoWebPopup, 1);

  self->update = update;
  self->has_action = has_action;
  self->menus = g_ptr_array_new_with_free_func (g_object_unref);
  self->submenus = g_ptr_array_new_with_free_func (g_object_unref);
  return self;
}

void
quo_web_popup_free (QuoWebPopup *self)
{
  quo_web_popup_close (self);
  g_ptr_array_unref (self->menus);
  g_ptr_array_unref (self->submenus);
  g_free (self);
}

gboolean
quo_web_popup_is_menu (QuoWebPopup *self)
{
  return self->menus->len > 0 || self->write_items != NULL;
}

gboolean
quo_web_popup_is_open (QuoWebPopup *self)
{
  return quo_web_popup_is_menu (self) || self->prompt != NULL || self->form != NULL;
}

void
quo_web_popup_close (QuoWebPopup *self)
{
  self->write_items = NULL;
  g_ptr_array_set_size (self->menus, 0);
  g_ptr_array_set_size (self->submenus, 0);
  g_clear_pointer (&self->prompt, quo_prompt_free);
  g_clear_pointer (&self->form, quo_web_action_form_free);
  g_clear_pointer (&self->problem, g_free);
  for (guint i = 0; i < N_PROMPT_FIELDS; i++)
    g_clear_pointer (&self->typed[i], g_free);
}

static void
begin (QuoWebPopup *self)
{
  quo_web_popup_close (self);
  self->serial++;
  self->pane = -1;
}

void
quo_web_popup_show_menu (QuoWebPopup *self, GMenuModel *menu)
{
  begin (self);
  g_ptr_array_add (self->menus, g_object_ref (menu));
}

/* Shows a menu whose items are not all actions, such as one that chooses a file. */
void
quo_web_popup_show_items (QuoWebPopup *self, QuoWebItemWriter write_items, gpointer data)
{
  begin (self);
  self->write_items = write_items;
  self->items_data = data;
}

/* Takes @prompt. */
void
quo_web_popup_show_prompt (QuoWebPopup *self, QuoPrompt *prompt)
{
  begin (self);
  self->prompt = prompt;
  for (guint i = 0; i < N_PROMPT_FIELDS; i++)
    self->typed[i] = g_strdup (prompt->fields[i].text);
}

/* See quo_web_action_form_new(). */
void
quo_web_popup_show_action (QuoWebPopup *self, QuoDocument *document, JsonObject *action, int nth)
{
  begin (self);
  self->form = quo_web_action_form_new (document, action, nth);
}

void
quo_web_popup_place (QuoWebPopup *self, guint pane, QuoPoint at)
{
  self->pane = (int) pane;
  self->at = at;
}

/* Menus */

static char *
get_text (GMenuModel *menu, int nth, const char *attribute)
{
  char *text = NULL;

  return g_menu_model_get_item_attribute (menu, nth, attribute, "s", &text) ? text : NULL;
}

static gboolean has_items (QuoWebPopup *self, GMenuModel *menu);

static gboolean
is_offered (QuoWebPopup *self, GMenuModel *menu, int nth)
{
  g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, nth, G_MENU_LINK_SECTION);
  g_autoptr (GMenuModel) submenu = g_menu_model_get_item_link (menu, nth, G_MENU_LINK_SUBMENU);
  g_autofree char *action = get_text (menu, nth, G_MENU_ATTRIBUTE_ACTION);

  if (section != NULL || submenu != NULL)
    return has_items (self, section != NULL ? section : submenu);
  return action != NULL && self->has_action (action);
}

static gboolean
has_items (QuoWebPopup *self, GMenuModel *menu)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    if (is_offered (self, menu, i))
      return TRUE;
  return FALSE;
}

static void
write_item (QuoWebPopup *self, GMenuModel *menu, int nth, const char *label)
{
  GMenuModel *submenu = g_menu_model_get_item_link (menu, nth, G_MENU_LINK_SUBMENU);
  g_autofree char *action = get_text (menu, nth, G_MENU_ATTRIBUTE_ACTION);
  g_autoptr (GVariant) target
    = g_menu_model_get_item_attribute_value (menu, nth, G_MENU_ATTRIBUTE_TARGET, NULL);
  g_autofree char *id = submenu != NULL
                          ? g_strdup_printf ("popup.enter(uint32 %u)", self->submenus->len)
                          : g_action_print_detailed_name (action, target);
  g_autofree char *plain = quo_label_without_mnemonic (label);
  QuoJson *item = quo_web_add_button (self->update, REGION, id, plain);

  if (submenu == NULL)
    return;
  quo_json_add_text (item, "look", "submenu");
  g_ptr_array_add (self->submenus, submenu);
}

/* @n_sections counts those that were written. */
static void
write_menu (QuoWebPopup *self, GMenuModel *menu, guint *n_sections)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      if (!is_offered (self, menu, i))
        continue;

      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autofree char *label = get_text (menu, i, G_MENU_ATTRIBUTE_LABEL);

      if (section == NULL)
        {
          write_item (self, menu, i, label);
          continue;
        }

      g_autofree char *look = g_strdup_printf ("section nth-%u", (*n_sections)++);

      quo_web_add_text (self->update, REGION, look, label != NULL ? label : "");
      write_menu (self, section, n_sections);
    }
}

static void
enter_submenu (QuoWebPopup *self, guint nth)
{
  if (nth < self->submenus->len)
    g_ptr_array_add (self->menus, g_object_ref (self->submenus->pdata[nth]));
}

/* Prompts */

static void
write_prompt (QuoWebPopup *self)
{
  const QuoPrompt *prompt = self->prompt;

  for (guint i = 0; i < N_PROMPT_FIELDS && prompt->fields[i].label != NULL; i++)
    {
      g_autofree char *id = g_strdup_printf ("popup.set(uint32 %u)", i);
      QuoJson *entry
        = quo_web_add_control (self->update, REGION, "entry", id, prompt->fields[i].label);

      quo_json_add_text (entry, "value", self->typed[i]);
      quo_json_add_text (entry, "hint", prompt->fields[i].placeholder);
    }
  if (self->problem != NULL)
    quo_web_add_text (self->update, REGION, "problem", self->problem);

  g_autofree char *remove = quo_label_without_mnemonic (_ ("_Remove"));

  if (prompt->can_remove)
    quo_web_add_button (self->update, REGION, "popup.remove", remove);
  quo_json_add_text (quo_web_add_button (self->update, REGION, "popup.apply", _ ("Apply")), "look",
                     "main");
}

static void
set_typed (QuoWebPopup *self, guint nth, const char *text)
{
  if (nth >= N_PROMPT_FIELDS)
    return;
  g_free (self->typed[nth]);
  self->typed[nth] = g_strdup (text);
}

/* The answer edits the scenario, which closes the popup, so the prompt is taken out of it first. */
static void
answer_prompt (QuoWebPopup *self, gboolean removes)
{
  QuoPrompt *prompt = g_steal_pointer (&self->prompt);
  g_autofree char *first = g_strdup (self->typed[0]), *second = g_strdup (self->typed[1]);
  const char *texts[N_PROMPT_FIELDS] = { first, second };
  g_autoptr (GError) error = NULL;

  if (prompt->answer (prompt, removes ? NULL : texts, &error) || error == NULL)
    {
      quo_prompt_free (prompt);
      return;
    }
  self->prompt = prompt;
  g_free (self->problem);
  self->problem = g_strdup (quo_scenario_error_words (error));
  quo_web_say (self->update, self->problem);
}

static void
submit_form (QuoWebPopup *self)
{
  QuoWebActionForm *form = g_steal_pointer (&self->form);

  if (quo_web_action_form_submit (form, self->update))
    quo_web_action_form_free (form);
  else
    self->form = form;
}

/* Performs an action whose name begins with "popup.". */
void
quo_web_popup_activate (QuoWebPopup *self, const char *name, GVariant *target, const char *value)
{
  gboolean has_index = target != NULL && g_variant_is_of_type (target, G_VARIANT_TYPE_UINT32);
  guint nth = has_index ? g_variant_get_uint32 (target) : G_MAXUINT;
  gboolean is_set = g_str_equal (name, "popup.set"), is_apply = g_str_equal (name, "popup.apply");

  if (g_str_equal (name, "popup.enter"))
    enter_submenu (self, nth);
  else if (g_str_equal (name, "popup.back") && self->menus->len > 1)
    g_ptr_array_set_size (self->menus, (int) self->menus->len - 1);
  else if (g_str_equal (name, "popup.close"))
    quo_web_popup_close (self);
  else if (self->prompt != NULL && is_set)
    set_typed (self, nth, value);
  else if (self->prompt != NULL && (is_apply || g_str_equal (name, "popup.remove")))
    answer_prompt (self, !is_apply);
  else if (self->form != NULL && is_set)
    quo_web_action_form_set (self->form, nth, value);
  else if (self->form != NULL && g_str_equal (name, "popup.more"))
    quo_web_action_form_unfold (self->form);
  else if (self->form != NULL && is_apply)
    submit_form (self);
}

void
quo_web_popup_write (QuoWebPopup *self)
{
  guint n_sections = 0;

  if (self->menus->len > 0 && !has_items (self, self->menus->pdata[0]))
    quo_web_popup_close (self);
  if (!quo_web_popup_is_open (self))
    return;

  QuoJson *place = quo_json_new_object ();

  g_ptr_array_set_size (self->submenus, 0);
  if (self->menus->len > 1)
    quo_json_add_text (quo_web_add_button (self->update, REGION, "popup.back", _ ("Back")), "look",
                       "back");
  if (self->prompt != NULL)
    write_prompt (self);
  else if (self->form != NULL)
    quo_web_action_form_write (self->form, self->update, REGION);
  else if (self->write_items != NULL)
    self->write_items (self->items_data, REGION);
  else
    write_menu (self, self->menus->pdata[self->menus->len - 1], &n_sections);
  quo_json_add (place, "serial", quo_json_new_int (self->serial));
  quo_json_add (place, "depth",
                quo_json_new_int (self->write_items != NULL ? 1 : self->menus->len));
  quo_json_add (place, "pane", quo_json_new_int (self->pane));
  quo_json_add (place, "x", quo_json_new_int ((gint64) self->at.x));
  quo_json_add (place, "y", quo_json_new_int ((gint64) self->at.y));
  quo_web_set_part (self->update, "place", place);
}
