/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "window/window.h"

G_BEGIN_DECLS

#define QUO_TYPE_APPLICATION (quo_application_get_type ())
G_DECLARE_FINAL_TYPE (QuoApplication, quo_application, QUO, APPLICATION, GtkApplication)

QuoApplication *quo_application_new           (gboolean        is_unique);
QuoWindow      *quo_application_new_window    (QuoApplication *self);
void            quo_application_open_files    (QuoApplication *self,
                                               QuoWindow      *first,
                                               GFile         **files,
                                               guint           n_files);

G_END_DECLS
