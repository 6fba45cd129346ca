/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/search-panel.h"

#include "check/explanation.h"
#include "document/search-job.h"
#include "document/job.h"
#include "document/same-run.h"
#include "explore/orders.h"
#include "contract/display-names.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define STEPS_MAX 99
#define TICK_MS   200

/* The position of "Guarantees only" among the goals. */
#define GOAL_GUARANTEES 1

struct _QuoSearchPanel
{
  GtkBox parent_instance;

  GtkWidget *controls;
  GtkDropDown *goal;
  GtkSpinButton *steps;
  GtkWidget *pressed; /* the button that began the search */
  GtkWidget *bar;
  GtkWidget *status;
  GtkWidget *notes;
  GtkWidget *stop_button;
  GtkWidget *open_button;

  QuoDocument *document;
  QuoScenario *scenario; /* that is searched */
  GPtrArray *goals;      /* ids in the order of the drop-down; the first two are NULL */
  const char *model;     /* that is tested besides the guarantees, or NULL */
  QuoJob *job;           /* while a search runs */
  QuoSearchJobResult *result;
};

G_DEFINE_FINAL_TYPE (QuoSearchPanel, quo_search_panel, GTK_TYPE_BOX)

static void
forget (QuoSearchPanel *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->result, quo_search_job_result_free);
}

static void
show_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoSearchPanel *self = user_data;
  double fraction = 0;
  const char *text = quo_search_job_describe (progress, &fraction);

  gtk_label_set_text (GTK_LABEL (self->status), text);
  if (fraction < 0)
    gtk_progress_bar_pulse (GTK_PROGRESS_BAR (self->bar));
  else
    gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->bar), fraction);
}

/* Progress takes the place of the buttons, so it is in sight where they were. */
static void
update (QuoSearchPanel *self)
{
  gboolean is_running = self->job != NULL;

  gtk_widget_set_visible (self->controls, !is_running);
  if (!is_running && gtk_widget_is_focus (self->stop_button))
    gtk_widget_grab_focus (self->pressed);
  gtk_widget_set_visible (self->bar, is_running);
  /* This ends its pulse, which would go on asking for frames. */
  if (!is_running)
    gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->bar), 0);
  gtk_widget_set_visible (self->stop_button, is_running);
  gtk_widget_set_visible (self->status, is_running || self->result != NULL);
  gtk_widget_set_visible (self->open_button, self->result != NULL && self->result->json != NULL);
  gtk_widget_set_visible (self->notes, self->result != NULL);
  if (self->result == NULL)
    return;
  gtk_label_set_text (GTK_LABEL (self->status), self->result->text);
  gtk_label_set_text (GTK_LABEL (self->notes), self->result->notes);
  gtk_widget_set_tooltip_text (self->notes, self->result->details);
}

static void
on_open (QuoSearchPanel *self)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.open-found", "(su)", self->result->json,
                              self->result->event);
}

static void
on_done (gpointer result, const GError *error, gpointer user_data)
{
  QuoSearchPanel *self = user_data;

  forget (self);
  self->result = result;
  update (self);
  quo_say (GTK_WIDGET (self), self->result->text);
  if (self->result->json != NULL)
    on_open (self);
}

static void
begin (QuoSearchPanel *self, QuoScenario *scenario, GtkWidget *button, guint n_steps)
{
  guint choice = gtk_drop_down_get_selected (self->goal);

  if (scenario == NULL)
    return;
  forget (self);
  self->pressed = button;
  self->model = choice == 0 ? quo_document_model_to_test (self->document) : NULL;
  self->job = quo_search_job_start (scenario, self->goals->pdata[choice], self->model,
                                    n_steps, on_done, self);
  quo_job_watch (self->job, TICK_MS, show_progress);
  show_progress (quo_job_progress (self->job), self);
  update (self);
  gtk_widget_grab_focus (self->stop_button);
}

static void
on_find (QuoSearchPanel *self, GtkWidget *button)
{
  begin (self, self->scenario, button, 0);
}

static void
on_orders (QuoSearchPanel *self, GtkWidget *button)
{
  gtk_spin_button_update (self->steps);
  begin (self, self->scenario, button, (guint) gtk_spin_button_get_value_as_int (self->steps));
}

static void
on_stop (QuoSearchPanel *self)
{
  if (self->job != NULL)
    quo_job_cancel (self->job);
}

static void
offer_goals (QuoSearchPanel *self, const QuoDeclaration *declaration)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);

  g_ptr_array_set_size (self->goals, 2);
  gtk_string_list_append (names, _ ("Invariants and the selected model"));
  gtk_string_list_append (names, _ ("Guarantees only"));
  for (const QuoInvariantSpec *spec = declaration->invariants; spec != NULL && spec->id != NULL;
       spec++)
    {
      g_ptr_array_add (self->goals, (char *) spec->id);
      gtk_string_list_append (names, quo_display_name (spec->id));
    }
  for (guint i = 0; declaration->ops != 0 && i < QUO_N_MODELS; i++)
    {
      g_ptr_array_add (self->goals, (char *) quo_model_spec ((QuoModel) i)->id);
      gtk_string_list_append (names, _ (quo_model_spec ((QuoModel) i)->title));
    }
  gtk_drop_down_set_model (self->goal, G_LIST_MODEL (names));
}

