/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/answer-canvas.h"

#include "base/each.h"
#include "canvas/excerpt.h"
#include "document/preview.h"
#include "document/remedy-preview.h"
#include "run/explanations.h"
#include "scenario/program.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "window/export/figure-button.h"
#include "window/results/diagram-notes.h"
#include "window/results/preview-pane.h"

#include <glib/gi18n-lib.h>

/* In a lower canvas, Now and Preview share one pane, px at the default text size. */
#define TWO_PANES_HEIGHT 520

/* A narrower canvas leaves exporting to the header bar. */
#define EXPORT_WIDTH 600

/* The axis and the footer of a figure, which may be out of sight, px. */
#define FOOT_HEIGHT 56

#define NOTE_LINES 5

struct _QuoAnswerCanvas
{
  GtkBox parent_instance;

  GtkWidget *panes;
  QuoPane *pane;
  GtkWidget *preview_pane;
  GtkWidget *switchers[2]; /* between Now and Preview, in the head of each */
  GtkWidget *extent;       /* between the violation and all operations */
  GtkWidget *back_button;
  GtkWidget *export_button;
  GtkWidget *notes;

  QuoDocument *document;
  QuoDocument *blank; /* for a pane that must lay nothing out */
  QuoRemedyPreview *preview;
  QuoFigureGuide *guide; /* of the latest preview, or NULL */
  QuoTime left_time;     /* that the user's panes showed; negative after an edit */
  QuoTime answer_time;   /* to which the answer has moved the playhead */
  GSimpleActionGroup *actions;
  const char *explaining; /* the id of the view that explains the answer */
  gboolean is_following;  /* it may select the finding of a new answer */
  gboolean is_fresh;      /* it has not gone to this run's answer yet */
  gboolean was_harmless;  /* the answer that it went to */
  gboolean has_remedy;    /* or had one before the edit whose answer is incomplete */
  gboolean is_preview_closed;
  gboolean is_preview_in_front;
  gboolean is_low;    /* it has room for only one figure */
  int crowded_height; /* at which two figures did not fit, or 0 */
};

G_DEFINE_FINAL_TYPE (QuoAnswerCanvas, quo_answer_canvas, GTK_TYPE_BOX)

static gboolean
shows_view (QuoAnswerCanvas *self, const char *id)
{
  return g_strcmp0 (quo_pane_view (self->pane), id) == 0;
}

static GSimpleAction *
find_action (QuoAnswerCanvas *self, const char *name)
{
  return G_SIMPLE_ACTION (g_action_map_lookup_action (G_ACTION_MAP (self->actions), name));
}

/* A part that is hidden hands the focus to the diagram. */
static void
set_visible (QuoAnswerCanvas *self, GtkWidget *part, gboolean is_visible)
{
  if (!is_visible && (gtk_widget_is_focus (part) || quo_child_with_focus (part) != NULL))
    gtk_widget_grab_focus (part == GTK_WIDGET (self->pane)
                             ? gtk_widget_get_first_child (self->switchers[1])
                             : GTK_WIDGET (quo_pane_diagram_view (self->pane)));
  gtk_widget_set_visible (part, is_visible);
}

/* The history's card and hierarchy would repeat the sidebar, and narration would distract from it. */
static void
hide_parts (QuoAnswerCanvas *self, gboolean is_paired)
{
  guint of_figure = is_paired ? QUO_HIDDEN_SPARE_ROOM : 0;
  guint parts = QUO_FIGURE_NARRATION;

  if (shows_view (self, "history"))
    parts = QUO_FIGURE_CARDS | QUO_FIGURE_MODELS;
  else if (shows_view (self, "figure"))
    parts = of_figure;
  quo_canvas_hide_parts (quo_pane_canvas (self->pane), parts);
  quo_canvas_hide_parts (quo_diagram_view_canvas (
                           quo_preview_pane_view (QUO_PREVIEW_PANE (self->preview_pane))),
                         of_figure | QUO_FIGURE_LEGEND);
}

