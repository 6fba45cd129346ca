/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads what the page is to open, from a link or a file. Neither is trusted. */

#include "scenario/link.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

/* At most one of @scenario and @exercise is set. Without either, it is the start screen. */
typedef struct
{
  QuoScenario *scenario; /* within the page's limits */
  char *name;            /* of a bundled one, or NULL */
  QuoScenario *edited;   /* the link's own, if @scenario is the starter that it was made from */
  const char *edit_name; /* of the undo step that leads to @edited */
  char *exercise;
  QuoLinkState state;
} QuoWebSource;

gboolean quo_web_source_read_link (QuoWebSource *self, const char *fragment, GError **error);
gboolean
quo_web_source_read_file (QuoWebSource *self, const char *name, GBytes *bytes, GError **error);
void quo_web_source_clear (QuoWebSource *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoWebSource, quo_web_source_clear)

G_END_DECLS
