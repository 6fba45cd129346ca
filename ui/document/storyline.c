/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/storyline.h"

#include "base/gettext.h"
#include "run/index.h"
#include "run/language.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

/* Only this many notable events of a run are kept. */
#define BEATS_MAX 20000

typedef struct
{
  QuoTime time;
  const char *text; /* "S3: leads term 2", without the time */
  guint nth;        /* of those with the same text, from 0 */
} Beat;

struct _QuoStoryline
{
  GArray *beats; /* of Beat */
  GStringChunk *texts;
  GHashTable *places; /* a Beat's text and number to its place + 1 */
};

static guint
beat_hash (gconstpointer data)
{
  const Beat *beat = data;

  return g_str_hash (beat->text) * 31 + beat->nth;
}

static gboolean
beat_equal (gconstpointer a, gconstpointer b)
{
  const Beat *first = a, *second = b;

  return first->nth == second->nth && g_str_equal (first->text, second->text);
}

static const Beat *
beat_at (const QuoStoryline *self, guint place)
{
  return &g_array_index (self->beats, Beat, place);
}

static const Beat *
find (const QuoStoryline *self, const Beat *beat)
{
  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (self->places, beat));

  return place > 0 ? beat_at (self, place - 1) : NULL;
}

/* As quo_describe_with_node(), but a result follows its operation: "bob: read x → 9". */
void
quo_describe_with_operation (QuoRun *run, guint32 index, GString *out)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoTraceCall call;
  QuoEvent end;

  if (quo_trace_kind (trace, index) != QUO_EVENT_RETURN
      || !quo_trace_call (quo_run_index (run), index, &call))
    {
      quo_describe_with_node (trace, index, out);
      return;
    }
  quo_trace_read (trace, index, &end);
  quo_describe_with_node (trace, call.call, out);
  g_string_append (out, " → ");
  if (call.status != QUO_STATUS_OK || call.fallback != QUO_FALLBACK_NONE)
    quo_describe_event (trace, &end, out);
  else if (call.kind != QUO_OP_WRITE && call.result != 0)
    quo_describe_result (trace, call.result, call.kind == QUO_OP_READ, out);
  else
    g_string_append (out, call.kind == QUO_OP_READ
                            ? _ ("(empty)")
                            : quo_declared_name (quo_status_names[QUO_STATUS_OK]));
}

static void
add (QuoStoryline *self, GHashTable *counts, QuoRun *run, guint32 index)
{
  g_autoptr (GString) text = g_string_new (NULL);
  Beat beat = { .time = quo_trace_time (quo_run_trace (run), index) };

  quo_describe_with_operation (run, index, text);
  beat.text = g_string_chunk_insert_const (self->texts, text->str);
  beat.nth = GPOINTER_TO_UINT (g_hash_table_lookup (counts, beat.text));
  g_hash_table_insert (counts, (gpointer) beat.text,
                       GUINT_TO_POINTER (beat.nth + 1));
  g_array_append_val (self->beats, beat);
}

/**
 * quo_storyline_new:
 * @run: (transfer none): a run
 *
 * Returns: (transfer full): its notable events; does not keep @run
 */
QuoStoryline *
quo_storyline_new (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (run);
  QuoStoryline *self = g_new0 (QuoStoryline, 1);
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (GHashTable) counts = g_hash_table_new (g_str_hash, g_str_equal);

  self->beats = g_array_new (FALSE, FALSE, sizeof (Beat));
  self->texts = g_string_chunk_new (4096);
  self->places = g_hash_table_new (beat_hash, beat_equal);
  /* An action of the script has a number there, which changes with the script; what
   * it does is an event of its own. */
  for (guint32 i = 0;
       i < quo_trace_length (trace) && self->beats->len < BEATS_MAX; i++)
    if (quo_trace_is_notable (trace, i)
        && quo_trace_kind (trace, i) != QUO_EVENT_ACTION)
      add (self, counts, run, i);
  for (guint i = 0; i < self->beats->len; i++)
    g_hash_table_insert (self->places, (gpointer) beat_at (self, i),
                         GUINT_TO_POINTER (i + 1));
  return self;
}

/**
 * quo_storyline_free:
 * @self: (transfer full): what happened in a run
 */
void
quo_storyline_free (QuoStoryline *self)
{
  g_return_if_fail (self != NULL);

  g_hash_table_unref (self->places);
  g_array_unref (self->beats);
  g_string_chunk_free (self->texts);
  g_free (self);
}

/**
 * quo_storyline_news:
 * @until: the time shown
 * @ret_time: (out): when it happened
 *
 * Returns: (transfer none) (nullable): the latest of what happens in @now up to @until
 *   and did not happen in @told
 */
const char *
quo_storyline_news (const QuoStoryline *told,
                    const QuoStoryline *now,
                    QuoTime until,
                    QuoTime *ret_time)
{
  const char *news = NULL;

  g_return_val_if_fail (told != NULL && now != NULL, NULL);

  for (guint i = 0; i < now->beats->len && beat_at (now, i)->time <= until; i++)
    if (find (told, beat_at (now, i)) == NULL)
      {
        news = beat_at (now, i)->text;
        *ret_time = beat_at (now, i)->time;
      }
  return news;
}
