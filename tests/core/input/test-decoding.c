/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../common/sample.h"
#include "base/file.h"
#include "input/loader.h"

#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SCENARIO                                                                               \
  "{\n  \"quorate\": 1,\n  \"seed\": 5,\n  \"protocol\": \"raft\",\n  \"nodes\": {\"count\": " \
  "3}\n}\n"
#define DIAGRAM "---\ntitle: Café\n---\nsequenceDiagram\nA->>B: ping\n"

static const char *const newlines[] = { "\n", "\r\n", "\r" };

/* Members end at arbitrary bytes, so they split characters and CRLF. */
static GString *
compress (const GString *plain, gsize member_bytes, int level)
{
  g_autoptr (GZlibCompressor) gzip = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP, level);
  gsize capacity = 2 * member_bytes + 100, n_read, n_written;
  g_autofree char *buffer = g_malloc (capacity);
  GString *out = g_string_new (NULL);

  for (gsize at = 0; at < plain->len; at += n_read)
    {
      GConverterResult result
        = g_converter_convert (G_CONVERTER (gzip), plain->str + at,
                               MIN (member_bytes, plain->len - at), buffer, capacity,
                               G_CONVERTER_INPUT_AT_END, &n_read, &n_written, NULL);

      g_assert_cmpint (result, ==, G_CONVERTER_FINISHED);
      g_string_append_len (out, buffer, (gssize) n_written);
      g_converter_reset (G_CONVERTER (gzip));
    }
  return out;
}

static GString *
encode (const char *text, const char *newline, gboolean has_bom, const char *charset)
{
  g_autoptr (GString) utf8 = g_string_new (has_bom ? QUO_UTF8_BOM : "");
  g_autofree char *bytes = NULL;
  gsize length;

  for (const char *p = text; *p != '\0'; p++)
    g_string_append_len (utf8, *p == '\n' ? newline : p, *p == '\n' ? -1 : 1);
  bytes = g_convert (utf8->str, -1, charset, "UTF-8", NULL, &length, NULL);
  return g_string_new_len (bytes, (gssize) length);
}

static GString *
make_log (guint n_events)
{
  GString *log = g_string_new (NULL);

  for (guint i = 1; i <= n_events; i++)
    g_string_append_printf (log, "a {\"a\":%u}\né€😀😀\n", i);
  return log;
}

static QuoLoaded *
load (const GString *bytes, const QuoEvidenceOptions *options, GError **error)
{
  g_autoptr (QuoLoader) loader = quo_loader_new ("f", bytes->str, bytes->len, options, error);

  return loader != NULL ? quo_loader_read (loader, options, error) : NULL;
}

static void
assert_refused (const GString *bytes, const char *message)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (load (bytes, NULL, &error));
  g_assert_cmpstr (error->message, ==, message);
}

static void
assert_decodes_to (const GString *bytes, QuoTextMode mode, const char *expected)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoDecoder) decoder = quo_decoder_new ("f", bytes->str, bytes->len);
  g_autoptr (GString) text = quo_decoder_read_all (decoder, mode, 1 << 20, &error);

  g_assert_no_error (error);
  g_assert_cmpmem (text->str, (int) text->len, expected, (int) strlen (expected));
}

/* G_TEST_OPTION_ISOLATE_DIRS leaks, which would fail the test under LeakSanitizer. */
static char *scratch_folder;
static char *scratch_file;

/* Returns a path at which no file exists. */
static const char *
unused_path (void)
{
  g_remove (scratch_file);
  return scratch_file;
}

static void
test_encodings (void)
{
  static const struct
  {
    const char *charset;
    gboolean has_bom;
  } encodings[] = {
    { "UTF-8", FALSE },
    { "UTF-8", TRUE },
    { "UTF-16LE", TRUE },
    { "UTF-16BE", TRUE },
  };
  g_autoptr (GString) log = make_log (8000);

  for (gsize i = 0; i < G_N_ELEMENTS (encodings); i++)
    for (gsize k = 0; k < G_N_ELEMENTS (newlines); k++)
      {
        g_autoptr (GString) bytes
          = encode (log->str, newlines[k], encodings[i].has_bom, encodings[i].charset);
        g_autoptr (GString) whole = compress (bytes, bytes->len, 1);
        g_autoptr (GString) members = compress (bytes, (gsize) g_test_rand_int_range (500, 900), 1);

        assert_decodes_to (bytes, QUO_TEXT_NORMALIZED, log->str);
        assert_decodes_to (whole, QUO_TEXT_LOG_WITHOUT_CR, log->str);
        assert_decodes_to (g_string_append_len (members, "\0\0\0", 3), QUO_TEXT_NORMALIZED,
                           log->str);
      }
}

