/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node's card: its name and status above one row for each part. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "cards/clocks.h"
#include "cards/key-name.h"

#include <math.h>
#include <string.h>

/* In units. */
#define PAD       0.9
#define NAME_SIZE 1.2

#define REPLICATED_LOG ((guint) (QUO_CARD_VALUE | QUO_CARD_LOG | QUO_CARD_TERM))

/* Readings that change all the time are never marked as new. */
#define READINGS ((guint) (QUO_CARD_CLOCK | QUO_CARD_TIMER | QUO_CARD_LAG))

static const char *
format_time (QuoDeck *self, QuoTime time)
{
  /* Translators: a duration in milliseconds or seconds. */
  if (ABS (time) < QUO_SECOND && time != 0)
    return quo_deck_printf (self, _ ("%.0f ms"), (double) time / QUO_MILLISECOND);
  return quo_deck_printf (self, _ ("%.*f s"), time % QUO_SECOND == 0 ? 0 : 1,
                          (double) time / QUO_SECOND);
}

static QuoPhrase *
add_row (QuoDeck *self, QuoFace *face, QuoCardPart part, const char *label)
{
  QuoFaceRow *row = &face->rows[face->n_rows++];

  row->part = part;
  row->is_continued = row->is_lost = FALSE;
  row->label = label != NULL ? label : quo_cards_part_label (self->cards, part);
  quo_phrase_clear (&row->phrase);
  return &row->phrase;
}

static void
read_status (QuoDeck *self, guint node, guint parts, double unit, QuoFace *face)
{
  const QuoCard *card = &face->card;
  const char *role = (parts & QUO_CARD_ROLE) != 0 ? card->role : NULL;
  const char *term = (parts & QUO_CARD_TERM) != 0 ? card->term_text : NULL;
  QuoPhrase *status = &face->status;

  quo_phrase_clear (status);
  if (card->life != QUO_LIFE_UP)
    {
      quo_phrase_add_icon (status, card->life == QUO_LIFE_DOWN ? QUO_ICON_CRASH : QUO_ICON_PAUSE,
                           unit);
      quo_phrase_add (status, QUO_CHIP_PERSON, card->stop_name, unit);
      return;
    }
  if (card->is_leading && (parts & QUO_CARD_ROLE) != 0)
    quo_phrase_add_icon (status, QUO_ICON_CROWN, unit);
  if ((self->in_both >> node & 1) != 0)
    quo_phrase_add (status, QUO_CHIP_PERSON, _ ("in both"), unit);
  else if (role != NULL || term != NULL)
    quo_phrase_add (status, card->is_leading ? QUO_CHIP_TEXT : QUO_CHIP_MUTED,
                    role == NULL   ? term
                    : term == NULL ? role
                                   : quo_deck_printf (self, "%s, %s", role, term),
                    unit);
}

static void
read_key (QuoDeck *self,
          guint node,
          guint parts,
          const char *key,
          double unit,
          double size,
          QuoFace *face)
{
  QuoDatum datum;

  quo_cards_read_key (self->cards, node, key, &datum);

  QuoPhrase *phrase = add_row (self, face, QUO_CARD_VALUE, quo_cards_key_name (self->cards, key));
  gboolean shows_pending = (parts & QUO_CARD_PENDING) != 0;

  size = datum.values.n > 1 ? MIN (size, unit) : size;
  if (shows_pending && datum.is_locked)
    quo_phrase_add_icon (phrase, QUO_ICON_LOCK, size);
  if (datum.values.n == 0 && !self->is_lesson)
    quo_phrase_add (phrase, QUO_CHIP_MUTED, C_ ("stored value", "none"), unit);
  else
    quo_deck_add_values (self, phrase, &datum.values, size);
  if (shows_pending && datum.pending.text != NULL)
    {
      quo_phrase_add_icon (phrase, QUO_ICON_ARROW, size);
      quo_deck_add_value (self, phrase, &datum.pending, size)->chip.is_dashed = TRUE;
    }
  if ((parts & QUO_CARD_CELLS) != 0 && datum.cells.n > 0 && face->card.cells.n == 0)
    quo_deck_add_cells (self, add_row (self, face, QUO_CARD_CELLS, NULL), &datum.cells, TRUE, size);
}

