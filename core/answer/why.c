/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/why.h"

#include "answer/answer-private.h"
#include "answer/outstanding.h"
#include "base/each.h"
#include "base/gettext.h"
#include "run/algorithm/stepper.h"
#include "run/index.h"
#include "sim/results/step-bounds.h"
#include "trace/annotations.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

/* A longer chain explains nothing to anybody. */
#define REASONS_MAX 40
#define STEPS_MAX   10000
/* Events that are searched for what did not arrive. */
#define SEARCHED_MAX 1000000

typedef struct
{
  QuoRun    *run;
  QuoTrace  *trace;
  GPtrArray *reasons;
  const QuoAnswerCause *cause; /* that reruns have confirmed, or NULL */
} Chain;

static void
why_free (gpointer data)
{
  QuoWhy *self = data;

  g_free (self->sentence);
  g_free (self);
}

static void
add (Chain      *self,
     QuoWhyKind  kind,
     guint32     event,
     char       *sentence)
{
  QuoWhy *why = g_new (QuoWhy, 1);

  *why = (QuoWhy) { kind, event, sentence };
  g_ptr_array_add (self->reasons, why);
}

static char *
time_of (Chain   *self,
         guint32  event)
{
  return quo_trace_time_text (self->trace, quo_trace_time (self->trace, event), 4);
}

static const char *
name_of (Chain *self,
         guint  who,
         char   buffer[32])
{
  return quo_trace_label (self->trace, who, buffer);
}

/* What the message says, without who sent it. */
static char *
message_text (Chain   *self,
              guint32  send)
{
  GString *text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (self->trace, send, &event);
  quo_describe_message (self->trace, &event, text);

  return g_string_free (text, FALSE);
}

static char *
event_text (Chain   *self,
            guint32  index)
{
  GString *text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (self->trace, index, &event);
  quo_describe_event (self->trace, &event, text);

  return g_string_free (text, FALSE);
}

/* Why a message was lost.
 * Returns: what to explain next, or %QUO_NO_EVENT at the end of the chain */
static guint32
explain_loss (Chain   *self,
              guint32  loss)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  QuoFlight flight = { 0 };
  const QuoFaultSpan *fault
    = quo_trace_flight (index, loss, &flight) ? quo_trace_obstacle (index, &flight) : NULL;
  guint32 cause = fault == NULL || fault->kind == QUO_FAULT_LOSS ? QUO_NO_EVENT
                  : fault->kind == QUO_FAULT_DROP ? fault->action : fault->begin;

  if (cause == QUO_NO_EVENT)
    add (self, QUO_WHY_CHANCE, loss,
         g_strdup (flight.loss == QUO_LOSS_LOST ? _("The network drops messages at random")
                   : flight.loss == QUO_LOSS_DROPPED ? _("A “drop” action discarded the message")
                   : _("The cause of the message loss is unknown")));

  return cause;
}

static void
tell_loss (Chain   *self,
           guint32  loss)
{
  g_autofree char *message = message_text (self, quo_trace_cause (self->trace, loss));
  g_autofree char *time = time_of (self, loss);
  char from[32];
  char to[32];
  QuoEvent event;

  quo_trace_read (self->trace, loss, &event);
  /* TRANSLATORS: a message, who sent it, to whom, when, and why it was lost */
  add (self, QUO_WHY_MISSING, loss,
       g_strdup_printf (_("“%s” from %s did not reach %s at %s: %s"), message,
                        name_of (self, event.to, from), name_of (self, event.node, to),
                        time, quo_describe_loss (self->trace, &event)));
}

/* Tells of a message that had not been handled when a timer fired.
 * Returns: the event of the fault that held it up, or %QUO_NO_EVENT */
static guint32
tell_late_message (Chain           *self,
                   const QuoFlight *flight,
                   const QuoEvent  *timeout)
{
  const QuoFaultSpan *fault = quo_trace_obstacle (quo_run_index (self->run), flight);
  const QuoFaultSpan *pause = quo_trace_fault_at (quo_run_index (self->run), QUO_FAULT_PAUSE,
                                                  flight->to, flight->to, timeout->index);
  g_autofree char *message = message_text (self, flight->send);
  char from[32];
  char to[32];

  add (self, QUO_WHY_MISSING, flight->send,
       g_strdup_printf (flight->arrived < timeout->time
                        ? _("“%s” from %s was still queued at %s")
                        : _("“%s” from %s was still on its way to %s"),
                        message, name_of (self, flight->from, from),
                        name_of (self, flight->to, to)));
  if (fault == NULL || fault->begin > timeout->index)
    fault = pause;
  if (fault == NULL)
    return QUO_NO_EVENT;

  return (fault->kind & (QUO_FAULTS_OF_MESSAGE | QUO_FAULT_SLOW_LINK)) != 0 ? fault->action
                                                                            : fault->begin;
}

