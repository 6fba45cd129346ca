/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decodes the texts in a trace into the typed values of its history. */

#include "contract/parts.h"
#include "contract/result.h"
#include "history/history.h"
#include "sim/results/initial.h"

G_BEGIN_DECLS

typedef struct
{
  QuoHistory *history;
  QuoResultSyntax syntax;
  gboolean is_declared; /* FALSE for another tool's trace, whose syntax must be inferred */
  GHashTable *uses;     /* key to what operations do with it */
  GHashTable *written;  /* the values that were written, unless is_declared */
  guint all_uses;
} QuoValueDecoder;

void quo_value_decoder_init (QuoValueDecoder *self,
                             QuoHistory *history,
                             QuoResultSyntax syntax,
                             gboolean is_declared);
void quo_value_decoder_clear (QuoValueDecoder *self);
void quo_value_decoder_learn (QuoValueDecoder *self, QuoOpKind op, QuoValue key, QuoValue value);
void quo_value_decoder_assign_types (QuoValueDecoder *self);
QuoValue quo_decode_state (QuoValueDecoder *self, QuoValue key, QuoValue text);
QuoValue quo_decode_result (QuoValueDecoder *self, QuoValue key, QuoValue text);
QuoValue quo_decode_part_result (QuoValueDecoder *self, QuoValue key, const char *text);
void quo_decode_call (QuoValueDecoder *self, QuoOpKind op, QuoCall *call);

G_END_DECLS
