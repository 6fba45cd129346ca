/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Arranges the labels and chips of each row around its line, which gives the row its height. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "diagram/shared/lanes/text.h"
#include "trace/lookup.h"
#include "trace/moment.h"

#include <math.h>

/* Px. */
#define HALF_HEIGHT 4.0F /* of a row without labels */
#define HALF_SIGN   7.0F /* of one with a cross or a no-entry sign */
#define HALF_SYMBOL 10.0F
#define GAP         6.0   /* between a label and a mark */
#define INDENT      14.0  /* of the label of an arrow */
#define WIDTH_MIN   110.0 /* to which a label is wrapped, unless the picture is narrower */
#define WIDTH_LINE  300.0 /* up to which the label of a short arrow keeps to one line */
#define NUMBER_ROOM 22.0  /* see quo_sequence_draw_numbers() */

/* To stay between two bent arrows, a label shrinks to this share of its width. */
#define WRAPPED_SHARE 0.45

/* Among more lifelines, only their bands show the states in which they begin. */
#define LEAD_COLUMNS_MAX 20

/* With more rows, only those in sight are arranged, and their labels have one line each. */
#define PANE_ROWS_MAX    600
#define PICTURE_ROWS_MAX 6000
#define CACHED_ROWS_MAX  2000

/* With more messages, equal arrows in a row share a label. */
#define LABELLED_MAX 12

/* Consecutive arrows of one broadcast, or equal responses. */
typedef struct
{
  const char *text; /* unique in the track's texts */
  guint32 source;   /* the step of a broadcast, or the column that gets the responses */
  guint sides;      /* a bit for each direction that has a label */
} ArrowSeries;

typedef struct
{
  QuoSequenceFrame *frame; /* for the layout */
  QuoRowContent *content;
  QuoRow *row;
  guint32 index; /* of @row */
  const QuoRowItem *item;
  ArrowSeries *series; /* or NULL */
  double x;            /* of the lifeline, or of the cross of a lost message */
  double reach;        /* of what stands there */
  double tops[2];      /* of the next labels on its left and its right */
  float half;          /* the extent of its marks */
  gboolean has_role;   /* whose band may begin with a crown or a padlock */
} RowComposer;

void
quo_row_content_free (gpointer content)
{
  QuoRowContent *self = content;

  g_array_unref (self->labels);
  g_clear_pointer (&self->chips, g_array_unref);
  g_free (self);
}

/* Returns the distance from @x to the edge of the lifelines' area in @direction. */
static double
room_to_edge (const QuoSequenceFrame *frame, double x, int direction)
{
  return direction > 0 ? frame->track.area.x + frame->track.area.width - 2 - x
                       : x - frame->track.area.x - 2;
}

/* Finds a gap that begins within @reach of @x in @direction, if possible @wanted px wide. */
static QuoRowGap
find_gap_ahead (const RowComposer *self, double x, int direction, double reach, double wanted)
{
  double edge = x + direction * fmax (room_to_edge (self->frame, x, direction), 0);
  QuoRowGapRequest request = { { fmin (x, edge), fmax (x, edge) }, x, reach, wanted };

  return quo_sequence_find_gap (self->frame, self->index, &request);
}

/* Whether @label is legible in @room px: on one line, or on about two without a broken word. */
static gboolean
fits (const RowComposer *self, const QuoLabel *label, double wanted, double room)
{
  return room >= wanted
         || (self->frame->self->is_measured && room >= WRAPPED_SHARE * wanted
             && room - 2 >= quo_mark_measure_words (&self->frame->track.notation, label->font,
                                                    label->text));
}

