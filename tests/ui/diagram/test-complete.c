/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A figure is complete, true and legible: its scene is compared with a plain replay of the trace. */

#include "apart.h"
#include "common/sample.h"
#include "drawn-events.h"
#include "fixture.h"
#include "replayed-role.h"

#include "answer/experiment/investigate.h"
#include "common/generated.h"
#include "contract/meaning.h"
#include "export/defaults-private.h"
#include "run/index.h"
#include "scene/finish.h"
#include "scene/scene-private.h"
#include "story/figure/story.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

static GPtrArray *
draw_pages (QuoRun *run, QuoPicture picture, gboolean is_paged, GError **error)
{
  QuoExportRequest request = { run, quo_diagram_class_find ("figure"), .picture = picture };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);
  static QuoMetrics *metrics;

  metrics = metrics != NULL ? metrics : quo_metrics_new (NULL);
  request.picture.is_whole = request.picture.is_folded = TRUE;
  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);

  return quo_export_draw (diagram, &request.picture, is_paged, metrics, error);
}

static QuoScene *
draw (QuoRun *run, QuoPicture picture)
{
  g_autoptr (GPtrArray) pages = draw_pages (run, picture, FALSE, NULL);

  return quo_scene_ref (pages->pdata[0]);
}

static char *
read_prose (QuoScene *scene)
{
  GString *prose = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      g_string_append_printf (prose, "%s ", quo_scene_get_text (scene, i));
  g_string_replace (prose, "\u00a0", " ", 0);
  return g_string_free (prose, FALSE);
}

static guint
read_count (const char *prose, const char *pattern)
{
  g_auto (GStrv) parts = g_regex_split_simple (pattern, prose, 0, 0);

  return parts[1] != NULL ? (guint) g_ascii_strtoull (g_strdelimit (parts[1], " ", 0), NULL, 10)
                          : 0;
}

static void
check_counts (QuoRun *run, const QuoStory *story, QuoScene *scene)
{
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  g_autofree char *text = read_prose (scene);
  g_autoptr (GString) prose = g_string_new (text);
  guint n = 0;

  g_string_replace (prose, ",", "", 0);
  g_assert_true (story->is_excerpt || strstr (prose->str, "in this period") == NULL);
  g_assert_true (!story->is_excerpt || strstr (prose->str, "in the whole run") == NULL);
  for (guint32 i = story->first; i < story->end; i++)
    n += quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_SEND
         && (drawn[i] & 1 << QUO_PRIMITIVE_LINE) == 0;
  g_assert_cmpuint (read_count (prose->str, "Not drawn[^.]*?(\\d+) periodic")
                      + read_count (prose->str, "Not drawn[^.]*?(\\d+) (?:other )?message"),
                    ==, n);
}

/* A step is an event with the sends, notes, violations and instant disk writes that follow it. */
static guint32
end_of_step (QuoTrace *trace, guint32 step)
{
  guint32 end = step + 1;

  while (
    end < quo_trace_length (trace)
    && (quo_trace_kind (trace, end) == QUO_EVENT_SEND
        || quo_trace_kind (trace, end) == QUO_EVENT_NOTE
        || quo_trace_kind (trace, end) == QUO_EVENT_VIOLATION
        || (quo_trace_kind (trace, end) == QUO_EVENT_SYNC && quo_trace_cause (trace, end) >= step
            && quo_trace_time (trace, end) == quo_trace_time (trace, step))))
    end++;
  return end;
}

/* Returns the field that maps keys to their values, or -1. */
static int
find_store (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_STORE);

  return field >= 0 && declaration->fields[field].key.type == QUO_TYPE_NAME
             && declaration->fields[field].columns[0].type == QUO_TYPE_NAME
           ? field
           : -1;
}

static const char *
replayed_value (QuoReplay *replay, guint node, const char *key)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoTable *table = quo_replay_table (replay, node, (guint) find_store (trace));
  const gint64 *row
    = table != NULL ? quo_table_get (table, quo_names_lookup (quo_trace_names (trace), key)) : NULL;

  return row != NULL && row[0] != 0 ? quo_names_get (quo_trace_names (trace), (guint32) row[0])
                                    : "";
}

