/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The sequential specification of each data type: its operations, its initial state, and the step
 * from one state to the next. Each is defined in types/. Readers, checkers and views ask for the
 * traits of a type or an operation, so a new type needs only its definition, and its entries in
 * QuoObject, quo_data_types and the choices of --workload.
 */

#include "history/history.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_HAS_RESULT = 1 << 0,    /* and no argument */
  QUO_REPLACES = 1 << 1,      /* its argument becomes the state */
  QUO_INSERTS = 1 << 2,       /* its argument becomes an element */
  QUO_CONSUMES = 1 << 3,      /* removes the element that it returns; nil: there was none */
  QUO_IS_CONDITIONAL = 1 << 4 /* its success depends on the state */
} QuoOperationTrait;

/* Data types share their operations, so these have a table of their own, in operations.c. */
typedef struct
{
  QuoObject implies;      /* the default type of its key, or QUO_N_OBJECTS */
  guint traits;           /* QuoOperationTrait */
  const char *aliases[2]; /* besides its id */
} QuoOperationSpec;

/* What a read returns. */
typedef enum
{
  QUO_STATE_IS_VALUE,
  QUO_STATE_IS_NUMBER,
  QUO_STATE_IS_TEXT,
  QUO_STATE_IS_ELEMENTS,
  QUO_STATE_IS_HIDDEN
} QuoStateShape;

typedef struct _QuoMachine QuoMachine;
typedef struct _QuoMachineStep QuoMachineStep;

#define QUO_OPERATION_BIT(name) (1U << QUO_OPERATION_##name)
#define QUO_STATE_OPERATIONS                                                      \
  (QUO_OPERATION_BIT (READ) | QUO_OPERATION_BIT (WRITE) | QUO_OPERATION_BIT (CAS) \
   | QUO_OPERATION_BIT (DIFFERS))

/* A state is a number, and equal states have equal numbers. Every function is optional. */
typedef struct
{
  const char *id;
  guint operations; /* QUO_OPERATION_BIT */
  QuoStateShape shape;
  gboolean is_unordered;   /* its elements have no order */
  gboolean has_initial;    /* a file can give it an initial value */
  const char *cannot_take; /* untranslated: why an element cannot be taken */

  /* Returns the initial state. The default is 0. */
  guint32 (*start) (QuoMachine *machine);
  /* Returns the state in which a read returns @value. The default is @value. */
  guint32 (*state_of) (QuoMachine *machine, QuoValue value);
  /* Replaces the default of @step, so that a search need not call step(). */
  void (*compile) (QuoMachine *machine, guint32 operation, QuoMachineStep *step);
  /* Applies @operation, other than one of QUO_STATE_OPERATIONS. Returns FALSE, and leaves @state
   * as it is, if the operation cannot have its result in that state. */
  gboolean (*step) (QuoMachine *machine, guint32 operation, guint32 *state);
  /* Whether additions alone can turn @state into @goal. */
  gboolean (*can_grow) (QuoMachine *machine, guint32 state, guint32 goal);
} QuoDataType;

extern const QuoOperationSpec quo_operation_specs[QUO_N_OPERATION_KINDS];
extern const QuoDataType *const quo_data_types[QUO_N_OBJECTS];

const char *quo_operation_verb (QuoOperationKind kind);

/* Whether @kind has any of @traits. A verb that only the reader knows has none. */
static inline gboolean
quo_operation_is (guint kind, guint traits)
{
  return kind < QUO_N_OPERATION_KINDS && (quo_operation_specs[kind].traits & traits) != 0;
}

static inline gboolean
quo_data_type_has (const QuoDataType *self, QuoOperationKind kind)
{
  return (self->operations & 1U << kind) != 0;
}

/* Whether the checkers compute with its values. */
static inline gboolean
quo_data_type_is_scalar (const QuoDataType *self)
{
  return self->shape == QUO_STATE_IS_NUMBER || self->shape == QUO_STATE_IS_TEXT;
}

/* Whether its elements are consumed one at a time. */
static inline gboolean
quo_data_type_is_queue (const QuoDataType *self)
{
  return self->cannot_take != NULL;
}

static inline const QuoDataType *
quo_history_type (QuoHistory *self, QuoValue key)
{
  return quo_data_types[quo_history_object (self, key)];
}

G_END_DECLS
