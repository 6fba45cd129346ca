/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check-private.h"
#include "check/workloads/workload.h"

G_BEGIN_DECLS

/* A list in a sentence has at most this many items. */
#define QUO_N_LISTED_MAX 8

/* The operations on one key, in the order of their calls. */
typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  QuoValue key;
  const guint32 *operations;
  guint32 n;
} QuoKeyOperations;

/* Counts elements, and lists the first few. */
typedef struct
{
  guint n;
  GString *list;
  QuoKeyOperations key; /* of @first */
  QuoValue first;
} QuoSample;

/* report.c */
GArray *quo_split_keys (QuoHistory *history, guint32 **ret_storage);
void quo_sample_add (QuoSample *self, const QuoKeyOperations *key, QuoValue element);
void quo_sample_clear (QuoSample *self);
char *quo_workload_name_operation (QuoHistory *history, guint32 operation);
void quo_workload_say (QuoWorkloadVerdict *self,
                       QuoVerdictKind kind,
                       const char *anomaly,
                       const char *format,
                       ...) G_GNUC_PRINTF (4, 5);
void quo_workload_list (QuoWorkloadVerdict *self,
                        const char *anomaly,
                        const char *label,
                        const QuoSample *sample);
void quo_workload_show (QuoWorkloadVerdict *self, guint32 operation, char *remark);
char *quo_workload_remark (QuoHistory *history, QuoValue element, guint n_copies);
void quo_workload_count (QuoWorkloadVerdict *self, const char *id, guint64 n);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoSample, quo_sample_clear)

/* The checkers. @keys: QuoKeyOperations. @is_chosen: the user has named the checker. */
gboolean quo_sets_are_read_once (const GArray *keys);
void quo_check_sets (const GArray *keys, QuoWorkloadVerdict *verdict);
void quo_check_queues (const GArray *keys, gboolean is_chosen, QuoWorkloadVerdict *verdict);
void quo_check_counters (const GArray *keys, gboolean is_chosen, QuoWorkloadVerdict *verdict);
void quo_check_unique_ids (const GArray *keys, QuoWorkloadVerdict *verdict);
void quo_check_totals (QuoHistory *history, QuoWorkloadVerdict *verdict);
void quo_check_kafka (QuoHistory *history, QuoWorkloadVerdict *verdict);

G_END_DECLS
