/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Typed access to the members of a recording's lines. Every failure sets a located error. */

#include "evidence/recording/recording-private.h"

#include "base/error.h"
#include "base/gettext.h"

static gboolean
fail_expected (QuoRecordingReader *self, const QuoJson *value, const char *expected)
{
  g_autofree char *found = quo_json_found (value);

  return quo_input_fail (self->input, quo_json_place (value), _ ("expected %s, found %s"), expected,
                         found);
}

gboolean
quo_recording_expect (QuoRecordingReader *self, const QuoJson *value, QuoJsonKind kind)
{
  static const char *const kinds[] = {
    [QUO_JSON_NUMBER] = N_ ("a number"),
    [QUO_JSON_STRING] = N_ ("a string"),
    [QUO_JSON_ARRAY] = N_ ("an array"),
    [QUO_JSON_OBJECT] = N_ ("an object"),
  };

  return quo_json_kind (value) == kind || fail_expected (self, value, _ (kinds[kind]));
}

/* Returns a required member of the current line, or NULL. QUO_JSON_NULL accepts any kind. */
const QuoJson *
quo_recording_get (QuoRecordingReader *self, const char *key, QuoJsonKind kind)
{
  const QuoJson *value = quo_json_get (self->line, key);

  if (value == NULL)
    quo_input_fail (self->input, quo_json_place (self->line), _ ("this line has no “%s”"), key);

  return value != NULL && (kind == QUO_JSON_NULL || quo_recording_expect (self, value, kind))
           ? value
           : NULL;
}

/* Returns a required integer from 0 to @max, or -1. */
gint64
quo_recording_number (QuoRecordingReader *self, const char *key, gint64 max)
{
  const QuoJson *value = quo_recording_get (self, key, QUO_JSON_NUMBER);
  gint64 number;

  if (value == NULL)
    return -1;
  if (quo_json_int (value, &number) && number >= 0 && number <= max)
    return number;

  g_autofree char *limit = g_strdup_printf ("%" G_GINT64_FORMAT, max);
  g_autofree char *expected = g_strdup_printf (_ ("an integer from 0 to %s"), limit);

  fail_expected (self, value, expected);

  return -1;
}

/* Returns the index of a required member in @words, or -1. */
int
quo_recording_word (QuoRecordingReader *self, const char *key, const char *const *words)
{
  const QuoJson *value = quo_recording_get (self, key, QUO_JSON_STRING);
  int index = quo_word_index (words, quo_json_text (value));

  if (value != NULL && index < 0)
    {
      g_autofree char *all = g_strjoinv (", ", (char **) words);
      g_autofree char *found = quo_quote_value (quo_json_text (value));

      quo_input_fail (self->input, quo_json_place (value), _ ("expected one of %s, found %s"), all,
                      found);
    }

  return index;
}

/* Returns the lane of a node or client of the header, or -1. @name is NULL after an error. */
int
quo_recording_lane (QuoRecordingReader *self, const QuoJson *name, gboolean is_client)
{
  if (name == NULL || !quo_recording_expect (self, name, QUO_JSON_STRING))
    return -1;

  int lane = quo_evidence_find_lane (self->evidence, quo_json_text (name));

  if (lane >= 0 && QUO_LANE (self->evidence, lane)->is_client == is_client)
    return lane;

  g_autofree char *quoted = quo_quote_value (quo_json_text (name));

  quo_input_fail (self->input, quo_json_place (name), _ ("%s is not among the “%s” of the header"),
                  quoted, is_client ? "clients" : "nodes");

  return -1;
}

/* Interns a key or value unchanged, as a simulation does, so that distinct ones stay distinct. */
guint32
quo_recording_intern (QuoRecordingReader *self, const char *text)
{
  return quo_names_intern (self->evidence->names, text);
}

/* Returns the index of @key among the keys of the run, or -1. */
int
quo_recording_key (QuoRecordingReader *self, const char *key, QuoJsonPlace place)
{
  guint32 name = quo_recording_intern (self, key);

  for (guint i = 0; i < self->n_keys; i++)
    if (self->keys[i] == name)
      return (int) i;
  if (name == 0)
    quo_input_fail (self->input, place, _ ("a key must not be empty"));
  else if (self->n_keys == QUO_RECORDED_KEYS_MAX)
    quo_input_fail (self->input, place, _ ("a recorded run can have at most %u keys"),
                    QUO_RECORDED_KEYS_MAX);
  else
    {
      self->keys[self->n_keys] = name;
      return (int) self->n_keys++;
    }

  return -1;
}

/* Interns a string. Null is no value, like the empty string. @value is NULL after an error. */
gboolean
quo_recording_value (QuoRecordingReader *self, const QuoJson *value, guint32 *ret_name)
{
  *ret_name = 0;
  if (value == NULL)
    return FALSE;
  if (quo_json_kind (value) == QUO_JSON_NULL)
    return TRUE;
  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (self, value, _ ("a string or null"));
  *ret_name = quo_recording_intern (self, quo_json_text (value));

  return TRUE;
}
