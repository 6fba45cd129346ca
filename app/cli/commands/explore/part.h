/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Work can be divided among machines. Each prints the result of its part with --part,
 * and --join reads all parts as if it had done the work itself. */

#include "cli/cli.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

typedef struct
{
  guint part;   /* from 1 */
  guint n_parts; /* 0: undivided */
} QuoJobPart;

/* Identifies the work that parts belong to. */
typedef struct _QuoPartKey
{
  char *work;        /* digest of the options, and of what the scenario runs and tests */
  char *program;     /* digest of the program, or NULL */
  char *request;     /* digest of the options and a bundled scenario's name, or NULL */
  const struct _QuoPartKey *lenient; /* (nullable): parts with this key are accepted too */
} QuoPartKey;

typedef struct
{
  const char    *name;
  QuoJobPart     place;
  gboolean       is_versioned;
  gboolean       matches_key; /* FALSE if it is unversioned, or its bundled scenario has changed */
  gboolean       is_lenient;  /* it has the key's lenient alternative */
  gboolean       is_partial;
  QuoJson       *root;
  const QuoJson *content;
} QuoPartFile;

gboolean     quo_part_parse     (const char         *text,
                                 gboolean            is_joining,
                                 QuoJobPart         *ret_part);
gboolean     quo_part_key_init  (QuoPartKey         *self,
                                 const char         *file,
                                 char              **settings,
                                 QuoScenario        *scenario,
                                 const char         *options,
                                 GError            **error);
void         quo_part_key_clear (QuoPartKey         *self);
void         quo_part_write     (QuoJobPart          part,
                                 const QuoPartKey   *key,
                                 gboolean            is_partial,
                                 JsonNode           *content,
                                 JsonArray          *digests,
                                 JsonNode           *harm);
GPtrArray   *quo_part_read      (char              **files,
                                 const QuoPartKey   *key,
                                 GError            **error);
gboolean     quo_part_holds     (const QuoJson      *value,
                                 QuoJsonKind         kind);
gboolean     quo_part_count     (const QuoJson      *value,
                                 guint               max,
                                 guint              *ret_count);
gboolean     quo_part_malformed (const QuoPartFile  *file,
                                 GError            **error);
gboolean     quo_part_mismatch  (const QuoPartFile  *file,
                                 GError            **error);
char        *quo_part_recaption (QuoScenario        *scenario,
                                 const char         *finding);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoPartKey, quo_part_key_clear)

G_END_DECLS
