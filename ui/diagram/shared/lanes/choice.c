/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/choice.h"

#include "base/gettext.h"
#include "cards/key-name.h"
#include "contract/meaning.h"
#include "diagram/shared/style/problem-style.h"
#include "story/figure/story.h"

/* A table with fewer rows is always written out. */
#define ABRIDGED_ROWS_MIN 3

/* Returns the style of a wrong result, or 0 if there is none. */
QuoStyle
quo_choose_severity (const QuoProblem *problem)
{
  return problem != NULL && !problem->is_cause ? quo_problem_style (problem) : 0;
}

QuoBandMark
quo_choose_operation (QuoOperationFacts facts)
{
  QuoBandMark mark = { { facts.tint }, QUO_LANE_COMPLETED };

  if (facts.is_pending)
    mark.kind = QUO_LANE_PENDING;
  else if (facts.wrong != 0)
    mark = (QuoBandMark){ { .style = facts.wrong }, QUO_LANE_WRONG };
  else if (facts.outcome == QUO_OUTCOME_REFUSED)
    mark = (QuoBandMark){ .kind = QUO_LANE_FAILED };
  else if (facts.outcome != QUO_OUTCOME_OK)
    mark.kind = QUO_LANE_UNKNOWN;
  return mark;
}

/* As quo_choose_operation(), for an operation of a trace. */
QuoBandMark
quo_choose_call (QuoWriters *writers,
                 const QuoTraceCall *call,
                 guint32 n_events,
                 const QuoProblem *problem)
{
  QuoOperationFacts facts
    = { QUO_OUTCOME_OK, call->end >= n_events, quo_choose_severity (problem) };

  if (call->status != QUO_STATUS_OK)
    facts.outcome = call->status == QUO_STATUS_FAILED ? QUO_OUTCOME_REFUSED : QUO_OUTCOME_UNKNOWN;
  /* The colour of a pending read would reveal its result. */
  if (call->kind != QUO_OP_READ || !facts.is_pending)
    facts.tint = quo_writers_call_tint (writers, call);
  return quo_choose_operation (facts);
}

/* A message that has not ended gets QUO_TIP_FLIGHT. */
QuoMessageMark
quo_choose_message (QuoWriters *writers,
                    const QuoFlight *flight,
                    guint32 n_events,
                    const QuoProblem *problem)
{
  QuoMessageMark mark = {
    .ink = { quo_writers_flight_tint (writers, flight),
             flight->is_copy ? 0 : quo_choose_severity (problem) },
    .is_response = flight->is_reply,
    .is_duplicate = flight->is_copy,
  };

  if (flight->end >= n_events)
    mark.tip = QUO_TIP_FLIGHT;
  else if (flight->fate == QUO_FLIGHT_LOST)
    mark.tip = QUO_TIP_LOSS;
  else if (flight->is_copy)
    mark.tip = QUO_TIP_COPY;
  else if (flight->is_refusal)
    mark.tip = QUO_TIP_REFUSAL;
  return mark;
}

/* Returns the role that @node takes as it starts, or -1. */
int
quo_first_role (QuoTraceIndex *index, guint node)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n = 0;
  const QuoRoleSpan *spans = quo_trace_index_spans (index, node, quo_trace_find (trace, 0), &n);
  int role = -1;

  for (guint i = 0;
       i < n && quo_trace_kind (trace, quo_event_moment (trace, spans[i].event)) == QUO_EVENT_START;
       i++)
    role = spans[i].role;
  return role;
}

/* Whether @node stores what transactions commit, in a run whose nodes agree on the outcomes. */
gboolean
quo_chips_show_outcomes (QuoRun *run, QuoCards *cards, guint node)
{
  if (!quo_declaration_is_about (quo_trace_declaration (quo_run_trace (run)), QUO_ABOUT_COMMIT)
      || quo_sim_n_violations (quo_run_sim (run)) > 0)
    return FALSE;
  for (const char *const *key = quo_cards_keys (cards); *key != NULL; key++)
    if (quo_cards_node_has_key (cards, node, *key))
      return TRUE;
  return FALSE;
}

/* A node is idle in the role in which it starts, unless that role is a warning. A participant of a
 * commit is also idle once it has applied the outcome, which its chips show. So is a replica in a
 * role without a tone, which says only that it has a value. */
static gboolean
is_idle (const QuoPalette *palette, const QuoStateFacts *facts)
{
  const QuoDeclaration *declaration = palette->declaration;
  int role = facts->span.role;

  if (declaration->roles[role].tone == QUO_TONE_WARN)
    return FALSE;
  if (declaration->roles[role].tone == QUO_TONE_NEUTRAL && palette->epoch < 0
      && quo_declaration_is_about (declaration, QUO_ABOUT_REPLICAS)
      && !quo_declaration_is_about (declaration, QUO_ABOUT_COMMIT | QUO_ABOUT_SPREAD))
    return TRUE;
  if (facts->has_chips
      && (declaration->roles[role].meaning == QUO_MEANS_COMMITTED
          || declaration->roles[role].meaning == QUO_MEANS_ABORTED))
    return TRUE;
  return role == declaration->fields[palette->role].initial || role == facts->first_role;
}

