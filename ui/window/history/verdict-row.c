/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/history/verdict-row.h"

#include "presenter/exercise-state.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#define RESULT_CHARS_MAX 26

static const char *const tones[] = {
  [QUO_VERDICT_HOLDS] = "tone-good",
  [QUO_VERDICT_VIOLATED] = "tone-bad",
  [QUO_VERDICT_UNDECIDED] = "tone-warn",
};

GtkWidget *
quo_verdict_row_new (void)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  quo_box_add (box, quo_label_new ("", "sign"));
  /* Names that wrap would be slow to measure whenever a verdict changes. */
  g_object_set (quo_box_add (box, quo_label_new ("", NULL)), "hexpand", TRUE, "ellipsize",
                PANGO_ELLIPSIZE_END, NULL);

  GtkWidget *result = quo_box_add (box, quo_label_new ("", "muted"));

  gtk_widget_add_css_class (result, "small");
  g_object_set (result, "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", RESULT_CHARS_MAX,
                NULL);
  return g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL);
}

static GtkWidget *
find_sign (GtkWidget *row)
{
  return gtk_widget_get_first_child (gtk_list_box_row_get_child (GTK_LIST_BOX_ROW (row)));
}

void
quo_verdict_row_set_name (GtkWidget *row, const char *name)
{
  gtk_label_set_text (GTK_LABEL (gtk_widget_get_next_sibling (find_sign (row))), name);
  quo_set_name (row, name);
}

/* Colours @widget for @verdict, which may be NULL. */
void
quo_verdict_set_tone (GtkWidget *widget, const QuoVerdictKind *verdict)
{
  for (guint kind = 0; kind < G_N_ELEMENTS (tones); kind++)
    quo_set_css_class (widget, tones[kind], verdict != NULL && *verdict == kind);
}

/* Without @verdict, the row has no sign. */
void
quo_verdict_row_set_result (GtkWidget *row, const QuoVerdictKind *verdict, const char *result)
{
  GtkWidget *sign = find_sign (row);

  gtk_label_set_text (GTK_LABEL (sign), verdict != NULL ? quo_verdict_kind_sign (*verdict) : "");
  quo_verdict_set_tone (sign, verdict);
  gtk_label_set_text (GTK_LABEL (gtk_widget_get_last_child (gtk_widget_get_parent (sign))), result);
  quo_describe (row, result);
}
