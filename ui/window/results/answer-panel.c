/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/answer-panel.h"

#include "answer/concurrency.h"
#include "document/preview.h"
#include "experiment/session.h"
#include "widget/common/names.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/cluster-summary.h"
#include "window/experiment/experiment-bar.h"
#include "window/panels/seeds-panel.h"
#include "window/results/answer-parts.h"
#include "window/results/cause-block.h"
#include "window/results/earlier-runs.h"
#include "window/results/fact-section.h"
#include "window/results/remedy-block.h"

#include <glib/gi18n-lib.h>

#define SPACING     6
#define DIM_OPACITY 0.3

struct _QuoAnswerPanel
{
  GtkBox parent_instance;

  GtkWidget *scroller;
  GtkWidget *column;
  GtkWidget *concurrency;
  GtkWidget *pairs;
  GtkWidget *tests;
  QuoSeedsPanel *seeds;
  GtkWidget *search;
  GtkWidget *database;
  GtkWidget *try_button;
  GtkWidget *n_runs;
  GtkWidget *earlier;

  QuoDocument *document;
  int height; /* of @column in the latest frame */
};

G_DEFINE_FINAL_TYPE (QuoAnswerPanel, quo_answer_panel, GTK_TYPE_BOX)

static void
show_pairs (QuoAnswerPanel *self)
{
  const QuoAnswer *answer = quo_document_answer (self->document);
  g_autofree char *pairs
    = answer != NULL ? quo_list_concurrent_events (quo_document_run (self->document),
                                                   quo_answer_find (answer, &quo_kind_concurrent))
                     : NULL;

  quo_answer_part_set_text (self->pairs, pairs);
  quo_answer_part_set_visible (self->concurrency, pairs != NULL);
}

static void
update (GtkWidget *widget)
{
  QuoAnswerPanel *self = QUO_ANSWER_PANEL (widget);
  QuoScenario *scenario = quo_document_scenario (self->document);
  const QuoExperimentDatabase *database
    = scenario != NULL ? quo_experiment_database_of (scenario) : NULL;
  g_autofree char *label
    = database != NULL ? g_strdup_printf (_ ("Try on %s"), database->name) : NULL;

  show_pairs (self);
  quo_answer_part_set_visible (self->tests, scenario != NULL);
  quo_answer_part_set_visible (self->earlier, scenario != NULL);
  quo_answer_part_set_visible (self->database, database != NULL);
  quo_answer_part_set_text (self->try_button, label);
}

/* During a drag only the verdict bar follows the edit, so the panel is outdated. */
static void
on_preview (QuoAnswerPanel *self)
{
  gboolean is_outdated = quo_document_is_previewing (self->document);

  gtk_widget_set_opacity (GTK_WIDGET (self), is_outdated ? DIM_OPACITY : 1);
}

/* Returns the tool that has the focus, or NULL. */
static GtkWidget *
find_used_tool (QuoAnswerPanel *self)
{
  return quo_child_with_focus (self->earlier) != NULL ? self->earlier
                                                      : quo_child_with_focus (self->tests);
}

/* The tools are at the bottom, where their results or a longer answer would push them out of sight. */
static void
keep_tool_in_sight (GtkWidget *widget)
{
  QuoAnswerPanel *self = QUO_ANSWER_PANEL (widget);
  GtkAdjustment *scroll
    = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scroller));
  graphene_rect_t box;

  if (gtk_widget_get_height (self->column) == self->height)
    return;
  self->height = gtk_widget_get_height (self->column);

  GtkWidget *tool = find_used_tool (self);

  if (tool != NULL && gtk_widget_compute_bounds (tool, self->column, &box))
    gtk_adjustment_clamp_page (scroll, box.origin.y, box.origin.y + box.size.height + SPACING);
}

/* A long translation must not widen the sidebar. */
static void
shorten_buttons (GtkWidget *root)
{
  if (GTK_IS_LABEL (root) && gtk_widget_get_ancestor (root, GTK_TYPE_BUTTON) != NULL)
    gtk_label_set_ellipsize (GTK_LABEL (root), PANGO_ELLIPSIZE_END);
  for (GtkWidget *child = gtk_widget_get_first_child (root);
       child != NULL && !GTK_IS_POPOVER (root); child = gtk_widget_get_next_sibling (child))
    shorten_buttons (child);
}

