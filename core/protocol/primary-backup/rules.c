/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of primary-backup replication report. */

#include "protocol/primary-backup/backup-private.h"

#include "base/gettext.h"

const char *const quo_backup_replication_names[] = {
  "asynchronous", "semi-synchronous", "synchronous", "majority", "in-sync", NULL,
};

/* clang-format off */
#define ORIGINAL    N_ ("Alsberg and Day 1976")
#define REVISITED   N_ ("Liskov and Cowling 2012, section 4")
#define VIEW_CHANGE N_ ("Liskov and Cowling 2012, section 4.2")
#define LEASES      N_ ("Liskov and Cowling 2012, section 6.3")
#define IN_SYNC     "Apache Kafka"

const QuoRuleSpec quo_backup_rules[N_RULES] = {
  /* Requests */
  [RULE_NO_PRIMARY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know no primary: reject the request"),
    .then = QUO_THEN_STOP,
    .operands = { { "primary", QUO_OPERAND_NODE, N_ ("primary"), "primary" } },
    .says = N_ ("{node} rejects the request: it is not the primary, and knows of none"),
  },
  [RULE_READ_ONLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is a write: reject it"),
    .then = QUO_THEN_STOP,
    .needs = "read-only-backups=true",
    .says = N_ ("{node} rejects the write: it is a read-only backup"),
  },
  [RULE_FORWARD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* clients may use any node: forward the write to the primary"),
    .says = N_ ("{node} forwards the write to {primary}: only the primary orders writes"),
    .otherwise = N_ ("{node} redirects the client to {primary}: only the primary serves requests"),
    .source = ORIGINAL,
  },
  [RULE_REDIRECT] = {
    .line = N_ ("*else* redirect the client to the primary"),
    .is_else = TRUE,
  },
  [RULE_CATCHING_UP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* clients may have seen more than I can show: hold the read"),
    .then = QUO_THEN_STOP,
    .operands = { { "visible", QUO_OPERAND_INT, N_ ("visible") },
                  { "required", QUO_OPERAND_INT, N_ ("required") } },
    .says = N_ ("{node} holds the read: it can show entries only up to index {visible}, but "
                "before the restart or failover, clients may have seen entry {required}"),
  },
  [RULE_NO_LEASE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too few nodes back my lease: hold the read"),
    .then = QUO_THEN_STOP,
    .needs = "reads=lease",
    .operands = { { "grants", QUO_OPERAND_INT, N_ ("nodes") },
                  { "needed", QUO_OPERAND_INT, N_ ("needed") },
                  { "lease", QUO_OPERAND_TIME } },
    .says = N_ ("{node} holds the read: its lease needs {needed} nodes, but counting itself, "
                "only {grants|# has|# have} confirmed a heartbeat from the last {lease}"),
    .source = LEASES,
  },
  [RULE_READ] = {
    .line = N_ ("answer from my own store"),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME, N_ ("value"), "store[key].value" },
                  { "applied", QUO_OPERAND_INT, N_ ("applied"), "executed" },
                  { "epoch", QUO_OPERAND_EPOCH, NULL, "epoch" } },
    .says = N_ ("{node} returns {value} for {key}: it has applied {applied|# entry|# entries}, "
                "and a local read does not ask the primary for later ones"),
  },
  [RULE_READ_AS_PRIMARY] = {
    .parent = RULE_READ,
    .says = N_ ("{node} returns {value} for {key}: it is the primary of epoch {epoch}, and does "
                "not check whether it has been replaced"),
  },
  [RULE_READ_LEASED] = {
    .parent = RULE_READ,
    .says = N_ ("{node} returns {value} for {key}: its lease is valid by its own clock, with "
                "{grants|# node|# nodes} behind it and {needed} needed"),
  },
  [RULE_NOT_PRIMARY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the primary: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} does nothing: it is not the primary"),
  },
  [RULE_REPEATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have ordered this request before: do not order it again"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} appends nothing: entry {earlier} already holds this request or a later "
                "one from the same client"),
    .source = REVISITED,
    .names = "client-table",
  },
  [RULE_SESSION] = {
    .parent = RULE_REPEATED,
    .operands = { { "earlier", QUO_OPERAND_INT } },
  },
  [RULE_FEW_IN_SYNC] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too few replicas are in sync: reject the write"),
    .then = QUO_THEN_STOP,
    .needs = "replication=in-sync",
    .says = N_ ("{node} rejects the write: {members|# replica is|# replicas are} in sync, and "
                "the minimum is {minimum}"),
    .source = IN_SYNC,
    .names = "min.insync.replicas",
  },
  [RULE_SET_SIZE] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_FEW_IN_SYNC,
    .operands = { { "members", QUO_OPERAND_INT },
                  { "minimum", QUO_OPERAND_INT } },
  },
  [RULE_CAS_FAILS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a compare-and-set expects another value: make it a no-op"),
    .is_rare = TRUE,
    .operands = { { "latest", QUO_OPERAND_NAME, N_ ("latest") },
                  { "expected", QUO_OPERAND_NAME, N_ ("expected") } },
    .says = N_ ("{node} logs the compare-and-set as a no-op: it expects {expected}, but the "
                "latest value of {key} is {latest}"),
    .weight = 1,
  },
  [RULE_APPEND] = {
    .line = N_ ("append the write to my log"),
    .operands = { { "index", QUO_OPERAND_INT, N_ ("index"), "log[]" },
                  { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME } },
    .source = REVISITED,
    .names = "op-number",
  },
  [RULE_REPLICATE] = {
    .line = N_ ("send the entry to every backup"),
    .operands = { { "needed", QUO_OPERAND_INT, N_ ("copies needed") },
                  { "mode", QUO_OPERAND_ENUM, NULL, NULL, quo_backup_replication_names } },
    .says = N_ ("{node} orders {key} = {value} as entry {index}: it is the primary; {mode} "
                "replication needs at least {needed|# copy|# copies}, counting its own, before "
                "it acknowledges"),
    .source = REVISITED,
  },
  [RULE_AWAIT_SET] = {
    .parent = RULE_REPLICATE,
    .needs = "replication=in-sync",
    .also = N_ ("a safe commit also needs an ack from every in-sync backup"),
  },
  [RULE_WRITE_LOG] = {
    .line = N_ ("write my log to disk"),
    .needs = "flush-interval=0s",
  },
  [RULE_FLUSH_LATER] = {
    .line = N_ ("count the entry as written, and flush it later"),
    .needs = "flush-interval!=0s",
    .operands = { { "interval", QUO_OPERAND_TIME, N_ ("interval") } },
    .also = N_ ("the entry counts as written, although the next flush may be {interval} away"),
  },
  [RULE_FLUSH] = {
    .line = N_ ("write my log to disk"),
    .operands = { { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" } },
    .says = N_ ("{node} flushes its log up to index {length}: the periodic flush is due"),
  },
  [RULE_NOT_APPLIED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the write is not committed and applied here: hold the answer"),
    .operands = { { "index", QUO_OPERAND_INT, N_ ("entry"), "message.index" },
                  { "ready", QUO_OPERAND_INT, "{node}" } },
    .says = N_ ("{node} holds the answer for {message.client}: the write is entry {index}, but "
                "{node} has committed and applied only up to index {ready}"),
    .otherwise = N_ ("{node} answers {message.client}: it has applied entry {index} itself, so "
                     "reads here reflect it"),
  },
  [RULE_RELAY] = {
    .line = N_ ("*else* answer the client"),
    .is_else = TRUE,
  },

  /* The primary */
  [RULE_STEP_DOWN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the reply has a later epoch: enter it as a backup; stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "their-epoch", QUO_OPERAND_EPOCH, "{from}", "message.epoch" },
                  { "epoch", QUO_OPERAND_EPOCH, "{node}", "epoch" } },
    .says = N_ ("{node} enters epoch {their-epoch} as a backup: {from} has seen that epoch, "
                "which replaces epoch {epoch}"),
    .source = REVISITED,
  },
  [RULE_NOT_LEADING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the primary of the reply's epoch: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the reply: it is not the primary of epoch {message.epoch}"),
  },
  [RULE_RENEW] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the reply lets me serve waiting reads: answer them"),
    .is_rare = TRUE,
    .needs = "reads=lease",
    .says = N_ ("{node} answers the waiting reads: with {from}'s reply, it holds a lease"),
    .weight = 1,
    .also = N_ ("its renewed lease lets it answer the waiting reads"),
    .source = LEASES,
  },
  [RULE_GAP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the backup reports a gap: resend, once per heartbeat; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} resends from entry {first}: {from} reported that entry as missing or "
                "different"),
  },
  [RULE_RESENT] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_GAP,
    .operands = { { "first", QUO_OPERAND_INT },
                  { "earlier", QUO_OPERAND_INT } },
    .says = N_ ("{node} does not resend yet: it has already resent from entry {earlier} in this "
                "heartbeat interval"),
    .weight = 1,
  },
  [RULE_EXPAND] = {
    .line = N_ ("add the backup to the in-sync set, because it has caught up"),
    .is_rare = TRUE,
    .needs = "replication=in-sync",
    .says = N_ ("{node} adds {from} to the in-sync set: {from} has caught up to index "
                "{message.index}"),
    .weight = 1,
    .also = N_ ("{from} rejoins the in-sync set"),
  },
  [RULE_NOTHING_NEW] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the reply confirms nothing new: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "index", QUO_OPERAND_INT, N_ ("reply"), "message.index" },
                  { "confirmed", QUO_OPERAND_INT, N_ ("known"), "confirmed[from].index" } },
    .says = N_ ("{node} commits nothing: {from} confirms no entry beyond index {confirmed}, "
                "which {node} already knew"),
  },
  [RULE_CONFIRMED] = {
    .line = N_ ("note how much of my log the backup has"),
    .operands = { { "confirmed", QUO_OPERAND_INT, "{from}", "confirmed[from].index" } },
  },
  [RULE_OWN_COPY] = {
    .line = N_ ("count my own copy"),
    .operands = { { "written", QUO_OPERAND_INT, N_ ("last index") } },
  },
  [RULE_BEAT] = {
    .line = N_ ("send heartbeats, and resend to backups that made no progress"),
    .operands = { { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" },
                  { "epoch", QUO_OPERAND_EPOCH, N_ ("epoch"), "epoch" } },
    .says = N_ ("{node} sends heartbeats: they show that the primary of epoch {epoch} is alive, "
                "and that its log ends at index {length}"),
    .weight = 1,
  },
  [RULE_STALLED] = {
    .parent = RULE_BEAT,
    .operands = { { "stalled", QUO_OPERAND_NODE },
                  { "first", QUO_OPERAND_INT } },
    .also = N_ ("it resends from entry {first}, which {stalled} has not confirmed"),
  },
  [RULE_SHRINK] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* backup that lags too long: remove it from the in-sync set"),
    .needs = "replication=in-sync",
    .operands = { { "lagging", QUO_OPERAND_NODE, N_ ("backup") },
                  { "lag", QUO_OPERAND_TIME, N_ ("lag") },
                  { "limit", QUO_OPERAND_TIME, N_ ("limit") } },
    .says = N_ ("{node} removes {lagging} from the in-sync set: {lagging} was last known to be "
                "caught up {lag} ago, and the limit is {limit}"),
    .weight = 1,
    .also = N_ ("it has removed {lagging} from the in-sync set after a lag of {lag}"),
  },
  [RULE_UNCOMMITTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my log has uncommitted entries:"),
    .operands = { { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" },
                  { "commit", QUO_OPERAND_INT, N_ ("committed"), "commit" } },
    .otherwise = N_ ("{node} has nothing to commit: its log ends at index {length}, which is "
                     "already its commit index"),
  },
  [RULE_FIND_KEPT] = {
    .line = N_ ("find the last entry that enough nodes have written"),
    .operands = { { "kept", QUO_OPERAND_INT, N_ ("index") } },
    .source = REVISITED,
  },
  [RULE_COPIES] = {
    .parent = RULE_FIND_KEPT,
    .clause = "copies",
    .operands = { { "holders", QUO_OPERAND_INT },
                  { "needed", QUO_OPERAND_INT },
                  { "mode", QUO_OPERAND_ENUM, NULL, NULL, quo_backup_replication_names } },
    .says = N_ ("it knows of {holders|# copy|# copies}, counting its own, and {mode} replication "
                "needs at least {needed}"),
  },
  [RULE_UNSAVED] = {
    .parent = RULE_FIND_KEPT,
    .clause = "copies",
    .says = N_ ("its own copy is not yet on disk"),
  },
  [RULE_SET_SHORT] = {
    .parent = RULE_FIND_KEPT,
    .clause = "copies",
    .operands = { { "minimum", QUO_OPERAND_INT } },
    .says = N_ ("fewer than {minimum} replicas are in sync"),
  },
  [RULE_MEMBER_BEHIND] = {
    .parent = RULE_FIND_KEPT,
    .clause = "copies",
    .says = N_ ("an in-sync backup has not confirmed it"),
  },
  [RULE_NOT_KEPT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* that entry is already committed: keep waiting"),
    .then = QUO_THEN_LEAVE,
    .operands = { { "kept", QUO_OPERAND_INT, N_ ("index") },
                  { "commit", QUO_OPERAND_INT, N_ ("committed"), "commit" },
                  { "next", QUO_OPERAND_INT } },
    .says = N_ ("{node} does not commit entry {next}: {copies}"),
  },
  [RULE_INHERITED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it precedes the last entry that I took over: keep waiting"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
    .operands = { { "kept", QUO_OPERAND_INT, N_ ("index") },
                  { "start", QUO_OPERAND_INT, N_ ("taken over") } },
    .says = N_ ("{node} does not commit entry {kept} yet: the entries that it took over, up to "
                "index {start}, commit only together"),
  },
  [RULE_COMMIT] = {
    .line = N_ ("commit and apply up to it, and answer the clients"),
    .says = N_ ("{node} commits up to entry {kept}: {copies}"),
    .weight = 2,
    .source = REVISITED,
    .names = "commit-number",
  },
  [RULE_NOT_WAITING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* no entry is waiting for backups: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "written", QUO_OPERAND_INT, N_ ("written") },
                  { "commit", QUO_OPERAND_INT, N_ ("committed"), "commit" } },
    .says = N_ ("{node} has no wait to cancel: everything that it has written is committed"),
  },
  [RULE_CANCEL] = {
    .line = N_ ("commit what I have written without the backups, and answer the clients"),
    .says = N_ ("{node} commits up to entry {written}: its wait for the backups was cancelled, "
                "so a failover may lose the entries after index {commit}"),
  },

  /* Backups */
  [RULE_USURPER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender restarted as primary after a failover: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} ignores {from}: {from} is configured to restart as primary, but {node} "
                "has already joined a failover"),
  },
  [RULE_UNELECTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I restarted as primary: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} ignores {from}: it restarted as primary by configuration, and follows no "
                "other node"),
  },
  [RULE_OLD_EPOCH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender's epoch is earlier than mine: refuse"),
    .then = QUO_THEN_STOP,
    .operands = { { "their-epoch", QUO_OPERAND_EPOCH, "{from}", "message.epoch" },
                  { "epoch", QUO_OPERAND_EPOCH, "{node}", "epoch" } },
    .says = N_ ("{node} refuses: {from} sent this in epoch {their-epoch}, but {node} is already "
                "in epoch {epoch}"),
    .source = REVISITED,
  },
  [RULE_NEW_EPOCH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender's epoch is later: enter it as a backup"),
    .operands = { { "their-epoch", QUO_OPERAND_EPOCH, "{from}", "message.epoch" },
                  { "epoch", QUO_OPERAND_EPOCH, "{node}", "epoch" } },
    .source = REVISITED,
  },
  [RULE_DEPOSED] = {
    .parent = RULE_NEW_EPOCH,
    .also = N_ ("{node} also steps down, because epoch {their-epoch} replaces its epoch {epoch}"),
  },
  [RULE_RIVAL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a primary too: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} ignores {from}: it is a primary itself"),
  },
  [RULE_FOLLOW] = {
    .line = N_ ("follow this primary, and restart any failover timer"),
  },
  [RULE_EARLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* earlier entries are missing: hold this one back"),
    .then = QUO_THEN_STOP,
    .operands = { { "index", QUO_OPERAND_INT, N_ ("entry"), "message.index" },
                  { "next", QUO_OPERAND_INT, N_ ("expected") } },
    .says = N_ ("{node} holds back entry {index}: entry {next} must come first"),
    .source = REVISITED,
  },
  [RULE_NO_ROOM] = {
    .parent = RULE_EARLY,
    .says = N_ ("{node} drops entry {index}: entry {next} must come first, and too many entries "
                "are already waiting"),
  },
  [RULE_PREVIOUS_DIFFERS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my previous entry is from another epoch: report a gap"),
    .then = QUO_THEN_STOP,
    .operands = { { "theirs", QUO_OPERAND_EPOCH, "{from}", "message.previous-epoch" },
                  { "mine", QUO_OPERAND_EPOCH, "{node}", "log[previous].epoch" },
                  { "previous", QUO_OPERAND_INT } },
    .says = N_ ("{node} refuses entry {index}: its entry {previous} is from epoch {mine}, but "
                "{from}'s is from epoch {theirs}"),
  },
  [RULE_CUT] = {
    .line = N_ ("delete my entries that the primary's log does not have"),
    .is_rare = TRUE,
    .operands = { { "first", QUO_OPERAND_INT, N_ ("from index") },
                  { "lost", QUO_OPERAND_INT, N_ ("entries") } },
    .says = N_ ("{node} deletes {lost|# entry|# entries} from index {first} on: the log of "
                "{from}, the primary of epoch {message.epoch}, does not have {lost|it|them}"),
    .weight = 1,
    .source = VIEW_CHANGE,
  },
  [RULE_KNOWN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my log needs no change: repeat my ack; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} appends nothing: it already has entry {index}"),
  },
  [RULE_ACCEPT] = {
    .line = N_ ("keep the entry, and any held entries that follow it"),
    .operands = { { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" } },
    .says = N_ ("{node} accepts entry {index}: it fits onto {node}'s log without a gap"),
    .source = REVISITED,
  },
  [RULE_RELEASED] = {
    .parent = RULE_ACCEPT,
    .operands = { { "released", QUO_OPERAND_INT } },
    .also = N_ ("the held entry {released} can now follow"),
  },
  [RULE_ACK_LATER] = {
    .line = N_ ("send no ack until the entry is written"),
  },
  [RULE_BEHIND] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the primary's log is longer than mine: report a gap"),
    .then = QUO_THEN_STOP,
    .operands = { { "index", QUO_OPERAND_INT, "{from}", "message.index" },
                  { "length", QUO_OPERAND_INT, "{node}", "log[]" } },
    .says = N_ ("{node} reports a gap: {from}'s log ends at index {index}, but its own ends at "
                "index {length}"),
  },
  [RULE_LAST_DIFFERS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the primary's last entry differs from mine at that index: report a gap"),
    .then = QUO_THEN_STOP,
    .operands = { { "theirs", QUO_OPERAND_EPOCH, "{from}", "message.index-epoch" },
                  { "mine", QUO_OPERAND_EPOCH, "{node}", "log[index].epoch" } },
    .says = N_ ("{node} reports a gap: its entry {index} is from epoch {mine}, but {from}'s is "
                "from epoch {theirs}"),
  },
  [RULE_MATCH] = {
    .line = N_ ("acknowledge, after saving my log if this primary is new"),
    .says = N_ ("{node} accepts the heartbeat: it lacks nothing of {from}'s log, which ended at "
                "index {index}"),
  },
  [RULE_UNMATCHED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my log is not yet known to match this primary's: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "log-epoch", QUO_OPERAND_EPOCH, N_ ("log"), "log-epoch" },
                  { "current", QUO_OPERAND_EPOCH, N_ ("epoch"), "epoch" } },
    .says = N_ ("{node} commits nothing: it has not yet matched its log with the primary of "
                "epoch {current}"),
  },
  [RULE_FOLLOW_COMMIT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the primary has committed more of my log: commit it too"),
    .operands = { { "bound", QUO_OPERAND_INT, "{from}" },
                  { "commit", QUO_OPERAND_INT, "{node}", "commit" } },
    .says = N_ ("{node} commits up to entry {bound}: {from} has committed it"),
    .otherwise = N_ ("{node} commits nothing: the message covers no entry of its log beyond its "
                     "commit index {commit}"),
    .weight = -1,
    .also = N_ ("it commits up to entry {bound}, as {from} has"),
  },
  [RULE_APPLY] = {
    .line = N_ ("apply the entries that are ready, and answer waiting clients"),
    .operands = { { "applied", QUO_OPERAND_INT, N_ ("applied"), "executed" } },
    .says = N_ ("{node} applies nothing: no entry after index {applied} is ready"),
    .weight = -3,
  },
  [RULE_APPLIED] = {
    .parent = RULE_APPLY,
    .operands = { { "applied", QUO_OPERAND_INT, NULL, "executed" } },
    .says = N_ ("{node} applies entry {applied}: the time that a backup needs for one entry has "
                "passed"),
    .weight = -2,
    .also = N_ ("it applies its log up to entry {applied}"),
  },
  [RULE_APPLYING] = {
    .parent = RULE_APPLY,
    .operands = { { "pending", QUO_OPERAND_INT },
                  { "delay", QUO_OPERAND_TIME } },
    .also = N_ ("entry {pending} stays invisible while it is applied, which takes {delay}"),
  },
  [RULE_READS_SERVED] = {
    .parent = RULE_APPLY,
    .also = N_ ("it can now answer the waiting reads"),
  },
  [RULE_REPORT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I follow a primary: acknowledge my progress"),
    .otherwise = N_ ("{node} sends no ack: it follows no primary at present"),
  },
  [RULE_ACK_WRITTEN] = {
    .parent = RULE_REPORT,
    .operands = { { "acked", QUO_OPERAND_INT } },
    .says = N_ ("{node} acknowledges up to index {acked}: it has written that much of the "
                "primary's log"),
  },
  [RULE_ACK_APPLIED] = {
    .parent = RULE_REPORT,
    .operands = { { "acked", QUO_OPERAND_INT } },
    .says = N_ ("{node} acknowledges up to index {acked}: it acknowledges only entries that it "
                "has applied"),
  },
  [RULE_REPORT_APPLIED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* no disk write is in progress: acknowledge what I have applied"),
    .needs = "backup-ack=apply",
  },
  [RULE_MEASURE] = {
    .line = N_ ("compare what I have applied with the primary's last known position"),
    .operands = { { "known", QUO_OPERAND_INT, N_ ("primary") },
                  { "applied", QUO_OPERAND_INT, "{node}", "executed" },
                  { "lag", QUO_OPERAND_INT, NULL, "lag-entries" } },
    .says = N_ ("{node} measures a lag of {lag|# entry|# entries}: it has applied up to index "
                "{applied}, and the last index that it heard of is {known}"),
  },

  /* Failover */
  [RULE_SILENCE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a backup:"),
    .clause = "cause",
    .operands = { { "silence", QUO_OPERAND_TIME, N_ ("silence") },
                  { "role", QUO_OPERAND_INT } },
    .says = N_ ("its failover timer has run out after {silence} without hearing a primary"),
  },
  [RULE_NO_BACKUP] = {
    .line = N_ ("*else* do nothing"),
    .is_else = TRUE,
    .is_rare = TRUE,
    .says = N_ ("{node} starts no failover: it is not a backup"),
  },
  [RULE_PROMOTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the primary:"),
    .clause = "cause",
    .says = N_ ("an operator has promoted it"),
  },
  [RULE_ALREADY_PRIMARY] = {
    .line = N_ ("*else* reject the command"),
    .is_else = TRUE,
    .says = N_ ("{node} starts no failover: it is already the primary"),
  },
  [RULE_CHOSEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a backup in the sender's epoch:"),
    .clause = "cause",
    .says = N_ ("{from} found no log more up to date than {node}'s among the nodes that answered"),
  },
  [RULE_OUTDATED_CHOICE] = {
    .line = N_ ("*else* ignore the message"),
    .is_else = TRUE,
    .says = N_ ("{node} starts no failover: it is no longer a backup in epoch {message.epoch}"),
  },
  [RULE_NEXT_EPOCH] = {
    .line = N_ ("enter the next epoch that belongs to me"),
    .operands = { { "next", QUO_OPERAND_EPOCH, N_ ("new epoch") },
                  { "epoch", QUO_OPERAND_EPOCH, NULL, "epoch" } },
    .says = N_ ("{node} starts a failover in epoch {next}: {cause}"),
    .source = VIEW_CHANGE,
    .names = "view-number",
  },
  [RULE_SAVE_EPOCH] = {
    .line = N_ ("save the epoch before I ask for promises"),
  },
  [RULE_NO_FAILOVER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not taking over: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} asks for no promises: it is not taking over"),
  },
  [RULE_INSIST] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I may not go on without the silent nodes:"),
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("promises") },
                  { "needed", QUO_OPERAND_INT, N_ ("needed") },
                  { "has-own", QUO_OPERAND_BOOL } },
    .otherwise = N_ ("{node} stops waiting with {answers} of {needed} promises: the failover has "
                     "timed out, and may lose writes that only the silent nodes have"),
    .weight = 1,
  },
  [RULE_OWN_LEASE] = {
    .line = N_ ("withhold my own promise until any lease that I granted expires"),
    .is_rare = TRUE,
    .operands = { { "left", QUO_OPERAND_TIME, N_ ("remaining") } },
    .also = N_ ("its own promise must wait {left} for a lease to expire"),
    .source = LEASES,
  },
  [RULE_ASK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have too few promises: ask the silent nodes; stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("promises") },
                  { "needed", QUO_OPERAND_INT, N_ ("needed") },
                  { "copies", QUO_OPERAND_INT },
                  { "nodes", QUO_OPERAND_INT } },
    .says = N_ ("{node} asks for promises: it has {answers} and needs {needed}; an acknowledged "
                "write may be on as few as {copies} of the {nodes|# node|# nodes}"),
    .source = VIEW_CHANGE,
  },
  [RULE_STILL_PRIMARY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am still a primary: report my log position; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} answers but remains a primary: it has entered no later epoch"),
  },
  [RULE_PROMISE] = {
    .line = N_ ("save the epoch before I answer"),
    .says = N_ ("{node} joins {from}'s failover: it has seen no epoch later than {their-epoch}"),
  },
  [RULE_LEASE_LEFT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a lease that I granted may still be valid: wait for its end"),
    .then = QUO_THEN_STOP,
    .needs = "reads=lease",
    .operands = { { "left", QUO_OPERAND_TIME, N_ ("remaining") } },
    .says = N_ ("{node} delays its promise by {left}: until then, the old primary may serve "
                "reads under its lease"),
    .source = LEASES,
  },
  [RULE_TELL] = {
    .line = N_ ("send my promise, with my log position"),
    .operands = { { "asker", QUO_OPERAND_NODE },
                  { "log-epoch", QUO_OPERAND_EPOCH, N_ ("log epoch"), "log-epoch" },
                  { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" } },
    .says = N_ ("{node} sends {asker} its promise: it has saved the epoch, and reports a log of "
                "epoch {log-epoch} with {length|# entry|# entries}"),
    .source = VIEW_CHANGE,
  },
  [RULE_OLD_PROMISE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not taking over in that epoch: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the promise: it is not taking over in epoch {message.epoch}"),
  },
  [RULE_SAME_PROMISE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have already counted this node: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the duplicate: it has already counted {from}'s promise"),
  },
  [RULE_BETTER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender's log is the most up to date so far: remember that"),
    .source = VIEW_CHANGE,
  },
  [RULE_LATER_LOG] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Is its log epoch later?"),
    .parent = RULE_BETTER,
    .clause = "logs",
    .operands = { { "their-log", QUO_OPERAND_EPOCH, "{from}", "message.log-epoch" },
                  { "best-log", QUO_OPERAND_EPOCH, N_ ("best") } },
    .says = N_ ("{from}'s log is from epoch {their-log}, which is later than {best-log}"),
  },
  [RULE_LONGER_LOG] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("With equal log epochs, is it longer?"),
    .parent = RULE_BETTER,
    .clause = "logs",
    .operands = { { "their-length", QUO_OPERAND_INT, "{from}", "message.index" },
                  { "best-length", QUO_OPERAND_INT, N_ ("best") } },
    .says = N_ ("{from} has {their-length|# entry|# entries}, against {best-length}"),
  },
  [RULE_FEW_PROMISES] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have too few promises: keep waiting"),
    .then = QUO_THEN_STOP,
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("promises") },
                  { "needed", QUO_OPERAND_INT, N_ ("needed") } },
    .says = N_ ("{node} keeps waiting: it has {answers} of the {needed} promises that it needs"),
    .source = VIEW_CHANGE,
  },
  [RULE_LEAD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know of no better log than mine: become the primary"),
    .operands = { { "best", QUO_OPERAND_NODE, N_ ("best log") },
                  { "self", QUO_OPERAND_NODE },
                  { "epoch", QUO_OPERAND_EPOCH, NULL, "epoch" },
                  { "length", QUO_OPERAND_INT, NULL, "log[]" } },
    .says = N_ ("{node} becomes the primary of epoch {epoch}: it has {answers} of {needed|# "
                "required promise|# required promises}, and has noted no better log than its "
                "own, with {length|# entry|# entries}"),
    .also = N_ ("it becomes the primary with {length|# entry|# entries}"),
    .source = VIEW_CHANGE,
  },
  [RULE_DEFER] = {
    .line = N_ ("*else* tell the node with the best log to take over"),
    .is_else = TRUE,
    .operands = { { "best-log", QUO_OPERAND_EPOCH, N_ ("log epoch") },
                  { "best-length", QUO_OPERAND_INT, N_ ("last index") },
                  { "log-epoch", QUO_OPERAND_EPOCH, NULL, "log-epoch" } },
    .says = N_ ("{node} defers to {best}: {best}'s log is from epoch {best-log} with "
                "{best-length|# entry|# entries}, and its own is from epoch {log-epoch} with "
                "{length}"),
    .also = N_ ("it defers to {best}, whose log is more up to date"),
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my epoch and log from disk"),
    .operands = { { "epoch", QUO_OPERAND_EPOCH, N_ ("epoch"), "epoch" },
                  { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" } },
  },
  [RULE_RESUME] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I was the first primary: lead a new epoch at once; stop"),
    .then = QUO_THEN_STOP,
    .needs = "restart=as-primary",
    .says = N_ ("{node} restarts as primary with {length|# entry|# entries}: it is configured to "
                "lead without asking whether another node has more"),
  },
  [RULE_REJOIN] = {
    .line = N_ ("start as a backup, and wait for a primary"),
    .says = N_ ("{node} restarts as a backup in epoch {epoch}: its disk holds {length|# entry|# "
                "entries}, but not its role or commit index"),
  },
  [RULE_RECLAIM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my last epoch was my own: set the failover timer"),
    .needs = "fail-over=manual",
    .also = N_ ("it will take over again unless it hears of a successor"),
  },
};
/* clang-format on */
