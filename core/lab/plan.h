/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An experiment, translated into steps that real servers and clients can perform. */

#include "lab/databases.h"

G_BEGIN_DECLS

#define QUO_LAB_NODES_MAX      5
#define QUO_LAB_CLIENTS_MAX    16
#define QUO_LAB_KEYS_MAX       32
#define QUO_LAB_OPERATIONS_MAX 2000
#define QUO_LAB_FAULTS_MAX     200
#define QUO_LAB_TIME_MAX       (2 * QUO_MINUTE) /* of the script, and of a client's timeout */

/* The bit of a directed link in QuoLabStep.cut. */
#define QUO_LAB_LINK(from, to) (1u << ((from) *QUO_LAB_NODES_MAX + (to)))

typedef enum
{
  /* The operations of clients. */
  QUO_LAB_READ,
  QUO_LAB_WRITE,
  QUO_LAB_TRANSACTION,

  QUO_LAB_LINKS,
  QUO_LAB_CLIENT_LINKS, /* like LINKS, but no link between servers changes */
  QUO_LAB_LATENCY,
  QUO_LAB_CRASH,
  QUO_LAB_RESTART,
  QUO_LAB_PAUSE,
  QUO_LAB_RESUME,
  QUO_LAB_PROMOTE,
  QUO_LAB_SETTLE /* waits until the replicas agree */
} QuoLabStepKind;

/* The runner resolves these targets of an operation from the polled roles. A fault always
 * names a node by its index. */
enum
{
  QUO_LAB_AT_PRIMARY = -1,
  QUO_LAB_AT_BACKUP = -2
};

typedef struct
{
  gboolean is_write;
  const char *key;
  const char *value; /* NULL for a read */
} QuoLabAccess;

typedef struct
{
  QuoLabStepKind kind;
  QuoTime at;           /* when the step started in the simulation */
  QuoTime ended_at;     /* when it completed in the simulation; equal to at for a fault */
  gboolean is_scripted; /* FALSE for an operation of a workload */
  guint client;
  int node;                     /* an index, or QUO_LAB_AT_* */
  const QuoLabAccess *accesses; /* one for a read or a write */
  guint n_accesses;
  const char *action; /* the script's word: "partition", "isolate", "cut", "heal", ... */
  guint32 cut;        /* LINKS: every directed link that is cut afterwards; see QUO_LAB_LINK() */
  QuoTime latency[QUO_LAB_NODES_MAX][QUO_LAB_NODES_MAX]; /* LATENCY: one way, [from][to] */
  guint32 unreachable; /* one bit for each node that the request of an operation cannot reach */
  guint8 client_cut[QUO_LAB_CLIENTS_MAX]; /* LINKS: the same bits for each client, afterwards */
  gboolean is_leaderless; /* the simulation had no running leader when the operation began */
} QuoLabStep;

typedef struct
{
  const char *name;
  QuoTime timeout;
} QuoLabClient;

/* A plan is read-only, and it owns everything that it points to. */
typedef struct
{
  const QuoLabDatabase *database;
  QuoScenario *scenario;
  guint n_nodes;
  const char **nodes;
  guint first_leader;
  guint n_clients;
  const QuoLabClient *clients;
  guint n_keys;
  const char **keys; /* every key that a step accesses */
  guint n_steps;
  const QuoLabStep *steps; /* sorted by time; the first is LATENCY at 0 */
  QuoTime until;
  GPtrArray *remarks; /* sentences that say what is approximated or ignored */
  /* The remarks that make the simulation a different experiment, which predicts nothing. */
  GString *differences;
  /* The remarks that can explain a result other than the predicted one. */
  GString *approximations;
} QuoLabPlan;

QuoLabPlan *quo_lab_plan_new (QuoScenario *scenario, GError **error);
void quo_lab_plan_free (QuoLabPlan *self);
const char *quo_lab_plan_setting (const QuoLabPlan *self, const char *name);
gint64 quo_lab_plan_number (const QuoLabPlan *self, const char *name);
const char *quo_lab_plan_setting_name (const QuoLabPlan *self, guint nth);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLabPlan, quo_lab_plan_free)

G_END_DECLS
