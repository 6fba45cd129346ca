/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/text/describe.h"

#include "base/error.h"
#include "base/gettext.h"
#include "contract/display-names.h"
#include "trace/annotations.h"
#include "trace/fault-spans.h"
#include "trace/links.h"
#include "trace/text/label-private.h"
#include "trace/text/result-words.h"

#include <string.h>

static const char * const kind_ids[QUO_N_EVENT_KINDS] = {
  "start", "send", "deliver", "lose", "timeout", "sync", "command", "crash",
  "restart", "pause", "resume", "links", "action", "invoke", "return", "note",
  "violation", "skew", "disk-lost", "fallback", "progress", "breaker"
};

static const char * const loss_texts[QUO_N_LOSSES] = {
  NC_("loss", "lost"), NC_("loss", "blocked by partition"), NC_("loss", "receiver down"),
  NC_("loss", "dropped"), NC_("loss", "sender crashed")
};

/**
 * quo_event_kind_id:
 * @kind: a kind of event
 *
 * Returns: (transfer none): its name in listings and files
 */
const char *
quo_event_kind_id (QuoEventKind kind)
{
  g_return_val_if_fail (kind < QUO_N_EVENT_KINDS, "");

  return kind_ids[kind];
}

/**
 * quo_event_kind_name:
 * @kind: a kind of event
 *
 * Returns: (transfer none): its name for a person, in their language
 */
const char *
quo_event_kind_name (QuoEventKind kind)
{
  return quo_declared_name (quo_event_kind_id (kind));
}

/**
 * quo_event_plain_name:
 * @trace: a trace
 * @event: an event of @trace
 *
 * Returns: (transfer none): the name of its kind, but "disk lost" for the crash that loses a disk
 */
const char *
quo_event_plain_name (QuoTrace *trace,
                      guint32   event)
{
  if (quo_trace_is_disk_crash (trace, event))
    return _("disk lost");

  return quo_event_kind_name (quo_trace_kind (trace, event));
}

/**
 * quo_describe_loss:
 * @trace: a trace
 * @loss: the loss of one of its messages
 *
 * Returns: (transfer none): why a message did not arrive, in a word or two,
 *   translated
 */
const char *
quo_describe_loss (QuoTrace       *trace,
                   const QuoEvent *loss)
{
  g_return_val_if_fail (loss->what < QUO_N_LOSSES, "");

  if (quo_links_is_cut_only (trace, loss))
    return _("link cut");

  return g_dpgettext2 (GETTEXT_PACKAGE, "loss", loss_texts[loss->what]);
}

/* Fills a participant's name into words with one place for it. */
static void
tell_of (const char *words,
         QuoTrace   *trace,
         gint64      participant,
         GString    *out)
{
  /* Every arrow of a picture has such words, and printf() is slow. The place is %s or %1$s. */
  const char *place = strchr (words, '%');

  g_return_if_fail (place != NULL);
  quo_describe_participant (trace, participant, g_string_append_len (out, words, place - words));
  g_string_append (out, place + strcspn (place, "s") + 1);
}

/* Returns whether the label of a request ends like “add milk to cart”. */
static gboolean
has_preposition (QuoTrace       *trace,
                 const QuoEvent *send)
{
  return send->what == QUO_MESSAGE_REQUEST && !quo_trace_declaration (trace)->has_programs
         && send->values[3] != 0
         && (send->values[0] == QUO_OP_ADD || send->values[0] == QUO_OP_REMOVE
             || send->values[0] == QUO_OP_APPEND);
}

/* Quotes a label that a following “to bob” would change, such as “failed”. */
static void
name_message (QuoTrace       *trace,
              const QuoEvent *send,
              GString        *out)
{
  g_autoptr (GString) label = NULL;

  if (send->what != QUO_MESSAGE_REPLY && !has_preposition (trace, send))
    {
      quo_describe_message (trace, send, out);
      return;
    }
  label = g_string_new (NULL);
  quo_describe_message (trace, send, label);
  g_string_append_printf (out, send->what == QUO_MESSAGE_REPLY ? _("response “%s”")
                                                               : _("request “%s”"), label->str);
}

