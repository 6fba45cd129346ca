/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What clients did and what they got: a list of operations in the order in which
 * they began.
 *
 * Rank, not time, orders a history: each call and each return has a rank of its own,
 * and operation a ends before operation b when the return of a has a lower rank than
 * the call of b. Everything else overlaps. Who makes a history ranks the calls of one
 * moment before its returns, as far as the order within each process allows.
 *
 * A process does one thing at a time. An operation whose outcome is unknown may
 * take effect at any moment after its call, or never, and so it is before nothing:
 * the process goes on, but the operation has no successors in it.
 */

#include "base/names.h"
#include "base/time.h"

G_BEGIN_DECLS

/* A key or value: an interned name, or a list of the history. */
typedef guint32 QuoValue;

#define QUO_VALUE_NONE    0u         /* nothing is there: nil, the empty text */
#define QUO_VALUE_UNKNOWN G_MAXUINT32 /* not recorded: fits every state */
#define QUO_VALUE_LIST    (1u << 31) /* marks a value that is a list */

#define QUO_RANK_NEVER    G_MAXUINT32 /* the return of what did not return */
#define QUO_NO_OPERATION  G_MAXUINT32

typedef enum
{
  QUO_OPERATION_READ,        /* result: what is there */
  QUO_OPERATION_WRITE,       /* argument */
  QUO_OPERATION_CAS,         /* writes argument where expected is */
  QUO_OPERATION_DIFFERS,     /* a compare-and-set that found something other than
                              * expected, and changed nothing */
  QUO_OPERATION_ADD,         /* argument, to a set */
  QUO_OPERATION_REMOVE,      /* argument, from a set; of a register its value */
  QUO_OPERATION_APPEND,      /* argument, to a list or a text */
  QUO_OPERATION_INCREMENT,   /* a counter, by argument, or by 1 */
  QUO_OPERATION_DECREMENT,
  QUO_OPERATION_ENQUEUE,     /* argument */
  QUO_OPERATION_DEQUEUE,     /* result; QUO_VALUE_NONE: the queue was empty */
  QUO_OPERATION_ACQUIRE,     /* a lock */
  QUO_OPERATION_RELEASE,
  QUO_OPERATION_GENERATE,    /* result: an ID that must be unique */
  QUO_OPERATION_TRANSACTION, /* several of the above, see QuoParts */
  QUO_N_OPERATION_KINDS
} QuoOperationKind;

typedef enum
{
  QUO_OUTCOME_OK,
  QUO_OUTCOME_REFUSED, /* certainly without effect; nothing is known of the state */
  QUO_OUTCOME_UNKNOWN  /* may have happened, or may happen later */
} QuoOperationOutcome;

/* The data type of a key; see data-type.h. */
typedef enum
{
  QUO_OBJECT_REGISTER, /* one value: write, compare-and-set, remove */
  QUO_OBJECT_SET,      /* reads return a list, its order means nothing */
  QUO_OBJECT_COUNTER,  /* starts at 0 */
  QUO_OBJECT_LIST,     /* reads return all elements in order */
  QUO_OBJECT_TEXT,     /* a register whose append adds to the end of the text */
  QUO_OBJECT_QUEUE,    /* first in, first out */
  QUO_OBJECT_LOCK,     /* held by one process at the most */
  QUO_OBJECT_UNORDERED_QUEUE,
  QUO_N_OBJECTS
} QuoObject;

/* A row for each operation, by the order of the calls. */
typedef struct
{
  guint32        n;
  const guint32 *process;
  const guint8  *kind;          /* QuoOperationKind */
  const guint8  *outcome;       /* QuoOperationOutcome */
  const guint32 *key;           /* of a transaction QUO_VALUE_NONE */
  const guint32 *argument;
  const guint32 *expected;
  const guint32 *result;        /* QUO_VALUE_UNKNOWN unless the outcome is ok */
  const guint32 *call;          /* ranks */
  const guint32 *end;           /* rank of the return, or QUO_RANK_NEVER */
  const QuoTime *called_at;     /* ns; in a file without times, the rank */
  const QuoTime *returned_at;   /* QUO_TIME_NEVER when it did not return */
  const guint32 *call_event;    /* of the trace, or G_MAXUINT32 */
  const guint32 *return_event;
  const guint32 *first_part;    /* of a transaction */
  const guint32 *n_parts;
} QuoOperations;

/* What transactions consist of; a transaction's parts are side by side. */
typedef struct
{
  guint32        n;
  const guint8  *kind;
  const guint32 *key;
  const guint32 *argument;
  const guint32 *result;
} QuoParts;

/* A call as it is recorded. */
typedef struct
{
  guint32          process;
  QuoOperationKind kind;
  QuoValue         key;
  QuoValue         argument;
  QuoValue         expected;
  guint32          rank;
  QuoTime          time;
  guint32          event;
} QuoCall;

typedef struct
{
  QuoOperationOutcome outcome;
  QuoValue            result;
  guint32             rank;
  QuoTime             time;
  guint32             event;
} QuoReturn;

#define QUO_NO_BOUND (-1)

/* The bounds that a history is checked against; QUO_NO_BOUND selects the default. */
typedef struct
{
  QuoTime staleness;  /* bounded staleness */
  gint64  n_versions; /* bounded versions */
  QuoTime quiet;      /* eventual consistency */
  QuoTime final_reads; /* the time at which they begin, if that is known */
} QuoBounds;

