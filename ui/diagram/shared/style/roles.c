/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/style/roles.h"

#include "contract/meaning.h"

/* Whether a running node replaces span @nth of its @n spans at the instant at which it begins. */
gboolean
quo_role_is_transient (QuoTrace *trace, const QuoRoleSpan *spans, guint n, guint nth)
{
  return nth + 1 < n && spans[nth].life == QUO_LIFE_UP && spans[nth + 1].life == QUO_LIFE_UP
         && quo_trace_time (trace, spans[nth].event)
              == quo_trace_time (trace, spans[nth + 1].event);
}

/* In an atomic commit, a node has the role of one of its transactions. */
gboolean
quo_roles_are_transactions (QuoTrace *trace)
{
  return quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_COMMIT);
}

/* Whether several transactions have begun by @time, so that a node's role is not its state. */
gboolean
quo_roles_are_ambiguous (QuoTrace *trace, QuoTime time)
{
  guint32 end = quo_roles_are_transactions (trace) ? quo_trace_find (trace, time) : 0;
  guint n = 0;

  for (guint32 i = 0; i < end && n < 2; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      /* A command without an effect, such as one to refuse the next transaction, begins none. */
      if ((event.kind == QUO_EVENT_COMMAND && i + 1 < end && quo_trace_cause (trace, i + 1) == i)
          || (event.kind == QUO_EVENT_INVOKE && event.what != QUO_OP_READ))
        n++;
    }
  return n >= 2;
}

/* Whether a node restarts with the role of a transaction that may not be the current one. */
gboolean
quo_role_is_recovered (QuoTrace *trace, const QuoRoleSpan *span, const QuoRoleSpan *before)
{
  return before != NULL && before->life == QUO_LIFE_DOWN
         && quo_roles_are_ambiguous (trace, quo_trace_time (trace, span->event));
}
