/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Loopback and Unix sockets, and who owns them. */

#include "cluster.h"

G_BEGIN_DECLS

/* A Unix socket identifies its process, and a TCP socket its inode. The other member is 0. */
typedef struct
{
  GPid pid;
  guint32 inode;
} QuoLabOwner;

guint16 quo_lab_reserve_port (int *ret_reservation, GError **error);
int quo_lab_listen (QuoLabAddress address, GError **error);
int quo_lab_accept (int listener);
int quo_lab_dial (QuoLabAddress address, gint64 deadline, GError **error);
gboolean quo_lab_find_listener (guint16 port, QuoLabOwner *ret_owner, GError **error);
gboolean quo_lab_find_peer (int fd, QuoLabOwner *ret_owner);

G_END_DECLS
