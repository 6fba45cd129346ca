/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/advice-panel.h"

#include "diagram/views/advice/model-sketch.h"
#include "widget/common/drawing.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/primary-key.h"
#include "widget/common/text-size.h"
#include "window/advise/quorum-tuner.h"
#include "window/advise/recipe-view.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

#define DATABASE "mongodb"

struct _QuoAdvicePanel
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *title;
  GtkWidget *summary;
  QuoDrawing *promise;
  GtkWidget *reasons;
  GtkWidget *uses;
  GtkWidget *tuner;
  GtkWidget *systems;  /* a flow box: one child a database */
  GtkWidget *settings;
  GtkWidget *scenes;

  QuoMetrics *metrics;
  QuoDatabases *databases; /* NULL: the table cannot be read */
  QuoEnd end;
  char *database;      /* the id of what was chosen last */
  QuoNeed need;
  QuoAdvice advice;    /* without a recipe if the database is unknown */
  gboolean is_filling;
};

static guint database_signal;

G_DEFINE_FINAL_TYPE (QuoAdvicePanel, quo_advice_panel, GTK_TYPE_WIDGET)

static void
add_reasons (GtkWidget *column,
             const char *const *reasons,
             const char *sign,
             const char *tone)
{
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && reasons[i] != NULL; i++)
    {
      GtkWidget *row = quo_box_add (column, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
      GtkWidget *mark = quo_box_add (row, gtk_label_new (sign));

      gtk_widget_set_valign (mark, GTK_ALIGN_START);
      gtk_widget_add_css_class (mark, "sign");
      gtk_widget_add_css_class (mark, tone);
      quo_box_add (row, quo_paragraph_new (_ (reasons[i]), NULL));
    }
}

static void
fill_reasons (QuoAdvicePanel *self, const QuoEndSpec *spec)
{
  GtkWidget *good = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  GtkWidget *bad = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  quo_box_clear (self->reasons);
  quo_box_add (self->reasons, good);
  quo_box_add (self->reasons, bad);
  add_reasons (good, spec->reasons_for, "✓", "tone-good");
  add_reasons (bad, spec->reasons_against, "!", "tone-warn");
}

static void
fill_uses (QuoAdvicePanel *self, const QuoEndSpec *spec)
{
  quo_box_clear (self->uses);
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && spec->uses[i] != NULL; i++)
    {
      GtkWidget *use = gtk_label_new (_ (spec->uses[i]));

      gtk_widget_add_css_class (use, "use");
      gtk_flow_box_insert (GTK_FLOW_BOX (self->uses), use, -1);
    }
}

static void
fill_settings (QuoAdvicePanel *self)
{
  const QuoDatabase *database
    = self->databases != NULL
        ? quo_databases_find (self->databases, self->database, NULL)
        : NULL;

  quo_box_clear (self->settings);
  self->advice = database != NULL ? quo_database_advise (database, &self->need) : (QuoAdvice) { 0 };
  quo_box_add (self->settings,
               database != NULL
                 ? quo_recipe_view_new (&self->advice)
                 : quo_paragraph_new (_ ("This database has no matching setting."), "muted"));
}

static void
on_system (QuoAdvicePanel *self)
{
  g_autoptr (GList) selected
    = gtk_flow_box_get_selected_children (GTK_FLOW_BOX (self->systems));
  const char *id
    = selected != NULL ? g_object_get_data (selected->data, "quo-database") : NULL;

  if (self->is_filling || id == NULL || g_strcmp0 (id, self->database) == 0)
    return;
  g_free (self->database);
  self->database = g_strdup (id);
  fill_settings (self);
  g_signal_emit (self, database_signal, 0, self->database);
}

static void
add_system (QuoAdvicePanel *self, const QuoAdvice *advice)
{
  const QuoDatabase *database = advice->database;
  GtkWidget *child = gtk_flow_box_child_new ();
  g_autofree char *verdict = quo_advice_verdict (advice);
  g_autofree char *label = g_strdup_printf ("%s %s", quo_advice_sign (advice), database->name);
  g_autofree char *spoken = g_strdup_printf ("%s: %s", database->name, verdict);

  gtk_flow_box_child_set_child (GTK_FLOW_BOX_CHILD (child), gtk_label_new (label));
  gtk_widget_add_css_class (child, "system");
  if (quo_advice_fit (advice) == QUO_FIT_UNSAFE)
    gtk_widget_add_css_class (child, "muted");
  quo_set_name (child, spoken);
  gtk_widget_set_tooltip_text (child, spoken);
  g_object_set_data (G_OBJECT (child), "quo-database", (gpointer) database->id);
  gtk_flow_box_insert (GTK_FLOW_BOX (self->systems), child, -1);
  if (g_strcmp0 (database->id, self->database) == 0)
    gtk_flow_box_select_child (GTK_FLOW_BOX (self->systems), GTK_FLOW_BOX_CHILD (child));
}

