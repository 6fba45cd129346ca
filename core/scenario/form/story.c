/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What may stand in "story" and "task". */

#include "base/gettext.h"
#include "scenario/form/form-private.h"
#include "scenario/lesson.h"
#include "scenario/view.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED
#define ONE QUO_KEY_ONE_OF

static const QuoForm filter_form = {
  .kind = QUO_FORM_STRING, .n_max = 10000, .expected = N_("a quoted string"),
};
static const QuoKey cause_keys[] = {
  { "at", &quo_form_time, REQ, N_("time of the action that leads to the event") },
  { "node", &quo_form_name, REQ, N_("node or client that carries out the action") },
  { "action", &quo_form_ordinal, REQ, N_("which of its actions at that time is meant") },
  { "nth", &quo_form_ordinal, OPT, N_("which match with this cause counts (default: 1)") },
  { "removed", &quo_form_bool, OPT, N_("whether an edit has removed the action") },
  { NULL }
};
static const QuoForm cause_form = {
  .kind = QUO_FORM_OBJECT, .id = "cause", .keys = cause_keys,
  .expected = N_("an object with “at”, “node” and “action”"),
};
static const QuoKey anchor_keys[] = {
  { "after", &filter_form, ONE, N_("filter for the message, operation or event that has ended") },
  { "before", &filter_form, ONE, N_("filter for the one that is about to begin") },
  { "during", &filter_form, ONE, N_("filter for the one that is half over") },
  { "nth", &quo_form_ordinal, OPT, N_("which match counts, from the start (default: 1)") },
  { "cause", &cause_form, OPT, N_("action of the script that identifies the match") },
  { "plus", &quo_form_time, OPT, N_("time to add") },
  { "unchecked", &quo_form_bool, OPT,
    N_("allows the filter to name a participant or kind that an edit has removed") },
  { NULL }
};
static const QuoForm anchor_form = {
  .kind = QUO_FORM_OBJECT, .id = "anchor", .keys = anchor_keys,
  .expected = N_("an object with “after”, “before” or “during”"),
};
static const QuoForm * const moment_choices[] = { &quo_form_time, &anchor_form, NULL };
static const QuoForm moment_form = {
  .kind = QUO_FORM_CHOICE, .choices = moment_choices,
  .expected = N_("a time such as “150ms”, or an object with “after”, “before” or “during”"),
};

const QuoForm quo_form_hidden_steps = {
  .kind = QUO_FORM_ARRAY, .item = &moment_form, .n_max = 10000,
  .expected = N_("an array of anchors"),
};
const QuoForm quo_form_written_for = {
  .kind = QUO_FORM_STRING, .n_max = 100, .expected = N_("a string"),
};

static const QuoKey rule_keys[] = {
  { "id", &quo_form_name, REQ, N_("id of the rule, as “describe --algorithm” lists it") },
  { "node", &quo_form_name, OPT, N_("node or client that applies the rule (default: any)") },
  { "answer", &quo_form_bool, OPT, N_("result of the rule's test (default: either)") },
  { NULL }
};
static const QuoForm rule_form = {
  .kind = QUO_FORM_OBJECT, .id = "rule", .keys = rule_keys,
  .expected = N_("an object with “id”"),
};
static const QuoForm * const rule_choices[] = { &quo_form_name, &rule_form, NULL };
const QuoForm quo_form_rule = {
  .kind = QUO_FORM_CHOICE, .choices = rule_choices,
  .expected = N_("the id of a rule, or an object with “id”"),
};

static const QuoForm choices_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_text, .n_min = 2, .n_max = 6,
  .expected = N_("an array of two to six answers"),
};
static const QuoForm nodes_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_name, .n_min = 1,
  .expected = N_("an array of nodes"),
};
static const QuoKey ask_keys[] = {
  { "nodes", &nodes_form, ONE, N_("nodes that count as a correct answer when clicked") },
  { "event", &quo_form_count_of, ONE, N_("events that count as a correct answer when clicked") },
  { "choices", &choices_form, ONE, N_("options of a multiple-choice question") },
  { "answer", &quo_form_text, OPT, N_("the correct choice") },
  { "until", &moment_form, REQ, N_("time in the run at which the answer becomes visible") },
  { "because", &quo_form_text, REQ, N_("explanation shown with the answer") },
  { "look-at", &quo_form_look_at, OPT, N_("nodes and clients to highlight with the answer") },
  { "focus", &quo_form_focus, OPT,
    N_("filters for the messages and operations that the answer is about") },
  { "rule", &quo_form_rule, OPT, N_("rule whose decision appears with the answer") },
  { NULL }
};
const QuoForm quo_form_ask = {
  .kind = QUO_FORM_OBJECT, .id = "question", .keys = ask_keys,
  .expected = N_("an object with “nodes”, “event” or “choices”"),
};

