/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The actions that a lane offers or shows, and the result of adding one to the script. */

#include "document/script.h"

G_BEGIN_DECLS

typedef struct
{
  QuoScenario *scenario; /* with the action */
  char *name;            /* of the undo step */
  QuoRun *run;           /* from quo_trial_run(), so it may be NULL */
  guint32 send;          /* the first message that the action causes, or QUO_NO_EVENT */
  QuoTime settled;       /* the time of its last consequence that needs no timer */
} QuoAddition;

gboolean quo_addition_init (QuoAddition *self,
                            QuoScenario *scenario,
                            QuoRun *run,
                            JsonObject *action,
                            QuoTrial *trial,
                            GError **error);
void quo_addition_clear (QuoAddition *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoAddition, quo_addition_clear)

const char *quo_lane_usual_command (QuoScenario *scenario);
const char *quo_lane_send_command (QuoScenario *scenario, guint lane);
gboolean quo_lane_adds_local_event (QuoScenario *scenario, guint lane);
JsonObject *quo_lane_action_new (QuoDocument *document, guint lane, QuoTime time, const char *id);
JsonObject *quo_lane_request_new (QuoDocument *document,
                                  guint client,
                                  guint node,
                                  QuoTime time,
                                  gboolean writes);
int quo_script_operation_of (QuoRun *run, guint32 event);
int quo_script_drop_of (QuoRun *run, guint32 event);
gboolean quo_document_add (QuoDocument *self, JsonObject *action, GError **error);
void quo_document_reveal (QuoDocument *self, QuoTime time);

/* script-defaults.c */
void quo_action_complete_crash (QuoDocument *self, JsonObject *action);
void quo_action_complete_for (QuoDocument *self, JsonObject *action, guint64 thing);

G_END_DECLS
