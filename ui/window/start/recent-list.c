/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/recent-list.h"

#include "widget/common/parts.h"
#include "window/start/recent-files.h"
#include "window/start/start-widgets.h"

#include <glib/gi18n-lib.h>

#define RECENT_MAX 4

static GtkWidget *
make_row (GFile *file)
{
  g_autofree char *path = g_file_get_parse_name (file);
  g_autofree char *name = g_filename_display_basename (g_file_peek_path (file));
  g_autofree char *description = quo_recent_files_describe (file);
  g_autofree char *tooltip = g_strjoin ("\n", path, description, NULL);
  GtkWidget *button = quo_start_file_button_new (file, quo_start_line_new (name, NULL), name);

  gtk_widget_set_tooltip_text (button, tooltip);
  return button;
}

/* Replaces the children of @box with a heading and one button for each recent file, if any. */
void
quo_recent_list_fill (GtkWidget *box)
{
  g_autoptr (GPtrArray) files = quo_recent_files_list (RECENT_MAX);

  quo_box_clear (box);
  if (files->len > 0)
    quo_box_add (box, quo_start_line_new (_ ("Recent files"), "start-caption"));
  for (guint i = 0; i < files->len; i++)
    quo_box_add (box, make_row (files->pdata[i]));
}
