/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/moments/claims.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/shorten.h"
#include "cards/key-name.h"
#include "cards/values.h"
#include "contract/label-list.h"
#include "contract/meaning.h"
#include "run/algorithm/brief.h"
#include "run/index.h"
#include "sim/results/step-bounds.h"
#include "story/moments/sentences.h"
#include "trace/annotations.h"
#include "trace/consensus.h"
#include "trace/scan.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

/* A longer list in a caption says how many items it leaves out. */
#define LIST_LETTERS 80

/* Faults of these kinds that begin together share a sentence. */
#define LISTED_FAULTS \
  (QUO_FAULTS_STOPPING | QUO_FAULT_DISK_LOSS | QUO_FAULT_ISOLATION | QUO_FAULT_CUT)

static char *
finish_list (GString *list)
{
  g_autofree char *whole = g_string_free (list, FALSE);
  char *shorter = quo_shorten_list (whole, LIST_LETTERS);

  return shorter != NULL ? shorter : g_steal_pointer (&whole);
}

/* Lists the nodes or links of the faults that begin or end together with that of @claim. */
static char *
list_places (QuoRun *run, const QuoClaim *claim, QuoGist *gist, guint *ret_n)
{
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);
  g_auto (QuoLabelList) places = { 0 };

  for (guint i = 0; i < n; i++)
    {
      const QuoFaultSpan *fault = faults[i];

      if (fault->kind != claim->fault->kind
          || (claim->kind == QUO_CLAIM_FAULT
                ? fault->from != claim->fault->from || fault->loses_disk != claim->fault->loses_disk
                : fault->to != claim->fault->to || !fault->is_repaired))
        continue;

      GString *place = g_string_new (NULL);

      quo_gist_add_fault (gist, quo_run_trace (run), fault);
      if (fault->node != QUO_ANYBODY)
        quo_describe_participant (quo_run_trace (run), fault->node, place);
      if (fault->peer != QUO_ANYBODY)
        quo_describe_participant (quo_run_trace (run), fault->peer,
                                  g_string_append (place, fault->is_two_way ? " ↔ " : " → "));
      quo_label_list_take (&places, g_string_free (place, FALSE));
    }
  *ret_n = places.n;
  return quo_label_list_text (&places);
}

/* Returns NULL unless the nodes have exactly two sides. */
static char *
partition_sentence (QuoTrace *trace, const QuoFaultSpan *fault)
{
  g_auto (QuoLabelList) first_side = { 0 }, rest = { 0 };
  guint32 second = fault->sides[0];
  gboolean has_more = FALSE;
  char buffer[32];

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      QuoLabelList *list = fault->sides[node] == fault->sides[0] ? &first_side : &rest;

      second = rest.n == 0 ? fault->sides[node] : second;
      has_more |= list == &rest && fault->sides[node] != second;
      quo_label_list_take (list, g_strdup (quo_trace_label (trace, node, buffer)));
    }

  g_autofree char *one = quo_label_list_text (&first_side), *other = quo_label_list_text (&rest);

  /* Translators: two lists of nodes. */
  return has_more || *other == '\0'
           ? NULL
           : g_strdup_printf (_ ("A partition separates %s from %s."), one, other);
}

static char *
skew_sentence (QuoTrace *trace, const QuoFaultSpan *fault)
{
  g_autofree char *amount = quo_time_format_short (ABS (fault->amount), 3);
  char buffer[32];
  const char *node = quo_trace_label (trace, fault->node, buffer);

  if (fault->amount == 0)
    return g_strdup_printf (_ ("The clock of %s drifts."), node);
  /* Translators: a node and a duration. */
  return g_strdup_printf (fault->amount > 0 ? _ ("The clock of %s has jumped %s ahead.")
                                            : _ ("The clock of %s has jumped %s back."),
                          node, amount);
}

