/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The strip of roles over time: its time axis, its annotations and its legend. */

#include "diagram/views/states/states-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/axis/cursor.h"
#include "scene/words.h"
#include "trace/links.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#include <math.h>

#define CARD_HEAD      30.0
#define NOTES_HEIGHT   20.0
#define AXIS_HEIGHT    26.0
#define VACANCY_HEIGHT 22.0
#define ROW_MIN        17.0
#define BRIEF_ROW_MIN  13.0
#define WALL_ROOM      5.0 /* between the sides of a partition */
#define NAME_ROOM      8.0 /* more, for their names */
#define NOTES_MAX      24
#define LINKS_MAX      200
#define SIDES_MAX      4
#define EPOCHS_MAX     5
#define LABELS_APART   80.0

static guint32
leading_roles (const QuoStatesView *self)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);

  return quo_states_candidates (palette, FALSE) != 0
           ? quo_declaration_roles_meaning (palette->declaration, QUO_MEANS_LEADER)
           : 0;
}

static double
foot_height (const QuoStatesView *self)
{
  g_autoptr (GArray) periods
    = leading_roles (self) != 0 && self->format.is_picture
        ? quo_timeline_vacancies (self->index, leading_roles (self), quo_run_end (self->run))
        : NULL;
  gboolean has_vacancies = periods != NULL ? periods->len > 0 : leading_roles (self) != 0;

  return AXIS_HEIGHT + (has_vacancies ? VACANCY_HEIGHT : 0);
}

/* Returns the height of the strip with roomy rows, or the least with which it is readable. */
double
quo_states_strip_height (const QuoStatesView *self, gboolean is_roomy)
{
  double rows = is_roomy ? MIN (self->n_nodes * 36.0, 280) : self->n_nodes * ROW_MIN;

  if (self->n_nodes > QUO_STATES_NAMES_MAX)
    rows = (is_roomy ? 220 : 56) + quo_states_lanes_height (self);
  return CARD_HEAD + NOTES_HEIGHT + rows + foot_height (self);
}

/* Returns the least height of a strip of named nodes that has only its rows and its axis. */
double
quo_states_brief_height (const QuoStatesView *self)
{
  return CARD_HEAD + self->n_nodes * BRIEF_ROW_MIN + AXIS_HEIGHT;
}

/* Writes a text around @x, unless another is in the way. */
static gboolean
annotate (QuoStrips *strip, QuoStyle style, QuoFont font, double x, double y, const char *text)
{
  QuoScene *scene = strip->frame->scene;
  QuoLabeler *labeler = strip->frame->self->labeler;
  double width = quo_glyph_width (scene, font, text);
  double left
    = MAX (MIN (x - width / 2, strip->card.x + strip->card.width - width - 6), strip->card.x + 6);
  QuoBox box = quo_glyph_box (left - 4, y - 6, width + 8, 12);

  if ((strip->is_brief && y < strip->rows.y) || !quo_labeler_is_free (labeler, &box))
    return FALSE;
  quo_labeler_block (labeler, &box);
  quo_glyph_text (scene, QUO_PEN (.style = style, .font = font), left, y, text);
  return TRUE;
}

static double
event_x (const QuoStrips *strip, guint32 event)
{
  return quo_timeline_x (&strip->line, quo_trace_time (strip->frame->self->trace, event));
}

/* @events are @n crashes, or @n restarts. */
static char *
describe_lives (QuoTrace *trace, const guint32 *events, guint n)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, quo_trace_node (trace, events[0]), buffer);
  guint n_disks = 0;

  if (quo_trace_kind (trace, events[0]) == QUO_EVENT_RESTART)
    return n == 1 ? g_strdup_printf (_ ("%s restarts"), name)
                  : g_strdup_printf (ngettext ("%u restart", "%u restarts", n), n);
  for (guint i = 0; i < n; i++)
    n_disks += quo_trace_is_disk_crash (trace, events[i]) ? 1 : 0;
  if (n_disks == n)
    return n == 1 ? g_strdup_printf (_ ("%s loses its disk"), name)
                  : g_strdup_printf (ngettext ("%u lost disk", "%u lost disks", n), n);
  return n == 1 ? g_strdup_printf (_ ("%s crashes"), name)
                : g_strdup_printf (ngettext ("%u crash", "%u crashes", n), n);
}

