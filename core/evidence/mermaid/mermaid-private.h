/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

#define QUO_MERMAID_IGNORED_MAX 10 /* that are listed */

/* A note that is or resembles an operation annotation. */
typedef struct
{
  QuoSaid      said;
  QuoJsonPlace place;
} QuoMermaidAnnotation;

/* delays.c: messages that arrive after later statements. */
typedef struct _QuoMermaidDelays QuoMermaidDelays;

/* A response annotation that waits for a delayed message. */
typedef struct
{
  QuoStatement statement;
  QuoJsonPlace place;
  char        *markup;
} QuoMermaidResponse;

gboolean quo_mermaid_is_directive (const char *comment);
gboolean quo_mermaid_refuse_delay (QuoInput *input, QuoJsonPlace place);
QuoMermaidDelays *quo_mermaid_delays_new (QuoEvidence *evidence, GHashTable *annotations);
void quo_mermaid_delays_free (QuoMermaidDelays *self);
gboolean quo_mermaid_delays_read (QuoMermaidDelays *self, const char *comment);
void quo_mermaid_delays_add_arrival (QuoMermaidDelays *self, guint32 item);
gboolean quo_mermaid_delays_count (QuoMermaidDelays *self, QuoStatementKind kind);
gboolean quo_mermaid_delays_hold (QuoMermaidDelays *self,
                                  const QuoStatement *statement,
                                  const char *text,
                                  const char *markup);
gboolean quo_mermaid_delays_release (QuoMermaidDelays *self, QuoMermaidResponse *ret_response);
gboolean quo_mermaid_delays_finish (QuoMermaidDelays *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoMermaidDelays, quo_mermaid_delays_free)

/* lexer.c */
gboolean quo_mermaid_has_keyword (const char *text, const char *keyword);
gboolean quo_mermaid_is_comment (const char *name);
const char *quo_mermaid_find_statement_end (const char *text, const char *end);

/* text.c */
char *quo_mermaid_label (QuoEvidence *evidence, const char *markup);
char *quo_mermaid_note_label (QuoEvidence *evidence, const char *markup);
char *quo_mermaid_front_matter_label (const char *markup);

/* yaml.c */
char *quo_mermaid_yaml_get (const char *mapping, gboolean is_flow, const char *key);

gboolean quo_mermaid_read_statements (QuoEvidence *evidence,
                                      const char  *end);
void     quo_mermaid_ignore          (QuoEvidence *evidence,
                                      guint        line,
                                      const char  *word);
void     quo_mermaid_finish_decorations (QuoEvidence *evidence);
gunichar quo_mermaid_entity          (const char  *name);
gboolean quo_mermaid_add_paths       (QuoEvidence *evidence,
                                      GHashTable  *annotations);

G_END_DECLS