/* Wraps @label to @width, and puts it beside @x in @direction. */
static QuoRowLabel
make_label (const RowComposer *self, QuoLabel label, double width, double x, int direction)
{
  QuoSequenceFrame *frame = self->frame;
  QuoSequence *sequence = frame->self;
  double own = quo_labels_width (sequence->labels, &label);
  g_autofree char *text = NULL;

  if (own > width || strchr (label.text, '\n') != NULL)
    {
      g_autofree char *line = g_strdelimit (g_strdup (label.text), "\n", ' ');
      double room = fmax (width, room_to_edge (frame, x, direction));

      text = sequence->is_measured
               ? quo_mark_wrap_words (&frame->track.notation, label.font, line, width - 2,
                                      fmin (room - width, WIDTH_MIN))
               : quo_metrics_fit (sequence->metrics, label.font, 0, line, width - 2);
      label.text = text;
      own = quo_labels_width (sequence->labels, &label);
    }
  label.text = g_string_chunk_insert (sequence->texts, label.text);
  label.align = direction > 0 ? QUO_ALIGN_START : QUO_ALIGN_END;
  return (QuoRowLabel){ label,
                        quo_glyph_box (direction > 0 ? x : x - own, 0, own,
                                       quo_labels_measure_height (sequence->labels, &label)) };
}

/* Returns the room for a label on @side of the lifeline, up to the first bent arrow. */
static double
measure_clear_side (const RowComposer *self, int side)
{
  return quo_row_gap_width (find_gap_ahead (self, self->x, side, 0, 0)) - self->reach - GAP;
}

/* Puts @label beside the lifeline, below any others there. It changes sides at an edge, and to stay
 * clear of a bent arrow. */
static void
add_side_label (RowComposer *self, QuoLabel label, guint32 n_events, int side)
{
  QuoSequenceFrame *frame = self->frame;
  double away = self->reach + GAP, wanted = quo_labels_width (frame->self->labels, &label);
  double line
    = frame->self->is_measured ? fmax (frame->spacing - away - 2 * GAP, 1.5 * WIDTH_MIN) : wanted;
  double room = measure_clear_side (self, side), other = measure_clear_side (self, -side);

  if (!fits (self, &label, fmin (wanted, line), fmax (room, other)))
    {
      room = room_to_edge (frame, self->x, side) - away;
      other = room_to_edge (frame, self->x, -side) - away;
    }
  if (room < (frame->self->is_measured ? fmin (wanted, WIDTH_MIN) : wanted) && other > room)
    {
      side = -side;
      room = other;
    }

  QuoRowLabel placed = make_label (self, label, fmin (room, line), self->x + side * away, side);

  self->has_role |= label.style == QUO_STYLE_STRIP;
  placed.n_events = n_events;
  placed.box.y = (float) self->tops[side > 0];
  self->tops[side > 0] += placed.box.height;
  g_array_append_val (self->content->labels, placed);
}

/* Returns where the next chip begins. */
static double
add_chip (RowComposer *self, const QuoLaneChip *chip, double top)
{
  QuoRowChip placed = { *chip, quo_glyph_box (quo_track_across (&self->frame->track, chip->node)
                                                - chip->breadth / 2,
                                              top, chip->breadth, chip->length) };

  if (self->content->chips == NULL)
    self->content->chips = g_array_new (FALSE, FALSE, sizeof placed);
  g_array_append_val (self->content->chips, placed);
  self->reach = fmax (self->reach, chip->breadth / 2);
  return top + chip->length + QUO_CHIPS_GAP / 2;
}

/* The first new value is on the line, unless a symbol is. Values that reappear stand above it. */
static void
add_chips (RowComposer *self, gboolean has_symbol)
{
  const GArray *drawn = quo_chips_drawn (self->frame->self->chips, &self->frame->rows);
  const QuoLaneChip *chips = (gconstpointer) drawn->data;
  guint first = quo_count_before (chips, drawn->len, sizeof *chips, self->row->event);
  guint end = quo_count_before (chips, drawn->len, sizeof *chips, self->item->end), own = first;
  double before = 0;

  for (; own < end && chips[own].is_before; own++)
    before += chips[own].length + QUO_CHIPS_GAP / 2;

  double top = -before - (own < end && !has_symbol ? chips[own].length / 2 : self->half);

  for (guint i = first; i < end; i++)
    if (self->item->kind != QUO_ROW_SKIPPED)
      top = add_chip (self, &chips[i],
                      i == own && has_symbol ? HALF_SYMBOL + QUO_CHIPS_GAP / 2 : top);
    else if (quo_track_sees (&self->frame->track, chips[i].node))
      add_chip (self, &chips[i], top);
}

