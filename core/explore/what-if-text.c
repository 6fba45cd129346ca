/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Words the result of What If. It claims nothing about faults that were not tried. */

#include "explore/what-if-private.h"

#include "answer/recovery.h"
#include "answer/wording/lasting-faults.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "trace/fault-spans.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

#define DIGITS     3
#define DIGITS_MAX 12

#define SEPARATE_WAITS_MAX 2

static void
add_sentence (GPtrArray *sentences, const char *text)
{
  g_ptr_array_add (sentences, g_strdup (text));
}

static const char *
describe_refusal (const QuoWhatIf *self)
{
  switch (self->refusal)
    {
    case QUO_WHAT_IF_IMPORTED:
      return _ ("An imported run cannot be simulated with another fault.");
    case QUO_WHAT_IF_PROGRAM:
      return _ ("What If does not run external programs. Use a search instead.");
    case QUO_WHAT_IF_EXERCISE:
      return _ ("What If is not available in exercises.");
    case QUO_WHAT_IF_TOO_COSTLY:
      return _ ("This run is too large to repeat for every fault. Shorten it, or use a search.");
    case QUO_WHAT_IF_ACCEPTED:
    default:
      g_assert_not_reached ();
    }
}

/* Formats @time to a tenth of @length or better. */
static char *
format_end (QuoTime time, QuoTime length)
{
  int n_digits = DIGITS;

  for (QuoTime ratio = time / MAX (length, 1); ratio >= 10 && n_digits < DIGITS_MAX; ratio /= 10)
    n_digits++;
  return quo_time_format_short (time, n_digits);
}

static gboolean
has_namesake (QuoTrace *trace, const QuoEvent *send)
{
  quo_each_event (other, trace, QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    if (other.index != send->index && other.what == send->what && other.node == send->node
        && other.to == send->to)
      return TRUE;
  return FALSE;
}

static char *
describe_message_fault (const QuoWhatIfVariant *variant, QuoTrace *trace, QuoTime delay)
{
  char buffers[2][32];
  QuoEvent send;

  quo_trace_read (trace, variant->send, &send);

  const char *from = quo_trace_label (trace, send.node, buffers[0]);
  const char *to = quo_trace_label (trace, send.to, buffers[1]);
  g_autofree char *kind = quo_describe_message_kind (trace, &send);
  g_autofree char *time = quo_time_format_short (send.time, DIGITS + 1);
  g_autofree char *length = quo_time_format_short (delay, DIGITS_MAX);
  gboolean is_lost = variant->fault == QUO_WHAT_IF_DROP;

  if (!has_namesake (trace, &send))
    return is_lost
             ? g_strdup_printf (_ ("If the message “%s” from %s to %s were lost"), kind, from, to)
             : g_strdup_printf (_ ("If the message “%s” from %s to %s arrived %s late"), kind, from,
                                to, length);
  if (is_lost)
    /* Translators: the kind of a message, its sender, its recipient and when it was sent. */
    return g_strdup_printf (_ ("If the message “%s” from %s to %s at %s were lost"), kind, from, to,
                            time);
  return g_strdup_printf (_ ("If the message “%s” from %s to %s at %s arrived %s late"), kind, from,
                          to, time, length);
}

static char *
describe_in_flight (QuoTrace *trace, const QuoWhatIfVariant *crash)
{
  guint32 n_past = quo_trace_find (trace, crash->time - 1);
  guint n = 0;

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, n_past)
    n += send.node == crash->node && send.peer >= n_past;
  if (n == 0)
    return NULL;
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Its %u message in flight would be lost.",
                                       "Its %u messages in flight would be lost.", n),
                          n);
}

