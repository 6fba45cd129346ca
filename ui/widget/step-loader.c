/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/step-loader.h"

#include "diagram/views/algorithm/algorithm.h"
#include "document/job.h"

#include <glib/gi18n-lib.h>

#define LOADER_KEY "quo-step-loader"

/* It belongs to the widget, from the start of a job until a diagram takes the result. */
typedef struct
{
  GtkWidget *widget;
  QuoRun *run;
  QuoJob *job;
  QuoStepper *stepper; /* NULL until the job has ended */
} StepLoader;

typedef struct
{
  QuoRun *run;
  QuoStepper *stepper;
  guint32 event;
} StepRequest;

static void
loader_free (gpointer data)
{
  StepLoader *self = data;

  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->stepper, quo_stepper_free);
  quo_run_unref (self->run);
  g_free (self);
}

static void
request_free (gpointer data)
{
  StepRequest *request = data;

  g_clear_pointer (&request->stepper, quo_stepper_free);
  quo_run_release (request->run);
  g_free (request);
}

static gpointer
advance (QuoJob *job, gpointer input, GError **error)
{
  StepRequest *request = input;
  QuoAlgorithmStep *step
    = quo_stepper_read (request->stepper, request->event, quo_job_cancel_flag (job));

  g_clear_pointer (&step, quo_algorithm_step_free);
  return g_steal_pointer (&request->stepper);
}

static void
on_advanced (gpointer stepper, const GError *error, gpointer user_data)
{
  StepLoader *self = user_data;

  g_clear_pointer (&self->job, quo_job_stop);
  self->stepper = stepper;
  gtk_widget_queue_draw (self->widget);
}

static void
start (GtkWidget *widget, QuoDiagram *diagram, guint32 event)
{
  QuoRun *run = quo_diagram_run (diagram);
  StepLoader *self = g_new (StepLoader, 1);
  StepRequest *request = g_new (StepRequest, 1);

  *request
    = (StepRequest){ quo_run_hold (run),
                     quo_algorithm_view_swap_stepper (diagram, quo_stepper_new (run)), event };
  *self = (StepLoader){ widget, quo_run_ref (run) };
  self->job = quo_job_start (advance, request, request_free, (GDestroyNotify) quo_stepper_free,
                             on_advanced, self);
  g_object_set_data_full (G_OBJECT (widget), LOADER_KEY, self, loader_free);
}

/* Returns FALSE if @view of any @diagram can be drawn now. Otherwise @scene gets a notice, and
 * @widget is redrawn when the step has been read. */
gboolean
quo_step_loader_defer (GtkWidget *widget, QuoDiagram *diagram, const QuoView *view, QuoScene *scene)
{
  StepLoader *self = g_object_get_data (G_OBJECT (widget), LOADER_KEY);
  gboolean shows_steps = quo_diagram_class (diagram) == &quo_algorithm_diagram;
  gboolean is_current = shows_steps && self != NULL && self->run == quo_diagram_run (diagram);
  gboolean is_running = is_current && self->job != NULL;

  if (is_current && self->stepper != NULL)
    quo_stepper_free (quo_algorithm_view_swap_stepper (diagram, g_steal_pointer (&self->stepper)));
  if (!is_running)
    g_object_set_data (G_OBJECT (widget), LOADER_KEY, NULL);

  guint32 event = shows_steps ? quo_algorithm_view_find_unread (diagram, view) : QUO_NO_EVENT;

  if (event == QUO_NO_EVENT)
    return FALSE;
  if (!is_running)
    start (widget, diagram, event);
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_MIDDLE),
                      view->viewport.width / 2, view->viewport.height / 2, _ ("Drawing…"));
  return TRUE;
}
