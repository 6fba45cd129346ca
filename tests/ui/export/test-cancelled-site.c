/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/request.h"

#include <glib/gstdio.h>
#include <string.h>

static const char course_text[]
  = "{\"quorate-course\": 1, \"title\": \"t\", \"chapters\": [{\"title\": \"c\", "
    "\"lessons\": [\"course/pass-it-on\", \"course/counter\"]}]}";

typedef struct
{
  GCancellable *cancellable;
  double limit;
  double done;
} Watch;

static void
on_progress (double done, gpointer data)
{
  Watch *self = data;

  g_assert_cmpfloat (done, >=, self->done);
  self->done = done;
  if (done >= self->limit)
    g_cancellable_cancel (self->cancellable);
}

static char *
read_text (const char *path)
{
  char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

static void
test_keeps_earlier_pages (void)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-site-XXXXXX", NULL);
  g_autoptr (QuoCourse) course
    = quo_course_new_from_data ("c", course_text, strlen (course_text), NULL);
  QuoExportRequest request = { .course = course, .path = folder };
  g_autoptr (QuoExportResult) result = quo_export (&request, NULL);
  g_autofree char *before = read_text (result->paths[0]);

  request.options.theme = quo_theme_get (QUO_THEME_DARK);
  request.options.progress = on_progress;
  for (guint quarter = 0; quarter <= 4; quarter++)
    {
      g_autoptr (GCancellable) cancellable = g_cancellable_new ();
      g_autoptr (GError) error = NULL;
      Watch watch = { cancellable, quarter / 4.0 };

      request.options.cancellable = cancellable;
      request.options.user_data = &watch;
      g_assert_null (quo_export (&request, &error));
      g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);

      g_autofree char *after = read_text (result->paths[0]);

      g_assert_cmpstr (after, ==, before);
    }
  for (guint i = 0; result->paths[i] != NULL; i++)
    g_assert_cmpint (g_unlink (result->paths[i]), ==, 0);
  g_assert_cmpint (g_rmdir (folder), ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/export/cancelled-site/keeps-earlier-pages", test_keeps_earlier_pages);
  return g_test_run ();
}
