/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/gist.h"

#include "base/random.h"

#include <string.h>

#define NODE_PLACEHOLDER "{node}"

static void
hash_number (guint64 *hash, gint64 number)
{
  *hash = quo_random_at (*hash + 1, (guint64) number);
}

static void
hash_id (guint64 *hash, const char *id)
{
  for (const char *at = id; at != NULL && *at != '\0'; at++)
    hash_number (hash, *at);
  hash_number (hash, 0);
}

void
quo_gist_add_number (QuoGist *self, gint64 number)
{
  hash_number (&self->timeless, number);
  hash_number (&self->predicate, number);
}

/* Adds a time or a duration. */
void
quo_gist_add_time (QuoGist *self, QuoTime time)
{
  hash_number (&self->predicate, time);
}

/* Adds an id, a name or a value, which may be NULL. */
void
quo_gist_add_id (QuoGist *self, const char *id)
{
  hash_id (&self->timeless, id);
  hash_id (&self->predicate, id);
}

/* Any number that is no participant stands for nobody. */
void
quo_gist_add_participant (QuoGist *self, QuoTrace *trace, guint participant)
{
  gboolean exists = participant < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  char buffer[32];
  const char *name = exists ? quo_trace_label (trace, participant, buffer) : NULL;
  guint64 hash = 0;

  hash_id (&hash, name);
  self->has_inner_node |= hash == self->subject;
  quo_gist_add_id (self, name);
}

void
quo_gist_add_value (QuoGist *self, QuoTrace *trace, QuoType type, gint64 value)
{
  gboolean is_interned = value > 0 && value < quo_names_get_n (quo_trace_names (trace));

  if (type == QUO_TYPE_TIME || type == QUO_TYPE_DURATION)
    quo_gist_add_time (self, value);
  else if (type == QUO_TYPE_NODE)
    quo_gist_add_participant (self, trace, (guint) value);
  else if (type == QUO_TYPE_NAME && is_interned)
    quo_gist_add_id (self, quo_trace_name (trace, value));
  else
    quo_gist_add_number (self, value);
}

/* Of a placeholder such as “{n|# entry|# entries}”, only the plural form counts. */
static guint
count_spaces (const char *template)
{
  gboolean is_singular = FALSE;
  guint n = 0;

  for (const char *at = template; *at != '\0'; at++)
    {
      is_singular ^= *at == '|';
      n += *at == ' ' && !is_singular;
    }
  return n;
}

/* Adds an untranslated template that continues a sentence, without the values of its placeholders.
 * @node is the name of the node that acts. */
void
quo_gist_add_clause (QuoGist *self, const char *template, const char *node)
{
  quo_gist_add_id (self, template);
  self->n_words += count_spaces (template);
  if (strstr (template, NODE_PLACEHOLDER) == NULL)
    return;
  self->has_inner_node = TRUE;
  hash_id (&self->timeless, node);
}

/* Returns the gist of a sentence that begins with the node that acts. */
static QuoGist
begin_with_node (const char *node)
{
  QuoGist self = { 0 };

  hash_id (&self.subject, node);
  self.timeless = self.subject;
  return self;
}

/* Returns the gist of an untranslated template about @node, without the values of its other
 * placeholders. */
QuoGist
quo_gist_of_template (QuoTrace *trace, guint node, const char *template)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, node, buffer);
  gboolean is_subject = g_str_has_prefix (template, NODE_PLACEHOLDER " ");
  QuoGist self = is_subject ? begin_with_node (name) : (QuoGist){ 0 };

  self.n_words = 1;
  quo_gist_add_clause (&self, template + (is_subject ? strlen (NODE_PLACEHOLDER) : 0), name);
  return self;
}

/* Returns the declared fields of a note, a command or a message, and otherwise NULL. */
const QuoColumn *
quo_event_columns (QuoTrace *trace, const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  if (event->kind == QUO_EVENT_NOTE)
    return declaration->notes[event->what].fields;
  if (event->kind == QUO_EVENT_COMMAND)
    return declaration->commands[event->what].fields;
  if (event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER)
    return quo_declaration_message (declaration, event->what)->fields;
  return NULL;
}

