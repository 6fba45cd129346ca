/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The clients among cards, with the outcomes of their latest operations. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/gettext.h"
#include "diagram/shared/lanes/choice.h"
#include "trace/lookup.h"
#include "trace/text/result-words.h"

#include <math.h>

#define AWAY_MAX  5    /* units between a person and their outcome */
#define LOOK_BACK 4096 /* operations that are searched for a write */

/* Returns how many updates of the key were invoked between @read and that of its result. A value that
 * nobody wrote is initial, and so older than all of them. An append counts if the result lacks it. */
static guint
count_newer (QuoDeck *self, const QuoTraceCall *read)
{
  guint n = 0, n_newer = 0;
  const guint32 *invokes = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n);
  QuoTrace *trace = self->network->trace;
  g_auto (GStrv) elements = g_strsplit (quo_trace_name (trace, read->result), ",", -1);
  QuoTraceCall write;

  n = quo_count_before (invokes, n, sizeof (guint32), read->call);
  for (guint i = n; i > 0 && n - i < LOOK_BACK; i--)
    {
      quo_trace_call (self->network->index, invokes[i - 1], &write);
      if (write.kind == QUO_OP_READ || write.key != read->key)
        continue;
      if (write.argument == read->result)
        break;
      if (write.kind != QUO_OP_APPEND
          || !g_strv_contains ((const char **) elements, quo_trace_name (trace, write.argument)))
        n_newer++;
    }
  return n_newer;
}

/* Returns the latest operation that has written the value of @item, or QUO_NO_EVENT. */
guint32
quo_deck_find_write (QuoDeck *self, const QuoCardItem *item)
{
  guint n = 0;
  const guint32 *invokes = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n);
  QuoTraceCall write;

  n = quo_count_before (invokes, n, sizeof (guint32), self->now);
  for (guint i = n; i > 0 && n - i < LOOK_BACK; i--)
    {
      quo_trace_call (self->network->index, invokes[i - 1], &write);
      if (write.kind == QUO_OP_WRITE
          && g_str_equal (quo_trace_name (self->network->trace, write.argument), item->value)
          && g_str_equal (quo_trace_name (self->network->trace, write.key), item->key))
        return write.call;
    }
  return QUO_NO_EVENT;
}

/* Adds what is wrong with an operation that has returned, or that its answer is a fallback.
 * Returns whether there is such a thing. */
gboolean
quo_deck_judge (QuoDeck *self, guint32 invoke, QuoPhrase *phrase)
{
  const QuoView *view = self->view;
  QuoTrace *trace = self->network->trace;
  const QuoProblem *problem
    = view->content.problems != NULL && quo_view_shows (view, QUO_FIGURE_VERDICT)
        ? quo_problems_answer (view->content.problems, invoke)
        : NULL;
  QuoTraceCall call;
  QuoEvent fallback;

  quo_trace_call (self->network->index, invoke, &call);
  if (call.end >= self->now)
    return FALSE;
  if (quo_read_fallback (trace, call.end, &fallback))
    {
      g_autoptr (GString) text = g_string_new (NULL);

      quo_describe_fallback (trace, &fallback, text);
      quo_phrase_add (phrase, QUO_CHIP_TEXT, quo_deck_printf (self, "(%s)", text->str),
                      quo_deck_small (self));
      return TRUE;
    }
  if (problem == NULL || quo_choose_severity (problem) == 0
      || (self->is_lesson && view->content.staging->is_question))
    return FALSE;

  gboolean is_stale = call.kind == QUO_OP_READ && count_newer (self, &call) > 0;
  const char *word = is_stale ? _ ("stale") : _ ("wrong");
  gboolean is_wrong = quo_choose_severity (problem) == QUO_STYLE_BAD;

  quo_phrase_add (phrase, is_wrong ? QUO_CHIP_BAD : QUO_CHIP_PERSON,
                  !is_wrong || (problem->is_warning && !self->is_lesson) ? problem->mark : word,
                  quo_deck_small (self))
    ->chip.title
    = problem->text;
  return TRUE;
}

