/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/recipe-view.h"

#include "experiment/databases.h"
#include "input/loader.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

#define TEXT_KEY "quo-text"

static void
put (GtkWidget *widget, const char *text)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  quo_say (widget, _ ("Copied"));
}

static void
on_copy (GtkWidget *button)
{
  put (button, g_object_get_data (G_OBJECT (button), TEXT_KEY));
}

/* Takes @text, which the button copies. */
static GtkWidget *
add_copy_button (GtkWidget *box, const char *label, const char *tooltip, char *text)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  gtk_widget_set_tooltip_text (button, tooltip);
  g_object_set_data_full (G_OBJECT (button), TEXT_KEY, text, g_free);
  g_signal_connect (button, "clicked", G_CALLBACK (on_copy), NULL);
  return button;
}

static void
add_step (GtkWidget *box, const char *title, const QuoSetting *setting)
{
  GtkWidget *step = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 4));
  GtkWidget *code = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *label = quo_box_add (code, quo_paragraph_new (setting->setting, "monospace"));
  g_autofree char *heading = g_strdup_printf ("%s (%s)", title, setting->language);
  g_autofree char *name = g_strdup_printf (_ ("Copy only this code: %s"), title);
  GtkWidget *copy = add_copy_button (code, "", name, g_strdup (setting->setting));

  quo_box_add (step, quo_paragraph_new (heading, "strong"));
  if (setting->remark != NULL)
    quo_box_add (step, quo_paragraph_new (quo_database_prose (setting->remark), NULL));
  quo_box_add (step, code);
  gtk_widget_add_css_class (code, "code");
  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  gtk_widget_set_hexpand (label, TRUE);
  gtk_widget_set_direction (label, GTK_TEXT_DIR_LTR);
  /* Tab leads to the button, which copies all of it. */
  gtk_widget_set_focusable (label, FALSE);
  gtk_button_set_icon_name (GTK_BUTTON (copy), "edit-copy-symbolic");
  gtk_button_set_has_frame (GTK_BUTTON (copy), FALSE);
  gtk_widget_set_valign (copy, GTK_ALIGN_START);
  quo_set_name (copy, name);
}

static void
add_experiment (GtkWidget *box, const char *name)
{
  g_autofree char *bundled = g_strconcat ("experiments/", name, NULL);
  g_autoptr (GFile) file = quo_bundled_file (bundled);
  g_autoptr (QuoScenario) scenario = quo_load_scenario (g_file_peek_path (file), NULL);
  const QuoExperimentDatabase *database
    = scenario != NULL ? quo_experiment_database_of (scenario) : NULL;

  if (database == NULL)
    return;

  g_autofree char *label = g_strdup_printf (_ ("Try on %s"), database->name);
  GtkWidget *row = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  GtkWidget *button = quo_box_add (row, quo_button_new (label, NULL));

  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", bundled);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.try-bundled");
  quo_describe (button, quo_scenario_title (scenario));
  quo_box_add (row, quo_paragraph_new (quo_scenario_title (scenario), NULL));
}

static void
add_experiments (GtkWidget *box, const char *const *names)
{
  for (guint i = 0; names[i] != NULL; i++)
    add_experiment (box, names[i]);
}

/* Only sources that are web pages become links. */
static GtkWidget *
make_sources (const char *const *sources)
{
  g_autoptr (GString) text = g_string_new (NULL);
  GtkWidget *label = quo_paragraph_new (NULL, NULL);

  for (guint i = 0; sources[i] != NULL; i++)
    {
      g_autofree char *source = g_markup_escape_text (sources[i], -1);

      if (i > 0)
        g_string_append_c (text, '\n');
      if (g_str_has_prefix (source, "http"))
        g_string_append_printf (text, "<a href=\"%s\">%s</a>", source, source);
      else
        g_string_append (text, source);
    }
  gtk_label_set_markup (GTK_LABEL (label), text->str);
  return label;
}

static void
add_fact (GtkWidget *grid, guint row, const char *name, GtkWidget *value)
{
  GtkWidget *label = quo_label_new (name, "muted");

  gtk_widget_set_valign (label, GTK_ALIGN_START);
  gtk_grid_attach (GTK_GRID (grid), label, 0, (int) row, 1, 1);
  gtk_grid_attach (GTK_GRID (grid), value, 1, (int) row, 1, 1);
}

static void
add_facts (GtkWidget *box, GArray *facts, const char *const *sources)
{
  GtkWidget *grid = quo_box_add (box, gtk_grid_new ());

  gtk_grid_set_column_spacing (GTK_GRID (grid), 12);
  gtk_grid_set_row_spacing (GTK_GRID (grid), 4);
  for (guint i = 0; i < facts->len; i++)
    add_fact (grid, i, g_array_index (facts, QuoAdviceFact, i).name,
              quo_paragraph_new (g_array_index (facts, QuoAdviceFact, i).text, NULL));
  add_fact (grid, facts->len, _ ("Source"), make_sources (sources));
}

