/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/remedy-blame.h"

#include "answer/experiment/remedy-judge.h"
#include "answer/wording/setting-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "contract/conditions.h"
#include "scenario/settings.h"

/* The settings that change one key, or the options that are one mechanism. */
typedef struct
{
  char *name;
  GPtrArray *settings; /* borrowed */
  gboolean is_of_clients;
} SettingGroup;

static void
group_clear (gpointer data)
{
  SettingGroup *self = data;

  g_free (self->name);
  g_ptr_array_unref (self->settings);
}

static SettingGroup *
ensure_group (GArray *groups, const char *name)
{
  quo_each (SettingGroup, group, groups)
    if (g_str_equal (group->name, name))
      return group;

  SettingGroup group = { g_strdup (name), g_ptr_array_new (), TRUE };

  g_array_append_val (groups, group);
  return &g_array_index (groups, SettingGroup, groups->len - 1);
}

/* An action that the remedy disables is no setting. */
static GArray *
group_settings (const QuoRemedySpec *spec, char **settings)
{
  const char *joint_name = spec->together != NULL ? spec->together : "";
  g_auto (GStrv) together = g_strsplit (joint_name, " ", -1);
  GArray *groups = g_array_new (FALSE, FALSE, sizeof (SettingGroup));

  g_array_set_clear_func (groups, group_clear);
  for (; *settings != NULL; settings++)
    {
      g_autofree char *name = quo_setting_name (*settings);

      if (g_str_equal (name, "off"))
        continue;

      gboolean is_joint = g_strv_contains ((const char *const *) together, name)
                          || (together[0] != NULL && g_str_equal (name, "level"));
      SettingGroup *group = ensure_group (groups, is_joint ? joint_name : name);

      g_ptr_array_add (group->settings, *settings);
      group->is_of_clients &= g_str_has_prefix (*settings, "clients.");
    }
  return groups;
}

static gboolean
helps_alone (const SettingGroup *group, QuoRun *run, QuoReruns *reruns)
{
  g_autoptr (GPtrArray) settings = g_ptr_array_copy (group->settings, NULL, NULL);

  g_ptr_array_add (settings, NULL);

  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_settings (quo_run_scenario (run), (char **) settings->pdata, NULL);
  g_autoptr (QuoRun) rerun
    = scenario != NULL ? quo_reruns_run (reruns, scenario, QUO_DEPTH_RECOVERY) : NULL;

  return rerun != NULL && !quo_run_is_cut_short (rerun)
         && !quo_rerun_has_problem (rerun, quo_run_answer (run));
}

/* One value of an option may defer to another option of the same mechanism, as a level does to the
 * size of a quorum. Returns the path of the option in effect, or else a copy of @setting. */
static char *
resolve (const QuoRemedySpec *spec, const char *setting, QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  g_auto (GStrv) together = g_strsplit (spec->together != NULL ? spec->together : "", " ", -1);
  g_autofree char *name = quo_setting_name (setting);
  g_autofree char *prefix = g_strconcat (name, "=", NULL);

  for (char **id = together; *id != NULL && g_str_has_prefix (setting, "options."); id++)
    {
      int nth = quo_declaration_find_option (config->declaration, *id);

      g_assert (nth >= 0);

      const char *needs = config->declaration->options[nth].needs;

      if (needs != NULL && g_str_has_prefix (needs, prefix) && quo_condition_holds (config, needs))
        return g_strconcat ("options.", *id, NULL);
    }
  return g_strdup (setting);
}

/**
 * quo_remedy_find_blame:
 * @settings: those of a plan for @spec that has removed the problem of @run
 *
 * Of several settings, those are named that remove the problem alone. If none does, they act together.
 * Beside a protocol's options, the clients' settings only make the remedy usable. This chooses words
 * only: the remedy keeps all of its settings, because a rerun cannot show that fewer guarantee it.
 *
 * Returns: (transfer full) (nullable): a sentence for the cause
 */
char *
quo_remedy_find_blame (const QuoRemedySpec *spec, char **settings, QuoRun *run, QuoReruns *reruns)
{
  if (spec->is_workaround)
    return NULL;
  if (spec->lack != NULL)
    return g_strdup (_ (spec->lack));

  g_autoptr (GArray) groups = group_settings (spec, settings);
  g_autoptr (GPtrArray) blamed = g_ptr_array_new ();
  gboolean has_options = FALSE;

  quo_each (const SettingGroup, group, groups)
    has_options |= !group->is_of_clients;
  for (guint i = groups->len; has_options && i-- > 0;)
    if (g_array_index (groups, SettingGroup, i).is_of_clients)
      g_array_remove_index (groups, i);
  quo_each (const SettingGroup, group, groups)
    if (groups->len == 1 || helps_alone (group, run, reruns))
      g_ptr_array_extend (blamed, group->settings, NULL, NULL);
  if (blamed->len == 0)
    quo_each (const SettingGroup, group, groups)
      g_ptr_array_extend (blamed, group->settings, NULL, NULL);

  g_autoptr (GPtrArray) resolved = g_ptr_array_new_with_free_func (g_free);

  quo_each_pointer (const char, setting, blamed)
    g_ptr_array_add (resolved, resolve (spec, setting, run));
  g_ptr_array_add (resolved, NULL);
  return quo_run_blame_settings (run, (const char *const *) resolved->pdata);
}
