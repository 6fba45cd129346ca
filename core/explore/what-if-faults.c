/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists the single faults of a run. Between two events that concern a node, the time of its failure
 * makes little difference, so one variant stands for the whole interval. */

#include "explore/what-if-private.h"

#include "base/each.h"
#include "run/message-selector.h"
#include "sim/results/dependence.h"
#include "trace/scan.h"
#include "json/members.h"

/* A temporary fault is tried this often within its own length, up to a limit for each interval. */
#define PIECES_PER_FAULT 8
#define PIECES_MAX       8

const char *const quo_what_if_fault_ids[] = { "crash", "drop",   "isolate",   "restart", "pause",
                                              "delay", "rejoin", "lose-disk", "skew",    NULL };

typedef struct
{
  GArray *intervals; /* QuoWhatIfSite */
  QuoTime since;     /* the start of its current interval */
  gboolean is_busy;  /* at that time */
  gboolean is_down;
} NodeLife;

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  guint8 *is_busy;     /* by the first event of each step */
  guint32 next_repair; /* the next action that concerns all nodes, or QUO_NO_EVENT */
  NodeLife *lives;
  GArray *messages; /* QuoWhatIfSite */
} SiteScan;

/* Returns a time in which the protocol gives up on a silent node, or else its clients do. */
QuoTime
quo_what_if_find_fault_length (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  guint n_timeouts = quo_semantics_of (config->declaration)->n_timeouts;
  QuoTime length = quo_semantics_timeout (config) * MAX (n_timeouts, 2);

  if (length > 0)
    return length;
  for (guint i = 0; i < config->n_clients; i++)
    if (config->clients[i].timeout != QUO_TIME_NEVER)
      length = MAX (length, config->clients[i].timeout);
  return length > 0 ? length : QUO_SECOND;
}

/* A failure detector may need many timeouts before the two sides give up on each other. */
QuoTime
quo_what_if_find_isolation_length (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  const QuoSemantics *semantics = quo_semantics_of (config->declaration);

  return semantics->find_detection_time != NULL ? semantics->find_detection_time (config)
                                                : quo_what_if_find_fault_length (run);
}

static guint32
find_state_fields (const QuoDeclaration *declaration)
{
  static const QuoUse uses[]
    = { QUO_USE_ROLE, QUO_USE_EPOCH, QUO_USE_LOG, QUO_USE_STORE, QUO_USE_COMMIT, QUO_USE_KNOWS };
  guint32 fields = 0;

  for (guint i = 0; i < G_N_ELEMENTS (uses); i++)
    fields |= quo_field_bit (quo_declaration_find_use (declaration, uses[i]));
  return fields;
}

static gboolean
makes_busy (QuoTrace *trace, guint32 event, guint32 state_fields)
{
  QuoEventKind kind = quo_trace_kind (trace, event);
  gboolean is_on_node = quo_trace_node (trace, event) < quo_trace_n_nodes (trace);
  QuoChangeReader reader;
  QuoChange change;

  if (!is_on_node || kind == QUO_EVENT_ACTION || quo_trace_is_notable (trace, event))
    return TRUE;
  quo_trace_changes (trace, event, &reader);
  return kind != QUO_EVENT_START && quo_change_reader_next_of (&reader, state_fields, &change);
}

/* A step is also busy if it follows from a busy one without a timer. */
static guint8 *
find_busy_steps (QuoTrace *trace)
{
  guint32 n = quo_trace_length (trace), fields = find_state_fields (quo_trace_declaration (trace));
  guint8 *is_busy = g_new0 (guint8, n + 1);

  for (guint32 i = 0; i < n; i++)
    if (makes_busy (trace, i, fields))
      is_busy[quo_trace_step (trace, i)] = TRUE;
  for (guint32 i = 0; i < n; i++)
    {
      guint32 cause = quo_trace_cause (trace, i);
      gboolean follows = cause < i && quo_trace_kind (trace, i) != QUO_EVENT_TIMEOUT;

      if (follows && is_busy[quo_trace_step (trace, cause)])
        is_busy[quo_trace_step (trace, i)] = TRUE;
    }
  return is_busy;
}

static gboolean
is_busy_event (const SiteScan *self, guint32 event)
{
  return event != QUO_NO_EVENT && self->is_busy[quo_trace_step (self->trace, event)];
}

/* @node may be any participant, or none. */
static void
end_interval (SiteScan *self, guint node, QuoTime time, gboolean is_busy)
{
  if (node >= quo_trace_n_nodes (self->trace))
    return;

  NodeLife *life = &self->lives[node];
  GArray *intervals = life->intervals;

  g_assert (intervals != NULL);
  if (time > life->since)
    {
      QuoWhatIfSite interval = { life->since, time, QUO_NO_EVENT, life->is_busy };

      if (!life->is_down)
        g_array_append_val (intervals, interval);
      life->since = time;
      life->is_busy = FALSE;
    }
  life->is_busy |= is_busy;
  if (intervals->len == 0)
    return;

  QuoWhatIfSite *last = &g_array_index (intervals, QuoWhatIfSite, intervals->len - 1);

  last->is_busy |= is_busy && last->to == time;
}

