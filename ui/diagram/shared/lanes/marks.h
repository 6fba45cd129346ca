/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The notation of all diagrams with lanes, in both orientations. A view decides what stands where,
 * and these functions decide how it looks. Text is always horizontal, and may contain newlines.
 *
 * Lanes stand in the order of quo_lifelines_order(), and times are written by quo_mark_time().
 */

#include "diagram/shared/glyphs.h"
#include "run/run.h"

G_BEGIN_DECLS

/* The opacity of what lies after the time shown, and of context. */
#define QUO_MARK_FUTURE  0.16F
#define QUO_MARK_CONTEXT 0.35F

/* From the tip of a duplicate to the middle of its second head, px. */
#define QUO_MARK_SECOND_HEAD 10.0F

typedef struct
{
  QuoScene *scene; /* may be NULL for measuring */
  QuoMetrics *metrics;
  gboolean is_sideways; /* time runs to the right; otherwise down */
  double size;          /* of the font, px; marks grow with it */
} QuoNotation;

/* All zero is neutral and opaque. */
typedef struct
{
  guint tint;
  QuoStyle style; /* replaces the tint, as QUO_STYLE_BAD does for a wrong result; 0: none */
  float opacity;
  guint64 id;
  const char *title;
  gboolean is_strong; /* heavy or filled, and bold; otherwise thin or tinted */
} QuoInk;

typedef enum
{
  QUO_TIP_HEAD,
  QUO_TIP_REFUSAL, /* a no-entry sign, which touches the end */
  QUO_TIP_LOSS,    /* a cross, centred on the end */
  QUO_TIP_COPY,    /* two heads */
  QUO_TIP_FLIGHT,  /* a heavier and darker arrow, which ends at the time shown */
  QUO_TIP_NONE
} QuoTip;

typedef struct
{
  QuoInk ink;
  QuoPoint from, to;
  QuoTip tip;
  gboolean is_response; /* dashed */
  double bend;          /* how far its middle lies later than that of a straight line, px */
  double loop;          /* how far a message to oneself leaves its lane, px; otherwise 0 */
  gboolean hides_dot;   /* at its start; a line without a tip never has one */
  const QuoPoint *path; /* from @from to @to, if it has corners; otherwise NULL */
  guint n_points;
  gboolean is_duplicate; /* whatever its tip */
} QuoMessageMark;

typedef enum
{
  QUO_LANE_IDLE,   /* a line */
  QUO_LANE_THIN,   /* in the tint of a follower's term, or of a value */
  QUO_LANE_DOWN,   /* dotted */
  QUO_LANE_PAUSED, /* hollow */
  QUO_LANE_CUT,    /* a partition: a dashed amber line, between two lanes */
  /* The following are wide, and have room for a text. */
  QUO_LANE_ROLE,
  QUO_LANE_CANDIDATE, /* hollow: a role within a term that does not lead it */
  QUO_LANE_LEADER,    /* with a crown */
  QUO_LANE_LOCK,      /* with a padlock; amber unless it has a tint */
  /* The following are the rounded bars of operations. */
  QUO_LANE_COMPLETED,
  QUO_LANE_PENDING, /* open at its end */
  QUO_LANE_FAILED,  /* grey */
  QUO_LANE_UNKNOWN, /* dashed */
  QUO_LANE_WRONG    /* red unless the ink has a style; its text should begin with "✗ " */
} QuoLaneKind;

/* A part of a lane. */
typedef struct
{
  QuoInk ink;
  QuoLaneKind kind;
  double across;     /* its middle line */
  double from, to;   /* along the time axis */
  const char *text;  /* inside it, if time runs to the right and it fits; or NULL */
  double thickness;  /* 0: see quo_mark_band_thickness() */
  double covered;    /* the length at its start that chips hide; its emblem follows */
  double text_shift; /* moves its text along the lane, clear of an arrow */
} QuoBandMark;

typedef enum
{
  QUO_STORED_VALUE,   /* committed: it has a solid edge */
  QUO_STORED_SKIPPED, /* "…", without an edge: changes that are not drawn */
  QUO_STORED_NOTHING, /* pale, for "no value" */
  QUO_STORED_PENDING, /* dashed */
  QUO_STORED_LOSER    /* struck through */
} QuoStoredKind;

