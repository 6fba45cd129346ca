/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The open screen, and the actions that open, save and share its document. */

#include "stage.h"

G_BEGIN_DECLS

typedef struct
{
  QuoWebStage stage; /* first, so that its functions can find the session */
  const QuoWebScreenClass *klass;
  gpointer screen;
  gboolean has_address; /* FALSE leaves a link that could not be opened in the address */
  gboolean owes_link;   /* the page waits to copy it */
  char *file_name;      /* of the file that was opened, or NULL */
  char *shown_address;  /* that the clipboard has refused, or NULL */
} QuoWebSession;

void quo_web_session_init (QuoWebSession *self);
void quo_web_session_clear (QuoWebSession *self);
void quo_web_session_open_link (QuoWebSession *self, const QuoJson *command);
void quo_web_session_open_file (QuoWebSession *self, const QuoJson *command);
void quo_web_session_dismiss (QuoWebSession *self);
const char *quo_web_session_link (QuoWebSession *self);
void quo_web_session_hand_over_link (QuoWebSession *self);
void quo_web_session_write (QuoWebSession *self);

G_END_DECLS
