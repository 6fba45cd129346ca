/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of gossip report. */

#include "protocol/gossip/gossip-private.h"

#include "base/gettext.h"

/* clang-format off */
#define VERSIONS     N_ ("Demers et al. 1987, section 1.1")
#define MAIL         N_ ("Demers et al. 1987, section 1.2")
#define ANTI_ENTROPY N_ ("Demers et al. 1987, section 1.3")
#define RUMORS       N_ ("Demers et al. 1987, section 1.4")
#define DELETION     N_ ("Demers et al. 1987, section 2")

const QuoRuleSpec quo_gossip_rules[N_RULES] = {
  [RULE_REFUSE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have reached my connection limit: refuse; stop"),
    .operands = { { "accepted", QUO_OPERAND_INT, N_ ("accepted") },
                  { "limit", QUO_OPERAND_INT, N_ ("limit") } },
    .says = N_ ("{node} refuses {from}: it has accepted {accepted|# contact|# contacts} in this "
                "cycle, and its limit is {limit}"),
    .then = QUO_THEN_STOP,
    .needs = "connection-limit!=0",
    .source = RUMORS,
  },
  [RULE_EACH_UPDATE] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* update in the message:"),
    .operands = { { "update", QUO_OPERAND_TEXT, N_ ("update") } },
  },
  [RULE_USELESS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is an expiring tombstone for a key that I lack, or has no key: skip it"),
    .says = N_ ("{node} ignores {update}: it has no such key to change"),
    .also = N_ ("it does not store {update}, because it has no such key"),
    .is_rare = TRUE,
  },
  [RULE_NEWER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the update is newer than my version: store it"),
    .operands = { { "new", QUO_OPERAND_TEXT, N_ ("update") },
                  { "old", QUO_OPERAND_TEXT, "{node}" } },
    .otherwise = N_ ("{node} ignores {update}: it already has {old}, and the update is not newer"),
    .relations = { N_ ("is not newer than"), N_ ("is newer than") },
    .is_else = TRUE,
    .source = VERSIONS,
  },
  [RULE_REPLACED] = {
    .parent = RULE_NEWER,
    .says = N_ ("{node} stores {update}: {new} is newer than its {old}"),
    .weight = 1,
  },
  [RULE_TIE] = {
    .parent = RULE_NEWER,
    .says = N_ ("{node} stores {update}: {new} has the same counter as its {old}, and the "
                "higher-numbered site wins a tie"),
    .weight = 1,
  },
  [RULE_FIRST] = {
    .parent = RULE_NEWER,
    .says = N_ ("{node} stores {update}: it had no version of that key"),
    .weight = 1,
  },
  [RULE_ANSWER] = {
    .line = N_ ("tell the sender which updates were new to me"),
    .needs = "strategy=rumor feedback=feedback stop!=never",
    .source = RUMORS,
  },
  [RULE_SAME_CYCLE] = {
    .parent = RULE_ANSWER,
    .also = N_ ("it still reports {update} as new, because its own version arrived only in this "
                "cycle"),
  },
  [RULE_PUSH_BACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am spreading other updates: reply with them"),
    .operands = { { "updates", QUO_OPERAND_TEXT, N_ ("updates") } },
    .also = N_ ("it replies with {updates}"),
    .needs = "mode=push-pull strategy!=none",
  },
  [RULE_REPLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am spreading updates: reply with them"),
    .operands = { { "updates", QUO_OPERAND_TEXT, N_ ("updates") } },
    .says = N_ ("{node} replies with {updates}: {from} has asked for what it is spreading"),
    .otherwise = N_ ("{node} does not reply to {from}: it has no update to spread in this cycle"),
  },
  [RULE_EACH_ANSWER] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* update that the feedback names:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
  },
  [RULE_OUTDATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I no longer hold that version: skip it"),
    .says = N_ ("{node} ignores {from}'s feedback on {key}: it no longer holds that version"),
    .then = QUO_THEN_LEAVE,
    .weight = -1,
  },
  [RULE_NEEDED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it was new to my partner: the contact was useful"),
    .operands = { { "knew", QUO_OPERAND_BOOL },
                  { "update", QUO_OPERAND_TEXT } },
    .says = N_ ("{node} notes a useful contact: {from} reports {update} as new"),
    .otherwise = N_ ("{node} notes an unnecessary contact: {from} did not need {update}"),
    .then = QUO_THEN_LEAVE,
    .source = RUMORS,
  },
  [RULE_WAS_NEW] = {
    .parent = RULE_NEEDED,
    .says = N_ ("{from} reports it as new"),
    .clause = "contact",
  },
  [RULE_NOTE_USEFUL] = {
    .line = N_ ("note a useful contact for my next cycle"),
    .needs = "mode!=push",
  },
  [RULE_NOTE_WASTED] = {
    .line = N_ ("*else* note an unnecessary contact for my next cycle"),
    .needs = "mode!=push",
  },
  [RULE_EACH_RUMOR] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* update that I hold:"),
    .operands = { { "update", QUO_OPERAND_TEXT, N_ ("update") } },
    .needs = "strategy=rumor stop!=never",
  },
  [RULE_WAS_NEEDED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a partner needed it in the last cycle:"),
    .says = N_ ("a partner needed it in the last cycle"),
    .clause = "contact",
    .needs = "strategy=rumor stop!=never",
    .source = RUMORS,
  },
  [RULE_RESET] = {
    .line = N_ ("reset its count of unnecessary contacts"),
    .operands = { { "wasted", QUO_OPERAND_INT, N_ ("count") } },
    .says = N_ ("{node} sets its count of unnecessary contacts for {update} to 0: {contact}"),
    .needs = "strategy=rumor stop=counter",
    .source = RUMORS,
  },
  [RULE_EACH_WASTED] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* unnecessary contact in the last cycle:"),
    .says = N_ ("a contact in the last cycle counted as unnecessary"),
    .clause = "contact",
    .needs = "strategy=rumor stop=coin",
    .source = RUMORS,
  },
  [RULE_ALL_WASTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* there were contacts, and none counted as useful:"),
    .says = N_ ("no contact in the last cycle counted as useful"),
    .clause = "contact",
    .needs = "strategy=rumor stop=counter",
    .source = RUMORS,
  },
  [RULE_EACH_BLIND] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* update that I push without feedback:"),
    .operands = { { "update", QUO_OPERAND_TEXT, N_ ("update") } },
    .says = N_ ("every contact counts as unnecessary without feedback"),
    .clause = "contact",
    .needs = "mode=push strategy=rumor feedback=blind stop!=never",
    .source = RUMORS,
  },
  [RULE_WASTED] = {
    .line = N_ ("*else* the contact was unnecessary:"),
    .needs = "mode=push",
    .says = N_ ("{from} was already up to date"),
    .clause = "contact",
  },
  [RULE_COLD] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not spreading it: skip it"),
    .says = N_ ("{node} does not count this contact: it is not spreading {update}"),
    .then = QUO_THEN_LEAVE,
    .is_rare = TRUE,
    .needs = "strategy=rumor stop!=never",
  },
  [RULE_COIN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a draw with probability 1/k succeeds: stop spreading it"),
    .operands = { { "draw", QUO_OPERAND_INT },
                  { "zero", QUO_OPERAND_INT },
                  { "k", QUO_OPERAND_INT, "k" } },
    .says = N_ ("{node} stops spreading {update}, even if some sites still lack it: {contact}, "
                "and a draw with probability 1/{k} ends its interest"),
    .weight = 2,
    .needs = "strategy=rumor stop=coin",
    .source = RUMORS,
  },
  [RULE_COIN_KEEPS] = {
    .parent = RULE_COIN,
    .says = N_ ("{node} keeps spreading {update}: {contact}, but a draw with probability 1/{k} "
                "does not end its interest"),
  },
  [RULE_LIMIT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* that raises its count to k: stop spreading it"),
    .operands = { { "wasted", QUO_OPERAND_INT, N_ ("count"), "wasted" },
                  { "k", QUO_OPERAND_INT, "k" } },
    .says = N_ ("{node} stops spreading {update}, even if some sites still lack it: {contact}, "
                "which raises its count of unnecessary contacts to {wasted}, and the limit k is "
                "{k}"),
    .weight = 2,
    .needs = "strategy=rumor stop=counter",
    .source = RUMORS,
  },
  [RULE_BELOW_LIMIT] = {
    .parent = RULE_LIMIT,
    .says = N_ ("{node} keeps spreading {update}: {contact}, but that raises its count of "
                "unnecessary contacts only to {wasted}, and the limit k is {k}"),
  },
  [RULE_EXPIRE] = {
    .line = N_ ("keep each tombstone until it expires, if it ever does"),
    .source = DELETION,
    .operands = { { "dropped", QUO_OPERAND_NAME } },
    .names = "death certificate",
  },
  [RULE_EXPIRED] = {
    .parent = RULE_EXPIRE,
    .says = N_ ("{node} drops the tombstone for {key}: it has held it for {age|# cycle|# "
                "cycles}, and tombstones expire after {life|# cycle|# cycles}"),
    .operands = { { "key", QUO_OPERAND_NAME },
                  { "age", QUO_OPERAND_INT },
                  { "life", QUO_OPERAND_INT } },
    .weight = 1,
    .also = N_ ("it drops the expired tombstone for {key}"),
  },
  [RULE_IDLE] = {
    .parent = RULE_EXPIRE,
    .says = N_ ("{node} contacts nobody: its strategy is “none”"),
  },
  [RULE_GIVE_UP] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have used all my retries in this cycle: stop"),
    .operands = { { "hunts", QUO_OPERAND_INT, N_ ("used") },
                  { "hunting", QUO_OPERAND_INT, N_ ("allowed") } },
    .says = N_ ("{node} tries no other site in this cycle: {from} has refused, and it has used "
                "{hunts} of {hunting|# retry|# retries}"),
    .then = QUO_THEN_STOP,
    .source = RUMORS,
    .names = "hunt limit",
  },
  [RULE_EACH_PARTNER] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* partner, chosen at random:"),
    .operands = { { "partner", QUO_OPERAND_NODE, N_ ("partner") },
                  { "partners", QUO_OPERAND_TEXT } },
  },
  [RULE_ALONE] = {
    .parent = RULE_EACH_PARTNER,
    .says = N_ ("{node} contacts nobody: it has no neighbour"),
  },
  [RULE_TREE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anti-entropy is due: send only my root hash"),
    .says = N_ ("{node} sends its root hash to {partners}: anti-entropy compares whole replicas "
                "with partners chosen at random"),
    .also = N_ ("it sends its root hash to {partners}"),
    .then = QUO_THEN_LEAVE,
    .needs = "compare=merkle strategy=anti-entropy;compare=merkle backup!=0",
    .source = ANTI_ENTROPY,
  },
  [RULE_DIGEST] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* anti-entropy is due: send only a digest of my versions"),
    .says = N_ ("{node} sends a digest to {partners}: anti-entropy compares whole replicas with "
                "partners chosen at random"),
    .also = N_ ("it sends a digest to {partners}"),
    .then = QUO_THEN_LEAVE,
    .needs = "compare=digest strategy=anti-entropy;compare!=merkle strategy=rumor backup!=0",
    .source = ANTI_ENTROPY,
  },
  [RULE_PUSH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am spreading updates: push them"),
    .operands = { { "updates", QUO_OPERAND_TEXT, N_ ("updates") } },
    .says = N_ ("{node} pushes {updates} to {partners}: it chooses partners at random, without "
                "knowing what they have"),
    .otherwise = N_ ("{node} pushes nothing: it has no update to spread in this cycle"),
    .also = N_ ("in this step it still pushes {updates}"),
    .then = QUO_THEN_LEAVE,
    .needs = "mode!=pull",
  },
  [RULE_PULL] = {
    .line = N_ ("ask for updates, if I have sent nothing"),
    .says = N_ ("{node} asks {partners} for updates: it cannot tell what it lacks, so it pulls "
                "from partners chosen at random"),
    .also = N_ ("it asks {partners} for updates"),
    .needs = "mode!=push",
  },
  [RULE_TELL] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I hold any updates: push them all"),
    .operands = { { "updates", QUO_OPERAND_TEXT, N_ ("updates") } },
    .says = N_ ("{node} pushes {updates} to {partner}: it is told to pass on all that it holds"),
    .otherwise = N_ ("{node} sends nothing to {partner}: it holds no update"),
    .also = N_ ("in this step it still pushes {updates}"),
  },
  [RULE_EACH_OWN_KEY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* key that I can pass on in this cycle:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
    .needs = "mode!=push",
  },
  [RULE_GIVE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* my version is newer than the sender's: send the update"),
    .operands = { { "new", QUO_OPERAND_TEXT, "{node}" },
                  { "old", QUO_OPERAND_TEXT, "{from}" } },
    .says = N_ ("{node} sends {from} its update of {key}: it has {new}, and {from} has {old}"),
    .also = N_ ("it sends its own update of {key}"),
    .relations = { N_ ("is not newer than"), N_ ("is newer than") },
    .needs = "mode!=push",
    .source = ANTI_ENTROPY,
  },
  [RULE_EACH_DIGEST_KEY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* key in the digest:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
    .needs = "mode!=pull",
  },
  [RULE_ASK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the sender's version is newer than mine: ask for the update"),
    .operands = { { "new", QUO_OPERAND_TEXT, "{from}" },
                  { "old", QUO_OPERAND_TEXT, "{node}" } },
    .says = N_ ("{node} asks {from} for {key}: {from} has {new}, and {node} has {old}"),
    .relations = { N_ ("is not newer than"), N_ ("is newer than") },
    .needs = "mode!=pull",
    .source = ANTI_ENTROPY,
  },
  [RULE_NONE_TO_GIVE] = {
    .parent = RULE_GIVE,
    .says = N_ ("{node} does not reply to {from}: it has no newer version to pass on in this "
                "cycle"),
    .weight = -1,
  },
  [RULE_NONE_TO_ASK] = {
    .parent = RULE_ASK,
    .says = N_ ("{node} asks {from} for nothing: the digest has no version that is newer than "
                "its own"),
    .weight = -1,
  },
  [RULE_SUPPLY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I still hold any of the wanted keys: send their updates"),
    .operands = { { "updates", QUO_OPERAND_TEXT, N_ ("updates") } },
    .says = N_ ("{node} sends {updates}: {from} has compared versions and asked for that"),
    .otherwise = N_ ("{node} does not reply to {from}: it no longer holds the wanted keys"),
    .source = ANTI_ENTROPY,
  },
  [RULE_NUMBER] = {
    .line = N_ ("choose a counter above the key's, and above all that I have issued"),
    .operands = { { "known", QUO_OPERAND_INT, N_ ("key") },
                  { "issued", QUO_OPERAND_INT, N_ ("issued"), "issued" },
                  { "counter", QUO_OPERAND_INT, N_ ("new") } },
    .says = N_ ("{node} issues version {counter} for {update}: a new version must exceed the "
                "key's counter ({known}) and all that {node} has issued ({issued})"),
    .weight = 2,
  },
  [RULE_SAVE] = {
    .line = N_ ("wait until the update and its counter are on disk"),
    .waits_for = 1 << WRITE_ISSUED,
  },
  [RULE_MAIL] = {
    .line = N_ ("mail it to all my neighbours"),
    .also = N_ ("it mails the update to all its neighbours"),
    .needs = "direct-mail=true",
    .source = MAIL,
  },
  [RULE_CONFIRM] = {
    .line = N_ ("answer the client"),
    .is_rare = TRUE,
  },
  [RULE_READ] = {
    .line = N_ ("answer from my own replica"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") },
                  { "value", QUO_OPERAND_NAME, N_ ("value"), "data[key].value" } },
    .says = N_ ("{node} answers the read of {key} with {value}: it looks only at its own "
                "replica, which may be stale"),
  },
  [RULE_RELOAD] = {
    .line = N_ ("read my own updates from disk; all others are lost"),
    .operands = { { "n", QUO_OPERAND_INT, N_ ("updates") } },
    .says = N_ ("{node} restarts with {n|# update|# updates}: its disk holds only its own "
                "writes, so it must learn all others again"),
  },
};
/* clang-format on */
