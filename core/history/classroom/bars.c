/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Operations that are drawn as intervals, as in “|--Rx2--|”. Their columns give real time. */

#include "history/classroom/scan.h"

#include "base/each.h"
#include "base/gettext.h"
#include "history/history-private.h"

#define DASHES "-–—─━"
#define BARS   "|│┃├┤┼"

/* An interval that is drawn with these gives no time, but must not go unnoticed. */
#define STROKES DASHES "_.·…*"
#define ENDS    BARS "[]<>/\\└┘┌┐╰╯╭╮"

/* The order of events within a column. Operations that touch there overlap, except that a process
 * ends one operation before it begins the next. */
typedef enum
{
  PHASE_CALL,
  PHASE_SHARED_RETURN,
  PHASE_SHARED_CALL,
  PHASE_RETURN
} BarPhase;

typedef struct
{
  guint32 column;
  BarPhase phase;
  const QuoClassroomOperation *operation;
} BarEvent;

static gboolean
is_one_of (const char *at, const char *characters)
{
  return *at != '\0' && g_utf8_strchr (characters, -1, g_utf8_get_char (at)) != NULL;
}

gboolean
quo_classroom_is_bar (const char *at)
{
  return is_one_of (at, BARS);
}

/* Goes from @at towards @limit, which is the last character to look at, over dashes, arrowheads and
 * spaces. Returns the one of @ends that follows them, unless a space precedes it, as in a table. */
static const char *
find_bar (const char *at, const char *limit, const char *ends, gboolean *ret_has_dash)
{
  gboolean is_joined = TRUE;

  g_assert (at != NULL);
  *ret_has_dash = FALSE;
  while (at != limit && is_one_of (at, DASHES "<> \t") && !is_one_of (at, ends))
    {
      is_joined = !g_ascii_isspace (*at);
      *ret_has_dash |= is_one_of (at, DASHES);
      at = limit == NULL ? g_utf8_next_char (at) : g_utf8_prev_char (at);
    }
  return is_joined && is_one_of (at, ends) ? at : NULL;
}

/* Returns the bar, bracket or arrowhead that opens the interval of the operation at @start. */
static const char *
find_left_bar (const QuoClassroomLine *line, const char *start, gboolean *ret_has_dash)
{
  if (start == line->text)
    return NULL;

  const char *left = find_bar (g_utf8_prev_char (start), line->text, BARS "[<", ret_has_dash);
  const char *before = left != NULL && left > line->text ? g_utf8_prev_char (left) : NULL;

  return before != NULL && *left == '<' && is_one_of (before, BARS) ? before : left;
}

/* Returns the column of @bar, and notes in @bars the first character that leaves it in doubt. */
static guint32
find_column (const QuoClassroomLine *line, const char *bar, QuoClassroomBars *bars)
{
  guint32 column = 1;

  for (const char *at = line->text; at < bar; at++)
    {
      guint8 width = line->widths[at - line->text];

      if (width == QUO_WIDTH_AMBIGUOUS && bars->ambiguous == 0)
        bars->ambiguous = (guint32) g_utf8_pointer_to_offset (line->text, at) + 1;
      column += width;
    }
  return column;
}

/* Whether dashes lead up to the first bar of @text, or go on from its last, as in “--|Wx1|-->”. The
 * dashes of a table stand for empty cells, and lie between its bars. */
static gboolean
is_timeline (const char *text)
{
  const char *first = NULL, *last = NULL;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    if (is_one_of (at, BARS))
      {
        first = first != NULL ? first : at;
        last = at;
      }
  if (first == NULL)
    return FALSE;
  return (first > text && is_one_of (g_utf8_prev_char (first), DASHES))
         || is_one_of (g_utf8_next_char (last), DASHES);
}

/* Returns the bars around the operation that is from @start to @end in @line. Adds the places of an
 * interval's ends to the set @used. */
