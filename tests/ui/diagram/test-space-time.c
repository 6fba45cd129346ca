/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/views/space-time/stamps.h"

#include "apart.h"
#include "fixture.h"

#include <string.h>

/* A sends twice to B, B then to C: of all pairs only A's second sending and B's first
 * receipt are concurrent. */
static const char three_json[] =
  "{ \"quorate\": 1, \"title\": \"three\", \"seed\": 1, \"until\": \"600ms\","
  "  \"protocol\": \"vector-clocks\","
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
  "  \"network\": { \"latency\": \"100ms\" },"
  "  \"script\": ["
  "    { \"at\": \"50ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\", \"name\": \"m1\" },"
  "    { \"at\": \"120ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\", \"name\": \"m2\" },"
  "    { \"at\": \"350ms\", \"do\": \"send\", \"node\": \"B\", \"to\": \"C\", \"name\": \"m3\" }"
  "  ] }";

/* The events of a kind, in order. */
static guint32
nth_event (QuoTrace     *trace,
           QuoEventKind  kind,
           guint         nth)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == kind && nth-- == 0)
      return i;
  g_assert_not_reached ();
}

static QuoStyle
style_of_point (QuoScene *scene,
                guint32   event)
{
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == id &&
        quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_ELLIPSE)
      return quo_scene_get_style (scene, i);
  return QUO_N_STYLES;
}

static QuoView
view_of (double width,
         double height)
{
  return (QuoView){
    .viewport.width = width, .viewport.height = height, .viewport.zoom = 1, .interaction.shows_future = TRUE
  };
}

