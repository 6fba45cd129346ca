/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes advice in the same words for the command line, the window and exports. */

#include "advise/advice.h"

#include "base/gettext.h"

static const char *const isolation_titles[] = {
  [QUO_ISOLATES_UNSTATED] = N_ ("none"),
  [QUO_ISOLATES_READ_UNCOMMITTED] = N_ ("read uncommitted"),
  [QUO_ISOLATES_READ_COMMITTED] = N_ ("read committed"),
  [QUO_ISOLATES_SNAPSHOT] = N_ ("snapshot isolation"),
  [QUO_ISOLATES_SERIALIZABLE] = N_ ("serializable"),
  [QUO_ISOLATES_STRICT_SERIALIZABLE] = N_ ("strict serializable"),
};

static const char *const durability_titles[] = {
  [QUO_DURABILITY_MAY_BE_LOST] = N_ ("a failover can lose acknowledged writes"),
  [QUO_DURABILITY_BEST_EFFORT] = N_ ("acknowledged writes usually survive a failover, but this is "
                                     "not guaranteed"),
  [QUO_DURABILITY_IN_REGION] = N_ ("acknowledged writes survive the loss of a server, but not "
                                   "always of a region"),
  [QUO_DURABILITY_SURVIVES] = N_ ("acknowledged writes survive a failover"),
};

static const char *const availability_titles[] = {
  [QUO_AVAILABLE_WITH_ALL] = N_ ("unavailable on both sides"),
  [QUO_AVAILABLE_WITH_PRIMARY_QUORUM] = N_ ("available only on the primary's side, provided that "
                                            "enough synchronous replicas are reachable"),
  [QUO_AVAILABLE_WITH_MAJORITY] = N_ ("available on the majority side"),
  [QUO_AVAILABLE_WITH_PRIMARY] = N_ ("available where the primary is reachable"),
  [QUO_AVAILABLE_EVERYWHERE] = N_ ("available on both sides"),
};

static void
append (GString *list, const char *separator, const char *text)
{
  g_string_append_printf (list, "%s%s", list->len > 0 ? separator : "", text);
}

static char *
describe_models (QuoModelSet set)
{
  static const struct
  {
    QuoModel model;
    const char *title;
  } titles[] = {
    { QUO_MODEL_LINEARIZABLE, N_ ("linearizable") },
    { QUO_MODEL_SEQUENTIAL, N_ ("sequential") },
    { QUO_MODEL_CAUSAL, N_ ("causal") },
    { QUO_MODEL_READ_YOUR_WRITES, N_ ("read your writes") },
    { QUO_MODEL_MONOTONIC_READS, N_ ("monotonic reads") },
    { QUO_MODEL_BOUNDED_TIME, N_ ("bounded staleness") },
    { QUO_MODEL_EVENTUAL, N_ ("eventual") },
  };
  QuoModelSet strongest = quo_model_set_strongest (set);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (titles); i++)
    if (strongest & (1U << titles[i].model))
      append (text, ", ", _ (titles[i].title));

  return g_string_free (text, FALSE);
}

static char *
describe_missing_model (const QuoAdvice *self)
{
  const QuoGuarantees *gives = &self->recipe->gives;
  const char *name = self->database->name;
  g_autofree char *required = NULL;
  g_autofree char *given = NULL;

  if (gives->isolation < self->need.isolation)
    {
      if (gives->isolation == QUO_ISOLATES_UNSTATED)
        return g_strdup_printf (_ ("%s does not isolate multi-key transactions. If several values "
                                   "must change together, store them under one key."),
                                name);
      required = g_strdup (_ (isolation_titles[self->need.isolation]));
      given = g_strdup (_ (isolation_titles[gives->isolation]));
    }
  else if (self->need.single_key & ~gives->single_key)
    {
      required = describe_models (self->need.single_key);
      given = describe_models (gives->single_key);
      if (self->alternative != NULL)
        return g_strdup_printf (_ ("The model is weaker (required: %s; provided: %s)."), required,
                                given);
    }
  else
    return g_strdup_printf (_ ("%s provides this model only until a failover."), name);

  return g_strdup_printf (_ ("%s does not support this model (required: %s; closest: %s)."), name,
                          required, given);
}

/* What the missing isolation means in practice, or NULL. */
static const char *
describe_anomaly (const QuoAdvice *self)
{
  QuoIsolates given = self->recipe->gives.isolation;

  if (given >= self->need.isolation)
    return NULL;
  if (given == QUO_ISOLATES_SERIALIZABLE)
    return _ ("Invariants still hold, and single-key reads are not stale. However, transactions "
              "on different keys may appear in an order that differs from their real-time order.");
  if (given == QUO_ISOLATES_SNAPSHOT)
    return _ ("Transactions are atomic, but they preserve an invariant only if they lock or "
              "write every item that the invariant depends on.");

  return NULL;
}

