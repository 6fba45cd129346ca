/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the views and the monitor need to know of a recorded run, in its database's terms. */

#include "evidence/recording/recording-private.h"

#include "base/gettext.h"
#include "contract/parts.h"

/* The monitor finds the polls by the name of their first field. */
/* clang-format off */
#define POLL_TIMES { "asked", QUO_TYPE_TIME }, { "unchanged", QUO_TYPE_TIME }
/* clang-format on */

static const QuoNoteSpec notes[] = {
  [QUO_RECORDED_POLL]
  = { "poll", N_ ("polled"), N_ ("A poll found no new role or values"), .fields = { POLL_TIMES } },
  [QUO_RECORDED_CHANGE] = { "change",
                            "{changes}",
                            N_ ("A poll found a new role or new values"),
                            QUO_TONE_INFO,
                            TRUE,
                            { POLL_TIMES, { "changes", QUO_TYPE_NAME } } },
  [QUO_RECORDED_NO_ANSWER] = { "no-answer",
                               N_ ("no answer"),
                               N_ ("The node did not answer a poll, so its state is unknown"),
                               QUO_TONE_WARN,
                               FALSE,
                               { POLL_TIMES } },
  [QUO_RECORDED_ERROR] = { "error",
                           "{message}",
                           N_ ("The error that the client received"),
                           QUO_TONE_WARN,
                           TRUE,
                           { { "message", QUO_TYPE_NAME } } },
  [QUO_RECORDED_LATENCY] = { "latency", N_ ("latency changes"),
                             N_ ("The latency between the servers changes"), QUO_TONE_INFO, TRUE },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  { "promote", N_ ("The script promotes this node") },
  { NULL },
};

static const QuoMessageSpec messages[] = { { NULL } };

/* A failover can discard what a primary has applied, but not what a Raft leader has applied. */
static const QuoReplicaSpec primary_backup[]
  = { { .field = "store", .leader_roles = 1 << QUO_RECORDED_PRIMARY, .log_epoch = "epoch" },
      { NULL } };
static const QuoReplicaSpec consensus[]
  = { { .field = "store", .leader_roles = 1 << QUO_RECORDED_PRIMARY }, { NULL } };

/* clang-format off */
#define DATABASE(name, backup, primary, epoch, replication)                                     \
  static const char *const name##_role_ids[] = { "unknown", backup, primary, NULL };            \
  static const QuoRoleSpec name##_roles[] = {                                                   \
    { "unknown", N_ ("The node did not answer, or it is between roles"), QUO_TONE_WARN },       \
    { backup, N_ ("The node replicates the writes of another node"), QUO_TONE_NEUTRAL },        \
    { primary, N_ ("The node reports that it accepts writes"), QUO_TONE_GOOD, TRUE },           \
    { NULL },                                                                                   \
  };                                                                                            \
  static const QuoFieldSpec name##_fields[] = {                                                 \
    { "role", N_ ("The role at the last poll"), .use = QUO_USE_ROLE,                            \
      .columns = { { "role", QUO_TYPE_ENUM, name##_role_ids } } },                              \
    { epoch, N_ ("The epoch at the last poll; it increases at a failover"),                     \
      .storage = QUO_STORAGE_DURABLE, .use = QUO_USE_EPOCH,                                     \
      .columns = { { epoch, QUO_TYPE_INT } } },                                                 \
    { "position", N_ ("The log position at the last poll, in the unit of the database"),        \
      .storage = QUO_STORAGE_DURABLE, .columns = { { "position", QUO_TYPE_INT } } },            \
    { "store", N_ ("The values at the last poll that the node answered"), QUO_SHAPE_MAP,        \
      QUO_STORAGE_DURABLE, QUO_USE_STORE, { "key", QUO_TYPE_NAME },                             \
      { { "value", QUO_TYPE_NAME } } },                                                         \
    { NULL },                                                                                   \
  };                                                                                            \
  static const QuoProtocol name = {                                                             \
    .declaration = { "recording", N_ ("Recorded run"), N_ ("Recorded run"),                     \
                     .ops = QUO_TAKES_PARTS, .roles = name##_roles, .transitions = transitions, \
                     .fields = name##_fields, .messages = messages, .notes = notes,             \
                     .commands = commands, .replicas = (replication) }                          \
  }
/* clang-format on */

static const QuoTransitionSpec transitions[] = {
  { N_ ("promotion"), QUO_RECORDED_BACKUP, QUO_RECORDED_PRIMARY },
  { N_ ("demotion"), QUO_RECORDED_PRIMARY, QUO_RECORDED_BACKUP },
  { N_ ("reports role"), QUO_RECORDED_UNKNOWN, QUO_RECORDED_BACKUP },
  { N_ ("reports role"), QUO_RECORDED_UNKNOWN, QUO_RECORDED_PRIMARY },
  { N_ ("reports no role"), QUO_RECORDED_BACKUP, QUO_RECORDED_UNKNOWN },
  { N_ ("reports no role"), QUO_RECORDED_PRIMARY, QUO_RECORDED_UNKNOWN },
  { NULL },
};

DATABASE (postgresql, "standby", "primary", "timeline", primary_backup);
DATABASE (etcd, "follower", "leader", "term", consensus);
DATABASE (redis, "replica", "primary", "epoch", primary_backup);
DATABASE (mongodb, "secondary", "primary", "term", primary_backup);
DATABASE (other, "backup", "primary", "epoch", primary_backup);

const QuoProtocol *
quo_recording_protocol (const char *database)
{
  static const char *const ids[] = { "postgresql", "etcd", "redis", "mongodb", NULL };
  static const QuoProtocol *const protocols[] = { &postgresql, &etcd, &redis, &mongodb };
  int index = quo_word_index (ids, database);

  return index >= 0 ? protocols[index] : &other;
}