void
quo_deck_draw_person (QuoDeck *self, guint who)
{
  double unit = self->seating.unit;
  QuoBox box = self->seating.boxes[who];
  gboolean is_in_band = box.height <= 2 * QUO_BAND_RADIUS;
  double radius = is_in_band ? QUO_BAND_RADIUS : QUO_PERSON_RADIUS * unit;
  QuoPoint at = self->seating.centers[who];
  char buffer[32];
  g_autofree char *text
    = quo_room_fit_name (self->scene,
                         QUO_PEN (.font = QUO_FONT_STRONG, .size = (float) (1.1 * unit)),
                         self->network->trace, who, box.width - (is_in_band ? 2 * radius + 4 : 0));
  QuoChip name = { .kind = QUO_CHIP_PERSON,
                   .size = 1.1 * unit,
                   .text = text,
                   .tint = quo_writers_client_tint (self->network->writers, who - self->n_nodes),
                   .opacity = quo_deck_opacity (self, who) };

  quo_scene_begin_group (self->scene, QUO_STYLE_CLIENT, quo_thing_id (QUO_THING_PARTICIPANT, who),
                         quo_trace_label (self->network->trace, who, buffer));
  quo_chip_draw_person (self->scene, QUO_PEN (.tint = name.tint, .opacity = name.opacity), at,
                        radius);
  if (is_in_band)
    quo_chip_draw (&name, self->scene, box.x, at.y);
  else
    quo_chip_draw (&name, self->scene, at.x - quo_chip_width (&name, self->network->metrics) / 2,
                   at.y + (quo_box_center (box).y < at.y ? -1 : 1) * (radius + unit));
  quo_scene_end_group (self->scene);
}

static const char *
past_tense (guint op)
{
  if (op == QUO_OP_READ)
    return C_ ("past tense", "read");
  if (op == QUO_OP_WRITE || op == QUO_OP_CAS)
    return _ ("wrote");
  if (op == QUO_OP_ADD || op == QUO_OP_APPEND)
    return _ ("added");
  return op == QUO_OP_REMOVE ? _ ("removed") : _ ("done");
}

/* Describes an operation by its outcome: "wrote" and a value, or "timed out". */
static void
describe_outcome (QuoDeck *self, const QuoTraceCall *call, QuoPhrase *phrase)
{
  QuoTrace *trace = self->network->trace;
  double size = quo_deck_small (self);
  gboolean is_read = call->kind == QUO_OP_READ,
           is_write = call->kind == QUO_OP_WRITE || call->kind == QUO_OP_CAS;
  gboolean is_add
    = call->kind == QUO_OP_ADD || call->kind == QUO_OP_APPEND || call->kind == QUO_OP_REMOVE;

  if (call->end >= self->now || call->status != QUO_STATUS_OK)
    {
      quo_phrase_add (phrase, QUO_CHIP_TEXT,
                      call->end >= self->now               ? C_ ("client", "waiting")
                      : call->status == QUO_STATUS_UNKNOWN ? _ ("outcome unknown")
                                                           : _ ("failed"),
                      size);
      return;
    }

  QuoCardItem item
    = { .key = quo_trace_name (trace, call->key),
        .origin = QUO_NO_NODE,
        .value = quo_trace_name (trace, is_write || is_add ? call->argument : call->result) };

  item.text = *item.value != '\0' ? item.value : C_ ("stored value", "no value");
  if (!is_read && !is_write && !is_add && call->result != 0)
    item.text = quo_result_words (trace, call->result);
  if (call->kind == QUO_OP_REMOVE && *item.value == '\0')
    item.text = item.key;
  if (self->keys->len > 1 && (is_read || is_write))
    item.text = quo_deck_printf (self, "%s = %s", item.key, item.text);
  phrase->is_sentence = TRUE;
  quo_phrase_add (phrase, QUO_CHIP_TEXT, past_tense (call->kind), size);
  if (is_read || is_write || is_add)
    quo_deck_add_value (self, phrase, &item, size);
  if (is_read && (self->banded >> call->client & 1) != 0 && count_newer (self, call) == 0)
    quo_phrase_add (phrase, QUO_CHIP_GOOD, C_ ("result of a read", "latest"), size);
}

/* Whether an operation has ended and is not what the step is about. */
static gboolean
is_over (QuoDeck *self, const QuoTraceCall *call)
{
  return self->is_lesson && call->end < self->now
           ? quo_relevance_level (self->levels, call->call) != QUO_LEVEL_SUBJECT
           : call->end < self->first;
}

/* Shows what a client that falls back on its cache has cached for @key. */
static void
label_cache (QuoDeck *self, guint who, gint64 key)
{
  guint n = 0;
  const guint32 *invokes = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n);
  const QuoClientConfig *config = &self->network->config->clients[who - self->n_nodes];
  QuoPhrase phrase = { .n = 0 };
  QuoTraceCall call;

  n = quo_count_before (invokes, n, sizeof (guint32), self->now);
  for (guint i = n; config->fallback == QUO_FALLBACK_CACHE && i > 0 && n - i < LOOK_BACK; i--)
    {
      quo_trace_call (self->network->index, invokes[i - 1], &call);
      if (call.client != who || call.key != key || call.end >= self->now
          || call.status != QUO_STATUS_OK || (config->ignores_session && call.kind != QUO_OP_READ))
        continue;
      /* Any other update empties the cache. */
      if (call.kind != QUO_OP_READ && call.kind != QUO_OP_WRITE && call.kind != QUO_OP_CAS)
        return;
      describe_outcome (self, &call, &phrase);
      phrase.n = 2;
      phrase.at[0].chip.text = _ ("cached");
      quo_deck_put_beside (self, &phrase, self->seating.boxes[who], (QuoPoint){ 0, -1 },
                           quo_deck_opacity (self, who));
      return;
    }
}

