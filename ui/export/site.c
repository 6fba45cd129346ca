/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A course as a static site. All pages are made before the first is written. */

#include "base/data-path.h"
#include "base/file.h"
#include "base/gettext.h"
#include "export/export-private.h"
#include "export/lesson-page.h"
#include "export/markup.h"
#include "export/settings.h"
#include "export/site-private.h"
#include "export/steps.h"
#include "run/language.h"
#include "scenario/lesson.h"
#include "scenario/link.h"
#include "scenario/program.h"
#include "scene/metrics-standard.h"

#include <errno.h>

typedef struct
{
  char *name; /* of the file, without the suffix */
  char *path;
  char *title;
  char *question;
  GString *html; /* NULL for a lesson that has failed */
  gsize link_at;
  gboolean is_english;
} Page;

typedef struct
{
  const QuoExportRequest *request;
  QuoCourse *course;
  guint n;       /* lessons */
  Page *pages;   /* those, and then the index */
  guint current; /* the lesson that is being drawn */
  GStrvBuilder *omissions;
  GStrvBuilder *failures;
} Site;

static void
name_pages (Site *self)
{
  g_auto (GStrv) names = quo_site_name_pages (self->course, self->request->path);

  for (guint i = 0; i <= self->n; i++)
    {
      g_autofree char *file = g_strconcat (names[i], ".html", NULL);

      self->pages[i].name = g_strdup (names[i]);
      self->pages[i].path = g_build_filename (self->request->path, file, NULL);
    }
}

static gboolean
is_replaceable (const Page *page)
{
  g_autofree char *html = quo_site_read_page (page->path, page->name);

  return html != NULL || !g_file_test (page->path, G_FILE_TEST_EXISTS | G_FILE_TEST_IS_SYMLINK);
}

static gboolean
fail_to_write (const char *path, const char *reason, GError **error)
{
  g_autofree char *shown = g_filename_display_name (path);

  g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_WRITE, _ ("“%s” could not be written: %s"),
               shown, reason);
  return FALSE;
}

static gboolean
check_paths (Site *self, GError **error)
{
  const char *directory = self->request->path;

  if (g_file_test (directory, G_FILE_TEST_EXISTS) && !g_file_test (directory, G_FILE_TEST_IS_DIR))
    return fail_to_write (directory, g_strerror (ENOTDIR), error);
  for (const Page *page = self->pages; page <= self->pages + self->n; page++)
    {
      g_autoptr (GError) cause = NULL;

      if (!is_replaceable (page))
        return fail_to_write (page->path,
                              _ ("Quorate did not write this file, or it has been edited since; "
                                 "move it, or choose another folder"),
                              error);
      if (!quo_file_can_replace (page->path, &cause))
        return fail_to_write (page->path, cause->message, error);
    }
  return TRUE;
}

static void
report_progress (double done, gpointer data)
{
  Site *self = data;
  const QuoExportOptions *options = &self->request->options;

  if (options->progress != NULL)
    options->progress ((self->current + done) / self->n, options->user_data);
}

/* Returns the address that opens @lesson in the web page, or NULL. @state may be NULL. */
static char *
link_run (Site *self, QuoScenario *lesson, const QuoLinkState *state)
{
  if (self->request->web_page == NULL || quo_scenario_has_programs (lesson))
    return NULL;

  const QuoCourseEntry *entry = quo_course_entry (self->course, self->current);
  g_autofree char *text = quo_scenario_to_json (lesson);
  g_autofree char *fragment = entry->is_bundled ? quo_link_encode (QUO_LINK_NAME, entry->id, state)
                                                : quo_link_encode (QUO_LINK_SCENARIO, text, state);

  return g_strconcat (self->request->web_page, "#", fragment, NULL);
}

