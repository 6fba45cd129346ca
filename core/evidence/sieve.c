/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Bounded memory for a file of any size. Logs are often written host after host, so the
 * first lines say little. The sieve keeps the records of the lowest ranks, wherever they
 * stand: a stretch of the execution in which every host has its part.
 *
 * A stretch cannot be judged, because a read may return what was written outside it. So
 * when a file is to be judged, the sieve pins every operation beside the first stretch.
 */

#include "evidence/evidence-private.h"

#include "base/gettext.h"

#include <stdlib.h>

/* The operations of a file may take as much memory as so many stretches. */
#define PINNED_STRETCHES 4

/* Records of the same rank keep the order of the file. */
static int
compare_ranks (gconstpointer a,
               gconstpointer b)
{
  const QuoRecord *one = *(QuoRecord * const *) a;
  const QuoRecord *other = *(QuoRecord * const *) b;
  gint64 difference = one->rank - other->rank;

  if (difference == 0)
    difference = (gint64) one->place.line - other->place.line;
  if (difference == 0)
    difference = (gint64) one->place.column - other->place.column;

  return (int) CLAMP (difference, -1, 1);
}

static gboolean
is_in_stretch (const QuoEvidenceInfo *info,
               gint64                 rank)
{
  return rank >= info->options.resume && (info->resume == 0 || rank < info->resume);
}

/* Counts a record. Returns: whether it is to be added */
gboolean
quo_sieve_wants (QuoSieve *self,
                 gint64    rank)
{
  QuoEvidenceInfo *info = &self->evidence->info;

  info->n_records++;
  self->n_earlier += rank < info->options.resume;

  return info->options.is_judged || is_in_stretch (info, rank);
}

static gboolean
pin_last (QuoSieve *self)
{
  guint64 most = (guint64) self->evidence->info.options.n_bytes_max * PINNED_STRETCHES;
  gpointer *all = self->records->pdata;
  QuoRecord *record = all[self->records->len - 1];

  all[self->records->len - 1] = all[self->n_pinned];
  all[self->n_pinned++] = record;
  self->n_pinned_bytes += record->n_bytes;

  return self->n_pinned_bytes <= most
         || quo_input_fail (self->evidence->input, record->place,
                            _("the file cannot be checked because its operations need "
                              "more than %u MiB of memory"), (guint) (most >> 20));
}

static gboolean
drop_latest_quarter (QuoSieve     *self,
                     QuoJsonPlace  place)
{
  QuoEvidenceInfo *info = &self->evidence->info;

  qsort (self->records->pdata + self->n_pinned, self->records->len - self->n_pinned,
         sizeof (gpointer), compare_ranks);
  while (self->records->len > self->n_pinned)
    {
      const QuoRecord *last = self->records->pdata[self->records->len - 1];

      if (self->n_bytes <= info->options.n_bytes_max / 4 * 3 && last->rank < info->resume)
        return TRUE;
      info->resume = last->rank;
      self->n_bytes -= last->n_bytes;
      g_ptr_array_remove_index (self->records, self->records->len - 1);
    }

  return quo_input_fail (self->evidence->input, place,
                         _("too many simultaneous events to fit in memory"));
}

/* Takes @record, which may be freed at once. */
gboolean
quo_sieve_add (QuoSieve  *self,
               QuoRecord *record)
{
  QuoEvidenceInfo *info = &self->evidence->info;

  g_ptr_array_add (self->records, record);
  if (info->options.is_judged && record->is_operation)
    return pin_last (self);
  if (is_in_stretch (info, record->rank))
    self->n_bytes += record->n_bytes;
  else
    g_ptr_array_remove_index (self->records, self->records->len - 1);

  return self->n_bytes <= info->options.n_bytes_max || drop_latest_quarter (self, record->place);
}

/* Sorts the records by rank, and says what was left out. Fails when there is none. */
gboolean
quo_sieve_close (QuoSieve *self)
{
  QuoEvidenceInfo *info = &self->evidence->info;
  g_autofree char *n_all = g_strdup_printf ("%" G_GUINT64_FORMAT, info->n_records);
  g_autofree char *first = g_strdup_printf ("%" G_GUINT64_FORMAT, self->n_earlier + 1);

  g_ptr_array_sort (self->records, compare_ranks);
  info->n_kept = self->records->len;
  if (info->n_kept == 0)
    return quo_input_fail (self->evidence->input, self->evidence->input->place,
                           _("no events were found before the end of the file"));
  if (quo_evidence_has_only_operations (self->evidence))
    {
      info->n_kept = self->n_pinned;
      info->resume = 0;
      quo_evidence_remark (self->evidence,
                           _("All operations in the file are checked. Messages and other events "
                             "are omitted."));
      quo_evidence_remark (self->evidence,
                           _("Clock skew is estimated only from the file's first chunk and from "
                             "client operations. Undetected skew can affect verdicts that "
                             "depend on real-time order."));
      return self->n_pinned > 0
             || quo_input_fail (self->evidence->input, QUO_NOWHERE,
                                _("the file has no client operations to check; the manual "
                                  "explains how to annotate operations"));
    }
  if (info->n_kept < info->n_records)
    quo_evidence_remark (self->evidence,
                         _("The file is shown in chunks. This chunk has %u of %s records. "
                           "Consistency can be checked only for the whole file."),
                         self->records->len, n_all);
  if (self->n_earlier > 0)
    quo_evidence_remark (self->evidence,
                         _("This chunk starts at record %s, and times are relative to "
                           "that record."), first);

  return TRUE;
}
