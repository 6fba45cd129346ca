/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nodes and clients of the network view. */

#include "diagram/shared/style/problem-style.h"
#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "scene/direction.h"
#include "trace/text/describe.h"

#include "diagram/shared/axis/axis.h"
#include "trace/lookup.h"
#include "trace/text/result-words.h"

#include <math.h>

#define PILL_HEIGHT 26.0
#define VIOLATIONS_MAX 3
#define VECTOR_MAX 8 /* entries, as in the labels of messages */
#define LOOK_BACK   4096 /* operations that are looked through for a client's latest */
#define REQUESTS_REACH 4096 /* events that are searched for the requests of an operation */
#define REMARK_HEIGHT  15.0 /* of the second line of an operation */

static char *
stale_text (const QuoNetworkFrame *frame,
            const char            *role)
{
  const QuoPalette *palette = frame->palette;

  return g_strdup_printf (_("%s, stale %s"), role,
                          quo_declared_name (palette->declaration->fields[palette->epoch].id));
}

/**
 * quo_network_describe_node:
 * @out: gets "A: leader, term 2"
 */
void
quo_network_describe_node (const QuoNetworkFrame *frame,
                           guint                  node,
                           const QuoNodeState    *state,
                           GString               *out)
{
  char buffer[32];
  const char *role = state->role_name;
  g_autofree char *stale = state->is_stale ? stale_text (frame, role) : NULL;

  g_string_append (out, quo_trace_label (frame->self->trace, node, buffer));
  if (state->life != QUO_LIFE_UP)
    g_string_append_printf (out, ": %s", state->stop_name);
  else if (role != NULL)
    g_string_append_printf (out, "%s%s", C_ ("after a name", ": "), stale != NULL ? stale : role);
  if (frame->palette->epoch >= 0)
    {
      g_string_append (out, ", ");
      quo_palette_epoch_text (frame->palette, frame->self->trace, state->epoch, out);
    }
  if (state->holding != NULL)
    g_string_append_printf (g_string_append (out, ", "), _("round %u"), state->holding->round);
  if (state->knows)
    g_string_append_printf (out, ", %s",
                            quo_declared_name (
                              frame->palette->declaration->fields[frame->palette->knows].id));
  g_autofree char *held = quo_held_value_text (&frame->held, frame->replay, node, TRUE);
  if (held != NULL)
    g_string_append_printf (out, ", %s", held);
}

/* Marks a crashed node with a cross, and a paused one with two bars. */
static void
draw_sign (QuoNetworkFrame    *frame,
           const QuoNodeState *state,
           double              x,
           double              y)
{
  double r = frame->radius;

  if (state->life == QUO_LIFE_DOWN && frame->self->rumor != NULL)
    {
      double badge = CLAMP (0.3 * r, 5, 12);

      quo_scene_add_ellipse (frame->scene, QUO_PEN (.style = QUO_STYLE_BAD), x + r * 0.76,
                             y - r * 0.76, badge, badge);
      quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1.6f),
                          QUO_MARK_CROSS, x + r * 0.76, y - r * 0.76, 0.9 * badge, 0);
    }
  else if (state->life == QUO_LIFE_DOWN)
    quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 2.6f),
                        QUO_MARK_CROSS, x + r * 0.72, y - r * 0.72, MAX (r * 0.5, 9), 0);
  if (state->life != QUO_LIFE_PAUSED)
    return;
  double size = MAX (r * 0.3, 5), cx = x + r * 0.74, cy = y - r * 0.74;
  quo_scene_add_ellipse (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL), cx, cy,
                         size + 3, size + 3);
  for (int side = -1; side <= 1; side += 2)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .width = 3),
                        cx + side * 3, cy - size * 0.7, cx + side * 3, cy + size * 0.7);
}

