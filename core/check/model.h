/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The consistency models, as one table: what is expected of runs, the map in the
 * window, the command line and the manual are all made from it. */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_MODEL_LINEARIZABLE,
  QUO_MODEL_SEQUENTIAL,
  QUO_MODEL_CAUSAL_MEMORY,      /* CM */
  QUO_MODEL_CAUSAL_CONVERGENCE, /* CCv */
  QUO_MODEL_CAUSAL,             /* CC */
  QUO_MODEL_PRAM,
  QUO_MODEL_READ_YOUR_WRITES,
  QUO_MODEL_MONOTONIC_READS,
  QUO_MODEL_MONOTONIC_WRITES,
  QUO_MODEL_WRITES_FOLLOW_READS,
  QUO_MODEL_BOUNDED_TIME,
  QUO_MODEL_BOUNDED_VERSIONS,
  QUO_MODEL_EVENTUAL,
  QUO_MODEL_STRICT_SERIALIZABLE,
  QUO_MODEL_SERIALIZABLE,
  QUO_MODEL_SNAPSHOT_ISOLATION,
  QUO_MODEL_REPEATABLE_READ,
  QUO_MODEL_READ_ATOMIC,
  QUO_MODEL_READ_COMMITTED,
  QUO_MODEL_READ_UNCOMMITTED,
  QUO_MODEL_SESSION_SERIALIZABLE,
  QUO_MODEL_SESSION_SNAPSHOT_ISOLATION,
  QUO_MODEL_SESSION_READ_COMMITTED,
  QUO_MODEL_SESSION_READ_UNCOMMITTED,
  QUO_N_MODELS
} QuoModel;

/* Whether clients are served while the network is cut (Bailis and others 2013). */
typedef enum
{
  QUO_AVAILABILITY_NONE,   /* some nodes must stop to answer */
  QUO_AVAILABILITY_STICKY, /* as long as a client stays with its server */
  QUO_AVAILABILITY_TOTAL   /* at every node that is up */
} QuoAvailability;

/* What a model speaks of. */
typedef enum
{
  QUO_SCOPE_OPERATIONS,
  QUO_SCOPE_TRANSACTIONS
} QuoScope;

#define QUO_MAX_IMPLIED 5

typedef struct
{
  const char      *id;      /* "snapshot-isolation" */
  const char      *title;   /* to be translated, as summary */
  const char      *summary; /* what a client may rely on, one sentence */
  QuoScope         scope;
  QuoAvailability  availability;
  guint            n_implied;
  QuoModel         implied[QUO_MAX_IMPLIED]; /* directly */
  const char      *source;
} QuoModelSpec;

const QuoModelSpec *quo_model_spec    (QuoModel    model);
int                 quo_model_find    (const char *id);
char               *quo_model_explain_refusal (const char *id);
gboolean            quo_model_implies (QuoModel    model,
                                       QuoModel    other);

G_END_DECLS
