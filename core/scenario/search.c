/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/search.h"

#include <string.h>

/* What a match of the whole query adds to an item's score. */
enum
{
  SCORE_TITLE = 100,
  SCORE_TITLE_WORDS = 50, /* all words are in the title, in any order */
  SCORE_CHAPTER = 60,
  SCORE_NAME = 30,
  SCORE_TAG = 20,
  SCORE_SYNONYM = 20,
  SCORE_TITLE_START = 10,
  SCORE_TEXT = 10,
  /* This prefers introductory scenarios, whatever the query. */
  SCORE_LESSON = 15,
  /* In a partial match, each byte of a matched word outweighs all of those. */
  SCORE_MATCHED_BYTE = 1000,
};

/* Shorter words, such as “of”, match too much to make a partial match. */
#define PARTIAL_WORD_BYTES 3

/* The names under which users know the views. */
static const struct
{
  const char *id;
  const char *names;
} view_names[] = {
  { "sequence", "sequence diagram message sequence chart" },
  { "states", "state transitions state machine state diagram" },
  { "space-time", "space-time diagram timeline" },
  { "network", "network node graph spread" },
  { "figure", "figure" },
};

/* An item that has the first phrase is also found by the other words. */
static const struct
{
  const char *has;
  const char *also;
} synonyms[] = {
  { "two phase commit", "2pc atomic commit distributed transaction" },
  { "three phase commit", "3pc atomic commit distributed transaction" },
  { "paxos commit", "atomic commit distributed transaction" },
  { "replicated register", "crdt conflict-free replicated data type" },
  { "partition", "netsplit network" },
  { "isolated", "netsplit partition" },
  { "deposed leader", "split brain" },
  { "two primaries", "split brain" },
  { "strong", "strong consistency linearizable linearizability" },
  { "causal", "causal consistency happened-before" },
  { "eventual", "eventual consistency eventually consistent" },
  { "weak", "weak consistency cache" },
  { "sequential", "sequential consistency" },
  { "last writer", "lww last-write-wins last writer wins" },
  { "merkle tree", "hash tree" },
  { "exercise", "task" },
  { "raft", "leader election consensus etcd" },
  { "gossip", "epidemic anti-entropy rumor rumour" },
  { "swim", "membership failure detector gossip" },
  { "primary backup", "leader follower replication fail-over failover master" },
  { "quorum", "dynamo cassandra r+w>n" },
  { "vector clock", "version vector causality lamport" },
  { "bully", "leader election coordinator garcia-molina" },
  { "paxos", "consensus synod ballot proposer acceptor lamport" },
  { "multi paxos", "multipaxos replicated log state machine replication" },
  { "lease lock", "distributed lock mutex fencing token chubby zookeeper redlock" },
  { "saga", "distributed transaction microservices orchestration rollback" },
  { "chandy lamport", "chandy lamport distributed snapshot global state checkpoint" },
  { "phi accrual", "failure detector heartbeat cassandra akka φ" },
  { "stale read", "old value outdated" },
  { "fallback", "graceful degradation" },
  { "falls back", "graceful degradation fallback" },
  { "circuit breaker", "graceful degradation" },
  { "stale if error", "graceful degradation" },
  { "linearizab", "strong consistency" },
  { "lease", "clock timeout" },
  { "during a partition", "cap theorem trade-offs tradeoffs" },
  { "minority partition", "cap theorem" },
  { "sloppy quorum", "cap theorem" },
  { "consistent but unavailable", "cap theorem trade-offs tradeoffs" },
  { "cap theorem", "trade-offs tradeoffs" },
  { "best practice", "trade-offs tradeoffs" },
};

/* Folds case and drops punctuation: "Split-brain:" becomes " split brain". Each word follows a
 * space, so a substring search finds only the beginnings of words. */