static char *
fault_sentence (QuoRun *run, const QuoClaim *claim, QuoGist *gist)
{
  const QuoFaultSpan *fault = claim->fault;
  guint n;
  g_autofree char *places = list_places (run, claim, gist, &n);
  g_autofree char *label = quo_fault_span_label (fault, quo_run_trace (run));
  char *sentence = NULL;

  quo_gist_add_number (gist, fault->loses_disk);
  if ((fault->kind & LISTED_FAULTS) == 0)
    quo_gist_add_fault (gist, quo_run_trace (run), fault);
  switch ((int) (fault->loses_disk ? QUO_FAULT_DISK_LOSS : fault->kind))
    {
    case QUO_FAULT_CRASH:
      return g_strdup_printf (n == 1 ? _ ("%s crashes.") : _ ("%s crash."), places);
    case QUO_FAULT_PAUSE:
      return g_strdup_printf (n == 1 ? _ ("%s pauses.") : _ ("%s pause."), places);
    case QUO_FAULT_DISK_LOSS:
      return g_strdup_printf (n == 1 ? _ ("%s loses its disk.") : _ ("%s lose their disks."),
                              places);
    case QUO_FAULT_ISOLATION:
      return g_strdup_printf (n == 1 ? _ ("%s is isolated.") : _ ("%s are isolated."), places);
    case QUO_FAULT_CUT:
      return g_strdup_printf (n == 1 ? _ ("The link %s is cut.") : _ ("Links are cut: %s."),
                              places);
    case QUO_FAULT_SKEW:
      return skew_sentence (quo_run_trace (run), fault);
    case QUO_FAULT_LOSS:
      if (fault->node == QUO_ANYBODY)
        return g_strdup_printf (_ ("The network now loses %.3g %% of all messages."),
                                (double) fault->amount / 1e4);
      break;
    case QUO_FAULT_PARTITION:
      sentence = partition_sentence (quo_run_trace (run), fault);
      break;
    default:
      break;
    }
  /* Translators: %s is a fault such as “partition A | B | C” or “30 % message loss”. */
  return sentence != NULL ? sentence : g_strdup_printf (_ ("The fault “%s” begins."), label);
}

/* Returns NULL unless the protocol has a leader, whose role a restart may take away. */
static char *
restart_sentence (QuoRun *run, const QuoFaultSpan *fault, const char *node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  if (quo_run_scenario (run) == NULL
      || quo_declaration_roles_meaning (declaration, QUO_MEANS_LEADER) == 0)
    return NULL;

  QuoRoleSpan span
    = quo_trace_index_span_at (quo_run_index (run), fault->node,
                               quo_sim_step_last (quo_run_sim (run), fault->end) + 1);

  /* Translators: a node and a role, as in “S1 restarts as follower.” */
  return g_strdup_printf (_ ("%s restarts as %s."), node,
                          quo_declared_name (declaration->roles[span.role].id));
}

/* A repair is called complete only if no other fault has the same effect after that instant. */
static char *
repair_sentence (QuoRun *run, const QuoClaim *claim, QuoGist *gist)
{
  const QuoFaultSpan *fault = claim->fault;
  guint n;
  g_autofree char *places = list_places (run, claim, gist, &n);
  g_autofree char *label = quo_fault_span_label (fault, quo_run_trace (run));
  guint32 last = quo_trace_find (quo_run_trace (run), fault->to) - 1;
  guint from = n == 1 && fault->kind == QUO_FAULT_CUT ? fault->node : QUO_ANYBODY;
  guint to = from != QUO_ANYBODY ? fault->peer : QUO_ANYBODY;
  gboolean is_open
    = quo_trace_fault_at (quo_run_index (run), QUO_FAULTS_BLOCKING, from, to, last) == NULL
      && quo_trace_fault_at (quo_run_index (run), QUO_FAULTS_BLOCKING, to, from, last) == NULL;

  char *restart
    = fault->kind == QUO_FAULT_CRASH && n == 1 ? restart_sentence (run, fault, places) : NULL;

  if (restart != NULL)
    return restart;
  if (fault->kind == QUO_FAULT_CRASH)
    return g_strdup_printf (n == 1 ? _ ("%s restarts.") : _ ("%s restart."), places);
  if (fault->kind == QUO_FAULT_PAUSE)
    return g_strdup_printf (n == 1 ? _ ("%s resumes.") : _ ("%s resume."), places);
  if (fault->kind == QUO_FAULT_ISOLATION && is_open)
    return g_strdup_printf (_ ("The isolation of %s ends."), places);
  if (fault->kind == QUO_FAULT_PARTITION && is_open)
    return g_strdup (_ ("The partition heals."));
  if (fault->kind == QUO_FAULT_CUT && is_open)
    return g_strdup_printf (n == 1 ? _ ("The link %s is restored.") : _ ("Links are restored: %s."),
                            places);
  quo_gist_add_fault (gist, quo_run_trace (run), fault);
  /* Translators: %s is a fault such as “A ↔ B cut” or “30 % message loss”. */
  return g_strdup_printf (_ ("The fault “%s” ends."), label);
}

