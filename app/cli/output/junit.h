/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes JUnit XML. It has no dates or durations, so that equal results give equal bytes. */

#include <glib.h>

G_BEGIN_DECLS

typedef struct _QuoJunit QuoJunit;

typedef enum
{
  QUO_JUNIT_PASSED,
  QUO_JUNIT_FAILURE,
  QUO_JUNIT_ERROR, /* no verdict was reached */
  QUO_JUNIT_SKIPPED,
  QUO_JUNIT_N_RESULTS
} QuoJunitResult;

typedef struct
{
  const char *name; /* the same whatever the result, because CI servers track cases by name */
  QuoJunitResult result;
  const char *type; /* of a failure or an error */
  const char *message;
  const char *details; /* or NULL */
} QuoJunitCase;

QuoJunit *quo_junit_new (void);
void quo_junit_free (QuoJunit *self);
void quo_junit_begin_suite (QuoJunit *self, const char *name);
void quo_junit_add (QuoJunit *self, const QuoJunitCase *test);
void quo_junit_add_property (QuoJunit *self, const char *name, const char *value);
void quo_junit_add_output (QuoJunit *self, const char *line);
void quo_junit_end_suite (QuoJunit *self, const char *warnings);
char *quo_junit_to_xml (QuoJunit *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoJunit, quo_junit_free)

G_END_DECLS
