/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node: who answers what, and what others see of it. */

#include "protocol/best-effort/cache-private.h"

/**
 * quo_cache_options:
 * @node: a node
 *
 * Returns: (transfer none): the scenario's options
 */
const QuoCacheOptions *
quo_cache_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/**
 * quo_cache_origin:
 * @node: a node
 *
 * Returns: index of the origin: the option, or the first node
 */
guint
quo_cache_origin (const QuoNode *node)
{
  int origin = quo_cache_options (node)->origin;

  return origin < 0 || (guint) origin >= quo_node_n_nodes (node)
         ? 0 : (guint) origin;
}

/**
 * quo_cache_is_cache:
 * @self: a node's memory
 *
 * Returns: whether somebody else takes its writes
 */
gboolean
quo_cache_is_cache (const QuoCache *self)
{
  return self->role != ROLE_ORIGIN && self->role != ROLE_PEER;
}

static QuoCacheRole
cache_role (QuoNode  *node,
            QuoCache *self)
{
  if (self->fetches->len > 0)
    return ROLE_FETCHING;
  for (guint i = 0; i < self->copies->len; i++)
    if (quo_cache_has_expired (node, &g_array_index (self->copies, QuoCacheCopy, i),
                               0))
      return ROLE_STALE;

  return self->copies->len > 0 ? ROLE_FRESH : ROLE_EMPTY;
}

/**
 * quo_cache_show:
 * @node: a node
 * @self: its memory
 *
 * Says at the end of a step what a cache is: its role and when the next copy of it
 * expires.
 */
void
quo_cache_show (QuoNode  *node,
                QuoCache *self)
{
  QuoTime next = QUO_TIME_NEVER;

  if (!quo_cache_is_cache (self))
    return;

  for (guint i = 0; i < self->copies->len; i++)
    {
      const QuoCacheCopy *copy = &g_array_index (self->copies, QuoCacheCopy, i);

      if (!quo_cache_has_expired (node, copy, 0))
        next = MIN (next, copy->until);
    }
  if (quo_node_get (node, FIELD_EXPIRES) != next)
    quo_node_set (node, FIELD_EXPIRES, next);

  self->role = cache_role (node, self);
  if (quo_node_get (node, FIELD_ROLE) != (gint64) self->role)
    quo_node_set (node, FIELD_ROLE, self->role);
}

/**
 * quo_cache_answer:
 * @node: a node
 * @self: its memory
 * @reader: who asked
 * @version: what it gets
 * @is_hit: from a copy, without asking anybody
 * @is_marked: as one whose time is over; the note stands for the "Age" field that
 *   goes with it (RFC 9111, sections 4.2.4 and 5.1)
 */
void
quo_cache_answer (QuoNode               *node,
                  QuoCache              *self,
                  const QuoCacheReader  *reader,
                  const QuoCacheVersion *version,
                  gboolean               is_hit,
                  gboolean               is_marked)
{
  QuoTime now = quo_node_now (node);

  is_marked = is_marked && !quo_node_has_fault (node, FAULT_SILENT_STALE);
  quo_node_tell (node, &(QuoCacheFact) {
    FACT_ANSWERED, *version, now, .waited = MAX (0, now - reader->since),
    .is_hit = is_hit, .is_marked = is_marked
  });
  if (is_marked)
    {
      const QuoCacheCopy *copy = quo_cache_find (self, version->key);
      const gint64 note[] = { version->key, version->value, now - copy->since };

      quo_node_note (node, NOTE_STALE, note);
    }
  quo_node_reply (node, (guint) reader->client, reader->serial, QUO_STATUS_OK,
                  version->value);
}