/* Returns how long the fault of @variant lasts in its @run, whose script may end or prolong it. */
static QuoTime
measure_fault (const QuoWhatIfVariant *variant, QuoRun *run, QuoTime planned)
{
  static const QuoFaultKind kinds[QUO_N_WHAT_IF_FAULTS] = {
    [QUO_WHAT_IF_CRASH] = QUO_FAULT_CRASH,      [QUO_WHAT_IF_ISOLATE] = QUO_FAULT_ISOLATION,
    [QUO_WHAT_IF_RESTART] = QUO_FAULT_CRASH,    [QUO_WHAT_IF_PAUSE] = QUO_FAULT_PAUSE,
    [QUO_WHAT_IF_REJOIN] = QUO_FAULT_ISOLATION, [QUO_WHAT_IF_LOSE_DISK] = QUO_FAULT_CRASH,
  };
  guint n = 0;
  const QuoFaultSpan *const *spans = quo_trace_faults (quo_run_index (run), &n);

  for (guint i = 0; i < n; i++)
    {
      gboolean is_own = spans[i]->kind == kinds[variant->fault] && spans[i]->node == variant->node
                        && spans[i]->from == variant->time;

      if (is_own && spans[i]->to != QUO_TIME_NEVER)
        return spans[i]->to - variant->time;
      if (is_own && variant->time + planned <= quo_run_end (run))
        return QUO_TIME_NEVER;
    }
  return quo_what_if_is_temporary (variant->fault) ? planned : QUO_TIME_NEVER;
}

static char *
describe_node_fault (const QuoWhatIfVariant *variant, QuoTrace *trace, QuoTime lasts)
{
  char buffer[32];
  const char *node = quo_trace_label (trace, variant->node, buffer);
  g_autofree char *time = quo_time_format_short (variant->time, DIGITS_MAX);
  gboolean is_isolation
    = variant->fault == QUO_WHAT_IF_ISOLATE || variant->fault == QUO_WHAT_IF_REJOIN;

  if (lasts == QUO_TIME_NEVER && variant->fault == QUO_WHAT_IF_PAUSE)
    return g_strdup_printf (_ ("If %s paused at %s, and never resumed"), node, time);
  if (lasts == QUO_TIME_NEVER && variant->fault == QUO_WHAT_IF_LOSE_DISK)
    return g_strdup_printf (_ ("If %s lost its disk at %s, and never restarted"), node, time);
  if (lasts == QUO_TIME_NEVER)
    return g_strdup_printf (
      is_isolation ? _ ("If %s were isolated from %s on")
                   : _ ("If %s crashed at %s, losing its messages in flight, and never restarted"),
      node, time);

  g_autofree char *length = quo_time_format_short (lasts, DIGITS + 1);

  if (is_isolation)
    return g_strdup_printf (_ ("If %s were isolated at %s for %s"), node, time, length);
  if (variant->fault == QUO_WHAT_IF_PAUSE)
    return g_strdup_printf (_ ("If %s paused at %s for %s"), node, time, length);
  if (variant->fault == QUO_WHAT_IF_LOSE_DISK)
    return g_strdup_printf (_ ("If %s lost its disk at %s, and restarted %s later"), node, time,
                            length);
  return g_strdup_printf (
    _ ("If %s crashed at %s, losing its messages in flight, and restarted %s later"), node, time,
    length);
}

static char *
describe_jump (const QuoWhatIfVariant *variant, QuoTrace *trace)
{
  char buffer[32];
  const char *node = quo_trace_label (trace, variant->node, buffer);
  g_autofree char *size = quo_time_format_short (ABS (variant->jump), DIGITS_MAX);
  g_autofree char *time = quo_time_format_short (variant->time, DIGITS_MAX);

  /* Translators: a node, a duration and a time. */
  return g_strdup_printf (variant->jump > 0 ? _ ("If the clock of %s jumped %s ahead at %s")
                                            : _ ("If the clock of %s jumped %s back at %s"),
                          node, size, time);
}

