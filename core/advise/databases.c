/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/databases.h"

#include "advise/reading-private.h"
#include "base/error.h"
#include "base/gettext.h"
#include "base/suggest.h"
#include "json/members.h"
#include "json/scan.h"

#include <string.h>

const char * const quo_covers_ids[] = { "reads", "writes", "transactions", NULL };

const char * const quo_isolates_ids[] = {
  "none", "read-uncommitted", "read-committed", "snapshot-isolation", "serializable",
  "strict-serializable", NULL
};

const char * const quo_durability_ids[] = {
  "unstated", "may-be-lost", "best-effort", "survives-in-region", "survives-failover", NULL
};

const char * const quo_available_ids[] = {
  "unstated", "all-replicas", "primary-and-quorum", "majority", "primary", "every-side", NULL
};

static const char * const single_key_ids[] = {
  "linearizable", "sequential", "causal", "read-your-writes", "monotonic-reads",
  "bounded-staleness", "eventual", NULL
};

static const QuoModel single_key_models[] = {
  QUO_MODEL_LINEARIZABLE, QUO_MODEL_SEQUENTIAL, QUO_MODEL_CAUSAL, QUO_MODEL_READ_YOUR_WRITES,
  QUO_MODEL_MONOTONIC_READS, QUO_MODEL_BOUNDED_TIME, QUO_MODEL_EVENTUAL
};

static const char * const languages[] = {
  "sql", "cql", "javascript", "java", "python", "shell", "properties", "hcl",
  "postgresql.conf", "redis.conf", "redis-cli", "zkcli", "uri", NULL
};

static const char * const comments[] = {
  "--", "--", "//", "//", "#", "#", "#", "#", "#", "#", NULL, NULL, NULL
};

G_STATIC_ASSERT (G_N_ELEMENTS (single_key_models) + 1 == G_N_ELEMENTS (single_key_ids));
G_STATIC_ASSERT (G_N_ELEMENTS (comments) + 1 == G_N_ELEMENTS (languages));
G_STATIC_ASSERT (QUO_N_MODELS <= 32);

struct _QuoDatabases
{
  QuoJson *root; /* holds all texts */
  GArray  *databases;
};

static const QuoFileKey root_keys[] = {
  { "quorate-databases", QUO_JSON_NUMBER, TRUE },
  { "values", QUO_JSON_OBJECT, TRUE },
  { "databases", QUO_JSON_ARRAY, TRUE },
};

static const QuoFileKey database_keys[] = {
  { "id", QUO_JSON_STRING, TRUE },
  { "name", QUO_JSON_STRING, TRUE },
  { "advice", QUO_JSON_STRING, TRUE },
  { "on-failover", QUO_JSON_STRING, TRUE },
  { "settings", QUO_JSON_ARRAY, TRUE },
  { "recipes", QUO_JSON_ARRAY, TRUE },
  { "review", QUO_JSON_OBJECT, FALSE },
};

static const QuoFileKey recipe_keys[] = {
  { "id", QUO_JSON_STRING, TRUE },
  { "summary", QUO_JSON_STRING, TRUE },
  { "example", QUO_JSON_STRING, FALSE },
  { "read", QUO_JSON_STRING, TRUE },
  { "write", QUO_JSON_STRING, TRUE },
  { "failover", QUO_JSON_STRING, FALSE },
  { "simulation", QUO_JSON_OBJECT, FALSE },
  { "experiments", QUO_JSON_ARRAY, FALSE },
};

static const QuoFileKey setting_keys[] = {
  { "id", QUO_JSON_STRING, TRUE },
  { "language", QUO_JSON_STRING, TRUE },
  { "setting", QUO_JSON_STRING, TRUE },
  { "remark", QUO_JSON_STRING, FALSE },
  { "version", QUO_JSON_STRING, TRUE },
  { "verified", QUO_JSON_STRING, FALSE },
  { "needs", QUO_JSON_STRING, FALSE },
  { "experiments", QUO_JSON_ARRAY, FALSE },
  { "covers", QUO_JSON_ARRAY, TRUE },
  { "single-key", QUO_JSON_ARRAY, FALSE },
  { "isolation", QUO_JSON_STRING, FALSE },
  { "durability", QUO_JSON_STRING, FALSE },
  { "availability", QUO_JSON_STRING, FALSE },
  { "keeps-both", QUO_JSON_BOOL, FALSE },
  { "allowed", QUO_JSON_STRING, FALSE },
  { "uses", QUO_JSON_OBJECT, FALSE },
  { "default", QUO_JSON_STRING, TRUE },
  { "is-default", QUO_JSON_BOOL, FALSE },
  { "cost", QUO_JSON_STRING, TRUE },
  { "caveat", QUO_JSON_STRING, TRUE },
  { "title", QUO_JSON_STRING, TRUE },
  { "sources", QUO_JSON_ARRAY, TRUE },
};

