/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Goals must hold in every run of a scenario. A breach says how a run broke one. */

#include "explore/checklist.h"
#include "explore/totals.h"
#include "run/run.h"

G_BEGIN_DECLS

#define QUO_GOALS_ERROR (quo_goals_error_quark ())

typedef enum
{
  QUO_GOALS_ERROR_UNKNOWN /* not an invariant, a model or a kind of harm */
} QuoGoalsError;

typedef struct _QuoGoals QuoGoals;

typedef struct
{
  int      invariant;  /* index of the violated invariant, or -1 */
  int      expected;   /* index among the expectations of the goals, or -1; both for harm */
  gboolean is_general; /* an invariant or a model, which any script must keep */
  guint32  event;      /* where to look, or QUO_NO_EVENT */
  QuoTime  time;       /* of that event, or else the end of the run */
  char    *text;       /* a translated sentence */
  const char *format;  /* of an invariant's text, as in QuoViolation; or NULL */
  char    *caption;    /* the failed goal without details, for grouping runs */
  char    *finding;    /* the caption with the details */
} QuoBreach;

void       quo_breach_free       (QuoBreach       *self);

GQuark     quo_goals_error_quark (void);
QuoGoals  *quo_goals_new         (QuoScenario     *scenario,
                                  const char      *only,
                                  GError         **error);
QuoGoals  *quo_goals_new_sweep   (QuoScenario     *scenario,
                                  const char      *model);
QuoGoals  *quo_goals_new_broken  (const QuoGoals  *self,
                                  const QuoBreach *breach);
gboolean   quo_goals_is_empty    (const QuoGoals  *self);
gboolean   quo_goals_has_extra   (const QuoGoals  *self);
void       quo_goals_list        (const QuoGoals  *self,
                                  QuoScenario     *scenario,
                                  QuoChecklist    *checklist);
void       quo_goals_mark_untested (const QuoGoals *self,
                                  guint            nth,
                                  QuoChecklist    *checklist);
gboolean   quo_goals_seeks_harm  (const QuoGoals  *self);
gboolean   quo_goals_has_models  (const QuoGoals  *self);
void       quo_goals_keep_models (QuoGoals        *self);
void       quo_goals_drop_waived (QuoGoals        *self,
                                  QuoScenario     *scenario);
void       quo_goals_free        (QuoGoals        *self);
QuoJson   *quo_goals_put         (const QuoGoals  *self,
                                  const QuoJson   *root);
QuoBreach *quo_goals_judge       (const QuoGoals  *self,
                                  QuoRun          *run);
QuoJson   *quo_goals_record      (const QuoGoals  *self,
                                  const QuoBreach *breach);
char      *quo_goals_title       (const QuoGoals  *self,
                                  const QuoBreach *breach);

QuoScenario   *quo_goals_apply   (const QuoGoals  *self,
                                  QuoScenario     *scenario);
char          *quo_goals_describe_undecided (const QuoGoals *self,
                                             QuoRun         *run);
QuoTrialResult quo_goals_test    (const QuoGoals  *self,
                                  QuoRun          *run,
                                  QuoBreach      **ret_breach,
                                  char           **ret_reason);
gboolean       quo_goals_is_writes_only (const QuoGoals *self,
                                         QuoRun         *run);

gboolean quo_goals_expects_violation (const QuoGoals *self,
                                      const char     *model);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoBreach, quo_breach_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoGoals, quo_goals_free)

G_END_DECLS
