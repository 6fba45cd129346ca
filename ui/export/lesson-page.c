/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes the beats of a lesson, and the page around them. lesson.js plays it. */

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/moment.h"
#include "export/defaults-private.h"
#include "export/export-private.h"
#include "export/lesson-private.h"
#include "export/settings.h"
#include "run/narration.h"
#include "scene/metrics-standard.h"
#include "trace/thing.h"

#include <string.h>

/* Frames a second. The page computes the pictures between them. */
#define RATE     20
#define RATE_MIN 6

/* With more beats than this, the rate drops. */
#define SMOOTH_BEATS_MAX 30

/* A question about more nodes is answered only in the picture. */
#define NODE_BUTTONS_MAX 9

/* The row ends with the injected bugs of @run, unless that is NULL. */
static void
close_beat (QuoLessonPage *self, QuoRun *run, const char *remark)
{
  if (remark != NULL)
    quo_markup_put (self->words, "<span class=\"remark\" dir=\"auto\">%s</span>", remark);
  if (run != NULL)
    quo_lesson_put_bugs (self->words, run);
  g_string_append (self->words, "</div>\n</div>\n");
}

/* Says where the exercise can be solved. */
static void
close_exercise (QuoLessonPage *self, QuoRun *run)
{
  const char *remark = _ ("This exercise is interactive in Quorate’s desktop application.");

  if (self->run_link != NULL)
    quo_markup_put (self->words, "<a class=\"button solve\" href=\"%s\">%s</a>", self->run_link,
                    _ ("Solve This Exercise"));
  close_beat (self, run, self->run_link == NULL ? remark : NULL);
}

/* Before the answer, each choice is a button. After it, only the right ones are named. */
static void
put_choice (QuoLessonPage *self,
            QuoLessonBeat *beat,
            guint key,
            QuoRichText *text,
            gboolean is_right)
{
  gboolean is_asked = beat->staging.is_question;

  if (is_asked)
    quo_markup_put (self->words, "<button class=\"button\" data-is=\"%s\"><kbd>%u</kbd>",
                    is_right ? "right" : "wrong", key);
  if (is_asked || is_right)
    {
      g_string_append (self->words, "<span");
      quo_lesson_put_text (self->words, beat, text);
      g_string_append (self->words, is_asked ? "</span></button>\n" : "</span>\n");
    }
}

static void
put_choices (QuoLessonPage *self, QuoLessonBeat *beat)
{
  QuoRun *run = beat->run;
  const QuoStoryQuestion *question = beat->question;
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run)), key = 0;

  for (guint i = 0; question->kind == QUO_ASK_CHOICE && question->answers[i] != NULL; i++)
    {
      g_autoptr (QuoRichText) text
        = quo_rich_text_new_for_choice (quo_run_scenario (run), beat->step, i);

      put_choice (self, beat, ++key, text, i == question->right);
    }
  if (question->kind != QUO_ASK_NODE || (beat->staging.is_question && n_nodes > NODE_BUTTONS_MAX))
    return;
  for (guint i = 0; i < n_nodes; i++)
    {
      char buffer[32];
      g_autofree char *name = g_strdup (quo_trace_label (quo_run_trace (run), i, buffer));
      QuoTextSpan span = { QUO_TEXT_SPAN_NODE, 0, (guint) strlen (name), (int) i };

      if (!quo_staging_is_absent (&beat->staging, i))
        put_choice (self, beat, ++key, &(QuoRichText){ name, &span, 1 },
                    quo_lesson_page_is_answer (self, beat,
                                               quo_thing_id (QUO_THING_PARTICIPANT, i)));
    }
}

static void
put_verdict (QuoLessonPage *self, QuoLessonBeat *beat)
{
  g_string_append (self->words, "<b class=\"if-right mark-good\">");
  quo_lesson_put_sign (self->words, QUO_LESSON_GOOD);
  quo_markup_put (self->words, "%s</b><b class=\"if-wrong mark-bad\">", C_ ("answer", "Correct"));
  quo_lesson_put_sign (self->words, QUO_LESSON_BAD);
  quo_markup_put (self->words, "%s</b>", _ ("Incorrect"));
  if (beat->question->kind != QUO_ASK_EVENT)
    quo_markup_put (self->words, "<span class=\"remark\">%s</span>", _ ("The correct answer is:"));
  put_choices (self, beat);
}

static void
put_question (QuoLessonPage *self, QuoLessonBeat *beat)
{
  quo_lesson_page_open_beat (self, &(QuoShot){ beat }, beat->text, beat->number, "",
                             C_ ("question", "Skip"));
  put_choices (self, beat);
  close_beat (self, beat->run,
              beat->question->kind == QUO_ASK_CHOICE ? beat->setting
                                                     : _ ("Select your answer in the picture."));
}

