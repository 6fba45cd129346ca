/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The way through one starter: watch, change by pointer and keyboard, export, save and reopen. */

#include "window/export/export-dialog.h"

#include "experiment-steps.h"

#define EXPERIMENTS_MAX 6

typedef struct
{
  void (*perform) (Fixture *fixture, InputDevice device);
  const char *verdict; /* a part of the verdict bar */
  const char *drawn;   /* a pattern for the texts of the main diagram, each followed by "|" */
  gboolean continues;  /* it builds on the previous experiment */
  const char *offer;   /* a part of the suggestion for it; NULL if it is not in the chain */
  const char *ending;  /* a part of the contrast, or NULL */
} StarterExperiment;

typedef struct
{
  const char *card;
  const char *view;
  const char *companion;
  const char *first; /* in the diagram */
  const char *last;
  StarterExperiment experiments[EXPERIMENTS_MAX + 1]; /* the chain comes first */
} Journey;

/* Accepts the defaults of Ctrl+E. */
static inline GBytes *
export_default (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, name, NULL);
  g_autoptr (GtkWidget) dialog = NULL;

  hands_press (fixture->window, "ctrl+e");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && gtk_widget_get_visible (l->data))
      g_set_object (&dialog, l->data);
  g_assert_nonnull (dialog);
  quo_export_dialog_save (QUO_EXPORT_DIALOG (dialog), g_file_peek_path (file));
  wait_while (gtk_widget_get_visible (dialog));
  hands_rest (fixture->window);
  return g_file_load_bytes (file, NULL, NULL, NULL);
}

static inline gboolean
has_text (GBytes *svg, const char *text)
{
  return g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg), text) != NULL;
}

static inline void
check_exports (Fixture *fixture, const Journey *journey)
{
  GdkClipboard *clipboard = gtk_widget_get_clipboard (GTK_WIDGET (fixture->window));
  g_autoptr (GBytes) svg = export_default (fixture, "main.svg");
  g_autoptr (GBytes) png = export_default (fixture, "main.png");
  g_autoptr (GdkTexture) texture = gdk_texture_new_from_bytes (png, NULL);
  g_autofree char *title
    = g_strdup_printf (">%s</text>",
                       quo_scenario_title (quo_document_scenario (fixture->document)));

  g_assert_true (has_text (svg, title));
  g_assert_true (has_text (svg, journey->first));
  g_assert_true (has_text (svg, journey->last));
  g_assert_false (has_text (svg, "class=\"playhead"));
  g_assert_cmpint (gdk_texture_get_width (texture), >, 600);
  gdk_clipboard_set_text (clipboard, "");
  do_action (fixture, "win.copy-picture");
  wait_until (
    gdk_content_formats_contain_mime_type (gdk_clipboard_get_formats (clipboard), "image/png"));
}

static inline void
save_and_reopen (Fixture *fixture)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "mine.quorate.json", NULL);
  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);

  quo_window_save_chosen (fixture->window, file, intent);
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  quo_document_wait (fixture->document);
  g_assert_true (quo_window_open (fixture->window, file));
  pause_at_end (fixture);
}

static inline gboolean
shows_outcome (Fixture *fixture, const StarterExperiment *experiment)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)));
  g_autoptr (GString) texts = g_string_new ("|");

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      g_string_append_printf (texts, "%s|", quo_scene_get_text (scene, i));
  g_test_message ("%s", quo_run_answer (quo_document_run (fixture->document))->headline);
  g_test_message ("%s", texts->str);
  return shows (fixture->window, experiment->verdict)
         && g_regex_match_simple (experiment->drawn, texts->str, 0, 0);
}

static inline void
check_outcome (Fixture *fixture, const StarterExperiment *experiment)
{
  pause_at_end (fixture);
  g_assert_true (shows_outcome (fixture, experiment));
}

static inline void
undo_all (Fixture *fixture)
{
  quo_document_select (fixture->document, 0);
  while (quo_document_undo_name (fixture->document) != NULL)
    do_action (fixture, "win.undo");
  pause_at_end (fixture);
  g_assert_true (shows (fixture->window, "Try this:"));
}

/* Checks the ending of @done, and that the next experiment or the lesson is offered. The keyboard
 * moves an action in several edits, so the last of them need not change the outcome. */
static inline void
check_chain (Fixture *fixture, const StarterExperiment *done, InputDevice device)
{
  GtkWidget *bar = verdict_bar (fixture);
  const QuoRunChange *change = quo_edit_review_ending (quo_run_page_review (fixture->window->page));

  g_test_message ("%s", read_sentence (fixture));
  g_assert_true (change->contrast == NULL || shows_sentences (bar, change->contrast));
  g_assert_true (device == KEYBOARD || !shows (bar, "The outcome is the same."));
  g_assert_true (done->ending == NULL || shows (bar, done->ending));
  g_assert_true (device == KEYBOARD || done->ending != NULL || shows (bar, "Before:"));
  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (sentence_label (fixture))));
  if (done->offer == NULL)
    {
      g_assert_false (shows (bar, "Try this:"));
      return;
    }
  g_assert_true (shows (bar, done[1].offer != NULL ? done[1].offer : "Open Lesson"));
  g_assert_true (shows (bar, "Try this:") == (done[1].offer != NULL));
  g_assert_true (shows (bar, "Undo your edit") == (done[1].offer != NULL && !done[1].continues));
}

static inline void
perform_experiments (Fixture *fixture, const Journey *journey, InputDevice device)
{
  for (const StarterExperiment *each = journey->experiments; each->perform != NULL; each++)
    {
      g_test_message ("By %s: %s", device == POINTER ? "pointer" : "keyboard", each->verdict);
      if (!each->continues)
        undo_all (fixture);
      g_assert_false (shows_outcome (fixture, each));
      g_assert_true (each->offer == NULL || shows (fixture->window, each->offer));
      each->perform (fixture, device);
      check_outcome (fixture, each);
      check_chain (fixture, each, device);
    }
}

/* Returns the last experiment of the chain. */
static inline const StarterExperiment *
show_chain (Fixture *fixture, const Journey *journey)
{
  const StarterExperiment *each = journey->experiments;

  for (; each->offer != NULL; each++)
    {
      g_test_message ("By Show Me: %s", each->verdict);
      hands_click (hands_find (fixture->window, "Show Me"));
      check_outcome (fixture, each);
      check_chain (fixture, each, POINTER);
    }
  return each - 1;
}

static inline void
follow_journey (Fixture *fixture, const Journey *journey)
{
  g_signal_connect (fixture->document, "playback", G_CALLBACK (record_playback), NULL);
  open_card (fixture, journey->card);
  assert_views (fixture, journey->view, journey->companion);

  int height = gtk_widget_get_height (verdict_bar (fixture));

  watch (fixture);
  perform_experiments (fixture, journey, POINTER);
  perform_experiments (fixture, journey, KEYBOARD);
  undo_all (fixture);
  check_exports (fixture, journey);

  const StarterExperiment *last = show_chain (fixture, journey);

  /* The bar never shrinks, so it has not grown in between either. */
  g_assert_cmpint (gtk_widget_get_height (verdict_bar (fixture)), ==, height);
  do_action (fixture, "win.undo");
  pause_at_end (fixture);
  g_assert_true (shows (fixture->window, last->offer));
  do_action (fixture, "win.redo");
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpint (quo_document_time (fixture->document), ==, quo_document_end (fixture->document));
  save_and_reopen (fixture);
  assert_views (fixture, journey->view, journey->companion);
  check_outcome (fixture, last);
  g_assert_false (shows (fixture->window, "Try this:"));
}
