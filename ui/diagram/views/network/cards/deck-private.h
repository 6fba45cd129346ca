/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The network view of a small cluster: cards, people and the arrows between them. Lengths "in
 * units" are multiples of the font size of a card's labels. */

#include "cards/cards.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/staging.h"
#include "diagram/views/network/graph/boxes.h"
#include "diagram/views/network/graph/network-private.h"

G_BEGIN_DECLS

#define QUO_DECK_NODES    9
#define QUO_DECK_PEOPLE   8
#define QUO_DECK_SEATS    (QUO_DECK_NODES + QUO_DECK_PEOPLE)
#define QUO_DECK_KEYS     4 /* on one card */
#define QUO_DECK_ROWS     (QUO_DECK_KEYS * 2 + 19)
#define QUO_DECK_ENTRIES  4 /* of a log, on one card */
#define QUO_DECK_LEVELS   4 /* of brevity: everything, narrow rows, a single row, no row */
#define QUO_ROUTE_POINTS  21
#define QUO_PERSON_RADIUS 1.75 /* units */

/* In px. */
#define QUO_UNIT_MIN    11.0
#define QUO_UNIT_LESSON 14.0 /* a lesson avoids smaller text */
#define QUO_DECK_BAND   40.0 /* for clients, at the top and the bottom of a narrow pane */
#define QUO_BAND_RADIUS 15.0 /* of a client there */

typedef enum
{
  QUO_ICON_NONE,
  QUO_ICON_STRUCK, /* no icon: the text is crossed out */
  QUO_ICON_LOCK,
  QUO_ICON_ARROW,
  QUO_ICON_CLOCK,
  QUO_ICON_TIMER,
  QUO_ICON_VOTE,
  QUO_ICON_CROWN,
  QUO_ICON_CRASH,
  QUO_ICON_PAUSE
} QuoIcon;

/* A chip, or an icon of the chip's size. */
typedef struct
{
  QuoChip chip;
  QuoIcon icon;
  double amount;     /* a timer's remaining share, a QuoVote, or the index of an entry or cell */
  const char *index; /* of a log entry, written above its command and term; or NULL */
  gboolean is_value;
  gboolean is_new; /* it has appeared or changed during the step */
} QuoPhraseItem;

/* Pieces from left to right. */
typedef struct
{
  guint n;
  QuoPhraseItem at[QUO_ITEMS_MAX + 4];
  guint n_upper;        /* the pieces on the first line of a label that has two; otherwise 0 */
  gboolean is_sentence; /* its pieces follow the direction of its first word */
} QuoPhrase;

typedef struct
{
  QuoCardPart part;
  const char *label;
  gboolean is_lost;      /* in a crash */
  gboolean is_continued; /* it is a further line of the row above */
  QuoPhrase phrase;
} QuoFaceRow;

/* What a card says. */
typedef struct
{
  QuoCard card;
  QuoPhrase status;
  QuoPhrase value; /* beside the name, where a key has no row */
  guint n_rows;
  QuoFaceRow rows[QUO_DECK_ROWS];
} QuoFace;

/* The most that any card needs at one level of brevity. Widths are in units. */
typedef struct
{
  guint parts;
  guint n_keys;
  double head, label, content;  /* if long texts are cut */
  double whole;                 /* the inner width at which nothing is cut */
  guint n_rows[QUO_DECK_NODES]; /* a tall row counts twice */
  guint32 holders;              /* a bit for each node that ever holds a message back */
} QuoNeeds;

typedef struct
{
  guint n; /* 0: not computed yet */
  QuoPoint at[QUO_ROUTE_POINTS];
  double length;
  gboolean is_in_aisle; /* between two columns, where no label has room */
} QuoRoute;

