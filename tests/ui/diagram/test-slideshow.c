/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The slides of generated short runs, in each main diagram. The checks read only the scenes, and
 * compare them with the trace, the narrator's moments and the still picture.
 */

#include "answer/answer.h"
#include "common/sample.h"
#include "deck.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/captions/captions.h"
#include "diagram/shared/style/palette.h"
#include "fixture.h"
#include "picture.h"
#include "run/index.h"
#include "scene/finish.h"
#include "sim/results/step-bounds.h"
#include "story/figure/story.h"
#include "story/moments/moments.h"

#include <math.h>
#include <string.h>

#define N_RUNS   40
#define N_SAMPLE 5

typedef struct
{
  const char *name;
  const char *protocol;
  const char *view;
  gboolean has_lanes;
  gboolean may_be_small; /* it is no main diagram, and only has to warn truthfully */
} Subject;

typedef struct
{
  const Subject *subject;
  const char *json;
  QuoRun *run;
  QuoTrace *trace;
  GPtrArray *slides; /* of QuoScene */
  gboolean is_sideways;
} Case;

#define CHECK(self, condition, ...)            \
  G_STMT_START                                 \
  {                                            \
    if (!(condition))                          \
      {                                        \
        g_test_fail_printf (__VA_ARGS__);      \
        g_test_message ("FAULT " __VA_ARGS__); \
        g_test_message ("%s", (self)->json);   \
        return;                                \
      }                                        \
  }                                            \
  G_STMT_END

static const char *
sentence_of (const Case *self, guint nth)
{
  return quo_scene_get_title (self->slides->pdata[nth]);
}

static gboolean
tells (const char *sentence, const char *text)
{
  g_autofree char *all = picture_letters (sentence), *part = picture_letters (text);

  return strstr (all, part) != NULL;
}

/* Returns the first slide from @first on whose sentence has @text, or the number of slides. */
static guint
find_telling (const Case *self, const char *text, guint first)
{
  while (first < self->slides->len && !tells (sentence_of (self, first), text))
    first++;
  return first;
}

static void
check_actions (const Case *self)
{
  guint slide = 0;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (self->run, NULL)->moments)
    if (moment->is_action)
      {
        slide = find_telling (self, moment->text, slide);
        CHECK (self, slide < self->slides->len, "no slide tells “%s” in its turn", moment->text);
      }
}

/* Returns the time of the first moment that only a slide after @nth tells. Moments of one instant
 * have one picture. */
static QuoTime
find_next_step (const Case *self, guint nth)
{
  QuoTime told = -1;
  guint slide = 0;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (self->run, NULL)->moments)
    {
      guint found = find_telling (self, moment->text, slide);

      /* A later moment may have the words of one that no slide tells. */
      if (moment->is_ending || found == self->slides->len
          || (moment->priority > QUO_MOMENT_TURN && found > slide + 1))
        continue;
      slide = found;
      if (slide > nth && moment->time > told)
        return moment->time;
      told = moment->time;
    }
  return QUO_TIME_NEVER;
}

/* Returns when all that @mark says has happened. */
static QuoTime
find_due_time (const Case *self, const PictureMark *mark)
{
  gboolean tells_end
    = deck_is_complete_arrow (mark) || mark->kind == QUO_LANDMARK_MESSAGE_LABEL
      || (mark->kind == QUO_LANDMARK_OPERATION && strstr (mark->text, "→") != NULL);
  guint32 end = tells_end ? quo_trace_peer (self->trace, mark->event) : mark->event;

  return end != QUO_NO_EVENT ? quo_trace_time (self->trace, MAX (end, mark->event))
                             : quo_run_end (self->run);
}

static gboolean
marks_finding (QuoScene *slide, const PictureMark *mark)
{
  QuoStyle style = quo_scene_get_style (slide, mark->first);
  gboolean is_of_operation
    = mark->kind == QUO_LANDMARK_OPERATION || mark->kind == QUO_LANDMARK_MESSAGE;

  return mark->kind != QUO_LANDMARK_FRAME
         && ((is_of_operation && (style == QUO_STYLE_BAD || style == QUO_STYLE_WARN))
             || strstr (mark->text, "✗") != NULL || strstr (mark->text, "concurrent") != NULL
             || strstr (mark->text, "stale") != NULL || strstr (mark->text, "violated") != NULL);
}

