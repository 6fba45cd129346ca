/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Assigns the operations of classroom notation to their processes. */

#include "history/classroom/scan.h"

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"
#include "history/formats/reader.h"

#include <string.h>

#define QUOTED_CHARS_MAX 24

/* The name of the variable of a text that names none. */
#define ONLY_KEY "x"

typedef struct
{
  const char *name;
  QuoHistory *history;
  QuoClassroomText *result;
  GHashTable *processes; /* a case-folded label to its process + 1 */
  GHashTable *keys;      /* a case-folded key to its QuoValue */
  GHashTable *used_bars; /* places in the lines; see quo_classroom_find_bars() */
  guint32 process;       /* that the next operation belongs to, + 1; 0 if that is unknown */
  guint32 n_closed;      /* processes that precede a blank line */
  guint32 n_operations;
  guint32 n_keyless;  /* operations that name no variable */
  QuoValue zero_word; /* as a line of initial values spells 0; or QUO_VALUE_NONE */
  gboolean is_table;

  /* What has happened since the latest name. */
  guint32 name_line;
  guint32 n_since_name; /* operations */
  guint32 first_line;   /* of these */
  gboolean has_blank_line;
  gboolean is_name_stacked; /* it follows a similar name that has no operation */
  gboolean has_inline_name; /* any name so far has an operation on its line */
  guint32 continued_line;   /* the first that continues a process other than the first; or 0 */

  /* The items of a list are either the steps of one history, or several histories. */
  guint32 n_before_item; /* processes that precede the current item */
  guint n_item_names;
  gboolean has_items;
  gboolean may_list_histories;

  /* A rule or a comment between two blocks of lines may separate histories too. */
  guint32 n_before_rule; /* operations that precede the first such line; or 0 */
  guint32 first_process; /* that has an operation, + 1 */
  gboolean has_repeated_name;

  guint32 number; /* of the current line */
  const QuoClassroomLine *line;
  const char *at;
  guint n_line_names;
  guint n_named_lines;
  QuoJsonPlace doubled; /* the first name that follows itself on its line; or line 0 */
  GError **error;       /* NULL after the first */
} ClassroomScanner;

static QuoJsonPlace
find_place (const ClassroomScanner *self)
{
  return (QuoJsonPlace){ self->number,
                         (guint32) g_utf8_pointer_to_offset (self->line->text, self->at) + 1 };
}

/* Takes @message, and returns FALSE. */
static gboolean
fail (const ClassroomScanner *self, char *message)
{
  return quo_classroom_fail (self->error, self->name, self->number, find_place (self).column,
                             message);
}

static void
note_fit (const ClassroomScanner *self, QuoClassroomFit fit)
{
  self->result->fit = MAX (self->result->fit, fit);
}

static gboolean
refuse_schedule (const ClassroomScanner *self)
{
  note_fit (self, QUO_CLASSROOM_FIT_OPERATION);
  return fail (self, g_strdup_printf (_ ("a schedule without values is not supported; write one "
                                         "line for each process or transaction, with the value of "
                                         "every read and write, as in “%s”"),
                                      "T1: R(x)0 W(x)1"));
}

static gboolean
refuse_text (const ClassroomScanner *self)
{
  glong length = g_utf8_strlen (self->at, (gssize) strcspn (self->at, " \t"));
  g_autofree char *word = g_utf8_substring (self->at, 0, MIN (length, QUOTED_CHARS_MAX));
  g_autofree char *shown = quo_visible_text (word);

  if (quo_classroom_begins_with (QUO_TOKEN_SCHEDULE, self->at))
    return refuse_schedule (self);
  return fail (self, g_strdup_printf (_ ("expected a read or write with its variable and value, "
                                         "as in “%s”, but found “%s”; a comment begins with “#”"),
                                      QUO_CLASSROOM_EXAMPLE, shown));
}