static void
arrange_panes (QuoAnswerCanvas *self)
{
  gboolean has_preview
    = self->has_remedy && !self->is_preview_closed && shows_view (self, "figure");
  gboolean is_shared = has_preview && self->is_low;

  hide_parts (self, has_preview && !is_shared);
  self->is_preview_in_front &= is_shared;
  if (!self->is_preview_in_front)
    set_visible (self, GTK_WIDGET (self->pane), TRUE);
  for (guint i = 0; i < G_N_ELEMENTS (self->switchers); i++)
    set_visible (self, self->switchers[i], is_shared);
  set_visible (self, self->preview_pane, is_shared ? self->is_preview_in_front : has_preview);
  set_visible (self, GTK_WIDGET (self->pane), !self->is_preview_in_front);
  quo_pane_set_run_name (self->pane, has_preview && !is_shared ? _ ("Now") : "");
  g_simple_action_set_state (find_action (self, "front"),
                             g_variant_new_string (self->is_preview_in_front ? "preview" : "now"));
  g_simple_action_set_enabled (find_action (self, "show-preview"),
                               self->has_remedy && !has_preview);
}

static void
update_preview (QuoAnswerCanvas *self)
{
  QuoPreviewPane *pane = QUO_PREVIEW_PANE (self->preview_pane);
  QuoDocument *remedied = quo_remedy_preview_document (self->preview);
  const QuoRemedy *remedy = remedied != NULL ? quo_remedy_preview_remedy (self->preview) : NULL;
  gboolean is_incomplete = quo_document_answer (self->document) == NULL
                           || quo_document_is_previewing (self->document)
                           || quo_document_is_investigating (self->document);

  if (remedy == NULL && is_incomplete)
    quo_preview_pane_dim (pane);
  else
    {
      self->has_remedy = remedy != NULL;
      quo_preview_pane_show (pane, remedy != NULL ? remedied : self->blank,
                             remedy != NULL ? remedy->label : "");
    }
  arrange_panes (self);
}

static void
remember_frame (QuoAnswerCanvas *self, QuoCanvas *preview)
{
  QuoFigureGuide *guide = quo_canvas_guide (preview);

  if (guide == NULL)
    return;
  g_clear_pointer (&self->guide, quo_figure_guide_unref);
  self->guide = quo_figure_guide_ref (guide);
}

/* Once a remedy is applied, the figure has the period, the lanes and the axis of its preview. */
static void
keep_frame (QuoAnswerCanvas *self, QuoCanvas *canvas)
{
  if (self->guide != NULL && !quo_document_is_previewing (self->document))
    quo_canvas_inherit_guide (canvas, self->guide);
}

static gboolean
cuts_off_lane (QuoDiagramView *view)
{
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view));

  return quo_canvas_view (quo_diagram_view_canvas (view))->viewport.zoom <= 1
         && gtk_adjustment_get_upper (scroll) - gtk_adjustment_get_page_size (scroll) > FOOT_HEIGHT;
}

/* Two figures that have proved too high for the canvas share one pane until it grows. */
static void
follow_size (GtkWidget *widget)
{
  QuoAnswerCanvas *self = QUO_ANSWER_CANVAS (widget);
  int height = gtk_widget_get_height (widget);
  gboolean is_paired = !self->is_low && gtk_widget_get_visible (self->preview_pane);

  if (height == 0 || quo_document_is_previewing (self->document))
    return;
  set_visible (self, self->export_button,
               gtk_widget_get_width (widget) >= EXPORT_WIDTH * quo_text_scale ());
  if (is_paired
      && (cuts_off_lane (quo_pane_diagram_view (self->pane))
          || cuts_off_lane (quo_preview_pane_view (QUO_PREVIEW_PANE (self->preview_pane)))))
    self->crowded_height = height;

  gboolean is_low = height < TWO_PANES_HEIGHT * quo_text_scale () || height <= self->crowded_height;

  if (is_low == self->is_low)
    return;
  self->is_low = is_low;
  arrange_panes (self);
}

