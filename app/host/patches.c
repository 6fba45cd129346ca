/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Answers two frequent system calls inside the program, with the same results and effects as in
 * the tracer. Before each resumption, the tracer describes the waiting threads in a table in the
 * pages of vdso.c. It applies the effects of the calls at the next stop.
 *
 * - FUTEX_WAKE marks the waiters that it wakes. Only one thread runs at a time, so they could not
 *   have run before the next stop anyway.
 * - nanosleep() advances the clock if no other thread can run before the sleep ends. Go's runtime
 *   makes long series of such sleeps.
 *
 * A patched call that has to stop first copies the memory that the tracer will read.
 *
 * A patch replaces the instruction that loads the call's number with a jump to a trampoline. The
 * syscall instruction stays in place, and the code jumps back to it in all other cases.
 */

#include "tracer.h"

#include <linux/futex.h>
#include <string.h>

/* A thread stops after this many calls, so that an endless loop reaches the limit on calls. */
#define CALLS_A_RESUMPTION 100
/* The interval is prime so that each call site in a repeating sequence gets patched. */
#define CALLS_A_PATCH 31
#define WAITERS_MAX   200
#define FILES_MAX     32
#define WOKEN         G_MAXUINT64

/* The trampolines follow the common code. */
#define TRAMPOLINES_OFFSET 512
#define TRAMPOLINE_BYTES   16
#define TRAMPOLINES_MAX    96

#define JUMP_OPCODE   0xe9
#define JUMP_BYTES    5
#define SYSCALL_BYTES 2

typedef struct
{
  guint64 address; /* or 0 */
  guint8 bytes[sizeof (struct timespec)];
} Copy;

typedef struct
{
  gint64 n_calls;      /* that remain before the tracer must answer one */
  QuoTime sleep_limit; /* the latest time at which a sleep may end, or 0 */
  QuoTime slept_until; /* the end of the latest sleep, or 0 */
  QuoTime deadline;    /* the end of the sleep that is being tried */
  gint64 n_reads;      /* the clock reads that a thread may make after a sleep */
  guint64 r11, rdi, rsi, rdx;
  Copy word;
  Copy timeout;
  guint64 n_files;
  struct pollfd files[FILES_MAX];   /* for which other threads wait */
  guint64 waiters[WAITERS_MAX + 1]; /* their futex addresses or WOKEN, followed by 0 */
} Table;

G_STATIC_ASSERT (QUO_PATCHES_OFFSET + sizeof (Table) <= QUO_PAGE_BYTES);
G_STATIC_ASSERT (QUO_PATCHES_OFFSET + TRAMPOLINES_OFFSET + TRAMPOLINES_MAX * TRAMPOLINE_BYTES
                 <= QUO_PAGE_BYTES);
G_STATIC_ASSERT (offsetof (Table, files) == 128 && offsetof (Table, waiters) == 384);
G_STATIC_ASSERT (FUTEX_WAIT_PRIVATE == 128 && FUTEX_WAKE_PRIVATE == 129);

/* A trampoline enters this code with the address of the syscall instruction in %r11. Like a system
 * call, the code overwrites %rax, %rcx and %r11, and does not use the stack. */
