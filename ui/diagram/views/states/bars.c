/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The contents of the strip: a bar for each node, or the share of each role in a large cluster.
 * The colour of a bar shows the epoch, and its shape the role. */

#include "diagram/views/states/states-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "trace/consensus.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

#define VOTES_MAX      200
#define LANE           20.0
#define OPERATIONS_MAX 16

/* Returns the width of the labels at the left of the strip, px. */
double
quo_states_names_width (const QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  double width = 0;
  char buffer[32];

  if (self->n_nodes > QUO_STATES_NAMES_MAX)
    return MAX (quo_glyph_width (frame->scene, QUO_FONT_SMALL, _ ("clients")),
                quo_glyph_width (frame->scene, QUO_FONT_SMALL, _ ("leader")));
  for (guint node = 0; node < self->n_nodes; node++)
    width = MAX (width, quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG,
                                         quo_trace_label (self->trace, node, buffer)));
  return MIN (width, self->strip.width / 3);
}

double
quo_states_row_y (const QuoStrips *strip, guint node)
{
  const QuoStatesView *self = strip->frame->self;

  if (self->n_nodes > QUO_STATES_NAMES_MAX)
    return strip->rows.y;

  guint32 above = (1U << node) - 1;

  return strip->rows.y + strip->pitch * (node + 0.5)
         + strip->wall_room * __builtin_popcount (self->splits.walled & above)
         + strip->name_room * __builtin_popcount (self->splits.labelled & above);
}

/* One bar of a node. */
typedef struct
{
  QuoRoleSpan span;
  gint64 last_epoch;   /* higher than that of @span if it stands for several candidacies */
  gboolean keeps_role; /* of the bar before it */
  double series_room;  /* for the texts of repeated candidacies, which have one form; else 0 */
  double from, to;
} RoleBar;

static const char *
span_name (const QuoStrips *strip, const QuoRoleSpan *span)
{
  const char *role = quo_palette_role_id (strip->frame->palette, span->role);
  const QuoStatesView *self = strip->frame->self;

  if (span->life != QUO_LIFE_UP)
    return quo_trace_name_stop (self->index, quo_trace_node (self->trace, span->event),
                                span->event + 1);
  return role != NULL ? role : "";
}

/* Returns "term 2" or "terms 2–9", or "" without an epoch. */
static char *
describe_epochs (const QuoStrips *strip, const RoleBar *bar)
{
  const QuoPalette *palette = strip->frame->palette;
  GString *text = g_string_new (NULL);

  if (bar->last_epoch > bar->span.epoch)
    g_string_printf (text, "%s %" G_GINT64_FORMAT "–%" G_GINT64_FORMAT,
                     quo_declared_name (quo_semantics_of (palette->declaration)->epochs),
                     bar->span.epoch, bar->last_epoch);
  else if (bar->span.epoch > 0)
    quo_palette_epoch_text (palette, strip->frame->self->trace, bar->span.epoch, text);
  return g_string_free (text, FALSE);
}

static char *
bar_title (const QuoStrips *strip, const RoleBar *bar)
{
  g_autofree char *epochs = describe_epochs (strip, bar);

  return g_strconcat (span_name (strip, &bar->span), *epochs != '\0' ? ", " : "", epochs, NULL);
}

/* Returns the shortest text of a candidate's bar: "2" or "2–9". */
static char *
abridge_epochs (const QuoStrips *strip, const RoleBar *bar)
{
  g_autofree char *epochs = describe_epochs (strip, bar);
  const char *space = strrchr (epochs, ' ');

  return g_strdup (space != NULL ? space + 1 : epochs);
}

/* Writes the first text that fits, from @start on or else from the edge of the bar. A candidate who
 * tries again shows its epochs rather than its role. Beside the graph, so does any bar that keeps a
 * role. Returns whether the role is named. */
