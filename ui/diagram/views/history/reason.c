/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Why a history breaks a model: a sentence, and the cause. */

#include "diagram/views/history/history-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/shared/wrap.h"
#include "diagram/views/history/models.h"
#include "scene/capture.h"

#include <math.h>

#define CARD_PADDING 14.0
#define TITLE_LINE   24.0
#define LINES_MAX    5
#define BUTTON       24.0  /* its height */
#define BUTTON_WIDTH 110.0 /* kept free beside the title */
#define BUTTON_ROOM  9.0   /* px beside its text */

static char *
name_value (const QuoHistoryFrame *frame,
            QuoValue               value)
{
  GString *text = g_string_new (NULL);

  quo_history_describe_value (frame->self->history, value, text);
  return g_string_free (text, FALSE);
}

/* Explains a read that missed a finished write. Returns NULL for other violations. */
static char *
tell_of_stale_read (const QuoHistoryFrame *frame)
{
  const QuoVerdict *verdict = frame->verdict;
  const QuoOperations *o = frame->o;
  guint32 read = verdict->culprit, write = QUO_NO_OPERATION;

  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW && verdict->edges[i].from == read)
      write = verdict->edges[i].to;
  if (read == QUO_NO_OPERATION || write == QUO_NO_OPERATION || o->end[write] > o->call[read]
      || o->kind[write] != QUO_OPERATION_WRITE || o->key[read] == QUO_VALUE_NONE)
    return NULL;
  /* Real time explains nothing under sequential consistency and the weaker models. */
  if (quo_model_implies (QUO_MODEL_SEQUENTIAL, verdict->model)
      && o->process[write] != o->process[read])
    return NULL;
  QuoHistory *history = frame->self->history;
  g_autofree char *key = quo_history_key_text (history, o->key[read]);
  g_autofree char *first = quo_history_process_text (history, o->process[write]);
  g_autofree char *second = quo_history_process_text (history, o->process[read]);
  g_autofree char *new = name_value (frame, o->argument[write]);
  g_autofree char *old = name_value (frame, o->result[read]);
  g_autoptr(GString) writer = g_string_new (NULL);
  g_autoptr(GString) reader = g_string_new (NULL);
  g_autoptr(GString) older = g_string_new (NULL);
  for (guint32 i = 0; i < verdict->n_operations; i++)
    if (o->kind[verdict->operations[i]] == QUO_OPERATION_WRITE &&
        o->key[verdict->operations[i]] == o->key[read] &&
        o->argument[verdict->operations[i]] == o->result[read])
      quo_history_add_number (frame, verdict->operations[i], older);
  quo_history_add_number (frame, write, writer);
  quo_history_add_number (frame, read, reader);
  /* TRANSLATORS: bob had written x = 2 ② before alice began to read x ③. The answer was
   * still 1 ①. */
  return g_strdup_printf (_("%s wrote %s = %s%s before %s began to read %s%s, but "
                            "the read returned %s%s."),
                          first, key, new, writer->str, second, key, reader->str, old, older->str);
}

static char *
tell (const QuoHistoryFrame *frame)
{
  const QuoVerdict *verdict = frame->verdict;
  const QuoModelSpec *spec = quo_model_spec (verdict->model);
  char *sentence = NULL;

  if (verdict->kind == QUO_VERDICT_HOLDS && frame->check == NULL)
    return g_strdup (_(spec->summary));
  if (frame->explanation == NULL)
    return g_strdup (verdict->sentence);
  if (frame->shows_cycle || quo_history_has_argument (frame))
    return g_strdup ("");
  if (g_strcmp0 (verdict->anomaly, "stale-read") == 0)
    sentence = tell_of_stale_read (frame);
  return sentence != NULL ? sentence : g_strdup (frame->explanation->summary);
}

/* The second paragraph of the card: the cause, or a hint. May be NULL. */
static const char *
tell_more (const QuoHistoryFrame *frame)
{
  if (frame->blame != NULL)
    return frame->blame->sentence;
  /* A picture has a legend instead. */
  if (frame->view->content.is_picture)
    return NULL;
  if (frame->verdict->kind == QUO_VERDICT_HOLDS && frame->verdict->order != NULL)
    return frame->view->content.model != 0
             ? _("The dots mark an order of operations that is consistent with all results.")
             : _("Select the model in the hierarchy to see an order of operations that explains "
                 "all results.");
  return NULL;
}

