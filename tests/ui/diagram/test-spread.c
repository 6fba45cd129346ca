/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "common/replay.h"
#include "diagram/views/spread/mean-field.h"
#include "diagram/views/spread/spread-private.h"

#include "trace/text/describe.h"

#include "apart.h"
#include "fixture.h"

#include <math.h>
#include <string.h>

static QuoRun *
gossip (guint       n,
        const char *options,
        const char *more)
{
  g_autofree char *json = g_strdup_printf (
    "{ \"quorate\": 1, \"title\": \"test\", \"seed\": 5, \"until\": \"30s\","
    "  \"protocol\": \"gossip\", \"options\": { %s },"
    "  \"nodes\": { \"count\": %u, \"prefix\": \"n\" },"
    "  \"network\": { \"latency\": { \"uniform\": [\"20ms\", \"90ms\"] } },"
    "  \"script\": [ { \"at\": \"1s\", \"do\": \"update\", \"node\": \"n3\", \"key\": \"x\","
    "                 \"value\": \"1\" } %s ] }", options, n, more);

  return fixture_run (json);
}

static QuoRun *
gossip_with_crashes (guint n)
{
  return gossip (n, "\"cycle\": \"asynchronous\", \"stop\": \"counter\", \"k\": 2",
                 ", { \"at\": \"4s\", \"do\": \"crash\", \"node\": \"n3\" },"
                 "  { \"at\": \"5s\", \"do\": \"crash\", \"node\": \"n4\" },"
                 "  { \"at\": \"9s\", \"do\": \"restart\", \"node\": \"n3\" }");
}

static guint
count_knowers (QuoRun *run,
               QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoReplay *replay = replay_of (run);
  int field = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_KNOWS);
  guint n = 0;

  quo_replay_seek_time (replay, time);
  for (guint i = 0; i < quo_trace_n_nodes (trace); i++)
    n += quo_replay_life (replay, i) != QUO_LIFE_DOWN &&
         quo_replay_scalar (replay, i, (guint) field) != 0;
  return n;
}

static void
curve_counts_who_knows (void)
{
  g_autoptr(QuoRun) run = gossip_with_crashes (40);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  guint least = G_MAXUINT, most = 0;

  for (QuoTime time = 0; time < 20 * QUO_SECOND; time += 370 * QUO_MILLISECOND)
    {
      QuoView view = {
        .viewport.width = 800, .viewport.height = 600, .viewport.zoom = 1, .interaction.time = time
      };
      guint n = count_knowers (run, time);
      g_autofree char *text = fixture_draw_text (diagram, &view);
      g_autofree char *expected = g_strdup_printf ("\"%u of 40 nodes updated (", n);
      g_assert_nonnull (strstr (text, expected));
      least = MIN (least, n);
      most = MAX (most, n);
    }
  g_assert_cmpuint (least, ==, 0);
  g_assert_cmpuint (most, >, 20);
}

/* With latencies shorter than a round, round r ends just before second r + 2. */
static void
rounds_count_who_knows (void)
{
  g_autoptr(QuoRun) run = gossip (90, "\"stop\": \"never\"", "");
  g_autoptr(QuoScene) scene = fixture_picture ("spread", run);
  g_autofree char *text = quo_scene_to_text (scene);

  for (guint round = 0, before = 0; before < 90; round++)
    {
      guint n = count_knowers (run, (round + 2) * QUO_SECOND - 1);
      g_autofree char *point = g_strdup_printf ("round %u: %u of 90 nodes reached", round, n);
      g_autofree char *arrow = g_strdup_printf ("^polyline .* informed .* in round %u\"", round);

      g_assert_cmpuint (fixture_count (text, point), ==, 1);
      g_assert_cmpuint (fixture_count (text, arrow), ==, round > 0 ? n - before : 0);
      before = n;
    }
}

/* Counts the deliveries whose label shows @value. */
static guint
count_pushes (QuoRun     *run,
              const char *value)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
      {
        g_autoptr(GString) label = g_string_new (NULL);
        QuoEvent send;

        quo_trace_read (trace, quo_trace_cause (trace, i), &send);
        quo_describe_message (trace, &send, label);
        n += strstr (label->str, value) != NULL;
      }
  return n;
}

#define SECOND_UPDATE(at) \
  ", { \"at\": \"" at "\", \"do\": \"update\", \"node\": \"n7\", \"key\": \"x\", \"value\": \"2\" }"

