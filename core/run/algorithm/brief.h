/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The brief reason that a protocol gives for a step: see protocol/commentary.h. */

#include "protocol/commentary.h"
#include "run/algorithm/gist.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  const QuoBriefSpec *spec; /* all injected bugs share one */
  guint32 step;             /* its first event */
  guint32 note;             /* the note that it explains, or QUO_NO_EVENT for a decision */
  const char *text;         /* a translated sentence, which belongs to the reader */
  QuoGist gist;
} QuoBrief;

typedef struct _QuoBriefReader QuoBriefReader;

QuoBriefReader *quo_brief_reader_new (QuoRun *run);
void quo_brief_reader_free (QuoBriefReader *self);

gboolean
quo_brief_of_step (QuoBriefReader *self, guint32 event, const char *key, QuoBrief *ret_brief);
gboolean quo_brief_of_note (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief);
gboolean quo_brief_of_milestone (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief);
gboolean quo_brief_of_operation (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief);
char *quo_brief_caption (QuoBriefReader *self, guint32 event, QuoGist *ret_gist);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoBriefReader, quo_brief_reader_free)

G_END_DECLS