typedef struct
{
  QuoInk ink;
  QuoStoredKind kind;
  const char *text;
  const char *detail; /* below the text: a timestamp or a version; or NULL */
} QuoValueMark;

/* A text in a box, with a pointer to an event. */
typedef struct
{
  QuoInk ink;
  const char *text; /* wrapped */
  QuoPoint corner;  /* top left */
  QuoPoint target;  /* the tip of the pointer; inside the box, there is no pointer */
} QuoNoteMark;

/* A period between two ticks, such as "stale for 604 ms". */
typedef struct
{
  QuoInk ink;
  double across;
  double from, to;
  const char *text;        /* interrupts the line, if it fits; or NULL */
  gboolean is_open_before; /* it began earlier, so that end has no tick */
  gboolean is_open_after;
} QuoIntervalMark;

typedef enum
{
  QUO_SYMBOL_CRASH,
  QUO_SYMBOL_RESTART, /* also the end of a pause */
  QUO_SYMBOL_PAUSE,
  QUO_SYMBOL_REFUSAL,
  QUO_SYMBOL_LOCK
} QuoSymbol;

typedef enum
{
  QUO_LEGEND_REQUEST = 1 << 0,
  QUO_LEGEND_RESPONSE = 1 << 1,
  QUO_LEGEND_REFUSAL = 1 << 2,
  QUO_LEGEND_LOSS = 1 << 3,
  QUO_LEGEND_COPY = 1 << 4,
  QUO_LEGEND_FLIGHT = 1 << 5,
  QUO_LEGEND_CONTEXT = 1 << 6,
  QUO_LEGEND_STORED = 1 << 7,
  QUO_LEGEND_PENDING = 1 << 8,
  QUO_LEGEND_LOSER = 1 << 9,
  QUO_LEGEND_LOCK = 1 << 10
} QuoLegendKey;

static inline QuoPoint
quo_mark_point (const QuoNotation *lanes, double across, double along)
{
  return lanes->is_sideways ? quo_glyph_point (along, across) : quo_glyph_point (across, along);
}

/* The radius of a symbol, px. */
static inline double
quo_mark_radius (const QuoNotation *lanes)
{
  return 0.72 * lanes->size;
}

static inline QuoFont
quo_mark_font (QuoInk ink)
{
  return ink.is_strong ? QUO_FONT_STRONG : QUO_FONT_BODY;
}

/* Sizes are returned as points: x is the width, and y the height. */
char *quo_mark_time (QuoRun *run, QuoTime time, QuoTime apart);
char *quo_mark_wrap (const QuoNotation *lanes, QuoFont font, const char *text, double width);
QuoPoint quo_mark_text_size (const QuoNotation *lanes, QuoFont font, const char *text);
void quo_mark_text (const QuoNotation *lanes, const QuoPen *pen, QuoPoint at, const char *text);

guint quo_mark_message (const QuoNotation *lanes, const QuoMessageMark *mark);
double quo_mark_band_thickness (const QuoNotation *lanes, const QuoBandMark *mark);
double quo_mark_band_length (const QuoNotation *lanes, const QuoBandMark *mark);
gboolean quo_mark_band (const QuoNotation *lanes, const QuoBandMark *mark);
QuoPoint quo_mark_values_size (const QuoNotation *lanes, const QuoValueMark *marks, guint n);
void
quo_mark_values (const QuoNotation *lanes, const QuoValueMark *marks, guint n, QuoPoint corner);
void quo_mark_symbol (const QuoNotation *lanes, QuoSymbol symbol, QuoInk ink, QuoPoint at);
void quo_mark_flight (QuoScene *scene, guint64 id, QuoPoint at);
void quo_mark_break (const QuoNotation *lanes, double axis, double along);
double quo_mark_legend (const QuoNotation *lanes, guint keys, QuoPoint left);
guint quo_mark_legend_line (const QuoNotation *lanes, guint keys, double width);

/* annotations.c */
QuoPoint quo_mark_note_size (const QuoNotation *lanes, const char *text);
void quo_mark_note (const QuoNotation *lanes, const QuoNoteMark *mark);
QuoPen quo_mark_label_pen (QuoInk ink);
double quo_mark_interval_length (const QuoNotation *lanes, const char *text);
gboolean quo_mark_interval (const QuoNotation *lanes, const QuoIntervalMark *mark);

G_END_DECLS
