/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fields that the form of an action has, in their order. */

#include "document/script.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_ACTION_FIELD_TEXT,
  QUO_ACTION_FIELD_STEPS,
  QUO_ACTION_FIELD_CHOICE,
  QUO_ACTION_FIELD_TOGGLES, /* its text is the chosen values, separated by spaces */
} QuoActionFieldKind;

typedef struct
{
  const char *parent; /* the object that has the key, or NULL for the action itself */
  QuoKey key;         /* a field of a protocol's command has no form */
  QuoActionFieldKind kind;
  char *title;
  GStrv choices;    /* or NULL */
  const char *unit; /* see field-units.h */
  gboolean is_main; /* or else it is under More options */
} QuoActionKey;

/* Those that are most often changed come first. The last is NULL. */
extern const char *const quo_action_preferred_keys[];

GArray *quo_action_keys_list (QuoScenario *scenario, JsonObject *action);
gboolean quo_action_keys_equal (GArray *keys, GArray *others);
char *quo_action_key_name_choice (const QuoActionKey *self, QuoScenario *scenario, guint nth);
const char *quo_action_key_hint (const QuoActionKey *self);
const char *
quo_action_key_find_problem (const QuoActionKey *self, QuoScenario *scenario, const char *text);
char *quo_action_key_read (const QuoActionKey *self, JsonObject *action);
void quo_action_key_write (const QuoActionKey *self, JsonObject *action, const char *text);

G_END_DECLS
