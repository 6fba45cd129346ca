/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The tint of a value that @node wrote itself, without a client. */
static inline guint
quo_origin_tint (guint node)
{
  static const guint8 tints[] = { 2, 1, 4, 7, 8, 9, 3, 6, 10 };

  return tints[node % G_N_ELEMENTS (tints)];
}

G_END_DECLS
