/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * One node's part of a scenario's "initial", for QuoBehaviour.read_initial.
 *
 * The callback may fill in columns that the scenario left out. It runs when the
 * scenario is read and again for the history, so it must be idempotent. It interns names
 * only to fill in a column, because their numbers are part of the trace.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "contract/config.h"

G_BEGIN_DECLS

/* A value that a key has at a node, or has had there. Report the oldest first. */
typedef struct
{
  const char *key;
  QuoOpKind op;          /* WRITE or APPEND; ADD or REMOVE for sets and counters */
  const char *value;     /* after the update; a set's element; a counter's replica */
  const char *item;      /* what APPEND added */
  gint64 version[2];     /* orders the states of a key; a counter's amount comes first */
  gboolean is_tentative; /* it may never become visible, or only later */
} QuoInitialState;

/* Reasons that several protocols give. */
#define QUO_INITIAL_UNUSED   _ ("a node in this role does not use the field")
#define QUO_INITIAL_NO_KEY   _ ("the row has no key")
#define QUO_INITIAL_NO_ENTRY _ ("the log has no such entry")
#define QUO_INITIAL_RANGE    _ ("a number is negative or too large")
#define QUO_INITIAL_REPLACED _ ("the node overwrites this value at startup")

typedef struct
{
  const char *reason;      /* translated; NULL if the row has no warning */
  gboolean is_unreachable; /* the run starts, but from a state that the protocol never produces */
  guint node;              /* that has this state */
} QuoInitialWarning;

typedef struct _QuoInitialScan QuoInitialScan;

struct _QuoInitialDisk
{
  const QuoSimConfig *config;
  guint node;
  gboolean is_replica; /* clear it if no read is answered from this node's disk */
  QuoInitialScan *scan;
};

/* Called for each state of a node, and then once with NULL. */
typedef void (*QuoInitialFunc) (const QuoInitialDisk *disk,
                                const QuoInitialState *state,
                                gpointer user_data);

QuoInitialWarning *quo_initial_scan (const QuoSimConfig *config,
                                     GArray *rows,
                                     QuoInitialFunc func,
                                     gpointer user_data);

GPtrArray *quo_initial_rows (QuoInitialDisk *self, guint field);
gint64 quo_initial_scalar (QuoInitialDisk *self, guint field);
const char *quo_initial_text (QuoInitialDisk *self, gint64 name);
guint quo_initial_n_copies (QuoInitialDisk *self, const QuoInitial *row);
guint quo_initial_first_holder (QuoInitialDisk *self, const QuoInitial *row);
char *quo_initial_label (QuoInitialDisk *self, guint node);
void quo_initial_drop (QuoInitialDisk *self, QuoInitial *row, const char *reason);
void quo_initial_check_range (QuoInitialDisk *self, guint field, gint64 min, gint64 max);
void quo_initial_check_used (QuoInitialDisk *self, guint32 fields);
void quo_initial_report_append (QuoInitialDisk *self, QuoInitialState state);
void quo_initial_add (QuoInitialDisk *self, const QuoInitial *row);
void quo_initial_warn (QuoInitialDisk *self, const QuoInitial *row, const char *reason);
void quo_initial_warn_unreachable (QuoInitialDisk *self, const QuoInitial *row, const char *reason);
void quo_initial_warn_field (QuoInitialDisk *self, guint field, const char *reason);
void quo_initial_report (QuoInitialDisk *self, const QuoInitialState *state);
void quo_initial_report_write (QuoInitialDisk *self,
                               gint64 key,
                               gint64 value,
                               gint64 version,
                               gboolean is_tentative);
const char *quo_initial_latest (QuoInitialDisk *self, const char *key);

G_END_DECLS
