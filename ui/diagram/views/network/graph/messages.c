/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The messages in flight, and those just lost. The subject is labelled, context is faint, and
 * routine messages are counted. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "trace/annotations.h"
#include "trace/waits.h"

#include <math.h>

#define MESSAGES_MAX 500 /* more are sampled */
#define TAGS_MAX     100 /* more are dots, which are painted many times faster */
#define LABELS_MAX   40  /* if every message is drawn, more have labels only as the subject */
#define ANCHORS_MAX  6
#define TRACE_BACK   4000 /* events that are looked through for recent losses */
#define TRACE_AHEAD  4000 /* and for duplicates that are still to arrive */
#define TRAILS_MAX   40   /* messages in flight */
#define TRAIL_POINTS 12
#define FAINT        0.35F
#define LOSS_MAX     0.92 /* the share of its way that a lost message may cover */

/* One label for identical messages from one node or to one node. */
typedef struct
{
  char *text;
  char *head; /* a shorter text, or NULL */
  QuoStyle style;
  guint64 id;
  guint from;
  guint to;
  guint n;
  gboolean is_subject;
  double away; /* from its messages, px */
  QuoPoint anchors[ANCHORS_MAX];
} Caption;

typedef struct
{
  QuoNetworkFrame *frame;
  QuoRelevance *relevance;
  GArray *captions;
  gboolean labels_all;
} Traffic;

/* Returns when the copy of @send that ends with its peer began to wait at the receiver. */
QuoTime
quo_network_wait_began (QuoNetworkFrame *frame, const QuoEvent *send)
{
  QuoTrace *trace = frame->self->trace;

  return quo_trace_wait_began (trace, send->index,
                               send->peer != quo_trace_peer (trace, send->index));
}

static QuoTime
arrival_time (QuoNetworkFrame *frame, const QuoEvent *send)
{
  QuoSim *sim = quo_run_sim (frame->self->run);
  QuoTime time = send->peer != QUO_NO_EVENT ? quo_trace_time (frame->self->trace, send->peer)
                 : sim != NULL              ? quo_sim_arrival (sim, send->index)
                                            : QUO_TIME_NEVER;

  time = MIN (time, quo_network_wait_began (frame, send));
  return time <= QUO_TIME_MAX
           ? time
           : send->time + 2 * quo_trace_index_typical_flight (frame->self->index);
}

/* Returns the share of its time in flight that has passed, 0 to 1. */
double
quo_network_progress (QuoNetworkFrame *frame, const QuoEvent *send)
{
  QuoTime end = arrival_time (frame, send);

  if (end <= send->time)
    return 1;
  return CLAMP ((double) (frame->time - send->time) / (double) (end - send->time), 0, 1);
}

/* Returns the share of a @way of @n points at which @send stops. That is 1 unless it is lost. A cut
 * stops it at the first wall, or else at the break in the middle of its link. After any other loss, it
 * has covered at @least that share. */
double
quo_network_find_end (QuoNetworkFrame *frame,
                      const QuoEvent *send,
                      const QuoPoint *way,
                      guint n,
                      double least)
{
  QuoEvent fate = { .kind = QUO_EVENT_DELIVER };
  double share = 0.5;

  /* The run may end while a message heads for a cut. */
  if (send->peer != QUO_NO_EVENT)
    quo_trace_read (frame->self->trace, send->peer, &fate);
  else if (quo_replay_is_cut (frame->replay, send->node, send->to))
    fate = (QuoEvent){ .kind = QUO_EVENT_LOSE, .what = QUO_LOSS_CUT };
  if (fate.kind != QUO_EVENT_LOSE)
    return 1;
  /* A message that waits at its receiver has come all the way. */
  if (send->peer >= quo_replay_position (frame->replay)
      && quo_network_wait_began (frame, send) != QUO_TIME_NEVER)
    return 1;
  if (fate.what != QUO_LOSS_CUT)
    return CLAMP (quo_trace_index_lost_at (frame->self->index, &fate), least, LOSS_MAX);
  quo_walls_cross (&frame->walls, way, n, &share);
  return share;
}

static double
find_end (QuoNetworkFrame *frame, const QuoEvent *send, const double way[4])
{
  const QuoPoint ends[] = { quo_glyph_point (way[0], way[1]), quo_glyph_point (way[2], way[3]) };

  return quo_network_find_end (frame, send, ends, G_N_ELEMENTS (ends), 0);
}