/* Seats are indexed by participant. A seat that is not drawn has no width. */
typedef struct
{
  double unit; /* px; 0: cards do not fit */
  guint level;
  gboolean is_whole;               /* cards are as wide as their texts */
  gboolean is_pinned;              /* the places are shares of the pane */
  gboolean is_cramped;             /* no room is kept for arrows and callouts */
  QuoPoint places[QUO_DECK_NODES]; /* 0 to 1 */
  QuoBox boxes[QUO_DECK_SEATS];
  QuoPoint centers[QUO_DECK_SEATS]; /* of a card, or of a person's circle */
} QuoSeating;

/* The inputs of the cached survey, which are compared as bytes, and of the cached seating. */
typedef struct
{
  QuoTime from, to, parted_at;
  QuoTime still; /* the time of a still picture or of its first panel; otherwise -1 */
  QuoRun *base;
  guint64 keys; /* a hash, wide enough to leave no padding */
  guint size_class, parts, n_keys;
  gboolean is_lesson, is_play, is_topology;
  gboolean is_picture;
  gboolean is_narrow; /* an upright pane with room for two small cards across */
} QuoSurveyKey;

typedef struct
{
  double width, height, unit_max;
  double x[QUO_DECK_NODES], y[QUO_DECK_NODES];
  gboolean is_pinned;
} QuoSeatingKey;

typedef struct
{
  QuoRoute between[QUO_DECK_SEATS][QUO_DECK_SEATS][2]; /* on the middle, and in a lane */
} QuoRouteTable;

struct _QuoDeck
{
  QuoNetworkView *network;
  QuoCards *cards;
  GStringChunk *texts; /* of one frame */
  guint n_nodes, n_people, n_seats;
  gboolean is_lesson;   /* it shows nothing but its subject */
  gboolean keeps_links; /* a full mesh is drawn even during a step */

  QuoSurveyKey surveyed;
  QuoNeeds needs[QUO_DECK_LEVELS];
  GPtrArray *keys;               /* that cards may show; those that vary come first */
  guint32 talks[QUO_DECK_SEATS]; /* a bit for each participant that it exchanges messages with */
  gboolean has_vectors;          /* cells are vector clocks, and not the shares of counters */
  gboolean has_terms;            /* log entries have terms */
  guint32 writers;               /* a bit for each person who writes */
  guint anchors[QUO_DECK_SEATS]; /* the node beside which a person stands */
  double cargo;                  /* the widest label between a person and a node, in units */

  QuoSeatingKey seated;
  QuoSeating seating;
  QuoRouteTable *routes;
  GArray *shelved; /* the layouts of this survey for other sizes, the oldest first */

  guint remembered;             /* identifies the step of @before and @was */
  GHashTable *before;           /* hashes of the pieces at the start of the step */
  GHashTable *was;              /* from the hash of a row to its value then */
  gboolean was_parted;          /* at the start of the step */
  guint groups[QUO_DECK_SEATS]; /* the sides of that partition */

  /* The rest describes one frame. */
  QuoNetworkFrame *frame;
  const QuoView *view;
  QuoScene *scene;
  QuoRelevance *levels;
  guint parts;
  GPtrArray *shown_keys;         /* the most relevant first */
  gboolean has_step;             /* the picture tells what happened since @first */
  guint32 first, now;            /* events */
  guint32 involved;              /* a bit for each participant of the step's subject */
  guint32 answered;              /* a bit for each person whose response is labelled on its arrow */
  guint32 travelling;            /* a bit for each participant with a message in flight */
  guint32 in_both;               /* a bit for each node that is in two quorums */
  guint32 banded;                /* a bit for each person whose complete quorum has a band */
  gboolean hides_arrows;         /* bands replace the messages that have ended */
  guint n_flying;                /* messages of the subject */
  gboolean is_healed;            /* the line is that of a partition that has ended in the step */
  GPtrArray *arrows;             /* QuoRoute: those of the messages that are drawn as lines */
  guint32 areas[QUO_DECK_SEATS]; /* a bit for each seat that no line parts from this one */
  gboolean is_scattered;         /* a side of the partition has several areas */
};

