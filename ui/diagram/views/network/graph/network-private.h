/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/classes-private.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/held-value.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/signs.h"
#include "diagram/shared/room.h"
#include "run/index.h"
#include "contract/meaning.h"
#include "diagram/views/network/graph/holdings.h"
#include "diagram/views/network/graph/walls.h"
#include "trace/text/describe.h"

G_BEGIN_DECLS

extern const QuoDiagramClass quo_network_diagram;

/* A complete graph has lines up to this many nodes. */
#define QUO_NETWORK_MESH_MAX 12

/* Up to this many clients are always drawn, and keep their operations off the nodes. */
#define QUO_NETWORK_FEW_CLIENTS 16

/* Roles are written beside up to this many nodes. */
#define QUO_NETWORK_ROLES_MAX 20

/* From these radii on, a node shows its name, and then also its role and value. */
#define QUO_NETWORK_NAME_RADIUS 9.0
#define QUO_NETWORK_FULL_RADIUS 19.0
/* From these radii on, a disc has room for three lines, and then for the role as a fourth. */
#define QUO_NETWORK_LARGE_RADIUS 31.0
#define QUO_NETWORK_ROLE_RADIUS  38.0
#define QUO_NETWORK_LEADER_SCALE 1.16
/* The opacity of a dot that has not heard a rumor. */
#define QUO_NETWORK_PALE 0.35F

typedef struct _QuoDeck QuoDeck;
typedef struct _QuoRing QuoRing;
typedef struct _QuoRumor QuoRumor;

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoTraceIndex *index;
  QuoSimConfig  *config;
  guint          n_nodes;
  guint          n_clients;
  double        *x;                   /* 0 to 1, of the nodes */
  double        *y;
  guint8        *has_position;        /* by node: the scenario or a drag has set it */
  gboolean       is_pinned;           /* cards stand exactly there in the pane */
  gboolean       is_placed;           /* the scenario or a drag has set a position */
  gboolean       lacks_positions;     /* some node has none */
  guint         *ranks;               /* of the nodes around the circle; NULL: places are fixed */
  QuoTime        parted_at;           /* a still picture's last moment with a partition, or -1 */
  double         middle;              /* mean of y */
  double         apart;               /* median length of a link; 0: unknown */
  double         widest[QUO_N_FONTS]; /* width of the longest name, px */
  QuoLabeler    *labeler;
  GArray        *sends;               /* of guint32 */
  QuoLabels     *labels;
  QuoRounds      *rounds;     /* NULL: the protocol spreads no rumor */
  QuoRing       *ring;      /* NULL: the protocol or the size of the cluster suits none */
  QuoDeck       *deck;      /* NULL: the cluster is too large for cards */
  QuoRumor      *rumor;     /* NULL if @rounds is */
  gboolean        shows_cards; /* in the view that was last measured */
  gboolean        has_votes;
  gboolean        shows_roles; /* FALSE: they only repeat who has heard a rumor */
  QuoWriters     *writers;
  QuoRoom         room;
} QuoNetworkView;

/* What a node is at the time shown. */
typedef struct
{
  QuoLife  life;
  const char *stop_name; /* translated: "crashed"; NULL if it is up */
  gint64   role;
  const char *role_name; /* translated, or NULL */
  gint64   epoch;
  guint    tint;
  gboolean is_nonvoter; /* @role_name says so */
  gboolean is_candidate; /* it is up, and neither leads nor has the initial role */
  gboolean is_leading;
  gboolean is_stale; /* it leads, but a later epoch has had a leader */
  gboolean knows;
  gboolean is_spreading; /* the only update, which it may stop doing */
  const QuoHolding *holding; /* of a rumor, or NULL */
} QuoNodeState;

/* One frame. Discs, cards and the ring take their facts from it: quo_network_state() for a node,
 * quo_deck_size_sides() and @walls for a partition, and quo_network_find_end() for a message. */
