/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The bodies of messages, and the keys and values in them. */

#include "protocol/program/program-private.h"

#include "base/error.h"
#include "base/gettext.h"

#include <inttypes.h>
#include <string.h>

#define FINDING_LENGTH_MAX 300

gboolean
quo_body_is (const QuoJson *value,
             QuoJsonKind    kind)
{
  return value != NULL && quo_json_kind (value) == kind;
}

/* An integer has no fraction and no exponent, so 7.0 is not one. */
gboolean
quo_body_is_integer (const QuoJson *value)
{
  return quo_body_is (value, QUO_JSON_NUMBER) && strpbrk (quo_json_text (value), ".eE") == NULL;
}

/* Returns "" unless the member is a string. */
const char *
quo_body_text (const QuoJson *body,
               const char    *key)
{
  const QuoJson *value = quo_json_get (body, key);

  return quo_body_is (value, QUO_JSON_STRING) ? quo_json_text (value) : "";
}

/* Returns -1 unless the member is a whole number. */
gint64
quo_body_int (const QuoJson *body,
              const char    *key)
{
  gint64 number;

  return quo_json_int (quo_json_get (body, key), &number) ? number : -1;
}

/* A scenario has only texts. Programs get a number where the text is one. */
QuoJson *
quo_body_value (const char *text)
{
  gint64 number;

  if (g_ascii_string_to_signed (text, 10, G_MININT64, G_MAXINT64, &number, NULL))
    return quo_json_new_int (number);

  return quo_json_new_string (text);
}

/* The inverse of quo_body_value(). Null is the empty text, and 3.0 is 3. */
char *
quo_body_plain (const QuoJson *value)
{
  gint64 number;

  if (value == NULL || quo_body_is (value, QUO_JSON_NULL))
    return g_strdup ("");
  if (quo_json_int (value, &number))
    return g_strdup_printf ("%" G_GINT64_FORMAT, number);
  if (quo_body_is (value, QUO_JSON_STRING))
    return g_strdup (quo_json_text (value));

  return quo_json_to_line (value);
}

/* Whether quo_body_plain() would confuse @value with an integer or with null. */
static gboolean
is_ambiguous (const QuoJson *value)
{
  if (quo_body_is (value, QUO_JSON_NUMBER))
    return !quo_body_is_integer (value);

  return quo_body_is (value, QUO_JSON_STRING)
         && (*quo_json_text (value) == '\0'
             || g_ascii_string_to_signed (quo_json_text (value), 10, G_MININT64, G_MAXINT64,
                                          NULL, NULL));
}

/* Values are typed: 7, 7.0 and "7" are three different values. */
gint64
quo_body_intern (QuoCluster    *cluster,
                 const QuoJson *value)
{
  g_autofree char *text = is_ambiguous (value) && !quo_cluster_is_format_1 (cluster)
                          ? quo_json_to_line (value) : quo_body_plain (value);

  return quo_cluster_intern (cluster, text);
}

/* These errors say that the operation did not happen. After others it may have. */
static QuoStatus
status_of (const QuoJson *body)
{
  static const gint64 definite[] = { 1, 10, 11, 12, 14, 20, 21, 22, 30 };

  if (!g_str_equal (quo_body_text (body, "type"), "error"))
    return QUO_STATUS_OK;
  for (guint i = 0; i < G_N_ELEMENTS (definite); i++)
    if (quo_body_int (body, "code") == definite[i])
      return QUO_STATUS_FAILED;

  return QUO_STATUS_UNKNOWN;
}

/* Sends to a node, or answers a client. */
void
quo_body_send (QuoNode       *node,
               guint          to,
               const char    *src,
               const QuoJson *body)
{
  g_autofree char *line = quo_json_to_line (body);
  gint64 request = quo_body_int (body, "in_reply_to");
  Envelope envelope = { .term = CLAMP (quo_body_int (body, "term"), 0, G_MAXINT32) };

  envelope.body = quo_node_intern (node, line);
  if (to >= quo_node_n_nodes (node))
    {
      quo_node_reply_with_context (node, to, request, status_of (body), 0, envelope.body);
      return;
    }
  envelope.type = quo_node_intern (node, quo_body_text (body, "type"));
  envelope.src = quo_node_intern (node, src);
  quo_node_send (node, to, request >= 0 ? MESSAGE_RESPONSE : MESSAGE_MESSAGE, &envelope);
}

/* Programs expect numbers as keys. So the engine's x, y, z, k4, ... are 1, 2, 3, 4, ... */
gint64
quo_asking_key (Asking     *self,
                const char *key)
{
  g_autoptr (QuoJson) value = NULL;

  if (key[0] >= 'x' && key[0] <= 'z' && key[1] == '\0')
    value = quo_json_new_int (key[0] - 'x' + 1);
  else
    value = quo_body_value (key[0] == 'k' && g_ascii_isdigit (key[1]) ? key + 1 : key);

  return quo_body_intern (self->cluster, value);
}

/* A value of the script is kept. One that the engine made up, "c1.7", becomes @number. */
gint64
quo_asking_value (Asking     *self,
                  const char *value,
                  gint64      number)
{
  const char *client = quo_cluster_label (self->cluster, self->op->client);
  gboolean is_made_up = value[0] == '\0' || self->is_generated
                        || (g_str_has_prefix (value, client)
                            && value[strlen (client)] == '.');
  g_autoptr (QuoJson) json = is_made_up ? quo_json_new_int (number)
                                        : quo_body_value (value);

  return quo_body_intern (self->cluster, json);
}

void
quo_asking_put (Asking     *self,
                const char *key,
                gint64      value)
{
  quo_json_add (self->body, key,
                quo_body_value (quo_cluster_text (self->cluster, value)));
}

/* The answer violates an invariant. @format says what is wrong with it. */
void
quo_hearing_reject (Hearing    *self,
                    guint       invariant,
                    const char *format,
                    ...)
{
  const QuoResult *answer = self->answer;
  g_autofree char *whole = NULL;
  g_autofree char *text = NULL;
  va_list args;

  va_start (args, format);
  whole = g_strdup_vprintf (format, args);
  va_end (args);
  text = quo_shorten_text (whole, FINDING_LENGTH_MAX);
  quo_cluster_violate (self->cluster, invariant,
                       answer->is_final
                       ? _("invalid response from %s to the final “%s” request of %s (msg_id "
                           "%" PRId64 "): %s")
                       : _("invalid response from %s to the “%s” request of %s (msg_id "
                           "%" PRId64 "): %s"),
                       quo_cluster_label (self->cluster, answer->node),
                       quo_body_text (self->request, "type"),
                       quo_cluster_label (self->cluster, answer->op.client),
                       answer->op.serial, text);
}
