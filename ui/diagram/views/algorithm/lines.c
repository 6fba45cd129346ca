/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws a listing: its lines, their results, and the path that the step took through them. */

#include "diagram/views/algorithm/algorithm-private.h"

#include "base/each.h"
#include "base/gettext.h"

#define PATH_X   (QUO_STEP_MARGIN + 16)
#define NUMBER_X (PATH_X + 26)
#define TEXT_X   (NUMBER_X + 8)
#define INDENT   15.0

/* A narrower card is compact: only the deciding line has its values in boxes. */
#define WIDE 600.0
/* The share of the card's width that a result may take beside its line. */
#define RESULT_SHARE 0.36

typedef struct
{
  QuoStepCard *card;
  double right;
  double answer_width;
  double column;        /* the width of the results; 0 in a compact card */
  gboolean is_deciding; /* this line, or the one whose sub-test it is */
  gboolean is_changed;  /* likewise: it is the first changed decision */
  guint deciding;       /* the number of the deciding line */
  double path_y;        /* below the last mark; 0 before the first */
  gboolean has_skipped; /* a line since then */
} LineWriter;

static const char *
answer_text (gboolean answer)
{
  return answer ? C_ ("value", "yes") : C_ ("value", "no");
}

static const QuoPen *
answer_pen (gboolean answer)
{
  static const QuoPen no = { .style = QUO_STYLE_TEXT };
  static const QuoPen yes = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG };

  return answer ? &yes : &no;
}

/* A term is written as on log entries, which sets it apart from an index. */
static char *
format_value (QuoRun *run, const QuoLineValue *value)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  gboolean is_term = value->kind == QUO_OPERAND_EPOCH && g_ascii_isdigit (*value->text)
                     && quo_declaration_find_field (declaration, "term") >= 0;

  return g_strconcat (is_term ? "t" : "", value->text, NULL);
}

static double
measure_values (QuoScene *scene, QuoRun *run, const QuoLineResult *result)
{
  double width = 0;

  for (const QuoLineValue *at = result->values; at < result->values + result->n_values; at++)
    {
      g_autofree char *text = format_value (run, at);

      width += quo_text_flow_measure_value (scene, at->label, text) + QUO_STEP_GAP;
    }
  if (result->relation != NULL)
    width += quo_text_flow_measure (scene, QUO_STEP_PLAIN, result->relation) + QUO_STEP_GAP;
  return width;
}

static double
measure_result (const LineWriter *self, const QuoLineResult *result)
{
  return self->answer_width + measure_values (self->card->front, self->card->run, result);
}

static void
add_values (QuoTextFlow *flow, QuoRun *run, const QuoLineResult *result)
{
  for (guint i = 0; i < result->n_values; i++)
    {
      g_autofree char *text = format_value (run, &result->values[i]);

      if (i == 1 && result->relation != NULL)
        quo_text_flow_add_relation (flow, result->relation);
      quo_text_flow_add_value (flow, result->values[i].label, text);
    }
}

/* Adds the answer of a test and its values, in one row if possible. */
void
quo_text_flow_add_result (QuoTextFlow *self, QuoRun *run, const QuoLineResult *result)
{
  const QuoPen *pen = answer_pen (result->answer);
  const char *answer = result->has_answer ? answer_text (result->answer) : "";

  quo_text_flow_reserve (self, quo_text_flow_measure (self->scene, pen, answer)
                                 + measure_values (self->scene, run, result));
  if (result->has_answer)
    quo_text_flow_add_item (self, pen, answer);
  add_values (self, run, result);
}

/* Returns a new string such as "(2 = 2)" or "index: 1". */
static char *
abbreviate (const QuoLineResult *result)
{
  QuoLineResult values = *result;

  values.has_answer = FALSE;

  g_autofree char *text
    = result->relation != NULL && result->n_values == 2
        ? g_strjoin (" ", result->values[0].text, result->relation, result->values[1].text, NULL)
        : quo_line_result_to_text (&values);

  return result->has_answer && *text != '\0' ? g_strdup_printf ("(%s)", text) : g_strdup (text);
}

/* Draws a result at the end of the line's row, and narrows @text to the rest of that row. Returns
 * whether the values had room too. */
