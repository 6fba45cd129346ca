/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The main view, which tabs choose, and its companion. */

#include "simulation/parts.h"

#include "canvas/menus/thing-menu.h"
#include "canvas/steps.h"
#include "contract/meaning.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/captions/captions.h"
#include "document/answer.h"
#include "document/fit.h"
#include "document/stepping.h"
#include "presenter/view-choice.h"
#include "record/record.h"
#include "run/language.h"
#include "scenario/lesson.h"

#include <glib/gi18n-lib.h>

#define ZOOM_STEP 1.25

static gboolean
has_room (QuoWebRun *self)
{
  return quo_web_stage_is_wide (self->stage);
}

static gboolean
is_algorithm (const char *view)
{
  return g_strcmp0 (view, "algorithm") == 0;
}

/* To be called with the first run. A file opens in the views that it was saved with. In a
 * playground or an exercise, the view that takes the faults always leads. */
void
quo_web_views_open (QuoWebRun *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const char *dragged = quo_scenario_task_view (scenario);

  self->play_tabs[0] = dragged != NULL ? g_intern_string (dragged) : "network";
  self->has_lamport = quo_views_have_lamport (scenario, quo_record_views (scenario));
  quo_tab_state_reset (&self->tabs, self->document, self->is_play ? self->play_tabs[0] : NULL);
  if (self->is_play)
    quo_tab_state_set_companion (&self->tabs,
                                 dragged == NULL ? quo_views_find_narrated (scenario) : NULL);
  else if (quo_tab_state_restore (&self->tabs))
    quo_tab_state_set_algorithm (&self->tabs, TRUE, self->player, self->review);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    {
      QuoCanvas *canvas = quo_web_run_canvas (self, i);

      quo_canvas_set_to_scale (canvas, quo_run_opens_to_scale (quo_document_run (self->document)));
      quo_canvas_show_lane_legend (canvas, FALSE);
      quo_canvas_set_folded (canvas, !self->is_play || dragged != NULL);
      quo_canvas_set_presented (canvas, self->is_play);
      quo_canvas_set_fault_input (canvas, self->is_play);
    }
}

/* Returns the view in the pane @nth, or NULL. Without room for two, Algorithm covers the main one. */
static const char *
find_view (QuoWebRun *self, guint nth)
{
  const char *side = quo_tab_state_side_view (&self->tabs, has_room (self));

  if (!has_room (self) && side != NULL)
    return nth == 0 ? side : NULL;
  return nth == 0 ? self->tabs.main_view : side;
}

gboolean
quo_web_views_offer_lamport (QuoWebRun *self)
{
  const QuoDeclaration *declaration
    = &quo_scenario_protocol (quo_document_scenario (self->document))->declaration;

  return quo_declaration_find_use (declaration, QUO_USE_LAMPORT) >= 0;
}

/* The history's card would repeat the headline. Only the figure has room for captions. */
static guint
choose_hidden_parts (QuoWebRun *self, const char *view)
{
  gboolean hides_lamport = !self->has_lamport && quo_web_views_offer_lamport (self);

  return (g_str_equal (view, "history") ? QUO_FIGURE_CARDS : 0U)
         | (g_str_equal (view, "figure") ? 0U : QUO_FIGURE_NARRATION)
         | (hides_lamport ? QUO_FIGURE_LAMPORT : 0U);
}

/* Makes the panes agree with the state, and with what the run offers. */
void
quo_web_views_arrange (QuoWebRun *self)
{
  if (self->is_play && has_room (self))
    quo_tab_state_set_main_view (&self->tabs, self->play_tabs[0]);

  const char *views[QUO_WEB_N_PANES] = { find_view (self, 0), find_view (self, 1) };

  quo_document_set_stepping (self->document, self->tabs.shows_algorithm);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    {
      QuoCanvas *canvas = quo_web_run_canvas (self, i);

      quo_web_pane_set_shown (self->stage->panes[i], views[i] != NULL);
      quo_canvas_set_document (canvas, views[i] != NULL ? self->document : NULL);
      if (views[i] == NULL)
        continue;
      quo_canvas_set_diagram (canvas, views[i]);
      quo_canvas_set_stepping (canvas, self->tabs.shows_algorithm);
      quo_canvas_set_beside_graph (canvas, g_strcmp0 (views[1 - i], "network") == 0);
      if (!self->is_play)
        quo_canvas_hide_parts (canvas, choose_hidden_parts (self, views[i]));
    }
}

