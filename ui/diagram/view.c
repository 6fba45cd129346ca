/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/view.h"

static const QuoViewContent media[] = {
  [QUO_MEDIUM_PLAIN_PANE] = { 0 },
  [QUO_MEDIUM_PANE] = { .has_buttons = TRUE },
  [QUO_MEDIUM_PRESENTED_PANE] = { .has_buttons = TRUE, .is_presented = TRUE },
  [QUO_MEDIUM_PICTURE] = { .is_picture = TRUE },
  [QUO_MEDIUM_WHOLE_PICTURE] = { .is_picture = TRUE, .is_whole = TRUE },
  [QUO_MEDIUM_SLIDE] = { .is_picture = TRUE, .is_presented = TRUE },
};

void
quo_view_set_medium (QuoView *view, QuoMedium medium)
{
  g_assert (medium < G_N_ELEMENTS (media));
  view->content.is_picture = media[medium].is_picture;
  view->content.is_whole = media[medium].is_whole;
  view->content.is_presented = media[medium].is_presented;
  view->content.has_buttons = media[medium].has_buttons;
}

static gboolean
is_same_medium (const QuoViewContent *a, const QuoViewContent *b)
{
  return a->is_picture == b->is_picture && a->is_whole == b->is_whole
         && a->is_presented == b->is_presented && a->has_buttons == b->has_buttons;
}

/* Whether the flags of @view are those of a QuoMedium. Diagrams are written for no others. */
gboolean
quo_view_has_medium (const QuoView *view)
{
  for (guint i = 0; i < G_N_ELEMENTS (media); i++)
    if (is_same_medium (&view->content, &media[i]))
      return !view->content.is_whole || !view->interaction.is_moving;
  return FALSE;
}

/* Returns a copy of @view that shows the state at @time, even if @view is a whole picture. */
QuoView
quo_view_at (const QuoView *view, QuoTime time)
{
  QuoView copy = *view;

  copy.content.is_whole = FALSE;
  copy.interaction.time = time;
  return copy;
}

/* Objects are compared by their addresses, so a cache must hold those that its layout reads. */
gboolean
quo_view_content_equal (const QuoViewContent *a, const QuoViewContent *b)
{
  gboolean has_same_events = a->from == b->from && a->to == b->to && a->find == b->find
                             && a->focus == b->focus && a->lowest == b->lowest
                             && a->expanded == b->expanded && a->split == b->split
                             && a->update == b->update;
  gboolean has_same_verdict = a->model == b->model && a->verdicts == b->verdicts
                              && a->never_checks == b->never_checks && a->problems == b->problems;
  gboolean has_same_parts = a->hidden == b->hidden && a->has_all_lifelines == b->has_all_lifelines
                            && a->is_bare == b->is_bare && a->is_revealed == b->is_revealed
                            && a->hides_future == b->hides_future;
  gboolean has_same_form = a->is_to_scale == b->is_to_scale && a->is_overview == b->is_overview
                           && a->staging == b->staging && is_same_medium (a, b);

  return has_same_events && has_same_verdict && has_same_parts && has_same_form;
}
