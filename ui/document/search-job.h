/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A search for what breaks a scenario, as a background job. */

#include "document/job.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef struct
{
  char *text;    /* what came of it, in whole sentences */
  char *notes;   /* inconclusive runs, and a summary of what was tested and skipped */
  char *details; /* everything that was tested and skipped */
  char *json;    /* the scenario that breaks; NULL: none was found */
  guint32 event; /* to blame in its run */
} QuoSearchJobResult;

QuoJob     *quo_search_job_start       (QuoScenario        *scenario,
                                        const char         *only,
                                        const char         *model,
                                        guint               n_steps,
                                        QuoJobDone          done,
                                        gpointer            user_data);
const char *quo_search_job_describe    (const QuoProgress  *progress,
                                        double             *ret_fraction);
void        quo_search_job_result_free (QuoSearchJobResult *self);

G_END_DECLS