static gboolean
draw_lesson (Site *self, QuoScenario *lesson, GStrvBuilder *omissions, GError **error)
{
  QUO_IN_SCENARIO_LANGUAGE (lesson);

  Page *page = &self->pages[self->current];
  guint nth = quo_course_entry (self->course, self->current)->chapter;
  QuoCourseChapter chapter = quo_course_translate_chapter (self->course, nth);
  g_autofree char *where
    = g_strdup_printf (_ ("Chapter %u: %s · lesson %u of %u"), nth + 1, chapter.title,
                       self->current - chapter.first + 1, chapter.n_entries);
  g_autofree char *address = link_run (self, lesson, NULL);
  g_autofree char *pattern = link_run (self, lesson, &(QuoLinkState){ .controls = (char *) "*" });
  QuoLessonPlace place = { page->name, where, address, pattern };
  g_autoptr (QuoRun) run = quo_export_simulate (lesson, &self->request->options, error);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoExportRequest request = { .run = run, .options = self->request->options };

  if (run == NULL)
    return FALSE;
  if (quo_run_is_cut_short (run))
    {
      g_autofree char *limit = quo_run_limit_text (run);

      g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_DRAW, limit);
      return FALSE;
    }
  request.options.progress = report_progress;
  request.options.user_data = self;
  quo_metrics_assume_standard_font (metrics);

  g_autoptr (QuoLessonBeats) beats = quo_export_beats_new (&request, metrics, error);

  page->html
    = beats != NULL ? quo_export_lesson_page (&request, beats, &place, omissions, error) : NULL;
  page->link_at = place.link_at;
  page->is_english = quo_scenario_is_english (lesson);
  page->title = g_strdup (*quo_run_title (run) != '\0' ? quo_run_title (run) : page->name);
  page->question
    = g_strdup (*quo_scenario_question (lesson) != '\0' ? quo_scenario_question (lesson)
                                                        : quo_run_summary (run));
  return page->html != NULL;
}

/* A lesson that fails is only listed. */
static void
make_lesson (Site *self)
{
  g_autofree char *bundled = quo_data_path ("scenarios");
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) lesson = quo_course_open (self->course, self->current, bundled, &error);
  g_autoptr (GError) cause = NULL;

  if (lesson != NULL && !draw_lesson (self, lesson, builder, &cause))
    quo_course_locate (self->course, self->current, cause, &error);

  g_auto (GStrv) omissions = g_strv_builder_end (builder);

  if (error != NULL)
    g_strv_builder_add (self->failures, error->message);
  for (guint i = 0; error == NULL && omissions[i] != NULL; i++)
    {
      g_autofree char *placed
        = g_strdup_printf ("%s: %s", quo_course_entry (self->course, self->current)->name,
                           omissions[i]);

      g_strv_builder_add (self->omissions, placed);
    }
}

/* Leaves the start tag open. */
static void
open_link (GString *out, const Page *page, const char *classes)
{
  g_autofree char *address = g_uri_escape_string (page->name, NULL, FALSE);

  quo_markup_put (out, "<a class=\"%s\" href=\"%s.html\" data-page=\"%s\"", classes, address,
                  page->name);
}

/* Returns the first lesson, or else the index. */
static const Page *
link_lessons (Site *self)
{
  const Page *index = &self->pages[self->n], *next = index;

  for (guint i = self->n; i-- > 0;)
    if (self->pages[i].html != NULL)
      {
        QUO_LANGUAGE_SCOPE (self->pages[i].is_english);
        g_autoptr (GString) link = g_string_new (NULL);

        open_link (link, next, "button main");
        quo_markup_put (link, " id=\"onward\" hidden>%s</a>\n",
                        next != index ? _ ("Next Lesson") : _ ("Back to the Course"));
        g_string_insert (self->pages[i].html, (gssize) self->pages[i].link_at, link->str);
        next = &self->pages[i];
      }
  return next;
}

/* Returns the number of its lessons. A chapter without any is left out. */
static guint
put_chapter (Site *self, GString *out, guint nth)
{
  QuoCourseChapter chapter = quo_course_translate_chapter (self->course, nth);
  guint n = 0;

  for (guint i = chapter.first; i < chapter.first + chapter.n_entries; i++)
    {
      const Page *page = &self->pages[i];

      if (page->html == NULL)
        continue;
      if (n++ == 0)
        quo_markup_put (out, "<h2 dir=\"auto\">%u. %s</h2>\n<p dir=\"auto\">%s</p>\n<ol>\n",
                        nth + 1, chapter.title, chapter.summary);
      g_string_append (out, "<li>");
      open_link (out, page, "button");
      quo_markup_put (out,
                      "><span class=\"mark-good\"><span class=\"sign\" role=\"img\" "
                      "aria-label=\"%s\">✓</span></span><b dir=\"auto\">%s</b>"
                      "<small dir=\"auto\">%s</small></a></li>\n",
                      C_ ("lesson", "Finished"), page->title, page->question);
    }
  if (n > 0)
    g_string_append (out, "</ol>\n");
  return n;
}

