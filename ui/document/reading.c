/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pipes and large files are read in a thread. What was open stays meanwhile. */

#include "document/reading.h"

#include "base/gettext.h"
#include "document/document-private.h"

typedef struct
{
  GFile *file;
  QuoLoader *loader; /* NULL: the thread opens the file */
  char *parser;
  char *delimiter;
  QuoEvidenceOptions options;
  QuoLoaded *loaded; /* the result */
} Reading;

static void
reading_free (gpointer data)
{
  Reading *self = data;

  g_object_unref (self->file);
  g_clear_pointer (&self->loader, quo_loader_free);
  g_clear_pointer (&self->loaded, quo_loaded_free);
  g_free (self->parser);
  g_free (self->delimiter);
  g_free (self);
}

static QuoLoaded *
read_runnable (QuoLoader *loader, const QuoEvidenceOptions *options, GError **error)
{
  if (loader == NULL || !quo_loader_require (loader, QUO_INPUT_RUNNABLE, error))
    return NULL;
  return quo_loader_read (loader, options, error);
}

/* Returns @input, which holds the result. */
static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  Reading *self = input;

  self->options.reading = (QuoReadingOptions) { .conventions = self->options.reading.conventions,
                                                .is_cancelled = quo_job_cancel_flag (job),
                                                .progress = quo_job_report_fraction,
                                                .user_data = job };
  if (self->loader == NULL)
    self->loader = quo_loader_open (g_file_peek_path (self->file), &self->options, error);
  self->loaded = read_runnable (self->loader, &self->options, error);
  if (self->loaded != NULL && self->loaded->run != NULL)
    {
      quo_run_prepare_replay (self->loaded->run, quo_job_cancel_flag (job));
      quo_run_relevance (self->loaded->run);
    }
  return self;
}

/* The document gets no file to save to, so Save asks for a name. */
static void
show_loaded (QuoDocument *self, const QuoLoaded *loaded, GFile *file,
             const QuoEvidenceOptions *options)
{
  self->conventions = options->reading.conventions;
  if (loaded->scenario != NULL)
    quo_draft_import (QUO_DRAFT (self), &quo_scenario_content, loaded->scenario, file);
  else
    quo_draft_import (QUO_DRAFT (self), &quo_run_content, loaded->run, file);
  g_set_object (&self->source, file);
}

static void
on_done (gpointer result, const GError *error, gpointer user_data)
{
  g_autoptr (QuoDocument) self = g_object_ref (user_data);
  const Reading *reading = result;

  if (reading->loaded != NULL)
    show_loaded (self, reading->loaded, reading->file, &reading->options);
  quo_document_stop_reading (self);
  if (reading->loaded == NULL && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_FAILED], 0, error);
}

/* Takes ownership of @loader, which is NULL for a pipe. */
static gboolean
start_reading (QuoDocument *self,
               GFile *file,
               QuoLoader *loader,
               const QuoEvidenceOptions *options,
               GError **error)
{
  Reading *reading = NULL;

  quo_document_stop_reading (self);
  if (loader != NULL && !quo_loader_is_large (loader))
    {
      g_autoptr (QuoLoaded) loaded = read_runnable (loader, options, error);

      quo_loader_free (loader);
      if (loaded != NULL)
        show_loaded (self, loaded, file, options);
      return loaded != NULL;
    }
  reading = g_new0 (Reading, 1);
  reading->file = g_object_ref (file);
  reading->loader = loader;
  reading->options = *options;
  reading->options.parser = reading->parser = g_strdup (options->parser);
  reading->options.delimiter = reading->delimiter = g_strdup (options->delimiter);
  self->reading = quo_job_start (work, reading, reading_free, NULL, on_done, self);
  quo_document_watch_progress (self);
  quo_document_notify (self, QUO_DOCUMENT_IS_RUNNING);
  return TRUE;
}

/**
 * quo_document_probe:
 * @file: must have a local path
 * @ret_loader: (out) (transfer full) (nullable): knows the format of @file; %NULL for a
 *   pipe, which could block
 *
 * Returns: %FALSE if @file cannot be opened or has no known format
 */
gboolean
quo_document_probe (GFile *file, QuoLoader **ret_loader, GError **error)
{
  *ret_loader = NULL;
  if (g_file_peek_path (file) == NULL)
    {
      g_autofree char *uri = g_file_get_uri (file);

      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                   _ ("%s: only local files can be opened"), uri);
      return FALSE;
    }
  if (g_file_query_file_type (file, G_FILE_QUERY_INFO_NONE, NULL) == G_FILE_TYPE_SPECIAL)
    return TRUE;
  *ret_loader = quo_loader_open (g_file_peek_path (file), NULL, error);
  return *ret_loader != NULL;
}