static void
describe_loss (QuoTrace       *trace,
               const QuoEvent *event,
               GString        *out)
{
  QuoEvent send;

  quo_trace_read (trace, event->cause, &send);
  name_message (trace, &send, out);
  tell_of (_(" from %s"), trace, send.node, out);
  tell_of (_(" to %s"), trace, send.to, out);
  /* Translators: the colon between a name or a label and what is said about it. */
  g_string_append (out, C_ ("after a name", ": "));
  if (event->what == QUO_LOSS_DOWN || event->what == QUO_LOSS_UNSENT)
    g_string_append_printf (out, "%s, ", C_("loss", "dropped"));
  g_string_append (out, quo_describe_loss (trace, event));
}

static void
describe_partition (QuoTrace       *trace,
                    const QuoEvent *event,
                    GString        *out)
{
  gboolean is_easing = quo_trace_is_easing (trace, event->index);
  g_autofree gint64 *rows = quo_event_rows (event);

  if (is_easing && quo_links_unites (event))
    {
      g_string_append (out, _("partition heals, except for cut links"));
      return;
    }
  /* Translators: a noun. The groups of nodes follow, as in “partition A | B, C”. */
  g_string_append (out, is_easing ? _("remaining partition ") : _("partition "));
  quo_links_describe_groups (trace, rows, out);
}

static void
describe_links (QuoTrace       *trace,
                const QuoEvent *event,
                GString        *out)
{
  switch ((QuoLinksChange) event->what)
    {
    case QUO_LINKS_PARTITION:
      describe_partition (trace, event, out);
      break;
    case QUO_LINKS_CUT:
    case QUO_LINKS_RESTORE:
      /* Translators: “ to B” follows, as in “cut link from A to B”. */
      tell_of (event->what == QUO_LINKS_CUT ? _("cut link from %s") : _("restore link from %s"),
               trace, event->values[0], out);
      tell_of (_(" to %s"), trace, event->values[1], out);
      if (quo_trace_is_void (trace, event->index))
        g_string_append_printf (out, " (%s)", _("without effect"));
      else if (quo_links_stay_partitioned (trace, event->index, event->index))
        g_string_append_printf (out, " (%s)", _("a partition still blocks it"));
      break;
    case QUO_LINKS_LOSS:
    case QUO_LINKS_NODE_LOSS:
      if (event->what == QUO_LINKS_NODE_LOSS)
        /* Translators: a prefix, as in “links of A: 10 % of messages are lost”. */
        tell_of (_("links of %s: "), trace, event->values[1], out);
      if (event->values[0] == 0)
        g_string_append (out, _("message loss ends"));
      else
        g_string_append_printf (out, _("%.3g %% of messages are lost"),
                                (double) event->values[0] / 1e4);
      break;
    case QUO_LINKS_HEAL:
    default:
      g_string_append (out, _("heal"));
      break;
    }
}

