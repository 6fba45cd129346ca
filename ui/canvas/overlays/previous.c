/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/spread/previous.h"
#include "canvas/parts.h"
#include "diagram/pages/registry.h"
#include "story/change/change.h"

static void
clear (gpointer part)
{
  g_clear_pointer ((QuoRun **) part, quo_run_unref);
}

QUO_DEFINE_PRIVATE_PART (QuoRun *, get_previous, NULL, clear)

static gboolean
shows_spread (QuoCanvas *self)
{
  return quo_canvas_peek_diagram (self) != NULL
         && quo_diagram_class (quo_canvas_peek_diagram (self)) == quo_diagram_class_find ("spread");
}

/* @run is NULL for none. */
void
quo_canvas_set_previous_run (QuoCanvas *self, QuoRun *run)
{
  if (run == *get_previous (self))
    return;
  clear (get_previous (self));
  *get_previous (self) = run != NULL ? quo_run_ref (run) : NULL;
  if (shows_spread (self))
    quo_canvas_invalidate (self);
}

static void
adopt_previous_run (QuoCanvas *self)
{
  if (!shows_spread (self))
    return;

  QuoRun *previous = *get_previous (self);
  /* A new run arrives before the previous one is withdrawn. */
  gboolean fits = previous != NULL && quo_run_is_comparable (quo_canvas_run (self), previous);

  quo_spread_set_previous_run (quo_canvas_peek_diagram (self), fits ? previous : NULL);
}

const QuoOverlay quo_previous_overlay = { .prepare = adopt_previous_run };
