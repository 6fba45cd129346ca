/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The labels of messages, which run along their arrows.
 *
 * The arrows of a broadcast share a label, and so do the responses to it, unless any of them
 * differ. A label of the subject that finds no free place may cover other arrows.
 */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/wrap.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define SPOTS_MAX 64

/* A steeper arrow has a horizontal label. */
#define SLOPE_MAX 1.2

/* How many of the arrows that share a label are tried. */
#define CANDIDATES_MAX 4

/* In a larger round, equal arrows share a label even if others differ. */
#define SEPARATE_MAX 8

/* Up to this many arrows in a round, and in a frame, tangled arrows have their own labels. */
#define TANGLED_MAX  3
#define COMPARED_MAX 200

/* How many earlier events are searched for the start of a round. */
#define ROUND_REACH 16

/* Responses that leave further apart do not share a label, in heights of a row. */
#define SHARED_ROWS 5

/* Between the two lines of a label that straddles its arrow, px. */
#define STRADDLE 4

/* The contents of a message are broken into at most this many lines of at least this width. */
#define LINES_MAX 6
#define WIDTH_MIN 140.0

/* A label up to this width stays on one line, px. */
#define UNBROKEN_MAX 56.0

typedef struct
{
  QuoArrow arrow;
  guint32 send;
  guint64 round;    /* the requests of one step, or the responses to them */
  const char *text; /* unique in the sequence's texts */
  gboolean is_subject;
  gboolean is_refusal;
  gboolean is_for_client;
  gboolean is_tangled; /* an arrow of another round runs beside or across it */
} Candidate;

/* The arrows that share a label, the longest first. */
typedef struct
{
  const Candidate *members[CANDIDATES_MAX];
  guint n;
  guint number; /* for quo_labeler_group() */
  guint short_number;
  gboolean is_subject;
  gboolean is_delivered; /* any of them */
} Group;

typedef struct
{
  QuoLabelSpot at[SPOTS_MAX];
  guint n;
  float width; /* of the label */
  float height;
} Spots;

static Spots
spots_for (QuoSequenceFrame *frame, const QuoLabel *label)
{
  return (Spots){ .width = (float) quo_labels_width (frame->self->labels, label),
                  .height = (float) quo_labels_measure_height (frame->self->labels, label) };
}

static void
add_centered (Spots *spots, double x, double y)
{
  if (spots->n < SPOTS_MAX)
    spots->at[spots->n++]
      = (QuoLabelSpot){ (float) x - spots->width / 2, (float) y - spots->height / 2 };
}

/* Adds places above the arrow and then below it, or on it. The best is between the two lifelines
 * at the end where the arrows of a broadcast are furthest apart. */
static void
add_along (Spots *spots, const QuoArrow *arrow, double spacing, gboolean is_on_it)
{
  double dx = arrow->x2 - arrow->x1, dy = arrow->y2 - arrow->y1, length = hypot (dx, dy);
  double column = MIN (spacing / fabs (dx), 1), margin = (spots->width / 2 + 2) / length;
  double shares[]
    = { 1 - column / 2, 1 - margin - 6 / length, 1 - 1.5 * column, 0.5, 0.65, 0.35, margin };
  double lift = (is_on_it ? 0 : spots->height / 2 + 1.5) / length * (dx > 0 ? 1 : -1);

  for (int side = 1; side >= (is_on_it ? 1 : -1) && margin <= 0.5; side -= 2)
    for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
      {
        double share = CLAMP (shares[i], margin, 1 - margin);

        if (arrow->style == QUO_STYLE_MESSAGE_REPLY)
          share = 1 - share;
        add_centered (spots, arrow->x1 + share * dx + side * lift * dy,
                      arrow->y1 + share * dy - side * lift * dx);
      }
}

