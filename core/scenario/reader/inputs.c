/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Hashes the effective inputs of a run, so that units, explicit defaults and other spellings do
 * not matter. Limits are omitted: they stop a run but do not change it.
 *
 * Saved files contain this hash, so it is computed from values, never from memory layout. A
 * setting that is added later must contribute only when it differs from its default.
 */

#include "scenario/reader/reader-private.h"

#include "base/distribution-private.h"
#include "base/each.h"
#include "base/random.h"
#include "contract/option.h"

#include <string.h>

/* Hashes a sequence of integers. */
#define HASH(...)                               \
  hash_values ((const gint64[]){ __VA_ARGS__ }, \
               sizeof ((const gint64[]){ __VA_ARGS__ }) / sizeof (gint64))

static gint64
hash_values (const gint64 *values, gsize n)
{
  guint64 hash = n;

  for (gsize i = 0; i < n; i++)
    hash = quo_mix64 (hash) + (guint64) values[i];

  return (gint64) quo_mix64 (hash);
}

/* Returns the IEEE 754 encoding, with -0 as 0. */
static gint64
bits (double number)
{
  union
  {
    double number;
    gint64 bits;
  } value = { number + 0.0 };

  return value.bits;
}

static gint64
hash_text (const char *text)
{
  return (gint64) quo_hash_string (text);
}

static gint64
hash_indices (const GArray *indices)
{
  gint64 hash = 0;

  quo_each (const guint, index, indices)
    hash = HASH (hash, *index);

  return hash;
}

static gint64
hash_distribution (const QuoDistribution *d)
{
  if (d == NULL)
    return 0;

  gint64 hash = HASH (d->kind, d->a, d->b, bits (d->shape));

  for (guint i = 0; i < d->n; i++)
    hash = d->kind == QUO_DISTRIBUTION_EMPIRICAL
             ? HASH (hash, bits (d->points[i].quantile), d->points[i].time)
             : HASH (hash, bits (d->weights[i]), hash_distribution (d->parts[i]));

  return hash;
}

static gint64
option_value (const QuoOptionSpec *spec, gconstpointer options)
{
  gconstpointer value = (const char *) options + spec->offset;
  const QuoTimeRange *range = value;

  switch (spec->type)
    {
    case QUO_OPTION_BOOL:
    case QUO_OPTION_ENUM:
    case QUO_OPTION_NODE:
      return *(const int *) value;
    case QUO_OPTION_NUMBER:
      return bits (*(const double *) value);
    case QUO_OPTION_RANGE:
      return HASH (range->low, range->high);
    case QUO_OPTION_INT:
    case QUO_OPTION_DURATION:
    case QUO_OPTION_NAME:
    default:
      return *(const gint64 *) value;
    }
}

/* Hashes the @options, which may be NULL, that differ from @base. */
static gint64
hash_options (const QuoOptionSpec *specs, gconstpointer options, gconstpointer base)
{
  gint64 hash = 0;

  for (guint i = 0; options != NULL && specs != NULL && specs[i].id != NULL; i++)
    if (option_value (&specs[i], options) != option_value (&specs[i], base))
      hash ^= HASH (hash_text (specs[i].id), option_value (&specs[i], options));

  return hash;
}

/* A list of numbered names hashes like the rule that generates it. */
static gint64
hash_labels (const QuoSimConfig *config)
{
  if (config->labels == NULL)
    return hash_text (config->prefix);

  gsize n_prefix = MAX (strlen (config->labels[0]), 1) - 1;
  gboolean is_numbered = TRUE;
  gint64 hash = 0;

  for (guint i = 0; i < config->n_nodes; i++)
    {
      const char *label = config->labels[i];

      hash = HASH (hash, hash_text (label));
      is_numbered = is_numbered && strncmp (label, config->labels[0], n_prefix) == 0
                    && g_ascii_string_to_unsigned (label + n_prefix, 10, i + 1, i + 1, NULL, NULL);
    }

  return is_numbered ? (gint64) quo_hash_bytes (config->labels[0], n_prefix) : hash;
}

