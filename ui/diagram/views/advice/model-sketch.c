/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/advice/model-sketch.h"

#include "base/gettext.h"

#define N_LANES     3
#define EVENTS_MAX  10
#define NAMES       62.0
#define SLOT        77.0
#define N_SLOTS     6
#define LANE_HEIGHT 34.0
#define BOX_HEIGHT  25.0
#define PADDING     10.0

typedef enum
{
  NOTHING,
  WRITE,   /* somebody changes something */
  SEEN,    /* a read whose order is promised */
  LOOSE,   /* a read whose order is not promised */
  LOST
} Kind;

/* An event begins at a slot, of which there are six on a lane. */
typedef struct
{
  guint       lane;
  double      slot;
  Kind        kind;
  const char *text;
  gboolean    is_linked; /* an arrow leads here from the event before it */
} Event;

typedef struct
{
  const char *lanes[N_LANES];
  Event       events[EVENTS_MAX];
} Promise;

#define PEOPLE { N_("Ann"), N_("Bob"), N_("Carol") }
#define PLACES { N_("east"), N_("west"), N_("south") }

static const Promise promises[] = {
  [QUO_END_STRICT_SERIALIZABLE] = { PEOPLE, {
    { 0, 0, WRITE, N_("transfer") }, { 1, 1.6, SEEN, N_("both balances") },
    { 1, 3.4, WRITE, N_("transfer"), TRUE }, { 2, 4.9, SEEN, N_("all three") } } },
  [QUO_END_LINEARIZABLE] = { PEOPLE, {
    { 0, 0, WRITE, "x = 1" }, { 1, 1.3, SEEN, "x = 1" }, { 0, 2.6, WRITE, "x = 2", TRUE },
    { 1, 3.9, SEEN, "x = 2", TRUE }, { 2, 4.6, SEEN, "x = 2" } } },
  [QUO_END_SERIALIZABLE] = { PEOPLE, {
    { 0, 0, WRITE, N_("transfer") }, { 1, 2, SEEN, N_("both balances") },
    { 2, 3, LOOSE, N_("earlier state") }, { 2, 4.6, SEEN, N_("both balances"), TRUE } } },
  [QUO_END_SNAPSHOT_ISOLATION] = { PEOPLE, {
    { 0, 0, SEEN, "a = 1" }, { 1, 1.2, WRITE, "a = 2, b = 2" },
    { 0, 3, SEEN, "b = 1", TRUE }, { 2, 4.4, SEEN, "a = 2, b = 2" } } },
  [QUO_END_SEQUENTIAL] = { PLACES, {
    { 0, 0, SEEN, "1" }, { 0, 1, SEEN, "2", TRUE }, { 0, 2, SEEN, "3", TRUE },
    { 1, 0.6, SEEN, "1" }, { 1, 2, SEEN, "2", TRUE }, { 1, 3.2, SEEN, "3", TRUE },
    { 2, 1.4, SEEN, "1" }, { 2, 3.4, SEEN, "2", TRUE }, { 2, 4.8, SEEN, "3", TRUE } } },
  [QUO_END_CAUSAL] = { PLACES, {
    { 0, 0, SEEN, N_("comment") }, { 0, 1.8, SEEN, N_("reply"), TRUE },
    { 0, 4, LOOSE, N_("photo") }, { 1, 0, SEEN, N_("comment") },
    { 1, 1.6, LOOSE, N_("photo") }, { 1, 3.5, SEEN, N_("reply"), TRUE },
    { 2, 0, LOOSE, N_("photo") }, { 2, 2, SEEN, N_("comment") },
    { 2, 4, SEEN, N_("reply"), TRUE } } },
  [QUO_END_CAUSAL_MERGED] = { { N_("phone"), N_("laptop"), N_("server") }, {
    { 0, 0, WRITE, N_("+ milk") }, { 1, 0.6, WRITE, N_("+ bread") },
    { 2, 2.4, SEEN, N_("milk, bread") }, { 0, 4.2, SEEN, N_("milk, bread"), TRUE },
    { 1, 4.2, SEEN, N_("milk, bread"), TRUE } } },
  [QUO_END_READ_YOUR_WRITES] = { PEOPLE, {
    { 0, 0, WRITE, N_("new") }, { 0, 1.6, SEEN, N_("new"), TRUE },
    { 1, 1.6, LOOSE, N_("old") }, { 1, 3.4, LOOSE, N_("new") }, { 2, 3, LOOSE, N_("old") } } },
  [QUO_END_BOUNDED_STALENESS] = { PLACES, {
    { 0, 0, WRITE, N_("price 9") }, { 1, 1, LOOSE, N_("price 8") },
    { 1, 2.6, SEEN, N_("price 9"), TRUE }, { 2, 1.6, LOOSE, N_("price 8") },
    { 2, 3.2, SEEN, N_("price 9"), TRUE }, { 0, 4.4, NOTHING, N_("limit: 5 s") } } },
  [QUO_END_QUORUM] = { { "S1", "S2", "S3" }, {
    { 0, 0, WRITE, N_("W: new") }, { 1, 0, WRITE, N_("W: new") },
    { 1, 2, SEEN, N_("R: new"), TRUE }, { 2, 2, LOOSE, N_("R: stale") },
    { 2, 4.2, NOTHING, N_("R + W > N") } } },
  [QUO_END_MERGED] = { PLACES, {
    { 0, 0, WRITE, "+ 1" }, { 1, 0.6, WRITE, "+ 1" }, { 0, 2.2, SEEN, "2", TRUE },
    { 1, 3, SEEN, "2", TRUE }, { 2, 1.4, LOOSE, "1" }, { 2, 3.8, SEEN, "2", TRUE } } },
  [QUO_END_EVENTUAL] = { PLACES, {
    { 0, 0, WRITE, N_("new") }, { 1, 0.6, LOOSE, N_("old") },
    { 1, 2.2, SEEN, N_("new"), TRUE }, { 2, 0.6, LOOSE, N_("old") },
    { 2, 2.2, LOOSE, N_("old") }, { 2, 4.2, SEEN, N_("new"), TRUE } } },
  [QUO_END_BEST_EFFORT] = { PLACES, {
    { 0, 0, WRITE, N_("new") }, { 1, 1.6, SEEN, N_("new") },
    { 2, 1.6, LOST, N_("lost") }, { 2, 3.4, LOOSE, N_("old") } } },
};

