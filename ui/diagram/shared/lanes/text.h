/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/lanes/marks.h"

char *quo_mark_wrap_words (const QuoNotation *lanes,
                           QuoFont font,
                           const char *text,
                           double width,
                           double slack);
double quo_mark_measure_words (const QuoNotation *lanes, QuoFont font, const char *text);
double quo_mark_measure_plain_words (const QuoNotation *lanes, QuoFont font, const char *text);
