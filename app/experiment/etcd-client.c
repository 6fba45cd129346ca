/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "etcd-client.h"

#include "json/members.h"
#include "json/print.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n.h>
#include <libsoup/soup.h>

struct _QuoEtcdClient
{
  GMainContext *context;
  SoupSession *session;
  gboolean was_sent;
};

/* The client connects when it sends a request. */
QuoEtcdClient *
quo_etcd_client_new (const char *socket_path)
{
  QuoEtcdClient *self = g_new0 (QuoEtcdClient, 1);
  g_autoptr (GSocketAddress) address = g_unix_socket_address_new (socket_path);

  self->context = g_main_context_new ();
  g_main_context_push_thread_default (self->context);
  self->session = soup_session_new_with_options ("remote-connectable", address, "proxy-resolver",
                                                 NULL, "timeout", 0U, "idle-timeout", 0U, NULL);
  g_main_context_pop_thread_default (self->context);
  return self;
}

void
quo_etcd_client_free (QuoEtcdClient *self)
{
  g_main_context_push_thread_default (self->context);
  soup_session_abort (self->session);
  while (g_main_context_iteration (self->context, FALSE))
    continue;
  g_object_unref (self->session);
  g_main_context_pop_thread_default (self->context);
  g_main_context_unref (self->context);
  g_free (self);
}

static void
on_starting (QuoEtcdClient *self)
{
  self->was_sent = TRUE;
}

static gboolean
on_deadline (gpointer cancellable)
{
  g_cancellable_cancel (cancellable);
  return G_SOURCE_REMOVE;
}

static void
on_finished (GObject *session G_GNUC_UNUSED, GAsyncResult *result, gpointer ret_result)
{
  *(GAsyncResult **) ret_result = g_object_ref (result);
}

/* The blocking calls of libsoup count their timeout in whole seconds, so this function runs an
 * asynchronous call until the deadline. */
static GBytes *
exchange (QuoEtcdClient *self, SoupMessage *message, gint64 deadline, GError **error)
{
  gint64 remaining_ms = MAX (deadline - g_get_monotonic_time (), 0) / G_TIME_SPAN_MILLISECOND;
  g_autoptr (GSource) timer = g_timeout_source_new ((guint) remaining_ms);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GAsyncResult) result = NULL;
  g_autoptr (GError) failure = NULL;
  GBytes *response;

  g_main_context_push_thread_default (self->context);
  g_source_set_callback (timer, on_deadline, cancellable, NULL);
  g_source_attach (timer, self->context);
  soup_session_send_and_read_async (self->session, message, G_PRIORITY_DEFAULT, cancellable,
                                    on_finished, &result);
  while (result == NULL)
    g_main_context_iteration (self->context, TRUE);
  g_source_destroy (timer);
  response = soup_session_send_and_read_finish (self->session, result, &failure);
  g_main_context_pop_thread_default (self->context);

  /* The messages of GIO are not passed on, because they may contain the path of the socket. */
  if (response == NULL && g_cancellable_is_cancelled (cancellable))
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT, _ ("The request timed out"));
  else if (response == NULL)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_CLOSED,
                         self->was_sent ? _ ("The server closed the connection")
                                        : _ ("The server refused the connection"));
  return response;
}

static QuoJson *
parse_response (guint status, GBytes *response, GError **error)
{
  gsize size;
  const char *data = g_bytes_get_data (response, &size);
  g_autofree char *text = g_strndup (size > 0 ? data : "", size);
  g_autoptr (QuoJson) json = quo_json_from_line (g_strchomp (text));
  gboolean is_object = json != NULL && quo_json_kind (json) == QUO_JSON_OBJECT;
  const char *reason = is_object ? quo_json_get_text (json, "message") : NULL;

  if (status == SOUP_STATUS_OK && is_object)
    return g_steal_pointer (&json);

  if (reason != NULL)
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, reason);
  else
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                 _ ("Unexpected response with HTTP status %u"), status);
  return NULL;
}

/* Sends one request to a method such as "kv/put", and returns the response object. A missed
 * deadline is reported as G_IO_ERROR_TIMED_OUT. */
QuoJson *
quo_etcd_client_post (QuoEtcdClient *self,
                      const char *method,
                      const char *body,
                      gint64 deadline,
                      GError **error)
{
  g_autofree char *uri = g_strconcat ("http://localhost/v3/", method, NULL);
  g_autoptr (SoupMessage) message = soup_message_new (SOUP_METHOD_POST, uri);
  g_autoptr (GBytes) request = g_bytes_new (body, strlen (body));
  g_autoptr (GBytes) response = NULL;
  gboolean is_write = g_str_equal (method, "kv/put");

  /* libsoup repeats a request only if it is idempotent and a reused connection was closed. A write
   * is a POST on a new connection, so it is sent at most once. */
  soup_message_add_flags (message, SOUP_MESSAGE_NO_REDIRECT);
  soup_message_add_flags (message,
                          is_write ? SOUP_MESSAGE_NEW_CONNECTION : SOUP_MESSAGE_IDEMPOTENT);
  if (is_write)
    soup_message_headers_append (soup_message_get_request_headers (message), "Connection", "close");
  soup_message_set_request_body_from_bytes (message, "application/json", request);

  self->was_sent = FALSE;
  g_signal_connect_swapped (message, "starting", G_CALLBACK (on_starting), self);
  response = exchange (self, message, deadline, error);
  g_signal_handlers_disconnect_by_data (message, self);
  if (response == NULL)
    return NULL;
  return parse_response (soup_message_get_status (message), response, error);
}

/* Whether any part of the last request may have reached the server. */
gboolean
quo_etcd_client_was_sent (QuoEtcdClient *self)
{
  return self->was_sent;
}
