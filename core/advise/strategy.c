/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/strategy.h"

#include "advise/reading-private.h"
#include "base/file.h"
#include "base/gettext.h"
#include "json/members.h"
#include "json/print.h"
#include "json/scan.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define STRATEGY_VERSION 1

struct _QuoStrategy
{
  gatomicrefcount ref_count;
  char           *title;
  char           *summary;
  char           *database; /* its id, or NULL */
  GArray         *kinds; /* QuoDataKind, which owns its texts here */
};

static const QuoFileKey root_keys[] = {
  { "quorate-strategy", QUO_JSON_NUMBER, TRUE },
  { "title", QUO_JSON_STRING, TRUE },
  { "summary", QUO_JSON_STRING, FALSE },
  { "database", QUO_JSON_STRING, FALSE },
  { "data", QUO_JSON_ARRAY, TRUE },
};

static const QuoFileKey kind_keys[] = {
  { "name", QUO_JSON_STRING, TRUE },
  { "aliases", QUO_JSON_ARRAY, FALSE },
  { "why", QUO_JSON_STRING, FALSE },
  { "needs", QUO_JSON_ARRAY, FALSE },
  { "model", QUO_JSON_STRING, FALSE },
  { "database", QUO_JSON_STRING, FALSE },
};

static void
clear_kind (gpointer data)
{
  QuoDataKind *kind = data;

  g_free ((char *) kind->name);
  g_strfreev (kind->aliases);
  g_free ((char *) kind->why);
  g_free ((char *) kind->database);
}

/* Undecided data gets the strongest model that its answers allow, because high latency is easier
 * to notice than incorrect data. */
static void
decide (QuoDataKind *kind)
{
  QuoAnswers all = quo_answers_complete (&kind->answers);

  kind->is_decided = quo_guide_next (&kind->answers).is_end;
  kind->end = (QuoEnd) quo_guide_next (&all).end;
}

/* Copies the texts. */
static void
add_kind (QuoStrategy       *self,
          guint              nth,
          const QuoDataKind *other)
{
  QuoDataKind kind = {
    .name = g_strdup (other->name), .why = g_strdup (other->why),
    .aliases = g_strdupv (other->aliases),
    .database = g_strdup (other->database), .answers = other->answers, .meaning = other->meaning
  };

  decide (&kind);
  g_array_insert_val (self->kinds, nth, kind);
}

/**
 * quo_strategy_new:
 * @title: UTF-8
 * @summary: (nullable): UTF-8
 *
 * Returns: (transfer full): a strategy without any data
 */
