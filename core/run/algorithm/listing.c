/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes the lines of a listing, and marks them with the decisions of one execution. */

#include "run/algorithm/step-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/conditions.h"

#include <string.h>

typedef struct
{
  const QuoDeclaration *declaration;
  const QuoAlgorithm *algorithm;
  const QuoExecution *execution; /* NULL: all lines, under any options */
  const QuoListingSpec *listing;
  guint subject;       /* the rule that decides the step, or that a card is about */
  gboolean is_excerpt; /* for a card, which shows no later lines */
} Source;

static const char *
translate (const char *text)
{
  return text != NULL ? _ (text) : NULL;
}

static QuoLineBug
describe_fault (const QuoDeclaration *declaration, guint fault, guint64 injected)
{
  const QuoFaultSpec *spec = &declaration->faults[fault];

  return (QuoLineBug){ fault, spec->id, spec->id, _ (spec->summary),
                       .is_injected = (injected >> fault & 1) != 0 };
}

/* Returns a QuoLineBug for each bug that can have an effect, but is on no line. */
GArray *
quo_unlisted_bugs (const QuoSimConfig *config)
{
  const QuoAlgorithm *algorithm = quo_algorithm_of (config->declaration);
  const QuoFaultSpec *faults = config->declaration->faults;
  GArray *bugs = g_array_new (FALSE, FALSE, sizeof (QuoLineBug));

  for (guint i = 0; faults != NULL && faults[i].id != NULL; i++)
    {
      QuoLineBug bug = describe_fault (config->declaration, i, config->faults);
      gboolean is_listed = algorithm != NULL && quo_algorithm_find_bug (algorithm, 0, i) != NULL;

      if (!is_listed && quo_condition_holds (config, faults[i].needs))
        g_array_append_val (bugs, bug);
    }
  return bugs;
}

static gboolean
meets (const Source *source, const char *needs)
{
  return source->execution == NULL || quo_execution_meets (source->execution, needs);
}

static gboolean
uses (const Source *source, QuoFeatureTest feature)
{
  return source->execution == NULL || feature == NULL || feature (source->execution->config);
}

static gboolean
is_injected (const Source *source, const QuoBugSpec *bug)
{
  return source->execution != NULL && (source->execution->config->faults >> bug->fault & 1) != 0;
}

static gboolean
is_offered (const Source *source, const QuoBugSpec *bug)
{
  if (bug->listing != NULL && !g_str_equal (bug->listing, source->listing->id))
    return FALSE;
  return meets (source, source->declaration->faults[bug->fault].needs)
         && (is_injected (source, bug) || uses (source, bug->feature));
}

static gboolean
has_answered (const Source *source, guint rule, gboolean answer)
{
  quo_each (const QuoDecision, decision, source->execution->decisions)
    if (decision->rule == rule && (!decision->answer == !answer || decision->bug != NULL))
      return TRUE;
  return FALSE;
}

static void
add_bugs (QuoListingLine *line, const Source *source)
{
  guint64 injected = source->execution != NULL ? source->execution->config->faults : 0;

  for (const QuoBugSpec *spec = source->algorithm->bugs; spec != NULL && spec->rule != 0; spec++)
    {
      if (spec->rule != line->rule || !is_offered (source, spec))
        continue;

      QuoLineBug bug = describe_fault (source->declaration, spec->fault, injected);

      bug.name = _ (spec->name);
      bug.is_added = spec->is_added;
      bug.line = translate (spec->line);
      bug.example = quo_algorithm_find_bug (source->algorithm, 0, spec->fault)->example;
      line->is_struck |= bug.is_injected && !spec->is_added;
      g_array_append_val (line->bugs, bug);
    }
}

static void
set_text (QuoListingLine *line, const char *marked, GStringChunk *texts)
{
  g_autoptr (GString) text = g_string_new (marked);
  const char *rest = NULL;

  if (*marked == '*')
    {
      line->keyword_length = strcspn (marked + 1, "*");
      g_string_replace (text, "*", "", 2);
    }
  quo_wording_colon (text->str, &rest);
  line->consequence = line->kind == QUO_RULE_TEST ? (gsize) (rest - text->str) : text->len;
  line->text = g_string_chunk_insert (texts, text->str);
}

/* Returns the translated line. One that ends the handler says so, unless it only opens a block. */
static char *
word_line (const Source *source, const QuoRuleSpec *spec)
{
  gboolean lacks_stop = spec->then == QUO_THEN_STOP && !g_str_has_suffix (spec->line, " stop")
                        && !g_str_has_suffix (spec->line, ":");

  if (!lacks_stop || source->is_excerpt)
    return g_strdup (_ (spec->line));
  /* Translators: a line of pseudocode, after which the handler ends. */
  return g_strdup_printf (_ ("%s; stop"), _ (spec->line));
}

