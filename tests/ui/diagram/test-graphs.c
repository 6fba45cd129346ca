/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Network, States and Spread are true and legible: their scenes are compared with a plain replay. */

#include "apart.h"
#include "fixture.h"
#include "trace/notes.h"

#include "common/generated.h"
#include "contract/card-part.h"
#include "contract/meaning.h"
#include "diagram/shared/staging.h"
#include "export/export.h"
#include "scene/finish.h"
#include "scene/scene-private.h"
#include "trace/text/describe.h"

#include <string.h>

static guint n_exports, n_illegible;

/* A negative @time stands for the whole run. */
static QuoScene *export(QuoRun *run, const char *view, QuoTime time)
{
  static QuoMetrics *metrics;

  metrics = metrics != NULL ? metrics : quo_metrics_new (NULL);

  QuoPicture picture = { .time = MAX (time, 0), .is_whole = time < 0, .is_folded = TRUE };
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (quo_diagram_class_find (view), run, metrics);
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &picture, FALSE, metrics, NULL);

  quo_scene_check_texts (pages->pdata[0], QUO_COVERAGE_ALL);
  return quo_scene_ref (pages->pdata[0]);
}

/* Returns the texts of a node, or all for G_MAXUINT, each between newlines. */
static char *
read_texts (QuoScene *scene, guint node)
{
  GString *texts = g_string_new ("\n");
  QuoBox last = { 0 };
  gsize last_start = texts->len;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && (node == G_MAXUINT
            || quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, node)))
      {
        g_autofree char *line = g_strconcat (quo_scene_get_text (scene, i), "\n", NULL);
        QuoBox box = quo_scene_get_bounds (scene, i);

        /* A value may be painted after the timestamp on its right. */
        if (node == G_MAXUINT || ABS (box.y - last.y) > 2 || box.x >= last.x)
          last_start = texts->len;
        g_string_insert (texts, (gssize) last_start, line);
        last = box;
      }
  return g_string_free (texts, FALSE);
}

static void
check_role (QuoScene *scene, QuoReplay *replay, guint node, char **lines)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  gboolean is_down = quo_replay_life (replay, node) == QUO_LIFE_DOWN;
  g_autofree char *status = g_strdelimit (g_strdup (lines[g_strv_length (lines) - 2]), ",", 0);
  QuoBox own, state;
  char buffer[32];

  quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &own);
  g_assert_true (is_down || !g_str_equal (status, "crashed"));
  for (guint role = 0; field >= 0 && declaration->roles[role].id != NULL; role++)
    {
      gboolean is_true = !is_down && quo_replay_scalar (replay, node, (guint) field) == role;

      if (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_ROLE, role), &state)
          && declaration->machines == NULL)
        g_assert_cmpint (quo_boxes_overlap (&own, &state), ==, is_true);
      else if (g_str_equal (status, quo_declared_name (declaration->roles[role].id))
               && !g_str_equal (status, quo_trace_label (quo_replay_trace (replay), node, buffer)))
        g_assert_true (is_true);
    }
}

/* A value follows its key, in the same text or in the next. A stored text lists all siblings. */
static void
check_values (QuoReplay *replay, guint node, char **lines, gboolean has_rows)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_STORE);

  if (field < 0 || declaration->fields[field].key.type != QUO_TYPE_NAME
      || declaration->fields[field].columns[0].type != QUO_TYPE_NAME)
    return;

  const QuoTable *table = quo_replay_table (replay, node, (guint) field);

  for (guint i = 1; table != NULL && lines[i] != NULL && *lines[i] != '\0'; i++)
    {
      g_auto (GStrv) sides = g_strsplit (lines[i], " = ", has_rows ? 1 : 2);
      gint64 key = quo_names_lookup (quo_trace_names (trace), sides[0]);
      const gint64 *row = key != 0 ? quo_table_get (table, key) : NULL;
      const char *drawn = has_rows ? lines[i + 1] : sides[1];

      if (row == NULL || row[0] == 0 || drawn == NULL || strstr (drawn, "…") != NULL)
        continue;

      const char *held = quo_names_get (quo_trace_names (trace), (guint32) row[0]);

      /* On a card, each conflicting value has its own chip. */
      g_auto (GStrv) siblings = g_strsplit (held, " + ", has_rows ? -1 : 1);

      if (g_strv_length (siblings) > 1 && !g_str_equal (drawn, held))
        g_assert_true (g_strv_contains ((const char **) siblings, drawn));
      else if (strpbrk (held, ",|{") == NULL)
        g_assert_cmpstr (drawn, ==, held);
      else if (!g_str_equal (held, "{}"))
        g_assert_nonnull (strstr (held, drawn));
    }
}

