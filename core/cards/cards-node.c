/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a node holds at one moment. */

#include "cards/cards-private.h"
#include "cards/commit.h"
#include "trace/annotations.h"

#include "base/gettext.h"
#include "cards/clocks.h"
#include "cards/vote.h"
#include "contract/display-names.h"
#include "run/index.h"
#include "trace/consensus.h"
#include "trace/deadline.h"
#include "trace/text/describe.h"
#include "trace/transaction-roles.h"

#include <string.h>

/* A table that has to be searched row by row is left out if it is longer than this. */
#define SEARCHED_MAX 4096
/* Events that are searched for the start of a timer, and polls for the rest of a quorum. */
#define LOOK_MAX 16384

/**
 * quo_cards_seek:
 * @time: ns; events at that time have happened
 */
void
quo_cards_seek (QuoCards *self, QuoTime time)
{
  quo_cards_seek_event (self, time, quo_trace_find (self->trace, time));
}

/* As quo_cards_seek(), but only the first @n_events events have happened. */
void
quo_cards_seek_event (QuoCards *self, QuoTime time, guint32 n_events)
{
  quo_cards_update (self);
  quo_replay_seek (self->replay, n_events);
  self->time = time;
}

static const QuoTable *
find_table (QuoReplay *replay, guint node, int field)
{
  const QuoTable *table = field >= 0 ? quo_replay_table (replay, node, (guint) field) : NULL;

  return table != NULL && quo_table_n_rows (table) > 0 ? table : NULL;
}

static void
read_row (QuoCards *self, const QuoTable *table, int field, guint position, QuoCardRow *ret_row)
{
  gint64 key;
  const gint64 *columns = quo_table_nth (table, position, &key);

  quo_cards_field_row (self, field, key, columns, ret_row);
}

/* Reads the row of a map by name. Its key becomes the column "key", whatever its id. */
gboolean
quo_cards_look_up (QuoCards *self,
                   QuoReplay *replay,
                   guint node,
                   int field,
                   const char *key,
                   QuoCardRow *ret_row)
{
  const QuoTable *table = find_table (replay, node, field);
  gint64 name = table != NULL ? quo_names_lookup (quo_trace_names (self->trace), key) : 0;
  const gint64 *columns = name != 0 ? quo_table_get (table, name) : NULL;

  if (columns == NULL)
    return FALSE;
  quo_cards_field_row (self, field, name, columns, ret_row);
  ret_row->columns[ret_row->n - 1].id = "key";
  return TRUE;
}

/* Adds the values for @key in a field of any shape. */
static void
add_field (QuoCards *self,
           QuoReplay *replay,
           guint node,
           int field,
           const char *key,
           QuoItems *items)
{
  const QuoFieldSpec *spec = field >= 0 ? &self->declaration->fields[field] : NULL;
  QuoCardRow row;

  if (spec == NULL)
    return;
  if (spec->shape == QUO_SHAPE_SCALAR)
    {
      gint64 value = quo_replay_scalar (replay, node, (guint) field);

      quo_cards_field_row (self, field, 0, &value, &row);
      quo_cards_add_values (self, &row, key, FALSE, items);
      return;
    }
  if (spec->key.type == QUO_TYPE_NAME && !self->spec->has_one_value
      && !g_str_equal (spec->columns[0].id, "key"))
    {
      if (quo_cards_look_up (self, replay, node, field, key, &row))
        quo_cards_add_values (self, &row, key, spec->use == QUO_USE_STORE, items);
      return;
    }

  const QuoTable *table = find_table (replay, node, field);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;

  for (guint i = 0; n <= SEARCHED_MAX && i < n; i++)
    {
      read_row (self, table, field, i, &row);
      quo_cards_add_values (self, &row, key, FALSE, items);
    }
}

