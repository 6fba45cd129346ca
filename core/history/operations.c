/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "history/data-type.h"

const char *const quo_operation_ids[]
  = { "read",    "write",     "compare-and-set", "differs", "add",     "remove",
      "append",  "increment", "decrement",       "enqueue", "dequeue", "acquire",
      "release", "generate",  "transaction",     NULL };

G_STATIC_ASSERT (G_N_ELEMENTS (quo_operation_ids) == QUO_N_OPERATION_KINDS + 1);

const QuoOperationSpec quo_operation_specs[QUO_N_OPERATION_KINDS] = {
  [QUO_OPERATION_READ] = { QUO_N_OBJECTS, QUO_HAS_RESULT, { "r", "get" } },
  [QUO_OPERATION_WRITE] = { QUO_OBJECT_REGISTER, QUO_REPLACES, { "w", "put" } },
  [QUO_OPERATION_CAS] = { QUO_OBJECT_REGISTER, QUO_REPLACES | QUO_IS_CONDITIONAL, { "cas" } },
  [QUO_OPERATION_DIFFERS] = { QUO_OBJECT_REGISTER, QUO_IS_CONDITIONAL },
  [QUO_OPERATION_ADD] = { QUO_OBJECT_SET, QUO_INSERTS, { "broadcast" } },
  [QUO_OPERATION_REMOVE] = { QUO_N_OBJECTS, 0, { "delete" } },
  [QUO_OPERATION_APPEND] = { QUO_OBJECT_LIST, QUO_INSERTS },
  [QUO_OPERATION_INCREMENT] = { QUO_OBJECT_COUNTER },
  [QUO_OPERATION_DECREMENT] = { QUO_OBJECT_COUNTER },
  [QUO_OPERATION_ENQUEUE] = { QUO_OBJECT_QUEUE, QUO_INSERTS },
  [QUO_OPERATION_DEQUEUE]
  = { QUO_OBJECT_QUEUE, QUO_HAS_RESULT | QUO_CONSUMES | QUO_IS_CONDITIONAL },
  [QUO_OPERATION_ACQUIRE] = { QUO_OBJECT_LOCK, QUO_IS_CONDITIONAL },
  [QUO_OPERATION_RELEASE] = { QUO_OBJECT_LOCK, QUO_IS_CONDITIONAL },
  [QUO_OPERATION_GENERATE] = { QUO_N_OBJECTS, QUO_HAS_RESULT | QUO_IS_CONDITIONAL },
  [QUO_OPERATION_TRANSACTION] = { QUO_N_OBJECTS, 0, { "txn" } },
};
