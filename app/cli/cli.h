/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the commands of quorate-cli share. Each command is in the file of its name. */

#include "../shipped.h"
#include "input/loader.h"
#include "run/run.h"
#include "scenario/scenario.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_EXIT_OK,
  QUO_EXIT_INPUT,      /* a file is wrong, or cannot be read or written */
  QUO_EXIT_USAGE,
  QUO_EXIT_UNEXPECTED, /* an expectation of the scenario failed */
  QUO_EXIT_CUT_SHORT   /* the run reached a limit of the scenario */
} QuoExit;

/* Groups of options that quo_cli_parse() adds to a command's own. */
typedef enum
{
  QUO_CLI_SCENARIO = 1 << 0, /* --seed, --set */
  QUO_CLI_BOUNDS   = 1 << 1, /* --initial, --within, --versions */
  QUO_CLI_READING  = 1 << 2, /* --read-as and the other options for traces */
  QUO_CLI_PROGRAM  = 1 << 3, /* --program */
  QUO_CLI_VERBOSE  = 1 << 4, /* --verbose */
  QUO_CLI_FOLDER   = 1 << 5  /* no option: --output may be a new folder, so the command checks it */
} QuoCliShared;

typedef struct
{
  const char *id;
  const char *arguments;
  const char *summary;
  QuoExit   (*run) (int argc, char **argv);
  guint       shared; /* QuoCliShared */
} QuoCommand;

QuoExit      quo_command_run      (int                  argc,
                                   char               **argv);
QuoExit      quo_command_export   (int                  argc,
                                   char               **argv);
QuoExit      quo_command_convert  (int                  argc,
                                   char               **argv);
QuoExit      quo_command_views    (int                  argc,
                                   char               **argv);
QuoExit      quo_command_validate (int                  argc,
                                   char               **argv);
QuoExit      quo_command_describe (int                  argc,
                                   char               **argv);
QuoExit      quo_command_new      (int                  argc,
                                   char               **argv);
QuoExit      quo_command_list     (int                  argc,
                                   char               **argv);
QuoExit      quo_command_script   (int                  argc,
                                   char               **argv);
QuoExit      quo_command_handout  (int                  argc,
                                   char               **argv);
QuoExit      quo_command_grade    (int                  argc,
                                   char               **argv);
QuoExit      quo_command_search   (int                  argc,
                                   char               **argv);
QuoExit      quo_command_sweep    (int                  argc,
                                   char               **argv);
QuoExit      quo_command_test     (int                  argc,
                                   char               **argv);
QuoExit      quo_command_check    (int                  argc,
                                   char               **argv);
QuoExit      quo_command_monitor  (int                  argc,
                                   char               **argv);

QuoExit      quo_command_advise   (int                  argc,
                                   char               **argv);
QuoExit      quo_command_spectrum (int                  argc,
                                   char               **argv);
QuoExit      quo_command_try      (int                  argc,
                                   char               **argv);

/* options/options.c */
QuoExit      quo_cli_execute      (const QuoCommand    *command,
                                   int                  argc,
                                   char               **argv);
gboolean     quo_cli_parse        (const char          *command,
                                   const GOptionEntry  *entries,
                                   int                 *argc,
                                   char              ***argv,
                                   QuoExit             *ret_exit);
gboolean     quo_cli_parse_format (const char          *command,
                                   int                 *argc,
                                   char              ***argv,
                                   gboolean            *ret_is_json,
                                   QuoExit             *ret_exit);
gboolean     quo_cli_is_verbose   (void);
GArray      *quo_cli_options_of   (const QuoCommand    *command);
QuoExit      quo_cli_usage        (const char          *format,
                                   ...) G_GNUC_PRINTF (1, 2);
QuoExit      quo_cli_fail         (const GError        *error);
QuoExit      quo_cli_refuse       (const GError        *error);
gboolean     quo_cli_format       (const char          *text,
                                   const char * const  *formats,
                                   guint               *ret_format);
gboolean     quo_cli_time         (const char          *option,
                                   const char          *text,
                                   QuoTime             *ret_time);

/* scenarios.c */
QuoScenario *quo_cli_load         (const char          *file,
                                   char               **settings,
                                   GError             **error);
QuoScenario *quo_cli_load_exercise (const char         *file,
                                   GError             **error);
QuoRun      *quo_cli_load_run     (const char          *file,
                                   QuoLoadKind          kinds,
                                   GError             **error);
QuoRun      *quo_cli_simulate     (QuoScenario         *scenario,
                                   const char          *file);
gboolean     quo_cli_save         (QuoScenario         *scenario,
                                   QuoRun              *run,
                                   const char          *path,
                                   GError             **error);
gboolean     quo_cli_write        (QuoScenario         *scenario,
                                   const char          *path);
QuoExit      quo_cli_limit        (QuoRun              *run);

/* destination.c */
void         quo_cli_protect      (const char          *path);
gboolean     quo_cli_is_stdout    (const char          *path);
gboolean     quo_cli_may_write    (const char          *path,
                                   GError             **error);
gboolean     quo_cli_check_folder (const char          *path,
                                   GError             **error);
gboolean     quo_cli_output       (const char          *path,
                                   const void          *data,
                                   gsize                length,
                                   GError             **error);

/* output.c */
void         quo_cli_open         (void);
QuoExit      quo_cli_close        (QuoExit              status);
void         quo_cli_reserve_stdout (void);
char        *quo_cli_tsv_cell     (const char          *text);
char        *quo_cli_escape_json  (const char          *text);
char        *quo_cli_escape_markup (const char         *text,
                                   gsize                length);
char        *quo_cli_plain        (const char          *text);
void         quo_cli_line         (const char          *format,
                                   ...) G_GNUC_PRINTF (1, 2);
gboolean     quo_cli_output_text  (const char          *path,
                                   const char          *text,
                                   gboolean             is_json,
                                   GError             **error);
void         quo_cli_json         (const char          *text);
void         quo_cli_document     (const char          *text);
void         quo_cli_bytes        (const void          *data,
                                   gsize                length);
void         quo_cli_table        (char               **cells,
                                   guint                n_columns,
                                   guint                n_left,
                                   guint                indent);
void         quo_cli_wrap         (const char          *text,
                                   guint                indent);
void         quo_cli_item         (const char          *lead,
                                   const char          *format,
                                   ...) G_GNUC_PRINTF (2, 3);

/* Progress of long work, on standard error when that is a terminal. */
void         quo_cli_progress     (const char          *what,
                                   double               done);
void         quo_cli_progress_end (void);

G_END_DECLS
