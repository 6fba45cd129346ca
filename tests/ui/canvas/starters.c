/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Tests a gesture on the starters. QUORATE_STARTERS=GLOB selects some. */

#include "common/document.h"
#include "fixture.h"

/* As in a pane, a run of at most this many events begins with even spacing. */
#define FEW_EVENTS 400

QuoTrace *
starter_trace (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_run_trace (quo_document_run (fixture->document));
}

/* Saves the document, and returns the contents of its file. */
char *
starter_save (Fixture *fixture)
{
  char *text = NULL;

  quo_document_wait (fixture->document);
  g_assert_true (
    quo_document_save (fixture->document, quo_document_file (fixture->document), NULL));
  g_assert_false (quo_document_is_modified (fixture->document));
  g_assert_true (
    g_file_load_contents (quo_document_file (fixture->document), NULL, &text, NULL, NULL, NULL));
  return text;
}

/* Opens any scenario from a new file, at its end. */
void
starter_open_text (Fixture *fixture, const char *name, const char *text)
{
  static guint n_opened;
  g_autofree char *path
    = g_strdup_printf ("%s/%s-%u" QUO_SCENARIO_SUFFIX, fixture->folder, name, ++n_opened);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_test_message ("scenario %s", name);
  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  g_assert_true (quo_document_open (fixture->document, file, NULL));
  quo_document_wait_for_verdicts (fixture->document);
  quo_canvas_set_to_scale (fixture->canvas,
                           quo_run_n_events (quo_document_run (fixture->document)) > FEW_EVENTS);
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  g_free (fixture->source);
  g_free (fixture->saved);
  fixture->source = g_strdup (text);
  fixture->saved = starter_save (fixture);
}

static char *
starter_read (const char *name)
{
  g_autofree char *path
    = g_strconcat (g_getenv ("QUORATE_DATA_DIR"), "/starters/", name, QUO_SCENARIO_SUFFIX, NULL);
  char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

void
starter_open (Fixture *fixture, const char *name)
{
  g_autofree char *text = starter_read (name);

  starter_open_text (fixture, name, text);
}

/* Shows the view @id, which the run must offer. */
QuoCanvas *
starter_view (Fixture *fixture, const char *id)
{
  quo_canvas_set_diagram (fixture->canvas, id);
  hands_rest (fixture->canvas);
  g_assert_cmpstr (quo_canvas_diagram_class (fixture->canvas)->id, ==, id);
  g_assert_nonnull (quo_canvas_diagram (fixture->canvas));
  return fixture->canvas;
}

/* Returns "figure" for half of the starters, and @usual for the others. Another @turn chooses the
 * other half. QUORATE_VIEW=ID gives that view to all. */
const char *
starter_lane_view (const char *name, guint turn, const char *usual)
{
  if (g_getenv ("QUORATE_VIEW") != NULL)
    return g_getenv ("QUORATE_VIEW");
  return (g_str_hash (name) + turn) % 2 == 0 ? "figure" : usual;
}

/* Checks that quorate-cli gets the document's digest from the saved file. */
void
starter_check_digest (Fixture *fixture)
{
  const char *argv[] = { g_getenv ("QUORATE_CLI"), "run", "--format=json",
                         g_file_peek_path (quo_document_file (fixture->document)), NULL };
  g_autofree char *digest = quo_trace_digest (starter_trace (fixture)), *output = NULL;

  g_assert_true (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_LEAVE_DESCRIPTORS_OPEN, NULL,
                               NULL, &output, NULL, NULL, NULL));

  g_autoptr (JsonNode) report = json_from_string (output, NULL);

  g_assert_nonnull (report);
  g_assert_cmpstr (json_object_get_string_member (json_node_get_object (report), "digest"), ==,
                   digest);
}

void
starter_check_unchanged (Fixture *fixture)
{
  g_autofree char *text = quo_scenario_to_json (quo_document_scenario (fixture->document));

  g_assert_null (quo_document_undo_name (fixture->document));
  g_assert_cmpstr (text, ==, fixture->source);
}

/* To be called after @n_edits gestures. Saves, compares the digest with that of quorate-cli, undoes
 * the edits, and checks that the file is restored. The next gesture can follow at once. */
void
starter_check_edits (Fixture *fixture, guint n_edits)
{
  g_autofree char *edited = starter_save (fixture);

  g_assert_cmpstr (edited, !=, fixture->saved);
  starter_check_digest (fixture);
  for (guint i = 0; i < n_edits; i++)
    {
      g_assert_nonnull (quo_document_undo_name (fixture->document));
      quo_document_undo (fixture->document);
    }
  starter_check_unchanged (fixture);

  g_autofree char *restored = starter_save (fixture);

  g_assert_cmpstr (restored, ==, fixture->saved);
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->canvas);
}

/* Opens each starter for which @applies holds, or each if that is NULL, and calls @test. The
 * default sample has every @step-th of them. */
void
starters_each (Fixture *fixture,
               guint step,
               gboolean (*applies) (QuoScenario *scenario),
               void (*test) (Fixture *fixture, const char *name))
{
  g_autofree char *folder = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "starters", NULL);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *glob = g_getenv ("QUORATE_STARTERS"), *base;
  GList *names = NULL;
  guint n = 0;

  while ((base = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (base, QUO_SCENARIO_SUFFIX))
      names = g_list_insert_sorted (names, g_strndup (base, strcspn (base, ".")),
                                    (GCompareFunc) strcmp);
  for (GList *l = names; l != NULL; l = l->next)
    {
      g_autofree char *text = starter_read (l->data);
      g_autoptr (QuoScenario) scenario
        = quo_scenario_new_from_data (l->data, text, strlen (text), NULL);

      if (applies != NULL && !applies (scenario))
        continue;
      if (glob != NULL ? g_pattern_match_simple (glob, l->data) : sample_has (n, step))
        {
          starter_open_text (fixture, l->data, text);
          test (fixture, l->data);
        }
      n++;
    }
  g_assert_cmpuint (n, >, 0);
  g_list_free_full (names, g_free);
}
