/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/form/form-private.h"
#include "scenario/scenario-private.h"
#include "scenario/topology.h"

G_BEGIN_DECLS

/* The state of reading one tree. A function that takes a reader returns FALSE or NULL
 * after it has set the error with quo_reader_fail(). */
typedef struct
{
  QuoScenario       *scenario; /* its tree, and what is read of it */
  const QuoProtocol *protocol; /* NULL until it is known */
  QuoSimConfig      *config;   /* while that is made */
  QuoNames          *names;
  gboolean           has_valid_form; /* the tree is canonical, and its form was checked */
  gboolean           keeps_script;   /* the scenario gets the compiled script */
  gboolean           is_closed; /* names are looked up, not added */
  GHashTable        *references; /* collects the names of nodes and clients, or NULL */
  GPtrArray         *warnings; /* collects QuoWarning, or NULL */
  GError           **error;
  gint64             topology_hash;
  guint32            n_input_names; /* later names belong to the story or to expectations */
  /* What recovery.c learns about the error. */
  gboolean           is_past_form;     /* keys, types and ranges are valid */
  gboolean           is_bad_reference; /* it names an unknown node or client */
  char               correction[72];   /* the suggested name, or "" */
} QuoReader;

/* ../scenario.c */
gboolean    quo_reader_read_all    (QuoReader           *reader);

/* error.c */
void quo_scenario_set_located_error (GError           **error,
                                     QuoScenarioError   code,
                                     const char        *name,
                                     QuoJsonPlace       place,
                                     const char        *pointer,
                                     const char        *words);
void quo_scenario_error_prepend     (GError           **chain,
                                     GError            *error);

/* recovery.c */
void quo_reader_find_more_errors (const char     *name,
                                  const QuoJson  *typed,
                                  gsize           n_bytes,
                                  GError        **error);

/* reader.c */
void        quo_reader_warn        (QuoReader           *reader,
                                    const char          *id,
                                    const QuoJson       *value,
                                    const char          *format,
                                    ...) G_GNUC_PRINTF (4, 5);
void        quo_reader_refer       (QuoReader           *reader,
                                    gconstpointer        reference);
gboolean    quo_reader_fail        (QuoReader           *reader,
                                    QuoScenarioError     code,
                                    const QuoJson       *value,
                                    const char          *format,
                                    ...) G_GNUC_PRINTF (4, 5);
gboolean    quo_reader_fail_key    (QuoReader           *reader,
                                    const QuoJson       *object,
                                    guint                nth,
                                    const char          *what,
                                    GPtrArray           *known);
gboolean    quo_reader_fail_key_as (QuoReader           *reader,
                                    const QuoJson       *object,
                                    guint                nth,
                                    const char          *what,
                                    const char          *hint);
gboolean    quo_reader_fail_name   (QuoReader           *reader,
                                    const QuoJson       *value,
                                    const char          *name,
                                    const char          *what,
                                    GPtrArray           *known);
double      quo_reader_number      (const QuoJson       *object,
                                    const char          *key,
                                    double               otherwise);
double      quo_reader_rate        (const QuoJson       *object,
                                    const char          *key,
                                    double               otherwise);
gint64      quo_reader_int         (const QuoJson       *object,
                                    const char          *key,
                                    gint64               otherwise);
gboolean    quo_reader_bool        (const QuoJson       *object,
                                    const char          *key,
                                    gboolean             otherwise);
const char *quo_reader_text        (const QuoJson       *object,
                                    const char          *key,
                                    const char          *otherwise);
const char *quo_reader_prose       (const QuoJson       *object,
                                    const char          *key);
int         quo_reader_enum        (const char * const  *values,
                                    const char          *text);
GPtrArray  *quo_reader_table_ids   (gconstpointer        table,
                                    gsize                width);
gboolean    quo_reader_node        (QuoReader           *reader,
                                    const QuoJson       *value,
                                    guint               *ret_node);
gboolean    quo_reader_participant (QuoReader           *reader,
                                    const QuoJson       *value,
                                    guint               *ret_participant);
gboolean    quo_reader_anybody     (QuoReader           *reader,
                                    const QuoJson       *object,
                                    const char          *key,
                                    int                 *ret_participant);
gboolean    quo_reader_routing     (QuoReader           *reader,
                                    const QuoJson       *value,
                                    QuoClientConfig     *client);
gboolean    quo_reader_level       (QuoReader           *reader,
                                    const QuoJson       *value,
                                    gboolean             is_read,
                                    guint               *ret_level);
gboolean    quo_reader_node_list   (QuoReader           *reader,
                                    const QuoJson       *names,
                                    GArray             **ret_nodes);
gboolean    quo_reader_client      (QuoReader           *reader,
                                    const QuoJson       *value,
                                    guint               *ret_participant);
gboolean    quo_reader_selector    (QuoReader           *reader,
                                    const QuoJson       *value,
                                    QuoSelector         *ret_selector);
