/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Translates spans that stand alone into the members of OTLP and Jaeger: those of Zipkin's
 * API v2, and those that the console exporters of OpenTelemetry for Python and Go print.
 */

#include "evidence/spans/spans-private.h"

#include "base/gettext.h"
#include "json/members.h"

static const QuoJson *
get (const QuoJson *object, const char *key)
{
  const QuoJson *value = quo_json_get (object, key);

  return value != NULL && quo_json_kind (value) != QUO_JSON_NULL ? value : NULL;
}

static void
put (QuoJson *object, const char *key, const QuoJson *value)
{
  if (value != NULL)
    quo_json_add (object, key, quo_json_ref (value));
}

/* Returns: (transfer none): @child */
static QuoJson *
add_child (QuoJson *parent, const char *key, QuoJson *child)
{
  if (key != NULL)
    quo_json_add (parent, key, child);
  else
    quo_json_append (parent, child);

  return child;
}

static void
translate_zipkin (const QuoJson *json, QuoJson *span)
{
  const QuoJson *endpoint = get (json, "localEndpoint");
  const QuoJson *tags = get (json, "tags");
  const QuoJson *annotations = get (json, "annotations");
  QuoJson *process = add_child (span, "process", quo_json_new_object ());
  QuoJson *attributes = add_child (span, "tags", quo_json_new_object ());
  QuoJson *logs = add_child (span, "logs", quo_json_new_array ());
  const char *service = quo_json_text (get (endpoint, "serviceName"));

  put (span, "traceID", get (json, "traceId"));
  put (span, "spanID", get (json, "id"));
  put (span, "parentSpanID", get (json, "parentId"));
  put (span, "name", get (json, "name"));
  put (span, "kind", get (json, "kind"));
  put (span, "startTime", get (json, "timestamp"));
  put (span, "duration", get (json, "duration"));
  quo_json_add_text (process, "serviceName",
                     service != NULL && *service != '\0' ? service : "unknown_service");
  put (add_child (process, "tags", quo_json_new_object ()), "ip",
       get (endpoint, get (endpoint, "ipv4") != NULL ? "ipv4" : "ipv6"));
  for (guint i = 0; i < quo_json_length (tags) && quo_json_kind (tags) == QUO_JSON_OBJECT; i++)
    put (attributes, quo_json_key (tags, i), quo_json_nth (tags, i));
  if (get (tags, "peer.service") == NULL)
    put (attributes, "peer.service", get (get (json, "remoteEndpoint"), "serviceName"));
  /* The tag marks a failure, whatever its value. */
  if (get (tags, "error") != NULL)
    quo_json_add_text (add_child (span, "status", quo_json_new_object ()), "code", "2");
  for (guint i = 0; i < quo_json_length (annotations); i++)
    {
      QuoJson *log = add_child (logs, NULL, quo_json_new_object ());

      put (log, "name", get (quo_json_nth (annotations, i), "value"));
      put (log, "timestamp", get (quo_json_nth (annotations, i), "timestamp"));
    }
}

static void
put_date (QuoInput *input, QuoJson *object, const char *key, const QuoJson *date)
{
  gint64 time = quo_json_text (date) != NULL ? quo_parse_date (quo_json_text (date)) : -1;

  /* With WithoutTimestamps, stdouttrace writes Go's zero time. */
  if (quo_json_text (date) != NULL && g_str_has_prefix (quo_json_text (date), "0001-01-01"))
    return;
  if (time >= 0)
    quo_json_add (object, key, quo_json_new_int (time));
  else if (date != NULL)
    quo_input_fail (input, quo_json_place (date), _ ("expected a date such as %s"),
                    "2024-01-31T12:00:00.000000Z");
}

static void
put_context (QuoJson *object, const QuoJson *json)
{
  put (object, "traceId", get (get (json, "context"), "trace_id"));
  put (object, "spanId", get (get (json, "context"), "span_id"));
}

