/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The slide list of the export dialog, with the real pointer and keys. */

#include "choosers.h"

#include "document/kept-runs.h"
#include "window/export/slide-list.h"

/* Pictures are compared at this size, px. */
#define SMALL_WIDTH  320
#define SMALL_HEIGHT 180

/* Rows of the list of formats. */
enum
{
  FORMAT_PNG = 1,
  FORMAT_SVG
};

/* Raft's starter has seven steps. */
enum
{
  ELECTION,
  VICTORY,
  REPLICATION,
  WRITE,
  APPLY,
  READ,
  HEADLINE,
  N_STEPS
};

static GtkWidget *
open_slides (Fixture *fixture)
{
  GtkWidget *dialog = open_dialog (fixture, "Slides");

  hands_focus (dialog);
  wait_until (strstr (gtk_label_get_text (control (dialog, "note")), " slides; ") != NULL);
  hands_rest (dialog);
  return dialog;
}

static void
open_raft (Fixture *fixture)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "start", "raft.quorate.json", NULL);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  g_autoptr (GFile) file = write_file (fixture, "raft.quorate.json", text);

  open_paused (fixture, file);
}

static void
edit_value (Fixture *fixture, const char *path, const char *json)
{
  g_autoptr (QuoScenario) edited
    = quo_scenario_with_value_json (quo_document_scenario (fixture->document), path, json, NULL);

  quo_document_edit (fixture->document, edited, "Edit", TRUE);
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  wait_until_idle (fixture->window);
}

static GtkListBox *
list_of (GtkWidget *dialog)
{
  return GTK_LIST_BOX (find_widget (find_widget (dialog, QUO_TYPE_SLIDE_LIST), GTK_TYPE_LIST_BOX));
}

static GtkWidget *
row_of (GtkWidget *dialog, int nth)
{
  return GTK_WIDGET (gtk_list_box_get_row_at_index (list_of (dialog), nth));
}

static GtkWidget *
check_box_of (GtkWidget *dialog, int nth)
{
  return find_widget (row_of (dialog, nth), GTK_TYPE_CHECK_BUTTON);
}

/* The first label of a row is its number. */
static void
assert_numbers (GtkWidget *dialog, const char *expected)
{
  g_autoptr (GString) numbers = g_string_new (NULL);

  hands_rest (dialog);
  for (int i = 0; row_of (dialog, i) != NULL; i++)
    {
      const char *number
        = gtk_label_get_text (GTK_LABEL (find_widget (row_of (dialog, i), GTK_TYPE_LABEL)));

      g_string_append (numbers, *number != '\0' ? number : "-");
    }
  g_assert_cmpstr (numbers->str, ==, expected);
}

static void
type_text (GtkWidget *dialog, const char *text)
{
  g_autofree char *command = g_strdup_printf ("type --delay 0 '%s'", text);

  hands_send (dialog, command);
}

static void
begin_rewording (GtkWidget *dialog, int nth)
{
  hands_click (row_of (dialog, nth));
  hands_press (dialog, "Return");
  g_assert_true (gtk_widget_get_mapped (find_widget (row_of (dialog, nth), GTK_TYPE_ENTRY)));
}

static void
reword (GtkWidget *dialog, int nth, const char *text)
{
  begin_rewording (dialog, nth);
  hands_press (dialog, "BackSpace");
  if (*text != '\0')
    type_text (dialog, text);
  hands_press (dialog, "Return");
  hands_rest (dialog);
}

static void
close_dialog (Fixture *fixture, GtkWidget *dialog)
{
  gtk_window_close (GTK_WINDOW (dialog));
  hands_focus (fixture->window);
}

/* Writes the numbered files "s-01" and so on, which closes the dialog. */
static void
export_files (Fixture *fixture, GtkWidget *dialog, guint format)
{
  g_autofree char *path
    = g_build_filename (fixture->folder, format == FORMAT_PNG ? "s.png" : "s.svg", NULL);

  gtk_drop_down_set_selected (control (dialog, "format"), format);
  quo_export_dialog_save (QUO_EXPORT_DIALOG (dialog), path);
  wait_until (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);
  hands_focus (fixture->window);
}

