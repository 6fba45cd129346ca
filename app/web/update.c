/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "update.h"

#include "base/sentences.h"
#include "scene/svg.h"
#include "json/print.h"

struct _QuoWebUpdate
{
  QuoJson *parts;
  QuoJson *sent; /* the parts of the previous turn */
  QuoJson *events;
  GString *speech;
};

QuoWebUpdate *
quo_web_update_new (void)
{
  QuoWebUpdate *self = g_new (QuoWebUpdate, 1);

  *self = (QuoWebUpdate){ quo_json_new_object (), quo_json_new_object (), quo_json_new_object (),
                          g_string_new (NULL) };
  return self;
}

void
quo_web_update_free (QuoWebUpdate *self)
{
  quo_json_unref (self->parts);
  quo_json_unref (self->sent);
  quo_json_unref (self->events);
  g_string_free (self->speech, TRUE);
  g_free (self);
}

/* A part that is gone is null. */
static QuoJson *
list_changes (const QuoJson *parts, const QuoJson *sent)
{
  QuoJson *changes = quo_json_new_object ();

  for (guint i = 0; i < quo_json_length (sent); i++)
    if (quo_json_get (parts, quo_json_key (sent, i)) == NULL)
      quo_json_add (changes, quo_json_key (sent, i), quo_json_new_null ());
  for (guint i = 0; i < quo_json_length (parts); i++)
    {
      const QuoJson *before = quo_json_get (sent, quo_json_key (parts, i));

      if (before == NULL || !quo_json_equal (before, quo_json_nth (parts, i)))
        quo_json_add (changes, quo_json_key (parts, i), quo_json_ref (quo_json_nth (parts, i)));
    }
  return changes;
}

/* Returns the update as JSON, and begins the next, which has no parts yet. */
char *
quo_web_update_finish (QuoWebUpdate *self)
{
  g_autoptr (QuoJson) update = g_steal_pointer (&self->events);

  if (self->speech->len > 0)
    quo_json_add_text (update, "say", self->speech->str);
  quo_json_add (update, "parts", list_changes (self->parts, self->sent));
  quo_json_unref (self->sent);
  self->sent = self->parts;
  self->parts = quo_json_new_object ();
  self->events = quo_json_new_object ();
  g_string_truncate (self->speech, 0);
  return quo_json_to_line (update);
}

void
quo_web_set_part (QuoWebUpdate *self, const char *name, QuoJson *value)
{
  g_assert (quo_json_get (self->parts, name) == NULL);
  quo_json_add (self->parts, name, value);
}

void
quo_web_set_event (QuoWebUpdate *self, const char *name, QuoJson *value)
{
  quo_json_replace (&self->events, name, value);
}

/* Announces @text, which may be NULL, to screen readers. */
void
quo_web_say (QuoWebUpdate *self, const char *text)
{
  quo_sentences_append (self->speech, text);
}

QuoJson *
quo_web_add_control (QuoWebUpdate *self,
                     const char *region,
                     const char *kind,
                     const char *id,
                     const char *label)
{
  QuoJson *control = quo_json_new_object ();

  if (quo_json_get (self->parts, region) == NULL)
    quo_web_set_part (self, region, quo_json_new_array ());
  quo_json_add_text (control, "kind", kind);
  quo_json_add_text (control, "id", id);
  quo_json_add_text (control, "label", label);
  quo_json_append (quo_json_get (self->parts, region), control);
  return control;
}

/* @look is a style class, and differs from that of the region's other texts. */
QuoJson *
quo_web_add_text (QuoWebUpdate *self, const char *region, const char *look, const char *text)
{
  QuoJson *control = quo_web_add_control (self, region, "text", look, text);

  quo_json_add_text (control, "look", look);
  return control;
}

QuoJson *
quo_web_add_button (QuoWebUpdate *self, const char *region, const char *id, const char *label)
{
  return quo_web_add_control (self, region, "button", id, label);
}

QuoJson *
quo_web_add_link (QuoWebUpdate *self, const char *region, const char *address, const char *label)
{
  return quo_web_add_control (self, region, "link", address, label);
}

void
quo_web_control_set (QuoJson *control, const char *flag, gboolean is_set)
{
  quo_json_add (control, flag, quo_json_new_bool (is_set));
}

/* Adds a choice. Without @label, the value is shown. */
void
quo_web_control_offer (QuoJson *control, const char *value, const char *label)
{
  QuoJson *choice = quo_json_new_object ();

  if (quo_json_get (control, "choices") == NULL)
    quo_json_add (control, "choices", quo_json_new_array ());
  quo_json_add_text (choice, "value", value);
  quo_json_add_text (choice, "label", label != NULL ? label : value);
  quo_json_append (quo_json_get (control, "choices"), choice);
}

/* Returns SVG whose colours follow the browser's setting. */
char *
quo_web_write_scene (QuoScene *scene)
{
  GString *svg = g_string_new (NULL);

  quo_svg_write (scene, NULL, NULL, svg);
  return g_string_free (svg, FALSE);
}
