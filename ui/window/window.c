/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/window.h"

#include "scenario/program.h"
#include "record/record.h"
#include "widget/common/label-direction.h"
#include "widget/common/menu-focus.h"
#include "widget/common/names.h"
#include "widget/common/reveal.h"
#include "window/application.h"
#include "window/disk-banner.h"
#include "window/run/program-banner.h"
#include "window/window-private.h"

#include "window/common/file-chooser.h"
#include "window/common/windows-settings.h"

#include <glib/gi18n-lib.h>

#define TOAST_SECONDS 8

G_DEFINE_FINAL_TYPE (QuoWindow, quo_window, GTK_TYPE_APPLICATION_WINDOW)

static void
on_theme (QuoWindow *self)
{
  QuoThemeKind theme = quo_appearance_theme (self->appearance);

  quo_run_page_set_theme (self->page, theme);
  if (self->guide_page != NULL)
    quo_guide_page_set_theme (self->guide_page, theme);
  if (self->spectrum_page != NULL)
    quo_spectrum_page_set_theme (self->spectrum_page, theme);
  if (self->strategy_page != NULL)
    quo_strategy_page_set_theme (self->strategy_page, theme);
  if (self->experiment_page != NULL)
    quo_experiment_page_set_theme (self->experiment_page, theme);
  if (self->history_page != NULL)
    quo_diagram_view_set_theme (quo_history_page_view (self->history_page), theme);
  if (self->presentation != NULL)
    quo_presentation_set_theme (self->presentation, theme);
  /* The gallery's pictures have the theme painted into them. */
  if (quo_start_page_gallery (self->start_page) != NULL)
    quo_start_page_load (self->start_page, theme);
}

static void
set_history_tooltip (GtkWidget *button,
                     const char *plain,
                     const char *with_name,
                     const char *name)
{
  g_autofree char *text
    = name != NULL ? g_strdup_printf (with_name, name) : NULL;

  gtk_widget_set_tooltip_text (button, text != NULL ? text : plain);
  quo_set_name (button, plain);
}

static void
on_history (QuoWindow *self)
{
  QuoDraft *draft = quo_window_draft (self);

  set_history_tooltip (self->undo_button, _ ("Undo"), _ ("Undo “%s” (Ctrl+Z)"),
                       quo_draft_undo_name (draft));
  set_history_tooltip (self->redo_button, _ ("Redo"),
                       _ ("Redo “%s” (Shift+Ctrl+Z)"), quo_draft_redo_name (draft));
  quo_window_update_actions (self);
  quo_window_update_title (self);
}

static void
on_file (QuoWindow *self)
{
  if (quo_document_run (self->document) == NULL)
    self->is_fresh = TRUE;
}

/* Shows a banner for as long as the run is a partial one. */
static void
announce_partial_run (QuoWindow *self, QuoRun *run)
{
  QuoSimStatus status = quo_run_status (run);

  if (self->partial_text != NULL
      && strstr (gtk_label_get_text (self->banner_label), self->partial_text) != NULL)
    quo_window_show_error (self, "");
  g_clear_pointer (&self->partial_text, g_free);
  /* A program that was not chosen has a banner of its own. */
  if ((!quo_run_is_cut_short (run) && status != QUO_SIM_CANCELLED)
      || (status == QUO_SIM_PROGRAM && quo_scenario_command (quo_run_scenario (run)) == NULL))
    return;

  g_autofree char *end = quo_time_format_short (quo_run_end (run), 4);
  g_autofree char *limit = quo_run_limit_text (run);

  self->partial_text
    = g_strdup_printf (_ ("The run was stopped at %s: %s. The partial run is shown."), end, limit);
  quo_window_show_error (self, self->partial_text);
}