/* Returns the number of the first exported SVG file with @text, or 0. */
static guint
find_exported (Fixture *fixture, const char *text)
{
  for (guint nth = 1;; nth++)
    {
      g_autofree char *path = g_strdup_printf ("%s/s-%02u.svg", fixture->folder, nth);
      g_autofree char *svg = NULL;

      if (!g_file_get_contents (path, &svg, NULL, NULL))
        return 0;
      if (strstr (svg, text) != NULL)
        return nth;
    }
}

static cairo_t *
begin_small_picture (double width, double height)
{
  cairo_surface_t *surface
    = cairo_image_surface_create (CAIRO_FORMAT_RGB24, SMALL_WIDTH, SMALL_HEIGHT);
  cairo_t *cr = cairo_create (surface);

  cairo_surface_destroy (surface);
  cairo_scale (cr, SMALL_WIDTH / width, SMALL_HEIGHT / height);
  return cr;
}

static GBytes *
end_small_picture (cairo_t *cr)
{
  cairo_surface_t *surface = cairo_get_target (cr);

  cairo_surface_flush (surface);

  GBytes *pixels = g_bytes_new (cairo_image_surface_get_data (surface),
                                (gsize) cairo_image_surface_get_stride (surface) * SMALL_HEIGHT);

  cairo_destroy (cr);
  return pixels;
}

static GBytes *
capture_preview (GtkWidget *dialog)
{
  GtkWidget *preview = control (dialog, "preview");
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  hands_rest (dialog);
  GTK_WIDGET_GET_CLASS (preview)->snapshot (preview, snapshot);

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (snapshot);
  graphene_rect_t box;

  gsk_render_node_get_bounds (node, &box);

  cairo_t *cr = begin_small_picture (box.size.width, box.size.height);

  cairo_translate (cr, -box.origin.x, -box.origin.y);
  gsk_render_node_draw (node, cr);
  return end_small_picture (cr);
}

/* Returns the number of the exported PNG file that is most like @picture. */
static guint
find_likeness (Fixture *fixture, GBytes *picture, guint n_files)
{
  const guint8 *wanted = g_bytes_get_data (picture, NULL);
  guint64 least = G_MAXUINT64;
  guint best = 0;

  for (guint nth = 1; nth <= n_files; nth++)
    {
      g_autofree char *path = g_strdup_printf ("%s/s-%02u.png", fixture->folder, nth);
      cairo_surface_t *file = cairo_image_surface_create_from_png (path);
      cairo_t *cr = begin_small_picture (1600, 900);
      guint64 difference = 0;

      g_assert_cmpint (cairo_surface_status (file), ==, CAIRO_STATUS_SUCCESS);
      cairo_set_source_surface (cr, file, 0, 0);
      cairo_paint (cr);
      cairo_surface_destroy (file);

      g_autoptr (GBytes) small = end_small_picture (cr);
      const guint8 *pixels = g_bytes_get_data (small, NULL);

      for (gsize i = 0; i < g_bytes_get_size (small); i++)
        difference += (guint64) ABS (pixels[i] - wanted[i]);
      best = difference < least ? nth : best;
      least = MIN (least, difference);
    }
  return best;
}

static void
a_row_shows_its_slide (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) previews = g_ptr_array_new_with_free_func ((GDestroyNotify) g_bytes_unref);

  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  assert_numbers (dialog, "1234567");
  hands_click (check_box_of (dialog, VICTORY));
  assert_numbers (dialog, "1-23456");
  hands_click (row_of (dialog, ELECTION));
  for (int row = 0; row < N_STEPS; row++)
    {
      g_assert_cmpint (shows (dialog, "This step has no slide."), ==, row == VICTORY);
      if (row != VICTORY)
        g_ptr_array_add (previews, capture_preview (dialog));
      if (row < HEADLINE)
        hands_press (dialog, "Down");
    }
  export_files (fixture, dialog, FORMAT_PNG);
  for (guint i = 0; i < previews->len; i++)
    g_assert_cmpuint (find_likeness (fixture, previews->pdata[i], previews->len), ==, i + 1);
}

static void
on_pasted (GObject *clipboard, GAsyncResult *result, gpointer ret_texture)
{
  *(GdkTexture **) ret_texture
    = gdk_clipboard_read_texture_finish (GDK_CLIPBOARD (clipboard), result, NULL);
}

