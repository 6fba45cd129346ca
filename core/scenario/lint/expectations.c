/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks "expect", "story" and "task". */

#include "scenario/lint/lint-private.h"

#include "base/gettext.h"

static void
lint_model (QuoReader *reader, const QuoExpectation *expectation)
{
  if (expectation->what != QUO_MODEL_BOUNDED_TIME && expectation->what != QUO_MODEL_EVENTUAL)
    quo_lint_unused (reader, expectation->json, "within", _ ("this model has no time bound"));
  if (expectation->what != QUO_MODEL_BOUNDED_VERSIONS)
    quo_lint_unused (reader, expectation->json, "versions", _ ("this model has no version bound"));
}

static void
lint_field (QuoReader *reader, const QuoExpectation *expectation)
{
  quo_lint_time_key (reader, expectation->json, "at");
  if (expectation->absent != NULL || (expectation->key == NULL && expectation->value == NULL))
    quo_lint_unused (reader, expectation->json, "column",
                     _ ("this expectation checks whole rows, not a single column"));
}

static void
lint_count (QuoReader *reader, const QuoExpectation *expectation, const QuoJson *count)
{
  int event = expectation->event;

  if (event != QUO_EVENT_SEND && event != QUO_EVENT_DELIVER && event != QUO_EVENT_LOSE)
    {
      quo_lint_unused (reader, count, "from",
                       _ ("this key applies only to messages; for other "
                          "events, use “node”"));
      quo_lint_unused (reader, count, "to",
                       _ ("this key applies only to messages; for other "
                          "events, use “node”"));
    }
  if (!quo_lint_time_key (reader, count, "after") && expectation->after > expectation->before)
    quo_reader_warn (reader, "after-end", quo_json_get (count, "after"),
                     _ ("the time range is empty: “after” is later than “before”"));
}

static void
lint_result (QuoReader *reader, const QuoExpectation *expectation)
{
  static const char *const keys[] = { "value", "fallback", "age" };

  for (guint i = 0; expectation->status == QUO_RESULT_PENDING && i < G_N_ELEMENTS (keys); i++)
    quo_lint_unused (reader, expectation->json, keys[i], _ ("a pending operation has no result"));
}

static void
lint_story (QuoReader *reader)
{
  const QuoJson *story = quo_json_get (reader->scenario->root, "story");

  for (guint i = 0; i < quo_json_length (story); i++)
    {
      const QuoJson *ask = quo_json_get (quo_json_nth (story, i), "ask");

      if (quo_json_get (quo_json_nth (story, i), "set") != NULL)
        continue;
      if (!quo_lint_time_key (reader, quo_json_nth (story, i), "at"))
        quo_lint_time_key (reader, ask, "until");
      if (quo_json_get (ask, "choices") == NULL)
        quo_lint_unused (reader, ask, "answer",
                         _ ("this key applies only to a question that has "
                            "“choices”"));
      lint_count (reader, &g_array_index (reader->scenario->asked, QuoExpectation, i),
                  quo_json_get (ask, "event"));
    }
}

void
quo_lint_expectations (QuoReader *reader)
{
  QuoScenario *scenario = reader->scenario;

  for (guint i = 0; i < scenario->expect->len; i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (scenario, i);

      if (expectation->kind == QUO_EXPECT_MODEL)
        lint_model (reader, expectation);
      else if (expectation->kind == QUO_EXPECT_FIELD)
        lint_field (reader, expectation);
      else if (expectation->kind == QUO_EXPECT_COUNT)
        lint_count (reader, expectation, quo_json_get (expectation->json, "count"));
      else if (expectation->kind == QUO_EXPECT_RESULT)
        lint_result (reader, expectation);
      if (i >= quo_scenario_n_expectations (scenario))
        quo_lint_unused (reader, expectation->json, "scope",
                         /* Translators: completes ““scope” has no effect: …”. */
                         _ ("the goals of an exercise are always checked"));
    }
  lint_story (reader);
}
