/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The chips of a lane agree with a plain replay, and the views agree with each other. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"

#include "common/generated.h"
#include "export/defaults-private.h"
#include "run/index.h"
#include "sim/client/increment.h"
#include "story/figure/story.h"
#include "trace/flights.h"

#include <math.h>
#include <string.h>

/* Only Figure draws a longer run, to keep the test quick. */
#define EVENTS_MAX 4000

#define SKIPPED "changes that are not drawn"

/* A committed value, or "…". */
typedef struct
{
  guint row, node;
  guint32 event;
  float start;
  const char *key; /* interned; NULL for "…" */
  const char *value;
} Chip;

typedef struct
{
  const char *view;
  QuoTrace *trace;
  QuoScene *scene;
  guint32 first, end; /* of its period */
  GArray *chips;
  guint *rows;                   /* by item */
  double until;                  /* the end of the interval that its footnote names, ns */
  GArray *arrows, *bars, *bands; /* of PictureMark */
} Drawing;

static guint n_values, n_skips, n_shared;

static gboolean
is_name (const QuoItem *item)
{
  return item->primitive == QUO_PRIMITIVE_TEXT
         && quo_thing_kind (item->id) == QUO_THING_PARTICIPANT;
}

/* Returns the point as (along the lanes, across them). */
static QuoPoint
orient (const Drawing *self, float x, float y)
{
  return g_str_equal (self->view, "sequence") ? (QuoPoint){ y, x } : (QuoPoint){ x, y };
}

static float
middle_of (const Drawing *self, guint item)
{
  QuoBox box = quo_scene_get_bounds (self->scene, item);

  return orient (self, box.x + box.width / 2, box.y + box.height / 2).y;
}

static guint
node_of (const Drawing *self, const PictureMark *chip)
{
  float least = INFINITY;
  guint node = 0;

  if (chip->shape->id != 0)
    return chip->event != QUO_NO_EVENT ? quo_trace_node (self->trace, chip->event)
                                       : (guint) quo_thing_index (chip->shape->id);
  for (guint i = 0; i < self->scene->items->len; i++)
    if (is_name (quo_scene_item (self->scene, i))
        && fabsf (middle_of (self, i) - middle_of (self, chip->first)) < least)
      {
        least = fabsf (middle_of (self, i) - middle_of (self, chip->first));
        node = (guint) quo_thing_index (quo_scene_get_id (self->scene, i));
      }
  return node;
}

static void
read_chip (Drawing *self, const PictureMark *mark)
{
  /* A restarted node has yet to apply a value that is on disk. */
  gboolean is_empty
    = g_str_has_suffix (mark->title, ": no value") || g_str_has_suffix (mark->text, "on disk");
  g_auto (GStrv) parts = g_strsplit (mark->title, is_empty ? ": " : " = ", 2);
  Chip chip = { self->rows[mark->first], 0, mark->event,
                orient (self, mark->shape->left, mark->shape->top).x };

  if (!g_str_equal (mark->title, SKIPPED))
    {
      if (g_strv_length (parts) < 2 || (mark->shape->style != QUO_STYLE_SOLID && !is_empty))
        return;
      chip.key = g_intern_string (parts[0]);
      chip.value = is_empty ? "" : g_intern_string (parts[1]);
    }
  n_skips += chip.key == NULL;
  chip.node = node_of (self, mark);

  Chip *last
    = self->chips->len > 0 ? &g_array_index (self->chips, Chip, self->chips->len - 1) : NULL;
  gboolean is_sibling
    = last != NULL && chip.key != NULL && last->key == chip.key && last->node == chip.node;

  if (is_sibling && last->event == chip.event && last->row == chip.row)
    {
      g_autofree char *joined = g_strconcat (last->value, " | ", chip.value, NULL);

      last->value = g_intern_string (joined);
    }
  else
    g_array_append_val (self->chips, chip);
}