static void
the_selected_slide_is_copied (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GdkTexture) pasted = NULL;

  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  hands_click (row_of (dialog, VICTORY));
  hands_click (control (dialog, "copy_button"));
  wait_until (shows (dialog, "Image copied"));
  gdk_clipboard_read_texture_async (gtk_widget_get_clipboard (dialog), NULL, on_pasted, &pasted);
  wait_until (pasted != NULL);
  export_files (fixture, dialog, FORMAT_PNG);

  g_autoptr (GskRenderNode) node
    = gsk_texture_node_new (pasted, &GRAPHENE_RECT_INIT (0, 0, SMALL_WIDTH, SMALL_HEIGHT));
  cairo_t *cr = begin_small_picture (SMALL_WIDTH, SMALL_HEIGHT);

  gsk_render_node_draw (node, cr);

  g_autoptr (GBytes) picture = end_small_picture (cr);

  g_assert_cmpuint (find_likeness (fixture, picture, N_STEPS), ==, VICTORY + 1);
}

static void
a_time_range_renumbers_the_steps (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  hands_click (hands_find (dialog, "Verdict"));
  assert_numbers (dialog, "123456-");
  hands_click (hands_find (dialog, "Narration"));
  hands_click (control (dialog, "from"));
  type_text (dialog, "290ms");
  assert_numbers (dialog, "--1234-");
  close_dialog (fixture, dialog);
}

static void
changes_reach_the_file_and_the_export (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  reword (dialog, VICTORY, "Hurrah");
  reword (dialog, HEADLINE, "Finis");
  hands_click (check_box_of (dialog, WRITE));
  close_dialog (fixture, dialog);

  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);

  g_assert_cmpuint (quo_kept_runs_n (runs), ==, 1);
  hands_press (fixture->window, "ctrl+s");

  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "raft.quorate.json", NULL);

  open_paused (fixture, fixture->file);
  open_paused (fixture, file);
  dialog = open_slides (fixture);
  assert_numbers (dialog, "123-456");
  g_assert_true (shows (row_of (dialog, VICTORY), "Your caption"));
  g_assert_false (shows (row_of (dialog, ELECTION), "Your caption"));
  export_files (fixture, dialog, FORMAT_SVG);
  g_assert_cmpuint (find_exported (fixture, "A starts an election"), ==, 1);
  g_assert_cmpuint (find_exported (fixture, ">Hurrah<"), ==, 2);
  g_assert_cmpuint (find_exported (fixture, "knows that a majority"), ==, 0);
  g_assert_cmpuint (find_exported (fixture, ">Finis<"), ==, 6);
}

static void
rewording_is_applied_or_abandoned (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  /* A double click begins it, and Escape abandons it. */
  hands_hover (row_of (dialog, READ));
  hands_send (dialog, "click --repeat 2 --delay 20 1");
  type_text (dialog, "Never");
  g_assert_true (gtk_widget_get_mapped (find_widget (row_of (dialog, READ), GTK_TYPE_ENTRY)));
  hands_press (dialog, "Escape");
  g_assert_true (shows (row_of (dialog, READ), "alice reads"));
  g_assert_false (quo_draft_is_modified (QUO_DRAFT (fixture->document)));

  /* Enter applies a text, and an empty one restores the sentence. */
  reword (dialog, READ, "Mine");
  g_assert_true (shows (row_of (dialog, READ), "Mine"));
  reword (dialog, READ, "");
  g_assert_true (shows (row_of (dialog, READ), "alice reads"));

  /* A click elsewhere applies the text too, and has its own effect as well. */
  begin_rewording (dialog, READ);
  type_text (dialog, "Kept");
  hands_click (check_box_of (dialog, ELECTION));
  assert_numbers (dialog, "-123456");
  g_assert_true (shows (row_of (dialog, READ), "Kept"));

  /* So does closing the dialog. */
  begin_rewording (dialog, WRITE);
  type_text (dialog, "Last");
  close_dialog (fixture, dialog);
  g_assert_cmpuint (quo_scenario_n_story (quo_document_scenario (fixture->document)), ==, 2);
}

