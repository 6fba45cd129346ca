/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/message-words.h"

#include "base/gettext.h"
#include "contract/meaning.h"
#include "diagram/shared/style/palette.h"
#include "story/figure/echo.h"
#include "story/figure/story.h"
#include "trace/fault-spans.h"
#include "trace/moment.h"
#include "trace/text/describe.h"
#include "trace/transaction-roles.h"

static gboolean
has_field (const QuoMessageSpec *spec, const QuoEvent *send, QuoType type)
{
  for (guint i = 0; i < send->n_values; i++)
    if (spec->fields[i].type == type)
      return TRUE;
  return FALSE;
}

static gboolean
carries_data (const QuoMessageSetting *setting, const QuoFlight *flight)
{
  QuoCargo cargo;

  if (setting->cards == NULL)
    return TRUE;
  quo_cards_cargo (setting->cards, flight->send, &cargo);
  return cargo.items.n > 0;
}

/* Whether the details of a message are the chip at its head, hidden vectors, the number of the only
 * transaction, or the term and index of the request that it acknowledges. */
static gboolean
is_brief (const QuoMessageSetting *setting, const QuoFlight *flight)
{
  QuoTrace *trace = quo_trace_index_trace (setting->index);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoMessageSpec *spec = quo_declaration_message (declaration, flight->message);
  gboolean is_internal = !flight->is_request && flight->to < quo_trace_n_nodes (trace);
  gboolean is_commit = quo_declaration_is_about (declaration, QUO_ABOUT_COMMIT);
  QuoEvent send;

  quo_trace_read (trace, flight->send, &send);
  /* That is a vote or an outcome. */
  if (is_internal && is_commit && has_field (spec, &send, QUO_TYPE_ENUM))
    return FALSE;
  if ((setting->has_value && !flight->is_request)
      || (setting->hides_vectors && spec->row_use == QUO_USE_STAMP))
    return TRUE;
  if (!is_internal || send.n_rows > 0)
    return FALSE;
  if (is_commit && setting->has_one_transaction)
    return !has_field (spec, &send, QUO_TYPE_NODE) && !carries_data (setting, flight);

  gboolean is_acknowledgement = flight->is_reply && !flight->is_refusal && spec->epoch != NULL;

  return is_acknowledgement && quo_declaration_find_use (declaration, QUO_USE_COMMIT) >= 0
         && !carries_data (setting, flight);
}

/* Whether @detail is only the term or the transaction that the sender's band shows. */
static gboolean
repeats_band (const QuoMessageSetting *setting, const QuoFlight *flight, const char *detail)
{
  QuoTraceIndex *index = setting->index;
  const QuoPalette *palette = quo_trace_index_palette (index);
  g_autoptr (GString) shown = g_string_new (NULL);

  if (flight->from >= quo_trace_n_nodes (quo_trace_index_trace (index)))
    return FALSE;
  if (setting->has_transaction)
    g_string_printf (shown, "T%" G_GINT64_FORMAT,
                     quo_trace_index_transaction_at (index, flight->from, flight->send + 1));
  else if (setting->has_epoch && palette->epoch >= 0)
    quo_palette_epoch_text (palette, quo_trace_index_trace (index),
                            quo_trace_index_span_at (index, flight->from, flight->send).epoch,
                            shown);
  return g_str_equal (shown->str, detail);
}

/* Whether @flight is a reply without data whose fields only repeat those of its drawn request. */
static gboolean
echoes_request (const QuoMessageSetting *setting, const QuoFlight *flight)
{
  if (!setting->has_request || !flight->is_reply || flight->is_refusal)
    return FALSE;
  return quo_event_is_echo (quo_trace_index_trace (setting->index), flight->send)
         && !carries_data (setting, flight);
}

/* Whether the @detail of @flight says something that no other mark does. */
gboolean
quo_message_needs_detail (const QuoMessageSetting *setting,
                          const QuoFlight *flight,
                          const char *detail)
{
  if (*detail == '\0' || g_strcmp0 (setting->only_key, detail) == 0)
    return FALSE;
  return !is_brief (setting, flight) && !repeats_band (setting, flight, detail)
         && !echoes_request (setting, flight);
}

/* Names a client's second request for one operation, unless it follows a redirect. */
static const char *
name_repetition (QuoTraceIndex *index, const QuoFlight *flight)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint32 step = quo_event_moment (trace, flight->send);
  QuoTraceCall call;
  QuoFlight redirect;

  if (!flight->is_request || !quo_trace_call (index, flight->operation, &call)
      || step == quo_event_moment (trace, call.call))
    return "";
  if (quo_trace_flight (index, step, &redirect) && redirect.status == QUO_STATUS_REDIRECT)
    return "";
  if (call.fallback == QUO_FALLBACK_HEDGE)
    return quo_declared_name (quo_fallback_names[QUO_FALLBACK_HEDGE]);
  /* Translators: a noun; a client sends its request again. */
  return C_ ("arrow", "retry");
}

/* Either text may be empty. */
void
quo_message_add_fate (GString *label, const char *fate)
{
  g_string_append (label, label->len > 0 && *fate != '\0' ? ", " : "");
  g_string_append (label, fate);
}

/* Returns how @flight differs from a message that is sent once and arrives, such as "retry, delayed",
 * or else "". Unless the view @names_loss, that is left to the cross. */
char *
quo_message_fate (QuoTraceIndex *index, const QuoFlight *flight, gboolean names_loss)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  const QuoFaultSpan *obstacle = quo_trace_obstacle (index, flight);
  GString *fate
    = g_string_new (flight->is_copy ? _ ("duplicate") : name_repetition (index, flight));
  QuoEvent loss;

  if (obstacle != NULL && obstacle->kind == QUO_FAULT_DELAY)
    quo_message_add_fate (fate, _ ("delayed"));
  if (names_loss && flight->fate == QUO_FLIGHT_LOST && !flight->is_copy)
    {
      quo_trace_read (trace, flight->end, &loss);
      quo_message_add_fate (fate, quo_describe_loss (trace, &loss));
    }
  return g_string_free (fate, FALSE);
}
