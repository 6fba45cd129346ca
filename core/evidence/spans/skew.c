/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Clock skew between hosts. A call cannot arrive before it was sent, and neither can its
 * reply. A call is a client span with a server span as its child; other children and links
 * may be asynchronous, and are not used. Each call bounds the difference of two clocks from both
 * sides, as in NTP (RFC 5905, section 8).
 *
 * The two ways of a call need not take equally long, so the middle of those bounds is no better
 * than any other point. Beginning with the host of the first root span, every clock that may be
 * right is left alone, and each of the others is moved as little as the calls allow.
 */

#include "evidence/spans/spans-private.h"

#include "base/each.h"
#include "base/gettext.h"

#define UNBOUNDED   (QUO_TIME_MAX / 2)
#define REMARKS_MAX 20
/* Bounds that contradict each other around a cycle of hosts narrow by tiny amounts. */
#define N_STEPS_MAX 4000000

typedef struct
{
  QuoTime low;
  QuoTime high;
} Range;

#define ANY ((Range) { -UNBOUNDED, UNBOUNDED })

typedef struct
{
  const char *name;
  GHashTable *link_to; /* Host to Link; looked up only */
  GPtrArray  *links;
  Range       strict;  /* how far its clock can be ahead, by its neighbours placed so far */
  Range       allowed; /* the same with the overhang, and by all hosts if they are consistent */
  QuoTime     skew;
  Range       doubt;   /* how far off it may be placed */
  Range       error;   /* see QuoTraceSpan.skew_error */
  gboolean    is_queued;
  gboolean    is_placed;
} Host;

/* How far the clock of @other can be ahead of a host's, by all calls between the two. */
typedef struct
{
  Host  *other;
  Range  strict;
  Range  allowed;
} Link;

static void
host_free (gpointer data)
{
  g_hash_table_unref (((Host *) data)->link_to);
  g_ptr_array_unref (((Host *) data)->links);
  g_free (data);
}

static Host *
host_of (GHashTable         *hosts,
         const QuoTraceSpan *span)
{
  const char *name = quo_recorder_host (span->recorder);
  Host *host = g_hash_table_lookup (hosts, name);

  if (host != NULL)
    return host;
  host = g_new (Host, 1);
  *host = (Host) { name, g_hash_table_new (NULL, NULL), g_ptr_array_new_with_free_func (g_free),
                   ANY, ANY };
  g_hash_table_insert (hosts, (char *) name, host);

  return host;
}

/* How long @span may go on after its parent has the reply. A server ends its span after it has
 * written the response. */
QuoTime
quo_span_overhang (const QuoTraceSpan *span)
{
  return span->kind == QUO_SPAN_SERVER && span->parent->kind == QUO_SPAN_CLIENT
         && !span->parent->is_failed ? 2 * QUO_MILLISECOND : 0;
}

/* Whether the parent waited for the end of @span. One that gave up did not. */
gboolean
quo_span_is_awaited (const QuoTraceSpan *span)
{
  const QuoTraceSpan *parent = span->parent;

  return !span->is_unfinished && !parent->is_unfinished
         && span->kind != QUO_SPAN_CONSUMER && span->kind != QUO_SPAN_PRODUCER
         && parent->kind != QUO_SPAN_PRODUCER
         && span->end - span->start <= parent->end - parent->start + quo_span_overhang (span);
}

static QuoTime
add_bounds (QuoTime a,
            QuoTime b)
{
  return ABS (a) == UNBOUNDED ? a : ABS (b) == UNBOUNDED ? b : CLAMP (a + b, -UNBOUNDED, UNBOUNDED);
}

static Range
add_ranges (Range a,
            Range b)
{
  return (Range) { add_bounds (a.low, b.low), add_bounds (a.high, b.high) };
}

static Range
intersect (Range a,
           Range b)
{
  return (Range) { MAX (a.low, b.low), MIN (a.high, b.high) };
}

