/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/advice/strategy-map.h"

#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "scene/words.h"

#define MARGIN       24.0
#define GAP          14.0
#define PADDING      12.0
#define LINE         18.0
#define WHY_MAX      3
#define PROSE_MAX 12
/* Column widths without and with the databases' settings, px. */
#define COLUMN_BRIEF 128.0
#define COLUMN_FULL  330.0

enum
{
  STRONG,
  CAUSAL,
  EVENTUAL,
  WEAK,
  N_COLUMNS
};

static const char * const titles[] = {
  N_("Strong"), N_("Causal"), N_("Eventual"), N_("Weak")
};

typedef struct
{
  QuoStrategy        *strategy;
  const QuoDatabases *databases; /* NULL: names and models only */
  QuoScene           *scene;
  QuoMetrics         *metrics;
  double              width;     /* of a column */
} Frame;

static guint
column_of (QuoEnd end)
{
  if (end <= QUO_END_SEQUENTIAL)
    return STRONG;
  if (end <= QUO_END_CAUSAL_MERGED)
    return CAUSAL;

  return end == QUO_END_BEST_EFFORT ? WEAK : EVENTUAL;
}

/* Returns: the baseline below the text */
static double
draw_lines (const Frame *frame,
            const char  *text,
            QuoFont      font,
            QuoStyle     style,
            guint        n_max,
            double       x,
            double       y)
{
  quo_scene_say (frame->scene, text);
  return quo_wrap_draw (frame->scene, QUO_PEN (.style = style, .font = font), text,
                        (QuoBox) { x, y, frame->width - 2 * PADDING, LINE }, n_max);
}

/* Draws a setting in full, because people copy it. Returns the baseline below it. */
static double
draw_code (const Frame *frame,
           const char  *text,
           double       x,
           double       y)
{
  double letter = quo_metrics_get_width (frame->metrics, QUO_FONT_MONO, 0, "m");
  glong n_max = MAX (1, (glong) ((frame->width - 2 * PADDING) / letter));

  quo_scene_say (frame->scene, text);
  while (*text != 0)
    {
      const char *end = text, *blank = NULL;
      g_autofree char *line = NULL;

      for (glong n = 0; n < n_max && *end != 0; n++, end = g_utf8_next_char (end))
        if (*end == ' ')
          blank = end;
      if (*end != 0 && blank != NULL && blank > text)
        end = blank;
      line = g_strndup (text, (gsize) (end - text));
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_MONO), x, y,
                          line);
      y += LINE;
      text = *end == ' ' ? end + 1 : end;
    }

  return y;
}

/* Returns: the baseline below the last text */
static double
draw_texts (const Frame       *frame,
            const QuoDataKind *kind,
            double             x,
            double             y)
{
  const QuoDatabase *database = NULL;
  QuoNeed need = quo_answers_need (&kind->answers);
  g_autofree char *verdict = NULL;
  g_autofree char *alternative = NULL;
  QuoAdvice advice;

  y = draw_lines (frame, quo_strategy_translate (kind->name), QUO_FONT_STRONG,
                  QUO_STYLE_TEXT_STRONG, 2, x, y);
  y = draw_lines (frame, kind->is_decided ? _(quo_end_spec (kind->end)->title)
                                          : _("not decided"),
                  QUO_FONT_SMALL, kind->is_decided ? QUO_STYLE_ACCENT : QUO_STYLE_WARN, 1,
                  x, y);
  if (frame->databases == NULL)
    return y;
  if (kind->why != NULL)
    y = draw_lines (frame, quo_strategy_translate (kind->why), QUO_FONT_SMALL,
                    QUO_STYLE_TEXT_MUTED, WHY_MAX, x, y);
  database = quo_strategy_find_database (frame->strategy, kind, frame->databases, NULL);
  if (database == NULL)
    return y;
  advice = quo_database_advise (database, &need);
  verdict = quo_advice_verdict (&advice);
  y = draw_lines (frame, database->name, QUO_FONT_SMALL_STRONG, QUO_STYLE_TEXT, 1, x,
                  y + 4);
  if (advice.lack != QUO_LACK_NOTHING)
    y = draw_lines (frame, verdict, QUO_FONT_SMALL, QUO_STYLE_WARN, PROSE_MAX, x, y);
  if ((alternative = quo_advice_describe_alternative (&advice)) != NULL)
    y = draw_lines (frame, alternative, QUO_FONT_SMALL, QUO_STYLE_TEXT_MUTED, PROSE_MAX, x, y + 4);
  for (guint i = 0; advice.recipe->settings[i] != NULL; i++)
    {
      const QuoSetting *setting = advice.recipe->settings[i];
      g_auto (GStrv) lines = g_strsplit (setting->setting, "\n", -1);
      g_autofree char *step = g_strjoin (
        ": ", quo_recipe_step_title (advice.recipe, setting),
        setting->remark != NULL ? quo_database_prose (setting->remark) : NULL, NULL);

      y = draw_lines (frame, step, QUO_FONT_SMALL, QUO_STYLE_TEXT_MUTED, PROSE_MAX, x, y + 4);
      for (guint j = 0; lines[j] != NULL; j++)
        y = lines[j][0] != 0 ? draw_code (frame, lines[j], x, y) : y + LINE;
    }

  return draw_lines (frame, quo_database_prose (database->on_failover), QUO_FONT_SMALL,
                     QUO_STYLE_TEXT_MUTED, PROSE_MAX, x, y + 4);
}