static void
draw_lives (QuoStrips *strip, QuoEventKind kind)
{
  QuoStatesView *self = strip->frame->self;
  guint n_all = 0, n = quo_trace_index_marks_until (self->index, kind, strip->until);
  const guint32 *marks = quo_trace_index_marks (self->index, kind, &n_all);
  QuoStyle style = QUO_STYLE_TEXT;
  gboolean is_large = self->n_nodes > QUO_STATES_NAMES_MAX;

  /* Events that are too close for a label each share one. */
  for (guint first = 0, end = 0; first < n && (n <= NOTES_MAX || is_large); first = end)
    {
      double x = event_x (strip, marks[first]), y = strip->rows.y - NOTES_HEIGHT / 2;

      while (end < n && event_x (strip, marks[end]) - x < LABELS_APART)
        end++;

      g_autofree char *text = describe_lives (self->trace, marks + first, end - first);

      if (!annotate (strip, style, QUO_FONT_SMALL_STRONG, (x + event_x (strip, marks[end - 1])) / 2,
                     y, text))
        continue;
      for (guint i = first; i < (n <= NOTES_MAX ? end : first + 1); i++)
        quo_scene_add_line (strip->frame->scene,
                            QUO_PEN (.style = style, .width = 1, .dash = QUO_DASH_DOTTED),
                            event_x (strip, marks[i]), y + 8, event_x (strip, marks[i]),
                            quo_states_row_y (strip, quo_trace_node (self->trace, marks[i])));
    }
}

/* Whether a lens, which needs room for a label of its own, ends at most @reach px before @x. */
static gboolean
follows_lens (const QuoStrips *strip, double x, double reach)
{
  for (guint i = 0; i < strip->line.n_lenses; i++)
    {
      double end = quo_timeline_x (&strip->line, strip->line.lenses[i].to);

      if (end <= x && x - end <= reach)
        return TRUE;
    }
  return FALSE;
}

/* Draws a line between the rows of each partition's sides. Its first names them, if there is
 * room. */
static void
draw_split (QuoStrips *strip, const QuoClusterSplit *split)
{
  QuoStatesView *self = strip->frame->self;
  QuoScene *scene = strip->frame->scene;
  guint32 walls = quo_cluster_splits_walls (&self->splits, split);
  g_autofree char *sides = quo_cluster_splits_describe (&self->splits, split, self->trace);
  QuoPen pen = { .style = QUO_STYLE_LINK_CUT, .title = sides };
  double from = quo_timeline_x (&strip->line, split->from);
  double to = quo_timeline_x (&strip->line, MIN (split->to, strip->until)),
         middle = (from + to) / 2;
  double half = quo_glyph_width (scene, QUO_FONT_SMALL_STRONG, sides) / 2 + 4;
  gboolean has_label = strip->name_room > 0 && 2 * half + 8 <= to - from;

  for (int row = g_bit_nth_lsf (walls, -1); row >= 0; row = g_bit_nth_lsf (walls, row))
    {
      double y
        = (quo_states_row_y (strip, (guint) row) + quo_states_row_y (strip, (guint) row + 1)) / 2;
      guint first = quo_scene_get_n_items (scene);

      quo_scene_add_line (scene, &pen, from, y, has_label ? middle - half : to, y);
      if (has_label)
        {
          quo_scene_add_line (scene, &pen, middle + half, y, to, y);
          quo_glyph_text (scene,
                          QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG,
                                   .align = QUO_ALIGN_MIDDLE),
                          middle, y, sides);
        }
      quo_scene_set_landmark (scene, first, QUO_LANDMARK_INTERVAL);
      has_label = FALSE;
    }
}