static QuoMetrics *metrics;

static QuoScene *
export_figure (QuoRun *run)
{
  QuoExportRequest request = { run, quo_diagram_class_find ("figure"),
                               .picture = { .is_whole = TRUE, .is_folded = TRUE } };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);

  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &request.picture, FALSE, metrics, NULL);

  return quo_scene_ref (pages->pdata[0]);
}

/* Returns the earliest time to which the rounded end of an excerpt can refer, ns. */
static double
read_interval_end (const char *footnote)
{
  const char *interval = footnote != NULL ? strstr (footnote, "Only the interval from") : NULL;
  char *unit = NULL;

  if (interval == NULL)
    return INFINITY;

  double number = g_ascii_strtod (strstr (interval, " to ") + strlen (" to "), &unit);

  unit = g_utf8_next_char (unit);
  g_assert_true (g_str_has_prefix (unit, "ms ") || g_str_has_prefix (unit, "s "));
  return 0.9995 * number * (double) (*unit == 'm' ? QUO_MILLISECOND : QUO_SECOND);
}

static QuoScene *
draw_whole (const char *id, QuoRun *run, double *ret_until)
{
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (quo_diagram_class_find (id), run, metrics);
  QuoView view = { .viewport.zoom = 1,
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.is_whole = TRUE,
                   .content.is_picture = TRUE };
  QuoScene *scene = picture_draw_whole (diagram, &view, 1200, INFINITY);
  g_autofree char *footnote = quo_diagram_tally (diagram, &view);

  if (ret_until != NULL)
    *ret_until = read_interval_end (footnote);
  return scene;
}

static Drawing
draw (const char *view, QuoRun *run)
{
  gboolean is_figure = g_str_equal (view, "figure"), has_events = FALSE;
  double until = INFINITY;
  QuoScene *scene = is_figure ? export_figure (run) : draw_whole (view, run, &until);
  g_autoptr (QuoStory) story = is_figure ? quo_story_new (run, &(QuoStoryRequest){ 0 }) : NULL;
  Drawing self = { view,
                   quo_run_trace (run),
                   scene,
                   is_figure ? story->first : 0,
                   is_figure ? story->end : quo_run_n_events (run),
                   g_array_new (FALSE, FALSE, sizeof (Chip)),
                   .until = until,
                   .arrows = picture_list (scene, QUO_LANDMARK_MESSAGE),
                   .bars = picture_list (scene, QUO_LANDMARK_OPERATION),
                   .bands = picture_list (scene, QUO_LANDMARK_BAND) };
  g_autoptr (GArray) chips = picture_list (scene, QUO_LANDMARK_CHIP);

  self.rows = g_new0 (guint, self.scene->items->len);
  for (guint i = 0, row = 0; i < self.scene->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (self.scene, i);

      /* Each row of a figure begins with the names of the lanes. */
      if (is_figure && has_events && is_name (item) && item->align == QUO_ALIGN_END)
        {
          row++;
          has_events = FALSE;
        }
      has_events |= quo_thing_kind (item->id) == QUO_THING_EVENT;
      self.rows[i] = row;
    }
  quo_each (const PictureMark, chip, chips)
    read_chip (&self, chip);
  return self;
}

static void
drawing_clear (Drawing *self)
{
  quo_scene_unref (self->scene);
  g_array_unref (self->chips);
  g_array_unref (self->arrows);
  g_array_unref (self->bars);
  g_array_unref (self->bands);
  g_free (self->rows);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Drawing, drawing_clear)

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

  return row != NULL ? quo_trace_name (trace, row[0]) : "";
}

