/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sequence diagrams as figures: what they say, what they leave out, and how they use a page. */

#include "apart.h"
#include "fixture.h"

#include "diagram/pages/picture/picture.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

static const char overtaken[]
  = "{'quorate': 1, 'until': '100ms', 'protocol': 'causal-broadcast', 'nodes': ['A', 'B', 'C'],"
    " 'options': {'order': 'none', 'recovery': 'off'},"
    " 'network': {'links': [{'from': 'A', 'to': 'C', 'latency': '%ums'}]},"
    " 'script': [{'at': '10ms', 'do': 'broadcast', 'node': 'A', 'value': 'm1'},"
    "   {'at': '30ms', 'do': 'broadcast', 'node': 'B', 'value': 'm2'}]}";

static const char race[] = "sequenceDiagram\n"
                           "participant reader\nparticipant cache\nparticipant writer\n"
                           "reader->>writer: first question\n"
                           "%% quorate: arrives after 2\n"
                           "writer->>reader: overtakes it\n"
                           "cache->>reader: and another\n"
                           "reader->>cache: last\n";

static QuoRun *
run_text (const char *text)
{
  g_autofree char *json = g_strdup (text);

  return fixture_run (g_strdelimit (json, "'", '"'));
}

static QuoRun *
run_race (void)
{
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_MERMAID };

  return quo_run_new_from_evidence (quo_evidence_read ("f", race, strlen (race), &options, NULL));
}

/* Draws the view without a title or a footnote. A height of 0 is the natural one. */
static QuoScene *
draw (QuoRun *run, QuoView view)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  double width = 0, height = 0;

  view.content.is_picture = TRUE;
  view.content.is_whole = view.interaction.time == 0;
  view.content.lowest = view.content.is_to_scale ? QUO_LEVEL_ROUTINE : QUO_LEVEL_CONTEXT;
  if (view.content.find != NULL)
    view.content.lowest = QUO_LEVEL_SUBJECT;
  quo_diagram_extent (diagram, &view, &width, &height);
  view.viewport.height = view.viewport.height > 0 ? view.viewport.height : ceil (height);
  quo_diagram_follow (diagram, &view);
  view.viewport.y = view.content.is_whole ? 0 : view.viewport.y;
  return fixture_draw (diagram, &view);
}

/* Whether the item is the arrow of a message. */
static gboolean
get_arrow (QuoScene *scene, guint item, QuoPoint *ret_tail, QuoPoint *ret_head)
{
  QuoStyle style = quo_scene_get_style (scene, item);

  return (style == QUO_STYLE_MESSAGE || style == QUO_STYLE_MESSAGE_REPLY)
         && quo_scene_get_ends (scene, item, ret_tail, ret_head);
}

static QuoPoint
center_of (QuoBox box)
{
  return (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

/* Returns the first arrow below @point. */
static guint64
nearest_arrow (QuoScene *scene, QuoPoint point)
{
  double least = G_MAXDOUBLE;
  guint64 id = 0;
  QuoPoint tail, head;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) != 0 && quo_scene_get_ends (scene, i, &tail, &head)
        && head.y > point.y && head.y - point.y < least)
      {
        least = head.y - point.y;
        id = quo_scene_get_id (scene, i);
      }
  return id;
}

/* S4 refuses its vote while S5 grants it. */
static void
a_refusal_is_not_read_as_a_vote (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-membership-fixed");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  guint n_refused = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_pattern_match_simple ("vote *", quo_scene_get_text (scene, i))
        && (strstr (quo_scene_get_text (scene, i), "granted") != NULL
            || strstr (quo_scene_get_text (scene, i), "refused") != NULL))
      {
        gboolean says_refused = strstr (quo_scene_get_text (scene, i), "refused") != NULL;
        guint64 id = nearest_arrow (scene, center_of (quo_scene_get_bounds (scene, i)));

        g_assert_cmpint (strstr (quo_scene_get_id_label (scene, id), "refused") != NULL, ==,
                         says_refused);
        n_refused += says_refused;
      }
  g_assert_cmpuint (n_refused, ==, 2);
}

