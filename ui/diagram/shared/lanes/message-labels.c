/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The labels of messages, which interrupt their arrows. One that would hide an end of its arrow
 * stands beside it.
 *
 * The arrows of a broadcast share a label unless any of them differ, and so do many responses. A
 * label of the subject that finds no free place may cover other arrows.
 */

#include "diagram/shared/lanes/track.h"

#include "base/gettext.h"
#include "diagram/shared/lanes/message-words.h"
#include "diagram/shared/lanes/text.h"
#include "diagram/shared/lanes/wording.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

#define SPOTS_MAX 64
/* With more events in sight, a routine message asks for only one kind of place. */
#define EVENTS_MAX 2400

/* How many of the arrows that share a label are tried. */
#define CANDIDATES_MAX 4

/* In a larger round, equal arrows share a label even if others differ. */
#define SEPARATE_MAX 8

/* In a short run with time running down, up to this many responses of a round have their own labels. */
#define RESPONSES_MAX 3

/* How many earlier events are searched for the start of a round. */
#define ROUND_REACH 16

/* Responses that leave further apart do not share a label, in heights of a row. */
#define SHARED_ROWS 5

/* How much of the ends of its arrow a label leaves in sight, px. */
#define TAIL_ROOM 5.0F
#define HEAD_ROOM 11.0F

/* The end of a cut arrow has no label if it is below this share of the arrow, and this length along
 * the lanes in px. Pages differ in their zoom, so the share keeps well away from a half. */
#define STUB_SHARE  0.4
#define STUB_LENGTH 80.0

/* The places that are tried on an arrow. */
#define N_SHARES 15

/* The contents of a message are broken into lines of at least this width. */
#define WIDTH_MIN 110.0

typedef struct
{
  QuoArrow arrow;
  guint32 send;
  guint64 round;    /* the requests of one step, or the responses to them */
  const char *text; /* unique in the track's texts */
  gboolean is_subject;
  gboolean is_lost;
} Candidate;

/* The arrows that share a label, the longest first. */
typedef struct
{
  const Candidate *members[CANDIDATES_MAX];
  guint n;
  guint number; /* for quo_labeler_group() */
  guint short_number;
  gboolean is_subject;
  const Candidate *round; /* if some of it refuse and others agree */
  guint n_round;
} Group;

typedef struct
{
  QuoLabelSpot at[SPOTS_MAX];
  guint n;
  float width; /* of the label */
  float height;
} Spots;

/* Returns how far @arrow goes across the lanes, px. */
static double
span_of (const QuoTrack *self, const QuoArrow *arrow)
{
  return fabsf (self->notation.is_sideways ? arrow->goal.y - arrow->mark.from.y
                                           : arrow->goal.x - arrow->mark.from.x);
}

static void
add_centered (Spots *spots, double x, double y)
{
  if (spots->n < SPOTS_MAX)
    spots->at[spots->n++]
      = (QuoLabelSpot){ (float) x - spots->width / 2, (float) y - spots->height / 2 };
}

typedef enum
{
  PLACE_ON,      /* on the arrow, between two lanes */
  PLACE_ON_LANE, /* on the arrow, where it crosses a lane */
  PLACE_ALONG,
  PLACE_END,   /* around the cross of a lost message */
  PLACE_ACROSS /* anywhere at the arrow */
} Place;

/* Whether @box lies across the middle line of a lane. */
static gboolean
covers_lane (const QuoTrack *self, const QuoBox *box)
{
  gboolean is_sideways = self->notation.is_sideways;
  double from = (is_sideways ? box->y : box->x) - self->origin;
  double lane = fmax (ceil ((from - 1) / self->spacing), 0);

  return lane < self->n_lanes
         && lane * self->spacing < from + (is_sideways ? box->height : box->width) + 1;
}

static gboolean
is_near (const QuoBox *box, QuoPoint point, float reach)
{
  return quo_boxes_overlap (box,
                            &(QuoBox){ point.x - reach, point.y - reach, 2 * reach, 2 * reach });
}

