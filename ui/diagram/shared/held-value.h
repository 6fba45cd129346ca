/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The value that a replica holds for one chosen key. Every view writes it at the node, so
 * that one sees replicas disagree and agree again. */

#include "diagram/diagram.h"
#include "diagram/shared/style/writers.h"

G_BEGIN_DECLS

typedef struct
{
  int     field; /* the store; -1: nodes hold nothing that could be shown */
  gint64  key;
  QuoRun *run;
} QuoHeldValue;

gboolean  quo_held_value_has_room (QuoTrace           *trace,
                                   const QuoView      *view);
void      quo_held_value_look     (QuoHeldValue       *self,
                                   QuoRun             *run,
                                   QuoReplay          *replay,
                                   const QuoView      *view);
char     *quo_held_value_text     (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node,
                                   gboolean            with_key);
char     *quo_held_value_fit      (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node,
                                   QuoMetrics         *metrics,
                                   QuoFont             font,
                                   double              width);
char     *quo_held_value_fit_whole (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node,
                                   QuoMetrics         *metrics,
                                   QuoFont             font,
                                   double              width);
guint     quo_held_value_tint     (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node,
                                   QuoWriters         *writers);
gboolean  quo_held_value_differs  (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node);
gboolean  quo_held_value_is_foreign (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node);
gboolean  quo_held_value_has_others (const QuoHeldValue *self,
                                   QuoReplay          *replay,
                                   guint               node);
char     *quo_held_value_summary  (const QuoHeldValue *self,
                                   QuoReplay          *replay);

G_END_DECLS