/* Returns the participant whose name is level with @item. */
static guint
lane_of (QuoScene *scene, guint item)
{
  QuoBox own = quo_scene_get_bounds (scene, item);
  float least = INFINITY;
  guint lane = 0;

  /* Siblings are stacked, and centred on their lane together. */
  for (int way = -1; way <= 1; way += 2)
    for (guint i = item; i < quo_scene_get_n_items (scene)
                         && quo_scene_get_id (scene, i) == quo_scene_get_id (scene, item);
         i += (guint) way)
      {
        QuoBox box = quo_scene_get_bounds (scene, i);
        float bottom = MAX (own.y + own.height, box.y + box.height);

        if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_RECTANGLE || box.x != own.x)
          continue;
        own.y = MIN (own.y, box.y);
        own.height = bottom - own.y;
      }
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_item (scene, i)->align == QUO_ALIGN_END
        && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_PARTICIPANT)
      {
        QuoBox name = quo_scene_get_bounds (scene, i);
        float distance = fabsf (name.y + name.height / 2 - own.y - own.height / 2);

        lane = distance < least ? (guint) quo_thing_index (quo_scene_get_id (scene, i)) : lane;
        least = MIN (least, distance);
      }
  return lane;
}

static void
check_role (QuoReplay *replay, guint node, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  int field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  int term = quo_declaration_find_field (declaration, "term");
  guint transaction = read_count (text, " T(\\d+)");
  g_auto (GStrv) words = g_regex_split_simple (",| T\\d", text, 0, 0);

  for (guint role = 0; field >= 0 && declaration->roles[role].id != NULL; role++)
    if (g_strcmp0 (words[0], quo_declared_name (declaration->roles[role].id)) == 0)
      g_assert_cmpstr (quo_declared_name (
                         declaration->roles[replayed_role (replay, node, transaction)].id),
                       ==, words[0]);
  if (term >= 0 && read_count (text, "term (\\d+)") > 0)
    g_assert_cmpint (quo_replay_scalar (replay, node, (guint) term), ==,
                     read_count (text, "term (\\d+)"));
  if (g_str_equal (text, "crashed"))
    g_assert_cmpint (quo_replay_life (replay, node), ==, QUO_LIFE_DOWN);
}

/* The band of a lock begins only where its node holds one. A role may have the same name. */
static void
check_lock (QuoReplay *replay, guint node, const char *text)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));

  if (!g_str_equal (text, "locked") || !quo_declaration_is_about (declaration, QUO_ABOUT_COMMIT))
    return;

  int field = quo_declaration_find_field (declaration, "locks");

  g_assert_cmpint (field, >=, 0);

  const QuoTable *locks = quo_replay_table (replay, node, (guint) field);

  if (locks == NULL || quo_table_n_rows (locks) == 0)
    g_error ("node %u is drawn as locked, but holds no lock", node);
}

/* The replayed text lists all siblings or elements. */
static gboolean
is_stored (QuoReplay *replay, guint node, char **chip)
{
  g_auto (GStrv) parts = g_regex_split_simple ("[{}]|, | \\| | and \\d+ more", chip[1], 0, 0);
  const char *held = replayed_value (replay, node, chip[0]);
  g_auto (GStrv) siblings = g_strsplit (held, " + ", -1);

  /* A counter without a row is 0. */
  if (*held == '\0' && g_str_equal (chip[1], "0"))
    return TRUE;
  for (guint i = 0; parts[i] != NULL; i++)
    if (strpbrk (held, ",|{") != NULL ? strstr (held, parts[i]) == NULL
                                      : *parts[i] != '\0' && !g_str_equal (held, parts[i])
                                          && !g_strv_contains ((const char **) siblings, parts[i]))
      return FALSE;
  return TRUE;
}

/* Returns the number of events after which the state that @item shows must hold, or 0. The states with
 * which lanes begin hold from @first on. */
static guint32
position_of (QuoTrace *trace, QuoScene *scene, guint item, guint32 first)
{
  guint32 event = event_of (scene, item);

  if (quo_thing_kind (quo_scene_get_id (scene, item)) == QUO_THING_PARTICIPANT)
    return quo_scene_item (scene, item)->align != QUO_ALIGN_END ? first : 0;
  if (event == QUO_NO_EVENT || quo_trace_node (trace, event) >= quo_trace_n_nodes (trace)
      || quo_trace_kind (trace, event) == QUO_EVENT_SEND
      || quo_trace_kind (trace, event) == QUO_EVENT_NOTE)
    return 0;
  return end_of_step (trace, event);
}

