/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A replacement for the kernel's vDSO, which answers clock reads inside the program.
 *
 * Clock reads are most of the traced calls of a typical runtime, and every stop costs two context
 * switches. Each node therefore shares two pages with the tracer: a minimal ELF image (see
 * vdso(7)), and the QuoSharedClock that its functions read. They make the real system call when
 * the thread has used up its reads, so a program behaves the same with and without the image.
 */

#include "tracer.h"

#include <elf.h>
#include <string.h>
#include <sys/shm.h>
#include <sys/wait.h>

#define CODE_OFFSET 1024
#define N_FUNCTIONS 3
#define VERSION     "LINUX_2.6"
/* The ELF hash of VERSION. */
#define VERSION_HASH  0x3ae75f6
#define VERSION_INDEX 2
#define NAMES         "\0__vdso_clock_gettime\0__vdso_gettimeofday\0__vdso_time\0" VERSION
/* The code segment selector of 64-bit programs. */
#define USER_CS 0x33
/* A jump in patches.c spans at most 2 GiB. The pages are therefore attached both near the shared
 * libraries and here, below the code of executables that are not position-independent. */
#define LOW_ADDRESS 0x100000

typedef struct
{
  Elf64_Ehdr header;
  Elf64_Phdr segments[2];
  Elf64_Dyn dynamic[9];
  Elf64_Sym symbols[1 + N_FUNCTIONS];
  /* The System V hash table, with one bucket. */
  Elf64_Word hash[3 + 1 + N_FUNCTIONS];
  Elf64_Verdef version;
  Elf64_Verdaux version_name;
  Elf64_Versym symbol_versions[1 + N_FUNCTIONS];
  char names[sizeof NAMES];
} Image;

G_STATIC_ASSERT (sizeof (Image) <= CODE_OFFSET);
G_STATIC_ASSERT (offsetof (QuoSharedClock, n_reads) == 8);
G_STATIC_ASSERT (offsetof (QuoSharedClock, origins) == 16);

/* The code is only copied from here. It is in assembly language so that no compiler option can
 * add a reference to anything outside the two pages. */
/* clang-format off */
__asm__ (
  ".pushsection .rodata\n"
  "quo_vdso_code:\n"
  ".set .Lshared, quo_vdso_code + " G_STRINGIFY (QUO_PAGE_BYTES - CODE_OFFSET) "\n"
  /* Reads clock %ecx into %rax (s) and %rdx (ns). Sets the sign flag if the tracer must answer. */
  ".Lread:\n"
  "  lea .Lshared(%rip), %r8\n"
  "  mov 8(%r8), %rax\n"
  "  dec %rax\n"
  "  js 1f\n"
  "  mov %rax, 8(%r8)\n"
  "  addq $" G_STRINGIFY (QUO_CLOCK_READ_NS) ", (%r8)\n"
  "  mov (%r8), %rax\n"
  "  add 16(%r8,%rcx,8), %rax\n"
  "  mov $1000000000, %ecx\n"
  "  cqo\n"
  "  idiv %rcx\n"
  "  xor %ecx, %ecx\n"
  "1: ret\n"

  "quo_vdso_clock_gettime:\n"
  "  mov %edi, %ecx\n"
  "  cmp $" G_STRINGIFY (QUO_N_CLOCK_IDS) ", %ecx\n"
  "  jae 1f\n"
  "  test %rsi, %rsi\n"
  "  jz 1f\n"
  "  call .Lread\n"
  "  js 1f\n"
  "  mov %rax, (%rsi)\n"
  "  mov %rdx, 8(%rsi)\n"
  "  xor %eax, %eax\n"
  "  ret\n"
  "1: mov $" G_STRINGIFY (SYS_clock_gettime) ", %eax\n"
  "  syscall\n"
  "  ret\n"

  "quo_vdso_gettimeofday:\n"
  "  test %rdi, %rdi\n"
  "  jz 1f\n"
  "  xor %ecx, %ecx\n"
  "  call .Lread\n"
  "  js 1f\n"
  "  mov %rax, (%rdi)\n"
  "  mov %edx, %eax\n"
  "  xor %edx, %edx\n"
  "  mov $1000, %ecx\n"
  "  div %ecx\n"
  "  mov %rax, 8(%rdi)\n"
  "  xor %eax, %eax\n"
  "  ret\n"
  "1: mov $" G_STRINGIFY (SYS_gettimeofday) ", %eax\n"
  "  syscall\n"
  "  ret\n"

  "quo_vdso_time:\n"
  "  xor %ecx, %ecx\n"
  "  call .Lread\n"
  "  js 1f\n"
  "  test %rdi, %rdi\n"
  "  jz 2f\n"
  "  mov %rax, (%rdi)\n"
  "2: ret\n"
  "1: mov $" G_STRINGIFY (SYS_time) ", %eax\n"
  "  syscall\n"
  "  ret\n"
  "quo_vdso_end:\n"
  ".popsection\n");
