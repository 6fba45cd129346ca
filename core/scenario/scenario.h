/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The scenario: the only document. Immutable and reference-counted; an edit makes
 * a new one that shares what did not change.
 */

#include "contract/config.h"
#include "json/json.h"
#include "protocol/protocol.h"
#include "scenario/form.h"
#include "trace/trace.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

#define QUO_SCENARIO_SUFFIX ".quorate.json"

typedef struct _QuoScenario QuoScenario;

/* What a viewer does to answer a question of the story. */
typedef enum
{
  QUO_ASK_NOTHING,
  QUO_ASK_NODE,   /* clicks a node */
  QUO_ASK_EVENT,  /* clicks an event */
  QUO_ASK_CHOICE  /* picks one of some answers */
} QuoAskKind;

typedef struct
{
  QuoAskKind          kind;
  const char * const *answers; /* the nodes that are right, or all that may be picked;
                                * ends with NULL */
  guint               right;   /* which of those that may be picked */
  QuoTime             until;   /* when the answer can be seen */
  const char         *because; /* what is said then */
} QuoStoryQuestion;

/* A narrated step. */
typedef struct
{
  QuoTime             at;
  const char         *text;
  const char * const *look_at; /* participants' names, ends with NULL */
  const char         *show;    /* a view's id, or NULL */
  QuoStoryQuestion         question;
} QuoStoryStep;

/* What a viewer is to bring about. */
typedef struct
{
  const char *text;
  const char *hint;         /* or NULL */
  guint       n_faults_max; /* with so many faults in the script; 0: any number */
} QuoTask;

typedef enum
{
  QUO_EXPECT_INVARIANT,
  QUO_EXPECT_MODEL,
  QUO_EXPECT_FIELD,
  QUO_EXPECT_MEASURE,
  QUO_EXPECT_COUNT, /* of events: messages sent, notes ... */
  QUO_EXPECT_RESULT /* what an operation returned */
} QuoExpectKind;

/* The runs that an expectation makes a claim about. */
typedef enum
{
  QUO_EXPECT_SCOPE_UNMARKED,
  QUO_EXPECT_SCOPE_GUARANTEE, /* any seed, and any faults that the protocol tolerates */
  QUO_EXPECT_SCOPE_SEED       /* a fact about one run */
} QuoExpectScope;

QuoScenario        *quo_scenario_new_from_data   (const char         *name,
                                                  const char         *data,
                                                  gsize               length,
                                                  GError            **error);
QuoScenario        *quo_scenario_new_from_file   (const char         *path,
                                                  GError            **error);
QuoScenario        *quo_scenario_new_from_tree   (const char         *name,
                                                  QuoJson            *root,
                                                  GError            **error);
QuoScenario        *quo_scenario_ref             (QuoScenario        *self);
void                quo_scenario_unref           (QuoScenario        *self);
char               *quo_scenario_to_json         (QuoScenario        *self);
char               *quo_scenario_to_tidy_json    (QuoScenario        *self);
gboolean            quo_scenario_equal           (QuoScenario        *self,
                                                  QuoScenario        *other);

const char         *quo_scenario_title           (QuoScenario        *self);
const char         *quo_scenario_summary         (QuoScenario        *self);
const char * const *quo_scenario_tags            (QuoScenario        *self);
const QuoProtocol  *quo_scenario_protocol        (QuoScenario        *self);
guint64             quo_scenario_seed            (QuoScenario        *self);
QuoTime             quo_scenario_until           (QuoScenario        *self);
QuoTime             quo_scenario_lag_threshold   (QuoScenario        *self);
guint               quo_scenario_n_nodes         (QuoScenario        *self);
guint               quo_scenario_n_clients       (QuoScenario        *self);
char               *quo_scenario_participant     (QuoScenario        *self,
                                                  guint               participant);
int                 quo_scenario_find            (QuoScenario        *self,
                                                  const char         *id);
gboolean            quo_scenario_position        (QuoScenario        *self,
                                                  guint               node,
                                                  double             *ret_x,
                                                  double             *ret_y);

/* The script, in the file's order. */
guint               quo_scenario_n_actions       (QuoScenario        *self);
QuoTime             quo_scenario_action_time     (QuoScenario        *self,
                                                  guint               nth);
const char         *quo_scenario_action_id       (QuoScenario        *self,
                                                  guint               nth);
char               *quo_scenario_action_text     (QuoScenario        *self,
                                                  guint               nth);
gboolean            quo_scenario_action_is_off   (QuoScenario        *self,
                                                  guint               nth);
JsonObject         *quo_scenario_action_json     (QuoScenario        *self,
                                                  guint               nth);

gboolean            quo_scenario_has_chaos       (QuoScenario        *self);
gboolean            quo_scenario_has_mistakes    (QuoScenario        *self);
guint               quo_scenario_n_story         (QuoScenario        *self);
const QuoStoryStep *quo_scenario_story           (QuoScenario        *self,
                                                  guint               nth);
guint               quo_scenario_n_expectations  (QuoScenario        *self);
char               *quo_scenario_expectation_text (QuoScenario       *self,
                                                   guint              nth);
QuoExpectScope      quo_scenario_expectation_scope (QuoScenario      *self,
                                                    guint             nth);
gboolean            quo_scenario_expectation_applies (QuoScenario    *self,
                                                      guint           nth);
const QuoTask      *quo_scenario_task            (QuoScenario        *self);
guint               quo_scenario_n_faults        (QuoScenario        *self);
/* The scenario with the task's own solution in its script. */
QuoScenario        *quo_scenario_with_solution   (QuoScenario        *self,
                                                  GError            **error);

