/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares pictures with the scene on screen. A failure is reported under @name. */

#include "scene/scene.h"

#include <gtk/gtk.h>

void check_same_items (const char *name, QuoScene *screen, QuoScene *picture);
void check_same_texts (const char *name, QuoScene *screen, GBytes *svg);
void check_same_pixels (const char *name, GtkWidget *view, GdkTexture *picture);
void check_text_boxes (const char *name, QuoScene *scene, gboolean scrolls_sideways);