typedef struct
{
  QuoNetworkView   *self;
  const QuoView    *view;
  QuoScene         *scene;
  QuoReplay        *replay;
  const QuoPalette *palette;
  const double     *x, *y;        /* by node, 0 to 1; NULL: those of the view */
  double            left, top;    /* of the area that 0 .. 1 stand for, view px */
  double            width, height;
  double            radius;       /* of a node */
  QuoTime           time;
  QuoPoint         *clients;      /* where their pills are centred; view px */
  float            *client_width;
  gint64            latest_epoch; /* in which a node has led so far */
  QuoHeldValue      held;
  gboolean          has_cuts;
  gboolean          has_clients;  /* there is room for them */
  gboolean          has_names;    /* every node has its name in its circle */
  gboolean          has_summary;  /* what nodes hold is summed up below them */
  const QuoBox     *cards;        /* by node; NULL: nodes are compact */
  guint             n_key_lines; /* of the legend */
  guint             n_reached;   /* nodes that the rumor has reached */
  guint             absent;           /* 1 << shape for each sign that a picture lacks */
  QuoWalls          walls;
} QuoNetworkFrame;

/* Whether @view is a picture of one moment, which need not agree with any other. */
static inline gboolean
quo_network_is_still (const QuoView *view)
{
  return view->content.is_picture && !view->content.is_presented && !view->interaction.is_moving
         && view->viewport.n_panels < 2;
}

/* Whether @view is the picture of a narration step, which keeps the messages that have ended. */
static inline gboolean
quo_network_is_step (const QuoView *view)
{
  return view->content.is_picture && !view->content.is_whole && !view->interaction.is_moving &&
         view->content.to > 0 && view->content.focus != NULL;
}

/* cards/deck.c */
QuoDeck *quo_deck_new  (QuoNetworkView  *network);
void      quo_deck_free (QuoDeck        *self);
gboolean  quo_deck_fits (QuoDeck        *self,
                          const QuoView   *view);
QuoPoint  quo_deck_size (QuoDeck        *self,
                          const QuoView   *view);
void      quo_deck_drag (QuoDeck        *self,
                          const QuoView   *view,
                          guint            node,
                          double           x,
                          double           y);
void      quo_deck_draw (QuoDeck        *self,
                          QuoNetworkFrame *frame);

/* crowd.c */
void quo_network_name_few     (QuoNetworkFrame *frame);
void quo_network_draw_summary (QuoNetworkFrame *frame,
                               double           y);

/* discs.c */
char        *quo_network_epoch_text      (QuoNetworkFrame       *frame,
                                          guint                  node,
                                          const QuoNodeState    *state,
                                          double                 room);
gboolean     quo_network_has_role_inside (const QuoNetworkFrame *frame,
                                          const QuoNodeState    *state);
void         quo_network_draw_timer      (QuoNetworkFrame       *frame,
                                          guint                  node,
                                          const QuoPen          *pen,
                                          QuoPoint               at,
                                          double                 radius);
void         quo_network_draw_disc       (QuoNetworkFrame       *frame,
                                          guint                  node,
                                          const QuoNodeState    *state,
                                          QuoPoint               at);

/* dots.c */
void quo_network_draw_dots (QuoNetworkFrame *frame);

/* frame.c */
double       quo_network_growth       (const QuoView         *view);
double       quo_network_foot         (const QuoNetworkFrame *frame);
void         quo_network_node_at      (const QuoNetworkFrame *frame,
                                       guint                  node,
                                       double                *ret_x,
                                       double                *ret_y);
gboolean     quo_network_at           (const QuoNetworkFrame *frame,
                                       guint                  participant,
                                       double                *ret_x,
                                       double                *ret_y);
QuoNodeState quo_network_state        (const QuoNetworkFrame *frame,
                                       guint                  node);
void         quo_network_write_note   (QuoNetworkFrame       *frame,
                                       QuoStyle               style,
                                       const char            *text);
void         quo_network_use_sign     (QuoNetworkFrame       *frame,
                                       QuoSignShape           shape);
void         quo_network_omit         (const QuoNetworkFrame *frame,
                                       const char            *text);

