/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The labels of a step. They are placed once, for its end, and appear with their events. */

#include "diagram/views/sequence/staged/lanes-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/card-part.h"
#include "contract/display-names.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/lanes/wording.h"
#include "trace/lookup.h"
#include "trace/text/contents.h"

#include <math.h>
#include <string.h>

#define END_ROOM   24.0 /* px of an arrow on either side of its label */
#define SPOTS_MAX  24
#define VALUES_MAX 16 /* a step with more changes shows none */

/* Labels are placed in this order. */
typedef enum
{
  PASS_MESSAGES,
  PASS_EVENTS,
  PASS_CONTEXT_MESSAGES,
  PASS_CONTEXT_EVENTS,
  N_PASSES
} Pass;

typedef struct
{
  QuoLaneView *self;
  const QuoView *view;
  QuoMetrics *metrics;
  GArray *blocked;           /* of QuoBox */
  GArray *arrows;            /* of QuoPoint, in pairs */
  QuoPoint spots[SPOTS_MAX]; /* centres for the next tag, the best first */
  guint n_spots;
} Placer;

static void
measure (Placer *placer, QuoTag *tag)
{
  double width = tag->chip.text != NULL ? quo_chip_width (&tag->chip, placer->metrics) : 0;

  if (tag->kind == QUO_TAG_VALUES)
    {
      QuoPoint size = quo_glyph_point (tag->values.breadth, tag->values.length);

      tag->box = (QuoBox){ 0, 0, size.x, size.y };
      return;
    }
  tag->box = quo_glyph_box (0, 0, width, tag->kind == QUO_TAG_NOTE ? 14 : 19);
}

static void
add_spot (Placer *placer, double x, double y)
{
  if (placer->n_spots < SPOTS_MAX)
    placer->spots[placer->n_spots++] = quo_glyph_point (x, y);
}

/* Counts the arrows that pass through @box, and those whose heads it hides three times. */
static guint
count_arrows (const Placer *placer, const QuoBox *box)
{
  const QuoPoint *ends = (gconstpointer) placer->arrows->data;
  guint n = 0;

  for (guint i = 0; i < placer->arrows->len; i += 2)
    {
      double dx = ends[i + 1].x - ends[i].x, dy = ends[i + 1].y - ends[i].y;
      double x = box->x + box->width / 2 - ends[i].x, y = box->y + box->height / 2 - ends[i].y;

      n += fabs (dx * y - dy * x) < (fabs (dx) * box->height + fabs (dy) * box->width) / 2
           && fabs (x - dx / 2) < (fabs (dx) + box->width) / 2 - 3
           && fabs (y - dy / 2) < (fabs (dy) + box->height) / 2;
      n += fabs (x - dx) < box->width / 2 + 4 && fabs (y - dy) < box->height / 2 + 2 ? 2 : 0;
    }
  return n;
}

/* Takes the free spot that covers the fewest arrows. Returns FALSE if none is free. */
static gboolean
place (Placer *placer, QuoTag tag)
{
  double least = G_MAXDOUBLE;
  QuoBox best = tag.box;

  for (guint i = 0; i < placer->n_spots; i++)
    {
      QuoBox box = tag.box;
      gboolean is_free = TRUE;

      box.x = (float) CLAMP (placer->spots[i].x - box.width / 2, 2,
                             placer->view->viewport.width - box.width - 2);
      box.y = placer->spots[i].y - box.height / 2;
      quo_each (const QuoBox, other, placer->blocked)
        is_free &= !quo_boxes_overlap (&box, other);

      /* The edge of the view may push a label onto its own lane. */
      double pushed = fabsf (box.x + box.width / 2 - placer->spots[i].x);
      double cost = 0.3 * i + count_arrows (placer, &box) + pushed / 4;

      quo_each (const guint, lane, placer->self->order)
        cost
          += placer->self->across[*lane] > box.x && placer->self->across[*lane] < box.x + box.width;

      if (is_free && cost < least && box.y >= 0
          && box.y + box.height <= placer->view->viewport.height)
        {
          least = cost;
          best = box;
        }
    }
  placer->n_spots = 0;
  if (least == G_MAXDOUBLE)
    return FALSE;
  tag.box = best;
  g_array_append_val (placer->blocked, best);
  g_array_append_val (placer->self->tags, tag);
  return TRUE;
}