static void
add_beside (Spots *spots, const QuoArrow *arrow)
{
  static const double shares[] = { 0.5, 0.3, 0.7, 0.1, 0.9 };
  double dx = arrow->x2 - arrow->x1, dy = arrow->y2 - arrow->y1;
  double away = spots->width / 2 + 5 + MIN (fabs (dx) / (dy + 1), 1) * spots->height / 2;

  for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
    for (int side = 1; side >= -1; side -= 2)
      add_centered (spots, arrow->x1 + shares[i] * dx + side * away, arrow->y1 + shares[i] * dy);
}

/* Horizontal places around the middle and the ends of an arrow, which the label may overhang. */
static void
add_across (Spots *spots, const QuoArrow *arrow)
{
  static const double lifts[] = { -0.7, 0.7, 0 };
  static const double shifts[] = { 0, -0.3, 0.3, -0.6, 0.6 };
  static const double shares[] = { 0.5, 1, 0 };

  for (guint j = 0; j < G_N_ELEMENTS (shares); j++)
    for (guint i = 0; i < G_N_ELEMENTS (lifts); i++)
      for (guint k = 0; k < G_N_ELEMENTS (shifts); k++)
        add_centered (spots,
                      arrow->x1 + shares[j] * (arrow->x2 - arrow->x1) + shifts[k] * spots->width,
                      arrow->y1 + shares[j] * (arrow->y2 - arrow->y1) + lifts[i] * spots->height);
}

/* In line with the arrow, beyond its head or behind its tail. */
static void
add_at_ends (Spots *spots, const QuoArrow *arrow)
{
  double away = (spots->width / 2 + 2 * QUO_SEQUENCE_STRIP + 6) * (arrow->x2 > arrow->x1 ? 1 : -1);

  if (arrow->style == QUO_STYLE_MESSAGE_REPLY)
    add_centered (spots, arrow->x1 - away, arrow->y1);
  else
    add_centered (spots, arrow->x2 + away, arrow->y2);
}

/* Below the cross of a lost message, beyond it and above it. */
static void
add_at_cross (Spots *spots, const QuoArrow *arrow)
{
  double aside = spots->width / 2 - 8, below = spots->height / 2 + 7;

  add_centered (spots, arrow->x2, arrow->y2 + below);
  add_centered (spots, arrow->x2 + (arrow->x2 > arrow->x1 ? 1 : -1) * (aside + 17), arrow->y2);
  add_centered (spots, arrow->x2, arrow->y2 - below - 1);
  for (int i = 0; i < 4; i++)
    add_centered (spots, arrow->x2 + (i % 2 == 0 ? -aside : aside),
                  arrow->y2 + (i < 2 ? below : -below - 1));
}

static gboolean
ask_at (QuoSequenceFrame *frame, int priority, const QuoLabel *label, const Spots *spots)
{
  if (spots->n > 0)
    quo_labels_add (frame->self->labels, priority, label, spots->at, spots->n, 0);
  return spots->n > 0;
}

/* Asks for a place along @arrow. Two lines straddle it. Returns FALSE if the arrow is too short. */
gboolean
quo_sequence_label_along (QuoSequenceFrame *frame,
                          int priority,
                          QuoLabel label,
                          const QuoArrow *arrow)
{
  double dx = arrow->x2 - arrow->x1, dy = arrow->y2 - arrow->y1;
  const char *second = strchr (label.text, '\n');
  gboolean is_sloped = !arrow->is_loop && dy < SLOPE_MAX * fabs (dx);
  gboolean straddles = is_sloped && second != NULL && strchr (second + 1, '\n') == NULL;

  label.leading = straddles ? STRADDLE : 0;
  label.align = arrow->is_loop ? QUO_ALIGN_START : QUO_ALIGN_MIDDLE;

  Spots spots = spots_for (frame, &label);

  if (arrow->is_loop)
    add_centered (&spots, arrow->x1 + QUO_SEQUENCE_LOOP + 5 + spots.width / 2, arrow->y1 + dy / 2);
  else if (!is_sloped)
    add_beside (&spots, arrow);
  else
    {
      add_along (&spots, arrow, frame->spacing, straddles);
      label.turns = (float) (atan (dy / dx) / (2 * G_PI));
    }
  return ask_at (frame, priority, &label, &spots);
}

