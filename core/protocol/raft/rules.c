/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of Raft report. */

#include "protocol/raft/raft-private.h"

#include "base/gettext.h"

/* clang-format off */
#define FIGURE_2    N_ ("Raft paper, figure 2")
#define TERMS       N_ ("Raft paper, section 5.1")
#define ELECTION    N_ ("Raft paper, section 5.2")
#define REPLICATION N_ ("Raft paper, section 5.3")
#define RESTRICTION N_ ("Raft paper, section 5.4.1")
#define CLIENTS     N_ ("Raft dissertation, section 6.2")
#define SESSIONS    N_ ("Raft dissertation, section 6.3")
#define READS       N_ ("Raft dissertation, section 6.4")
#define LEASES      N_ ("Raft dissertation, section 6.4.1")

#define THEIR_TERM { "their-term", QUO_OPERAND_EPOCH, "{from}", "message.term" }
#define MY_TERM    { "term", QUO_OPERAND_EPOCH, "{node}", "term" }
#define MY_VOTE    { "vote", QUO_OPERAND_NODE, N_ ("vote"), "voted-for" }
#define MY_ROLE    { "role", QUO_OPERAND_ENUM, N_ ("role"), "role", quo_raft_role_names }
#define MY_COMMIT  { "commit", QUO_OPERAND_INT, "{node}", "commit-index" }

