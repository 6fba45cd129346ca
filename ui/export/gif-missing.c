/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Replaces gif.c in a build without giflib. Callers stop at quo_gif_check_support(). */

#include "export/gif.h"

#include "base/gettext.h"
#include "export/export.h"

gboolean
quo_gif_check_support (GError **error)
{
  g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_FORMAT,
                       _ ("This build of Quorate cannot write GIF files. Install giflib and build "
                          "it with -Dgif=enabled, or export an animated SVG or numbered frames."));
  return FALSE;
}

QuoGif *
quo_gif_new (void)
{
  g_assert_not_reached ();
}

void
quo_gif_free (QuoGif *self)
{
  g_assert_not_reached ();
}

gboolean
quo_gif_add (QuoGif *self, cairo_surface_t *frame, guint delay_cs, GError **error)
{
  g_assert_not_reached ();
}

gsize
quo_gif_size (QuoGif *self)
{
  g_assert_not_reached ();
}

GBytes *
quo_gif_finish (QuoGif *self, GError **error)
{
  g_assert_not_reached ();
}