static inline gboolean
quo_deck_has_seat (const QuoDeck *self, guint who)
{
  return who < self->n_seats && self->seating.boxes[who].width > 0
         && !quo_staging_is_absent (self->view->content.staging, who);
}

/* Whether the run may change under the view, which must not move the nodes. */
static inline gboolean
quo_deck_is_editable (const QuoDeck *self)
{
  return !self->is_lesson && !self->surveyed.is_picture;
}

/* A narrow pane still has room for a triangle. */
static inline gboolean
quo_deck_needs_columns (const QuoDeck *self)
{
  return self->surveyed.is_narrow && self->n_nodes > 3;
}

/* Whether the cards of @seating stand in two columns, with the arrows between them. */
static inline gboolean
quo_deck_has_aisle (const QuoDeck *self, const QuoSeating *seating)
{
  return quo_deck_needs_columns (self) && !seating->is_pinned;
}

static inline gboolean
quo_deck_contains (const QuoDeck *self, QuoBox box)
{
  return box.x >= 3 && box.y >= 3 && box.x + box.width <= self->seated.width - 3
         && box.y + box.height <= self->seated.height - 3;
}

/* Returns how generous gaps and margins are, from 0 with the smallest text to 1. */
static inline double
quo_deck_ease (const QuoDeck *self, double unit)
{
  return CLAMP ((unit - (self->is_lesson ? QUO_UNIT_LESSON : QUO_UNIT_MIN)) / 4, 0, 1);
}

/* A row of entries with indices and terms is twice as tall as the others. */
static inline guint
quo_deck_row_span (const QuoDeck *self, const QuoFaceRow *row)
{
  return row->part == QUO_CARD_LOG && self->has_terms ? 2 : 1;
}

/* If a step names participants, those that take no part in it are context. */
static inline float
quo_deck_opacity (const QuoDeck *self, guint who)
{
  const GArray *named = self->view->interaction.emphasized;

  return named == NULL || named->len == 0 || quo_view_emphasizes (self->view, who)
             || (self->involved >> who & 1) != 0
           ? 1
           : QUO_CHIP_CONTEXT;
}

/* Returns the font size of remarks, px. */
static inline double
quo_deck_small (const QuoDeck *self)
{
  double unit = self->seating.unit;

  return unit > 16 ? unit - 2 : unit > 14 ? 14 : unit;
}

/* arrangement.c */
gboolean quo_deck_is_upright (const QuoDeck *self);
void quo_deck_choose_places (const QuoDeck *self, QuoPoint ret_places[QUO_DECK_NODES]);
QuoBox quo_deck_narrow_area (const QuoDeck *self);
gboolean quo_deck_spread (const QuoDeck *self, QuoSeating *seating, QuoPoint size);

/* arrows.c */
void quo_deck_draw_arrows (QuoDeck *self, GArray *array);
void quo_deck_label_arrows (QuoDeck *self, GArray *array);
GArray *quo_deck_find_trips (QuoDeck *self);

/* card.c */
void quo_deck_read_face (QuoDeck *self,
                         guint node,
                         const QuoNeeds *needs,
                         double unit,
                         QuoFace *ret_face);
void quo_deck_wrap_row (QuoDeck *self, QuoFace *face, QuoFaceRow *row, double room);
guint quo_deck_count_rows (const QuoDeck *self, const QuoFace *face);
double quo_deck_card_height (const QuoDeck *self, guint level, guint node);
void quo_deck_remember (QuoDeck *self, QuoTime time);
void quo_deck_draw_card (QuoDeck *self, guint node);

/* client-seats.c */
gboolean quo_deck_seat_people (const QuoDeck *self, QuoSeating *seating);

/* deck.c */
void quo_deck_begin_frame (QuoDeck *self, QuoNetworkFrame *frame);
void quo_deck_draw_violations (QuoDeck *self);
void quo_deck_light (gpointer data, guint64 thing, QuoStyle style);