static gboolean
intern_key (ClassroomScanner *self, const char *text, QuoValue *ret_key)
{
  QuoNames *names = quo_history_names (self->history);
  g_autofree char *folded = g_utf8_casefold (text, -1);
  QuoValue known = GPOINTER_TO_UINT (g_hash_table_lookup (self->keys, folded));

  *ret_key = quo_names_intern (names, text);
  if (known != QUO_VALUE_NONE && known != *ret_key)
    return fail (self, g_strdup_printf (_ ("the variables “%s” and “%s” differ only in case; "
                                           "spell them alike, or rename one"),
                                        quo_names_get (names, known), text));
  g_hash_table_insert (self->keys, g_steal_pointer (&folded), GUINT_TO_POINTER (*ret_key));
  return TRUE;
}

static QuoValue
intern_value (ClassroomScanner *self, const GMatchInfo *info)
{
  g_autofree char *text = g_match_info_fetch_named (info, "value");

  return quo_classroom_begins_with (QUO_TOKEN_NIL, text)
           ? QUO_VALUE_NONE
           : quo_names_intern (quo_history_names (self->history), text);
}

/* @key is QUO_VALUE_NONE for all variables. */
static gboolean
declare_initial (ClassroomScanner *self, QuoValue key, QuoValue value)
{
  gpointer known = NULL;

  if (g_hash_table_lookup_extended (self->result->declared, GUINT_TO_POINTER (key), NULL, &known)
      && GPOINTER_TO_UINT (known) != value)
    return fail (self, g_strdup (_ ("this initial value contradicts an earlier one")));
  g_hash_table_insert (self->result->declared, GUINT_TO_POINTER (key), GUINT_TO_POINTER (value));
  if (key == QUO_VALUE_NONE)
    quo_history_set_initial (self->history, value);
  else
    quo_history_set_initial_of (self->history, key, value);
  return TRUE;
}

static void
note_sentence (ClassroomScanner *self, const GMatchInfo *info, QuoValue value)
{
  g_autofree char *words = g_match_info_fetch (info, 0);
  QuoClassroomSentence sentence = { find_place (self), value };
  gboolean is_marked = strchr (words, '=') != NULL
                       || quo_classroom_begins_with (QUO_TOKEN_INITIAL_WORD, self->line->text);

  if (!is_marked && value != QUO_VALUE_NONE)
    g_array_append_val (self->result->sentences, sentence);
}

static gboolean
take_initial_value (ClassroomScanner *self, const GMatchInfo *info)
{
  g_autofree char *keys = g_match_info_fetch_named (info, "keys");
  QuoValue value = intern_value (self, info), key = QUO_VALUE_NONE;

  if (g_ascii_strcasecmp (quo_history_text (self->history, value), "zero") == 0)
    {
      self->zero_word = value;
      value = quo_names_intern (quo_history_names (self->history), "0");
    }
  note_sentence (self, info, value);
  if (!quo_classroom_match_has (info, "keys"))
    return declare_initial (self, QUO_VALUE_NONE, value);
  for (const char *at = keys; *at != '\0'; at += strspn (at, "=, \t"))
    {
      const char *end = quo_classroom_skip (QUO_TOKEN_WORD, at);
      g_autofree char *word = g_strndup (at, (gsize) (end - at));

      at = MAX (end, g_utf8_next_char (at));
      if (*word == '\0' || g_ascii_strcasecmp (word, "and") == 0)
        continue;
      if (!intern_key (self, word, &key) || !declare_initial (self, key, value))
        return FALSE;
    }
  return TRUE;
}

/* Returns where the initial values of the line begin, or NULL. Below a process, a bare “x = 1” would
 * be meant as a write. “Init: W(x)0” and “Init: Wx=0” are processes. */
static const char *
find_initial_values (const ClassroomScanner *self)
{
  g_autoptr (GMatchInfo) start = quo_classroom_match (QUO_TOKEN_INITIAL_START, self->at);
  const char *values = quo_classroom_match_end (start);
  gboolean is_announced = quo_classroom_match_has (start, "word") || self->n_operations == 0;

  if (!is_announced || quo_classroom_begins_with (QUO_TOKEN_OPERATION, values)
      || !quo_classroom_begins_with (QUO_TOKEN_INITIAL_VALUE, values))
    return NULL;

  gboolean follows_bare_name = self->process > 0 && !quo_classroom_match_has (start, "word");

  return follows_bare_name ? NULL : values;
}