/* Returns "partition 7 | 14 nodes". */
static char *
count_sides (const QuoStatesView *self, const QuoFaultSpan *partition)
{
  g_autofree guint32 *sides = g_new0 (guint32, self->n_nodes);
  g_autofree guint *sizes = g_new0 (guint, self->n_nodes);
  g_autoptr (GString) text = g_string_new (NULL);

  quo_links_refine (sides, partition->sides, self->n_nodes);
  for (guint node = 0; node < self->n_nodes; node++)
    sizes[sides[node]]++;
  for (guint i = 0; i < self->n_nodes && sizes[i] > 0 && i <= SIDES_MAX; i++)
    if (i < SIDES_MAX)
      g_string_append_printf (text, i > 0 ? " | %u" : "%u", sizes[i]);
    else
      g_string_append (text, " | …");
  /* Translators: the sizes of its sides, as in “partition 7 | 14 nodes”. */
  return g_strdup_printf (_ ("partition %s nodes"), text->str);
}

/* A large cluster has no rows to divide, so the label of a partition has the sizes of its sides. */
static char *
describe_links (const QuoStatesView *self, const guint32 *marks, guint n)
{
  const QuoFaultSpan *span = quo_trace_fault_of (self->index, marks[0]);
  gboolean begins_split
    = span != NULL && span->begin == marks[0] && (span->kind & QUO_FAULTS_SPLITTING) != 0;

  if (!begins_split || n > 1 || self->n_nodes <= QUO_STATES_NAMES_MAX)
    return quo_describe_link_changes (self->trace, marks[0], marks[n - 1], n);
  return span->kind == QUO_FAULT_PARTITION ? count_sides (self, span)
                                           : quo_fault_span_label (span, self->trace);
}

static void
draw_links (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  guint n_all = 0, n = quo_trace_index_marks_until (self->index, QUO_EVENT_LINKS, strip->until);
  const guint32 *marks = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n_all);
  QuoEvent event, next = { 0 };

  for (guint i = 0, end = 0; i < n && n <= LINKS_MAX; i = end)
    {
      quo_trace_read (self->trace, marks[i], &event);

      const QuoFaultSpan *span = quo_trace_fault_of (self->index, marks[i]);
      gboolean is_healed = span == NULL || span->from < event.time;

      for (end = i + 1; end < n && event.what < QUO_LINKS_LOSS; end++)
        {
          quo_trace_read (self->trace, marks[end], &next);
          if (next.time != event.time || next.what != event.what)
            break;
        }
      /* A fault that begins as another ends needs the room for its own label. */
      if (is_healed && end < n && event.what < QUO_LINKS_LOSS && next.time == event.time
          && next.what <= QUO_LINKS_CUT)
        continue;

      QuoStyle style = is_healed ? QUO_STYLE_TEXT : QUO_STYLE_WARN;
      double x = quo_timeline_x (&strip->line, event.time), y = strip->rows.y - NOTES_HEIGHT / 2;
      g_autofree char *text = describe_links (self, marks + i, end - i);
      double aside = quo_glyph_width (strip->frame->scene, QUO_FONT_SMALL_STRONG, text) / 2 - 3;
      double first = follows_lens (strip, x, aside) ? aside : 0;

      if (!annotate (strip, style, QUO_FONT_SMALL_STRONG, x + first, y, text)
          && !annotate (strip, style, QUO_FONT_SMALL_STRONG, x + aside - first, y, text))
        strip->has_unnamed_links = TRUE;
      quo_scene_add_line (strip->frame->scene,
                          QUO_PEN (.style = style, .width = 1, .dash = QUO_DASH_DOTTED,
                                   .title = text),
                          x, y + 8, x, strip->rows.y + strip->rows.height);
    }
}

