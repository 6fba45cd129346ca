/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs the reader of a trace format. */

#include "evidence/evidence-private.h"

static gboolean (* const readers[]) (QuoEvidence *evidence) = {
  [QUO_EVIDENCE_SHIVIZ] = quo_shiviz_read,
  [QUO_EVIDENCE_SPANS] = quo_spans_read,
  [QUO_EVIDENCE_MERMAID] = quo_mermaid_read,
  [QUO_EVIDENCE_TLC] = quo_tlc_read,
  [QUO_EVIDENCE_RECORDING] = quo_recording_read,
};

/**
 * quo_evidence_read_stream:
 * @decoder: a source of any size
 * @options: the format, and what the source does not say
 * @error: a %QUO_HISTORY_ERROR with the line and the column, or an error of @decoder
 *
 * Reads the whole source once. Memory does not grow with its size: of a large one a stretch
 * is kept, and #QuoEvidenceInfo says where the next one begins.
 *
 * Returns: (transfer full) (nullable): the evidence
 */
QuoEvidence *
quo_evidence_read_stream (QuoDecoder               *decoder,
                          const QuoEvidenceOptions *options,
                          GError                  **error)
{
  g_return_val_if_fail (options != NULL && options->format != QUO_EVIDENCE_NONE, NULL);

  g_auto (QuoInput) input = {
    .name = quo_decoder_name (decoder), .stream = decoder, .window = g_string_new (NULL),
    .place = { 1, 1 }, .options = &options->reading,
  };
  g_autoptr (QuoEvidence) self = quo_evidence_new (&input, options);

  self->info.path = g_strdup (quo_decoder_path (decoder));
  if (!readers[options->format] (self) || input.error != NULL
      || !quo_evidence_check_returns (self))
    {
      g_propagate_error (error, g_steal_pointer (&input.error));
      return NULL;
    }
  quo_evidence_finish (self);

  return g_steal_pointer (&self);
}

/**
 * quo_evidence_read:
 * @name: of the text, for messages
 * @text: any bytes
 * @length: how many
 * @options: the format, and what the text does not say
 * @error: a %QUO_HISTORY_ERROR with the line and the column
 *
 * Returns: (transfer full) (nullable): the evidence
 */
QuoEvidence *
quo_evidence_read (const char               *name,
                   const char               *text,
                   gsize                     length,
                   const QuoEvidenceOptions *options,
                   GError                  **error)
{
  g_autoptr (QuoDecoder) decoder = quo_decoder_new (name, text, length);

  return quo_evidence_read_stream (decoder, options, error);
}

/**
 * quo_evidence_read_run:
 * @info: of any run of a recording, which may have come from a pipe
 * @run: the number of a run, from 1
 * @error: a %QUO_HISTORY_ERROR with the line and the column
 *
 * Returns: (transfer full) (nullable): that run of the same recording
 */
QuoEvidence *
quo_evidence_read_run (const QuoEvidenceInfo  *info,
                       guint                   run,
                       GError                **error)
{
  g_return_val_if_fail (info != NULL && info->recording != NULL, NULL);

  QuoEvidenceOptions options = info->options;
  gsize length;
  const char *text = g_bytes_get_data (info->recording->text, &length);
  QuoEvidence *self;

  options.section = run;
  self = quo_evidence_read (info->name, text, length, &options, error);
  if (self != NULL)
    self->info.path = g_strdup (info->path);

  return self;
}
