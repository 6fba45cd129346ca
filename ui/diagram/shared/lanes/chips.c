/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/chips.h"

#include "base/each.h"
#include "diagram/shared/lanes/text.h"
#include "story/figure/story.h"
#include "trace/lookup.h"
#include "trace/scan.h"

#include <math.h>

#define EVENTS_MAX  100000
#define CHANGES_MAX 1000
#define KEYS_MAX    8    /* with more, a lane begins with only those that change */
#define WORD_SLACK  0.11 /* of its width, by which a chip may grow into the gap between lanes */

/* If a short run has at most this many changes of stored values, each change gets a row. Only a run
 * whose nodes keep changing whom they suspect or follow has more, and it repeats itself. */
#define SUBJECTS_MAX 120

/* Takes @text. */
static const char *
keep (QuoChips *self, char *text)
{
  g_autofree char *owned = text;

  return g_string_chunk_insert_const (self->texts, owned);
}

/* @chip has its event, node, key and wait. */
static void
add_chip (QuoChips *self,
          GArray *chips,
          QuoLaneChip chip,
          QuoStoredKind kind,
          const QuoItems *items)
{
  chip.n = quo_choose_values (&self->wording, kind, chip.key, items, chip.whole);
  g_array_append_val (chips, chip);
}

/* Returns the wait of the latest pending value at the node and key of @place. */
static QuoValueWait
find_last_wait (const GArray *chips, const QuoLaneChip *place)
{
  for (guint i = chips->len; i-- > 0;)
    {
      const QuoLaneChip *chip = &g_array_index (chips, QuoLaneChip, i);

      if (chip->node == place->node && chip->whole[0].kind == QUO_STORED_PENDING
          && g_str_equal (chip->key, place->key))
        return chip->wait;
    }
  return (QuoValueWait){ 0 };
}

/* Returns QuoLaneChip.changed for @change, which is one of the values. */
static const char *
describe_changed_rows (QuoChips *self, const QuoValueChange *change)
{
  const QuoValueChange *first = &g_array_index (self->values, QuoValueChange, 0);

  if (!quo_cards_has_records (self->cards, change->now.key))
    return NULL;
  for (const QuoValueChange *next = change; next > first; next--)
    if (next[-1].node == change->node && g_str_equal (next[-1].now.key, change->now.key))
      return quo_choose_changed_rows (&self->wording, change->now.key, &next[-1].now.values,
                                      &change->now.values);
  return NULL;
}

/* Whether @change only empties the memory of a crashed node, whose log has the value. The restart
 * then shows the value again. */
static gboolean
is_kept_in_log (QuoChips *self, const QuoValueChange *change)
{
  gboolean is_crash = change->event != QUO_NO_EVENT
                      && quo_trace_kind (self->trace, change->event) == QUO_EVENT_CRASH;

  if (!is_crash || change->now.values.n > 0
      || quo_declaration_find_use (quo_trace_declaration (self->trace), QUO_USE_COMMIT) < 0)
    return FALSE;

  guint32 restart = change->event;

  do
    restart = quo_trace_next (self->trace, QUO_EVENT_RESTART, restart + 1);
  while (restart != QUO_NO_EVENT && quo_trace_node (self->trace, restart) != change->node);
  quo_each (const QuoValueChange, later, self->values)
    if (later->event == restart && g_str_equal (later->now.key, change->now.key))
      return TRUE;
  return restart == QUO_NO_EVENT;
}