/* Maps each epoch to the first event in which a node leads it. */
static void
find_victories (const QuoStrips *strip, QuoMap *victories)
{
  QuoStatesView *self = strip->frame->self;
  guint32 end = quo_trace_find (self->trace, strip->until);

  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, end, &n);

      for (guint i = 0; i < n && spans[i].event < end; i++)
        {
          const gint64 *first = quo_map_find (victories, spans[i].epoch);

          if (quo_palette_is_leading (strip->frame->palette, spans[i].role)
              && (first == NULL || *first > spans[i].event))
            quo_map_set (victories, spans[i].epoch, spans[i].event);
        }
    }
}

/* Returns the number of epochs that are contested during @period. The period is narrowed to run
 * from the first candidacy to the victory in the last epoch, even if a loser learns of it later. */
static guint
count_elections (const QuoStrips *strip,
                 QuoMap *victories,
                 QuoPeriod *period,
                 const char **ret_role)
{
  QuoStatesView *self = strip->frame->self;
  guint32 from = quo_trace_find (self->trace, period->from - 1);
  guint32 to = quo_trace_find (self->trace, period->to), first = to;
  gint64 last_epoch = G_MININT64;
  QuoMap epochs = { 0 };

  for (guint node = 0; node < self->n_nodes; node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, to, &n);

      for (guint i = quo_count_before (spans, n, sizeof *spans, from); i < n && spans[i].event < to;
           i++)
        {
          const gint64 *victory = quo_map_find (victories, spans[i].epoch);

          if (spans[i].life == QUO_LIFE_DOWN || (strip->candidates >> spans[i].role & 1) == 0
              || (victory != NULL && *victory < spans[i].event))
            continue;
          quo_map_set (&epochs, spans[i].epoch, 1);
          first = MIN (first, spans[i].event);
          last_epoch = MAX (last_epoch, spans[i].epoch);
          *ret_role = strip->frame->palette->declaration->roles[spans[i].role].id;
        }
    }

  guint n_epochs = (guint) epochs.len;
  const gint64 *victory = n_epochs > 0 ? quo_map_find (victories, last_epoch) : NULL;

  quo_map_clear (&epochs);
  if (n_epochs > 0)
    period->from = quo_trace_time (self->trace, first);
  if (victory != NULL)
    period->to = MIN (period->to, quo_trace_time (self->trace, (guint32) *victory));
  return n_epochs;
}

static double
middle_x (const QuoStrips *strip, const QuoPeriod *period)
{
  return (quo_timeline_x (&strip->line, period->from) + quo_timeline_x (&strip->line, period->to))
         / 2;
}

/* Merges the periods that are too many, or too close to each other, for a label each. */
static void
merge_periods (const QuoStrips *strip, GArray *periods)
{
  QuoPeriod *all = (QuoPeriod *) (gpointer) periods->data;
  guint n = 0;

  for (guint i = 0; i < periods->len; i++)
    if (n > 0
        && (periods->len > NOTES_MAX
            || middle_x (strip, &all[i]) - middle_x (strip, &all[n - 1]) < LABELS_APART))
      all[n - 1].to = all[i].to;
    else
      all[n++] = all[i];
  g_array_set_size (periods, n);
}

/* A period with a candidate is an election, or several if the term changes. Any other contender
 * for the lead gives the period the name of its role. */
static void
draw_elections (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  g_autoptr (GArray) periods
    = quo_timeline_periods (self->trace, self->census, strip->candidates, strip->until);
  QuoMap victories = { 0 };

  if (periods->len > 0)
    find_victories (strip, &victories);
  merge_periods (strip, periods);
  for (guint i = 0; i < periods->len; i++)
    {
      QuoPeriod period = g_array_index (periods, QuoPeriod, i);
      const char *role = "";
      guint n = count_elections (strip, &victories, &period, &role);
      double from = quo_timeline_x (&strip->line, period.from);
      double to = quo_timeline_x (&strip->line, period.to), y = strip->rows.y - NOTES_HEIGHT / 2;
      g_autofree char *length = quo_time_format_short (period.to - period.from, 3);
      gboolean is_election
        = quo_semantics_of (strip->frame->palette->declaration)->title == QUO_TITLE_LEADER;
      g_autofree char *name = !is_election ? g_strdup (quo_declared_name (role))
                              : n > 1
                                ? g_strdup_printf (ngettext ("%u election", "%u elections", n), n)
                                : g_strdup (_ ("election"));
      /* Translators: as in “3 elections in 640 ms”. */
      g_autofree char *text = g_strdup_printf (n > 1 ? _ ("%s in %s") : "%s, %s", name, length);

      if (n > 0 && !annotate (strip, QUO_STYLE_TEXT, QUO_FONT_SMALL, (from + to) / 2, y, text))
        annotate (strip, QUO_STYLE_TEXT, QUO_FONT_SMALL, (from + to) / 2, y, name);
    }
  quo_map_clear (&victories);
}