static gboolean
contains (Range   range,
          QuoTime time)
{
  return range.low <= time && time <= range.high;
}

static void
add_link (Host  *host,
          Host  *other,
          Range  strict,
          Range  allowed)
{
  Link *link = g_hash_table_lookup (host->link_to, other);

  if (link == NULL)
    {
      link = g_memdup2 (&(Link) { other, ANY, ANY }, sizeof *link);
      g_hash_table_insert (host->link_to, other, link);
      g_ptr_array_add (host->links, link);
    }
  link->strict = intersect (link->strict, strict);
  link->allowed = intersect (link->allowed, allowed);
}

static void
add_call (Host               *caller,
          Host               *callee,
          const QuoTraceSpan *span)
{
  const QuoTraceSpan *parent = span->parent;
  QuoTime most = CLAMP (span->start - parent->start, -UNBOUNDED, UNBOUNDED);
  QuoTime least = quo_span_is_awaited (span) && !parent->is_failed
                  ? CLAMP (span->end - parent->end, -UNBOUNDED, UNBOUNDED) : -UNBOUNDED;
  QuoTime tolerated = add_bounds (least, -quo_span_overhang (span));

  add_link (caller, callee, (Range) { least, most }, (Range) { tolerated, most });
  add_link (callee, caller, (Range) { -most, -least }, (Range) { -most, -tolerated });
}

/* Fixes the skew of @first, and narrows what is allowed for all other hosts. Any allowed skew then
 * leaves one for each of the others. Returns FALSE if the calls contradict each other. */
static gboolean
pin (Host    *first,
     QuoTime  skew,
     guint   *n_steps)
{
  g_autoptr (GPtrArray) changed = g_ptr_array_new ();

  first->allowed = (Range) { skew, skew };
  g_ptr_array_add (changed, first);
  for (guint i = 0; i < changed->len; i++)
    quo_each_pointer (Link, link, ((Host *) changed->pdata[i])->links)
      {
        Range old = link->other->allowed;
        Range range = intersect (old, add_ranges (((Host *) changed->pdata[i])->allowed,
                                                  link->allowed));

        if (range.low > range.high || ++*n_steps > N_STEPS_MAX)
          return FALSE;
        link->other->allowed = range;
        if (range.low != old.low || range.high != old.high)
          g_ptr_array_add (changed, link->other);
      }

  return TRUE;
}

/* The overhang is used only where no skew satisfies the strict bounds. */
static QuoTime
estimate (const Host *host)
{
  QuoTime nearest = host->allowed.low > 0 ? MAX (host->strict.low, 0) : MIN (host->strict.high, 0);

  if (contains (host->allowed, 0) || host->allowed.low > host->allowed.high)
    return 0;

  return CLAMP (nearest, host->allowed.low, host->allowed.high);
}

/* Sets the range of the error, and remarks on a clock that the calls contradict. Other timestamps
 * are trusted. */
static void
assess (QuoEvidence *evidence,
        Host        *host,
        const Host  *first)
{
  Range strict = host->strict;
  gboolean is_bounded = strict.low > -UNBOUNDED && strict.high < UNBOUNDED;
  Range own = { MIN (MIN (strict.low, strict.high) - host->skew, 0),
                MAX (MAX (strict.low, strict.high) - host->skew, 0) };

  if (is_bounded)
    host->doubt = add_ranges (host->doubt, own);
  if (host->skew == 0 && host->allowed.low <= host->allowed.high)
    return;
  host->error = host->doubt;
  if (evidence->info.remarks->len >= REMARKS_MAX)
    return;

  Range truth = host->skew != 0 ? add_ranges ((Range) { host->skew, host->skew }, host->doubt)
                                : (Range) { strict.high, strict.low };
  QuoTime middle = is_bounded ? (truth.low + truth.high) / 2 : host->skew;
  g_autofree char *size = quo_time_format_short (ABS (middle), 4);
  g_autofree char *doubt = quo_time_format_short (ABS (truth.high - truth.low) / 2, 3);
  g_autofree char *shift = quo_time_format_short (ABS (host->skew), 4);
  g_autofree char *skew
    = is_bounded ? g_strdup_printf ("%s%s ± %s", middle < 0 ? "−" : "+", size, doubt)
                 : g_strdup_printf ("%s%s", middle < 0 ? "≤ −" : "≥ +", size);

  if (host->skew == 0)
    quo_evidence_remark (evidence, _("The clock offset of %s relative to %s is about %s. No "
                                     "constant offset is consistent with all calls, so the "
                                     "timestamps were not corrected."),
                         host->name, first->name, skew);
  else
    quo_evidence_remark (evidence, _("The clock offset of %s relative to %s is %s. The timestamps "
                                     "were corrected by %s, the smallest shift that fits the "
                                     "calls."), host->name, first->name, skew, shift);
}

