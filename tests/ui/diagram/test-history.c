/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "apart.h"
#include "common/history.h"
#include "fixture.h"
#include "history/formats/reader.h"

#include <math.h>
#include <string.h>

typedef struct
{
  guint32     process;
  const char *value;
  gboolean    is_read;
  QuoTime     from; /* ms */
  QuoTime     to;   /* -1: never */
} Row;

/* Rows in the order of their calls; ranks are given as times have it. */
static QuoRun *
record (const Row *rows,
        guint      n)
{
  g_autoptr(QuoNames) names = quo_names_new ();
  g_autoptr(QuoHistory) history = quo_history_new (names);
  g_autofree guint32 *operations = g_new (guint32, n);
  guint32 rank = 0;

  quo_history_add_process (history, "alice");
  quo_history_add_process (history, "bob");
  for (QuoTime time = 0; time < 1000; time++)
    for (guint i = 0; i < n; i++)
      {
        QuoValue value = quo_names_intern (names, rows[i].value);
        if (rows[i].from == time)
          operations[i] = quo_history_call (history, &(QuoCall) {
            .process = rows[i].process, .key = quo_names_intern (names, "x"),
            .kind = rows[i].is_read ? QUO_OPERATION_READ : QUO_OPERATION_WRITE,
            .argument = rows[i].is_read ? QUO_VALUE_NONE : value, .rank = rank++,
            .time = time * QUO_MILLISECOND });
        if (rows[i].to == time)
          quo_history_return (history, operations[i], &(QuoReturn) {
            .result = rows[i].is_read ? value : QUO_VALUE_NONE, .rank = rank++,
            .time = time * QUO_MILLISECOND });
      }
  QuoRun *run = quo_run_new_from_history (history, "test");
  return run;
}

/* Alice reads 1 after Bob has replaced it; another write is of no matter. */
static const Row stale[] = {
  { 0, "1", FALSE, 100, 200 }, { 1, "2", FALSE, 300, 400 }, { 0, "1", TRUE, 500, 600 },
  { 1, "3", FALSE, 700, -1 },
};

static guint64
operation (guint n)
{
  return quo_thing_id (QUO_THING_OPERATION, n);
}

static const QuoView view = { .viewport.width = 900,
                              .viewport.height = 700,
                              .viewport.zoom = 1,
                              .interaction.shows_future = TRUE,
                              .content.lowest = QUO_LEVEL_CONTEXT };

static gboolean
has_text (QuoScene   *scene,
          guint64     id,
          const char *text)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == id &&
        g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return TRUE;
  return FALSE;
}

static void
test_bars (void)
{
  g_autoptr(QuoRun) run = record (stale, 3);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox bars[3];

  for (guint i = 0; i < 3; i++)
    g_assert_true (quo_scene_get_id_bounds (scene, operation (i), &bars[i]));
  /* As far apart as they were in time, and as long. */
  g_assert_cmpfloat_with_epsilon (bars[1].x - bars[0].x, bars[2].x - bars[1].x, 1);
  g_assert_cmpfloat_with_epsilon (bars[0].width, bars[2].width, 1);
  g_assert_cmpfloat (bars[0].x + bars[0].width, <, bars[1].x);
  g_assert_cmpfloat_with_epsilon (bars[0].y, bars[2].y, 1);
  g_assert_cmpfloat (bars[1].y, >, bars[0].y + 20);
}

/* A long rest is cut short, and what comes before it gets the room. */
static void
test_idle (void)
{
  static const Row rows[] = { { 0, "1", FALSE, 0, 50 }, { 1, "1", TRUE, 900, 950 } };
  g_autoptr(QuoRun) run = record (rows, 2);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);
  QuoBox first, second;

  g_assert_true (quo_scene_get_id_bounds (scene, operation (0), &first));
  g_assert_true (quo_scene_get_id_bounds (scene, operation (1), &second));
  g_assert_cmpfloat_with_epsilon (first.width, second.width, 1);
  g_assert_cmpfloat (first.width, >, view.viewport.width / 4);
  g_assert_cmpfloat (second.x, >, first.x + first.width);
  g_assert_nonnull (strstr (text, "… 850 ms …"));
}

