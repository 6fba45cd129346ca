/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/best-effort/cache-private.h"

const QuoRemedySpec quo_best_effort_remedies[] = {
  {
    .id = "cache-leases",
    .title = N_ ("cache leases"),
    .needs = "writers=origin propagation!=nothing",
    .variants = { "leases=true" },
    .prevents = QUO_PREVENTS_STALE_READ | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("a fetch that overlaps a write is not cached"),
  },
  {
    .id = "short-negative-caching",
    .title = N_ ("caching absence only briefly"),
    .needs = "writers=origin negative-time-to-live!=0s",
    .variants = { "negative-time-to-live<=1s" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("the origin serves more reads, and an entry can be stale until it expires"),
  },
  {
    .id = "invalidate",
    .title = N_ ("invalidating after each write"),
    .needs = "propagation=nothing",
    .variants = { "propagation=invalidate", "propagation=invalidate leases=true" },
    .prevents = QUO_PREVENTS_STALE_READ | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("a cache is still stale until the invalidation arrives"),
  },
  {
    .id = "newest-wins",
    .title = N_ ("ordering updates by version"),
    .variants = { "order=newest" },
    .prevents = QUO_PREVENTS_SESSION_ANOMALY | QUO_PREVENTS_LOST_WRITE | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("every entry needs a sequence number"),
  },
  {
    .id = "expiry",
    .title = N_ ("a time to live"),
    .needs = "writers=origin time-to-live=0s",
    .variants = { "time-to-live=1s", "time-to-live=5*round-trip", "time-to-live=1*round-trip" },
    .prevents = QUO_PREVENTS_STALE_READ | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("the origin serves more reads, and an entry can be stale until it expires"),
    .lack = N_ ("Cached entries never expire"),
  },
  {
    .id = "shorter-expiry",
    .title = N_ ("a shorter time to live"),
    .needs = "writers=origin time-to-live!=0s",
    .variants = { "time-to-live<=1s", "time-to-live<=5*round-trip", "time-to-live<=1*round-trip" },
    .prevents = QUO_PREVENTS_STALE_READ | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("the origin serves more reads, and an entry can be stale until it expires"),
  },
  {
    .id = "longer-fetch-timeout",
    .title = N_ ("a longer fetch timeout"),
    .needs = "writers=origin",
    .variants = { "fetch-timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a read fails later when the origin is down"),
  },
  {
    .id = "stale-if-error",
    .title = N_ ("serving expired entries on errors"),
    .needs = "writers=origin time-to-live!=0s",
    .variants = { "stale-if-error>=1*run-length" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("reads can be stale while the origin is unreachable"),
    .is_workaround = TRUE,
  },
  { NULL },
};
