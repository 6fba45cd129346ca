/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/algorithm/rule-card.h"

#include "base/each.h"
#include "diagram/algorithm/algorithm-private.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <string.h>

/* px */
#define PADDING     10.0
#define TEXT_MARGIN 12.0 /* between the middle of a row of text and the edge of its part */
#define LINE_MARGIN 14.0 /* likewise, for a row with values */
#define INDENT      15.0

#define COLUMN_SHARE 0.55 /* of the width, at most, lies before aligned results */

/* The ways to save room. A form is a set of them, and a lower number is preferred. */
typedef enum
{
  FORM_FULL = 0,
  FORM_WITHOUT_REASON = 1 << 0,
  FORM_RUN_ON = 1 << 1, /* the lines follow each other in a row */
  FORM_BRIEF = 1 << 2,  /* the lines that is_dispensable() names are left out */
  N_FORMS = 1 << 3
} RuleCardForm;

/* Returns the bottom of the sentence. */
static double
draw_sentence (QuoScene *scene, const QuoStepSentence *sentence, double width, RuleCardForm form)
{
  QuoTextFlow flow = quo_text_flow_begin (scene, PADDING, width - PADDING, TEXT_MARGIN + 1);

  if (sentence->text == NULL)
    return 0;

  gboolean has_reason = (form & FORM_WITHOUT_REASON) == 0;
  g_autofree char *with_colon
    = g_strndup (sentence->text, strlen (sentence->text) - strlen (sentence->reason));

  quo_text_flow_add (&flow, QUO_STEP_STRONG, has_reason ? with_colon : sentence->conclusion);
  if (has_reason)
    quo_text_flow_add (&flow, QUO_STEP_PLAIN, sentence->reason);
  return flow.y + TEXT_MARGIN;
}

/* The results begin at @column, if they have room there. */
static void
add_line (QuoTextFlow *flow, QuoRun *run, const QuoListingLine *line, double column)
{
  quo_text_flow_reserve (flow, quo_text_flow_measure (flow->scene, QUO_STEP_STRONG, line->text));
  quo_text_flow_add_line (flow, line);
  flow->x = MAX (flow->x + 2 * QUO_STEP_GAP, column);
  quo_each (const QuoLineResult, result, line->results)
    quo_text_flow_add_result (flow, run, result);
  quo_each (const QuoLineBug, bug, line->bugs)
    if (bug->took_effect)
      quo_text_flow_add_bug (flow, bug);
  flow->x += 2 * QUO_STEP_GAP;
}

static double
indent (GPtrArray *lines, const QuoListingLine *line)
{
  guint least = line->depth;

  quo_each_pointer (const QuoListingLine, other, lines)
    least = MIN (least, other->depth);
  return PADDING + INDENT * (line->depth - least);
}

/* Returns where the results of all lines begin, or 0 if that would leave them too little room. */
static double
find_column (const QuoTextFlow *flow, GPtrArray *lines)
{
  double column = 0;

  quo_each_pointer (const QuoListingLine, line, lines)
    column = MAX (column, indent (lines, line) + 3 * QUO_STEP_GAP
                            + quo_text_flow_measure (flow->scene, QUO_STEP_STRONG, line->text));
  return column <= COLUMN_SHARE * flow->right ? column : 0;
}

/* The last sub-test of a line settles it, and the sentence tells what follows from the rule. */
static gboolean
is_dispensable (GPtrArray *lines, guint nth)
{
  const QuoListingLine *line = lines->pdata[nth];
  const QuoListingLine *next = nth + 1 < lines->len ? lines->pdata[nth + 1] : NULL;

  if (line->number == 0)
    return next != NULL && next->number == 0;
  quo_each (const QuoLineResult, result, line->results)
    if (result->has_answer || result->n_values > 0)
      return FALSE;
  return nth > 0 && !line->is_deciding;
}

/* Returns the bottom of the lines. */
static double
draw_lines (QuoTextFlow *flow, QuoRun *run, GPtrArray *lines, RuleCardForm form)
{
  gboolean has_rows = (form & FORM_RUN_ON) == 0;
  double column = has_rows ? find_column (flow, lines) : 0;

  flow->leading = QUO_STEP_ROW;
  for (guint i = 0; i < lines->len; i++)
    {
      const QuoListingLine *line = lines->pdata[i];

      if ((form & FORM_BRIEF) != 0 && is_dispensable (lines, i))
        continue;
      if (has_rows)
        {
          flow->x = flow->left = indent (lines, line);
          flow->y += i > 0 ? QUO_STEP_ROW : 0;
        }
      add_line (flow, run, line, column);
    }
  return flow->y + LINE_MARGIN;
}

static QuoScene *
draw_form (QuoRun *run, const QuoRuling *ruling, QuoMetrics *metrics, double width, guint form)
{
  QuoScene *scene = quo_scene_new (metrics);
  g_autoptr (QuoScene) front = quo_scene_new (metrics);

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_scene_set_layer (front, QUO_LAYER_MOVING);
  quo_scene_begin_group (front, QUO_STYLE_TEXT, 0, ruling->sentence.text);

  double top = draw_sentence (front, &ruling->sentence, width, form);
  QuoTextFlow flow = quo_text_flow_begin (front, PADDING, width - PADDING, top + LINE_MARGIN);
  double bottom = draw_lines (&flow, run, ruling->lines, form);

  quo_scene_end_group (front);
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), 0.5, 0.5, width - 1, bottom,
                           7);
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_WASH),
                           2, top + 1, width - 4, bottom - top - 2, 5);
  quo_scene_append (scene, front, 0, 0);
  quo_scene_set_size (scene, width, bottom + 1);
  if (quo_text_flow_is_mirrored ())
    quo_scene_mirror (scene);
  return scene;
}

/**
 * quo_rule_card_new:
 * @run: of the same protocol as @ruling
 * @height: px; the card is shortened to stay within it, but keeps the deciding values
 *
 * Returns: (transfer full): the card, as high as it needs to be
 */
QuoScene *
quo_rule_card_new (QuoRun *run,
                   const QuoRuling *ruling,
                   QuoMetrics *metrics,
                   double width,
                   double height)
{
  QuoScene *best = draw_form (run, ruling, metrics, width, FORM_FULL);

  for (guint form = FORM_FULL + 1; form < N_FORMS && quo_scene_get_height (best) > height; form++)
    {
      g_autoptr (QuoScene) other = draw_form (run, ruling, metrics, width, form);

      if (quo_scene_get_height (other) < quo_scene_get_height (best))
        {
          quo_scene_unref (best);
          best = g_steal_pointer (&other);
        }
    }
  return best;
}