/* Returns the recipe with its facts and sources, for a design document. */
static char *
write_notes (const QuoAdvice *advice, GArray *facts, GStrv sources)
{
  GString *text = g_string_new (advice->database->name);
  g_autofree char *verdict = quo_advice_verdict (advice);
  g_autofree char *all_sources = g_strjoinv (", ", sources);

  g_string_append_printf (text, "\n%s\n%s\n", quo_database_prose (advice->recipe->summary),
                          verdict);
  if (quo_need_note (&advice->need) != NULL)
    g_string_append_printf (text, "%s\n", quo_need_note (&advice->need));
  for (const QuoSetting *const *step = advice->recipe->settings; *step != NULL; step++)
    g_string_append_printf (text, "\n%s: %s\n%s\n", quo_recipe_step_title (advice->recipe, *step),
                            (*step)->remark != NULL ? quo_database_prose ((*step)->remark) : "",
                            (*step)->setting);
  g_string_append_printf (text, "\n%s: %s\n", _ ("Failover"),
                          quo_database_prose (advice->database->on_failover));
  for (guint i = 0; i < facts->len; i++)
    g_string_append_printf (text, "%s: %s\n", g_array_index (facts, QuoAdviceFact, i).name,
                            g_array_index (facts, QuoAdviceFact, i).text);
  g_string_append_printf (text, "%s: %s", _ ("Source"), all_sources);
  return g_string_free (text, FALSE);
}

/* The list is long, so it is built when it is first opened. */
static void
on_expanded (GtkExpander *expander, GParamSpec *property, const QuoDatabase *database)
{
  if (gtk_expander_get_child (expander) != NULL)
    return;

  GtkWidget *list = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);

  for (guint i = 0; i < database->n_settings; i++)
    {
      const QuoSetting *setting = &database->settings[i];
      g_autoptr (GArray) facts = quo_setting_facts (setting);

      quo_box_add (list, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
      add_step (list, setting->id, setting);
      add_experiments (list, setting->experiments);
      add_facts (list, facts, setting->sources);
    }
  gtk_widget_set_margin_top (list, 10);
  gtk_expander_set_child (expander, list);
}

/* @second is the expander of the second choice, or NULL. */
static GtkWidget *
make_recipe (const QuoAdvice *advice, GtkWidget *second)
{
  const QuoRecipe *recipe = advice->recipe;
  GtkWidget *self = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);
  GtkWidget *buttons = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  g_autofree char *verdict = quo_advice_verdict (advice);
  g_autoptr (GArray) facts = quo_recipe_facts (recipe);
  g_auto (GStrv) sources = quo_recipe_sources (recipe);

  quo_box_add (self, quo_paragraph_new (quo_database_prose (recipe->summary), "strong"));
  quo_box_add (self, quo_paragraph_new (verdict, advice->lack != QUO_LACK_NOTHING ? "warning-text"
                                                                                  : "tone-good"));
  if (second != NULL)
    quo_box_add (self, second);
  quo_box_add (self, quo_paragraph_new (quo_database_prose (advice->database->advice), NULL));
  if (quo_need_note (&advice->need) != NULL)
    quo_box_add (self, quo_paragraph_new (quo_need_note (&advice->need), NULL));
  for (guint i = 0; recipe->settings[i] != NULL; i++)
    add_step (self, quo_recipe_step_title (recipe, recipe->settings[i]), recipe->settings[i]);
  quo_box_add (self, quo_paragraph_new (_ ("Failover"), "strong"));
  quo_box_add (self, quo_paragraph_new (quo_database_prose (advice->database->on_failover), NULL));
  quo_box_add (self, buttons);
  add_copy_button (buttons, _ ("_Copy"), _ ("Copy the settings (Ctrl+C)"),
                   quo_recipe_code (recipe));
  add_copy_button (buttons, _ ("Copy _With Notes"),
                   _ (
                     "Copy the settings with their guarantees, costs, caveats, version and source"),
                   write_notes (advice, facts, sources));
  add_experiments (self, recipe->experiments);
  add_facts (self, facts, (const char *const *) sources);
  return self;
}

static GtkWidget *
make_second_choice (const QuoAdvice *advice)
{
  g_autofree char *text = quo_advice_describe_alternative (advice);
  QuoAdvice other = quo_advice_alternative (advice);
  GtkWidget *self = gtk_expander_new (NULL);
  GtkWidget *recipe = make_recipe (&other, NULL);

  gtk_expander_set_label_widget (GTK_EXPANDER (self), quo_paragraph_new (text, NULL));
  gtk_expander_set_child (GTK_EXPANDER (self), recipe);
  gtk_widget_set_margin_start (recipe, 18);
  gtk_widget_set_margin_top (recipe, 10);
  gtk_widget_set_margin_bottom (recipe, 10);
  quo_set_name (self, text);
  return self;
}

/**
 * quo_recipe_view_new:
 * @advice: its table of databases must outlive the widget
 *
 * Returns: (transfer floating): the recipe with its verdict, code, caveats and any second choice
 */
GtkWidget *
quo_recipe_view_new (const QuoAdvice *advice)
{
  GtkWidget *self
    = make_recipe (advice, advice->alternative != NULL ? make_second_choice (advice) : NULL);
  g_autofree char *browse = g_strdup_printf (_ ("All settings of %s"), advice->database->name);

  g_signal_connect (quo_box_add (self, gtk_expander_new (browse)), "notify::expanded",
                    G_CALLBACK (on_expanded), (gpointer) advice->database);
  return self;
}

/**
 * quo_recipe_view_copy:
 * @widget: any widget of the window
 * @recipe: whose code is put into the clipboard
 */
void
quo_recipe_view_copy (GtkWidget *widget, const QuoRecipe *recipe)
{
  g_autofree char *code = quo_recipe_code (recipe);

  put (widget, code);
}