/* A run that hit a limit is shown as far as it goes, with a message. */
static void
on_run (QuoWindow *self)
{
  QuoRun *run = quo_document_run (self->document);

  quo_window_update_actions (self);
  if (run == NULL)
    return;
  /* A log that was refused at first has been read with another expression. */
  if (quo_run_evidence (run) != NULL
      && quo_document_file (self->document) == NULL && self->is_fresh)
    quo_window_show_error (self, "");
  if (self->is_fresh)
    {
      g_autofree char *outdated = quo_record_check (run);

      if (outdated != NULL)
        quo_window_show_error (self, outdated);
    }
  self->is_fresh &= quo_run_status (run) == QUO_SIM_PROGRAM;
  quo_window_show_verdict (self);
  announce_partial_run (self, run);
}

/* A history that was cancelled, or wrong, leaves nothing to look at. */
static void
on_running (QuoWindow *self)
{
  if (quo_document_is_empty (self->document)
      && !quo_document_is_running (self->document))
    quo_window_show_start (self);
}

static void
on_banner_response (QuoWindow *self, int response)
{
  gtk_info_bar_set_revealed (self->banner, FALSE);
  gtk_label_set_text (self->banner_label, "");
}

static gboolean
hide_toast (gpointer data)
{
  QuoWindow *self = data;

  g_clear_handle_id (&self->toast_timeout, g_source_remove);
  gtk_widget_set_visible (self->toast, FALSE);
  gtk_label_set_text (self->toast_label, "");
  return G_SOURCE_REMOVE;
}

/* Shows a confirmation over the page, until a timeout, a click on it or a change of page. */
static void
show_toast (QuoWindow *self, const char *message)
{
  hide_toast (self);
  gtk_label_set_text (self->toast_label, message);
  gtk_widget_set_visible (self->toast, TRUE);
  self->toast_timeout = g_timeout_add_seconds (TOAST_SECONDS, hide_toast, self);
  quo_say (GTK_WIDGET (self), message);
}

static void
on_no_effect (QuoWindow *self, const char *reason)
{
  if (reason != NULL)
    show_toast (self, reason);
  else
    hide_toast (self);
}

static gboolean
on_drop (GtkDropTarget *target,
         const GValue *value,
         double x,
         double y,
         QuoWindow *self)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new ();

  if (!G_VALUE_HOLDS (value, GDK_TYPE_FILE_LIST))
    return FALSE;
  for (GSList *l = g_value_get_boxed (value); l != NULL; l = l->next)
    g_ptr_array_add (files, l->data);
  quo_application_open_files (
    QUO_APPLICATION (gtk_window_get_application (GTK_WINDOW (self))), self,
    (GFile **) files->pdata, files->len);
  return files->len > 0;
}

static void
on_violation_setting (QuoWindow *self)
{
  quo_player_set_stops_at_violation (
    self->player, g_settings_get_boolean (self->settings, "stop-at-violation"));
}

static gboolean
quo_window_close_request (GtkWindow *window)
{
  QuoWindow *self = QUO_WINDOW (window);
  int width = 0, height = 0;

  quo_window_commit_field (self);
  if (!quo_run_page_may_close (self->page))
    {
      quo_window_show_error (self, _ ("The source text has unapplied changes. Apply or discard "
                                      "them first."));
      return TRUE;
    }
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    if (quo_draft_is_modified (self->drafts[i]) && !self->may_lose[i])
      {
        g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_CLOSE, NULL);

        g_set_object (&intent->draft, self->drafts[i]);
        quo_window_ask_about_changes (self, intent);
        return TRUE;
      }
  if (!quo_window_may_drop_experiment (self))
    return TRUE;

  gtk_window_get_default_size (window, &width, &height);
  g_settings_set_boolean (self->settings, "window-maximized",
                          gtk_window_is_maximized (window));
  if (!gtk_window_is_maximized (window) && width > 0 && height > 0)
    {
      quo_settings_update (self->settings, "window-width", g_variant_new_int32 (width));
      quo_settings_update (self->settings, "window-height", g_variant_new_int32 (height));
    }
  quo_start_page_stop (self->start_page);
  /* A remaining reference can delay disposal, and a busy experiment keeps the application alive. */
  quo_experiment_task_cancel (self->experiment);
  return GTK_WINDOW_CLASS (quo_window_parent_class)->close_request (window);
}