/* Returns: y below the card */
static double
draw_kind (const Frame       *frame,
           const QuoDataKind *kind,
           double             x,
           double             y)
{
  g_autoptr (QuoScene) trial = quo_scene_new (frame->metrics);
  Frame measured = *frame;
  double bottom;

  measured.scene = trial;
  bottom = draw_texts (&measured, kind, 0, y + PADDING + 10) - LINE + PADDING;
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL), x, y,
                           frame->width, bottom - y, 6);
  quo_scene_say (frame->scene, "");
  draw_texts (frame, kind, x + PADDING, y + PADDING + 10);

  return bottom;
}

/* Returns: the baseline below */
static double
draw_title (const Frame *frame,
            double       width)
{
  const char *summary = quo_strategy_summary (frame->strategy);
  Frame wide = *frame;
  double y = MARGIN + 12;

  wide.width = width;
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE),
                      MARGIN, y, quo_strategy_title (frame->strategy));
  if (summary[0] != 0)
    y = draw_lines (&wide, summary, QUO_FONT_BODY, QUO_STYLE_TEXT_MUTED, 2, MARGIN,
                    y + 24) - LINE;

  return y + 30;
}

/**
 * quo_strategy_map_draw:
 * @strategy: a strategy
 * @databases: (nullable): the table, when the settings are to be shown too
 * @scene: is filled
 *
 * Draws each kind of data as a card, in columns from strong to weak. Without
 * @databases the picture has no title, and is small.
 */
void
quo_strategy_map_draw (QuoStrategy        *strategy,
                       const QuoDatabases *databases,
                       QuoScene           *scene)
{
  Frame frame = { strategy, databases, scene, quo_scene_get_metrics (scene),
                  databases != NULL ? COLUMN_FULL : COLUMN_BRIEF };
  guint n_used = 0;
  double x = MARGIN, top = MARGIN + 8, bottom = 0;
  gboolean is_used[N_COLUMNS] = { FALSE };

  g_return_if_fail (strategy != NULL && scene != NULL);

  quo_scene_clear (scene);
  quo_scene_set_title (scene, quo_strategy_title (strategy));
  for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
    is_used[column_of (quo_strategy_kind (strategy, i)->end)] = TRUE;
  for (guint c = 0; c < N_COLUMNS; c++)
    n_used += is_used[c];
  if (databases != NULL)
    top = draw_title (&frame, MAX (1, n_used) * (frame.width + GAP) - GAP);
  for (guint c = 0; c < N_COLUMNS; c++)
    {
      double y = top + 14;

      if (!is_used[c])
        continue;
      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                   .font = QUO_FONT_SMALL_STRONG),
                          x, top, _(titles[c]));
      for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
        if (column_of (quo_strategy_kind (strategy, i)->end) == c)
          y = draw_kind (&frame, quo_strategy_kind (strategy, i), x, y) + GAP;
      bottom = MAX (bottom, y);
      x += frame.width + GAP;
    }
  quo_scene_set_size (scene, MAX (x - GAP, 200) + MARGIN, MAX (bottom - GAP, top) + MARGIN);
}
