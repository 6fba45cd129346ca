/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/strategy-page.h"

#include "diagram/views/advice/strategy-map.h"
#include "widget/common/beside.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/advise/rehearsal-bar.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define LIST_WIDTH  290
#define WAY_WIDTH   380
#define PANEL_WIDTH 560

struct _QuoStrategyPage
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *title;
  GtkWidget *summary;
  GtkWidget *database; /* for all data that has none of its own */
  GtkWidget *list;
  GtkWidget *remove;
  QuoRehearsalBar *rehearsal;

  GtkWidget *detail;
  GtkWidget *hint;     /* while there is no data */
  GtkWidget *name;
  GtkWidget *why;
  GtkWidget *problem;
  GtkWidget *undecided;
  GtkWidget *outcome_box;
  GtkWidget *outcome;
  QuoQuestionnaire *questionnaire;
  QuoAdvicePanel *panel;

  QuoDraft *draft;
  QuoDatabases *databases; /* NULL: the table cannot be read */
  guint selected;
  gboolean is_filling;
};

static guint open_run_signal;

G_DEFINE_FINAL_TYPE (QuoStrategyPage, quo_strategy_page, GTK_TYPE_WIDGET)

static QuoStrategy *
strategy_of (QuoStrategyPage *self)
{
  return quo_draft_content (self->draft);
}

/* The kind of data that is selected, or NULL. */
static const QuoDataKind *
selected_kind (QuoStrategyPage *self)
{
  QuoStrategy *strategy = strategy_of (self);

  return strategy != NULL && self->selected < quo_strategy_n_kinds (strategy)
           ? quo_strategy_kind (strategy, self->selected)
           : NULL;
}

/* Takes @next. */
static void
edit (QuoStrategyPage *self, QuoStrategy *next, const char *name)
{
  if (!quo_strategy_equal (next, strategy_of (self)))
    quo_draft_edit (self->draft, next, name, TRUE);
  quo_strategy_unref (next);
}

static GtkWidget *
make_row (QuoStrategyPage *self, const QuoDataKind *kind)
{
  GtkWidget *row = gtk_list_box_row_new ();
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  const QuoRehearsal *run = quo_rehearsal_bar_find (self->rehearsal, strategy_of (self), kind);
  QuoRehearsalResult result = run != NULL ? quo_rehearsal_result (run) : QUO_REHEARSAL_NOT_RUN;
  const char *tone = result == QUO_REHEARSAL_HELD       ? "tone-good"
                     : result == QUO_REHEARSAL_VIOLATED ? "tone-bad"
                                                        : "muted";
  g_autofree char *told = run != NULL ? quo_rehearsal_describe (run) : NULL;
  const char *title = _ (quo_end_spec (kind->end)->title);
  g_autofree char *model
    = kind->is_decided ? g_strdup (title) : g_strdup_printf (_ ("%s (assumed)"), title);
  GtkWidget *mark = NULL;

  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), box);
  quo_box_add (box, words);
  quo_box_add (words, quo_paragraph_new (quo_strategy_translate (kind->name), "strong"));
  quo_box_add (words, quo_paragraph_new (model, kind->is_decided ? "card-protocol"
                                                                 : "tone-warn"));
  mark = quo_box_add (box, gtk_label_new (run != NULL ? quo_rehearsal_sign (run) : ""));
  gtk_widget_add_css_class (mark, "sign");
  gtk_widget_add_css_class (mark, tone);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  quo_strategy_translate (kind->name),
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  told != NULL ? told : model, -1);
  return row;
}

static void
fill_list (QuoStrategyPage *self)
{
  QuoStrategy *strategy = strategy_of (self);
  guint n = quo_strategy_n_kinds (strategy);
  GtkListBox *list = GTK_LIST_BOX (self->list);

  quo_box_clear (self->list);
  for (guint i = 0; i < n; i++)
    gtk_list_box_append (list, make_row (self, quo_strategy_kind (strategy, i)));
  self->selected = MIN (self->selected, n > 0 ? n - 1 : 0);
  if (n > 0)
    gtk_list_box_select_row (list,
                             gtk_list_box_get_row_at_index (list, (int) self->selected));
}