/* GTK 4.8 never frees a popover that is open, or has the focus, when its window closes. */
static void
quo_window_unmap (GtkWidget *widget)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (widget));
  GtkWidget *popover
    = focus != NULL ? gtk_widget_get_ancestor (focus, GTK_TYPE_POPOVER) : NULL;

  gtk_window_set_focus (GTK_WINDOW (widget), NULL);
  if (popover != NULL)
    gtk_popover_popdown (GTK_POPOVER (popover));
  GTK_WIDGET_CLASS (quo_window_parent_class)->unmap (widget);
}

static void
quo_window_dispose (GObject *object)
{
  QuoWindow *self = QUO_WINDOW (object);

  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    if (self->drafts[i] != NULL)
      g_signal_handlers_disconnect_by_data (self->drafts[i], self);
  if (self->settings != NULL)
    g_signal_handlers_disconnect_by_data (self->settings, self);
  if (self->appearance != NULL)
    g_signal_handlers_disconnect_by_data (self->appearance, self);
  if (self->experiment != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->experiment, self);
      quo_experiment_task_cancel (self->experiment);
    }
  /* The window closes normally, so no changes need to be recovered. */
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    {
      if (self->journals[i] != NULL)
        quo_journal_end (self->journals[i]);
      g_clear_object (&self->journals[i]);
      g_clear_object (&self->drafts[i]);
    }
  g_clear_handle_id (&self->toast_timeout, g_source_remove);
  quo_file_chooser_dismiss (&self->chooser);
  g_clear_object (&self->experiment);
  g_clear_pointer (&self->partial_text, g_free);
  g_clear_object (&self->player);
  g_clear_pointer (&self->opened_path, g_free);
  g_clear_pointer (&self->history_path, g_free);
  g_clear_object (&self->document);
  g_clear_object (&self->appearance);
  g_clear_object (&self->settings);
  G_OBJECT_CLASS (quo_window_parent_class)->dispose (object);
}

/* Since GTK 4.16, hinted glyphs may exceed their unhinted bounds. The cairo renderer then leaves
 * the tops of replaced text on the screen. */
static void
quo_window_realize (GtkWidget *widget)
{
  const int manual = 1; /* GTK_FONT_RENDERING_MANUAL */

  GTK_WIDGET_CLASS (quo_window_parent_class)->realize (widget);
  if (gtk_check_version (4, 16, 0) == NULL
      && GSK_IS_CAIRO_RENDERER (gtk_native_get_renderer (GTK_NATIVE (widget))))
    g_object_set (gtk_widget_get_settings (widget), "gtk-font-rendering", manual,
                  "gtk-hint-font-metrics", TRUE, NULL);
}

static void
quo_window_class_init (QuoWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_window_dispose;
  widget_class->realize = quo_window_realize;
  widget_class->unmap = quo_window_unmap;
  GTK_WINDOW_CLASS (klass)->close_request = quo_window_close_request;
  quo_reveal_menu_buttons ();
  quo_guard_expanders ();
  g_type_ensure (QUO_TYPE_START_PAGE);
  g_type_ensure (QUO_TYPE_RUN_PAGE);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/window.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, stack);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, start_page);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, page);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, banner);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, banner_label);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, title_label);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow,
                                        subtitle_label);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, back_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, layout_switcher);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, sidebar_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, open_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, overflow_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, open_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, undo_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, redo_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, export_button);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, recent_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, export_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, drawing_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, experiment_menu);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, toast);
  gtk_widget_class_bind_template_child (widget_class, QuoWindow, toast_label);
  gtk_widget_class_bind_template_callback (widget_class, hide_toast);
  gtk_widget_class_bind_template_callback (widget_class, on_banner_response);
  gtk_widget_class_bind_template_callback (widget_class,
                                           quo_window_fill_recent);
}

/* The one button of a banner, which GTK draws but does not name. */
static void
name_close_button (GtkWidget *widget)
{
  if (GTK_IS_BUTTON (widget))
    quo_set_name (widget, _ ("Close the message"));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    name_close_button (child);
}

