/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Connections to the Redis servers and Sentinels of a cluster. */

#include "adapter.h"

#include <hiredis/hiredis.h>

G_BEGIN_DECLS

/* Each value is the first letter in the names of the server's files. */
typedef enum
{
  QUO_REDIS_DATA = 'n',
  QUO_REDIS_SENTINEL = 's'
} QuoRedisKind;

typedef struct
{
  QuoExperimentCluster *cluster;
  QuoRedisKind kind;
  guint node;
  redisContext *context;
} QuoRedisSession;

QuoRedisSession *quo_redis_session_new (QuoExperimentCluster *cluster,
                                        QuoRedisKind kind,
                                        guint node,
                                        gint64 deadline,
                                        GError **error);
void quo_redis_session_free (QuoRedisSession *self);
void quo_redis_session_execute (QuoRedisSession *self, QuoExperimentCall *call);
char *
quo_redis_session_sample (QuoRedisSession *self, gint64 deadline, QuoExperimentSample *sample);

redisReply *quo_redis_ask (QuoExperimentCluster *cluster,
                           QuoRedisKind kind,
                           guint node,
                           const char *command,
                           GError **error);
gboolean quo_redis_tell (QuoExperimentCluster *cluster,
                         QuoRedisKind kind,
                         guint node,
                         const char *command,
                         GError **error);
char *quo_redis_info (QuoExperimentCluster *cluster, QuoRedisKind kind, guint node, GError **error);
char *quo_redis_info_field (const char *info, const char *name);
gboolean quo_redis_info_has (const char *info, const char *name, const char *value);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRedisSession, quo_redis_session_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (redisReply, freeReplyObject)

G_END_DECLS
