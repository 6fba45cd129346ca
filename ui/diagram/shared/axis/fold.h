/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The rows of a diagram that draws only the events of some levels of relevance.
 *
 * Each moment with a drawn event has a row. Other messages are counted. In a picture they take no
 * room, and in the window each run of them has a row for a count that can be expanded.
 */

#include "diagram/shared/style/palette.h"
#include "run/index.h"
#include "story/relevance/relevance.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_FOLD_MOMENT, /* what happens at one time */
  QUO_FOLD_QUIET   /* a count of messages */
} QuoFoldKind;

typedef struct
{
  guint32     event; /* its first event */
  QuoFoldKind kind;
  double      y;     /* from the first row, in heights of a row */
  guint       quiet; /* index of its count */
} QuoFoldRow;

/* The count of a pause. It covers every message that is not drawn until the next count. */
typedef struct
{
  guint32  event;      /* the first after the moment above; it identifies the count */
  guint32  first;      /* its first message */
  guint32  end;        /* an event after its last message */
  QuoTime  from;       /* the times of the moments above and below */
  QuoTime  to;
  QuoTime  until; /* when its last message is sent */
  guint    n_messages;
  guint    n_lost;
  gboolean is_open;    /* its messages are drawn */
} QuoQuiet;

/* The steps that change stored values. Each has a row if its cause or an effect is drawn. */
typedef struct
{
  GArray  *events;      /* of guint32, ascending */
  gboolean are_subject; /* all are drawn, with the messages that cause them */
} QuoFoldSteps;

typedef struct
{
  QuoRelevance *relevance;  /* its levels may change only when the trace grows */
  QuoLevel      lowest;     /* that is drawn */
  QuoTime       from;       /* only messages that are sent in this range are counted */
  QuoTime       to;         /* inclusive; 0: the end of the run */
  gboolean      is_filter;  /* the subject is exactly what the user asked for */
  gboolean      has_counts;
  QuoTime       split;      /* messages from this time on begin a new count; 0: none */
  GArray       *expanded;   /* QuoQuiet.event of the open counts, or NULL; must not change */
  const QuoFoldSteps *steps; /* may change only when the trace grows; or NULL */
  gboolean      is_told;    /* the levels are those of a narration step, which keeps its subject */
} QuoFoldOptions;

typedef struct _QuoFold QuoFold;

QuoFold          *quo_fold_new        (QuoTraceIndex        *index,
                                       const QuoFoldOptions *options);
void              quo_fold_free       (QuoFold              *self);
void              quo_fold_extend     (QuoFold              *self);
void              quo_fold_update     (QuoFold              *self,
                                       const QuoFoldOptions *options);
guint             quo_fold_n_openings (QuoFold              *self);

gboolean          quo_fold_is_only    (QuoFold              *self);
gboolean          quo_fold_is_limited (QuoFold              *self);
gboolean          quo_fold_is_within  (QuoFold              *self,
                                       guint32               event);
gboolean          quo_fold_shows      (QuoFold              *self,
                                       guint32               event);
QuoLevel          quo_fold_level      (QuoFold              *self,
                                       guint32               event);
guint32           quo_fold_next_shown (QuoFold              *self,
                                       guint32               event);
guint32           quo_fold_n_shown    (QuoFold              *self,
                                       guint32               from,
                                       guint32               to);
guint             quo_fold_count      (QuoFold              *self,
                                       guint32               from,
                                       guint32               to,
                                       QuoOmitted           *ret_omitted);

guint             quo_fold_n_rows     (QuoFold              *self);
const QuoFoldRow *quo_fold_row        (QuoFold              *self,
                                       guint                 row);
guint             quo_fold_row_of     (QuoFold              *self,
                                       guint32               event);
const QuoQuiet   *quo_fold_quiet      (QuoFold              *self,
                                       const QuoFoldRow     *row);
char             *quo_fold_quiet_text (QuoFold              *self,
                                       const QuoFoldRow     *row,
                                       guint32               end);

gboolean          quo_fold_is_pause   (QuoTraceIndex        *index,
                                       QuoTime               from,
                                       QuoTime               to);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoFold, quo_fold_free)

G_END_DECLS