static void
quo_window_init (QuoWindow *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_name_controls (GTK_WIDGET (self));
  name_close_button (GTK_WIDGET (self->banner));
  name_close_button (self->toast);
  quo_restore_focus_after_menus (GTK_WINDOW (self));
}

static void
connect_all (QuoWindow *self)
{
  GtkDropTarget *drop
    = gtk_drop_target_new (GDK_TYPE_FILE_LIST, GDK_ACTION_COPY);

  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    {
      g_signal_connect_swapped (self->drafts[i], "notify::title",
                                G_CALLBACK (quo_window_update_title), self);
      g_signal_connect_swapped (self->drafts[i], "notify::can-undo",
                                G_CALLBACK (on_history), self);
      g_signal_connect_swapped (self->drafts[i], "notify::is-modified",
                                G_CALLBACK (quo_window_update_title), self);
    }
  g_signal_connect_swapped (self->document, "notify::run", G_CALLBACK (on_run),
                            self);
  g_signal_connect_swapped (self->document, "notify::is-running",
                            G_CALLBACK (on_running), self);
  g_signal_connect_swapped (self->document, "notify::file",
                            G_CALLBACK (on_file), self);
  g_signal_connect_swapped (self->document, "failed",
                            G_CALLBACK (quo_window_show_failure), self);
  g_signal_connect_swapped (self->settings, "changed::stop-at-violation",
                            G_CALLBACK (on_violation_setting), self);
  g_signal_connect_swapped (self->appearance, "notify::theme",
                            G_CALLBACK (on_theme), self);
  g_signal_connect_swapped (self->stack, "notify::visible-child",
                            G_CALLBACK (on_history), self);
  g_signal_connect_object (self->stack, "notify::visible-child",
                           G_CALLBACK (hide_toast), self, G_CONNECT_SWAPPED);
  g_signal_connect_swapped (self->page, "notice", G_CALLBACK (show_toast), self);
  g_signal_connect_swapped (self->document, "no-effect", G_CALLBACK (on_no_effect), self);
  g_signal_connect (drop, "drop", G_CALLBACK (on_drop), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (drop));
}

/**
 * quo_window_new:
 * @application: what it belongs to
 * @settings: what it remembers
 * @appearance: how it looks
 *
 * Returns: (transfer none): a window without a document
 */
GtkWidget *
quo_window_new (GtkApplication *application,
                GSettings *settings,
                QuoAppearance *appearance)
{
  QuoWindow *self
    = g_object_new (QUO_TYPE_WINDOW, "application", application, NULL);

  self->settings = g_object_ref (settings);
  self->appearance = g_object_ref (appearance);
  self->document = quo_document_new ();
  quo_labels_watch (self->document);
  self->drafts[QUO_DRAFT_SCENARIO] = g_object_ref (QUO_DRAFT (self->document));
  self->drafts[QUO_DRAFT_STRATEGY] = quo_draft_new (&quo_strategy_content);
  self->drafts[QUO_DRAFT_HISTORY] = quo_draft_new (&quo_typed_history_content);
  self->player = quo_player_new (self->document);
  on_violation_setting (self);
  gtk_window_set_default_size (GTK_WINDOW (self),
                               g_settings_get_int (settings, "window-width"),
                               g_settings_get_int (settings,
                                                   "window-height"));
  if (g_settings_get_boolean (settings, "window-maximized"))
    gtk_window_maximize (GTK_WINDOW (self));
  quo_windows_fit_window (GTK_WINDOW (self));

  quo_window_add_actions (self);
  quo_window_watch_panels (self);
  quo_window_set_up_header (self);
  quo_window_watch_files (self);
  quo_window_add_speech (self);
  quo_window_watch_places (self);
  quo_window_set_up_experiments (self);
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    {
      self->disk_banners[i] = quo_disk_banner_new (self->drafts[i]);
      gtk_box_insert_child_after (
        GTK_BOX (gtk_widget_get_parent (GTK_WIDGET (self->banner))),
        self->disk_banners[i], GTK_WIDGET (self->banner));
    }
  self->program_banner = quo_program_banner_new (self->document);
  gtk_widget_insert_after (self->program_banner,
                           gtk_widget_get_parent (GTK_WIDGET (self->banner)),
                           GTK_WIDGET (self->banner));
  connect_all (self);
  quo_window_keep_journal (self);
  quo_run_page_set_document (self->page, self->document, self->player, settings);
  on_theme (self);
  on_history (self);
  quo_window_fill_recent (self);
  return GTK_WIDGET (self);
}

