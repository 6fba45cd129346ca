/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A transaction that is drawn has its outcome at its coordinator. */

#include "diagram/shared/axis/fold-private.h"

#include "contract/meaning.h"
#include "diagram/shared/style/roles.h"
#include "trace/lookup.h"
#include "trace/notes.h"

/* Makes those notes the subject. A transaction is drawn if its beginning or one of its messages
 * is. */
void
quo_fold_mark_outcomes (QuoFold *self)
{
  g_auto (QuoMap) coordinators = { 0 }; /* from a transaction to its node + 1 */
  g_auto (QuoMap) drawn = { 0 };
  guint8 *marks = self->marks->data;

  if (!quo_roles_are_transactions (self->trace) || self->options.is_filter)
    return;
  for (guint32 i = 0; i < self->marks->len; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoNote note = { 0 };

      if (kind == QUO_EVENT_SEND && marks[i] != 0)
        quo_map_set (&drawn, quo_trace_transaction (self->trace, i), TRUE);
      if (kind != QUO_EVENT_NOTE)
        continue;

      QuoMeaning meaning = quo_trace_note (self->trace, i, &note);
      gboolean is_outcome = (meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_ABORTED)
                            && quo_map_get (&coordinators, note.number) == note.node + 1;

      if (meaning == QUO_MEANS_BEGUN)
        quo_map_set (&coordinators, note.number, note.node + 1);
      if (meaning == QUO_MEANS_BEGUN && marks[i] != 0)
        quo_map_set (&drawn, note.number, TRUE);
      if (is_outcome && (marks[i] != 0 || quo_map_contains (&drawn, note.number)))
        {
          marks[i] = QUO_LEVEL_SUBJECT + 1;
          g_array_append_val (self->outcomes, i);
        }
    }
  /* The role of the coordinator says as much about a single transaction. */
  if (coordinators.len < 2)
    g_array_set_size (self->outcomes, 0);
}

/* Whether the note @event tells how one of several transactions ends at its coordinator. No role or
 * value can replace it. @self may be NULL. */
gboolean
quo_fold_names_outcome (QuoFold *self, guint32 event)
{
  if (self == NULL)
    return FALSE;

  guint n = quo_count_before (self->outcomes->data, self->outcomes->len, sizeof (guint32), event);

  return n < self->outcomes->len && g_array_index (self->outcomes, guint32, n) == event;
}