static void
draw_vacancies (QuoStrips *strip)
{
  QuoStatesView *self = strip->frame->self;
  g_autoptr (GArray) periods
    = quo_timeline_vacancies (self->index, leading_roles (self), strip->until);
  double y = strip->rows.y + strip->rows.height + AXIS_HEIGHT, last = -G_MAXDOUBLE;

  for (guint i = 0; i < periods->len; i++)
    {
      QuoVacancy period = g_array_index (periods, QuoVacancy, i);
      double from = quo_timeline_x (&strip->line, period.from);
      double to = quo_timeline_x (&strip->line, period.to);

      if (to < last + 2)
        continue;
      last = to;

      g_autofree char *length = quo_time_format_short (period.to - period.from, 3);
      g_autofree char *text = g_strdup_printf (period.has_paused ? _ ("no running leader for %s")
                                                                 : _ ("no leader for %s"),
                                               length);
      QuoPoint bracket[] = { quo_glyph_point (from, y - 4), quo_glyph_point (from, y),
                             quo_glyph_point (to, y), quo_glyph_point (to, y - 4) };

      quo_scene_add_polyline (strip->frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .title = text),
                              bracket, G_N_ELEMENTS (bracket));
      annotate (strip, QUO_STYLE_WARN, QUO_FONT_SMALL_STRONG, (from + to) / 2, y + 10, text);
    }
}

static void
draw_axis (QuoStrips *strip)
{
  QuoScene *scene = strip->frame->scene;
  const QuoTimeline *line = &strip->line;
  QuoTime step = quo_axis_step (1 / line->px_per_ns, 60);
  double y = strip->rows.y + strip->rows.height + 2;
  char text[QUO_AXIS_TEXT];

  for (guint i = 0; i < line->n_lenses; i++)
    {
      double from = quo_timeline_x (line, line->lenses[i].from);

      quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                               from, strip->rows.y - 2,
                               quo_timeline_x (line, line->lenses[i].to) - from,
                               strip->rows.height + 4, 0);
    }
  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_AXIS), line->left, y,
                      line->left + strip->rows.width, y);
  for (QuoTime time = 0; time <= line->end; time += step)
    {
      double x = quo_timeline_x (line, time);

      quo_axis_format (time, step, line->end, text);
      if (line->end < QUO_SECOND && step >= QUO_MILLISECOND)
        g_snprintf (text, sizeof text, _ ("%.0f ms"), (double) time / QUO_MILLISECOND);
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_AXIS), x, y, x, y + 4);
      annotate (strip, QUO_STYLE_TEXT_MUTED, QUO_FONT_SMALL, x, y + 12, text);
    }
}

/* Adds an entry to the legend, which grows from the right as long as there is room. The sign
 * is a vertical line if @radius is negative, and there is none without @pen. */
