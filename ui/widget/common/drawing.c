/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/drawing.h"

#include "scene/painter.h"
#include "widget/common/names.h"
#include "widget/common/snapshot.h"
#include "widget/common/text-size.h"
#include "widget/common/tone.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* How far beside a thin mark a pointer may be, px. */
#define TOLERANCE 4

struct _QuoDrawing
{
  GtkWidget parent_instance;

  QuoScene *scene; /* NULL: nothing yet */
  QuoThemeKind theme;
  GdkTexture *texture; /* of the scene; NULL: to be painted */
  double scale;        /* device pixels to a unit of the scene, of the texture */
  char *label;
  guint64 current;     /* the thing that the keyboard is at, or 0 */
};

static guint clicked_signal;

G_DEFINE_FINAL_TYPE (QuoDrawing, quo_drawing, GTK_TYPE_WIDGET)

static void
quo_drawing_measure (GtkWidget *widget,
                     GtkOrientation orientation,
                     int for_size,
                     int *minimum,
                     int *natural,
                     int *minimum_baseline,
                     int *natural_baseline)
{
  QuoDrawing *self = QUO_DRAWING (widget);
  double size = 0;

  if (self->scene != NULL)
    size = orientation == GTK_ORIENTATION_HORIZONTAL
             ? quo_scene_get_width (self->scene)
             : quo_scene_get_height (self->scene);
  *minimum = *natural = (int) ceil (size * quo_text_scale ());
}

/**
 * quo_drawing_get_scale:
 *
 * Returns: device pixels to a unit of the scene: the display's, and the size of texts
 */
double
quo_drawing_get_scale (QuoDrawing *self)
{
  g_return_val_if_fail (QUO_IS_DRAWING (self), 1);
  return gtk_widget_get_scale_factor (GTK_WIDGET (self)) * quo_text_scale ();
}

/**
 * quo_drawing_paint:
 * @scene: a scene
 * @theme: what to paint with
 * @scale: device pixels to a unit of the scene, as quo_drawing_get_scale() says
 *
 * May be called on any thread: thousands of marks take longer than a frame.
 *
 * Returns: (transfer full): the picture, for quo_drawing_set_painted()
 */
GdkTexture *
quo_drawing_paint (QuoScene *scene, QuoThemeKind theme, double scale)
{
  int width = (int) ceil (quo_scene_get_width (scene) * scale);
  int height = (int) ceil (quo_scene_get_height (scene) * scale);
  cairo_surface_t *surface
    = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, width, height);
  cairo_t *cr = cairo_create (surface);

  cairo_scale (cr, scale, scale);
  quo_painter_paint (scene, cr, quo_theme_get (theme), QUO_LAYERS_ALL, NULL);
  cairo_destroy (cr);
  return quo_texture_new_take (surface);
}

/* A ring around the thing that the keyboard is at. */
static void
snapshot_current (QuoDrawing *self, GtkSnapshot *snapshot)
{
  double scale = quo_text_scale ();
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_SELECTION, 0);
  QuoBox box;

  if (self->current == 0 || !quo_scene_get_id_bounds (self->scene, self->current, &box))
    return;
  quo_snapshot_outline (snapshot,
                        &GRAPHENE_RECT_INIT (box.x * scale - 4, box.y * scale - 4,
                                             box.width * scale + 8,
                                             box.height * scale + 8),
                        4, 2, &color);
}

static void
quo_drawing_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoDrawing *self = QUO_DRAWING (widget);
  int factor = gtk_widget_get_scale_factor (widget);
  double scale = factor * quo_text_scale ();

  if (self->scene == NULL || quo_scene_get_width (self->scene) < 1
      || quo_scene_get_height (self->scene) < 1)
    return;
  if (self->texture == NULL || self->scale != scale)
    {
      self->scale = scale;
      g_clear_object (&self->texture);
      self->texture = quo_drawing_paint (self->scene, self->theme, scale);
    }
  gtk_snapshot_append_texture (
    snapshot, self->texture,
    &GRAPHENE_RECT_INIT (0, 0, (float) gdk_texture_get_width (self->texture) / factor,
                         (float) gdk_texture_get_height (self->texture) / factor));
  if (gtk_widget_has_visible_focus (widget))
    {
      snapshot_current (self, snapshot);
      gtk_snapshot_render_focus (snapshot, gtk_widget_get_style_context (widget), 0, 0,
                                 gtk_widget_get_width (widget),
                                 gtk_widget_get_height (widget));
    }
}

/* The thing at a place of the widget, or 0. */
static guint64
thing_at (QuoDrawing *self, double x, double y)
{
  double scale = quo_text_scale ();
  guint64 id = 0;

  return self->scene != NULL
             && quo_scene_hit (self->scene, x / scale, y / scale, TOLERANCE, &id)
           ? id : 0;
}

static gboolean
quo_drawing_query_tooltip (GtkWidget *widget,
                           int x,
                           int y,
                           gboolean is_by_key,
                           GtkTooltip *tooltip)
{
  QuoDrawing *self = QUO_DRAWING (widget);
  const char *label = NULL;
  guint64 id = is_by_key ? self->current : thing_at (self, x, y);

  if (self->scene != NULL && id != 0)
    label = quo_scene_get_id_label (self->scene, id);
  if (label == NULL)
    return FALSE;
  gtk_tooltip_set_text (tooltip, label);
  return TRUE;
}

static void
on_released (GtkGestureClick *gesture,
             int n_press,
             double x,
             double y,
             QuoDrawing *self)
{
  guint64 id = thing_at (self, x, y);

  if (id != 0)
    g_signal_emit (self, clicked_signal, 0, id);
}

