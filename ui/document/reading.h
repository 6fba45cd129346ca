/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Loads files and pipes into a document. */

#include "document/document.h"
#include "input/loader.h"

G_BEGIN_DECLS

gboolean quo_document_read_record (QuoDocument              *self,
                                   const char               *path,
                                   const QuoEvidenceOptions *options,
                                   GError                  **error);
gboolean quo_document_probe       (GFile                    *file,
                                   QuoLoader               **ret_loader,
                                   GError                  **error);
gboolean quo_document_load        (QuoDocument              *self,
                                   GFile                    *file,
                                   QuoLoader                *loader,
                                   GError                  **error);
int      quo_document_checked_model (QuoDocument            *self);
const QuoConventions *quo_document_conventions (QuoDocument *self);
gboolean quo_document_set_conventions (QuoDocument          *self,
                                   const QuoConventions     *conventions,
                                   GError                  **error);
gboolean quo_draft_can_export     (QuoDraft                 *self,
                                   const char               *path,
                                   GError                  **error);

GFile *quo_document_source (QuoDocument *self);

G_END_DECLS