static void
add_key (QuoStrips *strip, const QuoPen *pen, double radius, const char *text)
{
  QuoScene *scene = strip->frame->scene;
  double x = strip->key_right - quo_glyph_width (scene, QUO_FONT_SMALL, text) - 15;
  double y = strip->card.y + 19;

  if (strip->frame->signs != NULL)
    {
      QuoSignShape shape = radius < 0   ? QUO_SIGN_UPRIGHT
                           : radius < 5 ? QUO_SIGN_CELL
                                        : QUO_SIGN_DOT;

      if (strip->frame->signs->n < QUO_SIGNS_MAX)
        quo_signs_add (strip->frame->signs, pen != NULL ? shape : QUO_SIGN_NONE,
                       pen != NULL ? pen : &(QuoPen){ 0 }, text);
      return;
    }
  if (x < strip->key_left)
    {
      if (strip->frame->view->content.is_picture)
        quo_scene_add_omission (scene, _ ("There is no room for the whole legend."));
      return;
    }
  if (radius < 0)
    quo_scene_add_line (scene, pen, x + 8, y - 7, x + 8, y + 7);
  else if (pen != NULL)
    quo_scene_add_rectangle (scene, pen, x, y - 5, 10, 10, radius);
  quo_glyph_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), x + 15, y,
                  text);
  strip->key_right = x - 12;
}

static void
draw_legend (QuoStrips *strip)
{
  QuoStatesFrame *frame = strip->frame;
  QuoStatesView *self = frame->self;
  g_autofree char *lens = g_strdup_printf (_ ("time magnified %.0f×"), strip->line.factor);

  if (strip->line.n_lenses > 0)
    add_key (strip, QUO_PEN (.style = QUO_STYLE_HEAD), 2, lens);
  for (guint role = self->n_roles; role-- > 0;)
    if ((strip->unnamed >> role & 1) != 0)
      {
        QuoPen pen = quo_states_role_pen (strip, role);

        add_key (strip, &pen, 0, quo_palette_role_id (frame->palette, role));
      }
  if (strip->has_unnamed_links)
    add_key (strip, QUO_PEN (.style = QUO_STYLE_TEXT, .width = 1, .dash = QUO_DASH_DOTTED), -1,
             _ ("network change"));
  if (strip->has_votes)
    add_key (strip, QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL), 5,
             _ ("vote granted"));
  if (self->n_nodes > QUO_STATES_NAMES_MAX
      && quo_trace_index_marks_until (self->index, QUO_EVENT_CRASH, strip->until) > 0)
    {
      QuoPen pen = quo_states_share_pen (frame, self->n_states);

      add_key (strip, &pen, 2, _ ("crashed"));
    }
  for (guint s = self->n_states; self->n_nodes > QUO_STATES_NAMES_MAX && s-- > 0;)
    {
      QuoPen pen = quo_states_share_pen (frame, s);

      if (self->survey.most[self->role_of[s]] > 0)
        add_key (strip, &pen, 2, quo_states_name (self, s));
    }
  if (strip->last_epoch > EPOCHS_MAX)
    {
      const QuoPalette *palette = frame->palette;
      g_autofree char *text
        = g_strdup_printf (_ ("colour: %s"),
                           quo_declared_name (palette->declaration->fields[palette->epoch].id));

      add_key (strip, NULL, 0, text);
    }
  for (gint64 epoch = strip->last_epoch; strip->last_epoch <= EPOCHS_MAX && epoch > 0; epoch--)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      if ((strip->epochs >> epoch & 1) == 0)
        continue;
      quo_palette_epoch_text (frame->palette, self->trace, epoch, text);
      add_key (strip,
               QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                        .tint = quo_palette_term_tint (frame->palette, epoch)),
               2, text->str);
    }
}

/* While the future is hidden, the axis doubles whenever the time shown nears its end. */
static QuoTime
axis_end (const QuoStatesFrame *frame)
{
  QuoTime end = MAX (quo_run_end (frame->self->run), 1);
  QuoTime least = MAX (frame->time + frame->time / 8, end / 16 + 1);

  while (frame->view->content.hides_future && end / 2 >= least)
    end /= 2;
  return end;
}

/* While the run plays, the future is absent, so that the strip agrees with the states above it. The
 * playback of an edit leaves it drawn. */