static void
each_update_has_its_own_rounds (void)
{
  g_autoptr(QuoRun) run = gossip (20, "\"stop\": \"never\"", SECOND_UPDATE ("15.5s"));
  g_autoptr(QuoDiagram) spread = fixture_diagram ("spread", run);
  g_autoptr(QuoDiagram) network = fixture_diagram ("network", run);
  g_autofree char *messages = g_strdup_printf ("19 useful, %u redundant",
                                               count_pushes (run, "x = 2") - 19);
  const struct { QuoDiagram *diagram; guint ms; const char *text; } cases[] = {
    { spread, 15600, "1 of 20 nodes updated" },
    { spread, 15600, "n7 originated an update in round 0" },
    { spread, 15400, "20 of 20 nodes updated" },
    { spread, 15400, "update 1: x = 1" },
    { spread, 30000, "update 2: x = 2" },
    { spread, 30000, messages },
    { network, 15600, "n7, round 0" },
    { network, 16900, "n7 informed" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      QuoView view = { .viewport.width = 1200, .viewport.height = 700, .viewport.zoom = 1,
                       .interaction.time = cases[i].ms * QUO_MILLISECOND };
      g_autofree char *text = fixture_draw_text (cases[i].diagram, &view);

      g_test_message ("%s", cases[i].text);
      g_assert_nonnull (strstr (text, cases[i].text));
    }
}

static void
a_selected_message_chooses_its_update (void)
{
  g_autoptr(QuoRun) run = gossip (20, "\"stop\": \"never\"", SECOND_UPDATE ("15.5s"));
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  guint32 send = 0;

  while (quo_trace_kind (quo_run_trace (run), send) != QUO_EVENT_SEND)
    send++;

  QuoView view = { .viewport.width = 1200,
                   .viewport.height = 700,
                   .viewport.zoom = 1,
                   .interaction.time = quo_run_end (run),
                   .interaction.selected = quo_thing_id (QUO_THING_EVENT, send) };
  g_autofree char *text = fixture_draw_text (diagram, &view);

  g_assert_nonnull (strstr (text, "update 1: x = 1"));
}

static void
a_spreading_update_has_no_residue (void)
{
  g_autoptr(QuoRun) run = gossip (20, "\"k\": 2", SECOND_UPDATE ("28.5s"));
  g_autoptr(QuoScene) scene = fixture_picture ("spread", run);

  fixture_find_text (scene, "Not yet reached: 18");
}

static void
an_informed_node_that_crashed_is_counted (void)
{
  g_autoptr(QuoRun) run = gossip (20, "\"stop\": \"never\"",
                                  ", { \"at\": \"1.1s\", \"do\": \"crash\", \"node\": \"n3\" },"
                                  "{ \"at\": \"1.1s\", \"do\": \"crash\", \"node\": \"n4\" },"
                                  "{ \"at\": \"1.3s\", \"do\": \"lose-disk\", \"node\": \"n3\" },"
                                  "{ \"at\": \"1.4s\", \"do\": \"restart\", \"node\": \"n3\" }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  QuoView view = { .viewport.width = 1200,
                   .viewport.height = 700,
                   .viewport.zoom = 1,
                   .interaction.time = 1200 * QUO_MILLISECOND };
  g_autoptr(QuoScene) down = fixture_draw (diagram, &view);

  fixture_find_text (down, "0 of 20 nodes updated*");
  fixture_find_text (down, "1 more was informed but is down*2 crashed");
  fixture_find_text (down, "Without the update: 20");
  view.interaction.time = 1500 * QUO_MILLISECOND;

  g_autoptr(QuoScene) restarted = fixture_draw (diagram, &view);

  fixture_find_text (restarted, "1 no longer has the update*1 crashed");
}

static double *
predict (guint       n,
         const char *options)
{
  g_autoptr(QuoRun) run = gossip (n, options, "");
  g_autoptr(QuoRounds) rounds = quo_rounds_new (run);

  g_assert_null (quo_theory_obstacle (rounds, quo_sim_get_config (quo_run_sim (run))));

  return quo_theory_predict (&rounds->epidemic, n, 60);
}

/* With nobody losing interest, in continuous time: 1 / (1 + (n - 1) e^-t). */
static void
theory_without_loss_is_the_logistic_curve (void)
{
  g_autofree double *reached = predict (200, "\"cycle\": \"asynchronous\", \"stop\": \"never\"");

  for (guint round = 0; round < 20; round++)
    g_assert_cmpfloat_with_epsilon (reached[round] / 200, 1 / (1 + 199 * exp (-1.0 * round)), 5e-3);
}

/* Pushing to one other a cycle: s' = s (1 - 1/(n-1))^((1-s) n), Demers et al. 1987. */
static void
theory_in_cycles_is_the_recurrence (void)
{
  g_autofree double *reached = predict (300, "\"stop\": \"never\"");
  double s = 299.0 / 300;

  for (guint round = 0; round < 20; round++)
    {
      g_assert_cmpfloat_with_epsilon (1 - reached[round] / 300, s, 1e-9);
      s *= pow (1 - 1.0 / 299, (1 - s) * 300);
    }
}

/* Asking one other a cycle: s' = s^2 for large n, Demers et al. 1987, section 1.3. */
static void
theory_of_pulling_squares_what_is_left (void)
{
  g_autofree double *reached = predict (300, "\"stop\": \"never\", \"mode\": \"pull\"");

  for (guint round = 0; round < 20; round++)
    g_assert_cmpfloat_with_epsilon (1 - reached[round + 1] / 300,
                                    pow (1 - reached[round] / 300, 2), 1e-3);
}

/* The model's residue against that of a large simulated run. */
static void
theory_predicts_the_residue (void)
{
  static const char * const options[] = {
    "'k': 1", "'k': 2", "'k': 3, 'feedback': 'blind'", "'k': 2, 'stop': 'coin'",
    "'k': 1, 'mode': 'pull'",
  };

  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    {
      g_autofree double *reached = predict (2000, options[i]);
      g_autoptr(QuoRun) run = gossip (2000, options[i], "");
      double residue = 2000 - reached[60];

      g_test_message ("%s: %.1f", options[i], residue);
      g_assert_cmpfloat_with_epsilon (2000 - count_knowers (run, quo_run_end (run)), residue,
                                      4 * sqrt (residue) + 0.1 * residue);
    }
}

static void
a_grid_has_no_theory (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("gossip-64");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  QuoView view = { .viewport.width = 1200,
                   .viewport.height = 780,
                   .viewport.zoom = 1,
                   .interaction.time = quo_run_end (run) };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "curve-theory"), ==, 0);
  fixture_find_text (scene, "no prediction for this topology");
}

