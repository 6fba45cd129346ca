/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Refuses a history whose text is well formed, but may be meant as another history. */

#include "history/classroom/scan.h"

#include "base/each.h"
#include "base/gettext.h"
#include "history/classroom/name-patterns.h"

#include <string.h>

static gboolean
is_repeated (const QuoClassroomText *text,
             const QuoNamePatterns *patterns,
             const QuoClassroomOperation *own)
{
  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, other, program)
      if (other->kind == own->kind && other->key == own->key && other->value == own->value
          && !quo_name_patterns_are_alike (patterns, own->process, other->process))
        return TRUE;
  return FALSE;
}

/* A question or a solution repeats the operations of other lines, and a heading takes those of the
 * line below it. Returns whether @process, or one that is named alike, does more than that. */
static gboolean
has_own_operation (const QuoClassroomText *text, const QuoNamePatterns *patterns, guint32 process)
{
  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, operation, program)
      if (operation->is_beside_name
          && quo_name_patterns_are_alike (patterns, process, operation->process)
          && !is_repeated (text, patterns, operation))
        return TRUE;
  return FALSE;
}

/* A name without operations changes neither a verdict nor the picture, so it may be anything. */
static gboolean
check_names (const char *name, const QuoClassroomText *text, QuoHistory *history, GError **error)
{
  guint32 n_processes = text->programs->len;
  g_autofree const char **labels = g_new (const char *, n_processes);

  for (guint32 i = 0; i < n_processes; i++)
    labels[i] = quo_history_process_label (history, i);

  g_autoptr (QuoNamePatterns) patterns = quo_name_patterns_new (labels, n_processes);

  for (guint32 i = 0; i < n_processes; i++)
    {
      const GArray *program = text->programs->pdata[i];
      const char *contrast = quo_name_patterns_find_contrast (patterns, i);
      QuoJsonPlace place = g_array_index (text->name_places, QuoJsonPlace, i);

      if (program->len == 0 || contrast == NULL || has_own_operation (text, patterns, i))
        continue;
      return quo_classroom_fail (
        error, name, place.line, place.column,
        g_strdup_printf (_ ("“%s” is not named like “%s”, so this line may be a heading or a note. "
                            "If it is, begin it with “#”. If it is a process, name it like the "
                            "others"),
                         labels[i], contrast));
    }
  return TRUE;
}

/* A number, or a word that some operation reads or writes, is certainly a value. */
static gboolean
is_value (const QuoClassroomText *text, QuoHistory *history, const char *word)
{
  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, operation, program)
      if (g_str_equal (quo_history_text (history, operation->value), word))
        return TRUE;
  return strpbrk (word, G_CSET_DIGITS) != NULL || quo_classroom_is_zero (word);
}

/* “All variables are shared” has the form of “All variables are 0”. */
static gboolean
check_sentences (const char *name,
                 const QuoClassroomText *text,
                 QuoHistory *history,
                 GError **error)
{
  quo_each (const QuoClassroomSentence, sentence, text->sentences)
    {
      const char *word = quo_history_text (history, sentence->value);

      if (!is_value (text, history, word))
        return quo_classroom_fail (
          error, name, sentence->place.line, sentence->place.column,
          g_strdup_printf (_ ("no operation has the value “%s”, so this line may be a note. If it "
                              "is, begin it with “#”. If it states an initial value, begin it with "
                              "“Initially”"),
                           word));
    }
  return TRUE;
}

/* Words of a comment that have the form of an initial value. */
typedef struct
{
  char *keys; /* as they are written; empty for all */
  char *value;
  gboolean is_announced; /* its comment speaks of a start */
  gboolean is_equation;
  gboolean is_asked;  /* it is part of a question */
  gboolean is_beside; /* its comment follows operations, and so describes them */
} ValueMention;

static void
clear_mention (ValueMention *self)
{
  g_free (self->keys);
  g_free (self->value);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ValueMention, clear_mention)

/* Returns whether @mention is about @key. In “the registers are initially 1”, it is about all. */
static gboolean
is_about (const ValueMention *mention, QuoHistory *history, QuoValue key)
{
  g_auto (GStrv) words = g_strsplit_set (mention->keys, "=, \t", -1);
  gboolean is_general
    = *mention->keys == '\0'
      || (!mention->is_equation && quo_history_lookup (history, words[0]) == QUO_VALUE_NONE);

  for (guint i = 0; words[i] != NULL; i++)
    if (g_ascii_strcasecmp (words[i], quo_history_text (history, key)) == 0)
      return TRUE;
  return is_general;
}

