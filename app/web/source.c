/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "source.h"

#include "base/data-path.h"
#include "base/decoder.h"
#include "document/typed-history.h"
#include "input/loader.h"
#include "page-limits.h"
#include "presenter/exercise-state.h"
#include "record/record.h"
#include "scenario/automatic-until.h"
#include "scenario/link.h"
#include "scenario/starter.h"

#include <glib/gi18n-lib.h>
#include <string.h>

void
quo_web_source_clear (QuoWebSource *self)
{
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->name, g_free);
  g_clear_pointer (&self->exercise, g_free);
}

static gboolean
accept_scenario (QuoWebSource *self, GError **error)
{
  return self->scenario != NULL && quo_web_check_scenario (self->scenario, error);
}

static gboolean
read_bundled (QuoWebSource *self, const char *name, GError **error)
{
  g_autofree char *file = g_strconcat ("scenarios/", name, QUO_SCENARIO_SUFFIX, NULL);
  gboolean is_starter = quo_starter_find (name) != NULL;
  g_autofree char *path = is_starter ? quo_starter_path (name) : quo_data_path (file);

  if (g_str_equal (name, QUO_LINK_EXAMPLE_EXERCISE))
    {
      self->exercise = g_strdup (QUO_HISTORY_EXAMPLE);
      return TRUE;
    }
  if (!g_file_test (path, G_FILE_TEST_IS_REGULAR))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
                   _ ("This version of Quorate has no scenario named “%s”."), name);
      return FALSE;
    }
  self->name = g_strdup (name);
  self->scenario = is_starter ? quo_scenario_new_from_starter (path, error)
                              : quo_scenario_new_from_file (path, error);
  return accept_scenario (self, error);
}

/* @self must be empty, and be cleared even after a failure. */
gboolean
quo_web_source_read_link (QuoWebSource *self, const char *fragment, GError **error)
{
  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (fragment, &kind, error);

  if (text == NULL)
    return FALSE;
  switch (kind)
    {
    case QUO_LINK_START:
      return TRUE;
    case QUO_LINK_NAME:
      return read_bundled (self, text, error);
    case QUO_LINK_SCENARIO:
      self->scenario = quo_record_migrate (
        quo_scenario_new_from_data (C_ ("web address", "Link"), text, strlen (text), error));
      return accept_scenario (self, error);
    case QUO_LINK_EXERCISE:
      self->exercise = g_steal_pointer (&text);
      return TRUE;
    default:
      g_assert_not_reached ();
    }
}

/* Undoes compression and the file's encoding, as the desktop application does. */
static GString *
decode (const char *name, GBytes *bytes, GError **error)
{
  gsize length = 0;
  const char *data = g_bytes_get_data (bytes, &length);

  if (length > QUO_LINK_TEXT_BYTES_MAX)
    {
      quo_web_refuse_size (error);
      return NULL;
    }

  g_autoptr (QuoDecoder) decoder = quo_decoder_new (name, length > 0 ? data : "", length);
  g_autoptr (GError) cause = NULL;
  GString *text
    = quo_decoder_read_all (decoder, QUO_TEXT_VERBATIM, QUO_LINK_TEXT_BYTES_MAX, &cause);

  if (text != NULL)
    return text;

  /* An image or an archive is no text either, but the loader refuses it by its name. */
  gboolean is_invalid = g_error_matches (cause, G_IO_ERROR, G_IO_ERROR_INVALID_DATA);
  g_autoptr (QuoLoader) loader
    = is_invalid ? quo_loader_new (name, data, length, NULL, error) : NULL;

  if (!is_invalid || loader != NULL)
    g_propagate_error (error, g_steal_pointer (&cause));
  return NULL;
}

/* As quo_web_source_read_link(), for the content of the file @name. */
gboolean
quo_web_source_read_file (QuoWebSource *self, const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (GString) text = decode (name, bytes, error);

  if (text == NULL)
    return FALSE;

  /* The page also saves a blank exercise, which has no format. */
  gboolean is_blank = g_str_has_suffix (name, quo_typed_history_content.suffix)
                      && strspn (text->str, " \t\r\n") == text->len;
  g_autoptr (QuoLoader) loader
    = is_blank ? NULL : quo_loader_new (name, text->str, text->len, NULL, error);

  if (is_blank || (loader != NULL && quo_loader_is_classroom (loader)))
    {
      g_autoptr (QuoTypedHistory) typed = quo_typed_history_new (text->str, NULL);

      self->exercise = g_strdup (typed->text);
      return TRUE;
    }
  if (loader == NULL)
    return FALSE;
  if (quo_loader_kind (loader) != QUO_INPUT_SCENARIO)
    return quo_web_refuse (error, _ ("This page opens only scenarios and typed exercises."));

  g_autoptr (QuoLoaded) loaded = quo_loader_read (loader, NULL, error);

  self->scenario = loaded != NULL ? g_steal_pointer (&loaded->scenario) : NULL;
  return accept_scenario (self, error);
}
