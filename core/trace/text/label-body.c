/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The label of a program's message: its type, and the members of its body that tell the most. */

#include "trace/text/label-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "base/shorten.h"
#include "json/print.h"

#include <string.h>

#define N_RANKS 4

/* A reply that has one of these members with the value false denies a request. */
static const char *const outcomes[]
  = { "ok", "success", "granted", "vote_granted", "voteGranted", "accepted", NULL };

static gboolean
is_error (const QuoJson *body)
{
  return g_strcmp0 (quo_json_text (quo_json_get (body, "type")), "error") == 0;
}

/* Returns the position of a member in the label, from 0, or -1 if it only numbers the message. */
static int
rank_member (const char *key, const QuoJson *value)
{
  static const char *const left_out[] = { "type", "msg_id", "in_reply_to", NULL };
  static const char *const data[] = { "key", "value", "from", "to", NULL };

  if (g_strv_contains (left_out, key))
    return -1;
  if (quo_json_kind (value) == QUO_JSON_BOOL)
    return 0;
  if (g_strv_contains (data, key))
    return 1;
  return quo_json_length (value) > 0 ? 2 : 3;
}

static char *
describe_scalar (const char *key, const QuoJson *value)
{
  g_autoptr (GString) text = g_string_new (key);

  if (key != NULL)
    g_string_append (text, " = ");
  if (quo_json_kind (value) == QUO_JSON_STRING && *quo_json_text (value) != '\0')
    g_string_append (text, quo_json_text (value));
  else
    quo_json_print (text, value);

  g_autofree char *shown = quo_shorten_value (text->str, QUO_SHOWN_VALUE / 2);

  return quo_visible_text (shown);
}

/* A collection that does not fit is summarized: "messages: 1, 2 and 9 more". */
static char *
describe_member (const char *key, const QuoJson *value)
{
  g_autofree char *whole = describe_scalar (key, value);
  gboolean is_object = quo_json_kind (value) == QUO_JSON_OBJECT;

  if (quo_json_length (value) == 0 || g_utf8_strlen (whole, -1) <= QUO_DETAIL_MAX)
    return g_steal_pointer (&whole);

  g_auto (QuoLabelList) list = { 0 };
  g_autofree char *shown = quo_shorten_text (key, QUO_DETAIL_MAX);
  g_autofree char *name = quo_visible_text (shown);
  g_autoptr (GString) text = g_string_append (g_string_new (name), ": ");

  for (guint i = 0; i < quo_json_length (value); i++)
    quo_label_list_take (&list, quo_label_list_wants (&list)
                                  ? describe_scalar (is_object ? quo_json_key (value, i) : NULL,
                                                     quo_json_nth (value, i))
                                  : NULL);
  quo_label_list_write (&list, QUO_DETAIL_MAX - g_utf8_strlen (text->str, -1), text);
  if (g_utf8_strlen (text->str, -1) <= QUO_DETAIL_MAX)
    return g_strdup (text->str);
  /* Translators: a member of a JSON object whose value is a collection. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s: %u item", "%s: %u items", list.n),
                          name, list.n);
}

/* @line: the JSON of a body */
void
quo_label_body (const char *line, GString *head, GString *detail)
{
  g_autoptr (QuoJson) body = quo_json_from_line (line);
  const char *type = quo_json_text (quo_json_get (body, "type"));
  const char *reason = is_error (body) ? quo_json_text (quo_json_get (body, "text")) : NULL;
  g_autofree char *shown = quo_shorten_text (type != NULL ? type : "", QUO_SHOWN_VALUE / 2);
  g_autofree char *visible = quo_visible_text (shown);
  g_auto (QuoLabelList) list = { 0 };

  g_string_append (head, *visible != '\0' ? visible : "—");
  if (reason != NULL && *reason != '\0' && g_utf8_strlen (reason, -1) <= QUO_DETAIL_MAX)
    quo_label_list_take (&list, quo_visible_text (reason));
  else if (is_error (body) && quo_json_get (body, "code") != NULL)
    quo_label_list_take (&list, describe_scalar ("code", quo_json_get (body, "code")));
  else if (body != NULL && quo_json_kind (body) == QUO_JSON_OBJECT)
    for (int rank = 0; rank < N_RANKS; rank++)
      for (guint i = 0; i < quo_json_length (body); i++)
        if (rank_member (quo_json_key (body, i), quo_json_nth (body, i)) == rank)
          quo_label_list_take (&list,
                               quo_label_list_wants (&list)
                                 ? describe_member (quo_json_key (body, i), quo_json_nth (body, i))
                                 : NULL);
  quo_label_list_write (&list, QUO_DETAIL_MAX, detail);
}

gboolean
quo_label_body_is_refusal (const char *line)
{
  /* Most bodies need not be parsed. */
  if (strstr (line, "\"error\"") == NULL && strstr (line, "false") == NULL)
    return FALSE;

  g_autoptr (QuoJson) body = quo_json_from_line (line);

  for (guint i = 0; outcomes[i] != NULL; i++)
    {
      const QuoJson *outcome = quo_json_get (body, outcomes[i]);

      if (outcome != NULL && quo_json_kind (outcome) == QUO_JSON_BOOL && !quo_json_truth (outcome))
        return TRUE;
    }
  return is_error (body);
}