/* A card shows the most relevant keys that its node stores, always in the same order. */
static void
read_keys (QuoDeck *self,
           guint node,
           guint parts,
           const QuoNeeds *needs,
           double unit,
           QuoFace *face)
{
  const char *chosen[QUO_DECK_KEYS];
  guint n = 0;

  for (guint i = 0; i < self->shown_keys->len && n < needs->n_keys; i++)
    if (quo_cards_node_has_key (self->cards, node, self->shown_keys->pdata[i]))
      chosen[n++] = self->shown_keys->pdata[i];
  for (guint i = 0; i < self->keys->len; i++)
    for (guint k = 0; k < n; k++)
      if (chosen[k] == self->keys->pdata[i])
        read_key (self, node, parts, chosen[k], unit, unit * (needs->n_rows[node] == 1 ? 1.2 : 1),
                  face);
}

static void
read_tally (QuoDeck *self, const QuoVotes *tally, double unit, QuoPhrase *phrase)
{
  for (guint i = 0; i < tally->n; i++)
    quo_phrase_add_icon (phrase, QUO_ICON_VOTE, unit)->amount = tally->votes[i];
  quo_phrase_add (phrase, QUO_CHIP_MUTED,
                  tally->n > 0 ? quo_deck_printf (self, _ ("%u of %u"), tally->n_yes, tally->n)
                               : "–",
                  unit);
}

/* Halves always round up, so that times one @unit apart stay apart. */
static double
round_time (QuoTime time, QuoTime unit)
{
  return floor ((double) time / (double) unit + 0.5) * (double) unit;
}

/* Clocks that differ get different readings. Like a timestamp, a precise one below 1 s is in ms. */
static const char *
format_clock (QuoDeck *self, QuoTime clock)
{
  QuoTime resolution = quo_cards_clock_resolution (self->cards);
  int n_decimals = resolution == QUO_MILLISECOND ? 3 : resolution == 10 * QUO_MILLISECOND ? 2 : 1;

  if (n_decimals > 1 && ABS (clock) < QUO_SECOND)
    return quo_deck_printf (self, _ ("%.0f ms"),
                            round_time (clock, QUO_MILLISECOND) / QUO_MILLISECOND);
  return quo_deck_printf (self, _ ("%.*f s"), n_decimals,
                          round_time (clock, resolution) / QUO_SECOND);
}

static void
read_clock (QuoDeck *self, const QuoCard *card, double unit, QuoPhrase *phrase)
{
  const char *offset = format_time (self, ABS (card->clock_offset));

  if (ABS (card->clock_offset) >= QUO_MILLISECOND)
    quo_phrase_add (phrase, QUO_CHIP_TEXT,
                    quo_deck_printf (self, card->clock_offset > 0 ? _ ("%s fast") : _ ("%s slow"),
                                     offset),
                    unit);
  quo_phrase_add_icon (phrase, QUO_ICON_CLOCK, unit);
  quo_phrase_add (phrase, QUO_CHIP_PERSON, format_clock (self, card->clock), unit);
}

static void
read_timer (QuoDeck *self, const QuoCard *card, double unit, QuoPhrase *phrase)
{
  QuoTime left = MAX (card->timer_end - self->view->interaction.time, 0);

  quo_phrase_add_icon (phrase, QUO_ICON_TIMER, unit)->amount
    = MIN ((double) left / (double) MAX (card->timer_end - card->timer_start, 1), 1);
  quo_phrase_add (phrase, QUO_CHIP_TEXT,
                  quo_deck_printf (self, _ ("in %s"), format_time (self, left)), unit);
}

static void
read_log (QuoDeck *self, const QuoItems *log, double unit, QuoPhrase *phrase)
{
  /* Translators: a snapshot has replaced all entries of a log, up to this index. */
  if (log->n == 0 && log->n_omitted > 0)
    quo_phrase_add (phrase, QUO_CHIP_MUTED,
                    quo_deck_printf (self, _ ("snapshot to %u"), log->n_omitted), unit);
  else if (log->n == 0)
    quo_phrase_add (phrase, QUO_CHIP_MUTED, C_ ("log", "empty"), unit);

  const QuoCardItem *shown[QUO_ITEMS_MAX];
  guint n = 0;

  for (guint i = 0; i < log->n; i++)
    if (!self->is_lesson || !log->at[i].is_bookkeeping)
      {
        shown[n++] = &log->at[i];
        self->has_terms |= log->at[i].term > 0;
      }
  /* Where entries have indices, those show that earlier ones are left out. */
  if (n > 0 && !self->has_terms && (n > QUO_DECK_ENTRIES || log->n_omitted > 0))
    quo_phrase_add (phrase, QUO_CHIP_MUTED, "…", unit);
  for (guint i = n - MIN (n, QUO_DECK_ENTRIES); i < n; i++)
    quo_deck_add_entry (self, phrase, shown[i], unit)->index
      = self->has_terms ? quo_deck_printf (self, "%" G_GINT64_FORMAT, shown[i]->index) : NULL;
}

