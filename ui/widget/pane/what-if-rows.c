/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each round brings a new result. The widgets of the rows are reused for it, so that they keep the
 * focus and a click that has begun. */

#include "widget/pane/what-if-rows.h"

#include "canvas/overlays/overlays.h"
#include "diagram/shared/glyphs.h"
#include "diagram/views/figure/what-if.h"
#include "scene/painter.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"

#include <glib/gi18n-lib.h>

#define BADGE_WIDTH 34

/* A longer title wraps, because the words that tell it from another may be anywhere. */
#define TITLE_CHARS 30

typedef struct
{
  GtkWidget *box, *button, *badge, *title, *condition, *other_nodes, *caveat;
  GtkWidget *toggle, *marks;
} RowWidgets;

struct _QuoWhatIfRows
{
  GtkBox parent_instance;

  QuoDiagramView *view;
  QuoCanvas *canvas; /* of the view */
  QuoMetrics *metrics;
  GtkSizeGroup *titles;
  GArray *rows; /* RowWidgets */
};

G_DEFINE_FINAL_TYPE (QuoWhatIfRows, quo_what_if_rows, GTK_TYPE_BOX)

/* A key activates a button after a delay, in which its mark may have gone. */
static const QuoWhatIfMark *
mark_of (QuoWhatIfRows *self, gpointer widget)
{
  const QuoWhatIf *result = quo_canvas_what_if (self->canvas);
  gboolean is_current = result != NULL && gtk_widget_is_ancestor (widget, GTK_WIDGET (self))
                        && quo_get_index (widget) < result->marks->len;

  return is_current ? &g_array_index (result->marks, QuoWhatIfMark, quo_get_index (widget)) : NULL;
}

static void
on_clicked (QuoWhatIfRows *self, GtkWidget *button)
{
  const QuoWhatIfMark *mark = mark_of (self, button);

  if (mark != NULL)
    quo_canvas_apply_variant (self->canvas, mark->lead);
}

static void
on_state (QuoWhatIfRows *self, GtkStateFlags before, GtkWidget *button)
{
  const GtkStateFlags pointed = GTK_STATE_FLAG_PRELIGHT | GTK_STATE_FLAG_FOCUSED;
  GtkStateFlags now = gtk_widget_get_state_flags (button) & pointed;

  if (self->view != NULL && now != (before & pointed))
    quo_canvas_highlight_mark (self->canvas, now != 0 ? mark_of (self, button) : NULL);
}

static void
draw_badge (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  QuoWhatIfRows *self = user_data;
  const QuoWhatIfMark *mark = mark_of (self, area);
  g_autoptr (QuoScene) scene = quo_scene_new (self->metrics);

  if (mark == NULL)
    return;
  quo_what_if_draw_badge (scene, mark, quo_glyph_point (width / 2.0, height / 2.0),
                          (double) width / BADGE_WIDTH);
  quo_painter_paint (scene, cr, quo_theme_get (quo_diagram_view_theme (self->view)), QUO_LAYERS_ALL,
                     NULL);
}

static GtkWidget *
new_button (QuoWhatIfRows *self, GtkWidget *child)
{
  GtkWidget *button
    = g_object_new (GTK_TYPE_BUTTON, "child", child, "has-frame", FALSE, "hexpand", TRUE, NULL);

  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_clicked), self);
  g_signal_connect_swapped (button, "state-flags-changed", G_CALLBACK (on_state), self);
  return button;
}

static void
bind_button (QuoWhatIfRows *self, GtkWidget *button, const QuoWhatIfMark *mark)
{
  const GArray *marks = quo_canvas_what_if (self->canvas)->marks;
  g_autofree char *markup = quo_what_if_tooltip_markup (mark, mark->lead);
  g_autofree char *description = mark->caveat != NULL
                                   ? g_strjoin ("\n", mark->caveat, mark->headline, NULL)
                                   : g_strdup (mark->headline != NULL ? mark->headline : "");

  quo_set_index (button, (guint) (mark - (const QuoWhatIfMark *) marks->data));
  gtk_widget_set_tooltip_markup (button, markup);
  quo_set_name (button, mark->sentence);
  quo_describe (button, description);
}

/* The row's own button stands for its first mark, so only the extent of that one is added. */
static void
fill_marks (QuoWhatIfRows *self, guint nth)
{
  const RowWidgets *widgets = &g_array_index (self->rows, RowWidgets, nth);
  const QuoWhatIfRow *row
    = &g_array_index (quo_canvas_what_if (self->canvas)->rows, QuoWhatIfRow, nth);
  gboolean is_expanded = gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (widgets->toggle));

  if (quo_child_with_focus (widgets->marks) != NULL)
    gtk_widget_grab_focus (widgets->toggle);
  quo_box_clear (widgets->marks);
  gtk_button_set_icon_name (GTK_BUTTON (widgets->toggle),
                            is_expanded ? "pan-down-symbolic" : "pan-end-symbolic");
  for (guint i = 0; i < row->n_marks && is_expanded; i++)
    {
      const QuoWhatIfMark *mark = &row->marks[i];
      GtkWidget *lines = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

      if (i > 0)
        quo_box_add (lines, quo_paragraph_new (mark->lead->condition, NULL));
      if (mark->extent != NULL)
        quo_box_add (lines, quo_paragraph_new (mark->extent, "muted"));
      if (i > 0)
        bind_button (self, quo_box_add (widgets->marks, new_button (self, lines)), mark);
      else
        quo_box_add (widgets->marks, lines);
    }
}

static void
on_toggled (QuoWhatIfRows *self, GtkWidget *toggle)
{
  if (gtk_widget_is_ancestor (toggle, GTK_WIDGET (self)))
    fill_marks (self, quo_get_index (toggle));
}

