/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Bounded memory for a file of any size. Logs are often written host after host, so the
 * first lines say little. The sieve keeps the records of the lowest ranks, wherever they
 * stand: a stretch of the execution in which every host has its part.
 */

#include "evidence/evidence-private.h"

#include <glib/gi18n-lib.h>

static int
compare_ranks (gconstpointer a,
               gconstpointer b)
{
  const QuoRecord *one = *(QuoRecord * const *) a;
  const QuoRecord *other = *(QuoRecord * const *) b;

  return (one->rank > other->rank) - (one->rank < other->rank);
}

/* Counts a record. Returns: whether it is to be added */
gboolean
quo_sieve_wants (QuoSieve *self,
                 gint64    rank)
{
  QuoEvidenceInfo *info = &self->evidence->info;

  info->n_records++;

  return rank >= info->options.resume && (info->resume == 0 || rank < info->resume);
}

/* Takes @record. When memory is full, the latest quarter goes. */
gboolean
quo_sieve_add (QuoSieve  *self,
               QuoRecord *record)
{
  QuoEvidenceInfo *info = &self->evidence->info;
  QuoJsonPlace place = record->place;

  g_ptr_array_add (self->records, record);
  self->n_bytes += record->n_bytes;
  if (self->n_bytes <= info->options.n_bytes_max)
    return TRUE;

  g_ptr_array_sort (self->records, compare_ranks);
  while (self->records->len > 0)
    {
      const QuoRecord *last = self->records->pdata[self->records->len - 1];

      if (self->n_bytes <= info->options.n_bytes_max / 4 * 3 && last->rank < info->resume)
        return TRUE;
      info->resume = last->rank;
      self->n_bytes -= last->n_bytes;
      g_ptr_array_remove_index (self->records, self->records->len - 1);
    }

  return quo_input_fail (self->evidence->input, place,
                         _("more happens at one moment than fits in memory"));
}

/* Sorts the records by rank, and says what was left out. Fails when there is none. */
gboolean
quo_sieve_close (QuoSieve *self)
{
  QuoEvidenceInfo *info = &self->evidence->info;
  g_autofree char *n_all = g_strdup_printf ("%" G_GUINT64_FORMAT, info->n_records);

  g_ptr_array_sort (self->records, compare_ranks);
  info->n_kept = self->records->len;
  if (info->n_kept == 0)
    return quo_input_fail (self->evidence->input, self->evidence->input->place,
                           _("the file ends, and nothing was found to show"));
  if (info->n_kept < info->n_records)
    quo_evidence_remark (self->evidence,
                         _("The file is shown in stretches. This one has %u of %s records. "
                           "Operations in a stretch are not judged."),
                         self->records->len, n_all);

  return TRUE;
}
