/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What every screen of the page shares. */

#include "popup.h"

G_BEGIN_DECLS

#define QUO_WEB_N_PANES 2

typedef struct _QuoWebPane QuoWebPane;
typedef struct _QuoWebStage QuoWebStage;

/* On all but a wide screen, the file commands are in a menu, the options fold away, and the
 * companion is a tab. */
typedef enum
{
  QUO_WEB_LAYOUT_WIDE,
  QUO_WEB_LAYOUT_TABLET, /* upright */
  QUO_WEB_LAYOUT_PHONE,  /* the same */
  QUO_WEB_LAYOUT_LOW,    /* a phone on its side */
} QuoWebLayout;

struct _QuoWebStage
{
  QuoWebUpdate *update;
  QuoWebPopup *popup;
  QuoWebPane *panes[QUO_WEB_N_PANES];
  QuoWebPane *active;  /* that had the latest input */
  gboolean animates;   /* the user has not asked for reduced motion */
  gboolean has_finger; /* the latest input came from a touch screen */
  QuoWebLayout layout;
  char *notice; /* or NULL */
  gboolean is_problem;

  /* The engine's own functions. activate() returns whether the page has the action. */
  gboolean (*activate) (QuoWebStage *self, const char *name, GVariant *target, const char *value);
  void (*play) (QuoWebStage *self, QuoScenario *scenario);
};

/* @value is that of the control, or "". */
typedef struct
{
  const char *name; /* NULL ends a table */
  const char *target_type;
  void (*activate) (gpointer screen, GVariant *target, const char *value);
} QuoWebAction;

typedef enum
{
  QUO_WEB_INPUT_PRESS,
  QUO_WEB_INPUT_GLANCE,    /* it scrolls or steps, and leaves a withheld ending unknown */
  QUO_WEB_INPUT_TRANSPORT, /* it controls playback */
} QuoWebInput;

/* Only free() and write() are required. */
typedef struct
{
  const char *id;
  void (*free) (gpointer self);
  void (*write) (gpointer self);
  const QuoWebAction *const *actions; /* tables, and then NULL */
  QuoDraft *(*draft) (gpointer self);
  /* Refuses an edit beyond the page's limits, and returns the fragment of the address, or NULL if
   * the document is too large for one. */
  const char *(*link) (gpointer self);
  /* Returns whether it needs another frame. */
  gboolean (*advance) (gpointer self, gint64 now_us);
  void (*interrupt) (gpointer self, QuoWebInput input);
  QuoScene *(*draw) (gpointer self);
  /* Called when the stage's layout or pointing device has changed. */
  void (*adapt) (gpointer self);
  /* Takes a pointer event on the timeline's ticks. */
  void (*point) (gpointer self, const QuoJson *command);
  /* Returns whether it has used a key. @control is the id of that with the focus, or "". */
  gboolean (*press_key) (gpointer self, const char *control, guint keyval, guint modifiers);
} QuoWebScreenClass;

void quo_web_stage_set_size (QuoWebStage *self, double width, double height);
gboolean quo_web_stage_is_wide (const QuoWebStage *self);
void quo_web_stage_write (QuoWebStage *self);
void quo_web_notify (QuoWebStage *self, const char *text, gboolean is_problem);

G_END_DECLS
