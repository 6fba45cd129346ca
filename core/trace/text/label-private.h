/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/label-list.h"
#include "contract/label.h"
#include "trace/trace.h"

G_BEGIN_DECLS

/* The fields of an event, or one of its rows. */
typedef struct
{
  QuoTrace *trace;
  const QuoEvent *event;
  const QuoColumn *columns;
  const gint64 *values;
  guint n_values;
} QuoLabelValues;

/* label-condition.c */
int quo_label_find_column (const QuoColumn *columns, guint n_columns, const char *id, gsize length);
gboolean quo_label_condition_holds (const char *when, const QuoLabelValues *values);
gboolean quo_label_condition_is_valid (const char *when, const QuoColumn *columns, guint n_columns);

/* label-template.c */
gboolean quo_label_fill (const char *label,
                         const QuoLabelValues *values,
                         const QuoLabelList *rows,
                         glong room,
                         GString *out);

/* label-body.c */
void quo_label_body (const char *line, GString *head, GString *detail);
gboolean quo_label_body_is_refusal (const char *line);

/* label-message.c */
void quo_label_operation (QuoTrace *trace, const QuoEvent *invoke, GString *out);
void quo_label_skew (const QuoEvent *event, GString *out);
void quo_label_command (QuoTrace *trace, const QuoEvent *command, GString *out);

G_END_DECLS
