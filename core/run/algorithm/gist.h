/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The gist of a sentence stands for what it is made from: its untranslated templates, its events
 * and its values. Code compares gists instead of texts, so it decides alike in every language.
 *
 * Participants and values count by their names, so the gists of different runs can be compared.
 * Zeroed memory is the gist of no sentence.
 */

#include "trace/fault-spans.h"
#include "trace/flights.h"

G_BEGIN_DECLS

typedef struct
{
  guint64 timeless;        /* a hash of everything but times and durations */
  guint64 predicate;       /* a hash of everything but the node that acts */
  guint n_words;           /* of the untranslated templates */
  guint64 subject;         /* a hash of the node with which it begins, or 0 */
  gboolean has_inner_node; /* it names the node that acts elsewhere than at a sentence's start */
} QuoGist;

void quo_gist_add_number (QuoGist *self, gint64 number);
void quo_gist_add_time (QuoGist *self, QuoTime time);
void quo_gist_add_id (QuoGist *self, const char *id);
void quo_gist_add_participant (QuoGist *self, QuoTrace *trace, guint participant);
void quo_gist_add_value (QuoGist *self, QuoTrace *trace, QuoType type, gint64 value);
void quo_gist_add_clause (QuoGist *self, const char *template, const char *node);
void quo_gist_add_event (QuoGist *self, QuoTrace *trace, guint32 event);
void quo_gist_add_request (QuoGist *self, QuoTrace *trace, const QuoTraceCall *call);
void quo_gist_add_result (QuoGist *self, QuoTrace *trace, const QuoTraceCall *call);
void quo_gist_add_fault (QuoGist *self, QuoTrace *trace, const QuoFaultSpan *fault);
void quo_gist_append (QuoGist *self, const QuoGist *next);

QuoGist quo_gist_of_template (QuoTrace *trace, guint node, const char *template);
QuoGist quo_gist_of_event (QuoTrace *trace, guint32 event);

const QuoColumn *quo_event_columns (QuoTrace *trace, const QuoEvent *event);

gboolean quo_gist_equal (const QuoGist *self, const QuoGist *other);
gboolean quo_gist_equal_but_for_times (const QuoGist *self, const QuoGist *other);
gboolean quo_gist_equal_but_for_node (const QuoGist *self, const QuoGist *other);

G_END_DECLS