static void
translate_console (QuoInput *input, const QuoJson *json, QuoJson *span)
{
  const QuoJson *events = get (json, "events");
  const QuoJson *links = get (json, "links");
  QuoJson *new_events = add_child (span, "events", quo_json_new_array ());
  QuoJson *new_links = add_child (span, "links", quo_json_new_array ());
  QuoJson *status = add_child (span, "status", quo_json_new_object ());

  put_context (span, json);
  put (span, "parentSpanId", get (json, "parent_id"));
  put (span, "name", get (json, "name"));
  put (span, "kind", get (json, "kind"));
  put (span, "attributes", get (json, "attributes"));
  put_date (input, span, "startTimeUnixNano", get (json, "start_time"));
  put_date (input, span, "endTimeUnixNano", get (json, "end_time"));
  put (status, "message", get (get (json, "status"), "description"));
  if (g_strcmp0 (quo_json_text (get (get (json, "status"), "status_code")), "ERROR") == 0)
    quo_json_add_text (status, "code", "2");
  for (guint i = 0; i < quo_json_length (events); i++)
    {
      QuoJson *event = add_child (new_events, NULL, quo_json_new_object ());

      put (event, "name", get (quo_json_nth (events, i), "name"));
      put (event, "attributes", get (quo_json_nth (events, i), "attributes"));
      put_date (input, event, "timeUnixNano", get (quo_json_nth (events, i), "timestamp"));
    }
  for (guint i = 0; i < quo_json_length (links); i++)
    put_context (add_child (new_links, NULL, quo_json_new_object ()), quo_json_nth (links, i));
}

static void
put_go_attributes (QuoJson *object, const QuoJson *attributes)
{
  QuoJson *list = add_child (object, "attributes", quo_json_new_array ());

  for (guint i = 0; i < quo_json_length (attributes); i++)
    {
      QuoJson *pair = add_child (list, NULL, quo_json_new_object ());

      put (pair, "key", get (quo_json_nth (attributes, i), "Key"));
      put (pair, "value", get (get (quo_json_nth (attributes, i), "Value"), "Value"));
    }
}

static void
put_go_context (QuoJson *object, const QuoJson *json)
{
  put (object, "traceId", get (get (json, "SpanContext"), "TraceID"));
  put (object, "spanId", get (get (json, "SpanContext"), "SpanID"));
}

/* The package stdouttrace numbers span kinds as OTLP does. The parent ID of a root is zero,
 * which no span has. */
static void
translate_go (QuoInput *input, const QuoJson *json, QuoJson *span)
{
  const QuoJson *events = get (json, "Events");
  const QuoJson *links = get (json, "Links");
  QuoJson *new_events = add_child (span, "events", quo_json_new_array ());
  QuoJson *new_links = add_child (span, "links", quo_json_new_array ());
  QuoJson *status = add_child (span, "status", quo_json_new_object ());

  put_go_context (span, json);
  put (span, "parentSpanId", get (get (json, "Parent"), "SpanID"));
  put (span, "name", get (json, "Name"));
  put (span, "kind", get (json, "SpanKind"));
  put_go_attributes (span, get (json, "Attributes"));
  put_go_attributes (add_child (span, "process", quo_json_new_object ()), get (json, "Resource"));
  put_date (input, span, "startTimeUnixNano", get (json, "StartTime"));
  put_date (input, span, "endTimeUnixNano", get (json, "EndTime"));
  put (status, "message", get (get (json, "Status"), "Description"));
  if (g_strcmp0 (quo_json_text (get (get (json, "Status"), "Code")), "Error") == 0)
    quo_json_add_text (status, "code", "2");
  for (guint i = 0; i < quo_json_length (events); i++)
    {
      QuoJson *event = add_child (new_events, NULL, quo_json_new_object ());

      put (event, "name", get (quo_json_nth (events, i), "Name"));
      put_go_attributes (event, get (quo_json_nth (events, i), "Attributes"));
      put_date (input, event, "timeUnixNano", get (quo_json_nth (events, i), "Time"));
    }
  for (guint i = 0; i < quo_json_length (links); i++)
    put_go_context (add_child (new_links, NULL, quo_json_new_object ()), quo_json_nth (links, i));
}

static gboolean
is_zipkin_v1 (const QuoJson *json)
{
  const QuoJson *annotations = get (json, "annotations");

  for (guint i = 0; i < quo_json_length (annotations); i++)
    if (get (quo_json_nth (annotations, i), "endpoint") != NULL)
      return TRUE;

  return get (json, "binaryAnnotations") != NULL;
}

/* Returns: (transfer full) (nullable): NULL if @json is not a span. @input may have an error. */
QuoJson *
quo_span_translate (QuoInput *input, const QuoJson *json)
{
  g_autoptr (QuoJson) span = quo_json_new_object ();

  quo_json_set_place (span, quo_json_place (json));
  if (is_zipkin_v1 (json))
    quo_input_fail (input, quo_json_place (json),
                    _ ("this is a Zipkin v1 span; export the trace with API v2 instead"));
  else if (get (json, "traceId") != NULL && get (json, "id") != NULL)
    translate_zipkin (json, span);
  else if (get (get (json, "context"), "span_id") != NULL)
    translate_console (input, json, span);
  else if (get (get (json, "SpanContext"), "SpanID") != NULL)
    translate_go (input, json, span);
  else
    return NULL;

  return g_steal_pointer (&span);
}
