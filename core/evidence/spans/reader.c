/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Spans as JSON: OTLP, also with one document a line as collectors write it, and what
 * Jaeger's query service answers. Unknown members are ignored, as OTLP demands. An outermost
 * object may also be a span in one of the formats of dialects.c.
 */

#include "evidence/spans/spans-private.h"

#include "base/each.h"
#include "base/gettext.h"

#include <string.h>

/* What a span and one of its events take beside their texts, until they are shown. */
#define SPAN_COST  1024
#define EVENT_COST 128
#define RECORDERS_MAX 100000
#define DEPTH_MAX 8
#define FLAT_MEMBERS_MAX 64

typedef struct
{
  QuoEvidence *evidence;
  QuoInput    *input;
  QuoSieve     sieve;
  GHashTable  *recorders; /* of this resource or trace, by Jaeger's processID or "" */
  GHashTable  *traces;    /* QuoTraceSummary, by ID */
  guint        depth;
  guint        n_lists;   /* around the outermost object */
  QuoJson     *flat;      /* the unknown members of the outermost object */
  GPtrArray   *untimed;   /* spans without timestamps, which are shown only if none has any */
  guint        n_untimed; /* the same, including those that did not fit in memory */
  gsize        n_untimed_bytes;
} Reader;

static const char * const kinds[] = {
  "unspecified", "internal", "server", "client", "producer", "consumer", NULL
};

void
quo_span_free (QuoTraceSpan *self)
{
  g_clear_pointer (&self->recorder, g_rc_box_release);
  g_slist_free_full (self->events, g_free);
  g_string_free (self->details, TRUE);
  quo_said_clear (&self->said);
  g_slist_free_full (self->link_ids, g_free);
  g_slist_free (self->links);
  g_free (self->peer);
  g_free (self->client);
  g_free (self->name);
  g_free (self->parent_id);
  g_free (self->trace_id);
  g_free (self->id);
  g_free (self);
}

/* A member by its name in OTLP, or else by that in Jaeger. */
static const QuoJson *
either (const QuoJson *object,
        const char    *otlp,
        const char    *jaeger)
{
  const QuoJson *value = quo_json_get (object, otlp);

  return value != NULL ? value : quo_json_get (object, jaeger);
}

static const char *
text_of (const QuoJson *value)
{
  return quo_json_text (value) != NULL ? quo_json_text (value) : "";
}

/* OTLP wraps each value in an object that names its type. */
static void
append_value (GString       *out,
              const QuoJson *value)
{
  if (value != NULL && quo_json_kind (value) == QUO_JSON_BOOL)
    g_string_append (out, quo_json_truth (value) ? "true" : "false");
  else
    g_string_append (out, text_of (value));
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      if (i > 0)
        g_string_append (out, quo_json_kind (value) == QUO_JSON_ARRAY ? ", " : ": ");
      append_value (out, quo_json_nth (value, i));
    }
}

/* Returns: (transfer full): the value of the nth attribute, on one line unless it is data
 * of an operation, which must compare exactly */
static char *
read_attribute (const QuoJson  *attributes,
                guint           nth,
                const char    **ret_key)
{
  const QuoJson *item = quo_json_nth (attributes, nth);
  gboolean is_map = quo_json_kind (attributes) == QUO_JSON_OBJECT;
  GString *value = g_string_new (NULL);

  *ret_key = is_map ? quo_json_key (attributes, nth) : text_of (quo_json_get (item, "key"));
  append_value (value, is_map ? item : quo_json_get (item, "value"));
  if (g_str_has_prefix (*ret_key, "quorate.") && !g_str_equal (*ret_key, "quorate.client"))
    return g_string_free (value, FALSE);

  return g_strdelimit (g_string_free (value, FALSE), "\n", ' ');
}