/* A checker's step shows its puzzle before the solution. With controls, each outcome has both. */
static gboolean
put_beat (QuoLessonPage *self, QuoLessonBeat *beat, GError **error)
{
  g_autoptr (QuoBoard) board = quo_lesson_page_new_board (self, beat->run, beat->told->check);
  const char *remark
    = board != NULL ? _ ("This step is interactive in Quorate’s desktop application.") : NULL;
  gboolean is_answer = beat->kind == QUO_LESSON_BEAT_ANSWER;
  gboolean is_puzzle = board != NULL && !beat->told->has_controls;

  quo_lesson_page_open_beat (self, &(QuoShot){ beat, board, !is_puzzle, beat->told->has_controls },
                             beat->text, beat->number, is_answer ? "-answer" : "",
                             is_puzzle ? _ ("Show Solution") : NULL);
  if (is_answer)
    put_verdict (self, beat);
  if (beat->told->has_controls && !quo_lesson_page_put_controls (self, beat, error))
    return FALSE;
  if (beat->setting != NULL && !beat->told->has_controls)
    quo_markup_put (self->words, "<b class=\"remark\" dir=\"auto\">%s</b>", beat->setting);
  /* With controls, each outcome names its own bugs. */
  close_beat (self, beat->told->has_controls ? NULL : beat->run, is_puzzle ? remark : NULL);
  if (is_puzzle)
    {
      g_autofree char *solution = quo_board_reveal (board);
      g_autoptr (QuoRichText) text
        = quo_rich_text_new_plain (quo_run_scenario (beat->run), solution);

      quo_lesson_page_open_beat (self, &(QuoShot){ beat, board, TRUE }, text, beat->number,
                                 "-solution", NULL);
      close_beat (self, beat->run, remark);
    }
  return TRUE;
}

/* Lists the actions that @solved adds or moves. Returns the time of the first. */
static QuoTime
describe_solution (QuoScenario *scenario, QuoRun *solved, GString *out)
{
  QuoScenario *script = quo_run_scenario (solved);
  QuoTime first = quo_run_end (solved);
  g_autoptr (GArray) changed = quo_scenario_changed_actions (script, scenario);

  quo_each (const guint, nth, changed)
    {
      g_autofree char *action = quo_scenario_action_text (script, *nth);
      QuoTime at = quo_scenario_action_time (script, *nth);
      g_autofree char *time = quo_moment_text (solved, at, 6);

      /* TRANSLATORS: a time and an action of a script, as in “At 125 ms: isolate C.” */
      g_string_append_printf (out, _ ("At %s: %s."), time, action);
      g_string_append_c (out, ' ');
      first = MIN (first, at);
    }
  return first;
}

/* Returns one beat, which plays @solved from @start to its end with the subject of @last. */
static QuoLessonBeats *
play_on (QuoLessonPage *self, QuoLessonBeat *last, QuoRun *solved, QuoTime start)
{
  QuoLessonOutcome *outcome = g_new0 (QuoLessonOutcome, 1);
  g_auto (QuoPassage) passage = { 0 };

  quo_passage_init (&passage, solved, last->step);
  passage.from = outcome->from = MAX (start - 1, 0);
  passage.to = outcome->hold = quo_run_end (solved);
  outcome->index = -1;
  outcome->text = quo_rich_text_new_plain (quo_run_scenario (solved), "");
  outcome->look_at = g_new0 (char *, 1);
  outcome->relevance = quo_relevance_new_for_passage (solved, &passage);
  return quo_lesson_beats_new_for_outcome (self->beats, last->step, solved, outcome);
}

/* Without a narration, the picture is the last turning point of the solved run. */
static gboolean
put_solution (QuoLessonPage *self, QuoLessonBeat *last, QuoRun *solved, GError **error)
{
  QuoScenario *scenario = quo_run_scenario (quo_lesson_beats_run (self->beats));
  g_autoptr (GString) words = g_string_new (NULL);
  QuoTime start = describe_solution (scenario, solved, words);
  const char *because = quo_scenario_task_because (scenario);
  g_autoptr (QuoRichText) text = *because != '\0' ? quo_rich_text_new (scenario, because)
                                                  : quo_rich_text_new_plain (scenario, words->str);
  g_autoptr (QuoLessonBeats) beats
    = quo_lesson_beats_are_narrated (self->beats)
        ? play_on (self, last, solved, quo_scenario_task_view (scenario) != NULL ? 0 : start)
        : quo_lesson_beats_new_for_export (solved, self->metrics, 0, 0, error);

  if (beats == NULL)
    return FALSE;

  QuoShot shot = { quo_lesson_beats_nth (beats, quo_lesson_beats_count (beats) - 1) };

  quo_lesson_page_open_beat (self, &shot, text, last->number + 1, "-solution", NULL);
  if (*because != '\0')
    quo_markup_put (self->words, "<span dir=\"auto\">%s</span>", words->str);
  for (guint i = 0; *because == '\0' && i < quo_run_n_goals (solved); i++)
    {
      const QuoOutcome *goal = quo_run_goal (solved, i);
      g_autofree char *path = g_strdup_printf ("/task/conditions/%u", i);
      g_autofree char *own = quo_scenario_value_text (scenario, path);

      g_string_append (self->words, "<span>");
      quo_lesson_put_sign (self->words, QUO_LESSON_GOOD);
      quo_markup_put (self->words, "<span dir=\"auto\">%s</span></span>",
                      own != NULL && *own != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", own)
                                                  : goal->text);
    }
  close_exercise (self, solved);
  return TRUE;
}

