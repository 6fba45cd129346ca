/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/offset-log.h"

#include "base/each.h"
#include "base/gettext.h"

#include <inttypes.h>

/* The range excludes its end. */
typedef struct
{
  gint64 first;
  gint64 end;
  guint client;
  gint64 serial;
} Gap;

void
quo_offset_log_clear (QuoOffsetLog *self)
{
  g_clear_pointer (&self->entries, g_array_unref);
  g_clear_pointer (&self->gaps, g_array_unref);
  quo_map_clear (&self->messages);
  quo_map_clear (&self->polled);
  quo_map_clear (&self->n_sends);
  quo_map_clear (&self->refused);
  quo_map_clear (&self->positions);
  quo_map_clear (&self->sent);
}

static void
append (GArray **array, gconstpointer item, guint size)
{
  if (*array == NULL)
    *array = g_array_new (FALSE, FALSE, size);
  g_array_append_vals (*array, item, 1);
}

/* Takes @text. */
static void
reject (const QuoOffsetLog *self,
        const QuoLogResponse *response,
        QuoLogAnomaly anomaly,
        guint32 other,
        char *text)
{
  response->report (response->data, self->key, anomaly, other, text);
  g_free (text);
}

static const char *
text_of (const QuoLogResponse *response, gint64 message)
{
  return response->message_text (response->data, message);
}

static guint32
find_conflict (const QuoOffsetLog *self, gint64 offset, gint64 message)
{
  quo_each (const QuoLogEntry, other, self->entries)
    if ((other->offset == offset) != (other->message == message))
      return other->call;

  return QUO_LOG_NO_CALL;
}

/**
 * quo_offset_log_request_send:
 *
 * Records that a client has tried to send @message, which may therefore get one offset.
 */
void
quo_offset_log_request_send (QuoOffsetLog *self, gint64 message)
{
  quo_map_set (&self->n_sends, message, quo_map_get (&self->n_sends, message) + 1);
}

/**
 * quo_offset_log_refuse_send:
 *
 * Records that a send of @message definitely failed, so that no poll may return it.
 */
void
quo_offset_log_refuse_send (QuoOffsetLog *self, const QuoLogResponse *response, gint64 message)
{
  gint64 n_sends = quo_map_get (&self->n_sends, message);

  if (n_sends <= 0)
    reject (self, response, QUO_LOG_INVENTED, QUO_LOG_NO_CALL,
            g_strdup_printf (_ (
                               "aborted read: the send failed, but a poll has returned message %s"),
                             text_of (response, message)));
  quo_map_set (&self->n_sends, message, n_sends - 1);
  quo_map_set (&self->refused, message, TRUE);
}

/**
 * quo_offset_log_learn:
 * @offset: from 0 to G_MAXINT64 - 1
 *
 * Records that @message has @offset, without moving the client.
 */
void
quo_offset_log_learn (QuoOffsetLog *self,
                      const QuoLogResponse *response,
                      gint64 offset,
                      gint64 message)
{
  const char *text = text_of (response, message);
  const gint64 *known = quo_map_find (&self->messages, offset);
  gint64 *n_sends = quo_map_find (&self->n_sends, message);

  if (known != NULL && *known != message)
    reject (self, response, QUO_LOG_CONFLICT, find_conflict (self, offset, message),
            g_strdup_printf (_ ("offset %" PRId64 " is assigned to both message %s and message %s"),
                             offset, text, text_of (response, *known)));
  if (known != NULL)
    return;

  if (n_sends == NULL)
    reject (self, response, QUO_LOG_INVENTED, QUO_LOG_NO_CALL,
            g_strdup_printf (_ ("message “%s” was never sent to this key"), text));
  else if (*n_sends == 0 && quo_map_contains (&self->refused, message))
    reject (self, response, QUO_LOG_INVENTED, QUO_LOG_NO_CALL,
            g_strdup_printf (_ ("aborted read: the send of message %s failed"), text));
  else if (--*n_sends < 0)
    reject (self, response, QUO_LOG_CONFLICT, find_conflict (self, offset, message),
            g_strdup_printf (_ ("offset %" PRId64 " is assigned to message %s, which already has "
                                "another offset"),
                             offset, text));
  quo_map_set (&self->messages, offset, message);
  append (&self->entries, &(QuoLogEntry){ offset, message, response->call }, sizeof (QuoLogEntry));
  self->end = MAX (self->end, offset + 1);
  quo_each (const Gap, gap, self->gaps)
    if (offset >= gap->first && offset < gap->end)
      reject (self, response, QUO_LOG_SKIPPED, QUO_LOG_NO_CALL,
              g_strdup_printf (_ ("offset %" PRId64 " holds message %s, but a poll by %s (msg_id "
                                  "%" PRId64 ") skipped that offset"),
                               offset, text, response->client_text (response->data, gap->client),
                               gap->serial));
}

/**
 * quo_offset_log_skip:
 *
 * Records that the offsets from @first to @end, which is excluded, must be unused.
 */
void
quo_offset_log_skip (QuoOffsetLog *self, const QuoLogResponse *response, gint64 first, gint64 end)
{
  append (&self->gaps, &(Gap){ first, end, response->client, response->serial }, sizeof (Gap));
  quo_each (const QuoLogEntry, entry, self->entries)
    if (entry->offset >= first && entry->offset < end)
      {
        reject (self, response, QUO_LOG_SKIPPED, entry->call,
                g_strdup_printf (_ ("the poll returned offset %" PRId64
                                    " but skipped message %s at "
                                    "offset %" PRId64),
                                 end, text_of (response, entry->message), entry->offset));
        return;
      }
}

/* Moves the client's entry of @next behind @offset, and returns where it was. */
static gint64
advance (QuoOffsetLog *self, const QuoLogResponse *response, QuoMap *next, gint64 offset)
{
  gint64 lowest = quo_map_get (next, response->client);

  if (offset < lowest)
    reject (self, response, QUO_LOG_NONMONOTONIC, QUO_LOG_NO_CALL,
            g_strdup_printf (_ ("the offset is %" PRId64 " but must be at least %" PRId64), offset,
                             lowest));
  quo_map_set (next, response->client, offset + 1);

  return lowest;
}

/**
 * quo_offset_log_send:
 *
 * Records an acknowledged send. The offsets of one client's sends must rise.
 */
void
quo_offset_log_send (QuoOffsetLog *self,
                     const QuoLogResponse *response,
                     gint64 offset,
                     gint64 message)
{
  advance (self, response, &self->sent, offset);
  quo_offset_log_learn (self, response, offset, message);
}

/**
 * quo_offset_log_poll:
 *
 * Records one message of a poll, which must be the next from the client's position.
 */
void
quo_offset_log_poll (QuoOffsetLog *self,
                     const QuoLogResponse *response,
                     gint64 offset,
                     gint64 message)
{
  gint64 position = advance (self, response, &self->positions, offset);

  if (offset > position)
    quo_offset_log_skip (self, response, position, offset);
  quo_offset_log_learn (self, response, offset, message);
  quo_map_set (&self->polled, offset, TRUE);
  self->polled_end = MAX (self->polled_end, offset + 1);
}