/* A client rejects a response only when it arrives. */
static void
append_label (QuoNetworkFrame *frame, const QuoEvent *send, GString *out)
{
  QuoTrace *trace = frame->self->trace;

  if (quo_trace_is_void (trace, send->index) && quo_network_progress (frame, send) < 1)
    quo_describe_message (trace, send, out);
  else
    quo_describe_arrow (trace, send, out);
}

void
quo_network_describe_message (QuoNetworkFrame *frame,
                              const QuoEvent *send,
                              gboolean is_duplicate,
                              GString *out)
{
  char from[32], to[32];

  append_label (frame, send, out);
  g_string_append_printf (out, ", %s → %s", quo_trace_label (frame->self->trace, send->node, from),
                          quo_trace_label (frame->self->trace, send->to, to));
  if (is_duplicate)
    g_string_append_printf (out, ", %s", _ ("duplicate"));
}

/* A selected message counts as the subject. */
QuoLevel
quo_network_level (QuoRelevance *relevance, const QuoView *view, guint32 send)
{
  return view->interaction.selected == quo_thing_id (QUO_THING_EVENT, send)
           ? QUO_LEVEL_SUBJECT
           : quo_relevance_level (relevance, send);
}

/* Whether every copy of a rumor is drawn, which needs a small graph of discs. */
gboolean
quo_network_follows_rumor (const QuoNetworkView *self, const QuoView *view)
{
  return self->rumor != NULL && !self->shows_cards && self->n_nodes <= QUO_NETWORK_ROLES_MAX
         && !view->content.is_whole && view->content.staging == NULL
         && view->content.lowest < QUO_LEVEL_SUBJECT;
}

/* Returns the sender's holding that a copy of the rumor carries, or NULL if @index is no such copy. */
static const QuoHolding *
find_carried (const QuoNetworkView *self, const QuoView *view, guint32 index)
{
  QuoEvent send;

  if (!quo_network_has_rumor_layout (self) || self->shows_cards || view->content.staging != NULL)
    return NULL;
  quo_trace_read (self->trace, index, &send);
  if (MAX (send.node, send.to) >= self->n_nodes)
    return NULL;

  const QuoHoldings *holdings = self->rumor->holdings;
  const QuoHolding *sender = quo_holdings_before (holdings, send.node, index);

  return sender != NULL
             && quo_updates_is_carried (self->rounds->updates,
                                        holdings->versions->pdata[sender->version], &send)
           ? sender
           : NULL;
}

static gboolean
is_rumor_copy (const QuoNetworkView *self, const QuoView *view, guint32 index)
{
  return quo_network_follows_rumor (self, view) && find_carried (self, view, index) != NULL;
}

static gboolean
is_drawn (const QuoNetworkView *self, const QuoView *view, guint32 send)
{
  return quo_network_level (quo_view_relevance (view, self->run), view, send)
           >= view->content.lowest
         || is_rumor_copy (self, view, send);
}

/* Whether the receiver has no use for the version @carried when the message arrives or is lost. */
static gboolean
is_redundant (const QuoNetworkView *self, const QuoEvent *send, const QuoHolding *carried)
{
  const QuoHoldings *holdings = self->rumor->holdings;
  const QuoHolding *held = quo_holdings_before (holdings, send->to, send->peer);
  const QuoHolding *next = held != NULL ? quo_holdings_nth (holdings, held->next) : NULL;
  gboolean is_delivered
    = send->peer != QUO_NO_EVENT && quo_trace_kind (self->trace, send->peer) == QUO_EVENT_DELIVER;

  if (held == NULL || held->send == send->index || (next != NULL && next->send == send->index))
    return FALSE;
  return is_delivered || held->version == carried->version;
}

/* A run usually ends as a round begins. Its useless copies would then rest on the arrowheads. */
static gboolean
is_left_over (const QuoNetworkFrame *frame, const QuoEvent *send)
{
  const QuoHolding *carried = find_carried (frame->self, frame->view, send->index);

  return carried != NULL && frame->time >= quo_run_end (frame->self->run)
         && is_redundant (frame->self, send, carried);
}

/* Returns the point at @share of a @way. Between the discs of a rumor, it follows their arc. */
static QuoPoint
find_point (const QuoNetworkFrame *frame, const QuoEvent *send, const double way[4], double share)
{
  QuoPoint at
    = quo_glyph_point (way[0] + (way[2] - way[0]) * share, way[1] + (way[3] - way[1]) * share);

  if (frame->self->rumor == NULL || MAX (send->node, send->to) >= frame->self->n_nodes)
    return at;

  QuoArc arc = quo_arc_find (frame, send->node, send->to);

  return quo_arc_offset (&arc, at);
}

