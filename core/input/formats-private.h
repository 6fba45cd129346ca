/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/decoder.h"
#include "input/loader.h"

G_BEGIN_DECLS

typedef struct
{
  const char *id;
  QuoLoadKind kind;
  QuoEvidenceFormat trace_format;
  gboolean (*read) (QuoDecoder *decoder,
                    const QuoEvidenceOptions *options,
                    QuoLoaded *loaded,
                    GError **error);
} QuoFormatReader;

/* What the pattern of a probe is matched against. */
typedef enum
{
  QUO_PROBE_BYTES, /* the decoded bytes */
  QUO_PROBE_KEYS,  /* the result of quo_outline_paths() */
  QUO_PROBE_START, /* the text after leading comments */
  QUO_PROBE_LINES, /* the text, unless it is JSON or EDN */
  QUO_PROBE_NAME,  /* the file name */
  QUO_N_PROBES
} QuoProbe;

typedef struct
{
  const char *name;              /* untranslated, with its article */
  const QuoFormatReader *reader; /* NULL: recognized only to be refused by name */
  QuoProbe probe;
  const char *pattern;
  const char *advice; /* untranslated, for a refusal */
} QuoInputFormat;

const QuoInputFormat *quo_input_format_of_trace (QuoEvidenceFormat trace_format);
const QuoInputFormat *quo_input_format_detect (QuoDecoder *decoder, GError **error);
gboolean quo_input_format_is_classroom (const QuoInputFormat *self);

G_END_DECLS
