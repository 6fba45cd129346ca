/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/explore/part.h"

#include "base/decoder.h"
#include "base/digest.h"
#include "cli/output/warnings.h"
#include "json/members.h"
#include "json/scan.h"
#include "scenario/program.h"

#include <string.h>

#define PARTS_MAX 100000
#define BYTES_MAX (1u << 30)

#define FORMAT_KEY     "quorate-part"
#define FORMAT_VERSION 1

/* Parses "3/64"; NULL means undivided. Returns FALSE after it has reported a wrong
 * text. */
gboolean
quo_part_parse (const char *text,
                gboolean    is_joining,
                QuoJobPart *ret_part)
{
  g_auto (GStrv) numbers = g_strsplit (text != NULL ? text : "", "/", 2);
  guint64 part = 0;
  guint64 n_parts = 0;

  *ret_part = (QuoJobPart) { 0, 0 };
  if (text == NULL)
    return TRUE;
  if (is_joining)
    {
      quo_cli_usage ("%s", _("--part and --join cannot be combined"));
      return FALSE;
    }
  if (numbers[0] != NULL && numbers[1] != NULL
      && g_ascii_string_to_unsigned (numbers[1], 10, 1, PARTS_MAX, &n_parts, NULL)
      && g_ascii_string_to_unsigned (numbers[0], 10, 1, n_parts, &part, NULL))
    {
      *ret_part = (QuoJobPart) { (guint) part, (guint) n_parts };
      return TRUE;
    }
  quo_cli_usage (_("--part must have the form INDEX/TOTAL, such as 3/64, with INDEX from 1 to "
                   "TOTAL and TOTAL at most %u, not “%s”"), (guint) PARTS_MAX, text);

  return FALSE;
}

static void
digest_member (QuoDigest     *digest,
               const QuoJson *object,
               const char    *key)
{
  const QuoJson *value = quo_json_get (object, key);

  quo_digest_add_u64 (digest, value != NULL ? quo_json_hash (value) : 0);
}

/* Covers what determines the runs and their verdicts, and no prose. Parts store this digest, so
 * a key that a later release adds to scenarios counts only where it is used. */
static char *
work_digest (QuoScenario *scenario,
             const char  *options)
{
  static const char * const first_keys[] = {
    "seed", "until", "limits", "protocol", "options", "fault", "nodes", "network", "disk",
    "capacity", "services", "clients", "initial", "script", "chaos", "ending", NULL
  };
  const QuoJson *root = quo_scenario_json (scenario);
  QuoDigest digest;

  quo_digest_init (&digest);
  for (guint i = 0; first_keys[i] != NULL; i++)
    digest_member (&digest, root, first_keys[i]);
  for (const QuoKey *key = quo_form_other_run.keys; key->name != NULL; key++)
    if (!g_strv_contains (first_keys, key->name) && quo_json_get (root, key->name) != NULL)
      {
        quo_digest_add_string (&digest, key->name);
        digest_member (&digest, root, key->name);
      }
  digest_member (&digest, root, "monitor");
  digest_member (&digest, root, "expect");
  digest_member (&digest, quo_json_get (root, "task"), "solved");
  quo_digest_add_u64 (&digest, (guint64) quo_run_planned_end (scenario));
  quo_digest_add_string (&digest, options);

  return quo_digest_finish_hex (&digest);
}

/* Files count by content and folders by name, because paths differ between machines. */
static gboolean
digest_word (QuoDigest   *digest,
             const char  *word,
             GError     **error)
{
  gboolean is_path = g_path_is_absolute (word);
  g_autofree char *name = g_path_get_basename (word);
  g_autoptr (GMappedFile) file = NULL;

  if (!is_path || !g_file_test (word, G_FILE_TEST_IS_REGULAR))
    {
      quo_digest_add_string (digest, is_path ? name : word);
      return TRUE;
    }
  file = g_mapped_file_new (word, FALSE, error);
  if (file == NULL)
    return FALSE;
  quo_digest_add_u64 (digest, g_mapped_file_get_length (file));
  if (g_mapped_file_get_length (file) > 0)
    quo_digest_add_bytes (digest, g_mapped_file_get_contents (file),
                          g_mapped_file_get_length (file));

  return TRUE;
}

