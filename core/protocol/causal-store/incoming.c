/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A write of another data centre stays invisible until its nearest dependencies are
 * visible here. The receiver asks the nodes that keep them (Lloyd et al. 2011,
 * section 4.4). Meanwhile reads get the older version.
 *
 * A waiting write is only in memory. Its origin sends it again until it is
 * acknowledged.
 */

#include "protocol/causal-store/causal-private.h"
#include "protocol/causal-store/operands.h"

void
quo_causal_waiting_free (gpointer waiting)
{
  QuoCausalWaiting *self = waiting;

  g_clear_pointer (&self->record, quo_causal_record_free);
  g_clear_pointer (&self->missing, g_array_unref);
  g_free (self);
}

static QuoCausalWaiting *
find_waiting (QuoCausal        *self,
              QuoCausalVersion  version)
{
  quo_each_pointer (QuoCausalWaiting, waiting, self->waiting)
    if (waiting->record->version == version)
      return waiting;

  return NULL;
}

static void
acknowledge (QuoNode          *node,
             guint             to,
             gint64            key,
             QuoCausalVersion  version)
{
  quo_node_send (node, to, MESSAGE_REPLICATED, &(Replicated) {
    .key = key, .counter = quo_causal_counter (version),
    .node = quo_causal_origin (version)
  });
}

static gint64
name_of (QuoNode               *node,
         const QuoCausalRecord *record)
{
  g_autofree char *name = g_strdup_printf (
    "%s %" G_GINT64_FORMAT ".%s", quo_node_text (node, record->key),
    quo_causal_counter (record->version),
    quo_node_label (node, quo_causal_origin (record->version)));

  return quo_node_intern (node, name);
}

static void
show_waiting (QuoNode          *node,
              QuoCausal        *self,
              QuoCausalWaiting *waiting)
{
  const QuoCausalRecord *record = waiting->record;

  quo_node_set_row (node, FIELD_WAITING, name_of (node, record), &(WaitingRow) {
    .value = record->value, .missing = waiting->missing->len
  });
  quo_causal_show_role (node, self);
}

/* All dependencies are visible. The write stays in the list until it is on disk, so
 * a duplicate is not taken for a new write. */
static void
write_to_disk (QuoNode          *node,
               QuoCausal        *self,
               QuoCausalWaiting *waiting)
{
  QuoCausalRecord *record = waiting->record;
  QuoCausalRecord *kept = g_memdup2 (record, sizeof *record);

  g_assert (waiting->missing->len == 0 && !waiting->is_writing);

  kept->deps = g_array_copy (record->deps);
  waiting->is_writing = TRUE;
  quo_causal_keep (node, self, kept);
  quo_node_sync (node, WRITE_REMOTE, record->version);
}

static gboolean
is_to_check (QuoNode               *node,
             QuoCausal             *self,
             const QuoCausalRecord *record,
             const QuoCausalDep    *dep)
{
  if (dep->kind == DEP_FURTHER)
    return FALSE;
  /* A bug changes nothing about a dependency that the node has. */
  if (quo_causal_keeper (node, self, dep->key) == self->index && quo_causal_has (self, dep->version))
    return TRUE;
  if (QUO_BUG (node, RULE_EACH_DEPENDENCY, FAULT_SKIP_DEP_CHECK,
               quo_causal_write_operand (node, dep->key, dep->version)))
    return FALSE;

  return dep->key == record->key
         || !QUO_BUG (node, RULE_EACH_DEPENDENCY, FAULT_OWN_KEY_ONLY,
                      quo_causal_write_operand (node, dep->key, dep->version));
}

static QuoCausalVersion
visible_version (const QuoCausal *self,
                 gint64           key)
{
  const QuoCausalRecord *visible = quo_causal_visible (self, key);

  return visible != NULL ? visible->version : 0;
}

/* Returns whether a bug on the line @rule accepts a version that is not committed here. */
static gboolean
is_excused (QuoNode          *node,
            QuoCausal        *self,
            guint             rule,
            gint64            key,
            QuoCausalVersion  version)
{
  /* The search is too slow to make without the bug. */
  if (quo_node_has_fault (node, FAULT_ANSWER_EARLY) && find_waiting (self, version) != NULL)
    return QUO_BUG (node, rule, FAULT_ANSWER_EARLY);

  return visible_version (self, key) >= version && QUO_BUG (node, rule, FAULT_NEWER_IS_ENOUGH);
}

