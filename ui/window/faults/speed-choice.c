/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/speed-choice.h"

#include "widget/names.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The first speeds are paced by events, and the others are proportional to simulated time. */
#define N_PACED 4
static const double speeds[] = { 0.5, 1,   2,   5, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05,
                                 0.1, 0.2, 0.5, 1, 2,     5,     10,    20,   50,   100 };
static const char *const paces[N_PACED] = {
  NC_ ("playback speed", "Slow"),
  NC_ ("playback speed", "Normal"),
  NC_ ("playback speed", "Fast"),
  NC_ ("playback speed", "Fastest"),
};

static guint
find_nearest (double speed, gboolean is_paced)
{
  guint nearest = is_paced ? 0 : N_PACED;

  for (guint i = nearest; i < (is_paced ? N_PACED : G_N_ELEMENTS (speeds)); i++)
    if (fabs (log (speeds[i] / speed)) < fabs (log (speeds[nearest] / speed)))
      nearest = i;
  return nearest;
}

static guint
find_speed (QuoPlayer *player)
{
  double tempo = quo_player_tempo (player);

  return find_nearest (tempo > 0 ? tempo : quo_player_speed (player), tempo > 0);
}

static void
choose_speed (QuoPlayer *player, guint nth)
{
  if (nth < G_N_ELEMENTS (speeds) && nth != find_speed (player))
    (nth < N_PACED ? quo_player_set_tempo : quo_player_set_speed) (player, speeds[nth]);
}

/* Returns the nearest proportional speed that the drop-down can show. */
double
quo_speed_round (double speed)
{
  return speeds[find_nearest (speed, FALSE)];
}

/* Chooses the next speed of the same kind. @direction is 1 for faster, or -1. */
void
quo_speed_step (QuoPlayer *player, int direction)
{
  guint nth = find_speed (player), next = nth + (guint) direction;

  if ((nth < N_PACED) == (next < N_PACED))
    choose_speed (player, next);
}

static void
on_chosen (GtkDropDown *self, GParamSpec *pspec, QuoPlayer *player)
{
  guint row = gtk_drop_down_get_selected (self);

  if (row < N_PACED)
    choose_speed (player, row);
}

/* A ratio comes from the settings, and is listed only while it is in use. */
static void
on_speed (QuoPlayer *player, GParamSpec *pspec, GtkDropDown *self)
{
  GtkStringList *rows = GTK_STRING_LIST (gtk_drop_down_get_model (self));
  guint nth = find_speed (player);

  g_signal_handlers_block_by_func (self, on_chosen, player);
  if (gtk_string_list_get_string (rows, N_PACED) != NULL)
    gtk_string_list_remove (rows, N_PACED);
  if (nth >= N_PACED)
    gtk_string_list_take (rows, speeds[nth] < 1 ? g_strdup_printf ("1/%.0f×", 1 / speeds[nth])
                                                : g_strdup_printf ("%.0f×", speeds[nth]));
  gtk_drop_down_set_selected (self, MIN (nth, N_PACED));
  g_signal_handlers_unblock_by_func (self, on_chosen, player);
}

GtkWidget *
quo_speed_choice_new (QuoPlayer *player)
{
  GtkStringList *rows = gtk_string_list_new (NULL);

  for (guint i = 0; i < N_PACED; i++)
    gtk_string_list_append (rows, g_dpgettext2 (GETTEXT_PACKAGE, "playback speed", paces[i]));

  GtkWidget *self = gtk_drop_down_new (G_LIST_MODEL (rows), NULL);

  gtk_widget_set_valign (self, GTK_ALIGN_CENTER);
  on_speed (player, NULL, GTK_DROP_DOWN (self));
  quo_set_choice (GTK_DROP_DOWN (self), _ ("Speed"));
  quo_name_controls (self);
  g_signal_connect_object (player, "notify::speed", G_CALLBACK (on_speed), self, 0);
  g_signal_connect_object (self, "notify::selected", G_CALLBACK (on_chosen), player, 0);
  return self;
}
