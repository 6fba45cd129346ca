/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The messages in a state of TLC. A pool is a variable that holds messages: a set, a
 * sequence or a bag, or a function from processes to one of these. */

#include "evidence/tlc/tlc-private.h"

#include <stdlib.h>
#include <string.h>

#define MAPS_TO " ↦ "

static const char * const pool_words[] = {
  "msg", "message", "net", "chan", "box", "queue", "buf", "sent", "flight", "transit",
  "packet", NULL
};
static const char * const from_fields[] = { "from", "src", "source", "sender", "sndr", NULL };
static const char * const to_fields[] = {
  "to", "dst", "dest", "destination", "receiver", "recipient", "rcvr", NULL
};
static const char * const kind_fields[] = { "type", "kind", "tag", NULL };

typedef struct
{
  QuoEvidence *evidence;
  GPtrArray   *messages;
  GString     *path;      /* "network[a][b]" */
  int          owners[2]; /* the last two processes in the path, or -1 */
} Walk;

static void
message_clear (gpointer data)
{
  QuoTlcMessage *self = data;

  g_strfreev (self->fields);
  g_free (self->kind);
  g_free (self->label);
  g_free (self->id);
}

void
quo_tlc_message_unref (gpointer self)
{
  g_rc_box_release_full (self, message_clear);
}

static int
compare_texts (const void *a,
               const void *b)
{
  return strcmp (*(char * const *) a, *(char * const *) b);
}

/* Returns: (transfer full): the fields of a record as "name=value", sorted. Any other
 * value is one field "=value". */
static char **
split_record (const char *text)
{
  g_autoptr (GString) lines = g_string_new (*text == '[' ? "" : "=");
  int depth = *text == '[' ? 0 : 1;
  char **fields;

  for (const char *p = text + (*text == '['); *p != '\0'; p++)
    {
      depth += *p == '[' || *p == '(' || *p == '{' || g_str_has_prefix (p, "⟨");
      depth -= *p == ']' || *p == ')' || *p == '}' || g_str_has_prefix (p, "⟩");
      if (depth >= 0)
        g_string_append_c (lines, depth == 0 && *p == ',' ? '\n' : *p);
    }
  g_string_replace (lines, MAPS_TO, "=", 0);
  fields = g_strsplit (lines->str, "\n ", -1);
  qsort (fields, g_strv_length (fields), sizeof *fields, compare_texts);

  return fields;
}

static char **
fields_of_value (const QuoJson *value)
{
  g_autofree char *text = quo_tlc_identity (value);

  return split_record (text);
}

/* The nested records of a message are sorted, unless TLC's JSON gave it as the key of a bag. */
gboolean
quo_tlc_message_is (const QuoTlcMessage *self,
                    const QuoJson       *value)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (GStrv) sorted = fields_of_value (value);
  g_auto (GStrv) as_written = NULL;

  quo_tlc_append (text, value);
  as_written = split_record (text->str);

  return g_strv_equal ((const char **) sorted, (const char **) self->fields)
         || g_strv_equal ((const char **) as_written, (const char **) self->fields);
}

/* The keys of a bag are written in TLA+ itself. */
static char **
fields_of_key (const char *key)
{
  static const char * const signs[][2] = {
    { " |-> ", MAPS_TO }, { "<<", "⟨" }, { ">>", "⟩" }, { "\"", "" },
  };
  g_autoptr (GString) text = g_string_new (key);

  /* TLC's JSON writes a message with sets in a key, and with arrays as an argument. */
  if (strstr (key, " |-> ") != NULL || strstr (key, "<<") != NULL)
    {
      g_string_replace (text, "{", "⟨", 0);
      g_string_replace (text, "}", "⟩", 0);
    }
  for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
    g_string_replace (text, signs[i][0], signs[i][1], 0);

  return split_record (text->str);
}

/* Many specifications put an "m" before the names of fields.
 * Returns: (nullable): the value of @field, if it has one of @names */
static const char *
value_if_named (const char         *field,
                const char * const *names)
{
  gsize length = strcspn (field, "=");
  g_autofree char *name = g_ascii_strdown (field, (gssize) length);

  return field[length] == '=' && g_strv_contains (names, name + (*name == 'm'))
         ? field + length + 1 : NULL;
}