/* Adds the vector clock of an event in a log, below its text. */
static void
add_clock (RowComposer *self, int side)
{
  QuoSequenceFrame *frame = self->frame;
  const GArray *labels = self->content->labels;

  if (!frame->self->is_measured || frame->track.hides_vectors)
    return;

  g_autofree char *text
    = quo_sequence_describe_clock (frame->self, self->row->event, self->item->end);
  QuoLabel label = { .text = text,
                     .style = QUO_STYLE_TEXT_MUTED,
                     .font = frame->track.font,
                     .id = quo_thing_id (QUO_THING_EVENT, self->row->event) };

  if (labels->len > 0)
    {
      const QuoRowLabel *above = &g_array_index (labels, QuoRowLabel, labels->len - 1);

      label.id = above->label.id;
      side = above->box.x > self->x ? 1 : -1;
    }
  if (text != NULL)
    add_side_label (self, label, self->item->end, side);
}

/* Adds what the row's events put on their lifeline. Labels prefer @side, except for a timeout. */
static void
add_step (RowComposer *self, int side)
{
  QuoSequenceFrame *frame = self->frame;
  QuoTrace *trace = frame->self->trace;
  QuoEventKind kind = quo_trace_kind (trace, self->row->event);
  gboolean has_symbol = kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME;
  gboolean has_number = kind == QUO_EVENT_INVOKE && frame->view->content.model > 0;
  QuoLabel own;

  self->half = has_symbol || has_number ? HALF_SYMBOL : self->half;
  self->reach += has_number ? NUMBER_ROOM : 0;
  if (frame->track.has_chips)
    add_chips (self, has_symbol);
  if (self->item->n_labels == 0)
    return;

  g_autoptr (GArray) labels = g_array_new (FALSE, FALSE, sizeof (QuoLabel));

  for (guint32 i = self->row->event; i < self->item->end; i++)
    {
      if (quo_sequence_event_label (frame, i, &own))
        add_side_label (self, own, i + 1,
                        quo_trace_kind (trace, i) == QUO_EVENT_TIMEOUT ? -1 : side);
      if (kind != QUO_EVENT_START)
        quo_track_list_labels (&frame->track, i, g_array_set_size (labels, 0));
      quo_each (const QuoLabel, label, labels)
        add_side_label (self, *label, i + 1, side);
    }
  add_clock (self, side);
}

/* Whether an arrow just above has the label @text for @arrow too. */
static gboolean
shares_label (RowComposer *self, const QuoArrow *arrow, const char *text, int direction)
{
  QuoSequence *sequence = self->frame->self;
  guint side = direction > 0 ? 2 : 1;

  if (self->series == NULL)
    return FALSE;

  g_autoptr (GString) whole = g_string_new (NULL);

  quo_message_texts_line (NULL, sequence->trace, arrow->flight.send, whole);

  ArrowSeries own
    = { g_string_chunk_insert_const (self->frame->track.texts, g_string_append (whole, text)->str),
        self->item->is_answer ? self->item->to
                              : quo_event_moment (sequence->trace, arrow->flight.send) };

  if (own.text != self->series->text || own.source != self->series->source)
    *self->series = own;

  gboolean is_labelled = (self->series->sides & side) != 0;

  self->series->sides |= side;
  return is_labelled && !arrow->mark.ink.is_strong && arrow->flight.message < QUO_MESSAGE_REQUEST;
}

static gboolean
share_x (const QuoBox *a, const QuoBox *b)
{
  return a->x < b->x + b->width && b->x < a->x + a->width;
}

