/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The files in the folder of a site. A page's name is that of its file, without the suffix. */

#include "scenario/course.h"

G_BEGIN_DECLS

char **quo_site_name_pages (QuoCourse *course, const char *folder);
void quo_site_seal (GString *html, const char *name, const QuoCourseEntry *lesson);
char *quo_site_read_page (const char *path, const char *name);
gboolean quo_site_write_page (const char *path, const GString *html, GError **error);

G_END_DECLS
