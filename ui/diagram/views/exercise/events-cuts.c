/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cuts of a typed diagram. Each of several has a colour, a dash and a number at both ends, and
 * they cross only where their events require it. Sizes are in px. */

#include "diagram/views/exercise/events-cuts.h"

#include "base/gettext.h"
#include "diagram/shared/glyphs.h"

#include <math.h>

#define CLEARANCE 5.0 /* between a cut and a pill */

typedef struct
{
  const QuoEventsLayout *layout;
  guint32 shown; /* a bit for each cut */
  QuoScene *scene;
  GArray *taken;
} CutsPainting;

static gboolean
is_shown (guint32 shown, guint cut)
{
  return (shown & 1U << cut) != 0;
}

/* The tints are magenta, teal, brown and olive, which are unlike those of the first processes. The
 * dashes tell cuts apart on paper. */
static QuoPen
choose_pen (const QuoTypedEvents *events, guint cut)
{
  static const guint tints[] = { 7, 6, 5, 9 };
  static const QuoDash dashes[] = { QUO_DASH_DASHED, QUO_DASH_DOTTED, QUO_DASH_SOLID };
  QuoPen pen = { .style = QUO_STYLE_TEXT,
                 .paint = QUO_PAINT_STROKE,
                 .dash = dashes[cut % G_N_ELEMENTS (dashes)],
                 .width = 1.5F };

  G_STATIC_ASSERT (G_N_ELEMENTS (tints) * G_N_ELEMENTS (dashes) >= QUO_TYPED_CUTS_MAX);
  if (events->n_cuts > 1)
    {
      pen.style = QUO_STYLE_SOLID;
      pen.tint = tints[cut % G_N_ELEMENTS (tints)];
      pen.width = 2;
    }
  return pen;
}

/* Whether @cut turns above @other on their way down to @process. Of two cuts that turn the same way,
 * the one in front turns first, so that they do not cross. */
static gboolean
turns_above (const QuoEventsLayout *layout, guint cut, guint other, guint process)
{
  const double *own = layout->cut_x[cut], *others = layout->cut_x[other];
  gboolean goes_left = own[process] < own[process - 1];

  if (goes_left != (others[process] < others[process - 1]))
    return goes_left;
  return goes_left == (own[process - 1] < others[process - 1]);
}

/* Returns how far down the gap above @process the @cut turns, from 0 to 1. */
static double
find_level (const CutsPainting *self, guint cut, guint process)
{
  guint n_above = 0, n_shown = 1;

  for (guint i = 0; i < self->layout->events->n_cuts; i++)
    if (i != cut && is_shown (self->shown, i))
      {
        n_above += turns_above (self->layout, i, cut, process) ? 1 : 0;
        n_shown++;
      }
  return (n_above + 0.5) / n_shown;
}

/* A cut runs straight past the stamps of each lane, and curves between the lanes. */
static void
draw_cut (const CutsPainting *self, guint cut)
{
  const QuoEventsLayout *layout = self->layout;
  guint n_processes = layout->events->n_processes;
  g_autofree char *title = g_strdup_printf (_ ("Cut %s"), layout->events->cuts[cut].name);
  QuoPen pen = choose_pen (layout->events, cut);
  double x = layout->cut_x[cut][0], y = layout->top - layout->margin;

  pen.title = title;
  for (guint process = 1; process < n_processes; process++)
    {
      double next = layout->cut_x[cut][process];
      double from = quo_events_layout_lane (layout, process - 1) + layout->margin;
      double to = quo_events_layout_lane (layout, process) - layout->margin;
      double turn = from + find_level (self, cut, process) * (to - from);
      double half = fmin (turn - from, to - turn);
      QuoBox middle
        = quo_glyph_box (fmin (x, next) - 1, turn - CLEARANCE, fabs (next - x) + 2, 2 * CLEARANCE);

      if (self->shown != 1U << cut)
        half = fmin (half, QUO_TYPED_CUT_LEVEL / 2);
      from = turn - half;
      to = turn + half;
      quo_scene_add_line (self->scene, &pen, x, y, x, from);
      quo_scene_add_curve (self->scene, &pen,
                           (QuoPoint[]){ quo_glyph_point (x, from), quo_glyph_point (x, to),
                                         quo_glyph_point (next, from),
                                         quo_glyph_point (next, to) });
      g_array_append_val (self->taken, middle);
      x = next;
      y = to;
    }
  quo_scene_add_line (self->scene, &pen, x, y, x,
                      quo_events_layout_lane (layout, n_processes - 1) + layout->margin);
}

static void
draw_number (const CutsPainting *self, guint cut, double x, double y)
{
  double radius = QUO_TYPED_CUT_LABEL / 2 - 1;
  char number[16];

  g_snprintf (number, sizeof number, "%u", cut + 1);
  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                                    .tint = choose_pen (self->layout->events, cut).tint),
                           x - radius, y - radius, 2 * radius, 2 * radius, 4);
  quo_glyph_text (self->scene,
                  QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  x, y, number);
}

static void
label_cut (const CutsPainting *self, guint cut)
{
  const QuoEventsLayout *layout = self->layout;
  double x = layout->cut_x[cut][layout->events->n_processes - 1];
  double y = layout->height - QUO_TYPED_CUT_LABEL / 2;

  if (layout->events->n_cuts > 1)
    {
      draw_number (self, cut, layout->cut_x[cut][0], QUO_TYPED_CUT_LABEL / 2);
      draw_number (self, cut, x, y);
      return;
    }

  const char *label = C_ ("diagram", "cut");
  double half = quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, label) / 2 + 1;

  quo_glyph_text (self->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  CLAMP (x, half, layout->width - half), y, label);
}

/* Draws the cuts that have a bit in @shown, and adds a QuoBox to @taken for each of their curves. */
void
quo_events_draw_cuts (const QuoEventsLayout *layout, guint32 shown, QuoScene *scene, GArray *taken)
{
  CutsPainting self = { layout, shown, scene, taken };

  for (guint i = 0; i < layout->events->n_cuts; i++)
    if (is_shown (shown, i))
      {
        draw_cut (&self, i);
        label_cut (&self, i);
      }
}

/* Returns: (transfer full) (nullable): a label such as “breaks cut 3”, if any of the cuts in @shown
 *   contains the receipt of @message, but not its send */
char *
quo_events_name_broken_cuts (const QuoTypedEvents *events,
                             guint32 shown,
                             const QuoTypedMessage *message)
{
  g_autoptr (GString) numbers = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < events->n_cuts; i++)
    if (is_shown (shown, i)
        && quo_events_find_crossing (events, &events->cuts[i], message) == QUO_CROSSING_ORPHAN)
      g_string_append_printf (numbers, "%s%u", n++ > 0 ? ", " : "", i + 1);
  if (n == 0)
    return NULL;
  if (events->n_cuts == 1)
    /* Translators: the label of a message that makes a cut inconsistent. */
    return g_strdup (_ ("breaks the cut"));
  /* Translators: %s is the numbers of the cuts that a message makes inconsistent. */
  return g_strdup_printf (ngettext ("breaks cut %s", "breaks cuts %s", n), numbers->str);
}