typedef enum
{
  PLACE_ALONG,
  PLACE_END,   /* horizontal, at an end of the arrow */
  PLACE_ACROSS /* horizontal, over the arrow */
} Place;

static QuoLabel
label_of (const QuoSequenceFrame *frame, const Candidate *member, const char *text)
{
  const QuoArrow *arrow = &member->arrow;
  QuoStyle style = arrow->style;

  if (style == QUO_STYLE_MESSAGE || style == QUO_STYLE_MESSAGE_REPLY)
    style = arrow->is_faint || quo_sequence_is_expanded (frame, member->send) ? QUO_STYLE_TEXT_MUTED
                                                                              : QUO_STYLE_TEXT;
  return (QuoLabel){ .text = text,
                     .style = style,
                     .tint = member->is_for_client ? arrow->tint : QUO_TINT_NEUTRAL,
                     .font = frame->font,
                     .align = QUO_ALIGN_MIDDLE,
                     .id = quo_thing_id (QUO_THING_EVENT, member->send) };
}

static gboolean
ask_horizontal (QuoSequenceFrame *frame,
                int priority,
                const QuoLabel *label,
                const QuoArrow *arrow,
                Place place)
{
  Spots spots = spots_for (frame, label);

  if (place == PLACE_ACROSS)
    add_across (&spots, arrow);
  else if (arrow->is_lost)
    add_at_cross (&spots, arrow);
  else if (!arrow->is_loop)
    add_at_ends (&spots, arrow);
  return ask_at (frame, priority, label, &spots);
}

/* Asks for a place at each arrow of @group, as alternatives. @text may be NULL. */
static void
ask (QuoSequenceFrame *frame, const Group *group, const char *text, Place place, int priority)
{
  QuoLabeler *labeler = frame->self->labeler;
  gboolean is_short = priority == QUO_PRIORITY_SHORTENED || priority == QUO_PRIORITY_NAME;
  /* A picture of everything promises every label. */
  gboolean is_optional = is_short || (!group->is_subject && frame->rows.fold != NULL);

  for (guint i = 0; i < group->n && text != NULL; i++)
    {
      const Candidate *member = group->members[i];
      QuoLabel label = label_of (frame, member, text);

      label.is_optional = is_optional;
      quo_labeler_set_owner (labeler, place == PLACE_ALONG ? member->send + 1 : 0);
      if (place == PLACE_ALONG ? !quo_sequence_label_along (frame, priority, label, &member->arrow)
                               : !ask_horizontal (frame, priority, &label, &member->arrow, place))
        continue;
      quo_labeler_group (labeler, is_short ? group->short_number : group->number,
                         group->short_number);
      if (priority == QUO_PRIORITY_CRAMPED || priority == QUO_PRIORITY_SHORTENED)
        quo_labeler_insist (labeler);
    }
  quo_labeler_set_owner (labeler, 0);
}

/* Returns the label in several lines, or NULL if it cannot be broken. */
static char *
break_label (QuoSequenceFrame *frame, const char *head, const char *detail, double width)
{
  QuoMetrics *metrics = frame->self->metrics;
  const char *text = *detail != '\0' ? detail : head;
  g_auto (GStrv) lines
    = quo_wrap_strictly (metrics, frame->font, text, MAX (width, WIDTH_MIN), LINES_MAX);
  guint n_lines = g_strv_length (lines);

  /* Two lines are balanced. A name without contents is broken unless it is very short. */
  if (n_lines == 2 ? strchr (text, ' ') != NULL
                   : n_lines == 1 && *detail == '\0'
                       && quo_metrics_get_width (metrics, frame->font, 0, text) > UNBROKEN_MAX)
    {
      g_strfreev (lines);
      lines = quo_wrap_in_two (metrics, frame->font, text, width);
    }

  g_autofree char *rest = g_strjoinv ("\n", lines);

  if (*detail != '\0')
    return g_strconcat (head, "\n", rest, NULL);
  return strchr (rest, '\n') != NULL ? g_steal_pointer (&rest) : NULL;
}