static gboolean
arrives (QuoTrace *trace, guint32 event)
{
  return quo_trace_kind (trace, event) == QUO_EVENT_SEND
         && quo_trace_peer (trace, event) != QUO_NO_EVENT
         && quo_trace_kind (trace, quo_trace_peer (trace, event)) == QUO_EVENT_DELIVER;
}

/* Whether a slide up to @nth tells of the message @send, or of the step that sends it. */
static gboolean
is_announced (const Case *self, guint32 send, guint nth)
{
  QuoSim *sim = quo_run_sim (self->run);

  if (quo_trace_kind (self->trace, send) != QUO_EVENT_SEND)
    return FALSE;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (self->run, NULL)->moments)
    quo_each (const guint32, event, moment->events)
      {
        gboolean is_named = quo_sim_step_first (sim, *event) == quo_sim_step_first (sim, send);

        if (is_named && find_telling (self, moment->text, 0) <= nth)
          return quo_trace_time (self->trace, send) <= find_next_step (self, nth);
      }
  return FALSE;
}

/* An announced message is drawn whole if it arrives. Of a lost one, only Figure's label may be early,
 * because it leaves the loss to the cross. */
static gboolean
may_be_early (const Case *self, const PictureMark *mark, guint nth)
{
  gboolean is_name
    = mark->kind == QUO_LANDMARK_MESSAGE_LABEL && g_str_equal (self->subject->view, "figure");

  return (arrives (self->trace, mark->event) || is_name) && is_announced (self, mark->event, nth);
}

/* Returns the first slide that states the finding. */
static guint
find_finding (const Case *self)
{
  QuoStoryRequest request = { .has_all_beats = TRUE };
  g_autofree char *conclusion = quo_caption_conclusion (self->run, &request, FALSE);
  guint concluding = conclusion != NULL ? find_telling (self, conclusion, 0) : 0;

  if (concluding == self->slides->len)
    g_test_fail_printf ("no slide has the conclusion “%s”: %s", conclusion, self->json);
  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (self->run, NULL)->moments)
    if (moment->is_outcome)
      return MIN (concluding, find_telling (self, moment->text, 0));
  return concluding;
}

static void
check_nothing_is_early (const Case *self)
{
  guint finding = find_finding (self);

  for (guint i = 0; i < self->slides->len; i++)
    {
      g_autoptr (GArray) marks = picture_list (self->slides->pdata[i], QUO_LANDMARK_NONE);
      QuoTime next = find_next_step (self, i);

      quo_each (const PictureMark, mark, marks)
        {
          gboolean is_finding = marks_finding (self->slides->pdata[i], mark);

          picture_count ("findings", is_finding ? 1 : 0);
          CHECK (self, !is_finding || i >= finding, "slide %u marks the finding: “%s”", i + 1,
                 mark->text);
          CHECK (self,
                 mark->event == QUO_NO_EVENT || find_due_time (self, mark) < next
                   || may_be_early (self, mark, i),
                 "slide %u shows “%s” of event %u before its step", i + 1, mark->text, mark->event);
        }
    }
}

/* Returns whether a complete arrow of @marks passes through the middle of @piece. */
static gboolean
is_on_arrow (GArray *marks, const PictureMark *piece)
{
  QuoPoint at = { (piece->tail.x + piece->head.x) / 2, (piece->tail.y + piece->head.y) / 2 };

  quo_each (const PictureMark, mark, marks)
    {
      double share = (at.y - mark->tail.y) / (mark->head.y - mark->tail.y);

      if (deck_is_complete_arrow (mark) && share > 0 && share < 1
          && fabs (mark->tail.x + share * (mark->head.x - mark->tail.x) - at.x) < 0.5)
        return TRUE;
    }
  return FALSE;
}