static void
unreached_nodes_are_named (void)
{
  g_autoptr(QuoRun) run = gossip (40, "\"k\": 2", ", {'at': '0s', 'do': 'crash', 'node': 'n17'}");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  QuoView view = { .viewport.width = 1200,
                   .viewport.height = 780,
                   .viewport.zoom = 1,
                   .interaction.time = quo_run_end (run) };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autoptr(QuoScene) picture = fixture_picture ("spread", run);
  g_autofree char *title = g_strdup_printf ("Never reached: %u live, 1 crashed",
                                            39 - count_knowers (run, quo_run_end (run)));
  QuoBox head = fixture_find_text (scene, title), node;

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, 16), &node));
  g_assert_cmpfloat (node.y, >, head.y);
  g_assert_cmpfloat (node.x, >, head.x - 10);
  fixture_find_text (picture, "Never reached: * (*n17*)");
}

/* With every node in the tree, its dots would be less than a pixel apart. */
static void
a_slide_counts_the_nodes_of_large_rounds (void)
{
  g_autoptr(QuoRun) run = gossip (600, "\"stop\": \"never\"", "");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  QuoView view = { .viewport.width = 965,
                   .viewport.height = 470,
                   .content.is_picture = TRUE,
                   .content.is_whole = TRUE };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  guint n_drawn = 0, n_counted = 0;
  QuoBox box;

  for (guint node = 0; node < 600; node++)
    if (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box))
      {
        g_assert_cmpfloat (box.height, >=, 5);
        n_drawn++;
      }
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE &&
        quo_scene_get_style (scene, i) == QUO_STYLE_ROUND && quo_scene_get_id (scene, i) == 0 &&
        quo_scene_get_label (scene, i) != NULL)
      n_counted += (guint) g_ascii_strtoull (quo_scene_get_label (scene, i), NULL, 10);
  g_assert_cmpuint (n_drawn, >, 10);
  g_assert_cmpuint (n_drawn + n_counted, ==, count_knowers (run, quo_run_end (run)));
}

