/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Another run in a pane beside the document's own, on the same clock. */

#include "document/kept-runs.h"
#include "trace/text/difference.h"
#include "widget/pane/pane.h"

G_BEGIN_DECLS

#define QUO_TYPE_COMPARISON (quo_comparison_get_type ())
G_DECLARE_FINAL_TYPE (QuoComparison, quo_comparison, QUO, COMPARISON, GObject)

/* Signal: "changed", when there is another run to compare with. */

QuoComparison *quo_comparison_new        (QuoDocument      *document,
                                          const QuoKeptRun *other,
                                          QuoPane          *pane);
void           quo_comparison_end        (QuoComparison    *self);
QuoDocument   *quo_comparison_other      (QuoComparison    *self);
gboolean       quo_comparison_difference (QuoComparison    *self,
                                          QuoDifference    *ret_difference);
char          *quo_comparison_text       (QuoComparison    *self,
                                          int               number,
                                          int               other_number);
GtkWidget     *quo_comparison_table      (QuoComparison    *self,
                                          int               number,
                                          int               other_number);

G_END_DECLS
