/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Writes follow reads (Terry and others 1994): who sees a write also sees what its
 * writer had read before.
 */

#include "check/search/reads-from.h"

#include <stdlib.h>
#include <string.h>

/* A session read a row's write, or one that is known to be newer. */
typedef struct
{
  guint32 session;
  guint32 row;     /* or the number of rows and a key: any written value of it */
  guint32 place;   /* of the read */
  guint32 floor;   /* writes of the row before this are older than what was read */
  guint32 passed;  /* these are as old, or older */
  guint32 read;
} Heard;

typedef struct
{
  guint32 n_places; /* of a session or a row: the observer has seen so many */
  guint32 write;
  guint32 read;
} Seen;

typedef struct
{
  const QuoReadsFrom *from;
  GArray             *heard;    /* Heard, sorted */
  Seen               *sessions;
  Seen               *rows;
} Observer;

static int
compare_heard (gconstpointer a,
               gconstpointer b)
{
  const Heard *x = a;
  const Heard *y = b;

  if (x->session != y->session)
    return x->session < y->session ? -1 : 1;
  if (x->row != y->row)
    return x->row < y->row ? -1 : 1;

  return (x->place > y->place) - (x->place < y->place);
}

/* Each session's reads by row, each with the highest floors up to it. */
static GArray *
gather_heard (const QuoReadsFrom *from)
{
  GArray *heard = g_array_new (FALSE, FALSE, sizeof (Heard));

  for (guint32 i = 0; i < from->n; i++)
    {
      guint32 write = from->writer[i];
      guint32 key = from->key[i];
      Heard one = { from->session[i], from->n_rows + key, from->place[i], 1, 1, i };
      guint32 parent;

      if (write >= from->n)
        continue;
      g_array_append_val (heard, one);
      one.row = from->row_of[write];
      one.floor = from->place[write];
      one.passed = one.floor + 1;
      g_array_append_val (heard, one);
      parent = from->parent[from->session[write]];
      if (parent == QUO_NO_ITEM)
        continue;
      one.row = quo_reads_from_find_row (from, key, from->session[parent]);
      one.floor = one.passed = from->place[parent] + 1;
      if (one.row != QUO_NO_INDEX)
        g_array_append_val (heard, one);
    }
  g_array_sort (heard, compare_heard);
  for (guint i = 1; i < heard->len; i++)
    {
      const Heard *last = &g_array_index (heard, Heard, i - 1);
      Heard *one = &g_array_index (heard, Heard, i);

      if (last->session != one->session || last->row != one->row
          || last->passed <= one->passed)
        continue;
      one->floor = last->floor;
      one->passed = last->passed;
      one->read = last->read;
    }

  return heard;
}

/* What the session had heard of a row within its first places, or NULL. */
static const Heard *
find_heard (const Observer *self,
            guint32         session,
            guint32         row,
            guint32         n_places)
{
  const Heard wanted = { session, row, n_places };
  guint low = 0;
  guint n = self->heard->len;
  const Heard *last;

  while (n > 0)
    {
      guint half = n / 2;

      if (compare_heard (&g_array_index (self->heard, Heard, low + half), &wanted)
          < 0)
        {
          low += half + 1;
          n -= half + 1;
        }
      else
        n = half;
    }
  if (low == 0)
    return NULL;
  last = &g_array_index (self->heard, Heard, low - 1);

  return last->session == session && last->row == row ? last : NULL;
}

static void
refuse (const QuoReadsFrom *from,
        const Heard        *heard,
        const Seen         *seen,
        guint32             read,
        QuoFinding         *finding)
{
  guint32 items[] = { from->writer[read], from->writer[heard->read], heard->read,
                      seen->write, seen->read, read };

  quo_finding_violate (finding, QUO_REASON_STALE_READ);
  for (guint i = 0; i < G_N_ELEMENTS (items); i++)
    if (items[i] < from->n)
      quo_finding_blame (finding, from->operation[items[i]]);
}