static char *
event_sentence (QuoTrace *trace, guint32 event, QuoGist *ret_gist)
{
  *ret_gist = quo_gist_of_event (trace, event);
  return quo_figure_event_sentence (trace, event);
}

/* A command or a timeout is told by the note with which its node obeys it. */
static char *
action_sentence (QuoRun *run, guint32 index, QuoGist *gist)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 note = quo_event_first_note (trace, index);
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  /* A leader only sets about an operator's command, because other nodes must agree. */
  if (event.kind == QUO_EVENT_COMMAND && !quo_trace_is_void (trace, index)
      && quo_declaration_elects_for_log (quo_trace_declaration (trace)))
    return event_sentence (trace, index, gist);
  if (event.kind != QUO_EVENT_ACTION)
    return event_sentence (trace, note != QUO_NO_EVENT ? note : index, gist);

  g_autofree char *action = quo_scenario_action_text (quo_run_scenario (run), event.what);
  g_autoptr (JsonObject) source = quo_scenario_action_json (quo_run_scenario (run), event.what);

  quo_gist_add_number (gist, json_object_hash (source));
  /* Translators: %s is an action such as “set reads = local”. */
  return g_strdup_printf (_ ("Script: %s."), action);
}

/* Returns NULL unless the operation is a plain read or write. */
static char *
access_sentence (QuoTrace *trace, const QuoTraceCall *call, const char *client)
{
  gint64 name = call->kind == QUO_OP_READ ? call->result : call->argument;
  g_autoptr (GString) key = g_string_new (NULL);
  GString *list = g_string_new (NULL);

  quo_describe_name (trace, call->key, key);
  quo_describe_name (trace, name, list);

  g_autofree char *value = finish_list (list);

  if (call->key == 0 || g_ascii_isdigit (*key->str) || call->fallback != QUO_FALLBACK_NONE)
    return NULL;
  if (call->kind == QUO_OP_READ && name == 0)
    /* Translators: a client and a key. */
    return g_strdup_printf (_ ("%s reads no value for %s."), client, key->str);
  if (call->kind == QUO_OP_READ)
    /* Translators: a client, a key and a value. */
    return g_strdup_printf (_ ("%s reads %s = %s."), client, key->str, value);
  if (call->kind == QUO_OP_WRITE && name != 0)
    /* Translators: a client, a key and a value. */
    return g_strdup_printf (_ ("%s writes %s = %s."), client, key->str, value);
  return NULL;
}

/* The steps of a transaction are in its bar, and too long for a sentence. */
static char *
transaction_sentence (const QuoClaim *claim, QuoStatus status, const char *client)
{
  if (claim->kind == QUO_CLAIM_CALL)
    return g_strdup_printf (_ ("%s begins a transaction."), client);
  if (status == QUO_STATUS_UNKNOWN)
    return g_strdup_printf (_ ("%s does not learn the outcome of a transaction."), client);
  return g_strdup_printf (status == QUO_STATUS_OK ? _ ("%s completes a transaction.")
                                                  : _ ("The transaction of %s fails."),
                          client);
}