/* Returns a vector clock as "[1,0,2]", or by name where there are many nodes. */
static char *
stamp_text (QuoNetworkFrame *frame,
            guint            node)
{
  const QuoTable *table = quo_replay_table (frame->replay, node, frame->palette->stamp);
  GString *text = g_string_new (NULL);

  if (frame->self->n_nodes > VECTOR_MAX)
    {
      quo_palette_stamp_text (frame->self->trace, table, text);
      return g_string_free (text, FALSE);
    }

  for (guint i = 0; i < frame->self->n_nodes; i++)
    {
      const gint64 *row = table != NULL ? quo_table_get (table, i) : NULL;

      g_string_append_printf (text, "%c%" G_GINT64_FORMAT, i == 0 ? '[' : ',',
                              row != NULL ? row[0] : 0);
    }

  return g_string_free (g_string_append_c (text, ']'), FALSE);
}

/* The text beside a node that is up, or NULL. */
static char *
role_text (QuoNetworkFrame    *frame,
           guint               node,
           const QuoNodeState *state)
{
  const QuoPalette *palette = frame->palette;
  const QuoFieldSpec *fields = palette->declaration->fields;
  const char *role = state->role_name;
  gboolean is_inside = frame->self->rumor == NULL && quo_network_has_role_inside (frame, state);

  /* A halo marks who spreads a rumor. Only a lesson has no legend to say so. */
  if (frame->self->rumor != NULL && frame->view->content.staging == NULL)
    return NULL;
  /* A node in its initial role shows its vector stamp instead. */
  if (palette->stamp >= 0 && quo_view_shows (frame->view, QUO_FIGURE_VECTORS) &&
      (role == NULL || state->role == fields[palette->role].initial))
    return stamp_text (frame, node);

  if (role == NULL || palette->epoch < 0)
    return is_inside ? NULL : g_strdup (role);
  if (state->is_stale)
    return stale_text (frame, role);

  /* An epoch that is too long even for a large circle is told here. */
  g_autofree char *inside = quo_network_epoch_text (frame, node, state, 2 * frame->radius - 16);

  if (inside != NULL || state->epoch == 0 || frame->radius < QUO_NETWORK_LARGE_RADIUS)
    return is_inside ? NULL : g_strdup (role);

  g_autofree char *epoch = quo_network_epoch_text (frame, node, state, G_MAXDOUBLE);

  return is_inside ? g_steal_pointer (&epoch) : g_strdup_printf ("%s, %s", role, epoch);
}

/* Puts a label next to a node, away from the middle, where the links and the messages are. */
static gboolean
label_node (QuoNetworkFrame    *frame,
            guint               node,
            const QuoNodeState *state,
            const QuoLabel     *label)
{
  double r = frame->radius * (state->is_leading ? QUO_NETWORK_LEADER_SCALE : 1) + 3, x, y;
  double width = quo_labels_width (frame->self->labels, label);
  double height = quo_labels_height (frame->self->labels, label->font);
  gboolean is_high = frame->self->n_nodes > 2 &&
                     (frame->y != NULL ? frame->y[node] < 0.38
                                       : frame->self->y[node] < frame->self->middle - 0.12);

  quo_network_node_at (frame, node, &x, &y);

  double outwards = is_high ? -1 : 1, away = r + 7 + height / 2;
  float outer = (float) (y + outwards * away - height / 2);
  float inner = (float) (y - outwards * away - height / 2);
  float farther = (float) (outer + outwards * (height + 2));
  float middle = (float) CLAMP (x - width / 2, 3, MAX (frame->view->viewport.width - width - 3, 3));
  QuoLabelSpot spots[] = {
    { (float) (x - width / 2), outer },
    { middle, outer },
    { middle, farther },
    { middle, inner },
    { (float) (x + r + 5), (float) (y - height / 2) },
    { (float) (x - r - 5 - width), (float) (y - height / 2) },
    { (float) (x - r), outer },
    { (float) (x + r - width), outer },
  };

  /* In a zoomed view, a label must leave the view with its node. */
  if (quo_view_zoom (frame->view) > 1)
    spots[1].x = spots[2].x = spots[3].x = spots[0].x;
  return quo_labels_try (frame->self->labels, label, spots, G_N_ELEMENTS (spots));
}

