/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene.h"

char    *quo_text_first_sentence (const char *text);
char   **quo_wrap_text     (QuoMetrics   *metrics,
                            QuoFont       font,
                            const char   *text,
                            double        width,
                            guint         n_lines_max,
                            guint        *ret_n);
double   quo_wrap_draw     (QuoScene     *scene,
                            const QuoPen *pen,
                            const char   *text,
                            QuoBox        first,
                            guint         n_lines_max);
char   **quo_wrap_strictly (QuoMetrics   *metrics,
                            QuoFont       font,
                            const char   *text,
                            double        width,
                            guint         n_lines_max);
void     quo_wrap_line     (QuoScene     *scene,
                            const QuoPen *pen,
                            const char   *line,
                            QuoPoint      left,
                            double        width);
char   **quo_wrap_in_two   (QuoMetrics   *metrics,
                            QuoFont       font,
                            const char   *text,
                            double        width);
