/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chooses the label of a row on a card, by the cases that its protocol declares. */

#include "contract/label.h"
#include "trace/trace.h"

G_BEGIN_DECLS

/* The values of a message's fields or of any row, with their columns. */
typedef struct
{
  guint n;
  QuoColumn columns[QUO_MAX_MESSAGE_FIELDS];
  gint64 values[QUO_MAX_MESSAGE_FIELDS];
} QuoCardRow;

const QuoLabelCase *quo_card_row_match (const QuoCardRow *self,
                                        QuoTrace *trace,
                                        const QuoLabelCase *cases,
                                        GString *label);

G_END_DECLS
