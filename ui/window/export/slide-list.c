/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/export/slide-list.h"

#include "diagram/pages/lesson/step-list.h"
#include "document/caption.h"
#include "document/step-edits.h"
#include "export/request.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/export/slide-row.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  QuoSlideChange change;
  guint row;
  char *text; /* or NULL */
} SlideEdit;

struct _QuoSlideList
{
  GtkWidget parent_instance;

  GtkWidget *scroller;
  GtkListBox *box;
  guint n_rows;
  gboolean reveals_selection; /* as soon as its row has been laid out */

  QuoDocument *document; /* NULL: the list is read-only */
  GArray *steps;         /* of QuoRunStep, by row; NULL until those of the run are known */
  GArray *slides;        /* of QuoExportedSlide, or NULL */
  GQueue waiting;        /* of SlideEdit, until the run has caught up with the previous edit */
};

enum
{
  SELECTED,
  EDITED,
  FAILED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (QuoSlideList, quo_slide_list, GTK_TYPE_WIDGET)

static void
slide_edit_free (gpointer edit)
{
  g_free (((SlideEdit *) edit)->text);
  g_free (edit);
}

static QuoSlideRow *
get_row (QuoSlideList *self, guint nth)
{
  return QUO_SLIDE_ROW (gtk_list_box_get_row_at_index (self->box, (int) nth));
}

static const QuoRunStep *
get_step (QuoSlideList *self, guint nth)
{
  return &g_array_index (self->steps, QuoRunStep, nth);
}

static gboolean
edit_document (QuoSlideList *self, const SlideEdit *edit, GError **error)
{
  const QuoRunStep *step = get_step (self, edit->row);

  if (edit->change == QUO_SLIDE_REWORD)
    return quo_document_reword_step (self->document, step, edit->text, error);
  if (edit->change == QUO_SLIDE_HIDE || edit->change == QUO_SLIDE_SHOW)
    return quo_document_hide_step (self->document, step, edit->change == QUO_SLIDE_HIDE, error);
  /* The second half of a double click finds the caption gone. */
  if (step->outdated == NULL)
    return TRUE;
  if (edit->change == QUO_SLIDE_KEEP_CAPTION)
    return quo_document_keep_caption (self->document, step, error);
  return quo_document_remove_caption (self->document, step, error);
}

/* Returns FALSE if @edit has to wait for the run. */
static gboolean
try_edit (QuoSlideList *self, const SlideEdit *edit)
{
  QuoDraft *draft = QUO_DRAFT (self->document);
  gconstpointer before = quo_draft_content (draft);
  g_autoptr (GError) error = NULL;

  if (self->steps == NULL)
    return FALSE;
  if (edit_document (self, edit, &error))
    {
      if (quo_draft_content (draft) != before)
        g_signal_emit (self, signals[EDITED], 0);
      return TRUE;
    }
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_BUSY))
    return FALSE;
  quo_slide_row_set_step (get_row (self, edit->row), get_step (self, edit->row));
  g_signal_emit (self, signals[FAILED], 0, error->message);
  return TRUE;
}

static void
apply_waiting_edits (QuoSlideList *self)
{
  for (SlideEdit *edit = NULL; (edit = g_queue_pop_head (&self->waiting)) != NULL;)
    {
      if (!try_edit (self, edit))
        {
          g_queue_push_head (&self->waiting, edit);
          return;
        }
      slide_edit_free (edit);
    }
}

static void
on_change_requested (QuoSlideList *self, guint change, const char *text, GtkListBoxRow *row)
{
  SlideEdit edit = { change, (guint) gtk_list_box_row_get_index (row), g_strdup (text) };

  g_queue_push_tail (&self->waiting, g_memdup2 (&edit, sizeof edit));
  apply_waiting_edits (self);
}

static void
add_row (QuoSlideList *self)
{
  QuoSlideRow *row = quo_slide_row_new ();

  g_signal_connect_swapped (row, "change-requested", G_CALLBACK (on_change_requested), self);
  gtk_list_box_append (self->box, GTK_WIDGET (row));
  self->n_rows++;
}

/* Its neighbour inherits the selection and the focus. */
static void
remove_last_row (QuoSlideList *self)
{
  GtkListBoxRow *row = GTK_LIST_BOX_ROW (get_row (self, --self->n_rows));
  GtkListBoxRow *previous
    = self->n_rows > 0 ? GTK_LIST_BOX_ROW (get_row (self, self->n_rows - 1)) : NULL;

  if (gtk_list_box_row_is_selected (row))
    gtk_list_box_select_row (self->box, previous);
  if (previous != NULL && gtk_widget_get_focus_child (GTK_WIDGET (self->box)) == GTK_WIDGET (row))
    gtk_widget_grab_focus (GTK_WIDGET (previous));
  gtk_list_box_remove (self->box, GTK_WIDGET (row));
}

