/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds, finds, joins and words the moments of a list in the making. */

#include "story/moments/moments-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "story/figure/story-private.h"
#include "story/moments/claims.h"
#include "story/moments/sentences.h"
#include "trace/annotations.h"
#include "trace/event-names.h"
#include "trace/notes.h"

/* The length of a statement that has no template. */
#define STATEMENT_WORDS 8

/* Nodes that do the same within the time of so many messages share a moment. */
#define JOIN_HOPS 3

void
quo_moment_draft_free (gpointer draft)
{
  QuoMomentDraft *self = draft;

  g_free (self->moment.text);
  g_array_unref (self->moment.events);
  g_free (self->reason);
  g_free (self->cause);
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

static QuoGist
join_gists (const QuoMomentDraft *self)
{
  QuoGist gist = self->moment.gist;

  if (self->reason != NULL)
    quo_gist_append (&gist, &self->reason_gist);
  return gist;
}

/* Returns a moment with all the sentences of @self. */
QuoRunMoment *
quo_moment_draft_finish (const QuoMomentDraft *self)
{
  QuoRunMoment *moment = g_memdup2 (&self->moment, sizeof self->moment);
  GString *text = g_string_new (self->moment.text);
  g_autofree char *nodes = self->likewise.n > 0 ? quo_list_names (&self->likewise) : NULL;

  quo_sentences_end (text);

  gsize statement_length = text->len;

  quo_sentences_append (text, self->reason);
  quo_sentences_append (text, self->cause);
  if (nodes != NULL)
    /* Translators: the nodes of which the previous sentence is also true. */
    quo_sentences_append_printf (text, _ ("Likewise %s."), nodes);
  quo_sentences_end (text);
  if (self->reason != NULL && self->cause == NULL && nodes == NULL)
    moment->reason_length = text->len - statement_length;
  moment->text = g_strdelimit (g_string_free (text, FALSE), "\n", ' ');
  moment->gist = join_gists (self);
  quo_each_pointer (const char, name, self->likewise.items)
    quo_gist_add_id (&moment->gist, name);
  g_array_ref (moment->events);
  return moment;
}

void
quo_moment_draft_cover (QuoMomentDraft *self, guint32 event)
{
  if (event != QUO_NO_EVENT && !quo_events_contain (self->moment.events, event))
    g_array_append_val (self->moment.events, event);
}

/* Replaces the statement, and takes @text. */
void
quo_moment_draft_reword (QuoMomentDraft *self, char *text, QuoGist gist)
{
  g_free (self->moment.text);
  self->moment.text = text;
  self->moment.gist = gist;
  if (gist.n_words == 0)
    self->moment.gist.n_words = STATEMENT_WORDS;
}

/* A moment stands at the last event that it tells of. */
void
quo_moment_draft_move (QuoMomentDraft *self, QuoTrace *trace, guint32 event)
{
  self->moment.event = MAX (self->moment.event, event);
  self->moment.time = quo_trace_time (trace, self->moment.event);
}

/* Takes @text. */
QuoMomentDraft *
quo_narrator_add (QuoNarrator *self,
                  guint32 event,
                  QuoMomentPriority priority,
                  char *text,
                  QuoGist gist)
{
  g_assert (event < quo_trace_length (self->trace) && text != NULL);

  QuoMomentDraft *draft = g_new0 (QuoMomentDraft, 1);

  draft->moment.priority = priority;
  draft->moment.events = g_array_new (FALSE, FALSE, sizeof (guint32));
  draft->moment.until = QUO_TIME_NEVER;
  draft->reason_step = QUO_NO_EVENT;
  quo_moment_draft_reword (draft, text, gist);
  quo_moment_draft_move (draft, self->trace, event);
  quo_moment_draft_cover (draft, event);
  g_ptr_array_add (self->drafts, draft);
  return draft;
}

/* Adds a consequence at @event that states the event @stated. */
QuoMomentDraft *
quo_narrator_add_event (QuoNarrator *self, guint32 event, guint32 stated)
{
  return quo_narrator_add (self, event, QUO_MOMENT_CONSEQUENCE,
                           quo_figure_event_sentence (self->trace, stated),
                           quo_gist_of_event (self->trace, stated));
}

/* Adds a consequence in the words of @brief. */
QuoMomentDraft *
quo_narrator_add_brief (QuoNarrator *self, guint32 event, const QuoBrief *brief)
{
  return quo_narrator_add (self, event, QUO_MOMENT_CONSEQUENCE, g_strdup (brief->text),
                           brief->gist);
}

/* Adds a consequence in the protocol's words for the step of @event. Returns NULL without any. */
QuoMomentDraft *
quo_narrator_add_step (QuoNarrator *self, guint32 event)
{
  QuoGist gist;
  char *text = quo_brief_caption (self->briefs, event, &gist);

  return text != NULL ? quo_narrator_add (self, event, QUO_MOMENT_CONSEQUENCE, text, gist) : NULL;
}

/* A command or a timeout is told by its step, unless a note says what the node does. */
static char *
word_claim (QuoNarrator *self, const QuoClaim *claim, QuoGist *ret_gist)
{
  if (claim->kind != QUO_CLAIM_ACTION
      || quo_trace_kind (self->trace, claim->event) == QUO_EVENT_ACTION
      || quo_trace_is_void (self->trace, claim->event))
    return quo_claim_sentence (self->run, claim, ret_gist);

  guint32 event = quo_event_first_note (self->trace, claim->event);
  QuoNote note;
  gboolean is_plain
    = event == QUO_NO_EVENT || quo_trace_note (self->trace, event, &note) == QUO_MEANS_LOCAL_EVENT;
  g_autofree char *text
    = is_plain ? quo_brief_caption (self->briefs, claim->event, ret_gist) : NULL;
  const char *name = quo_event_given_name (self->trace, claim->event);

  if (text == NULL)
    return quo_claim_sentence (self->run, claim, ret_gist);
  if (name == NULL)
    return g_steal_pointer (&text);
  quo_gist_add_id (ret_gist, name);
  ret_gist->has_inner_node = TRUE;
  /* Translators: the name that the author has given to an event, and a sentence about it. */
  return g_strdup_printf (_ ("Event “%s”: %s"), name, text);
}

/* Adds a turn. An operation or a loss is told where it ends. */
QuoMomentDraft *
quo_narrator_add_claim (QuoNarrator *self, const QuoClaim *claim, gboolean explains)
{
  gboolean lasts = claim->kind == QUO_CLAIM_OPERATION || claim->kind == QUO_CLAIM_RESULT
                   || claim->kind == QUO_CLAIM_LOSS;
  guint32 end = lasts ? quo_trace_peer (self->trace, claim->event) : QUO_NO_EVENT;
  QuoGist gist;
  char *text = word_claim (self, claim, &gist);
  QuoMomentDraft *draft = quo_narrator_add (self, claim->event, QUO_MOMENT_TURN, text, gist);
  QuoBrief brief;

  /* A change of role may be recorded with a send, which does not stand for its step. */
  if (claim->kind == QUO_CLAIM_TAKEOVER || claim->kind == QUO_CLAIM_STEP_DOWN)
    quo_moment_draft_cover (draft, quo_event_moment (self->trace, claim->event));
  if (end != QUO_NO_EVENT)
    quo_moment_draft_move (draft, self->trace, end);
  if (!explains || self->briefs == NULL
      || !quo_claim_find_brief (self->briefs, self->run, claim, &brief))
    return draft;
  draft->reason_step = brief.step;
  draft->reason_gist = brief.gist;
  /* The reason for a note includes what the note says. */
  if (brief.note == claim->event)
    quo_moment_draft_reword (draft, g_strdup (brief.text), brief.gist);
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

static gboolean
involves_node (const QuoNarrator *self, const QuoMomentDraft *draft, guint node)
{
  quo_each (const guint32, event, draft->moment.events)
    if (quo_trace_node (self->trace, *event) == node
        && quo_trace_kind (self->trace, *event) != QUO_EVENT_SEND)
      return TRUE;
  return FALSE;
}

/* Whether a moment about a node of @draft lies between it and @event. */
static gboolean
is_followed_up (const QuoNarrator *self, const QuoMomentDraft *draft, guint32 event)
{
  quo_each_pointer (const QuoMomentDraft, other, self->drafts)
    if (other->moment.event > draft->moment.event && other->moment.event < event
        && involves_node (self, draft, quo_trace_node (self->trace, other->moment.event)))
      return TRUE;
  return FALSE;
}

QuoTime
quo_narrator_join_span (const QuoNarrator *self)
{
  return JOIN_HOPS * quo_trace_index_typical_flight (self->index);
}

/* Joins the latest draft to one that says the same of another node at most @span earlier, which is
 * then told when it is true of all. Returns whether there is one. */
gboolean
quo_narrator_join_last (QuoNarrator *self, QuoTime span)
{
  guint n_others = self->drafts->len - 1, n_nodes = quo_trace_n_nodes (self->trace);
  const QuoMomentDraft *last = self->drafts->pdata[n_others];
  guint node = quo_trace_node (self->trace, last->moment.event);
  QuoGist gist = join_gists (last);
  char buffer[32];

  for (guint i = 0; i < n_others && node < n_nodes; i++)
    {
      QuoMomentDraft *draft = self->drafts->pdata[i];
      guint32 first = g_array_index (draft->moment.events, guint32, 0);
      gboolean is_near = draft->moment.event < last->moment.event
                         && last->moment.time - quo_trace_time (self->trace, first) <= span;
      QuoGist other = join_gists (draft);

      if (!is_near || !quo_gist_equal_but_for_node (&gist, &other) || draft->cause != NULL
          || quo_trace_node (self->trace, first) >= n_nodes || involves_node (self, draft, node)
          || is_followed_up (self, draft, last->moment.event))
        continue;
      quo_label_list_add_text (&draft->likewise, quo_trace_label (self->trace, node, buffer));
      quo_moment_draft_move (draft, self->trace, last->moment.event);
      quo_moment_draft_cover (draft, last->moment.event);
      g_ptr_array_remove_index (self->drafts, n_others);
      return TRUE;
    }
  return FALSE;
}