/* An arrow runs along its sender's row and then across rows, just before its receiver. */
static void
arrows_never_cross (void)
{
  static const char * const options[] = { "'k': 3", "'cycle': 'asynchronous', 'mode': 'pull'" };

  for (guint o = 0; o < G_N_ELEMENTS (options); o++)
    {
      g_autoptr(QuoRun) run = gossip (150, options[o], "");
      g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
      QuoSpread *self = quo_spread_diagram.create (run, metrics);
      const QuoSpreadPlace *at = (gpointer) self->places->data;

      g_assert_cmpuint (self->places->len, >, 100);
      for (guint a = 1; a < self->places->len; a++)
        for (guint b = 1; b < self->places->len; b++)
          {
            const QuoSpreadPlace *from_a = &at[quo_rounds_contact (self->rounds, a)->parent];
            const QuoSpreadPlace *from_b = &at[quo_rounds_contact (self->rounds, b)->parent];

            g_assert_cmpuint (from_a->slot, <, at[a].slot);
            g_assert_true (a == b || at[a].slot != at[b].slot || at[a].row != at[b].row);
            if (from_a != from_b && from_b->slot < at[a].slot && at[a].slot <= at[b].slot)
              g_assert_true (from_b->row < MIN (from_a->row, at[a].row) ||
                             from_b->row > MAX (from_a->row, at[a].row));
          }
      quo_spread_diagram.destroy (self);
    }
}

static void
who_told_had_known (void)
{
  g_autoptr(QuoRun) run = gossip_with_crashes (30);
  g_autoptr(QuoRounds) rounds = quo_rounds_new (run);
  QuoReplay *replay = replay_of (run);
  guint knows = (guint) quo_declaration_find_use (quo_trace_declaration (rounds->trace),
                                                  QUO_USE_KNOWS);

  g_assert_cmpuint (rounds->contacts->len, >, 15);
  g_assert_cmpuint (quo_rounds_contact (rounds, 0)->node, ==, 2);
  for (guint i = 1; i < rounds->contacts->len; i++)
    {
      const QuoContact *contact = quo_rounds_contact (rounds, i);

      quo_replay_seek (replay, contact->event);
      g_assert_cmpint (quo_replay_scalar (replay, contact->node, knows), ==, 0);
      quo_replay_seek (replay, contact->send);
      g_assert_cmpint (quo_replay_scalar (replay, quo_rounds_contact (rounds, contact->parent)->node,
                                          knows), !=, 0);
    }
}

static void
labels_never_overlap (void)
{
  static const double sizes[][2] = { { 1200, 700 }, { 640, 480 }, { 420, 640 },
                                     { 300, 300 } };
  static const guint counts[] = { 4, 40, 64, 65, 300 };

  for (guint c = 0; c < G_N_ELEMENTS (counts); c++)
    {
      g_autoptr(QuoRun) run = gossip_with_crashes (counts[c]);
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
      for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
        {
          QuoView view = { .viewport.width = sizes[i][0],
                           .viewport.height = sizes[i][1],
                           .viewport.zoom = 1,
                           .interaction.time = 7 * QUO_SECOND };
          g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
          fixture_assert_texts_apart (scene, &view);
        }
    }
}

/* What a diagram keeps is carried on as the run is. */
static void
an_extended_run_is_drawn_as_a_new_one (void)
{
  static const char * const views[] = { "spread", "space-time", "states" };
  static const guint counts[] = { 20, 90 };

  for (guint i = 0; i < G_N_ELEMENTS (views) * G_N_ELEMENTS (counts); i++)
    {
      const char *id = views[i / G_N_ELEMENTS (counts)];
      g_autoptr(QuoRun) whole = gossip_with_crashes (counts[i % G_N_ELEMENTS (counts)]);
      g_autoptr(QuoRun) run = quo_run_new (quo_run_scenario (whole), QUO_SECOND / 2, NULL,
                                           NULL, NULL);
      g_autoptr(QuoDiagram) diagram = fixture_diagram (id, run);
      QuoView view = { .viewport.width = 800,
                       .viewport.height = 600,
                       .viewport.zoom = 1,
                       .interaction.time = 6 * QUO_SECOND };
      for (QuoTime until = QUO_SECOND; until <= 30 * QUO_SECOND; until += 1700 * QUO_MILLISECOND)
        {
          quo_run_extend (run, MIN (until, 30 * QUO_SECOND), G_MAXUINT64);
          quo_diagram_extended (diagram);
          g_free (fixture_draw_text (diagram, &view));
        }
      quo_run_extend (run, 30 * QUO_SECOND, G_MAXUINT64);
      quo_diagram_extended (diagram);
      g_assert_cmpuint (quo_trace_length (quo_run_trace (run)), ==,
                        quo_trace_length (quo_run_trace (whole)));
      g_autoptr(QuoDiagram) fresh = fixture_diagram (id, run);
      g_autofree char *one = fixture_draw_text (diagram, &view);
      g_autofree char *other = fixture_draw_text (fresh, &view);
      g_assert_cmpstr (one, ==, other);
    }
}

