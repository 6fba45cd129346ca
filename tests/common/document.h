/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The calls on a document that only tests and benchmarks make. */

#include "document/document-private.h"
#include "document/reading.h"

static inline gboolean
quo_document_open (QuoDocument *self, GFile *file, GError **error)
{
  QuoLoader *loader = NULL;

  return quo_document_probe (file, &loader, error) && quo_document_load (self, file, loader, error);
}

/* Runs the main loop until the run, its verdicts and its answer are complete. */
static inline void
quo_document_wait_for_verdicts (QuoDocument *self)
{
  g_autoptr (GMainContext) context = g_main_context_ref_thread_default ();

  quo_document_wait (self);
  while (self->judge != NULL || self->answering != NULL || quo_document_is_investigating (self))
    g_main_context_iteration (context, TRUE);
}

static inline gboolean
quo_document_reload (QuoDocument *self, GError **error)
{
  return quo_draft_reload (QUO_DRAFT (self), error);
}

static inline gboolean
quo_document_save (QuoDocument *self, GFile *file, GError **error)
{
  return quo_draft_save (QUO_DRAFT (self), file, error);
}

static inline QuoDiskFile *
quo_document_disk_file (QuoDocument *self)
{
  return quo_draft_disk_file (QUO_DRAFT (self));
}

static inline void
quo_document_undo (QuoDocument *self)
{
  quo_draft_undo (QUO_DRAFT (self));
}

static inline void
quo_document_redo (QuoDocument *self)
{
  quo_draft_redo (QUO_DRAFT (self));
}

static inline const char *
quo_document_redo_name (QuoDocument *self)
{
  return quo_draft_redo_name (QUO_DRAFT (self));
}

static inline gboolean
quo_document_is_modified (QuoDocument *self)
{
  return quo_draft_is_modified (QUO_DRAFT (self));
}
