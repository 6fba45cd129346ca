/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define QUO_EXPERIMENT_SESSION_ERROR \
  (g_quark_from_static_string ("quo-experiment-session-error-quark"))

typedef enum
{
  QUO_EXPERIMENT_SESSION_ERROR_NO_SERVER, /* a server program is not installed */
  QUO_EXPERIMENT_SESSION_ERROR_NO_CLIENT, /* this build lacks quorate-lab or the client library */
  QUO_EXPERIMENT_SESSION_ERROR_FAILED
} QuoExperimentSessionError;

G_END_DECLS
