/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Deadlines for client libraries that leave the waiting to their caller. */

#include "adapter.h"

G_BEGIN_DECLS

gboolean quo_client_socket_wait (int fd, GIOCondition events, gint64 deadline, GError **error);
gboolean quo_client_socket_is_closed (int fd);
void quo_client_socket_fail_call (QuoExperimentCall *call, const GError *error);

G_END_DECLS
