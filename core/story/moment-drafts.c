/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds, finds, joins and words the moments of a list in the making. */

#include "story/moments-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "sim/trace-annotations.h"
#include "story/claims.h"
#include "story/sentences.h"
#include "story/story-private.h"

#include <string.h>

void
quo_moment_draft_free (gpointer draft)
{
  QuoMomentDraft *self = draft;

  g_free (self->moment.text);
  g_array_unref (self->moment.events);
  g_free (self->reason);
  g_free (self->cause);
  g_free (self->replaced);
  quo_label_list_clear (&self->likewise);
  g_free (self);
}

/* For g_ptr_array_sort(): the most important moment comes first. */
int
quo_run_moment_compare_importance (gconstpointer a, gconstpointer b)
{
  const QuoRunMoment *one = *(QuoRunMoment *const *) a, *other = *(QuoRunMoment *const *) b;

  if (one->priority != other->priority)
    return (int) one->priority - (int) other->priority;
  if (one->rank != other->rank)
    return (int) one->rank - (int) other->rank;
  return (one->event > other->event) - (one->event < other->event);
}

/* Returns “A and B” for two names, and otherwise a list with commas. */
char *
quo_list_names (const QuoLabelList *names)
{
  if (names->n != 2)
    return quo_label_list_text (names);
  return g_strdup_printf (_ ("%s and %s"), (const char *) names->items->pdata[0],
                          (const char *) names->items->pdata[1]);
}

static char *
join_reason (const QuoMomentDraft *self)
{
  GString *text = g_string_new (self->moment.text);

  quo_sentences_append (text, self->reason);
  quo_sentences_append (text, self->cause);
  quo_sentences_end (text);
  return g_strdelimit (g_string_free (text, FALSE), "\n", ' ');
}

char *
quo_moment_draft_text (const QuoMomentDraft *self)
{
  g_autofree char *text = join_reason (self);

  if (self->likewise.n == 0)
    return g_steal_pointer (&text);

  g_autofree char *nodes = quo_list_names (&self->likewise);
  g_autofree char *others = NULL;

  if (self->replaced == NULL)
    /* Translators: the nodes of which the previous sentence is also true. */
    others = g_strdup_printf (_ ("Likewise %s."), nodes);
  else
    /* Translators: the previous sentence is also true of these nodes, if each replaces that node
     * wherever it is named. */
    others = g_strdup_printf (_ ("Likewise with %s in place of %s."), nodes, self->replaced);

  return quo_join_sentences (text, others);
}

void
quo_moment_draft_cover (QuoMomentDraft *self, guint32 event)
{
  if (event != QUO_NO_EVENT && !quo_events_contain (self->moment.events, event))
    g_array_append_val (self->moment.events, event);
}

/* Takes @text. */
QuoMomentDraft *
quo_narrator_add (QuoNarrator *self, guint32 event, QuoMomentPriority priority, char *text)
{
  g_assert (event < quo_trace_length (self->trace) && text != NULL);

  QuoMomentDraft *draft = g_new0 (QuoMomentDraft, 1);

  draft->moment = (QuoRunMoment){ event, quo_trace_time (self->trace, event),         priority, 0,
                                  text,  g_array_new (FALSE, FALSE, sizeof (guint32)) };
  draft->reason_step = QUO_NO_EVENT;
  quo_moment_draft_cover (draft, event);
  g_ptr_array_add (self->drafts, draft);
  return draft;
}

/* A command or a timeout is told by its step, unless a note says what the node does. */
static char *
word_claim (QuoNarrator *self, const QuoClaim *claim)
{
  if (claim->kind != QUO_CLAIM_ACTION
      || quo_trace_kind (self->trace, claim->event) == QUO_EVENT_ACTION
      || quo_trace_is_void (self->trace, claim->event))
    return quo_claim_sentence (self->run, claim);

  guint32 event = quo_event_first_note (self->trace, claim->event);
  QuoNote note;
  gboolean is_plain
    = event == QUO_NO_EVENT || quo_trace_note (self->trace, event, &note) == QUO_MEANS_LOCAL_EVENT;
  char *text = is_plain ? quo_narrator_word_step (self, claim->event) : NULL;

  return text != NULL ? text : quo_claim_sentence (self->run, claim);
}

/* Adds a turn. An operation or a loss is told where it ends. */
QuoMomentDraft *
quo_narrator_add_claim (QuoNarrator *self, const QuoClaim *claim, gboolean explains)
{
  gboolean lasts = claim->kind == QUO_CLAIM_OPERATION || claim->kind == QUO_CLAIM_RESULT
                   || claim->kind == QUO_CLAIM_LOSS;
  guint32 end = lasts ? quo_trace_peer (self->trace, claim->event) : QUO_NO_EVENT;
  QuoMomentDraft *draft
    = quo_narrator_add (self, claim->event, QUO_MOMENT_TURN, word_claim (self, claim));
  QuoBrief brief;

  if (end != QUO_NO_EVENT)
    {
      draft->moment.event = end;
      draft->moment.time = quo_trace_time (self->trace, end);
    }
  if (!explains || self->briefs == NULL
      || !quo_claim_find_brief (self->briefs, self->run, claim, &brief))
    return draft;
  draft->reason_step = brief.step;
  /* The reason for a note includes what the note says. */
  if (brief.note == claim->event)
    {
      g_free (draft->moment.text);
      draft->moment.text = g_strdup (brief.text);
    }
  else
    draft->reason = g_strdup (brief.text);
  if (claim->kind == QUO_CLAIM_OPERATION || claim->kind == QUO_CLAIM_RESULT)
    draft->rule = brief.spec;
  return draft;
}