static void
draw_trail (QuoNetworkFrame *frame,
            const QuoEvent *send,
            const double way[4],
            double share,
            const QuoPen *pen)
{
  QuoPoint points[TRAIL_POINTS];

  if (quo_arc_find (frame, send->node, send->to).bulge == 0)
    {
      QuoPoint end = find_point (frame, send, way, share);

      quo_scene_add_line (frame->scene, pen, way[0], way[1], end.x, end.y);
      return;
    }
  for (guint i = 0; i < TRAIL_POINTS; i++)
    points[i] = find_point (frame, send, way, share * i / (TRAIL_POINTS - 1));
  quo_scene_add_polyline (frame->scene, pen, points, TRAIL_POINTS);
}

/* A redundant copy of a rumor is grey. Another has the colour of its sender, and leaves a trail. */
static void
mark_rumor_copy (QuoNetworkFrame *frame,
                 const QuoEvent *send,
                 const double way[4],
                 double share,
                 QuoPen *pen)
{
  const QuoHolding *carried = find_carried (frame->self, frame->view, send->index);
  QuoPen fill = quo_rumor_fill (frame->self, carried);

  pen->opacity = 0;
  pen->paint = QUO_PAINT_FILL;
  pen->style = QUO_STYLE_AXIS;
  pen->tint = 0;
  if (is_redundant (frame->self, send, carried))
    return;
  pen->style = fill.style;
  pen->tint = fill.tint;
  if (frame->self->sends->len <= TRAILS_MAX)
    draw_trail (frame, send, way, share,
                QUO_PEN (fill.style, fill.tint, .width = 2, .dash = QUO_DASH_DOTTED));
}

static void
clear_caption (gpointer data)
{
  Caption *caption = data;

  g_free (caption->text);
  g_free (caption->head);
}

/* Takes the texts of @caption, and returns its copy if it is new. In a large cluster, all identical
 * messages share a label. */
static Caption *
add_caption (Traffic *self, Caption caption, QuoPoint at)
{
  gboolean is_large = self->frame->self->n_nodes > QUO_NETWORK_MESH_MAX;

  for (guint i = 0; i < self->captions->len; i++)
    {
      Caption *other = &g_array_index (self->captions, Caption, i);

      if (!g_str_equal (other->text, caption.text)
          || (other->from != caption.from && other->to != caption.to && !is_large))
        continue;
      other->from = other->from == caption.from ? other->from : G_MAXUINT;
      other->to = other->to == caption.to ? other->to : G_MAXUINT;
      other->is_subject |= caption.is_subject;
      if (other->n < ANCHORS_MAX)
        other->anchors[other->n] = at;
      other->n++;
      clear_caption (&caption);
      return NULL;
    }
  caption.n = 1;
  caption.anchors[0] = at;
  g_array_append_val (self->captions, caption);
  return &g_array_index (self->captions, Caption, self->captions->len - 1);
}

/* Lists the places around the messages of @caption, the nearest first. */
static guint
find_spots (const Caption *caption, double width, double height, QuoLabelSpot *ret_spots)
{
  static const int sides[][2]
    = { { 0, -1 }, { 0, 1 }, { 1, 0 }, { -1, 0 }, { 1, -1 }, { -1, -1 }, { 1, 1 }, { -1, 1 } };
  guint n = 0;

  for (guint ring = 0; ring < (caption->is_subject ? 4U : 1U); ring++)
    for (guint i = 0; i < MIN (caption->n, ANCHORS_MAX); i++)
      for (guint k = 0; k < G_N_ELEMENTS (sides); k++)
        {
          double away = caption->away + 12.0 * ring;

          ret_spots[n++] = (QuoLabelSpot){
            (float) (caption->anchors[i].x + sides[k][0] * (away + width / 2) - width / 2),
            (float) (caption->anchors[i].y + sides[k][1] * (away + height / 2) - height / 2)
          };
        }
  return n;
}

