/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "session.h"

#include "base/sentences.h"
#include "canvas/menus/thing-menu.h"
#include "command.h"
#include "exercise-screen.h"
#include "page-limits.h"
#include "pane.h"
#include "scenario/link.h"
#include "scene/svg.h"
#include "simulation/screen.h"
#include "source.h"
#include "start-screen.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Screens */

static void
close_screen (QuoWebSession *self)
{
  quo_web_popup_close (self->stage.popup);
  if (self->klass != NULL)
    self->klass->free (self->screen);
  self->klass = NULL;
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    quo_web_pane_reset (self->stage.panes[i]);
  self->stage.active = self->stage.panes[0];
  g_clear_pointer (&self->file_name, g_free);
  quo_web_session_dismiss (self);
}

static void
show (QuoWebSession *self, const QuoWebSource *source, gboolean plays)
{
  close_screen (self);
  self->has_address = TRUE;
  if (source->scenario != NULL)
    {
      self->screen = quo_web_run_screen_new (&self->stage, source, plays);
      self->klass = &quo_web_run_screen;
    }
  else if (source->exercise != NULL)
    {
      self->screen = quo_web_exercise_screen_new (&self->stage, source->exercise, &source->state);
      self->klass = &quo_web_exercise_screen;
    }
  else
    {
      self->screen = quo_web_start_screen_new (&self->stage);
      self->klass = &quo_web_start_screen;
    }
}

/* The browser's Back button then returns to the previous document. */
static void
show_next (QuoWebSession *self, const QuoWebSource *source)
{
  show (self, source, self->stage.animates);
  quo_web_set_event (self->stage.update, "navigates", quo_json_new_bool (TRUE));
}

static void
show_failure (QuoWebSession *self, const char *message)
{
  show (self, &(QuoWebSource){ 0 }, FALSE);
  self->has_address = FALSE;
  quo_web_notify (&self->stage, message, TRUE);
}

/* After a failure of the engine, the command has its kind, and a fragment if one is left to try. */
void
quo_web_session_open_link (QuoWebSession *self, const QuoJson *command)
{
  const char *fragment = quo_json_get_text (command, "fragment");
  const char *failure = quo_json_get_text (command, "failure");
  gboolean is_slow = g_strcmp0 (failure, "timeout") == 0;
  g_auto (QuoWebSource) source = { 0 };
  g_autoptr (GError) error = NULL;

  if (fragment == NULL)
    quo_web_refuse (&error, is_slow ? _ ("This run takes too long for this page.")
                                    : _ ("This page failed while it ran this link."));
  if (error != NULL || !quo_web_source_read_link (&source, fragment, &error))
    {
      show_failure (self, error->message);
      return;
    }
  show (self, &source, self->stage.animates && failure == NULL);
  if (failure != NULL)
    quo_web_notify (&self->stage,
                    is_slow ? _ ("The last change took too long for this page, so it was undone.")
                            : _ ("The page failed, and has started again."),
                    TRUE);
}

/* What is open stays if the file cannot be opened. */
void
quo_web_session_open_file (QuoWebSession *self, const QuoJson *command)
{
  const char *name = quo_web_command_text (command, "name");
  gsize length = 0;
  guchar *data = g_base64_decode (quo_web_command_text (command, "base64"), &length);
  g_autoptr (GBytes) bytes = g_bytes_new_take (data, length);
  g_auto (QuoWebSource) source = { 0 };
  g_autoptr (GError) error = NULL;

  quo_web_popup_close (self->stage.popup);
  if (!quo_web_source_read_file (&source, name, bytes, &error))
    {
      quo_web_notify (&self->stage, error->message, TRUE);
      return;
    }
  show_next (self, &source);
  self->file_name = g_strdup (name);
}

