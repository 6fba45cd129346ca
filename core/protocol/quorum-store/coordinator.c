/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A coordinator gathers a quorum for a client's operation, answers the client, and
 * repairs stale replicas (DeCandia et al. 2007, sections 4.5 and 5). */

#include "contract/card-spec.h"
#include "protocol/quorum-store/quorum-private.h"

void
quo_quorum_request_free (gpointer request)
{
  QuoQuorumRequest *self = request;

  g_array_unref (self->asked);
  g_free (self);
}

/* Finds the node's entry, preferring one that has no answer yet. */
static QuoQuorumAsked *
find_asked (const QuoQuorumRequest *request,
            guint                   node)
{
  QuoQuorumAsked *found = NULL;

  quo_each (QuoQuorumAsked, asked, request->asked)
    if (asked->node == node && (found == NULL || found->has_answered))
      found = asked;

  return found;
}

static void
show (QuoNode          *node,
      QuoQuorum        *self,
      QuoQuorumRequest *request)
{
  const RequestsRow columns = {
    .op = request->kind, .key = request->key, .answers = request->n_counted,
    .needed = request->n_needed
  };
  gboolean is_proxy = (gint64) quo_node_index (node)
                      >= quo_quorum_n_data (quo_quorum_options (node),
                                            quo_node_n_nodes (node));

  g_assert (self->n_open <= self->requests.len);

  if (request->phase != PHASE_ANSWERED)
    quo_node_set_row (node, FIELD_REQUESTS, request->id, &columns);
  else
    quo_node_remove_row (node, FIELD_REQUESTS, request->id);
  quo_node_set (node, FIELD_ROLE,
                self->n_open > 0 ? ROLE_COORDINATING : is_proxy ? ROLE_PROXY
                : ROLE_REPLICA);
}

/* Returns the replica that the asked node is, or stands in for. */
static guint
place_of (const QuoQuorumAsked *asked)
{
  return asked->stands_for != QUO_NO_NODE ? (guint) asked->stands_for : asked->node;
}

/* Returns whether an answer counts towards the quorum. A replica and its stand-in
 * count once. */
static gboolean
is_counted (QuoNode                *node,
            const QuoQuorumRequest *request,
            const QuoQuorumAsked   *asked)
{
  if (request->is_local
      && quo_node_region (node, asked->node)
         != quo_node_region (node, quo_node_index (node)))
    {
      QUO_DID (node, RULE_OTHER_REGION);
      return FALSE;
    }

  quo_each (const QuoQuorumAsked, other, request->asked)
    if (other != asked && other->has_answered
        && place_of (other) == place_of (asked))
      {
        QUO_DID (node, RULE_SAME_PLACE, place_of (asked));
        return FALSE;
      }

  return TRUE;
}

/* Counts the replicas that are known to have the record that a read is about to return. */
static guint
count_holders (QuoNode                *node,
               const QuoQuorumRequest *request)
{
  QuoQuorumWorld world = { node, NULL };
  guint n = 0;

  quo_each (const QuoQuorumAsked, asked, request->asked)
    if (asked->has_answered && !asked->is_repairing
        && quo_quorum_covers (&world, &asked->record, &request->record)
        && is_counted (node, request, asked))
      n++;

  return n;
}

static guint
holders_needed (QuoNode                *node,
                const QuoQuorumRequest *request)
{
  const QuoQuorumOptions *options = quo_quorum_options (node);

  return quo_quorum_needed (options, FALSE, options->write_level, request->n_homes,
                            request->n_homes);
}

static gboolean
is_written_back (QuoNode                *node,
                 const QuoQuorumRequest *request)
{
  return QUO_TEST (node, RULE_COPIES, count_holders (node, request), >=,
                   holders_needed (node, request));
}

/* Reports and returns @answer. Read repair waits for certain replicas, and not for a number. */
static gboolean
report_holders (QuoNode                *node,
                const QuoQuorumRequest *request,
                guint                   rule,
                gboolean                answer)
{
  if (quo_quorum_options (node)->has_write_back && request->phase == PHASE_WRITING_BACK)
    return QUO_CHECK (node, rule, answer, count_holders (node, request),
                      holders_needed (node, request));

  return QUO_CHECK (node, rule, answer);
}