static QuoTag
make_tag (Placer *placer, const QuoStagedMoment *moment, QuoChipKind kind, const char *text)
{
  QuoLaneView *self = placer->self;
  const char *kept = text != NULL ? g_string_chunk_insert_const (self->texts, text) : NULL;

  return (QuoTag){
    .kind = kind == QUO_CHIP_BAD ? QUO_TAG_CHIP : QUO_TAG_NOTE,
    .event = moment->event,
    .time = moment->time,
    .chip
    = { .kind = kind,
        .text = kept,
        .title = kept,
        .size = QUO_LANES_FONT,
        .width_max = placer->view->viewport.width - 4,
        .id = moment->event != QUO_NO_EVENT ? quo_thing_id (QUO_THING_EVENT, moment->event) : 0 },
  };
}

/* A label stands between the two lanes where the arrows of a broadcast are furthest apart, or
 * beside its client. */
static gboolean
place_on_arrow (Placer *placer, QuoTag tag, const QuoPoint ends[2], gboolean is_at_sender)
{
  static const double shifts[] = { 0, 0.2, -0.2, 1, 0.35, -0.35, 2 };
  double dx = ends[1].x - ends[0].x, dy = ends[1].y - ends[0].y;
  double gap = placer->self->spacing / fabs (dx);

  measure (placer, &tag);
  double away = 9 + fmin (fabs (dy) / fmax (fabs (dx), 1) * tag.box.width / 2, 12);
  const double lifts[] = { -away, away, 0 };
  /* A label interrupts its arrow, unless it would hide most of it. */
  gboolean is_on_arrow
    = tag.box.width + 2 * END_ROOM < fabs (dx) || tag.box.height + 2 * END_ROOM < fabs (dy);

  for (int side = 0; side < 3; side++)
    for (guint i = 0; i < G_N_ELEMENTS (shifts); i++)
      {
        double share = (0.5 + shifts[i]) * gap, lift = lifts[(side + (is_on_arrow ? 2 : 0)) % 3];

        share = is_at_sender ? share : 1 - share;
        if (share > 0 && share < 1)
          add_spot (placer, ends[0].x + share * dx, ends[0].y + share * dy + lift);
      }
  return place (placer, tag);
}

/* Whether a message of the same step or moment has the label @text already. */
static gboolean
is_shared (const QuoLaneView *self, const QuoTag *tag)
{
  quo_each (const QuoTag, other, self->tags)
    if (other->chip.text == tag->chip.text
        && ABS (other->time - tag->time) <= quo_trace_index_typical_flight (self->index))
      return TRUE;
  return FALSE;
}

/* Whether another arrow of the same broadcast has the label of @tag, or a longer form of it. */
static gboolean
is_named_by_broadcast (const QuoLaneView *self, const QuoTag *tag, gboolean is_subject)
{
  quo_each (const QuoTag, other, self->tags)
    if (other->chip.text != NULL && other->event != QUO_NO_EVENT
        && quo_trace_kind (self->trace, other->event) == QUO_EVENT_SEND
        && quo_trace_step (self->trace, other->event) == quo_trace_step (self->trace, tag->event)
        && (is_subject ? other->chip.text == tag->chip.text
                       : g_str_has_prefix (other->chip.text, tag->chip.text)))
      return TRUE;
  return FALSE;
}

/* Whether all messages that nodes exchange at the time of @send are of its kind. */
static gboolean
is_uniform (const QuoLaneView *self, const QuoEvent *send)
{
  quo_each (const QuoStagedMoment, moment, self->moments)
    {
      QuoEvent other;

      if (moment->event == QUO_NO_EVENT || moment->time != send->time)
        continue;
      quo_trace_read (self->trace, moment->event, &other);
      if (other.kind == QUO_EVENT_SEND && other.to < quo_trace_n_nodes (self->trace)
          && other.what != send->what)
        return FALSE;
    }
  return TRUE;
}

/* Returns the chips that have been placed for the participant and the time of @event. */
static QuoInstantMarks
find_chips (const QuoLaneView *self, guint32 event)
{
  QuoInstantMarks marks = { 0 };

  quo_each (const QuoTag, tag, self->tags)
    if (tag->kind == QUO_TAG_VALUES && tag->event != QUO_NO_EVENT
        && tag->time == quo_trace_time (self->trace, event)
        && tag->values.node == quo_trace_node (self->trace, event))
      {
        marks.has_value |= tag->values.whole[0].kind < QUO_STORED_PENDING;
        marks.has_loser |= tag->values.whole[0].kind == QUO_STORED_LOSER;
      }
  return marks;
}