static void
add_reading (QuoCards *self, QuoReplay *replay, guint node, int reading, QuoDatum *datum)
{
  int field = self->fields.readings[reading];
  gboolean is_scalar = self->declaration->fields[field].shape == QUO_SHAPE_SCALAR;
  const QuoTable *table = is_scalar ? NULL : find_table (replay, node, field);
  guint n = is_scalar ? 1 : table != NULL ? quo_table_n_rows (table) : 0;
  g_autoptr (GString) text = g_string_new (NULL);
  QuoCardRow row;

  for (guint i = 0; n <= SEARCHED_MAX && i < n; i++)
    {
      if (is_scalar)
        quo_cards_field_row (self, field, 0,
                             &(gint64){ quo_replay_scalar (replay, node, (guint) field) }, &row);
      else
        read_row (self, table, field, i, &row);
      if (quo_card_row_match (&row, self->trace, self->spec->readings[reading].items,
                              g_string_truncate (text, 0))
          != NULL)
        quo_items_add (&datum->values,
                       (QuoCardItem[]){ quo_cards_item (self, datum->key, text->str) });
    }
}

static void
read_shares (QuoCards *self, QuoReplay *replay, guint node, QuoDatum *datum)
{
  const QuoTable *table = find_table (replay, node, self->fields.shares);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;
  gboolean is_known = self->fields.shares >= 0 && n <= SEARCHED_MAX;
  QuoCardRow row;

  for (guint i = 0; is_known && i < n; i++)
    {
      read_row (self, table, self->fields.shares, i, &row);
      is_known = quo_cards_add_share (self, &row, datum->key, &datum->cells);
    }
  datum->cells.n = is_known ? self->n_nodes : 0;
}

/* Names the update behind each value, if a replicated field has rows with a value and its dot. The
 * first mark stands for a value, and the others for the causal context. */
static void
read_dots (QuoCards *self,
           QuoReplay *replay,
           guint node,
           const QuoReplicaSpec *spec,
           QuoDatum *datum)
{
  int field = quo_declaration_find_field (self->declaration, spec->field);
  const QuoTable *table = spec->order[0] != NULL ? find_table (replay, node, field) : NULL;
  guint n = table != NULL ? quo_table_n_rows (table) : 0;
  char buffer[32];
  QuoCardRow row;

  for (guint i = 0; n <= SEARCHED_MAX && i < n; i++)
    {
      read_row (self, table, field, i, &row);

      const gint64 *mark = quo_cards_column (&row, "mark", QUO_TYPE_ENUM);
      const gint64 *replica = quo_cards_column (&row, "replica", QUO_TYPE_NODE);
      const gint64 *value = quo_cards_column (&row, "value", QUO_TYPE_NAME);
      const gint64 *number = quo_cards_column (&row, spec->order[0], QUO_TYPE_INT);

      if (mark == NULL || replica == NULL || value == NULL || number == NULL)
        return;
      if (*mark != 0 || !g_str_equal (quo_cards_row_key (self, &row), datum->key))
        continue;

      /* Equal siblings have one dot each, whereas an element of a set may have several. */
      QuoCardItem *item = NULL;

      for (guint k = 0; k < datum->values.n && (item == NULL || item->dots != NULL); k++)
        if (g_str_equal (datum->values.at[k].value, quo_trace_name (self->trace, *value)))
          item = &datum->values.at[k];
      if (item != NULL)
        item->dots = quo_cards_keep_printf (self, "%s%s%s:%" G_GINT64_FORMAT,
                                            item->dots != NULL ? item->dots : "",
                                            item->dots != NULL ? " " : "",
                                            quo_trace_label (self->trace, (guint) *replica, buffer),
                                            *number);
    }
}

/* Takes the timestamp from a field of its own. */
static void
read_stamp (QuoCards *self, QuoReplay *replay, guint node, QuoDatum *datum)
{
  QuoItems stamped = { 0 };
  QuoCardRow row;

  if (quo_cards_look_up (self, replay, node, self->fields.stamped, datum->key, &row))
    quo_cards_add_values (self, &row, datum->key, FALSE, &stamped);
  if (stamped.n == 1 && datum->values.n == 1 && stamped.at[0].value == datum->values.at[0].value)
    datum->values.at[0] = stamped.at[0];
}

