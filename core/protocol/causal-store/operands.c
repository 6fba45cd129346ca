/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/causal-store/operands.h"

#include "base/gettext.h"

static char *
describe_version (QuoNode *node, QuoCausalVersion version)
{
  g_autofree char *counter = g_strdup_printf ("%" G_GINT64_FORMAT, quo_causal_counter (version));

  /* Translators: a node and a number. */
  return g_strdup_printf (_ ("%s's version %s"), quo_node_label (node, quo_causal_origin (version)),
                          counter);
}

static char *
describe_write (QuoNode *node, gint64 key, QuoCausalVersion version)
{
  g_autofree char *text = describe_version (node, version);

  return g_strdup_printf (C_ ("a version of a key", "%s of %s"), text, quo_node_text (node, key));
}

/* @version may be 0. */
gint64
quo_causal_version_operand (QuoNode *node, QuoCausalVersion version)
{
  return quo_operand_take (node,
                           version != 0 ? describe_version (node, version) : g_strdup (_ ("none")));
}

gint64
quo_causal_write_operand (QuoNode *node, gint64 key, QuoCausalVersion version)
{
  return quo_operand_take (node, describe_write (node, key, version));
}

/* Names the first direct dependency in @deps, and counts the others. */
gint64
quo_causal_deps_operand (QuoNode *node, const GArray *deps)
{
  g_autofree char *first = NULL;
  guint n_others = 0;

  quo_each (const QuoCausalDep, dep, deps)
    {
      if (dep->kind == DEP_FURTHER)
        continue;
      if (first == NULL)
        first = describe_write (node, dep->key, dep->version);
      else
        n_others++;
    }
  if (n_others == 0)
    return quo_operand_text (node, "%s", first != NULL ? first : _ ("nothing"));
  return quo_operand_text (node,
                           g_dngettext (GETTEXT_PACKAGE, "%s and %u other write",
                                        "%s and %u other writes", n_others),
                           first, n_others);
}
