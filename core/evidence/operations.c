/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * None of the formats knows of clients' operations, which consistency models judge. They
 * are said by attributes of a span, by groups of a parser expression, or in words:
 *
 *     invoke write key=x value='a b'
 *     return ok
 */

#include "evidence/evidence-private.h"

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"
#include "contract/parts.h"
#include "evidence/semantics.h"

#include <string.h>

const char * const quo_said_ids[] = {
  "operation", "key", "value", "expected", "initial", "status", "result", "semantics", NULL
};

const char * const quo_status_words[] = { "ok", "failed", "unknown", NULL };

/* Returns: where @word, which may be NULL, stands in @words; or -1 */
int
quo_word_index (const char * const *words,
                const char         *word)
{
  int i = (int) g_strv_length ((char **) words) - 1;

  while (i >= 0 && g_strcmp0 (words[i], word) != 0)
    i--;

  return i;
}

void
quo_said_clear (QuoSaid *self)
{
  for (guint i = 0; i < QUO_N_SAID; i++)
    g_clear_pointer (&self->texts[i], g_free);
  g_clear_pointer (&self->problem, g_free);
}

/* Ignores an id that is not one of quo_said_ids. Only a result can be the empty text. */
void
quo_said_set (QuoSaid    *self,
              const char *id,
              const char *text)
{
  int i = quo_word_index (quo_said_ids, id);

  if (i == QUO_SAID_RESULT && text != NULL)
    self->has_empty_result |= *text == '\0';
  if (i < 0 || text == NULL || *text == '\0')
    return;
  g_free (self->texts[i]);
  self->texts[i] = g_utf8_make_valid (text, -1);
}

/* Where transactions have no parts, one without a value reads the keys that it names. */
static void
spell_out_reads (QuoSaid *self)
{
  g_auto (GStrv) keys = g_strsplit_set (self->texts[QUO_SAID_KEY], " ,", -1);
  g_autoptr (GString) parts = g_string_new (NULL);

  for (char **key = keys; *key != NULL; key++)
    if (**key != '\0')
      quo_parts_append_word (g_string_append (parts, parts->len > 0 ? ", read " : "read "),
                             *key);
  quo_said_set (self, "value", parts->str);
}

static gboolean
is_first_call (QuoHistory *history,
               guint32     event)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->call_event[i] != QUO_NO_EVENT)
      return o->call_event[i] == event;

  return FALSE;
}

/* In an export with “semantics”, a read without a result has returned the empty value. */
static gboolean
must_state_empty_result (QuoTrace       *trace,
                         QuoHistory     *history,
                         const QuoEvent *end)
{
  QuoEvent call;

  if (quo_history_semantics (history) != NULL || end->what != QUO_STATUS_OK)
    return FALSE;
  quo_trace_read (trace, end->cause, &call);

  return call.kind == QUO_EVENT_INVOKE && call.what == QUO_OP_READ;
}

/* Adds what an invocation or a return of a run says. */
void
quo_said_read (QuoSaid    *self,
               QuoTrace   *trace,
               QuoHistory *history,
               guint32     event)
{
  QuoNames *names = quo_trace_names (trace);
  QuoValue initial;
  QuoEvent read;

  quo_trace_read (trace, event, &read);
  if (read.kind == QUO_EVENT_RETURN)
    {
      quo_said_set (self, "status", quo_status_words[MIN (read.what, QUO_STATUS_UNKNOWN)]);
      if (read.values[1] != 0 || must_state_empty_result (trace, history, &read))
        quo_said_set (self, "result", quo_names_get (names, (guint32) read.values[1]));
      return;
    }
  quo_said_set (self, "operation", quo_op_names[read.what]);
  for (guint i = QUO_SAID_KEY; i <= QUO_SAID_EXPECTED; i++)
    quo_said_set (self, quo_said_ids[i], quo_names_get (names, (guint32) read.values[i]));
  initial = quo_history_initial (history, (QuoValue) read.values[1]);
  if (quo_history_object (history, (QuoValue) read.values[1]) == QUO_OBJECT_REGISTER
      || quo_history_own_initial (history, (QuoValue) read.values[1]) != QUO_VALUE_NONE)
    quo_said_set (self, "initial", quo_history_text (history, initial));
  if (is_first_call (history, event))
    quo_said_set (self, "semantics", quo_history_semantics (history));
  if (quo_is_single_write (trace, &read))
    quo_said_set (self, "operation", quo_op_names[QUO_OP_WRITE]);
  else if (read.what == QUO_OP_TRANSACTION && read.values[1] != 0 && read.values[2] == 0
           && (quo_trace_declaration (trace)->ops & QUO_TAKES_PARTS) == 0)
    spell_out_reads (self);
}

/* Writes the words that quo_said_parse() reads. */
void
quo_said_write (const QuoSaid *self,
                GString       *out)
{
  gboolean is_call = self->texts[QUO_SAID_OPERATION] != NULL;
  guint first = is_call ? QUO_SAID_OPERATION : QUO_SAID_STATUS;

  g_string_append_printf (out, "%s %s", is_call ? "invoke" : "return", self->texts[first]);
  for (guint i = first + 1; i < QUO_N_SAID; i++)
    if (self->texts[i] != NULL)
      {
        g_autofree char *shown = quo_show_controls (self->texts[i]);
        g_autofree char *quoted = g_shell_quote (shown);
        gboolean is_plain = strpbrk (shown, " '\"\\#,;") == NULL;

        g_string_append_printf (out, " %s=%s", quo_said_ids[i], is_plain ? shown : quoted);
      }
  if (self->has_empty_result)
    g_string_append (out, " result=''");
}