/* Returns the moment at @event, or else the last that tells of it; or NULL. */
QuoMomentDraft *
quo_narrator_find (const QuoNarrator *self, guint32 event)
{
  QuoMomentDraft *found = NULL;

  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    if (draft->moment.event == event)
      return draft;
    else if (quo_events_contain (draft->moment.events, event))
      found = draft;
  return found;
}

/* Returns a moment that tells of the step of @event, or NULL. */
QuoMomentDraft *
quo_narrator_find_step (const QuoNarrator *self, guint32 event)
{
  guint32 step = quo_event_origin (self->trace, event);

  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    quo_each (const guint32, told, draft->moment.events)
      if (*told >= step && quo_event_origin (self->trace, *told) == step
          && quo_trace_kind (self->trace, *told) != QUO_EVENT_SEND)
        return draft;
  return NULL;
}

/* Returns the text of @draft, with a placeholder wherever it names its own node. */
static char *
word_without_node (const QuoNarrator *self, const QuoMomentDraft *draft)
{
  g_autofree char *text = join_reason (draft);
  GString *general = g_string_new (NULL);
  char buffer[32];
  const char *name
    = quo_trace_label (self->trace, quo_trace_node (self->trace, draft->moment.event), buffer);
  gsize length = strlen (name);

  for (const char *at = text; *at != '\0';)
    {
      gboolean is_name = length > 0 && g_str_has_prefix (at, name) && !g_ascii_isalnum (at[length])
                         && (at == text || !g_ascii_isalnum (at[-1]));

      g_string_append_c (general, is_name ? '\n' : *at);
      at += is_name ? length : 1;
    }
  return g_string_free (general, FALSE);
}

/* Whether @general, from word_without_node(), names its node anywhere but at the start of a sentence.
 * A reader could take that name to stay the same for the other nodes. */
static gboolean
names_node_within (const char *general)
{
  return g_regex_match_simple ("[^.] \n|[^ ]\n", general, 0, 0);
}

static gboolean
involves_node (const QuoNarrator *self, const QuoMomentDraft *draft, guint node)
{
  quo_each (const guint32, event, draft->moment.events)
    if (quo_trace_node (self->trace, *event) == node
        && quo_trace_kind (self->trace, *event) != QUO_EVENT_SEND)
      return TRUE;
  return FALSE;
}

/* Joins the latest draft to one that says the same of another node at most @span earlier. Returns
 * whether there is one. */
gboolean
quo_narrator_join_last (QuoNarrator *self, QuoTime span)
{
  guint n_others = self->drafts->len - 1, n_nodes = quo_trace_n_nodes (self->trace);
  const QuoMomentDraft *last = self->drafts->pdata[n_others];
  guint node = quo_trace_node (self->trace, last->moment.event);
  g_autofree char *text = node < n_nodes ? word_without_node (self, last) : NULL;
  char buffer[32];

  for (guint i = 0; i < n_others && text != NULL && *text == '\n'; i++)
    {
      QuoMomentDraft *draft = self->drafts->pdata[i];
      gboolean is_near = draft->moment.event < last->moment.event
                         && last->moment.time - draft->moment.time <= span;

      if (!is_near || quo_trace_node (self->trace, draft->moment.event) >= n_nodes
          || involves_node (self, draft, node))
        continue;

      g_autofree char *other = word_without_node (self, draft);

      if (!g_str_equal (text, other))
        continue;
      if (draft->replaced == NULL && names_node_within (text))
        draft->replaced = g_strdup (
          quo_trace_label (self->trace, quo_trace_node (self->trace, draft->moment.event), buffer));
      quo_label_list_take (&draft->likewise,
                           g_strdup (quo_trace_label (self->trace, node, buffer)));
      quo_moment_draft_cover (draft, last->moment.event);
      g_ptr_array_remove_index (self->drafts, n_others);
      return TRUE;
    }
  return FALSE;
}

/* Returns the sentence of the step of @event if that is short, or else its conclusion and its brief.
 * Returns NULL if the protocol gives neither. */
char *
quo_narrator_word_step (QuoNarrator *self, guint32 event)
{
  if (self->briefs == NULL)
    return NULL;

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (self->stepper, event, NULL);
  const QuoStepSentence *sentence = &step->sentence;
  QuoBrief brief = { NULL };

  quo_brief_of_step (self->briefs, event, NULL, &brief);

  /* With several handlers, the sentence and the brief may be about different ones. */
  gboolean is_brief_enough = brief.spec != NULL
                             && (brief.note != QUO_NO_EVENT || brief.spec->kind == QUO_BRIEF_BUG
                                 || step->further->len > 0);

  /* A detail alone, such as a new candidate's first tally, would hide what the step's note says. */
  gboolean hides_note = brief.spec != NULL && brief.spec->kind == QUO_BRIEF_DETAIL
                        && brief.note == QUO_NO_EVENT && !brief.spec->has_conclusion
                        && quo_event_first_note (self->trace, event) != QUO_NO_EVENT;

  if (sentence->conclusion == NULL || is_brief_enough)
    return hides_note ? NULL : g_strdup (brief.text);
  if (step->violation == NULL && quo_count_words (sentence->text) <= QUO_CAPTION_WORDS)
    return g_strdup (sentence->text);
  if (brief.spec == NULL)
    return quo_end_sentence (sentence->conclusion);

  gboolean says_conclusion
    = brief.spec->has_conclusion || g_str_has_prefix (brief.text, sentence->conclusion);

  return says_conclusion ? g_strdup (brief.text)
                         : quo_join_sentences (sentence->conclusion, brief.text);
}