/* clang-format off */
__asm__ (
  ".pushsection .rodata\n"
  "quo_patches_code:\n"
  ".set .Ln_calls, quo_patches_code + " G_STRINGIFY (QUO_PAGE_BYTES) "\n"
  ".set .Lsleep_limit, .Ln_calls + 8\n"
  ".set .Lslept_until, .Ln_calls + 16\n"
  ".set .Ldeadline, .Ln_calls + 24\n"
  ".set .Ln_reads, .Ln_calls + 32\n"
  ".set .Lregisters, .Ln_calls + 40\n"
  ".set .Lword, .Ln_calls + 72\n"
  ".set .Ltimeout, .Ln_calls + 96\n"
  ".set .Ln_files, .Ln_calls + 120\n"
  ".set .Lfiles, .Ln_calls + 128\n"
  ".set .Lwaiters, .Ln_calls + 384\n"
  /* The QuoSharedClock. */
  ".set .Lclock, .Ln_calls - " G_STRINGIFY (QUO_PATCHES_OFFSET) "\n"

  ".macro copy_timeout address\n"
  "  test \\address, \\address\n"
  "  jz 9f\n"
  "  mov (\\address), %rax\n"
  "  mov %rax, .Ltimeout+8(%rip)\n"
  "  mov 8(\\address), %rax\n"
  "  mov %rax, .Ltimeout+16(%rip)\n"
  "  mov \\address, .Ltimeout(%rip)\n"
  "9:\n"
  ".endm\n"

  /* futex() */
  "  cmpq $0, .Ln_calls(%rip)\n"
  "  jle 3f\n"
  "  cmp $128, %esi\n"
  "  je 4f\n"
  "  cmp $129, %esi\n"
  "  jne 3f\n"
  "  test $3, %dil\n"
  "  jnz 3f\n"
  "  decq .Ln_calls(%rip)\n"
  "  lea .Lwaiters-8(%rip), %rcx\n"
  "  xor %eax, %eax\n"
  "1: add $8, %rcx\n"
  "  cmp %edx, %eax\n"
  "  jae 2f\n"
  "  cmpq $0, (%rcx)\n"
  "  je 2f\n"
  "  cmp %rdi, (%rcx)\n"
  "  jne 1b\n"
  "  movq $-1, (%rcx)\n"
  "  movq $0, .Lsleep_limit(%rip)\n"
  "  inc %eax\n"
  "  jmp 1b\n"
  "2: lea " G_STRINGIFY (SYSCALL_BYTES) "(%r11), %rcx\n"
  "  jmp *%rcx\n"
  "4: mov (%rdi), %eax\n"
  "  mov %eax, .Lword+8(%rip)\n"
  "  mov %rdi, .Lword(%rip)\n"
  "  copy_timeout %r10\n"
  "3: mov $" G_STRINGIFY (SYS_futex) ", %eax\n"
  "  jmp *%r11\n"

  "quo_patches_sleep:\n"
  "  cmpq $0, .Ln_calls(%rip)\n"
  "  jle 4f\n"
  "  test %rdi, %rdi\n"
  "  jz 4f\n"
  "  cmpq $0, (%rdi)\n"
  "  jne 3f\n"
  /* The tracer handles durations below 1 µs, which it rounds up, and invalid ones. */
  "  mov 8(%rdi), %rax\n"
  "  lea -1000(%rax), %rcx\n"
  "  cmp $1000000, %rcx\n"
  "  ja 3f\n"
  "  add .Lclock(%rip), %rax\n"
  "  cmp .Lsleep_limit(%rip), %rax\n"
  "  jg 3f\n"
  "  mov %rax, .Ldeadline(%rip)\n"
  "  mov %r11, .Lregisters(%rip)\n"
  "  mov %rdi, .Lregisters+8(%rip)\n"
  "  mov %rsi, .Lregisters+16(%rip)\n"
  "  mov %rdx, .Lregisters+24(%rip)\n"
  /* The thread may have made a file ready for which another thread waits. */
  "quo_patches_saved:\n"
  "  lea .Lfiles(%rip), %rdi\n"
  "  mov .Ln_files(%rip), %rsi\n"
  "  movabs $" G_STRINGIFY (QUO_UNTRACED_POLL) " << 32, %rdx\n"
  "  mov $" G_STRINGIFY (SYS_poll) ", %eax\n"
  "  syscall\n"
  "  mov .Lregisters(%rip), %r11\n"
  "  mov .Lregisters+8(%rip), %rdi\n"
  "  mov .Lregisters+16(%rip), %rsi\n"
  "  mov .Lregisters+24(%rip), %rdx\n"
  "  test %rax, %rax\n"
  "  jnz 3f\n"
  "  decq .Ln_calls(%rip)\n"
  "  mov .Ldeadline(%rip), %rcx\n"
  "  mov %rcx, .Lslept_until(%rip)\n"
  "  mov %rcx, .Lclock(%rip)\n"
  "  mov .Ln_reads(%rip), %rcx\n"
  "  mov %rcx, .Lclock+8(%rip)\n"
  "  lea " G_STRINGIFY (SYSCALL_BYTES) "(%r11), %rcx\n"
  "  jmp *%rcx\n"
  "quo_patches_unsaved:\n"
  "3: copy_timeout %rdi\n"
  "4: mov $" G_STRINGIFY (SYS_nanosleep) ", %eax\n"
  "  jmp *%r11\n"
  "quo_patches_end:\n"
  ".popsection\n");
/* clang-format on */

G_GNUC_INTERNAL extern const char quo_patches_code[], quo_patches_sleep[], quo_patches_saved[],
  quo_patches_unsaved[], quo_patches_end[];

static gsize
offset_of (const char *label)
{
  return GPOINTER_TO_SIZE (label) - GPOINTER_TO_SIZE (quo_patches_code);
}

