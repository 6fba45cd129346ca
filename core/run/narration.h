/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a narration step refers to: its interval, and the participants and messages that it names. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 first; /* the first event after the previous step */
  guint32 end;   /* the first event after this step */

  /* By participant: in “look-at”, or named in the text. All are if the step has no “look-at”. */
  guint8 *is_looked_at;
  guint8 is_kind_named[256]; /* by kind of message */
} QuoNarration;

void quo_narration_init (QuoNarration *self, QuoRun *run, guint step);
void quo_narration_clear (QuoNarration *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoNarration, quo_narration_clear)

G_END_DECLS