/* key.c */
void         quo_network_collect_signs   (const QuoNetworkFrame *frame,
                                          QuoSigns              *signs);

/* links.c */
void quo_network_draw_links    (QuoNetworkFrame *frame);
gboolean quo_network_find_way  (const QuoNetworkFrame *frame,
                                guint                  from,
                                guint                  to,
                                double                 points[4]);
void quo_network_light_link    (QuoNetworkFrame *frame,
                                guint            from,
                                guint            to,
                                QuoStyle         style);
void quo_network_light_event   (QuoNetworkFrame *frame,
                                guint32          index,
                                QuoStyle         style);

/* messages.c */
gboolean quo_network_follows_rumor (const QuoNetworkView *self, const QuoView *view);
QuoLevel quo_network_level (QuoRelevance *relevance, const QuoView *view, guint32 send);
QuoTime quo_network_wait_began (QuoNetworkFrame *frame, const QuoEvent *send);
double quo_network_find_end (QuoNetworkFrame *frame, const QuoEvent *send, const QuoPoint *way,
                             guint n, double least);
double quo_network_progress (QuoNetworkFrame *frame, const QuoEvent *send);
void quo_network_describe_message (QuoNetworkFrame *frame, const QuoEvent *send,
                                   gboolean is_duplicate, GString *out);
void quo_network_write_count (QuoNetworkFrame *frame, guint n);
void  quo_network_draw_messages (QuoNetworkFrame *frame);
guint quo_network_count_routine (QuoNetworkView  *self,
                                 const QuoView   *view);

/* network.c */
gboolean quo_network_has_cards (QuoNetworkView *self, const QuoView *view);
void quo_network_measure (QuoNetworkFrame *frame);

/* nodes.c */
guint32 quo_network_latest_operation (const QuoNetworkFrame *frame, guint participant);
guint32 quo_network_find_reply (const QuoNetworkFrame *frame, guint32 invoke);
QuoStyle quo_network_describe_operation (QuoNetworkFrame *frame, guint32 invoke, GString *out,
                                         gsize *ret_outcome, gsize *ret_length);
char *quo_network_describe_violation (const QuoNetworkFrame *frame, const QuoEvent *event);
void quo_network_describe_node   (const QuoNetworkFrame *frame,
                                  guint                  node,
                                  const QuoNodeState    *state,
                                  GString               *out);
void quo_network_block_nodes     (QuoNetworkFrame       *frame);
void quo_network_draw_nodes      (QuoNetworkFrame       *frame);
gboolean     quo_network_find_room       (const QuoNetworkFrame *frame,
                                          guint                  client,
                                          QuoPoint               at,
                                          double                 width,
                                          QuoBox                *ret_box);
guint quo_network_find_server    (const QuoNetworkFrame *frame,
                                  guint                  client);
double quo_network_operation_width (QuoNetworkFrame *frame,
                                    guint            client);
void quo_network_draw_clients    (QuoNetworkFrame       *frame);
void quo_network_draw_violations (QuoNetworkFrame       *frame);

/* partition.c */
void   quo_network_write_losses (QuoNetworkFrame *frame);
char  *quo_network_describe_cuts (QuoNetworkFrame *frame, gboolean is_partition);
gboolean quo_network_omit_if_cut (QuoNetworkFrame *frame, const QuoEvent *send, gboolean warns);
void   quo_network_find_walls   (QuoNetworkFrame       *frame);
double quo_network_trespass     (const QuoNetworkFrame *frame,
                                 guint                  client,
                                 QuoBox                 box);
void   quo_network_draw_cuts    (QuoNetworkFrame       *frame);

/* places.c */
void quo_network_find_places   (gpointer data, QuoScenario *scenario);
void quo_network_gather_sides  (QuoNetworkView *self, const QuoView *view);
void quo_network_place_clients (QuoNetworkFrame *frame);

/* regions.c */
void quo_network_draw_regions (QuoNetworkFrame *frame, double size);

G_END_DECLS