/* Takes the initial values at the start of the line, if it has any. */
static gboolean
take_initial_values (ClassroomScanner *self)
{
  const char *values = find_initial_values (self);

  for (self->at = values != NULL ? values : self->at; values != NULL && *self->at != '\0';)
    {
      g_autoptr (GMatchInfo) info = quo_classroom_match (QUO_TOKEN_INITIAL_VALUE, self->at);

      if (info == NULL && quo_classroom_begins_with (QUO_TOKEN_LABEL, self->at))
        return TRUE;
      if (info == NULL)
        return fail (self, g_strdup (_ ("expected an initial value, as in “x = 0”")));
      if (!take_initial_value (self, info))
        return FALSE;
      self->at = quo_classroom_skip (QUO_TOKEN_FILLER, quo_classroom_match_end (info));
    }
  return TRUE;
}

static void
add_process (ClassroomScanner *self, const char *label)
{
  QuoJsonPlace place = find_place (self);

  self->process = quo_history_add_process (self->history, label) + 1;
  g_array_append_val (self->result->name_places, place);
  g_ptr_array_add (self->result->programs,
                   g_array_new (FALSE, FALSE, sizeof (QuoClassroomOperation)));
}

/* “P1” and “P2” are, and so are “Alice” and “Bob”. A heading such as “Example” and “P1” are not. */
static gboolean
are_similar (const char *one, const char *other)
{
  gsize stem = strcspn (one, G_CSET_DIGITS), other_stem = strcspn (other, G_CSET_DIGITS);

  if (one[stem] == '\0' || other[other_stem] == '\0')
    return one[stem] == other[other_stem];
  return stem == other_stem && g_ascii_strncasecmp (one, other, stem) == 0;
}

/* Whether the first repeated name starts over, directly after a heading, a rule or a comment. */
static gboolean
may_begin_history (const ClassroomScanner *self, gboolean follows_heading)
{
  gboolean follows_rule = self->n_before_rule == self->n_operations;

  if (self->has_repeated_name || self->process != self->first_process)
    return FALSE;

  const GArray *program = self->result->programs->pdata[self->process - 1];

  return program->len < self->n_operations && (follows_heading || follows_rule);
}

static gboolean
check_repeated_name (ClassroomScanner *self, const char *label, gboolean follows_heading)
{
  if (self->process <= self->n_closed)
    return fail (self, g_strdup_printf (_ ("“%s” appears again after a blank line; check one "
                                           "history at a time, or remove the blank line"),
                                        label));
  if (self->process <= self->n_before_item && self->may_list_histories)
    return fail (self, g_strdup_printf (_ ("“%s” appears again in another item of the list; check "
                                           "one history at a time, or write each process on one "
                                           "line"),
                                        label));
  if (may_begin_history (self, follows_heading))
    return fail (self, g_strdup_printf (_ ("“%s” appears again after a heading, a rule or a "
                                           "comment; check one history at a time, or write each "
                                           "process on one line"),
                                        label));
  self->has_repeated_name = TRUE;
  return TRUE;
}

static void
note_doubled_name (ClassroomScanner *self, const char *previous, const char *label)
{
  gboolean is_doubled = self->n_line_names > 0 && g_strcmp0 (previous, label) == 0;

  if (is_doubled && self->doubled.line == 0)
    self->doubled = find_place (self);
}

/* Whether the name @info begins a row of a table, as in “| P1 | W(x)1 |” and “P1 | W(x)1”. */
static gboolean
is_in_cell (const ClassroomScanner *self, const GMatchInfo *info)
{
  const char *text = self->line->text, *end = quo_classroom_match_end (info);
  const char *next = end + strspn (end, " \t");

  return quo_classroom_is_bar (text + strspn (text, " \t"))
         || (end[-1] != ':' && quo_classroom_is_bar (next) && g_ascii_isspace (next[1]));
}

