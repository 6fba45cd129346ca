/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "redis-sentinel.h"

#include "redis-client.h"

#include <glib/gi18n.h>

#define GROUP        "quorate"
#define WAIT_SECONDS 60

/* A data server, and the relay port by which the Sentinels know it. */
typedef struct
{
  guint node;
  const char *port;
} Candidate;

/* Returns the directives that only a Sentinel needs. The quorum is a majority. */
char *
quo_redis_sentinel_configuration (QuoExperimentCluster *cluster,
                                  guint16 front,
                                  guint16 primary_front)
{
  return g_strdup_printf ("sentinel announce-ip " QUO_EXPERIMENT_HOST "\n"
                          "sentinel announce-port %u\n"
                          "sentinel monitor " GROUP " " QUO_EXPERIMENT_HOST " %u %u\n"
                          "sentinel auth-pass " GROUP " %s\n"
                          "sentinel down-after-milliseconds " GROUP " 1000\n"
                          "sentinel failover-timeout " GROUP " 2000\n",
                          front, primary_front,
                          quo_experiment_cluster_plan (cluster)->n_nodes / 2 + 1,
                          quo_experiment_cluster_secret (cluster));
}

static gboolean
responds (QuoExperimentCluster *cluster, gpointer data, GError **error)
{
  return quo_redis_tell (cluster, QUO_REDIS_SENTINEL, *(guint *) data, "PING", error);
}

/* Waits until a Sentinel has started, and shortens its periods. With the default periods, a former
 * primary rejoins after more than 10 s, and a paused Sentinel stays passive for 30 s. */
gboolean
quo_redis_sentinel_prepare (QuoExperimentCluster *cluster, guint node, GError **error)
{
  if (!quo_experiment_cluster_wait (cluster, responds, &node, WAIT_SECONDS,
                                    _ ("a Sentinel to start"), error))
    return FALSE;

  /* Versions before 7.0 refuse this command and keep their periods. */
  quo_redis_tell (cluster, QUO_REDIS_SENTINEL, node,
                  "SENTINEL DEBUG info-period 250 ping-period 200 ask-period 200 "
                  "publish-period 250 tilt-period 1000",
                  NULL);
  return TRUE;
}

static gboolean
know_each_other (QuoExperimentCluster *cluster, gpointer data, GError **error)
{
  guint n_nodes = quo_experiment_cluster_plan (cluster)->n_nodes;
  g_autofree char *counts = g_strdup_printf (",slaves=%u,sentinels=%u", n_nodes - 1, n_nodes);

  for (guint node = 0; node < n_nodes; node++)
    {
      g_autofree char *info = quo_redis_info (cluster, QUO_REDIS_SENTINEL, node, error);

      if (info == NULL || strstr (info, ",status=ok,") == NULL || strstr (info, counts) == NULL)
        return FALSE;
    }

  return TRUE;
}

/* Waits until every Sentinel has discovered all replicas and all other Sentinels. */
gboolean
quo_redis_sentinel_wait_for_peers (QuoExperimentCluster *cluster, GError **error)
{
  return quo_experiment_cluster_wait (cluster, know_each_other, NULL, WAIT_SECONDS,
                                      _ ("the Sentinels to discover each other"), error);
}

/* Sentinel describes a server as an array of alternating names and values. */
static gboolean
has_field (const redisReply *server, const char *name, const char *value)
{
  for (size_t i = 0; i + 1 < server->elements; i += 2)
    if (g_strcmp0 (server->element[i]->str, name) == 0)
      return g_strcmp0 (server->element[i + 1]->str, value) == 0;

  return FALSE;
}

/* Requests a failover once the candidate's Sentinel has seen the candidate's new priority. Sentinel
 * refuses the request while another failover is in progress, so the request is repeated. */
static gboolean
advance_failover (QuoExperimentCluster *cluster, gpointer data, GError **error)
{
  const Candidate *candidate = data;
  guint node = candidate->node;
  g_autoptr (redisReply) primary
    = quo_redis_ask (cluster, QUO_REDIS_SENTINEL, node, "SENTINEL MASTER " GROUP, error);
  g_autoptr (redisReply) replicas = NULL;

  if (primary == NULL)
    return FALSE;
  if (has_field (primary, "port", candidate->port))
    return TRUE;

  replicas = quo_redis_ask (cluster, QUO_REDIS_SENTINEL, node, "SENTINEL REPLICAS " GROUP, error);
  for (size_t i = 0; replicas != NULL && i < replicas->elements; i++)
    if (has_field (replicas->element[i], "port", candidate->port)
        && has_field (replicas->element[i], "slave-priority", "1"))
      {
        quo_redis_tell (cluster, QUO_REDIS_SENTINEL, node, "SENTINEL FAILOVER " GROUP, error);
        break;
      }

  return FALSE;
}

/* Forces a failover to a node. SENTINEL FAILOVER takes no target, but it prefers the replica with
 * the lowest replica-priority. */
gboolean
quo_redis_sentinel_promote (QuoExperimentCluster *cluster,
                            guint node,
                            guint16 front,
                            GError **error)
{
  g_autofree char *port = g_strdup_printf ("%u", front);
  Candidate candidate = { node, port };

  return quo_redis_tell (cluster, QUO_REDIS_DATA, node, "CONFIG SET replica-priority 1", error)
         && quo_experiment_cluster_wait (cluster, advance_failover, &candidate, WAIT_SECONDS,
                                         _ ("Sentinel to promote a replica"), error)
         && quo_redis_tell (cluster, QUO_REDIS_DATA, node, "CONFIG SET replica-priority 100", error)
         && quo_redis_tell (cluster, QUO_REDIS_DATA, node, "CONFIG REWRITE", error);
}
