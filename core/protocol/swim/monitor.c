/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor checks what a step has changed. It states the paper's rules case by
 * case, and does not rely on the order of records. */

#include "protocol/swim/swim-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
ghost_init (QuoCluster   *cluster,
            QuoSwimGhost *self)
{
  const QuoSwimOptions *options = quo_cluster_options (cluster);
  guint n = quo_cluster_n_nodes (cluster);
  guint n_founders = options->n_members > 0 ? (guint) options->n_members : n;

  self->n_nodes = n;
  self->nodes = g_new0 (QuoSwimWatch, n);
  self->open = g_array_new (FALSE, FALSE, sizeof (guint));
  for (guint i = 0; i < n; i++)
    {
      self->nodes[i].down_since = QUO_TIME_NEVER;
      self->nodes[i].acked_at = G_MININT64;
      /* The others know a founder from the start. */
      if (i < n_founders)
        self->nodes[i].issued = quo_swim_record (1, STATUS_ALIVE, 0);
    }
}

/* A node that crashes or leaves loses its list. */
static void
forget (QuoSwimWatch *self)
{
  g_clear_pointer (&self->visits, g_free);
  quo_map_clear (&self->confirmed);
  self->n_most = 0;
  self->n_inserted = 0;
}

static const char *
name_of (QuoSwimStatus status)
{
  static const char * const names[] = {
    "Alive", "Suspect", "Confirm", "Left", "nothing"
  };

  return names[status];
}

/* Only a member raises its own incarnation (Das et al. 2002, section 4.2). */
static void
check_issued (QuoCluster        *cluster,
              QuoSwimGhost      *self,
              guint              node,
              const QuoSwimFact *fact)
{
  QuoSwimRecord issued = self->nodes[fact->member].issued;
  guint32 life = quo_swim_life (fact->new);
  guint64 incarnation = quo_swim_incarnation (fact->new);

  quo_cluster_exercise (cluster, INVARIANT_OWN_INCARNATION);
  if (life < quo_swim_life (issued)
      || (life == quo_swim_life (issued)
          && incarnation <= quo_swim_incarnation (issued)))
    return;

  quo_cluster_violate (cluster, INVARIANT_OWN_INCARNATION,
                       _("%s lists member %s as %s (generation %u, incarnation %" PRIu64 "), but "
                         "%s never announced that incarnation"),
                       quo_cluster_label (cluster, node),
                       quo_cluster_label (cluster, fact->member),
                       name_of (quo_swim_status (fact->new)), life, incarnation,
                       quo_cluster_label (cluster, fact->member));
}

/* These are the rules of precedence (Das et al. 2002, section 4.2). */
static gboolean
may_override (QuoSwimRecord new,
              QuoSwimRecord old)
{
  guint64 i = quo_swim_incarnation (new);
  guint64 j = quo_swim_incarnation (old);

  if (old == 0 || quo_swim_life (new) != quo_swim_life (old))
    return quo_swim_life (new) > quo_swim_life (old);

  switch (quo_swim_status (new))
    {
    case STATUS_ALIVE:
      return (quo_swim_status (old) == STATUS_ALIVE
              || quo_swim_status (old) == STATUS_SUSPECT) && i > j;
    case STATUS_SUSPECT:
      return (quo_swim_status (old) == STATUS_SUSPECT && i > j)
             || (quo_swim_status (old) == STATUS_ALIVE && i >= j);
    case STATUS_CONFIRM:
      return quo_swim_status (old) == STATUS_ALIVE
             || quo_swim_status (old) == STATUS_SUSPECT;
    case STATUS_LEFT:
      return quo_swim_status (old) != STATUS_LEFT;
    case STATUS_UNKNOWN:
    default:
      return FALSE;
    }
}

