/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Records the frames of a beat twice: for a wide screen, and laid out anew for a phone. */

#include "base/gettext.h"
#include "export/lesson-private.h"
#include "scene/finish.h"
#include "scene/words.h"
#include "trace/thing.h"

#include <math.h>

/* px */
#define WIDE_WIDTH    1366
#define WIDE_HEIGHT   500
#define PHONE_WIDTH   390.0
#define TEXT_MIN      11.0 /* on a phone */
#define TEXT_LEGIBLE  10.0
#define LANE_MIN      96
#define TARGET_MARGIN 8

/* The heights that an outcome tries on a phone, px. */
#define OUTCOME_HEIGHT 480
#define OUTCOME_STEP   30

/* Of a longer lesson, only some beats decide on the narrow size. */
#define RATED_BEATS_MAX 20

/* A phone shows so many narrow sizes whole. It scrolls the others, so they need a better reason.
 * The lowest leave room for a caption and its choices on a screen 664 px high. */
#define N_WHOLE 6

static const struct
{
  guint width, height;
  guint cost; /* ascending; see count_faults() */
} narrow[] = { { 496, 400, 0 }, { 440, 480, 0 },  { 496, 520, 1 },  { 496, 570, 3 },
               { 440, 620, 7 }, { 496, 700, 13 }, { 700, 480, 19 }, { 1024, 480, 23 } };

/* By view. */
typedef struct
{
  guint size;  /* an index into narrow */
  guint cost;  /* the highest of any beat */
  double text; /* the smallest font of any beat, px */
} Fit;

/* A held picture that decides on the narrow size. */
typedef struct
{
  QuoShot shot;
  guint n_wide_faults;
} RatedShot;

static QuoScene *
draw (QuoLessonPage *self, const QuoShot *shot, QuoTime time, guint width, guint height)
{
  QuoScene *scene = quo_scene_new (self->metrics);

  if (shot->board != NULL)
    {
      quo_board_resize (shot->board, width, height);
      if (shot->is_solved)
        g_free (quo_board_reveal (shot->board));
      quo_board_select (shot->board, QUO_NO_OPERATION);
      quo_board_draw (shot->board, scene);
    }
  else
    {
      QuoView view = quo_lesson_beat_view (shot->beat, time, width, height);

      quo_view_set_medium (&view, QUO_MEDIUM_PICTURE);
      quo_lesson_beat_draw (shot->beat, &view, scene);
    }
  quo_scene_set_size (scene, width, height);
  return scene;
}

/* A shortened text counts 2, and any kind of omission 4. */
static guint
count_faults (QuoScene *scene)
{
  guint n = 4 * g_strv_length ((char **) quo_scene_get_omissions (scene));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && quo_scene_is_shortened (scene, i))
      n += 2;
  return n;
}

static double
find_smallest_font (QuoScene *scene)
{
  double line = quo_metrics_get_height (quo_scene_get_metrics (scene), QUO_FONT_BODY, 100) / 100;
  double size = INFINITY;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      size = fmin (size, round (10 * quo_scene_get_bounds (scene, i).height / line) / 10);
  return size;
}

/* Adds to @fit what its size loses of a picture, compared with the wide one. A pixel by which its
 * text is too small counts as an omission, or as half of one if it scrolls. */
static void
rate_shot (QuoLessonPage *self, const RatedShot *rated, Fit *fit)
{
  const QuoLessonBeat *beat = rated->shot.beat;
  QuoTrace *trace = quo_run_trace (beat->run);
  guint n_lanes = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  guint width = narrow[fit->size].width;
  g_autoptr (QuoScene) scene
    = draw (self, &rated->shot, beat->staging.to, width, narrow[fit->size].height);
  double text = find_smallest_font (scene);
  double shown = fit->size < N_WHOLE ? text * PHONE_WIDTH / width : (text + TEXT_MIN) / 2;
  guint n_faults = count_faults (scene);
  guint cost = narrow[fit->size].cost + n_faults - MIN (n_faults, rated->n_wide_faults)
               + (guint) (4 * fmax (TEXT_MIN - shown, 0));

  if (g_str_equal (beat->view->id, "sequence") && n_lanes * LANE_MIN > width)
    cost += 2;
  /* Any other size is better than illegible text. */
  if (shown < TEXT_LEGIBLE)
    cost += narrow[G_N_ELEMENTS (narrow) - 1].cost;
  fit->cost = MAX (fit->cost, cost);
  fit->text = fmin (fit->text, text);
}