/**
 * quo_advice_fit:
 * @self: advice
 *
 * Returns: how well the recipe meets the requirements, for grouping databases
 */
QuoFit
quo_advice_fit (const QuoAdvice *self)
{
  const QuoGuarantees *gives = &self->recipe->gives;
  gboolean has_transactions = gives->isolation >= QUO_ISOLATES_SNAPSHOT
                              && gives->durability >= QUO_DURABILITY_IN_REGION
                              && (gives->single_key & (1U << QUO_MODEL_LINEARIZABLE));

  if (self->lack == QUO_LACK_MODEL && (has_transactions || self->alternative != NULL))
    return QUO_FIT_WEAKER;
  if (self->lack & QUO_LACK_SAFETY)
    return QUO_FIT_UNSAFE;

  return self->lack == QUO_LACK_NOTHING ? QUO_FIT_FULL : QUO_FIT_CORRECT;
}

/**
 * quo_advice_sign:
 * @self: advice
 *
 * Returns: a symbol for quo_advice_fit()
 */
const char *
quo_advice_sign (const QuoAdvice *self)
{
  static const char *const signs[] = { "✓", "≈", "≈", "✗" };

  return signs[quo_advice_fit (self)];
}

static const char *
describe_stopped_writes (QuoAvailable availability, gboolean is_correct)
{
  if (availability == QUO_AVAILABLE_WITH_PRIMARY)
    return is_correct ? _ ("The consistency requirements are met, but clients that are "
                           "partitioned from the primary cannot write.")
                      : _ ("Clients that are partitioned from the primary cannot write.");
  if (availability == QUO_AVAILABLE_WITH_MAJORITY)
    return is_correct ? _ ("The consistency requirements are met, but the minority side of a "
                           "partition cannot write.")
                      : _ ("The minority side of a partition cannot write.");

  return is_correct ? _ ("The consistency requirements are met, but a partition stops writes on "
                         "one side or on both sides.")
                    : _ ("A partition stops writes on one side or on both sides.");
}

/**
 * quo_advice_verdict:
 * @self: advice
 *
 * Returns: (transfer full): whether the recipe meets the requirements, or what it costs
 */
char *
quo_advice_verdict (const QuoAdvice *self)
{
  QuoAvailable availability = self->recipe->gives.availability;
  GString *text;

  if (self->lack == QUO_LACK_NOTHING)
    return g_strdup (self->need.is_offline ? _ ("Meets the requirements if the device stores "
                                                "offline writes locally.")
                                           : _ ("Meets all requirements."));
  if (self->lack == QUO_LACK_WRITES)
    return g_strdup (describe_stopped_writes (availability, TRUE));

  text = g_string_new (NULL);
  if (self->alternative != NULL && !(self->lack & QUO_LACK_WRITES))
    append (text, " ", _ ("Both sides of a partition can write."));
  if (self->lack & QUO_LACK_MODEL)
    {
      g_autofree char *missing = describe_missing_model (self);
      const char *anomaly = describe_anomaly (self);

      append (text, " ", missing);
      if (anomaly != NULL)
        append (text, " ", anomaly);
    }
  if (self->lack & QUO_LACK_DURABILITY)
    append (text, " ", _ ("A failover can lose acknowledged writes."));
  if (self->lack & QUO_LACK_BOTH)
    append (text, " ", _ ("Concurrent updates can overwrite each other."));
  if (self->lack & QUO_LACK_WRITES)
    append (text, " ", describe_stopped_writes (availability, FALSE));

  return g_string_free (text, FALSE);
}

/**
 * quo_advice_describe_alternative:
 * @self: advice
 *
 * Returns: (transfer full) (nullable): the second choice and what it gives up, if there is one
 */
char *
quo_advice_describe_alternative (const QuoAdvice *self)
{
  if (self->alternative == NULL)
    return NULL;

  QuoAdvice other = quo_advice_alternative (self);
  g_autofree char *verdict = quo_advice_verdict (&other);

  /* Translators: the title of a recipe, and sentences on what it gives up. */
  return g_strdup_printf (_ ("Second choice: %s. %s"), quo_database_prose (other.recipe->summary),
                          verdict);
}

/**
 * quo_need_note:
 * @self: a requirement
 *
 * Returns: (nullable): what the application must provide with any database
 */
