/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts that the panels of the sidebar share. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SIDEBAR_SECTION (quo_sidebar_section_get_type ())
G_DECLARE_FINAL_TYPE (QuoSidebarSection, quo_sidebar_section, QUO, SIDEBAR_SECTION, GtkBox)

/* A heading that folds the rows below it. The body is mapped only while it is unfolded. With the
 * style class "minor", the section has no rule and a plain heading, as for "More options". */
GtkWidget *quo_sidebar_section_new (const char *title, gboolean is_unfolded);
GtkWidget *quo_sidebar_section_body (QuoSidebarSection *self);
GtkToggleButton *quo_sidebar_section_toggle (QuoSidebarSection *self);
void quo_sidebar_section_add_tool (QuoSidebarSection *self, GtkWidget *tool);
void quo_sidebar_section_reveal (GtkWidget *descendant);

void quo_sidebar_set_part_visible (GtkWidget *part, gboolean is_visible);

GtkWidget *quo_sidebar_column_new (GtkWidget **ret_box);
GtkWidget *quo_sidebar_block_new (void);
GtkWidget *quo_sidebar_row_new (const char *label, const char *value, const char *value_class);
void
quo_sidebar_row_set (GtkWidget *row, const char *label, const char *value, const char *value_class);

G_END_DECLS
