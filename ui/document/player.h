/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Maps frame time to simulated time. */

#include "document/document.h"

G_BEGIN_DECLS

#define QUO_SPEED_MIN 0.001
#define QUO_SPEED_MAX 100.0

#define QUO_TYPE_PLAYER (quo_player_get_type ())
G_DECLARE_FINAL_TYPE (QuoPlayer, quo_player, QUO, PLAYER, GObject)

/* Properties, with notify: "is-playing", "speed" (1: simulated time runs as true
 * time does), "stops-at-violation" (pause where a client got an answer that breaks the
 * document's consistency model, and explain it). */

QuoPlayer *quo_player_new         (QuoDocument *document);
void       quo_player_play        (QuoPlayer   *self);
void       quo_player_play_on     (QuoPlayer   *self);
void quo_player_end_play_on (QuoPlayer *self);
void       quo_player_replay      (QuoPlayer   *self);
void       quo_player_pause       (QuoPlayer   *self);
gboolean   quo_player_is_playing  (QuoPlayer   *self);
double     quo_player_speed       (QuoPlayer   *self);
void       quo_player_set_speed   (QuoPlayer   *self,
                                   double       speed);
double     quo_player_tempo       (QuoPlayer   *self);
void       quo_player_set_tempo   (QuoPlayer   *self,
                                   double       tempo);
void       quo_player_set_stops_at_violation (QuoPlayer *self,
                                              gboolean   stops);
void       quo_player_frame       (QuoPlayer   *self,
                                   gint64       frame_time_us);

void quo_player_set_passage (QuoPlayer *self, GArray *pace);
void quo_player_set_animated (QuoPlayer *self, gboolean is_animated);
gboolean quo_player_has_told (QuoPlayer *self, QuoTime time);
const char *quo_player_sentence (QuoPlayer *self, gsize *ret_reason_length);

/* Gets the simulated time that a frame covers at the player's speed, and returns what it is to
 * cover instead, ns. */
typedef double (*QuoPaceFunc) (gpointer user_data, double step_ns);

void quo_player_set_pace (QuoPlayer *self, QuoPaceFunc pace, gpointer user_data);

/* The speeds that are offered. The first are paced by events, and the others are proportional to
 * simulated time. */
#define QUO_N_TEMPOS 4
extern const double quo_speeds[];

guint quo_speed_find (QuoPlayer *player);
void quo_speed_choose (QuoPlayer *player, guint nth);
void quo_speed_step (QuoPlayer *player, int direction);
double quo_playground_speed (QuoTime flight);
double quo_playground_slowdown (QuoDocument *document, QuoPlayer *player, QuoTime flight);

G_END_DECLS
