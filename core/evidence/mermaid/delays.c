/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The comment "%% quorate: arrives after N" delays the arrival of the preceding message until N
 * further statements have happened. Messages and notes count. As in Mermaid's grammar, a whole
 * block is one statement, so a message is sent and arrives on the same paths of the diagram.
 *
 * A client cannot learn that its operation has succeeded before a message reaches it. If all
 * messages to it are still in flight at its "return ok", that note is held until one arrives.
 */

#include "evidence/mermaid/mermaid-private.h"

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

#define SPACE  " \t"
#define PREFIX "quorate"
#define SYNTAX "%% quorate: arrives after N"

/* The delivery or loss of one message. */
typedef struct
{
  guint statement; /* that sends it */
  guint32 item;
  gboolean is_in_flight;
} Arrival;

typedef struct
{
  guint arrival;
  guint depth;        /* of its block */
  guint due;          /* the count of that block at which the message arrives */
  QuoJsonPlace place; /* of the comment */
} Delay;

struct _QuoMermaidDelays
{
  QuoEvidence *evidence;
  GHashTable *annotations;
  GArray *arrivals;  /* Arrival, in the order of the statements */
  GSequence *delays; /* Delay, of the messages in flight: the next to arrive is first */
  GArray *counts;    /* guint: the statements so far of the diagram and of each open block */
  GArray *held;      /* QuoMermaidResponse */
  GQueue released;   /* QuoMermaidResponse */
  gboolean follows_message;
};

static void
free_response (gpointer data)
{
  g_free (((QuoMermaidResponse *) data)->markup);
  g_free (data);
}

/* @annotations: QuoMermaidAnnotation by statement, which the reader fills as it goes */
QuoMermaidDelays *
quo_mermaid_delays_new (QuoEvidence *evidence, GHashTable *annotations)
{
  QuoMermaidDelays *self = g_new0 (QuoMermaidDelays, 1);

  self->evidence = evidence;
  self->annotations = annotations;
  self->arrivals = g_array_new (FALSE, FALSE, sizeof (Arrival));
  self->delays = g_sequence_new (g_free);
  self->counts = g_array_set_size (g_array_new (FALSE, TRUE, sizeof (guint)), 1);
  self->held = g_array_new (FALSE, FALSE, sizeof (QuoMermaidResponse));
  return self;
}

void
quo_mermaid_delays_free (QuoMermaidDelays *self)
{
  quo_each (QuoMermaidResponse, response, self->held)
    g_free (response->markup);
  g_queue_clear_full (&self->released, free_response);
  g_array_unref (self->held);
  g_array_unref (self->counts);
  g_sequence_free (self->delays);
  g_array_unref (self->arrivals);
  g_free (self);
}

static Arrival *
arrival_at (const QuoMermaidDelays *self, guint index)
{
  return &g_array_index (self->arrivals, Arrival, index);
}

static guint
depth_of (const QuoMermaidDelays *self)
{
  return self->counts->len - 1;
}

static guint *
count_at (const QuoMermaidDelays *self, guint depth)
{
  return &g_array_index (self->counts, guint, depth);
}

static int
compare_delays (gconstpointer a, gconstpointer b, gpointer user_data)
{
  const Delay *one = a, *other = b;

  if (one->depth != other->depth)
    return one->depth > other->depth ? -1 : 1;
  if (one->due != other->due)
    return one->due < other->due ? -1 : 1;
  return one->arrival < other->arrival ? -1 : one->arrival > other->arrival;
}

/* Returns the next delay to end, if the innermost block has one. */
static const Delay *
next_delay (const QuoMermaidDelays *self)
{
  GSequenceIter *first = g_sequence_get_begin_iter (self->delays);
  const Delay *delay = g_sequence_iter_is_end (first) ? NULL : g_sequence_get (first);

  return delay != NULL && delay->depth == depth_of (self) ? delay : NULL;
}

/* Returns what follows "%% quorate" in @comment, or NULL. */
static const char *
skip_prefix (const char *comment)
{
  comment += strspn (comment, "%");
  comment += strspn (comment, SPACE);
  return g_ascii_strncasecmp (comment, PREFIX, strlen (PREFIX)) == 0 ? comment + strlen (PREFIX)
                                                                     : NULL;
}

/* Returns whether the line at @comment is a delay, or can only have been meant as one. Other
 * comments may mention Quorate too. */
gboolean
quo_mermaid_is_directive (const char *comment)
{
  const char *rest = skip_prefix (comment);

  if (rest == NULL)
    return FALSE;

  g_autofree char *line = g_ascii_strdown (rest, (gssize) strcspn (rest, "\r\n"));
  g_auto (GStrv) words = g_strsplit_set (line + strspn (line, SPACE ":"), SPACE, 2);

  return words[0] != NULL
         && (g_str_has_prefix (words[0], "arriv") || g_str_has_prefix (words[0], "delay")
             || g_str_equal (words[0], "after")
             || (line[strspn (line, SPACE)] == ':' && words[1] != NULL
                 && g_str_has_prefix (words[1], "after")));
}

