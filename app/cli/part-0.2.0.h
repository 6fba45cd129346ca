/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A part from version 0.2.0 has one digest for its scenario and its options. Other options are
 * told from a changed bundled scenario by the digests of that version's scenarios. */

#include <glib.h>

G_BEGIN_DECLS

/* The options of "sweep --seeds 1..1 --failed", as they enter the digest. */
#define QUO_PART_0_2_0_OPTIONS "1 1"

gboolean quo_part_was_bundled_with_0_2_0 (const char *work);

G_END_DECLS