static gboolean
label_bar (QuoStrips *strip, const QuoPen *pen, const RoleBar *bar, QuoPoint start)
{
  QuoScene *scene = strip->frame->scene;
  gboolean is_candidate = (strip->candidates >> bar->span.role & 1) != 0;
  gboolean omits_role = bar->keeps_role && strip->frame->view->viewport.is_beside_graph;
  g_autofree char *title = (omits_role ? describe_epochs : bar_title) (strip, bar);
  g_autofree char *epochs = is_candidate ? describe_epochs (strip, bar) : NULL;
  g_autofree char *number = is_candidate ? abridge_epochs (strip, bar) : NULL;
  const char *name = span_name (strip, &bar->span);
  const char *texts[] = { title, bar->series_room > 0 ? NULL : name, epochs, number };
  double earliest = pen->style == QUO_STYLE_INVERSE ? start.x : bar->from + 2;

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      if (texts[i] == NULL || *texts[i] == '\0')
        continue;

      double width = quo_glyph_width (scene, pen->font, texts[i]) + 3;
      gboolean suits_series
        = bar->series_room <= 0 || texts[i] == number || width + 2 <= bar->series_room;

      if (earliest + width > bar->to || !suits_series)
        continue;
      quo_glyph_text (scene, pen, start.x + width <= bar->to ? start.x : earliest, start.y,
                      texts[i]);
      return texts[i] == title || texts[i] == name;
    }
  return FALSE;
}

static void
draw_absence (QuoStrips *strip, const RoleBar *bar, double y)
{
  QuoScene *scene = strip->frame->scene;
  const QuoRoleSpan *span = &bar->span;
  double from = bar->from, to = bar->to;
  const char *text = span_name (strip, span);
  QuoPen pen = { .style = span->life == QUO_LIFE_DOWN ? QUO_STYLE_NODE_DOWN : QUO_STYLE_NODE_PAUSED,
                 .width = 1.2F,
                 .title = text };
  double middle = (from + to) / 2, half = quo_glyph_width (scene, QUO_FONT_SMALL, text) / 2 + 4;

  if (to - from < 2 * half + 20)
    half = 0;
  else
    quo_glyph_text (scene,
                    QUO_PEN (.style = pen.style, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE),
                    middle, y, text);
  quo_scene_add_line (scene, &pen, from, y, middle - half, y);
  quo_scene_add_line (scene, &pen, middle + half, y, to, y);
}

/* A candidate's bar is outlined. The outline of an earlier role is dashed. */
QuoPen
quo_states_role_pen (const QuoStrips *strip, guint role)
{
  gboolean is_earlier = (strip->candidates >> role & 1) == 0;

  if ((strip->outlined >> role & 1) == 0)
    return (QuoPen){ .style = QUO_STYLE_STRIP,
                     .tint = quo_palette_node_tint (strip->frame->palette, role, 0),
                     .paint = QUO_PAINT_FILL,
                     .opacity = 0.26F };
  return (QuoPen){ .style = QUO_STYLE_STATE,
                   .dash = is_earlier ? QUO_DASH_DASHED : QUO_DASH_SOLID };
}

