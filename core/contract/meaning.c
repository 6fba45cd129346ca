/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/meaning.h"

#include "base/each.h"
#include "contract/conditions.h"

/**
 * quo_semantics_of:
 *
 * Returns: (transfer none): the protocol's semantics, which are empty if it declares none
 */
const QuoSemantics *
quo_semantics_of (const QuoDeclaration *declaration)
{
  static const QuoSemantics none;

  return declaration->semantics != NULL ? declaration->semantics : &none;
}

/**
 * quo_declaration_is_about:
 * @about: QuoAbout flags
 *
 * Returns: whether the protocol has any of them
 */
gboolean
quo_declaration_is_about (const QuoDeclaration *self, guint about)
{
  return (quo_semantics_of (self)->about & about) != 0;
}

/**
 * quo_declaration_roles_meaning:
 *
 * Returns: 1 << role for each role with @meaning
 */
guint32
quo_declaration_roles_meaning (const QuoDeclaration *self, QuoMeaning meaning)
{
  guint32 roles = 0;

  for (guint i = 0; i < MIN (quo_declaration_n_roles (self), 32); i++)
    if (self->roles[i].meaning == meaning)
      roles |= 1U << i;

  return roles;
}

/**
 * quo_declaration_has_note:
 *
 * Returns: whether any kind of note has @meaning
 */
gboolean
quo_declaration_has_note (const QuoDeclaration *self, QuoMeaning meaning)
{
  for (const QuoNoteSpec *note = self->notes; note != NULL && note->id != NULL; note++)
    if (note->meaning == meaning)
      return TRUE;

  return FALSE;
}

/* Goes backwards, so that the first field of each type remains. */
void
quo_note_decode (const QuoNoteSpec *spec, const gint64 *values, QuoNote *note)
{
  const struct
  {
    const char *id;
    gint64 *member;
  } names[] = {
    { "key", &note->key },
    { "value", &note->value },
    { "values", &note->value },
    { "command", &note->value },
    { "message", &note->message },
    { "waits-for", &note->awaited },
    { "dependency", &note->awaited },
  };

  note->meaning = spec->meaning;
  for (guint i = quo_columns_count (spec->fields, QUO_MAX_COLUMNS); i-- > 0;)
    {
      if (spec->fields[i].type == QUO_TYPE_NODE)
        note->peer = (int) values[i];
      if (spec->fields[i].type == QUO_TYPE_INT)
        note->number = values[i];
      for (guint k = 0; spec->fields[i].type == QUO_TYPE_NAME && k < G_N_ELEMENTS (names); k++)
        if (*spec->fields[i].id == *names[k].id && g_str_equal (spec->fields[i].id, names[k].id))
          *names[k].member = values[i];
    }
}

static const QuoOptionSpec *
find_option (const QuoDeclaration *declaration, const char *id)
{
  int index = id != NULL ? quo_declaration_find_option (declaration, id) : -1;

  return index >= 0 ? &declaration->options[index] : NULL;
}

/**
 * quo_semantics_timeout:
 *
 * Returns: the largest value that QuoSemantics.timeout has during the run; 0 for none
 */
QuoTime
quo_semantics_timeout (const QuoSimConfig *config)
{
  const QuoOptionSpec *spec
    = find_option (config->declaration, quo_semantics_of (config->declaration)->timeout);

  if (spec == NULL)
    return 0;

  gsize at = spec->offset + (spec->type == QUO_OPTION_RANGE ? offsetof (QuoTimeRange, high) : 0);
  QuoTime longest = G_STRUCT_MEMBER (QuoTime, config->options, at);

  quo_each (const QuoAction, action, config->actions)
    if (action->options != NULL && !action->is_off)
      longest = MAX (longest, G_STRUCT_MEMBER (QuoTime, action->options, at));

  return longest;
}

/**
 * quo_invariant_applies:
 *
 * Returns: %FALSE if no run with these options could exercise @invariant
 */
gboolean
quo_invariant_applies (const QuoSimConfig *config, guint invariant)
{
  g_autofree char *disabled = quo_invariant_unmet_condition (config, invariant);

  return disabled == NULL
         && (invariant >= QUO_SCOPES_MAX
             || quo_condition_holds (config,
                                     quo_semantics_of (config->declaration)->scopes[invariant]));
}

