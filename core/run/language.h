/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A run has the language of its scenario, or else that of the thread that read it. Whatever the run
 * keeps, and whatever draws it, is written in that language, whichever thread asks first. */

#include "run/run.h"
#include "scenario/language.h"

G_BEGIN_DECLS

gboolean quo_run_is_english (QuoRun *self);

#define QUO_IN_RUN_LANGUAGE(run) QUO_LANGUAGE_SCOPE (quo_run_is_english (run))

G_END_DECLS
