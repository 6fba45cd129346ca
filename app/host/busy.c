/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Detects busy loops that make system calls, such as those of a garbage collector.
 *
 * Each process accumulates a debt: the CPU time that it uses beyond a generous multiple of the
 * virtual time that passes. A small debt is cancelled whenever all threads of its node wait,
 * so a program that is merely slow has none. A program that polls in a loop never waits, but its
 * naps keep it free of debt.
 */

#include "tracer.h"

#define CPU_PER_VIRTUAL_TIME 4
#define DEBT_MAX             (3 * QUO_SECOND)
/* Before its first message, a program may still be compiling or loading code. */
#define STARTUP_DEBT_MAX (8 * QUO_SECOND)
/* Nodes that loop take turns, so their debts are also limited in total. */
#define TOTAL_DEBT_MAX   (4 * QUO_SECOND)
#define SIGNIFICANT_DEBT (200 * QUO_MILLISECOND)

/* The sum of the significant debts of nodes that have sent a message and do not wait. */
static QuoTime total_debt;

static void
set_debt (QuoProcess *process, QuoTime debt, gboolean has_started)
{
  total_debt -= process->shared_debt;
  process->debt = debt;
  process->shared_debt = has_started && debt >= SIGNIFICANT_DEBT ? debt : 0;
  total_debt += process->shared_debt;
}

/* Stops charging a process that waits or has ended. A significant debt remains, because a runtime
 * may briefly suspend a looping thread. */
void
quo_busy_suspend (QuoProcess *process)
{
  set_debt (process, process->debt >= SIGNIFICANT_DEBT ? process->debt : 0, FALSE);
  process->is_metered = FALSE;
}

/* Charges the thread's process for the CPU time since the previous call. Returns whether the
 * process is in a busy loop. */
gboolean
quo_busy_charge (QuoThread *thread)
{
  QuoProcess *process = thread->process;
  gboolean has_started = thread->tracee->child->has_spoken;
  QuoTime now = thread->tracee->clock;
  struct timespec time;
  clockid_t id;
  QuoTime used;
  QuoTime debt = 0;

  if (clock_getcpuclockid (process->pid, &id) != 0 || clock_gettime (id, &time) != 0)
    return FALSE;
  used = time.tv_sec * QUO_SECOND + time.tv_nsec;
  if (process->had_started == has_started)
    debt = process->debt + (process->is_metered ? used - process->used : 0)
           - CPU_PER_VIRTUAL_TIME * CLAMP (now - process->charged_at, 0, STARTUP_DEBT_MAX);
  set_debt (process, MAX (debt, 0), has_started);
  process->is_metered = TRUE;
  process->had_started = has_started;
  process->used = used;
  process->charged_at = now;

  return process->debt >= (has_started ? DEBT_MAX : STARTUP_DEBT_MAX)
         || (process->shared_debt > 0 && total_debt >= TOTAL_DEBT_MAX);
}
