/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Resolves span IDs: duplicates, shared IDs, parents and links. Adds the uninstrumented peers. */

#include "evidence/spans/spans-private.h"

#include "base/gettext.h"

/* Exporters resend a batch that was not acknowledged (OTLP, "Duplicate Data"). A finished copy
 * replaces an unfinished one. */
static void
drop_duplicates (QuoEvidence *evidence, GPtrArray *spans)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  QuoTraceSpan **all = (QuoTraceSpan **) spans->pdata;
  guint n_unique = 0;
  guint n_dropped;

  for (guint i = 0; i < spans->len; i++)
    {
      QuoTraceSpan *span = all[i];
      g_autofree char *key = g_strdup_printf ("%s %d %" G_GINT64_FORMAT " %s\n%s\n%s", span->id,
                                              span->kind, span->start, span->recorder->service,
                                              span->recorder->instance, span->name);
      QuoTraceSpan **slot = g_hash_table_lookup (seen, key);

      if (slot == NULL)
        {
          slot = &all[n_unique++];
          g_hash_table_insert (seen, g_steal_pointer (&key), slot);
        }
      else if (span->is_unfinished || !(*slot)->is_unfinished)
        continue;
      all[i] = *slot;
      *slot = span;
    }
  n_dropped = spans->len - n_unique;
  if (n_dropped == 0)
    return;
  g_ptr_array_set_size (spans, (int) n_unique);
  if (evidence->info.n_kept == evidence->info.n_records)
    evidence->info.n_records = evidence->info.n_kept = n_unique;
  quo_evidence_remark (evidence, _ ("Number of duplicate spans ignored: %u."), n_dropped);
}

static gboolean
is_same_process (const QuoTraceSpan *one, const QuoTraceSpan *other)
{
  return g_str_equal (one->recorder->service, other->recorder->service)
         && g_str_equal (one->recorder->instance, other->recorder->instance);
}

/* Whether @span, which has a parent, receives what its parent sent. Other children are local
 * work, such as a DNS lookup. */
gboolean
quo_span_is_remote (const QuoTraceSpan *span)
{
  return span->kind == QUO_SPAN_SERVER || span->kind == QUO_SPAN_CONSUMER
         || !is_same_process (span, span->parent);
}

/* Zipkin's client and server share the ID of a call. Its children belong to the server. */
static QuoTraceSpan *
find_parent (GHashTable *servers, GHashTable *others, const QuoTraceSpan *span)
{
  QuoTraceSpan *client = g_hash_table_lookup (others, span->id);
  QuoTraceSpan *server;

  if (span->kind == QUO_SPAN_SERVER && client != NULL && client->kind == QUO_SPAN_CLIENT)
    return client;
  if (span->parent_id == NULL)
    return NULL;
  client = g_hash_table_lookup (others, span->parent_id);
  server = g_hash_table_lookup (servers, span->parent_id);
  if (client == NULL || server == NULL)
    return client != NULL ? client : server;

  return is_same_process (span, client) && !is_same_process (span, server) ? client : server;
}

/* Removes duplicates, and sets the parent and the links of each span. */
void
quo_spans_connect (QuoEvidence *evidence, GPtrArray *spans)
{
  g_autoptr (GHashTable) servers = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) others = g_hash_table_new (g_str_hash, g_str_equal);
  QuoTraceSpan **all = (QuoTraceSpan **) spans->pdata;
  guint n_ambiguous = 0;
  guint n_dangling = 0;
  guint n_unfinished = 0;

  drop_duplicates (evidence, spans);
  for (guint i = spans->len; i-- > 0;)
    n_ambiguous += !g_hash_table_insert (all[i]->kind == QUO_SPAN_SERVER ? servers : others,
                                         all[i]->id, all[i]);
  for (guint i = 0; i < spans->len; i++)
    {
      n_unfinished += all[i]->is_unfinished ? 1 : 0;
      all[i]->parent = find_parent (servers, others, all[i]);
      for (GSList *l = all[i]->link_ids; l != NULL; l = l->next)
        {
          QuoTraceSpan *linked
            = g_hash_table_lookup (g_hash_table_contains (others, l->data) ? others : servers,
                                   l->data);

          n_dangling += linked == NULL;
          if (linked != NULL)
            all[i]->links = g_slist_prepend (all[i]->links, linked);
        }
    }
  if (quo_evidence_has_only_operations (evidence))
    return;
  if (n_unfinished > 0)
    quo_evidence_remark (evidence,
                         _ ("Number of spans without a valid end time: %u. Only their start is "
                            "drawn."),
                         n_unfinished);
  if (n_ambiguous > 0)
    quo_evidence_remark (evidence,
                         _ ("Some spans reuse the ID of a different span (%u in total). A "
                            "reference to a duplicate ID is resolved to the earliest span with "
                            "that ID."),
                         n_ambiguous);
  if (n_dangling > 0)
    quo_evidence_remark (evidence, _ ("Number of links to spans that are not loaded: %u."),
                         n_dangling);
}

