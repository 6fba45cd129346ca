/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fragment of the web page's address. It is a stored format, which the manual describes. */

#include <glib.h>

G_BEGIN_DECLS

/* Of the text in a link, and of a file that the page opens. */
#define QUO_LINK_TEXT_BYTES_MAX (256U << 10)

typedef enum
{
  QUO_LINK_START,    /* the fragment is empty */
  QUO_LINK_NAME,     /* of a bundled scenario, or of the example exercise */
  QUO_LINK_SCENARIO, /* the text of its file */
  QUO_LINK_EXERCISE, /* the same */
} QuoLinkKind;

#define QUO_LINK_EXAMPLE_EXERCISE "exercise"

/* What a link holds besides its document. Each text is owned, and may be NULL. */
typedef struct
{
  char *starter;  /* the name of the starter from which a scenario was made */
  char *controls; /* the positions of a lesson's controls, from 0: "2-0" */
  char *model;    /* the id of the model that was chosen for a history */
  char *answer;   /* that was chosen in another exercise */
  gboolean hides_answer;
} QuoLinkState;

void quo_link_state_clear (QuoLinkState *self);
char *quo_link_encode (QuoLinkKind kind, const char *text, const QuoLinkState *state);
char *quo_link_decode (const char *fragment,
                       QuoLinkKind *ret_kind,
                       QuoLinkState *ret_state,
                       GError **error);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoLinkState, quo_link_state_clear)

G_END_DECLS