/* Writes the node's role beside it, if there is room. */
static void
ask_for_role (QuoNetworkFrame    *frame,
              guint               node,
              const QuoNodeState *state,
              double              x,
              double              y)
{
  g_autofree char *role = role_text (frame, node, state);
  double r = frame->radius * (state->is_leading ? QUO_NETWORK_LEADER_SCALE : 1) + 3;
  QuoLabel label = {
    .text = role, .style = QUO_STYLE_NODE, .tint = state->tint,
    .font = state->is_leading ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL,
    .id = quo_thing_id (QUO_THING_PARTICIPANT, node)
  };

  /* A large disc of a rumor says so itself. */
  if (state->life == QUO_LIFE_DOWN && frame->self->rumor != NULL
      && frame->radius >= QUO_RUMOR_LARGE_RADIUS)
    return;
  if (state->life == QUO_LIFE_DOWN)
    label = (QuoLabel) { .text = state->stop_name, .style = QUO_STYLE_TEXT_MUTED,
                         .font = QUO_FONT_SMALL_STRONG, .id = label.id };
  else if (state->life == QUO_LIFE_PAUSED)
    label = (QuoLabel) { .text = _("paused"), .style = QUO_STYLE_WARN,
                         .font = QUO_FONT_SMALL_STRONG, .id = label.id };
  if (label.text == NULL || (frame->self->n_nodes > QUO_NETWORK_ROLES_MAX &&
                             state->life == QUO_LIFE_UP && !state->is_leading))
    return;
  if (label.style == QUO_STYLE_NODE && label.tint == QUO_TINT_NEUTRAL)
    label.style = QUO_STYLE_TEXT_MUTED;
  if (label_node (frame, node, state, &label))
    return;
  if (!state->is_stale || state->life != QUO_LIFE_UP)
    {
      if (frame->self->n_nodes <= QUO_NETWORK_MESH_MAX)
        quo_network_omit (frame, _("There is no room for the labels of some nodes."));
      return;
    }
  /* Without its label, a stale leader would look like the current one. */
  label.text = _("stale");
  double width = quo_labels_width (frame->self->labels, &label);
  double height = quo_labels_height (frame->self->labels, label.font);
  quo_labels_put (frame->self->labels, &label,
                  &(QuoBox) { (float) (x - width / 2), (float) (y + r - 6), (float) width,
                              (float) height });
}

/* Writes a name that is too long for the disc of a rumor beside it, shortened if it must be. */
static void
ask_for_name (QuoNetworkFrame    *frame,
              guint               node,
              const QuoNodeState *state)
{
  QuoPen pen = { .font = QUO_FONT_SMALL_STRONG };

  for (double room = 32 * frame->radius; room >= 2 * frame->radius; room /= 2)
    {
      g_autofree char *name = quo_room_fit_name (frame->scene, &pen, frame->self->trace, node, room);

      if (label_node (frame, node, state,
                      &(QuoLabel) { .text = name, .style = QUO_STYLE_TEXT, .font = pen.font,
                                    .id = quo_thing_id (QUO_THING_PARTICIPANT, node) }))
        return;
    }
  quo_network_omit (frame, _("There is no room for the labels of some nodes."));
}

static gboolean
is_in_sight (const QuoNetworkFrame *frame,
             double                 x,
             double                 y)
{
  double reach = frame->radius + 40;
  return x > -reach && y > -reach && x < frame->view->viewport.width + reach &&
         y < frame->view->viewport.height + reach;
}

/* Keeps labels off what stands still, nodes and clients, and gives the roles their places
 * before anything that moves. */
void
quo_network_block_nodes (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      double x, y;
      quo_network_node_at (frame, i, &x, &y);
      double r = frame->radius + 5;

      if (quo_network_state (frame, i).is_leading)
        r = frame->radius * QUO_NETWORK_LEADER_SCALE + 5;

      QuoBox box = { (float) (x - r), (float) (y - r), (float) (2 * r), (float) (2 * r) };
      if (is_in_sight (frame, x, y))
        quo_labeler_block (self->labeler, &box);
    }
  for (guint i = 0; frame->clients != NULL && i < self->n_clients; i++)
    {
      double width = frame->client_width[i];
      QuoBox box = { (float) (frame->clients[i].x - width / 2 - 2),
                     frame->clients[i].y - 15, (float) width + 4, 30 };
      if (!isnan (frame->clients[i].x))
        quo_labeler_block (self->labeler, &box);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    {
      double x, y;
      quo_network_node_at (frame, i, &x, &y);
      if (!is_in_sight (frame, x, y))
        continue;
      QuoNodeState state = quo_network_state (frame, i);
      if (quo_rumor_has_outer_names (frame))
        ask_for_name (frame, i, &state);
      if (frame->radius >= QUO_NETWORK_FULL_RADIUS || (state.is_stale && frame->has_names))
        ask_for_role (frame, i, &state, x, y);
    }
}