static gboolean
keeps (const Observer *self,
       guint32         read,
       QuoFinding     *finding)
{
  const QuoReadsFrom *from = self->from;
  guint32 key = from->key[read];
  guint32 write = from->writer[read];
  guint32 row = write == QUO_NO_ITEM ? from->n_rows + key : from->row_of[write];
  guint32 place = write == QUO_NO_ITEM ? 0 : from->place[write];

  for (guint32 s = 0; s < from->n_sessions; s++)
    {
      const Seen *seen = &self->sessions[s];
      const Heard *heard = seen->n_places > 0
                             ? find_heard (self, s, row, seen->n_places) : NULL;

      if (heard != NULL && place < heard->floor)
        {
          refuse (from, heard, seen, read, finding);
          return FALSE;
        }
    }
  /* A write to the same key came after what its writer had read of it. */
  for (guint32 i = from->key_starts[key]; i < from->key_starts[key + 1]; i++)
    {
      const Seen *seen = &self->rows[from->key_rows[i]];
      guint32 s = from->row_session[from->key_rows[i]];
      guint32 parent = from->parent[s];
      const Heard *heard = NULL;

      if (seen->n_places > 0 && parent != QUO_NO_ITEM)
        heard = find_heard (self, from->session[parent], row,
                            from->place[parent] + 1);
      if (seen->n_places > 0 && (heard == NULL || place >= heard->passed))
        heard = find_heard (self, s, row, seen->n_places);
      if (heard != NULL && place < heard->passed)
        {
          refuse (from, heard, seen, read, finding);
          return FALSE;
        }
    }

  return TRUE;
}

static void
see (Observer *self,
     guint32   read)
{
  const QuoReadsFrom *from = self->from;
  guint32 write = from->writer[read];
  guint32 session = from->session[write];
  guint32 parent = from->parent[session];
  Seen seen = { from->place[write] + 1, write, read };

  if (seen.n_places > self->rows[from->row_of[write]].n_places)
    self->rows[from->row_of[write]] = seen;
  if (seen.n_places > self->sessions[session].n_places)
    self->sessions[session] = seen;
  if (parent == QUO_NO_ITEM)
    return;
  seen.n_places = from->place[parent] + 1;
  if (seen.n_places > self->sessions[from->session[parent]].n_places)
    self->sessions[from->session[parent]] = seen;
}

/**
 * quo_search_writes_follow_reads:
 *
 * Violated: a session has read a write and later reads something older than what the
 * writer had read before it; or, of the same key, just that.
 *
 * Complexity: O(n k log n) for k clients.
 */
void
quo_search_writes_follow_reads (QuoHistory            *history,
                                const QuoCheckOptions *options,
                                QuoBudget             *budget,
                                QuoFinding            *finding)
{
  g_auto (QuoReadsFrom) from;
  g_autofree Seen *sessions = NULL;
  g_autofree Seen *rows = NULL;
  g_autoptr (GArray) heard = NULL;
  Observer observer;

  if (!quo_reads_from_init (&from, history, finding))
    {
      quo_search_session_objects (history, QUO_MODEL_WRITES_FOLLOW_READS, budget,
                                  finding);
      return;
    }

  heard = gather_heard (&from);
  sessions = g_new0 (Seen, MAX (1, from.n_sessions));
  rows = g_new0 (Seen, MAX (1, from.n_rows));
  observer = (Observer) { &from, heard, sessions, rows };
  for (guint32 s = 0; s < from.n_processes; s++)
    {
      for (guint32 i = from.process_starts[s]; i < from.process_starts[s + 1]; i++)
        {
          guint32 item = from.process_items[i];

          if (from.writer[item] == QUO_NOT_A_READ)
            continue;
          if (!keeps (&observer, item, finding))
            return;
          if (from.writer[item] != QUO_NO_ITEM && from.session[item] == s)
            see (&observer, item);
        }
      /* What was seen is forgotten in the same walk that made it known. */
      for (guint32 i = from.starts[s]; i < from.starts[s + 1]; i++)
        if (from.writer[from.items[i]] < from.n)
          rows[from.row_of[from.writer[from.items[i]]]] = (Seen) { 0 };
      memset (sessions, 0, from.n_sessions * sizeof *sessions);
    }
  finding->kind = QUO_VERDICT_HOLDS;
}