static void
many_nodes_take_few_marks (void)
{
  g_autoptr(QuoRun) run = gossip (20000, "\"cycle\": \"synchronous\", \"stop\": \"never\"", "");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("spread", run);
  QuoView view = { .viewport.width = 1920,
                   .viewport.height = 1080,
                   .viewport.zoom = 1,
                   .interaction.time = 12 * QUO_SECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_cmpuint (quo_scene_get_n_items (scene), <, 2500);
  g_assert_cmpuint (quo_scene_get_n_items (scene), >, 100);
}

static void
a_protocol_without_knowledge_has_none (void)
{
  g_autoptr(QuoRun) raft = fixture_raft ();
  g_autoptr(QuoRun) run = gossip (4, "\"mode\": \"push\"", "");

  g_assert_false (quo_spread_diagram.is_offered (raft));
  g_assert_true (quo_spread_diagram.is_offered (run));
}

static void
both_views_show_first_contacts_until_the_time (void)
{
  g_autoptr(QuoRun) run = gossip (30, "'stop': 'never'", "");
  QuoView view = {
    .viewport.width = 900, .viewport.height = 700, .viewport.zoom = 1, .content.hides_future = TRUE
  };

  for (guint i = 0; i < 12; i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (i % 2 ? "spread" : "network", run);

      /* A pane shows only the latest round of a tangled graph. */
      view.content.is_picture = i % 2 == 0;
      view.interaction.time = (2 + i / 2) * QUO_SECOND + QUO_SECOND / 2;

      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "^(poly)?line .* informed .* in round"), ==,
                        count_knowers (run, view.interaction.time) - 1);
    }
}

static void
the_graph_is_not_repeated (void)
{
  g_autoptr (QuoRun) run = fixture_run_until (
    "{'quorate': 1, 'protocol': 'gossip', 'nodes': {'count': 16, 'prefix': 'n'},"
    " 'clients': [{'id': 'alice', 'at': 'n1'}],"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 'hi'}]}",
    QUO_SECOND);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("spread", run);

  for (guint is_beside = 0; is_beside < 2; is_beside++)
    {
      QuoView view = { .viewport.width = 690,
                       .viewport.height = 560,
                       .viewport.zoom = 1,
                       .interaction.time = QUO_SECOND,
                       .viewport.is_beside_graph = is_beside };
      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "Who informed whom") > 0, ==, !is_beside);
      g_assert_cmpuint (fixture_count (text, "Nodes reached"), >, 0);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/spread/" name, func)
  ADD ("curve-counts-who-knows", curve_counts_who_knows);
  ADD ("rounds-count-who-knows", rounds_count_who_knows);
  ADD ("theory-without-loss-is-the-logistic-curve",
       theory_without_loss_is_the_logistic_curve);
  ADD ("theory-in-cycles-is-the-recurrence", theory_in_cycles_is_the_recurrence);
  ADD ("theory-of-pulling-squares-what-is-left", theory_of_pulling_squares_what_is_left);
  ADD ("each-update-has-its-own-rounds", each_update_has_its_own_rounds);
  ADD ("a-selected-message-chooses-its-update", a_selected_message_chooses_its_update);
  ADD ("a-spreading-update-has-no-residue", a_spreading_update_has_no_residue);
  ADD ("an-informed-node-that-crashed-is-counted", an_informed_node_that_crashed_is_counted);
  ADD ("who-told-had-known", who_told_had_known);
  ADD ("labels-never-overlap", labels_never_overlap);
  ADD ("an-extended-run-is-drawn-as-a-new-one", an_extended_run_is_drawn_as_a_new_one);
  ADD ("many-nodes-take-few-marks", many_nodes_take_few_marks);
  ADD ("a-protocol-without-knowledge-has-none", a_protocol_without_knowledge_has_none);
#undef ADD
  g_test_add_func ("/ui/diagram/spread/theory-predicts-the-residue",
                   theory_predicts_the_residue);
  g_test_add_func ("/ui/diagram/spread/a-grid-has-no-theory",
                   a_grid_has_no_theory);
  g_test_add_func ("/ui/diagram/spread/unreached-nodes-are-named",
                   unreached_nodes_are_named);
  g_test_add_func ("/ui/diagram/spread/arrows-never-cross",
                   arrows_never_cross);
  g_test_add_func ("/ui/diagram/spread/both-views-show-first-contacts-until-the-time",
                   both_views_show_first_contacts_until_the_time);
  g_test_add_func ("/ui/diagram/spread/a-slide-counts-the-nodes-of-large-rounds",
                   a_slide_counts_the_nodes_of_large_rounds);
  g_test_add_func ("/ui/diagram/spread/the-graph-is-not-repeated",
                   the_graph_is_not_repeated);
  return g_test_run ();
}