/* Whether @event is the step through which the confirmed cause acts. */
static gboolean
is_deciding (Chain   *self,
             guint32  event)
{
  return self->cause != NULL
         && quo_sim_step_first (quo_run_sim (self->run), self->cause->decision) == event;
}

/* A timer that is never cancelled also fires after the wait is over, and then has no effect. */
static gboolean
was_waiting (Chain          *self,
             const QuoEvent *timeout)
{
  guint32 length = quo_trace_length (self->trace);
  QuoChangeReader reader;
  QuoChange change;

  if (timeout->what == QUO_TIMER_REQUEST)
    return TRUE;
  if (!quo_trace_declaration (self->trace)->timers[timeout->what].is_waiting)
    return FALSE;
  for (guint32 i = timeout->index; i < length && i - timeout->index < SEARCHED_MAX; i++)
    if (quo_trace_cause (self->trace, i) == timeout->index)
      return TRUE;
  quo_trace_changes (self->trace, timeout->index, &reader);

  return quo_change_reader_next (&reader, &change);
}

/* Explains a timeout by what was outstanding, or else by the step that set the timer. */
static guint32
explain_timeout (Chain          *self,
                 const QuoEvent *timeout)
{
  guint32 set = timeout->cause;
  guint32 loss = QUO_NO_EVENT;
  guint32 fault = QUO_NO_EVENT;

  if (set == QUO_NO_EVENT || quo_trace_kind (self->trace, set) == QUO_EVENT_ACTION
      || !was_waiting (self, timeout))
    return set;

  g_autoptr (GArray) outstanding = quo_run_list_outstanding (self->run, timeout->index);

  quo_each (const guint32, event, outstanding)
    {
      QuoFlight flight;

      if (!quo_trace_flight (quo_run_index (self->run), *event, &flight))
        fault = MIN (fault, *event);
      else if (*event == flight.send)
        {
          guint32 obstacle = tell_late_message (self, &flight, timeout);

          fault = MIN (fault, obstacle);
        }
      else
        {
          tell_loss (self, *event);
          loss = *event;
        }
    }
  if (fault != QUO_NO_EVENT || is_deciding (self, timeout->index))
    return fault;

  return loss != QUO_NO_EVENT ? explain_loss (self, loss) : set;
}

/* A periodic timer is explained once, by its first timeout. */
static guint32
find_first_timeout (Chain          *self,
                    const QuoEvent *timeout)
{
  guint32 first = timeout->index;

  for (guint i = 0; i < SEARCHED_MAX; i++)
    {
      guint32 cause = quo_trace_cause (self->trace, first);
      QuoEvent before;

      if (cause == QUO_NO_EVENT || quo_trace_kind (self->trace, cause) != QUO_EVENT_TIMEOUT)
        break;
      quo_trace_read (self->trace, cause, &before);
      if (before.what != timeout->what || before.node != timeout->node)
        break;
      first = cause;
    }

  return first;
}

static guint32
tell_timeout (Chain    *self,
              QuoEvent *event)
{
  const QuoDeclaration *d = quo_trace_declaration (self->trace);
  g_autofree char *time = time_of (self, event->index);
  guint32 first = find_first_timeout (self, event);
  char node[32];

  if (event->what == QUO_TIMER_REQUEST)
    add (self, QUO_WHY_EVENT, event->index,
         g_strdup_printf (_("%s had received no response by %s"),
                          name_of (self, event->node, node), time));
  else
    add (self, QUO_WHY_EVENT, event->index,
         g_strdup_printf (_("The “%s” timer of %s fired at %s: %s"),
                          quo_declared_name (d->timers[event->what].id),
                          name_of (self, event->node, node), time,
                          _(d->timers[event->what].summary)));
  if (first != event->index && !is_deciding (self, event->index))
    {
      g_autofree char *begin = time_of (self, first);

      add (self, QUO_WHY_EVENT, first,
           g_strdup_printf (_("The timer fired repeatedly, starting at %s"), begin));
      quo_trace_read (self->trace, first, event);
    }

  return explain_timeout (self, event);
}

static guint32
tell_arrival (Chain          *self,
              const QuoEvent *event)
{
  g_autofree char *message = message_text (self, event->cause);
  g_autofree char *time = time_of (self, event->index);
  char from[32];
  char to[32];

  add (self, QUO_WHY_EVENT, event->index,
       g_strdup_printf (_("%s received “%s” from %s at %s"), name_of (self, event->node, to),
                        message, name_of (self, event->to, from), time));

  return quo_trace_cause (self->trace, event->cause);
}

