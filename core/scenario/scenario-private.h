/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "json/json.h"
#include "scenario/json-glib.h"
#include "scenario/scenario.h"
#include "sim/results/results.h"

#include "check/check.h"
#include "json/members.h"

G_BEGIN_DECLS

typedef struct
{
  const char *id;   /* "crash" */
  QuoTime     time; /* the middle of a distribution */
} QuoScriptEntry;

/* A bound on a figure. NaN: none. */
typedef struct
{
  double is;
  double at_least;
  double at_most;
} QuoBound;

typedef struct
{
  QuoExpectKind  kind;
  const QuoJson *json;
  QuoExpectScope scope;
  gboolean       is_retired; /* its field no longer exists, so it cannot be checked */
  guint32        hash;      /* of a fact: of its JSON */
  guint64        written_for; /* of a fact: the inputs_hash of the run that it describes */
  const char    *id;        /* of the invariant, model, measure or field */
  int            what;      /* its index, a QuoModel, -1: a general measure */
  gboolean       is_held;   /* the verdict that is expected */
  QuoTime        at;        /* QUO_TIME_NEVER: at the end */
  GArray        *nodes;     /* QuoSelector */
  const char    *statistic;
  QuoBound       bound;
  gboolean       is_time;   /* bounds and value */
  const QuoJson *value;     /* "is" of a field, "value" of a result, or NULL */
  const QuoJson *key;
  guint          column;    /* of the field's rows, what is compared */
  const QuoJson *absent;    /* whether there is no such row, or NULL */
  /* Of a count. */
  int            event;     /* a QuoEventKind */
  int            detail;    /* message, note or timer, -1: any */
  const QuoJson *where;     /* values of the message's or note's fields, or NULL */
  int            node;
  int            from;
  int            to;
  QuoTime        after;
  QuoTime        before;
  /* Of a model; a client is its node. */
  QuoCheckOptions check;
  /* Of a result. */
  guint          client;    /* participant */
  guint          nth;       /* from 1 */
  int            status;    /* a QuoStatus; QUO_RESULT_PENDING */
  int            fallback;  /* a QuoFallback; -1: any */
  gboolean       has_age;
  QuoTime        age;       /* -1: unknown */
} QuoExpectation;

const char *quo_expectation_subject_name (const QuoExpectation *self);

#define QUO_RESULT_PENDING (-1)

/* The text that was read, from which the writer copies the layout. It is immutable, and
 * shared by all scenarios that were edited from it. */
typedef struct
{
  gatomicrefcount  ref_count;
  char            *text;
  gsize            length;
  QuoJson         *root; /* with the places in the text */
} QuoSource;

/* What the engine gets of a script. It is immutable, so runs on any thread may share it. */
typedef struct
{
  GArray   *actions;    /* QuoAction; NULL if the script is compiled anew for each run */
  QuoNames *names;      /* the script has added those from @first_name to before @end_name */
  guint32   first_name;
  guint32   end_name;
} QuoCompiledScript;

/* What is known about an edited tree. Only the first kind needs a check of its form. */
typedef enum
{
  QUO_EDIT_ANY,
  QUO_EDIT_SEED_OR_END, /* nothing else has changed, and the new value is valid */
  QUO_EDIT_TRIAL        /* it is canonical and valid, and its compiled script is to be kept */
} QuoEditScope;

struct _QuoScenario
{
  gatomicrefcount    ref_count;
  char              *name; /* for messages */
  QuoJson           *root;
  QuoSource         *source; /* NULL: a program made it */
  const QuoProtocol *protocol;
  char             **command; /* see program.h; NULL: nothing is started */
  gboolean           is_english; /* see language.h */
  QuoJson           *bundled; /* the file in the data folder that it comes from, or NULL */
  gboolean           is_starter; /* that file is one */

  const char        *title;
  const char        *summary;
  const char       **tags;
  guint64            seed;
  QuoTime            until;
  QuoTime            time_limit;
  QuoTime            lag_threshold;
  guint              n_nodes;
  const char        *prefix;   /* of nodes by rule, else NULL */
  GHashTable        *by_id;    /* listed nodes and clients: id to index + 1 */
  GPtrArray         *clients;  /* ids; the operator last, when there is one */
  gboolean           has_operator;
  GHashTable        *regions;  /* id to index + 1, or NULL */
  GArray            *script;   /* QuoScriptEntry */
  QuoCompiledScript  compiled; /* only of a trial, since an undo history has many scenarios */
  GArray            *story;    /* QuoStoryStep */
  GArray            *expect;   /* QuoExpectation; those of the task come last */
  guint64            inputs_hash; /* of what determines the run; 0 if there is no fact */
  guint              n_goals;  /* how many of them are the task's */
  gboolean           skips_facts;
  GArray            *asked;    /* QuoExpectation: the right events of each step, or
                                * empty ones */
  gint               has_no_warnings; /* atomic; FALSE until that is known */
  GArray            *steps;    /* QuoLessonStep: the defaults, then one for each step */
  GArray            *conditions; /* QuoExpectation: the “if” of all outcomes, in order */
  GPtrArray         *owned;    /* texts and lists of the steps, for g_free() */
  QuoTask            task;     /* text NULL: there is none */
};

#define QUO_OPERATOR_ID "client"

/* The engine's figures, two latencies, and what the monitor measures. */
#define QUO_N_GENERAL (QUO_N_FIGURES + 6)

/* Measures that every run has; the last has no id. */
extern const QuoMeasureSpec quo_general_measures[];

QuoScenario          *quo_scenario_alloc         (const char   *name,
                                                  QuoJson      *root);
QuoScenario          *quo_scenario_new_from_edit (QuoScenario  *self,
                                                  QuoJson      *root,
                                                  GError      **error);
QuoScenario          *quo_scenario_read_edit     (QuoScenario  *self,
                                                  QuoJson      *root,
                                                  QuoEditScope  scope,
                                                  GError      **error);
QuoScenario          *quo_scenario_with_root   (QuoScenario  *self,
                                                QuoJson      *root,
                                                GError      **error);
QuoJson              *quo_scenario_list_nodes  (QuoScenario  *self,
                                                GError      **error);
GHashTable           *quo_scenario_references  (QuoScenario  *self);
void                  quo_scenario_set_error   (GError      **error,
                                                QuoScenarioError code,
                                                const char   *message,
                                                QuoJsonPlace  place,
                                                const char   *pointer,
                                                const char   *words);
const QuoExpectation *quo_scenario_expectation   (QuoScenario  *self,
                                                  guint         nth);

/* edit/edit.c */
QuoScenario          *quo_scenario_new_trial     (QuoScenario   *self,
                                                  const QuoJson *action);

/* origin.c */
const char           *quo_scenario_name_fault_kind (QuoScenario *self,
                                                    const char  *id);
void                  quo_scenario_find_origin   (QuoScenario  *self);
void                  quo_scenario_inherit_origin (QuoScenario *self,
                                                   QuoScenario *original);

/* language-choice.c */
gboolean              quo_scenario_lacks_translation (QuoScenario *self);

/* facts.c */
void                  quo_facts_inherit          (QuoScenario  *self,
                                                  QuoScenario  *original);
void                  quo_facts_keep_scripted    (QuoScenario  *self,
                                                  QuoScenario  *original);
QuoJson              *quo_facts_to_record        (QuoScenario  *self);

QuoJson              *quo_json_from_glib         (JsonNode     *node,
                                                  GError      **error);

G_END_DECLS