/* Checks that the database accepts each value that a setting uses, and that the
 * setting's text has it. */
static gboolean
check_uses (const QuoReading *reading,
            const QuoJson    *values,
            const QuoJson    *setting)
{
  const QuoJson *uses = quo_json_get (setting, "uses");

  for (guint i = 0; uses != NULL && i < quo_json_length (uses); i++)
    {
      const QuoJson *used = quo_json_nth (uses, i);
      const QuoJson *set = quo_json_get (values, quo_json_key (uses, i));
      g_autoptr (GPtrArray) words = g_ptr_array_new ();

      if (set == NULL)
        return quo_reading_fail (reading, used, _("unknown value set “%s”"),
                                 quo_json_key (uses, i));
      for (guint j = 0; j < quo_json_length (set); j++)
        g_ptr_array_add (words, (gpointer) quo_json_text (quo_json_nth (set, j)));
      g_ptr_array_add (words, NULL);
      if (quo_reading_word (reading, used, _("a valid value for this setting"),
                            (const char * const *) words->pdata) < 0)
        return FALSE;
      if (strstr (quo_json_get_text (setting, "setting"), quo_json_text (used)) == NULL
          && (quo_json_get (setting, "remark") == NULL
              || strstr (quo_json_get_text (setting, "remark"),
                         quo_json_text (used)) == NULL))
        return quo_reading_fail (reading, used, _("the setting does not contain “%s”"),
                                 quo_json_text (used));
    }

  return TRUE;
}

/**
 * quo_model_set_implied:
 * @model: a single-key model
 *
 * Returns: @model and the models that it implies. Eventual consistency is always among
 *   them, because the replicas of every listed database converge.
 */
QuoModelSet
quo_model_set_implied (QuoModel model)
{
  QuoModelSet set = 1u << QUO_MODEL_EVENTUAL;

  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_implies (model, (QuoModel) i))
      set |= 1u << i;

  return set;
}

/* Returns the index of an optional member in @ids, 0 if it is absent, or -1 on error. */
static int
read_grade (const QuoReading   *reading,
            const QuoJson      *value,
            const char * const *ids)
{
  return value != NULL ? quo_reading_word (reading, value, _("a guarantee"), ids) : 0;
}

static gboolean
read_guarantees (const QuoReading *reading,
                 const QuoJson    *object,
                 QuoSetting       *setting)
{
  const QuoJson *covers = quo_json_get (object, "covers");
  const QuoJson *models = quo_json_get (object, "single-key");
  QuoGuarantees *gives = &setting->gives;
  int nth;

  for (guint i = 0; i < quo_json_length (covers); i++)
    {
      nth = quo_reading_word (reading, quo_json_nth (covers, i), _("a kind of operation"),
                              quo_covers_ids);
      if (nth < 0)
        return FALSE;
      setting->covers |= 1u << nth;
    }
  for (guint i = 0; models != NULL && i < quo_json_length (models); i++)
    {
      if ((nth = read_grade (reading, quo_json_nth (models, i), single_key_ids)) < 0)
        return FALSE;
      gives->single_key |= quo_model_set_implied (single_key_models[nth]);
    }
  if ((nth = read_grade (reading, quo_json_get (object, "isolation"), quo_isolates_ids)) < 0)
    return FALSE;
  gives->isolation = (QuoIsolates) nth;
  if ((nth = read_grade (reading, quo_json_get (object, "durability"), quo_durability_ids)) < 0)
    return FALSE;
  gives->durability = (QuoDurability) nth;
  if ((nth = read_grade (reading, quo_json_get (object, "availability"), quo_available_ids)) < 0)
    return FALSE;
  gives->availability = (QuoAvailable) nth;
  /* Snapshot isolation aborts one of two conflicting updates instead of losing it. */
  gives->keeps_both = quo_json_truth (quo_json_get (object, "keeps-both"))
                      || gives->isolation >= QUO_ISOLATES_SNAPSHOT;

  return TRUE;
}

/* Reads an optional list of strings into a new array that borrows them and ends with NULL. */
static gboolean
read_texts (const QuoReading    *reading,
            const QuoJson       *list,
            const char * const **ret_texts)
{
  guint n = list != NULL ? quo_json_length (list) : 0;
  const char **texts;

  if (list != NULL && !quo_reading_texts (reading, list))
    return FALSE;
  texts = g_new0 (const char *, n + 1);
  for (guint i = 0; i < n; i++)
    texts[i] = quo_json_text (quo_json_nth (list, i));
  *ret_texts = texts;

  return TRUE;
}

