/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/wait.h"

#include "document/document-private.h"

#define TICK_MS 200
/* Most of these jobs follow an edit and are short, so they must not move the picture. */
#define PATIENCE_MS 800

typedef struct
{
  QuoDocument *document; /* weak */
  QuoJob *job;
  char *text;
  guint elapsed_ms;
} AwaitedJob;

/* Slow jobs are shown one at a time, and not during a drag. */
static gboolean
on_tick (gpointer data)
{
  AwaitedJob *self = data;
  QuoDocument *document = self->document;

  self->elapsed_ms += TICK_MS;
  if (document == NULL || self->elapsed_ms < PATIENCE_MS)
    return G_SOURCE_CONTINUE;
  if (document->awaited == NULL && !document->preview.is_active)
    document->awaited = self->job;
  if (document->awaited == self->job)
    g_signal_emit_by_name (document, "waiting", self->text);
  return G_SOURCE_CONTINUE;
}

static void
on_end (gpointer data)
{
  AwaitedJob *self = data;

  if (self->document != NULL && self->document->awaited == self->job)
    {
      self->document->awaited = NULL;
      g_signal_emit_by_name (self->document, "waiting", NULL);
    }
  g_clear_weak_pointer (&self->document);
  g_free (self->text);
  g_free (self);
}

/**
 * quo_document_await_job:
 * @job: has no watcher; its callback must expect the result of a cancelled job
 * @text: names the work
 */
void
quo_document_await_job (QuoDocument *self, QuoJob *job, const char *text)
{
  AwaitedJob *awaited = g_new (AwaitedJob, 1);

  *awaited = (AwaitedJob){ .job = job, .text = g_strdup (text) };
  g_set_weak_pointer (&awaited->document, self);
  quo_job_set_timer (job, TICK_MS, on_tick, awaited, on_end);
}