static const QuoForm conditions_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_text, .expected = N_("an array of descriptions"),
};
static const char * const lanes_values[] = { "sequence", "space-time", NULL };
static const QuoForm lanes_form = {
  .kind = QUO_FORM_ENUM, .values = lanes_values, .expected = N_("“sequence” or “space-time”"),
};
static const QuoForm moves_form = {
  .kind = QUO_FORM_MAP, .item = &quo_form_time, .n_max = 100,
  .expected = N_("an object with paths and their values"),
};
static const QuoForm allows_form = {
  .kind = QUO_FORM_ARRAY, .item = QUO_FORM_KEYWORD (ACTION),
  .expected = N_("an array of names of actions, such as “write”"),
};
static const QuoKey task_keys[] = {
  { "text", &quo_form_text, REQ, N_("goal of the exercise") },
  { "hint", &quo_form_text, OPT, N_("hint for the exercise") },
  { "faults", &quo_form_ordinal, OPT, N_("maximum number of faults allowed in the script") },
  { "solved", &quo_form_expect, REQ, N_("expectations that a solution must meet") },
  { "conditions", &conditions_form, OPT,
    N_("one description for each expectation in “solved”; the description is shown while that "
       "expectation is not met") },
  { "solution", &quo_form_script, OPT, N_("script actions that solve the exercise") },
  { "allows", &allows_form, OPT,
    N_("kinds of actions that an answer may add, besides faults, repairs and those of the solution") },
  { "given", &quo_form_script, OPT, N_("the script before the student's edits, added automatically") },
  { "show", &lanes_form, OPT, N_("view in which the student solves the exercise by dragging") },
  { "moves", &moves_form, OPT,
    N_("the solution's new times of actions, by paths such as “script.1.at”") },
  { "because", &quo_form_text, OPT, N_("explanation shown when the exercise is solved") },
  { NULL }
};
const QuoForm quo_form_task = {
  .kind = QUO_FORM_OBJECT, .id = "task", .keys = task_keys,
  .expected = N_("an object with “text” and “solved”"),
};

/* Story. The views of the window: a picture that a step opens. */
static const char * const show_values[] = {
  QUO_VIEW_IDS, "ladder", "decision-tree", "settings-tree", NULL
};
static const QuoForm view_form = {
  .kind = QUO_FORM_ENUM, .values = show_values,
  .expected = N_("a view such as “network” or “sequence”"),
};
/* The place that a control sets decides which values are valid. */
const QuoForm quo_form_setting_scalar = {
  .kind = QUO_FORM_SCALAR,
  .n_max = 1000,
  .expected = N_ ("a string, a number, true or false"),
};
static const QuoForm setting_list_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_setting,
  .expected = N_ ("an array of values"),
};
const QuoForm quo_form_settings = {
  .kind = QUO_FORM_MAP,
  .item = &quo_form_setting,
  .n_max = 100,
  .expected = N_ ("an object with paths and their values"),
};
const QuoForm quo_form_setting = {
  .kind = QUO_FORM_CHOICE,
  .id = "setting",
  .choices = (const QuoForm *const[]){ &quo_form_setting_scalar, &setting_list_form, &quo_form_settings, NULL },
  .expected = N_ ("a value other than null"),
};

const QuoForm quo_form_look_at = {
  .kind = QUO_FORM_ARRAY, .item = QUO_FORM_KEYWORD (SELECTOR), .expected = N_("an array of names"),
};
const QuoForm quo_form_focus = {
  .kind = QUO_FORM_ARRAY, .item = &filter_form, .n_max = 64,
  .expected = N_("an array of filters, such as “kind:AppendEntries from:S1”"),
};
const char *const quo_lesson_part_ids[] = {
  "value", "log",  "pending", "tally",  "cells", "clock", "lag",
  "role",  "term", "timer",   "quorum", "merge", "stamp", NULL,
};
static const QuoForm part_form = {
  .kind = QUO_FORM_ENUM,
  .values = quo_lesson_part_ids,
  .expected = N_ ("a part of a card, such as “value” or “log”"),
};
const QuoForm quo_form_parts = {
  .kind = QUO_FORM_ARRAY,
  .item = &part_form,
  .expected = N_ ("an array of parts, such as “value” or “log”"),
};
static const char * const check_values[] = { "linearizable", "sequential", NULL };
static const QuoForm check_form = {
  .kind = QUO_FORM_ENUM, .values = check_values, .expected = N_("“linearizable” or “sequential”"),
};
static const QuoKey story_keys[] = {
  { "at", &moment_form, REQ, N_("time of the narration step") },
  { "from", &moment_form, OPT,
    N_("time from which the step plays (default: the end of the previous step)") },
  { "text", &quo_form_text, REQ, N_("narration text") },
  { "look-at", &quo_form_look_at, OPT, N_("nodes and clients to highlight") },
  { "focus", &quo_form_focus, OPT,
    N_("filters for the messages and operations that the step is about") },
  { "rule", &quo_form_rule, OPT, N_("rule whose decision appears under the picture") },
  { "show", &view_form, OPT, N_("view to show") },
  { "parts", &quo_form_parts, OPT, N_("what the nodes' cards show in this step") },
  { "keys", &quo_form_names, OPT, N_("keys whose values the cards show in this step") },
  { "strip", &quo_form_bool, OPT, N_("whether the clients' operations appear under the picture") },
  { "absent", &quo_form_names, OPT, N_("nodes and clients that are not introduced yet") },
  { "controls", &quo_form_bool, OPT, N_("whether the step shows the lesson's controls") },
  { "decisive", &quo_form_bool, OPT, N_("whether the default figure shows this step") },
  { "check", &check_form, OPT, N_("consistency model that the student checks in this step") },
  { "ask", &quo_form_ask, OPT, N_("expected answer, which turns the narration step into a "
                                  "question") },
  { "set", &quo_form_settings, OPT,
    N_("labels of controls, and their positions in the run that the step is about") },
  { "expect", &quo_form_expect, OPT, N_("expectations about the run of this step") },
  { "id", &quo_form_ordinal, OPT, N_("number of the step in addresses and saved progress") },
  { "written-for", &quo_form_written_for, OPT,
    N_("digests of the run up to this step and of the text, added automatically") },
  { NULL }
};
static const QuoForm story_item = {
  .kind = QUO_FORM_OBJECT, .id = "step", .keys = story_keys,
  .expected = N_("a step with “at” and “text”"),
};
const QuoForm quo_form_story = {
  .kind = QUO_FORM_ARRAY, .item = &story_item, .n_max = 10000,
  .expected = N_("an array of steps"),
};
