/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/course-page.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"
#include "window/start/pictogram.h"
#include "window/start/start-widgets.h"

#include <glib/gi18n-lib.h>

#define COLUMN_GAP 16
/* A narrower page has no room for the pictograms, px. */
#define PICTOGRAMS_WIDTH_MIN 1000
/* A narrower page has a single column, px. */
#define THREE_COLUMNS_WIDTH_MIN 720
/* A longer chapter has no room for a dash for each lesson. */
#define DASHES_MAX 10

typedef struct
{
  char *key;
  char *title;
  char *summary;
  char *error; /* why it cannot be opened, or NULL */
  guint n_steps;
  guint saved_step;
  gboolean is_completed;
} Lesson;

struct _QuoCoursePage
{
  GtkBox parent_instance;

  GtkWidget *title;
  GtkWidget *progress_label;
  GtkWidget *progress_bar;
  GtkGrid *grid;
  GtkWidget *lessons_title;
  GtkWidget *list;
  GPtrArray *cards; /* by chapter */
  GPtrArray *pictograms;
  int n_columns; /* of chapters */

  QuoOpenCourse *course;
  GArray *lessons;
  guint up_next;
};

G_DEFINE_FINAL_TYPE (QuoCoursePage, quo_course_page, GTK_TYPE_BOX)

static const Lesson *
lesson_at (QuoCoursePage *self, guint nth)
{
  return &g_array_index (self->lessons, Lesson, nth);
}

static void
clear_lesson (gpointer data)
{
  Lesson *lesson = data;

  g_free (lesson->key);
  g_free (lesson->title);
  g_free (lesson->summary);
  g_free (lesson->error);
}

static void
add_words (GPtrArray *words, const char *protocol, const char *const *tags)
{
  g_ptr_array_add (words, g_strdup (protocol));
  for (guint i = 0; tags != NULL && tags[i] != NULL; i++)
    g_ptr_array_add (words, g_strdup (tags[i]));
}

/* The gallery has read the bundled lessons already. Any other is validated here. */
static void
add_lesson (QuoCoursePage *self, QuoGallery *gallery, GPtrArray *words)
{
  guint nth = self->lessons->len;
  const QuoCourseEntry *entry = quo_course_entry (self->course->course, nth);
  const QuoGalleryItem *item = entry->is_bundled ? quo_gallery_find (gallery, entry->name) : NULL;
  g_autofree char *folder = quo_gallery_folder ();
  g_autofree char *path = quo_course_path (self->course->course, nth, folder);
  Lesson lesson = { .key = quo_open_course_key (self->course, nth) };

  lesson.is_completed = quo_lesson_is_completed (quo_settings_get_default (), lesson.key);
  lesson.saved_step = quo_lesson_saved_position (quo_settings_get_default (), lesson.key, path);
  if (item != NULL && item->protocol != NULL)
    {
      lesson.title = g_strdup (item->title);
      lesson.summary = g_strdup (*item->question != '\0' ? item->question : item->summary);
      lesson.n_steps = item->n_steps;
      add_words (words, item->protocol, (const char *const *) item->tags);
    }
  else
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (QuoScenario) own = quo_course_open (self->course->course, nth, folder, &error);
      gboolean has_title = own != NULL && *quo_scenario_title (own) != '\0';

      lesson.title = g_strdup (has_title ? quo_scenario_title (own) : entry->name);
      if (own == NULL)
        lesson.error = g_strdup (error->message);
      else
        {
          lesson.summary = g_strdup (quo_scenario_summary (own));
          lesson.n_steps = quo_scenario_n_story (own);
          add_words (words, quo_scenario_protocol (own)->declaration.id, quo_scenario_tags (own));
        }
    }
  g_array_append_val (self->lessons, lesson);
}

/* The lesson that the button under a chapter's list opens; NULL if none can be opened. */
static const Lesson *
next_in_chapter (QuoCoursePage *self, const QuoCourseChapter *chapter)
{
  const Lesson *next = NULL;

  for (guint i = chapter->first; i < chapter->first + chapter->n_entries; i++)
    {
      const Lesson *lesson = lesson_at (self, i);

      if (lesson->error == NULL
          && (next == NULL || i == self->up_next || (next->is_completed && !lesson->is_completed)))
        next = lesson;
    }
  return next;
}