static void
draw_bar (QuoStrips *strip, const RoleBar *bar, double y)
{
  QuoScene *scene = strip->frame->scene;
  const QuoPalette *palette = strip->frame->palette;
  const QuoRoleSpan *span = &bar->span;
  double from = bar->from, to = bar->to, tall = MIN (strip->pitch - 2, 27);
  guint tint = bar->last_epoch > span->epoch
                 ? QUO_TINT_NEUTRAL
                 : quo_palette_node_tint (palette, span->role, span->epoch);
  g_autofree char *title = bar_title (strip, bar);
  QuoPen pen = { .style = QUO_STYLE_SOLID, .tint = tint, .paint = QUO_PAINT_FILL, .title = title };
  QuoPen text = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL };
  double start = from + 10;

  if (quo_palette_is_leading (palette, span->role))
    text = (QuoPen){ .style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG };
  else if ((strip->outlined >> span->role & 1) != 0)
    {
      pen = quo_states_role_pen (strip, (guint) span->role);
      pen.tint = tint;
      pen.title = title;
      start = from + 4;
    }
  else
    {
      pen.style = QUO_STYLE_STRIP;
      pen.opacity = 0.26F;
      tall = MIN (tall, 19);
      /* A gap separates consecutive roles of one colour. */
      to -= to - from > 6;
    }
  quo_scene_add_rectangle (scene, &pen, from, y - tall / 2, to - from, tall, 0);
  if (text.style == QUO_STYLE_INVERSE && to - from > 24)
    {
      quo_glyph_crown (scene, QUO_STYLE_INVERSE, 0, quo_glyph_point (from + 13, y), 13);
      start = from + 25;
    }
  if (!label_bar (strip, &text, bar, quo_glyph_point (start, y)) && text.style != QUO_STYLE_INVERSE
      && (pen.style == QUO_STYLE_STATE || palette->epoch < 0))
    strip->unnamed |= 1U << span->role;
}

/* Returns the RoleBar of @node, whose first @n @spans have happened. */
static GArray *
list_bars (QuoStrips *strip, guint node, const QuoRoleSpan *spans, guint n)
{
  QuoStatesView *self = strip->frame->self;
  GArray *bars = g_array_new (FALSE, FALSE, sizeof (RoleBar));
  RoleBar bar = { quo_trace_index_span_at (self->index, node, 0), .from = strip->line.left };

  for (guint i = 0; i <= n; i++)
    {
      bar.to = quo_timeline_x (&strip->line,
                               i < n ? quo_trace_time (self->trace, spans[i].event) : strip->until);
      bar.last_epoch = bar.span.epoch;
      /* A period of less than a pixel becomes part of the next. */
      if (bar.to - bar.from >= 1)
        {
          g_array_append_val (bars, bar);
          bar.from = bar.to;
        }
      if (i < n)
        bar.span = spans[i];
      strip->last_epoch = MAX (strip->last_epoch, bar.span.epoch);
      if (bar.span.epoch > 0 && bar.span.epoch < 64)
        strip->epochs |= G_GUINT64_CONSTANT (1) << bar.span.epoch;
    }
  return bars;
}

/* Whether @bar is a candidacy, and the next one repeats it in a higher epoch. */
static gboolean
is_repeated (const QuoStrips *strip, const RoleBar *bar)
{
  return bar[0].span.life == QUO_LIFE_UP && bar[1].span.life == QUO_LIFE_UP
         && bar[0].span.role == bar[1].span.role && bar[0].span.epoch < bar[1].span.epoch
         && (strip->candidates >> bar->span.role & 1) != 0;
}

/* Draws a series of @n candidacies. They share one bar if any but the last is too narrow for its
 * number. */
static void
draw_series (QuoStrips *strip, RoleBar *bars, guint n, double y)
{
  g_autofree char *number = abridge_epochs (strip, &bars[n - 2]);
  double room = INFINITY;

  for (guint i = 0; i + 1 < n; i++)
    room = fmin (room, bars[i].to - bars[i].from);

  gboolean is_crowded = room < quo_glyph_width (strip->frame->scene, QUO_FONT_SMALL, number) + 5;

  if (is_crowded && quo_semantics_of (strip->frame->palette->declaration)->epochs != NULL)
    {
      bars[0].to = bars[n - 1].to;
      bars[0].last_epoch = bars[n - 1].span.epoch;
      room = INFINITY;
      n = 1;
    }
  for (guint i = 0; i < n; i++)
    {
      bars[i].series_room = room;
      draw_bar (strip, &bars[i], y);
    }
}