/* Appends to @text what became of the messages of @group, unless they simply arrived. */
static char *
add_fate (const Group *group, const char *text, const char *separator)
{
  const QuoArrow *arrow = &group->members[0]->arrow;
  const char *fate = arrow->is_duplicate    ? _ ("duplicate")
                     : !group->is_delivered ? arrow->loss
                                            : NULL;

  if (fate == NULL)
    return g_strdup (text);
  return g_strconcat (text, separator, fate, NULL);
}

static gboolean
hides_vector (const QuoSequenceFrame *frame, const QuoEvent *send)
{
  return !quo_view_shows (frame->view, QUO_FIGURE_VECTORS)
         && quo_declaration_message (quo_trace_declaration (frame->self->trace), send->what)
                ->row_use
              == QUO_USE_STAMP;
}

/* Only the arrow that carries a label needs its parts. */
static void
describe_parts (const QuoSequenceFrame *frame,
                const Candidate *candidate,
                GString *head,
                GString *detail)
{
  QuoEvent send;

  quo_trace_read (frame->self->trace, candidate->send, &send);
  quo_describe_message_parts (frame->self->trace, &send, head, detail);
  if (hides_vector (frame, &send) && g_str_equal (candidate->text, head->str))
    g_string_truncate (detail, 0);
}

/* The tail of a response is at the head of its request, which a label there would seem to name. */
static int
end_priority (const QuoSequenceFrame *frame, const QuoArrow *arrow, int priority)
{
  if (frame->view->is_picture && arrow->head == QUO_HEAD_OPEN)
    return MIN (priority, QUO_PRIORITY_CRAMPED) - 1;
  return priority - 1;
}

static void
label_group (QuoSequenceFrame *frame, Group *group)
{
  const Candidate *first = group->members[0];
  const QuoArrow *arrow = &first->arrow;
  g_autofree char *text = add_fate (group, first->text, ", ");
  g_autoptr (GString) head = g_string_new (NULL);
  g_autoptr (GString) detail = g_string_new (NULL);

  describe_parts (frame, first, head, detail);
  group->number = quo_sequence_group (frame, "%u %d", first->send, arrow->is_duplicate);
  group->short_number = quo_sequence_group (frame, "%u %d short", first->send, arrow->is_duplicate);
  if (!group->is_subject
      && (!frame->view->is_picture || frame->to - frame->from > QUO_SEQUENCE_EVENTS_MAX))
    {
      ask (frame, group, text, arrow->is_lost ? PLACE_END : PLACE_ALONG, QUO_PRIORITY_ROUTINE);
      if (!g_str_equal (head->str, first->text))
        ask (frame, group, head->str, PLACE_ALONG, QUO_PRIORITY_NAME);
      return;
    }

  /* The reason for a loss takes a line of its own, and is wider than most names. */
  g_autofree char *broken
    = !group->is_delivered && first->is_for_client
        ? NULL
        : break_label (frame, head->str, detail->str, fabs (arrow->x2 - arrow->x1) - 12);
  g_autofree char *whole = add_fate (group, broken != NULL ? broken : first->text, "\n");
  const char *lines = strchr (whole, '\n') != NULL ? whole : NULL;
  int priority = !group->is_subject              ? QUO_PRIORITY_ROUTINE
                 : arrow->style == QUO_STYLE_BAD ? QUO_PRIORITY_FAULT
                                                 : QUO_PRIORITY_MESSAGE;
  QuoLabels *labels = frame->self->labels;
  guint n_labels = quo_labels_count (labels);

  /* Beside a steep arrow, a long line would reach far from it. */
  gboolean is_steep
    = lines != NULL && arrow->y2 - arrow->y1 >= SLOPE_MAX * fabs (arrow->x2 - arrow->x1);

  ask (frame, group, is_steep ? lines : text, PLACE_ALONG, priority);
  ask (frame, group, is_steep ? text : lines, PLACE_ALONG, priority);
  /* At its end, a label could be taken for that of the next arrow. More room is better. */
  if (frame->trial == QUO_TRIAL_STRICT && !arrow->is_lost && quo_labels_count (labels) > n_labels)
    return;
  ask (frame, group, lines != NULL && !arrow->is_lost ? lines : text, PLACE_END,
       end_priority (frame, arrow, priority));
  ask (frame, group, arrow->is_lost ? lines : NULL, PLACE_END, priority - 1);
  if (!group->is_subject || frame->trial == QUO_TRIAL_STRICT)
    return;
  ask (frame, group, lines != NULL ? lines : text, PLACE_ACROSS, QUO_PRIORITY_CRAMPED + 1);
  ask (frame, group, text, PLACE_ALONG, QUO_PRIORITY_CRAMPED);
  ask (frame, group, lines, PLACE_ALONG, QUO_PRIORITY_CRAMPED);
  ask (frame, group, lines, PLACE_ACROSS, QUO_PRIORITY_CRAMPED);
  ask (frame, group, text, PLACE_ACROSS, QUO_PRIORITY_CRAMPED);
  if (frame->trial != QUO_TRIAL_NONE || strcmp (head->str, text) == 0)
    return;
  ask (frame, group, head->str, PLACE_ALONG, QUO_PRIORITY_SHORTENED);
  ask (frame, group, head->str, PLACE_ACROSS, QUO_PRIORITY_SHORTENED);
}

