/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Loads user input for every command and the window.
 *
 * quo_load() does it in one call. A caller that must know the format before it reads, for
 * example to choose a thread, opens a QuoLoader and then reads it.
 */

#include "advise/strategy.h"
#include "evidence/evidence.h"
#include "run/run.h"
#include "scenario/course.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct _QuoLoader QuoLoader;

typedef enum
{
  QUO_INPUT_SCENARIO = 1 << 0,
  QUO_INPUT_STRATEGY = 1 << 1,
  QUO_INPUT_TRACE = 1 << 2,
  QUO_INPUT_HISTORY = 1 << 3,

  /* A caller may require this instead of any trace. The content is a QUO_INPUT_TRACE. */
  QUO_INPUT_RECORDING = 1 << 4,

  QUO_INPUT_COURSE = 1 << 5,

  /* On clocks or logs. Its run only carries it: see quo_run_typed_exercise(). */
  QUO_INPUT_EXERCISE = 1 << 6,

  /* Sets of kinds that a caller may require. */
  QUO_INPUT_TRACEABLE = QUO_INPUT_SCENARIO | QUO_INPUT_TRACE,
  QUO_INPUT_IMPORTED = QUO_INPUT_TRACE | QUO_INPUT_HISTORY,
  QUO_INPUT_RUNNABLE = QUO_INPUT_SCENARIO | QUO_INPUT_IMPORTED,
  QUO_INPUT_CHECKABLE = QUO_INPUT_RUNNABLE | QUO_INPUT_EXERCISE,
  QUO_INPUT_ANY = QUO_INPUT_CHECKABLE | QUO_INPUT_STRATEGY | QUO_INPUT_COURSE
} QuoLoadKind;

/* Exactly one of scenario, strategy, course and run is set. The caller may steal it. */
typedef struct
{
  QuoLoadKind kind;
  /* scenario, strategy, course, history, exercise, shiviz, spans, mermaid, tlc or recording */
  const char *format;
  QuoScenario *scenario;
  QuoStrategy *strategy;
  QuoCourse *course;
  QuoRun *run; /* of a trace, a history or an exercise */
} QuoLoaded;

QuoLoaded *
quo_load (const char *path, QuoLoadKind kinds, const QuoEvidenceOptions *options, GError **error);
QuoScenario *quo_load_scenario (const char *path, GError **error);
QuoStrategy *quo_load_strategy (const char *path, GError **error);
void quo_loaded_free (QuoLoaded *self);

GPtrArray *quo_loader_list_files (const char *path);
QuoLoader *quo_loader_open (const char *path, const QuoEvidenceOptions *options, GError **error);
QuoLoader *quo_loader_new (const char *name,
                           const char *data,
                           gsize length,
                           const QuoEvidenceOptions *options,
                           GError **error);
void quo_loader_free (QuoLoader *self);
QuoLoadKind quo_loader_kind (const QuoLoader *self);
QuoEvidenceFormat quo_loader_trace_format (const QuoLoader *self);
gboolean quo_loader_is_classroom (const QuoLoader *self);
gboolean quo_loader_is_large (const QuoLoader *self);
gboolean quo_loader_can_overwrite (const QuoLoader *self);
gboolean quo_loader_require (const QuoLoader *self, QuoLoadKind kinds, GError **error);
QuoLoaded *quo_loader_read (QuoLoader *self, const QuoEvidenceOptions *options, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLoaded, quo_loaded_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLoader, quo_loader_free)

G_END_DECLS