/* Leaves the cursor where it is when the text is the same. */
static void
set_text (GtkWidget *entry, const char *text)
{
  const char *typed = gtk_editable_get_text (GTK_EDITABLE (entry));

  /* What a person is typing stays, even if it happens to have a translation. */
  if (strcmp (typed, text) != 0 && strcmp (quo_strategy_translate (typed), text) != 0)
    gtk_editable_set_text (GTK_EDITABLE (entry), text);
}

static void
show_outcome (QuoStrategyPage *self, const QuoDataKind *kind)
{
  const QuoRehearsal *run = quo_rehearsal_bar_find (self->rehearsal, strategy_of (self), kind);
  g_autofree char *told = run != NULL ? quo_rehearsal_describe (run) : NULL;
  g_autofree char *text = g_strjoin (" ", run != NULL ? quo_rehearsal_sign (run) : "", told, NULL);

  gtk_widget_set_visible (self->outcome_box, run != NULL);
  gtk_widget_set_visible (gtk_widget_get_last_child (self->outcome_box),
                          run != NULL && run->scenario != NULL);
  gtk_label_set_text (GTK_LABEL (self->outcome), text);
}

static void
show_kind (QuoStrategyPage *self)
{
  const QuoDataKind *kind = selected_kind (self);
  const QuoDatabase *database = NULL;

  gtk_widget_set_visible (self->detail, kind != NULL);
  gtk_widget_set_visible (self->hint, kind == NULL);
  gtk_widget_set_sensitive (self->remove, kind != NULL);
  if (kind == NULL)
    return;
  set_text (self->name, quo_strategy_translate (kind->name));
  set_text (self->why, quo_strategy_translate (kind->why));
  gtk_widget_set_visible (self->problem, FALSE);

  g_autofree char *assumed = quo_answers_describe_assumed (&kind->answers);

  gtk_widget_set_visible (self->undecided, assumed != NULL);
  gtk_label_set_text (GTK_LABEL (self->undecided), assumed != NULL ? assumed : "");
  show_outcome (self, kind);
  quo_questionnaire_set_answers (self->questionnaire, &kind->answers);
  quo_advice_panel_set_answers (self->panel, kind->end, &kind->answers);
  if (self->databases != NULL)
    database = quo_strategy_find_database (strategy_of (self), kind, self->databases,
                                           NULL);
  quo_advice_panel_set_database (self->panel, database != NULL ? database->id : NULL);
}

static void
show_database (QuoStrategyPage *self)
{
  const char *id = quo_strategy_database (strategy_of (self));
  guint selected = 0;

  for (guint i = 0; self->databases != NULL && i < quo_databases_n (self->databases); i++)
    if (g_strcmp0 (quo_databases_nth (self->databases, i)->id, id) == 0)
      selected = i + 1;
  gtk_drop_down_set_selected (GTK_DROP_DOWN (self->database), selected);
}

static void
on_content (QuoStrategyPage *self)
{
  QuoStrategy *strategy = strategy_of (self);

  if (strategy == NULL)
    return;
  self->is_filling = TRUE;
  set_text (self->title, quo_strategy_title (strategy));
  set_text (self->summary, quo_strategy_summary (strategy));
  show_database (self);
  quo_rehearsal_bar_follow (self->rehearsal, strategy);
  fill_list (self);
  show_kind (self);
  self->is_filling = FALSE;
}

static void
on_row (QuoStrategyPage *self, GtkListBoxRow *row)
{
  if (self->is_filling || row == NULL)
    return;
  self->selected = (guint) gtk_list_box_row_get_index (row);
  self->is_filling = TRUE;
  show_kind (self);
  self->is_filling = FALSE;
}

/* Whether an entry still shows @text. Taking a translation over would be an edit. */
static gboolean
is_unchanged (GtkWidget *entry, const char *text)
{
  return g_str_equal (gtk_editable_get_text (GTK_EDITABLE (entry)), text);
}

