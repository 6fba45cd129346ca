/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The remedies of each protocol that has any, the preferred one first. */

#include "contract/remedy-spec.h"

G_BEGIN_DECLS

extern const QuoRemedySpec quo_best_effort_remedies[];
extern const QuoRemedySpec quo_bully_remedies[];
extern const QuoRemedySpec quo_causal_broadcast_remedies[];
extern const QuoRemedySpec quo_causal_store_remedies[];
extern const QuoRemedySpec quo_chain_replication_remedies[];
extern const QuoRemedySpec quo_chandy_lamport_remedies[];
extern const QuoRemedySpec quo_gossip_remedies[];
extern const QuoRemedySpec quo_lease_lock_remedies[];
extern const QuoRemedySpec quo_multi_paxos_remedies[];
extern const QuoRemedySpec quo_paxos_remedies[];
extern const QuoRemedySpec quo_paxos_commit_remedies[];
extern const QuoRemedySpec quo_phi_accrual_remedies[];
extern const QuoRemedySpec quo_primary_backup_remedies[];
extern const QuoRemedySpec quo_quorum_store_remedies[];
extern const QuoRemedySpec quo_raft_remedies[];
extern const QuoRemedySpec quo_replicated_register_remedies[];
extern const QuoRemedySpec quo_saga_remedies[];
extern const QuoRemedySpec quo_swim_remedies[];
extern const QuoRemedySpec quo_three_phase_commit_remedies[];
extern const QuoRemedySpec quo_two_phase_commit_remedies[];

G_END_DECLS
