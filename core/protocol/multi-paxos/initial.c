/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial log. */

#include "protocol/multi-paxos/multi-paxos-private.h"

#include "contract/initial-disk.h"

static void
replay (QuoInitialDisk *disk, const QuoInitial *row, gboolean is_tentative)
{
  const char *text = quo_initial_text (disk, ((const Entry *) row->columns)->command);
  g_auto (GStrv) words = NULL;
  int n = 0;

  g_shell_parse_argv (text, &n, &words, NULL);

  gboolean is_update = n == N_WORDS_WRITE || n == N_WORDS_CAS;

  if (is_update
        ? !g_str_equal (words[1], "=") || (n == N_WORDS_CAS && !g_str_equal (words[3], "if"))
        : text[0] != '\0' && !g_str_equal (text, "no-op")
            && (n != N_WORDS_READ || !g_str_equal (words[0], "read")))
    quo_initial_warn (disk, row,
                      _ ("expected “x = 1”, “x = 2 if 1”, “read x” or “no-op”; put a key or value "
                         "that contains spaces in double quotes"));
  if (n == N_WORDS_WRITE
      || (n == N_WORDS_CAS && g_str_equal (words[4], quo_initial_latest (disk, words[0]))))
    {
      QuoInitialState state
        = { words[0], QUO_OP_WRITE, words[2], NULL, { row->key }, is_tentative };

      quo_initial_report (disk, &state);
    }
}

void
quo_multi_paxos_read_initial (QuoInitialDisk *disk)
{
  const Options *options = disk->config->options;
  const GPtrArray *log = quo_initial_rows (disk, FIELD_LOG);
  gint64 commit = quo_initial_scalar (disk, FIELD_COMMIT);
  gboolean is_tentative = FALSE;

  /* A prefix that all acceptors have is certain to be chosen. Only a local read can precede that. */
  quo_each_pointer (const QuoInitial, row, log)
    {
      if (row->key > commit)
        is_tentative |= options->reads == READS_LOCAL
                        || quo_initial_n_copies (disk, row) < disk->config->n_nodes;
      replay (disk, row, is_tentative);
    }
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_ACCEPTED_IN))
    {
      if (row->key < 1 || row->key > log->len)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_ENTRY);
      else if (row->columns[0] > quo_initial_scalar (disk, FIELD_BALLOT))
        quo_initial_warn_unreachable (disk, row,
                                      _ ("the accepted ballot is higher than the promised ballot"));
    }
  if (commit < 0 || commit > log->len)
    quo_initial_warn_field (disk, FIELD_COMMIT, QUO_INITIAL_NO_ENTRY);
  quo_initial_check_range (disk, FIELD_BALLOT, 0, G_MAXINT64);
}
