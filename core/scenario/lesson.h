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
  guint id;                          /* in addresses and saved progress, from 1 */
  gboolean has_start;                /* it has “from” */
  gboolean has_setting;              /* it is about another run: see quo_run_of_step() */
  gboolean is_anchored;              /* its “at” depends on the run: see quo_run_story() */
  guint first_condition; /* where its “expect” begins among the scenario's conditions */
} QuoLessonStep;

gboolean quo_scenario_is_lesson (QuoScenario *self);
const char *quo_scenario_question (QuoScenario *self);
/* These work for every scenario, also without “lesson”. */
const QuoLessonStep *quo_scenario_lesson_step (QuoScenario *self, guint step);
const QuoLessonStep *quo_scenario_lesson_defaults (QuoScenario *self);
GPtrArray *quo_scenario_answer_focus (QuoScenario *self, guint step, QuoTrace *trace);
const QuoJson *quo_scenario_step_json (QuoScenario *self, guint step);
guint quo_scenario_step_with_id (QuoScenario *self, guint id);
GArray *quo_scenario_changed_actions (QuoScenario *self, QuoScenario *original);
const char *quo_scenario_task_view (QuoScenario *self);
const char *quo_scenario_task_because (QuoScenario *self);

/* Exactly one of @scenario, @starter and @page is set. */
typedef struct
{
  const char *label; /* translated */
  const char *scenario;
  const char *starter;
  const char *page;
} QuoLessonLink;

gboolean quo_scenario_lesson_link (QuoScenario *self, guint nth, QuoLessonLink *ret_link);

gboolean quo_scenario_stages_cards (QuoScenario *self);

G_END_DECLS