static void
draw_playhead (const QuoStrips *strip)
{
  const QuoStatesFrame *frame = strip->frame;
  const QuoBox *rows = &strip->rows;
  double x = quo_timeline_x (&strip->line, MIN (frame->time, strip->line.end));
  QuoView view = *frame->view;

  if (view.interaction.omits_future && !view.content.hides_future && !view.content.is_whole
      && frame->time < strip->line.end)
    {
      /* The window also hides the times without a leader, which would give the ending away. */
      double foot = view.content.is_picture || strip->is_brief ? 1 : foot_height (frame->self) - 4;
      double head = strip->is_brief ? 2 : NOTES_HEIGHT;
      double right = strip->card.x + strip->card.width - 2;

      quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH), x,
                               rows->y - head, right - x, rows->height + head + foot, 0);
      view.content.hides_future = TRUE;
    }
  quo_cursor_draw (frame->scene, &view, *rows, x, TRUE);
}

/* The rows give up room for partitions, and then for the names of their sides, as long as they stay
 * readable. */
static void
share_rows (QuoStrips *strip)
{
  const QuoStatesView *self = strip->frame->self;
  double walls = WALL_ROOM * __builtin_popcount (self->splits.walled);
  double names = NAME_ROOM * __builtin_popcount (self->splits.labelled);
  gboolean has_walls = strip->rows.height - walls >= self->n_nodes * BRIEF_ROW_MIN;
  gboolean has_names = strip->rows.height - walls - names >= self->n_nodes * ROW_MIN;

  if (strip->frame->view->content.is_picture && names > 0 && !has_names)
    quo_scene_add_omission (strip->frame->scene,
                            _ ("There is no room for the sides of a partition."));
  strip->wall_room = has_walls ? WALL_ROOM : 0;
  strip->name_room = has_names ? NAME_ROOM : 0;
  strip->pitch
    = (strip->rows.height - (has_walls ? walls : 0) - (has_names ? names : 0)) / self->n_nodes;
}

void
quo_states_draw_strip (QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  QuoBox card = quo_states_in_view (frame, self->strip);
  QuoStrips strip
    = { .frame = frame,
        .card = card,
        .until = frame->view->content.hides_future ? frame->time : quo_run_end (self->run),
        .candidates = quo_states_candidates (frame->palette, FALSE),
        .outlined = quo_states_candidates (frame->palette, TRUE),
        .key_right = card.x + card.width - QUO_CARD_PAD };
  double left = card.x + QUO_CARD_PAD + quo_states_names_width (frame) + 12;

  if (card.height <= 0)
    return;
  strip.is_brief = card.height < quo_states_strip_height (self, FALSE);

  double top = CARD_HEAD + (strip.is_brief ? 0 : NOTES_HEIGHT);
  g_autoptr (GArray) elections
    = quo_timeline_periods (self->trace, self->census, strip.outlined, strip.until);

  strip.rows
    = quo_glyph_box (left, card.y + top, card.x + card.width - 18 - left,
                     card.height - top - (strip.is_brief ? AXIS_HEIGHT : foot_height (self)));
  share_rows (&strip);
  strip.line = quo_timeline_lay_out (elections, axis_end (frame), left, strip.rows.width);
  strip.key_left = quo_glyph_card (frame->scene, card, _ ("Roles over time")) + 12;
  quo_labeler_clear (self->labeler, &card);

  quo_scene_set_layer (frame->scene,
                       frame->view->content.hides_future ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
  draw_axis (&strip);
  draw_lives (&strip, QUO_EVENT_CRASH);
  draw_links (&strip);
  draw_elections (&strip);
  draw_lives (&strip, QUO_EVENT_RESTART);
  if (!strip.is_brief)
    draw_vacancies (&strip);
  quo_states_draw_bars (&strip);
  quo_each (const QuoClusterSplit, split, self->splits.splits)
    if (split->from < strip.until)
      draw_split (&strip, split);
  if (quo_view_shows (frame->view, QUO_FIGURE_LEGEND) || frame->signs != NULL)
    draw_legend (&strip);
  draw_playhead (&strip);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}
