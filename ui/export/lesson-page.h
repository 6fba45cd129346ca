/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A lesson as one HTML page, which plays scenes that were drawn at the export. */

#include "diagram/pages/lesson/beats.h"
#include "export/request.h"

G_BEGIN_DECLS

/* The place of a lesson in a site. */
typedef struct
{
  const char *name;        /* of its file, without the suffix */
  const char *where;       /* its chapter and number, in words */
  const char *run;         /* the address at which its run can be changed, or NULL */
  const char *run_pattern; /* the same, in which the last "*" stands for the controls' positions */
  gsize link_at;           /* is set to the offset in the page where the link onward belongs */
} QuoLessonPlace;

GString *quo_export_lesson_page (const QuoExportRequest *request,
                                 QuoLessonBeats *beats,
                                 QuoLessonPlace *place,
                                 GStrvBuilder *omissions,
                                 GError **error);
gboolean quo_export_lesson (const QuoExportRequest *request,
                            QuoLessonBeats *beats,
                            QuoExportResult *result,
                            GError **error);

/* site.c */
QuoExportResult *quo_export_site (const QuoExportRequest *request, GError **error);

G_END_DECLS
