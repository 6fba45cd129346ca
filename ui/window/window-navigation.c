/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Switches between the pages of a window, and sets its title. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "answer/answer.h"
#include "base/each.h"
#include "advise/showing.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static const struct
{
  const char *name; /* in the stack */
  const char *back; /* what the button says that leads there */
} places[] = {
  [QUO_PLACE_START] = { "start", N_ ("Back to the Start Page") },
  [QUO_PLACE_PAGE] = { "page", N_ ("Back to the Open Scenario") },
  [QUO_PLACE_GUIDE] = { "guide", N_ ("Back to the Questions") },
  [QUO_PLACE_STRATEGY] = { "strategy", N_ ("Back to the Strategy") },
  [QUO_PLACE_SPECTRUM] = { "spectrum", N_ ("Back to the Cost Comparison") },
  [QUO_PLACE_EXPERIMENT] = { "experiment", N_ ("Back to the Experiment") },
  [QUO_PLACE_HISTORY] = { "history", N_ ("Back to the Exercise") },
};

G_STATIC_ASSERT (G_N_ELEMENTS (places) == QUO_N_PLACES);

/* A presentation shows the open scenario too. */
QuoPlace
quo_window_place (QuoWindow *self)
{
  const char *shown = gtk_stack_get_visible_child_name (self->stack);

  for (guint i = 0; i < QUO_N_PLACES; i++)
    if (g_strcmp0 (places[i].name, shown) == 0)
      return (QuoPlace) i;
  return QUO_PLACE_PAGE;
}

/* Returns the draft that Save and Undo act on. */
QuoDraft *
quo_window_draft (QuoWindow *self)
{
  if (quo_window_place (self) == QUO_PLACE_HISTORY)
    return self->drafts[QUO_DRAFT_HISTORY];
  return self->drafts[quo_window_place (self) == QUO_PLACE_STRATEGY ? QUO_DRAFT_STRATEGY
                                                                    : QUO_DRAFT_SCENARIO];
}

/* Opens a scenario, and shows @event, @invariant or its verdict when the run is ready. */
static void
open_scenario (QuoWindow *self,
               QuoScenario *scenario,
               const char *invariant,
               guint32 event)
{
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, NULL);

  g_set_object (&intent->draft, self->drafts[QUO_DRAFT_SCENARIO]);
  intent->scenario = quo_scenario_ref (scenario);
  intent->invariant = invariant;
  intent->event = event;
  quo_window_request (self, intent);
}

static void
on_open_run (QuoWindow *self, QuoScenario *scenario)
{
  open_scenario (self, scenario, NULL, 0);
}

static void
on_open_operation (QuoWindow *self, QuoScenario *scenario, guint event)
{
  open_scenario (self, scenario, NULL, event);
}

/* Plays a scenario as a starter is played. */
static void
on_play (QuoWindow *self, QuoScenario *scenario)
{
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_NEW, NULL);

  g_set_object (&intent->draft, self->drafts[QUO_DRAFT_SCENARIO]);
  intent->scenario = quo_scenario_ref (scenario);
  quo_window_request (self, intent);
}