static void
add_line (QuoListing *self, const Source *source, guint rule, guint number, guint depth)
{
  const QuoRuleSpec *spec = &source->algorithm->rules[rule];
  QuoListingLine line = {
    .rule = rule,
    .id = spec->id,
    .number = number,
    .depth = depth,
    .kind = spec->kind,
    .source = translate (spec->source),
    .names = spec->names,
    .needs = spec->needs,
    .is_merged = spec->display == QUO_LINE_MERGED,
    .is_negated = spec->is_negated,
    .results = g_array_new (FALSE, FALSE, sizeof (QuoLineResult)),
    .bugs = g_array_new (FALSE, FALSE, sizeof (QuoLineBug)),
  };
  g_autofree char *whole = word_line (source, spec);
  const char *text = whole;

  if (spec->display == QUO_LINE_RECHECK && source->execution != NULL
      && !has_answered (source, rule, FALSE))
    {
      quo_wording_colon (whole, &text);
      line.kind = QUO_RULE_ACTION;
    }
  set_text (&line, text, self->texts);
  add_bugs (&line, source);
  g_array_append_val (self->lines, line);
}

/* Returns whether hiding @rule would hide @other too. */
static gboolean
encloses (const Source *source, guint rule, guint other)
{
  if (source->algorithm->rules[rule].parent != 0)
    return rule == other;

  int first = quo_algorithm_position (source->algorithm, source->listing, rule);
  int position = quo_algorithm_position (source->algorithm, source->listing, other);

  return position >= first
         && position < (int) quo_listing_block_end (source->listing, (guint) first);
}

static gboolean
is_essential (const Source *source, guint rule)
{
  for (const QuoBugSpec *bug = source->algorithm->bugs; bug != NULL && bug->rule != 0; bug++)
    if (is_injected (source, bug) && is_offered (source, bug) && encloses (source, rule, bug->rule))
      return TRUE;
  return encloses (source, rule, source->subject);
}

static gboolean
is_shown (const Source *source, guint rule)
{
  const QuoRuleSpec *spec = &source->algorithm->rules[rule];

  if (spec->line == NULL || !meets (source, spec->needs))
    return FALSE;
  if (source->execution == NULL)
    return TRUE;
  if (spec->display == QUO_LINE_MERGED)
    return FALSE;
  if (spec->is_rare)
    return has_answered (source, rule, TRUE);
  if (is_essential (source, rule))
    return TRUE;
  if (spec->display == QUO_LINE_IF_YES)
    return has_answered (source, rule, TRUE)
           || (spec->feature != NULL && uses (source, spec->feature));
  return spec->display != QUO_LINE_IF_DECIDING && uses (source, spec->feature);
}

static QuoListing *
make_listing (const Source *source)
{
  const QuoListingSpec *spec = source->listing;
  QuoListing *self = g_new0 (QuoListing, 1);
  guint number = 0;

  self->id = spec->id;
  self->title = _ (spec->title);
  self->lines = g_array_new (FALSE, FALSE, sizeof (QuoListingLine));
  self->texts = g_string_chunk_new (1024);
  for (guint i = 0; spec->lines[i] != 0; i++)
    {
      guint rule = quo_listing_rule (spec, i), depth = quo_listing_depth (spec, i);

      if (!is_shown (source, rule))
        {
          i = quo_listing_block_end (spec, i) - 1;
          continue;
        }
      add_line (self, source, rule, ++number, depth);
      for (guint part = 1; part < source->algorithm->n_rules; part++)
        if (source->algorithm->rules[part].parent == rule && is_shown (source, part))
          add_line (self, source, part, 0, depth + 1);
    }
  return self;
}

void
quo_listing_free (QuoListing *self)
{
  quo_each (QuoListingLine, line, self->lines)
    {
      g_array_unref (line->results);
      g_array_unref (line->bugs);
    }
  g_array_unref (self->lines);
  g_string_chunk_free (self->texts);
  g_free (self);
}

/**
 * quo_algorithm_listings:
 * @self: (nullable): usually quo_algorithm_of() @declaration
 * @declaration: (nullable): needed only if @self has bugs
 *
 * Returns: (transfer full): each QuoListing, with its rare lines and those of all options
 */
GPtrArray *
quo_algorithm_listings (const QuoAlgorithm *self, const QuoDeclaration *declaration)
{
  GPtrArray *listings = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_listing_free);

  for (guint i = 0; self != NULL && self->listings[i].id != NULL; i++)
    g_ptr_array_add (listings,
                     make_listing (&(Source){ declaration, self, NULL, &self->listings[i] }));
  return listings;
}

static const char *
relation_of (const QuoRuleSpec *rule, const QuoDecision *decision)
{
  QuoOperandKind kind = rule->operands[0].kind;

  if (decision->n_operands < 2 || rule->operands[0].label == NULL
      || rule->operands[1].label == NULL)
    return NULL;
  if (rule->relations[decision->answer] != NULL)
    return _ (rule->relations[decision->answer]);
  if (decision->comparison == NULL)
    return NULL;
  if (decision->operands[0] == decision->operands[1])
    return "=";
  if (kind != QUO_OPERAND_INT && kind != QUO_OPERAND_EPOCH && kind != QUO_OPERAND_TIME)
    return "≠";
  return decision->operands[0] < decision->operands[1] ? "<" : ">";
}

