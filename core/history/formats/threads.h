/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The threads of a Jepsen test. A process whose operation has an unknown outcome is never used
 * again: its thread goes on as a new process, whose number is higher by the number of threads.
 * Threads are for display only. Checkers treat each process as a session of its own. */

#include "history/history.h"

G_BEGIN_DECLS

guint32 quo_history_thread (QuoHistory *self, guint32 process);
char *quo_history_thread_label (QuoHistory *self, guint32 process);

G_END_DECLS