/* Reads the most relevant key as "x = 7", if it has a value. */
static void
read_header_value (QuoDeck *self, guint node, double unit, QuoPhrase *phrase)
{
  QuoDatum datum;

  if (self->shown_keys->len == 0)
    return;
  quo_cards_read_key (self->cards, node, self->shown_keys->pdata[0], &datum);
  if (datum.values.n != 1)
    return;

  QuoPhraseItem *piece = quo_deck_add_value (self, phrase, &datum.values.at[0], unit);

  piece->chip.stamp = NULL;
  piece->chip.text = quo_deck_printf (self, "%s = %s",
                                      quo_cards_key_name (self->cards, self->shown_keys->pdata[0]),
                                      piece->chip.text);
}

static const char *
format_lag (QuoDeck *self, QuoTime lag)
{
  if (self->is_lesson && self->view->content.staging->is_question)
    return "?";
  return lag < 0 ? "–" : format_time (self, lag);
}

static void
mark_losses (QuoDeck *self, guint node, double unit, QuoFace *face)
{
  for (guint i = 0; i < face->n_rows; i++)
    if ((face->card.lost & face->rows[i].part & ~READINGS) != 0
        && (face->rows[i].part != QUO_CARD_VALUE
            || quo_cards_lost_at_crash (self->cards, node, face->rows[i].label)))
      {
        face->rows[i].phrase.n = 0;
        face->rows[i].is_lost = TRUE;
        quo_phrase_add (&face->rows[i].phrase, QUO_CHIP_MUTED, _ ("lost in the crash"), unit);
      }
}

/* A node that counts votes shows them instead of its timer. */
static void
read_election (QuoDeck *self, gboolean has_votes, double unit, QuoFace *face)
{
  const QuoCard *card = &face->card;
  gboolean is_elected = card->is_leading && card->term_text != NULL;

  if (has_votes && card->tally.n > 0)
    read_tally (self, &card->tally, unit,
                add_row (self, face, QUO_CARD_TALLY, is_elected ? C_ ("card", "elected") : NULL));
  else if (card->timer_end <= QUO_TIME_MAX && card->life != QUO_LIFE_DOWN)
    read_timer (self, card, unit, add_row (self, face, QUO_CARD_TIMER, NULL));
}

/* Describes a card at the time of the last seek. */
void
quo_deck_read_face (QuoDeck *self, guint node, const QuoNeeds *needs, double unit, QuoFace *face)
{
  const QuoCard *card = &face->card;

  quo_cards_read (self->cards, node, &face->card);

  guint parts = self->parts & needs->parts & card->parts;

  face->n_rows = 0;
  quo_phrase_clear (&face->value);
  read_status (self, node, parts, unit, face);
  if ((parts & QUO_CARD_CLOCK) != 0)
    read_clock (self, card, unit, add_row (self, face, QUO_CARD_CLOCK, NULL));
  if ((parts & (QUO_CARD_TALLY | QUO_CARD_TIMER)) == QUO_CARD_TALLY)
    read_tally (self, &card->tally, unit, add_row (self, face, QUO_CARD_TALLY, NULL));
  if ((parts & QUO_CARD_CELLS) != 0 && card->cells.n > 0)
    quo_deck_add_cells (self, add_row (self, face, QUO_CARD_CELLS, NULL), &card->cells, TRUE, unit);

  gboolean has_no_key_rows
    = needs->n_keys == 0
      || (self->surveyed.is_narrow && (parts & REPLICATED_LOG) == REPLICATED_LOG);

  if ((parts & QUO_CARD_VALUE) != 0 && has_no_key_rows)
    read_header_value (self, node, unit, &face->value);
  else if ((parts & QUO_CARD_VALUE) != 0)
    read_keys (self, node, parts, needs, unit, face);
  if ((parts & QUO_CARD_LOG) != 0)
    read_log (self, &card->log, unit, add_row (self, face, QUO_CARD_LOG, NULL));
  if ((parts & QUO_CARD_PENDING) != 0 && card->held.n > 0)
    quo_deck_add_values (self, add_row (self, face, QUO_CARD_PENDING, NULL), &card->held, unit);
  /* A lesson may ask for the lag. */
  if ((parts & QUO_CARD_LAG) != 0 && !card->is_leading)
    quo_phrase_add (add_row (self, face, QUO_CARD_LAG, NULL), QUO_CHIP_PERSON,
                    format_lag (self, card->lag), unit);
  if ((parts & QUO_CARD_TIMER) != 0)
    read_election (self, (parts & QUO_CARD_TALLY) != 0, unit, face);
  mark_losses (self, node, unit, face);
}