static void
on_title (QuoStrategyPage *self)
{
  if (self->is_filling || strategy_of (self) == NULL)
    return;
  if (is_unchanged (self->title, quo_strategy_title (strategy_of (self)))
      && is_unchanged (self->summary, quo_strategy_summary (strategy_of (self))))
    return;
  edit (self,
        quo_strategy_with_title (strategy_of (self),
                                 gtk_editable_get_text (GTK_EDITABLE (self->title)),
                                 gtk_editable_get_text (GTK_EDITABLE (self->summary))),
        _ ("Change the title"));
}

static void
on_database (QuoStrategyPage *self)
{
  guint selected = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->database));

  if (self->is_filling || strategy_of (self) == NULL || self->databases == NULL)
    return;
  edit (self,
        quo_strategy_with_database (
          strategy_of (self), -1,
          selected > 0 ? quo_databases_nth (self->databases, selected - 1)->id : NULL),
        _ ("Choose the database"));
}

/* Sets the database of the selected data. The strategy's default is not repeated there. */
static void
on_own_database (QuoStrategyPage *self, const char *id)
{
  const QuoDataKind *kind = selected_kind (self);
  gboolean is_usual
    = g_strcmp0 (id, quo_strategy_database (strategy_of (self))) == 0;
  g_autofree char *step = NULL;

  if (self->is_filling || kind == NULL)
    return;
  step = g_strdup_printf (_ ("Change the database for “%s”"), quo_strategy_translate (kind->name));
  edit (self,
        quo_strategy_with_database (strategy_of (self), (int) self->selected,
                                    is_usual ? NULL : id),
        step);
}

static void
on_answered (QuoStrategyPage *self)
{
  const QuoDataKind *kind = selected_kind (self);
  QuoAnswers shown = quo_answers_on_path (quo_questionnaire_answers (self->questionnaire));
  g_autofree char *step = NULL;

  if (self->is_filling || kind == NULL)
    return;
  step = g_strdup_printf (_ ("Change the requirements of “%s”"), quo_strategy_translate (kind->name));
  edit (self,
        quo_strategy_with_kind (strategy_of (self), self->selected, kind->name, kind->why,
                                &shown),
        step);
}

static void
on_name (QuoStrategyPage *self)
{
  const QuoDataKind *kind = selected_kind (self);

  if (self->is_filling || kind == NULL)
    return;
  quo_strategy_page_rename (self,
                            is_unchanged (self->name, quo_strategy_translate (kind->name))
                              ? kind->name
                              : gtk_editable_get_text (GTK_EDITABLE (self->name)));
}

static void
on_why (QuoStrategyPage *self)
{
  const QuoDataKind *kind = selected_kind (self);
  const char *why = gtk_editable_get_text (GTK_EDITABLE (self->why));

  if (self->is_filling || kind == NULL
      || is_unchanged (self->why, quo_strategy_translate (kind->why)))
    return;
  edit (self,
        quo_strategy_with_kind (strategy_of (self), self->selected, kind->name,
                                *why != '\0' ? why : NULL, &kind->answers),
        _ ("Change the rationale"));
}

static void
on_add (QuoStrategyPage *self)
{
  QuoAnswers answers;

  quo_answers_init (&answers);
  quo_strategy_page_add (self, "", &answers);
  gtk_widget_grab_focus (self->name);
}

static void
quo_strategy_page_dispose (GObject *object)
{
  QuoStrategyPage *self = QUO_STRATEGY_PAGE (object);

  if (self->draft != NULL)
    g_signal_handlers_disconnect_by_data (self->draft, self);
  self->is_filling = TRUE;
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->databases, quo_databases_free);
  g_clear_object (&self->draft);
  G_OBJECT_CLASS (quo_strategy_page_parent_class)->dispose (object);
}

/* The list gets the focus. In an entry the next key would replace the text. */
static gboolean
quo_strategy_page_grab_focus (GtkWidget *widget)
{
  QuoStrategyPage *self = QUO_STRATEGY_PAGE (widget);
  GtkListBoxRow *row = gtk_list_box_get_selected_row (GTK_LIST_BOX (self->list));

  return gtk_widget_grab_focus (row != NULL ? GTK_WIDGET (row) : self->title);
}