gboolean
quo_mermaid_refuse_delay (QuoInput *input, QuoJsonPlace place)
{
  return quo_input_fail (input, place,
                         _ ("a delay must be on a line of its own, directly after its message"));
}

/* Returns the number of statements, or 0 with an error. */
static guint
parse_count (QuoInput *input, const char *comment)
{
  const char *rest = skip_prefix (comment);
  const char *const words[] = { ":", "arrives", "after" };
  guint64 count;

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    {
      rest += strspn (rest, SPACE);
      if (g_ascii_strncasecmp (rest, words[i], strlen (words[i])) != 0)
        return (guint) quo_input_fail (input, input->place, _ ("expected “%s”"), SYNTAX);
      rest += strlen (words[i]);
    }
  rest += strspn (rest, SPACE);
  if (g_ascii_string_to_unsigned (rest, 10, 1, G_MAXINT32, &count, NULL))
    return (guint) count;

  g_autofree char *found = quo_quote_value (rest);

  return (guint) quo_input_fail (input, input->place,
                                 _ ("expected a number of statements, 1 or more, found %s"), found);
}

/* Reads the comment at the input's place. A message in both directions is delayed in both. */
gboolean
quo_mermaid_delays_read (QuoMermaidDelays *self, const char *comment)
{
  QuoInput *input = self->evidence->input;

  if (!quo_mermaid_is_directive (comment))
    return TRUE;

  guint count = parse_count (input, comment);

  if (count == 0)
    return FALSE;
  if (!self->follows_message)
    return quo_mermaid_refuse_delay (input, input->place);

  guint statement = arrival_at (self, self->arrivals->len - 1)->statement;

  for (guint i = self->arrivals->len; i-- > 0 && arrival_at (self, i)->statement == statement;)
    {
      if (arrival_at (self, i)->is_in_flight)
        return quo_input_fail (input, input->place, _ ("this message already has a delay"));
      arrival_at (self, i)->is_in_flight = TRUE;

      Delay delay = { i, depth_of (self), *count_at (self, depth_of (self)) + count, input->place };

      g_sequence_insert_sorted (self->delays, g_memdup2 (&delay, sizeof delay), compare_delays,
                                NULL);
    }
  return TRUE;
}

/* @item delivers or loses the message of the latest statement. */
void
quo_mermaid_delays_add_arrival (QuoMermaidDelays *self, guint32 item)
{
  g_array_append_vals (self->arrivals,
                       &(Arrival){ self->evidence->info.statements->len - 1, item, FALSE }, 1);
}

static gboolean
reaches (const QuoMermaidDelays *self, const Arrival *arrival, guint lane)
{
  const QuoEvidenceItem *item = QUO_ITEM (self->evidence, arrival->item);

  return item->kind == QUO_EVENT_DELIVER && item->lane == lane
         && QUO_ITEM (self->evidence, item->cause)->lane != lane;
}

/* A delayed message arrives after the message of the latest statement, and before the next. */
static void
arrive (QuoMermaidDelays *self, Arrival *arrival)
{
  QuoEvidence *evidence = self->evidence;
  QuoTime time = evidence->info.statements->len * QUO_TICK + QUO_TICK * 9 / 10;

  arrival->is_in_flight = FALSE;
  QUO_ITEM (evidence, arrival->item)->time = time;
  evidence->info.end = MAX (evidence->info.end, time);
  for (guint i = 0; i < self->held->len; i++)
    {
      QuoMermaidResponse *response = &g_array_index (self->held, QuoMermaidResponse, i);

      if (reaches (self, arrival, response->statement.ends[0]))
        {
          g_queue_push_tail (&self->released, g_memdup2 (response, sizeof *response));
          g_array_remove_index (self->held, i);
          return;
        }
    }
}

static gboolean
refuse_excess (QuoMermaidDelays *self, const Delay *delay)
{
  guint n_left = delay->due - *count_at (self, delay->depth);

  return quo_input_fail (
    self->evidence->input, delay->place,
    delay->depth > 0
      ? g_dngettext (GETTEXT_PACKAGE, "this delay leaves its block by %u statement",
                     "this delay leaves its block by %u statements", n_left)
      : g_dngettext (GETTEXT_PACKAGE, "this delay passes the end of the diagram by %u statement",
                     "this delay passes the end of the diagram by %u statements", n_left),
    n_left);
}

