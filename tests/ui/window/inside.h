/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of a window that only tests and benchmarks ask for. Each result is borrowed. */

#include "document/edit-review.h"
#include "widget/timeline/scrubber.h"
#include "window/advise/advice-panel.h"
#include "window/advise/guide-page.h"
#include "window/advise/questionnaire.h"
#include "window/advise/quorum-tuner.h"
#include "window/advise/spectrum-page.h"
#include "window/advise/strategy-page.h"
#include "window/editor/form-field.h"
#include "window/run/find-bar.h"
#include "window/run/presentation.h"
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
QuoEditReview *quo_run_page_review (QuoRunPage *self);
QuoAdvicePanel *quo_guide_page_panel (QuoGuidePage *self);
const char *quo_quorum_tuner_text (QuoQuorumTuner *self);
GtkWidget *quo_quorum_tuner_spin (QuoQuorumTuner *self, guint nth);
GtkWidget *quo_spectrum_page_head (QuoSpectrumPage *self, guint pattern);
void quo_strategy_page_select (QuoStrategyPage *self, guint nth);
QuoQuestionnaire *quo_strategy_page_questionnaire (QuoStrategyPage *self);
QuoAdvicePanel *quo_strategy_page_panel (QuoStrategyPage *self);
const char *quo_strategy_page_outcome (QuoStrategyPage *self);
GtkTextBuffer *quo_cluster_text_buffer (QuoClusterText *self);
const char *quo_form_field_error (QuoFormField *self);
gboolean quo_find_bar_is_open (QuoFindBar *self);
GtkEditable *quo_find_bar_entry (QuoFindBar *self);
const char *quo_find_bar_note (QuoFindBar *self);
void quo_presentation_press (QuoPresentation *self, guint keyval);
const char *quo_story_strip_text (QuoStoryStrip *self);