static void
quo_strategy_page_class_init (QuoStrategyPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_strategy_page_dispose;
  widget_class->grab_focus = quo_strategy_page_grab_focus;
  open_run_signal
    = g_signal_new ("open-run", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                    NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "strategypage");
}

/* Enter or leaving the entry applies its text, as one edit. */
static GtkWidget *
make_entry (QuoStrategyPage *self, const char *name, GCallback changed)
{
  GtkWidget *entry = gtk_entry_new ();
  GtkEventController *focus = gtk_event_controller_focus_new ();

  gtk_entry_set_placeholder_text (GTK_ENTRY (entry), name);
  quo_set_name (entry, name);
  g_signal_connect_swapped (entry, "activate", changed, self);
  g_signal_connect_swapped (focus, "leave", changed, self);
  gtk_widget_add_controller (entry, focus);
  return entry;
}

static GtkWidget *
make_databases (QuoStrategyPage *self)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  GtkWidget *widget = NULL;

  gtk_string_list_append (names, _ ("No database selected"));
  for (guint i = 0; self->databases != NULL && i < quo_databases_n (self->databases); i++)
    gtk_string_list_append (names, quo_databases_nth (self->databases, i)->name);
  widget = gtk_drop_down_new (G_LIST_MODEL (g_object_ref (names)), NULL);
  quo_name_controls (widget);
  quo_set_choice (GTK_DROP_DOWN (widget), _ ("Database"));
  g_signal_connect_swapped (widget, "notify::selected", G_CALLBACK (on_database), self);
  return widget;
}

static void
make_buttons (QuoStrategyPage *self, GtkWidget *side)
{
  GtkWidget *buttons = quo_box_add (side, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  GtkWidget *add = quo_box_add (buttons, quo_button_new (_ ("_Add Data Set"), NULL));

  self->remove = quo_box_add (buttons, quo_button_new (_ ("_Remove"), NULL));
  g_signal_connect_swapped (add, "clicked", G_CALLBACK (on_add), self);
  g_signal_connect_swapped (self->remove, "clicked",
                            G_CALLBACK (quo_strategy_page_remove), self);
  gtk_box_set_homogeneous (GTK_BOX (buttons), TRUE);
  self->rehearsal = QUO_REHEARSAL_BAR (quo_box_add (side, quo_rehearsal_bar_new ()));
  g_signal_connect_swapped (self->rehearsal, "asked", G_CALLBACK (quo_strategy_page_run),
                            self);
  g_signal_connect_swapped (self->rehearsal, "ran", G_CALLBACK (on_content), self);
}

static GtkWidget *
make_side (QuoStrategyPage *self)
{
  GtkWidget *side = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  GtkWidget *scroller = gtk_scrolled_window_new ();

  gtk_widget_add_css_class (side, "strategy-side");
  gtk_widget_set_size_request (side, LIST_WIDTH, -1);
  self->title = quo_box_add (side, make_entry (self, _ ("Application"),
                                               G_CALLBACK (on_title)));
  gtk_widget_add_css_class (self->title, "strong");
  self->summary = quo_box_add (side, make_entry (self, _ ("One-sentence summary"),
                                                 G_CALLBACK (on_title)));
  self->database = quo_box_add (side, make_databases (self));
  self->list = gtk_list_box_new ();
  quo_set_name (self->list, _ ("Data sets"));
  gtk_widget_add_css_class (self->list, "rows");
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (self->list), GTK_SELECTION_BROWSE);
  g_signal_connect_swapped (self->list, "row-selected", G_CALLBACK (on_row), self);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller), GTK_POLICY_NEVER,
                                  GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), self->list);
  gtk_widget_set_vexpand (scroller, TRUE);
  quo_box_add (side, scroller);
  make_buttons (self, side);
  return side;
}

static void
make_outcome (QuoStrategyPage *self)
{
  GtkWidget *open = NULL;

  self->outcome_box = quo_box_add (self->detail,
                                   gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));
  gtk_widget_add_css_class (self->outcome_box, "scene");
  self->outcome = quo_box_add (self->outcome_box, quo_paragraph_new (NULL, NULL));
  open = quo_box_add (self->outcome_box, quo_button_new (_ ("Open _the Run"), NULL));
  gtk_widget_set_valign (open, GTK_ALIGN_CENTER);
  g_signal_connect_swapped (open, "clicked", G_CALLBACK (quo_strategy_page_open_run),
                            self);
}