static void
add_result (QuoListingLine *line, const QuoRuleScope *scope, guint deciding, GStringChunk *texts)
{
  const QuoDecision *decision = quo_execution_decision (scope->execution, scope->at);
  const QuoRuleSpec *rule = &scope->execution->algorithm->rules[decision->rule];
  QuoLineResult result = {
    .has_answer = rule->kind == QUO_RULE_TEST,
    .answer = rule->is_negated ? !decision->answer : decision->answer,
    .is_deciding = scope->at == deciding,
    .relation = relation_of (rule, decision),
  };

  for (guint i = 0; i < decision->n_operands; i++)
    if (rule->operands[i].label != NULL)
      result.values[result.n_values++] = (QuoLineValue){
        .label = quo_scope_fill (scope, _ (rule->operands[i].label), texts),
        .text = quo_scope_operand (scope, i, texts),
        .kind = rule->operands[i].kind,
        .number = decision->operands[i],
      };
  g_array_append_val (line->results, result);
}

/* Keeps the first iteration of the loop at @position, and the deciding or else the second one. If
 * @is_single, it keeps only the deciding or else the first one. */
static void
hide_iterations (const QuoExecution *execution,
                 guint position,
                 guint deciding,
                 gboolean is_single,
                 gboolean *is_hidden)
{
  const QuoListingSpec *listing = execution->listing;
  g_autofree guint *iterations = g_new0 (guint, execution->decisions->len);
  guint end = quo_listing_block_end (listing, position);
  guint n_begun = 0;

  for (guint i = 1; i < execution->decisions->len; i++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, i);
      guint at = (guint) quo_algorithm_position (execution->algorithm, listing, decision->rule);

      if (is_hidden[i] || at < position || at >= end)
        continue;
      if (decision->rule == quo_listing_rule (listing, position) && decision->bug == NULL)
        n_begun++;
      iterations[i] = n_begun;
    }

  guint n_leading = is_single ? 0 : 1;

  for (guint i = 1; i < execution->decisions->len; i++)
    is_hidden[i]
      |= iterations[i] > n_leading && iterations[i] != MAX (n_leading + 1, iterations[deciding]);
}

static void
mark_line (QuoListingLine *line, const QuoExecution *execution, guint nth)
{
  const QuoDecision *decision = quo_execution_decision (execution, nth);
  gboolean can_wait = execution->algorithm->rules[line->rule].waits_for != 0;

  line->is_executed = TRUE;
  line->is_earlier = nth < execution->n_earlier;
  line->is_waiting = can_wait && decision->answer && !decision->is_resumption;
  quo_each (QuoLineBug, bug, line->bugs)
    if (decision->bug != NULL && decision->bug->fault == bug->fault)
      bug->took_effect = !line->is_earlier;
}

/* If a bug has overridden a sub-test, the answer of its line would claim what is not so. */
static void
withhold_answers (QuoListing *self)
{
  GArray *results = NULL;

  quo_each (const QuoListingLine, line, self->lines)
    {
      gboolean is_overridden = FALSE;

      if (line->number > 0)
        results = line->results;
      quo_each (const QuoLineBug, bug, line->bugs)
        is_overridden |= bug->took_effect && line->number == 0;
      quo_each (QuoLineResult, result, results)
        result->has_answer &= !is_overridden;
    }
}

/* @chosen is a decision that the listing is about, so other iterations of its loops do not count.
 * With 0, it is about the whole execution. */
QuoListing *
quo_listing_new_executed (const QuoExecution *execution, guint chosen, QuoTrace *trace)
{
  const QuoRuleSpec *rules = execution->algorithm->rules;
  g_autofree gboolean *is_hidden = g_new0 (gboolean, execution->decisions->len);
  guint deciding = chosen != 0 ? chosen : quo_execution_deciding (execution);
  guint rule = quo_execution_decision (execution, deciding)->rule;
  QuoListing *self = make_listing (&(Source){ quo_trace_declaration (trace), execution->algorithm,
                                              execution, execution->listing, rule, chosen != 0 });

  for (guint i = 0; execution->listing->lines[i] != 0; i++)
    if (rules[quo_listing_rule (execution->listing, i)].kind == QUO_RULE_LOOP)
      hide_iterations (execution, i, deciding, chosen != 0, is_hidden);

  quo_each (QuoListingLine, line, self->lines)
    {
      line->is_deciding = line->rule == (rules[rule].parent != 0 ? rules[rule].parent : rule);
      for (guint i = 1; i < execution->decisions->len; i++)
        {
          const QuoDecision *decision = quo_execution_decision (execution, i);

          if (decision->rule != line->rule || (chosen != 0 && is_hidden[i]))
            continue;
          mark_line (line, execution, i);
          if (decision->bug != NULL || decision->is_resumption)
            continue;
          line->n_executions++;
          if (!is_hidden[i] && line->kind == rules[line->rule].kind)
            add_result (line, &(QuoRuleScope){ trace, execution, i }, deciding, self->texts);
        }
    }
  withhold_answers (self);
  return self;
}
