/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/consistency-text.h"

#include "answer/observe/kinds.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "check/explanation.h"

/* The checks of one kind and standing. */
typedef struct
{
  const QuoFinding *first; /* or NULL */
  GPtrArray *names;        /* without duplicates */
  gboolean is_expected;    /* all of them are */
} CheckGroup;

static void
check_group_clear (CheckGroup *self)
{
  g_ptr_array_unref (self->names);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CheckGroup, check_group_clear)

/* A model's name includes the key, the client and the bound that restrict it. */
static char *
name_check (const QuoFinding *finding, QuoRun *run)
{
  if (finding->verdict == NULL)
    return g_strdup (quo_invariant_statement (run, finding->subject));

  g_autofree char *client = finding->nodes->len > 0 ? quo_finding_list_nodes (finding, run) : NULL;
  g_autofree char *bound = quo_verdict_bound_text (finding->verdict);
  const char *limits[] = { finding->key, client, bound };
  GString *name = g_string_new (quo_model_noun (finding->verdict->model));

  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    if (limits[i] != NULL)
      g_string_append_printf (name, " (%s)", limits[i]);
  return g_string_free (name, FALSE);
}

static CheckGroup
group_checks (const QuoAnswer *answer,
              QuoRun *run,
              const QuoFindingKind *kind,
              QuoStanding standing)
{
  CheckGroup group = { NULL, g_ptr_array_new_with_free_func (g_free), TRUE };

  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (finding->kind != kind || finding->standing != standing)
        continue;

      g_autofree char *name = name_check (finding, run);

      if (group.first == NULL)
        group.first = finding;
      group.is_expected &= finding->is_expected;
      if (!g_ptr_array_find_with_equal_func (group.names, name, g_str_equal, NULL))
        g_ptr_array_add (group.names, g_steal_pointer (&name));
    }
  return group;
}

static char *
list_names (const GPtrArray *names)
{
  g_autoptr (GString) list = g_string_new (names->pdata[0]);

  if (names->len == 1)
    return g_strdup (list->str);
  for (guint i = 1; i + 1 < names->len; i++)
    g_string_append_printf (list, ", %s", (const char *) names->pdata[i]);
  return g_strdup_printf (_ ("%s and %s"), list->str, (const char *) names->pdata[names->len - 1]);
}

/* Appends @sentence, which it takes. The first @brief stays. */
static void
add_sentence (QuoAnswerFact *fact, char *sentence, gboolean is_expected, const char *brief)
{
  g_autofree char *plain = sentence;
  g_autofree char *earlier = fact->text;
  /* Translators: %s is a sentence, such as “Linearizability holds”. */
  g_autofree char *whole = g_strdup_printf (is_expected ? _ ("%s, as expected") : "%s", plain);

  fact->text = quo_join_sentences (earlier, whole);
  if (fact->brief == NULL)
    fact->brief = g_strdup (brief != NULL ? brief : plain);
}

static void
add_violated_models (QuoAnswerFact *fact, const QuoAnswer *answer, QuoRun *run)
{
  g_auto (CheckGroup) group = group_checks (answer, run, &quo_kind_model, QUO_STANDING_VIOLATED);

  if (group.first == NULL)
    return;

  gboolean shows_loss
    = answer->main->kind == &quo_kind_lost_write && quo_finding_is_bad (answer->main);
  const char *anomaly = quo_finding_anomaly_name (shows_loss ? answer->main : group.first, run);
  g_autofree char *names = list_names (group.names);

  if (anomaly == NULL)
    anomaly = _ ("no valid ordering");
  add_sentence (fact,
                /* Translators: one or more consistency models, and an anomaly. */
                g_strdup_printf (group.names->len == 1 ? _ ("%s is violated (%s)")
                                                       : _ ("%s are violated (%s)"),
                                 names, anomaly),
                group.is_expected, anomaly);
  if (group.first->count < 2)
    return;

  g_autofree char *age = quo_time_format_short (group.first->duration, 4);
  guint n = (guint) group.first->count;

  add_sentence (fact,
                g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u read is stale, by up to %s",
                                              "%u reads are stale, by up to %s", n),
                                 n, age),
                FALSE, NULL);
}

