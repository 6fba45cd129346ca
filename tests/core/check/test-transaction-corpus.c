/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Transactions of recorded and made-up histories, each with a certain verdict for ten
 * levels. */

#include "check/transactions/transactions.h"
#include "common/history.h"
#include "corpus.h"
#include "history/formats/reader.h"

#include <string.h>

#define FIRST_LEVEL 3 /* column */
#define N_COLUMNS   10

static const QuoIsolation columns[N_COLUMNS] = {
  QUO_LEVEL_READ_COMMITTED, QUO_LEVEL_SESSION_READ_COMMITTED,
  QUO_LEVEL_SESSION_READ_ATOMIC, QUO_LEVEL_SESSION_CAUSAL, QUO_LEVEL_SESSION_PREFIX,
  QUO_LEVEL_SNAPSHOT, QUO_LEVEL_SESSION_SNAPSHOT, QUO_LEVEL_SERIALIZABLE,
  QUO_LEVEL_SESSION_SERIALIZABLE, QUO_LEVEL_STRICT,
};

static const char * const names[N_COLUMNS] = {
  "rc", "s-rc", "s-ra", "s-causal", "s-prefix", "si", "s-si", "ser", "s-ser", "strict",
};

static QuoHistory *
read_text (const char *name,
           const char *text,
           gsize       length)
{
  g_autoptr (GError) error = NULL;
  QuoHistory *history = history_read (name, text, length, NULL, &error);

  g_assert_no_error (error);

  return history;
}

/* Cuts the list behind "history" out of a record that begins at @record. */
static QuoHistory *
read_record (const char *name,
             const char *record)
{
  const char *begin = strchr (strstr (record, "history"), '[');
  const char *end = begin;
  guint depth = 0;

  do
    {
      depth += *end == '[';
      depth -= *end == ']';
      end++;
    }
  while (depth > 0);

  return read_text (name, begin, (gsize) (end - begin));
}

/* Returns: the number of verdicts that were compared. */
static guint
judge (const char  *name,
       QuoHistory  *history,
       char       **fields,
       guint       *n_wrong)
{
  guint n = 0;

  for (guint i = 0; i < N_COLUMNS; i++)
    {
      const char *expected = fields[FIRST_LEVEL + i];
      QuoBudget budget = { 200000000, NULL };
      g_auto (QuoFinding) finding;

      if (strcmp (expected, "?") == 0)
        continue;
      quo_finding_init (&finding);
      quo_search_level (history, columns[i], &budget, &finding);
      n++;
      if (strcmp (expected, "-") == 0
              ? finding.kind != QUO_VERDICT_UNDECIDED
              : finding.kind == (strcmp (expected, "ok") == 0 ? QUO_VERDICT_HOLDS
                                                              : QUO_VERDICT_VIOLATED))
        continue;
      (*n_wrong)++;
      g_test_message ("%s, %s: found %s, expected %s", name, names[i],
                      quo_verdict_ids[finding.kind], expected);
    }

  return n;
}

static char *
load (const char *folder,
      const char *name)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : NULL;
}

static char *
find_record (const char *text,
             const char *id)
{
  g_autofree char *quoted = g_strdup_printf ("\"%s\"", id);

  return strstr (text, quoted);
}

/* Returns: how many verdicts of one row were compared. */
static guint
judge_row (const char  *folder,
           char       **fields,
           const char  *json,
           const char  *edn,
           guint       *n_wrong)
{
  const char *name = fields[0];
  g_autoptr (QuoHistory) history = NULL;
  g_autoptr (QuoHistory) same = NULL;
  g_autofree char *text = NULL;

  if (strcmp (fields[1], "other") == 0)
    return 0;
  if (g_str_has_prefix (name, "tiny#"))
    {
      history = read_record (name, find_record (json, name + strlen ("tiny#")));
      same = read_record (name, find_record (edn, name + strlen ("tiny#")));
      return judge (name, history, fields, n_wrong) + judge (name, same, fields, n_wrong);
    }

  text = load (folder, name);
  g_assert_nonnull (text);
  history = read_text (name, text, strlen (text));

  return judge (name, history, fields, n_wrong);
}

/* Checks the rows whose name starts with @prefix. Returns: the number of verdicts. */
static guint
check_table (const char *folder,
             const char *prefix)
{
  g_autofree char *table = load (folder, "VERDICTS.tsv");
  g_autofree char *json = load (folder, "tiny.jsonl");
  g_autofree char *edn = load (folder, "tiny.edn");
  g_auto (GStrv) lines = NULL;
  guint n = 0, n_wrong = 0;

  g_assert_nonnull (table);
  lines = g_strsplit (table, "\n", -1);
  for (guint i = 1; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], "\t", -1);

      if (g_strv_length (fields) > FIRST_LEVEL + N_COLUMNS && g_str_has_prefix (lines[i], prefix))
        n += judge_row (folder, fields, json, edn, &n_wrong);
    }
  g_test_message ("%u verdicts", n);
  g_assert_cmpuint (n_wrong, ==, 0);

  return n;
}

static void
test_levels (void)
{
  const char *folder = g_test_get_filename (G_TEST_DIST, "core", "check", "transactions", NULL);

  g_assert_cmpuint (check_table (folder, ""), >, 7000);
}

static void
test_public (void)
{
  g_autofree char *folder = corpus_path ("transactions");

  if (g_file_test (folder, G_FILE_TEST_IS_DIR))
    g_assert_cmpuint (check_table (folder, "public/"), >, 100);
  else
    g_test_skip ("the folder with recorded histories is missing");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/core/check/transaction-corpus/certain-verdicts-are-found-again",
                   test_levels);
  g_test_add_func ("/core/check/transaction-corpus/public-verdicts-are-reproduced", test_public);

  return g_test_run ();
}