static gboolean
put_near (QuoDeck *self, const QuoPhrase *phrase, QuoBox box, QuoPoint side, float opacity)
{
  for (guint away = 0; away <= AWAY_MAX; away++)
    if (quo_deck_put_beside (self, phrase, quo_box_grow (box, away * self->seating.unit), side,
                             opacity))
      return TRUE;
  return FALSE;
}

/* Draws an outcome and its verdict near @box. The value is cut only if it fits nowhere. */
static gboolean
put_outcome (QuoDeck *self,
             const QuoPhrase *outcome,
             const QuoPhrase *verdict,
             QuoBox box,
             QuoPoint side,
             float opacity)
{
  /* In units. The first is no limit. */
  static const double widths[] = { INFINITY, 20, 15, 10 };
  gboolean may_grow
    = self->surveyed.still >= 0 && quo_deck_phrase_box (self, outcome).width < self->seated.width;

  for (guint i = 0; i < (may_grow ? 1 : G_N_ELEMENTS (widths)); i++)
    {
      QuoPhrase phrase = *outcome;

      quo_phrase_fit (&phrase, self->network->metrics, widths[i] * self->seating.unit, FALSE);
      if (verdict->n > 0)
        phrase.at[phrase.n++] = verdict->at[0];
      if (put_near (self, &phrase, box, side, opacity)
          || (i == 0 && quo_deck_break_phrase (self, &phrase)
              && put_near (self, &phrase, box, side, opacity)))
        return TRUE;
    }
  return FALSE;
}

/* Says how a person's latest operation stands, unless its arrows or the strip do. */
void
quo_deck_label_person (QuoDeck *self, guint who)
{
  guint32 invoke = quo_network_latest_operation (self->frame, who);
  g_autoptr (GString) title = g_string_new (NULL);
  QuoPhrase phrase = { .n = 0 }, verdict = { .n = 0 };
  gboolean is_banded = (self->banded >> who & 1) != 0;
  gsize outcome = 0, length = 0;
  QuoTraceCall call;

  if (invoke == QUO_NO_EVENT
      || (quo_view_is_filtered (self->view)
          && !quo_find_matches_whole (self->view->content.find, invoke)))
    return;
  quo_trace_call (self->network->index, invoke, &call);
  if (self->is_lesson)
    label_cache (self, who, call.key);
  if ((self->answered >> who & 1) != 0
      || (call.end >= self->now && (self->travelling >> who & 1) != 0))
    return;

  gboolean is_past = !is_banded && is_over (self, &call);

  if (self->is_lesson && !is_banded
      && (is_past ? self->view->content.staging->has_strip
                  : call.end >= self->now && self->view->interaction.time < self->view->content.to))
    return;
  describe_outcome (self, &call, &phrase);
  if (!self->is_lesson || !is_past)
    quo_deck_judge (self, invoke, &verdict);
  quo_network_describe_operation (self->frame, invoke, title, &outcome, &length);
  quo_scene_begin_group (self->scene, QUO_STYLE_CLIENT, quo_thing_id (QUO_THING_EVENT, invoke),
                         title->str);

  QuoBox box = self->seating.boxes[who];
  float opacity = is_banded ? 1 : quo_deck_opacity (self, who),
        dx = self->seating.centers[who].x - self->seating.centers[self->anchors[who]].x;
  QuoPoint side = dx * dx > box.width * box.width * 4
                    ? (QuoPoint){ 0, 1 }
                    : (QuoPoint){ (box.x < self->seated.width / 2) == is_banded ? 1 : -1, 0 };

  if (self->surveyed.is_narrow)
    side = (QuoPoint){ 1, 0 };
  /* If there is no room for both, the verdict matters most. */
  if (!put_outcome (self, &phrase, &verdict, box, side, opacity)
      && (verdict.n == 0 || !quo_deck_put_beside (self, &verdict, box, side, opacity))
      && (call.end >= self->first || !self->has_step))
    quo_network_omit (self->frame,
                      quo_deck_printf (self, _ ("There is no room for “%s”."), title->str));
  quo_scene_end_group (self->scene);
}
