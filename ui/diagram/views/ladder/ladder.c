/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Consistency models from strong to weak, independent of the run: with their promises and their
 * costs under the spectrum's default workload, or with the questions that lead to them. */

#include "diagram/classes-private.h"

#include "advise/spectrum.h"
#include "base/data-path.h"
#include "base/gettext.h"
#include "diagram/shared/enlarge.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"

#include <math.h>

#define N_SEEDS 3
#define HEAD    34.0
#define FOOT    20.0
#define RAIL    64.0

/* In a narrower view, as on a phone, the costs stand under the names. */
#define BESIDE_MIN 480.0

static const struct
{
  QuoPattern pattern;
  const char *name;
  const char *promise;
} rungs[] = {
  { QUO_PATTERN_STRONG, N_ ("Linearizable"), N_ ("Behaves like one server") },
  { QUO_PATTERN_SEQUENTIAL, N_ ("Sequential"), N_ ("Everyone sees one order") },
  { QUO_PATTERN_CAUSAL, N_ ("Causal"), N_ ("Causes come before effects") },
  { QUO_PATTERN_EVENTUAL, N_ ("Eventual"), N_ ("Replicas agree in the end") },
  { QUO_PATTERN_WEAK, N_ ("Weak"), N_ ("No promise") },
};

static const struct
{
  QuoCost cost;
  const char *title;
} columns[] = {
  { QUO_COST_READ, N_ ("A read takes") },
  { QUO_COST_WRITE, N_ ("A write takes") },
  { QUO_COST_CUT, N_ ("Time blocked during a partition") },
  { QUO_COST_AGE, N_ ("The stalest read is behind by") },
};

typedef struct
{
  double figures[G_N_ELEMENTS (rungs)][G_N_ELEMENTS (columns)];
  QuoSpectrumLoad load;
  char *problem; /* why there are no figures, or NULL */
} Costs;

static gpointer
measure (gpointer data)
{
  static Costs costs;
  g_autofree char *path = quo_data_path ("advise/patterns.json");
  g_autoptr (GError) error = NULL;

  quo_spectrum_load_init (&costs.load);

  g_autoptr (QuoSpectrum) spectrum = quo_spectrum_new (path, &costs.load, &error);

  if (spectrum != NULL)
    quo_spectrum_measure (spectrum, N_SEEDS, NULL, NULL, NULL);
  else
    costs.problem = g_strdup (error->message);
  for (guint r = 0; r < G_N_ELEMENTS (rungs); r++)
    for (guint c = 0; c < G_N_ELEMENTS (columns); c++)
      {
        double value = spectrum != NULL
                         ? quo_spectrum_get (spectrum, rungs[r].pattern, columns[c].cost, NULL)
                         : NAN;

        /* A longer bar is always worse, so availability is turned around. */
        costs.figures[r][c] = columns[c].cost == QUO_COST_CUT ? 1 - value : value;
      }
  return &costs;
}

/* The costs are the same for every run, so they are measured once. */
static const Costs *
get_costs (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, measure, NULL);
}

static void
draw_column (QuoScene *scene, guint c, QuoBox box, gboolean is_stacked)
{
  const Costs *costs = get_costs ();
  double pitch = box.height / G_N_ELEMENTS (rungs), most = 1e-9;
  guint n = 0;
  g_auto (GStrv) lines
    = quo_wrap_text (quo_scene_get_metrics (scene), QUO_FONT_SMALL_STRONG, _ (columns[c].title),
                     box.width - (is_stacked ? 2.0 : 10.0), is_stacked ? 4 : 2, &n);

  for (guint i = 0; i < n; i++)
    quo_glyph_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG), box.x,
                    box.y + 3 - 14.0 * (n - i), lines[i]);
  for (guint r = 0; r < G_N_ELEMENTS (rungs); r++)
    most = fmax (most, costs->figures[r][c]);
  for (guint r = 0; r < G_N_ELEMENTS (rungs); r++)
    {
      double value = costs->figures[r][c], y = box.y + (r + (is_stacked ? 0.76 : 0.5)) * pitch;
      double width = value > 0 ? MAX ((box.width - 62) * value / most, 1) : 0;
      g_autofree char *text = quo_cost_format (columns[c].cost, value);
      g_autofree char *title
        = g_strdup_printf ("%s · %s: %s", _ (rungs[r].name), _ (columns[c].title), text);

      if (width > 0)
        quo_scene_add_rectangle (scene,
                                 QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                                          .tint = columns[c].cost == QUO_COST_AGE ? 1 : 2),
                                 box.x, y - 7, width, 14, MIN (width / 2, 2));
      quo_glyph_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .title = title),
                      box.x + width + (width > 0 ? 5 : 0), y, text);
    }
}