static gboolean
read_default (const QuoReading *reading,
              const QuoJson    *object,
              QuoSetting       *setting)
{
  const QuoJson *flag = quo_json_get (object, "is-default");
  gboolean is_yes = g_str_equal (setting->by_default, "yes");

  if ((flag == NULL) != (is_yes || g_str_equal (setting->by_default, "no")))
    return quo_reading_fail (reading, quo_json_get (object, "default"),
                             _("expected either “yes” or “no”, or another text together with "
                               "“is-default”"));
  setting->is_default = flag != NULL ? quo_json_truth (flag) : is_yes;

  return TRUE;
}

static gboolean
read_setting (const QuoReading *reading,
              const QuoJson    *values,
              const QuoJson    *object,
              const char       *server,
              QuoSetting       *setting)
{
  int language;

  if (!quo_reading_object (reading, object, setting_keys,
                           G_N_ELEMENTS (setting_keys))
      || !check_uses (reading, values, object))
    return FALSE;
  for (guint i = 0; i < quo_json_length (object); i++)
    if (g_strcmp0 (quo_json_text (quo_json_nth (object, i)), "") == 0)
      return quo_reading_fail (reading, quo_json_nth (object, i),
                               _("expected a non-empty string"));
  language = quo_reading_word (reading, quo_json_get (object, "language"), _("a language"),
                               languages);
  if (language < 0)
    return FALSE;
  if (quo_json_get (object, "verified") != NULL && quo_json_get (object, "needs") != NULL)
    return quo_reading_fail (reading, quo_json_get (object, "needs"),
                             _("a setting cannot have both “verified” and “needs”"));

  *setting = (QuoSetting) {
    .id = quo_json_get_text (object, "id"),
    .language = languages[language],
    .comment = comments[language],
    .setting = quo_json_get_text (object, "setting"),
    .remark = quo_json_get_text (object, "remark"),
    .version = quo_json_get_text (object, "version"),
    .by_default = quo_json_get_text (object, "default"),
    .cost = quo_json_get_text (object, "cost"),
    .caveat = quo_json_get_text (object, "caveat"),
    .title = quo_json_get_text (object, "title"),
    .verification = {
      server, quo_json_get_text (object, "verified"), quo_json_get_text (object, "needs")
    },
  };

  return read_texts (reading, quo_json_get (object, "sources"), &setting->sources)
         && read_texts (reading, quo_json_get (object, "experiments"), &setting->experiments)
         && read_default (reading, object, setting)
         && read_guarantees (reading, object, setting);
}

/* Finds the setting that a step of a recipe names, which must cover @operations. */
static const QuoSetting *
read_step (const QuoReading  *reading,
           const QuoJson     *name,
           const QuoDatabase *database,
           QuoCovers          operations)
{
  g_autofree const char **ids = g_new0 (const char *, database->n_settings + 1);
  int nth;

  for (guint i = 0; i < database->n_settings; i++)
    ids[i] = database->settings[i].id;
  nth = quo_reading_word (reading, name, _("a setting of this database"), ids);
  if (nth < 0)
    return NULL;
  if (!(database->settings[nth].covers & operations))
    {
      quo_reading_fail (reading, name, _("the setting “%s” does not cover these operations"),
                        ids[nth]);
      return NULL;
    }

  return &database->settings[nth];
}

/* Of two grades, where 0 is unstated. */
#define WEAKER(a, b) ((a) == 0 ? (b) : (b) == 0 ? (a) : MIN (a, b))

/* A recipe is as weak as its weakest setting, so it cannot claim more than they do. */
static void
combine (QuoRecipe *recipe)
{
  const QuoGuarantees *read = &recipe->read->gives, *write = &recipe->write->gives;
  QuoGuarantees failover = { 0 };
  guint n = 0;

  recipe->settings[n++] = recipe->read;
  if (recipe->write != recipe->read)
    recipe->settings[n++] = recipe->write;
  if (recipe->failover != NULL)
    {
      recipe->settings[n] = recipe->failover;
      failover = recipe->failover->gives;
    }
  recipe->gives = (QuoGuarantees) {
    .single_key = read->single_key,
    .isolation = MIN (read->isolation, write->isolation),
    .durability = WEAKER (write->durability, failover.durability),
    .availability = WEAKER (write->availability, failover.availability),
    .keeps_both = write->keeps_both,
  };
  for (guint i = 1; recipe->settings[i] != NULL; i++)
    if (recipe->settings[i]->gives.single_key != 0)
      recipe->gives.single_key &= recipe->settings[i]->gives.single_key;
}

