/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/start-page.h"

#include "scenario/search.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"
#include "window/start/card-list.h"
#include "window/start/course-page.h"
#include "window/start/course.h"
#include "window/start/gallery-search.h"
#include "window/start/gallery-sections.h"
#include "window/start/recent-list.h"
#include "window/start/start-widgets.h"
#include "window/start/starters-page.h"
#include "window/start/tab-stop.h"

#include <glib/gi18n-lib.h>

#define RESULTS_MAX 40

static const struct
{
  const char *icon;
  const char *action;
} page_buttons[QUO_N_SEARCH_PAGES] = {
  [QUO_SEARCH_PAGE_COSTS] = { "view-list-symbolic", "win.spectrum" },
  [QUO_SEARCH_PAGE_CHOICE] = { "dialog-question-symbolic", "win.guide" },
};

struct _QuoStartPage
{
  GtkBox parent_instance;

  /* All of these are NULL until the page is first shown. */
  QuoGallery *gallery;
  GtkWidget *search_entry;
  GtkListBox *index;
  GtkListBoxRow *row; /* selected while nothing is searched for */
  GtkWidget *recent;
  QuoStartersPage *starters;
  QuoCoursePage *course;
  QuoCardList *cards;
};

G_DEFINE_FINAL_TYPE (QuoStartPage, quo_start_page, GTK_TYPE_BOX)

/* NULL for a section of the gallery, and for a bundled course that cannot be read. */
static QuoOpenCourse *
course_of (GtkListBoxRow *row)
{
  return g_object_get_data (G_OBJECT (row), "quo-course");
}

/* The index has Start first, then the courses, and then the categories. */
static gboolean
is_start_row (GtkListBoxRow *row)
{
  return gtk_list_box_row_get_index (row) == 0;
}

static gboolean
is_category_row (GtkListBoxRow *row)
{
  return row != NULL && g_object_get_data (G_OBJECT (row), "quo-is-category") != NULL;
}

static gboolean
is_course_row (GtkListBoxRow *row)
{
  return row != NULL && !is_start_row (row) && !is_category_row (row);
}

static const char *
query_of (QuoStartPage *self)
{
  return gtk_editable_get_text (GTK_EDITABLE (self->search_entry));
}

static void
show_part (QuoStartPage *self, gpointer shown)
{
  gpointer parts[] = { self->starters, self->course, self->cards };
  gpointer focused = quo_child_with_focus (GTK_WIDGET (self));

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      /* GTK 4.8 never frees a widget that has the focus while it is hidden and then removed. */
      if (parts[i] == focused && focused != shown)
        gtk_widget_grab_focus (self->search_entry);
      gtk_widget_set_visible (parts[i], parts[i] == shown);
    }
  quo_card_list_stop (self->cards);
}

static void
show_category (QuoStartPage *self, QuoGalleryCategory category)
{
  const QuoGallerySection *section = NULL;

  show_part (self, self->cards);
  quo_card_list_begin (self->cards, quo_gallery_category_title (category), "");
  for (guint i = 0; (section = quo_gallery_section (i)) != NULL; i++)
    if (section->category == category)
      {
        g_autoptr (GPtrArray) items = quo_gallery_section_items (section, self->gallery);

        quo_card_list_add (self->cards, section, items);
      }
}

static void
on_row_selected (QuoStartPage *self, GtkListBoxRow *row)
{
  if (row == NULL)
    return;
  self->row = row;
  if (*query_of (self) != '\0')
    gtk_editable_set_text (GTK_EDITABLE (self->search_entry), "");
  if (is_category_row (row))
    show_category (self, (QuoGalleryCategory) quo_get_index (row));
  else if (is_start_row (row))
    show_part (self, self->starters);
  else
    {
      show_part (self, self->course);
      quo_course_page_show (self->course, course_of (row), self->gallery);
    }
}

/* Returns the full matches. If there are none, and no page matches, returns the partial ones. */
static GPtrArray *
search (QuoStartPage *self, gboolean *ret_is_partial)
{
  g_autoptr (GPtrArray) items = quo_gallery_search (self->gallery, query_of (self), FALSE);

  *ret_is_partial = items->len == 0 && quo_gallery_find_best_page (NULL, query_of (self)) < 0;
  return *ret_is_partial ? quo_gallery_search (self->gallery, query_of (self), TRUE)
                         : g_steal_pointer (&items);
}

