/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/consensus.h"

#include "base/gettext.h"
#include "sim/flights.h"
#include "sim/meaning.h"

#include <string.h>

/* The configuration "[A B] + [B C] learning [D]" has old voters, new voters and a learner. */
#define NEW_VOTERS "] + ["
#define LEARNERS   "] learning ["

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

/**
 * quo_trace_names_voter:
 *
 * Returns: as quo_trace_names_member(), but %FALSE for a learner
 */
gboolean
quo_trace_names_voter (QuoTrace *self, gint64 members, guint node)
{
  if (members == 0)
    return TRUE;

  const char *text = quo_trace_name (self, members);
  const char *name = find_member (self, text, node), *learners = strstr (text, LEARNERS);

  return name != NULL && (learners == NULL || name < learners);
}

/**
 * quo_trace_is_joint:
 * @members: as in quo_trace_names_member()
 *
 * Returns: whether a quorum needs a majority of both the old and the new voters
 */
gboolean
quo_trace_is_joint (QuoTrace *self, gint64 members)
{
  return members != 0 && strstr (quo_trace_name (self, members), NEW_VOTERS) != NULL;
}

/**
 * quo_replay_members:
 *
 * Returns: the latest configuration that @node knows, for quo_trace_names_member(); 0 if it has all
 *   nodes as voters, or if a crash has erased it
 */
gint64
quo_replay_members (QuoReplay *self, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (self));

  for (const QuoReplicaSpec *spec = declaration->replicas; spec != NULL && spec->field != NULL;
       spec++)
    if (spec->members != NULL)
      return quo_replay_scalar (self, node,
                                (guint) quo_declaration_find_field (declaration, spec->members));
  return 0;
}

/**
 * quo_replay_name_nonvoter:
 *
 * A node without a vote rests in the protocol's initial role, whose name would be misleading.
 *
 * Returns: (nullable): the translated name that replaces that role, or %NULL if @node is a voter in
 *   the configuration that it knows, or has another role
 */
const char *
quo_replay_name_nonvoter (QuoReplay *self, guint node)
{
  QuoTrace *trace = quo_replay_trace (self);
  gint64 members = quo_replay_members (self, node);

  if (quo_trace_names_voter (trace, members, node))
    return NULL;

  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  if (role >= 0
      && quo_replay_scalar (self, node, (guint) role) != declaration->fields[role].initial)
    return NULL;
  /* Translators: a server that receives the log, but has no vote. */
  return quo_trace_names_member (trace, members, node) ? _ ("learner") : _ ("not a member");
}