static gint64
hash_nodes (const QuoSimConfig *config)
{
  const QuoWriteSpec *writes = config->declaration->writes;
  gint64 hash = HASH (config->n_nodes, hash_labels (config), hash_distribution (config->disk.sync),
                      hash_distribution (config->capacity.request), config->capacity.n_waiting_max);

  for (guint i = 0; config->nodes != NULL && i < config->n_nodes; i++)
    if (config->nodes[i].clock_offset != 0 || bits (config->nodes[i].clock_drift) != 0)
      hash = HASH (hash, i, config->nodes[i].clock_offset, bits (config->nodes[i].clock_drift));
  for (guint i = 0; config->disk.writes != NULL && writes[i].id != NULL; i++)
    if (config->disk.writes[i] != NULL)
      hash = HASH (hash, hash_text (writes[i].id), hash_distribution (config->disk.writes[i]));

  return hash;
}

static gint64
hash_link (const QuoLinkConfig *link)
{
  return HASH (hash_distribution (link->latency), bits (link->loss), bits (link->duplicate),
               bits (link->bandwidth), link->is_fifo, link->extra);
}

static gint64
hash_network (const QuoSimConfig *config)
{
  const QuoNetworkConfig *network = &config->network;
  guint n_kinds = network->kinds != NULL ? quo_declaration_n_messages (config->declaration) : 0;
  gint64 hash = HASH (hash_link (&network->base), hash_distribution (network->client_latency));

  quo_each (const QuoLinkOverride, other, network->overrides)
    hash = HASH (hash, other->from, other->to, hash_link (&other->link));
  for (guint i = 0; i < network->n_regions * network->n_regions; i++)
    hash = HASH (hash, hash_distribution (network->region_latency[i]));
  for (guint i = 0; network->region_of != NULL && i < config->n_nodes + config->n_clients; i++)
    hash = HASH (hash, network->region_of[i]);
  for (guint i = 0; i < n_kinds; i++)
    if (network->kinds[i] != NULL)
      hash = HASH (hash, i, hash_distribution (network->kinds[i]));

  return hash;
}

/* Leaves @hash unchanged without a route or level, so that saved hashes stay valid. */
static gint64
hash_routing (gint64 hash, gboolean is_read, const GArray *route, guint level)
{
  quo_each (const QuoSelector, selector, route)
    hash = HASH (hash, is_read, selector->kind, selector->index);

  return level != 0 ? HASH (hash, is_read, level) : hash;
}

static gint64
hash_client (const QuoClientConfig *c)
{
  gint64 workload = HASH (bits (c->rate), hash_distribution (c->think), bits (c->reads), c->n_keys,
                          bits (c->skew), bits (c->fresh), c->is_regular, c->start, c->stop,
                          (gint64) c->n_ops_max);
  gint64 retries = HASH (c->timeout, c->n_tries_max, c->is_staying, c->retry_wait,
                         bits (c->retry_factor), c->retry_wait_max, c->has_jitter, c->hedge_after);

  for (guint i = 0; i < QUO_N_OPS; i++)
    if (c->mix[i] > 0)
      workload = HASH (workload, i, bits (c->mix[i]));
  if (c->increments > 0)
    workload = HASH (workload, c->increment, bits (c->increments));
  retries = hash_routing (retries, TRUE, c->read_route, c->read_level);
  retries = hash_routing (retries, FALSE, c->write_route, c->write_level);

  return HASH (workload, retries, c->home, c->is_operator, c->is_roaming, hash_indices (c->roamed),
               c->fallback, c->falls_back_on_failure, c->fallback_after, c->ignores_session,
               c->has_floor, c->service);
}

/* The result does not depend on the order of the table. */
static gint64
hash_key_names (GHashTable *names)
{
  GHashTableIter iter;
  gpointer key = NULL, name = NULL;
  gint64 hash = 0;

  g_hash_table_iter_init (&iter, names);
  while (g_hash_table_iter_next (&iter, &key, &name))
    hash ^= HASH (hash_text (key), hash_text (name));

  return hash;
}

