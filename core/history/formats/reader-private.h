/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "history/formats/reader.h"
#include "history/formats/values.h"

G_BEGIN_DECLS

/* reading.c */
gboolean quo_history_fail (GError        **error,
                           const char     *name,
                           const QuoJson  *where,
                           const char     *format,
                           ...) G_GNUC_PRINTF (4, 5);

/* header.c */
#define QUO_HISTORY_MARKER "quorate-history"

gboolean quo_header_check (const char     *name,
                           const QuoJson  *header,
                           GError        **error);
gboolean quo_header_has_timestamps (const QuoJson *header);
void     quo_header_read  (const QuoJson  *header,
                           QuoValueTable  *keys,
                           QuoValueTable  *values);
void     quo_header_write (QuoHistory     *history,
                           GString        *out);

/* awdit.c */
gboolean quo_awdit_detect (const char  *text,
                           gsize        length);
gboolean quo_awdit_read   (const char  *name,
                           const char  *text,
                           gsize        length,
                           QuoHistory  *history,
                           GError     **error);
void     quo_awdit_write  (QuoHistory  *history,
                           GString     *out);

G_END_DECLS