/* Returns NULL unless @file is a bundled scenario. */
static char *
request_digest (const char  *file,
                char       **settings,
                const char  *options)
{
  g_autofree char *path = quo_shipped_find (file);
  g_autofree char *name = g_path_get_basename (path);
  g_autofree char *folder_path = quo_data_path ("scenarios");
  g_autoptr (GFile) found = g_file_new_for_path (path);
  g_autoptr (GFile) folder = g_file_new_for_path (folder_path);
  QuoDigest digest;

  if (g_str_equal (file, "-") || !g_file_has_prefix (found, folder))
    return NULL;
  quo_digest_init (&digest);
  quo_digest_add_string (&digest, name);
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    quo_digest_add_string (&digest, settings[i]);
  quo_digest_add_string (&digest, options);

  return quo_digest_finish_hex (&digest);
}

/* @scenario was loaded from @file with @settings, which may be NULL. Fails if a file of the
 * scenario's program cannot be read. */
gboolean
quo_part_key_init (QuoPartKey   *self,
                   const char   *file,
                   char        **settings,
                   QuoScenario  *scenario,
                   const char   *options,
                   GError      **error)
{
  const char * const *command = quo_scenario_command (scenario);
  QuoDigest digest;

  quo_digest_init (&digest);
  for (guint i = 0; command != NULL && command[i] != NULL; i++)
    if (!digest_word (&digest, command[i], error))
      return FALSE;
  self->program = command != NULL ? quo_digest_finish_hex (&digest) : NULL;
  self->work = work_digest (scenario, options);
  self->request = request_digest (file, settings, options);

  return TRUE;
}

void
quo_part_key_clear (QuoPartKey *self)
{
  g_free (self->work);
  g_free (self->program);
  g_free (self->request);
}

/* Prints the part, and takes @content and @digests. For each row of a sweep, @digests has the
 * digest of a QuoSameness; a search has NULL. */
void
quo_part_write (QuoJobPart        part,
                const QuoPartKey *key,
                gboolean          is_partial,
                JsonNode         *content,
                JsonArray        *digests,
                JsonNode         *harm)
{
  g_autoptr (JsonNode) root = json_node_new (JSON_NODE_OBJECT);
  JsonObject *object = json_object_new ();
  g_autofree char *text = NULL;

  json_object_set_int_member (object, FORMAT_KEY, FORMAT_VERSION);
  json_object_set_string_member (object, "version", QUORATE_VERSION);
  json_object_set_int_member (object, "part", part.part);
  json_object_set_int_member (object, "parts", part.n_parts);
  json_object_set_string_member (object, "of", key->work);
  if (key->program != NULL)
    json_object_set_string_member (object, "program", key->program);
  if (key->request != NULL)
    json_object_set_string_member (object, "request", key->request);
  json_object_set_boolean_member (object, "partial", is_partial);
  if (digests != NULL)
    json_object_set_array_member (object, "event-digests", digests);
  if (harm != NULL)
    json_object_set_member (object, "harm", harm);
  json_object_set_member (object, "content", content);
  json_node_take_object (root, object);
  text = json_to_string (root, FALSE);
  quo_cli_json (text);
}

/* Whether a value from a part's file is there and has this type. */
gboolean
quo_part_holds (const QuoJson *value,
                QuoJsonKind    kind)
{
  return value != NULL && quo_json_kind (value) == kind;
}

/* Reads an integer from 0 to @max. @value may be NULL. */
gboolean
quo_part_count (const QuoJson *value,
                guint          max,
                guint         *ret_count)
{
  guint64 count;

  if (!quo_part_holds (value, QUO_JSON_NUMBER) || !quo_json_uint (value, &count) || count > max)
    return FALSE;
  *ret_count = (guint) count;

  return TRUE;
}

G_GNUC_PRINTF (2, 3) static gboolean
fail (GError     **error,
      const char  *format,
      ...)
{
  va_list args;

  va_start (args, format);
  g_propagate_error (error, g_error_new_valist (QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_FILE,
                                                format, args));
  va_end (args);

  return FALSE;
}

/* Sets @error and returns FALSE. */
gboolean
quo_part_malformed (const QuoPartFile  *file,
                    GError            **error)
{
  return fail (error, _("%s: expected the output of “--part”"), file->name);
}

/* Sets @error and returns FALSE. */
gboolean
quo_part_mismatch (const QuoPartFile  *file,
                   GError            **error)
{
  return fail (error, _("%s: this part was produced with a different scenario or "
                        "different options"), file->name);
}

/* Returns NULL for an unversioned part. */
static const char *
version_of (const QuoPartFile *file)
{
  return file->is_versioned ? quo_json_get_text (file->root, "version") : NULL;
}

