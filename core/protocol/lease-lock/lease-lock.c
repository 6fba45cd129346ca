/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the lock service and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/meaning.h"
#include "contract/work-meaning.h"
#include "protocol/lease-lock/lease-lock-private.h"

static const char * const sources[] = {
  "C. Gray, D. Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed "
  "File Cache Consistency, SOSP 1989",
  "M. Burrows, The Chubby Lock Service for Loosely-Coupled Distributed Systems, "
  "OSDI 2006",
  "M. Kleppmann, How to Do Distributed Locking, 2016",
  NULL,
};

static const char * const role_names[] = {
  "idle", "waiting", "reading", "working", "writing", "free", "locked", "storage", NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_IDLE] = { "idle", N_("The worker neither holds nor requests the lock"), QUO_TONE_NEUTRAL },
  [ROLE_WAITING] = { "waiting", N_("The worker has requested the lock"), QUO_TONE_WARN,
                     .meaning = QUO_MEANS_LOCK_WANTED },
  [ROLE_READING]
    = { "reading", N_("The worker holds the lock and is reading the counter"), QUO_TONE_INFO,
        .meaning = QUO_MEANS_LOCK_HELD },
  [ROLE_WORKING]
    = { "working", N_("The worker is computing and assumes that it still holds the lock"),
        QUO_TONE_GOOD, .meaning = QUO_MEANS_LOCK_HELD },
  [ROLE_WRITING] = { "writing", N_("The worker is writing the incremented counter"), QUO_TONE_INFO,
                     .meaning = QUO_MEANS_LOCK_HELD },
  [ROLE_FREE] = { "free", N_("The lock server has not granted the lock to any "
                             "worker"), QUO_TONE_NEUTRAL },
  [ROLE_LOCKED] = { "locked", N_("The lock server has leased the lock to a "
                                 "worker"), QUO_TONE_INFO },
  [ROLE_STORAGE] = { "storage", N_("The storage node holds the counter"), QUO_TONE_NEUTRAL },
  { NULL },
};

enum { MACHINE_WORKER, MACHINE_SERVER, MACHINE_STORAGE };

static const QuoMachineSpec machines[] = {
  [MACHINE_WORKER] = {
    N_("worker"),
    1 << ROLE_IDLE | 1 << ROLE_WAITING | 1 << ROLE_READING | 1 << ROLE_WORKING
    | 1 << ROLE_WRITING,
    ROLE_IDLE
  },
  [MACHINE_SERVER] = { N_("lock server"), 1 << ROLE_FREE | 1 << ROLE_LOCKED, ROLE_FREE },
  [MACHINE_STORAGE] = { N_("storage"), 1 << ROLE_STORAGE, ROLE_STORAGE },
  { NULL },
};

static guint
machine_of (gconstpointer options, guint node, guint n_nodes)
{
  if (node >= NODE_FIRST_WORKER)
    return MACHINE_WORKER;
  return node == NODE_SERVER ? MACHINE_SERVER : MACHINE_STORAGE;
}