/* An action that is not in the script is described by its number. */
static void
tell_action (Chain          *self,
             const QuoEvent *event)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  g_autofree char *text = event->what < quo_scenario_n_actions (scenario)
                          ? quo_scenario_action_text (scenario, event->what)
                          : event_text (self, event->index);
  g_autofree char *time = time_of (self, event->index);

  add (self, QUO_WHY_ACTION, event->index,
       g_strdup_printf (_("Script action at %s: %s"), time, text));
}

/* Returns the sentence for a start, crash, restart, pause or resumption, or else
 * NULL. */
static const char *
life_sentence (QuoEventKind kind)
{
  switch (kind)
    {
    case QUO_EVENT_START:
      return _("%s started at %s");
    case QUO_EVENT_CRASH:
      return _("%s crashed at %s");
    case QUO_EVENT_RESTART:
      return _("%s restarted at %s");
    case QUO_EVENT_PAUSE:
      return _("%s paused at %s");
    case QUO_EVENT_RESUME:
      return _("%s resumed at %s");
    default:
      return NULL;
    }
}

static void
tell_event (Chain          *self,
            QuoWhyKind      kind,
            const QuoEvent *event)
{
  g_autofree char *text = event_text (self, event->index);
  g_autofree char *time = time_of (self, event->index);
  const char *sentence = quo_trace_is_disk_crash (self->trace, event->index)
                         ? _("%s lost its disk at %s") : life_sentence (event->kind);
  char who[32];

  if (sentence != NULL)
    {
      GString *told = g_string_new (NULL);

      g_string_append_printf (told, sentence, name_of (self, event->node, who), time);
      add (self, kind, event->index, g_string_free (told, FALSE));
    }
  else if (event->node == G_MAXUINT)
    add (self, kind, event->index, g_strdup_printf (_("%s at %s"), text, time));
  else
    add (self, kind, event->index,
         g_strdup_printf (_("%s: %s at %s"), name_of (self, event->node, who), text, time));
}

/* Tells of one event.
 * Returns: what brought it about, or %QUO_NO_EVENT when that is told too */
static guint32
tell (Chain   *self,
      guint32  index)
{
  QuoEvent event;

  quo_trace_read (self->trace, index, &event);
  switch (event.kind)
    {
    case QUO_EVENT_SEND:
      /* A send is explained by the step that made it. */
      return event.cause;
    case QUO_EVENT_DELIVER:
      return tell_arrival (self, &event);
    case QUO_EVENT_LOSE:
      tell_loss (self, index);
      return explain_loss (self, index);
    case QUO_EVENT_TIMEOUT:
      return tell_timeout (self, &event);
    case QUO_EVENT_ACTION:
      tell_action (self, &event);
      return QUO_NO_EVENT;
    case QUO_EVENT_INVOKE:
      tell_event (self, QUO_WHY_CLIENT, &event);
      return QUO_NO_EVENT;
    case QUO_EVENT_START:
      tell_event (self, QUO_WHY_START, &event);
      return QUO_NO_EVENT;
    default:
      tell_event (self, QUO_WHY_EVENT, &event);
      if (event.cause == QUO_NO_EVENT && quo_run_scenario (self->run) != NULL)
        add (self, QUO_WHY_CHANCE, QUO_NO_EVENT,
             g_strdup (_("Caused by a random fault or by the scenario's final recovery phase")));
      return event.cause;
    }
}

/* Like tell(), but the deciding step of the answer leads to the faults of its cause. */
static guint32
follow (Chain   *self,
        guint32  index)
{
  guint32 next = tell (self, index);

  if (!is_deciding (self, index))
    return next;
  for (guint i = self->cause->members->len; i-- > 0;)
    {
      const QuoCauseMember *member = &g_array_index (self->cause->members, QuoCauseMember, i);

      add (self, QUO_WHY_ACTION, member->event, g_strdup (member->text));
    }

  return QUO_NO_EVENT;
}

/* Returns the answer's cause if it is known, has a deciding step, and needs each of its faults. */
static const QuoAnswerCause *
find_confirmed_cause (QuoRun *run)
{
  const QuoAnswerCause *cause
    = quo_run_scenario (run) != NULL && quo_run_answer_depth (run) >= QUO_DEPTH_CAUSE
      ? quo_run_answer (run)->cause : NULL;

  if (cause == NULL || !cause->is_minimal || cause->decision == QUO_NO_EVENT)
    return NULL;
  /* A later fault may complete the harm, but cannot explain the step. */
  quo_each (const QuoCauseMember, member, cause->members)
    if (member->is_chance || (member->event != QUO_NO_EVENT && member->event > cause->decision))
      return NULL;

  return cause->members->len > 0 ? cause : NULL;
}

