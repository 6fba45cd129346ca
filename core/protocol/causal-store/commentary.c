/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/causal-store/causal-private.h"
#include "protocol/causal-store/rules.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "second-round",
    .says = N_ ("Another result depends on version {counter} of {key}") },
  { QUO_BRIEF_OBSTACLE, RULE_MISSING,
    N_ ("The write depends on {needs}, which {node} has not applied") },
  { QUO_BRIEF_OBSTACLE, RULE_ASK_KEEPER,
    N_ ("The write depends on {needs}, which {keeper} must confirm") },
  { QUO_BRIEF_OBSTACLE, RULE_BLOCKED,
    N_ ("A newer write of {key} has arrived, but is not visible yet") },
  { QUO_BRIEF_OBSTACLE, RULE_CONCURRENT,
    N_ ("Neither write replaces the other, so {node} keeps both"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_SUPERSEDED,
    N_ ("{node} keeps its value, because {version} loses to {own-version}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_RELEASED, N_ ("The last missing dependency, {needs}, is now here") },
  { QUO_BRIEF_RECOVERY, RULE_RESEND,
    N_ ("{to} has not acknowledged the write, so {node} resends it"), .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_APPLIED,
    N_ ("{node} finds no dependency missing, so it applies the write"), .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_APPLIED, N_ ("The write has no dependencies to wait for"),
    .after_no = TRUE },
  { QUO_BRIEF_RULE, RULE_COMMIT, N_ ("A local write waits for no other data centre") },
  { QUO_BRIEF_DETAIL, RULE_OLD_VERSION,
    N_ ("The transaction asks for version {counter} of {key}") },
  { QUO_BRIEF_DETAIL, RULE_LOOK_UP,
    N_ ("{node} answers from its own copy, without asking another data centre") },
  { QUO_BRIEF_DETAIL, RULE_NO_VALUE,
    N_ ("{node} answers from its own copy, without asking another data centre") },
  { 0 },
};

static const char *const data_invariants[] = { "visible-kept", NULL };

const QuoCommentary quo_causal_store_commentary = { briefs, .data_invariants = data_invariants };
