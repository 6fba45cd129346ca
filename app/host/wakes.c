/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Answers FUTEX_WAKE inside the program.
 *
 * Only one thread runs at a time, so a woken thread cannot run before its waker stops. Before each
 * resumption, the tracer therefore lists the futex waiters in the pages of vdso.c. A patched call
 * marks the waiters that it wakes, and the tracer releases them at the next stop. The call has the
 * same result and effect as a traced one.
 *
 * The patch replaces the instruction that loads the call's number with a jump to a trampoline. The
 * syscall instruction stays in place, and the code jumps back to it for all other operations.
 */

#include "tracer.h"

#include <linux/futex.h>
#include <string.h>

/* A thread stops after this many wakes, so that a loop of wakes reaches the limit on calls. */
#define WAKES_A_RESUMPTION 100
/* The interval is prime so that each call site in a repeating sequence gets patched. */
#define WAKES_A_PATCH 31
#define WAITERS_MAX   250
#define WOKEN         G_MAXUINT64

/* The trampolines follow the common code. */
#define TRAMPOLINES_OFFSET 256
#define TRAMPOLINE_BYTES   16
#define TRAMPOLINES_MAX    100

/* mov $SYS_futex, %eax; syscall */
#define ORIGINAL_CODE "\xb8\xca\0\0\0\x0f\x05"
#define JUMP_OPCODE   0xe9
#define JUMP_BYTES    5
#define SYSCALL_BYTES 2

typedef struct
{
  gint64 n_wakes;                   /* that remain before the tracer must answer one */
  guint64 waiters[WAITERS_MAX + 1]; /* their futex addresses or WOKEN, followed by 0 */
} Table;

G_STATIC_ASSERT (QUO_WAKES_OFFSET + sizeof (Table) <= QUO_PAGE_BYTES);
G_STATIC_ASSERT (QUO_WAKES_OFFSET + TRAMPOLINES_OFFSET + TRAMPOLINES_MAX * TRAMPOLINE_BYTES
                 <= QUO_PAGE_BYTES);
G_STATIC_ASSERT (FUTEX_WAKE_PRIVATE == 129);

/* A trampoline enters this code with the address of the syscall instruction in %r11. Like a system
 * call, the code overwrites %rax, %rcx and %r11, and does not use the stack. */
/* clang-format off */
__asm__ (
  ".pushsection .rodata\n"
  "quo_wakes_code:\n"
  ".set .Ltable, quo_wakes_code + " G_STRINGIFY (QUO_PAGE_BYTES) "\n"
  "  cmp $129, %esi\n"
  "  jne 4f\n"
  "  test $3, %dil\n"
  "  jnz 4f\n"
  "  lea .Ltable(%rip), %rcx\n"
  "  decq (%rcx)\n"
  "  js 4f\n"
  "  xor %eax, %eax\n"
  "1: add $8, %rcx\n"
  "  cmp %edx, %eax\n"
  "  jae 3f\n"
  "  cmpq $0, (%rcx)\n"
  "  je 3f\n"
  "  cmp %rdi, (%rcx)\n"
  "  jne 1b\n"
  "  movq $-1, (%rcx)\n"
  "  inc %eax\n"
  "  jmp 1b\n"
  "3: lea " G_STRINGIFY (SYSCALL_BYTES) "(%r11), %rcx\n"
  "  jmp *%rcx\n"
  "4: mov $" G_STRINGIFY (SYS_futex) ", %eax\n"
  "  jmp *%r11\n"
  "quo_wakes_end:\n"
  ".popsection\n");
/* clang-format on */

G_GNUC_INTERNAL extern const char quo_wakes_code[], quo_wakes_end[];

static gsize
code_bytes (void)
{
  return GPOINTER_TO_SIZE (quo_wakes_end) - GPOINTER_TO_SIZE (quo_wakes_code);
}

static Table *
table_of (const QuoTracee *tracee)
{
  return (gpointer) ((char *) tracee->shared + QUO_WAKES_OFFSET);
}

static char *
code_of (const QuoTracee *tracee)
{
  return (char *) table_of (tracee) - QUO_PAGE_BYTES;
}

/* Returns the offset from the common code of the trampoline for the syscall instruction at
 * @address, or 0 if there is no room. All processes of a node share the trampolines. */
static guint
find_trampoline (QuoTracee *tracee, guint64 address)
{
  char *code = code_of (tracee);

  memcpy (code, quo_wakes_code, code_bytes ());
  for (guint i = 0; i < TRAMPOLINES_MAX; i++)
    {
      guint offset = TRAMPOLINES_OFFSET + i * TRAMPOLINE_BYTES;
      /* movabs $address, %r11; jmp quo_wakes_code */
      guint8 bytes[10 + JUMP_BYTES] = { 0x49, 0xbb, [10] = JUMP_OPCODE };
      gint32 distance = -(gint32) (offset + sizeof bytes);

      memcpy (bytes + 2, &address, sizeof address);
      memcpy (bytes + 11, &distance, sizeof distance);
      if (code[offset] == 0)
        memcpy (code + offset, bytes, sizeof bytes);
      if (memcmp (code + offset, bytes, sizeof bytes) == 0)
        return offset;
    }

  return 0;
}