/* If the headline says that replicas differ, lanes that have values show that key. */
static void
check_disputed_key (const QuoStory *story, QuoScene *scene)
{
  const QuoFinding *finding = story->answer->main;

  if (story->is_narrated || story->keys[0] == NULL || finding == NULL
      || !g_str_equal (finding->kind->id, "not-yet-converged"))
    return;
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      g_auto (GStrv) chip = read_chip (scene, i);

      if (chip != NULL && g_str_equal (chip[0], finding->key))
        return;
    }
  g_error ("no lane shows %s", finding->key);
}

static void
check_states (QuoRun *run, const QuoStory *story, QuoScene *scene)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  guint32 first = story->first;
  gboolean has_events = FALSE;

  while (first < story->end && quo_trace_kind (trace, first) == QUO_EVENT_START)
    first = end_of_step (trace, first);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      g_auto (GStrv) chip = find_store (trace) >= 0 ? read_chip (scene, i) : NULL;
      guint32 position = position_of (trace, scene, i, first), event = event_of (scene, i);
      guint node = event != QUO_NO_EVENT ? quo_trace_node (trace, event)
                                         : (guint) quo_thing_index (quo_scene_get_id (scene, i));

      /* The names of a further row end the first one. */
      has_events |= event != QUO_NO_EVENT;
      first = has_events && quo_scene_item (scene, i)->align == QUO_ALIGN_END ? 0 : first;
      if (position == 0)
        continue;
      quo_replay_seek (replay, position);
      if (chip != NULL)
        {
          g_assert_cmpuint (lane_of (scene, i), ==, node);
          /* The disk writes of one step may store several values in turn. */
          while (!is_stored (replay, node, chip) && position - 1 > event)
            quo_replay_seek (replay, --position);
          if (!is_stored (replay, node, chip))
            g_error ("%s = %s is not stored after event %u", chip[0], chip[1], event);
        }
      else if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
               && quo_scene_item (scene, i)->title == 0)
        {
          check_role (replay, node, quo_scene_get_text (scene, i));
          check_lock (replay, node, quo_scene_get_text (scene, i));
        }
    }
}

/* Each value that @step stores has a chip, and the message that brought it an arrow. */
static void
check_step (QuoReplay *replay, QuoScene *scene, const guint16 *drawn, guint32 step, const char *key)
{
  QuoTrace *trace = quo_replay_trace (replay);
  gboolean has_chip = FALSE;

  quo_replay_seek (replay, step);

  const char *before = replayed_value (replay, quo_trace_node (trace, step), key);

  quo_replay_seek (replay, end_of_step (trace, step));

  const char *after = replayed_value (replay, quo_trace_node (trace, step), key);

  if (g_str_equal (before, after) || (*before == '\0' && g_str_equal (after, "{}")))
    return;
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    has_chip |= event_of (scene, i) >= step && event_of (scene, i) < end_of_step (trace, step)
                && quo_scene_item (scene, i)->title != 0
                && (g_str_has_prefix (quo_scene_get_label (scene, i), key)
                    || g_str_equal (quo_scene_get_label (scene, i), "no value"));
  if (!has_chip)
    g_error ("event %u changes %s from “%s” to “%s” without a chip", step, key, before, after);
  if (quo_trace_kind (trace, step) == QUO_EVENT_DELIVER)
    g_assert_cmpuint (drawn[quo_trace_cause (trace, step)] & 1 << QUO_PRIMITIVE_LINE, !=, 0);
}

static void
check_whole (QuoRun *run, QuoScene *scene)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      gboolean is_step = kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_TIMEOUT
                         || kind == QUO_EVENT_SYNC || kind == QUO_EVENT_COMMAND;
      QuoTraceCall call;
      gboolean is_scripted = kind == QUO_EVENT_INVOKE
                             && quo_trace_call (quo_run_index (run), i, &call)
                             && call.action != QUO_NO_EVENT;
      /* The crash with which a running node loses its disk stands for that loss. */
      guint32 mark
        = kind == QUO_EVENT_DISK_LOST ? quo_trace_fault_of (quo_run_index (run), i)->begin : i;

      if (drawn[mark] == 0
          && (is_scripted || kind == QUO_EVENT_DISK_LOST
              || (kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME)))
        g_error ("event %u (%s) is not drawn", i, quo_event_kind_id (kind));
      for (guint32 j = i; is_step && quo_trace_node (trace, i) < quo_trace_n_nodes (trace)
                          && j < end_of_step (trace, i);
           j++)
        for (quo_trace_changes (trace, j, &reader); quo_change_reader_next (&reader, &change);)
          if ((int) change.field == find_store (trace) && change.kind != QUO_CHANGE_CLEAR)
            check_step (replay, scene, drawn, i,
                        quo_names_get (quo_trace_names (trace), (guint32) change.key));
    }
}

