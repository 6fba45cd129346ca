/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says what a rehearsal simulated and what it showed. */

#include "advise/rehearsal.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "contract/meaning.h"
#include "json/members.h"

#include <math.h>

static const char *
get_option (const QuoRehearsal *self, const char *name)
{
  return quo_json_get_text (quo_json_get (quo_scenario_json (self->scenario), "options"), name);
}

/**
 * quo_rehearsal_assumes_lossless:
 * @self: a rehearsal
 *
 * Returns: whether its failovers wait for every node that might hold the only copy of a write
 */
gboolean
quo_rehearsal_assumes_lossless (const QuoRehearsal *self)
{
  return self->scenario != NULL
         && quo_semantics_of (&quo_scenario_protocol (self->scenario)->declaration)
              ->has_lossy_failover
         && g_strcmp0 (get_option (self, "fail-over-loss"), "accepted") != 0;
}

/* With asynchronous replication, such a failover must wait for the failed primary itself. */
static gboolean
hides_lost_writes (const QuoRehearsal *self)
{
  return quo_rehearsal_assumes_lossless (self)
         && g_strcmp0 (get_option (self, "replication"), "asynchronous") == 0;
}

/**
 * quo_rehearsal_unchecked:
 * @self: a rehearsal with a scenario
 * @is_translated: whether to return descriptions instead of ids
 *
 * Returns: (transfer full): the required properties that its runs did not test
 */
GStrv
quo_rehearsal_unchecked (const QuoRehearsal *self, gboolean is_translated)
{
  const QuoNeed *need = &self->advice.need;
  gboolean is_reference = self->advice.recipe == NULL;
  gboolean has_transactions = self->end == QUO_END_STRICT_SERIALIZABLE
                              || self->end == QUO_END_SERIALIZABLE
                              || self->end == QUO_END_SNAPSHOT_ISOLATION;
  gboolean has_merges = self->end == QUO_END_MERGED || self->end == QUO_END_CAUSAL_MERGED;
  const struct
  {
    const char *id;
    const char *title;
    gboolean is_unchecked;
  } properties[] = {
    { "isolation", N_ ("transaction isolation"),
      need->isolation != QUO_ISOLATES_UNSTATED && !(is_reference && has_transactions) },
    { "durability", N_ ("durability across failover"), need->is_durable && self->n_failovers == 0 },
    { "merging", N_ ("merging of concurrent updates"),
      need->keeps_both && !(is_reference && has_merges) },
    { "availability", N_ ("write availability during a partition"),
      need->writes_while_cut && !is_reference },
    { "offline", N_ ("offline operation"), need->is_offline },
  };
  QuoModelSet missing = need->single_key & ~quo_model_set_implied (QUO_MODEL_EVENTUAL);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_rehearsal_models (self) & (1U << i))
      missing &= ~quo_model_set_implied ((QuoModel) i);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_set_strongest (missing) & (1U << i))
      g_strv_builder_add (builder, quo_model_spec ((QuoModel) i)->id);
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    if (properties[i].is_unchecked)
      g_strv_builder_add (builder, is_translated ? _ (properties[i].title) : properties[i].id);

  return g_strv_builder_end (builder);
}

/**
 * quo_rehearsal_result:
 * @self: a rehearsal
 *
 * Returns: its result. Runs without a violation are inconclusive if the recipe does not
 *   provide the required guarantees, or if the simulated failover hides lost writes.
 */
QuoRehearsalResult
quo_rehearsal_result (const QuoRehearsal *self)
{
  if (self->problem != NULL)
    return QUO_REHEARSAL_NOT_RUN;
  if (self->n_broken > 0)
    return QUO_REHEARSAL_VIOLATED;

  if (self->n_undecided > 0 || (self->advice.lack & QUO_LACK_SAFETY) || hides_lost_writes (self))
    return QUO_REHEARSAL_INCONCLUSIVE;

  return QUO_REHEARSAL_HELD;
}

/**
 * quo_rehearsal_sign:
 * @self: a rehearsal
 *
 * Returns: a symbol for quo_rehearsal_result()
 */
const char *
quo_rehearsal_sign (const QuoRehearsal *self)
{
  static const char *const signs[] = { "–", "✓", "?", "✗" };

  return signs[quo_rehearsal_result (self)];
}

