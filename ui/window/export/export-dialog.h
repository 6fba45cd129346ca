/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Exports a picture of a view to a file or to the clipboard. */

#include "window/common/settings.h"
#include "window/export/export-task.h"

G_BEGIN_DECLS

#define QUO_TYPE_EXPORT_DIALOG (quo_export_dialog_get_type ())
G_DECLARE_FINAL_TYPE (QuoExportDialog, quo_export_dialog, QUO, EXPORT_DIALOG, GtkWindow)

QuoExportDialog *quo_export_dialog_present (GtkWindow       *parent,
                                            QuoDocument     *document,
                                            QuoDiagramView  *view,
                                            GSettings       *settings);

void             quo_export_dialog_select_figure (QuoExportDialog *self,
                                                  gboolean         is_animation);
void             quo_export_dialog_select_slides (QuoExportDialog *self);
void             quo_export_dialog_offer_view (QuoExportDialog    *self,
                                               QuoDiagramView     *view);
void             quo_export_dialog_offer_step (QuoExportDialog    *self,
                                               const QuoShownStep *step,
                                               gboolean            is_selected);
void             quo_export_dialog_save     (QuoExportDialog *self,
                                             const char      *path);

G_END_DECLS