static void
add_lesson_row (QuoCoursePage *self, const Lesson *lesson, gboolean is_next)
{
  GtkWidget *content = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *button
    = quo_box_add (self->list,
                   quo_start_button_new (content, lesson->title, "win.open-lesson", lesson->key));
  const char *sign = lesson->error != NULL ? "✕" : lesson->is_completed ? "✓" : is_next ? "▸" : "○";
  GtkWidget *mark = quo_box_add (content, quo_label_new (sign, "lesson-mark"));

  quo_set_css_class (mark, "completed", lesson->is_completed && lesson->error == NULL);
  quo_set_css_class (button, "up-next", is_next);
  quo_box_add (content, quo_start_line_new (lesson->title, NULL));
  if (lesson->error != NULL)
    {
      quo_describe (button, lesson->error);
      gtk_widget_add_css_class (quo_box_add (self->list,
                                             quo_paragraph_new (lesson->error, "tone-bad")),
                                "lesson-error");
      return;
    }
  if (lesson->is_completed)
    quo_describe (button, _ ("Completed"));
  gtk_widget_set_tooltip_text (button, lesson->summary);
  if (lesson->saved_step > 0 && lesson->n_steps > 0)
    {
      g_autofree char *step
        = g_strdup_printf (_ ("step %u of %u"), MIN (lesson->saved_step, lesson->n_steps),
                           lesson->n_steps);

      quo_box_add (content, quo_label_new (step, "start-detail"));
    }
}

static void
show_chapter (QuoCoursePage *self, guint nth)
{
  const QuoCourseChapter *chapter = quo_course_chapter (self->course->course, nth);
  const Lesson *next = next_in_chapter (self, chapter);
  g_autofree char *caption = g_strdup_printf (_ ("Chapter %u · %s"), nth + 1, chapter->title);

  for (guint i = 0; i < self->cards->len; i++)
    quo_set_css_class (self->cards->pdata[i], "chosen", i == nth);
  gtk_label_set_text (GTK_LABEL (self->lessons_title),
                      next == lesson_at (self, self->up_next) && !next->is_completed
                        ? _ ("Up next")
                        : _ ("Lessons"));
  quo_box_clear (self->list);
  quo_box_add (self->list, quo_start_line_new (caption, "start-caption"));
  for (guint i = chapter->first; i < chapter->first + chapter->n_entries; i++)
    add_lesson_row (self, lesson_at (self, i), lesson_at (self, i) == next && !next->is_completed);
  if (next == NULL)
    return;

  GtkWidget *button = quo_button_new (next->is_completed     ? _ ("Review Chapter")
                                      : next->saved_step > 0 ? _ ("Continue Lesson")
                                                             : _ ("Start Lesson"),
                                      "suggested-action");

  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", next->key);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.open-lesson");
  quo_box_add (self->list, button);
}

static void
on_chapter_clicked (QuoCoursePage *self, GtkButton *button)
{
  show_chapter (self, quo_get_index (button));
  quo_say (GTK_WIDGET (self),
           quo_course_chapter (self->course->course, quo_get_index (button))->title);
  /* In a single column the lessons are above the chapters: the page scrolls to the focus. */
  if (self->n_columns == 1)
    gtk_widget_child_focus (self->list, GTK_DIR_TAB_FORWARD);
}

/* Adds a dash for each lesson to @footer, and the chapter's status. */
static void
add_status (QuoCoursePage *self,
            const QuoCourseChapter *chapter,
            GtkWidget *card,
            GtkWidget *footer)
{
  GtkWidget *marks = quo_box_add (footer, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 3));
  guint n = chapter->n_entries, n_completed = 0, n_errors = 0;
  gboolean is_started = FALSE;

  gtk_widget_set_valign (marks, GTK_ALIGN_CENTER);
  for (guint i = 0; i < n; i++)
    {
      const Lesson *lesson = lesson_at (self, chapter->first + i);

      n_completed += lesson->is_completed ? 1 : 0;
      n_errors += lesson->error != NULL ? 1 : 0;
      is_started |= lesson->is_completed || lesson->saved_step > 0;
      if (n <= DASHES_MAX)
        quo_set_css_class (quo_box_add (marks, quo_start_box_new (GTK_ORIENTATION_HORIZONTAL, 0,
                                                                  "lesson-dash")),
                           "completed", lesson->is_completed);
    }

  g_autofree char *count
    = n_errors > 0 ? g_strdup_printf (ngettext ("%u error", "%u errors", n_errors), n_errors)
                   : g_strdup_printf (ngettext ("%u lesson", "%u lessons", n), n);
  const char *text = n_errors > 0       ? count
                     : n_completed == n ? _ ("Completed")
                     : is_started       ? _ ("In progress")
                                        : count;
  GtkWidget *status
    = quo_box_add (footer, quo_start_line_new (text, n_errors > 0 ? "tone-bad" : "start-detail"));

  gtk_label_set_xalign (GTK_LABEL (status), 1);
  quo_set_css_class (status, "in-progress", n_errors == 0 && is_started && n_completed < n);
  quo_describe (card, text);
}