static void
add_row (QuoWhatIfRows *self)
{
  RowWidgets row = { quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 0)) };

  row.caveat
    = quo_box_add (row.box, quo_paragraph_new (_ ("Beyond crashes and network faults:"), "muted"));

  GtkWidget *line = quo_box_add (row.box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0));
  GtkWidget *content = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);

  row.button = quo_box_add (line, new_button (self, content));
  row.badge = quo_box_add (content, gtk_drawing_area_new ());
  row.title = quo_box_add (content, quo_label_new ("", "strong"));

  GtkWidget *faults = quo_box_add (content, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));

  row.condition = quo_box_add (faults, quo_label_new ("", NULL));
  row.other_nodes = quo_box_add (faults, quo_paragraph_new ("", "muted"));
  row.toggle = quo_box_add (line, g_object_new (GTK_TYPE_TOGGLE_BUTTON, "has-frame", FALSE,
                                                "width-request", BADGE_WIDTH, NULL));
  row.marks = quo_box_add (row.box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));

  gtk_widget_set_size_request (row.badge, (int) (BADGE_WIDTH * quo_text_scale ()),
                               (int) (QUO_WHAT_IF_BADGE * quo_text_scale ()));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (row.badge), draw_badge, self, NULL);
  g_object_set (row.title, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "max-width-chars",
                TITLE_CHARS, "margin-end", 12, NULL);
  gtk_widget_set_valign (faults, GTK_ALIGN_CENTER);
  g_object_set (row.condition, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "hexpand", TRUE,
                NULL);
  gtk_size_group_add_widget (self->titles, row.title);
  gtk_widget_add_css_class (row.marks, "marks");
  quo_set_index (row.toggle, self->rows->len);
  quo_set_name (row.toggle, _ ("Show every mark of this row"));
  g_signal_connect_swapped (row.toggle, "toggled", G_CALLBACK (on_toggled), self);
  g_array_append_val (self->rows, row);
}

static void
fill_row (QuoWhatIfRows *self, guint nth, const QuoWhatIfRow *row)
{
  const RowWidgets *widgets = &g_array_index (self->rows, RowWidgets, nth);
  const QuoWhatIfMark *mark = row->marks;
  /* The rows with a caveat come last, and share a heading. */
  gboolean is_repeated = nth > 0 && row[-1].marks->caveat != NULL;

  bind_button (self, widgets->button, mark);
  quo_set_index (widgets->badge, quo_get_index (widgets->button));
  gtk_widget_queue_draw (widgets->badge);
  gtk_label_set_text (GTK_LABEL (widgets->title), mark->harm.title);
  gtk_label_set_text (GTK_LABEL (widgets->condition), mark->lead->condition);
  gtk_label_set_text (GTK_LABEL (widgets->other_nodes),
                      row->other_nodes != NULL ? row->other_nodes : "");
  gtk_widget_set_visible (widgets->other_nodes, row->other_nodes != NULL);
  gtk_widget_set_visible (widgets->caveat, mark->caveat != NULL && !is_repeated);
  gtk_widget_set_visible (widgets->toggle, row->n_marks > 1 || mark->extent != NULL);
  gtk_widget_set_tooltip_text (widgets->toggle, row->others != NULL ? row->others : mark->extent);
  fill_marks (self, nth);
}

/* Must be called whenever the view's result has changed. */
void
quo_what_if_rows_update (QuoWhatIfRows *self)
{
  const QuoWhatIf *result = quo_canvas_what_if (self->canvas);
  guint n = result != NULL ? result->rows->len : 0;

  for (; self->rows->len > n; g_array_set_size (self->rows, self->rows->len - 1))
    {
      GtkWidget *box = g_array_index (self->rows, RowWidgets, self->rows->len - 1).box;

      if (quo_child_with_focus (box) != NULL)
        gtk_widget_grab_focus (GTK_WIDGET (self->view));
      gtk_box_remove (GTK_BOX (self), box);
    }
  while (self->rows->len < n)
    add_row (self);
  for (guint i = 0; i < n; i++)
    fill_row (self, i, &g_array_index (result->rows, QuoWhatIfRow, i));
}

static void
quo_what_if_rows_dispose (GObject *object)
{
  QUO_WHAT_IF_ROWS (object)->view = NULL;
  G_OBJECT_CLASS (quo_what_if_rows_parent_class)->dispose (object);
}

static void
quo_what_if_rows_finalize (GObject *object)
{
  QuoWhatIfRows *self = QUO_WHAT_IF_ROWS (object);

  quo_metrics_unref (self->metrics);
  g_object_unref (self->titles);
  g_array_unref (self->rows);
  G_OBJECT_CLASS (quo_what_if_rows_parent_class)->finalize (object);
}

static void
quo_what_if_rows_class_init (QuoWhatIfRowsClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_what_if_rows_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_what_if_rows_finalize;
}

static void
quo_what_if_rows_init (QuoWhatIfRows *self)
{
  self->metrics = quo_screen_metrics_new ();
  self->titles = gtk_size_group_new (GTK_SIZE_GROUP_HORIZONTAL);
  self->rows = g_array_new (FALSE, FALSE, sizeof (RowWidgets));
}

/* @view must outlive the widget. */
GtkWidget *
quo_what_if_rows_new (QuoDiagramView *view)
{
  QuoWhatIfRows *self
    = g_object_new (QUO_TYPE_WHAT_IF_ROWS, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  self->view = view;
  self->canvas = quo_diagram_view_canvas (view);
  return GTK_WIDGET (self);
}