/* A command has a mark in its step. A fault has a mark, or its name is in a shared bracket. */
static void
check_actions (QuoRun *run, QuoScene *scene)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  g_autofree char *prose = read_prose (scene);
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *label = quo_fault_span_label (faults[i], trace);
      gboolean has_send = (faults[i]->kind & QUO_FAULTS_OF_MESSAGE) != 0;

      if (faults[i]->action != QUO_NO_EVENT
          && drawn[has_send ? faults[i]->send : faults[i]->begin] == 0
          && strstr (prose, label) == NULL)
        g_error ("the fault “%s” is not drawn", label);
    }
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint marks = quo_trace_kind (trace, i) != QUO_EVENT_COMMAND;

      for (guint32 j = i; marks == 0 && j < end_of_step (trace, i); j++)
        marks = drawn[j];
      if (marks == 0)
        g_error ("the command %u is not drawn", i);
    }
}

/* A drawn read does not return a value out of nowhere: if the period has its write, so has the
 * figure. */
static void
check_reads (QuoRun *run, const QuoStory *story, QuoScene *scene)
{
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  guint n;
  const guint32 *calls = quo_trace_index_marks (quo_run_index (run), QUO_EVENT_INVOKE, &n);

  for (guint i = 0; i < n && !story->is_narrated; i++)
    {
      QuoTraceCall read, write;
      guint n_hidden = 0, n_drawn = 0;

      if (drawn[calls[i]] == 0 || !quo_trace_call (quo_run_index (run), calls[i], &read)
          || read.kind != QUO_OP_READ || read.status != QUO_STATUS_OK || read.result == 0)
        continue;
      for (guint k = 0; k < n && calls[k] < MIN (read.end, story->end); k++)
        if (calls[k] >= story->first && quo_trace_call (quo_run_index (run), calls[k], &write)
            && write.key == read.key && write.argument == read.result)
          {
            n_drawn += drawn[calls[k]] != 0;
            n_hidden += drawn[calls[k]] == 0 && write.status == QUO_STATUS_OK;
          }
      if (n_hidden > 0 && n_drawn == 0)
        g_error ("the read %u is drawn without its write", read.call);
    }
}

static void
check_legible (QuoScene *scene)
{
  fixture_assert_texts_apart (scene, &(QuoView){ .viewport.width = quo_scene_get_width (scene),
                                                 .viewport.height = quo_scene_get_height (scene) });
  quo_scene_check_texts (scene, QUO_COVERAGE_ALL);
  g_assert_cmpstr (quo_scene_get_omissions (scene)[0], ==, NULL);
}

/* Losses can be counted: no two arrows end in one cross. */
static void
check_crosses (QuoScene *scene)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_item (scene, i)->head == QUO_HEAD_CROSS)
      {
        QuoPoint at = quo_scene_points (scene, quo_scene_item (scene, i))[1];

        g_assert_true (g_hash_table_add (seen, g_strdup_printf ("%.1f %.1f", at.x, at.y)));
      }
}

static guint n_figures, n_warning;

/* A band such as "follower ↔ candidate, terms 2–134" names every role that its node takes until it
 * reaches the last of those terms. */