static void
test_blame (void)
{
  g_autoptr(QuoRun) run = record (stale, 4);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_true (has_text (scene, operation (0), "1"));
  g_assert_true (has_text (scene, operation (1), "2"));
  g_assert_true (has_text (scene, operation (2), "3"));
  g_assert_false (has_text (scene, operation (3), "4"));
  g_assert_nonnull (strstr (text, "bob wrote x = 2 ② before alice began to read x ③"));
  g_assert_nonnull (strstr (text, "began 100 ms after ② had ended"));
}

static void
test_open (void)
{
  g_autoptr(QuoRun) run = record (stale, 4);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  guint n_closed = 0, n_open = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == operation (3))
      {
        n_open += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYLINE;
        n_closed++;
      }
  g_assert_cmpuint (n_open, ==, 1);
  g_assert_cmpuint (n_closed, >, 1);
  g_assert_nonnull (strstr (quo_scene_get_id_label (scene, operation (3)),
                            "no response"));
}

/* The order is drawn when it is asked for, and keeps every bar's own time. */
static void
test_order (void)
{
  static const Row rows[] = { { 0, "1", FALSE, 100, 400 }, { 1, "1", TRUE, 200, 300 } };
  g_autoptr(QuoRun) run = record (rows, 2);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView asked = view;
  asked.content.model = QUO_MODEL_LINEARIZABLE + 1;
  g_autoptr(QuoScene) silent = fixture_draw (diagram, &view);
  g_autoptr(QuoScene) told = fixture_draw (diagram, &asked);
  QuoBox write;
  guint n = 0;

  g_assert_true (quo_scene_get_id_bounds (told, operation (0), &write));
  for (guint i = 0; i < quo_scene_get_n_items (told); i++)
    if (quo_scene_get_primitive (told, i) == QUO_PRIMITIVE_ELLIPSE)
      {
        QuoBox point = quo_scene_get_bounds (told, i);
        g_assert_cmpfloat (point.x + point.width, <=, write.x + write.width + 8);
        g_assert_cmpfloat (point.x, >=, write.x - 8);
        n++;
      }
  g_assert_cmpuint (n, ==, 2);
  for (guint i = 0; i < quo_scene_get_n_items (silent); i++)
    g_assert_cmpuint (quo_scene_get_primitive (silent, i), !=, QUO_PRIMITIVE_ELLIPSE);
}

