/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "mongodb-client.h"

#include <glib/gi18n.h>
#include <sys/mman.h>
#include <sys/un.h>
#include <unistd.h>

#define DATABASE   "lab"
#define COLLECTION "registers"

struct _QuoMongoClient
{
  mongoc_client_t *driver;
  char *socket_path;
  gint64 deadline; /* of the current command */
};

/* libmongoc 1.23 has one socket timeout for all commands. This stream wraps the socket and applies
 * the deadline of the current command instead. */
typedef struct
{
  mongoc_stream_t parent;
  mongoc_stream_t *socket;
  const QuoMongoClient *client;
} Stream;

G_DEFINE_AUTOPTR_CLEANUP_FUNC (mongoc_uri_t, mongoc_uri_destroy)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (mongoc_client_session_t, mongoc_client_session_destroy)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (mongoc_session_opt_t, mongoc_session_opts_destroy)

/* When libmongoc is loaded, it creates a shared memory object for its performance counters. The
 * object would outlive a killed process, so its name is removed at once. */
__attribute__ ((constructor)) static void
unlink_counters (void)
{
  g_autofree char *name = g_strdup_printf ("/mongoc-%d", (int) getpid ());

  shm_unlink (name);
}

/* Rounds up, so that a wait does not end before the deadline. */
static gint32
remaining_ms (gint64 deadline)
{
  gint64 remaining = (deadline - g_get_monotonic_time ()) / G_TIME_SPAN_MILLISECOND + 1;

  return (gint32) CLAMP (remaining, 1, G_MAXINT32);
}

/* The driver's handshake passes a timeout of 0, because it polls the socket itself. */
static gint32
stream_timeout_ms (mongoc_stream_t *stream, gint32 timeout_ms)
{
  return timeout_ms == 0 ? 0 : remaining_ms (((Stream *) stream)->client->deadline);
}

static mongoc_stream_t *
stream_socket (mongoc_stream_t *stream)
{
  return ((Stream *) stream)->socket;
}

static ssize_t
stream_readv (mongoc_stream_t *stream,
              mongoc_iovec_t *iov,
              size_t n_iov,
              size_t min_bytes,
              gint32 timeout_ms)
{
  return mongoc_stream_readv (stream_socket (stream), iov, n_iov, min_bytes,
                              stream_timeout_ms (stream, timeout_ms));
}

static ssize_t
stream_writev (mongoc_stream_t *stream, mongoc_iovec_t *iov, size_t n_iov, gint32 timeout_ms)
{
  return mongoc_stream_writev (stream_socket (stream), iov, n_iov,
                               stream_timeout_ms (stream, timeout_ms));
}

static int
stream_close (mongoc_stream_t *stream)
{
  return mongoc_stream_close (stream_socket (stream));
}

static bool
stream_check_closed (mongoc_stream_t *stream)
{
  return mongoc_stream_check_closed (stream_socket (stream));
}

static bool
stream_should_retry (mongoc_stream_t *stream)
{
  return mongoc_stream_should_retry (stream_socket (stream));
}

static void
stream_destroy (mongoc_stream_t *stream)
{
  mongoc_stream_destroy (stream_socket (stream));
  g_free (stream);
}