static void
concurrent_events_are_not_lit (void)
{
  g_autoptr(QuoRun) run = fixture_run (three_json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoTrace *trace = quo_run_trace (run);
  guint32 m1 = nth_event (trace, QUO_EVENT_SEND, 0), m2 = nth_event (trace, QUO_EVENT_SEND, 1);
  guint32 m3 = nth_event (trace, QUO_EVENT_SEND, 2);
  guint32 r1 = nth_event (trace, QUO_EVENT_DELIVER, 0);
  guint32 r2 = nth_event (trace, QUO_EVENT_DELIVER, 1);
  guint32 r3 = nth_event (trace, QUO_EVENT_DELIVER, 2);
  QuoView view = view_of (800, 400);
  view.interaction.selected = quo_thing_id (QUO_THING_EVENT, m2);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_cmpuint (style_of_point (scene, m2), ==, QUO_STYLE_SELECTION);
  g_assert_cmpuint (style_of_point (scene, m1 - 1), ==, QUO_STYLE_PAST);
  g_assert_cmpuint (style_of_point (scene, r1), ==, QUO_STYLE_EVENT);
  g_assert_cmpuint (style_of_point (scene, r2), ==, QUO_STYLE_FUTURE);
  g_assert_cmpuint (style_of_point (scene, m3 - 1), ==, QUO_STYLE_FUTURE);
  g_assert_cmpuint (style_of_point (scene, r3), ==, QUO_STYLE_FUTURE);
}

static void
stamps_say_why_two_are_concurrent (void)
{
  g_autoptr(QuoRun) run = fixture_run (three_json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoTrace *trace = quo_run_trace (run);
  QuoView view = view_of (900, 400);
  view.interaction.selected = quo_thing_id (QUO_THING_EVENT, nth_event (trace, QUO_EVENT_SEND, 1));
  view.interaction.selected_second = quo_thing_id (QUO_THING_EVENT,
                                       nth_event (trace, QUO_EVENT_DELIVER, 0));
  g_autofree char *text = fixture_draw_text (diagram, &view);

  g_assert_nonnull (strstr (text, "{A:2} vs b1 {A:1,B:1}: concurrent: A’s entry is "
                                  "larger, B’s smaller"));
  view.interaction.selected_second = quo_thing_id (QUO_THING_EVENT,
                                       nth_event (trace, QUO_EVENT_DELIVER, 2));
  g_autofree char *later = fixture_draw_text (diagram, &view);
  g_assert_nonnull (strstr (later, "{A:2} vs c1 {A:2,B:3,C:1}: before: no entry is "
                                   "larger, B’s, C’s are smaller"));
}

static void
every_event_is_stamped (void)
{
  g_autoptr(QuoRun) run = fixture_run (three_json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoView view = view_of (900, 400);
  g_autofree char *text = fixture_draw_text (diagram, &view);
  static const char * const stamps[] = {
    "\"1 {A:1}\"", "\"2 {A:2}\"", "\"2 {A:1,B:1}\"", "\"3 {A:2,B:2}\"", "\"4 {A:2,B:3}\"",
    "\"5 {A:2,B:3,C:1}\""
  };

  for (guint i = 0; i < G_N_ELEMENTS (stamps); i++)
    g_assert_nonnull (strstr (text, stamps[i]));

  /* A narrow pane zooms out by itself. It is scrolled along here. */
  g_autoptr(GString) narrow = g_string_new (NULL);
  view.viewport.width = 200;
  view.viewport.zoom = 0.5;
  for (view.viewport.x = 0; view.viewport.x < 400; view.viewport.x += 50)
    {
      g_autofree char *part = fixture_draw_text (diagram, &view);
      g_string_append (narrow, part);
    }
  for (guint i = 0; i < G_N_ELEMENTS (stamps); i++)
    g_assert_nonnull (strstr (narrow->str, stamps[i]));
}

static void
a_lost_message_ends_in_a_cross (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoTrace *trace = quo_run_trace (run);
  guint n_lost = 0;
  QuoView view = view_of (0, 600);
  double width, height;

  view.content.is_to_scale = TRUE;
  quo_diagram_extent (diagram, &view, &width, &height);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    n_lost += quo_trace_kind (trace, i) == QUO_EVENT_LOSE;
  g_assert_cmpuint (n_lost, >, 5);
  /* A window at a time: the whole would be a density. */
  guint n_crosses = 0;
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr(GPtrArray) kept = g_ptr_array_new_with_free_func (g_free);
  view.viewport.width = 1200;
  for (view.viewport.x = 0; view.viewport.x < width; view.viewport.x += 900)
    {
      char *text = fixture_draw_text (diagram, &view);
      g_ptr_array_add (kept, text);
      g_auto(GStrv) lines = g_strsplit (text, "\n", -1);
      for (guint i = 0; lines[i] != NULL; i++)
        {
          const char *id = strstr (lines[i], "id=");
          if (id != NULL && strstr (lines[i], "head=cross") != NULL)
            {
              char *number = g_strndup (id, strcspn (id, " "));
              g_ptr_array_add (kept, number);
              n_crosses += g_hash_table_add (seen, number);
            }
        }
    }
  g_assert_cmpuint (n_crosses, ==, n_lost);
}

static void
labels_never_overlap (void)
{
  g_autoptr(QuoRun) raft = fixture_raft ();
  g_autoptr(QuoRun) three = fixture_run (three_json);
  static const double sizes[][2] = { { 1200, 700 }, { 640, 480 }, { 420, 640 } };
  QuoRun *runs[] = { raft, three };

  for (guint r = 0; r < G_N_ELEMENTS (runs); r++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", runs[r]);
      for (guint i = 0; i < 24; i++)
        {
          QuoView view = view_of (sizes[i % 3][0], sizes[i % 3][1]);
          view.interaction.shows_future = FALSE;
          view.content.is_to_scale = i % 2 == 1;
          view.interaction.time = i * 160 * QUO_MILLISECOND;
          quo_diagram_follow (diagram, &view);
          if (i % 4 == 3)
            view.interaction.selected = quo_thing_id (QUO_THING_EVENT, 300);
          g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
          fixture_assert_texts_apart (scene, &view);
        }
    }
}

static void
the_time_shown_can_be_seen (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);

  for (QuoTime time = 0; time <= 4 * QUO_SECOND; time += 130 * QUO_MILLISECOND)
    {
      QuoView view = view_of (700, 500);
      view.interaction.shows_future = FALSE;
      view.interaction.time = time;
      g_assert_true (quo_diagram_follow (diagram, &view));
      g_autofree char *text = fixture_draw_text (diagram, &view);
      g_assert_cmpuint (fixture_count (text, "^polygon time-line"), ==, 1);
    }
}

/* The widget keeps what does not move: the time shown must not change it. Events on lanes do move:
 * they appear when they happen. */
static void
still_parts_do_not_hang_on_the_time (void)
{
  static const char * const views[] = { "space-time", "states" };
  g_autoptr(QuoRun) run = fixture_raft ();

  for (guint v = 0; v < G_N_ELEMENTS (views); v++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (views[v], run);
      g_autofree char *first = NULL;
      for (QuoTime time = 0; time <= 4 * QUO_SECOND; time += 700 * QUO_MILLISECOND)
        {
          QuoView view = view_of (700, 500);
          view.interaction.shows_future = FALSE;
          view.viewport.x = 400;
          view.interaction.time = time;
          g_autofree char *text = fixture_draw_text (diagram, &view);
          g_auto(GStrv) lines = g_strsplit (text, "\n", -1);
          GString *still = g_string_new (NULL);
          for (guint i = 0; lines[i] != NULL; i++)
            if (strstr (lines[i], "layer=") == NULL && strstr (lines[i], "group") == NULL &&
                strstr (lines[i], "taken ") == NULL && (v > 0 || strstr (lines[i], " id=") == NULL))
              g_string_append_printf (still, "%s\n", lines[i]);
          char *all = g_string_free (still, FALSE);
          if (first != NULL)
            g_assert_cmpstr (all, ==, first);
          g_free (first);
          first = all;
        }
    }
}

static void
only_what_is_in_sight_is_drawn (void)
{
  g_autoptr(QuoRun) run = fixture_long (200000);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);

  for (double zoom = 0.05; zoom < 3; zoom *= 2.1)
    {
      QuoView view = view_of (1200, 700);
      view.interaction.shows_future = FALSE;
      view.viewport.zoom = zoom;
      view.interaction.time = 60 * QUO_SECOND;
      quo_diagram_follow (diagram, &view);
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      g_assert_cmpuint (quo_scene_get_n_items (scene), <, 8000);
      g_assert_cmpuint (quo_scene_get_n_items (scene), >, 20);
    }
}

/* A saga has one message under way at a time. */
static void
lone_arrows_have_their_labels (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("saga");
  g_autoptr(QuoScene) scene = fixture_picture ("space-time", run);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^line message"), >, 10);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);
      QuoPoint tail, head;
      gboolean has_label = quo_thing_kind (id) != QUO_THING_EVENT
                           || !quo_scene_get_ends (scene, i, &tail, &head)
                           || quo_relevance_level (quo_run_relevance (run),
                                                   (guint32) quo_thing_index (id))
                                < QUO_LEVEL_SUBJECT;

      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        has_label |= quo_scene_get_id (scene, k) == id
                     && quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_TEXT;
      g_assert_true (has_label);
    }
}

