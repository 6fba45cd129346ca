/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each page ends with a seal, which is a checksum of its name and its content. Only a regular file
 * with an intact seal is ever replaced. Readers' progress is stored under the names of the pages,
 * so a mark before the seal identifies the lesson, and a later export gives it the same page.
 */

#include "base/data-path.h"
#include "base/file.h"
#include "export/markup.h"
#include "export/site-private.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define NAME_LETTERS_MAX 48
#define SEAL_FORMAT      "<!-- Quorate %s -->\n"
#define SEAL_LENGTH      (sizeof SEAL_FORMAT - sizeof "%s" + 64)
#define MARK_PREFIX      "<!-- Lesson "

/* The evidence that an existing page is that of a lesson. Pages of 0.3.0 have no mark. */
enum
{
  SAME_POSITION = 1,
  SAME_TITLE = 2,
  SAME_MARK = 4
};

typedef struct
{
  guint nth;
  const QuoCourseEntry *entry;
  char *stem;
  char *positional; /* its name if equal stems are numbered in the order of the course */
  char *title;      /* the element in its page */
} Lesson;

typedef struct
{
  guint lesson;
  int evidence;
  const char *name;
} Match;

/* Keeps letters and digits. They are in lower case, because some file systems ignore case. */
static char *
make_stem (const char *entry)
{
  g_autofree char *base = g_path_get_basename (entry);
  g_autofree char *valid = g_utf8_make_valid (base, -1);
  g_autofree char *name = g_utf8_normalize (valid, -1, G_NORMALIZE_ALL_COMPOSE);
  GString *stem = g_string_new (NULL);

  if (g_str_has_suffix (name, ".json"))
    name[strlen (name)
         - strlen (g_str_has_suffix (name, QUO_SCENARIO_SUFFIX) ? QUO_SCENARIO_SUFFIX : ".json")]
      = '\0';

  const char *at = name;

  for (guint i = 0; *at != '\0' && i < NAME_LETTERS_MAX; i++, at = g_utf8_next_char (at))
    if (g_unichar_isalnum (g_utf8_get_char (at)))
      g_string_append_unichar (stem, g_unichar_tolower (g_utf8_get_char (at)));
    else if (stem->len > 0)
      g_string_append_c (stem, '-');
  if (stem->len == 0)
    g_string_append (stem, "lesson");
  return g_string_free (stem, FALSE);
}

/* The path of a lesson is not published. */
static char *
make_mark (const QuoCourseEntry *lesson)
{
  g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, lesson->name, -1);

  return g_strdup_printf (MARK_PREFIX "%.16s -->\n", sum);
}

static char *
make_seal (const char *name, const char *html, gsize length)
{
  g_autoptr (GChecksum) sum = g_checksum_new (G_CHECKSUM_SHA256);

  g_checksum_update (sum, (const guchar *) name, (gssize) strlen (name) + 1);
  g_checksum_update (sum, (const guchar *) html, (gssize) length);
  return g_strdup_printf (SEAL_FORMAT, g_checksum_get_string (sum));
}

static gboolean
is_sealed (const GString *html, const char *name)
{
  if (html->len < SEAL_LENGTH)
    return FALSE;

  g_autofree char *seal = make_seal (name, html->str, html->len - SEAL_LENGTH);

  return g_str_equal (seal, html->str + html->len - SEAL_LENGTH);
}

/* Git and FTP clients convert line ends, which is no edit. */
static GString *
normalize_line_ends (GString *html)
{
  gsize length = 0;

  for (gsize i = 0; i < html->len; i++)
    if (html->str[i] != '\r' || html->str[i + 1] != '\n')
      html->str[length++] = html->str[i];
  return g_string_truncate (html, length);
}

/* @lesson is NULL for the index. */
void
quo_site_seal (GString *html, const char *name, const QuoCourseEntry *lesson)
{
  g_autofree char *mark = lesson != NULL ? make_mark (lesson) : g_strdup ("");

  g_string_append (normalize_line_ends (html), mark);

  g_autofree char *seal = make_seal (name, html->str, html->len);

  g_string_append (html, seal);
}

/* Returns NULL unless @path is a regular file with an intact seal. */
char *
quo_site_read_page (const char *path, const char *name)
{
  g_autofree char *bytes = NULL;
  gsize length = 0;

  if (g_file_test (path, G_FILE_TEST_IS_SYMLINK) || !g_file_test (path, G_FILE_TEST_IS_REGULAR)
      || !g_file_get_contents (path, &bytes, &length, NULL))
    return NULL;

  GString *html = g_string_new_len (bytes, (gssize) length);
  gboolean is_intact = is_sealed (html, name) || is_sealed (normalize_line_ends (html), name);

  return g_string_free (html, !is_intact);
}

/* Another hard link to a page is a snapshot of the site, so it keeps the old content. */
gboolean
quo_site_write_page (const char *path, const GString *html, GError **error)
{
  GStatBuf old;

  if (g_stat (path, &old) != 0 || old.st_nlink < 2)
    return quo_file_replace (path, html->str, html->len, error);

  g_autofree char *folder = g_path_get_dirname (path);
  g_autofree char *fresh = g_build_filename (folder, ".quorate-page.new", NULL);

  g_unlink (fresh);
  if (!quo_file_replace (fresh, html->str, html->len, error))
    return FALSE;
  if (g_chmod (fresh, old.st_mode & 0777) == 0 && g_rename (fresh, path) == 0)
    return TRUE;
  g_set_error_literal (error, G_FILE_ERROR, G_FILE_ERROR_FAILED, g_strerror (errno));
  g_unlink (fresh);
  return FALSE;
}

