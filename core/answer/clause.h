/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A headline is a list of clauses, each of which is one sentence. Captions, bars and reports select
 * them by their roles or findings, and join them last. Nothing may depend on their texts. */

#include "answer/finding.h"

G_BEGIN_DECLS

#define QUO_CLAUSES_MAX 3

typedef enum
{
  QUO_CLAUSE_TRIGGER,    /* names or counts faults */
  QUO_CLAUSE_COMMAND,    /* what an operator has changed */
  QUO_CLAUSE_REACTION,   /* how the protocol came to its outcome */
  QUO_CLAUSE_OUTCOME,    /* what happened without damage */
  QUO_CLAUSE_SUPPLEMENT, /* what the outcome leaves open */
  QUO_CLAUSE_COST,       /* how long somebody waited, or how many operations succeeded */
  QUO_CLAUSE_PROSPECT,   /* what happens if the run continues */
  QUO_CLAUSE_PROBLEM,    /* what went wrong, or is undecided */
  QUO_N_CLAUSE_ROLES
} QuoClauseRole;

#define QUO_CLAUSE_BIT(role) (1U << (role))

typedef struct
{
  QuoClauseRole role;
  const QuoFinding *finding; /* the one that it states, or NULL */
  char *text;                /* translated, and without a final period */
} QuoClause;

G_END_DECLS
