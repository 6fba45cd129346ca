/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The effect and the price of a remedy. */

#include "answer/answer.h"
#include "contract/remedy-spec.h"

G_BEGIN_DECLS

/* A run without or with the remedy. */
typedef struct
{
  QuoRun *run;
  const QuoAnswer *answer;
  guint n_messages;
} QuoRemedySide;

void quo_remedy_word (QuoRemedy *self,
                      const QuoRemedySpec *spec,
                      const QuoFinding *prevented,
                      const QuoRemedySide *before,
                      const QuoRemedySide *after);

G_END_DECLS