/* Reads the cells of an event or a message: "*" follows a filled entry, "+" an outlined one. */
static char *
read_cells (QuoScene *scene,
            guint32   event)
{
  GString *out = g_string_new (NULL);

  for (guint i = 1; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, event) &&
        quo_scene_get_primitive (scene, i - 1) != QUO_PRIMITIVE_ELLIPSE &&
        quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT &&
        *quo_scene_get_text (scene, i) != 'L')
      g_string_append_printf (out, "%s%s ", quo_scene_get_text (scene, i),
                              quo_scene_get_style (scene, i) == QUO_STYLE_PROCESS ? "*"
                              : quo_scene_get_style (scene, i - 1) == QUO_STYLE_EVENT ? "+" : "");

  return g_strchomp (g_string_free (out, FALSE));
}

static void
cells_mark_incremented_and_merged_entries (void)
{
  static const char * const received[] = { "1+ 1* 0", "1 2* 1+", "3* 3+ 1+", "1+ 4+ 4*" };
  static const char * const sent[] = { "m1 1 0 0", "m2 0 0 1", "m3 1 3 1", "m4 1 4 1" };
  g_autoptr(QuoRun) run = fixture_shipped ("vector-clocks-past-and-future");
  g_autoptr(QuoScene) scene = fixture_picture ("space-time", run);

  for (guint i = 0; i < G_N_ELEMENTS (received); i++)
    {
      QuoTrace *trace = quo_run_trace (run);
      g_autofree char *event = read_cells (scene, nth_event (trace, QUO_EVENT_DELIVER, i));
      g_autofree char *message = read_cells (scene, nth_event (trace, QUO_EVENT_SEND, i));

      g_assert_cmpstr (event, ==, received[i]);
      g_assert_cmpstr (message, ==, sent[i]);
    }
}