/* clang-format on */

G_GNUC_INTERNAL extern const char quo_vdso_code[], quo_vdso_clock_gettime[],
  quo_vdso_gettimeofday[], quo_vdso_time[], quo_vdso_end[];

static gsize
offset_of (const char *label)
{
  return GPOINTER_TO_SIZE (label) - GPOINTER_TO_SIZE (quo_vdso_code);
}

static void
write_image (char *page)
{
  const char *functions[] = { quo_vdso_clock_gettime, quo_vdso_gettimeofday, quo_vdso_time };
  const gsize dynamic = offsetof (Image, dynamic);
  Image image = {
    .header
    = { .e_ident = { ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT },
        .e_type = ET_DYN,
        .e_machine = EM_X86_64,
        .e_version = EV_CURRENT,
        .e_phoff = offsetof (Image, segments),
        .e_ehsize = sizeof (Elf64_Ehdr),
        .e_phentsize = sizeof (Elf64_Phdr),
        .e_phnum = G_N_ELEMENTS (image.segments) },
    .segments = { { PT_LOAD, PF_R | PF_X, 0, 0, 0, QUO_PAGE_BYTES, QUO_PAGE_BYTES, QUO_PAGE_BYTES },
                  { PT_DYNAMIC, PF_R, dynamic, dynamic, dynamic, sizeof image.dynamic,
                    sizeof image.dynamic, sizeof (Elf64_Xword) } },
    .dynamic = { { DT_HASH, { offsetof (Image, hash) } },
                 { DT_SYMTAB, { offsetof (Image, symbols) } },
                 { DT_SYMENT, { sizeof (Elf64_Sym) } },
                 { DT_STRTAB, { offsetof (Image, names) } },
                 { DT_STRSZ, { sizeof NAMES } },
                 { DT_VERSYM, { offsetof (Image, symbol_versions) } },
                 { DT_VERDEF, { offsetof (Image, version) } },
                 { DT_VERDEFNUM, { 1 } } },
    .version = { VER_DEF_CURRENT, 0, VERSION_INDEX, 1, VERSION_HASH, sizeof (Elf64_Verdef), 0 },
    .version_name = { sizeof NAMES - sizeof VERSION, 0 },
    .symbol_versions = { 0, VERSION_INDEX, VERSION_INDEX, VERSION_INDEX },
    .hash = { 1, 1 + N_FUNCTIONS, 1, 0, 2, 3, 0 },
    .names = NAMES,
  };
  Elf64_Word name = 1;

  for (guint i = 0; i < N_FUNCTIONS; i++)
    {
      image.symbols[1 + i] = (Elf64_Sym){ .st_name = name,
                                          .st_info = ELF64_ST_INFO (STB_GLOBAL, STT_FUNC),
                                          .st_shndx = 1,
                                          .st_value = CODE_OFFSET + offset_of (functions[i]) };
      name += (Elf64_Word) strlen (image.names + name) + 1;
    }
  memcpy (page, &image, sizeof image);
  memcpy (page + CODE_OFFSET, quo_vdso_code, offset_of (quo_vdso_end));
}

