/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Parses a query, and reports where it is wrong. */

#include "find/find-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "find/names.h"

#include <string.h>

#define WORDS_MAX 64
/* An error message lists at most this many participants. */
#define LISTED_MAX 12

G_DEFINE_QUARK (quo-find-error-quark, quo_find_error)

/* A word as it is written. */
typedef struct
{
  const char *begin;  /* in the text as a whole */
  const char *start;  /* of the value */
  char       *name;   /* before the colon, or NULL */
  char       *value;  /* without quotation marks */
  gboolean    is_not;
  gboolean    is_quoted;
} Word;

static void
word_clear (Word *self)
{
  g_free (self->name);
  g_free (self->value);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Word, word_clear)

static void
term_clear (gpointer data)
{
  QuoFindTerm *self = data;

  g_free (self->name);
  g_free (self->value);
  g_free (self->is_meant);
  g_clear_pointer (&self->pattern, g_pattern_spec_free);
}

static gboolean
is_name_letter (char c)
{
  return g_ascii_isalnum (c) || c == '-';
}

/* Reads up to the next space outside of quotation marks. */
static gboolean
read_value (const char **text,
            Word        *word,
            GError     **error)
{
  const char *p = *text;
  gboolean is_open = FALSE;
  GString *value = g_string_new (NULL);

  for (; *p != 0 && (is_open || !g_ascii_isspace (*p)); p++)
    if (*p == '"')
      {
        is_open = !is_open;
        word->is_quoted = TRUE;
        if (is_open)
          word->start = p;
      }
    else
      g_string_append_c (value, *p);
  word->value = g_string_free (value, FALSE);
  if (is_open)
    {
      g_set_error_literal (error, QUO_FIND_ERROR, QUO_FIND_ERROR_SYNTAX,
                           _("missing closing quotation mark"));
      return FALSE;
    }
  *text = p;

  return TRUE;
}

static gboolean
read_word (const char **text,
           Word        *word,
           GError     **error)
{
  const char *p = *text;
  const char *end;

  /* A minus before a digit is a sign, and not a negation. */
  if (*p == '-' && p[1] != 0 && !g_ascii_isspace (p[1]) && !g_ascii_isdigit (p[1]))
    {
      word->is_not = TRUE;
      p++;
    }
  for (end = p; is_name_letter (*end); end++)
    ;
  word->begin = word->start = p;
  if (end > p && *end == ':')
    {
      word->name = g_ascii_strdown (p, end - p);
      word->start = p = end + 1;
    }
  *text = p;
  if (!read_value (text, word, error))
    return FALSE;
  if (*word->value != 0)
    return TRUE;
  if (word->name != NULL)
    g_set_error (error, QUO_FIND_ERROR, QUO_FIND_ERROR_SYNTAX,
                 _("“%s:” needs a value"), word->name);
  else
    g_set_error_literal (error, QUO_FIND_ERROR, QUO_FIND_ERROR_SYNTAX,
                         _("the quoted text is empty"));

  return FALSE;
}

/* Suggests the nearest name, and lists the valid ones unless there are more than @n_listed_max. */
static void
refuse (GError      **error,
        QuoFindError  code,
        const char   *problem,
        const char   *value,
        GPtrArray    *known,
        guint         n_listed_max)
{
  g_autofree char *quoted = quo_quote_value (value);
  g_autofree char *what = g_strdup_printf (problem, quoted);
  const char *nearest = quo_nearest_name (value, (const char * const *) known->pdata);
  g_autofree char *all = NULL;

  if (known->len > 1 && known->len - 1 <= n_listed_max)
    all = g_strjoinv (", ", (char **) known->pdata);
  if (nearest != NULL && all != NULL)
    g_set_error (error, QUO_FIND_ERROR, code, _("%s; did you mean “%s”? Valid choices: %s"), what,
                 nearest, all);
  else if (nearest != NULL)
    g_set_error (error, QUO_FIND_ERROR, code, _("%s; did you mean “%s”?"), what, nearest);
  else if (all != NULL)
    g_set_error (error, QUO_FIND_ERROR, code, _("%s; valid choices: %s"), what, all);
  else
    g_set_error_literal (error, QUO_FIND_ERROR, code, what);
}

