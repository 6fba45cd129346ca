/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An invariant that breaks while replicated logs conflict is shown as panels of those logs. */

#include "diagram/pages/picture/view-choice.h"

#include "base/gettext.h"
#include "story/figure/story.h"
#include "story/moments/sentences.h"

#include <string.h>

/* Panels of logs have a row for each node, and a column for each entry. */
#define NODES_MAX   9
#define ENTRIES_MAX 24

typedef struct
{
  guint one; /* nodes */
  guint other;
  gint64 index;
} Conflict;

/* Finds the first index at which two logs have different entries. */
static gboolean
find_conflict (QuoReplay *replay, guint field, Conflict *ret)
{
  QuoTrace *trace = quo_replay_trace (replay);
  guint n = quo_trace_n_nodes (trace);
  guint n_columns
    = quo_columns_count (quo_trace_declaration (trace)->fields[field].columns, QUO_MAX_COLUMNS);

  for (guint one = 0; one < n; one++)
    for (guint other = one + 1; other < n; other++)
      {
        const QuoTable *logs[]
          = { quo_replay_table (replay, one, field), quo_replay_table (replay, other, field) };

        for (guint i = 0; logs[0] != NULL && logs[1] != NULL && i < quo_table_n_rows (logs[0])
                          && quo_table_n_rows (logs[0]) <= ENTRIES_MAX;
             i++)
          {
            gint64 index;
            const gint64 *row = quo_table_nth (logs[0], i, &index);
            const gint64 *twin = quo_table_get (logs[1], index);

            if (twin != NULL && memcmp (twin, row, n_columns * sizeof *row) != 0)
              {
                *ret = (Conflict){ one, other, index };
                return TRUE;
              }
          }
      }
  return FALSE;
}

/* Returns the time at which the conflict that lasts up to @event begins. */
static QuoTime
find_beginning (QuoRun *run, guint field, guint32 event, Conflict *ret)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  QuoTrace *trace = quo_run_trace (run);
  QuoTime beginning = -1;
  Conflict conflict;

  for (guint32 i = 0; i <= event; i++)
    {
      if (i < event && quo_trace_time (trace, i + 1) == quo_trace_time (trace, i))
        continue;
      quo_replay_seek_time (replay, quo_trace_time (trace, i));
      if (!find_conflict (replay, field, &conflict))
        beginning = -1;
      else if (beginning < 0)
        beginning = quo_trace_time (trace, i);
      *ret = beginning >= 0 ? conflict : *ret;
    }
  return beginning;
}

/**
 * quo_figure_show_conflict:
 * @picture: (inout): gets its panels, whose captions @texts owns
 *
 * Returns: whether @run has no narration, and its main finding is such an invariant
 */
gboolean
quo_figure_show_conflict (QuoRun *run, QuoPicture *picture, GStringChunk *texts)
{
  QuoTrace *trace = quo_run_trace (run);

  if (quo_run_scenario (run) == NULL || quo_trace_n_nodes (trace) > NODES_MAX
      || quo_sim_n_violations (quo_run_sim (run)) == 0
      || (quo_run_is_narrated (run) && quo_scenario_n_story (quo_run_scenario (run)) > 0))
    return FALSE;

  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_use (declaration, QUO_USE_LOG);

  if (field < 0 || quo_declaration_find_use (declaration, QUO_USE_COMMIT) < 0
      || quo_declaration_find_use (declaration, QUO_USE_EPOCH) < 0)
    return FALSE;

  const QuoFinding *finding = quo_answer_find_broken_invariant (quo_run_answer (run));
  Conflict conflict = { 0 };

  if (finding == NULL)
    return FALSE;

  QuoTime time = quo_trace_time (trace, finding->event);
  QuoTime beginning = find_beginning (run, (guint) field, finding->event, &conflict);

  if (beginning < 0 || time == 0)
    return FALSE;

  char buffers[2][32];
  g_autofree char *violation = quo_figure_event_sentence (trace, finding->event);
  /* Translators: two nodes, a number, and a sentence about an invariant. */
  g_autofree char *text = g_strdup_printf (_ ("The logs of %s and %s conflict at index %d. %s"),
                                           quo_trace_label (trace, conflict.one, buffers[0]),
                                           quo_trace_label (trace, conflict.other, buffers[1]),
                                           (int) conflict.index, violation);

  picture->n_panels = 2;
  picture->panels[0] = beginning < time ? beginning : MAX (time - QUO_MILLISECOND, 0);
  picture->captions[0]
    = beginning < time ? _ ("The logs begin to conflict.") : _ ("The logs just before.");
  picture->panels[1] = time;
  picture->captions[1] = g_string_chunk_insert (texts, text);
  return TRUE;
}
