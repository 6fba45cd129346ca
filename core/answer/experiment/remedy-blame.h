/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds which of a remedy's settings took part in the finding that it removes. */

#include "answer/experiment/rerun.h"
#include "contract/remedy-spec.h"

G_BEGIN_DECLS

char *
quo_remedy_find_blame (const QuoRemedySpec *spec, char **settings, QuoRun *run, QuoReruns *reruns);

G_END_DECLS