/* Makes the first check of a dependency, and reports it as @rule. */
static gboolean
is_missing (QuoNode          *node,
            QuoCausal        *self,
            guint             rule,
            gint64            key,
            QuoCausalVersion  version)
{
  gboolean has = quo_causal_has (self, version);

  return QUO_CHECK (node, rule, !has, quo_causal_write_operand (node, key, version),
                    quo_causal_version_operand (node, has ? version : visible_version (self, key)))
         && !is_excused (node, self, rule, key, version);
}

/* Returns whether a dependency check that had to wait may be answered. */
static gboolean
is_there (QuoNode          *node,
          QuoCausal        *self,
          gint64            key,
          QuoCausalVersion  version)
{
  return quo_causal_has (self, version) || is_excused (node, self, RULE_RELEASE, key, version);
}

static void
check (QuoNode            *node,
       QuoCausal          *self,
       const QuoCausalDep *dep,
       QuoCausalVersion    waiting)
{
  guint keeper = quo_causal_keeper (node, self, dep->key);
  const DepCheck fields = {
    .key = dep->key, .counter = quo_causal_counter (dep->version),
    .node = quo_causal_origin (dep->version),
    .for_counter = quo_causal_counter (waiting),
    .for_node = quo_causal_origin (waiting)
  };

  if (keeper == self->index)
    return;
  QUO_DID (node, RULE_RETRY_CHECK, quo_causal_write_operand (node, dep->key, dep->version), keeper);
  quo_node_send (node, keeper, MESSAGE_DEP_CHECK, &fields);
}

static void
begin_checks (QuoNode          *node,
              QuoCausal        *self,
              QuoCausalWaiting *waiting)
{
  const QuoCausalRecord *record = waiting->record;

  quo_each (const QuoCausalDep, dep, record->deps)
    {
      if (!is_to_check (node, self, record, dep))
        continue;

      guint keeper = quo_causal_keeper (node, self, dep->key);

      QUO_DID (node, RULE_EACH_DEPENDENCY, quo_causal_write_operand (node, dep->key, dep->version));
      if (!QUO_TEST (node, RULE_ASK_KEEPER, keeper, !=, self->index)
          && !is_missing (node, self, RULE_MISSING, dep->key, dep->version))
        continue;
      g_array_append_val (waiting->missing, *dep);
      check (node, self, dep, record->version);
    }
  waiting->asked_at = quo_node_now (node);
}

/* The next write of a stream always has room, because the later ones may wait for
 * it. It has a lower counter, so it waits for none of them. */
static gboolean
has_room (const QuoCausal *self,
          guint            origin,
          gint64           previous)
{
  return self->waiting->len + self->ahead->len < QUO_CAUSAL_WAITING_MAX
         || previous <= self->through[origin];
}

static QuoCausalWaiting *
take_in (QuoNode          *node,
         QuoCausal        *self,
         const QuoMessage *message)
{
  const Replicate *m = quo_message_as (message, Replicate);
  QuoCausalWaiting *waiting = g_new0 (QuoCausalWaiting, 1);
  QuoCausalRecord *record = g_new0 (QuoCausalRecord, 1);

  record->key = m->key;
  record->value = m->value;
  record->version = quo_causal_version (m->counter, m->node);
  record->previous = m->previous;
  record->deps = quo_causal_deps_of (message);
  waiting->record = record;
  waiting->from = message->from;
  waiting->missing = quo_causal_deps_new ();
  quo_node_tell (node, &(QuoCausalFact) {
    FACT_ARRIVED, .key = record->key, .version = record->version
  });
  g_ptr_array_add (self->waiting, waiting);

  return waiting;
}

static void
answer (QuoNode              *node,
        const QuoCausalAsker *asker)
{
  const DepReply fields = {
    .key = asker->key, .counter = quo_causal_counter (asker->version),
    .node = quo_causal_origin (asker->version),
    .for_counter = quo_causal_counter (asker->waiting),
    .for_node = quo_causal_origin (asker->waiting)
  };

  quo_node_send (node, asker->from, MESSAGE_DEP_REPLY, &fields);
}

