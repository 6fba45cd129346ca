/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The open document: a draft of a scenario, with its run, the time shown and the
 * selection. Every widget of a scenario binds to it and to nothing else.
 */

#include "document/draft.h"
#include "find/find.h"
#include "input/loader.h"
#include "story/relevance/relevance.h"
#include "run/run.h"
#include "run/verdicts.h"
#include "trace/thing.h"

#include <gio/gio.h>

G_BEGIN_DECLS

#define QUO_TYPE_DOCUMENT (quo_document_get_type ())
G_DECLARE_FINAL_TYPE (QuoDocument, quo_document, QUO, DOCUMENT, QuoDraft)

/*
 * Properties besides those of a draft, all with notify: "scenario" and "run" (boxed),
 * "time" (int64, ns), "selection" and "second-selection" (uint64, a thing), "is-running"
 * (a run is being made), "progress" (double 0 .. 1), "model" (uint, QuoModel + 1, or 0),
 * "verdicts" (pointer, those of the run or NULL). Signals: "run-extended"; "failed"
 * (const GError *).
 */

/* The boxed types of "scenario" and "run". */
#define QUO_TYPE_DOCUMENT_SCENARIO (quo_document_scenario_get_type ())
#define QUO_TYPE_DOCUMENT_RUN      (quo_document_run_get_type ())
GType        quo_document_scenario_get_type (void);
GType        quo_document_run_get_type      (void);

QuoDocument *quo_document_new               (void);
const QuoEvidenceInfo *quo_document_evidence (QuoDocument  *self);
gboolean     quo_document_edit_text         (QuoDocument   *self,
                                             const char    *text,
                                             guint          section,
                                             const char    *name,
                                             GError       **error);
QuoScenario *quo_document_scenario          (QuoDocument   *self);
QuoRun      *quo_document_run               (QuoDocument   *self);
gboolean     quo_document_act               (QuoDocument   *self,
                                             JsonObject    *action,
                                             GError       **error);

/* The run. */
void     quo_document_show       (QuoDocument *self,
                                  QuoScenario *scenario,
                                  QuoRun      *run,
                                  const char  *name);
gboolean quo_document_is_endless (QuoScenario *scenario);
gboolean quo_document_is_running (QuoDocument *self);
double   quo_document_progress   (QuoDocument *self);
gboolean quo_document_is_reading (QuoDocument *self);
void     quo_document_cancel     (QuoDocument *self);
void     quo_document_wait       (QuoDocument *self);

/* What became of the consistency models: judged in the background as the run grows,
 * and kept by the run. */
guint        quo_document_model             (QuoDocument   *self);
void         quo_document_set_model         (QuoDocument   *self,
                                             guint          model);
const QuoVerdict *quo_document_verdict      (QuoDocument   *self);
gboolean     quo_document_violation         (QuoDocument   *self,
                                             QuoTime       *ret_time,
                                             guint64       *ret_thing);
void         quo_document_explain           (QuoDocument   *self);
guint        quo_document_n_violations      (QuoDocument   *self);
int          quo_document_shown_violation   (QuoDocument   *self);
gboolean     quo_document_nth_violation     (QuoDocument   *self,
                                             guint          nth,
                                             QuoTime       *ret_time,
                                             guint64       *ret_thing);
void         quo_document_show_violation    (QuoDocument   *self,
                                             guint          nth);

/* What a person looks for. */
gboolean     quo_document_look_for          (QuoDocument   *self,
                                             const char    *words,
                                             guint         *ret_at,
                                             GError       **error);
QuoFind     *quo_document_find              (QuoDocument   *self);
void         quo_document_set_shows_only    (QuoDocument   *self,
                                             gboolean       shows_only);
gboolean     quo_document_shows_only        (QuoDocument   *self);
guint        quo_document_count_found       (QuoDocument   *self,
                                             guint         *ret_nth);
guint32      quo_document_nth_found         (QuoDocument   *self,
                                             guint          nth);
gboolean     quo_document_is_finding        (QuoDocument   *self);
gboolean     quo_document_find_next         (QuoDocument   *self,
                                             int            direction);

/* The story, as far as the run that is shown follows it. */
int          quo_document_story_step        (QuoDocument   *self);
int          quo_document_story_step_at     (QuoDocument   *self,
                                             QuoTime        time);
QuoTime      quo_document_story_time        (QuoDocument   *self,
                                             guint          nth);
gboolean     quo_document_has_left_story    (QuoDocument   *self,
                                             guint          nth);
gboolean     quo_document_is_told           (QuoDocument   *self);
QuoScenario *quo_document_recorded_scenario (QuoDocument   *self);
char        *quo_document_story_news        (QuoDocument   *self);
void         quo_document_return_to_story   (QuoDocument   *self);

/* The time shown and the selection. */
QuoTime quo_document_time             (QuoDocument *self);
void    quo_document_set_time         (QuoDocument *self,
                                       QuoTime      time);
QuoTime quo_document_end              (QuoDocument *self);
void    quo_document_step             (QuoDocument *self,
                                       int          direction,
                                       QuoLevel     lowest,
                                       QuoRelevance *focus);
guint64 quo_document_selection        (QuoDocument *self);
void    quo_document_select           (QuoDocument *self,
                                       guint64      thing);
void    quo_document_go_to_event      (QuoDocument *self,
                                       guint32      event);
void    quo_document_go_to_message    (QuoDocument *self,
                                       guint32      event);
guint64 quo_document_second_selection (QuoDocument *self);
void    quo_document_select_second    (QuoDocument *self,
                                       guint64      thing);

const char *quo_document_model_to_test (QuoDocument *self);

/* The functions of a draft, without the casts. */

static inline void
quo_document_set_scenario (QuoDocument *self, QuoScenario *scenario, GFile *file)
{
  quo_draft_set (QUO_DRAFT (self), &quo_scenario_content, scenario, file);
}

static inline void
quo_document_edit (QuoDocument *self,
                   QuoScenario *scenario,
                   const char  *name,
                   gboolean     runs_again)
{
  quo_draft_edit (QUO_DRAFT (self), scenario, name, runs_again);
}

static inline gboolean
quo_document_is_empty (QuoDocument *self)
{
  return quo_draft_content (QUO_DRAFT (self)) == NULL;
}

static inline GFile *
quo_document_file (QuoDocument *self)
{
  return quo_draft_file (QUO_DRAFT (self));
}

static inline const char *
quo_document_undo_name (QuoDocument *self)
{
  return quo_draft_undo_name (QUO_DRAFT (self));
}

QuoReplay   *quo_document_replay               (QuoDocument *self);
QuoVerdicts *quo_document_verdicts             (QuoDocument *self);
gboolean     quo_document_has_chosen_violation (QuoDocument *self);

G_END_DECLS