/* Returns the event that first stores the @nth version of any key, counted from 1. */
static guint32
find_version (QuoTrace *trace, guint nth, gint64 *ret_key)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int store = quo_declaration_find_use (declaration, QUO_USE_STORE);
  guint n_columns = quo_columns_count (declaration->fields[store].columns, QUO_MAX_COLUMNS);
  g_autoptr (GHashTable) versions
    = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify) g_bytes_unref, NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        {
          gint64 version[QUO_MAX_COLUMNS + 1] = { change.key };

          if ((int) change.field != store || change.kind != QUO_CHANGE_ROW)
            continue;
          memcpy (version + 1, change.columns, n_columns * sizeof *version);
          g_hash_table_add (versions, g_bytes_new (version, sizeof version));
          *ret_key = change.key;
          if (g_hash_table_size (versions) == nth)
            return i;
        }
    }
  g_error ("the run has no update %u", nth);
}

/* A picture of a whole run that names one of several updates, as in "update 3: x = 1", ends just
 * before the next write of that key. The trace tells when that is; the view asks the answer. */
static QuoTime
find_picture_end (QuoRun *run, const char *texts)
{
  g_auto (GStrv) parts = g_regex_split_simple ("(?:\n| · )update (\\d+): ", texts, 0, 0);
  QuoTrace *trace = quo_run_trace (run);
  gint64 key = 0;
  QuoNote note;

  if (parts[1] == NULL)
    return quo_run_end (run);

  guint32 stored = find_version (trace, (guint) g_ascii_strtoull (parts[1], NULL, 10), &key);

  for (guint32 i = stored; i < quo_trace_length (trace); i++)
    if (quo_trace_note (trace, i, &note) == QUO_MEANS_WRITTEN && note.key == key
        && quo_trace_step (trace, i) != quo_trace_step (trace, stored))
      return quo_trace_time (trace, i) - 1;
  return quo_run_end (run);
}

static void
check_export (QuoRun *run, const char *view, QuoTime time)
{
  g_autoptr (QuoScene) scene = export(run, view, time);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autofree char *all = read_texts (scene, G_MAXUINT);
  g_autofree char *warnings = g_strjoinv ("; ", (char **) quo_scene_get_omissions (scene));

  n_exports++;
  if (*warnings != '\0')
    g_test_message ("%s at %" G_GINT64_FORMAT " ns: %s", view, time, warnings);
  if (g_regex_match_simple ("shortened|cut off|overlap|all the data", warnings, 0, 0))
    n_illegible++;
  else
    {
      fixture_count_texts_apart (scene, 2, 3);
      g_assert_false (g_regex_match_simple ("\\w…", all, 0, 0));
    }
  quo_replay_seek_time (replay, time < 0 ? find_picture_end (run, all) : time);
  for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
    {
      g_autofree char *texts = read_texts (scene, node);
      g_auto (GStrv) lines = g_strsplit (texts, "\n", 0);

      if (texts[1] == '\0')
        continue;
      check_role (scene, replay, node, lines);
      check_values (replay, node, lines, g_str_equal (view, "network"));
    }
}

static void
views_are_true (guint seed, const char *text)
{
  static const char *const views[] = { "network", "states", "spread" };
  g_autoptr (QuoRun) run = fixture_run (text);
  QuoTime middle = quo_trace_time (quo_run_trace (run), quo_trace_length (quo_run_trace (run)) / 2);

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    if (quo_diagram_class_find (views[i])->is_offered (run))
      check_export (run, views[i], seed % 2 == 0 ? middle : -1);
}

static void
few_are_illegible (void)
{
  g_test_message ("%u of %u exports", n_illegible, n_exports);
  g_assert_cmpuint (n_illegible, <=, (n_exports + 99) / 100);
}

static QuoRun *
run_case (const char *name)
{
  g_autofree char *path
    = g_strdup_printf ("%s/ui/diagram/figures/%s.quorate.json", g_getenv ("G_TEST_SRCDIR"), name);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return fixture_run (text);
}

/* A scenario, a view, and a pattern for its texts. */
static const char *const cases[][3] = {
  { "failover", "network", "\nlog\n1\n.*\nreplicas = 3\nterm 1\n" },
  { "failover", "states", "\nleader\n" },
  { "lww", "states", "^(?!.*(siblings|concurrent))" },
  { "clocks", "network", "\nvector(\n[^\n]+\n[^\n]+){4}\n" },
  { "gossip", "spread", "crashed, [a-z ]+ \\d" },
};

static void
nothing_is_cut (gconstpointer data)
{
  const char *const *row = data;
  g_autoptr (QuoRun) run = run_case (row[0]);
  g_autoptr (QuoScene) scene = export(run, row[1], -1);
  g_autofree char *texts = read_texts (scene, G_MAXUINT);
  char buffer[32];

  g_assert_cmpstr (quo_scene_get_omissions (scene)[0], ==, NULL);
  g_assert_null (strstr (texts, "…"));
  if (!g_regex_match_simple (row[2], texts, G_REGEX_DOTALL, 0))
    g_error ("no match in %s", texts);
  for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
    g_assert_nonnull (strstr (texts, quo_trace_label (quo_run_trace (run), node, buffer)));
}