static gboolean
take_label (ClassroomScanner *self, const GMatchInfo *info)
{
  g_autofree char *name = g_match_info_fetch_named (info, "name");
  g_autofree char *number = g_match_info_fetch_named (info, "number");
  g_autofree char *label = g_strconcat (name, number, NULL);
  g_autofree char *folded = g_utf8_casefold (label, -1);
  const char *previous
    = self->process > 0 ? quo_history_process_label (self->history, self->process - 1) : NULL;
  gboolean follows_bare_name = previous != NULL && self->n_since_name == 0;
  const char *gap = self->at;

  /* Punctuation between two names, as in “P1: ; P2: W(x)1”, shows that the first is idle. */
  while (gap > self->line->text && g_ascii_isspace (gap[-1]))
    gap--;
  self->is_name_stacked = follows_bare_name && (self->n_line_names == 0 || gap[-1] == ':')
                          && are_similar (previous, label);
  self->is_table |= is_in_cell (self, info);
  note_fit (self, QUO_CLASSROOM_FIT_NAME);
  note_doubled_name (self, previous, label);
  self->name_line = self->number;
  self->n_since_name = 0;
  self->has_blank_line = FALSE;
  self->n_named_lines += self->n_line_names == 0 ? 1 : 0;
  self->n_line_names++;
  self->may_list_histories |= self->has_items && ++self->n_item_names > 1;
  self->process = GPOINTER_TO_UINT (g_hash_table_lookup (self->processes, folded));
  if (self->process > 0)
    return check_repeated_name (self, label, follows_bare_name);
  add_process (self, label);
  g_hash_table_insert (self->processes, g_steal_pointer (&folded),
                       GUINT_TO_POINTER (self->process));
  return TRUE;
}

/* In W2(x)a, the index repeats the number of the process. */
static gboolean
belongs_to_process (const ClassroomScanner *self, const GMatchInfo *info)
{
  if (self->process == 0)
    return FALSE;

  g_autofree char *index = g_match_info_fetch_named (info, "index");
  const char *label = quo_history_process_label (self->history, self->process - 1);

  return index == NULL || *index == '\0'
         || g_str_equal (index, label + strcspn (label, G_CSET_DIGITS));
}

/* A PDF yields its text column by column: the names, and then blocks of operations that belong to
 * any of them. A name that heads a single line of operations is not that. */
static gboolean
may_belong_to_others (const ClassroomScanner *self)
{
  gboolean is_first = self->n_since_name == 0;
  gboolean is_below_name = self->name_line < self->number;
  gboolean is_under_heading
    = !self->has_inline_name && (is_first || self->first_line == self->number);

  if (is_first && self->is_name_stacked && (is_below_name || self->n_line_names > 1))
    return TRUE;
  return self->has_blank_line && !is_under_heading;
}

/* Lecture notes draw each client's intervals on a line without a name. */
static void
begin_unnamed_process (ClassroomScanner *self)
{
  g_autofree char *label = g_strdup_printf (_ ("Line %u"), self->number);

  add_process (self, label);
  self->name_line = self->number;
  self->n_since_name = 0;
  self->has_blank_line = FALSE;
}

static gboolean
take_key (ClassroomScanner *self, const GMatchInfo *info, QuoValue *ret_key)
{
  g_autofree char *key = g_match_info_fetch_named (info, "key");
  gboolean is_named = quo_classroom_match_has (info, "key");

  if (self->n_keyless != (is_named ? 0 : self->n_operations))
    return fail (self, g_strdup_printf (_ ("only some operations name their variable; name it in "
                                           "all of them, as in “%s”"),
                                        QUO_CLASSROOM_EXAMPLE));
  self->n_keyless += is_named ? 0 : 1;
  return intern_key (self, is_named ? key : ONLY_KEY, ret_key);
}