/* Returns @stem, with a number if that is in @taken, and adds it there. */
static char *
take_name (GHashTable *taken, const char *stem)
{
  char *name = g_strdup (stem);

  for (guint number = 2; g_hash_table_contains (taken, name); number++)
    {
      g_free (name);
      name = g_strdup_printf ("%s-%u", stem, number);
    }
  g_hash_table_add (taken, name);
  return name;
}

static gsize
count_digits (const char *text)
{
  return strspn (text, "0123456789");
}

static gboolean
has_stem (const char *name, const char *stem)
{
  const char *rest = g_str_has_prefix (name, stem) ? name + strlen (stem) : NULL;

  return rest != NULL
         && (*rest == '\0' || (*rest == '-' && rest[1 + count_digits (rest + 1)] == '\0'));
}

/* By stem, and then by path, with "week9" before "week10" in every locale. */
static int
compare_lessons (gconstpointer a, gconstpointer b)
{
  const Lesson *one = a, *other = b;
  const char *p = one->entry->name, *q = other->entry->name;

  if (!g_str_equal (one->stem, other->stem))
    return strcmp (one->stem, other->stem);
  for (; *p != '\0' && *p == *q && count_digits (p) == count_digits (q); p++)
    q++;
  return count_digits (p) != count_digits (q) ? (int) count_digits (p) - (int) count_digits (q)
                                              : strcmp (p, q);
}

static int
compare_matches (gconstpointer a, gconstpointer b)
{
  const Match *one = a, *other = b;

  return one->evidence != other->evidence ? other->evidence - one->evidence
                                          : strcmp (one->name, other->name);
}

static void
lesson_clear (gpointer data)
{
  Lesson *self = data;

  g_free (self->stem);
  g_free (self->positional);
  g_free (self->title);
}

static GArray *
list_lessons (QuoCourse *course)
{
  g_autoptr (GHashTable) taken = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree char *bundled = quo_data_path ("scenarios");
  GArray *lessons = g_array_new (FALSE, FALSE, sizeof (Lesson));

  g_hash_table_add (taken, (gpointer) "index");
  g_array_set_clear_func (lessons, lesson_clear);
  for (guint i = 0; i < quo_course_n_entries (course); i++)
    {
      g_autoptr (QuoLessonHead) head = quo_course_peek (course, i, bundled, NULL);
      Lesson lesson = { i, quo_course_entry (course, i) };
      GString *title = g_string_new (NULL);

      quo_markup_put (title, "<title>%s</title>", head != NULL ? head->title : "");
      lesson.title = g_string_free (title, FALSE);
      lesson.stem = make_stem (lesson.entry->name);
      lesson.positional = take_name (taken, lesson.stem);
      g_array_append_val (lessons, lesson);
    }
  g_array_sort (lessons, compare_lessons);
  return lessons;
}

static int
weigh_evidence (const Lesson *lesson, const char *name, const char *html)
{
  g_autofree char *mark = make_mark (lesson->entry);
  gboolean is_in_place
    = strstr (html, MARK_PREFIX) == NULL && g_str_equal (name, lesson->positional);

  return (strstr (html, mark) != NULL ? SAME_MARK : 0)
         + (strstr (html, lesson->title) != NULL ? SAME_TITLE : 0)
         + (is_in_place ? SAME_POSITION : 0);
}

/* Pairs each lesson with the existing pages that it could have, the most likely first. */
static GArray *
match_pages (GArray *lessons, const char *folder, GStringChunk *names)
{
  GArray *matches = g_array_new (FALSE, FALSE, sizeof (Match));
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);

  for (const char *file; dir != NULL && (file = g_dir_read_name (dir)) != NULL;)
    {
      if (!g_str_has_suffix (file, ".html"))
        continue;

      const char *name = g_string_chunk_insert_len (names, file, strrchr (file, '.') - file);
      g_autofree char *path = g_build_filename (folder, file, NULL);
      g_autofree char *html = quo_site_read_page (path, name);

      for (guint i = 0; html != NULL && i < lessons->len; i++)
        {
          const Lesson *lesson = &g_array_index (lessons, Lesson, i);

          if (has_stem (name, lesson->stem))
            g_array_append_vals (matches,
                                 &(Match){ lesson->nth, weigh_evidence (lesson, name, html), name },
                                 1);
        }
    }
  g_array_sort (matches, compare_matches);
  return matches;
}

/* Returns the names of the lessons' pages, and then that of the index. A lesson keeps its page in
 * @folder. The names of the others do not depend on the order of the course. */
char **
quo_site_name_pages (QuoCourse *course, const char *folder)
{
  g_autoptr (GHashTable) taken = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GStringChunk) existing = g_string_chunk_new (256);
  g_autoptr (GArray) lessons = list_lessons (course);
  g_autoptr (GArray) matches = match_pages (lessons, folder, existing);
  char **names = g_new0 (char *, lessons->len + 2);

  names[lessons->len] = take_name (taken, "index");
  for (guint i = 0; i < matches->len; i++)
    {
      const Match *match = &g_array_index (matches, Match, i);

      if (match->evidence > 0 && names[match->lesson] == NULL
          && !g_hash_table_contains (taken, match->name))
        names[match->lesson] = take_name (taken, match->name);
    }
  /* A new lesson must not inherit the progress of a withdrawn one. */
  for (guint i = 0; i < matches->len; i++)
    g_hash_table_add (taken, (gpointer) g_array_index (matches, Match, i).name);
  for (guint i = 0; i < lessons->len; i++)
    {
      const Lesson *lesson = &g_array_index (lessons, Lesson, i);

      if (names[lesson->nth] == NULL)
        names[lesson->nth] = take_name (taken, lesson->stem);
    }
  return names;
}
