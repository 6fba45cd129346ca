/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial rows. The key of a row defaults to its name, and its replica to the
 * first node that has it. The short form {"x": 5} gives x the value, amount or element 5. */

#include "protocol/replicated-register/replicated-private.h"

#include "contract/initial-disk.h"

/* Replica ids are made of the node and its life, and must fit into 31 bits. */
#define LIFE_MAX 999

/* Returns the value of a row in the short form, or 0. */
static gint64
complete_key (QuoInitialDisk *disk, QuoInitial *row)
{
  const QuoColumn *columns = disk->config->declaration->fields[row->field].columns;
  gint64 first = row->columns[0];
  gboolean is_short = TRUE;

  for (guint i = 1; i < QUO_MAX_COLUMNS; i++)
    is_short &= row->columns[i] == (columns[i].type == QUO_TYPE_NODE ? QUO_NO_NODE : 0);
  if (is_short || first == 0)
    row->columns[0] = row->key;

  return is_short ? first : 0;
}

static gboolean
complete_replica (QuoInitialDisk *disk, gint64 *replica, gint64 life, guint holder)
{
  if (*replica == QUO_NO_NODE)
    *replica = holder;

  return *replica < disk->config->n_nodes && life >= 0 && life <= LIFE_MAX;
}

/* The three readers return the life of the row's replica, or -1 if the row is invalid. */
static gint64
read_register (QuoInitialDisk *disk, QuoInitial *row, guint holder)
{
  RegistersRow *entry = (gpointer) row->columns;
  gint64 value = complete_key (disk, row);

  if (value != 0)
    entry->value = value;
  if (entry->time == 0 && entry->counter == 0)
    entry->counter = 1;
  if (!complete_replica (disk, &entry->writer, entry->life, holder) || entry->time < 0
      || entry->counter < 0 || entry->counter > G_MAXINT32)
    return -1;

  QuoInitialState state = {
    .key = quo_initial_text (disk, entry->key),
    .op = QUO_OP_WRITE,
    .value = quo_initial_text (disk, entry->value),
    .version = { entry->time, quo_map_pair (entry->counter,
                                            entry->writer + entry->life * disk->config->n_nodes) },
  };

  quo_initial_report (disk, &state);

  return entry->life;
}

static gint64
read_count (QuoInitialDisk *disk, QuoInitial *row, guint holder)
{
  CountsRow *entry = (gpointer) row->columns;
  gint64 amount = complete_key (disk, row);

  if (amount != 0)
    {
      if (!g_ascii_string_to_signed (quo_initial_text (disk, amount), 10, -G_MAXINT64, G_MAXINT64,
                                     &amount, NULL))
        return -1;
      entry->up = MAX (amount, 0);
      entry->down = MAX (-amount, 0);
    }
  if (!complete_replica (disk, &entry->replica, entry->life, holder) || entry->up < 0
      || entry->down < 0)
    return -1;

  for (guint is_down = 0; is_down < 2; is_down++)
    {
      g_autofree char *share
        = g_strdup_printf ("%u %u %u", (guint) entry->replica, (guint) entry->life, is_down);
      QuoInitialState state = {
        .key = quo_initial_text (disk, entry->key),
        .op = is_down ? QUO_OP_REMOVE : QUO_OP_ADD,
        .value = share,
        .version = { is_down ? entry->down : entry->up },
      };

      quo_initial_report (disk, &state);
    }

  return entry->life;
}

static gint64
read_dot (QuoInitialDisk *disk, QuoInitial *row, guint holder)
{
  const QuoReplicatedOptions *options = disk->config->options;
  DotsRow *entry = (gpointer) row->columns;
  gint64 value = complete_key (disk, row);

  if (value != 0)
    entry->value = value;
  /* The number of the row's name is unique, and the same at all nodes. */
  if (entry->number == 0)
    entry->number = row->key;
  if (!complete_replica (disk, &entry->replica, entry->life, holder) || entry->number < 1
      || entry->number > G_MAXINT32)
    return -1;
  if (entry->mark != QUO_REPLICATED_VALUE && entry->mark != QUO_REPLICATED_REMOVAL)
    return entry->life;
  if (entry->value == 0
      || (entry->mark == QUO_REPLICATED_REMOVAL && options->type != QUO_REPLICATED_RW_SET))
    return -1;

  QuoInitialState state = {
    .key = quo_initial_text (disk, entry->key),
    .op = entry->mark == QUO_REPLICATED_VALUE ? QUO_OP_ADD : QUO_OP_REMOVE,
    .value = quo_initial_text (disk, entry->value),
    .is_tentative = entry->mark == QUO_REPLICATED_REMOVAL,
  };

  /* Siblings after the first are concurrent writes. */
  if (options->type == QUO_REPLICATED_MV)
    {
      state.op = QUO_OP_WRITE;
      state.is_tentative = quo_initial_latest (disk, state.key)[0] != '\0';
    }
  quo_initial_report (disk, &state);

  return entry->life;
}

static const struct
{
  guint field;
  gint64 (*read) (QuoInitialDisk *disk, QuoInitial *row, guint holder);
} forms[] = {
  [QUO_REPLICATED_REGISTER] = { FIELD_REGISTERS, read_register },
  [QUO_REPLICATED_COUNTS] = { FIELD_COUNTS, read_count },
  [QUO_REPLICATED_DOTS] = { FIELD_DOTS, read_dot },
};

void
quo_replicated_read_initial (QuoInitialDisk *disk)
{
  QuoReplicatedForm form = quo_replicated_form (disk->config->options);
  gint64 given = quo_initial_scalar (disk, FIELD_LIFE);
  gint64 last_life = CLAMP (given, 0, LIFE_MAX);

  for (guint i = 0; i < G_N_ELEMENTS (forms); i++)
    quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, forms[i].field))
      {
        gint64 life
          = i == form ? forms[i].read (disk, row, quo_initial_first_holder (disk, row)) : -1;

        if (life < 0)
          quo_initial_drop (disk, row,
                            i == form ? _ ("the row is not a valid update of this data type")
                                      : _ ("the data type selected by the option “type” does "
                                           "not use this field"));
        last_life = MAX (last_life, life);
      }
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_DONE))
    if (row->key < disk->config->n_nodes)
      quo_initial_warn (disk, row, _ ("the row does not specify a client operation"));

  /* Every node begins a new life, so that it reuses no dot that another node has. */
  if (given != last_life)
    {
      quo_initial_warn_field (disk, FIELD_LIFE, QUO_INITIAL_REPLACED);
      quo_initial_add (disk, &(QuoInitial){ disk->node, FIELD_LIFE, 0, { last_life } });
    }
}