const char *
quo_need_note (const QuoNeed *self)
{
  return self->is_offline ? _ ("No database setting enables offline writes. The application must "
                               "queue them on the device and apply them when it reconnects.")
                          : NULL;
}

/**
 * quo_recipe_step_title:
 * @self: a recipe
 * @setting: one of its settings
 *
 * Returns: what the recipe uses @setting for, such as "Read"
 */
const char *
quo_recipe_step_title (const QuoRecipe *self, const QuoSetting *setting)
{
  if (setting == self->failover)
    return C_ ("recipe", "Replication setup");
  if (self->read == self->write)
    return C_ ("recipe", "Read and write");

  return setting == self->read ? C_ ("recipe", "Read") : C_ ("recipe", "Write");
}

/**
 * quo_recipe_code:
 * @self: a recipe
 *
 * Returns: (transfer full): the text to copy. Remarks become comments, and are left out if
 *   the language has none.
 */
char *
quo_recipe_code (const QuoRecipe *self)
{
  GString *code = g_string_new (NULL);

  for (guint i = 0; self->settings[i] != NULL; i++)
    {
      const QuoSetting *setting = self->settings[i];

      if (i > 0)
        g_string_append (code, "\n\n");
      if (setting->comment != NULL)
        {
          g_autofree char *line
            = g_strjoin (": ", quo_recipe_step_title (self, setting),
                         setting->remark != NULL ? quo_database_prose (setting->remark) : NULL,
                         NULL);

          g_string_append_printf (code, "%s %s\n", setting->comment,
                                  g_strdelimit (line, "\r\n", ' '));
        }
      g_string_append (code, setting->setting);
    }

  return g_string_free (code, FALSE);
}

/**
 * quo_recipe_join:
 * @self: a recipe
 * @offset: of a text in #QuoSetting, such as its cost
 *
 * Returns: (transfer full): that text of each setting, untranslated and without repetitions
 */
char *
quo_recipe_join (const QuoRecipe *self, glong offset)
{
  const char *seen[G_N_ELEMENTS (self->settings)] = { NULL };
  GString *all = g_string_new (NULL);

  for (guint i = 0; self->settings[i] != NULL; i++)
    {
      const char *text = G_STRUCT_MEMBER (const char *, self->settings[i], offset);

      if (!g_strv_contains (seen, text))
        append (all, g_str_has_suffix (all->str, ".") ? " " : "; ", text);
      seen[i] = text;
    }

  return g_string_free (all, FALSE);
}

/**
 * quo_recipe_sources:
 * @self: a recipe
 *
 * Returns: (transfer full): the sources of its settings, each once
 */
GStrv
quo_recipe_sources (const QuoRecipe *self)
{
  GPtrArray *sources = g_ptr_array_new ();

  for (guint i = 0; self->settings[i] != NULL; i++)
    for (const char *const *source = self->settings[i]->sources; *source != NULL; source++)
      if (!g_ptr_array_find_with_equal_func (sources, *source, g_str_equal, NULL))
        g_ptr_array_add (sources, g_strdup (*source));
  g_ptr_array_add (sources, NULL);

  return (GStrv) g_ptr_array_free (sources, FALSE);
}

/**
 * quo_verification_describe:
 * @self: of a recipe or a setting
 *
 * Returns: (transfer full): which server accepted the code, or which version the code needs
 */
char *
quo_verification_describe (const QuoVerification *self)
{
  if (self->verified != NULL)
    /* Translators: a database and its version, as in “PostgreSQL 15.18”. */
    return g_strdup_printf (_ ("Accepted by %s %s. This shows that the code is valid, but does "
                               "not prove the guarantees."),
                            self->server, self->verified);
  if (self->needs != NULL)
    /* Translators: a database and its version, as in “Redis 7.2”. */
    return g_strdup_printf (_ ("The code requires %s %s or later, and has not been verified on "
                               "such a server."),
                            self->server, self->needs);

  return g_strdup (_ ("The code has not been verified on a real server."));
}

static void
clear_fact (gpointer fact)
{
  g_free (((QuoAdviceFact *) fact)->text);
}

/* Takes @text. */
static void
add_fact (GArray *facts, const char *name, char *text)
{
  QuoAdviceFact fact;

  fact.name = name;
  fact.text = text;
  g_array_append_val (facts, fact);
}

