/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "story" and "task": what a viewer is told, is asked, and has to bring about. */

#include "base/gettext.h"
#include "find/find.h"
#include "scenario/captions.h"
#include "scenario/form/form-private.h"
#include "scenario/lesson-private.h"
#include "scenario/rich-text.h"
#include "scenario/view.h"

#include <string.h>

/* Returns @text without the marks of a lesson. The scenario owns the result. */
const char *
quo_reader_narration (QuoReader  *reader,
                      const char *text)
{
  char *plain;

  if (quo_json_get (reader->scenario->root, "lesson") == NULL)
    return text;
  plain = quo_marked_text_strip (text);
  g_ptr_array_add (reader->scenario->owned, plain);

  return plain;
}

/* Returns the strings of @array, which may be NULL, and then NULL. The scenario owns the list. */
const char **
quo_reader_texts (QuoReader     *reader,
                  const QuoJson *array)
{
  const char **texts = g_new0 (const char *, quo_json_length (array) + 1);

  for (guint i = 0; i < quo_json_length (array); i++)
    texts[i] = quo_json_text (quo_json_nth (array, i));
  g_ptr_array_add (reader->scenario->owned, texts);

  return texts;
}

static gboolean
read_nodes (QuoReader     *reader,
            const QuoJson *nodes)
{
  for (guint i = 0; i < quo_json_length (nodes); i++)
    {
      const QuoJson *name = quo_json_nth (nodes, i);
      guint participant;

      if (!quo_reader_participant (reader, name, &participant))
        return FALSE;
      if (participant >= reader->scenario->n_nodes)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, name,
                                _("expected a node, found the client “%s”"),
                                quo_json_text (name));
    }

  return TRUE;
}

/* The answer has to be one of the choices. */
static gboolean
read_choice (QuoReader     *reader,
             const QuoJson *ask,
             QuoStoryQuestion   *question)
{
  const QuoJson *answer = quo_json_get (ask, "answer");

  if (answer == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, ask,
                            _("“answer” is required to identify the correct choice"));
  for (guint i = 0; question->answers[i] != NULL; i++)
    if (strcmp (question->answers[i], quo_json_text (answer)) == 0)
      {
        question->right = i;
        return TRUE;
      }

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, answer,
                          _("“%s” is not one of the choices"), quo_json_text (answer));
}

/* Reads the question of a story's step, if it has one. */
static gboolean
read_question (QuoReader     *reader,
               const QuoJson *value,
               QuoStoryStep  *step)
{
  const QuoJson *ask = quo_json_get (value, "ask");
  const QuoJson *nodes = quo_json_get (ask, "nodes");
  const QuoJson *event = quo_json_get (ask, "event");
  const QuoJson *answers = nodes != NULL ? nodes : quo_json_get (ask, "choices");
  QuoStoryQuestion *question = &step->question;
  QuoExpectation asked = { 0 };

  if (ask == NULL)
    {
      g_array_append_val (reader->scenario->asked, asked);
      return TRUE;
    }

  guint n = quo_json_length (answers);
  const char **texts = quo_reader_texts (reader, answers);

  *question = (QuoStoryQuestion) {
    .kind = nodes != NULL ? QUO_ASK_NODE
            : event != NULL ? QUO_ASK_EVENT : QUO_ASK_CHOICE,
    .answers = texts,
    .until = quo_json_get_time (ask, "until", step->at),
    .because = quo_reader_narration (reader, quo_reader_prose (ask, "because")),
  };

  gboolean is_right = event == NULL || quo_reader_counted (reader, event, &asked);

  g_array_append_val (reader->scenario->asked, asked);
  if (!is_right)
    return FALSE;
  if (question->until < step->at)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE,
                            quo_json_get (ask, "until"),
                            _("the time of the answer must not be earlier than the question"));
  if (question->kind == QUO_ASK_NODE)
    return read_nodes (reader, nodes);

  if (question->kind == QUO_ASK_CHOICE)
    {
      if (!read_choice (reader, ask, question))
        return FALSE;
      /* The choices are translated only now, after the answer was found among them. */
      for (guint i = 0; i < n; i++)
        if (*texts[i] != '\0')
          texts[i] = quo_reader_narration (reader,
                                           g_dpgettext2 (GETTEXT_PACKAGE, "scenario", texts[i]));
    }

  return TRUE;
}