/* deck-sides.c */
void quo_deck_remember_groups (QuoDeck *self, QuoTime time);
void quo_deck_draw_walls (QuoDeck *self, guint n_shaping, gboolean are_round);
void quo_deck_block_walls (QuoDeck *self);
gboolean quo_deck_size_sides (QuoDeck *self, const QuoWall *wall, const char *ret_sizes[2]);
void quo_deck_label_walls (QuoDeck *self);

/* groups.c */
void quo_deck_draw_links (QuoDeck *self);
void quo_deck_draw_bands (QuoDeck *self);

/* merge.c */
void quo_deck_draw_merge (QuoDeck *self);

/* people.c */
guint32 quo_deck_find_write (QuoDeck *self, const QuoCardItem *item);
gboolean quo_deck_judge (QuoDeck *self, guint32 invoke, QuoPhrase *phrase);
void quo_deck_draw_person (QuoDeck *self, guint who);
void quo_deck_label_person (QuoDeck *self, guint who);

/* phrase.c */
const char *quo_deck_printf (QuoDeck *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void quo_phrase_clear (QuoPhrase *self);
QuoPhraseItem *quo_phrase_add (QuoPhrase *self, QuoChipKind kind, const char *text, double size);
QuoPhraseItem *quo_phrase_add_icon (QuoPhrase *self, QuoIcon icon, double size);
QuoPhraseItem *
quo_deck_add_value (QuoDeck *self, QuoPhrase *phrase, const QuoCardItem *item, double size);
QuoPhraseItem *
quo_deck_add_entry (QuoDeck *self, QuoPhrase *phrase, const QuoCardItem *item, double size);
void quo_deck_add_values (QuoDeck *self, QuoPhrase *phrase, const QuoItems *items, double size);
void quo_deck_add_cells (QuoDeck *self,
                         QuoPhrase *phrase,
                         const QuoCardVector *cells,
                         gboolean has_names,
                         double size);
double quo_piece_width (const QuoPhraseItem *piece, QuoMetrics *metrics);
double quo_phrase_width (const QuoPhrase *self, QuoMetrics *metrics);
gboolean quo_phrase_drop (QuoPhrase *self);
gboolean quo_phrase_fit (QuoPhrase *self, QuoMetrics *metrics, double room, gboolean keeps_end);
void quo_phrase_draw (const QuoPhrase *self, QuoScene *scene, QuoPoint left, float opacity);

/* placing.c */
gboolean quo_deck_break_phrase (QuoDeck *self, QuoPhrase *phrase);
QuoBox quo_deck_phrase_box (QuoDeck *self, const QuoPhrase *phrase);
gboolean quo_deck_put (QuoDeck *self, const QuoPhrase *phrase, QuoBox box, float opacity);
gboolean quo_deck_put_beside (QuoDeck *self,
                              const QuoPhrase *phrase,
                              QuoBox other,
                              QuoPoint direction,
                              float opacity);

/* routes.c */
gboolean quo_deck_suggests_other_arrow (const QuoDeck *self, const QuoRoute *route, QuoBox box);
gboolean quo_deck_covers_line (const QuoDeck *self, QuoBox box, gboolean counts_arrows);
const QuoRoute *quo_deck_route (QuoDeck *self, guint from, guint to, gboolean has_lane);
QuoPoint quo_route_point (const QuoRoute *self, double share, QuoPoint *ret_right);
void
quo_route_draw (const QuoRoute *self, QuoScene *scene, const QuoPen *pen, double from, double to);

/* seating.c */
void quo_deck_seat (QuoDeck *self, gboolean keeps_size);
void quo_deck_move (QuoDeck *self, guint node, QuoPoint place);

/* survey.c */
gboolean quo_deck_survey (QuoDeck *self, const QuoView *view);
void quo_deck_choose_keys (QuoDeck *self);

G_END_DECLS