QuoClassroomBars
quo_classroom_find_bars (const QuoClassroomLine *line,
                         const char *start,
                         const char *end,
                         GHashTable *used)
{
  gboolean has_left_dash = FALSE, has_right_dash = FALSE;
  const char *left = find_left_bar (line, start, &has_left_dash);
  gboolean is_arrow = left != NULL && *left == '<';
  const char *right = find_bar (end, NULL, is_arrow ? ">" : BARS "]", &has_right_dash);
  gboolean has_inner_dash = (left != NULL && has_left_dash) || (right != NULL && has_right_dash);
  gboolean is_drawn = has_inner_dash || (left != NULL && right != NULL && is_timeline (line->text));
  QuoClassroomBars bars = { .n_bars = is_drawn ? 1 : 0 };

  if (!is_drawn || left == NULL || right == NULL)
    return bars;
  bars.n_bars = 2;
  bars.from = find_column (line, left, &bars);
  bars.to = find_column (line, right, &bars);
  g_hash_table_add (used, (gpointer) left);
  g_hash_table_add (used, (gpointer) right);
  return bars;
}

/* Whether @line draws an interval, such as “|-----|”, whose ends are not in the set @used. */
gboolean
quo_classroom_has_stray_interval (const QuoClassroomLine *line, GHashTable *used)
{
  const char *before = "", *opening = NULL;

  for (const char *at = line->text; *at != '\0' && *at != '#' && !g_str_has_prefix (at, "//");
       before = at, at = g_utf8_next_char (at))
    {
      if (!is_one_of (at, ENDS))
        continue;

      gboolean is_free = !g_hash_table_contains (used, at);
      /* “|---->” is an axis. */
      gboolean can_close = opening != NULL && (*at != '>' || *opening == '<');

      if (is_free && can_close && is_one_of (before, STROKES))
        return TRUE;

      gboolean is_inside = *at == '>' || (*at == '<' && g_hash_table_contains (used, before));

      opening = is_free && !is_inside && is_one_of (g_utf8_next_char (at), STROKES) ? at : NULL;
    }
  return FALSE;
}

static void
report_ignored_bars (QuoHistory *history, const QuoClassroomOperation *bare, guint32 stray_line)
{
  g_autofree char *text
    = bare != NULL
        ? g_strdup_printf (_ ("The bars are ignored, because an operation in line %u has "
                              "no interval of its own, as in “|--Rx2--|”."),
                           bare->line)
        : g_strdup_printf (_ ("An interval in line %u is ignored, because it has no "
                              "operation."),
                           stray_line);

  /* Assumption "ignored-bars": An exercise draws intervals that give no time. */
  quo_history_assume (history, "ignored-bars", text);
}

/* Returns whether every operation has an interval. If some bars give no time, @history says so. */
gboolean
quo_classroom_has_intervals (const QuoClassroomText *text, QuoHistory *history)
{
  const QuoClassroomOperation *bare = NULL;
  gboolean has_bar = FALSE;

  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, operation, program)
      {
        has_bar |= operation->bars.n_bars > 0;
        if (operation->bars.n_bars < 2 && bare == NULL)
          bare = operation;
      }
  if ((has_bar && bare != NULL) || text->stray_line > 0)
    report_ignored_bars (history, bare, text->stray_line);
  return bare == NULL;
}

/* @previous: (nullable): the operation of the same process before @operation */
static gboolean
check_columns (const char *name,
               QuoHistory *history,
               const QuoClassroomOperation *operation,
               const QuoClassroomOperation *previous,
               GError **error)
{
  const QuoClassroomBars *bars = &operation->bars;

  if (bars->ambiguous > 0)
    return quo_classroom_fail (error, name, operation->line, bars->ambiguous,
                               g_strdup (_ ("the columns of the bars are ambiguous after a tab, a "
                                            "long dash or a wide character; align the bars with "
                                            "spaces and hyphens")));
  if (operation->shares_line)
    return quo_classroom_fail (error, name, operation->line, bars->from,
                               g_strdup (_ ("the columns of the bars are ambiguous if processes "
                                            "share a line; write each process on a line of its "
                                            "own")));
  if (previous == NULL || previous->bars.to <= bars->from)
    return TRUE;
  return quo_classroom_fail (error, name, operation->line, bars->from,
                             g_strdup_printf (_ ("this interval begins before the previous one of "
                                                 "“%s” has ended; write each process on one line, "
                                                 "after its name"),
                                              quo_history_process_label (history,
                                                                         operation->process)));
}