static const QuoTransitionSpec transitions[] = {
  { N_("requests lock"), ROLE_IDLE, ROLE_WAITING },
  { N_("granted"), ROLE_WAITING, ROLE_READING },
  { N_("read done"), ROLE_READING, ROLE_WORKING },
  { N_("work done"), ROLE_WORKING, ROLE_WRITING },
  /* Translators: a state transition. The worker's write completes, or its lease expires. */
  { N_("write done or lease expires"), ROLE_WRITING, ROLE_IDLE },
  { N_("lease expires"), ROLE_WORKING, ROLE_IDLE },
  { N_("lease expires"), ROLE_READING, ROLE_IDLE },
  { N_("granted"), ROLE_FREE, ROLE_LOCKED },
  /* Translators: a state transition. The lock is released, or its lease expires. */
  { N_("released or expired"), ROLE_LOCKED, ROLE_FREE },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's state in the locking protocol"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_IDLE },
  [FIELD_TOKEN]
    = { "token", N_("The latest fencing token that the node has granted, received or accepted"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_EPOCH, { NULL },
        { { "token", QUO_TYPE_INT } } },
  [FIELD_HOLDER]
    = { "holder", N_("The worker that holds the lock, according to the lock server"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "holder", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_LEASE]
    = { "lease", N_("Expiry time of the lease, as seen by this node"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "lease", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_COUNTER]
    = { "counter", N_("The counter value in storage, or the value that a worker has read"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "counter", QUO_TYPE_INT } } },
  [FIELD_WRITERS]
    = { "writers", N_("The fencing token of each worker's latest write, as recorded by the storage "
                      "node"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "worker", QUO_TYPE_NODE },
        { { "token", QUO_TYPE_INT } } },
  { NULL },
};

#define GRANT_FIELDS \
  { QUO_MEMBER (Grant, token, "token", QUO_TYPE_INT), \
    QUO_MEMBER (Grant, asked_at, "asked-at", QUO_TYPE_TIME), \
    QUO_MEMBER (Grant, duration, "duration", QUO_TYPE_DURATION) }

#define ACCESS_FIELDS \
  { QUO_MEMBER (Access, token, "token", QUO_TYPE_INT), \
    QUO_MEMBER (Access, value, "value", QUO_TYPE_INT) }

static const QuoMessageSpec messages[] = {
  [MESSAGE_ACQUIRE]
    = { "Acquire", "Acquire", N_("A worker requests the lock"), FALSE, NULL,
        { QUO_MEMBER (Acquire, asked_at, "asked-at", QUO_TYPE_TIME) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("lock requests") },
  [MESSAGE_GRANT]
    = { "Grant", "lock granted (token {token})",
        N_("Grants the lock to the worker for one lease term"),
        TRUE, "token",
        GRANT_FIELDS },
  [MESSAGE_BUSY]
    = { "Busy", "lock busy", N_("The lock is already held"), TRUE,
        .routine = QUO_ROUTINE_ANSWER,
        .is_refusal = TRUE },
  [MESSAGE_RENEW]
    = { "Renew", "Renew (token {token})", N_("The holder requests a lease renewal"),
        FALSE, "token",
        { QUO_MEMBER (Renew, token, "token", QUO_TYPE_INT),
          QUO_MEMBER (Renew, asked_at, "asked-at", QUO_TYPE_TIME) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("renewals") },
  [MESSAGE_RENEWED]
    = { "Renewed", "lease renewed (token {token})",
        N_("Grants the lock to the worker for one lease term"),
        TRUE, "token",
        GRANT_FIELDS,
        .routine = QUO_ROUTINE_ANSWER },
  [MESSAGE_RELEASE]
    = { "Release", "Release (token {token})", N_("The holder releases the lock"),
        FALSE, "token",
        { QUO_MEMBER (Token, token, "token", QUO_TYPE_INT) } },
  [MESSAGE_READ]
    = { "Read", "Read (token {token})", N_("A worker reads the counter"),
        FALSE, "token",
        { QUO_MEMBER (Token, token, "token", QUO_TYPE_INT) } },
  [MESSAGE_VALUE]
    = { "Value", "value (counter = {value})", N_("The stored counter"), TRUE, "token",
        ACCESS_FIELDS },
  [MESSAGE_WRITE]
    = { "Write", "Write (counter = {value}, token {token})", N_("A worker sets the counter"),
        FALSE, "token",
        ACCESS_FIELDS },
  [MESSAGE_WRITTEN]
    = { "Written", "written (counter = {value})",
        N_("The storage node confirms that the counter is on "
                                         "disk"), TRUE, "token",
        ACCESS_FIELDS },
  [MESSAGE_REFUSED]
    = { "Refused", "access refused (token {token} is below {fence})",
        N_("The storage node rejects a request because it has seen a higher fencing "
           "token"), TRUE, "token",
        { QUO_MEMBER (Refusal, token, "token", QUO_TYPE_INT),
          QUO_MEMBER (Refusal, fence, "fence", QUO_TYPE_INT) },
        .is_refusal = TRUE },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_EXPIRY] = { "expiry", N_("The lease was not renewed in time"), TRUE },
  [TIMER_RETRY] = { "retry", N_("An unsuccessful request is retried"), TRUE },
  [TIMER_RENEW] = { "renew", N_("One third of the lease term has elapsed") },
  [TIMER_WORK] = { "work", N_("The worker finishes its computation") },
  [TIMER_REST] = { "rest", N_("The worker's next lock request is due") },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_GRANT]
    = { "grant", N_("A fencing token and its holder, persisted before the grant is sent"), TRUE },
  [WRITE_ACCESS]
    = { "access",
        N_("The counter and the highest fencing token, persisted before the storage node "
           "responds"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_EXPIRED]
    = { "expired", N_("sees the lease with token {token} expire"),
        N_("The lease expires according to this node's clock"), QUO_TONE_WARN, TRUE,
        { { "token", QUO_TYPE_INT } }, .meaning = QUO_MEANS_EXPIRED },
  [NOTE_FENCED]
    = { "fenced", N_("rejects token {token}"),
        N_("The storage node rejects a request because it has seen a higher fencing "
           "token"), QUO_TONE_WARN, TRUE,
        { QUO_MEMBER (Refusal, token, "token", QUO_TYPE_INT),
          QUO_MEMBER (Refusal, fence, "fence", QUO_TYPE_INT) }, .meaning = QUO_MEANS_REJECTED },
  [NOTE_STORED]
    = { "stored", N_("stores counter = {value}"),
        N_("A worker sets the counter"), QUO_TONE_GOOD, TRUE,
        { QUO_MEMBER (Access, token, "token", QUO_TYPE_INT),
          QUO_MEMBER (Access, value, "value", QUO_TYPE_INT) }, .meaning = QUO_MEANS_WRITTEN },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_ACQUIRE]
    = { "acquire", N_("An idle worker acquires the lock and increments the counter"),
        .label = N_("acquire the lock") },
  { NULL },
};

static const char * const expiry_names[] = { "stop", "continue", NULL };

static const QuoOptionSpec options[] = {
  { "fencing",
    N_("The storage node rejects a request if it has already seen a higher fencing token"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (Options, has_fencing), "true" },
  { "lease", N_("Duration of a lease after each grant or renewal"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, lease), "600ms", 0.0001, 3600 },
  { "drift-margin",
    N_("Fraction of the lease that a worker leaves unused as a safety margin for clock drift"),
    QUO_OPTION_NUMBER, G_STRUCT_OFFSET (Options, drift_margin), "0.01", 0, 0.9 },
  { "renew", N_("The holder renews its lease three times per lease term"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (Options, renews), "true" },
  { "retry-interval", N_("How long a worker waits before it retries a request"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, retry_interval),
    "200ms", 0.0001, 3600 },
  { "work-time", N_("Time between a worker's read and its write"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, work_time), "100ms", 0, 3600 },
  { "rest-time",
    N_("Mean time until a worker requests the lock again. If this is 0, only scripted requests "
       "occur"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, rest_time), "500ms", 0, 3600 },
  { "on-expiry",
    N_("What a worker does when its lease expires. With “stop”, it abandons its work. With "
       "“continue”, it does not watch the lease, and still writes"),
    QUO_OPTION_ENUM, G_STRUCT_OFFSET (Options, on_expiry), "stop", 0, 0, expiry_names },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_TERM_FROM_ARRIVAL]
    = { "term-from-arrival",
        N_("A worker starts its lease timer when the grant arrives instead of when the request "
           "was sent") },
  [FAULT_FORGET_LEASE]
    = { "forget-lease", N_("A restarted server assumes that the lock is free") },
  [FAULT_RELEASE_ANY]
    = { "release-any", N_("The server accepts a request to release the lock without checking its "
                          "fencing token") },
  [FAULT_TOKEN_IN_MEMORY]
    = { "token-in-memory", N_("The server does not write its tokens to disk") },
  [FAULT_FENCE_WRITES_ONLY]
    = { "fence-writes-only",
        N_("The storage node checks fencing tokens on writes but not on reads"),
        .needs = "fencing=true" },
  [FAULT_FENCE_IN_MEMORY]
    = { "fence-in-memory",
        N_("The storage node forgets the highest fencing token when it restarts"),
        .needs = "fencing=true" },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_ONE_LEASE]
    = { "one-lease", N_("The leases of two workers never overlap in real time"),
        "Gray and Cheriton 1989, section 2" },
  [INVARIANT_TOKENS_RISE]
    = { "tokens-rise", N_("Every grant has a higher fencing token than the previous grant"),
        "Burrows 2006, section 2.4" },
  [INVARIANT_NO_LOST_UPDATE]
    = { "no-lost-update", N_("Every write increments the stored counter by one"),
        "Kleppmann 2016" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_LOCK_WAIT]
    = { "lock-wait", "ns",
        N_("Time from a worker's first request until it acquires the lock. A wait that is "
           "unfinished at the end counts if it exceeds all finished ones") },
  [MEASURE_UPDATES] = { "updates", "writes", N_("Writes that the storage node applied") },
  [MEASURE_EXPIRIES]
    = { "expiries", "leases", N_("Leases that expired at the server") },
  [MEASURE_FENCED]
    = { "fenced", "messages",
        N_("Requests rejected because of a stale fencing token") },
  { NULL },
};

static void
start (QuoNode  *node,
       gpointer  state)
{
  if (quo_node_index (node) == NODE_SERVER)
    quo_lease_server_start (node, state);
  else if (quo_node_index (node) == NODE_STORAGE)
    quo_lease_storage_start (node);
  else
    quo_lease_worker_rest (node);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  if (quo_node_index (node) == NODE_SERVER)
    quo_lease_server_receive (node, state, message);
  else if (message->kind == MESSAGE_READ)
    quo_lease_storage_read (node, message->from, quo_message_as (message, Token)->token);
  else if (message->kind == MESSAGE_WRITE)
    quo_lease_storage_write (node, message->from, quo_message_as (message, Access));
  else
    quo_lease_worker_receive (node, state, message);
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  const Answer *answer = item;

  if (write == WRITE_GRANT)
    quo_lease_server_answer (node, answer);
  else
    quo_node_send (node, answer->to, answer->message, &answer->access);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  if (quo_node_index (node) >= NODE_FIRST_WORKER)
    quo_lease_worker_timeout (node, state, timer);
  else if (timer == TIMER_EXPIRY)
    quo_lease_server_expire (node, state);
}

static void
command (QuoNode      *node,
         gpointer      state,
         guint         kind,
         const gint64 *args)
{
  quo_lease_worker_begin (node, state);
}

static void
read_initial (QuoInitialDisk *disk)
{
  quo_initial_check_range (disk, FIELD_TOKEN, 0, G_MAXINT64);
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_WRITERS))
    if (row->key < NODE_FIRST_WORKER || row->key >= disk->config->n_nodes)
      quo_initial_warn (disk, row, _("the row does not specify a worker"));
  if (disk->node == NODE_SERVER)
    quo_initial_check_used (disk, 1u << FIELD_TOKEN | 1u << FIELD_HOLDER);
  else if (disk->node == NODE_STORAGE)
    quo_initial_check_used (disk, ~(1u << FIELD_HOLDER));
  else
    quo_initial_check_used (disk, 1u << FIELD_TOKEN);
}

