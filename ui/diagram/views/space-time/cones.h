/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The causal past and future of an event, by Lamport's happened-before relation. For each
 * participant the past is a prefix of its events and the future a suffix, so one number
 * describes each. They are computed only as far as they are asked for. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_CONE_CONCURRENT,
  QUO_CONE_PAST,
  QUO_CONE_FUTURE,
  QUO_CONE_SELF
} QuoCone;

typedef struct _QuoCones QuoCones;

QuoCones *quo_cones_new    (QuoTrace *trace);
void      quo_cones_free   (QuoCones *self);
void      quo_cones_select (QuoCones *self,
                            guint32   event);
guint32   quo_cones_event  (QuoCones *self);
QuoCone   quo_cones_place  (QuoCones *self,
                            guint32   event);
guint32   quo_cones_past   (QuoCones *self,
                            guint     participant,
                            guint32   from);
guint32   quo_cones_future (QuoCones *self,
                            guint     participant,
                            guint32   to);
gboolean  quo_cones_takes  (QuoTrace *trace,
                            guint32   event);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoCones, quo_cones_free)

G_END_DECLS
