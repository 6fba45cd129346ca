/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial snapshot and log. */

#include "protocol/raft/raft-private.h"

#include "contract/initial-disk.h"

/* Returns the last index that the snapshot covers, or 0 without a snapshot. */
static gint64
read_snapshot (QuoInitialDisk *disk)
{
  static const guint fields[]
    = { FIELD_SNAPSHOT, FIELD_SNAPSHOT_TERM, FIELD_SNAPSHOT_MEMBERS, FIELD_SNAPSHOT_DIGEST };
  const GPtrArray *rows = quo_initial_rows (disk, FIELD_SNAPSHOT);
  gint64 index = quo_initial_scalar (disk, FIELD_SNAPSHOT_INDEX);

  if (rows->len > 0 && quo_initial_rows (disk, FIELD_SNAPSHOT_INDEX)->len == 0)
    {
      index = 1;
      quo_initial_add (disk, &(QuoInitial){ disk->node, FIELD_SNAPSHOT_INDEX, 0, { index } });
    }
  if (index == 0)
    {
      for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
        /* Translators: the reason that an initial snapshot is ignored. */
        quo_initial_warn_field (disk, fields[i], _ ("“snapshot-index” is 0"));
      return 0;
    }

  for (guint i = 0; i < rows->len; i++)
    {
      QuoInitial *row = rows->pdata[i];
      const SnapshotRow *entry = (gconstpointer) row->columns;

      /* The next snapshot overwrites the rows from 1 on. */
      row->key = i + 1;
      if (entry->client == QUO_NO_NODE && entry->key == 0)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
      else if (entry->client == QUO_NO_NODE)
        quo_initial_report_write (disk, entry->key, entry->value, index, FALSE);
      else if (entry->client < disk->config->n_nodes || entry->serial < 1)
        quo_initial_warn (disk, row, _ ("the row does not specify a client operation"));
    }

  return index;
}

static void
replay (QuoInitialDisk *disk, QuoNames *words, const QuoInitial *row, gboolean is_tentative)
{
  const LogRow *entry = (gconstpointer) row->columns;
  const char *text = quo_initial_text (disk, entry->command);
  QuoRaftCommand command;

  quo_raft_command_parse (words, text, &command);
  if (command.is_no_op)
    {
      /* A configuration is written as "[A B C]". */
      if (text[0] != '\0' && text[0] != '[' && !g_str_equal (text, "no-op"))
        quo_initial_warn (disk, row,
                          _ ("the command is treated as a no-op. A write has the form “x = 1”; put "
                             "a key or value that contains spaces in double quotes"));
      return;
    }

  QuoInitialState state = {
    .key = quo_names_get (words, (guint32) command.key),
    .op = QUO_OP_WRITE,
    .value = quo_names_get (words, (guint32) command.value),
    .item = quo_names_get (words, (guint32) command.value),
    .version = { row->key },
    .is_tentative = is_tentative,
  };
  const char *expected = quo_names_get (words, (guint32) command.expected);

  if (command.kind == QUO_OP_APPEND)
    {
      g_autofree char *list
        = quo_raft_command_appended (quo_initial_latest (disk, state.key), state.item);

      if (list != NULL)
        quo_initial_report_append (disk, state);
      else
        quo_initial_warn (disk, row, _ ("the append fails because the list would be too long"));
    }
  else if (command.kind == QUO_OP_WRITE
           || (command.kind == QUO_OP_CAS
               && g_str_equal (expected, quo_initial_latest (disk, state.key))))
    quo_initial_report (disk, &state);
}

/* Returns whether @row gives a configuration. */
gboolean
quo_raft_initial_has_members (const QuoSimConfig *config, const QuoInitial *row)
{
  const LogRow *entry = (gconstpointer) row->columns;

  if (row->field != FIELD_LOG)
    return row->field == FIELD_SNAPSHOT_MEMBERS;
  return entry->command != 0 && quo_names_get (config->names, (guint32) entry->command)[0] == '[';
}

/* Returns a new array that says for each server whether the scenario leaves its term open. A vote
 * belongs to a particular term, so it does not. */
static gboolean *
find_open_terms (const QuoSimConfig *config)
{
  gboolean *is_open = g_new (gboolean, config->n_nodes);

  for (guint i = 0; i < config->n_nodes; i++)
    is_open[i] = TRUE;
  quo_each (const QuoInitial, row, config->initial)
    if (row->field == FIELD_TERM
        || (row->field == FIELD_VOTED_FOR && row->columns[0] != QUO_NO_NODE))
      is_open[row->node] = FALSE;
  return is_open;
}

/* Returns whether a majority has reached @term, as the election of its leader requires. With other
 * configurations than all servers, the voters of that election are unknown. */
