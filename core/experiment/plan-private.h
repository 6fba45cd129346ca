/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "experiment/plan.h"
#include "sim/results/results.h"
#include "json/members.h"

G_BEGIN_DECLS

/* The state that the stages of quo_experiment_plan_new() share. */
typedef struct
{
  QuoExperimentPlan plan;
  GArray *steps;        /* QuoExperimentStep */
  GPtrArray *keys;      /* elements of texts */
  GPtrArray *accesses;  /* one array of QuoExperimentAccess for each operation */
  GStringChunk *texts;  /* all strings that the plan points to, each stored once */
  GHashTable *settings; /* from the name of each setting to its value as text */

  /* These are valid only while the plan is being built. */
  const QuoJson *root;
  QuoSimConfig *config;
  GError **error;
} QuoPlanner;

typedef struct
{
  QuoLinkConfig link[QUO_EXPERIMENT_NODES_MAX][QUO_EXPERIMENT_NODES_MAX];
} QuoExperimentLinks;

#define QUO_EXPERIMENT_PARTICIPANTS_MAX (QUO_EXPERIMENT_NODES_MAX + QUO_EXPERIMENT_CLIENTS_MAX)

typedef struct
{
  gint64 groups[QUO_EXPERIMENT_PARTICIPANTS_MAX]; /* each participant's side of the partition */
  gboolean is_cut[QUO_EXPERIMENT_PARTICIPANTS_MAX][QUO_EXPERIMENT_PARTICIPANTS_MAX];
} QuoExperimentNetwork;

/* The state of the simulated cluster at the current event of its trace. */
typedef struct
{
  QuoPlanner *planner;
  QuoTrace *trace;
  GHashTable *actions; /* from an index in the script to a QuoAction */
  QuoExperimentLinks links;
  QuoExperimentNetwork network;
  gboolean is_down[QUO_EXPERIMENT_NODES_MAX];
  gboolean is_paused[QUO_EXPERIMENT_NODES_MAX];
  gboolean is_leading[QUO_EXPERIMENT_NODES_MAX]; /* also TRUE for a deposed leader */
  int leader;                                    /* the node that was elected last, or -1 */
  int real_leader;      /* the node that the plan promoted last, or else the leader */
  guint promotion;      /* the index of a PROMOTE step that has not taken effect yet, or 0 */
  gboolean may_differ;  /* the real servers may have elected another leader */
  gboolean has_begun;   /* the plan has an operation or a fault */
  gboolean has_settled; /* the plan has its SETTLE step */
} QuoExperimentWalk;

/* planner.c */
const char *quo_planner_intern (QuoPlanner *self, const char *text);
gboolean quo_planner_refuse (QuoPlanner *self, const QuoJson *value, const char *format, ...)
  G_GNUC_PRINTF (3, 4);
void quo_planner_remark (QuoPlanner *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
const QuoJson *quo_planner_find (const QuoPlanner *self, const char *key, const char *member);
const QuoJson *quo_planner_action (const QuoPlanner *self, guint nth);
const char *quo_planner_option (QuoPlanner *self, const char *id);
gboolean quo_planner_option_is (QuoPlanner *self, const char *id, const char *value);
gboolean quo_planner_setting_is (const QuoPlanner *self, const char *name, const char *value);
gboolean quo_planner_protocol_is (const QuoPlanner *self, const char *id);
gboolean quo_planner_has_step (const QuoPlanner *self, QuoExperimentStepKind kind);
gboolean quo_planner_has_own_elections (const QuoPlanner *self);
void quo_planner_read_settings (QuoPlanner *self);

/* plan-refusals.c */
gboolean quo_planner_check_size (QuoPlanner *self);
gboolean quo_planner_check_features (QuoPlanner *self);

/* plan-steps.c */
gboolean quo_planner_add_steps (QuoPlanner *self, QuoTrace *trace);

/* plan-walk.c */
const QuoAction *quo_experiment_walk_action (const QuoExperimentWalk *self, guint32 event);
gboolean quo_experiment_walk_is_cut (const QuoExperimentWalk *self, guint from, guint to);
gboolean quo_experiment_walk_reaches_majority (const QuoExperimentWalk *self, guint node);
gboolean quo_experiment_walk_add_fault (QuoExperimentWalk *self,
                                        const QuoEvent *event,
                                        QuoExperimentStep step);

/* plan-operations.c */
gboolean quo_experiment_walk_add_operation (QuoExperimentWalk *walk, const QuoEvent *call);

/* plan-leaders.c */
gboolean quo_experiment_walk_request_promotion (QuoExperimentWalk *walk, const QuoEvent *event);
gboolean quo_experiment_walk_follow_role (QuoExperimentWalk *walk, const QuoEvent *event);
gboolean quo_planner_is_promotion (const QuoPlanner *self, guint nth);
gboolean quo_planner_check_promotions (QuoPlanner *self, QuoSim *sim);

/* plan-latency.c */
void quo_experiment_links_init (QuoExperimentLinks *self, const QuoSimConfig *config);
gboolean
quo_experiment_links_change (QuoExperimentLinks *self, const QuoAction *action, guint n_nodes);
QuoExperimentStep quo_planner_latency_step (QuoPlanner *self, const QuoExperimentLinks *links);

/* plan-options.c */
QuoSimConfig *quo_planner_derive_options (QuoPlanner *self);

/* plan-prediction.c */
void quo_planner_assess (QuoPlanner *self, QuoSim *sim);

G_END_DECLS
