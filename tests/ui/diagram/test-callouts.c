/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../../common/sample.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/shared/style/problem-style.h"

#include "fixture.h"

#include <stdio.h>
#include <string.h>

/* P1 commits on its own when the coordinator's ABORT is lost: the lost message and the
 * votes are what proves that two invariants are broken. */
static const char impatient_json[] =
  "{ \"quorate\": 1, \"protocol\": \"two-phase-commit\", \"until\": \"2s\", \"seed\": 1,"
  "  \"fault\": \"commit-on-timeout\", \"options\": { \"no-voter\": \"P2\" },"
  "  \"nodes\": [{ \"id\": \"C\" }, { \"id\": \"P1\" }, { \"id\": \"P2\" }],"
  "  \"network\": { \"latency\": \"5ms\" },"
  "  \"clients\": [{ \"id\": \"a\", \"at\": \"C\" }],"
  "  \"script\": ["
  "    { \"at\": \"10ms\", \"do\": \"write\", \"client\": \"a\", \"value\": \"1\" },"
  "    { \"at\": \"10ms\", \"do\": \"drop\", \"message\": { \"kind\": \"ABORT\", \"to\": \"P1\" } }"
  "  ] }";

typedef struct
{
  double left, top, right, bottom;
} Box;

/* Boxes of callouts and of the story, from what the scene says of itself. */
static guint
find_boxes (const char *scene,
            Box        *ret_boxes,
            guint       n_max)
{
  g_auto(GStrv) lines = g_strsplit (scene, "\n", -1);
  guint n = 0;

  for (guint i = 0; lines[i] != NULL && n < n_max; i++)
    {
      double x, y, width, height;
      char style[16];
      if (sscanf (g_strstrip (lines[i]), "rectangle %15s %lf,%lf %lf,%lf", style, &x, &y,
                  &width, &height) == 5 && width > 60 && strstr ("bad warn note", style))
        ret_boxes[n++] = (Box) { x, y, x + width, y + height };
    }
  return n;
}

/* Whether a line from one point to another passes through the box, by stepping along. */
static gboolean
crosses (const Box *box,
         double     x1,
         double     y1,
         double     x2,
         double     y2)
{
  if (MAX (x1, x2) < box->left || MAX (y1, y2) < box->top || MIN (y1, y2) > box->bottom)
    return FALSE;
  for (guint i = 0; i <= 1000; i++)
    {
      double x = x1 + (x2 - x1) * i / 1000, y = y1 + (y2 - y1) * i / 1000;
      if (x > box->left + 1 && x < box->right - 1 && y > box->top + 1 && y < box->bottom - 1)
        return TRUE;
    }
  return FALSE;
}

/* Returns how many boxes there are. What is below @height is not in sight. */
static guint
check_boxes (const char *name,
             const char *scene,
             double      height)
{
  Box boxes[100];
  guint n = find_boxes (scene, boxes, G_N_ELEMENTS (boxes));
  g_auto(GStrv) lines = g_strsplit (scene, "\n", -1);

  for (guint b = 0; b < n; b++)
    {
      boxes[b].top = MAX (boxes[b].top, 34);
      boxes[b].bottom = MIN (boxes[b].bottom, height);
    }
  for (guint l = 0; lines[l] != NULL; l++)
    {
      double x1, y1, x2, y2;
      const char *line = g_strstrip (lines[l]);
      const char *points = strchr (line, ',');
      if (!g_str_has_prefix (line, "line message") || points == NULL)
        continue;
      while (points[-1] != ' ')
        points--;
      g_assert_cmpint (sscanf (points, "%lf,%lf %lf,%lf", &x1, &y1, &x2, &y2), ==, 4);
      for (guint b = 0; b < n; b++)
        if (crosses (&boxes[b], x1, y1, x2, y2))
          g_error ("%s: a box covers: %s", name, line);
    }
  return n;
}

static void
callout_covers_no_message (void)
{
  g_autoptr(QuoRun) run = fixture_run (impatient_json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);

  /* Even rows, folded ones, and to scale. */
  for (guint i = 0; i < 3; i++)
    {
      QuoView view = { .viewport.width = 620,
                       .viewport.height = 0,
                       .viewport.zoom = 1,
                       .content.is_whole = TRUE,
                       .content.is_picture = TRUE,
                       .content.lowest = i == 1 ? QUO_LEVEL_CONTEXT : QUO_LEVEL_ROUTINE,
                       .content.is_to_scale = i == 2 };
      double width;
      quo_diagram_extent (diagram, &view, &width, &view.viewport.height);
      g_autofree char *scene = fixture_draw_text (diagram, &view);
      g_assert_cmpuint (check_boxes ("impatient", scene, view.viewport.height), ==, 2);
      g_assert_cmpuint (fixture_count (scene, "line message"), >=, 8);
    }
}