/* A delivered arrow is better for a label than a lost one, and a long one than a short one. */
static double
rate (const Candidate *candidate)
{
  const QuoArrow *arrow = &candidate->arrow;

  return fabs (arrow->x2 - arrow->x1) + (arrow->is_lost ? 0 : 1e6);
}

static void
add_member (Group *group, const Candidate *candidate)
{
  guint place = MIN (group->n, CANDIDATES_MAX - 1);

  group->is_subject |= candidate->is_subject;
  group->is_delivered |= !candidate->arrow.is_lost;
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
can_share (const QuoSequenceFrame *frame,
           const Candidate *first,
           const Candidate *other,
           gboolean is_mixed,
           guint n)
{
  if (other->text != first->text
      || other->arrow.y1 - first->arrow.y1 > SHARED_ROWS * frame->rows.row_height)
    return FALSE;
  if ((first->arrow.is_lost && other->arrow.is_lost) || first->arrow.is_faint
      || other->arrow.is_faint)
    return TRUE;
  /* A lost response has no tail in common with the others. */
  if (first->arrow.is_lost != other->arrow.is_lost && first->arrow.style == QUO_STYLE_MESSAGE_REPLY)
    return FALSE;
  /* Zoomed in, every arrow has room for a label of its own. */
  if ((is_mixed && n <= SEPARATE_MAX) || (frame->view->zoom > 1.6 && !frame->view->is_picture))
    return FALSE;
  return n > TANGLED_MAX || first->arrow.is_lost || other->arrow.is_lost
         || (!first->is_tangled && !other->is_tangled);
}

/* Labels the @n arrows of one round, which are sorted by their texts. */
static void
label_round (QuoSequenceFrame *frame, const Candidate *all, guint n)
{
  gboolean has_subject = FALSE, is_mixed = FALSE, is_split = FALSE;
  const char *text = NULL;

  for (guint i = 0; i < n; i++)
    {
      has_subject |= all[i].is_subject;
      is_split |= all[i].is_refusal != all[0].is_refusal;
      if (all[i].arrow.is_faint)
        continue;
      is_mixed |= text != NULL && text != all[i].text;
      text = all[i].text;
    }
  /* If some refuse and others agree, even a faint arrow must not pass for its opposite. */
  is_split &= has_subject;
  for (guint first = 0, end = 0; first < n; first = end)
    {
      Group group = { .n = 0 };

      while (all[first].arrow.is_faint && first + 1 < n && all[first + 1].text == all[first].text)
        first++;
      for (end = first;
           end < n && (end == first || can_share (frame, &all[first], &all[end], is_mixed, n));
           end++)
        if (!all[end].arrow.is_faint || (is_split && end == first))
          add_member (&group, &all[end]);
      if (group.n > 0 && (group.is_subject || is_split || frame->trial == QUO_TRIAL_NONE))
        label_group (frame, &group);
    }
}

static QuoBox
box_of (const QuoArrow *arrow)
{
  return (QuoBox){ (float) MIN (arrow->x1, arrow->x2), (float) arrow->y1 + 2,
                   (float) fabs (arrow->x2 - arrow->x1), (float) (arrow->y2 - arrow->y1) - 4 };
}

static void
find_tangles (Candidate *all, guint n)
{
  for (guint i = 0; i < n && n <= COMPARED_MAX; i++)
    {
      QuoBox box = box_of (&all[i].arrow);

      for (guint k = 0; k < n && !all[i].is_tangled; k++)
        {
          QuoBox other = box_of (&all[k].arrow);

          all[i].is_tangled = all[k].is_subject && all[k].round >> 2 != all[i].round >> 2
                              && all[k].arrow.style == all[i].arrow.style
                              && all[k].text != all[i].text && quo_boxes_overlap (&box, &other);
        }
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
quo_sequence_label_messages (QuoSequenceFrame *frame)
{
  GArray *candidates = frame->self->candidates;

  if (candidates == NULL)
    return;
  g_array_sort (candidates, compare_candidates);
  find_tangles ((Candidate *) candidates->data, candidates->len);
  for (guint first = 0, end = 0; first < candidates->len; first = end)
    {
      const Candidate *all = &g_array_index (candidates, Candidate, 0);

      while (end < candidates->len && all[end].round == all[first].round)
        end++;
      label_round (frame, &all[first], end - first);
    }
  g_array_set_size (candidates, 0);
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

/* The label of an arrow that has mostly scrolled away must not crowd out those in sight. */
static gboolean
is_leaving (const QuoSequenceFrame *frame, const QuoArrow *arrow)
{
  return !frame->view->is_picture && arrow->y2 - frame->head < frame->head - arrow->y1;
}

/* Removes a vector clock, such as "[1,0,2] ", from the start of a label that has more to say. */
static void
strip_vector (GString *label)
{
  gsize end = label->str[0] == '[' ? 1 + strspn (label->str + 1, "0123456789, ") : 0;

  if (end > 0 && g_str_has_prefix (label->str + end, "] ") && label->len > end + 2)
    g_string_erase (label, 0, (gssize) end + 2);
}

/* Remembers an arrow for quo_sequence_label_messages(). */
void
quo_sequence_collect_message (QuoSequenceFrame *frame, const QuoEvent *send, const QuoArrow *arrow)
{
  QuoSequence *self = frame->self;
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (self->trace), send->what);
  gboolean is_reply = spec->is_reply;
  g_autoptr (GString) text = g_string_new (NULL);

  quo_describe_message (self->trace, send, text);
  if (hides_vector (frame, send))
    strip_vector (text);

  Candidate candidate = {
    .arrow = *arrow,
    .send = send->index,
    .text = g_string_chunk_insert_const (self->texts, text->str),
    .is_subject = quo_sequence_is_subject (frame, send->index) && !is_leaving (frame, arrow),
    .is_refusal = quo_message_is_refusal (self->trace, send),
    .is_for_client = send->what >= QUO_MESSAGE_REQUEST,
  };
  guint32 round = round_of (self->trace, send, is_reply);

  /* An operation labels its own arrows, and so does a duplicate. */
  if (candidate.is_for_client || arrow->is_duplicate || round == QUO_NO_EVENT)
    candidate.round = (guint64) send->index << 2 | (arrow->is_duplicate ? 3 : 2);
  else
    candidate.round = (guint64) round << 2 | (is_reply ? 1 : 0);
  if (self->candidates == NULL)
    self->candidates = g_array_new (FALSE, FALSE, sizeof (Candidate));
  g_array_append_val (self->candidates, candidate);
}