/* Something that a verdict depends on and that the operations do not show. */
typedef struct
{
  char *id;   /* stable: "initial", "nil-reads", "cut-short", ... */
  char *text; /* a translated sentence */
  /* (nullable): the option that changes the verdict, such as "--initial", and the value to give it */
  const char *flag;
  char *value;
} QuoAssumption;

typedef struct _QuoHistory QuoHistory;

extern const char * const quo_operation_ids[]; /* "read", "compare-and-set", ... */

QuoHistory          *quo_history_new           (QuoNames            *names);
QuoHistory          *quo_history_new_like      (QuoHistory          *self);
QuoHistory          *quo_history_ref           (QuoHistory          *self);
void                 quo_history_unref         (QuoHistory          *self);

/* Writing: in the order of ranks. */
guint32              quo_history_add_process   (QuoHistory          *self,
                                                const char          *label);
guint32              quo_history_call          (QuoHistory          *self,
                                                const QuoCall       *call);
void                 quo_history_add_part      (QuoHistory          *self,
                                                QuoOperationKind     kind,
                                                QuoValue             key,
                                                QuoValue             argument,
                                                QuoValue             result);
void                 quo_history_set_part_result (QuoHistory        *self,
                                                guint32              part,
                                                QuoValue             result);
void                 quo_history_return        (QuoHistory          *self,
                                                guint32              operation,
                                                const QuoReturn     *result);
QuoValue             quo_history_add_list      (QuoHistory          *self,
                                                const QuoValue      *elements,
                                                guint32              n);
void                 quo_history_set_object    (QuoHistory          *self,
                                                QuoValue             key,
                                                QuoObject            object);
void                 quo_history_set_initial   (QuoHistory          *self,
                                                QuoValue             value);
void                 quo_history_set_initial_of (QuoHistory         *self,
                                                 QuoValue            key,
                                                 QuoValue            value);
void                 quo_history_set_untimed   (QuoHistory          *self);
void                 quo_history_set_hidden_writes (QuoHistory      *self);

/* Reading. */
gboolean             quo_history_has_hidden_writes (QuoHistory      *self);
gboolean             quo_history_is_untimed    (QuoHistory          *self);
QuoNames            *quo_history_names         (QuoHistory          *self);
const QuoOperations *quo_history_operations    (QuoHistory          *self);
const QuoParts      *quo_history_parts         (QuoHistory          *self);
guint32              quo_history_n_processes   (QuoHistory          *self);
const char          *quo_history_process_label (QuoHistory          *self,
                                                guint32              process);
const QuoValue      *quo_history_list          (QuoHistory          *self,
                                                QuoValue             list,
                                                guint32             *ret_n);
gboolean             quo_history_has_writing_transactions (QuoHistory *self);
QuoObject            quo_history_object        (QuoHistory          *self,
                                                QuoValue             key);
QuoValue             quo_history_initial       (QuoHistory          *self,
                                                QuoValue             key);
QuoHistory          *quo_history_select        (QuoHistory          *self,
                                                const guint32       *operations,
                                                guint32              n);
QuoHistory          *quo_history_project       (QuoHistory          *self,
                                                const guint32       *operations,
                                                guint32              n,
                                                QuoValue             key);
void                 quo_history_describe_value (QuoHistory         *self,
                                                QuoValue             value,
                                                GString             *out);
void                 quo_history_describe      (QuoHistory          *self,
                                                guint32              operation,
                                                GString             *out);
char                *quo_history_process_text  (QuoHistory          *self,
                                                guint32              process);
char                *quo_history_key_text      (QuoHistory          *self,
                                                QuoValue             key);
char                *quo_history_operation_text (QuoHistory         *self,
                                                 guint32             operation);

/* Keys and values as text. */
QuoValue             quo_history_intern        (QuoHistory          *self,
                                                const char          *text);
QuoValue             quo_history_lookup        (QuoHistory          *self,
                                                const char          *text);
const char          *quo_history_text          (QuoHistory          *self,
                                                QuoValue             value);

/* What verdicts depend on besides the operations. */
QuoValue             quo_history_own_initial   (QuoHistory          *self,
                                                QuoValue             key);
void                 quo_history_set_bounds    (QuoHistory          *self,
                                                const QuoBounds     *bounds);
const QuoBounds     *quo_history_bounds        (QuoHistory          *self);
gboolean             quo_history_has_timestamps (QuoHistory         *self);
void                 quo_history_override_initial (QuoHistory       *self,
                                                const char          *text);
char                *quo_history_initial_text  (QuoHistory          *self);
void                 quo_history_assume        (QuoHistory          *self,
                                                const char          *id,
                                                const char          *text);
gboolean             quo_history_assumes       (QuoHistory          *self,
                                                const char          *id);
void                 quo_history_retract       (QuoHistory          *self,
                                                const char          *id);
const GPtrArray     *quo_history_assumptions   (QuoHistory          *self);
void                 quo_history_take_semantics (QuoHistory         *self,
                                                char                *semantics);
const char          *quo_history_semantics     (QuoHistory          *self);
QuoAssumption       *quo_assumptions_add       (GPtrArray          **assumptions,
                                                const char          *id,
                                                const char          *text);
gboolean             quo_assumptions_contain   (GPtrArray           *assumptions,
                                                const char          *id);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoHistory, quo_history_unref)

G_END_DECLS