/* Adds places on the arrow, from its middle outwards, and then midway between the lanes at its ends. */
static void
add_on (const QuoTrack *self, Spots *spots, const QuoArrow *arrow, gboolean is_on_lane)
{
  double outermost = 0.5 - fmin (0.5 * self->spacing / fmax (span_of (self, arrow), 1), 0.5);

  for (guint i = 1; i <= N_SHARES + 2 && arrow->mark.loop == 0; i++)
    {
      double offset = i <= N_SHARES ? (i >> 1) / (N_SHARES + 3.0) : outermost;
      QuoPoint at = quo_track_arrow_point (self, arrow, 0.5 + (i % 2 == 0 ? offset : -offset));
      QuoBox box
        = { at.x - spots->width / 2, at.y - spots->height / 2, spots->width, spots->height };

      if (covers_lane (self, &box) == is_on_lane && !is_near (&box, arrow->mark.from, TAIL_ROOM)
          && !is_near (&box, arrow->goal, HEAD_ROOM))
        add_centered (spots, at.x, at.y);
    }
}

/* Adds places on both sides of the arrow. The best is between the two lanes at the end where the
 * arrows of a broadcast are furthest apart. */
static void
add_along (const QuoTrack *self, Spots *spots, const QuoArrow *arrow)
{
  double dx = arrow->goal.x - arrow->mark.from.x, dy = arrow->goal.y - arrow->mark.from.y;
  double length = fmax (hypot (dx, dy), 1),
         gap = fmin (self->spacing / fmax (span_of (self, arrow), 1), 1);
  double nx = (dx >= 0 ? dy : -dy) / length, ny = -fabs (dx) / length;
  double away = (fabs (nx) * spots->width + fabs (ny) * spots->height) / 2 + 1;
  const double shares[]
    = { 1 - gap / 2, fmax (1 - 1.5 * gap, 0.4), 0.6, 0.5, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1 };

  for (guint i = 0; i < 2 * G_N_ELEMENTS (shares); i++)
    {
      double share = arrow->flight.is_reply ? 1 - shares[i / 2] : shares[i / 2];
      double side = i % 2 == 0 ? away : -away;
      QuoPoint at = quo_track_arrow_point (self, arrow, share);
      QuoPoint center = quo_glyph_point (at.x + side * nx, at.y + side * ny);
      /* The corner that touches the line of the arrow must not lie beyond its ends. */
      double x = center.x - copysign (spots->width / 2, side * nx) - arrow->mark.from.x;
      double y = center.y - copysign (spots->height / 2, side * ny) - arrow->mark.from.y;
      double touch = (x * dx + y * dy) / (length * length);
      QuoPoint end = quo_track_arrow_point (self, arrow, CLAMP (touch, 0, 1));

      if (touch < 0 || touch > 1)
        center = (QuoPoint){ CLAMP (center.x, end.x - spots->width / 2 - TAIL_ROOM,
                                    end.x + spots->width / 2 + TAIL_ROOM),
                             CLAMP (center.y, end.y - spots->height / 2 - TAIL_ROOM,
                                    end.y + spots->height / 2 + TAIL_ROOM) };
      add_centered (spots, center.x, center.y);
    }
}

static void
add_around (Spots *spots, QuoPoint at, double away)
{
  static const double sides[][2] = { { 0, 1 },    { 1, 0 },   { -1, 0 },    { 0, -1 },
                                     { -0.7, 1 }, { 0.7, 1 }, { -0.7, -1 }, { 0.7, -1 } };

  for (guint i = 0; i < G_N_ELEMENTS (sides); i++)
    add_centered (spots, at.x + sides[i][0] * (spots->width / 2 + away),
                  at.y + sides[i][1] * (spots->height / 2 + away));
}

static double
distance_to (const QuoArrow *arrow, double x, double y)
{
  QuoPoint a = arrow->mark.from;
  double dx = arrow->goal.x - a.x, dy = arrow->goal.y - a.y;

  return fabs (dx * (y - a.y) - dy * (x - a.x)) / fmax (hypot (dx, dy), 1);
}

