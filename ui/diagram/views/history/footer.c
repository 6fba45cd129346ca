/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a picture says about itself: the legend, the footnote and the warnings. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "history/classroom/classroom.h"

#define LEGEND_HEIGHT 22.0 /* with one line */
#define LINE_HEIGHT   14.0
#define LINES_MAX     3 /* of an entry */
#define SIGN_ROOM     11.0
#define ENTRY_GAP     25.0

static gboolean
has_outcome (const QuoHistoryFrame *frame, QuoOperationOutcome outcome)
{
  if (frame->excerpt != NULL)
    {
      quo_each (const QuoExcerptBar, bar, frame->excerpt->bars)
        if (frame->o->outcome[bar->operation] == outcome)
          return TRUE;
      return FALSE;
    }
  return !frame->view->content.hides_future
         && quo_outcome_index_count (&frame->self->by_call, outcome, 0, frame->o->n) > 0;
}

typedef enum
{
  ENTRY_ORDER,
  ENTRY_FAILED,
  ENTRY_UNKNOWN,
  N_ENTRIES
} LegendEntry;

/* Returns NULL if the legend does not need @entry. */
static const char *
describe_entry (const QuoHistoryFrame *frame, LegendEntry entry)
{
  if (entry == ENTRY_ORDER && quo_history_shows_order (frame))
    return quo_history_order_is_in_real_time (frame)
             ? _ ("linearization point")
             : _ ("position in an order that explains all results");
  if (entry == ENTRY_FAILED && has_outcome (frame, QUO_OUTCOME_REFUSED))
    return _ ("failed");
  if (entry == ENTRY_UNKNOWN && has_outcome (frame, QUO_OUTCOME_UNKNOWN))
    return _ ("no response; may have taken effect");
  return NULL;
}

static void
draw_sign (QuoScene *scene, LegendEntry entry, double x, double y)
{
  if (entry == ENTRY_ORDER)
    quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_GOOD, .paint = QUO_PAINT_FILL),
                        QUO_MARK_DOT, x, y, 9, 0);
  else if (entry == ENTRY_FAILED)
    quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .width = 1.8F), QUO_MARK_CROSS, x,
                        y, 8, 0);
  else
    quo_glyph_text (scene,
                    QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG,
                             .align = QUO_ALIGN_MIDDLE),
                    x, y, "?");
}

/* Places the entries in rows, and draws them if there is a @scene. Returns the legend's height. */
static double
place_legend (const QuoHistoryFrame *frame, QuoScene *scene)
{
  QuoMetrics *metrics = frame->self->metrics;
  double left = frame->gutter + QUO_HISTORY_MARGIN + 4, right = frame->width - 3;
  double top = frame->lanes_end + LEGEND_HEIGHT / 2 + 3 - frame->view->viewport.y;
  double x = left, drop = 0;

  for (LegendEntry entry = 0; entry < N_ENTRIES; entry++)
    {
      const char *text = describe_entry (frame, entry);

      if (text == NULL)
        continue;

      double width = SIGN_ROOM + quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, text);
      guint n_lines = 0;
      g_auto (GStrv) lines = quo_wrap_text (metrics, QUO_FONT_SMALL, text,
                                            MAX (right - left - SIGN_ROOM, 0), LINES_MAX, &n_lines);

      if (x > left && x + width > right)
        {
          x = left;
          drop += LINE_HEIGHT;
        }
      if (scene != NULL)
        draw_sign (scene, entry, x, top + drop);
      for (guint i = 0; scene != NULL && i < n_lines; i++)
        quo_glyph_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        x + SIGN_ROOM, top + drop + i * LINE_HEIGHT, lines[i]);
      x += width + ENTRY_GAP;
      drop += (n_lines - 1) * LINE_HEIGHT;
    }
  return x > left ? LEGEND_HEIGHT + drop : 0;
}

double
quo_history_legend_height (const QuoHistoryFrame *frame)
{
  gboolean needs_legend
    = frame->view->content.is_picture || quo_history_is_classroom (frame->self->history);

  if (!needs_legend || !quo_view_shows (frame->view, QUO_FIGURE_LEGEND))
    return 0;
  return place_legend (frame, NULL);
}

void
quo_history_draw_legend (QuoHistoryFrame *frame)
{
  if (frame->legend_height > 0)
    place_legend (frame, frame->scene);
}