/* The line of a partition names no event, and the piece of an arrow across a band has no ends. */
static void
check_nameless_lines (const Case *self)
{
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (quo_run_index (self->run), QUO_EVENT_LINKS, &n);
  QuoTime parted = n > 0 ? quo_trace_time (self->trace, changes[0]) : 0;

  for (guint i = 0; i + 1 < self->slides->len; i++)
    {
      QuoScene *slide = self->slides->pdata[i];
      g_autoptr (GArray) marks = picture_list (slide, QUO_LANDMARK_NONE);
      gboolean is_whole = find_next_step (self, i) <= parted;

      quo_each (const PictureMark, mark, marks)
        {
          gboolean is_piece
            = mark->kind == QUO_LANDMARK_MESSAGE
              && (mark->event == QUO_NO_EVENT
                  || (mark->shape->tail == QUO_HEAD_NONE && mark->shape->head == QUO_HEAD_NONE));

          CHECK (self, !is_piece || is_on_arrow (marks, mark),
                 "slide %u has a piece of an arrow before the arrow", i + 1);
          CHECK (self, !is_whole || quo_scene_get_style (slide, mark->first) != QUO_STYLE_LINK_CUT,
                 "slide %u shows the partition before its step", i + 1);
        }
    }
}

static gboolean
is_lasting (const PictureMark *mark)
{
  return mark->event != QUO_NO_EVENT
         && (deck_is_complete_arrow (mark) || mark->kind == QUO_LANDMARK_CHIP
             || mark->kind == QUO_LANDMARK_EVENT || mark->kind == QUO_LANDMARK_LABEL
             || mark->kind == QUO_LANDMARK_MESSAGE_LABEL || mark->kind == QUO_LANDMARK_NONE)
         && (mark->shape == NULL || mark->shape->primitive != QUO_PRIMITIVE_LINE
             || deck_is_complete_arrow (mark));
}

/* Returns whether @marks have @mark, in the same place unless @is_anywhere. */
static gboolean
has_mark (GArray *marks, const PictureMark *mark, gboolean is_anywhere)
{
  quo_each (const PictureMark, other, marks)
    if (other->kind == mark->kind && other->event == mark->event
        && g_str_equal (other->text, mark->text)
        && (is_anywhere
            || (fabsf (other->box.x + other->box.width / 2 - mark->box.x - mark->box.width / 2)
                  < 0.5
                && fabsf (other->box.y - mark->box.y) < 0.5)))
      return TRUE;
  return FALSE;
}

/* Returns the one distance by which all that two slides of Sequence share has moved up, or 0. */
static float
measure_scroll (const Case *self, GArray *marks, GArray *next)
{
  float shift = NAN;

  quo_each (const PictureMark, mark, self->is_sideways ? NULL : marks)
    quo_each (const PictureMark, other, next)
      if (deck_is_complete_arrow (mark) && other->kind == mark->kind && other->event == mark->event)
        {
          if (fabsf (mark->head.y - other->head.y - shift) > 0.5)
            return 0;
          shift = mark->head.y - other->head.y;
        }
  return isnan (shift) ? 0 : shift;
}

/* A diagram continues on a slide that no longer has all that was before. Only a slide that states the
 * finding may turn back. Returns the slides after which the diagram does either, and the last. */
static void
check_places (const Case *self, GPtrArray *last_slides)
{
  guint finding = find_finding (self);

  for (guint i = 0; i + 1 < self->slides->len; i++)
    {
      g_autoptr (GArray) marks = picture_list (self->slides->pdata[i], QUO_LANDMARK_NONE);
      g_autoptr (GArray) next = picture_list (self->slides->pdata[i + 1], QUO_LANDMARK_NONE);
      float shift = measure_scroll (self, marks, next);
      gboolean turns_back = shift < -0.5 && i + 1 >= finding;
      gboolean continues = shift > 0.5 || turns_back;

      quo_each (const PictureMark, mark, marks)
        continues |= is_lasting (mark) && !has_mark (next, mark, TRUE);
      if (continues)
        g_ptr_array_add (last_slides, self->slides->pdata[i]);
      quo_each (const PictureMark, mark, continues ? NULL : marks)
        CHECK (self, !is_lasting (mark) || has_mark (next, mark, FALSE),
               "“%s” of event %u moves after slide %u", mark->text, mark->event, i + 1);
    }
  g_ptr_array_add (last_slides, self->slides->pdata[self->slides->len - 1]);
}

