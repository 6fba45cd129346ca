/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "replayed-role.h"

#include "contract/meaning.h"
#include "contract/work-meaning.h"
#include "trace/lookup.h"

/* The role field describes only the latest transaction. The others are in the table of phases. */
gint64
replayed_role (QuoReplay *replay, guint node, gint64 transaction)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  const QuoSemantics *semantics = quo_semantics_of (declaration);
  gint64 role = quo_replay_scalar (replay, node,
                                   (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE));

  if (transaction == 0)
    return role;

  int latest = quo_declaration_find_field (declaration, semantics->transaction);
  int phases = quo_declaration_find_field (declaration, semantics->work->phases);

  g_assert (latest >= 0 && phases >= 0);
  if (transaction == quo_replay_scalar (replay, node, (guint) latest))
    return role;

  const gint64 *row = quo_table_get (quo_replay_table (replay, node, (guint) phases), transaction);

  g_assert (row != NULL);
  return semantics->work->role_of_phase[row[0]];
}