/* @run is that of @variant. */
void
quo_what_if_word_variant (QuoWhatIfVariant *variant, const QuoWhatIfBaseline *baseline, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (baseline->run);
  QuoTime length = quo_what_if_length (baseline, variant->fault);

  if (quo_what_if_is_about_message (variant->fault))
    variant->condition = describe_message_fault (variant, trace, length);
  else if (variant->fault == QUO_WHAT_IF_SKEW)
    variant->condition = describe_jump (variant, trace);
  else
    variant->condition = describe_node_fault (variant, trace, measure_fault (variant, run, length));
  if (variant->fault == QUO_WHAT_IF_CRASH || variant->fault == QUO_WHAT_IF_RESTART)
    variant->detail = describe_in_flight (trace, variant);
}

/* Returns the title of a variant that is stuck for @reasons, but has no finding that says so. */
const char *
quo_what_if_name_reasons (guint reasons)
{
  static const char *const titles[] = {
    [QUO_WORK_TRANSACTION] = N_ ("Transaction never finishes"),
    [QUO_WORK_SAGA] = N_ ("Saga never finishes"),
    [QUO_WORK_LEADER] = N_ ("No stable leader"),
    [QUO_WORK_CHOICE] = N_ ("No value learned"),
    [QUO_WORK_DETECTION] = N_ ("Membership stays wrong"),
    [QUO_WORK_LOCK] = N_ ("Worker never finishes"),
    [QUO_WORK_REPLICAS] = N_ ("Replicas never agree"),
    [QUO_WORK_BROADCAST] = N_ ("Broadcast never finishes"),
    [QUO_WORK_SNAPSHOT] = N_ ("Snapshot never finishes"),
  };

  for (guint i = 0; i < G_N_ELEMENTS (titles); i++)
    if ((reasons & QUO_STUCK_WORK (i)) != 0)
      return _ (titles[i]);
  g_assert ((reasons & QUO_STUCK_SERVICE) != 0);
  return (reasons & QUO_STUCK_WRITES) != 0 ? _ ("No write would succeed")
                                           : _ ("No read would succeed");
}

static char *
describe_extent (const QuoWhatIfMark *mark)
{
  g_autofree char *from = format_end (mark->from, mark->to - mark->from);
  g_autofree char *to = format_end (mark->to, mark->to - mark->from);

  if (mark->variants->len == mark->n_intervals)
    return g_strdup_printf (_ ("Also when it begins between %s and %s."), from, to);
  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "Also when it begins between %s and %s (%u of %u interval tried).",
                 "Also when it begins between %s and %s (%u of %u intervals tried).",
                 mark->n_intervals),
    from, to, mark->variants->len, mark->n_intervals);
}

static char *
describe_harm (const char *condition, QuoWhatIfHarm harm)
{
  if (harm.outcome == QUO_WHAT_IF_WRONG)
    /* Translators: as in “If A paused at 80 ms for 1 s, the run would go wrong: Lost write”. */
    return g_strdup_printf (_ ("%s, the run would go wrong: %s"), condition, harm.title);
  /* Without a finding, the run itself may pass, and only its test of recovery fails. */
  if (harm.finding == NULL)
    return g_strdup_printf (_ ("%s, the system would not recover after the run: %s"), condition,
                            harm.title);
  return g_strdup_printf (_ ("%s, the run would get stuck: %s"), condition, harm.title);
}

static void
word_mark (QuoWhatIfMark *mark)
{
  mark->sentence = describe_harm (mark->lead->condition, mark->harm);
  if (!quo_what_if_is_about_message (mark->lead->fault))
    mark->extent = describe_extent (mark);
  if (quo_what_if_is_further (mark->lead->fault))
    mark->caveat = _ ("This goes beyond crashes and network faults.");
}

/* Returns "A, B and C" or "A, B or C". */
static char *
join (const GPtrArray *items, gboolean are_alternatives)
{
  char *list = g_strdup (items->pdata[0]);

  for (guint i = 1; i < items->len; i++)
    {
      g_autofree char *before = list;
      const char *item = items->pdata[i];

      if (i + 1 < items->len)
        list = g_strdup_printf ("%s, %s", before, item);
      else
        list = g_strdup_printf (are_alternatives ? _ ("%s or %s") : _ ("%s and %s"), before, item);
    }
  return list;
}

