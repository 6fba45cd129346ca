/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "browser.h"

/* Returns whether more work is due at once. */
static gboolean
take_turn (Browser *self, const char *commands)
{
  g_autofree char *text = quo_web_engine_turn (self->engine, commands);
  g_autoptr (JsonNode) node = json_from_string (text, NULL);

  g_assert_nonnull (node);

  JsonObject *update = json_node_get_object (node);
  JsonObjectIter parts;
  const char *name = NULL;
  JsonNode *value = NULL;

  json_object_iter_init (&parts, json_object_get_object_member (update, "parts"));
  while (json_object_iter_next (&parts, &name, &value))
    json_object_set_member (self->parts, name, json_node_copy (value));
  if (json_object_has_member (update, "download"))
    json_object_set_member (self->parts, "download",
                            json_object_dup_member (json_object_get_object_member (update,
                                                                                   "download"),
                                                    "text"));
  return json_object_get_int_member (update, "delay") == 0;
}

void
browser_send (Browser *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);

  g_autofree char *command = g_strdelimit (g_strdup_vprintf (format, arguments), "`", '"');

  va_end (arguments);

  g_autofree char *commands = g_strconcat ("[", command, "]", NULL);
  gboolean has_work = take_turn (self, commands);

  while (has_work)
    has_work = take_turn (self, "[]");
}

void
browser_activate (Browser *self, const char *id, const char *value)
{
  g_autoptr (JsonNode) node = json_node_init_string (json_node_alloc (), id);
  g_autofree char *quoted = json_to_string (node, FALSE);

  browser_send (self, "{`do`: `activate`, `id`: %s, `value`: `%s`}", quoted, value);
}

Browser *
browser_new (const char *fragment)
{
  Browser *self = g_new (Browser, 1);

  *self = (Browser){ quo_web_engine_new (), json_object_new () };
  browser_send (self, "{`do`: `motion`, `reduced`: true}");
  for (int pane = 0; pane < 2; pane++)
    browser_send (self, "{`do`: `resize`, `pane`: %d, `width`: 700, `height`: 500}", pane);
  browser_send (self, "{`do`: `open-link`, `fragment`: `%s`}", fragment);
  return self;
}

void
browser_free (Browser *self)
{
  quo_web_engine_free (self->engine);
  json_object_unref (self->parts);
  g_free (self);
}

const char *
browser_part (Browser *self, const char *name)
{
  JsonNode *part = json_object_get_member (self->parts, name);

  return part != NULL && JSON_NODE_HOLDS_VALUE (part) ? json_node_get_string (part) : NULL;
}

JsonArray *
browser_controls (Browser *self, const char *region)
{
  JsonNode *part = json_object_get_member (self->parts, region);

  return part != NULL && JSON_NODE_HOLDS_ARRAY (part) ? json_node_get_array (part) : NULL;
}

char *
browser_read (Browser *self, const char *region)
{
  JsonArray *controls = browser_controls (self, region);
  GString *labels = g_string_new (NULL);

  for (guint i = 0; controls != NULL && i < json_array_get_length (controls); i++)
    g_string_append_printf (labels, "%s%s", i > 0 ? "|" : "",
                            json_object_get_string_member (json_array_get_object_element (controls,
                                                                                          i),
                                                           "label"));
  return g_string_free (labels, FALSE);
}
