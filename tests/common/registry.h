/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "protocol/registry-private.h"

/* Registers a protocol that is not built in, unless its id is taken. No other thread may be
 * reading the registry. */
static inline void
protocol_add (const QuoProtocol *protocol)
{
  g_autofree char *mistake = quo_declaration_mistake (&protocol->declaration);
  guint n = 0;

  g_assert_cmpstr (mistake, ==, NULL);
  if (quo_protocol_find (protocol->declaration.id) != NULL)
    return;
  while (quo_registry[n] != NULL)
    n++;
  g_assert_cmpuint (n, <, QUO_PROTOCOLS_MAX);
  quo_registry[n] = protocol;
}
