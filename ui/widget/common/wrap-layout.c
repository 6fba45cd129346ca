/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/wrap-layout.h"

/* Wider than any screen, px. */
#define UNLIMITED 30000

struct _QuoWrapLayout
{
  GtkLayoutManager parent_instance;

  gboolean is_allocating;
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
  QuoWrapLayout *self = QUO_WRAP_LAYOUT (manager);

  self->is_allocating = TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_should_layout (child))
      gtk_widget_allocate (child, width, height, -1, NULL);
  self->is_allocating = FALSE;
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

static void
on_divider_moved (GtkWidget *paned, GParamSpec *pspec, QuoWrapLayout *self)
{
  if (!self->is_allocating)
    gtk_widget_queue_resize (paned);
}

/**
 * quo_wrap_layout_watch_paned:
 * @paned: a descendant of the layout's widget
 *
 * Allocates all ancestors of @paned again whenever its divider moves.
 *
 * GtkPaned asks only for its own allocation, so GTK skips its ancestors. A GtkScrolledWindow with
 * a scrollbar queues a resize while it gets a new size. GTK 4.8 then leaves the skipped ancestors
 * marked as unallocated, and does not draw them if a widget above them was allocated in that frame.
 */
void
quo_wrap_layout_watch_paned (QuoWrapLayout *self, GtkPaned *paned)
{
  g_return_if_fail (QUO_IS_WRAP_LAYOUT (self) && GTK_IS_PANED (paned));
  g_signal_connect_object (paned, "notify::position", G_CALLBACK (on_divider_moved), self, 0);
}