static void
fill_systems (QuoAdvicePanel *self)
{
  self->is_filling = TRUE;
  quo_box_clear (self->systems);
  for (guint fit = 0; self->databases != NULL && fit < QUO_N_FITS; fit++)
    for (guint i = 0; i < quo_databases_n (self->databases); i++)
      {
        QuoAdvice advice
          = quo_database_advise (quo_databases_nth (self->databases, i), &self->need);

        if (quo_advice_fit (&advice) == fit)
          add_system (self, &advice);
      }
  self->is_filling = FALSE;
}

static void
add_scene (QuoAdvicePanel *self, const QuoEndSpec *spec, QuoStepTo step)
{
  static const char *const titles[] = { N_ ("One step weaker"), N_ ("This choice"),
                                        N_ ("One step stronger") };
  GtkWidget *card = quo_box_add (self->scenes, gtk_box_new (GTK_ORIENTATION_VERTICAL, 4));
  GtkWidget *text = NULL, *button = NULL;
  g_autofree char *name = g_strdup_printf (_ ("Show Me: %s"), _ (titles[step]));

  gtk_widget_add_css_class (card, "scene");
  quo_box_add (card, quo_paragraph_new (_ (titles[step]), "strong"));
  text = quo_box_add (card, quo_paragraph_new (_ (spec->scenes[step].text), "muted"));
  gtk_widget_set_vexpand (text, TRUE);
  gtk_widget_set_valign (text, GTK_ALIGN_START);
  button = quo_box_add (card, quo_button_new (_ ("Show Me"), NULL));
  quo_set_name (button, name);
  gtk_widget_set_halign (button, GTK_ALIGN_START);
  if (step == QUO_STEP_CHOICE)
    gtk_widget_add_css_class (button, "suggested-action");
  /* GTK checks the target's type when the action is set, so the target comes first. */
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(uu)", self->end, step);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.show-example");
}

static void
fill_scenes (QuoAdvicePanel *self, const QuoEndSpec *spec)
{
  quo_box_clear (self->scenes);
  for (guint i = 0; i < QUO_N_STEPS; i++)
    if (spec->scenes[i].scenario != NULL)
      add_scene (self, spec, (QuoStepTo) i);
}

static gboolean
copy (GtkWidget *widget, GVariant *arguments, gpointer unused)
{
  quo_advice_panel_copy (QUO_ADVICE_PANEL (widget));
  return TRUE;
}

static void
quo_advice_panel_dispose (GObject *object)
{
  QuoAdvicePanel *self = QUO_ADVICE_PANEL (object);

  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->metrics, quo_metrics_unref);
  g_clear_pointer (&self->databases, quo_databases_free);
  g_clear_pointer (&self->database, g_free);
  G_OBJECT_CLASS (quo_advice_panel_parent_class)->dispose (object);
}

static void
quo_advice_panel_class_init (QuoAdvicePanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_advice_panel_dispose;
  database_signal
    = g_signal_new ("database", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  gtk_widget_class_add_binding (widget_class, GDK_KEY_c, quo_primary_mask (), copy, NULL);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "endpanel");
}

static GtkWidget *
make_flow (const char *name, GtkSelectionMode mode)
{
  GtkWidget *self = gtk_flow_box_new ();

  gtk_flow_box_set_selection_mode (GTK_FLOW_BOX (self), mode);
  gtk_flow_box_set_max_children_per_line (GTK_FLOW_BOX (self), 20);
  gtk_flow_box_set_column_spacing (GTK_FLOW_BOX (self), 4);
  gtk_flow_box_set_row_spacing (GTK_FLOW_BOX (self), 4);
  quo_set_name (self, name);
  return self;
}

