/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/rich-text.h"

#include "base/gettext.h"
#include "scenario/language.h"
#include "scenario/lesson-private.h"

#include <string.h>

/* Longer names are found only in brackets. */
#define NAME_BYTES_MAX 64

/* Returns the next @mark that no backslash escapes, or NULL. */
static const char *
find_mark (const char *text, const char *mark)
{
  for (; *text != '\0'; text++)
    if (*text == '\\' && text[1] != '\0')
      text++;
    else if (g_str_has_prefix (text, mark))
      return text;
  return NULL;
}

/* Ends the last span, unless it is empty, and begins one with the same emphasis. */
static QuoTextSpan *
begin_span (GArray *spans, const GString *plain)
{
  QuoTextSpan *last = &g_array_index (spans, QuoTextSpan, spans->len - 1);
  QuoTextSpan next = *last;

  next.kind = QUO_TEXT_SPAN_WORDS;
  next.start = last->end = (guint) plain->len;
  if (last->start == last->end)
    g_array_set_size (spans, spans->len - 1);
  g_array_append_val (spans, next);
  return &g_array_index (spans, QuoTextSpan, spans->len - 1);
}

/* Splits @text at its marks. Every name in brackets is a value so far. A mark that is never closed
 * is ordinary text. */
static QuoRichText *
parse (const char *text, gboolean has_marks)
{
  GString *plain = g_string_new (has_marks ? NULL : text);
  GArray *spans = g_array_new (FALSE, FALSE, sizeof (QuoTextSpan));
  QuoRichText *self = g_new0 (QuoRichText, 1);
  const char *name_end = NULL;

  g_array_append_vals (spans, &(QuoTextSpan){ .index = -1 }, 1);
  for (const char *p = text; has_marks && *p != '\0'; p++)
    {
      const QuoTextSpan last = g_array_index (spans, QuoTextSpan, spans->len - 1);

      if (*p == '\\' && p[1] != '\0' && strchr ("\\[]*!{", p[1]) != NULL)
        g_string_append_c (plain, *++p);
      else if (p == name_end)
        {
          begin_span (spans, plain);
          name_end = NULL;
        }
      else if (name_end == NULL && *p == '[' && p[1] != ']'
               && (name_end = find_mark (p + 1, "]")) != NULL)
        begin_span (spans, plain)->kind = QUO_TEXT_SPAN_VALUE;
      else if (name_end == NULL && (*p == '*' || *p == '!') && p[1] == *p
               && ((*p == '*' ? last.is_term : last.is_wrong)
                   || find_mark (p + 2, *p == '*' ? "**" : "!!") != NULL))
        {
          QuoTextSpan *span = begin_span (spans, plain);

          *(*p++ == '*' ? &span->is_term : &span->is_wrong) ^= TRUE;
        }
      else
        g_string_append_c (plain, *p);
    }
  begin_span (spans, plain);
  self->n_spans = spans->len - 1;
  self->spans = (QuoTextSpan *) (gpointer) g_array_free (spans, FALSE);
  self->text = g_string_free (plain, FALSE);
  return self;
}

static char *
span_text (const QuoRichText *self, const QuoTextSpan *span)
{
  return g_strndup (self->text + span->start, span->end - span->start);
}

/* Whether @p is inside a word. Chinese and Japanese have no spaces, and Arabic attaches its
 * prefixes to Latin names, so a change of script also ends a word. */
static gboolean
is_inside_word (const char *text, const char *p)
{
  if (p == text)
    return FALSE;

  gunichar pair[] = { g_utf8_get_char (g_utf8_prev_char (p)), g_utf8_get_char (p) };
  GUnicodeScript scripts[2];

  for (guint i = 0; i < 2; i++)
    {
      if ((!g_unichar_isalnum (pair[i]) && pair[i] != '_') || g_unichar_iswide (pair[i]))
        return FALSE;
      scripts[i] = pair[i] < 128 ? G_UNICODE_SCRIPT_LATIN : g_unichar_get_script (pair[i]);
    }
  return scripts[0] == scripts[1];
}