/* Compares versions such as "7.2" and "7.10" by their numbers. */
static gboolean
is_later (const char *version,
          const char *other)
{
  char *rest, *other_rest;
  guint64 number = g_ascii_strtoull (version, &rest, 10);
  guint64 other_number = g_ascii_strtoull (other, &other_rest, 10);

  if (number != other_number)
    return number > other_number;

  return *rest == '.' && (*other_rest != '.' || is_later (rest + 1, other_rest + 1));
}

static QuoVerification
combine_verifications (const QuoSetting * const *settings)
{
  QuoVerification all = settings[0]->verification;

  for (guint i = 1; settings[i] != NULL; i++)
    {
      const QuoVerification *next = &settings[i]->verification;

      if (g_strcmp0 (all.verified, next->verified) != 0)
        all.verified = NULL;
      if (next->needs != NULL && (all.needs == NULL || is_later (next->needs, all.needs)))
        all.needs = next->needs;
    }

  return all;
}

static gboolean
read_recipe (const QuoReading  *reading,
             const QuoJson     *object,
             const QuoDatabase *database,
             QuoRecipe         *recipe)
{
  static const char * const examples[] = { "collection", "transfer", NULL };
  const QuoJson *failover, *example;

  if (!quo_reading_object (reading, object, recipe_keys, G_N_ELEMENTS (recipe_keys))
      || !read_texts (reading, quo_json_get (object, "experiments"), &recipe->experiments))
    return FALSE;

  if ((example = quo_json_get (object, "example")) != NULL)
    {
      int nth = quo_reading_word (reading, example, _("a kind of data"), examples);

      if (nth < 0)
        return FALSE;
      recipe->example = (QuoExample) (nth + 1);
    }
  recipe->id = quo_json_get_text (object, "id");
  recipe->summary = quo_json_get_text (object, "summary");
  recipe->simulation = quo_json_get (object, "simulation");
  recipe->read = read_step (reading, quo_json_get (object, "read"), database, QUO_COVERS_READS);
  if (recipe->read == NULL)
    return FALSE;
  recipe->write = read_step (reading, quo_json_get (object, "write"), database,
                             QUO_COVERS_WRITES);
  if (recipe->write == NULL)
    return FALSE;
  failover = quo_json_get (object, "failover");
  if (failover != NULL
      && (recipe->failover = read_step (reading, failover, database, QUO_COVERS_WRITES)) == NULL)
    return FALSE;

  combine (recipe);
  recipe->verification = combine_verifications (recipe->settings);
  for (guint i = 1; recipe->settings[i] != NULL; i++)
    if (recipe->settings[i]->language != recipe->read->language)
      return quo_reading_fail (reading, object,
                               _("all settings of a recipe must have the same value for "
                                 "“language”"));
  if (recipe->gives.single_key == 0 || recipe->gives.durability == QUO_DURABILITY_UNSTATED
      || recipe->gives.availability == QUO_AVAILABLE_UNSTATED
      || recipe->read->gives.availability == QUO_AVAILABLE_UNSTATED)
    return quo_reading_fail (reading, object,
                             _("this recipe is incomplete: its settings must specify "
                               "“single-key”, “durability” and “availability”"));

  return TRUE;
}

static gboolean
read_database (const QuoReading *reading,
               const QuoJson    *values,
               const QuoJson    *object,
               QuoDatabase      *database)
{
  const QuoJson *rows, *combinations;
  QuoSetting *settings;
  QuoRecipe *recipes;

  if (!quo_reading_object (reading, object, database_keys,
                           G_N_ELEMENTS (database_keys)))
    return FALSE;

  rows = quo_json_get (object, "settings");
  combinations = quo_json_get (object, "recipes");
  if (quo_json_length (rows) == 0 || quo_json_length (combinations) == 0)
    return quo_reading_fail (reading, quo_json_length (rows) == 0 ? rows : combinations,
                             _("expected a non-empty list"));
  settings = g_new0 (QuoSetting, quo_json_length (rows));
  recipes = g_new0 (QuoRecipe, quo_json_length (combinations));
  *database = (QuoDatabase) {
    quo_json_get_text (object, "id"), quo_json_get_text (object, "name"),
    quo_json_get_text (object, "advice"), quo_json_get_text (object, "on-failover"),
    quo_json_length (rows), settings, quo_json_length (combinations), recipes
  };
  for (guint i = 0; i < database->n_settings; i++)
    if (!read_setting (reading, values, quo_json_nth (rows, i), database->name, &settings[i]))
      return FALSE;
  for (guint i = 0; i < database->n_recipes; i++)
    if (!read_recipe (reading, quo_json_nth (combinations, i), database, &recipes[i]))
      return FALSE;

  return TRUE;
}

