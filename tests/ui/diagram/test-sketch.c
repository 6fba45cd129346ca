/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Mermaid diagrams in the sequence view. */

#include "diagram/pages/lesson/beats.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"

#include <string.h>

#define WORDS "the reply has many words and/one/that/is/much/too/long/for/any/line/of/it"

static QuoScene *
draw (const QuoPicture *picture)
{
  static const char text[] =
    "sequenceDiagram\nparticipant A\nparticipant B\nparticipant C\n"
    "loop daily\n A->>B: ask\n alt known\n  B->>C: yes\n else new\n  C->>C: think\n end\nend\n"
    "opt\nend\nNote over C,B: both\nNote left of B: up<br>down\nNote over C: invoke read\n"
    "B-->>A: " WORDS;
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_MERMAID };
  g_autoptr(QuoRun) run =
    quo_run_new_from_evidence (quo_evidence_read ("f", text, strlen (text), &options, NULL));
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr(QuoDiagram) diagram = quo_diagram_new (quo_diagram_class_find ("sequence"), run,
                                                   metrics);

  return quo_picture_draw (diagram, picture, metrics);
}

static QuoBox
text_box (QuoScene   *scene,
          const char *text)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return quo_scene_get_bounds (scene, i);
  g_error ("“%s” is not drawn", text);
}

static QuoBox
nth_box (QuoScene     *scene,
         QuoPrimitive  primitive,
         QuoStyle      style,
         guint         nth)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == primitive &&
        quo_scene_get_style (scene, i) == style && nth-- == 0)
      return quo_scene_get_bounds (scene, i);
  g_error ("too few shapes have the style %s", quo_style_get_name (style));
}

static gboolean
encloses (QuoBox outer,
          QuoBox inner)
{
  return outer.x < inner.x && outer.x + outer.width > inner.x + inner.width &&
         outer.y < inner.y && outer.y + outer.height > inner.y + inner.height;
}

static void
frames_enclose_their_statements (void)
{
  const QuoPicture pictures[] = { { .is_whole = TRUE, .is_folded = TRUE },
                                  { .is_whole = TRUE, .is_to_scale = TRUE },
                                  { .is_whole = TRUE, .width = 400, .height = 450 } };

  for (guint i = 0; i < G_N_ELEMENTS (pictures); i++)
    {
      g_autoptr(QuoScene) scene = draw (&pictures[i]);
      QuoBox loop = nth_box (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_INFO, 0);
      QuoBox alt = nth_box (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_INFO, 1);
      QuoBox divider = nth_box (scene, QUO_PRIMITIVE_LINE, QUO_STYLE_INFO, 0);

      g_assert_true (encloses (loop, alt));
      g_assert_true (encloses (loop, text_box (scene, "[daily]")));
      g_assert_true (encloses (loop, text_box (scene, "ask")));
      g_assert_false (encloses (loop, text_box (scene, "opt")));
      g_assert_true (encloses (alt, text_box (scene, "think")));
      g_assert_cmpfloat (alt.x, >, text_box (scene, "A").x);
      g_assert_cmpfloat (divider.y, >, text_box (scene, "yes").y);
      g_assert_cmpfloat (divider.y, <, text_box (scene, "[new]").y);
    }
}

/* C is a client, and keeps its place all the same. */
static void
notes_stand_where_they_say (void)
{
  g_autoptr(QuoScene) scene = draw (&(QuoPicture) { .is_whole = TRUE });
  QuoBox over = nth_box (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_NOTE, 0);
  QuoBox left = nth_box (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_NOTE, 1);

  g_assert_cmpfloat (over.x, >, text_box (scene, "A").x);
  g_assert_cmpfloat (over.x, <, text_box (scene, "B").x);
  g_assert_cmpfloat (over.x + over.width, >, text_box (scene, "C").x);
  g_assert_cmpfloat (left.x + left.width, <, text_box (scene, "B").x);
  g_assert_true (encloses (left, text_box (scene, "down")));
}

static void
long_text_is_whole (void)
{
  g_autoptr(QuoScene) scene = draw (&(QuoPicture) { .is_whole = TRUE, .width = 500 });
  g_autoptr(GString) drawn = g_string_new (NULL);
  g_autoptr(GString) words = g_string_new (WORDS);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      {
        g_string_append (drawn, quo_scene_get_text (scene, i));
        g_assert_cmpfloat (quo_scene_get_bounds (scene, i).width, <, 500 / 3);
      }
  g_string_replace (drawn, " ", "", 0);
  g_string_replace (words, " ", "", 0);
  g_assert_nonnull (strstr (drawn->str, words->str));
}

/* "ask" is under way from 20 to 28 ms. */
static void
dot_runs_along_the_arrow (void)
{
  g_autoptr(QuoScene) scene = draw (&(QuoPicture) { .time = 24 * QUO_MILLISECOND });
  QuoBox dot = nth_box (scene, QUO_PRIMITIVE_MARK, QUO_STYLE_ACCENT, 0);

  g_assert_cmpfloat_with_epsilon (dot.x, (text_box (scene, "A").x + text_box (scene, "B").x) / 2,
                                  4);
}

static void
step_lights_only_the_way_travelled (void)
{
  static const char text[] =
    "sequenceDiagram\nA->>B: first\n%% quorate: arrives after 2\nB->>A: second\nB->>A: third\n";
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_MERMAID };
  g_autoptr(QuoRun) run =
    quo_run_new_from_evidence (quo_evidence_read ("f", text, strlen (text), &options, NULL));
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr(QuoLessonBeats) beats = quo_lesson_beats_new_for_export (run, metrics, 0, 0, NULL);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 0);
  QuoView view = quo_lesson_beat_view (beat, beat->staging.to, 1280, 500);
  g_autoptr(QuoScene) scene = quo_scene_new (metrics);
  float end = 0;

  quo_lesson_beat_draw (beat, &view, scene);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_ACCENT)
      end = MAX (end, quo_scene_get_bounds (scene, i).x + quo_scene_get_bounds (scene, i).width);
  g_assert_cmpfloat (end, >, text_box (scene, "A").x + 50);
  g_assert_cmpfloat (end, <, text_box (scene, "B").x - 100);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/sketch/frames-enclose-their-statements",
                   frames_enclose_their_statements);
  g_test_add_func ("/ui/diagram/sketch/notes-stand-where-they-say", notes_stand_where_they_say);
  g_test_add_func ("/ui/diagram/sketch/long-text-is-whole", long_text_is_whole);
  g_test_add_func ("/ui/diagram/sketch/dot-runs-along-the-arrow", dot_runs_along_the_arrow);
  g_test_add_func ("/ui/diagram/sketch/step-lights-only-the-way-travelled",
                   step_lights_only_the_way_travelled);
  return g_test_run ();
}