/* Raises @box above @other if they share any x. */
static void
lift (QuoBox *box, const QuoBox *other)
{
  if (share_x (box, other))
    box->y = fminf (box->y, other->y - box->height);
}

/* Where the label of an arrow can stand. */
typedef struct
{
  int way;       /* in which it extends */
  double x;      /* where it begins */
  double length; /* of the arrow from there */
  double room;   /* up to the edge or the next bent arrow */
} LabelSpan;

/* A label begins beside the sender, or beside the receiver of a response. */
static LabelSpan
find_label_span (const RowComposer *self, int direction)
{
  const QuoSequenceFrame *frame = self->frame;
  const QuoRowItem *item = self->item;
  gboolean is_loop = item->from == item->to, is_at_head = item->is_answer || is_loop;
  int way = item->is_answer && !is_loop ? -direction : direction;
  double x = quo_sequence_x (frame, is_at_head ? item->to : item->from)
             + way * ((is_at_head ? self->reach : QUO_SEQUENCE_STRIP) + INDENT);
  double end = is_at_head ? quo_sequence_x (frame, item->from) : self->x - way * self->reach;

  /* A bent arrow is level only beyond its vertical line. */
  if (item->departure != QUO_NO_ROW && is_at_head && !is_loop)
    end = quo_sequence_bend_x (frame, item);
  else if (item->departure != QUO_NO_ROW)
    x += way * fmax (way * (quo_sequence_bend_x (frame, item) - x) + GAP, 0);
  return (LabelSpan){ way, x, way * (end - x), room_to_edge (frame, x, way) };
}

/* Narrows @span to a gap between the bent arrows, if one above the arrow suits @label. That would
 * be @wanted px wide without them. */
static void
avoid_bends (const RowComposer *self, const QuoLabel *label, double wanted, LabelSpan *span)
{
  double reach = fmax (span->length - WRAPPED_SHARE * wanted, 0) + GAP;
  QuoRowGap gap = find_gap_ahead (self, span->x, span->way, reach, wanted);
  double x = span->way > 0 ? gap.left : gap.right;

  if (fits (self, label, wanted, quo_row_gap_width (gap)))
    *span = (LabelSpan){ span->way, x, span->length - fabs (x - span->x), quo_row_gap_width (gap) };
}

/* Puts @text above @arrow. */
static void
add_arrow_label (RowComposer *self, const QuoArrow *arrow, const char *text, int direction)
{
  QuoSequenceFrame *frame = self->frame;
  gboolean is_loop = self->item->from == self->item->to;
  gboolean is_at_head = self->item->is_answer || is_loop;
  QuoLabel label = quo_track_arrow_label (&frame->track, &arrow->mark.ink, text);
  LabelSpan span = find_label_span (self, direction);
  const QuoRowChip *top
    = self->content->chips != NULL ? (gconstpointer) self->content->chips->data : NULL;
  /* Above a tall chip, a label would be far from its arrow. */
  gboolean ends_at_chip
    = !is_at_head && top != NULL && top->box.y < -0.75 * quo_sequence_line_height (frame);
  double width = frame->self->is_measured ? fmax (span.length, WIDTH_LINE) : INFINITY;

  width = fmin (width, quo_labels_width (frame->self->labels, &label));
  avoid_bends (self, &label, ends_at_chip ? fmin (width, span.length) : width, &span);
  width = fmin (fmin (width, span.room), ends_at_chip ? span.length - GAP : INFINITY);
  width = fmin (fmax (width, WIDTH_MIN / 2), frame->track.area.width - GAP);

  QuoRowLabel placed = make_label (self, label, width, span.x, span.way);

  placed.n_events = arrow->flight.send + 1;
  placed.is_of_arrow = TRUE;
  placed.box.x -= (float) (span.way * fmax (placed.box.width - span.room, 0));
  placed.box.y
    = -placed.box.height - (placed.box.width > span.length && !is_at_head ? self->half : 2);
  if (is_loop)
    placed.box.y += placed.box.height / 3;
  quo_each (const QuoRowChip, chip, self->content->chips)
    lift (&placed.box, &chip->box);
  quo_each (const QuoRowLabel, other, self->content->labels)
    if (other->box.y < 0)
      lift (&placed.box, &other->box);
  g_array_append_val (self->content->labels, placed);
}