static void
test_keys (void)
{
  g_autoptr(QuoRun) run = record (stale, 4);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView at = view;
  const struct { QuoWalk walk; guint operation; } steps[] = {
    { QUO_WALK_ON, 0 }, { QUO_WALK_ON, 1 }, { QUO_WALK_UP, 2 }, { QUO_WALK_DOWN, 3 },
    { QUO_WALK_ON, 3 }, { QUO_WALK_BACK, 2 }, { QUO_WALK_VIOLATION, 0 },
    { QUO_WALK_VIOLATION, 1 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      at.interaction.selected = quo_diagram_walk (diagram, &at, steps[i].walk);
      g_assert_cmpuint (quo_thing_index (at.interaction.selected), ==, steps[i].operation);
    }
}

/* Ten clients, 100,000 operations, one of which reads too old a value. */
static void
test_crowd (void)
{
  g_autoptr(QuoNames) names = quo_names_new ();
  g_autoptr(QuoHistory) history = quo_history_new (names);
  guint32 n = 100000, rank = 0, wrong = 70007;
  QuoValue key = quo_names_intern (names, "x"), last = QUO_VALUE_NONE, before = last;

  for (guint i = 0; i < 10; i++)
    {
      g_autofree char *name = g_strdup_printf ("c%u", i);
      quo_history_add_process (history, name);
    }
  for (guint32 i = 0; i < n; i++)
    {
      g_autofree char *value = g_strdup_printf ("%u", i);
      gboolean is_read = i % 2 == 1;
      if (!is_read)
        {
          before = last;
          last = quo_names_intern (names, value);
        }
      guint32 at = quo_history_call (history, &(QuoCall) {
        .process = i % 10, .kind = is_read ? QUO_OPERATION_READ : QUO_OPERATION_WRITE,
        .key = key, .argument = is_read ? QUO_VALUE_NONE : last, .rank = rank++,
        .time = i * QUO_MILLISECOND });
      quo_history_return (history, at, &(QuoReturn) {
        .result = !is_read ? QUO_VALUE_NONE : i == wrong ? before : last, .rank = rank++,
        .time = i * QUO_MILLISECOND + 500 });
    }
  g_autoptr(QuoRun) run = quo_run_new_from_history (history, "test");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox box;

  g_assert_true (quo_scene_get_id_bounds (scene, operation (wrong), &box));
  g_assert_cmpfloat (box.width, >=, 14);

  /* The selected operation does not merge into the crowd either. */
  QuoView selected = view;
  selected.interaction.selected = operation (wrong / 2);
  g_assert_false (quo_scene_find_by_id (scene, selected.interaction.selected, NULL));
  g_autoptr(QuoScene) again = fixture_draw (diagram, &selected);
  g_assert_true (quo_scene_find_by_id (again, selected.interaction.selected, NULL));
  g_assert_cmpuint (quo_scene_get_n_items (scene), <, 4000);
}

static void
test_empty (void)
{
  g_autoptr(QuoRun) run = record (stale, 0);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autofree char *text = fixture_draw_text (diagram, &view);

  g_assert_nonnull (strstr (text, "No client operations yet"));
}

static void
echo_shows_its_requests (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "compat", "2ebdc53", "files",
                                                 "workload-echo.quorate.json", NULL);
  g_autoptr(QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr(QuoRun) run = scenario_run (scenario);
  g_autoptr(QuoScene) scene = fixture_picture ("history", run);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_nonnull (strstr (text, "c1: echo "));
  g_assert_null (strstr (text, "transaction"));
}

/* In a run an operation is the event of its call, so that it is lit everywhere. */
static void
test_shared (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  QuoTrace *trace = quo_run_trace (run);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE)
      {
        g_assert_true (quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_EVENT, i), NULL));
        n++;
      }
  g_assert_cmpuint (n, ==, 2);
}

/* The sequence diagram numbers the same operations; a picture has no buttons. */
static void
test_numbers (void)
{
  static const char json[]
    = "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"seed\": 3, \"until\": \"3s\","
      "  \"options\": { \"read-quorum\": 1, \"write-quorum\": 1 },"
      "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" }, \"clients\": ["
      "    { \"id\": \"alice\", \"at\": \"n1\" }, { \"id\": \"bob\", \"at\": \"n2\" } ],"
      "  \"script\": [ { \"at\": \"1s\", \"do\": \"isolate\", \"node\": \"n1\" },"
      "    { \"at\": \"1.1s\", \"do\": \"write\", \"client\": \"bob\", \"key\": \"x\","
      "      \"value\": \"1\" },"
      "    { \"at\": \"1.5s\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\" } ] }";
  g_autoptr(QuoRun) run = fixture_run (json);
  const QuoVerdict *verdict = quo_verdicts_get (quo_run_verdicts (run), QUO_MODEL_LINEARIZABLE);
  g_autoptr(QuoDiagram) history = fixture_diagram ("history", run);
  g_autoptr(QuoDiagram) sequence = fixture_diagram ("sequence", run);
  QuoView seen = view;
  seen.viewport.height = 2000;
  seen.content.model = QUO_MODEL_LINEARIZABLE + 1;
  g_autoptr(QuoScene) bars = fixture_draw (history, &seen);
  g_autoptr(QuoScene) messages = fixture_draw (sequence, &seen);
  g_autofree char *picture = quo_scene_to_text (bars);

  g_assert_cmpuint (verdict->n_operations, ==, 2);
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      g_autofree char *number = g_strdup_printf ("%u", i + 1);
      guint32 call = quo_history_operations (quo_run_history (run))
                       ->call_event[verdict->operations[i]];
      g_assert_true (has_text (bars, quo_thing_id (QUO_THING_EVENT, call), number));
      g_assert_true (has_text (messages, quo_thing_id (QUO_THING_EVENT, call), number));
    }
  g_assert_null (strstr (picture, "Show Message"));
  seen.content.has_buttons = TRUE;
  g_autoptr(QuoScene) window = fixture_draw (history, &seen);
  g_autofree char *shown = quo_scene_to_text (window);
  g_assert_nonnull (strstr (shown, "Show Message"));
}