/* Whether a crashed node's values can be read from its disk. A set is more than its rows. */
static gboolean
has_disk_copy (QuoCards *self, QuoReplay *replay, guint node)
{
  gboolean has_rows = find_table (replay, node, self->fields.shares) != NULL;

  for (guint i = 0; i < QUO_CARD_FIELDS_MAX; i++)
    has_rows |= find_table (replay, node, self->fields.disk[i]) != NULL;
  return has_rows && self->syntax.type != QUO_RESULT_SET;
}

void
quo_cards_read_datum (QuoCards *self,
                      QuoReplay *replay,
                      guint node,
                      const char *key,
                      QuoDatum *ret_datum)
{
  const QuoCardFields *fields = &self->fields;
  gboolean is_on_disk
    = quo_replay_life (replay, node) == QUO_LIFE_DOWN && has_disk_copy (self, replay, node);
  int reading = quo_cards_find_reading (self, key);
  QuoItems intents = { 0 };
  QuoCardRow row;

  *ret_datum = (QuoDatum){ .key = quo_cards_keep (self, key), .pending.origin = QUO_NO_NODE };
  for (guint i = 0; i < QUO_CARD_FIELDS_MAX; i++)
    add_field (self, replay, node, is_on_disk ? fields->disk[i] : fields->values[i], key,
               &ret_datum->values);
  read_shares (self, replay, node, ret_datum);
  if (reading >= 0)
    add_reading (self, replay, node, reading, ret_datum);
  /* A counter without updates is 0. */
  if (ret_datum->cells.n > 0
      && (is_on_disk
          || (ret_datum->values.n == 0 && quo_replay_life (replay, node) != QUO_LIFE_DOWN)))
    quo_cards_add_total (self, key, &ret_datum->cells, &ret_datum->values);
  if (self->spec->stamped != NULL)
    read_stamp (self, replay, node, ret_datum);
  for (const QuoReplicaSpec *spec = self->declaration->replicas;
       spec != NULL && spec->field != NULL; spec++)
    read_dots (self, replay, node, spec, ret_datum);
  ret_datum->is_locked = quo_cards_look_up (self, replay, node, fields->locks, key, &row);

  /* The only value, once decided, never changes. */
  if (!self->spec->has_one_value || ret_datum->values.n == 0)
    add_field (self, replay, node, fields->intents, key, &intents);
  if (intents.n > 0)
    {
      int ballot = quo_declaration_find_field (self->declaration, "accepted-in");

      ret_datum->pending = intents.at[intents.n - 1];
      ret_datum->pending.is_tentative = TRUE;
      if (ballot >= 0)
        ret_datum->pending.term = quo_replay_scalar (replay, node, (guint) ballot);
    }
}

/**
 * quo_cards_read_key:
 * @ret_datum: (out): what @node holds for @key; empty if it holds no values
 */
void
quo_cards_read_key (QuoCards *self, guint node, const char *key, QuoDatum *ret_datum)
{
  g_return_if_fail (node < self->n_nodes && key != NULL);

  if ((quo_cards_node_parts (self, node) & QUO_CARD_VALUE) != 0)
    quo_cards_read_datum (self, self->replay, node, key, ret_datum);
  else
    *ret_datum = (QuoDatum){ .key = quo_cards_keep (self, key) };
}

void
quo_cards_read_vector (QuoCards *self, QuoReplay *replay, guint node, QuoCardVector *ret_cells)
{
  const QuoTable *table = find_table (replay, node, self->fields.vector);

  *ret_cells = (QuoCardVector){ .n = self->fields.vector >= 0 ? self->n_nodes : 0 };
  for (guint i = 0; table != NULL && i < ret_cells->n; i++)
    {
      const gint64 *count = quo_table_get (table, i);

      ret_cells->at[i] = count != NULL ? *count : 0;
    }
}