static void
draw_node (QuoStrips *strip, guint node)
{
  QuoStatesView *self = strip->frame->self;
  guint32 n_events = quo_trace_find (self->trace, strip->until);
  double y = quo_states_row_y (strip, node), marked = -G_MAXDOUBLE;
  guint n = 0;
  const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, n_events, &n);

  while (n > 0 && spans[n - 1].event >= n_events)
    n--;

  g_autoptr (GArray) bars = list_bars (strip, node, spans, n);

  for (guint i = 0, length = 1; i < bars->len; i += length, length = 1)
    {
      RoleBar *bar = &g_array_index (bars, RoleBar, i);

      while (i + length < bars->len && is_repeated (strip, bar + length - 1))
        length++;
      bar->keeps_role
        = i > 0 && bar[-1].span.life == QUO_LIFE_UP && bar[-1].span.role == bar->span.role;
      if (length > 1)
        draw_series (strip, bar, length, y);
      else
        (bar->span.life == QUO_LIFE_UP ? draw_bar : draw_absence) (strip, bar, y);
    }
  for (guint i = 0; i < n; i++)
    {
      double x = quo_timeline_x (&strip->line, quo_trace_time (self->trace, spans[i].event));
      gboolean was_down = i > 0 && spans[i - 1].life == QUO_LIFE_DOWN;

      if (was_down == (spans[i].life == QUO_LIFE_DOWN) || x < marked + 6)
        continue;

      const char *stop
        = quo_trace_is_disk_crash (self->trace, spans[i].event) ? _ ("disk lost") : _ ("crash");

      quo_mark_symbol (&(QuoNotation){ strip->frame->scene, self->metrics, TRUE, 11 },
                       was_down ? QUO_SYMBOL_RESTART : QUO_SYMBOL_CRASH,
                       (QuoInk){ .title = was_down ? _ ("restart") : stop },
                       quo_glyph_point (x, y));
      marked = x;
    }
}

static void
draw_votes (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;

  for (guint i = 0; i < self->votes->len && self->votes->len <= VOTES_MAX; i++)
    {
      guint32 vote = g_array_index (self->votes, guint32, i);
      g_autoptr (GString) title = g_string_new (NULL);
      QuoEvent event;

      quo_trace_read (self->trace, vote, &event);
      if (event.time > strip->until)
        break;
      quo_describe_note (self->trace, &event, title);

      QuoRoleSpan span = quo_trace_index_span_at (self->index, event.node, vote + 1);

      quo_scene_add_ellipse (strip->frame->scene,
                             QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                                      .tint
                                      = quo_palette_term_tint (strip->frame->palette, span.epoch),
                                      .title = title->str,
                                      .id = quo_thing_id (QUO_THING_EVENT, vote)),
                             quo_timeline_x (&strip->line, event.time),
                             quo_states_row_y (strip, event.node), 4, 4);
      strip->has_votes = TRUE;
    }
}

static gboolean
has_leader_lane (const QuoStatesView *self)
{
  return quo_states_candidates (quo_trace_index_palette (self->index), FALSE) != 0;
}

static gboolean
has_client_lane (const QuoStatesView *self)
{
  guint n = 0;

  quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);
  return n > 0 && n <= OPERATIONS_MAX;
}

/* Returns the height of the lanes above the shares of a large cluster, px. */
double
quo_states_lanes_height (const QuoStatesView *self)
{
  return LANE * (has_leader_lane (self) + has_client_lane (self));
}

static void
name_lane (QuoStrips *strip, double y, const char *text)
{
  quo_glyph_text (strip->frame->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                           .align = QUO_ALIGN_END),
                  strip->rows.x - 8, y, text);
}

/* Writes @text at @x, unless it is wider than @room or another text is in the way. */
static gboolean
write_if_free (QuoStrips *strip, const QuoPen *pen, QuoPoint at, double room, const char *text)
{
  QuoBox box
    = quo_glyph_box (at.x, at.y - 6, quo_glyph_width (strip->frame->scene, pen->font, text), 12);

  if (box.width > room || !quo_labeler_is_free (strip->frame->self->labeler, &box))
    return FALSE;
  quo_labeler_block (strip->frame->self->labeler, &box);
  quo_glyph_text (strip->frame->scene, pen, at.x, at.y, text);
  return TRUE;
}

