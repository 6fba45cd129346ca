/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The starters of the start page, and the views in which a protocol is best watched. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_N_STARTERS 10
/* The first starters each introduce one kind of diagram. */
#define QUO_N_LEADING_STARTERS 4
#define QUO_TABS_MAX           5

typedef struct
{
  const char *views[QUO_TABS_MAX + 1]; /* their ids, and then NULL */
  const char *companion;               /* the view beside the first, or NULL */
} QuoTabs;

/* An edit whose outcome differs from that of the starter. */
typedef struct
{
  const char *text;   /* untranslated: how the user makes it */
  QuoTime from;       /* the run is the same before this time */
  const char *action; /* the JSON of a new action, or NULL */
  const char *path;   /* otherwise, the value that changes */
  const char *value;
} QuoSuggestion;

typedef struct
{
  const char *name;     /* "start/raft" */
  const char *protocol; /* its id */
  const char *title;    /* of its card, untranslated */
  const char *summary;
  const QuoTabs *tabs;
  QuoSuggestion suggestion;
} QuoStarter;

const QuoStarter *quo_starter_get (guint nth);
const QuoStarter *quo_starter_find (const char *name);
char *quo_starter_path (const char *name);
QuoScenario *quo_starter_apply_suggestion (const QuoStarter *self, QuoScenario *scenario);
const QuoTabs *quo_protocol_tabs (const QuoDeclaration *declaration);

G_END_DECLS