/* Explains the event that was asked about, but leaves out the sentence on the event
 * itself. A lost message is explained by its loss. */
static guint32
skip_first (Chain   *self,
            guint32  index)
{
  guint n = self->reasons->len;
  guint32 end = quo_trace_peer (self->trace, index);
  guint32 next;

  if (quo_trace_kind (self->trace, index) == QUO_EVENT_SEND && end != QUO_NO_EVENT
      && quo_trace_kind (self->trace, end) == QUO_EVENT_LOSE)
    index = end;
  next = follow (self, index);

  if (self->reasons->len > n
      && ((const QuoWhy *) self->reasons->pdata[n])->event == index)
    g_ptr_array_remove_index (self->reasons, n);

  return next;
}

/**
 * quo_run_why:
 * @self: a run
 * @event: an event of its trace
 *
 * Complexity: O(events since the first reason), and at most some millions
 *
 * Returns: (transfer full) (element-type QuoWhy): why it happened, or why a message was
 *   lost, the nearest reason
 *   first; empty for what needs none, such as a client's operation
 */
GPtrArray *
quo_run_why (QuoRun  *self,
             guint32  event)
{
  Chain chain = { .run = self };
  guint32 next;

  g_return_val_if_fail (self != NULL, NULL);

  chain.trace = quo_run_trace (self);
  chain.reasons = g_ptr_array_new_with_free_func (why_free);
  g_return_val_if_fail (event < quo_trace_length (chain.trace), chain.reasons);

  chain.cause = find_confirmed_cause (self);
  next = skip_first (&chain, event);
  for (guint i = 0; next != QUO_NO_EVENT && i < STEPS_MAX; i++)
    {
      next = follow (&chain, next);
      /* A very long chain keeps its beginning and its origin. */
      while (chain.reasons->len > REASONS_MAX)
        g_ptr_array_remove_index (chain.reasons, REASONS_MAX - 1);
    }

  return chain.reasons;
}

/* Returns the sentence of the handler that made @send, or NULL. A step lists only its first
 * messages, so a later one has a known reason only if the same handler must have sent it. */
static const char *
reason_for_sending (Chain                  *self,
                    const QuoAlgorithmStep *step,
                    guint32                 send)
{
  const char *why = NULL;

  quo_each (const QuoStepMessage, message, step->sent)
    {
      if (message->event == send)
        return message->why;
      if (quo_trace_cause (self->trace, message->event) == quo_trace_cause (self->trace, send))
        why = message->why;
    }

  return step->further->len == 0 ? why : NULL;
}

static void
tell_decisions (Chain      *self,
                QuoStepper *stepper,
                guint32     event)
{
  g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, event, NULL);

  if (executions->len == 0)
    return;

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, event, NULL);
  gboolean is_send = quo_trace_kind (self->trace, event) == QUO_EVENT_SEND;
  const char *first = is_send ? reason_for_sending (self, step, event) : step->sentence.text;

  if (first != NULL)
    add (self, QUO_WHY_EVENT, event, g_strdup (first));
  if (first != NULL && !is_send)
    quo_each (const QuoStepSentence, sentence, step->further)
      add (self, QUO_WHY_EVENT, event, g_strdup (sentence->text));
}

/**
 * quo_run_decisions:
 * @self: a run
 * @event: an event of its trace
 *
 * Simulates the scenario again up to @event, unless its nodes are programs.
 *
 * Returns: (transfer full) (element-type QuoWhy): the sentences that the protocol reported for
 *   @event and then, if it is a delivery, for the send. A step without a listing has none.
 */
GPtrArray *
quo_run_decisions (QuoRun  *self,
                   guint32  event)
{
  Chain chain = { self, quo_run_trace (self), g_ptr_array_new_with_free_func (why_free) };

  g_return_val_if_fail (event < quo_trace_length (chain.trace), chain.reasons);

  g_autoptr (QuoStepper) stepper = quo_stepper_new (self);

  tell_decisions (&chain, stepper, event);
  if (quo_trace_kind (chain.trace, event) == QUO_EVENT_DELIVER)
    tell_decisions (&chain, stepper, quo_trace_cause (chain.trace, event));

  return chain.reasons;
}

/**
 * quo_why_is_origin:
 * @self: a reason
 *
 * Returns: whether nothing in the run brought it about
 */
gboolean
quo_why_is_origin (const QuoWhy *self)
{
  g_return_val_if_fail (self != NULL, FALSE);

  return self->kind >= QUO_WHY_CLIENT;
}
