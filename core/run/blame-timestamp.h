/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

char *quo_blame_timestamp (QuoRun *run,
                           guint32 write,
                           guint32 read,
                           guint node,
                           guint32 answer,
                           gboolean *has_arrived,
                           guint32 *ret_event);
char *quo_blame_discarded_write (QuoRun *run, guint32 step);
char *quo_run_describe_saved_writes (QuoRun *self);

G_END_DECLS