static gboolean
has_everybody (const QuoQuorumRequest *request)
{
  quo_each (QuoQuorumAsked, asked, request->asked)
    if (!asked->has_answered || asked->is_repairing)
      return FALSE;

  return TRUE;
}

/* Sends a replica the newer record. With @id 0 no acknowledgement comes. */
static void
repair (QuoNode               *node,
        QuoQuorum             *self,
        QuoQuorumRequest      *request,
        guint                  to,
        gint64                 id,
        const QuoQuorumRecord *record)
{
  QuoQuorumSync sync = {
    .to = id != 0 ? (int) quo_node_index (node) : QUO_NO_NODE,
    .request = id,
    .stands_for = QUO_NO_NODE,
    .key = request->key,
  };

  quo_node_note (node, NOTE_REPAIRS,
                 &(RepairsNote) { .node = to, .key = request->key });
  if (to != quo_node_index (node))
    {
      quo_node_send (node, to, MESSAGE_REPAIR,
                     &(Keyed) { .request = id, .key = request->key, .record = *record });
      return;
    }
  quo_quorum_learn (node, request->key, record);
  quo_quorum_sync (node, self, WRITE_REPAIR, &sync);
}

/* Frees a request when all have answered or its time is over. Read repair first
 * updates the replicas that answered with an old version (DeCandia et al. 2007,
 * section 5). */
static void
finish (QuoNode          *node,
        QuoQuorum        *self,
        QuoQuorumRequest *request)
{
  QuoQuorumWorld world = { node, NULL };

  g_assert (request->phase == PHASE_ANSWERED);

  if (request->kind == QUO_OP_READ
      && quo_quorum_options (node)->read_repair != REPAIR_OFF)
    quo_each (const QuoQuorumAsked, asked, request->asked)
      if (asked->has_answered && !asked->is_repairing && asked->stands_for == QUO_NO_NODE
          && !quo_quorum_covers (&world, &asked->record, &request->newest))
        {
          QUO_DID (node, RULE_REPAIR, asked->node,
                   quo_quorum_version_operand (node, request->key, &asked->record),
                   quo_quorum_version_operand (node, request->key, &request->newest));
          repair (node, self, request, asked->node, 0, &request->newest);
        }
  quo_quorum_request_free (quo_map_steal (&self->requests, request->id));
}

static void
settle (QuoNode          *node,
        QuoQuorum        *self,
        QuoQuorumRequest *request)
{
  g_assert (request->phase != PHASE_ANSWERED && self->n_open > 0);

  request->phase = PHASE_ANSWERED;
  self->n_open--;
  show (node, self, request);
}

/* Overlapping quorums are promised only among the replicas themselves. */
static gboolean
is_promise (QuoNode                *node,
            const QuoQuorumRequest *request)
{
  return !request->is_local && !request->is_sloppy
         && quo_quorum_options (node)->contact == CONTACT_ALL;
}

static void
tell_outcome (QuoNode           *node,
              QuoQuorumRequest  *request,
              QuoQuorumFactKind  kind)
{
  quo_node_tell (node, &(QuoQuorumFact) {
    kind, request->key, .id = request->id, .record = request->record,
    .n_needed = request->n_needed, .n_homes = request->n_homes,
    .is_promised = is_promise (node, request), .dot = request->dot,
    .client = request->client, .serial = request->serial
  });
}

static void
show_quorum (QuoNode *node, const QuoQuorumRequest *request, gboolean is_complete)
{
  quo_node_show_poll (node, &(QuoPoll) {
    .id = request->id, .client = request->client, .serial = request->serial,
    .needed = request->n_needed, .yes = request->counted, .is_complete = is_complete
  });
}