/* An exercise is one more step: its task, and then its solution if it has one that works. */
static gboolean
put_exercise (QuoLessonPage *self, QuoScenario *scenario, GError **error)
{
  QuoLessonBeat *last
    = quo_lesson_beats_nth (self->beats, quo_lesson_beats_count (self->beats) - 1);
  const QuoTask *task = quo_scenario_task (scenario);
  g_autoptr (QuoRichText) text = quo_rich_text_new_plain (scenario, task->text);
  g_autoptr (QuoScenario) solution = quo_scenario_with_solution (scenario, error);
  g_autoptr (QuoRun) solved
    = solution != NULL ? quo_export_simulate (solution, self->options, error) : NULL;

  if (solved == NULL || !quo_export_investigate (solved, self->options, error))
    return FALSE;

  gboolean has_solution = solution != scenario && quo_run_is_solved (solved);

  if (solution != scenario && !has_solution)
    g_strv_builder_add (self->omissions,
                        _ ("The solution was omitted because it does not solve the exercise."));
  quo_lesson_page_open_beat (self, &(QuoShot){ last, .is_still = TRUE }, text, last->number + 1, "",
                             has_solution ? _ ("Show Solution") : NULL);
  if (task->hint != NULL)
    quo_markup_put (self->words,
                    "<details><summary>%s</summary><div dir=\"auto\">%s</div></details>",
                    _ ("Hint"), task->hint);
  close_exercise (self, last->run);
  return !has_solution || put_solution (self, last, solved, error);
}

static void
put_header (GString *out, const char *title, const QuoLessonPlace *place)
{
  quo_markup_put (out,
                  "<body class=\"lesson\" data-page=\"%s\">\n<header>"
                  "<a href=\"index.html\" data-page=\"index\">‹ %s</a><b dir=\"auto\">%s</b>"
                  "<small>%s</small>",
                  place->name, _ ("Course"), title, place->where);
  if (place->run != NULL)
    quo_markup_put (out, "<a id=\"change\" href=\"%s\" data-pattern=\"%s\">%s</a>", place->run,
                    place->run_pattern, _ ("Change This Run"));
  g_string_append (out, "</header>\n");
}

static void
put_top (QuoLessonPage *self, GString *out, const char *heading, const QuoLessonPlace *place)
{
  QuoRun *run = quo_lesson_beats_run (self->beats);
  const char *title
    = heading != NULL || *quo_run_title (run) == '\0' ? heading : quo_export_run_title (run);

  heading = heading != NULL ? heading : quo_lesson_beats_title (self->beats);
  title = title != NULL ? title : heading;
  quo_markup_put_head (out, title, self->options->theme);
  quo_markup_put_lesson_style (out, self->options->theme);
  if (place != NULL)
    put_header (out, title, place);
  else
    g_string_append (out, "<body class=\"lesson\">\n");
  quo_markup_put (out,
                  "<main>\n<h1 dir=\"auto\">%s</h1>\n<div id=\"pane\">"
                  "<svg id=\"picture\" class=\"quorate\" role=\"group\" "
                  "viewBox=\"0 0 %.0f %.0f\" data-frames=\"%u\">\n",
                  heading, quo_scene_get_width (self->poster), quo_scene_get_height (self->poster),
                  self->n_frames);
  quo_scene_set_title (self->poster, "");
  quo_reel_write (self->reel, self->poster, NULL, out);
  g_string_append_printf (out, "%s</svg></div>\n</main>\n", self->targets->str);
}

