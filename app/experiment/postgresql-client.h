/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sessions with the PostgreSQL servers of a cluster. */

#include "adapter.h"

#include <libpq-fe.h>

G_BEGIN_DECLS

/* The servers have no TCP port. This number only names a socket in the cluster's directory. */
#define QUO_POSTGRESQL_PORT(node) (6000 + (node))
#define QUO_POSTGRESQL_USER       "quorate"
#define QUO_POSTGRESQL_SCHEMA     "CREATE TABLE registers (key text PRIMARY KEY, value text)"

typedef struct _QuoPostgresqlSession QuoPostgresqlSession;

QuoPostgresqlSession *quo_postgresql_session_new (QuoExperimentCluster *cluster,
                                                  int client,
                                                  guint node,
                                                  gint64 deadline,
                                                  GError **error);
void quo_postgresql_session_free (QuoPostgresqlSession *self);
guint quo_postgresql_session_node (QuoPostgresqlSession *self);
QuoExperimentCluster *quo_postgresql_session_cluster (QuoPostgresqlSession *self);
void quo_postgresql_session_execute (QuoPostgresqlSession *self, QuoExperimentCall *call);
gboolean quo_postgresql_session_sample (QuoPostgresqlSession *self,
                                        gint64 deadline,
                                        QuoExperimentSample *sample);

char *
quo_postgresql_ask (QuoExperimentCluster *cluster, guint node, const char *sql, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoPostgresqlSession, quo_postgresql_session_free)

G_END_DECLS