static char *
tell_title (const QuoHistoryFrame *frame)
{
  if (frame->check != NULL)
    return g_strdup (frame->check->title);
  if (frame->explanation != NULL)
    return g_strdup (frame->explanation->title);
  return g_strdup_printf (frame->verdict->kind == QUO_VERDICT_HOLDS ? _("%s: holds")
                                                                    : _("%s: undecided"),
                          _(quo_model_spec (frame->verdict->model)->title));
}

/* The counts of anomalies, the first operation that cannot be placed, and the failing keys. */
static char *
tell_notes (const QuoHistoryFrame *frame)
{
  g_auto(GStrv) notes = NULL;

  if (frame->explanation == NULL)
    return g_strdup ("");
  notes = quo_explanation_notes (frame->explanation, frame->self->history);

  GString *text = g_string_new (NULL);

  for (guint i = 0; notes[i] != NULL; i++)
    quo_sentences_append (text, notes[i]);
  return g_string_free (text, FALSE);
}

typedef struct
{
  char   **title;
  guint    n_title;
  char   **notes;
  guint    n_notes;
  char   **sentence;
  char   **more;
  char   **basis;
  guint    n_basis;
  guint    n_sentence;
  guint    n_more;
  double   line;
} Card;

static void
card_clear (Card *self)
{
  g_strfreev (self->sentence);
  g_strfreev (self->title);
  g_strfreev (self->notes);
  g_strfreev (self->more);
  g_strfreev (self->basis);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Card, card_clear)

static double
text_width (const QuoHistoryFrame *frame)
{
  return MAX (frame->width, 200)
         - 2 * QUO_HISTORY_MARGIN - 2 * CARD_PADDING;
}

/* Whether the card ends in a row of buttons. */
static gboolean
has_buttons (const QuoHistoryFrame *frame)
{
  return frame->view->content.has_buttons && frame->verdict->kind == QUO_VERDICT_VIOLATED;
}

static void
card_init (Card                  *self,
           const QuoHistoryFrame *frame)
{
  QuoMetrics *metrics = frame->self->metrics;
  double width = text_width (frame);
  g_autofree char *sentence = tell (frame);
  g_autofree char *title = tell_title (frame);
  g_autofree char *notes = tell_notes (frame);
  const char *more = tell_more (frame);
  g_autofree char *basis = frame->check != NULL ? g_strdup ("")
                                                : quo_verdict_basis_text (frame->verdict);

  self->line = quo_metrics_get_height (metrics, QUO_FONT_BODY, 0) + 3;
  self->sentence = quo_wrap_text (metrics, QUO_FONT_BODY, sentence, width, LINES_MAX,
                                  &self->n_sentence);
  self->title = quo_wrap_text (metrics, QUO_FONT_TITLE, title,
                               width - 20 - (has_buttons (frame) ? BUTTON_WIDTH : 0), LINES_MAX,
                               &self->n_title);
  if (frame->is_card_short)
    return;
  self->notes = quo_wrap_text (metrics, QUO_FONT_BODY, notes, width, LINES_MAX, &self->n_notes);
  if (more != NULL)
    self->more = quo_wrap_text (metrics, QUO_FONT_BODY, more, width, LINES_MAX,
                                &self->n_more);
  self->basis = quo_wrap_text (metrics, QUO_FONT_BODY, basis, width, QUO_BASIS_LINES_MAX,
                               &self->n_basis);
}

/**
 * quo_history_add_button:
 * @x: where it stands, view px
 * @y: its top, view px
 * @align: the part of its width that is left of @x
 * @id: what a click on it is about
 *
 * Returns: its width
 */
