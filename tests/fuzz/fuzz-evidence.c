/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Traces of other tools: any bytes are either refused with one clear message, or they are
 * a run that can be judged, drawn, written in every notation, and read again.
 */

#include "target.h"

#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"
#include "export/notation.h"
#include "input/loader.h"

#include <glib/gstdio.h>
#include <string.h>

#define N_EVENTS_MAX 600
#define N_STEPS_MAX  1000
#define N_LOGS_MAX   4

static QuoLoaded *
load (const char               *data,
      gsize                     length,
      const QuoEvidenceOptions *options,
      GError                  **error)
{
  g_autoptr (QuoLoader) loader = quo_loader_new ("input", data, length, options, error);

  return loader != NULL && quo_loader_require (loader, QUO_INPUT_TRACE, error)
         ? quo_loader_read (loader, options, error) : NULL;
}

/* Form feeds divide @data into the files that GoVector writes for its processes. */
static QuoLoaded *
load_folder (const char               *data,
             gsize                     length,
             const QuoEvidenceOptions *options,
             GError                  **error)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-fuzz-XXXXXX", NULL);
  g_autofree char *text = g_strndup (data, length);
  g_auto (GStrv) logs = g_strsplit (text, "\f", N_LOGS_MAX);
  g_autoptr (GPtrArray) paths = g_ptr_array_new_with_free_func (g_free);
  QuoLoaded *loaded;

  g_assert_nonnull (folder);
  for (guint i = 0; logs[i] != NULL; i++)
    {
      g_ptr_array_add (paths, g_strdup_printf ("%s/%u-Log.txt", folder, i));
      g_assert_true (g_file_set_contents_full (paths->pdata[i], logs[i], -1,
                                               G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    }
  loaded = quo_load (length % 2 == 0 || paths->len == 0 ? folder : paths->pdata[0],
                     QUO_INPUT_TRACE, options, error);
  for (guint i = 0; i < paths->len; i++)
    g_remove (paths->pdata[i]);
  g_rmdir (folder);

  return loaded;
}

static void
check_order (QuoTrace *trace)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint32 cause = quo_trace_cause (trace, i);

      PROMISE (cause == QUO_NO_EVENT || cause < i, "event %u is before its cause", i);
      PROMISE (quo_trace_time (trace, i) >= (i > 0 ? quo_trace_time (trace, i - 1) : 0),
               "time goes back at event %u", i);
    }
}

static void
check_notation (QuoRun      *run,
                QuoNotation  notation)
{
  g_autofree char *text = quo_notation_write (run, notation, NULL, NULL);
  g_autoptr (QuoLoaded) again = NULL;
  g_autoptr (GError) error = NULL;

  if (text == NULL)
    return;
  quo_fuzz_check_sentence (text);
  if (notation != QUO_NOTATION_MERMAID && notation != QUO_NOTATION_OTLP)
    return;
  again = load (text, strlen (text), NULL, &error);
  PROMISE (again != NULL, "what was written is refused: %s", error->message);
}

/* The input's length chooses the view, so that an input always draws alike. */
static void
check_view (QuoRun      *run,
            QuoVerdicts *verdicts,
            gsize        length)
{
  static QuoMetrics *metrics = NULL;
  const QuoDiagramClass * const *views = quo_diagram_classes ();
  const QuoDiagramClass *view = views[length % g_strv_length ((char **) views)];
  QuoPicture picture = { .time = quo_run_end (run) / 2, .is_whole = length / 16 % 2,
                         .is_folded = TRUE, .verdicts = verdicts };
  g_autoptr (QuoDiagram) diagram = NULL;
  g_autoptr (QuoScene) scene = NULL;

  if (!view->is_offered (run))
    return;
  if (metrics == NULL)
    metrics = quo_metrics_new (NULL);
  diagram = quo_diagram_new (view, run, metrics);
  scene = quo_picture_draw (diagram, &picture, metrics);
  PROMISE (quo_scene_get_width (scene) > 0, "%s is empty", view->id);
}

/* Only a recording has a monitor. */
static void
check_monitor (QuoRun *run)
{
  QuoMonitor *monitor = quo_run_monitor (run);
  g_autoptr (GArray) alerts = monitor != NULL ? quo_monitor_safety_alerts (monitor, 0, NULL) : NULL;

  for (guint i = 0; alerts != NULL && i < alerts->len; i++)
    {
      const QuoSafetyAlert *alert = &g_array_index (alerts, QuoSafetyAlert, i);
      g_autofree char *text = quo_monitor_describe (monitor, alert);

      PROMISE (alert->spell.from <= MIN (alert->spell.to, quo_run_end (run)),
               "an alert begins after its end: %s", text);
    }
}

void
quo_fuzz_target (const char *data,
                 gsize       length)
{
  /* Some inputs get little memory, and are read in stretches. */
  QuoEvidenceOptions options = { .n_bytes_max = length % 7 == 0 ? 4 * length : 0,
                                 .is_judged = length % 14 == 0, .keeps_skew = length % 5 == 0 };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded = length > 0 && memchr (data, '\f', length) != NULL
                                 ? load_folder (data, length, &options, &error)
                                 : load (data, length, &options, &error);
  QuoRun *run = loaded != NULL ? loaded->run : NULL;
  g_autoptr (QuoVerdicts) verdicts = NULL;

  PROMISE ((run == NULL) == (error != NULL), "evidence and an error, or neither");
  if (run == NULL)
    {
      quo_fuzz_check_error (error->message);
      return;
    }
  check_order (quo_run_trace (run));
  check_monitor (run);
  if (quo_trace_length (quo_run_trace (run)) > N_EVENTS_MAX)
    return;
  verdicts = quo_verdicts_new (run, N_STEPS_MAX, NULL);
  for (guint i = 0; i < QUO_N_NOTATIONS; i++)
    check_notation (run, (QuoNotation) i);
  check_view (run, verdicts, length);
}