static void
end_all_intervals (SiteScan *self, QuoTime time, gboolean is_busy)
{
  for (guint node = 0; node < quo_trace_n_nodes (self->trace); node++)
    end_interval (self, node, time, is_busy);
}

/* Whether an action of the script may end the added fault, or choose another node because of it. */
static gboolean
concerns_all_nodes (QuoRun *run, guint nth)
{
  static const char *const repairs[] = { "restart", "heal", "partition", NULL };
  QuoScenario *scenario = quo_run_scenario (run);

  if (nth >= quo_scenario_n_actions (scenario))
    return TRUE;

  const QuoJson *script = quo_json_get (quo_scenario_json (scenario), "script");
  const char *node = quo_json_get_text (quo_json_nth (script, nth), "node");

  return (node != NULL && *node == '@')
         || g_strv_contains (repairs, quo_scenario_action_id (scenario, nth));
}

static guint32
find_repair (const SiteScan *self, guint32 from)
{
  quo_each_event (action, self->trace, QUO_EVENT_ACTION, from, QUO_NO_EVENT)
    if (concerns_all_nodes (self->run, action.what))
      return action.index;
  return QUO_NO_EVENT;
}

static void
visit_send (SiteScan *self, const QuoEvent *send)
{
  gboolean is_lost
    = send->peer != QUO_NO_EVENT && quo_trace_kind (self->trace, send->peer) == QUO_EVENT_LOSE;
  QuoWhatIfSite message = { send->time, send->time, send->index,
                            is_busy_event (self, send->index) || is_busy_event (self, send->peer) };

  if (!is_lost)
    g_array_append_val (self->messages, message);
  /* An isolation that the script ends before a message arrives loses it only by preceding its send. */
  if (self->next_repair < send->peer)
    end_interval (self, send->to, send->time, message.is_busy);
}

static void
visit (SiteScan *self, const QuoEvent *event)
{
  gboolean is_busy = is_busy_event (self, event->index);

  end_interval (self, event->node, event->time, is_busy);
  switch ((int) event->kind)
    {
    case QUO_EVENT_SEND:
      visit_send (self, event);
      break;
    case QUO_EVENT_DELIVER:
    case QUO_EVENT_LOSE:
      end_interval (self, event->to, event->time, is_busy);
      break;
    case QUO_EVENT_CRASH:
    case QUO_EVENT_DISK_LOST:
    case QUO_EVENT_RESTART:
      g_assert (event->node < quo_trace_n_nodes (self->trace));
      self->lives[event->node].is_down = event->kind != QUO_EVENT_RESTART;
      break;
    default:
      break;
    }
  if (event->index == self->next_repair)
    {
      end_all_intervals (self, event->time, TRUE);
      self->next_repair = find_repair (self, event->index + 1);
    }
}

static void
clear_trial (gpointer data)
{
  QuoWhatIfTrial *self = data;

  g_clear_pointer (&self->variant.action, quo_json_unref);
  g_free (self->variant.condition);
  g_free (self->variant.detail);
  g_free ((char *) self->wrong.title);
  g_free ((char *) self->stuck_work.title);
  g_free ((char *) self->stuck_service.title);
}

void
quo_what_if_trial_unref (QuoWhatIfTrial *self)
{
  g_atomic_rc_box_release_full (self, clear_trial);
}

static void
clear_site (gpointer site)
{
  g_clear_pointer (&((QuoWhatIfSite *) site)->trial, quo_what_if_trial_unref);
}

static void
clear_series (gpointer series)
{
  g_array_unref (((QuoWhatIfSeries *) series)->sites);
}

static GArray *
add_series (GArray *all, QuoWhatIfFault fault, guint node)
{
  QuoWhatIfSeries series = { fault, node, g_array_new (FALSE, FALSE, sizeof (QuoWhatIfSite)) };

  g_array_set_clear_func (series.sites, clear_site);
  g_array_append_val (all, series);
  return series.sites;
}

/* Adds the part of @interval between @from and @to. Returns whether there is one. */
static gboolean
add_part (GArray *sites, QuoWhatIfSite interval, QuoTime from, QuoTime to)
{
  interval.from = MAX (interval.from, from);
  interval.to = MIN (interval.to, to);
  if (interval.from < interval.to)
    g_array_append_val (sites, interval);
  return interval.from < interval.to;
}

