/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "input/loader.h"

#include "base/gettext.h"
#include "evidence/shiviz/folder.h"
#include "input/formats-private.h"

#include <glib/gstdio.h>

#define LARGE_BYTES (1 << 20)

struct _QuoLoader
{
  QuoDecoder *decoder;
  const QuoInputFormat *format;
  gboolean is_read;
  gboolean is_folder; /* the source is the first of the logs in a folder */
};

static const volatile gint *
cancel_flag (const QuoEvidenceOptions *options)
{
  return options != NULL ? options->reading.is_cancelled : NULL;
}

/* Finds the history of a Jepsen test, or that of the latest test in a store. A test that was
 * interrupted has only its log. */
static char *
find_in_store (const char *directory)
{
  static const char *const folders[] = { "", "latest", "store/latest" };
  static const char *const names[] = { "history.edn",    "history.edn.gz", "history.txt",
                                       "history.txt.gz", "jepsen.log",     "jepsen.log.gz" };

  if (g_str_equal (directory, "-") || !g_file_test (directory, G_FILE_TEST_IS_DIR))
    return NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (folders); i++)
    for (gsize k = 0; k < G_N_ELEMENTS (names); k++)
      {
        g_autofree char *path = g_build_filename (directory, folders[i], names[k], NULL);
        GStatBuf status;

        if (g_stat (path, &status) == 0 && S_ISREG (status.st_mode) && status.st_size > 0)
          return g_steal_pointer (&path);
      }
  return NULL;
}

/**
 * quo_loader_list_files:
 * @path: as for quo_loader_open()
 *
 * Returns: (transfer full) (element-type filename): @path and the files that loading it may read:
 *   the history of a Jepsen store, or the GoVector logs in a folder or beside one such log
 */
GPtrArray *
quo_loader_list_files (const char *path)
{
  g_autofree char *folder
    = g_str_has_suffix (path, QUO_GOVECTOR_SUFFIX) && !g_file_test (path, G_FILE_TEST_IS_DIR)
        ? g_path_get_dirname (path)
        : g_strdup (path);
  GPtrArray *files = quo_shiviz_list_logs (folder);
  char *stored = find_in_store (path);

  if (stored != NULL)
    g_ptr_array_add (files, stored);
  g_ptr_array_add (files, g_strdup (path));
  return files;
}

/* Takes ownership of @decoder. */
static QuoLoader *
new_for_decoder (QuoDecoder *decoder, const QuoEvidenceOptions *options, GError **error)
{
  g_autoptr (QuoLoader) self = g_new0 (QuoLoader, 1);

  self->decoder = decoder;
  if (options != NULL && options->format != QUO_EVIDENCE_NONE)
    self->format = quo_input_format_of_trace (options->format);
  else if (options != NULL && options->parser != NULL)
    self->format = quo_input_format_of_trace (QUO_EVIDENCE_SHIVIZ);
  else
    self->format = quo_input_format_detect (decoder, error);
  return self->format != NULL ? g_steal_pointer (&self) : NULL;
}

/**
 * quo_loader_open:
 * @path: a file, a pipe, a Jepsen store or a folder of GoVector logs, or "-" for standard input
 * @options: (nullable): a format or a parser expression in them overrides detection
 * @error: a %G_IO_ERROR; %G_IO_ERROR_NOT_SUPPORTED names a format that has no reader
 *
 * Opens the source and detects its format, usually from the first 128 KiB. Waits for a
 * pipe to deliver them, unless it is cancelled through @options.
 *
 * Returns: (transfer full) (nullable): a loader that is ready for quo_loader_read()
 */
QuoLoader *
quo_loader_open (const char *path, const QuoEvidenceOptions *options, GError **error)
{
  g_autofree char *stored = find_in_store (path);
  g_autoptr (GPtrArray) logs = quo_shiviz_list_logs (path);
  gboolean is_folder = stored == NULL && logs->len > 0;
  const char *file = is_folder ? logs->pdata[0] : stored;
  QuoDecoder *decoder;
  QuoLoader *self;

  if (file == NULL && !g_str_equal (path, "-") && g_file_test (path, G_FILE_TEST_IS_DIR))
    {
      g_autofree char *name = g_filename_display_name (path);

      g_set_error (error, G_IO_ERROR, G_IO_ERROR_IS_DIRECTORY,
                   _ ("%s: is a directory without GoVector logs or a non-empty history.edn, "
                      "history.txt or jepsen.log"),
                   name);
      return NULL;
    }
  decoder = quo_decoder_open (file != NULL ? file : path, cancel_flag (options), error);
  self = decoder != NULL ? new_for_decoder (decoder, options, error) : NULL;
  if (self != NULL)
    self->is_folder = is_folder;
  return self;
}

/**
 * quo_loader_new:
 * @name: for messages
 * @data: any bytes; they are copied
 * @length: their number
 *
 * Like quo_loader_open(), for content in memory.
 *
 * Returns: (transfer full) (nullable): the loader
 */
QuoLoader *
quo_loader_new (const char *name,
                const char *data,
                gsize length,
                const QuoEvidenceOptions *options,
                GError **error)
{
  g_return_val_if_fail (name != NULL && (data != NULL || length == 0), NULL);

  return new_for_decoder (quo_decoder_new (name, data, length), options, error);
}

/**
 * quo_loader_free:
 * @self: (transfer full): a loader, read or not
 */
void
quo_loader_free (QuoLoader *self)
{
  quo_decoder_free (self->decoder);
  g_free (self);
}

/**
 * quo_loader_kind:
 *
 * Returns: the single kind that quo_loader_read() produces
 */
QuoLoadKind
quo_loader_kind (const QuoLoader *self)
{
  return self->format->reader->kind;
}