static void
mesh_is_whole_and_names_its_loss (void)
{
  for (guint n = 3; n <= 12; n += 3)
    {
      g_autofree char *json
        = g_strdup_printf ("{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": %u, \"until\": "
                           "\"1s\", \"network\": {\"loss\": 0.25}}",
                           n);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoScene) scene = export(run, "network", -1);
      guint n_links = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        n_links += quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_LINK;
      g_assert_cmpuint (n_links, ==, n * (n - 1) / 2);
      g_assert_cmpfloat (fixture_find_text (scene, "25*% message loss").width, >, 0);
    }
}

static void
partition_adds_no_links (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'gossip', 'nodes': ['A', 'B', 'C', 'D'], 'until': '1s',"
    " 'network': {'topology': {'links': [['A', 'B'], ['B', 'C'], ['C', 'D']]}},"
    " 'script': [{'at': '1ms', 'do': 'partition', 'groups': [['A', 'B'], ['C', 'D']]}]}");
  g_autoptr (QuoScene) scene = export(run, "network", -1);
  guint n_links = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n_links += quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_LINK;
  g_assert_cmpuint (n_links, ==, 3);
}

static void
removal_names_its_key (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': 3, 'clients': ['ann'], 'until': '1s',"
    " 'script': [{'at': '1ms', 'do': 'remove', 'client': 'ann', 'key': 'cart'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &(QuoView){ .viewport.width = 900,
                                                                  .viewport.height = 600,
                                                                  .interaction.time = QUO_SECOND });
  g_autofree char *texts = read_texts (scene, G_MAXUINT);

  g_assert_nonnull (strstr (texts, "\nremoved\ncart\n"));
}

static void
cut_names_differ (void)
{
  static const char *const names[]
    = { "orders-database-europe-west-replica-1", "orders-database-europe-west-replica-2",
        "orders-database-africa-west-replica-1" };
  g_autoptr (QuoRun) run = run_case ("failover");

  for (guint i = 0; i < 3; i++)
    quo_trace_set_label (quo_run_trace (run), i, names[i]);
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoDiagram) diagram = fixture_diagram (i == 0 ? "network" : "states", run);
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram,
                        &(QuoView){ .viewport.width = i == 0 ? 260 : 600, .viewport.height = 500 });
      g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

      for (guint node = 0; node < 3; node++)
        {
          g_autofree char *texts = read_texts (scene, node);
          const char *name = strstr (texts, "\nor");

          g_assert_nonnull (name);
          g_assert_true (g_hash_table_add (seen, g_strdelimit (g_strdup (name + 1), "\n", 0)));
        }
    }
}

static void
chosen_parts_keep_proposed_values (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("paxos-adopted-value");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  guint n = 0;

  /* Cards have only roles, so any value is on a message. */
  for (guint32 i = 0; i < quo_run_n_events (run) && n == 0; i++)
    {
      QuoTime time = quo_trace_time (quo_run_trace (run), i);
      QuoStaging staging = { .to = time,
                             .lesson_to = quo_run_end (run),
                             .parts = QUO_CARD_ROLE,
                             .all_parts = QUO_CARD_ROLE };
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram, &(QuoView){ .viewport.width = 1200,
                                             .viewport.height = 600,
                                             .interaction.time = time,
                                             .content.to = time,
                                             .content.staging = &staging });
      g_autofree char *texts = read_texts (scene, G_MAXUINT);

      n += (guint) g_regex_match_simple ("\naccept\\s(ballot )?\\d+\nred\n", texts,
                                         G_REGEX_CASELESS, 0);
    }
  g_assert_cmpuint (n, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path
        = g_strdup_printf ("/graphs/nothing-is-cut/%s-%s", cases[i][0], cases[i][1]);

      g_test_add_data_func (path, cases[i], nothing_is_cut);
    }
  g_test_add_func ("/graphs/mesh-is-whole-and-names-its-loss", mesh_is_whole_and_names_its_loss);
  g_test_add_func ("/graphs/cut-names-differ", cut_names_differ);
  g_test_add_func ("/graphs/chosen-parts-keep-proposed-values", chosen_parts_keep_proposed_values);
  g_test_add_func ("/graphs/partition-adds-no-links", partition_adds_no_links);
  g_test_add_func ("/graphs/removal-names-its-key", removal_names_its_key);
  generated_add_saved ("/graphs/long-entry", "100381,601327", views_are_true);
  generated_add_saved ("/graphs/conflict", "901456", views_are_true);
  generated_add_saved ("/graphs/replaced-update", "22000203", views_are_true);
  generated_add_cases ("/graphs/generated-are-true", 21, 168, views_are_true);
  g_test_add_func ("/graphs/total/few-are-illegible", few_are_illegible);
  return g_test_run ();
}
