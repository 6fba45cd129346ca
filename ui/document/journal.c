/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/journal.h"

#include "base/file.h"
#include "base/gettext.h"
#include "document/job.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef G_OS_WIN32
#include <share.h>
#endif

/*
 * A journal is two files. NAME.journal holds the content, any unapplied source text, and what
 * its own file held when it was last read or written. NAME.lock is locked as long as the program runs,
 * so that nobody takes a living document for one that was left; it tells of the last
 * save, which may have come after the journal was written.
 */
#define JOURNAL ".journal"
#define LOCK    ".lock"
#define GROUP   "Document"

/* The key "version". A journal without it has format 1. */
#define FORMAT_VERSION 1

#define MAX_PROBLEM_CHARS 400

struct _QuoJournal
{
  GObject parent_instance;

  char *folder;
  char *name;
  int lock; /* a file descriptor, or -1 */
  QuoDraft *draft;

  /* These are set only in a journal that was found after a crash. */
  const QuoContentKind *kind;
  gpointer content;
  GFile *file;
  char *known;
  char *unapplied_text;

  GMutex mutex; /* held while the journal's file is written or removed */
  gboolean is_ended;  /* guarded by @mutex */
  gboolean is_kept;   /* there is a file, or will be one */
  QuoJob *job;        /* while a thread is writing */
  gboolean is_late;   /* the document has changed since the thread began */
  gboolean has_failed;
};

/* What the thread writes; without content it removes the file. */
typedef struct
{
  QuoJournal *journal;
  const QuoContentKind *kind;
  gpointer content;
  char *uri;
  char *known;
  char *unapplied_text;
} Entry;

static guint failed_signal;

G_DEFINE_FINAL_TYPE (QuoJournal, quo_journal, G_TYPE_OBJECT)

static void
entry_free (gpointer data)
{
  Entry *entry = data;

  if (entry->content != NULL)
    entry->kind->unref (entry->content);
  g_object_unref (entry->journal);
  g_free (entry->uri);
  g_free (entry->known);
  g_free (entry->unapplied_text);
  g_free (entry);
}

static char *
path_of (QuoJournal *self, const char *suffix)
{
  g_autofree char *file = g_strconcat (self->name, suffix, NULL);

  return g_build_filename (self->folder, file, NULL);
}

static void
release_lock (QuoJournal *self)
{
  if (self->lock >= 0)
    close (self->lock);
  self->lock = -1;
}

/* Returns a descriptor that no other program gets until it is closed, or -1. */
static int
open_locked (const char *path)
{
#ifdef G_OS_WIN32
  g_autofree gunichar2 *wide = g_utf8_to_utf16 (path, -1, NULL, NULL, NULL);

  return _wsopen (wide, O_CREAT | O_RDWR | O_BINARY | O_NOINHERIT, _SH_DENYWR, 0600);
#else
  int fd = g_open (path, O_CREAT | O_RDWR | O_CLOEXEC, 0600);

  if (fd < 0 || flock (fd, LOCK_EX | LOCK_NB) == 0)
    return fd;
  close (fd);
  return -1;
#endif
}

static gboolean
take_lock (QuoJournal *self)
{
  g_autofree char *path = path_of (self, LOCK);
  struct stat status;

  self->lock = open_locked (path);
  /* Another program may have removed it between the two calls. */
  if (self->lock >= 0 && fstat (self->lock, &status) == 0 && status.st_nlink > 0)
    return TRUE;
  release_lock (self);
  return FALSE;
}

/* Another program that looks for journals may hold a new lock for a moment. */
static gboolean
take_some_lock (QuoJournal *self)
{
  if (self->lock >= 0 || take_lock (self))
    return TRUE;
  g_free (self->name);
  self->name = g_uuid_string_random ();
  return take_lock (self);
}

static void
remove_files (QuoJournal *self)
{
  g_autofree char *journal = path_of (self, JOURNAL);
  g_autofree char *lock = path_of (self, LOCK);

  g_unlink (journal);
#ifdef G_OS_WIN32
  /* An open file cannot be removed there. */
  release_lock (self);
#endif
  g_unlink (lock);
  release_lock (self);
}

static gboolean
write_entry (QuoJournal *self, const Entry *entry, GError **error)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *text = entry->kind->write (entry->content);
  g_autofree char *data = NULL;
  gsize length = 0;

  g_key_file_set_integer (keys, GROUP, "version", FORMAT_VERSION);
  if (entry->uri != NULL)
    g_key_file_set_string (keys, GROUP, "file", entry->uri);
  if (entry->known != NULL)
    g_key_file_set_string (keys, GROUP, "known", entry->known);
  if (entry->unapplied_text != NULL)
    g_key_file_set_string (keys, GROUP, "unapplied-text", entry->unapplied_text);
  g_key_file_set_string (keys, GROUP, entry->kind->id, text);
  data = g_key_file_to_data (keys, &length, NULL);

  if (g_mkdir_with_parents (self->folder, 0700) != 0
      || !take_some_lock (self))
    {
      g_set_error_literal (error, G_FILE_ERROR, g_file_error_from_errno (errno),
                           g_strerror (errno));
      return FALSE;
    }

  /* Taking the lock may have changed the name. */
  g_autofree char *path = path_of (self, JOURNAL);

  return quo_file_replace (path, data, length, error);
}