static gboolean
fits_any (const QuoFindTerm *term,
          GPtrArray         *known)
{
  for (guint i = 0; known->pdata[i] != NULL; i++)
    if (quo_find_fits_text (term, known->pdata[i]))
      return TRUE;

  return FALSE;
}

static gboolean
mean_who (QuoFind      *self,
          QuoFindTerm  *term,
          const Word   *word,
          GError      **error)
{
  g_autoptr (GPtrArray) who = quo_find_known_who (self);
  gboolean has_any = FALSE;

  term->is_meant = g_new0 (gboolean, who->len);
  for (guint i = 0; who->pdata[i] != NULL; i++)
    {
      term->is_meant[i] = quo_find_fits_text (term, who->pdata[i]);
      has_any |= term->is_meant[i];
    }
  if (!has_any)
    refuse (error, QUO_FIND_ERROR_VALUE, _("unknown node or client %s"), word->value, who,
            LISTED_MAX);

  return has_any;
}

static gboolean
check_field (QuoFind      *self,
             QuoFindTerm  *term,
             const Word   *word,
             GError      **error)
{
  g_autoptr (GPtrArray) fields = quo_find_known_fields (self);
  g_autoptr (GPtrArray) values = NULL;

  if (!g_strv_contains ((const char * const *) fields->pdata, term->name))
    {
      static const char * const fixed[] = { "kind", "from", "to", "at", "client", "time" };

      g_ptr_array_set_size (fields, (int) fields->len - 1);
      for (guint i = 0; i < G_N_ELEMENTS (fixed); i++)
        {
          guint at;

          if (g_ptr_array_find_with_equal_func (fields, fixed[i], g_str_equal, &at))
            g_ptr_array_remove_index (fields, at);
          g_ptr_array_add (fields, (gpointer) fixed[i]);
        }
      g_ptr_array_add (fields, NULL);
      refuse (error, QUO_FIND_ERROR_NAME, _("unknown field %s"), word->name,
              fields, G_MAXUINT);
      return FALSE;
    }
  if (!term->has_number && !term->has_time && strcmp (term->value, "never") != 0
      && !quo_find_takes_text (self, term->name))
    {
      g_set_error (error, QUO_FIND_ERROR, QUO_FIND_ERROR_VALUE,
                   _("“%s” requires a number or a time, such as %s:3"), term->name, term->name);
      return FALSE;
    }
  values = quo_find_known_values (self, term->name);
  if (values == NULL || term->order != QUO_FIND_IS || fits_any (term, values))
    return TRUE;
  refuse (error, QUO_FIND_ERROR_VALUE, _("this field never has the value %s"), word->value, values,
          G_MAXUINT);

  return FALSE;
}

/* ">=3" */
static const char *
read_order (const char  *value,
            QuoFindTerm *term)
{
  gboolean is_equal = value[0] != 0 && value[1] == '=';

  if (*value == '>')
    term->order = is_equal ? QUO_FIND_AT_LEAST : QUO_FIND_ABOVE;
  else if (*value == '<')
    term->order = is_equal ? QUO_FIND_AT_MOST : QUO_FIND_BELOW;
  else
    return value;

  return value + 1 + is_equal;
}

static void
set_value (QuoFindTerm *term,
           const Word  *word)
{
  const char *value = word->name != NULL && !word->is_quoted
                      ? read_order (word->value, term) : word->value;
  char *rest;

  term->value = g_utf8_casefold (value, -1);
  term->pattern = g_pattern_spec_new (term->value);
  term->number = g_ascii_strtod (value, &rest);
  term->has_number = rest != value && *rest == 0;
  term->has_time = quo_time_parse (value, &term->time, NULL);
}