/* A moment about harm that lasts has no slide, since the headline states it. */
static guint32
find_last_told (const Case *self)
{
  guint32 last = 0;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (self->run, NULL)->moments)
    last = moment->is_ending ? last : moment->event;
  return last;
}

static void
check_messages (const Case *self, GPtrArray *last_slides)
{
  guint32 last = find_last_told (self);
  g_autoptr (GHashTable) shown = g_hash_table_new (NULL, NULL);
  g_autoptr (QuoScene) picture = deck_draw_still (self->run, self->subject->view);
  g_autoptr (GArray) still = picture_list (picture, QUO_LANDMARK_MESSAGE);

  quo_each_pointer (QuoScene, slide, last_slides)
    {
      g_autoptr (GArray) marks = picture_list (slide, QUO_LANDMARK_MESSAGE);

      quo_each (const PictureMark, mark, marks)
        if (deck_is_complete_arrow (mark))
          g_hash_table_add (shown, GUINT_TO_POINTER (mark->event));
    }
  /* A deck of several pages has none for what follows its last moment. */
  quo_each (const PictureMark, mark, still)
    CHECK (self,
           (last_slides->len > 1 && quo_trace_peer (self->trace, mark->event) > last)
             || g_hash_table_contains (shown, GUINT_TO_POINTER (mark->event)),
           "the last slides lack “%s” of event %u", mark->title, mark->event);
}

/* Returns the box of the first line of the name of @participant, or an empty one. */
static QuoBox
find_name (const Case *self, QuoScene *slide, guint participant)
{
  char buffer[32];
  const char *name = quo_trace_label (self->trace, participant, buffer);

  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    if (quo_scene_get_id (slide, i) == quo_thing_id (QUO_THING_PARTICIPANT, participant)
        && g_str_equal (quo_scene_get_text (slide, i), name))
      return quo_scene_get_bounds (slide, i);
  return (QuoBox){ 0 };
}

/* Returns where the lane of @participant stands, or else infinity. */
static double
find_lane (const Case *self, QuoScene *slide, guint participant)
{
  QuoBox name = find_name (self, slide, participant);

  if (name.width == 0)
    return INFINITY;
  return self->is_sideways ? name.y + name.height / 2 : name.x + name.width / 2;
}

/* A value, a symbol and the label of an event begin on its own side of the way to any other lane. */
static void
check_lanes (const Case *self, QuoScene *slide)
{
  g_autoptr (GArray) marks = picture_list (slide, QUO_LANDMARK_NONE);
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  quo_each (const PictureMark, mark, marks)
    {
      gboolean is_on_lane = mark->kind == QUO_LANDMARK_CHIP || mark->kind == QUO_LANDMARK_EVENT
                            || mark->kind == QUO_LANDMARK_OPERATION;

      if (mark->event == QUO_NO_EVENT || (!is_on_lane && mark->kind != QUO_LANDMARK_LABEL)
          || quo_trace_kind (self->trace, mark->event) == QUO_EVENT_LINKS
          || quo_trace_node (self->trace, mark->event) >= n)
        continue;

      double own = find_lane (self, slide, quo_trace_node (self->trace, mark->event));
      double from = self->is_sideways ? mark->box.y : mark->box.x;
      double near
        = CLAMP (own, from, from + (self->is_sideways ? mark->box.height : mark->box.width));

      picture_count ("marks at lanes", 1);
      for (guint other = 0; other < n; other++)
        CHECK (self, fabs (near - own) <= fabs (near - find_lane (self, slide, other)),
               "“%s” of event %u stands at lane %u", mark->text, mark->event, other);
    }
}

static QuoBox
find_text (QuoScene *slide, guint64 id)
{
  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    if (quo_scene_get_id (slide, i) == id && *quo_scene_get_text (slide, i) != '\0')
      return quo_scene_get_bounds (slide, i);
  return (QuoBox){ 0 };
}

