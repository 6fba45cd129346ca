/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Clients in a presentation: a name, a value, and whether it is right. */

#include "diagram/network/network-private.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define BOX_HEIGHT 36.0
#define LOOK_BACK  4096 /* operations that are looked through for a value */

/* "x = 1", as far as the client knows. */
static char *
told_value (QuoNetworkFrame *frame,
            const QuoEvent  *invoke,
            const QuoEvent  *back)
{
  QuoTrace *trace = frame->self->trace;
  g_autoptr(GString) text = g_string_new (NULL);
  gint64 value = invoke->what == QUO_OP_READ && back != NULL ? back->values[1]
                                                             : invoke->values[2];

  quo_describe_name (trace, invoke->values[1], text);
  if (invoke->what == QUO_OP_READ && (back == NULL || back->what != QUO_STATUS_OK))
    g_string_append (text, " = ?");
  else if (value != 0 || invoke->what == QUO_OP_READ)
    {
      g_string_append (text, " = ");
      gsize length = text->len;
      quo_describe_name (trace, value, text);
      if (text->len == length)
        g_string_append (text, "–");
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* Where "key = value" is too long, the value matters more than the key. */
static char *
fit_value (QuoMetrics *metrics,
           const char *text,
           double      width)
{
  const char *sign = strstr (text, " = ");

  if (sign != NULL && quo_metrics_get_width (metrics, QUO_FONT_STRONG, 0, text) > width)
    text = sign + strlen (" = ");
  return quo_metrics_fit (metrics, QUO_FONT_STRONG, 0, text, width);
}

/* Whether a wrong answer is merely old: it is the initial value, or was once written. */
static gboolean
was_right_once (QuoNetworkFrame *frame,
                const QuoEvent  *asked,
                gint64           value)
{
  QuoTraceIndex *index = frame->self->index;
  guint n_all;
  const guint32 *invokes = quo_trace_index_marks (index, QUO_EVENT_INVOKE, &n_all);
  guint n = quo_trace_index_marks_until (index, QUO_EVENT_INVOKE, frame->time);
  QuoEvent write;

  for (guint i = n; value != 0 && i > 0 && n - i < LOOK_BACK; i--)
    {
      quo_trace_read (frame->self->trace, invokes[i - 1], &write);
      if (write.what != QUO_OP_READ && write.values[1] == asked->values[1]
          && write.values[2] == value)
        return TRUE;
    }
  return value == 0;
}

/* A sign and a word: how it went. */
static char *
told_mark (QuoNetworkFrame *frame,
           guint32          invoke,
           const QuoEvent  *asked,
           const QuoEvent  *back,
           QuoStyle        *ret_style)
{
  const QuoProblem *problem = frame->view->problems != NULL
    ? quo_problems_answer (frame->view->problems, invoke) : NULL;

  *ret_style = QUO_STYLE_INFO;
  if (back == NULL)
    return g_strdup (_("… waiting"));
  *ret_style = problem != NULL ? quo_problem_style (problem) : QUO_STYLE_BAD;
  if (*ret_style == QUO_STYLE_WARN)
    return g_strdup (_("! stale"));
  if (problem != NULL)
    return g_strdup (asked->what == QUO_OP_READ
                     && was_right_once (frame, asked, back->values[1]) ? _("✕ stale")
                                                                       : _("✕ wrong"));
  *ret_style = QUO_STYLE_WARN;
  if (back->what == QUO_STATUS_FAILED)
    return g_strdup (_("✕ failed"));
  if (back->what != QUO_STATUS_OK)
    return g_strdup (_("? no reply"));
  *ret_style = QUO_STYLE_GOOD;
  return g_strdup (asked->what == QUO_OP_READ ? _("✓ read") : _("✓ written"));
}

/* An update has the tint of its client, and a read that of the value that it has returned. */
guint
quo_network_operation_tint (QuoNetworkFrame *frame,
                            guint            client,
                            guint32          invoke)
{
  QuoTrace *trace = frame->self->trace;
  QuoEvent call, end;

  quo_trace_read (trace, invoke, &call);
  if (call.what != QUO_OP_READ)
    return quo_writers_client_tint (frame->self->writers, client);
  if (call.peer == QUO_NO_EVENT || quo_trace_time (trace, call.peer) > frame->time)
    return QUO_TINT_NEUTRAL;
  quo_trace_read (trace, call.peer, &end);
  return quo_writers_trace_tint (frame->self->writers, call.values[1], end.values[1]);
}

/**
 * quo_network_present_client:
 * @invoke: its latest operation, or %QUO_NO_EVENT
 *
 * Draws a client as what it was told last, with its name above.
 */
void
quo_network_present_client (QuoNetworkFrame *frame,
                            guint            client,
                            guint32          invoke)
{
  QuoNetworkView *self = frame->self;
  QuoTrace *trace = self->trace;
  double x = frame->clients[client].x, y = frame->clients[client].y;
  double width = frame->client_width[client];
  char buffer[32];
  QuoEvent asked, back;
  QuoStyle style;

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                               .tint = quo_writers_client_tint (self->writers, client),
                               .align = QUO_ALIGN_MIDDLE),
                      x, y - BOX_HEIGHT / 2 - 4,
                      quo_trace_label (trace, self->n_nodes + client, buffer));
  if (invoke == QUO_NO_EVENT)
    {
      quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_CLIENT),
                               x - 18, y - BOX_HEIGHT / 2, 36, 14, 7);
      return;
    }
  guint32 end = quo_trace_peer (trace, invoke);
  gboolean is_over = end != QUO_NO_EVENT && quo_trace_time (trace, end) <= frame->time;
  quo_trace_read (trace, invoke, &asked);
  if (is_over)
    quo_trace_read (trace, end, &back);
  g_autofree char *value = told_value (frame, &asked, is_over ? &back : NULL);
  g_autofree char *mark = told_mark (frame, invoke, &asked, is_over ? &back : NULL,
                                     &style);
  g_autofree char *fitted = fit_value (self->metrics, value, width - 6);
  guint64 id = quo_thing_id (QUO_THING_EVENT, invoke);
  /* Green for a success, or blue for waiting, could be taken for another writer's colour. */
  gboolean is_ok = style == QUO_STYLE_GOOD || style == QUO_STYLE_INFO;
  guint tint = is_ok ? quo_network_operation_tint (frame, client, invoke) : QUO_TINT_NEUTRAL;
  QuoStyle card = is_ok ? QUO_STYLE_CLIENT : style;
  style = is_ok ? QUO_STYLE_TEXT : style;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = card, .tint = tint, .paint = QUO_PAINT_SOFT, .id = id,
                                    .title = value),
                           x - width / 2, y - BOX_HEIGHT / 2, width, BOX_HEIGHT, 5);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = card, .tint = tint, .paint = QUO_PAINT_STROKE,
                                    .width = 1.6f, .id = id),
                           x - width / 2, y - BOX_HEIGHT / 2, width, BOX_HEIGHT, 5);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = style, .font = QUO_FONT_STRONG, .id = id,
                               .tint = tint, .align = QUO_ALIGN_MIDDLE),
                      x, y - 3, fitted);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = style, .font = QUO_FONT_SMALL_STRONG, .id = id,
                               .tint = tint, .align = QUO_ALIGN_MIDDLE),
                      x, y + 12, mark);
}