static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  const Entry *entry = input;
  QuoJournal *self = entry->journal;

  g_mutex_lock (&self->mutex);
  if (!self->is_ended && entry->content != NULL)
    write_entry (self, entry, error);
  else if (!self->is_ended)
    remove_files (self);
  g_mutex_unlock (&self->mutex);
  return NULL;
}

static void update (QuoJournal *self);

static void
on_written (gpointer result, const GError *error, gpointer user_data)
{
  QuoJournal *self = user_data;
  gboolean had_failed = self->has_failed;

  g_clear_pointer (&self->job, quo_job_stop);
  self->has_failed = error != NULL;
  if (self->has_failed && !had_failed)
    g_signal_emit (self, failed_signal, 0, error);
  if (self->is_late)
    update (self);
}

/* One write at a time, each of the newest state: however fast a person edits, the
 * journal is behind by no more than two writes take. */
static void
update (QuoJournal *self)
{
  if (self->draft == NULL)
    return;
  self->is_late = self->job != NULL;
  if (self->job != NULL)
    return;

  const char *unapplied_text = quo_draft_unapplied_text (self->draft);
  gboolean is_modified = quo_draft_is_modified (self->draft) || unapplied_text != NULL;
  GFile *file = quo_draft_file (self->draft);
  Entry *entry = NULL;

  if (!is_modified && !self->is_kept)
    return;
  entry = g_new0 (Entry, 1);
  entry->kind = quo_draft_kind (self->draft);
  if (is_modified)
    {
      entry->content = QUO_DRAFT_GET_CLASS (self->draft)->keep (self->draft);
      entry->unapplied_text = g_strdup (unapplied_text);
      entry->uri = file != NULL ? g_file_get_uri (file) : NULL;
      entry->known = file != NULL
                       ? g_strdup (quo_disk_file_known (
                           quo_draft_disk_file (self->draft)))
                       : NULL;
    }
  self->is_kept = is_modified;
  entry->journal = g_object_ref (self);
  self->job = quo_job_start (work, entry, entry_free, NULL, on_written, self);
}

/* Notes a save before it happens. If the program is killed just after the save, the
 * older journal must not be offered. */
static void
on_saving (QuoJournal *self, GFile *file, const char *mark)
{
  g_autofree char *uri = g_file_get_uri (file);
  g_autofree char *line = g_strdup_printf ("%s %s\n", mark, uri);
  gssize length = (gssize) strlen (line);

  g_mutex_lock (&self->mutex);
  if (self->lock >= 0 && lseek (self->lock, 0, SEEK_SET) == 0
      && write (self->lock, line, (gsize) length) == length
      && ftruncate (self->lock, length) != 0)
    g_debug ("the journal cannot tell of a save");
  g_mutex_unlock (&self->mutex);
}

static void
stop_following (QuoJournal *self)
{
  if (self->draft != NULL)
    g_signal_handlers_disconnect_by_data (self->draft, self);
  g_clear_object (&self->draft);
}

static void
quo_journal_dispose (GObject *object)
{
  QuoJournal *self = QUO_JOURNAL (object);

  stop_following (self);
  release_lock (self);
  G_OBJECT_CLASS (quo_journal_parent_class)->dispose (object);
}

static void
quo_journal_finalize (GObject *object)
{
  QuoJournal *self = QUO_JOURNAL (object);

  g_clear_object (&self->file);
  if (self->content != NULL)
    self->kind->unref (self->content);
  g_free (self->known);
  g_free (self->unapplied_text);
  g_free (self->name);
  g_free (self->folder);
  g_mutex_clear (&self->mutex);
  G_OBJECT_CLASS (quo_journal_parent_class)->finalize (object);
}

static void
quo_journal_class_init (QuoJournalClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_journal_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_journal_finalize;
  failed_signal
    = g_signal_new ("failed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1,
                    G_TYPE_ERROR | G_SIGNAL_TYPE_STATIC_SCOPE);
}

static void
quo_journal_init (QuoJournal *self)
{
  g_mutex_init (&self->mutex);
  self->lock = -1;
}

/**
 * quo_journal_folder:
 *
 * Returns: (transfer full): where this person's journals are
 */