/* The nodes of States are the roles; the servers in them are what changes. */
static void
check_nodes_stay (const Case *self)
{
  gboolean has_roles = g_str_equal (self->subject->view, "states");
  guint n = has_roles ? (guint) quo_trace_index_palette (quo_run_index (self->run))->n_roles
                      : quo_trace_n_nodes (self->trace);

  for (guint node = 0; node < n; node++)
    {
      QuoBox first = { 0 };

      quo_each_pointer (QuoScene, slide, self->slides)
        {
          QuoBox box = has_roles ? find_text (slide, quo_thing_id (QUO_THING_ROLE, node))
                                 : find_name (self, slide, node);

          first = first.width > 0 ? first : box;
          picture_count ("names of nodes", box.width > 0 ? 1 : 0);
          /* A name makes way for a crown or a value in its node. */
          CHECK (self,
                 box.width == 0
                   || (fabsf (box.x + box.width / 2 - first.x - first.width / 2) < 1
                       && fabsf (box.y - first.y) < 1.5 * box.height),
                 "node %u moves", node);
        }
    }
}

/* Returns the size of the smallest text, in px of the slides. */
static double
measure_text (const Case *self)
{
  double least = INFINITY;

  quo_each_pointer (QuoScene, slide, self->slides)
    quo_each (const QuoItem, item, slide->items)
      if (item->primitive == QUO_PRIMITIVE_TEXT && item->text != 0
          && (item->landmark != QUO_LANDMARK_FRAME || item->size * slide->scale < 17.99))
        least
          = fmin (least, quo_scene_get_scale (slide)
                           * (item->size > 0 ? item->size
                                             : quo_metrics_get_size (slide->metrics, item->font)));
  return least;
}

/* The word “crashed” stands on its lane, and has no plate. */
static void
check_crashes_are_legible (const Case *self, QuoScene *slide)
{
  for (guint i = 0; self->is_sideways && i < quo_scene_get_n_items (slide); i++)
    {
      QuoBox word = quo_scene_get_bounds (slide, i);

      if (!g_str_equal (quo_scene_get_text (slide, i), "crashed"))
        continue;
      picture_count ("crashes", 1);
      for (guint k = 0; k < quo_scene_get_n_items (slide); k++)
        {
          QuoBox line = quo_scene_get_bounds (slide, k);

          CHECK (self,
                 quo_scene_get_style (slide, k) != QUO_STYLE_LIFELINE
                   || !quo_boxes_overlap (&line, &word),
                 "in “%s”, a lane of %.1f px from %.1f strikes through “crashed” at %.1f",
                 quo_scene_get_title (slide), line.width, line.x, word.x);
        }
    }
}

static gboolean
has_text_at (QuoScene *slide, QuoBox place)
{
  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    {
      QuoBox box = quo_scene_get_bounds (slide, i);

      if (*quo_scene_get_text (slide, i) != '\0' && quo_boxes_overlap (&box, &place))
        return TRUE;
    }
  return FALSE;
}

/* A plate in the colour of the page interrupts arrows, and so needs its text. */
static void
check_plates (const Case *self, QuoScene *slide)
{
  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    {
      if (quo_scene_get_landmark (slide, i) != QUO_LANDMARK_PLATE)
        continue;
      picture_count ("plates", 1);
      CHECK (self, has_text_at (slide, quo_scene_get_bounds (slide, i)), "“%s” has an empty plate",
             quo_scene_get_title (slide));
    }
}

static void
check_lane_slides (const Case *self)
{
  g_autoptr (GPtrArray) last_slides = g_ptr_array_new ();

  check_nothing_is_early (self);
  check_nameless_lines (self);
  check_places (self, last_slides);
  check_messages (self, last_slides);
  quo_each_pointer (QuoScene, slide, last_slides)
    check_lanes (self, slide);
  quo_each_pointer (QuoScene, slide, self->slides)
    {
      check_crashes_are_legible (self, slide);
      check_plates (self, slide);
    }
}

static void
check_text_size (const Case *self, const char *warning, guint *n_small)
{
  double size = measure_text (self);

  g_test_message ("%s: %u slides with %.1f px", self->subject->name, self->slides->len, size);
  *n_small += size < (self->subject->has_lanes ? 13.99 : 17.99) ? 1 : 0;
  CHECK (self, (size < 15.99) == (warning != NULL), "text of %.1f px has the warning “%s”", size,
         warning != NULL ? warning : "");
}