static void
add_chips (QuoChips *self, GArray *chips, const QuoValueChange *change)
{
  QuoLaneChip place = { change->event, change->node, change->now.key };
  /* An aborted value is struck through only if it was drawn. */
  QuoValueWait lost = quo_value_change_is_abort (change) ? find_last_wait (chips, &place)
                                                         : (QuoValueWait){ .is_eventful = TRUE };

  if (is_kept_in_log (self, change))
    return;
  if (quo_datum_awaits_replay (&change->now, self->trace, change->event))
    {
      add_chip (self, chips, place, QUO_STORED_NOTHING,
                &(QuoItems){ .n = 1, .at = { change->now.pending } });
      return;
    }
  if ((change->effects & QUO_VALUE_EXPIRED) != 0)
    {
      add_chip (self, chips, place, QUO_STORED_NOTHING, NULL);
      /* The node keeps the value, so this chip does not replace that of the key. */
      g_array_index (chips, QuoLaneChip, chips->len - 1).key = "";
    }
  if ((change->effects & (QUO_VALUE_STORED | QUO_VALUE_RENEWED)) != 0)
    {
      add_chip (self, chips, place, QUO_STORED_VALUE, &change->now.values);
      if (change->event != QUO_NO_EVENT)
        g_array_index (chips, QuoLaneChip, chips->len - 1).changed
          = describe_changed_rows (self, change);
    }
  if ((change->effects & QUO_VALUE_PENDING) != 0 && change->now.pending.text != NULL)
    {
      place.wait
        = quo_cards_wait (self->cards, self->values, change->node, &change->now, change->end);
      add_chip (self, chips, place, QUO_STORED_PENDING,
                &(QuoItems){ .n = 1, .at = { change->now.pending } });
    }
  place.wait = lost;
  if (change->losers.n > 0)
    add_chip (self, chips, place, QUO_STORED_LOSER, &change->losers);
}

static void
add_data (QuoChips *self, const QuoValueChange *change)
{
  const char *const *keys = quo_cards_keys (self->cards);
  const QuoDatum *now = &change->now;
  guint holders = GPOINTER_TO_UINT (g_hash_table_lookup (self->locks, now->key));
  guint own = 1U << change->node;
  QuoLaneData data = { change->event };
  GHashTableIter iter;
  gpointer value = NULL;

  g_hash_table_insert (self->locks, (gpointer) now->key,
                       GUINT_TO_POINTER (now->is_locked ? holders | own : holders & ~own));
  for (g_hash_table_iter_init (&iter, self->locks); g_hash_table_iter_next (&iter, NULL, &value);)
    data.is_locked |= (GPOINTER_TO_UINT (value) & own) != 0;
  if (now->values.n == 1 && (change->effects & QUO_VALUE_EXPIRED) == 0 && keys[0] != NULL
      && keys[1] == NULL)
    data.tint = quo_writers_item_tint (self->writers, &now->values.at[0]);
  g_array_append_val (self->data->pdata[change->node], data);
}

/* A short run has its values however many heartbeats it takes, unless it still grows with playback. */
static gboolean
is_worth_reading (QuoRun *run)
{
  return quo_run_n_events (run) <= EVENTS_MAX
         || (quo_run_status (run) != QUO_SIM_MORE && quo_run_is_short (run));
}

static guint
count_stored (const GArray *values)
{
  guint n = 0;

  quo_each (const QuoValueChange, change, values)
    n += (change->effects & QUO_VALUE_STORED) != 0;
  return n;
}

/* Reads the changes in the new part of the run. */
void
quo_chips_extend (QuoChips *self)
{
  guint32 length = quo_trace_length (self->trace);
  g_autoptr (GArray) changes = NULL;

  self->width = 0;
  self->has_drawn = FALSE;
  if (self->data->len > 0 && is_worth_reading (self->run))
    {
      self->cards = self->cards != NULL ? self->cards : quo_cards_new (self->run);
      changes = quo_cards_changes (self->cards, NULL, self->n_read, length, CHANGES_MAX);
    }
  self->n_read = length;
  if (changes == NULL || self->steps.events->len + changes->len >= CHANGES_MAX)
    {
      g_ptr_array_set_size (self->data, 0);
      g_array_set_size (self->values, 0);
      g_array_set_size (self->changes, 0);
      g_array_set_size (self->steps.events, 0);
      return;
    }
  self->wording.cards = self->cards;
  g_array_append_vals (self->values, changes->data, changes->len);
  quo_each (const QuoValueChange, change, changes)
    {
      self->wording.shows_stamps |= change->is_by_stamp;
      add_data (self, change);
      g_array_append_val (self->steps.events, change->event);
    }
  /* New changes end the waits of earlier ones. */
  if (changes->len > 0)
    {
      g_array_set_size (self->changes, 0);
      quo_each (const QuoValueChange, change, self->values)
        add_chips (self, self->changes, change);
    }
  self->outcomes = 0;
  for (guint node = 0; node < self->data->len; node++)
    self->outcomes |= quo_chips_show_outcomes (self->run, self->cards, node) ? 1U << node : 0;
  self->steps.are_subject = self->changes->len > 0 && count_stored (self->values) <= SUBJECTS_MAX
                            && quo_run_is_short (self->run);
}

