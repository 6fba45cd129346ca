/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sets up, runs and inspects any protocol without a scenario. Options, messages and
 * fields go by their names, and an unknown name fails the test. Clients count from 0. */

#include "contract/option.h"
#include "protocol/protocol.h"
#include "sim/sim.h"
#include "trace/replay.h"

QuoSimConfig    *sim_config        (const char    *protocol,
                                    guint          n_nodes);
void             sim_set           (QuoSimConfig  *config,
                                    const char    *option,
                                    const char    *text);
void             sim_set_fault     (QuoSimConfig  *config,
                                    const char    *fault);
void             sim_set_latency   (QuoSimConfig  *config,
                                    QuoTime        low,
                                    QuoTime        high);
QuoAction       *sim_act           (QuoSimConfig  *config,
                                    QuoActionKind  kind,
                                    QuoTime        at,
                                    guint          node);
QuoAction       *sim_command       (QuoSimConfig  *config,
                                    QuoTime        at,
                                    guint          node,
                                    const char    *command);
QuoAction       *sim_on_link       (QuoSimConfig  *config,
                                    QuoActionKind  kind,
                                    QuoTime        at,
                                    guint          from,
                                    guint          to);
QuoAction       *sim_on_message    (QuoSimConfig  *config,
                                    QuoActionKind  kind,
                                    QuoTime        at,
                                    const char    *message,
                                    int            from,
                                    int            to,
                                    guint          nth);
QuoClientConfig *sim_add_client    (QuoSimConfig  *config,
                                    guint          home);
void             sim_op            (QuoSimConfig  *config,
                                    QuoTime        at,
                                    guint          client,
                                    QuoOpKind      kind,
                                    const char    *key,
                                    const char    *value);
QuoSim          *sim_run           (QuoSimConfig  *config,
                                    QuoTime        until);
gboolean         sim_is_violated   (QuoSim        *sim,
                                    const char    *invariant);
void             sim_assert_sound  (QuoSim        *sim);
QuoSamples      *sim_samples       (QuoSim        *sim,
                                    const char    *measure);
double           sim_sum           (QuoSim        *sim,
                                    const char    *measure);
guint            sim_mean          (QuoSim        *sim,
                                    const char    *measure,
                                    double        *ret_mean);
guint            sim_n_notes_at    (QuoSim        *sim,
                                    const char    *note,
                                    int            node);
guint            sim_n_notes       (QuoSim        *sim,
                                    const char    *note);
guint            sim_n_sent        (QuoSim        *sim,
                                    const char    *message);
guint            sim_n_returned    (QuoSim        *sim,
                                    QuoStatus      status);
char            *sim_answer        (QuoSim        *sim,
                                    guint          client,
                                    guint          nth);
void             sim_assert_answer (QuoSim        *sim,
                                    guint          client,
                                    guint          nth,
                                    const char    *expected);
QuoReplay       *sim_replay        (QuoSim        *sim,
                                    QuoTime        time);
gint64           sim_scalar        (QuoReplay     *replay,
                                    guint          node,
                                    const char    *field);
const QuoTable  *sim_table         (QuoReplay     *replay,
                                    guint          node,
                                    const char    *field);
guint            sim_n_rows        (QuoReplay     *replay,
                                    guint          node,
                                    const char    *field);
const char      *sim_stored        (QuoReplay     *replay,
                                    guint          node,
                                    const char    *key);
