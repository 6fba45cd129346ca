/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/data-path.h"

#include "scenario/starter.h"

#include <gio/gio.h>

G_BEGIN_DECLS

gboolean quo_is_shipped     (GFile      *file);
char    *quo_gallery_folder (void);
GFile   *quo_bundled_file   (const char *name);
char    *quo_bundled_name   (GFile      *file);

const QuoStarter *quo_starter_of_file (GFile *file);

G_END_DECLS
