/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/history/history-page.h"

#include "document/typed-history.h"
#include "exercise/kinds.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/wrap-layout.h"
#include "window/history/answer-list.h"
#include "window/history/history-editor.h"
#include "window/history/model-list.h"
#include "window/history/verdict-row.h"

#include <glib/gi18n-lib.h>

#define SIDE_WIDTH   420
#define MODELS_MOST  260 /* px of height */
#define DETAIL_LINES 4
/* Px. GTK 4.18 warns if the page can be narrower than the header bar. */
#define CANVAS_MIN 360

struct _QuoHistoryPage
{
  GtkWidget parent_instance;

  QuoHistoryEditor *editor;
  GtkWidget *hide_button;
  GtkWidget *checker_button;
  GtkWidget *play_button;
  GtkWidget *answer; /* holds the two lists, of which one is visible */
  QuoModelList *models;
  QuoAnswerList *answers;
  GtkWidget *headline;
  GtkWidget *detail;
  QuoDiagramView *view;

  QuoDraft *draft;
  QuoExerciseState *state;
};

G_DEFINE_FINAL_TYPE (QuoHistoryPage, quo_history_page, GTK_TYPE_WIDGET)

static void
show_headline (QuoHistoryPage *self, const QuoExerciseContent *content)
{
  const char *text = content->headline != NULL ? content->headline : "";

  if (*text != '\0' && !g_str_equal (text, gtk_label_get_text (GTK_LABEL (self->headline))))
    quo_say (GTK_WIDGET (self), text);
  gtk_label_set_text (GTK_LABEL (self->headline), text);
  quo_verdict_set_tone (self->headline, content->has_verdict ? &content->verdict : NULL);
  gtk_label_set_text (GTK_LABEL (self->detail), content->detail != NULL ? content->detail : "");
}

static void
update (QuoHistoryPage *self)
{
  const QuoExerciseContent *content = quo_exercise_state_content (self->state);
  gboolean is_history = content->exercise == NULL;

  gtk_widget_set_visible (self->answer, content->has_list);
  gtk_widget_set_visible (GTK_WIDGET (self->models), is_history);
  gtk_widget_set_visible (GTK_WIDGET (self->answers), !is_history);
  if (!is_history)
    quo_answer_list_show (self->answers, content->exercise, content->answer);
  else if (content->headline != NULL)
    quo_model_list_show (self->models, content->rows, content->model);
  show_headline (self, content);
  gtk_widget_set_visible (self->checker_button, is_history);
  gtk_widget_set_visible (self->play_button, content->play != NULL);
  if (content->play != NULL)
    gtk_button_set_label (GTK_BUTTON (self->play_button), content->play);
}

static void
on_play (QuoHistoryPage *self)
{
  g_autoptr (QuoScenario) scenario = quo_exercise_state_play (self->state);

  g_signal_emit_by_name (self, "play", scenario);
}

static void
on_hide (QuoHistoryPage *self, GtkCheckButton *button)
{
  quo_exercise_state_hide_answer (self->state, gtk_check_button_get_active (button));
}

static void
on_model_chosen (QuoHistoryPage *self, guint model)
{
  quo_exercise_state_choose_model (self->state, model);
}

static void
on_answer_chosen (QuoHistoryPage *self, guint nth)
{
  quo_exercise_state_choose_answer (self->state, nth);
}

static void
on_checked (QuoHistoryPage *self, const GError *error)
{
  quo_history_editor_show_message (self->editor, error, quo_exercise_state_hint (self->state));
}

static void
on_read (QuoHistoryPage *self)
{
  g_signal_emit_by_name (self, "changed");
}

/* See quo_exercise_state_clear(). */
void
quo_history_page_clear (QuoHistoryPage *self)
{
  quo_exercise_state_clear (self->state);
}

static void
quo_history_page_dispose (GObject *object)
{
  QuoHistoryPage *self = QUO_HISTORY_PAGE (object);

  g_clear_object (&self->state);
  g_clear_object (&self->draft);
  if (gtk_widget_get_first_child (GTK_WIDGET (self)) != NULL)
    gtk_widget_unparent (gtk_widget_get_first_child (GTK_WIDGET (self)));
  G_OBJECT_CLASS (quo_history_page_parent_class)->dispose (object);
}

static void
quo_history_page_class_init (QuoHistoryPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_history_page_dispose;
  gtk_widget_class_set_layout_manager_type (GTK_WIDGET_CLASS (klass), QUO_TYPE_WRAP_LAYOUT);
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("play", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_POINTER);
}

static void
quo_history_page_init (QuoHistoryPage *self)
{
}

/* An example replaces the user's own text as a step that can be undone. */
static void
on_example (QuoHistoryPage *self, GtkButton *button)
{
  const QuoTypedHistory *before = quo_draft_content (self->draft);
  g_autoptr (QuoTypedHistory) example
    = quo_typed_history_new (g_object_get_data (G_OBJECT (button), "quo-example"), before);

  if (quo_draft_is_modified (self->draft) || quo_draft_file (self->draft) != NULL
      || quo_draft_undo_name (self->draft) != NULL)
    quo_draft_edit (self->draft, example, _ ("Show Example"), TRUE);
  else
    quo_draft_set (self->draft, &quo_typed_history_content, example, NULL);
  quo_history_editor_focus (self->editor, FALSE);
}

static void
add_example (QuoHistoryPage *self, GtkWidget *box, const char *title, const char *text)
{
  GtkWidget *button = quo_box_add (box, gtk_button_new_with_label (title));

  gtk_widget_set_tooltip_text (button, _ ("Replace the text with an example"));
  g_object_set_data (G_OBJECT (button), "quo-example", (gpointer) text);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_example), self);
}