static Table *
table_of (const QuoTracee *tracee)
{
  return (gpointer) ((char *) tracee->shared + QUO_PATCHES_OFFSET);
}

static char *
code_of (const QuoTracee *tracee)
{
  return (char *) table_of (tracee) - QUO_PAGE_BYTES;
}

/* Returns the offset from the common code of the trampoline for the syscall instruction at
 * @address, or 0 if there is no room. All processes of a node share the trampolines. */
static guint
find_trampoline (QuoTracee *tracee, guint64 address, const char *entry)
{
  char *code = code_of (tracee);

  g_assert (offset_of (quo_patches_end) <= TRAMPOLINES_OFFSET);
  memcpy (code, quo_patches_code, offset_of (quo_patches_end));
  for (guint i = 0; i < TRAMPOLINES_MAX; i++)
    {
      guint offset = TRAMPOLINES_OFFSET + i * TRAMPOLINE_BYTES;
      /* movabs $address, %r11; jmp entry */
      guint8 bytes[10 + JUMP_BYTES] = { 0x49, 0xbb, [10] = JUMP_OPCODE };
      gint32 distance = (gint32) (offset_of (entry) - offset - sizeof bytes);

      memcpy (bytes + 2, &address, sizeof address);
      memcpy (bytes + 11, &distance, sizeof distance);
      if (code[offset] == 0)
        memcpy (code + offset, bytes, sizeof bytes);
      if (memcmp (code + offset, bytes, sizeof bytes) == 0)
        return offset;
    }

  return 0;
}

/* Counts a traced wake or nanosleep(), and occasionally patches its call site. */
void
quo_patches_apply (QuoThread *thread)
{
  QuoProcess *process = thread->process;
  guint64 address = thread->regs.rip - SYSCALL_BYTES;
  gboolean is_sleep = thread->regs.orig_rax == SYS_nanosleep;
  /* mov $number, %eax; syscall */
  const guint8 original[] = { 0xb8, (guint8) thread->regs.orig_rax, 0, 0, 0, 0x0f, 0x05 };
  guint64 word;
  guint8 *bytes = (guint8 *) &word;
  guint64 start = thread->regs.rip - sizeof word;
  guint offset;

  /* With a REX prefix (0x40 to 0x4f), the same bytes could load another register. */
  if (thread->tracee->shared == NULL || ++process->n_calls % CALLS_A_PATCH != 0
      || !quo_thread_read (thread, start, &word, sizeof word) || (bytes[0] & 0xf0) == 0x40
      || memcmp (bytes + 1, original, sizeof original) != 0)
    return;
  offset
    = find_trampoline (thread->tracee, address, is_sleep ? quo_patches_sleep : quo_patches_code);
  for (guint i = 0; i < G_N_ELEMENTS (process->pages) && offset != 0; i++)
    {
      gint64 distance = (gint64) (process->pages[i] + QUO_PATCHES_OFFSET + offset - address);

      if (process->pages[i] == 0 || distance != (gint32) distance)
        continue;
      process->patches_sleep |= is_sleep;
      bytes[1] = JUMP_OPCODE;
      memcpy (bytes + 2, &distance, sizeof (gint32));
      ptrace (PTRACE_POKETEXT, thread->tid, GSIZE_TO_POINTER (start), GSIZE_TO_POINTER (word));
      return;
    }
}

/* Adds the files for which @other waits to the table. Returns FALSE if the sleeping thread cannot
 * poll them. Room in a pipe may depend on the tracer. */
static gboolean
list_files (Table *table, const QuoThread *other)
{
  if (other->is_reading_input && other->polled_at >= other->tracee->fed_at)
    return TRUE;
  for (guint i = 0; i < other->fds->len; i++)
    {
      struct pollfd file = g_array_index (other->fds, struct pollfd, i);

      if (table->n_files >= FILES_MAX || (file.events & POLLOUT) != 0)
        return FALSE;
      file.fd = g_array_index (other->numbers, int, i);
      table->files[table->n_files++] = file;
    }

  return TRUE;
}

/* Returns the latest time at which a sleep of @thread may end without a stop, or 0. */
static QuoTime
limit_sleep (Table *table, const QuoThread *thread)
{
  const QuoTracee *tracee = thread->tracee;

  table->n_files = 0;
  if (!thread->process->patches_sleep || tracee->child->in.pending->len > 0)
    return 0;
  for (guint i = 0; i < tracee->threads->len; i++)
    {
      const QuoThread *other = tracee->threads->pdata[i];

      if (other != thread
          && (other->process != thread->process || other->wait == QUO_WAIT_NONE
              || other->wait == QUO_WAIT_CHILD || !list_files (table, other)))
        return 0;
    }

  return MIN (tracee->step_end, quo_clocks_next_deadline (tracee) - 1);
}