/* A violated model says enough, so the invariants and the harm are then left out. */
static void
add_unsafe_state (QuoAnswerFact *fact, const QuoAnswer *answer, QuoRun *run)
{
  g_auto (CheckGroup) group
    = group_checks (answer, run, &quo_kind_invariant, QUO_STANDING_VIOLATED);
  const QuoFinding *harm = NULL;

  if (fact->text != NULL && answer->main != group.first)
    return;
  quo_each (const QuoFinding, finding, answer->findings)
    if (harm == NULL && finding->kind->rank == QUO_CLASS_SAFETY && quo_finding_is_bad (finding))
      harm = finding;

  const char *brief
    = harm != NULL ? quo_finding_anomaly_name (harm, run) : _ ("invariant violated");

  if (group.first != NULL && quo_run_scenario (run) == NULL)
    add_sentence (fact, g_strdup (group.first->title), FALSE, _ ("property violated"));
  else if (group.first != NULL)
    add_sentence (fact,
                  g_strdup_printf (group.first->is_expected
                                     ? _ ("The run violates the invariant “%s”, as expected")
                                     : _ ("The run violates the invariant “%s”"),
                                   (const char *) group.names->pdata[0]),
                  FALSE, brief);
  else if (harm != NULL)
    /* Translators: %s is as in “lost write”. */
    add_sentence (fact, g_strdup_printf (_ ("Violated: %s"), brief), harm->is_expected, brief);
}

static void
add_undecided (QuoAnswerFact *fact, const QuoAnswer *answer, QuoRun *run)
{
  quo_each (const QuoFinding, finding, answer->findings)
    {
      gboolean is_open = finding->standing == QUO_STANDING_UNDECIDED
                         || (finding->standing == QUO_STANDING_UNEXERCISED && finding->is_required
                             && !finding->is_expected);

      if (!is_open || (finding->kind != &quo_kind_model && finding->kind != &quo_kind_invariant))
        continue;
      add_sentence (fact,
                    finding->kind == &quo_kind_model
                      ? g_strdup (finding->title)
                      : g_strdup_printf (_ ("An invariant is undecided: “%s”"),
                                         quo_invariant_statement (run, finding->subject)),
                    FALSE, finding->kind == &quo_kind_model ? NULL : _ ("undecided"));
      return;
    }
}

static void
add_held_models (QuoAnswerFact *fact, const QuoAnswer *answer, QuoRun *run)
{
  g_auto (CheckGroup) group = group_checks (answer, run, &quo_kind_model, QUO_STANDING_HOLDS);

  if (group.first == NULL)
    return;

  g_autofree char *names = list_names (group.names);

  /* Translators: one or more consistency models. */
  add_sentence (fact,
                g_strdup_printf (group.names->len == 1 ? _ ("%s holds") : _ ("%s hold"), names),
                group.is_expected && fact->text == NULL, group.first->title);
}

static void
add_held_invariants (QuoAnswerFact *fact, const QuoAnswer *answer, QuoRun *run)
{
  g_auto (CheckGroup) group = group_checks (answer, run, &quo_kind_invariant, QUO_STANDING_HOLDS);
  guint n = group.names->len;

  if (n == 1)
    add_sentence (fact,
                  g_strdup_printf (_ ("One invariant holds: “%s”"),
                                   (const char *) group.names->pdata[0]),
                  FALSE, _ ("invariant holds"));
  else if (n > 1)
    add_sentence (fact,
                  g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                "%u invariant of the protocol holds",
                                                "%u invariants of the protocol hold", n),
                                   n),
                  FALSE, _ ("invariants hold"));
}

void
quo_answer_word_consistency (QuoAnswer *self, QuoRun *run)
{
  QuoAnswerFact *fact = &self->facts[QUO_ASPECT_CONSISTENCY];

  fact->title = _ ("Consistency");
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == &quo_kind_workload)
      add_sentence (fact, g_strdup (finding->title), FALSE, NULL);
  add_violated_models (fact, self, run);
  add_unsafe_state (fact, self, run);
  add_undecided (fact, self, run);
  add_held_models (fact, self, run);
  if (fact->text == NULL && fact->grade == QUO_GRADE_UNKNOWN)
    add_sentence (fact, g_strdup (_ ("No check reached a verdict")), FALSE, _ ("undecided"));
  if (fact->text == NULL)
    add_held_invariants (fact, self, run);
}