/* A dependency of the write @waiting has become visible in this data centre. */
static void
check_off (QuoNode          *node,
           QuoCausal        *self,
           QuoCausalWaiting *waiting,
           QuoCausalVersion  dependency)
{
  g_assert (!waiting->is_writing);

  for (guint i = 0; i < waiting->missing->len; i++)
    if (g_array_index (waiting->missing, QuoCausalDep, i).version == dependency)
      {
        g_array_remove_index (waiting->missing, i);
        show_waiting (node, self, waiting);
        break;
      }
}

/* Begins to apply the write if none of its dependencies is missing, and returns whether so. */
static gboolean
apply_if_complete (QuoNode          *node,
                   QuoCausal        *self,
                   QuoCausalWaiting *waiting)
{
  if (!QUO_TEST (node, RULE_COMPLETE, waiting->missing->len, ==, 0))
    {
      QUO_DID (node, RULE_HOLD);
      return FALSE;
    }
  QUO_DID (node, RULE_APPLY);
  if (!waiting->is_writing)
    write_to_disk (node, self, waiting);

  return TRUE;
}

/* Checks off one dependency that this node keeps itself. Returns FALSE if none is
 * visible. */
static gboolean
check_own (QuoNode          *node,
           QuoCausal        *self,
           QuoCausalWaiting *waiting)
{
  quo_each (const QuoCausalDep, dep, waiting->missing)
    if (quo_causal_keeper (node, self, dep->key) == self->index
        && is_there (node, self, dep->key, dep->version))
      {
        QuoCausalDep met = *dep;

        check_off (node, self, waiting, met.version);
        if (waiting->missing->len == 0)
          {
            QUO_DID (node, RULE_RELEASE, waiting->record->value, waiting->record->key);
            waiting->released_by = met;
            write_to_disk (node, self, waiting);
          }
        return TRUE;
      }

  return FALSE;
}

/* A version of @key has become visible. Answers the checks that waited for it. */
static void
answer_askers (QuoNode   *node,
               QuoCausal *self,
               gint64     key)
{
  for (guint i = 0; i < self->askers->len;)
    {
      QuoCausalAsker asker = g_array_index (self->askers, QuoCausalAsker, i);

      if (asker.key != key || !is_there (node, self, key, asker.version))
        {
          i++;
          continue;
        }
      g_array_remove_index (self->askers, i);
      answer (node, &asker);
    }
  quo_each_pointer (QuoCausalWaiting, waiting, self->waiting)
    while (check_own (node, self, waiting))
      ;
}

void
quo_causal_arrived (QuoNode          *node,
                    QuoCausal        *self,
                    const QuoMessage *message)
{
  const Replicate *m = quo_message_as (message, Replicate);
  QuoCausalVersion version = quo_causal_version (m->counter, m->node);

  g_assert (m->node == message->from && m->counter >= 1);

  QUO_BEGIN (node, LISTING_REPLICATE, m->key, m->value);
  quo_causal_see (node, self, RULE_RAISE_CLOCK, m->counter);
  if (QUO_CHECK (node, RULE_HAS_WRITE, quo_causal_has (self, version)))
    {
      acknowledge (node, message->from, m->key, version);
      return;
    }
  if (QUO_CHECK (node, RULE_HOLDING, find_waiting (self, version) != NULL))
    return;
  if (QUO_CHECK (node, RULE_NO_ROOM, !has_room (self, quo_causal_origin (version), m->previous)))
    {
      quo_node_reach_cap (node, CAP_WAITING);
      return;
    }

  QuoCausalWaiting *waiting = take_in (node, self, message);
  begin_checks (node, self, waiting);
  show_waiting (node, self, waiting);
  if (quo_node_has_fault (node, FAULT_ANSWER_EARLY))
    answer_askers (node, self, m->key);
  if (apply_if_complete (node, self, waiting))
    return;
  quo_node_note (node, NOTE_WAITS, &(WaitsNote) {
    .key = m->key, .value = m->value,
    .dependency = g_array_index (waiting->missing, QuoCausalDep, 0).key
  });
  quo_causal_need_retry (node);
}

/* A dependency check is answered when the version is there, at once or later (section
 * 4.4). An asker for whom there is no room will ask again. */