static void
answer_write (QuoNode          *node,
              QuoQuorum        *self,
              QuoQuorumRequest *request)
{
  const WrittenNote fields = { .key = request->key, .value = request->record.value };

  g_assert (request->kind != QUO_OP_READ && !request->is_own_first);

  QUO_DID (node, RULE_WRITTEN, quo_quorum_version_operand (node, request->key, &request->record),
           request->n_homes);
  settle (node, self, request);
  show_quorum (node, request, TRUE);
  quo_node_note (node, NOTE_WRITTEN, &fields);
  tell_outcome (node, request, FACT_WROTE);
  quo_node_reply (node, request->client, request->serial, QUO_STATUS_OK, 0);
}

static void
answer_read (QuoNode          *node,
             QuoQuorum        *self,
             QuoQuorumRequest *request)
{
  QuoQuorumWorld world = { node, NULL };
  gint64 context = 0;

  g_assert (request->kind == QUO_OP_READ && request->n_counted >= request->n_needed);

  if (QUO_IS_RECORDING (node))
    quo_quorum_report_overlap (node, request);
  QUO_DID (node, RULE_RETURN, quo_quorum_answers_operand (node, request));
  settle (node, self, request);
  quo_each (QuoQuorumAsked, asked, request->asked)
    if (asked->has_answered)
      quo_node_tell (node, &(QuoQuorumFact) {
        FACT_ANSWERED_BY, request->key, .id = request->id, .peer = asked->node
      });
  show_quorum (node, request, TRUE);
  tell_outcome (node, request, FACT_READ);
  if (quo_quorum_is_siblings (&world))
    context = quo_quorum_context (node, &request->record);
  quo_node_reply_with_context (node, request->client, request->serial,
                               QUO_STATUS_OK, request->record.value, context);
}

/* A reader writes back what it read, so that no later read returns less (Attiya,
 * Bar-Noy and Dolev 1995). Returns whether there is something to wait for. */
static gboolean
write_back (QuoNode          *node,
            QuoQuorum        *self,
            QuoQuorumRequest *request)
{
  const QuoQuorumOptions *options = quo_quorum_options (node);
  QuoQuorumWorld world = { node, NULL };
  gboolean is_waiting = FALSE;

  g_assert (request->phase == PHASE_ASKING);

  if (quo_quorum_is_nothing (&request->record)
      || (options->has_write_back ? is_written_back (node, request)
                                  : options->read_repair != REPAIR_SYNCHRONOUS))
    return FALSE;

  request->phase = PHASE_WRITING_BACK;
  quo_each (QuoQuorumAsked, asked, request->asked)
    {
      if (!asked->has_answered && !options->has_write_back)
        continue;
      if (asked->has_answered
          && quo_quorum_covers (&world, &asked->record, &request->record))
        continue;
      asked->is_repairing = TRUE;
      is_waiting = TRUE;
      repair (node, self, request, asked->node, request->id, &request->record);
    }

  return is_waiting;
}

static gboolean
is_repaired (const QuoQuorumRequest *request)
{
  quo_each (const QuoQuorumAsked, asked, request->asked)
    if (asked->is_repairing)
      return FALSE;

  return TRUE;
}

static void
written_back (QuoNode          *node,
              QuoQuorum        *self,
              QuoQuorumRequest *request)
{
  const QuoQuorumOptions *options = quo_quorum_options (node);

  if (!QUO_CHECK (node, RULE_WRITING_BACK, request->phase == PHASE_WRITING_BACK))
    return;

  gboolean is_done = options->has_write_back
                     ? is_written_back (node, request)
                     : QUO_CHECK (node, RULE_REPAIRED, is_repaired (request));

  if (report_holders (node, request, RULE_WRITTEN_BACK, is_done))
    answer_read (node, self, request);
}

/* An operation succeeds when R or W replicas have answered (section 4.5). */
static gboolean
lacks_quorum (QuoNode                *node,
              const QuoQuorumRequest *request)
{
  if (request->kind == QUO_OP_READ)
    return QUO_TEST (node, RULE_FEW_ANSWERS, request->n_counted, <, request->n_needed);

  return QUO_TEST (node, RULE_FEW_ACKS, request->n_counted, <, request->n_needed)
         && !QUO_BUG (node, RULE_FEW_ACKS, FAULT_ACK_BEFORE_QUORUM);
}