/* Removes the places that are nearer to an arrow that says the opposite, unless all are. */
static void
avoid_opposites (Spots *spots, const QuoArrow *arrow, const Group *group)
{
  guint n = 0;

  for (guint i = 0; i < spots->n; i++)
    {
      double x = spots->at[i].x + spots->width / 2, y = spots->at[i].y + spots->height / 2;
      gboolean is_clear = TRUE;

      for (guint k = 0; k < group->n_round; k++)
        is_clear &= group->round[k].arrow.flight.is_refusal == arrow->flight.is_refusal
                    || distance_to (&group->round[k].arrow, x, y) > distance_to (arrow, x, y) + 2;
      if (is_clear)
        spots->at[n++] = spots->at[i];
    }
  spots->n = n > 0 ? n : spots->n;
}

/* Returns FALSE if the arrow has no such place. */
static gboolean
ask_at (QuoTrack *self,
        int priority,
        QuoLabel label,
        const QuoArrow *arrow,
        Place place,
        const Group *group)
{
  static const double shares[] = { 0.5, 0.7, 0.3, 0.85, 0.15, 1, 0 };
  Spots spots = { .width = (float) quo_labels_width (self->labels, &label),
                  .height = (float) quo_labels_measure_height (self->labels, &label) };

  label.align = QUO_ALIGN_MIDDLE;
  if (place == PLACE_ON || place == PLACE_ON_LANE)
    add_on (self, &spots, arrow, place == PLACE_ON_LANE);
  else if (place == PLACE_ALONG)
    add_along (self, &spots, arrow);
  else if (place == PLACE_END)
    add_around (&spots, arrow->goal, 7);
  for (guint i = 0; place == PLACE_ACROSS && i < G_N_ELEMENTS (shares); i++)
    {
      QuoPoint at = quo_track_arrow_point (self, arrow, shares[i]);

      add_centered (&spots, at.x, at.y);
      if (priority == QUO_PRIORITY_CRAMPED || priority == QUO_PRIORITY_SHORTENED)
        add_around (&spots, at, i < 5 ? 1 : 6);
    }
  if (group->n_round > 0 && place >= PLACE_ALONG)
    avoid_opposites (&spots, arrow, group);
  if (spots.n > 0)
    quo_labels_add (self->labels, priority, &label, spots.at, spots.n, 0);
  return spots.n > 0;
}

QuoLabel
quo_track_arrow_label (const QuoTrack *self, const QuoInk *ink, const char *text)
{
  QuoPen pen = quo_mark_label_pen (*ink);

  return (QuoLabel){ .text = text,
                     .style = pen.style,
                     .tint = ink->opacity == 0 ? pen.tint : QUO_TINT_NEUTRAL,
                     .font = ink->is_strong ? self->strong_font : self->font,
                     .id = ink->id,
                     .is_of_message = TRUE };
}

/* Asks for a place at each arrow of @group, as alternatives. @text may be NULL. Returns whether
 * any arrow has such a place. */
static gboolean
ask (QuoTrack *self, const Group *group, const char *text, Place place, int priority)
{
  QuoLabeler *labeler = self->labeler;
  gboolean is_short = priority == QUO_PRIORITY_SHORTENED || priority == QUO_PRIORITY_NAME;
  /* A picture of everything promises every label. */
  gboolean is_optional = is_short || (!group->is_subject && self->rows->fold != NULL);
  gboolean has_place = FALSE;

  for (guint i = 0; i < group->n && text != NULL; i++)
    {
      const Candidate *member = group->members[i];
      QuoLabel label = quo_track_arrow_label (self, &member->arrow.mark.ink, text);

      label.is_optional = is_optional;
      quo_labeler_set_owner (labeler, place != PLACE_END ? member->send + 1 : 0);
      if (!ask_at (self, priority, label, &member->arrow, place, group))
        continue;
      has_place = TRUE;
      quo_labeler_group (labeler, is_short ? group->short_number : group->number,
                         group->short_number);
      if (priority == QUO_PRIORITY_CRAMPED || priority == QUO_PRIORITY_SHORTENED)
        quo_labeler_insist (labeler);
      if (group->is_subject && (self->view->content.is_picture || self->has_chips))
        quo_labels_tie (self->labels, quo_track_arrow_point (self, &member->arrow, 0.5));
    }
  quo_labeler_set_owner (labeler, 0);
  return has_place;
}