static gboolean
may_have_had_leader (const QuoSimConfig *config, gint64 term, gboolean counts_open_terms)
{
  const QuoRaftOptions *options = config->options;
  g_autofree gboolean *has_reached
    = counts_open_terms ? find_open_terms (config) : g_new0 (gboolean, config->n_nodes);
  guint n_reached = 0;

  if (options->members > 0 || term <= 0)
    return TRUE;
  quo_each (const QuoInitial, row, config->initial)
    {
      gboolean has_term
        = row->field == FIELD_LOG || row->field == FIELD_TERM || row->field == FIELD_SNAPSHOT_TERM;

      if (quo_raft_initial_has_members (config, row))
        return TRUE;
      has_reached[row->node] |= has_term && row->columns[0] >= term;
    }
  for (guint i = 0; i < config->n_nodes; i++)
    n_reached += has_reached[i] ? 1 : 0;
  return n_reached > config->n_nodes / 2;
}

/* Returns the last entry of the highest term in any log, which its leader has; or NULL. */
static const QuoInitial *
find_latest_entry (const QuoSimConfig *config)
{
  const QuoInitial *latest = NULL;

  quo_each (const QuoInitial, row, config->initial)
    {
      gboolean is_later = latest == NULL || row->columns[0] > latest->columns[0]
                          || (row->columns[0] == latest->columns[0] && row->key > latest->key);

      if (row->field == FIELD_LOG && is_later)
        latest = row;
    }
  return latest;
}

/* Exercises give only logs. A server starts in the term of its last entry, unless nobody could then
 * have led the highest term in any log: in that case, all open terms rise to that one. */
static void
fill_open_terms (QuoInitialDisk *disk)
{
  const QuoSimConfig *config = disk->config;
  const QuoInitial *latest = find_latest_entry (config);

  if (latest == NULL || may_have_had_leader (config, latest->columns[0], FALSE))
    return;

  g_autofree gboolean *is_open = find_open_terms (config);
  gboolean has_given_term = FALSE;

  for (guint i = 0; i < config->n_nodes; i++)
    has_given_term |= !is_open[i];
  for (guint i = 0; i < config->n_nodes; i++)
    {
      if (!is_open[i])
        continue;
      quo_initial_add (disk, &(QuoInitial){ i, FIELD_TERM, 0, { latest->columns[0] } });
      /* A server with a lower term can still stand in this one, and must not win it again. */
      if (has_given_term)
        quo_initial_add (disk, &(QuoInitial){ i, FIELD_VOTED_FOR, 0, { latest->node } });
    }
}

static void
check_last_entry (QuoInitialDisk *disk)
{
  const GPtrArray *log = quo_initial_rows (disk, FIELD_LOG);
  const QuoInitial *last = log->len > 0 ? log->pdata[log->len - 1] : NULL;

  if (last != NULL && quo_initial_n_copies (disk, last) <= disk->config->n_nodes / 2
      && !may_have_had_leader (disk->config, ((const LogRow *) last->columns)->term, TRUE))
    quo_initial_warn_unreachable (disk, last,
                                  _ ("no leader could have created its last entry, because no "
                                     "majority of the servers has reached that entry's term"));
}

/* @last_term is that of the last entry. */
static void
check_term (QuoInitialDisk *disk, gint64 last_term)
{
  gint64 term = quo_initial_scalar (disk, FIELD_TERM);

  if (term == 0 && quo_initial_scalar (disk, FIELD_VOTED_FOR) != QUO_NO_NODE)
    quo_initial_warn_field (disk, FIELD_VOTED_FOR, _ ("a server cannot have voted in term 0"));
  if (term >= last_term)
    return;
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_TERM))
    quo_initial_warn_unreachable (disk, row,
                                  _ ("its term is lower than that of its last log entry, so it "
                                     "starts in the entry's term instead"));
  quo_initial_warn_field (disk, FIELD_VOTED_FOR,
                          _ ("“term” is lower than the term of the last log entry"));
}

void
quo_raft_read_initial (QuoInitialDisk *disk)
{
  const QuoRaftOptions *options = disk->config->options;
  g_autoptr (QuoNames) words = quo_names_new ();
  gint64 index = read_snapshot (disk);
  gint64 term = index > 0 ? quo_initial_scalar (disk, FIELD_SNAPSHOT_TERM) : 0;
  /* A prefix that all servers have is certain to commit. Only a local read can precede that. */
  gboolean is_tentative = options->reads == READS_LOCAL;

  if (disk->node == 0)
    fill_open_terms (disk);
  check_last_entry (disk);
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_LOG))
    {
      const LogRow *entry = (gconstpointer) row->columns;

      is_tentative |= quo_initial_n_copies (disk, row) < disk->config->n_nodes;
      row->key = ++index;
      if (entry->command != 0)
        replay (disk, words, row, is_tentative);
      if (entry->term < term)
        quo_initial_warn_unreachable (disk, row,
                                      _ ("the terms of successive log entries must not decrease"));
      term = entry->term;
    }
  check_term (disk, term);
}