static void
put_bottom (QuoLessonPage *self, GString *out, guint n_steps, QuoLessonPlace *place)
{
  quo_markup_put (out, "<footer>\n<nav id=\"track\" aria-label=\"%s\" style=\"--steps:%u\">",
                  _ ("Steps"), n_steps);
  for (guint i = 1; i <= n_steps; i++)
    {
      g_autofree char *label = g_strdup_printf (_ ("Step %u of %u"), i, n_steps);

      quo_markup_put (out, "<a href=\"#step-%u\" aria-label=\"%s\" title=\"%s\"%s></a>",
                      quo_lesson_page_step_id (self, i - 1), label, label,
                      n_steps > SMOOTH_BEATS_MAX ? " tabindex=-1" : "");
    }
  g_string_append_printf (out, "</nav>\n%s", self->words->str);
  quo_markup_put (
    out,
    "<div id=\"buttons\">\n"
    "<button id=\"play\" class=\"button\" data-play=\"%s\" data-pause=\"%s\"></button>\n"
    "<button id=\"previous\" class=\"button\">%s</button>\n"
    "<button id=\"next\" class=\"button\" data-next=\"%s\"></button>\n",
    C_ ("animation", "Play"), C_ ("animation", "Pause"), C_ ("step", "Previous"),
    C_ ("step", "Next"));
  if (place != NULL)
    place->link_at = out->len;
  quo_markup_put (out,
                  "</div>\n<noscript>%s</noscript>\n</footer>\n"
                  "<div id=\"said\" class=\"spoken\" role=\"status\"></div>\n",
                  _ ("This lesson needs JavaScript."));
  if (place != NULL)
    quo_markup_put_resource (out, "course.js");
  quo_markup_put_resource (out, "player.js");
  quo_markup_put_resource (out, "lesson.js");
  g_string_append (out, "</body>\n</html>\n");
}

static GString *
write_page (QuoLessonPage *self, const QuoPicture *picture, QuoLessonPlace *place, GError **error)
{
  QuoScenario *scenario = quo_run_scenario (quo_lesson_beats_run (self->beats));
  gboolean is_exercise = quo_lesson_beats_task (self->beats) != NULL;
  guint n = quo_lesson_beats_count (self->beats);

  self->rate = CLAMP (RATE * SMOOTH_BEATS_MAX / n, RATE_MIN, RATE);
  for (guint i = 0; i < n; i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (self->beats, i);

      self->done = (double) i / n;
      if (quo_export_is_stopped (self->options, self->done, error))
        return NULL;
      if (beat->staging.is_question)
        put_question (self, beat);
      else if (!put_beat (self, beat, error))
        return NULL;
    }
  if ((is_exercise && !put_exercise (self, scenario, error))
      || quo_export_is_stopped (self->options, 1, error))
    return NULL;

  GString *out = g_string_new (NULL);

  put_top (self, out, picture->title, place);
  put_bottom (self, out, quo_lesson_beats_n_steps (self->beats) + (is_exercise ? 1 : 0), place);
  return out;
}

/**
 * quo_export_lesson_page:
 * @request: its options and its picture's title are used
 * @place: (nullable): %NULL for a page that stands alone
 * @omissions: gets what the pictures leave out
 *
 * The same run gives the same bytes.
 *
 * Returns: (transfer full) (nullable): the page; %NULL with @error set if a setting of the controls
 *   or the exercise's solution is invalid, or the export is cancelled
 */
GString *
quo_export_lesson_page (const QuoExportRequest *request,
                        QuoLessonBeats *beats,
                        QuoLessonPlace *place,
                        GStrvBuilder *omissions,
                        GError **error)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoReel) reel = quo_reel_new (request->options.theme);
  g_autoptr (GHashTable) fits = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr (GString) targets = g_string_new (NULL);
  g_autoptr (GString) words = g_string_new (NULL);
  g_autoptr (GString) form = g_string_new (NULL);
  QuoLessonPage self = { &request->options,
                         beats,
                         metrics,
                         omissions,
                         .reel = reel,
                         .fits = fits,
                         .targets = targets,
                         .words = words,
                         .form = form,
                         .run_link = place != NULL ? place->run : NULL };

  quo_metrics_assume_standard_font (metrics);
  quo_reel_measure_texts (reel);

  GString *page = write_page (&self, &request->picture, place, error);

  g_clear_pointer (&self.poster, quo_scene_unref);
  return page;
}

/* Writes the page to the request's path, or else into memory. */
gboolean
quo_export_lesson (const QuoExportRequest *request,
                   QuoLessonBeats *beats,
                   QuoExportResult *result,
                   GError **error)
{
  g_autoptr (GStrvBuilder) omissions = g_strv_builder_new ();
  GString *page = quo_export_lesson_page (request, beats, NULL, omissions, error);
  g_autoptr (GBytes) bytes = page != NULL ? g_string_free_to_bytes (page) : NULL;

  if (bytes == NULL
      || (request->path != NULL
          && !quo_export_write_file (request->path, &request->options, bytes, error)))
    return FALSE;
  g_strfreev (result->omissions);
  result->omissions = g_strv_builder_end (omissions);
  if (request->path != NULL)
    result->paths = g_strdupv ((char *[]){ (char *) request->path, NULL });
  else
    result->bytes = g_steal_pointer (&bytes);
  return TRUE;
}