/* Whether @send ends at a chip that shows what it carries. */
static gboolean
ends_at_contents (const QuoLaneView *self, const QuoEvent *send)
{
  return send->peer != QUO_NO_EVENT && find_chips (self, send->peer).has_value
         && quo_chips_show_contents (self->chips, send->peer);
}

static char *
name_message (const QuoLaneView *self, const QuoEvent *send, gboolean is_subject)
{
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);

  if (MAX (send->node, send->to) >= quo_trace_n_nodes (self->trace)
      || (is_subject && !self->is_terse && !ends_at_contents (self, send)))
    quo_describe_arrow (self->trace, send, head);
  else
    quo_message_describe_briefly (self->trace, send, head, detail);

  const QuoMessageSpec *spec
    = MAX (send->node, send->to) < quo_trace_n_nodes (self->trace)
        ? quo_declaration_message (quo_trace_declaration (self->trace), send->what)
        : NULL;

  /* Cards and captions call "vote YES" by its kind. */
  if (self->is_plain && spec != NULL && spec->label != NULL
      && strstr (spec->label, spec->id) != NULL)
    g_string_assign (head, spec->id);
  if (self->is_terse && detail->len > 0)
    g_string_append_printf (head, "%s%s", C_ ("after a name", ": "), detail->str);
  return g_strdup (head->str);
}

static gboolean
tag_message (Placer *placer, const QuoStagedMoment *moment)
{
  QuoLaneView *self = placer->self;
  QuoPoint ends[2];
  QuoEvent send;
  QuoFlight flight;

  if (!quo_lanes_arrow (self, placer->view, moment, ends)
      || !quo_trace_flight (self->index, moment->event, &flight) || flight.is_copy)
    return TRUE;
  quo_trace_read (self->trace, moment->event, &send);

  guint n_nodes = quo_trace_n_nodes (self->trace);
  gboolean is_at_sender
    = MAX (send.node, send.to) >= n_nodes
        ? send.node >= n_nodes
        : quo_declaration_message (quo_trace_declaration (self->trace), send.what)->is_reply;
  g_autofree char *head = quo_describe_message_kind (self->trace, &send);
  g_autofree char *name = name_message (self, &send, moment->is_subject);
  QuoTag tag = make_tag (placer, moment, QUO_CHIP_PERSON, name);
  gboolean is_wide = quo_chip_width (&tag.chip, placer->metrics) > 0.65 * self->spacing;
  gboolean is_internal = MAX (send.node, send.to) < n_nodes;

  /* Equal messages share a label if they are context, or between nodes if it is too wide. */
  if ((!moment->is_subject || (is_wide && is_internal)) && is_shared (self, &tag)
      && is_uniform (self, &send))
    return TRUE;
  if (is_internal && is_named_by_broadcast (self, &tag, moment->is_subject)
      && (is_wide || is_uniform (self, &send)))
    return TRUE;
  tag.chip.tint = quo_writers_flight_tint (self->writers, &flight);
  if (!moment->is_subject)
    {
      tag.chip.kind = QUO_CHIP_MUTED;
      tag.chip.tint = 0;
    }
  if (place_on_arrow (placer, tag, ends, is_at_sender) || is_shared (self, &tag))
    return TRUE;
  tag.chip.text = g_string_chunk_insert_const (self->texts, head);
  return place_on_arrow (placer, tag, ends, is_at_sender) || is_shared (self, &tag);
}

/* Places @tag beside the lane of @participant or a value on it, preferably on its outer side. */
static gboolean
place_beside (Placer *placer, QuoTag tag, guint participant, double at)
{
  QuoLaneView *self = placer->self;
  QuoPoint point = quo_glyph_point (self->across[participant], at);
  double middle = placer->view->viewport.width / 2;
  double outwards = self->across[participant] < middle - 1 ? -1 : 1;

  measure (placer, &tag);

  static const double shifts[] = { 0, -1, 1, -2, 2, -3, 3 };
  double aside = 11;

  quo_each (const QuoTag, other, self->tags)
    if (other->kind == QUO_TAG_VALUES
        && quo_boxes_overlap (&other->box, &(QuoBox){ point.x, point.y, 1, 1 }))
      aside = other->box.width / 2 + 4;
  for (guint i = 0; i < 2 * G_N_ELEMENTS (shifts); i++)
    add_spot (placer, point.x + (i % 2 == 0 ? outwards : -outwards) * (tag.box.width / 2 + aside),
              point.y + 9 * shifts[i / 2]);
  return place (placer, tag);
}