static void
check_precedence (QuoCluster        *cluster,
                  guint              node,
                  const QuoSwimFact *fact)
{
  quo_cluster_exercise (cluster, INVARIANT_PRECEDENCE);
  if (may_override (fact->new, fact->old))
    return;

  quo_cluster_violate (cluster, INVARIANT_PRECEDENCE,
                       _("%s recorded the status %s (incarnation %" PRIu64 ") for member %s, "
                         "although the existing status %s (incarnation %" PRIu64 ") takes "
                         "precedence"), quo_cluster_label (cluster, node),
                       name_of (quo_swim_status (fact->new)),
                       quo_swim_incarnation (fact->new),
                       quo_cluster_label (cluster, fact->member),
                       name_of (quo_swim_status (fact->old)),
                       quo_swim_incarnation (fact->old));
}

/* A life that is given up stays so, even if the node has forgotten it. */
static void
check_final (QuoCluster        *cluster,
             QuoSwimGhost      *self,
             guint              node,
             const QuoSwimFact *fact)
{
  QuoSwimWatch *watch = &self->nodes[node];
  guint32 life = quo_swim_life (fact->new);

  if (quo_swim_is_over (fact->new))
    {
      quo_cluster_exercise (cluster, INVARIANT_CONFIRM_FINAL);
      quo_map_set (&watch->confirmed, fact->member, life);
      return;
    }
  if (life > quo_map_get (&watch->confirmed, fact->member))
    return;

  quo_cluster_violate (cluster, INVARIANT_CONFIRM_FINAL,
                       _("%s declared that generation %u of member %s had failed, but now lists "
                         "the same generation as %s"),
                       quo_cluster_label (cluster, node), life,
                       quo_cluster_label (cluster, fact->member),
                       name_of (quo_swim_status (fact->new)));
}

static QuoSwimVisit *
visits_of (QuoSwimWatch  *watch,
           const QuoSwim *state)
{
  if (watch->visits == NULL)
    watch->visits = g_new0 (QuoSwimVisit, state->n_nodes);

  return watch->visits;
}

static void
visit (QuoSwimWatch  *watch,
       const QuoSwim *state,
       guint          member)
{
  visits_of (watch, state)[member] = (QuoSwimVisit) {
    (guint32) state->n_periods, watch->n_inserted
  };
}

/* At most 2 n - 1 periods lie between two pings of one member (Das et al. 2002,
 * section 4.3). Each insertion adds a period, because a member that comes back may
 * get a second turn in the round. */
static void
check_turn (QuoCluster    *cluster,
            QuoSwimWatch  *watch,
            guint          node,
            const QuoSwim *state,
            guint          member)
{
  QuoSwimVisit last = visits_of (watch, state)[member];
  guint64 bound = 2 * ((guint64) watch->n_most + 1) - 1
                  + (watch->n_inserted - last.n_inserted);

  g_assert (last.period <= state->n_periods && last.n_inserted <= watch->n_inserted);

  quo_cluster_exercise (cluster, INVARIANT_ROUND_ROBIN);
  if (state->n_periods - last.period > bound)
    quo_cluster_violate (cluster, INVARIANT_ROUND_ROBIN,
                         ngettext ("%s has not pinged %s for %" PRIu64 " protocol period; in a "
                                   "group of %u members, the limit is %" PRIu64,
                                   "%s has not pinged %s for %" PRIu64 " protocol periods; in a "
                                   "group of %u members, the limit is %" PRIu64,
                                   (gulong) (state->n_periods - last.period)),
                         quo_cluster_label (cluster, node),
                         quo_cluster_label (cluster, member),
                         state->n_periods - last.period, watch->n_most + 1, bound);
}

static void
check_target (QuoCluster    *cluster,
              QuoSwimGhost  *self,
              guint          node,
              const QuoSwim *state,
              guint          target)
{
  const QuoSwimOptions *options = quo_cluster_options (cluster);
  QuoSwimWatch *watch = &self->nodes[node];
  guint other = (guint) (state->n_periods % state->n_nodes);

  watch->begun_at = quo_cluster_now (cluster);
  self->n_periods++;
  if (options->target != TARGET_ROUND_ROBIN)
    return;

  watch->n_most = MAX (watch->n_most, state->n_order);
  check_turn (cluster, watch, node, state, target);
  visit (watch, state, target);
  /* One more member is checked in each period, in case it is never pinged at all. */
  if (other != node && quo_swim_is_listed (state->records[other]))
    check_turn (cluster, watch, node, state, other);
}

