/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The first section of the start page: the main tools, a course and the recent files. */

#include "window/start/course.h"
#include "window/start/gallery.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_COURSE_PAGE (quo_course_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoCoursePage, quo_course_page, QUO, COURSE_PAGE, GtkBox)

void quo_course_page_show (QuoCoursePage *self, QuoOpenCourse *course, QuoGallery *gallery);

G_END_DECLS
