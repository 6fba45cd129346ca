/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/play/playground-bar.h"

#include "canvas/clock-text.h"
#include "presenter/playback-text.h"
#include "run/index.h"
#include "widget/common/parts.h"
#include "widget/timeline/scrubber.h"
#include "window/common/play-button.h"
#include "window/faults/speed-choice.h"

#include <glib/gi18n-lib.h>

struct _QuoPlaygroundBar
{
  GtkBox parent_instance;

  GtkWidget *outage;
  GtkWidget *slow;
  GtkWidget *time;
  GtkWidget *play;

  QuoDocument *document;
  QuoPlayer *player;
  QuoTime flight; /* 0 until the open file has been started */
};

G_DEFINE_FINAL_TYPE (QuoPlaygroundBar, quo_playground_bar, GTK_TYPE_BOX)

static gboolean
has_run (QuoPlaygroundBar *self)
{
  return self->document != NULL && gtk_widget_get_visible (GTK_WIDGET (self))
         && quo_document_run (self->document) != NULL;
}

static double
get_slowdown (QuoPlaygroundBar *self)
{
  return has_run (self) ? quo_playground_slowdown (self->document, self->player, self->flight) : 1;
}

/* A QuoPaceFunc. */
double
quo_playground_bar_pace (gpointer self, double step_ns)
{
  return step_ns / get_slowdown (self);
}

static void
on_time (QuoPlaygroundBar *self)
{
  if (!has_run (self))
    return;

  g_autofree char *time = quo_clock_text_running (NULL, quo_document_time (self->document), FALSE);
  g_autofree char *outage = quo_playground_describe (self->document, self->player);

  gtk_inscription_set_text (GTK_INSCRIPTION (self->outage), outage);
  gtk_inscription_set_text (GTK_INSCRIPTION (self->time), time);
  gtk_inscription_set_text (GTK_INSCRIPTION (self->slow),
                            quo_player_is_playing (self->player) && get_slowdown (self) > 1
                              ? _ ("slow motion")
                              : "");
}

static void
set_speed (QuoPlaygroundBar *self)
{
  if (has_run (self) && self->flight > 0)
    quo_player_set_speed (self->player, quo_playground_speed (self->flight));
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
      self->flight
        = quo_trace_index_typical_flight (quo_run_index (quo_document_run (self->document)));
      set_speed (self);
      quo_player_play (self->player);
    }

  gboolean is_playing = quo_player_is_playing (self->player);

  quo_play_button_update (GTK_BUTTON (self->play), is_playing);
  on_time (self);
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
  GtkWidget *texts = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 2));
  GtkWidget *readings = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  GtkWidget *help = quo_paragraph_new ("", "play-detail");

  self->outage = quo_box_add (texts, make_reading ("play-text"));
  gtk_widget_add_css_class (self->outage, "play-time");
  g_object_set (self->outage, "xalign", 0.0F, "text-overflow",
                GTK_INSCRIPTION_OVERFLOW_ELLIPSIZE_END, NULL);
  gtk_label_set_markup (GTK_LABEL (quo_box_add (texts, help)), quo_play_gestures_markup (FALSE));
  gtk_widget_set_valign (readings, GTK_ALIGN_CENTER);
  self->time = quo_box_add (readings, make_reading ("play-time"));
  self->slow = quo_box_add (readings, make_reading ("play-slow"));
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
  gtk_box_prepend (GTK_BOX (self), quo_scrubber_new_plain (document, player));
  g_signal_connect_object (document, "notify::time", G_CALLBACK (on_time), self, flags);
  g_signal_connect_object (document, "notify::answer", G_CALLBACK (on_time), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (update), self, flags);
  g_signal_connect_object (player, "notify", G_CALLBACK (update), self, flags);
  g_signal_connect (self, "notify::visible", G_CALLBACK (set_speed), NULL);
  g_signal_connect (self, "notify::visible", G_CALLBACK (update), NULL);
  gtk_widget_insert_before (quo_speed_choice_new (player), gtk_widget_get_parent (self->play),
                            self->play);
  return self;
}