static void
ask_for_label (QuoNetworkFrame *frame, const Caption *caption)
{
  QuoLabels *labels = frame->self->labels;
  g_autofree char *counted = g_strdup_printf ("%s ×%u", caption->text, caption->n);
  gboolean has_count = caption->n > 1 && quo_view_shows (frame->view, QUO_FIGURE_COUNTS);
  QuoLabel label = { .text = has_count ? counted : caption->text,
                     .style = caption->style,
                     .font = QUO_FONT_SMALL,
                     .id = caption->id,
                     .is_optional = !caption->is_subject };
  double height = quo_labels_height (labels, label.font);
  QuoLabelSpot spots[4 * 8 * ANCHORS_MAX];
  guint n = find_spots (caption, quo_labels_width (labels, &label), height, spots);

  quo_labels_add (labels, caption->is_subject ? 80 : 50, &label, spots, n, 0);
  if (caption->head == NULL || *caption->head == '\0')
    return;
  label.text = caption->head;
  n = find_spots (caption, quo_labels_width (labels, &label), height, spots);
  quo_labels_add_short (labels, caption->head, spots, n);
}

static void
caption_message (Traffic *self, const QuoEvent *send, Caption caption, QuoPoint at)
{
  /* The discs show the rumor itself. */
  if (find_carried (self->frame->self, self->frame->view, send->index) != NULL)
    {
      caption.text = quo_describe_message_kind (self->frame->self->trace, send);
      add_caption (self, caption, at);
      return;
    }

  GString *text = g_string_new (NULL);

  append_label (self->frame, send, text);
  caption.text = g_string_free (text, FALSE);

  Caption *added = add_caption (self, caption, at);

  if (added != NULL)
    added->head = quo_describe_message_kind (self->frame->self->trace, send);
}

static void
draw_tag (QuoNetworkFrame *frame, const QuoPen *pen, QuoPoint at, double size, double turns)
{
  quo_network_use_sign (frame, QUO_SIGN_TAG);
  if (frame->self->sends->len > TAGS_MAX && !frame->has_names)
    quo_scene_add_ellipse (frame->scene, pen, at.x, at.y, size / 3, size / 3);
  else
    quo_scene_add_mark (frame->scene, pen, QUO_MARK_TAG, at.x, at.y, size, turns);
  if (frame->view->interaction.selected == pen->id || frame->view->interaction.hovered == pen->id)
    {
      quo_scene_set_layer (frame->scene, QUO_LAYER_OVERLAY);
      quo_scene_add_ellipse (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION, .id = pen->id,
                                      .paint = QUO_PAINT_STROKE),
                             at.x, at.y, size, size);
      quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
    }

  QuoBox box = quo_glyph_box (at.x - size / 2, at.y - size / 2, size, size);

  if (pen->opacity <= 0)
    quo_labeler_block (frame->self->labeler, &box);
}

/* @arrival tells the copies of a message apart. */
static void
draw_message (Traffic *self, guint32 index, guint32 arrival)
{
  QuoNetworkFrame *frame = self->frame;
  QuoLevel level = quo_network_level (self->relevance, frame->view, index);
  QuoEvent send;
  double way[4];

  quo_trace_read (frame->self->trace, index, &send);
  if (!is_drawn (frame->self, frame->view, index) || is_left_over (frame, &send)
      || !quo_network_find_way (frame, send.node, send.to, way))
    return;

  gboolean is_duplicate = arrival != send.peer;

  send.peer = arrival;

  /* A duplicate starts behind the original, which may arrive at the same time. */
  double share = find_end (frame, &send, way)
                 * pow (quo_network_progress (frame, &send), is_duplicate ? 1.7 : 1);
  QuoPoint at = find_point (frame, &send, way, share);

  if (at.x < -20 || at.y < -20 || at.x > frame->view->viewport.width + 20
      || at.y > frame->view->viewport.height + 20)
    return;

  gboolean is_reply = quo_declaration_message (frame->palette->declaration, send.what)->is_reply;
  gboolean is_faint
    = level < QUO_LEVEL_SUBJECT
      && (frame->view->content.lowest > QUO_LEVEL_ROUTINE || frame->view->content.is_presented);
  double size = frame->radius >= QUO_NETWORK_FULL_RADIUS + 4 ? 20 * quo_network_growth (frame->view)
                : frame->radius >= QUO_NETWORK_NAME_RADIUS   ? 13
                                                             : 7;
  g_autoptr (GString) title = g_string_new (NULL);

  quo_network_describe_message (frame, &send, is_duplicate, title);

  QuoPen pen = { .style = is_duplicate ? QUO_STYLE_WARN
                          : is_reply   ? QUO_STYLE_MESSAGE_REPLY
                                       : QUO_STYLE_MESSAGE,
                 .tint = is_duplicate ? 0 : quo_palette_message_tint (frame->palette, &send),
                 .paint = is_reply ? QUO_PAINT_SOFT : QUO_PAINT_FILL,
                 .dash = QUO_DASH_SOLID,
                 .opacity = is_faint ? FAINT : 0,
                 .id = quo_thing_id (QUO_THING_EVENT, index),
                 .title = title->str };
  Caption caption = { .style = is_duplicate ? QUO_STYLE_WARN : QUO_STYLE_TEXT,
                      .id = pen.id,
                      .from = send.node,
                      .to = send.to,
                      .is_subject = level == QUO_LEVEL_SUBJECT,
                      .away = size / 2 + 4 };

  if (!is_duplicate && find_carried (frame->self, frame->view, index) != NULL)
    mark_rumor_copy (frame, &send, way, share, &pen);
  draw_tag (frame, &pen, at, size, atan2 (way[3] - way[1], way[2] - way[0]) / (2 * G_PI));
  caption.text = is_duplicate && !is_faint ? g_strdup (_ ("duplicate")) : NULL;
  if (caption.text != NULL)
    add_caption (self, caption, at);
  else if (caption.is_subject || self->labels_all)
    caption_message (self, &send, caption, at);
}