static gboolean
draw_beside (const LineWriter *self, const QuoLineResult *result, QuoTextFlow *text)
{
  QuoScene *scene = text->scene;
  const QuoPen *pen = answer_pen (result->answer);
  const char *answer = result->has_answer ? answer_text (result->answer) : "";
  g_autofree char *brief = abbreviate (result);
  double brief_width = quo_text_flow_measure (scene, QUO_STEP_MUTED, brief) + QUO_STEP_GAP;
  double width = self->column > 0 ? self->column : quo_text_flow_measure (scene, pen, answer);
  gboolean has_boxes = measure_result (self, result) <= self->column;
  gboolean is_brief = self->column <= 0 && !self->is_deciding && *brief != '\0'
                      && width + brief_width <= RESULT_SHARE * self->card->width;
  QuoTextFlow flow = quo_text_flow_begin (scene, self->right - width - (is_brief ? brief_width : 0),
                                          G_MAXDOUBLE, text->y);

  quo_text_flow_add_item (&flow, pen, answer);
  if (is_brief)
    quo_text_flow_add (&flow, QUO_STEP_MUTED, brief);
  flow.x = flow.left + self->answer_width;
  if (has_boxes)
    add_values (&flow, self->card->run, result);
  if (result->has_answer || is_brief || (has_boxes && result->n_values > 0))
    text->right = flow.left - QUO_STEP_GAP;
  return has_boxes || is_brief || result->n_values == 0;
}

static QuoTextFlow
begin_row (const QuoStepCard *card, double left)
{
  return quo_text_flow_begin (card->front, left, card->width - QUO_STEP_MARGIN - QUO_STEP_PADDING,
                              card->y + card->row / 2);
}

/* Iterations of a loop share a row if they fit. */
static void
draw_beneath (const LineWriter *self, const QuoListingLine *line, double left)
{
  QuoTextFlow flow = begin_row (self->card, left);

  flow.leading = QUO_STEP_ROW;
  quo_each (const QuoLineResult, result, line->results)
    {
      if (!result->has_answer && result->n_values == 0)
        continue;
      quo_text_flow_reserve (&flow, measure_result (self, result));
      if (result->has_answer && line->results->len > 1)
        quo_text_flow_add_item (&flow, answer_pen (result->answer), answer_text (result->answer));
      add_values (&flow, self->card->run, result);
      flow.x += 2 * QUO_STEP_GAP;
    }
  if (line->kind == QUO_RULE_LOOP && line->n_executions > line->results->len)
    {
      g_autofree char *more = quo_step_word_omitted (line->n_executions - line->results->len);

      quo_text_flow_add_item (&flow, QUO_STEP_MUTED, more);
    }
  if (flow.x > left)
    self->card->y = flow.y + self->card->row / 2;
}

static void
strike (QuoScene *scene, guint first)
{
  for (guint i = quo_scene_get_n_items (scene); i-- > first;)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      double y = box.y + 0.55 * box.height;

      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1), box.x, y,
                          box.x + box.width, y);
    }
}

void
quo_text_flow_add_line (QuoTextFlow *self, const QuoListingLine *line)
{
  guint first = quo_scene_get_n_items (self->scene);
  gsize split = MAX (line->consequence, line->keyword_length);
  g_autofree char *keyword = g_strndup (line->text, line->keyword_length);
  g_autofree char *condition
    = g_strndup (line->text + line->keyword_length, split - line->keyword_length);
  gboolean is_taken = line->kind != QUO_RULE_TEST;
  const QuoPen *taken = answer_pen (line->is_deciding);

  if (!line->is_executed || line->is_struck)
    {
      quo_text_flow_add (self, QUO_STEP_MUTED, line->text);
      if (line->is_struck)
        strike (self->scene, first);
      return;
    }
  quo_each (const QuoLineResult, result, line->results)
    is_taken |= result->answer;
  quo_text_flow_add (self, QUO_STEP_STRONG, keyword);
  quo_text_flow_add (self, line->kind == QUO_RULE_ACTION ? taken : QUO_STEP_PLAIN, condition);
  quo_text_flow_add (self, is_taken ? taken : QUO_STEP_MUTED, line->text + split);
  self->x += QUO_STEP_GAP;
  if (line->is_waiting)
    quo_text_flow_add_item (self, QUO_STEP_MUTED, _ ("(still waiting)"));
}

