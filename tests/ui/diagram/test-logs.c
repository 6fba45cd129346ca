/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "fixture.h"

#include "trace/text/describe.h"

#include <string.h>

#define N_NODES 5

static gboolean
is_in_row (QuoScene   *scene,
           guint       item,
           const char *name)
{
  QuoBox head = fixture_find_text (scene, name), box = quo_scene_get_bounds (scene, item);

  return box.x > head.x + head.width &&
         ABS (box.y + box.height / 2 - head.y - head.height / 2) < 26;
}

/* The texts beside a node's name, from left to right. With @is_in_cell, only those of its cells. */
static char *
read_row (QuoScene   *scene,
          const char *name,
          gboolean    is_in_cell)
{
  GString *row = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT && is_in_row (scene, i, name) &&
        (quo_scene_get_id (scene, i) != 0) == is_in_cell)
      g_string_append_printf (row, "%s\n", quo_scene_get_text (scene, i));
  return g_string_free (row, FALSE);
}

static void
assert_row (QuoScene   *scene,
            const char *name,
            const char *cells,
            const char *notes)
{
  g_autofree char *drawn = read_row (scene, name, TRUE), *beside = read_row (scene, name, FALSE);

  g_assert_cmpstr (g_strchomp (g_strdelimit (drawn, "\n", ' ')), ==, cells);
  g_assert_cmpstr (g_strchomp (g_strdelimit (beside, "\n", ' ')), ==, notes);
}

/* The number of cells beside a node's name that are marked as different. */
static guint
count_marked (QuoScene   *scene,
              const char *name)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_MARK &&
         quo_scene_get_style (scene, i) == QUO_STYLE_WARN && is_in_row (scene, i, name);
  return n;
}

static char *
read_replay (QuoReplay *replay,
             guint      node,
             QuoTime    time)
{
  QuoTrace *trace = quo_replay_trace (replay);
  int field = quo_declaration_find_field (quo_trace_declaration (trace), "log");
  g_autoptr(GString) column = g_string_new (NULL);

  quo_replay_seek_time (replay, time);
  const QuoTable *log = quo_replay_table (replay, node, (guint) field);
  for (guint i = 0; log != NULL && i < quo_table_n_rows (log); i++)
    {
      quo_describe_name (trace, quo_table_nth (log, i, NULL)[1], column);
      g_string_append_printf (column, "\nterm %d\n", (int) quo_table_nth (log, i, NULL)[0]);
    }
  return g_string_free (g_steal_pointer (&column), FALSE);
}

static void
logs_are_those_of_the_replay (void)
{
  static const char * const names[N_NODES] = { "A", "B", "C", "D", "E" };
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  g_autoptr(QuoReplay) replay = quo_replay_new (quo_run_trace (run));
  guint n_entries = 0;

  for (QuoTime time = 0; time <= 4 * QUO_SECOND; time += 50 * QUO_MILLISECOND)
    {
      QuoView view = {
        .viewport.width = 1000, .viewport.height = 800, .viewport.zoom = 1, .interaction.time = time
      };
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      for (guint node = 0; node < N_NODES; node++)
        {
          g_autofree char *drawn = read_row (scene, names[node], TRUE);
          g_autofree char *held = read_replay (replay, node, time);
          g_assert_cmpstr (drawn, ==, held);
          n_entries += strlen (held) > 0;
        }
    }
  g_assert_cmpuint (n_entries, >, 100);
}

static void
a_crash_leaves_entries_committed (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("course/who-may-lead");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);

  /* S1 crashes at 295 ms. */
  for (QuoTime time = 290 * QUO_MILLISECOND; time < QUO_SECOND; time += 100 * QUO_MILLISECOND)
    {
      QuoView view = {
        .viewport.width = 1000, .viewport.height = 800, .viewport.zoom = 1, .interaction.time = time
      };
      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "S1.*door = open.*, committed"), >, 0);
    }
}