/* Moves what exceeds @room px to a new row below @row. */
void
quo_deck_wrap_row (QuoDeck *self, QuoFace *face, QuoFaceRow *row, double room)
{
  guint n = row->phrase.n;

  if (self->is_lesson || face->n_rows == QUO_DECK_ROWS || (row->part & READINGS) != 0)
    return;
  while (row->phrase.n > 1 && quo_phrase_width (&row->phrase, self->network->metrics) > room)
    row->phrase.n--;
  if (row->phrase.n == n)
    return;
  memmove (row + 1, row, (gsize) (face->rows + face->n_rows++ - row) * sizeof *row);
  row[1].is_continued = TRUE;
  row[1].phrase.n = n - row->phrase.n;
  memcpy (row[1].phrase.at, row->phrase.at + row->phrase.n,
          row[1].phrase.n * sizeof (QuoPhraseItem));
}

/* Returns the height of a card's rows, in ordinary rows. */
guint
quo_deck_count_rows (const QuoDeck *self, const QuoFace *face)
{
  guint n = 0;

  for (guint i = 0; i < face->n_rows; i++)
    n += quo_deck_row_span (self, &face->rows[i]);
  return n;
}

static double
row_height (const QuoDeck *self, guint level)
{
  if (level == 0 && self->has_terms)
    return 2.25;
  return level == 0 ? 2.4 : 2.1;
}

/* Returns the height of a card, in units. */
double
quo_deck_card_height (const QuoDeck *self, guint level, guint node)
{
  guint n = self->needs[level].n_rows[node];

  return row_height (self, level) * (1 + n) + (n == 0 ? 0.4 : n == 1 && level == 0 ? 1.1 : 0.5);
}

static guint
hash_row (guint node, const char *label)
{
  return g_str_hash (label) * 31 + node;
}

static gpointer
hash_piece (guint row, const QuoPhraseItem *piece)
{
  guint hash = row * 131 + piece->icon * 2 + (guint) piece->chip.is_dashed;

  hash = hash * 131 + g_str_hash (piece->chip.text != NULL ? piece->chip.text : "");
  hash = hash * 131 + g_str_hash (piece->chip.stamp != NULL ? piece->chip.stamp : "");
  return GUINT_TO_POINTER ((hash * 131 + piece->chip.tint) * 131 + (guint) (gint64) piece->amount);
}

typedef struct
{
  gint64 index; /* of a log entry */
  char text[];
} Former;

/* Returns the values of a row, or a log's last entry; or NULL. */
static Former *
list_replaceable (const QuoFaceRow *row)
{
  const QuoPhraseItem *last = &row->phrase.at[MAX (row->phrase.n, 1) - 1];
  g_autoptr (GString) text = g_string_new (NULL);

  if (row->part == QUO_CARD_LOG && row->phrase.n > 0 && last->chip.kind == QUO_CHIP_CELL)
    g_string_assign (text, last->chip.text);
  for (const QuoPhraseItem *piece = row->phrase.at;
       row->part == QUO_CARD_VALUE && piece < row->phrase.at + row->phrase.n; piece++)
    {
      if (piece->chip.kind != QUO_CHIP_VALUE)
        return NULL;
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", piece->chip.text);
    }
  if (text->len == 0)
    return NULL;

  Former *former = g_malloc (sizeof *former + text->len + 1);

  former->index = (gint64) last->amount;
  memcpy (former->text, text->str, text->len + 1);
  return former;
}

/* Returns the position of the entry that has taken the index of @was, or @phrase->n. */
static guint
find_successor (const QuoPhrase *phrase, const Former *was)
{
  for (guint i = 0; i < phrase->n; i++)
    if (phrase->at[i].chip.kind == QUO_CHIP_CELL && (gint64) phrase->at[i].amount == was->index
        && strcmp (phrase->at[i].chip.text, was->text) != 0)
      return i;
  return phrase->n;
}

/* Crosses out the former last entry of a log, before the one that has taken its index. That must
 * not push an entry out, so without @room it is named beside the index instead. */