static QuoRecorder *
find_recorder (Reader     *self,
               const char *id)
{
  QuoRecorder *recorder = g_hash_table_lookup (self->recorders, id);

  if (recorder != NULL)
    return recorder;
  if (g_hash_table_size (self->recorders) >= RECORDERS_MAX
      || strlen (id) >= sizeof recorder->service)
    quo_input_fail (self->input, self->input->place,
                    _("the processes of this trace do not fit in memory"));
  recorder = g_rc_box_new0 (QuoRecorder);
  g_strlcpy (recorder->service, *id != '\0' ? id : "unknown_service",
             sizeof recorder->service);
  g_hash_table_insert (self->recorders, g_strdup (id), recorder);

  return recorder;
}

static void
fill_recorder (QuoRecorder   *recorder,
               const QuoJson *json)
{
  /* The later one says more about which clock was read. */
  static const char * const host_keys[] = {
    "service.instance.id", "k8s.pod.name", "ip", "host.id", "hostname", "host.name", NULL
  };
  static const char * const instance_keys[] = {
    "process.pid", "container.id", "k8s.pod.name", "service.instance.id", NULL
  };
  const QuoJson *attributes = either (json, "attributes", "tags");
  const char *service = text_of (quo_json_get (json, "serviceName"));
  int best = -1, best_instance = -1;

  if (*service != '\0')
    g_strlcpy (recorder->service, service, sizeof recorder->service);
  for (guint i = 0; i < quo_json_length (attributes); i++)
    {
      const char *key;
      g_autofree char *value = read_attribute (attributes, i, &key);

      if (g_str_equal (key, "service.name"))
        g_strlcpy (recorder->service, value, sizeof recorder->service);
      if (g_str_equal (key, "service.namespace"))
        g_strlcpy (recorder->namespace, value, sizeof recorder->namespace);
      if (quo_word_index (instance_keys, key) > best_instance)
        {
          best_instance = quo_word_index (instance_keys, key);
          g_strlcpy (recorder->instance, value, sizeof recorder->instance);
        }
      if (quo_word_index (host_keys, key) > best)
        {
          best = quo_word_index (host_keys, key);
          g_strlcpy (recorder->host, value, sizeof recorder->host);
        }
    }
  /* A process ID is unique only on its host. */
  if (best_instance == 0)
    {
      g_autofree char *process = g_strdup_printf ("%.100s:%s", recorder->host, recorder->instance);

      g_strlcpy (recorder->instance, process, sizeof recorder->instance);
    }
  else if (best_instance < 0 && best >= 0)
    g_strlcpy (recorder->instance, recorder->host, sizeof recorder->instance);
}

/* OTLP writes 64 bits as a text. @unit is in ns. */
static gboolean
read_time (Reader        *self,
           const QuoJson *object,
           const char    *key,
           gint64         unit,
           gint64        *ret_ns)
{
  const QuoJson *value = quo_json_get (object, key);
  gint64 n = -1;

  if (value == NULL)
    return quo_input_fail (self->input, quo_json_place (object), _("“%s” is missing"), key);
  if (!quo_json_int (value, &n))
    g_ascii_string_to_signed (text_of (value), 10, 0, G_MAXINT64, &n, NULL);
  if (n < 0 || n > QUO_SPAN_TIME_MAX / unit)
    {
      g_autofree char *max = g_strdup_printf ("%" G_GINT64_FORMAT, QUO_SPAN_TIME_MAX / unit);

      return quo_input_fail (self->input, quo_json_place (value),
                             _("expected an integer from 0 to %s"), max);
    }
  *ret_ns = n * unit;

  return TRUE;
}

/* In OTLP, 0 is the default of a time, which may be written or omitted. */
static gboolean
is_unset (const QuoJson *time)
{
  gint64 n;

  return time == NULL || (quo_json_int (time, &n) ? n == 0 : g_str_equal (text_of (time), "0"));
}

/* A run that Quorate exported may really begin at 0. */
static gboolean
is_exported (const QuoJson *span)
{
  const QuoJson *attributes = quo_json_get (span, "attributes");

  for (guint i = 0; i < quo_json_length (attributes); i++)
    if (g_str_equal (text_of (quo_json_get (quo_json_nth (attributes, i), "key")), "quorate.event"))
      return TRUE;

  return FALSE;
}

