/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A run as a text for other tools. */

#include "find/find.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_NOTATION_MERMAID,
  QUO_NOTATION_MERMAID_STATES,
  QUO_NOTATION_PLANTUML,
  QUO_NOTATION_SHIVIZ,
  QUO_NOTATION_OTLP,
  QUO_N_NOTATIONS
} QuoNotation;

/* Zeros are the defaults. All but the epoch are for sequence diagrams. */
typedef struct
{
  QuoTime  from;
  QuoTime  to;       /* 0: the end */
  QuoFind *only;     /* what alone is written, or NULL */
  gboolean is_all;   /* nothing is folded */
  gint64   epoch_ns; /* OTLP: when the run began, since 1970; 0: the year 2000 */
  GPtrArray *warnings; /* gets a new string for whatever is omitted or reordered; or NULL */
} QuoNotationOptions;

/* By QuoNotation; both end with NULL. */
extern const char * const quo_notation_ids[];
extern const char * const quo_notation_suffixes[];

char *quo_notation_write (QuoRun                   *run,
                          QuoNotation               notation,
                          const QuoNotationOptions *options,
                          GError                  **error);

G_END_DECLS