/* The arguments must outlive the result. Without @writers, there are no chips. */
QuoChips *
quo_chips_new (QuoRun *run, QuoWriters *writers)
{
  QuoChips *self = g_new (QuoChips, 1);
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run));

  *self = (QuoChips){
    .run = run,
    .trace = quo_run_trace (run),
    .writers = writers,
    .texts = g_string_chunk_new (1024),
    .end = QUO_NO_EVENT,
    .values = g_array_new (FALSE, FALSE, sizeof (QuoValueChange)),
    .drawn = g_array_new (FALSE, FALSE, sizeof (QuoLaneChip)),
    .changes = g_array_new (FALSE, FALSE, sizeof (QuoLaneChip)),
    .data = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref),
    .locks = g_hash_table_new (g_str_hash, g_str_equal),
    .steps.events = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .initial = g_array_new (FALSE, FALSE, sizeof (QuoLaneChip)),
    .seams = g_array_new (FALSE, TRUE, sizeof (QuoSeam)),
  };
  self->wording = (QuoValueWording){
    NULL, writers, self->texts,
    quo_declaration_find_use (quo_trace_declaration (self->trace), QUO_USE_STORE) >= 0
  };
  self->ellipsis.key = "";
  self->ellipsis.n
    = quo_choose_values (&self->wording, QUO_STORED_SKIPPED, "", NULL, self->ellipsis.whole);
  while (writers != NULL && !quo_trace_declaration (self->trace)->has_free_text
         && n_nodes <= QUO_CHIPS_NODES_MAX && self->data->len < n_nodes)
    g_ptr_array_add (self->data, g_array_new (FALSE, FALSE, sizeof (QuoLaneData)));
  quo_chips_extend (self);
  return self;
}

void
quo_chips_free (QuoChips *self)
{
  g_clear_pointer (&self->notation.metrics, quo_metrics_unref);
  g_array_unref (self->seams);
  g_array_unref (self->initial);
  g_array_unref (self->steps.events);
  g_hash_table_unref (self->locks);
  g_ptr_array_unref (self->data);
  g_array_unref (self->changes);
  g_array_unref (self->drawn);
  g_array_unref (self->values);
  g_string_chunk_free (self->texts);
  g_clear_pointer (&self->cards, quo_cards_free);
  g_free (self);
}

/* A key without a value has no chip. */
static void
add_initial (QuoChips *self, guint node)
{
  const char *const *keys = quo_cards_keys (self->cards);
  guint n_keys = g_strv_length ((char **) keys), before = self->initial->len;
  QuoValueChange start = { .event = QUO_NO_EVENT, .end = self->first, .node = node };

  for (guint i = 0; i < n_keys; i++)
    {
      quo_cards_stored (self->cards, node, keys[i], self->first, &start.now);
      start.effects = QUO_VALUE_PENDING | (start.now.values.n > 0 ? QUO_VALUE_STORED : 0);
      if (n_keys <= KEYS_MAX
          || (g_hash_table_contains (self->locks, keys[i])
              && self->initial->len < before + KEYS_MAX))
        add_chips (self, self->initial, &start);
    }
}