/* A term that two have and one has not. */
static void
the_odd_entry_is_marked_and_no_other (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"raft\", \"until\": \"20ms\","
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"initial\": { \"A\": { \"term\": 3, \"log\": [1, 1, 2] },"
    "    \"B\": { \"term\": 3, \"log\": [1, 1, 2] },"
    "    \"C\": { \"term\": 3, \"log\": [1, 1, 3, 3] } } }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 800,
                   .viewport.height = 400,
                   .viewport.zoom = 1,
                   .interaction.time = 10 * QUO_MILLISECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (count_marked (scene, "A") + count_marked (scene, "B"), ==, 0);
  g_assert_cmpuint (count_marked (scene, "C"), ==, 1);
  /* Both entries of term 3 keep its colour, and no outline has another. */
  g_assert_cmpuint (fixture_count (text, "^ *rectangle solid .*tint=3"), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^ *rectangle warn"), ==, 0);
}

static void
siblings_stand_apart_and_the_stale_replica_is_marked (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"quorum-store\","
    "  \"until\": \"400ms\", \"options\": { \"replicas\": 3, \"read-quorum\": 2,"
    "    \"write-quorum\": 2, \"conflicts\": \"siblings\" },"
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"network\": { \"latency\": \"10ms\" },"
    "  \"clients\": [ { \"id\": \"ann\", \"at\": \"A\" }, { \"id\": \"bob\", \"at\": \"A\" } ],"
    "  \"script\": ["
    "    { \"at\": \"100ms\", \"do\": \"write\", \"client\": \"ann\", \"key\": \"cart\","
    "      \"value\": \"milk\" }, { \"at\": \"190ms\", \"do\": \"isolate\", \"node\": \"C\" },"
    "    { \"at\": \"200ms\", \"do\": \"write\", \"client\": \"bob\", \"key\": \"cart\","
    "      \"value\": \"tea\" } ] }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 800,
                   .viewport.height = 300,
                   .viewport.zoom = 1,
                   .interaction.time = 300 * QUO_MILLISECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^ *text.*\"milk\""), ==, 3);
  g_assert_cmpuint (fixture_count (text, "^ *text.*\"tea\""), ==, 2);
  g_assert_cmpuint (count_marked (scene, "A"), ==, 0);
  g_assert_cmpuint (count_marked (scene, "C"), ==, 1);
  /* An operator before a value would negate it. */
  g_assert_null (strstr (text, "≠"));
}

static char *
long_scenario (guint n_entries)
{
  g_autoptr(GString) log = g_string_new ("1");

  for (guint i = 1; i < n_entries; i++)
    g_string_append_printf (log, ", %u", 1 + i / 100);
  return g_strdup_printf (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"raft\", \"until\": \"5ms\","
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"initial\": { \"A\": { \"term\": 99999, \"log\": [%s] },"
    "    \"B\": { \"term\": 99999, \"log\": [%s] } } }", log->str, log->str);
}

/* As many things are drawn of a long log as of a short one that fills the view. */
static void
only_what_is_in_sight_is_drawn (void)
{
  static const guint lengths[] = { 300, 20000 };
  guint n_items[2] = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (lengths); i++)
    {
      g_autofree char *json = long_scenario (lengths[i]);
      g_autoptr(QuoRun) run = fixture_run (json);
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
      QuoView view = { .viewport.width = 800, .viewport.height = 600, .viewport.zoom = 1 };
      double width, height;

      quo_diagram_extent (diagram, &view, &width, &height);
      view.viewport.x = width / 2;
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      g_autofree char *text = quo_scene_to_text (scene);
      g_autofree char *middle = g_strdup_printf ("\"%u\"", lengths[i] / 2 + 10);
      g_assert_nonnull (strstr (text, middle));
      n_items[i] = quo_scene_get_n_items (scene);
    }
  g_assert_cmpuint (n_items[0], >, 60);
  g_assert_cmpuint (n_items[1], <=, n_items[0] + 10);
}

/* What is picked elsewhere is lit here: the events are the same. */
static void
an_entry_stands_for_the_event_that_wrote_it (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoTrace *trace = quo_run_trace (run);
  int field = quo_declaration_find_field (quo_trace_declaration (trace), "log");
  QuoView view = { .viewport.width = 1000,
                   .viewport.height = 800,
                   .viewport.zoom = 1,
                   .interaction.time = 4 * QUO_SECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);
      QuoChangeReader reader;
      QuoChange change;
      gboolean writes = FALSE;

      if (quo_thing_kind (id) != QUO_THING_EVENT)
        continue;
      quo_trace_changes (trace, (guint32) quo_thing_index (id), &reader);
      while (quo_change_reader_next (&reader, &change))
        writes |= change.kind == QUO_CHANGE_ROW && (int) change.field == field;
      g_assert_true (writes);
      n++;
    }
  g_assert_cmpuint (n, >, 5);
}