static void
play (QuoWebStage *stage, QuoScenario *scenario)
{
  g_autoptr (GError) error = NULL;

  if (quo_web_check_scenario (scenario, &error))
    show_next ((QuoWebSession *) stage, &(QuoWebSource){ .scenario = scenario });
  else
    quo_web_notify (stage, error->message, TRUE);
}

/* Actions */

static QuoDraft *
get_draft (QuoWebSession *self)
{
  return self->klass != NULL && self->klass->draft != NULL ? self->klass->draft (self->screen)
                                                           : NULL;
}

static void
on_undo (gpointer session, GVariant *unused, const char *value)
{
  QuoWebSession *self = session;
  const char *name = quo_draft_undo_name (get_draft (self));
  g_autofree char *text = name != NULL ? g_strdup_printf (_ ("Undone: %s"), name) : NULL;

  quo_draft_undo (get_draft (self));
  quo_web_say (self->stage.update, text);
}

static void
on_redo (gpointer session, GVariant *unused, const char *value)
{
  QuoWebSession *self = session;

  quo_web_say (self->stage.update, quo_draft_redo_name (get_draft (self)));
  quo_draft_redo (get_draft (self));
}

/* Returns the name of the opened file, or else the title, without a suffix. */
static char *
choose_stem (QuoWebSession *self)
{
  QuoDraft *draft = get_draft (self);
  const char *suffix = quo_draft_kind (draft)->suffix;

  if (self->file_name != NULL && g_str_has_suffix (self->file_name, suffix))
    return g_strndup (self->file_name, strlen (self->file_name) - strlen (suffix));
  return g_strdelimit (quo_draft_title (draft), "/\\:*?\"<>|", '-');
}

static void
download (QuoWebSession *self, const char *suffix, const char *type, const char *text)
{
  QuoJson *file = quo_json_new_object ();
  g_autofree char *stem = choose_stem (self);
  g_autofree char *name = g_strconcat (stem, suffix, NULL);

  quo_json_add_text (file, "name", name);
  quo_json_add_text (file, "type", type);
  quo_json_add_text (file, "text", text);
  quo_web_set_event (self->stage.update, "download", file);
}

static void
on_save (gpointer session, GVariant *unused, const char *value)
{
  QuoDraft *draft = get_draft (session);
  g_autofree char *text = QUO_DRAFT_GET_CLASS (draft)->write (draft);

  /* With another type, a browser might add a suffix of its own. */
  download (session, quo_draft_kind (draft)->suffix, "application/octet-stream", text);
}

static void
on_download_svg (gpointer session, GVariant *unused, const char *value)
{
  QuoWebSession *self = session;
  g_autoptr (QuoScene) scene = self->klass->draw (self->screen);
  g_autoptr (GString) svg = g_string_new (NULL);

  if (scene == NULL)
    return;
  quo_svg_write (scene, quo_theme_get (QUO_THEME_LIGHT), NULL, svg);
  download (self, ".svg", "image/svg+xml", svg->str);
}

static void
on_copy_link (gpointer session, GVariant *unused, const char *value)
{
  ((QuoWebSession *) session)->owes_link = TRUE;
}

/* Tells the page whether it may copy its address, if it has asked. */
void
quo_web_session_hand_over_link (QuoWebSession *self)
{
  if (!self->owes_link)
    return;

  gboolean has_link = quo_web_session_link (self) != NULL;

  self->owes_link = FALSE;
  quo_web_set_event (self->stage.update, "copies", quo_json_new_bool (has_link));
  if (has_link)
    return;

  g_autofree char *text
    = g_strdup_printf (_ ("The link was not copied, because it can hold at most %u KiB of text."),
                       QUO_LINK_TEXT_BYTES_MAX >> 10);

  quo_web_notify (&self->stage, text, TRUE);
}