QuoStrategy *
quo_strategy_new (const char *title,
                  const char *summary)
{
  QuoStrategy *self = g_new0 (QuoStrategy, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->title = g_strdup (title);
  self->summary = g_strdup (summary != NULL ? summary : "");
  self->kinds = g_array_new (FALSE, FALSE, sizeof (QuoDataKind));
  g_array_set_clear_func (self->kinds, clear_kind);

  return self;
}

static gboolean
read_needs (const QuoReading *reading,
            const QuoJson    *needs,
            QuoAnswers       *answers)
{
  for (guint i = 0; i < quo_json_length (needs); i++)
    {
      const QuoJson *need = quo_json_nth (needs, i);
      QuoAnswers before = *answers;
      g_autoptr (GError) error = NULL;

      if (!quo_reading_kind (reading, need, QUO_JSON_STRING))
        return FALSE;
      if (!quo_answers_add (answers, quo_json_text (need), &error))
        return quo_reading_fail (reading, need, "%s", error->message);
      for (guint q = 0; q < QUO_N_QUESTIONS; q++)
        if (before.answers[q] != QUO_GUIDE_NO_ANSWER
            && before.answers[q] != answers->answers[q])
          return quo_reading_fail (reading, need,
                                   _("“%s” and “%s” answer the same question"),
                                   quo_question_spec ((QuoQuestion) q)->answers
                                     [before.answers[q]].name,
                                   quo_json_text (need));
    }

  return TRUE;
}

static gboolean
read_model (const QuoReading *reading,
            const QuoJson    *model,
            gboolean          has_needs,
            QuoAnswers       *answers)
{
  const char *ids[QUO_N_ENDS + 1] = { NULL };
  QuoGuideStep step = quo_guide_next (answers);
  int end = quo_end_find (quo_json_text (model));

  for (guint i = 0; i < QUO_N_ENDS; i++)
    ids[i] = quo_end_spec ((QuoEnd) i)->id;
  if (end < 0)
    end = quo_reading_word (reading, model, _("a model that the guide can recommend"), ids);
  if (end < 0)
    return FALSE;
  if (step.end == QUO_END_STRICT_SERIALIZABLE && g_str_equal (quo_json_text (model), "strong"))
    end = step.end;
  if (has_needs && step.is_end && step.end != end)
    return quo_reading_fail (reading, model, _("the requirements imply the model “%s”, not “%s”"),
                             quo_end_spec ((QuoEnd) step.end)->id, ids[end]);
  if (!has_needs)
    quo_answers_for_end (answers, (QuoEnd) end);
  else if (!step.is_end)
    return quo_reading_fail (reading, model,
                             _("the requirements do not answer the question “%s”"),
                             _(quo_question_spec ((QuoQuestion) step.question)->title));

  return TRUE;
}

static gboolean
read_aliases (const QuoReading   *reading,
              const QuoJson      *list,
              char             ***ret_aliases)
{
  *ret_aliases = g_new0 (char *, quo_json_length (list) + 1);
  for (guint i = 0; i < quo_json_length (list); i++)
    {
      if (!quo_reading_kind (reading, quo_json_nth (list, i), QUO_JSON_STRING))
        return FALSE;
      (*ret_aliases)[i] = g_strdup (quo_json_text (quo_json_nth (list, i)));
    }

  return TRUE;
}

static gboolean
read_kind (QuoStrategy      *self,
           const QuoReading *reading,
           const QuoJson    *object)
{
  g_auto (GStrv) aliases = NULL;
  const QuoJson *needs, *model;
  const QuoModelWord *word;
  const char *name;
  QuoAnswers answers;

  quo_answers_init (&answers);
  if (!quo_reading_object (reading, object, kind_keys, G_N_ELEMENTS (kind_keys)))
    return FALSE;
  name = quo_json_get_text (object, "name");
  for (guint i = 0; i < self->kinds->len; i++)
    if (strcmp (quo_strategy_kind (self, i)->name, name) == 0)
      return quo_reading_fail (reading, quo_json_get (object, "name"),
                               _("duplicate name “%s”"), name);

  if (quo_json_get (object, "aliases") != NULL
      && !read_aliases (reading, quo_json_get (object, "aliases"), &aliases))
    return FALSE;
  needs = quo_json_get (object, "needs");
  model = quo_json_get (object, "model");
  if (needs != NULL && !read_needs (reading, needs, &answers))
    return FALSE;
  if (model != NULL && !read_model (reading, model, needs != NULL, &answers))
    return FALSE;
  word = model != NULL ? quo_model_word_find (quo_json_text (model)) : NULL;
  if (word != NULL && g_str_equal (word->word, quo_end_spec (word->end)->id))
    word = NULL;
  add_kind (self, self->kinds->len,
            &(QuoDataKind) {
              .name = name, .aliases = aliases, .why = quo_json_get_text (object, "why"),
              .database = quo_json_get_text (object, "database"),
              .answers = answers, .meaning = word != NULL ? word->meaning : NULL });

  return TRUE;
}

static QuoStrategy *
read_strategy (const char  *name,
               QuoJson     *root,
               GError     **error)
{
  QuoReading reading = { name, root, error };
  g_autoptr (QuoStrategy) self = NULL;
  const QuoJson *version = quo_json_get (root, "quorate-strategy");
  const QuoJson *data;
  gint64 number = 0;

  /* This comes first, because a newer format may have any keys. */
  if (quo_json_double (version) > STRATEGY_VERSION)
    {
      quo_reading_fail (&reading, version,
                        _("strategy format %.20s needs a newer version of Quorate; this "
                          "version reads format %d"), quo_json_text (version), STRATEGY_VERSION);
      return NULL;
    }
  if (!quo_reading_object (&reading, root, root_keys, G_N_ELEMENTS (root_keys)))
    return NULL;
  if (!quo_json_int (version, &number) || number != STRATEGY_VERSION)
    {
      quo_reading_fail (&reading, version, _("expected version %d, found %s"),
                        STRATEGY_VERSION, quo_json_text (version));
      return NULL;
    }

  self = quo_strategy_new (quo_json_get_text (root, "title"),
                           quo_json_get_text (root, "summary"));
  self->database = g_strdup (quo_json_get_text (root, "database"));
  data = quo_json_get (root, "data");
  for (guint i = 0; i < quo_json_length (data); i++)
    if (!read_kind (self, &reading, quo_json_nth (data, i)))
      return NULL;

  return g_steal_pointer (&self);
}

/**
 * quo_strategy_new_from_data:
 * @name: of the file, for messages
 * @data: JSON
 * @length: bytes
 * @error: return location
 *
 * Returns: (transfer full) (nullable): the strategy; the error has the place of what
 *   is wrong
 */
QuoStrategy *
quo_strategy_new_from_data (const char  *name,
                            const char  *data,
                            gsize        length,
                            GError     **error)
{
  g_autoptr (QuoJson) root = quo_json_scan_jsonc (name, data, length, error);

  return root != NULL ? read_strategy (name, root, error) : NULL;
}

QuoStrategy *
quo_strategy_ref (QuoStrategy *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

void
quo_strategy_unref (QuoStrategy *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_array_unref (self->kinds);
  g_free (self->title);
  g_free (self->summary);
  g_free (self->database);
  g_free (self);
}

static void
add_needs (GString           *out,
           const QuoDataKind *kind)
{
  const char *separator = "";

  g_string_append (out, ", \"needs\": [");
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    {
      int answer = kind->answers.answers[q];

      if (answer == QUO_GUIDE_NO_ANSWER)
        continue;
      g_string_append (out, separator);
      quo_json_print_string (out, quo_question_spec ((QuoQuestion) q)->answers[answer].name);
      separator = ", ";
    }
  g_string_append_c (out, ']');
}

/**
 * quo_strategy_equal:
 * @self: a strategy
 * @other: another one
 *
 * Returns: whether both would be written alike
 */
gboolean
quo_strategy_equal (QuoStrategy *self,
                    QuoStrategy *other)
{
  g_autofree char *text = quo_strategy_to_json (self);
  g_autofree char *other_text = quo_strategy_to_json (other);

  return strcmp (text, other_text) == 0;
}

/**
 * quo_strategy_to_json:
 * @self: a strategy
 *
 * Returns: (transfer full): the file's text, one line for each kind of data
 */
char *
quo_strategy_to_json (QuoStrategy *self)
{
  GString *out = g_string_new (NULL);

  g_return_val_if_fail (self != NULL, NULL);

  g_string_append_printf (out, "{\n  \"quorate-strategy\": %d,\n  \"title\": ",
                          STRATEGY_VERSION);
  quo_json_print_string (out, self->title);
  if (self->summary[0] != 0)
    {
      g_string_append (out, ",\n  \"summary\": ");
      quo_json_print_string (out, self->summary);
    }
  if (self->database != NULL)
    {
      g_string_append (out, ",\n  \"database\": ");
      quo_json_print_string (out, self->database);
    }
  g_string_append (out, ",\n\n  \"data\": [");
  for (guint i = 0; i < self->kinds->len; i++)
    {
      const QuoDataKind *kind = quo_strategy_kind (self, i);

      g_string_append_printf (out, "%s\n    { \"name\": ", i > 0 ? "," : "");
      quo_json_print_string (out, kind->name);
      for (char **alias = kind->aliases; alias != NULL && *alias != NULL; alias++)
        {
          g_string_append (out, alias == kind->aliases ? ", \"aliases\": [" : "");
          quo_json_print_string (out, *alias);
          g_string_append (out, alias[1] != NULL ? ", " : "]");
        }
      add_needs (out, kind);
      if (kind->is_decided)
        {
          g_string_append (out, ", \"model\": ");
          quo_json_print_string (out, quo_end_spec (kind->end)->id);
        }
      if (kind->database != NULL)
        {
          g_string_append (out, ", \"database\": ");
          quo_json_print_string (out, kind->database);
        }
      if (kind->why != NULL)
        {
          g_string_append (out, ",\n      \"why\": ");
          quo_json_print_string (out, kind->why);
        }
      g_string_append (out, " }");
    }
  g_string_append (out, self->kinds->len > 0 ? "\n  ]\n}\n" : "]\n}\n");

  return g_string_free (out, FALSE);
}

/**
 * quo_strategy_translate:
 * @text: (nullable): the name of a kind of data, or its reason
 *
 * A strategy that ships is translated where it is shown; its file stays as it is.
 *
 * Returns: (transfer none): what a person is shown for @text; "" for %NULL
 */
const char *
quo_strategy_translate (const char *text)
{
  return text != NULL && *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "strategy", text) : "";
}

const char *
quo_strategy_title (QuoStrategy *self)
{
  return quo_strategy_translate (self->title);
}

const char *
quo_strategy_summary (QuoStrategy *self)
{
  return quo_strategy_translate (self->summary);
}

/**
 * quo_strategy_database:
 * @self: a strategy
 *
 * Returns: (nullable): the id of the database for all data that has none of its own;
 *   %NULL when nobody has chosen one
 */
const char *
quo_strategy_database (QuoStrategy *self)
{
  return self->database;
}

/**
 * quo_strategy_find_database:
 * @self: a strategy
 * @kind: a kind of data
 * @databases: the table
 * @error: return location
 *
 * Returns: (transfer none) (nullable): where @kind is kept; %NULL without an error when
 *   nobody has chosen one
 */
const QuoDatabase *
quo_strategy_find_database (QuoStrategy         *self,
                            const QuoDataKind   *kind,
                            const QuoDatabases  *databases,
                            GError             **error)
{
  const char *id = kind->database != NULL ? kind->database : self->database;

  return id != NULL ? quo_databases_find (databases, id, error) : NULL;
}

guint
quo_strategy_n_kinds (QuoStrategy *self)
{
  return self->kinds->len;
}

const QuoDataKind *
quo_strategy_kind (QuoStrategy *self,
                   guint        nth)
{
  g_return_val_if_fail (nth < self->kinds->len, NULL);

  return &g_array_index (self->kinds, QuoDataKind, nth);
}

/* Removes case, spaces and punctuation. */
static char *
fold_name (const char *name)
{
  g_autofree char *valid = g_utf8_make_valid (name, -1);
  g_autofree char *lower = g_utf8_casefold (valid, -1);
  g_autofree char *normal = g_utf8_normalize (lower, -1, G_NORMALIZE_ALL_COMPOSE);
  GString *folded = g_string_new (NULL);

  for (const char *at = normal; *at != '\0'; at = g_utf8_next_char (at))
    if (!g_unichar_isspace (g_utf8_get_char (at)) && !g_unichar_ispunct (g_utf8_get_char (at)))
      g_string_append_unichar (folded, g_utf8_get_char (at));

  return g_string_free (folded, FALSE);
}

static gboolean
are_alike (const char *name,
           const char *other)
{
  g_autofree char *folded = fold_name (name);
  g_autofree char *other_folded = fold_name (other);

  return folded[0] != '\0' && g_str_equal (folded, other_folded);
}

/**
 * quo_strategy_look_up:
 * @self: a strategy
 * @name: a name or an alias
 *
 * An exact name wins. Any other spelling must fit exactly one kind, regardless of case and
 * separators.
 *
 * Returns: the index of the kind, or -1 if it is unknown
 */
int
quo_strategy_look_up (QuoStrategy *self,
                      const char  *name)
{
  int found = -1, n_found = 0;

  for (guint i = 0; i < self->kinds->len; i++)
    {
      const QuoDataKind *kind = quo_strategy_kind (self, i);
      const char *shown = quo_strategy_translate (kind->name);
      gboolean fits = are_alike (name, kind->name) || are_alike (name, shown);

      if (g_str_equal (shown, quo_strategy_translate (name)))
        return (int) i;
      for (char **alias = kind->aliases; alias != NULL && *alias != NULL; alias++)
        fits = fits || are_alike (name, *alias);
      if (fits)
        {
          found = (int) i;
          n_found++;
        }
    }

  return n_found == 1 ? found : -1;
}

static QuoStrategy *
copy_without (QuoStrategy *self,
              guint        nth)
{
  QuoStrategy *copy = quo_strategy_new (self->title, self->summary);

  copy->database = g_strdup (self->database);
  for (guint i = 0; i < self->kinds->len; i++)
    if (i != nth)
      add_kind (copy, copy->kinds->len, quo_strategy_kind (self, i));

  return copy;
}

/**
 * quo_strategy_with_title:
 * @self: a strategy
 * @title: UTF-8
 * @summary: (nullable): UTF-8
 *
 * Returns: (transfer full): another strategy
 */
QuoStrategy *
quo_strategy_with_title (QuoStrategy *self,
                         const char  *title,
                         const char  *summary)
{
  QuoStrategy *copy;

  g_return_val_if_fail (self != NULL && title != NULL, NULL);

  copy = copy_without (self, G_MAXUINT);
  g_free (copy->title);
  g_free (copy->summary);
  copy->title = g_strdup (title);
  copy->summary = g_strdup (summary != NULL ? summary : "");

  return copy;
}

/**
 * quo_strategy_with_database:
 * @self: a strategy
 * @nth: a kind of data; -1: all that have none of their own
 * @database: (nullable): an id of the table of databases; %NULL: none is chosen
 *
 * Returns: (transfer full): another strategy
 */
QuoStrategy *
quo_strategy_with_database (QuoStrategy *self,
                            int          nth,
                            const char  *database)
{
  QuoStrategy *copy;
  const char **place;

  g_return_val_if_fail (self != NULL && nth < (int) self->kinds->len, NULL);

  copy = copy_without (self, G_MAXUINT);
  place = nth < 0 ? (const char **) &copy->database
                  : &g_array_index (copy->kinds, QuoDataKind, nth).database;
  g_free ((char *) *place);
  *place = g_strdup (database);

  return copy;
}

/**
 * quo_strategy_with_kind:
 * @self: a strategy
 * @nth: which kind is replaced; the number of kinds: it is added
 * @name: a kind of data, not one of the others
 * @why: (nullable): a reason
 * @answers: what it needs, perhaps not all of it
 *
 * Returns: (transfer full): another strategy; what replaces data keeps its database and aliases
 */
QuoStrategy *
quo_strategy_with_kind (QuoStrategy      *self,
                        guint             nth,
                        const char       *name,
                        const char       *why,
                        const QuoAnswers *answers)
{
  QuoDataKind kind = { .name = name, .why = why };
  QuoStrategy *copy;

  g_return_val_if_fail (self != NULL && nth <= self->kinds->len, NULL);
  g_return_val_if_fail (name != NULL && answers != NULL, NULL);

  kind.answers = *answers;
  if (nth < self->kinds->len)
    {
      kind.database = quo_strategy_kind (self, nth)->database;
      kind.aliases = quo_strategy_kind (self, nth)->aliases;
    }
  copy = copy_without (self, nth);
  add_kind (copy, nth, &kind);

  return copy;
}

/**
 * quo_strategy_without_kind:
 * @self: a strategy
 * @nth: which kind is left out
 *
 * Returns: (transfer full): another strategy
 */
QuoStrategy *
quo_strategy_without_kind (QuoStrategy *self,
                           guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->kinds->len, NULL);

  return copy_without (self, nth);
}
