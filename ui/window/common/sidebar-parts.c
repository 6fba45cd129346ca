/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/sidebar-parts.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"

#define SPACING 6

struct _QuoSidebarSection
{
  GtkBox parent_instance;

  GtkWidget *head;
  GtkWidget *toggle;
  GtkWidget *body;
};

G_DEFINE_FINAL_TYPE (QuoSidebarSection, quo_sidebar_section, GTK_TYPE_BOX)

static GtkWidget *
make_icon (const char *name)
{
  return g_object_new (GTK_TYPE_IMAGE, "icon-name", name, "accessible-role",
                       GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
}

static void
show_body (QuoSidebarSection *self)
{
  gboolean is_unfolded = gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->toggle));

  if (!is_unfolded && quo_child_with_focus (self->body) != NULL)
    gtk_widget_grab_focus (self->toggle);
  gtk_widget_set_visible (self->body, is_unfolded);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->toggle), GTK_ACCESSIBLE_STATE_EXPANDED,
                               is_unfolded, -1);
}

static void
quo_sidebar_section_class_init (QuoSidebarSectionClass *klass)
{
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "sidebarsection");
}

static void
quo_sidebar_section_init (QuoSidebarSection *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  self->head = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0));
  self->body = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, SPACING));
  self->toggle
    = quo_box_add (self->head, g_object_new (GTK_TYPE_TOGGLE_BUTTON, "has-frame", FALSE, NULL));
  gtk_widget_add_css_class (self->head, "section-head");
  gtk_widget_add_css_class (self->body, "section-body");
  g_signal_connect_swapped (self->toggle, "toggled", G_CALLBACK (show_body), self);
}

GtkWidget *
quo_sidebar_section_new (const char *title, gboolean is_unfolded)
{
  QuoSidebarSection *self = g_object_new (QUO_TYPE_SIDEBAR_SECTION, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);

  quo_box_add (box, make_icon ("pan-end-symbolic"));
  quo_box_add (box, quo_paragraph_new (title, NULL));
  gtk_button_set_child (GTK_BUTTON (self->toggle), box);
  quo_set_name (self->toggle, title);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (self->toggle), is_unfolded);
  show_body (self);
  return GTK_WIDGET (self);
}

/* Returns the box for the rows. */
GtkWidget *
quo_sidebar_section_body (QuoSidebarSection *self)
{
  return self->body;
}

/* Returns the heading, which is active while the section is unfolded. */
GtkToggleButton *
quo_sidebar_section_toggle (QuoSidebarSection *self)
{
  return GTK_TOGGLE_BUTTON (self->toggle);
}

/* Puts a small button at the end of the heading. */
void
quo_sidebar_section_add_tool (QuoSidebarSection *self, GtkWidget *tool)
{
  gtk_widget_set_valign (tool, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (quo_box_add (self->head, tool), "flat");
}

/* Unfolds every section that is or contains @descendant. */
void
quo_sidebar_section_reveal (GtkWidget *descendant)
{
  for (GtkWidget *at = descendant; at != NULL; at = gtk_widget_get_parent (at))
    if (QUO_IS_SIDEBAR_SECTION (at))
      gtk_toggle_button_set_active (quo_sidebar_section_toggle (QUO_SIDEBAR_SECTION (at)), TRUE);
}

/* Takes the focus from @part before hiding it. GTK 4.8 never frees a widget that is hidden with the
 * focus inside, if one of its ancestors is hidden before the next frame. */
void
quo_sidebar_set_part_visible (GtkWidget *part, gboolean is_visible)
{
  if (!is_visible && (gtk_widget_is_focus (part) || quo_child_with_focus (part) != NULL))
    gtk_root_set_focus (gtk_widget_get_root (part), NULL);
  gtk_widget_set_visible (part, is_visible);
}

/* Returns a scrolled window that follows the focus. @ret_box takes its blocks and sections. */
GtkWidget *
quo_sidebar_column_new (GtkWidget **ret_box)
{
  *ret_box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  GtkWidget *viewport
    = g_object_new (GTK_TYPE_VIEWPORT, "child", *ret_box, "scroll-to-focus", TRUE, NULL);

  return g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", viewport, "vexpand", TRUE, NULL);
}

/* Returns a box with the margins and the rule of a section, but without a heading. */
GtkWidget *
quo_sidebar_block_new (void)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, SPACING);

  gtk_widget_add_css_class (box, "sidebar-block");
  return box;
}

/* Returns a button that leads to the details of @label. Without a class, @value is muted. */
GtkWidget *
quo_sidebar_row_new (const char *label, const char *value, const char *value_class)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, SPACING);
  GtkWidget *row = g_object_new (GTK_TYPE_BUTTON, "child", box, "has-frame", FALSE, NULL);
  GtkWidget *end = quo_label_new (value, value_class != NULL ? value_class : "muted");

  quo_label_wrap (quo_box_add (box, quo_paragraph_new (label, NULL)), 2);
  g_object_set (quo_box_add (box, end), "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 16,
                NULL);
  gtk_widget_add_css_class (quo_box_add (box, make_icon ("go-next-symbolic")), "muted");
  gtk_widget_add_css_class (row, "sidebar-row");
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  quo_describe (row, value);
  return row;
}

/* Changes the texts of a row. Its tooltip has them in full. */
void
quo_sidebar_row_set (GtkWidget *row, const char *label, const char *value, const char *value_class)
{
  GtkWidget *start = gtk_widget_get_first_child (gtk_button_get_child (GTK_BUTTON (row)));
  GtkWidget *end = gtk_widget_get_next_sibling (start);
  g_autofree char *both = g_strconcat (label, *value != '\0' ? "\n" : "", value, NULL);

  if (g_strcmp0 (both, gtk_widget_get_tooltip_text (row)) == 0)
    return;
  gtk_widget_set_tooltip_text (row, both);
  gtk_label_set_text (GTK_LABEL (start), label);
  gtk_label_set_text (GTK_LABEL (end), value);
  gtk_widget_set_css_classes (end, (const char *[]){ value_class, NULL });
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  quo_describe (row, value);
}
