/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "history/classroom/classroom.h"
#include "history/classroom/syntax.h"
#include "json/json.h"

G_BEGIN_DECLS

/* The bars around an operation, as in “|--Rx2--|”. */
typedef struct
{
  guint n_bars; /* 2 for an interval; 1 if a bar joined to dashes lacks its partner */
  guint32 from; /* the columns of the two bars, from 1 */
  guint32 to;
  guint32 ambiguous; /* the first character up to them without a certain width, from 1; or 0 */
} QuoClassroomBars;

typedef struct
{
  QuoOperationKind kind;
  QuoValue key;
  QuoValue value; /* QUO_VALUE_NONE for NIL */
  guint32 process;
  guint32 line;
  gboolean follows_name;   /* it is the first after the name of its process */
  gboolean is_beside_name; /* that name is on its line */
  gboolean shares_line;    /* with an earlier process */
  QuoClassroomBars bars;
} QuoClassroomOperation;

/* A sentence such as “x is open”, which neither “=” nor “initially” marks as an initial value. */
typedef struct
{
  QuoJsonPlace place;
  QuoValue value;
} QuoClassroomSentence;

/* What a text says. */
typedef struct
{
  GArray *lines;        /* of QuoClassroomLine */
  GArray *name_places;  /* by process: the QuoJsonPlace at which it first appears */
  GPtrArray *programs;  /* by process: a GArray of QuoClassroomOperation */
  GHashTable *declared; /* a key to its stated initial value; QUO_VALUE_NONE stands for all */
  GArray *sentences;    /* of QuoClassroomSentence; they count as declared */
  guint32 stray_line;   /* the first with a drawn interval that has no operation; or 0 */
  QuoClassroomFit fit;
} QuoClassroomText;

/* scan.c */
gboolean quo_classroom_scan (const char *name,
                             const GString *text,
                             QuoClassroomFit wanted,
                             QuoHistory *history,
                             QuoClassroomText *ret_text,
                             GError **error);
void quo_classroom_text_clear (QuoClassroomText *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoClassroomText, quo_classroom_text_clear)

/* doubts.c */
gboolean quo_classroom_check_meaning (const char *name,
                                      const QuoClassroomText *text,
                                      const char *initial,
                                      QuoHistory *history,
                                      GError **error);

/* initial.c */
gboolean quo_classroom_is_declared (const QuoClassroomText *text, QuoValue key);
gboolean quo_classroom_is_zero (const char *value);
void quo_classroom_resolve_initial_values (const QuoClassroomText *text,
                                           const char *initial,
                                           QuoHistory *history);

/* bars.c */
QuoClassroomBars quo_classroom_find_bars (const QuoClassroomLine *line,
                                          const char *start,
                                          const char *end,
                                          GHashTable *used);
gboolean quo_classroom_is_bar (const char *at);
gboolean quo_classroom_has_stray_interval (const QuoClassroomLine *line, GHashTable *used);
gboolean quo_classroom_has_intervals (const QuoClassroomText *text, QuoHistory *history);
gboolean quo_classroom_add_intervals (const char *name,
                                      GPtrArray *programs,
                                      QuoHistory *history,
                                      GError **error);

/* build.c */
GHashTable *quo_classroom_collect (GPtrArray *programs, QuoOperationKind kind);
gboolean
quo_classroom_fail (GError **error, const char *name, guint32 line, guint32 column, char *message);
guint32
quo_classroom_add_call (QuoHistory *history, const QuoClassroomOperation *operation, guint32 rank);
void quo_classroom_add_return (QuoHistory *history,
                               guint32 call,
                               const QuoClassroomOperation *operation,
                               guint32 rank);

G_END_DECLS
