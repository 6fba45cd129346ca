/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The file that a document belongs to. It knows what the file held when the document
 * last read or wrote it, so that nobody's work is overwritten unseen.
 */

#include <gio/gio.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_DISK_SAME,    /* as the document last read or wrote it */
  QUO_DISK_CHANGED, /* another program wrote to it since */
  QUO_DISK_GONE     /* deleted or moved */
} QuoDiskState;

#define QUO_TYPE_DISK_FILE (quo_disk_file_get_type ())
G_DECLARE_FINAL_TYPE (QuoDiskFile, quo_disk_file, QUO, DISK_FILE, GObject)

/* Signal: "changed", when the state is another. */

QuoDiskFile  *quo_disk_file_new    (GFile        *file,
                                    const char   *known);
GFile        *quo_disk_file_file   (QuoDiskFile  *self);
const char   *quo_disk_file_known  (QuoDiskFile  *self);
QuoDiskState  quo_disk_file_state  (QuoDiskFile  *self);
QuoDiskState  quo_disk_file_look   (QuoDiskFile  *self);
void          quo_disk_file_accept (QuoDiskFile  *self);
gboolean      quo_disk_file_write  (QuoDiskFile  *self,
                                    const char   *text,
                                    GError      **error);

/* What a text is known by, and whether a file still holds it. */
char         *quo_disk_mark        (const char   *text);
QuoDiskState  quo_disk_compare     (GFile        *file,
                                    const char   *known);
gboolean quo_disk_is_same (GFile *one,
                           GFile *other);

char *quo_disk_display_name (GFile *file);

G_END_DECLS
