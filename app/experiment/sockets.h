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
} QuoExperimentOwner;

guint16 quo_experiment_reserve_port (int *ret_reservation, GError **error);
int quo_experiment_listen (QuoExperimentAddress address, GError **error);
int quo_experiment_accept (int listener);
int quo_experiment_dial (QuoExperimentAddress address, gint64 deadline, GError **error);
gboolean quo_experiment_find_listener (guint16 port, QuoExperimentOwner *ret_owner, GError **error);
gboolean quo_experiment_find_peer (int fd, QuoExperimentOwner *ret_owner);

G_END_DECLS
