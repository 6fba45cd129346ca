/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the page refuses to run. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_WEB_PARTICIPANTS_MAX 1200U
#define QUO_WEB_EVENTS_MAX       50000

gboolean quo_web_check_scenario (QuoScenario *scenario, GError **error);
gboolean quo_web_refuse_events (GError **error);
gboolean quo_web_refuse_size (GError **error);
gboolean quo_web_refuse (GError **error, const char *format, ...) G_GNUC_PRINTF (2, 3);

G_END_DECLS