static void
strike_entry (QuoDeck *self, QuoPhrase *phrase, const Former *was, double room)
{
  QuoMetrics *metrics = self->network->metrics;
  guint i = find_successor (phrase, was);
  QuoPhrase struck = *phrase;

  if (i == phrase->n || phrase->n == G_N_ELEMENTS (phrase->at))
    return;
  memmove (&struck.at[i + 1], &struck.at[i], (struck.n++ - i) * sizeof (QuoPhraseItem));
  struck.at[i] = (QuoPhraseItem){
    .chip = { .kind = QUO_CHIP_MUTED, .text = was->text, .size = self->seating.unit },
    .icon = QUO_ICON_STRUCK,
  };
  if (quo_phrase_width (&struck, metrics) <= room)
    {
      *phrase = struck;
      return;
    }

  QuoPhraseItem *entry = &phrase->at[i];

  if (entry->index == NULL)
    return;

  /* Translators: the index of a log entry, and the value that it had before. */
  QuoChip label
    = { QUO_CHIP_MUTED, quo_deck_printf (self, _ ("%s, was %s"), entry->index, was->text),
        .size = quo_deck_small (self) };

  if (quo_chip_width (&label, metrics)
      <= quo_chip_width (&entry->chip, metrics) + self->seating.unit)
    entry->index = label.text;
}

/* Records what the cards say at @time, so that later changes can be marked. */
void
quo_deck_remember (QuoDeck *self, QuoTime time)
{
  QuoFace face;

  g_hash_table_remove_all (self->before);
  g_hash_table_remove_all (self->was);
  quo_cards_seek (self->cards, time);
  for (guint node = 0; node < self->n_nodes; node++)
    {
      quo_deck_read_face (self, node, &self->needs[self->seating.level], 1, &face);
      for (guint i = 0; i < face.status.n; i++)
        g_hash_table_add (self->before, hash_piece (node, &face.status.at[i]));
      for (const QuoFaceRow *row = face.rows; row < face.rows + face.n_rows; row++)
        {
          guint hash = hash_row (node, row->label);

          for (guint i = 0; i < row->phrase.n; i++)
            g_hash_table_add (self->before, hash_piece (hash, &row->phrase.at[i]));
          g_hash_table_insert (self->was, GUINT_TO_POINTER (hash), list_replaceable (row));
        }
    }
}

/* Marks the new chips of a row. A replaced value is named in the row, or else in the header. */
static void
mark_changes (QuoDeck *self, guint node, QuoFace *face, QuoFaceRow *row, double room)
{
  QuoPhrase *phrase = &row->phrase;
  guint hash = hash_row (node, row->label);
  const Former *former = g_hash_table_lookup (self->was, GUINT_TO_POINTER (hash));
  const char *was = former != NULL ? former->text : NULL;
  double size = quo_deck_small (self);

  for (QuoPhraseItem *piece = phrase->at; piece < phrase->at + phrase->n; piece++)
    piece->is_new = (row->part & READINGS) == 0 && piece->chip.kind < QUO_CHIP_TEXT
                    && !g_hash_table_contains (self->before, hash_piece (hash, piece));
  if (row->part == QUO_CARD_LOG && was != NULL)
    strike_entry (self, phrase, former, room);
  if (row->part != QUO_CARD_VALUE || was == NULL || phrase->n != 1 || !phrase->at[0].is_new
      || strcmp (was, phrase->at[0].chip.text) == 0)
    return;

  QuoPhraseItem value = phrase->at[0];
  gboolean has_header = face->status.n == 0 && (face->n_rows == 1 || self->keys->len == 1);

  phrase->n = 0;
  quo_phrase_add (phrase, QUO_CHIP_MUTED, was, size)->icon = QUO_ICON_STRUCK;
  quo_phrase_add (phrase, QUO_CHIP_MUTED, "", size);
  phrase->at[phrase->n++] = value;
  /* A crossed-out digit is hard to read. */
  if (quo_phrase_width (phrase, self->network->metrics) <= room
      && !(has_header && strlen (was) <= 2))
    return;
  phrase->at[0] = value;
  phrase->n = 1;
  if (has_header)
    quo_phrase_add (&face->status, QUO_CHIP_MUTED, quo_deck_printf (self, _ ("was %s"), was), size);
}

/* Drops the oldest entries that have no room. The indices of the others show the gap. */
static void
abridge_log (QuoDeck *self, QuoPhrase *phrase, double room)
{
  while (phrase->n > 1 && quo_phrase_width (phrase, self->network->metrics) > room + 0.5)
    memmove (phrase->at, phrase->at + 1, --phrase->n * sizeof (QuoPhraseItem));
}