static gboolean
begins_sentence (const char *text, const char *p)
{
  while (p > text && g_unichar_isspace (g_utf8_get_char (g_utf8_prev_char (p))))
    p = g_utf8_prev_char (p);

  gunichar last = p > text ? g_utf8_get_char (g_utf8_prev_char (p)) : '.';

  return !g_unichar_isalnum (last) && last != ',';
}

/* Whether @rest follows an elided word, as in “C’est”. The possessive in “C’s” follows a name. */
static gboolean
follows_elision (const char *rest)
{
  if (*rest != '\'' && !g_str_has_prefix (rest, "’"))
    return FALSE;

  const char *next = g_utf8_next_char (rest);
  gboolean is_possessive = *next == 's' && !g_unichar_isalpha (g_utf8_get_char (next + 1));

  return g_unichar_isalpha (g_utf8_get_char (next)) && !is_possessive;
}

/* Whether the capital letter at @p could be a word: an elision, an article, a preposition or “I”. */
static gboolean
may_be_word (const char *text, const char *p)
{
  static const char followers[]
    = " and or is was has had does can cannot must will then also answers appends asks becomes"
      " commits crashes decides delivers gets hears holds keeps knows learns leads loses reads"
      " receives replies restarts sees sends starts stays stops tells times votes waits wins"
      " writes ";

  if (follows_elision (p + 1))
    return TRUE;
  if (strchr ("AEIOUY", *p) == NULL || (*p != 'I' && !begins_sentence (text, p)) || p[1] != ' ')
    return FALSE;

  gunichar next = g_utf8_get_char (p + 2);
  g_autofree char *word = g_strdup_printf (" %.*s ", (int) strcspn (p + 2, " ,.;:?!"), p + 2);

  return (!g_unichar_isalpha (next) || g_unichar_get_script (next) == G_UNICODE_SCRIPT_LATIN)
         && strstr (followers, word) == NULL;
}

/* Returns the participant that the text from @p to @end names unmistakably, or -1. */
static int
find_participant (QuoScenario *scenario, const char *text, const char *p, const char *end)
{
  g_autofree char *name = g_strndup (p, (gsize) (end - p));
  int found = quo_scenario_find (scenario, name);

  if (name[1] == '\0')
    return found >= 0 && g_ascii_isupper (*p) && !may_be_word (text, p) ? found : -1;
  if (name[strspn (name, "0123456789")] == '\0' || g_ascii_strcasecmp (name, QUO_OPERATOR_ID) == 0)
    return -1;
  *name = g_ascii_tolower (*name);
  return found >= 0 ? found : quo_scenario_find (scenario, name);
}

static void
set_participant (QuoTextSpan *span, QuoScenario *scenario, int participant)
{
  span->index = participant;
  span->kind = (guint) participant < scenario->n_nodes ? QUO_TEXT_SPAN_NODE : QUO_TEXT_SPAN_CLIENT;
}

/* Appends @words to @spans, split at the names of participants. The longest name wins. */
static void
add_words (GArray *spans, QuoScenario *scenario, const char *text, QuoTextSpan words)
{
  const char *stop = text + words.end;

  for (const char *p = text + words.start; p < stop;)
    {
      QuoTextSpan name = words;

      for (const char *end = g_utf8_next_char (p);
           !is_inside_word (text, p) && *p != ' ' && end <= stop && end - p <= NAME_BYTES_MAX;
           end = end < stop ? g_utf8_next_char (end) : stop + 1)
        {
          /* A workload's values are numbered after their writer, as in alice.4. */
          gboolean goes_on
            = is_inside_word (text, end) || (*end == '.' && g_ascii_isdigit (end[1]));
          int found = goes_on ? -1 : find_participant (scenario, text, p, end);

          if (found < 0)
            continue;
          set_participant (&name, scenario, found);
          name.end = (guint) (end - text);
        }
      if (name.index < 0)
        {
          p = g_utf8_next_char (p);
          continue;
        }
      name.start = words.end = (guint) (p - text);
      if (words.start < words.end)
        g_array_append_val (spans, words);
      g_array_append_val (spans, name);
      words.start = name.end;
      words.end = (guint) (stop - text);
      p = text + name.end;
    }
  if (words.start < words.end)
    g_array_append_val (spans, words);
}