gboolean    quo_reader_check_not_role (QuoReader        *reader,
                                    const QuoJson       *value);
GArray     *quo_reader_selectors   (QuoReader           *reader,
                                    const QuoJson       *value);
const char *quo_reader_guess       (const char          *name,
                                    GPtrArray           *known);
char       *quo_reader_hint        (QuoReader           *reader,
                                    const char          *guess,
                                    GPtrArray           *known);
char       *quo_reader_scalar_text (const QuoJson       *value);
gboolean    quo_reader_column      (QuoReader           *reader,
                                    const QuoColumn     *column,
                                    const QuoJson       *value,
                                    gint64              *ret_value);

#define QUO_TABLE_IDS(table) \
  quo_reader_table_ids ((table), (table) != NULL ? sizeof *(table) : 0)

/* check.c */
gboolean quo_scenario_fits (QuoScenario   *self,
                            const QuoForm *form,
                            const QuoJson *value);
gboolean quo_reader_check_duplicates (QuoReader     *reader,
                                      const QuoJson *value);
gboolean quo_reader_check (QuoReader     *reader,
                           const QuoForm *form,
                           const QuoJson *value);

/* version.c */
gboolean quo_reader_check_format   (QuoReader *reader);
gboolean quo_reader_refuse_command (QuoReader *reader);

/* units.c */
gboolean quo_size_parse      (const char *text,
                              double     *ret_bytes);
char    *quo_size_format     (guint64     n_bytes);
gboolean quo_bandwidth_parse (const char *text,
                              double     *ret_bytes_per_second);

/* distribution.c */
QuoDistribution *quo_reader_distribution (QuoReader        *reader,
                                          const QuoJson    *value);
gboolean         quo_reader_latency      (QuoReader        *reader,
                                          const QuoJson    *object,
                                          const char       *key,
                                          QuoDistribution **ret_distribution);

/* service.c */
gboolean quo_reader_services (QuoReader       *reader);
gboolean quo_reader_patience (QuoReader       *reader,
                              const QuoJson   *value,
                              QuoClientConfig *client);

/* workload.c */
gboolean quo_reader_takes    (QuoReader       *reader,
                              const QuoJson   *value,
                              QuoOpKind        op);
gboolean quo_reader_workload (QuoReader       *reader,
                              const QuoJson   *workload,
                              QuoClientConfig *client);
void     quo_reader_ending   (QuoReader       *reader);

/* cluster.c */
gboolean quo_reader_cluster   (QuoReader           *reader);
gboolean quo_reader_nodes     (QuoReader           *reader);
gboolean quo_reader_clients   (QuoReader           *reader);
gboolean quo_reader_option    (QuoReader           *reader,
                               const QuoOptionSpec *spec,
                               const QuoJson       *value,
                               gpointer             options);
gboolean quo_reader_options   (QuoReader           *reader);
gboolean quo_reader_lifelines (QuoReader           *reader);

/* network.c */
gboolean quo_reader_link    (QuoReader     *reader,
                             const QuoJson *object,
                             gboolean       is_override,
                             QuoLinkConfig *ret_link);
gboolean quo_reader_network (QuoReader     *reader);

/* topology.c */
gboolean quo_reader_topology (QuoReader *reader,
                              gboolean   is_generated);

/* initial.c */
gboolean quo_reader_initial (QuoReader *reader);

/* script.c */
gboolean quo_reader_script (QuoReader *reader);
gboolean quo_reader_chaos  (QuoReader *reader);

/* expect.c */
const QuoColumn *quo_expectation_columns (const QuoDeclaration *declaration,
                                          const QuoExpectation *expectation,
                                          guint                *ret_n);
int              quo_column_find         (const QuoColumn      *columns,
                                          guint                 n,
                                          const char           *id);
gboolean         quo_reader_counted      (QuoReader            *reader,
                                          const QuoJson        *count,
                                          QuoExpectation       *expectation);
gboolean         quo_reader_expect_one   (QuoReader            *reader,
                                          const QuoJson        *value,
                                          GArray               *expectations);
gboolean         quo_reader_expect       (QuoReader            *reader);

/* story.c */
gboolean quo_reader_task  (QuoReader *reader);
gboolean quo_reader_story (QuoReader *reader);
gboolean quo_reader_view  (QuoReader     *reader,
                           const QuoJson *view);
gboolean quo_reader_filter (QuoReader     *reader,
                            const QuoJson *value,
                            QuoTrace     **trace);

/* figures.c */
gboolean quo_reader_figures (QuoReader *reader);

/* experiment.c */
gboolean quo_reader_experiment (QuoReader *reader);

/* inputs.c */
gint64  quo_reader_hash_topology (const QuoTopology *topology);
guint64 quo_reader_hash_inputs   (const QuoReader   *reader);

/* facts.c */
void    quo_facts_init           (const QuoReader   *reader);

G_END_DECLS
