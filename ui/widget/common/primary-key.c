/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/primary-key.h"

#include <glib/gi18n-lib.h>

#ifdef __APPLE__
static gboolean uses_command = TRUE;
#else
static gboolean uses_command = FALSE;
#endif

/* Key handlers use this instead of GDK_CONTROL_MASK. */
GdkModifierType
quo_primary_mask (void)
{
  return uses_command ? GDK_META_MASK : GDK_CONTROL_MASK;
}

/* The key that a Mac or a Chromebook has for deleting sends BackSpace. */
gboolean
quo_is_delete_key (guint keyval)
{
  return keyval == GDK_KEY_Delete || keyval == GDK_KEY_KP_Delete || keyval == GDK_KEY_BackSpace;
}

/* Lets a test select the keys of macOS, before the application starts. */
void
quo_primary_use_command (void)
{
  uses_command = TRUE;
}

/* Returns a copy of @accelerator with this system's modifiers. */
char *
quo_primary_accelerator (const char *accelerator)
{
  GString *text = g_string_new (accelerator);

  if (uses_command)
    {
      /* Command+H hides the application, and Option with a digit types a character. */
      if (g_str_equal (text->str, "<Primary>h"))
        g_string_prepend (text, "<Shift>");
      if (g_regex_match_simple ("^<Alt>[0-9]", text->str, 0, 0))
        g_string_replace (text, "<Alt>", "<Meta>", 0);
      g_string_replace (text, "<Primary>", "<Meta>", 0);
      g_string_replace (text, "<Ctrl>", "<Meta>", 0);
    }
  return g_string_free (text, FALSE);
}

/* A shortcut ends the tooltip. The text before it may be the user's. */
static void
adapt_tooltip (GtkWidget *button)
{
  const char *text = gtk_widget_get_tooltip_text (button);
  /* Translators: the Control key, spelled as in tooltips such as “Undo (Ctrl+Z)”. */
  const char *name = _ ("Ctrl");
  const char *at = text != NULL ? g_strrstr (text, name) : NULL;

  if (at != NULL && g_regex_match_simple ("^\\+\\w+\\W*$", at + strlen (name), 0, 0))
    {
      g_autofree char *adapted
        = g_strdup_printf ("%.*sCmd%s", (int) (at - text), text, at + strlen (name));

      gtk_widget_set_tooltip_text (button, adapted);
    }
}

static gboolean
on_realize (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer data)
{
  GtkWidget *widget = g_value_get_object (values);

  if (GTK_IS_BUTTON (widget) || GTK_IS_MENU_BUTTON (widget))
    {
      adapt_tooltip (widget);
      g_signal_connect (widget, "notify::tooltip-text", G_CALLBACK (adapt_tooltip), NULL);
    }
  return TRUE;
}

/* Makes the tooltips of buttons name this system's modifier. */
void
quo_primary_adapt_widgets (void)
{
  g_autoptr (GTypeClass) widget_class = g_type_class_ref (GTK_TYPE_WIDGET);

  if (uses_command)
    g_signal_add_emission_hook (g_signal_lookup ("realize", widget_class->g_type), 0, on_realize,
                                NULL, NULL);
}