/* Returns the last index before the first entry that is not yet on disk. A sync covers the changes
 * up to the step that began it. */
static gint64
find_last_synced (QuoCards *self, guint node)
{
  guint32 last = quo_replay_last_event (self->replay, node), covered = 0;
  gint64 synced = G_MAXINT64;

  for (guint32 i = last; i != QUO_NO_EVENT && last - i < LOOK_MAX; i--)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_node (self->trace, i) != node || kind == QUO_EVENT_LOSE)
        continue;
      if (kind == QUO_EVENT_START || kind == QUO_EVENT_CRASH
          || quo_trace_step (self->trace, i) <= covered)
        break;
      if (kind == QUO_EVENT_SYNC)
        covered = MAX (covered, quo_trace_cause (self->trace, i));
      quo_trace_changes (self->trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if ((int) change.field == self->fields.log && change.kind == QUO_CHANGE_ROW)
          synced = MIN (synced, change.key - 1);
    }
  return synced;
}

/* A crash may erase the commit index, but the entries stay committed. */
static gint64
read_commit (QuoCards *self, QuoReplay *replay, guint node)
{
  QuoCardHolder *holder = &self->holders[node];
  const guint32 *crash = quo_cards_find_before (holder->crashes, quo_replay_position (replay));
  guint field = (guint) self->fields.commit;

  if (crash == NULL || quo_replay_life (replay, node) != QUO_LIFE_DOWN)
    return quo_replay_scalar (replay, node, field);
  if (holder->commit_crash != *crash)
    holder->commit = quo_replay_scalar (quo_cards_probe (self, *crash), node, field);
  holder->commit_crash = *crash;
  return holder->commit;
}

/* Returns the first index at which @node has replaced an entry that it had committed, or 0. */
static gint64
find_broken_commit (QuoCards *self, QuoReplay *replay, guint node)
{
  const QuoBrokenCommit *mark
    = quo_cards_find_before (self->holders[node].broken_commits, quo_replay_position (replay));

  return mark != NULL ? mark->first : 0;
}

static gboolean
is_committed_elsewhere (QuoCards *self, QuoReplay *replay, guint node, gint64 index)
{
  const QuoTable *log = find_table (replay, node, self->fields.log);
  const gint64 *entry = log != NULL ? quo_table_get (log, index) : NULL;
  guint n_columns
    = quo_columns_count (self->declaration->fields[self->fields.log].columns, QUO_MAX_COLUMNS);

  for (guint other = 0; entry != NULL && other < self->n_nodes; other++)
    {
      const QuoTable *table = find_table (replay, other, self->fields.log);
      const gint64 *copy = table != NULL ? quo_table_get (table, index) : NULL;

      if (copy != NULL && memcmp (copy, entry, n_columns * sizeof *entry) == 0
          && find_broken_commit (self, replay, other) == 0
          && read_commit (self, replay, other) >= index)
        return TRUE;
    }
  return FALSE;
}

/* Returns the last entry of @node that is known to be committed. An entry that has replaced a
 * committed one lies below the commit index, but counts only once another node has committed it. */
gint64
quo_cards_commit (QuoCards *self, QuoReplay *replay, guint node)
{
  quo_cards_update (self);

  gint64 commit = read_commit (self, replay, node), first = find_broken_commit (self, replay, node);

  while (first > 0 && commit >= first && !is_committed_elsewhere (self, replay, node, commit))
    commit--;
  return commit;
}

static void
read_log (QuoCards *self, guint node, QuoItems *log)
{
  const QuoTable *table = find_table (self->replay, node, self->fields.log);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;
  gint64 commit = 0;
  QuoCardRow row;

  /* A log that is not replicated commits an entry by writing it to disk. */
  if (n > 0)
    commit = self->fields.commit < 0 ? find_last_synced (self, node)
                                     : quo_cards_commit (self, self->replay, node);
  log->n_omitted = n - MIN (n, QUO_ITEMS_MAX);
  for (guint i = log->n_omitted; i < n; i++)
    {
      read_row (self, table, self->fields.log, i, &row);

      QuoCardItem entry = quo_cards_entry (self, &row, row.values[row.n - 1]);

      entry.is_tentative = entry.index > commit;
      quo_items_add (log, &entry);
    }
  if (self->fields.trimmed >= 0)
    log->n_omitted += (guint) quo_replay_scalar (self->replay, node, (guint) self->fields.trimmed);
}

