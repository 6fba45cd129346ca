/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A file of any size, seen through a window that moves forward. */

#include "base/decoder.h"
#include "history/formats/reader.h"

#include <stdio.h>

G_BEGIN_DECLS

typedef struct
{
  const char              *name;    /* for messages */
  QuoDecoder              *stream;  /* NULL: the window holds all there is left */
  GString                 *window;
  gsize                    at;      /* the first byte in it that is not used yet */
  QuoJsonPlace             place;   /* of that byte */
  QuoTextMode              mode;
  const QuoReadingOptions *options;
  gboolean                 is_cut;  /* the file ended inside a JSON value */
  GError                  *error;   /* the first thing that went wrong */
} QuoInput;

static inline const char *
quo_input_text (const QuoInput *self)
{
  return self->window->str + self->at;
}

/* input.c */
void         quo_input_clear        (QuoInput     *self);
gsize        quo_input_need         (QuoInput     *self,
                                     gsize         n_bytes);
void         quo_input_skip         (QuoInput     *self,
                                     gsize         n_bytes);
QuoJsonPlace quo_input_place        (QuoInput     *self,
                                     const char   *byte);
gboolean     quo_input_validate     (QuoInput     *self,
                                     gsize         n_bytes);
gboolean     quo_input_fail         (QuoInput     *self,
                                     QuoJsonPlace  place,
                                     const char   *format,
                                     ...) G_GNUC_PRINTF (3, 4);
gint64       quo_parse_date         (const char   *text);

/* input-json.c. A callback reads one value. Its key is NULL in an array. */
typedef gboolean (*QuoInputFunc) (const char *key,
                                  gpointer    user_data);

int          quo_input_peek         (QuoInput     *self);
QuoJson     *quo_input_scan         (QuoInput     *self,
                                     const char   *text,
                                     gsize         length,
                                     QuoJsonPlace  place);
QuoJson     *quo_input_value        (QuoInput     *self);
gboolean     quo_input_pass         (QuoInput     *self);
gboolean     quo_input_each         (QuoInput     *self,
                                     const char   *brackets,
                                     QuoInputFunc  func,
                                     gpointer      user_data);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoInput, quo_input_clear)

G_END_DECLS
