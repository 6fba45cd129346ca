/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "document/answer.h"
#include "document/disk-file.h"
#include "document/document.h"
#include "document/investigation.h"
#include "document/wait.h"
#include "document/preview.h"
#include "document/storyline.h"
#include "history/formats/reader.h"
#include "story/moments/moments.h"

G_BEGIN_DECLS

QuoJob *quo_simulation_start (QuoScenario *scenario,
                              QuoTime      until,
                              QuoJobDone   done,
                              gpointer     user_data);
QuoJob *quo_simulation_start_answered (QuoScenario *scenario,
                                       QuoTime      until,
                                       QuoJobDone   done,
                                       gpointer     user_data);
QuoJob *quo_simulation_start_lesson (QuoScenario *scenario,
                                     QuoTime      until,
                                     QuoJobDone   done,
                                     gpointer     user_data);
QuoJob *quo_simulation_start_narrated (QuoScenario *scenario,
                                       QuoTime      until,
                                       QuoJobDone   done,
                                       gpointer     user_data);
QuoJob *quo_judging_start    (QuoRun      *run,
                              QuoVerdicts *known,
                              QuoModel     model,
                              QuoJobDone   done,
                              gpointer     user_data);

/* How far ahead of the time shown a scenario without an end is simulated. */
#define QUO_AHEAD (2 * QUO_SECOND)

/* A preview, or a run of at most this many events, is shown together with its answer. */
#define QUO_ANSWERED_AT_ONCE 50000

typedef struct
{
  gboolean is_active;
  QuoRun *original;     /* kept until the run of the applied edit is shown */
  GPtrArray *bad_kinds; /* of its findings; NULL if they are unknown */
  QuoScenario *edited;
  gboolean is_queued;   /* @edited waits for its simulation */
  guint n_holds;        /* by views that have yet to draw the run */
  QuoJob *job;
  guint grace_source;
  gboolean is_late;     /* the answer is out of date */
} QuoPreview;

/* The state of investigation.c. */
typedef struct
{
  QuoJob *job;
  guint rest_source;
  QuoAnswerDepth depth; /* that is finished */
  gboolean is_requested;
  gboolean is_cancelled; /* until the next edit or request */
  gboolean defers_remedies;
  gboolean wants_remedies; /* although they are deferred */
  gboolean is_playing;
  gboolean has_open_question;
} QuoInvestigation;

/* The state of detour.c. */
typedef struct
{
  QuoScenario *lesson;  /* to return to, or NULL */
  QuoRun *run;          /* of @lesson */
  QuoTime time;         /* in @run */
  QuoScenario *variant; /* before any edit */
  gboolean is_shown;    /* the document's narrated run is that of a variant */
  QuoStoryline *told;   /* the narrated run of the other of the two, or NULL */
  QuoScenario *told_scenario;
} QuoDetour;

/* The state of onward.c. */
typedef struct
{
  gboolean is_active;
  QuoTime reached;        /* the furthest time shown; 0 unless the run has been played on */
  QuoTime least;          /* the duration before that */
  gboolean has_open_step; /* the latest undo step takes the next move of the end too */
  gboolean is_moving_end; /* the current edit is such a move */
} QuoOnward;

/* The state of document-effect.c. */
typedef struct
{
  QuoRun *before;       /* the run before an edit that is being simulated; or NULL */
  QuoScenario *edited;  /* by that edit */
  char *loss;           /* a sentence on the figures that it removed, or NULL */
  gboolean is_typed;    /* it was made in the source text */
  gboolean is_reported; /* the signal "no-effect" has a current text */
} QuoEditEffect;

struct _QuoDocument
{
  QuoDraft parent_instance;

  QuoRun *run;
  QuoReplay *replay;     /* of @run; NULL until it is needed */
  QuoScenario *shown;    /* what @run is a run of */
  QuoJob *job;
  QuoPreview preview;
  gboolean shows_future;
  gboolean is_withheld;  /* the future stays absent during a pause */
  gboolean is_stepwise;  /* playback shows each step at once */
  gboolean holds_future; /* a change of the time resets neither that nor @last_in_sight */
  QuoTime last_in_sight; /* views do not follow the time beyond it; 0: they do */
  QuoEditEffect effect;
  QuoOnward onward;
  gboolean is_restoring; /* the current step puts back a scenario, and is not a new edit */
  gboolean is_solving;   /* see solving.h */
  char *find_words;      /* what a person looks for; or NULL */
  QuoFind *find;         /* the same for @run; NULL where it makes no sense */
  GArray *found;         /* of guint32: events, or operations of a recorded history */
  guint32 n_searched;    /* of which @found is complete */
  guint find_source;
  int find_direction;    /* of a step that waits for the search to end; or 0 */
  gboolean shows_only;   /* views leave out what was not found */
  QuoJob *reading;       /* of a large history; or NULL */
  GFile *source;         /* what was read, if it cannot be saved to; or NULL */
  QuoConventions conventions; /* that it was read with */
  double progress;       /* 0: nothing to show yet */
  QuoLongWait *awaited;  /* the slow work that is shown, or NULL */

  QuoTime time;
  QuoTime ahead;
  gboolean is_fitted;
  QuoTime fitted_end; /* 0: the timeline has the whole run */
  guint extend_source;
  guint64 selection;
  guint64 second_selection;
  QuoScenario *indexed; /* whose script a selected action is an index of; or NULL */
  guint64 awaiting;     /* a selected action that gives way to its mark once the run has one */

