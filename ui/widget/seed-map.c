/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/seed-map.h"

#include "run/run.h"
#include "widget/common/snapshot.h"
#include "widget/common/tone.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The width of a column of the histogram, and of the marks in it, px. */
#define CELL       8.0
#define BAD_SIZE   6.0
/* In seed order the marks form a strip of columns, px. */
#define STRIP      16.0f
#define COLUMN     2.0f
/* The least height of the failures in a column, px. */
#define LEAST      3.0f
/* A run without a verdict is a narrow bar. */
#define OPEN_WIDTH 2.0f
/* The height of the histogram, without its line of text, px. */
#define BARS       72.0
#define RING_WIDTH 2.0

typedef struct
{
  float x, y; /* the middle */
  float size;
  gboolean is_placed; /* nothing was measured in some runs */
} Mark;

struct _QuoSeedMap
{
  GtkWidget parent_instance;

  QuoSeeds *seeds;
  QuoThemeKind theme;
  guint64 shown; /* the seed whose run is open */
  int measure;   /* -1: in the order of the seeds */
  char *unit;
  int cursor;    /* which one the keyboard is at, or -1 */

  GArray *marks; /* of Mark, by seed; empty: to be placed anew */
  double lowest, highest;
};

G_DEFINE_FINAL_TYPE (QuoSeedMap, quo_seed_map, GTK_TYPE_WIDGET)

static guint activated_signal;

static guint
n_marks (QuoSeedMap *self)
{
  return self->seeds != NULL ? quo_seeds_n (self->seeds) : 0;
}

static guint
n_columns (double width)
{
  return MAX ((guint) (width / CELL), 1);
}

static void
place_in_order (QuoSeedMap *self)
{
  double span = gtk_widget_get_width (GTK_WIDGET (self)) - CELL;

  for (guint i = 0; i < self->marks->len; i++)
    g_array_index (self->marks, Mark, i) = (Mark){
      .x = (float) (CELL / 2 + (i + 0.5) * span / quo_seeds_n_wanted (self->seeds)),
      .y = STRIP / 2,
      .size = STRIP,
      .is_placed = TRUE,
    };
}

/* Columns from the lowest to the highest value; within a column the marks stand on
 * each other, smaller where the highest column would not fit. */
static void
place_by_value (QuoSeedMap *self)
{
  guint across = n_columns (gtk_widget_get_width (GTK_WIDGET (self)));
  g_autofree guint *heights = g_new0 (guint, across);
  g_autofree guint *columns = g_new0 (guint, self->marks->len + 1);
  guint most = 1;

  self->lowest = INFINITY;
  self->highest = -INFINITY;
  for (guint i = 0; i < self->marks->len; i++)
    {
      double value = quo_seeds_get (self->seeds, i)->values[self->measure];

      if (!isnan (value))
        {
          self->lowest = MIN (self->lowest, value);
          self->highest = MAX (self->highest, value);
        }
    }
  /* Failures first, so that they stand together at the bottom. */
  for (guint pass = 0; pass < 2 * self->marks->len; pass++)
    {
      guint i = pass % self->marks->len;
      const QuoSeed *seed = quo_seeds_get (self->seeds, i);
      double value = seed->values[self->measure];
      double range = self->highest - self->lowest;
      Mark *mark = &g_array_index (self->marks, Mark, i);

      if (isnan (value) || (seed->finding == NULL) != (pass >= self->marks->len))
        continue;
      mark->is_placed = TRUE;
      columns[i] = range > 0 ? (guint) ((value - self->lowest) / range
                                        * (across - 1) + 0.5)
                             : across / 2;
      mark->y = (float) heights[columns[i]]++;
      most = MAX (most, heights[columns[i]]);
    }

  double step = MIN (CELL, BARS / most);

  for (guint i = 0; i < self->marks->len; i++)
    {
      Mark *mark = &g_array_index (self->marks, Mark, i);

      mark->x = (float) ((columns[i] + 0.5) * CELL);
      mark->y = (float) (BARS - (mark->y + 0.5) * step);
      mark->size = (float) step;
    }
}

static void
place (QuoSeedMap *self)
{
  if (self->marks->len == n_marks (self))
    return;
  g_array_set_size (self->marks, n_marks (self));
  if (self->measure < 0)
    place_in_order (self);
  else
    place_by_value (self);
}

