/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Two views of one moment side by side. A pair is a view itself, so every export can draw it. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

const QuoDiagramClass *quo_diagram_pair_get (guint nth);
const QuoDiagramClass *quo_diagram_pair_find (const QuoDiagramClass *one,
                                              const QuoDiagramClass *other);
gboolean quo_diagram_class_includes (const QuoDiagramClass *klass, const QuoDiagramClass *view);
double quo_diagram_class_text_share (const QuoDiagramClass *klass);

G_END_DECLS
