/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/playback/elections.h"

/* A search in a very busy run gives up, so that a frame stays cheap. */
#define EVENTS_MAX 20000

/* Returns the role that a running node takes in @event, or -1. */
static int
find_new_role (QuoTrace *trace, guint32 event, int field)
{
  QuoEventKind kind = quo_trace_kind (trace, event);
  QuoChangeReader reader;
  QuoChange change;
  int role = -1;

  if (field < 0 || kind == QUO_EVENT_START || kind == QUO_EVENT_RESTART || kind == QUO_EVENT_CRASH)
    return -1;
  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (change.kind == QUO_CHANGE_SET && change.field == (guint) field)
      role = (int) change.value;
  return role;
}

/* Returns the role field of a protocol that has a leading role, or -1. */
static int
find_role_field (const QuoDeclaration *declaration)
{
  for (guint i = 0; i < quo_declaration_n_roles (declaration); i++)
    if (declaration->roles[i].is_leading)
      return quo_declaration_find_use (declaration, QUO_USE_ROLE);
  return -1;
}

/* Returns whether a running node changes its role in @event, in a protocol with a leading role. */
gboolean
quo_event_takes_role (QuoTrace *trace, guint32 event)
{
  return find_new_role (trace, event, find_role_field (quo_trace_declaration (trace))) >= 0;
}

static QuoTime
find_first (QuoRun *self, QuoTime from, QuoTime to, gboolean is_election)
{
  QuoTrace *trace = quo_run_trace (self);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = find_role_field (declaration);
  guint32 first = from > 0 ? quo_trace_find (trace, from - 1) : 0;
  guint32 end = is_election && field < 0 ? 0 : quo_trace_find (trace, to);

  for (guint32 i = first; i < end && i - first < EVENTS_MAX; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      int role = find_new_role (trace, i, field);

      if (is_election ? role >= 0
                      : kind == QUO_EVENT_ACTION || kind == QUO_EVENT_INVOKE
                          || (role >= 0 && declaration->roles[role].is_leading))
        return quo_trace_time (trace, i);
    }
  return QUO_TIME_NEVER;
}

/**
 * quo_run_find_election:
 * @self: a run with a trace
 *
 * In a protocol that declares a leading role, every change of role belongs to an election.
 *
 * Returns: the time of the first such change from @from to @to, or %QUO_TIME_NEVER
 */
QuoTime
quo_run_find_election (QuoRun *self, QuoTime from, QuoTime to)
{
  return find_first (self, from, to, TRUE);
}

/**
 * quo_run_find_moment:
 * @self: a run with a trace
 *
 * Returns: the time of the first action of the script, operation or new leader from @from to @to,
 *   or %QUO_TIME_NEVER
 */
QuoTime
quo_run_find_moment (QuoRun *self, QuoTime from, QuoTime to)
{
  return find_first (self, from, to, FALSE);
}
