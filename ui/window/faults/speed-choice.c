/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/speed-choice.h"

#include "presenter/playback-text.h"
#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

static void
on_chosen (GtkDropDown *self, GParamSpec *pspec, QuoPlayer *player)
{
  guint row = gtk_drop_down_get_selected (self);

  if (row < QUO_N_TEMPOS)
    quo_speed_choose (player, row);
}

/* A ratio comes from the settings, and is listed only while it is in use. */
static void
on_speed (QuoPlayer *player, GParamSpec *pspec, GtkDropDown *self)
{
  GtkStringList *rows = GTK_STRING_LIST (gtk_drop_down_get_model (self));
  guint nth = quo_speed_find (player);

  g_signal_handlers_block_by_func (self, on_chosen, player);
  if (gtk_string_list_get_string (rows, QUO_N_TEMPOS) != NULL)
    gtk_string_list_remove (rows, QUO_N_TEMPOS);
  if (nth >= QUO_N_TEMPOS)
    gtk_string_list_take (rows, quo_speed_ratio_text (nth));
  gtk_drop_down_set_selected (self, MIN (nth, QUO_N_TEMPOS));
  g_signal_handlers_unblock_by_func (self, on_chosen, player);
}

GtkWidget *
quo_speed_choice_new (QuoPlayer *player)
{
  GtkStringList *rows = gtk_string_list_new (NULL);

  for (guint i = 0; i < QUO_N_TEMPOS; i++)
    gtk_string_list_append (rows, quo_tempo_title (i));

  GtkWidget *self = gtk_drop_down_new (G_LIST_MODEL (rows), NULL);

  gtk_widget_set_valign (self, GTK_ALIGN_CENTER);
  on_speed (player, NULL, GTK_DROP_DOWN (self));
  quo_set_choice (GTK_DROP_DOWN (self), _ ("Speed"));
  quo_name_controls (self);
  g_signal_connect_object (player, "notify::speed", G_CALLBACK (on_speed), self, 0);
  g_signal_connect_object (self, "notify::selected", G_CALLBACK (on_chosen), player, 0);
  return self;
}