static void
redraw (QuoSeedMap *self)
{
  g_array_set_size (self->marks, 0);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static char *
describe (QuoSeedMap *self, guint nth)
{
  const QuoSeed *seed = quo_seeds_get (self->seeds, nth);
  const char *finding = seed->finding != NULL  ? seed->finding
                        : seed->reason != NULL ? seed->reason
                                               : _ ("all checks passed");
  g_autofree char *number = g_strdup_printf ("%" G_GUINT64_FORMAT, seed->seed);

  if (self->measure >= 0 && !isnan (seed->values[self->measure]))
    {
      g_autofree char *value = quo_amount_text (seed->values[self->measure], self->unit);

      return g_strdup_printf (_ ("Seed %s, %s: %s"), number, value, finding);
    }
  return g_strdup_printf (_ ("Seed %s: %s"), number, finding);
}

static void
speak (QuoSeedMap *self)
{
  g_autofree char *text = NULL;

  if (self->cursor < 0 || (guint) self->cursor >= n_marks (self))
    return;
  text = describe (self, (guint) self->cursor);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self),
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_MIN, 0.0,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_MAX,
                                  (double) n_marks (self) - 1,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_NOW,
                                  (double) self->cursor,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text, -1);
}

static int
mark_at (QuoSeedMap *self, double x, double y)
{
  int nearest = -1;
  double shortest = CELL;

  place (self);
  for (guint i = 0; i < self->marks->len; i++)
    {
      const Mark *mark = &g_array_index (self->marks, Mark, i);
      double distance = hypot (mark->x - x, self->measure < 0 ? 0 : mark->y - y);

      /* The strip has several seeds in a pixel, and the failures are the interesting ones. */
      if (self->measure < 0 && distance < CELL / 2
          && quo_seeds_get (self->seeds, i)->finding != NULL)
        distance -= CELL;
      if (mark->is_placed && distance < shortest)
        {
          shortest = distance;
          nearest = (int) i;
        }
    }
  return nearest;
}

static void
draw_ring (GtkSnapshot *snapshot, const Mark *mark, const GdkRGBA *color)
{
  float half = CELL / 2 + RING_WIDTH;

  quo_snapshot_outline (
    snapshot, &GRAPHENE_RECT_INIT (mark->x - half, mark->y - half, 2 * half, 2 * half),
    half, RING_WIDTH, color);
}

static void
draw_ends (QuoSeedMap *self, GtkSnapshot *snapshot)
{
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_TEXT_MUTED, 0);
  double ends[2] = { self->lowest, self->highest };

  for (guint i = 0; i < 2 && self->lowest <= self->highest; i++)
    {
      g_autofree char *text = quo_amount_text (ends[i], self->unit);
      g_autoptr (PangoLayout) layout
        = gtk_widget_create_pango_layout (GTK_WIDGET (self), text);
      int width = 0;

      pango_layout_get_pixel_size (layout, &width, NULL);
      quo_snapshot_text (snapshot, layout,
                         i == 0 ? 0 : gtk_widget_get_width (GTK_WIDGET (self)) - width,
                         BARS + 2, &color);
    }
}

typedef enum
{
  SHADE_FAILED,
  SHADE_ANOMALOUS,
  SHADE_OPEN,
  SHADE_PASSED,
  N_SHADES
} SeedShade;

static SeedShade
shade_of (const QuoSeed *seed)
{
  if (seed->result == QUO_TRIAL_FAILED)
    return SHADE_FAILED;
  if (seed->harm.anomalies != NULL)
    return SHADE_ANOMALOUS;
  return seed->result == QUO_TRIAL_PASSED ? SHADE_PASSED : SHADE_OPEN;
}

static GdkRGBA
shade_color (QuoSeedMap *self, SeedShade shade)
{
  static const QuoStyle styles[] = { QUO_STYLE_BAD, QUO_STYLE_WARN, QUO_STYLE_TEXT_MUTED, QUO_STYLE_GOOD };

  return quo_theme_rgba (self->theme, styles[shade], 0);
}

/* Divides a column among the seeds from @first to before @end, with the failures at the bottom. */
static void
draw_column (QuoSeedMap *self, GtkSnapshot *snapshot, guint first, guint end, float x, float width)
{
  guint counts[N_SHADES] = { 0 };
  guint n_left = end - first;
  float bottom = STRIP;

  for (guint i = first; i < end; i++)
    counts[shade_of (quo_seeds_get (self->seeds, i))]++;
  for (SeedShade k = 0; k < N_SHADES; k++)
    {
      if (counts[k] == 0)
        continue;

      GdkRGBA color = shade_color (self, k);
      float share = roundf (bottom * (float) counts[k] / (float) n_left);
      float height = MIN (MAX (share, LEAST), bottom);

      color.alpha *= k == SHADE_PASSED ? 0.35f : 1;
      bottom -= height;
      n_left -= counts[k];
      gtk_snapshot_append_color (snapshot, &color, &GRAPHENE_RECT_INIT (x, bottom, width, height));
    }
}

