/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "source.h"

#include "base/decoder.h"
#include "document/typed-history.h"
#include "input/loader.h"
#include "page-limits.h"
#include "presenter/exercise-state.h"
#include "record/record.h"
#include "scenario/automatic-until.h"
#include "scenario/controls.h"
#include "scenario/starter.h"

#include <glib/gi18n-lib.h>
#include <string.h>

void
quo_web_source_clear (QuoWebSource *self)
{
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->name, g_free);
  g_clear_pointer (&self->edited, quo_scenario_unref);
  g_clear_pointer (&self->exercise, g_free);
  quo_link_state_clear (&self->state);
}

static gboolean
accept_scenario (QuoWebSource *self, GError **error)
{
  return self->scenario != NULL && quo_web_check_scenario (self->scenario, error);
}

static gboolean
read_bundled (QuoWebSource *self, const char *name, GError **error)
{
  if (g_str_equal (name, QUO_LINK_EXAMPLE_EXERCISE))
    {
      self->exercise = g_strdup (QUO_HISTORY_EXAMPLE);
      return TRUE;
    }

  g_autofree char *path = quo_bundled_find (name, error);
  gboolean is_starter = quo_starter_find (name) != NULL || quo_is_empty_page (name);

  if (path == NULL)
    return FALSE;
  self->name = g_strdup (name);
  self->scenario = is_starter ? quo_scenario_new_from_starter (path, error)
                              : quo_scenario_new_from_file (path, error);
  return accept_scenario (self, error);
}

/* A place in the text would be of no use, because nobody sees that. */
static gboolean
read_linked (QuoWebSource *self, const char *text, GError **error)
{
  g_autoptr (GError) cause = NULL;

  self->scenario = quo_record_migrate (
    quo_scenario_new_from_data (C_ ("web address", "Link"), text, strlen (text), &cause));
  if (cause != NULL)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("This link cannot be opened: %s"),
                 quo_scenario_error_words (cause));
  return accept_scenario (self, error);
}

/* Reads "2-0". */
static gboolean
read_setting (QuoControls *controls, const char *text, QuoControlSetting *ret_setting)
{
  g_auto (GStrv) positions = g_strsplit (text, "-", -1);

  if (g_strv_length (positions) != quo_controls_count (controls))
    return FALSE;
  for (guint i = 0; positions[i] != NULL; i++)
    {
      guint64 position = 0, last = quo_controls_nth (controls, i)->n_positions - 1;

      if (!g_ascii_string_to_unsigned (positions[i], 10, 0, last, &position, NULL))
        return FALSE;
      ret_setting->positions[i] = (guint) position;
    }
  return TRUE;
}

/* The result is no longer the bundled scenario. */
static gboolean
apply_controls (QuoWebSource *self, GError **error)
{
  g_autoptr (QuoScenario) lesson = g_steal_pointer (&self->scenario);
  g_autoptr (QuoControls) controls = quo_controls_new (lesson, error);
  QuoControlSetting setting = { 0 };

  if (controls == NULL)
    return FALSE;
  if (!read_setting (controls, self->state.controls, &setting))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                           _ ("This link has a setting that its lesson does not offer."));
      return FALSE;
    }
  g_clear_pointer (&self->name, g_free);
  self->scenario = quo_controls_apply (controls, setting, error);
  return accept_scenario (self, error);
}

/* A starter of another version is ignored, which only ends the suggestions. */
static gboolean
find_origin (QuoWebSource *self, GError **error)
{
  if (self->state.starter == NULL || quo_starter_find (self->state.starter) == NULL)
    return TRUE;
  self->edited = g_steal_pointer (&self->scenario);
  self->edit_name = _ ("Edits in the link");
  g_clear_pointer (&self->name, g_free);
  return read_bundled (self, self->state.starter, error);
}

/* @self must be empty, and be cleared even after a failure. */
gboolean
quo_web_source_read_link (QuoWebSource *self, const char *fragment, GError **error)
{
  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (fragment, &kind, &self->state, error);

  if (text == NULL || (kind == QUO_LINK_NAME && !read_bundled (self, text, error))
      || (kind == QUO_LINK_SCENARIO && !read_linked (self, text, error)))
    return FALSE;
  if (kind == QUO_LINK_EXERCISE)
    self->exercise = g_steal_pointer (&text);
  if (self->scenario == NULL)
    return TRUE;
  return self->state.controls != NULL ? apply_controls (self, error) : find_origin (self, error);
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
