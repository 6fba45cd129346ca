/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the time that each step of a slideshow holds, and the events that its sentence is about. */

#include "diagram/pages/slideshow/layout.h"

G_BEGIN_DECLS

GArray *quo_show_tellings_new (GPtrArray *beats, const QuoView *view, GArray *times);

G_END_DECLS
