/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The crashes, partitions and cut links that hold an update up. */

#include "diagram/views/spread/spread-private.h"

#include "base/gettext.h"

#include <math.h>

#define LISTED_MAX 5
#define LINE       18.0
#define SIGN_WIDTH 22.0
#define PERIOD_MIN 6.0 /* px */

/* Whether @fault has blocked links between the update's origin and @time. */
static gboolean
is_obstacle (const QuoSpread *self, const QuoFaultSpan *fault, QuoTime time)
{
  return (fault->kind & QUO_FAULTS_BLOCKING) != 0 && self->rounds->contacts->len > 0
         && fault->from <= time && fault->to > self->rounds->start;
}

static const char *
name_kinds (guint kinds)
{
  return (kinds & QUO_FAULTS_SPLITTING) != 0 ? _ ("partition") : _ ("link cut");
}

/* Returns what a legend calls the periods that have begun, or NULL if there are none. */
const char *
quo_spread_partitions_name (const QuoSpreadFrame *frame)
{
  guint n = 0, kinds = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (frame->self->index, &n);

  for (guint i = 0; i < n; i++)
    if (is_obstacle (frame->self, faults[i], frame->time))
      kinds |= faults[i]->kind;
  return kinds != 0 ? name_kinds (kinds) : NULL;
}

/* Tints the periods of partitions and cuts in @area, above a dashed line for each. */
void
quo_spread_draw_partitions (const QuoSpreadFrame *frame,
                            QuoBox area,
                            QuoSpreadScale scale,
                            gconstpointer data)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (frame->self->index, &n);
  double tinted = area.x, right = area.x + area.width;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  for (guint i = 0; i < n; i++)
    {
      if (!is_obstacle (frame->self, faults[i], frame->time)
          || scale (data, faults[i]->from) >= right)
        continue;

      double from = fmax (scale (data, faults[i]->from), area.x);
      double to
        = fmin (fmax (scale (data, MIN (faults[i]->to, frame->time)), from + PERIOD_MIN), right);
      g_autofree char *title = quo_fault_span_label (faults[i], frame->self->trace);
      QuoBandMark line
        = { .ink = { .id = quo_thing_id (QUO_THING_EVENT, faults[i]->begin), .title = title },
            .kind = QUO_LANE_CUT,
            .across = area.y + area.height,
            .from = from,
            .to = to };

      tinted = fmax (tinted, from);
      if (to > tinted)
        quo_glyph_shading (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.1F),
                           tinted, area.y, to - tinted, area.height);
      tinted = fmax (tinted, to);
      quo_mark_band (&(QuoNotation){ frame->scene, frame->self->metrics, TRUE, 11 }, &line);
    }
}

static char *
add_rounds (const QuoSpreadFrame *frame, const QuoFaultSpan *fault, const char *label)
{
  const QuoRounds *rounds = frame->self->rounds;
  guint first = quo_rounds_at (rounds, fault->from);

  if (fault->to > frame->time)
    return g_strdup_printf (_ ("%s, from round %u"), label, first);

  /* A fault no longer holds at the time at which it ends. */
  guint last = quo_rounds_at (rounds, MAX (fault->to - 1, fault->from));

  if (last == first)
    return g_strdup_printf (_ ("%s, in round %u"), label, first);
  return g_strdup_printf (_ ("%s, rounds %u to %u"), label, first, last);
}

/* Appends the nodes on the side of @first, with ranges for those that follow each other. */
static void
append_side (const QuoSpread *self, const guint32 *sides, guint first, GString *out)
{
  char buffer[32];

  g_string_append (out, quo_trace_label (self->trace, first, buffer) + self->prefix);
  for (guint node = first + 1; node < self->n_nodes; node++)
    {
      gboolean continues = sides[node - 1] == sides[node];
      gboolean is_continued = node + 1 < self->n_nodes && sides[node + 1] == sides[node];

      if (sides[node] == sides[first] && !(continues && is_continued))
        g_string_append_printf (out, "%s%s", continues ? "–" : ", ",
                                quo_trace_label (self->trace, node, buffer) + self->prefix);
    }
}

/* Where the tree has only the numbers of the nodes, so has a partition: "1–8 | 9–16". */
static char *
label_fault (const QuoSpread *self, const QuoFaultSpan *fault)
{
  if (fault->kind != QUO_FAULT_PARTITION || self->prefix == 0
      || self->n_nodes > QUO_SPREAD_PLACES_MAX)
    return quo_fault_span_label (fault, self->trace);

  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);
  GString *text = g_string_new (name_kinds (fault->kind));

  for (guint node = 0; node < self->n_nodes; node++)
    if (g_hash_table_add (listed, GUINT_TO_POINTER (fault->sides[node])))
      append_side (self, fault->sides, node, g_string_append (text, node > 0 ? " | " : " "));
  return g_string_free (text, FALSE);
}

static void
draw_entry (const QuoSpreadFrame *frame, const QuoFaultSpan *fault, QuoPoint at, double room)
{
  g_autofree char *label = label_fault (frame->self, fault);
  g_autofree char *text = add_rounds (frame, fault, label);

  if (fault->kind == QUO_FAULT_CRASH)
    quo_mark_symbol (&(QuoNotation){ frame->scene, frame->self->metrics, .size = 9 },
                     QUO_SYMBOL_CRASH, (QuoInk){ 0 }, quo_glyph_point (at.x + 8, at.y));
  else
    quo_scene_add_line (frame->scene, QUO_SPREAD_CUT_PEN, at.x, at.y, at.x + 16, at.y);
  if (fault->kind != QUO_FAULT_CRASH && quo_glyph_width (frame->scene, QUO_FONT_SMALL, text) > room)
    {
      g_free (text);
      text = add_rounds (frame, fault, name_kinds (fault->kind));
    }
  quo_glyph_fit (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL),
                 at.x + SIGN_WIDTH, at.y, text, room);
}

/* Lists the partitions and the crashes at the bottom of @card, each if there are few. Returns the
 * height that they take, which does not change while the run plays. */
double
quo_spread_list_faults (const QuoSpreadFrame *frame, QuoBox card)
{
  const QuoSpread *self = frame->self;
  guint n = 0, n_obstacles = 0, n_crashes = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);
  double n_lines = fmin (card.height / 4 / LINE, LISTED_MAX);

  for (guint i = 0; i < n; i++)
    {
      n_obstacles += is_obstacle (self, faults[i], QUO_TIME_MAX) ? 1 : 0;
      n_crashes += faults[i]->kind == QUO_FAULT_CRASH;
    }
  if (n_obstacles > n_lines)
    n_obstacles = 0;
  if (n_obstacles + n_crashes > n_lines)
    n_crashes = 0;

  double height = LINE * (n_obstacles + n_crashes), y = card.y + card.height - height + 4;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  for (guint i = 0; i < n && faults[i]->from <= frame->time; i++)
    if ((n_crashes > 0 && faults[i]->kind == QUO_FAULT_CRASH)
        || (n_obstacles > 0 && is_obstacle (self, faults[i], frame->time)))
      {
        draw_entry (frame, faults[i], quo_glyph_point (card.x + QUO_CARD_PAD, y),
                    card.width - 2 * QUO_CARD_PAD - SIGN_WIDTH);
        y += LINE;
      }
  return height;
}
