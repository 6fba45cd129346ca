/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor keeps no window and computes no phi. It checks the properties of an
 * accrual detector against the heartbeats that arrived. */

#include "protocol/phi-accrual/phi-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <math.h>

typedef struct
{
  Heartbeat latest;
  QuoTime   heard_at;
  QuoTime   longest_gap;
  QuoTime   mistaken_at; /* in true time; 0 without a false suspicion */
  guint     phi;
  Options   options;     /* the options under which phi was judged */
  gboolean  was_suspected; /* since the latest heartbeat */
} Link;

static gboolean
suspects (QuoCluster *cluster,
          guint       node,
          guint       peer)
{
  return quo_table_get (quo_cluster_table (cluster, node, FIELD_SUSPECTS), peer) != NULL;
}

/* No window has a mean above the longest gap, or a deviation above half of it. The
 * normal tail beyond z deviations is less than exp (-z * z / 2). */
static double
longest_patience (const Link    *link,
                  const Options *options)
{
  double gap = (double) link->longest_gap;
  double deviation = MAX (gap / 2, (double) options->min_deviation);
  double exponent = options->threshold * G_LN10;

  return (double) options->acceptable_pause + gap
         + (options->model == MODEL_NORMAL ? deviation * sqrt (2 * exponent)
                                           : gap * exponent);
}

static void
heard (QuoCluster *cluster,
       Link       *link,
       guint       node,
       const Fact *fact)
{
  const Options *options = quo_cluster_options (cluster);
  QuoTime gap = fact->now - link->heard_at;

  if (fact->heartbeat.incarnation < link->latest.incarnation)
    return;
  if (fact->heartbeat.incarnation == link->latest.incarnation)
    {
      if (fact->heartbeat.number <= link->latest.number)
        return;
      if (!link->was_suspected
          || (double) gap <= OUTAGE_INTERVALS * (double) options->heartbeat_interval)
        link->longest_gap = MAX (link->longest_gap, gap);
    }

  quo_cluster_exercise (cluster, INVARIANT_RESET);
  if (suspects (cluster, node, fact->peer))
    quo_cluster_violate (cluster, INVARIANT_RESET,
                         _("%s still suspects %s after receiving a new heartbeat from it"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_label (cluster, fact->peer));
  else if (link->mistaken_at != 0)
    quo_cluster_sample (cluster, MEASURE_MISTAKE_TIME,
                        (double) (quo_cluster_now (cluster) - link->mistaken_at));
  *link = (Link) { fact->heartbeat, fact->now, link->longest_gap };
}

static void
judged (QuoCluster *cluster,
        Link       *link,
        guint       node,
        const Fact *fact)
{
  const Options *options = quo_cluster_options (cluster);
  gboolean is_same_scale = options->model == link->options.model
                           && options->min_deviation == link->options.min_deviation
                           && options->acceptable_pause == link->options.acceptable_pause;

  if (link->phi > 0)
    quo_cluster_exercise (cluster, INVARIANT_ACCRUAL);
  if (suspects (cluster, node, fact->peer))
    quo_cluster_exercise (cluster, INVARIANT_COMPLETENESS);
  if (is_same_scale && fact->phi < link->phi)
    quo_cluster_violate (cluster, INVARIANT_ACCRUAL,
                         _("%s lowered its suspicion level (phi) for %s without receiving a new "
                           "heartbeat"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_label (cluster, fact->peer));
  if ((double) (fact->now - link->heard_at) > longest_patience (link, options)
      && !suspects (cluster, node, fact->peer))
    quo_cluster_violate (cluster, INVARIANT_COMPLETENESS,
                         _("%s did not suspect %s in time, given the intervals between earlier "
                           "heartbeats"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_label (cluster, fact->peer));
  link->phi = fact->phi;
  link->options = *options;
}

static void
suspected (QuoCluster *cluster,
           Ghost      *self,
           Link       *link,
           guint       peer)
{
  const gint64 *crashed_at = quo_map_find (&self->crashed_at, peer);

  link->was_suspected = TRUE;
  if (crashed_at != NULL)
    {
      quo_cluster_sample (cluster, MEASURE_DETECTION_TIME,
                          (double) (quo_cluster_now (cluster) - *crashed_at));
      return;
    }
  self->n_mistakes++;
  link->mistaken_at = quo_cluster_now (cluster);
}

void
quo_phi_check (QuoCluster *cluster,
               gpointer    ghost,
               guint       node)
{
  const Options *options = quo_cluster_options (cluster);
  Ghost *self = ghost;

  if (quo_cluster_state (cluster, node) == NULL)
    quo_map_set (&self->crashed_at, node, quo_cluster_now (cluster));
  else
    quo_map_remove (&self->crashed_at, node);

  quo_each_fact (Fact, fact, cluster)
    {
      Link *link = quo_map_ensure (&self->links, quo_map_pair (node, fact->peer),
                                   sizeof *link);

      if (fact->kind == FACT_WATCHED)
        *link = (Link) { .heard_at = fact->now, .longest_gap = options->heartbeat_interval };
      else if (fact->kind == FACT_HEARD)
        heard (cluster, link, node, fact);
      else if (fact->kind == FACT_JUDGED)
        judged (cluster, link, node, fact);
      else
        suspected (cluster, self, link, fact->peer);
    }
}

void
quo_phi_finish (QuoCluster *cluster,
                gpointer    ghost)
{
  quo_cluster_sample (cluster, MEASURE_FALSE_SUSPICIONS, ((Ghost *) ghost)->n_mistakes);
}

void
quo_phi_clear_ghost (gpointer ghost)
{
  Ghost *self = ghost;

  quo_map_clear_full (&self->links, g_free);
  quo_map_clear (&self->crashed_at);
}

gsize
quo_phi_ghost_bytes (gconstpointer ghost,
                     gsize         n_nodes)
{
  const Ghost *self = ghost;

  return quo_map_blocks_bytes (&self->links, sizeof (Link))
         + quo_map_bytes (&self->crashed_at);
}
