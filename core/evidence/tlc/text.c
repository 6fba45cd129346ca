/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The counterexamples in TLC's console output. With -tool, as the Toolbox and the VS Code
 * extension run it, each message stands between marker lines and has no prefix such as "Error:"
 * or "State". With -continue there are several counterexamples, which are the sections.
 * With "-simulate file=NAME", TLC writes each behaviour as a module that defines STATE_1 and so on.
 * A trace specification, NAME_TTrace_N.tla, defines "trace" as a sequence with one state on each line.
 * That omits stuttering and the step that closes a loop; only the property "_prop" shows them.
 */

#include "evidence/tlc/tlc-private.h"

#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

#define STATE_BYTES_MAX (4u << 20)
#define REMARKS_MAX     5
#define MARKER          "@!@!@"
#define NO_BREAK_SPACE  "\xc2\xa0"

typedef struct
{
  QuoTlcReader *reader;
  QuoInput *input;
  QuoEvidence *evidence;
  char *error;       /* the first since the last counterexample began */
  gboolean is_error; /* the next line begins an error message */
  gboolean is_state; /* the next line is the heading of a state, which may be only a number */
  guint n_behaviours;
  gint64 number;        /* of the latest state */
  char *comment;        /* in a module, the action that leads to the next state */
  gboolean is_property; /* the next line begins the formula of "_prop" */
  gint64 lasso_start;   /* as "_next" gives it, before the states; or 0 */
} Text;

/* Output that was copied from a web page or a CI log has no-break spaces and colour codes.
 * Replaces or removes them between two offsets. Returns: the new offset of @end */
static gsize
clean (QuoInput *input, gsize start, gsize end)
{
  char *text = input->window->str + input->at;
  gsize kept = start;

  for (gsize i = start; i < end; i++)
    {
      gsize n = text[i] == '\033' && text[i + 1] == '['
                  ? 2 + strspn (text + i + 2, G_CSET_DIGITS ";")
                  : 0;

      if (n > 0 && text[i + n] == 'm')
        i += n;
      else if (text[i] == NO_BREAK_SPACE[0] && text[i + 1] == NO_BREAK_SPACE[1])
        {
          text[kept++] = ' ';
          i++;
        }
      else
        text[kept++] = text[i];
    }
  if (kept < end)
    g_string_erase (input->window, (gssize) (input->at + kept), (gssize) (end - kept));

  return kept;
}

/* Returns: the offset after the line that begins @start bytes ahead */
static gsize
line_end (QuoInput *input, gsize start)
{
  gsize offset = start;
  gsize length;

  while ((length = quo_input_need (input, offset + 1)) > offset && offset <= STATE_BYTES_MAX)
    {
      const char *feed = memchr (quo_input_text (input) + offset, '\n', length - offset);

      offset = feed != NULL ? (gsize) (feed - quo_input_text (input)) + 1 : length;
      if (feed != NULL)
        break;
    }
  if (offset > STATE_BYTES_MAX)
    quo_input_fail (input, input->place, _ ("this value is larger than %u MiB"),
                    STATE_BYTES_MAX >> 20);

  return clean (input, start, offset);
}

