/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Like GtkBinLayout, for content that gets taller as it gets narrower.
 *
 * GTK 4.18 requires a widget's minimum size to be the least that it needs under any constraint.
 * GtkGrid reports its height at its minimum width instead, which is the most. And at its minimum
 * width, a GtkPaned whose start child can shrink gives its end child one pixel too few. This layout
 * corrects both, and never asks its children for a width for a height.
 */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_WRAP_LAYOUT (quo_wrap_layout_get_type ())
G_DECLARE_FINAL_TYPE (QuoWrapLayout, quo_wrap_layout, QUO, WRAP_LAYOUT, GtkLayoutManager)

void quo_wrap_layout_watch_paned (QuoWrapLayout *self, GtkPaned *paned);

G_END_DECLS