/* Alice's last two writes are a few pixels apart at this width. */
static void
adjoining_operations_share_a_label (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("causal-store-torn-read");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView seen = view;
  seen.viewport.width = 650;
  seen.interaction.time = quo_run_end (run);
  g_autofree char *picture = fixture_draw_text (diagram, &seen);

  g_assert_nonnull (strstr (picture, "(3) access = friends; (4) photo = party"));
}

/* The primary is down from 500 ms on, and alice reads what she had read at 300 ms. Bob
 * gets no answer, which opens his breaker. */
static void
test_degraded (void)
{
  static const char json[]
    = "{ \"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"2s\","
      "  \"options\": { \"fail-over\": \"manual\" },"
      "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" },"
      "  \"services\": { \"s\": { \"breaker\": { \"failures\": 1, \"open\": \"1s\" } } },"
      "  \"clients\": [ { \"id\": \"alice\", \"at\": \"n1\","
      "      \"fallback\": { \"when\": \"timeout\", \"after\": \"100ms\", \"to\": \"cache\" } },"
      "    { \"id\": \"bob\", \"at\": \"n1\", \"timeout\": \"100ms\", \"service\": \"s\" } ],"
      "  \"script\": ["
      "    { \"at\": \"300ms\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\" },"
      "    { \"at\": \"500ms\", \"do\": \"crash\", \"node\": \"n1\" },"
      "    { \"at\": \"600ms\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"x\" },"
      "    { \"at\": \"600ms\", \"do\": \"read\", \"client\": \"bob\", \"key\": \"x\" },"
      "    { \"at\": \"900ms\", \"do\": \"read\", \"client\": \"bob\", \"key\": \"x\" } ] }";
  static const char * const views[] = { "history", "sequence", "network" };
  g_autoptr(QuoRun) run = fixture_run (json);

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (views[i], run);
      QuoView late = view;
      late.interaction.time = 1900 * QUO_MILLISECOND;
      g_autofree char *text = fixture_draw_text (diagram, &late);
      g_assert_nonnull (strstr (text, "cache, up to 400 ms old"));
      if (i < 2)
        g_assert_nonnull (strstr (text, "circuit breaker open"));
    }
}

/* Each fault lasts for half a second. */
static void
faults_stand_where_they_were (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '4s', 'nodes': {'count': 5, 'prefix': 'n'},"
    " 'clients': [{'id': 'a', 'workload': {'rate': '10/s'}}], 'script': ["
    "  {'at': '1s', 'do': 'pause', 'node': 'n3'}, {'at': '1.5s', 'do': 'crash', 'node': 'n3'},"
    "  {'at': '2s', 'do': 'restart', 'node': 'n3'},"
    "  {'at': '2.5s', 'do': 'cut', 'from': 'n1', 'to': 'n2'},"
    "  {'at': '3s', 'do': 'restore', 'from': 'n1', 'to': 'n2'}]}");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  float pause = fixture_find_text (scene, "n3 paused").x;
  float half_second = fixture_find_text (scene, "n3 crashed").x - pause;
  guint n = 0;

  g_assert_cmpfloat_with_epsilon (fixture_find_text (scene, "n1 ↔ n2 cut").x,
                                  pause + 3 * half_second, 1);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_WARN
        && quo_scene_get_bounds (scene, i).height < 10
        && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE)
      {
        g_assert_cmpfloat_with_epsilon (quo_scene_get_bounds (scene, i).width, half_second, 3);
        n++;
      }
  g_assert_cmpuint (n, >=, 3);
}

