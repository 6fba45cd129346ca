/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A handler reports each decision at the branch that makes it:
 *
 *   QUO_BEGIN (node, LISTING, operands...)           starts a listing
 *   QUO_TEST (node, RULE, a, <, b, operands...)      returns a < b; a and b are the first operands
 *   QUO_CHECK (node, RULE, condition, operands...)   returns the condition
 *   QUO_ANSWERED (node, RULE, answer, operands...)   reports an answer that is already acted on
 *   QUO_DID (node, RULE, operands...)                reports an action or an iteration
 *   QUO_BUG (node, RULE, FAULT, operands...)         returns whether the bug is injected, and if so
 *                                                    reports that it overrides the rule here
 *
 * a, b and the condition are evaluated once. The other operands are evaluated only while
 * recording, so they must have no side effects. A rule that is not in the current listing is
 * ignored, which lets handlers share functions.
 *
 * The engine's clients pass their QuoSim instead of a node, and start with QUO_BEGIN_IN ().
 */

#include "clock/vector.h"
#include "contract/algorithm.h"
#include "contract/behaviour.h"

G_BEGIN_DECLS

typedef struct _QuoSim QuoSim;
typedef struct _QuoDecisionLog QuoDecisionLog;

/* Both structs are opaque, but begin with these pointers. */
#define QUO_SIM_OF(actor) \
  _Generic ((actor), QuoSim *: (actor), const QuoSim *: (actor), \
            default: *(QuoSim *const *) (gconstpointer) (actor))
#define QUO_LOG_OF(actor)       (*(QuoDecisionLog *const *) (gconstpointer) QUO_SIM_OF (actor))
#define QUO_IS_RECORDING(actor) __builtin_expect (QUO_LOG_OF (actor) != NULL, 0)

#define QUO_OPERANDS(...)                 \
  (const gint64[]){ 0, __VA_ARGS__ } + 1, \
    sizeof ((gint64[]){ 0, __VA_ARGS__ }) / sizeof (gint64) - 1

#define QUO_RECORD(actor, rule, answer, comparison, ...)                                          \
  (QUO_IS_RECORDING (actor) ? quo_decision_log_add (QUO_LOG_OF (actor), rule, answer, comparison, \
                                                    QUO_OPERANDS (__VA_ARGS__))                   \
                            : (void) 0)

#define QUO_BEGIN_IN(actor, algorithm, listing, ...)                                            \
  (QUO_IS_RECORDING (actor) ? (quo_decision_log_begin (QUO_LOG_OF (actor), algorithm, listing), \
                               QUO_DID (actor, 0, __VA_ARGS__))                                 \
                            : (void) 0)

#define QUO_BEGIN(node, listing, ...) QUO_BEGIN_IN (node, NULL, listing, __VA_ARGS__)

#define QUO_DID(actor, rule, ...) QUO_RECORD (actor, rule, TRUE, NULL, __VA_ARGS__)

#define QUO_ANSWERED(actor, rule, answer, ...) \
  QUO_RECORD (actor, rule, (answer) != 0, NULL, __VA_ARGS__)

#define QUO_CHECK(actor, rule, condition, ...)                             \
  ((condition) ? (QUO_RECORD (actor, rule, TRUE, NULL, __VA_ARGS__), TRUE) \
               : (QUO_RECORD (actor, rule, FALSE, NULL, __VA_ARGS__), FALSE))

#define QUO_TEST(actor, rule, a, comparison, b, ...)                                          \
  G_GNUC_EXTENSION ({                                                                         \
    const gint64 quo_left = (a), quo_right = (b);                                             \
    QUO_RECORD (actor, rule, quo_left comparison quo_right, #comparison, quo_left, quo_right, \
                __VA_ARGS__);                                                                 \
    quo_left comparison quo_right;                                                            \
  })

#define QUO_BUG(node, rule, fault, ...)                                                          \
  (quo_node_has_fault (node, fault)                                                              \
   && (QUO_IS_RECORDING (node)                                                                   \
         ? quo_decision_log_add_bug (QUO_LOG_OF (node), rule, fault, QUO_OPERANDS (__VA_ARGS__)) \
         : (void) 0,                                                                             \
       TRUE))

/* These make operands, and may be used only where an operand is evaluated while recording. */
#define quo_operand_take(actor, text) quo_decision_log_take_text (QUO_LOG_OF (actor), text)
#define quo_operand_text(actor, ...)  quo_operand_take (actor, g_strdup_printf (__VA_ARGS__))
#define quo_operand_vector(node, clock) \
  quo_operand_take (node, quo_decision_vector_text (node, clock))

void quo_decision_log_begin (QuoDecisionLog *self, const QuoAlgorithm *algorithm, guint listing);
void quo_decision_log_add (QuoDecisionLog *self,
                           guint rule,
                           gboolean answer,
                           const char *comparison,
                           const gint64 *operands,
                           gsize n_operands);
void quo_decision_log_add_bug (QuoDecisionLog *self,
                               guint rule,
                               guint fault,
                               const gint64 *operands,
                               gsize n_operands);
gint64 quo_decision_log_take_text (QuoDecisionLog *self, char *text);
char *quo_decision_vector_text (const QuoNode *node, const QuoVectorClock *clock);

G_END_DECLS