/* These pages are made on first use. */
static void
make_place (QuoWindow *self, QuoPlace place)
{
  QuoThemeKind theme = quo_appearance_theme (self->appearance);

  if (place == QUO_PLACE_GUIDE && self->guide_page == NULL)
    {
      self->guide_page = QUO_GUIDE_PAGE (quo_guide_page_new ());
      quo_guide_page_set_theme (self->guide_page, theme);
      gtk_stack_add_named (self->stack, GTK_WIDGET (self->guide_page),
                           places[place].name);
    }
  else if (place == QUO_PLACE_STRATEGY && self->strategy_page == NULL)
    {
      self->strategy_page
        = QUO_STRATEGY_PAGE (quo_strategy_page_new (self->drafts[QUO_DRAFT_STRATEGY]));
      quo_strategy_page_set_theme (self->strategy_page, theme);
      g_signal_connect_swapped (self->strategy_page, "open-run",
                                G_CALLBACK (on_open_run), self);
      gtk_stack_add_named (self->stack, GTK_WIDGET (self->strategy_page),
                           places[place].name);
    }
  else if (place == QUO_PLACE_SPECTRUM && self->spectrum_page == NULL)
    {
      self->spectrum_page = QUO_SPECTRUM_PAGE (quo_spectrum_page_new ());
      quo_spectrum_page_set_theme (self->spectrum_page, theme);
      g_signal_connect_swapped (self->spectrum_page, "open-run",
                                G_CALLBACK (on_open_operation), self);
      gtk_stack_add_named (self->stack, GTK_WIDGET (self->spectrum_page),
                           places[place].name);
    }
  else if (place == QUO_PLACE_EXPERIMENT && self->experiment_page == NULL)
    {
      self->experiment_page = quo_experiment_page_new (self->experiment);
      quo_experiment_page_set_theme (self->experiment_page, theme);
      gtk_stack_add_named (self->stack, GTK_WIDGET (self->experiment_page), places[place].name);
    }
  else if (place == QUO_PLACE_HISTORY && self->history_page == NULL)
    {
      self->history_page = quo_history_page_new (self->drafts[QUO_DRAFT_HISTORY]);
      quo_diagram_view_set_theme (quo_history_page_view (self->history_page), theme);
      g_signal_connect_swapped (self->history_page, "changed",
                                G_CALLBACK (quo_window_enable_by_needs), self);
      g_signal_connect_swapped (self->history_page, "play", G_CALLBACK (on_play), self);
      gtk_stack_add_named (self->stack, GTK_WIDGET (self->history_page), places[place].name);
    }
}

/* Returns the place that Back leads to, plus 1; 0 if there is none. */
static guint
origin_of (QuoWindow *self)
{
  QuoPlace place = quo_window_place (self);
  gboolean opens_files = place == QUO_PLACE_PAGE || place == QUO_PLACE_HISTORY;

  return opens_files && self->origins[place] == 0 ? QUO_PLACE_START + 1 : self->origins[place];
}

static void
show_back_button (QuoWindow *self)
{
  guint origin = origin_of (self);
  const char *text = origin > 0 ? _ (places[origin - 1].back) : NULL;

  gtk_widget_set_visible (self->back_button, origin > 0);
  if (text == NULL)
    return;
  /* Every other page lies beyond the start page. */
  gtk_button_set_icon_name (GTK_BUTTON (self->back_button), quo_window_place (self) == QUO_PLACE_START
                                                              ? "go-next-symbolic"
                                                              : "go-previous-symbolic");
  gtk_widget_set_tooltip_text (self->back_button, text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->back_button),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
}

static void
end_presentation (QuoWindow *self)
{
  if (self->presentation == NULL)
    return;
  gtk_window_unfullscreen (GTK_WINDOW (self));
  gtk_stack_remove (self->stack, GTK_WIDGET (g_steal_pointer (&self->presentation)));
}

static void
show_place (QuoWindow *self, QuoPlace place)
{
  make_place (self, place);
  /* GTK 4.8 never frees a widget that has the focus while it is hidden and then removed. */
  if (self->presentation != NULL)
    gtk_window_set_focus (GTK_WINDOW (self), NULL);
  if (place != QUO_PLACE_START)
    quo_start_page_stop (self->start_page);
  /* The first figures of the spectrum are there sooner than a transition ends. */
  gtk_stack_set_visible_child_full (self->stack, places[place].name,
                                    place == QUO_PLACE_SPECTRUM
                                      ? GTK_STACK_TRANSITION_TYPE_NONE
                                      : gtk_stack_get_transition_type (self->stack));
  end_presentation (self);
  show_back_button (self);
  quo_window_update_actions (self);
  quo_window_update_title (self);
}