static char *
count_faults (QuoWhatIfFault fault, guint n)
{
  switch (fault)
    {
    case QUO_WHAT_IF_CRASH:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u crash", "%u crashes", n), n);
    case QUO_WHAT_IF_DROP:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u lost message", "%u lost messages",
                                           n),
                              n);
    case QUO_WHAT_IF_ISOLATE:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u permanent isolation",
                                           "%u permanent isolations", n),
                              n);
    case QUO_WHAT_IF_RESTART:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u restart", "%u restarts", n), n);
    case QUO_WHAT_IF_PAUSE:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u pause", "%u pauses", n), n);
    case QUO_WHAT_IF_DELAY:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u delayed message",
                                           "%u delayed messages", n),
                              n);
    case QUO_WHAT_IF_REJOIN:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u temporary isolation",
                                           "%u temporary isolations", n),
                              n);
    case QUO_WHAT_IF_LOSE_DISK:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u lost disk", "%u lost disks", n), n);
    case QUO_WHAT_IF_SKEW:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u clock jump", "%u clock jumps", n),
                              n);
    case QUO_N_WHAT_IF_FAULTS:
    default:
      g_assert_not_reached ();
    }
}

/* Returns "3 crashes and 1 pause". At least one of @counts is not 0. */
static char *
list_faults (const guint *counts)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < QUO_N_WHAT_IF_FAULTS; i++)
    if (counts[i] > 0)
      g_ptr_array_add (items, count_faults ((QuoWhatIfFault) i, counts[i]));
  return join (items, FALSE);
}

static void
word_row (QuoWhatIfRow *row, QuoRun *run)
{
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  guint counts[QUO_N_WHAT_IF_FAULTS] = { 0 };

  for (const QuoWhatIfMark *mark = row->marks + 1; mark < row->marks + row->n_marks; mark++)
    if (quo_what_if_row_begins_node (row, mark))
      g_array_append_vals (nodes, &mark->lead->node, 1);
    else
      counts[mark->lead->fault] += mark->variants->len;
  if (nodes->len > 0)
    {
      g_autofree char *names = quo_run_list_nodes (run, nodes);

      /* Translators: one or several nodes. */
      row->other_nodes
        = g_strdup_printf (_ ("This kind of fault does the same harm at %s."), names);
    }
  if (1 + nodes->len < row->n_marks)
    {
      g_autofree char *faults = list_faults (counts);

      row->others = g_strdup_printf (_ ("Other faults that did this harm: %s."), faults);
    }
}

static void
add_disruption (QuoWhatIf *self, QuoRun *run)
{
  g_autoptr (GArray) others = g_array_remove_index (g_array_copy (self->disruptive), 0);
  g_autofree char *names = quo_run_list_nodes (run, others);
  GString *text = g_string_new (NULL);

  /* Translators: a condition, as in “If B were isolated at 80 ms for 1 s”. */
  g_string_printf (text, _ ("%s, it would depose the leader when it rejoined."),
                   self->disruption->condition);
  if (others->len > 0)
    {
      /* Translators: one or several nodes. */
      g_autofree char *more = g_strdup_printf (_ ("That can also happen with %s."), names);

      quo_sentences_append (text, more);
    }
  g_ptr_array_add (self->conclusions, g_string_free (text, FALSE));
}

static char *
describe_needed (const QuoWhatIf *self, QuoTrace *trace, guint reasons)
{
  g_autoptr (GPtrArray) labels = g_ptr_array_new_with_free_func (g_free);
  gboolean stops_writes = (reasons & QUO_STUCK_WRITES) != 0;
  char buffer[32];

  quo_each (const guint, node, self->needed)
    g_ptr_array_add (labels, g_strdup (quo_trace_label (trace, *node, buffer)));

  g_autofree char *names = join (labels, TRUE);

  if (self->n_tried[QUO_WHAT_IF_CRASH] < self->n_possible[QUO_WHAT_IF_CRASH])
    return g_strdup_printf (stops_writes
                              ? _ ("Every crash of %s that was tried would stop later writes.")
                              : _ (
                                "Every crash of %s that was tried would leave the system stuck."),
                            names);
  return g_strdup_printf (stops_writes
                            ? _ ("A crash of %s at any time would stop later writes.")
                            : _ ("A crash of %s at any time would leave the system stuck."),
                          names);
}

