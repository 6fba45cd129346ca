/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A client of the JSON gateway of one etcd member. It belongs to one thread. */

#include "json/json.h"

G_BEGIN_DECLS

typedef struct _QuoEtcdClient QuoEtcdClient;

QuoEtcdClient *quo_etcd_client_new (const char *socket_path);
void quo_etcd_client_free (QuoEtcdClient *self);
QuoJson *quo_etcd_client_post (QuoEtcdClient *self,
                               const char *method,
                               const char *body,
                               gint64 deadline,
                               GError **error);
gboolean quo_etcd_client_was_sent (QuoEtcdClient *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoEtcdClient, quo_etcd_client_free)

G_END_DECLS