static void
check_fold (QuoReplay *replay, guint32 event, const char *text)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint role = (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE);
  guint epoch = (guint) quo_declaration_find_use (declaration, QUO_USE_EPOCH);
  guint node = quo_trace_node (trace, event), last = read_count (text, "–(\\d+)");
  guint32 position = end_of_step (trace, event);

  quo_replay_seek (replay, position);
  g_assert_cmpint (quo_replay_scalar (replay, node, epoch), ==, read_count (text, "(\\d+)–"));
  while (quo_replay_scalar (replay, node, epoch) != last)
    {
      const char *id = declaration->roles[quo_replay_scalar (replay, node, role)].id;

      g_assert_nonnull (strstr (text, id));
      g_assert_cmpint (quo_replay_life (replay, node), ==, QUO_LIFE_UP);
      g_assert_cmpuint (position, <, quo_trace_length (trace));
      position = end_of_step (trace, position);
      quo_replay_seek (replay, position);
    }
}

static guint
check_folds (QuoRun *run, QuoScene *scene)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && event_of (scene, i) != QUO_NO_EVENT
        && g_regex_match_simple (", (terms|ballots|epochs) \\d+–\\d+$",
                                 quo_scene_get_text (scene, i), 0, 0))
      {
        check_fold (replay, event_of (scene, i), quo_scene_get_text (scene, i));
        n++;
      }
  return n;
}

static void
check_figure (QuoRun *run, QuoRun *long_named, const char *text)
{
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

  g_assert_cmpfloat_with_epsilon (11 * quo_scene_get_scale (scene), 14, 1e-6);
  quo_scene_check_texts (scene, QUO_COVERAGE_ALL);

  gboolean warns = !story->is_short && quo_scene_get_omissions (scene)[0] != NULL;

  n_figures++;
  n_warning += warns;
  if (!warns)
    check_legible (scene);
  check_counts (run, story, scene);
  check_crosses (scene);
  check_disputed_key (story, scene);
  check_folds (run, scene);
  check_order (run, scene);
  check_reads (run, story, scene);
  check_states (run, story, scene);
  if (story->is_short)
    {
      check_whole (run, scene);
      check_actions (run, scene);
      check_routes (run, scene, text);
    }

  g_autoptr (QuoScene) renamed = draw (long_named, (QuoPicture){ 0 });

  if (!warns)
    check_legible (renamed);
  assert_same_events (run, scene, &renamed, 1);
}

/* The window draws a run both before and after it is investigated, and an export only afterwards. */
static void
figure_is_complete (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = fixture_run (text), long_named = rerun_with_long_names (run);

  check_figure (run, long_named, text);
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  quo_run_investigate (long_named, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  check_figure (run, long_named, text);
}

static void
caption_removes_nothing (guint seed, const char *text)
{
  g_autofree char *captioned = g_strconcat (
    "{\"story\": [{\"at\": \"100ms\", \"text\": \"Look.\", \"focus\": [\"time:>=80ms\"]}], ",
    strchr (text, '{') + 1, NULL);
  g_autoptr (QuoRun) run = fixture_run (captioned);

  if (!quo_run_is_short (run))
    return;

  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });

  check_whole (run, scene);
  check_actions (run, scene);
}

/* A replica keeps a write that overtakes another, and stores it when some other message arrives. */
static void
reordered_writes_have_arrows (void)
{
  static const char *const protocols[] = {
    "'primary-backup', 'options': {'replication': 'asynchronous'}",
    "'causal-broadcast', 'options': {'order': 'total'}",
    "'causal-broadcast'",
    "'causal-store'",
    "'chain-replication'",
    "'quorum-store'",
  };

  for (guint seed = 0; seed < sample_size (2, 2 * G_N_ELEMENTS (protocols)); seed++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      g_string_printf (
        text,
        "{'quorate': 1, 'protocol': %s, 'seed': %u, 'until': '2s',"
        " 'nodes': ['A', 'B', 'C', 'D'],"
        " 'network': {'latency': {'uniform': ['1ms', '60ms']}},"
        " 'clients': [{'id': 'c0', 'at': 'A'}, {'id': 'c1', 'at': 'A'}], 'script': [",
        protocols[seed / 2], seed);
      for (guint i = 0; i < 10; i++)
        g_string_append_printf (text,
                                "{'at': '%ums', 'do': 'write', 'client': 'c%u', 'key': 'x',"
                                " 'value': 'v%u'}%s",
                                200 + 5 * i, i % 2, i, i < 9 ? "," : "]}");
      figure_is_complete (seed, g_strdelimit (text->str, "'", '"'));
    }
}