static gboolean
check_moves (QuoReader     *reader,
             const QuoJson *task)
{
  const QuoJson *moves = quo_json_get (task, "moves");
  const QuoJson *given = quo_json_get (task, "given");
  guint n_actions
    = quo_json_length (given != NULL ? given : quo_json_get (reader->scenario->root, "script"));

  if (moves != NULL && quo_json_get (task, "show") == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, moves,
                            _("“moves” requires “show”, the view in which actions are dragged"));
  for (guint i = 0; i < quo_json_length (moves); i++)
    if (!g_regex_match_simple ("^script\\.\\d+\\.at$", quo_json_key (moves, i), 0, 0)
        || g_ascii_strtoull (quo_json_key (moves, i) + strlen ("script."), NULL, 10) >= n_actions)
      return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, quo_json_nth (moves, i),
                              _("“%s” is not the time of an action, such as “script.0.at”"),
                              quo_json_key (moves, i));

  return quo_reader_view (reader, quo_json_get (task, "show"));
}

static gboolean
check_allows (QuoReader     *reader,
              const QuoJson *allows)
{
  for (guint i = 0; i < quo_json_length (allows); i++)
    {
      const QuoJson *id = quo_json_nth (allows, i);

      if (quo_keyword_find (&reader->protocol->declaration, QUO_KEYWORDS_ACTION,
                            quo_json_text (id)) == NULL)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, id,
                                _("“%s” is not an action of this protocol"), quo_json_text (id));
    }

  return TRUE;
}

/* Appends the task's goals to the expectations, which must have been read. */
gboolean
quo_reader_task (QuoReader *reader)
{
  QuoScenario *scenario = reader->scenario;
  const QuoJson *task = quo_json_get (scenario->root, "task");
  const QuoJson *solved = quo_json_get (task, "solved");
  const QuoJson *conditions = quo_json_get (task, "conditions");

  if (task == NULL)
    return TRUE;
  if (quo_json_length (solved) == 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, solved,
                            _("an exercise must have at least one expectation in “solved”"));
  if (conditions != NULL && quo_json_length (conditions) != quo_json_length (solved))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, conditions,
                            _("“conditions” must have one description for each expectation in "
                              "“solved”"));

  scenario->task = (QuoTask) {
    .text = quo_reader_prose (task, "text"),
    .hint = quo_json_get (task, "hint") != NULL ? quo_reader_prose (task, "hint") : NULL,
    .n_faults_max = (guint) quo_reader_int (task, "faults", 0),
  };
  for (guint i = 0; i < quo_json_length (solved); i++)
    {
      gboolean is_right = quo_reader_expect_one (reader, quo_json_nth (solved, i),
                                                 scenario->expect);

      scenario->n_goals++;
      if (!is_right)
        return FALSE;
    }

  return check_allows (reader, quo_json_get (task, "allows")) && check_moves (reader, task);
}

gboolean
quo_reader_view (QuoReader     *reader,
                 const QuoJson *view)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  g_autoptr (GString) offered = g_string_new (NULL);

  if (view == NULL || quo_view_is_offered (quo_json_text (view), declaration))
    return TRUE;

  for (guint i = 0; quo_view_ids[i] != NULL; i++)
    if (quo_view_is_offered (quo_view_ids[i], declaration))
      g_string_append_printf (offered, "%s%s", offered->len > 0 ? ", " : "",
                              quo_view_ids[i]);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, view,
                          _("%s has no view “%s”; available views: %s"), declaration->id,
                          quo_json_text (view), offered->str);
}

/* Returns a trace without events that has the scenario's protocol and participants. */
static QuoTrace *
new_empty_trace (QuoReader *reader)
{
  QuoScenario *scenario = reader->scenario;
  g_autoptr (QuoNames) names = quo_names_new ();
  QuoTrace *trace = quo_trace_new (&reader->protocol->declaration, names, scenario->n_nodes,
                                   scenario->clients->len);

  quo_trace_set_prefix (trace, scenario->prefix);
  for (guint i = scenario->prefix != NULL ? scenario->n_nodes : 0;
       i < scenario->n_nodes + scenario->clients->len; i++)
    {
      g_autofree char *name = quo_scenario_participant (scenario, i);

      quo_trace_set_label (trace, i, name);
    }

  return trace;
}

/* Checks a filter against the protocol and the participants. @trace is made on first use. */
gboolean
quo_reader_filter (QuoReader     *reader,
                   const QuoJson *value,
                   QuoTrace     **trace)
{
  g_autoptr (GError) error = NULL;

  if (*trace == NULL)
    *trace = new_empty_trace (reader);

  g_autoptr (QuoFind) filter = quo_find_new (quo_json_text (value), *trace, NULL, &error);

  return filter != NULL || quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                                            _("invalid filter. %s"), error->message);
}

