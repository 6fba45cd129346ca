/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/style/version-tints.h"

#include "cards/values.h"
#include "diagram/shared/style/origin.h"
#include "diagram/shared/style/palette.h"

#include <string.h>

/* So many of a key's latest tints are avoided, which always leaves a free one. */
#define RECENT_MAX (QUO_N_TINTS - 1)

struct _QuoVersionTints
{
  QuoRun *run;
  QuoWriterTintFunc writer_tint;
  gpointer data;
  QuoUpdates *updates;
  QuoCards *cards;       /* NULL until the first update */
  GHashTable *by_update; /* a QuoUpdate of @updates to its tint */
  GHashTable *by_item;   /* the result of name_item() to a tint */
  GHashTable *recent;    /* a key to a GByteArray of its latest tints, the oldest first */
};

/* Returns NULL unless the protocol of @run spreads the versions of a store. */
QuoVersionTints *
quo_version_tints_new (QuoRun *run, QuoWriterTintFunc writer_tint, gpointer data)
{
  QuoUpdates *updates = quo_updates_new (quo_run_trace (run));

  if (updates == NULL || !updates->has_store)
    {
      g_clear_pointer (&updates, quo_updates_free);
      return NULL;
    }

  QuoVersionTints *self = g_new (QuoVersionTints, 1);

  *self = (QuoVersionTints){
    .run = run,
    .writer_tint = writer_tint,
    .data = data,
    .updates = updates,
    .by_update = g_hash_table_new (NULL, NULL),
    .by_item = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .recent = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_byte_array_unref),
  };
  return self;
}

void
quo_version_tints_free (QuoVersionTints *self)
{
  quo_updates_free (self->updates);
  quo_cards_free (self->cards);
  g_hash_table_unref (self->by_update);
  g_hash_table_unref (self->by_item);
  g_hash_table_unref (self->recent);
  g_free (self);
}

static char *
name_item (const QuoCardItem *item)
{
  return g_strdup_printf ("%d %u %s%s", item->origin, (guint) strlen (item->key), item->key,
                          item->value);
}

/* Takes @wanted, unless it is neutral or a recent version of the key has it. A neutral one becomes
 * the tint of the origin first. */
static guint8
take_tint (QuoVersionTints *self, const QuoUpdate *update, guint wanted)
{
  static const guint8 spares[QUO_N_TINTS] = { 2, 1, 4, 7, 9, 3, 10, 5, 6, 8 };
  QuoTrace *trace = self->updates->trace;
  GByteArray *recent = g_hash_table_lookup (self->recent, GUINT_TO_POINTER (update->key));
  guint8 tint = (guint8) wanted;

  if (recent == NULL)
    {
      recent = g_byte_array_sized_new (RECENT_MAX + 1);
      g_hash_table_insert (self->recent, GUINT_TO_POINTER (update->key), recent);
    }
  if (tint == QUO_TINT_NEUTRAL)
    tint = (guint8) quo_origin_tint (trace, quo_trace_node (trace, update->event));
  for (guint i = 0; memchr (recent->data, tint, recent->len) != NULL; i++)
    {
      g_assert (i < G_N_ELEMENTS (spares));
      tint = spares[i];
    }
  g_byte_array_append (recent, &tint, 1);
  if (recent->len > RECENT_MAX)
    g_byte_array_remove_index (recent, 0);
  return tint;
}

/* Versions that other views cannot tell apart share a tint. A deletion has no item. */
static guint
choose_tint (QuoVersionTints *self, const QuoUpdate *update)
{
  QuoItems items;

  if (self->cards == NULL)
    self->cards = quo_cards_new (self->run);
  quo_cards_row_values (self->cards, self->updates->field, update->key, update->columns, &items);
  if (items.n == 0)
    return take_tint (self, update, QUO_TINT_NEUTRAL);

  char *name = name_item (&items.at[0]);
  guint tint = GPOINTER_TO_UINT (g_hash_table_lookup (self->by_item, name));

  if (tint == QUO_TINT_NEUTRAL)
    tint = take_tint (self, update, self->writer_tint (self->data, &items.at[0]));
  g_hash_table_insert (self->by_item, name, GUINT_TO_POINTER (tint));
  return tint;
}

/* Reads what has been added to the trace. */
static void
extend (QuoVersionTints *self)
{
  const GPtrArray *all = self->updates->all;

  quo_updates_extend (self->updates);
  for (guint i = g_hash_table_size (self->by_update); i < all->len; i++)
    g_hash_table_insert (self->by_update, all->pdata[i],
                         GUINT_TO_POINTER (choose_tint (self, all->pdata[i])));
}

/* @update may belong to any QuoUpdates of the run. Its tint is never neutral. */
guint
quo_version_tints_of_update (QuoVersionTints *self, const QuoUpdate *update)
{
  extend (self);

  const QuoUpdate *own = g_hash_table_lookup (self->updates->set, update);

  g_assert (own != NULL);
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->by_update, own));
}

/* Returns a neutral tint if no node has stored @item. */
guint
quo_version_tints_of_item (QuoVersionTints *self, const QuoCardItem *item)
{
  g_autofree char *name = name_item (item);

  extend (self);
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->by_item, name));
}
