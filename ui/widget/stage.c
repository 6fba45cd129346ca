/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/stage.h"

#include "diagram/pages/pair.h"
#include "diagram/pages/registry.h"
#include "widget/common/mosaic.h"
#include "widget/common/text-size.h"
#include "widget/step-loader.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The diagram is laid out for this height, px, and then enlarged for the projector. */
#define LAYOUT_HEIGHT 380.0

#define WITHHELD_PARTS (QUO_FIGURE_AXIS | QUO_FIGURE_MODELS | QUO_FIGURE_VERDICT)

struct _QuoStage
{
  GtkWidget parent_instance;

  QuoDocument *document;
  QuoDiagramView *source; /* whose view state it shares */
  const QuoDiagramClass *klass;
  QuoDiagram *diagram; /* NULL: none, or of an earlier run */
  QuoMetrics *metrics;
  QuoScene *scene;
  QuoSlidePlayer *slides; /* may be NULL */
  QuoScene *slide;        /* that was drawn last, or NULL */
  QuoMosaic *mosaic;
  QuoThemeKind theme;
  double text_size;
};

static guint clicked_signal;

G_DEFINE_FINAL_TYPE (QuoStage, quo_stage, GTK_TYPE_WIDGET)

static void
on_run (QuoStage *self)
{
  g_clear_pointer (&self->diagram, quo_diagram_free);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
on_extended (QuoStage *self)
{
  if (self->diagram != NULL)
    quo_diagram_extended (self->diagram);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Returns NULL if there are no slides, or while they are laid out. */
static QuoScene *
draw_slide (QuoStage *self, double *ret_scale)
{
  QuoSlideFormat format = { self->klass, gtk_widget_get_width (GTK_WIDGET (self)),
                            gtk_widget_get_height (GTK_WIDGET (self)), self->text_size,
                            quo_canvas_view (quo_diagram_view_canvas (self->source))->content.hidden
                              & (QUO_FIGURE_VERDICT | QUO_FIGURE_LAMPORT) };

  g_clear_pointer (&self->slide, quo_scene_unref);
  if (self->slides == NULL || format.view == NULL || format.width < 1 || format.height < 1)
    return NULL;
  self->slide = quo_slide_player_draw (self->slides, &format);
  if (self->slide == NULL)
    return NULL;
  *ret_scale = fmin (format.width / quo_scene_get_width (self->slide),
                     format.height / quo_scene_get_height (self->slide));
  return self->slide;
}

/**
 * quo_stage_scene:
 * @ret_scale: (out): by how much it is enlarged
 *
 * Returns: (transfer none): what is drawn now
 */
QuoScene *
quo_stage_scene (QuoStage *self, double *ret_scale)
{
  g_return_val_if_fail (QUO_IS_STAGE (self), NULL);

  QuoRun *run
    = self->document != NULL ? quo_document_run (self->document) : NULL;
  double height = gtk_widget_get_height (GTK_WIDGET (self));
  double share = quo_diagram_class_text_share (self->klass);
  double scale = MAX (share * height / LAYOUT_HEIGHT, 1) * self->text_size;
  QuoView view = *quo_canvas_view (quo_diagram_view_canvas (self->source));

  view.viewport.width = gtk_widget_get_width (GTK_WIDGET (self)) / scale;
  view.viewport.height = height / scale;
  view.viewport.x = view.viewport.y = 0;
  view.viewport.zoom = 1;
  view.interaction.hovered = 0;
  view.content.is_bare = TRUE;
  quo_view_set_medium (&view, QUO_MEDIUM_SLIDE);
  view.content.verdicts = run != NULL ? quo_document_verdicts (self->document) : NULL;
  *ret_scale = scale;
  quo_scene_clear (self->scene);
  quo_scene_set_size (self->scene, view.viewport.width, view.viewport.height);

  QuoScene *slide = draw_slide (self, ret_scale);

  if (slide != NULL)
    return slide;
  /* The diagram that stands in for a slide gives away as little. */
  if (self->slides != NULL && quo_slide_player_has_slides (self->slides))
    {
      view.content.hides_future = TRUE;
      view.content.hidden |= WITHHELD_PARTS;
    }
  if (self->diagram == NULL && run != NULL && self->klass != NULL
      && self->klass->is_offered (run))
    self->diagram = quo_diagram_new (self->klass, run, self->metrics);
  if (self->diagram == NULL || view.viewport.width < 1 || view.viewport.height < 1)
    return self->scene;
  view.interaction.time = quo_document_time (self->document);
  quo_diagram_arrange (self->diagram, quo_document_scenario (self->document));
  quo_diagram_follow (self->diagram, &view);
  if (!quo_step_loader_defer (GTK_WIDGET (self), self->diagram, &view, self->scene))
    quo_diagram_draw (self->diagram, &view, self->scene);
  return self->scene;
}

static void
quo_stage_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoStage *self = QUO_STAGE (widget);
  double scale = 1;
  QuoScene *scene = quo_stage_scene (self, &scale);

  quo_mosaic_snapshot (self->mosaic, snapshot, scene, self->theme, scale);
}

static void
on_pressed (GtkGestureClick *gesture,
            int n_press,
            double x,
            double y,
            QuoStage *self)
{
  double scale = 1;
  QuoScene *scene = quo_stage_scene (self, &scale);
  guint64 thing = 0;

  if (quo_scene_hit (scene, x / scale, y / scale, 4, &thing) && thing != 0)
    g_signal_emit (self, clicked_signal, 0, thing);
}

static void
quo_stage_dispose (GObject *object)
{
  QuoStage *self = QUO_STAGE (object);

  quo_stage_set_document (self, NULL);
  g_clear_pointer (&self->diagram, quo_diagram_free);
  g_clear_object (&self->slides);
  g_clear_pointer (&self->slide, quo_scene_unref);
  g_clear_object (&self->source);
  g_clear_pointer (&self->mosaic, quo_mosaic_free);
  g_clear_pointer (&self->scene, quo_scene_unref);
  g_clear_pointer (&self->metrics, quo_metrics_unref);
  G_OBJECT_CLASS (quo_stage_parent_class)->dispose (object);
}

static void
quo_stage_class_init (QuoStageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_stage_dispose;
  widget_class->snapshot = quo_stage_snapshot;
  clicked_signal
    = g_signal_new ("clicked", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_UINT64);
  gtk_widget_class_set_css_name (widget_class, "stage");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
quo_stage_init (QuoStage *self)
{
  GtkGesture *click = gtk_gesture_click_new ();

  self->metrics = quo_screen_metrics_new ();
  self->scene = quo_scene_new (self->metrics);
  self->mosaic = quo_mosaic_new (GTK_WIDGET (self));
  self->text_size = 1;
  g_signal_connect (click, "pressed", G_CALLBACK (on_pressed), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Diagram"),
                                  -1);
}

/**
 * quo_stage_new:
 * @source: the stage shares its selection, filter, spacing and hidden future
 *
 * Returns: (transfer floating): a stage with nothing on it
 */
GtkWidget *
quo_stage_new (QuoDiagramView *source)
{
  QuoStage *self = g_object_new (QUO_TYPE_STAGE, NULL);

  self->source = g_object_ref (source);
  return GTK_WIDGET (self);
}

/**
 * quo_stage_set_document:
 * @document: (nullable): whose run is shown
 */
void
quo_stage_set_document (QuoStage *self, QuoDocument *document)
{
  g_return_if_fail (QUO_IS_STAGE (self));

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_set_object (&self->document, document);
  if (document == NULL)
    return;
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "run-extended", G_CALLBACK (on_extended),
                            self);
  g_signal_connect_swapped (document, "notify::time",
                            G_CALLBACK (gtk_widget_queue_draw), self);
  g_signal_connect_swapped (document, "notify::selection",
                            G_CALLBACK (gtk_widget_queue_draw), self);
  on_run (self);
}

/**
 * quo_stage_add_slides:
 *
 * From now on the stage shows the slides of its document, if that has any.
 *
 * Returns: (transfer none): what chooses the slide
 */
QuoSlidePlayer *
quo_stage_add_slides (QuoStage *self, QuoPlayer *player)
{
  g_return_val_if_fail (QUO_IS_STAGE (self) && self->document != NULL && self->slides == NULL, NULL);

  self->slides = quo_slide_player_new (self->document, player, GTK_WIDGET (self));
  g_signal_connect_swapped (self->slides, "changed", G_CALLBACK (gtk_widget_queue_draw), self);
  return self->slides;
}

/**
 * quo_stage_set_diagram:
 * @id: a diagram's id; one that the run has nothing for is left out
 */
void
quo_stage_set_diagram (QuoStage *self, const char *id)
{
  g_return_if_fail (QUO_IS_STAGE (self));

  const QuoDiagramClass *klass
    = id != NULL ? quo_diagram_class_find (id) : NULL;
  QuoRun *run
    = self->document != NULL ? quo_document_run (self->document) : NULL;

  if (klass == NULL || (run != NULL && !klass->is_offered (run)))
    return;
  self->klass = klass;
  on_run (self);
}

/**
 * quo_stage_set_theme:
 * @theme: what to paint with
 */
void
quo_stage_set_theme (QuoStage *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_STAGE (self));
  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * quo_stage_set_text_size:
 * @factor: above 1 for larger texts and nodes, with less around them
 */
void
quo_stage_set_text_size (QuoStage *self, double factor)
{
  g_return_if_fail (QUO_IS_STAGE (self) && factor > 0);
  self->text_size = factor;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}