/**
 * quo_loader_trace_format:
 *
 * Returns: the format of a trace; %QUO_EVIDENCE_NONE for other kinds
 */
QuoEvidenceFormat
quo_loader_trace_format (const QuoLoader *self)
{
  return self->format->reader->trace_format;
}

/**
 * quo_loader_is_classroom:
 *
 * Returns: whether the source is read as a typed history or exercise, as is any short text in no
 *   other format
 */
gboolean
quo_loader_is_classroom (const QuoLoader *self)
{
  return quo_input_format_is_classroom (self->format);
}

/**
 * quo_loader_is_large:
 *
 * Returns: whether the decoded size is unknown or above 1 MiB, so that an interactive
 *   caller should read in a thread
 */
gboolean
quo_loader_is_large (const QuoLoader *self)
{
  gint64 size = quo_decoder_size (self->decoder);

  return size < 0 || size > LARGE_BYTES;
}

/**
 * quo_loader_can_overwrite:
 *
 * Returns: whether the source is a regular, uncompressed UTF-8 file, so that saving an
 *   edited document to it preserves its encoding
 */
gboolean
quo_loader_can_overwrite (const QuoLoader *self)
{
  return quo_decoder_path (self->decoder) != NULL && !quo_decoder_is_transcoded (self->decoder);
}

static char *
describe_kinds (QuoLoadKind kinds)
{
  const char *const names[]
    = { _ ("a scenario"),  _ ("a strategy"), _ ("a trace"),    _ ("a history"),
        _ ("a recording"), _ ("a course"),   _ ("an exercise") };
  char *list = NULL;

  for (guint i = 0, rest = kinds; i < G_N_ELEMENTS (names); i++, rest >>= 1)
    if ((rest & 1) != 0)
      {
        g_autofree char *before = list;

        if (before == NULL)
          list = g_strdup (names[i]);
        else
          list = g_strdup_printf (rest == 1 ? _ ("%s or %s") : "%s, %s", before, names[i]);
      }
  return list;
}

/**
 * quo_loader_require:
 * @kinds: the kinds that the caller can use
 * @error: %G_IO_ERROR_INVALID_ARGUMENT, naming what was found and what is needed
 *
 * Returns: whether the source is one of @kinds
 */
gboolean
quo_loader_require (const QuoLoader *self, QuoLoadKind kinds, GError **error)
{
  g_autofree char *needed = NULL;

  if ((quo_loader_kind (self) & kinds) != 0
      || ((kinds & QUO_INPUT_RECORDING) != 0
          && quo_loader_trace_format (self) == QUO_EVIDENCE_RECORDING))
    return TRUE;
  needed = describe_kinds (kinds);
  /* Translators: as in "a.edn: this is a history, but a scenario is needed". */
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
               _ ("%s: this is %s, but %s is needed"), quo_decoder_name (self->decoder),
               _ (self->format->name), needed);
  return FALSE;
}

/**
 * quo_loader_read:
 * @options: (nullable): progress, cancellation, the initial value and options for traces
 * @error: the located error of the format's reader, or a %G_IO_ERROR such as
 *   %G_IO_ERROR_CANCELLED
 *
 * Reads the source to its end. May be called once, from any thread.
 *
 * Returns: (transfer full) (nullable): the content
 */
QuoLoaded *
quo_loader_read (QuoLoader *self, const QuoEvidenceOptions *options, GError **error)
{
  g_return_val_if_fail (self != NULL && !self->is_read, NULL);

  const QuoFormatReader *reader = self->format->reader;
  QuoEvidenceOptions resolved = options != NULL ? *options : (QuoEvidenceOptions){ 0 };
  g_autoptr (QuoLoaded) loaded = g_new0 (QuoLoaded, 1);

  self->is_read = TRUE;
  resolved.format = reader->trace_format;
  resolved.is_folder |= self->is_folder;
  loaded->kind = reader->kind;
  loaded->format = reader->id;
  quo_decoder_set_cancel_flag (self->decoder, cancel_flag (options));
  if (reader->read (self->decoder, &resolved, loaded, error))
    return g_steal_pointer (&loaded);
  quo_decoder_diagnose (self->decoder, error);
  return NULL;
}

/**
 * quo_load:
 *
 * Combines quo_loader_open(), quo_loader_require() and quo_loader_read().
 *
 * Returns: (transfer full) (nullable): the content, which is one of @kinds
 */
QuoLoaded *
quo_load (const char *path, QuoLoadKind kinds, const QuoEvidenceOptions *options, GError **error)
{
  g_autoptr (QuoLoader) loader = quo_loader_open (path, options, error);

  if (loader == NULL || !quo_loader_require (loader, kinds, error))
    return NULL;
  return quo_loader_read (loader, options, error);
}

/**
 * quo_load_scenario:
 *
 * Returns: (transfer full) (nullable): the scenario that quo_load() finds at @path
 */
QuoScenario *
quo_load_scenario (const char *path, GError **error)
{
  g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_SCENARIO, NULL, error);

  return loaded != NULL ? g_steal_pointer (&loaded->scenario) : NULL;
}

/**
 * quo_load_strategy:
 *
 * Returns: (transfer full) (nullable): the strategy that quo_load() finds at @path
 */
QuoStrategy *
quo_load_strategy (const char *path, GError **error)
{
  g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_STRATEGY, NULL, error);

  return loaded != NULL ? g_steal_pointer (&loaded->strategy) : NULL;
}

/**
 * quo_loaded_free:
 * @self: (transfer full): loaded content
 */
void
quo_loaded_free (QuoLoaded *self)
{
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->strategy, quo_strategy_unref);
  g_clear_pointer (&self->course, quo_course_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  g_free (self);
}