static void
draw_strip (QuoSeedMap *self, GtkSnapshot *snapshot)
{
  float span = (float) (gtk_widget_get_width (GTK_WIDGET (self)) - CELL);
  guint n_wanted = quo_seeds_n_wanted (self->seeds);
  guint per_column = (guint) ceilf (COLUMN * (float) n_wanted / MAX (span, COLUMN));

  for (guint first = 0; first < n_marks (self); first += per_column)
    {
      guint end = MIN (first + per_column, n_marks (self));
      float left = roundf (span * (float) first / (float) n_wanted);
      float right = roundf (span * (float) end / (float) n_wanted);

      draw_column (self, snapshot, first, end, (float) CELL / 2 + left, MAX (right - left, 1));
    }
}

static void
draw_histogram (QuoSeedMap *self, GtkSnapshot *snapshot)
{
  /* The runs that passed are drawn first, because a rare failure is enlarged over them. */
  for (guint pass = 0; pass < 2 * self->marks->len; pass++)
    {
      guint i = pass % self->marks->len;
      const Mark *mark = &g_array_index (self->marks, Mark, i);
      SeedShade shade = shade_of (quo_seeds_get (self->seeds, i));
      gboolean is_open = shade == SHADE_OPEN;
      float width = is_open ? OPEN_WIDTH : (float) BAD_SIZE;
      float top = floorf (mark->y - mark->size / 2), bottom = ceilf (mark->y + mark->size / 2);
      GdkRGBA color = shade_color (self, shade);

      if (!mark->is_placed || (shade == SHADE_PASSED) != (pass < self->marks->len))
        continue;
      if (shade <= SHADE_ANOMALOUS)
        top = MIN (top, (float) BARS - LEAST);
      gtk_snapshot_append_color (
        snapshot, &color,
        &GRAPHENE_RECT_INIT (floorf (mark->x - width / 2), top, width, bottom - top));
    }
}

static void
quo_seed_map_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoSeedMap *self = QUO_SEED_MAP (widget);
  GdkRGBA text = quo_theme_rgba (self->theme, QUO_STYLE_TEXT, 0);
  GdkRGBA accent = quo_theme_rgba (self->theme, QUO_STYLE_TIME_LINE, 0);
  int shown = self->seeds != NULL ? quo_seeds_find (self->seeds, self->shown) : -1;

  place (self);
  if (self->measure >= 0)
    draw_histogram (self, snapshot);
  else if (self->seeds != NULL)
    draw_strip (self, snapshot);
  if (shown >= 0 && g_array_index (self->marks, Mark, shown).is_placed)
    draw_ring (snapshot, &g_array_index (self->marks, Mark, shown), &text);
  if (self->cursor >= 0 && (guint) self->cursor < self->marks->len
      && gtk_widget_has_visible_focus (widget))
    draw_ring (snapshot, &g_array_index (self->marks, Mark, self->cursor), &accent);
  if (self->measure >= 0)
    draw_ends (self, snapshot);
}

static void
quo_seed_map_measure (GtkWidget *widget,
                      GtkOrientation orientation,
                      int for_size,
                      int *minimum,
                      int *natural,
                      int *minimum_baseline,
                      int *natural_baseline)
{
  QuoSeedMap *self = QUO_SEED_MAP (widget);

  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      *minimum = 10 * (int) CELL;
      *natural = 30 * (int) CELL;
    }
  else if (self->measure < 0)
    *minimum = *natural = (int) STRIP;
  else
    {
      g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (widget, "0");
      int height = 0;

      pango_layout_get_pixel_size (layout, NULL, &height);
      *minimum = *natural = (int) BARS + 2 + height;
    }
}

static void
quo_seed_map_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  redraw (QUO_SEED_MAP (widget));
}

static gboolean
quo_seed_map_query_tooltip (GtkWidget *widget,
                            int x,
                            int y,
                            gboolean is_keyboard,
                            GtkTooltip *tooltip)
{
  QuoSeedMap *self = QUO_SEED_MAP (widget);
  int nth = is_keyboard ? self->cursor : mark_at (self, x, y);
  g_autofree char *text = NULL;
  const Mark *mark;

  if (nth < 0 || (guint) nth >= n_marks (self))
    return FALSE;
  mark = &g_array_index (self->marks, Mark, nth);
  text = describe (self, (guint) nth);
  gtk_tooltip_set_text (tooltip, text);
  gtk_tooltip_set_tip_area (tooltip, &(GdkRectangle){ (int) (mark->x - CELL / 2),
                                                      (int) (mark->y - CELL / 2),
                                                      (int) CELL, (int) CELL });
  return TRUE;
}

static void
activate (QuoSeedMap *self, int nth)
{
  if (nth < 0 || (guint) nth >= n_marks (self))
    return;
  self->cursor = nth;
  speak (self);
  g_signal_emit (self, activated_signal, 0,
                 quo_seeds_get (self->seeds, (guint) nth)->seed);
}