static void
count (QuoNode          *node,
       QuoQuorum        *self,
       QuoQuorumRequest *request,
       guint             from)
{
  request->n_counted++;
  if (QUO_CHECK (node, RULE_LATE_ACK, request->phase != PHASE_ASKING))
    return;

  request->counted |= quo_poll_bit (from);
  show_quorum (node, request, FALSE);
  if (lacks_quorum (node, request))
    show (node, self, request);
  else if (request->kind != QUO_OP_READ)
    answer_write (node, self, request);
  else if (!report_holders (node, request, RULE_WRITE_BACK, write_back (node, self, request)))
    answer_read (node, self, request);
}

/* One more disk has a client's write, or the record that a read writes back. */
static void
acknowledged (QuoNode   *node,
              QuoQuorum *self,
              guint      from,
              gint64     id)
{
  QuoQuorumRequest *request = quo_map_lookup (&self->requests, id);
  QuoQuorumAsked *asked = request != NULL ? find_asked (request, from) : NULL;
  gboolean is_write_back = request != NULL && request->kind == QUO_OP_READ;

  QUO_BEGIN (node, is_write_back ? LISTING_WRITE_BACK_ACK : LISTING_WRITE_ACK, from);
  if (QUO_CHECK (node, RULE_CLOSED, asked == NULL))
    return;

  if (is_write_back)
    {
      asked->is_repairing = FALSE;
      asked->has_answered = TRUE;
      asked->record = request->record;
      written_back (node, self, request);
    }
  else if (!QUO_CHECK (node, RULE_SAME_ACK, asked->has_answered))
    {
      asked->has_answered = TRUE;
      asked->record = request->record;
      if (request->is_own_first)
        {
          g_assert (from == quo_node_index (node) && request->n_counted == 0);
          request->is_own_first = FALSE;
          quo_quorum_choose (node, self, request);
          asked = find_asked (request, from);
        }
      if (!QUO_CHECK (node, RULE_UNCOUNTED, !is_counted (node, request, asked)))
        count (node, self, request, from);
    }
  else if (QUO_BUG (node, RULE_SAME_ACK, FAULT_COUNT_TWICE))
    {
      count (node, self, request, from);
    }

  if (request->phase == PHASE_ANSWERED && has_everybody (request))
    finish (node, self, request);
}

static void
answered (QuoNode               *node,
          QuoQuorum             *self,
          guint                  from,
          gint64                 id,
          const QuoQuorumRecord *record)
{
  QuoQuorumRequest *request = quo_map_lookup (&self->requests, id);
  QuoQuorumAsked *asked = request != NULL ? find_asked (request, from) : NULL;

  QUO_BEGIN (node, LISTING_READ_REPLY, from);
  if (QUO_CHECK (node, RULE_CLOSED, asked == NULL)
      || QUO_CHECK (node, RULE_SAME_ANSWER, asked->has_answered))
    return;

  asked->has_answered = TRUE;
  asked->record = *record;
  quo_quorum_merge (node, &request->newest, record);
  QUO_DID (node, RULE_MERGE, quo_quorum_stamped_operand (node, request->key, record),
           quo_quorum_stamped_operand (node, request->key, &request->newest),
           quo_quorum_version_operand (node, request->key, &request->newest));
  if (QUO_CHECK (node, RULE_READING, request->phase == PHASE_ASKING))
    {
      request->record = request->newest;
      if (!QUO_CHECK (node, RULE_UNCOUNTED, !is_counted (node, request, asked)))
        count (node, self, request, from);
    }

  if (request->phase == PHASE_ANSWERED && has_everybody (request))
    finish (node, self, request);
}

void
quo_quorum_hear (QuoNode               *node,
                 gpointer               state,
                 guint                  from,
                 gint64                 id,
                 const QuoQuorumRecord *record)
{
  if (record != NULL)
    answered (node, state, from, id, record);
  else
    acknowledged (node, state, from, id);
}

/* The coordinator keeps a hint itself, as in Cassandra. Such a hint does not count
 * towards the quorum. */