/* Tells of a statement that has been read, whether it was added or held. */
gboolean
quo_mermaid_delays_count (QuoMermaidDelays *self, QuoStatementKind kind)
{
  gboolean ends_branch = kind == QUO_STATEMENT_BRANCH || kind == QUO_STATEMENT_END;

  self->follows_message = kind == QUO_STATEMENT_MESSAGE;
  if (ends_branch && next_delay (self) != NULL)
    return refuse_excess (self, next_delay (self));
  if (kind == QUO_STATEMENT_BEGIN || kind == QUO_STATEMENT_END)
    g_array_set_size (self->counts, self->counts->len + (kind == QUO_STATEMENT_BEGIN ? 1 : -1U));

  guint count = ++*count_at (self, depth_of (self));

  for (const Delay *delay; (delay = next_delay (self)) != NULL && delay->due == count;)
    {
      arrive (self, arrival_at (self, delay->arrival));
      g_sequence_remove (g_sequence_get_begin_iter (self->delays));
    }
  return TRUE;
}

/* Returns whether messages were sent to @lane since its invocation, and all are in flight. The
 * earlier branches of the blocks that are open are not on this path. */
static gboolean
awaits_message (const QuoMermaidDelays *self, guint lane)
{
  GArray *statements = self->evidence->info.statements;
  guint nth = self->arrivals->len;
  guint n_closed = 0;
  gboolean is_other_branch = FALSE, is_awaited = FALSE;

  for (guint i = statements->len; i-- > 0;)
    {
      const QuoStatement *statement = &g_array_index (statements, QuoStatement, i);
      const QuoMermaidAnnotation *annotation
        = g_hash_table_lookup (self->annotations, GUINT_TO_POINTER (i));

      if (statement->kind == QUO_STATEMENT_END)
        n_closed++;
      else if (statement->kind == QUO_STATEMENT_BEGIN && n_closed > 0)
        n_closed--;
      else if (statement->word != NULL && n_closed == 0)
        is_other_branch = statement->kind == QUO_STATEMENT_BRANCH;
      for (; nth > 0 && arrival_at (self, nth - 1)->statement == i; nth--)
        if (!is_other_branch && reaches (self, arrival_at (self, nth - 1), lane))
          {
            if (!arrival_at (self, nth - 1)->is_in_flight)
              return FALSE;
            is_awaited = TRUE;
          }
      if (!is_other_branch && annotation != NULL && statement->ends[0] == lane
          && !annotation->said.is_vague)
        return is_awaited && !annotation->said.is_return
               && annotation->said.texts[QUO_SAID_STATUS] == NULL;
    }
  return FALSE;
}

/* Returns the delay of the next message to reach @lane, or NULL. */
static const Delay *
find_delay (const QuoMermaidDelays *self, guint lane)
{
  for (GSequenceIter *each = g_sequence_get_begin_iter (self->delays);
       !g_sequence_iter_is_end (each); each = g_sequence_iter_next (each))
    {
      const Delay *delay = g_sequence_get (each);

      if (reaches (self, arrival_at (self, delay->arrival), lane))
        return delay;
    }
  return NULL;
}

static gboolean
is_waiting (const QuoMermaidDelays *self, guint lane)
{
  quo_each (const QuoMermaidResponse, held, self->held)
    if (held->statement.ends[0] == lane)
      return TRUE;
  return FALSE;
}

/**
 * quo_mermaid_delays_hold:
 * @statement: a note that has not been added yet
 * @text: its plain text
 * @markup: its source
 *
 * Returns: whether the note must not be added now. It is then held, or the input has an error.
 */
gboolean
quo_mermaid_delays_hold (QuoMermaidDelays *self,
                         const QuoStatement *statement,
                         const char *text,
                         const char *markup)
{
  QuoInput *input = self->evidence->input;
  guint lane = statement->ends[0];
  g_auto (QuoSaid) said = { 0 };

  if (g_sequence_is_empty (self->delays) || markup[strspn (markup, SPACE)] == '#'
      || !quo_said_parse (&said, text) || said.problem != NULL)
    return FALSE;

  const Delay *delay = find_delay (self, lane);
  gboolean is_success = said.is_return && g_strcmp0 (said.texts[QUO_SAID_STATUS], "ok") == 0;

  if (delay == NULL || (!is_waiting (self, lane) && !(is_success && awaits_message (self, lane))))
    return FALSE;
  if (is_waiting (self, lane) || delay->depth != depth_of (self))
    quo_input_fail (input, input->place,
                    _ ("this client is still waiting for the message that line %u delays"),
                    delay->place.line);
  else
    g_array_append_vals (self->held,
                         &(QuoMermaidResponse){ *statement, input->place, g_strdup (markup) }, 1);
  return TRUE;
}

/* Takes a held note whose message has arrived. The caller frees its markup. */
gboolean
quo_mermaid_delays_release (QuoMermaidDelays *self, QuoMermaidResponse *ret_response)
{
  g_autofree QuoMermaidResponse *response = g_queue_pop_head (&self->released);

  if (response != NULL)
    *ret_response = *response;
  return response != NULL;
}

/* Fails if a message is still in flight at the end of the diagram. */
gboolean
quo_mermaid_delays_finish (QuoMermaidDelays *self)
{
  return next_delay (self) == NULL || refuse_excess (self, next_delay (self));
}