/* Lists the hosts that calls connect to @first, nearest first. */
static GPtrArray *
list_connected (Host *first)
{
  GPtrArray *order = g_ptr_array_new ();

  first->is_queued = TRUE;
  g_ptr_array_add (order, first);
  for (guint i = 0; i < order->len; i++)
    quo_each_pointer (Link, link, ((Host *) order->pdata[i])->links)
      if (!link->other->is_queued)
        {
          link->other->is_queued = TRUE;
          g_ptr_array_add (order, link->other);
        }

  return order;
}

static void
place_from (QuoEvidence *evidence,
            Host        *first)
{
  g_autoptr (GPtrArray) order = list_connected (first);
  gboolean is_consistent = TRUE;
  guint n_steps = 0;

  quo_each_pointer (Host, host, order)
    if (is_consistent && contains (host->allowed, 0))
      is_consistent = pin (host, 0, &n_steps);
  /* Without a solution for all hosts, each is placed by its neighbours alone. */
  for (guint i = 0; i < order->len && !is_consistent; i++)
    ((Host *) order->pdata[i])->allowed = ANY;
  quo_each_pointer (Host, host, order)
    {
      QuoTime skew = host->skew = estimate (host);

      host->is_placed = TRUE;
      assess (evidence, host, first);
      is_consistent = is_consistent && pin (host, skew, &n_steps);
      quo_each_pointer (Link, link, host->links)
        {
          Host *other = link->other;
          Range at = { skew, skew };

          if (other->is_placed)
            continue;
          other->strict = intersect (other->strict, add_ranges (at, link->strict));
          other->allowed = intersect (other->allowed, add_ranges (at, link->allowed));
          other->doubt = (Range) { MIN (other->doubt.low, host->doubt.low),
                                   MAX (other->doubt.high, host->doubt.high) };
        }
    }
}

/* Sets the skew of every span, and remarks on each host whose clock is wrong. */
void
quo_spans_estimate_skew (QuoEvidence *evidence,
                         GPtrArray   *spans)
{
  g_autoptr (GHashTable) hosts = g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                                        host_free);
  QuoTraceSpan **all = (QuoTraceSpan **) spans->pdata;

  for (guint i = 0; i < spans->len; i++)
    if (all[i]->kind == QUO_SPAN_SERVER && all[i]->parent != NULL
        && all[i]->parent->kind == QUO_SPAN_CLIENT
        && host_of (hosts, all[i]) != host_of (hosts, all[i]->parent))
      add_call (host_of (hosts, all[i]->parent), host_of (hosts, all[i]), all[i]);
  for (guint i = 0; i < spans->len; i++)
    if (all[i]->parent == NULL && !host_of (hosts, all[i])->is_queued)
      place_from (evidence, host_of (hosts, all[i]));
  for (guint i = 0; i < spans->len; i++)
    {
      Host *host = host_of (hosts, all[i]);

      if (!host->is_queued)
        place_from (evidence, host);
      all[i]->skew = host->skew;
      all[i]->skew_error[0] = host->error.low;
      all[i]->skew_error[1] = host->error.high;
    }
}
