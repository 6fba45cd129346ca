/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What may stand in "lesson", and in a course file. */

#include "base/gettext.h"
#include "scenario/controls.h"
#include "scenario/form/form-private.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED
#define ONE QUO_KEY_ONE_OF

static const QuoForm label_form = {
  .kind = QUO_FORM_STRING,
  .n_min = 1,
  .n_max = 200,
  .is_prose = TRUE,
  .expected = N_ ("a non-empty string"),
};

static const QuoForm values_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_setting,
  .n_min = 2,
  .n_max = QUO_MAX_POSITIONS,
  .expected = N_ ("an array of two or more values"),
};

static const QuoKey choice_keys[] = {
  { "label", &label_form, REQ, N_ ("label of the choice") },
  { "set", &quo_form_settings, OPT, N_ ("paths, as in “run --set”, and the values to set") },
  { "scenario", &quo_form_name, OPT,
    N_ ("another scenario file to run, in or below the lesson's directory") },
  { NULL },
};
static const QuoForm choice_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "control-choice",
  .keys = choice_keys,
  .expected = N_ ("an object with “label”"),
};
static const QuoForm choices_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &choice_form,
  .n_min = 2,
  .n_max = QUO_MAX_SEGMENTS,
  .expected = N_ ("an array of two or more choices"),
};
static const QuoKey control_keys[] = {
  { "label", &label_form, REQ, N_ ("label of the control") },
  { "set", &quo_form_name, OPT, N_ ("path of the value to change, as in “run --set”") },
  { "from", &quo_form_setting_scalar, ONE, N_ ("lowest time or number of a slider") },
  { "to", &quo_form_setting_scalar, OPT, N_ ("highest time or number of a slider") },
  { "step", &quo_form_setting_scalar, OPT, N_ ("distance between the positions of a slider") },
  { "values", &values_form, ONE, N_ ("values to choose from") },
  { "choices", &choices_form, ONE, N_ ("labelled choices that each set any number of values") },
  { NULL },
};
static const QuoForm control_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "control",
  .keys = control_keys,
  .expected = N_ ("an object with “label”"),
};
static const QuoForm controls_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &control_form,
  .n_max = QUO_MAX_CONTROLS,
  .expected = N_ ("an array of controls"),
};

static const QuoForm mark_form = {
  .kind = QUO_FORM_ENUM,
  .values = (const char *const[]){ "good", "bad", NULL },
  .expected = N_ ("“good” or “bad”"),
};
static const QuoKey outcome_keys[] = {
  { "if", &quo_form_expect, OPT, N_ ("expectations that must all hold (default: none)") },
  { "text", &quo_form_text, REQ, N_ ("the outcome in one sentence") },
  { "mark", &mark_form, OPT, N_ ("whether the outcome is correct or wrong (default: neither)") },
  { "from", &quo_form_time, OPT, N_ ("time at which the deciding exchange begins") },
  { "hold", &quo_form_name, OPT,
    N_ ("time at which the picture holds, or a filter whose first match ends then") },
  { "look-at", &quo_form_look_at, OPT, N_ ("nodes and clients to highlight") },
  { "focus", &quo_form_focus, OPT,
    N_ ("filters for the messages and operations that the outcome is about") },
  { "rule", &quo_form_rule, OPT,
    N_ ("rule whose decision appears under the picture (default: that of the step)") },
  { NULL },
};
static const QuoForm outcome_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "outcome",
  .keys = outcome_keys,
  .expected = N_ ("an object with “if” and “text”"),
};
static const QuoForm outcomes_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &outcome_form,
  .n_max = 100,
  .expected = N_ ("an array of outcomes"),
};

static const QuoForm page_form = {
  .kind = QUO_FORM_ENUM,
  .values = (const char *const[]){ "choose", NULL },
  .expected = N_ ("“choose”"),
};
static const QuoKey link_keys[] = {
  { "label", &label_form, REQ, N_ ("label of the button") },
  { "scenario", &quo_form_name, ONE, N_ ("name of a bundled scenario, such as a playground") },
  { "starter", &quo_form_name, ONE, N_ ("name of a starter, as in “quorate-cli new”") },
  { "page", &page_form, ONE, N_ ("“choose” opens Help Me Choose") },
  { NULL },
};
static const QuoForm link_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "lesson-link",
  .keys = link_keys,
  .expected = N_ ("an object with “label”"),
};
static const QuoForm links_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &link_form,
  .n_max = 3,
  .expected = N_ ("an array of up to three links"),
};

static const QuoKey lesson_keys[] = {
  { "question", &label_form, OPT, N_ ("the question that stays above the picture") },
  { "parts", &quo_form_parts, OPT,
    N_ ("what the nodes' cards show (default: depends on the protocol)") },
  { "keys", &quo_form_names, OPT, N_ ("keys whose values the cards show") },
  { "strip", &quo_form_bool, OPT, N_ ("whether the clients' operations appear under the picture") },
  { "controls", &controls_form, OPT, N_ ("sliders or choices that change the run") },
  { "outcomes", &outcomes_form, OPT,
    N_ ("what the lesson says after a control changes; the first match applies") },
  { "links", &links_form, OPT, N_ ("what the student can open at the end of the lesson") },
  { NULL },
};
const QuoForm quo_form_lesson = {
  .kind = QUO_FORM_OBJECT,
  .id = "lesson",
  .keys = lesson_keys,
  .expected = N_ ("an object with “question”"),
};

static const QuoForm entries_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_name,
  .n_min = 1,
  .n_max = 100,
  .expected = N_ ("an array of one or more paths or bundled names"),
};
static const QuoKey chapter_keys[] = {
  { "title", &label_form, REQ },
  { "summary", &quo_form_text, OPT },
  { "lessons", &entries_form, REQ },
  { NULL },
};
static const QuoForm chapter_form = {
  .kind = QUO_FORM_OBJECT,
  .keys = chapter_keys,
  .expected = N_ ("an object with “title” and “lessons”"),
};
static const QuoForm chapters_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &chapter_form,
  .n_min = 1,
  .n_max = 100,
  .expected = N_ ("an array of one or more chapters"),
};
static const QuoForm version_form = {
  .kind = QUO_FORM_INT,
  .min = 1,
  .max = 1,
  .expected = N_ ("1, the only course format that this version of Quorate reads"),
};
static const QuoKey course_keys[] = {
  { "quorate-course", &version_form, REQ },
  { "title", &label_form, REQ },
  { "summary", &quo_form_text, OPT },
  { "chapters", &chapters_form, REQ },
  { NULL },
};
const QuoForm quo_form_course = {
  .kind = QUO_FORM_OBJECT,
  .keys = course_keys,
  .expected = N_ ("an object with “quorate-course”, “title” and “chapters”"),
};
