/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of a lesson's picture to show if the pane is too low for all of it. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

double quo_lesson_find_sight (QuoScene *scene, const QuoView *view, double height);

G_END_DECLS
