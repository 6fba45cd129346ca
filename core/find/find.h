/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Looking for something in a run: words that all have to fit.
 *
 *   election             is said of what happens, in upper or lower case
 *   "request timeout"    words that stand together
 *   lost                 a message that did not arrive, for whatever reason
 *   kind:AppendEntries   a message, timer, note, operation or kind of event
 *   from:A to:B at:C     sender, receiver, and where something happens
 *   client:alice         what a client does, asks and is told
 *   time:>1.5s           when it happens
 *   term:>3 key:x        a field of a message, a note, an operation or a node
 *   -word                does not fit
 *
 * Values may have * for any letters and ? for one; numbers and times may be compared by
 * > < >= and <=.
 */

#include "history/history.h"
#include "trace/trace.h"

G_BEGIN_DECLS

#define QUO_FIND_ERROR (quo_find_error_quark ())

typedef enum
{
  QUO_FIND_ERROR_SYNTAX, /* a mark that is not closed, a name without a value */
  QUO_FIND_ERROR_NAME,   /* nothing here has such a name */
  QUO_FIND_ERROR_VALUE   /* it can never have this value */
} QuoFindError;

typedef struct _QuoFind QuoFind;

GQuark      quo_find_error_quark       (void);

QuoFind    *quo_find_new               (const char  *words,
                                        QuoTrace    *trace,
                                        guint       *ret_at,
                                        GError     **error);
QuoFind    *quo_find_new_for_history   (const char  *words,
                                        QuoHistory  *history,
                                        guint       *ret_at,
                                        GError     **error);
QuoFind    *quo_find_ref               (QuoFind     *self);
void        quo_find_unref             (QuoFind     *self);
const char *quo_find_words             (QuoFind     *self);
gboolean    quo_find_is_about          (QuoFind     *self,
                                        QuoTrace    *trace,
                                        QuoHistory  *history);

gboolean    quo_find_matches           (QuoFind     *self,
                                        guint32      event);
gboolean    quo_find_matches_whole     (QuoFind     *self,
                                        guint32      event);
gboolean    quo_find_is_stop           (QuoFind     *self,
                                        guint32      event);
gboolean    quo_find_matches_operation (QuoFind     *self,
                                        guint32      operation);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoFind, quo_find_unref)

G_END_DECLS
