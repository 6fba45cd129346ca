/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Changes of the script that a person makes by pointing at a message or an action. */

#include "document/trial.h"
#include "scenario/form.h"

G_BEGIN_DECLS

JsonObject *quo_message_action         (QuoRun      *run,
                                        guint32      send,
                                        const char  *what,
                                        QuoTime      time);
void quo_action_place_after (JsonObject *action, QuoRun *run, guint32 end);
gboolean    quo_document_switch_action (QuoDocument *self,
                                        guint        nth);
gboolean quo_document_change_action (QuoDocument *self, guint nth, JsonObject *action,
                                     GError **error);

/* These return an edited scenario. NULL without an error means that nothing changes. */
QuoScenario *quo_script_with_room (QuoScenario *scenario, QuoTime time, gboolean is_fault);
QuoScenario *quo_script_with_action (QuoScenario *scenario, JsonObject *action, guint *ret_nth,
                                     GError **error);
QuoScenario *quo_script_with_sender (QuoScenario *scenario, JsonObject *action, GError **error);
QuoScenario *quo_script_with_arrival (QuoScenario *scenario, QuoRun *run, guint32 send,
                                      QuoTime time, QuoTrial *trial, GError **error);
QuoScenario *quo_script_with_shift (QuoScenario *scenario, QuoRun *run, guint nth, QuoTime shift,
                                    GError **error);
QuoScenario *quo_script_with_duration (QuoScenario *scenario, guint nth, QuoTime duration,
                                       GError **error);
QuoScenario *quo_script_without_action (QuoScenario *scenario, QuoRun *run, guint nth);
char *quo_script_name_move (QuoScenario *scenario, guint nth, QuoTime time);
int quo_script_action_of (QuoTrace *trace, guint32 event);
guint quo_script_find_added (QuoScenario *before, QuoScenario *after);
int quo_action_find_named (QuoScenario *scenario, JsonObject *action, const char *key);

/* script-defaults.c */
void quo_action_complete (QuoDocument *self, JsonObject *action);
const QuoKey *quo_action_keys (const QuoDeclaration *declaration, const char *id);
gboolean quo_action_has_key (const QuoDeclaration *declaration, const char *id, const char *name);
void quo_action_convert (QuoDocument *self, JsonObject *action, const char *id);
guint32 quo_document_selected_message (QuoDocument *self);
const QuoCommandSpec *quo_find_command (const QuoDeclaration *declaration, const char *id);
gboolean quo_command_is_membership (const QuoCommandSpec *command);
gboolean quo_command_is_for_leader (const QuoCommandSpec *command);

G_END_DECLS