static RatedShot
rate_wide (QuoLessonPage *self, QuoShot shot)
{
  g_autoptr (QuoScene) wide = draw (self, &shot, shot.beat->staging.to, WIDE_WIDTH, WIDE_HEIGHT);

  return (RatedShot){ shot, count_faults (wide) };
}

/* The picture grows only while it loses more than the next size costs. The lowest size is for a
 * board, under which its solution needs room. */
static Fit
choose_fit (QuoLessonPage *self, const RatedShot *shots, guint n_shots)
{
  Fit best = { .cost = G_MAXUINT };

  for (guint size = shots[0].shot.board != NULL ? 0 : 1; size < G_N_ELEMENTS (narrow); size++)
    {
      Fit fit = { size, narrow[size].cost, INFINITY };

      for (guint i = 0; i < n_shots && fit.cost < best.cost
                        && !g_cancellable_is_cancelled (self->options->cancellable);
           i++)
        rate_shot (self, &shots[i], &fit);
      if (fit.cost < best.cost)
        best = fit;
    }
  return best;
}

/* All beats of a view get the same narrow size, so that nothing moves between them. */
static const Fit *
get_fit (QuoLessonPage *self, const QuoShot *shot)
{
  const QuoDiagramClass *view = shot->board == NULL ? shot->beat->view : NULL;
  Fit *fit = g_hash_table_lookup (self->fits, view);

  if (fit != NULL)
    return fit;

  RatedShot shots[1 + RATED_BEATS_MAX];
  guint n_shots = 1, n = quo_lesson_beats_count (self->beats);

  shots[0] = rate_wide (self, *shot);
  for (guint i = 0; view != NULL && i < n; i += 1 + n / RATED_BEATS_MAX)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (self->beats, i);

      g_assert (n_shots < G_N_ELEMENTS (shots));
      if (beat->view == view && !g_cancellable_is_cancelled (self->options->cancellable))
        shots[n_shots++] = rate_wide (self, (QuoShot){ beat });
    }
  fit = g_new (Fit, 1);
  *fit = choose_fit (self, shots, n_shots);
  g_hash_table_insert (self->fits, (gpointer) view, fit);
  return fit;
}

/* Returns whether @thing is a right answer to the question of @beat. */
gboolean
quo_lesson_page_is_answer (QuoLessonPage *self, QuoLessonBeat *beat, guint64 thing)
{
  QuoRun *run = beat->run;
  guint index = (guint) quo_thing_index (thing);

  if (beat->question->kind == QUO_ASK_EVENT)
    return quo_run_is_answer (run, beat->step, index);

  g_autofree char *id = quo_scenario_participant (quo_run_scenario (run), index);

  return g_strv_contains (beat->question->answers, id);
}

/* Covers the primitives of @thing, from its first one on. */
static void
put_cover (GString *out, QuoScene *scene, guint first, guint64 thing)
{
  for (guint i = first; i < quo_scene_get_n_items (scene); i++)
    {
      QuoPoint tail, head;

      if (quo_scene_get_id (scene, i) != thing)
        continue;

      QuoBox box = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_ends (scene, i, &tail, &head))
        g_string_append_printf (out, "<path d=\"M%.0f %.0fL%.0f %.0f\"/>", tail.x, tail.y, head.x,
                                head.y);
      else
        g_string_append_printf (out,
                                "<rect x=\"%.0f\" y=\"%.0f\" width=\"%.0f\" height=\"%.0f\" "
                                "rx=\"12\"/>",
                                box.x - TARGET_MARGIN, box.y - TARGET_MARGIN,
                                box.width + 2 * TARGET_MARGIN, box.height + 2 * TARGET_MARGIN);
    }
}

/* Puts a button over each node or event of a question's picture. */
static void
put_targets (QuoLessonPage *self, QuoLessonBeat *beat, QuoScene *scene, const char *layout)
{
  QuoTrace *trace = quo_run_trace (beat->run);
  gboolean is_node = beat->question->kind == QUO_ASK_NODE;
  guint n = is_node ? quo_trace_n_nodes (trace) : quo_trace_length (trace);

  quo_markup_put (self->targets, "<g class=\"targets\" data-of=\"%u %s\">\n", self->n_beats,
                  layout);
  for (guint i = 0, first; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);

      if (quo_thing_kind (thing) != (is_node ? QUO_THING_PARTICIPANT : QUO_THING_EVENT)
          || quo_thing_index (thing) >= n || !quo_scene_find_by_id (scene, thing, &first)
          || first != i)
        continue;

      const char *label = quo_scene_get_id_label (scene, thing);

      quo_markup_put (self->targets,
                      "<g role=\"button\" tabindex=\"0\" aria-label=\"%s\" data-is=\"%s\">",
                      label != NULL ? label : "",
                      quo_lesson_page_is_answer (self, beat, thing) ? "right" : "wrong");
      put_cover (self->targets, scene, i, thing);
      g_string_append (self->targets, "</g>\n");
    }
  g_string_append (self->targets, "</g>\n");
}

