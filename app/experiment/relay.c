/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each listener and each connection has a thread. A cut applies to the direction in which the bytes
 * flow, whichever side dialled. It holds the bytes and the end of the stream until the link is
 * restored, because dropping part of a stream would corrupt it.
 */

#include "relay.h"

#include <errno.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#define CONNECTIONS_MAX 2048

struct _QuoExperimentRelay
{
  const QuoExperimentRelayFuncs *funcs;
  gpointer data;
  GPtrArray *listeners;

  GMutex lock; /* protects the members below */
  GCond connection_closed;
  GPtrArray *connections;
  gboolean is_stopping;
  guint32 cut;
  gint64 latency_us[QUO_EXPERIMENT_NODES_MAX][QUO_EXPERIMENT_NODES_MAX];
};

typedef struct
{
  QuoExperimentRelay *relay;
  GThread *thread;
  int fd;
  int caller;
  guint node;
  char *target_path;
  guint16 target_port;
} Listener;

/* A chunk without bytes is the end of the stream. */
typedef struct
{
  gint64 due;
  gsize length;
  gsize sent;
  char bytes[];
} Chunk;

/* One side of a connection, with the bytes that it has sent and the other side has not received. */
typedef struct
{
  int fd;
  guint node;
  GQueue chunks;
  gsize size;
  gint64 latency_us;
  gboolean is_cut;
  gboolean has_ended;
  gboolean is_done;
} Side;

typedef struct
{
  const Listener *listener;
  int wake;
  Side sides[2]; /* the caller and the target */
} Connection;

static void
enqueue (Side *side, const char *bytes, gsize length)
{
  Chunk *chunk = g_malloc (sizeof (Chunk) + length);

  *chunk = (Chunk){ .due = g_get_monotonic_time () + side->latency_us, .length = length };
  memcpy (chunk->bytes, bytes, length);
  g_queue_push_tail (&side->chunks, chunk);
  side->size += sizeof (Chunk) + sizeof (GList) + length;
  side->has_ended = length == 0;
}

static gboolean
can_receive (const Side *side)
{
  return side->fd >= 0 && !side->has_ended && !side->is_done
         && side->size < QUO_EXPERIMENT_RELAY_QUEUE_BYTES_MAX;
}

/* Sends the chunks that are due, and lowers @next_due to the time of the next one. Returns TRUE if
 * the receiver's buffer is full. */
static gboolean
deliver (Side *from, const Side *to, gint64 *next_due)
{
  Chunk *chunk;

  while (!from->is_cut && !from->is_done && (chunk = g_queue_peek_head (&from->chunks)) != NULL)
    {
      gssize sent;

      if (chunk->due > g_get_monotonic_time ())
        {
          *next_due = MIN (*next_due, chunk->due);
          break;
        }
      if (chunk->length == 0)
        {
          shutdown (to->fd, SHUT_WR);
          from->is_done = TRUE;
          break;
        }

      sent = send (to->fd, chunk->bytes + chunk->sent, chunk->length - chunk->sent, MSG_NOSIGNAL);
      if (sent < 0)
        {
          from->is_done = errno != EAGAIN && errno != EINTR;
          return !from->is_done;
        }
      chunk->sent += (gsize) sent;
      if (chunk->sent == chunk->length)
        {
          from->size -= sizeof (Chunk) + sizeof (GList) + chunk->length;
          g_free (g_queue_pop_head (&from->chunks));
        }
    }
  return FALSE;
}

/* Copies the state of both links. Returns FALSE if the relay is stopping. */
static gboolean
update_links (Connection *self)
{
  QuoExperimentRelay *relay = self->listener->relay;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&relay->lock);

  for (guint i = 0; i < 2; i++)
    {
      guint from = self->sides[i].node;
      guint to = self->sides[1 - i].node;

      self->sides[i].is_cut = from != to && (relay->cut & QUO_EXPERIMENT_LINK (from, to)) != 0;
      self->sides[i].latency_us = from != to ? relay->latency_us[from][to] : 0;
    }
  return !relay->is_stopping;
}