static void
on_released (GtkGestureClick *gesture, int n_press, double x, double y, QuoSeedMap *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  activate (self, mark_at (self, x, y));
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoSeedMap *self)
{
  int across = (int) n_columns (gtk_widget_get_width (GTK_WIDGET (self)));
  int last = (int) n_marks (self) - 1;
  int step = 0;

  if ((state & gtk_accelerator_get_default_mod_mask ()) != 0 || last < 0)
    return GDK_EVENT_PROPAGATE;
  switch (keyval)
    {
    case GDK_KEY_Left:
      step = -1;
      break;
    case GDK_KEY_Right:
      step = 1;
      break;
    case GDK_KEY_Up:
      step = -across;
      break;
    case GDK_KEY_Down:
      step = across;
      break;
    case GDK_KEY_Home:
      step = -last;
      break;
    case GDK_KEY_End:
      step = last;
      break;
    case GDK_KEY_Return:
    case GDK_KEY_KP_Enter:
    case GDK_KEY_space:
      activate (self, self->cursor);
      return GDK_EVENT_STOP;
    default:
      return GDK_EVENT_PROPAGATE;
    }
  self->cursor = CLAMP (MAX (self->cursor, 0) + step, 0, last);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  speak (self);
  return GDK_EVENT_STOP;
}

static void
quo_seed_map_dispose (GObject *object)
{
  QuoSeedMap *self = QUO_SEED_MAP (object);

  quo_seed_map_set_seeds (self, NULL);
  g_clear_pointer (&self->unit, g_free);
  G_OBJECT_CLASS (quo_seed_map_parent_class)->dispose (object);
}

static void
quo_seed_map_finalize (GObject *object)
{
  g_array_unref (QUO_SEED_MAP (object)->marks);
  G_OBJECT_CLASS (quo_seed_map_parent_class)->finalize (object);
}

static void
quo_seed_map_class_init (QuoSeedMapClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_seed_map_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_seed_map_finalize;
  widget_class->snapshot = quo_seed_map_snapshot;
  widget_class->measure = quo_seed_map_measure;
  widget_class->size_allocate = quo_seed_map_size_allocate;
  widget_class->query_tooltip = quo_seed_map_query_tooltip;
  gtk_widget_class_set_css_name (widget_class, "seedmap");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_SLIDER);

  activated_signal = g_signal_new ("activated", G_TYPE_FROM_CLASS (klass),
                                   G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                   G_TYPE_NONE, 1, G_TYPE_UINT64);
}

static void
quo_seed_map_init (QuoSeedMap *self)
{
  GtkGesture *click = gtk_gesture_click_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->marks = g_array_new (FALSE, TRUE, sizeof (Mark));
  self->measure = -1;
  self->cursor = -1;
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Other seeds"),
                                  -1);
  g_signal_connect (click, "released", G_CALLBACK (on_released), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
}

/**
 * quo_seed_map_seeds:
 *
 * Returns: (transfer none) (nullable): what is drawn
 */
QuoSeeds *
quo_seed_map_seeds (QuoSeedMap *self)
{
  return self->seeds;
}

/**
 * quo_seed_map_set_seeds:
 * @seeds: (nullable): what is drawn, and grows
 */
void
quo_seed_map_set_seeds (QuoSeedMap *self, QuoSeeds *seeds)
{
  g_return_if_fail (QUO_IS_SEED_MAP (self));

  if (self->seeds == seeds)
    return;
  if (self->seeds != NULL)
    g_signal_handlers_disconnect_by_data (self->seeds, self);
  g_set_object (&self->seeds, seeds);
  self->cursor = -1;
  if (seeds != NULL)
    g_signal_connect_swapped (seeds, "changed", G_CALLBACK (redraw), self);
  gtk_widget_queue_resize (GTK_WIDGET (self));
  redraw (self);
}

/**
 * quo_seed_map_set_shown:
 * @seed: the one whose run is open; it gets a ring
 */
void
quo_seed_map_set_shown (QuoSeedMap *self, guint64 seed)
{
  g_return_if_fail (QUO_IS_SEED_MAP (self));

  self->shown = seed;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * quo_seed_map_set_measure:
 * @measure: which value puts the marks in order, or -1: the seed
 * @unit: (nullable): of the values
 */
void
quo_seed_map_set_measure (QuoSeedMap *self, int measure, const char *unit)
{
  g_return_if_fail (QUO_IS_SEED_MAP (self));

  self->measure = measure;
  g_free (self->unit);
  self->unit = g_strdup (unit);
  gtk_widget_queue_resize (GTK_WIDGET (self));
  redraw (self);
}

/**
 * quo_seed_map_set_theme:
 * @theme: what to paint with
 */
void
quo_seed_map_set_theme (QuoSeedMap *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_SEED_MAP (self));

  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}
