/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Nodes do the operations that their protocol declares, and no others. */

#include "contract/option.h"
#include "protocol/protocol.h"
#include "sim/sim.h"

/* Long enough for a leader to be elected first. */
#define ASKED_AT (5 * QUO_SECOND)

static QuoSimConfig *
config_for (const QuoProtocol *protocol,
            QuoOpKind          op)
{
  QuoSimConfig *config = quo_sim_config_new (&protocol->declaration,
                                             &protocol->behaviour, 5);
  QuoAction *action = quo_sim_config_add_action (config, QUO_ACTION_OP, ASKED_AT);

  config->prefix = g_strdup ("n");
  config->until = 2 * ASKED_AT;
  config->n_clients = 1;
  config->clients = g_new0 (QuoClientConfig, 1);
  config->clients[0] = (QuoClientConfig) { .timeout = QUO_SECOND, .n_tries_max = 4 };
  action->client = 5;
  action->op = op;
  /* The name of a member, an amount and an element, a list of keys. */
  action->key = quo_names_intern (config->names, "n1");
  action->value = quo_names_intern (config->names, "3");

  return config;
}

static gboolean
is_done (QuoSimConfig *config)
{
  g_autoptr (QuoSim) sim = quo_sim_new (config);

  quo_sim_run (sim, QUO_TIME_NEVER, 0, NULL);

  return quo_sim_figure (sim, QUO_FIGURE_OPS_OK) == 1;
}

/* With the options as they are, or one of them on another of its values. */
static gboolean
is_ever_done (const QuoProtocol *protocol,
              QuoOpKind          op)
{
  const QuoOptionSpec *options = protocol->declaration.options;
  g_autoptr (QuoSimConfig) usual = config_for (protocol, op);

  if (is_done (usual))
    return TRUE;

  for (guint i = 0; options != NULL && options[i].id != NULL; i++)
    for (guint k = 0; options[i].type == QUO_OPTION_ENUM && options[i].values[k] != NULL;
         k++)
      {
        g_autoptr (QuoSimConfig) config = config_for (protocol, op);

        quo_option_set_text (&options[i], config->options, config->names,
                             options[i].values[k], NULL);
        if (is_done (config))
          return TRUE;
      }

  return FALSE;
}

static void
test_operations (void)
{
  const QuoProtocol * const *protocols = quo_protocols ();
  guint n = 0;

  for (guint i = 0; protocols[i] != NULL; i++)
    for (guint op = 0; op < QUO_N_OPS && !protocols[i]->declaration.has_programs; op++)
      {
        gboolean is_declared = (protocols[i]->declaration.ops & QUO_TAKES (op)) != 0;

        if (is_ever_done (protocols[i], (QuoOpKind) op) != is_declared)
          g_test_fail_printf (is_declared
                              ? "%s declares %s in “ops”, but never answers it with success"
                              : "%s answers %s with success; declare it in “ops”, or refuse it",
                              protocols[i]->declaration.id, quo_op_names[op]);
        n += is_declared;
      }
  g_assert_cmpuint (n, >, 20);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/protocol/operations/what-is-declared-is-done", test_operations);

  return g_test_run ();
}
