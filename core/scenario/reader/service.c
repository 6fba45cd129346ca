/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What clients do without an answer, and what they share with others. */

#include "scenario/reader/reader-private.h"

#include "base/gettext.h"

#define RETRY_FACTOR 2.0
#define RETRY_MOST   (10 * QUO_SECOND)

/* Reads "services" and "capacity". */
gboolean
quo_reader_services (QuoReader *reader)
{
  QuoSimConfig *config = reader->config;
  const QuoJson *services = quo_json_get (reader->scenario->root, "services");
  const QuoJson *capacity = quo_json_get (reader->scenario->root, "capacity");

  config->n_services = quo_json_length (services);
  config->services = g_new0 (QuoServiceConfig, MAX (1, config->n_services));
  for (guint i = 0; i < config->n_services; i++)
    {
      const QuoJson *service = quo_json_nth (services, i);
      const QuoJson *breaker = quo_json_get (service, "breaker");

      config->services[i] = (QuoServiceConfig) {
        .n_in_flight_max = (guint) quo_reader_int (service, "in-flight", 0),
        .n_failures_max = (guint) quo_reader_int (breaker, "failures", 0),
        .open_time = quo_json_get_time (breaker, "open", 0),
      };
    }
  config->capacity.n_waiting_max = (guint) quo_reader_int (capacity, "waiting", 0);

  return quo_reader_latency (reader, capacity, "request", &config->capacity.request);
}

static gboolean
read_service (QuoReader       *reader,
              const QuoJson   *value,
              QuoClientConfig *client)
{
  const QuoJson *services = quo_json_get (reader->scenario->root, "services");
  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  if (value == NULL)
    return TRUE;

  for (guint i = 0; i < quo_json_length (services); i++)
    {
      if (g_str_equal (quo_json_key (services, i), quo_json_text (value)))
        {
          client->service = i + 1;
          return TRUE;
        }
      g_ptr_array_add (known, (char *) quo_json_key (services, i));
    }

  return quo_reader_fail_name (reader, value, quo_json_text (value),
                               /* Translators: completes “… is not …”, after an unknown service
                                * name. */
                               _("one of the “services”"), known);
}

/* Reads what a client does when it gets no answer. The services must be known. */
gboolean
quo_reader_patience (QuoReader       *reader,
                     const QuoJson   *value,
                     QuoClientConfig *client)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  const QuoJson *retry = quo_json_get (value, "retry");

  client->retry_wait = quo_json_get_time (retry, "wait", 0);
  client->retry_factor = quo_reader_number (retry, "factor", RETRY_FACTOR);
  client->retry_wait_max = quo_json_get_time (retry, "at-most", RETRY_MOST);
  client->has_jitter = quo_reader_bool (retry, "jitter", TRUE);
  client->hedge_after = quo_json_get_time (value, "hedge", 0);
  client->has_floor = quo_reader_bool (value, "floor", FALSE);
  if (client->has_floor && quo_declaration_position (declaration) < 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN,
                            quo_json_get (value, "floor"),
                            _("session tokens require a total order of writes, which "
                              "%s does not provide"), declaration->id);

  return read_service (reader, quo_json_get (value, "service"), client);
}