/* A stored value stands on its lane, unless an earlier value does. */
static void
tag_chip (Placer *placer, const QuoLaneChip *chip, QuoTime time, double at)
{
  QuoLaneView *self = placer->self;
  QuoTag tag = { .kind = QUO_TAG_VALUES, .event = chip->event, .time = time, .values = *chip };
  QuoPoint center = quo_glyph_point (self->across[chip->node], at);

  measure (placer, &tag);
  if (chip->whole[0].kind < QUO_STORED_PENDING || chip->event == QUO_NO_EVENT)
    add_spot (placer, center.x, center.y);
  if (!place (placer, tag))
    place_beside (placer, tag, chip->node, at);
}

static void
tag_values (Placer *placer)
{
  QuoLaneView *self = placer->self;
  guint32 end = quo_trace_find (self->trace, placer->view->content.staging->to);
  guint n = 0;

  quo_each (const QuoLaneChip, chip, self->chips->changes)
    n += chip->event >= self->chips->first && chip->event < end
         && quo_lanes_shows_chip (self, placer->view, chip);
  if (n > VALUES_MAX)
    return;
  quo_each (const QuoLaneChip, chip, self->chips->initial)
    if (quo_lanes_shows_chip (self, placer->view, chip))
      tag_chip (placer, chip, 0,
                self->start + 1 + quo_lanes_initial_offset (self, placer->view, chip)
                  + chip->length / 2);
  quo_each (const QuoLaneChip, chip, self->chips->changes)
    if (chip->event >= self->chips->first && chip->event < end
        && quo_lanes_shows_chip (self, placer->view, chip))
      tag_chip (placer, chip, quo_trace_time (self->trace, chip->event),
                quo_lanes_event_at (self, chip->event) + quo_chips_offset (self->chips, chip)
                  + chip->length / 2);
}

/* Whether another label of the same participant and time says what a note or a command does. */
static gboolean
is_repeated (const QuoLaneView *self, const QuoEvent *event)
{
  if (event->kind == QUO_EVENT_NOTE
      && quo_note_restates (self->trace, event->index, find_chips (self, event->index)))
    return TRUE;
  quo_each (const QuoStagedMoment, other, self->moments)
    {
      if (other->event == QUO_NO_EVENT || other->time != event->time
          || quo_trace_node (self->trace, other->event) != event->node)
        continue;

      QuoEventKind kind = quo_trace_kind (self->trace, other->event);

      if ((self->is_terse && quo_lanes_changes_role (self, other->event))
          || (event->kind == QUO_EVENT_COMMAND
              && (kind == QUO_EVENT_NOTE || kind == QUO_EVENT_SEND)))
        return TRUE;
    }
  return FALSE;
}

/* Whether @event has a note that is drawn. */
static gboolean
is_noted (const QuoLaneView *self, const QuoEvent *event)
{
  quo_each (const QuoStagedMoment, other, self->moments)
    if (other->event != QUO_NO_EVENT && other->time == event->time
        && quo_trace_kind (self->trace, other->event) == QUO_EVENT_NOTE
        && quo_trace_node (self->trace, other->event) == event->node)
      return TRUE;
  return FALSE;
}

/* Simultaneous changes of links share one label. Returns FALSE if @event is the only one. */
static gboolean
describe_links (QuoTrace *trace, const QuoEvent *event, GString *out)
{
  guint32 first = QUO_NO_EVENT, last = event->index, end = quo_trace_find (trace, event->time);
  guint n = 0;

  for (guint32 i = quo_trace_find (trace, event->time - 1); i < end; i++)
    {
      QuoEvent other;

      quo_trace_read (trace, i, &other);
      if (other.kind != QUO_EVENT_LINKS)
        continue;
      if (other.what != event->what)
        return FALSE;
      first = MIN (first, i);
      last = i;
      n++;
    }
  if (n < 2 || (event->what != QUO_LINKS_CUT && event->what != QUO_LINKS_RESTORE))
    return FALSE;

  g_autofree char *text = quo_describe_link_changes (trace, first, last, n);

  g_string_append (out, first == event->index ? text : "");
  return TRUE;
}