/* The figure explains a simulation, and the history a model that holds or a real system. */
static void
choose_view (QuoAnswerCanvas *self, const QuoVerdict *verdict)
{
  QuoRun *run = quo_document_run (self->document);
  QuoScenario *scenario = quo_run_scenario (run);
  gboolean is_simulated = scenario != NULL && !quo_scenario_has_programs (scenario);

  if (is_simulated && (verdict == NULL || verdict->kind == QUO_VERDICT_VIOLATED))
    self->explaining = "figure";
  else if (scenario != NULL || quo_history_operations (quo_run_history (run))->n > 0)
    self->explaining = "history";
  else
    self->explaining = "sequence";
  quo_document_show_future (self->document);
  quo_pane_set_view (self->pane, self->explaining);
  quo_canvas_set_folded (quo_pane_canvas (self->pane), TRUE);
}

/* A model that holds explains neither failed operations nor an edit of the figure. */
static void
go_to_answer (QuoAnswerCanvas *self)
{
  const QuoAnswer *answer = quo_document_answer (self->document);
  gboolean is_edited_figure = g_strcmp0 (self->explaining, "figure") == 0;
  gboolean ignores_model
    = is_edited_figure || (answer->grade == QUO_GRADE_IMPAIRED && answer->asked == NULL);

  self->is_fresh = FALSE;
  self->was_harmless = !quo_finding_is_bad (answer->main);
  quo_document_go_to_answer (self->document);
  self->answer_time = quo_document_time (self->document);
  choose_view (self, ignores_model ? NULL : quo_document_answer_verdict (self->document));
}

static void
update_tools (QuoAnswerCanvas *self)
{
  const QuoAnswer *answer = quo_document_answer (self->document);
  gboolean is_history = shows_view (self, "history"), is_folded = FALSE;
  gboolean has_left = self->explaining != NULL && !shows_view (self, self->explaining)
                      && !g_str_equal (self->explaining, "sequence");
  const char *back
    = g_strcmp0 (self->explaining, "history") == 0 ? _ ("Show History") : _ ("Show Figure");

  is_folded = quo_canvas_is_folded (quo_pane_canvas (self->pane));

  g_autofree char *notes = quo_diagram_notes (self->document, is_history && is_folded);

  gtk_label_set_text (GTK_LABEL (self->notes), notes);
  gtk_widget_set_visible (self->notes, *notes != '\0');
  set_visible (self, self->extent,
               is_history && answer != NULL && quo_finding_is_bad (answer->main));
  g_simple_action_set_state (find_action (self, "extent"),
                             g_variant_new_string (is_folded ? "violation" : "all"));
  gtk_button_set_label (GTK_BUTTON (self->back_button), back);
  quo_set_name (self->back_button, back);
  set_visible (self, self->back_button, has_left);
}

/* Nothing may resize the diagram during a drag. */
static void
update (QuoAnswerCanvas *self)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;

  gboolean is_answered = quo_document_answer (self->document) != NULL
                         && quo_document_verdicts (self->document) != NULL;

  if (!quo_document_is_previewing (self->document))
    {
      if (self->is_fresh && is_answered && (self->is_following || self->explaining == NULL))
        go_to_answer (self);
      update_tools (self);
    }
  update_preview (self);
}

static void
on_run (QuoAnswerCanvas *self)
{
  self->is_fresh = TRUE;
  if (quo_document_run (self->document) == NULL)
    self->explaining = NULL;
  update (self);
}

/* It goes to harm that only an experiment has found, unless the user has selected something. */
static void
on_deepened (QuoAnswerCanvas *self)
{
  const QuoAnswer *answer = quo_document_answer (self->document);

  if (answer != NULL && self->was_harmless && answer->grade >= QUO_GRADE_IMPAIRED
      && quo_document_selection (self->document) == 0)
    on_run (self);
}

