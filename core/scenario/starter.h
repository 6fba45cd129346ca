/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The starters of the start page, and the views in which a protocol is best watched. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_N_STARTERS 10
/* The first starters each introduce one kind of diagram. */
#define QUO_N_LEADING_STARTERS 4
#define QUO_TABS_MAX           3

typedef struct
{
  const char *views[QUO_TABS_MAX + 1]; /* their ids, and then NULL */
  const char *companion;               /* the view beside the first, or NULL */
} QuoTabs;

#define QUO_SUGGESTED_ACTIONS_MAX 2

/* An experiment: an edit that changes the outcome. It adds actions, moves one or sets a value. */
typedef struct
{
  const char *text; /* untranslated: how the user makes it; NULL ends a chain */
  gboolean
    is_fresh; /* it starts from the unedited starter, and not from the experiment before it */

  /* As JSON, and then NULL. One without a time comes at the end of the run. */
  const char *actions[QUO_SUGGESTED_ACTIONS_MAX + 1];
  const char *moved; /* the JSON of an action with its new time, or NULL */
  QuoTime past;      /* any move beyond this time will do */
  const char *path;  /* of the value, or NULL */
  const char *value;
  const char *name; /* untranslated: of the undo step, unless its action names it */

  const char *node; /* if set, it is offered only if this node ends the run in @role */
  const char *role; /* NULL: it is down */

  const char *touch_text; /* untranslated: replaces @text for a finger; or NULL */
} QuoSuggestion;

typedef struct
{
  const char *name;     /* "start/raft" */
  const char *protocol; /* its id */
  const char *title;    /* of its card, untranslated */
  const char *summary;
  const QuoTabs *tabs;
  const QuoSuggestion *suggestions; /* its chain of experiments */
  const char *lesson;               /* of the course, to which the chain leads */
  const char *empty_page;           /* of a leading starter: "start/empty/raft"; or NULL */
} QuoStarter;

const QuoStarter *quo_starter_get (guint nth);
const QuoStarter *quo_starter_find (const char *name);
gboolean quo_is_empty_page (const char *name);
char *quo_starter_path (const char *name);
char *quo_bundled_find (const char *name, GError **error);
const QuoTabs *quo_protocol_tabs (const QuoDeclaration *declaration);

G_END_DECLS