static int
choose (QuoEvidence        *self,
        const char * const *words,
        const char         *word,
        QuoJsonPlace        place)
{
  int i = quo_word_index (words, word);

  if (i < 0)
    {
      g_autofree char *all = g_strjoinv (", ", (char **) words);
      g_autofree char *found = quo_quote_value (word);

      quo_input_fail (self->input, place, _("expected one of %s, found %s"), all, found);
    }

  return i;
}

static guint32
intern_value (QuoEvidence *self,
              const char  *text)
{
  g_autofree char *shown = text != NULL ? quo_show_controls (text) : NULL;

  return shown != NULL ? quo_evidence_name (self, shown) : 0;
}

static gboolean
add_call (QuoEvidence   *self,
          const QuoSaid *said,
          guint          lane,
          QuoTime        time,
          QuoJsonPlace   place)
{
  int op = choose (self, quo_op_names, said->texts[QUO_SAID_OPERATION], place);
  QuoLane *client = QUO_LANE (self, lane);
  QuoEvidenceItem *item;

  if (op < 0)
    return FALSE;
  if (client->open != QUO_NO_EVENT)
    return quo_input_fail (self->input, place, _("this client invokes an operation before its "
                                                 "previous operation has returned"));
  if (said->texts[QUO_SAID_SEMANTICS] != NULL)
    {
      if (!quo_semantics_is_valid (said->texts[QUO_SAID_SEMANTICS]))
        return quo_input_fail (self->input, place, _("“semantics” is malformed, or needs a "
                                                     "newer version of Quorate"));
      self->semantics = quo_evidence_keep (self, said->texts[QUO_SAID_SEMANTICS]);
    }
  client->is_client = TRUE;
  client->open = quo_evidence_add (self, QUO_EVENT_INVOKE, lane, time, QUO_NO_EVENT);
  item = QUO_ITEM (self, client->open);
  item->what = (guint8) op;
  for (guint i = 0; i < G_N_ELEMENTS (item->texts); i++)
    item->texts[i] = intern_value (self, said->texts[QUO_SAID_KEY + i]);
  if (op == QUO_OP_TRANSACTION)
    {
      g_autoptr (GPtrArray) parts =
        quo_parts_parse_lists (quo_names_get (self->names, item->texts[1]));

      self->n_opaque += parts == NULL;
    }
  if (said->texts[QUO_SAID_INITIAL] != NULL)
    {
      guint32 pair[] = { item->texts[0],
                         intern_value (self, said->texts[QUO_SAID_INITIAL]) };

      g_array_append_vals (self->initial, pair, 2);
    }

  return TRUE;
}

static void
count_missing (QuoMissingResults *missing,
               QuoJsonPlace       place)
{
  if (missing->n++ == 0 || place.line < missing->first_line)
    missing->first_line = place.line;
}

/* Whether @result, which may be NULL, leaves a read of the transaction @call without a value. */
static gboolean
leaves_read_open (QuoEvidence           *self,
                  const QuoEvidenceItem *call,
                  const char            *result)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (quo_names_get (self->names, call->texts[1]));

  if (parts == NULL)
    return FALSE;
  quo_parts_take_answer (parts, quo_names_get (self->names, intern_value (self, result)));
  quo_each_pointer (const QuoPart, part, parts)
    if (!part->is_write && part->value == NULL)
      return TRUE;

  return FALSE;
}

/* Adds the invocation at @begin and the return at @end, as far as @said has them. There
 * has to be an invocation for the return. The lane becomes a client. */
gboolean
quo_evidence_operate (QuoEvidence   *self,
                      const QuoSaid *said,
                      guint          lane,
                      QuoTime        begin,
                      QuoTime        end,
                      QuoJsonPlace   place)
{
  const QuoEvidenceItem *call;
  const char *result = said->texts[QUO_SAID_RESULT];
  gboolean needs_result;
  gboolean lacks_result;
  guint32 item;
  int status;

  if (said->problem != NULL)
    return quo_input_fail (self->input, place, _("malformed operation: %s"), said->problem);
  if (said->texts[QUO_SAID_OPERATION] != NULL && !add_call (self, said, lane, begin, place))
    return FALSE;
  if (said->texts[QUO_SAID_STATUS] == NULL)
    return TRUE;
  status = choose (self, quo_status_words, said->texts[QUO_SAID_STATUS], place);
  if (status < 0)
    return FALSE;
  call = QUO_ITEM (self, QUO_LANE (self, lane)->open);
  needs_result = status == QUO_STATUS_OK && self->semantics == NULL;
  lacks_result = needs_result && call->what == QUO_OP_READ && result == NULL;
  if (lacks_result && !said->has_empty_result)
    count_missing (&self->empty_reads, place);
  if (needs_result && call->what == QUO_OP_TRANSACTION && leaves_read_open (self, call, result))
    count_missing (&self->unknown_results, place);
  if (lacks_result && call->texts[1] != 0)
    return quo_input_fail (self->input, place, _("malformed operation: %s"),
                           _("the value that a read returned belongs in “result”, not “value”"));
  item = quo_evidence_add (self, QUO_EVENT_RETURN, lane, end, QUO_LANE (self, lane)->open);
  QUO_ITEM (self, item)->what = (guint8) status;
  QUO_ITEM (self, item)->texts[0] = intern_value (self, result);
  QUO_LANE (self, lane)->open = QUO_NO_EVENT;

  return TRUE;
}
