/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The form of "experiment". Settings reach real servers, so each is an enumerated word, a boolean,
 * or a bounded number or duration. The default is the first word, false or zero.
 */

#include "scenario/experiment.h"
#include "base/gettext.h"
#include "scenario/form/form-private.h"

#define WORDS(...)                                                         \
  (&(const QuoForm){ .kind = QUO_FORM_ENUM,                                \
                     .values = (const char *const[]){ __VA_ARGS__, NULL }, \
                     .expected = N_ ("a setting's value in quotation marks") })

static const QuoForm delay_form = {
  .kind = QUO_FORM_TIME,
  .max = 10 * QUO_SECOND,
  .expected = N_ ("a duration from 0s to 10s"),
};
static const QuoKey postgresql_settings[] = {
  { "synchronous_commit", WORDS ("on", "off", "local", "remote_write", "remote_apply"),
    QUO_KEY_OPTIONAL, N_ ("what a commit waits for (default: on)") },
  { "synchronous_standby_names", WORDS ("none", "any-1", "all"), QUO_KEY_OPTIONAL,
    N_ ("the standbys that a commit waits for (default: none)") },
  { "recovery_min_apply_delay", &delay_form, QUO_KEY_OPTIONAL,
    N_ ("delay before a standby replays a commit (default: 0s)") },
  { "isolation", WORDS ("read-committed", "repeatable-read", "serializable"), QUO_KEY_OPTIONAL,
    N_ ("isolation level of transactions (default: read-committed)") },
  { NULL },
};

static const QuoKey etcd_settings[] = {
  { "consistency", WORDS ("linearizable", "serializable"), QUO_KEY_OPTIONAL,
    N_ ("consistency of reads (default: linearizable)") },
  { NULL },
};

static const QuoForm replicas_form = {
  .kind = QUO_FORM_INT,
  .max = 4,
  .expected = N_ ("a number of replicas from 0 to 4"),
};
static const QuoKey redis_settings[] = {
  { "failover", WORDS ("manual", "sentinel"), QUO_KEY_OPTIONAL,
    N_ ("whether the script or Sentinel promotes a replica (default: manual)") },
  { "wait", &replicas_form, QUO_KEY_OPTIONAL,
    N_ ("number of replicas that WAIT requires after each write (default: 0)") },
  { "min-replicas-to-write", &replicas_form, QUO_KEY_OPTIONAL,
    N_ ("number of replicas that the primary needs to accept writes (default: 0)") },
  { NULL },
};

static const QuoForm one_form = {
  .kind = QUO_FORM_INT,
  .min = 1,
  .max = 1,
  .expected = N_ ("“majority” or 1"),
};
static const QuoForm write_concern_form = {
  .kind = QUO_FORM_CHOICE,
  .choices = (const QuoForm *const[]){ WORDS ("majority", "1"), &one_form, NULL },
  .expected = N_ ("“majority” or 1"),
};
static const QuoKey mongodb_settings[] = {
  { "w", &write_concern_form, QUO_KEY_OPTIONAL, N_ ("write concern (default: majority)") },
  { "readConcern", WORDS ("local", "majority", "linearizable", "snapshot"), QUO_KEY_OPTIONAL,
    N_ ("read concern (default: local)") },
  { "causalConsistency", &quo_form_bool, QUO_KEY_OPTIONAL,
    N_ ("whether each client uses a causally consistent session (default: false)") },
  { NULL },
};

static const QuoForm database_form = {
  .kind = QUO_FORM_ENUM,
  .values = (const char *const[]){ "postgresql", "etcd", "redis", "mongodb", NULL },
  .expected = N_ ("a database such as “postgresql”"),
};
static const QuoForm anomaly_form = {
  .kind = QUO_FORM_ENUM,
  .values = (const char *const[]){ "stale-read", "lost-write", "lost-update", "write-skew", NULL },
  .expected = N_ ("an anomaly such as “stale-read”"),
};

#define SETTINGS(table) \
  (&(const QuoForm){    \
    .kind = QUO_FORM_OBJECT, .keys = (table), .expected = N_ ("an object of database settings") })

#define KEYS(table)                                                                           \
  ((const QuoKey[]){                                                                          \
    { "database", &database_form, QUO_KEY_REQUIRED, N_ ("database to run the scenario on") }, \
    { "settings", SETTINGS (table), QUO_KEY_OPTIONAL,                                         \
      N_ ("settings of the real servers and clients") },                                      \
    { "anomaly", &anomaly_form, QUO_KEY_REQUIRED, N_ ("anomaly to look for") },               \
    { "model", QUO_FORM_KEYWORD (MODEL), QUO_KEY_REQUIRED,                                    \
      N_ ("consistency model that the anomaly violates") },                                   \
    { "counterpart", &quo_form_name, QUO_KEY_OPTIONAL,                                        \
      N_ ("name of the bundled experiment that runs the same script with other settings") },  \
    { NULL } })

static const QuoVariant databases[] = {
  { "postgresql", KEYS (postgresql_settings), FALSE,
    N_ ("a PostgreSQL primary with streaming standbys") },
  { "etcd", KEYS (etcd_settings), FALSE, N_ ("an etcd cluster") },
  { "redis", KEYS (redis_settings), FALSE, N_ ("a Redis primary with replicas") },
  { "mongodb", KEYS (mongodb_settings), FALSE, N_ ("a MongoDB replica set") },
  { NULL },
};

const QuoForm quo_form_experiment = {
  .kind = QUO_FORM_VARIANT,
  .id = "experiment",
  .tag = "database",
  .variants = databases,
  .expected = N_ ("an object with “database”, “anomaly” and “model”"),
};

/**
 * quo_experiment_settings:
 * @database: such as "postgresql"
 *
 * Returns: (nullable): the keys of the database's "settings", or NULL if @database is unknown
 */
const QuoKey *
quo_experiment_settings (const char *database)
{
  for (const QuoVariant *variant = databases; variant->name != NULL; variant++)
    for (const QuoKey *key = variant->keys; key->name != NULL; key++)
      if (g_str_equal (variant->name, database) && g_str_equal (key->name, "settings"))
        return key->form->keys;
  return NULL;
}
