/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/wrap-layout.h"

/* Wider than any screen, px. */
#define UNLIMITED 30000

struct _QuoWrapLayout
{
  GtkLayoutManager parent_instance;
};

G_DEFINE_FINAL_TYPE (QuoWrapLayout, quo_wrap_layout, GTK_TYPE_LAYOUT_MANAGER)

static void
quo_wrap_layout_measure (GtkLayoutManager *manager,
                         GtkWidget *widget,
                         GtkOrientation orientation,
                         int for_size,
                         int *minimum,
                         int *natural,
                         int *minimum_baseline,
                         int *natural_baseline)
{
  int width = for_size >= 0 ? for_size : UNLIMITED;

  *minimum = *natural = 0;
  *minimum_baseline = *natural_baseline = -1;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      int least = 0, usual = 0;

      if (!gtk_widget_should_layout (child))
        continue;
      gtk_widget_measure (child, orientation, orientation == GTK_ORIENTATION_VERTICAL ? width : -1,
                          &least, &usual, NULL, NULL);
      if (orientation == GTK_ORIENTATION_HORIZONTAL)
        least++;
      *minimum = MAX (*minimum, least);
      *natural = MAX (*natural, MAX (least, usual));
    }
}

static void
quo_wrap_layout_allocate (GtkLayoutManager *manager,
                          GtkWidget *widget,
                          int width,
                          int height,
                          int baseline)
{
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_should_layout (child))
      gtk_widget_allocate (child, width, height, -1, NULL);
}

static void
quo_wrap_layout_class_init (QuoWrapLayoutClass *klass)
{
  GTK_LAYOUT_MANAGER_CLASS (klass)->measure = quo_wrap_layout_measure;
  GTK_LAYOUT_MANAGER_CLASS (klass)->allocate = quo_wrap_layout_allocate;
}

static void
quo_wrap_layout_init (QuoWrapLayout *self)
{
}
