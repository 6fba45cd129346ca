/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The command "grade": one row for each answer to an exercise. */

#include "cli/cli.h"

#include "base/decoder.h"
#include "base/each.h"
#include "cli/options/links.h"
#include "cli/output/json.h"
#include "run/marking.h"
#include "scenario/link-search.h"
#include "scenario/program.h"
#include "json/scan.h"
#include "json/trivia.h"

#include <string.h>

/* A saved answer is far smaller, and a link holds less. */
#define ANSWER_BYTES_MAX (1U << 20)
#define LIST_BYTES_MAX   (64U << 20)

/* The label, the result, the faults and the reason. */
#define N_COLUMNS 4

typedef enum
{
  GRADE_TEXT,
  GRADE_TSV,
  GRADE_JSON,
} GradeFormat;

typedef struct
{
  char *label;
  QuoAnswerMark mark;
} GradeRow;

typedef struct
{
  QuoScenario *assignment;
  GArray *rows; /* of GradeRow */
} Grader;

static void
clear_row (gpointer data)
{
  GradeRow *row = data;

  g_free (row->label);
  quo_answer_mark_clear (&row->mark);
}

static void
add_row (Grader *self, const char *label, QuoAnswerMark mark)
{
  GradeRow row = { g_strdup (label), mark };

  g_array_append_val (self->rows, row);
}

static void
add_refusal (Grader *self, const char *label, const char *reason)
{
  add_row (self, label, (QuoAnswerMark){ .n_faults = -1, .reason = g_strdup (reason) });
}

/* Errors are located in @name. */
static void
add_scenario (Grader *self, const char *label, const char *name, const char *text, gsize length)
{
  g_autoptr (GError) error = NULL;

  if (length > ANSWER_BYTES_MAX)
    {
      g_autofree char *reason
        = g_strdup_printf (_ ("The answer is larger than %u MiB."), ANSWER_BYTES_MAX >> 20);

      add_refusal (self, label, reason);
      return;
    }

  g_autoptr (QuoJson) root = quo_json_scan_jsonc (name, text, length, &error);

  if (root == NULL)
    add_refusal (self, label, error->message);
  else
    add_row (self, label, quo_marking_judge (self->assignment, name, root));
}

static gboolean
begins_as_json (const char *text, gsize length)
{
  const char *start = quo_json_skip_trivia (text, text + length);

  return start != NULL && start < text + length && *start == '{';
}

static void
add_link (Grader *self, const char *label, const char *fragment)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = quo_cli_read_link (fragment, &error);

  if (text == NULL)
    add_refusal (self, label, error->message);
  else if (!begins_as_json (text, strlen (text)))
    add_refusal (self, label, _ ("The answer is not a scenario."));
  else
    add_scenario (self, label, C_ ("web address", "Link"), text, strlen (text));
}

/* A line without a label is named by its place. */
static void
add_line (Grader *self, const char *text, const char *name, guint number)
{
  g_auto (QuoLinkedLine) line = quo_linked_line_read (text);
  g_autofree char *place = g_strdup_printf ("%s:%u", name, number);
  const char *label = *line.label != '\0' ? line.label : place;

  if (line.fragments->len == 1)
    add_link (self, label, line.fragments->pdata[0]);
  else if (line.fragments->len > 1)
    add_refusal (self, label, _ ("The line has several different links."));
  else if (*line.label != '\0')
    add_refusal (self, label, _ ("no link"));
}

static void
add_list (Grader *self, const char *name, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  guint n_lines = g_strv_length (lines), n_before = self->rows->len;

  for (guint i = 0; i < n_lines; i++)
    {
      quo_cli_progress (_ ("Grading"), (double) i / n_lines);
      add_line (self, lines[i], name, i + 1);
    }
  if (self->rows->len == n_before)
    add_refusal (self, name, _ ("The file is empty."));
}

static void
add_file (Grader *self, const char *path)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoDecoder) decoder = quo_decoder_open (path, NULL, &error);
  g_autoptr (GString) text
    = decoder != NULL ? quo_decoder_read_all (decoder, QUO_TEXT_NORMALIZED, LIST_BYTES_MAX, &error)
                      : NULL;

  if (text == NULL)
    add_refusal (self, name, error->message);
  else if (begins_as_json (text->str, text->len))
    add_scenario (self, name, name, text->str, text->len);
  else
    add_list (self, name, text->str);
}