static void
minority_shares_bands (void)
{
  g_autofree char *text = g_strdelimit (
    g_strdup (
      "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C', 'D', 'E'], 'until': '20s',"
      " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
      " {'at': '1s', 'do': 'partition', 'groups': [['A', 'B', 'C'], ['D', 'E']]}]}"),
    "'", '"');
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });

  g_assert_cmpuint (check_folds (run, scene), ==, 2);
  figure_is_complete (0, text);
}

static void
events_have_their_vector_clocks (void)
{
  static const char *const events[]
    = { "a1 [1,0,0]", "b1 [1,1,0]", "b2 [1,2,0]", "c1 [0,0,1]", "c2 [1,2,2]" };
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'nodes': ['A', 'B', 'C'], 'until': '200ms',"
    " 'network': {'latency': '20ms'}, 'script': ["
    " {'at': '20ms', 'do': 'send', 'node': 'A', 'to': 'B'},"
    " {'at': '50ms', 'do': 'local', 'node': 'C'},"
    " {'at': '90ms', 'do': 'send', 'node': 'B', 'to': 'C'}]}");
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });
  g_autoptr (QuoScene) plain = draw (run, (QuoPicture){ .hidden = QUO_FIGURE_VECTORS });
  g_autofree char *prose = read_prose (scene), *plain_prose = read_prose (plain);

  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    g_assert_nonnull (strstr (prose, events[i]));
  g_assert_null (strchr (plain_prose, '['));
  check_legible (scene);
}

static void
concurrent_pair_is_marked (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'nodes': ['A', 'B', 'C'], 'until': '200ms',"
    " 'network': {'latency': '20ms'}, 'script': ["
    " {'at': '20ms', 'do': 'send', 'node': 'A', 'to': 'B'},"
    " {'at': '50ms', 'do': 'local', 'node': 'C'},"
    " {'at': '90ms', 'do': 'send', 'node': 'B', 'to': 'C'}]}");
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });
  g_autoptr (QuoScene) quiz = draw (run, (QuoPicture){ .hidden = QUO_FIGURE_VERDICT });
  g_autoptr (GString) marked = g_string_new (NULL);
  g_autofree char *prose = read_prose (scene);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);

      if (strchr (text, '[') != NULL && quo_scene_item (scene, i)->font == QUO_FONT_STRONG)
        g_string_append_printf (marked, "%s ", text);
      if (g_str_equal (text, "concurrent"))
        g_string_append_printf (marked, "%" G_GINT64_FORMAT " ",
                                quo_trace_time (quo_run_trace (run), event_of (scene, i))
                                  / QUO_MILLISECOND);
    }
  g_assert_nonnull (strstr (prose, "Events c1 and b2 are concurrent"));
  g_assert_true (g_str_equal (marked->str, "b2 [1,2,0] c1 [0,0,1] 50 90 ")
                 || g_str_equal (marked->str, "c1 [0,0,1] b2 [1,2,0] 50 90 "));
  g_assert_false (fixture_says (quiz, "concurrent"));
}

static void
few_excerpts_warn (void)
{
  g_test_message ("%u of %u figures", n_warning, n_figures);
  g_assert_cmpuint (n_warning, <=, n_figures / 100);
}

