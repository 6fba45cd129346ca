/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Places and draws the markers, the track and the findings of the timeline. */

#include "widget/timeline/scrubber-private.h"

#include "canvas/excerpt.h"
#include "document/selected-action.h"
#include "run/index.h"
#include "widget/common/label-direction.h"
#include "widget/common/snapshot.h"
#include "widget/common/tone.h"

static PangoLayout *
make_layout (QuoScrubber *self, const char *text, gboolean is_bold, double *ret_width)
{
  PangoLayout *layout = quo_sentence_layout_new (GTK_WIDGET (self), text);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();
  int width = 0, widest = (int) (LABEL_WIDTH * quo_text_scale ());

  pango_attr_list_insert (attributes, pango_attr_weight_new (is_bold ? PANGO_WEIGHT_BOLD
                                                                     : PANGO_WEIGHT_NORMAL));
  pango_layout_set_attributes (layout, attributes);
  pango_layout_get_pixel_size (layout, &width, NULL);
  /* A width would move a short text to its end in a layout from right to left. */
  if (width > widest)
    pango_layout_set_width (layout, widest * PANGO_SCALE);
  pango_layout_set_ellipsize (layout, PANGO_ELLIPSIZE_END);
  *ret_width = MIN (width, widest);
  return layout;
}

static Marker
make_marker (QuoScrubber *self, guint nth)
{
  const QuoTimeMark *mark = self->actions->pdata[nth];

  return (Marker){ nth, 1, round (quo_scrubber_x_at (self, mark->time) - TICK_ROOM / 2),
                   TICK_ROOM };
}

/* An action on a message often has the time of the operation that sends it, so the two may stand
 * side by side. */
static gboolean
has_room (QuoScrubber *self, const Marker *before, const Marker *marker)
{
  gboolean may_slide
    = action_of (self, before)->has_message || action_of (self, marker)->has_message;

  return marker->x >= before->x + (may_slide ? 0 : before->width);
}

/* Markers without room merge. The marker that is dragged is above the others. */
static void
place_markers (QuoScrubber *self)
{
  guint held = 0;

  g_array_set_size (self->markers, 0);
  for (guint i = 0; i < self->actions->len; i++)
    {
      Marker marker = make_marker (self, i);
      Marker *before = self->markers->len > 0
                         ? &g_array_index (self->markers, Marker, self->markers->len - 1)
                         : NULL;

      if (self->actions->pdata[i] == self->held
          || !is_in_range (self, action_of (self, &marker)->time))
        continue;
      if (before != NULL && !has_room (self, before, &marker))
        {
          before->n = i + 1 - before->first;
          continue;
        }
      if (before != NULL)
        marker.x = fmax (marker.x, before->x + before->width);
      g_array_append_val (self->markers, marker);
    }
  if (self->held != NULL && g_ptr_array_find (self->actions, self->held, &held))
    g_array_append_vals (self->markers, (Marker[]){ make_marker (self, held) }, 1);
}

static void
fill (GtkSnapshot *snapshot,
      GdkRGBA color,
      double x,
      double y,
      double width,
      double height,
      double radius)
{
  GskRoundedRect box;

  gsk_rounded_rect_init_from_rect (&box,
                                   &GRAPHENE_RECT_INIT ((float) x, (float) y, (float) width,
                                                        (float) height),
                                   (float) radius);
  gtk_snapshot_push_rounded_clip (snapshot, &box);
  gtk_snapshot_append_color (snapshot, &color, &box.bounds);
  gtk_snapshot_pop (snapshot);
}

static GdkRGBA
ink (QuoScrubber *self, QuoStyle style, float alpha)
{
  GdkRGBA color = quo_theme_rgba (self->theme, style, 0);

  color.alpha *= alpha;
  return color;
}

static GdkRGBA
paper (QuoScrubber *self)
{
  QuoColor color = quo_theme_get_rule (quo_theme_get (self->theme), QUO_STYLE_PANEL)->wash;

  return (GdkRGBA){ color.red, color.green, color.blue, 1 };
}

