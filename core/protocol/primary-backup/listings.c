/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/primary-backup/backup-private.h"

#include "base/gettext.h"

/* clang-format off */
#define FOLLOW_LINES \
  RULE_USURPER, RULE_UNELECTED, RULE_OLD_EPOCH, RULE_NEW_EPOCH, RULE_RIVAL, RULE_FOLLOW
#define COMMIT_LINES \
  RULE_UNCOMMITTED, QUO_INDENT (RULE_FIND_KEPT), QUO_INDENT (RULE_NOT_KEPT)
#define SHOWN_FIELDS \
  (1 << FIELD_ROLE | 1 << FIELD_EPOCH | 1 << FIELD_PRIMARY | 1 << FIELD_LOG | 1 << FIELD_COMMIT \
   | 1 << FIELD_STORE | 1 << FIELD_CONFIRMED | 1 << FIELD_IN_SYNC)

static const QuoListingSpec listings[] = {
  [LISTING_WRITE] = {
    .id = "write",
    .title = N_ ("The primary receives a write"),
    .lines = QUO_RULES (RULE_NOT_PRIMARY,
                        RULE_REPEATED,
                        RULE_FEW_IN_SYNC,
                        RULE_CAS_FAILS,
                        RULE_APPEND,
                        RULE_REPLICATE,
                        RULE_WRITE_LOG,
                        RULE_FLUSH_LATER),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A node receives a read that it may serve"),
    .lines = QUO_RULES (RULE_CATCHING_UP,
                        RULE_NO_LEASE,
                        RULE_READ),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_PASS_ON] = {
    .id = "pass-on",
    .title = N_ ("A backup receives a request for the primary"),
    .lines = QUO_RULES (RULE_NO_PRIMARY,
                        RULE_READ_ONLY,
                        RULE_FORWARD,
                        RULE_REDIRECT),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_DONE] = {
    .id = "done",
    .title = N_ ("A backup receives the result of a forwarded write"),
    .lines = QUO_RULES (RULE_NOT_APPLIED,
                        RULE_RELAY),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_REPLICATE] = {
    .id = "replicate",
    .title = N_ ("A node receives REPLICATE"),
    .lines = QUO_RULES (FOLLOW_LINES,
                        RULE_EARLY,
                        RULE_PREVIOUS_DIFFERS,
                        RULE_CUT,
                        RULE_KNOWN,
                        RULE_ACCEPT,
                        RULE_ACK_LATER,
                        RULE_WRITE_LOG,
                        RULE_FLUSH_LATER),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_BACKUP_WRITTEN] = {
    .id = "backup-written",
    .title = N_ ("A backup has written its log"),
    .lines = QUO_RULES (RULE_APPLY,
                        RULE_REPORT),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_PRIMARY_WRITTEN] = {
    .id = "primary-written",
    .title = N_ ("The primary has written its log"),
    .lines = QUO_RULES (RULE_OWN_COPY,
                        COMMIT_LINES,
                        RULE_APPLY),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_ACK] = {
    .id = "ack",
    .title = N_ ("A node receives ACK"),
    .lines = QUO_RULES (RULE_UNELECTED,
                        RULE_STEP_DOWN,
                        RULE_NOT_LEADING,
                        RULE_RENEW,
                        RULE_GAP,
                        RULE_EXPAND,
                        RULE_NOTHING_NEW,
                        RULE_CONFIRMED,
                        COMMIT_LINES),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_COMMIT] = {
    .id = "commit",
    .title = N_ ("A node receives COMMIT"),
    .lines = QUO_RULES (FOLLOW_LINES,
                        RULE_UNMATCHED,
                        RULE_FOLLOW_COMMIT,
                        RULE_APPLY),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_HEARTBEAT_TIMEOUT] = {
    .id = "heartbeat-timeout",
    .title = N_ ("The heartbeat timer runs out"),
    .lines = QUO_RULES (RULE_NOT_PRIMARY,
                        RULE_BEAT,
                        RULE_SHRINK,
                        COMMIT_LINES),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_HEARTBEAT] = {
    .id = "heartbeat",
    .title = N_ ("A node receives HEARTBEAT"),
    .lines = QUO_RULES (FOLLOW_LINES,
                        RULE_BEHIND,
                        RULE_LAST_DIFFERS,
                        RULE_CUT,
                        RULE_MATCH,
                        RULE_FOLLOW_COMMIT,
                        RULE_APPLY),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_EXECUTE] = {
    .id = "execute",
    .title = N_ ("A backup finishes applying an entry"),
    .lines = QUO_RULES (RULE_APPLY,
                        RULE_REPORT_APPLIED),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_STATUS] = {
    .id = "status",
    .title = N_ ("A backup measures its lag"),
    .lines = QUO_RULES (RULE_MEASURE),
  },
  [LISTING_FLUSH] = {
    .id = "flush",
    .title = N_ ("The flush timer runs out"),
    .lines = QUO_RULES (RULE_FLUSH),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_CANCEL_WAIT] = {
    .id = "cancel-wait",
    .title = N_ ("An operator cancels the wait for backups"),
    .lines = QUO_RULES (RULE_NOT_PRIMARY,
                        RULE_NOT_WAITING,
                        RULE_CANCEL),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_FAILOVER_TIMEOUT] = {
    .id = "failover-timeout",
    .title = N_ ("The failover timer runs out"),
    .lines = QUO_RULES (RULE_SILENCE,
                        QUO_INDENT (RULE_NEXT_EPOCH),
                        QUO_INDENT (RULE_SAVE_EPOCH),
                        RULE_NO_BACKUP),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_PROMOTE] = {
    .id = "promote",
    .title = N_ ("An operator promotes a node"),
    .lines = QUO_RULES (RULE_PROMOTED,
                        QUO_INDENT (RULE_NEXT_EPOCH),
                        QUO_INDENT (RULE_SAVE_EPOCH),
                        RULE_ALREADY_PRIMARY),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_STAND_IN] = {
    .id = "stand-in",
    .title = N_ ("A node receives STAND-IN"),
    .lines = QUO_RULES (RULE_CHOSEN,
                        QUO_INDENT (RULE_NEXT_EPOCH),
                        QUO_INDENT (RULE_SAVE_EPOCH),
                        RULE_OUTDATED_CHOICE),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_ASK] = {
    .id = "ask",
    .title = N_ ("A node is ready to collect promises"),
    .lines = QUO_RULES (RULE_NO_FAILOVER,
                        RULE_OWN_LEASE,
                        RULE_ASK,
                        RULE_LEAD,
                        RULE_DEFER),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_TAKE_OVER] = {
    .id = "take-over",
    .title = N_ ("A node receives TAKE-OVER"),
    .lines = QUO_RULES (RULE_UNELECTED,
                        RULE_OLD_EPOCH,
                        RULE_NEW_EPOCH,
                        RULE_STILL_PRIMARY,
                        RULE_PROMISE),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_PROMISE] = {
    .id = "promise",
    .title = N_ ("A node is ready to send its promise"),
    .lines = QUO_RULES (RULE_LEASE_LEFT,
                        RULE_TELL),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_POSITION] = {
    .id = "position",
    .title = N_ ("A node receives POSITION"),
    .lines = QUO_RULES (RULE_OLD_PROMISE,
                        RULE_SAME_PROMISE,
                        RULE_BETTER,
                        RULE_FEW_PROMISES,
                        RULE_LEAD,
                        RULE_DEFER),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_TAKE_OVER_TIMEOUT] = {
    .id = "take-over-timeout",
    .title = N_ ("Too few promises arrive in time"),
    .lines = QUO_RULES (RULE_NO_FAILOVER,
                        RULE_INSIST,
                        QUO_INDENT (RULE_OWN_LEASE),
                        QUO_INDENT (RULE_ASK),
                        RULE_LEAD,
                        RULE_DEFER),
    .fields = SHOWN_FIELDS,
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A node restarts"),
    .lines = QUO_RULES (RULE_RELOAD,
                        RULE_RESUME,
                        RULE_REJOIN,
                        RULE_RECLAIM),
    .fields = SHOWN_FIELDS,
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_NEXT_EPOCH,
    .fault = FAULT_IGNORE_EPOCHS,
    .name = N_ ("Use epochs"),
    .line = N_ ("stay in the same epoch"),
    .says = N_ ("{node} starts a failover without a new epoch: with “Use epochs”, it would enter "
                "epoch {next}, so that the old primary is refused"),
    .example = "primary-backup-two-primaries",
  },
  {
    .rule = RULE_OLD_EPOCH,
    .fault = FAULT_IGNORE_EPOCHS,
    .name = N_ ("Use epochs"),
    .says = N_ ("{node} does not refuse epoch {their-epoch}: with “Use epochs”, it would, "
                "because it is in epoch {epoch}"),
  },
  {
    .rule = RULE_NEW_EPOCH,
    .fault = FAULT_IGNORE_EPOCHS,
    .name = N_ ("Use epochs"),
    .says = N_ ("{node} stays in epoch {epoch}: with “Use epochs”, it would enter epoch "
                "{their-epoch} as a backup"),
  },
  {
    .rule = RULE_STEP_DOWN,
    .fault = FAULT_IGNORE_EPOCHS,
    .name = N_ ("Use epochs"),
    .says = N_ ("{node} stays in epoch {epoch}: with “Use epochs”, it would enter epoch "
                "{their-epoch} as a backup"),
  },
  {
    .rule = RULE_UNELECTED,
    .fault = FAULT_IGNORE_EPOCHS,
    .name = N_ ("Use epochs"),
  },
  {
    .rule = RULE_FIND_KEPT,
    .fault = FAULT_ACKNOWLEDGE_EARLY,
    .name = N_ ("Wait for backups"),
    .line = N_ ("take the last entry that I have written myself"),
    .says = N_ ("{node} relies on its own copy alone: with “Wait for backups”, it would commit "
                "nothing beyond index {kept}"),
  },
  {
    .rule = RULE_REPLICATE,
    .fault = FAULT_ACKNOWLEDGE_EARLY,
    .name = N_ ("Wait for backups"),
    .line = N_ ("tell the backups that it is already committed"),
    .is_added = TRUE,
    .says = N_ ("{node} sends entry {index} as already committed: with “Wait for backups”, "
                "{mode} replication would wait for acks first"),
  },
  {
    .rule = RULE_ACK_LATER,
    .fault = FAULT_ACK_BEFORE_SYNC,
    .name = N_ ("Save before acknowledging"),
    .line = N_ ("acknowledge at once"),
    .says = N_ ("{node} acknowledges entry {index} before it is on disk: a crash could lose an "
                "entry that {from} has counted"),
  },
  {
    .rule = RULE_EARLY,
    .fault = FAULT_REPLAY_OUT_OF_ORDER,
    .name = N_ ("Keep entries in order"),
    .line = N_ ("append the entry wherever my log ends"),
    .says = N_ ("{node} stores entry {index} at index {next}: with “Keep entries in order”, it "
                "would wait for entry {next}"),
  },
  {
    .rule = RULE_PREVIOUS_DIFFERS,
    .fault = FAULT_REPLAY_OUT_OF_ORDER,
    .name = N_ ("Keep entries in order"),
    .says = N_ ("{node} accepts entry {index} although the logs differ at index {previous}: with "
                "“Keep entries in order”, it would report a gap"),
  },
  {
    .rule = RULE_BETTER,
    .fault = FAULT_PROMOTE_ANY,
    .name = N_ ("Compare logs"),
    .says = N_ ("{node} overlooks a better log: with “Compare logs”, it would not become the "
                "primary, because {logs}"),
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_backup_algorithm
  = { quo_backup_rules, N_RULES, listings, bugs, .mechanisms = quo_primary_backup_mechanisms };