void
quo_cards_add_held (QuoCards *self, const QuoCardRow *row, QuoItems *held)
{
  guint at = held->n;

  quo_cards_add_values (self, row, NULL, FALSE, held);

  /* A version is named "KEY NUMBER.NODE". Both names may contain spaces. */
  const gint64 *version = quo_cards_column (row, "version", QUO_TYPE_NAME);
  const char *name = quo_trace_name (self->trace, version != NULL ? *version : 0);
  const char *space = strrchr (name, ' ');

  while (space != NULL
         && !(g_ascii_isdigit (space[1]) && space[1 + strspn (space + 1, "0123456789")] == '.'))
    space = g_strrstr_len (name, space - name, " ");
  if (at < held->n && space != NULL)
    held->at[at].key = quo_cards_keep_printf (self, "%.*s", (int) (space - name), name);
}

static void
read_held (QuoCards *self, guint node, QuoItems *held)
{
  const QuoTable *table = find_table (self->replay, node, self->fields.held);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;
  QuoCardRow row;

  for (guint i = 0; i < MIN (n, QUO_ITEMS_MAX); i++)
    {
      read_row (self, table, self->fields.held, i, &row);
      quo_cards_add_held (self, &row, held);
    }
  for (guint i = 0; i < held->n; i++)
    held->at[i].is_tentative = TRUE;
  held->n_omitted = n - held->n;
}

/* Whether polls may have been dropped before the present moment. */
static gboolean
lacks_polls (QuoCards *self)
{
  guint n;
  const QuoPoll *polls = quo_trace_polls (self->trace, &n);

  return n == QUO_POLLS_MAX && quo_replay_position (self->replay) > polls[n - 1].event;
}

static void
read_tally (QuoCards *self, guint node, QuoCard *card)
{
  const QuoPoll *poll
    = quo_cards_find_before (self->holders[node].tallies, quo_replay_position (self->replay));
  const guint32 *crash
    = quo_cards_find_before (self->holders[node].crashes, quo_replay_position (self->replay));
  gboolean is_down = card->life == QUO_LIFE_DOWN;
  QuoVotes *tally = &card->tally;

  if (poll == NULL || lacks_polls (self))
    return;
  /* For a crashed node, what matters is whether it was counting when it crashed. */
  if (is_down && crash != NULL)
    crash = quo_cards_find_before (self->holders[node].crashes, *crash);
  if (crash != NULL && *crash > poll->event)
    return;

  /* A crashed node has its initial role, so only a tally that all roles show is marked as lost. */
  gint64 role = quo_replay_scalar (self->replay, node, (guint) self->fields.role);

  if ((self->spec->tally_roles >> role & 1) == 0
      || (self->fields.epoch >= 0 && poll->id != card->term))
    return;
  card->lost |= is_down ? QUO_CARD_TALLY : 0;
  tally->needed = poll->needed;
  for (guint i = 0; i < self->n_nodes; i++)
    if ((poll->voters & quo_poll_bit (i)) != 0)
      {
        QuoVote vote = is_down                               ? QUO_VOTE_NONE
                       : (poll->yes & quo_poll_bit (i)) != 0 ? QUO_VOTE_YES
                       : (poll->no & quo_poll_bit (i)) != 0  ? QUO_VOTE_NO
                                                             : QUO_VOTE_NONE;

        tally->n_yes += vote == QUO_VOTE_YES;
        tally->voters[tally->n] = i;
        tally->votes[tally->n++] = vote;
      }
}

static gboolean
sets_deadline (QuoCards *self, guint32 event)
{
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if ((int) change.field == self->fields.deadline)
      return TRUE;
  return FALSE;
}