/* Returns the member "views" of "saved-with". */
QuoJson *
quo_web_views_describe (QuoWebRun *self)
{
  const QuoJson *saved = quo_record_views (quo_document_scenario (self->document));

  if (self->has_begun)
    return quo_tab_state_describe (&self->tabs, self->has_lamport);
  return saved != NULL ? quo_json_ref (saved) : NULL;
}

/* Draws the main view: the whole run along a time axis, and otherwise the moment that is shown. */
QuoScene *
quo_web_views_draw (gpointer screen)
{
  QuoWebRun *self = screen;
  QuoRun *run = quo_document_run (self->document);

  if (run == NULL)
    return NULL;

  QUO_IN_RUN_LANGUAGE (run);
  const QuoDiagramClass *view = quo_diagram_class_find (self->tabs.main_view);
  const QuoAnswer *answer = quo_document_answer (self->document);
  gboolean is_whole = view->strip != NULL;
  gboolean is_at_end
    = quo_document_time (self->document) >= quo_document_timeline_end (self->document);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (view, run, metrics);
  g_autofree char *caption = answer != NULL && (is_whole || is_at_end)
                               ? quo_caption_conclusion (run, &(QuoStoryRequest){ 0 }, FALSE)
                               : NULL;
  const QuoPicture picture = {
    .time = quo_document_time (self->document),
    .is_whole = is_whole,
    .is_folded = TRUE,
    .is_vector = TRUE,
    .title = quo_run_title (run),
    .subtitle = caption,
    .hidden = choose_hidden_parts (self, self->tabs.main_view),
  };

  quo_diagram_arrange (diagram, quo_document_scenario (self->document));
  return quo_picture_draw (diagram, &picture, metrics);
}

/* Actions */

static void
rearrange (QuoWebRun *self)
{
  g_clear_pointer (&self->link, g_free);
  quo_web_views_arrange (self);
}

static void
show_algorithm (QuoWebRun *self, gboolean is_shown)
{
  quo_tab_state_set_algorithm (&self->tabs, is_shown, self->player, self->review);
}

static void
on_view (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  const char *view = g_variant_get_string (target, NULL);

  if (is_algorithm (view) || !has_room (self))
    show_algorithm (self, is_algorithm (view));
  if (!is_algorithm (view))
    quo_tab_state_set_main_view (&self->tabs, view);
  rearrange (self);
}

static void
on_beside (gpointer screen, GVariant *view, const char *unused)
{
  quo_tab_state_set_companion (&((QuoWebRun *) screen)->tabs, g_variant_get_string (view, NULL));
  rearrange (screen);
}

static void
on_close (gpointer screen, GVariant *unused, const char *value)
{
  QuoWebRun *self = screen;

  if (self->tabs.shows_algorithm)
    show_algorithm (self, FALSE);
  else
    quo_tab_state_set_companion (&self->tabs, NULL);
  rearrange (self);
  quo_web_pane_focus (self->stage->panes[0]);
}

static void
on_lamport (gpointer screen, GVariant *unused, const char *truth)
{
  ((QuoWebRun *) screen)->has_lamport = g_str_equal (truth, "true");
  rearrange (screen);
}

static gboolean
has_tab (GPtrArray *tabs, const char *view)
{
  return g_ptr_array_find_with_equal_func (tabs, view, g_str_equal, NULL);
}

static void
add_tab (QuoWebRun *self, GPtrArray *tabs, const char *view)
{
  if (quo_tab_state_offers (&self->tabs, view) && !has_tab (tabs, view))
    g_ptr_array_add (tabs, (gpointer) view);
}

/* Returns the ids of the views with a tab. A companion gets one if it has no room of its own. */
static GPtrArray *
list_tabs (QuoWebRun *self)
{
  const char *const *own = self->is_play ? self->play_tabs : self->tabs.tabs->views;
  GPtrArray *tabs = g_ptr_array_new ();

  for (guint i = 0; own[i] != NULL; i++)
    add_tab (self, tabs, own[i]);
  for (guint i = 0; own[i] != NULL && !has_room (self); i++)
    add_tab (self, tabs, quo_tab_state_companion (&self->tabs, own[i]));
  return tabs;
}

