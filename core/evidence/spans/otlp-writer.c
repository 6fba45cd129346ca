/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A run as OTLP in JSON. Each participant is a service and each event a span, whose
 * parent is its cause. A message is a producer's span that lasts while it travels, and a
 * consumer's span where it arrives. Every operation and every timer begins a trace.
 */

#include "evidence/spans/spans-private.h"

#include "trace/text/describe.h"

#include <json-glib/json-glib.h>

typedef struct
{
  QuoTrace   *trace;
  QuoHistory *history;
  gint64      epoch;
  char       *digest; /* keeps the traces of different runs apart */
  guint32    *root;   /* by event: the first of its trace */
  GString    *out;
} Writer;

static void
put_text (GString    *out,
          const char *text)
{
  g_autoptr (JsonNode) node = json_node_init_string (json_node_alloc (), text);
  g_autofree char *quoted = json_to_string (node, FALSE);

  g_string_append (out, quoted);
}

/* Begins an item of an array. */
static void
put_comma (GString *out)
{
  if (out->str[out->len - 1] != '[')
    g_string_append_c (out, ',');
}

static void
put_attribute (GString    *out,
               const char *prefix,
               const char *key,
               const char *value)
{
  put_comma (out);
  g_string_append_printf (out, "{\"key\":\"%s%s\",\"value\":{\"stringValue\":", prefix, key);
  put_text (out, value);
  g_string_append (out, "}}");
}

static void
put_fields (Writer         *self,
            const QuoEvent *event)
{
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (self->trace),
                                                        event->what);
  char buffer[32];

  put_attribute (self->out, "message.", "kind", spec->id);
  put_attribute (self->out, "peer.", "service",
                 quo_trace_label (self->trace, event->to, buffer));
  for (guint i = 0; i < event->n_values; i++)
    {
      g_autoptr (GString) value = g_string_new (NULL);

      quo_describe_value (self->trace, &spec->fields[i], event->values[i], value);
      put_attribute (self->out, "message.field.", spec->fields[i].id, value->str);
    }
}

static void
put_operation (Writer         *self,
               const QuoEvent *call)
{
  g_auto (QuoSaid) said = { 0 };

  quo_said_read (&said, self->trace, self->history, call->index);
  if (call->peer != QUO_NO_EVENT)
    quo_said_read (&said, self->trace, self->history, call->peer);
  else
    quo_said_set (&said, "status", "unknown");
  for (guint i = 0; i < QUO_N_SAID; i++)
    if (said.texts[i] != NULL)
      put_attribute (self->out, "quorate.", quo_said_ids[i], said.texts[i]);
  if (said.has_empty_result)
    put_attribute (self->out, "quorate.", quo_said_ids[QUO_SAID_RESULT], "");
}

/* @end is what ends the span: an arrival, a return, or its own event. */
static void
put_status (Writer  *self,
            guint32  end)
{
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (self->trace, end, &event);
  if (event.kind != QUO_EVENT_LOSE && event.kind != QUO_EVENT_VIOLATION
      && event.kind != QUO_EVENT_CRASH
      && (event.kind != QUO_EVENT_RETURN || event.what == QUO_STATUS_OK))
    return;
  quo_describe_event (self->trace, &event, text);
  g_string_append (self->out, ",\"status\":{\"code\":2,\"message\":");
  put_text (self->out, text->str);
  g_string_append_c (self->out, '}');
}

static void
put_span (Writer  *self,
          guint32  index)
{
  g_autoptr (GString) name = g_string_new (NULL);
  GString *out = self->out;
  QuoSpanKind kind;
  QuoEvent event;
  guint32 end;

  quo_trace_read (self->trace, index, &event);
  kind = event.kind == QUO_EVENT_SEND ? QUO_SPAN_PRODUCER
         : event.kind == QUO_EVENT_DELIVER ? QUO_SPAN_CONSUMER : QUO_SPAN_INTERNAL;
  end = event.peer != QUO_NO_EVENT ? event.peer : index;
  if (kind == QUO_SPAN_CONSUMER)
    quo_describe_message (self->trace, &event, name);
  else
    quo_describe_event (self->trace, &event, name);

  put_comma (out);
  g_string_append_printf (out, "\n{\"traceId\":\"%.24s%08x\",\"spanId\":\"%016x\",",
                          self->digest, self->root[index] + 1, index + 1);
  if (self->root[index] != index)
    g_string_append_printf (out, "\"parentSpanId\":\"%016x\",", event.cause + 1);
  g_string_append (out, "\"name\":");
  put_text (out, name->str);
  g_string_append_printf (out, ",\"kind\":%d,\"startTimeUnixNano\":\"%" G_GINT64_FORMAT
                          "\",\"endTimeUnixNano\":\"%" G_GINT64_FORMAT "\",\"attributes\":[",
                          kind, self->epoch + event.time,
                          self->epoch + quo_trace_time (self->trace, end));
  put_attribute (out, "quorate.", "event", quo_event_kind_id (event.kind));
  if (kind != QUO_SPAN_INTERNAL)
    put_fields (self, &event);
  if (event.kind == QUO_EVENT_INVOKE)
    put_operation (self, &event);
  g_string_append_c (out, ']');
  put_status (self, end);
  g_string_append_c (out, '}');
}

