/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The actions that a script can have with any protocol. Their keys are in form/script.c. */

#include "contract/config.h"
#include "contract/declaration.h"

G_BEGIN_DECLS

/* The parts of the menu that adds an action, from top to bottom. */
typedef enum
{
  QUO_MENU_NETWORK,
  QUO_MENU_NODE,
  QUO_MENU_MESSAGE,
  QUO_MENU_CLIENT,
  QUO_MENU_NONE
} QuoActionMenu;

typedef struct
{
  const char *id; /* the value of "do" */
  QuoActionKind kind;
  QuoActionMenu menu;
  const char *title; /* in the context "action"; NULL if no menu has it */
  QuoTone tone;
  const char *fault_name; /* in the context "fault"; NULL unless it counts as a fault */
  const char *clause;     /* like those of QuoCommandSpec, or NULL */
  gboolean is_general;    /* it stays when a pattern replaces the protocol */
  gboolean is_prominent;  /* it stands out in a sequence diagram */
  gboolean is_harmless;   /* it does not count as an intervention */
  gboolean is_repair;     /* it only ends a fault, so every task allows it */
} QuoActionSpec;

extern const QuoActionSpec quo_action_specs[];

const QuoActionSpec *quo_action_spec (const char *id);

G_END_DECLS
