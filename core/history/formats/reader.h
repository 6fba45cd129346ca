/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Histories that others recorded: files of Jepsen, Knossos, Elle, Porcupine,
 * Maelstrom and AWDIT, and JSON lines of our own.
 */

#include "base/decoder.h"
#include "history/conventions.h"
#include "history/history.h"
#include "json/json.h"

G_BEGIN_DECLS

#define QUO_HISTORY_ERROR (quo_history_error_quark ())

typedef enum
{
  QUO_HISTORY_ERROR_FILE,   /* cannot be read */
  QUO_HISTORY_ERROR_SYNTAX, /* neither EDN nor JSON */
  QUO_HISTORY_ERROR_FORM,   /* not a history */
  QUO_HISTORY_ERROR_CANCELLED,
  QUO_HISTORY_ERROR_EMPTY,  /* no operations */
  QUO_HISTORY_ERROR_WORKLOAD /* the events do not fit the workload or the conventions */
} QuoHistoryError;

typedef struct
{
  const char      *initial;     /* (nullable): what registers hold at first */
  QuoConventions   conventions;
  const volatile gint *is_cancelled; /* (nullable): ends it with an error */
  /* (nullable): called now and then with the part that is done, 0 to 1. */
  void           (*progress) (double done, gpointer user_data);
  gpointer         user_data;
  const char      *operation_names; /* (nullable): "OLD=NEW,..." */
} QuoReadingOptions;

GQuark      quo_history_error_quark (void);
QuoHistory *quo_history_read_stream (QuoDecoder              *decoder,
                                     const QuoReadingOptions *options,
                                     GError                 **error);
gboolean    quo_reading_goes_on     (const QuoReadingOptions *options,
                                     double                   done,
                                     GError                 **error);

gboolean    quo_operation_names_check (const char            *text,
                                       GError               **error);

/* One event a line; reading it gives the same history again. */
char       *quo_history_write       (QuoHistory              *self);

G_END_DECLS