/* Adds what happens at @event, but neither where nor when. */
void
quo_gist_add_event (QuoGist *self, QuoTrace *trace, guint32 event)
{
  QuoEvent decoded;

  quo_trace_read (trace, event, &decoded);

  const QuoColumn *columns = quo_event_columns (trace, &decoded);

  quo_gist_add_number (self, decoded.kind);
  /* An edit of the script renumbers its actions. */
  if (decoded.kind != QUO_EVENT_ACTION)
    quo_gist_add_number (self, decoded.what);
  if (decoded.kind == QUO_EVENT_SEND || decoded.kind == QUO_EVENT_DELIVER)
    quo_gist_add_participant (self, trace, decoded.to);
  for (guint i = 0; columns != NULL && i < decoded.n_values; i++)
    quo_gist_add_value (self, trace, columns[i].type, decoded.values[i]);
}

/* Returns the gist of a sentence that only states @event. */
QuoGist
quo_gist_of_event (QuoTrace *trace, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);
  QuoGist self = { 0 };
  char buffer[32];

  if (kind == QUO_EVENT_NOTE || kind == QUO_EVENT_COMMAND)
    self = begin_with_node (quo_trace_label (trace, quo_trace_node (trace, event), buffer));
  else
    quo_gist_add_participant (&self, trace, quo_trace_node (trace, event));
  quo_gist_add_event (&self, trace, event);
  return self;
}

/* Adds the client of @call, and what it asks for. */
void
quo_gist_add_request (QuoGist *self, QuoTrace *trace, const QuoTraceCall *call)
{
  quo_gist_add_participant (self, trace, call->client);
  quo_gist_add_number (self, call->kind);
  quo_gist_add_value (self, trace, QUO_TYPE_NAME, call->key);
  quo_gist_add_value (self, trace, QUO_TYPE_NAME, call->argument);
  quo_gist_add_value (self, trace, QUO_TYPE_NAME, call->expected);
}

/* Adds how @call ends. Only a success has a value. */
void
quo_gist_add_result (QuoGist *self, QuoTrace *trace, const QuoTraceCall *call)
{
  quo_gist_add_number (self, call->end != QUO_NO_EVENT);
  quo_gist_add_number (self, call->status == QUO_STATUS_UNKNOWN);
  quo_gist_add_number (self, call->status == QUO_STATUS_OK);
  if (call->status == QUO_STATUS_OK)
    quo_gist_add_value (self, trace, QUO_TYPE_NAME, call->result);
}

/* Adds what @fault does, and where. */
void
quo_gist_add_fault (QuoGist *self, QuoTrace *trace, const QuoFaultSpan *fault)
{
  quo_gist_add_number (self, fault->kind);
  quo_gist_add_number (self, fault->amount);
  quo_gist_add_number (self, fault->is_two_way);
  quo_gist_add_participant (self, trace, fault->node);
  quo_gist_add_participant (self, trace, fault->peer);
  for (guint node = 0; fault->sides != NULL && node < quo_trace_n_nodes (trace); node++)
    quo_gist_add_number (self, fault->sides[node]);
}

/* Adds a further sentence. */
void
quo_gist_append (QuoGist *self, const QuoGist *next)
{
  hash_number (&self->timeless, (gint64) next->timeless);
  hash_number (&self->predicate, (gint64) next->predicate);
  self->n_words += next->n_words;
  self->has_inner_node |= next->has_inner_node;
}

gboolean
quo_gist_equal (const QuoGist *self, const QuoGist *other)
{
  return self->timeless == other->timeless && self->predicate == other->predicate;
}

gboolean
quo_gist_equal_but_for_times (const QuoGist *self, const QuoGist *other)
{
  return self->timeless == other->timeless;
}

/* Whether one sentence turns into the other if a reader replaces its subject. A name anywhere else
 * could be taken to stay. */
gboolean
quo_gist_equal_but_for_node (const QuoGist *self, const QuoGist *other)
{
  return self->subject != 0 && !self->has_inner_node && !other->has_inner_node
         && self->predicate == other->predicate;
}