/* Counts a traced wake, and occasionally patches the call at which the thread has stopped. */
void
quo_wakes_patch (QuoThread *thread)
{
  QuoProcess *process = thread->process;
  guint64 address = thread->regs.rip - SYSCALL_BYTES;
  guint64 word;
  guint8 *bytes = (guint8 *) &word;
  guint64 start = thread->regs.rip - sizeof word;
  guint offset;

  /* With a REX prefix (0x40 to 0x4f), the same bytes could load another register. */
  if (thread->tracee->shared == NULL || ++process->n_wakes % WAKES_A_PATCH != 0
      || !quo_thread_read (thread, start, &word, sizeof word) || (bytes[0] & 0xf0) == 0x40
      || memcmp (bytes + 1, ORIGINAL_CODE, sizeof word - 1) != 0)
    return;
  offset = find_trampoline (thread->tracee, address);
  for (guint i = 0; i < G_N_ELEMENTS (process->pages) && offset != 0; i++)
    {
      gint64 distance = (gint64) (process->pages[i] + QUO_WAKES_OFFSET + offset - address);

      if (process->pages[i] == 0 || distance != (gint32) distance)
        continue;
      bytes[1] = JUMP_OPCODE;
      memcpy (bytes + 2, &distance, sizeof (gint32));
      ptrace (PTRACE_POKETEXT, thread->tid, GSIZE_TO_POINTER (start), GSIZE_TO_POINTER (word));
      return;
    }
}

/* Lets a thread that is about to run wake the other threads of its process by itself. */
void
quo_wakes_lend (QuoThread *thread)
{
  GPtrArray *threads = thread->tracee->threads;
  gboolean is_possible = TRUE;
  Table *table;
  guint n = 0;

  if (thread->tracee->shared == NULL)
    return;
  table = table_of (thread->tracee);
  for (guint i = 0; i < threads->len; i++)
    {
      QuoThread *other = threads->pdata[i];

      other->slot = 0;
      /* A thread that was left in the kernel may start to run at any time. */
      is_possible &= other->wait != QUO_WAIT_KERNEL && n < WAITERS_MAX;
      if (is_possible && other->wait == QUO_WAIT_FUTEX && other->process == thread->process
          && other->futex != 0 && other->futex != WOKEN && other->bitset != 0)
        {
          table->waiters[n++] = other->futex;
          other->slot = n;
        }
    }
  table->waiters[n] = 0;
  thread->has_table = is_possible;
  table->n_wakes = thread->n_wakes = is_possible ? WAKES_A_RESUMPTION : 0;
}

/* Counts the thread's new wakes as system calls. Returns whether there were any. */
gboolean
quo_wakes_count (QuoThread *thread)
{
  guint n_left;

  if (thread->n_wakes == 0)
    return FALSE;
  n_left = (guint) CLAMP (table_of (thread->tracee)->n_wakes, 0, thread->n_wakes);
  if (n_left == thread->n_wakes)
    return FALSE;
  thread->tracee->n_stops += thread->n_wakes - n_left;
  thread->n_wakes = n_left;
  thread->n_spins = 0;

  return TRUE;
}

/* Releases the waiters that the thread has woken since quo_wakes_lend(). */
void
quo_wakes_collect (QuoThread *thread)
{
  GPtrArray *threads = thread->tracee->threads;
  Table *table;

  if (!thread->has_table)
    return;
  table = table_of (thread->tracee);
  quo_wakes_count (thread);
  thread->has_table = FALSE;
  table->n_wakes = thread->n_wakes = 0;
  for (guint i = 0; i < threads->len; i++)
    {
      QuoThread *other = threads->pdata[i];

      if (other->slot != 0 && table->waiters[other->slot - 1] == WOKEN
          && other->wait == QUO_WAIT_FUTEX)
        quo_thread_return (other, 0);
    }
}

/* The table changes while a thread is stopped. If a signal has interrupted the thread in the common
 * code, the thread therefore repeats its call in the tracer. At worst this causes a spurious
 * wake-up, which futex(2) permits. */
void
quo_wakes_interrupt (QuoThread *thread)
{
  struct user_regs_struct *regs = &thread->regs;

  if (ptrace (PTRACE_GETREGS, thread->tid, NULL, regs) != 0)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (thread->process->pages); i++)
    {
      guint64 pages = thread->process->pages[i];

      if (pages == 0 || regs->rip - (pages + QUO_WAKES_OFFSET) >= code_bytes ())
        continue;
      regs->rip = regs->r11;
      regs->rax = SYS_futex;
      ptrace (PTRACE_SETREGS, thread->tid, NULL, regs);
    }
}