static mongoc_stream_t *
open_stream (const mongoc_uri_t *uri G_GNUC_UNUSED,
             const mongoc_host_list_t *host G_GNUC_UNUSED,
             void *data,
             bson_error_t *error)
{
  const QuoMongoClient *client = data;
  struct sockaddr_un address = { .sun_family = AF_UNIX };
  mongoc_socket_t *socket = mongoc_socket_new (AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  Stream *stream;

  g_strlcpy (address.sun_path, client->socket_path, sizeof address.sun_path);
  if (socket == NULL
      || mongoc_socket_connect (socket, (struct sockaddr *) &address, sizeof address,
                                client->deadline)
           != 0)
    {
      g_clear_pointer (&socket, mongoc_socket_destroy);
      bson_set_error (error, MONGOC_ERROR_STREAM, MONGOC_ERROR_STREAM_CONNECT, "connect failed");
      return NULL;
    }

  stream = g_new0 (Stream, 1);
  stream->parent = (mongoc_stream_t){
    .destroy = stream_destroy,
    .close = stream_close,
    .writev = stream_writev,
    .readv = stream_readv,
    .get_base_stream = stream_socket,
    .check_closed = stream_check_closed,
    .should_retry = stream_should_retry,
  };
  stream->socket = mongoc_stream_socket_new (socket);
  stream->client = client;
  return &stream->parent;
}

/* Finds a field by a path such as "lastWrite.opTime.t". */
gboolean
quo_mongo_lookup (const bson_t *document, const char *path, bson_iter_t *ret_iter)
{
  bson_iter_t root;

  return bson_iter_init (&root, document) && bson_iter_find_descendant (&root, path, ret_iter);
}

/* Returns NULL if the field is missing or is not a string. */
const char *
quo_mongo_get_text (const bson_t *document, const char *path)
{
  bson_iter_t iter;

  if (!quo_mongo_lookup (document, path, &iter) || !BSON_ITER_HOLDS_UTF8 (&iter))
    return NULL;
  return bson_iter_utf8 (&iter, NULL);
}

/* Returns a number or a boolean, and 0 if the field is missing. */
gint64
quo_mongo_get_number (const bson_t *document, const char *path)
{
  bson_iter_t iter;

  return quo_mongo_lookup (document, path, &iter) ? bson_iter_as_int64 (&iter) : 0;
}

/* Takes the driver's reply, and returns it if the command succeeded. A reply with "ok: 1" can
 * still contain a write error or a write concern error. The driver's own messages are not passed
 * on, because they name a socket that does not exist. */
static bson_t *
check_reply (const QuoMongoClient *self, gboolean succeeded, bson_t *reply, GError **error)
{
  static const char *const paths[]
    = { "errmsg", "writeErrors.0.errmsg", "writeConcernError.errmsg" };
  g_autoptr (bson_t) copy = bson_copy (reply);

  bson_destroy (reply);
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      const char *message = quo_mongo_get_text (copy, paths[i]);

      if (message != NULL)
        {
          g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, message);
          return NULL;
        }
    }
  if (succeeded)
    return g_steal_pointer (&copy);

  if (g_get_monotonic_time () + G_TIME_SPAN_MILLISECOND >= self->deadline)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT, _ ("The request timed out"));
  else
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED,
                         _ ("The connection to the server failed"));
  return NULL;
}

/* Runs a command in the "admin" database. After any error of this or another command, the caller
 * must free the client. A missed deadline is reported as G_IO_ERROR_TIMED_OUT. */
bson_t *
quo_mongo_client_admin (QuoMongoClient *self,
                        const bson_t *command,
                        gint64 deadline,
                        GError **error)
{
  bson_t reply;
  gboolean succeeded;

  self->deadline = deadline;
  succeeded = mongoc_client_command_simple (self->driver, "admin", command, NULL, &reply, NULL);
  return check_reply (self, succeeded, &reply, error);
}

static void
initialize_driver (void)
{
  static gsize is_initialized;

  if (g_once_init_enter (&is_initialized))
    {
      mongoc_init ();
      /* The default handler writes to standard output, which carries the recording. */
      mongoc_log_set_handler (NULL, NULL);
      g_once_init_leave (&is_initialized, TRUE);
    }
}

static mongoc_client_t *
create_driver (gint64 deadline)
{
  /* open_stream () ignores the address. The two long intervals turn off the driver's monitoring. */
  g_autofree char *text = g_strdup_printf (
    "mongodb://%%2Fmongod.sock/?directConnection=true&retryReads=false&retryWrites=false"
    "&serverSelectionTryOnce=true&heartbeatFrequencyMS=3600000&socketCheckIntervalMS=3600000"
    "&connectTimeoutMS=%d",
    remaining_ms (deadline));
  g_autoptr (mongoc_uri_t) uri = NULL;

  initialize_driver ();
  uri = mongoc_uri_new (text);
  g_assert (uri != NULL);
  return mongoc_client_new_from_uri (uri);
}

/* Connects and completes the handshake. */
QuoMongoClient *
quo_mongo_client_new (const char *socket_path, gint64 deadline, GError **error)
{
  g_autoptr (QuoMongoClient) self = g_new0 (QuoMongoClient, 1);
  g_autoptr (bson_t) ping = BCON_NEW ("ping", BCON_INT32 (1));
  g_autoptr (bson_t) reply = NULL;

  self->socket_path = g_strdup (socket_path);
  self->driver = create_driver (deadline);
  mongoc_client_set_stream_initiator (self->driver, open_stream, self);
  reply = quo_mongo_client_admin (self, ping, deadline, error);
  return reply != NULL ? g_steal_pointer (&self) : NULL;
}

void
quo_mongo_client_free (QuoMongoClient *self)
{
  /* After a reset, the driver does not wait for the server to end its sessions. */
  mongoc_client_reset (self->driver);
  mongoc_client_destroy (self->driver);
  g_free (self->socket_path);
  g_free (self);
}