static void
draw_leader (QuoStrips *strip, guint node, const QuoRoleSpan *span, QuoTime until, double y)
{
  QuoStatesView *self = strip->frame->self;
  double from = quo_timeline_x (&strip->line, quo_trace_time (self->trace, span->event));
  double to = quo_timeline_x (&strip->line, until);
  char buffer[32];
  g_autoptr (GString) text = g_string_new (quo_trace_label (self->trace, node, buffer));

  quo_palette_epoch_text (strip->frame->palette, self->trace, span->epoch,
                          g_string_append (text, ", "));
  quo_scene_add_rectangle (strip->frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                                    .tint
                                    = quo_palette_term_tint (strip->frame->palette, span->epoch),
                                    .title = text->str),
                           from, y - LANE / 2 + 2, MAX (to - from, 1), LANE - 4, 0);
  write_if_free (strip, QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG),
                 quo_glyph_point (from + 6, y), to - from - 9, text->str);
}

/* One node among many is too small a share to be seen, so leaders have a lane of their own. */
static void
draw_leaders (QuoStrips *strip, double y)
{
  QuoStatesView *self = strip->frame->self;
  guint32 end = quo_trace_find (self->trace, strip->until);

  name_lane (strip, y, _ ("leader"));
  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, end, &n);

      for (guint i = 0; i < n && spans[i].event < end; i++)
        if (spans[i].life == QUO_LIFE_UP
            && quo_palette_is_leading (strip->frame->palette, spans[i].role))
          draw_leader (strip, node, &spans[i],
                       i + 1 < n && spans[i + 1].event < end
                         ? quo_trace_time (self->trace, spans[i + 1].event)
                         : strip->until,
                       y);
    }
}

/* The length of an operation's bar shows how long the cluster made it wait. */
static void
draw_operations (QuoStrips *strip, double y)
{
  QuoStatesView *self = strip->frame->self;
  guint n_all = 0, n = quo_trace_index_marks_until (self->index, QUO_EVENT_INVOKE, strip->until);
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_all);
  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL };
  double right = strip->rows.x + strip->rows.width;
  QuoEvent call;

  name_lane (strip, y, _ ("clients"));
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      quo_trace_read (self->trace, invokes[i], &call);
      quo_describe_event (self->trace, &call, text);

      QuoTime end
        = call.peer != QUO_NO_EVENT ? quo_trace_time (self->trace, call.peer) : strip->until;
      double from = quo_timeline_x (&strip->line, call.time);
      double to = MAX (quo_timeline_x (&strip->line, MIN (end, strip->until)), from + 3);
      double next = i + 1 < n
                      ? quo_timeline_x (&strip->line, quo_trace_time (self->trace, invokes[i + 1]))
                      : right;

      quo_scene_add_rectangle (strip->frame->scene,
                               QUO_PEN (.style = QUO_STYLE_CLIENT, .title = text->str,
                                        .id = quo_thing_id (QUO_THING_EVENT, invokes[i])),
                               from, y - LANE / 2 + 2, to - from, LANE - 4, 3);
      if (!write_if_free (strip, &pen, quo_glyph_point (from + 5, y), MIN (to, next) - from - 8,
                          text->str)
          && !write_if_free (strip, &pen, quo_glyph_point (to + 4, y), next - to - 6, text->str)
          && strip->frame->view->content.is_picture)
        quo_scene_add_omission (strip->frame->scene,
                                _ ("There is no room for the labels of some operations."));
    }
}

/* Marks the number of crashed nodes that leaves exactly a majority. There is no such number if some
 * nodes have no vote, so the majority is then only stated. */
