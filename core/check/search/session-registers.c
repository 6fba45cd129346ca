/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The four session guarantees (Terry and others 1994), as far as clients can see
 * them: each is violated when a session reads a value that is known to be older than
 * one that the guarantee lets it expect.
 *
 * Of two writes to a key the earlier one of the same client is known to be older. So
 * for each session and each row of writes (one client's to one key) it is enough to
 * remember the first place that may still be read.
 */

#include "check/search/reads-from.h"

#include <string.h>

/* Writes of a row before this place may not be read any more. */
typedef struct
{
  guint32 place;
  guint32 read;  /* the read that says so */
} Floor;

/* What the session knows of a row of writes. */
typedef struct
{
  guint32 session;  /* + 1: whose knowledge this is; else it is old */
  guint32 n_own;    /* own writes to the key when that was last settled */
  Floor   older;    /* than what it read */
  Floor   passed;   /* as old as what it read, or older */
  Floor   replaced; /* as passed, but when it last wrote the key itself */
} Known;

typedef struct
{
  guint32 session; /* + 1 */
  guint32 write;   /* its last own write to the key, or none */
  guint32 n_writes;
  guint32 read;    /* one of a written value, or none */
} Own;

typedef struct
{
  const QuoReadsFrom *from;
  guint32             session;
  Known              *known; /* for each row */
  Own                *own;   /* for each key */
} Observer;

static gboolean
refuse (const QuoReadsFrom *from,
        QuoFinding         *finding,
        const guint32      *items,
        guint               n)
{
  quo_finding_violate (finding, QUO_REASON_STALE_READ);
  for (guint i = 0; i < n; i++)
    if (items[i] < from->n)
      quo_finding_blame (finding, from->operation[items[i]]);

  return FALSE;
}

#define REFUSE(from, finding, ...) \
  refuse (from, finding, (const guint32[]) { __VA_ARGS__ }, \
          G_N_ELEMENTS (((const guint32[]) { __VA_ARGS__ })))

/* The writer of what an item read; %QUO_NO_ITEM too for no item. */
static guint32
writer_of (const QuoReadsFrom *from,
           guint32             item)
{
  return item < from->n && from->writer[item] < from->n ? from->writer[item]
                                                        : QUO_NO_ITEM;
}

static Own *
own_of (Observer *self,
        guint32   key)
{
  Own *own = &self->own[key];

  if (own->session != self->session + 1)
    *own = (Own) { self->session + 1, QUO_NO_ITEM, 0, QUO_NO_ITEM };

  return own;
}

static Known *
known_of (Observer *self,
          guint32   row,
          guint32   n_own)
{
  Known *known = &self->known[row];

  if (known->session != self->session + 1)
    *known = (Known) { .session = self->session + 1, .n_own = n_own };
  if (known->n_own != n_own)
    {
      known->n_own = n_own;
      known->replaced = known->passed;
    }

  return known;
}

static void
raise_floor (Floor   *self,
             guint32  place,
             guint32  read)
{
  if (place > self->place)
    *self = (Floor) { place, read };
}

/* The session has read the value of @write. */
static void
learn (Observer *self,
       guint32   read,
       guint32   write,
       guint32   n_own)
{
  const QuoReadsFrom *from = self->from;
  Known *known = known_of (self, from->row_of[write], n_own);
  guint32 place = from->place[write];
  guint32 parent = from->parent[from->session[write]];
  guint32 row;

  raise_floor (&known->older, place, read);
  raise_floor (&known->passed, place + 1, read);
  if (parent == QUO_NO_ITEM)
    return;

  /* An unknown write: what its client had written before is older. */
  row = quo_reads_from_find_row (from, from->key[write], from->session[parent]);
  if (row == QUO_NO_INDEX)
    return;
  known = known_of (self, row, n_own);
  raise_floor (&known->older, from->place[parent] + 1, read);
  raise_floor (&known->passed, from->place[parent] + 1, read);
}

/* @own: a write of the session that the floor depends on, or none */
static gboolean
is_above (const QuoReadsFrom *from,
          const Floor        *floor,
          guint32             own,
          guint32             read,
          QuoFinding         *finding)
{
  guint32 write = from->writer[read];

  return from->place[write] >= floor->place
         || REFUSE (from, finding, write, floor->read, writer_of (from, floor->read),
                    own, read);
}

static gboolean
keeps_read_your_writes (Observer   *self,
                        guint32     read,
                        QuoFinding *finding)
{
  const QuoReadsFrom *from = self->from;
  const Own *own = own_of (self, from->key[read]);
  guint32 write = from->writer[read];

  if (own->write == QUO_NO_ITEM)
    return TRUE;
  if (write == QUO_NO_ITEM
      || (from->session[write] == self->session
          && from->place[write] < from->place[own->write]))
    return REFUSE (from, finding, write, own->write, read);

  return is_above (from, &known_of (self, from->row_of[write], own->n_writes)->replaced,
                   own->write, read, finding);
}

static gboolean
keeps_monotonic_reads (Observer   *self,
                       guint32     read,
                       QuoFinding *finding)
{
  const QuoReadsFrom *from = self->from;
  const Own *own = own_of (self, from->key[read]);
  guint32 write = from->writer[read];

  if (write == QUO_NO_ITEM)
    return own->read == QUO_NO_ITEM
           || REFUSE (from, finding, own->read, writer_of (from, own->read), read);

  return is_above (from, &known_of (self, from->row_of[write], own->n_writes)->older,
                   QUO_NO_ITEM, read, finding);
}

typedef gboolean (*Keeps) (Observer   *self,
                           guint32     read,
                           QuoFinding *finding);

static void
search_own (QuoHistory *history,
            QuoModel    guarantee,
            Keeps       keeps,
            QuoBudget  *budget,
            QuoFinding *finding)
{
  g_auto (QuoReadsFrom) from;
  g_autofree Known *known = NULL;
  g_autofree Own *own = NULL;
  Observer observer = { &from };
  gboolean is_kept = TRUE;

  if (!quo_reads_from_init (&from, history, finding))
    {
      quo_search_session_objects (history, guarantee, budget, finding);
      return;
    }

  observer.known = known = g_new0 (Known, MAX (1, from.n_rows));
  observer.own = own = g_new0 (Own, MAX (1, from.n_keys));
  for (guint32 s = 0; s < from.n_processes && is_kept; s++)
    {
      observer.session = s;
      for (guint32 i = from.process_starts[s]; i < from.process_starts[s + 1] && is_kept; i++)
        {
          guint32 item = from.process_items[i];
          Own *mine = own_of (&observer, from.key[item]);

          if (from.writer[item] != QUO_NOT_A_READ)
            is_kept = keeps (&observer, item, finding);
          /* No operation follows an indeterminate one. */
          if (from.session[item] != s)
            continue;
          if (from.writer[item] < from.n)
            {
              mine->read = item;
              learn (&observer, item, from.writer[item], mine->n_writes);
            }
          if (from.writes[item])
            {
              mine->write = item;
              mine->n_writes++;
            }
        }
    }
  if (is_kept)
    finding->kind = QUO_VERDICT_HOLDS;
}

/**
 * quo_search_read_your_writes:
 *
 * Violated: a read returns less than the session's own last write to the key: the
 * initial value, or what the session had written or read before that write.
 *
 * Complexity: O(n).
 */
void
quo_search_read_your_writes (QuoHistory            *history,
                             const QuoCheckOptions *options,
                             QuoBudget             *budget,
                             QuoFinding            *finding)
{
  search_own (history, QUO_MODEL_READ_YOUR_WRITES, keeps_read_your_writes, budget,
              finding);
}

/**
 * quo_search_monotonic_reads:
 *
 * Violated: a read returns the initial value after a written one, or what the writer
 * of a value that was read had written before it.
 *
 * Complexity: O(n).
 */
void
quo_search_monotonic_reads (QuoHistory            *history,
                            const QuoCheckOptions *options,
                            QuoBudget             *budget,
                            QuoFinding            *finding)
{
  search_own (history, QUO_MODEL_MONOTONIC_READS, keeps_monotonic_reads, budget,
              finding);
}

/* How far the observer has seen each session: places up to the latest of its writes
 * that was read. */
typedef struct
{
  guint32 n_places;
  guint32 write;
  guint32 read;
} Seen;

static void
see (const QuoReadsFrom *from,
     Seen               *seen,
     guint32             read)
{
  guint32 write = from->writer[read];
  guint32 sessions[] = { from->session[write], QUO_NO_ITEM };
  guint32 places[] = { from->place[write] + 1, 0 };
  guint32 parent = from->parent[sessions[0]];

  if (parent != QUO_NO_ITEM)
    {
      sessions[1] = from->session[parent];
      places[1] = from->place[parent] + 1;
    }
  /* An unknown write comes after the place that it stands for. */
  for (guint i = 0; i < 2 && sessions[i] != QUO_NO_ITEM; i++)
    if (places[i] + i > seen[sessions[i]].n_places)
      seen[sessions[i]] = (Seen) { places[i], write, read };
}

static gboolean
keeps_monotonic_writes (const QuoReadsFrom *from,
                        const Seen         *seen,
                        guint32             read,
                        QuoFinding         *finding)
{
  guint32 key = from->key[read];
  guint32 write = from->writer[read];

  for (guint32 i = from->key_starts[key]; i < from->key_starts[key + 1]; i++)
    {
      guint32 row = from->key_rows[i];
      const Seen *other = &seen[from->row_session[row]];
      guint32 first = from->row_writes[from->row_starts[row]];
      guint32 parent;
      guint32 last;

      /* Nothing was read, though an earlier write than the one seen was there. */
      if (write == QUO_NO_ITEM && from->place[first] < other->n_places
          && first != other->write)
        return REFUSE (from, finding, first, other->write, other->read, read);
      if (write == QUO_NO_ITEM)
        continue;
      /* An unknown write was seen, and this is what its client had written before. */
      parent = from->parent[from->row_session[row]];
      if (parent != QUO_NO_ITEM && other->n_places > 0
          && from->session[parent] == from->session[write]
          && from->place[write] <= from->place[parent])
        return REFUSE (from, finding, write, first, other->read, read);
      /* Only of the same client's writes is it known which is older. */
      if (from->row_session[row] != from->session[write])
        continue;
      last = quo_reads_from_last_write (from, row, other->n_places);
      if (last != QUO_NO_ITEM && from->place[last] > from->place[write])
        return REFUSE (from, finding, write, last, other->write, other->read, read);
    }

  return TRUE;
}

/**
 * quo_search_monotonic_writes:
 *
 * Violated: a session has read a write and later reads something older than what the
 * same client had written before that one.
 *
 * Complexity: O(n k log n) for k clients.
 */
void
quo_search_monotonic_writes (QuoHistory            *history,
                             const QuoCheckOptions *options,
                             QuoBudget             *budget,
                             QuoFinding            *finding)
{
  g_auto (QuoReadsFrom) from;
  g_autofree Seen *seen = NULL;

  if (!quo_reads_from_init (&from, history, finding))
    {
      quo_search_session_objects (history, QUO_MODEL_MONOTONIC_WRITES, budget, finding);
      return;
    }

  seen = g_new (Seen, MAX (1, from.n_sessions));
  for (guint32 s = 0; s < from.n_processes; s++)
    {
      memset (seen, 0, from.n_sessions * sizeof *seen);
      for (guint32 i = from.process_starts[s]; i < from.process_starts[s + 1]; i++)
        {
          guint32 item = from.process_items[i];

          if (from.writer[item] == QUO_NOT_A_READ)
            continue;
          if (!keeps_monotonic_writes (&from, seen, item, finding))
            return;
          if (from.writer[item] != QUO_NO_ITEM && from.session[item] == s)
            see (&from, seen, item);
        }
    }
  finding->kind = QUO_VERDICT_HOLDS;
}
