/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A quorum store whose N, R and W are moved, with the chance of an old read beside them. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_QUORUM_TUNER (quo_quorum_tuner_get_type ())
G_DECLARE_FINAL_TYPE (QuoQuorumTuner, quo_quorum_tuner, QUO, QUORUM_TUNER, GtkWidget)

/* Signal: "measured", when the figures are those of the numbers shown. */

GtkWidget  *quo_quorum_tuner_new  (void);
void        quo_quorum_tuner_set  (QuoQuorumTuner *self,
                                   guint           n_replicas,
                                   guint           reads,
                                   guint           writes);
double      quo_quorum_tuner_old  (QuoQuorumTuner *self);

G_END_DECLS