/* Draws every node in sight as a circle with its name. */
void
quo_network_draw_nodes (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      double x, y;
      quo_network_node_at (frame, i, &x, &y);
      if (!is_in_sight (frame, x, y))
        continue;
      QuoNodeState state = quo_network_state (frame, i);
      g_autoptr(GString) title = g_string_new (NULL);
      quo_network_describe_node (frame, i, &state, title);
      quo_scene_begin_group (frame->scene, QUO_STYLE_NODE,
                             quo_thing_id (QUO_THING_PARTICIPANT, i), title->str);
      if (self->rumor != NULL)
        quo_rumor_draw_disc (frame, i, &state, quo_glyph_point (x, y));
      else
        quo_network_draw_disc (frame, i, &state, quo_glyph_point (x, y));
      draw_sign (frame, &state, x, y);
      quo_scene_end_group (frame->scene);
    }
}

/* The latest operation that the client began, or QUO_NO_EVENT. */
guint32
quo_network_latest_operation (const QuoNetworkFrame *frame,
                  guint                  participant)
{
  QuoTraceIndex *index = frame->self->index;
  guint n, n_all;
  const guint32 *invokes = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n_all);

  n = quo_trace_index_marks_until (index, QUO_EVENT_INVOKE, frame->time);
  for (guint i = n; i > 0 && n - i < LOOK_BACK; i--)
    if (quo_trace_node (frame->self->trace, invokes[i - 1]) == participant)
      return invokes[i - 1];
  return QUO_NO_EVENT;
}

/* Returns the message that has ended an operation, or QUO_NO_EVENT. */
guint32
quo_network_find_reply (const QuoNetworkFrame *frame,
                        guint32                invoke)
{
  QuoTraceCall call;

  return quo_trace_call (frame->self->index, invoke, &call) && call.ended <= frame->time &&
         call.reply != QUO_NO_EVENT ? quo_trace_cause (frame->self->trace, call.reply) : QUO_NO_EVENT;
}

/* Returns the node that has answered the client's latest operation, or else the one that it has
 * asked last, or else its own. */
guint
quo_network_find_server (const QuoNetworkFrame *frame,
                         guint                  client)
{
  QuoNetworkView *self = frame->self;
  QuoTrace *trace = self->trace;
  guint32 invoke = quo_network_latest_operation (frame, self->n_nodes + client);
  guint32 now = quo_trace_find (trace, frame->time);
  guint server = self->config->clients[client].home;

  if (invoke == QUO_NO_EVENT)
    return server;

  guint32 end = quo_trace_peer (trace, invoke);
  guint32 reply = quo_network_find_reply (frame, invoke);

  if (reply != QUO_NO_EVENT)
    return quo_trace_node (trace, reply) < self->n_nodes ? quo_trace_node (trace, reply) : server;
  for (guint32 i = invoke; i < MIN (end, now) && i - invoke < REQUESTS_REACH; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND &&
        quo_trace_node (trace, i) == self->n_nodes + client)
      {
        QuoEvent request;

        quo_trace_read (trace, i, &request);
        server = request.to < self->n_nodes ? request.to : server;
      }
  return server;
}

/* Describes an operation, as in "read x → 1". The first @ret_length bytes are a shorter form
 * for little room, and the outcome begins at @ret_outcome. */
