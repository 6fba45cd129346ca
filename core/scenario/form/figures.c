/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The keys of "figures". */

#include "scenario/figures.h"
#include "base/gettext.h"
#include "scenario/form/form-private.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED

static const char *const views[] = {
  "figure", "network", "sequence", "space-time", "states",    "logs", "stores",
  "spread", "history", "models",   "monitor",    "algorithm", NULL,
};
static const QuoForm view_form = {
  .kind = QUO_FORM_ENUM,
  .values = views,
  .expected = N_ ("a view such as “network” or “sequence”"),
};
static const char *const themes[] = {
  "light", "dark", "high-contrast", "high-contrast-dark", "auto", NULL,
};
static const QuoForm theme_form = {
  .kind = QUO_FORM_ENUM,
  .values = themes,
  .expected = N_ ("a theme such as “light” or “dark”"),
};
static const QuoForm part_form = {
  .kind = QUO_FORM_ENUM,
  .values = quo_figure_part_ids,
  .expected = N_ ("a part such as “legend” or “axis”"),
};
static const QuoForm hide_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &part_form,
  .expected = N_ ("an array of parts"),
};
static const QuoForm times_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_time,
  .n_min = 1,
  .n_max = QUO_FIGURE_PANELS_MAX,
  .expected = N_ ("an array of 1 to 12 times"),
};
static const QuoForm *const at_choices[] = { &quo_form_time, &times_form, NULL };
static const QuoForm at_form = {
  .kind = QUO_FORM_CHOICE,
  .choices = at_choices,
  .expected = N_ ("a time, or an array of 1 to 12 times"),
};
static const QuoForm captions_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_text,
  .expected = N_ ("an array of captions"),
};
static const QuoForm words_form = {
  .kind = QUO_FORM_STRING,
  .n_min = 1,
  .n_max = 1000,
  .expected = N_ ("a quoted string"),
};
static const QuoForm text_size_form = {
  .kind = QUO_FORM_NUMBER,
  .min = QUO_TEXT_SIZE_MIN,
  .max = QUO_TEXT_SIZE_MAX,
  .expected = N_ ("a number of pixels from 6 to 96"),
};
static const QuoKey figure_keys[] = {
  { "name", &quo_form_name, REQ, N_ ("name of the figure, for “export --figure”") },
  { "view", &view_form, OPT, N_ ("view to draw (default: chosen from the run)") },
  { "title", &quo_form_text, OPT, N_ ("title of the figure (default: the scenario's)") },
  { "caption", &quo_form_text, OPT, N_ ("sentence below the title") },
  { "at", &at_form, OPT, N_ ("time to show, or an array with a time for each panel") },
  { "captions", &captions_form, OPT,
    N_ ("one caption for each time in “at” (default: the narration)") },
  { "from", &quo_form_time, OPT, N_ ("start of the time range to draw") },
  { "to", &quo_form_time, OPT, N_ ("end of the time range to draw") },
  { "only", &words_form, OPT, N_ ("filter that selects the events to draw") },
  { "all", &quo_form_bool, OPT, N_ ("whether to draw every message (default: false)") },
  { "to-scale", &quo_form_bool, OPT,
    N_ ("whether to draw the time axis to scale (default: false)") },
  { "model", QUO_FORM_KEYWORD (MODEL), OPT, N_ ("consistency model to explain") },
  { "hide", &hide_form, OPT, N_ ("parts to leave out") },
  { "size", &words_form, OPT,
    N_ ("size in pixels, such as “1280x720”, or “slide”, “a4”, “a4-landscape” or “letter”") },
  { "text-size", &text_size_form, OPT, N_ ("size of the smallest text, in pixels") },
  { "theme", &theme_form, OPT, N_ ("colour theme") },
  { "transparent", &quo_form_bool, OPT,
    N_ ("whether to leave out the background (default: false)") },
  { "written-for", &quo_form_written_for, OPT,
    N_ ("digests of the run and of the figure's captions, added automatically") },
  { NULL },
};
static const QuoForm figure_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "figure",
  .keys = figure_keys,
  .expected = N_ ("a figure with “name”"),
};
const QuoForm quo_form_figures = {
  .kind = QUO_FORM_ARRAY,
  .item = &figure_form,
  .n_max = 1000,
  .expected = N_ ("an array of figures"),
};