static void
check_run (const Subject *subject, const char *json, QuoRun *run, guint *n_small)
{
  g_autofree char *warning = NULL;
  g_autoptr (GPtrArray) slides = deck_draw (run, subject->view, 0, &warning);
  Case self
    = { subject, json, run, quo_run_trace (run), slides, !g_str_equal (subject->view, "sequence") };

  check_text_size (&self, warning, n_small);
  if (warning != NULL)
    g_test_message ("SMALL %s", json);
  check_actions (&self);
  if (subject->has_lanes)
    check_lane_slides (&self);
  else
    check_nodes_stay (&self);
}

static void
test_generated (gconstpointer data)
{
  const Subject *subject = data;
  guint n_small = 0, n = 0, first = 1, last = G_MAXUINT;
  guint most = deck_read_seeds (&first, &last) ? G_MAXUINT : sample_size (N_SAMPLE, N_RUNS);

  for (guint seed = first; seed <= last && n < most; seed++)
    {
      g_autofree char *json = deck_generate (subject->protocol, seed, DECK_SHORT);
      g_autoptr (QuoRun) run = fixture_run (json);

      /* Gossip on a graph has more nodes than a short run. */
      if (!quo_run_is_short (run) && !g_str_equal (subject->protocol, "gossip"))
        continue;
      n++;
      check_run (subject, json, run, &n_small);
    }
  if (!subject->may_be_small)
    g_assert_cmpuint (n_small, <=, MAX (n / 10, 1));
}

/* Arrows cross the bands of a long transaction. */
#define RETRY                                                                                      \
  "{'quorate':1,'protocol':'two-phase-commit','until':'900ms','nodes':['coordinator','inventory'," \
  "'payments','shipping'],'network':{'latency':'20ms','client-latency':'5ms'},'options':{"         \
  "'vote-timeout':'80ms','ask-interval':'200ms'},'clients':[{'id':'checkout','at':'coordinator',"  \
  "'timeout':'300ms'}],'script':[{'at':'20ms','do':'write','client':'checkout','key':'order',"     \
  "'value':17},{'at':'55ms','do':'crash','node':'coordinator'},{'at':'400ms','do':'restart',"      \
  "'node':'coordinator'},{'at':'600ms','do':'write','client':'checkout','key':'order','value':18}" \
  "]}"

/* The partition stands close behind the write, and the second write makes the logs wider. */
#define PARTITION(protocol)                                                                       \
  "{'quorate':1,'protocol':'" protocol "','until':'500ms','nodes':['A','B','C'],'network':{"      \
  "'latency':'20ms','client-latency':'5ms'},'clients':[{'id':'ann','at':'A'}],'script':[{'at':"   \
  "'20ms','do':'write','client':'ann','key':'balance','value':100},{'at':'100ms','do':'isolate'," \
  "'node':'C'},{'at':'120ms','do':'write','client':'ann','key':'balance','value':40}]}"

/* Each receiver crashes while a message is on its way. */
#define CLOCKS_CRASH                                                                               \
  "{'quorate':1,'protocol':'vector-clocks','until':'200ms','nodes':['A','B'],'script':[{'at':"     \
  "'20ms','do':'send','node':'A','to':'B','latency':'60ms'},{'at':'50ms','do':'crash','node':'B'}" \
  "]}"
#define COMMIT_CRASH                                                                               \
  "{'quorate':1,'protocol':'two-phase-commit','until':'200ms','nodes':['C','P'],'network':{"       \
  "'latency':'20ms','client-latency':'5ms'},'options':{'vote-timeout':'80ms'},'clients':[{'id':"   \
  "'ann','at':'C'}],'script':[{'at':'20ms','do':'write','client':'ann','key':'x','value':1},{'at'" \
  ":"                                                                                              \
  "'35ms','do':'crash','node':'P'}]}"

static void
check_written (const Subject *subject, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autoptr (QuoRun) run = fixture_run (json);
  guint n_small = 0;

  check_run (subject, json, run, &n_small);
}