static void
init (QuoNode  *node,
      QuoCache *self,
      gboolean  is_restart)
{
  const QuoCacheOptions *options = quo_cache_options (node);

  self->index = quo_node_index (node);
  self->n_nodes = quo_node_n_nodes (node);
  self->copies = g_array_new (FALSE, FALSE, sizeof (QuoCacheCopy));
  self->fetches = g_array_new (FALSE, FALSE, sizeof (QuoCacheFetch));
  self->readers = g_array_new (FALSE, FALSE, sizeof (QuoCacheReader));

  self->role = options->writers == WRITERS_ANY ? ROLE_PEER
               : quo_cache_origin (node) == self->index ? ROLE_ORIGIN : ROLE_EMPTY;
  if (self->role != ROLE_EMPTY)
    {
      quo_node_set (node, FIELD_ROLE, self->role);
      quo_cache_load (node, self, is_restart);
    }
}

/**
 * quo_cache_start:
 * @node: a node
 * @state: its memory, zeroed
 */
void
quo_cache_start (QuoNode  *node,
                 gpointer  state)
{
  init (node, state, FALSE);
}

/**
 * quo_cache_restart:
 * @node: a node that comes back
 * @state: its memory, zeroed
 *
 * A cache and a peer begin with nothing, the origin with what its disk has. Nobody
 * tells them what they have missed.
 */
void
quo_cache_restart (QuoNode  *node,
                   gpointer  state)
{
  init (node, state, TRUE);
}

/**
 * quo_cache_receive:
 * @node: a node
 * @state: its memory
 * @message: what has arrived
 */
void
quo_cache_receive (QuoNode          *node,
                   gpointer          state,
                   const QuoMessage *message)
{
  QuoCache *self = state;

  switch (message->kind)
    {
    case MESSAGE_UPDATE:
      quo_cache_updated (node, self, message);
      break;
    case MESSAGE_INVALIDATE:
      quo_cache_invalidated (node, self, message);
      break;
    case MESSAGE_FETCH:
      quo_cache_fetched (node, self, message);
      break;
    case MESSAGE_VALUE:
    case MESSAGE_NOTHING:
      quo_cache_filled (node, self, message);
      break;
    default:
      break;
    }
  quo_cache_show (node, self);
}

/**
 * quo_cache_timeout:
 * @node: a node
 * @state: its memory
 * @timer: which one
 * @arg: of which fetch, or of which filling of a copy
 */
void
quo_cache_timeout (QuoNode  *node,
                   gpointer  state,
                   guint     timer,
                   gint64    arg)
{
  QuoCache *self = state;

  if (timer == TIMER_FETCH)
    quo_cache_gave_up (node, self, arg);
  else
    quo_cache_expire (node, self, arg);
  quo_cache_show (node, self);
}

/**
 * quo_cache_request:
 * @node: a node
 * @state: its memory
 * @op: what a client asks for
 */
void
quo_cache_request (QuoNode     *node,
                   gpointer     state,
                   const QuoOp *op)
{
  QuoCache *self = state;

  switch (op->kind)
    {
    case QUO_OP_READ:
      quo_cache_read (node, self, op);
      break;
    case QUO_OP_WRITE:
    case QUO_OP_REMOVE:
      if (quo_cache_is_cache (self))
        quo_node_redirect (node, op->client, op->serial,
                           (int) quo_cache_origin (node));
      else
        quo_cache_write (node, self, op);
      break;
    case QUO_OP_CAS:
    case QUO_OP_ADD:
    case QUO_OP_APPEND:
    case QUO_OP_TRANSACTION:
    default:
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
      break;
    }
  quo_cache_show (node, self);
}

/**
 * quo_cache_clear:
 * @state: a #QuoCache
 */
void
quo_cache_clear (gpointer state)
{
  QuoCache *self = state;

  g_clear_pointer (&self->copies, g_array_unref);
  quo_map_clear (&self->places);
  quo_map_clear (&self->seen);
  quo_map_clear (&self->answered);
  g_clear_pointer (&self->fetches, g_array_unref);
  g_clear_pointer (&self->readers, g_array_unref);
  quo_map_clear (&self->waiting);
}