static void
read_timer (QuoCards *self, guint node, QuoCard *card)
{
  QuoCardHolder *holder = &self->holders[node];
  QuoTime end = quo_replay_scalar (self->replay, node, (guint) self->fields.deadline);
  guint32 position = quo_replay_position (self->replay);

  if (end == QUO_TIME_NEVER || end <= self->time)
    return;
  if (holder->timer_end != end || holder->timer_start > self->time)
    {
      holder->timer_end = end;
      holder->timer_start = -1;
      for (guint32 i = position; holder->timer_start < 0 && i > 0 && position - i < LOOK_MAX; i--)
        if (quo_trace_node (self->trace, i - 1) == node && sets_deadline (self, i - 1))
          holder->timer_start = quo_trace_time (self->trace, i - 1);
    }
  if (holder->timer_start < 0)
    return;
  card->timer_start = holder->timer_start;
  card->timer_end = quo_trace_true_deadline (quo_run_index (self->run), node, position, end);
}

static gboolean
is_volatile (const QuoCards *self, int field)
{
  return field >= 0 && self->declaration->fields[field].storage == QUO_STORAGE_VOLATILE;
}

static guint
find_lost_parts (QuoCards *self, guint node)
{
  const QuoCardFields *fields = &self->fields;
  gboolean has_lost_values
    = is_volatile (self, fields->readings[0])
      || (is_volatile (self, fields->values[0]) && !has_disk_copy (self, self->replay, node));

  return (has_lost_values ? QUO_CARD_VALUE : 0u)
         | (is_volatile (self, fields->log) ? QUO_CARD_LOG : 0u)
         | (is_volatile (self, fields->intents) || is_volatile (self, fields->held)
              ? QUO_CARD_PENDING
              : 0u)
         | (is_volatile (self, fields->vector) ? QUO_CARD_CELLS : 0u)
         | (is_volatile (self, fields->lag) ? QUO_CARD_LAG : 0u)
         | (is_volatile (self, fields->role) ? QUO_CARD_ROLE : 0u)
         | (is_volatile (self, fields->epoch) ? QUO_CARD_TERM : 0u);
}

static void
read_header (QuoCards *self, guint node, guint parts, QuoCard *card)
{
  const QuoFieldSpec *fields = self->declaration->fields;

  if ((parts & QUO_CARD_TERM) != 0)
    {
      card->term = quo_replay_scalar (self->replay, node, (guint) self->fields.epoch);
      card->term_text
        = quo_cards_keep_printf (self, "%s %" G_GINT64_FORMAT,
                                 quo_declared_name (fields[self->fields.epoch].id), card->term);
    }
  if ((parts & QUO_CARD_ROLE) == 0)
    return;

  /* The role field follows only the highest of several transactions. */
  QuoTraceIndex *index = quo_run_index (self->run);
  guint32 now = quo_replay_position (self->replay);
  gint64 transaction = quo_trace_index_last_of_several (index) > 0
                         ? quo_trace_index_transaction_at (index, node, now)
                         : 0;
  gint64 role = transaction > 0 ? quo_trace_index_span_at (index, node, now).role
                                : quo_replay_scalar (self->replay, node, (guint) self->fields.role);
  const char *const *labels = fields[self->fields.role].columns[0].labels;

  if (role < 0 || role >= quo_declaration_n_roles (self->declaration))
    return;
  card->role = quo_replay_name_nonvoter (self->replay, index, node);
  if (card->role == NULL)
    card->role
      = labels != NULL ? _ (labels[role]) : quo_display_name (self->declaration->roles[role].id);
  if (transaction > 0)
    card->role = quo_cards_keep_printf (self, "%s T%" G_GINT64_FORMAT, card->role, transaction);
  card->is_leading = self->declaration->roles[role].is_leading;
}

/**
 * quo_cards_read:
 * @ret_card: (out): all that @node holds apart from its keys, for which see quo_cards_read_key()
 */