static void
selection_is_shaded_and_explained (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("vector-clocks-past-and-future");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoView view = view_of (1200, 700);

  view.interaction.selected = quo_thing_id (QUO_THING_EVENT,
                                nth_event (quo_run_trace (run), QUO_EVENT_DELIVER, 1));

  g_autofree char *text = fixture_draw_text (diagram, &view);

  g_assert_cmpuint (fixture_count (text, "^polygon (past|future) "), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^ellipse past .*id="), ==, 3);
  g_assert_cmpuint (fixture_count (text, "^ellipse future .*id="), ==, 4);
  g_assert_cmpuint (fixture_count (text, "^ellipse event .*id="), ==, 3);
  g_assert_nonnull (strstr (text, "How the vector clock of b2 is computed"));
  g_assert_nonnull (strstr (text, "c1 happened before b2"));
  g_assert_nonnull (strstr (text, "a3 happened after b2"));
  g_assert_nonnull (strstr (text, "a2 is concurrent with b2"));
}

/* B's only event has the timestamp 1, and A's second has 2. */
static void
smaller_lamport_timestamp_need_not_be_earlier (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{\"quorate\": 1, \"protocol\": \"vector-clocks\", \"nodes\": [\"A\", \"B\"],"
    "\"until\": \"50ms\", \"script\": [{\"at\": \"10ms\", \"do\": \"local\", \"node\": \"A\"},"
    "{\"at\": \"20ms\", \"do\": \"local\", \"node\": \"A\"},"
    "{\"at\": \"30ms\", \"do\": \"local\", \"node\": \"B\"}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoTrace *trace = quo_run_trace (run);
  QuoView view = view_of (1200, 700);

  view.interaction.selected = quo_thing_id (QUO_THING_EVENT, nth_event (trace, QUO_EVENT_NOTE, 2));
  for (guint nth = 0; nth < 2; nth++)
    {
      view.interaction.selected_second
        = quo_thing_id (QUO_THING_EVENT, nth_event (trace, QUO_EVENT_NOTE, nth));

      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "is concurrent with b1"), ==, 1);
      g_assert_cmpuint (fixture_count (text, "b1 has the smaller Lamport timestamp .1 < 2., but did "
                                             "not happen before a2"),
                        ==, nth);
    }
}

static void
hidden_future_is_not_drawn (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("space-time", run);
  QuoView view = {
    .viewport.width = 900, .viewport.height = 600, .viewport.zoom = 1, .content.hides_future = TRUE
  };
  guint n = 0;

  for (view.interaction.time = 0; view.interaction.time < 4 * QUO_SECOND;
       view.interaction.time += 290 * QUO_MILLISECOND)
    {
      quo_diagram_follow (diagram, &view);

      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          guint64 id = quo_scene_get_id (scene, i);

          if (quo_thing_kind (id) != QUO_THING_EVENT)
            continue;
          g_assert_cmpint (quo_trace_time (quo_run_trace (run), (guint32) quo_thing_index (id)),
                           <=, view.interaction.time);
          g_assert_cmpint (quo_scene_get_layer (scene, i), !=, QUO_LAYER_STILL);
          n++;
        }
    }
  g_assert_cmpuint (n, >, 100);
}

