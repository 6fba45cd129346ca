/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A strategy: which kinds of data an application has, what each needs, and the model
 * that follows. Immutable and reference-counted, as a scenario is: an edit makes a new
 * one.
 */

#include "advise/databases.h"
#include "advise/guide.h"

G_BEGIN_DECLS

#define QUO_STRATEGY_SUFFIX ".strategy.json"

typedef struct _QuoStrategy QuoStrategy;

typedef struct
{
  const char *name;
  char      **aliases;    /* other names, such as that of its table; or NULL */
  const char *why;        /* or NULL */
  const char *database;   /* its id; NULL: that of the strategy */
  const char *meaning;    /* of "strong" or "weak" in the file, to be translated; or NULL */
  QuoAnswers  answers;
  QuoEnd      end;
  gboolean    is_decided; /* FALSE: @end rests on quo_answers_complete() */
} QuoDataKind;

QuoStrategy       *quo_strategy_new           (const char         *title,
                                               const char         *summary);
QuoStrategy       *quo_strategy_new_from_data (const char         *name,
                                               const char         *data,
                                               gsize               length,
                                               GError            **error);
QuoStrategy       *quo_strategy_ref           (QuoStrategy        *self);
void               quo_strategy_unref         (QuoStrategy        *self);
gboolean           quo_strategy_equal         (QuoStrategy        *self,
                                               QuoStrategy        *other);
char              *quo_strategy_to_json       (QuoStrategy        *self);

const char        *quo_strategy_translate     (const char         *text);
const char        *quo_strategy_title         (QuoStrategy        *self);
const char        *quo_strategy_summary       (QuoStrategy        *self);
const char        *quo_strategy_database      (QuoStrategy        *self);
guint              quo_strategy_n_kinds       (QuoStrategy        *self);
const QuoDataKind *quo_strategy_kind          (QuoStrategy        *self,
                                               guint               nth);
int                quo_strategy_look_up       (QuoStrategy        *self,
                                               const char         *name);
const QuoDatabase *quo_strategy_find_database (QuoStrategy        *self,
                                               const QuoDataKind  *kind,
                                               const QuoDatabases *databases,
                                               GError            **error);

/* Edits. */
QuoStrategy       *quo_strategy_with_title    (QuoStrategy        *self,
                                               const char         *title,
                                               const char         *summary);
QuoStrategy       *quo_strategy_with_database (QuoStrategy        *self,
                                               int                 nth,
                                               const char         *database);
QuoStrategy       *quo_strategy_with_kind     (QuoStrategy        *self,
                                               guint               nth,
                                               const char         *name,
                                               const char         *why,
                                               const QuoAnswers   *answers);
QuoStrategy       *quo_strategy_without_kind  (QuoStrategy        *self,
                                               guint               nth);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoStrategy, quo_strategy_unref)

G_END_DECLS
