/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notable events of a run, to tell what is new after it has left its story. */

#include "run/run.h"

G_BEGIN_DECLS

void quo_describe_with_operation (QuoRun *run, guint32 index, GString *out);

typedef struct _QuoStoryline QuoStoryline;

QuoStoryline *quo_storyline_new    (QuoRun             *run);
void          quo_storyline_free   (QuoStoryline       *self);
const char   *quo_storyline_news   (const QuoStoryline *told,
                                    const QuoStoryline *now,
                                    QuoTime             until,
                                    QuoTime            *ret_time);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoStoryline, quo_storyline_free)

G_END_DECLS