static GString *
make_index (Site *self, const Page *first)
{
  const QuoTheme *theme = self->request->options.theme;
  g_autoptr (GString) chapters = g_string_new (NULL);
  GString *out = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; i < quo_course_n_chapters (self->course); i++)
    n += put_chapter (self, chapters, i);
  quo_markup_put_head (out, quo_course_title (self->course), theme);
  quo_markup_put_lesson_style (out, theme);
  g_string_append (out, "<body class=\"course\">\n");
  if (self->request->web_page != NULL)
    quo_markup_put (out, "<header><a id=\"web-page\" href=\"%s\">‹ Quorate</a></header>\n",
                    self->request->web_page);
  quo_markup_put (out,
                  "<main>\n<h1 dir=\"auto\">%s</h1>\n"
                  "<p dir=\"auto\">%s</p>\n<div id=\"progress\">",
                  quo_course_title (self->course), quo_course_summary (self->course));
  open_link (out, first, "button main");
  quo_markup_put (out,
                  " id=\"resume\" data-start=\"%s\" data-resume=\"%s\">%s</a>\n"
                  "<progress max=\"%u\" value=\"0\" aria-labelledby=\"finished\"></progress>\n"
                  "<span id=\"finished\">%s <bdi dir=\"ltr\"><span id=\"count\">0</span> / %u</bdi>"
                  "</span></div>\n",
                  C_ ("course", "Start"), C_ ("course", "Continue"), C_ ("course", "Start"), n,
                  _ ("Lessons finished:"), n);
  g_string_append_printf (out, "<div id=\"chapters\">\n%s</div>\n</main>\n", chapters->str);
  quo_markup_put_resource (out, "course.js");
  g_string_append (out, "</body>\n</html>\n");
  return out;
}

static char **
write_pages (Site *self, GError **error)
{
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();

  if (g_mkdir_with_parents (self->request->path, 0777) != 0)
    {
      fail_to_write (self->request->path, g_strerror (errno), error);
      return NULL;
    }
  for (guint i = 0; i <= self->n; i++)
    {
      const Page *page = &self->pages[i];
      g_autoptr (GError) cause = NULL;

      if (page->html == NULL)
        continue;
      quo_site_seal (page->html, page->name,
                     i < self->n ? quo_course_entry (self->course, i) : NULL);
      if (!quo_site_write_page (page->path, page->html, &cause))
        {
          fail_to_write (page->path, cause->message, error);
          return NULL;
        }
      g_strv_builder_add (paths, page->path);
    }
  return g_strv_builder_end (paths);
}

/* Without any valid lesson, it writes nothing. */
static char **
write_site (Site *self, GError **error)
{
  name_pages (self);
  if (!check_paths (self, error))
    return NULL;
  for (; self->current < self->n; self->current++)
    {
      make_lesson (self);
      if (quo_export_is_stopped (&self->request->options, (self->current + 1.0) / self->n, error))
        return NULL;
    }

  const Page *first = link_lessons (self);

  if (first == &self->pages[self->n])
    return g_new0 (char *, 1);
  self->pages[self->n].html = make_index (self, first);
  return check_paths (self, error) ? write_pages (self, error) : NULL;
}

/* Writes the request's course into the directory at its path. */
QuoExportResult *
quo_export_site (const QuoExportRequest *request, GError **error)
{
  g_autoptr (GStrvBuilder) omissions = g_strv_builder_new ();
  g_autoptr (GStrvBuilder) failures = g_strv_builder_new ();
  g_autoptr (QuoExportResult) result = g_new0 (QuoExportResult, 1);
  guint n = quo_course_n_entries (request->course);
  Site self = { request, request->course, n, g_new0 (Page, n + 1), 0, omissions, failures };

  result->paths = write_site (&self, error);
  result->omissions = g_strv_builder_end (omissions);
  result->failures = g_strv_builder_end (failures);
  result->scale = 1;
  for (Page *page = self.pages; page <= self.pages + n; page++)
    {
      g_free (page->name);
      g_free (page->path);
      g_free (page->title);
      g_free (page->question);
      if (page->html != NULL)
        g_string_free (page->html, TRUE);
    }
  g_free (self.pages);
  return result->paths != NULL ? g_steal_pointer (&result) : NULL;
}
