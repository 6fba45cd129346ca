/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The start page: the starters, the course and the gallery, with an index and a search field. */

#include "scene/theme.h"
#include "window/start/course.h"
#include "window/start/gallery.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_START_PAGE (quo_start_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoStartPage, quo_start_page, QUO, START_PAGE, GtkBox)

void quo_start_page_load (QuoStartPage *self, QuoThemeKind theme);
void quo_start_page_show_starters (QuoStartPage *self);
void quo_start_page_show_course (QuoStartPage *self, QuoOpenCourse *course);
QuoOpenCourse *quo_start_page_find_course (QuoStartPage *self, const char *key);
QuoOpenCourse *quo_start_page_course (QuoStartPage *self, GError **error);
gboolean quo_start_page_has_course_file (QuoStartPage *self);
void quo_start_page_search (QuoStartPage *self);
void quo_start_page_stop (QuoStartPage *self);
QuoGallery *quo_start_page_gallery (QuoStartPage *self);

G_END_DECLS