static void
fit_row (QuoDeck *self, const QuoCard *card, QuoFaceRow *row, double room)
{
  QuoPhrase *phrase = &row->phrase;
  QuoMetrics *metrics = self->network->metrics;
  gboolean is_log = row->part == QUO_CARD_LOG;
  double width = quo_phrase_width (phrase, metrics);

  /* The card itself has shortened a value of this length. */
  for (const QuoPhraseItem *piece = phrase->at; piece < phrase->at + phrase->n; piece++)
    if (piece->chip.text != NULL && g_utf8_strlen (piece->chip.text, -1) >= QUO_SHOWN_VALUE)
      quo_network_omit (self->frame, _ ("There is no room for all the data of some nodes."));
  if (width <= room)
    return;
  guint n_pieces = phrase->n;

  if (is_log && self->has_terms)
    abridge_log (self, phrase, room);
  /* Values matter more than their dots, and outside a lesson more than their timestamps. */
  if (row->part == QUO_CARD_VALUE && ((self->parts & QUO_CARD_STAMP) == 0 || !self->is_lesson))
    for (guint i = 0; i < phrase->n; i++)
      phrase->at[i].chip.stamp = NULL;
  if (row->is_lost)
    phrase->at[0].chip.text = C_ ("stored value", "lost");
  if ((!quo_phrase_fit (phrase, metrics, room, is_log) || phrase->n < n_pieces)
      && (!is_log || (self->view->content.is_whole && card->log.n <= QUO_DECK_ENTRIES)))
    quo_network_omit (self->frame, _ ("There is no room for all the data of some nodes."));
}

/* Returns the first piece of a timer, or the end of @phrase. */
static const QuoPhraseItem *
find_timer (const QuoPhrase *phrase)
{
  guint n = 0;

  while (n < phrase->n && phrase->at[n].icon != QUO_ICON_TIMER)
    n++;
  return phrase->at + n;
}

/* Appends the name and the status, and returns the next separator. In a lesson, the title names no role or
 * epoch that the card leaves out. */
static const char *
describe_header (QuoDeck *self, guint node, const QuoFace *face, GString *text)
{
  QuoNodeState state = quo_network_state (self->frame, node);
  const char *separator = C_ ("after a name", ": ");
  char buffer[32];

  if (!self->is_lesson)
    {
      quo_network_describe_node (self->frame, node, &state, text);
      return ", ";
    }
  g_string_append (text, quo_trace_label (self->network->trace, node, buffer));
  for (guint i = 0; i < face->status.n; i++)
    if (face->status.at[i].chip.text != NULL)
      {
        g_string_append_printf (text, "%s%s", separator, face->status.at[i].chip.text);
        separator = ", ";
      }
  return separator;
}

static char *
describe (QuoDeck *self, guint node, const QuoFace *face)
{
  GString *text = g_string_new (NULL);
  const char *separator = describe_header (self, node, face, text);

  if (face->value.n > 0)
    g_string_append_printf (text, "%s%s", separator, face->value.at[0].chip.text);
  for (const QuoFaceRow *row = face->rows; row < face->rows + face->n_rows; row++)
    {
      if ((row->part & (QUO_CARD_TIMER | QUO_CARD_CLOCK)) != 0)
        continue;
      g_string_append_printf (text, "%s%s%s", separator, row->label,
                              row->part == QUO_CARD_VALUE ? " =" : ":");
      separator = ", ";
      for (const QuoPhraseItem *piece = row->phrase.at; piece < find_timer (&row->phrase); piece++)
        {
          if (piece->chip.text != NULL || piece->icon == QUO_ICON_LOCK)
            g_string_append (g_string_append_c (text, ' '),
                             piece->chip.text != NULL ? piece->chip.text : _ ("(locked)"));
          if (piece->chip.stamp != NULL)
            g_string_append (g_string_append_c (text, ' '), piece->chip.stamp);
          if (piece->chip.is_dashed)
            g_string_append (g_string_append_c (text, ' '), _ ("(pending)"));
        }
    }
  return g_string_free (text, FALSE);
}

