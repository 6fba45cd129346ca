/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "evidence/evidence-private.h"

G_BEGIN_DECLS

/* A log may have other bytes than UTF-8. */
#define QUO_LOG_FLAGS (G_REGEX_MULTILINE | G_REGEX_RAW | G_REGEX_NEWLINE_LF | G_REGEX_DUPNAMES)

typedef struct
{
  guint32 lane;
  guint32 count; /* from 1 */
} QuoClockEntry;

/* One match of the parser expression. Its rank is the sum of its clock. */
typedef struct
{
  QuoRecord     record;
  const char   *file;      /* its name, for messages */
  char         *text;
  char         *details;
  QuoSaid      *said;      /* NULL: it is no operation */
  gint64        timestamp; /* ns; -1: it has none */
  gint64        logged;    /* the same, before it is raised to restore causal order */
  QuoClockEntry own;
  guint32       expected;  /* the count that follows that of its host's last event in the file */
  GSList       *incoming;  /* edges */
  GSList       *outgoing;
  guint         n_entries;
  QuoClockEntry clock[];   /* by lane */
} QuoLogged;

const char *quo_shiviz_detect_layout   (const char *text,
                                        gboolean   *ret_is_guess);
GRegex     *quo_shiviz_prefix_regex    (void);
GRegex     *quo_shiviz_compile         (const char *pattern,
                                        GError    **error);
gint64      quo_shiviz_parse_timestamp (const char *text);

void     quo_shiviz_report_gap     (QuoEvidence *evidence,
                                    guint32      lane,
                                    guint        line);
gboolean quo_shiviz_add_events     (QuoEvidence *evidence,
                                    GPtrArray   *events);
gboolean quo_shiviz_add_operations (QuoEvidence *evidence,
                                    GPtrArray   *events);

G_END_DECLS