/* Creates the node's pages. If that fails, or if QUORATE_NO_VDSO is set, all clock reads and the
 * calls in patches.c are traced. System V memory can be attached after any exec, because it needs
 * no file descriptor. */
void
quo_vdso_open (QuoTracee *tracee)
{
  char *pages;

  if (g_getenv ("QUORATE_NO_VDSO") != NULL)
    return;
  tracee->shared_id = shmget (IPC_PRIVATE, (gsize) 2 * QUO_PAGE_BYTES, 0700);
  pages = shmat (tracee->shared_id, NULL, 0);
  /* Linux keeps the segment, and lets processes attach it, until the last one has detached. */
  shmctl (tracee->shared_id, IPC_RMID, NULL);
  if ((gintptr) pages == -1)
    return;
  write_image (pages);
  tracee->shared = (gpointer) (pages + QUO_PAGE_BYTES);
}

void
quo_vdso_close (QuoTracee *tracee)
{
  if (tracee->shared != NULL)
    shmdt ((char *) tracee->shared - QUO_PAGE_BYTES);
}

/* Runs the thread to a breakpoint. If it is killed first, its report is left for the tracer. */
static gboolean
run_to_breakpoint (QuoThread *thread)
{
  siginfo_t info = { 0 };

  while (info.si_status != SIGTRAP)
    {
      ptrace (PTRACE_CONT, thread->tid, NULL, NULL);
      while (waitid (P_PID, (id_t) thread->tid, &info, WEXITED | WNOWAIT | __WALL) < 0)
        if (errno != EINTR)
          return FALSE;
      if (info.si_code != CLD_TRAPPED)
        return FALSE;
      if (info.si_status != SIGTRAP)
        thread->signal = info.si_status;
    }

  return TRUE;
}

/* Makes the thread call shmat(). Returns the address of the pages, or 0. */
static guint64
attach_at (QuoThread *thread, guint64 address)
{
  struct user_regs_struct regs = thread->regs;

  regs.rdi = (guint) thread->tracee->shared_id;
  regs.rsi = address;
  regs.rdx = SHM_EXEC;
  if (ptrace (PTRACE_SETREGS, thread->tid, NULL, &regs) != 0 || !run_to_breakpoint (thread)
      || ptrace (PTRACE_GETREGS, thread->tid, NULL, &regs) != 0)
    return 0;

  return (gint64) regs.rax > 0 ? regs.rax : 0;
}

/* Attaches the pages to a thread that is stopped after exec. Returns their address, or 0. */
guint64
quo_vdso_attach (QuoThread *thread)
{
  /* mov $SYS_shmat, %eax; syscall; int3 */
  const guint64 code = G_GUINT64_CONSTANT (0xcc050f00000000b8) | SYS_shmat << 8;
  guint64 *pages = thread->process->pages;
  long original;

  pages[0] = pages[1] = 0;
  if (thread->tracee->shared == NULL || thread->regs.cs != USER_CS)
    return 0;
  errno = 0;
  original = ptrace (PTRACE_PEEKTEXT, thread->tid, thread->regs.rip, NULL);
  if (errno != 0 || ptrace (PTRACE_POKETEXT, thread->tid, thread->regs.rip, code) != 0)
    return 0;
  pages[0] = attach_at (thread, 0);
  if (pages[0] != 0)
    pages[1] = attach_at (thread, LOW_ADDRESS);

  /* This is the result of execve(). */
  thread->regs.rax = 0;
  ptrace (PTRACE_SETREGS, thread->tid, NULL, &thread->regs);
  ptrace (PTRACE_POKETEXT, thread->tid, thread->regs.rip, original);

  return pages[0];
}