/* A selected model is explained even if it holds and something else has failed. */
static void
on_model (QuoAnswerCanvas *self)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)) || quo_document_asked_model (self->document) < 0
      || quo_document_run (self->document) == NULL)
    return;
  choose_view (self, quo_document_verdict (self->document));
  update (self);
}

/* The history shows all operations while one that the violation does not involve is selected. */
static void
on_selection (QuoAnswerCanvas *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self->document);
  guint64 thing = quo_document_selection (self->document), index = quo_thing_index (thing);

  if (!gtk_widget_get_mapped (self->extent) || verdict == NULL)
    return;

  QuoRun *run = quo_document_run (self->document);
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  gboolean is_event = quo_thing_kind (thing) == QUO_THING_EVENT;

  if (is_event ? quo_run_trace (run) == NULL || index >= quo_run_n_events (run)
                   || quo_trace_kind (quo_run_trace (run), (guint32) index) != QUO_EVENT_INVOKE
               : quo_thing_kind (thing) != QUO_THING_OPERATION)
    return;

  const QuoExplanation *explanation
    = quo_verdicts_explanation (quo_document_verdicts (self->document), verdict->model);

  for (guint32 i = 0; i < verdict->n_operations; i++)
    if ((is_event ? o->call_event[verdict->operations[i]] : verdict->operations[i]) == index)
      return;
  if (explanation != NULL)
    quo_each (const guint32, operation, explanation->operations)
      if ((is_event ? o->call_event[*operation] : *operation) == index)
        return;
  quo_canvas_set_folded (quo_pane_canvas (self->pane), FALSE);
}

static void
show_answer (GSimpleAction *action, GVariant *unused, gpointer user_data)
{
  QuoAnswerCanvas *self = user_data;

  self->explaining = NULL;
  self->is_preview_in_front = FALSE;
  on_run (self);
}

static void
go_back (GSimpleAction *action, GVariant *unused, gpointer user_data)
{
  QuoAnswerCanvas *self = user_data;

  quo_pane_set_view (self->pane, self->explaining);
  quo_document_go_to_answer (self->document);
  quo_document_show_future (self->document);
}

static void
show_model (GSimpleAction *action, GVariant *unused, gpointer self)
{
  on_model (self);
}

/* Sequence shows an event that the figure leaves out. */
static void
show_event (GSimpleAction *action, GVariant *event, gpointer user_data)
{
  QuoAnswerCanvas *self = user_data;
  QuoBox box;

  self->is_preview_in_front = FALSE;
  quo_document_go_to_message (self->document, g_variant_get_uint32 (event));
  quo_document_show_future (self->document);
  if (shows_view (self, "history"))
    self->explaining = "history";
  if (!shows_view (self, "figure")
      || !quo_scene_get_id_bounds (quo_canvas_scene (quo_pane_canvas (self->pane)),
                                   quo_document_selection (self->document), &box))
    quo_pane_set_view (self->pane, "sequence");
  arrange_panes (self);
}

static void
show_preview (GSimpleAction *action, GVariant *unused, gpointer user_data)
{
  QuoAnswerCanvas *self = user_data;

  gtk_widget_grab_focus (GTK_WIDGET (quo_pane_diagram_view (self->pane)));
  quo_pane_set_view (self->pane, "figure");
  self->is_preview_closed = FALSE;
  self->is_preview_in_front = TRUE;
  arrange_panes (self);
}

static void
close_preview (GSimpleAction *action, GVariant *unused, gpointer self)
{
  QUO_ANSWER_CANVAS (self)->is_preview_closed = TRUE;
  arrange_panes (self);
}

static void
change_front (GSimpleAction *action, GVariant *front, gpointer self)
{
  QUO_ANSWER_CANVAS (self)->is_preview_in_front
    = g_str_equal (g_variant_get_string (front, NULL), "preview");
  arrange_panes (self);
}

static void
change_extent (GSimpleAction *action, GVariant *extent, gpointer user_data)
{
  QuoAnswerCanvas *self = user_data;
  gboolean is_folded = g_str_equal (g_variant_get_string (extent, NULL), "violation");

  quo_canvas_set_folded (quo_pane_canvas (self->pane), is_folded);
  if (is_folded)
    quo_document_explain (self->document);
}