double
quo_history_add_button (QuoHistoryFrame *frame,
                        double           x,
                        double           y,
                        double           align,
                        guint64          id,
                        const char      *text)
{
  QuoMetrics *metrics = frame->self->metrics;
  double width = quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, text) + 2 * BUTTON_ROOM;
  double left = x - align * width;
  guint first = quo_scene_get_n_items (frame->scene);

  quo_scene_begin_group (frame->scene, QUO_STYLE_PANEL, id, text);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH), left,
                           y, width, BUTTON, 5);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_STROKE,
                                    .opacity = 0.5f),
                           left, y, width, BUTTON, 5);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_MIDDLE),
                      left + width / 2, y + BUTTON / 2 + 4, text);
  quo_scene_end_group (frame->scene);
  quo_scene_mark_controls (frame->scene, first);
  return width;
}

/* Adds a button that leads to the cause or, if none is known, to the wrong answer. */
static void
add_show_message (QuoHistoryFrame *frame,
                  double           right,
                  double           y)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  guint32 event = QUO_NO_EVENT, culprit = frame->verdict->culprit;

  if (!frame->view->content.has_buttons || frame->verdict->kind != QUO_VERDICT_VIOLATED ||
      quo_run_trace (frame->self->run) == NULL)
    return;
  if (frame->blame != NULL && frame->blame->events->len > 0)
    event = g_array_index (frame->blame->events, guint32, 0);
  else if (culprit != QUO_NO_OPERATION)
    event = frame->o->return_event[culprit];
  if (event == QUO_NO_EVENT)
    return;
  QuoEventKind kind = quo_trace_kind (trace, event);
  gboolean is_message = kind == QUO_EVENT_LOSE || kind == QUO_EVENT_DELIVER ||
                        kind == QUO_EVENT_RETURN;
  quo_history_add_button (frame, right, y, 1, quo_thing_id (QUO_THING_MESSAGE, event),
                          is_message ? _("Show Message") : _("Show Cause"));
}

/* Adds the button that switches between the violation and the whole history. */
static void
add_zoom (QuoHistoryFrame *frame,
          double           right,
          double           y)
{
  g_autofree char *all = g_strdup_printf (ngettext ("Show %u Operation", "Show All %u Operations",
                                                    frame->o->n), frame->o->n);
  const QuoView *view = frame->view;
  gboolean is_opened = FALSE;

  for (guint i = 0; view->content.expanded != NULL && i < view->content.expanded->len; i++)
    is_opened |= g_array_index (view->content.expanded, guint32, i) == (guint32) frame->model;
  if (!has_buttons (frame) || view->content.lowest == QUO_LEVEL_ROUTINE || view->content.find != NULL ||
      frame->verdict->n_operations == 0 || frame->check != NULL)
    return;
  quo_history_add_button (
    frame, right, y, 1,
    quo_thing_id (frame->is_zoomed || is_opened ? QUO_THING_OTHERS : QUO_THING_MODEL,
                  (guint) frame->model),
    frame->is_zoomed ? all : frame->has_cycle ? _("Show Cycle") : _("Zoom to Violation"));
}

/* "‹ 2 of 5 ›" */
static void
add_steps (QuoHistoryFrame *frame,
           double           y)
{
  guint n = frame->n_violations;
  double x = QUO_HISTORY_MARGIN + CARD_PADDING;
  g_autofree char *text = NULL;

  if (!has_buttons (frame) || n <= 1)
    return;
  /* TRANSLATORS: which of the violations of a model is explained */
  text = g_strdup_printf (_("violation %u of %u"), frame->nth + 1, n);
  x += 6 + quo_history_add_button (frame, x, y, 0,
                                   quo_thing_id (QUO_THING_VIOLATION,
                                                 (frame->nth + n - 1) % n), "‹");
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL), x,
                      y + BUTTON / 2 + 4, text);
  x += 6 + quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text);
  quo_history_add_button (frame, x, y, 0,
                          quo_thing_id (QUO_THING_VIOLATION, (frame->nth + 1) % n), "›");
}

/* Returns px that quo_history_draw_card() takes. */
double
quo_history_card_height (QuoHistoryFrame *frame)
{
  g_auto(Card) card = { 0 };

  if (frame->verdict == NULL)
    return 2 * CARD_PADDING + TITLE_LINE;
  card_init (&card, frame);
  return 2 * CARD_PADDING + card.n_title * TITLE_LINE +
         (card.n_sentence + card.n_notes + card.n_more + card.n_basis) * card.line +
         (has_buttons (frame) ? BUTTON + 2 : 0);
}

