/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/problems.h"
#include "cards/values.h"
#include "contract/meaning.h"
#include "run/index.h"
#include "story/figure/shape.h"
#include "story/figure/story.h"
#include "story/relevance/relevance-private.h"
#include "trace/lookup.h"

G_BEGIN_DECLS

/* Limits on the number of drawn events: for details, for explanations, and for what is required. */
#define QUO_SLIDE_EVENTS 36
#define QUO_PAGE_EVENTS  72
#define QUO_ANY_EVENTS   G_MAXUINT

/* Related events are looked for at most this far apart. */
#define QUO_SEARCH_MAX 20000

/* Something that a caption can tell: a narration step, or an event that stands out. */
typedef struct
{
  QuoClaim claim;
  guint32 end;    /* the event after the one that completes it */
  GArray *events; /* of guint32: what a picture of it shows */
  gboolean is_required;
  gboolean has_focus; /* its author has chosen its events */
  gboolean is_marked; /* as decisive, by its author */
  gboolean is_kept;
} QuoTurn;

/* A story in the making. */
typedef struct
{
  QuoStory *story;
  const QuoStoryRequest *request;
  QuoTrace *trace;
  QuoTraceIndex *index;
  const QuoDeclaration *declaration;
  QuoRelevance *levels;
  QuoCards *cards;
  QuoProblems *problems; /* NULL unless something is wrong */
  guint n_nodes;
  guint32 first; /* the requested range */
  guint32 end;
  gboolean has_range;
  guint32 election_end; /* the event after an initial election that is only counted, or 0 */
  QuoExcerptShape shape;

  GArray *evidence; /* of guint32 */
  guint32 climax;   /* the finding's own event, or QUO_NO_EVENT */
  GArray *turns;    /* of QuoTurn, ordered by their ends */
  guint decisive;
  GArray *changes; /* of QuoValueChange: those that the lanes show */

  QuoMap picks;        /* event to QuoLevel */
  QuoMap group;        /* likewise: events that are taken together, or not at all */
  gboolean is_literal; /* the author chose the group, so it keeps redirects and periodic rounds */
  gboolean is_period_fixed;
} QuoTeller;

#define QUO_TURN(self, i)      (&g_array_index ((self)->turns, QuoTurn, (i)))
#define QUO_CHANGE(self, i)    (&g_array_index ((self)->changes, QuoValueChange, (i)))
#define QUO_EVENT_AT(array, i) (g_array_index ((array), guint32, (i)))

static inline gboolean
quo_teller_is (const QuoTeller *self, guint32 event, guint kinds)
{
  return event != QUO_NO_EVENT && quo_kind_is_in (quo_trace_kind (self->trace, event), kinds);
}

/* events.c */
gboolean quo_teller_is_scripted (const QuoTeller *self, guint32 event);
gboolean quo_teller_is_warning (const QuoTeller *self, guint32 event);
gboolean quo_teller_changes_role (const QuoTeller *self, guint32 event);
guint32 quo_teller_request_of (const QuoTeller *self, guint32 reply);
guint32 quo_teller_completion (const QuoTeller *self, guint32 event);
gboolean quo_teller_is_omitted_work (const QuoTeller *self, guint32 event);
gboolean quo_teller_is_initial_election (const QuoTeller *self, guint32 event);
gboolean quo_events_contain (GArray *events, guint32 event);

/* evidence.c */
void quo_teller_find_evidence (QuoTeller *self, gboolean has_shape);
void quo_teller_complete_evidence (QuoTeller *self);

/* turns.c */
GArray *quo_run_list_leader_claims (QuoRun *run);
guint32 quo_teller_find_initial_election (const QuoTeller *self);
QuoTurn *quo_teller_add_turn (QuoTeller *self, QuoClaim claim, guint32 end);
void quo_teller_find_turns (QuoTeller *self);

/* steps.c */
gboolean quo_teller_add_steps (QuoTeller *self);

/* contents.c */
void quo_teller_open_lanes (QuoTeller *self);
void quo_teller_fill_lanes (QuoTeller *self, gboolean may_skip);
gboolean quo_teller_lane_shows (const QuoTeller *self, guint32 event);
gboolean quo_teller_has_room (const QuoTeller *self, guint32 first, guint32 end);

/* repetition.c */
void quo_teller_fold_roles (QuoTeller *self);
void quo_teller_fold_omitted_work (QuoTeller *self);
void quo_teller_list_faults (QuoTeller *self);

/* groups.c */
gboolean quo_teller_take (QuoTeller *self, guint n_max);
void quo_group_add_work (QuoTeller *self, guint32 invoke);
void quo_group_add (QuoTeller *self, guint32 event, QuoLevel level);
void quo_group_add_whole (QuoTeller *self, guint32 event);
void quo_group_add_causes (QuoTeller *self, guint32 event);
void quo_group_add_exchange (QuoTeller *self, guint32 event);
void quo_group_add_connections (QuoTeller *self);

/* origins.c */
void quo_group_add_writes_read (QuoTeller *self);
void quo_group_add_writes_stored (QuoTeller *self);
void quo_group_add_carriers (QuoTeller *self);

/* messages.c */
void quo_group_add_replies (QuoTeller *self, gboolean has_all);
void quo_teller_take_change_messages (QuoTeller *self);
void quo_teller_take_votes (QuoTeller *self);
void quo_teller_take_blocked_messages (QuoTeller *self);
void quo_teller_complete_messages (QuoTeller *self);

/* notes.c */
void quo_teller_choose_notes (QuoTeller *self);

/* selection.c */
void quo_teller_select (QuoTeller *self);
void quo_teller_select_in_order (QuoTeller *self, guint n_max);

/* beats.c */
void quo_teller_add_beats (QuoTeller *self);

G_END_DECLS