/* An unfinished span lacks its end or duration. OTLP may also write the end as 0. */
static gboolean
read_times (Reader        *self,
            const QuoJson *json,
            gboolean       is_translated,
            QuoTraceSpan  *span)
{
  gboolean is_otlp = quo_json_get (json, "spanID") == NULL;
  const char *end_key = is_otlp ? "endTimeUnixNano" : "duration";
  const QuoJson *start = either (json, "startTimeUnixNano", "startTime");
  gint64 unit = is_otlp ? 1 : QUO_MICROSECOND;
  gint64 end = -1;

  /* Jaeger always writes the start. */
  span->is_untimed = is_translated
                     ? start == NULL
                     : is_otlp && is_unset (start) && is_unset (quo_json_get (json, end_key))
                       && (start == NULL || !is_exported (json));
  if (span->is_untimed)
    return TRUE;
  if (!read_time (self, json, is_otlp ? "startTimeUnixNano" : "startTime", unit, &span->start)
      || (quo_json_get (json, end_key) != NULL && !read_time (self, json, end_key, unit, &end)))
    return FALSE;
  end += is_otlp ? 0 : span->start;
  span->is_unfinished = end < span->start;
  span->end = CLAMP (end, span->start, QUO_SPAN_TIME_MAX);

  return TRUE;
}

static gboolean
read_event (Reader        *self,
            const QuoJson *json,
            QuoTraceSpan  *span)
{
  const QuoJson *attributes = either (json, "attributes", "fields");
  gboolean is_jaeger = quo_json_get (json, "timestamp") != NULL;
  g_autoptr (GString) text = g_string_new (text_of (quo_json_get (json, "name")));
  QuoSpanEvent *event;

  for (guint i = 0; i < quo_json_length (attributes); i++)
    {
      const char *key;
      g_autofree char *value = read_attribute (attributes, i, &key);

      if (is_jaeger && g_str_equal (key, "event"))
        g_string_prepend (text, value);
      else
        g_string_append_printf (text, " %s=%s", key, value);
    }
  event = g_malloc0 (sizeof *event + text->len + 1);
  g_strlcpy (event->text, g_strchug (text->str), text->len + 1);
  event->time = span->start;
  span->events = g_slist_prepend (span->events, event);
  span->record.n_bytes += EVENT_COST + text->len;

  return (!is_jaeger && is_unset (quo_json_get (json, "timeUnixNano")))
         || read_time (self, json, is_jaeger ? "timestamp" : "timeUnixNano",
                       is_jaeger ? QUO_MICROSECOND : 1, &event->time);
}

/* "3", "3.0", "SPAN_KIND_CLIENT" or "client". */
static QuoSpanKind
kind_of (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);

  for (int i = 0; kinds[i] != NULL; i++)
    if (g_str_has_suffix (lower, kinds[i])
        || (text[0] == '0' + i && g_ascii_strtod (text, NULL) == i))
      return (QuoSpanKind) i;

  return QUO_SPAN_UNSPECIFIED;
}

/* A misspelt attribute would silently change the operation. */
static void
read_annotation (QuoTraceSpan *span,
                 const char   *key,
                 const char   *value)
{
  const char *id = key + strlen ("quorate.");

  quo_said_set (&span->said, id, value);
  if (quo_word_index (quo_said_ids, id) < 0 && !g_str_equal (id, "event")
      && !g_str_equal (id, "client") && span->said.problem == NULL)
    span->said.problem = g_strdup_printf (_("unknown attribute “%.60s”"), key);
}

/* Returns: (transfer full) (nullable): the name of what a client called or a producer sent to */
static char *
find_peer (const QuoJson *attributes)
{
  static const char * const keys[] = {
    "peer.service", "service.peer.name", "db.system", "db.system.name", "db.name",
    "db.namespace", NULL
  };
  g_autofree char *service = NULL;
  g_autofree char *system = NULL;
  g_autofree char *database = NULL;
  char **names[] = { &service, &system, &database };

  for (guint i = 0; i < quo_json_length (attributes); i++)
    {
      const char *key;
      g_autofree char *value = read_attribute (attributes, i, &key);
      int nth = quo_word_index (keys, key);

      if (nth >= 0 && *value != '\0' && *names[nth / 2] == NULL)
        *names[nth / 2] = g_steal_pointer (&value);
    }
  if (service != NULL || system == NULL)
    return g_steal_pointer (&service);

  return database != NULL ? g_strdup_printf ("%s/%s", system, database) : g_strdup (system);
}