static void
add_pages (QuoStartPage *self)
{
  for (guint i = 0; i < QUO_N_SEARCH_PAGES; i++)
    if (quo_search_score_page (&quo_search_pages[i], query_of (self)) > 0)
      {
        const char *title = _ (quo_search_pages[i].title);

        quo_card_list_add_tool (self->cards, quo_start_tool_new (page_buttons[i].icon, title,
                                                                 _ (quo_search_pages[i].summary),
                                                                 page_buttons[i].action));
        quo_say (GTK_WIDGET (self), title);
      }
}

static char *
describe_results (guint n_found, gboolean is_partial)
{
  if (n_found == 0)
    return g_strdup (is_partial ? _ ("No scenarios match your search.") : "");
  if (is_partial)
    return g_strdup (_ ("No scenario matches all of these words. These match some of them."));
  if (n_found > RESULTS_MAX)
    return g_strdup_printf (ngettext ("The best %u of %u match", "The best %u of %u matches",
                                      n_found),
                            RESULTS_MAX, n_found);
  return g_strdup_printf (ngettext ("%u match", "%u matches, best first", n_found), n_found);
}

static void
on_search_changed (QuoStartPage *self)
{
  if (*query_of (self) == '\0')
    {
      gtk_list_box_select_row (self->index, self->row);
      return;
    }

  gboolean is_partial = FALSE;
  g_autoptr (GPtrArray) items = search (self, &is_partial);
  g_autofree char *description = describe_results (items->len, is_partial);

  g_ptr_array_set_size (items, (int) MIN (items->len, RESULTS_MAX));
  gtk_list_box_unselect_all (self->index);
  show_part (self, self->cards);
  quo_card_list_begin (self->cards, _ ("Search results"), description);
  quo_card_list_add (self->cards, NULL, items);
  add_pages (self);
  if (*description != '\0')
    quo_say (GTK_WIDGET (self), description);
}

/* Return opens the best match. */
static void
on_search_activated (QuoStartPage *self)
{
  gboolean is_partial = FALSE;
  g_autoptr (GPtrArray) items = search (self, &is_partial);
  const QuoGalleryItem *best = items->len > 0 ? items->pdata[0] : NULL;
  g_autofree char *uri = best != NULL ? g_file_get_uri (best->file) : NULL;
  int page = is_partial ? -1 : quo_gallery_find_best_page (best, query_of (self));

  if (page >= 0)
    gtk_widget_activate_action (GTK_WIDGET (self), page_buttons[page].action, NULL);
  else if (best != NULL && best->is_starter)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.open-starter", "s", best->name);
  else if (best != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.open-uri", "s", uri);
}

static void
on_search_stopped (GtkEditable *entry)
{
  gtk_editable_set_text (entry, "");
}

/* @position is -1 for the end. */
static GtkListBoxRow *
add_row (QuoStartPage *self, const char *title, int position)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL);

  quo_box_add (box, quo_start_line_new (title, NULL));
  quo_box_add (box, quo_label_new ("", "start-detail"));
  quo_set_name (row, title);
  gtk_list_box_insert (self->index, row, position);
  return GTK_LIST_BOX_ROW (row);
}

/* Keeps @course, which may be NULL, in @row, and shows how many of its lessons are completed. */
static void
set_course (GtkListBoxRow *row, QuoOpenCourse *course)
{
  GtkWidget *box = gtk_list_box_row_get_child (row);
  guint n_completed = 0;

  if (course == NULL)
    return;
  for (guint i = 0; i < quo_course_n_entries (course->course); i++)
    {
      g_autofree char *key = quo_open_course_key (course, i);

      n_completed += quo_lesson_is_completed (quo_settings_get_default (), key) ? 1 : 0;
    }

  /* TRANSLATORS: completed lessons: "9 of 34" */
  g_autofree char *count
    = g_strdup_printf (_ ("%u of %u"), n_completed, quo_course_n_entries (course->course));

  gtk_label_set_text (GTK_LABEL (gtk_widget_get_last_child (box)), count);
  g_object_set_data_full (G_OBJECT (row), "quo-course", quo_open_course_ref (course),
                          (GDestroyNotify) quo_open_course_unref);
}

/* Returns NULL after the last course. */
static GtkListBoxRow *
course_row (QuoStartPage *self, int nth)
{
  GtkListBoxRow *row
    = self->index != NULL ? gtk_list_box_get_row_at_index (self->index, 1 + nth) : NULL;

  return is_course_row (row) ? row : NULL;
}