/* An ack, direct or not, answers a ping of this period (Das et al. 2002, section
 * 3.1). */
static void
check_answered (QuoCluster   *cluster,
                QuoSwimGhost *self,
                guint         node,
                guint         target)
{
  quo_cluster_exercise (cluster, INVARIANT_ANSWERED);
  if (self->nodes[target].acked_at >= self->nodes[node].begun_at)
    return;

  quo_cluster_violate (cluster, INVARIANT_ANSWERED,
                       _("%s concluded that %s is alive, although that member has not acknowledged "
                         "a ping in this protocol period"), quo_cluster_label (cluster, node),
                       quo_cluster_label (cluster, target));
}

/* A crashed member that is pinged does not pass for alive. This is completeness. */
static void
check_ended (QuoCluster        *cluster,
             QuoSwimGhost      *self,
             guint              node,
             const QuoSwimFact *fact)
{
  const QuoSwimWatch *target = &self->nodes[fact->member];

  if (target->down_since < self->nodes[node].begun_at)
    quo_cluster_exercise (cluster, INVARIANT_COMPLETENESS);
  if (target->down_since == QUO_TIME_NEVER
      || target->down_since >= self->nodes[node].begun_at
      || quo_swim_status (fact->new) != STATUS_ALIVE
      || quo_swim_life (fact->new) != quo_swim_life (fact->old))
    return;

  quo_cluster_violate (cluster, INVARIANT_COMPLETENESS,
                       _("%s pinged %s, which had crashed, but still lists that member as Alive"),
                       quo_cluster_label (cluster, node),
                       quo_cluster_label (cluster, fact->member));
}

static void
check_identity (QuoCluster    *cluster,
                QuoSwimGhost  *self,
                guint          node,
                const QuoSwim *state)
{
  QuoSwimWatch *watch = &self->nodes[node];
  guint32 life = quo_swim_life (state->records[node]);

  if (watch->life > 0)
    quo_cluster_exercise (cluster, INVARIANT_NEW_IDENTITY);
  if (life <= watch->life && !state->is_fresh)
    quo_cluster_violate (cluster, INVARIANT_NEW_IDENTITY,
                         _("%s restarted with generation %u, which it had already used"),
                         quo_cluster_label (cluster, node), life);
  watch->life = life;
}

/* A member overrides the news that it is suspected or given up (Das et al. 2002,
 * section 4.2). Its new life may still be on the way to its disk. */
static void
check_refuted (QuoCluster    *cluster,
               guint          node,
               const QuoSwim *state,
               QuoSwimRecord  heard)
{
  if (heard == 0 || quo_swim_status (heard) == STATUS_ALIVE
      || (quo_cluster_role (cluster, node) != ROLE_MEMBER
          && quo_cluster_role (cluster, node) != ROLE_DOUBTING))
    return;
  quo_cluster_exercise (cluster, INVARIANT_REFUTATION);
  if (may_override (quo_swim_record (state->life, STATUS_ALIVE, state->incarnation),
                    heard)
      || quo_swim_life (heard) < MAX (state->life, state->pending_life))
    return;

  /* The member has refuted this suspicion before. */
  if (quo_swim_status (heard) == STATUS_SUSPECT
      && quo_swim_incarnation (heard) < state->incarnation)
    return;

  quo_cluster_violate (cluster, INVARIANT_REFUTATION,
                       _("%s learned that it was listed as %s in incarnation %" PRIu64 ", but did "
                         "not refute the claim"), quo_cluster_label (cluster, node),
                       name_of (quo_swim_status (heard)),
                       quo_swim_incarnation (heard));
}

