/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Generated runs of the main protocols, as a lecturer might draw them, and their slides. */

#include "picture.h"

typedef enum
{
  DECK_SHORT,
  DECK_MANY_ACTIONS, /* more than 20 */
  DECK_WORKLOAD      /* if the protocol has clients */
} DeckLength;

char *deck_generate (const char *protocol, guint seed, DeckLength length);
gboolean deck_read_seeds (guint *ret_first, guint *ret_last);
GPtrArray *deck_draw (QuoRun *run, const char *view, double text_size, char **ret_warning);
QuoScene *deck_draw_still (QuoRun *run, const char *view);
gboolean deck_is_complete_arrow (const PictureMark *mark);
