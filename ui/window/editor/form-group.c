/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/form-group.h"

#include "widget/common/parts.h"
#include "window/common/sidebar-parts.h"

struct _QuoFormGroup
{
  GtkBox parent_instance;

  GtkWidget *head;
  GtkWidget *details;
};

G_DEFINE_FINAL_TYPE (QuoFormGroup, quo_form_group, GTK_TYPE_BOX)

static void
set_unfolded (QuoFormGroup *self, gboolean is_unfolded)
{
  gtk_widget_set_visible (self->details, is_unfolded);
  quo_set_css_class (self->head, "unfolded", is_unfolded);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->head), GTK_ACCESSIBLE_STATE_EXPANDED,
                               is_unfolded, -1);
}

static void
on_clicked (QuoFormGroup *self)
{
  set_unfolded (self, !gtk_widget_get_visible (self->details));
}

static void
quo_form_group_class_init (QuoFormGroupClass *klass)
{
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "formgroup");
}

static void
quo_form_group_init (QuoFormGroup *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  self->head = quo_box_add (GTK_WIDGET (self), quo_sidebar_row_new ("", "", NULL));
  g_signal_connect_swapped (self->head, "clicked", G_CALLBACK (on_clicked), self);
}

GtkWidget *
quo_form_group_new (GtkWidget *details)
{
  QuoFormGroup *self = g_object_new (QUO_TYPE_FORM_GROUP, NULL);

  self->details = quo_box_add (GTK_WIDGET (self), details);
  gtk_widget_add_css_class (details, "form-details");
  set_unfolded (self, FALSE);
  return GTK_WIDGET (self);
}

void
quo_form_group_show (QuoFormGroup *self,
                     const char *title,
                     const char *value,
                     const char *value_class)
{
  quo_sidebar_row_set (self->head, title, value, value_class);
}

void
quo_form_group_close (QuoFormGroup *self)
{
  set_unfolded (self, FALSE);
}

/* Unfolds every row and section that contains @descendant. */
void
quo_form_group_open (GtkWidget *descendant)
{
  for (GtkWidget *at = descendant; at != NULL; at = gtk_widget_get_parent (at))
    if (QUO_IS_FORM_GROUP (at))
      set_unfolded (QUO_FORM_GROUP (at), TRUE);
  quo_sidebar_section_reveal (descendant);
}

/* Returns a plain heading, such as "More options", that unfolds @details. */
GtkWidget *
quo_form_fold_new (const char *title, GtkWidget *details)
{
  GtkWidget *fold = quo_sidebar_section_new (title, FALSE);

  gtk_widget_add_css_class (fold, "minor");
  quo_box_add (quo_sidebar_section_body (QUO_SIDEBAR_SECTION (fold)), details);
  return fold;
}
