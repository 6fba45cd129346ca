/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A protocol's rules, and a listing of them for each handler. Handlers report them through
 * contract/decide.h. Nothing here affects a run. Text for people is marked with N_().
 *
 * A sentence has the form "conclusion: reason", without a full stop. Sentences, clauses, headings
 * and the labels of operands are templates:
 *
 *   {node}, {from}           the participant, and the sender of the message that it handles
 *   {message}                the label of that message
 *   {message.term}           one of its fields
 *   {term}                   the operand or clause with that id, as last reported in the listing
 *   {n|# entry|# entries}    the first form if the operand is 1, and otherwise the second
 */

#include "contract/config.h"

G_BEGIN_DECLS

#define QUO_OPERANDS_MAX      6
#define QUO_PREMISES_MAX      4
#define QUO_LISTING_LINES_MAX 12 /* without sub-tests and rare lines */

typedef enum
{
  QUO_OPERAND_INT,
  QUO_OPERAND_EPOCH, /* a term or ballot */
  QUO_OPERAND_TIME,  /* a moment or a duration, ns */
  QUO_OPERAND_BOOL,
  QUO_OPERAND_NODE,
  QUO_OPERAND_NAME, /* already interned; reporting must intern nothing */
  QUO_OPERAND_ENUM,
  QUO_OPERAND_VECTOR, /* from quo_operand_vector() */
  QUO_OPERAND_TEXT,   /* from quo_operand_text() */
} QuoOperandKind;

typedef struct
{
  const char *id;
  QuoOperandKind kind;
  const char *label; /* NULL: only sentences use the value */
  /* What the value equals at the moment of the report, which tests compare with the replay:
   * "message.term", a scalar or vector "term", a table's last key "log[]", or a cell
   * "log[index].term", whose key is a placeholder. Or NULL. */
  const char *field;
  const char *const *values; /* of an enum, as in QuoColumn */
} QuoOperandSpec;

typedef enum
{
  QUO_RULE_ACTION,
  QUO_RULE_TEST, /* the lines indented below it run after a yes */
  QUO_RULE_LOOP, /* reported at the start of each iteration */
} QuoRuleKind;

/* What follows an action, or a test that answers yes. */
typedef enum
{
  QUO_THEN_NEXT,
  QUO_THEN_LEAVE, /* the rest of the enclosing block or iteration is skipped */
  QUO_THEN_STOP,
} QuoRuleFlow;

/* How a step shows a line. Unless it is merged, a line always appears if it decides the step, if a
 * narration step names it, or if its bug is injected. */
typedef enum
{
  QUO_LINE_ALWAYS,
  QUO_LINE_IF_YES,      /* a guard that the textbook omits; its feature, if any, also shows it */
  QUO_LINE_IF_DECIDING, /* an action that usually has nothing to do */
  QUO_LINE_RECHECK,     /* a test after a disk write: only its consequence, unless it answers no */
  QUO_LINE_MERGED,      /* never, because its parent's line includes it */
} QuoLineDisplay;

/* Returns whether a scenario uses a feature. Unlike `needs`, it affects only the display. */
typedef gboolean (*QuoFeatureTest) (const QuoSimConfig *config);

typedef struct
{
  const char *id; /* by which a narration step names it: "log-behind"; NULL for a remark */
  QuoRuleKind kind;
  const char *line; /* "*if* its log is behind mine: refuse"; asterisks mark a leading keyword */
  /* A rule with a parent is part of that rule's line. It is a sub-test if it has a @line, and
   * otherwise a remark, which only contributes its sentence. */
  guint parent;
  QuoRuleFlow then;
  gboolean is_else;  /* it runs only if the previous line of its depth answered no */
  gboolean is_rare;  /* a cap or bookkeeping, shown only if it is done or answers yes */
  guint32 waits_for; /* 1 << write for each disk write whose end resumes the listing here */
  const char *needs; /* as in QuoOptionSpec, at the time of the step */
  QuoLineDisplay display;
  QuoFeatureTest feature; /* without it, a step hides the line; or NULL */
  /* @line states the opposite of the test that @id names and the handler reports. The listing's
   * flow follows @line; the sentences, relations and narration steps follow the report. */
  gboolean is_negated;
  /* Earlier lines that this one refers to, or that decide it. If it has no values, its card takes
   * those of the last of them that was executed. */
  guint premises[QUO_PREMISES_MAX];

  QuoOperandSpec operands[QUO_OPERANDS_MAX];
  const char
    *relations[2]; /* between the first two operands after a no and a yes, if not <, =, > */

  /* The step's sentence is the last one of the greatest weight. */
  const char *says;      /* for an action or a yes */
  const char *otherwise; /* for a no */
  int weight;
  const char *clause; /* makes both a clause with this id, for other sentences to include */
  const char *also;   /* a clause to append if another rule's sentence wins over @says */

  const char *source; /* "Raft paper, section 5.4.1" */
  const char *names;  /* the source's own: "votedFor" */
} QuoRuleSpec;

/* Puts the switch of an injectable bug on a line. A bug may have several, and so may a line. */
typedef struct
{
  guint rule; /* 0 ends a table */
  guint fault;
  const char *name;       /* of the rule that the bug breaks: "Compare logs" */
  const char *line;       /* what runs instead, or NULL */
  gboolean is_added;      /* @line runs as well as the rule, so the switch gets a row of its own */
  const char *says;       /* after QUO_BUG (), it wins over the rules' sentences */
  const char *example;    /* a scenario below data/scenarios, without the suffix; or NULL */
  const char *listing;    /* the id of the only listing in which the bug acts on @rule, or NULL */
  QuoFeatureTest feature; /* without it, a step hides the switch; or NULL */
} QuoBugSpec;

#define QUO_INDENT_UNIT  0x10000u
#define QUO_INDENT(rule) ((rule) + QUO_INDENT_UNIT)
#define QUO_RULES(...)   ((const guint[]){ __VA_ARGS__, 0 })

typedef struct
{
  const char *id;      /* NULL ends a table */
  const char *title;   /* "A server receives RequestVote" */
  const guint *lines;  /* QUO_RULES () without a parent, each once, in the order of the code */
  const char *heading; /* NULL: the event is described */
  guint32 fields;      /* 1 << field for each whose changes are shown; 0: all */
  QuoOperandSpec operands[QUO_OPERANDS_MAX]; /* for templates */
  /* To show the sender's and the node's log: the placeholder with the compared index, or "last". */
  const char *sender_entry, *own_entry;
} QuoListingSpec;

typedef struct _QuoAlgorithm
{
  const QuoRuleSpec *rules; /* rule 0 is unused */
  guint n_rules;
  const QuoListingSpec *listings;
  const QuoBugSpec *bugs;  /* or NULL */
  guint32 internal_fields; /* 1 << field for bookkeeping, whose changes no listing shows */
  const struct _QuoMechanismSpec *mechanisms; /* the preferred one first; or NULL */
} QuoAlgorithm;

static inline guint
quo_listing_rule (const QuoListingSpec *self, guint position)
{
  return self->lines[position] % QUO_INDENT_UNIT;
}

static inline guint
quo_listing_depth (const QuoListingSpec *self, guint position)
{
  return self->lines[position] / QUO_INDENT_UNIT;
}

const QuoAlgorithm *quo_algorithm_of (const QuoDeclaration *declaration);
int quo_algorithm_position (const QuoAlgorithm *self, const QuoListingSpec *listing, guint rule);
const QuoBugSpec *quo_algorithm_find_bug (const QuoAlgorithm *self, guint rule, guint fault);
guint quo_listing_block_end (const QuoListingSpec *self, guint position);
gboolean quo_script_has_command (const QuoSimConfig *config, guint32 commands);

G_END_DECLS