static gboolean
take_operation (ClassroomScanner *self, const GMatchInfo *info)
{
  QuoClassroomOperation operation
    = { .kind = quo_classroom_match_has (info, "write") ? QUO_OPERATION_WRITE : QUO_OPERATION_READ,
        .line = self->number,
        .shares_line = self->n_line_names > 1,
        .bars = quo_classroom_find_bars (self->line, self->at, quo_classroom_match_end (info),
                                         self->used_bars) };

  note_fit (self, QUO_CLASSROOM_FIT_OPERATION);
  if (self->process == 0 && g_hash_table_size (self->processes) == 0 && operation.bars.n_bars == 2)
    begin_unnamed_process (self);
  if (!belongs_to_process (self, info))
    return quo_classroom_begins_with (QUO_TOKEN_SCHEDULE, self->at)
             ? refuse_schedule (self)
             : fail (self, g_strdup_printf (_ ("this operation must follow the name of its "
                                               "process, as in “%s”"),
                                            QUO_CLASSROOM_EXAMPLE));
  if (may_belong_to_others (self))
    return fail (self, g_strdup_printf (_ ("it is unclear which process this operation belongs to, "
                                           "as in text that a PDF yields column by column; write "
                                           "each process on one line, as in “%s”"),
                                        QUO_CLASSROOM_EXAMPLE));
  if (!take_key (self, info, &operation.key))
    return FALSE;
  note_fit (self, QUO_CLASSROOM_FIT_START);
  operation.value = intern_value (self, info);
  operation.process = self->process - 1;
  operation.follows_name = self->n_since_name++ == 0;
  operation.is_beside_name = self->name_line == self->number;
  self->has_inline_name |= operation.is_beside_name;
  if (operation.follows_name)
    self->first_line = self->number;
  if (self->name_line < self->number && self->result->programs->len > 1
      && self->continued_line == 0)
    self->continued_line = self->number;
  if (self->n_operations++ == 0)
    self->first_process = self->process;
  g_array_append_val (self->result->programs->pdata[operation.process], operation);
  return TRUE;
}

/* Letters mark the parts of an exercise, so they may separate histories. */
static void
take_marker (ClassroomScanner *self)
{
  g_autoptr (GMatchInfo) marker = quo_classroom_match (QUO_TOKEN_MARKER, self->at);

  if (marker == NULL || quo_classroom_begins_with (QUO_TOKEN_LABEL, self->at))
    return;
  self->at = quo_classroom_match_end (marker);
  self->may_list_histories |= quo_classroom_match_has (marker, "letter")
                              || (!self->has_items && self->result->programs->len > 1);
  self->has_items = TRUE;
  self->n_before_item = self->result->programs->len;
  self->n_item_names = 0;
}

static gboolean
scan_line (ClassroomScanner *self)
{
  const char *text = self->line->text;

  if (text[strspn (text, " \t")] == '\0')
    {
      self->n_closed = self->result->programs->len;
      self->has_blank_line = TRUE;
    }
  self->n_line_names = 0;
  self->at = quo_classroom_skip (QUO_TOKEN_FILLER, text);
  if (*self->at == '\0' && self->n_before_rule == 0)
    self->n_before_rule = self->n_operations;
  take_marker (self);
  if (!take_initial_values (self))
    return FALSE;
  while (*self->at != '\0')
    {
      g_autoptr (GMatchInfo) label = quo_classroom_match (QUO_TOKEN_LABEL, self->at);
      g_autoptr (GMatchInfo) operation = quo_classroom_match (QUO_TOKEN_OPERATION, self->at);

      if (label == NULL && operation == NULL)
        return refuse_text (self);
      if (!(label != NULL ? take_label (self, label) : take_operation (self, operation)))
        return FALSE;
      self->at = quo_classroom_skip (QUO_TOKEN_FILLER,
                                     quo_classroom_match_end (label != NULL ? label : operation));
    }
  if (self->result->stray_line == 0
      && quo_classroom_has_stray_interval (self->line, self->used_bars))
    self->result->stray_line = self->number;
  /* The labels may head columns, so the next line need not continue the last of them. */
  if (self->n_line_names > 1 || g_hash_table_size (self->processes) == 0)
    self->process = 0;
  return TRUE;
}

