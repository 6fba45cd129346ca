/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The text of a typed history or exercise, as the content of a draft. It need not be valid, so
 * unfinished work can be saved and recovered too. */

#include "base/decoder.h"
#include "document/draft.h"

G_BEGIN_DECLS

/* Immutable, and reference-counted. */
typedef struct
{
  char *text;       /* valid UTF-8 with LF line endings */
  QuoTextForm form; /* is restored when it is saved */
} QuoTypedHistory;

extern const QuoContentKind quo_typed_history_content;

QuoTypedHistory *quo_typed_history_new (const char *text, const QuoTypedHistory *before);
QuoTypedHistory *quo_typed_history_load (const char *path, GError **error);
void quo_typed_history_unref (QuoTypedHistory *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoTypedHistory, quo_typed_history_unref)

G_END_DECLS