static const QuoCardSpec card = {
  .readings = {
    { "holder", N_("holder"), QUO_CASES ({ "value!=-1", "{value}" }) },
    { "counter", N_("counter"), QUO_CASES ({ "", "{value}" }) },
  },
};

static const QuoDefaultSpec defaults[] = {
  { "options.fencing", "false", 0, "fencing=true", N_ ("storage checks tokens") },
  { "options.renew", "false", 0, "renew=true", N_ ("leases are renewed") },
  { "options.on-expiry", "continue", 0, "on-expiry=stop",
    N_ ("a worker stops when its lease ends") },
  { "skew", NULL, QUO_WHEN_TRUE_CLOCKS, NULL, N_ ("clocks agree") },
  { NULL },
};

static const QuoGuideSpec guide[] = {
  { "fencing", "true", N_ ("The storage node rejects requests with an outdated token") },
  { "fencing", "false", N_ ("A former holder of the lock can still write") },
  { NULL },
};

static const QuoWorkSemantics work_semantics = {
  .load_timers = 1 << TIMER_REST,
};

static const QuoSemantics semantics = {
  .work = &work_semantics,
  .epochs = NC_ ("name", "tokens"),
  .about = QUO_ABOUT_LOCK,
  .defaults = defaults,
  .guide = guide,
  .timeout = "lease",
  .sole_writes = "writers",
  .fencing = "fencing=true",
  .deadline = QUO_DEADLINE_EXPIRY,
  .remedies = quo_lease_lock_remedies,
  .commentary = &quo_lease_lock_commentary,
  .section = QUO_SECTION_ELECTIONS,
};

const QuoProtocol quo_lease_lock = {
  .declaration = {
    .id = "lease-lock",
    .title = N_("Lock service"),
    .summary = N_("The first node leases a lock to the workers. The second node stores the "
                  "shared data and uses fencing tokens to reject requests from former lock "
                  "holders"),
    .family = "coordination",
    .semantics = &semantics,
    /* A clock that jumps can make leases overlap. The fence holds even then. */
    .survives = QUO_FAILURES_ALL_BUT_DISK & ~QUO_FAILURE_SKEW,
    .sources = sources,
    .roles = roles,
    .transitions = transitions,
    .machines = machines,
    .machine_of = machine_of,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .commands = commands,
    .options = options,
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Lease),
    .ghost_size = sizeof (Ghost),
    .read_initial = read_initial,
    .start = start,
    .restart = start,
    .receive = receive,
    .synced = synced,
    .timeout = timeout,
    .command = command,
    .check = quo_lease_check,
    .finish = quo_lease_finish,
    .clear_ghost = quo_lease_clear_ghost,
    .ghost_bytes = quo_lease_ghost_bytes,
  },
};
