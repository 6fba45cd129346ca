/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/pending-tick.h"

typedef struct
{
  GtkWidget *widget;
  GtkTickCallback func;
  gpointer user_data;
  GDestroyNotify destroy;
} PendingTick;

static GSList *ticks; /* of PendingTick, which their widgets own */

static gboolean
dispatch (GtkWidget *widget, GdkFrameClock *clock, gpointer data)
{
  const PendingTick *tick = data;

  return tick->func (widget, clock, tick->user_data);
}

static void
unregister (gpointer data)
{
  g_autofree PendingTick *tick = data;

  ticks = g_slist_remove (ticks, tick);
  if (tick->destroy != NULL)
    tick->destroy (tick->user_data);
}

/* Like gtk_widget_add_tick_callback(), for a callback that soon removes itself. */
guint
quo_pending_add_tick (GtkWidget *widget,
                      GtkTickCallback func,
                      gpointer user_data,
                      GDestroyNotify destroy)
{
  PendingTick *tick = g_new (PendingTick, 1);

  *tick = (PendingTick){ widget, func, user_data, destroy };
  ticks = g_slist_prepend (ticks, tick);
  return gtk_widget_add_tick_callback (widget, dispatch, tick, unregister);
}

/* A hidden widget may never get its frame, so only those on the screen count. */
gboolean
quo_pending_has_tick (void)
{
  for (GSList *l = ticks; l != NULL; l = l->next)
    if (gtk_widget_get_mapped (((PendingTick *) l->data)->widget))
      return TRUE;
  return FALSE;
}
