/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The temporary cluster of one run: its directory, servers, ports and relay.
 *
 * Only the main thread may start, stop or wait for processes, reserve ports, or add relay
 * listeners. Any thread may call the other functions.
 */

#include "lab/plan.h"

#include <gio/gio.h>

G_BEGIN_DECLS

#define QUO_LAB_HOST "127.0.0.1"

/* As the caller of a relay listener: the node whose server owns the calling socket. */
#define QUO_LAB_ANY_CALLER (-1)

typedef struct _QuoLabCluster QuoLabCluster;

/* A Unix socket in the cluster's directory if path is set, and otherwise a port of QUO_LAB_HOST. */
typedef struct
{
  const char *path;
  guint16 port;
} QuoLabAddress;

/* Returns TRUE once the condition holds. It may set an error to explain why it does not yet. */
typedef gboolean (*QuoLabCondition) (QuoLabCluster *cluster, gpointer data, GError **error);

const QuoLabPlan *quo_lab_cluster_plan (QuoLabCluster *self);

/* The adapter's own state. */
gpointer quo_lab_cluster_state (QuoLabCluster *self);
void quo_lab_cluster_set_state (QuoLabCluster *self, gpointer state);

/* Sets the server's version for the recording, such as "15.18". */
void quo_lab_cluster_set_version (QuoLabCluster *self, const char *version);

/* 32 random hexadecimal digits. Pass them in files only, never in a command line. */
const char *quo_lab_cluster_secret (QuoLabCluster *self);

/* The private directory, which is also the working directory of this process and of every server.
 * The path is absolute, has at most 72 bytes, and needs no quoting: it consists of ASCII letters,
 * digits and "/._-". */
const char *quo_lab_cluster_directory (QuoLabCluster *self);

/* Returns the absolute path of a file in the directory. The cluster owns the string. */
const char *quo_lab_cluster_path (QuoLabCluster *self, const char *format, ...)
  G_GNUC_PRINTF (2, 3);

/* These take a path inside the directory. Files get mode 0600, and directories get mode 0700.
 * Removal is recursive, and also frees the shared memory of a killed PostgreSQL server. */
gboolean
quo_lab_cluster_write (QuoLabCluster *self, const char *path, const char *text, GError **error);
gboolean quo_lab_cluster_mkdir (QuoLabCluster *self, const char *path, GError **error);
void quo_lab_cluster_remove (QuoLabCluster *self, const char *path);

/* Reserves a free port that is no database's default. Returns 0 on failure. */
guint16 quo_lab_cluster_port (QuoLabCluster *self, GError **error);

/* Starts a server that shares the faults of a node. argv[0] is the bare name of a program, and the
 * environment is empty. The output goes to NAME.log in the directory. A restart of the node
 * repeats the command. A server with the same name is killed and replaced. */
gboolean quo_lab_cluster_spawn (QuoLabCluster *self,
                                guint node,
                                const char *name,
                                const char *const *argv,
                                GError **error);

/* Kills a server with all its processes, and forgets its command. */
void quo_lab_cluster_stop (QuoLabCluster *self, const char *name);

/* Runs a program in the same way until it exits, for at most two minutes, and fails unless the
 * exit status is 0. ret_output is optional, and receives the end of the output. */
gboolean quo_lab_cluster_run (QuoLabCluster *self,
                              const char *const *argv,
                              char **ret_output,
                              GError **error);

/* Tests a condition about every 20 ms. Fails as soon as a server exits unexpectedly, and after
 * the given number of seconds. what is a translated noun phrase that completes "Timed out waiting
 * for". */
gboolean quo_lab_cluster_wait (QuoLabCluster *self,
                               QuoLabCondition condition,
                               gpointer data,
                               guint seconds,
                               const char *what,
                               GError **error);

/* Returns a connected, non-blocking socket, or -1. It fails without sending anything unless the
 * listener belongs to a server of the node. A Unix socket is in the private directory, so a client
 * library may also connect to it directly. */
int quo_lab_cluster_connect (QuoLabCluster *self,
                             guint node,
                             QuoLabAddress address,
                             gint64 deadline,
                             GError **error);

/* Listens at front, and relays each connection to target, which is a server of the node. caller is
 * a node or QUO_LAB_ANY_CALLER. The relay closes connections from other users, and with
 * QUO_LAB_ANY_CALLER from any process that is not part of a server. */
gboolean quo_lab_cluster_relay (QuoLabCluster *self,
                                QuoLabAddress front,
                                int caller,
                                guint node,
                                QuoLabAddress target,
                                GError **error);

/* Whether the node is neither crashed nor paused. */
gboolean quo_lab_cluster_is_up (QuoLabCluster *self, guint node);

/* Whether the link between two nodes is intact in both directions. */
gboolean quo_lab_cluster_is_linked (QuoLabCluster *self, guint node, guint other);

G_END_DECLS
