/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A session must never read a version older than one that it has written, has read,
 * or depends on. */

#include "protocol/causal-store/ghost-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

void
quo_causal_watched_free (gpointer watched)
{
  QuoCausalWatched *self = watched;

  g_array_unref (self->log);
  quo_map_clear_full (&self->steps, (GDestroyNotify) g_array_unref);
  quo_vector_clock_clear (&self->past.lengths);
  quo_map_clear (&self->read);
  quo_map_clear (&self->written);
  g_array_unref (self->items);
  quo_vector_clock_clear (&self->put_past.lengths);
  g_free (self);
}

QuoCausalWatched *
quo_causal_watched (QuoCausalGhost *self,
                    guint           node,
                    guint           client)
{
  gint64 name = quo_map_pair (node, client);
  QuoCausalWatched *watched = quo_map_lookup (&self->watched, name);

  if (watched != NULL)
    return watched;

  watched = g_new0 (QuoCausalWatched, 1);
  watched->node = node;
  watched->index = self->all->len;
  watched->log = g_array_new (FALSE, FALSE, sizeof (QuoCausalMark));
  watched->items = g_array_new (FALSE, FALSE, sizeof (QuoCausalMark));
  self->n_bytes += sizeof *watched + watched->index * sizeof (gint64);
  watched->blocked_at = QUO_TIME_NEVER;
  quo_map_insert (&self->watched, name, watched);
  g_ptr_array_add (self->all, watched);

  return watched;
}

/* A crash loses what was on its way to a client, but not what the client has seen. */
void
quo_causal_forget_items (QuoCausalGhost *self,
                         guint           node)
{
  quo_each_pointer (QuoCausalWatched, watched, self->all)
    if (watched->node == node)
      g_array_set_size (watched->items, 0);
}

static void
check_read (QuoCluster             *cluster,
            QuoCausalGhost         *self,
            const QuoCausal        *state,
            const QuoCausalWatched *watched,
            const QuoCausalFact    *fact)
{
  const struct
  {
    QuoCausalVersion least;
    guint         invariant;
  } checks[] = {
    { quo_map_get (&watched->written, fact->key), INVARIANT_READ_YOUR_WRITES },
    { quo_map_get (&watched->read, fact->key), INVARIANT_MONOTONIC_READS },
    { quo_causal_past_above (self, &watched->past, fact->key, fact->version),
      INVARIANT_CAUSAL_READS },
  };

  if (quo_causal_is_lost (cluster, self, state, fact->key))
    return;

  if (watched->past.highest > 0)
    quo_cluster_exercise (cluster, INVARIANT_CAUSAL_READS);
  for (guint i = 0; i < G_N_ELEMENTS (checks); i++)
    {
      QuoCausalVersion least = checks[i].least;
      char words[2][QUO_CAUSAL_WORDS];

      if (least > 0)
        quo_cluster_exercise (cluster, checks[i].invariant);
      if (fact->version >= least)
        continue;
      /* Translators: a client, then two versions of a key. */
      quo_cluster_violate (cluster, checks[i].invariant, _("%s read %s although its session "
                                                           "already depends on %s"),
                           quo_cluster_label (cluster, fact->client),
                           quo_causal_describe (cluster, fact->key, fact->version,
                                                words[0]),
                           quo_causal_describe (cluster, fact->key, least, words[1]));
      return;
    }
}

static void
was_read (QuoCluster          *cluster,
          QuoCausalGhost      *self,
          const QuoCausal     *state,
          QuoCausalWatched    *watched,
          const QuoCausalFact *fact)
{
  check_read (cluster, self, state, watched, fact);
  quo_causal_raise (self, &watched->read, fact->key, fact->version);
  quo_causal_past_learn (self, watched, fact->key, fact->version);
}