/* Fills the table for a thread that is about to run. */
void
quo_patches_lend (QuoThread *thread)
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
  table->sleep_limit = limit_sleep (table, thread);
  table->slept_until = 0;
  table->word.address = table->timeout.address = 0;
  table->n_reads = quo_thread_n_free (&(QuoThread){ .n_idle = 0 });
  table->n_calls = thread->n_calls = is_possible ? CALLS_A_RESUMPTION : 0;
  thread->has_table = is_possible;
}

/* Counts the thread's new patched calls like traced ones. Returns whether there were any. */
gboolean
quo_patches_count (QuoThread *thread)
{
  guint n_left;

  if (thread->n_calls == 0)
    return FALSE;
  n_left = (guint) CLAMP (table_of (thread->tracee)->n_calls, 0, thread->n_calls);
  if (n_left == thread->n_calls)
    return FALSE;
  thread->tracee->n_stops += thread->n_calls - n_left;
  thread->n_calls = n_left;
  thread->n_spins = 0;

  return TRUE;
}

/* Applies the thread's calls since quo_patches_lend(). This must precede quo_clocks_collect(). */
void
quo_patches_collect (QuoThread *thread)
{
  QuoTracee *tracee = thread->tracee;
  Table *table;

  if (!thread->has_table)
    return;
  table = table_of (tracee);
  quo_patches_count (thread);
  thread->has_table = FALSE;
  table->n_calls = thread->n_calls = 0;
  if (table->slept_until > tracee->clock && table->slept_until <= tracee->step_end)
    {
      tracee->clock = table->slept_until;
      thread->n_idle = 0;
      thread->n_lent = quo_thread_n_free (thread);
    }
  for (guint i = 0; i < tracee->threads->len; i++)
    {
      QuoThread *other = tracee->threads->pdata[i];

      if (other->slot != 0 && table->waiters[other->slot - 1] == WOKEN
          && other->wait == QUO_WAIT_FUTEX)
        quo_thread_return (other, 0);
    }
}

/* Reads the futex word or the timeout of the call at which the thread has just stopped. */
gboolean
quo_patches_read (QuoThread *thread, guint64 address, gpointer bytes, gsize n_bytes)
{
  const Table *table = thread->tracee->shared != NULL ? table_of (thread->tracee) : NULL;
  const Copy *copy;

  g_assert (n_bytes == sizeof (guint32) || n_bytes == sizeof (struct timespec));

  if (table == NULL || address == 0)
    return quo_thread_read (thread, address, bytes, n_bytes);
  copy = n_bytes == sizeof (guint32) ? &table->word : &table->timeout;
  if (copy->address != address)
    return quo_thread_read (thread, address, bytes, n_bytes);
  memcpy (bytes, copy->bytes, n_bytes);

  return TRUE;
}

/* The table changes while a thread is stopped. If a signal has interrupted the thread in the common
 * code, the thread therefore repeats its call in the tracer. At worst this prolongs a sleep or
 * causes a spurious wake-up, which futex(2) permits. Returns whether the thread was in that code. */
gboolean
quo_patches_interrupt (QuoThread *thread)
{
  struct user_regs_struct *regs = &thread->regs;

  if (ptrace (PTRACE_GETREGS, thread->tid, NULL, regs) != 0)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (thread->process->pages); i++)
    {
      guint64 pages = thread->process->pages[i];
      guint64 offset = regs->rip - (pages + QUO_PATCHES_OFFSET);

      if (pages == 0 || offset >= offset_of (quo_patches_end))
        continue;
      if (offset >= offset_of (quo_patches_saved) && offset < offset_of (quo_patches_unsaved))
        {
          const Table *table = table_of (thread->tracee);

          regs->r11 = table->r11;
          regs->rdi = table->rdi;
          regs->rsi = table->rsi;
          regs->rdx = table->rdx;
        }
      regs->rip = regs->r11;
      regs->rax = offset < offset_of (quo_patches_sleep) ? SYS_futex : SYS_nanosleep;
      ptrace (PTRACE_SETREGS, thread->tid, NULL, regs);
      return TRUE;
    }

  return FALSE;
}