static gboolean
has_failed (const QuoJson *json)
{
  const QuoJson *attributes = either (json, "attributes", "tags");
  const char *code = text_of (quo_json_get (quo_json_get (json, "status"), "code"));
  g_autoptr (GString) error = g_string_new (NULL);

  append_value (error, quo_json_get (attributes, "error"));
  for (guint i = 0; i < quo_json_length (attributes) && !g_str_equal (error->str, "true"); i++)
    if (g_str_equal (text_of (quo_json_get (quo_json_nth (attributes, i), "key")), "error"))
      append_value (g_string_truncate (error, 0),
                    quo_json_get (quo_json_nth (attributes, i), "value"));

  return (code[0] == '2' && g_ascii_strtod (code, NULL) == 2)
         || g_str_equal (code, "STATUS_CODE_ERROR") || g_str_equal (error->str, "true");
}

static void
read_attributes (const QuoJson *json,
                 QuoTraceSpan  *span)
{
  const QuoJson *attributes = either (json, "attributes", "tags");
  const QuoJson *status = quo_json_get (json, "status");
  const char *message = text_of (quo_json_get (status, "message"));
  gboolean is_exported = FALSE;

  span->kind = kind_of (text_of (quo_json_get (json, "kind")));
  if (*message != '\0')
    g_string_append_printf (span->details, "status=%s\n", message);
  for (guint i = 0; i < quo_json_length (attributes); i++)
    {
      const char *key;
      g_autofree char *value = read_attribute (attributes, i, &key);
      gsize start = span->details->len;

      g_string_append_printf (span->details, "%s=%s", key, value);
      g_strdelimit (span->details->str + start, "\n", ' ');
      g_string_append_c (span->details, '\n');
      is_exported |= g_str_equal (key, "quorate.event");
      if (g_str_equal (key, "span.kind"))
        span->kind = kind_of (value);
      else if (g_str_equal (key, "quorate.client") && span->client == NULL)
        span->client = g_strdup (value);
      else if (g_str_has_prefix (key, "quorate."))
        read_annotation (span, key, value);
    }
  /* A failed send may not have arrived. In Quorate's own exports, each arrival has a span. */
  if (span->kind == QUO_SPAN_CLIENT
      || (span->kind == QUO_SPAN_PRODUCER && !span->is_failed && !is_exported))
    span->peer = find_peer (attributes);
  for (guint i = QUO_SAID_KEY; i < QUO_N_SAID; i++)
    if (span->said.texts[i] != NULL && span->said.texts[QUO_SAID_OPERATION] == NULL
        && span->said.problem == NULL)
      span->said.problem = g_strdup_printf (_("“%s” is missing"), "quorate.operation");
}

/* Hexadecimal IDs are case-insensitive (OTLP, "JSON Protobuf Encoding"). Tempo writes Base64,
 * which is not. Rust's serde writes a list of bytes. */
static char *
read_id (const QuoJson *json)
{
  const char *text = text_of (json);
  const char *digits = text + (g_str_has_prefix (text, "0x") ? 2 : 0);
  GString *hex = quo_json_length (json) > 0 ? g_string_new (NULL) : NULL;
  gint64 byte;

  for (guint i = 0; i < MIN (quo_json_length (json), 32); i++)
    if (quo_json_int (quo_json_nth (json, i), &byte))
      g_string_append_printf (hex, "%02x", (guint8) byte);
  if (hex != NULL)
    return g_string_free (hex, FALSE);

  return digits[strspn (digits, G_CSET_DIGITS "abcdefABCDEF")] == '\0'
         ? g_ascii_strdown (digits, (gssize) MIN (strlen (digits), 64)) : g_strndup (text, 64);
}