static void
receive (Connection *self, Side *side)
{
  char bytes[65536];
  gssize length = read (side->fd, bytes, sizeof bytes);

  if (length < 0 && (errno == EAGAIN || errno == EINTR))
    return;
  /* Bytes that were sent after a change of latency must see that change. */
  update_links (self);
  enqueue (side, bytes, (gsize) MAX (length, 0));
}

/* If the target is down, the caller sees the end of the stream once the return link allows it. */
static void
dial_target (Connection *self)
{
  const Listener *listener = self->listener;
  QuoExperimentAddress target = { listener->target_path, listener->target_port };

  self->sides[1].fd = listener->relay->funcs->dial (listener->relay->data, listener->node, target);
  if (self->sides[1].fd < 0)
    {
      self->sides[0].is_done = TRUE;
      enqueue (&self->sides[1], "", 0);
    }
}

static void
wait_for_activity (Connection *self, const gboolean is_blocked[2], gint64 next_due)
{
  gint64 wait_us = CLAMP (next_due - g_get_monotonic_time (), 0, (gint64) 60 * G_USEC_PER_SEC);
  struct timespec timeout = { wait_us / G_USEC_PER_SEC, wait_us % G_USEC_PER_SEC * 1000 };
  struct pollfd fds[3] = { [2] = { self->wake, POLLIN } };
  eventfd_t count;

  for (guint i = 0; i < 2; i++)
    {
      fds[i].events = (short) ((can_receive (&self->sides[i]) ? POLLIN : 0)
                               | (is_blocked[1 - i] ? POLLOUT : 0));
      fds[i].fd = fds[i].events != 0 ? self->sides[i].fd : -1;
    }
  ppoll (fds, G_N_ELEMENTS (fds), &timeout, NULL);
  eventfd_read (self->wake, &count);
}

static void
pump (Connection *self)
{
  Side *sides = self->sides;

  while (update_links (self))
    {
      gint64 next_due = G_MAXINT64;
      gboolean is_blocked[2];

      if (sides[1].fd < 0 && !sides[0].is_done && !sides[0].is_cut)
        dial_target (self);
      for (guint i = 0; i < 2; i++)
        if (can_receive (&sides[i]))
          receive (self, &sides[i]);

      /* Bytes that were sent after a cut must see that cut. */
      update_links (self);
      for (guint i = 0; i < 2; i++)
        is_blocked[i] = sides[1 - i].fd >= 0 && deliver (&sides[i], &sides[1 - i], &next_due);
      if (sides[0].is_done && sides[1].is_done)
        return;
      wait_for_activity (self, is_blocked, next_due);
    }
}

static int
find_caller (const Listener *listener, int fd)
{
  QuoExperimentOwner owner;

  if (!quo_experiment_find_peer (fd, &owner))
    return -1;
  if (listener->caller != QUO_EXPERIMENT_ANY_CALLER)
    return listener->caller;
  return listener->relay->funcs->identify (listener->relay->data, owner);
}

static gpointer
run_connection (gpointer data)
{
  g_autofree Connection *self = data;
  QuoExperimentRelay *relay = self->listener->relay;
  int caller = find_caller (self->listener, self->sides[0].fd);

  if (caller >= 0)
    {
      self->sides[0].node = (guint) caller;
      pump (self);
    }
  for (guint i = 0; i < 2; i++)
    {
      if (self->sides[i].fd >= 0)
        close (self->sides[i].fd);
      g_queue_clear_full (&self->sides[i].chunks, g_free);
    }

  g_mutex_lock (&relay->lock);
  g_ptr_array_remove_fast (relay->connections, self);
  close (self->wake);
  g_cond_signal (&relay->connection_closed);
  g_mutex_unlock (&relay->lock);
  return NULL;
}