QuoStyle
quo_network_describe_operation (QuoNetworkFrame *frame,
                    guint32          invoke,
                    GString         *out,
                    gsize           *ret_outcome,
                    gsize           *ret_length)
{
  QuoTrace *trace = frame->self->trace;
  QuoEvent event;

  quo_trace_read (trace, invoke, &event);
  quo_describe_event (trace, &event, out);
  QuoTraceCall call;
  if (!quo_trace_call (frame->self->index, invoke, &call) || call.ended > frame->time)
    {
      g_string_append (out, " …");
      *ret_length = out->len;
      return QUO_STYLE_INFO;
    }
  /* A compare-and-set already has an arrow between its two values. */
  if (call.kind == QUO_OP_CAS)
    g_string_append (out, C_ ("after a name", ": "));
  else
    g_string_append (out, quo_text_is_right_to_left (out->str) ? QUO_RIGHT_TO_LEFT_MARK " ← "
                                                               : " → ");
  *ret_outcome = out->len;
  if (call.status == QUO_STATUS_OK && call.kind != QUO_OP_WRITE && call.kind != QUO_OP_CAS &&
      call.result != 0)
    quo_describe_result (trace, call.result, call.kind == QUO_OP_READ, out);
  else if (call.status == QUO_STATUS_OK && call.kind == QUO_OP_READ)
    g_string_append (out, _("(empty)"));
  else
    g_string_append (out, quo_declared_name (quo_status_names[call.status]));
  *ret_length = out->len;
  QuoEvent fallback;
  if (quo_read_fallback (trace, call.end, &fallback))
    {
      g_string_append (out, " (");
      quo_describe_fallback (trace, &fallback, out);
      g_string_append_c (out, ')');
      return QUO_STYLE_WARN;
    }
  const QuoProblem *problem = frame->view->content.problems != NULL &&
                              quo_view_shows (frame->view, QUO_FIGURE_VERDICT)
    ? quo_problems_answer (frame->view->content.problems, invoke) : NULL;
  if (problem != NULL)
    {
      if (quo_problem_style (problem) == QUO_STYLE_BAD)
        g_string_append_printf (out, " ✕ %s", problem->is_warning ? problem->mark : problem->title);
      else
        g_string_append_printf (out, " (%s)", problem->mark);
      return quo_problem_style (problem);
    }
  return call.status == QUO_STATUS_OK ? QUO_STYLE_GOOD : QUO_STYLE_WARN;
}

/* Returns the width of the box for the client's latest operation, px; 0 if it has none. */
double
quo_network_operation_width (QuoNetworkFrame *frame,
                             guint            client)
{
  guint32 invoke = quo_network_latest_operation (frame, frame->self->n_nodes + client);
  g_autoptr(GString) text = g_string_new (NULL);
  gsize outcome, length;

  if (invoke == QUO_NO_EVENT)
    return 0;
  quo_network_describe_operation (frame, invoke, text, &outcome, &length);
  return quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, text->str) + 18;
}

/* Finds a free box of @width px for the operation of a client that stands at @at. */
gboolean
quo_network_find_room (const QuoNetworkFrame *frame,
                       guint                  client,
                       QuoPoint               at,
                       double                 width,
                       QuoBox                *ret_box)
{
  double half = frame->client_width[client] / 2;
  double lefts[] = { at.x - width / 2, at.x - half, at.x + half - width };

  for (guint i = 0; i < 2 + 2 * G_N_ELEMENTS (lefts); i++)
    {
      if (i < 2)
        *ret_box = quo_glyph_box (i == 0 ? at.x + half + 8 : at.x - half - 8 - width, at.y - 12,
                                  width, 24);
      else
        *ret_box = quo_glyph_box (lefts[i / 2 - 1], at.y - 12 + (i % 2 == 0 ? -30 : 30), width, 24);
      if (quo_labeler_is_free (frame->self->labeler, ret_box) &&
          quo_network_trespass (frame, client, *ret_box) <= 0)
        return TRUE;
    }

  return FALSE;
}

static gboolean
find_room (QuoNetworkFrame *frame,
           guint            client,
           const char      *text,
           QuoBox          *ret_box)
{
  return quo_network_find_room (frame, client, frame->clients[client],
                                quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, text) + 18,
                                ret_box);
}