static int
compare_events (gconstpointer one, gconstpointer other)
{
  const BarEvent *a = one, *b = other;

  if (a->column != b->column)
    return a->column < b->column ? -1 : 1;
  return (int) a->phase - (int) b->phase;
}

static void
list_events (const GArray *program, GArray *events)
{
  for (guint i = 0; i < program->len; i++)
    {
      const QuoClassroomOperation *each = &g_array_index (program, QuoClassroomOperation, i);
      gboolean shares_start = i > 0 && each[-1].bars.to == each->bars.from;
      gboolean shares_end = i + 1 < program->len && each[1].bars.from == each->bars.to;
      BarEvent both[] = {
        { each->bars.from, shares_start ? PHASE_SHARED_CALL : PHASE_CALL, each },
        { each->bars.to, shares_end ? PHASE_SHARED_RETURN : PHASE_RETURN, each },
      };

      g_array_append_vals (events, both, G_N_ELEMENTS (both));
    }
}

/* No order of events lets two processes both change operations in one column, and lets each earlier
 * operation overlap the other's later one. */
static gboolean
check_ties (const char *name, const GArray *events, QuoHistory *history, GError **error)
{
  for (guint i = 1; i < events->len; i++)
    {
      const BarEvent *event = &g_array_index (events, BarEvent, i), *previous = event - 1;
      gboolean do_bars_touch = event->column == previous->column && event->phase != previous->phase
                               && event->operation->process != previous->operation->process;

      if (compare_events (event, previous) == 0 && event->phase == PHASE_SHARED_CALL)
        return quo_classroom_fail (error, name, event->operation->line, event->column,
                                   g_strdup (_ ("this column is ambiguous, because two processes "
                                                "both end and begin an interval in it; give each "
                                                "interval its own bars")));
      /* Assumption "touching-bars": In a drawn exercise, two operations count as concurrent if one
       * ends in the column in which the other begins. */
      if (do_bars_touch)
        quo_history_assume (history, "touching-bars",
                            _ ("Intervals that touch in one column overlap."));
    }
  return TRUE;
}

/* Adds the operations of @programs, which all have intervals, in the order of their columns. */
gboolean
quo_classroom_add_intervals (const char *name,
                             GPtrArray *programs,
                             QuoHistory *history,
                             GError **error)
{
  g_autoptr (GArray) events = g_array_new (FALSE, FALSE, sizeof (BarEvent));
  g_autofree guint32 *pending = g_new0 (guint32, programs->len);

  quo_each_pointer (GArray, program, programs)
    {
      const QuoClassroomOperation *previous = NULL;

      quo_each (const QuoClassroomOperation, operation, program)
        {
          if (!check_columns (name, history, operation, previous, error))
            return FALSE;
          previous = operation;
        }
      list_events (program, events);
    }
  g_array_sort (events, compare_events);
  if (!check_ties (name, events, history, error))
    return FALSE;
  for (guint32 rank = 0; rank < events->len; rank++)
    {
      const BarEvent *event = &g_array_index (events, BarEvent, rank);
      guint32 *call = &pending[event->operation->process];

      if (event->phase == PHASE_CALL || event->phase == PHASE_SHARED_CALL)
        *call = quo_classroom_add_call (history, event->operation, rank);
      else
        quo_classroom_add_return (history, *call, event->operation, rank);
    }
  history->lacks_timestamps = TRUE;
  return TRUE;
}
