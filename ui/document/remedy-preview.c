/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/remedy-preview.h"

#include "answer/experiment/settling.h"
#include "base/gettext.h"
#include "document/investigation.h"
#include "document/preview.h"
#include "document/wait.h"
#include "scenario/settings.h"

#define SHARED "quo-remedy-preview"

struct _QuoRemedyPreview
{
  GObject parent_instance;

  QuoDocument *document;
  guint choice;
  gboolean is_active;
  QuoDocument *remedied; /* NULL unless the preview is active, has a remedy and is not cancelled */
  QuoScenario *base;     /* of @remedied, before the remedy */
  QuoLongWait *wait;     /* for the run of @remedied and its test of recovery, or NULL */
};

G_DEFINE_FINAL_TYPE (QuoRemedyPreview, quo_remedy_preview, G_TYPE_OBJECT)

static void
emit_changed (QuoRemedyPreview *self)
{
  g_signal_emit_by_name (self, "changed");
}

static void
follow_time (QuoRemedyPreview *self)
{
  if (self->remedied == NULL)
    return;
  quo_document_set_time (self->remedied, MIN (quo_document_time (self->document),
                                              quo_document_end (self->remedied)));
  if (quo_document_shows_future (self->document))
    quo_document_show_future (self->remedied);
}

static void
end_wait (QuoRemedyPreview *self)
{
  g_clear_pointer (&self->wait, quo_long_wait_end);
}

static void
drop_remedied (QuoRemedyPreview *self)
{
  end_wait (self);
  if (self->remedied != NULL)
    g_signal_handlers_disconnect_by_data (self->remedied, self);
  g_clear_object (&self->remedied);
}

static void
forget (QuoRemedyPreview *self)
{
  drop_remedied (self);
  g_clear_pointer (&self->base, quo_scenario_unref);
}

/* The base stays, so that the same remedy is not simulated again at once. */
static void
cancel (gpointer self)
{
  drop_remedied (self);
  emit_changed (self);
}

static void
on_answer (QuoRemedyPreview *self)
{
  const QuoAnswer *answer = quo_document_answer (self->remedied);

  if (answer != NULL && !quo_answer_is_provisional (answer, quo_document_run (self->remedied)))
    end_wait (self);
  emit_changed (self);
}

/* A sketch gets the duration that applying the remedy would give it. A run without an end is
 * previewed as far as its answer goes. */
static QuoScenario *
apply_remedy (QuoRemedyPreview *self, const QuoRemedy *remedy)
{
  g_autoptr (QuoScenario) edited = quo_scenario_with_settings (self->base, remedy->settings, NULL);
  g_autofree char *end = quo_time_format (quo_document_answer_end (self->document));

  if (edited == NULL)
    return NULL;
  if (quo_document_is_endless (edited))
    return quo_scenario_with_value (edited, "/until", end, NULL);
  return quo_scenario_with_settled_until (edited);
}

static void
simulate (QuoRemedyPreview *self, const QuoRemedy *remedy)
{
  self->base = quo_scenario_ref (quo_document_scenario (self->document));

  g_autoptr (QuoScenario) edited = apply_remedy (self, remedy);

  if (edited == NULL)
    return;
  self->remedied = quo_document_new ();
  quo_document_set_scenario (self->remedied, edited, NULL);
  g_signal_connect_swapped (self->remedied, "notify::run", G_CALLBACK (follow_time), self);
  g_signal_connect_swapped (self->remedied, "notify::answer", G_CALLBACK (on_answer), self);
  g_signal_connect_swapped (self->remedied, "failed", G_CALLBACK (end_wait), self);
  if (quo_document_is_running (self->remedied))
    self->wait = quo_long_wait_begin (self->document, _ ("Simulating the remedy…"), cancel, self);
}

static void
update (QuoRemedyPreview *self)
{
  if (quo_remedy_preview_remedy (self) == NULL)
    {
      forget (self);
      self->choice = 0;
    }

  const QuoRemedy *remedy = quo_remedy_preview_remedy (self);

  if (!self->is_active || self->base != quo_document_scenario (self->document))
    forget (self);
  if (self->is_active && remedy != NULL && self->base == NULL)
    simulate (self, remedy);
  if (self->remedied != NULL)
    quo_document_set_model (self->remedied,
                            (guint) (quo_document_asked_model (self->document) + 1));
  emit_changed (self);
}

static void
quo_remedy_preview_finalize (GObject *object)
{
  QuoRemedyPreview *self = QUO_REMEDY_PREVIEW (object);

  forget (self);
  g_object_set_data (G_OBJECT (self->document), SHARED, NULL);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_remedy_preview_parent_class)->finalize (object);
}

static void
quo_remedy_preview_class_init (QuoRemedyPreviewClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_remedy_preview_finalize;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
}

static void
quo_remedy_preview_init (QuoRemedyPreview *self)
{
}

/* Returns: (transfer full): the one preview of @document */
QuoRemedyPreview *
quo_remedy_preview_of (QuoDocument *document)
{
  QuoRemedyPreview *self = g_object_get_data (G_OBJECT (document), SHARED);

  if (self != NULL)
    return g_object_ref (self);
  self = g_object_new (QUO_TYPE_REMEDY_PREVIEW, NULL);
  self->document = g_object_ref (document);
  g_object_set_data (G_OBJECT (document), SHARED, self);
  g_signal_connect_object (document, "notify::answer", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "preview", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::time", G_CALLBACK (follow_time), self,
                           G_CONNECT_SWAPPED);
  return self;
}

/* Only an active preview simulates its remedy. */
void
quo_remedy_preview_set_active (QuoRemedyPreview *self, gboolean is_active)
{
  self->is_active = is_active;
  update (self);
}

/* @nth is an index for quo_document_remedy(). The choice lasts until the next edit. */
void
quo_remedy_preview_choose (QuoRemedyPreview *self, guint nth)
{
  if (nth == self->choice)
    return;
  self->choice = nth;
  forget (self);
  update (self);
}

guint
quo_remedy_preview_choice (QuoRemedyPreview *self)
{
  return self->choice;
}

/* Returns: (transfer none) (nullable): the chosen remedy, valid until "changed" is emitted */
const QuoRemedy *
quo_remedy_preview_remedy (QuoRemedyPreview *self)
{
  return quo_document_remedy (self->document, self->choice);
}

/* Returns: (transfer none) (nullable): the document with the remedy, which may still be running */
QuoDocument *
quo_remedy_preview_document (QuoRemedyPreview *self)
{
  return self->remedied;
}