/* "Nodes 5", "Network 10 ± 2 ms": rows for a summary: key, value and form in turn. */
char              **quo_scenario_facts           (QuoScenario        *self);

/* Edits. Each gives a new scenario or an error that leaves things as they were. */
QuoScenario        *quo_scenario_with_action     (QuoScenario        *self,
                                                  JsonObject         *action,
                                                  GError            **error);
QuoScenario        *quo_scenario_with_action_at  (QuoScenario        *self,
                                                  guint               nth,
                                                  JsonObject         *action,
                                                  GError            **error);
QuoScenario        *quo_scenario_without_action  (QuoScenario        *self,
                                                  guint               nth);
QuoScenario        *quo_scenario_with_position   (QuoScenario        *self,
                                                  guint               node,
                                                  double              x,
                                                  double              y);
QuoScenario        *quo_scenario_with_sweep_seed (QuoScenario        *self,
                                                  guint64             seed);
QuoScenario        *quo_scenario_with_seed       (QuoScenario        *self,
                                                  guint64             seed);
/* With clients that go on reading and writing, so that something happens. */
QuoScenario        *quo_scenario_with_clients    (QuoScenario        *self);
/* What chaos did in the trace of a run, as actions of the script. */
QuoScenario        *quo_scenario_with_chaos_scripted (QuoScenario    *self,
                                                      QuoTrace       *trace,
                                                      GError        **error);
/* What clients asked for in the trace of a run, as operations of the script. */
QuoScenario        *quo_scenario_with_workload_scripted (QuoScenario *self,
                                                         QuoTrace    *trace,
                                                         GError     **error);
/* path is a JSON Pointer, or its short form "options.election-timeout". */
QuoScenario        *quo_scenario_with_value      (QuoScenario        *self,
                                                  const char         *path,
                                                  const char         *value,
                                                  GError            **error);
QuoScenario        *quo_scenario_with_value_json (QuoScenario        *self,
                                                  const char         *path,
                                                  const char         *json,
                                                  GError            **error);
QuoScenario        *quo_scenario_without_value   (QuoScenario        *self,
                                                  const char         *path,
                                                  GError            **error);
QuoScenario        *quo_scenario_with_item       (QuoScenario        *self,
                                                  const char         *path,
                                                  guint               place,
                                                  const char         *json,
                                                  GError            **error);
QuoScenario        *quo_scenario_with_item_moved (QuoScenario        *self,
                                                  const char         *path,
                                                  guint               from,
                                                  guint               to,
                                                  GError            **error);
/* A name changes or goes wherever it stands. */
QuoScenario        *quo_scenario_with_name       (QuoScenario        *self,
                                                  guint               participant,
                                                  const char         *name,
                                                  GError            **error);
QuoScenario        *quo_scenario_without_participant (QuoScenario    *self,
                                                      guint           participant,
                                                      GError        **error);
QuoScenario        *quo_scenario_with_region     (QuoScenario        *self,
                                                  const char         *region,
                                                  const char         *name,
                                                  GError            **error);

QuoScenario        *quo_scenario_with_protocol   (QuoScenario        *self,
                                                  const QuoProtocol  *protocol,
                                                  GError            **error);

/* What stands at a path. */
char               *quo_scenario_value_json      (QuoScenario        *self,
                                                  const char         *path);
char               *quo_scenario_value_text      (QuoScenario        *self,
                                                  const char         *path);
guint               quo_scenario_n_values        (QuoScenario        *self,
                                                  const char         *path);
const char         *quo_scenario_value_name      (QuoScenario        *self,
                                                  const char         *path,
                                                  guint               nth);
const QuoKey       *quo_scenario_key             (QuoScenario        *self,
                                                  const char         *path);
const QuoKey       *quo_scenario_keys            (QuoScenario        *self,
                                                  const char         *path);

/* The whole document, for who makes another one of it. */
const QuoJson      *quo_scenario_json            (QuoScenario        *self);
QuoScenario        *quo_scenario_with_source     (QuoScenario        *self,
                                                  const char         *text,
                                                  gsize               length,
                                                  GError            **error);
QuoScenario        *quo_scenario_with_json       (QuoScenario        *self,
                                                  QuoJson            *root,
                                                  GError            **error);

QuoSimConfig       *quo_scenario_config          (QuoScenario        *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoScenario, quo_scenario_unref)

#define QUO_SCENARIO_ERROR (quo_scenario_error_quark ())

typedef enum
{
  QUO_SCENARIO_ERROR_FILE,
  QUO_SCENARIO_ERROR_SYNTAX,
  QUO_SCENARIO_ERROR_LIMIT,
  QUO_SCENARIO_ERROR_DUPLICATE,
  QUO_SCENARIO_ERROR_TYPE,
  QUO_SCENARIO_ERROR_UNKNOWN,
  QUO_SCENARIO_ERROR_RANGE,
  QUO_SCENARIO_ERROR_MISSING
} QuoScenarioError;

GQuark              quo_scenario_error_quark     (void);
gpointer            quo_scenario_fail_json       (const char         *name,
                                                  GError             *json_error,
                                                  GError            **error);
const char         *quo_scenario_error_words     (const GError       *error);
const char         *quo_scenario_error_pointer   (const GError       *error);
guint               quo_scenario_error_place     (const GError       *error,
                                                  guint              *ret_column);

G_END_DECLS
