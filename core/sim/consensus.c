/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/consensus.h"

#include "base/gettext.h"
#include "sim/flights.h"
#include "sim/meaning.h"

#include <string.h>

/* In a configuration such as "[A B C] learning [D]", the members after this have no vote. */
#define LEARNERS "] learning ["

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

/* Returns the first place at which the configuration @text names @node, or NULL. */
static const char *
find_member (QuoTrace *trace, const char *text, guint node)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, node, buffer);

  for (const char *p = strstr (text, name); p != NULL; p = strstr (p + 1, name))
    if ((p == text || strchr (" [\"", p[-1]) != NULL) && strchr (" ]\"", p[strlen (name)]) != NULL)
      return p;
  return NULL;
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
  return members == 0 || find_member (self, quo_trace_name (self, members), node) != NULL;
}

/* Returns the latest configuration that @node knows, or 0 if that has all nodes as voters. */
static gint64
read_members (QuoReplay *replay, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));

  for (const QuoReplicaSpec *spec = declaration->replicas; spec != NULL && spec->field != NULL;
       spec++)
    if (spec->members != NULL)
      return quo_replay_scalar (replay, node,
                                (guint) quo_declaration_find_field (declaration, spec->members));
  return 0;
}

/**
 * quo_replay_is_member:
 *
 * Returns: whether @node is in the latest configuration that it knows itself
 */
gboolean
quo_replay_is_member (QuoReplay *self, guint node)
{
  return quo_trace_names_member (quo_replay_trace (self), read_members (self, node), node);
}

/**
 * quo_replay_is_voter:
 *
 * Returns: whether @node is a member, as in quo_replay_is_member(), and not a learner
 */
gboolean
quo_replay_is_voter (QuoReplay *self, guint node)
{
  gint64 members = read_members (self, node);

  if (members == 0)
    return TRUE;

  const char *text = quo_trace_name (quo_replay_trace (self), members);
  const char *name = find_member (quo_replay_trace (self), text, node);
  const char *learners = strstr (text, LEARNERS);

  return name != NULL && (learners == NULL || name < learners);
}

/**
 * quo_replay_name_nonvoter:
 *
 * A node without a vote rests in the protocol's initial role, whose name would be misleading.
 *
 * Returns: (nullable): the translated name that replaces that role, or %NULL if @node is a voter or
 *   has another role
 */
const char *
quo_replay_name_nonvoter (QuoReplay *self, guint node)
{
  if (quo_replay_is_voter (self, node))
    return NULL;

  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (self));
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  if (role >= 0 && quo_replay_scalar (self, node, (guint) role) != declaration->fields[role].initial)
    return NULL;
  /* Translators: a server that receives the log, but has no vote. */
  return quo_replay_is_member (self, node) ? _ ("learner") : _ ("not a member");
}