/* Returns the label with its contents below its name, in lines of about @width px. */
static char *
break_label (QuoTrack *self, const char *head, const char *detail, double width)
{
  width = CLAMP (width, WIDTH_MIN, 2.5 * WIDTH_MIN);
  g_autofree char *first = quo_mark_wrap (&self->notation, self->font, head, width);
  g_autofree char *rest = quo_mark_wrap (&self->notation, self->font, detail, width);

  return g_strconcat (first, *rest != '\0' ? "\n" : "", rest, NULL);
}

/* Returns the fate of @arrow, which the track owns, or NULL if it has none. */
static const char *
find_fate (const QuoTrack *self, const QuoArrow *arrow)
{
  g_autofree char *fate
    = quo_message_fate (self->index, &arrow->flight, arrow->mark.tip == QUO_TIP_LOSS);

  return *fate != '\0' ? g_string_chunk_insert_const (self->texts, fate) : NULL;
}

static gboolean
hides_vector (const QuoTrack *self, const QuoFlight *flight)
{
  /* Among cells, the name is enough for a message whose vector has no effect. */
  return (self->hides_vectors
          || (self->has_origins && (flight->is_copy || flight->fate == QUO_FLIGHT_LOST)))
         && quo_declaration_message (self->palette->declaration, flight->message)->row_use
              == QUO_USE_STAMP;
}

/* Asks for places for @best or else @other, which may be NULL, from the clearest to the most cramped. */
static void
ask_everywhere (QuoTrack *self, const Group *group, const char *best, const char *other)
{
  const Candidate *first = group->members[0];
  const QuoInk *ink = &first->arrow.mark.ink;
  int priority
    = ink->style == QUO_STYLE_BAD || ink->is_strong ? QUO_PRIORITY_FAULT : QUO_PRIORITY_MESSAGE;

  priority = group->is_subject ? priority : QUO_PRIORITY_ROUTINE;
  ask (self, group, best, PLACE_ON, priority);
  ask (self, group, other, PLACE_ON, priority);
  ask (self, group, best, PLACE_ON_LANE, priority - 1);
  ask (self, group, best, PLACE_ALONG, priority - 1);
  ask (self, group, other, PLACE_ALONG, priority - 1);
  ask (self, group, first->is_lost ? best : NULL, PLACE_END, priority - 1);
  ask (self, group, best, PLACE_ACROSS, MIN (priority - 1, QUO_PRIORITY_CRAMPED + 1));
  if (!group->is_subject)
    return;
  ask (self, group, best, PLACE_ON, QUO_PRIORITY_CRAMPED);
  ask (self, group, best, PLACE_ALONG, QUO_PRIORITY_CRAMPED);
  ask (self, group, best, PLACE_ACROSS, QUO_PRIORITY_CRAMPED);
  ask (self, group, other, PLACE_ACROSS, QUO_PRIORITY_CRAMPED);
}

/* Returns the label of @candidate in one line, and adds its parts to @head and @detail. */
static char *
describe (const QuoTrack *self, const Candidate *candidate, GString *head, GString *detail)
{
  if (hides_vector (self, &candidate->arrow.flight))
    g_string_assign (head, candidate->text);
  else
    quo_message_texts_parts (self->message_texts, self->trace, candidate->send, head, detail);
  if (!quo_track_shorten_label (self, &candidate->arrow.flight, head, detail))
    return g_strdup (candidate->text);
  return detail->len > 0 ? g_strdup_printf ("%s (%s)", head->str, detail->str)
                         : g_strdup (head->str);
}

