/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says which guarantees the settings lack, which ones their latest change has lost, or what a
 * change of protocol has removed. */

#include "canvas/menus/thing-menu.h"
#include "check/explanation.h"
#include "contract/conditions.h"
#include "document/preview.h"
#include "scenario/preset.h"
#include "scenario/program.h"
#include "scenario/removed.h"
#include "widget/common/parts.h"
#include "window/editor/cluster-private.h"

#include <glib/gi18n-lib.h>

#define REMOVED_MAX 12

typedef struct
{
  QuoDocument *document; /* not owned */
  QuoRun *before, *now;  /* or NULL */
} Change;

static void
change_free (gpointer data)
{
  Change *self = data;

  g_clear_pointer (&self->before, quo_run_unref);
  g_clear_pointer (&self->now, quo_run_unref);
  g_free (self);
}

static gboolean
differ_at (QuoRun *one, QuoRun *other, const char *path)
{
  g_autofree char *a = quo_scenario_value_json (quo_run_scenario (one), path);
  g_autofree char *b = quo_scenario_value_json (quo_run_scenario (other), path);

  return g_strcmp0 (a, b) != 0;
}

static gboolean
has_verdict (QuoRun *run, QuoModel model, QuoVerdictKind kind)
{
  QuoVerdicts *verdicts = quo_run_known_verdicts (run);
  const QuoVerdict *verdict = verdicts != NULL ? quo_verdicts_get (verdicts, model) : NULL;

  return verdict != NULL && verdict->kind == kind;
}

/* Lists the models that held in the previous run, and that this one violates. */
static void
add_models (const Change *self, GString *text)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (has_verdict (self->before, model, QUO_VERDICT_HOLDS)
        && has_verdict (self->now, model, QUO_VERDICT_VIOLATED))
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", quo_model_noun (model));
  if (names->len > 0)
    g_string_append_printf (text, _ ("⚠ Lost with this change: %s"), names->str);
}

/* Returns the protocol's own reason why the invariant @spec need not hold, or NULL. */
static char *
explain_lack (const QuoSimConfig *config, const QuoInvariantSpec *spec)
{
  if (spec->explain_unchecked == NULL || !quo_condition_holds (config, spec->needs))
    return NULL;
  return spec->explain_unchecked (config);
}

/* Lists the guarantees that the values of several options rule out together. */
static void
add_lacks (QuoRun *run, GString *text)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));

  for (const QuoInvariantSpec *spec = config->declaration->invariants;
       spec != NULL && spec->id != NULL; spec++)
    {
      g_autofree char *reason = explain_lack (config, spec);

      if (reason == NULL)
        continue;

      g_autofree char *start = quo_capitalise (reason), *name = quo_words_of (spec->id);

      g_string_append (text, text->len > 0 ? "\n" : "");
      /* TRANSLATORS: a reason such as "R + W ≤ N", and the name of an invariant */
      g_string_append_printf (text, _ ("⚠ %s, so “%s” is not guaranteed."), start, name);
    }
}

/* Lists the invariants whose conditions the settings no longer meet, even if the run keeps them. */
static void
add_invariants (const Change *self, GString *text)
{
  const QuoSimConfig *before = quo_sim_get_config (quo_run_sim (self->before));
  const QuoSimConfig *now = quo_sim_get_config (quo_run_sim (self->now));
  const QuoInvariantSpec *specs = now->declaration->invariants;

  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    {
      g_autofree char *unmet_before = quo_invariant_unmet_condition (before, i);
      g_autofree char *unmet_now = quo_invariant_unmet_condition (now, i);
      g_autofree char *lack = explain_lack (now, &specs[i]);

      if (unmet_before != NULL || unmet_now == NULL || lack != NULL)
        continue;
      g_string_append (text, text->len > 0 ? "\n" : "");
      /* TRANSLATORS: the statement of an invariant */
      g_string_append_printf (text, _ ("⚠ No longer guaranteed: “%s”"), _ (specs[i].summary));
    }
}

static void
add_settings (const Change *self, GString *text)
{
  g_auto (GStrv) lines
    = quo_preset_describe_change (quo_run_scenario (self->now), quo_run_scenario (self->before));

  for (char **line = lines; *line != NULL; line++)
    g_string_append_printf (text, "%s⚠ %s", text->len > 0 ? "\n" : "", *line);
}

static void
add_removed (const Change *self, GString *text)
{
  QuoScenario *scenario = quo_run_scenario (self->now);
  g_auto (GStrv) removed = quo_scenario_list_removed (quo_run_scenario (self->before), scenario);
  guint n = g_strv_length (removed);

  if (n == 0)
    return;
  /* TRANSLATORS: the title of a protocol; a list follows */
  g_string_append_printf (text, _ ("⚠ Removed with the change to %s:"),
                          _ (quo_scenario_protocol (scenario)->declaration.title));
  for (guint i = 0; i < MIN (n, REMOVED_MAX); i++)
    g_string_append_printf (text, "\n• %s", removed[i]);
  if (n > REMOVED_MAX)
    g_string_append_printf (text, _ (" and %u more"), n - REMOVED_MAX);
}

static void
update (GtkWidget *label)
{
  Change *self = g_object_get_data (G_OBJECT (label), "quo-change");
  QuoRun *run = quo_document_run (self->document);
  g_autoptr (GString) text = g_string_new (NULL);

  if (quo_document_is_previewing (self->document))
    return;
  if (run != self->now)
    {
      g_autoptr (QuoRun) last = self->now;

      g_clear_pointer (&self->before, quo_run_unref);
      self->now = run != NULL && quo_run_scenario (run) != NULL ? quo_run_ref (run) : NULL;
      /* A database's settings stand for options, and for the routing and levels of clients. */
      if (last != NULL && self->now != NULL && quo_document_undo_name (self->document) != NULL
          && (differ_at (last, run, "/protocol") || differ_at (last, run, "/options")
              || differ_at (last, run, "/clients")))
        self->before = g_steal_pointer (&last);
    }
  if (self->before != NULL && differ_at (self->before, self->now, "/protocol"))
    add_removed (self, text);
  else if (self->before != NULL)
    {
      add_models (self, text);

      gboolean loses_model = text->len > 0;

      add_settings (self, text);
      if (!loses_model)
        add_invariants (self, text);
    }
  /* A program guarantees nothing by its options. */
  if (self->now != NULL && !quo_scenario_has_programs (quo_run_scenario (self->now)))
    add_lacks (self->now, text);
  gtk_label_set_text (GTK_LABEL (label), text->str);
  gtk_widget_set_visible (label, text->len > 0);
}

GtkWidget *
quo_cluster_losses_new (QuoDocument *document)
{
  GtkWidget *label = quo_paragraph_new ("", "tone-warn");
  Change *self = g_new0 (Change, 1);

  self->document = document;
  gtk_widget_add_css_class (label, "form-warning");
  g_object_set_data_full (G_OBJECT (label), "quo-change", self, change_free);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (update), label, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::verdicts", G_CALLBACK (update), label,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "preview", G_CALLBACK (update), label, G_CONNECT_SWAPPED);
  update (label);
  return label;
}