/* Jaeger names the parent in its first CHILD_OF reference. All other references are links. */
static void
read_references (const QuoJson *json,
                 const char    *trace,
                 QuoTraceSpan  *span)
{
  const QuoJson *links = either (json, "links", "references");
  g_autofree char *parent = read_id (either (json, "parentSpanId", "parentSpanID"));

  if (*parent != '\0')
    span->parent_id = g_strconcat (trace, "/", parent, NULL);
  for (guint i = 0; i < quo_json_length (links); i++)
    {
      const QuoJson *link = quo_json_nth (links, i);
      g_autofree char *other = read_id (either (link, "traceId", "traceID"));
      g_autofree char *id = read_id (either (link, "spanId", "spanID"));
      g_autofree char *both = g_strconcat (*other != '\0' ? other : trace, "/", id, NULL);

      if (span->parent_id == NULL
          && g_str_equal (text_of (quo_json_get (link, "refType")), "CHILD_OF"))
        span->parent_id = g_steal_pointer (&both);
      else if (g_strcmp0 (both, span->parent_id) != 0)
        span->link_ids = g_slist_prepend (span->link_ids, g_steal_pointer (&both));
      span->record.n_bytes += 2 * EVENT_COST;
    }
  span->link_ids = g_slist_reverse (span->link_ids);
}

/* Counts @span in the summary of its trace, which is added only if @may_add. */
static void
summarize (Reader       *self,
           QuoTraceSpan *span,
           gboolean      may_add)
{
  span->trace = g_hash_table_lookup (self->traces, span->trace_id);
  if (span->trace == NULL && may_add)
    span->trace = quo_spans_add_trace (self->evidence, self->traces, span->trace_id);
  if (span->trace != NULL)
    quo_trace_summary_count (span->trace, span);
}

/* Each trace is a section. Without a choice all are shown together. */
static gboolean
is_chosen (Reader             *self,
           const QuoTraceSpan *span)
{
  guint section = self->evidence->info.options.section;

  return section == 0 || (span->trace != NULL && span->trace->section == section);
}

/* Takes @span. The order of the file says too little about that of operations. */
static gboolean
set_aside (Reader       *self,
           QuoTraceSpan *span)
{
  g_autoptr (QuoTraceSpan) owned = span;

  if (span->record.is_operation)
    return quo_input_fail (self->input, span->record.place, _("malformed operation: %s"),
                           _("the span has no timestamps"));
  self->n_untimed++;
  self->n_untimed_bytes += span->record.n_bytes;
  if (self->n_untimed_bytes <= self->evidence->info.options.n_bytes_max)
    g_ptr_array_add (self->untimed, g_steal_pointer (&owned));

  return TRUE;
}

static gboolean
add_span (Reader        *self,
          const QuoJson *json,
          gboolean       is_translated)
{
  g_autoptr (QuoTraceSpan) span = g_new0 (QuoTraceSpan, 1);
  g_autofree char *trace = read_id (either (json, "traceId", "traceID"));
  g_autofree char *id = read_id (either (json, "spanId", "spanID"));
  const QuoJson *events = either (json, "events", "logs");
  const QuoJson *process = quo_json_get (json, "process");

  span->details = g_string_new (NULL);
  if (json == NULL || !read_times (self, json, is_translated, span))
    return FALSE;
  if (either (json, "spanId", "spanID") == NULL)
    return quo_input_fail (self->input, quo_json_place (json), _("“%s” is missing"), "spanId");
  span->record = (QuoRecord) { span->start, SPAN_COST, quo_json_place (json) };
  span->name = g_strdup (text_of (either (json, "name", "operationName")));
  span->trace_id = g_strdup (trace);
  span->is_failed = has_failed (json);
  read_references (json, trace, span);
  summarize (self, span, self->evidence->info.sections->len < QUO_SECTIONS_MAX);
  if (!is_chosen (self, span)
      || (!span->is_untimed && !quo_sieve_wants (&self->sieve, span->start)))
    return TRUE;

  /* Spans with an empty ID, as in the examples of OTLP's file exporter, are all distinct. */
  span->id = *id != '\0' ? g_strconcat (trace, "/", id, NULL)
                         : g_strdup_printf ("%" G_GUINT64_FORMAT,
                                            self->evidence->info.n_records + self->n_untimed);
  span->recorder = quo_json_length (process) > 0
    ? g_rc_box_new0 (QuoRecorder)
    : g_rc_box_acquire (find_recorder (self, text_of (quo_json_get (json, "processID"))));
  fill_recorder (span->recorder, process);
  read_attributes (json, span);
  g_string_append_printf (span->details, "trace=%s\nspan=%.64s", trace, id);
  for (guint i = quo_json_length (events); i-- > 0;)
    if (!read_event (self, quo_json_nth (events, i), span))
      return FALSE;
  span->record.n_bytes += 2 * (span->details->len + strlen (span->name));
  span->record.is_operation = span->said.texts[QUO_SAID_OPERATION] != NULL;
  if (span->said.problem != NULL)
    return quo_input_fail (self->input, span->record.place, _("malformed operation: %s"),
                           span->said.problem);
  if (span->is_untimed)
    return set_aside (self, g_steal_pointer (&span));

  return quo_sieve_add (&self->sieve, &g_steal_pointer (&span)->record);
}