static void
quo_answer_panel_finalize (GObject *object)
{
  QuoAnswerPanel *self = QUO_ANSWER_PANEL (object);

  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_answer_panel_parent_class)->finalize (object);
}

static void
quo_answer_panel_class_init (QuoAnswerPanelClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_answer_panel_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "answerpanel");
}

static void
quo_answer_panel_init (QuoAnswerPanel *self)
{
  self->scroller = quo_box_add (GTK_WIDGET (self), quo_sidebar_column_new (&self->column));
  quo_after_each_frame (GTK_WIDGET (self), keep_tool_in_sight);
}

static void
add_database (QuoAnswerPanel *self)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, SPACING);

  self->database = quo_box_add (self->tests, gtk_box_new (GTK_ORIENTATION_VERTICAL, SPACING));
  self->try_button = quo_box_add (self->database, quo_answer_button_new (_ ("Try This")));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->try_button), "win.try");
  quo_box_add (quo_box_add (self->database, row),
               quo_paragraph_new (_ ("Number of runs on real servers"), "muted"));
  self->n_runs = quo_box_add (row, quo_experiment_runs_field_new ());
  gtk_widget_set_valign (self->n_runs, GTK_ALIGN_CENTER);
  quo_box_add (self->database, quo_answer_action_link_new (_ ("Show Result"), "win.show-trial"));
  quo_box_add (self->database,
               quo_answer_action_link_new (_ ("View Recorded Run"), "win.view-recorded"));
  quo_name_controls (row);
}

static void
add_tests (QuoAnswerPanel *self)
{
  self->tests = quo_box_add (self->column, quo_sidebar_block_new ());
  gtk_widget_set_vexpand (self->tests, TRUE);
  quo_box_add (self->tests, quo_paragraph_new (_ ("Test further"), "strong"));
  self->seeds
    = QUO_SEEDS_PANEL (quo_box_add (self->tests, g_object_new (QUO_TYPE_SEEDS_PANEL, NULL)));
  quo_seeds_panel_set_document (self->seeds, self->document);
  self->search = quo_box_add (self->tests, quo_search_panel_new (self->document));
  shorten_buttons (self->tests);
  add_database (self);
  quo_box_add (self->tests, quo_cluster_tolerance_new (self->document));
}

/* The panel activates the actions of a #QuoAnswerCanvas. */
GtkWidget *
quo_answer_panel_new (QuoDocument *document)
{
  QuoAnswerPanel *self
    = g_object_new (QUO_TYPE_ANSWER_PANEL, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  self->document = g_object_ref (document);
  for (QuoAnswerAspect aspect = 0; aspect < QUO_N_ASPECTS; aspect++)
    quo_fact_section_add (self->column, document, aspect);
  self->concurrency = quo_box_add (self->column, quo_sidebar_block_new ());
  quo_box_add (self->concurrency, quo_paragraph_new (_ ("Concurrent events"), "strong"));
  self->pairs = quo_box_add (self->concurrency, quo_paragraph_new ("", NULL));
  quo_cause_block_add (self->column, document);
  quo_remedy_block_add (self->column, document);
  add_tests (self);
  self->earlier
    = quo_box_add (self->column, quo_sidebar_section_new (_ ("Compare with earlier runs"), FALSE));
  quo_box_add (quo_sidebar_section_body (QUO_SIDEBAR_SECTION (self->earlier)),
               quo_earlier_runs_new (document));
  g_signal_connect_object (document, "preview", G_CALLBACK (on_preview), self, G_CONNECT_SWAPPED);
  quo_follow_answer (GTK_WIDGET (self), GTK_WIDGET (self), document, update);
  return GTK_WIDGET (self);
}

void
quo_answer_panel_set_theme (QuoAnswerPanel *self, QuoThemeKind theme)
{
  quo_seeds_panel_set_theme (self->seeds, theme);
}

QuoSearchPanel *
quo_answer_panel_search (QuoAnswerPanel *self)
{
  return QUO_SEARCH_PANEL (self->search);
}

/* Returns the number of runs on real servers, including one that was typed but not yet confirmed. */
guint
quo_answer_panel_n_database_runs (QuoAnswerPanel *self)
{
  gtk_spin_button_update (GTK_SPIN_BUTTON (self->n_runs));
  return (guint) gtk_spin_button_get_value_as_int (GTK_SPIN_BUTTON (self->n_runs));
}