/* The text of the result is the name of the role, or NULL for an idle state, which has no label. */
QuoBandMark
quo_choose_state (const QuoPalette *palette, const QuoStateFacts *facts)
{
  const QuoRoleSpan *span = &facts->span;
  QuoInk ink = { quo_palette_node_tint (palette, span->role, span->epoch) };

  if (span->life != QUO_LIFE_UP)
    return (QuoBandMark){ .kind = span->life == QUO_LIFE_DOWN ? QUO_LANE_DOWN : QUO_LANE_PAUSED };
  /* A coordinator leads nothing before its first transaction. */
  if (quo_palette_is_leading (palette, span->role)
      && !(quo_declaration_is_about (palette->declaration, QUO_ABOUT_COMMIT | QUO_ABOUT_SAGAS)
           && is_idle (palette, facts)))
    return (QuoBandMark){ ink, QUO_LANE_LEADER, .text = quo_palette_role_id (palette, span->role) };

  gboolean has_role = palette->role >= 0 && span->role >= 0 && span->role < palette->n_roles;
  const char *name
    = has_role && !is_idle (palette, facts) ? quo_palette_role_id (palette, span->role) : NULL;
  /* A state has one colour, with or without a lock. Waiting is amber, like the padlock. */
  gboolean has_own_colour = name != NULL && palette->epoch < 0 && ink.tint != QUO_TINT_NEUTRAL
                            && palette->declaration->roles[span->role].tone != QUO_TONE_WARN;

  if (facts->is_locked)
    return (QuoBandMark){ has_own_colour ? ink : (QuoInk){ 0 }, QUO_LANE_LOCK, .text = name };
  if (name != NULL)
    return (QuoBandMark){ ink, palette->epoch >= 0 ? QUO_LANE_CANDIDATE : QUO_LANE_ROLE,
                          .text = name };
  if (palette->epoch < 0 || ink.tint == QUO_TINT_NEUTRAL)
    ink.tint = facts->value_tint;
  return (QuoBandMark){ ink, ink.tint != QUO_TINT_NEUTRAL ? QUO_LANE_THIN : QUO_LANE_IDLE };
}

/* Returns "clock +2 s" if the clock of @node is wrong by itself at @event, or else NULL. A fault has
 * its own mark. */
char *
quo_describe_clock_offset (QuoTraceIndex *index, QuoCards *cards, guint node, guint32 event)
{
  QuoCard card;

  if (quo_trace_fault_at (index, QUO_FAULT_SKEW, node, QUO_ANYBODY, event) != NULL)
    return NULL;
  quo_cards_seek (cards, quo_trace_time (quo_trace_index_trace (index), event));
  quo_cards_read (cards, node, &card);
  if (ABS (card.clock_offset) < QUO_MILLISECOND)
    return NULL;

  g_autofree char *offset = quo_time_format_short (ABS (card.clock_offset), 3);

  /* Translators: a sign and a duration, as in “clock +2 s”. */
  return g_strdup_printf (_ ("clock %s%s"), card.clock_offset > 0 ? "+" : "−", offset);
}

/* Takes @text. */
static const char *
keep (const QuoValueWording *wording, char *text)
{
  g_autofree char *owned = text;

  return g_string_chunk_insert_const (wording->texts, owned);
}

static QuoValueMark
make_value (const QuoValueWording *wording, QuoStoredKind kind, const char *key, const char *value)
{
  const char *separator = kind == QUO_STORED_NOTHING ? C_ ("after a name", ": ") : " = ";
  const char *name = quo_cards_key_name (wording->cards, key);
  const char *whole
    = keep (wording, g_strconcat (name, *key != '\0' ? separator : "", value, NULL));

  return (QuoValueMark){ { .title = whole },
                         kind,
                         wording->hides_key ? keep (wording, g_strdup (value)) : whole };
}

static const char *
describe_version (const QuoValueWording *wording, const QuoCardItem *item, gboolean is_sibling)
{
  if (wording->shows_stamps && item->stamp != NULL)
    return item->time == 0 ? item->stamp
                           : keep (wording, g_strdup_printf (_ ("timestamp %s"), item->stamp));
  if (item->dots != NULL && (is_sibling || wording->shows_stamps))
    return keep (wording, g_strdup_printf (_ ("version %s"), item->dots));
  return NULL;
}

