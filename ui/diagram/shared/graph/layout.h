/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Positions for the nodes of a graph, from 0 to 1 on both axes. The neighbours of node i are
 * @neighbours[@start[i]] up to @neighbours[@start[i + 1]], in ascending order. Where @start may be
 * NULL, that stands for a full mesh. */

#include <glib.h>

G_BEGIN_DECLS

/* Up to here a complete graph stands on a circle. */
#define QUO_GRAPH_LAYOUT_CIRCLE_MAX 16

/* Up to here a full mesh has an exact shape. */
#define QUO_GRAPH_LAYOUT_ELLIPSE_MAX 64

/* Up to here nodes are spaced. */
#define QUO_GRAPH_LAYOUT_SPACING_MAX 250

/* Up to here a sparse graph is laid out by its links. */
#define QUO_GRAPH_LAYOUT_FORCE_MAX 20000

void quo_graph_layout_circle (guint        n,
                              double      *ret_x,
                              double      *ret_y);
void quo_graph_layout_spiral (guint        n,
                              double      *ret_x,
                              double      *ret_y);
void quo_graph_layout_force  (guint        n,
                              const guint *start,
                              const guint *neighbours,
                              double      *ret_x,
                              double      *ret_y);

/* shapes.c */
gboolean quo_graph_layout_shape (guint        n,
                                 const guint *start,
                                 const guint *neighbours,
                                 double       width,
                                 double       height,
                                 double      *ret_x,
                                 double      *ret_y);
void     quo_graph_layout_place (guint        n,
                                 const guint *start,
                                 const guint *neighbours,
                                 double      *ret_x,
                                 double      *ret_y);

/* spacing.c */
void quo_graph_layout_spaced (guint         n,
                              const guint  *start,
                              const guint  *neighbours,
                              double       *ret_x,
                              double       *ret_y);
void quo_graph_layout_forest (guint         n,
                              const guint  *parents,
                              const guint  *sides,
                              double       *ret_x,
                              double       *ret_y);
void quo_graph_layout_fill   (guint         n,
                              const guint8 *is_fixed,
                              double       *x,
                              double       *y);

/* In the @parents of quo_graph_layout_forest(): the node belongs to no tree. */
#define QUO_GRAPH_LAYOUT_LOOSE G_MAXUINT

G_END_DECLS