static char *
normalize (const char *text)
{
  g_autofree char *folded = g_utf8_casefold (text, -1);
  GString *words = g_string_new (NULL);
  gboolean is_in_word = FALSE;

  for (const char *at = folded; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);
      gboolean is_letter = g_unichar_isalnum (c) || g_unichar_ismark (c);
      /* Chinese and Japanese do not separate their words. */
      gboolean is_word = g_unichar_iswide (c);

      if (is_letter && (!is_in_word || is_word))
        g_string_append_c (words, ' ');
      if (is_letter)
        g_string_append_unichar (words, c);
      is_in_word = is_letter && !is_word;
    }
  return g_string_free (words, FALSE);
}

static gboolean
has_phrase (const char *text, const char *phrase)
{
  g_autofree char *words = normalize (text);

  return strstr (words, phrase) != NULL;
}

static gboolean
has_all_words (const char *text, const char *phrase)
{
  g_autofree char *words = normalize (text);

  for (const char *at = phrase; at != NULL; at = strchr (at + 1, ' '))
    {
      g_autofree char *word = g_strndup (at, 1 + strcspn (at + 1, " "));

      if (strstr (words, word) == NULL)
        return FALSE;
    }
  return TRUE;
}

static char *
collect_synonyms (const char *text, const char *view)
{
  g_autofree char *words = normalize (text);
  GString *found = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (synonyms); i++)
    if (strstr (words, synonyms[i].has) != NULL)
      g_string_append_printf (found, " %s", synonyms[i].also);
  for (guint i = 0; i < G_N_ELEMENTS (view_names); i++)
    if (g_strcmp0 (view, view_names[i].id) == 0)
      g_string_append_printf (found, " %s", view_names[i].names);
  return g_string_free (found, FALSE);
}

/**
 * quo_search_score:
 * @query: UTF-8; each of its words must begin a word in the item or in its synonyms
 *
 * Returns: 0 if @item does not match, and otherwise more for a better match
 */
guint
quo_search_score (const QuoSearchItem *item, const char *query)
{
  g_autofree char *phrase = normalize (query);
  g_autofree char *title = normalize (item->title);
  g_autofree char *tags = g_strjoinv (" ", (char **) item->tags);
  g_autofree char *text
    = g_strjoin (" ", item->title, item->name, tags, item->chapter, item->text, NULL);
  g_autofree char *also = collect_synonyms (text, item->view);
  g_autofree char *all = g_strconcat (text, also, NULL);
  guint score = 1;

  if (*phrase == '\0' || !has_all_words (all, phrase))
    return 0;
  if (strstr (title, phrase) != NULL)
    score += g_str_has_prefix (title, phrase) ? SCORE_TITLE + SCORE_TITLE_START : SCORE_TITLE;
  else if (has_all_words (title, phrase))
    score += SCORE_TITLE_WORDS;
  else if (has_phrase (also, phrase))
    score += SCORE_SYNONYM;
  if (has_phrase (item->chapter, phrase) && strstr (title, phrase) == NULL)
    score += SCORE_CHAPTER;
  score += has_phrase (item->name, phrase) ? SCORE_NAME : 0;
  score += has_phrase (tags, phrase) ? SCORE_TAG : 0;
  score += has_phrase (text, phrase) ? SCORE_TEXT : 0;
  score += *item->chapter != '\0' ? SCORE_LESSON : 0;
  return score;
}

/**
 * quo_search_score_partially:
 * @query: UTF-8, which no item matches as a whole
 *
 * Returns: 0 if @item has none of the words, and otherwise more for more and longer words
 */
guint
quo_search_score_partially (const QuoSearchItem *item, const char *query)
{
  g_autofree char *phrase = normalize (query);
  g_auto (GStrv) words = g_strsplit (phrase, " ", -1);
  guint score = 0;

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint length = (guint) strlen (words[i]);
      guint own = length >= PARTIAL_WORD_BYTES ? quo_search_score (item, words[i]) : 0;

      score += own > 0 ? own + length * SCORE_MATCHED_BYTE : 0;
    }
  return score;
}