static void
label_group (QuoTrack *self, Group *group)
{
  const Candidate *first = group->members[0];
  const QuoArrow *arrow = &first->arrow;
  const char *fate = find_fate (self, arrow);
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);
  g_autofree char *line = describe (self, first, head, detail);
  g_autofree char *text = g_strjoin (", ", line, fate, NULL);

  group->number = quo_track_group (self, "%u %u", first->send, arrow->flight.end);
  group->short_number = quo_track_group (self, "%u %u short", first->send, arrow->flight.end);
  if (!group->is_subject && (!self->view->content.is_picture || self->to - self->from > EVENTS_MAX))
    {
      if (!ask (self, group, text, first->is_lost ? PLACE_END : PLACE_ON, QUO_PRIORITY_ROUTINE))
        ask (self, group, text, PLACE_ALONG, QUO_PRIORITY_ROUTINE);
      if (!g_str_equal (head->str, line))
        ask (self, group, head->str, PLACE_ALONG, QUO_PRIORITY_NAME);
      return;
    }
  /* A duplicate leaves with its original, which has the label. */
  if (arrow->flight.is_copy && self->rows->fold != NULL)
    {
      ask_everywhere (self, group, fate, NULL);
      return;
    }

  double width
    = self->notation.is_sideways
        ? 1.3 * WIDTH_MIN
        : fmin (span_of (self, arrow), self->spacing - HEAD_ROOM) - 2 * HEAD_ROOM - TAIL_ROOM;
  gboolean is_flowing
    = arrow->flight.is_request
      || (fate != NULL && quo_mark_text_size (&self->notation, self->font, line).x <= width);
  g_autofree char *broken = is_flowing ? break_label (self, line, "", width)
                                       : break_label (self, head->str, detail->str, width);
  g_autofree char *whole = g_strjoin ("\n", broken, fate, NULL);
  const char *lines = strchr (whole, '\n') != NULL ? whole : NULL;

  /* A long line would hide most of its arrow. */
  if (lines != NULL && quo_mark_text_size (&self->notation, self->font, text).x > width)
    ask_everywhere (self, group, lines, text);
  else
    ask_everywhere (self, group, text, lines);
  if (group->is_subject && !self->view->content.is_picture && !self->has_chips
      && strcmp (head->str, text) != 0)
    ask (self, group, head->str, PLACE_ACROSS, QUO_PRIORITY_SHORTENED);
}

/* A delivered arrow is better for a label than a lost one, and a long one than a short one. */
static double
rate (const Candidate *candidate)
{
  const QuoArrow *arrow = &candidate->arrow;

  return hypotf (arrow->goal.x - arrow->mark.from.x, arrow->goal.y - arrow->mark.from.y)
         + (candidate->is_lost ? 0 : 1e6);
}

static void
add_member (Group *group, const Candidate *candidate)
{
  guint place = MIN (group->n, CANDIDATES_MAX - 1);

  group->is_subject |= candidate->is_subject;
  if (group->n == CANDIDATES_MAX && rate (candidate) <= rate (group->members[place]))
    return;
  group->n = place + 1;
  for (; place > 0 && rate (group->members[place - 1]) < rate (candidate); place--)
    group->members[place] = group->members[place - 1];
  group->members[place] = candidate;
}

/* Whether @other can do with the label of @first. In a round that @is_mixed, an arrow without a
 * label could be taken for any of the others. */
static gboolean
can_share (const QuoTrack *self,
           const Candidate *first,
           const Candidate *other,
           gboolean is_mixed,
           guint n)
{
  if (other->text != first->text
      || quo_track_along (self, other->arrow.mark.from)
             - quo_track_along (self, first->arrow.mark.from)
           > SHARED_ROWS * self->rows->row_height)
    return FALSE;
  if (first->arrow.is_faint || other->arrow.is_faint)
    return TRUE;
  if (first->is_lost == other->is_lost
      && find_fate (self, &first->arrow) != find_fate (self, &other->arrow))
    return FALSE;
  if (first->is_lost && other->is_lost)
    return TRUE;
  /* A lost response has no tail in common with the others, and a dropped message has to say so. */
  if (first->is_lost != other->is_lost
      && (first->arrow.flight.is_reply
          || (first->is_lost ? first : other)->arrow.flight.loss == QUO_LOSS_DROPPED))
    return FALSE;
  if (first->arrow.flight.is_reply
      && (first->arrow.mark.ink.is_strong != other->arrow.mark.ink.is_strong
          || (n <= RESPONSES_MAX && self->chips->steps.are_subject && !self->notation.is_sideways
              && first->is_subject)))
    return FALSE;
  /* Zoomed in, every arrow has room for a label of its own. */
  return !(is_mixed && n <= SEPARATE_MAX)
         && (self->view->viewport.zoom <= 1.6 || self->view->content.is_picture);
}

