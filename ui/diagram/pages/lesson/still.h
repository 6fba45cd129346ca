/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

/* The default figure of a lesson. Only exports choose it, so it is not among the named views. */
extern const QuoDiagramClass quo_lesson_still_diagram;

G_END_DECLS