/* Protobuf's JSON printers can keep the field names of the .proto file. Returns a span, an event,
 * a link or a list of these with the names of OTLP. */
static QuoJson *
to_camel_case (const QuoJson *json)
{
  gboolean is_object = quo_json_kind (json) == QUO_JSON_OBJECT;
  QuoJson *copy;

  if (quo_json_length (json) == 0)
    return quo_json_ref (json);
  copy = is_object ? quo_json_new_object () : quo_json_new_array ();
  quo_json_set_place (copy, quo_json_place (json));
  for (guint i = 0; !is_object && i < quo_json_length (json); i++)
    quo_json_append (copy, to_camel_case (quo_json_nth (json, i)));
  for (guint i = 0; is_object && i < quo_json_length (json); i++)
    {
      g_autoptr (GString) key = g_string_new (NULL);
      const QuoJson *value = quo_json_nth (json, i);

      for (const char *p = quo_json_key (json, i); *p != '\0'; p++)
        g_string_append_c (key, *p == '_' && p[1] != '\0' ? g_ascii_toupper (*++p) : *p);
      quo_json_append_member (copy, key->str, quo_json_key_place (json, i),
                              g_str_equal (key->str, "attributes") ? quo_json_ref (value)
                                                                   : to_camel_case (value));
    }

  return copy;
}

static gboolean
on_span (const char *key,
         gpointer    user_data)
{
  Reader *self = user_data;
  g_autoptr (QuoJson) json = quo_input_value (self->input);
  g_autoptr (QuoJson) renamed = quo_json_get (json, "span_id") != NULL ? to_camel_case (json) : NULL;

  return add_span (self, renamed != NULL ? renamed : json, FALSE);
}

static gboolean
on_recorder (const char *id,
             gpointer    user_data)
{
  Reader *self = user_data;
  g_autoptr (QuoJson) json = quo_input_value (self->input);

  fill_recorder (find_recorder (self, id), json);

  return json != NULL;
}

static gboolean on_member (const char *key,
                           gpointer    user_data);

static gboolean
on_object (const char *key,
           gpointer    user_data)
{
  Reader *self = user_data;
  gboolean is_read;

  if (self->depth == DEPTH_MAX)
    return quo_input_pass (self->input);
  self->depth++;
  is_read = quo_input_each (self->input, "{}", on_member, self);
  self->depth--;

  return is_read;
}

/* A resource of OTLP or a trace of Jaeger: each has recorders of its own. */
static gboolean
on_batch (const char *key,
          gpointer    user_data)
{
  g_hash_table_remove_all (((Reader *) user_data)->recorders);

  return on_object (key, user_data);
}

