/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "window/export/export-dialog.h"

#include "wait.h"

typedef struct
{
  gboolean is_done;
  GBytes *bytes;
  GError **error;
} Exported;

static inline void
keep_export (gpointer data, const GError *error, gpointer user_data)
{
  Exported *exported = user_data;
  g_autoptr (QuoExportResult) result = data;

  exported->is_done = TRUE;
  if (result != NULL)
    exported->bytes = g_steal_pointer (&result->bytes);
  else
    g_propagate_error (exported->error, g_error_copy (error));
}

/* Makes a picture as the dialog does, and waits for it. */
static inline GBytes *
export_picture (QuoDocument *document,
                QuoDiagramView *view,
                const QuoPictureChoice *choice,
                GError **error)
{
  Exported exported = { .error = error };
  QuoJob *job = quo_export_start (document, view, choice, NULL, keep_export, &exported, error);

  if (job == NULL)
    return NULL;
  wait_while (!exported.is_done);
  quo_job_stop (job);
  return exported.bytes;
}