static gboolean
check_named (QuoFind      *self,
             QuoFindTerm  *term,
             const Word   *word,
             GError      **error)
{
  g_autoptr (GPtrArray) kinds = NULL;

  if (term->order != QUO_FIND_IS && !term->has_number && !term->has_time)
    {
      g_set_error_literal (error, QUO_FIND_ERROR, QUO_FIND_ERROR_VALUE,
                           _("only a number or a time can be compared, as in term:>3 or "
                             "time:<1.5s"));
      return FALSE;
    }
  switch (term->what)
    {
    case QUO_FIND_KIND:
      kinds = quo_find_known_kinds (self);
      for (guint i = 0; kinds->pdata[i] != NULL; i++)
        if (g_str_equal (kinds->pdata[i], word->value))
          term->kind = kinds->pdata[i];
      if (fits_any (term, kinds))
        return TRUE;
      /* An id takes precedence over a printed name. */
      term->what = QUO_FIND_ARROW;
      if (self->trace != NULL && quo_trace_has_printed_name (self->trace, term->pattern))
        return TRUE;
      refuse (error, QUO_FIND_ERROR_VALUE, _("unknown event kind %s"),
              word->value, kinds, G_MAXUINT);
      return FALSE;
    case QUO_FIND_FROM:
    case QUO_FIND_TO:
    case QUO_FIND_AT:
    case QUO_FIND_CLIENT:
      return mean_who (self, term, word, error);
    case QUO_FIND_ARROW:
      if (self->trace != NULL && quo_trace_has_printed_name (self->trace, term->pattern))
        return TRUE;
      g_set_error (error, QUO_FIND_ERROR, QUO_FIND_ERROR_VALUE, _("no message is labelled “%s”"),
                   word->value);
      return FALSE;
    case QUO_FIND_TIME:
      return term->has_time || quo_time_parse (word->value, &term->time, error);
    default:
      return check_field (self, term, word, error);
    }
}

/* An imported trace may have a field of any name. */
static gboolean
has_field (QuoFind    *self,
           const char *name)
{
  g_autoptr (GPtrArray) fields = quo_find_known_fields (self);

  return g_strv_contains ((const char * const *) fields->pdata, name);
}

static gboolean
add_term (QuoFind     *self,
          const Word  *word,
          GError     **error)
{
  static const struct { const char *name; QuoFindWhat what; } names[] = {
    { "kind", QUO_FIND_KIND }, { "from", QUO_FIND_FROM }, { "to", QUO_FIND_TO },
    { "at", QUO_FIND_AT }, { "client", QUO_FIND_CLIENT }, { "time", QUO_FIND_TIME },
  };
  QuoFindTerm term = { .what = QUO_FIND_FIELD, .is_not = word->is_not };

  if (word->name == NULL)
    term.what = !word->is_quoted && g_ascii_strcasecmp (word->value, "lost") == 0
                ? QUO_FIND_LOST : QUO_FIND_TEXT;
  else
    for (guint i = 0; i < G_N_ELEMENTS (names); i++)
      if (g_str_equal (names[i].name, word->name))
        term.what = names[i].what;
  if (g_strcmp0 (word->name, "arrow") == 0 && !has_field (self, "arrow"))
    term.what = QUO_FIND_ARROW;
  term.name = g_strdup (word->name);
  set_value (&term, word);
  if (word->name != NULL && !check_named (self, &term, word, error))
    {
      term_clear (&term);
      return FALSE;
    }
  g_array_append_val (self->terms, term);

  return TRUE;
}

static int
compare_terms (gconstpointer a,
               gconstpointer b)
{
  return (int) ((const QuoFindTerm *) a)->what - (int) ((const QuoFindTerm *) b)->what;
}

/* @error must not be NULL, because its code decides where the mistake is shown. */
static gboolean
read_words (QuoFind  *self,
            guint    *ret_at,
            GError  **error)
{
  const char *text = self->words;

  for (;;)
    {
      g_auto (Word) word = { 0 };

      while (g_ascii_isspace (*text))
        text++;
      if (*text == 0)
        break;
      if (self->terms->len == WORDS_MAX)
        g_set_error (error, QUO_FIND_ERROR, QUO_FIND_ERROR_SYNTAX,
                     _("a filter can have at most %d terms"), WORDS_MAX);
      else if (read_word (&text, &word, error) && add_term (self, &word, error))
        continue;
      if (word.start == NULL || g_error_matches (*error, QUO_FIND_ERROR, QUO_FIND_ERROR_NAME))
        word.start = word.begin != NULL ? word.begin : text;
      *ret_at = (guint) g_utf8_pointer_to_offset (self->words, word.start) + 1;
      /* Translators: precedes an error message, and gives the error's position in a filter. */
      g_prefix_error (error, _("Character %u: "), *ret_at);
      return FALSE;
    }
  g_array_sort (self->terms, compare_terms);

  return TRUE;
}