/* Whether @name is a string or a number somewhere in @json. */
static gboolean
has_value (const QuoJson *json, const char *name)
{
  for (guint i = 0; i < quo_json_length (json); i++)
    if (has_value (quo_json_nth (json, i), name)
        || (quo_json_kind (json) == QUO_JSON_OBJECT && g_str_equal (quo_json_key (json, i), name)))
      return TRUE;
  return g_strcmp0 (quo_json_text (json), name) == 0;
}

/* Whether @name is a word of a string in @json, as in a transaction or a log command. */
static gboolean
has_word (const QuoJson *json, const char *name)
{
  const char *text = quo_json_text (json);

  for (guint i = 0; i < quo_json_length (json); i++)
    if (has_word (quo_json_nth (json, i), name))
      return TRUE;
  for (const char *p = text; p != NULL && *p != '\0' && (p = strstr (p, name)) != NULL; p++)
    if ((p == text || strchr (" ,=\"", p[-1]) != NULL)
        && strchr (" ,=\"", p[strlen (name)]) != NULL)
      return TRUE;
  return FALSE;
}

static gboolean
is_stored_value (QuoScenario *scenario, const char *name)
{
  static const char *const keys[] = { "script", "initial", "expect", "task", "lesson" };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (has_value (quo_json_get (scenario->root, keys[i]), name))
      return TRUE;
  return FALSE;
}

/* Finds what a name in brackets stands for. Returns FALSE if it is nothing in the scenario. */
static gboolean
resolve (QuoScenario *scenario, const char *name, QuoTextSpan *span)
{
  const QuoDeclaration *declaration = &scenario->protocol->declaration;
  int participant = quo_scenario_find (scenario, name);
  int kind = quo_keyword_index (declaration->messages, sizeof (QuoMessageSpec), name);

  if (participant < 0 && name[1] != '\0' && !is_stored_value (scenario, name))
    participant = find_participant (scenario, name, name, name + strlen (name));
  if (participant >= 0)
    set_participant (span, scenario, participant);
  else if (kind >= 0
           && (g_str_equal (declaration->messages[kind].id, name)
               || !is_stored_value (scenario, name)))
    {
      span->kind = QUO_TEXT_SPAN_MESSAGE;
      span->index = kind;
    }
  else
    /* A run can compute any number. */
    return is_stored_value (scenario, name)
           || has_word (quo_json_get (scenario->root, "script"), name)
           || has_word (quo_json_get (scenario->root, "initial"), name)
           || g_regex_match_simple ("^([^\\pL]*\\d[^\\pL]*)$", name, 0, 0);
  return TRUE;
}

static QuoRichText *
new_rich_text (QuoScenario *scenario, const char *text, gboolean has_marks)
{
  QuoRichText *self = parse (text, has_marks);

  if (scenario == NULL)
    return self;

  g_autofree QuoTextSpan *marked = self->spans;
  GArray *spans = g_array_new (FALSE, FALSE, sizeof (QuoTextSpan));

  for (guint i = 0; i < self->n_spans; i++)
    {
      g_autofree char *name = span_text (self, &marked[i]);

      if (marked[i].kind == QUO_TEXT_SPAN_WORDS)
        add_words (spans, scenario, self->text, marked[i]);
      else
        {
          resolve (scenario, name, &marked[i]);
          g_array_append_val (spans, marked[i]);
        }
    }
  self->n_spans = spans->len;
  self->spans = (QuoTextSpan *) (gpointer) g_array_free (spans, FALSE);
  return self;
}

/**
 * quo_rich_text_new:
 * @scenario: (nullable): supplies the names
 * @text: translated UTF-8, with marks if @scenario is a lesson
 *
 * Returns: (transfer full): the text and its spans; an empty text has no span
 */
QuoRichText *
quo_rich_text_new (QuoScenario *scenario, const char *text)
{
  g_return_val_if_fail (text != NULL, NULL);

  return new_rich_text (scenario, text, quo_scenario_is_lesson (scenario));
}

/**
 * quo_rich_text_new_plain:
 *
 * Like quo_rich_text_new(), for a text that has no marks, even in a lesson.
 */
QuoRichText *
quo_rich_text_new_plain (QuoScenario *scenario, const char *text)
{
  g_return_val_if_fail (text != NULL, NULL);

  return new_rich_text (scenario, text, FALSE);
}