static GtkWidget *
make_examples (QuoHistoryPage *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  quo_box_add (box, quo_label_new (_ ("Examples:"), "muted"));
  add_example (self, box, _ ("History"), QUO_HISTORY_EXAMPLE);
  for (const QuoExerciseKind *const *kind = quo_exercise_kinds (); *kind != NULL; kind++)
    add_example (self, box, _ ((*kind)->title), (*kind)->example);
  quo_name_controls (box);
  return box;
}

static GtkWidget *
make_lists (QuoHistoryPage *self)
{
  GtkWidget *lists = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->models = QUO_MODEL_LIST (quo_box_add (lists, g_object_new (QUO_TYPE_MODEL_LIST, NULL)));
  self->answers = QUO_ANSWER_LIST (quo_box_add (lists, g_object_new (QUO_TYPE_ANSWER_LIST, NULL)));
  g_signal_connect_swapped (self->models, "chosen", G_CALLBACK (on_model_chosen), self);
  g_signal_connect_swapped (self->answers, "chosen", G_CALLBACK (on_answer_chosen), self);
  return g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", lists, "hscrollbar-policy",
                       GTK_POLICY_NEVER, "propagate-natural-height", TRUE, "vexpand", FALSE,
                       "max-content-height", MODELS_MOST, NULL);
}

static GtkWidget *
make_side (QuoHistoryPage *self)
{
  GtkWidget *side = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  GtkWidget *tools = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);

  gtk_widget_add_css_class (side, "history-side");
  self->editor = quo_history_editor_new (self->draft);
  quo_box_add (side, make_examples (self));
  quo_box_add (side, GTK_WIDGET (self->editor));
  self->answer = quo_box_add (side, make_lists (self));
  self->hide_button
    = quo_box_add (tools, gtk_check_button_new_with_mnemonic (_ ("_Hide the Answer")));
  gtk_widget_set_hexpand (self->hide_button, TRUE);
  gtk_widget_set_tooltip_text (self->hide_button,
                               _ ("Remove the answer from the window and from exports"));
  self->checker_button = quo_box_add (tools, gtk_button_new_with_mnemonic (_ ("_Be the Checker")));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->checker_button), "win.be-the-checker");
  quo_name_controls (quo_box_add (side, tools));
  self->play_button = quo_box_add (tools, gtk_button_new ());
  g_signal_connect_swapped (self->hide_button, "toggled", G_CALLBACK (on_hide), self);
  g_signal_connect_swapped (self->play_button, "clicked", G_CALLBACK (on_play), self);
  return side;
}

static GtkWidget *
make_canvas (QuoHistoryPage *self)
{
  GtkWidget *canvas = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *head = quo_box_add (canvas, gtk_box_new (GTK_ORIENTATION_VERTICAL, 2));

  gtk_widget_set_size_request (canvas, CANVAS_MIN, -1);
  gtk_widget_add_css_class (head, "history-head");
  self->headline = quo_box_add (head, quo_paragraph_new ("", "history-headline"));
  self->detail = quo_box_add (head, quo_paragraph_new ("", "muted"));
  quo_label_wrap (self->detail, DETAIL_LINES);
  self->view = QUO_DIAGRAM_VIEW (quo_diagram_view_new ());
  quo_set_name (quo_box_add (canvas, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->view,
                                                   "hexpand", TRUE, "vexpand", TRUE, NULL)),
                _ ("Exercise"));
  return canvas;
}

/* In a low window the side scrolls. */
static GtkWidget *
make_scrolling (GtkWidget *side)
{
  return g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", side, "hscrollbar-policy",
                       GTK_POLICY_NEVER, NULL);
}

/* @draft holds a QuoTypedHistory, or nothing yet. */
QuoHistoryPage *
quo_history_page_new (QuoDraft *draft)
{
  QuoHistoryPage *self = g_object_new (QUO_TYPE_HISTORY_PAGE, NULL);

  self->draft = g_object_ref (draft);

  GtkWidget *paned
    = g_object_new (GTK_TYPE_PANED, "start-child", make_scrolling (make_side (self)), "end-child",
                    make_canvas (self), "position", SIDE_WIDTH, "resize-start-child", FALSE,
                    "shrink-start-child", FALSE, "shrink-end-child", FALSE, "hexpand", TRUE, NULL);

  gtk_widget_set_parent (paned, GTK_WIDGET (self));
  quo_set_name (paned, _ ("Position of the pane divider"));
  self->state = quo_exercise_state_new (draft, quo_diagram_view_canvas (self->view));
  g_signal_connect_swapped (self->state, "changed", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->state, "checked", G_CALLBACK (on_checked), self);
  g_signal_connect_swapped (self->state, "read", G_CALLBACK (on_read), self);
  update (self);
  on_checked (self, NULL);
  return self;
}

/* With @selects_all, typing or pasting replaces the text. */
void
quo_history_page_focus_text (QuoHistoryPage *self, gboolean selects_all)
{
  quo_history_editor_focus (self->editor, selects_all);
}

/* Returns: (transfer none): the view of the picture */
QuoDiagramView *
quo_history_page_view (QuoHistoryPage *self)
{
  return self->view;
}

/* Returns: (transfer none): the last valid text, with its lines as processes; empty without one */
QuoDocument *
quo_history_page_document (QuoHistoryPage *self)
{
  return quo_exercise_state_document (self->state);
}

/* Returns: (transfer none): the document of the view, whose lines may be transactions */
QuoDocument *
quo_history_page_shown_document (QuoHistoryPage *self)
{
  return quo_canvas_document (quo_diagram_view_canvas (self->view));
}