/* The reply to bob's dirty read, in the scenario of that mistake. */
static void
wrong_answer_is_not_drawn_like_a_right_one (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("chain-replication-dirty-read");
  g_autoptr(QuoProblems) problems = quo_problems_new (run);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view = { .viewport.width = 1000,
                   .viewport.height = 1400,
                   .viewport.zoom = 1,
                   .content.is_whole = TRUE,
                   .content.is_picture = TRUE,
                   .content.lowest = QUO_LEVEL_CONTEXT };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  guint n_right = 0, n_wrong = 0;

  g_assert_cmpuint (quo_problems_count (problems), >, 0);
  const QuoProblem *problem = quo_problems_nth (problems, 0);
  g_assert_cmpuint (problem->reply, !=, QUO_NO_EVENT);
  g_assert_true (quo_problems_answer (problems, problem->invoke) == problem);
  g_assert_cmpint (quo_problem_style (problem), ==, QUO_STYLE_BAD);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);
      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_LINE ||
          quo_thing_kind (id) != QUO_THING_EVENT)
        continue;
      gboolean is_wrong = quo_thing_index (id) == problem->reply;
      n_wrong += is_wrong && quo_scene_get_style (scene, i) == QUO_STYLE_BAD;
      n_right += !is_wrong && quo_scene_get_style (scene, i) == QUO_STYLE_MESSAGE_REPLY;
    }
  g_assert_cmpuint (n_wrong, ==, 1);
  g_assert_cmpuint (n_right, >, 3);
  g_autofree char *text = quo_scene_to_text (scene);
  g_assert_cmpuint (fixture_count (text, "text bad .*\"✗ "), ==, 1);
}

/* What a checker finds later comes in by the same way. */
static void
problem_from_elsewhere_is_called_out (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr(QuoProblems) problems = quo_problems_new (run);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  guint32 invoke = 0;

  while (quo_trace_kind (trace, invoke) != QUO_EVENT_INVOKE ||
         quo_trace_peer (trace, invoke) == QUO_NO_EVENT)
    invoke++;
  quo_problems_add (problems, quo_trace_peer (trace, invoke), "not linearizable",
                    "it returned before it was asked for");
  QuoView view = { .viewport.width = 900,
                   .viewport.height = 3000,
                   .viewport.zoom = 1,
                   .content.is_whole = TRUE,
                   .content.is_picture = TRUE,
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.problems = problems };
  g_autofree char *scene = fixture_draw_text (diagram, &view);
  g_assert_cmpuint (fixture_count (scene, "^ *rectangle bad .*not linearizable: it returned"), ==, 1);
  g_assert_cmpuint (fixture_count (scene, "text bad .*\"✗ "), ==, 1);
}

/* The texts of scenes without white space, so that line breaks make no difference. */
static void
add_letters (GString    *letters,
             const char *text)
{
  for (; *text != '\0'; text++)
    if (!g_ascii_isspace (*text))
      g_string_append_c (letters, *text);
}

static void
assert_told (const char *name,
             QuoScene  **scenes,
             guint       n,
             const char *text)
{
  g_autoptr(GString) all = g_string_new (NULL);
  g_autoptr(GString) wanted = g_string_new (NULL);

  add_letters (wanted, text);
  for (guint s = 0; s < n; s++)
    for (guint i = 0; i < quo_scene_get_n_items (scenes[s]); i++)
      if (quo_scene_get_primitive (scenes[s], i) == QUO_PRIMITIVE_TEXT)
        add_letters (all, quo_scene_get_text (scenes[s], i));
  if (strstr (all->str, wanted->str) == NULL)
    g_error ("%s does not tell: %s", name, text);
}

/* A narrow and a wide pane, folded and to scale. A step's text is whole in a wide one. */
static guint
check_panes (const char *name,
             QuoDiagram *diagram,
             QuoTime     time,
             const char *step)
{
  guint n = 0;

  for (guint i = 0; i < 3; i++)
    {
      QuoView view = { .viewport.width = i == 0 ? 1800 : 480,
                       .viewport.height = 700,
                       .viewport.zoom = 1,
                       .interaction.time = time,
                       .content.lowest = i < 2 ? QUO_LEVEL_CONTEXT : QUO_LEVEL_ROUTINE,
                       .content.is_to_scale = i == 2 };
      quo_diagram_follow (diagram, &view);
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      g_autofree char *text = quo_scene_to_text (scene);
      n += check_boxes (name, text, view.viewport.height);
      if (i == 0 && step != NULL && strstr (text, "rectangle note") != NULL)
        assert_told (name, &scene, 1, step);
    }
  return n;
}

