/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of the causal store report. */

#include "protocol/causal-store/causal-private.h"

#include "base/gettext.h"

/* clang-format off */
#define LIBRARY   N_ ("Lloyd et al. 2011, section 4.3")
#define WRITES    N_ ("Lloyd et al. 2011, section 4.4")
#define READS     N_ ("Lloyd et al. 2011, section 4.5")
#define CLEANUP   N_ ("Lloyd et al. 2011, section 5.1")
#define CONFLICTS N_ ("Lloyd et al. 2011, section 5.3")

const QuoRuleSpec quo_causal_store_rules[N_RULES] = {
  /* Requests */
  [RULE_OUT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have lost my disk: turn the client away; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} turns {client} away: it has lost its disk"),
  },
  [RULE_REPEATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the request is not new: repeat my answer, if it is the latest; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} does not carry out {client}'s request: it has already received this "
                "request or a later one"),
  },
  [RULE_KEY_OUT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the key's node has lost its disk: turn the client away; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} turns {client} away: the node that stores {key} in this data centre has "
                "lost its disk"),
  },
  [RULE_FORWARD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* another node of my data centre stores the key: ask it; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .operands = { { "keeper", QUO_OPERAND_NODE, N_ ("stored at") },
                  { "self", QUO_OPERAND_NODE } },
    .says = N_ ("{node} passes {client}'s request to {keeper}: {keeper} stores {key} in this "
                "data centre"),
    .source = N_ ("Lloyd et al. 2011, section 4.2"),
  },

  /* Reads */
  [RULE_BLOCKED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a newer write of the key is not visible yet: make the read wait; stop"),
    .then = QUO_THEN_STOP,
    .needs = "reads=block",
    .says = N_ ("{node} makes {client}'s read wait: a newer write of {key} has arrived, but is "
                "not visible yet"),
  },
  [RULE_READERS_FULL] = {
    .parent = RULE_BLOCKED,
    .says = N_ ("{node} answers “busy”: too many reads are waiting"),
  },
  [RULE_GONE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I lack the requested version: say so; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} cannot return the requested version of {key}: it does not hold that "
                "version"),
  },
  [RULE_LOOK_UP] = {
    .line = N_ ("take the visible value, unless a version is requested"),
    .operands = { { "value", QUO_OPERAND_NAME, "{key}" },
                  { "counter", QUO_OPERAND_INT, N_ ("version") } },
    .says = N_ ("{node} reads {key} = {value} for {client}: that is what is visible here, and a "
                "read asks no other data centre"),
    .source = READS,
    .names = "get_by_version",
  },
  [RULE_NO_VALUE] = {
    .parent = RULE_LOOK_UP,
    .says = N_ ("{node} finds no value of {key} for {client}: no write of it is visible here, "
                "and a read asks no other data centre"),
  },
  [RULE_OLD_VERSION] = {
    .parent = RULE_LOOK_UP,
    .says = N_ ("{node} reads {key} = {value} for {client}: the transaction asks for version "
                "{counter}"),
  },
  [RULE_DEPEND] = {
    .line = N_ ("add that version to the client's context, unless it is stable"),
    .source = LIBRARY,
    .names = "context",
  },
  [RULE_NEW_DEPENDENCY] = {
    .parent = RULE_DEPEND,
    .also = N_ ("{client}'s next write will depend on this version of {key}"),
  },
  [RULE_CONTEXT_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the context is full: answer “busy”; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} answers “busy”: {client}'s context is full"),
  },
  [RULE_SAVE_CONTEXT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the context has changed: wait until it is on disk"),
    .waits_for = 1 << WRITE_CONTEXT,
  },
  [RULE_ANSWER_LATER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the request is still open: answer"),
    .says = N_ ("{node} answers {client}: the client's context is now on disk"),
    .otherwise = N_ ("{node} sends no answer: {client}'s request ended during the disk write"),
    .weight = -1,
  },
  [RULE_ANSWER_NOW] = {
    .line = N_ ("*else* answer at once"),
    .is_else = TRUE,
  },

  /* Local writes */
  [RULE_DEPENDENCIES] = {
    .line = N_ ("dependencies = the client's last write and later reads, unless stable"),
    .operands = { { "deps", QUO_OPERAND_TEXT, N_ ("depends on") } },
    .source = LIBRARY,
    .names = "nearest",
  },
  [RULE_DEPS_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* they are too many: answer “busy”; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} answers “busy”: the write of {key} has too many dependencies"),
  },
  [RULE_KNOWN_PUT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have stored this write or a later one of the client: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} stores nothing: it has already accepted this write or a later one from "
                "{client}"),
  },
  [RULE_OUTBOX_FULL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* too many writes are unacknowledged: answer “busy”; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .operands = { { "owed", QUO_OPERAND_INT, N_ ("writes") },
                  { "limit", QUO_OPERAND_INT, N_ ("limit") } },
    .says = N_ ("{node} answers “busy”: {owed} of its writes are still unacknowledged"),
  },
  [RULE_CATCH_UP] = {
    .line = N_ ("raise my clock to the versions that the write depends on"),
    .operands = { { "clock", QUO_OPERAND_INT, N_ ("clock") } },
    .source = WRITES,
  },
  [RULE_VERSION] = {
    .line = N_ ("add 1 to my clock, and use that as the version"),
    .operands = { { "counter", QUO_OPERAND_INT, N_ ("version") },
                  { "deps", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} stores {key} = {value} as version {counter}, which depends on {deps}: a "
                "write follows what its client has read and written"),
    .source = WRITES,
    .names = "put_after",
  },
  [RULE_INDEPENDENT] = {
    .parent = RULE_VERSION,
    .says = N_ ("{node} stores {key} = {value} as version {counter}: {client}'s context is empty "
                "and adds no dependency"),
  },
  [RULE_PREVIOUS] = {
    .line = N_ ("make it depend on, and overwrite, all visible values of the key"),
    .needs = "mode=cops-cd",
    .operands = { { "previous", QUO_OPERAND_INT, N_ ("values") } },
    .source = CONFLICTS,
  },
  [RULE_HAS_PREVIOUS] = {
    .parent = RULE_PREVIOUS,
    .also = N_ ("the write also names {previous|# visible value|# visible values} as "
                "overwritten"),
  },
  [RULE_SAVE_PUT] = {
    .line = N_ ("wait until the write is on disk"),
    .waits_for = 1 << WRITE_PUT,
  },
  [RULE_COMMIT] = {
    .line = N_ ("make it visible here, unless a higher version wins"),
    .says = N_ ("{node} applies {key} = {value}: it is now on disk, and a local write waits for "
                "no other data centre"),
    .weight = -1,
    .source = WRITES,
  },
  [RULE_PUT_LOSES] = {
    .parent = RULE_COMMIT,
    .operands = { { "winner", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} accepts {key} = {value}, but does not show it: its version {counter} "
                "loses to {winner}"),
    .weight = 1,
  },
  [RULE_CONFIRM] = {
    .line = N_ ("confirm it, so that it becomes the client's context"),
    .source = LIBRARY,
  },
  [RULE_PUT_CONTEXT] = {
    .parent = RULE_CONFIRM,
    .waits_for = 1 << WRITE_CONTEXT,
  },
  [RULE_PUT_ANSWER] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_CONFIRM,
    .says = N_ ("{node} answers {client}: the client's context is now on disk"),
    .otherwise = N_ ("{node} sends no answer: {client}'s request ended during the disk write"),
    .weight = -1,
  },
  [RULE_REPLICATE] = {
    .line = N_ ("send it, with its dependencies, to the other data centres"),
    .source = WRITES,
  },

  /* Remote writes */
  [RULE_RAISE_CLOCK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the version is above my clock: raise my clock"),
    .operands = { { "counter", QUO_OPERAND_INT, N_ ("version"), "message.counter" },
                  { "clock", QUO_OPERAND_INT, N_ ("clock") } },
    .source = WRITES,
  },
  [RULE_HAS_WRITE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have applied this write: acknowledge it; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} only acknowledges {key} = {value}: it has already applied that write"),
  },
  [RULE_HOLDING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am holding it already: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores this copy of {key} = {value}: it already holds the write, and "
                "will acknowledge it after applying it"),
  },
  [RULE_NO_ROOM] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no room to hold it: stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} drops {key} = {value}: too many writes have arrived out of order, so "
                "{from} must send it again"),
  },
  [RULE_EACH_DEPENDENCY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* write that it directly depends on:"),
    .operands = { { "needs", QUO_OPERAND_TEXT, N_ ("write") } },
    .source = WRITES,
    .names = "nearest",
  },
  [RULE_ASK_KEEPER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* another node stores that key: ask it, and count the write as missing"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
    .operands = { { "keeper", QUO_OPERAND_NODE, N_ ("stored at") },
                  { "self", QUO_OPERAND_NODE } },
    .says = N_ ("{node} holds back {key} = {value}: it depends on {needs}, which {keeper} must "
                "confirm"),
    .source = WRITES,
    .names = "dep_check",
  },
  [RULE_MISSING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have not applied that write: it is missing"),
    .operands = { { "needs", QUO_OPERAND_TEXT, N_ ("needs") },
                  { "has", QUO_OPERAND_TEXT, N_ ("{node} has") } },
    .says = N_ ("{node} holds back {key} = {value}: it depends on {needs}, which {node} has not "
                "applied yet"),
    .source = WRITES,
    .names = "dep_check",
  },
  [RULE_COMPLETE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* nothing is missing:"),
    .operands = { { "missing", QUO_OPERAND_INT, N_ ("missing") },
                  { "zero", QUO_OPERAND_INT } },
    .says = N_ ("{node} saves {key} = {value} to disk: it waits for no dependency"),
    .otherwise = N_ ("{node} still holds back {key} = {value}: {missing|# dependency is|# "
                     "dependencies are} missing"),
    .weight = -1,
    .source = WRITES,
  },
  [RULE_APPLY] = {
    .line = N_ ("once the write is on disk, make it visible and acknowledge it"),
    .waits_for = 1 << WRITE_REMOTE,
    .source = WRITES,
  },
  [RULE_APPLIED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_APPLY,
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME },
                  { "deps", QUO_OPERAND_TEXT },
                  { "count", QUO_OPERAND_INT } },
    .says = N_ ("{node} makes {key} = {value} visible: it depends on {deps}, and {node} finds "
                "nothing missing"),
    .otherwise = N_ ("{node} makes {key} = {value} visible: it has no dependencies to wait for"),
    .weight = 2,
  },
  [RULE_RELEASED] = {
    .parent = RULE_APPLY,
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME },
                  { "needs", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} makes {key} = {value} visible: its last missing dependency, {needs}, is "
                "now here"),
    .weight = 1,
  },
  [RULE_SUPERSEDED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_APPLY,
    .line = N_ ("Does my value stay, because its version is higher?"),
    .needs = "mode!=cops-cd",
    .operands = { { "version", QUO_OPERAND_TEXT, "{value}" },
                  { "own-version", QUO_OPERAND_TEXT, "{own}" },
                  { "own", QUO_OPERAND_NAME } },
    .relations = { N_ ("replaces"), N_ ("loses to") },
    .says = N_ ("{node} keeps {key} = {own} visible instead of {value}: {version} loses to "
                "{own-version}, because the higher number wins and the writer's ID breaks a tie"),
    .weight = 3,
    .source = WRITES,
  },
  [RULE_CONCURRENT] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_APPLY,
    .line = N_ ("Does my value stay too, because the writer had not seen it?"),
    .needs = "mode=cops-cd",
    .operands = { { "version", QUO_OPERAND_TEXT, "{value}" },
                  { "own-version", QUO_OPERAND_TEXT, "{own}" },
                  { "own", QUO_OPERAND_NAME } },
    .relations = { N_ ("overwrites"), N_ ("conflicts with") },
    .says = N_ ("{node} keeps both {own} and {value} for {key}: the write of {value} does not "
                "name {own-version} as overwritten"),
    .weight = 3,
    .source = CONFLICTS,
  },
  [RULE_RELEASE] = {
    .parent = RULE_APPLY,
    .line = N_ ("do the same for each held write that now lacks nothing"),
    .waits_for = 1 << WRITE_REMOTE,
    .operands = { { "held-value", QUO_OPERAND_NAME, "{held-key}" },
                  { "held-key", QUO_OPERAND_NAME } },
    .also = N_ ("{held-key} = {held-value} is no longer held back"),
  },
  [RULE_HOLD] = {
    .line = N_ ("*else* hold it back"),
    .is_else = TRUE,
    .source = WRITES,
  },
  [RULE_NOT_YET] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have not applied that write: answer when I have"),
    .operands = { { "needs", QUO_OPERAND_TEXT, N_ ("needs") },
                  { "has", QUO_OPERAND_TEXT, N_ ("{node} has") } },
    .says = N_ ("{node} does not answer {from} yet: it has not applied {needs}"),
    .source = WRITES,
    .names = "dep_check",
  },
  [RULE_ASKERS_FULL] = {
    .parent = RULE_NOT_YET,
    .says = N_ ("{node} drops {from}'s check: too many checks are waiting, so {from} must ask "
                "again"),
  },
  [RULE_MET] = {
    .line = N_ ("*else* confirm the dependency"),
    .is_else = TRUE,
    .says = N_ ("{node} confirms the dependency to {from}: it has applied {needs}"),
    .source = WRITES,
  },
  [RULE_NOT_HELD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the write that needed it is no longer held back: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores {from}'s answer: it is no longer holding back the write that "
                "needed it"),
  },
  [RULE_CHECK_OFF] = {
    .line = N_ ("count the dependency as met"),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "value", QUO_OPERAND_NAME } },
    .source = WRITES,
  },

  /* Acknowledgements and retries */
  [RULE_OWED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am waiting for it: stop resending that write to the sender"),
    .says = N_ ("{node} will not resend version {message.counter} of {message.key} to {from}: "
                "{from} has acknowledged it"),
    .otherwise = N_ ("{node} ignores the acknowledgement: it no longer owes {from} version "
                     "{message.counter} of {message.key}"),
  },
  [RULE_PLAN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* more of my writes are everywhere, and no checkpoint is planned: plan one"),
    .source = CLEANUP,
  },
  [RULE_RETRY_REQUEST] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* overdue request of a client: try it again"),
    .operands = { { "client", QUO_OPERAND_NODE, N_ ("client") } },
    .says = N_ ("{node} retries its overdue requests: {client}'s has not finished"),
  },
  [RULE_RETRY_CHECK] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* overdue dependency check: ask again"),
    .operands = { { "needs", QUO_OPERAND_TEXT, N_ ("write") },
                  { "keeper", QUO_OPERAND_NODE, N_ ("stored at") } },
    .says = N_ ("{node} repeats its overdue dependency checks: it has no confirmation of "
                "{needs} from {keeper}"),
    .also = N_ ("it also repeats its overdue dependency checks"),
  },
  [RULE_RESEND] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* write with an overdue acknowledgement: send it again"),
    .operands = { { "value", QUO_OPERAND_NAME, "{key}" },
                  { "to", QUO_OPERAND_NODE, N_ ("receiver") },
                  { "key", QUO_OPERAND_NAME } },
    .says = N_ ("{node} resends its overdue writes: it has no acknowledgement of {key} = "
                "{value} from {to}"),
  },
  [RULE_KEEP_TRYING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anything still waits: restart my retry timer"),
    .says = N_ ("{node} resends nothing, and restarts its timer: something still waits, but no "
                "answer is overdue"),
    .otherwise = N_ ("{node} resends nothing: it is waiting for no answer"),
    .weight = -1,
  },
  [RULE_ANNOUNCE] = {
    .line = N_ ("tell all nodes, including myself, which of my writes are stable"),
    .operands = { { "stable", QUO_OPERAND_INT, N_ ("up to version") } },
    .says = N_ ("{node} declares any writes of its own up to version {stable} stable: every "
                "data centre has them, and the timer that lets running transactions finish has "
                "run out"),
    .source = CLEANUP,
  },
  [RULE_OLD_CHECKPOINT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know this checkpoint or a later one: stop"),
    .then = QUO_THEN_STOP,
    .operands = { { "stable", QUO_OPERAND_INT, N_ ("checkpoint"), "message.counter" },
                  { "known", QUO_OPERAND_INT, "{node}", "stable[from].counter" } },
    .says = N_ ("{node} ignores the checkpoint: it already knows that {from}'s writes up to "
                "version {known} are stable"),
  },
  [RULE_PRUNE] = {
    .line = N_ ("drop the stable writes from my clients' contexts"),
    .operands = { { "origin", QUO_OPERAND_NODE } },
    .says = N_ ("{node} leaves {origin}'s writes up to version {stable} out of its clients' "
                "contexts: they are stable, so every data centre has them"),
    .source = CLEANUP,
  },

  /* Restarting */
  [RULE_DISK_LOST] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have lost my disk: stay out of service; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} stays out of service: it has lost its disk, with any writes that it had "
                "acknowledged"),
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my clock and my writes from disk"),
    .operands = { { "versions", QUO_OPERAND_INT, N_ ("writes") },
                  { "clock", QUO_OPERAND_INT, N_ ("clock") } },
    .says = N_ ("{node} restarts with {versions|# write|# writes}: its disk keeps applied "
                "writes, but any that it was holding back must be sent again"),
  },
  [RULE_RELOAD_CONTEXTS] = {
    .line = N_ ("read my clients' contexts from disk"),
  },
  [RULE_RESUME] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a write of mine is unacknowledged: start my retry timer"),
    .operands = { { "owed", QUO_OPERAND_INT, N_ ("unacknowledged") },
                  { "zero", QUO_OPERAND_INT } },
    .also = N_ ("it will resend its own unacknowledged writes"),
  },
};
/* clang-format on */
