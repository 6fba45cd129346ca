/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "history/formats/reader.h"

/* Reads a history from memory, as quo_history_read_stream() does from a decoder. */
static inline QuoHistory *
history_read (const char *name,
              const char *text,
              gsize length,
              const QuoReadingOptions *options,
              GError **error)
{
  g_autoptr (QuoDecoder) decoder = quo_decoder_new (name, text, length);

  return quo_history_read_stream (decoder, options, error);
}