static void
overlapping_faults_have_their_labels_on_their_own_bars (void)
{
  static const struct { const char *label; double from, length; } faults[] = {
    { "n1 isolated", 0, 1 }, { "n2 isolated", 0.05, 2 }, { "n3 paused", 0.1, 0.5 },
    { "n3 crashed", 1.5, 1 },
  };
  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '4s',"
    " 'nodes': {'count': 5, 'prefix': 'n'},"
    " 'clients': [{'id': 'a', 'at': 'n5', 'workload': {'rate': '10/s'}}], 'script': ["
    "  {'at': '1s', 'do': 'isolate', 'node': 'n1', 'lasts': '1s'},"
    "  {'at': '1.05s', 'do': 'isolate', 'node': 'n2', 'lasts': '2s'},"
    "  {'at': '1.1s', 'do': 'pause', 'node': 'n3', 'lasts': '0.5s'},"
    "  {'at': '2.5s', 'do': 'crash', 'node': 'n3', 'lasts': '1s'}]}");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox tick = fixture_find_text (scene, "1 s");
  double second = fixture_find_text (scene, "2 s").x - tick.x;

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      QuoBox label = fixture_find_text (scene, faults[i].label);
      QuoBox above = { label.x, label.y - 4, label.width, 4 };
      guint n_bars = 0;

      g_assert_cmpfloat_with_epsilon (label.x, tick.x + tick.width / 2 + faults[i].from * second, 3);
      for (guint item = 0; item < quo_scene_get_n_items (scene); item++)
        {
          QuoBox bar = quo_scene_get_bounds (scene, item);

          if (quo_scene_get_primitive (scene, item) != QUO_PRIMITIVE_RECTANGLE
              || quo_scene_get_style (scene, item) != QUO_STYLE_WARN
              || !quo_boxes_overlap (&above, &bar))
            continue;
          g_assert_cmpfloat_with_epsilon (bar.width, faults[i].length * second, 3);
          n_bars++;
        }
      g_assert_cmpuint (n_bars, ==, 1);
    }
}

#define LONG_NODE   "payments-database-eu-west-1-replica"
#define LONG_CLIENT "customer-support-dashboard-backend"
#define LONG_VALUE  "firstname.lastname@mail.example.com"

static void
long_names_are_whole (void)
{
  static const char *const texts[][2] = {
    { "history", LONG_CLIENT }, { "history", "*" LONG_VALUE }, { "logs", LONG_NODE },
    { "logs", "email = " LONG_VALUE }, { "monitor", LONG_NODE },
  };
  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'until': '2s', 'nodes': ['A', '" LONG_NODE "'],"
    " 'clients': [{'id': '" LONG_CLIENT "'}], 'script': [{'at': '1s', 'do': 'write',"
    " 'client': '" LONG_CLIENT "', 'key': 'email', 'value': '" LONG_VALUE "'}]}");

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (texts[i][0], run);
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram, &(QuoView){ .viewport.width = 1000,
                                             .viewport.height = 600,
                                             .viewport.zoom = 1,
                                             .interaction.time = 2 * QUO_SECOND });

      g_assert_cmpfloat (fixture_find_text (scene, texts[i][1]).width, >, 0);
    }
}

static void
a_lasting_fault_outlasts_every_operation (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '2s', 'nodes': {'count': 3, 'prefix': 'n'},"
    " 'clients': [{'id': 'a', 'workload': {'rate': '10/s'}}],"
    " 'script': [{'at': '1s', 'do': 'cut', 'from': 'n1', 'to': 'n2'}]}");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  double end = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_WARN
        && quo_scene_get_bounds (scene, i).height < 10
        && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE)
      end = quo_scene_get_bounds (scene, i).x + quo_scene_get_bounds (scene, i).width;
  g_assert_cmpfloat (end, >=, view.viewport.width - 5);
}

/* The last bar keeps its text, and nobody is asked to click. */
static void
few_operations_make_a_small_picture (void)
{
  static const Row rows[] = { { 0, "1", FALSE, 0, 1 }, { 1, "1", TRUE, 300, 301 },
                              { 0, "1", TRUE, 600, 601 }, { 1, "2", FALSE, 900, 901 } };
  g_autoptr(QuoRun) run = record (rows, G_N_ELEMENTS (rows));
  g_autoptr(QuoScene) scene = fixture_picture ("history", run);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpfloat (quo_scene_get_width (scene), <=, 1200);
  fixture_find_text (scene, "write x = 2");
  g_assert_null (strstr (text, "Select the model"));
}

static void
times_keep_clear_of_the_idle_time (void)
{
  static const Row rows[] = { { 0, "1", FALSE, 0, 100 }, { 1, "1", TRUE, 800, 900 } };
  g_autoptr(QuoRun) run = record (rows, G_N_ELEMENTS (rows));
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);

  for (QuoView narrow = view; narrow.viewport.width > 400; narrow.viewport.width -= 60)
    {
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &narrow);

      fixture_find_text (scene, "… 700 ms …");
      g_assert_cmpuint (fixture_count_texts_apart (scene, 1, 3), >, 0);
    }
}

