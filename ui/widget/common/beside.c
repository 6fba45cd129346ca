/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/beside.h"

#define GAP 24

struct _QuoBeside
{
  GtkWidget parent_instance;

  GtkWidget *first;
  GtkWidget *second;
  int first_width;  /* px, where they stand side by side */
  int second_width; /* the least, px */
};

G_DEFINE_FINAL_TYPE (QuoBeside, quo_beside, GTK_TYPE_WIDGET)

/* Large text may need more than the width that was asked for. */
static int
width_of (GtkWidget *child, int wanted)
{
  int least = 0;

  gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, &least, NULL, NULL, NULL);
  return MAX (wanted, least);
}

static gboolean
has_room (QuoBeside *self, int width)
{
  return width >= width_of (self->first, self->first_width) + GAP
                  + width_of (self->second, self->second_width);
}

static GtkSizeRequestMode
quo_beside_get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
quo_beside_measure (GtkWidget *widget,
                    GtkOrientation orientation,
                    int for_size,
                    int *minimum,
                    int *natural,
                    int *minimum_baseline,
                    int *natural_baseline)
{
  QuoBeside *self = QUO_BESIDE (widget);
  gboolean is_wide = for_size < 0 || has_room (self, for_size);
  int least[2] = { 0 }, usual[2] = { 0 };
  int widths[2] = { for_size, for_size };

  if (orientation == GTK_ORIENTATION_VERTICAL && for_size >= 0 && is_wide)
    {
      widths[0] = width_of (self->first, self->first_width);
      widths[1] = for_size - widths[0] - GAP;
    }
  gtk_widget_measure (self->first, orientation, widths[0], &least[0], &usual[0], NULL,
                      NULL);
  gtk_widget_measure (self->second, orientation, widths[1], &least[1], &usual[1], NULL,
                      NULL);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      *minimum = MAX (least[0], least[1]);
      *natural = MAX (*minimum,
                      width_of (self->first, self->first_width) + GAP + usual[1]);
      return;
    }
  *minimum = is_wide ? MAX (least[0], least[1]) : least[0] + GAP + least[1];
  *natural = is_wide ? MAX (usual[0], usual[1]) : usual[0] + GAP + usual[1];
}

static void
quo_beside_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  QuoBeside *self = QUO_BESIDE (widget);
  gboolean is_wide = has_room (self, width);
  int first_width = is_wide ? width_of (self->first, self->first_width) : width;
  int first_height = 0;
  GtkAllocation first = { 0 }, second = { 0 };

  gtk_widget_measure (self->first, GTK_ORIENTATION_VERTICAL, first_width, NULL,
                      &first_height, NULL, NULL);
  first = (GtkAllocation){ 0, 0, first_width, first_height };
  second = is_wide
             ? (GtkAllocation){ first_width + GAP, 0, width - first_width - GAP, height }
             : (GtkAllocation){ 0, first_height + GAP, width,
                                MAX (height - first_height - GAP, 0) };
  if (is_wide && gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL)
    {
      first.x = width - first_width;
      second.x = 0;
    }
  gtk_widget_size_allocate (self->first, &first, -1);
  gtk_widget_size_allocate (self->second, &second, -1);
}

static void
quo_beside_dispose (GObject *object)
{
  g_clear_pointer (&QUO_BESIDE (object)->first, gtk_widget_unparent);
  g_clear_pointer (&QUO_BESIDE (object)->second, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_beside_parent_class)->dispose (object);
}

static void
quo_beside_class_init (QuoBesideClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_beside_dispose;
  widget_class->get_request_mode = quo_beside_get_request_mode;
  widget_class->measure = quo_beside_measure;
  widget_class->size_allocate = quo_beside_size_allocate;
}

static void
quo_beside_init (QuoBeside *self)
{
}

/**
 * quo_beside_new:
 * @first: at the start, or above
 * @first_width: px it has beside @second
 * @second: takes the rest
 * @second_width: px it needs to stand beside @first
 *
 * Returns: (transfer floating): both
 */
GtkWidget *
quo_beside_new (GtkWidget *first, int first_width, GtkWidget *second, int second_width)
{
  QuoBeside *self = g_object_new (QUO_TYPE_BESIDE, NULL);

  self->first = first;
  self->second = second;
  self->first_width = first_width;
  self->second_width = second_width;
  gtk_widget_set_parent (first, GTK_WIDGET (self));
  gtk_widget_set_parent (second, GTK_WIDGET (self));
  return GTK_WIDGET (self);
}
