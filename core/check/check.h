/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Judges histories. check.c gives each model its search, in a file that begins with the
 * model's name: linearizable, sequential, causal, pram, session, staleness, eventual or
 * transaction. explain.c then shrinks a violation, and sentence.c puts it into words.
 *
 * The searches share machine.c (what an operation does to an object), reads-from.c (who
 * read whose write), happens-before.c and interleaving.c.
 */

#include "check/verdict.h"

G_BEGIN_DECLS

/* Values of a cancellation flag that name a limit. Any other nonzero value just cancels. */
#define QUO_STOP_TIME_LIMIT   (-1)
#define QUO_STOP_MEMORY_LIMIT (-2)

/* Steps that the searches for some models have together. */
typedef struct
{
  guint32 models; /* a QUO_MODEL_BIT() for each */
  guint64 n_left;
} QuoSharedSteps;

/* Gets each decided verdict once, before its coverage and assumptions are known. Gets NULL when a
 * search with shared steps turns out to be hard. */
typedef void (*QuoVerdictFunc) (const QuoVerdict *verdict,
                                gpointer          user_data);

typedef struct
{
  guint64              n_steps_max;  /* of a search; 0: a few seconds' worth */
  QuoTime              staleness;    /* QUO_MODEL_BOUNDED_TIME: at most this old */
  guint                n_versions;   /* QUO_MODEL_BOUNDED_VERSIONS: at most so many
                                      * writes behind the latest */
  QuoTime              quiet;        /* QUO_MODEL_EVENTUAL: how long after the last
                                      * write all answers must agree */
  QuoTime              final_reads;  /* QUO_MODEL_EVENTUAL: if positive, only reads from this
                                      * time on count; writes stopped @quiet before it */
  gboolean             explains;     /* a violation names the fewest operations;
                                      * else what was found first, and it may lack
                                      * a sentence and a culprit */
  const volatile gint *is_cancelled; /* (nullable): then it is undecided */
  gboolean             persists;     /* quo_check_models() repeats a search that runs out of
                                      * steps with more, until it is cancelled */
  guint                n_threads;    /* 0: one per processor; verdicts do not depend on it */
  volatile gint       *progress;     /* (nullable): set to the model being checked, plus 1 */
  QuoSharedSteps      *shared;       /* (nullable): replaces @n_steps_max for its models */
  QuoVerdictFunc       report;       /* (nullable): called by quo_check_models() */
  gpointer             report_data;
} QuoCheckOptions;

void        quo_check_options_init (QuoCheckOptions       *self);
QuoVerdict *quo_check              (QuoHistory            *history,
                                    QuoModel               model,
                                    const QuoCheckOptions *options);
GPtrArray  *quo_check_for_more     (QuoHistory            *history,
                                    const QuoVerdict      *first,
                                    const QuoCheckOptions *options,
                                    guint                  n_max);

/* A set of models. */
#define QUO_MODEL_BIT(model) (1U << (guint) (model))

void        quo_check_models       (QuoHistory            *history,
                                    guint32                models,
                                    const QuoCheckOptions *options,
                                    QuoVerdict            *ret_verdicts[QUO_N_MODELS]);

G_END_DECLS