static void
draw_header (QuoDeck *self, guint node, QuoFace *face, QuoBox box, float opacity)
{
  QuoMetrics *metrics = self->network->metrics;
  QuoPhrase *status = &face->status;
  double unit = self->seating.unit, room = box.width - 2 * PAD * unit, y = box.y + box.height / 2;
  g_autofree char *text
    = quo_room_fit_name (self->scene,
                         QUO_PEN (.font = QUO_FONT_STRONG, .size = (float) (NAME_SIZE * unit)),
                         self->network->trace, node, room - (status->n > 1 ? 2 * unit : 0));
  QuoChip name = { QUO_CHIP_PERSON, text, .size = NAME_SIZE * unit, .opacity = opacity };

  room -= quo_chip_draw (&name, self->scene, box.x + PAD * unit, y) + 0.5 * unit;
  if (quo_phrase_width (&face->value, metrics) + quo_phrase_width (status, metrics) + unit <= room)
    quo_phrase_draw (&face->value, self->scene,
                     quo_glyph_point (box.x + box.width - (PAD - 0.3) * unit - room, y), opacity);
  /* A long name leaves room only for an icon. */
  if (status->n == 0 || (status->n == 1 && room < 1.8 * unit))
    return;

  QuoPhraseItem *words = &status->at[status->n - 1];
  const QuoPalette *palette = self->frame->palette;
  QuoNodeState state = quo_network_state (self->frame, node);
  gboolean has_initial_role
    = palette->role < 0 || state.role == palette->declaration->fields[palette->role].initial;
  gboolean is_plain
    = (face->card.is_leading && self->is_lesson) || (has_initial_role && !state.is_nonvoter);
  gboolean is_new = self->has_step && face->card.life == QUO_LIFE_UP && self->in_both == 0
                    && words->chip.size >= unit && words->icon == QUO_ICON_NONE
                    && (self->parts & (QUO_CARD_ROLE | QUO_CARD_TERM)) != 0
                    && !g_hash_table_contains (self->before, hash_piece (node, words));

  /* A lesson lets the student find out that a leader is superseded. */
  gboolean is_stale = state.is_stale && state.life == QUO_LIFE_UP && face->card.term_text != NULL
                      && !self->is_lesson;

  if (is_stale)
    words->chip.text = quo_deck_printf (self, "%s, %s", _ ("stale"), face->card.term_text);
  /* Of role and term, a narrow card keeps the one that says more. */
  if (quo_phrase_width (status, metrics) > room && face->card.life == QUO_LIFE_UP
      && face->card.role != NULL && face->card.term_text != NULL
      && (self->parts & QUO_CARD_TERM) != 0 && (self->parts & QUO_CARD_ROLE) != 0)
    words->chip.text = is_stale ? _ ("stale") : is_plain ? face->card.term_text : face->card.role;
  if (is_stale && quo_phrase_width (status, metrics) > room)
    *status = (QuoPhrase){ 1, { *words } };
  words = &status->at[status->n - 1];
  if (is_new && opacity >= 1)
    {
      words->chip.kind = QUO_CHIP_TEXT;
      quo_scene_add_rectangle (self->scene,
                               QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL,
                                        .opacity = 0.2F),
                               box.x + box.width - (PAD + 0.35) * unit
                                 - MIN (quo_phrase_width (status, metrics), room),
                               y - 0.8 * unit,
                               MIN (quo_phrase_width (status, metrics), room) + 0.7 * unit,
                               1.6 * unit, 0.5 * unit);
    }
  if (status->n > 1 && quo_phrase_width (status, metrics) > room + unit)
    status->n = 1;
  else
    words->chip.width_max = MAX (room - (status->n - 1) * 1.5 * unit, 1);
  quo_phrase_draw (status, self->scene,
                   quo_glyph_point (box.x + box.width - PAD * unit
                                      - quo_phrase_width (status, metrics),
                                    y),
                   opacity);
}

static void
draw_row (QuoDeck *self, guint node, QuoFace *face, QuoFaceRow *row, double y, float opacity)
{
  const QuoNeeds *needs = &self->needs[self->seating.level];
  QuoMetrics *metrics = self->network->metrics;
  QuoBox box = self->seating.boxes[node];
  double unit = self->seating.unit, left = box.x + PAD * unit,
         right = box.x + box.width - PAD * unit;
  QuoChip label = { QUO_CHIP_MUTED, row->label, .size = unit, .opacity = opacity };

  if (!self->seating.is_whole)
    label.width_max = fmax (needs->label * unit + 2,
                            right - left - 0.7 * unit - quo_phrase_width (&row->phrase, metrics));
  left += 0.7 * unit
          + (row->is_continued ? quo_chip_width (&label, metrics)
                               : quo_chip_draw (&label, self->scene, left, y));
  if (self->has_step && !row->is_continued)
    mark_changes (self, node, face, row, right - left);
  if (quo_deck_count_rows (self, face) + quo_deck_row_span (self, row) <= needs->n_rows[node])
    quo_deck_wrap_row (self, face, row, right - left);
  fit_row (self, &face->card, row, right - left);
  if ((row->part & (QUO_CARD_LOG | QUO_CARD_PENDING)) == 0)
    left = right - quo_phrase_width (&row->phrase, metrics);
  quo_phrase_draw (&row->phrase, self->scene, quo_glyph_point (left, y), opacity);
}