static void
forget_left_time (QuoAnswerCanvas *self)
{
  self->left_time = -1;
}

/* The playhead returns with the user's panes, unless the user has moved it or keeps a selection. */
static void
restore_time (QuoAnswerCanvas *self)
{
  gboolean is_untouched = quo_document_time (self->document) == self->answer_time
                          && quo_document_selection (self->document) == 0;

  if (self->left_time >= 0 && is_untouched && !gtk_widget_get_visible (GTK_WIDGET (self)))
    quo_document_set_time (self->document, self->left_time);
}

static void
on_map (QuoAnswerCanvas *self)
{
  self->left_time = self->answer_time = quo_document_time (self->document);
  self->is_preview_closed = self->is_low = FALSE;
  self->crowded_height = 0;
  show_answer (NULL, NULL, self);
  quo_pane_set_document (self->pane, self->document);
}

static void
on_unmap (QuoAnswerCanvas *self)
{
  self->has_remedy = FALSE;
  quo_pane_set_document (self->pane, self->blank);
  quo_preview_pane_show (QUO_PREVIEW_PANE (self->preview_pane), self->blank, "");
  g_simple_action_set_enabled (find_action (self, "show-preview"), FALSE);
  g_clear_pointer (&self->guide, quo_figure_guide_unref);
  restore_time (self);
}

static void
quo_answer_canvas_finalize (GObject *object)
{
  QuoAnswerCanvas *self = QUO_ANSWER_CANVAS (object);

  g_clear_pointer (&self->guide, quo_figure_guide_unref);
  g_object_unref (self->actions);
  g_object_unref (self->blank);
  g_object_unref (self->preview);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_answer_canvas_parent_class)->finalize (object);
}

static void
quo_answer_canvas_class_init (QuoAnswerCanvasClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_answer_canvas_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "answercanvas");
}

static void
add_toggle (GtkWidget *switcher, const char *label, const char *action)
{
  GtkWidget *button = quo_box_add (switcher, gtk_toggle_button_new_with_label (label));

  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))),
                           PANGO_ELLIPSIZE_END);
  gtk_actionable_set_detailed_action_name (GTK_ACTIONABLE (button), action);
  quo_set_name (button, label);
}

static GtkWidget *
switcher_new (void)
{
  GtkWidget *switcher = g_object_new (GTK_TYPE_BOX, "valign", GTK_ALIGN_CENTER, NULL);

  gtk_widget_add_css_class (switcher, "switcher");
  return switcher;
}

static void
add_tools (QuoAnswerCanvas *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->switchers); i++)
    {
      self->switchers[i] = switcher_new ();
      add_toggle (self->switchers[i], _ ("Now"), "answer.front::now");
      add_toggle (self->switchers[i], _ ("Preview"), "answer.front::preview");
    }
  self->extent = switcher_new ();
  add_toggle (self->extent, _ ("Violation"), "answer.extent::violation");
  add_toggle (self->extent, _ ("All Operations"), "answer.extent::all");
  self->back_button = quo_button_new (_ ("Show Figure"), NULL);
  g_object_set (self->back_button, "action-name", "answer.back", "valign", GTK_ALIGN_CENTER, NULL);
  quo_pane_add_tool (self->pane, self->back_button);
  quo_pane_add_tool (self->pane, self->extent);
}