static char *
read_case (const char *name)
{
  g_autofree char *file = g_strconcat (name, ".quorate.json", NULL);
  g_autofree char *path
    = g_build_filename (g_getenv ("G_TEST_SRCDIR"), "ui/diagram/figures", file, NULL);
  char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

/* Each has a name, and then patterns that its texts must match. */
static const char *const cases[][5] = {
  { "lww", "write email = old@", "old@example.com timestamp 2.501 s",
    "new@example.com timestamp 550.5 ms", "clock \\+2 s" },
  { "siblings", "write cart = headphones ", "write cart = keyboard",
    "headphones version cart-us-east:1 keyboard version cart-eu-central:1" },
  { "causal", "write post" },
  { "retry", "voting on T1 .* voting on T101 ", "wait committed", "\\(T1, retried as T101\\)" },
  { "repair", "payments- ?db- ?eu- ?west payments- ?db- ?eu- ?north" },
  { "failover", "leader, term 2", "no leader for 267 ms" },
  { "load", "Excerpt" },
  { "spaces", "^(?!.*: no value)", "write x = 1 x = 1 x = 1 " },
  { "one", "crashed" },
  { "skip-across-rows", "… .*y = dan.8" },
  { "computed-value", "write x = 2 .*write x = 2 " },
  { "restart-stores", "crashed" },
  { "noted-delivery", "Excerpt" },
  { "presumed-abort", "decision\\W+abort", "C has no record of T1, so it presumes “abort”" },
  { "late-key", "write balance = 250" },
  { "crash-after-skip", "… .*crashed|crashed .*… " },
  { "lock-after-skip", "locked" },
  { "value-named-by-origin", "n1:1 is number 1" },
  { "undelivered-at-many", "still differ .* on A, B, C and 2 more; .* on F\\." },
  { "abort-across-rows", "prepared" },
  { "rollback-then-write", "seat = Beto" },
  { "configuration-with-learner", "learning" },
  { "colour-after-skip", "locked" },
  { "commit-at-new-role", "x = Li.3" },
  { "abort-at-new-role", "discarded" },
  { "fold-across-rows", "free ↔ locked" },
  { "rejected", "acquire the lock \\(rejected\\)", "The worker asks" },
};

static void
realistic_names_lose_nothing (gconstpointer data)
{
  const char *const *patterns = data;
  g_autofree char *text = read_case (patterns[0]);
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });
  g_autofree char *prose = read_prose (scene);

  figure_is_complete (0, text);
  for (guint i = 1; i < G_N_ELEMENTS (cases[0]) && patterns[i] != NULL; i++)
    if (!g_regex_match_simple (patterns[i], prose, 0, 0))
      g_error ("“%s” is missing from: %s", patterns[i], prose);
}

static void
failed_election_has_its_requests (void)
{
  g_autofree char *text = read_case ("split-vote");
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ 0 });
  g_autofree guint16 *drawn = find_drawn (run, &scene, 1);
  const QuoDeclaration *raft = quo_trace_declaration (quo_run_trace (run));
  guint n = 0;
  QuoEvent send;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      quo_trace_read (quo_run_trace (run), i, &send);
      n += send.kind == QUO_EVENT_SEND && drawn[i] != 0
           && g_str_equal (quo_declaration_message (raft, send.what)->id, "RequestVote");
    }
  /* Terms 1 and 3 have one candidate, and term 2 has two. Each asks two nodes. */
  g_assert_cmpuint (n, ==, 8);
}

static void
size_and_pages_lose_nothing (void)
{
  g_autofree char *text = read_case ("retry");
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoScene) whole = draw (run, (QuoPicture){ 0 });
  g_autoptr (QuoScene) small = draw (run, (QuoPicture){ .width = 640, .height = 360 });
  g_autoptr (QuoScene) part
    = draw (run, (QuoPicture){ .width = 700, .height = 720, .text_size = 14 });
  g_autoptr (GPtrArray) pages
    = draw_pages (run, (QuoPicture){ .width = 700, .height = 600 }, TRUE, NULL);

  g_assert_cmpfloat_with_epsilon (quo_scene_get_width (small) * quo_scene_get_scale (small), 640,
                                  0.01);
  g_assert_nonnull (strstr (quo_scene_get_omissions (small)[0], "the text is only"));
  fixture_assert_on_page (small);
  assert_same_events (run, whole, &small, 1);
  g_assert_cmpfloat_with_epsilon (11 * quo_scene_get_scale (part), 14, 1e-6);
  g_assert_nonnull (strstr (quo_scene_get_omissions (part)[0], "Only the part from"));
  g_assert_cmpuint (pages->len, >, 1);
  assert_same_events (run, whole, (QuoScene **) pages->pdata, pages->len);
  for (guint i = 0; i < pages->len; i++)
    check_legible (pages->pdata[i]);
}

static void
page_makes_room_for_its_subtitle (void)
{
  g_autofree char *text = read_case ("retry");
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (GString) subtitle = g_string_new (NULL);

  for (guint i = 1; i <= 100; i++)
    g_string_append_printf (subtitle, "replica-%u ", i);

  g_autoptr (QuoScene) scene = draw (run, (QuoPicture){ .subtitle = subtitle->str });

  check_legible (scene);
  g_assert_true (fixture_says (scene, "replica-100"));
}