/* It follows the reason why an edit is not in the link, if there is one. */
static void
tell_of_link (QuoWebSession *self, const char *address, const char *news)
{
  g_autoptr (GString) text = g_string_new (self->stage.notice);

  quo_sentences_append (text, news);
  if (g_str_has_prefix (address, "file:"))
    quo_sentences_append (text, _ ("It works only on this computer."));
  quo_web_notify (&self->stage, text->str, FALSE);
}

static void
on_link_copied (gpointer session, GVariant *unused, const char *address)
{
  tell_of_link (session, address, _ ("The link was copied."));
}

static void
on_link_refused (gpointer session, GVariant *unused, const char *address)
{
  QuoWebSession *self = session;

  tell_of_link (self, address, _ ("Copy the selected link."));
  self->shown_address = g_strdup (address);
}

static void write_commands (gpointer session, const char *region);

static void
on_menu (gpointer session, GVariant *unused, const char *value)
{
  quo_web_popup_show_items (((QuoWebSession *) session)->stage.popup, write_commands, session);
}

/* These need a document. */
static const QuoWebAction document_actions[] = {
  { "page.undo", NULL, on_undo },
  { "page.redo", NULL, on_redo },
  { "page.save", NULL, on_save },
  { "page.download-svg", NULL, on_download_svg },
  { "page.menu", NULL, on_menu },
  { "page.copy-link", NULL, on_copy_link },
  { "page.link-copied", NULL, on_link_copied },
  { "page.link-refused", NULL, on_link_refused },
  { NULL },
};

static const QuoWebAction *
find_in_table (const QuoWebAction *table, const char *name)
{
  while (table->name != NULL && !g_str_equal (table->name, name))
    table++;
  return table->name != NULL ? table : NULL;
}

static const QuoWebAction *
find_in_screen (const QuoWebScreenClass *klass, const char *name)
{
  const QuoWebAction *action = NULL;

  for (const QuoWebAction *const *table = klass->actions;
       table != NULL && *table != NULL && action == NULL; table++)
    action = find_in_table (*table, name);
  return action;
}

static const QuoCanvasAction *
find_in_canvas (const char *name)
{
  const QuoCanvasAction *action = quo_canvas_actions;

  while (action->name != NULL && !g_str_equal (action->name, name))
    action++;
  return action->name != NULL ? action : NULL;
}

/* Only a run has menus. */
static gboolean
has_menu_action (const char *name)
{
  return find_in_canvas (name) != NULL || find_in_screen (&quo_web_run_screen, name) != NULL;
}

static gboolean
has_type (GVariant *target, const char *type)
{
  return g_strcmp0 (target != NULL ? g_variant_get_type_string (target) : NULL, type) == 0;
}

static gboolean
activate (QuoWebStage *stage, const char *name, GVariant *target, const char *value)
{
  QuoWebSession *self = (QuoWebSession *) stage;

  if (get_draft (self) == NULL)
    return FALSE;

  const QuoWebAction *own = find_in_table (document_actions, name);
  const QuoWebAction *action = own != NULL ? own : find_in_screen (self->klass, name);
  const QuoCanvasAction *of_canvas = find_in_canvas (name);

  if (of_canvas != NULL && has_type (target, of_canvas->parameter_type))
    return quo_canvas_activate (quo_web_pane_canvas (stage->active), name, target);
  if (action == NULL || !has_type (target, action->target_type))
    return FALSE;
  action->activate (own != NULL ? (gpointer) self : self->screen, target, value);
  return TRUE;
}

/* The session */

void
quo_web_session_init (QuoWebSession *self)
{
  *self = (QuoWebSession){ .stage = { quo_web_update_new (), .activate = activate, .play = play } };
  self->stage.popup = quo_web_popup_new (self->stage.update, has_menu_action);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    self->stage.panes[i] = quo_web_pane_new (&self->stage, i);
  self->stage.active = self->stage.panes[0];
}

void
quo_web_session_clear (QuoWebSession *self)
{
  close_screen (self);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    g_clear_pointer (&self->stage.panes[i], quo_web_pane_free);
  quo_web_popup_free (self->stage.popup);
  quo_web_update_free (self->stage.update);
}

