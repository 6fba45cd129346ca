/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/conditions.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/option.h"

#include <string.h>

/* One term of QuoOptionSpec.needs. */
typedef struct
{
  const QuoOptionSpec *spec;
  const char *const *values;
  gboolean is_negated;
} Term;

static gboolean
term_holds (const Term *term, gconstpointer options, QuoNames *names)
{
  g_autofree char *value = quo_option_get_text (term->spec, options, names);

  return g_strv_contains (term->values, value) != term->is_negated;
}

static char *
explain_unmet_term (const QuoSimConfig *config, const char *text)
{
  const QuoOptionSpec *specs = config->declaration->options;
  gsize length = strcspn (text, "!=");
  g_autofree char *id = g_strndup (text, length);
  g_auto (GStrv) values = g_strsplit (strchr (text, '=') + 1, "|", -1);
  int other = quo_declaration_find_option (config->declaration, id);

  g_assert (other >= 0);

  Term term = { &specs[other], (const char *const *) values, text[length] == '!' };

  if (term_holds (&term, config->options, config->names))
    return NULL;
  quo_each (const QuoAction, action, config->actions)
    if (action->options != NULL && !action->is_off
        && term_holds (&term, action->options, config->names))
      return NULL;

  g_autofree char *value = quo_option_get_text (term.spec, config->options, config->names);

  /* Translators: an option and its value, as in ““reads” is “local””. */
  return g_strdup_printf (_ ("“%s” is “%s”"), id, value);
}

/* Returns NULL if an alternative holds, or else why the last one does not. */
static char *
explain_unmet (const QuoSimConfig *config, const char *needs)
{
  g_auto (GStrv) alternatives = g_strsplit (needs != NULL ? needs : "", ";", -1);
  char *reason = NULL;

  for (guint i = 0; alternatives[i] != NULL && (i == 0 || reason != NULL); i++)
    {
      g_auto (GStrv) terms = g_strsplit (alternatives[i], " ", -1);

      g_clear_pointer (&reason, g_free);
      for (guint k = 0; reason == NULL && terms[k] != NULL; k++)
        reason = explain_unmet_term (config, terms[k]);
    }

  return reason;
}

/**
 * quo_condition_holds:
 * @config: a configuration with its script
 * @needs: (nullable): a condition, as in QuoOptionSpec
 *
 * Returns: whether it holds at the start or after any "set-option"
 */
gboolean
quo_condition_holds (const QuoSimConfig *config, const char *needs)
{
  g_autofree char *reason = explain_unmet (config, needs);

  return reason == NULL;
}

static char *
explain_no_effect (const QuoSimConfig *config, const char *subject, const char *needs)
{
  g_autofree char *reason = explain_unmet (config, needs);

  /* Translators: an option, then a condition such as “reads” is “local”. */
  return reason != NULL ? g_strdup_printf (_ ("“%s” has no effect while %s"), subject, reason)
                        : NULL;
}

/**
 * quo_option_unmet_condition:
 * @config: a configuration with its script
 * @option: index of a declared option
 *
 * A condition counts as met if it holds at the start or after any "set-option".
 *
 * Returns: (transfer full) (nullable): why the option has no effect, translated; %NULL
 *   if it can have one
 */
char *
quo_option_unmet_condition (const QuoSimConfig *config, guint option)
{
  const QuoOptionSpec *spec = &config->declaration->options[option];

  return explain_no_effect (config, spec->id, spec->needs);
}

/**
 * quo_fault_unmet_condition:
 * @config: a configuration with its script
 * @fault: index of a declared deliberate fault
 *
 * Returns: (transfer full) (nullable): as quo_option_unmet_condition()
 */
char *
quo_fault_unmet_condition (const QuoSimConfig *config, guint fault)
{
  const QuoFaultSpec *spec = &config->declaration->faults[fault];

  return explain_no_effect (config, spec->id, spec->needs);
}

/**
 * quo_transition_is_possible:
 * @config: a configuration with its script
 * @transition: index of a declared transition
 *
 * Returns: whether the options allow it, at the start or after any "set-option"
 */
gboolean
quo_transition_is_possible (const QuoSimConfig *config, guint transition)
{
  return quo_condition_holds (config, config->declaration->transitions[transition].needs);
}

/**
 * quo_timer_is_possible:
 * @config: a configuration with its script
 * @timer: index of a declared timer
 *
 * Returns: as quo_transition_is_possible()
 */
gboolean
quo_timer_is_possible (const QuoSimConfig *config, guint timer)
{
  return quo_condition_holds (config, config->declaration->timers[timer].needs);
}

/* Returns the settings that turn the invariant off, as a translated clause, or NULL. */
char *
quo_invariant_disabling_clause (const QuoSimConfig *config, guint invariant)
{
  const QuoInvariantSpec *spec = &config->declaration->invariants[invariant];
  char *reason = explain_unmet (config, spec->needs);

  return reason == NULL && spec->explain_unchecked != NULL ? spec->explain_unchecked (config)
                                                           : reason;
}

/**
 * quo_invariant_unmet_condition:
 * @config: a configuration with its script
 * @invariant: index of a declared invariant
 *
 * Returns: (transfer full) (nullable): why the invariant is never checked, translated; %NULL
 *   if it can be
 */
char *
quo_invariant_unmet_condition (const QuoSimConfig *config, guint invariant)
{
  const QuoInvariantSpec *spec = &config->declaration->invariants[invariant];
  g_autofree char *reason = quo_invariant_disabling_clause (config, invariant);

  /* Translators: an invariant, then a condition such as “reads” is “local”. */
  return reason != NULL ? g_strdup_printf (_ ("“%s” is not checked while %s"), spec->id, reason)
                        : NULL;
}

/**
 * quo_declaration_is_retired_write:
 * @self: a declaration
 * @id: any text
 *
 * Returns: whether only an earlier release declared a write of this name
 */
gboolean
quo_declaration_is_retired_write (const QuoDeclaration *self, const char *id)
{
  return self->retired_writes != NULL && g_strv_contains (self->retired_writes, id);
}

/**
 * quo_declaration_is_retired_field:
 * @self: a declaration
 * @id: any text
 *
 * Returns: whether only an earlier release declared a field of this name
 */
gboolean
quo_declaration_is_retired_field (const QuoDeclaration *self, const char *id)
{
  return self->retired_fields != NULL && g_strv_contains (self->retired_fields, id);
}