static gboolean
on_member (const char *key,
           gpointer    user_data)
{
  static const struct
  {
    const char  *key;
    const char  *brackets;
    QuoInputFunc func;
  } lists[] = {
    { "resourceSpans", "[]", on_batch },
    { "resource_spans", "[]", on_batch },
    { "batches", "[]", on_batch },
    { "data", "[]", on_batch },
    { "scopeSpans", "[]", on_object },
    { "instrumentationLibrarySpans", "[]", on_object },
    { "scope_spans", "[]", on_object },
    { "instrumentation_library_spans", "[]", on_object },
    { "spans", "[]", on_span },
    { "processes", "{}", on_recorder },
  };
  Reader *self = user_data;
  QuoJson *value;

  if (g_str_equal (key, "data") && quo_input_peek (self->input) == '{')
    return on_object (key, self);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (g_str_equal (key, lists[i].key))
      return quo_input_each (self->input, lists[i].brackets, lists[i].func, self);
  if (g_str_equal (key, "resource"))
    return on_recorder ("", self);
  if (g_str_equal (key, "result") || g_str_equal (key, "trace"))
    return on_object (key, self);
  if (self->depth > 1 || quo_json_length (self->flat) >= FLAT_MEMBERS_MAX)
    return quo_input_pass (self->input);
  value = quo_input_value (self->input);
  if (value != NULL)
    quo_json_append_member (self->flat, key, QUO_NOWHERE, value);

  return value != NULL;
}

/* An outermost object, or a list of them. Zipkin's query service returns a list of lists. */
static gboolean
on_document (const char *key,
             gpointer    user_data)
{
  Reader *self = user_data;
  g_autoptr (QuoJson) flat = quo_json_new_object ();
  g_autoptr (QuoJson) span = NULL;

  if (quo_input_peek (self->input) == '[' && self->n_lists < 2)
    {
      gboolean is_read;

      self->n_lists++;
      is_read = quo_input_each (self->input, "[]", on_document, self);
      self->n_lists--;
      return is_read;
    }
  quo_json_set_place (flat, self->input->place);
  self->flat = flat;
  if (!on_batch (NULL, self))
    return FALSE;
  span = quo_span_translate (self->input, flat);
  if (span == NULL || self->input->error != NULL)
    return self->input->error == NULL;

  return add_span (self, span, TRUE);
}

/* A collector that is stopped, or is still writing, leaves an incomplete last line. */
static gboolean
forgive_last_line (Reader *self,
                   guint   line)
{
  QuoInput *input = self->input;

  if (!input->is_cut || input->error->domain != QUO_HISTORY_ERROR
      || self->evidence->info.n_records == 0 || quo_input_need (input, 1) > 0
      || input->place.line - line > (input->place.column == 1 ? 1u : 0u))
    return FALSE;
  g_clear_error (&input->error);
  self->evidence->variants.doubt = QUO_DOUBT_TRUNCATED;
  quo_evidence_remark (self->evidence, _("Warning: the last line (line %u) is truncated, so "
                                         "spans may be missing."), line);
  self->evidence->doubt_remark
    = self->evidence->info.remarks->pdata[self->evidence->info.remarks->len - 1];

  return TRUE;
}

gboolean
quo_spans_read (QuoEvidence *evidence)
{
  g_autoptr (GPtrArray) spans = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_span_free);
  g_autoptr (GHashTable) recorders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                                            g_rc_box_release);
  g_autoptr (GHashTable) traces = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) untimed = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_span_free);
  Reader reader = { evidence, evidence->input, { evidence, spans }, recorders, traces,
                    .untimed = untimed };

  while (quo_input_peek (reader.input) != EOF)
    {
      guint line = reader.input->place.line;

      if (!on_document (NULL, &reader) && !forgive_last_line (&reader, line))
        return FALSE;
    }
  if (evidence->info.n_records == 0)
    {
      evidence->info.n_records = untimed->len;
      reader.n_untimed -= untimed->len;
      g_ptr_array_extend_and_steal (spans, g_steal_pointer (&untimed));
    }
  /* Beyond the last section, only the spans that are kept have a summary, which bounds memory. */
  quo_each_pointer (QuoTraceSpan, span, spans)
    if (span->trace == NULL)
      summarize (&reader, span, TRUE);
  if (reader.n_untimed > 0)
    quo_evidence_remark (evidence, _("Number of spans skipped because they have no timestamp: "
                                     "%u."), reader.n_untimed);

  return quo_evidence_has_section (evidence, evidence->info.sections->len)
         && quo_sieve_close (&reader.sieve) && quo_spans_add (evidence, spans);
}
