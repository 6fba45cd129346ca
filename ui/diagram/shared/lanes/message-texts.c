/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/message-texts.h"

#include "trace/text/describe.h"

/* More messages than a pane draws one by one. */
#define MESSAGES_MAX 4096

/* A text is NULL until it is needed. */
typedef struct
{
  char *title;
  guint32 arrival; /* that @title describes */
  char *line;
  char *head;
  char *detail;
} KeptTexts;

struct _QuoMessageTexts
{
  GHashTable *by_send; /* of KeptTexts */
};

static void
kept_texts_free (gpointer data)
{
  KeptTexts *kept = data;

  g_free (kept->title);
  g_free (kept->line);
  g_free (kept->head);
  g_free (kept->detail);
  g_free (kept);
}

/* Returns: (transfer full): an empty store for the messages of one trace */
QuoMessageTexts *
quo_message_texts_new (void)
{
  QuoMessageTexts *self = g_new (QuoMessageTexts, 1);

  self->by_send = g_hash_table_new_full (NULL, NULL, NULL, kept_texts_free);
  return self;
}

void
quo_message_texts_free (QuoMessageTexts *self)
{
  if (self == NULL)
    return;
  g_hash_table_unref (self->by_send);
  g_free (self);
}

/* To be called when the trace has grown, because a label can depend on what its delivery changed. */
void
quo_message_texts_forget (QuoMessageTexts *self)
{
  if (self != NULL)
    g_hash_table_remove_all (self->by_send);
}

static KeptTexts *
find_kept (QuoMessageTexts *self, guint32 send)
{
  KeptTexts *kept = g_hash_table_lookup (self->by_send, GUINT_TO_POINTER (send));

  if (kept != NULL)
    return kept;
  if (g_hash_table_size (self->by_send) >= MESSAGES_MAX)
    quo_message_texts_forget (self);
  kept = g_new0 (KeptTexts, 1);
  g_hash_table_insert (self->by_send, GUINT_TO_POINTER (send), kept);
  return kept;
}

/* Returns: (transfer full): the result of quo_describe_send() */
char *
quo_message_texts_title (QuoMessageTexts *self, QuoTrace *trace, guint32 send, guint32 arrival)
{
  KeptTexts *kept = self != NULL ? find_kept (self, send) : NULL;
  QuoEvent event;

  if (kept != NULL && kept->title != NULL && kept->arrival == arrival)
    return g_strdup (kept->title);
  quo_trace_read (trace, send, &event);

  char *title = quo_describe_send (trace, &event, arrival);

  if (kept != NULL)
    {
      g_free (kept->title);
      kept->title = g_strdup (title);
      kept->arrival = arrival;
    }
  return title;
}

/* Sets @out to the result of quo_describe_arrow(). */
void
quo_message_texts_line (QuoMessageTexts *self, QuoTrace *trace, guint32 send, GString *out)
{
  KeptTexts *kept = self != NULL ? find_kept (self, send) : NULL;
  QuoEvent event;

  if (kept != NULL && kept->line != NULL)
    {
      g_string_assign (out, kept->line);
      return;
    }
  quo_trace_read (trace, send, &event);
  quo_describe_arrow (trace, &event, g_string_truncate (out, 0));
  if (kept != NULL)
    kept->line = g_strdup (out->str);
}

/* Sets @head and @detail to the results of quo_describe_message_parts(). */
void
quo_message_texts_parts (QuoMessageTexts *self,
                         QuoTrace *trace,
                         guint32 send,
                         GString *head,
                         GString *detail)
{
  KeptTexts *kept = self != NULL ? find_kept (self, send) : NULL;
  QuoEvent event;

  if (kept != NULL && kept->head != NULL)
    {
      g_string_assign (head, kept->head);
      g_string_assign (detail, kept->detail);
      return;
    }
  quo_trace_read (trace, send, &event);
  quo_describe_message_parts (trace, &event, g_string_truncate (head, 0),
                              g_string_truncate (detail, 0));
  if (kept != NULL)
    {
      kept->head = g_strdup (head->str);
      kept->detail = g_strdup (detail->str);
    }
}