static void
draw_rows (QuoDeck *self, guint node, QuoFace *face, QuoBox box, float opacity)
{
  const QuoNeeds *needs = &self->needs[self->seating.level];
  double pitch = row_height (self, self->seating.level) * self->seating.unit;
  guint n = MIN (quo_deck_count_rows (self, face), needs->n_rows[node]);
  double y = box.y + (box.height - pitch * (MAX (n, 1) - 1)) / 2;

  /* Where rows come and go, the others stay in place. */
  if (self->parts == self->surveyed.parts)
    y = box.y + (box.height - pitch * (needs->n_rows[node] - 1)) / 2;
  else if ((self->parts & QUO_CARD_PENDING) != 0 && face->card.held.n == 0
           && n < needs->n_rows[node] && (needs->holders >> node & 1) != 0)
    y -= pitch / 2;
  for (guint i = 0, line = 0; i < face->n_rows; i++)
    {
      guint span = quo_deck_row_span (self, &face->rows[i]);
      double below_index = (span - 1) * (pitch / 2 + 0.5 * self->seating.unit);

      if (line + span > needs->n_rows[node])
        return;
      draw_row (self, node, face, &face->rows[i], y + line * pitch + below_index, opacity);
      line += span;
    }
}

/* A leader's card is shaded and has a heavy outline, and a candidate's has a double one. */
static void
draw_outline (QuoDeck *self, guint node, QuoPen pen)
{
  const QuoPalette *palette = self->frame->palette;
  QuoNodeState state = quo_network_state (self->frame, node);
  double unit = self->seating.unit;
  guint meaning = (self->parts & QUO_CARD_ROLE) != 0 && pen.style == QUO_STYLE_NODE
                      && state.role >= 0 && state.role < palette->n_roles
                    ? palette->declaration->roles[state.role].meaning
                    : QUO_MEANS_NOTHING;

  if (meaning == QUO_MEANS_LEADER || meaning == QUO_MEANS_CANDIDATE)
    pen.tint = state.tint;
  if (meaning == QUO_MEANS_LEADER)
    {
      pen.paint = QUO_PAINT_SOFT;
      pen.width += 1.5F;
    }
  quo_glyph_rectangle (self->scene, &pen, self->seating.boxes[node], 0.75 * unit);
  pen.paint = QUO_PAINT_STROKE;
  if (meaning == QUO_MEANS_CANDIDATE)
    quo_glyph_rectangle (self->scene, &pen, quo_box_grow (self->seating.boxes[node], -0.27 * unit),
                         0.5 * unit);
}

void
quo_deck_draw_card (QuoDeck *self, guint node)
{
  const QuoNeeds *needs = &self->needs[self->seating.level];
  double unit = self->seating.unit;
  QuoBox box = self->seating.boxes[node], head = box;
  float opacity = quo_deck_opacity (self, node);
  gboolean is_in_both = (self->in_both >> node & 1) != 0;
  QuoFace face;

  quo_deck_read_face (self, node, needs, unit, &face);

  g_autofree char *title = describe (self, node, &face);
  QuoPen pen = { .style = face.card.life == QUO_LIFE_DOWN     ? QUO_STYLE_NODE_DOWN
                          : face.card.life == QUO_LIFE_PAUSED ? QUO_STYLE_NODE_PAUSED
                          : is_in_both                        ? QUO_STYLE_TEXT
                                                              : QUO_STYLE_NODE,
                 .width = is_in_both  ? 3.5F
                          : unit < 14 ? 1.4F
                                      : 2,
                 .opacity = opacity };

  quo_scene_begin_group (self->scene, QUO_STYLE_NODE, quo_thing_id (QUO_THING_PARTICIPANT, node),
                         title);
  if (opacity < 1)
    quo_glyph_rectangle (self->scene,
                         QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), box,
                         0.75 * unit);
  draw_outline (self, node, pen);
  if (face.n_rows > 0)
    {
      head.height = (float) (row_height (self, self->seating.level) * unit);
      quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_AXIS, .opacity = 0.7F * opacity),
                          box.x + 2, box.y + head.height, box.x + box.width - 2,
                          box.y + head.height);
      draw_rows (self, node, &face,
                 (QuoBox){ box.x, box.y + head.height, box.width, box.height - head.height },
                 opacity);
    }
  if (opacity < 1 && self->is_lesson && face.card.life == QUO_LIFE_UP && !face.card.is_leading)
    face.status.n = 0;
  draw_header (self, node, &face, head, opacity);
  quo_scene_end_group (self->scene);
}