/* Removes the notice, and the notes of the panes. */
void
quo_web_session_dismiss (QuoWebSession *self)
{
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    quo_web_pane_drop_note (self->stage.panes[i]);
  quo_web_notify (&self->stage, NULL, FALSE);
  g_clear_pointer (&self->shown_address, g_free);
}

/* Returns the fragment for the address, or NULL if that is to stay. */
const char *
quo_web_session_link (QuoWebSession *self)
{
  if (!self->has_address)
    return NULL;
  return self->klass->link != NULL ? self->klass->link (self->screen) : "";
}

static void
describe_step (QuoJson *button, const char *step)
{
  quo_json_add_text (button, "tip", step);
  quo_web_control_set (button, "disabled", step == NULL);
}

static void
write_open (QuoWebUpdate *update, const char *region)
{
  g_autofree char *label = quo_label_without_mnemonic (_ ("_Open…"));

  quo_json_add (quo_web_add_control (update, region, "file", "open", label), "maximum",
                quo_json_new_int (QUO_LINK_TEXT_BYTES_MAX));
}

/* Writes the commands that a small screen has in a menu. */
static void
write_commands (gpointer session, const char *region)
{
  QuoWebSession *self = session;
  QuoWebUpdate *update = self->stage.update;

  describe_step (quo_web_add_button (update, region, "page.redo", _ ("Redo")),
                 quo_draft_redo_name (get_draft (self)));
  write_open (update, region);
  quo_web_add_button (update, region, "page.save", _ ("Save"));
  quo_web_add_button (update, region, "page.download-svg", _ ("Download SVG"));
  quo_web_add_control (update, region, "copy", "page.copy-link", _ ("Copy Link"));
}

static void
write_tools (QuoWebSession *self)
{
  QuoWebUpdate *update = self->stage.update;
  QuoDraft *draft = get_draft (self);

  if (draft == NULL)
    {
      write_open (update, "tools");
      return;
    }

  QuoJson *undo = quo_web_add_button (update, "tools", "page.undo", _ ("Undo"));

  describe_step (undo, quo_draft_undo_name (draft));
  if (quo_web_stage_is_wide (&self->stage))
    {
      write_commands (self, "tools");
      return;
    }
  quo_json_add_text (undo, "look", "symbol undo");
  quo_json_add_text (quo_web_add_button (update, "tools", "page.menu", _ ("Main Menu")), "look",
                     "symbol menu");
}

static void
write_notice (QuoWebSession *self)
{
  QuoWebUpdate *update = self->stage.update;

  quo_web_add_text (update, "notice", self->stage.is_problem ? "problem" : "news",
                    self->stage.notice);
  if (self->shown_address != NULL)
    {
      QuoJson *entry
        = quo_web_add_control (update, "notice", "entry", "address", C_ ("web address", "Link"));

      quo_json_add_text (entry, "value", self->shown_address);
      quo_json_add_text (entry, "look", "bare");
      quo_web_control_set (entry, "focused", TRUE);
    }
  quo_json_add_text (quo_web_add_button (update, "notice", "dismiss", _ ("Close the message")),
                     "look", "symbol close");
}

void
quo_web_session_write (QuoWebSession *self)
{
  QuoWebUpdate *update = self->stage.update;
  const char *link = quo_web_session_link (self);

  if (self->klass == NULL)
    return;
  quo_web_set_part (update, "screen", quo_json_new_string (self->klass->id));
  quo_web_stage_write (&self->stage);
  if (link != NULL)
    quo_web_set_part (update, "link", quo_json_new_string (link));
  self->klass->write (self->screen);
  write_tools (self);
  if (self->stage.notice != NULL)
    write_notice (self);
  quo_web_popup_write (self->stage.popup);
  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    quo_web_pane_write (self->stage.panes[i]);
}
