/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fragment of the web page's address. It is a stored format, which the manual describes. */

#include <glib.h>

G_BEGIN_DECLS

/* Of the text in a link, and of a file that the page opens. */
#define QUO_LINK_TEXT_BYTES_MAX (256U << 10)

typedef enum
{
  QUO_LINK_START,    /* the fragment is empty */
  QUO_LINK_NAME,     /* of a bundled scenario, or of the example exercise */
  QUO_LINK_SCENARIO, /* the text of its file */
  QUO_LINK_EXERCISE, /* the same */
} QuoLinkKind;

#define QUO_LINK_EXAMPLE_EXERCISE "exercise"

char *quo_link_encode (QuoLinkKind kind, const char *text);
char *quo_link_decode (const char *fragment, QuoLinkKind *ret_kind, GError **error);

G_END_DECLS
