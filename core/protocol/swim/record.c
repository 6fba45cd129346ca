/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A record packs what is known of a member into one number. */

#include "protocol/swim/swim-private.h"

#include "base/exact.h"

#define LIFE_SHIFT       42
#define OVER_SHIFT       40
#define OVER_MASK        (G_GUINT64_CONSTANT (3) << OVER_SHIFT)
#define INCARNATION_MAX  ((G_GUINT64_CONSTANT (1) << 39) - 1)
#define LIFE_MAX         ((1u << 22) - 1)

QuoSwimRecord
quo_swim_record (guint32       life,
                 QuoSwimStatus status,
                 guint64       incarnation)
{
  guint64 over = status == STATUS_CONFIRM ? 1 : status == STATUS_LEFT ? 2 : 0;

  return (guint64) MIN (life, LIFE_MAX) << LIFE_SHIFT | over << OVER_SHIFT
         | MIN (incarnation, INCARNATION_MAX) << 1
         | (status == STATUS_SUSPECT ? 1 : 0);
}

/* Returns 0 if nothing is known. */
guint32
quo_swim_life (QuoSwimRecord self)
{
  return (guint32) (self >> LIFE_SHIFT);
}

QuoSwimStatus
quo_swim_status (QuoSwimRecord self)
{
  if (self == 0)
    return STATUS_UNKNOWN;
  if ((self & OVER_MASK) != 0)
    return (self & OVER_MASK) >> OVER_SHIFT == 1 ? STATUS_CONFIRM : STATUS_LEFT;

  return (self & 1) != 0 ? STATUS_SUSPECT : STATUS_ALIVE;
}

guint64
quo_swim_incarnation (QuoSwimRecord self)
{
  return self >> 1 & INCARNATION_MAX;
}

/* Returns whether that life of the member has ended, by failure or by leave. */
gboolean
quo_swim_is_over (QuoSwimRecord self)
{
  return (self & OVER_MASK) != 0;
}

/* Returns whether the member is Alive or Suspect, and so is pinged. */
gboolean
quo_swim_is_listed (QuoSwimRecord self)
{
  return self != 0 && !quo_swim_is_over (self);
}

QuoSwimRecord
quo_swim_with_status (QuoSwimRecord self,
                      QuoSwimStatus status)
{
  return quo_swim_record (quo_swim_life (self), status, quo_swim_incarnation (self));
}

/* The incarnation does not matter once a life is over. */
static guint64
rank (QuoSwimRecord self)
{
  return quo_swim_is_over (self) ? self >> OVER_SHIFT << OVER_SHIFT : self;
}

/* Within a life, Alive i overrides Suspect j and Alive j if i > j. Suspect i
 * overrides Alive j if i >= j, and Suspect j if i > j. Confirm overrides both (Das et
 * al. 2002, section 4.2). A later life overrides an earlier one. */
gboolean
quo_swim_overrides (QuoSwimRecord self,
                    QuoSwimRecord other)
{
  return rank (self) > rank (other);
}

/* Returns @factor times the natural logarithm of @n + 1, rounded up; at least 1. */
guint32
quo_swim_log_multiple (double factor,
                       guint  n)
{
  double exact = factor * quo_exact_log ((double) n + 1);
  guint32 whole = (guint32) exact;

  return MAX (1, whole < exact ? whole + 1 : whole);
}

/* Returns how long a suspected member of a group of @n_members has to refute the suspicion. */
gint64
quo_swim_count_suspicion_periods (const QuoSwimOptions *options,
                                  guint                 n_members)
{
  if (options->suspicion_periods > 0)
    return options->suspicion_periods;

  return 3 * (gint64) quo_swim_log_multiple (1, n_members);
}

NewsItem
quo_swim_row_of (guint         member,
                 QuoSwimRecord record)
{
  g_assert (quo_swim_life (record) > 0);

  return (NewsItem) {
    .member = member, .status = quo_swim_status (record),
    .incarnation = (gint64) quo_swim_incarnation (record), .life = quo_swim_life (record)
  };
}

/* Returns the row's record, or 0 if the row is not valid. */
QuoSwimRecord
quo_swim_read_row (const NewsItem *row,
                   guint           n_nodes)
{
  if (row->member < 0 || row->member >= n_nodes || row->status < 0
      || row->status >= STATUS_UNKNOWN || row->incarnation < 0 || row->life < 1)
    return 0;

  return quo_swim_record ((guint32) MIN (row->life, LIFE_MAX),
                          (QuoSwimStatus) row->status, (guint64) row->incarnation);
}
