/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "input/loader.h"
#include "trace/text/describe.h"

#include <glib/gstdio.h>
#include <string.h>

#define OPTIONS(...) (&(QuoEvidenceOptions) { __VA_ARGS__ })
#define SAMPLE(name) g_test_get_filename (G_TEST_DIST, "core", "evidence", "samples", name, NULL)

static inline QuoRun *
run_file (const char               *path,
          const QuoEvidenceOptions *options)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_TRACE, options, &error);

  g_assert_no_error (error);

  return g_steal_pointer (&loaded->run);
}

/* By way of a file, so that a long text comes in pieces. */
static inline QuoRun *
run_text (const char               *text,
          const QuoEvidenceOptions *options)
{
  g_autofree char *path = NULL;
  QuoRun *run;

  g_close (g_file_open_tmp (NULL, &path, NULL), NULL);
  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  run = run_file (path, options);
  g_remove (path);

  return run;
}

static inline QuoRun *
run_shipped (const char *name)
{
  g_autofree char *path = g_strconcat (g_getenv ("QUORATE_DATA_DIR"), "/scenarios/", name,
                                       QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static inline const QuoEvidenceInfo *
info_of (QuoRun *run)
{
  return quo_run_evidence (run);
}

static inline guint64
n_delivered (QuoRun *run)
{
  return quo_sim_figure (quo_run_sim (run), QUO_FIGURE_DELIVERED);
}

static inline void
assert_matches (const char *text,
                const char *pattern)
{
  if (!g_pattern_match_simple (pattern, text))
    g_assert_cmpstr (text, ==, pattern);
}

/* The events of a kind, each as a line "milliseconds lane: words". */
static inline void
assert_events (QuoRun       *run,
               QuoEventKind  kind,
               const char   *pattern)
{
  g_autoptr (GString) lines = g_string_new (NULL);
  QuoTrace *trace = quo_run_trace (run);
  char buffer[32];
  QuoEvent event;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == kind)
      {
        quo_trace_read (trace, i, &event);
        g_string_append_printf (lines, "%g %s: ", (double) event.time / 1e6,
                                quo_trace_label (trace, event.node, buffer));
        quo_describe_event (trace, &event, lines);
        g_string_append_c (lines, '\n');
      }
  assert_matches (lines->str, pattern);
}

static inline void
assert_refused (const char               *text,
                const QuoEvidenceOptions *options,
                const char               *pattern)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoader) loader = quo_loader_new ("f", text, strlen (text), options, &error);

  if (loader != NULL)
    g_assert_null (quo_loader_read (loader, options, &error));
  assert_matches (error->message, pattern);
}

static inline QuoVerdictKind
verdict_of (QuoRun     *run,
            const char *model)
{
  g_autoptr (QuoVerdict) verdict = NULL;
  QuoCheckOptions options;

  quo_check_options_init (&options);
  verdict = quo_check (quo_run_history (run), (QuoModel) quo_model_find (model), &options);

  return verdict->kind;
}