/* Finds room for @text with @remark on a second line. */
static gboolean
find_room_for_two (QuoNetworkFrame *frame,
                   guint            client,
                   const char      *text,
                   const char      *remark,
                   QuoBox          *ret_box)
{
  double width = 18 + MAX (quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, text),
                           quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, remark));
  double half = frame->client_width[client] / 2, height = 24 + REMARK_HEIGHT;
  QuoPoint at = frame->clients[client];
  double lefts[] = { at.x + half + 8, at.x - half - 8 - width, at.x - width / 2, at.x - half,
                     at.x + half - width };
  double tops[] = { at.y - height / 2, at.y - 18 - height, at.y + 18 };

  for (guint k = 0; k < G_N_ELEMENTS (tops); k++)
    for (guint i = k == 0 ? 0 : 2; i < (k == 0 ? 2 : G_N_ELEMENTS (lefts)); i++)
      {
        *ret_box = quo_glyph_box (lefts[i], tops[k], width, height);
        if (quo_labeler_is_free (frame->self->labeler, ret_box) &&
            quo_network_trespass (frame, client, *ret_box) <= 0)
          return TRUE;
      }
  return FALSE;
}

/* An operation has the tint of the value that it writes or has returned. */
static guint
operation_tint (QuoNetworkFrame *frame,
                guint            client,
                guint32          invoke)
{
  QuoTraceCall call;

  if (!quo_trace_call (frame->self->index, invoke, &call))
    return quo_writers_client_tint (frame->self->writers, client);
  return call.kind == QUO_OP_READ && call.ended > frame->time
           ? QUO_TINT_NEUTRAL : quo_writers_call_tint (frame->self->writers, &call);
}

static void
draw_operation (QuoNetworkFrame *frame,
                guint            client,
                guint32          invoke)
{
  g_autoptr(GString) text = g_string_new (NULL);
  gsize outcome = 0, length = 0;
  QuoStyle style = quo_network_describe_operation (frame, invoke, text, &outcome, &length);
  g_autofree char *shorter = g_strndup (text->str, length);
  const char *forms[] = { text->str, shorter, shorter + outcome };
  const char *shown = NULL, *remark = length < text->len ? text->str + length + 1 : NULL;
  gboolean has_two_lines = FALSE;
  QuoBox box;

  for (guint i = 0; i < G_N_ELEMENTS (forms) && shown == NULL; i++)
    {
      has_two_lines = i == 1 && remark != NULL &&
                      find_room_for_two (frame, client, shorter, remark, &box);
      if (has_two_lines || find_room (frame, client, forms[i], &box))
        shown = forms[i];
    }
  if (shown != text->str && !has_two_lines)
    {
      g_autofree char *omission
        = g_strdup_printf (_("There is no room for “%s”."),
                           shown == shorter && remark != NULL ? remark : text->str);

      quo_network_omit (frame, omission);
    }
  if (shown == NULL)
    return;
  guint64 id = quo_thing_id (QUO_THING_EVENT, invoke);
  gboolean is_pending = style == QUO_STYLE_INFO, is_plain = is_pending || style == QUO_STYLE_GOOD;
  guint tint = is_plain ? operation_tint (frame, client, invoke) : QUO_TINT_NEUTRAL;
  style = is_plain ? QUO_STYLE_CLIENT : style;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = style, .tint = tint, .id = id, .title = text->str,
                                    .paint = is_pending ? QUO_PAINT_AUTO : QUO_PAINT_SOFT,
                                    .dash = is_pending ? QUO_DASH_DASHED : QUO_DASH_DEFAULT),
                           box.x, box.y, box.width, box.height, 4);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = style, .tint = tint, .font = QUO_FONT_SMALL_STRONG,
                               .id = id),
                      box.x + 9, box.y + 16, shown);
  if (has_two_lines)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = style, .font = QUO_FONT_SMALL_STRONG, .id = id),
                        box.x + 9, box.y + 16 + REMARK_HEIGHT, remark);
  quo_labeler_block (frame->self->labeler, &box);
}

