/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A starter becomes a GIF, with the pointer and the keyboard. */

#include "export/gif.h"

#include "choosers.h"

/* Returns the dialog, with the format GIF and its preview. */
static GtkWidget *
choose_gif (Fixture *fixture)
{
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "start",
                                            "two-phase-commit.quorate.json", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);

  GtkWidget *dialog = open_dialog (fixture, "Animation (GIF, SVG)");

  g_assert_true (shows (control (dialog, "format"), "Animated GIF"));
  wait_until (shows (dialog, "1920 × 1200 pixels; plays for"));
  g_assert_false (gtk_widget_get_visible (control (dialog, "transparent")));
  return dialog;
}

/* Accepts the suggested name in the test's folder, and returns its path. */
static char *
start_export (Fixture *fixture, GtkWidget *dialog)
{
  hands_click (control (dialog, "export_button"));

  char *path = prepare_chooser (fixture);

  g_assert_true (g_str_has_suffix (path, " – sequence.gif"));
  idle_set_skips_jobs (TRUE);
  accept_chooser ();
  return path;
}

static void
enter (GtkWidget *dialog, const char *id, const char *keys)
{
  hands_focus (dialog);
  hands_click (control (dialog, id));
  hands_press (dialog, "ctrl+a");
  hands_press (dialog, keys);
}

static guint
count_files (Fixture *fixture)
{
  g_autoptr (GDir) folder = g_dir_open (fixture->folder, 0, NULL);
  guint n = 0;

  while (g_dir_read_name (folder) != NULL)
    n++;
  return n;
}

static void
a_starter_becomes_a_gif (Fixture *fixture, gconstpointer data)
{
  GtkWidget *dialog = choose_gif (fixture);

  enter (dialog, "duration", "0");
  wait_until (shows (dialog, "The duration must be"));
  g_assert_false (gtk_widget_get_sensitive (control (dialog, "export_button")));
  enter (dialog, "duration", "1");
  wait_until (shows (dialog, "plays for 1 s"));

  g_autofree char *path = start_export (fixture, dialog);
  g_autofree char *bytes = NULL;
  gsize length = 0;

  wait_until (shows (fixture->window, "Exported to"));
  idle_set_skips_jobs (FALSE);
  g_assert_true (g_file_get_contents (path, &bytes, &length, NULL));
  g_assert_cmpuint (length, >, 10000);
  /* The signature is followed by 1920 and 1200, and the file ends with its trailer. */
  g_assert_cmpmem (bytes, 10, "GIF89a\x80\x07\xb0\x04", 10);
  g_assert_cmpint (bytes[length - 1], ==, ';');
}

static void
the_list_names_the_view_that_is_drawn (Fixture *fixture, gconstpointer data)
{
  GtkWidget *dialog = choose_gif (fixture);
  GtkDropDown *source = control (dialog, "source");

  g_assert_true (shows (GTK_WIDGET (source), "Sequence"));
  gtk_drop_down_set_selected (source, 0);
  wait_until (shows (dialog, "plays for"));
  wait_until_idle (fixture->window);
  g_assert_true (shows (GTK_WIDGET (source), "Figure"));
}

static void
an_item_keeps_the_last_format_of_its_kind (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][3] = {
    { "gif", "Image (PNG", "PNG, for" },
    { "pdf", "Image (PNG", "PDF, for" },
    { "animation", "Animation (GIF", "Animated SVG" },
  };

  open_paused (fixture, fixture->file);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_settings_set_string (quo_settings_get_default (), "export-format", cases[i][0]);

      GtkWidget *dialog = open_dialog (fixture, cases[i][1]);

      g_assert_true (shows (control (dialog, "format"), cases[i][2]));
      hands_click (hands_find (dialog, "Cancel"));
      wait_until (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);
    }
}

/* The bar can only advance, and the button only be pressed, while the main loop runs. */
static void
cancel_stops_it_and_leaves_no_file (Fixture *fixture, gconstpointer data)
{
  GtkWidget *dialog = choose_gif (fixture);
  GtkProgressBar *progress = control (dialog, "progress");
  guint n_files = count_files (fixture);

  enter (dialog, "duration", "3 0 0");
  wait_until (shows (dialog, "plays for 300 s"));
  g_free (start_export (fixture, dialog));
  wait_until (gtk_widget_get_mapped (GTK_WIDGET (progress))
              && gtk_progress_bar_get_fraction (progress) > 0);

  double before = gtk_progress_bar_get_fraction (progress);

  wait_until (gtk_progress_bar_get_fraction (progress) > before);
  g_assert_cmpuint (count_files (fixture), ==, n_files);
  hands_click (hands_find (dialog, "Cancel"));
  wait_until (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);
  idle_set_skips_jobs (FALSE);
  wait_while (quo_jobs_are_pending ());
  g_assert_cmpuint (count_files (fixture), ==, n_files);
  g_assert_false (shows (fixture->window, "Exported to"));
}

static void
a_build_without_giflib_says_so (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file
    = write_file (fixture, "raft.quorate.json",
                  "{ 'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '1s' }");

  open_paused (fixture, file);

  GtkWidget *dialog = open_dialog (fixture, "Animation (GIF, SVG)");

  wait_until (shows (dialog, "Install giflib"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-starter-becomes-a-gif", a_starter_becomes_a_gif, AS_USER },
    { "the-list-names-the-view-that-is-drawn", the_list_names_the_view_that_is_drawn, AS_USER },
    { "an-item-keeps-the-last-format-of-its-kind", an_item_keeps_the_last_format_of_its_kind,
      AS_USER },
    { "cancel-stops-it-and-leaves-no-file", cancel_stops_it_and_leaves_no_file, AS_USER },
  };
  static const Claim missing
    = { "a-build-without-giflib-says-so", a_build_without_giflib_says_so, AS_USER };

  if (!quo_gif_check_support (NULL))
    return run_journeys (argc, argv, "/ui/window/gif/", &missing, 1);
  return run_journeys (argc, argv, "/ui/window/gif/", claims, G_N_ELEMENTS (claims));
}