static void
a_client_stands_on_its_side (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'raft', 'until': '400ms', 'nodes': ['A', 'B', 'C', 'D', 'E'],"
    " 'clients': [{'id': 'ann', 'at': 'C'}, {'id': 'ben', 'at': 'A'}],"
    " 'script': [{'at': '100ms', 'do': 'partition', 'groups': [['A', 'B'], ['C', 'D', 'E']]}]}");
  g_autoptr (QuoScene) scene = draw (run, (QuoView){ .viewport.width = 965 });
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_LINK_CUT)
      {
        double border = center_of (quo_scene_get_bounds (scene, i)).x;

        g_assert_cmpfloat (fixture_find_text (scene, "ben").x, <, border);
        g_assert_cmpfloat (fixture_find_text (scene, "B").x, <, border);
        g_assert_cmpfloat (fixture_find_text (scene, "C").x, >, border);
        g_assert_cmpfloat (fixture_find_text (scene, "ann").x, >, border);
        n++;
      }
  g_assert_cmpuint (n, ==, 1);
}

static void
a_repeating_fault_is_announced_once (void)
{
  g_autoptr (QuoRun) run
    = run_text ("{'quorate': 1, 'protocol': 'raft', 'until': '4950ms', 'nodes': ['A', 'B', 'C'],"
                " 'script': [{'at': '1s', 'every': '1s', 'do': 'crash', 'node': 'C',"
                "   'lasts': '300ms'}]}");
  g_autoptr (QuoScene) scene = draw (run, (QuoView){ .viewport.width = 965 });
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^text .*\"crash C"), ==, 1);
  fixture_find_text (scene, "crash C*(4 times)");
  g_assert_cmpuint (fixture_count (text, "^mark bad cross"), ==, 4);
  g_assert_cmpuint (fixture_count (text, "^line bad"), ==, 0);
}

static void
parts_can_be_hidden (void)
{
  static const struct
  {
    QuoFigurePart part;
    const char *pattern;
  } parts[] = {
    { QUO_FIGURE_AXIS, "^text .*\"[0-9.]+ s\"" },
    { QUO_FIGURE_LEGEND, "^text .*\"response\"" },
    { QUO_FIGURE_NARRATION, "^ *rectangle note" },
    { QUO_FIGURE_VERDICT, "^ *(text|line|rectangle|mark) bad" },
  };
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoScene) whole = draw (run, (QuoView){ .viewport.width = 1300 });
  g_autofree char *all = quo_scene_to_text (whole);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      g_autoptr (QuoScene) scene
        = draw (run, (QuoView){ .viewport.width = 1300, .content.hidden = parts[i].part });
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (all, parts[i].pattern), >, 0);
      for (guint k = 0; k < G_N_ELEMENTS (parts); k++)
        g_assert_cmpint (fixture_count (text, parts[k].pattern) == 0, ==, k == i);
    }
}

static void
a_short_diagram_fills_its_page (void)
{
  g_autofree char *json = g_strdup_printf (overtaken, 60);
  g_autoptr (QuoRun) run = run_text (json);
  g_autoptr (QuoScene) natural = draw (run, (QuoView){ .viewport.width = 965 });
  double height = 1.8 * quo_scene_get_height (natural), lowest = 0;
  g_autoptr (QuoScene) scene
    = draw (run, (QuoView){ .viewport.width = 965, .viewport.height = height });
  QuoPoint tail, head;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (get_arrow (scene, i, &tail, &head))
      lowest = MAX (lowest, head.y);
  g_assert_cmpfloat (lowest, >, 0.8 * height);
  g_assert_null (quo_scene_get_omissions (scene)[0]);
}

static void
a_moment_has_its_step_whole_and_unshaded (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit");
  QuoScenario *scenario = quo_run_scenario (run);

  for (guint nth = 1; nth < quo_scenario_n_story (scenario); nth++)
    {
      QuoView view = { .viewport.width = 1100,
                       .viewport.height = 420,
                       .interaction.time = quo_scenario_story (scenario, nth)->at };
      g_autoptr (QuoScene) scene = draw (run, view);
      guint n_boxes = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_RECTANGLE
              || quo_thing_kind (quo_scene_get_id (scene, i)) != QUO_THING_STEP)
            continue;
          g_assert_cmpfloat (box.y + box.height, <, view.viewport.height);
          n_boxes += quo_thing_index (quo_scene_get_id (scene, i)) == nth;
          for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
            {
              QuoBox veil = quo_scene_get_bounds (scene, k);

              g_assert_false (quo_scene_get_style (scene, k) == QUO_STYLE_VEIL
                              && quo_boxes_overlap (&veil, &box));
            }
        }
      g_assert_cmpuint (n_boxes, ==, 1);
    }
}