/* Whether each sibling or element of @part is in @whole. A counter without a row is 0. */
static gboolean
is_within (const char *part, const char *whole)
{
  g_auto (GStrv) parts = g_strsplit_set (part, "{}[]\"|+, ", -1);
  g_auto (GStrv) all = g_strsplit_set (*whole != '\0' ? whole : "0", "{}[]\"|+, ", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    if (*parts[i] != '\0' && !g_strv_contains ((const char **) all, parts[i]))
      return FALSE;
  return TRUE;
}

static gboolean
is_same_value (const char *shown, const char *held)
{
  g_auto (GStrv) cut = g_regex_split_simple (" and \\d+ more", shown, 0, 0);

  if (cut[0] != NULL && cut[1] != NULL)
    return is_within (cut[0], held);
  return is_within (shown, held) && is_within (held, shown);
}

/* Returns the latest chip of @key when a reader reaches @place. The chips
 * of its own instant count wherever they stand. */
static const Chip *
find_latest (const Drawing *self, const Chip *place, const char *key)
{
  const Chip *latest = NULL;

  quo_each (const Chip, chip, self->chips)
    {
      gboolean is_own = chip->event != QUO_NO_EVENT
                        && quo_trace_time (self->trace, chip->event)
                             == quo_trace_time (self->trace, place->event);

      if (chip->node != place->node || chip->row != place->row || chip->key != key)
        continue;
      if (latest != NULL && latest->start > chip->start)
        continue;
      if (is_own || chip->start <= place->start || (chip->event == QUO_NO_EVENT && latest == NULL))
        latest = chip;
    }
  return latest;
}

static void
check_value (const Drawing *self, QuoReplay *replay, const Chip *place, const char *key)
{
  const Chip *chip = find_latest (self, place, key);
  const char *shown = chip != NULL ? chip->value : "";
  guint32 end = quo_trace_find (self->trace, quo_trace_time (self->trace, place->event));

  n_values++;
  /* Several steps of one instant may stand at one place. */
  for (guint32 n = place->event + 1; n <= end; n++)
    if (n == end || quo_trace_step (self->trace, n) == n)
      {
        quo_replay_seek (replay, n);
        if (is_same_value (shown, replayed_value (replay, place->node, key)))
          return;
      }
  g_test_fail_printf ("%s shows %s = “%s” at event %u, but node %u stores “%s”", self->view, key,
                      shown, place->event, place->node, replayed_value (replay, place->node, key));
}

static void
check_place (const Drawing *self, QuoReplay *replay, guint item, guint32 event, QuoPoint at)
{
  g_autoptr (GHashTable) keys = g_hash_table_new (NULL, NULL);

  if (event < self->first || event >= self->end
      || quo_trace_node (self->trace, event) >= quo_trace_n_nodes (self->trace))
    return;

  Chip place
    = { self->rows[item], quo_trace_node (self->trace, event), event, orient (self, at.x, at.y).x };

  quo_each (const Chip, chip, self->chips)
    if (chip->key != NULL && g_hash_table_add (keys, (gpointer) chip->key))
      check_value (self, replay, &place, chip->key);
}

/* Whether the arrow @item goes on in another row, in the direction @way. */
static gboolean
continues (const Drawing *self, guint item, int way)
{
  for (guint i = item; i < self->scene->items->len; i += (guint) way)
    if (self->rows[i] != self->rows[item]
        && quo_scene_get_id (self->scene, i) == quo_scene_get_id (self->scene, item))
      return TRUE;
  return FALSE;
}

static void
check_values (const Drawing *self, QuoReplay *replay)
{
  quo_each (const PictureMark, arrow, find_store (self->trace) >= 0 ? self->arrows : NULL)
    {
      guint32 end = quo_trace_peer (self->trace, arrow->event);

      if (!continues (self, arrow->first, -1))
        check_place (self, replay, arrow->first, arrow->event, arrow->tail);
      if (end < self->end && quo_trace_kind (self->trace, end) == QUO_EVENT_DELIVER
          && !continues (self, arrow->first, 1))
        check_place (self, replay, arrow->first, end, arrow->head);
    }
}

/* Beside the chips of other keys, a write without a chip would seem to have had no effect. */
static void
check_written_keys (const Drawing *self, QuoRun *run, QuoReplay *replay)
{
  g_autoptr (GHashTable) keys = g_hash_table_new (g_str_hash, g_str_equal);
  QuoTraceCall call;

  quo_each (const Chip, chip, self->chips)
    if (chip->key != NULL)
      g_hash_table_add (keys, (gpointer) chip->key);
  if (g_hash_table_size (keys) == 0 || find_store (self->trace) < 0
      || fixture_says (self->scene, "Lanes"))
    return;
  quo_each (const PictureMark, bar, self->bars)
    {
      if (!quo_trace_call (quo_run_index (run), bar->event, &call))
        continue;
      if (call.kind != QUO_OP_WRITE || call.status != QUO_STATUS_OK || call.end >= self->end)
        continue;

      const char *key = quo_trace_name (self->trace, call.key);
      guint32 reply = quo_trace_cause (self->trace, call.reply);

      quo_replay_seek (replay, reply);
      if (*replayed_value (replay, quo_trace_node (self->trace, reply), key) != '\0'
          && !g_hash_table_contains (keys, key))
        g_test_fail_printf ("%s is written, but has no chip, and the footer names no keys", key);
    }
}

/* Takes @thing and @look. */
static void
agree (const Drawing *self, GHashTable *looks, char *thing, char *look)
{
  const char *known = g_hash_table_lookup (looks, thing);

  n_shared += known != NULL;
  if (known != NULL && !g_str_equal (known, look))
    g_test_fail_printf ("%s is “%s” in %s, but “%s” in another view", thing, look, self->view,
                        known);
  g_hash_table_insert (looks, thing, look);
}

static const char *
severity_of (const QuoItem *item)
{
  return item->style == QUO_STYLE_BAD || item->style == QUO_STYLE_WARN
           ? quo_style_get_name (item->style)
           : "plain";
}

/* Compares the wide band from which @arrow starts, unless the state changes there. */
static void
compare_band (const Drawing *self, GHashTable *looks, const PictureMark *arrow)
{
  QuoPoint tail = orient (self, arrow->tail.x, arrow->tail.y);

  quo_each (const PictureMark, mark, self->bands)
    {
      const QuoItem *band = mark->shape;
      QuoPoint a = orient (self, band->left, band->top),
               b = orient (self, band->right, band->bottom);
      gboolean is_folded = band->tint == 0 && band->style != QUO_STYLE_WARN;

      if (!is_folded && a.x + 6 < tail.x && tail.x < b.x - 6 && a.y - 2 < tail.y
          && tail.y < b.y + 2)
        agree (self, looks, g_strdup_printf ("the sender of %u", arrow->event),
               g_strdup_printf ("%s, tint %u", quo_style_get_name (band->style), band->tint));
    }
}

/* History draws the read and the write of an increment as one bar, which ends as the write does. */
static void
compare_bar (const Drawing *self, GHashTable *looks, const PictureMark *bar)
{
  guint32 write = QUO_NO_EVENT;
  QuoEvent call;

  quo_trace_read (self->trace, bar->event, &call);
  if (g_str_equal (self->view, "history"))
    write = quo_increment_find_write (self->trace, &call);
  agree (self, looks, g_strdup_printf ("operation %u", call.index),
         g_strdup (quo_style_get_name (bar->shape->style)));
  agree (self, looks,
         g_strdup_printf ("the outcome of %u", write != QUO_NO_EVENT ? write : call.index),
         g_strdup (bar->shape->dash == QUO_DASH_DASHED ? "dashed" : "solid"));
}

/* Such a message is drawn in flight, whatever becomes of it. */
static gboolean
outlasts_excerpt (const Drawing *self, const PictureMark *arrow)
{
  guint32 end = quo_trace_peer (self->trace, arrow->event);

  return (double) quo_trace_time (self->trace, end) > self->until;
}

static gboolean
ends_in_sight (const Drawing *self, const PictureMark *mark)
{
  return mark->event != QUO_NO_EVENT && quo_trace_peer (self->trace, mark->event) < self->end
         && !continues (self, mark->first, 1);
}

static void
compare_arrow (const Drawing *self, GHashTable *looks, const PictureMark *arrow)
{
  const QuoItem *line = arrow->shape;
  gboolean is_dashed = line->dash == QUO_DASH_DASHED || line->style == QUO_STYLE_MESSAGE_REPLY;

  if (!outlasts_excerpt (self, arrow))
    agree (self, looks, g_strdup_printf ("message %u", arrow->event),
           g_strdup_printf ("%s, dashed %d, head %u", severity_of (line), is_dashed, line->head));
  if (arrow->event >= self->first && !continues (self, arrow->first, -1))
    compare_band (self, looks, arrow);
}

static void
compare_marks (const Drawing *self, GHashTable *looks, gboolean is_short)
{
  quo_each (const QuoItem, item, self->scene->items)
    if (g_str_has_prefix (quo_scene_string (self->scene, item->text), "stale for"))
      agree (self, looks, g_strdup ("the stale interval"), g_strdup (severity_of (item)));
  quo_each (const PictureMark, bar, self->bars)
    if (ends_in_sight (self, bar))
      compare_bar (self, looks, bar);
  quo_each (const PictureMark, arrow, self->arrows)
    if (ends_in_sight (self, arrow))
      compare_arrow (self, looks, arrow);
  quo_each (const Chip, chip, self->chips)
    if (chip->key != NULL && (chip->event != QUO_NO_EVENT || (is_short && chip->row == 0)))
      agree (self, looks,
             g_strdup_printf ("%s on node %u at event %u", chip->key, chip->node, chip->event),
             g_strdup (chip->value));
}

static void
holds (guint seed, const char *scenario)
{
  static const char *const views[] = { "figure", "sequence", "space-time", "history" };
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (GHashTable) looks = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (guint i = 0; i < (quo_run_n_events (run) <= EVENTS_MAX ? G_N_ELEMENTS (views) : 1); i++)
    if (quo_diagram_class_find (views[i])->is_offered (run))
      {
        g_auto (Drawing) drawing = draw (views[i], run);

        check_values (&drawing, replay);
        if (i == 0)
          check_written_keys (&drawing, run, replay);
        compare_marks (&drawing, looks, quo_run_is_short (run));
      }
}

static void
things_were_compared (void)
{
  holds (0, "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '3s',"
            " 'clients': [{'id': 'scheduler', 'workload': {'rate': '10/s', 'reads': 0.3}}],"
            " 'script': [{'at': '1500ms', 'do': 'pause', 'node': '@leader', 'lasts': '900ms'}]}");
  g_test_message ("%u values, %u skips, %u shared marks", n_values, n_skips, n_shared);
  g_assert_cmpuint (n_values, >, 10);
  g_assert_cmpuint (n_skips, >, 0);
  g_assert_cmpuint (n_shared, >, 10);
}

#define STALE_READ(protocol, more)                                                \
  "{'quorate': 1, 'protocol': '" protocol "', 'until': '2s', " more ","           \
  " 'clients': [{'id': 'ann', 'at': 'A'}, {'id': 'bob', 'at': 'B'}], 'script': [" \
  " {'at': '100ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 5},"     \
  " {'at': '200ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"                  \
  " {'at': '400ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 0},"     \
  " {'at': '450ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"                  \
  " {'at': '460ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}"
#define CACHE                \
  STALE_READ ("best-effort", \
              "'nodes': ['A', 'B'], 'options': {'propagation': 'nothing', 'time-to-live': '1s'}")

static void
assert_wrong_bars (QuoRun *run, const char *expected)
{
  static const char *const views[] = { "figure", "sequence", "space-time", "history" };

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_auto (Drawing) drawing = draw (views[i], run);
      g_autoptr (GString) found = g_string_new (NULL);

      quo_each (const PictureMark, bar, drawing.bars)
        g_string_append_printf (found, "%s ", severity_of (bar->shape));
      g_test_message ("%s", views[i]);
      g_assert_cmpuint (g_string_replace (found, "plain ", "", 0), >, 0);
      g_assert_cmpstr (found->str, ==, expected);
    }
}