/* Adds the label of @event to @out, unless it has none, and returns its kind. */
static QuoChipKind
describe (Placer *placer, const QuoEvent *event, GString *out)
{
  QuoLaneView *self = placer->self;
  const QuoProblem *problem
    = event->kind == QUO_EVENT_RETURN && !placer->view->content.staging->is_question
          && quo_view_shows (placer->view, QUO_FIGURE_VERDICT)
        ? quo_problems_answer (placer->view->content.problems,
                               event->peer != QUO_NO_EVENT ? event->peer : event->index)
        : NULL;

  if (problem != NULL && quo_choose_severity (problem) == QUO_STYLE_BAD)
    {
      g_string_append (out, problem->mark);
      return QUO_CHIP_BAD;
    }
  if (event->kind == QUO_EVENT_RETURN
        ? quo_trace_kind (self->trace, MIN (event->cause, event->index)) != QUO_EVENT_TIMEOUT
        : event->kind <= QUO_EVENT_SYNC)
    return QUO_CHIP_TEXT;
  if (event->kind == QUO_EVENT_LINKS && describe_links (self->trace, event, out))
    return QUO_CHIP_PERSON;
  /* The explanation would reach across other lanes, and take the sign away from its own. */
  if (event->kind == QUO_EVENT_VIOLATION)
    {
      const QuoDeclaration *declaration = quo_trace_declaration (self->trace);

      g_string_append_printf (out, _ ("“%s” violated"),
                              quo_invariant_name (declaration->invariants[event->what].id));
      return QUO_CHIP_BAD;
    }
  quo_describe_event (self->trace, event, out);
  if ((event->kind == QUO_EVENT_NOTE || event->kind == QUO_EVENT_COMMAND)
      && is_repeated (self, event))
    g_string_truncate (out, 0);
  return event->kind == QUO_EVENT_NOTE ? QUO_CHIP_TEXT : QUO_CHIP_PERSON;
}

/* Places @tag on the line of a @change of links. A partition names its sides if there is room. */
static gboolean
place_across (Placer *placer, QuoTag tag, const QuoEvent *change, double along)
{
  double size = placer->view->viewport.width, left = 2;

  measure (placer, &tag);
  if (change->what == QUO_LINKS_PARTITION
      && left + tag.box.width > placer->view->viewport.width - 4)
    {
      tag.chip.text = _ ("partition");
      measure (placer, &tag);
    }
  for (guint i = 0; i < 7; i++)
    {
      QuoPoint at = quo_glyph_point (size * ((i * 3 + 3) % 7 + 0.5) / 7, along);

      add_spot (placer, fmax (at.x, left + tag.box.width / 2), at.y);
    }
  return place (placer, tag);
}

static gboolean
tag_event (Placer *placer, const QuoStagedMoment *moment)
{
  QuoLaneView *self = placer->self;
  const QuoPalette *palette = quo_trace_index_palette (self->index);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (self->trace, moment->event, &event);
  if (event.kind != QUO_EVENT_LINKS && !quo_lanes_has (self, placer->view, event.node))
    return TRUE;

  QuoChipKind kind = describe (placer, &event, text);
  guint tint = 0;

  if (text->len == 0 && quo_lanes_changes_role (self, event.index)
      && (self->is_terse || !is_noted (self, &event)))
    {
      QuoRoleSpan span = quo_trace_index_span_at (self->index, event.node,
                                                  quo_trace_find (self->trace, event.time));

      tint = quo_palette_node_tint (palette, span.role, span.epoch);
      if ((tint != QUO_TINT_NEUTRAL || !self->is_terse) && quo_lanes_shows_role (self, span.role))
        g_string_append (text, quo_palette_role_id (palette, span.role));
      kind = QUO_CHIP_PERSON;
    }

  QuoTag tag = make_tag (placer, moment, kind, text->str);

  quo_each (const QuoTag, other, self->tags)
    if (other->chip.text == tag.chip.text && other->time == tag.time
        && quo_trace_node (self->trace, other->event) == event.node)
      return TRUE;
  if (text->len == 0
      || (!moment->is_subject && event.kind == QUO_EVENT_NOTE && kind == QUO_CHIP_TEXT))
    return TRUE;
  tag.chip.tint = tint;
  tag.chip.kind = moment->is_subject ? kind : tint != 0 ? QUO_CHIP_TEXT : QUO_CHIP_MUTED;
  if (event.kind != QUO_EVENT_LINKS)
    return place_beside (placer, tag, event.node, moment->at);
  return place_across (placer, tag, &event, moment->at);
}

