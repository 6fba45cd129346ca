/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/checklist.h"

#include "base/gettext.h"
#include "check/explanation.h"

#include <string.h>

/**
 * quo_checklist_add:
 * @text: copied, unless @group already contains it
 */
void
quo_checklist_add (QuoChecklist *self, QuoChecklistGroup group, const char *text)
{
  if (g_queue_find_custom (&self->groups[group], text, (GCompareFunc) g_strcmp0) == NULL)
    g_queue_push_tail (&self->groups[group], g_strdup (text));
}

/* A model's id is followed by nothing, or by a comma and its parameters. */
static char *
name_for_display (const char *text)
{
  g_autofree char *id = g_strndup (text, strcspn (text, ","));
  int model = quo_model_find (id);

  return model >= 0 ? g_strconcat (quo_model_noun ((QuoModel) model), text + strlen (id), NULL)
                    : g_strdup (text);
}

/**
 * quo_checklist_add_for_display:
 *
 * Adds the items of @other, with models named by their nouns, as the window names them.
 */
void
quo_checklist_add_for_display (QuoChecklist *self, const QuoChecklist *other)
{
  for (guint i = 0; i < QUO_N_CHECKLIST_GROUPS; i++)
    for (const GList *item = other->groups[i].head; item != NULL; item = item->next)
      {
        gboolean is_invariant = i == QUO_CHECKLIST_INVARIANTS || i == QUO_CHECKLIST_WAIVED;

        g_queue_push_tail (&self->groups[i],
                           is_invariant ? g_strdup (item->data) : name_for_display (item->data));
      }
}

static void
describe_group (const QuoChecklist *self, QuoChecklistGroup group, GStrvBuilder *lines)
{
  static const char *const headings[] = {
    [QUO_CHECKLIST_INVARIANTS] = N_ ("Invariants enabled:"),
    [QUO_CHECKLIST_TESTED] = N_ ("Checked for:"),
    [QUO_CHECKLIST_FACTS] = N_ ("Skipped as seed-specific:"),
    [QUO_CHECKLIST_SKIPPED] = N_ ("Skipped by this search:"),
    [QUO_CHECKLIST_UNTESTED] = N_ ("Not tested (undecided in every explored interleaving):"),
    [QUO_CHECKLIST_WAIVED] = N_ ("Not tested (not guaranteed by this scenario):"),
    [QUO_CHECKLIST_DISABLED] = N_ ("Not tested:"),
  };
  g_autoptr (GString) line = g_string_new (_ (headings[group]));

  for (const GList *item = self->groups[group].head; item != NULL; item = item->next)
    g_string_append_printf (line, " %s%s", (const char *) item->data,
                            item->next != NULL ? ";" : "");
  if (self->groups[group].length > 0)
    g_strv_builder_add (lines, line->str);
}

/**
 * quo_checklist_describe:
 * @lines: receives a translated line for each group that is not empty
 */
void
quo_checklist_describe (const QuoChecklist *self, GStrvBuilder *lines)
{
  for (guint i = 0; i < QUO_N_CHECKLIST_GROUPS; i++)
    describe_group (self, (QuoChecklistGroup) i, lines);
}

/**
 * quo_checklist_summarize:
 * @lists_all: whether invariants and facts are named instead of counted
 * @lines: as for quo_checklist_describe()
 */
void
quo_checklist_summarize (const QuoChecklist *self, gboolean lists_all, GStrvBuilder *lines)
{
  guint n_invariants = self->groups[QUO_CHECKLIST_INVARIANTS].length;
  guint n_facts = self->groups[QUO_CHECKLIST_FACTS].length;
  g_autofree char *invariants
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u invariant enabled",
                                    "%u invariants enabled", n_invariants),
                       n_invariants);
  g_autofree char *facts
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u seed-specific expectation skipped",
                                    "%u seed-specific expectations skipped", n_facts),
                       n_facts);

  describe_group (self, QUO_CHECKLIST_TESTED, lines);
  if (lists_all)
    describe_group (self, QUO_CHECKLIST_INVARIANTS, lines);
  else if (n_invariants > 0)
    g_strv_builder_add (lines, invariants);
  describe_group (self, QUO_CHECKLIST_WAIVED, lines);
  describe_group (self, QUO_CHECKLIST_DISABLED, lines);
  if (lists_all)
    describe_group (self, QUO_CHECKLIST_FACTS, lines);
  else if (n_facts > 0)
    g_strv_builder_add (lines, facts);
  describe_group (self, QUO_CHECKLIST_SKIPPED, lines);
  describe_group (self, QUO_CHECKLIST_UNTESTED, lines);
}

/**
 * quo_checklist_clear:
 *
 * Empties every group.
 */
void
quo_checklist_clear (QuoChecklist *self)
{
  for (guint i = 0; i < QUO_N_CHECKLIST_GROUPS; i++)
    g_queue_clear_full (&self->groups[i], g_free);
}