  QuoVerdicts *verdicts; /* those that are shown; or NULL */
  QuoJob *judge;         /* NULL: nothing is being judged */
  guint32 n_judged;      /* events of the run when it was last judged */
  guint model;           /* QuoModel + 1 that the views explain, or 0 */
  gboolean is_asked;     /* the user has chosen it */
  guint32 culprit;       /* of the violation that a person chose; or QUO_NO_OPERATION */

  QuoNarrative *narrative; /* that @narrating has found; or NULL */
  QuoJob *narrating;       /* or NULL */

  QuoAnswer *answer;     /* or NULL */
  QuoJob *answering;     /* or NULL */
  int answer_model;      /* of its main finding, or -1 */
  QuoTime answered_end;  /* of the run when it was last read; -1 before that */
  guint32 n_answered;    /* its events then */
  QuoInvestigation investigation;

  QuoStoryline *told;    /* the latest run that the story was valid for; or NULL */
  QuoScenario *told_scenario;
  QuoStoryline *now;     /* the one that is shown; NULL: the same */
  QuoDetour detour;
};

enum
{
  QUO_DOCUMENT_SCENARIO = 1,
  QUO_DOCUMENT_RUN,
  QUO_DOCUMENT_TIME,
  QUO_DOCUMENT_SELECTION,
  QUO_DOCUMENT_SECOND_SELECTION,
  QUO_DOCUMENT_IS_RUNNING,
  QUO_DOCUMENT_PROGRESS,
  QUO_DOCUMENT_MODEL,
  QUO_DOCUMENT_VERDICTS,
  QUO_DOCUMENT_ANSWER,
  QUO_DOCUMENT_FIND,
  QUO_DOCUMENT_N_PROPS
};

enum
{
  QUO_DOCUMENT_RUN_EXTENDED,
  QUO_DOCUMENT_FAILED,
  QUO_DOCUMENT_N_SIGNALS
};

extern GParamSpec *quo_document_props[QUO_DOCUMENT_N_PROPS];
extern guint quo_document_signals[QUO_DOCUMENT_N_SIGNALS];

QuoRelevance *quo_document_new_levels  (QuoDocument *self);
void     quo_document_notify           (QuoDocument *self,
                                        guint        property);
void     quo_document_set_shown        (QuoDocument *self,
                                        QuoScenario *scenario);
void     quo_document_show_run         (QuoDocument *self,
                                        QuoRun      *run);
QuoScenario *quo_document_amend        (QuoDocument *self,
                                        QuoScenario *edited);
QuoScenario *quo_document_date_edit    (QuoDocument *self,
                                        QuoScenario *edited);
void     quo_edit_effect_clear         (QuoEditEffect *self);
void     quo_document_await_effect     (QuoDocument *self,
                                        QuoScenario *edited);
void     quo_document_withdraw_effect  (QuoDocument *self);
void     quo_document_report_effect    (QuoDocument *self);
void     quo_document_apply            (QuoDocument *self,
                                        QuoScenario *edited,
                                        QuoRun      *run,
                                        const char  *name);
QuoTime  quo_document_horizon          (QuoDocument *self,
                                        QuoScenario *scenario);
gboolean quo_document_stop_preview     (QuoDocument *self);
void     quo_document_return_to_shown  (QuoDocument *self);
void     quo_document_compare_story    (QuoDocument *self);
void     quo_document_forget_story     (QuoDocument *self);
void     quo_document_start_job        (QuoDocument *self);
void     quo_document_end_job          (QuoDocument *self);
void     quo_document_follow_detour    (QuoDocument *self);
void     quo_detour_clear              (QuoDetour   *self);
void     quo_document_judge            (QuoDocument *self);
void     quo_document_forget_answer    (QuoDocument *self);
void     quo_document_update_answer    (QuoDocument *self);
void     quo_document_forget_experiments (QuoDocument *self);
void     quo_document_investigate      (QuoDocument *self);
void     quo_document_stop_investigating (QuoDocument *self);
void     quo_document_set_playing      (QuoDocument *self,
                                        gboolean     is_playing);
void     quo_document_show_model       (QuoDocument *self,
                                        guint        model);
void     quo_document_find_again       (QuoDocument *self);
void     quo_document_end_find         (QuoDocument *self);
void     quo_document_find_on          (QuoDocument *self);
void     quo_document_watch_progress   (QuoDocument *self);
void     quo_document_stop_reading     (QuoDocument *self);
double   quo_document_judging_progress (QuoDocument *self);
void     quo_document_set_verdicts     (QuoDocument *self,
                                        QuoVerdicts *verdicts);
void     quo_document_stop_judging     (QuoDocument *self);
gboolean quo_document_needs_outcomes   (QuoDocument *self);
void     quo_document_extend_soon      (QuoDocument *self);
void     quo_document_play_on          (QuoDocument *self,
                                        QuoTime      step);

/* solving.c */
QuoScenario *quo_document_as_attempt (QuoDocument *self, QuoScenario *edited, GError **error);
gboolean quo_document_check_attempt (QuoDocument *self, QuoScenario *edited, GError **error);
gboolean quo_document_refuse (QuoDocument *self, QuoScenario *edited);

/* onward.c */
void quo_document_follow_onward (QuoDocument *self);

/* document-moments.c */
void quo_document_forget_narrative (QuoDocument *self);

G_END_DECLS
