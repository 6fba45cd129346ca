/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A row with a title and a value, which unfolds its details below it. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_FORM_GROUP (quo_form_group_get_type ())
G_DECLARE_FINAL_TYPE (QuoFormGroup, quo_form_group, QUO, FORM_GROUP, GtkBox)

GtkWidget *quo_form_group_new (GtkWidget *details);
void quo_form_group_show (QuoFormGroup *self,
                          const char *title,
                          const char *value,
                          const char *value_class);
void quo_form_group_close (QuoFormGroup *self);
void quo_form_group_open (GtkWidget *descendant);
GtkWidget *quo_form_fold_new (const char *title, GtkWidget *details);

G_END_DECLS