/* Names @bug, followed by the line that it runs. */
void
quo_text_flow_add_bug (QuoTextFlow *self, const QuoLineBug *bug)
{
  g_autofree char *title = quo_bug_title (bug->id);
  g_autofree char *name = g_strdup_printf (_ ("Injected bug “%s”"), title);

  quo_text_flow_add_item (self, QUO_PEN (.style = QUO_STYLE_BAD, .font = QUO_FONT_STRONG), name);
  if (bug->line != NULL)
    quo_text_flow_add_item (self, QUO_PEN (.style = QUO_STYLE_BAD), bug->line);
}

static void
draw_bug (QuoStepCard *self, const QuoLineBug *bug, double left)
{
  QuoTextFlow flow = begin_row (self, left);

  quo_text_flow_add_bug (&flow, bug);
  self->y = flow.y + self->row / 2;
}

/* Gives each injected one of @bugs a row, except for those of draw_added_rule(). */
void
quo_step_card_draw_bugs (QuoStepCard *self, GArray *bugs, double left)
{
  quo_each (const QuoLineBug, bug, bugs)
    if (bug->is_injected && !bug->is_added)
      draw_bug (self, bug, left);
}

/* A bug that leaves its line in force has its switch beside the rule that it does disable. */
static void
draw_added_rule (const LineWriter *self, guint rule, const QuoLineBug *bug, double left)
{
  QuoStepCard *card = self->card;
  QuoTextFlow flow = begin_row (card, left);

  flow.right = self->right;
  quo_step_card_draw_bug_switch (card, rule, bug,
                                 (QuoPoint){ (float) (self->right + QUO_STEP_GAP),
                                             (float) flow.y });
  quo_text_flow_add_line (&flow,
                          &(QuoListingLine){ .text = bug->name, .is_struck = bug->is_injected });
  card->y = flow.y + card->row / 2;
  if (bug->is_injected)
    draw_bug (card, bug, left);
}

static char *
make_tooltip (const QuoListingLine *line)
{
  GString *out = g_string_new (line->text);

  quo_each (const QuoLineResult, result, line->results)
    {
      g_autofree char *text = quo_line_result_to_text (result);

      if (*text != '\0')
        g_string_append_printf (out, " — %s", text);
    }
  if (line->source != NULL)
    g_string_append_printf (out, "\n%s", line->source);
  if (line->names != NULL)
    g_string_append_printf (out, "\n%s", line->names);
  quo_each (const QuoLineBug, bug, line->bugs)
    if (bug->is_injected)
      g_string_append_printf (out, "\n%s", bug->summary);
  return g_string_free (out, FALSE);
}

static void
draw_gutter (LineWriter *self, const QuoListingLine *line, double y)
{
  QuoScene *scene = self->card->front;
  const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 1.5F,
                               .paint = line->is_earlier ? QUO_PAINT_STROKE : QUO_PAINT_FILL);
  const QuoPoint triangle[] = { { (float) PATH_X - 6, (float) y - 7 },
                                { (float) PATH_X + 7, (float) y },
                                { (float) PATH_X - 6, (float) y + 7 } };

  quo_scene_add_printf (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_END),
                        NUMBER_X, y + 5, "%u", line->number);
  if (!line->is_executed && !self->is_changed)
    return;
  if (self->path_y > 0)
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 2,
                                 .dash = self->has_skipped ? QUO_DASH_DOTTED : QUO_DASH_SOLID),
                        PATH_X, self->path_y, PATH_X, y - 4);
  if (self->is_changed)
    quo_draw_change_mark (scene, PATH_X, y);
  else if (line->is_deciding)
    quo_scene_add_polygon (scene, pen, triangle, G_N_ELEMENTS (triangle));
  else
    quo_scene_add_ellipse (scene, pen, PATH_X, y, 4, 4);
  self->path_y = y + (self->is_changed ? 9 : 4);
  self->has_skipped = FALSE;
}

