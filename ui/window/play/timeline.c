/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/play/timeline.h"

#include "widget/names.h"

#include <glib/gi18n-lib.h>

/* A run without an end reaches as far as it has been watched. */
static void
update (GtkRange *range, GParamSpec *pspec, QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  GtkAdjustment *adjustment = gtk_range_get_adjustment (range);
  double time = (double) quo_document_time (document), end = (double) quo_document_end (document);

  if (scenario == NULL
      || (quo_document_run (document) != NULL && !gtk_widget_get_mapped (GTK_WIDGET (range))))
    return;
  if (quo_document_is_endless (scenario))
    end = MIN (MAX (time, gtk_adjustment_get_upper (adjustment)), end);
  gtk_adjustment_configure (adjustment, time, 0, MAX (end, 1), end / 200, end / 10, 0);
}

static void
on_map (GtkRange *range, QuoDocument *document)
{
  update (range, NULL, document);
}

static gboolean
on_moved (GtkRange *range, GtkScrollType scroll, double value, QuoDocument *document)
{
  quo_player_pause (g_object_get_data (G_OBJECT (range), "quo-player"));
  quo_document_set_time (document, (QuoTime) CLAMP (value, 0,
                                                    gtk_adjustment_get_upper (
                                                      gtk_range_get_adjustment (range))));
  return TRUE;
}

/* Moving the slider pauses @player. */
GtkWidget *
quo_timeline_new (QuoDocument *document, QuoPlayer *player)
{
  GtkWidget *scale = gtk_scale_new (GTK_ORIENTATION_HORIZONTAL, NULL);

  gtk_widget_set_focus_on_click (scale, FALSE);
  quo_set_name (scale, _ ("Time"));
  g_object_set_data_full (G_OBJECT (scale), "quo-player", g_object_ref (player), g_object_unref);
  g_signal_connect_object (document, "notify::time", G_CALLBACK (update), scale, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (update), scale, G_CONNECT_SWAPPED);
  g_signal_connect_object (scale, "map", G_CALLBACK (on_map), document, 0);
  g_signal_connect_object (scale, "change-value", G_CALLBACK (on_moved), document, 0);
  return scale;
}