static void
typing_on_a_row_rewords_it (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  hands_click (row_of (dialog, VICTORY));
  hands_press (dialog, "ctrl+b");
  g_assert_false (gtk_widget_get_mapped (find_widget (row_of (dialog, VICTORY), GTK_TYPE_ENTRY)));
  type_text (dialog, "Two votes suffice.");
  hands_press (dialog, "Return");
  close_dialog (fixture, dialog);
  g_assert_cmpstr (quo_scenario_story (quo_document_scenario (fixture->document), 0)->text, ==,
                   "Two votes suffice.");
}

/* Accepts the name that the file chooser suggests, which must be @expected. */
static void
check_suggested_name (Fixture *fixture, const char *expected)
{
  hands_click (control (open_slides (fixture), "export_button"));

  g_autofree char *path = prepare_chooser (fixture);
  g_autofree char *name = g_path_get_basename (path);

  g_assert_cmpstr (name, ==, expected);
  accept_chooser ();
  wait_until (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);
}

static void
the_deck_has_the_title_or_the_stem_of_its_file (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);
  edit_value (fixture, "/title", "\"Lecture 1.2\"");
  check_suggested_name (fixture, "Lecture 1.2.pdf");
  edit_value (fixture, "/title", "\"\"");
  check_suggested_name (fixture, "raft.pdf");
}

static void
each_change_is_undone_and_redone (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);
  edit_value (fixture, "/title", "\"Earlier\"");

  GtkWidget *dialog = open_slides (fixture);
  GtkWidget *undo = find_button (dialog, "Undo"), *redo = find_button (dialog, "Redo");

  g_assert_false (gtk_widget_get_sensitive (undo));
  reword (dialog, ELECTION, "First");
  hands_press (dialog, "Tab");
  hands_press (dialog, "space");
  assert_numbers (dialog, "-123456");
  hands_click (undo);
  assert_numbers (dialog, "1234567");
  g_assert_true (shows (row_of (dialog, ELECTION), "First"));
  for (guint i = 0; i < 2; i++)
    hands_press (dialog, "ctrl+z");
  hands_rest (dialog);
  g_assert_true (shows (row_of (dialog, ELECTION), "A starts an election"));
  g_assert_cmpstr (quo_scenario_title (quo_document_scenario (fixture->document)), ==, "Earlier");
  hands_click (redo);
  hands_press (dialog, "ctrl+shift+z");
  assert_numbers (dialog, "-123456");
  g_assert_true (shows (row_of (dialog, ELECTION), "First"));
  g_assert_false (gtk_widget_get_sensitive (redo));
  close_dialog (fixture, dialog);
}

static void
an_outdated_caption_is_kept_or_removed (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);

  reword (dialog, VICTORY, "Stays 1s");
  reword (dialog, READ, "Goes 1s");
  close_dialog (fixture, dialog);
  edit_value (fixture, "/network/latency", "\"18ms\"");
  dialog = open_slides (fixture);
  g_assert_true (gtk_list_box_row_is_selected (GTK_LIST_BOX_ROW (row_of (dialog, VICTORY))));
  g_assert_true (shows (row_of (dialog, VICTORY), "A becomes leader"));
  g_assert_true (shows (row_of (dialog, VICTORY), "“Stays 1s”"));
  hands_click (find_button (row_of (dialog, VICTORY), "Keep"));
  hands_rest (dialog);
  hands_click (find_button (row_of (dialog, READ), "Remove"));
  hands_rest (dialog);
  g_assert_false (shows (dialog, "another run"));
  export_files (fixture, dialog, FORMAT_SVG);
  g_assert_cmpuint (find_exported (fixture, ">Stays 1s<"), ==, VICTORY + 1);
  g_assert_cmpuint (find_exported (fixture, "Goes"), ==, 0);
}

/* The outdated conclusion is the last of many rows. */
static void
the_first_outdated_caption_is_in_sight (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) script = g_string_new ("[");
  graphene_rect_t box;

  open_raft (fixture);
  edit_value (fixture, "/until", "\"3s\"");
  for (guint i = 0; i < 10; i++)
    g_string_append_printf (script,
                            "%s{'at': '%ums', 'do': 'write', 'client': 'alice', 'value': %u}",
                            i > 0 ? ", " : "", 500 + 200 * i, i);
  edit_value (fixture, "/script", g_strdelimit (g_string_append (script, "]")->str, "'", '"'));
  edit_value (fixture, "/conclusion", "\"Finis after 3 s\"");
  edit_value (fixture, "/network/latency", "\"18ms\"");

  GtkWidget *dialog = open_slides (fixture), *list = find_widget (dialog, QUO_TYPE_SLIDE_LIST);

  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (list_of (dialog))), >,
                   gtk_widget_get_height (list));
  g_assert_true (gtk_widget_compute_bounds (find_button (list, "Keep"), list, &box));
  g_assert_cmpfloat (box.origin.y + box.size.height, <=, gtk_widget_get_height (list));
  close_dialog (fixture, dialog);
}

