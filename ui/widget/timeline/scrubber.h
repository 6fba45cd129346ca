/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The timeline. Its signal "marker-menu" (int) asks for the menu of an action of the script, or
 * with -1 for the list of actions. */

#include "document/player.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SCRUBBER (quo_scrubber_get_type ())
G_DECLARE_FINAL_TYPE (QuoScrubber, quo_scrubber, QUO, SCRUBBER, GtkWidget)

GtkWidget *quo_scrubber_new_plain    (QuoDocument  *document,
                                      QuoPlayer    *player);
void       quo_scrubber_set_document (QuoScrubber  *self,
                                      QuoDocument  *document);
void       quo_scrubber_set_theme    (QuoScrubber  *self,
                                      QuoThemeKind  theme);
void quo_scrubber_hide_findings (QuoScrubber *self, gboolean hides);
QuoTime    quo_scrubber_time_at      (QuoScrubber  *self,
                                      double        x);
double     quo_scrubber_x_at         (QuoScrubber  *self,
                                      QuoTime       time);

void quo_scrubber_outline (QuoScrubber *self, GArray *periods);

G_END_DECLS