/* A result says nothing about another goal. */
static void
on_goal (QuoSearchPanel *self)
{
  if (self->result == NULL)
    return;
  forget (self);
  update (self);
}

static void
on_model (QuoSearchPanel *self)
{
  GtkStringList *names = GTK_STRING_LIST (gtk_drop_down_get_model (self->goal));
  const QuoVerdict *verdict = quo_document_verdict (self->document);

  if (verdict == NULL && quo_document_verdicts (self->document) == NULL)
    return;
  if (names != NULL && quo_document_model_to_test (self->document) != NULL)
    {
      const char *noun = quo_model_noun (verdict->model);
      /* TRANSLATORS: %s is a consistency model, with a small first letter in English. */
      g_autofree char *name = g_strdup_printf (_ ("Invariants and %s"), noun);
      char *initial = g_strrstr (name, noun);
      guint selected = gtk_drop_down_get_selected (self->goal);

      if (g_str_has_prefix (name, "Invariants and ") && g_ascii_islower (initial[1]))
        *initial = g_ascii_tolower (*initial);
      g_signal_handlers_block_by_func (self->goal, on_goal, self);
      gtk_string_list_splice (names, 0, 1, (const char *[]){ name, NULL });
      gtk_drop_down_set_selected (self->goal, selected);
      g_signal_handlers_unblock_by_func (self->goal, on_goal, self);
    }
  if (gtk_drop_down_get_selected (self->goal) == 0
      && g_strcmp0 (self->model, quo_document_model_to_test (self->document)) != 0)
    on_goal (self);
}

/* What was found says nothing of another scenario. */
static void
on_scenario (QuoSearchPanel *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  g_autoptr (QuoScenario) old = g_steal_pointer (&self->scenario);

  if (scenario == NULL || old == NULL || !quo_only_presentation_differs (old, scenario))
    forget (self);
  update (self);
  if (scenario == NULL)
    return;
  self->scenario = quo_scenario_ref (scenario);
  if (old == NULL || quo_scenario_protocol (old) != quo_scenario_protocol (scenario))
    offer_goals (self, &quo_scenario_protocol (scenario)->declaration);
}

static void
quo_search_panel_dispose (GObject *object)
{
  QuoSearchPanel *self = QUO_SEARCH_PANEL (object);

  forget (self);
  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->goals, g_ptr_array_unref);
  G_OBJECT_CLASS (quo_search_panel_parent_class)->dispose (object);
}

static void
quo_search_panel_class_init (QuoSearchPanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_search_panel_dispose;
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/panels/search-panel.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, controls);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, goal);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, steps);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, bar);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, status);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, notes);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, stop_button);
  gtk_widget_class_bind_template_child (widget_class, QuoSearchPanel, open_button);
  gtk_widget_class_bind_template_callback (widget_class, on_find);
  gtk_widget_class_bind_template_callback (widget_class, on_orders);
  gtk_widget_class_bind_template_callback (widget_class, on_stop);
  gtk_widget_class_bind_template_callback (widget_class, on_open);
}

static void
quo_search_panel_init (QuoSearchPanel *self)
{
  self->goals = g_ptr_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_wrap_tooltip (self->notes);
  gtk_spin_button_set_range (self->steps, 1, STEPS_MAX);
  gtk_spin_button_set_increments (self->steps, 1, 10);
  gtk_spin_button_set_value (self->steps, QUO_ORDERS_STEPS);
  quo_set_choice (self->goal, _ ("Property to check"));
  quo_name_controls (GTK_WIDGET (self));
}

/**
 * quo_search_panel_new:
 * @document: whose scenario is searched
 *
 * Returns: (transfer floating): the panel; it hands what it finds to "win.open-found"
 */
GtkWidget *
quo_search_panel_new (QuoDocument *document)
{
  QuoSearchPanel *self = g_object_new (QUO_TYPE_SEARCH_PANEL, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  g_signal_connect_swapped (document, "notify::model", G_CALLBACK (on_model), self);
  g_signal_connect_swapped (document, "notify::verdicts", G_CALLBACK (on_model), self);
  g_signal_connect_swapped (self->goal, "notify::selected", G_CALLBACK (on_goal), self);
  on_scenario (self);
  on_model (self);
  return GTK_WIDGET (self);
}

/* Searches @scenario, a variant of the document's, for a violation of its guarantees. */
void
quo_search_panel_start (QuoSearchPanel *self, QuoScenario *scenario)
{
  g_return_if_fail (QUO_IS_SEARCH_PANEL (self));
  gtk_drop_down_set_selected (self->goal, GOAL_GUARANTEES);
  begin (self, scenario, GTK_WIDGET (self->goal), 0);
}