/* Text from a PDF may also lack blank lines. It then looks like a long process that continues. */
static void
report_continuation (const ClassroomScanner *self)
{
  if (self->continued_line == 0)
    return;

  g_autofree char *text
    = g_strdup_printf (_ (
                         "A line without a name, such as line %u, continues the process above it."),
                       self->continued_line);

  /* Assumption "continued-lines": A line of an exercise that has no name continues the process
   * above it. */
  quo_history_assume (self->history, "continued-lines", text);
}

/* Textbooks print two figures beside each other. Only in a history of one line is it clear that a
 * process goes on after its name. */
static gboolean
check_side_by_side (const ClassroomScanner *self)
{
  if (self->doubled.line == 0 || self->n_named_lines == 1)
    return TRUE;
  return quo_classroom_fail (self->error, self->name, self->doubled.line, self->doubled.column,
                             g_strdup (_ ("this name is repeated on its line, so two histories may "
                                          "stand side by side. If they do, check one at a time. "
                                          "Otherwise, leave the repeated name out")));
}

/* After “Initially x is zero”, R(x)zero is a read of 0 too. */
static void
replace_zero_word (const ClassroomScanner *self)
{
  if (self->zero_word == QUO_VALUE_NONE)
    return;
  quo_each_pointer (GArray, program, self->result->programs)
    quo_each (QuoClassroomOperation, operation, program)
      if (operation->value == self->zero_word)
        operation->value = quo_history_lookup (self->history, "0");
}

static gboolean
scan_lines (ClassroomScanner *self, const GArray *lines, QuoClassroomFit wanted)
{
  gboolean has_failed = FALSE;

  while (self->number < lines->len && !(has_failed && self->result->fit >= wanted))
    {
      self->line = &g_array_index (lines, QuoClassroomLine, self->number++);
      if (scan_line (self))
        continue;
      if (wanted == QUO_CLASSROOM_FIT_START)
        return FALSE;
      has_failed = TRUE;
      self->error = NULL;
    }
  return !has_failed;
}

/* Adds the processes and the declared initial values of @text to @history.
 *
 * @wanted: the lines after an error are scanned only while they could lead to this fit
 * @ret_text: (out): to be cleared; after an error, only its fit has a meaning */
gboolean
quo_classroom_scan (const char *name,
                    const GString *text,
                    QuoClassroomFit wanted,
                    QuoHistory *history,
                    QuoClassroomText *ret_text,
                    GError **error)
{
  g_autoptr (GHashTable) processes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) used_bars = g_hash_table_new (NULL, NULL);
  ClassroomScanner self = { name, history, ret_text, processes, keys, used_bars, .error = error };

  *ret_text = (QuoClassroomText){
    .lines = quo_classroom_split_lines (text->str, text->len),
    .name_places = g_array_new (FALSE, FALSE, sizeof (QuoJsonPlace)),
    .programs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref),
    .declared = g_hash_table_new (NULL, NULL),
    .sentences = g_array_new (FALSE, FALSE, sizeof (QuoClassroomSentence)),
  };
  if (!scan_lines (&self, ret_text->lines, wanted) || !check_side_by_side (&self))
    return FALSE;
  /* The rules of a table are no intervals. */
  if (self.is_table)
    ret_text->stray_line = 0;
  replace_zero_word (&self);
  report_continuation (&self);
  if (self.n_operations > 0)
    return TRUE;
  g_set_error (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM,
               _ ("%s: no process has an operation; expected a line such as “%s”"), name,
               QUO_CLASSROOM_EXAMPLE);
  return FALSE;
}

void
quo_classroom_text_clear (QuoClassroomText *self)
{
  g_clear_pointer (&self->lines, g_array_unref);
  g_clear_pointer (&self->name_places, g_array_unref);
  g_clear_pointer (&self->programs, g_ptr_array_unref);
  g_clear_pointer (&self->declared, g_hash_table_unref);
  g_clear_pointer (&self->sentences, g_array_unref);
}
