/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/actions.h"
#include "scenario/form.h"

/* The reader would take an action without a row for a protocol's command. */
static void
test_ids (void)
{
  guint n = 0;

  for (const QuoVariant *variant = quo_form_action.variants; variant->name != NULL; variant++)
    {
      g_assert_cmpstr (quo_action_spec (variant->name)->id, ==, variant->name);
      n++;
    }
  g_assert_null (quo_action_specs[n].id);
}

static void
test_titles (void)
{
  for (const QuoActionSpec *spec = quo_action_specs; spec->id != NULL; spec++)
    g_assert_cmpint (spec->title != NULL, ==, spec->menu != QUO_MENU_NONE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/actions/are-those-of-the-schema", test_ids);
  g_test_add_func ("/core/scenario/actions/have-a-title-if-a-menu-has-them", test_titles);
  return g_test_run ();
}
