/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Infers which processes of a history file ran on the same thread. No file records the number of
 * threads, so the smallest number that explains the processes is taken. */

#include "history/formats/threads.h"

#include "base/gettext.h"
#include "history/formats/events.h"
#include "history/history-private.h"

#define THREADS_MAX 4096
#define NO_NUMBER   G_MAXUINT64
/* A process can also end on request, and a file can lack some processes. So one succession in
 * this many may be irregular. */
#define IRREGULAR_ONE_IN 5

typedef struct
{
  guint64 number;
  guint32 first; /* positions of its events */
  guint32 last;
  gboolean has_crashed;
  gboolean has_failed; /* in its last operation */
} Process;

static Process *
find_processes (QuoHistory *self, const QuoEventFile *file, const guint32 *operation_of)
{
  Process *processes = g_new0 (Process, self->processes->len + 1);

  for (guint32 i = 0; i < self->processes->len; i++)
    {
      processes[i].first = G_MAXUINT32;
      if (!g_ascii_string_to_unsigned (self->processes->pdata[i], 10, 0, G_MAXINT64,
                                       &processes[i].number, NULL))
        processes[i].number = NO_NUMBER;
    }
  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *event = quo_event_at (file, i);

      if (event->type == QUO_EVENT_NEMESIS)
        continue;

      guint32 operation = operation_of[event->type == QUO_EVENT_INVOKE ? i : event->partner];
      Process *process = &processes[self->operations.process[operation]];

      process->first = MIN (process->first, i);
      process->last = i;
      process->has_crashed = event->type == QUO_EVENT_INFO || event->type == QUO_EVENT_INVOKE;
      process->has_failed = event->type == QUO_EVENT_FAIL;
    }
  return processes;
}

/* @processes are in the order of their first events. */
static gboolean
explains (guint n_threads, const Process *processes, guint32 n)
{
  g_autofree const Process **latest = g_new0 (const Process *, n_threads);
  guint n_successions = 0, n_irregular = 0, n_after_failure = 0;

  for (const Process *each = processes; each < processes + n; each++)
    {
      if (each->number == NO_NUMBER)
        continue;

      const Process *before = latest[each->number % n_threads];

      latest[each->number % n_threads] = each;
      if (before == NULL)
        continue;
      if (before->last > each->first || before->number > each->number)
        return FALSE;
      n_successions++;
      if (each->number != before->number + n_threads)
        n_irregular++;
      else if (before->has_failed)
        n_after_failure++;
      else
        n_irregular += !before->has_crashed;
    }
  /* Some files renumber a process after a failure too. That counts only beside a majority of
   * successions after a crash. */
  if (2 * (n_irregular + n_after_failure) >= n_successions)
    n_irregular += n_after_failure;
  /* Two processes of which the first timed out are more likely two clients than one thread. */
  return n_successions >= (n_threads == 1 ? 2U : 1U)
         && n_irregular <= n_successions / IRREGULAR_ONE_IN;
}

static guint
count_threads (const Process *processes, guint32 n)
{
  gboolean has_crash = FALSE;

  for (guint32 i = 0; i < n; i++)
    has_crash |= processes[i].has_crashed && processes[i].number != NO_NUMBER;
  for (guint n_threads = 1; has_crash && n_threads <= THREADS_MAX; n_threads++)
    if (explains (n_threads, processes, n))
      return n_threads;
  return 0;
}

/* @operation_of: by the position of each invocation in @file */
void
quo_events_find_threads (const QuoEventFile *file, QuoHistory *history, const guint32 *operation_of)
{
  guint32 n = history->processes->len;
  g_autofree Process *processes = find_processes (history, file, operation_of);
  guint n_threads = count_threads (processes, n);

  if (n_threads == 0)
    return;

  g_autofree guint32 *first = g_new0 (guint32, n_threads); /* from 1 */
  GArray *threads = g_array_sized_new (FALSE, FALSE, sizeof (QuoThreadMember), n);

  for (guint32 i = 0; i < n; i++)
    {
      QuoThreadMember member = { i, QUO_NO_THREAD };

      if (processes[i].number != NO_NUMBER)
        {
          member.thread = (guint32) (processes[i].number % n_threads);
          if (first[member.thread] == 0)
            first[member.thread] = i + 1;
          member.first = first[member.thread] - 1;
        }
      g_array_append_val (threads, member);
    }
  history->lists->threads = threads;
}

static QuoThreadMember
member_of (QuoHistory *self, guint32 process)
{
  GArray *threads = self->lists->threads;

  return threads != NULL && process < threads->len
           ? g_array_index (threads, QuoThreadMember, process)
           : (QuoThreadMember){ process, QUO_NO_THREAD };
}

/**
 * quo_history_thread:
 * @self: a history, or a selection from one
 *
 * The processes of one thread follow each other in time, so they can share a lane.
 *
 * Returns: the first process of the thread that ran @process, which is at most @process
 */
guint32
quo_history_thread (QuoHistory *self, guint32 process)
{
  return member_of (self, process).first;
}

/**
 * quo_history_thread_label:
 *
 * Returns: (transfer full): "thread 3" if the history has renumbered processes, and otherwise
 *   the label of @process
 */
char *
quo_history_thread_label (QuoHistory *self, guint32 process)
{
  QuoThreadMember member = member_of (self, process);

  return member.thread != QUO_NO_THREAD ? g_strdup_printf (_ ("thread %u"), member.thread)
                                        : g_strdup (quo_history_process_label (self, process));
}
