/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/style.h"
#include "trace/trace.h"

G_BEGIN_DECLS

/* The tint of @node's events and of its entry in vector clocks. */
static inline guint
quo_process_tint (guint node)
{
  return QUO_FIRST_PROCESS_TINT + node % QUO_N_PROCESS_TINTS;
}

/* The tint of a value that @node wrote itself, without a client. Beside vector clocks, it is that
 * of the process. */
static inline guint
quo_origin_tint (QuoTrace *trace, guint node)
{
  static const guint8 tints[] = { 1, 3, 4, 6, 5, 8, 2, 7, 9 };

  if (quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STAMP) >= 0)
    return quo_process_tint (node);
  return tints[node % G_N_ELEMENTS (tints)];
}

G_END_DECLS
