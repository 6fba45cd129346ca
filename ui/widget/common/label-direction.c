/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Gives the text of every label the direction of its language. GTK creates many labels itself, for
 * tooltips, menus, buttons and lists, so each label is found when it is realized. */

#include "widget/common/label-direction.h"

#include "diagram/shared/run-names.h"
#include "scene/direction.h"

/* Without a letter to set the direction, “1, 0, 0” would be reversed in a right-to-left widget. */
static gboolean
has_only_numbers (const char *text)
{
  guint n_numbers = 0;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      if (g_unichar_isalpha (g_utf8_get_char (at)) || g_str_has_prefix (at, QUO_LEFT_TO_RIGHT_MARK)
          || g_str_has_prefix (at, QUO_RIGHT_TO_LEFT_MARK))
        return FALSE;
      n_numbers += g_ascii_isdigit (at[0]) && !g_ascii_isdigit (at[1]);
    }
  return n_numbers > 1;
}

/* Like quo_text_for_display(), for a text of @widget. */
static char *
text_for_widget (GtkWidget *widget, const char *text)
{
  if (gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL && has_only_numbers (text))
    return g_strconcat (QUO_LEFT_TO_RIGHT_MARK, text, NULL);
  return quo_text_for_display (text);
}

/* Returns what the property "label" should be, or NULL if it is right. */
static char *
find_correction (GtkLabel *label)
{
  const char *source = gtk_label_get_label (label);

  if (!gtk_label_get_use_markup (label))
    return text_for_widget (GTK_WIDGET (label), source);

  /* Tags are not words of the sentence. */
  const char *text = gtk_label_get_text (label);
  g_autofree char *shown = quo_text_for_display (text);

  if (shown == NULL || g_str_has_prefix (source, QUO_LEFT_TO_RIGHT_MARK)
      || g_str_has_prefix (source, QUO_RIGHT_TO_LEFT_MARK))
    return NULL;
  if (quo_text_is_right_to_left (text))
    return g_strconcat (QUO_RIGHT_TO_LEFT_MARK, source, NULL);

  g_autofree char *isolated = quo_text_isolate_names (source);

  return g_strconcat (QUO_LEFT_TO_RIGHT_MARK, isolated, NULL);
}

static gboolean
correct (gpointer label)
{
  g_autofree char *correction = find_correction (label);

  if (correction != NULL)
    gtk_label_set_label (label, correction);
  return G_SOURCE_REMOVE;
}

static void
on_label_changed (GtkLabel *label)
{
  correct (label);
}

static gboolean
on_realize (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer unused)
{
  gpointer widget = g_value_get_object (&values[0]);

  if (!GTK_IS_LABEL (widget) || g_object_get_data (widget, "quo-direction") != NULL)
    return TRUE;
  g_object_set_data (widget, "quo-direction", widget);
  g_signal_connect (widget, "notify::label", G_CALLBACK (on_label_changed), NULL);

  g_autofree char *correction = find_correction (widget);

  /* A label may be realized during an allocation, when it must not ask for another. */
  if (correction != NULL)
    g_idle_add_full (G_PRIORITY_HIGH_IDLE, correct, g_object_ref (widget), g_object_unref);
  return TRUE;
}

static void
on_run (QuoDocument *document)
{
  if (quo_document_run (document) != NULL)
    quo_declare_run_names (quo_document_run (document));
}

/**
 * quo_labels_watch:
 * @document: no widget shows it yet
 *
 * Keeps the names in the runs of @document from reordering the text of any label.
 */
void
quo_labels_watch (QuoDocument *document)
{
  static gulong hook;

  if (hook == 0)
    hook = g_signal_add_emission_hook (g_signal_lookup ("realize", GTK_TYPE_WIDGET), 0, on_realize,
                                       NULL, NULL);
  g_signal_connect (document, "notify::run", G_CALLBACK (on_run), NULL);
}

/**
 * quo_label_set_sentence:
 *
 * Sets the final text of @label at once, so that attributes can refer to its bytes.
 */
void
quo_label_set_sentence (GtkLabel *label, const char *text)
{
  gtk_label_set_text (label, text);
  correct (label);
}

/**
 * quo_label_shows:
 *
 * Returns: whether @text is the text of the realized @label, apart from direction marks
 */
gboolean
quo_label_shows (GtkLabel *label, const char *text)
{
  g_autofree char *shown = text_for_widget (GTK_WIDGET (label), text);

  return g_strcmp0 (gtk_label_get_text (label), shown != NULL ? shown : text) == 0;
}

/**
 * quo_sentence_layout_new:
 *
 * Returns: (transfer full): a layout in which @widget can draw @text as a label would
 */
PangoLayout *
quo_sentence_layout_new (GtkWidget *widget, const char *text)
{
  g_autofree char *shown = text_for_widget (widget, text);

  return gtk_widget_create_pango_layout (widget, shown != NULL ? shown : text);
}
