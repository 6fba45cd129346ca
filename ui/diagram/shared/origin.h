/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The tint of @node's events, and of a value that it wrote itself, without a client. */
static inline guint
quo_origin_tint (guint node)
{
  static const guint8 tints[] = { 1, 3, 4, 6, 5, 8, 2, 7, 9 };

  return tints[node % G_N_ELEMENTS (tints)];
}

G_END_DECLS
