/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * quorate-host PROGRAM [ARGUMENT...] runs the program once for each node of a run.
 *
 * Its standard input and output are sockets. It answers each QuoStepInput with a QuoStepOutput. It
 * is a process of its own because ptrace binds to one thread, and because somebody has
 * to clean up when Quorate is killed.
 */

#include "child.h"
#include "extern/wire.h"

#include <ftw.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Of a program that never stops writing, this many bytes are shown. */
#define STUCK_BYTES 4096

typedef struct
{
  const QuoRunner *runner;
  char           **command;
  char            *folder;
  QuoChild         children[QUO_EXTERN_NODES_MAX];
} Host;

static int
remove_entry (const char        *path,
              const struct stat *status,
              int                kind,
              struct FTW        *place)
{
  g_remove (path);

  return 0;
}

static void
remove_folder (const char *path)
{
  nftw (path, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}

static void
stop (Host     *self,
      QuoChild *child)
{
  if (child->pid == 0)
    return;
  self->runner->kill (child);
  quo_child_close (child);
}

static void
start (Host               *self,
       QuoChild           *child,
       const QuoStepInput *input)
{
  child->command = self->command;
  if (child->folder == NULL)
    child->folder = g_strdup_printf ("%s/%u", self->folder, input->node);
  if (input->kind == QUO_INPUT_START)
    remove_folder (child->folder);
  g_mkdir (child->folder, 0700);
  self->runner->start (child, input);
}

/* Moves the whole lines to @answer, and at the program's end the rest too. */
static guint32
take_lines (GString *pending,
            QuoFate  fate,
            GString *answer)
{
  gboolean is_killed = quo_fate_is_runaway (fate);
  gsize n = is_killed ? MIN (pending->len, STUCK_BYTES) : pending->len;

  while ((fate == QUO_FATE_RUNS || is_killed) && n > 0 && pending->str[n - 1] != '\n')
    n--;
  g_string_append_len (answer, pending->str, (gssize) n);
  g_string_erase (pending, 0, (gssize) n);

  return (guint32) n;
}

static gboolean
ends_with_object (const GString *pending)
{
  gsize n = pending->len;

  while (n > 0 && g_ascii_isspace (pending->str[n - 1]))
    n--;

  return n > 0 && pending->str[n - 1] == '}';
}

static gboolean
serve (Host               *self,
       const QuoStepInput *input,
       const char         *line)
{
  QuoChild *child = &self->children[input->node];
  QuoStepOutput *output = &child->output;
  gboolean is_start = input->kind == QUO_INPUT_START || input->kind == QUO_INPUT_RESTART;
  g_autoptr (GString) answer = g_string_new (NULL);

  if (is_start || input->kind == QUO_INPUT_KILL)
    stop (self, child);
  *output = (QuoStepOutput) { .deadline = QUO_TIME_NEVER };
  if (is_start)
    start (self, child, input);
  if (child->pid != 0)
    {
      g_string_append_len (child->in.pending, line, (gssize) input->length);
      quo_child_feed (child);
      self->runner->step (child, input);
      output->n_out = take_lines (child->out.pending, output->fate, answer);
      output->n_err = take_lines (child->err.pending, output->fate, answer);
      if (ends_with_object (child->out.pending))
        output->doubts |= QUO_STEP_LACKS_NEWLINE;
    }
  if (output->fate != QUO_FATE_RUNS)
    {
      output->deadline = QUO_TIME_NEVER;
      stop (self, child);
    }
  g_string_prepend_len (answer, (const char *) output, sizeof *output);

  return quo_wire_send (STDOUT_FILENO, answer->str, answer->len);
}

static gboolean
serve_next (Host *self)
{
  g_autoptr (GString) request = g_string_new (NULL);
  QuoStepInput input;

  if (!quo_wire_receive (STDIN_FILENO, request, sizeof input))
    return FALSE;
  memcpy (&input, request->str, sizeof input);

  return input.node < QUO_EXTERN_NODES_MAX
         && quo_wire_receive (STDIN_FILENO, request, sizeof input + input.length)
         && serve (self, &input, request->str + sizeof input);
}

int
main (int    argc,
      char **argv)
{
  Host host = { .command = argv + 1 };
  g_autoptr (GError) error = NULL;
  struct stat status;

  if (argc < 2 || fstat (STDIN_FILENO, &status) != 0 || !S_ISSOCK (status.st_mode))
    {
      g_printerr ("quorate-host is started by Quorate. See \"quorate-cli run --help\".\n");
      return 2;
    }
  /* Ctrl+C in a terminal ends Quorate alone, and the host then cleans up. */
  setpgid (0, 0);
  signal (SIGPIPE, SIG_IGN);
  host.folder = g_dir_make_tmp ("quorate-XXXXXX", &error);
  if (host.folder == NULL)
    {
      g_printerr ("quorate-host: %s\n", error->message);
      return EXIT_FAILURE;
    }
#ifdef HAVE_TRACER
  if (g_getenv ("QUORATE_WALL_CLOCK") == NULL)
    host.runner = quo_tracer_set_up ();
#endif
  if (host.runner == NULL)
    host.runner = &quo_wall_clock;

  while (serve_next (&host))
    continue;

  for (guint i = 0; i < QUO_EXTERN_NODES_MAX; i++)
    {
      stop (&host, &host.children[i]);
      g_free (host.children[i].folder);
    }
  remove_folder (host.folder);
  g_free (host.folder);

  return EXIT_SUCCESS;
}
