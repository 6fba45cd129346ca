/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/replicated-register/replicated-private.h"
#include "protocol/replicated-register/rules.h"
#include "trace/scan.h"

/* Whether @node has sent a message since @first that another node has received before @end. */
static gboolean
has_been_heard (QuoTrace *trace, guint node, guint32 first, guint32 end)
{
  quo_each_event (arrival, trace, QUO_EVENT_DELIVER, first, end)
    if (arrival.to == node && arrival.cause > first && arrival.node < quo_trace_n_nodes (trace))
      return TRUE;
  return FALSE;
}

/* Whether the node of @step has removed the element of @addition, and no addition of it can have
 * seen that. An add-wins set keeps no record of a removal, so only the trace can tell. */
static gboolean
is_concurrent_with_removal (QuoTrace *trace, guint32 step, gint64 key, const char *addition)
{
  guint node = quo_trace_node (trace, step);
  guint32 removal = QUO_NO_EVENT, added = 0;

  quo_each_call (call, trace, 0)
    {
      if (call.call > step)
        break;
      if (call.key != key || (call.kind != QUO_OP_ADD && call.kind != QUO_OP_REMOVE))
        continue;

      g_autofree char *text
        = g_strdup_printf (_ ("the addition of “%s”"), quo_trace_name (trace, call.argument));

      if (!g_str_equal (text, addition))
        continue;

      gboolean is_done = call.status == QUO_STATUS_OK && call.end < step;

      if (is_done && quo_trace_server (trace, &call) == node)
        removal = call.kind == QUO_OP_REMOVE ? call.call : QUO_NO_EVENT;
      else if (call.kind == QUO_OP_ADD)
        added = MAX (added, is_done ? call.end : step);
    }
  return removal != QUO_NO_EVENT && added > 0 && !has_been_heard (trace, node, removal, added);
}

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_REFUSED, N_ ("The data type cannot take this update") },
  { QUO_BRIEF_OBSTACLE, RULE_STORE,
    N_ ("The timestamp {stamp} does not beat {own-stamp}, so the write is discarded"),
    .after_no = TRUE, .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_STAMPS,
    N_ ("The timestamps are equal, so the writers' IDs break the tie"),
    .without = RULE_SAME_STAMP },
  { QUO_BRIEF_OBSTACLE, RULE_DISCARD,
    N_ ("The timestamp {stamp} loses to {own-stamp}, so {node} keeps its value"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_SIBLINGS,
    N_ ("Neither write had seen the other, so {node} keeps both"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_REMOVE_WINS,
    N_ ("The addition and the removal are concurrent, and the removal wins") },
  { QUO_BRIEF_OBSTACLE, RULE_TAKE_NEW,
    N_ ("{node} stores {value}, which overrides its concurrent removal"),
    .without = RULE_REMOVE_WINS, .has_conclusion = TRUE, .holds = is_concurrent_with_removal },
  { QUO_BRIEF_RULE, RULE_OVERWRITE, N_ ("The timestamp {stamp} wins over {own-stamp}") },
  { QUO_BRIEF_RULE, RULE_DROP_OWN, N_ ("{from} has seen {value}, but no longer holds it") },
  { QUO_BRIEF_RULE, RULE_HIGHER_COUNT,
    N_ ("{node} takes the newer count of {replica}: {count} instead of {own}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_TAKE_NEW, N_ ("{node} had not seen this write, so it stores it"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_FIRST_VALUE, N_ ("{node} had no write of {key}, so it takes {from}'s"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_REPEATED,
    N_ ("{node} has already applied this request or a later one") },
  { QUO_BRIEF_DETAIL, RULE_READ,
    N_ ("{node} answers from its own copy, without asking another replica") },
  { QUO_BRIEF_RULE, RULE_CONFIRM,
    N_ ("{node} confirms the update without waiting for another replica"), .has_conclusion = TRUE },
  { 0 },
};

static const char *const data_invariants[]
  = { "no-lost-write", "no-resurfacing", "counter-is-sum", NULL };

const QuoCommentary quo_replicated_register_commentary
  = { briefs, .data_invariants = data_invariants };