/* The rows are reused, so that the selection, the focus and the scroll position stay. */
static void
set_n_rows (QuoSlideList *self, guint n_rows)
{
  /* A waiting edit names its step by the row. */
  if (n_rows != self->n_rows)
    g_queue_clear_full (&self->waiting, slide_edit_free);
  while (self->n_rows < n_rows)
    add_row (self);
  while (self->n_rows > n_rows)
    remove_last_row (self);
}

/* The list begins at the first outdated caption, because that needs a decision. */
static void
ensure_selection (QuoSlideList *self)
{
  guint nth = 0;

  if (self->n_rows == 0 || gtk_list_box_get_selected_row (self->box) != NULL)
    return;
  while (self->steps != NULL && nth < self->n_rows && get_step (self, nth)->outdated == NULL)
    nth++;

  QuoSlideRow *row = get_row (self, nth < self->n_rows ? nth : 0);

  gtk_list_box_select_row (self->box, GTK_LIST_BOX_ROW (row));
  gtk_widget_grab_focus (GTK_WIDGET (row));
  self->reveals_selection = TRUE;
}

static void
reveal_selection (GtkWidget *widget)
{
  QuoSlideList *self = QUO_SLIDE_LIST (widget);
  GtkWidget *row = GTK_WIDGET (gtk_list_box_get_selected_row (self->box));
  graphene_rect_t box;

  if (!self->reveals_selection || row == NULL || gtk_widget_get_height (row) <= 0
      || !gtk_widget_compute_bounds (row, GTK_WIDGET (self->box), &box))
    return;
  self->reveals_selection = FALSE;

  GtkAdjustment *down = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scroller));
  double least = box.origin.y + box.size.height - gtk_adjustment_get_page_size (down);

  /* Unlike gtk_adjustment_clamp_page(), this ends the animation that the focus has started, which
   * aims at where the row was before its layout. */
  gtk_adjustment_set_value (down, MIN (MAX (gtk_adjustment_get_value (down), least), box.origin.y));
}

/* Returns the row of @slide from @first on, or -1. A time range may omit steps, and several steps
 * may have one time. */
static int
find_row (QuoSlideList *self, const QuoExportedSlide *slide, guint first)
{
  int found = -1;

  for (guint i = first; i < self->steps->len; i++)
    {
      const QuoRunStep *step = get_step (self, i);

      if (!quo_run_step_is_shown (step) || step->time != slide->time
          || step->is_headline != slide->is_headline)
        continue;
      if (g_strcmp0 (step->text, quo_scene_get_title (slide->scene)) == 0)
        return (int) i;
      found = found < 0 ? (int) i : found;
    }
  return found;
}

static void
number_steps (QuoSlideList *self)
{
  guint next = 0;

  for (guint i = 0; i < self->n_rows; i++)
    quo_slide_row_set_slide (get_row (self, i), -1);
  for (guint i = 0; self->slides != NULL && i < self->slides->len; i++)
    {
      int row = find_row (self, &g_array_index (self->slides, QuoExportedSlide, i), next);

      if (row < 0)
        continue;
      quo_slide_row_set_slide (get_row (self, (guint) row), (int) i);
      next = (guint) row + 1;
    }
}

static void
list_slides (QuoSlideList *self)
{
  set_n_rows (self, self->slides != NULL ? self->slides->len : 0);
  for (guint i = 0; i < self->n_rows; i++)
    {
      const char *title
        = quo_scene_get_title (g_array_index (self->slides, QuoExportedSlide, i).scene);

      quo_slide_row_set_sentence (get_row (self, i), title != NULL ? title : "");
      quo_slide_row_set_slide (get_row (self, i), (int) i);
    }
  ensure_selection (self);
}

/* The rows keep their numbers until the slides of the new run are there. */
static void
list_steps (QuoSlideList *self)
{
  QuoNarrative *narrative = quo_document_request_narrative (self->document);

  g_clear_pointer (&self->steps, g_array_unref);
  if (narrative == NULL)
    return;
  self->steps = quo_list_slide_steps (quo_document_run (self->document), narrative);
  set_n_rows (self, self->steps->len);
  for (guint i = 0; i < self->n_rows; i++)
    quo_slide_row_set_step (get_row (self, i), get_step (self, i));
  if (self->slides != NULL)
    number_steps (self);
  ensure_selection (self);
  g_signal_emit (self, signals[SELECTED], 0);
  apply_waiting_edits (self);
}

static void
on_run (QuoSlideList *self)
{
  g_clear_pointer (&self->slides, g_array_unref);
  list_steps (self);
}