static void
results_follow_the_answer (void)
{
  g_autoptr (QuoRun) cache = fixture_run (CACHE);
  g_autoptr (QuoRun) causal = fixture_run (
    STALE_READ ("causal-store", "'nodes': ['A', 'B'], 'network': {'latency': '80ms'}"));
  g_autoptr (QuoRun) skew = fixture_run (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '2500ms',"
    " 'nodes': ['A', {'id': 'B', 'clock': {'offset': '-400ms'}}], 'options': {'clock': 'raw-wall'},"
    " 'clients': [{'id': 'ann', 'at': 'A'}, {'id': 'bob', 'at': 'B'}], 'script': ["
    " {'at': '1s', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 'old'},"
    " {'at': '1200ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 'new'},"
    " {'at': '2200ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}");
  g_autoptr (QuoScene) sequence = draw_whole ("sequence", skew, NULL);

  assert_wrong_bars (cache, "bad bad ");
  assert_wrong_bars (causal, "");
  assert_wrong_bars (skew, "warn ");
  g_assert_false (fixture_says (sequence, "tale"));
  g_assert_true (fixture_says (sequence, "lost"));
  g_assert_true (fixture_says (sequence, "clock −400"));
}

static void
successive_values_differ (void)
{
  g_autoptr (QuoRun) run = fixture_run (CACHE);
  g_autoptr (QuoScene) scene = export_figure (run);
  g_autoptr (GArray) chips = picture_list (scene, QUO_LANDMARK_CHIP);
  guint tints[2] = { 0 };

  quo_each (const PictureMark, chip, chips)
    if (chip->shape->style == QUO_STYLE_SOLID)
      tints[g_str_equal (chip->title, "x = 5")] |= 1U << chip->shape->tint;
  g_assert_true (tints[0] > 1 && tints[1] > 1);
  g_assert_cmpuint (tints[0] & tints[1], ==, 0);
}