static void
add_chapter (QuoCoursePage *self, QuoGallery *gallery)
{
  guint nth = self->cards->len;
  const QuoCourseChapter *chapter = quo_course_chapter (self->course->course, nth);
  g_autoptr (GPtrArray) topics = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *number = g_strdup_printf ("%u", nth + 1);

  for (guint i = 0; i < chapter->n_entries; i++)
    add_lesson (self, gallery, topics);
  g_ptr_array_add (self->pictograms, quo_pictogram_new (topics));

  GtkWidget *words = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 5, "chapter-words");
  GtkWidget *card
    = quo_start_button_new (quo_start_row_new (self->pictograms->pdata[nth], words, 14),
                            chapter->title, NULL, NULL);
  GtkWidget *label = quo_label_new (number, "muted");
  GtkWidget *heading
    = quo_box_add (words, quo_start_row_new (label, quo_paragraph_new (chapter->title, NULL), 8));
  GtkWidget *summary = quo_box_add (words, quo_paragraph_new (chapter->summary, "start-detail"));

  gtk_widget_add_css_class (heading, "card-title");
  gtk_widget_set_valign (label, GTK_ALIGN_START);
  gtk_label_set_yalign (GTK_LABEL (summary), 0);
  gtk_widget_set_vexpand (summary, TRUE);
  add_status (self, chapter, card,
              quo_box_add (words, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6)));
  gtk_widget_add_css_class (card, "card");
  quo_set_index (card, nth);
  g_signal_connect_swapped (card, "clicked", G_CALLBACK (on_chapter_clicked), self);
  g_ptr_array_add (self->cards, card);
  gtk_grid_attach (self->grid, card, (int) nth % self->n_columns, (int) nth / self->n_columns, 1,
                   1);
}

static GtkWidget *
make_heading (QuoCoursePage *self)
{
  GtkWidget *box = quo_start_box_new (GTK_ORIENTATION_HORIZONTAL, 14, "start-heading");

  self->title = quo_box_add (box, quo_paragraph_new ("", "start-title"));
  self->progress_label = quo_box_add (box, quo_label_new ("", "start-detail"));
  gtk_label_set_ellipsize (GTK_LABEL (self->progress_label), PANGO_ELLIPSIZE_END);
  self->progress_bar = quo_box_add (box, gtk_progress_bar_new ());
  gtk_widget_set_valign (self->progress_bar, GTK_ALIGN_CENTER);
  quo_set_name (self->progress_bar, _ ("Course progress"));
  return box;
}

/* Arranges the page for @n columns of chapters, 1 or 2. */
static void
set_columns (QuoCoursePage *self, int n)
{
  const struct
  {
    GtkWidget *widget;
    GdkRectangle cells[2];
  } parts[] = {
    { gtk_widget_get_parent (self->title), { { 0, 0, 1, 1 }, { 0, 0, 2, 1 } } },
    { self->list, { { 0, 1, 1, 1 }, { 2, 1, 1, 1 } } },
    { GTK_WIDGET (self->grid), { { 0, 2, 1, 1 }, { 0, 1, 2, 1 } } },
  };

  if (self->n_columns == n)
    return;
  self->n_columns = n;
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    quo_start_place (parts[i].widget, parts[i].cells[n - 1]);
  /* A hidden child still counts as a column. */
  quo_start_place (self->lessons_title, (GdkRectangle){ n > 1 ? 2 : 0, 0, 1, 1 });
  for (int i = 0; i < (int) self->cards->len; i++)
    quo_start_place (self->cards->pdata[i], (GdkRectangle){ i % n, i / n, 1, 1 });
  gtk_widget_set_visible (self->lessons_title, n > 1);
  gtk_widget_set_visible (self->progress_label, n > 1);
  gtk_widget_set_visible (self->progress_bar, n > 1);
}