static guint
check_shipped (const char  *name,
               QuoScenario *scenario,
               QuoMetrics  *metrics)
{
  g_autoptr(QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autoptr(QuoProblems) problems = quo_problems_new_for_model (run, NULL, -1);
  g_autoptr(QuoDiagram) diagram = quo_diagram_new (quo_diagram_class_find ("sequence"), run,
                                                   metrics);
  QuoPicture slide = { .width = 1600, .height = 900, .is_whole = TRUE, .is_folded = TRUE };
  guint n = 0, n_pages;

  if (quo_scenario_n_story (scenario) > 0)
    n += check_panes (name, diagram, quo_scenario_story (scenario, 0)->at,
                      quo_scenario_story (scenario, 0)->text);
  if (quo_problems_count (problems) == 0)
    return n;

  const QuoProblem *first = quo_problems_nth (problems, 0);
  g_autoptr(GPtrArray) pages = quo_picture_draw_pages (diagram, &slide, metrics, &n_pages);
  g_test_message ("%s: %s: %s", name, first->title, first->text);
  n += check_panes (name, diagram, quo_trace_time (quo_run_trace (run), first->event), NULL);
  if (!first->is_warning || first->invoke != QUO_NO_EVENT)
    assert_told (name, (QuoScene **) pages->pdata, pages->len,
                 first->invoke != QUO_NO_EVENT ? quo_problems_answer (problems, first->invoke)->mark
                                               : first->text);
  for (guint i = 0; i < pages->len; i++)
    {
      g_autofree char *text = quo_scene_to_text (pages->pdata[i]);
      n += check_boxes (name, text, slide.height);
    }
  return n;
}

static void
shipped_boxes_are_whole_and_cover_nothing (void)
{
  g_autoptr(GPtrArray) paths = sample_array (scenario_paths ("scenarios"), 7);
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  guint n = 0;

  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr(QuoScenario) scenario = quo_scenario_new_from_file (paths->pdata[i], NULL);

      n += check_shipped (paths->pdata[i], scenario, metrics);
    }
  g_assert_cmpuint (n, >, sample_size (70, 500));
}

/* The write needs 300 ms to get to B. The first read there is old, the second is not. */
static void
old_answer_is_marked_only_under_a_model (void)
{
  static const char * const views[] = { "sequence", "space-time", "network" };
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"protocol\": \"replicated-register\", \"until\": \"3s\","
    "  \"nodes\": [{ \"id\": \"A\" }, { \"id\": \"B\" }],"
    "  \"network\": { \"latency\": \"300ms\" },"
    "  \"clients\": [{ \"id\": \"a\", \"at\": \"A\" }, { \"id\": \"b\", \"at\": \"B\" }],"
    "  \"script\": ["
    "    { \"at\": \"10ms\", \"do\": \"write\", \"client\": \"a\", \"value\": \"1\" },"
    "    { \"at\": \"100ms\", \"do\": \"read\", \"client\": \"b\" },"
    "    { \"at\": \"2s\", \"do\": \"read\", \"client\": \"b\" } ] }");

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (views[i], run);
      QuoView view = { .viewport.width = 1600,
                       .viewport.height = 1200,
                       .viewport.zoom = 1,
                       .content.lowest = QUO_LEVEL_CONTEXT,
                       .interaction.time = QUO_SECOND / 9 };
      g_autofree char *scene = fixture_draw_text (diagram, &view);
      g_assert_cmpuint (fixture_count (scene, "text .*stale"), ==, 0);

      view.content.model = QUO_MODEL_LINEARIZABLE + 1;
      g_autofree char *judged = fixture_draw_text (diagram, &view);
      g_assert_cmpuint (fixture_count (judged, "text bad .*(✗|stale)"), >=, 1);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/callouts/callout-covers-no-message",
                   callout_covers_no_message);
  g_test_add_func ("/ui/diagram/callouts/wrong-answer-is-not-drawn-like-a-right-one",
                   wrong_answer_is_not_drawn_like_a_right_one);
  g_test_add_func ("/ui/diagram/callouts/problem-from-elsewhere-is-called-out",
                   problem_from_elsewhere_is_called_out);
  g_test_add_func ("/ui/diagram/callouts/shipped-boxes-are-whole-and-cover-nothing",
                   shipped_boxes_are_whole_and_cover_nothing);
  g_test_add_func ("/ui/diagram/callouts/old-answer-is-marked-only-under-a-model",
                   old_answer_is_marked_only_under_a_model);
  return g_test_run ();
}
