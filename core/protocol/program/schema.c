/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The fields of messages and of successful responses (Maelstrom, net.clj and doc/workloads.md).
 * Maelstrom rejects a message or a response that lacks a field or that has any other field. */

#include "protocol/program/program-private.h"

#include "base/gettext.h"

/* Returns why @message cannot be delivered, or NULL. */
char *
quo_schema_check_envelope (const QuoJson *message)
{
  static const char *const keys[] = { "src", "dest", "body" };

  if (!quo_body_is (message, QUO_JSON_OBJECT))
    return g_strdup (_ ("the program wrote a line to standard output that is not a JSON object "
                        "(logs belong on standard error)"));
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *value = quo_json_get (message, keys[i]);
      gboolean is_body = g_str_equal (keys[i], "body");

      if (value == NULL)
        return g_strdup_printf (_ ("the program wrote a message without “%s”"), keys[i]);
      if (is_body && !quo_body_is (value, QUO_JSON_OBJECT))
        return g_strdup_printf (_ ("the field “%s” must be an object"), keys[i]);
      if (!is_body && !quo_body_is (value, QUO_JSON_STRING))
        return g_strdup_printf (_ ("the field “%s” must be a string"), keys[i]);
      if (!is_body && *quo_json_text (value) == '\0')
        return g_strdup_printf (_ ("the field “%s” must not be empty"), keys[i]);
    }

  return NULL;
}

/* Returns what is wrong with the other top-level fields of @message, or NULL. */
char *
quo_schema_check_extras (const QuoJson *message)
{
  static const char *const allowed[] = { "src", "dest", "body", "id", NULL };
  const QuoJson *id = quo_json_get (message, "id");

  if (id != NULL && !quo_body_is_integer (id))
    return g_strdup_printf (_ ("the field “%s” must be an integer"), "id");
  for (guint i = 0; i < quo_json_length (message); i++)
    if (!g_strv_contains (allowed, quo_json_key (message, i)))
      return g_strdup (_ ("a message must have no top-level field other than “src”, “dest”, "
                          "“body” and “id”"));

  return NULL;
}

/* Returns the field that holds the result in a response of @type, or NULL. */
static const char *
result_field (WorkloadKind workload, const char *type)
{
  static const char *const fields[][2] = {
    { "echo_ok", "echo" },   { "generate_ok", "id" }, { "txn_ok", "txn" },
    { "send_ok", "offset" }, { "poll_ok", "msgs" },   { "list_committed_offsets_ok", "offsets" },
  };

  if (g_str_equal (type, "read_ok"))
    return workload == WORKLOAD_BROADCAST ? "messages" : "value";
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (g_str_equal (type, fields[i][0]))
      return fields[i][1];

  return NULL;
}

static char *
check_field (WorkloadKind workload, const char *key, const QuoJson *value)
{
  gboolean is_counter = workload == WORKLOAD_G_COUNTER || workload == WORKLOAD_PN_COUNTER;
  gboolean is_integer = g_str_equal (key, "msg_id") || g_str_equal (key, "in_reply_to")
                        || g_str_equal (key, "offset")
                        || (is_counter && g_str_equal (key, "value"));

  if (is_integer && !quo_body_is_integer (value))
    return g_strdup_printf (_ ("the field “%s” must be an integer"), key);
  if ((g_str_equal (key, "msgs") || g_str_equal (key, "offsets"))
      && !quo_body_is (value, QUO_JSON_OBJECT))
    return g_strdup_printf (_ ("the field “%s” must be an object"), key);

  return NULL;
}

/* Returns why @body, a response of @type, is malformed, or NULL. */
char *
quo_schema_check (WorkloadKind workload, const char *type, const QuoJson *body)
{
  const char *result = result_field (workload, type);
  const char *const allowed[] = { "type", "in_reply_to", "msg_id", result, NULL };
  char *mistake = NULL;

  if (result != NULL && quo_json_get (body, result) == NULL)
    return g_strdup_printf (_ ("“%s” must have the field “%s”"), type, result);
  for (guint i = 0; i < quo_json_length (body) && mistake == NULL; i++)
    {
      const char *key = quo_json_key (body, i);

      mistake = g_strv_contains (allowed, key)
                  ? check_field (workload, key, quo_json_nth (body, i))
                  : g_strdup_printf (_ ("“%s” must not have the field “%s”"), type, key);
    }

  return mistake;
}