static void
quo_answer_canvas_init (QuoAnswerCanvas *self)
{
  static const GActionEntry entries[] = {
    { "show-answer", show_answer },
    { "back", go_back },
    { "show-model", show_model },
    { "show-event", show_event, "u" },
    { "show-preview", show_preview },
    { "close-preview", close_preview },
    { "front", NULL, "s", "'now'", change_front },
    { "extent", NULL, "s", "'violation'", change_extent },
  };

  self->actions = g_simple_action_group_new ();
  g_action_map_add_action_entries (G_ACTION_MAP (self->actions), entries, G_N_ELEMENTS (entries),
                                   self);
  self->panes = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  g_object_set (self->panes, "homogeneous", TRUE, "vexpand", TRUE, NULL);
  self->pane = QUO_PANE (quo_box_add (self->panes, g_object_new (QUO_TYPE_PANE, NULL)));
  add_tools (self);
  self->preview_pane
    = quo_box_add (self->panes,
                   quo_preview_pane_new (quo_pane_diagram_view (self->pane), self->switchers[1]));
  self->notes = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "diagram-notes"));
  quo_label_wrap (self->notes, NOTE_LINES);
  arrange_panes (self);
  quo_after_each_frame (GTK_WIDGET (self), follow_size);
}

/* The switcher is last, so that it has the same place in both heads. */
static void
add_last_tools (QuoAnswerCanvas *self)
{
  self->export_button = quo_figure_button_new (self->document, quo_pane_diagram_view (self->pane));
  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (self->export_button))),
                           PANGO_ELLIPSIZE_END);
  quo_pane_add_tool (self->pane, self->export_button);
  quo_pane_add_tool (self->pane, self->switchers[0]);
}

/* The parent must insert quo_answer_canvas_actions() as "answer". */
QuoAnswerCanvas *
quo_answer_canvas_new (QuoDocument *document)
{
  QuoAnswerCanvas *self = g_object_new (QUO_TYPE_ANSWER_CANVAS, "orientation",
                                        GTK_ORIENTATION_VERTICAL, "visible", FALSE, NULL);
  GConnectFlags flags = G_CONNECT_SWAPPED | G_CONNECT_AFTER;

  self->document = g_object_ref (document);
  self->blank = quo_document_new ();
  self->preview = quo_remedy_preview_of (document);
  add_last_tools (self);
  g_signal_connect_object (self->pane, "notify::view", G_CALLBACK (update), self, flags);
  g_signal_connect_object (quo_pane_canvas (self->pane), "folded-changed", G_CALLBACK (update),
                           self, flags);
  g_signal_connect_object (document, "notify::model", G_CALLBACK (on_model), self, flags);
  g_signal_connect_object (document, "notify::selection", G_CALLBACK (on_selection), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self, flags);
  g_signal_connect_object (document, "answer-deepened", G_CALLBACK (on_deepened), self, flags);
  g_signal_connect_object (self->preview, "changed", G_CALLBACK (update), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (forget_left_time), self, flags);
  g_signal_connect_object (quo_diagram_view_canvas (
                             quo_preview_pane_view (QUO_PREVIEW_PANE (self->preview_pane))),
                           "content-changed", G_CALLBACK (remember_frame), self, flags);
  g_signal_connect_object (quo_pane_canvas (self->pane), "content-changed", G_CALLBACK (keep_frame),
                           self, flags);
  g_signal_connect_after (self, "map", G_CALLBACK (on_map), NULL);
  g_signal_connect_after (self, "unmap", G_CALLBACK (on_unmap), NULL);
  quo_pane_set_view (self->pane, "history");
  quo_pane_set_document (self->pane, self->blank);
  return self;
}

void
quo_answer_canvas_set_theme (QuoAnswerCanvas *self, QuoThemeKind theme)
{
  quo_pane_set_theme (self->pane, theme);
  quo_diagram_view_set_theme (quo_preview_pane_view (QUO_PREVIEW_PANE (self->preview_pane)), theme);
}

/* While the user edits a selection, a new answer must not replace it with its finding. */
void
quo_answer_canvas_set_following (QuoAnswerCanvas *self, gboolean is_following)
{
  self->is_following = is_following;
  update (self);
}

/* Returns: (transfer none): the pane of the present run */
QuoPane *
quo_answer_canvas_pane (QuoAnswerCanvas *self)
{
  return self->pane;
}

GActionGroup *
quo_answer_canvas_actions (QuoAnswerCanvas *self)
{
  return G_ACTION_GROUP (self->actions);
}
