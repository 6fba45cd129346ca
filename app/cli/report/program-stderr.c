/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The excerpts of the nodes' standard error in the report of a run that did not pass. */

#include "cli/options/program.h"

#include "base/each.h"
#include "base/error.h"
#include "cli/output/json.h"
#include "cli/report/outcomes.h"
#include "extern/log.h"

#include <string.h>

#define NODES_MAX       3
#define TAIL_LINES      5
#define HEAD_LINES      4 /* of a long stack trace, which also keeps twice as many at its end */
#define LINE_LENGTH_MAX 240

/* From the most to the least informative. */
typedef enum
{
  KIND_CRASH,
  KIND_EXCEPTION,
  KIND_BLAMED_TAIL, /* of a node that the finding names */
  KIND_TAIL
} Kind;

typedef struct
{
  Kind kind;
  char *node;
  char **lines;
} Excerpt;

static void
excerpt_free (gpointer data)
{
  Excerpt *self = data;

  g_free (self->node);
  g_strfreev (self->lines);
  g_free (self);
}

static char **
shorten_trace (const char *report)
{
  g_auto (GStrv) lines = g_strsplit (report, "\n", -1);
  g_autoptr (GStrvBuilder) kept = g_strv_builder_new ();
  guint n = g_strv_length (lines);

  for (guint i = 0; i < n; i++)
    if (i < HEAD_LINES || i + 2 * HEAD_LINES >= n)
      g_strv_builder_add (kept, lines[i]);
    else if (i == HEAD_LINES)
      g_strv_builder_add (kept, "…");

  return g_strv_builder_end (kept);
}

static Excerpt *
excerpt_new (QuoRun *run, QuoExtern *programs, guint node, const char *finding)
{
  guint crashed;
  g_auto (GStrv) crash = quo_extern_crash_log (programs, &crashed);
  g_autofree char *log = quo_extern_log (programs, node);
  char label[32];

  if (log == NULL || *log == '\0')
    return NULL;

  Excerpt *self = g_new0 (Excerpt, 1);
  g_autofree char *report = quo_log_exception (log);

  self->node = g_strdup (quo_trace_label (quo_run_trace (run), node, label));
  if (crash != NULL && crash[0] != NULL && node == crashed)
    self->lines = g_steal_pointer (&crash);
  else if (report != NULL)
    {
      self->kind = KIND_EXCEPTION;
      self->lines = shorten_trace (report);
    }
  else
    {
      g_autofree char *name = g_regex_escape_string (self->node, -1);
      g_autofree char *word = g_strconcat ("\\b", name, "\\b", NULL);

      self->kind = g_regex_match_simple (word, finding, 0, 0) ? KIND_BLAMED_TAIL : KIND_TAIL;
      self->lines = quo_log_tail (log, TAIL_LINES);
    }

  return self;
}

static gboolean
has_same_lines (gconstpointer a, gconstpointer b)
{
  return g_strv_equal ((const char *const *) ((const Excerpt *) a)->lines,
                       (const char *const *) ((const Excerpt *) b)->lines);
}

/* Returns different excerpts of the most informative kind, or none if the run passed. */
static GPtrArray *
select_excerpts (QuoRun *run)
{
  GPtrArray *chosen = g_ptr_array_new_with_free_func (excerpt_free);
  QuoExtern *programs = quo_cli_programs (run);
  g_autofree char *finding = programs != NULL ? quo_run_finding (run, NULL) : NULL;
  Kind best = KIND_TAIL;

  if (programs == NULL)
    return chosen;
  /* A crash is shown even if the scenario expects it. */
  if (finding == NULL && !quo_run_is_cut_short (run))
    best = KIND_CRASH;
  else if (quo_cli_is_undecided (run))
    best = KIND_EXCEPTION;
  for (guint node = 0; node < QUO_EXTERN_NODES_MAX; node++)
    {
      Excerpt *excerpt = excerpt_new (run, programs, node, finding != NULL ? finding : "");

      if (excerpt == NULL)
        continue;
      if (excerpt->kind < best)
        g_ptr_array_set_size (chosen, 0);
      best = MIN (best, excerpt->kind);
      if (excerpt->kind == best && chosen->len < NODES_MAX
          && !g_ptr_array_find_with_equal_func (chosen, excerpt, has_same_lines, NULL))
        g_ptr_array_add (chosen, excerpt);
      else
        excerpt_free (excerpt);
    }

  return chosen;
}

/* Prints the excerpts as part of the report, or beside it if @to_stderr. */
void
quo_cli_print_stderr (QuoRun *run, gboolean to_stderr)
{
  g_autoptr (GPtrArray) excerpts = select_excerpts (run);
  g_autoptr (GString) text = g_string_new ("\n");

  if (excerpts->len == 0)
    return;
  quo_each_pointer (Excerpt, excerpt, excerpts)
    {
      g_autofree char *node = quo_cli_plain (excerpt->node);

      g_string_append_printf (text,
                              excerpt->kind == KIND_EXCEPTION
                                ? _ ("First exception in standard error on %s")
                                : _ ("Last lines of standard error on %s"),
                              node);
      for (char **line = excerpt->lines; *line != NULL; line++)
        {
          g_autofree char *shown
            = quo_shorten_text (g_strdelimit (g_strchomp (*line), "\t", ' '), LINE_LENGTH_MAX);
          g_autofree char *plain = quo_cli_plain (shown);

          g_string_append_printf (text, "\n  %s", plain);
        }
      g_string_append (text, "\n\n");
    }
  g_string_append (text, _ ("To keep the complete logs of all nodes, add --log-dir DIR."));
  if (to_stderr)
    g_printerr ("%s\n", text->str);
  else
    g_print ("%s\n", text->str);
}

static void
write_lines (JsonBuilder *json, const char *node, const char *key, char **lines)
{
  quo_cli_json_text (json, "node", node);
  quo_cli_json_begin_array (json, key);
  for (; *lines != NULL; lines++)
    json_builder_add_string_value (json, *lines);
  json_builder_end_array (json);
  json_builder_end_object (json);
}

/* Adds the member "crash" if a program crashed, and "stderr" if there are excerpts. */
void
quo_cli_json_stderr (JsonBuilder *json, QuoRun *run)
{
  g_autoptr (GPtrArray) excerpts = select_excerpts (run);
  QuoExtern *programs = quo_cli_programs (run);
  guint node = 0;
  g_auto (GStrv) crash = programs != NULL ? quo_extern_crash_log (programs, &node) : NULL;
  char label[32];

  if (crash != NULL)
    {
      quo_cli_json_begin_object (json, "crash");
      write_lines (json, quo_trace_label (quo_run_trace (run), node, label), "stderr", crash);
    }
  if (excerpts->len == 0)
    return;
  quo_cli_json_begin_array (json, "stderr");
  quo_each_pointer (Excerpt, excerpt, excerpts)
    write_lines (json_builder_begin_object (json), excerpt->node, "lines", excerpt->lines);
  json_builder_end_array (json);
}
