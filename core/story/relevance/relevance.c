/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A set of levels. The run's own set has a mark for each event. Any other set stores only the
 * events in which it differs, so it is cheap to make, and it grows with the run. */

#include "story/relevance/live.h"
#include "story/relevance/relevance-private.h"

static QuoRelevance *
relevance_alloc (void)
{
  QuoRelevance *self = g_new0 (QuoRelevance, 1);

  g_atomic_ref_count_init (&self->ref_count);
  return self;
}

/* Returns the levels that the rule gives the events of @run, without its problems. */
QuoRelevance *
quo_relevance_new_own (QuoRun *run)
{
  QuoRelevance *self = relevance_alloc ();

  if (quo_run_trace (run) == NULL)
    return self;
  self->rule = quo_rule_new (run);
  self->marks = quo_rule_marks (self->rule);
  quo_rule_extend (self->rule);
  return self;
}

/* Returns a set with the levels of @own, lowered to at most @own_max. */
QuoRelevance *
quo_relevance_derive (QuoRelevance *own, QuoLevel own_max)
{
  QuoRelevance *self = relevance_alloc ();

  self->marks = own->marks;
  self->own = quo_relevance_ref (own);
  self->own_max = own_max;
  return self;
}

/**
 * quo_relevance_new_live:
 * @base: a set of levels
 *
 * A calm workload is no news, so a view that follows a run without an end would stand still. This
 * set makes about two of its operations per second the subject. Other runs keep their levels.
 *
 * Returns: (transfer full): @base with those operations and their causes
 */
QuoRelevance *
quo_relevance_new_live (QuoRelevance *base)
{
  g_return_val_if_fail (base != NULL && !base->is_live, NULL);

  QuoRelevance *self = quo_relevance_derive (base, QUO_LEVEL_SUBJECT);

  self->is_live = TRUE;
  return self;
}

/**
 * quo_relevance_ref:
 * @self: a set of levels
 *
 * Returns: (transfer full): @self, which may outlive its run
 */
QuoRelevance *
quo_relevance_ref (QuoRelevance *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);
  return self;
}

/**
 * quo_relevance_unref:
 * @self: (transfer full) (nullable): a set of levels
 */
void
quo_relevance_unref (QuoRelevance *self)
{
  while (self != NULL && g_atomic_ref_count_dec (&self->ref_count))
    {
      QuoRelevance *own = self->own;

      quo_map_clear (&self->raised);
      g_clear_pointer (&self->rule, quo_rule_free);
      g_clear_pointer (&self->filter, quo_find_unref);
      g_free (self);
      self = own;
    }
}

static gboolean
has_event (const QuoRelevance *self, guint32 event)
{
  return self->marks != NULL && event < self->marks->length;
}

/**
 * quo_relevance_raise:
 * @self: a set that the caller has made and not shared yet; never the run's own
 * @event: an event. A send and its arrival share a level, as do an invocation and its return.
 * @level: has no effect if the event's level is higher
 */
void
quo_relevance_raise (QuoRelevance *self, guint32 event, QuoLevel level)
{
  g_return_if_fail (self != NULL && self->own != NULL);
  g_return_if_fail (has_event (self, event));

  quo_levels_raise (&(QuoLevels){ self->marks, &self->raised },
                    quo_marks_owner (self->marks, event), level);
}

/**
 * quo_relevance_raise_with_causes:
 * @self: as for quo_relevance_raise()
 * @event: an event
 *
 * Makes @event the subject, together with the messages that caused it. For an operation, those
 * are its request, its response and the causes of that response.
 */
void
quo_relevance_raise_with_causes (QuoRelevance *self, guint32 event)
{
  g_return_if_fail (self != NULL && self->own != NULL);
  g_return_if_fail (has_event (self, event));

  quo_levels_explain (&(QuoLevels){ self->marks, &self->raised }, event);
}

static QuoLevel
own_level (const QuoRelevance *own, guint32 event)
{
  QuoLevel marked = (QuoLevel) (own->marks->bits[event] & QUO_MARK_LEVEL);
  QuoLevel raised = (QuoLevel) quo_map_get (&own->raised, event);

  return MAX (marked, raised);
}