void
quo_cards_read (QuoCards *self, guint node, QuoCard *ret_card)
{
  g_return_if_fail (node < self->n_nodes);

  *ret_card = (QuoCard){ .parts = quo_cards_node_parts (self, node),
                         .life = quo_replay_life (self->replay, node),
                         .lag = -1,
                         .timer_end = QUO_TIME_NEVER };
  if (ret_card->life != QUO_LIFE_UP)
    ret_card->stop_name
      = quo_trace_name_stop (quo_run_index (self->run), node, quo_replay_position (self->replay));
  if (ret_card->life == QUO_LIFE_DOWN)
    ret_card->lost = find_lost_parts (self, node) & ret_card->parts;

  guint parts = ret_card->parts & ~ret_card->lost;
  QuoClockSpan clock = quo_cards_clock (self, node, quo_replay_position (self->replay));

  ret_card->clock = quo_clock_span_read (&clock, self->time);
  ret_card->clock_offset = ret_card->clock - self->time;
  read_header (self, node, parts, ret_card);
  if ((parts & QUO_CARD_LOG) != 0)
    read_log (self, node, &ret_card->log);
  if ((parts & QUO_CARD_PENDING) != 0)
    read_held (self, node, &ret_card->held);
  if ((parts & QUO_CARD_TALLY) != 0)
    read_tally (self, node, ret_card);
  if ((parts & QUO_CARD_CELLS) != 0)
    quo_cards_read_vector (self, self->replay, node, &ret_card->cells);
  if ((parts & QUO_CARD_LAG) != 0 && !ret_card->is_leading)
    ret_card->lag = quo_replay_scalar (self->replay, node, (guint) self->fields.lag);
  if ((parts & QUO_CARD_TIMER) != 0)
    read_timer (self, node, ret_card);
}

/* Returns the node whose reply ended the operation, or G_MAXUINT if there is none yet. */
static guint
find_replier (QuoCards *self, const QuoEvent *call)
{
  guint32 cause = call->peer < quo_replay_position (self->replay)
                    ? quo_trace_cause (self->trace, call->peer)
                    : QUO_NO_EVENT;

  if (cause == QUO_NO_EVENT || quo_trace_kind (self->trace, cause) != QUO_EVENT_DELIVER)
    return G_MAXUINT;
  return quo_trace_node (self->trace, quo_trace_cause (self->trace, cause));
}

/* Returns the poll with which the operation succeeded, or else its latest one. */
static QuoPoll
find_poll (QuoCards *self, const QuoEvent *call)
{
  guint n, replier = find_replier (self, call);
  const QuoPoll *polls = quo_trace_polls (self->trace, &n);
  guint first
    = (guint) quo_map_get (&self->first_polls, quo_map_pair (call->node, call->values[0]));
  guint32 end = MIN (quo_replay_position (self->replay), call->peer);
  QuoPoll sum = { 0 };

  for (guint i = first - 1; first > 0 && i < n && polls[i].event < end && !sum.is_complete; i++)
    if (i - (first - 1) == LOOK_MAX)
      return (QuoPoll){ 0 };
    else if (polls[i].client == call->node && polls[i].serial == call->values[0]
             && (replier == G_MAXUINT || polls[i].node == replier))
      sum = polls[i];
  return sum;
}

/**
 * quo_cards_quorum:
 * @invoke: the event that begins an operation
 *
 * Returns: whether any replica has been counted for the operation so far
 */
gboolean
quo_cards_quorum (QuoCards *self, guint32 invoke, QuoCardQuorum *ret_quorum)
{
  QuoEvent call;

  *ret_quorum = (QuoCardQuorum){ 0 };
  if (invoke >= self->n_events || quo_trace_kind (self->trace, invoke) != QUO_EVENT_INVOKE)
    return FALSE;
  quo_trace_read (self->trace, invoke, &call);

  QuoPoll poll = find_poll (self, &call);

  if (poll.yes == 0 || __builtin_popcount (poll.yes) > QUO_ITEMS_MAX
      || (!poll.is_complete && lacks_polls (self)))
    return FALSE;
  *ret_quorum = (QuoCardQuorum){ call.node, call.what != QUO_OP_READ, poll.is_complete };
  for (guint i = 0; i < self->n_nodes; i++)
    if ((poll.yes & quo_poll_bit (i)) != 0)
      ret_quorum->members[ret_quorum->n++] = i;
  return TRUE;
}