/* What a node meets when its fault ends also matters, so a long interval needs several faults. */
static void
add_pieces (GArray *sites, QuoWhatIfSite interval, QuoTime length, QuoTime from, QuoTime to)
{
  QuoTime begin = MAX (from, interval.from), extent = MIN (to, interval.to) - begin;
  QuoTime n = MIN (1 + (extent - 1) / MAX (length / PIECES_PER_FAULT, 1), PIECES_MAX);

  for (QuoTime i = 0; i < n && extent > 0; i++)
    add_part (sites, interval, begin + extent / n * i,
              i + 1 < n ? begin + extent / n * (i + 1) : to);
}

/* A fault of @length that begins early in a longer interval is over before the interval ends. */
static void
add_passing_faults (GArray *sites,
                    const GArray *intervals,
                    QuoTime length,
                    QuoTime from,
                    QuoTime to)
{
  quo_each (const QuoWhatIfSite, interval, intervals)
    {
      add_pieces (sites, *interval, length, from, MIN (to, interval->to - length));
      add_pieces (sites, *interval, length, MAX (from, interval->to - length), to);
    }
}

static void
add_isolations (GArray *sites, const GArray *intervals, QuoTime from, QuoTime to)
{
  quo_each (const QuoWhatIfSite, interval, intervals)
    add_part (sites, *interval, from, to);
}

/* Within a narrow range, all crashes of a node may do the same harm, although it is not needed. So
 * its first and last intervals are kept as references. */
static void
add_crashes (GArray *sites, const GArray *intervals, QuoTime from, QuoTime to)
{
  for (guint i = 0; i < intervals->len; i++)
    {
      QuoWhatIfSite interval = g_array_index (intervals, QuoWhatIfSite, i);
      gboolean is_outermost = i == 0 || i + 1 == intervals->len;

      if (add_part (sites, interval, from, to) || !is_outermost)
        continue;
      interval.is_reference = TRUE;
      g_array_append_val (sites, interval);
    }
}

static void
add_messages (GArray *sites, const GArray *messages, QuoTime from, QuoTime to)
{
  quo_each (const QuoWhatIfSite, message, messages)
    if (message->from >= from && message->from <= to)
      g_array_append_vals (sites, message, 1);
}

/* Returns the times, in order, at which the clients beside @node begin an operation. */
static GArray *
list_invocations (QuoRun *run, guint node)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  GArray *times = g_array_new (FALSE, FALSE, sizeof (QuoTime));

  quo_each_event (call, quo_run_trace (run), QUO_EVENT_INVOKE, 0, QUO_NO_EVENT)
    if (config->clients[call.node - config->n_nodes].home == node)
      g_array_append_val (times, call.time);
  return times;
}

/* A client stamps an operation with its node's clock, so that also ends an interval. */
static void
add_jumps (GArray *sites,
           const GArray *intervals,
           const GArray *invocations,
           QuoTime from,
           QuoTime to)
{
  guint next = 0;

  quo_each (const QuoWhatIfSite, interval, intervals)
    {
      QuoTime begin = from;

      for (; next < invocations->len; next++)
        {
          QuoTime time = g_array_index (invocations, QuoTime, next);

          if (time >= interval->to)
            break;
          add_part (sites, *interval, begin, MIN (time, to));
          begin = MAX (begin, time);
        }
      add_part (sites, *interval, begin, to);
    }
}

static void
add_further_series (GArray *all,
                    const QuoWhatIfBaseline *baseline,
                    guint node,
                    const GArray *intervals,
                    QuoTime from,
                    QuoTime to)
{
  const QuoTime jumps[] = { baseline->jump, -baseline->jump };

  if (quo_declaration_has_disk (quo_trace_declaration (quo_run_trace (baseline->run))))
    add_passing_faults (add_series (all, QUO_WHAT_IF_LOSE_DISK, node), intervals,
                        baseline->fault_length, from, to);
  if (baseline->jump == 0)
    return;

  g_autoptr (GArray) invocations = list_invocations (baseline->run, node);

  for (guint i = 0; i < G_N_ELEMENTS (jumps); i++)
    {
      add_jumps (add_series (all, QUO_WHAT_IF_SKEW, node), intervals, invocations, from, to);
      g_array_index (all, QuoWhatIfSeries, all->len - 1).jump = jumps[i];
    }
}

