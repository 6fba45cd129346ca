/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The memory of a trace's events. */

#include "trace/trace-private.h"

#include "base/memory.h"

#define COLUMNS (QUO_SEGMENT_EVENTS * QUO_SEGMENT_COLUMN_BYTES)

/* The columns of a first segment that the thread has freed. If the system got them back, each of
 * thousands of short runs would wait for the same pages again. */
static GPrivate spare_columns = G_PRIVATE_INIT (g_aligned_free);

static guint8 *
take_columns (void)
{
  guint8 *spare = g_private_get (&spare_columns);

  g_private_set (&spare_columns, NULL);

  return spare != NULL ? spare : quo_memory_new (COLUMNS, 0);
}

/* Room for the columns and for a payload as long as one before, and a quarter more.
 * What is not written to takes no memory, but for the first huge page. */
static gsize
block_size (const QuoSegment *before)
{
  gsize payload = before->payload_length + before->payload_length / 4;

  return MAX (QUO_HUGE_PAGE, COLUMNS + payload);
}

/**
 * quo_segment_new:
 * @before: (nullable): a full one of the trace, %NULL for its first segment
 *
 * Returns: (transfer full): a segment without events
 */
QuoSegment *
quo_segment_new (const QuoSegment *before)
{
  QuoSegment *self = g_new0 (QuoSegment, 1);
  /* A first segment is often nearly empty: whole huge pages would be cleared
   * for it in vain. Later ones are filled to the end. */
  gboolean is_large = before != NULL;
  gsize size = is_large ? block_size (before) : COLUMNS;
  guint8 *block = is_large ? quo_memory_new (size, QUO_HUGE_PAGE) : take_columns ();

  self->is_first = !is_large;
  self->times = (QuoTime *) block;
  self->nodes = (guint32 *) (self->times + QUO_SEGMENT_EVENTS);
  self->causes = self->nodes + QUO_SEGMENT_EVENTS;
  self->peers = self->causes + QUO_SEGMENT_EVENTS;
  self->offsets = self->peers + QUO_SEGMENT_EVENTS;
  self->kinds = (guint8 *) (self->offsets + QUO_SEGMENT_EVENTS);
  if (is_large)
    {
      self->payload = block + COLUMNS;
      self->payload_capacity = size - COLUMNS;
      self->is_payload_inside = TRUE;
    }
  else
    {
      self->payload_capacity = 4096;
      self->payload = g_malloc (self->payload_capacity);
    }

  return self;
}

/**
 * quo_segment_free:
 * @self: (transfer full): a segment
 *
 * Frees it with its events.
 */
void
quo_segment_free (QuoSegment *self)
{
  if (!self->is_payload_inside)
    g_free (self->payload);
  if (self->is_first)
    g_private_replace (&spare_columns, self->times);
  else
    g_aligned_free (self->times);
  g_free (self);
}

/**
 * quo_segment_prepare:
 * @self: a segment that is not needed yet
 *
 * Lets another thread have its pages made. Clearing them is a quarter of what a large
 * run takes when it has to wait for each; what is in the trace does not depend on it.
 */
void
quo_segment_prepare (QuoSegment *self)
{
  if (self->is_payload_inside)
    quo_memory_populate (self->times);
}