static void
keep_hint_here (QuoNode          *node,
                QuoQuorum        *self,
                QuoQuorumRequest *request,
                guint             home)
{
  QuoQuorumSync sync = {
    .to = QUO_NO_NODE,
    .stands_for = (int) home,
    .key = request->key,
    .record = request->record,
  };

  quo_quorum_keep_hint (node, self, &sync);
  if (QUO_BUG (node, RULE_HINT_HERE, FAULT_COUNT_HINT))
    count (node, self, request, quo_node_index (node));
}

/* Returns the next healthy node of the preference list that was not asked yet. */
static int
next_fallback (QuoNode          *node,
               QuoQuorum        *self,
               QuoQuorumRequest *request)
{
  QuoQuorumWorld world = { node, NULL };
  g_autofree guint *nodes = NULL;
  guint n = quo_quorum_preference (&world, request->key, &nodes);

  for (guint i = request->n_homes; i < n; i++)
    if (find_asked (request, nodes[i]) == NULL
        && !quo_quorum_is_suspected (node, self, nodes[i]))
      return (int) nodes[i];

  return QUO_NO_NODE;
}

/* A replica that has not answered in time is suspected. Another takes its place, or a
 * hint is kept for it. */
void
quo_quorum_fall_back (QuoNode   *node,
                      QuoQuorum *self,
                      gint64     id)
{
  QuoQuorumRequest *request = quo_map_lookup (&self->requests, id);
  guint n = request != NULL ? request->asked->len : 0;

  QUO_BEGIN (node, LISTING_FALLBACK);
  QUO_DID (node, RULE_FIND_SILENT, quo_quorum_options (node)->fallback_after);
  for (guint i = 0; i < n; i++)
    {
      QuoQuorumAsked *asked = &g_array_index (request->asked, QuoQuorumAsked, i);
      guint home = place_of (asked);
      int other = QUO_NO_NODE;

      if (asked->has_answered || asked->is_replaced
          || asked->node == quo_node_index (node))
        continue;
      QUO_DID (node, RULE_SUSPECT, asked->node);
      asked->is_replaced = TRUE;
      quo_quorum_suspect (node, self, asked->node);
      if (request->is_sloppy)
        other = next_fallback (node, self, request);
      if (QUO_CHECK (node, RULE_FALL_BACK, other != QUO_NO_NODE, other))
        quo_quorum_ask (node, self, request, (guint) other, (int) home);
      else if (QUO_CHECK (node, RULE_HINT_HERE,
                          !request->is_sloppy && request->kind != QUO_OP_READ))
        keep_hint_here (node, self, request, home);
      request = quo_map_lookup (&self->requests, id);
      if (request == NULL)
        return;
    }
}

/* A read without its quorum has failed. The outcome of a write is unknown: it may be
 * on some disks, and may spread from there. */
void
quo_quorum_give_up (QuoNode   *node,
                    QuoQuorum *self,
                    gint64     id)
{
  QuoQuorumRequest *request = quo_map_lookup (&self->requests, id);

  if (QUO_CHECK (node, RULE_IN_TIME, request == NULL))
    return;

  if (QUO_CHECK (node, RULE_UNANSWERED, request->phase != PHASE_ANSWERED))
    {
      gboolean is_read = request->kind == QUO_OP_READ;

      if (!QUO_CHECK (node, RULE_READ_FAILS, is_read, request->n_counted, request->n_needed,
                      request->key, is_read))
        QUO_DID (node, RULE_WRITE_UNKNOWN);
      else if (request->phase == PHASE_WRITING_BACK)
        QUO_DID (node, RULE_NOT_WRITTEN_BACK);
      settle (node, self, request);
      quo_node_note (node, is_read ? NOTE_UNAVAILABLE : NOTE_UNKNOWN, &(UnknownNote) {
        .key = request->key, .answers = request->n_counted,
        .needed = request->n_needed
      });
      quo_node_tell (node, &(QuoQuorumFact) { FACT_GAVE_UP, request->key, .id = id });
      quo_node_reply (node, request->client, request->serial,
                      is_read ? QUO_STATUS_FAILED : QUO_STATUS_UNKNOWN, 0);
    }
  finish (node, self, request);
}