static const char *
text_of (const QuoCardItem *item)
{
  return item->value != NULL && *item->value != '\0' ? item->value : item->text;
}

/* A list has a colour only if all its items have the same. */
static QuoValueMark
make_list (const QuoValueWording *wording,
           QuoStoredKind kind,
           const char *key,
           const QuoItems *items,
           gboolean is_set)
{
  g_autoptr (GString) list = g_string_new (is_set ? "{" : "");
  const char *separator = is_set ? ", " : " | ";
  guint tint = QUO_TINT_NEUTRAL;

  for (guint i = 0; i < items->n; i++)
    {
      guint own = quo_writers_item_tint (wording->writers, &items->at[i]);

      g_string_append_printf (list, "%s%s", i > 0 ? separator : "", text_of (&items->at[i]));
      tint = i == 0 || tint == own ? own : QUO_TINT_NEUTRAL;
    }
  if (items->n_omitted > 0)
    g_string_append_printf (list, _ (" and %u more"), items->n_omitted);

  QuoValueMark mark
    = make_value (wording, kind, key, g_string_append (list, is_set ? "}" : "")->str);

  mark.ink.tint = tint;
  return mark;
}

/**
 * quo_choose_values:
 * @kind: QUO_STORED_NOTHING for values that have expired, or with @items for one that awaits replay
 * @key: "" for all keys of a node
 * @items: (nullable): unused for QUO_STORED_SKIPPED
 *
 * Returns: the number of joined marks, at least one
 */
guint
quo_choose_values (const QuoValueWording *wording,
                   QuoStoredKind kind,
                   const char *key,
                   const QuoItems *items,
                   QuoValueMark ret_marks[QUO_CHIPS_JOINED])
{
  if (kind == QUO_STORED_SKIPPED)
    {
      ret_marks[0] = (QuoValueMark){ { .title = _ ("changes that are not drawn") }, kind, "…" };
      return 1;
    }
  if (kind == QUO_STORED_NOTHING)
    {
      ret_marks[0]
        = make_value (wording, kind, key, items != NULL ? text_of (items->at) : _ ("expired"));
      /* Translators: a restarted node has the value in its log, but has not yet applied it. */
      ret_marks[0].detail = items != NULL ? C_ ("stored value", "on disk") : NULL;
      return 1;
    }

  gboolean is_set = (*key != '\0' && quo_cards_has_sets (wording->cards))
                    || (items->n > 1 && !wording->has_store);

  if (is_set || items->n > QUO_CHIPS_JOINED)
    {
      ret_marks[0] = make_list (wording, kind, key, items, is_set);
      return 1;
    }
  if (items->n == 0)
    ret_marks[0] = make_value (wording, QUO_STORED_NOTHING, key, C_ ("stored value", "no value"));
  for (guint i = 0; i < items->n; i++)
    {
      ret_marks[i] = make_value (wording, kind, key, text_of (&items->at[i]));
      ret_marks[i].ink.tint = quo_writers_item_tint (wording->writers, &items->at[i]);
      ret_marks[i].detail = describe_version (wording, &items->at[i], items->n > 1);
    }
  return MAX (items->n, 1);
}

/**
 * quo_choose_changed_rows:
 * @before: the values of the lane's previous chip for @key
 *
 * Returns: (nullable): a text such as "sagas = {4: running, …}" for the chip of a table of records,
 *   or %NULL if the chip needs its whole text
 */
const char *
quo_choose_changed_rows (const QuoValueWording *wording,
                         const char *key,
                         const QuoItems *before,
                         const QuoItems *now)
{
  if (now->n < MAX (before->n, ABRIDGED_ROWS_MIN) || !quo_cards_has_records (wording->cards, key))
    return NULL;

  g_autoptr (GString) list = g_string_new ("{");
  guint n_changed = 0;

  for (guint i = 0; i < now->n; i++)
    if (i >= before->n || g_strcmp0 (before->at[i].value, now->at[i].value) != 0)
      {
        g_string_append_printf (list, "%s, ", text_of (&now->at[i]));
        n_changed++;
      }
  if (n_changed == 0 || n_changed == now->n)
    return NULL;
  return make_value (wording, QUO_STORED_VALUE, key, g_string_append (list, "…}")->str).text;
}

/* Whether the crash or restart @step leaves a key only in the log. An empty store would look like a
 * loss of data, and a pending value like one that was never committed. */
gboolean
quo_datum_awaits_replay (const QuoDatum *datum, QuoTrace *trace, guint32 step)
{
  if (step == QUO_NO_EVENT || datum->values.n > 0 || datum->pending.text == NULL)
    return FALSE;
  return quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_COMMIT) >= 0
         && (quo_trace_kind (trace, step) == QUO_EVENT_CRASH
             || quo_trace_kind (trace, step) == QUO_EVENT_RESTART);
}
