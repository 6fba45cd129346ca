/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What views need to know of each format. They read it as they read a protocol's. */

#include "base/gettext.h"
#include "contract/parts.h"
#include "evidence/recording/recording-private.h"

#define WORDS { { "text", QUO_TYPE_NAME }, { "details", QUO_TYPE_NAME } }

static const QuoMessageSpec messages[] = {
  [QUO_SENT_MESSAGE] = { "message", "{text}", N_("A message"), .fields = WORDS },
  [QUO_SENT_REPLY] = { "reply", "{text}", N_("A reply"), TRUE, .fields = WORDS },
  { NULL }
};

static const QuoNoteSpec notes[] = {
  [QUO_NOTED_EVENT] = { "event", "{text}", N_("A recorded event"),
                        QUO_TONE_INFO, TRUE, WORDS },
  [QUO_NOTED_DETAIL] = { "detail", "{text}", N_("A recorded event"),
                         QUO_TONE_NEUTRAL, TRUE, WORDS },
  [QUO_NOTED_FAILURE] = { "failure", "{text}", N_("A span ended with an error"),
                          QUO_TONE_BAD, TRUE, WORDS },
  [QUO_NOTED_SKEW] = { "clock-skew", "{text}", N_("This host's timestamps were corrected for "
                                                  "clock skew"),
                       QUO_TONE_WARN, TRUE, WORDS },
  [QUO_NOTED_EFFECT] = { "effect", "{text}", N_("A recorded event"),
                         QUO_TONE_NEUTRAL, FALSE, WORDS },
  { NULL }
};

static const char * const activities[] = { "idle", "active", NULL };

static const QuoRoleSpec roles[] = {
  { "idle", N_("No work is in progress"), QUO_TONE_NEUTRAL },
  { "active", N_("Work is in progress"), QUO_TONE_INFO },
  { NULL }
};

static const QuoTransitionSpec transitions[] = {
  { N_("work begins"), 0, 1 },
  { N_("all work has ended"), 1, 0 },
  { NULL }
};

#define ACTIVITY \
  { "state", N_("Whether work is in progress"), .use = QUO_USE_ROLE, \
    .columns = { { "state", QUO_TYPE_ENUM, activities } } }

static const QuoFieldSpec mermaid_fields[] = { [QUO_KEPT_ACTIVITY] = ACTIVITY, { NULL } };

static const QuoFieldSpec span_fields[] = {
  [QUO_KEPT_ACTIVITY] = ACTIVITY,
  [QUO_KEPT_SKEW] = { "skew", N_("Estimated clock offset of the host"),
                      .columns = { { "skew", QUO_TYPE_DURATION } } },
  { NULL }
};

static const QuoFieldSpec shiviz_fields[] = {
  [QUO_KEPT_CLOCK] = { "clock", N_("Vector clock of the latest event"),
                       QUO_SHAPE_VECTOR, .use = QUO_USE_STAMP,
                       .key = { "node", QUO_TYPE_NODE },
                       .columns = { { "count", QUO_TYPE_INT } } },
  { NULL }
};

static const QuoFieldSpec tlc_fields[] = {
  [QUO_KEPT_VARIABLES] = { "variables", N_("State variables of this process"), QUO_SHAPE_MAP,
                           .key = { "variable", QUO_TYPE_NAME },
                           .columns = { { "value", QUO_TYPE_NAME } } },
  { NULL }
};

static const QuoInvariantSpec tlc_invariants[] = {
  [QUO_VIOLATED_PROPERTY] = { "property", N_("The property that was model-checked") },
  [QUO_VIOLATED_FORM] = { "well-formedness", N_("The well-formedness of the specification") },
  { NULL }
};

#define FORMAT(id, title, ...) \
  { .declaration = { id, title, title, .ops = QUO_TAKES_PARTS, .messages = messages, \
                     .notes = notes, .has_free_text = TRUE, __VA_ARGS__ } }

static const QuoProtocol protocols[] = {
  [QUO_EVIDENCE_SHIVIZ] = FORMAT ("shiviz", N_("ShiViz log"), .fields = shiviz_fields),
  [QUO_EVIDENCE_SPANS] = FORMAT ("spans", N_("Distributed trace"), .fields = span_fields,
                                 .roles = roles, .transitions = transitions),
  [QUO_EVIDENCE_MERMAID] = FORMAT ("mermaid", N_("Mermaid sequence diagram"),
                                   .fields = mermaid_fields, .roles = roles,
                                   .transitions = transitions),
  [QUO_EVIDENCE_TLC] = FORMAT ("tlc", N_("TLC counterexample"), .fields = tlc_fields,
                               .invariants = tlc_invariants),
};

static const QuoProtocol itf = FORMAT ("tlc", N_("ITF trace"), .fields = tlc_fields,
                                       .invariants = tlc_invariants);

/**
 * quo_evidence_protocol:
 * @self: evidence
 *
 * Returns: (transfer none): a static protocol without rules that declares its format
 */
const QuoProtocol *
quo_evidence_protocol (const QuoEvidence *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->info.recording != NULL)
    return quo_recording_protocol (self->info.recording->database);

  return self->is_itf ? &itf : &protocols[self->info.options.format];
}