static void
draw_loss (Traffic *self, guint32 index, QuoTime shown)
{
  QuoNetworkFrame *frame = self->frame;
  QuoEvent loss, send;
  double way[4];

  quo_trace_read (frame->self->trace, index, &loss);
  if (loss.cause == QUO_NO_EVENT)
    return;
  quo_trace_read (frame->self->trace, loss.cause, &send);
  send.peer = index;

  QuoLevel level = quo_network_level (self->relevance, frame->view, send.index);

  if (!is_drawn (frame->self, frame->view, send.index)
      || !quo_network_find_way (frame, send.node, send.to, way))
    return;

  double share = find_end (frame, &send, way);
  QuoPoint at = find_point (frame, &send, way, share);
  double strength = CLAMP (1.25 - (double) (frame->time - loss.time) / (double) shown, 0.25, 1);
  gboolean is_faint
    = level < QUO_LEVEL_SUBJECT && shown < QUO_TIME_MAX
      && (frame->view->content.lowest > QUO_LEVEL_ROUTINE || frame->view->content.is_presented);
  guint64 id = quo_thing_id (QUO_THING_EVENT, send.index);
  g_autoptr (GString) title = g_string_new (NULL);

  quo_network_describe_message (frame, &send, FALSE, title);
  g_string_append_printf (title, ", %s", quo_describe_loss (frame->self->trace, &loss));
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_MESSAGE_LOST, .width = 2, .id = id,
                               .opacity = (float) (is_faint ? MIN (strength, FAINT) : strength),
                               .title = title->str),
                      QUO_MARK_CROSS, at.x, at.y, frame->radius >= QUO_NETWORK_FULL_RADIUS ? 12 : 7,
                      0);
  if (is_rumor_copy (frame->self, frame->view, send.index))
    draw_trail (frame, &send, way, share,
                QUO_PEN (.style = QUO_STYLE_MESSAGE_LOST, .width = 1.6F, .dash = QUO_DASH_DOTTED,
                         .opacity = (float) strength));
  if (level < QUO_LEVEL_SUBJECT && !self->labels_all)
    return;
  g_string_truncate (title, 0);
  quo_describe_arrow (frame->self->trace, &send, title);
  add_caption (self,
               (Caption){ .text = g_strdup_printf (_ ("lost: %s"), title->str),
                          .head = g_strdup (_ ("lost")),
                          .style = QUO_STYLE_TEXT_MUTED,
                          .id = id,
                          .from = send.node,
                          .to = send.to,
                          .is_subject = level == QUO_LEVEL_SUBJECT,
                          .away = 9 },
               at);
}

/* Whether @loss is that of a copy of the rumor, on a link that is cut now. */
static gboolean
is_blocked (QuoNetworkFrame *frame, guint32 loss, QuoEvent *ret_send)
{
  guint32 send = quo_trace_cause (frame->self->trace, loss);

  if (send == QUO_NO_EVENT || !is_rumor_copy (frame->self, frame->view, send))
    return FALSE;
  quo_trace_read (frame->self->trace, send, ret_send);
  return quo_replay_is_cut (frame->replay, ret_send->node, ret_send->to);
}