static void
test_mixed_newlines (void)
{
  g_autoptr (GString) text = g_string_new ("a\nb\rc\r\nd");

  assert_decodes_to (text, QUO_TEXT_NORMALIZED, "a\nb\nc\nd");
  assert_decodes_to (text, QUO_TEXT_LOG_WITHOUT_CR, "a\nbc\nd");
}

static void
test_truncated_gzip (void)
{
  g_autoptr (GString) log = make_log (10);
  g_autoptr (GString) bytes = compress (log, log->len, 6);

  while (bytes->len > 2)
    assert_refused (g_string_truncate (bytes, bytes->len - 1), "f: the gzip data is truncated");
}

/* Without compression a changed byte is a syntax error, long before the checksum. */
static void
test_corrupt_gzip (void)
{
  g_autoptr (GString) log = make_log (40000);
  g_autoptr (GString) bytes = compress (log, log->len, 0);

  *strchr (bytes->str + 100, ':') = '?';
  assert_refused (bytes, "f: the gzip data is corrupt");
}

static void
test_invalid_utf16 (void)
{
  g_autoptr (GString) bytes = encode ("a\nb\né😀", "\r\n", TRUE, "UTF-16LE");
  const char *message = "f:3:2: invalid or incomplete UTF-16 character; save the file as UTF-8";

  bytes->str[bytes->len - 1] = 'x';
  assert_refused (bytes, message);
  for (guint i = 0; i < 3; i++)
    assert_refused (g_string_truncate (bytes, bytes->len - 1), message);
}

/* The offsets lie around the end of the decoder's first chunk. */
static void
test_chunk_boundary (void)
{
  for (guint offset = 65530; offset < 65540; offset++)
    {
      g_autofree char *padding = g_strnfill (offset, 'a');
      g_autofree char *valid = g_strconcat ("\n", padding, "😀😀", NULL);
      g_autoptr (GString) bytes = g_string_new (valid);
      g_autofree char *place = g_strdup_printf ("f:2:%u: the byte 0xF0", offset + 1);

      assert_decodes_to (bytes, QUO_TEXT_VERBATIM, valid);
      bytes->str[offset + 4] = 'x';

      g_autoptr (QuoDecoder) decoder = quo_decoder_new ("f", bytes->str, bytes->len);
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_decoder_read_all (decoder, QUO_TEXT_NORMALIZED, 1 << 20, &error));
      g_assert_true (g_str_has_prefix (error->message, place));
    }
}

static void
test_size_limit (void)
{
  g_autoptr (GString) log = make_log (100000);
  g_autoptr (GString) bytes = compress (log, log->len, 1);
  const GString *sources[] = { log, bytes };

  g_assert_cmpuint (bytes->len, <, 1 << 20);
  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    {
      g_autoptr (QuoDecoder) decoder = quo_decoder_new ("f", sources[i]->str, sources[i]->len);
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_decoder_read_all (decoder, QUO_TEXT_NORMALIZED, 1 << 20, &error));
      g_assert_error (error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE);
      g_assert_cmpfloat (quo_decoder_progress (decoder), <, i == 0 ? 0.1 : 0.7);
    }
}

static void
test_documents_keep_newlines (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (newlines); i++)
    {
      g_autoptr (GString) json = encode (SCENARIO, newlines[i], TRUE, "UTF-8");
      g_autoptr (GString) mermaid = encode (DIAGRAM, newlines[i], TRUE, "UTF-8");
      g_autoptr (QuoLoaded) scenario = load (json, NULL, NULL);
      g_autoptr (QuoLoaded) diagram = load (mermaid, NULL, NULL);
      g_autoptr (QuoScenario) edited
        = quo_scenario_with_value (scenario->scenario, "seed", "6", NULL);
      g_autofree char *saved = quo_scenario_to_json (edited);

      g_assert_cmpstr (saved, ==, g_strdelimit (json->str, "5", '6'));
      g_assert_cmpstr (quo_run_evidence (diagram->run)->text, ==, mermaid->str);
      g_assert_cmpstr (quo_run_title (diagram->run), ==, "Café");
    }
}

