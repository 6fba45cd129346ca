/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of the quorum store report. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"

/* clang-format off */
#define VERSIONS   N_ ("Dynamo paper, section 4.4")
#define QUORUMS    N_ ("Dynamo paper, section 4.5")
#define HINTS      N_ ("Dynamo paper, section 4.6")
#define EXCHANGE   N_ ("Demers et al. 1987, section 1.3")
#define SUSPICION  N_ ("Dynamo paper, section 4.8.3")
#define REPAIR     N_ ("Dynamo paper, section 5")
#define WRITE_BACK N_ ("Attiya, Bar-Noy and Dolev 1995")
#define DOTS       N_ ("Preguiça et al. 2010")
#define TOMBSTONES N_ ("Demers et al. 1987, section 2")

const QuoRuleSpec quo_quorum_rules[N_RULES] = {
  /* Starting a request */
  [RULE_REDIRECT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not a replica of the key: redirect the client"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} redirects the client: only a replica of {key} can number a new version"),
    .source = QUORUMS,
  },
  [RULE_QUORUM] = {
    .line = N_ ("take the quorum's size from the consistency level"),
    .operands = { { "needed", QUO_OPERAND_INT, N_ ("quorum") },
                  { "n", QUO_OPERAND_INT, "N" } },
    .source = QUORUMS,
  },
  [RULE_STAMP] = {
    .line = N_ ("give the version the client's timestamp"),
    .operands = { { "stamp", QUO_OPERAND_TIME, N_ ("timestamp") } },
  },
  [RULE_SUPERSEDE] = {
    .line = N_ ("replace only the siblings that the client has read"),
    .operands = { { "seen", QUO_OPERAND_INT },
                  { "own", QUO_OPERAND_INT } },
    .source = VERSIONS,
  },
  [RULE_DELETE_ALL] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_SUPERSEDE,
    .clause = "replaced",
    .says = N_ ("a deletion without an earlier read removes all siblings here"),
  },
  [RULE_CONTEXT] = {
    .parent = RULE_SUPERSEDE,
    .clause = "replaced",
    .operands = { { "context", QUO_OPERAND_NAME } },
    .says = N_ ("the request replaces only what its client has read, which is {context}"),
  },
  [RULE_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many siblings remain: give up"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} gives up the write: {key} has too many siblings"),
  },
  [RULE_PUT] = {
    .line = N_ ("save the result, with my next dot on a new value, before I send it"),
    .operands = { { "version", QUO_OPERAND_TEXT, N_ ("version") } },
    .says = N_ ("{node} stores {version}: {replaced}"),
    .source = DOTS,
  },
  [RULE_ASK] = {
    .line = N_ ("choose replicas of the key, and send them the request"),
    .operands = { { "asked", QUO_OPERAND_TEXT, N_ ("nodes") } },
    .says = N_ ("{node} asks {asked} for {key}: the read needs answers from R = {needed} of N = "
                "{n|# replica|# replicas}"),
    .source = QUORUMS,
  },
  [RULE_ASK_TO_WRITE] = {
    .parent = RULE_ASK,
    .operands = { { "version", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} asks {asked} to store {version}: the write needs acks from W = {needed} "
                "of N = {n|# replica|# replicas}"),
    .weight = 1,
  },
  [RULE_AVOID] = {
    .parent = RULE_ASK,
    .operands = { { "suspect", QUO_OPERAND_NODE } },
    .also = N_ ("it leaves out {suspect}, which recently failed to answer"),
  },
  [RULE_OWN_COPY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am one of those replicas:"),
    .is_rare = TRUE,
  },

  /* Gathering a quorum */
  [RULE_CLOSED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the request is closed: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores {replica}'s reply: the request has finished, timed out or been "
                "lost in a crash"),
  },
  [RULE_SAME_ACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* this node has acknowledged before: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the duplicate: {replica} has already acknowledged this write"),
  },
  [RULE_SPREAD] = {
    .line = N_ ("now that my own copy is on disk, send it to the other replicas"),
    .is_rare = TRUE,
    .operands = { { "asked", QUO_OPERAND_TEXT, N_ ("nodes") } },
    .also = N_ ("other replicas may now receive the version, because a crash can no longer make "
                "{node} reuse a dot"),
  },
  [RULE_UNCOUNTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* this node does not count for the quorum: keep waiting"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
    .says = N_ ("{node} does not count {replica}'s reply: {uncounted}"),
  },
  [RULE_OTHER_REGION] = {
    .parent = RULE_UNCOUNTED,
    .clause = "uncounted",
    .says = N_ ("the quorum is local, and {replica} is in another region"),
  },
  [RULE_SAME_PLACE] = {
    .parent = RULE_UNCOUNTED,
    .clause = "uncounted",
    .operands = { { "home", QUO_OPERAND_NODE } },
    .says = N_ ("{home} and its fallback node count only once"),
  },
  [RULE_LATE_ACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have already answered the client: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} no longer needs {replica}'s ack: it has already acknowledged the write"),
  },
  [RULE_FEW_ACKS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have fewer than W acks: keep waiting"),
    .then = QUO_THEN_STOP,
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("acks") },
                  { "needed", QUO_OPERAND_INT, "W" } },
    .says = N_ ("{node} keeps waiting: {replica}'s ack brings the count to {answers}, and W is "
                "{needed}"),
    .source = QUORUMS,
  },
  [RULE_WRITTEN] = {
    .line = N_ ("acknowledge the write to the client"),
    .operands = { { "version", QUO_OPERAND_TEXT },
                  { "n", QUO_OPERAND_INT, "N" } },
    .says = N_ ("{node} acknowledges {version}: {replica}'s ack brings the count to {answers}, "
                "and W is {needed} of N = {n}"),
    .source = QUORUMS,
  },
  [RULE_SAME_ANSWER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* this node has answered before: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the answer: {replica} has already replied during this read"),
  },
  [RULE_MERGE] = {
    .line = N_ ("merge the answer with the others, keeping what is newest"),
    .operands = { { "answer", QUO_OPERAND_TEXT, "{replica}" },
                  { "newest", QUO_OPERAND_TEXT, N_ ("newest") } },
    .source = QUORUMS,
  },
  [RULE_READING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the read still lacks its quorum:"),
    .otherwise = N_ ("{node} leaves {replica}'s answer out of the result: the read already had "
                     "its quorum"),
  },
  [RULE_FEW_ANSWERS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have fewer than R answers: keep waiting"),
    .then = QUO_THEN_LEAVE,
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("answers") },
                  { "needed", QUO_OPERAND_INT, "R" } },
    .says = N_ ("{node} keeps waiting: {replica}'s answer brings the count to {answers}, and R "
                "is {needed}"),
    .source = QUORUMS,
  },
  [RULE_WRITE_BACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too few replicas have the result: write it back, and wait"),
    .then = QUO_THEN_LEAVE,
    .needs = "write-back=true;read-repair=synchronous",
    .says = N_ ("{node} writes back {newest} before it answers: too few replicas are known to "
                "have it, so a later read could return an older version"),
    .source = WRITE_BACK,
  },
  [RULE_RETURN] = {
    .line = N_ ("return the merged result to the client"),
    .says = N_ ("{node} completes the read with {newest}: it found nothing newer in R = "
                "{needed|# answer|# answers}; {overlap}"),
    .weight = 1,
    .source = QUORUMS,
  },
  [RULE_OVERLAP] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_RETURN,
    .clause = "overlap",
    .operands = { { "r", QUO_OPERAND_INT },
                  { "w", QUO_OPERAND_INT },
                  { "n", QUO_OPERAND_INT } },
    .says = N_ ("R + W > N ({r} + {w} > {n}), so this quorum overlaps every write quorum of size "
                "{w}"),
    .otherwise = N_ ("R + W ≤ N ({r} + {w} ≤ {n}), so it can miss a write that was acknowledged "
                     "with W = {w}"),
  },
  [RULE_SLOPPY] = {
    .parent = RULE_RETURN,
    .clause = "overlap",
    .says = N_ ("sloppy quorums need not overlap, so it can miss an acknowledged write"),
  },
  [RULE_LOCAL] = {
    .parent = RULE_RETURN,
    .clause = "overlap",
    .says = N_ ("a local quorum need not overlap with another region's quorums"),
  },
  [RULE_WRITING_BACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the read is waiting for its write-back:"),
    .otherwise = N_ ("{node} no longer needs {replica}'s ack: it has already answered the read"),
  },
  [RULE_WRITTEN_BACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* enough replicas have the result: return it"),
    .says = N_ ("{node} completes the read: {copies}"),
    .otherwise = N_ ("{node} keeps the reader waiting: {copies}"),
    .weight = 1,
    .source = WRITE_BACK,
  },
  [RULE_COPIES] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_WRITTEN_BACK,
    .clause = "copies",
    .operands = { { "holders", QUO_OPERAND_INT },
                  { "w", QUO_OPERAND_INT } },
    .says = N_ ("{holders|# replica is|# replicas are} known to have the result, and W is {w}"),
    .otherwise = N_ ("only {holders|# replica is|# replicas are} known to have the result, and W "
                     "is {w}"),
  },
  [RULE_REPAIRED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_WRITTEN_BACK,
    .clause = "copies",
    .says = N_ ("every stale replica that it found has acknowledged the repair"),
    .otherwise = N_ ("a stale replica has yet to acknowledge its repair"),
  },
  [RULE_REPAIR] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* stale replica, once the read is closed: repair it"),
    .needs = "read-repair!=off",
    .operands = { { "stale", QUO_OPERAND_NODE, N_ ("replica") },
                  { "old", QUO_OPERAND_TEXT },
                  { "repair", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} repairs {stale}: {stale} reported {old}, but the read found {repair}"),
    .also = N_ ("it repairs {stale}, which reported {old}"),
    .source = REPAIR,
  },

  /* Missing answers */
  [RULE_IN_TIME] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the request is closed: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the deadline: the request is already closed"),
  },
  [RULE_UNANSWERED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the client is still waiting:"),
    .otherwise = N_ ("{node} stops waiting for the remaining replicas: the deadline of {timeout} "
                     "has passed, and the client already has its answer"),
  },
  [RULE_READ_FAILS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is a read: report a failure"),
    .operands = { { "answers", QUO_OPERAND_INT, N_ ("replies") },
                  { "needed", QUO_OPERAND_INT, N_ ("quorum") },
                  { "key", QUO_OPERAND_NAME },
                  { "is-read", QUO_OPERAND_BOOL } },
    .says = N_ ("{node} fails the read of {key}: after {timeout}, it has {answers|# answer|# "
                "answers}, but R is {needed}"),
    .weight = 1,
    .source = N_ ("Dynamo paper, section 5"),
  },
  [RULE_NOT_WRITTEN_BACK] = {
    .parent = RULE_READ_FAILS,
    .says = N_ ("{node} fails the read of {key}: it had its quorum, but too few replicas "
                "acknowledged the write-back within {timeout}"),
    .weight = 2,
  },
  [RULE_WRITE_UNKNOWN] = {
    .line = N_ ("*else* report an unknown outcome, and undo nothing"),
    .is_else = TRUE,
    .says = N_ ("{node} gives up writing {key}: after {timeout}, it has {answers|# ack|# acks}, "
                "but W is {needed}; replicas that have the write keep it"),
    .weight = 1,
  },
  [RULE_FIND_SILENT] = {
    .line = N_ ("check which nodes have answered the request"),
    .operands = { { "timeout", QUO_OPERAND_TIME, N_ ("limit") } },
    .says = N_ ("{node} needs no fallback: this request is not waiting for any other node"),
    .weight = -1,
  },
  [RULE_SUSPECT] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* node that has not: suspect it"),
    .operands = { { "silent", QUO_OPERAND_NODE, N_ ("node") } },
    .says = N_ ("{node} suspects {silent}: it has had no answer within {timeout}"),
    .source = SUSPICION,
  },
  [RULE_FALL_BACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the quorum is sloppy and a fallback node is free: ask that one"),
    .operands = { { "fallback", QUO_OPERAND_NODE, N_ ("fallback") } },
    .says = N_ ("{node} asks {fallback} in place of {silent}: it has had no answer within "
                "{timeout}, and a sloppy quorum may use other nodes"),
    .weight = 1,
    .source = HINTS,
  },
  [RULE_HINT_HERE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* it is a write with a strict quorum: keep a hint"),
    .is_else = TRUE,
    .says = N_ ("{node} keeps a hint for {silent}: it has had no ack within {timeout}; the hint "
                "does not count towards W"),
    .weight = 1,
  },
  [RULE_TRUST] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the suspicion was not renewed: use the node again"),
    .says = N_ ("{node} treats {suspect} as reachable: a suspicion lasts at most {timeout}"),
    .otherwise = N_ ("{node} still suspects {suspect}: {suspect} has failed to answer within the "
                     "last {timeout}"),
    .source = SUSPICION,
  },

  /* Replicas */
  [RULE_NEWER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* merging the version changes mine: store the result"),
    .says = N_ ("{node} stores {theirs}: {versions}"),
    .source = VERSIONS,
  },
  [RULE_VERSIONS] = {
    .parent = RULE_NEWER,
    .operands = { { "theirs", QUO_OPERAND_TEXT },
                  { "mine", QUO_OPERAND_TEXT } },
  },
  [RULE_FIRST_VERSION] = {
    .parent = RULE_NEWER,
    .clause = "versions",
    .says = N_ ("it had {mine}"),
  },
  [RULE_LATER_STAMP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Is its timestamp higher than mine?"),
    .parent = RULE_NEWER,
    .clause = "versions",
    .needs = "conflicts=last-writer-wins",
    .operands = { { "their-stamp", QUO_OPERAND_TIME, N_ ("received") },
                  { "my-stamp", QUO_OPERAND_TIME, "{node}" } },
    .relations = { "<", ">" },
    .says = N_ ("the timestamp {their-stamp} is higher than {my-stamp}, the timestamp of {mine}"),
    .otherwise = N_ ("the timestamp {their-stamp} is lower than {my-stamp}, the timestamp of "
                     "{mine}"),
  },
  [RULE_LATER_WRITER] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_NEWER,
    .clause = "versions",
    .operands = { { "their-writer", QUO_OPERAND_NODE },
                  { "my-writer", QUO_OPERAND_NODE } },
    .says = N_ ("the timestamps are equal, and the writer {their-writer} wins the tie against "
                "{my-writer}"),
    .otherwise = N_ ("the timestamps are equal, and the writer {their-writer} loses the tie "
                     "against {my-writer}"),
  },
  [RULE_SAME_VERSION] = {
    .parent = RULE_NEWER,
    .clause = "versions",
    .says = N_ ("it already has a version with that timestamp and writer"),
  },
  [RULE_COVERED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_NEWER,
    .clause = "versions",
    .says = N_ ("it holds {mine}, and already knows of every write and deletion in the received "
                "version"),
    .otherwise = N_ ("it has too many siblings to merge them"),
  },
  [RULE_MERGED] = {
    .parent = RULE_NEWER,
    .clause = "versions",
    .operands = { { "merged", QUO_OPERAND_NAME } },
    .says = N_ ("it had {mine}, and keeping every value that neither side has replaced gives "
                "{merged}"),
  },
  [RULE_DISCARD] = {
    .line = N_ ("*else* keep my version"),
    .is_else = TRUE,
    .says = N_ ("{node} discards {theirs}: {versions}"),
    .also = N_ ("{node} itself discards the version, because {versions}"),
    .source = VERSIONS,
  },
  [RULE_UNAWAITED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender wants no ack: save any change; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
  },
  [RULE_KEEP_HINT] = {
    .line = N_ ("keep the version as a hint, apart from my own data"),
    .operands = { { "version", QUO_OPERAND_TEXT },
                  { "home", QUO_OPERAND_NODE, N_ ("replica"), "message.for" } },
    .says = N_ ("{node} keeps {version} as a hint: {from} suspects {home}, the replica that "
                "should store it"),
    .source = HINTS,
  },
  [RULE_SAVE] = {
    .line = N_ ("wait until what I hold is on disk"),
    .waits_for = 1 << WRITE_VALUE | 1 << WRITE_HINT | 1 << WRITE_REPAIR,
  },
  [RULE_ACK_ANYWAY] = {
    .parent = RULE_SAVE,
    .also = N_ ("the sender gets an ack all the same"),
  },
  [RULE_ACKNOWLEDGE] = {
    .line = N_ ("acknowledge"),
    .says = N_ ("{node} sends {from} an ack: what it holds for {message.key} is now on disk"),
    .weight = -1,
    .source = QUORUMS,
  },
  [RULE_UNSETTLED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the key has a disk write in progress: wait for it"),
    .waits_for = 1 << WRITE_REPAIR,
    .needs = "conflicts=siblings",
    .says = N_ ("{node} delays its answer: its siblings of {message.key} must be on disk first, "
                "or a crash could make it reuse their dots"),
  },
  [RULE_ANSWER] = {
    .line = N_ ("answer with my version, merged with my hints for the key"),
    .operands = { { "version", QUO_OPERAND_TEXT, N_ ("version") } },
    .says = N_ ("{node} answers with {version}: a replica reports what it holds, and leaves the "
                "comparison to the coordinator"),
    .source = QUORUMS,
  },
  [RULE_NO_TOMBSTONE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the key has no tombstone: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} drops nothing: it holds no tombstone for {key}"),
  },
  [RULE_YOUNG_TOMBSTONE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the tombstone has not expired: keep it"),
    .then = QUO_THEN_STOP,
    .operands = { { "age", QUO_OPERAND_TIME, N_ ("age") },
                  { "life", QUO_OPERAND_TIME, N_ ("lifetime") } },
    .says = N_ ("{node} keeps the tombstone of {key}: it is {age} old, and tombstones are kept "
                "for {life}"),
    .source = TOMBSTONES,
  },
  [RULE_BURY] = {
    .line = N_ ("drop the tombstone, and forget the key"),
    .says = N_ ("{node} drops the tombstone of {key}: its age of {age} has reached the lifetime "
                "of {life}; a replica that missed the deletion could now bring the value back"),
    .source = TOMBSTONES,
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my data and hints from disk, and set their timers"),
    .operands = { { "keys", QUO_OPERAND_INT, N_ ("keys") },
                  { "hints", QUO_OPERAND_INT, N_ ("hints") } },
  },
  [RULE_REJOIN] = {
    .line = N_ ("serve requests at once, without catching up"),
    .says = N_ ("{node} serves requests again: its disk holds {keys|# key|# keys} and {hints|# "
                "hint|# hints}, and it does not first ask for writes that it missed"),
  },

  /* Hinted handoff and anti-entropy */
  [RULE_HAS_HINTS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I hold hints:"),
    .operands = { { "hints", QUO_OPERAND_INT, N_ ("hints") } },
    .otherwise = N_ ("{node} hands nothing off: it holds no hints"),
  },
  [RULE_HAND_OFF] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* hint of this round: send it to its replica"),
    .operands = { { "home", QUO_OPERAND_NODE, N_ ("replica") },
                  { "key", QUO_OPERAND_NAME, N_ ("key") } },
    .says = N_ ("{node} sends {home} a hint for {key}: it repeats each hint until the replica "
                "acknowledges it"),
    .source = HINTS,
  },
  [RULE_NO_HINT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I no longer hold the hint: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the ack: it no longer holds that hint"),
  },
  [RULE_DROP_HINT] = {
    .line = N_ ("delete the hint"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
    .says = N_ ("{node} deletes its hint for {key}: {from} has acknowledged it"),
    .source = HINTS,
  },
  [RULE_NO_NEIGHBOUR] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* no neighbour stores data: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} compares nothing: none of its neighbours stores data"),
  },
  [RULE_SEND_DIGEST] = {
    .line = N_ ("send a random neighbour the versions of the next keys that we share"),
    .operands = { { "peer", QUO_OPERAND_NODE, N_ ("neighbour") },
                  { "keys", QUO_OPERAND_INT, N_ ("keys") } },
    .says = N_ ("{node} sends {peer} a digest of {keys|# key|# keys}: anti-entropy is due, and "
                "it chose {peer} at random"),
    .source = EXCHANGE,
  },
  [RULE_COMPARE] = {
    .line = N_ ("compare the digest with my versions"),
    .operands = { { "keys", QUO_OPERAND_INT, N_ ("keys") } },
    .says = N_ ("{node} sends nothing: it finds nothing to exchange in {from}'s digest of "
                "{keys|# key|# keys}"),
    .weight = -1,
    .source = EXCHANGE,
  },
  [RULE_GIVE] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* version of mine that the sender may lack: send it"),
    .operands = { { "version", QUO_OPERAND_TEXT, N_ ("version") } },
    .says = N_ ("{node} sends {from} {version}: the digest does not show that version"),
    .weight = 1,
    .source = EXCHANGE,
  },
  [RULE_WANT] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* version of the sender's that I may lack: ask for it"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
    .says = N_ ("{node} asks {from} for {key}: the digest shows a version that {node} does not "
                "hold"),
    .also = N_ ("it also asks for {from}'s version of {key}"),
    .source = EXCHANGE,
  },
  [RULE_LOOK_UP] = {
    .line = N_ ("look up the requested keys"),
    .says = N_ ("{node} sends nothing: the requested versions are gone, or not yet on its disk"),
    .weight = -1,
  },
  [RULE_SUPPLY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* version that is ready: send it"),
    .operands = { { "version", QUO_OPERAND_TEXT, N_ ("version") } },
    .says = N_ ("{node} sends {from} {version}: {from} asked for the key after comparing the "
                "digest"),
    .source = EXCHANGE,
  },
};
/* clang-format on */
