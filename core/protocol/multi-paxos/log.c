/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The chosen commands of the log are applied to a store. A command is a text whose
 * words are quoted as in a shell: "no-op", "read x", "x = 1" or "x = 2 if 1". */

#include "protocol/multi-paxos/multi-paxos-private.h"

#include <string.h>

typedef struct
{
  gint64 serial;
  gint64 status;
  gint64 value;
} Session;

/* Returns NULL for a gap. */
const Entry *
quo_multi_paxos_entry (QuoNode *node,
                       gint64   slot)
{
  return (const Entry *) quo_table_get (quo_node_table (node, FIELD_LOG), slot);
}

void
quo_multi_paxos_tell (QuoNode     *node,
                      guint        kind,
                      gint64       slot,
                      const Entry *entry)
{
  quo_node_tell (node, &(QuoTallyFact) {
    .kind = kind,
    .ballot = quo_node_get (node, FIELD_BALLOT),
    .value = entry->command,
    .slot = slot,
    .request = quo_map_pair (entry->client, entry->serial),
  });
}

static void
add_word (GString    *text,
          const char *before,
          const char *word)
{
  gboolean is_plain = *word != '\0' && strpbrk (word, " \t\n'\"\\#") == NULL;
  g_autofree char *quoted = is_plain ? NULL : g_shell_quote (word);

  g_string_append (text, before);
  g_string_append (text, is_plain ? word : quoted);
}

gint64
quo_multi_paxos_encode (QuoNode     *node,
                        const QuoOp *op)
{
  g_autoptr (GString) text = g_string_new (NULL);

  add_word (text, op->kind == QUO_OP_READ ? "read " : "", quo_node_text (node, op->key));
  if (op->kind != QUO_OP_READ)
    add_word (text, " = ", quo_node_text (node, op->value));
  if (op->kind == QUO_OP_CAS)
    add_word (text, " if ", quo_node_text (node, op->expected));

  return quo_node_intern (node, text->str);
}

static Session
execute (QuoNode     *node,
         QuoRowCache *cache,
         const Entry *entry)
{
  Session result = { entry->serial, QUO_STATUS_OK, 0 };
  g_auto (GStrv) words = NULL;
  gint64 key, old;
  int n = 0;

  g_shell_parse_argv (quo_node_text (node, entry->command), &n, &words, NULL);
  if (n != N_WORDS_READ && n != N_WORDS_WRITE && n != N_WORDS_CAS)
    return result;

  key = quo_node_intern (node, words[n == N_WORDS_READ ? 1 : 0]);
  old = quo_node_cell (node, FIELD_STORE, key, 0);
  if (n == N_WORDS_READ)
    result.value = old;
  else if (n == N_WORDS_CAS && old != quo_node_intern (node, words[4]))
    result = (Session) { entry->serial, QUO_STATUS_FAILED, old };
  else
    quo_row_cache_set (cache, node, FIELD_STORE, key,
                       (gint64[]) { quo_node_intern (node, words[2]) });

  return result;
}

/* A request that is tried again can be chosen in two slots. Only the first counts. */
static void
apply (QuoNode     *node,
       QuoRowCache *cache,
       gint64       slot,
       const Entry *entry)
{
  Session result;

  if (entry->serial > 0
      && entry->serial <= quo_node_cell (node, FIELD_SESSIONS, entry->client, 0)
      && !quo_node_has_fault (node, FAULT_NO_SESSIONS))
    return;

  result = execute (node, cache, entry);
  if (entry->serial <= 0)
    return;
  quo_row_cache_set (cache, node, FIELD_SESSIONS, entry->client, &result);
  quo_multi_paxos_tell (node, FACT_APPLIED, slot, entry);
}

/* Answers a request if it is the client's latest that was applied. */
gboolean
quo_multi_paxos_reply (QuoNode *node,
                       guint    client,
                       gint64   serial)
{
  const Session *session
    = (const Session *) quo_table_get (quo_node_table (node, FIELD_SESSIONS), client);

  if (session == NULL || session->serial != serial)
    return FALSE;
  quo_node_reply (node, client, serial, (QuoStatus) session->status, session->value);

  return TRUE;
}

/* Commands are applied in the order of their slots, never past a gap (section 3). */
void
quo_multi_paxos_learn (QuoNode *node,
                       gint64   slot)
{
  const Entry *entry = quo_multi_paxos_entry (node, slot);

  g_assert (entry != NULL && slot == quo_node_get (node, FIELD_COMMIT) + 1);
  quo_node_set (node, FIELD_COMMIT, slot);
  quo_multi_paxos_tell (node, QUO_TALLY_LEARNED, slot, entry);
  apply (node, NULL, slot, entry);
}

void
quo_multi_paxos_forget_replay (Replayed *self)
{
  quo_row_cache_clear (&self->rows);
  self->n_slots = 0;
}

/* Builds the store again from the disk. */
void
quo_multi_paxos_replay (QuoNode *node)
{
  Replayed *replayed = quo_node_recovery_cache (node);
  gint64 slot;

  /* The node has lost its disk. */
  if (quo_node_get (node, FIELD_COMMIT) < replayed->n_slots)
    quo_multi_paxos_forget_replay (replayed);
  quo_row_cache_restore (&replayed->rows, node);
  for (slot = replayed->n_slots + 1; slot <= quo_node_get (node, FIELD_COMMIT); slot++)
    {
      const Entry *entry = quo_multi_paxos_entry (node, slot);

      if (entry == NULL)
        break;
      apply (node, &replayed->rows, slot, entry);
    }
  replayed->n_slots = slot - 1;
  quo_node_set (node, FIELD_COMMIT, slot - 1);
}