char *
quo_journal_folder (void)
{
  return g_build_filename (g_get_user_state_dir (), "quorate", "recovery",
                           NULL);
}

/**
 * quo_journal_new:
 * @folder: where the journals are; is made when there is something to keep
 *
 * Returns: (transfer full): a journal that follows no document yet
 */
QuoJournal *
quo_journal_new (const char *folder)
{
  g_return_val_if_fail (folder != NULL, NULL);

  QuoJournal *self = g_object_new (QUO_TYPE_JOURNAL, NULL);

  self->folder = g_strdup (folder);
  self->name = g_uuid_string_random ();
  return self;
}

/* Whether the document was saved after the journal was written. */
static gboolean
was_saved_since (QuoJournal *self)
{
  g_autofree char *path = path_of (self, LOCK);
  g_autofree char *line = NULL;
  g_auto (GStrv) parts = NULL;
  g_autoptr (GFile) file = NULL;

  if (!g_file_get_contents (path, &line, NULL, NULL))
    return FALSE;
  parts = g_strsplit (g_strchomp (line), " ", 2);
  if (g_strv_length (parts) != 2)
    return FALSE;
  file = g_file_new_for_uri (parts[1]);
  if (self->file != NULL && g_file_equal (self->file, file)
      && g_strcmp0 (self->known, parts[0]) == 0)
    return FALSE;
  return quo_disk_compare (file, parts[0]) == QUO_DISK_SAME;
}

static gboolean
check_version (GKeyFile *keys, GError **error)
{
  g_autofree char *text = g_key_file_get_value (keys, GROUP, "version", NULL);
  guint64 version = 1;

  if (text != NULL && !g_ascii_string_to_unsigned (text, 10, 1, G_MAXINT, &version, NULL))
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                         _ ("the recovery journal has an invalid format version"));
  else if (version > FORMAT_VERSION)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                 _ ("recovery journal format %d needs a newer version of Quorate"),
                 (int) version);
  else
    return TRUE;
  return FALSE;
}

/* Returns: whether there is something to offer */
static gboolean
read_entry (QuoJournal *self, GError **error)
{
  g_autoptr (GError) first_error = NULL;
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *path = path_of (self, JOURNAL);
  g_autofree char *uri = NULL;

  if (!g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, error)
      || !check_version (keys, error))
    return FALSE;
  uri = g_key_file_get_string (keys, GROUP, "file", NULL);
  self->known = g_key_file_get_string (keys, GROUP, "known", NULL);
  self->unapplied_text = g_key_file_get_string (keys, GROUP, "unapplied-text", NULL);
  self->file = uri != NULL ? g_file_new_for_uri (uri) : NULL;
  for (guint i = 0; self->content == NULL && quo_content_kinds[i] != NULL; i++)
    {
      g_autofree char *text
        = g_key_file_get_string (keys, GROUP, quo_content_kinds[i]->id, NULL);

      self->kind = quo_content_kinds[i];
      if (text != NULL)
        self->content = self->kind->read_text (path, text, strlen (text),
                                               first_error == NULL ? &first_error : NULL);
    }
  if (self->content != NULL)
    return TRUE;
  if (first_error != NULL)
    g_propagate_error (error, g_steal_pointer (&first_error));
  else
    g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                         _ ("the recovery journal contains no document"));
  return FALSE;
}

/* Errors of the document readers already start with the path. */
static void
add_problem (GString *problems, const char *path, const GError *error)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *message = g_utf8_make_valid (error->message, -1);

  if (problems == NULL)
    return;
  if (!g_str_has_prefix (message, name))
    g_string_append_printf (problems, "%s: ", name);
  /* GKeyFile quotes a damaged line, which can be a whole document. */
  if (g_utf8_strlen (message, -1) > MAX_PROBLEM_CHARS)
    *g_utf8_offset_to_pointer (message, MAX_PROBLEM_CHARS) = '\0';
  g_string_append_printf (problems, "%s\n", message);
}

/**
 * quo_journal_find_left:
 * @folder: where the journals are
 * @problems: (nullable): receives the path and error of each unreadable journal
 *
 * Looks for documents of programs that ended before their changes were saved. While
 * the result is kept, no other program finds the same ones.
 *
 * Returns: (transfer full) (element-type QuoJournal): the journals, in no order
 */