static void
add_connection (const Listener *listener, int fd)
{
  QuoExperimentRelay *relay = listener->relay;
  Connection *self = g_new (Connection, 1);
  GThread *thread = NULL;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&relay->lock);

  *self = (Connection){ .listener = listener,
                        .wake = eventfd (0, EFD_NONBLOCK | EFD_CLOEXEC),
                        .sides = { { .fd = fd }, { .fd = -1, .node = listener->node } } };
  if (self->wake >= 0 && relay->connections->len < CONNECTIONS_MAX)
    thread = g_thread_try_new ("relay", run_connection, self, NULL);
  if (thread != NULL)
    {
      g_ptr_array_add (relay->connections, self);
      g_thread_unref (thread);
      return;
    }
  if (self->wake >= 0)
    close (self->wake);
  close (fd);
  g_free (self);
}

/* Accepts connections until quo_experiment_relay_free () shuts the socket down. */
static gpointer
run_listener (gpointer data)
{
  const Listener *listener = data;
  struct pollfd watch = { listener->fd, POLLIN };

  while (poll (&watch, 1, -1) < 0 || (watch.revents & POLLHUP) == 0)
    {
      int fd = quo_experiment_accept (listener->fd);

      if (fd >= 0)
        add_connection (listener, fd);
      else
        g_usleep (1000);
    }
  return NULL;
}

static void
wake_connections (QuoExperimentRelay *self)
{
  for (guint i = 0; i < self->connections->len; i++)
    eventfd_write (((Connection *) self->connections->pdata[i])->wake, 1);
}

static void
listener_free (gpointer data)
{
  Listener *listener = data;

  close (listener->fd);
  g_free (listener->target_path);
  g_free (listener);
}

QuoExperimentRelay *
quo_experiment_relay_new (const QuoExperimentRelayFuncs *funcs, gpointer data)
{
  QuoExperimentRelay *self = g_new0 (QuoExperimentRelay, 1);

  self->funcs = funcs;
  self->data = data;
  self->listeners = g_ptr_array_new_with_free_func (listener_free);
  self->connections = g_ptr_array_new ();
  g_mutex_init (&self->lock);
  g_cond_init (&self->connection_closed);
  return self;
}

void
quo_experiment_relay_free (QuoExperimentRelay *self)
{
  for (guint i = 0; i < self->listeners->len; i++)
    {
      Listener *listener = self->listeners->pdata[i];

      shutdown (listener->fd, SHUT_RDWR);
      g_thread_join (listener->thread);
    }

  g_mutex_lock (&self->lock);
  self->is_stopping = TRUE;
  wake_connections (self);
  while (self->connections->len > 0)
    g_cond_wait (&self->connection_closed, &self->lock);
  g_mutex_unlock (&self->lock);

  g_ptr_array_unref (self->listeners);
  g_ptr_array_unref (self->connections);
  g_cond_clear (&self->connection_closed);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* See quo_experiment_cluster_relay (). */
gboolean
quo_experiment_relay_listen (QuoExperimentRelay *self,
                             QuoExperimentAddress front,
                             int caller,
                             guint node,
                             QuoExperimentAddress target,
                             GError **error)
{
  int fd = quo_experiment_listen (front, error);
  Listener *listener;

  if (fd < 0)
    return FALSE;
  listener = g_new (Listener, 1);
  *listener = (Listener){ .relay = self,
                          .fd = fd,
                          .caller = caller,
                          .node = node,
                          .target_path = g_strdup (target.path),
                          .target_port = target.port };
  listener->thread = g_thread_new ("listener", run_listener, listener);
  g_ptr_array_add (self->listeners, listener);
  return TRUE;
}

guint32
quo_experiment_relay_cut (QuoExperimentRelay *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return self->cut;
}

/* @cut has a QUO_EXPERIMENT_LINK () bit for every directed link that is cut from now on. */
void
quo_experiment_relay_set_cut (QuoExperimentRelay *self, guint32 cut)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  self->cut = cut;
  wake_connections (self);
}

/* The latency applies to bytes that are sent from now on. They never overtake earlier ones. */
void
quo_experiment_relay_set_latency (QuoExperimentRelay *self, guint from, guint to, QuoTime latency)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  self->latency_us[from][to] = latency / QUO_MICROSECOND;
}
