/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of a window that only tests and benchmarks ask for. Each result is borrowed. */

#include "widget/scrubber.h"
#include "window/window.h"

QuoDocument *quo_window_document (QuoWindow *self);
QuoPlayer *quo_window_player (QuoWindow *self);
QuoRunPage *quo_window_page (QuoWindow *self);
QuoStartPage *quo_window_start_page (QuoWindow *self);
QuoStoryStrip *quo_run_page_story (QuoRunPage *self);
QuoClusterText *quo_run_page_text (QuoRunPage *self);
void quo_run_page_toggle_only (QuoRunPage *self, guint nth);
guint quo_scrubber_n_marks (QuoScrubber *self);
const char *quo_scrubber_mark (QuoScrubber *self, guint nth, QuoTime *ret_time, QuoTone *ret_tone);