static void
draw_majority (QuoStrips *strip, QuoBox area)
{
  QuoStatesView *self = strip->frame->self;
  QuoVoters voters = quo_voters_at (self->index, quo_trace_length (self->trace));

  if (voters.n == 0 || !quo_trace_has_fixed_voters (self->index))
    return;

  double y = area.y + area.height / 2;
  g_autofree char *text = NULL;

  if (voters.n == self->n_nodes)
    {
      y = area.y + (double) area.height * voters.majority / voters.n;
      text = g_strdup_printf (ngettext ("majority: %u node", "majority: %u nodes", voters.majority),
                              voters.majority);
      quo_scene_add_line (strip->frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .dash = QUO_DASH_DASHED, .width = 1),
                          area.x, y, area.x + area.width, y);
    }
  else
    text = g_strdup_printf (ngettext ("majority: %u of %u voter", "majority: %u of %u voters",
                                      voters.n),
                            voters.majority, voters.n);
  write_if_free (strip, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL),
                 quo_glyph_point (area.x + 6, y - 9), area.width, text);
}

/* Writes the number of crashed nodes into their area between two changes, if there is room. */
static void
count_crashed (QuoStrips *strip, guint n, QuoBox box)
{
  g_autofree char *text = g_strdup_printf (_ ("%u crashed"), n);
  QuoPen pen = { .style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG };
  double width = quo_glyph_width (strip->frame->scene, pen.font, text);

  if (box.height < 15
      || !write_if_free (strip, &pen,
                         quo_glyph_point (box.x + (box.width - width) / 2, box.y + box.height / 2),
                         box.width - 6, text))
    return;
  quo_scene_add_line (strip->frame->scene, QUO_PEN (.style = QUO_STYLE_INVERSE, .width = 1), box.x,
                      box.y, box.x, box.y + box.height);
}

/* The number of nodes in each role, from @x on. */
typedef struct
{
  double x;
  guint counts[QUO_CENSUS_CLASSES_MAX + 1];
  guint n_stacked; /* of the roles that are drawn already */
} Population;

static int
compare_populations (gconstpointer a, gconstpointer b)
{
  const Population *one = a, *other = b;

  return (one->x > other->x) - (one->x < other->x);
}

static double
find_move_x (const QuoStrips *strip, const QuoMove *move)
{
  return quo_timeline_x (&strip->line, quo_trace_time (strip->frame->self->trace, move->event));
}

/* Applies to @now those of the @n @moves that lie within a px of the first, and returns their number.
 * @all gets the peak of each role among them, and their result. */
static guint
add_pixel (const QuoStrips *strip, const QuoMove *moves, guint n, Population *now, GArray *all)
{
  guint n_roles = strip->frame->self->n_roles, n_applied = 0;
  double start = find_move_x (strip, moves);
  Population peaks[QUO_CENSUS_CLASSES_MAX + 1];

  for (guint role = 0; role <= n_roles; role++)
    peaks[role] = *now;
  for (; n_applied < n; n_applied++)
    {
      const QuoMove *move = &moves[n_applied];
      double x = find_move_x (strip, move);

      if (x >= start + 1)
        break;
      /* A population between two moves of one instant does not last. */
      for (guint role = 0; x > now->x && role <= n_roles; role++)
        if (now->counts[role] > peaks[role].counts[role])
          peaks[role] = *now;
      now->x = x;
      now->counts[move->from]--;
      now->counts[move->to]++;
    }
  for (guint role = 0; role <= n_roles; role++)
    if (peaks[role].x >= start && peaks[role].x < now->x)
      g_array_append_val (all, peaks[role]);
  g_array_append_val (all, *now);
  return n_applied;
}

/* Returns the Population at both ends of the strip and at its changes, in order. */
static GArray *
list_populations (const QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  guint n_moves = quo_census_n_moves (self->census, quo_trace_find (self->trace, strip->until));
  const QuoMove *moves = quo_census_moves (self->census);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Population));
  Population now = { .x = strip->line.left };

  quo_census_population (self->census, 0, now.counts);
  g_array_append_val (all, now);
  for (guint i = 0; i < n_moves;)
    i += add_pixel (strip, moves + i, n_moves - i, &now, all);
  now.x = quo_timeline_x (&strip->line, strip->until);
  g_array_append_val (all, now);
  g_array_sort (all, compare_populations);
  return all;
}