/* A counter's wrong total can be checked only with the updates that are not drawn. */
static void
add_counter_sum (const QuoHistoryFrame *frame, GString *out)
{
  QuoHistory *history = frame->self->history;
  const QuoOperations *o = frame->o;
  guint32 read = frame->verdict->culprit;
  gint64 sum = 0;

  if (read >= o->n || o->kind[read] != QUO_OPERATION_READ
      || quo_history_object (history, o->key[read]) != QUO_OBJECT_COUNTER)
    return;
  for (guint32 i = 0; i < read; i++)
    {
      gboolean is_up = o->kind[i] == QUO_OPERATION_INCREMENT;
      gint64 amount = 1;
      QuoBox bar;

      if ((!is_up && o->kind[i] != QUO_OPERATION_DECREMENT) || o->key[i] != o->key[read]
          || o->outcome[i] != QUO_OUTCOME_OK || o->end[i] > o->call[read]
          || quo_history_bar (frame, i, &bar))
        continue;
      if (o->argument[i] != QUO_VALUE_NONE
          && !g_ascii_string_to_signed (quo_history_text (history, o->argument[i]), 10, G_MININT32,
                                        G_MAXINT32, &amount, NULL))
        return;
      sum += is_up ? amount : -amount;
    }

  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, sum);

  quo_sentences_append_printf (
    out, _ ("The other updates that completed before the wrong read add up to %s."), text);
}

/* Returns NULL if every operation is drawn, and to scale. */
char *
quo_history_footnote (const QuoHistoryFrame *frame)
{
  const QuoExcerpt *excerpt = frame->excerpt;
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = frame->o->n;

  if (frame->shows_cycle && frame->has_cycle)
    n = quo_history_cycle_length (frame);
  else if (excerpt != NULL)
    n = excerpt->bars->len;
  else if (frame->is_zoomed)
    n = frame->verdict->n_operations;
  if (n < frame->o->n && frame->is_zoomed)
    {
      g_string_printf (text, _ ("Operations shown: %u of %u, selected to explain the violation."),
                       n, frame->o->n);
      add_counter_sum (frame, text);
    }
  else if (excerpt != NULL && excerpt->omits_failures)
    g_string_printf (text, _ ("Operations shown: %u of %u. Failed operations are left out."), n,
                     frame->o->n);
  else if (excerpt != NULL && n < frame->o->n)
    g_string_printf (text,
                     g_array_index (excerpt->bars, QuoExcerptBar, n - 1).operation == n - 1
                       ? _ ("Operations shown: the first %u of %u.")
                       : _ ("Operations shown: %u of %u."),
                     n, frame->o->n);
  if (n < frame->o->n && quo_history_has_serial_order (frame) && frame->verdict->n_ignored > 0)
    {
      quo_sentences_append_printf (
        text,
        g_dngettext (GETTEXT_PACKAGE, "Not checked: %u operation that failed or has no result.",
                     "Not checked: %u operations that failed or have no result.",
                     frame->verdict->n_ignored),
        frame->verdict->n_ignored);
    }
  if (excerpt != NULL && !excerpt->is_to_scale && frame->self->has_times && frame->axis_height > 0)
    g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", _ ("Time is not to scale."));
  return text->len > 0 ? g_strdup (text->str) : NULL;
}

void
quo_history_report_omissions (QuoHistoryFrame *frame)
{
  g_autofree char *labels
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u operation has no room for its label",
                                    "%u operations have no room for their labels",
                                    frame->n_unlabelled),
                       frame->n_unlabelled);

  if (frame->n_unlabelled > 0)
    quo_scene_add_omission (frame->scene, labels);
  if ((frame->dropped & QUO_FIGURE_MODELS) != 0)
    quo_scene_add_omission (frame->scene, _ ("the hierarchy of models does not fit"));
  if ((frame->dropped & QUO_FIGURE_CARDS) != 0)
    quo_scene_add_omission (frame->scene, _ ("the card with the verdict does not fit"));
  /* A missing card must count as more omissions than a short one when a page is fitted. */
  if (frame->is_card_short || (frame->dropped & QUO_FIGURE_CARDS) != 0)
    quo_scene_add_omission (frame->scene, _ ("the details of the verdict do not fit"));
  if (frame->height > frame->view->viewport.height + QUO_HISTORY_MARGIN)
    quo_scene_add_omission (frame->scene, frame->shows_cycle && !frame->has_cycle
                                            ? _ ("the last steps of the cycle do not fit")
                                            : _ ("the lowest lanes do not fit"));
}
