/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a protocol records about its elections, so that an answer can say why one was lost. Nothing
 * here affects a run. */

#include "contract/config.h"

G_BEGIN_DECLS

typedef struct
{
  /* A clause about the candidate, which completes “A and B refused, because …”; NULL ends a table.
   * With @rule, it is a template as in contract/algorithm.h. */
  const char *because;
  gint64 reason;     /* the last field of the note */
  guint rule;        /* that the voter must have applied, or 0 */
  gboolean is_taken; /* the vote went to another candidate */
} QuoRefusalSpec;

typedef struct
{
  gboolean (*needs_majority) (const QuoSimConfig *config); /* NULL if it always does */

  /* Optional. A candidacy is a note that means a candidate. Its first field is the term, as is
   * that of each request. */
  const char *requests[3];        /* the ids of the messages that ask for a vote; ends with NULL */
  const char *refusal;            /* the id of the voter's note */
  const QuoRefusalSpec *refusals; /* the first that applies is used */
  gboolean (*has_equal_timeouts) (const QuoSimConfig *config);
} QuoElectionSpec;

gboolean quo_raft_has_equal_timeouts (const QuoSimConfig *config);

G_END_DECLS