static GtkWidget *
make_detail (QuoStrategyPage *self)
{
  GtkWidget *scroller = gtk_scrolled_window_new ();
  GtkWidget *all = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller), GTK_POLICY_AUTOMATIC,
                                  GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), all);
  gtk_widget_set_hexpand (scroller, TRUE);
  self->hint = quo_box_add (
    all, quo_paragraph_new (_ ("Add the data that your application stores, such as carts, "
                               "payments or messages. Then answer a few questions to find a "
                               "consistency model for each."),
                            "placeholder-text"));
  self->detail = quo_box_add (all, gtk_box_new (GTK_ORIENTATION_VERTICAL, 10));
  gtk_widget_add_css_class (self->detail, "strategy-detail");
  self->name = quo_box_add (self->detail, make_entry (self, _ ("Name of the data set"),
                                                      G_CALLBACK (on_name)));
  gtk_widget_add_css_class (self->name, "data-name");
  self->problem = quo_box_add (self->detail, quo_paragraph_new (NULL, "tone-bad"));
  self->why = quo_box_add (self->detail, make_entry (self, _ ("Rationale"),
                                                     G_CALLBACK (on_why)));
  self->undecided = quo_box_add (self->detail, quo_paragraph_new (NULL, "warning-text"));
  make_outcome (self);
  self->questionnaire = QUO_QUESTIONNAIRE (quo_questionnaire_new ());
  self->panel = QUO_ADVICE_PANEL (quo_advice_panel_new ());
  quo_box_add (self->detail, quo_beside_new (GTK_WIDGET (self->questionnaire), WAY_WIDTH,
                                             GTK_WIDGET (self->panel), PANEL_WIDTH));
  g_signal_connect_swapped (self->questionnaire, "answered", G_CALLBACK (on_answered),
                            self);
  g_signal_connect_swapped (self->panel, "database", G_CALLBACK (on_own_database), self);
  return scroller;
}

static void
quo_strategy_page_init (QuoStrategyPage *self)
{
  g_autofree char *path = quo_data_path ("advise/databases.json");

  self->databases = quo_databases_new_from_file (path, NULL);
  self->is_filling = TRUE;
  self->box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  quo_box_add (self->box, make_side (self));
  quo_box_add (self->box, make_detail (self));
  self->is_filling = FALSE;
}

/**
 * quo_strategy_page_new:
 * @draft: a draft of a strategy
 *
 * Returns: (transfer floating): what edits it
 */
GtkWidget *
quo_strategy_page_new (QuoDraft *draft)
{
  g_return_val_if_fail (QUO_IS_DRAFT (draft), NULL);

  QuoStrategyPage *self = g_object_new (QUO_TYPE_STRATEGY_PAGE, NULL);

  self->draft = g_object_ref (draft);
  g_signal_connect_swapped (draft, "notify::content", G_CALLBACK (on_content), self);
  on_content (self);
  return GTK_WIDGET (self);
}

void
quo_strategy_page_set_theme (QuoStrategyPage *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_STRATEGY_PAGE (self));
  quo_questionnaire_set_theme (self->questionnaire, theme);
  quo_advice_panel_set_theme (self->panel, theme);
}

/**
 * quo_strategy_page_draw:
 *
 * Returns: (transfer full): the whole strategy, for a design document
 */
QuoScene *
quo_strategy_page_draw (QuoStrategyPage *self)
{
  g_return_val_if_fail (QUO_IS_STRATEGY_PAGE (self), NULL);

  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);

  quo_strategy_map_draw (strategy_of (self), self->databases, scene);
  return scene;
}

static gboolean
has_name (QuoStrategy *strategy, const char *name, guint but)
{
  for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
    if (i != but && strcmp (quo_strategy_kind (strategy, i)->name, name) == 0)
      return TRUE;
  return FALSE;
}