static void
a_lesson_is_read_only (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = quo_bundled_file ("course/quorums");

  open_paused (fixture, file);
  do_action (fixture, "win.export-slides");
  wait_while (find_window (QUO_TYPE_EXPORT_DIALOG) == NULL);

  GtkWidget *dialog = find_window (QUO_TYPE_EXPORT_DIALOG);

  hands_focus (dialog);
  assert_numbers (dialog, "123456789");
  g_assert_true (shows (row_of (dialog, 0), "Five replicas store"));
  hands_click (row_of (dialog, 1));
  hands_press (dialog, "Return");
  g_assert_false (gtk_widget_get_mapped (find_widget (row_of (dialog, 1), GTK_TYPE_ENTRY)));
  g_assert_false (gtk_widget_get_mapped (check_box_of (dialog, 1)));
  g_assert_null (find_button (dialog, "Undo"));
  close_dialog (fixture, dialog);
}

static void
the_dialog_fits_its_window (Fixture *fixture, gconstpointer data)
{
  static const int sizes[][2] = { { 1366, 768 }, { 1024, 600 } };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  open_raft (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      gtk_window_set_default_size (GTK_WINDOW (window), sizes[i][0], sizes[i][1]);
      wait_until (ABS (gtk_widget_get_width (window) - sizes[i][0]) <= 20);

      GtkWidget *dialog = open_slides (fixture);

      g_assert_cmpint (gtk_widget_get_width (dialog), <=, sizes[i][0]);
      g_assert_cmpint (gtk_widget_get_height (dialog), <=, sizes[i][1]);
      close_dialog (fixture, dialog);
    }
}

static void
an_export_under_way_offers_cancel (Fixture *fixture, gconstpointer data)
{
  open_raft (fixture);

  GtkWidget *dialog = open_slides (fixture);
  GtkButton *button = control (dialog, "close_button");
  g_autofree char *path = g_build_filename (fixture->folder, "missing", "deck.pdf", NULL);

  g_assert_cmpstr (gtk_button_get_label (button), ==, "_Close");
  quo_export_dialog_save (QUO_EXPORT_DIALOG (dialog), path);
  g_assert_cmpstr (gtk_button_get_label (button), ==, "_Cancel");
  wait_until (gtk_widget_get_sensitive (control (dialog, "export_button")));
  g_assert_cmpstr (gtk_button_get_label (button), ==, "_Close");
  close_dialog (fixture, dialog);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-row-shows-its-slide", a_row_shows_its_slide, AS_USER },
    { "the-selected-slide-is-copied", the_selected_slide_is_copied, AS_USER },
    { "a-time-range-renumbers-the-steps", a_time_range_renumbers_the_steps, AS_USER },
    { "changes-reach-the-file-and-the-export", changes_reach_the_file_and_the_export, AS_USER },
    { "rewording-is-applied-or-abandoned", rewording_is_applied_or_abandoned, AS_USER },
    { "typing-on-a-row-rewords-it", typing_on_a_row_rewords_it, AS_USER },
    { "the-deck-has-the-title-or-the-stem-of-its-file",
      the_deck_has_the_title_or_the_stem_of_its_file, AS_USER },
    { "each-change-is-undone-and-redone", each_change_is_undone_and_redone, AS_USER },
    { "an-outdated-caption-is-kept-or-removed", an_outdated_caption_is_kept_or_removed, AS_USER },
    { "the-first-outdated-caption-is-in-sight", the_first_outdated_caption_is_in_sight, AS_USER },
    { "a-lesson-is-read-only", a_lesson_is_read_only, AS_USER },
    { "an-export-under-way-offers-cancel", an_export_under_way_offers_cancel, AS_USER },
    { "the-dialog-fits-its-window", the_dialog_fits_its_window, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/slide-list/", claims, G_N_ELEMENTS (claims));
}