/* A message that a partition stops would not show whom it is for. */
static void
name_receiver (RowComposer *self, const QuoArrow *arrow, int direction)
{
  char buffer[32];
  const char *name = quo_trace_label (self->frame->self->trace, arrow->flight.to, buffer);
  g_autofree char *text
    = direction > 0 ? g_strconcat ("→ ", name, NULL) : g_strconcat (name, " ←", NULL);
  QuoLabel label = quo_track_arrow_label (&self->frame->track, &arrow->mark.ink, text);

  label.font = self->frame->track.font;
  self->reach = 0;
  add_side_label (self, label, arrow->flight.send + 1, direction);
}

static void
add_message (RowComposer *self, guint32 row)
{
  QuoSequenceFrame *frame = self->frame;
  int direction = quo_row_direction (self->item, frame->self->n);
  int beyond = self->item->from == self->item->to ? -direction : direction;
  QuoArrow arrow;

  quo_sequence_level_arrow (frame, row, &arrow);

  gboolean is_lost = arrow.mark.tip == QUO_TIP_LOSS;
  gboolean has_label = !arrow.is_faint || arrow.mark.ink.is_strong;

  self->x = arrow.mark.to.x;
  self->half = is_lost || arrow.mark.tip == QUO_TIP_REFUSAL ? HALF_SIGN : HALF_HEIGHT;
  self->tops[beyond < 0] = self->half + 1;
  if (self->item->kind == QUO_ROW_MESSAGE && !is_lost)
    add_step (self, beyond);
  if (!has_label || quo_sequence_labels_senders (frame->self))
    return;
  if (is_lost && frame->self->is_measured
      && quo_track_distance_to_wall (&frame->track, &arrow.flight) > 0)
    name_receiver (self, &arrow, direction);

  g_autofree char *text = quo_track_describe_arrow (&frame->track, &arrow);

  if (shares_label (self, &arrow, text, direction))
    self->row->is_attached = TRUE;
  else if (*text != '\0')
    add_arrow_label (self, &arrow, text, direction);
}

/* Adds the state in which @node begins, from @top on. */
static void
add_first_labels (RowComposer *self, guint node, double top)
{
  g_autoptr (GArray) labels = g_array_new (FALSE, FALSE, sizeof (QuoLabel));
  GArray *placed = self->content->labels;

  self->x = quo_track_across (&self->frame->track, node);
  self->reach = QUO_SEQUENCE_STRIP;
  self->tops[0] = self->tops[1] = top;
  quo_track_list_first_labels (&self->frame->track, node, labels);
  quo_each (const QuoLabel, label, labels)
    {
      add_side_label (self, *label, 0, 1);

      QuoRowLabel *last = &g_array_index (placed, QuoRowLabel, placed->len - 1);

      /* It stands below those of other lifelines that reach as far. */
      quo_each (const QuoRowLabel, other, placed)
        if (other != last && share_x (&last->box, &other->box))
          last->box.y = fmaxf (last->box.y, other->box.y + other->box.height);
    }
}

/* Stacks the first values of each node, and names its state below them. */
static void
add_lead (RowComposer *self)
{
  QuoSequenceFrame *frame = self->frame;
  QuoChips *chips = frame->self->chips;
  double tops[QUO_CHIPS_NODES_MAX] = { 0 }, bottom = 0;

  quo_each (const QuoLaneChip, chip, frame->track.has_chips ? chips->initial : NULL)
    if (quo_track_sees (&frame->track, chip->node) && quo_lane_chip_matters (chip, chips->end))
      {
        tops[chip->node] = add_chip (self, chip, tops[chip->node]);
        bottom = fmax (bottom, tops[chip->node]);
      }
  for (guint i = 0; i < frame->self->n && frame->self->n <= LEAD_COLUMNS_MAX; i++)
    if (frame->self->participant_at[i] < quo_trace_n_nodes (frame->self->trace))
      add_first_labels (self, frame->self->participant_at[i], bottom);
}

