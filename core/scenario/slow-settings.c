/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every scenario has latencies, and without them almost any race would disappear. So they count only
 * if a round trip can outlast a timeout. A limit on throughput always counts, because the delay of its
 * queue depends on the load.
 */

#include "scenario/slow-settings.h"

#include "base/gettext.h"
#include "contract/meaning.h"
#include "json/members.h"

#define SLOW_QUANTILE 0.99
#define TIME_DIGITS   4

typedef struct
{
  const QuoJson *root;
  const QuoSimConfig *config;
  GArray *settings; /* QuoSlowSetting */
} SlowScan;

/* Returns a duration that few samples exceed, or 0 if @times is NULL. */
QuoTime
quo_slow_time (const QuoDistribution *times)
{
  return times != NULL ? quo_distribution_quantile (times, SLOW_QUANTILE) : 0;
}

/* Returns the quo_slow_time() of the slowest kind of disk write. */
QuoTime
quo_sim_config_slowest_write (const QuoSimConfig *config)
{
  const QuoDiskConfig *disk = &config->disk;
  QuoTime slowest = quo_slow_time (disk->sync);

  for (guint i = 0; disk->writes != NULL && config->declaration->writes[i].id != NULL; i++)
    slowest = MAX (slowest, quo_slow_time (disk->writes[i]));
  return slowest;
}

static QuoTime
find_slowest_message (const QuoSimConfig *config)
{
  const QuoNetworkConfig *network = &config->network;
  guint n_kinds = network->kinds != NULL ? quo_declaration_n_messages (config->declaration) : 0;
  QuoTime slowest = quo_slow_time (network->base.latency);

  for (guint i = 0; i < n_kinds; i++)
    slowest = MAX (slowest, quo_slow_time (network->kinds[i]));
  for (guint i = 0; i < network->n_regions * network->n_regions; i++)
    slowest = MAX (slowest, quo_slow_time (network->region_latency[i]));
  return slowest + MAX (network->base.extra, 0);
}

/* A range begins with its lower end, so both types of option are read alike. */
G_STATIC_ASSERT (offsetof (QuoTimeRange, low) == 0);

static QuoTime
find_shortest_timeout (const QuoSimConfig *config)
{
  const char *main_timeout = quo_semantics_of (config->declaration)->timeout;
  QuoTime shortest = QUO_TIME_NEVER;

  for (const QuoOptionSpec *option = config->declaration->options;
       option != NULL && option->id != NULL; option++)
    {
      gboolean is_time = option->type == QUO_OPTION_DURATION || option->type == QUO_OPTION_RANGE;
      gboolean is_timeout
        = g_str_has_suffix (option->id, "timeout") || g_strcmp0 (option->id, main_timeout) == 0;

      if (is_time && is_timeout)
        shortest = MIN (shortest, G_STRUCT_MEMBER (QuoTime, config->options, option->offset));
    }
  for (guint i = 0; i < config->n_clients; i++)
    shortest = MIN (shortest, config->clients[i].timeout);
  return shortest;
}

static gboolean
can_outlast_timeout (const QuoSimConfig *config)
{
  double one_way = (double) find_slowest_message (config)
                   + (double) quo_sim_config_slowest_write (config)
                   + (double) quo_slow_time (config->network.client_latency);

  return 2 * one_way >= (double) find_shortest_timeout (config);
}

static gboolean
is_set (const SlowScan *self, const char *path)
{
  g_auto (GStrv) steps = g_strsplit (path, ".", -1);
  const QuoJson *json = self->root;

  for (guint i = 0; steps[i] != NULL; i++)
    json = quo_json_get (json, steps[i]);
  return json != NULL;
}

G_GNUC_PRINTF (3, 4)
static void
add (SlowScan *self, const char *path, const char *format, ...)
{
  va_list args;

  if (!is_set (self, path))
    return;
  va_start (args, format);

  QuoSlowSetting setting = { g_strdup (path), g_strdup_vprintf (format, args) };

  va_end (args);
  g_array_append_val (self->settings, setting);
}

/* Returns NULL unless @times can exceed @usual, which would apply without them. */
static char *
describe_times (const QuoDistribution *times, QuoTime usual)
{
  if (quo_slow_time (times) <= usual)
    return NULL;

  g_autofree char *mean = quo_time_format_short (quo_distribution_mean (times), TIME_DIGITS);

  if (quo_distribution_mean (times) == quo_slow_time (times))
    return g_steal_pointer (&mean);
  /* Translators: a duration, as in “A message takes 80 ms on average”. */
  return g_strdup_printf (_ ("%s on average"), mean);
}