static char *
call_sentence (QuoRun *run, const QuoClaim *claim, const char *client, QuoGist *gist)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autofree char *request = quo_figure_event_label (trace, claim->event);
  QuoTraceCall call;

  quo_trace_call (quo_run_index (run), claim->event, &call);
  quo_gist_add_request (gist, trace, &call);
  if (claim->kind != QUO_CLAIM_CALL)
    quo_gist_add_result (gist, trace, &call);
  if (call.kind == QUO_OP_TRANSACTION)
    return transaction_sentence (claim, call.status, client);
  if (claim->kind == QUO_CLAIM_CALL)
    /* Translators: a client, and an operation such as “write x = 1”. */
    return g_strdup_printf (_ ("%s begins “%s”."), client, request);
  if (call.status == QUO_STATUS_UNKNOWN)
    /* Translators: a client, and an operation such as “write x = 1”. */
    return g_strdup_printf (_ ("%s does not learn the outcome of “%s”."), client, request);
  if (call.status != QUO_STATUS_OK)
    /* Translators: an operation such as “write x = 1”, and a client. */
    return g_strdup_printf (_ ("“%s” fails for %s."), request, client);

  char *sentence = claim->kind == QUO_CLAIM_OPERATION || call.kind == QUO_OP_READ
                     ? access_sentence (trace, &call, client)
                     : NULL;
  g_autofree char *label = quo_figure_operation_label (quo_run_index (run), call.call, call.end);
  g_autofree char *duration = quo_time_format_short (call.ended - call.began, 3);

  if (sentence == NULL && claim->kind == QUO_CLAIM_RESULT)
    /* Translators: a client, an operation such as “write x = 1”, and a duration. */
    return g_strdup_printf (_ ("%s completes “%s” after %s."), client, label, duration);
  /* Translators: a client, and an operation such as “add cart = milk”. */
  return sentence != NULL ? sentence : g_strdup_printf (_ ("%s completes “%s”."), client, label);
}

/* Returns another running node that has the role of @span just after @event, or QUO_ANYBODY. */
static guint
find_rival (QuoRun *run, guint32 event, const QuoRoleSpan *span)
{
  QuoTrace *trace = quo_run_trace (run);

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      QuoRoleSpan other = quo_trace_index_span_at (quo_run_index (run), node, event + 1);

      if (node != quo_trace_node (trace, event) && other.life == QUO_LIFE_UP
          && other.role == span->role)
        return node;
    }
  return QUO_ANYBODY;
}

static char *
leader_sentence (QuoRun *run, const QuoClaim *claim, const char *node, QuoGist *gist)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean leads = claim->kind == QUO_CLAIM_TAKEOVER;
  QuoRoleSpan span
    = quo_trace_index_span_at (quo_run_index (run), quo_trace_node (trace, claim->event),
                               claim->event + (leads ? 1 : 0));
  const char *role = quo_declared_name (quo_trace_declaration (trace)->roles[span.role].id);
  guint rival = leads ? find_rival (run, claim->event, &span) : QUO_ANYBODY;
  guint32 step = quo_sim_step_first (quo_run_sim (run), claim->event);
  /* The protocol's note names the term that is won. */
  guint32 win = leads ? quo_trace_next_note (trace, QUO_MEANS_LEADER, step, NULL) : QUO_NO_EVENT;
  char buffer[32];

  quo_gist_add_id (gist, node);
  quo_gist_add_number (gist, span.role);
  quo_gist_add_participant (gist, trace, rival);
  if (quo_trace_declaration (trace)->roles[span.role].meaning == QUO_MEANS_LOCK_HELD)
    return g_strdup_printf (_ ("%s acquires the lock."), node);
  if (win <= quo_sim_step_last (quo_run_sim (run), step))
    {
      g_autofree char *label = quo_figure_event_label (trace, win);

      quo_gist_add_event (gist, trace, win);
      if (rival == QUO_ANYBODY)
        return quo_figure_event_sentence (trace, win);
      /* Translators: a node, what it does, such as “becomes leader in term 2”, another node, and a
       * role such as “leader”. */
      return g_strdup_printf (_ ("%s %s, while %s still acts as %s."), node, label,
                              quo_trace_label (trace, rival, buffer), role);
    }
  if (rival != QUO_ANYBODY)
    /* Translators: a node, a role such as “leader”, another node, and the same role. */
    return g_strdup_printf (_ ("%s becomes %s, while %s still acts as %s."), node, role,
                            quo_trace_label (trace, rival, buffer), role);
  /* Translators: a node and a role, as in “S1 becomes leader.” */
  return g_strdup_printf (leads ? _ ("%s becomes %s.") : _ ("%s is no longer %s."), node, role);
}

