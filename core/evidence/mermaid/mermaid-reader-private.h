/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state that the readers of Mermaid's statements share. */

#include "evidence/mermaid/mermaid-private.h"

G_BEGIN_DECLS

typedef struct
{
  const char *word;
  QuoJsonPlace place;
  guint decoration; /* of a box or a rect */
} QuoMermaidBlock;

typedef struct
{
  QuoEvidence *evidence;
  QuoInput *input;
  GRegex *arrow;
  GRegex *declaration;
  GRegex *note;
  GArray *blocks;          /* that are open */
  GHashTable *annotations; /* QuoMermaidAnnotation, by the index of its statement */
  guint n_branching;       /* blocks so far that may be skipped or have several branches */
  GQueue *active;          /* by lane: the decorations of its open activations */
  const char *statement;   /* a copy of what lies ahead in the input */
  gsize length;            /* of the part of it that is one statement */
  GArray *early;           /* QuoDecoration: activations of participants that do not exist yet */
  int lane;                /* that acted last */
  guint n_played;          /* statements; the first blocks wait until a lane acts */
  double number;           /* of the next message */
  double increment;
  gboolean is_numbered;
  QuoJsonPlace misplaced; /* the first invocation that is the text of a message */
  QuoMermaidDelays *delays;
} QuoMermaidReader;

#define DECORATION(self, i) (&g_array_index ((self)->evidence->decorations, QuoDecoration, i))
#define LAST(array, Type)   (&g_array_index (array, Type, (array)->len - 1))

static inline QuoDecoration *
decorate (QuoMermaidReader *self, QuoDecorationKind kind, const char *word, int lane)
{
  QuoDecoration decoration = { kind,
                               quo_evidence_keep (self->evidence, word),
                               NULL,
                               self->input->place.line,
                               (guint) lane,
                               0,
                               self->evidence->info.statements->len,
                               G_MAXUINT,
                               self->blocks->len };

  g_array_append_val (self->evidence->decorations, decoration);

  return LAST (self->evidence->decorations, QuoDecoration);
}

static inline const QuoMermaidBlock *
innermost (QuoMermaidReader *self)
{
  return self->blocks->len > 0 ? LAST (self->blocks, QuoMermaidBlock) : NULL;
}

static inline QuoJsonPlace
place_of (QuoMermaidReader *self, const char *p)
{
  return quo_input_place (self->input, quo_input_text (self->input) + (p - self->statement));
}

/* participants.c */
void quo_mermaid_count_activations (QuoMermaidReader *self);
gboolean quo_mermaid_activate (QuoMermaidReader *self, int lane, int change, const char *p);
int quo_mermaid_find_lane (QuoMermaidReader *self, const char *p, gsize length);
gboolean quo_mermaid_read_participant (QuoMermaidReader *self, const char *word, const char *rest);
gboolean quo_mermaid_read_destroy (QuoMermaidReader *self, const char *word, const char *rest);
gboolean quo_mermaid_read_activation (QuoMermaidReader *self, const char *word, const char *rest);
gboolean quo_mermaid_read_menu (QuoMermaidReader *self, const char *word, const char *rest);

G_END_DECLS
