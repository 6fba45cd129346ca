/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A direct connection to one mongod, without retries or discovery. It belongs to one thread. */

#include <gio/gio.h>
#include <mongoc/mongoc.h>

G_BEGIN_DECLS

typedef struct _QuoMongoClient QuoMongoClient;

/* The state of a causally consistent session, which a client carries from node to node. */
typedef struct
{
  bson_t *cluster_time; /* NULL before the first response */
  guint32 timestamp;    /* With increment, this is the time of the last operation. */
  guint32 increment;
} QuoMongoSession;

QuoMongoClient *quo_mongo_client_new (const char *socket_path, gint64 deadline, GError **error);
void quo_mongo_client_free (QuoMongoClient *self);
bson_t *quo_mongo_client_admin (QuoMongoClient *self,
                                const bson_t *command,
                                gint64 deadline,
                                GError **error);
bson_t *quo_mongo_client_find (QuoMongoClient *self,
                               const char *key,
                               const char *read_concern,
                               QuoMongoSession *session,
                               gint64 deadline,
                               GError **error);
gboolean quo_mongo_client_upsert (QuoMongoClient *self,
                                  const char *key,
                                  const char *value,
                                  int w,
                                  QuoMongoSession *session,
                                  gint64 deadline,
                                  GError **error);

gboolean quo_mongo_lookup (const bson_t *document, const char *path, bson_iter_t *ret_iter);
const char *quo_mongo_get_text (const bson_t *document, const char *path);
gint64 quo_mongo_get_number (const bson_t *document, const char *path);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (bson_t, bson_destroy)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoMongoClient, quo_mongo_client_free)

G_END_DECLS