/* A loss and a return end a span. An action shows by what it does. */
static gboolean
has_span (QuoTrace *trace,
          guint32   event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);

  return kind != QUO_EVENT_LOSE && kind != QUO_EVENT_RETURN && kind != QUO_EVENT_ACTION;
}

static guint32 *
find_roots (QuoTrace *trace)
{
  guint32 *root = g_new (guint32, quo_trace_length (trace));

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      guint32 cause = quo_trace_cause (trace, i);
      /* A client that tries again is still at the same operation. */
      gboolean is_timer = kind == QUO_EVENT_TIMEOUT
                          && quo_trace_node (trace, i) < quo_trace_n_nodes (trace);
      gboolean is_root = cause == QUO_NO_EVENT || is_timer || kind == QUO_EVENT_INVOKE
                         || !has_span (trace, cause)
                         || (kind != QUO_EVENT_DELIVER
                             && quo_trace_node (trace, cause) != quo_trace_node (trace, i));

      root[i] = is_root ? i : root[cause];
    }

  return root;
}

static void
begin_service (Writer *self,
               guint   participant)
{
  char buffer[32];

  put_comma (self->out);
  g_string_append (self->out, "\n{\"resource\":{\"attributes\":[");
  put_attribute (self->out, "service.", "name",
                 participant != G_MAXUINT ? quo_trace_label (self->trace, participant, buffer)
                                          : "(cluster)");
  put_attribute (self->out, "service.", "namespace", quo_trace_declaration (self->trace)->id);
  /* All times come from one clock. Jaeger would take services for hosts with skewed
   * clocks, unless they have the same address. */
  put_attribute (self->out, "host.", "name", "simulation");
  put_attribute (self->out, "", "ip", "127.0.0.1");
  g_string_append (self->out, "]},\"scopeSpans\":[{\"scope\":{\"name\":\"Quorate\"},"
                              "\"spans\":[");
}

static int
compare_participants (gconstpointer a,
                      gconstpointer b,
                      gpointer      trace)
{
  guint one = quo_trace_node (trace, *(const guint32 *) a);
  guint other = quo_trace_node (trace, *(const guint32 *) b);

  return (one > other) - (one < other);
}

/**
 * quo_evidence_write_otlp:
 * @trace: what happened
 * @history: of @trace
 * @epoch_ns: when the run is said to have begun, since 1970; from 0 to 2^62
 * @error: a %QUO_BASE_ERROR_RANGE when the run is too large
 *
 * Source: OpenTelemetry Protocol 1.0, "JSON Protobuf Encoding".
 *
 * Returns: (transfer full) (nullable): the body of a request to /v1/traces
 */
char *
quo_evidence_write_otlp (QuoTrace    *trace,
                         QuoHistory  *history,
                         gint64       epoch_ns,
                         GError     **error)
{
  g_autoptr (GArray) order = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autofree char *of_run = quo_trace_digest (trace);
  g_autofree char *dated = g_strdup_printf ("%s %" G_GINT64_FORMAT, of_run, epoch_ns);
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, dated, -1);
  g_autofree guint32 *root = find_roots (trace);
  Writer writer = { trace, history, epoch_ns, digest, root,
                    g_string_new ("{\"resourceSpans\":[") };

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (has_span (trace, i))
      g_array_append_val (order, i);
  g_array_sort_with_data (order, compare_participants, trace);
  for (guint i = 0; i < order->len && writer.out->len <= QUO_WRITTEN_BYTES_MAX; i++)
    {
      const guint32 *event = &g_array_index (order, guint32, i);

      if (i == 0 || compare_participants (event - 1, event, trace) != 0)
        begin_service (&writer, quo_trace_node (trace, *event));
      put_span (&writer, *event);
      if (i + 1 == order->len || compare_participants (event, event + 1, trace) != 0)
        g_string_append (writer.out, "]}]}");
    }
  g_string_append (writer.out, "]}\n");

  return quo_evidence_written (writer.out, error);
}