/* Starts a list with the guarantees that are stated, apart from availability. */
static GArray *
list_guarantees (const QuoGuarantees *gives, gboolean is_lost_in_failover)
{
  GArray *facts = g_array_new (FALSE, FALSE, sizeof (QuoAdviceFact));
  g_autofree char *models = describe_models (gives->single_key);
  const char *isolation = _ (isolation_titles[gives->isolation]);

  g_array_set_clear_func (facts, clear_fact);
  if (is_lost_in_failover && gives->single_key != quo_model_set_implied (QUO_MODEL_EVENTUAL))
    add_fact (facts, _ ("Single key"), g_strdup_printf (_ ("%s, until a failover"), models));
  else if (gives->single_key != 0)
    add_fact (facts, _ ("Single key"), g_steal_pointer (&models));
  if (gives->isolation != QUO_ISOLATES_UNSTATED)
    add_fact (facts, _ ("Isolation"),
              is_lost_in_failover ? g_strdup_printf (_ ("%s, until a failover"), isolation)
                                  : g_strdup (isolation));
  if (gives->durability != QUO_DURABILITY_UNSTATED)
    add_fact (facts, _ ("Durability"), g_strdup (_ (durability_titles[gives->durability])));

  return facts;
}

/* Adds a text of each setting under the name of its step: @names has those of reading, writing,
 * both, and the replication setup. */
static void
add_step_facts (GArray *facts, const QuoRecipe *self, glong offset, const char *const *names)
{
  const char *read = G_STRUCT_MEMBER (const char *, self->read, offset);
  const char *write = G_STRUCT_MEMBER (const char *, self->write, offset);
  gboolean is_shared = g_str_equal (read, write);

  add_fact (facts, _ (names[is_shared ? 2 : 0]), g_strdup (quo_database_prose (read)));
  if (!is_shared)
    add_fact (facts, _ (names[1]), g_strdup (quo_database_prose (write)));
  if (self->failover != NULL)
    add_fact (facts, _ (names[3]),
              g_strdup (quo_database_prose (G_STRUCT_MEMBER (char *, self->failover, offset))));
}

/**
 * quo_recipe_facts:
 * @self: a recipe
 *
 * Returns: (transfer full) (element-type QuoAdviceFact): its guarantees, cost and caveats
 */
GArray *
quo_recipe_facts (const QuoRecipe *self)
{
  static const char *const costs[]
    = { N_ ("Read cost"), N_ ("Write cost"), N_ ("Cost"), N_ ("Replication cost") };
  static const char *const caveats[]
    = { N_ ("Read caveats"), N_ ("Write caveats"), N_ ("Caveats"), N_ ("Replication caveats") };
  GArray *facts = list_guarantees (&self->gives, self->gives.durability < QUO_DURABILITY_IN_REGION);
  QuoAvailable writes = self->gives.availability;
  QuoAvailable reads = self->read == self->write ? writes : self->read->gives.availability;

  add_fact (facts, _ ("During a partition"),
            reads == writes
              ? g_strdup (_ (availability_titles[writes]))
              : g_strdup_printf (_ ("reads: %s; writes: %s"), _ (availability_titles[reads]),
                                 _ (availability_titles[writes])));
  add_step_facts (facts, self, G_STRUCT_OFFSET (QuoSetting, cost), costs);
  add_step_facts (facts, self, G_STRUCT_OFFSET (QuoSetting, caveat), caveats);
  add_fact (facts, _ ("Version"), quo_recipe_join (self, G_STRUCT_OFFSET (QuoSetting, version)));
  add_fact (facts, _ ("Verification"), quo_verification_describe (&self->verification));

  return facts;
}

/**
 * quo_setting_facts:
 * @self: a setting
 *
 * Returns: (transfer full) (element-type QuoAdviceFact): its scope, guarantees, cost and
 *   caveats
 */
GArray *
quo_setting_facts (const QuoSetting *self)
{
  static const char *const operations[] = { N_ ("reads"), N_ ("writes"), N_ ("transactions") };
  GArray *facts = list_guarantees (&self->gives, FALSE);
  GString *covered = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (operations); i++)
    if (self->covers & (1U << i))
      append (covered, ", ", _ (operations[i]));
  g_array_prepend_vals (facts, &(QuoAdviceFact){ _ ("Covers"), g_string_free (covered, FALSE) }, 1);
  if (self->gives.availability != QUO_AVAILABLE_UNSTATED)
    add_fact (facts, _ ("During a partition"),
              g_strdup (_ (availability_titles[self->gives.availability])));
  add_fact (facts, _ ("Default"), g_strdup (quo_database_prose (self->by_default)));
  add_fact (facts, _ ("Cost"), g_strdup (quo_database_prose (self->cost)));
  add_fact (facts, _ ("Caveats"), g_strdup (quo_database_prose (self->caveat)));
  add_fact (facts, _ ("Version"), g_strdup (self->version));
  add_fact (facts, _ ("Verification"), quo_verification_describe (&self->verification));

  return facts;
}