/* Returns a short label for @n changes of the network, which are of one kind and one time. */
char *
quo_describe_link_changes (QuoTrace *trace, guint32 first, guint32 last, guint n)
{
  QuoEvent event;
  char one[32], other[32];

  quo_trace_read (trace, first, &event);
  if (quo_trace_is_easing (trace, first) && first == last)
    return g_strdup (quo_links_unites (&event) ? _ ("partition heals")
                                               : _ ("partition partly heals"));
  if (event.what == QUO_LINKS_PARTITION || event.what == QUO_LINKS_HEAL)
    return g_strdup (event.what == QUO_LINKS_HEAL ? _ ("network heals") : _ ("partition"));
  if (event.what != QUO_LINKS_CUT && event.what != QUO_LINKS_RESTORE)
    return g_strdup (event.values[0] > 0 ? _ ("message loss") : _ ("message loss ends"));
  if (quo_links_stay_partitioned (trace, first, last))
    return g_strdup (_ ("cut ends, partition remains"));

  gint64 from = event.values[0], to = event.values[1];
  gboolean is_cut = event.what == QUO_LINKS_CUT;

  quo_trace_read (trace, last, &event);
  if (n > 2 || (n == 2 && (event.values[0] != to || event.values[1] != from)))
    return g_strdup (is_cut ? _ ("links cut") : _ ("links restored"));

  g_autofree char *link
    = g_strconcat (quo_trace_label (trace, (guint) from, one), n == 2 ? " ↔ " : " → ",
                   quo_trace_label (trace, (guint) to, other), NULL);

  /* Translators: %s is a link, as in “N1 ↔ N3”. */
  return g_strdup_printf (is_cut ? _ ("%s cut") : _ ("%s restored"), link);
}

static void
describe_timeout (QuoTrace       *trace,
                  const QuoEvent *event,
                  GString        *out)
{
  const QuoDeclaration *d = quo_trace_declaration (trace);

  if (event->what == QUO_TIMER_REQUEST)
    g_string_append (out, _("request timeout"));
  else
    g_string_append_printf (out, _("%s timeout"),
                            quo_display_name (d->timers[event->what].id));
}

/**
 * quo_describe_fallback:
 * @trace: a trace
 * @fallback: a fallback of it
 * @out: where it is said from where the answer is and how old it may be:
 *   "cache, up to 1.2 s old"
 */
void
quo_describe_fallback (QuoTrace       *trace,
                       const QuoEvent *fallback,
                       GString        *out)
{
  g_string_append (out, quo_declared_name (quo_fallback_names[fallback->what]));
  if (fallback->what != QUO_FALLBACK_CACHE)
    {
      QuoEvent delivery;

      quo_trace_read (trace, fallback->cause, &delivery);
      g_string_append (out, ", ");
      quo_describe_participant (trace, delivery.to, out);
    }
  /* A hedged answer is a normal answer and needs no remark. */
  if (fallback->what == QUO_FALLBACK_HEDGE)
    return;
  if (fallback->values[3] < 0)
    g_string_append (out, _(", of unknown age"));
  else
    {
      g_autoptr (GString) age = g_string_new (NULL);

      quo_describe_value (trace, &(QuoColumn) { .type = QUO_TYPE_DURATION },
                          fallback->values[3], age);
      g_string_append_printf (out, _(", up to %s old"), age->str);
    }
}

static void
describe_answer (QuoTrace       *trace,
                 const QuoEvent *event,
                 GString        *out)
{
  quo_describe_name (trace, event->values[1], out);
  g_string_append (out, " = ");
  if (event->values[2] == 0)
    g_string_append (out, _("nothing"));
  else
    quo_describe_name (trace, event->values[2], out);
  g_string_append (out, " (");
  quo_describe_fallback (trace, event, out);
  g_string_append_c (out, ')');
}

static void
describe_operand (QuoTrace   *trace,
                  const char *prefix,
                  gint64      name,
                  GString    *out)
{
  g_string_append (out, prefix);
  if (name == 0)
    g_string_append (out, _("(empty)"));
  else
    quo_describe_name (trace, name, out);
}

/* The engine treats every request of a program as a transaction unless it reads or writes one
 * object. The key is then the type of the request, a Kafka key, or "*" for several Kafka keys. */
static void
describe_program_request (QuoTrace       *trace,
                          const QuoEvent *event,
                          GString        *out)
{
  const char *key = quo_names_get (quo_trace_names (trace), (guint32) event->values[1]);

  if (g_str_equal (key, "txn") || g_str_equal (key, "echo") || g_str_equal (key, "generate"))
    {
      g_string_append (out, g_str_equal (key, "txn") ? quo_declared_name ("transaction") : key);
      if (event->values[2] != 0)
        describe_operand (trace, " ", event->values[2], out);
      return;
    }
  quo_describe_name (trace, event->values[2], out);
  if (g_str_equal (key, "*"))
    return;

  g_autofree char *shown = quo_shorten_text (key, QUO_SHOWN_VALUE);

  g_string_append_printf (out, _(" (key %s)"), shown);
}

