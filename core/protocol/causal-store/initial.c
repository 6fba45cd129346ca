/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial versions, and the rows that refer to them. */

#include "protocol/causal-store/causal-private.h"

#include "contract/initial-disk.h"

#define NO_VERSION _ ("the row does not specify a valid version")

typedef struct
{
  QuoInitialDisk *disk;
  QuoCausal layout; /* only the data centres */
  QuoMap versions;  /* version -> QuoInitial */
  QuoMap newest;    /* key -> version */
} Check;

/* An own version that is not everywhere yet is replicated like any other write. */
static void
add_to_outbox (Check *self, const VersionsRow *entry)
{
  const QuoCausal *layout = &self->layout;

  for (guint centre = 0; centre < layout->n_centres; centre++)
    {
      guint to = quo_causal_place_of (layout, centre, quo_initial_text (self->disk, entry->key));
      QuoInitial parcel = { layout->index,
                            FIELD_OUTBOX,
                            entry->counter * layout->n_centres + centre,
                            { entry->counter, to, layout->sent[to] } };

      layout->sent[to] = entry->counter;
      quo_initial_add (self->disk,
                       &(QuoInitial){ layout->index, FIELD_STREAMS, to, { entry->counter } });
      if (to != layout->index)
        quo_initial_add (self->disk, &parcel);
    }
}

/* The counter defaults to the row number, and the origin to the first node with the row. */
static void
read_version (Check *self, QuoInitial *row)
{
  QuoInitialDisk *disk = self->disk;
  VersionsRow *entry = (gpointer) row->columns;
  gboolean is_everywhere = quo_initial_n_copies (disk, row) >= self->layout.n_centres;

  if (entry->node == QUO_NO_NODE)
    entry->node = quo_initial_first_holder (disk, row);
  if (entry->counter == 0)
    entry->counter = row->key;
  if (entry->key == 0 || !quo_causal_is_valid (&self->layout, entry->counter, entry->node))
    {
      quo_initial_drop (disk, row, entry->key == 0 ? QUO_INITIAL_NO_KEY : NO_VERSION);
      return;
    }

  QuoCausalVersion version = quo_causal_version (entry->counter, entry->node);

  if (quo_map_contains (&self->versions, version))
    {
      quo_initial_drop (disk, row, _ ("another row has the same version"));
      return;
    }
  quo_map_insert (&self->versions, version, row);
  if (quo_causal_place_of (&self->layout, quo_causal_centre (&self->layout),
                           quo_initial_text (disk, entry->key))
      != disk->node)
    {
      quo_initial_warn (disk, row, _ ("the node is not a replica of this key"));
      return;
    }

  if (!entry->overwritten)
    quo_map_set (&self->newest, entry->key, MAX (version, quo_map_get (&self->newest, entry->key)));
  if (!is_everywhere && entry->node == disk->node
      && quo_initial_rows (disk, FIELD_OUTBOX)->len == 0)
    add_to_outbox (self, entry);
}

static gboolean
has_version (const Check *self, gint64 counter, gint64 origin)
{
  return quo_causal_is_valid (&self->layout, counter, origin)
         && quo_map_contains (&self->versions, quo_causal_version (counter, origin));
}

static void
report_version (Check *self, const QuoInitial *row)
{
  const QuoCausalOptions *options = self->disk->config->options;
  const VersionsRow *entry = (gconstpointer) row->columns;

  if (!has_version (self, entry->counter, entry->node) || entry->overwritten)
    return;

  QuoCausalVersion version = quo_causal_version (entry->counter, entry->node);
  gboolean is_older = version != quo_map_get (&self->newest, entry->key);

  if (!is_older || options->mode == MODE_COPS_CD)
    quo_initial_report_write (self->disk, entry->key, entry->value, version, is_older);
}

static gboolean
is_valid_reference (const Check *self, const QuoInitial *row)
{
  const QuoCausal *layout = &self->layout;
  const DependenciesRow *dependency = (gconstpointer) row->columns;
  const OutboxRow *parcel = (gconstpointer) row->columns;
  const ContextsRow *context = (gconstpointer) row->columns;
  const BehindRow *behind = (gconstpointer) row->columns;

  switch (row->field)
    {
    case FIELD_DEPENDENCIES:
      return has_version (self, dependency->counter, dependency->node)
             && quo_causal_is_valid (layout, dependency->key_counter, dependency->key_node);
    case FIELD_OUTBOX:
      return has_version (self, parcel->counter, layout->index)
             && quo_causal_is_valid (layout, parcel->counter, parcel->to)
             && layout->centre_of[parcel->to] != quo_causal_centre (layout);
    case FIELD_CONTEXTS:
      return context->client >= layout->n_nodes
             && quo_causal_is_valid (layout, context->counter, context->node);
    case FIELD_BEHIND:
      return quo_initial_rows (self->disk, FIELD_CONTEXTS)->len > 0 && behind->context < row->key
             && quo_causal_is_valid (layout, behind->counter, behind->node);
    case FIELD_WRITERS:
      return row->key >= layout->n_nodes
             && quo_causal_is_valid (layout, ((const WritersRow *) row->columns)->counter,
                                     layout->index);
    default:
      return row->columns[0] == 0 || quo_causal_is_valid (layout, row->columns[0], row->key);
    }
}

void
quo_causal_read_initial (QuoInitialDisk *disk)
{
  static const guint references[]
    = { FIELD_DEPENDENCIES, FIELD_OUTBOX,  FIELD_CONTEXTS, FIELD_BEHIND,
        FIELD_WRITERS,      FIELD_STREAMS, FIELD_APPLIED,  FIELD_STABLE };
  const QuoNetworkConfig *network = &disk->config->network;
  guint n_nodes = disk->config->n_nodes;
  g_autofree guint *regions = network->n_regions > 0
                                ? g_memdup2 (network->region_of, n_nodes * sizeof (guint))
                                : g_new0 (guint, n_nodes);
  Check check = { .disk = disk, .layout = { .index = disk->node, .n_nodes = n_nodes } };

  check.layout.sent = g_new0 (gint64, n_nodes);
  quo_causal_form_centres (&check.layout, regions);
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_VERSIONS))
    read_version (&check, row);
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_VERSIONS))
    report_version (&check, row);
  for (guint i = 0; i < G_N_ELEMENTS (references); i++)
    quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, references[i]))
      if (!is_valid_reference (&check, row))
        quo_initial_drop (disk, row,
                          _ ("the row does not specify a valid version, node or "
                             "client"));
  quo_initial_check_range (disk, FIELD_CLOCK, 0, QUO_CAUSAL_COUNTER_MAX);
  if (!quo_initial_scalar (disk, FIELD_MEMBER))
    quo_initial_warn_field (disk, FIELD_MEMBER, QUO_INITIAL_REPLACED);

  quo_causal_clear (&check.layout);
  quo_map_clear (&check.versions);
  quo_map_clear (&check.newest);
}
