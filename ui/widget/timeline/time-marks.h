/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Moments of a run that a person should see on the time line: actions, violations,
 * lagging replicas, notes. */

#include "document/document.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime time;
  QuoTone tone;
  int     rank;  /* labels of a lower one are placed first */
  char   *label;
  int     action; /* of the script, or -1 */
  gboolean is_off;
  const char *brief; /* a shorter label, or NULL */
  guint tint;        /* of an action's client, or 0 */
  gboolean is_repeat; /* another mark shows the same label */
  gboolean has_message; /* the action applies to a message */
  gboolean lacks_message; /* that message is never sent */
  gboolean ends_at_time; /* its label stands before it, and leaves room for what follows */
} QuoTimeMark;

GArray *quo_time_marks_new (QuoDocument *document);

G_END_DECLS