static void
long_operation_after_a_short_one_has_its_bar (void)
{
  static const Row rows[] = { { 0, "1", FALSE, 0, 1 }, { 0, "2", FALSE, 2, 900 } };
  g_autoptr(QuoRun) run = record (rows, G_N_ELEMENTS (rows));
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_true (has_text (scene, operation (1), "x = 2"));
}

/* Each of @n concurrent transactions misses the write of the next. */
static QuoRun *
record_ring (guint n)
{
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; i < 2 * n; i++)
    g_string_append_printf (text, "{:process %u :type %s :f :txn :value [%s[:r %u nil] [:w %u 1]]}\n",
                            i % n, i < n ? ":invoke" : ":ok",
                            i % n == 1 ? "[:r 90 nil] [:r 91 nil] [:r 92 nil] [:r 93 nil] " : "",
                            (i + 1) % n, i % n);
  g_autoptr(QuoHistory) history = history_read ("ring", text->str, text->len, NULL, NULL);
  QuoRun *run = quo_run_new_from_history (history, "ring");
  return run;
}

static void
test_cycle (void)
{
  for (guint n = 2; n <= 7; n++)
    {
      g_autoptr(QuoRun) run = record_ring (n);
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);

      for (double width = 420; width < 1400; width += 160)
        {
          QuoView chosen = { .viewport.width = width,
                             .viewport.height = 2000,
                             .viewport.zoom = 1,
                             .content.lowest = QUO_LEVEL_CONTEXT,
                             .content.model = QUO_MODEL_SERIALIZABLE + 1 };
          g_autoptr(QuoScene) scene = fixture_draw (diagram, &chosen);
          QuoBox cards[7];
          double area = 0;

          fixture_assert_texts_apart (scene, &chosen);
          for (guint i = 0; i < n; i++)
            {
              g_autofree char *name = g_strdup_printf ("T%u", i + 1);

              g_assert_true (has_text (scene, operation (i), name));
              g_assert_true (quo_scene_get_id_bounds (scene, operation (i), &cards[i]));
            }
          g_assert_true (width < 600 || has_text (scene, operation (1), "2 more operations"));
          /* With y pointing down, a clockwise polygon has a positive area. */
          for (guint i = 0; i < n; i++)
            area += cards[i].x * cards[(i + 1) % n].y - cards[(i + 1) % n].x * cards[i].y;
          g_assert_true (n == 2 || area > 0);
        }
    }
}

static void
a_tooltip_has_the_unit_of_the_axis (void)
{
  static const char text[] = "{:process 0 :type :invoke :f :write :value 1 :time 99250000000}\n"
                             "{:process 0 :type :ok :f :write :value 1 :time 99500000000}\n";
  g_autoptr(QuoHistory) history = history_read ("late", text, strlen (text), NULL, NULL);
  g_autoptr(QuoRun) run = quo_run_new_from_history (history, "late");
  g_autoptr(QuoScene) scene = fixture_picture ("history", run);
  const char *tip = quo_scene_get_id_label (scene, quo_thing_id (QUO_THING_OPERATION, 0));

  g_assert_nonnull (strstr (tip, "99.25 s – 99.5 s"));
}

/* A counter may return a stale value, except in its final read. */
static void
the_verdict_of_a_workload_is_marked (void)
{
  for (guint total = 2; total <= 3; total++)
    {
      g_autofree char *text = g_strdup_printf (
        "{:process 0 :type :invoke :f :add :value 2} {:process 0 :type :ok :f :add :value 2}\n"
        "{:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value 0}\n"
        "{:process 0 :type :invoke :f :read :final? true}\n"
        "{:process 0 :type :ok :f :read :value %u :final? true}\n", total);
      g_autoptr(QuoHistory) history = history_read ("counter", text, strlen (text), NULL, NULL);
      g_autoptr(QuoRun) run = quo_run_new_from_history (history, "counter");
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
      g_autofree char *scene = fixture_draw_text (diagram, &view);

      g_assert_false (g_regex_match_simple ("✗ (read )?→ 0", scene, 0, 0));
      g_assert_cmpint (g_regex_match_simple ("✗ (read )?→ [23]", scene, 0, 0), ==, total != 2);
      g_assert_cmpint (strstr (scene, "workload holds") != NULL, ==, total == 2);
    }
}