static gboolean
read_root (QuoDatabases     *self,
           const QuoReading *reading)
{
  const QuoJson *values, *databases;

  if (!quo_reading_object (reading, self->root, root_keys, G_N_ELEMENTS (root_keys)))
    return FALSE;

  values = quo_json_get (self->root, "values");
  for (guint i = 0; i < quo_json_length (values); i++)
    if (!quo_reading_texts (reading, quo_json_nth (values, i)))
      return FALSE;

  databases = quo_json_get (self->root, "databases");
  for (guint i = 0; i < quo_json_length (databases); i++)
    {
      QuoDatabase database = { 0 };
      gboolean is_read = read_database (reading, values, quo_json_nth (databases, i),
                                        &database);

      if (database.settings != NULL)
        g_array_append_val (self->databases, database);
      if (!is_read)
        return FALSE;
    }

  return TRUE;
}

/**
 * quo_databases_new_from_file:
 * @path: a file
 * @error: return location
 *
 * Returns: (transfer full) (nullable): the table, or %NULL when something in it is
 *   wrong: a key or word that is unknown, a row without a source, a value that the
 *   database would refuse
 */
QuoDatabases *
quo_databases_new_from_file (const char  *path,
                             GError     **error)
{
  QuoJson *root = quo_json_scan_file (path, error);

  if (root == NULL)
    return NULL;

  g_autoptr (QuoDatabases) self = g_new0 (QuoDatabases, 1);

  self->root = root;
  self->databases = g_array_new (FALSE, FALSE, sizeof (QuoDatabase));
  if (!read_root (self, &(QuoReading) { path, root, error }))
    return NULL;

  return g_steal_pointer (&self);
}

void
quo_databases_free (QuoDatabases *self)
{
  for (guint i = 0; i < self->databases->len; i++)
    {
      QuoDatabase *database = &g_array_index (self->databases, QuoDatabase, i);

      for (guint j = 0; j < database->n_settings; j++)
        {
          g_free ((gpointer) database->settings[j].sources);
          g_free ((gpointer) database->settings[j].experiments);
        }
      for (guint j = 0; j < database->n_recipes; j++)
        g_free ((gpointer) database->recipes[j].experiments);
      g_free ((gpointer) database->settings);
      g_free ((gpointer) database->recipes);
    }
  g_array_unref (self->databases);
  quo_json_unref (self->root);
  g_free (self);
}

guint
quo_databases_n (const QuoDatabases *self)
{
  return self->databases->len;
}

const QuoDatabase *
quo_databases_nth (const QuoDatabases *self,
                   guint               nth)
{
  g_return_val_if_fail (nth < self->databases->len, NULL);

  return &g_array_index (self->databases, QuoDatabase, nth);
}

/**
 * quo_databases_find:
 * @self: the table
 * @id: a database's id
 * @error: return location
 *
 * Returns: (transfer none) (nullable): the database, or %NULL when it is not in the
 *   table
 */
const QuoDatabase *
quo_databases_find (const QuoDatabases  *self,
                    const char          *id,
                    GError             **error)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autofree char *quoted = quo_quote_value (id);
  g_autofree char *all = NULL;
  const char *guess;

  for (guint i = 0; i < self->databases->len; i++)
    {
      const QuoDatabase *database = quo_databases_nth (self, i);

      if (g_ascii_strcasecmp (database->id, id) == 0)
        return database;
      g_ptr_array_add (ids, (gpointer) database->id);
    }
  g_ptr_array_add (ids, NULL);
  all = g_strjoinv (", ", (char **) ids->pdata);
  guess = quo_suggest_name (id, (const char * const *) ids->pdata);
  if (guess != NULL)
    g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                 _("unknown database %s; did you mean “%s”?"), quoted, guess);
  else
    g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                 _("unknown database %s; known databases: %s"), quoted, all);

  return NULL;
}

/**
 * quo_database_prose:
 * @text: prose from the table, such as a remark or a caveat
 *
 * Returns: (transfer none): it in the person's language; @text itself without a translation
 */
const char *
quo_database_prose (const char *text)
{
  g_return_val_if_fail (text != NULL, NULL);

  return *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "database", text) : text;
}