static gboolean
check_focus (QuoReader     *reader,
             const QuoJson *focus,
             QuoTrace     **trace)
{
  /* A sweep reads the tree again for each seed, which no filter depends on. */
  for (guint i = 0; !reader->has_valid_form && i < quo_json_length (focus); i++)
    {
      const QuoJson *value = quo_json_nth (focus, i);
      const char *text = quo_json_text (value);

      if (text[strspn (text, " \t\n\r\f")] == '\0')
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, value,
                                _("a filter must not be empty; “\"focus\": []” selects no "
                                  "message"));
      if (!quo_reader_filter (reader, value, trace))
        return FALSE;
    }

  return TRUE;
}

/* Checks "focus", "look-at" and "rule" in @object, which may be NULL. */
gboolean
quo_reader_subject (QuoReader     *reader,
                    const QuoJson *object,
                    QuoTrace     **trace)
{
  const QuoJson *names = quo_json_get (object, "look-at");

  if (!check_focus (reader, quo_json_get (object, "focus"), trace))
    return FALSE;
  for (guint i = 0; i < quo_json_length (names); i++)
    {
      const QuoJson *name = quo_json_nth (names, i);
      QuoSelector selector;
      guint participant;

      if (quo_json_text (name)[0] == '@' ? !quo_reader_selector (reader, name, &selector)
                                         : !quo_reader_participant (reader, name, &participant))
        return FALSE;
    }

  return quo_reader_rule (reader, quo_json_get (object, "rule"));
}

static gboolean
check_anchor (QuoReader     *reader,
              const QuoJson *moment,
              QuoTrace     **trace)
{
  const QuoJson *filter = quo_anchor_filter (moment);
  const QuoJson *actor = quo_json_get (quo_json_get (moment, "cause"), "node");
  guint index;

  /* Reading the name makes it follow a renaming. A caption may outlive the participant. */
  if (actor != NULL && quo_scenario_find (reader->scenario, quo_json_text (actor)) >= 0
      && !quo_reader_participant (reader, actor, &index))
    return FALSE;
  if (filter == NULL || reader->has_valid_form
      || quo_json_truth (quo_json_get (moment, "unchecked")))
    return TRUE;
  if (quo_json_text (filter)[strspn (quo_json_text (filter), " \t\n\r\f")] == '\0')
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, filter,
                            _("the filter of an anchor must not be empty"));

  return quo_reader_filter (reader, filter, trace);
}

/* An anchor that is not valid has no match, and is ignored. */
static void
read_hidden_steps (QuoReader *reader,
                   QuoTrace **trace)
{
  const QuoJson *anchors = quo_json_get (reader->scenario->root, QUO_HIDDEN_STEPS);
  QuoReader lenient = *reader;

  lenient.error = NULL;
  for (guint i = 0; i < quo_json_length (anchors); i++)
    check_anchor (&lenient, quo_json_nth (anchors, i), trace);
}

gboolean
quo_reader_story (QuoReader *reader)
{
  const QuoJson *story = quo_json_get (reader->scenario->root, "story");
  g_autoptr (QuoTrace) trace = NULL;

  read_hidden_steps (reader, &trace);
  for (guint i = 0; i < quo_json_length (story); i++)
    {
      const QuoJson *value = quo_json_nth (story, i);
      QuoStoryStep step = {
        .at = quo_json_get_time (value, "at", 0),
        .text = quo_reader_narration (reader, quo_reader_prose (value, "text")),
        .look_at = quo_reader_texts (reader, quo_json_get (value, "look-at")),
        .show = quo_reader_text (value, "show", NULL),
      };

      /* These are pictures of lessons, not views of the window. */
      if (g_strcmp0 (step.show, "ladder") == 0 || g_strcmp0 (step.show, "decision-tree") == 0
          || g_strcmp0 (step.show, "settings-tree") == 0)
        step.show = NULL;

      /* A step with “set” may name what only its own run has, so controls.c reports its errors. */
      QuoReader lenient = *reader;
      QuoReader *own = quo_json_get (value, "set") != NULL ? &lenient : reader;
      const QuoJson *ask = quo_json_get (value, "ask");

      lenient.error = NULL;

      gboolean is_valid = read_question (own, value, &step)
                          && (step.show == NULL
                              || quo_reader_view (own, quo_json_get (value, "show")))
                          && quo_reader_subject (own, value, &trace)
                          && quo_reader_subject (own, ask, &trace)
                          && check_anchor (own, quo_json_get (value, "at"), &trace)
                          && check_anchor (own, quo_json_get (value, "from"), &trace)
                          && check_anchor (own, quo_json_get (ask, "until"), &trace);

      if (!is_valid && own == reader)
        return FALSE;
      if (!is_valid)
        step.show = NULL;
      g_array_append_val (reader->scenario->story, step);
    }

  return TRUE;
}