/* A tick has the colour of its client, and is wider if it stands for several actions. */
static void
draw_marker (QuoScrubber *self, GtkSnapshot *snapshot, const Marker *marker)
{
  const QuoTimeMark *mark = action_of (self, marker);
  GdkRGBA color = ink (self, mark->lacks_message ? QUO_STYLE_WARN : QUO_STYLE_TEXT, 1);
  int selected = quo_document_selected_action (self->document);
  double width = marker->n > 1 ? 8 : 4;

  if (marker->n == 1 && mark->tint != 0)
    {
      QuoColor tint
        = quo_theme_get_text (quo_theme_get (self->theme), QUO_STYLE_CLIENT, mark->tint);

      color = (GdkRGBA){ tint.red, tint.green, tint.blue, 1 };
    }
  color.alpha *= marker->n == 1 && mark->is_off ? 0.45F : 1;
  for (guint i = marker->first; i < marker->first + marker->n; i++)
    if (((const QuoTimeMark *) self->actions->pdata[i])->action == selected)
      fill (snapshot, ink (self, QUO_STYLE_SELECTION, 0.45F), marker->x - 1, 0, marker->width + 2,
            TICK_HEIGHT + 4, 3);
  fill (snapshot, color, marker->x + (marker->width - width) / 2, 2, width, TICK_HEIGHT, 1.5);
}

/* Writes @text below @time, unless a text in @taken, an array of ranges, is in the way. */
static void
draw_below (QuoScrubber *self,
            GtkSnapshot *snapshot,
            GArray *taken,
            QuoTime time,
            const char *text,
            QuoStyle style,
            gboolean ends_at_time)
{
  double x = quo_scrubber_x_at (self, time), width = 0;
  GdkRGBA color = ink (self, style, 1);

  for (guint i = 0; i < taken->len; i += 2)
    if (x + (ends_at_time ? 5 : 0) > g_array_index (taken, double, i)
        && x < g_array_index (taken, double, i + 1))
      {
        if (!ends_at_time)
          return;
        x = g_array_index (taken, double, i) - 6;
      }

  g_autoptr (PangoLayout) layout = make_layout (self, text, style == QUO_STYLE_BAD, &width);

  /* The cross of a violation and the diamond of a change stand at their times. */
  if (ends_at_time)
    x -= width / 2 - 5;
  x = CLAMP (x - (style == QUO_STYLE_BAD ? 6 : width / 2), 0,
             MAX (gtk_widget_get_width (GTK_WIDGET (self)) - width, 0));
  for (guint i = 0; i < taken->len; i += 2)
    if (x + width > g_array_index (taken, double, i) && x < g_array_index (taken, double, i + 1))
      return;
  g_array_append_vals (taken, ((double[]){ x - 10, x + width + 10 }), 2);
  quo_snapshot_text (snapshot, layout, x, track_y (self) + KNOB_RADIUS + 1, &color);
}

/* The verdict's violation is named first, then each other finding once. */
static void
draw_findings (QuoScrubber *self, GtkSnapshot *snapshot)
{
  g_autoptr (GArray) taken = g_array_new (FALSE, FALSE, sizeof (double));
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);

  for (int rank = -1; rank <= 2; rank++)
    for (guint i = 0; i < self->marks->len; i++)
      {
        const QuoTimeMark *mark = &g_array_index (self->marks, QuoTimeMark, i);
        gboolean is_bad = mark->tone == QUO_TONE_BAD;
        QuoStyle style = rank == 2 ? QUO_STYLE_TEXT_MUTED : quo_tone_style (mark->tone);

        if (mark->rank != rank || mark->action >= 0 || !is_in_range (self, mark->time))
          continue;
        fill (snapshot, ink (self, style, rank == 2 ? 0.6F : 1),
              round (quo_scrubber_x_at (self, mark->time)) - 1, track_y (self) + 3,
              rank == 2 ? 1 : 2, rank == 2 ? 3 : 6, 0);
        if (rank == 2 || mark->is_repeat || !g_hash_table_add (named, mark->label))
          continue;

        g_autofree char *text
          = g_strconcat (is_bad ? "✕ " : "", mark->brief != NULL ? mark->brief : mark->label, NULL);

        draw_below (self, snapshot, taken, mark->time, text, style, mark->ends_at_time);
      }
}

/* Where the run continues beyond a zoomed range, the track reaches the edge of the widget. */
static double
track_x (QuoScrubber *self, QuoTime time)
{
  double x = quo_scrubber_x_at (self, MIN (time, get_end (self)));

  return CLAMP (x, 0, get_span (self) + 2 * MARGIN);
}