static void
measure (QuoChips *self, QuoLaneChip *chip)
{
  QuoNotation own = self->notation;
  gboolean is_strong = chip->whole[0].kind == QUO_STORED_VALUE && self->is_strong != NULL
                       && self->is_strong (self->strong_data, chip);

  for (guint i = 0; i < chip->n; i++)
    {
      QuoValueMark *mark = &chip->wrapped[i];
      double width = self->width - own.size;

      *mark = chip->whole[i];
      mark->ink.is_strong = is_strong;
      mark->text = chip->changed != NULL ? chip->changed : mark->text;
      mark->text = keep (self, quo_mark_wrap_words (&own, quo_mark_font (mark->ink), mark->text,
                                                    width, WORD_SLACK * self->width));
      if (mark->detail != NULL)
        mark->detail = keep (self, quo_mark_wrap (&own, QUO_FONT_BODY, mark->detail, width));
    }
  own.is_sideways |= quo_mark_values_size (&own, chip->wrapped, chip->n).x > self->width;
  QuoPoint size = quo_mark_values_size (&own, chip->wrapped, chip->n);

  chip->is_stacked = own.is_sideways;
  chip->length = self->notation.is_sideways ? size.x : size.y;
  chip->breadth = self->notation.is_sideways ? size.y : size.x;
  self->breadth = MAX (self->breadth, chip->breadth);
}

/* Wraps the chips to @width px, and finds the values with which lanes begin at the event @first. */
void
quo_chips_measure (QuoChips *self, QuoNotation notation, double width, guint32 first)
{
  double leads[QUO_CHIPS_NODES_MAX] = { 0 };

  gboolean is_wrapped = width == self->width && notation.size == self->notation.size;

  if (is_wrapped && first == self->first)
    return;
  /* The chips outlive the scene for which they were measured. */
  quo_metrics_ref (notation.metrics);
  g_clear_pointer (&self->notation.metrics, quo_metrics_unref);
  self->notation = notation;
  self->notation.scene = NULL;
  self->width = width;
  self->first = first;
  self->has_drawn = FALSE;
  measure (self, &self->ellipsis);
  self->lead = self->breadth = 0;
  g_array_set_size (self->initial, 0);
  for (guint node = 0; node < self->data->len; node++)
    add_initial (self, node);
  quo_each (QuoLaneChip, chip, self->changes)
    if (is_wrapped)
      self->breadth = MAX (self->breadth, chip->breadth);
    else
      measure (self, chip);
  quo_each (QuoLaneChip, chip, self->initial)
    {
      measure (self, chip);
      leads[chip->node] += chip->length + QUO_CHIPS_GAP;
      self->lead = MAX (self->lead, leads[chip->node]);
    }
}

/* Gives the measured @chip its whole text, because the lane lacks the value before it. */
void
quo_chips_write_out (QuoChips *self, QuoLaneChip *chip)
{
  if (chip->changed == NULL)
    return;
  chip->changed = NULL;
  measure (self, chip);
}

/* Takes the end of the picture from @view. A value that is waiting then has a dashed chip. */
void
quo_chips_set_end (QuoChips *self, const QuoView *view)
{
  guint32 end
    = view->content.to > 0 ? quo_trace_find (self->trace, view->content.to) : QUO_NO_EVENT;

  self->has_drawn &= end == self->end;
  self->end = end;
}

/* Draws @chip from its top left @corner, and returns its key in a legend. */
guint
quo_chips_draw (QuoChips *self, const QuoLaneChip *chip, QuoScene *scene, QuoPoint corner)
{
  static const guint keys[] = { [QUO_STORED_VALUE] = QUO_LEGEND_STORED,
                                [QUO_STORED_PENDING] = QUO_LEGEND_PENDING,
                                [QUO_STORED_LOSER] = QUO_LEGEND_LOSER };
  QuoNotation own = { scene, self->notation.metrics, chip->is_stacked, self->notation.size };

  quo_scene_begin_group (scene, QUO_STYLE_STATE,
                         chip->event != QUO_NO_EVENT ? quo_thing_id (QUO_THING_EVENT, chip->event)
                                                     : 0,
                         NULL);
  quo_mark_values (&own, chip->wrapped, chip->n, corner);
  quo_scene_end_group (scene);
  return keys[chip->whole[0].kind];
}