/* Gives spans without timestamps one step for each start, event and end. A span contains its
 * children, which follow each other in the order of the file. */
void
quo_spans_number_steps (QuoEvidence *evidence, GPtrArray *spans)
{
  g_autoptr (GHashTable) children
    = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_queue_free);
  QuoTraceSpan *span = NULL;
  QuoTime time = 0;

  for (guint i = 0; i < spans->len; i++)
    {
      QuoTraceSpan *parent = ((QuoTraceSpan *) spans->pdata[i])->parent;

      if (!g_hash_table_contains (children, parent))
        g_hash_table_insert (children, parent, g_queue_new ());
      g_queue_push_tail (g_hash_table_lookup (children, parent), spans->pdata[i]);
    }
  for (;; time += QUO_TICK)
    {
      GQueue *rest = g_hash_table_lookup (children, span);

      if (rest != NULL && rest->length > 0)
        {
          span = g_queue_pop_head (rest);
          span->start = time;
          for (GSList *l = span->events; l != NULL; l = l->next)
            ((QuoSpanEvent *) l->data)->time = time += QUO_TICK;
          continue;
        }
      if (span == NULL)
        break;
      span->end = time;
      span = span->parent;
    }
  evidence->info.step = QUO_TICK;
  quo_evidence_remark (evidence, "%s",
                       _ ("The spans have no timestamps. Spans with the same parent are drawn in "
                          "the order of the file, although they may have overlapped."));
}

static QuoTraceSpan *
new_server_span (QuoTraceSpan *client)
{
  QuoTraceSpan *span = g_new0 (QuoTraceSpan, 1);

  span->record.place = client->record.place;
  span->name = g_strdup (client->name);
  span->details = g_string_new (client->details->str);
  span->recorder = g_rc_box_new0 (QuoRecorder);
  g_strlcpy (span->recorder->service, client->peer, sizeof span->recorder->service);
  span->kind = QUO_SPAN_SERVER;
  span->parent = client;
  span->is_inferred = TRUE;
  /* A call that failed may have had no response, and a producer expects none. */
  span->is_unfinished
    = client->is_failed || client->is_unfinished || client->kind == QUO_SPAN_PRODUCER;
  span->start = client->start;
  span->end = span->is_unfinished ? client->start : client->end;

  return span;
}

/* Adds a server span for each client or producer that names its peer and has no known receiver. */
void
quo_spans_infer_peers (QuoEvidence *evidence, GPtrArray *spans)
{
  guint n = spans->len;

  for (guint i = 0; i < n; i++)
    {
      QuoTraceSpan *span = spans->pdata[i];

      if (span->parent != NULL && (span->kind == QUO_SPAN_CLIENT || quo_span_is_remote (span)))
        g_clear_pointer (&span->parent->peer, g_free);
      for (GSList *l = span->links; l != NULL; l = l->next)
        if (((QuoTraceSpan *) l->data)->kind == QUO_SPAN_PRODUCER)
          g_clear_pointer (&((QuoTraceSpan *) l->data)->peer, g_free);
    }
  for (guint i = 0; i < n; i++)
    if (((QuoTraceSpan *) spans->pdata[i])->peer != NULL)
      g_ptr_array_add (spans, new_server_span (spans->pdata[i]));
  if (spans->len > n)
    quo_evidence_remark (evidence,
                         _ ("Some calls to databases or services have no server span (%u in "
                            "total). These calls are drawn with the client's timestamps."),
                         spans->len - n);
}
