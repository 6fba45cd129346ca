/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Traces that other tools made: ShiViz logs, spans of OpenTelemetry, Jaeger and Zipkin,
 * Mermaid sequence diagrams, and TLA+ behaviours from TLC or in ITF. Recordings of real
 * databases are read in the same way.
 *
 * Evidence is immutable. It takes the place of a protocol's rules: it is played into the
 * trace of an engine, and from there on it is a run like any other.
 */

#include "base/decoder.h"
#include "history/formats/reader.h"
#include "protocol/protocol.h"
#include "sim/results/results.h"

G_BEGIN_DECLS

typedef struct _QuoEvidence     QuoEvidence;
typedef struct _QuoEvidenceInfo QuoEvidenceInfo;

typedef enum
{
  QUO_EVIDENCE_NONE,
  QUO_EVIDENCE_SHIVIZ,
  QUO_EVIDENCE_SPANS,
  QUO_EVIDENCE_MERMAID,
  QUO_EVIDENCE_TLC,
  QUO_EVIDENCE_RECORDING
} QuoEvidenceFormat;

typedef enum
{
  QUO_LANES_FITTING, /* spans when they are few, else services */
  QUO_LANES_SPANS,
  QUO_LANES_SERVICES,
  QUO_LANES_SLIDE    /* as QUO_LANES_FITTING, with fewer spans if there are several services */
} QuoLanes;

typedef enum
{
  QUO_STATEMENT_MESSAGE,
  QUO_STATEMENT_NOTE_OVER,
  QUO_STATEMENT_NOTE_LEFT,
  QUO_STATEMENT_NOTE_RIGHT,
  QUO_STATEMENT_BEGIN,  /* of a block; each has its end */
  QUO_STATEMENT_BRANCH, /* "else", "and" or "option" */
  QUO_STATEMENT_END
} QuoStatementKind;

/* What a Mermaid diagram draws. Each statement has events at a time of its own. */
typedef struct
{
  QuoStatementKind kind;
  const char      *word;    /* of a block or a branch, such as "loop" */
  const char      *text;    /* may have several lines */
  guint            ends[2]; /* the participants of a message or a note */
  guint            line;    /* in the file */
  QuoTime          time;
} QuoStatement;

/* What a file does not say. Zeros are the defaults. */
typedef struct
{
  QuoReadingOptions reading;     /* progress and cancellation */
  QuoEvidenceFormat format;      /* QUO_EVIDENCE_NONE: core/input detects it */
  const char       *parser;      /* ShiViz: has the groups host, clock and event */
  const char       *delimiter;   /* ShiViz: stands between executions */
  guint             section;     /* from 1: an execution, a trace, a diagram or a run */
  QuoLanes          lanes;       /* of spans */
  gint64            resume;      /* QuoEvidenceInfo.resume of the stretch before */
  gboolean          is_judged;   /* a large file gives all its operations, not a stretch */
  gboolean          keeps_skew;  /* spans: timestamps are not corrected for clock skew */
  gboolean          is_folder;   /* ShiViz: the other logs in the file's folder are read too */
  gsize             n_bytes_max; /* for the records that are kept */

  /* Mermaid: an earlier version of the text. Without a section, its diagram stays. */
  const QuoEvidenceInfo *before;
} QuoEvidenceOptions;

/* The header of a recording. Its runs are the sections. */
typedef struct
{
  const char *database;       /* "postgresql" */
  const char *name;           /* "PostgreSQL" */
  const char *version;
  const char *recorded;       /* a date and time in ISO 8601 */
  char       *scenario;       /* JSON; NULL if the header has none */
  GPtrArray  *remarks;        /* without those that hold for every recording */
  GBytes     *text;           /* the whole recording */
  guint       truncated_line; /* the last line if it is incomplete; otherwise 0 */
  gboolean    is_interrupted; /* the run that was read has no end */
} QuoRecordingInfo;

struct _QuoEvidenceInfo
{
  QuoEvidenceOptions options;   /* that read the same again */
  char              *path;      /* NULL: it was read from memory or a pipe */
  char              *name;      /* of the file, for messages */
  char              *title;
  char              *text;      /* all of a file that can be edited; else NULL */
  char              *diagram;   /* the part of that text that is shown */
  GArray            *statements; /* QuoStatement, of that diagram */
  GPtrArray         *declared;  /* its lanes in the order of the text */
  GPtrArray         *lanes;     /* names: the nodes, then the clients */
  guint              n_nodes;
  GPtrArray         *sections;  /* names of what the file has to choose from; NULL for a
                                 * section that cannot be read */
  GPtrArray         *remarks;   /* sentences on what was estimated or left out */
  guint64            n_records; /* events, spans, statements or states in the section */
  guint64            n_kept;    /* those of them that are shown */
  gint64             resume;    /* where the next stretch begins; 0: there is none */
  QuoTime            end;
  QuoTime            step;      /* without timestamps, step n is at n times this; else 0 */
  QuoRecordingInfo  *recording; /* NULL for the other formats */
};

QuoEvidence           *quo_evidence_read         (const char               *name,
                                                  const char               *text,
                                                  gsize                     length,
                                                  const QuoEvidenceOptions *options,
                                                  GError                  **error);
QuoEvidence           *quo_evidence_read_stream  (QuoDecoder               *decoder,
                                                  const QuoEvidenceOptions *options,
                                                  GError                  **error);
QuoEvidence           *quo_evidence_read_run     (const QuoEvidenceInfo    *info,
                                                  guint                     run,
                                                  GError                  **error);
QuoEvidence           *quo_evidence_ref          (QuoEvidence              *self);
void                   quo_evidence_unref        (QuoEvidence              *self);
const QuoEvidenceInfo *quo_evidence_info         (const QuoEvidence        *self);
const QuoProtocol     *quo_evidence_protocol     (const QuoEvidence        *self);
QuoSimConfig          *quo_evidence_config       (const QuoEvidence        *self);
void                   quo_evidence_play         (const QuoEvidence        *self,
                                                  QuoSim                   *sim);
void                   quo_evidence_set_initial  (const QuoEvidence        *self,
                                                  QuoHistory               *history);

char                  *quo_evidence_write_shiviz (QuoTrace                 *trace,
                                                  QuoHistory               *history,
                                                  GError                  **error);
char                  *quo_evidence_write_otlp   (QuoTrace                 *trace,
                                                  QuoHistory               *history,
                                                  gint64                    epoch_ns,
                                                  GError                  **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoEvidence, quo_evidence_unref)

G_END_DECLS