static gboolean
may_state_initial_value (const QuoClassroomText *text,
                         QuoHistory *history,
                         const ValueMention *mention)
{
  if (mention->is_announced)
    return mention->is_equation || is_value (text, history, mention->value);
  return mention->is_equation && !mention->is_asked && !mention->is_beside;
}

/* Returns a read that @mention would explain or leave unexplained, if it were stated; or NULL. */
static const QuoClassroomOperation *
find_affected_read (const QuoClassroomText *text, QuoHistory *history, const ValueMention *mention)
{
  gboolean is_nil = quo_classroom_begins_with (QUO_TOKEN_NIL, mention->value);

  if (quo_classroom_is_zero (mention->value) || g_ascii_strcasecmp (mention->value, "zero") == 0)
    return NULL;
  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, read, program)
      {
        const char *result = quo_history_text (history, read->value);
        gboolean is_affected
          = read->value == QUO_VALUE_NONE
              ? !is_nil
              : quo_classroom_is_zero (result) || g_str_equal (result, mention->value);

        if (read->kind == QUO_OPERATION_READ && is_affected
            && !quo_classroom_is_declared (text, read->key)
            && is_about (mention, history, read->key))
          return read;
      }
  return NULL;
}

/* Returns the refusal of @comment, which is a part of @line; or NULL. */
static char *
judge_comment (const QuoClassroomText *text,
               QuoHistory *history,
               const char *line,
               const char *comment)
{
  gboolean is_announced = quo_classroom_begins_with (QUO_TOKEN_INITIAL_WORD, comment);
  gboolean is_beside = comment > line + strspn (line, " \t");

  for (const char *at = comment;;)
    {
      g_autoptr (GMatchInfo) info = quo_classroom_match (QUO_TOKEN_VALUE_MENTION, at);

      if (info == NULL)
        return NULL;
      at = quo_classroom_match_end (info);

      g_autofree char *words = g_match_info_fetch_named (info, "mention");
      g_auto (ValueMention) mention = { .keys = g_match_info_fetch_named (info, "keys"),
                                        .value = g_match_info_fetch_named (info, "value"),
                                        .is_announced = is_announced,
                                        .is_equation = strchr (words, '=') != NULL,
                                        .is_asked = at[strcspn (at, ".:;?")] == '?',
                                        .is_beside = is_beside };
      const QuoClassroomOperation *read = may_state_initial_value (text, history, &mention)
                                            ? find_affected_read (text, history, &mention)
                                            : NULL;

      if (read == NULL)
        continue;

      const char *key = quo_history_text (history, read->key);

      return g_strdup_printf (_ ("this comment may state an initial value, but comments are "
                                 "ignored. If it does, add the line “Initially %s = %s”. "
                                 "Otherwise, add “Initially %s = 0”"),
                              key, mention.value, key);
    }
}

static gboolean
check_comments (const char *name, const QuoClassroomText *text, QuoHistory *history, GError **error)
{
  if (quo_classroom_is_declared (text, QUO_VALUE_NONE))
    return TRUE;
  for (guint32 i = 0; i < text->lines->len; i++)
    {
      const char *line = g_array_index (text->lines, QuoClassroomLine, i).text;
      const char *comment = quo_classroom_find_comment (line);
      char *refusal = comment != NULL ? judge_comment (text, history, line, comment) : NULL;

      if (refusal != NULL)
        return quo_classroom_fail (error, name, i + 1,
                                   (guint32) g_utf8_pointer_to_offset (line, comment) + 1, refusal);
    }
  return TRUE;
}

/* @initial: (nullable): replaces whatever the text says of initial values */
gboolean
quo_classroom_check_meaning (const char *name,
                             const QuoClassroomText *text,
                             const char *initial,
                             QuoHistory *history,
                             GError **error)
{
  if (!check_names (name, text, history, error))
    return FALSE;
  return initial != NULL
         || (check_sentences (name, text, history, error)
             && check_comments (name, text, history, error));
}