/* Takes @fields. */
static void
add_message (const Walk  *walk,
             char       **fields,
             guint        n_copies)
{
  QuoTlcMessage *self = g_rc_box_new0 (QuoTlcMessage);
  g_autofree char *lines = g_strjoinv ("\n", fields);
  GString *label = g_string_new (NULL);

  *self = (QuoTlcMessage) { .fields = fields, .n_copies = n_copies, .from = -1, .to = -1,
                            .owners = { walk->owners[0], walk->owners[1] } };
  self->id = g_strdup_printf ("variable=%s\n%s%s", walk->path->str,
                              *lines == '=' ? "value" : "", lines);
  for (char **field = fields; *field != NULL; field++)
    {
      int from = quo_evidence_find_lane (walk->evidence, value_if_named (*field, from_fields));
      int to = quo_evidence_find_lane (walk->evidence, value_if_named (*field, to_fields));
      const char *kind = value_if_named (*field, kind_fields);

      if (from >= 0)
        self->from = from;
      else if (to >= 0)
        self->to = to;
      else if (kind != NULL && self->kind == NULL)
        {
          self->kind = g_ascii_strdown (kind, -1);
          g_string_prepend (label, kind);
        }
      else
        g_string_append_printf (label, " %s", *field + (**field == '='));
    }
  self->label = g_strchug (g_string_free (label, FALSE));
  g_ptr_array_add (walk->messages, self);
}

static gboolean
is_bag (const QuoJson *value)
{
  gint64 count;

  return quo_json_length (value) > 0 && quo_json_kind (value) == QUO_JSON_OBJECT
         && (strspn (quo_json_key (value, 0), "[<") > 0
             || g_str_has_prefix (quo_json_key (value, 0), "⟨"))
         && quo_json_int (quo_json_nth (value, 0), &count);
}

/* JSON writes a function of 1 .. n as it writes a set. But sets are empty in the @first
 * state, or hold other things than sets. */
static gboolean
is_function (const QuoJson *first)
{
  return quo_json_length (first) > 0 && !is_bag (first) && !quo_tlc_is_set (first)
         && (quo_json_kind (first) == QUO_JSON_OBJECT
             || quo_json_kind (quo_json_nth (first, 0)) == QUO_JSON_ARRAY);
}

static void
collect (const Walk    *walk,
         const QuoJson *value,
         const QuoJson *first)
{
  gsize length = walk->path->len;
  char buffer[16];
  gint64 count;

  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const char *key = quo_tlc_key (value, i, buffer);

      if (is_function (first))
        {
          int owner = quo_evidence_find_lane (walk->evidence, key);
          Walk inner = { walk->evidence, walk->messages, walk->path, { owner, walk->owners[0] } };

          g_string_append_printf (walk->path, "[%.80s]", key);
          collect (owner >= 0 ? &inner : walk, quo_json_nth (value, i),
                   quo_tlc_apply (first, key));
          g_string_truncate (walk->path, length);
        }
      else if (quo_json_kind (value) == QUO_JSON_ARRAY)
        add_message (walk, fields_of_value (quo_json_nth (value, i)), 1);
      else if (quo_json_int (quo_json_nth (value, i), &count) && count > 0)
        add_message (walk, fields_of_key (key), (guint) MIN (count, QUO_TLC_COPIES_MAX));
    }
}

/* Appends what the variable @name holds in the @nth of @states to @messages. */
void
quo_tlc_collect (QuoEvidence *evidence,
                 GPtrArray   *states,
                 guint        nth,
                 const char  *name,
                 GPtrArray   *messages)
{
  QuoTlcState **all = (QuoTlcState **) states->pdata;
  g_autoptr (GString) path = g_string_new (name);

  collect (&(Walk) { evidence, messages, path, { -1, -1 } },
           quo_json_get (all[nth]->variables, name), quo_json_get (all[0]->variables, name));
}

/* A pool shows by its name, or by records that name a process as their receiver. Its
 * size changes, which that of a function to counters does not. */
gboolean
quo_tlc_is_pool (QuoEvidence *evidence,
                 GPtrArray   *states,
                 const char  *name)
{
  g_autofree char *lower = g_ascii_strdown (name, -1);
  gboolean has_messages = FALSE;
  gboolean varies = FALSE;
  guint n_before = 0;

  for (guint i = 0; pool_words[i] != NULL; i++)
    has_messages |= strstr (lower, pool_words[i]) != NULL;
  for (guint i = 0; i < states->len && !(has_messages && varies); i++)
    {
      g_autoptr (GPtrArray) messages = g_ptr_array_new_with_free_func (quo_tlc_message_unref);

      quo_tlc_collect (evidence, states, i, name, messages);
      for (guint k = 0; k < messages->len; k++)
        {
          const QuoTlcMessage *message = messages->pdata[k];

          has_messages |= message->to >= 0 && message->owners[0] < 0;
          /* A single token may go round. */
          varies |= message->to >= 0 || message->owners[0] >= 0;
        }
      varies |= i > 0 && messages->len != n_before;
      n_before = messages->len;
    }

  return has_messages && varies;
}
