/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The network view of a protocol that spreads updates: discs in the colour of their round or value,
 * and an arrow to each from the node that informed it. */

#include "diagram/shared/graph/layout.h"
#include "diagram/views/network/graph/boxes.h"
#include "diagram/views/network/graph/holdings.h"
#include "diagram/views/network/graph/network-private.h"

G_BEGIN_DECLS

/* More nodes are dots. */
#define QUO_RUMOR_NODES_MAX QUO_GRAPH_LAYOUT_SPACING_MAX
/* More nodes have no names beside their discs. */
#define QUO_RUMOR_LABELS_MAX 40
/* The height of the line with the summary, px. */
#define QUO_RUMOR_SUMMARY 26.0
/* From this radius on, a disc states its round, px. */
#define QUO_RUMOR_LARGE_RADIUS 32.0
/* The legend lists at most this many versions. */
#define QUO_RUMOR_VERSIONS_MAX 7
#define QUO_ARC_POINTS         25

typedef struct
{
  double x[QUO_RUMOR_NODES_MAX]; /* 0 to 1 */
  double y[QUO_RUMOR_NODES_MAX];
} QuoRumorPlaces;

/* The input of quo_graph_layout_forest(). */
typedef struct
{
  guint parents[QUO_RUMOR_NODES_MAX];
  guint sides[QUO_RUMOR_NODES_MAX];
} QuoForest;

/* How names are written. */
typedef struct
{
  gsize prefix; /* bytes that are left out */
  double size;  /* px; 0: they do not fit into the discs */
} QuoDiscNames;

struct _QuoRumor
{
  QuoHoldings *holdings;
  gsize prefix;        /* bytes that all names have in common before a number */
  double widest[2];    /* of the names with and without them, in font sizes */
  double drag_spacing; /* px, which sizes the discs during a drag; otherwise 0 */

  /* Layouts that are slow to compute. */
  gboolean has_spaced;
  QuoRumorPlaces spaced;
  double width, height; /* of the frame for which @own is valid, px; 0: none */
  QuoRumorPlaces own;   /* stored or automatic */
  gboolean has_arranged;
  QuoForest forest;
  QuoRumorPlaces arranged;

  /* The rest describes the latest frame. */
  QuoRumorPlaces shown;
  QuoDiscNames names;
  gboolean is_arranged; /* a picture places the nodes by spread */
  gboolean is_tangled;  /* at the places shown */
};

/* The line between two discs, which may bulge to avoid others. Lengths are in px. */
typedef struct
{
  QuoPoint from, to;   /* the centres */
  double bulge;        /* to the right, as seen from @from; 0: it is straight */
  double ramp;         /* from either end until the full bulge */
  gboolean is_blocked; /* it crosses a disc all the same */
} QuoArc;

/* arcs.c */
QuoArc quo_arc_find (const QuoNetworkFrame *frame, guint from, guint to);
QuoPoint quo_arc_offset (const QuoArc *self, QuoPoint on_chord);
void
quo_arc_draw (const QuoArc *self, QuoScene *scene, const QuoPen *pen, double tail, double head);

/* contacts.c */
void quo_rumor_draw_arrows (QuoNetworkFrame *frame, gboolean are_above);
gboolean quo_rumor_shows_one_round (const QuoNetworkFrame *frame);

/* rumor-discs.c */
QuoPen quo_rumor_fill (const QuoNetworkView *network, const QuoHolding *holding);
QuoPen quo_rumor_stroke (const QuoNetworkView *network, const QuoHolding *holding);
void quo_rumor_mark_origin (QuoScene *scene, QuoPoint at, double radius);
double quo_rumor_outer_radius (const QuoNetworkFrame *frame, guint node);
void
quo_rumor_draw_disc (QuoNetworkFrame *frame, guint node, const QuoNodeState *state, QuoPoint at);

/* rumor-key.c */
void quo_rumor_collect_signs (const QuoNetworkFrame *frame, QuoSigns *key);
void quo_rumor_draw_summary (QuoNetworkFrame *frame, guint n_key_lines);
void quo_rumor_label_unreached (QuoNetworkFrame *frame);
char *quo_rumor_describe_arrangement (const QuoNetworkView *network);

/* rumor-layout.c */
QuoRumor *quo_rumor_new (QuoNetworkView *network);
void quo_rumor_free (QuoRumor *self);
QuoPoint quo_rumor_natural_size (const QuoNetworkView *network);
void quo_rumor_fit (QuoNetworkFrame *frame);
void quo_rumor_drag (QuoNetworkFrame *frame, guint node, QuoPoint to);

/* crossings.c */
void quo_rumor_find_forest (const QuoNetworkFrame *frame, QuoForest *ret_forest);
gboolean quo_forest_has_crossings (const QuoForest *self, guint n, const QuoRumorPlaces *places);

/* Whether the nodes are discs that rumor-layout.c places, unless they are cards. */
static inline gboolean
quo_network_has_rumor_layout (const QuoNetworkView *self)
{
  return self->rumor != NULL && self->n_nodes <= QUO_RUMOR_NODES_MAX;
}

/* Whether names stand beside the discs, because they are too long for them. */
static inline gboolean
quo_rumor_has_outer_names (const QuoNetworkFrame *frame)
{
  return quo_network_has_rumor_layout (frame->self) && !frame->has_names
         && frame->radius >= QUO_NETWORK_NAME_RADIUS
         && frame->self->n_nodes <= QUO_RUMOR_LABELS_MAX;
}

G_END_DECLS