/* Checks each version against what every other one depends on. */
static void
check_snapshot (QuoCluster       *cluster,
                QuoCausalGhost   *self,
                const QuoCausal  *state,
                QuoCausalWatched *watched,
                guint             client)
{
  quo_each (const QuoCausalMark, item, watched->items)
    {
      const QuoCausalWrite *write = quo_causal_write (self, item->version);

      if (write != NULL && watched->items->len > 1)
        quo_cluster_exercise (cluster, INVARIANT_SNAPSHOT);
      for (guint k = 0; write != NULL && k < watched->items->len; k++)
        {
          QuoCausalMark other = g_array_index (watched->items, QuoCausalMark, k);
          QuoCausalVersion least = quo_causal_past_above (self, &write->past, other.key,
                                                          other.version);
          char words[3][QUO_CAUSAL_WORDS];

          if (other.version >= least
              || quo_causal_is_lost (cluster, self, state, other.key))
            continue;
          quo_cluster_violate (cluster, INVARIANT_SNAPSHOT,
                               /* Translators: a client, two results, and a newer version of the
                                * first result. */
                               _("in one transaction, %s read both %s and %s, but the second "
                                 "result depends on %s"),
                               quo_cluster_label (cluster, client),
                               quo_causal_describe (cluster, other.key, other.version,
                                                    words[0]),
                               quo_causal_describe (cluster, item->key, item->version,
                                                    words[1]),
                               quo_causal_describe (cluster, other.key, least,
                                                    words[2]));
          return;
        }
    }
}

static void
ended (QuoCluster             *cluster,
       const QuoCausalWatched *watched,
       guint                   measure)
{
  quo_cluster_sample (cluster, measure,
                      (double) (quo_cluster_now (cluster) - watched->began_at));
}

static void
snapshot_ended (QuoCluster          *cluster,
                QuoCausalGhost      *self,
                const QuoCausal     *state,
                QuoCausalWatched    *watched,
                const QuoCausalFact *fact)
{
  ended (cluster, watched, MEASURE_TRANSACTION_LATENCY);
  quo_cluster_sample (cluster, MEASURE_TRANSACTION_ROUNDS, fact->n_rounds);
  check_snapshot (cluster, self, state, watched, fact->client);
  quo_each (const QuoCausalMark, item, watched->items)
    {
      QuoCausalFact read = {
        .client = fact->client, .key = item->key, .version = item->version
      };

      was_read (cluster, self, state, watched, &read);
    }
  g_array_set_size (watched->items, 0);
}

static void
was_written (QuoCluster          *cluster,
             QuoCausalGhost      *self,
             QuoCausalWatched    *watched,
             const QuoCausalFact *fact)
{
  ended (cluster, watched, MEASURE_WRITE_LATENCY);
  quo_cluster_sample (cluster, MEASURE_DEPENDENCIES, fact->n_checked);
  quo_cluster_sample (cluster, MEASURE_DEPENDENCIES_STORED, fact->n_stored);
  quo_causal_raise (self, &watched->written, fact->key, fact->version);
  quo_causal_past_learn (self, watched, fact->key, fact->version);
}

static void
began (QuoCluster          *cluster,
       QuoCausalGhost      *self,
       QuoCausalWatched    *watched,
       const QuoCausalFact *fact)
{
  watched->began_at = quo_cluster_now (cluster);
  g_array_set_size (watched->items, 0);
  if (fact->op != QUO_OP_WRITE)
    return;

  quo_causal_past_join (self, &watched->put_past, &watched->past);
  watched->put_serial = fact->serial;
}

void
quo_causal_check_session (QuoCluster          *cluster,
                          QuoCausalGhost      *self,
                          const QuoCausal     *state,
                          const QuoCausalFact *fact)
{
  QuoCausalWatched *watched = quo_causal_watched (self, state->index, fact->client);
  QuoCausalMark item = { fact->key, fact->version };

  switch (fact->kind)
    {
    case FACT_BEGAN:
      began (cluster, self, watched, fact);
      break;
    case FACT_READ:
      ended (cluster, watched, MEASURE_READ_LATENCY);
      was_read (cluster, self, state, watched, fact);
      break;
    case FACT_READ_TOO:
      quo_causal_past_learn (self, watched, fact->key, fact->version);
      break;
    case FACT_WROTE:
      was_written (cluster, self, watched, fact);
      break;
    case FACT_ITEM:
      g_array_append_val (watched->items, item);
      break;
    case FACT_SNAPSHOT:
      snapshot_ended (cluster, self, state, watched, fact);
      break;
    default:
      g_assert_not_reached ();
    }
}
