/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/selection/selection-panel.h"

#include "window/panels/inspector.h"

#include <glib/gi18n-lib.h>

GtkWidget *
quo_selection_panel_new (QuoDocument *document)
{
  QuoInspector *inspector = g_object_new (QUO_TYPE_INSPECTOR, NULL);

  quo_inspector_set_document (inspector, document);
  return GTK_WIDGET (inspector);
}

void
quo_selection_panel_set_theme (GtkWidget *panel, QuoThemeKind theme)
{
  quo_inspector_set_theme (QUO_INSPECTOR (panel), theme);
}

const char *
quo_selection_title (QuoDocument *document)
{
  return _ ("Selection");
}
