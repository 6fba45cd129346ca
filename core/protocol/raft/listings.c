/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/raft/raft-private.h"

#include "base/gettext.h"

static gboolean
changes_members (const QuoSimConfig *config)
{
  quo_each (const QuoInitial, row, config->initial)
    if (quo_raft_initial_has_members (config, row))
      return TRUE;
  return quo_script_has_command (config, 1 << COMMAND_ADD_LEARNER | 1 << COMMAND_ADD_MEMBER
                                           | 1 << COMMAND_REMOVE_MEMBER
                                           | 1 << COMMAND_CHANGE_MEMBERS);
}

static gboolean
transfers_leadership (const QuoSimConfig *config)
{
  return quo_script_has_command (config, 1 << COMMAND_TRANSFER);
}

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_ELECTION_TIMEOUT] = {
    .id = "election-timeout",
    .title = N_ ("The election timer runs out"),
    .lines = QUO_RULES (RULE_ALREADY_LEADER,
                        RULE_NO_VOTER,
                        RULE_PRE_VOTE,
                        RULE_STAND,
                        RULE_SAVE_CANDIDACY,
                        RULE_CANDIDACY_OVER,
                        RULE_MAJORITY,
                        RULE_ASK_FOR_VOTES),
    .heading = N_ ("{node}'s election timer runs out"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR
              | 1 << FIELD_LOG,
  },
  [LISTING_REQUEST_VOTE] = {
    .id = "request-vote",
    .title = N_ ("A server receives RequestVote"),
    .lines = QUO_RULES (RULE_LEADER_ALIVE,
                        RULE_HIGHER_TERM,
                        RULE_STALE_CANDIDATE,
                        RULE_VOTED,
                        RULE_LOG_BEHIND,
                        RULE_SAME_VOTE,
                        RULE_VOTE,
                        RULE_SAVE_VOTE,
                        RULE_SEND_VOTE),
    .heading = N_ ("{node} receives RequestVote from {from}"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR,
    .sender_entry = "message.last-index",
    .own_entry = "last",
  },
  [LISTING_VOTE] = {
    .id = "vote",
    .title = N_ ("A candidate receives a reply to RequestVote"),
    .lines = QUO_RULES (RULE_HIGHER_TERM,
                        RULE_OLD_REPLY,
                        RULE_NOT_CANDIDATE,
                        RULE_VOTE_REFUSED,
                        RULE_COUNTED,
                        RULE_MAJORITY,
                        QUO_INDENT (RULE_RESET_NEXT),
                        QUO_INDENT (RULE_NO_OP),
                        QUO_INDENT (RULE_FIRST_HEARTBEAT)),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR
              | 1 << FIELD_LOG,
  },
  [LISTING_HEARTBEAT] = {
    .id = "heartbeat",
    .title = N_ ("The heartbeat timer runs out"),
    .lines = QUO_RULES (RULE_NOT_LEADING,
                        RULE_NO_QUORUM,
                        RULE_HEARTBEAT),
    .heading = N_ ("{node}'s heartbeat timer runs out"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_NEXT_INDEX,
  },
  [LISTING_APPEND_ENTRIES] = {
    .id = "append-entries",
    .title = N_ ("A server receives AppendEntries"),
    .lines = QUO_RULES (RULE_HIGHER_TERM,
                        RULE_STALE_LEADER,
                        RULE_RIVAL,
                        RULE_FOLLOW,
                        RULE_MISMATCH,
                        RULE_EACH_ENTRY,
                        QUO_INDENT (RULE_HAS_ENTRY),
                        QUO_INDENT (RULE_APPEND),
                        RULE_KEEP_REST,
                        RULE_NOTHING_NEW,
                        RULE_FOLLOW_COMMIT,
                        RULE_SAVE_ENTRIES,
                        QUO_INDENT (RULE_ACKNOWLEDGE),
                        RULE_BUFFER_ENTRIES),
    .heading = N_ ("{node} receives AppendEntries from {from}"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR
              | 1 << FIELD_LEADER | 1 << FIELD_LOG | 1 << FIELD_COMMIT_INDEX,
    .sender_entry = "message.prev-index",
    .own_entry = "message.prev-index",
  },
  [LISTING_BUFFERED] = {
    .id = "buffered",
    .title = N_ ("A follower with a flush interval has buffered entries"),
    .lines = QUO_RULES (RULE_COUNT_BUFFERED,
                        RULE_ACKNOWLEDGE_BUFFERED),
    .heading = N_ ("{node} has buffered new entries"),
  },
  [LISTING_APPEND_REPLY] = {
    .id = "append-reply",
    .title = N_ ("A leader receives a reply to AppendEntries"),
    .lines = QUO_RULES (RULE_HIGHER_TERM,
                        RULE_OLD_REPLY,
                        RULE_NOT_LEADING,
                        RULE_NO_MEMBER,
                        RULE_APPEND_REFUSED,
                        QUO_INDENT (RULE_LATE_REFUSAL),
                        QUO_INDENT (RULE_BACK_UP),
                        RULE_MATCH,
                        QUO_INDENT (RULE_INSTALLING),
                        QUO_INDENT (RULE_MAY_COMMIT),
                        RULE_SERVE_READS),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR
              | 1 << FIELD_NEXT_INDEX | 1 << FIELD_MATCH_INDEX | 1 << FIELD_COMMIT_INDEX,
  },
  [LISTING_LOG_SAVED] = {
    .id = "log-saved",
    .title = N_ ("A leader has stored its own entries"),
    .lines = QUO_RULES (RULE_OUTDATED_WRITE,
                        RULE_OWN_COPY,
                        RULE_MAY_COMMIT),
    .heading = N_ ("{node} has stored its own entries"),
    .fields = 1 << FIELD_COMMIT_INDEX,
  },
  [LISTING_REQUEST] = {
    .id = "request",
    .title = N_ ("A server receives a request for the log"),
    .lines = QUO_RULES (RULE_REDIRECT,
                        RULE_HANDING_OVER,
                        RULE_APPLIED,
                        RULE_FORGOTTEN,
                        RULE_IN_LOG,
                        RULE_TOO_LARGE,
                        RULE_PROPOSE),
    .fields = 1 << FIELD_LOG,
  },
  [LISTING_READ] = {
    .id = "read",
    .title = N_ ("A server receives a read that the leader must confirm"),
    .lines = QUO_RULES (RULE_REDIRECT,
                        RULE_HANDING_OVER,
                        RULE_COMMIT_UNKNOWN,
                        RULE_USE_LEASE,
                        QUO_INDENT (RULE_NO_LEASE),
                        QUO_INDENT (RULE_READ_LEASED),
                        RULE_CONFIRM,
                        RULE_SERVE_READS),
  },
  [LISTING_LOCAL_READ] = {
    .id = "local-read",
    .title = N_ ("A server receives a local read"),
    .lines = QUO_RULES (RULE_CATCHING_UP,
                        RULE_READ_COPY),
  },
  [LISTING_RESTART] = {
    .id = "restart",
    .title = N_ ("A server restarts"),
    .lines = QUO_RULES (RULE_RELOAD,
                        RULE_REJOIN),
    .heading = N_ ("{node} restarts"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_TERM | 1 << FIELD_VOTED_FOR
              | 1 << FIELD_COMMIT_INDEX,
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_SAVE_VOTE,
    .fault = FAULT_FORGET_VOTE,
    .name = N_ ("Save the vote first"),
    .says = N_ ("{node} sends its vote without saving it: after a crash, it could vote again "
                "in term {term}"),
    .example = "../bug-examples/raft-forget-vote",
  },
  {
    .rule = RULE_COUNTED,
    .fault = FAULT_COUNT_DUPLICATE_VOTE,
    .name = N_ ("Count each vote once"),
    .says = N_ ("{node} counts {from}'s vote again: with “Count each vote once”, it would "
                "ignore the duplicate"),
    .example = "../bug-examples/raft-count-duplicate-vote",
  },
  {
    .rule = RULE_LOG_BEHIND,
    .fault = FAULT_VOTE_FOR_SHORT_LOG,
    .name = N_ ("Compare logs"),
    .says = N_ ("{node} votes for {from}, whose log is behind: with “Compare logs”, {node} "
                "would refuse, because {logs}"),
    .example = "../bug-examples/raft-vote-for-short-log",
  },
  {
    .rule = RULE_SAVE_ENTRIES,
    .fault = FAULT_ACK_BEFORE_SYNC,
    .name = N_ ("Save entries first"),
    .line = N_ ("acknowledge at once"),
    .says = N_ ("{node} acknowledges entry {index} before it is on disk: a crash could lose "
                "an entry that {from} has counted"),
    .example = "../bug-examples/raft-ack-before-sync",
  },
  {
    .rule = RULE_BUFFER_ENTRIES,
    .fault = FAULT_ACK_BEFORE_SYNC,
    .name = N_ ("Save entries first"),
    .line = N_ ("acknowledge at once"),
    .is_added = TRUE,
    .says = N_ ("{node} acknowledges entry {index} before it is on disk: a crash could lose an "
                "entry that {from} has counted"),
  },
  {
    .rule = RULE_ACKNOWLEDGE_BUFFERED,
    .fault = FAULT_ACK_BEFORE_SYNC,
    .name = N_ ("Save entries first"),
    .line = N_ ("send nothing"),
    .says = N_ ("{node} sends nothing: without “Save entries first”, it acknowledged the "
                "entries when they arrived"),
  },
  {
    .rule = RULE_KEEP_REST,
    .fault = FAULT_TRUNCATE_WITHOUT_CONFLICT,
    .name = N_ ("Delete only conflicts"),
    .line = N_ ("delete my entries after the message's end"),
    .says = N_ ("{node} deletes its entries after index {last-sent}: with “Delete only "
                "conflicts”, it would keep its log up to entry {length}"),
    .example = "../bug-examples/raft-truncate-without-conflict",
  },
  {
    .rule = RULE_STALE_LEADER,
    .fault = FAULT_ACCEPT_STALE_LEADER,
    .name = N_ ("Refuse old leaders"),
    .says = N_ ("{node} does not refuse an old leader: with “Refuse old leaders”, it would, "
                "because {from} sent this in term {their-term} and {node} is in term {term}"),
    .example = "../bug-examples/raft-accept-stale-leader",
  },
  {
    .rule = RULE_MISMATCH,
    .fault = FAULT_SKIP_PREVIOUS_TERM,
    .name = N_ ("Check the previous entry"),
    .line = N_ ("refuse only if that index is beyond my log"),
    .says = N_ ("{node} accepts although the logs differ: with “Check the previous entry”, it"
                " would refuse, because {previous}"),
    .example = "../bug-examples/raft-skip-previous-term",
  },
  {
    .rule = RULE_FOLLOW_COMMIT,
    .fault = FAULT_COMMIT_UNVERIFIED,
    .name = N_ ("Commit only matched entries"),
    .line = N_ ("commit as much of my log as the leader has committed"),
    .says = N_ ("{node} commits up to entry {bound}: with “Commit only matched entries”, it "
                "would not, because the message shows a match only up to index {last-sent}"),
    .example = "../bug-examples/raft-commit-unverified",
  },
  {
    .rule = RULE_APPEND,
    .fault = FAULT_FORGET_CONFIG_ON_TRUNCATE,
    .feature = changes_members,
    .name = N_ ("Undo a deleted configuration"),
    .line = N_ ("keep using a configuration whose entry I delete"),
    .is_added = TRUE,
    .says = N_ ("{node} keeps using a deleted configuration: with “Undo a deleted "
                "configuration”, it would return to the previous one"),
    .example = "../bug-examples/raft-forget-config-on-truncate",
  },
  {
    .rule = RULE_NO_MAJORITY,
    .fault = FAULT_COUNT_LEARNERS,
    .feature = changes_members,
    .name = N_ ("Count only voters"),
    .line = N_ ("count learners towards the majority"),
    .is_added = TRUE,
    .says = N_ ("{node} counts a learner's copy: with “Count only voters”, it would wait until "
                "a majority of the voters stores the entry"),
    .example = "../bug-examples/raft-count-learners",
  },
  {
    .rule = RULE_SERVE_READS,
    .fault = FAULT_COUNT_LEARNERS,
    .feature = changes_members,
    .name = N_ ("Count only voters"),
    .line = N_ ("count learners towards the majority"),
    .is_added = TRUE,
    .says = N_ ("{node} counts a learner's answer: with “Count only voters”, only a majority of "
                "the voters could confirm its leadership"),
  },
  {
    .rule = RULE_NO_QUORUM,
    .fault = FAULT_COUNT_LEARNERS,
    .feature = changes_members,
    .name = N_ ("Count only voters"),
    .line = N_ ("count learners towards the majority"),
    .is_added = TRUE,
    .says = N_ ("{node} counts a learner's answer: with “Count only voters”, only a majority of "
                "the voters could confirm its leadership"),
  },
  {
    .rule = RULE_EARLIER_TERM,
    .fault = FAULT_COMMIT_EARLIER_TERM,
    .name = N_ ("Commit only in my term"),
    .says = N_ ("{node} commits {entry} from term {entry-term}: with “Commit only in my "
                "term”, it would wait until a majority stores an entry of term {term}"),
    .example = "raft-commit-earlier-term",
  },
  {
    .rule = RULE_COMMIT_UNKNOWN,
    .fault = FAULT_READ_BEFORE_OWN_ENTRY,
    .name = N_ ("Commit before reading"),
    .line = N_ ("serve reads once any entry is committed"),
    .says = N_ ("{node} trusts a commit index from term {commit-term}: with “Commit before "
                "reading”, it would wait for an entry of its term {term}"),
    .example = "incident-new-leader-reads",
  },
  {
    .rule = RULE_CONFIRM,
    .fault = FAULT_READ_WITHOUT_ROUND,
    .name = N_ ("Confirm leadership"),
    .line = N_ ("send heartbeats, but do not wait for answers"),
    .says = N_ ("{node} does not wait for a majority: with “Confirm leadership”, it would "
                "first check that it still leads term {term}"),
    .example = "../bug-examples/raft-read-without-round",
  },
  {
    .rule = RULE_SERVE_READS,
    .fault = FAULT_READ_WITHOUT_ROUND,
    .name = N_ ("Confirm leadership"),
    .line = N_ ("answer reads without confirmation"),
    .says = N_ ("{node} answers a waiting read: without “Confirm leadership”, it needs no "
                "answer from a majority"),
  },
  {
    .rule = RULE_NO_LEASE,
    .fault = FAULT_LONG_LEASE,
    .name = N_ ("Keep the lease short"),
    .line = N_ ("count the lease as valid for the maximum election timeout"),
    .is_added = TRUE,
    .says = N_ ("{node} answers under a lease that is too long: with “Keep the lease short”, "
                "it would refuse, because another server may be leader by now"),
    .example = "raft-long-lease",
  },
  {
    .rule = RULE_USE_LEASE,
    .fault = FAULT_LEASE_OUTLIVES_TRANSFER,
    .feature = transfers_leadership,
    .name = N_ ("End leases at a transfer"),
    .line = N_ ("rely on the lease, even after a transfer"),
    .says = N_ ("{node} relies on a lease after a transfer: with “End leases at a transfer”, it "
                "would ask a majority, because its successor may be elected at any time"),
    .example = "incident-late-hand-over",
  },
  {
    .rule = RULE_VOTED,
    .fault = FAULT_VOTE_TWICE,
    .name = N_ ("One vote per term"),
    .says = N_ ("{node} disregards its vote for {vote}: with “One vote per term”, it would "
                "refuse {from} in term {term}"),
    .example = "../bug-examples/raft-vote-twice",
  },
  {
    .rule = RULE_OLD_REPLY,
    .fault = FAULT_COUNT_OLD_VOTE,
    .name = N_ ("Ignore old votes"),
    .says = N_ ("{node} treats a reply from term {their-term} as current: with “Ignore old "
                "votes”, it would ignore it in term {term}"),
    .example = "../bug-examples/raft-count-old-vote",
    .listing = "vote",
  },
  {
    .rule = RULE_MAJORITY,
    .fault = FAULT_LEAD_WITHOUT_MAJORITY,
    .name = N_ ("Win a majority"),
    .line = N_ ("become leader with any number of votes"),
    .says = N_ ("{node} becomes leader without a majority: {tally}"),
    .example = "../bug-examples/raft-lead-without-majority",
  },
  {
    .rule = RULE_NO_MAJORITY,
    .fault = FAULT_COMMIT_WITHOUT_MAJORITY,
    .name = N_ ("Commit on a majority"),
    .line = N_ ("count my own copy as enough"),
    .says = N_ ("{node} counts its own copy of entry {n} as enough: a majority has acknowledged "
                "the log only up to index {agreed}"),
    .example = "../bug-examples/raft-commit-without-majority",
  },
  {
    .rule = RULE_HIGHER_TERM,
    .fault = FAULT_NO_STEP_DOWN,
    .name = N_ ("Step down on a higher term"),
    .line = N_ ("if the sender's term is higher: take it, but remain leader if I am one"),
    .says = N_ ("{node} remains leader in term {their-term}, although nobody elected it for that "
                "term: with “Step down on a higher term”, it would become a follower"),
    .example = "../bug-examples/raft-no-step-down",
  },
  {
    /* Of the tests that can refuse a vote, only this one is always reached. */
    .rule = RULE_STALE_CANDIDATE,
    .fault = FAULT_RESTART_TIMER_ON_REFUSAL,
    .name = N_ ("Restart the timer only for a vote"),
    .line = N_ ("restart my election timer at any refusal"),
    .is_added = TRUE,
    .says = N_ ("{node} restarts its election timer without voting: with “Restart the timer only "
                "for a vote”, {from} could not delay {node}'s own election"),
    .example = "../bug-examples/raft-restart-timer-on-refusal",
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_raft_algorithm
  = { quo_raft_rules, N_RULES, listings, bugs, .mechanisms = quo_raft_mechanisms };