/* Labels the @n arrows of one round, which are sorted by their texts. */
static void
label_round (QuoTrack *self, const Candidate *all, guint n)
{
  gboolean has_subject = FALSE, is_mixed = FALSE, is_split = FALSE;
  const char *text = NULL;

  for (guint i = 0; i < n; i++)
    {
      has_subject |= all[i].is_subject;
      is_split |= all[i].arrow.flight.is_refusal != all[0].arrow.flight.is_refusal;
      if (all[i].arrow.is_faint)
        continue;
      is_mixed |= text != NULL && text != all[i].text;
      text = all[i].text;
    }
  /* If some refuse and others agree, even a faint arrow must not pass for its opposite. */
  is_split &= has_subject;
  for (guint first = 0, end = 0; first < n; first = end)
    {
      Group group = { .round = all, .n_round = is_split && n <= SEPARATE_MAX ? n : 0 };

      while (all[first].arrow.is_faint && first + 1 < n && all[first + 1].text == all[first].text)
        first++;
      for (end = first;
           end < n && (end == first || can_share (self, &all[first], &all[end], is_mixed, n));
           end++)
        if (!all[end].arrow.is_faint || (is_split && end == first))
          add_member (&group, &all[end]);
      if (group.n > 0)
        label_group (self, &group);
    }
}

static int
compare_candidates (gconstpointer a, gconstpointer b)
{
  const Candidate *one = a, *other = b;

  if (one->round != other->round)
    return one->round < other->round ? -1 : 1;
  if (one->text != other->text)
    return strcmp (one->text, other->text);
  return (one->send > other->send) - (one->send < other->send);
}

/* Asks for the labels of the arrows that were collected in this frame. */
void
quo_track_label_messages (QuoTrack *self)
{
  g_autoptr (GArray) candidates = g_steal_pointer (&self->candidates);

  if (candidates == NULL)
    return;
  g_array_sort (candidates, compare_candidates);
  for (guint first = 0, end = 0; first < candidates->len; first = end)
    {
      const Candidate *all = &g_array_index (candidates, Candidate, 0);

      while (end < candidates->len && all[end].round == all[first].round)
        end++;
      label_round (self, &all[first], end - first);
    }
}

/* Requests of one kind that leave a participant at the same time form one round, even if several
 * steps sent them. Returns the first of those steps. */
static guint32
first_step (QuoTrace *trace, const QuoEvent *send)
{
  guint32 step = send->cause;

  for (guint32 i = send->index;
       i-- > 0 && send->index - i < ROUND_REACH && quo_trace_time (trace, i) == send->time;)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_node (trace, i) == send->node
        && quo_trace_cause (trace, i) != step)
      {
        QuoEvent other;

        quo_trace_read (trace, i, &other);
        step = other.what == send->what ? other.cause : step;
      }
  return step;
}

/* The step that sent a request, or that sent the request which a response answers. */
static guint32
round_of (QuoTrace *trace, const QuoEvent *send, gboolean is_reply)
{
  guint32 step = is_reply ? send->cause : first_step (trace, send);

  while (is_reply && step != QUO_NO_EVENT && quo_trace_kind (trace, step) != QUO_EVENT_DELIVER
         && quo_trace_kind (trace, step) != QUO_EVENT_TIMEOUT)
    step = quo_trace_cause (trace, step);
  if (!is_reply || step == QUO_NO_EVENT || quo_trace_kind (trace, step) != QUO_EVENT_DELIVER)
    return step;
  return quo_trace_cause (trace, quo_trace_cause (trace, step));
}

