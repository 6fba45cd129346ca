/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/protocol.h"

#include "protocol/registry-private.h"

/* Keeps out what no view could show; a mistake in a declaration is a bug of its
 * protocol, and must not take the window down when somebody selects a node. */
static gboolean
is_sound (const QuoProtocol *protocol)
{
  g_autofree char *mistake = quo_declaration_mistake (&protocol->declaration);

  if (mistake != NULL)
    g_critical ("the protocol \"%s\" is left out: %s", protocol->declaration.id,
                mistake);

  return mistake == NULL;
}

/* The built-in protocols are looked at when somebody asks for the first time. */
static void
check_once (void)
{
  static gsize is_checked = 0;
  guint n = 0;

  if (!g_once_init_enter (&is_checked))
    return;

  for (guint i = 0; quo_registry[i] != NULL; i++)
    if (is_sound (quo_registry[i]))
      quo_registry[n++] = quo_registry[i];
  quo_registry[n] = NULL;
  g_once_init_leave (&is_checked, 1);
}

/**
 * quo_protocols:
 *
 * Returns: (transfer none): every protocol, from strong to weak; ends with %NULL
 */
const QuoProtocol * const *
quo_protocols (void)
{
  check_once ();

  return quo_registry;
}

/**
 * quo_protocol_find:
 * @id: as in a scenario's "protocol"
 *
 * Returns: (transfer none) (nullable): the protocol, or %NULL when there is none
 *   of that name
 */
const QuoProtocol *
quo_protocol_find (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  check_once ();
  for (guint i = 0; quo_registry[i] != NULL; i++)
    if (g_str_equal (quo_registry[i]->declaration.id, id))
      return quo_registry[i];

  return NULL;
}