static void
test_crossed_bands (void)
{
  check_written (&(Subject){ "retry", NULL, "figure", TRUE }, RETRY);
}

static void
test_partition (void)
{
  check_written (&(Subject){ "partition", NULL, "space-time", TRUE }, PARTITION ("quorum-store"));
}

static void
test_loss (void)
{
  check_written (&(Subject){ "clocks", NULL, "space-time", TRUE }, CLOCKS_CRASH);
  check_written (&(Subject){ "commit", NULL, "figure", TRUE }, COMMIT_CRASH);
  check_written (&(Subject){ "commit", NULL, "sequence", TRUE }, COMMIT_CRASH);
}

/* The label of the broadcast stands on its slow arrow. */
static void
test_slow_label (void)
{
  check_written (
    &(Subject){ "quorums", NULL, "figure", TRUE },
    "{'quorate':1,'protocol':'quorum-store','until':'300ms','nodes':['A','B','C'],'options':{"
    "'replicas':3,'read-quorum':1,'write-quorum':2,'read-repair':'off'},'network':{'latency':"
    "'20ms','client-latency':'5ms','links':[{'from':'A','to':'C','one-way':true,'extra':'110ms'}]},"
    "'clients':[{'id':'alice','at':'A'},{'id':'bob','at':'C'}],'script':[{'at':'20ms','do':'write',"
    "'client':'alice','key':'x','value':1},{'at':'70ms','do':'read','client':'bob','key':'x'},"
    "{'at':'200ms','do':'read','client':'bob','key':'x'}]}");
}

/* Between two vectors, the word “concurrent” has no room, and needs a leader line. */
static void
test_leader_line (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate':1,'protocol':'vector-clocks','until':'260ms','nodes':['web','cart','stock','pay',"
    "'mail'],'network':{'latency':'20ms'},'script':[{'at':'10ms','do':'send','node':'web','to':"
    "'cart'},{'at':'40ms','do':'send','node':'cart','to':'stock'},{'at':'50ms','do':'send','node':"
    "'cart','to':'pay','latency':'40ms'},{'at':'110ms','do':'send','node':'pay','to':'mail'},"
    "{'at':'120ms','do':'send','node':'stock','to':'web','latency':'50ms'}]}");
  g_autoptr (GPtrArray) slides = deck_draw (run, "space-time", 0, NULL);
  gboolean is_told = FALSE;

  quo_each_pointer (QuoScene, slide, slides)
    {
      is_told |= tells (quo_scene_get_title (slide), "are concurrent");
      g_assert_cmpuint (quo_scene_count_landmarks (slide, QUO_LANDMARK_LEADER_LINE), ==, is_told);
    }
  g_assert_true (is_told);
}

static void
test_growing_logs (void)
{
  check_written (&(Subject){ "logs", NULL, "network" }, PARTITION ("primary-backup"));
}

/* The replication of the first write and all of the second do not fit on one page. */
static void
test_rows_between_steps (void)
{
  check_written (
    &(Subject){ "rows", NULL, "sequence", TRUE },
    "{'quorate':1,'seed':6,'protocol':'primary-backup','nodes':['paris','tokyo','lima','oslo',"
    "'nairobi'],'network':{'latency':{'uniform':['10ms','14ms']}},'options':{'replication':"
    "'asynchronous','reads':'local'},'clients':[{'id':'ann','at':'paris'},{'id':'bob','at':"
    "'nairobi'}],'script':[{'at':'10ms','do':'write','client':'ann','key':'x','value':1},{'at':"
    "'141ms','do':'write','client':'bob','key':'x','value':2},{'at':'272ms','do':'isolate','node':"
    "'lima'},{'at':'510ms','do':'heal'}],'until':'760ms'}");
}

/* The first PREPARE has left the page when the isolation ends, and the headline needs it. */
static void
test_turning_back (void)
{
  check_written (
    &(Subject){ "doubt", NULL, "sequence", TRUE },
    "{'quorate':1,'seed':94026,'protocol':'two-phase-commit','nodes':['A','B','C','D'],'network':{"
    "'latency':{'uniform':['10ms','26ms']}},'clients':[{'id':'ann','at':'A'},{'id':'bob','at':'D'}]"
    ","
    "'script':[{'at':'10ms','do':'write','client':'bob','key':'x','value':1},{'at':'74ms','do':"
    "'isolate','node':'A'},{'at':'254ms','do':'heal'}],'until':'504ms'}");
}