/* A band behind the track shows when a fault is in effect. */
static void
draw_faults (QuoScrubber *self, GtkSnapshot *snapshot)
{
  QuoRun *run = quo_document_run (self->document);
  QuoTraceIndex *index = run != NULL ? quo_run_index (run) : NULL;
  guint n = 0;
  const QuoFaultSpan *const *spans = index != NULL ? quo_trace_faults (index, &n) : NULL;
  double shaded = 0;

  for (guint i = 0; i < n; i++)
    {
      double from = MAX (floor (track_x (self, spans[i]->from)), shaded);
      double to = ceil (track_x (self, spans[i]->to));

      if (to <= from || spans[i]->kind == QUO_FAULT_BREAKER)
        continue;
      fill (snapshot, ink (self, QUO_STYLE_TEXT_MUTED, 0.18F), from, track_y (self) - 7, to - from,
            14, 0);
      shaded = to;
    }
}

static void
draw_outlines (QuoScrubber *self, GtkSnapshot *snapshot)
{
  GdkRGBA color = ink (self, QUO_STYLE_ACCENT, 1);

  for (guint i = 0; self->outlined != NULL && i < self->outlined->len; i++)
    {
      QuoDrawnPeriod period = g_array_index (self->outlined, QuoDrawnPeriod, i);
      float from = floorf ((float) track_x (self, period.from)) - 2;
      float to = ceilf ((float) track_x (self, period.to)) + 2;

      if (period.to >= get_start (self) && period.from <= get_start (self) + get_length (self))
        quo_snapshot_outline (snapshot,
                              &GRAPHENE_RECT_INIT (from, (float) track_y (self) - 7, to - from, 14),
                              2, 1, &color);
    }
}

/* Outlines @periods (QuoDrawnPeriod) on the track, or nothing if that is NULL. */
void
quo_scrubber_outline (QuoScrubber *self, GArray *periods)
{
  if (periods == NULL && self->outlined == NULL)
    return;
  g_clear_pointer (&self->outlined, g_array_unref);
  self->outlined = periods != NULL ? g_array_copy (periods) : NULL;
  redraw (self);
}

void
quo_scrubber_hide_findings (QuoScrubber *self, gboolean hides)
{
  if (self->hides_findings != hides)
    redraw (self);
  self->hides_findings = hides;
}

static GskRenderNode *
draw_ground (QuoScrubber *self)
{
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  draw_faults (self, snapshot);
  fill (snapshot, ink (self, QUO_STYLE_TEXT_MUTED, 0.45F), track_x (self, 0), track_y (self) - 2,
        track_x (self, get_end (self)) - track_x (self, 0), 4, 2);
  draw_outlines (self, snapshot);
  place_markers (self);
  for (guint i = 0; i < self->markers->len; i++)
    draw_marker (self, snapshot, &g_array_index (self->markers, Marker, i));
  if (self->player == NULL && !self->hides_findings)
    draw_findings (self, snapshot);
  return gtk_snapshot_free_to_node (snapshot);
}

void
quo_scrubber_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoScrubber *self = QUO_SCRUBBER (widget);

  if (self->document == NULL)
    return;
  if (self->ground == NULL)
    self->ground = draw_ground (self);

  /* At whole pixels, the timeline is not repainted in most frames. */
  double x = round (track_x (self, quo_document_time (self->document)));
  double left = round (track_x (self, 0));
  double y = track_y (self), hole = KNOB_RADIUS - (gtk_widget_has_visible_focus (widget) ? 5 : 2.5);
  GdkRGBA accent = ink (self, QUO_STYLE_TIME_LINE, 1);

  gtk_snapshot_append_node (snapshot, self->ground);
  fill (snapshot, accent, left, y - 2, x - left, 4, 2);
  if (!is_in_range (self, quo_document_time (self->document)))
    return;
  fill (snapshot, accent, x - KNOB_RADIUS, y - KNOB_RADIUS, 2 * KNOB_RADIUS, 2 * KNOB_RADIUS,
        KNOB_RADIUS);
  fill (snapshot, paper (self), x - hole, y - hole, 2 * hole, 2 * hole, hole);
}