static void
on_more (gpointer screen, GVariant *unused, const char *value)
{
  QuoWebRun *self = screen;
  g_autoptr (GMenu) menu = g_menu_new ();
  g_autoptr (GMenu) beside = g_menu_new ();
  g_autoptr (GMenu) rest = g_menu_new ();
  g_autoptr (GPtrArray) tabs = list_tabs (self);

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const QuoDiagramClass *view = quo_diagram_pane_class (i);

      if (!quo_view_is_listed (view, quo_document_run (self->document)))
        continue;
      if (!has_tab (tabs, view->id))
        quo_menu_add_item (menu, _ (view->title), "views.show", g_variant_new_string (view->id));
      if (has_room (self) && !g_str_equal (view->id, self->tabs.main_view)
          && !is_algorithm (view->id))
        quo_menu_add_item (beside, _ (view->title), "views.beside",
                           g_variant_new_string (view->id));
    }
  g_menu_append_submenu (rest, _ ("Show Beside"), G_MENU_MODEL (beside));
  g_menu_append (rest, _ ("Zoom In"), "views.zoom(1)");
  g_menu_append (rest, _ ("Zoom Out"), "views.zoom(-1)");
  g_menu_append (rest, _ ("Fit"), "win.fit");
  g_menu_append_section (menu, NULL, G_MENU_MODEL (rest));
  self->stage->active = self->stage->panes[0];
  quo_web_popup_show_menu (self->stage->popup, G_MENU_MODEL (menu));
}

static void
on_zoom (gpointer screen, GVariant *direction, const char *unused)
{
  quo_canvas_zoom_by (quo_web_pane_canvas (((QuoWebRun *) screen)->stage->active),
                      g_variant_get_int32 (direction) > 0 ? ZOOM_STEP : 1 / ZOOM_STEP);
}

static void
on_fit (gpointer screen, GVariant *unused, const char *value)
{
  quo_canvas_fit (quo_web_pane_canvas (((QuoWebRun *) screen)->stage->active));
}

const QuoWebAction quo_web_view_actions[] = {
  { "views.show", "s", on_view },    { "views.beside", "s", on_beside },
  { "views.close", NULL, on_close }, { "views.lamport", NULL, on_lamport },
  { "views.more", NULL, on_more },   { "views.zoom", "i", on_zoom },
  { "win.fit", NULL, on_fit },       { NULL },
};

/* Controls */

static void
write_tabs (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  g_autoptr (GPtrArray) tabs = list_tabs (self);
  const char *shown = find_view (self, 0);
  gboolean is_in_menu = !has_tab (tabs, shown);

  if (self->is_play && tabs->len == 1)
    return;
  for (guint i = 0; i < tabs->len; i++)
    {
      const QuoDiagramClass *view = quo_diagram_class_find (tabs->pdata[i]);
      g_autofree char *id = g_strconcat ("views.show::", view->id, NULL);
      QuoJson *button = quo_web_add_button (update, "head-0", id, _ (view->title));

      quo_json_add_text (button, "tip", _ (view->summary));
      quo_web_control_set (button, "pressed", g_str_equal (view->id, shown));
    }
  if (self->is_play)
    return;

  QuoJson *more = quo_web_add_button (update, "head-0", "views.more",
                                      is_in_menu ? _ (quo_diagram_class_find (shown)->title)
                                                 : C_ ("views", "More"));

  quo_json_add_text (more, "look", "submenu");
  quo_web_control_set (more, "pressed", is_in_menu);
}

void
quo_web_views_write (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  const char *side = find_view (self, 1);

  write_tabs (self);
  if (side == NULL || self->is_play)
    return;
  quo_web_add_text (update, "head-1", "heading", _ (quo_diagram_class_find (side)->title));

  QuoJson *close = quo_web_add_button (update, "head-1", "views.close", _ ("Close This View"));

  quo_json_add_text (close, "look", "symbol close");
  quo_json_add_text (close, "tip", _ ("Close This View"));
}