static void
draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  const Costs *costs = get_costs ();
  gboolean is_stacked = view->viewport.width < BESIDE_MIN;
  double rail = is_stacked ? 1 : RAIL, head = is_stacked ? HEAD + 24 : HEAD;
  double bottom = view->viewport.height - FOOT, pitch = (bottom - head) / G_N_ELEMENTS (rungs);
  double names = is_stacked ? rail + 12 : rail + 0.25 * view->viewport.width;
  double width = (view->viewport.width - names) / G_N_ELEMENTS (columns);
  double room = (is_stacked ? view->viewport.width : names) - rail - 16;
  QuoPen muted = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };
  g_autofree char *trip = quo_time_format_short (costs->load.round_trip, 3);
  g_autofree char *method = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "From separate simulations of %u replica. Between them, a message and "
                 "its reply take %s.",
                 "From separate simulations of %u replicas. Between them, a message and "
                 "its reply take %s.",
                 costs->load.n_nodes),
    costs->load.n_nodes, trip);

  for (guint r = 0; r < G_N_ELEMENTS (rungs); r++)
    {
      double y = head + (r + 0.5) * pitch, name = is_stacked ? y - 0.16 * pitch : y;

      quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), rail, y - pitch / 2 + 2,
                               view->viewport.width - rail - 1, pitch - 4, 7);
      quo_glyph_fit (scene,
                     QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                              .title = _ (rungs[r].promise)),
                     rail + 12, name - 7.5, _ (rungs[r].name), room);
      quo_glyph_fit (scene, &muted, rail + 12, name + 7.5, _ (rungs[r].promise), room);
    }
  for (guint c = 0; c < G_N_ELEMENTS (columns); c++)
    draw_column (scene, c, quo_glyph_box (names + c * width, head, width, bottom - head),
                 is_stacked);
  quo_glyph_fit (scene, &muted, rail, bottom + FOOT / 2,
                 costs->problem != NULL ? costs->problem : method, view->viewport.width - rail);
  if (is_stacked)
    return;
  muted.align = QUO_ALIGN_MIDDLE;
  quo_glyph_fit (scene, &muted, RAIL / 2 - 3, HEAD + 10, _ ("stronger"), RAIL - 6);
  quo_glyph_fit (scene, &muted, RAIL / 2 - 3, bottom - 10, _ ("weaker"), RAIL - 6);
  muted.head = muted.tail = QUO_HEAD_FILLED;
  quo_scene_add_line (scene, &muted, RAIL / 2 - 3, HEAD + 22, RAIL / 2 - 3, bottom - 22);
}

static gpointer
ladder_create (QuoRun *run, QuoMetrics *metrics)
{
  return NULL;
}

static void
ladder_prepare (gpointer data, const QuoView *view)
{
  get_costs ();
}

static void
ladder_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  *ret_width = view->viewport.width > 0 ? view->viewport.width : 1286;
  *ret_height = view->viewport.height > 0 ? view->viewport.height : 500;
}

static void
ladder_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  quo_staged_enlarge (data, view, scene, draw, (QuoPoint){ 790, 290 });
}

const QuoDiagramClass quo_ladder_diagram = {
  .id = "ladder",
  .title = N_ ("Ladder"),
  .summary = N_ ("Five consistency models with their promises and measured costs"),
  .is_offered = quo_diagram_is_always_offered,
  .create = ladder_create,
  .destroy = g_free,
  .prepare = ladder_prepare,
  .extent = ladder_extent,
  .draw = ladder_draw,
};

static void
draw_card (QuoScene *scene, QuoBox box, const char *title, const char *note)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG };
  QuoBox line = quo_glyph_box (box.x + 8, box.y + 18, box.width - 16, 14);

  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), box.x, box.y, box.width,
                           box.height, 7);
  line.y = (float) quo_wrap_draw (scene, &pen, title, line, 2) + 2;
  pen.font = QUO_FONT_SMALL;
  quo_wrap_draw (scene, &pen, note, line, (guint) MAX (1, (box.y + box.height - line.y + 10) / 14));
}

#define N_SETTINGS 3

/* The settings are excerpts from the code in advise/databases.json. */
static const struct
{
  const char *question, *explanation;
  const char *model, *data; /* for “yes” */
  const char *settings[N_SETTINGS][2];
} branches[] = {
  { N_ ("Must it be exact?"),
    N_ ("ACID, or never a stale read"),
    N_ ("Strong"),
    N_ ("Accounts, payments, stock"),
    { { "MongoDB", "w: \"majority\"" },
      { "", "readConcern(\"linearizable\")" },
      { "PostgreSQL", "SERIALIZABLE" } } },
  { N_ ("Does order matter?"),
    N_ ("Causes come before effects"),
    N_ ("Causal"),
    N_ ("Carts, wish lists"),
    { { "MongoDB", "w: \"majority\"" },
      { "", "readConcern(\"majority\")" },
      { "", "causalConsistency: true" } } },
  { N_ ("Must it stay available?"),
    N_ ("Even in a partition"),
    N_ ("Eventual"),
    N_ ("Reviews, activity feeds"),
    { { "MongoDB", "readPref(\"secondaryPreferred\")" },
      { "Cassandra", "CONSISTENCY LOCAL_ONE" } } },
};

