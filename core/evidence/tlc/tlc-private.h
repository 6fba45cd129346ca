/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

/* A state of the behaviour. Its rank is its place in it, from 1. */
typedef struct
{
  QuoRecord record;
  guint     number;    /* below its rank where a loop closes */
  QuoJson  *variables; /* an object */
  QuoJson  *action;    /* that led to it; NULL: unknown, or it is the first */
} QuoTlcState;

/* The key of the lane that stands for no process. */
#define QUO_TLC_GLOBAL_KEY "\nglobal"

/* More copies of a message in a bag are not drawn. */
#define QUO_TLC_COPIES_MAX 16

/* An element of a pool. It is a GRcBox. */
typedef struct
{
  char  *id;        /* its place and its fields, as lines "name=value" */
  char **fields;    /* "name=value", sorted */
  char  *label;
  char  *kind;      /* in lower case; or NULL */
  int    from;      /* the lanes that its fields name, or -1 */
  int    to;
  int    owners[2]; /* the lanes that index its pool, the last one first; or -1 */
  guint  n_copies;
} QuoTlcMessage;

typedef struct
{
  const QuoTlcState *state;      /* that it leads to */
  const char        *name;       /* of its action */
  int                lane;       /* that acts */
  gboolean           is_global;  /* no single process is known to act */
  QuoTime            time;
  gboolean           has_effect; /* it changes more than pools */
  GHashTable        *changed;    /* the set of the processes whose own variables change */
} QuoTlcStep;

typedef struct _QuoTlcNetwork QuoTlcNetwork;

/* What the readers of TLC's JSON, TLC's text and ITF collect. */
typedef struct
{
  QuoInput *input;
  QuoSieve  sieve;
  gint64    n_states;
  gint64    loops_to;    /* the number of the state that follows the last one; or -1 */
  guint     first;       /* the number of the first state */
  gboolean  stutters;    /* in the last state, forever */
  gboolean  loops;       /* it is known even if @loops_to is not */
  gboolean  is_example;  /* the file does not say that a property is violated */
  char     *failure;     /* what the model checker reported; or NULL */
} QuoTlcReader;

/* states.c */
void     quo_tlc_state_free (gpointer      data);
gboolean quo_tlc_add_state (QuoTlcReader  *self,
                            gint64         rank,
                            gint64         number,
                            const QuoJson *variables,
                            const QuoJson *action);

/* itf.c */
gboolean quo_itf_read_member (const char *key,
                              gpointer    reader);

/* syntax.c */
QuoJson *quo_tlc_parse_state  (QuoInput   *input,
                               const char *text);
QuoJson *quo_tlc_parse_record (QuoInput   *input,
                               const char *text);
QuoJson *quo_tlc_parse_action (const char *text);

/* text.c */
gboolean quo_tlc_read_text (QuoTlcReader *reader);

/* values.c */
QuoJson       *quo_tlc_new_set  (void);
gboolean       quo_tlc_is_set   (const QuoJson     *value);
void           quo_tlc_map      (QuoJson           *function,
                                 const QuoJson     *key,
                                 QuoJson           *value);
const char    *quo_tlc_key      (const QuoJson     *function,
                                 guint              nth,
                                 char              *buffer);
const QuoJson *quo_tlc_apply    (const QuoJson     *function,
                                 const char        *key);
const QuoJson *quo_tlc_argument (const QuoTlcState *state,
                                 guint              nth);
void           quo_tlc_append   (GString           *out,
                                 const QuoJson     *value);
char          *quo_tlc_identity (const QuoJson     *value);
gboolean       quo_tlc_equal    (const QuoJson     *one,
                                 const QuoJson     *other);

/* changes.c */
char *quo_tlc_describe_change (const char *name, const QuoJson *before, const QuoJson *after);

/* pools.c */
void     quo_tlc_message_unref (gpointer       self);
gboolean quo_tlc_message_is    (const QuoTlcMessage *self,
                                const QuoJson       *value);
void     quo_tlc_collect       (QuoEvidence   *evidence,
                                GPtrArray     *states,
                                guint          nth,
                                const char    *name,
                                GPtrArray     *messages);
gboolean quo_tlc_is_pool       (QuoEvidence   *evidence,
                                GPtrArray     *states,
                                const char    *name);

/* messages.c */
QuoTlcNetwork *quo_tlc_network_new     (QuoEvidence      *evidence,
                                        GPtrArray        *states);
gboolean       quo_tlc_network_has     (QuoTlcNetwork    *self,
                                        const char       *variable);
int            quo_tlc_network_compare (QuoTlcNetwork    *self,
                                        guint             nth);
guint32        quo_tlc_network_receive (QuoTlcNetwork    *self,
                                        const QuoTlcStep *step);
void           quo_tlc_network_send    (QuoTlcNetwork    *self,
                                        guint32           step,
                                        gboolean          is_global);
void           quo_tlc_network_finish  (QuoTlcNetwork    *self);

/* lanes.c */
gboolean quo_tlc_add_states (QuoEvidence *evidence,
                             GPtrArray   *states);

G_END_DECLS