/* Draws every client as a pill near its node, with what it is doing. */
void
quo_network_draw_clients (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;
  char buffer[32];

  if (frame->clients == NULL)
    return;
  for (guint i = 0; i < self->n_clients; i++)
    {
      if (isnan (frame->clients[i].x))
        continue;
      double x = frame->clients[i].x, y = frame->clients[i].y;
      double width = frame->client_width[i], home_x, home_y;
      const char *label = quo_trace_label (self->trace, self->n_nodes + i, buffer);
      quo_network_node_at (frame, quo_network_find_server (frame, i), &home_x, &home_y);
      if (frame->view->content.hides_future
          && quo_network_latest_operation (frame, self->n_nodes + i) == QUO_NO_EVENT)
        continue;

      quo_scene_add_line (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_LINK, .dash = QUO_DASH_DOTTED),
                          x, y, home_x, home_y);
      guint tint = quo_writers_client_tint (self->writers, i);
      quo_scene_begin_group (frame->scene, QUO_STYLE_CLIENT,
                             quo_thing_id (QUO_THING_PARTICIPANT, self->n_nodes + i),
                             label);
      quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_CLIENT, .tint = tint),
                               x - width / 2, y - PILL_HEIGHT / 2, width, PILL_HEIGHT,
                               PILL_HEIGHT / 2);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .tint = tint,
                                   .align = QUO_ALIGN_MIDDLE),
                          x, y + 4.5, label);
      quo_scene_end_group (frame->scene);
    }
  for (guint i = 0; i < self->n_clients; i++)
    {
      guint32 invoke = isnan (frame->clients[i].x)
                         ? QUO_NO_EVENT : quo_network_latest_operation (frame, self->n_nodes + i);
      if (invoke != QUO_NO_EVENT && (!quo_view_is_filtered (frame->view) ||
                                     quo_find_matches_whole (frame->view->content.find, invoke)))
        draw_operation (frame, i, invoke);
    }
}

char *
quo_network_describe_violation (const QuoNetworkFrame *frame,
                                const QuoEvent        *event)
{
  const char *id = frame->palette->declaration->invariants[event->what].id;
  char time[QUO_AXIS_TEXT];

  quo_axis_format (event->time, QUO_MILLISECOND, event->time, time);
  return g_strdup_printf (_("%s violated at %s"), quo_invariant_name (id), time);
}

/* Tells when an invariant was broken, and rings the node for a while. */
static void
draw_violation (QuoNetworkFrame *frame,
                guint32          index,
                guint            nth)
{
  QuoNetworkView *self = frame->self;
  QuoEvent event;
  double x, y;

  quo_trace_read (self->trace, index, &event);
  g_autofree char *text = quo_network_describe_violation (frame, &event);
  QuoLabel label = { .text = text, .style = QUO_STYLE_BAD,
                     .font = QUO_FONT_SMALL_STRONG,
                     .id = quo_thing_id (QUO_THING_EVENT, index) };
  float top = 10 + 20 * (float) nth;
  double width = quo_metrics_get_width (self->metrics, label.font, 0, text);
  QuoLabelSpot spots[] = {
    { 12, top }, { (float) (frame->view->viewport.width - width - 14), top },
    { 12, (float) frame->view->viewport.height - 60 - top },
  };
  if (!quo_labels_try (frame->self->labels, &label, spots, G_N_ELEMENTS (spots)))
    quo_network_omit (frame, _("There is no room for the label of a violation."));
  /* A client has only noticed it. The ring belongs to the node that answered. */
  if (event.node >= quo_trace_n_nodes (self->trace) && event.cause != QUO_NO_EVENT &&
      quo_trace_kind (self->trace, event.cause) == QUO_EVENT_DELIVER)
    event.node = quo_trace_node (self->trace, quo_trace_cause (self->trace, event.cause));
  if (event.node == G_MAXUINT || !quo_network_at (frame, event.node, &x, &y) ||
      frame->time - event.time > 10 * quo_trace_index_typical_flight (self->index))
    return;
  quo_scene_add_ellipse (frame->scene,
                         QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_STROKE,
                                  .width = 2.5f, .id = label.id, .title = text),
                         x, y, frame->radius + 10, frame->radius + 10);
}

/* Says which invariants do not hold any more, the latest first. */
void
quo_network_draw_violations (QuoNetworkFrame *frame)
{
  QuoTraceIndex *index = frame->self->index;
  guint n_all, n_drawn = 0;
  const guint32 *marks = quo_trace_index_marks (index, QUO_EVENT_VIOLATION, &n_all);
  guint n = quo_trace_index_marks_until (index, QUO_EVENT_VIOLATION, frame->time);

  if (frame->view->viewport.width < 260)
    return;
  for (guint i = n; i > 0 && n_drawn < VIOLATIONS_MAX; i--)
    draw_violation (frame, marks[i - 1], n_drawn++);
}