static void
describe_operation (QuoTrace       *trace,
                    const QuoEvent *event,
                    GString        *out)
{
  if (event->kind == QUO_EVENT_INVOKE && event->what == QUO_OP_TRANSACTION
      && quo_trace_declaration (trace)->has_programs)
    {
      describe_program_request (trace, event, out);
      return;
    }
  if (event->kind == QUO_EVENT_INVOKE)
    {
      quo_label_operation (trace, event, out);
      return;
    }

  gboolean is_read_value
    = event->what == QUO_STATUS_OK && quo_trace_is_read (trace, event->node, event->values[0]);

  g_string_append (out, quo_declared_name (quo_status_names[event->what]));
  if (event->values[1] != 0)
    quo_describe_result (trace, event->values[1], is_read_value,
                         g_string_append (out, C_ ("after a name", ": ")));
  else if (is_read_value)
    g_string_append_printf (out, "%s%s", C_ ("after a name", ": "), _("(empty)"));
  if (event->what == QUO_STATUS_FAILED && event->cause != QUO_NO_EVENT
      && quo_trace_kind (trace, event->cause) == QUO_EVENT_BREAKER)
    /* Translators: follows a failed operation that an open circuit breaker rejected. */
    g_string_append (out, _(": breaker open"));
  if (event->cause != QUO_NO_EVENT
      && quo_trace_kind (trace, event->cause) == QUO_EVENT_FALLBACK)
    {
      QuoEvent fallback;

      quo_trace_read (trace, event->cause, &fallback);
      g_string_append (out, " (");
      quo_describe_fallback (trace, &fallback, out);
      g_string_append_c (out, ')');
    }
}

static void
describe_progress (const QuoEvent *event,
                   GString        *out)
{
  g_autofree char *time = quo_time_format_short (event->values[0], 4);

  g_string_append_printf (out,
                          event->what == QUO_PROGRESS_STOPS
                          ? _("no progress: no client request completed for %s")
                          : _("progress resumes after a stall of %s"), time);
}

static void
describe_breaker (const QuoEvent *event,
                  GString        *out)
{
  g_autofree char *time = quo_time_format_short (event->values[0], 4);

  switch ((QuoBreakerChange) event->what)
    {
    case QUO_BREAKER_OPENS:
      g_string_append_printf (out, _("circuit breaker opens: requests are blocked for %s"), time);
      break;
    case QUO_BREAKER_HALF_OPENS:
      g_string_append (out, _("circuit breaker is half-open: one trial request is allowed"));
      break;
    case QUO_BREAKER_CLOSES:
    case QUO_N_BREAKER_CHANGES:
    default:
      g_string_append_printf (out, _("circuit breaker closes after %s"), time);
      break;
    }
}

/**
 * quo_describe_event:
 * @trace: a trace
 * @event: an event of it
 * @out: where a line on what happened is added, without time and participant
 */
