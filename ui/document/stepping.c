/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/stepping.h"

#include "base/each.h"
#include "base/gettext.h"
#include "document/preview.h"
#include "document/wait.h"
#include "sim/results/step-bounds.h"

#define STEPPING_KEY "quo-stepping"

struct _QuoStepping
{
  GObject parent_instance;

  QuoDocument *document; /* owns it */
  gboolean is_active;
  QuoRun *run;        /* of @job and @effects, or NULL */
  guint32 n_compared; /* its events when the latest job began */
  QuoJob *job;
  gboolean is_cancelled;
  GPtrArray *effects;  /* QuoBugEffect; NULL until they are known */
  QuoScenario *sought; /* in whose run the first change of @sought_fault is wanted, or NULL */
  guint sought_fault;
};

G_DEFINE_FINAL_TYPE (QuoStepping, quo_stepping, G_TYPE_OBJECT)

static gpointer
compare (QuoJob *job, gpointer run, GError **error)
{
  return quo_run_bug_effects (run, quo_job_cancel_flag (job));
}

static void
on_compared (gpointer effects, const GError *error, gpointer user_data)
{
  QuoStepping *self = user_data;

  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->effects, g_ptr_array_unref);
  self->effects = effects;
  self->is_cancelled = effects == NULL;
  g_signal_emit_by_name (self, "changed");
  if (quo_document_is_running (self->document))
    return;

  g_autoptr (QuoScenario) sought = g_steal_pointer (&self->sought);
  const QuoBugEffect *effect = quo_document_rule_effect (self->document, self->sought_fault);

  if (sought == quo_document_scenario (self->document) && effect != NULL
      && effect->change_event != QUO_NO_EVENT)
    g_signal_emit_by_name (self, "found", effect->change_event);
}

static void
forget (QuoStepping *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->effects, g_ptr_array_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  self->n_compared = 0;
  self->is_cancelled = FALSE;
}

static gboolean
has_bugs (QuoRun *run)
{
  return run != NULL && quo_run_scenario (run) != NULL && quo_run_trace (run) != NULL
         && quo_sim_get_config (quo_run_sim (run))->faults != 0;
}

/* A run that grows is compared again whenever it is a quarter longer. */
static void
update (QuoStepping *self)
{
  QuoRun *shown = quo_document_run (self->document);
  QuoRun *run = self->is_active && has_bugs (shown) ? shown : NULL;

  if (run != self->run)
    {
      forget (self);
      self->run = run != NULL ? quo_run_ref (run) : NULL;
      g_signal_emit_by_name (self, "changed");
    }
  if (run == NULL || self->job != NULL || quo_document_is_previewing (self->document)
      || quo_run_n_events (run) - self->n_compared <= self->n_compared / 4)
    return;
  self->n_compared = quo_run_n_events (run);
  self->is_cancelled = FALSE;
  self->job = quo_job_start (compare, quo_run_hold (run), (GDestroyNotify) quo_run_release,
                             (GDestroyNotify) g_ptr_array_unref, on_compared, self);
  /* Nobody waits while the effects in the shorter run are shown. */
  if (self->effects == NULL)
    quo_document_await_job (self->document, self->job, _ ("Comparing the runs…"));
}

static void
quo_stepping_finalize (GObject *object)
{
  forget (QUO_STEPPING (object));
  g_clear_pointer (&QUO_STEPPING (object)->sought, quo_scenario_unref);
  G_OBJECT_CLASS (quo_stepping_parent_class)->finalize (object);
}

static void
quo_stepping_class_init (QuoSteppingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_stepping_finalize;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("found", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_UINT);
}

static void
quo_stepping_init (QuoStepping *self)
{
}

/* Returns the object with the signals, which belongs to @document. */
QuoStepping *
quo_document_stepping (QuoDocument *document)
{
  static const char *const signals[] = { "notify::run", "run-extended", "preview" };
  QuoStepping *self = g_object_get_data (G_OBJECT (document), STEPPING_KEY);

  if (self != NULL)
    return self;
  self = g_object_new (quo_stepping_get_type (), NULL);
  self->document = document;
  g_object_set_data_full (G_OBJECT (document), STEPPING_KEY, self, g_object_unref);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (document, signals[i], G_CALLBACK (update), self,
                             G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  return self;
}

void
quo_document_set_stepping (QuoDocument *document, gboolean is_stepping)
{
  QuoStepping *self = quo_document_stepping (document);

  self->is_active = is_stepping;
  update (self);
}

gboolean
quo_document_is_stepping (QuoDocument *document)
{
  return quo_document_stepping (document)->is_active;
}

/* Returns the first event of the step that the user has stepped to, or QUO_NO_EVENT. */
guint32
quo_document_shown_step (QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);
  guint64 selected = quo_document_selection (document);
  QuoTime time = quo_document_time (document);

  if (run == NULL || !quo_document_is_stepping (document)
      || quo_thing_kind (selected) != QUO_THING_EVENT
      || quo_thing_index (selected) >= quo_run_n_events (run))
    return QUO_NO_EVENT;

  guint32 step = quo_sim_step_at (quo_run_sim (run), (guint32) quo_thing_index (selected), time);

  return quo_trace_time (quo_run_trace (run), step) == time ? step : QUO_NO_EVENT;
}

/* Returns the QuoBugEffect of each disabled rule in the run that is shown, or NULL if unknown. */
GPtrArray *
quo_document_rule_effects (QuoDocument *document)
{
  QuoStepping *self = quo_document_stepping (document);

  return self->run == quo_document_run (document) ? self->effects : NULL;
}

gboolean
quo_document_has_cancelled_comparison (QuoDocument *document)
{
  return quo_document_stepping (document)->is_cancelled;
}

/* Returns the effect of @fault, or NULL. */
const QuoBugEffect *
quo_document_rule_effect (QuoDocument *document, guint fault)
{
  GPtrArray *effects = quo_document_rule_effects (document);

  if (effects == NULL)
    return NULL;
  quo_each_pointer (const QuoBugEffect, effect, effects)
    if (effect->fault == fault)
      return effect;
  return NULL;
}

/* Asks for "found" when the run of the current scenario has been compared. An edit cancels that. */
void
quo_document_seek_change (QuoDocument *document, guint fault)
{
  QuoStepping *self = quo_document_stepping (document);

  g_clear_pointer (&self->sought, quo_scenario_unref);
  self->sought = quo_scenario_ref (quo_document_scenario (document));
  self->sought_fault = fault;
}
