/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The “lesson” key of a scenario, and the keys of its steps. None of them affects the run. */

#include "find/find.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

/* The parts of a node's card, ending with NULL: value, log, pending, tally, cells, clock, lag,
 * role, term, timer, quorum, merge, stamp. In a set of parts, bit i stands for the i-th. */
extern const char *const quo_lesson_part_ids[];

/* A step with the lesson's defaults applied. Lists end with NULL. */
typedef struct
{
  const char *view;   /* its “show”, or the previous step's view; at first "network" */
  QuoTime from;       /* its “from”, or where the previous step ended, including its answer */
  gboolean has_parts; /* FALSE: the parts are chosen from the protocol's declaration */
  guint parts;
  const char *const *keys;   /* the keys that cards show; NULL: they are chosen */
  const char *const *absent; /* participants that are not introduced yet */
  gboolean has_strip;
  gboolean has_controls;
  gboolean is_decisive;              /* the default figure shows it */
  int check;                         /* the QuoModel that the student checks, or -1 */
  const char *const *answer_look_at; /* the “look-at” of “ask”, or else the step's */
} QuoLessonStep;

gboolean quo_scenario_is_lesson (QuoScenario *self);
const char *quo_scenario_question (QuoScenario *self);
/* These work for every scenario, also without “lesson”. */
const QuoLessonStep *quo_scenario_lesson_step (QuoScenario *self, guint step);
const QuoLessonStep *quo_scenario_lesson_defaults (QuoScenario *self);
GPtrArray *quo_scenario_answer_focus (QuoScenario *self, guint step, QuoTrace *trace);

G_END_DECLS