/* Shows a page and remembers where Back leads. */
void
quo_window_go (QuoWindow *self, QuoPlace place)
{
  QuoPlace from = quo_window_place (self);

  if (from != place)
    self->origins[place] = from + 1;
  /* An empty window has nothing to go back to. */
  if ((place == QUO_PLACE_START || place == QUO_PLACE_HISTORY) && from == QUO_PLACE_PAGE
      && quo_document_is_empty (self->document))
    self->origins[place] = 0;
  show_place (self, place);
}

static char *
describe_file (GFile *file)
{
  return file != NULL ? quo_disk_display_name (file) : NULL;
}

static char *
describe_strategy (QuoWindow *self)
{
  guint n = quo_strategy_n_kinds (quo_draft_content (self->drafts[QUO_DRAFT_STRATEGY]));

  return g_strdup_printf (ngettext ("%u data set", "%u data sets", n), n);
}

void
quo_window_update_title (QuoWindow *self)
{
  QuoPlace place = quo_window_place (self);
  QuoDraft *draft = quo_window_draft (self);
  gboolean has_draft = (place == QUO_PLACE_PAGE || draft != self->drafts[QUO_DRAFT_SCENARIO])
                       && quo_draft_content (draft) != NULL;
  QuoScenario *tried = quo_experiment_task_status (self->experiment)->scenario;
  g_autofree char *title = NULL;
  g_autofree char *subtitle = NULL;

  if (has_draft)
    {
      g_autofree char *own = quo_draft_title (draft);
      g_autofree char *lesson = quo_window_describe_lesson (self);

      title = g_strconcat (quo_draft_is_modified (draft) ? "• " : "", own, NULL);
      subtitle = place == QUO_PLACE_STRATEGY ? describe_strategy (self)
                 : place == QUO_PLACE_HISTORY ? g_strdup (_ ("Check an Exercise"))
                 : lesson != NULL            ? g_steal_pointer (&lesson)
                 : quo_draft_kind (draft) == &quo_scenario_content
                   ? describe_file (quo_draft_file (draft))
                   : g_strdup (quo_run_summary (quo_draft_content (draft)));
      if (g_strcmp0 (subtitle, own) == 0)
        g_clear_pointer (&subtitle, g_free);
    }
  else if (place == QUO_PLACE_EXPERIMENT && tried != NULL)
    {
      title = g_strdup (*quo_scenario_title (tried) != '\0' ? quo_scenario_title (tried) : _ ("Untitled scenario"));
      subtitle = g_strdup (_ ("Real servers and simulation"));
    }
  else
    title = g_strdup (place == QUO_PLACE_GUIDE      ? _ ("Help Me Choose")
                      : place == QUO_PLACE_SPECTRUM ? _ ("What Consistency Costs")
                                                    : _ ("Quorate"));
  gtk_label_set_text (self->title_label, title);
  gtk_label_set_text (self->subtitle_label, subtitle != NULL ? subtitle : "");
  gtk_widget_set_visible (GTK_WIDGET (self->subtitle_label), subtitle != NULL);
  gtk_window_set_title (GTK_WINDOW (self), title);
}

static void
show_invariant (QuoWindow *self, QuoRun *run, const char *invariant)
{
  const GArray *findings = quo_run_answer (run)->findings;

  quo_each (const QuoFinding, finding, findings)
    if (g_strcmp0 (finding->subject, invariant) == 0)
      quo_document_go_to_event (self->document, finding->event);
}

/* Shows the event or verdict that the scenario was opened for, once the run is judged. */
void
quo_window_show_verdict (QuoWindow *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoVerdicts *verdicts = quo_document_verdicts (self->document);

  if (!self->is_showing || verdicts == NULL)
    return;
  self->is_showing = FALSE;
  if (quo_run_page_shown_lesson (self->page) != NULL)
    quo_run_page_investigate (self->page);
  if (self->event > 0)
    {
      quo_document_go_to_event (self->document, self->event);
      return;
    }
  if (self->invariant != NULL)
    {
      show_invariant (self, run, self->invariant);
      return;
    }
  quo_run_page_show_view (self->page, "history");
  quo_document_set_model (self->document, quo_verdicts_model (verdicts) + 1);
  quo_document_explain (self->document);
}