static char *
list_values (const QuoItems *items, QuoGist *gist)
{
  GString *list = g_string_new (NULL);

  for (guint i = 0; i < items->n; i++)
    {
      g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", items->at[i].text);
      quo_gist_add_id (gist, items->at[i].value);
    }
  return finish_list (g_string_append (list, items->n_omitted > 0 ? ", …" : ""));
}

char *
quo_value_change_sentence (QuoRun *run,
                           QuoCards *cards,
                           const QuoValueChange *change,
                           QuoGist *ret_gist)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean has_won = change->is_by_stamp && change->losers.n > 0;
  char buffer[32];
  const char *node = quo_trace_label (trace, change->node, buffer);
  const char *key = quo_cards_key_name (cards, change->now.key);

  *ret_gist = quo_gist_of_template (trace, change->node,
                                    has_won ? "At {node}, a value wins by its timestamp"
                                            : "{node} now has a value");
  quo_gist_add_id (ret_gist, change->now.key);

  g_autofree char *values = list_values (&change->now.values, ret_gist);
  g_autofree char *losers = has_won ? list_values (&change->losers, ret_gist) : NULL;

  if (change->now.values.n == 0)
    /* Translators: a node and a key. */
    return g_strdup_printf (_ ("%s now has no value for %s."), node, key);
  if (has_won)
    /* Translators: a node, a key and two values. */
    return g_strdup_printf (_ ("At %s, %s = %s wins over %s by its timestamp."), node, key, values,
                            losers);
  /* A server stores an entry of its log long before it applies it. */
  if (quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_COMMIT) >= 0)
    /* Translators: a node, a key and a value. */
    return g_strdup_printf (_ ("%s applies %s = %s."), node, key, values);
  /* Translators: a node, a key and a value. */
  return g_strdup_printf (_ ("%s now has %s = %s."), node, key, values);
}

static char *
update_sentence (QuoRun *run, const QuoValueChange *change, QuoGist *gist)
{
  g_autoptr (QuoCards) cards = quo_cards_new (run);

  return quo_value_change_sentence (run, cards, change, gist);
}

static gboolean
find_step_brief (QuoBriefReader *reader,
                 QuoRun *run,
                 guint32 event,
                 const char *key,
                 QuoBrief *ret_brief)
{
  return quo_brief_of_step (reader, event, key, ret_brief)
         || quo_brief_of_step (reader, quo_event_origin (quo_run_trace (run), event), key,
                               ret_brief);
}

static char *
message_sentence (QuoTrace *trace, const QuoClaim *claim, const char *from)
{
  g_autofree char *message = quo_message_name_in_prose (trace, claim->event);
  g_autoptr (GString) to = g_string_new (NULL);
  QuoEvent send;

  quo_trace_read (trace, claim->event, &send);
  quo_describe_participant (trace, send.to, to);
  if (claim->kind != QUO_CLAIM_LOSS)
    /* Translators: a message, its sender and its receiver. */
    return g_strdup_printf (claim->kind == QUO_CLAIM_DELAY
                              ? _ ("“%s” from %s to %s is delayed.")
                              : _ ("“%s” from %s to %s is duplicated."),
                            message, from, to->str);
  if (claim->fault == NULL || (claim->fault->kind & QUO_FAULTS_OF_MESSAGE) != 0)
    /* Translators: a message, its sender and its receiver. */
    return g_strdup_printf (_ ("“%s” from %s to %s is lost."), message, from, to->str);

  g_autofree char *fault = quo_fault_span_label (claim->fault, trace);

  /* Translators: a message, its sender, its receiver, and a fault such as “B crashed”. */
  return g_strdup_printf (_ ("“%s” from %s to %s is lost (%s)."), message, from, to->str, fault);
}