static char *
describe_wait (const char *nodes, QuoTime end)
{
  g_autofree char *time = format_end (end, end);

  return g_strdup_printf (_ ("If %s crashed before %s, losing its messages in flight, and never "
                             "restarted, the run would wait for it forever."),
                          nodes, time);
}

/* The marks without a row become one sentence for each node. Many nodes share a sentence about the
 * time in which all of them are needed. */
static void
add_needed_for_a_time (QuoWhatIf *self, QuoTrace *trace)
{
  g_autofree QuoTime *ends = g_new0 (QuoTime, quo_trace_n_nodes (trace));
  g_autoptr (GPtrArray) labels = g_ptr_array_new_with_free_func (g_free);
  QuoTime earliest = QUO_TIME_NEVER;
  char buffer[32];

  quo_each (const QuoWhatIfMark, mark, self->marks)
    if (mark->row == 0)
      ends[mark->lead->node] = MAX (ends[mark->lead->node], mark->to);
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    if (ends[node] > 0)
      {
        g_ptr_array_add (labels, g_strdup (quo_trace_label (trace, node, buffer)));
        earliest = MIN (earliest, ends[node]);
      }
  if (labels->len > SEPARATE_WAITS_MAX)
    {
      g_autofree char *names = join (labels, TRUE);

      g_ptr_array_add (self->conclusions, describe_wait (names, earliest));
      return;
    }
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    if (ends[node] > 0)
      g_ptr_array_add (self->conclusions,
                       describe_wait (quo_trace_label (trace, node, buffer), ends[node]));
}

static void
add_own_harm (QuoWhatIf *self, QuoScenario *scenario)
{
  add_sentence (self->conclusions,
                _ ("This run goes wrong or gets stuck without a further fault, so "
                   "only other kinds of harm are marked."));
  if (quo_scenario_n_faults (scenario) > 0)
    add_sentence (self->conclusions, _ ("Switch its own faults off to see every kind."));
}

/* Whether a crash or a network fault has a row. Such rows come first. */
static gboolean
has_basic_row (const QuoWhatIf *self)
{
  return self->rows->len > 0
         && !quo_what_if_is_further (
           g_array_index (self->rows, QuoWhatIfRow, 0).marks->lead->fault);
}

static gboolean
has_harm_without_row (const QuoWhatIf *self)
{
  quo_each (const QuoWhatIfMark, mark, self->marks)
    if (mark->row == 0)
      return TRUE;
  return self->needed->len > 0 || self->is_harmful;
}

/* Only a map that has decided every crash and network fault speaks of them all. Any rows that it has
 * are those of further faults. */
static void
add_absences (QuoWhatIf *self)
{
  gboolean is_exhaustive
    = quo_what_if_add_up (self->n_tried, FALSE) == quo_what_if_add_up (self->n_possible, FALSE)
      && quo_what_if_add_up (self->n_undecided, FALSE) == 0;

  if (is_exhaustive && !has_harm_without_row (self))
    add_sentence (self->conclusions,
                  _ ("No single crash or lost message would make this run go wrong or get stuck."));
  if (has_harm_without_row (self) || self->disruption != NULL)
    add_sentence (self->conclusions,
                  _ ("None of the faults that were tried showed any other harm."));
  else if (is_exhaustive)
    add_sentence (self->conclusions,
                  _ ("No isolation, restart, pause or delay that was tried showed any harm."));
  else if (self->rows->len > 0)
    add_sentence (self->conclusions,
                  _ ("No crash or network fault that was tried showed any harm."));
  else
    add_sentence (self->conclusions, _ ("None of the faults that were tried showed any harm."));
}

static guint
add_up (const guint *counts)
{
  return quo_what_if_add_up (counts, FALSE) + quo_what_if_add_up (counts, TRUE);
}