static QuoFind *
find_new (const char  *words,
          QuoTrace    *trace,
          QuoHistory  *history,
          guint       *ret_at,
          GError     **error)
{
  g_autoptr (QuoFind) self = g_new0 (QuoFind, 1);
  GError *mistake = NULL;
  guint at;

  g_atomic_ref_count_init (&self->ref_count);
  self->words = g_utf8_make_valid (words, -1);
  self->trace = trace != NULL ? quo_trace_ref (trace) : NULL;
  self->history = history != NULL ? quo_history_ref (history) : NULL;
  self->terms = g_array_new (FALSE, FALSE, sizeof (QuoFindTerm));
  g_array_set_clear_func (self->terms, term_clear);

  if (read_words (self, ret_at != NULL ? ret_at : &at, &mistake))
    return g_steal_pointer (&self);
  g_propagate_error (error, mistake);

  return NULL;
}

/**
 * quo_find_new:
 * @words: the query; an empty one matches everything
 * @trace: where
 * @ret_at: (out) (optional): in an error the character that is wrong, from 1
 *
 * Returns: (transfer full) (nullable): %NULL, with @error set, when a word cannot be
 *   understood or names what @trace cannot have
 */
QuoFind *
quo_find_new (const char  *words,
              QuoTrace    *trace,
              guint       *ret_at,
              GError     **error)
{
  g_return_val_if_fail (words != NULL && trace != NULL, NULL);

  return find_new (words, trace, NULL, ret_at, error);
}

QuoFind *
quo_find_new_exact (const char *words,
                    QuoTrace   *trace)
{
  QuoFind *self = quo_find_new (words, trace, NULL, NULL);

  if (self != NULL)
    self->is_exact = TRUE;
  return self;
}

/**
 * quo_find_new_for_history:
 * @words: the query; an empty one matches everything
 * @history: where, when there is no trace
 * @ret_at: (out) (optional): in an error the character that is wrong, from 1
 *
 * Returns: (transfer full) (nullable): as quo_find_new()
 */
QuoFind *
quo_find_new_for_history (const char  *words,
                          QuoHistory  *history,
                          guint       *ret_at,
                          GError     **error)
{
  g_return_val_if_fail (words != NULL && history != NULL, NULL);

  return find_new (words, NULL, history, ret_at, error);
}

/**
 * quo_find_ref:
 * @self: what is looked for
 *
 * Returns: (transfer full): @self
 */
QuoFind *
quo_find_ref (QuoFind *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

/**
 * quo_find_unref:
 * @self: (transfer full): what is looked for
 */
void
quo_find_unref (QuoFind *self)
{
  g_return_if_fail (self != NULL);

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_array_unref (self->terms);
  g_clear_pointer (&self->trace, quo_trace_unref);
  g_clear_pointer (&self->history, quo_history_unref);
  g_free (self->words);
  g_free (self);
}

/**
 * quo_find_is_about:
 * @self: what is looked for
 * @trace: a trace
 * @history: (nullable): a history
 *
 * Returns: whether it was made for one of the two
 */
gboolean
quo_find_is_about (QuoFind    *self,
                   QuoTrace   *trace,
                   QuoHistory *history)
{
  g_return_val_if_fail (self != NULL, FALSE);

  return self->trace != NULL ? self->trace == trace : self->history == history;
}

/**
 * quo_find_words:
 * @self: what is looked for
 *
 * Returns: (transfer none): as a person wrote it
 */
const char *
quo_find_words (QuoFind *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->words;
}
