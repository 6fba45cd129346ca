/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The window: a start page, or one open document. */

#include "document/document.h"
#include "document/journal.h"
#include "window/common/appearance.h"
#include "window/run/run-page.h"
#include "window/start/start-page.h"

G_BEGIN_DECLS

#define QUO_TYPE_WINDOW (quo_window_get_type ())
G_DECLARE_FINAL_TYPE (QuoWindow, quo_window, QUO, WINDOW, GtkApplicationWindow)

GtkWidget    *quo_window_new         (GtkApplication *application,
                                      GSettings      *settings,
                                      QuoAppearance  *appearance);
QuoWindow    *quo_window_find        (GtkApplication *application,
                                      GFile          *file);
gboolean      quo_window_open        (QuoWindow      *self,
                                      GFile          *file);
void          quo_window_recover     (QuoWindow      *self,
                                      QuoJournal     *journal);
gboolean      quo_window_save_to     (QuoWindow      *self,
                                      GFile          *file);
void          quo_window_show_error  (QuoWindow      *self,
                                      const char     *message);
const char   *quo_window_error       (QuoWindow      *self);
void          quo_window_show_start  (QuoWindow      *self);
gboolean      quo_window_is_empty    (QuoWindow      *self);
gboolean      quo_window_has_changes (QuoWindow      *self);

G_END_DECLS