void
quo_window_on_show_example (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  guint end = 0, step = 0;
  const QuoShowing *showing = NULL;
  g_autofree char *folder = quo_gallery_folder ();
  g_autoptr (QuoScenario) scenario = NULL;
  g_autoptr (GError) error = NULL;

  g_variant_get (parameter, "(uu)", &end, &step);
  g_return_if_fail (end < QUO_N_ENDS && step < QUO_N_STEPS);
  showing = &quo_end_spec ((QuoEnd) end)->scenes[step];
  g_return_if_fail (showing->scenario != NULL);
  scenario = quo_showing_open (showing, folder, &error);
  if (scenario == NULL)
    quo_window_show_error (self, error->message);
  else
    open_scenario (self, scenario, showing->invariant, 0);
}

void
quo_window_on_guide (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  GtkWidget *first = NULL;

  quo_player_pause (self->player);
  quo_window_go (self, QUO_PLACE_GUIDE);
  first = quo_questionnaire_button (quo_guide_page_questionnaire (self->guide_page),
                                    QUO_QUESTION_FRESHNESS, 0);
  gtk_widget_grab_focus (first);
}

/* Shows the spectrum, which offers the open scenario as a workload. */
void
quo_window_on_spectrum (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoScenario *scenario = quo_document_scenario (self->document);

  quo_player_pause (self->player);
  quo_window_go (self, QUO_PLACE_SPECTRUM);
  quo_spectrum_page_set_scenario (self->spectrum_page, scenario);
  gtk_widget_grab_focus (quo_spectrum_page_scale (self->spectrum_page, "round-trip"));
}

/* Shows the spectrum with the open scenario as its workload. */
void
quo_window_on_compare (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  quo_window_on_spectrum (action, parameter, self);
  quo_spectrum_page_use_scenario (self->spectrum_page, TRUE);
}

void
quo_window_on_new_strategy (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_NEW_STRATEGY, NULL);

  g_set_object (&intent->draft, self->drafts[QUO_DRAFT_STRATEGY]);
  quo_window_request (self, intent);
}

/* Adds the guide's answers to the strategy as a new kind of data. */
void
quo_window_on_add_to_strategy (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  if (self->guide_page == NULL)
    return;
  if (quo_draft_content (self->drafts[QUO_DRAFT_STRATEGY]) == NULL)
    {
      g_autoptr (QuoStrategy) strategy = quo_strategy_new (_ ("My application"), NULL);

      quo_draft_set (self->drafts[QUO_DRAFT_STRATEGY], &quo_strategy_content, strategy, NULL);
    }
  quo_window_go (self, QUO_PLACE_STRATEGY);
  quo_strategy_page_add (
    self->strategy_page, quo_guide_page_name (self->guide_page),
    quo_questionnaire_answers (quo_guide_page_questionnaire (self->guide_page)));
}

void
quo_window_on_start (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  quo_window_show_start (user_data);
}

void
quo_window_on_back (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  guint origin = origin_of (self);

  if (origin == 0)
    return;
  /* The open scenario or history must stay within reach of the start page. */
  if (origin - 1 == QUO_PLACE_START
      && (quo_window_place (self) == QUO_PLACE_PAGE || quo_window_place (self) == QUO_PLACE_HISTORY))
    {
      quo_window_show_start (self);
      return;
    }
  quo_player_pause (self->player);
  if (origin - 1 == QUO_PLACE_START)
    quo_start_page_load (self->start_page, quo_appearance_theme (self->appearance));
  show_place (self, (QuoPlace) (origin - 1));
}

void
quo_window_watch_places (QuoWindow *self)
{
  g_signal_connect_swapped (self->document, "notify::verdicts",
                            G_CALLBACK (quo_window_show_verdict), self);
  quo_window_watch_course (self);
}
