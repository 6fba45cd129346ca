/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Locks and conditions are built on futex(2). The tracer keeps the waiters, so that
 * they wake in the same order in each run. */

#include "tracer.h"

#include <linux/futex.h>

/* Whether the word still has the value that the call names. */
static gboolean
has_value (QuoThread *thread,
           guint64    value)
{
  guint32 word;

  return quo_thread_read (thread, thread->regs.rdi, &word, sizeof word)
         && word == (guint32) value;
}

static void
wait_at (QuoThread *thread,
         guint32    bitset,
         int        clock_id)
{
  guint32 word;

  if (!quo_patches_read (thread, thread->regs.rdi, &word, sizeof word)
      || word != (guint32) thread->regs.rdx)
    {
      quo_thread_return (thread, -EAGAIN);
      return;
    }
  thread->futex = thread->regs.rdi;
  thread->bitset = bitset;
  quo_thread_wait (thread, QUO_WAIT_FUTEX,
                   quo_clocks_deadline (thread, thread->regs.r10, clock_id));
}

/* Wakes as many waiters as the call says, and moves @n_moved more to its second word. */
static void
wake (QuoThread *thread,
      guint32    bitset,
      guint32    n_moved)
{
  const struct user_regs_struct *regs = &thread->regs;
  GPtrArray *threads = thread->tracee->threads;
  gint64 n_woken = (guint32) regs->rdx;
  gint64 n = 0;

  for (guint i = 0; i < threads->len && n < n_woken + n_moved; i++)
    {
      QuoThread *other = threads->pdata[i];

      if (other->wait != QUO_WAIT_FUTEX || other->futex != regs->rdi
          || (other->bitset & bitset) == 0
          || (other->process != thread->process && (regs->rsi & FUTEX_PRIVATE_FLAG)))
        continue;
      if (n++ < n_woken)
        quo_thread_return (other, 0);
      else
        other->futex = regs->r8;
    }
  quo_thread_return (thread, n);
}

void
quo_futex_call (QuoThread *thread)
{
  const struct user_regs_struct *regs = &thread->regs;
  int command = (int) regs->rsi & FUTEX_CMD_MASK;

  switch (command)
    {
    case FUTEX_WAIT:
      wait_at (thread, FUTEX_BITSET_MATCH_ANY, QUO_CLOCK_RELATIVE);
      break;
    case FUTEX_WAIT_BITSET:
      wait_at (thread, (guint32) regs->r9,
               regs->rsi & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC);
      break;
    case FUTEX_WAKE:
      quo_patches_apply (thread);
      wake (thread, FUTEX_BITSET_MATCH_ANY, 0);
      break;
    case FUTEX_WAKE_BITSET:
      wake (thread, (guint32) regs->r9, 0);
      break;
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE:
      if (command == FUTEX_REQUEUE || has_value (thread, regs->r9))
        wake (thread, FUTEX_BITSET_MATCH_ANY, (guint32) regs->r10);
      else
        quo_thread_return (thread, -EAGAIN);
      break;
    default:
      quo_thread_return (thread, -ENOSYS);
      break;
    }
}

/* When a thread ends, the kernel clears the word at which others wait to join it. */
void
quo_futex_recheck (QuoTracee *tracee)
{
  for (guint i = 0; i < tracee->threads->len; i++)
    {
      QuoThread *thread = tracee->threads->pdata[i];

      if (thread->wait == QUO_WAIT_FUTEX && !has_value (thread, thread->regs.rdx))
        quo_thread_return (thread, 0);
    }
}
