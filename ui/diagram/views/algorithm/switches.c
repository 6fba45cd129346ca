/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the switches that inject bugs. A switch is on while the protocol is correct. */

#include "diagram/views/algorithm/algorithm-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/display-names.h"
#include "diagram/shared/edit-controls.h"
#include "scene/capture.h"

#define SWITCH_WIDTH  30.0
#define SWITCH_HEIGHT 18.0
#define ARROW_WIDTH   11.0

/* Draws the diamond of a first changed decision around a point. */
void
quo_draw_change_mark (QuoScene *scene, double x, double y)
{
  const QuoPoint corners[] = { { (float) x - 9, (float) y },
                               { (float) x, (float) y - 9 },
                               { (float) x + 9, (float) y },
                               { (float) x, (float) y + 9 } };

  quo_scene_add_polygon (scene,
                         QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_SOFT, .width = 1.5F,
                                  .title = _ ("First changed decision")),
                         corners, G_N_ELEMENTS (corners));
  quo_scene_add_polygon (scene,
                         QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                  .opacity = 0.55F),
                         corners, G_N_ELEMENTS (corners));
}

/* Returns a new string with the name of a bug in plain words. */
char *
quo_bug_title (const char *id)
{
  const char *name = quo_display_name (id);

  return name == id ? g_strdelimit (g_strdup (id), "-", ' ') : g_strdup (name);
}

/* Opens a group, to which the caller may add. @x is the left edge. */
static void
begin_switch (QuoScene *scene, guint64 id, const QuoLineBug *bug, const char *name, QuoPoint at)
{
  gboolean is_on = !bug->is_injected;
  double radius = SWITCH_HEIGHT / 2, knob = at.x + (is_on ? SWITCH_WIDTH - radius : radius);
  g_autofree char *title = g_strdup_printf (is_on ? _ ("%s: switch, on. Without it: %s")
                                                  : _ ("%s: switch, off. Without it: %s"),
                                            name, bug->summary);

  quo_scene_begin_group (scene, QUO_STYLE_ACCENT, id, title);
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = is_on ? QUO_STYLE_ACCENT : QUO_STYLE_NODE, .width = 1,
                                    .paint = is_on ? QUO_PAINT_FILL : QUO_PAINT_AUTO),
                           at.x, at.y - radius, SWITCH_WIDTH, SWITCH_HEIGHT, radius);
  quo_scene_add_ellipse (scene,
                         QUO_PEN (.style = is_on ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT_MUTED,
                                  .paint = QUO_PAINT_FILL),
                         knob, at.y, radius - 2.5, radius - 2.5);
}

static guint
count_disabling (const QuoListingLine *line)
{
  guint n = 0;

  quo_each (const QuoLineBug, bug, line->bugs)
    n += bug->is_added ? 0 : 1;
  return n;
}

/* Returns the width of the listing's column of switches, or 0. */
double
quo_step_card_measure_switches (const QuoStepCard *self)
{
  guint most = 0;

  if (!self->has_switches || self->step->listing == NULL)
    return 0;
  quo_each (const QuoListingLine, line, self->step->listing->lines)
    if (line->bugs->len > 0)
      most = MAX (MAX (most, 1), count_disabling (line));
  if (most == 0)
    return 0;
  return QUO_STEP_GAP + SWITCH_WIDTH + (most > 1 ? ARROW_WIDTH : 0);
}

/* With several bugs, the switch has an arrow for its menu, and is off if any is injected. */
void
quo_step_card_draw_switch (QuoStepCard *self, const QuoListingLine *line, double x, double y)
{
  const QuoLineBug *shown = NULL;
  guint first = quo_scene_get_n_items (self->front);

  quo_each (const QuoLineBug, bug, line->bugs)
    if (!bug->is_added && (shown == NULL || bug->is_injected))
      shown = bug;
  if (!self->has_switches || shown == NULL)
    return;
  begin_switch (self->front, quo_edit_control_id (QUO_EDIT_RULE, 0, line->rule), shown, shown->name,
                (QuoPoint){ (float) x, (float) y });
  if (count_disabling (line) > 1)
    quo_scene_add_mark (self->front, QUO_PEN (.style = QUO_STYLE_TEXT, .paint = QUO_PAINT_FILL),
                        QUO_MARK_TRIANGLE, x + SWITCH_WIDTH + ARROW_WIDTH - 3, y, 8, 0.5);
  quo_scene_end_group (self->front);
  quo_scene_mark_controls (self->front, first);
}

/* Draws the switch of a bug that has its own row below the line of @rule. */
void
quo_step_card_draw_bug_switch (QuoStepCard *self, guint rule, const QuoLineBug *bug, QuoPoint at)
{
  guint first = quo_scene_get_n_items (self->front);

  if (!self->has_switches)
    return;
  begin_switch (self->front, quo_edit_control_id (QUO_EDIT_RULE, bug->fault + 1, rule), bug,
                bug->name, at);
  quo_scene_end_group (self->front);
  quo_scene_mark_controls (self->front, first);
}

void
quo_step_card_draw_switch_hint (QuoStepCard *self)
{
  QuoTextFlow flow = quo_text_flow_begin (self->front, QUO_STEP_MARGIN + QUO_STEP_PADDING,
                                          self->width - QUO_STEP_MARGIN, self->y + 11);
  guint first = quo_scene_get_n_items (self->front);

  if (quo_step_card_measure_switches (self) <= 0)
    return;
  quo_text_flow_add_item (&flow, QUO_STEP_MUTED,
                          _ ("Switch a rule off to see this run without it."));
  self->y = flow.y + QUO_STEP_ROW / 2;
  quo_scene_mark_controls (self->front, first);
}
