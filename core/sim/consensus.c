/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/consensus.h"

#include "sim/flights.h"
#include "sim/meaning.h"

#include <string.h>

/**
 * quo_declaration_elects_for_log:
 *
 * Returns: whether the protocol has roles, an election deadline and a replicated log
 */
gboolean
quo_declaration_elects_for_log (const QuoDeclaration *self)
{
  static const QuoUse uses[] = { QUO_USE_ROLE, QUO_USE_DEADLINE, QUO_USE_LOG, QUO_USE_COMMIT };

  for (guint i = 0; i < G_N_ELEMENTS (uses); i++)
    if (quo_declaration_find_use (self, uses[i]) < 0)
      return FALSE;
  return quo_semantics_of (self)->deadline == QUO_DEADLINE_ELECTION;
}

/**
 * quo_trace_names_member:
 * @members: a value of the field that QuoReplicaSpec.members names; 0 stands for all nodes
 *
 * Returns: whether that text has the name of @node as a word, which may stand in brackets or quotes
 */
gboolean
quo_trace_names_member (QuoTrace *self, gint64 members, guint node)
{
  if (members == 0)
    return TRUE;

  char buffer[32];
  const char *text = quo_trace_name (self, members), *name = quo_trace_label (self, node, buffer);

  for (const char *p = strstr (text, name); p != NULL; p = strstr (p + 1, name))
    if ((p == text || strchr (" [\"", p[-1]) != NULL) && strchr (" ]\"", p[strlen (name)]) != NULL)
      return TRUE;
  return FALSE;
}

/**
 * quo_replay_is_member:
 *
 * Returns: whether @node is in the latest configuration that it knows itself
 */
gboolean
quo_replay_is_member (QuoReplay *self, guint node)
{
  QuoTrace *trace = quo_replay_trace (self);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  for (const QuoReplicaSpec *spec = declaration->replicas; spec != NULL && spec->field != NULL;
       spec++)
    if (spec->members != NULL)
      {
        int field = quo_declaration_find_field (declaration, spec->members);

        return quo_trace_names_member (trace, quo_replay_scalar (self, node, (guint) field), node);
      }
  return TRUE;
}
