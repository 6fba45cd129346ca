/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sketch.h"

#include "contract/conditions.h"

/* Returns a JSON value to try, or NULL after the last one. */
static char *
nth_value (const QuoOptionSpec *spec, guint nth)
{
  if (spec->type == QUO_OPTION_ENUM)
    return spec->values[nth] != NULL ? g_strdup_printf ("'%s'", spec->values[nth]) : NULL;
  if (nth > 0)
    return NULL;

  switch (spec->type)
    {
    case QUO_OPTION_BOOL:
      return g_strdup (g_str_equal (spec->initial, "true") ? "false" : "true");
    case QUO_OPTION_INT:
      return g_strdup (g_str_equal (spec->initial, "1") ? "2" : "1");
    case QUO_OPTION_NUMBER:
      return g_strdup ("0.7");
    case QUO_OPTION_DURATION:
      return g_strdup ("'37ms'");
    case QUO_OPTION_NODE:
      return g_strdup ("'n2'");
    default:
      return NULL;
    }
}

static QuoRun *
run_with (const QuoDeclaration *declaration, const char *options, const char *more)
{
  g_autofree char *clients = sketch_clients (declaration, "'rate': '15/s', 'keys': 2");

  return sketch_run (sketch_parse (
    declaration->id,
    "'nodes': {'count': 4, 'prefix': 'n'}, 'until': '5s', %s, 'network': {'loss': 0.1}, 'chaos': "
    "[{'do': 'crash', 'rate': '1/s', 'lasts': '400ms'}], 'options': {%s}%s",
    clients, options, more));
}

static void
assert_same_run (QuoRun *base, const char *options, const char *more)
{
  g_autoptr (QuoRun) run = run_with (quo_trace_declaration (quo_run_trace (base)), options, more);
  g_autofree char *expected = sketch_digest (base);
  g_autofree char *digest = sketch_digest (run);

  g_assert_cmpstr (digest, ==, expected);
}

static void
check_setting (const QuoDeclaration *declaration, const QuoOptionSpec *set, const char *setting)
{
  g_autoptr (QuoRun) base = run_with (declaration, setting, "");
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (base));

  for (guint i = 0; declaration->options[i].id != NULL; i++)
    {
      const QuoOptionSpec *spec = &declaration->options[i];
      g_autofree char *reason = quo_option_unmet_condition (config, i);
      g_autofree char *value = nth_value (spec, spec->type == QUO_OPTION_ENUM);

      if (reason != NULL && spec != set && value != NULL)
        {
          g_autofree char *both = g_strdup_printf ("%s, '%s': %s", setting, spec->id, value);

          assert_same_run (base, both, "");
        }
    }
  for (guint i = 0; declaration->faults != NULL && declaration->faults[i].id != NULL; i++)
    {
      g_autofree char *reason = quo_fault_unmet_condition (config, i);
      g_autofree char *fault = g_strdup_printf (", 'fault': '%s'", declaration->faults[i].id);

      if (reason != NULL)
        assert_same_run (base, setting, fault);
    }
}

static void
test_unmet (gconstpointer data)
{
  const QuoDeclaration *declaration = &((const QuoProtocol *) data)->declaration;

  for (const QuoOptionSpec *spec = declaration->options; spec != NULL && spec->id != NULL; spec++)
    for (guint nth = 0;; nth++)
      {
        g_autofree char *value = nth_value (spec, nth);

        if (value == NULL)
          break;

        g_autofree char *setting = g_strdup_printf ("'%s': %s", spec->id, value);

        check_setting (declaration, spec, setting);
      }
}

static void
test_set_option (void)
{
  const QuoDeclaration *raft = &quo_protocol_find ("raft")->declaration;
  guint drift = (guint) quo_declaration_find_option (raft, "lease-drift");
  g_autoptr (QuoRun) never = run_with (raft, "", "");
  g_autoptr (QuoRun) later = run_with (
    raft, "",
    ", 'script': [{'at': '1s', 'do': 'set-option', 'option': 'reads', 'value': 'lease'}]");
  g_autofree char *reason
    = quo_option_unmet_condition (quo_sim_get_config (quo_run_sim (never)), drift);

  g_assert_cmpstr (reason, ==, "“lease-drift” has no effect while “reads” is “log”");
  g_assert_null (quo_option_unmet_condition (quo_sim_get_config (quo_run_sim (later)), drift));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  sketch_add_for_protocols ("/core/protocol/conditions/unmet-means-no-effect", test_unmet);
  g_test_add_func ("/core/protocol/conditions/set-option-can-meet-one", test_set_option);

  return g_test_run ();
}