/* Whether a change to the bundled scenario can explain that @file is for other work than @key.
 * Users cannot keep such a scenario unchanged, as they can their own. */
static gboolean
may_have_changed (const QuoPartFile *file,
                  const QuoPartKey  *key)
{
  if (key->request == NULL || g_str_equal (version_of (file), QUORATE_VERSION))
    return FALSE;

  /* The parts of 0.2.0 do not record their request. */
  return g_str_equal (version_of (file), "0.2.0")
         || g_strcmp0 (quo_json_get_text (file->root, "request"), key->request) == 0;
}

/* The format is checked first, since a newer one may have other members. */
static gboolean
check_version (const QuoPartFile  *file,
               GError            **error)
{
  const char *version = quo_json_get_text (file->root, "version");
  guint format = 0;

  quo_part_count (quo_json_get (file->root, FORMAT_KEY), G_MAXUINT, &format);
  if (format > FORMAT_VERSION)
    return fail (error, _("%s: this part has format %u and needs a newer version of Quorate"),
                 file->name, format);
  if (format == 0 || version == NULL)
    return quo_part_malformed (file, error);

  return TRUE;
}

static gboolean
read_header (QuoPartFile       *file,
             const QuoPartKey  *key,
             GError           **error)
{
  const QuoJson *root = file->root;
  const QuoJson *partial = quo_json_get (root, "partial");
  const char *work = quo_json_get_text (root, "of");

  file->is_versioned = quo_json_get (root, FORMAT_KEY) != NULL;
  file->is_partial = partial != NULL && quo_json_truth (partial);
  file->content = quo_json_get (root, "content");
  if (file->is_versioned && !check_version (file, error))
    return FALSE;
  if (work == NULL || file->content == NULL
      || !quo_part_count (quo_json_get (root, "parts"), PARTS_MAX, &file->place.n_parts)
      || !quo_part_count (quo_json_get (root, "part"), file->place.n_parts, &file->place.part)
      || file->place.part == 0)
    return quo_part_malformed (file, error);
  /* The digest of an unversioned part covers the texts of its scenario, and is not reproduced. */
  file->matches_key = file->is_versioned && g_str_equal (work, key->work);
  if (file->is_versioned && !file->matches_key && !may_have_changed (file, key))
    return quo_part_mismatch (file, error);
  if (file->is_versioned && g_strcmp0 (quo_json_get_text (root, "program"), key->program) != 0)
    return fail (error, _("%s: this part was produced with a different program or different "
                          "program arguments"), file->name);

  return TRUE;
}

static void
part_file_free (QuoPartFile *self)
{
  if (self == NULL)
    return;
  g_clear_pointer (&self->root, quo_json_unref);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoPartFile, part_file_free)

static QuoPartFile *
read_part (const char        *name,
           const QuoPartKey  *key,
           GError           **error)
{
  g_autoptr (QuoPartFile) file = g_new0 (QuoPartFile, 1);
  g_autoptr (QuoDecoder) decoder = quo_decoder_open (name, NULL, error);
  g_autoptr (GString) text = NULL;

  if (decoder != NULL)
    text = quo_decoder_read_all (decoder, QUO_TEXT_NORMALIZED, BYTES_MAX, error);
  if (text == NULL)
    return NULL;
  file->name = name;
  file->root = quo_json_scan_large (name, text->str, text->len, error);
  if (file->root == NULL)
    return NULL;
  file->is_lenient = key->lenient != NULL && read_header (file, key->lenient, NULL);

  return file->is_lenient || read_header (file, key, error) ? g_steal_pointer (&file) : NULL;
}

/* Checks that @file belongs to the same set as @first, and is not yet among @parts. */
static gboolean
check_fit (const QuoPartFile  *file,
           const QuoPartFile  *first,
           GPtrArray          *parts,
           GError            **error)
{
  const QuoPartFile *duplicate;

  if (file->is_versioned != first->is_versioned)
    return fail (error, _("%s and %s were produced by different versions of Quorate"),
                 first->name, file->name);
  if (g_strcmp0 (version_of (file), version_of (first)) != 0)
    return fail (error, _("%s was produced by Quorate %s and %s by Quorate %s, but all parts must "
                          "come from one version"),
                 first->name, version_of (first), file->name, version_of (file));
  if (!g_str_equal (quo_json_get_text (file->root, "of"), quo_json_get_text (first->root, "of")))
    return quo_part_mismatch (file->matches_key ? first : file, error);
  if (file->place.n_parts != parts->len)
    return fail (error, _("%s is part %u/%u, but %s is part %u/%u: the totals must match"),
                 first->name, first->place.part, parts->len, file->name, file->place.part,
                 file->place.n_parts);
  duplicate = parts->pdata[file->place.part - 1];
  if (duplicate != NULL)
    return fail (error, _("%s and %s are both part %u of %u"), duplicate->name, file->name,
                 file->place.part, parts->len);

  return TRUE;
}

