/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a screen reader is told when the time moves, when the window opens, and on request. */

#include "window/window-private.h"

#include "document/storyline.h"
#include "scene/words.h"
#include "widget/common/announce.h"
#include "canvas/clock-text.h"
#include "widget/common/names.h"
#include "window/window-handlers.h"

/* A screen reader has found a new window after this time. */
#define REFOCUS_MS 600

/* What happened last at the time shown, and when. */
static void
say_moment (QuoWindow *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoTime time = quo_document_time (self->document);
  g_autofree char *when = quo_clock_text_in (self->document, time);
  guint32 n
    = run != NULL && quo_run_trace (run) != NULL ? quo_trace_find (quo_run_trace (run), time) : 0;
  g_autoptr (GString) text = g_string_new (when);

  if (n > 0)
    {
      g_string_append (text, ", ");
      quo_describe_with_operation (run, n - 1, text);
    }
  quo_say (GTK_WIDGET (self), text->str);
}

/* Nothing is said during play, because speech is too slow. The story still speaks. */
static void
on_moment (QuoWindow *self)
{
  if (!quo_player_is_playing (self->player) && quo_document_run (self->document) != NULL
      && quo_run_page_shown_lesson (self->page) == NULL)
    say_moment (self);
}

/* Setting the focus again would select the text of a field, or commit it. */
static gboolean
repeat_focus (gpointer window)
{
  GtkWidget *focus = gtk_window_get_focus (window);
  gboolean has_text = GTK_IS_EDITABLE (focus) && *gtk_editable_get_text (GTK_EDITABLE (focus)) != '\0';
  gboolean is_repeatable
    = focus != NULL && !has_text && gtk_widget_get_native (focus) == window;

  g_object_steal_data (window, "quo-refocus");
  if (is_repeatable && gtk_window_is_active (window) && quo_reader_follows_focus ())
    quo_repeat_focus (window);
  return G_SOURCE_REMOVE;
}

static void
remove_source (gpointer id)
{
  g_source_remove (GPOINTER_TO_UINT (id));
}

/* GTK joins the accessibility bus when it is first idle, which a slow start postpones by seconds. */
static gboolean
await_reader (gpointer window)
{
  guint timeout = g_timeout_add_full (G_PRIORITY_LOW, REFOCUS_MS, repeat_focus, window, NULL);

  g_object_steal_data (window, "quo-refocus");
  g_object_set_data_full (window, "quo-refocus", GUINT_TO_POINTER (timeout), remove_source);
  return G_SOURCE_REMOVE;
}

/* GTK 4.8 reports no focus when a window becomes active, and later versions report it before a new
 * program answers on the accessibility bus. Orca then ignores the window until the focus moves. */
static void
on_active (GtkWindow *window)
{
  if (!gtk_window_is_active (window))
    return;

  guint idle = g_idle_add_full (G_PRIORITY_LOW, await_reader, window, NULL);

  g_object_set_data_full (G_OBJECT (window), "quo-refocus", GUINT_TO_POINTER (idle), remove_source);
}

/* Returns NULL if no diagram is shown. */
static char *
describe_diagram (QuoWindow *self)
{
  QuoLessonPlayer *lesson = quo_run_page_lesson (self->page);
  const QuoLessonState *state = quo_lesson_player_state (lesson);
  gboolean shows_beat = quo_window_place (self) == QUO_PLACE_PAGE && state->beat != NULL
                        && quo_lesson_player_task (lesson, state->beat)->check < 0;

  if (shows_beat)
    return quo_lesson_beat_describe (state->picture);

  g_autoptr (QuoScene) scene = quo_window_draw_in_use (self);

  return scene != NULL ? quo_scene_to_words (scene) : NULL;
}

void
quo_window_on_describe (GSimpleAction *action, GVariant *value, gpointer window)
{
  g_autofree char *text = describe_diagram (window);

  if (text != NULL)
    quo_say_on_request (window, text);
}

/**
 * quo_window_add_speech:
 * @self: with its document and its player
 *
 * From now on it says where the time stands, whenever that changes and when it pauses.
 */
void
quo_window_add_speech (QuoWindow *self)
{
  g_signal_connect_swapped (self->document, "notify::time", G_CALLBACK (on_moment), self);
  g_signal_connect_swapped (self->player, "notify::is-playing", G_CALLBACK (on_moment), self);
  g_signal_connect (self, "notify::is-active", G_CALLBACK (on_active), NULL);
}