void
quo_causal_asked (QuoNode          *node,
                  QuoCausal        *self,
                  const QuoMessage *message)
{
  const DepCheck *m = quo_message_as (message, DepCheck);
  const QuoCausalAsker asker = {
    m->key, quo_causal_version (m->counter, m->node), message->from,
    quo_causal_version (m->for_counter, m->for_node)
  };

  g_assert (quo_causal_centre (self) == self->centre_of[message->from]);

  QUO_BEGIN (node, LISTING_DEPENDENCY_CHECK);
  quo_causal_see (node, self, RULE_RAISE_CLOCK, quo_causal_counter (asker.version));
  if (!is_missing (node, self, RULE_NOT_YET, asker.key, asker.version))
    {
      QUO_DID (node, RULE_MET);
      answer (node, &asker);
      return;
    }

  quo_each (const QuoCausalAsker, other, self->askers)
    if (other->from == asker.from && other->version == asker.version
        && other->waiting == asker.waiting)
      return;
  if (self->askers->len < QUO_CAUSAL_ASKERS_MAX)
    g_array_append_val (self->askers, asker);
  else
    {
      QUO_DID (node, RULE_ASKERS_FULL);
      quo_node_reach_cap (node, CAP_ASKERS);
    }
}

/* Commits a version and wakes all that waited for it. The record may be freed. */
void
quo_causal_publish (QuoNode         *node,
                    QuoCausal       *self,
                    QuoCausalRecord *record)
{
  gint64 key = record->key;

  quo_causal_commit (node, self, record);
  answer_askers (node, self, key);
  quo_causal_unblock (node, self, key);
}

static void
report_applied (QuoNode                *node,
                const QuoCausalWaiting *waiting)
{
  const QuoCausalRecord *record = waiting->record;
  const QuoCausalDep *last = &waiting->released_by;

  if (last->version != 0)
    QUO_DID (node, RULE_RELEASED, record->key, record->value,
             quo_causal_write_operand (node, last->key, last->version));
  else
    QUO_ANSWERED (node, RULE_APPLIED, record->deps->len > 0, record->key, record->value,
                  quo_causal_deps_operand (node, record->deps), record->deps->len);
}

void
quo_causal_remote_synced (QuoNode          *node,
                          QuoCausal        *self,
                          QuoCausalVersion  version)
{
  QuoCausalWaiting *waiting = find_waiting (self, version);
  QuoCausalRecord *record = quo_causal_find (self, version);

  g_assert (waiting != NULL && waiting->is_writing && record != NULL);

  gint64 key = record->key;
  guint from = waiting->from;
  const QuoCausalRecord *visible = quo_causal_visible (self, key);
  gboolean is_late = visible != NULL && visible->version > version
                     && quo_causal_options (node)->mode != MODE_COPS_CD;
  quo_node_note (node, is_late ? NOTE_OUTDATED : NOTE_VISIBLE, &(VisibleNote) {
    .key = key, .value = record->value, .counter = quo_causal_counter (version)
  });
  report_applied (node, waiting);
  g_ptr_array_remove (self->waiting, waiting);
  quo_node_remove_row (node, FIELD_WAITING, name_of (node, record));
  quo_causal_show_role (node, self);
  quo_causal_publish (node, self, record);
  acknowledge (node, from, key, version);
}

/* Repeats overdue dependency checks. Returns whether any write still waits. */
gboolean
quo_causal_ask_again (QuoNode   *node,
                      QuoCausal *self)
{
  gboolean is_waiting = FALSE;

  quo_each_pointer (QuoCausalWaiting, waiting, self->waiting)
    {
      is_waiting |= waiting->missing->len > 0;
      if (waiting->missing->len == 0
          || !quo_causal_is_due (node, waiting->asked_at))
        continue;
      waiting->asked_at = quo_node_now (node);
      quo_each (QuoCausalDep, dep, waiting->missing)
        check (node, self, dep, waiting->record->version);
    }

  return is_waiting;
}

void
quo_causal_dependency_there (QuoNode          *node,
                             QuoCausal        *self,
                             const QuoMessage *message)
{
  const DepReply *m = quo_message_as (message, DepReply);
  QuoCausalWaiting *waiting = find_waiting (self, quo_causal_version (m->for_counter, m->for_node));

  QUO_BEGIN (node, LISTING_DEPENDENCY_MET);
  if (QUO_CHECK (node, RULE_NOT_HELD, waiting == NULL || waiting->is_writing))
    return;
  QUO_DID (node, RULE_CHECK_OFF, waiting->record->key, waiting->record->value);
  check_off (node, self, waiting, quo_causal_version (m->counter, m->node));
  apply_if_complete (node, self, waiting);
}
