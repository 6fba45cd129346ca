/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the parts of “quorate-cli advise” share. */

#include "cli/cli.h"

#include "advise/rehearsal.h"

G_BEGIN_DECLS

/* A data set of a strategy. */
typedef struct
{
  QuoDataKind         kind;
  QuoAdvice           advice;    /* without a recipe if no database is chosen */
  const QuoRehearsal *rehearsal; /* or NULL */
} QuoAdviseEntry;

void    quo_advise_recipe        (const QuoAdvice     *advice);
void    quo_advise_second_choice (const QuoAdvice     *advice);
void    quo_advise_recipe_json   (JsonBuilder         *builder,
                                  const QuoAdvice     *advice);
void    quo_advise_systems       (const QuoDatabases  *databases,
                                  const QuoNeed       *need);
void    quo_advise_browse        (const QuoDatabases  *databases,
                                  const QuoDatabase   *database,
                                  gboolean             is_json);
QuoExit quo_advise_strategy      (QuoStrategy         *strategy,
                                  const QuoDatabases  *databases,
                                  int                  only,
                                  const QuoRehearsals *rehearsals,
                                  gboolean             is_json);
void    quo_advise_summary       (const QuoAdviseEntry *entries,
                                  guint                n_entries,
                                  const QuoDatabases  *databases);
char   *quo_advise_find_strategy (const char *name);

G_END_DECLS