/* C is cut off before the second write, and keeps the first value. */
static void
stores_show_what_logs_came_to (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"5s\","
    "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}], \"script\": ["
    "  {\"at\": \"1s\", \"do\": \"write\", \"node\": \"A\", \"value\": \"first\"},"
    "  {\"at\": \"2s\", \"do\": \"isolate\", \"node\": \"C\"},"
    "  {\"at\": \"3s\", \"do\": \"write\", \"node\": \"A\", \"value\": \"second\"}] }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("stores", run);
  QuoView view = { .viewport.width = 1000,
                   .viewport.height = 800,
                   .viewport.zoom = 1,
                   .interaction.time = 5 * QUO_SECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *stale = read_row (scene, "C", TRUE), *fresh = read_row (scene, "A", TRUE);

  g_assert_cmpstr (stale, ==, "first\n");
  g_assert_cmpstr (fresh, ==, "second\n");
  g_assert_cmpuint (count_marked (scene, "C"), ==, 1);
  g_assert_cmpuint (count_marked (scene, "A") + count_marked (scene, "B"), ==, 0);
}

static void
a_key_that_the_others_removed_is_marked (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("quorum-tombstone-dropped");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 800,
                   .viewport.height = 400,
                   .viewport.zoom = 1,
                   .interaction.time = 1450 * QUO_MILLISECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_cmpuint (count_marked (scene, "C"), ==, 1);
}

/* A overwrites two entries of B, and adds another. */
static void
an_earlier_overwrite_names_its_index (void)
{
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\", \"nodes\": [\"A\", \"B\"],"
    "  \"initial\": { \"A\": { \"term\": 3, \"log\": [1, 3, 3, 3] },"
    "    \"B\": { \"term\": 3, \"log\": [1, 2, 2] } } }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 800,
                   .viewport.height = 400,
                   .content.is_picture = TRUE,
                   .interaction.time = QUO_SECOND };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *note = read_row (scene, "B", FALSE);

  g_assert_cmpstr (note, ==, "#2–3 was term 2\n");
}

/* Panels (a) to (d) of figure 8 in Ongaro and Ousterhout 2014. */
static void
panels_are_those_of_the_paper (void)
{
  static const char * const rows[][N_NODES][2] = {
    { { "1 2", "" }, { "1 2", "" }, { "1", "" }, { "1", "" }, { "1", "" } },
    { { "1 2", "crashed" }, { "1 2", "" }, { "1", "" }, { "1", "" }, { "1 3", "term 3" } },
    { { "1 2", "term 4" }, { "1 2", "majority" }, { "1 2", "" }, { "1", "" },
      { "1 3", "crashed" } },
    { { "1 3", "was term 2" }, { "1 3", "was term 2" }, { "1 3", "was term 2" }, { "1 3", "" },
      { "1 3", "term 5" } },
  };
  static const QuoTime times[] = { 0, 61 * QUO_MILLISECOND, 191 * QUO_MILLISECOND,
                                   480 * QUO_MILLISECOND };
  g_autoptr(QuoRun) run = fixture_shipped ("raft-figure-8");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 205,
                   .viewport.height = 300,
                   .content.is_picture = TRUE,
                   .content.hidden = QUO_FIGURE_LEGEND,
                   .viewport.panels = times,
                   .viewport.n_panels = G_N_ELEMENTS (times) };

  for (view.viewport.panel = 0; view.viewport.panel < view.viewport.n_panels; view.viewport.panel++)
    {
      view.interaction.time = times[view.viewport.panel];

      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

      quo_scene_shift (scene, 40, 0);
      quo_diagram_row_names (diagram, &view, scene);
      for (guint node = 0; node < N_NODES; node++)
        assert_row (scene, (char[]){ 'S', (char) ('1' + node), '\0' },
                    rows[view.viewport.panel][node][0], rows[view.viewport.panel][node][1]);
    }
}

static guint
count_omissions (QuoScene *scene)
{
  const char * const *omissions = quo_scene_get_omissions (scene);

  return omissions != NULL ? g_strv_length ((char **) omissions) : 0;
}

