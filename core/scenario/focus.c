/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/focus.h"

#include "scenario/lesson-private.h"

#include <string.h>

/**
 * quo_scenario_focus:
 * @self: a scenario
 * @step: a narration step, from 0
 * @trace: the trace of a run of @self
 *
 * Returns: (transfer full) (nullable) (element-type QuoFind): the step's filters; %NULL if it has
 *   no “focus”. An empty array says that the step is about no message.
 */
GPtrArray *
quo_scenario_focus (QuoScenario *self, guint step, QuoTrace *trace)
{
  g_return_val_if_fail (self != NULL && step < self->story->len && trace != NULL, NULL);

  if (quo_scenario_lesson_step (self, step)->has_setting)
    return NULL;
  return quo_focus_new (quo_json_get (quo_scenario_step_json (self, step), "focus"), trace);
}

/* Compiles the filters in @focus; NULL if that is NULL. */
GPtrArray *
quo_focus_new (const QuoJson *focus, QuoTrace *trace)
{
  if (focus == NULL)
    return NULL;

  GPtrArray *filters = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_find_unref);

  for (guint i = 0; i < quo_json_length (focus); i++)
    {
      QuoFind *filter = quo_find_new (quo_json_text (quo_json_nth (focus, i)), trace, NULL, NULL);

      /* The reader has checked the filter against the same protocol and participants. */
      g_return_val_if_fail (filter != NULL, filters);
      g_ptr_array_add (filters, filter);
    }
  return filters;
}

/**
 * quo_scenario_untranslated_step:
 * @self: a scenario
 * @step: a narration step, from 0
 *
 * Returns: (transfer none): its text as the file has it, whatever the user's language
 */
const char *
quo_scenario_untranslated_step (QuoScenario *self, guint step)
{
  g_return_val_if_fail (self != NULL && step < self->story->len, "");

  return quo_json_get_text (quo_scenario_step_json (self, step), "text");
}

static gboolean
has_node_column (const QuoColumn *columns, guint n_max, const char *id)
{
  for (guint i = 0; i < quo_columns_count (columns, n_max); i++)
    if (columns[i].type == QUO_TYPE_NODE && g_ascii_strcasecmp (columns[i].id, id) == 0)
      return TRUE;
  return FALSE;
}

/* Whether the value after “@name:” is a participant. */
static gboolean
takes_participant (const QuoDeclaration *declaration, const char *name)
{
  static const char *const names[] = { "from", "to", "at", "client" };
  const QuoMessageSpec *reply = quo_declaration_message (declaration, QUO_MESSAGE_REPLY);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (g_ascii_strcasecmp (name, names[i]) == 0)
      return TRUE;
  for (guint i = 0; i < quo_declaration_n_messages (declaration); i++)
    if (has_node_column (declaration->messages[i].fields, QUO_MAX_MESSAGE_FIELDS, name)
        || has_node_column (declaration->messages[i].row, QUO_MAX_COLUMNS, name))
      return TRUE;
  for (guint i = 0; declaration->notes != NULL && declaration->notes[i].id != NULL; i++)
    if (has_node_column (declaration->notes[i].fields, QUO_MAX_COLUMNS, name))
      return TRUE;
  return has_node_column (reply->fields, QUO_MAX_MESSAGE_FIELDS, name);
}

/* Returns the length of the term at @text, which ends at a space outside of quotation marks. */
static gsize
term_length (const char *text)
{
  gboolean is_quoted = FALSE;
  gsize n = 0;

  for (; text[n] != '\0' && (is_quoted || !g_ascii_isspace (text[n])); n++)
    is_quoted ^= text[n] == '"';
  return n;
}

/* Whether the terms called @name, such as “from”, take the kind of value that is being renamed. */
typedef gboolean (*TermTest) (const char *name, gconstpointer data);

static gboolean
is_participant_term (const char *name, gconstpointer declaration)
{
  return takes_participant (declaration, name);
}

static gboolean
is_key_term (const char *name, gconstpointer unused)
{
  return g_ascii_strcasecmp (name, "key") == 0;
}

/* Returns the length of “from:” if @term is “from:@old_name” or the like, and otherwise 0. */
static gsize
match_term (const char *term, TermTest test, gconstpointer data, const char *old_name)
{
  const char *begin = term + (*term == '-');
  const char *colon = strchr (begin, ':');

  if (colon == NULL)
    return 0;

  g_autofree char *name = g_strndup (begin, (gsize) (colon - begin));
  g_auto (GStrv) pieces = g_strsplit (colon + 1, "\"", -1);
  g_autofree char *value = g_strjoinv ("", pieces);
  g_autofree char *found = g_utf8_casefold (value, -1);
  g_autofree char *wanted = g_utf8_casefold (old_name, -1);

  return test (name, data) && g_str_equal (found, wanted) ? (gsize) (colon + 1 - term) : 0;
}

static char *
rename_terms (const char *filter,
              TermTest test,
              gconstpointer data,
              const char *old_name,
              const char *new_name)
{
  g_autoptr (GString) changed = g_string_new (NULL);

  g_return_val_if_fail (filter != NULL && old_name != NULL, NULL);

  while (*filter != '\0')
    {
      g_autofree char *term = g_strndup (filter, MAX (term_length (filter), 1));
      gsize n_kept = match_term (term, test, data, old_name);

      filter += strlen (term);
      if (n_kept == 0)
        g_string_append (changed, term);
      else if (new_name != NULL)
        g_string_append_printf (changed, strchr (new_name, ' ') != NULL ? "%.*s\"%s\"" : "%.*s%s",
                                (int) n_kept, term, new_name);
      else if (*term != '-')
        return NULL;
      else
        filter += strspn (filter, " ");
    }
  return *g_strchomp (changed->str) != '\0' ? g_strdup (changed->str) : NULL;
}