static gboolean
continues_state (const char *line, gboolean is_first)
{
  const char *word = line + strspn (line, " \t");

  if (*word == '\n' || *word == '\0')
    return FALSE;
  if (word > line || g_str_has_prefix (line, "/\\") || strchr ("])}>", *line) != NULL)
    return !g_str_has_prefix (word, "State ");
  word += strspn (word, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_");

  return is_first && word[strspn (word, " ")] == '=';
}

static gboolean
is_chosen (const Text *self)
{
  return self->n_behaviours == self->evidence->info.options.section;
}

static void
begin_behaviour (Text *self)
{
  g_autofree char *error = g_steal_pointer (&self->error);

  self->n_behaviours++;
  quo_evidence_section (self->evidence, error != NULL ? error : "");
  if (is_chosen (self))
    self->reader->failure = g_steal_pointer (&error);
}

/* Reads the variables that follow the heading of a state. */
static void
read_state (Text *self, gint64 number, const char *heading)
{
  g_autoptr (QuoJson) action = quo_tlc_parse_action (heading);
  g_autoptr (QuoJson) variables = NULL;
  g_autofree char *text = NULL;
  gsize length = 0;

  if (self->n_behaviours == 0 || number <= self->number)
    begin_behaviour (self);
  else if (number > self->number + 1 && is_chosen (self)
           && self->evidence->info.remarks->len < REMARKS_MAX)
    quo_evidence_remark (self->evidence,
                         _ ("Warning: the states between state %u and state %u are missing."),
                         (guint) self->number, (guint) number);
  self->number = number;
  for (gsize next; (next = line_end (self->input, length)) > length && self->input->error == NULL
                   && continues_state (quo_input_text (self->input) + length, length == 0);)
    length = next;
  text = g_strndup (quo_input_text (self->input), length);
  if (is_chosen (self) && quo_input_validate (self->input, length))
    variables = quo_tlc_parse_state (self->input, text);
  if (variables != NULL)
    quo_tlc_add_state (self->reader, number, number, variables, action);
  quo_input_skip (self->input, length);
}

/* The step that closes a loop leads to a state that was printed before. */
static void
close_loop (Text *self, gint64 number, const char *heading)
{
  GPtrArray *states = self->reader->sieve.records;
  const char *bracket = strchr (heading, '<');
  g_autoptr (QuoJson) action = bracket != NULL ? quo_tlc_parse_action (bracket) : NULL;

  if (!is_chosen (self) || self->reader->loops_to >= 0)
    return;
  self->reader->loops_to = number;
  for (guint i = 0; i < states->len; i++)
    if (((QuoTlcState *) states->pdata[i])->number == number)
      {
        quo_tlc_add_state (self->reader, self->reader->n_states + 1, number,
                           ((QuoTlcState *) states->pdata[i])->variables, action);
        return;
      }
}

static void
read_error (Text *self, const char *message)
{
  if (g_str_has_prefix (message, "The behavior up to")
      || g_str_has_prefix (message, "The following behavior"))
    return;
  if (self->error == NULL)
    {
      g_autofree char *valid = g_utf8_make_valid (message, (gssize) MIN (strlen (message), 300));

      if (g_str_has_suffix (valid, ".") || g_str_has_suffix (valid, ":"))
        valid[strlen (valid) - 1] = '\0';
      self->error = quo_visible_text (valid);
    }
  if (g_str_has_suffix (message, "by the initial state:"))
    read_state (self, 1, "");
}

/* Returns whether @line belongs to the heading of a state in a module. */
static gboolean
read_definition (Text *self, const char *line)
{
  g_autofree char *action = g_steal_pointer (&self->comment);
  char *rest;

  if (g_str_has_prefix (line, "\\* <"))
    self->comment = g_strdup (strchr (line, '<'));
  if (!g_str_has_prefix (line, "STATE_"))
    return self->comment != NULL;

  gint64 number = g_ascii_strtoll (line + strlen ("STATE_"), &rest, 10);

  if (number < 1 || number >= G_MAXINT32 || !g_str_equal (rest + strspn (rest, " \t"), "=="))
    return FALSE;
  self->reader->is_example = TRUE;
  read_state (self, number, action != NULL ? action : "");

  return TRUE;
}

/* Reads the lines that follow "trace ==" in a trace specification. */
static void
read_sequence (Text *self)
{
  QuoInput *input = self->input;
  gsize length = 0;

  begin_behaviour (self);
  for (gint64 number = 1; (length = line_end (input, 0)) > 0 && input->error == NULL;)
    {
      g_autofree char *text = g_strchomp (g_strndup (quo_input_text (input), length));
      const char *word = text + strspn (text, " \t");

      if (g_str_equal (word, ">>"))
        return;

      gboolean is_state
        = *word != '\0' && !g_str_equal (word, "<<") && !g_str_has_prefix (word, "\\*");
      g_autoptr (QuoJson) variables = is_state && quo_input_validate (input, length)
                                        ? quo_tlc_parse_record (input, text)
                                        : NULL;

      if (variables != NULL && is_chosen (self))
        quo_tlc_add_state (self->reader, number, number, variables, NULL);
      number += is_state;
      quo_input_skip (input, length);
    }
  quo_input_fail (input, input->place, _ ("the sequence of states does not end with “>>”"));
}

static gboolean
read_state_number (const char *line, const char *prefix, gint64 *ret_number)
{
  return g_str_has_prefix (line, prefix)
         && g_ascii_string_to_signed (line + strlen (prefix), 10, 1, G_MAXINT32, ret_number, NULL);
}

/* Returns whether @line begins the states of a trace specification, or says how they continue.
 * TLC's SpecTraceExpressionWriter negates "<>[]" for stuttering, and "[]<>" twice for a loop. The
 * start of a loop is a constant of the configuration, or in older versions a number in "_next". */
static gboolean
read_specification (Text *self, const char *line)
{
  gboolean is_property = self->is_property;
  gint64 number = 0;

  self->is_property = g_str_equal (line, "_prop ==") || (is_property && *line == '\0');
  if (g_str_equal (line, "trace =="))
    {
      read_sequence (self);
      if (self->lasso_start > 0)
        close_loop (self, self->lasso_start, "");
    }
  else if (is_property && g_str_has_prefix (line, "~<>[]"))
    self->reader->stutters = TRUE;
  else if (is_property && g_str_has_prefix (line, "~(([]<>"))
    self->reader->loops = TRUE;
  else if (self->reader->loops && read_state_number (line, "/\\ j = ", &number))
    self->lasso_start = number;
  else if (read_state_number (line, "_TTraceLassoStart = ", &number))
    close_loop (self, number, "");
  else
    return FALSE;
  return TRUE;
}

static void
read_line (Text *self, const char *line)
{
  gboolean is_error = self->is_error;
  gboolean is_state = self->is_state;
  gboolean is_loop = g_str_has_prefix (line, "Back to state ");
  const char *digits = line;
  char *rest;
  gint64 number;

  self->is_error
    = g_str_has_prefix (line, MARKER "STARTMSG ") && g_str_has_suffix (line, ":1 " MARKER);
  self->is_state = g_str_has_prefix (line, MARKER "STARTMSG 2216:");
  if (is_error || g_str_has_prefix (line, "Error: "))
    {
      read_error (self, is_error ? line : line + strlen ("Error: "));
      return;
    }
  if (is_loop)
    digits += strlen ("Back to state ");
  else if (g_ascii_strncasecmp (line, "State ", strlen ("State ")) == 0)
    digits += strlen ("State ");
  number = g_ascii_strtoll (digits, &rest, 10);
  if (number < 1 || number >= G_MAXINT32 || (*rest != ':' && !is_loop))
    return;
  rest += strspn (rest, ": ");
  if (is_loop || g_str_has_prefix (rest, "Back to state"))
    close_loop (self, number, rest);
  else if (g_str_has_prefix (rest, "Stuttering"))
    self->reader->stutters |= is_chosen (self);
  else if (*rest == '<' || (*rest == '\0' && (digits > line || is_state)))
    read_state (self, number, rest);
}

gboolean
quo_tlc_read_text (QuoTlcReader *reader)
{
  QuoInput *input = reader->input;
  Text self = { .reader = reader, .input = input, .evidence = reader->sieve.evidence };
  gsize length;

  self.evidence->info.options.section = MAX (self.evidence->info.options.section, 1);
  while ((length = line_end (input, 0)) > 0 && input->error == NULL)
    {
      g_autofree char *line = g_strstrip (g_strndup (quo_input_text (input), length));

      quo_input_skip (input, length);
      if (!read_definition (&self, line) && !read_specification (&self, line))
        read_line (&self, line);
    }
  g_free (self.error);
  g_free (self.comment);
  if (self.n_behaviours == 0)
    quo_input_fail (input, QUO_NOWHERE, _ ("this output of TLC contains no counterexample"));

  return input->error == NULL;
}