/* Adds to @outline the steps along the top of what is stacked, from left to right or back. */
static void
trace_stack (GArray *outline, const GArray *all, double bottom, double unit, gboolean is_backward)
{
  const Population *first = (const Population *) all->data, *last = first + all->len - 1;
  g_autofree QuoPoint *steps = g_new (QuoPoint, 2 * (gsize) all->len);
  guint n = 0;

  steps[n++] = quo_glyph_point (first->x, bottom - unit * first->n_stacked);
  for (const Population *at = first + 1; at < last; at++)
    if (at->n_stacked != at[-1].n_stacked)
      {
        steps[n++] = quo_glyph_point (at->x, bottom - unit * at[-1].n_stacked);
        steps[n++] = quo_glyph_point (at->x, bottom - unit * at->n_stacked);
      }
  steps[n++] = quo_glyph_point (last->x, bottom - unit * last->n_stacked);
  for (guint i = 0; i < n; i++)
    g_array_append_val (outline, steps[is_backward ? n - 1 - i : i]);
}

/* Stacks the roles. The initial role, which usually has most nodes, is on top. */
static void
draw_shares (QuoStrips *strip, QuoBox area)
{
  QuoStatesView *self = strip->frame->self;
  g_autoptr (GArray) all = list_populations (strip);
  const Population *steps = (const Population *) all->data;
  double bottom = area.y + area.height, unit = area.height / (double) self->n_nodes;

  for (guint s = self->n_states + 1; s-- > 0;)
    {
      g_autoptr (GArray) outline = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
      QuoPen pen = quo_states_share_pen (strip->frame, s);

      trace_stack (outline, all, bottom, unit, FALSE);
      quo_each (Population, population, all)
        population->n_stacked += population->counts[self->role_of[s]];
      trace_stack (outline, all, bottom, unit, TRUE);
      pen.title = s < self->n_states ? quo_states_name (self, s) : _ ("crashed");
      quo_scene_add_polygon (strip->frame->scene, &pen, (QuoPoint *) outline->data, outline->len);
    }
  for (guint first = 0, end = 1; end < all->len; first = end++)
    {
      guint n = steps[first].counts[self->n_roles];

      while (end + 1 < all->len && steps[end].counts[self->n_roles] == n)
        end++;
      count_crashed (strip, n,
                     quo_glyph_box (steps[first].x, bottom - unit * n,
                                    steps[end].x - steps[first].x, unit * n));
    }
}

static void
draw_cluster (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  double lanes = quo_states_lanes_height (self);
  QuoBox area = quo_glyph_box (strip->rows.x, strip->rows.y + lanes, strip->rows.width,
                               strip->rows.height - lanes);
  g_autofree char *all = g_strdup_printf ("%u", self->n_nodes);

  if (has_client_lane (self))
    draw_operations (strip, strip->rows.y + LANE / 2);
  if (has_leader_lane (self))
    draw_leaders (strip, area.y - LANE / 2);
  draw_shares (strip, area);
  if (has_leader_lane (self) && self->has_votes)
    draw_majority (strip, area);
  name_lane (strip, area.y + 6, all);
  name_lane (strip, area.y + area.height - 5, "0");
}

void
quo_states_draw_bars (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  QuoScene *scene = strip->frame->scene;
  double left = strip->card.x + QUO_CARD_PAD;
  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG };

  if (self->n_nodes > QUO_STATES_NAMES_MAX)
    {
      draw_cluster (strip);
      return;
    }
  for (guint node = 0; node < self->n_nodes; node++)
    {
      g_autofree char *name
        = quo_room_fit_name (scene, &pen, self->trace, node, strip->rows.x - left - 10);

      quo_glyph_text (scene, &pen, left, quo_states_row_y (strip, node), name);
      draw_node (strip, node);
    }
  draw_votes (strip);
}