static void
follow_change (QuoCluster        *cluster,
               QuoSwimGhost      *self,
               guint              node,
               const QuoSwim     *state,
               const QuoSwimFact *fact)
{
  QuoSwimWatch *watch = &self->nodes[node];

  check_issued (cluster, self, node, fact);
  check_precedence (cluster, node, fact);
  check_final (cluster, self, node, fact);
  if (!quo_swim_is_listed (fact->old) && quo_swim_is_listed (fact->new))
    {
      watch->n_inserted++;
      visit (watch, state, fact->member);
    }
  watch->n_most = MAX (watch->n_most, state->n_order);
  quo_swim_measure_change (cluster, self, node, fact);
}

static void
follow (QuoCluster    *cluster,
        QuoSwimGhost  *self,
        guint          node,
        const QuoSwim *state)
{
  QuoSwimRecord heard = 0;

  quo_each_fact (QuoSwimFact, fact, cluster)
    switch (fact->kind)
      {
      case FACT_CHANGED:
        follow_change (cluster, self, node, state, fact);
        break;
      case FACT_TARGET:
        check_target (cluster, self, node, state, fact->member);
        break;
      case FACT_ENDED:
        check_ended (cluster, self, node, fact);
        break;
      case FACT_ANSWERED:
        check_answered (cluster, self, node, fact->member);
        break;
      case FACT_ACKED:
        self->nodes[node].acked_at = quo_cluster_now (cluster);
        break;
      case FACT_IDENTITY:
        check_identity (cluster, self, node, state);
        break;
      case FACT_HEARD:
        if (quo_swim_overrides (fact->new, heard))
          heard = fact->new;
        break;
      case FACT_REFUTED:
      default:
        self->n_refutations++;
        break;
      }
  check_refuted (cluster, node, state, heard);
}

static void
follow_activity (QuoSwimGhost *self,
                 guint         node,
                 gboolean      is_active)
{
  self->n_active += (guint) (is_active - self->nodes[node].is_active);
  self->nodes[node].is_active = is_active;
  g_assert (self->n_active <= self->n_nodes);
}

void
quo_swim_check (QuoCluster *cluster,
                gpointer    ghost,
                guint       node)
{
  QuoSwimGhost *self = ghost;
  const QuoSwim *state = quo_cluster_state (cluster, node);
  QuoSwimRole role = quo_cluster_role (cluster, node);
  QuoSwimWatch *watch;

  if (self->nodes == NULL)
    ghost_init (cluster, self);
  watch = &self->nodes[node];
  if (state == NULL || state->n_nodes == 0)
    {
      forget (watch);
      follow_activity (self, node, FALSE);
      if (watch->down_since == QUO_TIME_NEVER)
        quo_swim_measure_down (cluster, self, node);
      return;
    }
  if (state->records == NULL)
    return;

  if (watch->down_since != QUO_TIME_NEVER)
    quo_swim_measure_up (self, node);
  /* Others may hold the node's present record from the next step on. */
  if (state->life > 0 && role != ROLE_LEFT)
    watch->issued = MAX (watch->issued,
                         quo_swim_record (state->life, STATUS_ALIVE,
                                          state->incarnation));
  follow_activity (self, node, quo_swim_is_member (role));
  follow (cluster, self, node, state);
  /* This comes last, because a member may give another up in the step in which it
   * leaves. */
  if (role == ROLE_LEFT)
    forget (watch);
}

void
quo_swim_clear_ghost (gpointer ghost)
{
  QuoSwimGhost *self = ghost;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      forget (&self->nodes[i]);
      g_clear_pointer (&self->nodes[i].end, quo_swim_end_free);
    }
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->open, g_array_unref);
}

gsize
quo_swim_ghost_bytes (gconstpointer ghost,
                      gsize         n_nodes)
{
  gsize n_members = MIN (n_nodes, QUO_SWIM_MEMBERS_MAX);

  return n_nodes * sizeof (QuoSwimWatch) + n_members * n_members * sizeof (QuoSwimVisit);
}