/* Whether a durable table of @node has a row with @value for @key, or is too long to tell. */
static gboolean
may_be_on_disk (QuoCards *self, guint node, const char *key, const char *value)
{
  QuoCardRow row;

  for (int field = 0; self->declaration->fields[field].id != NULL; field++)
    {
      const QuoTable *table
        = is_volatile (self, field) || self->declaration->fields[field].shape == QUO_SHAPE_SCALAR
            ? NULL
            : find_table (self->replay, node, field);
      guint n = table != NULL ? quo_table_n_rows (table) : 0;

      /* The values of a log or a set are computed from several rows. */
      if (n > SEARCHED_MAX
          || (n > 0 && (field == self->fields.log || self->syntax.type == QUO_RESULT_SET)))
        return TRUE;
      for (guint i = 0; i < n; i++)
        {
          read_row (self, table, field, i, &row);

          const gint64 *name = quo_cards_column (&row, "value", QUO_TYPE_NAME);

          if (name != NULL && g_strcmp0 (quo_trace_name (self->trace, *name), value) == 0
              && g_strcmp0 (quo_cards_row_key (self, &row), key) == 0)
            return TRUE;
        }
    }
  return self->fields.trimmed >= 0
         && quo_replay_scalar (self->replay, node, (guint) self->fields.trimmed) > 0;
}

/* Whether @node had a value for @key just before its latest crash that its disk cannot restore. */
gboolean
quo_cards_lost_at_crash (QuoCards *self, guint node, const char *key)
{
  g_return_val_if_fail (node < self->n_nodes, FALSE);

  const guint32 *crash
    = quo_cards_find_before (self->holders[node].crashes, quo_replay_position (self->replay));
  QuoDatum datum;

  if (crash == NULL)
    return FALSE;
  quo_cards_read_datum (self, self->replay, node, key, &datum);
  if (datum.pending.text != NULL)
    return FALSE;
  quo_cards_read_datum (self, quo_cards_probe (self, *crash), node, key, &datum);
  return datum.values.n > 0 && !may_be_on_disk (self, node, key, datum.values.at[0].value);
}

/* Reads whom @node has voted for at the last seek, or QUO_NO_NODE. Returns FALSE if the protocol
 * declares no vote. */
gboolean
quo_cards_read_vote (QuoCards *self, guint node, int *ret_candidate)
{
  if (self->spec->vote == NULL)
    return FALSE;

  int field = quo_declaration_find_field (self->declaration, self->spec->vote);

  g_assert (field >= 0);
  *ret_candidate = (int) quo_replay_scalar (self->replay, node, (guint) field);
  return TRUE;
}

static QuoTime
read_clock (QuoCards *self, guint node)
{
  QuoClockSpan clock = quo_cards_clock (self, node, quo_replay_position (self->replay));

  return quo_clock_span_read (&clock, self->time);
}

/* Returns the coarsest of 100 ms, 10 ms and 1 ms that tells the nodes' clocks apart now, in ns.
 * Differences below 1 ms do not count. */
QuoTime
quo_cards_clock_resolution (QuoCards *self)
{
  QuoTime resolution = 100 * QUO_MILLISECOND;

  for (guint node = 1; node < self->n_nodes; node++)
    for (guint other = 0; other < node; other++)
      {
        QuoTime one = read_clock (self, node), another = read_clock (self, other);
        QuoTime gap = MAX (one, another) - MIN (one, another);

        while (gap >= QUO_MILLISECOND && gap < resolution)
          resolution /= 10;
      }
  return resolution;
}