static void
add_operands (Grader *self, char **operands)
{
  guint n_operands = g_strv_length (operands), n_links = 0;

  for (guint i = 0; i < n_operands; i++)
    {
      const char *fragment = quo_cli_link_fragment (operands[i]);
      g_autofree char *label = fragment != NULL ? g_strdup_printf (_ ("link %u"), ++n_links) : NULL;

      quo_cli_progress (_ ("Grading"), (double) i / n_operands);
      if (fragment != NULL)
        add_link (self, label, fragment);
      else
        add_file (self, operands[i]);
    }
  quo_cli_progress_end ();
}

static char *
format_faults (const QuoAnswerMark *mark)
{
  return mark->n_faults >= 0 ? g_strdup_printf ("%d", mark->n_faults) : g_strdup ("");
}

static void
print_text (const GArray *rows)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  guint n_solved = 0;

  g_strv_builder_add_many (builder, _ ("Answer"), _ ("Result"), _ ("Faults"), _ ("Reason"), NULL);
  quo_each (const GradeRow, row, rows)
    {
      g_autofree char *faults = format_faults (&row->mark);

      n_solved += row->mark.is_solved ? 1 : 0;
      g_strv_builder_add_many (builder, row->label,
                               row->mark.is_solved ? _ ("solved") : _ ("not solved"), faults,
                               row->mark.reason != NULL ? row->mark.reason : "", NULL);
    }

  g_auto (GStrv) cells = g_strv_builder_end (builder);

  quo_cli_table (cells, N_COLUMNS, N_COLUMNS, 0);
  quo_cli_line (_ ("Solved: %u of %u"), n_solved, rows->len);
}

static void
print_tsv (const GArray *rows)
{
  g_print ("label\tsolved\tfaults\treason\n");
  quo_each (const GradeRow, row, rows)
    {
      g_autofree char *label = quo_cli_tsv_cell (row->label);
      g_autofree char *faults = format_faults (&row->mark);
      g_autofree char *reason = quo_cli_tsv_cell (row->mark.reason != NULL ? row->mark.reason : "");

      g_print ("%s\t%s\t%s\t%s\n", label, row->mark.is_solved ? "true" : "false", faults, reason);
    }
}

static void
print_json (const GArray *rows)
{
  g_autoptr (JsonBuilder) json = quo_cli_json_new_list ("marks");

  quo_each (const GradeRow, row, rows)
    {
      json_builder_begin_object (json);
      quo_cli_json_text (json, "label", row->label);
      quo_cli_json_bool (json, "solved", row->mark.is_solved);
      if (row->mark.n_faults >= 0)
        quo_cli_json_int (json, "faults", row->mark.n_faults);
      quo_cli_json_text (json, "reason", row->mark.reason);
      json_builder_end_object (json);
    }
  quo_cli_json_print_list (json);
}

static QuoScenario *
load_assignment (const char *file, GError **error)
{
  g_autoptr (QuoScenario) exercise = quo_cli_load_exercise (file, error);

  if (exercise == NULL)
    return NULL;
  if (!quo_scenario_has_programs (exercise))
    return quo_marking_prepare (exercise, error);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
               _ ("%s: an exercise whose nodes run a program cannot be graded"), file);
  return NULL;
}

QuoExit
quo_command_grade (int argc, char **argv)
{
  static const char *const formats[]
    = { [GRADE_TEXT] = "text", [GRADE_TSV] = "tsv", [GRADE_JSON] = "json", NULL };
  static void (*const printers[]) (const GArray *rows)
    = { [GRADE_TEXT] = print_text, [GRADE_TSV] = print_tsv, [GRADE_JSON] = print_json };
  g_autofree char *format_name = NULL;
  const GOptionEntry entries[] = {
    { "format", 'f', 0, G_OPTION_ARG_STRING, &format_name, N_ ("Output format (default: text)"),
      "text|tsv|json" },
    { NULL },
  };
  g_autoptr (GError) error = NULL;
  QuoExit status = QUO_EXIT_OK;
  guint format = GRADE_TEXT;

  if (!quo_cli_parse ("grade FILE ANSWER…", entries, &argc, &argv, &status))
    return status;
  if (argc < 3)
    return quo_cli_usage ("%s", _ ("“grade” requires an exercise and at least one answer"));
  if (!quo_cli_format (format_name, formats, &format))
    return QUO_EXIT_USAGE;

  g_autoptr (QuoScenario) assignment = load_assignment (argv[1], &error);
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (GradeRow));

  if (assignment == NULL)
    return quo_cli_fail (error);
  g_array_set_clear_func (rows, clear_row);
  add_operands (&(Grader){ assignment, rows }, argv + 2);
  printers[format](rows);
  return QUO_EXIT_OK;
}