/**
 * quo_document_load:
 * @loader: (transfer full) (nullable): from quo_document_probe() for @file
 * @error: with the location in the file
 *
 * Replaces the open content with the scenario, trace or history in @file. A file that
 * cannot be read leaves the document unchanged. Errors of a pipe or a large file arrive
 * later, through the "failed" signal.
 */
gboolean
quo_document_load (QuoDocument *self, GFile *file, QuoLoader *loader, GError **error)
{
  const QuoContentKind *editable = NULL;

  if (loader != NULL && quo_loader_kind (loader) == QUO_INPUT_SCENARIO)
    editable = &quo_scenario_content;
  else if (loader != NULL && quo_loader_trace_format (loader) == QUO_EVIDENCE_MERMAID)
    editable = &quo_run_content;
  if (editable == NULL || !quo_loader_can_overwrite (loader))
    return start_reading (self, file, loader, &(QuoEvidenceOptions) { 0 }, error);

  /* A draft must start watching its file before it reads the first byte. */
  quo_loader_free (loader);
  return quo_draft_open (QUO_DRAFT (self), editable, file, error);
}

/**
 * quo_document_read_record:
 * @path: (nullable): a trace; %NULL for one that came from a pipe
 * @options: what the file does not say
 *
 * Like quo_document_load(), with options for the reader.
 */
gboolean
quo_document_read_record (QuoDocument *self,
                          const char *path,
                          const QuoEvidenceOptions *options,
                          GError **error)
{
  if (path == NULL)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                           _ ("A pipe cannot be read again. Save the trace to a file first."));
      return FALSE;
    }

  g_autoptr (GFile) file = g_file_new_for_path (path);
  QuoLoader *loader = quo_loader_open (path, options, error);

  return loader != NULL && start_reading (self, file, loader, options, error);
}

/**
 * quo_document_conventions:
 *
 * Returns: (transfer none): the overrides that the open history was read with
 */
const QuoConventions *
quo_document_conventions (QuoDocument *self)
{
  return &self->conventions;
}

/**
 * quo_document_set_conventions:
 * @conventions: overrides for the open history
 *
 * Reads the file again. Fails like quo_document_load(), and then keeps the previous overrides.
 */
gboolean
quo_document_set_conventions (QuoDocument *self, const QuoConventions *conventions, GError **error)
{
  gboolean is_pipe = self->source == NULL
                     || g_file_query_file_type (self->source, G_FILE_QUERY_INFO_NONE, NULL)
                          == G_FILE_TYPE_SPECIAL;

  return quo_document_read_record (self, is_pipe ? NULL : g_file_peek_path (self->source),
                                   &(QuoEvidenceOptions) { .reading.conventions = *conventions },
                                   error);
}

/**
 * quo_document_source:
 *
 * Returns: (transfer none) (nullable): the file that is open, even if it cannot be saved to
 */
GFile *
quo_document_source (QuoDocument *self)
{
  return quo_document_file (self) != NULL ? quo_document_file (self) : self->source;
}

/* Whether loading @source, which may be a folder, reads @file. */
static gboolean
is_read_from (GFile *source, GFile *file)
{
  const char *path = source != NULL ? g_file_peek_path (source) : NULL;
  g_autoptr (GPtrArray) paths = path != NULL ? quo_loader_list_files (path) : NULL;

  for (guint i = 0; paths != NULL && i < paths->len; i++)
    {
      g_autoptr (GFile) input = g_file_new_for_path (paths->pdata[i]);

      if (quo_disk_is_same (input, file))
        return TRUE;
    }
  return FALSE;
}

/**
 * quo_draft_can_export:
 * @path: where an export would be written
 *
 * Returns: %FALSE if that would overwrite the open file, under any of its names
 */
gboolean
quo_draft_can_export (QuoDraft *self, const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  GFile *source = QUO_IS_DOCUMENT (self) ? QUO_DOCUMENT (self)->source : NULL;

  if (!is_read_from (source, file) && !quo_disk_is_same (quo_draft_file (self), file))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
               _ ("%s: the export would overwrite the open file; choose another name"), path);
  return FALSE;
}

/* Cancels the reading and ignores its result. */
void
quo_document_stop_reading (QuoDocument *self)
{
  if (self->reading == NULL)
    return;
  g_clear_pointer (&self->reading, quo_job_stop);
  quo_document_watch_progress (self);
  quo_document_notify (self, QUO_DOCUMENT_IS_RUNNING);
}

/**
 * quo_document_is_reading:
 *
 * Returns: whether a large history is being read, which will take the place of what is
 *   open
 */
gboolean
quo_document_is_reading (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);
  return self->reading != NULL;
}