/**
 * quo_focus_rename:
 * @filter: a valid filter
 * @declaration: the protocol that it is written for
 * @old_name: a node or client
 * @new_name: (nullable): its new name; %NULL if it is removed
 *
 * Returns: (transfer full) (nullable): the filter after the change; %NULL if it needs the removed
 *   participant, or had no other term
 */
char *
quo_focus_rename (const char *filter,
                  const QuoDeclaration *declaration,
                  const char *old_name,
                  const char *new_name)
{
  g_return_val_if_fail (declaration != NULL, NULL);

  return rename_terms (filter, is_participant_term, declaration, old_name, new_name);
}

/* Like quo_focus_rename(), for a key of the data. */
char *
quo_focus_rename_key (const char *filter, const char *old_name, const char *new_name)
{
  return rename_terms (filter, is_key_term, NULL, old_name, new_name);
}

/* Returns @step without its dependence on @key, which an edit elsewhere has made invalid. Returns
 * NULL if @step cannot do without it, or if the edit wrote it, so that no step of @old has it. */
static QuoJson *
loosen_step (const QuoJson *step, const char *key, const QuoJson *old)
{
  const QuoJson *value = quo_json_get (step, key);
  gboolean is_old = FALSE;

  for (guint i = 0; value != NULL && i < quo_json_length (old); i++)
    is_old |= quo_json_get (quo_json_nth (old, i), key) == value;
  if (!is_old)
    return NULL;
  if (g_str_equal (key, "show") || g_str_equal (key, "look-at") || g_str_equal (key, "rule"))
    return quo_json_without (step, key);
  if (quo_anchor_filter (value) == NULL || quo_json_truth (quo_json_get (value, "unchecked")))
    return NULL;
  return quo_json_with (step, key, quo_json_with (value, "unchecked", quo_json_new_bool (TRUE)));
}

/* A stored figure cannot do without its filter or its view. Returns NULL if the edit wrote the @nth
 * figure, so that @old lacks it. */
static QuoJson *
without_figure (const QuoJson *root, guint nth, const QuoJson *old)
{
  const QuoJson *figures = quo_json_get (root, "figures");
  gboolean is_old = FALSE;

  for (guint i = 0; i < quo_json_length (old); i++)
    is_old |= quo_json_nth (old, i) == quo_json_nth (figures, nth);
  if (!is_old)
    return NULL;
  if (quo_json_length (figures) == 1)
    return quo_json_without (root, "figures");
  return quo_json_with (root, "figures", quo_json_without_nth (figures, nth));
}

/**
 * quo_scenario_without_outdated_focus:
 * @self: a scenario
 * @root: an edited tree of @self
 * @refusal: the error in @root
 *
 * Returns: (transfer full) (nullable): @root without the part of a step or the figure that
 *   @refusal is about; %NULL if the error is elsewhere, or if the edit itself wrote them
 */
QuoJson *
quo_scenario_without_outdated_focus (QuoScenario *self, const QuoJson *root, const GError *refusal)
{
  const QuoJson *story = quo_json_get (root, "story");
  const QuoJson *old = quo_json_get (self->root, "story");
  g_auto (GStrv) path = g_strsplit (quo_scenario_error_pointer (refusal), "/", 5);

  /* A figure must not give way to another that the edit has given the same name. */
  if (g_strv_length (path) >= 4 && g_str_equal (path[1], "figures")
      && !g_str_equal (path[3], "name"))
    return without_figure (root, (guint) g_ascii_strtoull (path[2], NULL, 10),
                           quo_json_get (self->root, "figures"));
  if (g_strv_length (path) < 4 || !g_str_equal (path[1], "story"))
    return NULL;

  guint nth = (guint) g_ascii_strtoull (path[2], NULL, 10);
  const QuoJson *step = quo_json_nth (story, nth);
  QuoJson *loosened = loosen_step (step, path[3], old);

  if (loosened != NULL)
    return quo_json_with (root, "story", quo_json_with_nth (story, nth, loosened));
  if (path[4] == NULL)
    return NULL;

  gboolean is_answer = g_str_equal (path[3], "ask");
  g_autofree char *key
    = is_answer ? g_strndup (path[4], strcspn (path[4], "/")) : g_strdup (path[3]);
  gboolean gives_way = g_str_equal (key, "focus") || g_str_equal (key, "rule");
  const QuoJson *owner = is_answer ? quo_json_get (step, "ask") : step;

  for (guint i = 0; gives_way && i < quo_json_length (old); i++)
    {
      const QuoJson *before = quo_json_nth (old, i);
      const QuoJson *value = quo_json_get (is_answer ? quo_json_get (before, "ask") : before, key);

      if (value == NULL || !quo_json_equal (value, quo_json_get (owner, key)))
        continue;

      QuoJson *less = quo_json_without (owner, key);

      return quo_json_with (root, "story",
                            quo_json_with_nth (story, nth,
                                               is_answer ? quo_json_with (step, "ask", less)
                                                         : less));
    }

  return NULL;
}

/**
 * quo_scenario_answer_focus:
 *
 * Like quo_scenario_focus(), for the “focus” in the step's “ask”.
 */
GPtrArray *
quo_scenario_answer_focus (QuoScenario *self, guint step, QuoTrace *trace)
{
  g_return_val_if_fail (self != NULL && step < self->story->len && trace != NULL, NULL);

  const QuoJson *value = quo_scenario_step_json (self, step);

  return quo_focus_new (quo_json_get (quo_json_get (value, "ask"), "focus"), trace);
}