static gboolean
has_subject (const QuoNoteSpec *spec)
{
  static const gint64 ones[QUO_MAX_COLUMNS] = { 1, 1, 1, 1, 1, 1 };
  QuoNote note = { 0 };

  quo_note_decode (spec, ones, &note);
  if (note.meaning >= QUO_MEANS_SUSPECTED && note.meaning <= QUO_MEANS_TRUSTED)
    return note.peer != 0;
  if ((note.meaning >= QUO_MEANS_BEGUN && note.meaning <= QUO_MEANS_COMPENSATED)
      || note.meaning >= QUO_MEANS_RECORDED)
    return note.number != 0 && note.meaning < QUO_N_MEANINGS;

  return note.meaning != QUO_MEANS_CHOSEN || note.value != 0;
}

/* Returns what an outcome is derived from, if the protocol does not declare it. */
static const char *
find_missing (const QuoDeclaration *d, const QuoSemantics *self)
{
  const guint transactions = QUO_ABOUT_COMMIT | QUO_ABOUT_SAGAS;
  const QuoOptionSpec *timeout = find_option (d, self->timeout);
  int records = self->records != NULL ? quo_declaration_find_field (d, self->records) : -1;
  const struct
  {
    guint about;
    gboolean is_declared;
    const char *what;
  } needs[] = {
    { transactions | QUO_ABOUT_LEADER | QUO_ABOUT_CHOICE | QUO_ABOUT_LOCK,
      timeout != NULL
        && (timeout->type == QUO_OPTION_DURATION || timeout->type == QUO_OPTION_RANGE),
      "a timeout" },
    { transactions, records >= 0 && d->fields[records].columns[0].type == QUO_TYPE_ENUM,
      "a field of records" },
    { QUO_ABOUT_LEADER, quo_declaration_roles_meaning (d, QUO_MEANS_LEADER) != 0,
      "a leader's role" },
    { QUO_ABOUT_LOCK, quo_declaration_roles_meaning (d, QUO_MEANS_LOCK_HELD) != 0,
      "a holder's role" },
    { QUO_ABOUT_CHOICE, quo_declaration_has_note (d, QUO_MEANS_CHOSEN), "a note of the choice" },
    { QUO_ABOUT_FAILURES, quo_declaration_has_note (d, QUO_MEANS_SUSPECTED),
      "a note of suspicion" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (needs); i++)
    if ((self->about & needs[i].about) != 0 && !needs[i].is_declared)
      return needs[i].what;

  return NULL;
}

static gboolean
takes_value (const QuoDeclaration *declaration, const char *id, const char *value)
{
  const QuoOptionSpec *spec = find_option (declaration, id);

  return spec != NULL
         && (value == NULL || spec->values == NULL || g_strv_contains (spec->values, value));
}

static gboolean
has_transition (const QuoDeclaration *declaration, const char *id)
{
  for (const QuoTransitionSpec *t = declaration->transitions; t != NULL && t->id != NULL; t++)
    if (g_str_equal (t->id, id))
      return TRUE;

  return FALSE;
}

/**
 * quo_semantics_mistake:
 *
 * Returns: (transfer full) (nullable): as quo_declaration_mistake(), which calls it
 */
char *
quo_semantics_mistake (const QuoDeclaration *declaration)
{
  const QuoSemantics *self = quo_semantics_of (declaration);
  const char *missing = find_missing (declaration, self);

  for (const QuoNoteSpec *note = declaration->notes; note != NULL && note->id != NULL; note++)
    if (!has_subject (note))
      return g_strdup_printf ("note \"%s\" lacks a field that its meaning requires", note->id);
  for (const QuoDefaultSpec *d = self->defaults; d != NULL && d->key != NULL; d++)
    if (g_str_has_prefix (d->key, "options.")
        && !takes_value (declaration, d->key + strlen ("options."), d->harsher))
      return g_strdup_printf ("default \"%s\" has an unknown option or value", d->key);
  for (const QuoGuideSpec *row = self->guide; row != NULL && row->option != NULL; row++)
    if (!takes_value (declaration, row->option, row->value))
      return g_strdup_printf ("the guide to \"%s\" has an unknown option or value", row->option);
  for (guint i = 0; i < G_N_ELEMENTS (self->timer_triggers); i++)
    if (self->timer_triggers[i] != NULL && !has_transition (declaration, self->timer_triggers[i]))
      return g_strdup_printf ("no transition has the trigger \"%s\"", self->timer_triggers[i]);

  return missing != NULL ? g_strdup_printf ("its outcomes require %s", missing) : NULL;
}