/* A cross stays a little where a message was lost. */
static void
draw_losses (Traffic *self)
{
  QuoNetworkFrame *frame = self->frame;
  QuoTrace *trace = frame->self->trace;
  QuoTime shown = 2 * quo_trace_index_typical_flight (frame->self->index);
  guint32 now = quo_trace_find (trace, frame->time);
  QuoEvent send;

  for (guint32 i = now;
       i > now - MIN (now, TRACE_BACK) && frame->time - quo_trace_time (trace, i - 1) < shown; i--)
    if (quo_trace_kind (trace, i - 1) == QUO_EVENT_LOSE && !is_blocked (frame, i - 1, &send))
      draw_loss (self, i - 1, shown);
}

/* While a link is cut, it keeps the cross of the latest copy of the rumor that it has stopped. In a
 * large cluster, only each sender does. */
static void
draw_blocked (Traffic *self)
{
  QuoNetworkFrame *frame = self->frame;
  QuoTrace *trace = frame->self->trace;
  guint32 now = quo_trace_find (trace, frame->time);
  guint32 marked[QUO_NETWORK_ROLES_MAX] = { 0 }; /* by sender, a bit for each receiver */
  QuoEvent send;

  for (guint32 i = now; i > now - MIN (now, TRACE_BACK); i--)
    {
      if (quo_trace_kind (trace, i - 1) != QUO_EVENT_LOSE || !is_blocked (frame, i - 1, &send)
          || (marked[send.node] >> send.to & 1) != 0)
        continue;
      marked[send.node]
        |= frame->self->n_nodes > QUO_NETWORK_MESH_MAX ? G_MAXUINT32 : 1U << send.to;
      draw_loss (self, i - 1, QUO_TIME_MAX);
    }
}

static void
draw_duplicates (Traffic *self)
{
  QuoTrace *trace = self->frame->self->trace;
  guint32 now = quo_trace_find (trace, self->frame->time);
  guint32 end = now + MIN (quo_trace_length (trace) - now, TRACE_AHEAD);

  for (guint32 i = now; i < end; i++)
    if (quo_trace_cause (trace, i) < now && quo_is_duplicate (trace, i))
      draw_message (self, quo_trace_cause (trace, i), i);
}

static void
draw_delivered (Traffic *self, const QuoEvent *send)
{
  QuoNetworkFrame *frame = self->frame;
  gboolean is_reply = quo_declaration_message (frame->palette->declaration, send->what)->is_reply;
  g_autoptr (GString) title = g_string_new (NULL);
  guint64 id = quo_thing_id (QUO_THING_EVENT, send->index);
  double way[4];

  /* The operation beside a client stands for its request and its response. */
  if (send->what >= QUO_MESSAGE_REQUEST || !quo_network_find_way (frame, send->node, send->to, way))
    return;
  quo_network_describe_message (frame, send, FALSE, title);
  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = is_reply ? QUO_STYLE_MESSAGE_REPLY : QUO_STYLE_MESSAGE,
                               .head = is_reply ? QUO_HEAD_OPEN : QUO_HEAD_FILLED, .width = 1.6F,
                               .id = id, .title = title->str),
                      way[0], way[1], way[2], way[3]);
  /* The label stands nearer to the head, so that those of the two directions stay apart. */
  caption_message (self, send,
                   (Caption){ .style = QUO_STYLE_TEXT,
                              .id = id,
                              .from = send->node,
                              .to = send->to,
                              .is_subject = TRUE,
                              .away = 2 },
                   quo_glyph_point (way[0] + 0.62 * (way[2] - way[0]),
                                    way[1] + 0.62 * (way[3] - way[1])));
}

/* A picture of a narration step keeps the messages of its subject after they have ended. */
static void
draw_ended (Traffic *self, QuoTime shown)
{
  QuoNetworkFrame *frame = self->frame;
  QuoTrace *trace = frame->self->trace;
  guint32 now = quo_trace_find (trace, frame->time);
  guint32 first = quo_trace_find (trace, frame->view->content.from - 1);
  guint n = 0;

  for (guint32 i = now; i-- > first;)
    {
      QuoEvent send;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_trace_peer (trace, i) >= now
          || quo_relevance_level (self->relevance, i) != QUO_LEVEL_SUBJECT)
        continue;
      if (n++ == MESSAGES_MAX)
        {
          quo_network_omit (frame, _ ("Only the latest messages of the step are drawn."));
          return;
        }
      quo_trace_read (trace, i, &send);
      if (quo_trace_kind (trace, send.peer) == QUO_EVENT_DELIVER)
        {
          if (!quo_network_omit_if_cut (frame, &send, TRUE))
            draw_delivered (self, &send);
        }
      else if (frame->time - quo_trace_time (trace, send.peer) >= shown)
        draw_loss (self, send.peer, QUO_TIME_MAX);
    }
}

