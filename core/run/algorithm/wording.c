/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/wording.h"

#include "base/error.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "base/shorten.h"
#include "trace/text/describe.h"

#include <string.h>

#define MESSAGE_PREFIX "message."

static void fill (const QuoRuleScope *self, const char *template, GString *out);

/* Moves @text into @texts. */
const char *
quo_wording_keep (GStringChunk *texts, char *text)
{
  g_autofree char *owned = text;

  return g_string_chunk_insert (texts, owned);
}

/* Returns the first colon of a translated text, and what follows it. Both default to its end. */
const char *
quo_wording_colon (const char *text, const char **ret_rest)
{
  static const char *const colons[] = { ": ", " : ", "\u00a0: ", "\u202f: ", "：" };

  for (; *text != '\0'; text++)
    for (guint i = 0; i < G_N_ELEMENTS (colons); i++)
      if (*text == *colons[i] && g_str_has_prefix (text, colons[i]))
        {
          *ret_rest = text + strlen (colons[i]);
          return text;
        }
  *ret_rest = text;
  return text;
}

static const QuoRuleSpec *
rule_at (const QuoExecution *execution, guint nth)
{
  return &execution->algorithm->rules[quo_execution_decision (execution, nth)->rule];
}

/* Returns the untranslated sentence or clause of a decision, or NULL. */
static const char *
template_at (const QuoExecution *execution, guint nth)
{
  const QuoDecision *decision = quo_execution_decision (execution, nth);

  if (decision->bug != NULL)
    return decision->bug->says;
  if (decision->is_resumption)
    return NULL;
  return decision->answer ? rule_at (execution, nth)->says : rule_at (execution, nth)->otherwise;
}

static void
describe_value (const QuoRuleScope *self, const QuoColumn *column, gint64 value, GString *out)
{
  if (self->gist != NULL)
    quo_gist_add_value (self->gist, self->trace, column->type, value);
  if (column->type == QUO_TYPE_NAME && value == 0)
    g_string_append (out, _ ("nothing"));
  else
    quo_describe_label (self->trace, column, value, out);
}

static void
describe_operand (const QuoRuleScope *self, guint nth, GString *out)
{
  static const QuoType types[] = {
    [QUO_OPERAND_INT] = QUO_TYPE_INT,       [QUO_OPERAND_EPOCH] = QUO_TYPE_INT,
    [QUO_OPERAND_TIME] = QUO_TYPE_DURATION, [QUO_OPERAND_BOOL] = QUO_TYPE_BOOL,
    [QUO_OPERAND_NODE] = QUO_TYPE_NODE,     [QUO_OPERAND_NAME] = QUO_TYPE_NAME,
    [QUO_OPERAND_ENUM] = QUO_TYPE_ENUM,
  };
  const QuoDecision *decision = quo_execution_decision (self->execution, self->at);
  const QuoOperandSpec *spec = &quo_execution_operands (self->execution, decision->rule)[nth];
  gint64 value = decision->operands[nth];

  if (spec->kind != QUO_OPERAND_TEXT && spec->kind != QUO_OPERAND_VECTOR)
    {
      describe_value (self, &(QuoColumn){ spec->id, types[spec->kind], spec->values }, value, out);
      return;
    }
  g_assert (value >= 0 && value < self->execution->texts->len);

  g_autofree char *shown
    = quo_shorten_value (self->execution->texts->pdata[value], QUO_SHOWN_VALUE);

  if (self->gist != NULL)
    quo_gist_add_id (self->gist, self->execution->texts->pdata[value]);
  g_string_append (out, shown);
}

/* Looks @id up in the event that began the listing. */
static gboolean
find_in_event (const QuoRuleScope *self, const char *id, gint64 *ret_number, GString *out)
{
  QuoEvent event;

  quo_trace_read (self->trace, self->execution->origin, &event);

  gboolean is_delivery = event.kind == QUO_EVENT_DELIVER;

  if (g_str_equal (id, "node") || (is_delivery && g_str_equal (id, "from")))
    {
      *ret_number = g_str_equal (id, "node") ? event.node : event.to;
      quo_describe_participant (self->trace, *ret_number, out);
      if (self->gist != NULL && g_str_equal (id, "from"))
        quo_gist_add_participant (self->gist, self->trace, event.to);
      return TRUE;
    }
  if (is_delivery && g_str_equal (id, "message"))
    {
      quo_describe_message (self->trace, &event, out);
      if (self->gist != NULL)
        quo_gist_add_event (self->gist, self->trace, event.index);
      return TRUE;
    }
  if (!is_delivery || !g_str_has_prefix (id, MESSAGE_PREFIX))
    return FALSE;

  const QuoColumn *fields
    = quo_declaration_message (quo_trace_declaration (self->trace), event.what)->fields;

  for (guint i = 0; i < event.n_values; i++)
    if (g_strcmp0 (fields[i].id, id + strlen (MESSAGE_PREFIX)) == 0)
      {
        *ret_number = event.values[i];
        describe_value (self, &fields[i], event.values[i], out);
        return TRUE;
      }
  return FALSE;
}