static void
quo_advice_panel_init (QuoAdvicePanel *self)
{
  g_autofree char *path = quo_data_path ("advise/databases.json");
  g_autoptr (GError) error = NULL;

  self->metrics = quo_screen_metrics_new ();
  self->databases = quo_databases_new_from_file (path, &error);
  if (error != NULL)
    g_warning ("%s", error->message);
  self->database = g_strdup (DATABASE);
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  self->title = quo_box_add (self->box, quo_paragraph_new (NULL, "end-title"));
  self->summary = quo_box_add (self->box, quo_paragraph_new (NULL, "muted"));
  self->promise = QUO_DRAWING (quo_drawing_new (_ ("An example of the guarantee")));
  /* In a narrow window the drawing scrolls by itself, and the texts wrap. */
  quo_box_add (self->box, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->promise,
                                        "vscrollbar-policy", GTK_POLICY_NEVER,
                                        "propagate-natural-width", TRUE, NULL));
  self->reasons = quo_box_add (self->box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 18));
  gtk_box_set_homogeneous (GTK_BOX (self->reasons), TRUE);
  self->uses = quo_box_add (self->box, make_flow (_ ("Use cases"), GTK_SELECTION_NONE));
  gtk_widget_set_can_focus (self->uses, FALSE);
  self->tuner = quo_box_add (self->box, quo_quorum_tuner_new ());
  quo_box_add (self->box, quo_label_new (_ ("See the difference"), "group-title"));
  self->scenes = quo_box_add (self->box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  gtk_box_set_homogeneous (GTK_BOX (self->scenes), TRUE);
  quo_box_add (self->box, quo_label_new (_ ("Settings"), "group-title"));
  self->systems
    = quo_box_add (self->box, make_flow (_ ("Databases"), GTK_SELECTION_BROWSE));
  g_signal_connect_swapped (self->systems, "selected-children-changed",
                            G_CALLBACK (on_system), self);
  self->settings = quo_box_add (self->box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 10));
}

/**
 * quo_advice_panel_new:
 *
 * Returns: (transfer floating): an empty panel
 */
GtkWidget *
quo_advice_panel_new (void)
{
  return g_object_new (QUO_TYPE_ADVICE_PANEL, NULL);
}

void
quo_advice_panel_set_theme (QuoAdvicePanel *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_ADVICE_PANEL (self));
  quo_drawing_set_theme (self->promise, theme);
}

/**
 * quo_advice_panel_set_answers:
 * @end: the model to describe
 * @answers: the requirements that the recipes must meet
 */
void
quo_advice_panel_set_answers (QuoAdvicePanel *self, QuoEnd end, const QuoAnswers *answers)
{
  g_return_if_fail (QUO_IS_ADVICE_PANEL (self));

  const QuoEndSpec *spec = quo_end_spec (end);
  g_autoptr (QuoScene) promise = quo_scene_new (self->metrics);

  self->end = end;
  self->need = quo_answers_need (answers);
  gtk_label_set_text (GTK_LABEL (self->title), _ (spec->title));
  gtk_label_set_text (GTK_LABEL (self->summary), _ (spec->summary));
  quo_model_sketch_draw (end, promise);
  quo_drawing_set_scene (self->promise, promise);
  fill_reasons (self, spec);
  fill_uses (self, spec);
  gtk_widget_set_visible (self->tuner, end == QUO_END_QUORUM);
  fill_systems (self);
  fill_settings (self);
  fill_scenes (self, spec);
}

/**
 * quo_advice_panel_set_database:
 * @id: (nullable): whose settings are shown; %NULL: the same as before
 */
void
quo_advice_panel_set_database (QuoAdvicePanel *self, const char *id)
{
  g_return_if_fail (QUO_IS_ADVICE_PANEL (self));

  if (id == NULL || g_strcmp0 (id, self->database) == 0)
    return;
  g_free (self->database);
  self->database = g_strdup (id);
  fill_systems (self);
  fill_settings (self);
}

/**
 * quo_advice_panel_recipe:
 *
 * Returns: (transfer none) (nullable): the recipe that is shown
 */
const QuoRecipe *
quo_advice_panel_recipe (QuoAdvicePanel *self)
{
  g_return_val_if_fail (QUO_IS_ADVICE_PANEL (self), NULL);
  return self->advice.recipe;
}

/**
 * quo_advice_panel_copy:
 *
 * Puts the recipe's code into the clipboard.
 */
void
quo_advice_panel_copy (QuoAdvicePanel *self)
{
  g_return_if_fail (QUO_IS_ADVICE_PANEL (self));

  if (self->advice.recipe != NULL)
    quo_recipe_view_copy (GTK_WIDGET (self), self->advice.recipe);
}