static void
draw_lines (QuoHistoryFrame  *frame,
            char            **lines,
            guint             n,
            QuoStyle          style,
            double            line,
            double           *y)
{
  for (guint i = 0; i < n; i++, *y += line)
    quo_wrap_line (frame->scene, QUO_PEN (.style = style), lines[i],
                   (QuoPoint) { QUO_HISTORY_MARGIN + CARD_PADDING, *y }, text_width (frame));
}

/* Draws the verdict in a sentence, and the cause of a violation. */
void
quo_history_draw_card (QuoHistoryFrame *frame)
{
  static const struct { QuoStyle style; QuoMark mark; } looks[] = {
    { QUO_STYLE_GOOD, QUO_MARK_TICK },
    { QUO_STYLE_BAD, QUO_MARK_CROSS },
    { QUO_STYLE_WARN, QUO_MARK_RING },
  };
  double y = frame->card_y - frame->view->viewport.y, width = frame->view->viewport.width - 2
             * QUO_HISTORY_MARGIN;
  g_auto(Card) card = { 0 };
  g_autofree char *title = NULL;

  if (frame->card_height == 0)
    return;
  if (frame->verdict == NULL)
    {
      quo_scene_add_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED),
                          QUO_HISTORY_MARGIN + CARD_PADDING, y + CARD_PADDING + 14,
                          frame->is_pending ? _("No verdict yet") : _("Checking…"));
      return;
    }
  card_init (&card, frame);
  QuoVerdictKind kind = frame->verdict->kind;
  QuoStyle style = kind == QUO_VERDICT_VIOLATED ? frame->wrong : looks[kind].style;
  title = tell_title (frame);
  quo_scene_begin_group (frame->scene, style,
                         frame->check != NULL
                         ? 0 : quo_thing_id (QUO_THING_MODEL, frame->verdict->model), title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                           QUO_HISTORY_MARGIN, y, width, frame->card_height, 6);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE,
                                    .opacity = 0.5f),
                           QUO_HISTORY_MARGIN, y, width, frame->card_height, 6);
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = style, .paint = QUO_PAINT_FILL),
                           QUO_HISTORY_MARGIN, y, 4, frame->card_height, 2);
  y += CARD_PADDING + 14;
  quo_scene_add_mark (frame->scene, QUO_PEN (.style = style, .width = 2.4f), looks[kind].mark,
                      QUO_HISTORY_MARGIN + CARD_PADDING + 6, y - 5, 11, 0);
  for (guint i = 0; i < card.n_title; i++, y += TITLE_LINE)
    quo_scene_add_text (frame->scene, QUO_PEN (.style = style, .font = QUO_FONT_TITLE),
                        QUO_HISTORY_MARGIN + CARD_PADDING + 20, y, card.title[i]);
  draw_lines (frame, card.sentence, card.n_sentence, QUO_STYLE_TEXT, card.line, &y);
  draw_lines (frame, card.notes, card.n_notes, QUO_STYLE_TEXT_MUTED, card.line, &y);
  guint more = quo_scene_get_n_items (frame->scene);
  draw_lines (frame, card.more, card.n_more, QUO_STYLE_TEXT_MUTED, card.line, &y);
  /* This paragraph is then the hint to select a model. */
  if (frame->blame == NULL && frame->view->content.model == 0)
    quo_scene_mark_controls (frame->scene, more);
  draw_lines (frame, card.basis, card.n_basis, QUO_STYLE_TEXT_MUTED, card.line, &y);
  quo_scene_end_group (frame->scene);
  add_show_message (frame, QUO_HISTORY_MARGIN + width - CARD_PADDING,
                    frame->card_y - frame->view->viewport.y + CARD_PADDING - 4);
  add_zoom (frame, QUO_HISTORY_MARGIN + width - CARD_PADDING, y - card.line / 2 - 1);
  add_steps (frame, y - card.line / 2 - 1);
}