/* A session of the driver belongs to one connection. It continues the client's session by
 * advancing to that session's cluster time and operation time. */
static mongoc_client_session_t *
resume_session (QuoMongoClient *self, const QuoMongoSession *session, bson_t *options)
{
  g_autoptr (mongoc_session_opt_t) settings = mongoc_session_opts_new ();
  g_autoptr (mongoc_client_session_t) resumed = NULL;

  mongoc_session_opts_set_causal_consistency (settings, true);
  resumed = mongoc_client_start_session (self->driver, settings, NULL);
  if (resumed == NULL || !mongoc_client_session_append (resumed, options, NULL))
    return NULL;
  if (session->cluster_time != NULL)
    mongoc_client_session_advance_cluster_time (resumed, session->cluster_time);
  mongoc_client_session_advance_operation_time (resumed, session->timestamp, session->increment);
  return g_steal_pointer (&resumed);
}

static void
save_session (const mongoc_client_session_t *resumed, QuoMongoSession *session)
{
  const bson_t *cluster_time = mongoc_client_session_get_cluster_time (resumed);

  g_clear_pointer (&session->cluster_time, bson_destroy);
  if (cluster_time != NULL)
    session->cluster_time = bson_copy (cluster_time);
  mongoc_client_session_get_operation_time (resumed, &session->timestamp, &session->increment);
}

/* The options contain either a read concern or a write concern. */
static bson_t *
run_command (QuoMongoClient *self,
             const bson_t *command,
             bson_t *options,
             QuoMongoSession *session,
             GError **error)
{
  g_autoptr (mongoc_client_session_t) resumed = NULL;
  bson_t reply;
  gboolean succeeded;

  if (session != NULL)
    {
      resumed = resume_session (self, session, options);
      if (resumed == NULL)
        {
          g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                               _ ("The server cannot start a session"));
          return NULL;
        }
    }

  if (bson_has_field (options, "writeConcern"))
    succeeded = mongoc_client_write_command_with_opts (self->driver, DATABASE, command, options,
                                                       &reply, NULL);
  else
    succeeded = mongoc_client_read_command_with_opts (self->driver, DATABASE, command, NULL,
                                                      options, &reply, NULL);
  if (session != NULL)
    save_session (resumed, session);
  return check_reply (self, succeeded, &reply, error);
}

/* Reads one key, or every key if key is NULL. The session is optional. The reply lists the
 * documents in "cursor.firstBatch", with the key in "_id" and the value in "value". */
bson_t *
quo_mongo_client_find (QuoMongoClient *self,
                       const char *key,
                       const char *read_concern,
                       QuoMongoSession *session,
                       gint64 deadline,
                       GError **error)
{
  g_autoptr (bson_t) filter = key != NULL ? BCON_NEW ("_id", BCON_UTF8 (key)) : bson_new ();
  g_autoptr (bson_t) command = BCON_NEW ("find", COLLECTION, "filter", BCON_DOCUMENT (filter),
                                         "singleBatch", BCON_BOOL (true));
  g_autoptr (bson_t) options
    = BCON_NEW ("readConcern", "{", "level", BCON_UTF8 (read_concern), "}");

  self->deadline = deadline;
  return run_command (self, command, options, session, error);
}

/* Writes one key. w is a number of members or MONGOC_WRITE_CONCERN_W_MAJORITY. */
gboolean
quo_mongo_client_upsert (QuoMongoClient *self,
                         const char *key,
                         const char *value,
                         int w,
                         QuoMongoSession *session,
                         gint64 deadline,
                         GError **error)
{
  g_autoptr (bson_t) update = BCON_NEW ("q", "{", "_id", BCON_UTF8 (key), "}", "u", "{", "value",
                                        BCON_UTF8 (value), "}", "upsert", BCON_BOOL (true));
  g_autoptr (bson_t) command
    = BCON_NEW ("update", COLLECTION, "updates", "[", BCON_DOCUMENT (update), "]");
  g_autoptr (bson_t) options = w == MONGOC_WRITE_CONCERN_W_MAJORITY
                                 ? BCON_NEW ("writeConcern", "{", "w", "majority", "}")
                                 : BCON_NEW ("writeConcern", "{", "w", BCON_INT32 (w), "}");
  g_autoptr (bson_t) reply = NULL;

  self->deadline = deadline;
  reply = run_command (self, command, options, session, error);
  return reply != NULL;
}