G_STATIC_ASSERT (G_N_ELEMENTS (promises) == QUO_N_ENDS);

static const struct
{
  QuoStyle style;
  QuoPaint paint;
  QuoDash  dash;
  QuoStyle text;
} looks[] = {
  [WRITE] = { QUO_STYLE_ACCENT, QUO_PAINT_FILL, QUO_DASH_SOLID, QUO_STYLE_INVERSE },
  [SEEN] = { QUO_STYLE_ACCENT, QUO_PAINT_SOFT, QUO_DASH_SOLID, QUO_STYLE_TEXT_STRONG },
  [LOOSE] = { QUO_STYLE_PANEL, QUO_PAINT_AUTO, QUO_DASH_DASHED, QUO_STYLE_TEXT_MUTED },
  [LOST] = { QUO_STYLE_BAD, QUO_PAINT_SOFT, QUO_DASH_DASHED, QUO_STYLE_BAD },
};

static double
lane_y (guint lane)
{
  return (lane + 0.5) * LANE_HEIGHT;
}

static double
event_width (QuoScene    *scene,
             const Event *event)
{
  return quo_metrics_get_width (quo_scene_get_metrics (scene), QUO_FONT_SMALL_STRONG, 0,
                                _(event->text)) + 2 * PADDING;
}

/* Draws the event's box or, if @before is given, only the arrow from there to it. */
static void
draw_event (QuoScene    *scene,
            const Event *event,
            const Event *before)
{
  double x = NAMES + event->slot * SLOT;
  double y = lane_y (event->lane);
  double width = event_width (scene, event);

  if (before != NULL)
    {
      quo_scene_add_line (scene,
                          QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 2,
                                   .head = QUO_HEAD_FILLED),
                          NAMES + before->slot * SLOT + event_width (scene, before) + 1,
                          y, x - 2, y);
      return;
    }
  if (event->kind == NOTHING)
    {
      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .plate = TRUE),
                          x, y + 4, _(event->text));
      return;
    }
  /* The line of the lane must not shine through. */
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH), x,
                           y - BOX_HEIGHT / 2, width, BOX_HEIGHT, 5);
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = looks[event->kind].style,
                                    .paint = looks[event->kind].paint,
                                    .dash = looks[event->kind].dash),
                           x, y - BOX_HEIGHT / 2, width, BOX_HEIGHT, 5);
  quo_scene_add_text (scene,
                      QUO_PEN (.style = looks[event->kind].text,
                               .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE),
                      x + width / 2, y + 4, _(event->text));
}

/* Finds the event before @nth on its lane. A loose event counts only if there is no
 * other. */
static const Event *
find_before (const Promise *promise,
             guint          nth)
{
  const Event *loose = NULL;

  for (guint i = nth; i > 0; i--)
    {
      const Event *event = &promise->events[i - 1];

      if (event->lane != promise->events[nth].lane)
        continue;
      if (event->kind != LOOSE)
        return event;
      if (loose == NULL)
        loose = event;
    }

  return loose;
}

/**
 * quo_model_sketch_draw:
 * @end: an end of the guide
 * @scene: is filled
 *
 * Draws an example of what the model allows: three lanes, time to the right. What is
 * dashed may be seen, and need not.
 */
void
quo_model_sketch_draw (QuoEnd    end,
                       QuoScene *scene)
{
  const Promise *promise;
  double right = NAMES + N_SLOTS * SLOT;

  g_return_if_fail ((guint) end < QUO_N_ENDS && scene != NULL);

  promise = &promises[end];
  quo_scene_clear (scene);
  quo_scene_set_title (scene, _(quo_end_spec (end)->title));
  for (guint lane = 0; lane < N_LANES; lane++)
    {
      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                          0, lane_y (lane) + 4, _(promise->lanes[lane]));
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID), NAMES, lane_y (lane),
                          right, lane_y (lane));
    }
  /* Arrows come first, so that they pass behind the boxes. */
  for (guint i = 0; i < EVENTS_MAX && promise->events[i].text != NULL; i++)
    if (promise->events[i].is_linked)
      draw_event (scene, &promise->events[i], find_before (promise, i));
  for (guint i = 0; i < EVENTS_MAX && promise->events[i].text != NULL; i++)
    draw_event (scene, &promise->events[i], NULL);
  quo_scene_set_size (scene, right + 1, N_LANES * LANE_HEIGHT);
}