static void
follow_width (GtkWidget *widget)
{
  QuoCoursePage *self = QUO_COURSE_PAGE (widget);
  int width = gtk_widget_get_width (widget);

  if (width <= 0)
    return;
  set_columns (self, width >= THREE_COLUMNS_WIDTH_MIN ? 2 : 1);
  for (guint i = 0; i < self->pictograms->len; i++)
    gtk_widget_set_visible (self->pictograms->pdata[i], width >= PICTOGRAMS_WIDTH_MIN);
}

static void
quo_course_page_finalize (GObject *object)
{
  QuoCoursePage *self = QUO_COURSE_PAGE (object);

  g_ptr_array_unref (self->cards);
  g_ptr_array_unref (self->pictograms);
  g_array_unref (self->lessons);
  g_clear_pointer (&self->course, quo_open_course_unref);
  G_OBJECT_CLASS (quo_course_page_parent_class)->finalize (object);
}

static void
quo_course_page_class_init (QuoCoursePageClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_course_page_finalize;
}

static void
quo_course_page_init (QuoCoursePage *self)
{
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, "column-spacing",
                                COLUMN_GAP, "row-spacing", 14, "valign", GTK_ALIGN_START, NULL);

  self->cards = g_ptr_array_new ();
  self->pictograms = g_ptr_array_new ();
  self->lessons = g_array_new (FALSE, FALSE, sizeof (Lesson));
  g_array_set_clear_func (self->lessons, clear_lesson);
  gtk_widget_add_css_class (GTK_WIDGET (grid), "start-content");
  gtk_grid_attach (grid, make_heading (self), 0, 0, 1, 1);
  self->grid = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, "column-spacing",
                             COLUMN_GAP, "row-spacing", 14, "valign", GTK_ALIGN_START, NULL);
  gtk_grid_attach (grid, GTK_WIDGET (self->grid), 0, 0, 1, 1);
  self->lessons_title = quo_start_line_new ("", "start-subtitle");
  gtk_label_set_yalign (GTK_LABEL (self->lessons_title), 0.8F);
  gtk_grid_attach (grid, self->lessons_title, 2, 1, 1, 1);
  self->list = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 1, "card");
  gtk_widget_add_css_class (self->list, "lessons");
  gtk_widget_set_valign (self->list, GTK_ALIGN_START);
  gtk_grid_attach (grid, self->list, 0, 0, 1, 1);
  set_columns (self, 2);
  quo_box_add (GTK_WIDGET (self), quo_start_scroller_new (GTK_WIDGET (grid)));
  quo_after_each_frame (GTK_WIDGET (self), follow_width);
}

/**
 * quo_course_page_show:
 * @course: (nullable): %NULL if the bundled course cannot be read
 *
 * Shows the course with its current progress. Selects the chapter that is up next.
 */
void
quo_course_page_show (QuoCoursePage *self, QuoOpenCourse *course, QuoGallery *gallery)
{
  g_return_if_fail (QUO_IS_COURSE_PAGE (self));

  g_autoptr (QuoOpenCourse) old = self->course;
  guint n_completed = 0;

  self->course = course != NULL ? quo_open_course_ref (course) : NULL;
  for (guint i = 0; i < self->cards->len; i++)
    gtk_grid_remove (self->grid, self->cards->pdata[i]);
  g_ptr_array_set_size (self->cards, 0);
  g_ptr_array_set_size (self->pictograms, 0);
  g_array_set_size (self->lessons, 0);
  if (course == NULL)
    {
      g_autoptr (GError) error = NULL;

      quo_box_clear (self->list);
      if (quo_open_course_get_bundled (&error) == NULL)
        quo_box_add (self->list, quo_paragraph_new (error->message, "tone-bad"));
      return;
    }
  while (self->cards->len < quo_course_n_chapters (course->course))
    add_chapter (self, gallery);

  guint n = self->lessons->len;

  for (guint i = 0; i < n; i++)
    n_completed += lesson_at (self, i)->is_completed ? 1 : 0;

  g_autofree char *progress
    = g_strdup_printf (ngettext ("%u of %u lesson completed", "%u of %u lessons completed", n),
                       n_completed, n);

  gtk_label_set_text (GTK_LABEL (self->title), quo_course_title (course->course));
  gtk_label_set_text (GTK_LABEL (self->progress_label), progress);
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress_bar), (double) n_completed / n);
  self->up_next = quo_open_course_up_next (course, quo_settings_get_default ());
  show_chapter (self, quo_course_entry (course->course, self->up_next)->chapter);
  follow_width (GTK_WIDGET (self));
}