void
quo_describe_event (QuoTrace       *trace,
                    const QuoEvent *event,
                    GString        *out)
{
  const QuoDeclaration *d = quo_trace_declaration (trace);

  switch (event->kind)
    {
    case QUO_EVENT_SEND:
      name_message (trace, event, out);
      tell_of (_(" to %s"), trace, event->to, out);
      break;
    case QUO_EVENT_DELIVER:
      name_message (trace, event, out);
      tell_of (_(" from %s"), trace, event->to, out);
      if (quo_trace_is_void (trace, event->cause))
        g_string_append_printf (out, ", %s", _("rejected by client"));
      break;
    case QUO_EVENT_LOSE:
      describe_loss (trace, event, out);
      break;
    case QUO_EVENT_TIMEOUT:
      describe_timeout (trace, event, out);
      break;
    case QUO_EVENT_SYNC:
      /* Translators: a disk write has completed, as in “vote on disk”. */
      g_string_append_printf (out, _("%s on disk"),
                              quo_display_name (d->writes[event->what].id));
      break;
    case QUO_EVENT_COMMAND:
      quo_label_command (trace, event, out);
      break;
    case QUO_EVENT_LINKS:
      describe_links (trace, event, out);
      break;
    case QUO_EVENT_ACTION:
      g_string_append_printf (out, _("script action %u"), event->what + 1);
      break;
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_RETURN:
      describe_operation (trace, event, out);
      break;
    case QUO_EVENT_NOTE:
      quo_describe_note (trace, event, out);
      break;
    case QUO_EVENT_VIOLATION:
      g_string_append_printf (out, _("%s violated: %s"),
                              quo_declared_name (d->invariants[event->what].id),
                              quo_trace_violation_text (trace, event));
      break;
    case QUO_EVENT_SKEW:
      quo_label_skew (event, out);
      break;
    case QUO_EVENT_DISK_LOST:
      g_string_append (out, quo_trace_follows_disk_crash (trace, event->index)
                            ? _("nothing left on disk") : _("disk lost"));
      break;
    case QUO_EVENT_FALLBACK:
      describe_answer (trace, event, out);
      break;
    case QUO_EVENT_PROGRESS:
      describe_progress (event, out);
      break;
    case QUO_EVENT_BREAKER:
      describe_breaker (event, out);
      break;
    case QUO_EVENT_START:
    case QUO_EVENT_CRASH:
    case QUO_EVENT_RESTART:
    case QUO_EVENT_PAUSE:
    case QUO_EVENT_RESUME:
    case QUO_N_EVENT_KINDS:
    default:
      g_string_append (out, quo_event_plain_name (trace, event->index));
      break;
    }
}

/**
 * quo_describe_send:
 * @trace: a trace
 * @send: one of its events that sends a message
 * @arrival: the event that receives or loses it, or %QUO_NO_EVENT while it is under way
 *
 * Returns: (transfer full): when it was sent, by whom, what it says, and whether it
 *   was lost
 */
char *
quo_describe_send (QuoTrace       *trace,
                   const QuoEvent *send,
                   guint32         arrival)
{
  g_autoptr (GString) text = g_string_sized_new (100);
  g_autofree char *time = quo_trace_time_text (trace, send->time, 7);
  char buffer[32];

  g_string_append (text, time);
  g_string_append (text, ", ");
  g_string_append (text, quo_trace_label (trace, send->node, buffer));
  g_string_append (text, C_ ("after a name", ": "));
  quo_describe_event (trace, send, text);
  if (arrival == QUO_NO_EVENT)
    /* Translators: follows the description of a message that has not arrived yet. */
    g_string_append (text, _(", in flight"));
  else if (quo_trace_kind (trace, arrival) == QUO_EVENT_LOSE)
    {
      QuoEvent loss;
      quo_trace_read (trace, arrival, &loss);
      g_string_append_printf (text, ", %s", quo_describe_loss (trace, &loss));
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/**
 * quo_describe_with_node:
 * @index: an event of @trace
 * @out: is appended to
 *
 * As quo_describe_event(), after the name of the participant, if any: "S3: crashed".
 */
void
quo_describe_with_node (QuoTrace *trace, guint32 index, GString *out)
{
  QuoEvent event;
  char buffer[32];

  quo_trace_read (trace, index, &event);
  if (event.node < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace))
    g_string_append_printf (out, "%s%s", quo_trace_label (trace, event.node, buffer),
                            C_ ("after a name", ": "));
  quo_describe_event (trace, &event, out);
}