/* The view of the Results page. */
static QuoView
results_view (QuoLevel lowest)
{
  return (QuoView){ .viewport.width = 1080,
                    .viewport.height = 580,
                    .viewport.zoom = 1,
                    .content.lowest = lowest,
                    .content.model = QUO_MODEL_LINEARIZABLE + 1,
                    .content.hidden = QUO_FIGURE_CARDS | QUO_FIGURE_MODELS };
}

/* Bob's last write is nearest to the stale read, but has no part in the violation. */
static void
arrows_stay_within_the_violation (void)
{
  g_autoptr(QuoRun) run = record (stale, 4);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView at = results_view (QUO_LEVEL_CONTEXT);
  const struct { QuoWalk walk; guint operation; } steps[] = {
    { QUO_WALK_ON, 2 }, { QUO_WALK_DOWN, 1 }, { QUO_WALK_DOWN, 1 }, { QUO_WALK_BACK, 0 },
    { QUO_WALK_ON, 1 }, { QUO_WALK_ON, 2 },
  };

  at.interaction.selected = operation (2);
  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      at.interaction.selected = quo_diagram_walk (diagram, &at, steps[i].walk);
      g_assert_cmpuint (quo_thing_index (at.interaction.selected), ==, steps[i].operation);
    }
}

/* Counts the bands of replicas or the bars of operations, and checks that no text of another thing
 * that begins with @prefix covers one. Numbers are meant to overlap their bars. */
static guint
count_uncovered (QuoScene   *scene,
                 gboolean    is_band,
                 const char *prefix)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox bar = quo_scene_get_bounds (scene, i);
      guint64 id = quo_scene_get_id (scene, i);

      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_RECTANGLE
          || (is_band ? quo_scene_get_style (scene, i) != QUO_STYLE_STRIP
                      : quo_thing_kind (id) != QUO_THING_OPERATION))
        continue;
      n++;
      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        {
          QuoBox text = quo_scene_get_bounds (scene, k);

          if (quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_TEXT
              && quo_scene_get_style (scene, k) != QUO_STYLE_INVERSE
              && quo_scene_get_id (scene, k) != id
              && g_str_has_prefix (quo_scene_get_text (scene, k), prefix)
              && quo_boxes_overlap (&bar, &text))
            g_error ("“%s” covers item %u", quo_scene_get_text (scene, k), i);
        }
    }
  return n;
}

/* Alice keeps reading 1 while Bob writes other values. */
static void
no_label_covers_another_bar (void)
{
  Row rows[41] = { { 1, "1", FALSE, 0, 4 } };

  for (guint i = 0; i < 20; i++)
    {
      rows[1 + 2 * i] = (Row) { 1, i == 0 ? "2" : "3", FALSE, 40 + 30 * i, 44 + 30 * i };
      rows[2 + 2 * i] = (Row) { 0, "1", TRUE, 55 + 30 * i, 59 + 30 * i };
    }

  g_autoptr(QuoRun) run = record (rows, G_N_ELEMENTS (rows));
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView all = results_view (QUO_LEVEL_ROUTINE);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &all);

  g_assert_cmpuint (count_uncovered (scene, FALSE, ""), >=, G_N_ELEMENTS (rows));
  g_assert_cmpfloat (fixture_find_text (scene, "*had ended").width, >, 0);
}

/* D's value reaches C across the band of A, which holds another value. */
static void
no_message_is_labelled_on_a_band (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("quorum-sloppy");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView violation = results_view (QUO_LEVEL_CONTEXT);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &violation);

  g_assert_cmpfloat (fixture_find_text (scene, "value (*").width, >, 0);
  g_assert_cmpuint (count_uncovered (scene, TRUE, "value ("), >=, 3);
}

