/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cairo.h>

#include "export/export.h"

G_BEGIN_DECLS

gboolean quo_export_is_stopped    (const QuoExportOptions  *options,
                                   double                   done,
                                   GError                 **error);
char    *quo_export_numbered_path (const char              *path,
                                   gint64                   number,
                                   gint64                   total);
gboolean quo_export_may_write     (const char              *path,
                                   gint64                   total,
                                   const QuoExportOptions  *options,
                                   GError                 **error);
gboolean quo_export_write_file    (const char              *path,
                                   const QuoExportOptions  *options,
                                   GBytes                  *bytes,
                                   GError                 **error);
gboolean quo_export_needs_strips  (QuoScene                *scene,
                                   const QuoExportOptions  *options);
gboolean quo_export_is_full_strip (guint32                  width,
                                   guint32                  height);

cairo_surface_t *quo_export_paint_frame (QuoScene                *scene,
                                         const QuoExportOptions  *options,
                                         gsize                    n_bytes_held,
                                         GError                 **error);

/* leftovers.c */
char    *quo_export_describe_leftovers (const char         *path,
                                        char              **written,
                                        gboolean            is_numbered);

G_END_DECLS