/* Under last-writer-wins the client's clock orders the writes. The stamp belongs to
 * the operation, so a second coordinator that carries it out late changes
 * nothing. */
static void
stamp (QuoNode         *node,
       const QuoOp     *op,
       QuoQuorumRecord *ret_record)
{
  QUO_DID (node, RULE_STAMP, op->stamp);
  *ret_record = (QuoQuorumRecord) {
    .value = op->kind == QUO_OP_WRITE ? op->value : 0,
    .stamp = QUO_BUG (node, RULE_STAMP, FAULT_TRUST_CLOCK)
             ? MAX (1, quo_node_now (node)) : op->stamp,
    .node = op->client,
  };
}

/* Among siblings a write replaces only the values that its client had read (DeCandia
 * et al. 2007, section 4.4). Returns FALSE if there are too many siblings. */
static gboolean
put (QuoNode          *node,
     const QuoOp      *op,
     QuoQuorumRequest *request)
{
  QuoQuorumWorld world = { node, NULL };
  guint index = quo_node_index (node);
  QuoQuorumRecord before = quo_quorum_get (node, op->key);
  g_autoptr (QuoVersions) versions = quo_quorum_decode (&world, &before);
  g_auto (QuoVectorClock) context = QUO_VECTOR_CLOCK_INIT;

  if (quo_quorum_is_nothing (&before))
    quo_vector_clock_set (&context, index,
                          CLAMP (quo_node_get (node, FIELD_FLOOR), 0, G_MAXINT32));
  quo_quorum_parse_context (&world, op->context, &context);

  gint64 seen = quo_vector_clock_get (&context, index);
  gint64 own = quo_vector_clock_get (quo_versions_get_context (versions), index);
  gboolean removes_all = op->kind == QUO_OP_REMOVE && op->context == 0;

  QUO_DID (node, RULE_SUPERSEDE, seen, own);
  /* A plain version vector cannot say that the client has missed the node's latest
   * write, because the new number covers all lower ones. */
  if ((removes_all ? seen > own : seen != own) && QUO_BUG (node, RULE_SUPERSEDE, FAULT_NO_DOT))
    quo_vector_clock_set (&context, index, own);
  /* A deletion without an earlier read removes all siblings. */
  if (QUO_CHECK (node, RULE_DELETE_ALL, removes_all))
    quo_vector_clock_merge (&context, quo_versions_get_context (versions));
  else
    QUO_DID (node, RULE_CONTEXT, op->context);

  if (op->kind == QUO_OP_REMOVE)
    quo_versions_drop (versions, &context);
  else if (QUO_CHECK (node, RULE_FULL,
                      !quo_versions_put (versions, index, &context, op->value, &request->dot)))
    {
      quo_node_reach_cap (node, CAP_SIBLINGS);
      return FALSE;
    }
  quo_quorum_encode (node, versions, MAX (1, quo_node_now (node)),
                     &request->record);
  QUO_DID (node, RULE_PUT, quo_quorum_version_operand (node, op->key, &request->record));
  quo_node_tell (node, &(QuoQuorumFact) {
    FACT_PUT, op->key, .record = request->record, .before = before,
    .context = op->context, .is_deletion = op->kind == QUO_OP_REMOVE
  });

  return TRUE;
}

/* Only a replica of the key can number a write among siblings. Any other node
 * redirects the client to the first replica that it does not suspect. */
static gboolean
is_sent_on (QuoNode     *node,
            QuoQuorum   *self,
            const QuoOp *op)
{
  QuoQuorumWorld world = { node, NULL };
  g_autofree guint *nodes = NULL;

  if (op->kind == QUO_OP_READ || !quo_quorum_is_siblings (&world)
      || quo_quorum_is_home (&world, op->key, quo_node_index (node)))
    return FALSE;

  quo_quorum_preference (&world, op->key, &nodes);

  guint to = nodes[0];
  for (guint i = quo_quorum_n_replicas (quo_quorum_options (node),
                                        quo_node_n_nodes (node));
       i > 0; i--)
    if (!quo_quorum_is_suspected (node, self, nodes[i - 1]))
      to = nodes[i - 1];
  quo_node_redirect (node, op->client, op->serial, (int) to);

  return TRUE;
}