/* No node acts in this run, and there are too many for a page with labels. */
static void
test_only_links (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate':1,'protocol':'two-phase-commit','until':'100ms','nodes':30,'script':[{'at':'10ms',"
    "'do':'isolate','node':'n1'},{'at':'20ms','do':'isolate','node':'n2'},{'at':'30ms','do':"
    "'heal'}]}");
  g_autofree char *warning = NULL;
  g_autoptr (GPtrArray) slides = deck_draw (run, "space-time", 0, &warning);

  quo_each_pointer (QuoScene, slide, slides)
    g_assert_cmpfloat (find_text (slide, quo_thing_id (QUO_THING_PARTICIPANT, 0)).width, >, 0);
}

/* The deck tells only 50 of these steps. */
static void
test_untold_time (void)
{
  g_autoptr (GString) json = g_string_new ("{'quorate':1,'protocol':'vector-clocks','until':'7s',"
                                           "'nodes':['A','B','C'],'script':[");

  for (guint i = 0; i < 200; i++)
    g_string_append_printf (json, "%s{'at':'%ums','do':'send','node':'%c','to':'%c'}",
                            i > 0 ? "," : "", 20 + 30 * i, "ABC"[i % 3], "BCA"[i % 3]);
  g_strdelimit (g_string_append (json, "]}")->str, "'", '"');

  g_autoptr (QuoRun) run = fixture_run (json->str);
  const char *const views[] = { "space-time", "figure" };

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autofree char *warning = NULL;
      g_autoptr (GPtrArray) slides = deck_draw (run, views[i], 0, &warning);

      g_assert_cmpfloat (measure_text (&(Case){ .slides = slides }), >=, 17.99);
    }
}

int
main (int argc, char **argv)
{
  static const Subject subjects[] = {
    { "commit-in-sequence", "two-phase-commit", "sequence", TRUE },
    { "commit-in-figure", "two-phase-commit", "figure", TRUE },
    { "stale-reads-in-sequence", "primary-backup", "sequence", TRUE },
    { "stale-reads-in-figure", "primary-backup", "figure", TRUE },
    { "stale-reads-on-cards", "primary-backup", "network", .may_be_small = TRUE },
    { "raft-in-figure", "raft", "figure", TRUE },
    { "raft-in-states", "raft", "states" },
    { "raft-on-a-ring", "raft", "network" },
    { "clocks-in-space-time", "vector-clocks", "space-time", TRUE },
    { "gossip-on-a-graph", "gossip", "network" },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    {
      g_autofree char *path
        = g_strdup_printf ("/ui/diagram/slideshow/%s/is-revealed-in-place", subjects[i].name);

      g_test_add_data_func (path, &subjects[i], test_generated);
    }
  g_test_add_func ("/ui/diagram/slideshow/written/no-piece-precedes-its-arrow", test_crossed_bands);
  g_test_add_func ("/ui/diagram/slideshow/written/a-partition-waits-for-its-step", test_partition);
  g_test_add_func ("/ui/diagram/slideshow/written/a-loss-waits-for-its-crash", test_loss);
  g_test_add_func ("/ui/diagram/slideshow/written/a-plate-waits-for-its-label", test_slow_label);
  g_test_add_func ("/ui/diagram/slideshow/written/a-leader-line-waits-for-its-label",
                   test_leader_line);
  g_test_add_func ("/ui/diagram/slideshow/written/cards-keep-their-size", test_growing_logs);
  g_test_add_func ("/ui/diagram/slideshow/written/untold-time-shrinks-no-text", test_untold_time);
  g_test_add_func ("/ui/diagram/slideshow/written/no-row-is-left-out", test_rows_between_steps);
  g_test_add_func ("/ui/diagram/slideshow/written/partitions-alone-have-lanes", test_only_links);
  g_test_add_func ("/ui/diagram/slideshow/written/the-headline-turns-back", test_turning_back);
  return picture_run_tests ();
}