static char *
word_claim (QuoRun *run, const QuoClaim *claim, QuoGist *gist)
{
  QuoTrace *trace = quo_run_trace (run);
  guint node = quo_trace_node (trace, claim->event);
  char buffer[32];
  const char *name = node != G_MAXUINT ? quo_trace_label (trace, node, buffer) : "";

  switch (claim->kind)
    {
    case QUO_CLAIM_FAULT:
      return fault_sentence (run, claim, gist);
    case QUO_CLAIM_REPAIR:
      return repair_sentence (run, claim, gist);
    case QUO_CLAIM_ACTION:
      return action_sentence (run, claim->event, gist);
    case QUO_CLAIM_CALL:
    case QUO_CLAIM_RESULT:
    case QUO_CLAIM_OPERATION:
      return call_sentence (run, claim, name, gist);
    case QUO_CLAIM_TAKEOVER:
    case QUO_CLAIM_STEP_DOWN:
      return leader_sentence (run, claim, name, gist);
    case QUO_CLAIM_UPDATE:
      return update_sentence (run, claim->change, gist);
    case QUO_CLAIM_LOSS:
    case QUO_CLAIM_DELAY:
    case QUO_CLAIM_DUPLICATE:
      quo_gist_add_id (gist, name);
      quo_gist_add_event (gist, trace, claim->event);
      return message_sentence (trace, claim, name);
    case QUO_CLAIM_NOTE:
    case QUO_CLAIM_VIOLATION:
    case QUO_CLAIM_STEP:
    default:
      return event_sentence (trace, claim->event, gist);
    }
}

/* @claim is about an event, and not an author's step. */
char *
quo_claim_sentence (QuoRun *run, const QuoClaim *claim, QuoGist *ret_gist)
{
  g_assert (claim->kind != QUO_CLAIM_STEP);

  *ret_gist = (QuoGist){ 0 };
  quo_gist_add_number (ret_gist, claim->kind);
  return quo_trim_double_stop (word_claim (run, claim, ret_gist));
}

/* An invariant may break in any step, whose usual rule then has nothing to do with that. */
static gboolean
explains_harm (QuoRun *run, const QuoBrief *brief)
{
  guint32 deciding = quo_run_answer (run)->subject.reaction;

  return brief->spec->kind == QUO_BRIEF_BUG
         || (brief->spec->kind != QUO_BRIEF_QUORUM && deciding != QUO_NO_EVENT
             && quo_sim_step_first (quo_run_sim (run), deciding) == brief->step);
}

/* Returns whether the protocol gives a reason. The script needs none for what it does. */
gboolean
quo_claim_find_brief (QuoBriefReader *reader,
                      QuoRun *run,
                      const QuoClaim *claim,
                      QuoBrief *ret_brief)
{
  switch ((int) claim->kind)
    {
    case QUO_CLAIM_RESULT:
    case QUO_CLAIM_OPERATION:
      return quo_brief_of_operation (reader, claim->event, ret_brief);
    case QUO_CLAIM_REPAIR:
    case QUO_CLAIM_TAKEOVER:
    case QUO_CLAIM_STEP_DOWN:
      return find_step_brief (reader, run, claim->event, NULL, ret_brief);
    case QUO_CLAIM_VIOLATION:
      return find_step_brief (reader, run, claim->event, NULL, ret_brief)
             && explains_harm (run, ret_brief);
    case QUO_CLAIM_NOTE:
      return quo_trace_kind (quo_run_trace (run), claim->event) == QUO_EVENT_NOTE
               ? quo_brief_of_note (reader, claim->event, ret_brief)
               : find_step_brief (reader, run, claim->event, NULL, ret_brief);
    case QUO_CLAIM_UPDATE:
      return find_step_brief (reader, run, claim->event, claim->change->now.key, ret_brief);
    default:
      return FALSE;
    }
}