static void
update_header (GtkListBoxRow *row, GtkListBoxRow *before, gpointer user_data)
{
  gboolean is_first = is_category_row (row) && !is_category_row (before);

  gtk_list_box_row_set_header (row,
                               is_first ? quo_label_new (_ ("Scenarios"), "start-caption") : NULL);
}

/* Returns the number of scenarios. */
static guint
fill_index (QuoStartPage *self)
{
  guint n_scenarios = 0;

  add_row (self, C_ ("start page", "Start"), -1);
  set_course (add_row (self, _ ("Course"), -1), quo_open_course_get_bundled (NULL));
  for (guint i = 0; i < QUO_GALLERY_N_CATEGORIES; i++)
    {
      GtkListBoxRow *row = add_row (self, quo_gallery_category_title (i), -1);

      g_object_set_data (G_OBJECT (row), "quo-is-category", GINT_TO_POINTER (TRUE));
      quo_set_index (row, i);
    }
  for (guint i = 0; i < self->gallery->len; i++)
    {
      const QuoGalleryItem *item = self->gallery->pdata[i];

      n_scenarios += item->protocol != NULL && !item->is_starter ? 1 : 0;
    }
  gtk_list_box_set_header_func (self->index, update_header, NULL, NULL);
  return n_scenarios;
}

/* Typing anywhere in the window starts a search, while the page is shown. */
static void
capture_keys (GtkWidget *entry)
{
  gtk_search_entry_set_key_capture_widget (GTK_SEARCH_ENTRY (entry),
                                           gtk_widget_get_mapped (entry)
                                             ? GTK_WIDGET (gtk_widget_get_root (entry))
                                             : NULL);
}

/* Gives the focus to the search field. */
void
quo_start_page_search (QuoStartPage *self)
{
  if (self->search_entry != NULL)
    gtk_widget_grab_focus (self->search_entry);
}

static void
build (QuoStartPage *self)
{
  g_autofree char *folder = quo_gallery_folder ();
  GtkWidget *sidebar = quo_box_add (GTK_WIDGET (self),
                                    quo_start_box_new (GTK_ORIENTATION_VERTICAL, 0, "start-index"));

  self->gallery = quo_gallery_new (folder);
  self->search_entry = quo_box_add (sidebar, gtk_search_entry_new ());
  self->index = GTK_LIST_BOX (gtk_list_box_new ());
  self->starters = g_object_new (QUO_TYPE_STARTERS_PAGE, NULL);
  self->course = g_object_new (QUO_TYPE_COURSE_PAGE, NULL);
  self->cards = g_object_new (QUO_TYPE_CARD_LIST, NULL);

  GtkWidget *lists = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  quo_box_add (lists, quo_tab_stop_new (GTK_WIDGET (self->index), self->index));
  self->recent = quo_box_add (lists, quo_start_box_new (GTK_ORIENTATION_VERTICAL, 0, "recent"));
  quo_box_add (sidebar, quo_start_scroller_new (lists));
  gtk_widget_set_hexpand (sidebar, FALSE);
  quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->starters));
  quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->course));
  quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->cards));

  guint n_scenarios = fill_index (self);
  g_autofree char *prompt
    = g_strdup_printf (ngettext ("Search %u scenario", "Search %u scenarios", n_scenarios),
                       n_scenarios);

  g_object_set (self->search_entry, "placeholder-text", prompt, NULL);
  quo_set_name (self->search_entry, _ ("Search scenarios"));
  quo_set_name (GTK_WIDGET (self->index), _ ("Gallery sections"));
  g_signal_connect_swapped (self->search_entry, "search-changed", G_CALLBACK (on_search_changed),
                            self);
  g_signal_connect_swapped (self->search_entry, "activate", G_CALLBACK (on_search_activated), self);
  g_signal_connect_swapped (self->search_entry, "search-started",
                            G_CALLBACK (quo_start_page_search), self);
  g_signal_connect_after (self->search_entry, "map", G_CALLBACK (capture_keys), NULL);
  g_signal_connect_after (self->search_entry, "unmap", G_CALLBACK (capture_keys), NULL);
  capture_keys (self->search_entry);
  g_signal_connect (self->search_entry, "stop-search", G_CALLBACK (on_search_stopped), NULL);
  g_signal_connect_swapped (self->index, "row-selected", G_CALLBACK (on_row_selected), self);
  gtk_list_box_select_row (self->index, gtk_list_box_get_row_at_index (self->index, 0));
}