static void
add_result (GString *text, const QuoRehearsal *self)
{
  guint n = self->n_kept + self->n_broken + self->n_undecided;

  if (quo_rehearsal_models (self) == 0)
    g_string_append (text, _ ("This model has no guarantee to check."));
  else if (self->n_broken > 0)
    g_string_append_printf (text,
                            g_dngettext (GETTEXT_PACKAGE,
                                         "The requirement was violated in %u of %u run.",
                                         "The requirement was violated in %u of %u runs.", n),
                            self->n_broken, n);
  else if (self->n_undecided > 0)
    g_string_append_printf (text,
                            g_dngettext (GETTEXT_PACKAGE,
                                         "The check was undecided in %u of %u run.",
                                         "The check was undecided in %u of %u runs.", n),
                            self->n_undecided, n);
  else if (self->advice.lack & QUO_LACK_SAFETY)
    g_string_append_printf (
      text,
      g_dngettext (GETTEXT_PACKAGE,
                   "No violation occurred in %u run, but the recipe does not rule one out.",
                   "No violation occurred in %u runs, but the recipe does not rule one out.", n),
      n);
  else if (hides_lost_writes (self))
    g_string_append_printf (
      text,
      g_dngettext (GETTEXT_PACKAGE,
                   "No violation occurred in %u run, but asynchronous replication can lose writes.",
                   "No violation occurred in %u runs, but asynchronous replication can lose "
                   "writes.",
                   n),
      n);
  else
    g_string_append_printf (text,
                            g_dngettext (GETTEXT_PACKAGE, "The guarantee held in %u run.",
                                         "The guarantee held in all %u runs.", n),
                            n);
  if (self->n_broken > 0)
    {
      g_autofree char *seed = g_strdup_printf ("%" G_GUINT64_FORMAT, self->broken_seed);

      quo_sentences_append_printf (text, _ ("First failing seed: %s."), seed);
    }
  if (self->finding != NULL)
    g_string_append_printf (text, "\n%s", self->finding);
}

static void
add_unchecked (GString *text, const QuoRehearsal *self)
{
  g_auto (GStrv) unchecked = quo_rehearsal_unchecked (self, TRUE);
  g_autofree char *list = g_strjoinv (", ", unchecked);

  if (unchecked[0] == NULL)
    return;
  g_string_append_printf (text, _ ("Required but not checked: %s."), list);
  g_string_append_c (text, '\n');
}

static void
add_recipe (GString *text, const QuoRehearsal *self)
{
  const char *omits = quo_json_get_text (self->advice.recipe->simulation, "omits");
  QuoModelSet models = quo_rehearsal_models (self);
  g_autoptr (GString) checks = g_string_new (NULL);

  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (models & (1U << i))
      g_string_append_printf (checks, "%s%s", checks->len > 0 ? ", " : "",
                              quo_model_spec ((QuoModel) i)->id);
  if (self->n_failovers > 0)
    g_string_append_printf (checks, ", %s", _ ("no lost writes"));
  g_string_append_printf (text,
                          self->is_changed
                            ? _ ("Quorate simulated the %s preset with your changes, so the result "
                                 "does not apply to the recipe. Properties checked: %s.")
                            : _ ("Quorate simulated this recipe on the %s preset, with a partition "
                                 "and a crash. Properties checked: %s."),
                          self->advice.database->name, checks->str);
  if (omits != NULL)
    quo_sentences_append (text, quo_database_prose (omits));
}

static void
add_reference (GString *text, const QuoRehearsal *self)
{
  g_autofree char *latency = NULL;

  g_string_append_printf (text,
                          _ ("No database is selected, so a reference protocol (%s) was "
                             "simulated."),
                          quo_json_get_text (quo_scenario_json (self->scenario), "protocol"));
  if (self->is_changed)
    quo_sentences_append (text, _ ("Your changes were applied to it."));
  if (isnan (self->latency) || isnan (self->served))
    return;
  latency = quo_time_format_short ((QuoTime) self->latency, 3);
  quo_sentences_append_printf (text, _ ("Latency: %s. Availability during a partition: %.0f %%."),
                               latency, 100 * self->served);
}

/**
 * quo_rehearsal_describe:
 * @self: a rehearsal
 *
 * Returns: (transfer full): the result on the first line, then any finding and what was
 *   simulated
 */
char *
quo_rehearsal_describe (const QuoRehearsal *self)
{
  GString *text;

  if (self->problem != NULL)
    return g_strdup_printf (_ ("Not simulated: %s."), self->problem);

  text = g_string_new (NULL);
  add_result (text, self);
  g_string_append_c (text, '\n');
  add_unchecked (text, self);
  if (self->advice.recipe != NULL)
    add_recipe (text, self);
  else
    add_reference (text, self);
  if (quo_rehearsal_models (self) & (1U << QUO_MODEL_BOUNDED_TIME))
    {
      g_autofree char *bound = quo_time_format_short (QUO_REHEARSAL_BOUND, 3);

      quo_sentences_append_printf (text, _ ("Staleness was checked against a bound of %s."), bound);
    }
  if (quo_rehearsal_assumes_lossless (self))
    g_string_append_printf (text, "\n%s",
                            _ ("The simulation assumes a lossless failover: if an unreachable node "
                               "might hold the only copy of an acknowledged write, the failover "
                               "waits for that node. To simulate a failover that does not wait, "
                               "set options.fail-over-loss=accepted."));

  return g_string_free (text, FALSE);
}
