/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each node has its own thread, so a node that does not respond delays no other node's samples. */

#include "poller.h"

#include "cluster-private.h"
#include "recorder.h"
#include "json/members.h"

#define INTERVAL_US 20000
#define TIMEOUT_US  ((gint64) 2 * G_USEC_PER_SEC)

typedef struct
{
  QuoPoller *poller;
  guint index;
  GThread *thread;

  QuoExperimentSample sample; /* the last one; its values are NULL before the first */
  gint64 asked_at;            /* when the last poll began */
  gint64 role_since;          /* when the node was first seen in its role */
  gboolean is_responding;     /* whether the last poll succeeded */
} Node;

struct _QuoPoller
{
  const QuoExperimentAdapter *adapter;
  QuoExperimentCluster *cluster;
  const QuoExperimentPlan *plan;

  GMutex lock; /* protects the members below */
  GCond stopped;
  gboolean is_stopping;
  gboolean is_recording;
  guint last_primary;
  Node nodes[QUO_EXPERIMENT_NODES_MAX];
};

static void
clear_sample (QuoPoller *self, QuoExperimentSample *sample)
{
  for (guint i = 0; sample->values != NULL && i < self->plan->n_keys; i++)
    g_free (sample->values[i]);
  g_clear_pointer (&sample->values, g_free);
}

static gboolean
have_same_values (QuoPoller *self, const QuoExperimentSample *a, const QuoExperimentSample *b)
{
  for (guint i = 0; i < self->plan->n_keys; i++)
    if (g_strcmp0 (a->values[i], b->values[i]) != 0)
      return FALSE;
  return TRUE;
}

static QuoJson *
unsigned_new (guint64 number)
{
  g_autofree char *spelling = g_strdup_printf ("%" G_GUINT64_FORMAT, number);

  return quo_json_new_number (spelling);
}

/* Records @sample, or that the node did not respond if it is NULL. The node still has its previous
 * state, and @has_changed says whether that state was recorded. */
static void
record_sample (QuoPoller *self,
               const Node *node,
               const QuoExperimentSample *sample,
               gint64 asked_at,
               gboolean has_changed)
{
  static const char *const roles[] = { "unknown", "primary", "backup" };
  QuoJson *event = quo_experiment_event_new ("sample");

  quo_json_add (event, "asked", quo_json_new_int (quo_experiment_run_time (asked_at)));
  if (has_changed)
    quo_json_add (event, "unchanged", quo_json_new_int (quo_experiment_run_time (node->asked_at)));
  quo_json_add_text (event, "node", self->plan->nodes[node->index]);
  quo_json_add_text (event, "role",
                     roles[sample != NULL ? sample->role : QUO_EXPERIMENT_ROLE_UNKNOWN]);
  if (sample != NULL)
    {
      QuoJson *values = quo_json_new_object ();

      for (guint i = 0; i < self->plan->n_keys; i++)
        if (sample->values[i] != NULL)
          quo_json_add (values, self->plan->keys[i], quo_experiment_value_new (sample->values[i]));
      quo_json_add (event, "epoch", unsigned_new (sample->epoch));
      quo_json_add (event, "position", unsigned_new (sample->position));
      quo_json_add (event, "values", values);
    }
  quo_experiment_record_event (event);
}

static gboolean
has_role (QuoPoller *self, const Node *node, QuoExperimentRole role)
{
  return node->is_responding && node->sample.role == role
         && quo_experiment_cluster_is_up (self->cluster, node->index);
}

/* A deposed primary may still claim its role. The higher epoch wins, and then the later claim. */
static int
find_primary (QuoPoller *self)
{
  const Node *best = NULL;

  for (const Node *node = self->nodes; node < self->nodes + self->plan->n_nodes; node++)
    if (has_role (self, node, QUO_EXPERIMENT_ROLE_PRIMARY)
        && (best == NULL || node->sample.epoch > best->sample.epoch
            || (node->sample.epoch == best->sample.epoch && node->role_since > best->role_since)))
      best = node;
  if (best == NULL)
    return -1;
  self->last_primary = best->index;
  return (int) best->index;
}

/* Takes over the values of @sample, which is NULL if the poll failed. */
static void
store_sample (QuoPoller *self, Node *node, QuoExperimentSample *sample, gint64 asked_at)
{
  gboolean is_same
    = node->is_responding == (sample != NULL)
      && (sample == NULL
          || (node->sample.role == sample->role && node->sample.epoch == sample->epoch
              && node->sample.position == sample->position
              && have_same_values (self, &node->sample, sample)));

  if (self->is_recording && !is_same)
    record_sample (self, node, sample, asked_at, TRUE);
  node->asked_at = asked_at;
  node->is_responding = sample != NULL;
  if (sample == NULL)
    return;

  if (node->sample.role != sample->role)
    node->role_since = asked_at;
  clear_sample (self, &node->sample);
  node->sample = *sample;
  sample->values = NULL;
  find_primary (self);
}

