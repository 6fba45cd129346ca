/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/play/playground-bar.h"

#include "run/play-pace.h"
#include "widget/clock-text.h"
#include "widget/names.h"
#include "widget/parts.h"
#include "window/common/play-button.h"
#include "window/play/timeline.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* For how long a typical message is in flight on the screen at first, s. */
#define FLIGHT_S 0.35
/* An election is played this much slower, from one flight before a role changes until a few after. */
#define SLOWDOWN      3.0
#define FLIGHTS_AFTER 3

static const double speeds[]
  = { 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100 };

struct _QuoPlaygroundBar
{
  GtkBox parent_instance;

  GtkWidget *slow;
  GtkWidget *time;
  GtkDropDown *speed;
  GtkWidget *play;

  QuoDocument *document;
  QuoPlayer *player;
  QuoTime flight; /* 0 until the open file has been started */
  gboolean is_filling;
};

G_DEFINE_FINAL_TYPE (QuoPlaygroundBar, quo_playground_bar, GTK_TYPE_BOX)

static gboolean
has_run (QuoPlaygroundBar *self)
{
  return self->document != NULL && gtk_widget_get_visible (GTK_WIDGET (self))
         && quo_document_run (self->document) != NULL;
}

static gboolean
is_electing (QuoPlaygroundBar *self)
{
  QuoTime time = quo_document_time (self->document);

  return has_run (self)
         && quo_run_find_election (quo_document_run (self->document),
                                   time - FLIGHTS_AFTER * self->flight, time + self->flight)
              != QUO_TIME_NEVER;
}

/* A QuoPaceFunc. */
double
quo_playground_bar_pace (gpointer self, double step_ns)
{
  return is_electing (self) ? step_ns / SLOWDOWN : step_ns;
}

static guint
find_speed (double speed)
{
  guint nearest = 0;

  for (guint i = 1; i < G_N_ELEMENTS (speeds); i++)
    if (fabs (log (speeds[i] / speed)) < fabs (log (speeds[nearest] / speed)))
      nearest = i;
  return nearest;
}

static void
on_time (QuoPlaygroundBar *self)
{
  if (!has_run (self))
    return;

  g_autofree char *time
    = quo_clock_text_fixed (quo_document_time (self->document), 10 * QUO_SECOND, FALSE);

  gtk_inscription_set_text (GTK_INSCRIPTION (self->time), time);
  gtk_inscription_set_text (GTK_INSCRIPTION (self->slow),
                            quo_player_is_playing (self->player) && is_electing (self)
                              ? _ ("slow motion")
                              : "");
}

static void
update (QuoPlaygroundBar *self)
{
  if (self->document != NULL && quo_document_run (self->document) == NULL)
    self->flight = 0;
  if (!has_run (self))
    return;
  if (self->flight == 0)
    {
      self->flight = quo_run_typical_flight (quo_document_run (self->document));
      quo_player_set_speed (self->player,
                            speeds[find_speed ((double) self->flight / QUO_SECOND / FLIGHT_S)]);
      quo_player_play (self->player);
    }

  gboolean is_playing = quo_player_is_playing (self->player);

  self->is_filling = TRUE;
  gtk_drop_down_set_selected (self->speed, find_speed (quo_player_speed (self->player)));
  self->is_filling = FALSE;
  quo_play_button_update (GTK_BUTTON (self->play), is_playing);
  on_time (self);
}

static void
on_speed_chosen (QuoPlaygroundBar *self)
{
  guint row = gtk_drop_down_get_selected (self->speed);

  if (!self->is_filling && has_run (self) && row < G_N_ELEMENTS (speeds))
    quo_player_set_speed (self->player, speeds[row]);
}

static void
quo_playground_bar_dispose (GObject *object)
{
  g_clear_object (&QUO_PLAYGROUND_BAR (object)->document);
  g_clear_object (&QUO_PLAYGROUND_BAR (object)->player);
  G_OBJECT_CLASS (quo_playground_bar_parent_class)->dispose (object);
}

static void
quo_playground_bar_class_init (QuoPlaygroundBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_playground_bar_dispose;
}

/* Returns the sentences that explain the gestures. */
const char *
quo_play_gestures_markup (void)
{
  return _ ("<b>Drag</b> across links to partition. <b>Hover</b> over a node for its controls. "
            "<b>Click</b> a message to drop it.");
}

/* Unlike a label, it causes no layout when its text changes in every frame. */
static GtkWidget *
make_reading (const char *css_class)
{
  GtkWidget *reading
    = g_object_new (GTK_TYPE_INSCRIPTION, "min-chars", 11, "nat-chars", 11, "xalign", 1.0F, NULL);

  gtk_widget_add_css_class (reading, css_class);
  return reading;
}

static void
quo_playground_bar_init (QuoPlaygroundBar *self)
{
  GtkWidget *row = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10));
  GtkWidget *help = quo_box_add (row, quo_paragraph_new ("", "play-text"));
  GtkWidget *readings = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  GtkStringList *names = gtk_string_list_new (NULL);

  gtk_label_set_markup (GTK_LABEL (help), quo_play_gestures_markup ());
  gtk_widget_set_valign (readings, GTK_ALIGN_CENTER);
  self->time = quo_box_add (readings, make_reading ("play-time"));
  self->slow = quo_box_add (readings, make_reading ("play-slow"));
  for (guint i = 0; i < G_N_ELEMENTS (speeds); i++)
    gtk_string_list_take (names, speeds[i] < 1 ? g_strdup_printf ("1/%.0f×", 1 / speeds[i])
                                               : g_strdup_printf ("%.0f×", speeds[i]));
  self->speed = GTK_DROP_DOWN (quo_box_add (row, gtk_drop_down_new (G_LIST_MODEL (names), NULL)));
  quo_set_choice (self->speed, _ ("Speed"));
  gtk_widget_set_valign (GTK_WIDGET (self->speed), GTK_ALIGN_CENTER);
  self->play = quo_box_add (row, g_object_new (GTK_TYPE_BUTTON, "action-name", "win.play", "valign",
                                               GTK_ALIGN_CENTER, "width-request", 72,
                                               "focus-on-click", FALSE, NULL));
  quo_play_button_update (GTK_BUTTON (self->play), FALSE);
  gtk_widget_add_css_class (self->play, "suggested-action");
  gtk_widget_add_css_class (GTK_WIDGET (self), "learn-bar");
}

QuoPlaygroundBar *
quo_playground_bar_new (QuoDocument *document, QuoPlayer *player)
{
  QuoPlaygroundBar *self = g_object_new (QUO_TYPE_PLAYGROUND_BAR, "orientation",
                                         GTK_ORIENTATION_VERTICAL, "visible", FALSE, NULL);
  const GConnectFlags flags = G_CONNECT_SWAPPED | G_CONNECT_AFTER;

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  gtk_box_prepend (GTK_BOX (self), quo_timeline_new (document, player));
  g_signal_connect_object (document, "notify::time", G_CALLBACK (on_time), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (update), self, flags);
  g_signal_connect_object (player, "notify", G_CALLBACK (update), self, flags);
  g_signal_connect (self, "notify::visible", G_CALLBACK (update), NULL);
  g_signal_connect_swapped (self->speed, "notify::selected", G_CALLBACK (on_speed_chosen), self);
  return self;
}
