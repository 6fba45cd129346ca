/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a table knows about its whole run. */

#include "diagram/shared/table/table.h"

#include "trace/lookup.h"

#include <math.h>

#define NAME_WIDTH_MAX 400.0

/* With @wants_store, the table shows the stores even if the protocol has a log. */
QuoLogs *
quo_log_table_new (QuoRun *run, QuoMetrics *metrics, gboolean wants_store)
{
  QuoLogs *self = g_new0 (QuoLogs, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->palette = *quo_trace_index_palette (quo_run_index (run));
  self->cards = quo_cards_new (run);
  quo_logs_find_schema (&self->schema, self->palette.declaration, wants_store);
  self->is_log = self->schema.commit >= 0;
  self->n_nodes = MIN (quo_trace_n_nodes (self->trace), QUO_LOGS_NODES_MAX);
  self->writes = quo_log_writes_new (self->trace, &self->schema, self->n_nodes);
  self->writers = quo_writers_new (run);
  quo_logs_measure (self);

  const QuoNoteSpec *notes = self->palette.declaration->notes;
  char buffer[32];

  for (guint i = 0; notes != NULL && notes[i].id != NULL; i++)
    self->has_votes |= notes[i].is_vote && self->palette.epoch >= 0;
  for (guint node = 0; node < self->n_nodes; node++)
    self->name_width
      = MAX (self->name_width, quo_metrics_get_width (metrics, QUO_FONT_STRONG, 0,
                                                      quo_trace_label (self->trace, node, buffer)));
  self->name_width = MIN (ceil (self->name_width), NAME_WIDTH_MAX);
  return self;
}

void
quo_log_table_free (QuoLogs *self)
{
  quo_replay_free (self->replay);
  quo_log_writes_free (self->writes);
  quo_cards_free (self->cards);
  quo_writers_free (self->writers);
  g_free (self->warning);
  g_free (self);
}

/* Reads what the run has gained since the last call. */
void
quo_log_table_extend (QuoLogs *self)
{
  quo_log_writes_read (self->writes);
  quo_logs_measure (self);
}

/* Returns the overwrites to point out: those since the previous panel, or else the latest run of
 * consecutive ones. */
const QuoOverwrite *
quo_logs_overwrites (const QuoLogs *self, const QuoView *view, guint node, guint *ret_n)
{
  const GArray *array = quo_log_writes_overwrites (self->writes, node);
  const QuoOverwrite *all = (gconstpointer) array->data;
  guint end = quo_count_before (all, array->len, sizeof *all, quo_replay_position (self->replay));
  guint first = end - MIN (end, 1);

  while (first > 0 && all[first - 1].key == all[first].key - 1)
    first--;
  if (view->viewport.n_panels > 1 && view->viewport.panel > 0)
    first = quo_count_before (all, end, sizeof *all,
                              quo_trace_find (self->trace,
                                              view->viewport.panels[view->viewport.panel - 1]));
  *ret_n = end - first;
  return *ret_n > 0 ? &all[first] : NULL;
}