/* Two nodes have 300 entries each. */
static void
a_picture_has_every_entry_or_says_so (void)
{
  g_autofree char *json = long_scenario (300);
  g_autoptr(QuoRun) run = fixture_run (json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view
    = { .content.is_picture = TRUE, .content.is_whole = TRUE, .content.hidden = QUO_FIGURE_LEGEND };

  quo_diagram_extent (diagram, &view, &view.viewport.width, &view.viewport.height);
  g_assert_cmpfloat (view.viewport.width, <, 3 * view.viewport.height);

  g_autoptr(QuoScene) whole = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (whole);

  g_assert_cmpuint (fixture_count (text, "^ *rectangle solid "), ==, 600);
  g_assert_cmpuint (count_omissions (whole), ==, 0);
  view.viewport.width = 500;
  view.viewport.height = 200;

  g_autoptr(QuoScene) small = fixture_draw (diagram, &view);
  g_autofree char *part = quo_scene_to_text (small);
  guint n_drawn = fixture_count (part, "^ *rectangle solid ") / 2;
  g_autofree char *warning = g_strdup_printf ("%u earlier log entries are not drawn.",
                                              300 - n_drawn);

  g_assert_cmpuint (count_omissions (small), ==, 1);
  g_assert_cmpstr (quo_scene_get_omissions (small)[0], ==, warning);
}

static void
the_end_of_a_long_log_is_followed (void)
{
  g_autofree char *json = long_scenario (300);
  g_autoptr(QuoRun) run = fixture_run (json);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("logs", run);
  QuoView view = { .viewport.width = 600, .viewport.height = 400, .viewport.zoom = 1 };

  quo_diagram_follow (diagram, &view);

  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_cmpfloat (fixture_find_text (scene, "300").x, <, view.viewport.width);
}

/* Counts the solid log entries with "locked" that the view @id draws at @ms. */
static guint
count_solid_locked (QuoRun *run, const char *id, QuoTime ms)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);
  QuoView view = { .viewport = { .width = 1400, .height = 700, .zoom = 1 },
                   .interaction.time = ms * QUO_MILLISECOND };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && quo_scene_get_style (scene, i) == QUO_STYLE_INVERSE
         && g_str_equal (quo_scene_get_text (scene, i), "door = locked");
  return n;
}

/* S2 and S3 have committed index 2 when S5 overwrites it. S5 commits its own entry only later. */
static void
a_replaced_entry_inherits_no_commit (void)
{
  static const char *const ids[] = { "logs", "network" };
  g_autoptr (QuoRun) run = fixture_shipped ("course/when-committed");

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      for (QuoTime ms = 500; ms < 570; ms += 5)
        g_assert_cmpuint (count_solid_locked (run, ids[i], ms), ==, 0);
      g_assert_cmpuint (count_solid_locked (run, ids[i], 1200), ==, 4);
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/logs/" name, func)
  ADD ("are-those-of-the-replay", logs_are_those_of_the_replay);
  ADD ("a-crash-leaves-entries-committed", a_crash_leaves_entries_committed);
  ADD ("the-odd-entry-is-marked-and-no-other", the_odd_entry_is_marked_and_no_other);
  ADD ("siblings-stand-apart-and-the-stale-replica-is-marked",
       siblings_stand_apart_and_the_stale_replica_is_marked);
  ADD ("stores-show-what-logs-came-to", stores_show_what_logs_came_to);
  ADD ("a-key-that-the-others-removed-is-marked", a_key_that_the_others_removed_is_marked);
  ADD ("only-what-is-in-sight-is-drawn", only_what_is_in_sight_is_drawn);
  ADD ("an-entry-stands-for-the-event-that-wrote-it",
       an_entry_stands_for_the_event_that_wrote_it);
  ADD ("an-earlier-overwrite-names-its-index", an_earlier_overwrite_names_its_index);
  ADD ("panels-are-those-of-the-paper", panels_are_those_of_the_paper);
  ADD ("a-picture-has-every-entry-or-says-so", a_picture_has_every_entry_or_says_so);
  ADD ("the-end-of-a-long-log-is-followed", the_end_of_a_long_log_is_followed);
  ADD ("a-replaced-entry-inherits-no-commit", a_replaced_entry_inherits_no_commit);
  return g_test_run ();
}
