/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

#define QUO_RECORDED_NODES_MAX   8
#define QUO_RECORDED_KEYS_MAX    64
#define QUO_RECORDED_CLIENTS_MAX 256
#define QUO_RECORDED_LANES_MAX   (QUO_RECORDED_NODES_MAX + QUO_RECORDED_CLIENTS_MAX)

/* The first text of a partition's item has one digit for each lane, which is the lane's group. It
 * ends after the nodes if the recording omits the links of clients. The first text of a request's
 * item is 1 if a cut link dropped the request. */

/* Indices into the declarations. */
enum
{
  QUO_RECORDED_UNKNOWN,
  QUO_RECORDED_BACKUP,
  QUO_RECORDED_PRIMARY
};

enum
{
  QUO_RECORDED_ROLE,
  QUO_RECORDED_EPOCH,
  QUO_RECORDED_POSITION,
  QUO_RECORDED_STORE
};

/* The notes before QUO_RECORDED_ERROR are polls. The second text of their item is the index of two
 * settings that belong to no item, and that hold the times "asked" and "unchanged". */
enum
{
  QUO_RECORDED_POLL,
  QUO_RECORDED_CHANGE,
  QUO_RECORDED_NO_ANSWER,
  QUO_RECORDED_ERROR,
  QUO_RECORDED_LATENCY
};

typedef struct
{
  QuoEventKind fault; /* the last crash, restart, pause or resume; QUO_EVENT_START at first */
  QuoTime fault_at;
  gint64 scalars[QUO_RECORDED_STORE];
  guint32 values[QUO_RECORDED_KEYS_MAX];
  gboolean is_current; /* it answered its last poll, and has not crashed or been written since */
  QuoTime written_at;  /* when it last acknowledged a write or a transaction */
} QuoRecordedNode;

typedef struct
{
  guint32 request;       /* the item that sends the open operation */
  gboolean is_node_down; /* when it was sent */
  gboolean is_link_cut;  /* when it was sent */
} QuoRecordedClient;

/* Reads one run. The lanes are the nodes, followed by the clients. */
typedef struct
{
  QuoEvidence *evidence;
  QuoInput *input;
  const QuoJson *line;
  QuoTime time;
  guint n_nodes;
  QuoRecordedNode nodes[QUO_RECORDED_NODES_MAX];
  QuoRecordedClient *clients; /* by lane */
  guint n_keys;
  guint32 keys[QUO_RECORDED_KEYS_MAX];
  guint8 cut[QUO_RECORDED_LANES_MAX]; /* by lane; one bit for each node that it cannot reach */
  guint8 partition[QUO_RECORDED_LANES_MAX]; /* the part of cut that a partition event caused */
  guint8 singles[QUO_RECORDED_LANES_MAX];   /* the part that cut events caused */
  gboolean has_operations;
} QuoRecordingReader;

/* members.c */
const QuoJson *quo_recording_get (QuoRecordingReader *self, const char *key, QuoJsonKind kind);
gboolean quo_recording_expect (QuoRecordingReader *self, const QuoJson *value, QuoJsonKind kind);
gint64 quo_recording_number (QuoRecordingReader *self, const char *key, gint64 max);
int quo_recording_word (QuoRecordingReader *self, const char *key, const char *const *words);
int quo_recording_lane (QuoRecordingReader *self, const QuoJson *name, gboolean is_client);
guint32 quo_recording_intern (QuoRecordingReader *self, const char *text);
int quo_recording_key (QuoRecordingReader *self, const char *key, QuoJsonPlace place);
gboolean quo_recording_value (QuoRecordingReader *self, const QuoJson *value, guint32 *ret_name);

/* clients.c */
gboolean quo_recording_read_invocation (QuoRecordingReader *self);
gboolean quo_recording_read_completion (QuoRecordingReader *self, QuoStatus status);
void quo_recording_deliver_open_requests (QuoRecordingReader *self);

/* cluster.c */
gboolean quo_recording_read_links (QuoRecordingReader *self);
gboolean quo_recording_read_fault (QuoRecordingReader *self);
gboolean quo_recording_read_sample (QuoRecordingReader *self);
void quo_recording_close_polls (QuoRecordingReader *self);

/* declarations.c */
const QuoProtocol *quo_recording_protocol (const char *database);

/* events.c */
gboolean quo_recording_put_values (const QuoEvidence *evidence,
                                   const QuoEvidenceItem *item,
                                   QuoTrace *trace,
                                   const gint64 *serials);

G_END_DECLS
