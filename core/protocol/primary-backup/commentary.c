/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/meaning.h"
#include "protocol/primary-backup/backup-private.h"
#include "protocol/primary-backup/rules.h"
#include "trace/notes.h"
#include "trace/scan.h"

/* Whether another node has begun a later epoch than any that the node of @step has begun. */
static gboolean
is_superseded (QuoTrace *trace, guint32 step, gint64 key, const char *value)
{
  gint64 own = 0, others = 0;
  QuoNote note;

  quo_each_event (event, trace, QUO_EVENT_NOTE, 0, step)
    {
      QuoMeaning meaning = quo_trace_declaration (trace)->notes[event.what].meaning;
      gint64 *latest = event.node == quo_trace_node (trace, step) ? &own : &others;

      if ((meaning == QUO_MEANS_CANDIDATE || meaning == QUO_MEANS_LEADER)
          && quo_trace_note (trace, event.index, &note) == meaning)
        *latest = MAX (*latest, note.number);
    }
  return others > own;
}

static gboolean
is_asynchronous (const QuoSimConfig *config)
{
  return quo_condition_holds (config, "replication=asynchronous");
}

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_CUT,
    N_ ("{node} deletes {lost|# entry|# entries} that the primary {from} lacks"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_INSIST,
    N_ ("The failover times out with {answers} of {needed} promises"), .after_no = TRUE },
  { QUO_BRIEF_QUORUM, RULE_LEAD,
    N_ ("{node} has {answers} of {needed|# required promise|# required promises}, and knows no "
        "better log") },
  { QUO_BRIEF_OBSTACLE, RULE_DEFER, N_ ("{best}'s log is more up to date, so {node} defers to it"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_DEPOSED,
    N_ ("Epoch {their-epoch} is later than {epoch}, so {node} steps down"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_STEP_DOWN,
    N_ ("Epoch {their-epoch} is later than {epoch}, so {node} is a backup"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_RESUME,
    N_ ("{node} is configured to restart as primary, without asking the others") },
  { QUO_BRIEF_OBSTACLE, RULE_CANCEL,
    N_ ("The wait was cancelled, so {node} commits without its backups"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_SHRINK,
    N_ ("{lagging} has lagged for {lag}, and leaves the in-sync set"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_EXPAND, N_ ("{from} has caught up, and rejoins the in-sync set"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_FEW_IN_SYNC,
    N_ ("{members|# replica is|# replicas are} in sync, but the minimum is {minimum}") },
  { QUO_BRIEF_OBSTACLE, RULE_READ_ONLY, N_ ("{node} is a read-only backup") },
  { QUO_BRIEF_OBSTACLE, RULE_NO_LEASE,
    N_ ("{node}'s lease needs {needed} nodes, but has only {grants}") },
  { QUO_BRIEF_OBSTACLE, RULE_LEASE_LEFT, N_ ("The old primary's lease may last another {left}") },
  { QUO_BRIEF_QUORUM, RULE_COMMIT,
    N_ ("{node} knows of {holders|# copy|# copies}, and {mode} replication needs {needed}"),
    .with = RULE_COPIES, .unless = is_asynchronous },
  { QUO_BRIEF_QUORUM, RULE_COMMIT, N_ ("{node} answers without waiting for a backup"),
    .with = RULE_COPIES },
  { QUO_BRIEF_OBSTACLE, RULE_EARLY, N_ ("Entry {next} must come before entry {index}") },
  { QUO_BRIEF_OBSTACLE, RULE_READ_UNCOMMITTED,
    N_ ("{node} shows {key} = {value} before it is committed"), .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_READ_LEASED,
    N_ ("By {node}'s clock, its lease is valid, so it answers alone") },
  { QUO_BRIEF_DETAIL, RULE_READ_AS_PRIMARY,
    N_ ("{node} answers without checking that it is still the primary"), .holds = is_superseded },
  { QUO_BRIEF_DETAIL, RULE_READ,
    N_ ("{node} answers from its own copy, without asking the primary"),
    .without = RULE_READ_AS_PRIMARY },
  { QUO_BRIEF_RULE, RULE_FOLLOW_COMMIT,
    N_ ("{from} has committed entry {bound}, so {node} does too"), .is_about_value = TRUE,
    .is_aside = TRUE, .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, RULE_NO_PRIMARY, N_ ("{node} knows of no primary") },
  { QUO_BRIEF_DETAIL, RULE_NOT_KEPT, N_ ("Fewer than {minimum} replicas are in sync"),
    .with = RULE_SET_SHORT },
  { QUO_BRIEF_DETAIL, RULE_NOT_KEPT, N_ ("An in-sync backup has not confirmed entry {next}"),
    .with = RULE_MEMBER_BEHIND },
  { QUO_BRIEF_DETAIL, RULE_NOT_KEPT, N_ ("{node}'s own copy of entry {next} is not yet on disk"),
    .with = RULE_UNSAVED },
  { QUO_BRIEF_DETAIL, RULE_NOT_KEPT,
    N_ ("{node} knows of {holders|# copy|# copies}, but needs {needed}"), .with = RULE_COPIES },
  { QUO_BRIEF_DETAIL, RULE_ASK,
    N_ ("{node} has {answers|# promise|# promises}, but needs {needed}") },
  { 0 },
};

static const QuoBypassSpec bypasses[] = {
  { "promote-any", "enough promises, newest log" },
  { NULL },
};

static const char *const data_invariants[] = { "acknowledged-kept", NULL };

const QuoCommentary quo_primary_backup_commentary
  = { briefs, .bypasses = bypasses, .data_invariants = data_invariants };
