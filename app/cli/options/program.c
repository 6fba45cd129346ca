/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The option --program, which all commands have that run a scenario. */

#include "cli/options/program.h"

#include "cli/output/warnings.h"
#include "scenario/program.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#define OPTION "--program"

/* The rest of the command line. The process has only one. */
static GPtrArray *words;

/* GOption sees the option only where no program follows it, and then says so. */
static char *unused;

const GOptionEntry quo_cli_program_options[] = {
  { "program", 0, 0, G_OPTION_ARG_FILENAME, &unused,
    N_("Run this program on every node, passing it the remaining arguments"), "PROGRAM" },
  { NULL }
};

/* Takes the option and all behind it off the line. */
void
quo_cli_take_program (int   *argc,
                      char **argv)
{
  for (int i = 1; i < *argc && !g_str_equal (argv[i], "--"); i++)
    {
      gboolean is_joined = g_str_has_prefix (argv[i], OPTION "=");

      if (!is_joined && (!g_str_equal (argv[i], OPTION) || i + 1 == *argc))
        continue;
      words = g_ptr_array_new ();
      if (is_joined)
        g_ptr_array_add (words, argv[i] + strlen (OPTION "="));
      for (int k = i + 1; k < *argc; k++)
        g_ptr_array_add (words, argv[k]);
      g_ptr_array_add (words, NULL);
      *argc = i;
      argv[i] = NULL;
    }
}

gboolean
quo_cli_has_program (void)
{
  return words != NULL;
}

/* Protects the program, and the files among its arguments, from being overwritten. */
void
quo_cli_protect_program (void)
{
  g_auto (GStrv) command
    = words != NULL ? quo_extern_resolve ((const char * const *) words->pdata, NULL) : NULL;

  for (guint i = 0; command != NULL && command[i] != NULL; i++)
    {
      quo_cli_protect (command[i]);
      if (command[i][0] == '-' && strchr (command[i], '=') != NULL)
        quo_cli_protect (strchr (command[i], '=') + 1);
    }
}

/* Returns the scenario with the command of --program, if that was given. */
QuoScenario *
quo_cli_with_program (QuoScenario  *scenario,
                      GError      **error)
{
  g_auto (GStrv) command = NULL;

  if (words == NULL)
    return quo_scenario_ref (scenario);
  if (!quo_scenario_has_programs (scenario))
    {
      g_set_error (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                   _("--program requires a scenario for external programs, such as "
                     "“program-echo”; this scenario simulates %s"),
                   quo_scenario_protocol (scenario)->declaration.id);
      return NULL;
    }
  command = quo_extern_resolve ((const char * const *) words->pdata, error);

  return command != NULL ? quo_scenario_with_command (scenario, (const char **) command)
                         : NULL;
}

/* A recording holds one run. Commands that make other runs need the program itself. */
gboolean
quo_cli_can_vary (QuoScenario  *scenario,
                  GError      **error)
{
  if (!quo_scenario_has_programs (scenario) || quo_scenario_command (scenario) != NULL)
    return TRUE;

  const char *obstacle = quo_extern_obstacle ();
  const char *advice = _("this scenario requires an external program; add “--program PROGRAM” "
                         "at the end of the command line");

  g_set_error_literal (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                       obstacle != NULL ? obstacle : advice);

  return FALSE;
}

/* Says that a program's runs may not repeat. Only the first @warning is printed. */
void
quo_cli_warn (const char *warning)
{
  quo_cli_file_warning ("unrepeatable-program", NULL, warning);
}

/* Returns NULL unless the nodes of @run are programs. */
QuoExtern *
quo_cli_programs (QuoRun *run)
{
  return quo_sim_get_config (quo_run_sim (run))->programs;
}

static gboolean
refuse_directory (const char  *directory,
                  int          code,
                  GError     **error)
{
  g_autofree char *shown = g_filename_display_name (directory);

  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code),
               _("%s: cannot be written: %s"), shown, g_strerror (code));

  return FALSE;
}

/* Fails unless the @directory of --log-dir is NULL, is writable or can be created. This function
 * leaves nothing behind. */
gboolean
quo_cli_check_log_directory (const char  *directory,
                             GError     **error)
{
  g_autofree char *existing = NULL;
  g_autofree char *probe = NULL;

  if (directory == NULL)
    return TRUE;
  if (*directory == '\0' || quo_cli_is_stdout (directory))
    {
      g_set_error_literal (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                           _("--log-dir requires a directory"));
      return FALSE;
    }
  existing = g_canonicalize_filename (directory, NULL);
  while (!g_file_test (existing, G_FILE_TEST_EXISTS)
         && !g_file_test (existing, G_FILE_TEST_IS_SYMLINK)
         && *g_path_skip_root (existing) != '\0')
    {
      g_autofree char *missing = existing;

      existing = g_path_get_dirname (missing);
    }
  /* Permission bits do not show whether the file system accepts a new entry. */
  probe = g_build_filename (existing, ".quorate-XXXXXX", NULL);
  if (g_mkdtemp (probe) == NULL)
    return refuse_directory (directory, errno, error);
  g_rmdir (probe);

  return TRUE;
}

static gboolean
write_logs (QuoRun      *run,
            const char  *directory,
            GError     **error)
{
  if (g_mkdir_with_parents (directory, 0777) != 0)
    return refuse_directory (directory, errno, error);
  for (guint node = 0; node < QUO_EXTERN_NODES_MAX; node++)
    {
      g_autofree char *log = quo_extern_log (quo_cli_programs (run), node);
      g_autofree char *name = NULL;
      g_autofree char *path = NULL;
      char label[32];

      if (log == NULL)
        continue;
      /* A node's name may contain a slash. */
      name = g_uri_escape_string (quo_trace_label (quo_run_trace (run), node, label), NULL, TRUE);
      path = g_strconcat (directory, G_DIR_SEPARATOR_S, name, ".log", NULL);
      if (!quo_cli_output (path, log, strlen (log), error))
        return FALSE;
    }

  return TRUE;
}

/* Implements --log-dir: writes each node's standard error to NODE.log in @directory, if that
 * is not NULL. Returns FALSE after printing an error, which must not suppress the report. */
gboolean
quo_cli_write_logs (QuoRun     *run,
                    const char *directory)
{
  g_autoptr (GError) error = NULL;

  if (directory == NULL || quo_cli_programs (run) == NULL
      || write_logs (run, directory, &error))
    return TRUE;
  quo_cli_fail (error);

  return FALSE;
}
