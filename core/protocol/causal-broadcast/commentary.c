/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/causal-broadcast/broadcast-private.h"
#include "protocol/causal-broadcast/rules.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_FULL, N_ ("{id} must wait, but {node}'s buffer is full") },
  { QUO_BRIEF_OBSTACLE, RULE_GAP, N_ ("{node} needs message {next} of {message.origin} first"),
    .with = RULE_HOLD },
  { QUO_BRIEF_OBSTACLE, RULE_CAUSE, N_ ("{id} follows {missing}, which {node} has not delivered"),
    .with = RULE_HOLD },
  { QUO_BRIEF_OBSTACLE, RULE_NO_NUMBER,
    N_ ("{node} must deliver the sequencer's number {number} first"), .with = RULE_HOLD },
  { QUO_BRIEF_OBSTACLE, RULE_HALT,
    N_ ("{node} cannot know which message IDs it has used, so it halts"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_RELEASE,
    N_ ("The missing message is here, so {node} releases {released}"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_RESEND, N_ ("{from} has reported a gap, so {node} resends {resent}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_RELEASE_NUMBERED, N_ ("{released} is next in the sequencer's order") },
  { QUO_BRIEF_RULE, RULE_NO_NUMBER, N_ ("{id} is next in the sequencer's order"), .after_no = TRUE,
    .with = RULE_ACCEPT },
  { QUO_BRIEF_RULE, RULE_CAUSE, N_ ("By its timestamp, {id} follows nothing that {node} lacks"),
    .after_no = TRUE, .with = RULE_ACCEPT },
  { QUO_BRIEF_RULE, RULE_GAP, N_ ("{id} is the next message of {message.origin}"), .after_no = TRUE,
    .with = RULE_ACCEPT },
  { QUO_BRIEF_RULE, RULE_UNORDERED, N_ ("Without ordering, no message waits for another"),
    .with = RULE_ACCEPT },
  { QUO_BRIEF_DETAIL, RULE_READ, N_ ("{node} answers from the writes that it has delivered") },
  { 0 },
};

const QuoCommentary quo_causal_broadcast_commentary = { briefs };