static void
refusal_names_pages (void)
{
  g_autoptr (QuoRun) run = fixture_run ("{\"quorate\": 1, \"protocol\": \"raft\", \"until\": "
                                        "\"9s\", \"nodes\": [\"A\", \"B\", \"C\", \"D\", \"E\"]}");
  g_autoptr (GError) error = NULL;

  g_assert_null (
    draw_pages (run, (QuoPicture){ .has_all_lifelines = TRUE, .text_size = 96 }, FALSE, &error));
  g_assert_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE);
  g_assert_nonnull (strstr (error->message, "--pages"));
}

static void
overlap_is_reported (void)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (guint y = 20; y <= 36; y += 8)
    {
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);

      quo_scene_set_size (scene, 200, 8.0 * y);
      quo_scene_add_text (scene, QUO_PEN (0), 10, 20, "prepare");
      quo_scene_add_text (scene, QUO_PEN (0), 30, y, "commit");
      quo_scene_check_texts (scene, QUO_COVERAGE_ALL);
      g_assert_cmpstr (quo_scene_get_omissions (scene)[0], ==,
                       y < 36 ? "texts overlap, such as “prepare” and “commit”" : NULL);
    }
}

static void
small_pane_scrolls_to_the_time (void)
{
  g_autofree char *text = read_case ("lww");
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("figure"), run, metrics);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics), whole = draw (run, (QuoPicture){ 0 });
  QuoView view
    = { .viewport.width = 480, .viewport.height = 300, .interaction.time = 2 * QUO_SECOND };
  guint32 read = quo_trace_find (quo_run_trace (run), view.interaction.time) - 1;
  guint64 hit = 0;
  QuoBox bar;

  while (quo_trace_kind (quo_run_trace (run), read) != QUO_EVENT_INVOKE)
    read--;
  quo_diagram_follow (diagram, &view);
  quo_diagram_draw (diagram, &view, scene);
  assert_same_events (run, whole, &scene, 1);
  g_assert_cmpfloat (view.viewport.x, >, 0);
  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_EVENT, read), &bar));
  g_assert_true (bar.x > 0 && bar.x + bar.width < view.viewport.width);
  quo_scene_hit (scene, bar.x + bar.width / 2, bar.y + bar.height / 2, 1, &hit);
  g_assert_cmpuint (hit, ==, quo_thing_id (QUO_THING_EVENT, read));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path
        = g_strconcat ("/figure/realistic-names-lose-nothing/", cases[i][0], NULL);

      if (sample_has (i, 4))
        g_test_add_data_func (path, cases[i], realistic_names_lose_nothing);
    }
  g_test_add_func ("/figure/size-and-pages-lose-nothing", size_and_pages_lose_nothing);
  g_test_add_func ("/figure/reordered-writes-have-arrows", reordered_writes_have_arrows);
  g_test_add_func ("/figure/failed-election-has-its-requests", failed_election_has_its_requests);
  g_test_add_func ("/figure/minority-shares-bands", minority_shares_bands);
  g_test_add_func ("/figure/events-have-their-vector-clocks", events_have_their_vector_clocks);
  g_test_add_func ("/figure/concurrent-pair-is-marked", concurrent_pair_is_marked);
  g_test_add_func ("/figure/page-makes-room-for-its-subtitle", page_makes_room_for_its_subtitle);
  g_test_add_func ("/figure/refusal-names-pages", refusal_names_pages);
  g_test_add_func ("/figure/overlap-is-reported", overlap_is_reported);
  g_test_add_func ("/figure/small-pane-scrolls-to-the-time", small_pane_scrolls_to_the_time);
  generated_add_saved ("/figure/messages-across-rows", "400919,401929,501613", figure_is_complete);
  generated_add_saved ("/figure/long-siblings", "601327,901456,914059", figure_is_complete);
  generated_add_saved ("/figure/repeated-value", "711476", figure_is_complete);
  generated_add_saved ("/figure/many-losses", "720555", figure_is_complete);
  generated_add_saved ("/figure/reads-in-an-excerpt", "920103,920122", figure_is_complete);
  generated_add_saved ("/figure/earlier-transaction", "24000003", figure_is_complete);
  generated_add_cases ("/figure/generated-is-complete", 7, 63, figure_is_complete);
  generated_add_cases ("/figure/caption-removes-nothing", 7, 42, caption_removes_nothing);
  g_test_add_func ("/figure/generated-is-complete/few-excerpts-warn", few_excerpts_warn);
  return g_test_run ();
}