static void
enclose (QuoRow *row, QuoBox box)
{
  row->above = fmaxf (row->above, -box.y);
  row->below = fmaxf (row->below, box.y + box.height);
}

/* Caches the content of @row, and returns that row with the extent that it needs. */
static QuoRow
compose (QuoSequenceFrame *frame, guint32 row, ArrowSeries *series)
{
  QuoSequence *sequence = frame->self;
  double top = -quo_sequence_line_height (frame) / 2;
  QuoRow sized = sequence->list.at[row];
  RowComposer self = { frame,
                       g_new0 (QuoRowContent, 1),
                       &sized,
                       row,
                       &sequence->items[row],
                       series,
                       .reach = QUO_SEQUENCE_STRIP,
                       .tops = { top, top },
                       .half = HALF_HEIGHT };

  self.content->labels = g_array_new (FALSE, FALSE, sizeof (QuoRowLabel));
  g_hash_table_insert (sequence->contents, GUINT_TO_POINTER (row), self.content);
  if (quo_row_has_arrow (self.item))
    add_message (&self, row);
  else if (self.item->kind == QUO_ROW_STEP)
    {
      self.x = quo_track_across (&frame->track, quo_trace_node (sequence->trace, sized.event));
      add_step (&self, 1);
    }
  else if (self.item->kind == QUO_ROW_SKIPPED)
    add_chips (&self, FALSE);
  else if (self.item->kind == QUO_ROW_LEAD)
    add_lead (&self);
  sized.above = sized.below = self.half;
  quo_each (const QuoRowChip, chip, self.content->chips)
    enclose (&sized, chip->box);
  if (self.has_role && row > 0 && sequence->list.at[row + 1].is_attached)
    sized.below += (float) frame->track.notation.size;
  quo_each (const QuoRowLabel, label, self.content->labels)
    enclose (&sized, label->box);
  return sized;
}

/* Gives @row the extent that any content of its kind can have, with labels of one @line. */
static void
estimate (const QuoSequenceFrame *frame, const QuoRowItem *item, float line, QuoRow *row)
{
  row->above = row->below = HALF_HEIGHT;
  if (item->n_labels > 0 || (item->kind == QUO_ROW_STEP && frame->view->content.model > 0))
    {
      row->above = fmaxf (line / 2, HALF_SYMBOL);
      row->below = fmaxf ((float) item->n_labels * line
                            + (quo_row_has_arrow (item) ? HALF_SIGN + 1 : -line / 2),
                          HALF_SYMBOL);
    }
  if (quo_row_has_arrow (item))
    row->above = fmaxf (row->above, HALF_SIGN) + line;
}

static void
measure_stop (QuoSequenceFrame *frame, QuoStop *stop, guint32 row)
{
  stop->row = row;
  if (stop->kind == QUO_STOP_REASON)
    quo_sequence_place_reason (frame, stop);
  frame->self->list.at[row].above = (float) stop->above;
  frame->self->list.at[row].below = (float) stop->below;
}

