/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sockets.h"

#include "errors.h"

#include <arpa/inet.h>
#include <errno.h>
#include <glib/gi18n.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/un.h>
#include <unistd.h>

/* The range is below Linux's ephemeral ports. It contains no default port of etcd (2379, 2380),
 * PostgreSQL (5432), Redis (6379, 16379, 26379) or MongoDB (27017 to 27020). */
#define PORT_MIN 20000
#define PORT_END 26000

typedef union
{
  struct sockaddr any;
  struct sockaddr_in tcp;
  struct sockaddr_un local;
} Address;

static struct sockaddr_in
loopback (guint16 port)
{
  return (struct sockaddr_in){ .sin_family = AF_INET,
                               .sin_port = htons (port),
                               .sin_addr.s_addr = htonl (INADDR_LOOPBACK) };
}

static void
disable_nagle (int fd)
{
  const int on = 1;

  setsockopt (fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

/* Creates a socket, and calls bind () or connect () on it. Returns -1 and sets errno on failure. */
static int
open_socket (QuoExperimentAddress address, gboolean binds)
{
  Address native = { .local.sun_family = AF_UNIX };
  socklen_t length = address.path != NULL ? sizeof native.local : sizeof native.tcp;
  const gsize path_size = sizeof native.local.sun_path;
  int fd;

  if (address.path == NULL)
    native.tcp = loopback (address.port);
  else if (g_strlcpy (native.local.sun_path, address.path, path_size) >= path_size)
    {
      errno = ENAMETOOLONG;
      return -1;
    }

  fd = socket (native.any.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (fd >= 0 && (binds ? bind (fd, &native.any, length) : connect (fd, &native.any, length)) != 0
      && errno != EINPROGRESS)
    {
      int code = errno;

      close (fd);
      errno = code;
      return -1;
    }
  return fd;
}

/* Claims a name in the abstract namespace, which keeps other invocations from choosing the same
 * port before the server has bound it. The socket never listens. */
static int
claim_port (guint16 port)
{
  Address name = { .local.sun_family = AF_UNIX };
  int fd = socket (AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

  g_snprintf (name.local.sun_path + 1, sizeof name.local.sun_path - 1, "quorate-lab-%u", port);
  if (fd >= 0 && bind (fd, &name.any, sizeof name.local) != 0)
    {
      close (fd);
      return -1;
    }
  return fd;
}

/* Returns a free port, or 0. The caller closes the reservation when it no longer needs the port. */
guint16
quo_experiment_reserve_port (int *ret_reservation, GError **error)
{
  for (guint attempt = 0; attempt < 1000; attempt++)
    {
      guint16 port = (guint16) g_random_int_range (PORT_MIN, PORT_END);
      int claim = claim_port (port);
      int probe = claim >= 0 ? open_socket ((QuoExperimentAddress){ .port = port }, TRUE) : -1;

      if (probe >= 0)
        {
          close (probe);
          *ret_reservation = claim;
          return port;
        }
      if (claim >= 0)
        close (claim);
    }
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_ADDRESS_IN_USE,
               _ ("No local port between %d and %d is free"), PORT_MIN, PORT_END - 1);
  return 0;
}

int
quo_experiment_listen (QuoExperimentAddress address, GError **error)
{
  int fd = open_socket (address, TRUE);

  if (fd >= 0 && listen (fd, SOMAXCONN) == 0)
    return fd;
  if (address.path != NULL)
    quo_experiment_set_errno (error, errno, _ ("Could not listen on %s"), address.path);
  else
    quo_experiment_set_errno (error, errno, _ ("Could not listen on port %u"), address.port);
  if (fd >= 0)
    close (fd);
  return -1;
}

int
quo_experiment_accept (int listener)
{
  int fd = accept4 (listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

  if (fd >= 0)
    disable_nagle (fd);
  return fd;
}

int
quo_experiment_dial (QuoExperimentAddress address, gint64 deadline, GError **error)
{
  struct pollfd watch = { open_socket (address, FALSE), POLLOUT };
  int code = watch.fd < 0 ? errno : ETIMEDOUT;
  gint64 timeout_ms = (deadline - g_get_monotonic_time () + 999) / 1000;
  socklen_t length = sizeof code;

  if (watch.fd >= 0 && poll (&watch, 1, (int) CLAMP (timeout_ms, 0, G_MAXINT)) > 0)
    getsockopt (watch.fd, SOL_SOCKET, SO_ERROR, &code, &length);
  if (code != 0)
    {
      quo_experiment_set_errno (error, code, _ ("Could not connect to the server"));
      if (watch.fd >= 0)
        close (watch.fd);
      return -1;
    }
  disable_nagle (watch.fd);
  return watch.fd;
}

/* Asks the kernel for the TCP socket with the given ends, or else for the listener at @local. See
 * sock_diag(7). Returns 0 or an errno value, which is ENOENT if there is no such socket. */
static int
look_up (struct sockaddr_in local, struct sockaddr_in remote, struct inet_diag_msg *ret_socket)
{
  struct
  {
    struct nlmsghdr header;
    struct inet_diag_req_v2 body;
  } request = {
    { .nlmsg_len = sizeof request,
      .nlmsg_type = SOCK_DIAG_BY_FAMILY,
      .nlmsg_flags = NLM_F_REQUEST },
    { .sdiag_family = AF_INET,
      .sdiag_protocol = IPPROTO_TCP,
      .idiag_states = G_MAXUINT32,
      .id = { .idiag_sport = local.sin_port,
              .idiag_dport = remote.sin_port,
              .idiag_src = { local.sin_addr.s_addr },
              .idiag_dst = { remote.sin_addr.s_addr },
              .idiag_cookie = { INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE } } },
  };
  struct
  {
    struct nlmsghdr header;
    union
    {
      struct inet_diag_msg socket;
      struct nlmsgerr error;
    };
  } response = { 0 };
  int fd = socket (AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  int code = 0;

  if (fd < 0)
    return errno;
  if (send (fd, &request, sizeof request, 0) < 0 || recv (fd, &response, sizeof response, 0) < 0)
    code = errno;
  else if (response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY)
    code = response.error.error < 0 ? -response.error.error : EPROTO;
  close (fd);
  *ret_socket = response.socket;
  return code;
}

/* Finds the socket that would accept a connection to a loopback port. */
gboolean
quo_experiment_find_listener (guint16 port, QuoExperimentOwner *ret_owner, GError **error)
{
  struct inet_diag_msg found = { 0 };
  int code = look_up (loopback (port), (struct sockaddr_in){ 0 }, &found);

  if (code == ENOENT)
    return quo_experiment_set_errno (error, ECONNREFUSED, _ ("Could not connect to the server"));
  if (code != 0)
    return quo_experiment_set_errno (error, code, _ ("Could not identify the owner of port %u"),
                                     port);
  *ret_owner = (QuoExperimentOwner){ .inode = found.idiag_inode };
  return TRUE;
}

/* Finds the other end of a Unix connection, or of an accepted TCP connection. Returns FALSE unless
 * that end belongs to this user. */
gboolean
quo_experiment_find_peer (int fd, QuoExperimentOwner *ret_owner)
{
  Address here = { 0 };
  Address there = { 0 };
  struct inet_diag_msg found = { 0 };
  struct ucred peer = { 0 };

  if (getsockname (fd, &here.any, &(socklen_t){ sizeof here }) != 0)
    return FALSE;
  if (here.any.sa_family == AF_UNIX)
    {
      if (getsockopt (fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){ sizeof peer }) != 0)
        return FALSE;
      *ret_owner = (QuoExperimentOwner){ .pid = peer.pid };
      return peer.uid == geteuid ();
    }

  if (getpeername (fd, &there.any, &(socklen_t){ sizeof there }) != 0
      || look_up (there.tcp, here.tcp, &found) != 0)
    return FALSE;
  *ret_owner = (QuoExperimentOwner){ .inode = found.idiag_inode };
  return found.idiag_state != TCP_LISTEN && found.idiag_inode != 0 && found.idiag_uid == geteuid ();
}
