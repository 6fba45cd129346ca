/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/why.h"
#include "window/panels/inspector.h"

G_BEGIN_DECLS

struct _QuoInspector
{
  GtkWidget parent_instance;

  GtkWidget *column;
  GtkLabel *title;
  GtkLabel *when;
  GtkLabel *hint;
  GtkBox *lines;
  GtkWidget *actions; /* NULL outside a popover */

  QuoDocument *document;
  QuoThemeKind theme;
  gboolean hides_future; /* says nothing about events after the current time */
  GtkWidget *cursor;     /* the line that comes next, of those made earlier */
  GPtrArray *reasons;    /* of QuoWhy, for @reasons_event; or NULL */
  QuoTrace *reasons_trace; /* not owned: only compared */
  guint32 reasons_event;
  guint update_source;
  gint64 updated_us;
};

/* Lines from top to bottom. Each call takes the next one that is there when it is
 * of the right kind, so that a frame makes no widgets. */
void quo_inspector_begin   (QuoInspector *self);
void quo_inspector_field   (QuoInspector *self,
                            const char   *name,
                            const char   *value,
                            const char   *hint,
                            const char   *css_class);
void quo_inspector_heading (QuoInspector *self,
                            const char   *text);
void quo_inspector_json    (QuoInspector *self,
                            const char   *json);
void quo_inspector_text    (QuoInspector *self,
                            const char   *text,
                            const char   *css_class);
void quo_inspector_link    (QuoInspector *self,
                            const char   *text,
                            guint32       event);
void quo_inspector_log     (QuoInspector *self,
                            QuoReplay    *replay,
                            guint         node,
                            guint         field);
void quo_inspector_end     (QuoInspector *self);

void quo_inspector_fill    (QuoInspector *self);
void quo_inspector_fill_overview (QuoInspector *self);
const char *quo_inspector_fill_operation (QuoInspector *self,
                                          QuoHistory   *history,
                                          guint64       index);
gboolean quo_inspector_hides_event (QuoInspector *self,
                                    guint64       thing);

GPtrArray *quo_inspector_reasons (QuoInspector *self,
                                  QuoRun       *run,
                                  guint32       event);

G_END_DECLS