/* Names the missing parts as "2,5-7", the notation of array jobs. */
static gboolean
check_complete (GPtrArray  *parts,
                GError    **error)
{
  g_autoptr (GString) list = g_string_new (NULL);
  guint n_missing = 0;

  for (guint i = 0; i < parts->len; i++)
    {
      if (parts->pdata[i] != NULL)
        continue;
      if (i == 0 || parts->pdata[i - 1] != NULL)
        g_string_append_printf (list, "%s%u", n_missing > 0 ? "," : "", i + 1);
      else if (i + 1 == parts->len || parts->pdata[i + 1] != NULL)
        g_string_append_printf (list, "-%u", i + 1);
      n_missing++;
    }

  return n_missing == 0
         || fail (error, g_dngettext (GETTEXT_PACKAGE, "part %s of %u is missing",
                                      "parts %s of %u are missing", n_missing),
                  list->str, parts->len);
}

static void
warn_of_origin (const QuoPartFile *first,
                const char        *scenario)
{
  if (!first->is_versioned)
    quo_cli_file_warning ("unversioned-parts", NULL,
                          _("these part files do not record the Quorate version or the program "
                            "that produced them. They also do not record undecided runs, and they "
                            "may count unmet seed-specific expectations as failures"));
  else if (!g_str_equal (version_of (first), QUORATE_VERSION))
    {
      g_autofree char *message =
        g_strdup_printf (_("these part files contain the results of Quorate %s, which may differ "
                           "from those of this version"), version_of (first));

      quo_cli_file_warning ("parts-of-other-version", NULL, message);
    }
  if (!first->matches_key)
    quo_cli_file_warning ("unverified-scenario", scenario,
                          _("Quorate cannot verify that these part files were produced with the "
                            "same scenario, options and expectations"));
}

/* @files are the scenario and its parts. Returns a QuoPartFile for each part, in their order.
 * Fails if a part is missing, repeated, from another release than the rest, or for other work. */
GPtrArray *
quo_part_read (char             **files,
               const QuoPartKey  *key,
               GError           **error)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func ((GDestroyNotify) part_file_free);
  QuoPartFile *first = read_part (files[1], key, error);

  if (first == NULL)
    return NULL;
  g_ptr_array_set_size (parts, (int) first->place.n_parts);
  parts->pdata[first->place.part - 1] = first;
  for (guint i = 2; files[i] != NULL; i++)
    {
      g_autoptr (QuoPartFile) file = read_part (files[i], key, error);
      guint index;

      if (file == NULL || !check_fit (file, first, parts, error))
        return NULL;
      index = file->place.part - 1;
      parts->pdata[index] = g_steal_pointer (&file);
    }
  if (!check_complete (parts, error))
    return NULL;
  warn_of_origin (first, files[0]);

  return g_steal_pointer (&parts);
}

/* Returns the text of an expectation as an unversioned part has it. */
static char *
unversioned_wording (const char *text)
{
  GString *result = g_string_new (text);

  g_string_replace (result, " is present", " is there", 1);
  g_string_replace (result, " fires ", " runs out ", 1);
  g_string_replace (result, "” occurs ", "” happens ", 1);
  g_string_replace (result, " receives no response", " is not answered", 1);

  return g_string_free (result, FALSE);
}

/* An unversioned part begins a finding with the expectation that failed, as if it held.
 * Returns @finding with that expectation of @scenario marked as unmet. */
char *
quo_part_recaption (QuoScenario *scenario,
                    const char  *finding)
{
  for (guint i = 0; i < quo_scenario_n_expectations (scenario); i++)
    {
      g_autofree char *text = quo_scenario_expectation_text (scenario, i);
      g_autofree char *stored = g_str_has_prefix (finding, text) ? g_strdup (text)
                                                                 : unversioned_wording (text);
      g_autofree char *caption = g_strdup_printf (_("unmet expectation “%s”"), text);
      gsize n = strlen (stored);

      if (strncmp (finding, stored, n) == 0 && (finding[n] == ':' || finding[n] == '\0'))
        return g_strconcat (caption, finding + n, NULL);
    }

  return g_strdup (finding);
}