/* Lists the messages in flight that @view draws, at the time of the replay. Returns the number of
 * the others. */
guint
quo_network_count_routine (QuoNetworkView *self, const QuoView *view)
{
  GArray *sends = self->sends;
  guint n = 0;

  quo_replay_in_flight (self->replay, sends);
  for (guint i = 0; i < sends->len; i++)
    if (is_drawn (self, view, g_array_index (sends, guint32, i)))
      g_array_index (sends, guint32, n++) = g_array_index (sends, guint32, i);

  guint n_routine = sends->len - n;

  g_array_set_size (sends, n);
  return n_routine;
}

/* A picture has this count in its footnote, unless it is one of several panels. */
void
quo_network_write_count (QuoNetworkFrame *frame, guint n)
{
  g_autofree char *text
    = g_strdup_printf (ngettext ("%u routine message", "%u routine messages", n), n);
  QuoLabel label = { .text = text, .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL };
  float right
    = (float) (frame->view->viewport.width - quo_labels_width (frame->self->labels, &label) - 12);
  float low = (float) (frame->view->viewport.height - frame->n_key_lines * QUO_SIGNS_LINE - 28);
  QuoLabelSpot spots[] = { { right, 6 }, { 12, 6 }, { right, low }, { 12, low } };

  if (n == 0 || !quo_view_shows (frame->view, QUO_FIGURE_COUNTS)
      || frame->view->content.is_presented
      || (frame->view->content.is_picture && frame->view->viewport.n_panels < 2))
    return;

  g_autofree char *brief = g_strdup_printf (_ ("%u routine"), n);

  quo_labels_add (frame->self->labels, 20, &label, spots, G_N_ELEMENTS (spots), 0);
  label.text = brief;
  spots[0].x = spots[2].x
    = (float) (frame->view->viewport.width - quo_labels_width (frame->self->labels, &label) - 4);
  spots[1].x = spots[3].x = 4;
  quo_labels_add_short (frame->self->labels, brief, spots, G_N_ELEMENTS (spots));
}

/* Draws the messages under way where they are, hollow when they are replies, and those just
 * lost where they were lost. */
void
quo_network_draw_messages (QuoNetworkFrame *frame)
{
  GArray *sends = frame->self->sends;
  guint n_routine = quo_network_count_routine (frame->self, frame->view);
  g_autoptr (GArray) captions = g_array_new (FALSE, FALSE, sizeof (Caption));
  Traffic traffic
    = { frame, quo_view_relevance (frame->view, frame->self->run), captions,
        frame->view->content.lowest == QUO_LEVEL_ROUTINE && !frame->view->content.is_presented
          && frame->radius >= QUO_NETWORK_FULL_RADIUS && sends->len <= LABELS_MAX };
  guint step = MAX ((sends->len + MESSAGES_MAX - 1) / MESSAGES_MAX, 1);

  g_array_set_clear_func (captions, clear_caption);
  if (quo_network_is_step (frame->view))
    draw_ended (&traffic, 2 * quo_trace_index_typical_flight (frame->self->index));
  draw_losses (&traffic);
  if (frame->has_cuts && quo_network_follows_rumor (frame->self, frame->view))
    draw_blocked (&traffic);
  for (guint i = 0; i < sends->len; i += step)
    {
      guint32 send = g_array_index (sends, guint32, i);

      draw_message (&traffic, send, quo_trace_peer (frame->self->trace, send));
    }
  draw_duplicates (&traffic);
  for (guint i = 0; i < MIN (captions->len, LABELS_MAX); i++)
    ask_for_label (frame, &g_array_index (captions, Caption, i));
  quo_network_write_count (frame, n_routine);
  if (step > 1)
    quo_network_omit (frame, _ ("Only a sample of the messages in flight is drawn."));
  if (captions->len > LABELS_MAX)
    quo_network_omit (frame, _ ("There are too many messages in flight to label them all."));
}