/* Returns: (transfer full) (element-type QuoWhatIfSeries): those of messages, then of each node */
GArray *
quo_what_if_list_series (const QuoWhatIfBaseline *baseline, QuoTime from, QuoTime to)
{
  QuoTrace *trace = quo_run_trace (baseline->run);
  guint n_nodes = quo_trace_n_nodes (trace);
  g_autofree guint8 *is_busy = find_busy_steps (trace);
  g_autofree NodeLife *lives = g_new0 (NodeLife, n_nodes);
  g_autoptr (GArray) messages = g_array_new (FALSE, FALSE, sizeof (QuoWhatIfSite));
  SiteScan self = { baseline->run, trace, is_busy, QUO_NO_EVENT, lives, messages };
  GArray *all = g_array_new (FALSE, FALSE, sizeof (QuoWhatIfSeries));
  QuoTime length = baseline->fault_length;
  QuoEvent event;

  g_array_set_clear_func (all, clear_series);
  for (guint node = 0; node < n_nodes; node++)
    lives[node].intervals = g_array_new (FALSE, FALSE, sizeof (QuoWhatIfSite));
  self.next_repair = find_repair (&self, 0);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      quo_trace_read (trace, i, &event);
      visit (&self, &event);
    }
  end_all_intervals (&self, quo_run_end (baseline->run), FALSE);

  add_messages (add_series (all, QUO_WHAT_IF_DROP, G_MAXUINT), messages, from, to);
  add_messages (add_series (all, QUO_WHAT_IF_DELAY, G_MAXUINT), messages, from, to);
  for (guint node = 0; node < n_nodes; node++)
    {
      g_autoptr (GArray) intervals = lives[node].intervals;

      add_crashes (add_series (all, QUO_WHAT_IF_CRASH, node), intervals, from, to);
      add_isolations (add_series (all, QUO_WHAT_IF_ISOLATE, node), intervals, from, to);
      add_passing_faults (add_series (all, QUO_WHAT_IF_RESTART, node), intervals, length, from, to);
      add_passing_faults (add_series (all, QUO_WHAT_IF_PAUSE, node), intervals, length, from, to);
      add_passing_faults (add_series (all, QUO_WHAT_IF_REJOIN, node), intervals,
                          baseline->isolation_length, from, to);
      add_further_series (all, baseline, node, intervals, from, to);
    }
  return all;
}

/* Returns the roundest time in the middle half of an interval. */
static QuoTime
choose_time (QuoTime from, QuoTime to)
{
  QuoTime middle = to - (to - from) / 2;

  for (QuoTime unit = QUO_SECOND; unit > 1; unit /= 10)
    {
      QuoTime rounded = (middle + unit / 2) / unit * unit;

      if (ABS (rounded - middle) <= (to - from) / 4)
        return rounded;
    }
  return middle;
}

/* Returns: (transfer full): a trial that has no action yet */
QuoWhatIfTrial *
quo_what_if_trial_new (const QuoWhatIfSeries *series, const QuoWhatIfSite *site)
{
  QuoWhatIfTrial *self = g_atomic_rc_box_new0 (QuoWhatIfTrial);

  self->variant = (QuoWhatIfVariant){ .fault = series->fault,
                                      .node = series->node,
                                      .send = site->send,
                                      .from = site->from,
                                      .to = site->to,
                                      .time = choose_time (site->from, site->to),
                                      .jump = series->jump };
  return self;
}

static const char *
name_action (QuoWhatIfFault fault)
{
  if (fault == QUO_WHAT_IF_RESTART)
    return quo_what_if_fault_ids[QUO_WHAT_IF_CRASH];
  return quo_what_if_fault_ids[fault == QUO_WHAT_IF_REJOIN ? QUO_WHAT_IF_ISOLATE : fault];
}

/* Sets the action of @variant, and the sender of its message. */
void
quo_what_if_make_action (QuoWhatIfVariant *variant, const QuoWhatIfBaseline *baseline)
{
  QuoWhatIfFault fault = variant->fault;
  QuoTrace *trace = quo_run_trace (baseline->run);
  gboolean is_crash = fault == QUO_WHAT_IF_CRASH || fault == QUO_WHAT_IF_RESTART;
  QuoJson *action = variant->action = quo_json_new_object ();
  char buffer[32];

  quo_json_add (action, "at", quo_json_new_time (variant->time));
  quo_json_add_text (action, "do", name_action (fault));
  if (quo_what_if_is_about_message (fault))
    {
      variant->node = quo_trace_node (trace, variant->send);
      quo_json_add (action, "message",
                    quo_selector_new (baseline->run, variant->send, variant->time));
    }
  else
    quo_json_add_text (action, "node", quo_trace_label (trace, variant->node, buffer));
  if (is_crash)
    quo_json_add_text (action, "in-flight", "lost");
  if (fault == QUO_WHAT_IF_SKEW)
    quo_json_add (action, "by", quo_json_new_time (variant->jump));
  if (quo_what_if_is_temporary (fault))
    quo_json_add (action, fault == QUO_WHAT_IF_DELAY ? "by" : "lasts",
                  quo_json_new_time (quo_what_if_length (baseline, fault)));
}