/**
 * quo_rich_text_new_for_step:
 *
 * Returns: (transfer full): the translated “text” of narration step @step
 */
QuoRichText *
quo_rich_text_new_for_step (QuoScenario *scenario, guint step)
{
  QUO_IN_SCENARIO_LANGUAGE (scenario);

  return quo_rich_text_new (scenario,
                            quo_reader_prose (quo_scenario_step_json (scenario, step), "text"));
}

/**
 * quo_rich_text_new_for_because:
 *
 * Returns: (transfer full): the step's translated “because”; empty if it asks nothing
 */
QuoRichText *
quo_rich_text_new_for_because (QuoScenario *scenario, guint step)
{
  QUO_IN_SCENARIO_LANGUAGE (scenario);

  return quo_rich_text_new (scenario,
                            quo_reader_prose (quo_json_get (quo_scenario_step_json (scenario, step),
                                                            "ask"),
                                              "because"));
}

/**
 * quo_rich_text_new_for_choice:
 * @choice: one of the step's “choices”, from 0
 *
 * Returns: (transfer full): that choice, translated
 */
QuoRichText *
quo_rich_text_new_for_choice (QuoScenario *scenario, guint step, guint choice)
{
  const QuoJson *ask = quo_json_get (quo_scenario_step_json (scenario, step), "ask");
  const char *text = quo_json_text (quo_json_nth (quo_json_get (ask, "choices"), choice));

  g_return_val_if_fail (text != NULL, NULL);

  return quo_rich_text_new (scenario, quo_scenario_translate (scenario, text));
}

/**
 * quo_rich_text_free:
 * @self: (transfer full): a text
 */
void
quo_rich_text_free (QuoRichText *self)
{
  g_free (self->text);
  g_free (self->spans);
  g_free (self);
}

/**
 * quo_marked_text_strip:
 *
 * Returns: (transfer full): @text without its marks and escapes
 */
char *
quo_marked_text_strip (const char *text)
{
  g_autoptr (QuoRichText) rich = parse (text, TRUE);

  return g_steal_pointer (&rich->text);
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

/**
 * quo_marked_text_signature:
 *
 * Returns: (transfer full): the distinct marks and placeholders of @text, sorted. A translation
 *   must have the signature of its source.
 */
char *
quo_marked_text_signature (const char *text)
{
  g_autoptr (QuoRichText) rich = parse (text, TRUE);
  g_autoptr (GPtrArray) marks = g_ptr_array_new_with_free_func (g_free);
  GString *signature = g_string_new (NULL);

  for (guint i = 0; i < rich->n_spans; i++)
    {
      g_autofree char *name = span_text (rich, &rich->spans[i]);

      if (rich->spans[i].kind == QUO_TEXT_SPAN_VALUE)
        g_ptr_array_add (marks, g_strdup_printf ("[%s]", name));
      g_ptr_array_add (marks, g_strdup (rich->spans[i].is_term ? "**" : ""));
      g_ptr_array_add (marks, g_strdup (rich->spans[i].is_wrong ? "!!" : ""));
    }
  g_ptr_array_add (marks, g_strdup (find_mark (text, "{1}") != NULL ? "{1}" : ""));
  g_ptr_array_add (marks, g_strdup (find_mark (text, "{2}") != NULL ? "{2}" : ""));
  g_ptr_array_sort (marks, compare_texts);
  for (guint i = 0; i < marks->len; i++)
    if (i == 0 || !g_str_equal (marks->pdata[i], marks->pdata[i - 1]))
      g_string_append (signature, marks->pdata[i]);
  return g_string_free (signature, FALSE);
}

/* Returns the names in brackets that stand for nothing in @scenario. */
GPtrArray *
quo_marked_text_unknown (QuoScenario *scenario, const char *text)
{
  g_autoptr (QuoRichText) rich = parse (text, TRUE);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < rich->n_spans; i++)
    {
      g_autofree char *name = span_text (rich, &rich->spans[i]);

      if (rich->spans[i].kind == QUO_TEXT_SPAN_VALUE && !resolve (scenario, name, &rich->spans[i]))
        g_ptr_array_add (names, g_steal_pointer (&name));
    }
  return names;
}
