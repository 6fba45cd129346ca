/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/answer.h"
#include "story/change/change.h"

G_BEGIN_DECLS

/* A finished run. */
typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  const QuoAnswer *answer;
} QuoComparedRun;

/* ending.c */
gboolean quo_change_compare_endings (QuoRunChange *self,
                                     const QuoComparedRun *now,
                                     const QuoComparedRun *before);

/* captions.c */
void quo_change_choose_captions (QuoRunChange *self,
                                 const QuoComparedRun *now,
                                 const QuoComparedRun *before,
                                 QuoRun *continued,
                                 guint32 first,
                                 const volatile gint *is_cancelled);

G_END_DECLS
