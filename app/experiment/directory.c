/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "directory.h"

#include "errors.h"
#include "processes.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n.h>
#include <sys/file.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define PREFIX   "quorate-lab-"
#define FALLBACK "/tmp"

/* This file tells our directories from others with a similar name. */
#define MARKER ".quorate-lab"

/* The path of a Unix socket has at most 107 bytes, and servers append their own names. */
#define PARENT_LENGTH_MAX 48

#define FREE_BYTES_MIN (1u << 20)

/* Returns $TMPDIR, unless the servers could not use it or another user could rename its entries. */
static char *
find_parent (void)
{
  g_autofree char *path = realpath (g_get_tmp_dir (), NULL);
  struct stat status;

  if (path == NULL || strlen (path) > PARENT_LENGTH_MAX
      || path[strspn (path, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "/._-")] != '\0'
      || access (path, W_OK | X_OK) != 0 || stat (path, &status) != 0
      || (status.st_mode & (S_IWOTH | S_ISVTX)) == S_IWOTH)
    return g_strdup (FALLBACK);
  return g_steal_pointer (&path);
}

static int
open_directory (const char *path)
{
  return open (path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

/* Creates the directory and locks it. The lock lasts until this process and its forks have exited.
 * The marker is created under the lock, so a concurrent sweep never takes the directory. */
char *
quo_experiment_directory_create (GError **error)
{
  g_autofree char *parent = find_parent ();
  g_autofree char *path = g_build_filename (parent, PREFIX "XXXXXX", NULL);
  gboolean exists = g_mkdtemp (path) != NULL;
  int lock = exists ? open_directory (path) : -1;
  int marker = -1;

  if (lock >= 0 && flock (lock, LOCK_EX) == 0)
    marker = openat (lock, MARKER, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (marker < 0)
    {
      quo_experiment_set_errno (error, errno, _ ("Could not create a directory in %s"), parent);
      if (exists)
        rmdir (path);
      return NULL;
    }
  close (marker);
  return g_steal_pointer (&path);
}

/* A killed PostgreSQL server leaves a System V segment. Its lock file has the process ID in line 1,
 * negated in single-user mode, and the key and ID of the segment in line 7. See pidfile.h. */
static void
free_shared_memory (const char *lock_file)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;
  struct shmid_ds segment;
  char *rest;

  if (!g_file_get_contents (lock_file, &text, NULL, NULL))
    return;
  lines = g_strsplit (text, "\n", 8);
  if (g_strv_length (lines) < 7)
    return;

  gint64 pid = g_ascii_strtoll (lines[0], NULL, 10);
  key_t key = (key_t) g_ascii_strtoull (lines[6], &rest, 10);
  int id = (int) g_ascii_strtoull (rest, NULL, 10);

  if (key != 0 && shmctl (id, IPC_STAT, &segment) == 0 && segment.shm_perm.__key == key
      && segment.shm_cpid == ABS (pid))
    shmctl (id, IPC_RMID, NULL);
}

/* Removes a file or a tree without following symbolic links. The marker goes last, so that the next
 * sweep completes an interrupted removal. */
void
quo_experiment_directory_remove (const char *path)
{
  g_autofree char *marker = g_build_filename (path, MARKER, NULL);
  g_autoptr (GDir) directory = NULL;
  struct stat status;
  const char *name;

  if (lstat (path, &status) != 0)
    return;
  if (!S_ISDIR (status.st_mode))
    {
      if (S_ISREG (status.st_mode) && g_str_has_suffix (path, "/postmaster.pid"))
        free_shared_memory (path);
      unlink (path);
      return;
    }

  directory = g_dir_open (path, 0, NULL);
  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      if (!g_str_equal (name, MARKER))
        quo_experiment_directory_remove (child);
    }
  unlink (marker);
  rmdir (path);
}

static void
remove_if_abandoned (const char *path)
{
  int fd = open_directory (path);
  struct stat status;

  if (fd < 0)
    return;
  if (fstat (fd, &status) == 0 && status.st_uid == geteuid () && (status.st_mode & 0077) == 0
      && flock (fd, LOCK_EX | LOCK_NB) == 0
      && fstatat (fd, MARKER, &status, AT_SYMLINK_NOFOLLOW) == 0)
    {
      quo_experiment_kill_strays (path);
      quo_experiment_directory_remove (path);
    }
  close (fd);
}

/* Removes this user's directories that no living process has locked. */
void
quo_experiment_directory_sweep (void)
{
  g_autofree char *parent = find_parent ();
  g_autoptr (GDir) directory = g_dir_open (parent, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (g_pattern_match_simple (PREFIX "??????", name))
      {
        g_autofree char *path = g_build_filename (parent, name, NULL);

        remove_if_abandoned (path);
      }
}

gboolean
quo_experiment_directory_is_full (const char *path)
{
  struct statvfs status;

  return statvfs (path, &status) == 0
         && ((status.f_blocks > 0 && (guint64) status.f_bavail * status.f_frsize < FREE_BYTES_MIN)
             || (status.f_files > 0 && status.f_favail == 0));
}