static QuoLevel
level_of_owner (const QuoRelevance *self, guint32 owner)
{
  if (self->own == NULL)
    return own_level (self, owner);
  if (self->filter != NULL && quo_find_matches_whole (self->filter, owner))
    return QUO_LEVEL_SUBJECT;

  QuoLevel inherited = own_level (self->own, owner);
  QuoLevel raised = (QuoLevel) quo_map_get (&self->raised, owner);

  return MAX (MIN (inherited, self->own_max), raised);
}

/**
 * quo_relevance_level:
 * @self: a set of levels
 * @event: an event. An arrival or loss has its send's level, and a return its invocation's.
 *
 * Complexity: O(1). The set of a filter matches the event in each call.
 *
 * Returns: the level, which can only rise when the run is extended; routine for an event that
 *   the run does not have
 */
QuoLevel
quo_relevance_level (QuoRelevance *self, guint32 event)
{
  g_return_val_if_fail (self != NULL, QUO_LEVEL_ROUTINE);

  if (!has_event (self, event))
    return QUO_LEVEL_ROUTINE;

  guint32 owner = quo_marks_owner (self->marks, event);

  if (!self->is_live)
    return level_of_owner (self, owner);

  QuoLevel base = level_of_owner (self->own, owner);
  QuoLevel sampled = (QuoLevel) quo_map_get (&self->marks->samples, owner);

  return MAX (base, sampled);
}

/**
 * quo_relevance_is_periodic:
 * @self: a set of levels
 * @send: a message, or its arrival
 *
 * Returns: whether the protocol declares that the message repeats, as a heartbeat does. Such a
 *   message is still the subject if it causes news.
 */
gboolean
quo_relevance_is_periodic (QuoRelevance *self, guint32 send)
{
  g_return_val_if_fail (self != NULL, FALSE);

  if (!has_event (self, send))
    return FALSE;

  guint32 owner = quo_marks_owner (self->marks, send);

  return (self->marks->bits[owner] & QUO_MARK_PERIODIC) != 0
         && quo_trace_kind (self->marks->trace, owner) == QUO_EVENT_SEND;
}

/**
 * quo_relevance_is_first_retry:
 * @self: a set of levels
 * @event: an event
 *
 * Returns: whether @event sends a message in the first round of a retry, or the reply to one
 */
gboolean
quo_relevance_is_first_retry (QuoRelevance *self, guint32 event)
{
  g_return_val_if_fail (self != NULL, FALSE);

  return has_event (self, event) && (self->marks->bits[event] & QUO_MARK_RETRY) != 0
         && quo_trace_kind (self->marks->trace, event) == QUO_EVENT_SEND;
}

/**
 * quo_relevance_exchange:
 * @self: a set of levels
 * @event: an event
 *
 * An exchange is all that follows from one operation, timer, command or fault. A client's
 * retries and the response belong to the operation.
 *
 * Returns: the event that began the exchange of @event, which may be @event itself
 */
guint32
quo_relevance_exchange (QuoRelevance *self, guint32 event)
{
  g_return_val_if_fail (self != NULL && has_event (self, event), QUO_NO_EVENT);

  return self->marks->roots[event];
}

/**
 * quo_relevance_turning_points:
 * @self: a set of levels
 * @ret_n: (out): the number of turning points
 *
 * Lists the first occurrence of each script action, fault, and gain or loss of leadership. An
 * action is represented by its first effect, such as a crash or an invocation, if that follows at
 * once. A change of leadership is the event that carries the change of role.
 *
 * Returns: (transfer none) (array length=ret_n): events in ascending order, until the run is
 *   extended
 */
const guint32 *
quo_relevance_turning_points (QuoRelevance *self, guint *ret_n)
{
  g_return_val_if_fail (self != NULL && ret_n != NULL, NULL);

  *ret_n = self->marks != NULL ? self->marks->turning_points->len : 0;
  return *ret_n > 0 ? &g_array_index (self->marks->turning_points, guint32, 0) : NULL;
}
