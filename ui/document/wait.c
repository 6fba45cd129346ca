/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/wait.h"

#include "document/document-private.h"

struct _QuoLongWait
{
  QuoDocument *document; /* weak */
  char *text;
  QuoLongWaitCancelFunc cancel;
  gpointer user_data;
  guint timer; /* 0 if a job has the timer */
  guint elapsed_ms;
};

/* Long waits are shown one at a time, and not during a drag. */
static gboolean
on_tick (gpointer data)
{
  QuoLongWait *self = data;
  QuoDocument *document = self->document;

  self->elapsed_ms += QUO_WAIT_TICK_MS;
  if (document == NULL || self->elapsed_ms < QUO_WAIT_PATIENCE_MS)
    return G_SOURCE_CONTINUE;
  if (document->awaited == NULL && !document->preview.is_active)
    document->awaited = self;
  if (document->awaited == self)
    g_signal_emit_by_name (document, "waiting", self->text);
  return G_SOURCE_CONTINUE;
}

static QuoLongWait *
wait_new (QuoDocument *document, const char *text, QuoLongWaitCancelFunc cancel, gpointer user_data)
{
  QuoLongWait *self = g_new (QuoLongWait, 1);

  *self = (QuoLongWait){ .text = g_strdup (text), .cancel = cancel, .user_data = user_data };
  g_set_weak_pointer (&self->document, document);
  return self;
}

/* For work that is not a single job. @cancel may call quo_long_wait_end(), which frees the result. */
QuoLongWait *
quo_long_wait_begin (QuoDocument *document,
                     const char *text,
                     QuoLongWaitCancelFunc cancel,
                     gpointer user_data)
{
  QuoLongWait *self = wait_new (document, text, cancel, user_data);

  self->timer = g_timeout_add (QUO_WAIT_TICK_MS, on_tick, self);
  return self;
}

void
quo_long_wait_cancel (QuoLongWait *self)
{
  self->cancel (self->user_data);
}

void
quo_long_wait_end (QuoLongWait *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  if (self->document != NULL && self->document->awaited == self)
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
  QuoLongWait *wait = wait_new (self, text, (QuoLongWaitCancelFunc) quo_job_cancel, job);

  quo_job_set_timer (job, QUO_WAIT_TICK_MS, on_tick, wait, (GDestroyNotify) quo_long_wait_end);
}
