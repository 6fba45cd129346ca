/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The Raft logs that an exercise gives. Code counts entries from 1, whatever the first index is. */

#include "exercise/lines.h"
#include "protocol/raft/log-order.h"

G_BEGIN_DECLS

#define QUO_GIVEN_SERVERS_MAX 25
#define QUO_GIVEN_ENTRIES_MAX 100 /* of one log */
#define QUO_GIVEN_TERM_MAX    9999
#define QUO_GIVEN_INDEX_MAX   9999 /* of the first entry */

/* A bit for each server. */
typedef guint32 QuoServerSet;

/* The first entries of a log. It also stands for the last of them. */
typedef struct
{
  const guint *terms;
  guint length;
} QuoLogPrefix;

typedef struct
{
  char *name;
  gboolean is_down;
  guint length;
  guint terms[QUO_GIVEN_ENTRIES_MAX];
} QuoGivenServer;

typedef struct
{
  guint n_servers;
  QuoGivenServer servers[QUO_GIVEN_SERVERS_MAX];
  guint first_index; /* all servers have the same entries before it */
  int leader;        /* or -1 */
  guint leader_term; /* no log that is newer than the leader's has reached it */
  gboolean is_term_stated;
} QuoGivenLogs;

guint quo_given_logs_count_lines (const QuoExerciseText *text);
gboolean quo_given_logs_find_label (const QuoExerciseLine *line, QuoExerciseLabel *ret_label);
gboolean quo_given_logs_read (QuoGivenLogs *self, const QuoExerciseText *text, GError **error);
void quo_given_logs_clear (QuoGivenLogs *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoGivenLogs, quo_given_logs_clear)

static inline QuoServerSet
quo_server_bit (guint server)
{
  return 1U << server;
}

static inline gboolean
quo_server_set_has (QuoServerSet set, guint server)
{
  return (set & quo_server_bit (server)) != 0;
}

static inline guint
quo_server_set_size (QuoServerSet set)
{
  return (guint) __builtin_popcount (set);
}

static inline guint
quo_log_prefix_term (QuoLogPrefix self)
{
  return self.length > 0 ? self.terms[self.length - 1] : 0;
}

static inline QuoLogPrefix
quo_log_prefix_cut (QuoLogPrefix self, guint length)
{
  return (QuoLogPrefix){ self.terms, MIN (self.length, length) };
}

/* With Log Matching, a log that has the last entry of @part has all of them. */
static inline gboolean
quo_log_prefix_contains (QuoLogPrefix self, QuoLogPrefix part)
{
  return part.length <= self.length
         && quo_log_prefix_term (quo_log_prefix_cut (self, part.length))
              == quo_log_prefix_term (part);
}

static inline gboolean
quo_log_prefix_equal (QuoLogPrefix a, QuoLogPrefix b)
{
  return a.length == b.length && quo_log_prefix_contains (a, b);
}

/* Returns the number of entries before the first difference. */
static inline guint
quo_log_prefix_common (QuoLogPrefix a, QuoLogPrefix b)
{
  guint n = 0;

  while (n < MIN (a.length, b.length) && a.terms[n] == b.terms[n])
    n++;
  return n;
}

static inline QuoRaftLogOrder
quo_log_prefix_compare (QuoLogPrefix candidate, QuoLogPrefix voter)
{
  return quo_raft_compare_logs ((QuoRaftLogEnd){ quo_log_prefix_term (candidate),
                                                 candidate.length },
                                (QuoRaftLogEnd){ quo_log_prefix_term (voter), voter.length });
}

/* Whether a server with the log @self would refuse to vote for one with @other. */
static inline gboolean
quo_log_prefix_is_newer (QuoLogPrefix self, QuoLogPrefix other)
{
  return quo_log_prefix_compare (other, self) != QUO_RAFT_LOG_UP_TO_DATE;
}

static inline QuoLogPrefix
quo_given_log (const QuoGivenLogs *self, guint server)
{
  return (QuoLogPrefix){ self->servers[server].terms, self->servers[server].length };
}

/* Returns the index that the exercise gives to the @nth entry of a log. */
static inline int
quo_given_logs_index (const QuoGivenLogs *self, guint nth)
{
  return (int) (self->first_index + nth) - 1;
}

static inline guint
quo_given_logs_majority (const QuoGivenLogs *self)
{
  return self->n_servers / 2 + 1;
}

static inline gboolean
quo_given_logs_is_majority (const QuoGivenLogs *self, QuoServerSet set)
{
  return quo_server_set_size (set) >= quo_given_logs_majority (self);
}

G_END_DECLS
