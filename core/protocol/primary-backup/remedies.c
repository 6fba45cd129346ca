/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/remedies.h"

#include "base/gettext.h"

const QuoRemedySpec quo_primary_backup_remedies[] = {
  {
    .id = "restart-as-backup",
    .title = N_ ("restarting as a backup"),
    .variants = { "restart=as-backup" },
    .prevents = QUO_PREVENTS_LOST_WRITE | QUO_PREVENTS_TWO_LEADERS | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("a restart of the primary needs a failover"),
  },
  {
    .id = "flush-every-write",
    .title = N_ ("flushing every write"),
    .variants = { "flush-interval=0s" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("every write waits for the disk"),
  },
  {
    .id = "lossless-failover",
    .title = N_ ("failover without data loss"),
    .variants = { "fail-over-loss=never" },
    .prevents = QUO_PREVENTS_LOST_WRITE | QUO_PREVENTS_TWO_LEADERS,
    .trade_off = N_ ("a failover waits for every node that may have the only copy of a write"),
  },
  {
    .id = "wait-for-backups",
    .title = N_ ("waiting for backups"),
    .needs = "replication=asynchronous|semi-synchronous;replication=in-sync min-in-sync=1",
    .variants = { "replication=semi-synchronous fail-over-loss=never flush-interval=0s",
                  "replication=majority fail-over-majority=true flush-interval=0s",
                  "replication==in-sync min-in-sync>=2",
                  "replication=in-sync min-in-sync>=2 fail-over-loss=never",
                  "replication=synchronous flush-interval=0s" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("writes stop while too few backups are reachable"),
  },
  {
    .id = "wait-for-in-sync",
    .title = N_ ("waiting for in-sync replicas"),
    .needs = "replication=asynchronous",
    .variants = { "replication=in-sync" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("a write still has only one copy while no backup is in sync"),
  },
  {
    .id = "primary-reads",
    .title = N_ ("reads at the primary"),
    .needs = "reads=local",
    .variants = { "reads=primary", "clients.read-from=@primary" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off
    = N_ ("the primary serves every read, and a deposed one can still return stale data"),
  },
  {
    .id = "committed-reads",
    .title = N_ ("showing only committed writes"),
    .needs = "visibility=immediate",
    .variants = { "visibility=commit" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("a write is invisible until enough backups have it"),
  },
  {
    .id = "lease-reads",
    .title = N_ ("reads under a lease"),
    .variants = { "reads=lease visibility=commit",
                  "reads=lease visibility=commit replication=majority fail-over-majority=true" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("reads stop while no primary holds a lease"),
  },
  {
    .id = "wait-for-apply",
    .title = N_ ("waiting until backups apply a write"),
    .needs = "reads=local",
    .variants = { "replication=synchronous backup-ack=apply" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("writes stop while any backup is unreachable"),
  },
  {
    .id = "automatic-failover",
    .title = N_ ("automatic failover"),
    .variants = { "fail-over=timeout" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a primary that is only slow can be deposed"),
  },
  {
    .id = "majority-replication",
    .title = N_ ("waiting for fewer backups"),
    .needs = "replication=synchronous",
    .variants = { "replication=majority", "replication=semi-synchronous" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a backup can lack an acknowledged write"),
  },
  {
    .id = "in-sync-replication",
    .title = N_ ("waiting only for in-sync replicas"),
    .needs = "replication!=asynchronous",
    .variants = { "replication=in-sync min-in-sync=1" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("new writes may have only one copy"),
  },
  {
    .id = "lossy-failover",
    .title = N_ ("failover with possible data loss"),
    .variants = { "fail-over-loss=accepted" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a failover can lose acknowledged writes"),
  },
  {
    .id = "longer-failover-timeout",
    .title = N_ ("a longer failover timeout"),
    .needs = "fail-over=timeout",
    .variants = { "fail-over-timeout>=2*round-trip fail-over-timeout>=2*heartbeat-interval "
                  "take-over-timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("replacing a failed primary takes longer"),
  },
  {
    .id = "minority-failover",
    .title = N_ ("failover without a majority"),
    .variants = { "fail-over-majority=false" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("both sides of a partition can have a primary"),
  },
  { NULL },
};