static void
set_quorum (QuoNode          *node,
            const QuoOp      *op,
            QuoQuorumRequest *request)
{
  const QuoQuorumOptions *options = quo_quorum_options (node);
  QuoQuorumWorld world = { node, NULL };
  gboolean is_read = request->kind == QUO_OP_READ;
  gint usual = is_read ? options->read_level : options->write_level;
  gint level = op->level != 0 ? (gint) op->level : usual;
  g_autofree guint *nodes = NULL;
  guint n_local = 0;

  request->n_homes = quo_quorum_n_replicas (options, quo_node_n_nodes (node));
  quo_quorum_preference (&world, request->key, &nodes);
  for (guint i = 0; i < request->n_homes; i++)
    n_local += quo_node_region (node, nodes[i])
               == quo_node_region (node, quo_node_index (node));
  request->n_needed = quo_quorum_needed (options, is_read, level, request->n_homes, n_local);
  g_assert (request->n_needed >= 1 && request->n_needed <= request->n_homes);
  request->is_local = level == LEVEL_LOCAL_QUORUM || level == LEVEL_LOCAL_ONE;
  request->is_sloppy = options->is_sloppy;
  QUO_DID (node, RULE_QUORUM, request->n_needed, request->n_homes);
}

void
quo_quorum_request (QuoNode     *node,
                    gpointer     state,
                    const QuoOp *op)
{
  QuoQuorum *self = state;
  const QuoQuorumOptions *options = quo_quorum_options (node);
  QuoQuorumWorld world = { node, NULL };

  if (op->kind != QUO_OP_READ && op->kind != QUO_OP_WRITE
      && op->kind != QUO_OP_REMOVE)
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
      return;
    }
  if (op->kind == QUO_OP_READ)
    QUO_BEGIN (node, LISTING_CLIENT_READ, op->key);
  else
    QUO_BEGIN (node, quo_quorum_is_siblings (&world) ? LISTING_CLIENT_PUT : LISTING_CLIENT_WRITE,
               op->key);
  if (QUO_CHECK (node, RULE_REDIRECT, is_sent_on (node, self, op)))
    return;

  QuoQuorumRequest *request = g_new0 (QuoQuorumRequest, 1);
  *request = (QuoQuorumRequest) {
    .id = ++self->next_request, .kind = op->kind, .client = op->client,
    .serial = op->serial, .key = op->key, .record = QUO_QUORUM_NOTHING,
    .newest = QUO_QUORUM_NOTHING,
    .asked = g_array_new (FALSE, FALSE, sizeof (QuoQuorumAsked))
  };
  quo_map_insert (&self->requests, request->id, request);
  self->n_open++;
  set_quorum (node, op, request);
  if (op->kind != QUO_OP_READ)
    {
      if (!quo_quorum_is_siblings (&world))
        stamp (node, op, &request->record);
      else if (!put (node, op, request))
        {
          quo_quorum_give_up (node, self, request->id);
          return;
        }
    }
  quo_node_tell (node, &(QuoQuorumFact) {
    op->kind == QUO_OP_READ ? FACT_BEGAN_READ : FACT_BEGAN_WRITE, op->key,
    .id = request->id, .record = request->record, .client = op->client,
    .serial = op->serial
  });
  show (node, self, request);
  quo_node_wake_after (node, TIMER_REQUEST, options->request_timeout, request->id);
  if (options->is_sloppy || options->has_handoff)
    quo_node_wake_after (node, TIMER_FALLBACK, options->fallback_after, request->id);
  /* A dot must never name two writes. The coordinator takes the next dot from its
   * own disk, so that disk gets the write first. */
  request->is_own_first = op->kind != QUO_OP_READ
                          && quo_quorum_is_siblings (&world);
  if (request->is_own_first)
    quo_quorum_ask (node, self, request, quo_node_index (node), QUO_NO_NODE);
  else
    quo_quorum_choose (node, self, request);
}