static gint64
hash_clients (const QuoSimConfig *config)
{
  gint64 hash = 0;

  for (guint i = 0; i < config->n_clients; i++)
    hash = HASH (hash, hash_text (config->client_labels[i]), hash_client (&config->clients[i]));
  for (guint i = 0; i < config->n_services; i++)
    hash = HASH (hash, config->services[i].n_in_flight_max, config->services[i].n_failures_max,
                 config->services[i].open_time);
  if (config->key_names != NULL)
    hash = HASH (hash, hash_key_names (config->key_names));

  return hash;
}

/* An action's random draws derive from its spelling, which therefore counts if it draws. */
static gint64
hash_selector (const QuoAction *action, const QuoSelector *selector)
{
  return HASH (selector->kind,
               selector->kind == QUO_SELECT_RANDOM ? (gint64) action->draw_key : selector->index);
}

static gint64
hash_action (const QuoSimConfig *config, const QuoAction *a)
{
  gint64 when = HASH (hash_distribution (a->at), a->every, a->repeat_until, a->lasts,
                      a->at->kind != QUO_DISTRIBUTION_CONSTANT ? (gint64) a->draw_key : 0);
  gint64 target = HASH (hash_selector (a, &a->node), hash_selector (a, &a->from),
                        hash_selector (a, &a->to), a->is_one_way, a->has_node, a->client,
                        a->match.kind, a->match.from, a->match.to, a->match.nth);

  for (guint i = 0; a->groups != NULL && i < a->groups->len; i++)
    {
      const GArray *group = g_array_index (a->groups, GArray *, i);

      quo_each (const QuoSelector, member, group)
        target = HASH (target, i, hash_selector (a, member));
    }
  if (a->level != 0)
    target = HASH (target, a->level);
  if (a->increment != QUO_INCREMENT_NONE)
    target = HASH (target, a->increment, a->args[0]);

  return HASH (a->kind, when, target, a->duration, bits (a->number), hash_link (&a->link), a->op,
               a->key, a->value, a->expected, a->what, hash_values (a->args, QUO_MAX_COLUMNS),
               hash_options (config->declaration->options, a->options, config->options));
}

static gint64
hash_schedule (const QuoSimConfig *config)
{
  gint64 hash = HASH (config->until, config->ending, config->ending_wait);

  quo_each (const QuoAction, action, config->actions)
    if (!action->is_off)
      hash = HASH (hash, hash_action (config, action));
  quo_each (const QuoChaos, c, config->chaos)
    hash = HASH (hash, c->kind, bits (c->rate), c->from, c->to, hash_distribution (c->lasts),
                 bits (c->amount), hash_indices (c->nodes), c->max_down);

  return hash;
}

/* Loading does not generate the links, so their rule is hashed. The default gives 0. */
gint64
quo_reader_hash_topology (const QuoTopology *topology)
{
  if (topology->kind == QUO_TOPOLOGY_COMPLETE)
    return 0;

  return HASH (topology->kind, topology->degree, topology->centre, topology->width,
               topology->is_wrapped, bits (topology->p), hash_indices (topology->links));
}

/* @reader has read a whole scenario. */
guint64
quo_reader_hash_inputs (const QuoReader *reader)
{
  const QuoSimConfig *config = reader->config;
  g_autofree gpointer defaults = quo_options_new (config->declaration, config->names);
  gint64 hash
    = HASH (hash_text (config->declaration->id), (gint64) config->seed, (gint64) config->faults,
            hash_options (config->declaration->options, config->options, defaults),
            hash_nodes (config), hash_network (config), reader->topology_hash,
            hash_clients (config), hash_schedule (config), reader->scenario->lag_threshold);

  quo_each (const QuoInitial, row, config->initial)
    hash = HASH (hash, row->node, hash_text (config->declaration->fields[row->field].id), row->key,
                 hash_values (row->columns, QUO_MAX_COLUMNS));
  /* Keys and values appear above as indices into this table. */
  for (guint32 i = 1; i < reader->n_input_names; i++)
    hash = HASH (hash, hash_text (quo_names_get (config->names, i)));

  return (guint64) hash;
}
