/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/export/slide-row.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/primary-key.h"

#include <glib/gi18n-lib.h>

struct _QuoSlideRow
{
  GtkListBoxRow parent_instance;

  GtkWidget *check;
  GtkWidget *number;
  GtkWidget *sentence;
  GtkWidget *origin; /* says that the sentence is the author's */
  GtkWidget *editor;
  GtkWidget *entry;
  GtkWidget *notice; /* about an outdated caption */
  GtkWidget *outdated;
  GtkWidget *keep;

  int slide;      /* or -1 */
  char *editable; /* the text that rewording begins with; NULL if the row cannot be reworded */
  gboolean has_caption;
  gboolean is_filling;
};

static guint change_signal;

G_DEFINE_FINAL_TYPE (QuoSlideRow, quo_slide_row, GTK_TYPE_LIST_BOX_ROW)

static void
request (QuoSlideRow *self, QuoSlideChange change, const char *text)
{
  g_signal_emit (self, change_signal, 0, (guint) change, text);
}

static gboolean
is_editing (QuoSlideRow *self)
{
  return gtk_widget_get_visible (self->editor);
}

static void
show_editor (QuoSlideRow *self, gboolean is_shown)
{
  gboolean has_sentence = *gtk_label_get_text (GTK_LABEL (self->sentence)) != '\0';

  gtk_widget_set_visible (self->editor, is_shown);
  gtk_widget_set_visible (self->sentence, !is_shown && has_sentence);
  gtk_widget_set_visible (self->origin, !is_shown && self->has_caption);
}

static void
finish_editing (QuoSlideRow *self)
{
  if (!is_editing (self))
    return;

  g_autofree char *text
    = g_strstrip (g_strdup (gtk_editable_get_text (GTK_EDITABLE (self->entry))));

  show_editor (self, FALSE);
  if (g_strcmp0 (text, self->editable) != 0)
    request (self, QUO_SLIDE_REWORD, text);
}

/* The entry has lost the focus, by Enter or otherwise, so that no typed text is lost. */
static void
on_entry_left (QuoSlideRow *self)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  gboolean is_away = root == NULL || !gtk_window_is_active (GTK_WINDOW (root));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;

  /* Switching to another window interrupts nothing. */
  if (!is_away || focus == NULL || !gtk_widget_is_ancestor (focus, self->entry))
    finish_editing (self);
}

static void
on_entry_activated (QuoSlideRow *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  on_entry_left (self);
}

static gboolean
on_entry_key (QuoSlideRow *self, guint key, guint code, GdkModifierType state)
{
  if (key != GDK_KEY_Escape)
    return FALSE;
  gtk_editable_set_text (GTK_EDITABLE (self->entry), self->editable);
  on_entry_activated (self);
  return TRUE;
}

/* Space is left out, because it activates the row or its focused control. */
static gboolean
begins_text (guint key, GdkModifierType state)
{
  gboolean is_shortcut = (state & (quo_primary_mask () | GDK_ALT_MASK)) != 0;
  gboolean is_accent = key >= GDK_KEY_dead_grave && key <= GDK_KEY_dead_greek;

  return !is_shortcut && (is_accent || g_unichar_isgraph (gdk_keyval_to_unicode (key)));
}

/* Typing on the row replaces its sentence, from the first character on. */
static gboolean
on_row_key (GtkEventControllerKey *keys,
            guint key,
            guint code,
            GdkModifierType state,
            QuoSlideRow *self)
{
  if (self->editable == NULL || is_editing (self) || !begins_text (key, state))
    return FALSE;
  quo_slide_row_reword (self);
  return gtk_event_controller_key_forward (keys, GTK_WIDGET (gtk_editable_get_delegate (
                                                   GTK_EDITABLE (self->entry))));
}

static void
on_toggled (QuoSlideRow *self)
{
  gboolean is_shown = gtk_check_button_get_active (GTK_CHECK_BUTTON (self->check));

  if (!self->is_filling)
    request (self, is_shown ? QUO_SLIDE_SHOW : QUO_SLIDE_HIDE, NULL);
}

/* The button is about to disappear, so the row takes the focus. */
static void
on_notice_button (QuoSlideRow *self, GtkWidget *button)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  request (self, button == self->keep ? QUO_SLIDE_KEEP_CAPTION : QUO_SLIDE_REMOVE_CAPTION, NULL);
}

static GtkWidget *
add_column (GtkWidget *box, int spacing)
{
  return quo_box_add (box, gtk_box_new (GTK_ORIENTATION_VERTICAL, spacing));
}

static void
add_editor (QuoSlideRow *self, GtkWidget *texts)
{
  GtkEventController *keys = gtk_event_controller_key_new ();
  GtkEventController *focus = gtk_event_controller_focus_new ();

  self->editor = add_column (texts, 4);
  self->entry = quo_box_add (self->editor, g_object_new (GTK_TYPE_ENTRY, "width-chars", 6, NULL));
  quo_set_name (self->entry, _ ("Sentence of the slide"));
  quo_box_add (self->editor,
               quo_paragraph_new (_ ("Enter applies the text. An empty field restores the "
                                     "generated sentence."),
                                  "remark"));
  g_signal_connect_swapped (self->entry, "activate", G_CALLBACK (on_entry_activated), self);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (on_entry_key), self);
  g_signal_connect_swapped (focus, "leave", G_CALLBACK (on_entry_left), self);
  gtk_widget_add_controller (self->entry, keys);
  gtk_widget_add_controller (self->entry, focus);
}