static void
test_overwriting (void)
{
  const char *path = unused_path ();
  g_autoptr (GString) plain = encode (SCENARIO, "\r\n", TRUE, "UTF-8");
  g_autoptr (GString) wide = encode (SCENARIO, "\n", TRUE, "UTF-16LE");
  g_autoptr (GString) packed = compress (plain, plain->len, 1);
  const GString *sources[] = { plain, wide, packed };

  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    {
      g_autoptr (QuoLoader) loader = NULL;

      g_assert_true (g_file_set_contents (path, sources[i]->str, (gssize) sources[i]->len, NULL));
      loader = quo_loader_open (path, NULL, NULL);
      g_assert_cmpint (quo_loader_kind (loader), ==, QUO_INPUT_SCENARIO);
      g_assert_false (quo_loader_is_large (loader));
      g_assert_cmpint (quo_loader_can_overwrite (loader), ==, sources[i] == plain);
    }
}

#ifdef G_OS_UNIX
static gpointer
write_fifo (gpointer data)
{
  const GString *bytes = data;

  g_assert_true (quo_file_replace (scratch_file, bytes->str, bytes->len, NULL));
  return NULL;
}

static void
test_resume_on_pipe (void)
{
  const char *path = unused_path ();
  g_autoptr (GString) log = make_log (10000);
  g_autoptr (GString) bytes = compress (log, 50000, 0);
  QuoEvidenceOptions options = { .n_bytes_max = 2 << 20 };
  guint64 n_events = 0;

  g_assert_no_errno (mkfifo (path, 0600));
  do
    {
      GThread *writer = g_thread_new ("writer", write_fifo, bytes);
      g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_TRACE, &options, NULL);
      const QuoEvidenceInfo *info = quo_run_evidence (loaded->run);

      g_thread_join (writer);
      g_assert_null (info->path);
      g_assert_cmpuint (info->n_kept, <, 10000);
      n_events += info->n_kept;
      options.resume = info->resume;
    }
  while (options.resume > 0);
  g_assert_cmpuint (n_events, ==, 10000);
}

/* Opening the FIFO returns only once the loader has opened it too. */
static gpointer
cancel_when_open (gpointer flag)
{
  FILE *stream = g_fopen (scratch_file, "w");

  g_atomic_int_set ((gint *) flag, TRUE);
  return stream;
}

static void
test_cancel_idle_pipe (void)
{
  const char *path = unused_path ();
  g_autoptr (GError) error = NULL;
  gint is_cancelled = FALSE;
  QuoEvidenceOptions options = { .reading.is_cancelled = &is_cancelled };
  GThread *thread;

  g_assert_no_errno (mkfifo (path, 0600));
  thread = g_thread_new ("cancel", cancel_when_open, &is_cancelled);
  g_assert_null (quo_load (path, QUO_INPUT_ANY, &options, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  fclose (g_thread_join (thread));
}

static void
test_special_paths (void)
{
  const char *missing = unused_path ();
  const char *paths[] = { missing, scratch_folder, "/dev/null", "/dev/zero" };
  const char *causes[] = { "cannot be read", "is a directory", "is empty", "binary file" };

  for (gsize i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_load (paths[i], QUO_INPUT_ANY, NULL, &error));
      g_assert_nonnull (strstr (error->message, causes[i]));
    }
}
#endif

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  scratch_folder = g_dir_make_tmp ("quorate-decoding-XXXXXX", NULL);
  scratch_file = g_build_filename (scratch_folder, "f", NULL);
  g_test_add_func ("/core/input/every-encoding-gives-the-same-text", test_encodings);
  g_test_add_func ("/core/input/stray-cr-is-a-newline-except-in-logs", test_mixed_newlines);
  g_test_add_func ("/core/input/gzip-truncated-anywhere-is-refused", test_truncated_gzip);
  g_test_add_func ("/core/input/corrupt-gzip-is-not-a-syntax-error", test_corrupt_gzip);
  g_test_add_func ("/core/input/invalid-utf-16-has-a-location", test_invalid_utf16);
  g_test_add_func ("/core/input/a-character-may-span-two-chunks", test_chunk_boundary);
  g_test_add_func ("/core/input/size-limit-counts-decoded-bytes", test_size_limit);
  g_test_add_func ("/core/input/documents-keep-their-line-endings", test_documents_keep_newlines);
  g_test_add_func ("/core/input/only-plain-files-can-be-overwritten", test_overwriting);
#ifdef G_OS_UNIX
  g_test_add_func ("/core/input/resume-covers-a-gzipped-pipe", test_resume_on_pipe);
  g_test_add_func ("/core/input/waiting-for-a-pipe-can-be-cancelled", test_cancel_idle_pipe);
  if (sample_is_full ())
    g_test_add_func ("/core/input/special-paths-name-the-cause", test_special_paths);
#endif

  int status = g_test_run ();

  g_remove (scratch_file);
  g_rmdir (scratch_folder);
  return status;
}
