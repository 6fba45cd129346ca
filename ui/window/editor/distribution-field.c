/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/distribution-field.h"

#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  const char *id;
  const char *title;
  const char *initial; /* JSON, when the kind is chosen */
} Kind;

/* A constant comes first, because it is also written without its name. */
static const Kind kinds[] = {
  { "constant", N_ ("Constant"), "\"10ms\"" },
  { "uniform", N_ ("Uniform"), "{\"uniform\": [\"5ms\", \"15ms\"]}" },
  /* Translators: the normal distribution. */
  { "normal", N_ ("Normal"), "{\"normal\": {\"mean\": \"10ms\", \"deviation\": \"2ms\"}}" },
  { "log-normal", N_ ("Log-normal"), "{\"log-normal\": {\"median\": \"10ms\", \"sigma\": 0.4}}" },
  { "exponential", N_ ("Exponential"), "{\"exponential\": {\"mean\": \"10ms\"}}" },
  { "pareto", N_ ("Pareto"), "{\"pareto\": {\"minimum\": \"5ms\", \"alpha\": 2.5}}" },
  { "mixture", N_ ("Mixture"),
    "{\"mixture\": [{\"weight\": 9, \"constant\": \"5ms\"},"
    " {\"weight\": 1, \"constant\": \"50ms\"}]}" },
  { "empirical", N_ ("Empirical"), "{\"empirical\": [[0, \"5ms\"], [1, \"15ms\"]]}" },
  { "shifted", N_ ("Shifted"),
    "{\"shifted\": {\"by\": \"5ms\", \"exponential\": {\"mean\": \"5ms\"}}}" },
};

struct _QuoDistributionField
{
  GtkBox parent_instance;

  GtkWidget *parameters;
  QuoDocument *document;
  const QuoForm *form;
  char *path;
  char *title;
  char *shown; /* the path of the parameters that have fields, or NULL */
  guint refill;
};

G_DEFINE_FINAL_TYPE (QuoDistributionField, quo_distribution_field, GTK_TYPE_BOX)

/* Returns the path of the parameters of the distribution at @path, or NULL if there is none. */
static char *
find_parameters (QuoScenario *scenario, const char *path, const Kind **ret_kind)
{
  g_autofree char *whole = quo_scenario_value_json (scenario, path);

  *ret_kind = &kinds[0];
  for (guint i = 0; whole != NULL && i < G_N_ELEMENTS (kinds); i++)
    {
      g_autofree char *inner = g_strconcat (path, "/", kinds[i].id, NULL);
      g_autofree char *json = quo_scenario_value_json (scenario, inner);

      if (json == NULL)
        continue;
      *ret_kind = &kinds[i];
      return g_steal_pointer (&inner);
    }
  return whole != NULL ? g_strdup (path) : NULL;
}

static char *
read_kind (QuoScenario *scenario, const char *path)
{
  const Kind *kind = NULL;
  g_autofree char *parameters = find_parameters (scenario, path, &kind);

  return parameters != NULL ? g_strdup (kind->id) : NULL;
}

static QuoScenario *
edit_kind (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  g_autofree char *old = read_kind (scenario, path);

  if (g_str_equal (old != NULL ? old : "", text))
    return quo_scenario_ref (scenario);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (kinds[i].id, text))
      return quo_scenario_with_value_json (scenario, path, kinds[i].initial, error);
  return quo_scenario_without_value (scenario, path, error);
}

static void
add_parameter (QuoDistributionField *self, const char *key, const char *name, const QuoForm *form)
{
  g_autofree char *path = g_strconcat (self->shown, key != NULL ? "/" : NULL, key, NULL);
  g_autofree char *title = g_strdup_printf ("%s: %s", self->title, name);
  QuoEntrySpec spec = { .path = path, .title = title, .form = form, .label = name };

  quo_box_add (self->parameters, quo_form_field_new (self->document, &spec));
}