static void
add_disk (SlowScan *self)
{
  const QuoDiskConfig *disk = &self->config->disk;
  const QuoWriteSpec *writes = self->config->declaration->writes;
  g_autofree char *sync = describe_times (disk->sync, 0);

  if (sync != NULL)
    add (self, "disk.sync", _ ("A forced disk write takes %s"), sync);
  for (guint i = 0; disk->writes != NULL && writes[i].id != NULL; i++)
    {
      g_autofree char *path = g_strconcat ("disk.writes.", writes[i].id, NULL);
      g_autofree char *time = describe_times (disk->writes[i], 0);

      if (time != NULL)
        add (self, path, _ ("The disk write “%s” takes %s"), writes[i].id, time);
    }
}

static void
add_latencies (SlowScan *self)
{
  const QuoNetworkConfig *network = &self->config->network;
  g_autofree char *latency = describe_times (network->base.latency, QUO_LATENCY_DEFAULT);
  g_autofree char *local = describe_times (network->client_latency, QUO_CLIENT_LATENCY_DEFAULT);
  g_autofree char *extra = quo_time_format_short (MAX (network->base.extra, 0), TIME_DIGITS);

  if (latency != NULL)
    add (self, "network.latency", _ ("The network has a latency of %s"), latency);
  if (network->base.extra > 0)
    add (self, "network.extra", _ ("The network adds %s to its latency"), extra);
  if (local != NULL)
    add (self, "network.client-latency", _ ("A message between a client and its node takes %s"),
         local);
}

static void
add_message_kinds (SlowScan *self)
{
  const QuoNetworkConfig *network = &self->config->network;
  guint n = network->kinds != NULL ? quo_declaration_n_messages (self->config->declaration) : 0;

  for (guint i = 0; i < n; i++)
    {
      const char *id = self->config->declaration->messages[i].id;
      g_autofree char *path = g_strconcat ("network.messages.", id, NULL);
      g_autofree char *time = describe_times (network->kinds[i], QUO_LATENCY_DEFAULT);

      if (time != NULL)
        add (self, path, _ ("The message “%s” has a latency of %s"), id, time);
    }
}

static void
add_regions (SlowScan *self)
{
  const QuoNetworkConfig *network = &self->config->network;
  const QuoJson *regions
    = quo_json_get (quo_json_get (quo_json_get (self->root, "network"), "topology"), "regions");
  guint n = network->n_regions;

  for (guint i = 0; i < n * n; i++)
    {
      const char *from = quo_json_key (regions, i / n), *to = quo_json_key (regions, i % n);
      g_autofree char *path = g_strjoin (".", "network.topology.regions", from, to, NULL);
      g_autofree char *time = describe_times (network->region_latency[i], QUO_LATENCY_DEFAULT);

      if (time != NULL)
        /* Translators: two regions, and a duration. */
        add (self, path, _ ("The latency from %s to %s is %s"), from, to, time);
    }
}

static void
add_limits (SlowScan *self)
{
  double bandwidth = self->config->network.base.bandwidth;
  g_autofree char *request = describe_times (self->config->capacity.request, 0);

  if (bandwidth > 0)
    add (self, "network.bandwidth", _ ("The bandwidth is %'.10g bytes per second"), bandwidth);
  if (request != NULL)
    add (self, "capacity", _ ("A node processes one request at a time, which takes %s"), request);
}

static void
clear_setting (gpointer data)
{
  QuoSlowSetting *self = data;

  g_free (self->path);
  g_free (self->text);
}

/**
 * quo_scenario_list_slow_settings:
 * @config: that of a run of @self
 *
 * Returns: (transfer full) (element-type QuoSlowSetting): those that @self sets, apart from the
 *   settings of single links
 */
GArray *
quo_scenario_list_slow_settings (QuoScenario *self, const QuoSimConfig *config)
{
  SlowScan scan
    = { quo_scenario_json (self), config, g_array_new (FALSE, FALSE, sizeof (QuoSlowSetting)) };

  g_array_set_clear_func (scan.settings, clear_setting);
  if (can_outlast_timeout (config))
    {
      add_disk (&scan);
      add_latencies (&scan);
      add_message_kinds (&scan);
      add_regions (&scan);
    }
  add_limits (&scan);
  return scan.settings;
}