/* The children refer to the gallery, so it is freed after them. */
static void
quo_start_page_finalize (GObject *object)
{
  g_clear_pointer (&QUO_START_PAGE (object)->gallery, g_ptr_array_unref);
  G_OBJECT_CLASS (quo_start_page_parent_class)->finalize (object);
}

static void
quo_start_page_class_init (QuoStartPageClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_start_page_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "startpage");
}

static void
quo_start_page_init (QuoStartPage *self)
{
}

/**
 * quo_start_page_load:
 * @theme: of the thumbnails
 *
 * Builds the page on first use, and updates progress and recent files. The selected section,
 * the search and the scroll position are kept.
 */
void
quo_start_page_load (QuoStartPage *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_START_PAGE (self));

  if (self->gallery == NULL)
    build (self);
  else if (is_course_row (self->row))
    quo_course_page_show (self->course, course_of (self->row), self->gallery);
  quo_starters_page_update (self->starters);
  quo_recent_list_fill (self->recent);
  for (int i = 0; course_row (self, i) != NULL; i++)
    set_course (course_row (self, i), course_of (course_row (self, i)));
  quo_card_list_refresh (self->cards, theme);
}

/* Selects Start on a loaded page, and gives the focus to its first starter. */
void
quo_start_page_show_starters (QuoStartPage *self)
{
  g_return_if_fail (QUO_IS_START_PAGE (self) && self->gallery != NULL);

  gtk_list_box_select_row (self->index, gtk_list_box_get_row_at_index (self->index, 0));
  quo_starters_page_focus (self->starters);
}

/**
 * quo_start_page_show_course:
 *
 * Adds @course to the index of a loaded page, in place of an earlier reading of its file, and
 * selects it.
 */
void
quo_start_page_show_course (QuoStartPage *self, QuoOpenCourse *course)
{
  g_return_if_fail (QUO_IS_START_PAGE (self) && self->gallery != NULL);

  int nth = course->path != NULL ? 1 : 0;

  while (nth > 0 && course_row (self, nth) != NULL
         && !g_str_equal (course_of (course_row (self, nth))->path, course->path))
    nth++;

  GtkListBoxRow *old = course_row (self, nth);
  GtkListBoxRow *row
    = add_row (self, nth > 0 ? quo_course_title (course->course) : _ ("Course"), 1 + nth);

  set_course (row, course);
  gtk_list_box_select_row (self->index, row);
  gtk_widget_grab_focus (GTK_WIDGET (row));
  if (old != NULL)
    gtk_list_box_remove (self->index, GTK_WIDGET (old));
}

/**
 * quo_start_page_find_course:
 * @key: (nullable): of a lesson
 *
 * Returns: (transfer none) (nullable): the course of the index that has the lesson, or else the
 *   bundled one
 */
QuoOpenCourse *
quo_start_page_find_course (QuoStartPage *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_START_PAGE (self), NULL);

  for (int i = 0; course_row (self, i) != NULL; i++)
    if (quo_open_course_find (course_of (course_row (self, i)), key) >= 0)
      return course_of (course_row (self, i));
  return quo_open_course_get_bundled (NULL);
}

/* Returns whether a course other than the bundled one is open. */
gboolean
quo_start_page_has_course_file (QuoStartPage *self)
{
  g_return_val_if_fail (QUO_IS_START_PAGE (self), FALSE);
  return course_row (self, 1) != NULL;
}

/**
 * quo_start_page_stop:
 *
 * Cancels the thumbnail that is being drawn.
 */
void
quo_start_page_stop (QuoStartPage *self)
{
  g_return_if_fail (QUO_IS_START_PAGE (self));

  if (self->gallery != NULL)
    quo_card_list_stop (self->cards);
}

/**
 * quo_start_page_gallery:
 *
 * Returns: (transfer none) (nullable): the catalog; %NULL before the page is first loaded
 */
QuoGallery *
quo_start_page_gallery (QuoStartPage *self)
{
  g_return_val_if_fail (QUO_IS_START_PAGE (self), NULL);
  return self->gallery;
}

/* Returns the course that is selected, or else the bundled one. */
QuoOpenCourse *
quo_start_page_course (QuoStartPage *self, GError **error)
{
  QuoOpenCourse *course = self->row != NULL ? course_of (self->row) : NULL;

  return course != NULL ? course : quo_open_course_get_bundled (error);
}