static void
a_filter_keeps_the_names_of_messages (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '100ms', 'nodes': ['a', 'b', 'c', 'd'],"
    " 'script': [{'at': '1ms', 'do': 'send', 'node': 'd', 'to': 'c', 'name': 'UPDATE price = 12'},"
    "   {'at': '2ms', 'do': 'send', 'node': 'd', 'to': 'b', 'name': 'DEL price'}]}");
  g_autoptr (QuoFind) find = quo_find_new ("from:d -kind:command", quo_run_trace (run), NULL, NULL);
  g_autoptr (QuoScene) scene = draw (run, (QuoView){ .viewport.width = 600,
                                                     .content.find = find,
                                                     .content.hidden = QUO_FIGURE_VECTORS });

  fixture_find_text (scene, "UPDATE price = 12");
  fixture_find_text (scene, "DEL price");
}

static void
a_delayed_message_crosses_later_ones (void)
{
  g_autoptr (QuoRun) run = run_race ();
  g_autoptr (QuoScene) scene
    = draw (run, (QuoView){ .viewport.width = 965, .viewport.height = 470 });
  QuoPoint tails[4], heads[4];
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene) && n < G_N_ELEMENTS (tails); i++)
    n += get_arrow (scene, i, &tails[n], &heads[n]);
  g_assert_cmpuint (n, ==, 4);
  /* The first statement is the third to arrive. */
  for (guint i = 0; i < n; i++)
    g_assert_cmpint (tails[i].y == heads[i].y, ==, i != 2);
  g_assert_cmpfloat (tails[2].y, <, tails[0].y);
  g_assert_cmpfloat (heads[2].y, >, heads[1].y + 10);
  g_assert_cmpfloat (heads[2].y, <, tails[3].y - 10);
  g_assert_cmpfloat_with_epsilon (center_of (fixture_find_text (scene, "first question")).y,
                                  tails[2].y - 12, 5);
  g_assert_cmpuint (fixture_count_texts_apart (scene, 0.5F, 0.5F), ==, 7);
}

static void
two_messages_of_a_race_move_at_once (void)
{
  g_autoptr (QuoRun) run = run_race ();
  QuoTime step = quo_run_evidence (run)->step;

  for (guint k = 1; k <= 4; k++)
    {
      QuoView view = { .viewport.width = 965,
                       .viewport.height = 470,
                       .interaction.time = k * step + step / 2 };
      g_autoptr (QuoScene) scene = draw (run, view);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^mark accent dot"), ==, k == 2 || k == 3 ? 2 : 1);
    }
}

static void
every_participant_to_look_at_is_emphasized (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit");
  g_autoptr (GArray) participants = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoView view
    = { .viewport.width = 900,
        .interaction.emphasized = g_array_append_vals (participants, (guint[]){ 1, 3 }, 2) };
  g_autoptr (QuoScene) scene = draw (run, view);
  guint found = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_ACCENT
        && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_PARTICIPANT)
      found |= 1U << quo_thing_index (quo_scene_get_id (scene, i));
  g_assert_cmphex (found, ==, 1U << 1 | 1U << 3);
}

static void
a_dropped_label_is_reported (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-membership-fixed");
  g_autoptr (QuoScene) scene
    = draw (run, (QuoView){
                   .viewport.width = 300, .content.is_to_scale = TRUE, .content.is_bare = TRUE });

  g_assert_true (
    g_pattern_match_simple ("* labels do not fit: “*”, …", quo_scene_get_omissions (scene)[0]));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, function) g_test_add_func ("/ui/diagram/sequence-figures/" name, function)
  ADD ("a-refusal-is-not-read-as-a-vote", a_refusal_is_not_read_as_a_vote);
  ADD ("a-client-stands-on-its-side", a_client_stands_on_its_side);
  ADD ("a-repeating-fault-is-announced-once", a_repeating_fault_is_announced_once);
  ADD ("parts-can-be-hidden", parts_can_be_hidden);
  ADD ("a-short-diagram-fills-its-page", a_short_diagram_fills_its_page);
  ADD ("a-moment-has-its-step-whole-and-unshaded", a_moment_has_its_step_whole_and_unshaded);
  ADD ("a-filter-keeps-the-names-of-messages", a_filter_keeps_the_names_of_messages);
  ADD ("a-delayed-message-crosses-later-ones", a_delayed_message_crosses_later_ones);
  ADD ("two-messages-of-a-race-move-at-once", two_messages_of_a_race_move_at_once);
  ADD ("every-participant-to-look-at-is-emphasized", every_participant_to_look_at_is_emphasized);
  ADD ("a-dropped-label-is-reported", a_dropped_label_is_reported);
  return g_test_run ();
}