static void
tag_pause (Placer *placer, const QuoStagedMoment *moment)
{
  if (quo_moment_is_step (placer->self->run))
    return;

  g_autofree char *length = quo_time_format_short (moment->pause, 2);
  g_autofree char *text = g_strdup_printf (_ ("%s later"), length);
  QuoTag tag = make_tag (placer, moment, QUO_CHIP_MUTED, text);
  QuoPoint at = quo_glyph_point (8, (moment->at + moment[-1].at) / 2);

  measure (placer, &tag);
  add_spot (placer, at.x, at.y);
  place (placer, tag);
}

/* A label may cover an arrow, but not the cross of a loss. */
static void
block_arrow (Placer *placer, guint32 arrival, const QuoPoint ends[2])
{
  QuoTrace *trace = placer->self->trace;
  double share = quo_lanes_lost_at (placer->self, ends);
  QuoBox cross = quo_glyph_box (ends[0].x + share * (ends[1].x - ends[0].x) - 4,
                                ends[0].y + share * (ends[1].y - ends[0].y) - 4, 8, 8);

  g_array_append_vals (placer->arrows, ends, 2);
  if (arrival < quo_trace_find (trace, placer->view->content.staging->to)
      && quo_trace_kind (trace, arrival) == QUO_EVENT_LOSE)
    g_array_append_val (placer->blocked, cross);
}

static void
block_all (Placer *placer)
{
  QuoLaneView *self = placer->self;
  QuoPoint corner = quo_glyph_point (1e4, self->start), ends[2];
  QuoBox names = { 0, 0, corner.x, corner.y };

  g_array_append_val (placer->blocked, names);
  quo_each (const QuoStagedMoment, moment, self->moments)
    {
      if (moment->event == QUO_NO_EVENT || moment->time > placer->view->content.staging->to)
        continue;
      if (quo_lanes_arrow (self, placer->view, moment, ends))
        block_arrow (placer, quo_trace_peer (self->trace, moment->event), ends);
    }
}

/* Returns FALSE if the label that @moment has in @pass finds no room. */
static gboolean
tag_moment (Placer *placer, const QuoStagedMoment *moment, Pass pass)
{
  if (pass == PASS_CONTEXT_EVENTS && moment->pause > 0)
    tag_pause (placer, moment);
  if (pass == (moment->is_subject ? PASS_MESSAGES : PASS_CONTEXT_MESSAGES))
    return tag_message (placer, moment);
  return pass != (moment->is_subject ? PASS_EVENTS : PASS_CONTEXT_EVENTS)
         || tag_event (placer, moment);
}

void
quo_lanes_place_tags (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics)
{
  g_autoptr (GArray) blocked = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  g_autoptr (GArray) arrows = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  Placer placer = { self, view, metrics, blocked, arrows };

  g_array_set_size (self->tags, 0);
  g_string_chunk_clear (self->texts);
  block_all (&placer);
  tag_values (&placer);
  for (Pass pass = 0; pass < N_PASSES; pass++)
    {
      quo_each (const QuoStagedMoment, moment, self->moments)
        if (moment->event != QUO_NO_EVENT && moment->time <= view->content.staging->to
            && moment->at >= self->start && !tag_moment (&placer, moment, pass))
          self->is_cut |= moment->is_subject;
    }
}

static void
draw_tag (QuoLaneView *self, const QuoTag *tag, QuoScene *scene)
{
  const QuoBox *box = &tag->box;

  if (tag->kind == QUO_TAG_NOTE)
    quo_scene_add_rectangle (scene,
                             QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                             box->x - 2, box->y, box->width + 4, box->height, 4);
  if (tag->kind == QUO_TAG_VALUES)
    quo_chips_draw (self->chips, &tag->values, scene, (QuoPoint){ box->x, box->y });
  else
    quo_chip_draw (&tag->chip, scene, box->x, box->y + box->height / 2);
}

void
quo_lanes_draw_tags (QuoLaneView *self, const QuoView *view, QuoScene *scene)
{
  quo_each (const QuoTag, tag, self->tags)
    if (tag->time <= view->interaction.time)
      {
        quo_scene_begin_group (scene, QUO_STYLE_EVENT, tag->chip.id, NULL);
        draw_tag (self, tag, scene);
        quo_scene_end_group (scene);
      }
}