static const QuoForm *
form_of (QuoDistributionField *self, const Kind *kind)
{
  const QuoKey *key = self->form->choices[1]->keys;

  while (!g_str_equal (key->name, kind->id))
    key++;
  return key->form;
}

static void
add_parameters (QuoDistributionField *self, const Kind *kind)
{
  const QuoForm *form = form_of (self, kind);

  if (form->kind == QUO_FORM_TIME)
    add_parameter (self, NULL, _ ("Time"), form);
  else if (g_str_equal (kind->id, "uniform"))
    {
      add_parameter (self, "0", _ ("Minimum"), form->item);
      add_parameter (self, "1", _ ("Maximum"), form->item);
    }
  else if (form->kind == QUO_FORM_OBJECT && !g_str_equal (kind->id, "shifted"))
    for (const QuoKey *key = form->keys; key->name != NULL; key++)
      {
        g_autofree char *name = quo_title_of (key->name);

        add_parameter (self, key->name, name, key->form);
      }
  else
    quo_box_add (self->parameters,
                 quo_paragraph_new (_ ("Edit the parameters in the source text."), "muted"));
}

static gboolean
refill (gpointer data)
{
  QuoDistributionField *self = data;
  QuoScenario *scenario = quo_document_scenario (self->document);
  const Kind *kind = NULL;
  g_autofree char *path = scenario != NULL ? find_parameters (scenario, self->path, &kind) : NULL;

  self->refill = 0;
  if (g_strcmp0 (path, self->shown) == 0)
    return G_SOURCE_REMOVE;
  g_free (self->shown);
  self->shown = g_steal_pointer (&path);
  quo_box_clear (self->parameters);
  if (self->shown != NULL)
    add_parameters (self, kind);
  return G_SOURCE_REMOVE;
}

/* A field may be in the middle of its edit, so it is replaced later. */
static void
on_scenario (QuoDistributionField *self)
{
  if (self->refill == 0)
    self->refill = g_idle_add_full (G_PRIORITY_HIGH_IDLE, refill, self, NULL);
}

static void
quo_distribution_field_dispose (GObject *object)
{
  QuoDistributionField *self = QUO_DISTRIBUTION_FIELD (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_handle_id (&self->refill, g_source_remove);
  g_clear_object (&self->document);
  g_clear_pointer (&self->path, g_free);
  g_clear_pointer (&self->title, g_free);
  g_clear_pointer (&self->shown, g_free);
  G_OBJECT_CLASS (quo_distribution_field_parent_class)->dispose (object);
}

static void
quo_distribution_field_class_init (QuoDistributionFieldClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_distribution_field_dispose;
}

static void
quo_distribution_field_init (QuoDistributionField *self)
{
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
}

/**
 * quo_distribution_field_new:
 * @document: has a scenario
 * @spec: the path, title and help; its form must be that of a distribution
 *
 * Returns: (transfer floating): the field
 */
GtkWidget *
quo_distribution_field_new (QuoDocument *document, const QuoEntrySpec *spec)
{
  QuoDistributionField *self = g_object_new (QUO_TYPE_DISTRIBUTION_FIELD, NULL);
  const char *ids[G_N_ELEMENTS (kinds) + 1] = { NULL };
  const char *titles[G_N_ELEMENTS (kinds)];
  const QuoForm form = { .kind = QUO_FORM_ENUM, .values = ids };
  QuoEntrySpec choice = *spec;

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      ids[i] = kinds[i].id;
      titles[i] = _ (kinds[i].title);
    }
  choice.form = &form;
  choice.titles = titles;
  choice.edit = edit_kind;
  choice.read = read_kind;
  self->document = g_object_ref (document);
  self->form = spec->form;
  self->path = g_strdup (spec->path);
  self->title = g_strdup (spec->title);
  quo_box_add (GTK_WIDGET (self), quo_form_field_new (document, &choice));
  self->parameters = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  gtk_widget_add_css_class (self->parameters, "form-parameters");
  refill (self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  return GTK_WIDGET (self);
}