static gboolean
find_operand (const QuoRuleScope *self, const char *id, gint64 *ret_number, GString *out)
{
  const QuoDecision *decision = quo_execution_decision (self->execution, self->at);
  const QuoOperandSpec *specs = quo_execution_operands (self->execution, decision->rule);

  for (guint i = 0; i < decision->n_operands; i++)
    if (g_strcmp0 (specs[i].id, id) == 0)
      {
        *ret_number = decision->operands[i];
        describe_operand (self, i, out);
        return TRUE;
      }
  return FALSE;
}

static guint
find_node (const QuoRuleScope *self)
{
  return quo_trace_node (self->trace, self->execution->origin);
}

/* Appends the untranslated @template. A gist is made without translating it. */
static void
fill_clause (const QuoRuleScope *self, const char *template, GString *out)
{
  char buffer[32];

  if (self->gist != NULL)
    quo_gist_add_clause (self->gist, template,
                         quo_trace_label (self->trace, find_node (self), buffer));
  fill (self, self->gist != NULL ? template : _ (template), out);
}

static gboolean
find_clause (const QuoRuleScope *self, const char *id, GString *out)
{
  const char *template = template_at (self->execution, self->at);

  if (template == NULL || g_strcmp0 (rule_at (self->execution, self->at)->clause, id) != 0)
    return FALSE;
  fill_clause (self, template, out);
  return TRUE;
}

/* Searches backwards, and then forwards for an operand. A clause can include only earlier clauses,
 * so the recursion ends. */
static gboolean
find (const QuoRuleScope *self, const char *id, gint64 *ret_number, GString *out)
{
  QuoRuleScope other = *self;

  for (guint i = 0; i < self->execution->decisions->len; i++)
    {
      other.at = i <= self->at ? self->at - i : i;
      if (find_operand (&other, id, ret_number, out))
        return TRUE;
      if (other.at < self->at && find_clause (&other, id, out))
        return TRUE;
    }
  return find_in_event (self, id, ret_number, out);
}

/* An unknown placeholder stays in the text, where tests find it. */
static void
fill_placeholder (const QuoRuleScope *self, const char *placeholder, GString *out)
{
  g_auto (GStrv) parts = g_strsplit (placeholder, "|", 3);
  g_autoptr (GString) value = g_string_new (NULL);
  gint64 number = 0;

  if (parts[0] == NULL || !find (self, parts[0], &number, value))
    {
      g_string_append_printf (out, "{?%s}", placeholder);
      return;
    }

  g_autoptr (GString) form = g_string_new ("#");

  if (g_strv_length (parts) == 3)
    g_string_assign (form, parts[number == 1 ? 1 : 2]);
  g_string_replace (form, "#", value->str, 1);
  g_string_append (out, form->str);
}

static void
fill (const QuoRuleScope *self, const char *template, GString *out)
{
  for (const char *p = template; *p != '\0'; p++)
    {
      const char *end = *p == '{' ? strchr (p, '}') : NULL;

      if (end == NULL)
        {
          g_string_append_c (out, *p);
          continue;
        }

      g_autofree char *placeholder = g_strndup (p + 1, (gsize) (end - p - 1));

      fill_placeholder (self, placeholder, out);
      p = end;
    }
}

/* Gives the value of the placeholder @id. Returns FALSE if it was not reported. */
gboolean
quo_scope_number (const QuoRuleScope *self, const char *id, gint64 *ret_number)
{
  g_autoptr (GString) unused = g_string_new (NULL);

  return find (self, id, ret_number, unused);
}

/* Fills a translated template. The result belongs to @texts. */
const char *
quo_scope_fill (const QuoRuleScope *self, const char *template, GStringChunk *texts)
{
  g_autoptr (GString) text = g_string_new (NULL);

  fill (self, template, text);
  return g_string_chunk_insert (texts, text->str);
}

/* Returns the gist of what quo_scope_fill() makes of the translation of @template. */
QuoGist
quo_scope_gist (const QuoRuleScope *self, const char *template)
{
  QuoGist gist = quo_gist_of_template (self->trace, find_node (self), template);
  QuoRuleScope scope = { self->trace, self->execution, self->at, &gist };
  g_autoptr (GString) unused = g_string_new (NULL);

  fill (&scope, template, unused);
  return gist;
}

