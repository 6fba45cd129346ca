/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An operation's past has the newest version of each key that happened before the
 * operation. The monitor builds it from the clients' reads and writes, without the
 * protocol's dependencies.
 *
 * Each session logs the versions that it reads and writes. A past is a prefix of each
 * log, so its size depends on the number of sessions, not of keys. */

#include "protocol/causal-store/ghost-private.h"

#include "base/gettext.h"
#include "base/keys.h"

#include <inttypes.h>

/* Returns the key's newest version in @past if that is above @version, or else 0. */
QuoCausalVersion
quo_causal_past_above (const QuoCausalGhost *self,
                       const QuoCausalPast  *past,
                       gint64                key,
                       QuoCausalVersion      version)
{
  QuoCausalVersion newest = 0;

  if (quo_map_get (&self->newest, key) <= version)
    return 0;

  for (guint i = 0; i < past->lengths.n_entries; i++)
    {
      const QuoCausalWatched *watched = self->all->pdata[i];
      const GArray *steps = quo_map_lookup (&watched->steps, key);
      guint n = steps != NULL ? quo_keys_below (steps->data, steps->len, sizeof (QuoCausalStep),
                                                past->lengths.entries[i]) : 0;

      if (n > 0)
        newest = MAX (newest, g_array_index (steps, QuoCausalStep, n - 1).version);
    }

  return newest > version ? newest : 0;
}

static int
compare_marks (gconstpointer a,
               gconstpointer b)
{
  const QuoCausalMark *x = a;
  const QuoCausalMark *y = b;

  if (x->key != y->key)
    return x->key < y->key ? -1 : 1;

  return (x->version < y->version) - (x->version > y->version);
}

/* Returns a new array of all marks of @past, by key and then newest first. This is slow,
 * and serves only to describe a violation. */
GArray *
quo_causal_past_marks (const QuoCausalGhost *self,
                       const QuoCausalPast  *past)
{
  GArray *marks = g_array_new (FALSE, FALSE, sizeof (QuoCausalMark));

  for (guint i = 0; i < past->lengths.n_entries; i++)
    {
      const QuoCausalWatched *watched = self->all->pdata[i];

      g_array_append_vals (marks, watched->log->data, (guint) past->lengths.entries[i]);
    }
  g_array_sort (marks, compare_marks);

  return marks;
}

void
quo_causal_past_join (QuoCausalGhost      *self,
                      QuoCausalPast       *past,
                      const QuoCausalPast *other)
{
  guint n_before = past->lengths.n_entries;

  quo_vector_clock_merge (&past->lengths, &other->lengths);
  past->highest = MAX (past->highest, other->highest);
  self->n_bytes += (past->lengths.n_entries - n_before) * sizeof (gint64);
}

/* Raises the key's entry in a map of newest versions. */
void
quo_causal_raise (QuoCausalGhost   *self,
                  QuoMap           *versions,
                  gint64            key,
                  QuoCausalVersion  version)
{
  if (version > quo_map_get (versions, key) && quo_map_set (versions, key, version))
    self->n_bytes += sizeof (QuoCausalMark);
}

/* The session has read or written the version, and so depends on its past too. */
void
quo_causal_past_learn (QuoCausalGhost   *self,
                       QuoCausalWatched *watched,
                       gint64            key,
                       QuoCausalVersion  version)
{
  const QuoCausalWrite *write = quo_causal_write (self, version);
  GArray *steps = quo_map_lookup (&watched->steps, key);

  if (write != NULL)
    quo_causal_past_join (self, &watched->past, &write->past);
  if (version <= (steps != NULL ? g_array_index (steps, QuoCausalStep, steps->len - 1).version : 0))
    return;

  if (steps == NULL)
    {
      steps = g_array_new (FALSE, FALSE, sizeof (QuoCausalStep));
      quo_map_insert (&watched->steps, key, steps);
      self->n_bytes += QUO_CONTAINER_BYTES;
    }
  g_array_append_vals (steps, &(QuoCausalStep) { watched->log->len, version }, 1);
  g_array_append_vals (watched->log, &(QuoCausalMark) { key, version }, 1);
  self->n_bytes += sizeof (QuoCausalStep) + sizeof (QuoCausalMark);
  quo_vector_clock_set (&watched->past.lengths, watched->index, watched->log->len);
  watched->past.highest = MAX (watched->past.highest, version);
  quo_causal_raise (self, &self->newest, key, version);
}

/* Returns the write that got the version, or NULL. */
QuoCausalWrite *
quo_causal_write (const QuoCausalGhost *self,
                  QuoCausalVersion      version)
{
  return quo_map_lookup (&self->writes, version);
}

/* Writes the version in words to @buffer, which has QUO_CAUSAL_WORDS bytes. */
const char *
quo_causal_describe (QuoCluster       *cluster,
                     gint64            key,
                     QuoCausalVersion  version,
                     char             *buffer)
{
  if (version == 0)
    g_snprintf (buffer, QUO_CAUSAL_WORDS, _("%s (no value)"), quo_cluster_text (cluster, key));
  else
    g_snprintf (buffer, QUO_CAUSAL_WORDS, _("%s (version %" PRId64 " from %s)"),
                quo_cluster_text (cluster, key), quo_causal_counter (version),
                quo_cluster_label (cluster, quo_causal_origin (version)));

  return buffer;
}

/* Returns whether the key's node in the data centre of @state has lost its disk. */
gboolean
quo_causal_is_lost (QuoCluster           *cluster,
                    const QuoCausalGhost *self,
                    const QuoCausal      *state,
                    gint64                key)
{
  return self->is_out[quo_causal_place_of (state, quo_causal_centre (state),
                                           quo_cluster_text (cluster, key))];
}