static gpointer
poll_node (gpointer data)
{
  Node *node = data;
  QuoPoller *self = node->poller;
  gpointer connection = NULL;
  gboolean is_stopping = FALSE;

  while (!is_stopping)
    {
      QuoExperimentSample sample = { .values = g_new0 (char *, self->plan->n_keys + 1) };
      gboolean is_up = quo_experiment_cluster_is_up (self->cluster, node->index);
      g_autoptr (GError) error = NULL;

      if (is_up && connection == NULL)
        connection = self->adapter->connect (self->cluster, QUO_EXPERIMENT_POLLER, node->index,
                                             g_get_monotonic_time () + TIMEOUT_US, &error);

      gint64 asked_at = g_get_monotonic_time ();
      gboolean has_responded
        = is_up && connection != NULL
          && self->adapter->sample (connection, asked_at + TIMEOUT_US, &sample);

      if (!has_responded)
        g_clear_pointer (&connection, self->adapter->disconnect);

      g_mutex_lock (&self->lock);
      is_up = quo_experiment_cluster_is_up (self->cluster, node->index);
      store_sample (self, node, has_responded && is_up ? &sample : NULL, asked_at);
      if (!self->is_stopping)
        g_cond_wait_until (&self->stopped, &self->lock, asked_at + INTERVAL_US);
      is_stopping = self->is_stopping;
      g_mutex_unlock (&self->lock);
      clear_sample (self, &sample);
    }
  g_clear_pointer (&connection, self->adapter->disconnect);
  return NULL;
}

QuoPoller *
quo_poller_new (const QuoExperimentAdapter *adapter, QuoExperimentCluster *cluster)
{
  QuoPoller *self = g_new0 (QuoPoller, 1);

  self->adapter = adapter;
  self->cluster = cluster;
  self->plan = quo_experiment_cluster_plan (cluster);
  self->last_primary = self->plan->first_leader;
  g_mutex_init (&self->lock);
  g_cond_init (&self->stopped);
  for (guint i = 0; i < self->plan->n_nodes; i++)
    self->nodes[i] = (Node){ .poller = self, .index = i };
  for (guint i = 0; i < self->plan->n_nodes; i++)
    self->nodes[i].thread = g_thread_new ("poller", poll_node, &self->nodes[i]);
  return self;
}

void
quo_poller_free (QuoPoller *self)
{
  g_mutex_lock (&self->lock);
  self->is_stopping = TRUE;
  g_cond_broadcast (&self->stopped);
  g_mutex_unlock (&self->lock);
  for (guint i = 0; i < self->plan->n_nodes; i++)
    g_thread_join (self->nodes[i].thread);
  for (guint i = 0; i < self->plan->n_nodes; i++)
    clear_sample (self, &self->nodes[i].sample);
  g_cond_clear (&self->stopped);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* The recording begins and ends with the current sample of each node. */
void
quo_poller_set_recording (QuoPoller *self, gboolean is_recording)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  self->is_recording = is_recording;
  for (guint i = 0; i < self->plan->n_nodes; i++)
    if (self->nodes[i].is_responding)
      record_sample (self, &self->nodes[i], &self->nodes[i].sample, self->nodes[i].asked_at, FALSE);
}

/* Returns whether the node has responded to a poll that began at or after @since. */
gboolean
quo_poller_has_sample (QuoPoller *self, guint node, gint64 since)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return self->nodes[node].is_responding && self->nodes[node].asked_at >= since;
}

/* Returns the current primary or the first backup, or -1 if no responding node has the role. */
int
quo_poller_find (QuoPoller *self, QuoExperimentRole role)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (role == QUO_EXPERIMENT_ROLE_PRIMARY)
    return find_primary (self);
  for (guint i = 0; i < self->plan->n_nodes; i++)
    if (has_role (self, &self->nodes[i], role))
      return (int) i;
  return -1;
}

/* Like quo_poller_find (), but falls back on the last known primary or on the node after it. */
guint
quo_poller_guess (QuoPoller *self, QuoExperimentRole role)
{
  int found = quo_poller_find (self, role);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (found >= 0)
    return (guint) found;
  return (self->last_primary + (role == QUO_EXPERIMENT_ROLE_BACKUP)) % self->plan->n_nodes;
}

/* Returns whether there is a primary, and every running node that is linked to it is a backup with
 * the same values. Only polls that began at or after @since count. */
gboolean
quo_poller_has_converged (QuoPoller *self, gint64 since)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  int primary = find_primary (self);

  if (primary < 0)
    return FALSE;
  for (guint i = 0; i < self->plan->n_nodes; i++)
    {
      const Node *node = &self->nodes[i];
      QuoExperimentRole role
        = (int) i == primary ? QUO_EXPERIMENT_ROLE_PRIMARY : QUO_EXPERIMENT_ROLE_BACKUP;

      if (quo_experiment_cluster_is_up (self->cluster, i)
          && quo_experiment_cluster_is_linked (self->cluster, i, (guint) primary)
          && !(node->asked_at >= since && has_role (self, node, role)
               && have_same_values (self, &node->sample, &self->nodes[primary].sample)))
        return FALSE;
    }
  return TRUE;
}
