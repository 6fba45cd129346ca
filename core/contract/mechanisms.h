/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which of a protocol's rules explain which findings. Nothing here affects a run. */

#include "contract/algorithm.h"

G_BEGIN_DECLS

/* The invariant of every protocol with tombstones. */
#define QUO_REVIVAL_INVARIANT "deleted-stays-deleted"

/* Each kind is sought only in the steps that its comment names. */
typedef enum
{
  QUO_EXPLAINS_STALE_READ, /* those that produced the wrong result */
  QUO_EXPLAINS_EARLY_READ, /* those of an earlier read whose value a later one lacks */
  QUO_EXPLAINS_LOSS,       /* the one that removed an acknowledged write */
  QUO_EXPLAINS_REVIVAL,    /* those of the node that has a deleted key again, since the deletion */
  QUO_EXPLAINS_TIMEOUT,    /* those that follow from an operation that was not served */
  QUO_EXPLAINS_REFUSAL,    /* those that led to its end */
  QUO_EXPLAINS_DOUBT,      /* those that follow from the blocked participant's vote */
  QUO_EXPLAINS_NO_LEADER,  /* all since the last leader was lost */
} QuoExplains;

typedef struct _QuoMechanismSpec
{
  QuoExplains explains;
  guint rule;
  const char *says;  /* a template as in contract/algorithm.h; NULL ends a table */
  gboolean after_no; /* the rule's test must answer no instead of yes */
  guint unless;      /* a rule that voids it, if the node applies it before the wait ends; or 0 */
  const char *loser; /* a template that must give the lost value in quotation marks, or NULL */
} QuoMechanismSpec;

G_END_DECLS