static guint
count_dashed (const Drawing *drawing, const char *label)
{
  g_autoptr (GArray) chips = picture_list (drawing->scene, QUO_LANDMARK_CHIP);
  guint n = 0;

  quo_each (const PictureMark, chip, chips)
    n += chip->shape->dash == QUO_DASH_DASHED && g_str_equal (chip->title, label);
  return n;
}

static void
only_a_disturbed_wait_is_dashed (void)
{
  static const char *const faults[]
    = { "", ", {'at': '215ms', 'do': 'pause', 'node': 'C', 'lasts': '20ms'}" };

  for (guint i = 0; i < 4; i++)
    {
      g_autofree char *text = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '500ms',"
        " 'network': {'latency': '10ms'}, 'clients': [{'id': 'ann', 'at': 'A'}], 'script': ["
        " {'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
        " {'at': '200ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1}%s]}",
        faults[i % 2]);
      g_autoptr (QuoRun) run = fixture_run (text);
      g_auto (Drawing) drawing = draw (i < 2 ? "figure" : "sequence", run);

      g_assert_cmpuint (drawing.chips->len, ==, 3);
      g_assert_cmpuint (count_dashed (&drawing, "x = 1"), ==, i % 2 == 0 ? 0 : 3);
    }
}

/* The request reaches D last, so some of the faults begin between its arrivals. */
static void
participants_are_dashed_alike (void)
{
  for (guint at = 215; at <= 245; at += 5)
    for (guint i = 0; i < 2; i++)
      {
        g_autofree char *text = g_strdup_printf (
          "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['A', 'B', 'C', 'D'],"
          " 'until': '600ms', 'options': {'coordinator': 'A'}, 'network': {'latency': '10ms',"
          " 'client-latency': '10ms', 'links': [{'from': 'A', 'to': 'D', 'extra': '30ms'}]},"
          " 'clients': [{'id': 'ann', 'at': 'A'}], 'script': ["
          " {'at': '200ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},"
          " {'at': '%ums', 'do': 'pause', 'node': 'A', 'lasts': '2ms'}]}",
          at);
        g_autoptr (QuoRun) run = fixture_run (text);
        g_auto (Drawing) drawing = draw (i == 0 ? "figure" : "sequence", run);

        g_assert_cmpuint (count_dashed (&drawing, "x = 1"), ==, 3);
      }
}

