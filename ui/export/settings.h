/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The settings of a lesson's controls that an exported page offers. */

#include "export/export.h"
#include "story/change/lesson-outcome.h"

G_BEGIN_DECLS

#define QUO_OFFERED_MAX 9

/* Positions of one control, in ascending order. */
typedef struct
{
  guint n;
  guint at[QUO_OFFERED_MAX];
} QuoOffered;

QuoRun *
quo_export_simulate (QuoScenario *scenario, const QuoExportOptions *options, GError **error);
gboolean quo_export_investigate (QuoRun *run, const QuoExportOptions *options, GError **error);
QuoRun *quo_export_run_setting (QuoControls *controls,
                                QuoControlSetting setting,
                                const QuoExportOptions *options,
                                GError **error);
gboolean quo_export_offer (QuoControls *controls,
                           QuoControlSetting initial,
                           const QuoExportOptions *options,
                           QuoOffered ret_offered[QUO_MAX_CONTROLS],
                           GError **error);

G_END_DECLS