static void
set_current (QuoDrawing *self, guint64 id)
{
  const char *thing = id != 0 ? quo_scene_get_id_label (self->scene, id) : NULL;
  g_autofree char *name = NULL;

  self->current = id;
  /* TRANSLATORS: what a picture shows, and what in it one is at */
  name = thing != NULL ? g_strdup_printf (_ ("%s: %s"), self->label, thing)
                       : g_strdup (self->label);
  quo_set_name (GTK_WIDGET (self), name);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* The next thing that has a label, or, by groups, the next whose id has another upper half. */
static guint64
next_thing (QuoDrawing *self, int direction, gboolean is_by_group)
{
  int n = self->scene != NULL ? (int) quo_scene_get_n_items (self->scene) : 0;
  int at = direction > 0 ? 0 : n - 1;
  gboolean is_past = self->current == 0;

  for (; at >= 0 && at < n; at += direction)
    {
      guint64 id = quo_scene_get_id (self->scene, (guint) at);

      if (id == self->current)
        is_past = TRUE;
      else if (is_past && id != 0 && quo_scene_get_id_label (self->scene, id) != NULL
               && (!is_by_group || id >> 32 != self->current >> 32))
        return id;
    }
  return 0;
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoDrawing *self)
{
  gboolean is_on = keyval == GDK_KEY_Right || keyval == GDK_KEY_Down;
  gboolean is_by_group = keyval == GDK_KEY_Up || keyval == GDK_KEY_Down;
  guint64 next = 0;

  if ((state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return GDK_EVENT_PROPAGATE;
  if (self->current != 0 && (keyval == GDK_KEY_Return || keyval == GDK_KEY_space))
    {
      g_signal_emit (self, clicked_signal, 0, self->current);
      return GDK_EVENT_STOP;
    }
  if (!is_on && !is_by_group && keyval != GDK_KEY_Left)
    return GDK_EVENT_PROPAGATE;
  next = next_thing (self, is_on ? 1 : -1, is_by_group);
  if (next == 0)
    return GDK_EVENT_PROPAGATE;
  set_current (self, next);
  return GDK_EVENT_STOP;
}

static void
quo_drawing_dispose (GObject *object)
{
  QuoDrawing *self = QUO_DRAWING (object);

  g_clear_pointer (&self->scene, quo_scene_unref);
  g_clear_object (&self->texture);
  g_clear_pointer (&self->label, g_free);
  G_OBJECT_CLASS (quo_drawing_parent_class)->dispose (object);
}

static void
quo_drawing_class_init (QuoDrawingClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_drawing_dispose;
  widget_class->measure = quo_drawing_measure;
  widget_class->snapshot = quo_drawing_snapshot;
  widget_class->query_tooltip = quo_drawing_query_tooltip;
  clicked_signal
    = g_signal_new ("clicked", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_UINT64);
  gtk_widget_class_set_css_name (widget_class, "drawing");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
quo_drawing_init (QuoDrawing *self)
{
  GtkGesture *click = gtk_gesture_click_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();

  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  if (gtk_settings_get_default () != NULL)
    g_signal_connect_object (gtk_settings_get_default (), "notify::gtk-xft-dpi",
                             G_CALLBACK (gtk_widget_queue_resize), self, G_CONNECT_SWAPPED);
  g_signal_connect (click, "released", G_CALLBACK (on_released), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
}

/**
 * quo_drawing_new:
 * @label: what it shows, for those who cannot see it
 *
 * Arrow keys go from thing to thing, up and down to those whose id has another upper half;
 * each is told, and Enter stands for a click.
 *
 * Returns: (transfer floating): an empty drawing
 */
GtkWidget *
quo_drawing_new (const char *label)
{
  GtkWidget *self = g_object_new (QUO_TYPE_DRAWING, NULL);

  QUO_DRAWING (self)->label = g_strdup (label);
  quo_set_name (self, label);
  return self;
}

/**
 * quo_drawing_set_scene:
 * @scene: (transfer none) (nullable): not changed any more
 */
void
quo_drawing_set_scene (QuoDrawing *self, QuoScene *scene)
{
  g_return_if_fail (QUO_IS_DRAWING (self));

  if (scene != NULL)
    quo_scene_ref (scene);
  g_clear_pointer (&self->scene, quo_scene_unref);
  self->scene = scene;
  if (self->current != 0)
    set_current (self, 0);
  g_clear_object (&self->texture);
  gtk_widget_queue_resize (GTK_WIDGET (self));
}

/**
 * quo_drawing_set_painted:
 * @scene: (transfer none): not changed any more
 * @texture: (transfer none): what quo_drawing_paint() made of it, with the widget's theme
 *   and scale
 */
void
quo_drawing_set_painted (QuoDrawing *self, QuoScene *scene, GdkTexture *texture)
{
  g_return_if_fail (QUO_IS_DRAWING (self));

  quo_drawing_set_scene (self, scene);
  self->texture = g_object_ref (texture);
  self->scale = quo_drawing_get_scale (self);
}

/**
 * quo_drawing_scene:
 *
 * Returns: (transfer none) (nullable): what is shown
 */
QuoScene *
quo_drawing_scene (QuoDrawing *self)
{
  g_return_val_if_fail (QUO_IS_DRAWING (self), NULL);
  return self->scene;
}

/**
 * quo_drawing_set_theme:
 * @theme: what to paint with
 */
void
quo_drawing_set_theme (QuoDrawing *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_DRAWING (self));

  if (self->theme == theme)
    return;
  self->theme = theme;
  g_clear_object (&self->texture);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}