/* Draws the questions in a column that begins with @box, and their models @gap to its right. */
static void
draw_branches (QuoScene *scene, QuoBox box, double gap, double pitch)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .head = QUO_HEAD_FILLED };
  double left = box.x, y = box.y, width = box.width, height = box.height;
  double right = left + width + gap;

  for (guint r = 0; r < G_N_ELEMENTS (branches); r++)
    {
      draw_card (scene, quo_glyph_box (left, y, width, height), _ (branches[r].question),
                 _ (branches[r].explanation));
      quo_scene_add_line (scene, &pen, right - gap, y + height / 2, right - 2, y + height / 2);
      quo_glyph_text (scene, &pen, right - gap / 2 - 10, y + height / 2 - 10, _ ("yes"));
      draw_card (scene, quo_glyph_box (right, y, width, height), _ (branches[r].model),
                 _ (branches[r].data));
      quo_scene_add_line (scene, &pen, left + 24, y + height, left + 24, y + pitch - 2);
      quo_glyph_text (scene, &pen, left + 32, y + (height + pitch) / 2, _ ("no"));
      y += pitch;
    }
  quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG), left + 8, y + 8,
                 _ ("Weigh speed against staleness"), 2 * width + gap - 8);
}

static void
draw_tree (gpointer data, const QuoView *view, QuoScene *scene)
{
  gboolean is_narrow = view->viewport.width < BESIDE_MIN;
  double gap = is_narrow ? 30 : 70, width = MIN ((view->viewport.width - gap) / 2 - 1, 230);
  double pitch = MIN ((view->viewport.height - 20) / 3, is_narrow ? 100 : 76);

  draw_branches (scene,
                 quo_glyph_box ((view->viewport.width - gap) / 2 - width,
                                (view->viewport.height - 3 * pitch - 16) / 2, width,
                                MIN (pitch - 16, is_narrow ? 76 : 44)),
                 gap, pitch);
}

static void
tree_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  quo_staged_enlarge (data, view, scene, draw_tree, (QuoPoint){ 540, 240 });
}

const QuoDiagramClass quo_decision_tree_diagram = {
  .id = "decision-tree",
  .title = N_ ("Decision Tree"),
  .summary = N_ ("Three questions that lead to a consistency model"),
  .is_offered = quo_diagram_is_always_offered,
  .create = ladder_create,
  .destroy = g_free,
  .extent = ladder_extent,
  .draw = tree_draw,
};

/* Lists the settings of a branch in lines of 15 px, the first of which is centred on @y. */
static void
draw_settings (QuoScene *scene, guint branch, double x, double y, double width)
{
  const double indent = 78;

  for (guint i = 0; i < N_SETTINGS && branches[branch].settings[i][0] != NULL; i++)
    {
      const char *const *setting = branches[branch].settings[i];

      if (*setting[0] != '\0')
        quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG), x,
                       y + 15.0 * i, setting[0], indent - 4);
      quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL), x + indent,
                     y + 15.0 * i, setting[1], width - indent);
    }
}

/* A narrow view omits the questions, and puts the settings under their model. */
static void
draw_settings_tree (gpointer data, const QuoView *view, QuoScene *scene)
{
  const double gap = 44, column = 220, listed = 290, whole = 2 * column + gap + 14 + listed;
  gboolean is_narrow = view->viewport.width < whole;
  double pitch
    = is_narrow ? MIN (view->viewport.height / 3, 84) : MIN ((view->viewport.height - 20) / 3, 76);
  double width = MIN (view->viewport.width - 2, 400),
         left = (view->viewport.width - (is_narrow ? width : whole)) / 2;
  double top = (view->viewport.height - 3 * pitch - (is_narrow ? 0 : 16)) / 2;

  if (!is_narrow)
    draw_branches (scene, quo_glyph_box (left, top, column, MIN (pitch - 16, 46)), gap, pitch);
  for (guint r = 0; r < G_N_ELEMENTS (branches); r++)
    {
      double y = top + r * pitch;

      if (!is_narrow)
        {
          draw_settings (scene, r, left + whole - listed, y + 8, listed);
          continue;
        }
      quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), left, y + 1, width,
                               pitch - 4, 7);
      quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG), left + 8,
                     y + 13, _ (branches[r].model), width - 16);
      draw_settings (scene, r, left + 8, y + 30, width - 10);
    }
}

static void
settings_tree_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  quo_staged_enlarge (data, view, scene, draw_settings_tree, (QuoPoint){ 800, 240 });
}

const QuoDiagramClass quo_settings_tree_diagram = {
  .id = "settings-tree",
  .title = N_ ("Decision Tree"),
  .summary = N_ ("Three consistency models, with database settings for each"),
  .is_offered = quo_diagram_is_always_offered,
  .create = ladder_create,
  .destroy = g_free,
  .extent = ladder_extent,
  .draw = settings_tree_draw,
};