static char *
describe_coverage (const QuoWhatIf *self)
{
  guint n_tried = add_up (self->n_tried), n_possible = add_up (self->n_possible);

  if (n_tried == n_possible)
    return NULL;
  return g_strdup_printf (self->is_finished
                            ? g_dngettext (GETTEXT_PACKAGE,
                                           "Tried %'u of %'u fault; select a range to try more.",
                                           "Tried %'u of %'u faults; select a range to try more.",
                                           n_possible)
                            : g_dngettext (GETTEXT_PACKAGE, "Tried %'u of %'u fault so far.",
                                           "Tried %'u of %'u faults so far.", n_possible),
                          n_tried, n_possible);
}

static void
add_footnotes (QuoWhatIf *self, const QuoWhatIfBaseline *baseline)
{
  g_autofree char *faults = list_faults (self->n_tried);
  g_autofree char *length = quo_time_format_short (baseline->fault_length, DIGITS_MAX);
  g_autofree char *isolation = quo_time_format_short (baseline->isolation_length, DIGITS_MAX);
  g_autofree char *jump = quo_time_format_short (baseline->jump, DIGITS_MAX);

  g_ptr_array_add (self->footnotes,
                   g_strdup_printf (_ ("Tried one at a time: %s. Other faults were not tried."),
                                    faults));
  g_ptr_array_add (
    self->footnotes,
    g_strdup_printf (_ ("Crashes are permanent. Restarts, pauses and delays take %s. A "
                        "temporary isolation takes %s."),
                     length, isolation));
  if (self->n_tried[QUO_WHAT_IF_SKEW] > 0)
    g_ptr_array_add (self->footnotes,
                     g_strdup_printf (_ ("A clock jumps %s ahead or back, and stays wrong."),
                                      jump));
  add_sentence (self->footnotes,
                _ ("A permanent isolation is marked only if the run would go wrong."));
}

static char *
describe_question (const QuoWhatIf *self)
{
  g_autofree char *from = format_end (self->from, (self->to - self->from) / 10);
  g_autofree char *to = format_end (self->to, (self->to - self->from) / 10);

  if (!self->has_range || self->from == self->to)
    return g_strdup (_ ("What if one more fault occurred?"));
  return g_strdup_printf (_ ("What if one more fault occurred between %s and %s?"), from, to);
}

/* @needed_for: the reasons that all needed nodes have in common */
void
quo_what_if_word_result (QuoWhatIf *self, const QuoWhatIfBaseline *baseline, guint needed_for)
{
  QuoTrace *trace = quo_run_trace (baseline->run);
  guint n_undecided = add_up (self->n_undecided);

  self->heading = describe_question (self);
  if (add_up (self->n_tried) == 0)
    {
      add_sentence (self->conclusions,
                    _ ("No node runs in this time range, so no fault was tried."));
      return;
    }
  self->coverage = describe_coverage (self);
  quo_each (QuoWhatIfMark, mark, self->marks)
    word_mark (mark);
  quo_each (QuoWhatIfRow, row, self->rows)
    word_row (row, baseline->run);
  if (self->is_harmful)
    add_own_harm (self, quo_run_scenario (baseline->run));
  if (self->needed->len > 0)
    g_ptr_array_add (self->conclusions, describe_needed (self, trace, needed_for));
  add_needed_for_a_time (self, trace);
  if (self->disruption != NULL)
    add_disruption (self, baseline->run);
  if (self->is_finished && !has_basic_row (self))
    add_absences (self);
  if (n_undecided > 0)
    g_ptr_array_add (self->conclusions,
                     g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                   "The effect of %u fault is undecided.",
                                                   "The effects of %u faults are undecided.",
                                                   n_undecided),
                                      n_undecided));
  add_footnotes (self, baseline);
}

void
quo_what_if_word_refusal (QuoWhatIf *self)
{
  self->heading = describe_question (self);
  add_sentence (self->conclusions, describe_refusal (self));
}
