/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/menus/allowed-items.h"

#include "document/solving.h"

/* @target is an action as JSON. Without "do", the item leads to another menu. */
static gboolean
may_add (QuoDocument *document, GVariant *target)
{
  g_autoptr (JsonNode) node = json_from_string (g_variant_get_string (target, NULL), NULL);
  const char *id
    = json_object_get_string_member_with_default (json_node_get_object (node), "do", NULL);

  return id == NULL || quo_document_may_add (document, id);
}

/* Every action on a message is a fault or “deliver”, which each task allows. */
static gboolean
is_allowed (GMenuModel *menu, int nth, QuoDocument *document)
{
  static const char *const additions[] = { "win.act", "win.ask", NULL };
  static const char *const changes[]
    = { "win.edit-action", "win.switch-action", "win.delete-action", NULL };
  g_autoptr (GVariant) target
    = g_menu_model_get_item_attribute_value (menu, nth, G_MENU_ATTRIBUTE_TARGET, NULL);
  g_autofree char *action = NULL;

  if (!g_menu_model_get_item_attribute (menu, nth, G_MENU_ATTRIBUTE_ACTION, "s", &action))
    return TRUE;
  if (g_strv_contains (additions, action))
    return may_add (document, target);
  if (g_strv_contains (changes, action))
    return quo_document_may_change (document, g_variant_get_uint32 (target));
  return !g_str_equal (action, "win.add-client");
}

/* Returns NULL unless the item is a section or a submenu. */
static GMenuModel *
get_children (GMenuModel *menu, int nth)
{
  GMenuModel *section = g_menu_model_get_item_link (menu, nth, G_MENU_LINK_SECTION);

  return section != NULL ? section : g_menu_model_get_item_link (menu, nth, G_MENU_LINK_SUBMENU);
}

/* Removes the other items from @menu, and what they leave empty. Returns @menu. */
GMenuModel *
quo_menu_keep_allowed (GMenu *menu, QuoDocument *document)
{
  GMenuModel *model = G_MENU_MODEL (menu);

  if (!quo_document_is_solving (document))
    return model;
  for (int i = g_menu_model_get_n_items (model); i-- > 0;)
    {
      g_autoptr (GMenuModel) children = get_children (model, i);
      gboolean stays
        = children != NULL
            ? g_menu_model_get_n_items (quo_menu_keep_allowed (G_MENU (children), document)) > 0
            : is_allowed (model, i, document);

      if (!stays)
        g_menu_remove (menu, i);
    }
  return model;
}