/* Formats an operand of the scope's decision. The result belongs to @texts. */
const char *
quo_scope_operand (const QuoRuleScope *self, guint nth, GStringChunk *texts)
{
  g_autoptr (GString) text = g_string_new (NULL);

  describe_operand (self, nth, text);
  return g_string_chunk_insert (texts, text->str);
}

/* Returns whether a bug sets the decision aside before the next line is reported. */
static gboolean
is_overridden (const QuoExecution *self, guint nth)
{
  const QuoDecision *next
    = nth + 1 < self->decisions->len ? quo_execution_decision (self, nth + 1) : NULL;

  return next != NULL && next->bug != NULL && !next->bug->is_added
         && next->rule == quo_execution_decision (self, nth)->rule;
}

/* Returns the index of the decision that gives the sentence, or 0 if none does. */
guint
quo_execution_deciding (const QuoExecution *self)
{
  return quo_execution_deciding_among (self, self->n_earlier, self->decisions->len);
}

/* Like quo_execution_deciding(), for the decisions from @first up to but excluding @end. */
guint
quo_execution_deciding_among (const QuoExecution *self, guint first, guint end)
{
  guint best = 0;

  for (guint i = first; i < end; i++)
    {
      if (template_at (self, i) == NULL)
        continue;
      if (quo_execution_decision (self, i)->bug != NULL)
        return i;
      if (rule_at (self, i)->clause != NULL || is_overridden (self, i))
        continue;
      if (best == 0 || rule_at (self, i)->weight >= rule_at (self, best)->weight)
        best = i;
    }
  return best;
}

static const char *
add_asides (const QuoRuleScope *deciding, const char *reason, QuoGist *gist, GStringChunk *texts)
{
  g_autoptr (GString) unused = g_string_new (NULL);
  const QuoExecution *execution = deciding->execution;
  g_autofree gboolean *is_told = g_new0 (gboolean, execution->algorithm->n_rules);
  QuoRuleScope scope = *deciding;

  is_told[quo_execution_decision (execution, deciding->at)->rule] = TRUE;
  for (scope.at = execution->n_earlier; scope.at < execution->decisions->len; scope.at++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, scope.at);
      const char *also = rule_at (execution, scope.at)->also;
      gboolean is_done
        = decision->answer && !decision->is_resumption && !is_overridden (execution, scope.at);

      if (also == NULL || !is_done || is_told[decision->rule])
        continue;
      is_told[decision->rule] = TRUE;
      fill_clause (&(QuoRuleScope){ scope.trace, execution, scope.at, gist }, also, unused);
      reason = quo_wording_keep (texts, g_strdup_printf (C_ ("two clauses", "%s; %s"), reason,
                                                         quo_scope_fill (&scope, _ (also), texts)));
    }
  return reason;
}

/* Returns the sentence of the scope's decision, which is 0 or has one. It belongs to @texts. */
QuoStepSentence
quo_scope_sentence (const QuoRuleScope *self, GStringChunk *texts)
{
  QuoStepSentence sentence = { NULL };

  if (self->at == 0)
    return sentence;

  const char *source = template_at (self->execution, self->at);
  const char *rest = NULL;
  g_autofree char *source_head
    = g_strndup (source, (gsize) (quo_wording_colon (source, &rest) - source));

  sentence.rule = rule_at (self->execution, self->at);
  sentence.gist = quo_scope_gist (self, source);
  sentence.conclusion_gist = quo_scope_gist (self, source_head);

  /* The template is split before it is filled, because values may contain colons. */
  const char *template = _ (source);
  const char *colon = quo_wording_colon (template, &rest);
  g_autofree char *head = g_strndup (template, (gsize) (colon - template));
  g_autofree char *separator = g_strndup (colon, (gsize) (rest - colon));
  const char *reason = add_asides (self, quo_scope_fill (self, rest, texts), &sentence.gist, texts);

  sentence.conclusion = quo_scope_fill (self, head, texts);
  sentence.reason = quo_wording_keep (texts, quo_end_sentence (reason));
  sentence.text
    = quo_wording_keep (texts, g_strconcat (sentence.conclusion, separator, sentence.reason, NULL));
  return sentence;
}

/* Returns the sentence of the deciding rule. Its strings belong to @texts. */
QuoStepSentence
quo_execution_sentence (const QuoExecution *self, QuoTrace *trace, GStringChunk *texts)
{
  return quo_scope_sentence (&(QuoRuleScope){ trace, self, quo_execution_deciding (self) }, texts);
}