/* Returns the heights at which a pane draws the names of the lanes. */
static char *
locate_lanes (QuoDiagram *diagram, const QuoView *view)
{
  g_autoptr (QuoScene) scene = fixture_draw (diagram, view);

  return g_strdup_printf ("%g %g", fixture_find_text (scene, "A").y,
                          fixture_find_text (scene, "C").y);
}

static void
selecting_moves_no_lane (void)
{
  static const guint hidden[] = { 0, QUO_FIGURE_LEGEND, QUO_FIGURE_LEGEND | QUO_FIGURE_CARDS,
                                  QUO_FIGURE_VECTORS | QUO_FIGURE_LAMPORT };
  g_autoptr (QuoRun) plain = fixture_run (three_json);
  g_autoptr (QuoRun) clocks = fixture_shipped ("../start/vector-clocks");
  QuoRun *runs[] = { plain, clocks };

  for (guint i = 0; i < G_N_ELEMENTS (runs) * G_N_ELEMENTS (hidden); i++)
    for (int height = 300; height <= 700; height += 200)
      {
        QuoRun *run = runs[i / G_N_ELEMENTS (hidden)];
        g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
        QuoView view = view_of (1000, height);

        view.content.hidden = hidden[i % G_N_ELEMENTS (hidden)];

        g_autofree char *before = locate_lanes (diagram, &view);

        view.interaction.selected
          = quo_thing_id (QUO_THING_EVENT, nth_event (quo_run_trace (run), QUO_EVENT_SEND, 1));

        g_autofree char *with_one = locate_lanes (diagram, &view);

        view.interaction.selected_second
          = quo_thing_id (QUO_THING_EVENT, nth_event (quo_run_trace (run), QUO_EVENT_DELIVER, 0));

        g_autofree char *with_two = locate_lanes (diagram, &view);
        g_autofree char *text = fixture_draw_text (diagram, &view);

        g_assert_cmpstr (with_one, ==, before);
        g_assert_cmpstr (with_two, ==, before);
        g_assert_cmpuint (fixture_count (text, "^ *text .*( vs | happened | is concurrent with )"),
                          ==, 1);
      }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/space-time/" name, func)
  ADD ("concurrent-events-are-not-lit", concurrent_events_are_not_lit);
  ADD ("stamps-say-why-two-are-concurrent", stamps_say_why_two_are_concurrent);
  ADD ("every-event-is-stamped", every_event_is_stamped);
  ADD ("a-lost-message-ends-in-a-cross", a_lost_message_ends_in_a_cross);
  ADD ("labels-never-overlap", labels_never_overlap);
  ADD ("the-time-shown-can-be-seen", the_time_shown_can_be_seen);
  ADD ("still-parts-do-not-hang-on-the-time", still_parts_do_not_hang_on_the_time);
  ADD ("only-what-is-in-sight-is-drawn", only_what_is_in_sight_is_drawn);
#undef ADD
  g_test_add_func ("/ui/diagram/space-time/lone-arrows-have-their-labels",
                   lone_arrows_have_their_labels);
  g_test_add_func ("/ui/diagram/space-time/cells-mark-incremented-and-merged-entries",
                   cells_mark_incremented_and_merged_entries);
  g_test_add_func ("/ui/diagram/space-time/selection-is-shaded-and-explained",
                   selection_is_shaded_and_explained);
  g_test_add_func ("/ui/diagram/space-time/smaller-lamport-timestamp-need-not-be-earlier",
                   smaller_lamport_timestamp_need_not_be_earlier);
  g_test_add_func ("/ui/diagram/space-time/hidden-future-is-not-drawn",
                   hidden_future_is_not_drawn);
  g_test_add_func ("/ui/diagram/space-time/selecting-moves-no-lane", selecting_moves_no_lane);
  return g_test_run ();
}