/* Process 0 becomes process 2 after an indeterminate operation, and then reads a stale value. */
static void
results_name_lanes_by_their_processes (void)
{
  g_autoptr(GString) log = g_string_new (NULL);

  for (guint i = 10; i < 60; i++)
    g_string_append_printf (log, "1 :invoke :write %u\n1 :ok :write %u\n%s", i, i,
                            i == 20 ? "0 :invoke :cas [7 8]\n0 :info :cas [7 8]\n" : "");
  g_string_append (log, "2 :invoke :read nil\n2 :ok :read 58\n");

  g_autoptr(QuoHistory) history = history_read ("log", log->str, log->len, NULL, NULL);
  g_autoptr(QuoRun) run = quo_run_new_from_history (history, "log");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView all = results_view (QUO_LEVEL_ROUTINE);
  g_autofree char *scene = fixture_draw_text (diagram, &all);

  g_assert_nonnull (strstr (scene, "\"process 2, …\""));
  g_assert_nonnull (strstr (scene, "\"process 1\""));
  g_assert_null (strstr (scene, "thread"));
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/history/bars-stand-where-and-as-long-as-in-time", test_bars);
  g_test_add_func ("/ui/diagram/history/long-rest-is-cut-short-and-says-so", test_idle);
  g_test_add_func ("/ui/diagram/history/fewest-operations-are-numbered", test_blame);
  g_test_add_func ("/ui/diagram/history/cycle-runs-clockwise-and-is-legible", test_cycle);
  g_test_add_func ("/ui/diagram/history/crashed-operation-has-an-open-end", test_open);
  g_test_add_func ("/ui/diagram/history/order-is-shown-on-demand-within-bars", test_order);
  g_test_add_func ("/ui/diagram/history/keys-walk-time-lanes-and-violations", test_keys);
  g_test_add_func ("/ui/diagram/history/violation-never-merges-into-a-crowd", test_crowd);
  g_test_add_func ("/ui/diagram/history/empty-history-says-so", test_empty);
  g_test_add_func ("/ui/diagram/history/operation-is-its-call-in-all-views", test_shared);
  g_test_add_func ("/ui/diagram/history/sequence-numbers-the-same-operations", test_numbers);
  g_test_add_func ("/ui/diagram/history/degraded-answer-says-how-old-it-may-be",
                   test_degraded);
  g_test_add_func ("/ui/diagram/history/faults-stand-where-they-were",
                   faults_stand_where_they_were);
  g_test_add_func ("/ui/diagram/history/a-lasting-fault-outlasts-every-operation",
                   a_lasting_fault_outlasts_every_operation);
  g_test_add_func ("/ui/diagram/history/few-operations-make-a-small-picture",
                   few_operations_make_a_small_picture);
  g_test_add_func ("/ui/diagram/history/times-keep-clear-of-the-idle-time",
                   times_keep_clear_of_the_idle_time);
  g_test_add_func ("/ui/diagram/history/long-operation-after-a-short-one-has-its-bar",
                   long_operation_after_a_short_one_has_its_bar);
  g_test_add_func ("/ui/diagram/history/adjoining-operations-share-a-label",
                   adjoining_operations_share_a_label);
  g_test_add_func ("/ui/diagram/history/echo-shows-its-requests", echo_shows_its_requests);
  g_test_add_func ("/ui/diagram/history/a-tooltip-has-the-unit-of-the-axis",
                   a_tooltip_has_the_unit_of_the_axis);
  g_test_add_func ("/ui/diagram/history/arrows-stay-within-the-violation",
                   arrows_stay_within_the_violation);
  g_test_add_func ("/ui/diagram/history/no-label-covers-another-bar", no_label_covers_another_bar);
  g_test_add_func ("/ui/diagram/history/no-message-is-labelled-on-a-band",
                   no_message_is_labelled_on_a_band);
  g_test_add_func ("/ui/diagram/history/results-name-lanes-by-their-processes",
                   results_name_lanes_by_their_processes);
  g_test_add_func ("/ui/diagram/history/overlapping-faults-have-their-labels-on-their-own-bars",
                   overlapping_faults_have_their_labels_on_their_own_bars);
  g_test_add_func ("/ui/diagram/history/long-names-are-whole", long_names_are_whole);
  g_test_add_func ("/ui/diagram/history/the-verdict-of-a-workload-is-marked",
                   the_verdict_of_a_workload_is_marked);
  return g_test_run ();
}
