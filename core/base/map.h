/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A hash map from 64-bit keys to 64-bit numbers or to pointers.
 *
 * Zeroed memory is an empty map, so a map can be a member of a struct and needs no
 * constructor. Any number but G_MININT64 can be a key.
 */

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoMapSlot QuoMapSlot;

typedef struct
{
  QuoMapSlot *slots;
  guint       n_slots;
  guint       len;     /* the number of keys; the only member that callers read */
} QuoMap;

gint64  *quo_map_find       (const QuoMap   *self,
                             gint64          key);
gboolean quo_map_contains   (const QuoMap   *self,
                             gint64          key);
gint64   quo_map_get        (const QuoMap   *self,
                             gint64          key);
gboolean quo_map_set        (QuoMap         *self,
                             gint64          key,
                             gint64          value);
gboolean quo_map_remove     (QuoMap         *self,
                             gint64          key);
gboolean quo_map_next       (const QuoMap   *self,
                             guint          *position,
                             gint64         *ret_key,
                             gint64         *ret_value);
gsize    quo_map_bytes      (const QuoMap   *self);
void     quo_map_clear      (QuoMap         *self);

/* These are for maps whose values are pointers. */
gpointer quo_map_lookup     (const QuoMap   *self,
                             gint64          key);
void     quo_map_insert     (QuoMap         *self,
                             gint64          key,
                             gpointer        value);
gpointer quo_map_ensure     (QuoMap         *self,
                             gint64          key,
                             gsize           size);
gpointer quo_map_steal      (QuoMap         *self,
                             gint64          key);
void     quo_map_clear_full (QuoMap         *self,
                             GDestroyNotify  free_value);

/* Makes one key of two numbers that each fit into 32 bits. */
static inline gint64
quo_map_pair (gint64 high,
              gint64 low)
{
  return (gint64) ((guint64) high << 32 | (guint32) low);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoMap, quo_map_clear)

G_END_DECLS