const QuoRuleSpec quo_raft_rules[N_RULES] = {
  /* All servers */
  [RULE_HIGHER_TERM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender's term is higher: take it, as a follower with no vote"),
    .operands = { THEIR_TERM,
                  MY_TERM },
    .says = N_ ("{node} becomes a follower with no vote in term {their-term}: {from}'s term "
                "is higher than its term {term}, and a vote holds for one term only"),
    .source = FIGURE_2,
    .names = "term, currentTerm, votedFor",
  },
  [RULE_DEPOSED] = {
    .parent = RULE_HIGHER_TERM,
    .says = N_ ("{node} steps down and clears its vote: it led term {term}, but {from} has "
                "term {their-term}"),
    .also = N_ ("the higher term {their-term} also ends {node}'s leadership and clears its "
                "old vote"),
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my term, vote and log from disk"),
    .operands = { { "term", QUO_OPERAND_EPOCH, N_ ("term"), "term" },
                  { "vote", QUO_OPERAND_NODE, N_ ("vote"), "voted-for" },
                  { "length", QUO_OPERAND_INT, N_ ("last index") } },
    .source = FIGURE_2,
    .names = "currentTerm, votedFor, log[]",
  },
  [RULE_REJOIN] = {
    .line = N_ ("start as a follower, and wait for a leader"),
    .operands = { { "commit", QUO_OPERAND_INT, N_ ("commit index"), "commit-index" } },
    .says = N_ ("{node} restarts as a follower in term {term}: its disk holds its term, any vote "
                "and its log up to index {length}, but not its role or commit index"),
    .source = FIGURE_2,
    .names = "commitIndex",
  },

  /* Candidates */
  [RULE_ALREADY_LEADER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am the leader: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .operands = { MY_ROLE },
    .says = N_ ("{node} starts no election: it is already the leader"),
  },
  [RULE_NO_VOTER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not a voting member: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} starts no election: it is not a voting member"),
    .source = N_ ("Raft dissertation, section 4.2"),
  },
  [RULE_PRE_VOTE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not a majority alone: ask for pre-votes; stop"),
    .then = QUO_THEN_STOP,
    .needs = "pre-vote=true",
    .operands = { MY_TERM },
    .says = N_ ("{node} asks for pre-votes: its election timer has run out, but it stays in "
                "term {term} until a majority would vote for it"),
    .source = N_ ("Raft dissertation, section 9.6"),
  },
  [RULE_STAND] = {
    .line = N_ ("raise my term, vote for myself and restart my election timer"),
    .operands = { MY_TERM },
    .says = N_ ("{node} starts an election: its election timer has run out, so it votes for "
                "itself in term {term}"),
    .source = ELECTION,
    .names = "currentTerm, votedFor",
  },
  [RULE_SAVE_CANDIDACY] = {
    .line = N_ ("wait until the term and vote are on disk"),
    .waits_for = 1 << WRITE_REQUEST_VOTE,
    .source = FIGURE_2,
  },
  [RULE_CANDIDACY_OVER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* that election is over: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "election", QUO_OPERAND_EPOCH, N_ ("election") },
                  MY_TERM,
                  MY_ROLE },
    .says = N_ ("{node} asks for no votes: its election for term {election} ended during the "
                "disk write"),
  },
  [RULE_MAJORITY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* this vote makes a majority: become leader"),
    .operands = { { "votes", QUO_OPERAND_INT, N_ ("votes") },
                  { "needed", QUO_OPERAND_INT, N_ ("majority") } },
    .says = N_ ("{node} becomes leader: {tally}"),
    .otherwise = N_ ("{node} remains a candidate: {tally}"),
    .weight = -1,
    .also = N_ ("it has counted a majority of the votes, and becomes leader"),
    .source = ELECTION,
  },
  [RULE_TALLY] = {
    .parent = RULE_MAJORITY,
    .clause = "tally",
    .operands = { { "votes", QUO_OPERAND_INT },
                  { "needed", QUO_OPERAND_INT },
                  { "servers", QUO_OPERAND_INT } },
    .says = N_ ("it has {votes|# vote|# votes}, and a majority of {servers} is {needed}"),
  },
  [RULE_MEMBERS_AGREE] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_MAJORITY,
    .clause = "tally",
    .says = N_ ("it has a majority of each set of voting members"),
    .otherwise = N_ ("it still lacks a majority in a set of voting members"),
  },
  [RULE_ASK_FOR_VOTES] = {
    .line = N_ ("*else* ask the others for their votes"),
    .is_else = TRUE,
    .says = N_ ("{node} asks for votes: its own vote for term {term} is now on disk"),
    .weight = -1,
    .source = ELECTION,
    .names = "RequestVote",
  },
  [RULE_OLD_REPLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the reply is from an earlier term: stop"),
    .then = QUO_THEN_STOP,
    .operands = { THEIR_TERM,
                  MY_TERM },
    .says = N_ ("{node} ignores the reply: it is from term {their-term}, and {node} is in "
                "term {term}"),
    .source = TERMS,
    .names = "term, currentTerm",
  },
  [RULE_NOT_CANDIDATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not a candidate: stop"),
    .then = QUO_THEN_STOP,
    .operands = { MY_ROLE },
    .says = N_ ("{node} ignores the reply: it is now a {role}, and no longer counts votes"),
    .weight = -1,
    .source = ELECTION,
  },
  [RULE_VOTE_REFUSED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the vote was refused: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "granted", QUO_OPERAND_BOOL, NULL, "message.granted" },
                  { "votes", QUO_OPERAND_INT } },
    .says = N_ ("{node} still has {votes|# vote|# votes}: {from} has refused"),
    .source = FIGURE_2,
    .names = "voteGranted",
  },
  [RULE_COUNTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have already counted this voter: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the duplicate: it has already counted {from}'s vote in term "
                "{term}"),
    .source = ELECTION,
  },

  /* Voters */
  [RULE_LEADER_ALIVE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I believe a leader is alive, and this is no transfer: ignore it"),
    .then = QUO_THEN_STOP,
    .needs = "check-quorum=true",
    .says = N_ ("{node} ignores the request and its term {message.term}: it leads, or it has "
                "heard a leader or restarted within the minimum election timeout"),
    .source = N_ ("Raft dissertation, section 4.2.3"),
  },
  [RULE_STALE_CANDIDATE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the candidate's term is lower than mine: refuse"),
    .then = QUO_THEN_STOP,
    .operands = { THEIR_TERM,
                  MY_TERM },
    .says = N_ ("{node} refuses its vote: {from} asks for term {their-term}, but {node} is "
                "already in term {term}"),
    .source = TERMS,
    .names = "term, currentTerm",
  },
  [RULE_VOTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I voted for another in this term: refuse"),
    .then = QUO_THEN_STOP,
    .operands = { MY_VOTE,
                  { "candidate", QUO_OPERAND_NODE } },
    .says = N_ ("{node} refuses its vote: its one vote in term {term} went to {vote}"),
    .source = ELECTION,
    .names = "votedFor, candidateId",
  },
  [RULE_LOG_BEHIND] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the candidate's log is behind mine: refuse"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} refuses its vote: {logs}"),
    .source = RESTRICTION,
    .names = "lastLogTerm, lastLogIndex",
  },
  [RULE_OLDER_LOG] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Is its last term lower?"),
    .parent = RULE_LOG_BEHIND,
    .clause = "logs",
    .operands = { { "their-last", QUO_OPERAND_EPOCH, "{from}", "message.last-term" },
                  { "last-term", QUO_OPERAND_EPOCH, "{node}", "log[length].term" },
                  { "length", QUO_OPERAND_INT } },
    .says = N_ ("{from}'s log ends in term {their-last}, but {node}'s ends in the later term "
                "{last-term}"),
    .otherwise = N_ ("{from}'s log ends in a later term than {node}'s, {their-last} against "
                     "{last-term}, so length does not matter"),
    .source = RESTRICTION,
    .names = "lastLogTerm",
  },
  [RULE_SHORTER_LOG] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("With equal last terms, is it shorter?"),
    .parent = RULE_LOG_BEHIND,
    .clause = "logs",
    .operands = { { "their-length", QUO_OPERAND_INT, "{from}", "message.last-index" },
                  { "length", QUO_OPERAND_INT, "{node}", "log[]" } },
    .says = N_ ("both logs end in term {last-term}, but {from} has {their-length|# entry|# "
                "entries} and {node} has {length}"),
    .otherwise = N_ ("both logs end in term {last-term}, with {their-length|# entry|# entries} at "
                     "{from} and {length} at {node}"),
    .source = RESTRICTION,
    .names = "lastLogIndex",
  },
  [RULE_EMPTY_LOG] = {
    .parent = RULE_LOG_BEHIND,
    .clause = "logs",
    .says = N_ ("{from} cannot be behind {node}'s empty log"),
  },
  [RULE_SAME_VOTE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it has my vote already: repeat the vote if saved; stop"),
    .then = QUO_THEN_STOP,
    .operands = { MY_VOTE,
                  { "candidate", QUO_OPERAND_NODE } },
    .says = N_ ("{node} keeps its vote for {from}: this request for term {term} is a "
                "duplicate"),
    .source = FIGURE_2,
    .names = "votedFor, candidateId",
  },
  [RULE_VOTE] = {
    .line = N_ ("vote for it, and restart my election timer"),
    .says = N_ ("{node} grants its vote: it has not voted in term {term}, and {logs}"),
    .source = FIGURE_2,
    .names = "votedFor",
  },
  [RULE_SAVE_VOTE] = {
    .line = N_ ("wait until the vote is on disk"),
    .waits_for = 1 << WRITE_VOTE,
    .source = FIGURE_2,
    .names = "votedFor",
  },
  [RULE_SEND_VOTE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my term is still the same: send the vote"),
    .operands = { { "vote-term", QUO_OPERAND_EPOCH, N_ ("vote") },
                  MY_TERM },
    .says = N_ ("{node} sends its vote to {from}: the vote for term {term} is now on disk"),
    .otherwise = N_ ("{node} does not send its vote: it moved from term {vote-term} to term {term}"
                     " during the disk write"),
    .weight = -1,
    .source = FIGURE_2,
    .names = "voteGranted",
  },

  /* Followers */
  [RULE_STALE_LEADER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the leader's term is lower than mine: refuse"),
    .then = QUO_THEN_STOP,
    .operands = { THEIR_TERM,
                  MY_TERM },
    .says = N_ ("{node} refuses without comparing logs: {from} sent this in term "
                "{their-term}, but {node} is already in term {term}"),
    .source = TERMS,
    .names = "term, currentTerm",
  },
  [RULE_RIVAL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a leader too: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .operands = { MY_ROLE },
    .says = N_ ("{node} ignores {from}: it leads term {term} itself"),
  },
  [RULE_FOLLOW] = {
    .line = N_ ("follow this leader, and restart my election timer"),
    .source = ELECTION,
    .names = "leaderId",
  },
  [RULE_CONCEDE] = {
    .parent = RULE_FOLLOW,
    .also = N_ ("{node} also gives up its election, but keeps its vote, because the term is "
                "still {term}"),
  },
  [RULE_MISMATCH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I lack the entry before the new ones: refuse"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} refuses to append: {previous}"),
    .source = REPLICATION,
    .names = "prevLogIndex, prevLogTerm",
  },
  [RULE_GAP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Is its index beyond my log?"),
    .parent = RULE_MISMATCH,
    .clause = "previous",
    .operands = { { "prev", QUO_OPERAND_INT, N_ ("index"), "message.prev-index" },
                  { "length", QUO_OPERAND_INT, "{node}", "log[]" } },
    .says = N_ ("{from} continues after entry {prev}, but {node} has {length|# entry|# "
                "entries}"),
    .source = REPLICATION,
    .names = "prevLogIndex",
  },
  [RULE_OTHER_TERM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Does my entry there have another term?"),
    .parent = RULE_MISMATCH,
    .clause = "previous",
    .operands = { { "their-prev", QUO_OPERAND_EPOCH, "{from}", "message.prev-term" },
                  { "own-prev", QUO_OPERAND_EPOCH, "{node}", "log[prev].term" } },
    .says = N_ ("entry {prev} has term {their-prev} at {from}, but term {own-prev} at {node}"),
    .otherwise = N_ ("entry {prev} has term {own-prev} in both logs, so Raft takes all earlier "
                     "entries to match too"),
    .source = REPLICATION,
    .names = "prevLogTerm",
  },
  [RULE_FROM_START] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_MISMATCH,
    .clause = "previous",
    .operands = { { "prev", QUO_OPERAND_INT } },
    .says = N_ ("{from} sends from the start of the log, so no earlier entry has to match"),
    .otherwise = N_ ("entry {prev} is in its snapshot, so it is committed and matches"),
  },
  [RULE_EACH_ENTRY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* entry in the message:"),
    .operands = { { "index", QUO_OPERAND_INT, N_ ("index") },
                  { "entry-term", QUO_OPERAND_EPOCH, N_ ("term") } },
    .source = FIGURE_2,
    .names = "entries[]",
  },
  [RULE_HAS_ENTRY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have it, with the same term: keep it"),
    .says = N_ ("{node} appends nothing: it already has entry {index} of term {entry-term}"),
    .source = FIGURE_2,
  },
  [RULE_APPEND] = {
    .line = N_ ("*else* delete my entries from that index on, and append it"),
    .is_else = TRUE,
    .says = N_ ("{node} appends up to entry {index}: {previous}"),
    .source = REPLICATION,
  },
  [RULE_CONFLICT] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_APPEND,
    .operands = { { "entry-term", QUO_OPERAND_EPOCH },
                  { "own-term", QUO_OPERAND_EPOCH, NULL, "log[index].term" } },
    .says = N_ ("{node} replaces its log from entry {index} on: that entry has term "
                "{own-term}, but the leader's has term {entry-term}"),
    .weight = 1,
  },
  [RULE_KEEP_REST] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my log is longer: keep the rest"),
    .operands = { { "length", QUO_OPERAND_INT, "{node}", "log[]" },
                  { "last-sent", QUO_OPERAND_INT, N_ ("message") } },
    .says = N_ ("{node} keeps its log up to entry {length}: the message ends at index "
                "{last-sent}, but only a conflict deletes entries"),
    .source = FIGURE_2,
  },
  [RULE_NOTHING_NEW] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* nothing was new: acknowledge"),
    .says = N_ ("{node} acknowledges the heartbeat: {previous}"),
    .weight = -1,
    .source = FIGURE_2,
    .names = "success",
  },
  [RULE_FOLLOW_COMMIT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* more is committed, up to the message's end: commit it"),
    .operands = { { "bound", QUO_OPERAND_INT, N_ ("message") },
                  MY_COMMIT },
    .says = N_ ("{node} commits up to entry {bound}: {from} has committed up to "
                "{message.commit}, and their logs match up to {last-sent}"),
    .weight = -1,
    .also = N_ ("{node} also commits up to entry {bound}"),
    .source = FIGURE_2,
    .names = "leaderCommit, commitIndex",
  },
  [RULE_UNVERIFIED] = {
    .parent = RULE_FOLLOW_COMMIT,
    .says = N_ ("{node} commits nothing new after index {last-sent}: {from} has committed up "
                "to {message.commit}, but {node}'s later entries may differ from {from}'s"),
  },
  [RULE_SAVE_ENTRIES] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anything was new: wait until it is on disk"),
    .waits_for = 1 << WRITE_APPEND,
    .needs = "flush-interval=0s",
    .source = FIGURE_2,
    .names = "log[]",
  },
  [RULE_ACKNOWLEDGE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have deleted nothing since, and follow a leader: acknowledge"),
    .needs = "flush-interval=0s",
    .says = N_ ("{node} acknowledges: its log is now on disk up to entry {index}"),
    .otherwise = N_ ("{node} does not acknowledge: it deleted entries or lost its leader during "
                     "the disk write"),
    .weight = -2,
    .source = FIGURE_2,
    .names = "success",
  },
  [RULE_BUFFER_ENTRIES] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anything was new: buffer it until the next flush"),
    .is_rare = TRUE,
    .needs = "flush-interval!=0s",
  },
  [RULE_COUNT_BUFFERED] = {
    .line = N_ ("count the buffered entries as stored"),
    .operands = { { "last", QUO_OPERAND_INT, N_ ("last entry") },
                  { "interval", QUO_OPERAND_TIME, N_ ("flush interval") } },
  },
  [RULE_ACKNOWLEDGE_BUFFERED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I follow a leader: acknowledge them"),
    .says = N_ ("{node} acknowledges without waiting for the disk: it flushes its log only "
                "every {interval}, so a crash could lose entry {last}"),
    .otherwise = N_ ("{node} does not acknowledge: it follows no leader now"),
  },

  /* Leaders */
  [RULE_NOT_LEADING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the leader: stop"),
    .then = QUO_THEN_STOP,
    .operands = { MY_ROLE },
    .says = N_ ("{node} does nothing: it is a {role}, and only a leader replicates its log"),
    .weight = -1,
    .source = FIGURE_2,
  },
  [RULE_NO_MEMBER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender is not a member: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} ignores the reply: {from} is no longer a member"),
  },
  [RULE_APPEND_REFUSED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the follower refused:"),
    .operands = { { "success", QUO_OPERAND_BOOL, NULL, "message.success" } },
    .source = REPLICATION,
    .names = "success",
  },
  [RULE_LATE_REFUSAL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the refusal is out of date: ignore it"),
  },
  [RULE_KNOWN_MATCH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Is that entry already known to match?"),
    .parent = RULE_LATE_REFUSAL,
    .operands = { { "refused", QUO_OPERAND_INT, N_ ("refused"), "message.index" },
                  { "match", QUO_OPERAND_INT, N_ ("match index"), "match-index[from].index" },
                  { "next", QUO_OPERAND_INT, NULL, "next-index[from].index" } },
    .says = N_ ("{node} ignores the late refusal: it is about entry {refused}, but {from} is "
                "known to match up to {match}, so the next index stays {next}"),
    .names = "matchIndex[]",
  },
  [RULE_AWAITS_SNAPSHOT] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_LATE_REFUSAL,
    .says = N_ ("{node} ignores the refusal: it has already sent {from} a snapshot"),
  },
  [RULE_OTHER_PROBE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Am I already trying another index?"),
    .parent = RULE_LATE_REFUSAL,
    .operands = { { "refused", QUO_OPERAND_INT, N_ ("refused"), "message.index" },
                  { "probe", QUO_OPERAND_INT, N_ ("trying") } },
    .says = N_ ("{node} ignores the late refusal: it is about entry {refused}, but {node} is "
                "already trying index {probe}"),
    .names = "nextIndex[]",
  },
  [RULE_BACK_UP] = {
    .line = N_ ("*else* lower its next index, and retry"),
    .is_else = TRUE,
    .operands = { { "next", QUO_OPERAND_INT, N_ ("next index"), "next-index[from].index" } },
    .says = N_ ("{node} retries from entry {next}: {from} refused to continue after entry "
                "{refused}"),
    .source = REPLICATION,
    .names = "nextIndex[]",
  },
  [RULE_MATCH] = {
    .line = N_ ("*else* note how much it stores, and send any further entries"),
    .is_else = TRUE,
    .operands = { { "stored", QUO_OPERAND_INT, "{from}", "message.index" } },
    .source = FIGURE_2,
    .names = "matchIndex[], nextIndex[]",
  },
  [RULE_INSTALLING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it still needs my snapshot: keep waiting"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
    .operands = { { "snapshot", QUO_OPERAND_INT, N_ ("snapshot") },
                  { "stored", QUO_OPERAND_INT, "{from}", "message.index" } },
    .says = N_ ("{node} keeps waiting: {from} has not yet installed the snapshot up to entry "
                "{snapshot}"),
  },
  [RULE_ALL_COMMITTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my whole log is committed: do nothing"),
    .operands = { { "commit", QUO_OPERAND_INT, N_ ("committed"), "commit-index" },
                  { "length", QUO_OPERAND_INT, N_ ("last index"), "log[]" } },
    .says = N_ ("{node} has nothing to commit: its log ends at index {length}, and its commit"
                " index is {commit}"),
    .source = FIGURE_2,
    .names = "commitIndex",
  },
  [RULE_NO_MAJORITY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* n, the last index on a majority, is already committed: wait"),
    .is_else = TRUE,
    .operands = { { "n", QUO_OPERAND_INT, N_ ("n") },
                  { "commit", QUO_OPERAND_INT, N_ ("committed"), "commit-index" },
                  { "pending", QUO_OPERAND_INT } },
    .says = N_ ("{node} does not commit entry {pending} yet: a majority is known to store the"
                " log only up to index {n}"),
    .source = FIGURE_2,
    .names = "N, matchIndex[], commitIndex",
  },
  [RULE_EARLIER_TERM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* entry n is not from my term: leave it"),
    .is_else = TRUE,
    .operands = { { "entry-term", QUO_OPERAND_EPOCH, N_ ("entry {n}"), "log[n].term" },
                  MY_TERM,
                  { "entry", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} does not commit {entry}: a majority stores it, but it is from term "
                "{entry-term}, and {node} leads term {term}"),
    .source = N_ ("Raft paper, section 5.4.2"),
    .names = "log[N].term, currentTerm",
  },
  [RULE_COMMIT] = {
    .line = N_ ("*else* commit and apply up to n"),
    .is_else = TRUE,
    .says = N_ ("{node} commits {entry}: a majority stores the log up to index {n}, and that "
                "entry is from {node}'s own term {term}"),
    .source = FIGURE_2,
    .names = "commitIndex, lastApplied",
  },
  [RULE_OUTDATED_WRITE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I deleted entries during the write: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} ignores the finished disk write: it has deleted entries since the "
                "write began"),
  },
  [RULE_OWN_COPY] = {
    .line = N_ ("count my own copy"),
    .operands = { { "saved", QUO_OPERAND_INT, N_ ("stored") } },
    .source = N_ ("Raft dissertation, section 10.2.1"),
  },
  [RULE_OWN_COPY_BUFFERED] = {
    .parent = RULE_OWN_COPY,
    .needs = "flush-interval!=0s",
    .also = N_ ("its own entries count even before they are flushed to disk"),
  },
  [RULE_NO_QUORUM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* no majority has answered lately: step down"),
    .then = QUO_THEN_STOP,
    .needs = "check-quorum=true",
    .says = N_ ("{node} steps down, but keeps its term and vote: no majority has answered "
                "within the maximum election timeout"),
    .source = CLIENTS,
  },
  [RULE_HEARTBEAT] = {
    .line = N_ ("send each follower its next entries, or a heartbeat"),
    .operands = { MY_TERM,
                  { "interval", QUO_OPERAND_TIME, N_ ("interval") } },
    .says = N_ ("{node} contacts its followers: as leader of term {term}, it does so every "
                "{interval} to prevent elections"),
    .source = ELECTION,
    .names = "AppendEntries, nextIndex[]",
  },

  /* Requests of clients */
  [RULE_REDIRECT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not the leader: name the leader, or refuse"),
    .then = QUO_THEN_STOP,
    .operands = { MY_ROLE,
                  { "leader", QUO_OPERAND_NODE, N_ ("leader"), "leader" } },
    .says = N_ ("{node} turns {from} away: it is a {role}, and knows no leader"),
    .source = CLIENTS,
    .names = "leaderHint",
  },
  [RULE_LEADER_KNOWN] = {
    .parent = RULE_REDIRECT,
    .says = N_ ("{node} redirects {from} to {leader}: only the leader serves this request"),
  },
  [RULE_HANDING_OVER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am transferring leadership: refuse"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .operands = { { "successor", QUO_OPERAND_NODE, N_ ("to") } },
    .says = N_ ("{node} turns {from} away: it is transferring leadership to {successor}"),
    .source = N_ ("Raft dissertation, section 3.10"),
  },
  [RULE_APPLIED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have applied this request: repeat its result"),
    .then = QUO_THEN_STOP,
    .needs = "sessions=true",
    .operands = { { "serial", QUO_OPERAND_INT, N_ ("request"), "message.serial" },
                  { "saved", QUO_OPERAND_INT, N_ ("saved") },
                  { "result", QUO_OPERAND_NAME, N_ ("result") } },
    .says = N_ ("{node} repeats the saved result: it has already applied {from}'s request "
                "{serial}"),
    .source = SESSIONS,
    .names = "clientId, sequenceNum",
  },
  [RULE_FORGOTTEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* its result has been discarded: answer “unknown”"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .needs = "sessions=true",
    .operands = { { "serial", QUO_OPERAND_INT, N_ ("request"), "message.serial" },
                  { "saved", QUO_OPERAND_INT, N_ ("saved") } },
    .says = N_ ("{node} cannot tell the result of request {serial}: that of request {saved} "
                "has replaced it"),
    .source = SESSIONS,
  },
  [RULE_IN_LOG] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have already appended it: answer when it commits"),
    .then = QUO_THEN_STOP,
    .needs = "sessions=true",
    .says = N_ ("{node} does not append the retry: {from}'s request {serial} is already in "
                "its log"),
  },
  [RULE_TOO_LARGE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it exceeds a limit: fail"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} fails the request: it exceeds the limit on values or clients"),
  },
  [RULE_PROPOSE] = {
    .line = N_ ("append it to my log, replicate it, and answer when it commits"),
    .operands = { { "index", QUO_OPERAND_INT, N_ ("index") },
                  { "term", QUO_OPERAND_EPOCH, N_ ("term"), "term" },
                  { "command", QUO_OPERAND_NAME },
                  { "serial", QUO_OPERAND_INT, N_ ("request"), "message.serial" } },
    .says = N_ ("{node} appends {command} as entry {index}: it leads term {term}, and answers"
                " once a majority stores the entry"),
    .source = REPLICATION,
  },

  /* Reads that are not in the log */
  [RULE_CATCHING_UP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my copy is not saved, or older than before my restart: wait"),
    .operands = { { "applied", QUO_OPERAND_INT, N_ ("applied"), "last-applied" },
                  { "shown", QUO_OPERAND_INT, N_ ("before restart") },
                  { "saved", QUO_OPERAND_INT, N_ ("stored") } },
    .says = N_ ("{node} delays the read: it has applied up to index {applied}, which must be "
                "stored and at least {shown}"),
  },
  [RULE_READ_COPY] = {
    .line = N_ ("*else* answer from my own copy"),
    .is_else = TRUE,
    .says = N_ ("{node} answers from its own copy: it has applied {applied|# entry|# "
                "entries}, and a local read does not check for newer ones"),
  },
  [RULE_COMMIT_UNKNOWN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* no entry of my term is committed: serve no read until one is"),
    .operands = { { "commit-term", QUO_OPERAND_EPOCH, N_ ("committed") },
                  MY_TERM },
    .says = N_ ("{node} cannot serve the read yet: no entry of its term {term} is committed, "
                "so its commit index may be behind"),
    .weight = 1,
    .source = READS,
    .names = "readIndex",
  },
  [RULE_USE_LEASE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have not told a successor to take over:"),
    .needs = "reads=lease",
    .source = LEASES,
  },
  [RULE_NO_LEASE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I may not serve reads, or have no valid lease: refuse"),
    .then = QUO_THEN_STOP,
    .needs = "reads=lease",
    .says = N_ ("{node} refuses the read: it has no valid lease, so another server may be "
                "leader"),
    .source = LEASES,
  },
  [RULE_READ_LEASED] = {
    .line = N_ ("answer from my own copy"),
    .then = QUO_THEN_STOP,
    .needs = "reads=lease",
    .operands = { { "now", QUO_OPERAND_TIME, N_ ("now") },
                  { "until", QUO_OPERAND_TIME, N_ ("lease ends") } },
    .says = N_ ("{node} answers at once: its clock shows {now}, and its lease lasts until "
                "{until}"),
    .source = LEASES,
  },
  [RULE_CONFIRM] = {
    .line = N_ ("send heartbeats, and hold the read until a majority answers"),
    .operands = { { "round", QUO_OPERAND_INT, N_ ("round") } },
    .says = N_ ("{node} holds the read: a majority must first confirm that it still leads "
                "term {term}"),
    .source = READS,
  },
  [RULE_SERVE_READS] = {
    .line = N_ ("answer the reads that a majority has confirmed"),
    .needs = "reads=read-index|lease",
    .source = READS,
    .names = "readIndex",
  },
  [RULE_READ_CONFIRMED] = {
    .parent = RULE_SERVE_READS,
    .operands = { { "reader", QUO_OPERAND_NODE },
                  { "read-index", QUO_OPERAND_INT } },
    .says = N_ ("{node} answers {reader}'s read: a majority has confirmed its leadership "
                "since the read arrived, and entry {read-index} is applied"),
    .weight = 1,
  },
};
/* clang-format on */