/* Gives each row its extent, and invalidates the old contents. */
void
quo_sequence_measure_rows (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  float line = (float) quo_sequence_line_height (frame);
  ArrowSeries series = { 0 };
  guint n_messages = 0;

  g_hash_table_remove_all (self->contents);
  g_string_chunk_clear (self->texts);
  self->is_measured
    = self->key.has_chips
      || self->list.n <= (self->key.content.is_picture ? PICTURE_ROWS_MAX : PANE_ROWS_MAX);
  for (guint32 i = 0; i < self->list.n && n_messages <= LABELLED_MAX; i++)
    n_messages += quo_row_has_arrow (&self->items[i]) ? 1 : 0;
  for (guint32 i = 0; i < self->list.n && (self->key.has_labels || self->key.is_sketch); i++)
    {
      const QuoRowItem *item = &self->items[i];
      QuoRow *row = &self->list.at[i];

      if (!quo_row_has_arrow (item))
        series.text = NULL;
      if (item->kind == QUO_ROW_STOP)
        measure_stop (frame, self->stops->pdata[item->index], i);
      else if (self->key.is_sketch)
        {
          double height
            = item->kind == QUO_ROW_STATEMENT ? self->sketch->pieces[item->index].height : 0;

          row->above = (float) (self->key.scale * (height + HALF_HEIGHT));
          row->below = (float) (self->key.scale * (HALF_HEIGHT + 1));
        }
      else if (self->is_measured || i == 0)
        *row = compose (frame, i, n_messages > LABELLED_MAX ? &series : NULL);
      else
        estimate (frame, item, line, row);
    }
}

static void
compose_visible (const QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoSequenceFrame layout = quo_sequence_frame_new (self, frame->view, &frame->rows, frame->scene);

  if (g_hash_table_size (self->contents) > CACHED_ROWS_MAX)
    {
      g_hash_table_remove_all (self->contents);
      g_string_chunk_clear (self->texts);
    }
  quo_sequence_frame_begin_layout (&layout);
  for (guint32 row = frame->row_from; row < frame->row_to; row++)
    if (!g_hash_table_contains (self->contents, GUINT_TO_POINTER (row)))
      compose (&layout, row, NULL);
  quo_track_clear (&layout.track);
}

/* Returns NULL if @row has no content, or no room for it yet because it is new in a drag. */
static const QuoRowContent *
get_content (const QuoSequenceFrame *frame, guint32 row)
{
  const QuoRow *own = &frame->self->list.at[row];
  gboolean is_squeezed = row > 0 && frame->self->items[row - 1].kind != QUO_ROW_DEPARTURE
                         && own->y - own->above < own[-1].y + own[-1].below - HALF_HEIGHT;

  return is_squeezed ? NULL : g_hash_table_lookup (frame->self->contents, GUINT_TO_POINTER (row));
}

static QuoBox
to_view (const QuoSequenceFrame *frame, guint32 row, QuoBox box)
{
  return quo_glyph_box (box.x - frame->view->viewport.x,
                        box.y + frame->self->list.at[row].y - frame->view->viewport.y, box.width,
                        box.height);
}

/* Hands the chips in sight to the track. */
void
quo_sequence_put_chips (QuoSequenceFrame *frame)
{
  for (guint32 row = frame->row_from; row < frame->row_to && frame->track.has_chips; row++)
    {
      const QuoRowContent *content = get_content (frame, row);

      quo_each (const QuoRowChip, chip, content != NULL ? content->chips : NULL)
        {
          QuoBox box = to_view (frame, row, chip->box);

          if (quo_sequence_sees_box (frame, box))
            quo_track_put_chip (&frame->track, &chip->chip, box);
        }
    }
}

void
quo_sequence_draw_labels (QuoSequenceFrame *frame)
{
  if (!frame->has_labels)
    return;
  if (!frame->self->is_measured)
    compose_visible (frame);
  for (guint32 row = frame->row_from; row < frame->row_to; row++)
    {
      const QuoRowContent *content = get_content (frame, row);

      quo_each (const QuoRowLabel, placed, content != NULL ? content->labels : NULL)
        {
          QuoLabel label = placed->label;
          QuoArrow arrow;

          if (placed->n_events > frame->track.n_past)
            continue;
          /* A wrong answer has its colour only once it has arrived. */
          if (placed->is_of_arrow && frame->self->list.at[row].event >= frame->track.n_past)
            {
              quo_sequence_level_arrow (frame, row, &arrow);
              label = quo_track_arrow_label (&frame->track, &arrow.mark.ink, label.text);
              label.align = placed->label.align;
            }
          quo_sequence_draw_label (frame, &label, to_view (frame, row, placed->box));
        }
    }
}