/* On a phone, a tall picture of an outcome gives its controls the room that it can spare. */
static guint
choose_narrow_height (QuoLessonPage *self, const QuoShot *shot, const Fit *fit)
{
  guint width = narrow[fit->size].width, height = narrow[fit->size].height;

  if (height <= OUTCOME_HEIGHT || shot->board != NULL
      || shot->beat->kind != QUO_LESSON_BEAT_OUTCOME)
    return height;

  g_autoptr (QuoScene) tall = draw (self, shot, shot->beat->staging.to, width, height);

  for (guint lower = OUTCOME_HEIGHT; lower < height; lower += OUTCOME_STEP)
    {
      g_autoptr (QuoScene) scene = draw (self, shot, shot->beat->staging.to, width, lower);

      if (count_faults (scene) <= count_faults (tall) && find_smallest_font (scene) >= fit->text)
        return lower;
    }
  return height;
}

/* Returns the held picture. The page scales the pictures by at least @least. */
static QuoScene *
record (QuoLessonPage *self,
        GString *out,
        const QuoShot *shot,
        guint width,
        guint height,
        double least)
{
  const char *layout = width == WIDE_WIDTH ? "wide" : "narrow";
  QuoLessonBeat *beat = shot->beat;
  double seconds = shot->board != NULL || shot->is_still ? 0 : quo_lesson_beat_duration (beat);
  guint first = self->n_frames, n = (guint) ceil (seconds * self->rate);

  quo_reel_cut (self->reel);
  for (guint i = 0; i < n && !g_cancellable_is_cancelled (self->options->cancellable); i++)
    {
      g_autoptr (QuoScene) scene
        = draw (self, shot, quo_lesson_beat_time_at (beat, seconds * i / n), width, height);

      quo_reel_add (self->reel, scene);
    }

  QuoScene *held = draw (self, shot, beat->staging.to, width, height);

  quo_reel_add (self->reel, held);
  self->n_frames += n + 1;
  quo_markup_put (out, " data-%s=\"%u %u %.0f %u %u %.0f\"", layout, first, first + n,
                  ceil (1000 * seconds), width, height, floor (100 * least));
  if (beat->staging.is_question && !shot->is_still && beat->question->kind != QUO_ASK_CHOICE)
    put_targets (self, beat, held, layout);
  return held;
}

static char *
describe (const QuoShot *shot)
{
  if (shot->board == NULL)
    return quo_lesson_beat_describe (shot->beat);

  const QuoOperationOrder *order = quo_board_order (shot->board);
  GString *out = g_string_new (NULL);

  for (guint i = 0; i < order->n; i++)
    {
      g_autofree char *line = quo_board_describe (shot->board, order->operations[i]);

      g_string_append_printf (out, "%s\n", line);
    }
  return g_string_free (out, FALSE);
}

/* Adds the frames of @shot to the reel, and appends the attributes that refer to them. */
void
quo_lesson_page_put_clip (QuoLessonPage *self, GString *out, const QuoShot *shot)
{
  const Fit *fit = get_fit (self, shot);
  g_autoptr (QuoScene) wide = record (self, out, shot, WIDE_WIDTH, WIDE_HEIGHT, 0);
  g_autofree char *seen = describe (shot);
  guint best = fit->size;

  quo_scene_unref (record (self, out, shot, narrow[best].width,
                           choose_narrow_height (self, shot, fit),
                           fmin ((best < N_WHOLE ? TEXT_LEGIBLE : TEXT_MIN) / fit->text + 0.01,
                                 best < N_WHOLE ? PHONE_WIDTH / narrow[best].width : 1)));
  quo_markup_put (out, " data-seen=\"%s\"", seen);
  quo_scene_check_texts (wide, QUO_COVERAGE_PART);
  for (guint i = 0;
       quo_scene_get_omissions (wide)[i] != NULL && shot->beat->kind != QUO_LESSON_BEAT_OUTCOME;
       i++)
    {
      g_autofree char *placed = g_strdup_printf (_ ("step %u: %s"), shot->beat->number + 1,
                                                 quo_scene_get_omissions (wide)[i]);

      g_strv_builder_add (self->omissions, placed);
    }
  if (self->poster == NULL)
    self->poster = g_steal_pointer (&wide);
}