/* Returns the label of @flight before it is shortened. The track owns it. */
static const char *
read_line (const QuoTrack *self, const QuoFlight *flight)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *name
    = hides_vector (self, flight) ? quo_message_name (self->trace, flight->send) : NULL;

  if (name != NULL)
    g_string_assign (text, *name != '\0' ? name : _ ("message"));
  else
    quo_message_texts_line (self->message_texts, self->trace, flight->send, text);
  return g_string_chunk_insert_const (self->texts, text->str);
}

/* Returns the name, the contents and the fate of @arrow in one line. */
char *
quo_track_describe_arrow (const QuoTrack *self, const QuoArrow *arrow)
{
  g_autofree char *line = NULL;

  if (quo_track_is_concise (self) || hides_vector (self, &arrow->flight))
    {
      Candidate alone = { *arrow, arrow->flight.send, .text = read_line (self, &arrow->flight) };
      g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);

      line = describe (self, &alone, head, detail);
    }
  else
    {
      GString *whole = g_string_new (NULL);

      quo_message_texts_line (self->message_texts, self->trace, arrow->flight.send, whole);
      line = g_string_free (whole, FALSE);
    }

  const char *fate = find_fate (self, arrow);

  return fate != NULL ? g_strjoin (", ", line, fate, NULL) : g_steal_pointer (&line);
}

/* Whether only a lesser end of the arrow between @from and @to is in sight, and another band or page
 * shows the rest. */
static gboolean
is_stub (const QuoTrack *self, double from, double to)
{
  gboolean is_head = self->view->viewport.has_part_before && from < self->start && to <= self->stop;
  gboolean is_tail = self->view->viewport.has_part_after && from >= self->start && to > self->stop;
  double length = fmin (to, self->stop) - fmax (from, self->start);

  return (is_head || is_tail) && length < fmin (STUB_SHARE * (to - from), STUB_LENGTH);
}

/* Remembers an arrow for quo_track_label_messages(), if enough of it is in sight. */
void
quo_track_name_arrow (QuoTrack *self, const QuoArrow *arrow)
{
  const QuoFlight *flight = &arrow->flight;
  double from = quo_track_along (self, arrow->mark.from), to = quo_track_along (self, arrow->goal);
  QuoEvent send;

  if (to < self->start + 6 || from > self->stop - 6 || is_stub (self, from, to)
      || (arrow->mark.loop == 0 && span_of (self, arrow) <= 1))
    return;
  quo_trace_read (self->trace, flight->send, &send);
  /* The label of an arrow that has mostly scrolled away must not crowd out those in sight. */
  Candidate candidate = {
    .arrow = *arrow,
    .send = flight->send,
    .text = read_line (self, flight),
    .is_subject = quo_track_is_subject (self, flight->send)
                  && (self->view->content.is_picture || from + to >= 2 * self->start),
    .is_lost = arrow->mark.tip == QUO_TIP_LOSS,
  };
  guint32 round = round_of (self->trace, &send, flight->is_reply);

  /* A picture cannot be scrolled to the rest of an arrow. */
  if (self->view->content.is_picture && (from < self->start || to > self->stop)
      && arrow->mark.loop == 0)
    {
      candidate.arrow.mark.from
        = quo_track_arrow_point (self, arrow, fmax ((self->start - from) / (to - from), 0));
      candidate.arrow.goal
        = quo_track_arrow_point (self, arrow, fmin ((self->stop - from) / (to - from), 1));
    }
  /* An operation labels its own arrows, and so does a duplicate. */
  if (flight->message >= QUO_MESSAGE_REQUEST || flight->is_copy || round == QUO_NO_EVENT)
    candidate.round = (guint64) flight->send << 2 | (flight->is_copy ? 3 : 2);
  else
    candidate.round = (guint64) round << 2 | (flight->is_reply ? 1 : 0);
  if (self->candidates == NULL)
    self->candidates = g_array_new (FALSE, FALSE, sizeof (Candidate));
  g_array_append_val (self->candidates, candidate);
}
