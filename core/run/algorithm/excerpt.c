/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the lines of an executed listing that a rule's compact card shows. */

#include "base/each.h"
#include "run/algorithm/step-private.h"

/* Of the lines that are indented below a rule. */
#define BLOCK_LINES_MAX 2U

/* A position is the index of a line in the listing, and -1 stands for none. */
typedef struct
{
  QuoListing *listing;
  const QuoRuleSpec *rules;
  gboolean *is_chosen; /* by position, for numbered lines */
} ListingExcerpt;

static int
count_lines (const ListingExcerpt *self)
{
  return (int) self->listing->lines->len;
}

static QuoListingLine *
line_at (const ListingExcerpt *self, int position)
{
  g_assert (position >= 0 && position < count_lines (self));
  return &g_array_index (self->listing->lines, QuoListingLine, position);
}

static const QuoRuleSpec *
rule_at (const ListingExcerpt *self, int position)
{
  return &self->rules[line_at (self, position)->rule];
}

/* Whether the line or a sub-test has values. */
static gboolean
has_values (const ListingExcerpt *self, int position)
{
  for (int i = position;
       i < count_lines (self) && (i == position || line_at (self, i)->number == 0); i++)
    quo_each (const QuoLineResult, result, line_at (self, i)->results)
      if (result->n_values > 0)
        return TRUE;
  return FALSE;
}

/* Returns the nearest numbered line before @position with a depth below @depth_end. */
static int
find_before (const ListingExcerpt *self, int position, guint depth_end)
{
  while (--position >= 0)
    if (line_at (self, position)->number > 0 && line_at (self, position)->depth < depth_end)
      break;
  return position;
}

static int
find_enclosing (const ListingExcerpt *self, int position)
{
  return find_before (self, position, line_at (self, position)->depth);
}

/* Returns the test or loop that decides whether the line at @position runs. */
static int
find_governing (const ListingExcerpt *self, int position)
{
  return find_before (self, position,
                      line_at (self, position)->depth
                        + (rule_at (self, position)->is_else ? 1 : 0));
}

static int
find_premise (const ListingExcerpt *self, int position)
{
  const guint *premises = rule_at (self, position)->premises;

  while (--position >= 0)
    for (guint i = 0; i < QUO_PREMISES_MAX; i++)
      if (line_at (self, position)->rule == premises[i] && line_at (self, position)->is_executed)
        return position;
  return -1;
}

static gboolean
is_plain_else (const ListingExcerpt *self, int position)
{
  return rule_at (self, position)->is_else && rule_at (self, position)->kind != QUO_RULE_TEST;
}

/* A line brings its premise, and a plain “else” its test. */
static void
choose (ListingExcerpt *self, int position)
{
  while (position >= 0)
    {
      self->is_chosen[position] = TRUE;
      position = is_plain_else (self, position) ? find_governing (self, position)
                                                : find_premise (self, position);
    }
}

static int
find_block_end (const ListingExcerpt *self, int position)
{
  int end = position + 1;

  while (end < count_lines (self) && line_at (self, end)->depth > line_at (self, position)->depth)
    end++;
  return end;
}

/* A line that is not complete in itself has its consequence in the last lines of its block. They
 * bring the lines that enclose them. */
static void
choose_block (ListingExcerpt *self, int position)
{
  const QuoListingLine *head = line_at (self, position);
  gboolean is_complete = head->kind == QUO_RULE_TEST
                           ? head->text[head->consequence] != '\0'
                           : head->kind == QUO_RULE_ACTION && has_values (self, position);
  guint n = 0;

  if (is_complete)
    return;
  for (int i = find_block_end (self, position) - 1; i > position && n < BLOCK_LINES_MAX; i--)
    if (line_at (self, i)->number > 0 && line_at (self, i)->is_executed)
      for (int k = i; k > position; k = find_enclosing (self, k), n++)
        choose (self, k);
}

/* After a no, the “else” of the test at @position says what happens instead. */
static void
choose_alternative (ListingExcerpt *self, int position)
{
  int next = find_block_end (self, position);

  if (next == count_lines (self))
    return;

  const QuoListingLine *line = line_at (self, next);

  if (line->depth == line_at (self, position)->depth && rule_at (self, next)->is_else
      && line->kind == QUO_RULE_ACTION && line->is_executed)
    choose (self, next);
}

/* Lines without values need the test or loop that governs the one at @position. */
static void
choose_governing (ListingExcerpt *self, int position)
{
  for (int i = 0; i < count_lines (self); i++)
    if (self->is_chosen[i] && has_values (self, i))
      return;
  choose (self, find_governing (self, position));
}

/* Without the test before it, an “else if” takes the keyword of the first test of its chain. */
static void
open_with_plain_test (ListingExcerpt *self, int position)
{
  QuoListingLine *line = line_at (self, position);
  int first = position;

  if (!rule_at (self, position)->is_else || line->kind != QUO_RULE_TEST
      || line->keyword_length == 0)
    return;
  while (first >= 0 && rule_at (self, first)->is_else)
    {
      first = find_governing (self, first);
      if (first < 0 || self->is_chosen[first])
        return;
    }

  const QuoListingLine *opening = line_at (self, first);
  gsize length = opening->keyword_length;

  if (length == 0 || opening->depth != line->depth)
    return;
  line->text = quo_wording_keep (self->listing->texts,
                                 g_strdup_printf ("%.*s%s", (int) length, opening->text,
                                                  line->text + line->keyword_length));
  line->consequence = line->consequence + length - line->keyword_length;
  line->keyword_length = length;
}

/**
 * quo_listing_excerpt:
 * @listing: an executed one; the keywords of its lines may change
 * @rule: of a numbered line
 *
 * Returns: (transfer container): the QuoListingLine of @rule, those that it is incomplete without,
 *   and their executed sub-tests, in order; none if @listing hides @rule
 */
GPtrArray *
quo_listing_excerpt (QuoListing *listing, const QuoAlgorithm *algorithm, guint rule)
{
  g_autofree gboolean *is_chosen = g_new0 (gboolean, listing->lines->len);
  ListingExcerpt self = { listing, algorithm->rules, is_chosen };
  GPtrArray *lines = g_ptr_array_new ();
  int position = 0, numbered = 0;

  while (position < count_lines (&self) && line_at (&self, position)->rule != rule)
    position++;
  if (position == count_lines (&self))
    return lines;
  choose (&self, position);
  choose_block (&self, position);
  choose_alternative (&self, position);
  choose_governing (&self, position);

  /* The sub-tests before a plain “else” would distract from its own values. */
  int bare_test = is_plain_else (&self, position) && has_values (&self, position)
                    ? find_governing (&self, position)
                    : -1;

  for (int i = 0; i < count_lines (&self); i++)
    {
      QuoListingLine *line = line_at (&self, i);

      numbered = line->number > 0 ? i : numbered;
      if (is_chosen[i])
        open_with_plain_test (&self, i);
      if (is_chosen[i] || (is_chosen[numbered] && numbered != bare_test && line->is_executed))
        g_ptr_array_add (lines, line);
    }
  return lines;
}