GPtrArray *
quo_journal_find_left (const char *folder, GString *problems)
{
  g_return_val_if_fail (folder != NULL, NULL);

  GPtrArray *found = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *file = NULL;

  while (dir != NULL && (file = g_dir_read_name (dir)) != NULL)
    {
      g_autoptr (QuoJournal) self = NULL;
      g_autofree char *journal = NULL;
      g_autoptr (GError) error = NULL;

      if (!g_str_has_suffix (file, LOCK))
        continue;
      self = quo_journal_new (folder);
      g_free (self->name);
      self->name = g_strndup (file, strlen (file) - strlen (LOCK));
      if (!take_lock (self))
        continue;
      journal = path_of (self, JOURNAL);
      quo_file_tidy (journal);
      self->is_kept = TRUE;
      if (!g_file_test (journal, G_FILE_TEST_EXISTS))
        remove_files (self);
      /* A journal that cannot be read is kept, since another version may read it. */
      else if (!read_entry (self, &error))
        add_problem (problems, journal, error);
      /* Saving does not store unapplied text. */
      else if (self->unapplied_text == NULL && was_saved_since (self))
        remove_files (self);
      else
        g_ptr_array_add (found, g_steal_pointer (&self));
    }
  return found;
}

/**
 * quo_journal_kind:
 *
 * Returns: (nullable): what quo_journal_content() is
 */
const QuoContentKind *
quo_journal_kind (QuoJournal *self)
{
  g_return_val_if_fail (QUO_IS_JOURNAL (self), NULL);
  return self->kind;
}

/**
 * quo_journal_content:
 *
 * Returns: (transfer none) (nullable): what was left
 */
gpointer
quo_journal_content (QuoJournal *self)
{
  g_return_val_if_fail (QUO_IS_JOURNAL (self), NULL);
  return self->content;
}

/**
 * quo_journal_file:
 *
 * Returns: (transfer none) (nullable): the file that it belongs to; %NULL: it was
 *   never saved
 */
GFile *
quo_journal_file (QuoJournal *self)
{
  g_return_val_if_fail (QUO_IS_JOURNAL (self), NULL);
  return self->file;
}

/**
 * quo_journal_disk_state:
 *
 * Returns: what has become of that file since
 */
QuoDiskState
quo_journal_disk_state (QuoJournal *self)
{
  g_return_val_if_fail (QUO_IS_JOURNAL (self), QUO_DISK_GONE);
  return self->file != NULL ? quo_disk_compare (self->file, self->known)
                            : QUO_DISK_SAME;
}

/**
 * quo_journal_time:
 *
 * Returns: (transfer full) (nullable): when the last change was kept
 */
GDateTime *
quo_journal_time (QuoJournal *self)
{
  g_return_val_if_fail (QUO_IS_JOURNAL (self), NULL);

  g_autofree char *path = path_of (self, JOURNAL);
  GStatBuf status;

  return g_stat (path, &status) == 0
           ? g_date_time_new_from_unix_local (status.st_mtime)
           : NULL;
}

/**
 * quo_journal_follow:
 * @draft: whose changes are to be kept
 *
 * Writes on a thread of its own, at every change, and removes what it wrote when the
 * document is saved.
 */
void
quo_journal_follow (QuoJournal *self, QuoDraft *draft)
{
  g_return_if_fail (QUO_IS_JOURNAL (self));
  g_return_if_fail (QUO_IS_DRAFT (draft));
  g_return_if_fail (self->draft == NULL);

  self->draft = g_object_ref (draft);
  g_signal_connect_swapped (draft, "notify::is-modified",
                            G_CALLBACK (update), self);
  g_signal_connect_swapped (draft, "notify::unapplied-text", G_CALLBACK (update), self);
  g_signal_connect_swapped (draft, "saving", G_CALLBACK (on_saving), self);
  update (self);
}

/**
 * quo_journal_restore:
 * @draft: takes what was left; another journal must not follow it
 *
 * Opens it with its changes, which stay in the journal until they are saved.
 */
void
quo_journal_restore (QuoJournal *self, QuoDraft *draft)
{
  g_return_if_fail (QUO_IS_JOURNAL (self));
  g_return_if_fail (self->content != NULL);

  quo_draft_restore (draft, self->kind, self->content, self->file, self->known);
  quo_draft_set_unapplied_text (draft, self->unapplied_text);
  quo_journal_follow (self, draft);
}

/**
 * quo_journal_wait:
 *
 * Iterates the thread's main context until every change is kept.
 */
void
quo_journal_wait (QuoJournal *self)
{
  g_return_if_fail (QUO_IS_JOURNAL (self));

  g_autoptr (GMainContext) context = g_main_context_ref_thread_default ();

  while (self->job != NULL)
    g_main_context_iteration (context, TRUE);
}

/**
 * quo_journal_end:
 *
 * Forgets all, because a person has saved or discarded the changes.
 */
void
quo_journal_end (QuoJournal *self)
{
  g_return_if_fail (QUO_IS_JOURNAL (self));

  stop_following (self);
  g_mutex_lock (&self->mutex);
  self->is_ended = TRUE;
  if (self->lock >= 0)
    remove_files (self);
  g_mutex_unlock (&self->mutex);
}