/**
 * quo_strategy_page_add:
 * @name: of the data; empty, or one that is there already, gets a number
 * @answers: what it needs, perhaps nothing yet
 *
 * Adds a kind of data and selects it.
 */
void
quo_strategy_page_add (QuoStrategyPage *self, const char *name, const QuoAnswers *answers)
{
  g_return_if_fail (QUO_IS_STRATEGY_PAGE (self));

  QuoStrategy *strategy = strategy_of (self);
  guint n = quo_strategy_n_kinds (strategy);
  const char *base = *name != '\0' ? name : _ ("New data set");
  QuoAnswers shown = quo_answers_on_path (answers);
  g_autofree char *free_name = g_strdup (base);
  g_autofree char *step = NULL;

  for (guint i = 2; has_name (strategy, free_name, G_MAXUINT); i++)
    {
      g_free (free_name);
      free_name = g_strdup_printf ("%s %u", base, i);
    }
  step = g_strdup_printf (_ ("Add “%s”"), free_name);
  self->selected = n;
  edit (self, quo_strategy_with_kind (strategy, n, free_name, NULL, &shown), step);
}

/**
 * quo_strategy_page_remove:
 *
 * Removes the kind of data that is selected.
 */
void
quo_strategy_page_remove (QuoStrategyPage *self)
{
  g_return_if_fail (QUO_IS_STRATEGY_PAGE (self));

  const QuoDataKind *kind = selected_kind (self);
  g_autofree char *step = NULL;

  if (kind == NULL)
    return;
  step = g_strdup_printf (_ ("Remove “%s”"), quo_strategy_translate (kind->name));
  edit (self, quo_strategy_without_kind (strategy_of (self), self->selected), step);
}

/**
 * quo_strategy_page_rename:
 * @name: for the kind of data that is selected
 *
 * Returns: whether it has that name now; else why not is said below it
 */
gboolean
quo_strategy_page_rename (QuoStrategyPage *self, const char *name)
{
  g_return_val_if_fail (QUO_IS_STRATEGY_PAGE (self), FALSE);

  const QuoDataKind *kind = selected_kind (self);
  g_autofree char *problem = NULL;
  g_autofree char *step = NULL;

  if (kind == NULL)
    return FALSE;
  if (*name == '\0')
    problem = g_strdup (_ ("The data set must have a name."));
  else if (has_name (strategy_of (self), name, self->selected))
    problem = g_strdup_printf (_ ("“%s” already exists."), name);
  gtk_label_set_text (GTK_LABEL (self->problem), problem != NULL ? problem : "");
  gtk_widget_set_visible (self->problem, problem != NULL);
  if (problem != NULL)
    return FALSE;
  step = g_strdup_printf (_ ("Rename “%s”"), quo_strategy_translate (kind->name));
  edit (self,
        quo_strategy_with_kind (strategy_of (self), self->selected, name, kind->why,
                                &kind->answers),
        step);
  return TRUE;
}

/**
 * quo_strategy_page_run:
 *
 * Begins to try every kind of data, on a thread of its own.
 */
void
quo_strategy_page_run (QuoStrategyPage *self)
{
  g_return_if_fail (QUO_IS_STRATEGY_PAGE (self));

  if (strategy_of (self) != NULL)
    quo_rehearsal_bar_run (self->rehearsal, strategy_of (self));
}

/**
 * quo_strategy_page_open_run:
 *
 * Asks for the run of the data that is selected: the one in which its promise was
 * broken, else the first.
 */
void
quo_strategy_page_open_run (QuoStrategyPage *self)
{
  g_return_if_fail (QUO_IS_STRATEGY_PAGE (self));

  const QuoDataKind *kind = selected_kind (self);
  const QuoRehearsal *run
    = kind != NULL ? quo_rehearsal_bar_find (self->rehearsal, strategy_of (self), kind) : NULL;
  g_autoptr (QuoScenario) scenario
    = run != NULL ? quo_rehearsals_open (quo_rehearsal_bar_results (self->rehearsal), run,
                                         quo_strategy_translate (kind->name))
                  : NULL;

  if (scenario != NULL)
    g_signal_emit (self, open_run_signal, 0, scenario);
}