static void
draw_line (LineWriter *self, const QuoListingLine *line)
{
  QuoStepCard *card = self->card;
  double top = card->y;
  g_autofree char *tooltip = make_tooltip (line);
  QuoTextFlow flow = begin_row (card, TEXT_X + INDENT * line->depth);
  QuoStyle background = self->is_deciding ? QUO_STYLE_SELECTION : QUO_STYLE_PANEL;

  flow.right = self->right;
  quo_step_card_draw_switch (card, line, self->right + QUO_STEP_GAP, flow.y);
  quo_scene_begin_group (card->front, QUO_STYLE_TEXT, 0, tooltip);
  if (line->number > 0)
    draw_gutter (self, line, flow.y);

  gboolean is_complete
    = line->results->len == 1
      && draw_beside (self, &g_array_index (line->results, QuoLineResult, 0), &flow);

  quo_text_flow_add_line (&flow, line);
  card->y = flow.y + card->row / 2;
  if (!is_complete)
    draw_beneath (self, line, flow.left + INDENT);
  quo_step_card_draw_bugs (card, line->bugs, flow.left);
  quo_scene_end_group (card->front);
  quo_each (const QuoLineBug, bug, line->bugs)
    if (bug->is_added && (bug->is_injected || card->has_switches))
      draw_added_rule (self, line->rule, bug, flow.left + INDENT);
  quo_scene_add_rectangle (card->back,
                           QUO_PEN (.style = self->is_changed ? QUO_STYLE_WARN : background,
                                    .paint = QUO_PAINT_WASH, .title = tooltip),
                           QUO_STEP_MARGIN + 1, top, card->width - 2 * QUO_STEP_MARGIN - 2,
                           card->y - top + 1, 0);
}

static gboolean
is_shown (const LineWriter *self, const QuoListingLine *line)
{
  quo_each (const QuoLineBug, bug, line->bugs)
    if (bug->is_injected || self->card->has_switches)
      return TRUE;
  if (line->number == 0)
    return line->is_executed && (self->is_deciding || !self->card->is_abridged);
  return !self->card->is_abridged
         || MAX (line->number, self->deciding) - MIN (line->number, self->deciding)
              <= self->card->reach;
}

/* Returns the number of the line that has @rule, also as a sub-test; or 0. */
static guint
find_number (GArray *lines, guint rule)
{
  guint number = 0;

  quo_each (const QuoListingLine, line, lines)
    {
      number = MAX (number, line->number);
      if (line->rule == rule)
        return number;
    }
  return 0;
}

void
quo_step_card_draw_lines (QuoStepCard *self)
{
  GArray *lines = self->step->listing->lines;
  double yes = quo_text_flow_measure (self->front, answer_pen (TRUE), answer_text (TRUE));
  double no = quo_text_flow_measure (self->front, answer_pen (FALSE), answer_text (FALSE));
  guint changed = find_number (lines, self->changed_rule);
  gboolean is_wide = self->width >= WIDE && !self->is_compact;
  LineWriter writer = { .card = self,
                        .right = self->width - QUO_STEP_MARGIN - QUO_STEP_PADDING
                                 - quo_step_card_measure_switches (self),
                        .answer_width = MAX (yes, no) + QUO_STEP_GAP };

  quo_each (const QuoListingLine, line, lines)
    if (line->is_deciding)
      writer.deciding = line->number;
  quo_each (const QuoListingLine, line, lines)
    quo_each (const QuoLineResult, result, line->results)
      {
        double width = measure_result (&writer, result);

        if (is_wide && width <= RESULT_SHARE * self->width)
          writer.column = MAX (writer.column, width);
      }
  quo_each (const QuoListingLine, line, lines)
    {
      if (line->number > 0)
        {
          writer.is_deciding = line->is_deciding;
          writer.is_changed = line->number == changed;
          writer.has_skipped |= !line->is_executed;
        }
      if (is_shown (&writer, line))
        draw_line (&writer, line);
    }
}

/* Returns the text that stands for @n items at the end of a list. */
char *
quo_step_word_omitted (guint n)
{
  return g_strdup_printf (ngettext ("and %u more", "and %u more", n), n);
}