static GtkWidget *
add_notice_button (QuoSlideRow *self, GtkWidget *box, const char *label)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_notice_button), self);
  return button;
}

static void
add_notice (QuoSlideRow *self, GtkWidget *texts)
{
  self->notice = add_column (texts, 4);
  gtk_widget_add_css_class (self->notice, "outdated");
  quo_box_add (self->notice,
               quo_paragraph_new (_ ("Your caption was written for another run:"), "tone-warn"));
  self->outdated = quo_box_add (self->notice, quo_paragraph_new ("", NULL));

  GtkWidget *buttons = quo_box_add (self->notice, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6));

  self->keep = add_notice_button (self, buttons, C_ ("an outdated caption", "Keep"));
  add_notice_button (self, buttons, C_ ("an outdated caption", "Remove"));
}

static void
quo_slide_row_finalize (GObject *object)
{
  g_free (QUO_SLIDE_ROW (object)->editable);
  G_OBJECT_CLASS (quo_slide_row_parent_class)->finalize (object);
}

static void
quo_slide_row_class_init (QuoSlideRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_slide_row_finalize;
  change_signal = g_signal_new ("change-requested", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                                NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_UINT, G_TYPE_STRING);
}

static void
quo_slide_row_init (QuoSlideRow *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->slide = -1;
  /* When a window closes, newer versions of GTK do not tell its entry that the focus has left. */
  g_signal_connect (self, "unmap", G_CALLBACK (finish_editing), NULL);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_row_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  /* Otherwise Enter would start the export. */
  gtk_widget_set_receives_default (GTK_WIDGET (self), TRUE);
  self->check = quo_box_add (box, g_object_new (GTK_TYPE_CHECK_BUTTON, "valign", GTK_ALIGN_START,
                                                "tooltip-text", _ ("Show This Step"), NULL));
  quo_set_name (self->check, _ ("Show This Step"));
  g_signal_connect_swapped (self->check, "toggled", G_CALLBACK (on_toggled), self);
  self->number = quo_box_add (box, quo_label_new ("", "muted"));
  g_object_set (self->number, "width-chars", 2, "xalign", 1.0, "valign", GTK_ALIGN_START, NULL);

  GtkWidget *texts = add_column (box, 3);

  self->sentence = quo_box_add (texts, quo_paragraph_new ("", "sentence"));
  self->origin = quo_box_add (texts, quo_label_new (_ ("Your caption"), "remark"));
  add_editor (self, texts);
  add_notice (self, texts);
  show_editor (self, FALSE);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (self), box);
}

QuoSlideRow *
quo_slide_row_new (void)
{
  return g_object_new (QUO_TYPE_SLIDE_ROW, NULL);
}

/* Makes the row show only @sentence, which cannot be changed. */
void
quo_slide_row_set_sentence (QuoSlideRow *self, const char *sentence)
{
  gtk_label_set_text (GTK_LABEL (self->sentence), sentence);
  quo_set_name (GTK_WIDGET (self), sentence);
  gtk_widget_set_visible (self->check, FALSE);
  gtk_widget_set_visible (self->notice, FALSE);
  show_editor (self, FALSE);
}

/* A text that is being typed stays. */
void
quo_slide_row_set_step (QuoSlideRow *self, const QuoRunStep *step)
{
  g_autofree char *quoted
    = step->outdated != NULL ? g_strdup_printf (_ ("“%s”"), step->outdated) : NULL;
  gboolean has_lost_event
    = step->time == QUO_TIME_NEVER && step->outdated_id.kind == QUO_CAPTION_STEP;

  g_free (self->editable);
  self->editable = g_strdup (step->text != NULL ? step->text : step->outdated);
  self->has_caption = step->caption != NULL;
  gtk_label_set_text (GTK_LABEL (self->sentence), step->text != NULL ? step->text : "");
  quo_set_name (GTK_WIDGET (self), self->editable);
  quo_set_css_class (GTK_WIDGET (self), "hidden-step", step->is_hidden);
  self->is_filling = TRUE;
  gtk_check_button_set_active (GTK_CHECK_BUTTON (self->check), quo_run_step_is_shown (step));
  self->is_filling = FALSE;
  gtk_widget_set_sensitive (self->check, quo_run_step_can_hide (step));
  gtk_widget_set_visible (self->notice, quoted != NULL);
  gtk_label_set_text (GTK_LABEL (self->outdated), quoted != NULL ? quoted : "");
  gtk_widget_set_visible (self->keep, !has_lost_event);
  show_editor (self, is_editing (self));
}

/* @nth counts from 0, and is -1 for a step that has no slide. */
void
quo_slide_row_set_slide (QuoSlideRow *self, int nth)
{
  g_autofree char *number = nth >= 0 ? g_strdup_printf ("%d", nth + 1) : g_strdup ("");

  self->slide = nth;
  gtk_label_set_text (GTK_LABEL (self->number), number);
}

int
quo_slide_row_slide (QuoSlideRow *self)
{
  return self->slide;
}

/* Replaces the sentence of a step with an entry. */
void
quo_slide_row_reword (QuoSlideRow *self)
{
  if (self->editable == NULL || is_editing (self))
    return;
  gtk_editable_set_text (GTK_EDITABLE (self->entry), self->editable);
  show_editor (self, TRUE);
  gtk_widget_grab_focus (self->entry);
}