static void
idle_states_and_default_names_are_silent (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P', 'Q'], 'until': '1s',"
    " 'clients': ['ann'], 'script': [{'at': '50ms', 'do': 'transaction', 'client': 'ann',"
    " 'value': 'write a 1, write b 2'}]}");

  for (guint i = 0; i < 2; i++)
    {
      g_auto (Drawing) drawing = draw (i == 0 ? "figure" : "sequence", run);
      g_autofree char *text = quo_scene_to_text (drawing.scene);

      g_assert_cmpuint (fixture_count (text, "text .*\"(init|working)\"|transaction x"), ==, 0);
      g_assert_true (fixture_says (drawing.scene, "transaction"));
    }
}

static void
an_expiry_lasts_until_the_refill (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'best-effort', 'nodes': ['A', 'B'], 'until': '2s',"
    " 'options': {'propagation': 'nothing', 'time-to-live': '1s'},"
    " 'clients': [{'id': 'ann', 'at': 'A'}, {'id': 'bob', 'at': 'B'}], 'script': ["
    " {'at': '100ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 5},"
    " {'at': '200ms', 'every': '1300ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}");

  for (guint i = 0; i < 2; i++)
    {
      g_auto (Drawing) drawing = draw (i == 0 ? "figure" : "sequence", run);

      g_assert_true (fixture_says (drawing.scene, "x: expired"));
      g_assert_false (fixture_says (drawing.scene, "lets x expire"));
      /* The origin stores the value once, and the cache twice. */
      g_assert_cmpuint (drawing.chips->len, ==, 3);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  generated_add_saved ("/agreement/lock-of-an-undrawn-key", "174,258", holds);
  generated_add_saved ("/agreement/write-of-an-undrawn-key", "731016", holds);
  generated_add_saved ("/agreement/leader-with-a-lock", "6000567", holds);
  regression_add ("/agreement/sender-shows-what-it-has-just-stored", "undrawn-write", holds);
  regression_add ("/agreement/increment-ends-as-its-write", "unanswered-increment", holds);
  regression_add ("/agreement/role-of-an-instant-has-its-sends", "instant-compensation", holds);
  regression_add ("/agreement/loss-after-an-excerpt", "loss-after-excerpt", holds);
  generated_add_cases ("/agreement/generated", 21, 42, holds);
  g_test_add_func ("/agreement/results-follow-the-answer", results_follow_the_answer);
  g_test_add_func ("/agreement/successive-values-differ-in-colour", successive_values_differ);
  g_test_add_func ("/agreement/only-a-disturbed-wait-is-dashed", only_a_disturbed_wait_is_dashed);
  g_test_add_func ("/agreement/participants-are-dashed-alike", participants_are_dashed_alike);
  g_test_add_func ("/agreement/skipped-values-reappear", things_were_compared);
  g_test_add_func ("/agreement/idle-states-and-default-names-are-silent",
                   idle_states_and_default_names_are_silent);
  g_test_add_func ("/agreement/an-expiry-lasts-until-the-refill", an_expiry_lasts_until_the_refill);
  return picture_run_tests ();
}