/* Says where an export was written. @paths is not empty. */
void
quo_window_confirm_export (QuoWindow *self, const char *const *paths)
{
  guint n = g_strv_length ((char **) paths);
  g_autofree char *path = g_filename_display_name (paths[0]);
  g_autofree char *text
    = n == 1 ? g_strdup_printf (_ ("Exported to %s"), path)
             : g_strdup_printf (ngettext ("Exported %u file, starting with %s",
                                          "Exported %u files, starting with %s", n), n, path);

  show_toast (self, text);
  if (self->partial_text != NULL && quo_window_place (self) == QUO_PLACE_PAGE)
    quo_window_warn_of_export (self, self->partial_text);
}

/* Adds @warning to the confirmation of an export, which then has no timeout. */
void
quo_window_warn_of_export (QuoWindow *self, const char *warning)
{
  g_autofree char *text
    = g_strconcat (gtk_label_get_text (self->toast_label), " ⚠ ", warning, NULL);

  show_toast (self, text);
  g_clear_handle_id (&self->toast_timeout, g_source_remove);
}

/**
 * quo_window_show_error:
 * @message: what went wrong and where
 *
 * Shows it above the document, until a person closes it or something is opened.
 */
void
quo_window_show_error (QuoWindow *self, const char *message)
{
  g_return_if_fail (QUO_IS_WINDOW (self));

  gtk_label_set_text (self->banner_label, message);
  gtk_info_bar_set_revealed (self->banner, *message != '\0');
  hide_toast (self);
  if (*message != '\0')
    quo_say (GTK_WIDGET (self), message);
}

/**
 * quo_window_error:
 *
 * Returns: (transfer none) (nullable): the error that is shown
 */
const char *
quo_window_error (QuoWindow *self)
{
  g_return_val_if_fail (QUO_IS_WINDOW (self), NULL);
  return gtk_info_bar_get_revealed (self->banner) ? gtk_label_get_text (self->banner_label) : NULL;
}

/**
 * quo_window_show_start:
 *
 * Shows the start page. The open document stays open behind it.
 */
void
quo_window_show_start (QuoWindow *self)
{
  g_return_if_fail (QUO_IS_WINDOW (self));

  quo_player_pause (self->player);
  quo_start_page_load (self->start_page,
                       quo_appearance_theme (self->appearance));
  quo_window_go (self, QUO_PLACE_START);
  /* GTK 4.18 would give the first focus to the search field, which would take a pasted history. */
  if (!gtk_widget_get_visible (GTK_WIDGET (self)))
    quo_start_page_show_starters (self->start_page);
}

/**
 * quo_window_is_empty:
 *
 * Returns: whether a file can be opened in it without anything being lost
 */
gboolean
quo_window_is_empty (QuoWindow *self)
{
  g_return_val_if_fail (QUO_IS_WINDOW (self), FALSE);
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    if (quo_draft_content (self->drafts[i]) != NULL)
      return FALSE;
  return !quo_document_is_reading (self->document)
         && !quo_start_page_has_course_file (self->start_page)
         && quo_experiment_task_status (self->experiment)->state == QUO_EXPERIMENT_TASK_EMPTY;
}

/**
 * quo_window_has_changes:
 *
 * Returns: whether something is open in it that is not saved as it is
 */
gboolean
quo_window_has_changes (QuoWindow *self)
{
  g_return_val_if_fail (QUO_IS_WINDOW (self), FALSE);
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    if (quo_draft_is_modified (self->drafts[i])
        || quo_draft_unapplied_text (self->drafts[i]) != NULL)
      return TRUE;
  return FALSE;
}