static void
on_row_selected (QuoSlideList *self)
{
  g_signal_emit (self, signals[SELECTED], 0);
}

static void
on_row_activated (QuoSlideList *self, GtkListBoxRow *row)
{
  self->reveals_selection = TRUE;
  quo_slide_row_reword (QUO_SLIDE_ROW (row));
}

/* Tab visits the controls of one row and then leaves the list. The arrow keys change the row. */
static gboolean
quo_slide_list_focus (GtkWidget *widget, GtkDirectionType direction)
{
  QuoSlideList *self = QUO_SLIDE_LIST (widget);
  GtkWidget *row = gtk_widget_get_focus_child (GTK_WIDGET (self->box));
  GtkListBoxRow *selected = gtk_list_box_get_selected_row (self->box);

  if (direction != GTK_DIR_TAB_FORWARD && direction != GTK_DIR_TAB_BACKWARD)
    return GTK_WIDGET_CLASS (quo_slide_list_parent_class)->focus (widget, direction);
  if (row == NULL)
    return selected != NULL && gtk_widget_grab_focus (GTK_WIDGET (selected));
  if (direction == GTK_DIR_TAB_BACKWARD && gtk_widget_is_focus (row))
    return FALSE;
  return gtk_widget_child_focus (gtk_list_box_row_get_child (GTK_LIST_BOX_ROW (row)), direction)
         || (direction == GTK_DIR_TAB_BACKWARD && gtk_widget_grab_focus (row));
}

static void
quo_slide_list_dispose (GObject *object)
{
  QuoSlideList *self = QUO_SLIDE_LIST (object);

  if (self->scroller != NULL)
    g_signal_handlers_disconnect_by_data (self->box, self);
  g_clear_pointer (&self->scroller, gtk_widget_unparent);
  g_queue_clear_full (&self->waiting, slide_edit_free);
  g_clear_pointer (&self->steps, g_array_unref);
  g_clear_pointer (&self->slides, g_array_unref);
  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_slide_list_parent_class)->dispose (object);
}

static void
quo_slide_list_class_init (QuoSlideListClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_slide_list_dispose;
  widget_class->focus = quo_slide_list_focus;
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "slidelist");
  signals[SELECTED]
    = g_signal_new ("selected", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[EDITED]
    = g_signal_new ("edited", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[FAILED] = g_signal_new ("failed", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                  G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
quo_slide_list_init (QuoSlideList *self)
{
  self->box = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_BROWSE,
                            "activate-on-single-click", FALSE, NULL);
  self->scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "hscrollbar-policy", GTK_POLICY_NEVER,
                                 "child", self->box, NULL);
  gtk_viewport_set_scroll_to_focus (GTK_VIEWPORT (gtk_widget_get_parent (GTK_WIDGET (self->box))),
                                    TRUE);
  gtk_widget_add_css_class (GTK_WIDGET (self->box), "rows");
  quo_set_name (GTK_WIDGET (self->box), _ ("Slides"));
  gtk_widget_set_parent (self->scroller, GTK_WIDGET (self));
  gtk_widget_set_hexpand (GTK_WIDGET (self), FALSE);
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
  g_signal_connect_swapped (self->box, "row-selected", G_CALLBACK (on_row_selected), self);
  g_signal_connect_swapped (self->box, "row-activated", G_CALLBACK (on_row_activated), self);
  quo_after_each_frame (GTK_WIDGET (self), reveal_selection);
}

/**
 * quo_slide_list_new:
 * @document: (nullable): has the steps to edit; %NULL for a read-only list
 */
QuoSlideList *
quo_slide_list_new (QuoDocument *document)
{
  QuoSlideList *self = g_object_new (QUO_TYPE_SLIDE_LIST, NULL);

  if (document == NULL)
    return self;
  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "narrated", G_CALLBACK (list_steps), self);
  list_steps (self);
  return self;
}

/**
 * quo_slide_list_set_slides:
 * @slides: (nullable) (element-type QuoExportedSlide): those of the export, if it has any
 */
void
quo_slide_list_set_slides (QuoSlideList *self, GArray *slides)
{
  g_clear_pointer (&self->slides, g_array_unref);
  self->slides = slides != NULL ? g_array_ref (slides) : NULL;
  if (self->document == NULL)
    list_slides (self);
  else if (self->steps != NULL)
    number_steps (self);
}

/* Returns the slide of the selected row, from 0, or -1 if it has none. */
int
quo_slide_list_selected_slide (QuoSlideList *self)
{
  GtkListBoxRow *row = gtk_list_box_get_selected_row (self->box);

  return row != NULL ? quo_slide_row_slide (QUO_SLIDE_ROW (row)) : -1;
}
